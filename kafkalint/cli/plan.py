"""`kafkalint plan`: write the procedure that takes a running cluster to the requirements."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

import click

from kafkalint.audit import Options, audit_clusters, read_clusters
from kafkalint.audit.configuration import Configuration
from kafkalint.audit.pipeline import gc_disabled
from kafkalint.cli import BUG, audit_setup, options, running_cluster, terminal
from kafkalint.cli.arguments import pass_arguments
from kafkalint.cli.configured import Command
from kafkalint.cli.invocation import Invocation, invocation_of
from kafkalint.cli.local_path import LocalPath
from kafkalint.cli.running_cluster import ClusterArguments
from kafkalint.core import paths, shell_words
from kafkalint.core.errors import UsageError
from kafkalint.core.requirement_ids import REQUIREMENT_IDS
from kafkalint.core.visible import visible
from kafkalint.engine.rules.problem_type import Severity
from kafkalint.fixes.plan import files, procedure
from kafkalint.model import platform_of
from kafkalint.model.facts.nodes import brokers, kafka_version
from kafkalint.readers.assembly.identity import matching_cluster


class PlanArguments(ClusterArguments):
    """The arguments of `kafkalint plan`."""

    out: str
    throttle: int
    against: tuple[str, ...]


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
@running_cluster.cluster_options
@pass_arguments(PlanArguments)
def command(ctx: click.Context, args: PlanArguments) -> int:
    """Write the steps that make a running cluster ready. Nothing in the cluster is changed.

    Exit status: 0 the plan was written; 2 usage error; 3 the cluster could not be reached,
    some brokers or topics could not be listed, or ZooKeeper does not respond.
    """
    ctx.with_resource(gc_disabled())
    cluster, notices = running_cluster.load_cluster(ctx, args)
    if cluster.managed is not None and not platform_of(cluster).allows_reassignment:
        raise UsageError(f"{cluster.platform} places replicas itself", remedy="use kafkalint live")
    audit_options = audit_setup.with_configuration(ctx, Options())
    report = audit_clusters([cluster], notices, audit_options)
    notices = report.notices
    if args.against:
        described, file_notices, _files = read_clusters(args.against, audit_options)
        cluster = replace(cluster, described=matching_cluster(described, cluster))
        notices += file_notices
    for notice in notices:
        parts = filter(None, ("kafkalint", notice.path, notice.message))
        click.echo(visible(": ".join(parts)), err=True)
    if any(notice.kind == "bug" for notice in notices):
        return BUG
    serious = [finding for finding in report.active if finding.severity >= Severity.HIGH]
    plan = procedure.build(cluster, report.checklist_of(report.clusters[0]), serious)
    procedures = _procedures(ctx, args, plan, audit_options.configuration)
    try:
        contents = files.render(plan, args.throttle, args.connect_to, procedures)
        archive = files.write(contents, Path(args.out))
    except OSError as problem:
        raise UsageError(f"cannot be written: {problem.strerror}", path=args.out) from None
    summary = {
        "Plan": paths.normalize(paths.join(args.out, files.README)),
        "Partitions to move": f"{len(plan.placement.moves):,}",
        "Replicas to copy": f"{sum(batch.copies for batch in plan.batches):,}",
        "Partitions left out": sum(map(len, plan.placement.deferred.values())),
        "Uncovered findings": len(plan.uncovered),
        "Earlier plan": archive and archive.as_posix(),
        "Incomplete": str(plan.incomplete),
    }
    for label, value in summary.items():
        if value:
            terminal.show([visible(f"{label:<21}{value}")])
    return 3 if plan.incomplete else 0


def _procedures(
    ctx: click.Context, args: PlanArguments, plan: procedure.Plan, configuration: Configuration
) -> files.Procedures:
    """Return the commands that print the manual steps, for the cluster's files or for copies."""
    described = plan.cluster.described
    invocation = invocation_of(ctx)
    has_files = True
    if described is not None and brokers(described):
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
