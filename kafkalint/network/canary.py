"""The canary, which is the only code that writes to a cluster, and its preconditions."""

import json
import logging
import time
from collections.abc import Mapping, Sequence
from contextlib import closing
from functools import partial
from typing import Any
from uuid import uuid4

from confluent_kafka import Consumer, KafkaError, KafkaException, Producer, TopicPartition
from msgspec.structs import replace

from kafkalint.core import log
from kafkalint.core.errors import UsageError
from kafkalint.core.visible import visible
from kafkalint.network.client.address_policy import is_link_local
from kafkalint.network.client.connection_settings import Settings
from kafkalint.network.client.sasl import TOKEN_LIFETIME, TokenProblem, bearer_token
from kafkalint.network.client.single_connection import Address
from kafkalint.network.credential_redaction import redact_error
from kafkalint.readers.live.model.running_state import unreachable_brokers
from kafkalint.readers.live.snapshot import Canary, CanaryRecord, Group, Refusal, Snapshot, Topic

_logger = logging.getLogger(__name__)

_OFFSETS = "__consumer_offsets"
_NO_LEADER = -1
_CONSUMING_PROTOCOLS = ("consumer", "streams", "share", "")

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


def with_canary(snapshot: Snapshot, settings: Settings, name: str, seconds: float) -> Snapshot:
    """Run the canary on topic `name`, allowing `seconds` for each step, and add its results.

    A step that cannot be shown to be harmless is skipped and recorded as a refusal.

    Raises:
        UsageError: If the topic or the client settings are not suitable.
    """
    if settings.connect_to:
        raise UsageError(
            "--canary cannot use --connect-to: its producer connects to the advertised addresses",
            remedy="Run the canary on a machine where clients run.",
        )
    if settings.sasl and settings.sasl.is_delegation_token:
        raise UsageError(
            "--canary cannot use a delegation token: librdkafka does not support them",
            remedy="Use the password of a SCRAM user.",
        )
    topics = {topic.name: topic for topic in snapshot.topics or ()}
    if objection := _objection(snapshot, topics.get(name)):
        remedy = "Create a topic only for the canary, with one partition for each broker."
        raise UsageError(visible(f"--canary: topic {name} {objection}"), remedy=remedy)
    _check_addresses(snapshot, seconds)
    connection_errors = unreachable_brokers(snapshot)
    records = [CanaryRecord(part.id, part.leader) for part in topics[name].partitions]
    skipped = ""
    try:
        _check_groups_complete(snapshot, topics.get(_OFFSETS))
        client = Client(settings, name, seconds)
        with log.timed(_logger, "request Produce of the canary records"):
            records = client.write(records, snapshot.cluster_id)
        if _OFFSETS in topics or snapshot.groups:
            with log.timed(_logger, "request Fetch of the canary records"):
                records = client.read(records)
        else:  # librdkafka looks for a group coordinator even without a subscription
            skipped = f"nothing was read back, because the first consumer would create {_OFFSETS}"
    except NotStarted as reason:
        skipped = redact_error(f"nothing was written, because {reason}", settings)
        records = [_with_unreachable_leader(record, connection_errors) for record in records]
    redacted = tuple(
        replace(record, error=redact_error(record.error, settings)) for record in records
    )
    refusals = (Refusal("Canary", "cluster", "error", skipped),) if skipped else ()
    return replace(snapshot, canary=Canary(name, redacted), refusals=snapshot.refusals + refusals)


def _with_unreachable_leader(record: CanaryRecord, errors: Mapping[int, str]) -> CanaryRecord:
    if record.broker in errors:
        return replace(record, cause="unreachable", error=errors[record.broker])
    return record


def _objection(snapshot: Snapshot, topic: Topic | None) -> str:
    """Return why the canary must not write to a topic, or ""."""
    if topic is None:
        return "does not exist, or could not be described"
    # Schema Registry and Connect read their compacted topics without a consumer group.
    if topic.internal or topic.name.startswith("_"):
        return "is internal"
    policy = (topic.configs or {}).get("cleanup.policy")
    if policy and "compact" in (policy.value or ""):
        return "is compacted, so it may hold the state of an application"
    for group in snapshot.groups or ():
        if _consumes(group, topic.name):
            return f"is read by consumer group {group.id}"
    return ""


def _consumes(group: Group, topic_name: str) -> bool:
    has_committed = any(offset.topic == topic_name for offset in group.offsets or ())
    return has_committed or any(topic_name in member.assignment for member in group.members or ())


def _check_addresses(snapshot: Snapshot, seconds: float) -> None:
    """Apply the address policy in advance, because librdkafka connects to every broker."""
    if any(is_link_local(Address.of(server), seconds) for server in snapshot.bootstrap):
        return
    for broker in snapshot.brokers or ():
        if is_link_local(Address(broker.host, broker.port), seconds):
            raise UsageError(f"--canary: broker {broker.id} advertises a link-local address")


def _check_groups_complete(snapshot: Snapshot, offsets_topic: Topic | None) -> None:
    """Raise NotStarted unless the topics of every consumer group are known."""
    # Without Describe on the cluster, ListGroups silently omits groups.
    sees_all = snapshot.authorizer is False or "DESCRIBE" in (snapshot.authorized_operations or ())
    if snapshot.groups is None or not sees_all or _misses_coordinator(snapshot, offsets_topic):
        raise NotStarted("not all consumer groups could be listed")
    for group in snapshot.groups:
        if group.protocol_type in _CONSUMING_PROTOCOLS and not _has_known_topics(group):
            raise NotStarted(f"the topics of group {group.id} are unknown")


def _misses_coordinator(snapshot: Snapshot, offsets_topic: Topic | None) -> bool:
    """Return whether a broker that may coordinate groups has not listed them.

    The coordinators are the leaders of the offsets topic. If it is unknown, any broker may be one.
    """
    failed_scopes = {
        refusal.scope for refusal in snapshot.refusals if refusal.call in ("Connect", "ListGroups")
    }
    if offsets_topic is None or not offsets_topic.partitions:
        return bool(failed_scopes)
    coordinators = {partition.leader for partition in offsets_topic.partitions}
    for broker in snapshot.brokers or ():
        if broker.id not in coordinators:
            failed_scopes.discard(f"broker {broker.id}")
    return bool(failed_scopes) or _NO_LEADER in coordinators


def _has_known_topics(group: Group) -> bool:
    return group.offsets is not None and (group.members is not None or group.type == "streams")


class NotStarted(Exception):
    """The canary stopped before its first write."""


def _client_config(settings: Settings) -> dict[str, Any]:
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
            token = bearer_token(tokens)
            expiry = time.time() + TOKEN_LIFETIME
            config["oauth_cb"] = lambda _: (token, expiry, "kafkalint", tokens.extensions)
    return {key: value for key, value in config.items() if value not in (None, "")}


class Client:
    """Writes one record to each partition of a topic, and reads it back."""

    def __init__(self, settings: Settings, topic: str, seconds: float) -> None:
        self._topic = topic
        self._seconds = seconds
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
            self._config = _client_config(settings) | {"error_cb": self._errors.append}
            self._producer = Producer(self._config | producing)
        except (KafkaException, TokenProblem) as problem:
            if "No provider for SASL mechanism GSSAPI" in str(problem):
                remedy = "Build confluent-kafka from source, against a librdkafka with GSSAPI."
                raise UsageError("--canary: librdkafka lacks Kerberos", remedy=remedy) from None
            raise NotStarted(f"the producer did not start: {problem}") from None

    def write(self, records: Sequence[CanaryRecord], cluster_id: str | None) -> list[CanaryRecord]:
        """Produce the records and return their outcomes. Raises NotStarted."""
        self._connect({record.broker for record in records} - {_NO_LEADER}, cluster_id)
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
        pending = {
            record.partition: record.offset for record in records if record.offset is not None
        }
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
