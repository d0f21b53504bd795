"""kafkalint predicts how a configuration change affects the clients of real Kafka.

The tests predict each change's effect from the previous files (`check --since`) and from the
running cluster (`live --against`), and then apply the change while clients produce and consume.
"""

import json
from collections.abc import Iterator, Mapping
from contextlib import chdir
from functools import cache
from pathlib import Path
from tempfile import TemporaryDirectory
from uuid import uuid4

import pytest
from confluent_kafka import KafkaException
from confluent_kafka.admin import ConfigResource, NewPartitions, NewTopic
from harness import auditing, topologies
from harness.cluster import TIMEOUT, Cluster, describe_config, properties_text, wait_until
from harness.installation import Kafka
from harness.jvm import HarnessError
from harness.ports import free_port
from harness.workload import RECORD_BYTES, Workload, workload

from kafkalint import audit
from kafkalint.audit import examples
from kafkalint.cli import live
from kafkalint.core.problems import Effect
from kafkalint.engine.report import Report
from kafkalint.engine.rules.rule import Example, Rule

type Texts = Mapping[str, str]

BROKER, TOPIC = ConfigResource.Type.BROKER, ConfigResource.Type.TOPIC
PARTITIONS = 3
MIN_ISR = "min.insync.replicas"
AUTHORIZER = {"authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer"}
SETTINGS = {
    "auto.create.topics.enable": "false",
    "broker.heartbeat.interval.ms": "1000",
    "broker.session.timeout.ms": "4000",
    # Apply retention and compaction within a second.
    "log.roll.ms": "500",
    "log.cleaner.backoff.ms": "200",
    "log.retention.check.interval.ms": "200",
    "log.initial.task.delay.ms": "200",
}
OUTAGE_SECONDS = 3


@pytest.fixture
def topic() -> str:
    """Return a unique topic name, because a restarted broker can reuse a deleted topic's config."""
    return f"orders-{uuid4().hex}"


@pytest.fixture(scope="module")
def shared_node(newest_kafka: Kafka, directory: Path) -> Iterator[Cluster]:
    with topologies.one_node(newest_kafka, directory, SETTINGS) as cluster:
        yield cluster


@pytest.fixture
def cluster(shared_node: Cluster, topic: str) -> Iterator[Cluster]:
    """Yield a single node with an empty topic, and restore its properties afterwards."""
    node = shared_node.nodes[1]
    original = dict(node.properties)
    shared_node.create_topics(NewTopic(topic, PARTITIONS, 1))
    yield shared_node
    if node.properties != original:
        node.properties = original
        shared_node.restart(1)
    if topic in shared_node.admin.list_topics(timeout=TIMEOUT).topics:
        shared_node.delete_topic(topic)


@pytest.fixture(scope="module")
def shared_nodes(kafka: Kafka, directory: Path) -> Iterator[Cluster]:
    specs = [
        topologies.NodeSpec(1, "broker"),
        topologies.NodeSpec(2, "broker"),
        topologies.NodeSpec(9, "controller"),
    ]
    settings = SETTINGS | {"default.replication.factor": "2", MIN_ISR: "1"}
    with topologies.kraft(kafka, directory / kafka.release.version, specs, settings) as cluster:
        yield cluster


@pytest.fixture
def replicated(shared_nodes: Cluster, topic: str) -> Iterator[Cluster]:
    """Yield two brokers and a controller, with an empty topic on both brokers."""
    shared_nodes.create_topics(NewTopic(topic, PARTITIONS, 2))
    yield shared_nodes
    shared_nodes.delete_topic(topic)


def property_files(cluster: Cluster, changed: Texts) -> Texts:
    return {
        f"node-{node.id}.properties": properties_text({**node.properties, **changed})
        for node in cluster.nodes.values()
    }


def topic_file(name: str, config: Texts, partitions: int = PARTITIONS, replicas: int = 1) -> Texts:
    spec = json.dumps({"partitions": partitions, "replicas": replicas, "config": config})
    return {
        f"{name}.yaml": "apiVersion: kafka.strimzi.io/v1\nkind: KafkaTopic\n"
        f"metadata: {{name: {name}, labels: {{strimzi.io/cluster: shop}}}}\nspec: {spec}\n"
    }


@cache
def rules() -> tuple[Rule, ...]:
    return tuple(audit.load_rules(audit.Options(select=("changes",))))


def worst_effect(report: Report) -> Effect | None:
    assert not [notice for notice in report.notices if notice.kind in ("bug", "unreadable")]
    effects = {change.effect for change in report.changes}
    return next((effect for effect in Effect if effect in effects), None)


def compare_files(cluster: Cluster, before: Texts, after: Texts) -> Report:
    files = {examples.BEFORE + path: text for path, text in before.items()} | dict(after)
    example = Example("bad", files, kafka_version=cluster.kafka.release.minor)
    with TemporaryDirectory() as directory, chdir(directory):
        return examples.audit_example(example, rules())


def predict(cluster: Cluster, before: Texts, after: Texts) -> tuple[Effect | None, Effect | None]:
    """Return the worst effect that `check --since` predicts, and the worst from `live --against`.

    The second is None for a restart or an ignored setting, which `live` reports as drift.
    """
    snapshot = auditing.snapshot_of(cluster.client_config)
    with TemporaryDirectory() as directory, chdir(directory):
        for path, text in after.items():
            Path(path).write_text(text)
        report = live.audit_snapshot(snapshot, ["."], audit.Options(), rules())
    return worst_effect(compare_files(cluster, before, after)), worst_effect(report)


def predict_properties(cluster: Cluster, changed: Texts) -> tuple[Effect | None, Effect | None]:
    return predict(cluster, property_files(cluster, {}), property_files(cluster, changed))


def deploy(cluster: Cluster, changed: Texts) -> None:
    """Change the properties of all nodes in a rolling restart."""
    for node in cluster.nodes.values():
        cluster.wait_until_in_sync()
        node.properties |= changed
        cluster.restart(node.id)


def broker_settings(cluster: Cluster) -> dict[str, str]:
    cluster.wait_until_in_sync()
    config = describe_config(cluster.admin, BROKER, "1")
    return {key: entry.value for key, entry in config.items()}


def resize(cluster: Cluster, topic: str, partitions: int) -> None:
    cluster.admin.create_partitions([NewPartitions(topic, partitions)])[topic].result(TIMEOUT)
    cluster.wait_for_metadata()


def assert_clients_unaffected(clients: Workload) -> None:
    assert clients.makes_progress(), clients
    assert not clients.failures
    assert clients.count_lost_records() == 0


def wait_for_failure(clients: Workload, error: str) -> None:
    wait_until(lambda: error in clients.failures, f"writes fail: {error}", lambda: clients.failures)


def assert_clients_see(clients: Workload, effect: Effect | None) -> None:
    if effect is Effect.DELETES_DATA:
        wait_until(lambda: clients.count_lost_records() > 0, "acknowledged records are deleted")
    elif effect is Effect.STOPS_CLIENTS:
        wait_until(lambda: bool(clients.failures), "writes fail")
        assert not clients.makes_progress()
    else:
        assert_clients_unaffected(clients)


@pytest.mark.parametrize(
    ("key", "value", "effect"),
    [
        ("num.replica.fetchers", "1", None),  # the default
        ("log.retention.hours", "720", Effect.RESTARTS),
        ("log.retention.ms", "1000", Effect.DELETES_DATA),
        ("log.cleanup.policy", "compact", Effect.DELETES_DATA),
        ("message.max.bytes", str(RECORD_BYTES // 2), Effect.STOPS_CLIENTS),
    ],
)
def test_broker_setting(
    cluster: Cluster, topic: str, key: str, value: str, effect: Effect | None
) -> None:
    before = broker_settings(cluster)
    with workload(cluster, topic) as clients:
        predicted = predict_properties(cluster, {key: value})
        deploy(cluster, {key: value})
        assert_clients_see(clients, effect)
    assert (broker_settings(cluster) == before) is (effect is None)
    assert predicted == (effect, None if effect is Effect.RESTARTS else effect)


@pytest.mark.parametrize(
    ("key", "old", "new", "effect"),
    [
        ("retention.ms", "86400000", "604800000", None),
        ("retention.ms", "86400000", "1000", Effect.DELETES_DATA),
        ("retention.bytes", "-1", str(RECORD_BYTES), Effect.DELETES_DATA),
        ("cleanup.policy", "delete", "compact", Effect.DELETES_DATA),
        ("max.message.bytes", "1000000", str(RECORD_BYTES // 2), Effect.STOPS_CLIENTS),
    ],
)
def test_topic_setting(
    cluster: Cluster, topic: str, key: str, old: str, new: str, effect: Effect | None
) -> None:
    cluster.configure(TOPIC, topic, key, old)
    with workload(cluster, topic) as clients:
        predicted = predict(cluster, topic_file(topic, {key: old}), topic_file(topic, {key: new}))
        cluster.configure(TOPIC, topic, key, new)
        assert_clients_see(clients, effect)
    assert predicted == (effect, effect)


def test_added_partitions_cannot_be_removed(cluster: Cluster, topic: str) -> None:
    fewer, more = topic_file(topic, {}), topic_file(topic, {}, 2 * PARTITIONS)
    with workload(cluster, topic) as clients:
        growing = predict(cluster, fewer, more)
        resize(cluster, topic, 2 * PARTITIONS)
        shrinking = predict(cluster, more, fewer)
        with pytest.raises(KafkaException, match="INVALID_PARTITIONS"):
            resize(cluster, topic, PARTITIONS)
        assert_clients_unaffected(clients)
    assert growing == (Effect.IRREVERSIBLE,) * 2
    assert shrinking == (Effect.REFUSED,) * 2


def test_deleted_topic_loses_all_records(cluster: Cluster, topic: str) -> None:
    with workload(cluster, topic) as clients:
        cluster.delete_topic(topic)
    assert clients.count_lost_records() == len(clients.acknowledged) > 0
    before = {**topic_file(topic, {}), **topic_file("returns", {})}
    report = compare_files(cluster, before, {f"{topic}.yaml": ""})
    assert worst_effect(report) is Effect.DELETES_DATA


def test_moved_log_directory_loses_all_records(
    cluster: Cluster, topic: str, tmp_path: Path
) -> None:
    changed = {"log.dirs": str(tmp_path)}
    with workload(cluster, topic) as clients:
        predicted = predict_properties(cluster, changed)
        deploy(cluster, changed)
    assert clients.count_lost_records() == len(clients.acknowledged) > 0
    assert predicted == (Effect.DELETES_DATA,) * 2


def test_moved_listener_stops_clients_until_it_is_restored(cluster: Cluster, topic: str) -> None:
    node = cluster.nodes[1]
    listeners = node.properties["listeners"]
    changed = {"listeners": listeners.replace(f":{node.port},", f":{free_port()},")}
    with workload(cluster, topic) as clients:
        predicted = predict_properties(cluster, changed)
        deploy(cluster, changed)
        assert not clients.makes_progress(OUTAGE_SECONDS)
        node.properties["listeners"] = listeners
        cluster.restart(1)
        assert_clients_unaffected(clients)
    assert predicted == (Effect.STOPS_CLIENTS,) * 2


def test_authorizer_that_allows_everyone_only_restarts(cluster: Cluster, topic: str) -> None:
    changed = AUTHORIZER | {"allow.everyone.if.no.acl.found": "true"}
    report = compare_files(cluster, property_files(cluster, {}), property_files(cluster, changed))
    with workload(cluster, topic) as clients:
        _, live_effect = predict_properties(cluster, changed)
        deploy(cluster, changed)
        assert_clients_unaffected(clients)
    # Between revisions, every changed security setting is also listed for the reviewer.
    assert {change.effect for change in report.changes} == {Effect.RESTARTS, Effect.UNCHECKED}
    assert live_effect is None


def test_authorizer_without_acls_stops_clients(cluster: Cluster, topic: str) -> None:
    changed = AUTHORIZER | {"initial.broker.registration.timeout.ms": "2000"}
    with workload(cluster, topic) as clients:
        predicted = predict_properties(cluster, changed)
        with pytest.raises(HarnessError):  # the broker itself may not register
            deploy(cluster, changed)
        assert not clients.makes_progress(OUTAGE_SECONDS)
    assert "ClusterAuthorizationException" in (cluster.nodes[1].directory / "log").read_text()
    assert predicted == (Effect.STOPS_CLIENTS,) * 2


def test_topic_override_protects_records_from_shorter_broker_retention(
    cluster: Cluster, topic: str
) -> None:
    changed = {"log.retention.ms": "1000"}
    cluster.configure(TOPIC, topic, "retention.ms", "86400000")
    with workload(cluster, topic) as clients:
        predicted = predict_properties(cluster, changed)
        deploy(cluster, changed)
        cluster.wait_until_in_sync()
        cluster.create_topics(NewTopic("unprotected", 1, 1))
        with workload(cluster, "unprotected") as control:
            assert_clients_see(control, Effect.DELETES_DATA)
        cluster.delete_topic("unprotected")
        assert_clients_unaffected(clients)
    # Only the running cluster shows that no topic uses the brokers' default.
    assert predicted == (Effect.DELETES_DATA, None)


def test_static_min_isr_is_ignored_since_kafka_4_1(replicated: Cluster, topic: str) -> None:
    """With eligible leader replicas, the initial min ISR becomes an overriding dynamic default."""
    is_ignored = replicated.kafka.release.is_at_least("4.1")
    before, after = (property_files(replicated, {MIN_ISR: value}) for value in "12")
    with workload(replicated, topic, {} if is_ignored else {"retries": 0}) as clients:
        predicted = predict(replicated, before, after)
        deploy(replicated, {MIN_ISR: "2"})
        assert broker_settings(replicated)[MIN_ISR] == ("1" if is_ignored else "2")
        with replicated.stopped(2):
            if is_ignored:
                assert_clients_unaffected(clients)
            else:
                wait_for_failure(clients, "NOT_ENOUGH_REPLICAS")
    assert predicted[1] is (None if is_ignored else Effect.STOPS_CLIENTS)
    # Files do not show whether a cluster was upgraded from a version that still reads the value.
    effects = {change.effect for change in compare_files(replicated, before, after).changes}
    assert Effect.STOPS_CLIENTS in effects
    assert (Effect.REFUSED in effects) is is_ignored
