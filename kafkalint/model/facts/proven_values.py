"""The values that the inputs prove, for commands that list them.

A rule may assume more: the worst of brokers that disagree, Kafka's default where a platform chooses
a value, or that no command changes it later. Here, all of those are unknown.
"""

from collections.abc import Callable, Iterable
from typing import Any

from kafkalint.core.phrases import phrase
from kafkalint.core.sentences import default_label
from kafkalint.core.values import Provenance, Value, absent, all_origins, unknown
from kafkalint.knowledge.definitions import settings as kafka_settings
from kafkalint.model import Cluster, Node, Topic, platform_of
from kafkalint.model.commands import PARTITIONS, Alteration
from kafkalint.model.facts import once_per_key, topics
from kafkalint.model.facts.nodes import brokers, copies, is_operated, serving_brokers
from kafkalint.model.facts.settings import effective

REPLICAS = "replication.factor"

_PLATFORM_PREFIXES = tuple(
    "listener advertised. broker. node.id inter.broker.listener sasl. ssl. security. log.dir "
    "metadata.log.dir zookeeper. authorizer. super.users process.roles controller.".split()
)
"""The keys that operators, charts and services set themselves (Strimzi's KafkaClusterSpec)."""
_PER_POD_KEYS = ("broker.id", "node.id", "advertised.listeners")
_COMPACTED_TOPICS = ("__consumer_offsets", "__transaction_state")
_TOPIC_FACTS: dict[str, Callable[[Topic], Value[Any]]] = {
    PARTITIONS: topics.partition_count,
    REPLICAS: topics.replication_factor,
    "min.insync.replicas": topics.min_isr,
    "unclean.leader.election.enable": topics.unclean_election,
}


def units(key: str) -> dict[str, int]:
    """Return the keys for the same duration with their factors, the finest first; or only `key`."""
    factors = kafka_settings.alternatives(key)
    return factors if max(factors.values()) > 1 else {key: 1}


def finest_key(key: str) -> str:
    """Return the key under which a broker setting is listed: log.retention.ms for its hours."""
    return next(iter(units(key)))


def proven_setting(node: Node, key: str) -> Value[Any]:
    """Return a node's typed value of a `finest_key`, converted from whichever key sets it."""
    if alteration := _altering_brokers(node.cluster, key):
        return _altered(alteration)

    value: Value[Any] = absent(node.anchor)
    for name, factor in units(key).items():
        value = kafka_settings.scaled(effective(node, name), factor)
        if not value.is_absent:
            break
    if is_chosen_by_platform(node, key, value):
        return _chosen_by_platform(node.cluster)
    is_replicated = platform_of(node.cluster).runs_on_kubernetes and copies(node).or_else(0) != 1
    if is_replicated and key in _PER_POD_KEYS:  # The model has that of the first pod.
        return unknown(phrase("show.per-pod"), *value.origins)
    return value


def is_chosen_by_platform(node: Node, key: str, value: Value[object]) -> bool:
    """Return whether a value only stands in for one that a service, operator or chart chooses."""
    cluster = node.cluster
    if node.defaults is not None or not (value.is_default or value.is_absent):
        return False
    is_documented = value.provenance is Provenance.PLATFORM and (
        default_label(value.reason) != value.reason or value.reason.key == "platform.fixed"
    )
    if is_documented:
        return False
    is_generated = is_operated(cluster) or cluster.managed is not None
    return platform_of(cluster).hides_settings or (
        is_generated and key.startswith(_PLATFORM_PREFIXES)
    )


def _chosen_by_platform(cluster: Cluster) -> Value[Any]:
    return unknown(phrase("show.platform-decides", platform=platform_of(cluster).title))


@once_per_key
def _alterations(cluster: Cluster, topic: str | None) -> list[Alteration]:
    return [item for item in cluster.gaps.alterations if item.topic == topic]


def _altering_brokers(cluster: Cluster, key: str) -> Alteration | None:
    return next((item for item in _alterations(cluster, None) if item.changes(units(key))), None)


def _altered(alteration: Alteration) -> Value[Any]:
    origin = alteration.origin
    reason = phrase("show.altered", program=alteration.program, path=origin.path, line=origin.line)
    return unknown(reason, origin)


def proven_topic_value(topic: Topic, key: str) -> Value[Any]:
    """Return a topic's value of `PARTITIONS`, `REPLICAS` or a setting: its own, or inherited."""
    is_implied = topic.kind == "internal" and topic.placement.is_absent
    if is_implied and key not in _TOPIC_FACTS:
        return _of_internal_topic(topic, key)

    value = _TOPIC_FACTS[key](topic) if key in _TOPIC_FACTS else topics.topic_setting(topic, key)
    if alteration := _altering_command(topic, key, value):
        return _altered(alteration)
    if value.is_unknown or not _is_inherited(topic, key):
        return value
    inherited = _inherited_value(topic, key, value)
    # Every topic has a value for each setting, even if a snapshot does not list it.
    return unknown(phrase("show.undetermined")) if inherited.is_absent else inherited


def _altering_command(topic: Topic, key: str, value: Value[object]) -> Alteration | None:
    cluster = topic.cluster
    if not cluster.gaps.alterations or topic.kind == "default":
        return None
    for alteration in (*_alterations(cluster, topic.name), *_alterations(cluster, "")):
        if alteration.changes([key]) and not alteration.is_source_of(value):
            return alteration
    return None


def _inherited_value(topic: Topic, key: str, value: Value[Any]) -> Value[Any]:
    """Return what is proven of the value that a rule would let a topic inherit."""
    cluster = topic.cluster
    is_assumed = value.is_absent or value.provenance is Provenance.KAFKA
    if not brokers(cluster) and is_assumed:
        return unknown(phrase("unknown.brokers-missing"))
    if platform_of(cluster).hides_settings:
        if alteration := _altering_brokers(cluster, _broker_key(topic, key)):
            return _altered(alteration)
        return _chosen_by_platform(cluster) if is_assumed and not cluster.running else value
    on_brokers = _agreed_value(cluster, _broker_key(topic, key))
    # A known value may be that of the controllers, or the one that a running topic reports.
    return value if value.is_known and not on_brokers.is_unknown else on_brokers


def _of_internal_topic(topic: Topic, key: str) -> Value[Any]:
    """Return a setting of a topic that Kafka creates with a retention of its own."""
    if key == "cleanup.policy" and topic.name in _COMPACTED_TOPICS:
        return Value(("compact",), (), Provenance.KAFKA)
    return absent()


def _is_inherited(topic: Topic, key: str) -> bool:
    if key in (PARTITIONS, REPLICAS):
        return topics.asks_for_default(topic.partitions if key == PARTITIONS else topic.replicas)
    return key not in topic.settings


def _broker_key(topic: Topic, key: str) -> str:
    if key == PARTITIONS:
        return topics.partitions_key(topic)
    if key == REPLICAS:
        return topics.replication_key(topic)
    if key == "min.insync.replicas":
        return topics.min_isr_key(topic)
    return next(iter(kafka_settings.synonyms(key)), key)


@once_per_key
def _agreed_value(cluster: Cluster, key: str) -> Value[Any]:
    """Return the value that all brokers have; absent if none of them was read."""
    values = [proven_setting(node, key) for node in _read(serving_brokers(cluster))]
    for value in values:
        if value.is_unknown:
            return value
    if len({value.or_else(None) for value in values}) > 1:
        return unknown(phrase("topic.brokers-differ", key=key), *all_origins(values))
    return next(iter(values), absent())


def _read(nodes: Iterable[Node]) -> list[Node]:
    """Return the nodes without the running ones that did not report their settings."""
    return [node for node in nodes if node.is_up.is_absent or not node.incomplete_reason]
