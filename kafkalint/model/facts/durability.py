"""Zone redundancy, and the topics of other applications."""

from collections.abc import Iterable, Iterator

from kafkalint.core.phrases import phrase
from kafkalint.core.sentences import defaults_to
from kafkalint.core.values import Provenance, Value, absent, known, unknown
from kafkalint.knowledge.definitions import settings as kafka_settings
from kafkalint.model import Cluster, Node, Part, RelatedService, Topic
from kafkalint.model.addresses import find_addresses
from kafkalint.model.entity import EntityIdentity
from kafkalint.model.facts import fact, subject
from kafkalint.model.facts.availability.failure_outcomes import (
    stays_replicated_after_zone_loss,
    survives_zone_loss,
    unseen_topics,
)
from kafkalint.model.facts.listeners.client_connections import is_address_of
from kafkalint.model.facts.nodes import broker_count, brokers, dedicated_controllers
from kafkalint.model.facts.quorum import quorum
from kafkalint.model.facts.topics import common_broker_value, used_topics

CONTROLLER_KEYS = (
    "default.replication.factor",
    "num.partitions",
    "min.insync.replicas",
    "unclean.leader.election.enable",
    "log.retention.ms",
    "log.retention.hours",
    "log.retention.bytes",
    "remote.log.storage.system.enable",
    "authorizer.class.name",
    "create.topic.policy.class.name",
    "alter.config.policy.class.name",
)
"""Keys that a KRaft controller reads itself: ReplicationControlManager, ConfigurationControlManager
(topic defaults), ControllerConfigurationValidator (tiered storage), ControllerServer (authorizer
and policies)."""

AUXILIARY_KEYS = {
    "config.storage.replication.factor": 3,
    "offset.storage.replication.factor": 3,
    "status.storage.replication.factor": 3,
    "kafkastore.topic.replication.factor": 3,
    "ksql.internal.topic.replicas": 3,
    "ksql.streams.replication.factor": 3,
    "confluent.license.topic.replication.factor": 3,
    "confluent.metadata.topic.replication.factor": 3,
    "confluent.balancer.topic.replication.factor": 3,
    "confluent.cluster.link.metadata.topic.replication.factor": 3,
    "confluent.metrics.reporter.topic.replicas": 3,
    "confluent.security.event.logger.exporter.kafka.topic.replicas": 3,
    "rlmm.config.remote.log.metadata.topic.replication.factor": 3,
    "replication.factor": 1,
    "offset-syncs.topic.replication.factor": 2,
    "checkpoints.topic.replication.factor": 2,
    "cruise.control.metrics.topic.replication.factor": 2,
}
"""Key to the recommended number of replicas: Connect's DistributedConfig, Schema Registry,
ksqlDB, Confluent Server, tiered storage's metadata manager, Control Center, MirrorMaker 2,
Cruise Control."""


_MIRROR_REPLICAS_KEY = "replication.factor"
_MIRROR_DEFAULT_REPLICAS = 2
"""The default of MirrorSourceConfig."""

_OPTIONAL_FEATURE_PREFIXES = (
    "confluent.license.",
    "confluent.balancer.",
    "confluent.cluster.link.",
    "confluent.metrics.reporter.topic.replicas",
)
"""Parts of Confluent Server without which its brokers still serve clients."""
_STRICT_REPLICATION_PREFIXES = (
    "config.storage.",
    "offset.storage.",
    "status.storage.",
    "ksql.internal.",
    "replication.factor",
    *_OPTIONAL_FEATURE_PREFIXES,
)
"""Keys whose application fails with too few brokers; Schema Registry uses fewer replicas."""


class AuxiliaryTopic(Part):
    """A topic with the state of an application next to Kafka or of a broker plug-in.

    Attributes:
        needed: The lowest replication factor that is not reported.
    """

    key: str = ""
    owner: str = ""
    needed: int = 3
    replicas: Value[int] = absent()
    brokers: Value[int] = absent()  # of its cluster
    is_mirrored: bool = False  # it stands for the topics that MirrorMaker copies

    @property
    def identity(self) -> EntityIdentity:
        """The key of its replication factor, and the process that creates it."""
        return EntityIdentity(self.key, self.owner)


@subject("auxiliary-topic")
def auxiliary_topics(cluster: Cluster) -> Iterable[AuxiliaryTopic]:
    """Yield one topic for each replication key that is set on brokers or related services."""
    mirrored = {topic.anchor: topic for topic in _mirror_flows(cluster)}
    yield from mirrored.values()

    configured: list[AuxiliaryTopic] = []
    for broker in brokers(cluster):
        configured += _configured_topics(cluster, broker, broker_count(cluster))
    for service in cluster.related_services:
        configured += _configured_topics(cluster, service, _broker_count_for(service, cluster))
    for topic in configured:
        if topic.anchor not in mirrored:
            yield topic


def _configured_topics(
    cluster: Cluster, owner: Node | RelatedService, available_brokers: Value[int]
) -> Iterator[AuxiliaryTopic]:
    is_mirror_maker = any("->" in key for key in owner.settings)
    max_needed = cluster.configured.required_min_isr + 1
    for key, recommended in AUXILIARY_KEYS.items():
        setting = owner.settings.get(key)
        if setting is None or not setting.origins:
            continue
        if is_mirror_maker:
            recommended = max(recommended, _MIRROR_DEFAULT_REPLICAS)
        topic = AuxiliaryTopic(
            key,
            setting.origins[0],
            key=key,
            owner=owner.name,
            needed=min(recommended, max_needed),
            replicas=_parse_int(setting),
            brokers=available_brokers,
        )
        yield topic.attach(cluster)


def mirrored_topics(cluster: Cluster) -> list[Topic]:
    """Return a stand-in for the topics that each flow of MirrorMaker 2 creates in the cluster."""
    return [
        Topic("mirrored topics", flow.anchor, replicas=flow.replicas).attach(cluster)
        for flow in _mirror_flows(cluster)
    ]


def _mirror_flows(cluster: Cluster) -> Iterator[AuxiliaryTopic]:
    """Yield the replication of each MirrorMaker 2 flow into the cluster."""
    for service in cluster.related_services:
        for source, target in service.flows:
            flow = f"{source}->{target}"
            copies_nothing = service.settings.get(f"{flow}.topics", absent()).or_else(None) == ""
            servers = service.settings.get(f"{target}.bootstrap.servers", absent())
            if not copies_nothing and reaches(servers, cluster):
                yield _flow_topic(cluster, service, flow)


def _flow_topic(cluster: Cluster, service: RelatedService, flow: str) -> AuxiliaryTopic:
    replicas = _flow_replicas(service, flow)
    topic = AuxiliaryTopic(
        _MIRROR_REPLICAS_KEY,
        replicas.origins[0],
        key=_MIRROR_REPLICAS_KEY,
        owner=service.name,
        # DefaultConfigPropertyFilter does not copy min.insync.replicas, so the brokers' applies.
        needed=_replicas_above_min_isr(cluster),
        replicas=_parse_int(replicas),
        brokers=broker_count(cluster),
        is_mirrored=True,
    )
    return topic.attach(cluster)


def _replicas_above_min_isr(cluster: Cluster) -> int:
    min_isr = common_broker_value(cluster, "min.insync.replicas").or_else(1)
    return max(min_isr, cluster.configured.required_min_isr) + 1


@fact
def advised_replicas(auxiliary_topic: AuxiliaryTopic) -> int:
    """Return the replication factor with which acks=all writes continue during a restart."""
    return max(auxiliary_topic.needed, _replicas_above_min_isr(auxiliary_topic.cluster))


def _flow_replicas(service: RelatedService, flow: str) -> Value[str]:
    for_all_flows = service.settings.get(_MIRROR_REPLICAS_KEY, absent(service.anchor))
    setting = service.settings.get(f"{flow}.{_MIRROR_REPLICAS_KEY}", for_all_flows)
    if not setting.is_absent:
        return setting
    if service.incomplete_reason:
        return unknown(service.incomplete_reason, *setting.origins)
    default = str(_MIRROR_DEFAULT_REPLICAS)
    reason = defaults_to("MirrorMaker", f"{_MIRROR_REPLICAS_KEY}={default}")
    return Value(default, setting.origins, Provenance.KAFKA, reason)


def reaches(servers: Value[str], cluster: Cluster) -> bool:
    """Return whether a bootstrap address belongs to a broker or to Strimzi's Service for them."""
    strimzi_service = f"{cluster.name}-kafka-bootstrap"
    for address in find_addresses(servers.or_else("")):
        service_name, _, _ = address.host.partition(".")
        for broker in brokers(cluster):
            if service_name == strimzi_service or is_address_of(address, broker):
                return True
    return False


def _broker_count_for(service: RelatedService, cluster: Cluster) -> Value[int]:
    """Return the broker count; unknown if the service may bootstrap from another cluster."""
    servers = service.settings.get("bootstrap.servers")
    if servers is None:
        return broker_count(cluster)
    for address in find_addresses(servers.or_else("")):
        if any(is_address_of(address, node) for node in service.cluster.nodes):
            return broker_count(cluster)
    reason = phrase("topic.other-cluster")
    return unknown(reason, *servers.origins)


@fact
def has_enough_brokers(auxiliary_topic: AuxiliaryTopic) -> Value[bool]:
    """Return whether there are enough brokers for the application to create the topic."""
    count = auxiliary_topic.brokers
    if not auxiliary_topic.key.startswith(_STRICT_REPLICATION_PREFIXES) or count.or_else(1) == 0:
        return known(True, auxiliary_topic.anchor)
    if not count.is_known:
        return unknown(count.reason, *count.origins)
    return auxiliary_topic.replicas.map(lambda number: number <= count.data)


@fact
def is_of_broker_feature(auxiliary_topic: AuxiliaryTopic) -> bool:
    """Return whether only a part of Confluent Server needs it, and clients do not notice."""
    return auxiliary_topic.key.startswith(_OPTIONAL_FEATURE_PREFIXES)


def _parse_int(value: Value[str]) -> Value[int]:
    return kafka_settings.parse("num.partitions", value, "broker")  # any plain int key


@fact
def two_zones_suffice(cluster: Cluster) -> bool:
    """Return whether losing either zone provably leaves a quorum and two replicas per topic."""
    if unseen_topics(cluster):
        return False
    for topic in used_topics(cluster):
        if not stays_replicated_after_zone_loss(topic).is_true:
            return False
    if cluster.managed is not None:
        return True  # The platform runs the quorum.
    cluster_quorum = quorum(cluster)
    return cluster_quorum is not None and survives_zone_loss(cluster_quorum).is_true


@fact
def has_dedicated_controllers(cluster: Cluster) -> bool:
    """Return whether both brokers and controllers without the broker role are described."""
    return bool(brokers(cluster) and dedicated_controllers(cluster))
