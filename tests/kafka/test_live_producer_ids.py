"""A running broker tells how many producers it remembers."""

from __future__ import annotations

import time
from pathlib import Path

from confluent_kafka.admin import NewTopic
from harness import looking, shapes
from harness.cluster import SECONDS, Cluster
from harness.consuming import produce
from harness.installation import Kafka
from kafka.protocol.producer import ProduceRequest
from kafka.record.default_records import DefaultRecordBatchBuilder

from kafkalint.readers.live.client.single_connection import Address, BrokerConnection

PARTITIONS, PRODUCERS = 100, 100_000


def test_a_producer_for_each_record_is_found(newest: Kafka, tmp_path: Path) -> None:
    with shapes.one_node(newest, tmp_path, {}) as cluster:
        cluster.make_topics(NewTopic("clicks", PARTITIONS, 1), NewTopic("orders", 1, 1))
        produce(cluster, "orders", 100)
        produce(cluster, "clicks", PARTITIONS, partitions=PARTITIONS)  # each has its leader then
        produce_with_new_ids(cluster, "clicks")

        snapshot = looking.take(cluster.settings)

    counts = {topic.name: topic.producer_ids for topic in snapshot.topics or ()}
    assert counts["clicks"] == PRODUCERS
    findings = looking.judge(snapshot).active
    subjects = [each.subject for each in findings if each.rule.id == "producer-ids-accumulating"]
    assert subjects == ["topic clicks"]


def produce_with_new_ids(cluster: Cluster, topic: str) -> None:
    """The records of producers that write once; real ones would take an hour to start."""
    data = ProduceRequest.TopicProduceData
    address = Address.of(cluster.settings["bootstrap.servers"])
    with BrokerConnection(address, SECONDS, None, "functions") as connection:
        for first in range(0, PRODUCERS, PARTITIONS):
            batches = [
                data.PartitionProduceData(index=index, records=first_batch(first + index))
                for index in range(PARTITIONS)
            ]
            topics = [data(name=topic, partition_data=batches)]
            request = ProduceRequest(acks=-1, timeout_ms=60_000, topic_data=topics, version=9)
            connection.allow(SECONDS)
            (answer,) = connection.fetch(request).responses
            assert not any(each.error_code for each in answer.partition_responses)


def first_batch(producer_id: int) -> bytes:
    builder = DefaultRecordBatchBuilder(2, 0, False, producer_id, 0, 0, 1024)
    builder.append(0, int(time.time() * 1000), None, b"x", [])
    return bytes(builder.build())
