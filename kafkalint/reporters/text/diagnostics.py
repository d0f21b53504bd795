"""The entries of the terminal report, laid out like a compiler's diagnostics."""

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from itertools import chain, groupby

from rich.text import Text

from kafkalint.core.crashes import contained, until_crash
from kafkalint.core.phrases import Reason
from kafkalint.core.regex import regex
from kafkalint.core.visible import visible, visible_name
from kafkalint.engine.findings import Finding
from kafkalint.engine.report import Report
from kafkalint.model import Cluster
from kafkalint.reporters import _entries
from kafkalint.reporters._copies import copy_lines
from kafkalint.reporters._entries import Entry
from kafkalint.reporters._locations import Quotation, Settings, location
from kafkalint.reporters._outline import entry_details, other_clusters, step_clusters
from kafkalint.reporters.localization import listed, localize, localized_finding, say
from kafkalint.reporters.prose import first_sentence
from kafkalint.reporters.text.paint import Paint, columns

_INDENT = 2
_MESSAGE_INDENT = 4  # of a message's further lines, which must not look like the next part
_ARROW = "--> "
_AFTER_COMMA = regex(r"(?<=,)")

_STEP = regex(r"\d+\. ")
_MAX_REPEATED = 60  # characters; a reference would be no shorter


class Diagnostics:
    """Writes the entries of one report, from one line to the whole advice."""

    def __init__(self, report: Report, names: Mapping[Cluster, str], paint: Paint) -> None:
        self._paint = paint
        self._report = report
        self._names = names
        self._settings = Settings(report)
        self._explained: set[str] = set()
        self._repeats = defaultdict[Cluster, Repeats](Repeats)

    def minor(self, entry: Entry) -> list[str]:
        """Return the message and the location of an entry as one paragraph."""
        return self._rendered(entry, self._minor_lines(entry))

    def brief(self, entry: Entry) -> list[str]:
        """Return the message and the location of an entry."""
        return self._rendered(entry, self._head(entry))

    def short(self, entry: Entry) -> list[str]:
        """Return an entry with its setting and a fix of one sentence."""
        lines = chain(
            self._head(entry),
            self._setting_and_suppression(entry.lead),
            self._other_subjects(entry),
            self._also(entry),
            self._short_fix(entry),
            self._steps(entry),
        )
        return self._rendered(entry, lines)

    def full(self, entry: Entry) -> list[str]:
        """Return an entry with all its findings, its reason and its whole fix.

        Reasons and long parts of fixes are not repeated.
        """
        lines = chain(self._head(entry), self._findings(entry), self._advice(entry))
        return self._rendered(entry, lines)

    def copies(self, original: Cluster, entries: Sequence[Entry]) -> Iterator[str]:
        """Yield the rule and location of entries whose words are printed under `original`."""
        paint = self._paint
        title = say("finding.copies", name=self._names[original])
        yield from paint.wrap(paint.text(title, "bold"), 0, _MESSAGE_INDENT)
        for entry in chain.from_iterable(map(copy_lines, entries)):
            yield from self._rendered(entry, self._copy(entry))

    def _copy(self, entry: Entry) -> Iterator[str]:
        paint = self._paint
        line = self._label(entry) + paint.text(f" {_where(entry.lead)}") + paint.note(entry.extent)
        if clusters := other_clusters(entry, self._names):
            line += Text(" ") + paint.text(f"· {clusters}", "dim")
        yield from paint.wrap(line, _INDENT, _INDENT + _MESSAGE_INDENT)

    def _rendered(self, entry: Entry, lines: Iterator[str]) -> list[str]:
        return list(until_crash(lines, self._report.notices, f"writing {entry.lead.rule.id}"))

    def _head(self, entry: Entry) -> Iterator[str]:
        paint = self._paint
        lead = entry.lead
        yield from paint.wrap(self._message(entry, "bold"), 0, _MESSAGE_INDENT)

        pointer = self._pointer(lead) + paint.note(entry.extent)
        details = [*_declaration(lead), *entry_details(entry, self._names)]
        for text in details:
            detail = f"· {text}"
            is_short = columns(detail) <= paint.page // 2
            pointer += Text(" ") + (paint.unbroken(detail) if is_short else paint.text(detail))
        yield from paint.wrap(pointer, _INDENT, _INDENT + len(_ARROW))

    def _label(self, entry: Entry) -> Text:
        severity = entry.severity.word
        return self._paint.text(f"{severity}[{entry.lead.name}]", severity)

    def _message(self, entry: Entry, style: str = "") -> Text:
        return self._label(entry) + self._paint.text(f": {entry.lead.message}", style)

    def _minor_lines(self, entry: Entry) -> Iterator[str]:
        paint = self._paint
        line = self._message(entry) + paint.text(f" ({_where(entry.lead)})")
        for detail in filter(None, (entry.extent, other_clusters(entry, self._names))):
            line += Text(" ") + paint.text(f"· {detail}", "dim")
        yield from paint.wrap(line, 0, _MESSAGE_INDENT)
        yield from self._other_subjects(entry)
        yield from self._also(entry)
        yield from self._steps(entry)

    def _other_subjects(self, entry: Entry, indent: int = _INDENT) -> Iterator[str]:
        label = say("finding.also-for")
        lines = self._paint.wrap(entry.other_subjects, _label_indent(label, indent))
        yield from self._labelled(label, "dim", lines, indent)

    def _also(self, entry: Entry, indent: int = _INDENT) -> Iterator[str]:
        label = say("finding.also")
        for other in entry.also:
            clusters = step_clusters(other, entry, self._names)
            text = f"{other.lead.message} ({clusters})" if clusters else other.lead.message
            line = self._paint.text(f"{text} ") + self._paint.text(f"[{other.lead.name}]", "dim")
            lines = self._paint.wrap(line, _label_indent(label, indent))
            yield from self._labelled(label, "dim", lines, indent)

    def _steps(self, entry: Entry) -> Iterator[str]:
        paint = self._paint
        label = say("finding.then")
        indent = _label_indent(label)
        for step in entry.steps:
            instruction = paint.wrap(" ".join(step.short_fixes), indent)
            yield from self._labelled(label, "good", instruction)
            yield from self._step_location(step, entry, indent)
            yield from self._other_subjects(step, indent)
            yield from self._also(step, indent)
            yield from paint.wrap(step.note, indent)

    def _step_location(self, step: Entry, entry: Entry, indent: int) -> Iterator[str]:
        """Yield where a step edits, with the present value or else the message of its finding."""
        paint = self._paint
        line = self._pointer(step.lead)
        quotation = self._quotation(step.lead)
        if quotation:
            line += paint.note(say("finding.now", value=quotation.value))
        if clusters := step_clusters(step, entry, self._names):
            line += paint.text(f" · {clusters}")
        line += paint.text(f" [{step.lead.name}]", "dim")
        yield from paint.wrap(line, indent, indent + len(_ARROW))
        if not quotation:
            yield from paint.wrap(step.lead.message, indent + len(_ARROW))

    def _pointer(self, finding: Finding) -> Text:
        return self._paint.unbroken(_ARROW, "gutter") + self._paint.text(_where(finding))

    def _setting_and_suppression(self, finding: Finding) -> Iterator[str]:
        yield from self._setting(finding)
        if finding.suppressed:
            reason = say("finding.suppression-reason", reason=finding.suppressed)
            yield from self._paint.wrap(reason, _INDENT)

    def _quotation(self, finding: Finding) -> Quotation | None:
        with contained(self._report.notices, "quoting it", finding.locations[0].path):
            return self._settings.quote(finding)
        return None

    def _setting(self, finding: Finding) -> Iterator[str]:
        paint = self._paint
        quotation = self._quotation(finding)
        if quotation is None:
            return
        number = f"{quotation.line:>5}"
        for row in _rows(quotation.text, paint.page - len(f"{number} | ")):
            yield f"{paint(f'{number} |', 'gutter')} {row}"
            number = " " * len(number)

    def _short_fix(self, entry: Entry) -> Iterator[str]:
        label = say("finding.fix")
        indent = _label_indent(label)
        for fix in entry.short_fixes:
            yield from self._labelled(label, "good", self._paint.wrap(fix, indent))
        yield from self._paint.wrap(entry.note, indent)

    def _findings(self, entry: Entry) -> Iterator[str]:
        paint = self._paint
        indent = _INDENT + len(_ARROW)
        for finding in entry.findings:
            if finding is not entry.lead:
                yield from paint.wrap(self._pointer(finding), _INDENT, indent)
            yield from self._setting_and_suppression(finding)
            if finding.message != entry.lead.message:
                yield from paint.wrap(finding.message, indent)
            further = [location(origin, with_column=False) for origin in finding.locations[1:]]
            if further:
                see_also = say("finding.see-also", locations=listed(further, len(further)))
                yield from paint.wrap(paint.text(see_also, "dim"), indent)

    def _advice(self, entry: Entry) -> Iterator[str]:
        why = entry.lead.problem.why
        if why and why not in self._explained:
            self._explained.add(why)
            label = say("finding.why")
            yield from self._labelled(label, "dim", self._paint.prose(why, _label_indent(label)))
        yield from self._full_fix(entry)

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

    def _full_fix(self, entry: Entry) -> Iterator[str]:
        paint = self._paint
        label = say("finding.fix")
        indent = _label_indent(label)
        rule = entry.lead.name
        repeats = self._repeats[entry.lead.cluster]
        advice: list[str] = []
        for text in _entries.distinct_fixes(entry.findings):
            advice += paint.prose(repeats.shorten(text, rule), indent)
        yield from self._labelled(label, "good", advice)
        change = _entries.solution(entry.findings).lines(entry.lead.language)
        if change and repeats.is_new(say("repeat.edits"), "\n".join(change), rule):
            yield from self._change(change, indent)
        yield from self._cautions(entry.lead, indent, repeats)
        for sentence in (*repeats.references(), entry.note):
            yield from paint.wrap(sentence, indent)

    def _labelled(
        self, label: str, style: str, lines: Sequence[str], indent: int = _INDENT
    ) -> Iterator[str]:
        """Yield `lines` with `label` in the indentation of the first."""
        if lines:
            yield f"{' ' * indent}{self._paint(label + ':', style)} {lines[0].lstrip()}"
            yield from lines[1:]

    def _change(self, lines: Sequence[str], indent: int) -> Iterator[str]:
        """Yield diffs and commands. They are never wrapped, so that they can be copied."""
        styles = {"- ": "high", "+ ": "good", "$ ": "bold", "# ": "medium"}
        for line in lines:
            yield " " * indent + self._paint(visible(line), styles.get(line[:2], "dim"))


def _where(finding: Finding) -> str:
    return location(finding.locations[0], with_column=False) or visible_name(finding.subject)


def _declaration(finding: Finding) -> list[str]:
    """Return the file and line behind a finding that is located in a running cluster, if any."""
    if finding.locations[0].path:
        return []
    in_files = [origin for origin in finding.locations if origin.path]
    return [location(origin, with_column=False) for origin in in_files[:1]]


def _label_indent(label: str, indent: int = _INDENT) -> int:
    return indent + columns(f"{label}: ")


def _rows(setting: str, width: int) -> list[str]:
    """Split a setting after its commas into rows of about `width` columns."""
    first, *items = _AFTER_COMMA.split(setting)
    rows = [first]
    for item in items:
        if columns(rows[-1] + item) <= width:
            rows[-1] += item
        else:
            rows.append(item)
    return rows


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
