"""Findings of one cluster as blocks: the same rule on many subjects becomes one block."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple

from kafkalint.findings import Finding, Report, Severity
from kafkalint.reporters import _language
from kafkalint.reporters._language import say
from kafkalint.reporters._lines import Lines
from kafkalint.reporters._prose import first_sentence
from kafkalint.reporters.text.excerpt import excerpt
from kafkalint.reporters.text.paint import Paint, columns, fitted
from kafkalint.safety.bugs import contained, up_to_crash
from kafkalint.safety.visible import visible, visible_name
from kafkalint.values import Origin

_MOST_NAME = 70
PLACES = 6
"""How many further subjects or places are listed before the rest is only counted."""


class Block(NamedTuple):
    """Findings of one rule, with one severity, in one cluster."""

    severity: Severity
    findings: tuple[Finding, ...]


def fold(findings: Iterable[Finding]) -> list[Block]:
    """Blocks of `findings`, which are of one cluster, in the order of the first of each."""
    groups: dict[tuple[Severity, str], list[Finding]] = {}
    for finding in findings:
        groups.setdefault((finding.severity, finding.rule.id), []).append(finding)
    return [Block(severity, tuple(group)) for (severity, _), group in groups.items()]


class Blocks:
    """Writes blocks; remembers what it has explained already."""

    def __init__(self, report: Report, paint: Paint) -> None:
        self.paint = paint
        self.notices = report.notices
        self._lines = Lines(report)
        self._explained: set[str] = set()

    def lines(self, block: Block) -> Iterator[str]:
        """The block, line by line, without the empty line after it."""
        paint, first = self.paint, block.findings[0]
        head = f"{paint.severity(block.severity)}  {paint(first.rule.id, 'bold')}"
        if first.rule.written_in:
            head += f"  {paint(first.rule.written_in, 'dim')}"
        if first.suppressed is not None:
            head += paint(f"  {say('suppressed')}", "dim")
        elif not first.new:
            head += paint(f"  {say('accepted')}", "dim")
        yield head
        yield from paint.wrap(_language.of(first.rule.id).get("title", ""), 2)
        by_fix: dict[str, list[Finding]] = {}
        for finding in block.findings:
            by_fix.setdefault(finding.fix, []).append(finding)
        for findings in by_fix.values():
            for finding in findings:
                yield from self._finding(finding)
            yield from self._advice(findings)

    def _finding(self, finding: Finding) -> Iterator[str]:
        yield from self.paint.wrap(finding.message, 2)
        if finding.suppressed:
            yield from self.paint.wrap(say(f"suppressed: {finding.suppressed}"), 2)
        yield from self._place(finding.locations, finding.severity)

    def _place(self, locations: Sequence[Origin], severity: Severity) -> Iterator[str]:
        if not locations:
            return
        primary = locations[0]
        yield "    " + self.paint(where(primary), "dim")
        quoted = self._quote(primary, severity)
        yield from up_to_crash(quoted, self.notices, "quoting it", primary.path)
        if also := _also(locations):
            yield from self.paint.wrap(say(f"also {also}"), 4, 9)

    def _quote(self, origin: Origin, severity: Severity) -> Iterator[str]:
        quoted = origin.span and self._lines.quoted(origin.path, origin.span)
        if not quoted:
            return
        shown = excerpt(*quoted, self.paint.width - len(str(origin.line)) - 7)
        paint, number = self.paint, str(origin.line)
        gutter = " " * len(number)
        yield f"    {paint(number + ' │', 'dim')} {shown.line}"
        yield f"    {paint(gutter + ' │', 'dim')} {paint(shown.carets, severity.word)}"

    def _advice(self, findings: Sequence[Finding]) -> Iterator[str]:
        """Why, once for each rule; how to fix it, once for each wording; and all edits."""
        paint, finding = self.paint, findings[0]
        if finding.rule.id not in self._explained:
            self._explained.add(finding.rule.id)
            reason = _language.of(finding.rule.id).get("why", finding.rule.why)
            why = paint.wrap(first_sentence(reason), 7)
            yield from self._labelled("why", "dim", why)
        changes = list[str]()
        with contained(self.notices, f"writing the fix of {finding.rule.id}"):
            for solution in finding.solver.solve_together(findings) if finding.solver else ():
                changes += [f"         {visible(line)}" for line in solution.lines()]
        if finding.fix and (changes or finding.fix not in self._explained):
            self._explained.add(finding.fix)
            prose = paint.prose(_language.advice(finding.rule, finding.fix), 7)
            yield from self._labelled("fix", "good", prose + changes)

    def _labelled(self, label: str, color: str, lines: list[str]) -> Iterator[str]:
        """`lines`, which leave seven columns free, with `label` in the first."""
        label = say(label)
        if lines:
            gap = " " * (5 - columns(label))
            yield f"  {self.paint(label, color)}{gap}{lines[0].lstrip()}"
            yield from lines[1:]


def where(origin: Origin) -> str:
    """ "infra/compose.yml:14:7", which editors can open; "broker 1 · log.dirs" in a cluster."""
    if not origin.path:  # a name that terminals must not break where advice could begin
        return fitted(" ".join(visible_name(origin.logical).split()), _MOST_NAME)
    path = visible_name(origin.path)
    return f"{path}:{origin.span.line}:{origin.span.column}" if origin.span else path


def _also(locations: Sequence[Origin]) -> str:
    """The further places: lines of the same file together, then the other files'."""
    primary = locations[0]
    numbers = {origin.line for origin in locations if origin.path == primary.path}
    lines = [str(number) for number in sorted(numbers - {primary.line, 0})]
    others = [
        _file_line(origin)
        for origin in locations[1:]
        if origin.path != primary.path or (not origin.path and origin != primary)
    ]
    here = say(f"{'line' if len(lines) == 1 else 'lines'} {listed(lines)}") if lines else ""
    return ", ".join(part for part in (here, listed(others)) if part)


def _file_line(origin: Origin) -> str:
    path = visible(origin.path or origin.logical)
    return f"{path}:{origin.line}" if origin.span else path


def listed(items: Sequence[str], at_most: int = PLACES) -> str:
    """ "a, b, c and 4 more"."""
    items = list(dict.fromkeys(items))
    if len(items) <= at_most + 1:
        return ", ".join(items)
    return say(f"{', '.join(items[:at_most])} and {len(items) - at_most} more")
