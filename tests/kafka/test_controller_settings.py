"""kafkalint predicts whether Kafka takes a topic default from the broker's or controller's file.

The cluster has two brokers and a dedicated controller, and some settings are only in the brokers'
files. kafkalint's model of the three files must match how real topics behave.
"""

from collections.abc import Callable, Iterator
from dataclasses import replace
from pathlib import Path

import pytest
from confluent_kafka import ElectionType, KafkaException, Producer, TopicPartition
from confluent_kafka.admin import ConfigResource, NewTopic
from harness.auditing import parse_cluster
from harness.cluster import TIMEOUT, Cluster, describe_config, wait_until
from harness.installation import Kafka
from harness.pytest_support import add_to_summary
from harness.topologies import NodeSpec, kraft

from kafkalint.checks.durability import mismatched_on_controllers
from kafkalint.core.values import known
from kafkalint.model import Cluster as Model
from kafkalint.model import Topic
from kafkalint.model.facts import topics

BROKERS, CONTROLLER = (1, 2), 101
BROKER_ONLY_SETTINGS = {
    "min.insync.replicas": "2",
    "unclean.leader.election.enable": "true",
    "num.partitions": "7",
}
SHORT_SESSIONS = {"broker.session.timeout.ms": "3000", "broker.heartbeat.interval.ms": "500"}

type Partition = tuple[int, list[int]]  # the leader and the ISR


@pytest.fixture(scope="module")
def cluster(kafka: Kafka, directory: Path) -> Iterator[Cluster]:
    specs = [NodeSpec(node_id, "broker") for node_id in BROKERS] + [
        NodeSpec(CONTROLLER, "controller")
    ]
    node_settings = dict.fromkeys(BROKERS, BROKER_ONLY_SETTINGS)
    with kraft(
        kafka, directory / str(kafka.release), specs, SHORT_SESSIONS, node_settings
    ) as cluster:
        yield cluster
    add_to_summary(f"Kafka {kafka.release}: two brokers and a controller whose files differ")


@pytest.fixture(scope="module")
def model(cluster: Cluster) -> Model:
    """Return kafkalint's model of the nodes' files, plus a topic that overrides no setting."""
    parsed = parse_cluster((node.file for node in cluster.nodes.values()), cluster.kafka)
    return replace(parsed, declared_topics=(Topic("paid", parsed.anchor, replicas=known(2)),))


def declared_topic(model: Model) -> Topic:
    return topics.topics(model)[0]


def partitions(cluster: Cluster, name: str) -> list[Partition]:
    """Return the leader and the ISR of each partition, or none if the topic is unknown."""
    try:
        topic = cluster.admin.list_topics(timeout=10).topics.get(name)
    except KafkaException:  # No broker responds at the moment.
        return []
    return [(part.leader, part.isrs) for part in topic.partitions.values()] if topic else []


def wait_for_partitions(
    cluster: Cluster, name: str, condition: Callable[[list[Partition]], bool]
) -> None:
    """Wait until the topic's partitions satisfy a condition on every broker."""
    wait_until(
        lambda: condition(partitions(cluster, name)),
        f"{name} has the expected leaders and ISRs",
        lambda: partitions(cluster, name),
    )
    cluster.wait_for_metadata()


def test_created_topic_uses_controller_defaults(cluster: Cluster, model: Model) -> None:
    """A topic created without a partition count gets the controller's `num.partitions`."""
    cluster.create_topics(NewTopic("defaults"))
    assert len(partitions(cluster, "defaults")) == 1
    assert topics.partition_count(declared_topic(model)).data == 1
    assert set(mismatched_on_controllers(model).data) == BROKER_ONLY_SETTINGS.keys()


def test_auto_created_topic_uses_broker_defaults(cluster: Cluster, model: Model) -> None:
    """A broker auto-creates topics with its own `num.partitions`, not with the controller's."""
    producer = Producer({**cluster.client_config, "allow.auto.create.topics": True})
    producer.produce("auto-created", b"record")
    assert producer.flush(TIMEOUT) == 0
    wait_for_partitions(cluster, "auto-created", bool)
    default = next(topic for topic in topics.topics(model) if topic.kind == "default")
    assert len(partitions(cluster, "auto-created")) == topics.partition_count(default).data == 7


def test_min_insync_replicas(cluster: Cluster, model: Model) -> None:
    cluster.create_topics(NewTopic("payments", 1, 2))
    config = describe_config(cluster.admin, ConfigResource.Type.TOPIC, "payments")
    actual = int(config["min.insync.replicas"].value)
    predicted = topics.min_isr(declared_topic(model))
    if cluster.kafka.release.is_at_least("4.1"):
        assert actual == 1, "with eligible leader replicas, the controller's value applies"
        assert predicted.is_unknown, "the files do not show whether that feature is enabled"
    else:
        assert actual == predicted.data == 2


def test_unclean_election(cluster: Cluster, model: Model) -> None:
    """An out-of-sync replica becomes the leader only if the controller allows unclean elections."""
    first, second = BROKERS
    config = {"min.insync.replicas": "1"}
    cluster.create_topics(NewTopic("paid", 1, replica_assignment=[[first, second]], config=config))
    wait_for_partitions(cluster, "paid", lambda state: state == [(first, [first, second])])
    cluster.kill(second)
    wait_for_partitions(cluster, "paid", lambda state: state == [(first, [first])])
    producer = Producer({**cluster.client_config, "acks": "all"})
    producer.produce("paid", b"record", partition=0)
    assert producer.flush(TIMEOUT) == 0
    cluster.kill(first)
    cluster.start_nodes([second])
    wait_for_partitions(cluster, "paid", lambda state: bool(state) and state[0][0] != first)
    is_elected = partitions(cluster, "paid")[0][0] == second
    assert is_elected is topics.unclean_election(declared_topic(model)).data is False
    force_unclean_election(cluster, "paid")
    wait_for_partitions(cluster, "paid", lambda state: state == [(second, [second])])


def force_unclean_election(cluster: Cluster, name: str) -> None:
    """Trigger an unclean election, which an administrator can do regardless of the settings."""
    targets = [TopicPartition(name, 0)]
    future = cluster.admin.elect_leaders(ElectionType.UNCLEAN, targets)
    future.result(timeout=TIMEOUT)
