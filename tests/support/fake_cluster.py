"""Fake brokers that can misbehave on demand: hang, send garbage, or die during a request.

They speak Kafka's protocol on loopback, using the message classes of kafka-python. A handler
overrides the response to one request type. It is either a function from the request to a response
(a message or its bytes), or one of these misbehaviours, which such a function may also return:

* HANG: never respond.
* GARBAGE: send bytes that are not Kafka's protocol.
* CLOSE: close the connection.
* DIE: close all connections and stop listening.
"""

import contextlib
import socket
import threading
from collections.abc import Callable, Iterator, Mapping
from typing import Any

import kafka.protocol.admin as admin
import kafka.protocol.consumer as consumer
import kafka.protocol.metadata as metadata
import kafka.protocol.sasl as sasl

from kafkalint.network.collection import group_lag

HANG, GARBAGE, CLOSE, DIE = "hang", "garbage", "close", "die"
CLUSTER_ID = "fake-cluster"

_MODULES = (metadata, admin, consumer, sasl, group_lag)
REQUEST_CLASSES = {
    name.removesuffix("Request"): getattr(module, name)
    for module in _MODULES
    for name in dir(module)
    if name.endswith("Request") and hasattr(getattr(module, name), "API_KEY")
}
REQUESTS_BY_API_KEY = {
    request.API_KEY: (name, request) for name, request in REQUEST_CLASSES.items()
}

type Handler = Callable[[Any], Any] | str


def response_class(name: str) -> Any:
    """Return the response class of an API, such as "Metadata"."""
    for module in _MODULES:
        if hasattr(module, f"{name}Response"):
            return getattr(module, f"{name}Response")
    raise KeyError(name)


def configs_handler(value: str, *names: str) -> Handler:
    """Return a DescribeConfigs handler that reports `value` for each name on every resource."""

    def answer(request: Any) -> Any:
        schema = response_class("DescribeConfigs")
        result = schema.DescribeConfigsResult
        entry = result.DescribeConfigsResourceResult
        return schema(
            results=[
                result(
                    error_code=0,
                    error_message=None,
                    resource_type=resource.resource_type,
                    resource_name=resource.resource_name,
                    configs=[
                        entry(
                            name=name,
                            value=value,
                            read_only=False,
                            config_source=4,
                            is_sensitive=False,
                            synonyms=[],
                        )
                        for name in names
                    ],
                )
                for resource in request.resources
            ]
        )

    return answer


def partition(number: int, isr: tuple[int, ...] = (1,), leader: int = 1) -> Any:
    """Return a partition of a DescribeTopicPartitions response, with its replica on broker 1."""
    schema = response_class("DescribeTopicPartitions").DescribeTopicPartitionsResponseTopic
    return schema.DescribeTopicPartitionsResponsePartition(
        error_code=0,
        partition_index=number,
        leader_id=leader,
        leader_epoch=0,
        replica_nodes=[1],
        isr_nodes=list(isr),
        eligible_leader_replicas=None,
        last_known_elr=None,
        offline_replicas=[],
    )


def topic(name: str | None, *partitions: Any, error: int = 0) -> Any:
    """Return a topic of a DescribeTopicPartitions response."""
    schema = response_class("DescribeTopicPartitions").DescribeTopicPartitionsResponseTopic
    return schema(error_code=error, name=name, is_internal=False, partitions=list(partitions))


def page(*topics: Any, next_cursor: tuple[str, int] | None = None) -> Any:
    """Return a DescribeTopicPartitions response; `next_cursor` is the next topic and partition."""
    schema = response_class("DescribeTopicPartitions")
    cursor = next_cursor and schema.Cursor(
        topic_name=next_cursor[0], partition_index=next_cursor[1]
    )
    return schema(topics=list(topics), next_cursor=cursor)


def _metadata_topic(name: str) -> Any:
    """Return a topic of a Metadata response, with one partition as `partition` returns it."""
    schema = response_class("Metadata").MetadataResponseTopic
    first = schema.MetadataResponsePartition(
        partition_index=0, leader_id=1, replica_nodes=[1], isr_nodes=[1]
    )
    return schema(error_code=0, name=name, partitions=[first])


class FakeCluster:
    """A cluster of fake brokers with the IDs 1 to `size`.

    Attributes:
        handlers: The handlers that override the default responses, by API name.
        versions: The supported version range by API name. Pass None for an unsupported API.
        broken: The IDs of the brokers that use `handlers`; by default, all.
        requests: The broker ID and the API name of each request received, in order.
    """

    def __init__(
        self,
        size: int = 1,
        handlers: Mapping[str, Handler] | None = None,
        versions: Mapping[str, tuple[int, int] | None] | None = None,
        broken: tuple[int, ...] = (),
    ) -> None:
        self.handlers = dict(handlers or {})
        self.broken = broken or tuple(range(1, size + 1))
        self.versions = {name: (0, REQUEST_CLASSES[name].max_version) for name in REQUESTS}
        for name, version_range in (versions or {}).items():
            if version_range is None:
                self.versions.pop(name)
            else:
                self.versions[name] = version_range
        self.requests: list[tuple[int, str]] = []
        self.brokers = [_Broker(self, number + 1) for number in range(size)]

    @property
    def bootstrap(self) -> tuple[str, ...]:
        return tuple(f"127.0.0.1:{broker.port}" for broker in self.brokers)

    def close(self) -> None:
        for broker in self.brokers:
            broker.close()

    def answer(self, broker: int, name: str, request: Any) -> Any:
        """Record the request, and return the broker's response or misbehaviour."""
        self.requests.append((broker, name))
        handler = self.handlers.get(name) if broker in self.broken else None
        if isinstance(handler, str):
            return handler
        if handler is not None:
            return handler(request)
        return getattr(self, f"_{_snake_case(name)}")(request)

    def _api_versions(self, request: Any) -> Any:
        schema = response_class("ApiVersions")
        keys = [
            schema.ApiVersion(
                api_key=REQUEST_CLASSES[name].API_KEY, min_version=low, max_version=high
            )
            for name, (low, high) in self.versions.items()
        ]
        return schema(error_code=0, api_keys=keys)

    def _metadata(self, request: Any) -> Any:
        schema = response_class("Metadata")
        return schema(
            brokers=[
                schema.MetadataResponseBroker(
                    node_id=broker.number, host="127.0.0.1", port=broker.port, rack=None
                )
                for broker in self.brokers
            ],
            cluster_id=CLUSTER_ID,
            controller_id=1,
            topics=[_metadata_topic(wanted.name) for wanted in request.topics or ()],
        )

    def _describe_cluster(self, request: Any) -> Any:
        schema = response_class("DescribeCluster")
        return schema(
            error_code=0,
            endpoint_type=1,
            cluster_id=CLUSTER_ID,
            controller_id=1,
            brokers=[
                schema.DescribeClusterBroker(
                    broker_id=broker.number, host="127.0.0.1", port=broker.port, rack=None
                )
                for broker in self.brokers
            ],
            authorized_operations={7, 8},
        )

    def _describe_topic_partitions(self, request: Any) -> Any:
        return page(topic("orders", partition(0)))

    def _describe_configs(self, request: Any) -> Any:
        return configs_handler("1000", "log.retention.ms")(request)

    def _sasl_handshake(self, request: Any) -> Any:
        return response_class("SaslHandshake")(error_code=34, mechanisms=[])

    def _describe_acls(self, request: Any) -> Any:
        return response_class("DescribeAcls")(error_code=0, error_message=None, resources=[])

    def _describe_client_quotas(self, request: Any) -> Any:
        return response_class("DescribeClientQuotas")(error_code=0, error_message=None, entries=[])

    def _list_partition_reassignments(self, request: Any) -> Any:
        schema = response_class("ListPartitionReassignments")
        return schema(error_code=0, error_message=None, topics=[])

    def _list_groups(self, request: Any) -> Any:
        return response_class("ListGroups")(error_code=0, groups=[])

    def _describe_log_dirs(self, request: Any) -> Any:
        schema = response_class("DescribeLogDirs")
        result_class = schema.DescribeLogDirsResult
        log_directory = result_class(
            error_code=0, log_dir="/data", topics=[], total_bytes=100, usable_bytes=60
        )
        return schema(error_code=0, results=[log_directory])

    def _describe_quorum(self, request: Any) -> Any:
        schema = response_class("DescribeQuorum")
        topic = schema.TopicData
        partition = topic.PartitionData
        voter = partition.ReplicaState
        leader, *observers = (
            voter(replica_id=broker.number, log_end_offset=10, last_fetch_timestamp=10**12)
            for broker in self.brokers
        )
        quorum = partition(
            partition_index=0,
            error_code=0,
            leader_id=1,
            leader_epoch=2,
            high_watermark=10,
            current_voters=[leader],
            observers=observers,
        )
        topics = [topic(topic_name="__cluster_metadata", partitions=[quorum])]
        return schema(error_code=0, topics=topics, nodes=[])


REQUESTS = (
    "ApiVersions",
    "Metadata",
    "DescribeCluster",
    "DescribeTopicPartitions",
    "DescribeConfigs",
    "DescribeAcls",
    "DescribeClientQuotas",
    "ListPartitionReassignments",
    "ListGroups",
    "DescribeLogDirs",
    "DescribeQuorum",
)


type ClusterFactory = Callable[..., FakeCluster]


@contextlib.contextmanager
def cluster_factory() -> Iterator[ClusterFactory]:
    """Yield a function that creates a `FakeCluster`, and close all its clusters on exit."""
    with contextlib.ExitStack() as stack:
        yield lambda *args, **kwargs: stack.enter_context(
            contextlib.closing(FakeCluster(*args, **kwargs))
        )


def _snake_case(name: str) -> str:
    return "".join(f"_{letter.lower()}" if letter.isupper() else letter for letter in name)[1:]


class _Broker:
    """A fake broker that listens on one port and serves each connection in a thread."""

    def __init__(self, cluster: FakeCluster, number: int) -> None:
        self.cluster = cluster
        self.number = number
        self._server = socket.create_server(("127.0.0.1", 0))
        self.port: int = self._server.getsockname()[1]
        self._connections: list[socket.socket] = []
        self._closing = threading.Event()
        threading.Thread(target=self._accept, daemon=True).start()

    def close(self) -> None:
        """Close all sockets immediately, even during a request."""
        self._closing.set()
        for open_socket in [self._server, *self._connections]:
            with contextlib.suppress(OSError):
                open_socket.shutdown(socket.SHUT_RDWR)
            open_socket.close()

    def _accept(self) -> None:
        while not self._closing.is_set():
            try:
                connection, _ = self._server.accept()
            except OSError:
                return
            self._connections.append(connection)
            threading.Thread(target=self._serve, args=(connection,), daemon=True).start()

    def _serve(self, connection: socket.socket) -> None:
        with contextlib.suppress(OSError), connection:
            for data in _frames(connection):
                if not self._answer(connection, data):
                    return

    def _answer(self, connection: socket.socket, data: bytes) -> bool:
        """Respond to one request, and return whether the connection stays open."""
        key, version = int.from_bytes(data[:2], "big"), int.from_bytes(data[2:4], "big")
        name, request_class = REQUESTS_BY_API_KEY[key]
        request = request_class.decode(data, version=version, header=True)
        answer = self.cluster.answer(self.number, name, request)
        if isinstance(answer, str):
            return self._misbehave(connection, answer)
        if isinstance(answer, bytes):
            answer = request.header.correlation_id.to_bytes(4, "big") + answer
            connection.sendall(len(answer).to_bytes(4, "big") + answer)
            return True
        answer.API_VERSION = version
        answer.with_header(correlation_id=request.header.correlation_id)
        connection.sendall(answer.encode(header=True, framed=True))
        return True

    def _misbehave(self, connection: socket.socket, misbehaviour: str) -> bool:
        if misbehaviour == HANG:
            self._closing.wait(60)
        elif misbehaviour == DIE:
            self.close()
        elif misbehaviour == GARBAGE:
            connection.sendall(b"HTTP/1.1 400 Bad Request\r\n\r\n" * 3)
        return misbehaviour == GARBAGE


def _frames(connection: socket.socket) -> Iterator[bytes]:
    while True:
        size_prefix = _receive_exactly(connection, 4)
        if size_prefix is None:
            return
        body = _receive_exactly(connection, int.from_bytes(size_prefix, "big"))
        if body is None:
            return
        yield body


def _receive_exactly(connection: socket.socket, length: int) -> bytes | None:
    data = b""
    while len(data) < length:
        if length > 1 << 20:
            return None
        chunk = connection.recv(length - len(data))
        if not chunk:
            return None
        data += chunk
    return data
