"""Checks of topics: names, partitions, settings, retention and record sizes.

Source: Topic.validate and LogConfig.validate of Kafka 2.8 to 4.4.
"""

import re
from collections import Counter
from collections.abc import Iterable
from dataclasses import field
from typing import Final, NamedTuple

from kafkalint.checks import Problem, Problems, check, confluent_cloud
from kafkalint.checks.settings.hazards import topic_hazards
from kafkalint.checks.settings.ranges import out_of_range
from kafkalint.core.phrases import NO_REASON, Reason, phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Provenance, Value, absent, all_origins, derive, unknown
from kafkalint.knowledge import versions
from kafkalint.knowledge.definitions import settings, unknown_keys, validation
from kafkalint.knowledge.definitions import settings as kafka_settings
from kafkalint.model import Cluster, Entity, Node, RelatedService, Topic, platform_of
from kafkalint.model.data_coverage import unknown_definitions_reason
from kafkalint.model.facts import fact, once, subject
from kafkalint.model.facts.health.partition_state import partitions_sharing_racks, racks
from kafkalint.model.facts.health.running_cluster import has_state
from kafkalint.model.facts.nodes import brokers, depends_on_version, possible_versions
from kafkalint.model.facts.releases import possible_backport, possible_versions_for
from kafkalint.model.facts.settings import effective
from kafkalint.model.facts.storage.amounts import format_bytes, format_duration
from kafkalint.model.facts.storage.retention import (
    DAY_MS,
    LEGAL_NAME,
    cleanup_policy,
    intended_retention_ms,
    is_retention_in_seconds,
    retention_bytes,
    retention_ms,
)
from kafkalint.model.facts.topics import (
    TIERED_STORAGE_KEY,
    common_broker_value,
    inherited_setting,
    is_tiered,
    partition_count,
    replication_factor,
    topic_setting,
)
from kafkalint.syntax.placeholders import literal, placeholder, placeholder_reason

_MIN_LAG = "min.compaction.lag.ms"
_MAX_LAG = "max.compaction.lag.ms"
_REMOTE: Final = "remote.storage.enable"
# Topic settings of vendors and forks, which Apache Kafka's definitions cannot validate.
_VENDOR_PREFIXES = ("confluent.", "redpanda.", "automq.", "inkless.", "diskless.", "write.caching")
# Amazon MSK developer guide, "Disable tiered storage on an existing Amazon MSK topic".
_MSK_KEY = "remote.log.msk.disable.policy"
# MSK's release 2.8.2.tiered has these, although Kafka 2.8 does not.
_TIERED_KEYS = (_REMOTE, "local.retention.ms", "local.retention.bytes")

_CHECK_INTERVAL: Final = "log.retention.check.interval.ms"
_SMALLEST_SEGMENT = 1 << 20  # LogConfig refuses smaller ones since 4.1
_SHORTEST_RETENTION_MS = 600_000  # shorter ones are for tests, or in another unit
_MAX_UNKNOWN_KEYS = 20
"""Our limit on those reported for one topic. Kafka rejects the topic for the first of them."""
_RETENTION_KEYS = ("cleanup.policy", "retention.ms", "retention.bytes")

_CONNECT_TOPIC_KEYS = ("config.storage.topic", "offset.storage.topic", "status.storage.topic")


_MAX_REQUEST_SIZE = "producer.max.request.size"
_MESSAGE_MAX_BYTES: Final = "message.max.bytes"
_UNLIMITED_BYTES = 1 << 62
_DEFAULT_REQUEST_BYTES = 1 << 20
"""max.request.size of producers (ProducerConfig), those of Connect and MirrorMaker among them."""

_CONNECT = "Kafka Connect"

_TOPIC_HAZARDS = (
    "tombstones-expire",
    "segment-below-batch",
    "record-limit-low",
    "segments-small",
    "flush-frequent",
    "future-timestamps",
)
"""The hazards of broker settings that are also reported for a single topic."""


@check
def invalid_definition(topic: Topic) -> Problems:
    """Yield every reason for which Kafka rejects a declared topic."""
    if topic.unnamed:
        yield unknown(phrase("topic.unnamed", reason=topic.unnamed), topic.anchor)
    elif topic.name in (".", "..") or not LEGAL_NAME.fullmatch(topic.name):
        yield Problem("name-invalid")
    if partition_count(topic).or_else(1) < 1:
        yield Problem("partitions-invalid")
    if replication_factor(topic).or_else(1) < 1:
        yield Problem("replicas-invalid")
    if not has_state(topic.cluster):  # Otherwise the cluster itself returned these settings.
        yield from _settings(topic)
        yield from _compaction_lags(topic)
        yield from _remote_storage(topic)


def _is_vendor_key(cluster: Cluster, key: str) -> bool:
    if key == _MSK_KEY:  # Topics without their brokers may be for MSK.
        return platform_of(cluster).is_aws_service or not brokers(cluster)
    release = cluster.managed.release.or_else("") if cluster.managed else ""
    if key in _TIERED_KEYS and release.endswith(".tiered"):
        return True
    return key.startswith(_VENDOR_PREFIXES) or bool(unknown_keys.owner(key))


def _unchecked_reason(topic: Topic, key: str) -> Reason:
    """Return why the definition of a topic's setting is unknown, or else no reason."""
    if reason := placeholder_reason(key):
        return reason
    members = brokers(topic.cluster)
    return unknown_definitions_reason(members[0]) if members else NO_REASON


def _broker_versions(topic: Topic) -> tuple[str, ...]:
    members = brokers(topic.cluster)
    return possible_versions(members[0]) if members else versions.known_from(versions.OLDEST)


def _settings(topic: Topic) -> Problems:
    unknown_count = 0
    for key, value in topic.settings.items():
        if reason := _unchecked_reason(topic, key):
            yield unknown(reason, *value.origins)
        elif _is_vendor_key(topic.cluster, key):
            continue
        elif kafka_settings.exists_in_any_version(key, "topic"):
            yield from _setting(topic, key, value)
        elif unknown_count < _MAX_UNKNOWN_KEYS:
            unknown_count += 1
            intended = unknown_keys.nearest(key, "topic")
            yield Problem("key-unknown", value.origins, key, intended=intended)


def _setting(topic: Topic, key: str, value: Value[str]) -> Problems:
    if placeholder(value.or_else("")):
        value = unknown(phrase("unknown.no-value", name=key), *value.origins)

    members = brokers(topic.cluster)
    possible = _broker_versions(topic)
    undecided = unknown(phrase("version.decides"))
    if members:
        backport = possible_backport(members[0], key, "topic")
        if backport.is_unknown:
            yield backport.at(value.origins)
            return
        possible = possible_versions_for(members[0], key, "topic")
        undecided = depends_on_version(members[0])

    problems = [_in_version(key, value, version) for version in possible]
    if any(problems) and not all(problems):
        yield undecided.at(value.origins)
    elif problems[-1]:
        yield problems[-1]
    elif not value.is_known and validation.is_restricted(key, possible[-1], "topic"):
        yield value


def _in_version(key: str, value: Value[str], version: str) -> Problem | None:
    if kafka_settings.definition(key, version, "topic") is None:
        return Problem("key-unsupported", value.origins, key, version=version)
    if value.is_known and (rejection := validation.rejection_of(key, value.data, version, "topic")):
        return Problem(rejection.code, value.origins, key, value=value, expected=rejection.expected)
    return None


def _explicit_number(topic: Topic, key: str) -> Value[int]:
    return topic_setting(topic, key) if key in topic.settings else absent()


def _compaction_lags(topic: Topic) -> Problems:
    least = _explicit_number(topic, _MIN_LAG)
    most = _explicit_number(topic, _MAX_LAG)
    if least.is_known and most.is_known and least.data > most.data > 0:
        yield Problem(
            "compaction-lags-reversed", all_origins((least, most)), least=least, most=most
        )


def _remote_storage(topic: Topic) -> Problems:
    if not is_tiered(topic):
        return
    is_enabled = topic_setting(topic, _REMOTE)
    managed = topic.cluster.managed
    switches = []
    if managed is not None and not managed.tiered_storage.is_absent:
        switches = [managed.tiered_storage]
    elif all((versions.parts(version) or (0, 0)) >= (3, 6) for version in _broker_versions(topic)):
        switches = [effective(node, TIERED_STORAGE_KEY) for node in brokers(topic.cluster)]
    if switches and not any(switch.or_else(True) for switch in switches):
        yield Problem("tiered-storage-disabled", all_origins((is_enabled, *switches)))


@check
def rejected_by_service(topic: Topic) -> Problems:
    """Yield the topic settings that MSK Serverless or Confluent Cloud rejects."""
    platform = platform_of(topic.cluster)
    replicas = topic.replicas
    if not platform.topic_keys:
        return
    for key, value in topic.settings.items():
        if key not in platform.topic_keys and not key.startswith("confluent."):
            yield Problem("setting-unsupported", value.origins, key)
        elif key in confluent_cloud.SCHEMA_VALIDATION_KEYS:
            yield from confluent_cloud.schema_validation(topic.cluster, key, value)
        elif key in platform.topic_ranges:
            number = kafka_settings.parse(key, value, "topic").or_else(None)
            yield from out_of_range(key, value, number, platform.topic_ranges[key])
    if replicas.or_else(3) not in (-1, 3):
        yield Problem("replication-factor-fixed", replicas.origins, replicas=replicas)


@check
def hazardous_values(topic: Topic) -> Problems:
    """Yield the topic's own settings whose values slow the cluster or lose records."""
    if topic.incomplete_reason and topic.cluster.running:
        yield unknown(topic.incomplete_reason, topic.anchor)
    for key, hazard in topic_hazards(topic).items():
        if hazard.code not in _TOPIC_HAZARDS:
            continue
        value = topic.settings[key]
        yield Problem(
            hazard.code,
            value.origins,
            key,
            value=value,
            is_minor=hazard.is_minor,
            is_needed=hazard.is_needed,
        )


@check
def shared_racks(topic: Topic) -> Problems:
    """Yield a problem, with one partition as an example, if replicas needlessly share a rack.

    Raises:
        Undecided: The replicas of the topic or the racks of their brokers are unknown.
    """
    affected = partitions_sharing_racks(topic)
    partition_ids = affected.need()
    if not partition_ids:
        return
    partitions = topic.placement.data
    example = next(partition for partition in partitions if partition.id == partition_ids[0])

    racks_by_broker = racks(topic.cluster).data
    replicas_by_rack: Counter[str | None] = Counter()
    for broker in example.replicas:
        if broker in example.present:
            replicas_by_rack[racks_by_broker[broker]] += 1
    fullest = max(replicas_by_rack, key=lambda rack: (replicas_by_rack[rack], rack))
    yield Problem(
        "rack-shared",
        affected.origins,
        partition=example.id,
        rack=fullest,
        shared=replicas_by_rack[fullest],
        replicas=replicas_by_rack.total(),
        count=len(partition_ids),
    )


@check
def delayed_deletion(topic: Topic) -> Problems:
    """Yield the settings that keep records beyond the retention limits.

    Kafka deletes whole segments (UnifiedLog.deleteOldSegments), looks for them every
    log.retention.check.interval.ms, and closes a segment by size or time.
    """
    age = retention_ms(topic)
    size = retention_bytes(topic)
    if "delete" not in cleanup_policy(topic).need():
        return
    interval = common_broker_value(topic.cluster, _CHECK_INTERVAL)
    roll = segment_ms(topic)
    segment = topic_setting(topic, "segment.bytes")
    if _is_above(interval, age) and not is_retention_in_seconds(topic):  # That is the mistake.
        yield Problem(
            "check-interval-long",
            (*age.origins, *_explicit_origins(interval)),
            interval=format_duration(interval.data),
        )
    if _is_above(segment, size):
        yield Problem(
            "segment-large",
            (*size.origins, *_explicit_origins(segment)),
            limit=format_bytes(size.data),
            segment=format_bytes(segment.data),
            advised=max(_SMALLEST_SEGMENT, size.data // 4),
        )
    is_chosen = not roll.is_default or (
        not age.is_default and age.or_else(0) >= _SHORTEST_RETENTION_MS
    )
    if is_chosen and _is_above(roll, age):
        yield Problem(
            "segment-long",
            (*_explicit_origins(roll), *age.origins),
            segment=format_duration(roll.data),
            advised=age.data // 4,
            is_minor=roll.is_default,
        )
    yield from (value for value in (age, size, roll) if value.is_unknown)


def _is_above(value: Value[int], limit: Value[int]) -> bool:
    """Whether `value` is above a limit that is set."""
    return value.is_known and limit.is_known and 0 <= limit.data < value.data


@check
def expiring_state(topic: Topic) -> Problems:
    """Yield the retention limits that delete the state of a program."""
    program = _state_program(topic)
    policy = cleanup_policy(topic).need()
    if program is None or "delete" not in policy:
        return
    if program.expires_by_design and "compact" in policy:
        return
    origins = all_origins(topic.settings[key] for key in _RETENTION_KEYS if key in topic.settings)
    limits = {"retention.ms": retention_ms(topic), "retention.bytes": retention_bytes(topic)}
    active = [
        f"{key}={limit.data}" for key, limit in limits.items() if limit.is_known and limit.data >= 0
    ]
    if active:
        if program.name == _CONNECT:
            yield Problem("connect-not-compacted", origins, limits=active)
        else:
            yield Problem(
                "history-expires" if program.is_log else "not-compacted", origins, limits=active
            )
    yield from (limit for limit in limits.values() if not limit.is_known)


@check
def record_sizes(flow: RecordFlow) -> Problems:
    """Yield the limits that are lower than the largest record of the flow."""
    size = flow.sent.need()
    for code, limit in (("broker-limit", flow.accepted), ("producer-limit", flow.request)):
        if not limit.is_known:
            yield limit
        elif limit.data < size:
            limit_origins = () if limit.is_default else limit.origins
            origins = (*limit_origins, *largest(flow).origins, *flow.sent.origins)
            yield Problem(code, origins, sent=format_bytes(size), limit=limit.map(format_bytes))


@check
def shared_connect_topics(service: RelatedService) -> Problems:
    """Yield the Connect workers of other groups that use the same internal topics."""
    group = _group_id(service)
    if not group:
        return
    for other in service.cluster.related_services:
        other_group = _group_id(other)
        if not other_group or other_group == group:
            continue
        topics = []
        origins: list[Origin] = []
        for key in _CONNECT_TOPIC_KEYS:
            topic = service.settings.get(key, absent())
            other_topic = other.settings.get(key, absent())
            if topic.or_else("") and topic.data == other_topic.or_else(None):
                topics.append(topic)
                origins += [*topic.origins, *other_topic.origins]
        if topics:
            yield Problem("topics-shared", origins, other_group, other=other, topics=topics)


def _group_id(service: RelatedService) -> str:
    return literal(service.settings.get("group.id", absent())).or_else("")


@fact
def segment_ms(topic: Topic) -> Value[int]:
    """Return segment.ms, or the first of log.roll.ms/hours that is set, in ms."""
    if "segment.ms" in topic.settings or (topic.incomplete_reason and topic.cluster.running):
        return topic_setting(topic, "segment.ms")
    return inherited_setting(topic.cluster, "segment.ms")


@check
def short_retention(topic: Topic) -> Problems:
    """Yield a problem if records are deleted within a day.

    Raises:
        Undecided: The retention is unknown.
    """
    retention = retention_ms(topic)
    if retention.need() < DAY_MS:
        code = "in-seconds" if is_retention_in_seconds(topic) else "below-a-day"
        yield Problem(code, retention.origins)


@fact
def intended_retention_time(topic: Topic) -> str:
    """Return `intended_retention_ms` as text, such as "7 days"."""
    return format_duration(intended_retention_ms(topic))


def _explicit_origins(value: Value[object]) -> tuple[Origin, ...]:
    """Return the locations at which a value is set, or none for a default."""
    return () if value.is_default else value.origins


@fact
def offsets_retention_ms(node: Node) -> Value[int]:
    """Return offsets.retention.minutes in ms; 7 days by default since 2.0 (KIP-186)."""
    return effective(node, "offsets.retention.minutes").map(lambda minutes: minutes * 60_000)


@fact
def offsets_retention_time(node: Node) -> str:
    """Return `offsets_retention_ms` as text, such as "1 day"."""
    return format_duration(offsets_retention_ms(node).or_else(0))


class RecordFlow(Entity):
    """The sizes that decide whether a producer's records are accepted.

    Attributes:
        sent: The size of its largest record in bytes.
        request: Its limit for a request in bytes.
        accepted: The brokers' limit in bytes.
    """

    sent: Value[int] = field(kw_only=True)
    request: Value[int] = field(kw_only=True)
    accepted: Value[int] = field(kw_only=True)


@subject("record-flow")
def record_flows(cluster: Cluster) -> Iterable[RecordFlow]:
    """Yield the flows from MirrorMaker and from producers with a known request size limit."""
    if not brokers(cluster):
        return
    accepted = common_broker_value(cluster, _MESSAGE_MAX_BYTES)
    for mirror in cluster.mirrors:
        if brokers(mirror.source):
            sent = _largest_record(mirror.source)
            request = _size(mirror.largest_request)
            broker_limit = common_broker_value(mirror.source, _MESSAGE_MAX_BYTES)
            has_topic_limit = sent.or_else(0) > broker_limit.or_else(_UNLIMITED_BYTES)
            yield RecordFlow(
                mirror.name,
                mirror.anchor,
                sent=sent,
                request=request,
                accepted=sent if has_topic_limit else accepted,  # copies have their topic's limit
            )
    for service in cluster.related_services:
        setting = service.settings.get(_MAX_REQUEST_SIZE, absent(service.anchor))
        if not setting.is_absent:
            size = _size(setting)
            yield RecordFlow(
                service.name, service.anchor, sent=size, request=size, accepted=accepted
            )


def _largest_record(cluster: Cluster) -> Value[int]:
    """Return the largest record size that the brokers or any declared topic accept."""
    largest_size = common_broker_value(cluster, _MESSAGE_MAX_BYTES)
    if not largest_size.is_known:
        return largest_size
    for topic in cluster.declared_topics:
        size = topic_setting(topic, "max.message.bytes")
        if size.is_known and size.data > largest_size.data:
            largest_size = size
    return largest_size


def _size(setting: Value[str]) -> Value[int]:
    if setting.is_absent:
        reason = phrase("default.of-producers", setting="max.request.size=1048576")
        return Value(_DEFAULT_REQUEST_BYTES, setting.origins, Provenance.KAFKA, reason)
    return settings.parse("max.request.size", setting, "producer")


@fact
def largest(record_flow: RecordFlow) -> Value[int]:
    """Return the size in bytes of the largest record that the producer and the brokers accept."""
    return derive(min, record_flow.accepted, record_flow.request)


class Program(NamedTuple):
    """An application that stores its state in topics.

    Attributes:
        topics: The pattern of its usual topic names.
        is_log: Whether it needs every record, not only the latest per key.
        expires_by_design: Whether it deliberately expires old keys of compacted topics.
        keys: The settings that contain its topic names.
    """

    name: str
    topics: re.Pattern[str]
    is_log: bool = False
    expires_by_design: bool = False
    keys: tuple[str, ...] = ()


_PROGRAMS = (
    Program(
        "Schema Registry",
        regex(r"_schemas(?:[-_.].+)?"),
        keys=("kafkastore.topic",),
    ),
    Program("ksqlDB", regex(r"_confluent-ksql-.+_command_topic"), is_log=True),
    Program(
        _CONNECT,
        regex(r"(?i)(?:.*[-_.])?(?:connect|mm2|mirror-?maker)(?:.*[-_.])?configs?(?:[-_.].+)?"),
        keys=("config.storage.topic",),
    ),
    Program(
        _CONNECT,
        regex(
            r"(?i)(?:.*[-_.])?(?:connect|mm2|mirror-?maker)(?:[-_.]cluster)?[-_.]"
            r"(?:offsets?|status(?:es)?|storage[-_.]offsets?|offset-storage|status-storage)"
            r"(?:[-_.].*)?"
        ),
        keys=("offset.storage.topic", "status.storage.topic"),
    ),
    Program(
        _CONNECT,
        regex(r"(?i)(?:debezium|dbz)[-_](?:offsets?|configs?|status(?:es)?)"),
    ),
    Program(
        "Debezium",
        regex(r"(?i)(?:.*[-_.])?(?:schema[-_.]?(?:history|changes)|db-?history)(?:[-_.].+)?"),
        is_log=True,
        keys=("schema.history.internal.kafka.topic", "database.history.kafka.topic"),
    ),
    Program("Apicurio Registry", regex("kafkasql-journal"), is_log=True),
    Program(
        "Kafka Streams",
        regex(r".+-(?:store|(?:KSTREAM|KTABLE)-.+)-changelog"),
        expires_by_design=True,
    ),
    Program("Confluent Platform", regex(r"_confluent-(?:license|command)")),
    Program("Kafka", regex("__transaction_state")),
    Program("Kafka", regex("__consumer_offsets")),
)
"""Names that these programs' own documentation gives the topics."""


@once
def _state_program(topic: Topic) -> Program | None:
    """Return the program that keeps its state in the topic, if one is known to."""
    named = _by_setting(topic.cluster).get(topic.name)
    return named or next(
        (program for program in _PROGRAMS if program.topics.fullmatch(topic.name)), None
    )


@once
def _by_setting(cluster: Cluster) -> dict[str, Program]:
    """Map the state topics in the settings of related services to their applications."""
    return {
        service.settings[key].or_else(""): program
        for program in _PROGRAMS
        for key in program.keys
        for service in cluster.related_services
        if key in service.settings
    }


@fact
def state_owner(topic: Topic) -> str:
    """Return the program that keeps its state in the topic: "Kafka Connect".

    The result is "" if none is known to.

    Internal topics that do not exist yet are created as they have to be.
    """
    program = _state_program(topic)
    is_expected = topic.kind == "internal" and topic.placement.is_absent
    return "" if program is None or is_expected else program.name
