"""The canary's producer and consumer, on confluent-kafka."""

from __future__ import annotations

import json
import time
from collections.abc import Sequence
from contextlib import closing
from functools import partial
from typing import Any
from uuid import uuid4

from confluent_kafka import Consumer, KafkaError, KafkaException, Producer, TopicPartition
from msgspec.structs import replace

from kafkalint.core.errors import UsageError
from kafkalint.readers.live.client import bearer_tokens
from kafkalint.readers.live.client.connection_settings import Settings
from kafkalint.readers.live.snapshot import CanaryRecord

_POLL_SECONDS = 0.05
_CAUSES = {
    "_TRANSPORT": "unreachable",
    "_RESOLVE": "unreachable",
    "_SSL": "handshake",
    "_AUTHENTICATION": "handshake",
    "TOPIC_AUTHORIZATION_FAILED": "denied",
    "NOT_ENOUGH_REPLICAS": "not-enough-replicas",
    "NOT_ENOUGH_REPLICAS_AFTER_APPEND": "not-enough-replicas",
}


class NotStarted(Exception):
    """The canary stopped before its first write."""


def client_config(settings: Settings) -> dict[str, Any]:
    """Translate the settings for librdkafka. Raises TokenProblem."""
    tls = settings.tls
    config: dict[str, Any] = {
        "bootstrap.servers": ",".join(settings.bootstrap),
        "client.id": settings.client_id,
        "security.protocol": settings.protocol,
        "allow.auto.create.topics": False,
        "enable.metrics.push": False,
        "log_level": 0,  # logs would bypass redaction
        "ssl.ca.pem": tls.authorities,
        "ssl.certificate.pem": tls.certificates,
        "ssl.key.pem": tls.key,
        "enable.ssl.certificate.verification": tls.verify,
        "ssl.endpoint.identification.algorithm": "https" if tls.check_hostname else "none",
    }
    if sasl := settings.sasl:
        config["sasl.mechanism"] = sasl.mechanism
        config |= {"sasl.username": sasl.username, "sasl.password": sasl.password}
        if sasl.kerberos:
            config["sasl.kerberos.service.name"] = sasl.kerberos.service
            config["sasl.kerberos.min.time.before.relogin"] = 0  # kinit would replace the cache
        if tokens := sasl.tokens:
            token, expiry = bearer_tokens.token(tokens), time.time() + bearer_tokens.LIFETIME
            config["oauth_cb"] = lambda _: (token, expiry, "kafkalint", tokens.extensions)
    return {key: value for key, value in config.items() if value not in (None, "")}


class Client:
    """Writes one record to each partition of a topic, and reads it back."""

    def __init__(self, settings: Settings, topic: str, seconds: float) -> None:
        self._topic, self._seconds = topic, seconds
        self._payload = f"kafkalint canary {uuid4()}".encode()
        self._errors: list[Any] = []
        self._brokers: dict[int, Any] = {}
        producing = {
            "acks": "all",
            "linger.ms": 0,
            "retries": 2,  # more would turn the broker's error into a timeout
            "message.timeout.ms": int(seconds * 1000),
            "enable.sparse.connections": False,
            "statistics.interval.ms": 100,
            "stats_cb": partial(_update_brokers, self._brokers),
        }
        try:
            self._config = client_config(settings) | {"error_cb": self._errors.append}
            self._producer = Producer(self._config | producing)
        except (KafkaException, bearer_tokens.TokenProblem) as problem:
            if "No provider for SASL mechanism GSSAPI" in str(problem):
                remedy = "Build confluent-kafka from source, against a librdkafka with GSSAPI."
                raise UsageError("--canary: librdkafka lacks Kerberos", remedy=remedy) from None
            raise NotStarted(f"the producer did not start: {problem}") from None

    def write(self, records: Sequence[CanaryRecord], cluster_id: str | None) -> list[CanaryRecord]:
        """Produce the records and return their outcomes. Raises NotStarted."""
        self._connect({record.broker for record in records} - {-1}, cluster_id)
        results: dict[CanaryRecord, CanaryRecord] = {}

        def report(record: CanaryRecord, error: Any, message: Any) -> None:
            if error:
                results[record] = self._write_failure(record, error)
            else:
                latency = round(message.latency() * 1000, 1)
                results[record] = replace(record, offset=message.offset(), latency_ms=latency)

        for record in records:
            try:  # without a key, so that a compacted topic rejects the record
                self._producer.produce(
                    self._topic,
                    self._payload,
                    partition=record.partition,
                    on_delivery=partial(report, record),
                )
            except KafkaException as problem:
                report(record, problem.args[0], None)
        self._producer.flush(self._seconds + 2)  # librdkafka expires records once a second
        # If the leader is down, librdkafka 2.16 often reports the expiry even later.
        timeout = KafkaError(KafkaError._MSG_TIMED_OUT)
        return [results.get(record) or self._write_failure(record, timeout) for record in records]

    def read(self, records: Sequence[CanaryRecord]) -> list[CanaryRecord]:
        """Consume the written records without joining a group, and return all outcomes."""
        results = {record.partition: record for record in records}
        pending = {r.partition: r.offset for r in records if r.offset is not None}
        for partition in pending:
            results[partition] = replace(results[partition], cause="not-read", error="timed out")
        config = self._config | {"group.id": "kafkalint-canary", "enable.auto.commit": False}
        deadline = time.monotonic() + self._seconds
        with closing(Consumer(config)) as consumer:
            consumer.assign([TopicPartition(self._topic, *start) for start in pending.items()])
            while pending and time.monotonic() < deadline:
                message: Any = consumer.poll(_POLL_SECONDS)
                if message is None or (partition := message.partition()) not in pending:
                    continue
                if error := message.error():
                    results[partition] = _failed(results[partition], error, "not-read")
                elif message.value() == self._payload:
                    results[partition] = replace(results[partition], read=True, cause="", error="")
                    del pending[partition]
        return [*results.values()]

    def _connect(self, leaders: set[int], cluster_id: str | None) -> None:
        """Connect to the leaders first, so that latencies exclude TLS and SASL handshakes."""
        deadline = time.monotonic() + self._seconds
        self._producer.poll(0)  # runs the token callback
        try:
            metadata = self._producer.list_topics(self._topic, timeout=self._seconds)
        except KafkaException as problem:
            self._producer.poll(0)
            error = [*self._errors, problem.args[0]][0]
            raise NotStarted(f"librdkafka could not connect: {error.str()}") from None
        if cluster_id not in (None, metadata.cluster_id):
            raise NotStarted("the bootstrap addresses belong to different clusters")
        while leaders and time.monotonic() < deadline:
            self._producer.poll(_POLL_SECONDS)
            leaders -= {node for node, broker in self._brokers.items() if broker["state"] == "UP"}

    def _write_failure(self, record: CanaryRecord, error: Any) -> CanaryRecord:
        if record.broker < 0:
            return _failed(record, error, "no-leader")
        broker = self._brokers.get(record.broker)
        if error.name() == "_MSG_TIMED_OUT" and broker and broker["state"] != "UP":
            causes = (e for e in reversed(self._errors) if f"{broker['nodename']}/" in e.str())
            return _failed(record, next(causes, error), "unreachable")
        return _failed(record, error, "not-written")


def _update_brokers(brokers: dict[int, Any], statistics: str) -> None:
    brokers |= {broker["nodeid"]: broker for broker in json.loads(statistics)["brokers"].values()}


def _failed(record: CanaryRecord, error: Any, default_cause: str) -> CanaryRecord:
    text = error.str().partition(" (after ")[0]  # drop librdkafka's timing of the connection
    return replace(record, cause=_CAUSES.get(error.name(), default_cause), error=text)
