"""The locations of findings, and the redacted source lines that show their cause."""

from __future__ import annotations

import os
import re
from typing import NamedTuple

from kafkalint.core import paths
from kafkalint.core.regex import regex
from kafkalint.core.values import HIDDEN, MASK, Origin, Span, is_piped
from kafkalint.core.visible import visible, visible_name
from kafkalint.engine.findings import Finding, Report
from kafkalint.reporters._prose import first_sentence
from kafkalint.workspace import disk

_SECRET = regex(f"{MASK}+")
_MOST_BESIDE = 300  # characters

_WORD = regex(r"\w+(?:[.-]\w+)*+", re.ASCII)
_LISTENER_ITEM = regex(r"(?<![\w-])([\w-]++):[^\s,\"']+")


class Repository:
    """The repository around the working directory, which paths of a report start from."""

    def __init__(self) -> None:
        self._here = paths.working_directory()
        around = paths.with_slashes(os.environ.get("GITHUB_WORKSPACE", ""))
        is_inside = paths.is_absolute(around) and paths.is_within(self._here, around)
        self._root = disk.repository(self._here) or (around if is_inside else self._here)

    def path(self, path: str) -> str:
        """Return the POSIX path relative to the repository root; "" if it is outside."""
        absolute = paths.join(self._here, path)
        if is_piped(path) or not paths.is_within(absolute, self._root):
            return ""
        return paths.relative(absolute, self._root)


def origins(finding: Finding) -> list[Origin]:
    """Return a finding's file locations, the primary one first.

    A finding of a running cluster has a file that the cluster is known from, where there is one.
    """
    in_files = [origin for origin in dict.fromkeys(finding.locations) if origin.path]
    if in_files:
        return in_files
    logical = finding.locations[0].logical if finding.locations else ""
    anchor = finding.cluster.anchor
    if anchor.path:
        return [anchor._replace(logical=logical)]
    return [Origin(path, Span(1, 1, 1, 1), logical) for path in finding.cluster.files[:1]] or [
        Origin("", None, logical)
    ]


def location(origin: Origin, with_column: bool = True) -> str:
    """Return "infra/compose.yml:14:7", which editors can open, or "broker 1 · log.dirs"."""
    if not origin.path:
        return " ".join(visible_name(origin.logical).split())
    position = visible_name(origin.path)
    if span := origin.span:
        position += f":{span.line}:{span.column}" if with_column else f":{span.line}"
    source = f" ({visible_name(origin.address)})" if origin.address else ""
    return address(origin) or position + source


def address(origin: Origin) -> str:
    """Return the resource's address if it replaces the position in reports, otherwise ""."""
    name = visible_name(origin.address or origin.logical) if origin.is_generated else ""
    return f"{visible_name(origin.path)} ({name})" if name and not is_piped(origin.path) else name


class SourceLines:
    """The lines of a report's files, in which every character of a secret is MASK."""

    def __init__(self, report: Report) -> None:
        self._texts = report.texts
        self._lines: dict[str, list[str]] = {}

    def line(self, path: str, number: int) -> str | None:
        """Return a line by its 1-based number, or None if it is unavailable."""
        if path not in self._lines:
            self._lines[path] = self._texts.get(path, "").split("\n")
        lines = self._lines[path]
        return lines[number - 1] if 0 < number <= len(lines) else None

    def quoted(self, path: str, span: Span) -> tuple[str, Span] | None:
        """Return the first line of `span` and the span within it.

        A long line, as in minified JSON, is cropped to the span.
        """
        line = self.line(path, span.line)
        if line is None:
            return None
        excerpt = line[
            span.column - 1 : span.end_column - 1 if span.end_line == span.line else None
        ]
        if len(line) - len(excerpt) <= _MOST_BESIDE:
            return line, span
        return f"…{excerpt}…", Span(span.line, 2, span.line, 2 + len(excerpt))


def _secret_ranges(line: str) -> list[tuple[int, int]]:
    """Return the 0-based, half-open column ranges of masked secrets."""
    return [match.span() for match in _SECRET.finditer(line)]


def _printable(text: str) -> str:
    """Replace masked secrets with HIDDEN and escape control characters."""
    return HIDDEN.join([visible(part, keep="\t") for part in _SECRET.split(text)])


class Excerpt(NamedTuple):
    """A redacted line without its indentation, split around the cause.

    `cause` is empty if the line only opens the block that the finding is about.
    """

    before: str
    cause: str
    after: str


def excerpt(lines: SourceLines, finding: Finding) -> Excerpt | None:
    """Return the line at a finding's first location; None if it is unavailable or unrelated."""
    origin = finding.locations[0] if finding.locations else None
    quoted = lines.quoted(origin.path, origin.span) if origin and origin.span else None
    if not quoted or not quoted[0].strip():
        return None
    text = quoted[0].rstrip()
    span = quoted[1]
    start = span.column - 1
    end = min(len(text), span.end_column - 1) if span.end_line == span.line else len(text)
    if _is_unrelated(finding, text[start:]):
        return None
    if not text[:start].strip() and text.endswith((":", "{")):
        return _split(text, start, start)
    names = {listener.name for listener in finding.entities("listener")}
    items = [
        match for match in _LISTENER_ITEM.finditer(text, start, end) if match[1].upper() in names
    ]
    return _split(text, *((items[0].start(), items[-1].end()) if items else (start, end)))


def _is_unrelated(finding: Finding, text: str) -> bool:
    """Return whether the location only stands in for something that is missing.

    Such a finding is located where its node, its cluster or their settings begin, or at another
    alert. That line is relevant only if the finding mentions it.
    """
    origin = finding.locations[0]
    cluster = finding.cluster
    is_block = finding.rule.kind == "cluster" and text.endswith(":")
    if is_block or any(entity.anchor == origin for entity in (cluster, *cluster.nodes)):
        words = _WORD.findall(f"{finding.message} {first_sentence(finding.fix)}")
        key = _WORD.search(text)
        return key is None or key[0] not in words
    alerts = [alert.name for alert in cluster.monitoring.alerts if alert.anchor == origin]
    is_mentioned = finding.rule.kind == "alert" or any(name in finding.message for name in alerts)
    return bool(alerts) and not is_mentioned


def _split(text: str, start: int, end: int) -> Excerpt:
    for first, last in _secret_ranges(text):  # each secret is hidden as a whole
        start = first if first < start < last else start
        end = last if first < end < last else end
    before, cause, after = (
        _printable(part).replace("\t", "    ")
        for part in (text[:start], text[start:end], text[end:])
    )
    return Excerpt(before.lstrip(), cause if before.strip() else cause.lstrip(), after)
