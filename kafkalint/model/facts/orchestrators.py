"""The placement of nodes in Docker Swarm, and what advice needs for Strimzi and Helm charts."""

from collections import Counter
from typing import NamedTuple

from kafkalint.core.regex import regex
from kafkalint.core.values import Value, any_of, known
from kafkalint.knowledge import targets
from kafkalint.model import Cluster, Container, Listener, Node, platform_of
from kafkalint.model.facts import fact, once
from kafkalint.model.facts.encryption import client_auth
from kafkalint.model.kubernetes.resources import (
    SHARED_CLIENT_AUTH,
    HelmRelease,
    KubernetesResource,
    client_auth_fields,
)
from kafkalint.model.kubernetes.strimzi import KAFKA_EXPORTER, StrimziKafka, described_kafka
from kafkalint.syntax.placeholders import placeholder

_SPACE = regex(r"\s")
_MACHINE = regex(r"\s*node\.(?:hostname|id)\s*==\s*\S")
_LABEL = regex(r"\s*(?:node|engine)\.labels\.\S+\s*==\s*\S")
_CHART_PROTOCOLS = {
    "CONTROLLER": "controllerProtocol",
    "EXTERNAL": "externalClientProtocol",
    "INTERNAL": "interBrokerProtocol",
}


@once
def spans_machines(cluster: Cluster) -> bool:
    """Return whether the nodes of one Compose file may each run on their own machine."""
    first_hosts: dict[str, Value[str]] = {}
    for node in cluster.nodes:
        if node.container is not None:
            first = first_hosts.setdefault(node.anchor.path, node.host)
            if (first.or_else(None), first.origins) != (node.host.or_else(None), node.host.origins):
                return True
    return False


def share_host(one: Node, other: Node) -> bool:
    """Return whether the files prove that two containers, or two replicas, run on one host.

    Separate Compose files may be started on different hosts.
    """
    if one.container is None or other.container is None:
        return False
    if platform_of(one.cluster).is_single_host:
        is_same_file = one.anchor.path == other.anchor.path
        return one is other or (is_same_file and not spans_machines(one.cluster))
    shared_constraints = _known_constraints(one.container) & _known_constraints(other.container)
    return any(map(_MACHINE.match, shared_constraints))


def _known_constraints(container: Container) -> set[str]:
    return {_SPACE.sub("", value.data) for value in container.constraints if value.is_known}


@fact
def is_pinned(node: Node) -> Value[bool]:
    """Return whether a constraint ties it to a machine, or to a label that no other node uses."""
    if pins := _pins(node):
        return known(True, *pins[0].origins)
    return any_of([constraint.map(lambda _: False) for constraint in _constraints(node)])


class HostChange(NamedTuple):
    """The constraints that tie a node to one host before a change, and to another one after it.

    Attributes:
        is_certain: Whether the former host is excluded. Two different attributes, such as a name
            and a label, may select the same host.
    """

    before: str
    after: Value[str]
    is_certain: bool


def host_change(old: Node, new: Node) -> HostChange | None:
    """Return how a pinned Swarm service leaves its host; None if it stays or is not pinned."""
    pins = _pins(old)
    for pin in pins:
        for constraint in _constraints(new):
            if constraint.is_known and _excludes(constraint.data, pin.data):
                return HostChange(pin.data, constraint, is_certain=True)

    kept = {_parse(item.data) for item in _constraints(new) if item.is_known}
    if not pins or any(_parse(pin.data) in kept for pin in pins):
        return None
    unresolved = [item for item in _constraints(new) if item.is_unknown]
    if candidates := _pins(new) or unresolved:
        return HostChange(pins[0].data, candidates[0], is_certain=False)
    return None


class _Constraint(NamedTuple):
    attribute: str
    operator: str
    value: str


def _parse(constraint: str) -> _Constraint:
    """Split a constraint. Swarm ignores the case of values (`Constraint.Match` of SwarmKit)."""
    operator = "!=" if "!=" in constraint else "=="
    attribute, _, value = constraint.partition(operator)
    return _Constraint(attribute.strip(), operator, value.strip().lower())


def _excludes(constraint: str, pin: str) -> bool:
    """Return whether no host that satisfies the equality `pin` satisfies `constraint`."""
    required = _parse(constraint)
    host = _parse(pin)
    if required.attribute != host.attribute or placeholder(constraint) or placeholder(pin):
        return False
    if required.operator == "==":
        return required.value != host.value
    return required.value == host.value


def _constraints(node: Node) -> tuple[Value[str], ...]:
    return node.container.constraints if node.container else ()


def _pins(node: Node) -> list[Value[str]]:
    """Return the constraints by a label that no other node uses, and those by a machine."""
    others = [other for other in node.cluster.nodes if other.software == node.software]
    common = Counter(_SPACE.sub("", label.data) for other in others for label in _labels(other))
    unique_labels = [label for label in _labels(node) if common[_SPACE.sub("", label.data)] == 1]
    unique_labels += [
        constraint
        for constraint in _constraints(node)
        if constraint.is_known and _MACHINE.match(constraint.data)
    ]
    return unique_labels


@fact
def has_placement_label(node: Node) -> bool:
    """Return whether a label limits it to some machines, even if other nodes use the same label."""
    return bool(_labels(node))


def _labels(node: Node) -> list[Value[str]]:
    """Return the constraints by labels of machines."""
    return [
        constraint
        for constraint in _constraints(node)
        if constraint.is_known and _LABEL.match(constraint.data)
    ]


@fact
def lacks_node_pools(cluster: Cluster) -> bool:
    """Return whether a Strimzi cluster has its brokers in `spec.kafka` instead of node pools."""
    kafkas = [item.kafka for item in cluster.resources if isinstance(item, StrimziKafka)]
    return any(kafka.lacks_node_pools for kafka in kafkas)


@fact
def strimzi_target(cluster: Cluster) -> dict[str, str]:
    """Return the fragments of Strimzi resources that `fix --new` writes."""
    lag_exporter = targets.fragment("strimzi", lag_exporter_field(cluster))
    return targets.fragments("strimzi", name=cluster.name, lag_exporter=lag_exporter)


@fact
def lag_exporter_field(cluster: Cluster) -> str:
    """Return the field of a Strimzi `Kafka` that is recommended for reporting consumer lag."""
    kafka = described_kafka(cluster)
    return (kafka.recommended_lag_exporter if kafka else KAFKA_EXPORTER).key


@fact
def chart_protocol(listener: Listener) -> str:
    """Return the value under `auth` that sets its protocol in bitnami/kafka before chart 24."""
    return _CHART_PROTOCOLS.get(listener.name, "clientProtocol")


@fact
def chart_client_auth(listener: Listener) -> str:
    """Return the path of the value of bitnami/kafka that sets its ssl.client.auth.

    The result is "" if the setting itself is written, as in `overrideConfiguration`.
    """
    origins = client_auth(listener).origins
    for release in listener.node.cluster.resources:
        if not isinstance(release, HelmRelease):
            continue
        fields = {SHARED_CLIENT_AUTH: release.values.get(*SHARED_CLIENT_AUTH.split("."))}
        if f"{listener.prefix}ssl.client.auth" in listener.node.settings:
            fields = client_auth_fields(release.values)
        for path, field in fields.items():
            if field.is_known and field.text().origins == origins:
                return path
    return ""


def namespaces_of(cluster: Cluster) -> set[str]:
    """Return the known namespaces of a cluster on Kubernetes: of its nodes, or else its topics."""
    names = {node.definition().namespace for node in cluster.nodes if node.definition}
    if not cluster.nodes:
        resources = (item for item in cluster.resources if isinstance(item, KubernetesResource))
        names = {resource.manifest.namespace for resource in resources}
    return {name or cluster.source.default_namespace for name in names} - {""}
