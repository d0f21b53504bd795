"""The options that select and reach a running cluster, and the loading of its model."""

import logging
from pathlib import Path
from typing import TYPE_CHECKING, NamedTuple

import click
from msgspec.structs import replace

from kafkalint.audit.configuration import Configuration
from kafkalint.cli import options
from kafkalint.cli.configured import config_options, configuration_of
from kafkalint.cli.local_path import LocalPath
from kafkalint.cli.progress import progress
from kafkalint.cli.verbose import verbose_option
from kafkalint.core import log
from kafkalint.core.errors import UnreadableError
from kafkalint.core.notices import Notice
from kafkalint.core.phrases import phrase
from kafkalint.core.record import Record
from kafkalint.model import Cluster
from kafkalint.network.aws import account
from kafkalint.network.aws.calls import Session
from kafkalint.network.client import properties as client_properties
from kafkalint.network.client import settings as client_settings
from kafkalint.network.client.connection_settings import Settings
from kafkalint.readers.live import model, notices
from kafkalint.readers.live.snapshot import Snapshot, from_json
from kafkalint.workspace.workspace import as_utf8

if TYPE_CHECKING:
    from kafkalint.network.cluster_reading import TaskName

_logger = logging.getLogger(__name__)

_CALL_SECONDS = 10.0
DEFAULT_TIMEOUT_SECONDS = 60.0

_PLACEHOLDER_BOOTSTRAP = ("b-1.placeholder.kafka.us-east-1.amazonaws.com:9098",)
"""Used to parse client settings before AWS returns the broker addresses and their region."""

source_options = options.combine_options(
    click.option(
        "--bootstrap",
        "--bootstrap-server",
        "bootstrap",
        metavar="HOST:PORT[,…]",
        multiple=True,
        callback=options.names,
        help="Bootstrap brokers.",
    ),
    click.option(
        "--msk",
        metavar="ARN|NAME|all",
        help="Amazon MSK cluster to audit, through the AWS API and its brokers.",
    ),
    click.option("--region", metavar="REGION", default="", help="AWS region, for --msk."),
    click.option("--profile", metavar="PROFILE", default="", help="AWS profile, for --msk."),
    click.option(
        "--command-config",
        metavar="FILE",
        type=LocalPath(),
        help="client.properties file, as for Kafka's own tools.",
    ),
    click.option(
        "-X",
        "extra",
        metavar="KEY=VALUE",
        multiple=True,
        envvar="KAFKALINT_X",
        help="Client setting; overrides the file. Repeatable. Write secrets as ${env:NAME}.",
    ),
    click.option(
        "--bootstrap-controller",
        metavar="HOST:PORT[,…]",
        multiple=True,
        callback=options.names,
        help="Also read the dedicated controllers, starting with these. Needs Kafka 3.7.",
    ),
    click.option(
        "--controller-command-config",
        metavar="FILE",
        type=LocalPath(),
        help="Client settings for the controllers. Default: those for the brokers.",
    ),
    click.option(
        "--connect-to",
        metavar="ADVERTISED=LOCAL",
        multiple=True,
        help="Reach an advertised HOST:PORT at another one, such as a port-forward. Repeatable.",
    ),
    click.option(
        "--timeout",
        metavar="SECONDS",
        type=click.FloatRange(1, 86_400),
        default=DEFAULT_TIMEOUT_SECONDS,
        show_default=True,
        help="Time limit for reading the cluster.",
    ),
    click.option(
        "--from-snapshot",
        metavar="FILE",
        type=LocalPath(),
        help="Use a saved snapshot instead of a cluster.",
    ),
)

no_probe_option = click.option(
    "--no-probe", is_flag=True, help="Do not open test connections to listeners and other ports."
)

cluster_options = options.combine_options(
    click.option(
        "--cluster",
        metavar="NAME",
        type=options.ClusterName(),
        multiple=True,  # Otherwise click would silently take the last of several.
        callback=options.single_cluster,
        is_eager=True,
        help="Cluster that .kafkalint.yaml defines below `live:`.",
    ),
    source_options,
    config_options,
    verbose_option,
)
"""The options that `load_cluster` needs."""


class ClusterArguments(Record):
    """The values of `cluster_options`, which select a running cluster or its snapshot."""

    bootstrap: tuple[str, ...]
    command_config: str | None
    extra: tuple[str, ...]
    bootstrap_controller: tuple[str, ...]
    controller_command_config: str | None
    connect_to: tuple[str, ...]
    timeout: float
    cluster: str
    msk: str | None
    region: str
    profile: str
    from_snapshot: str | None


class ConnectionOptions(NamedTuple):
    """Connection options: the properties file, `-X` overrides, total timeout and probing."""

    command_config: str | None
    extra: tuple[str, ...]
    seconds: float
    probe: bool
    tasks: tuple[TaskName, ...] = ()  # all if empty
    connect_to: tuple[str, ...] = ()
    bootstrap_controller: tuple[str, ...] = ()
    controller_command_config: str | None = None

    @staticmethod
    def of(
        args: ClusterArguments, *, probe: bool, tasks: tuple[TaskName, ...] = ()
    ) -> ConnectionOptions:
        """Return the values of a command's client options. Raises UsageError."""
        if args.controller_command_config and not args.bootstrap_controller:
            raise click.UsageError("--controller-command-config needs --bootstrap-controller.")
        return ConnectionOptions(
            command_config=args.command_config,
            extra=args.extra,
            seconds=args.timeout,
            probe=probe,
            tasks=tasks,
            connect_to=args.connect_to,
            bootstrap_controller=args.bootstrap_controller,
            controller_command_config=args.controller_command_config,
        )

    @property
    def call_seconds(self) -> float:
        """The limit for one request, which leaves time to ask another broker."""
        return min(_CALL_SECONDS, self.seconds / 2) + self._added_seconds / 2

    @property
    def _added_seconds(self) -> float:
        # The default limits are short, so that a hung broker delays the report only briefly.
        return max(0.0, self.seconds - DEFAULT_TIMEOUT_SECONDS)

    def settings(self, bootstrap: tuple[str, ...]) -> Settings:
        """Load the client settings for these brokers. Raises UsageError."""
        properties = client_properties.load(self.command_config, self.extra)
        settings = client_settings.settings(bootstrap, properties, self.connect_to)
        if not self.bootstrap_controller:
            return settings
        if self.controller_command_config:
            properties = client_properties.load(self.controller_command_config, ())
        controllers = client_settings.settings(
            self.bootstrap_controller, properties, self.connect_to
        )
        return replace(settings, controllers=controllers)

    def take(self, settings: Settings) -> Snapshot:
        """Read the cluster that `settings` lead to. Raises UnreachableCluster."""
        from kafkalint.network import cluster_reading, connection

        with (
            progress(", ".join(settings.bootstrap)) as show_progress,
            log.timed(_logger, "stage read cluster"),
        ):
            return cluster_reading.take(
                settings,
                self.seconds,
                self.call_seconds,
                connect_seconds=connection.SECONDS + self._added_seconds / 4,
                probe=self.probe,
                tasks=self.tasks,
                progress=show_progress,
            )


def load_cluster(
    ctx: click.Context,
    args: ClusterArguments,
    tasks: tuple[TaskName, ...] = (),
    *,
    probe: bool = False,
) -> tuple[Cluster, list[Notice]]:
    """Return the selected cluster with its configured zones, and notices about unread parts.

    `tasks` limits the requests to those tasks of `cluster_reading`, such as "topics". Include
    "ACLs" to detect topics that the user may not see. CloudWatch metrics are left out: they are
    minutes old and show no replicas, so no operation may rely on them. `probe` also tests the
    listeners and administrative ports, as `live` does.

    Raises:
        UsageError: If the options do not select exactly one cluster.
        InputError: If the cluster or the snapshot cannot be read.
    """
    brokers = ConnectionOptions.of(args, probe=probe, tasks=tasks)
    if args.msk:
        msk_reading = read_msk(args, brokers, configuration_of(ctx), reads_metrics=False)
        clusters = [*msk_reading.clusters]
        unread = [*msk_reading.notices]
        if len(clusters) != 1:
            raise click.UsageError("--msk must select exactly one cluster.")
    else:
        unread = []
        clusters = [cluster_of(read_snapshot(args, brokers), unread)]
    return configuration_of(ctx).applied_to(clusters)[0], unread


def cluster_of(snapshot: Snapshot, unread: list[Notice]) -> Cluster:
    """Return a snapshot's model without CloudWatch metrics, and add its notices to `unread`."""
    unread += notices.snapshot_notices(snapshot)
    return model.readable_cluster(replace(snapshot, cloudwatch=None), unread)


def read_snapshot(args: ClusterArguments, brokers: ConnectionOptions) -> Snapshot:
    """Load the selected snapshot, or take one. Raises UsageError or InputError."""
    if not args.from_snapshot:
        return brokers.take(brokers.settings(args.bootstrap))
    has_addresses = args.bootstrap or args.bootstrap_controller or args.connect_to
    if has_addresses or args.command_config or args.extra:
        raise click.UsageError(
            "--from-snapshot does not connect to a cluster: remove --bootstrap, "
            "--bootstrap-controller, --command-config, --connect-to and -X."
        )
    return load_snapshot(args.from_snapshot)


def load_snapshot(path: str) -> Snapshot:
    """Load a snapshot file. Raises InputError."""
    try:
        data = Path(path).read_bytes()
    except OSError as problem:
        raise UnreadableError(
            phrase("file.unreadable", cause=str(problem.strerror)), path=path
        ) from None
    _logger.debug("read %s: as a snapshot", path)
    return from_json(as_utf8(data), path)


def read_msk(
    args: ClusterArguments,
    brokers: ConnectionOptions,
    configuration: Configuration,
    *,
    reads_metrics: bool,
) -> account.AuditedClusters:
    """Read the clusters that --msk selects. Raises UsageError or AwsProblem."""
    assert args.msk is not None
    if brokers.bootstrap_controller:
        raise click.UsageError("Amazon MSK hides its controllers: remove --bootstrap-controller.")
    has_client_settings = brokers.command_config or brokers.extra
    client = brokers.settings(_PLACEHOLDER_BOOTSTRAP)
    role = configuration.clusters[args.cluster].live.get("role", "") if args.cluster else ""
    choice = account.ClusterChoice(args.msk, args.region, args.profile, role)
    return account.audit_account(
        choice,
        client if has_client_settings else None,
        lambda settings: brokers.take(replace(settings, connect_to=client.connect_to)),
        Session(args.profile, role, choice.named_region, seconds=brokers.seconds),
        reads_metrics=reads_metrics,
    )
