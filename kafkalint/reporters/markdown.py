"""A summary in Markdown, for a comment on a pull request or the summary of a job."""

from __future__ import annotations

import os
import re
from collections.abc import Iterator, Mapping, Sequence
from typing import TextIO
from urllib.parse import quote

from kafkalint.core.notices import Notice
from kafkalint.core.regex import regex
from kafkalint.core.visible import visible
from kafkalint.engine.checklist import Status
from kafkalint.engine.findings import Finding, Report
from kafkalint.model import Cluster
from kafkalint.reporters import PLAIN, Style, _clusters, _notices, _readiness
from kafkalint.reporters._entries import Entry, entries
from kafkalint.reporters._language import listed, plural
from kafkalint.reporters._locations import Repository, origins

ROOM = 60_000
"""Characters: GitHub refuses longer comments."""

_SHOWN_NOTICES = ("bug", "unreadable", "permission", "suppression", "compared")
_MAX_CLUSTERS = 30
_SPECIAL = regex(r"([\\`*_{}\[\]()#+!|~-]|(?<=:)/|(?<=www)\.)", re.IGNORECASE)
"""Markdown syntax and the characters that trigger GitHub's autolinks."""
_REFERENCE = regex(r"@|#(?=\d)|(?<=GH\\)-|:(?=[\w+\\-]+:)", re.IGNORECASE)
"""What GitHub turns into a mention, a link to an issue or an emoji, even where it is escaped."""
_PUNCTUATION = regex(r"[^\w\s,.:/]")
_MOST = 1000  # characters of one text


def write(report: Report, stream: TextIO, style: Style = PLAIN) -> None:
    """Write the verdict, the requirements, and as many problems as there is room for."""
    stream.write("".join(f"{line}\n" for line in _lines(report, style)))


def _lines(report: Report, style: Style) -> Iterator[str]:
    problems, names = style.problems(report.active), _clusters.names(report.clusters)
    head = ["### kafkalint", "", f"**{escaped(_readiness.overall(report))}**"]
    head += [*_requirements(report, names), "", _counts(report, problems)]
    for notice in (n for n in report.notices if n.kind == "base"):
        head += ["", f"**No base**: {escaped(notice.message)}."]
    rows = entries(problems, by_message=True)
    if rows:
        head += ["", "| severity | cluster | rule | problem | location |", "|---|---|---|---|---|"]
    yield from head
    notices = sorted(
        (notice for notice in report.notices if notice.kind in _SHOWN_NOTICES),
        key=lambda notice: (
            notice.kind != "compared",
            bool(notice.path),
        ),  # what else there is to review
    )
    shown = list[str]()
    room, repository = ROOM - sum(map(len, head)), Repository()
    for line in map(_notice, notices):
        if room - len(line) - 1 < ROOM // 2:
            shown.append(f"- {plural(len(notices) - len(shown), 'more notice')} not shown.")
            break
        shown.append(line)
        room -= len(line) + 1
    left = len(problems)
    for entry in rows:
        row = _row(entry, names, repository)
        room -= len(row) + 1
        if room < 0:
            yield from ("", f"{plural(left, 'more finding')} not shown.")
            break
        yield row
        left -= len(entry.findings)
    yield from ("", *shown) if shown else ()


def _requirements(report: Report, names: Mapping[Cluster, str]) -> Iterator[str]:
    """Yield the matrix of production clusters, and for a single one what is not met or unknown."""
    clusters = _readiness.production_clusters(report)
    if clusters:
        headings = ["cluster", "verdict", *(item.title for item in _readiness.all_requirements())]
        yield from ("", f"| {' | '.join(headings)} |", "|---|---|" + ":-:|" * (len(headings) - 2))
    for cluster in clusters[:_MAX_CLUSTERS]:
        marks = [_readiness.MARKS[item.status] for item in report.checklist_of(cluster).values()]
        cells = [escaped(names[cluster][:200]), _readiness.verdict_words(report, cluster), *marks]
        yield f"| {' | '.join(cells)} |"
    items = (
        [f"{plural(len(clusters) - _MAX_CLUSTERS, 'more cluster')} not shown"]
        if clusters[_MAX_CLUSTERS:]
        else []
    )
    if len(report.clusters) > 1:
        items += map(escaped, _readiness.other_environments(report))
    for row in _readiness.rows(report, clusters[0]) if len(clusters) == 1 else ():
        if row.status is not Status.MET or row.is_declared:
            note = "accepted" if row.is_accepted else row.hint and f"to decide: {row.hint}"
            text = escaped(f"{row.evidence} ({note})" if note else row.evidence)
            items.append(f"{row.mark} **{row.requirement.title}**: {text}")
    yield from ("", *(f"- {item}" for item in items)) if items else ()


def _counts(report: Report, problems: Sequence[Finding]) -> str:
    """Return "**3 findings**: 1 critical, 2 high." with the numbers of other results."""
    counts = ", ".join(_clusters.severity_counts(problems).values())
    text = f"**{plural(len(problems), 'finding')}**: {counts}."
    if not problems:
        text = "No new problems." if report.accepted else "No problems found."
    if report.incomplete or report.crashes:
        text += " **The check is incomplete.**"
    if report.undecided:
        text += f" {plural(len(report.undecided), 'check')} unknown."
    if report.suppressed:
        text += f" {plural(len(report.suppressed), 'finding')} suppressed."
    if report.accepted:
        text += f" {plural(len(report.accepted), 'finding')} {escaped(report.known_from)}."
    return text


def _row(entry: Entry, names: Mapping[Cluster, str], repository: Repository) -> str:
    finding, others = entry.lead, len(entry.findings) - 1
    text = f"**{escaped(entry.title)}**<br>{escaped(finding.message)}"
    if entry.advice:
        text += f"<br>Fix: {escaped(entry.advice)}"
    clusters = listed((names[cluster] for f in entry.findings for cluster in f.clusters), 2)
    rule = f"`{finding.rule.id}` {escaped(finding.rule.written_in)}".rstrip()
    place = _place(finding, repository) + (f" and {others} more" if others else "")
    return f"| {entry.severity.word} | {escaped(clusters)} | {rule} | {text} | {place} |"


def _place(finding: Finding, repository: Repository) -> str:
    """Format the finding's location, as a link when running in GitHub Actions."""
    origin = origins(finding)[0]
    if not finding.locations[0].path:
        return escaped(finding.locations[0].logical)
    shown = escaped(f"{origin.path}:{origin.line}" if origin.line else origin.path)
    path = repository.path(origin.path)
    server, name, commit = (
        os.environ.get(f"GITHUB_{key}", "") for key in ("SERVER_URL", "REPOSITORY", "SHA")
    )
    if not (server and name and commit and path):
        return shown
    anchor = f"#L{origin.line}" if origin.line else ""
    return f"[{shown}]({server}/{name}/blob/{commit}/{quote(os.fsencode(path))}{anchor})"


def _notice(notice: Notice) -> str:
    line = f":{notice.line}" if notice.line else ""
    place = f"{notice.path}{line}: " if notice.path else ""
    text = escaped(place + notice.message)
    if len(text) > 3 * _MOST:  # escapes must not take the room of other notices
        text = escaped(_PUNCTUATION.sub("?", place + notice.message))
    return f"- {_notices.LABELS[notice.kind]}: {text}"


def escaped(text: str) -> str:
    """Return the text on one line, with Markdown and HTML escaped."""
    line = visible(" ".join(text[:_MOST].split())) + ("…" if len(text) > _MOST else "")
    line = line.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;")
    line = _REFERENCE.sub(r"\g<0><!-- -->", _SPECIAL.sub(r"\\\1", line))
    return line.replace("$", "<span>$</span>")  # stops GitHub from rendering $…$ as math
