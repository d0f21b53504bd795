"""`kafkalint show`: the effective values of topics and settings, and how clusters differ."""

import sys
from typing import Literal, get_args

import click

from kafkalint.audit.baselines import with_baseline
from kafkalint.audit.pipeline import gc_disabled
from kafkalint.cli import audit_setup, options, terminal
from kafkalint.cli.arguments import FileArguments, SelectionArguments, pass_arguments
from kafkalint.cli.configured import Command, config_options
from kafkalint.cli.local_path import LocalPath
from kafkalint.cli.terminal import ColorChoice
from kafkalint.cli.verbose import verbose_option
from kafkalint.core.exit_status import ExitStatus
from kafkalint.core.visible import visible
from kafkalint.engine.outcome import NEVER, PassConditions, exit_status
from kafkalint.engine.report import Report
from kafkalint.reporters import localization
from kafkalint.reporters.localization import say
from kafkalint.reporters.tables import document, export, text
from kafkalint.reporters.tables.document import Document, View


class ShowArguments(FileArguments, SelectionArguments):
    """The arguments of `kafkalint show`."""

    view: View
    keys: tuple[str, ...]
    from_snapshots: tuple[str, ...]
    format_: Literal["text", "csv", "json"]
    full: bool
    color: ColorChoice


@click.command(
    cls=Command,
    context_settings=options.SETTINGS,
    epilog=options.examples(
        "kafkalint show topics infra --format csv > topics.csv",
        "kafkalint show settings infra --key retention.ms",
        "kafkalint show diff envs/staging envs/prod",
    ),
)
@click.argument("view", type=click.Choice(get_args(View)))
@options.paths_argument
@click.option(
    "--key",
    "keys",
    metavar="KEY",
    multiple=True,
    envvar="KAFKALINT_KEY",
    help="Show only this setting, under any of its names; * matches any text. Repeatable.",
)
@click.option(
    "--from-snapshot",
    "from_snapshots",
    metavar="FILE",
    type=LocalPath(),
    multiple=True,
    envvar="KAFKALINT_FROM_SNAPSHOT",
    help="Show a snapshot of `kafkalint live`; with PATH, beside the files. Repeatable.",
)
@options.environment_option
@options.select_options
@options.pedantic_option
@options.kafka_version_option
@options.rules_option
@options.cluster_option
@config_options
@options.input_options
@options.exclude_options
@options.single_format_option("text", "csv", "json")
@click.option("--full", is_flag=True, help="List all topics, also above 50.")
@options.color_option
@options.language_option
@verbose_option
@pass_arguments(ShowArguments)
def command(ctx: click.Context, args: ShowArguments) -> ExitStatus:
    """Show the topics or the settings of clusters, or how clusters differ.

    Exit status: 0 whatever the risks and differences; 2 usage error; 3 nothing was found, or a
    Kafka file could not be read.
    """
    if args.keys and args.view != "settings":
        raise click.UsageError("--key only applies to `show settings`.")
    ctx.with_resource(gc_disabled())
    if args.format_ != "text":
        ctx.with_resource(localization.use_language("en"))

    reports = _reports(ctx, args)
    status = max(exit_status(report, PassConditions(NEVER)) for report in reports)
    shown = document.build(args.view, reports, args.keys)
    is_empty = len(shown.clusters) < (2 if args.view == "diff" else 1)
    if is_empty and args.view == "diff" and status is ExitStatus.OK:
        raise click.UsageError("`show diff` needs two clusters: give the PATH of each.")
    if args.format_ == "json" or not is_empty:
        _write(shown, args)
    if args.format_ != "json":
        for note in shown.notes:
            click.echo(visible(say("show.note", text=note)), err=True)
    return status


def _reports(ctx: click.Context, args: ShowArguments) -> dict[Report, str]:
    """Return the report of the files, and that of each snapshot with its path."""
    selection = audit_setup.selection_of(ctx, args)
    reports = {}
    if not args.from_snapshots or audit_setup.has_paths(ctx):
        report = audit_setup.audit_files(ctx, args, selection)
        if args.view == "topics":
            report = with_baseline(report, audit_setup.configured_baseline(ctx))
        reports[report] = ""
    for path in args.from_snapshots:
        reports[audit_setup.audit_snapshot(ctx, args, selection, path)] = path
    return reports


def _write(shown: Document, args: ShowArguments) -> None:
    if args.format_ == "text":
        terminal.show(text.lines(shown, terminal.stdout_style(args.color, full=args.full)))
        return
    write = export.write_json if args.format_ == "json" else export.write_csv
    terminal.prepare_stdout(for_program=True)
    terminal.write_stdout(lambda: write(shown, sys.stdout))
