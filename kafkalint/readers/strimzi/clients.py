"""Connect, MirrorMaker 2, the bridge and other known clients of a Strimzi cluster."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from typing import NamedTuple

from kafkalint.core.regex import regex
from kafkalint.core.values import Value, absent, known
from kafkalint.interpreters.connector_topics import connector_topics
from kafkalint.interpreters.containers import roles
from kafkalint.interpreters.containers.image_references import parse_image
from kafkalint.knowledge.roles import ServiceRole
from kafkalint.model import Container, RelatedService, Topic, Variable
from kafkalint.model.addresses import BootstrapService
from kafkalint.model.clients import is_unsecured
from kafkalint.model.container import flatten
from kafkalint.model.kubernetes.objects import Field, KubernetesObject, root
from kafkalint.model.kubernetes.strimzi import (
    CLUSTER_LABEL,
    USE_CONNECTORS,
    StrimziIndex,
    StrimziListener,
    distance,
    share_namespace,
)
from kafkalint.syntax.placeholders import may_be_same_name

_ROLES: dict[str, ServiceRole] = {
    "KafkaConnect": "connect",
    "KafkaMirrorMaker2": "connect",
    "KafkaBridge": "rest-proxy",
}
_HOST = regex(r"[a-z0-9.-]+?-kafka-bootstrap(?:\.[a-z0-9.-]+)?(?=:|$)")
_CONNECTORS = ("sourceConnector", "checkpointConnector")
_GROUPS = {"KafkaConnect": "connect-cluster", "KafkaMirrorMaker2": "mirrormaker2-cluster"}
"""The default group.id by kind in v1beta2, where it is optional."""

WORKLOAD_KINDS = ("Deployment", "StatefulSet", "Job", "CronJob", "Pod")
_ADDRESS = regex(r"(?<![\w.-])([a-z0-9][a-z0-9.-]{0,99}?-kafka-bootstrap[\w.-]{0,99}):(\d{2,5})")
_OTHER_CONFIG_FIELDS = ("command", "args", "envFrom", "volumeMounts")
"""Container fields other than `env` that may configure TLS."""


class KafkaClient(NamedTuple):
    """A Connect, MirrorMaker 2 or bridge resource; `target` holds its connection settings."""

    resource: KubernetesObject
    target: Field


def clients(kafka: KubernetesObject | None, resources: StrimziIndex) -> list[KafkaClient]:
    """Return the client resources that connect to the bootstrap Service of `kafka`.

    If `kafka` is None, return the clients of clusters that these files do not define.
    """
    result = []
    for resource in resources.of_kind(*_ROLES):
        spec = root(resource).get("spec")
        target = _target(spec) if resource.kind == "KafkaMirrorMaker2" else spec
        host = _HOST.match(target.get("bootstrapServers").word)
        if (resources.addressed(resource, host[0]) if host else None) is kafka:
            result.append(KafkaClient(resource, target))
    return result


def _target(spec: Field) -> Field:
    """Return the cluster of the MirrorMaker 2 workers: `target`, or v1beta2's `connectCluster`."""
    clusters = _by_alias(spec)
    aliases = [
        mirror.get("targetCluster").text().or_else(None) for mirror in spec.get("mirrors").items()
    ]
    for alias in (spec.get("connectCluster").text().or_else(None), *aliases):
        if alias in clusters:
            return clusters[alias]
    return spec.get("target")


def _by_alias(spec: Field) -> dict[str, Field]:
    return {cluster.get("alias").word: cluster for cluster in spec.get("clusters").items()}


def related_service(client: KafkaClient) -> RelatedService:
    """Build the service for a client resource, including its connector settings."""
    resource = client.resource
    origin = root(resource).place
    mirrors = root(resource).get("spec", "mirrors").items()
    settings = client.target.get("config").texts()
    for mirror in mirrors:
        for name in _CONNECTORS:
            settings |= mirror.get(name, "config").texts()
    if resource.kind == "KafkaMirrorMaker2":
        settings |= _flows(client.target, mirrors, settings, _by_alias(root(resource).get("spec")))
    name = f"{resource.kind} {resource.name}"
    return RelatedService(name, origin, role=_ROLES[resource.kind], settings=settings)


def users(name: str, kafka: KubernetesObject | None, resources: StrimziIndex) -> tuple[str, ...]:
    """Return the users as whom client resources connect to a cluster, also as a mirror's source.

    `kafka` is None if these files have only the name of the cluster.
    """
    names = set()
    for resource in resources.of_kind(*_ROLES):
        spec = root(resource).get("spec")
        sources = [mirror.get("source") for mirror in spec.get("mirrors").items()]
        for connection in (spec, spec.get("target"), *sources, *spec.get("clusters").items()):
            host = _HOST.match(connection.get("bootstrapServers").word)
            is_named = host is not None and host[0].startswith(f"{name}-kafka-bootstrap")
            if host and is_named and resources.addressed(resource, host[0]) is kafka:
                names.add(_user(connection))
    return tuple(sorted(names - {""}))


def _user(connection: Field) -> str:
    authentication = connection.get("authentication")
    # The Secret with the certificate of a KafkaUser has the user's name.
    secret_name = authentication.get("certificateAndKey", "secretName").word
    return authentication.get("username").word or secret_name


def created_topics(client: KafkaClient, resources: StrimziIndex) -> Iterator[Topic]:
    """Yield the topics that a `KafkaConnect` creates for its `KafkaConnector` resources."""
    worker = client.resource
    uses_resources = worker.annotations.get(USE_CONNECTORS, "false") != "false"
    if worker.kind != "KafkaConnect" or not uses_resources:
        return
    for connector in resources.of_kind("KafkaConnector"):
        if not any(worker is other for other in _workers(connector, resources)):
            continue
        spec = root(connector).get("spec")
        settings = {**spec.get("config").texts(), "connector.class": spec.get("class").text()}
        yield from connector_topics(connector.name, settings, client.target.get("config").texts())


def _workers(connector: KubernetesObject, resources: StrimziIndex) -> list[KubernetesObject]:
    """Return the closest `KafkaConnect` resources that the label of a connector names."""
    label = connector.labels.get(CLUSTER_LABEL, "")
    named = []
    for worker in resources.of_kind("KafkaConnect"):
        is_other_unit = connector.unit and worker.unit and connector.unit is not worker.unit
        is_named = may_be_same_name(label, worker.name) and share_namespace(connector, worker)
        if is_named and not is_other_unit:
            named.append(worker)
    shortest = min((distance(connector, worker) for worker in named), default=0)
    return [worker for worker in named if distance(connector, worker) == shortest]


def related_services(clients: Sequence[KafkaClient]) -> Iterator[RelatedService]:
    """Yield a service for each client, noting earlier clients with the same group.id."""
    for number, client in enumerate(clients):
        service = related_service(client)
        group = _group(client)
        for other in clients[:number]:
            apart = distance(client.resource, other.resource) > 1
            names = {peer.resource.name for peer in (client, other)}
            group_id = group.or_else("")
            if apart or len(names) < 2 or not group_id or _group(other).or_else("") != group_id:
                continue
            peers = {**service.group_peers, other.resource.name: group}
            service = replace(service, group_peers=peers)
        yield service


def _group(client: KafkaClient) -> Value[str]:
    """Return the group.id of the client's workers, if any."""
    for keys in (("groupId",), ("config", "group.id")):
        if not (group_id := client.target.get(*keys).text()).is_absent:
            return group_id
    has_default = client.resource.version != "v1" and client.resource.kind in _GROUPS
    origin = root(client.resource).get("metadata", "name").place
    return known(_GROUPS[client.resource.kind], origin) if has_default else absent(origin)


def _flows(
    target: Field,
    mirrors: list[Field],
    workers: dict[str, Value[str]],
    clusters: Mapping[str, Field],
) -> Iterator[tuple[str, Value[str]]]:
    """Yield the replication flows as MirrorMaker 2 properties."""
    alias = target.get("alias").word
    limit = workers.get("producer.max.request.size")
    yield f"{alias}.bootstrap.servers", target.get("bootstrapServers").text()
    if limit is not None:
        yield f"{alias}.producer.max.request.size", limit
    for mirror in mirrors:
        named = mirror.get("sourceCluster").word  # of `clusters`, in v1beta2
        source = clusters[named] if named in clusters else mirror.get("source")
        name = source.get("alias").word
        yield f"{name}.bootstrap.servers", source.get("bootstrapServers").text()
        yield f"{name}->{alias}.enabled", known("true", mirror.place)
        if not (topics := mirror.get("topicsPattern").text()).is_absent:
            yield f"{name}->{alias}.topics", topics
        connector = mirror.get("sourceConnector")
        if connector.is_absent:
            yield f"{name}->{alias}.topics", known("", mirror.place)
            continue
        replicas = connector.get("config", "replication.factor").text()
        yield f"{name}->{alias}.replication.factor", replicas


def misconfigured_clients(
    kafka: KubernetesObject, resources: StrimziIndex, listeners: Sequence[StrimziListener]
) -> Iterator[RelatedService]:
    """Yield the containers that use the wrong namespace, port or protocol for `kafka`.

    The bootstrap Service exposes only the internal listeners.
    """
    inner = [listener for listener in listeners if listener.kind.or_else("internal") == "internal"]
    if any(not listener.port.is_known for listener in inner):
        return
    for resource in resources.of_kind(*WORKLOAD_KINDS):
        for container in _containers(resource):
            for item in container.get("env").items():
                value = item.get("value").text()
                address = _ADDRESS.search(value.or_else(""))
                if address is None or resources.addressed(resource, address[1]) is not kafka:
                    continue
                host = address[1]
                port = int(address[2])
                resolves = "." in host or share_namespace(resource, kafka)
                target = BootstrapService(
                    Value(host, value.origins),
                    port,
                    omitted_namespace="" if resolves else kafka.namespace,
                    ports=tuple(listener.port.data for listener in inner),
                    missing_security=_missing_security(port, container, inner),
                )
                if not target.is_usable:
                    name = f"{resource.kind} {resource.name}"
                    yield RelatedService(name, container.place, bootstrap_service=target)


def referrers(kafka: KubernetesObject, resources: StrimziIndex) -> Iterator[str]:
    """Yield the workloads and ConfigMaps that contain the bootstrap address of `kafka`."""
    for resource in resources.of_kind(*WORKLOAD_KINDS, "ConfigMap"):
        text = " ".join(value.data for value in flatten(resource.root).values())
        hosts = {address[1] for address in _ADDRESS.finditer(text)}
        if any(resources.addressed(resource, host) is kafka for host in hosts):
            yield f"{resource.kind} {resource.name}"


def _containers(resource: KubernetesObject) -> list[Field]:
    """Return the containers of known programs; the variables of others prove nothing."""
    return [
        container
        for container in _pod(resource).get("containers").items()
        if roles.family_of(parse_image(container.get("image").text()))
    ]


def _pod(resource: KubernetesObject) -> Field:
    spec = root(resource).get("spec")
    if resource.kind == "CronJob":
        spec = spec.get("jobTemplate", "spec")
    return spec if resource.kind == "Pod" else spec.get("template", "spec")


def _missing_security(port: int, container: Field, listeners: Sequence[StrimziListener]) -> str:
    for listener in listeners:
        if listener.port.or_else(None) == port and _is_unsecured(container):
            return "TLS" if listener.tls.or_else(False) else listener.authentication.or_else("")
    return ""


def _is_unsecured(container: Field) -> bool:
    variables = [
        Variable(item.get("name").word, item.get("value").text())
        for item in container.get("env").items()
    ]
    image = parse_image(container.get("image").text())
    described = Container(container.get("name").word, image, variables=tuple(variables))
    is_whole = all(container.get(key).is_absent for key in _OTHER_CONFIG_FIELDS)
    return is_whole and is_unsecured(described)
