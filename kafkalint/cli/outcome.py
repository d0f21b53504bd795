"""Baselines, report output and the exit status."""

from __future__ import annotations

import io
import logging
import sys
from collections.abc import Callable, Mapping, Sequence
from functools import partial
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import click
from click.core import ParameterSource

from kafkalint import reporters
from kafkalint.audit import Inputs, Options, Sources, with_edits
from kafkalint.audit.baselines import BaselineOptions
from kafkalint.audit.log_messages import log_options
from kafkalint.audit.options import with_variables
from kafkalint.cli import BUG
from kafkalint.cli.configured import configuration_of
from kafkalint.cli.invocation import invocation_of
from kafkalint.cli.local_path import LocalPath
from kafkalint.cli.options import NEVER, Output, combine_options
from kafkalint.cli.terminal import prepare_stdout, stdout_style, write_stdout
from kafkalint.core import log, paths
from kafkalint.core.crashes import contained
from kafkalint.core.errors import InputError, UsageError
from kafkalint.core.notices import Notice
from kafkalint.core.record import replace
from kafkalint.core.visible import visible
from kafkalint.engine.findings import Finding, Report
from kafkalint.engine.requirements import Verdict
from kafkalint.engine.rules.problem_type import Severity
from kafkalint.reporters import NextCommand, Style, _changes, _language, _readiness
from kafkalint.reporters.redaction import redact_error
from kafkalint.workspace import disk
from kafkalint.workspace.workspace import report_path

_logger = logging.getLogger(__name__)

TERMINAL_OUTPUT = Output("text", "")
_AUDIT_OPTIONS = (
    "environment",
    "select",
    "ignore",
    "pedantic",
    "rules_dirs",
    "kafka_version",
    "exclude",
)
"""Options that the audit has under the same name."""

Arguments = SimpleNamespace
"""The options of a command by their names."""

baseline_options = combine_options(
    click.option(
        "--baseline",
        metavar="FILE",
        type=LocalPath(),
        help="Report only findings that are not in FILE.",
    ),
    click.option(
        "--write-baseline",
        metavar="FILE",
        type=LocalPath(),
        envvar="KAFKALINT_WRITE_BASELINE",
        help="Accept all current findings by writing them to FILE.",
    ),
)


def audit_options(ctx: click.Context, **others: Any) -> Options:
    """Build the audit options from the command line and the configuration."""
    options = Options(
        **{name: ctx.params[name] for name in _AUDIT_OPTIONS if name in ctx.params},
        environment_chosen_by=chosen_by(ctx),
        cluster=ctx.params.get("declared_cluster", ""),
        gitignore=not ctx.params.get("no_gitignore"),
        configuration=configuration_of(ctx),
        **others,
    )
    log_options(options)
    if "var_files" not in ctx.params:
        return options
    values = tuple(map(report_path, ctx.params["values"]))
    options = replace(options, inputs=Inputs(values=values))
    return with_variables(options, ctx.params["var_files"], ctx.params["tf_var_env"])


def deliver(
    report: Report,
    args: Arguments,
    progress: Callable[[str], None] = lambda step: None,
    sources: Sources | None = None,
) -> int:
    """Write the report in every requested format and return the exit status.

    Edits of the `sources` are verified first, if a format shows them.
    """
    reports = dict.fromkeys(args.outputs, report)
    showing_edits = [output for output in args.outputs if _shows_edits(output, args)]
    if sources is not None and showing_edits:
        progress("verifying the edits")
        shows_all = args.edits or args.show
        with log.timed(_logger, "stage verify edits"):
            solved = with_edits(report, sources, report.findings if shows_all else report.active)
        reports.update(dict.fromkeys(showing_edits, solved))
    _write_each(reports, report, args, progress)
    result = status(report, args.fail_on, args.allow_incomplete, args.require_ready)
    for unread in report.unread if TERMINAL_OUTPUT not in args.outputs else ():
        click.echo(visible(f"kafkalint: incomplete: {unread.name}: {unread.reason}"), err=True)
    is_explained = TERMINAL_OUTPUT in args.outputs and report.incomplete
    if result == 3 and not is_explained and not report.unread:
        click.echo(f"kafkalint: incomplete: {visible(_why_incomplete(report))}", err=True)
        for line in next_steps(replace(report, notices=[])):
            click.echo(line, err=True)
    if TERMINAL_OUTPUT not in args.outputs:  # some formats have no notices
        for line in _changes.acceptance_lines(report, report.gaps):
            click.echo(line, err=True)
    return result


def next_steps(report: Report) -> list[str]:
    """Return the notices and hints of a report without a cluster, as lines for standard error."""
    from kafkalint.reporters.text import footer
    from kafkalint.reporters.text.paint import MAX_PROSE, Paint

    plain = Style(width=MAX_PROSE, full=True)
    return list(footer.notices(report.notices_and_hints, plain, Paint(plain, report.hide)))


def _shows_edits(output: Output, args: Arguments) -> bool:
    if output.format in ("json", "sarif"):
        return getattr(args, "edits", False)
    return output.format == "html" or (output.format == "text" and args.full and not args.quiet)


def unreachable(problem: InputError, nothing: Report, args: Arguments) -> int:
    """Report an unreachable cluster on stderr and in non-terminal outputs; return the status."""
    reports = {output: nothing for output in args.outputs if output != TERMINAL_OUTPUT}
    _write_each(reports, nothing, args)
    click.echo(f"kafkalint: {redact_error(problem)}", err=True)
    return 0 if args.allow_incomplete else problem.exit_status


def chosen_by(ctx: click.Context) -> str:
    """Return the source of the environment option, such as "--env" or "default"."""
    source = ctx.get_parameter_source("environment")
    if source is ParameterSource.COMMANDLINE:
        return "--env"
    if source is ParameterSource.DEFAULT_MAP:
        return configuration_of(ctx).name
    return "KAFKALINT_ENV" if source is ParameterSource.ENVIRONMENT else "default"


def check_output_directories(outputs: Sequence[Output]) -> None:
    """Raise UsageError if the directory of an output file does not exist."""
    for output in outputs:
        directory = paths.parent(paths.normalize(output.file)) or "."
        if output.file and not Path(directory).is_dir():
            raise UsageError(
                f"cannot be written: directory '{directory}' does not exist", path=output.file
            )


def style(output: Output, args: Arguments) -> Style:
    """Return the style for an output. Files are 100 columns wide."""
    if output.file:
        chosen = Style(args.color == "always", 100, frozenset(args.show), args.full)
    else:
        chosen = stdout_style(args.color, args.show, args.full)
    return chosen._replace(
        fails_on_low=args.fail_on == Severity.LOW.word,
        quiet=args.quiet,
        fails=partial(fails, fail_on=args.fail_on),
    )


def _next_commands(report: Report, args: Arguments) -> tuple[NextCommand, ...]:
    from kafkalint.cli.next_commands import Run, next_commands  # only the text report needs it

    ctx = click.get_current_context()
    run = Run(
        command=ctx.info_name or "",
        invocation=invocation_of(ctx),
        report=report,
        fails=partial(fails, fail_on=args.fail_on),
        is_full=args.full,
    )
    with contained(report.notices, "choosing the next command"):
        return next_commands(run)
    return ()


def _write_each(
    variants: Mapping[Output, Report],
    report: Report,
    args: Arguments,
    progress: Callable[[str], None] = lambda step: None,
) -> None:
    """Write each output's variant of a report, and then the crashes that stdout does not show."""
    shown: list[Notice] = []
    for output, variant in variants.items():
        text = None
        step = f"writing the {output.format} report"
        progress(step)
        with contained(report.notices, step), log.timed(_logger, f"stage write {output.format}"):
            text = _text(variant, output, args)
        progress("")
        if text is not None:
            _write(text, output)
            shown = report.crashes if output == TERMINAL_OUTPUT else shown
    for crash in report.crashes:
        if crash not in shown:
            place = f"{crash.path}: " if crash.path else ""
            click.echo(f"kafkalint: {visible(place + crash.message)}", err=True)


def _text(report: Report, output: Output, args: Arguments) -> str:
    stream = io.StringIO()
    spoken = _language.current() if output.format in reporters.TRANSLATED else "en"
    result = status(report, args.fail_on, args.allow_incomplete, args.require_ready)
    chosen = style(output, args)._replace(exit_status=result)
    if output.format == "text" and not args.quiet:
        chosen = chosen._replace(next_commands=_next_commands(report, args))
    with _language.use_language(spoken):
        reporters.load(output.format).write(_language.localized(report), stream, chosen)
    return stream.getvalue()


def _write(text: str, output: Output) -> None:
    if not output.file:
        prepare_stdout(for_program=output != TERMINAL_OUTPUT)
        write_stdout(lambda: sys.stdout.write(text))
        return
    try:
        write = disk.write_atomically if output.format == "prometheus" else disk.write
        write(output.file, text)
    except OSError as problem:
        raise UsageError(f"cannot be written: {problem.strerror}", path=output.file) from None


def fails(finding: Finding, fail_on: str) -> bool:
    """Return whether an active finding fails the check."""
    if fail_on == NEVER or finding.rule.is_preview:
        return False
    return finding.severity >= Severity[fail_on.upper()]


def status(
    report: Report, fail_on: str, allow_incomplete: bool, require_ready: bool = False
) -> int:
    """Return the exit status: findings take precedence over crashes, then incompleteness."""
    if any(fails(finding, fail_on) for finding in report.active):
        return 1
    verdicts = {report.verdict_of(cluster) for cluster in report.kafka_clusters if require_ready}
    if require_ready and not _readiness.production_clusters(report):
        verdicts.add(Verdict.UNCONFIRMED)
    if Verdict.NOT_READY in verdicts:
        return 1
    if report.crashes:
        return BUG
    is_incomplete = report.incomplete or Verdict.UNCONFIRMED in verdicts
    return 3 if is_incomplete and not allow_incomplete else 0


def _why_incomplete(report: Report) -> str:
    if not report.incomplete and not _readiness.production_clusters(report):
        return "no cluster was checked for production (--require-ready); see --env"
    if not report.incomplete:
        return "a readiness requirement is unknown (--require-ready)"
    for kinds in (("base",), ("unreadable", "permission"), ("unresolved", "skipped")):
        for notice in report.notices:
            if notice.kind in kinds:
                place = ":".join(str(part) for part in (notice.path, notice.line) if part)
                return f"{place}: {notice.message}" if place else notice.message
    return "no file describes a Kafka cluster"


def baseline_of(ctx: click.Context, writes: bool = True) -> BaselineOptions:
    """Return the baseline options of a command; without `writes`, --write-baseline is ignored."""
    write_to = ctx.params["write_baseline"] if writes else ""
    return BaselineOptions(
        read_from=ctx.params["baseline"] or "",
        write_to=write_to or "",
        mandatory=configuration_of(ctx).mandatory_rules,
    )
