"""`kafkalint upgrade`: the steps from a cluster's present state to Kafka 4."""

from typing import Literal

import click

from kafkalint.audit import Options
from kafkalint.audit.pipeline import gc_disabled
from kafkalint.cli import audit_setup, options, terminal
from kafkalint.cli.arguments import FileArguments, pass_arguments
from kafkalint.cli.configured import Command, config_options
from kafkalint.cli.local_path import LocalPath
from kafkalint.cli.terminal import ColorChoice
from kafkalint.cli.verbose import verbose_option
from kafkalint.core.environments import EnvironmentChoice
from kafkalint.core.exit_status import ExitStatus
from kafkalint.engine.cluster_names import display_names
from kafkalint.engine.report import Report
from kafkalint.fixes.upgrade import exit_status, plan_upgrades
from kafkalint.fixes.upgrade.blockers import PRECONDITIONS
from kafkalint.knowledge import versions
from kafkalint.model.facts.upgrade import NEWEST_OFFERED, newest_release, upgrade_target
from kafkalint.reporters import upgrade as upgrade_report

_OLDEST_TARGET = "4.0"


class UpgradeArguments(FileArguments):
    """The arguments of `kafkalint upgrade`."""

    to: str | None
    from_snapshot: str | None
    environment: EnvironmentChoice
    format_: Literal["text", "json"]
    color: ColorChoice


def _parse_target(ctx: click.Context, param: click.Parameter, value: str | None) -> str | None:
    if value is None:
        return None
    targets = versions.known_from(_OLDEST_TARGET)
    if versions.minor(value) not in targets:
        raise click.BadParameter(f"'{value}' is not one of {', '.join(targets)}")
    return versions.minor(value)


@click.command(
    cls=Command,
    context_settings=options.SETTINGS,
    epilog=options.examples(
        "kafkalint upgrade infra",
        "kafkalint upgrade infra --kafka-version 3.6 --to 4.3",
        "kafkalint upgrade --from-snapshot cluster.json",
    ),
)
@options.paths_argument
@click.option(
    "--to",
    metavar="VERSION",
    callback=_parse_target,
    help="Kafka release to reach, 4.0 or later. Default: the newest that the platform offers.",
)
@click.option(
    "--from-snapshot",
    metavar="FILE",
    type=LocalPath(),
    help="Use a snapshot of `kafkalint live` instead of files.",
)
@options.environment_option
@options.kafka_version_option
@options.cluster_option
@config_options
@options.input_options
@options.exclude_options
@options.single_format_option("text", "json")
@options.color_option
@options.language_option
@verbose_option
@pass_arguments(UpgradeArguments)
def command(ctx: click.Context, args: UpgradeArguments) -> ExitStatus:
    """Show the steps to Kafka 4, their blockers and the next edit. Nothing is written.

    Exit status: 0 the release can be installed now, or runs already; 1 an earlier step or a
    blocker remains; 2 usage error; 3 neither is proven, or no cluster was found.
    """
    ctx.with_resource(gc_disabled())
    selection = Options(
        args.environment,
        select=(PRECONDITIONS,),
        suppressions=False,
        upgrade_to=args.to or NEWEST_OFFERED,
    )
    if not args.from_snapshot:
        report = audit_setup.audit_files(ctx, args, selection)
    elif audit_setup.has_paths(ctx):
        raise click.UsageError("--from-snapshot replaces the files: remove it or PATH.")
    else:
        report = audit_setup.audit_snapshot(ctx, args, selection, args.from_snapshot)
    if args.to:
        _reject_downgrade(report, args.to)

    upgrades = plan_upgrades(report)
    if args.format_ == "json":
        terminal.show_json(upgrade_report.as_dict(report, upgrades))
    else:
        terminal.show(upgrade_report.lines(report, upgrades, terminal.stdout_style(args.color)))
    return exit_status(report, upgrades)


def _reject_downgrade(report: Report, target: str) -> None:
    for cluster in filter(upgrade_target, report.kafka_clusters):
        release = newest_release(cluster) or target
        if versions.is_later(release, than=target):
            name = display_names(report.all_clusters)[cluster]
            targets = ", ".join(versions.known_from(release))
            message = f"{name} runs Kafka {release} already: choose from {targets}"
            raise click.BadParameter(message, param_hint="'--to'")
