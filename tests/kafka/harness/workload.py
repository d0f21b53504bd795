"""An `acks=all` producer and a consumer that keep running while a test changes the cluster."""

import json
import threading
import time
from collections import Counter
from collections.abc import Iterator, Mapping
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, contextmanager

from confluent_kafka import (
    OFFSET_BEGINNING,
    Consumer,
    KafkaError,
    KafkaException,
    Message,
    Producer,
    TopicPartition,
)

from harness.cluster import TIMEOUT, Cluster, wait_until

RECORD_BYTES = 2000
_KEYS = 7  # few, so that compaction removes records
_INTERVAL_SECONDS = 0.02


class Workload:
    """Numbered records, written to and read from the partitions that a topic has at the start.

    The producer retries for five minutes, so a restart or a slow machine causes no failure.

    Attributes:
        acknowledged: The numbers of the records that Kafka acknowledged.
        consumed: The numbers of the records that the consumer received.
        failures: The number of failed writes, by the name of the error.
        read_errors: The number of errors that the consumer received, by name.
    """

    def __init__(self, cluster: Cluster, topic: str, producer: Mapping[str, object]) -> None:
        self._cluster, self._topic = cluster, topic
        self._producer_settings = {**cluster.client_config, "acks": "all", **producer}
        self._partitions = self._partition_count()
        self._sent = 0
        self.acknowledged: set[int] = set()
        self.consumed: set[int] = set()
        self.failures: Counter[str] = Counter()
        self.read_errors: Counter[str] = Counter()

    def __repr__(self) -> str:
        return (
            f"{self._sent} sent, {len(self.acknowledged)} acknowledged, {len(self.consumed)} "
            f"consumed, failures {dict(self.failures)}, read errors {dict(self.read_errors)}"
        )

    def run(self, stop: threading.Event) -> None:
        """Produce and consume until `stop` is set, replacing clients that lose all addresses.

        When a cluster's only broker restarts, it briefly reports that there are no brokers.
        librdkafka can then drop all addresses permanently (confluentinc/librdkafka#5301).
        """
        while not stop.is_set():
            self._run_clients(stop)

    def _run_clients(self, stop: threading.Event) -> None:
        has_no_address = threading.Event()

        def check_addresses(statistics: str) -> None:
            sources = {broker["source"] for broker in json.loads(statistics)["brokers"].values()}
            if sources.isdisjoint({"configured", "learned"}):
                has_no_address.set()

        monitoring = {"statistics.interval.ms": 500, "stats_cb": check_addresses}
        producer = Producer({**self._producer_settings, **monitoring})
        for number in sorted({*range(self._sent)} - self.acknowledged):
            self._send(producer, number)
        with closing(self._consumer(self._partitions, **monitoring)) as consumer:
            while not (stop.wait(_INTERVAL_SECONDS) or has_no_address.is_set()):
                self._send(producer, self._sent)
                self._sent += 1
                for message in consumer.consume(1000, timeout=0):
                    if (error := message.error()) is None:
                        self.consumed.add(_number(message))
                    elif error.code() != KafkaError._PARTITION_EOF:
                        self.read_errors[error.name()] += 1
        producer.purge()

    def makes_progress(self, seconds: float = TIMEOUT) -> bool:
        """Return whether the next record of every partition is acknowledged and consumed in time.

        Returns False as soon as another write fails.
        """
        upcoming = set(range(self._sent + 1, self._sent + 1 + self._partitions))
        failures = self.failures.copy()
        deadline = time.monotonic() + seconds
        while self.failures.copy() == failures and time.monotonic() < deadline:
            if upcoming <= self.acknowledged and upcoming <= self.consumed:
                return True
            time.sleep(_INTERVAL_SECONDS)
        return False

    def count_lost_records(self) -> int:
        """Return the number of acknowledged records that a new consumer cannot read."""
        missing = self.acknowledged.copy()
        unfinished = set(range(self._partition_count()))
        with closing(self._consumer(len(unfinished))) as consumer:

            def has_read_all() -> bool:
                for message in consumer.consume(1000, timeout=0.1):
                    if (error := message.error()) is None:
                        missing.discard(_number(message))
                    elif error.code() == KafkaError._PARTITION_EOF:
                        unfinished.discard(message.partition() or 0)
                return not (missing and unfinished)

            wait_until(has_read_all, f"{self._topic} is read to its end", lambda: unfinished)
        return len(missing)

    def _send(self, producer: Producer, number: int) -> None:
        try:
            producer.produce(
                self._topic,
                str(number).ljust(RECORD_BYTES).encode(),
                str(number % _KEYS).encode(),
                partition=number % self._partitions,
                on_delivery=self._count_delivery,
            )
        except KafkaException as rejection:
            self.failures[rejection.args[0].name()] += 1
        producer.poll(0)

    def _count_delivery(self, error: KafkaError | None, message: Message) -> None:
        if error is None:
            self.acknowledged.add(_number(message))
        else:
            self.failures[error.name()] += 1

    def _partition_count(self) -> int:
        topic = self._cluster.admin.list_topics(timeout=TIMEOUT).topics.get(self._topic)
        return 0 if topic is None else len(topic.partitions)

    def _consumer(self, partitions: int, **options: object) -> Consumer:
        settings = {
            "group.id": "workload",
            "enable.auto.commit": False,
            "enable.partition.eof": True,
            "auto.offset.reset": "earliest",
            "fetch.wait.max.ms": 10,  # below the producer's interval, to reach the end
        }
        consumer = Consumer({**self._cluster.client_config, **settings, **options})
        consumer.assign(
            [TopicPartition(self._topic, number, OFFSET_BEGINNING) for number in range(partitions)]
        )
        return consumer


def _number(message: Message) -> int:
    return int(message.value() or b"")


@contextmanager
def workload(
    cluster: Cluster, topic: str, producer: Mapping[str, object] | None = None
) -> Iterator[Workload]:
    """Run a workload on an empty topic, and yield it once records pass through every partition.

    `producer` has additional settings for the producer.
    """
    clients, stop = Workload(cluster, topic, producer or {}), threading.Event()
    with ThreadPoolExecutor(1) as pool:
        running = pool.submit(clients.run, stop)
        try:
            wait_until(clients.makes_progress, "the workload runs", lambda: clients.failures)
            yield clients
        finally:
            stop.set()
            running.result()
