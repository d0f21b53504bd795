"""A summary in Markdown, for a comment on a pull request or the summary of a job."""

from __future__ import annotations

import os
import re
from collections import Counter
from collections.abc import Iterator
from typing import TextIO
from urllib.parse import quote

from kafkalint.findings import Finding, Notice, Report
from kafkalint.regex import regex
from kafkalint.reporters import PLAIN, Style
from kafkalint.reporters._places import Repository, origins
from kafkalint.reporters.text.entries import Entry, change, entries
from kafkalint.reporters.text.headlines import severities
from kafkalint.reporters.text.paint import Paint, plural
from kafkalint.safety.visible import visible

ROOM = 60_000
"""Characters: GitHub refuses longer comments."""

_NOTICES = {
    "bug": "bug",
    "unreadable": "not read",
    "permission": "not read",
    "suppression": "no effect",
    "compared": "compared",
}
"""The kinds of notices that are shown, and what each begins with."""
_SPECIAL = regex(r"([\\`*_{}\[\]()#+!|~-]|(?<=:)/|(?<=www)\.)", re.IGNORECASE)
"""What is Markdown, and what makes GitHub turn plain text into a link."""
_REFERENCE = regex(r"@|#(?=\d)|(?<=GH\\)-|:(?=[\w+\\-]+:)", re.IGNORECASE)
"""What GitHub turns into a mention, a link to an issue or an emoji, even where it is escaped."""
_PUNCTUATION = regex(r"[^\w\s,.:/]")
_MOST = 1000  # characters of one text


def write(report: Report, stream: TextIO, style: Style = PLAIN) -> None:
    """Write findings with one cause as one, as many as there is room for."""
    stream.write("".join(f"{line}\n" for line in _lines(report)))


def _lines(report: Report) -> Iterator[str]:
    yield from ("### kafkalint", "", _counts(report))
    for notice in (each for each in report.notices if each.kind == "base"):
        yield from ("", f"**No base**: {escaped(notice.message)}.")
    rows = sorted(entries(report.active), key=lambda entry: -entry.severity)
    if rows:
        yield from ("", "| severity | finding | where |", "|---|---|---|")
    notices = sorted(
        (each for each in report.notices if each.kind in _NOTICES),
        key=lambda each: (each.kind != "compared", bool(each.path)),  # what else there is to review
    )
    shown = list[str]()
    room, repository = ROOM, Repository()
    for line in map(_notice, notices):
        if room - len(line) - 1 < ROOM // 2:
            shown.append(f"- {plural(len(notices) - len(shown), 'more notice')} not shown.")
            break
        shown.append(line)
        room -= len(line) + 1
    left = len(report.active)
    for entry in rows:
        row = _row(entry, repository)
        room -= len(row) + 1
        if room < 0:
            yield from ("", f"{plural(left, 'more finding')} not shown.")
            break
        yield row
        left -= len(entry.findings)
    yield from ("", *shown) if shown else ()


def _counts(report: Report) -> str:
    """ "**3 findings**: 1 high, 2 low in 2 clusters, judged for production."."""
    counts = severities(Counter(finding.severity for finding in report.active), Paint(PLAIN))
    names = sorted({report.environment_of(cluster).name for cluster in report.clusters})
    text = f"**{plural(len(report.active), 'finding')}**{': ' + counts if counts else ''}"
    text += f" in {plural(len(report.clusters), 'cluster')}"
    text += f", judged for {', '.join(names)}." if names else "."
    if report.undecided:
        text += f" {plural(len(report.undecided), 'check')} undecided."
    if report.suppressed:
        text += f" {plural(len(report.suppressed), 'finding')} suppressed."
    if report.accepted:
        text += f" {plural(len(report.accepted), 'finding')} {escaped(report.known_from)}."
    return text


def _row(entry: Entry, repository: Repository) -> str:
    finding, others = entry.findings[0], len(entry.findings) - 1
    text = escaped(entry.title)
    if advice := entry.fix or change(finding):
        text += f"<br>→ {escaped(advice)}"
    place = _place(finding, repository) + (f" and {others} more" if others else "")
    return f"| {entry.severity.word} | {text} | {place} |"


def _place(finding: Finding, repository: Repository) -> str:
    """The file and line, with a link where the CI says where the repository is."""
    origin = origins(finding)[0]
    if not finding.locations[0].path:
        return escaped(finding.locations[0].logical)
    shown = escaped(f"{origin.path}:{origin.line}" if origin.line else origin.path)
    path = repository.path(origin.path)
    server, name, commit = (
        os.environ.get(f"GITHUB_{each}", "") for each in ("SERVER_URL", "REPOSITORY", "SHA")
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
    return f"- {_NOTICES[notice.kind]}: {text}"


def escaped(text: str) -> str:
    """`text` in one line, with nothing in it that Markdown or HTML would read."""
    line = visible(" ".join(text[:_MOST].split())) + ("…" if len(text) > _MOST else "")
    line = line.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;")
    line = _REFERENCE.sub(r"\g<0><!-- -->", _SPECIAL.sub(r"\\\1", line))
    return line.replace("$", "<span>$</span>")  # no other way keeps two from being a formula
