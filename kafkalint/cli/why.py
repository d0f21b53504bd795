"""`kafkalint why`: what an error means, and which of its causes is present."""

from __future__ import annotations

import sys

import click

from kafkalint.audit import Options, audit_with_sources, with_edits
from kafkalint.cli import audit_setup, options, running_cluster
from kafkalint.cli.arguments import pass_arguments
from kafkalint.cli.configured import GroupedCommand, config_options
from kafkalint.cli.live import audit_snapshot
from kafkalint.cli.local_path import LocalPath
from kafkalint.cli.pages import error_page
from kafkalint.cli.running_cluster import ClientArguments
from kafkalint.cli.terminal import ColorChoice, show, stdout_style
from kafkalint.cli.verbose import verbose_option
from kafkalint.core.errors import UsageError
from kafkalint.engine import known_errors
from kafkalint.engine.environments import DEVELOPMENT_COMPOSE
from kafkalint.engine.findings import AUTO, Report
from kafkalint.reporters import _language
from kafkalint.reporters.text.paint import Paint
from kafkalint.workspace.workspace import as_utf8

_MAX_LOG_LENGTH = 300_000  # characters of a pasted log


class WhyArguments(ClientArguments):
    """The arguments of `kafkalint why`."""

    error: str
    paths: tuple[str, ...]
    declared_cluster: str
    color: ColorChoice


@click.command(cls=GroupedCommand, context_settings=options.SETTINGS)
@click.argument("error", metavar="ERROR")
@click.argument("paths", metavar="[PATH]...", nargs=-1, type=LocalPath())
@running_cluster.bootstrap_option
@running_cluster.client_options
@options.cluster_option
@config_options
@verbose_option
@options.color_option
@options.language_option
@pass_arguments(WhyArguments)
def command(ctx: click.Context, args: WhyArguments) -> None:
    """Explain an error or log line, and find its cause.

    ERROR is the text, or - to read a log or stack trace from standard input.

    PATH is a file or directory to search for causes (default: the current directory). With
    --bootstrap, the running cluster is checked instead.
    """
    text = _piped_log() if args.error == "-" else args.error
    errors = known_errors.find(text)
    # No cause depends on the environment, and production would withhold the fix of a plaintext
    # listener.
    audit_options = Options(
        environment=AUTO,
        compose_default=DEVELOPMENT_COMPOSE,
        suppressions=False,
        pedantic=True,
        cluster=args.declared_cluster,
    )
    audit_options = audit_setup.with_configuration(ctx, audit_options)
    reports: list[Report] = []
    if args.bootstrap:
        brokers = running_cluster.ConnectionOptions.of(args, probe=True)
        snapshot = brokers.take(brokers.settings(args.bootstrap))
        reports.append(audit_snapshot(snapshot, (), audit_options))
    if args.paths or not args.bootstrap:
        report, sources = audit_with_sources(args.paths or (".",), audit_options)
        reports.append(with_edits(report, sources, error_page.shown_findings(errors, report)))
    reports = [_language.localized(report) for report in reports]
    if not (errors or error_page.broken(reports)):
        raise UsageError(
            "no known error is in this text",
            remedy="try the line that names the exception, or run `kafkalint check` and "
            "`kafkalint live` for a full audit",
        )
    paint = Paint(stdout_style(args.color))
    if errors:
        show(error_page.lines(errors, reports, paint))
    else:
        show(error_page.unknown_error(reports, paint))


def _piped_log() -> str:
    # A character has up to four bytes. A log may hold any bytes, so none is an error.
    content = as_utf8(sys.stdin.buffer.read(4 * _MAX_LOG_LENGTH))
    return content.decode(errors="replace")[:_MAX_LOG_LENGTH]
