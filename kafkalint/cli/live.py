"""`kafkalint live`: audit a running cluster, a snapshot, or every configured cluster."""

from __future__ import annotations

import os
import re
from collections.abc import Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from typing import Any
from urllib.parse import quote

import click
from click.core import ParameterSource
from msgspec import structs

from kafkalint.audit import Options, audit_against, audit_clusters, load_rules, merge_reports
from kafkalint.audit.baselines import with_baseline
from kafkalint.audit.pipeline import gc_disabled
from kafkalint.cli import options, outcome, running_cluster
from kafkalint.cli.configured import Command, config_options, configuration_of
from kafkalint.cli.local_path import LocalPath
from kafkalint.cli.options import Output
from kafkalint.cli.outcome import Arguments, baseline_of, baseline_options
from kafkalint.cli.progress import progress
from kafkalint.cli.verbose import verbose_option
from kafkalint.core import crashes, paths
from kafkalint.core.errors import InputError, KafkalintError, UsageError
from kafkalint.core.limits import limited_memory
from kafkalint.core.notices import Notice
from kafkalint.core.phrases import phrase
from kafkalint.core.record import replace
from kafkalint.engine.findings import Report, UnreadCluster
from kafkalint.engine.rules.rule import Rule
from kafkalint.model import Cluster
from kafkalint.network.aws.account import AuditedClusters
from kafkalint.network.aws.calls import policy
from kafkalint.network.client.settings import is_address_list
from kafkalint.readers.live import model, notices
from kafkalint.readers.live.model.running_state import SNAPSHOTS
from kafkalint.readers.live.notices import snapshot_notices
from kafkalint.readers.live.snapshot import Snapshot, to_json
from kafkalint.readers.live.snapshot_comparison import compare, is_same_cluster
from kafkalint.reporters.redaction import redact_error
from kafkalint.workspace import disk

_CONTINUATION = re.compile(r"(?: \\)?\n {4,}")
_CONCURRENT_CLUSTERS = 4
"""Each cluster needs dozens of threads, whose stacks count towards the memory limit."""

_OF_ONE_CLUSTER = {
    "cluster": "NAME",
    "bootstrap": "--bootstrap",
    "command_config": "--command-config",
    "bootstrap_controller": "--bootstrap-controller",
    "controller_command_config": "--controller-command-config",
    "connect_to": "--connect-to",
    "extra": "-X",
    "msk": "--msk",
    "from_snapshot": "--from-snapshot",
    "against": "--against",
}
_OTHER_SOURCES = ("bootstrap", "msk", "from_snapshot", "all")


class _LiveCommand(Command):
    """A command whose argument is a declared cluster, or else the value of --bootstrap."""

    def cluster_name(self, ctx: click.Context) -> str:
        """Return the argument, unless it lists addresses and no cluster has that name."""
        argument = super().cluster_name(ctx)
        if is_address_list(argument) and argument not in configuration_of(ctx).clusters:
            return ""
        return argument

    def invoke(self, ctx: click.Context) -> object:
        """Run the command, with the addresses in the argument as --bootstrap."""
        argument = ctx.params["cluster"]
        if argument and not self.cluster_name(ctx):
            self._reject_other_sources(ctx)
            ctx.params.update(cluster="", bootstrap=options.split_names([argument]))
        return super().invoke(ctx)

    def _reject_other_sources(self, ctx: click.Context) -> None:
        for name in _OTHER_SOURCES:
            if ctx.get_parameter_source(name) is ParameterSource.COMMANDLINE:
                option = "--" + name.replace("_", "-")
                ctx.fail(
                    f"HOST:PORT and {option} both select the cluster: remove one. "
                    "Separate several brokers with commas, without spaces."
                )


@click.command(cls=_LiveCommand, context_settings=options.SETTINGS)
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
@click.option(
    "--no-probe", is_flag=True, help="Do not test which connections the listeners accept."
)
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
@baseline_options
@options.display_options
@options.allow_incomplete_option
@click.pass_context
def command(ctx: click.Context, /, **params: Any) -> int:
    """Check a running Kafka cluster. Read-only, unless you use --canary.

    NAME is a cluster in .kafkalint.yaml whose `live:` entry has its addresses. It is also
    compared with the files at its `path`. HOST:PORT is short for --bootstrap HOST:PORT.

    Exit status: 0 nothing at or above --fail-on; 1 findings; 2 usage error; 3 the cluster
    could not be reached, or denied part of the audit.
    """
    args = outcome.Arguments(**params)
    if args.msk_policy:
        click.echo(policy())
        return 0
    if args.canary and (params.get("all") or args.msk or args.from_snapshot):
        raise click.UsageError(
            "--canary needs --bootstrap or the NAME of one cluster with `bootstrap`."
        )
    saved = [Output("", args.snapshot_file)] if args.snapshot_file else []
    outcome.check_output_directories([*args.outputs, *saved])
    chosen = outcome.audit_options(ctx)
    rules = load_rules(chosen)  # report invalid rules before connecting
    if args.all:
        report = _audit_all(args, chosen, rules)
        # A new baseline would lose the accepted findings of the unread clusters.
        baseline = baseline_of(ctx, writes=not report.unread)
        return outcome.deliver(with_baseline(report, baseline), args)
    if args.msk and (args.bootstrap or args.from_snapshot or args.against or args.since):
        raise click.UsageError(
            "--msk gets the brokers from AWS and cannot be combined with --bootstrap, "
            "--against, --since or --from-snapshot."
        )
    if args.msk == "all" and saved:
        raise click.UsageError("--snapshot saves one cluster: give --msk its name or ARN.")
    ctx.with_resource(gc_disabled())
    try:
        reading = _read(args, chosen)
    except InputError as problem:
        if args.from_snapshot:
            raise
        return outcome.unreachable(problem, _unread(problem, args, chosen, rules), args)
    with progress() as show:
        report = _audit(reading, args, replace(chosen, progress=show), rules)
        return outcome.deliver(with_baseline(report, baseline_of(ctx)), args, show)


def _read(args: outcome.Arguments, chosen: Options) -> Snapshot | AuditedClusters:
    brokers = running_cluster.ConnectionOptions.of(args, probe=not args.no_probe)
    if args.msk:
        return running_cluster.read_msk(args, brokers, chosen.configuration, reads_metrics=True)
    if args.from_snapshot:
        return running_cluster.read_snapshot(args, brokers)
    settings = brokers.settings(args.bootstrap)
    snapshot = brokers.take(settings)
    if args.canary:
        from kafkalint.network.canary import with_canary

        snapshot = with_canary(snapshot, settings, args.canary, brokers.call_seconds)
    if not args.command_config and (args.snapshot_file or "").endswith(SNAPSHOTS):
        # Give findings a file location. The suffix keeps it out of --command-config advice.
        snapshot = structs.replace(snapshot, config_file=args.snapshot_file)
    return snapshot


def _audit_all(args: outcome.Arguments, chosen: Options, rules: Sequence[Rule]) -> Report:
    """Read the clusters concurrently. Audit them in this thread, because rules share caches."""
    members = [*_configured_clusters(args, chosen)]
    reports = {}
    pool = ThreadPoolExecutor(_CONCURRENT_CLUSTERS)
    try:
        with limited_memory(_CONCURRENT_CLUSTERS), progress("reading") as tell:
            readings = [pool.submit(_read, own, chosen) for own, _ in members]
            for (own, audit), reading in zip(members, readings, strict=True):
                tell(own.cluster)
                try:
                    reports[own.cluster] = _audit(reading.result(), own, audit, rules)
                except Exception as problem:
                    reports[own.cluster] = _unread(problem, own, audit, rules)
    finally:
        pool.shutdown(wait=False, cancel_futures=True)
    return merge_reports(reports, chosen)


def _unread(
    problem: Exception, args: outcome.Arguments, chosen: Options, rules: Sequence[Rule]
) -> Report:
    if isinstance(problem, KafkalintError):
        state = "misconfigured" if problem.path or problem.exit_status == 2 else "unreachable"
        text = _CONTINUATION.sub(" ", redact_error(problem)).replace("\n  ", "; ")
        notice = Notice("unreadable", "", 0, text)
    else:
        state = "failed"
        notice = crashes.notice(problem, "auditing the cluster")
    unread = UnreadCluster(
        args.cluster or args.msk or ",".join(args.bootstrap), state, notice.message
    )
    return replace(audit_clusters([], [notice], chosen, rules), unread=(unread,))


def _audit(
    reading: Snapshot | AuditedClusters,
    args: outcome.Arguments,
    chosen: Options,
    rules: Sequence[Rule],
) -> Report:
    if isinstance(reading, Snapshot):
        return _audit_with_history(reading, args, chosen, rules)
    clusters = [*reading.clusters]
    notices = [*reading.notices]
    if args.since:
        notices.append(Notice("skipped", "", 0, "--since does not apply to `msk`"))
    if args.snapshot_file and args.msk == "all":
        notices.append(Notice("skipped", "", 0, "--snapshot does not apply to `msk: all`"))
    elif args.snapshot_file and reading.snapshots:
        _save(reading.snapshots[0], args.snapshot_file)
    if name := args.cluster:
        if args.msk != "all":
            return _audit_cluster(clusters[0], notices, (), chosen, rules, name)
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
    return audit_clusters(clusters, notices, chosen, rules)


def _audit_with_history(
    snapshot: Snapshot, args: outcome.Arguments, chosen: Options, rules: Sequence[Rule]
) -> Report:
    """Audit a snapshot, compare it with that of --since, and save it."""
    base = None
    since = args.since
    saved = args.snapshot_file
    is_replaced = since and saved and paths.resolve(since) == paths.resolve(saved)
    if since and (disk.exists(since) or not (is_replaced or args.all)):
        base = running_cluster.load_snapshot(since)
        if not is_same_cluster(base, snapshot):
            raise UsageError("is a snapshot of another cluster", path=since)
    is_kept = is_replaced and base and _is_complete(base) and not _is_complete(snapshot)
    if saved and not is_kept:
        _save(snapshot, saved)
    report = audit_snapshot(snapshot, args.against, chosen, rules, args.cluster)
    if is_kept:
        reason = "not replaced, because the cluster was not read completely"
        report.notices.append(Notice("skipped", since, 0, reason))
    if base:
        history = compare(base, snapshot, report.hide)
        return replace(report, histories=dict.fromkeys(report.clusters, history))
    if is_replaced:
        report.notices.append(Notice("compared", since, 0, phrase("history.first-snapshot")))
    elif since:
        report.notices.append(Notice("unreadable", since, 0, "the snapshot does not exist"))
    return report


def _is_complete(snapshot: Snapshot) -> bool:
    return all(notice.kind == "skipped" for notice in snapshot_notices(snapshot))


def audit_snapshot(
    snapshot: Snapshot,
    against: Sequence[str],
    chosen: Options,
    rules: Sequence[Rule] | None = None,
    name: str = "",
) -> Report:
    """Audit a snapshot under its configured `name`, with its drift from the files at `against`."""
    all_notices = [*notices.snapshot_notices(snapshot)]
    running = model.readable_cluster(snapshot, all_notices)
    return _audit_cluster(running, all_notices, against, chosen, rules, name)


def _audit_cluster(
    running: Cluster,
    notices: Sequence[Notice],
    against: Sequence[str],
    chosen: Options,
    rules: Sequence[Rule] | None,
    name: str,
) -> Report:
    if name:
        running = replace(
            running, name=name, id=name, configured=replace(running.configured, declaration=name)
        )
    if against:
        return audit_against(running, notices, against, chosen, rules)
    configuration = chosen.configuration
    if name and configuration.clusters[name].paths:
        root = paths.relative(configuration.directory)
        return audit_against(running, notices, [root], replace(chosen, cluster=name), rules)
    return audit_clusters([running], notices, chosen, rules)


def _save(snapshot: Snapshot, path: str) -> None:
    try:
        disk.write_atomically(path, to_json(snapshot).decode(), 0o600)
    except OSError as problem:
        raise UsageError(f"cannot be written: {problem.strerror}", path=path) from None


def _configured_clusters(args: Arguments, chosen: Options) -> Iterator[tuple[Arguments, Options]]:
    """Yield the options that `live NAME` has for each configured cluster. Raises UsageError."""
    if conflicts := [option for name, option in _OF_ONE_CLUSTER.items() if getattr(args, name)]:
        raise click.UsageError(f"--all cannot be combined with {', '.join(conflicts)}.")
    if not (names := chosen.configuration.running):
        raise click.UsageError(f"--all needs clusters with `live:` in {chosen.configuration.name}.")
    directories = {key: path for key in ("since", "snapshot_file") if (path := getattr(args, key))}
    if not all(map(os.path.isdir, directories.values())):
        raise click.UsageError("With --all, --since and --snapshot take an existing directory.")
    for name in names:
        configured = chosen.configuration.options(name)
        file = f"{quote(name, safe='')}.json"
        own = {
            "cluster": name,
            "bootstrap": options.split_names(configured.get("bootstrap", ())),
            "command_config": configured.get("command_config"),
            "bootstrap_controller": options.split_names(configured.get("bootstrap_controller", ())),
            "controller_command_config": configured.get("controller_command_config"),
            "connect_to": tuple(configured.get("connect_to", ())),
            "msk": configured.get("msk"),
            "region": configured.get("region", args.region),
            "profile": configured.get("profile", args.profile),
            **{key: paths.normalize(paths.join(path, file)) for key, path in directories.items()},
        }
        audit = chosen
        if chosen.environment_chosen_by == "default" and "environment" in configured:
            audit = replace(
                audit,
                environment=configured["environment"],
                environment_chosen_by=chosen.configuration.name,
            )
        yield Arguments(**vars(args) | own), audit
