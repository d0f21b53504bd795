"""Produce records and join consumer groups, so that a cluster has groups to audit."""

from confluent_kafka import Consumer, Producer

from harness.cluster import TIMEOUT, Cluster, wait_until


def produce(cluster: Cluster, topic: str, records: int, partitions: int = 1, size: int = 0) -> None:
    """Write records of at least `size` bytes round-robin to the topic's first `partitions`."""
    producer = Producer(cluster.client_config)
    for number in range(records):
        producer.produce(
            topic, f"record {number}".ljust(size).encode(), partition=number % partitions
        )
    assert producer.flush(TIMEOUT) == 0, "not all records were delivered"


def join_group(
    cluster: Cluster, group: str, protocol: str, topic: str, records: int = 1
) -> Consumer:
    """Return a consumer that has read and committed `records` records. The caller closes it."""
    consumer = Consumer(
        {
            **cluster.client_config,
            "group.id": group,
            "group.protocol": protocol,
            "auto.offset.reset": "earliest",
            "enable.auto.commit": False,
        }
    )
    consumer.subscribe([topic])
    received: list[object] = []

    def has_enough_records() -> bool:
        messages = consumer.consume(records - len(received), timeout=0.1)
        received.extend(message for message in messages if not message.error())
        return len(received) >= records

    wait_until(has_enough_records, f"{group} reads {records} records", lambda: len(received))
    consumer.commit(asynchronous=False)
    return consumer
