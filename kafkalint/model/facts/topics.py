"""Topics of a cluster: declared ones, those using broker defaults, and internal ones.

Topics inherit the settings that they lack from the brokers (ServerTopicConfigSynonyms); the
internal topics have keys of their own (GroupCoordinatorConfig, TransactionLogConfig,
ShareCoordinatorConfig).
"""

from dataclasses import replace
from itertools import chain
from typing import Any, Final, NamedTuple, overload

from kafkalint.core.phrases import phrase
from kafkalint.core.unknown_reasons import because
from kafkalint.core.values import Value, absent, all_of, all_origins, known, unknown
from kafkalint.knowledge import versions
from kafkalint.knowledge.definitions import settings as kafka_settings
from kafkalint.knowledge.definitions.typed_keys import BooleanKey, IntegerKey, ListKey, TextKey
from kafkalint.model import Cluster, Node, Topic
from kafkalint.model.facts import fact, once, once_per_key, subject
from kafkalint.model.facts.nodes import (
    broker_count,
    brokers,
    controllers,
    dedicated_controllers,
    serving_brokers,
)
from kafkalint.model.facts.settings import effective, is_set
from kafkalint.model.kinds import TopicKind
from kafkalint.syntax.placeholders import literal

USE_BROKER_DEFAULT = -1
"""The replication factor or partition count with which a topic asks for the cluster's default."""

TIERED_STORAGE_KEY: Final = "remote.log.storage.system.enable"
"""The broker setting without which no topic can use tiered storage."""


class InternalTopicKeys(NamedTuple):
    """The broker settings with which Kafka creates an internal topic."""

    replication_factor: str
    min_isr: str


INTERNAL = {
    "__consumer_offsets": InternalTopicKeys(
        "offsets.topic.replication.factor", "min.insync.replicas"
    ),
    "__transaction_state": InternalTopicKeys(
        "transaction.state.log.replication.factor", "transaction.state.log.min.isr"
    ),
    "__share_group_state": InternalTopicKeys(
        "share.coordinator.state.topic.replication.factor", "share.coordinator.state.topic.min.isr"
    ),
}
_REPLICA_COUNT_SUFFIXES = ("replication.factor", "min.isr", "insync.replicas")
_MIN_ISR_KEY = "min.insync.replicas"
_CREATION_KEYS = ("default.replication.factor", "num.partitions")
_DISKLESS_KEYS = ("diskless.enable", "inkless.enable")  # of Aiven's Kafka, after KIP-1150
_UNCLEAN_ELECTION_KEY: Final = "unclean.leader.election.enable"
_TRANSACTION_KEYS = ("transactional.id", "transaction.timeout.ms", "exactly.once.source.support")
_SHARE_GROUP_SWITCHES = {
    "group.share.enable": "true",
    "group.coordinator.rebalance.protocols": "share",
}
DEFAULT_TOPIC = "topics using broker defaults"


@subject("topic")
@fact
def topics(cluster: Cluster) -> tuple[Topic, ...]:
    """Return the declared topics, stand-ins for connectors and defaults, and internal topics.

    Existing internal topics of a running cluster are among the declared.
    """
    if not cluster.is_kafka:
        return ()
    explicit = (*cluster.declared_topics, *cluster.connector_topics)
    if not brokers(cluster):
        return explicit
    implicit = [_implicit_topic(cluster, DEFAULT_TOPIC, "default")]
    existing = {topic.name for topic in cluster.declared_topics if topic.kind == "internal"}
    for name in INTERNAL:
        if name in existing or _is_created_as_declared(cluster, name):
            continue
        if _supports_internal_topic(cluster, name):
            implicit.append(_implicit_topic(cluster, name, "internal"))
    return (*explicit, *implicit)


def _is_created_as_declared(cluster: Cluster, name: str) -> bool:
    """Return whether the files create an internal topic for which Kafka has too few brokers.

    With enough brokers, a client may make Kafka create it first, so their settings still count.
    """
    declared = topics_by_name(cluster).get(name)
    if declared is None or declared.replicas.reason.find("topic.created-elsewhere"):
        return False
    key = INTERNAL[name].replication_factor
    if cluster.platform == "strimzi" and is_set_on_any_broker(cluster, key):
        return False  # The operator rejects the setting itself (KafkaCluster.fromCrd).
    configured = common_broker_value(cluster, key)
    count = broker_count(cluster)
    return configured.is_known and count.is_known and configured.data > count.data


@fact
def is_used(topic: Topic) -> bool:
    """Return whether the topic is in use; transaction and share group topics need a client.

    Kafka creates these two when a client first needs them.
    """
    if not _is_not_created_yet(topic) or topic.name == "__consumer_offsets":
        return True
    if topic.name == "__share_group_state":
        return _enables_share_groups(topic.cluster)
    return _uses_transactions(topic.cluster)


@fact
def is_avoidable(topic: Topic) -> bool:
    """Return whether a topic stands for the brokers' defaults, and auto-creation is off.

    Whoever creates a topic may then give it other settings.
    """
    if topic.kind != "default":
        return False
    creates_topics = common_broker_value(topic.cluster, "auto.create.topics.enable")
    return creates_topics.is_false


def _enables_share_groups(cluster: Cluster) -> bool:
    for broker in brokers(cluster):
        for key, enabling_word in _SHARE_GROUP_SWITCHES.items():
            if not is_set(broker, key):
                continue
            if enabling_word in str(broker.settings[key].known_part).lower():
                return True
    return False


def _uses_transactions(cluster: Cluster) -> bool:
    for acl in cluster.acls:
        if acl.resource_type.or_else("") == "transactional_id":
            return True
    for service in cluster.related_services:
        for key, value in service.settings.items():
            if key.endswith(_TRANSACTION_KEYS) or str(value.known_part).startswith("exactly_once"):
                return True
    return False


@fact
def used_topics(cluster: Cluster) -> tuple[Topic, ...]:
    """Return the topics without unused internal ones, and those of unresolved commands."""
    used = filter(is_used, topics(cluster))
    return tuple(topic for topic in used if not _has_unresolved_command(topic))


def _has_unresolved_command(topic: Topic) -> bool:
    """Return whether a command leaves its replication open, like that of an undeclared topic."""
    if not topic.is_from_command:
        return False
    own_min_isr = topic.settings.get("min.insync.replicas", absent())
    return topic.replicas.is_unknown or own_min_isr.is_unknown


@once
def broker_variants(topic: Topic) -> tuple[Topic, ...]:
    """Return the topic as each broker configures it; nothing if the brokers agree.

    Any broker may create or lead a topic, so a harmful default on one of them is enough. An
    existing topic reports its own settings.
    """
    if not topic.placement.is_absent:
        return ()
    return tuple(replace(topic).attach(view) for view in _differing_views(topic.cluster))


@once
def _differing_views(cluster: Cluster) -> tuple[Cluster, ...]:
    """Return a view of the cluster for each distinct set of topic defaults, if it has several."""
    keys = kafka_settings.topic_default_keys().union(_CREATION_KEYS, *INTERNAL.values())
    brokers_by_defaults: dict[frozenset[tuple[str, str | None]], Node] = {}
    for broker in serving_brokers(cluster):
        written_keys = keys & broker.settings.keys()
        defaults = frozenset((key, broker.settings[key].known_part) for key in written_keys)
        brokers_by_defaults.setdefault(defaults, broker)
    if len(brokers_by_defaults) < 2:
        return ()
    return tuple(map(cluster.with_defaults_of, brokers_by_defaults.values()))


def _defining_brokers(cluster: Cluster) -> tuple[Node, ...]:
    """Return the brokers from which topics inherit their settings."""
    if cluster.defaults_from is not None:
        return (cluster.defaults_from,)
    return serving_brokers(cluster)


def _implicit_topic(cluster: Cluster, name: str, kind: TopicKind) -> Topic:
    topic = Topic(name, brokers(cluster)[0].anchor, kind=kind)
    object.__setattr__(topic, "cluster", cluster)
    return topic


def _supports_internal_topic(cluster: Cluster, name: str) -> bool:
    """Return whether the version has the topic.

    Share groups are on by default from 4.2 (KIP-932).
    """
    nodes = brokers(cluster)
    keys = INTERNAL[name]
    if name != "__share_group_state":
        return any(not effective(node, keys.replication_factor).is_absent for node in nodes)
    for node in nodes:
        if is_set(node, keys.replication_factor) or is_set(node, keys.min_isr):
            return True
    return brokers_at_least(cluster, "4.2").is_true


@fact
def replication_factor(topic: Topic) -> Value[int]:
    """Return the replication factor; the cluster's default applies if it is -1 or not set.

    For a diskless topic it is unknown: brokers create one replica but store no records.
    """
    for key in _DISKLESS_KEYS:
        diskless = literal(topic.settings.get(key, absent()))
        if diskless.is_unknown or diskless.or_else("").strip().lower() == "true":
            reason = diskless.reason or phrase("topic.diskless")
            return unknown(reason, *diskless.origins)
    if _is_not_created_yet(topic):
        configured = common_broker_value(topic.cluster, INTERNAL[topic.name].replication_factor)
        return _cap_legacy_replicas(topic, configured)
    if asks_for_default(topic.replicas):
        return _default_number(topic, "default.replication.factor")
    return topic.replicas


def asks_for_default(declared: Value[int]) -> bool:
    """Return whether a declared number of partitions or replicas leaves it to the cluster."""
    return declared.is_absent or declared.or_else(None) == USE_BROKER_DEFAULT


def _cap_legacy_replicas(topic: Topic, configured: Value[int]) -> Value[int]:
    """Cap the replicas of __consumer_offsets at the broker count, as Kafka did up to 0.10.

    Since 0.11 it waits for enough brokers (KIP-115).
    """
    if topic.name != "__consumer_offsets":
        return configured
    for broker in brokers(topic.cluster):
        if not versions.at_least(broker.version, "0.11").is_false:
            return configured
    count = broker_count(topic.cluster)
    if not count.is_known:
        return configured
    limit = max(1, count.data)
    return configured.map(lambda replicas: min(replicas, limit))


def _default_number(topic: Topic, key: str) -> Value[int]:
    """Return the default for a topic created without this number.

    Automatic creation uses the brokers' value (AutoTopicCreationManager). In KRaft, topics that are
    created deliberately get the controllers' value.
    """
    on_brokers = common_broker_value(topic.cluster, key)
    if topic.kind in ("declared", "connector"):
        return controller_value(topic.cluster, key, on_brokers, since="")
    return on_brokers


@fact
def min_isr(topic: Topic) -> Value[int]:
    """Return min.insync.replicas of the topic, before it is capped at the replication factor.

    With eligible leader replicas (new clusters since 4.1) the controllers decide it (KIP-966).
    """
    key = min_isr_key(topic)
    if key != _MIN_ISR_KEY:
        return common_broker_value(topic.cluster, key)
    value = topic_setting(topic, key)
    if key in topic.settings:
        return value
    if topic.cluster.running is not None:
        return value  # A running leader reports the value that it enforces.
    return controller_value(topic.cluster, key, value, since="4.1")


def _is_not_created_yet(topic: Topic) -> bool:
    """Return whether the topic is an internal topic that does not exist yet, as far as is known."""
    return topic.kind == "internal" and topic.placement.is_absent


@fact
def unclean_election(topic: Topic) -> Value[bool]:
    """Return whether an out-of-sync replica may become leader and lose acknowledged records.

    In KRaft, the active controller elects leaders by its own configuration, and each may become it.
    """
    value = topic_setting(topic, _UNCLEAN_ELECTION_KEY)
    if _UNCLEAN_ELECTION_KEY in topic.settings:
        return value
    return _default_unclean_election(topic.cluster, value)


@once_per_key
def _default_unclean_election(cluster: Cluster, on_brokers: Value[bool]) -> Value[bool]:
    enabled = []
    for controller in controllers(cluster):
        value = effective(controller, _UNCLEAN_ELECTION_KEY)
        if value.is_true:
            enabled.append(value)
    if enabled and not is_set_for_all_brokers(on_brokers):
        return enabled[0].at(all_origins(enabled))
    return controller_value(cluster, _UNCLEAN_ELECTION_KEY, on_brokers, since="")


@fact
def partition_count(topic: Topic) -> Value[int]:
    """Return the partition count; the cluster's default applies if it is -1 or not set."""
    if not asks_for_default(topic.partitions):
        return topic.partitions
    if _is_not_created_yet(topic):
        return common_broker_value(topic.cluster, partitions_key(topic))
    return _default_number(topic, "num.partitions")


@overload
def topic_setting(topic: Topic, key: IntegerKey) -> Value[int]: ...
@overload
def topic_setting(topic: Topic, key: BooleanKey) -> Value[bool]: ...
@overload
def topic_setting(topic: Topic, key: ListKey) -> Value[tuple[str, ...]]: ...
@overload
def topic_setting(topic: Topic, key: TextKey) -> Value[str]: ...
@overload
def topic_setting(topic: Topic, key: str) -> Value[Any]: ...
def topic_setting(topic: Topic, key: str) -> Value[Any]:
    """Return a topic setting's value, from the topic, the brokers' synonyms or the default."""
    raw_value = topic.settings.get(key)
    if raw_value is not None:
        return kafka_settings.parse(key, raw_value, "topic")
    if topic.incomplete_reason:
        if topic.cluster.running:
            return unknown(topic.incomplete_reason, topic.anchor)
        return unknown(
            phrase("unknown.not-set-here", key=key, reason=topic.incomplete_reason), topic.anchor
        )
    inherited = inherited_setting(topic.cluster, key)
    is_declared = topic.provisioned is not None or _has_brokers_from_files(topic.cluster)
    is_observed = inherited.is_known and not is_declared
    if not is_observed and topic.defaults is not None and key in topic.defaults:
        return kafka_settings.parse(key, topic.defaults[key], "topic")
    return inherited


@once
def _has_brokers_from_files(cluster: Cluster) -> bool:
    return any(broker.is_from_files for broker in serving_brokers(cluster))


@once_per_key
def inherited_setting(cluster: Cluster, key: str) -> Value[Any]:
    """Return the value for all topics that do not set the key, in the unit of that key.

    The order of the brokers' keys is Kafka's own (ServerTopicConfigSynonyms): a finer unit wins.
    """
    synonyms = kafka_settings.synonyms(key) or (key,)
    written = (synonym for synonym in synonyms if is_set_on_any_broker(cluster, synonym))
    with_default = (synonym for synonym in synonyms if _has_value(cluster, synonym))
    source = next(chain(written, with_default), synonyms[-1])
    value = common_broker_value(cluster, source)
    return kafka_settings.scaled(value, kafka_settings.factor(key, source))


def _has_value(cluster: Cluster, key: str) -> bool:
    return not common_broker_value(cluster, key).is_absent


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


def controller_value[T](cluster: Cluster, key: str, on_brokers: Value[T], since: str) -> Value[T]:
    """Return the effective value of a setting that KRaft controllers decide.

    Args:
        cluster: The cluster, of which only the dedicated controllers can differ from the brokers.
        key: The name of the broker setting.
        on_brokers: The value that the brokers have.
        since: Controllers decide in clusters created with this version or later; "" for always.

    Returns:
        The value. It is unknown if the controllers differ from each other, or if they differ from
        the brokers and the result depends on the version with which the cluster was created.
    """
    nodes = dedicated_controllers(cluster)
    if not nodes or not on_brokers.is_known or is_set_for_all_brokers(on_brokers):
        return on_brokers
    values = [effective(node, key) for node in nodes]
    distinct = {value.known_part for value in values}
    if distinct == {on_brokers.data}:
        return on_brokers

    origins = all_origins([*values, on_brokers])
    for value in values:
        if not value.is_known:
            return unknown(
                because(phrase("topic.controllers-decide", key=key), value.reason), *origins
            )
    if len(distinct) > 1:
        return unknown(phrase("topic.controllers-differ", key=key), *origins)

    on_controllers = values[0]
    if not since:
        return on_controllers
    if all(versions.at_least(node.version, since).is_false for node in nodes):
        return on_brokers
    shown = str(on_controllers.data)
    reason = phrase("topic.controllers-value", key=key, value=shown, version=since)
    return unknown(reason, *origins)


def is_set_for_all_brokers(value: Value[object]) -> bool:
    """Return whether it is a dynamic default of all brokers, which controllers know as well."""
    return bool(value.origins) and value.origins[0].logical.startswith("all brokers · ")


@overload
def common_broker_value(cluster: Cluster, key: IntegerKey, /) -> Value[int]: ...
@overload
def common_broker_value(cluster: Cluster, key: BooleanKey, /) -> Value[bool]: ...
@overload
def common_broker_value(cluster: Cluster, key: ListKey, /) -> Value[tuple[str, ...]]: ...
@overload
def common_broker_value(cluster: Cluster, key: TextKey, /) -> Value[str]: ...
@overload
def common_broker_value(cluster: Cluster, key: str, /) -> Value[Any]: ...
@once_per_key
def common_broker_value(cluster: Cluster, key: str, /) -> Value[Any]:
    """Return the brokers' value of `key`: the lowest if they differ, unknown if one is unknown.

    Replica counts cannot be lower than 1, so a known 1 decides even if others are unknown.
    False counts as lower than true; different texts give an unknown value.
    """
    values = [effective(node, key) for node in _defining_brokers(cluster)]
    if not values:
        if cluster.gaps.unknown_nodes_reason:
            return unknown(cluster.gaps.unknown_nodes_reason, cluster.anchor)
        return absent(cluster.anchor)

    if key.endswith(_REPLICA_COUNT_SUFFIXES) and _is_lowest_count_known(values):
        values = [value for value in values if value.is_known]
    return _lowest(key, values)


def _lowest(key: str, values: list[Value[Any]]) -> Value[Any]:
    """Return the lowest of the brokers' values, or else the first that is not known."""
    for value in values:
        if not value.is_known:
            return value
    if len(values) == 1:
        return values[0]

    distinct = {value.data for value in values}
    if len(distinct) > 1 and any(isinstance(data, (str, tuple)) for data in distinct):
        return unknown(phrase("topic.brokers-differ", key=key), *values[0].origins)
    lowest = min(distinct)
    deciding = [value for value in values if value.data == lowest]
    first = deciding[0]
    is_sensitive = any(value.sensitive for value in deciding)
    return Value(lowest, all_origins(deciding), first.provenance, first.reason, is_sensitive)


def _is_lowest_count_known(counts: list[Value[int]]) -> bool:
    """Return whether every broker has a replica count, and one of the counts is 1."""
    if any(count.is_absent for count in counts):
        return False
    return any(count.or_else(None) == 1 for count in counts)


@fact
def replication_key(topic: Topic) -> str:
    """Return the broker setting for its replication factor."""
    if _is_not_created_yet(topic):
        return INTERNAL[topic.name].replication_factor
    return "default.replication.factor"


def partitions_key(topic: Topic) -> str:
    """Return the broker setting for its number of partitions."""
    if _is_not_created_yet(topic):
        return replication_key(topic).replace("replication.factor", "num.partitions")
    return "num.partitions"


@fact
def min_isr_key(topic: Topic) -> str:
    """Return the broker setting for its min.insync.replicas."""
    if _is_not_created_yet(topic):
        return INTERNAL[topic.name].min_isr
    return _MIN_ISR_KEY


@fact
def is_internal(topic: Topic) -> bool:
    """Return whether the topic is an internal topic of Kafka."""
    return topic.kind == "internal"


@fact
def effective_min_isr(topic: Topic) -> Value[int]:
    """Return min.insync.replicas capped at the replica count, as since Kafka 3.7 (KAFKA-15583)."""
    configured = min_isr(topic)
    replicas = replication_factor(topic)
    for value in (configured, replicas):
        if not value.is_known:
            return unknown(value.reason or phrase("unknown.not-set"), *configured.origins)
    if configured.data > replicas.data:
        return known(replicas.data, *configured.origins, reason=configured.reason)
    return Value(configured.data, configured.origins, configured.provenance, configured.reason)


def is_tiered(topic: Topic) -> bool:
    """Return whether a topic is known to use tiered storage, which only its own setting enables."""
    key = "remote.storage.enable"
    return key in topic.settings and topic_setting(topic, key).is_true
