"""A real cluster of many topics: three brokers in three racks, with ACLs and consumer groups.

It runs on loopback with the tests' harness (`tests/kafka/harness`).
"""

import sys
import time
from collections.abc import Iterator, Sequence
from concurrent.futures import Future
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Any, NamedTuple

HERE = Path(__file__).resolve().parent
sys.path.insert(0, str(HERE.parent / "tests" / "kafka"))
sys.path.insert(0, str(HERE.parent / "tests" / "support"))

from confluent_kafka import Consumer, KafkaException, TopicPartition  # noqa: E402
from confluent_kafka.admin import AclOperation, NewTopic, ResourcePatternType, ResourceType  # noqa: E402
from harness import topologies  # noqa: E402
from harness.acls import allow  # noqa: E402
from harness.cluster import Cluster  # noqa: E402
from harness.installation import Kafka  # noqa: E402

TIMEOUT = 120
TOPICS_PER_REQUEST = 100
SETTINGS = {
    "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
    "super.users": "User:ANONYMOUS",
    "default.replication.factor": "3",
    "min.insync.replicas": "2",
    "auto.create.topics.enable": "false",
    "broker.session.timeout.ms": "60000",
}


class Size(NamedTuple):
    """The numbers of objects in the cluster; every `unsafe_every`-th topic has a min ISR of 1."""

    topics: int = 2000
    partitions: int = 10_000
    acls: int = 200
    groups: int = 100
    offsets: int = 50  # of each group
    unsafe_every: int = 40


@dataclass(frozen=True)
class LargeHeapKafka(Kafka):
    """Kafka with enough heap for ten thousand replicas."""

    def command(self, main: str, *options: str) -> list[str]:
        return super().command(main, "-Xmx1g", *options)


@contextmanager
def running(kafka: Kafka, directory: Path, size: Size) -> Iterator[Cluster]:
    """Run the cluster with its topics, consumer groups and ACLs."""
    large_kafka = LargeHeapKafka(kafka.release, kafka.java, kafka.jars, kafka.archive)
    with topologies.three_racks(large_kafka, directory, SETTINGS) as cluster:
        _create_topics(cluster, size, range(TOPICS_PER_REQUEST))
        _create_groups(cluster, size, range(1))  # This creates __consumer_offsets.
        _create_topics(cluster, size, range(TOPICS_PER_REQUEST, size.topics))
        _create_groups(cluster, size, range(1, size.groups))
        _create_acls(cluster, size)
        _wait_until_ready(cluster, size)
        yield cluster


def _topic(number: int) -> str:
    return f"team-{number % 40:02}.events-{number:04}"


def _create_topics(cluster: Cluster, size: Size, numbers: range) -> None:
    per_topic, remainder = divmod(size.partitions, size.topics)
    topics = []
    for number in numbers[: size.topics]:
        config = {"retention.ms": "86400000"} if number % 3 == 0 else {}
        if number % size.unsafe_every == 0:
            config["min.insync.replicas"] = "1"
        topics.append(NewTopic(_topic(number), per_topic + (number < remainder), 3, config=config))
    for index in range(0, len(topics), TOPICS_PER_REQUEST):
        batch = topics[index : index + TOPICS_PER_REQUEST]
        _wait_for_all(
            cluster.admin.create_topics(
                batch, operation_timeout=TIMEOUT, request_timeout=TIMEOUT
            ).values()
        )


def _create_acls(cluster: Cluster, size: Size) -> None:
    acls = [
        allow(
            f"User:application-{number:03}",
            AclOperation.WRITE if number % 2 else AclOperation.READ,
            ResourceType.TOPIC,
            f"team-{number % 40:02}.",
            ResourcePatternType.PREFIXED,
        )
        for number in range(size.acls)
    ]
    _wait_for_all(cluster.admin.create_acls(acls, request_timeout=TIMEOUT).values())


def _create_groups(cluster: Cluster, size: Size, numbers: range) -> None:
    per_topic = size.partitions // size.topics
    topic_count = size.topics if numbers.start else min(size.topics, TOPICS_PER_REQUEST)
    for number in numbers:
        partitions = [
            TopicPartition(
                _topic((number * 7 + index // per_topic) % topic_count), index % per_topic, 0
            )
            for index in range(size.offsets)
        ]
        consumer = Consumer({**cluster.client_config, "group.id": f"application-{number:03}"})
        _commit(consumer, partitions)
        consumer.close()


def _commit(consumer: Consumer, offsets: list[TopicPartition]) -> None:
    """Commit offsets, retrying while Kafka creates __consumer_offsets."""
    deadline = time.monotonic() + TIMEOUT
    while True:
        try:
            consumer.commit(offsets=offsets, asynchronous=False)
            return
        except KafkaException:
            if time.monotonic() > deadline:
                raise
            time.sleep(0.5)


def _wait_until_ready(cluster: Cluster, size: Size) -> None:
    """Wait until every broker knows all topics and ACLs, and all replicas are in sync."""
    deadline = time.monotonic() + TIMEOUT
    while not _is_ready(cluster, size):
        if time.monotonic() > deadline:
            raise SystemExit(f"the cluster was not ready within {TIMEOUT} s")
        time.sleep(1)
    cluster.wait_for_metadata()


def _is_ready(cluster: Cluster, size: Size) -> bool:
    topics = cluster.admin.list_topics(timeout=TIMEOUT).topics.values()
    partitions = [partition for topic in topics for partition in topic.partitions.values()]
    in_sync = all(len(partition.isrs) == len(partition.replicas) for partition in partitions)
    has_acls = len(cluster.acls()) == size.acls
    return in_sync and len(partitions) >= size.partitions and has_acls


def _wait_for_all(futures: Sequence[Future[Any]] | Any) -> None:
    for future in futures:
        future.result(timeout=TIMEOUT + 10)
