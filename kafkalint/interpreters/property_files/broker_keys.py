"""Recognition of broker and controller property files by their keys.

File names are unreliable: most public server.properties files belong to a game server, and
a broker's file can have any name. Clients, Connect, MirrorMaker, Streams, Schema Registry
and ksqlDB share many keys with brokers.
"""

import re
from collections.abc import Collection, Iterable
from posixpath import basename
from typing import NamedTuple

from kafkalint.core.phrases import NO_REASON, Reason, phrase
from kafkalint.core.regex import regex
from kafkalint.core.word_patterns import OnLinesWith
from kafkalint.interpreters.property_files.file import PropertyFile
from kafkalint.interpreters.property_files.recognition import (
    has_other_format_name,
    may_be_properties,
    mentions,
    unescaped,
)
from kafkalint.knowledge.definitions.settings import exists_in_any_version
from kafkalint.syntax.text import Text

IDENTITY = frozenset(
    "broker.id process.roles controller.quorum.voters controller.quorum.bootstrap.servers".split()
)
"""Keys that identify a node and its cluster."""
BROKER_ONLY_KEYS = IDENTITY | frozenset(
    """
    advertised.host.name advertised.listeners advertised.port auto.create.topics.enable
    auto.leader.rebalance.enable broker.rack control.plane.listener.name
    controlled.shutdown.enable controller.listener.names default.replication.factor
    delete.topic.enable early.start.listeners group.initial.rebalance.delay.ms
    inter.broker.listener.name inter.broker.protocol.version listener.security.protocol.map
    log.cleaner.enable log.cleanup.policy log.dirs log.flush.interval.messages
    log.flush.interval.ms log.message.format.version log.retention.bytes
    log.retention.check.interval.ms log.retention.hours log.retention.minutes log.retention.ms
    log.roll.hours log.roll.ms log.segment.bytes metadata.log.dir num.io.threads
    num.network.threads num.recovery.threads.per.data.dir num.replica.fetchers
    offsets.retention.minutes offsets.topic.num.partitions offsets.topic.replication.factor
    remote.log.storage.system.enable replica.lag.time.max.ms replica.selector.class
    sasl.enabled.mechanisms sasl.mechanism.controller.protocol
    sasl.mechanism.inter.broker.protocol security.inter.broker.protocol
    share.coordinator.state.topic.min.isr share.coordinator.state.topic.replication.factor
    socket.request.max.bytes ssl.principal.mapping.rules transaction.state.log.min.isr
    transaction.state.log.replication.factor zookeeper.metadata.migration.enable
    """.split()
)
"""Keys that only brokers and controllers have."""
SHARED = frozenset(
    """
    allow.everyone.if.no.acl.found authorizer.class.name listeners message.max.bytes
    min.insync.replicas node.id num.partitions super.users unclean.leader.election.enable
    zookeeper.connect
    """.split()
)
"""Keys of brokers that topics, old consumers, Schema Registry or Trino have as well."""
# Settings of other programs, which often have some of a broker's in their files as well.
_FOREIGN = frozenset(
    """
    application.id config.storage.topic connector.class consumer.bootstrap.servers
    internal.key.converter key.converter ksql.service.id level-name
    metadata.broker.list offset.storage.file.filename offset.storage.topic producer.type
    spring.application.name
    """.split()
)
# These programs also use property files, some with Kafka's own keys, such as `listeners`.
_FOREIGN_PREFIXES = (
    "cruise.control.config.", "kafkastore.", "ksql.", "log4j.", "logger.", "quarkus.",
    "schema.registry.", "server.servlet.", "spring.",
)  # fmt: skip
_CLIENT = frozenset(
    """
    acks auto.offset.reset bootstrap.servers client.id enable.auto.commit group.id
    key.deserializer key.serializer schema.registry.url value.deserializer value.serializer
    """.split()
)
_ENCODED_KEYS = tuple(key.encode() for key in sorted(BROKER_ONLY_KEYS | SHARED))
_META_PROPERTIES_KEYS = frozenset("broker.id cluster.id directory.id node.id version".split())
_PER_NODE_KEYS = frozenset(
    "advertised.host.name advertised.listeners broker.id log.dir log.dirs".split()
)
# Conventional file names, which decide only if the keys are ambiguous.
_NAMED_FOR_KAFKA = regex(r"kafka|broker|controller|kraft|server", re.IGNORECASE)
_NAMED_FOR_OTHERS = regex(
    r"(?i)(?:^|[._-])(?:application|bootstrap|clients?|connect|consumers?|cruise\W?control|ksql(?:db)?"
    r"|log4j2?|mirror\W?maker|mm2|producers?|registry|rest|streams|workers?)(?=[._-]|$)"
)
_KEY_AT_LINE_START = regex(r"[\r\n][ \t\f]*+([A-Za-z][\w.-]*+)[ \t\f=:]")
_DEFINES = OnLinesWith([b"define "], rb"(?m:^)\{\{-? ?define ")
_HERE_DOCUMENT = OnLinesWith([b"<<"], rb"(?m:^)[^#\n]{0,99}\b(?:cat|tee)\b[^\n]{0,300}<<")
_BROKER_FILE_NAME = "server.properties"


class Classification(NamedTuple):
    """Whether a file configures a broker; `reason` explains a rejection despite broker keys."""

    is_broker: bool
    reason: Reason = NO_REASON


_BROKER = Classification(True)
_NO_BROKER = Classification(False)


def may_be_broker(path: str, content: bytes) -> bool:
    """Return whether the path and raw content may be those of a broker's property file."""
    if has_other_format_name(path):
        return False
    is_template = _BROKER_FILE_NAME in path and (b"{{" in content or b"{%" in content)
    if is_template or mentions(path, content, _ENCODED_KEYS):
        return may_be_properties(path, content) or _starts_a_broker(content)
    return False


def _starts_a_broker(content: bytes) -> bool:
    """Return whether the content is mostly settings that can start a broker.

    Java tolerates any other lines. Scripts and Helm helper templates are excluded.
    """
    if _HERE_DOCUMENT.search(content) or _DEFINES.search(content):
        return False
    text = unescaped(content).decode("latin-1")
    keys = [key for key in _KEY_AT_LINE_START.findall(f"\n{text}") if "." in key or key in SHARED]
    lines = [line for line in text.splitlines() if line.strip()[:1] not in "#!"]
    return 2 * len(keys) > len(lines) and _can_start(keys)


def classify(file: PropertyFile) -> Classification:
    """Decide whether the settings are those of a Kafka broker or controller."""
    keys = file.settings.keys()
    if keys <= _META_PROPERTIES_KEYS:
        return _NO_BROKER
    is_zookeeper_client = all(key.startswith("zookeeper.") for key in keys)
    if is_zookeeper_client and not _has_broker_file_name(file):
        return _NO_BROKER  # Kafka's tools take such a file with --zk-tls-config-file.

    foreign_key = next(filter(_is_foreign, keys), "")
    other_key = foreign_key or next((key for key in keys if key in _CLIENT), "")
    if other_key:
        return _classify_mixed(file, other_key)
    if _has_brokers_keys(keys):
        return _BROKER
    return _classify_sparse(file)


def _classify_mixed(file: PropertyFile, other_key: str) -> Classification:
    """Classify a file that has `other_key`, a setting of a client or of another program.

    Kafka ignores unknown settings. Another program's keys therefore exclude a file only if a
    broker could not start with it, or if it is named after that program.
    """
    keys = file.settings.keys()
    is_named_for_broker = _has_broker_file_name(file) and not _serves_http(file)
    can_start = _can_start(keys) or (is_named_for_broker and "zookeeper.connect" in keys)
    is_named_for_other = _is_foreign(other_key) and _NAMED_FOR_OTHERS.search(basename(file.path))
    if can_start and ("process.roles" in keys or not is_named_for_other):
        return _BROKER
    if not _has_brokers_keys(keys):
        return _NO_BROKER
    cause = phrase("input.key-of-other-program", key=other_key)
    return Classification(False, phrase("input.not-checked-as-broker", cause=cause))


def _classify_sparse(file: PropertyFile) -> Classification:
    """Classify a file with so few broker keys that every key must be a Kafka setting."""
    keys = file.settings.keys()
    has_broker_only_key = not BROKER_ONLY_KEYS.isdisjoint(keys)
    is_likely = not SHARED.isdisjoint(keys) and _NAMED_FOR_KAFKA.search(basename(file.path))
    if not (has_broker_only_key or is_likely) or _serves_http(file):
        return _NO_BROKER

    unknown_key = next((key for key in keys if not exists_in_any_version(key)), "")
    if not unknown_key:
        return _BROKER
    if _has_broker_file_name(file) and (has_broker_only_key or "zookeeper.connect" in keys):
        return Classification(False, phrase("input.too-few-settings", key=unknown_key))
    return _NO_BROKER


def _has_broker_file_name(file: PropertyFile) -> bool:
    return _BROKER_FILE_NAME in basename(file.path)


def _serves_http(file: PropertyFile) -> bool:
    return file.text("listeners").startswith("http")


def _is_foreign(key: str) -> bool:
    return key in _FOREIGN or key.startswith(_FOREIGN_PREFIXES)


def _can_start(keys: Collection[str]) -> bool:
    """Return whether the keys suffice to identify and start a broker."""
    if "process.roles" in keys:
        return True
    if "zookeeper.connect" in keys and not _PER_NODE_KEYS.isdisjoint(keys):
        return True
    return len(BROKER_ONLY_KEYS.intersection(keys)) >= 3 and not IDENTITY.isdisjoint(keys)


def looks_like_broker(text: Text) -> bool:
    """Return whether the lines of an unparsable file start with broker keys."""
    plain = unescaped(text.content.encode(errors="replace")).decode(errors="replace")
    return _has_brokers_keys(_KEY_AT_LINE_START.findall(f"\n{plain}"))


def _has_brokers_keys(keys: Iterable[str]) -> bool:
    """Return whether there are two broker-only keys, or one plus a shared key."""
    exclusive = BROKER_ONLY_KEYS.intersection(keys)
    return len(exclusive) >= 2 or (bool(exclusive) and not SHARED.isdisjoint(keys))


def is_fully_generated(file: PropertyFile, text: Text) -> bool:
    """Return whether the file is a Kafka template that generates all of its settings."""
    if file.settings or not (file.is_rendered and file.incomplete_reason):
        return False
    return "kafka" in f"{file.path}\n{text.content}".lower() and _BROKER_FILE_NAME in file.path
