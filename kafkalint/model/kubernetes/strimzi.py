"""Strimzi resources, and their assignment to a `Kafka` by label, namespace and proximity."""

from collections.abc import Iterator, Sequence
from functools import lru_cache
from typing import NamedTuple

from kafkalint.core.phrases import phrase
from kafkalint.core.prefixes import common_prefix
from kafkalint.core.values import Value, collect, unknown
from kafkalint.knowledge.strimzi_operator import Operator
from kafkalint.model import Cluster, DeclaredResource
from kafkalint.model.inputs import Unit
from kafkalint.model.kinds import Software, StorageKind
from kafkalint.model.kubernetes.objects import Field, KubernetesObject, root
from kafkalint.model.kubernetes.resources import KubernetesResource
from kafkalint.model.target import NAMESPACE, Selector, Target, text_selector
from kafkalint.syntax.placeholders import FROM_RELEASE, may_be_same_name, placeholder
from kafkalint.workspace.environment_files import environment_of, environment_word

GROUP = "kafka.strimzi.io"
CLUSTER_LABEL = "strimzi.io/cluster"
BOOTSTRAP = "-kafka-bootstrap"
NEARBY_DISTANCE = 2
"""The `distance` between files in a directory and its parent.

Our choice: it includes a `topics/` subdirectory, but not a sibling environment's directory.
"""
_POOL = "KafkaNodePool"
_LABELLED = (_POOL, "KafkaTopic", "KafkaUser")
ENTITY_OPERATORS = {"KafkaTopic": "topicOperator", "KafkaUser": "userOperator"}
"""The field of `spec.entityOperator` for the operator that applies each kind."""

KRAFT = "strimzi.io/kraft"
NODE_POOLS = "strimzi.io/node-pools"
MIGRATION_MODES = ("migration", "rollback")
USE_CONNECTORS = "strimzi.io/use-connector-resources"
KEPT_BY: dict[str, StorageKind] = {"ephemeral": "pod", "persistent-claim": "volume"}
"""Whether data lives as long as the pod or the volume, by storage type."""


def annotated_mode(kafka: KubernetesObject, annotation: str) -> str:
    """Return what the operator makes of `KRAFT` or `NODE_POOLS`, or "" if the value is unresolved.

    It ignores case, and takes a value that it does not know for "disabled"
    (KafkaMetadataStateManager and ReconcilerUtils.nodePoolsEnabled).
    """
    text = kafka.annotations.get(annotation, "")
    if placeholder(text):
        return ""
    modes = ("enabled", *MIGRATION_MODES) if annotation == KRAFT else ("enabled",)
    return text.lower() if text.lower() in modes else "disabled"


class StrimziIndex:
    """The resources of Strimzi's own kinds in all files, in order."""

    def __init__(
        self, objects: Sequence[KubernetesObject], installers: Sequence[KubernetesObject]
    ) -> None:
        self.installers = installers
        """The resources and documents that install the operator."""
        self._by_kind: dict[str, list[KubernetesObject]] = {}
        for resource in objects:
            self._by_kind.setdefault(resource.kind, []).append(resource)
        self.clusters = [kafka for kafka in self.of_kind("Kafka") if _is_complete(kafka)]
        """Every complete `Kafka`; one without listeners is a patch of another."""
        self.cluster_names = {kafka.name for kafka in self.of_kind("Kafka")}
        self._owners = {
            id(item): _owners(item, self.clusters) for item in objects if item.kind in _LABELLED
        }
        self._closest: dict[tuple[int, str], KubernetesObject | None] = {}

    def of_kind(self, *kinds: str) -> Iterator[KubernetesObject]:
        """Iterate over the resources of the given kinds."""
        return (resource for kind in kinds for resource in self._by_kind.get(kind, ()))

    def members(self, kafka: KubernetesObject, kind: str) -> list[KubernetesObject]:
        """Return the resources of a kind that name `kafka` by their label.

        Where several `Kafka` have its name (an environment each, or alternatives), a resource
        belongs to the closest one; several that are equally close share node pools, and overlays
        share all kinds.
        Among resources with the same name, the closest to `kafka` wins, or the last in a file.
        """
        closest: dict[str, KubernetesObject] = {}
        for member in self._owned(kafka, kind):
            rival = closest.get(member.name)
            is_redefined = rival is not None and rival.root.path == member.root.path
            if rival is None or is_redefined or distance(member, kafka) < distance(rival, kafka):
                closest[member.name] = member
        return list(closest.values())

    def _owned(self, kafka: KubernetesObject, kind: str) -> Iterator[KubernetesObject]:
        candidates = list(self.of_kind(kind))
        if kind == _POOL and kafka.unit is not None:
            pools_of_unit = [pool for pool in candidates if pool.unit is kafka.unit]
            candidates = pools_of_unit or candidates
        is_shared = kind == _POOL or kafka.unit is not None
        for member in candidates:
            owners = self._owners[id(member)]
            if not is_shared:
                owners = owners[:1]
            if any(owner is kafka for owner in owners):
                yield member

    def unowned(self) -> Iterator[KubernetesObject]:
        """Yield the node pools, topics and users that no `Kafka` in these files selects."""
        return (member for member in self.of_kind(*_LABELLED) if not self._owners[id(member)])

    def possible_members(self, kafka: KubernetesObject, kind: str) -> list[KubernetesObject]:
        """Return the resources near `kafka` that may be its own, since their label is unknown."""
        possible = []
        for member in self.unowned():
            if member.kind != kind or not placeholder(member.labels.get(CLUSTER_LABEL, "")):
                continue
            if _may_watch(kafka, member) and distance(member, kafka) <= NEARBY_DISTANCE:
                possible.append(member)
        return possible

    def external_cluster_members(self) -> list[list[KubernetesObject]]:
        """Group topics and users by unit and cluster label if no file describes that cluster."""
        result: dict[tuple[str, Unit | None], list[KubernetesObject]] = {}
        for member in self.of_kind("KafkaTopic", "KafkaUser"):
            label = member.labels.get(CLUSTER_LABEL, "")
            kafka = self.closest(member)
            is_stray = kafka is not None and distance(member, kafka) <= 1
            is_described = self._owners[id(member)] or any(
                other.name == label and share_environment(member, other)
                for other in self.of_kind("Kafka")
            )
            if label and not is_described and not is_stray:
                result.setdefault((label, member.unit), []).append(member)
        return list(result.values())

    def closest(self, resource: KubernetesObject, name: str = "") -> KubernetesObject | None:
        """Return the nearest `Kafka` in the resource's namespace, optionally by name."""
        key = id(resource), name
        if key not in self._closest:
            possible = [
                kafka
                for kafka in self.clusters
                if share_namespace(kafka, resource) and name in ("", kafka.name)
                if share_environment(resource, kafka)
            ]
            nearest = min(possible, key=lambda kafka: distance(kafka, resource), default=None)
            self._closest[key] = nearest
        return self._closest[key]

    def config_maps(self, kafka: KubernetesObject, name: str) -> list[KubernetesObject]:
        """Return the ConfigMaps that a `Kafka` may refer to by a name.

        A unit with another `Kafka` of the same name is an alternative, such as a sibling overlay.
        """
        namesakes = (other for other in self.clusters if other.name == kafka.name)
        other_units = [other.unit for other in namesakes if other.unit is not kafka.unit]
        config_maps = []
        for config_map in self.of_kind("ConfigMap"):
            if config_map.unit is not None and config_map.unit in other_units:
                continue
            is_near = share_namespace(config_map, kafka) and share_environment(config_map, kafka)
            if is_near and may_be_same_name(config_map.name, name):
                config_maps.append(config_map)
        return config_maps

    def certificates(self, kafka: KubernetesObject, secret: str) -> list[KubernetesObject]:
        """Return the closest cert-manager `Certificate` resources that write a `Kafka`'s Secret."""
        by_distance: dict[int, list[KubernetesObject]] = {}
        for certificate in self.of_kind("Certificate"):
            writes_secret = certificate.root.word("spec", "secretName") == secret
            # One without an issuer is a patch of another.
            if not writes_secret or not certificate.has("issuerRef"):
                continue
            steps = distance(certificate, kafka)
            has_namespace = certificate.namespace and certificate.namespace == kafka.namespace
            is_related = steps <= NEARBY_DISTANCE or (
                has_namespace and self.closest(certificate) is kafka
            )
            is_for_environment = _environment(certificate) in ("", _environment(kafka))
            if is_related and is_for_environment and share_namespace(certificate, kafka):
                by_distance.setdefault(steps, []).append(certificate)
        return by_distance[min(by_distance)] if by_distance else []

    def addressed(self, resource: KubernetesObject, host: str) -> KubernetesObject | None:
        """Return the `Kafka` whose bootstrap Service is `host`, or None.

        Falls back to a single nearby match in another namespace.
        """
        name, _, domain = host.partition(BOOTSTRAP)
        namespace = domain.strip(".").partition(".")[0]
        kafka = self.closest(resource, name)
        if kafka is not None and namespace in ("", kafka.namespace or namespace):
            return kafka
        others = [
            cluster
            for cluster in self.clusters
            if cluster.name == name and namespace in ("", cluster.namespace)
            if distance(cluster, resource) <= NEARBY_DISTANCE
        ]
        return others[0] if len(others) == 1 else None


def _owners(
    resource: KubernetesObject, clusters: Sequence[KubernetesObject]
) -> list[KubernetesObject]:
    """Return the closest of the clusters that a resource may name by its label."""
    label = resource.labels.get(CLUSTER_LABEL, "")
    if label == FROM_RELEASE and len(clusters) == 1:
        label = clusters[0].name
    named = [
        kafka
        for kafka in clusters
        if _may_watch(kafka, resource)
        and share_environment(resource, kafka)
        and (label == kafka.name or _may_name(label, kafka.name, distance(resource, kafka)))
    ]
    named = [kafka for kafka in named if kafka.name == label] or named
    nearest = min((distance(resource, kafka) for kafka in named), default=0)
    return [kafka for kafka in named if distance(resource, kafka) == nearest]


def _may_watch(kafka: KubernetesObject, member: KubernetesObject) -> bool:
    """Return whether a resource may be in the namespace of a `Kafka`, or in one that it watches."""
    if share_namespace(member, kafka):
        return True
    operator = ENTITY_OPERATORS.get(member.kind, "")
    watched = kafka.root.word("spec", "entityOperator", operator, "watchedNamespace")
    return watched == member.namespace or bool(placeholder(watched))


def target_of(member: KubernetesObject, kafka: KubernetesObject | None) -> Target:
    """Return the namespace and the label of a topic or a user. `kafka` is its owner, if known."""
    operator = ENTITY_OPERATORS.get(member.kind, "")
    watched = kafka and kafka.root.word("spec", "entityOperator", operator, "watchedNamespace")
    label = text_selector(
        CLUSTER_LABEL,
        member.labels.get(CLUSTER_LABEL, ""),
        root(member).get("metadata", "labels", CLUSTER_LABEL).place,
        of_cluster=kafka.name if kafka else None,
    )
    return namespace_selector(member, None if watched else kafka), label


def namespace_selector(member: KubernetesObject, kafka: KubernetesObject | None) -> Selector:
    """Return the namespace of a resource, by default that of the `Kafka` which watches it.

    Kubernetes cannot move a resource to another namespace, so the former one is pruned.
    """
    location = root(member).get("metadata", "namespace").place
    of_cluster = kafka.namespace if kafka else None
    namespace = member.namespace or of_cluster or ""
    return text_selector(NAMESPACE, namespace, location, of_cluster=of_cluster, replaces=True)


def share_environment(member: KubernetesObject, kafka: KubernetesObject) -> bool:
    """Return whether a resource of one unit may be for the `Kafka` of another."""
    if member.unit is kafka.unit:
        return True
    return _environment(member) in ("", _environment(kafka) or "production")


def _environment(resource: KubernetesObject) -> str:
    name = resource.unit.name if resource.unit else resource.root.path
    return environment_of(environment_word(name))


def _is_complete(kafka: KubernetesObject) -> bool:
    """Return whether a `Kafka` has the listeners that the API requires."""
    return kafka.root.entry("spec", "kafka", "listeners") is not None


def _may_name(label: str, name: str, file_distance: int) -> bool:
    """Return whether a label and a name in nearby templates may resolve to the same text."""
    if file_distance > NEARBY_DISTANCE or not label:
        return False
    return bool(placeholder(name) or may_be_same_name(label, name))


def share_namespace(one: KubernetesObject, other: KubernetesObject) -> bool:
    """Return whether two namespaces may be equal; Kustomize or kubectl can set a missing one."""
    if one.namespace == other.namespace or not one.namespace or not other.namespace:
        return True
    return bool(placeholder(one.namespace) or placeholder(other.namespace))


def distance(one: KubernetesObject, other: KubernetesObject) -> int:
    """Return 0 for the same file, or else 1 plus the directory steps between the files.

    Built resources count as being in the directory of their unit.
    """
    if one.root.path == other.root.path and one.unit is other.unit:
        return 0
    directory = _location(one)
    other_directory = _location(other)
    return (
        1
        + directory.count("/")
        + other_directory.count("/")
        - 2 * _shared_depth(directory, other_directory)
    )


def _location(resource: KubernetesObject) -> str:
    path = f"{resource.unit.path}/" if resource.unit else resource.root.path
    return path[: path.rfind("/") + 1].removeprefix("./")


def shared_depth(one: KubernetesObject, other: KubernetesObject) -> int:
    """Return the number of leading directories that the files of two resources share."""
    return _shared_depth(_location(one), _location(other))


@lru_cache(maxsize=4096)
def _shared_depth(*directories: str) -> int:
    return common_prefix(directories).count("/")


def inherited_labels(resource: KubernetesObject) -> dict[str, str]:
    """Return the labels that pods get from a resource (STRIMZI_LABELS_EXCLUSION_PATTERN)."""
    excluded = ("app.kubernetes.io/", "kustomize.toolkit.fluxcd.io")
    return {key: text for key, text in resource.labels.items() if not key.startswith(excluded)}


def volumes(storage: Field) -> list[Field]:
    """Return the volumes of a `storage` block: itself, unless it is a JBOD."""
    if storage.get("type").word == "jbod":
        return storage.get("volumes").items()
    return [] if storage.is_absent else [storage]


class StrimziListener(NamedTuple):
    """One entry of `spec.kafka.listeners`."""

    field: Field
    name: Value[str]
    port: Value[int]
    kind: Value[str]  # "internal", "loadbalancer"…
    tls: Value[bool]

    @property
    def authentication(self) -> Value[str]:
        """The authentication type, such as "tls" or "scram-sha-512"; absent if none."""
        return self.field.get("authentication", "type").text()

    @property
    def identifier(self) -> str:
        """The operator's name for the listener, such as "external-9094"."""
        return f"{self.name.data}-{self.port.map(str).or_else('?')}" if self.name.is_known else "?"


class Pool(NamedTuple):
    """Nodes that are described together: a `KafkaNodePool`, or `spec.kafka` and `spec.zookeeper`.

    `field` holds replicas and storage; `roles` are "broker" and "controller".
    """

    name: str
    field: Field
    roles: Value[tuple[str, ...]]
    labels: dict[str, str]

    @property
    def replicas(self) -> Value[int]:
        """The number of nodes in the pool."""
        return self.field.get("replicas").integer()

    @property
    def place(self) -> Field:
        """The `replicas` field if present, or else the pool's field."""
        replicas = self.field.get("replicas")
        return replicas if replicas.node is not None else self.field


class LagExporter(NamedTuple):
    """A component that reports consumer lag: its field of `spec`, and the name of its pods."""

    title: str
    key: str
    component: str


KAFKA_EXPORTER = LagExporter("Kafka Exporter", "kafkaExporter", "kafka-exporter")
EXTRA_METRICS = LagExporter("Extra Metrics", "extraMetrics", "extra-metrics")
"""It replaces Kafka Exporter, with the same metric names (Strimzi's CHANGELOG.md, 1.4.0)."""
LAG_EXPORTERS = (KAFKA_EXPORTER, EXTRA_METRICS)


class DescribedKafka(NamedTuple):
    """A `Kafka`, and the releases of the operator that may run it."""

    resource: KubernetesObject
    spec: Field
    listeners: list[StrimziListener]
    operator: Operator
    pools: tuple[Pool, ...]

    @property
    def kafka(self) -> Field:
        """The `spec.kafka` field."""
        return self.spec.get("kafka")

    @property
    def metrics_reference(self) -> Field:
        """The `name` and `key` of the ConfigMap with the rules of the JMX exporter."""
        return self.kafka.get("metricsConfig", "valueFrom", "configMapKeyRef")

    @property
    def lag_exporters(self) -> list[LagExporter]:
        """The lag exporters that it enables, and that its operator may have."""
        available = [KAFKA_EXPORTER] if self.operator.is_before("1.4") else LAG_EXPORTERS
        return [exporter for exporter in available if not self.spec.get(exporter.key).is_absent]

    @property
    def recommended_lag_exporter(self) -> LagExporter:
        """The newest lag exporter that every possible operator has."""
        return EXTRA_METRICS if self.operator.is_at_least("1.4") else KAFKA_EXPORTER

    @property
    def is_kraft(self) -> bool:
        """Whether the cluster runs in KRaft mode."""
        has_zookeeper = self.spec.get("zookeeper").is_known and not self.has_leftover_zookeeper
        is_switched = annotated_mode(self.resource, KRAFT) == "enabled"
        return self.resource.version == "v1" or not has_zookeeper or is_switched

    @property
    def has_leftover_zookeeper(self) -> bool:
        """Whether it has `spec.zookeeper` beside controllers, and the operator may ignore it."""
        may_ignore = self.operator.needs_node_pools or not self.operator.is_before("0.48")
        if not self.spec.get("zookeeper").is_known or not may_ignore:
            return False
        if annotated_mode(self.resource, KRAFT) in MIGRATION_MODES:
            return False
        return any("controller" in pool.roles.or_else(()) for pool in self.pools)

    def pod_template(self, pool: Pool, software: Software = "kafka") -> Field:
        """Return the `template.pod` that applies to a pool."""
        return self.template(pool, "pod", software)

    def template(self, pool: Pool, key: str, software: Software = "kafka") -> Field:
        """Return the part of `template` that applies to a pool, such as "perPodService".

        Up to Strimzi 0.48, a pool's `template` replaces that of the `Kafka`. Since 0.49, it
        replaces only the keys that it has (KafkaPool.processTemplate).
        """
        template = pool.field.get("template")
        shared = self.spec.get(software, "template", key)
        override = template if self.operator.is_at_most("0.48") else template.get(key)
        if override.is_absent and not shared.is_absent:
            return shared
        return template.get(key)

    def may_hide_pod_template(self, pool: Pool) -> bool:
        """Return whether only some of the possible operators apply a pool's `pod_template`."""
        template = pool.field.get("template")
        if template.is_absent or self.operator.is_at_least("0.49"):
            return False
        return template.get("pod").is_absent and self.pod_template(pool).is_filled

    def pod_labels(
        self, component: str, template: Field, pool_labels: dict[str, str]
    ) -> dict[str, str]:
        """Return the labels of the pods of "kafka", "zookeeper" or a lag exporter.

        `template` is their `template.pod`. The `pool_labels` of a `KafkaNodePool` replace those of
        the `Kafka`. Sources: Labels.generateDefaultLabels and KafkaPool, Strimzi 0.36 to 1.2.
        """
        name = self.resource.name
        return {
            **(pool_labels or inherited_labels(self.resource)),
            **{key: field.word for key, field in template.get("metadata", "labels").entries()},
            "app.kubernetes.io/name": component,
            "app.kubernetes.io/instance": name,
            "app.kubernetes.io/managed-by": "strimzi-cluster-operator",
            "app.kubernetes.io/part-of": f"strimzi-{name}",
            "strimzi.io/cluster": name,
            "strimzi.io/component-type": component,
            "strimzi.io/kind": "Kafka",
            "strimzi.io/name": f"{name}-{component}",
        }

    @property
    def has_inline_brokers(self) -> bool:
        """Whether `spec.kafka` defines the brokers without node pools, as up to Strimzi 0.45."""
        uses_pools = annotated_mode(self.resource, NODE_POOLS) == "enabled"
        is_supported = not (uses_pools or (self.is_kraft and self.operator.needs_node_pools))
        return is_supported and not self.kafka.get("replicas").is_absent

    @property
    def lacks_node_pools(self) -> bool:
        """Whether it has inline brokers, and no node pool is waiting to replace them."""
        return self.has_inline_brokers and not self.pools

    @property
    def broker_count(self) -> Value[int]:
        """The number of brokers in these files."""
        if self.lacks_node_pools:
            return self.kafka.get("replicas").integer()
        for pool in self.pools:
            if pool.roles.is_unknown:
                return pool.roles.propagate()
        counts = [pool.replicas for pool in self.pools if "broker" in pool.roles.or_else(())]
        if not counts:
            return unknown(phrase("unknown.no-brokers"), self.spec.place)
        return collect(counts).map(sum)


class OperatedResource(KubernetesResource):
    """A resource of one of Strimzi's kinds; `operator` has the releases that may run it."""

    operator: Operator


class StrimziResource(OperatedResource):
    """A resource of a cluster. `kafka` is None if the cluster's `Kafka` is not in these files."""

    kafka: DescribedKafka | None
    index: StrimziIndex


class StrimziKafka(StrimziResource):
    """A `Kafka` resource.

    Attributes:
        broker_ids: The node IDs of its brokers after a pull request, as far as the base shows them.
    """

    kafka: DescribedKafka
    broker_ids: frozenset[int] | None = None


class StrimziClient(StrimziResource):
    """Connect, MirrorMaker 2 or a bridge; `target` is the field with its `bootstrapServers`."""

    target: Field


class StrimziConnector(OperatedResource):
    """A `KafkaConnector` in the directory of the `KafkaConnect` resource `worker`."""

    worker: KubernetesObject
    index: StrimziIndex


class UnownedResource(KubernetesResource):
    """A node pool, topic or user near a cluster that no `Kafka` in these files selects."""

    cluster_name: str
    kafka: KubernetesObject | None
    index: StrimziIndex


class KafkaSuperUsers(DeclaredResource):
    """The super users of a `Kafka`, as a subject of their own."""

    users: Field


class NotReadyStatus(DeclaredResource):
    """The status of a resource that is not ready.

    It is an observation, so unlike an `OperatedResource` it needs no data about the operator.
    """

    condition: Field


def described_kafka(cluster: Cluster) -> DescribedKafka | None:
    """Return the `Kafka` resource of a cluster, or None if it has none in these files."""
    for resource in cluster.resources:
        if isinstance(resource, StrimziKafka):
            return resource.kafka
    return None


def not_ready_condition(resource: KubernetesObject) -> Field | None:
    """Return the condition `NotReady`, or the false `Ready` that the Topic Operator writes."""
    for condition in root(resource).find("status.conditions[]"):
        state = (condition.get("type").word, condition.get("status").word)
        if state in (("NotReady", "True"), ("Ready", "False")):
            return condition
    return None
