"""What a running broker tells of records that go too early, or never."""

from __future__ import annotations

from contextlib import suppress
from pathlib import Path

from confluent_kafka import OFFSET_BEGINNING, Consumer, Producer, TopicPartition
from confluent_kafka.admin import NewTopic
from harness import looking, shapes
from harness.cluster import SECONDS, Cluster, wait_until
from harness.consuming import member, produce
from harness.installation import Kafka

MEBIBYTE = 1 << 20
IN_2100 = 4_102_444_800_000
METADATA = "x" * 4000  # makes a segment of 1 MiB of about 260 committed offsets
_UNCLEANABLE = "kafka.log:type=LogCleanerManager,name=uncleanable-partitions-count"
SETTINGS = {
    "offsets.topic.segment.bytes": str(MEBIBYTE),
    "log.cleaner.backoff.ms": "200",
    "log.retention.check.interval.ms": "200",
    "log.initial.task.delay.ms": "200",
}
EXPECTED = {
    ("log-cleaner-stopped", "broker 1"),
    ("consumer-group-losing-records", "group billing"),
    ("record-from-the-future", "topic clicks"),
    ("state-topic-expires", "topic _schemas"),
}


def test_premature_and_missing_expiry_are_reported(newest: Kafka, tmp_path: Path) -> None:
    with shapes.one_node(newest, tmp_path, SETTINGS) as cluster:
        short = {"segment.bytes": str(MEBIBYTE), "retention.bytes": str(2 * MEBIBYTE)}
        anytime = {"message.timestamp.after.max.ms": str(2**63 - 1)}
        cluster.make_topics(
            NewTopic("orders", 1, 1, config=short),
            NewTopic("clicks", 1, 1, config=anytime),
            NewTopic("_schemas", 1, 1, config={"cleanup.policy": "delete"}),
        )
        produce(cluster, "orders", 10_000, size=1000)
        wait_until(lambda: start_of(cluster, "orders") > 0, "old records are deleted")
        produced_in_2100(cluster, "clicks")
        for group, topic in (("billing", "orders"), ("reports", "clicks")):
            member(cluster, group, "consumer", topic).close()
        stop_compaction(cluster)

        report = looking.judge(looking.take(cluster.settings))

    found = {(finding.rule.id, finding.subject) for finding in report.active}
    assert found >= EXPECTED
    assert ("consumer-group-losing-records", "group reports") not in found


def stop_compaction(cluster: Cluster) -> None:
    """Damage what is compacted of the committed offsets, and commit many more."""
    partition = cluster.nodes[1].directory / "data" / "__consumer_offsets-0"
    cluster.make_topics(NewTopic("parts", 100, 1))
    consumer = member(cluster, "archive", "consumer", "clicks")

    def commit(times: int) -> None:
        for _ in range(times):
            offsets = [TopicPartition("parts", part, 0, METADATA) for part in range(100)]
            consumer.commit(offsets=offsets, asynchronous=False)

    def is_compacted() -> bool:
        return (partition.parent / "cleaner-offset-checkpoint").exists()

    def has_given_up() -> bool:
        # The broker replaces the segment whenever it compacts, and the damage with it.
        with suppress(FileNotFoundError), (partition / f"{0:020}.log").open("r+b") as segment:
            segment.seek(8)
            segment.write((1).to_bytes(4, "big"))  # the size of the first batch
        commit(6)
        directory = f'logDirectory="{partition.parent}"'
        host = cluster.nodes[1].host
        assert host is not None
        return host.number(f"{_UNCLEANABLE},{directory}") > 0

    commit(6)
    wait_until(is_compacted, "the offsets are compacted")
    wait_until(has_given_up, "the damaged offsets are no longer compacted")
    commit(40)
    consumer.close()


def start_of(cluster: Cluster, topic: str) -> int:
    """The oldest offset that is left in the first partition."""
    consumer = Consumer({**cluster.settings, "group.id": "none"})
    start, _ = consumer.get_watermark_offsets(TopicPartition(topic, 0, OFFSET_BEGINNING), SECONDS)
    consumer.close()
    return int(start)


def produced_in_2100(cluster: Cluster, topic: str) -> None:
    """A record of a producer whose clock is wrong."""
    producer = Producer(cluster.settings)
    producer.produce(topic, b"x", timestamp=IN_2100)
    assert producer.flush(SECONDS) == 0
