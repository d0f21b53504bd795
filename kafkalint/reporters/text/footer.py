"""The end of the terminal report: `--show` sections, notices, the total and the verdict."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from rich.text import Text

from kafkalint.core import shell_words
from kafkalint.core.notices import Notice, NoticeKind
from kafkalint.core.render_commands import split_pipeline
from kafkalint.core.visible import visible, visible_name
from kafkalint.engine.findings import AUTO, Report
from kafkalint.reporters import Style, _entries, _outline
from kafkalint.reporters._language import listed, localize, say
from kafkalint.reporters._locations import location
from kafkalint.reporters._outline import Conclusion, Total
from kafkalint.reporters.text.paint import Paint, columns

_MAX_NOTICES = 5
_SERIOUS_NOTICES: tuple[NoticeKind, ...] = ("bug", "base", "unreadable", "permission")


def unknown_checks(report: Report, paint: Paint) -> Iterator[str]:
    """Yield each check whose result is unknown, with the reason."""
    for check in report.undecided:
        yield paint(f"{say('status.unknown')}[{check.rule.id}]", "bold")
        where = f" ({location(check.locations[0])})" if check.locations else ""
        yield from paint.wrap(f"{visible_name(check.subject)}: {localize(check.reason)}{where}", 2)


def passed_checks(report: Report, paint: Paint) -> Iterator[str]:
    """Yield each rule that holds, with its subjects."""
    subjects: dict[str, list[str]] = {}
    for check in report.passed:
        subjects.setdefault(check.rule.id, []).append(check.subject)
    for rule, names in subjects.items():
        label = paint.text(f"{say('footer.passed')}[{rule}]", "good")
        yield from paint.wrap(label + paint.text(f" {listed(names, 3)}"), 0, 2)


def notices(all_notices: Sequence[Notice], style: Style, paint: Paint) -> Iterator[str]:
    """Yield the notices, without `--full` only the most important ones, and then all hints."""
    hints = [notice for notice in all_notices if notice.kind == "hint"]
    groups = _entries.grouped_notices(notice for notice in all_notices if notice.kind != "hint")
    shown = groups if style.full else groups[:_MAX_NOTICES]
    for group in shown:
        yield from _notice_lines(group, style, paint)
    if hidden := len(groups) - len(shown):
        yield paint(say("footer.more-notices", count=hidden) + " (--full)", "dim")
    for group in _entries.grouped_notices(hints):
        yield from _notice_lines(group, style, paint)


def _notice_lines(group: Sequence[Notice], style: Style, paint: Paint) -> Iterator[str]:
    kind = group[0].kind
    message = localize(group[0].text)
    where = listed(map(_entries.notice_location, group), len(group) if style.full else 3)
    text, *commands = message.split("\n") if kind == "permission" else [message]
    text, pipeline = split_pipeline(text)
    if pipeline:  # a wrapped command cannot be copied
        commands = [pipeline]
    label = paint.text(f"{say(f'notice.{kind}')}:", "high" if kind in _SERIOUS_NOTICES else "dim")
    body = paint.text(f" {where}: {text}" if where else f" {text}")
    yield from paint.wrap(label + body, 0, 2)
    yield from (f"  {visible(command)}" for command in commands)


def uncounted(report: Report, style: Style, paint: Paint) -> Iterator[str]:
    """Yield how many findings are not in the total, and the option that shows them."""
    for option, text in _outline.uncounted(report).items():
        if option not in style.show:
            yield from paint.wrap(paint.text(f"{text}: --show {option}", "dim"), 0, 2)


def total_lines(total: Total, commands: Sequence[str], paint: Paint) -> list[str]:
    """Return the total, with the commands after it or, if they do not fit, above it."""
    text = Text.assemble((total.words, "bold"))
    severities = [Text(words, level.word) for level, words in total.by_severity.items()]
    if severities:
        text = Text.assemble(text, " (", Text(", ").join(severities), ")")
    suffix = "".join(f" · {command}" for command in commands)
    if text.cell_len + columns(suffix) <= paint.page:
        return paint.wrap(text + Text.assemble((suffix, "dim")), 0)
    joined = " · ".join(commands)
    # A command is not wrapped, so that it can be copied.
    above = [joined] if 0 < columns(joined) <= paint.page else commands
    return [*(paint(line, "dim") for line in above), *paint.wrap(text, 0, 2)]


def commands(report: Report, style: Style) -> Iterator[str]:
    """Yield the options and commands that show more than this report."""
    has_matrix = len(report.kafka_clusters) > 1 or report.is_fleet
    if not style.full and (report.active or has_matrix):
        yield f"{say('footer.details')}: --full"
    if has_matrix and style.paths and not style.full:
        yield f"{say('footer.one-cluster')}: kafkalint check PATH"
    elif style.paths and any(not finding.cluster.source.outputs for finding in report.active):
        paths = () if style.paths == (".",) else style.paths
        environment = () if report.environment == AUTO else ("--env", report.environment)
        command = shell_words.join(["kafkalint", "fix", *paths, *environment])
        yield f"{say('footer.edits')}: {visible(command)}"


def verdict(conclusion: Conclusion, paint: Paint) -> list[str]:
    """Return the last line of the report."""
    words = paint.text(conclusion.words.upper(), conclusion.style)
    reason = paint.text(conclusion.reason, "good" if conclusion.is_good_news else "")
    return paint.wrap(Text(": ").join([words, reason]), 0, 2)
