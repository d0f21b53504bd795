"""The locations of findings, and the settings that reports quote from there."""

import os
from typing import NamedTuple

from kafkalint.core import paths
from kafkalint.core.quoting import is_plain_value
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Span, is_piped
from kafkalint.core.visible import visible, visible_name
from kafkalint.engine.findings import Finding
from kafkalint.engine.report import Report
from kafkalint.knowledge.secrets.detection import resembles_sensitive
from kafkalint.knowledge.secrets.key_names import is_sensitive
from kafkalint.workspace import disk

_KEY = r"""(?P<quote>["']?)(?P<key>[A-Za-z_][\w.-]*+)(?P=quote)"""
_SETTING = regex(rf"{_KEY}[ \t]*+(?:=|:[ \t])[ \t]*+(?P<value>.+)")


class Repository:
    """The repository around the working directory, which paths of a report start from."""

    def __init__(self) -> None:
        self._here = paths.working_directory()
        around = paths.with_slashes(os.environ.get("GITHUB_WORKSPACE", ""))
        is_inside = paths.is_absolute(around) and paths.is_within(self._here, around)
        self._root = disk.repository(self._here) or (around if is_inside else self._here)

    def path(self, path: str) -> str:
        """Return the POSIX path relative to the repository root; "" if it is outside.

        Links within the repository are resolved, because Git has the lines only in their target.
        """
        absolute = paths.join(self._here, path)
        if is_piped(path) or not paths.is_within(absolute, self._root):
            return ""
        target = disk.real_path(absolute)
        is_target_inside = paths.is_within(target, self._root)
        return paths.relative(target if is_target_inside else absolute, self._root)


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
    """The lines of a report's files, in which every character of a secret is masked."""

    def __init__(self, report: Report) -> None:
        self._texts = report.texts
        self._lines: dict[str, list[str]] = {}

    def line(self, path: str, number: int) -> str | None:
        """Return a line by its 1-based number, or None if it is unavailable."""
        if path not in self._lines:
            self._lines[path] = self._texts.get(path, "").split("\n")
        lines = self._lines[path]
        return lines[number - 1] if 0 < number <= len(lines) else None


class Quotation(NamedTuple):
    """A key with its value as the file spells them, and the number of their line."""

    line: int
    text: str
    value: str


class Settings:
    """Quotes settings from the files of a report.

    A whole line is never quoted: its comment, or a neighbour in a one-line map, can be a secret
    that nothing marks as one.
    """

    def __init__(self, report: Report) -> None:
        self._lines = SourceLines(report)

    def quote(self, finding: Finding) -> Quotation | None:
        """Return the setting at a finding's primary location, or None if it must not be shown."""
        if finding.effect or finding.is_default or finding.problem.is_about_key:
            return None
        origin = finding.locations[0]
        setting = _SETTING.fullmatch(self._text_at(origin))
        if setting is None or not is_plain_value(setting["value"]):
            return None
        if is_sensitive(setting["key"]) or resembles_sensitive(setting["key"]):
            return None
        if finding.assignment and setting["key"] not in str(finding.assignment):
            return None  # It would look like the line that the fix changes.
        # A finding about a whole node is located at its name, or else at its number of replicas.
        cluster = finding.cluster
        is_anchor = any(entity.anchor.plain == origin for entity in (cluster, *cluster.nodes))
        if is_anchor and not setting["value"].isdigit():
            return None
        text = " ".join(setting[0].split())
        return Quotation(origin.line, visible(text), visible(setting["value"]))

    def _text_at(self, origin: Origin) -> str:
        span = origin.span
        if span is None or span.end_line != span.line or origin.is_generated:
            return ""
        line = self._lines.line(origin.path, span.line) or ""
        return line[span.column - 1 : span.end_column - 1].strip()
