"""A broker's bad response loses only that response's data, and the failure is reported.

The brokers are fakes, because real ones do not hang, send garbage or die on demand.
"""

import contextlib
import threading
from collections.abc import Callable
from copy import copy
from typing import Any

import kafka.errors as kafka_errors
import pytest
from fake_cluster import (
    CLOSE,
    CLUSTER_ID,
    DIE,
    GARBAGE,
    HANG,
    REQUESTS,
    ClusterFactory,
    FakeCluster,
    page,
    partition,
    response_class,
    topic,
)
from resource_usage import limited_steps

from kafkalint.network import cluster_reading, read_only_client
from kafkalint.network.client import connection_settings
from kafkalint.network.client.connection_settings import Sasl, Settings
from kafkalint.network.client.single_connection import BrokerConnection
from kafkalint.network.cluster_reading import UnreachableCluster, take
from kafkalint.network.credential_redaction import redact_snapshot
from kafkalint.readers.live.snapshot import Permission, Refusal, Snapshot

pytestmark = pytest.mark.conformance

CALL_TIMEOUT = 60.0  # seconds for one request; only a hanging request reaches it
TOTAL_TIMEOUT = 120.0  # seconds for the whole snapshot
SHORT_TIMEOUT = 0.5  # seconds for a request that hangs

SNAPSHOT_FIELDS = {
    "DescribeTopicPartitions": "topics",
    "DescribeAcls": "acls",
    "DescribeClientQuotas": "quotas",
    "ListPartitionReassignments": "reassignments",
    "ListGroups": "groups",
    "DescribeQuorum": "quorum",
}
"""The snapshot field that each Kafka request fills, by request name."""


def take_snapshot(cluster: FakeCluster) -> Snapshot:
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(read_only_client.Reader, "_exchange", exchange_with_short_timeout(cluster))
        return take(Settings(cluster.bootstrap), TOTAL_TIMEOUT, CALL_TIMEOUT)


def exchange_with_short_timeout(cluster: FakeCluster) -> Callable[..., Any]:
    """Return a replacement for `Reader._exchange` that gives hanging requests little time."""
    exchange = read_only_client.Reader._exchange
    broken = {cluster.bootstrap[number - 1] for number in cluster.broken}

    def hurried(self: read_only_client.Reader, wire: BrokerConnection, request: Any) -> Any:
        name = type(request).__name__.removesuffix("Request")
        if cluster.handlers.get(name) != HANG or str(wire.address) not in broken:
            return exchange(self, wire, request)
        reader = copy(self)
        reader._call_seconds = SHORT_TIMEOUT
        return exchange(reader, wire, request)

    return hurried


@pytest.fixture
def timeouts(monkeypatch: pytest.MonkeyPatch) -> list[float]:
    """Return a list that receives the seconds that each request is allowed."""
    allowed: list[float] = []
    allow = BrokerConnection.allow

    def record(wire: BrokerConnection, seconds: float) -> None:
        allowed.append(seconds)
        allow(wire, seconds)

    monkeypatch.setattr(BrokerConnection, "allow", record)
    return allowed


def failed_calls(snapshot: Snapshot) -> set[tuple[str, str]]:
    return {(refusal.scope, refusal.call) for refusal in snapshot.refusals}


def test_healthy_broker_returns_all_data(cluster: ClusterFactory) -> None:
    snapshot = take_snapshot(cluster(size=2))

    assert snapshot.complete
    assert snapshot.refusals == ()
    assert snapshot.cluster_id == CLUSTER_ID
    unknown = [name for name in SNAPSHOT_FIELDS.values() if getattr(snapshot, name) is None]
    assert unknown == []
    assert snapshot.brokers is not None
    assert all(broker.configs and broker.log_dirs for broker in snapshot.brokers)


@pytest.mark.parametrize("how", [GARBAGE, CLOSE])
@pytest.mark.parametrize("request_name", SNAPSHOT_FIELDS)
def test_bad_response_loses_only_one_fact(
    cluster: ClusterFactory, request_name: str, how: str
) -> None:
    snapshot = take_snapshot(cluster(handlers={request_name: how}))

    assert {call for _, call in failed_calls(snapshot)} == {request_name}
    assert [name for name in SNAPSHOT_FIELDS.values() if getattr(snapshot, name) is None] == [
        SNAPSHOT_FIELDS[request_name]
    ]


@pytest.mark.parametrize("request_name", ["DescribeAcls", "DescribeQuorum", "ListGroups"])
def test_unanswered_request_loses_only_one_fact(
    cluster: ClusterFactory, timeouts: list[float], request_name: str
) -> None:
    snapshot = take_snapshot(cluster(handlers={request_name: HANG}))

    assert {(r.call, r.kind) for r in snapshot.refusals} == {(request_name, "timeout")}
    assert snapshot.complete
    assert SHORT_TIMEOUT in timeouts


@pytest.mark.parametrize("how", [HANG, GARBAGE, CLOSE])
def test_failing_broker_loses_only_its_own_data(cluster: ClusterFactory, how: str) -> None:
    bad = dict.fromkeys(("DescribeConfigs", "DescribeLogDirs"), how)

    snapshot = take_snapshot(cluster(size=3, handlers=bad, broken=(2,)))

    assert snapshot.brokers is not None
    known = {b.id for b in snapshot.brokers if b.configs is not None and b.log_dirs is not None}
    assert known == {1, 3}
    assert ("broker 2", "DescribeConfigs") in failed_calls(snapshot)
    assert ("broker 2", "DescribeLogDirs") in failed_calls(snapshot)
    assert snapshot.acls == ()


@pytest.mark.parametrize("how", [HANG, CLOSE])
def test_cluster_wide_request_falls_back_to_another_broker(
    cluster: ClusterFactory, how: str
) -> None:
    snapshot = take_snapshot(cluster(size=3, handlers={"DescribeConfigs": how}, broken=(2,)))

    assert snapshot.topics
    assert all(topic.configs for topic in snapshot.topics)


def test_broker_crash_keeps_data_from_other_brokers(cluster: ClusterFactory) -> None:
    snapshot = take_snapshot(cluster(size=3, handlers={"DescribeConfigs": DIE}, broken=(3,)))

    assert snapshot.brokers is not None
    assert {broker.id for broker in snapshot.brokers} == {1, 2, 3}
    assert {broker.id for broker in snapshot.brokers if broker.configs} == {1, 2}
    assert {scope for scope, _ in failed_calls(snapshot)} <= {"broker 3", "cluster", "topic orders"}
    assert snapshot.topics is not None


@pytest.mark.parametrize("how", [HANG, GARBAGE, CLOSE])
def test_brokers_are_queried_without_cluster_description(cluster: ClusterFactory, how: str) -> None:
    snapshot = take_snapshot(cluster(size=2, handlers={"DescribeCluster": how}))

    assert failed_calls(snapshot) == {("cluster", "DescribeCluster")}
    assert snapshot.brokers is not None
    assert [bool(broker.configs) for broker in snapshot.brokers] == [True, True]


@pytest.mark.parametrize("how", [HANG, GARBAGE, CLOSE, DIE])
def test_total_failure_gives_an_error_instead_of_a_report(
    cluster: ClusterFactory, how: str
) -> None:
    with pytest.raises(UnreachableCluster, match=r"127\.0\.0\.1:\d+") as raised:
        take_snapshot(cluster(handlers={"Metadata": how}))

    assert raised.value.exit_status == 3
    assert str(cluster_reading.LATE) not in str(raised.value)


def test_broker_error_text_is_truncated(cluster: ClusterFactory) -> None:
    offered = [f"M{number}" for number in range(10_000)]
    answer = response_class("SaslHandshake")(error_code=33, mechanisms=offered)

    with pytest.raises(UnreachableCluster, match="requires a login") as raised:
        take_snapshot(cluster(handlers={"Metadata": CLOSE, "SaslHandshake": lambda _: answer}))

    assert len(str(raised.value)) < 3000


def test_malformed_response_does_not_hide_the_cluster(cluster: ClusterFactory) -> None:
    fakes = cluster(2, handlers={"Metadata": lambda _: bytes(1000)}, broken=(2,))
    with pytest.raises(UnreachableCluster, match="does not speak the Kafka protocol"):
        take(Settings(bootstrap=(fakes.bootstrap[1],)), TOTAL_TIMEOUT, CALL_TIMEOUT)
    assert take_snapshot(fakes).brokers


def test_denial_reports_required_permission(cluster: ClusterFactory) -> None:
    denied = kafka_errors.ClusterAuthorizationFailedError

    def deny(_: Any) -> Any:
        return response_class("DescribeClientQuotas")(
            error_code=denied.errno, error_message="Request(… the whole of it …)", entries=None
        )

    snapshot = take_snapshot(cluster(handlers={"DescribeClientQuotas": deny}))

    assert snapshot.quotas is None
    assert snapshot.refusals == (
        Refusal(
            "DescribeClientQuotas",
            "cluster",
            "permission",
            "CLUSTER_AUTHORIZATION_FAILED",
            "DescribeConfigs on the cluster",
            permission=Permission("DescribeConfigs", "cluster"),
        ),
    )


@pytest.mark.parametrize(
    ("request_name", "field", "needs"),
    [
        ("DescribeClientQuotas", "quotas", "Kafka 2.6"),
        ("ListPartitionReassignments", "reassignments", "Kafka 2.4"),
    ],
)
def test_unsupported_api_reports_required_version(
    cluster: ClusterFactory, request_name: str, field: str, needs: str
) -> None:
    snapshot = take_snapshot(cluster(versions={request_name: None}))

    assert getattr(snapshot, field) is None
    failures = [(r.call, r.kind, r.needs) for r in snapshot.refusals]
    assert failures == [(request_name, "version", needs)]


@pytest.mark.parametrize("versions", [(0, 0), (0, 1), None])
def test_cluster_description_falls_back_for_old_brokers(
    cluster: ClusterFactory, versions: tuple[int, int] | None
) -> None:
    snapshot = take_snapshot(cluster(size=2, versions={"DescribeCluster": versions}))

    assert (snapshot.cluster_id, snapshot.controller_id) == (CLUSTER_ID, 1)
    assert [(broker.id, broker.fenced) for broker in snapshot.brokers or ()] == [
        (1, None),
        (2, None),
    ]


def test_topic_description_falls_back_for_old_brokers(cluster: ClusterFactory) -> None:
    kind = response_class("Metadata")
    topic = kind.MetadataResponseTopic
    partition = topic.MetadataResponsePartition

    def metadata(request: Any) -> Any:
        answer = fake._metadata(request)
        if request.topics is None:
            partition_response = partition(
                error_code=0,
                partition_index=0,
                leader_id=1,
                replica_nodes=[1, 2],
                isr_nodes=[1],
                offline_replicas=[2],
            )
            answer.topics = [
                topic(error_code=0, name="a", is_internal=False, partitions=[partition_response])
            ]
        return answer

    versions = {"DescribeTopicPartitions": None, "Metadata": (0, 9), "DescribeQuorum": None}
    fake = cluster(handlers={"Metadata": metadata}, versions=versions)

    snapshot = take_snapshot(fake)

    assert snapshot.topics is not None
    (found,) = snapshot.topics
    assert (found.partitions[0].isr, found.partitions[0].offline) == ((1,), (2,))
    assert found.partitions[0].elr is None
    assert snapshot.quorum is None
    assert snapshot.refusals == ()


def test_collection_respects_its_deadline(cluster: ClusterFactory, timeouts: list[float]) -> None:
    silent = {name: HANG for name in REQUESTS if name not in ("ApiVersions", "Metadata")}

    snapshot = take(Settings(cluster(size=2, handlers=silent).bootstrap), 8, CALL_TIMEOUT)

    assert max(timeouts) <= 8
    assert snapshot.topics is None
    assert {refusal.kind for refusal in snapshot.refusals} == {"timeout"}


def test_time_limit_holds_for_the_second_connection(
    cluster: ClusterFactory, monkeypatch: pytest.MonkeyPatch
) -> None:
    released = threading.Event()
    monkeypatch.setattr(cluster_reading, "Reader", lambda *_: released.wait(TOTAL_TIMEOUT))

    with contextlib.suppress(UnreachableCluster):  # The first connection may time out too.
        snapshot = take(Settings(cluster().bootstrap), 1, CALL_TIMEOUT)
        assert [(each.call, each.error) for each in snapshot.refusals] == [
            ("connection", str(cluster_reading.LATE))
        ]

    assert not released.is_set()
    released.set()


def test_only_hosts_of_the_metadata_are_probed(
    cluster: ClusterFactory, monkeypatch: pytest.MonkeyPatch
) -> None:
    kind = response_class("DescribeCluster")
    others = [
        kind.DescribeClusterBroker(broker_id=1, host=f"127.0.7.{number}", port=22, rack=None)
        for number in range(150)
    ]
    answer = {"cluster_id": CLUSTER_ID, "controller_id": 1, "authorized_operations": {7, 8}}
    describe = {"DescribeCluster": lambda _: kind(endpoint_type=1, brokers=others, **answer)}
    hosts = list[str]()

    def probe(brokers: Any, *_: Any, **__: Any) -> Snapshot:
        hosts.extend(each.host for each in brokers)
        return Snapshot()

    monkeypatch.setattr(cluster_reading.probing, "probe", probe)

    take_snapshot(cluster(handlers=describe))

    assert hosts == ["127.0.0.1"]


def test_memory_is_limited(cluster: ClusterFactory, monkeypatch: pytest.MonkeyPatch) -> None:
    greedy = cluster_reading.Task("quotas", "DescribeClientQuotas", lambda *_: bytearray(7 << 30))
    monkeypatch.setattr(cluster_reading, "_TASKS", (greedy,))

    snapshot = take(Settings(cluster().bootstrap), TOTAL_TIMEOUT, CALL_TIMEOUT, probe=False)

    assert [(r.call, r.error) for r in snapshot.refusals] == [
        ("DescribeClientQuotas", "unreadable response (MemoryError)")
    ]


def test_cluster_that_describes_too_much_is_cut_off(
    cluster: ClusterFactory, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(read_only_client, "MAX_BYTES", 100)

    snapshot = take_snapshot(cluster())

    assert any("describes more than" in refusal.error for refusal in snapshot.refusals)


def test_unnamed_group_loses_only_groups_of_its_broker(cluster: ClusterFactory) -> None:
    kind = response_class("ListGroups")

    def publish(_: Any) -> Any:
        named = {"protocol_type": "", "group_state": "Stable", "group_type": "classic"}
        return kind(error_code=0, groups=[kind.ListedGroup(group_id=None, **named)])

    snapshot = take_snapshot(cluster(size=3, handlers={"ListGroups": publish}, broken=(2,)))

    assert failed_calls(snapshot) == {("broker 2", "ListGroups")}


def test_unnamed_topic_loses_only_topics(cluster: ClusterFactory) -> None:
    nameless = page(topic("orders", partition(0)), topic(None, partition(0)))

    snapshot = take_snapshot(cluster(handlers={"DescribeTopicPartitions": lambda _: nameless}))

    assert failed_calls(snapshot) == {("cluster", "Metadata")}
    assert snapshot.groups == ()


def test_broker_of_another_cluster_is_not_queried(cluster: ClusterFactory) -> None:
    """A hostile cluster could advertise another cluster's brokers to make kafkalint read them."""
    other, kind = cluster(), response_class("Metadata")
    other.handlers["Metadata"] = lambda _: kind(cluster_id="other", controller_id=1)

    def metadata(request: Any) -> Any:
        answer = hostile._metadata(request)
        port = other.brokers[0].port
        answer.brokers.append(
            kind.MetadataResponseBroker(node_id=2, host="127.0.0.1", port=port, rack=None)
        )
        return answer

    closing = dict.fromkeys(("DescribeCluster", "DescribeTopicPartitions"), CLOSE)
    hostile = cluster(handlers={"Metadata": metadata, **closing})

    snapshot = take(Settings(hostile.bootstrap), TOTAL_TIMEOUT, CALL_TIMEOUT)

    assert {name for _, name in other.requests} == {"ApiVersions", "Metadata"}
    assert any("another cluster" in refusal.error for refusal in snapshot.refusals)


def enable_sasl_plain(fake: FakeCluster, password: str, code: int = 0) -> Settings:
    """Enable SASL/PLAIN on the fake cluster, and return client settings with the password.

    With an error `code`, the broker rejects the client and echoes the password in its error.
    """
    fake.versions |= {"SaslHandshake": (0, 1), "SaslAuthenticate": (0, 2)}
    fake.handlers["SaslHandshake"] = lambda _: response_class("SaslHandshake")(mechanisms=["PLAIN"])
    fake.handlers["SaslAuthenticate"] = lambda _: response_class("SaslAuthenticate")(
        error_code=code, error_message=f"not {password}" if code else None, auth_bytes=b""
    )
    return Settings(fake.bootstrap, sasl=Sasl("PLAIN", "admin", password), hidden=("changeit",))


@pytest.mark.parametrize("name", ["of-Xk39fLq2Zr", "of-XK39FLQ2ZR"])
def test_password_that_a_broker_repeats_as_a_name_is_hidden(
    cluster: ClusterFactory, name: str
) -> None:
    topics = page(topic(name, partition(0)))
    fake = cluster(handlers={"DescribeTopicPartitions": lambda _: topics})

    snapshot = take(enable_sasl_plain(fake, "Xk39fLq2Zr"), TOTAL_TIMEOUT, CALL_TIMEOUT, probe=False)

    assert [each.name for each in snapshot.topics or ()] == ["of-‹hidden›"]


def test_redaction_stays_fast_after_many_authentications(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    settings = Settings(("kafka:9092",))
    refusals = (Refusal("Connect", f"group Xk39fLq2Zr-{n}", "timeout", "") for n in range(5000))
    monkeypatch.setattr(connection_settings, "SENT_CREDENTIALS", ["Xk39fLq2Zr"] * 5000)

    with limited_steps(500_000):
        hidden = redact_snapshot(Snapshot(refusals=tuple(refusals)), settings)

    assert "Xk39fLq2Zr" not in repr(hidden)


@pytest.mark.parametrize("password", ["Xk3##a[9fLq2Zr", "changeit-9fLq2Zr"])
def test_no_part_of_a_password_is_left_in_an_error(cluster: ClusterFactory, password: str) -> None:
    with pytest.raises(UnreachableCluster, match="not ‹hidden›") as refused:
        take(enable_sasl_plain(cluster(), password, code=58), TOTAL_TIMEOUT, CALL_TIMEOUT)

    assert "9fLq2Zr" not in str(refused.value)


def test_wrong_response_length_loses_only_one_fact(cluster: ClusterFactory) -> None:
    """If an 8-byte response claims two million topics, only that request fails.

    The bytes encode an empty list of tagged fields, the throttle time and the array's length.
    """
    answer = bytes(5) + b"\x81\x89\x7a"

    snapshot = take_snapshot(cluster(handlers={"DescribeTopicPartitions": lambda _: answer}))

    assert {call for _, call in failed_calls(snapshot)} == {"DescribeTopicPartitions"}
    assert snapshot.topics is None


def test_pages_that_do_not_advance_end(cluster: ClusterFactory) -> None:
    def publish(_: Any) -> Any:
        return page(topic("a", partition(0)), next_cursor=("a", 1))

    fake = cluster(handlers={"DescribeTopicPartitions": publish})

    snapshot = take_snapshot(fake)

    assert [(r.call, r.kind) for r in snapshot.refusals] == [("DescribeTopicPartitions", "error")]
    assert len([name for _, name in fake.requests if name == "DescribeTopicPartitions"]) < 5


def test_only_read_requests_are_sent(cluster: ClusterFactory) -> None:
    fake = cluster(size=2)

    take_snapshot(fake)

    assert {name for _, name in fake.requests} <= {*REQUESTS, "SaslHandshake"}


def test_transient_error_is_distinguished_from_persistent_error(cluster: ClusterFactory) -> None:
    """NOT_CONTROLLER is recorded as "unavailable", since it ends with the controller election."""
    passing = kafka_errors.NotControllerError.errno
    kind = response_class("ListPartitionReassignments")
    answer = kind(error_code=passing, error_message=None, topics=[])

    snapshot = take_snapshot(cluster(handlers={"ListPartitionReassignments": lambda _: answer}))

    failures = [(each.kind, each.error) for each in snapshot.refusals]
    assert failures == [("unavailable", "NOT_CONTROLLER")]
