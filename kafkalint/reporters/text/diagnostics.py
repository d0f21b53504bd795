"""The entries of `--full`, laid out like a compiler's diagnostics."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence
from itertools import chain, groupby

from rich.cells import chop_cells

from kafkalint.core.crashes import contained, until_crash
from kafkalint.core.phrases import Reason
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin
from kafkalint.core.visible import visible
from kafkalint.engine.findings import Finding, Report
from kafkalint.model import Cluster
from kafkalint.reporters import _entries
from kafkalint.reporters._entries import Entry
from kafkalint.reporters._language import listed, localize, localized_finding, say
from kafkalint.reporters._locations import SourceLines, excerpt, location
from kafkalint.reporters._outline import entry_labels
from kafkalint.reporters._prose import first_sentence
from kafkalint.reporters.text.paint import Paint, columns

_AFTER_COMMA = regex(r"(?<=,)")
_MAX_EXCERPT_ROWS = 4
_MAX_EXCERPTS = 3  # for each entry

_STEP = regex(r"\d+\. ")
_MAX_REPEATED = 60  # characters; a reference would be no shorter


class Diagnostics:
    """Writes the entries of one report, without repeating reasons and long parts of fixes."""

    def __init__(self, report: Report, paint: Paint) -> None:
        self._paint = paint
        self._report = report
        self._notices = report.notices
        self._source = SourceLines(report)
        self._label_width = max(columns(say("finding.why")), columns(say("finding.fix"))) + 2
        self._explained: set[str] = set()
        self._repeats = defaultdict[Cluster, Repeats](Repeats)

    def full(self, entry: Entry) -> list[str]:
        """Return an entry with every location and message, its reason and its fix."""
        lines = self._full(entry, indent=4)
        return list(until_crash(lines, self._notices, f"writing {entry.lead.rule.id}"))

    def _heading(self, entry: Entry, indent: int) -> list[str]:
        paint = self._paint
        severity = entry.severity.word
        rule = paint.text(f"{severity}[{entry.lead.name}]", severity)
        note = paint.note(", ".join(entry_labels(entry)))
        return paint.wrap(rule + " " + paint.text(entry.title, "bold") + note, indent - 2, indent)

    def _cautions(self, finding: Finding, indent: int, repeats: Repeats) -> Iterator[str]:
        """Yield the most serious harm that following the fix can do to a running cluster."""
        if any(scope["environment"] == "development" for scope in finding.subjects):
            return
        solution = finding.solution
        effects = zip(solution.effects, solution.effect_lines(), strict=True)
        harms = [
            (change, line) for change, line in effects if change.effect and change.effect.is_harmful
        ]
        text = self._warning(solution.objection, solution.obstacle)
        if harms and not text:
            harm, line = harms[0]
            # The messages of one harm differ only in the edited setting.
            key = f"{harm.name} {harm.subject} {harm.is_possible}"
            kind = say("repeat.warning", effect=say(f"effect.{harm.effect}"))
            text = self._warning(line, harm) if repeats.is_new(kind, key, finding.name) else ""
        yield from self._paint.wrap(self._paint.text(text, "medium"), indent)

    def _warning(self, text: Reason, quoted: Finding | None) -> str:
        """Translate a warning together with the message of the finding that it quotes."""
        if quoted is None:
            return localize(text)
        message = localized_finding(self._report, quoted).message
        return localize(text.with_values(message=message))

    def _finding(self, finding: Finding, indent: int, with_excerpt: bool) -> Iterator[str]:
        paint = self._paint
        yield self._pointer(finding.locations[0], indent)
        if with_excerpt:
            yield from self._excerpt(finding, indent)
        yield from paint.wrap(finding.message, indent)
        if finding.suppressed:
            reason = say("finding.suppression-reason", reason=finding.suppressed)
            yield from paint.wrap(reason, indent)
        if further := listed(map(location, finding.locations[1:]), 3):
            see_also = paint.text(say("finding.see-also", locations=further), "dim")
            yield from paint.wrap(see_also, indent, indent + self._label_width)

    def _full(self, entry: Entry, indent: int) -> Iterator[str]:
        paint = self._paint
        why = entry.lead.problem.why
        inner = indent + self._label_width
        yield from self._heading(entry, indent)
        for number, finding in enumerate(entry.findings):
            yield from self._finding(finding, indent, with_excerpt=number < _MAX_EXCERPTS)
        if why and why not in self._explained:
            self._explained.add(why)
            yield from self._labelled(say("finding.why"), "dim", paint.prose(why, inner), indent)
        yield from self._full_fix(entry, indent)

    def _full_fix(self, entry: Entry, indent: int) -> Iterator[str]:
        paint = self._paint
        inner = indent + self._label_width
        rule = entry.lead.name
        repeats = self._repeats[entry.lead.cluster]
        for text in _entries.distinct_fixes(entry.findings):
            advice = paint.prose(repeats.shorten(text, rule), inner)
            yield from self._labelled(say("finding.fix"), "good", advice, indent)
        change = _entries.solution(entry.findings).lines()
        if change and repeats.is_new(say("repeat.edits"), "\n".join(change), rule):
            yield from self._change(change, inner)
        yield from self._cautions(entry.lead, inner, repeats)
        for reference in repeats.references():
            yield from paint.wrap(reference, inner)

    def _pointer(self, origin: Origin, indent: int) -> str:
        return f"{' ' * indent}{self._paint('-->', 'gutter')} {location(origin)}"

    def _excerpt(self, finding: Finding, indent: int) -> list[str]:
        """Return the underlined source line; nothing if it is very long."""
        origin = finding.locations[0]
        paint = self._paint
        quoted = None
        with contained(self._notices, "quoting it", origin.path):
            quoted = excerpt(self._source, finding)
        if not quoted:
            return []
        line = "".join(quoted)
        number = f"{origin.line:>{indent + 3}}"
        rows = _rows(line, paint.width - len(number) - 3)
        if len(rows) > _MAX_EXCERPT_ROWS:
            return []
        blank = paint(f"{'':{len(number)}} |", "gutter")
        start = len(quoted.before)
        end = len(quoted.before + quoted.cause)
        lines: list[str] = []
        for row in rows:
            lines.append(f"{blank if lines else paint(f'{number} |', 'gutter')} {row}")
            if cause := row[start:end]:
                carets = paint("^" * columns(cause), finding.severity.word)
                lines.append(f"{blank} {' ' * columns(row[:start])}{carets}")
            start = max(0, start - len(row))
            end = max(0, end - len(row))
        return lines

    def _labelled(self, label: str, style: str, lines: Sequence[str], indent: int) -> Iterator[str]:
        """Yield `lines` with `label` in the indentation of the first."""
        if lines:
            yield f"{' ' * indent}{self._paint(label + ':', style)} {lines[0].lstrip()}"
            yield from lines[1:]

    def _change(self, lines: Sequence[str], indent: int) -> Iterator[str]:
        """Yield diffs and commands. They are never wrapped, so that they can be copied."""
        styles = {"- ": "high", "+ ": "good", "$ ": "bold"}
        for line in lines:
            yield " " * indent + self._paint(visible(line), styles.get(line[:2], "dim"))


def _rows(line: str, width: int) -> list[str]:
    """Split a source line into rows of at most `width` columns, after commas where possible."""
    rows = [""]
    for item in _AFTER_COMMA.split(line):
        if columns(rows[-1] + item) <= width:
            rows[-1] += item
        else:
            rows += chop_cells(item, width)
    return [row for row in rows if row]


class Repeats:
    """The blocks printed for one cluster, each with the rule that printed it first."""

    def __init__(self) -> None:
        self._printed: dict[tuple[str, str], str] = {}
        self._omitted: dict[str, dict[str, None]] = {}

    def is_new(self, kind: str, text: str, rule: str) -> bool:
        """Record a block, and return whether to print it. Otherwise `references` mentions it."""
        if earlier := self._printed.get((kind, text)):
            self._omitted.setdefault(earlier, {})[kind] = None
        else:
            self._printed[kind, text] = rule
        return not earlier

    def shorten(self, fix: str, rule: str) -> str:
        """Return a fix with its first sentence, and those of its other blocks that are new."""
        summary, *paragraphs = fix.split("\n\n")
        sentence = first_sentence(summary)
        if "\n" not in summary and summary.startswith(sentence):
            rest = summary.removeprefix(sentence).strip()
            summary = summary if self._keeps(say("repeat.rollout"), rest, rule) else sentence
        blocks = (text for kind, text in _fix_blocks(paragraphs) if self._keeps(kind, text, rule))
        return "\n\n".join([summary, *blocks])

    def references(self) -> list[str]:
        """Return sentences that refer to the blocks omitted since the last call."""
        omitted = self._omitted
        self._omitted = {}
        return [
            say("repeat.reference", blocks=", ".join(kinds), rule=rule)
            for rule, kinds in omitted.items()
        ]

    def _keeps(self, kind: str, text: str, rule: str) -> bool:
        return len(text) <= _MAX_REPEATED or self.is_new(kind, text, rule)


def _fix_blocks(paragraphs: list[str]) -> Iterator[tuple[str, str]]:
    """Yield the kind and text of the configuration, of all steps and of all notes."""
    groups: list[list[str]] = []
    for paragraph in paragraphs:  # Code and steps stay with their introduction.
        if not groups or not (paragraph.startswith(" ") or _STEP.match(paragraph)):
            groups.append([])
        groups[-1].append(paragraph)
    for kind, run in groupby(groups, _block_kind):
        yield kind, "\n\n".join(chain.from_iterable(run))


def _block_kind(paragraphs: list[str]) -> str:
    if any(map(_STEP.match, paragraphs)):
        return say("repeat.steps")
    return say("repeat.configuration") if paragraphs[0].startswith(" ") else say("repeat.notes")
