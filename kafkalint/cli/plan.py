"""`kafkalint plan`: write the procedure that takes a running cluster to the requirements."""

from collections.abc import Iterable
from pathlib import Path

import click

from kafkalint.audit import Options, audit_running
from kafkalint.audit.configuration import Configuration
from kafkalint.audit.pipeline import gc_disabled
from kafkalint.cli import audit_setup, options, running_cluster, terminal
from kafkalint.cli.arguments import pass_arguments
from kafkalint.cli.configured import Command
from kafkalint.cli.delivery import notice_for_stderr
from kafkalint.cli.invocation import Invocation, invocation_of
from kafkalint.cli.local_path import LocalPath
from kafkalint.cli.running_cluster import ClusterArguments
from kafkalint.core import paths, shell_words
from kafkalint.core.errors import UsageError
from kafkalint.core.exit_status import ExitStatus
from kafkalint.core.requirement_ids import REQUIREMENT_IDS
from kafkalint.core.visible import visible
from kafkalint.engine.rules.problem_type import Severity
from kafkalint.fixes.plan import files, procedure
from kafkalint.fixes.plan.growth import voter_addresses
from kafkalint.model import Cluster, platform_of
from kafkalint.model.facts.nodes import brokers, kafka_version


class PlanArguments(ClusterArguments):
    """The arguments of `kafkalint plan`."""

    out: str
    throttle: int
    against: tuple[str, ...]
    no_probe: bool


@click.command(
    cls=Command,
    context_settings=options.SETTINGS,
    epilog=options.examples(
        "kafkalint plan --bootstrap kafka-1:9092 --out plan",
        "kafkalint plan --from-snapshot cluster.json --against infra --out plan",
    ),
)
@click.option(
    "--out",
    metavar="DIR",
    type=LocalPath(file_okay=False),
    required=True,
    help="Directory for README.md and the reassignment files.",
)
@click.option(
    "--throttle",
    metavar="BYTES",
    type=click.IntRange(min=1024),
    default=50 * 1024**2,
    help="Replication limit per broker and second. Default: 50 MiB.",
)
@click.option(
    "--against",
    metavar="PATH",
    type=LocalPath(),
    multiple=True,
    help="Files of this cluster: plan edits to its topics and brokers. Repeatable.",
)
@running_cluster.no_probe_option
@running_cluster.cluster_options
@pass_arguments(PlanArguments)
def command(ctx: click.Context, args: PlanArguments) -> ExitStatus:
    """Write the steps that make a running cluster ready. Nothing in the cluster is changed.

    Exit status: 0 the plan was written; 2 usage error; 3 the cluster could not be reached,
    some brokers or topics could not be listed, or ZooKeeper does not respond.
    """
    ctx.with_resource(gc_disabled())
    # The plan accounts for every serious finding, and some of them only a probe shows.
    cluster, notices = running_cluster.load_cluster(ctx, args, probe=not args.no_probe)
    if cluster.managed is not None and not platform_of(cluster).allows_reassignment:
        raise UsageError(f"{cluster.platform} places replicas itself", remedy="use kafkalint live")
    audit_options = audit_setup.with_configuration(ctx, Options())
    report = audit_running(cluster, notices, args.against, audit_options, name=args.cluster)
    for notice in report.notices:
        if notice.kind != "compared":
            click.echo(f"kafkalint: {notice_for_stderr(notice)}", err=True)
    if report.crashes:
        return ExitStatus.BUG
    serious = [finding for finding in report.active if finding.severity >= Severity.HIGH]
    (cluster,) = report.clusters
    plan = procedure.build(cluster, report.checklist_of(cluster), serious)
    procedures = _procedures(ctx, args, plan, audit_options.configuration)
    try:
        contents = files.render(plan, args.throttle, _repeated_options(args, cluster), procedures)
        archive = files.write(contents, Path(args.out))
    except OSError as problem:
        raise UsageError(f"cannot be written: {problem.strerror}", path=args.out) from None
    summary = {
        "Plan": paths.normalize(paths.join(args.out, files.README)),
        "Partitions to move": f"{len(plan.placement.moves):,}",
        "Replicas to copy": f"{sum(batch.copies for batch in plan.batches):,}",
        "Partitions left out": sum(map(len, plan.placement.deferred.values())),
        "Postponed findings": len(plan.postponed),
        "Uncovered findings": len(plan.uncovered),
        "Earlier plan": archive and archive.as_posix(),
        "Incomplete": str(plan.incomplete),
    }
    for label, value in summary.items():
        if value:
            terminal.show([visible(f"{label:<21}{value}")])
    return ExitStatus.INCOMPLETE if plan.incomplete else ExitStatus.OK


def _repeated_options(args: PlanArguments, cluster: Cluster) -> files.RepeatedOptions:
    """Return the options with absolute paths, because the steps run in another directory."""
    addresses = args.bootstrap_controller
    if not addresses and cluster.running and cluster.running.has_asked_controllers:
        addresses = tuple(voter_addresses(cluster).values())  # A snapshot lacks the option.
    controllers = []
    if addresses:
        controllers += ["--bootstrap-controller", ",".join(addresses)]
    if args.controller_command_config:
        settings_file = paths.absolute(args.controller_command_config)
        controllers += ["--controller-command-config", settings_file]
    return files.RepeatedOptions(
        connect_to=_repeated("--connect-to", args.connect_to),
        controllers=shell_words.join(controllers),
        against=_repeated("--against", map(paths.absolute, args.against)),
    )


def _repeated(option: str, values: Iterable[str]) -> str:
    return " ".join(f"{option} {shell_words.quote(value)}" for value in values)


def _procedures(
    ctx: click.Context, args: PlanArguments, plan: procedure.Plan, configuration: Configuration
) -> files.Procedures:
    """Return the commands that print the manual steps, for the cluster's files or for copies."""
    described = plan.cluster.described
    invocation = invocation_of(ctx)
    has_files = True
    if args.against and described is not None and brokers(described):
        invocation = invocation.without(["--cluster"]).with_arguments(*args.against)
    elif args.cluster and configuration.clusters[args.cluster].paths:
        invocation = invocation.with_arguments(paths.relative(configuration.directory))
    else:
        invocation = Invocation((files.COPIES,), {})
        has_files = False

    version = kafka_version(plan.cluster)
    if version.is_known and not plan.platform:  # Property files do not show the release.
        invocation = invocation.with_option("--kafka-version", version.data)
    commands: dict[str, str] = {name: invocation.explaining(name) for name in REQUIREMENT_IDS}
    if has_files:
        here = shell_words.quote(paths.working_directory())  # The steps run in another directory.
        commands = {name: f"(cd {here} && {command})" for name, command in commands.items()}
    return files.Procedures(commands, has_files)
