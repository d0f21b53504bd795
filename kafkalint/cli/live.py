"""`kafkalint live`: audit a running cluster, a snapshot, or every configured cluster."""

import os
import re
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from typing import NamedTuple
from urllib.parse import quote

import click
from click.core import ParameterSource
from msgspec import structs

from kafkalint.audit import Options, audit_clusters, audit_running, load_rules, merge_reports
from kafkalint.audit.baselines import with_baseline
from kafkalint.audit.configuration import Configuration
from kafkalint.audit.configuration.options import option_defaults
from kafkalint.audit.pipeline import gc_disabled
from kafkalint.cli import audit_setup, delivery, options, running_cluster
from kafkalint.cli.arguments import (
    BaselineArguments,
    ReportArguments,
    SelectionArguments,
    pass_arguments,
)
from kafkalint.cli.configured import Command, config_options, configuration_of
from kafkalint.cli.local_path import LocalPath
from kafkalint.cli.options import Output
from kafkalint.cli.progress import progress
from kafkalint.cli.running_cluster import ClusterArguments
from kafkalint.cli.verbose import verbose_option
from kafkalint.core import crashes, paths
from kafkalint.core.errors import InputError, KafkalintError, UsageError
from kafkalint.core.exit_status import ExitStatus
from kafkalint.core.limits import limited_memory
from kafkalint.core.notices import Notice
from kafkalint.core.phrases import phrase, verbatim
from kafkalint.engine.report import Report, UnreadCluster
from kafkalint.engine.rules.rule import Rule
from kafkalint.network.aws.account import AuditedClusters
from kafkalint.network.aws.calls import policy
from kafkalint.network.client.settings import is_address_list
from kafkalint.network.threads import abandon
from kafkalint.readers.live import model, notices
from kafkalint.readers.live.model.running_state import SNAPSHOTS
from kafkalint.readers.live.notices import snapshot_notices
from kafkalint.readers.live.snapshot import Snapshot, to_json
from kafkalint.readers.live.snapshot_comparison import compare, is_same_cluster
from kafkalint.reporters.redaction import redact_error
from kafkalint.workspace import disk, writing

_CONTINUATION = re.compile(r"(?: \\)?\n {4,}")
_CONCURRENT_CLUSTERS = 4
"""Each cluster needs dozens of threads, whose stacks count towards the memory limit."""

_OTHER_SOURCES = ("bootstrap", "msk", "from_snapshot", "all")
"""The parameters that select a cluster, as HOST:PORT does."""


class LiveArguments(ClusterArguments, SelectionArguments, BaselineArguments, ReportArguments):
    """The arguments of `kafkalint live`. `cluster` is the positional one."""

    all: bool
    msk_policy: bool
    against: tuple[str, ...]
    no_probe: bool
    canary: str | None
    snapshot_file: str | None
    since: str | None


class _LiveCommand(Command):
    """A command whose argument is a declared cluster, or else the value of --bootstrap."""

    def cluster_name(self, ctx: click.Context) -> str:
        """Return the argument, unless it lists addresses."""
        argument = super().cluster_name(ctx)
        return "" if _is_bootstrap(ctx, argument) else argument


def _is_bootstrap(ctx: click.Context, argument: str) -> bool:
    """Return whether the argument lists addresses, and no declared cluster has that name."""
    return is_address_list(argument) and argument not in configuration_of(ctx).clusters


@click.command(
    cls=_LiveCommand,
    context_settings=options.SETTINGS,
    epilog=options.examples(
        "kafkalint live kafka-1:9092 --command-config client.properties",
        "kafkalint live kafka-1:9092 --against infra",
        "kafkalint live --msk orders --region us-east-1",
    ),
)
@click.argument("cluster", metavar="[NAME | HOST:PORT[,…]]", default="", is_eager=True)
@click.option("--all", is_flag=True, help="Audit every cluster with `live:` in .kafkalint.yaml.")
@running_cluster.source_options
@click.option("--msk-policy", is_flag=True, help="Print the minimal IAM policy that --msk needs.")
@click.option(
    "--against",
    metavar="PATH",
    type=LocalPath(),
    multiple=True,
    help="Files that describe this cluster: report where they differ from it. Repeatable.",
)
@running_cluster.no_probe_option
@click.option(
    "--canary", metavar="TOPIC", help="Write a record to each partition of TOPIC and read it back."
)
@click.option(
    "--snapshot",
    "snapshot_file",
    metavar="FILE",
    type=LocalPath(),
    envvar="KAFKALINT_SNAPSHOT",
    help="Save a snapshot of the cluster to FILE, without secrets. With --all: a directory.",
)
@click.option(
    "--since",
    metavar="SNAPSHOT",
    type=LocalPath(),
    help="Report what changed since this snapshot. With --all: a directory.",
)
@options.environment_option
@options.format_option_with("prometheus")
@options.fail_on_option
@options.require_ready_option
@options.select_options
@options.pedantic_option
@options.rules_option
@config_options
@verbose_option
@options.baseline_options
@options.display_options
@options.allow_incomplete_option
@pass_arguments(LiveArguments)
def command(ctx: click.Context, args: LiveArguments) -> ExitStatus:
    """Check a running Kafka cluster. Read-only, unless you use --canary.

    NAME is a cluster in .kafkalint.yaml whose `live:` entry has its addresses. It is also
    compared with the files at its `path`. HOST:PORT is short for --bootstrap HOST:PORT.

    Exit status: 0 nothing at or above --fail-on; 1 findings; 2 usage error; 3 the cluster
    could not be reached, or denied part of the audit.
    """
    if args.cluster and _is_bootstrap(ctx, args.cluster):
        _reject_other_sources(ctx)
        args = replace(args, cluster="", bootstrap=options.split_names([args.cluster]))
    if args.msk_policy:
        click.echo(policy())
        return ExitStatus.OK
    _validate(args)
    audit_options = audit_setup.with_configuration(ctx, audit_setup.selection_of(ctx, args))
    rules = load_rules(audit_options)  # Report invalid rules before connecting.

    if args.all:
        report = _audit_all(args, audit_options, rules)
        # A new baseline would lose the accepted findings of the unread clusters.
        baseline = audit_setup.baseline_of(ctx, args, writes=not report.unread)
        return delivery.deliver(with_baseline(report, baseline), args)

    _validate_msk(args)
    ctx.with_resource(gc_disabled())
    try:
        reading = _read(args, audit_options)
    except InputError as problem:
        if args.from_snapshot:
            raise
        return delivery.unreachable(problem, _unread(problem, args, audit_options, rules), args)
    with progress() as show_progress:
        report = _audit(reading, args, replace(audit_options, progress=show_progress), rules)
        report = with_baseline(report, audit_setup.baseline_of(ctx, args))
        return delivery.deliver(report, args, show_progress)


def _reject_other_sources(ctx: click.Context) -> None:
    for name in _OTHER_SOURCES:
        if ctx.get_parameter_source(name) is ParameterSource.COMMANDLINE:
            option = "--" + name.replace("_", "-")
            ctx.fail(
                f"HOST:PORT and {option} both select the cluster: remove one. "
                "Separate several brokers with commas, without spaces."
            )


def _validate(args: LiveArguments) -> None:
    if args.canary and (args.all or args.msk or args.from_snapshot):
        raise click.UsageError(
            "--canary needs --bootstrap or the NAME of one cluster with `bootstrap`."
        )
    delivery.check_output_directories(args.outputs)
    if args.snapshot_file:
        delivery.check_output_directories([Output("", args.snapshot_file)])


def _validate_msk(args: LiveArguments) -> None:
    if args.msk and (args.bootstrap or args.from_snapshot or args.since):
        raise click.UsageError(
            "--msk gets the brokers from AWS and cannot be combined with --bootstrap, "
            "--since or --from-snapshot."
        )
    if args.msk == "all" and args.against:
        raise click.UsageError("--against compares one cluster: give --msk its name or ARN.")
    if args.msk == "all" and args.snapshot_file:
        raise click.UsageError("--snapshot saves one cluster: give --msk its name or ARN.")


def _read(args: LiveArguments, audit_options: Options) -> Snapshot | AuditedClusters:
    brokers = running_cluster.ConnectionOptions.of(args, probe=not args.no_probe)
    if args.msk:
        return running_cluster.read_msk(
            args, brokers, audit_options.configuration, reads_metrics=True
        )
    if args.from_snapshot:
        return running_cluster.read_snapshot(args, brokers)
    settings = brokers.settings(args.bootstrap)
    snapshot = brokers.take(settings)
    if args.canary:
        from kafkalint.network.canary import with_canary

        snapshot = with_canary(snapshot, settings, args.canary, brokers.call_seconds)
    if not args.command_config and args.snapshot_file and args.snapshot_file.endswith(SNAPSHOTS):
        # Give findings a file location. The suffix keeps it out of --command-config advice.
        snapshot = structs.replace(snapshot, config_file=args.snapshot_file)
    return snapshot


def _audit_all(args: LiveArguments, audit_options: Options, rules: Sequence[Rule]) -> Report:
    """Read the clusters concurrently. Audit them in this thread, because rules share caches."""
    _validate_all(args, audit_options.configuration)
    members = [_member(name, args, audit_options) for name in audit_options.configuration.running]
    reports = {}
    pool = ThreadPoolExecutor(_CONCURRENT_CLUSTERS)
    try:
        with limited_memory(_CONCURRENT_CLUSTERS), progress("reading") as show_progress:
            readings = [pool.submit(_read, member.args, audit_options) for member in members]
            for member, reading in zip(members, readings, strict=True):
                show_progress(member.args.cluster)
                try:
                    report = _audit(reading.result(), member.args, member.audit_options, rules)
                except Exception as problem:
                    report = _unread(problem, member.args, member.audit_options, rules)
                reports[member.args.cluster] = report
    finally:
        abandon(pool)
    return merge_reports(reports, audit_options)


def _unread(
    problem: Exception, args: LiveArguments, audit_options: Options, rules: Sequence[Rule]
) -> Report:
    if isinstance(problem, KafkalintError):
        is_misconfigured = problem.path or problem.exit_status is ExitStatus.USAGE
        state = "misconfigured" if is_misconfigured else "unreachable"
        text = _CONTINUATION.sub(" ", redact_error(problem)).replace("\n  ", "; ")
        notice = Notice("unreadable", "", 0, verbatim(text))
    else:
        state = "failed"
        notice = crashes.notice(problem, "auditing the cluster")
    unread = UnreadCluster(
        args.cluster or args.msk or ",".join(args.bootstrap), state, notice.message
    )
    return replace(audit_clusters([], [notice], audit_options, rules), unread=(unread,))


def _audit(
    reading: Snapshot | AuditedClusters,
    args: LiveArguments,
    audit_options: Options,
    rules: Sequence[Rule],
) -> Report:
    if isinstance(reading, Snapshot):
        return _audit_with_history(reading, args, audit_options, rules)
    clusters = [*reading.clusters]
    notices = [*reading.notices]
    if args.since:
        notices.append(Notice("skipped", "", 0, phrase("live.since-with-msk")))
    if args.snapshot_file and args.msk == "all":
        notices.append(Notice("skipped", "", 0, phrase("live.snapshot-with-all")))
    elif args.snapshot_file and reading.snapshots:
        _save(reading.snapshots[0], args.snapshot_file)
    if args.msk != "all":
        return audit_running(clusters[0], notices, args.against, audit_options, rules, args.cluster)
    if name := args.cluster:
        # Accounts may use the same cluster names.
        clusters = [
            replace(
                cluster,
                name=f"{name}/{cluster.name}",
                id=f"{name}/{cluster.id}",
                configured=replace(cluster.configured, declaration=name),
            )
            for cluster in clusters
        ]
    return audit_clusters(clusters, notices, audit_options, rules)


def _audit_with_history(
    snapshot: Snapshot, args: LiveArguments, audit_options: Options, rules: Sequence[Rule]
) -> Report:
    """Audit a snapshot, compare it with that of --since, and save it."""
    since = args.since or ""
    replaces_base = _replaces_base(args)
    base = _base_snapshot(snapshot, args)
    keeps_base = replaces_base and base and _is_complete(base) and not _is_complete(snapshot)
    if args.snapshot_file and not keeps_base:
        _save(snapshot, args.snapshot_file)

    report = audit_snapshot(snapshot, args.against, audit_options, rules, args.cluster)
    if keeps_base:
        reason = phrase("live.snapshot-kept")
        report.notices.append(Notice("skipped", since, 0, reason))
    if base:
        history = compare(base, snapshot, report.hide)
        return replace(report, histories=dict.fromkeys(report.clusters, history))
    if replaces_base:
        report.notices.append(Notice("compared", since, 0, phrase("history.first-snapshot")))
    elif since:
        report.notices.append(Notice("unreadable", since, 0, phrase("live.snapshot-missing")))
    return report


def _replaces_base(args: LiveArguments) -> bool:
    """Return whether --snapshot writes to the file of --since."""
    if not args.since or not args.snapshot_file:
        return False
    return paths.resolve(args.since) == paths.resolve(args.snapshot_file)


def _base_snapshot(head: Snapshot, args: LiveArguments) -> Snapshot | None:
    """Load the snapshot of --since; None if there is none. Raises UsageError or InputError."""
    if not args.since:
        return None
    may_be_missing = args.all or _replaces_base(args)
    if may_be_missing and not disk.exists(args.since):
        return None
    base = running_cluster.load_snapshot(args.since)
    if not is_same_cluster(base, head):
        raise UsageError("is a snapshot of another cluster", path=args.since)
    return base


def _is_complete(snapshot: Snapshot) -> bool:
    return all(notice.kind == "skipped" for notice in snapshot_notices(snapshot))


def audit_snapshot(
    snapshot: Snapshot,
    against: Sequence[str],
    audit_options: Options,
    rules: Sequence[Rule] | None = None,
    name: str = "",
) -> Report:
    """Audit a snapshot under its configured `name`, with its drift from the files at `against`."""
    all_notices = [*notices.snapshot_notices(snapshot)]
    running = model.readable_cluster(snapshot, all_notices)
    return audit_running(running, all_notices, against, audit_options, rules, name)


def _save(snapshot: Snapshot, path: str) -> None:
    try:
        writing.write(path, to_json(snapshot).decode(), 0o600)
    except OSError as problem:
        raise UsageError(f"cannot be written: {problem.strerror}", path=path) from None


def _validate_all(args: LiveArguments, configuration: Configuration) -> None:
    single_cluster_options = {
        "NAME": args.cluster,
        "--bootstrap": args.bootstrap,
        "--command-config": args.command_config,
        "--bootstrap-controller": args.bootstrap_controller,
        "--controller-command-config": args.controller_command_config,
        "--connect-to": args.connect_to,
        "-X": args.extra,
        "--msk": args.msk,
        "--from-snapshot": args.from_snapshot,
        "--against": args.against,
    }
    if conflicts := [option for option, value in single_cluster_options.items() if value]:
        raise click.UsageError(f"--all cannot be combined with {', '.join(conflicts)}.")
    if not configuration.running:
        raise click.UsageError(f"--all needs clusters with `live:` in {configuration.file.name}.")
    for directory in (args.since, args.snapshot_file):
        if directory and not os.path.isdir(directory):
            raise click.UsageError("With --all, --since and --snapshot take an existing directory.")


class _Member(NamedTuple):
    """One cluster of --all, with the arguments and options that `live NAME` would have."""

    args: LiveArguments
    audit_options: Options


def _member(name: str, args: LiveArguments, audit_options: Options) -> _Member:
    configured = option_defaults(audit_options.configuration, name)
    args = replace(
        args,
        cluster=name,
        bootstrap=options.split_names(configured.get("bootstrap", ())),
        command_config=configured.get("command_config"),
        bootstrap_controller=options.split_names(configured.get("bootstrap_controller", ())),
        controller_command_config=configured.get("controller_command_config"),
        connect_to=tuple(configured.get("connect_to", ())),
        msk=configured.get("msk"),
        region=configured.get("region", args.region),
        profile=configured.get("profile", args.profile),
        since=_snapshot_path(args.since, name),
        snapshot_file=_snapshot_path(args.snapshot_file, name),
    )
    if audit_options.environment_chosen_by == "default" and "environment" in configured:
        audit_options = replace(
            audit_options,
            environment=configured["environment"],
            environment_chosen_by=audit_options.configuration.file.name,
        )
    return _Member(args, audit_options)


def _snapshot_path(directory: str | None, cluster_name: str) -> str | None:
    if not directory:
        return None
    return paths.normalize(paths.join(directory, f"{quote(cluster_name, safe='')}.json"))
