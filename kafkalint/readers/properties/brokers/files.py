"""Which property files are a broker's or a controller's own: decided by their keys.

The name says little: most files called server.properties in public are a game server's,
and a broker's file may be called anything. Producers, consumers, Connect, MirrorMaker,
Streams, Schema Registry and ksqlDB share many keys with brokers and are none.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable
from typing import TYPE_CHECKING, NamedTuple

from kafkalint.core.regex import regex
from kafkalint.knowledge.definitions.settings import exists_in_any_version
from kafkalint.readers.properties.file_grouping import (
    is_named_otherwise,
    may_be_properties,
    mentions,
    unescaped,
)

if TYPE_CHECKING:
    from kafkalint.readers.properties.file import PropertyFile
    from kafkalint.syntax.text import Text

IDENTITY = frozenset(
    "broker.id process.roles controller.quorum.voters controller.quorum.bootstrap.servers".split()
)
"""Keys that say which node of which cluster this is."""

OWN = IDENTITY | frozenset(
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
    zookeeper.set.acl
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
_MARKS = tuple(key.encode() for key in sorted(OWN | SHARED))
_STORED = frozenset("broker.id cluster.id directory.id node.id version".split())
_PLACE = frozenset("advertised.host.name advertised.listeners broker.id log.dir log.dirs".split())

_NAMED_FOR_KAFKA = regex(r"kafka|broker|controller|kraft|server", re.IGNORECASE)
_NAMED_FOR_OTHERS = regex(
    r"(?i)(?:^|[._-])(?:application|bootstrap|clients?|connect|consumers?|cruise\W?control|ksql(?:db)?"
    r"|log4j2?|mirror\W?maker|mm2|producers?|registry|rest|streams|workers?)(?=[._-]|$)"
)
_UNREAD_KEY = regex(r"(?:^|(?<=[\r\n]))[ \t\f]*([A-Za-z][\w.-]*+)[ \t\f=:]")
_DEFINES = regex(rb"(?m)^\{\{-? ?define ")
_OF_A_BROKER = "server.properties"


class Verdict(NamedTuple):
    """Whether a file is a broker's; `reason` is why one with a broker's settings is not."""

    is_broker: bool
    reason: str = ""


_NO_BROKER = Verdict(False)


def may_be_broker(path: str, content: bytes) -> bool:
    """Whether the name and the bytes leave room for a broker's own property file."""
    if is_named_otherwise(path):
        return False
    if (b"{{" in content and _OF_A_BROKER in path) or mentions(path, content, _MARKS):
        return may_be_properties(path, content) or _starts_a_broker(content)
    return False


def _starts_a_broker(content: bytes) -> bool:
    """Whether it is no helper of a chart, and mostly settings with which a broker starts.

    Java accepts any line beside these.
    """
    if _DEFINES.search(content):
        return False
    text = unescaped(content).decode("latin-1")
    keys = [key for key in _UNREAD_KEY.findall(text) if "." in key or key in SHARED]
    lines = [line for line in text.splitlines() if line.strip()[:1] not in "#!"]
    return 2 * len(keys) > len(lines) and _can_start(keys)


def judge(file: PropertyFile) -> Verdict:
    """Whether the settings are those of a Kafka broker or controller.

    Kafka starts with settings that it does not know. So what another program would read decides
    only where a broker could not start with the rest, or where the file is named for that program.
    """
    keys = file.settings.keys()
    if keys <= _STORED:
        return _NO_BROKER
    foreign = next((key for key in keys if _is_foreign(key)), "")
    client = next((key for key in keys if key in _CLIENT), "")
    name = file.path.rsplit("/", 1)[-1]
    if foreign or client:
        is_named = _OF_A_BROKER in name and not file.text("listeners").startswith("http")
        can_start = _can_start(keys) or (is_named and "zookeeper.connect" in keys)
        is_for_another = foreign and _NAMED_FOR_OTHERS.search(name) and "process.roles" not in keys
        if can_start and not is_for_another:
            return Verdict(True)
        if _has_brokers_keys(keys):
            program = f"{foreign or client} belongs to another program"
            return Verdict(
                False, f"has broker settings, but was not checked as a broker: {program}"
            )
        return _NO_BROKER
    if _has_brokers_keys(keys):
        return Verdict(True)
    own, shared = OWN & keys, SHARED & keys
    if not own and not (shared and _NAMED_FOR_KAFKA.search(name)):
        return _NO_BROKER
    # A word or two is not much to go by: then nothing else may stand in the file.
    if file.text("listeners").startswith("http"):
        return _NO_BROKER
    unknown = next((key for key in keys if not exists_in_any_version(key)), "")
    if not unknown:
        return Verdict(True)
    if _OF_A_BROKER in name and (own or "zookeeper.connect" in keys):
        return Verdict(False, f"too few Kafka settings; {unknown} is not one")
    return _NO_BROKER


def _is_foreign(key: str) -> bool:
    return key in _FOREIGN or key.startswith(_FOREIGN_PREFIXES)


def _can_start(keys: Collection[str]) -> bool:
    """Whether Kafka starts with these settings, and they say where or what it is."""
    if "process.roles" in keys:
        return True
    if "zookeeper.connect" in keys and not _PLACE.isdisjoint(keys):
        return True
    return len(OWN.intersection(keys)) >= 3 and not IDENTITY.isdisjoint(keys)


def looks_like_broker(text: Text) -> bool:
    """The same of a file that could not be read, by the keys of its lines."""
    plain = unescaped(text.content.encode(errors="replace")).decode(errors="replace")
    return _has_brokers_keys(_UNREAD_KEY.findall(plain))


def _has_brokers_keys(keys: Iterable[str]) -> bool:
    """Whether there are two that only brokers have, or one and another that they share."""
    own = OWN.intersection(keys)
    return len(own) >= 2 or (bool(own) and not SHARED.isdisjoint(keys))


def is_whole_template(file: PropertyFile, text: Text) -> bool:
    """Whether a template puts in everything, and by its name and text it is Kafka's."""
    if file.settings or not (file.is_rendered and file.partial):
        return False
    return "kafka" in f"{file.path}\n{text.content}".lower() and _OF_A_BROKER in file.path
