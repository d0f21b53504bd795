"""`kafkalint fix`: edits that fix the findings of `kafkalint check`, as a diff or written."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import TYPE_CHECKING, Any

import click
from click.core import ParameterSource

from kafkalint.cli import options, outcome
from kafkalint.cli.configured import Command, config_options
from kafkalint.core.visible import visible, visible_name
from kafkalint.reporters import Style
from kafkalint.reporters._language import plural
from kafkalint.reporters._prose import parts
from kafkalint.reporters.text.paint import MAX_PROSE, Paint

if TYPE_CHECKING:
    from kafkalint.engine.findings import Finding
    from kafkalint.fixes.risk import Consent
    from kafkalint.fixes.rounds import Outcome
    from kafkalint.fixes.source_text import SourceText

_MANY_LINES = 1_000


@click.command(cls=Command, context_settings=options.SETTINGS)
@options.paths_argument
@click.option("--write", is_flag=True, help="Change the files instead of showing a diff.")
@click.option(
    "--unsafe",
    is_flag=True,
    help="Also make edits that can affect clients, data or cost. Edits that can delete data need "
    "--select RULE as well.",
)
@options.environment_option
@options.fail_on_option
@options.select_options
@options.kafka_version_option
@options.rules_option
@config_options
@options.exclude_options
@options.allow_incomplete_option
@click.pass_context
def command(ctx: click.Context, /, **params: Any) -> int:
    """Show the edits that fix the findings of `kafkalint check`, or write them.

    PATH is a file or directory (default: the current directory). Without --unsafe, only edits that
    are harmless on a running cluster are made. The diff goes to standard output; warnings and
    manual steps go to standard error.

    Exit status: that of `kafkalint check` for the files as this command leaves them.
    """
    from kafkalint.cli.pipeline.audit import audit_paths
    from kafkalint.core.record import replace
    from kafkalint.engine.findings import Report
    from kafkalint.fixes import rounds
    from kafkalint.fixes.risk import Consent

    args = outcome.Arguments(**params)
    chosen = outcome.audit_options(ctx, writes=True)

    def check(contents: Mapping[str, bytes]) -> Report:
        return audit_paths(args.paths, replace(chosen, contents=contents))

    # A `select:` in the configuration file narrows every check; it is no consent to lose data.
    is_typed = ctx.get_parameter_source("select") is not ParameterSource.DEFAULT_MAP
    consent = Consent(args.unsafe, args.select if is_typed else ())
    fixed = rounds.fix(check, consent)
    if args.write:
        _write(fixed, args.paths, chosen.configuration.alerts)
    else:
        for line in _diff(fixed):
            click.echo(line)
    for line in _summary(fixed, consent):
        click.echo(line, err=True)
    left = fixed.left if args.write else fixed.first
    return outcome.status(left, args.fail_on, args.allow_incomplete)


def _write(fixed: Outcome, around: Sequence[str], configured: Sequence[str]) -> None:
    """Write the files in or beside the paths `around`, and alerts in the `configured` ones."""
    from pathlib import Path

    from kafkalint.core.errors import UsageError
    from kafkalint.workspace import disk

    # The files beside a checked one may describe the same cluster.
    around = [*around, *(str(Path(path).parent) for path in around if Path(path).is_file())]
    alerts = {alert.anchor.path for cluster in fixed.first.clusters for alert in cluster.alerts}
    for path, content in sorted(fixed.contents.items()):
        try:
            disk.rewrite(path, content, [*around, *configured] if path in alerts else around)
        except OSError as problem:
            raise UsageError(
                f"{visible(path)} cannot be written: {disk.error_message(problem)}"
            ) from None
        click.echo(f"fixed {visible(path)}")


def _diff(fixed: Outcome) -> Iterator[str]:
    """Yield a unified diff without context lines, with secrets redacted."""
    from difflib import SequenceMatcher

    from kafkalint.fixes.source_text import SourceText
    from kafkalint.workspace import disk

    for path, content in sorted(fixed.contents.items()):
        old, new = (_lines(SourceText(path, data)) for data in (disk.content(path), content))
        yield from (f"--- a/{visible(path)}", f"+++ b/{visible(path)}")
        # `autojunk` takes frequent lines such as "}" for changed ones, but long files need it.
        matcher = SequenceMatcher(None, old, new, autojunk=len(old) > _MANY_LINES)
        for kind, start, end, new_start, new_end in matcher.get_opcodes():
            if kind != "equal":
                yield f"@@ -{_range(start, end)} +{_range(new_start, new_end)} @@"
                yield from (f"-{fixed.first.hide_line(path, line)}" for line in old[start:end])
                yield from (
                    f"+{fixed.first.hide_line(path, line)}" for line in new[new_start:new_end]
                )


def _lines(text: SourceText) -> list[str]:
    """Return the lines, with diff's marker if the final newline is missing."""
    *lines, last = text.lines()
    return [*lines, f"{last}\n\\ No newline at end of file"] if last else lines


def _range(start: int, end: int) -> str:
    """Format a hunk range: "3", "3,2", or "2,0" for an insertion after line 2."""
    number = end - start
    return f"{start + 1}" if number == 1 else f"{start + bool(number)},{number}"


def _summary(fixed: Outcome, consent: Consent) -> Iterator[str]:
    """Yield the warnings for the edits, and the findings that are left."""
    from kafkalint.fixes.risk import Risk, risk

    if not fixed.first.active:
        yield "Nothing to fix." if fixed.first.clusters else "No Kafka cluster could be checked."
        return
    paint = Paint(Style(width=MAX_PROSE), fixed.first.hide)
    edited = {finding.identity for finding in fixed.edited}
    withheld = [f for f in fixed.left.active if not consent.allows(f) and f.solution.edits]
    manual = [finding for finding in fixed.left.active if finding not in withheld]
    selected = [finding for finding in manual if consent.names(finding)]
    yield f"\nEdits for {plural(len(edited), 'finding')}; {len(fixed.left.active)} left."
    warnings = [(finding, _warning(finding)) for finding in fixed.edited]
    yield from paint.titled("Before you deploy these edits", _with_locations(warnings, paint))
    for level, title in (
        (Risk.UNSAFE, "Needs --unsafe, because it can affect clients, data or cost"),
        (Risk.DESTRUCTIVE, "Needs --unsafe --select RULE, because it can delete data"),
    ):
        yield from paint.titled(title, _rule_list([f for f in withheld if risk(f) is level], paint))
    others = [finding for finding in manual if finding not in selected]
    yield from paint.titled("Manual (--select RULE shows the steps)", _rule_list(others, paint))
    steps = [(finding, finding.fix) for finding in selected]
    yield from paint.titled("Manual", _with_locations(steps, paint))


def _warning(finding: Finding) -> str:
    from kafkalint.fixes.risk import Risk, restart_loses_data, risk

    warnings = [lines[0] for is_code, lines in parts(finding.fix) if not is_code]
    if restart_loses_data(finding):
        warnings.append(
            "Warning: deploying this recreates containers whose data may not be on a volume, "
            "which deletes that data."
        )
    elif risk(finding) is Risk.DESTRUCTIVE:
        warnings.append("Warning: on a running cluster, this edit can delete records.")
    return "\n\n".join(warnings)


def _with_locations(texts: Iterable[tuple[Finding, str]], paint: Paint) -> list[str]:
    """Return each distinct text once, below the locations and rules that it applies to."""
    headings: dict[str, list[str]] = {}
    for finding, text in texts:
        origin = finding.locations[0]
        location = f"{origin.path}:{origin.line}" if origin.path else origin.logical
        headings.setdefault(text, []).append(f"{visible_name(location)}: {_rule_name(finding)}")
    return [
        line
        for text, names in headings.items()
        if text
        for line in (*paint.wrap(", ".join(dict.fromkeys(names)), 2), *paint.prose(text, 4))
    ]


def _rule_list(findings: Iterable[Finding], paint: Paint) -> list[str]:
    titles = {_rule_name(finding): finding.rule.title for finding in findings}
    width = max(map(len, titles), default=0)
    return [
        line
        for name, title in titles.items()
        for line in paint.wrap(f"{name:{width}}  {title}", 2, width + 4)
    ]


def _rule_name(finding: Finding) -> str:
    return finding.rule.written_in or finding.rule.id
