"""`kafkalint live`: audit a running cluster or a snapshot."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path
from typing import Any

import click
from msgspec.structs import replace

from kafkalint.cli import connection_options, options, outcome
from kafkalint.cli.baselines import apply_baseline, baseline_options
from kafkalint.cli.configured import Command, config_options
from kafkalint.cli.options import Output
from kafkalint.cli.pipeline.audit import (
    Options,
    audit_against,
    audit_clusters,
    gc_disabled,
    load_rules,
)
from kafkalint.core.errors import UnreadableError, UsageError
from kafkalint.core.notices import Notice
from kafkalint.engine.findings import Report
from kafkalint.engine.rule import Rule
from kafkalint.readers.live.snapshot import Snapshot
from kafkalint.workspace import disk

_PLACEHOLDER_BOOTSTRAP = ("msk.invalid:9098",)
"""Used to parse client settings before AWS returns the broker addresses."""


@click.command(cls=Command, context_settings=options.SETTINGS)
@click.argument("cluster", metavar="[NAME]", default="", is_eager=True)
@connection_options.bootstrap_option
@click.option(
    "--msk",
    metavar="ARN|NAME|all",
    help="Amazon MSK cluster to audit, through the AWS API and its brokers.",
)
@click.option("--region", metavar="REGION", default="", help="AWS region, for --msk.")
@click.option("--profile", metavar="PROFILE", default="", help="AWS profile, for --msk.")
@click.option("--msk-policy", is_flag=True, help="Print the minimal IAM policy that --msk needs.")
@connection_options.client_options
@click.option(
    "--against",
    metavar="PATH",
    type=click.Path(),
    multiple=True,
    help="Files that describe this cluster: report where they differ from it. Repeatable.",
)
@click.option(
    "--no-probe", is_flag=True, help="Do not test which connections the listeners accept."
)
@click.option(
    "--snapshot",
    "snapshot_file",
    metavar="FILE",
    type=click.Path(),
    envvar="KAFKALINT_SNAPSHOT",
    help="Save a snapshot of the cluster to FILE, without secrets.",
)
@click.option(
    "--from-snapshot",
    metavar="FILE",
    type=click.Path(),
    help="Check a saved snapshot instead of a cluster.",
)
@options.environment_option
@options.format_option
@options.fail_on_option
@options.require_ready_option
@options.select_options
@options.rules_option
@config_options
@baseline_options
@options.display_options
@options.allow_incomplete_option
@click.pass_context
def command(ctx: click.Context, /, **params: Any) -> int:
    """Check a running Kafka cluster. Read-only: nothing in the cluster is changed.

    NAME is a cluster that .kafkalint.yaml has below `live:`, with its addresses.

    Exit status: 0 nothing at or above --fail-on; 1 findings; 2 usage error; 3 the cluster
    could not be reached, or denied part of the audit.
    """
    args = outcome.Arguments(**params)
    if args.msk_policy:
        from kafkalint.readers.live.aws.calls import policy

        click.echo(policy())
        return 0
    saved = [Output("", args.snapshot_file)] if args.snapshot_file else []
    outcome.check_output_directories([*args.outputs, *saved])
    chosen = outcome.audit_options(ctx)
    rules = load_rules(chosen)  # report invalid rules before connecting
    brokers = connection_options.ConnectionOptions(
        args.command_config, args.extra, args.timeout, not args.no_probe
    )
    if args.msk:
        if args.bootstrap or args.from_snapshot or saved or args.against:
            raise click.UsageError(
                "--msk gets the brokers from AWS and cannot be combined with --bootstrap, "
                "--against, --snapshot or --from-snapshot."
            )
        return outcome.deliver(apply_baseline(_audit_msk(args, brokers, chosen), ctx), args)
    ctx.with_resource(gc_disabled())
    if args.from_snapshot:
        if args.bootstrap or args.command_config or args.extra:
            raise click.UsageError(
                "--from-snapshot does not connect to a cluster: remove --bootstrap, "
                "--command-config and -X."
            )
        snapshot = _load(args.from_snapshot)
    else:
        from kafkalint.readers.live.cluster_reading import UnreachableCluster
        from kafkalint.readers.live.model.running_state import SNAPSHOTS

        settings = brokers.settings(args.bootstrap)
        try:
            snapshot = brokers.take(settings)
        except UnreachableCluster as problem:
            unread = Notice("unreadable", "", 0, problem.message)
            report = audit_clusters([], [unread], chosen, rules)
            return outcome.unreachable(problem, report, args)
        if saved and not args.command_config and args.snapshot_file.endswith(SNAPSHOTS):
            # Give findings a file location. The suffix keeps it out of --command-config advice.
            snapshot = replace(snapshot, config_file=args.snapshot_file)
    if saved:
        _save(snapshot, args.snapshot_file)
    report = audit_snapshot(snapshot, args.against, chosen, rules)
    return outcome.deliver(apply_baseline(report, ctx), args)


def _audit_msk(
    args: outcome.Arguments, brokers: connection_options.ConnectionOptions, chosen: Options
) -> Report:
    """Audit MSK clusters. Raises UsageError or AwsProblem."""
    from kafkalint.readers.live import msk_audit
    from kafkalint.readers.live.aws.session import Session

    has_client_settings = brokers.command_config or brokers.extra
    client = brokers.settings(_PLACEHOLDER_BOOTSTRAP) if has_client_settings else None
    choice = msk_audit.ClusterChoice(args.msk, args.region, args.profile)
    seen = msk_audit.audit(choice, client, brokers.take, Session(args.profile))
    return audit_clusters(seen.clusters, seen.notices, chosen)


def audit_snapshot(
    snapshot: Snapshot,
    against: Sequence[str],
    chosen: Options,
    rules: Sequence[Rule] | None = None,
) -> Report:
    """Audit a snapshot, including its drift from the files at `against`."""
    from kafkalint.readers.live import model, notices

    all_notices = [*notices.snapshot_notices(snapshot)]
    running = model.readable_cluster(snapshot, all_notices)
    if against:
        return audit_against(running, all_notices, against, chosen, rules)
    return audit_clusters([running], all_notices, chosen, rules)


def _load(path: str) -> Snapshot:
    from kafkalint.readers.live.snapshot_files import from_json

    try:
        data = Path(path).read_bytes()
    except OSError as problem:
        raise UnreadableError(f"cannot be read: {problem.strerror}", path=path) from None
    return from_json(data, path)


def _save(snapshot: Snapshot, path: str) -> None:
    from kafkalint.readers.live.snapshot_files import to_json

    try:
        disk.write(path, to_json(snapshot).decode(), 0o600)
    except OSError as problem:
        raise UsageError(f"cannot be written: {problem.strerror}", path=path) from None
