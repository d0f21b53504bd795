"""The report on one screen: what is broken, what is worst, what to change first."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Iterator, Sequence

from kafkalint.facts.nodes.node_roles import zookeepers
from kafkalint.findings import Environment, Finding, Report, Severity
from kafkalint.model import Cluster
from kafkalint.regex import regex
from kafkalint.reporters import PLAIN, Style
from kafkalint.reporters._language import say
from kafkalint.reporters.text import summary
from kafkalint.reporters.text.blocks import Blocks, listed
from kafkalint.reporters.text.entries import Entry, change, entries
from kafkalint.reporters.text.headlines import (
    badness,
    headline,
    in_short,
    judged_for,
    members,
    other_choice,
    version,
)
from kafkalint.reporters.text.paint import (
    JOINT,
    Paint,
    columns,
    first_columns,
    fitted,
    padded,
    plural,
    wrapped,
)
from kafkalint.reporters.text.section import Section
from kafkalint.rules.causes import cause_of
from kafkalint.safety.bugs import up_to_crash
from kafkalint.safety.visible import visible, visible_name

LINES = 25
"""What a report should take at most."""

LABELS = {
    "broken": "BROKEN",
    "data-loss": "DATA LOSS",
    "exposure": "OPEN",
    "outage": "OUTAGE",
    "upkeep": "UPKEEP",
}
_MARGIN = 13
_MOST_PLACE = 32
_MOST_NAME = 32
_MOST_ENTRIES = 8
_MOST_CLUSTERS = 5
_CLAUSE = regex(r"(?:[;:]|,(?= (?:which|because|so|with|for example)\b)) (?![^()]{0,100}\))")
"""What an explanation follows. After other commas come further steps, or the rest of a list."""


def lines(report: Report, style: Style) -> Iterator[str]:
    """All lines of the report, without their newlines."""
    paint = Paint(style, report.hide)
    notices = report.notices
    top = [*up_to_crash(_top(report, paint), notices, "writing who is judged")]
    table = [*up_to_crash(_table(report, paint), notices, "writing the table of clusters")]
    lists = [*up_to_crash(_listed(report, style, paint), notices, "listing the rest")]
    room = LINES - len(top) - len(table) - len(_closing(report, paint))
    findings = [*up_to_crash(_entries(report, paint, room), notices, "writing the findings")]
    yield from (*top, *findings, *table, *lists)
    yield from _closing(report, paint)  # once more: it reports crashes


def _closing(report: Report, paint: Paint) -> list[str]:
    return [*summary.notices(report.notices, paint, most=3), "", *_next(report, paint)]


def _top(report: Report, paint: Paint) -> Iterator[str]:
    clusters = report.clusters
    if len(clusters) == 1:
        cluster = clusters[0]
        name, *rest = headline(cluster)
        right = report.environment_of(cluster).name
        room = paint.page - columns(name) - len(right) - 2
        while rest and columns(" · ".join(["", *rest])) > room:
            rest.pop()
        summary = " · ".join(["", *rest])
        gap = " " * max(2, paint.page - columns(name + summary) - len(right))
        yield f"{paint(name, 'bold')}{summary}{gap}{paint(right, 'dim')}"
    elif clusters:
        ensembles = sum(len(zookeepers(each)) == len(each.nodes) > 0 for each in clusters)
        kafka = plural(len(clusters) - ensembles, "Kafka cluster")
        others = f", {plural(ensembles, 'ZooKeeper ensemble')}" if ensembles else ""
        yield paint(kafka + others, "bold")
    else:
        what = "could be checked" if report.notices else "was found"
        yield say(f"No Kafka cluster {what}.")
        return
    yield verdict(report, paint)
    if number := len(report.suppressed):
        yield say(
            f"{plural(number, 'finding')} suppressed by comments; --show suppressed lists them."
        )
    if number := len(report.accepted):
        text = f"{plural(number, 'finding')} {report.known_from}; --show accepted lists them."
        yield say(text)
    if number := sum(finding.rule.is_preview for finding in report.active):
        text = f"{plural(number, 'finding')} of new rules, which fail no check in this version."
        yield say(text)
    for text in _environments(report, paint):
        yield from paint.wrap(text, 0)


def verdict(report: Report, paint: Paint) -> str:
    """ "Not ready for production: 6 critical, 7 high, 3 others"."""
    active = report.active
    serious = [finding for finding in active if finding.severity >= Severity.HIGH]
    if not active and (report.incomplete or report.crashes):
        return paint(say("No problems found, but the check is incomplete."), "bold")
    if not active:
        text = "No new problems" if report.accepted else "No problems"
        if open_checks := len(report.undecided):
            text += f" found, {plural(open_checks, 'check')} undecided"
        return paint(say(f"{text}."), "good")
    if "broken" in {(cause_of(finding) or finding).impact for finding in serious}:
        words = "Something is broken"
    elif not serious:
        words = "Nothing serious"
    elif any(cluster.running is not None for cluster in report.clusters):
        words = "At risk"
    else:
        names = {say(report.environment_of(finding.cluster).name) for finding in serious}
        words = f"Not ready for {' or '.join(sorted(names, reverse=True))}"
    return f"{paint(say(words), 'bold')}: {in_short(active, paint)}"


def _environments(report: Report, paint: Paint) -> Iterator[str]:
    """What clusters were judged for where kafkalint chose: why, and what another choice changes."""
    chosen: defaultdict[str, list[Environment]] = defaultdict(list)
    findings: defaultdict[str, list[Finding]] = defaultdict(list)
    for cluster in report.clusters:
        environment = report.environment_of(cluster)
        if environment.other and cluster.running is None:
            chosen[environment.name].append(environment)
    for finding in report.findings:
        for cluster in finding.clusters:
            findings[report.environment_of(cluster).name].append(finding)
    if len(report.clusters) == 1:
        for name, (environment,) in chosen.items():
            yield judged_for(environment, findings[name], paint)
        return
    for name in sorted(chosen)[:1]:  # development first: what it hides matters more
        reasons = dict.fromkeys(environment.reason for environment in chosen[name])
        why = say(next(iter(reasons))) + (say(", and the like") if len(reasons) > 1 else "")
        number = f"{len(chosen[name])} of {len(report.clusters)} clusters"
        change = other_choice(chosen[name], findings[name], paint)
        yield say(f"Judged for {say(name)}: {number} ({why}). {change}".rstrip())


def _entries(report: Report, paint: Paint, room: int) -> Iterator[str]:
    """The worst entries in detail, as far as there is room, and others in a line each."""
    all_entries = entries(report.active, by_rule=len(report.clusters) > 1)
    if not all_entries:
        return
    yield ""
    cluster = report.clusters[0]
    named = cluster.anchor.logical if cluster.running is not None else headline(cluster)[0]
    main = named if len(report.clusters) == 1 else ""
    alike = _alike({finding.locations[0].path for finding in report.active})
    shown = _chosen(all_entries)
    room -= len(shown) + 2
    notices = report.notices
    label = ""
    for entry in shown:
        place = _place(entry.findings[0], main, alike)
        detailed = [*up_to_crash(_detailed(entry, paint, place), notices, "writing a finding")]
        is_brief = not 0 < len(detailed) <= room + 1
        text = [_brief(entry, paint, place)] if is_brief else detailed
        room -= len(text) - 1
        word = "" if LABELS[entry.impact] == label else say(LABELS[entry.impact])
        label = LABELS[entry.impact]
        yield f"  {paint(word, entry.severity.word)}{' ' * (_MARGIN - 2 - columns(word))}{text[0]}"
        yield from (" " * _MARGIN + line for line in text[1:])
    if number := sum(len(entry.findings) for entry in all_entries if entry not in shown):
        yield " " * _MARGIN + paint(say(f"and {plural(number, 'more finding')}"), "dim")


def _chosen(all_entries: Sequence[Entry]) -> list[Entry]:
    """The first of each impact, and as many others as there is room for; in their order."""
    firsts = {entry.impact: entry for entry in reversed(all_entries)}.values()
    others = [entry for entry in all_entries if entry not in firsts]
    chosen = [*firsts, *others[: _MOST_ENTRIES - len(firsts)]]
    return [entry for entry in all_entries if entry in chosen]


def _brief(entry: Entry, paint: Paint, place: str) -> str:
    """One line."""
    room = paint.page - _MARGIN - columns(place) - 2
    text = visible(entry.title)
    if columns(text) > room:
        text = fitted(visible(entry.brief).partition(": ")[0], room)
    others = _others(entry)
    return _beside(text + others if columns(text + others) <= room else text, place, paint)


def _detailed(entry: Entry, paint: Paint, place: str) -> Iterator[str]:
    width = paint.page - _MARGIN
    others = _others(entry)
    first, *rest = wrapped(
        " ".join(visible(entry.title).split()).replace(" →", f"{JOINT}→") + others,
        width,
        initial_indent=" " * (columns(place) + 2),
        max_lines=3,
        placeholder=f" …{others}",
    )
    yield _beside(fitted(first.lstrip(), width - columns(place) - 2), place, paint)
    yield from (fitted(line, width) for line in rest)
    if fix := entry.fix or change(entry.findings[0]):
        yield _advice(f"→ {visible(fix)}", width)


def _advice(text: str, width: int) -> str:
    """`text` in one line: a sentence loses its explanation, and "…" shows any other cut."""
    if columns(text) <= width or not text.endswith("."):
        return fitted(text, width)
    if ends := [match.start() for match in _CLAUSE.finditer(text) if match.start() < width]:
        return fitted(f"{text[: ends[-1]]}.", width)
    return f"{first_columns(text, width - 1).rpartition(' ')[0]} …"


def _others(entry: Entry) -> str:
    """How many findings this is, and where else, where it is more than one."""
    if len(entry.findings) == 1:
        return ""
    number = plural(len(entry.findings), "finding")
    paths = {finding.locations[0].path for finding in entry.findings}
    if paths == {""}:  # a running cluster's have names instead
        parts = [
            visible(each.subject)
            for each in entry.findings
            if each.subject != each.cluster.anchor.logical
        ]
        return f" ({number}: {fitted(listed(parts, 3), _MOST_PLACE)})" if parts else f" ({number})"
    also = say(f", also in {plural(len(paths) - 1, 'other file')}") if len(paths) > 1 else ""
    return f" ({number}{also})"


def _beside(text: str, place: str, paint: Paint) -> str:
    gap = " " * max(2, paint.page - _MARGIN - columns(text) - columns(place))
    return f"{text}{gap}{paint(place, 'dim')}" if place else text


def _alike(paths: Collection[str]) -> set[str]:
    """Those of `paths` whose files have the name of another one."""
    count = Counter(path.rpartition("/")[2] for path in paths)
    return {path for path in paths if count[path.rpartition("/")[2]] > 1}


def _place(finding: Finding, main: str, alike: Collection[str]) -> str:
    """Where it is; only the line in the file `main`, which the head of the report names.

    Files in `alike` are distinguished by their folders.
    """
    origin = finding.locations[0]
    path = visible_name(origin.path or origin.logical)
    if not origin.line:
        return "" if path == main else _tail(path, _MOST_PLACE)
    if path == main:
        return say(f"line {origin.line}")
    name = path if origin.path in alike else visible_name(path.rpartition("/")[2])
    return f"{_tail(name, _MOST_PLACE - len(str(origin.line)) - 1)}:{origin.line}"


def _tail(path: str, room: int) -> str:
    """`path`, or the end of it, in at most `room` columns."""
    return path if columns(path) <= room else "…" + path[1 - room :]


def _table(report: Report, paint: Paint) -> Iterator[str]:
    """Several clusters, the worst first; those without findings are counted."""
    if len(report.clusters) < 2:
        return
    failing: defaultdict[str, list[Finding]] = defaultdict(list)
    for finding in report.active:
        for cluster in finding.clusters:
            failing[cluster.id].append(finding)
    worst = [cluster for cluster in report.clusters if cluster.id in failing]
    if not worst:
        return
    worst.sort(key=lambda cluster: badness(failing[cluster.id]), reverse=True)
    shown = worst[:_MOST_CLUSTERS]
    yield ""
    titles = _titles(shown)
    rows = [
        (_tail(visible_name(title), _MOST_NAME), *_cells(cluster, failing[cluster.id], report))
        for cluster, title in zip(shown, titles, strict=True)
    ]
    widths = [max(map(columns, column)) for column in zip(*rows, strict=True)]
    while sum(widths) + 2 * len(widths) > paint.page:
        widths.pop()
    for cells in rows:
        row = [padded(cell, width) for cell, width in zip(cells, widths, strict=False)]
        yield "  " + "  ".join(row).rstrip()
    rest = []
    if len(worst) > len(shown):
        rest.append(say(f"{len(worst) - len(shown)} more with findings"))
    if len(report.clusters) > len(worst):
        rest.append(say(f"{len(report.clusters) - len(worst)} without findings"))
    if rest:
        yield paint(f"  {say('and ' + ', '.join(rest))}", "dim")


def _titles(clusters: Sequence[Cluster]) -> Iterator[str]:
    """The path of each; its name, or else all of its files, where others have the same path."""
    names = [
        (cluster.path or cluster.name, cluster.name, cluster.id.partition("#")[0])
        for cluster in clusters
    ]
    alike = [Counter(column) for column in zip(*names, strict=True)]
    for row in names:
        own = (name for name, count in zip(row, alike, strict=True) if count[name] == 1)
        yield next(own, row[0])


def _cells(cluster: Cluster, findings: Iterable[Finding], report: Report) -> tuple[str, ...]:
    """Its findings, its environment, and what it is where there is room."""
    what = ", ".join([*members(cluster)[:1], *version(cluster)])
    return in_short(findings, Paint(PLAIN)), report.environment_of(cluster).name, what


def _listed(report: Report, style: Style, paint: Paint) -> Iterator[str]:
    """What `--show` asks for, by cluster."""
    if not style.show:
        return
    blocks = Blocks(report, paint)
    yield ""
    for own in report.by_cluster():
        yield from Section(own, blocks).listed(style.show)


def _next(report: Report, paint: Paint) -> Iterator[str]:
    """What shows more."""
    more = []
    if active := report.active:
        more.append(say(f"{plural(len(active), 'finding')} in detail: --full"))
    if report.undecided:
        more.append(say(f"{plural(len(report.undecided), 'undecided check')}: --show undecided"))
    yield from paint.wrap(" · ".join(more), 0)
