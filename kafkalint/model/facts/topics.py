"""Topics of a cluster: declared ones, those using broker defaults, and internal ones.

Topics inherit the settings that they lack from the brokers (ServerTopicConfigSynonyms); the
internal topics have keys of their own (GroupCoordinatorConfig, TransactionLogConfig,
ShareCoordinatorConfig).
"""

from __future__ import annotations

from typing import Any

from kafkalint.core.missing_inputs import because
from kafkalint.core.phrases import as_reason, phrase
from kafkalint.core.record import replace
from kafkalint.core.values import Provenance, Value, absent, all_of, all_origins, known, unknown
from kafkalint.knowledge import versions
from kafkalint.knowledge.definitions import settings as kafka_settings
from kafkalint.model import Cluster, Node, Topic
from kafkalint.model.facts import fact, once, once_per_key, subject
from kafkalint.model.facts.nodes import (
    broker_count,
    brokers,
    controllers,
    is_broker,
    serving_brokers,
)
from kafkalint.model.facts.settings import effective, is_set
from kafkalint.model.kinds import TopicKind

INTERNAL = {
    "__consumer_offsets": ("offsets.topic.replication.factor", "min.insync.replicas"),
    "__transaction_state": (
        "transaction.state.log.replication.factor",
        "transaction.state.log.min.isr",
    ),
    "__share_group_state": (
        "share.coordinator.state.topic.replication.factor",
        "share.coordinator.state.topic.min.isr",
    ),
}
_MIN_ISR = "min.insync.replicas"
_COUNTS = ("replication.factor", "min.isr", "insync.replicas")  # none of them is below 1
_CREATION_KEYS = ("default.replication.factor", "num.partitions")
_DISKLESS = ("diskless.enable", "inkless.enable")  # of Aiven's Kafka, after KIP-1150
_UNCLEAN = "unclean.leader.election.enable"
_TRANSACTION_KEYS = ("transactional.id", "transaction.timeout.ms", "exactly.once.source.support")
_SHARE_GROUP_SWITCHES = {
    "group.share.enable": "true",
    "group.coordinator.rebalance.protocols": "share",
}
DEFAULT_TOPIC = "topics using broker defaults"


@subject("topic")
@fact
def topics(cluster: Cluster) -> tuple[Topic, ...]:
    """Return the declared topics, a stand-in for broker defaults, and the internal topics.

    Existing internal topics of a running cluster are among the declared.
    """
    if not brokers(cluster):
        return cluster.declared_topics
    expected = [_implicit_topic(cluster, DEFAULT_TOPIC, "default")]
    existing = {topic.name for topic in cluster.declared_topics if topic.kind == "internal"}
    expected += [
        _implicit_topic(cluster, name, "internal")
        for name in INTERNAL
        if name not in existing and _exists(cluster, name)
    ]
    return (*cluster.declared_topics, *expected)


@fact
def is_used(topic: Topic) -> bool:
    """Return whether the topic is in use; transaction and share group topics need a client.

    Kafka creates these two when a client first needs them.
    """
    if not _is_not_created_yet(topic) or topic.name == "__consumer_offsets":
        return True
    cluster = topic.cluster
    if topic.name == "__share_group_state":
        return any(
            is_set(node, key) and word in str(node.settings[key].data).lower()
            for node in brokers(cluster)
            for key, word in _SHARE_GROUP_SWITCHES.items()
        )
    return any(acl.resource_type.or_else("") == "transactional_id" for acl in cluster.acls) or any(
        key.endswith(_TRANSACTION_KEYS) or str(value.data).startswith("exactly_once")
        for service in cluster.related_services
        for key, value in service.settings.items()
    )


@fact
def used_topics(cluster: Cluster) -> tuple[Topic, ...]:
    """Return the topics without those internal ones that nothing uses."""
    return tuple(filter(is_used, topics(cluster)))


@once
def broker_variants(topic: Topic) -> tuple[Topic, ...]:
    """Return the topic as each broker configures it; nothing if the brokers agree.

    Any broker may create or lead a topic, so a harmful default on one of them is enough. An
    existing topic reports its own settings.
    """
    views = _differing_views(topic.cluster) if topic.placement.is_absent else ()
    return tuple(replace(topic).attach(view) for view in views)


@once
def _differing_views(cluster: Cluster) -> tuple[Cluster, ...]:
    keys = kafka_settings.topic_default_keys().union(_CREATION_KEYS, *INTERNAL.values())
    distinct: dict[object, Node] = {}
    for node in serving_brokers(cluster):
        written = frozenset((key, node.settings[key].data) for key in keys & node.settings.keys())
        distinct.setdefault(written, node)
    return tuple(map(cluster.with_defaults_of, distinct.values())) if len(distinct) > 1 else ()


def _defining_brokers(cluster: Cluster) -> tuple[Node, ...]:
    return (cluster.defaults_from,) if cluster.defaults_from else serving_brokers(cluster)


def _implicit_topic(cluster: Cluster, name: str, kind: TopicKind) -> Topic:
    topic = Topic(name, brokers(cluster)[0].anchor, kind=kind)
    object.__setattr__(topic, "cluster", cluster)
    return topic


def _exists(cluster: Cluster, name: str) -> bool:
    """Return whether the version has the topic.

    Share groups are on by default from 4.2 (KIP-932).
    """
    members = brokers(cluster)
    if name != "__share_group_state":
        return not all(effective(node, INTERNAL[name][0]).is_absent for node in members)
    if any(is_set(node, key) for node in members for key in INTERNAL[name]):
        return True
    return all(versions.at_least(node.version, "4.2").or_else(False) for node in members)


@fact
def replication_factor(topic: Topic) -> Value[int]:
    """Return the replication factor; the cluster's default applies if it is -1 or not set.

    For a diskless topic it is unknown: brokers create one replica but store no records.
    """
    for key in _DISKLESS:
        kept = topic.settings.get(key, absent())
        if kept.is_unknown or kept.or_else("").strip().lower() == "true":
            return unknown(kept.reason or "a diskless topic is in object storage", *kept.origins)
    if _is_not_created_yet(topic):
        return _cap_legacy_replicas(
            topic, common_broker_value(topic.cluster, INTERNAL[topic.name][0])
        )
    if topic.replicas.is_unknown or (topic.replicas.is_known and topic.replicas.data != -1):
        return topic.replicas
    return _default_number(topic, "default.replication.factor")


def _cap_legacy_replicas(topic: Topic, wanted: Value[int]) -> Value[int]:
    """Cap the replicas of __consumer_offsets at the broker count, as Kafka did up to 0.10.

    Since 0.11 it waits for enough brokers (KIP-115).
    """
    members = brokers(topic.cluster)
    is_old = all(versions.at_least(node.version, "0.11").or_else(True) is False for node in members)
    count = broker_count(topic.cluster)
    if topic.name != "__consumer_offsets" or not is_old or not (wanted.is_known and count.is_known):
        return wanted
    return wanted.map(lambda number: min(number, max(1, count.data)))


def _default_number(topic: Topic, key: str) -> Value[int]:
    """Return the default for a topic created without this number.

    Automatic creation uses the brokers' value (AutoTopicCreationManager). In KRaft, topics that are
    created deliberately get the controllers' value.
    """
    value = common_broker_value(topic.cluster, key)
    return (
        controller_value(topic.cluster, key, value, since="") if topic.kind == "declared" else value
    )


@fact
def min_isr(topic: Topic) -> Value[int]:
    """Return min.insync.replicas of the topic, before it is capped at the replication factor.

    With eligible leader replicas (new clusters since 4.1) the controllers decide it (KIP-966).
    """
    key = min_isr_key(topic)
    value = (
        topic_setting(topic, key) if key == _MIN_ISR else common_broker_value(topic.cluster, key)
    )
    if key != _MIN_ISR or _MIN_ISR in topic.settings or topic.cluster.running is not None:
        return value  # a running leader reports what it enforces
    return controller_value(topic.cluster, _MIN_ISR, value, since="4.1")


def _is_not_created_yet(topic: Topic) -> bool:
    """Return whether the topic is an internal topic that does not exist yet, as far as is known."""
    return topic.kind == "internal" and topic.placement.is_absent


@fact
def unclean_election(topic: Topic) -> Value[bool]:
    """Return whether an out-of-sync replica may become leader and lose acknowledged records.

    In KRaft, the active controller elects leaders by its own configuration, and each may become it.
    """
    value = topic_setting(topic, _UNCLEAN)
    return value if _UNCLEAN in topic.settings else _default_unclean_election(topic.cluster, value)


@once_per_key
def _default_unclean_election(cluster: Cluster, value: Value[bool]) -> Value[bool]:
    values = (effective(node, _UNCLEAN) for node in controllers(cluster))
    enabled = [own for own in values if own.or_else(False)]
    if enabled and not is_set_for_all_brokers(value):
        return enabled[0].at(all_origins(enabled))
    return controller_value(cluster, _UNCLEAN, value, since="")


@fact
def partition_count(topic: Topic) -> Value[int]:
    """Return the partition count; the cluster's default applies if it is -1 or not set."""
    if not topic.partitions.is_absent and topic.partitions.or_else(0) != -1:
        return topic.partitions
    if _is_not_created_yet(topic):
        key = INTERNAL[topic.name][0].replace("replication.factor", "num.partitions")
        return common_broker_value(topic.cluster, key)
    return _default_number(topic, "num.partitions")


def topic_setting(topic: Topic, key: str) -> Value[Any]:
    """Return a topic setting's value, from the topic, the brokers' synonyms or the default."""
    written = topic.settings.get(key)
    if written is not None:
        return kafka_settings.parse(key, written, "topic")
    if topic.partial:
        if topic.cluster.running:
            return unknown(topic.partial, topic.anchor)
        return unknown(phrase("unknown.not-set-here", key=key, reason=topic.partial), topic.anchor)
    inherited = _inherited(topic.cluster, key)
    if not inherited.is_known and topic.defaults is not None and key in topic.defaults:
        return kafka_settings.parse(key, topic.defaults[key], "topic")
    return inherited


@once_per_key
def _inherited(cluster: Cluster, key: str) -> Value[Any]:
    """Return the value for all topics that do not set the key."""
    synonyms = kafka_settings.synonyms(key) or (key,)
    written = (synonym for synonym in synonyms if is_set_on_any_broker(cluster, synonym))
    return common_broker_value(cluster, next(written, synonyms[-1]))


@once_per_key
def is_set_on_any_broker(cluster: Cluster, key: str) -> bool:
    """Return whether a user set the key on at least one broker."""
    return any(is_set(node, key) for node in _defining_brokers(cluster))


@once_per_key
def brokers_at_least(cluster: Cluster, version: str) -> Value[bool]:
    """Return whether all brokers run this version of Kafka or a later one."""
    return all_of([versions.at_least(node.version, version) for node in brokers(cluster)])


@once
def topics_by_name(cluster: Cluster) -> dict[str, Topic]:
    """Return the declared topics by name."""
    return {topic.name: topic for topic in cluster.declared_topics}


def controller_value(cluster: Cluster, key: str, value: Value[Any], since: str) -> Value[Any]:
    """Return the effective value of a key that controllers decide, while brokers have `value`.

    Controllers decide it in clusters created with version `since` or later, or always if `since` is
    "". If the two differ and the cluster may be that new, the value is unknown.
    """
    others = [node for node in controllers(cluster) if is_broker(node).or_else(True) is False]
    if others and is_set_for_all_brokers(value):
        return value
    theirs = [effective(node, key) for node in others]
    if not theirs or not value.is_known or all(other.data == value.data for other in theirs):
        return value
    origins = all_origins([*theirs, value])
    if any(not other.is_known for other in theirs):
        reason = next(other.reason for other in theirs if not other.is_known)
        return unknown(because(f"controllers decide {key}", reason), *origins)
    if len({other.data for other in theirs}) > 1:
        return unknown(f"the controllers differ in {key}, which they decide", *origins)
    if not since:
        return theirs[0]
    if not any(versions.at_least(node.version, since).or_else(True) for node in others):
        return value
    reason = as_reason(
        f"the controllers have {key}={theirs[0].data}, which applies to clusters created"
    )
    return unknown(f"{reason} with Kafka {since} or later", *origins)


def is_set_for_all_brokers(value: Value[Any]) -> bool:
    """Return whether it is a dynamic default of all brokers, which controllers know as well."""
    return bool(value.origins) and value.origins[0].logical.startswith("all brokers · ")


@once_per_key
def common_broker_value(cluster: Cluster, key: str) -> Value[Any]:
    """Return the brokers' value of `key`: the lowest if they differ, unknown if one is unknown.

    Replica counts cannot be lower than 1, so a known 1 decides even if others are unknown.
    False counts as lower than true; different texts give an unknown value.
    """
    values = [effective(node, key) for node in _defining_brokers(cluster)]
    if not values:
        reason = cluster.gaps.unknown_nodes_reason
        return unknown(reason, cluster.anchor) if reason else absent(cluster.anchor)
    known_ones = [value for value in values if value.is_known]
    if len(known_ones) < len(values):
        is_least = key.endswith(_COUNTS) and any(value.data == 1 for value in known_ones)
        if not is_least or any(value.is_absent for value in values):
            return next(value for value in values if not value.is_known)
        values = known_ones
    if len(values) == 1:
        return values[0]
    data = {value.data for value in values}
    if len(data) > 1 and any(isinstance(item, (str, tuple)) for item in data):
        return unknown(f"the brokers differ in {key}", *values[0].origins)
    lowest = min(data)
    chosen = [value for value in values if value.data == lowest]
    origins = tuple(dict.fromkeys(o for value in chosen for o in value.origins))
    first = chosen[0]
    return Value(lowest, origins, first.provenance, first.reason)


@fact
def replication_key(topic: Topic) -> str:
    """Return the broker setting for its replication factor."""
    return INTERNAL[topic.name][0] if _is_not_created_yet(topic) else "default.replication.factor"


@fact
def min_isr_key(topic: Topic) -> str:
    """Return the broker setting for its min.insync.replicas."""
    return INTERNAL[topic.name][1] if _is_not_created_yet(topic) else _MIN_ISR


@fact
def is_internal(topic: Topic) -> bool:
    """Return whether the topic is an internal topic of Kafka."""
    return topic.kind == "internal"


@fact
def effective_min_isr(topic: Topic) -> Value[int]:
    """Return min.insync.replicas capped at the replica count, as since Kafka 3.7 (KAFKA-15583)."""
    m, rf = min_isr(topic), replication_factor(topic)
    if not m.is_known or not rf.is_known:
        return unknown(
            (m.reason if not m.is_known else rf.reason) or phrase("unknown.not-set"), *m.origins
        )
    provenance = m.provenance if m.data <= rf.data else Provenance.DERIVED
    return known(min(m.data, rf.data), *m.origins, provenance=provenance, reason=m.reason)
