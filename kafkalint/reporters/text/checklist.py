"""The rows of the checklist, and entries in their short form: message, location, rule and fix."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from rich.text import Text

from kafkalint.core.crashes import until_crash
from kafkalint.core.visible import visible_name
from kafkalint.engine.findings import Finding, Report
from kafkalint.reporters._entries import Entry
from kafkalint.reporters._language import listed, say
from kafkalint.reporters._locations import location
from kafkalint.reporters._outline import ChecklistRow, Outline, entry_labels
from kafkalint.reporters._readiness import MARKS
from kafkalint.reporters.text.paint import Paint, columns

_LABEL_WIDTH = len("✗ authentication  ")
_MIN_WIDTH_FOR_TWO_COLUMNS = 60
_MAX_NAMES_LENGTH = 120
_MAX_OTHER_LOCATIONS = 2


class Checklist:
    """Writes the rows and entries of one outline."""

    def __init__(self, report: Report, outline: Outline, paint: Paint) -> None:
        self._notices = report.notices
        self._outline = outline
        self._paint = paint
        self._indent = _LABEL_WIDTH if paint.width >= _MIN_WIDTH_FOR_TWO_COLUMNS else 2
        self._rows = outline.checklist

    def lines(self) -> Iterator[str]:
        """Yield all rows with their entries."""
        for row in self._rows:
            body = [line for entry in row.entries for line in self.entry(entry, self._indent)]
            yield from self.row(row, body)

    def row(self, row: ChecklistRow, entry_lines: Sequence[str] = ()) -> list[str]:
        """Return the mark and the id of a requirement, beside its entries and remarks."""
        paint = self._paint
        name = row.requirement.id
        label = f"{paint(MARKS[row.status], row.status)} {paint(name, 'bold')}"
        body = [*entry_lines, *self._remarks(row)]
        if not body or self._indent < _LABEL_WIDTH:
            return [label, *body]
        return [label + body[0][len(name) + 2 :], *body[1:]]

    def _remarks(self, row: ChecklistRow) -> Iterator[str]:
        """Yield the remarks and the hint. An unknown row refers to an earlier one with both."""
        paint = self._paint
        earlier = self._rows[: self._rows.index(row)]
        with_same_hint = [other for other in earlier if row.hint and other.hint == row.hint]
        for other in with_same_hint:
            if other.remarks == row.remarks:
                text = say("checklist.same", requirement=other.requirement.id)
                yield from paint.wrap(paint.text(text, "dim"), self._indent)
                return
        for remark in row.remarks:
            yield from paint.wrap(remark, self._indent)
        if row.hint:
            hint = paint.hint(say("checklist.hint", hint=row.hint))
            yield from paint.wrap(hint, self._indent)

    def entry(self, entry: Entry, indent: int) -> list[str]:
        """Return the message of the worst finding and, indented, the locations, rule and fix."""
        lines = self._entry(entry, indent)
        return list(until_crash(lines, self._notices, f"writing {entry.lead.rule.id}"))

    def _entry(self, entry: Entry, indent: int) -> Iterator[str]:
        paint = self._paint
        finding = entry.lead
        inner = indent + 2
        note = paint.note(", ".join(entry_labels(entry)))
        yield from paint.wrap(paint.text(finding.message) + note, indent)
        severity = finding.severity.word
        rule = paint.text(f"{severity}[{finding.name}]", severity)
        yield from paint.wrap(Text("  ").join([paint.text(self._location(finding)), rule]), inner)
        yield from paint.wrap(paint.text(self._other_locations(entry), "dim"), inner)
        for short_fix in entry.short_fixes:
            label = f"{say('finding.fix')}: "
            fix = Text.assemble((label, "good"), paint.text(short_fix))
            yield from paint.wrap(fix, inner, inner + columns(label))

    def _other_locations(self, entry: Entry) -> str:
        """Return where the other findings are: only the lines, if all are in the same file."""
        origins = {self._location(finding): finding.locations[0] for finding in entry.findings}
        for finding in entry.findings:
            for origin in finding.peer_locations:
                origins.setdefault(location(origin, with_column=False), origin)
        first = origins.pop(self._location(entry.lead))
        if not origins:
            return ""
        is_one_file = all(origin.path == first.path and origin.line for origin in origins.values())
        if is_one_file and not first.is_generated and len(entry.clusters) == 1:
            lines = sorted(origin.line for origin in origins.values())
            numbers = listed(map(str, lines))
            return say("finding.also-lines" if lines[1:] else "finding.also-line", lines=numbers)
        return say("finding.also-at", locations=listed(origins, _MAX_OTHER_LOCATIONS))

    def _location(self, finding: Finding) -> str:
        """Return the primary location, with the clusters unless the context or path shows them."""
        origin = finding.locations[0]
        where = location(origin, with_column=False) or visible_name(finding.subject)
        names = listed((self._outline.names[cluster] for cluster in finding.clusters), 2)
        if len(names) > _MAX_NAMES_LENGTH:
            return where  # They would separate the location from its rule.
        if finding.cluster is self._outline.cluster or f"{origin.path}/".startswith(f"{names}/"):
            return where
        return f"{where} ({names})"
