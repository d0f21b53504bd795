"""The idempotent and transactional producers whose state the brokers keep in memory."""

from __future__ import annotations

from collections import defaultdict
from typing import Any

from kafka.protocol.admin import DescribeProducersRequest

from kafkalint.readers.live.read_only_client import Reader
from kafkalint.readers.live.refused_calls import combined_refusal
from kafkalint.readers.live.snapshot import Snapshot, Topic


def fetch_counts(reader: Reader, cluster: Snapshot, listing: Snapshot) -> Snapshot:
    """Count the distinct producer IDs of each topic (since Kafka 2.8).

    DescribeProducers needs Read on the topic, which an audit does not require. Other topics are
    not asked about, since each refusal would be a line in the brokers' authorizer log.
    """
    if not reader.speaks("DescribeProducers"):
        return Snapshot()
    led = defaultdict[int, dict[str, list[int]]](dict)
    for topic in listing.topics or ():
        for partition in topic.partitions if topic.readable else ():
            if partition.leader in reader.brokers:
                led[partition.leader].setdefault(topic.name, []).append(partition.id)
    requests = [(leader, _request(partitions)) for leader, partitions in led.items()]
    ids = defaultdict[str, set[int]](set)
    failed = []
    for (leader, _), answer in zip(requests, reader.fetch_all(requests), strict=True):
        if isinstance(answer, BaseException):
            failed.append((f"broker {leader}", answer))
            continue
        for topic in (result for result in answer.topics if result.name in led[leader]):
            for partition in topic.partitions:  # one whose leader has just moved lists none
                ids[topic.name].update(state.producer_id for state in partition.active_producers)
    return Snapshot(
        topics=tuple(Topic(name, producer_ids=len(producers)) for name, producers in ids.items()),
        refusals=tuple(combined_refusal("DescribeProducers", f"{len(failed)} brokers", failed)),
    )


def _request(partitions: dict[str, list[int]]) -> Any:
    topic = DescribeProducersRequest.TopicRequest
    return DescribeProducersRequest(
        topics=[topic(name=name, partition_indexes=numbers) for name, numbers in partitions.items()]
    )
