"""A Kafka cluster of real processes on loopback, one JVM for each node."""

import contextlib
import time
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from functools import cached_property
from pathlib import Path

from confluent_kafka import ConsumerGroupState, KafkaException
from confluent_kafka.admin import (
    AclBinding,
    AclBindingFilter,
    AdminClient,
    AlterConfigOpType,
    ConfigEntry,
    ConfigResource,
    NewTopic,
)
from kafka.protocol.metadata import MetadataRequest

from harness import jvm_pool
from harness.acls import ANY_ACL
from harness.archive import CLUSTER_ID
from harness.installation import Kafka
from harness.jvm import HarnessError, Jvm
from harness.ports import LOOPBACK
from kafkalint.network.client.single_connection import Address, BrokerConnection

START_SECONDS = 120
STOP_SECONDS = 60
QUORUM_STOP_SECONDS = 2
TIMEOUT = 60  # seconds, for any request to a cluster
_COMMITTED_OFFSET_BEAN = "kafka.controller:type=KafkaController,name=LastCommittedRecordOffset"
_APPLIED_OFFSET_METRIC = ("kafka.server:type=broker-metadata-metrics", "last-applied-record-offset")

FAST_SETTINGS: Mapping[str, str] = {
    "offsets.topic.num.partitions": "1",
    "transaction.state.log.num.partitions": "1",
    "share.coordinator.state.topic.num.partitions": "1",
    "group.initial.rebalance.delay.ms": "0",
    "log.cleaner.dedupe.buffer.size": "4194304",
    "num.network.threads": "2",
    "num.io.threads": "2",
}
"""Settings that make a node small and fast without affecting replication or security."""


@dataclass
class Node:
    """A Kafka node: its properties, its directory, and its JVM once it has been started."""

    id: int
    properties: dict[str, str]
    directory: Path
    port: int = 0  # of the listener for clients; 0 for a controller
    scram_users: tuple[str, ...] = ()  # to create when the storage is formatted
    release: str = ""  # the --release-version to format with; "" for Kafka's default
    format_options: tuple[str, ...] = ()  # additional arguments of kafka-storage.sh format
    java_options: tuple[str, ...] = ()
    address: str = LOOPBACK  # of the listener for clients
    jvm: Jvm | None = field(default=None, repr=False)

    @property
    def file(self) -> Path:
        return self.directory / "server.properties"

    @property
    def is_kraft(self) -> bool:
        return "process.roles" in self.properties

    @property
    def is_controller(self) -> bool:
        return "controller" in self.properties.get("process.roles", "")

    @property
    def has_relative_data_directory(self) -> bool:
        directories = self.properties.get("log.dirs", str(self.directory)).split(",")
        return not all(Path(directory).is_absolute() for directory in directories)

    def write(self) -> None:
        self.directory.mkdir(parents=True, exist_ok=True)
        self.properties.setdefault("log.dirs", str(self.directory / "data"))
        self.file.write_text(properties_text(self.properties), encoding="latin-1")


class Cluster:
    """A set of nodes, with the TLS and SASL settings (`client_security`) that its clients need."""

    def __init__(
        self, kafka: Kafka, nodes: Iterable[Node], client_security: Mapping[str, str] | None = None
    ) -> None:
        self.kafka = kafka
        self.nodes = {node.id: node for node in nodes}
        self.client_security = dict(client_security or {})

    @property
    def bootstrap_servers(self) -> str:
        """The comma-separated client addresses of all brokers."""
        return ",".join(f"{node.address}:{node.port}" for node in self.nodes.values() if node.port)

    @property
    def client_config(self) -> dict[str, str]:
        """The configuration for a confluent-kafka client of this cluster."""
        return {
            "bootstrap.servers": self.bootstrap_servers,
            "log_level": "0",
            "reconnect.backoff.max.ms": "500",
            **self.client_security,
        }

    @cached_property
    def admin(self) -> AdminClient:
        """An admin client. It is cached, because garbage collection cancels its requests."""
        return AdminClient(self.client_config)

    def jvm_of(self, node_id: int) -> Jvm:
        """Return the JVM of a node that has been started."""
        jvm = self.nodes[node_id].jvm
        assert jvm is not None
        return jvm

    def start(self) -> None:
        """Start all nodes in parallel, and wait until all brokers are registered."""
        self.start_nodes(self.nodes)
        brokers = {node.id for node in self.nodes.values() if node.port}
        wait_until(lambda: self.live_brokers() == brokers, f"brokers {brokers} are registered")

    def live_brokers(self) -> set[int]:
        """Return the broker ids in the cluster's metadata, or none if no broker responds."""
        try:
            return set(self.admin.list_topics(timeout=10).brokers)
        except KafkaException:
            return set()

    def create_topics(self, *topics: NewTopic) -> None:
        """Create topics, and wait until every broker knows them. Raises KafkaException."""
        futures = self.admin.create_topics(list(topics), request_timeout=TIMEOUT)
        for future in futures.values():
            future.result(TIMEOUT + 5)
        self.wait_for_metadata()

    def delete_topic(self, name: str) -> None:
        """Delete a topic, and wait until every broker has dropped it. Raises KafkaException."""
        self.admin.delete_topics([name], request_timeout=TIMEOUT)[name].result(TIMEOUT + 5)
        self.wait_for_metadata()

    def create_acls(self, bindings: Iterable[AclBinding]) -> None:
        """Create ACLs, and wait until every broker enforces them. Raises KafkaException."""
        for future in self.admin.create_acls([*bindings], request_timeout=TIMEOUT).values():
            future.result(TIMEOUT + 5)
        self.wait_for_metadata()

    def acls(self) -> list[AclBinding]:
        """Return all ACLs of the cluster. Raises KafkaException."""
        future = self.admin.describe_acls(ANY_ACL, request_timeout=TIMEOUT)
        return list(future.result(TIMEOUT + 5))

    def delete_acls(self, bindings: Iterable[AclBinding]) -> None:
        """Delete ACLs, and wait until no broker enforces them. Raises KafkaException."""
        filters = [
            AclBindingFilter(
                acl.restype,
                acl.name,
                acl.resource_pattern_type,
                acl.principal,
                acl.host,
                acl.operation,
                acl.permission_type,
            )
            for acl in bindings
        ]
        for future in self.admin.delete_acls(filters, request_timeout=TIMEOUT).values():
            future.result(TIMEOUT + 5)
        self.wait_for_metadata()

    def configure(
        self, resource_type: ConfigResource.Type, name: str, key: str, value: str | None
    ) -> None:
        """Set a dynamic topic or broker setting (None deletes it), and wait until it applies."""
        operation = AlterConfigOpType.DELETE if value is None else AlterConfigOpType.SET
        entry = ConfigEntry(key, value or "", incremental_operation=operation)
        resource = ConfigResource(resource_type, name, incremental_configs=[entry])
        futures = self.admin.incremental_alter_configs([resource], request_timeout=TIMEOUT)
        futures[resource].result(TIMEOUT + 5)
        self.wait_for_metadata()

    def wait_until_in_sync(self) -> None:
        """Wait until every partition has a leader and all of its replicas are in sync."""
        out_of_sync: list[object] = []

        def is_in_sync() -> bool:
            out_of_sync[:] = ["no broker responds"]
            with contextlib.suppress(KafkaException):
                topics = self.admin.list_topics(timeout=10).topics.values()
                out_of_sync[:] = [
                    partition
                    for topic in topics
                    for partition in topic.partitions.values()
                    if partition.leader == -1 or len(partition.isrs) < len(partition.replicas)
                ]
            return not out_of_sync

        wait_until(is_in_sync, "all replicas are in sync", lambda: out_of_sync)
        self.wait_for_metadata()

    def wait_for_groups(self, **expected: ConsumerGroupState) -> None:
        """Wait until each consumer group, given as a keyword, is in the expected state."""

        def states() -> dict[str, ConsumerGroupState | None]:
            futures = self.admin.describe_consumer_groups([*expected], request_timeout=TIMEOUT)
            state_by_group: dict[str, ConsumerGroupState | None] = {}
            for name, future in futures.items():
                with contextlib.suppress(KafkaException):
                    state_by_group[name] = future.result(TIMEOUT + 5).state
            return state_by_group

        wait_until(lambda: states() == expected, f"groups are in these states: {expected}", states)

    def wait_for_metadata(self) -> None:
        """Wait until every running broker has applied all metadata changes committed so far.

        A client may ask any broker, and one that lags returns stale topics, settings, ACLs, users
        or brokers.
        """
        running = [node for node in self.nodes.values() if node.jvm and node.jvm.is_running]
        if running and not running[0].is_kraft:
            _wait_for_identical_metadata([node.port for node in running])
            return
        controllers = [node.jvm for node in running if node.is_controller and node.jvm]
        brokers = [node.jvm for node in running if node.port and node.jvm]
        committed = max((jvm.jmx_value(_COMMITTED_OFFSET_BEAN) for jvm in controllers), default=0)
        wait_until(
            lambda: all(jvm.jmx_value(*_APPLIED_OFFSET_METRIC) >= committed for jvm in brokers),
            f"all brokers have applied metadata offset {committed}",
        )

    def start_nodes(self, ids: Iterable[int]) -> None:
        """Start nodes in parallel, formatting their storage first if necessary."""
        pending = []
        for node in map(self.nodes.__getitem__, ids):
            node.directory.mkdir(parents=True, exist_ok=True)
            # A reused JVM has the working directory of an earlier node.
            start_jvm = Jvm if node.has_relative_data_directory else jvm_pool.acquire
            node.jvm = start_jvm(self.kafka, node.directory / "log", *node.java_options)
            pending.append((node.jvm, self._send_start_commands(node, node.jvm)))
        for jvm, commands in pending:
            for command in commands:
                jvm.expect_ok(command, jvm.read_reply(START_SECONDS + 30))
        self.wait_for_metadata()

    def restart(self, node_id: int) -> None:
        """Stop a node gracefully, and start it with its current properties.

        The JVM is reused, because a warm JVM starts Kafka much faster.
        """
        with self.stopped(node_id):
            pass

    @contextlib.contextmanager
    def stopped(self, node_id: int) -> Iterator[None]:
        """Stop a node gracefully, run the `with` block, and start the node again."""
        node = self.nodes[node_id]
        jvm = self.jvm_of(node_id)
        jvm.execute("stop", STOP_SECONDS)
        node.jvm = None  # so that `wait_for_metadata` does not wait for it
        try:
            yield
        finally:
            node.jvm = jvm
        for command in self._send_start_commands(node, node.jvm):
            node.jvm.expect_ok(command, node.jvm.read_reply(START_SECONDS + 30))
        self.wait_for_metadata()
        if not any(other.port for other in self.nodes.values() if other is not node):
            vars(self).pop("admin", None)  # It may have lost all addresses: see `Workload.run`.

    def _send_start_commands(self, node: Node, jvm: Jvm) -> list[str]:
        """Send the JVM the commands that start a node; return the command names without waiting."""
        node.write()
        if node.is_kraft:
            arguments = ["-t", CLUSTER_ID, "-c", node.file, "--ignore-formatted"]
            for user in node.scram_users:
                arguments += ["--add-scram", user]
            if node.release:
                arguments += ["--release-version", node.release]
            jvm.send("format", *arguments, *node.format_options)
        jvm.send("start", node.file, START_SECONDS)
        return ["format", "start"] if node.is_kraft else ["start"]

    def kill(self, *ids: int) -> None:
        """Kill the nodes without a graceful shutdown."""
        for node_id in ids:
            self.jvm_of(node_id).kill()

    def discard(self) -> None:
        """End all nodes without handing over their partitions. Later clusters get their JVMs."""
        started = [node for node in self.nodes.values() if node.jvm]
        self.kill(*(node.id for node in started if not node.is_kraft))
        jvm_pool.release(self.jvm_of(node.id) for node in started)
        for node in started:
            node.jvm = None

    def stop(self) -> None:
        """Stop the running nodes gracefully, brokers before controllers.

        The last voters would wait forever for a new leader, so they get a short timeout. If the
        quorum is already lost, no node can shut down gracefully, and all are killed.
        """
        running = [node for node in self.nodes.values() if node.jvm and node.jvm.is_running]
        quorum = sum(node.is_controller for node in self.nodes.values())
        if quorum and sum(node.is_controller for node in running) <= quorum // 2:
            self.kill(*(node.id for node in running))
            return
        self._stop([node for node in running if not node.is_controller], STOP_SECONDS)
        voters = [node for node in running if node.is_controller]
        self._stop(voters, STOP_SECONDS if len(voters) == 1 else QUORUM_STOP_SECONDS)

    def _stop(self, nodes: Iterable[Node], seconds: int) -> None:
        jvms = [node.jvm for node in nodes if node.jvm]
        for jvm in jvms:
            jvm.send("stop", seconds)
        for jvm in jvms:
            jvm.read_reply(seconds + 30)
            jvm.close()


def properties_text(settings: Mapping[str, str]) -> str:
    """Format settings as the content of a .properties file."""
    return "".join(f"{key}={value}\n" for key, value in settings.items())


def describe_config(
    admin: AdminClient, resource_type: ConfigResource.Type, name: str
) -> dict[str, ConfigEntry]:
    """Return the configuration of a topic or broker. Raises KafkaException."""
    resource = ConfigResource(resource_type, name)
    futures = admin.describe_configs([resource], request_timeout=TIMEOUT)
    return dict(futures[resource].result(TIMEOUT + 5))


def _wait_for_identical_metadata(ports: Sequence[int]) -> None:
    """Wait until the brokers return equal metadata, as ZooKeeper mode has no metadata offset."""

    def fetch_metadata(port: int) -> object:
        request = MetadataRequest(topics=None, allow_auto_topic_creation=False)
        with BrokerConnection(Address(LOOPBACK, port), TIMEOUT) as connection:
            connection.fetch_api_versions()
            response = connection.fetch(request)
        brokers = sorted(broker.node_id for broker in response.brokers)
        return brokers, sorted(str((topic.name, topic.partitions)) for topic in response.topics)

    def all_metadata() -> list[object]:
        return [fetch_metadata(port) for port in ports]

    def are_identical() -> bool:
        first, *others = all_metadata()
        return all(metadata == first for metadata in others)

    wait_until(are_identical, "all brokers return the same metadata", all_metadata)


def wait_until(
    condition: Callable[[], bool],
    description: str,
    current_state: Callable[[], object] = str,
    seconds: float = START_SECONDS,
) -> None:
    """Poll until `condition` is true.

    On timeout, raise HarnessError with `description` and the result of `current_state`.
    """
    deadline = time.monotonic() + seconds
    pause = 0.01
    while not condition():
        if time.monotonic() > deadline:
            raise HarnessError(
                f"timed out after {seconds} s waiting until {description}; {current_state()}"
            )
        time.sleep(pause)
        pause = min(2 * pause, 0.2)
