"""kafkalint reports records that a real broker deletes too early or never deletes."""

from contextlib import suppress
from pathlib import Path

from confluent_kafka import OFFSET_BEGINNING, Consumer, Producer, TopicPartition
from confluent_kafka.admin import NewTopic
from harness import auditing, topologies
from harness.cluster import TIMEOUT, Cluster, wait_until
from harness.consuming import join_group, produce
from harness.installation import Kafka

MEBIBYTE = 1 << 20
YEAR_2100_MS = 4_102_444_800_000
OFFSET_METADATA = "x" * 4000  # About 260 committed offsets then fill a segment of 1 MiB.
_UNCLEANABLE_BEAN = "kafka.log:type=LogCleanerManager,name=uncleanable-partitions-count"
SETTINGS = {
    "offsets.topic.segment.bytes": str(MEBIBYTE),
    "log.cleaner.backoff.ms": "200",
    "log.retention.check.interval.ms": "200",
    "log.initial.task.delay.ms": "200",
}
EXPECTED_FINDINGS = {
    ("log-cleaner-stopped", "broker 1"),
    ("consumer-group-losing-records", "group billing"),
    ("record-from-the-future", "topic clicks"),
    ("state-topic-expires", "topic _schemas"),
}


def test_premature_and_missing_expiry_are_reported(newest_kafka: Kafka, tmp_path: Path) -> None:
    with topologies.one_node(newest_kafka, tmp_path, SETTINGS) as cluster:
        small_retention = {"segment.bytes": str(MEBIBYTE), "retention.bytes": str(2 * MEBIBYTE)}
        any_timestamp = {"message.timestamp.after.max.ms": str(2**63 - 1)}
        cluster.create_topics(
            NewTopic("orders", 1, 1, config=small_retention),
            NewTopic("clicks", 1, 1, config=any_timestamp),
            NewTopic("_schemas", 1, 1, config={"cleanup.policy": "delete"}),
        )
        produce(cluster, "orders", 10_000, size=1000)
        wait_until(lambda: log_start_offset(cluster, "orders") > 0, "old records are deleted")
        produce_future_record(cluster, "clicks")
        for group, topic in (("billing", "orders"), ("reports", "clicks")):
            join_group(cluster, group, "consumer", topic).close()
        stop_compaction(cluster)

        findings = auditing.findings_of(cluster.client_config)

    assert findings >= EXPECTED_FINDINGS
    assert ("consumer-group-losing-records", "group reports") not in findings


def stop_compaction(cluster: Cluster) -> None:
    """Corrupt __consumer_offsets until the log cleaner gives up, then commit many more offsets."""
    partition = cluster.nodes[1].directory / "data" / "__consumer_offsets-0"
    cluster.create_topics(NewTopic("parts", 100, 1))
    consumer = join_group(cluster, "archive", "consumer", "clicks")

    def commit(times: int) -> None:
        for _ in range(times):
            offsets = [TopicPartition("parts", number, 0, OFFSET_METADATA) for number in range(100)]
            consumer.commit(offsets=offsets, asynchronous=False)

    def is_compacted() -> bool:
        return (partition.parent / "cleaner-offset-checkpoint").exists()

    def is_uncleanable() -> bool:
        # Each compaction replaces the segment, so it must be corrupted again.
        with suppress(FileNotFoundError), (partition / f"{0:020}.log").open("r+b") as segment:
            segment.seek(8)
            segment.write((1).to_bytes(4, "big"))  # the size of the first batch
        commit(6)
        directory = f'logDirectory="{partition.parent}"'
        return cluster.jvm_of(1).jmx_value(f"{_UNCLEANABLE_BEAN},{directory}") > 0

    commit(6)
    wait_until(is_compacted, "the offsets are compacted")
    wait_until(is_uncleanable, "the damaged offsets are no longer compacted")
    commit(40)
    consumer.close()


def log_start_offset(cluster: Cluster, topic: str) -> int:
    """Return the log start offset of the topic's first partition."""
    consumer = Consumer({**cluster.client_config, "group.id": "none"})
    start, _ = consumer.get_watermark_offsets(TopicPartition(topic, 0, OFFSET_BEGINNING), TIMEOUT)
    consumer.close()
    return int(start)


def produce_future_record(cluster: Cluster, topic: str) -> None:
    """Produce a record with a timestamp in the year 2100."""
    producer = Producer(cluster.client_config)
    producer.produce(topic, b"x", timestamp=YEAR_2100_MS)
    assert producer.flush(TIMEOUT) == 0
