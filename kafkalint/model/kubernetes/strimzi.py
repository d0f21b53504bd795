"""Strimzi resources and their relations."""

from __future__ import annotations

from typing import NamedTuple

from kafkalint.core.values import Value, derive, unknown
from kafkalint.knowledge.strimzi_operator import Operator
from kafkalint.model import DeclaredResource
from kafkalint.model.kubernetes.fields import Field, root
from kafkalint.model.kubernetes.objects import KubernetesObject
from kafkalint.model.kubernetes.resources import KubernetesResource
from kafkalint.model.kubernetes.strimzi_index import StrimziIndex

KRAFT = "strimzi.io/kraft"
NODE_POOLS = "strimzi.io/node-pools"
KEPT_BY = {"ephemeral": "pod", "persistent-claim": "volume"}
"""Whether data lives as long as the pod or the volume, by storage type."""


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
        return f"{self.name.data}-{self.port.or_else('?')}" if self.name.is_known else "?"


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
    def is_kraft(self) -> bool:
        """Whether the cluster runs in KRaft mode."""
        has_zookeeper = self.spec.get("zookeeper").is_known
        is_switched = self.resource.annotations.get(KRAFT) == "enabled"
        return self.resource.version == "v1" or not has_zookeeper or is_switched

    @property
    def has_inline_brokers(self) -> bool:
        """Whether `spec.kafka` defines the brokers without node pools, as up to Strimzi 0.45."""
        uses_pools = self.resource.annotations.get(NODE_POOLS) == "enabled"
        is_supported = not (uses_pools or (self.is_kraft and self.operator.needs_node_pools))
        return is_supported and not self.kafka.get("replicas").is_absent

    @property
    def broker_count(self) -> Value[int]:
        """The number of brokers in these files."""
        if not self.pools and self.has_inline_brokers:
            return self.kafka.get("replicas").integer()
        counts = [pool.replicas for pool in self.pools if "broker" in pool.roles.or_else(())]
        if not counts:
            return unknown("no brokers are described here", self.spec.place)
        return derive(lambda *numbers: sum(numbers), *counts)


class OperatedResource(KubernetesResource):
    """A resource of one of Strimzi's kinds; `operator` has the releases that may run it."""

    operator: Operator


class StrimziResource(OperatedResource):
    """A resource of a cluster. `kafka` is None if the cluster's `Kafka` is not in these files."""

    kafka: DescribedKafka | None
    index: StrimziIndex


class StrimziKafka(StrimziResource):
    """A `Kafka` resource."""

    kafka: DescribedKafka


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


def not_ready_condition(resource: KubernetesObject) -> Field | None:
    """Return the condition `NotReady`, or the false `Ready` that the Topic Operator writes."""
    for condition in root(resource).find("status.conditions[]"):
        state = (condition.get("type").word, condition.get("status").word)
        if state in (("NotReady", "True"), ("Ready", "False")):
            return condition
    return None
