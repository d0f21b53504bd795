"""The closing words of a report: for what it judged, what came of it, what to do next."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterator

from kafkalint.findings import Notice, Report, Undecided
from kafkalint.reporters._language import say
from kafkalint.reporters.text.blocks import listed, where
from kafkalint.reporters.text.headlines import severities
from kafkalint.reporters.text.paint import Paint, padded, plural
from kafkalint.safety.bugs import up_to_crash
from kafkalint.safety.visible import visible

GROUPS = 6
"""How many reasons and notices are listed before the rest is only counted."""

_NOTICE = {
    "bug": "bug",
    "base": "no base",
    "unreadable": "not read",
    "permission": "refused",
    "compared": "compared",
    "suppression": "ignored",
    "unresolved": "open",
    "skipped": "left out",
}


def lines(report: Report, paint: Paint) -> Iterator[str]:
    """The whole closing summary."""
    if not report.clusters:
        yield from paint.wrap(say("Nothing to check: no file here describes a Kafka cluster."), 0)
    else:
        for part in (_counts(report, paint), _undecided(report, paint)):
            yield from up_to_crash(part, report.notices, "writing the summary")
    yield from notices(report.notices, paint)
    yield from _next(report, paint)


def verdicts(report: Report, paint: Paint) -> Iterator[str]:
    """What came of the checks: the findings by severity, then the rest."""
    if report.active:
        total = paint(plural(len(report.active), "finding"), "bold")
        yield f"{total}: {severities(Counter(each.severity for each in report.active), paint)}"
    else:
        yield paint(say("no findings"), "good")
    rest = [
        say(f"{plural(len(report.passed), 'check')} passed"),
        say(f"{len(report.undecided)} undecided"),
    ]
    if report.suppressed:
        rest.append(say(f"{plural(len(report.suppressed), 'finding')} suppressed"))
    yield ", ".join(rest)


def _counts(report: Report, paint: Paint) -> Iterator[str]:
    yield from verdicts(report, paint)
    over = [say(f"judged by {plural(len(report.rules), 'rule')}")]
    if len(report.clusters) > 1:
        failing = {id(cluster) for finding in report.active for cluster in finding.clusters}
        clean = len(report.clusters) - len(failing)
        over.insert(0, say(f"{len(report.clusters)} clusters, {clean} of them without findings"))
    yield "; ".join(over)


def _undecided(report: Report, paint: Paint) -> Iterator[str]:
    groups: dict[str, list[Undecided]] = {}
    for undecided in report.undecided:
        groups.setdefault(undecided.reason, []).append(undecided)
    if not groups:
        return
    yield ""
    yield paint(say("Undecided"), "bold") + say(f": {_source_phrase(report)} not say")
    ordered = sorted(groups.items(), key=lambda item: -len(item[1]))
    for reason, members in ordered[:GROUPS]:
        yield from paint.wrap(f"{len(members):>3} × {say(reason)}{_first_place(members)}", 2, 8)
    if len(ordered) > GROUPS:
        rest = plural(len(ordered) - GROUPS, "further reason")
        yield say(f"      {rest}; --show undecided lists every one")


def _source_phrase(report: Report) -> str:
    if all(cluster.platform == "live" for cluster in report.clusters):
        return "the cluster does"
    return "these files do"


def _first_place(members: list[Undecided]) -> str:
    for member in members:
        if member.locations:
            return f" ({where(member.locations[0])})"
    return ""


def notices(notices: Collection[Notice], paint: Paint, most: int = 2 * GROUPS) -> Iterator[str]:
    """What else to know, those of one kind and message together; at most `most` of them."""
    if notices:
        yield ""
    groups: dict[tuple[str, str], list[Notice]] = {}
    for notice in notices:
        groups.setdefault((notice.kind, notice.message), []).append(notice)
    ordered = sorted(
        groups.items(),
        key=lambda item: list(_NOTICE).index(item[0][0]) if item[0][0] in _NOTICE else len(_NOTICE),
    )
    for (kind, message), members in ordered[:most]:
        word = padded(say(_NOTICE[kind]), 8)
        places = listed([_place(notice) for notice in members], 3)
        color = "high" if kind in ("bug", "base", "unreadable", "permission") else "dim"
        text, *commands = message.split("\n") if kind == "permission" else [message]
        lines = paint.wrap(f"{places}: {say(text)}" if places else say(text), 10)
        yield f"{paint(word, color)}  {lines[0].lstrip()}"
        yield from lines[1:]
        yield from (f"          {visible(command)}" for command in commands)
    if len(ordered) > most:
        yield " " * 10 + say(f"and {len(ordered) - most} more")


def _place(notice: Notice) -> str:
    path = visible(notice.path)
    return f"{path}:{notice.line}" if notice.path and notice.line else path


def _next(report: Report, paint: Paint) -> Iterator[str]:
    active = report.active
    if not active:
        return
    worst = max(active, key=lambda finding: finding.severity)
    yield ""
    yield f"{paint(say('Next'), 'bold')}  kafkalint explain {worst.rule.id}"
