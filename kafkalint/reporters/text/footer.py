"""The end of the terminal report: `--show` sections, notices, next commands and the result."""

from collections.abc import Iterator, Sequence

from rich.text import Text

from kafkalint.core.notices import INCOMPLETE_KINDS, Notice, NoticeKind
from kafkalint.core.visible import visible, visible_name
from kafkalint.engine.report import Report
from kafkalint.reporters import NextCommand, Style, _conclusion, _copies, _outline
from kafkalint.reporters._conclusion import Conclusion, Total
from kafkalint.reporters._copies import SectionWithCopies
from kafkalint.reporters._locations import location
from kafkalint.reporters.localization import listed, localize, say, subject_name
from kafkalint.reporters.notices import grouped_notices, notice_location, split_commands
from kafkalint.reporters.text.paint import Paint, columns, padded

_MAX_NOTICES = 5
_MAX_LOCATIONS = 3


def unknown_checks(report: Report, paint: Paint) -> Iterator[str]:
    """Yield each check whose result is unknown, with the reason."""
    for check in report.undecided:
        yield paint(f"{say('status.unknown')}[{check.rule.id}]", "bold")
        where = f" ({location(check.locations[0])})" if check.locations else ""
        subject = visible_name(subject_name(check.subject))
        yield from paint.wrap(f"{subject}: {localize(check.reason)}{where}", 2)


def passed_checks(report: Report, paint: Paint) -> Iterator[str]:
    """Yield each rule that holds, with its subjects."""
    subjects: dict[str, list[str]] = {}
    for check in report.passed:
        subjects.setdefault(check.rule.id, []).append(subject_name(check.subject))
    for rule, names in subjects.items():
        label = paint.text(f"{say('footer.passed')}[{rule}]", "good")
        yield from paint.wrap(label + paint.text(f" {listed(names, 3)}"), 0, 2)


def is_serious(notice: Notice) -> bool:
    """Return whether a notice is about a crash, or about something that was not checked."""
    is_unchecked = bool(notice.deployment) or notice.is_about_edit
    return is_unchecked or notice.kind in ("bug", *INCOMPLETE_KINDS)


def notices(all_notices: Sequence[Notice], style: Style, paint: Paint) -> Iterator[str]:
    """Yield the notices and then the hints.

    Without `--full`, minor notices and further ones about the same deployment may only be counted.
    """
    hints = [notice for notice in all_notices if notice.kind == "hint"]
    groups = grouped_notices(notice for notice in all_notices if notice.kind != "hint")
    shown = []
    reported: set[tuple[str, NoticeKind]] = set()
    for number, group in enumerate(groups):
        deployments = {(notice.deployment, notice.kind) for notice in group if notice.deployment}
        is_needed = not deployments <= reported if deployments else number < _MAX_NOTICES
        if style.full or is_needed:
            shown.append(group)
        reported |= deployments
    for group in shown:
        yield from _notice_lines(group, style, paint)
    if hidden := len(groups) - len(shown):
        yield paint(say("footer.more-notices", count=hidden) + " (--full)", "dim")
    for group in grouped_notices(hints):
        yield from _notice_lines(group, style, paint)


def _notice_lines(group: Sequence[Notice], style: Style, paint: Paint) -> Iterator[str]:
    first = group[0]
    limit = len(group) if style.full or first.deployment else _MAX_LOCATIONS
    where = listed(map(notice_location, group), limit)
    text, commands = split_commands(first)
    label = paint.text(f"{localize(first.label)}:", "high" if is_serious(first) else "dim")
    body = paint.text(f" {where}: {text}" if where else f" {text}")
    yield from paint.wrap(label + body, 0, 2)
    yield from (f"  {visible(command)}" for command in commands)


def exclusion_hint(report: Report, paint: Paint) -> Iterator[str]:
    """Yield how to skip a deployment that was not checked, if that works for one of them."""
    if report.affected is None and report.excludable & report.unchecked_deployments:
        hint = say("footer.exclude", file=report.configuration_file.name)
        yield from paint.wrap(paint.text(hint, "dim"), 0, 2)


def uncounted(report: Report, style: Style, paint: Paint) -> Iterator[str]:
    """Yield how many findings are not in the total, and the option that shows them."""
    for option, text in _conclusion.uncounted(report).items():
        if option not in style.show:
            yield from paint.wrap(paint.text(f"{text}: --show {option}", "dim"), 0, 2)


def next_commands(commands: Sequence[NextCommand], paint: Paint) -> Iterator[str]:
    """Yield each command after its label. A command is not wrapped, so that it can be copied."""
    labels = [localize(command.label) for command in commands]
    width = max(map(columns, labels), default=0)
    for label, command in zip(labels, commands, strict=True):
        line = visible(command.command)
        if width + 2 + columns(line) <= paint.width:
            yield f"{padded(label, width)}  {paint(line, 'bold')}"
        else:
            yield from (label, f"  {paint(line, 'bold')}")


def total_of(report: Report, style: Style, sections: Sequence[SectionWithCopies]) -> Total:
    """Count the entries of a text report, including the copies of one line."""
    entries = (entry for section in sections for entry in section.printed_entries)
    return _conclusion.total_of_entries(report, style, entries)


def total_lines(total: Total, paint: Paint, *, offers_details: bool) -> list[str]:
    """Return the total by severity, and optionally the option that shows everything."""
    text = Text.assemble((total.words, "bold"))
    severities = [Text(words, level.word) for level, words in total.by_severity.items()]
    parts = [part for part in (Text(", ").join(severities), Text(total.not_shown)) if part]
    if parts:
        text = Text.assemble(text, " (", Text("; ").join(parts), ")")
    if remark := _total_remark(total, offers_details=offers_details):
        text += Text(" ") + paint.unbroken(f"· {remark}", "dim")
    return paint.wrap(text, 0, 2)


def _total_remark(total: Total, *, offers_details: bool) -> str:
    if not offers_details:
        return say("count.finding", count=total.findings) if total.findings else ""
    if total.findings:
        return f"{say('total.all-findings', count=total.findings)}: --full"
    return f"{say('footer.details')}: --full"


def result_alone(report: Report, style: Style, paint: Paint) -> Iterator[str]:
    """Yield the total and the last line, for a run that shows no text report."""
    conclusion = _conclusion.result(report, style)
    if conclusion is None:
        return
    sections = _copies.text_sections(_outline.outline(report, style).sections, style)
    yield from total_lines(total_of(report, style, sections), paint, offers_details=False)
    yield from verdict(conclusion, paint)


def verdict(conclusion: Conclusion, paint: Paint) -> list[str]:
    """Return the last line of the report."""
    words = paint.text(conclusion.words.upper(), conclusion.style)
    reason = paint.text(conclusion.reason, "good" if conclusion.is_good_news else "")
    return paint.wrap(Text(": ").join([words, reason]), 0, 2)
