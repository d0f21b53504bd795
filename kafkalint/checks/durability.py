"""Checks that topics have enough replicas, and the replication that fixes suggest."""

from dataclasses import dataclass
from itertools import product

from kafkalint.checks import Problem, Problems, check
from kafkalint.core.hosts import is_loopback
from kafkalint.core.phrases import NO_REASON, Reason
from kafkalint.core.values import Value, absent, all_origins, known, unknown
from kafkalint.model import Cluster, Node, Topic, platform_of
from kafkalint.model.addresses import first_host
from kafkalint.model.facts import fact, once, once_per_key
from kafkalint.model.facts.authorization import AUTHORIZER_KEY, can_share_authorizer
from kafkalint.model.facts.availability.failure_outcomes import is_writable
from kafkalint.model.facts.durability import CONTROLLER_KEYS, AuxiliaryTopic
from kafkalint.model.facts.nodes import broker_count, brokers, dedicated_controllers, is_operated
from kafkalint.model.facts.settings import effective, is_set, setting_text
from kafkalint.model.facts.topics import (
    USE_BROKER_DEFAULT,
    brokers_at_least,
    is_used,
    min_isr,
    min_isr_key,
    replication_factor,
    replication_key,
    topics,
)

DURABLE_REPLICAS = 3
"""The replication factor that loses no data if a broker fails while another one is down."""
_DURABLE_MIN_ISR = 2
"""The lowest min.insync.replicas that puts every acknowledged record on more than one disk."""
_MIN_ISR_KEY = "min.insync.replicas"
"""The broker setting that topics inherit unless they override it."""
_MAX_LISTED_TOPICS = 3


@check
def blocked_writes(topic: Topic) -> Problems:
    """Yield a problem if min.insync.replicas requires every replica, or more.

    Raises:
        Undecided: min.insync.replicas or the replication factor is unknown.
    """
    required = min_isr(topic)
    replicas = replication_factor(topic)
    if required.need() < replicas.need():
        return
    code = "writes-rejected" if is_writable(topic).is_false else "no-spare-replica"
    explicit_first = sorted((required, replicas), key=lambda value: value.is_default)
    yield Problem(code, all_origins(explicit_first), min_isr=required, replicas=replicas)


@check
def excess_replicas(topic: Topic) -> Problems:
    """Yield a problem if the topic needs more replicas than there are brokers.

    Raises:
        Undecided: The replication factor or the number of brokers is unknown.
    """
    replicas = replication_factor(topic)
    count = broker_count(topic.cluster)
    if replicas.need() > count.need():
        code = "used-topic" if is_used(topic) else "unused-topic"
        yield Problem(code, all_origins((replicas, count)), replicas=replicas, count=count)


@check
def internal_topic(topic: Topic) -> Problems:
    """Yield a low replication factor, or else a low min ISR, which can only be raised after it.

    Raises:
        Undecided: The min ISR of the topic is unknown.
    """
    replicas = replication_factor(topic)
    if not replicas.is_known:
        yield replicas
    elif replicas.data <= topic.cluster.configured.required_min_isr:
        yield Problem("replicas-low", replicas.origins, replicas=replicas)
        return
    if has_low_own_min_isr(topic).need():
        yield Problem("min-isr-low", min_isr(topic).origins, min_isr=min_isr(topic))


@check
def auxiliary_replicas(topic: AuxiliaryTopic) -> Problems:
    """Yield a problem if an application asks for too few replicas of its topic.

    Raises:
        Undecided: The replication factor is unknown.
    """
    replicas = topic.replicas.need()
    if replicas == USE_BROKER_DEFAULT or replicas >= topic.needed:
        return
    if takes_all_writes(topic).is_false:
        code = "writes-rejected"
    elif topic.is_mirrored:
        code = "mirrored-replicas-low"
    else:
        code = "replicas-low"
    yield Problem(code, topic.replicas.origins, replicas=topic.replicas)


@fact
def takes_all_writes(auxiliary_topic: AuxiliaryTopic) -> Value[bool]:
    """Return whether the brokers' min.insync.replicas lets the application write to it at all."""
    replicas = auxiliary_topic.replicas
    if not replicas.is_known or replicas.data == USE_BROKER_DEFAULT:
        return known(True, *replicas.origins)
    topic = Topic(auxiliary_topic.name, auxiliary_topic.anchor, replicas=replicas)
    return is_writable(topic.attach(auxiliary_topic.cluster))


@fact
def mismatched_on_controllers(cluster: Cluster) -> Value[tuple[str, ...]]:
    """Return the keys that controllers use and that a broker sets to a different value."""
    keys: list[str] = []
    values: list[Value[object]] = []
    unknown_values: list[Value[object]] = []
    for controller, broker in product(dedicated_controllers(cluster), brokers(cluster)):
        if controller.is_from_files and cluster.described and is_operated(cluster.described):
            return unknown(
                controller.incomplete_reason, controller.anchor
            )  # The operator adds settings.
        for key in _static_controller_keys(broker, controller):
            if key in keys:
                continue
            on_broker = effective(broker, key)
            on_controller = effective(controller, key)
            if on_broker.is_unknown:
                unknown_values.append(on_broker)
            elif on_controller.is_unknown:
                unknown_values.append(on_controller)
            elif on_broker.get() != on_controller.get():
                keys.append(key)
                values += [on_broker, on_controller]

    if keys:
        return known(tuple(keys), *(all_origins(values) or (cluster.anchor,)))
    if unknown_values:
        return unknown(unknown_values[0].reason, *unknown_values[0].origins)
    if reason := _unread_settings_reason(cluster):
        return unknown(reason, cluster.anchor)
    return known((), cluster.anchor)


def _unread_settings_reason(cluster: Cluster) -> Reason:
    """Return why the settings of a running broker could not be read, if there is such a broker."""
    if not cluster.running:
        return NO_REASON
    reasons = (broker.incomplete_reason for broker in brokers(cluster))
    return next(filter(None, reasons), NO_REASON)


def _static_controller_keys(broker: Node, controller: Node) -> list[str]:
    """Return the keys that controllers use and that the broker's static configuration sets."""
    # A dynamic value is either for one broker alone, or known to the controllers too.
    keys = [key for key in CONTROLLER_KEYS if is_set(broker, key) and key not in broker.changed]
    if can_share_authorizer(broker, controller):
        return keys
    # `authorizer_placement` reports an authorizer that is missing, or does not fit its mode.
    return [key for key in keys if key != AUTHORIZER_KEY]


@fact
def topic_defaults(cluster: Cluster) -> Value[dict[str, str]]:
    """Return the topic defaults that all brokers share and that controllers also need."""
    defaults = {}
    for key in CONTROLLER_KEYS:
        if key.endswith(".class.name"):
            continue
        texts = {setting_text(broker, key) for broker in brokers(cluster)}
        if len(texts) == 1 and "" not in texts:
            defaults[key] = texts.pop()
    return known(defaults, cluster.anchor)


@fact
def has_low_own_min_isr(topic: Topic) -> Value[bool]:
    """Return whether the min ISR of an internal topic is too low.

    False for __consumer_offsets, which inherits the brokers' min.insync.replicas.
    """
    if topic.name == "__consumer_offsets":
        return known(False)
    required = topic.cluster.configured.required_min_isr
    return min_isr(topic).map(lambda actual: actual < required)


@fact
def uses_platform_leader_election(topic: Topic) -> bool:
    """Return whether the platform's default decides on unclean leader election."""
    key = "unclean.leader.election.enable"
    if topic.cluster.managed is None or key in topic.settings:
        return False
    return _is_default_on_all_brokers(topic.cluster, key)


@once_per_key
def _is_default_on_all_brokers(cluster: Cluster, key: str) -> bool:
    return all(key in node.settings and node.settings[key].is_default for node in brokers(cluster))


@fact
def durable_replicas(topic: Topic) -> Value[int]:
    """Return a suggested replication factor of at least 3; absent if brokers may be too few."""
    current = replication_factor(topic)
    if current.is_unknown:
        return absent(topic.anchor)
    requested = current.or_else(DURABLE_REPLICAS)
    available = _assumed_broker_count(topic.cluster, requested)
    if available < DURABLE_REPLICAS:
        return absent(topic.anchor)
    possible = min(requested, available)
    return known(max(DURABLE_REPLICAS, possible), topic.anchor)


def _assumed_broker_count(cluster: Cluster, requested_replicas: int) -> int:
    count = broker_count(cluster)
    if count.is_known:
        return count.data
    if _has_only_local_zookeeper(cluster):
        return 1
    if platform_of(cluster).generates_config:
        return requested_replicas  # An operator rejects a cluster with fewer brokers.
    return DURABLE_REPLICAS


@once
def _has_only_local_zookeeper(cluster: Cluster) -> bool:
    """Return whether the only broker described here finds ZooKeeper on its own machine."""
    nodes = brokers(cluster)
    if len(nodes) != 1:
        return False
    for address in setting_text(nodes[0], "zookeeper.connect").split(","):
        if not is_loopback(first_host(address)):
            return False
    return True


@fact
def possible_replicas(topic: Topic) -> int:
    """Return `durable_replicas`, or else the replication factor capped at the broker count."""
    durable = durable_replicas(topic)
    if durable.is_known:
        return durable.data
    requested = replication_factor(topic).or_else(DURABLE_REPLICAS)
    available = broker_count(topic.cluster).or_else(requested)
    return max(1, min(requested, available))


@fact
def possible_min_isr(topic: Topic) -> int:
    """Return a min.insync.replicas below `possible_replicas`, close to the current value."""
    replicas = possible_replicas(topic)
    current = min_isr(topic).or_else(1)
    if _DURABLE_MIN_ISR <= current < replicas:
        return current
    half_rounded_up = (replicas + 1) // 2
    suggested = max(1, min(replicas - 1, half_rounded_up))
    if suggested > current and _blocked_topics(topic, suggested):
        return current
    return suggested


@fact
def durable_min_isr(topic: Topic) -> Value[int]:
    """Return a suggested min.insync.replicas of at least 2; absent without `durable_replicas`."""
    replicas = durable_replicas(topic)
    if not replicas.is_known:
        return replicas
    current = min_isr(topic).or_else(1)
    with_spare_replica = min(current, replicas.data - 1)
    return replicas.with_data(max(_DURABLE_MIN_ISR, with_spare_replica))


@fact
def has_written_default_min_isr(topic: Topic) -> bool:
    """Return whether it represents the defaults for new topics, with an explicit min ISR."""
    value = min_isr(topic)
    return topic.kind == "default" and value.is_known and not value.is_default


@fact
def replication_keys(topic: Topic) -> str:
    """Return the replication factor keys to raise before applying `durable_min_isr`."""
    keys = ["replication.factor"]
    for replication in _blocked_topics(topic, durable_min_isr(topic).or_else(0)):
        if replication.key not in keys:
            keys.append(replication.key)
    return ", ".join(keys)


@fact
def topics_to_copy_first(topic: Topic) -> tuple[str, ...]:
    """Return up to three other topics that have too few replicas for `durable_min_isr`."""
    blocked = _blocked_topics(topic, durable_min_isr(topic).or_else(0))
    listed: list[Topic] = []
    for group in blocked.values():
        listed += group[:_MAX_LISTED_TOPICS]
    return tuple(other.name for other in listed[:_MAX_LISTED_TOPICS])


@dataclass(frozen=True)
class _Replication:
    """A replication factor, and the broker setting for it."""

    factor: int
    key: str


def _blocked_topics(topic: Topic, new_min_isr: int) -> dict[_Replication, list[Topic]]:
    """Return the topics that have no spare replica once `topic` gets a new min.insync.replicas.

    They inherit the same broker setting. A group may contain `topic`, but not only `topic`.
    """
    if not _inherits_min_isr(topic):
        return {}
    is_min_isr_capped = brokers_at_least(topic.cluster, "3.7").is_true
    blocked = {}
    for replication, group in _topics_inheriting_min_isr(topic.cluster).items():
        if replication.factor == 1 and is_min_isr_capped:
            continue
        if replication.factor <= new_min_isr and group != [topic]:
            blocked[replication] = group
    return blocked


def _inherits_min_isr(topic: Topic) -> bool:
    return min_isr_key(topic) == _MIN_ISR_KEY and _MIN_ISR_KEY not in topic.settings


@once
def _topics_inheriting_min_isr(cluster: Cluster) -> dict[_Replication, list[Topic]]:
    """Group the topics that inherit min.insync.replicas by replication factor and its key.

    Cached so that per-topic facts do not iterate over thousands of topics.
    """
    groups: dict[_Replication, list[Topic]] = {}
    for topic in topics(cluster):
        if _inherits_min_isr(topic):
            factor = replication_factor(topic).or_else(DURABLE_REPLICAS)
            groups.setdefault(_Replication(factor, replication_key(topic)), []).append(topic)
    return groups
