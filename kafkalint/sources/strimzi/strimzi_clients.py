"""Programs that Strimzi runs beside a cluster: Connect, MirrorMaker 2, the HTTP bridge."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import NamedTuple

from kafkalint.kubernetes.fields import Field, root
from kafkalint.kubernetes.objects import KubernetesObject
from kafkalint.model import OperatorCheck, RelatedService
from kafkalint.record import replace
from kafkalint.regex import regex
from kafkalint.sources.strimzi.objections import check
from kafkalint.sources.strimzi.strimzi_listeners import StrimziListener
from kafkalint.sources.strimzi.strimzi_resources import Resources, distance, unresolved
from kafkalint.values import Value, absent, known

_ROLES = {"KafkaConnect": "connect", "KafkaMirrorMaker2": "connect", "KafkaBridge": "rest-proxy"}
_HOST = regex(r"[a-z0-9.-]+?-kafka-bootstrap(?:\.[a-z0-9.-]+)?(?=:|$)")
_CONNECTORS = ("sourceConnector", "checkpointConnector")
_STORAGE = tuple(f"{name}.storage.replication.factor" for name in ("config", "offset", "status"))
_GROUPS = {"KafkaConnect": "connect-cluster", "KafkaMirrorMaker2": "mirrormaker2-cluster"}
"""What the operator sets as group.id in v1beta2, which does not ask for one."""
_NEEDED = 3
"""The replicas that Connect's own topics have by default (DistributedConfig)."""


class KafkaClient(NamedTuple):
    """One such resource; `target` has the address of the cluster, and how to connect to it."""

    resource: KubernetesObject
    target: Field
    is_certain: bool  # no other file describes a cluster of the same name
    lost: str = ""  # why it does not find the cluster's Service


def clients(kafka: KubernetesObject | None, resources: Resources) -> list[KafkaClient]:
    """The programs whose bootstrap address is the one that Strimzi gives to `kafka`.

    For None, those of clusters that these files do not describe.
    """
    result = []
    names = [each.name for each in resources.clusters]
    is_certain = kafka is not None and names.count(kafka.name) == 1
    for resource in resources.of_kind(*_ROLES):
        spec = root(resource).get("spec")
        target = _target(spec) if resource.kind == "KafkaMirrorMaker2" else spec
        host = _HOST.match(target.get("bootstrapServers").word)
        if (resources.addressed(resource, host[0]) if host else None) is kafka:
            lost = unresolved(resource, kafka, host[0]) if host and kafka else ""
            result.append(KafkaClient(resource, target, is_certain, lost))
    return result


def _target(spec: Field) -> Field:
    """The cluster whose Connect workers copy: `target`, in v1beta2 the one of `connectCluster`."""
    clusters = _by_alias(spec)
    aliases = [each.get("targetCluster").text().data for each in spec.get("mirrors").items()]
    for alias in (spec.get("connectCluster").text().data, *aliases):
        if alias in clusters:
            return clusters[alias]
    return spec.get("target")


def _by_alias(spec: Field) -> dict[str, Field]:
    return {each.get("alias").word: each for each in spec.get("clusters").items()}


def related_service(client: KafkaClient) -> RelatedService:
    """The program with its settings, those of its connectors among them."""
    resource = client.resource
    place, mirrors = root(resource).place, root(resource).get("spec", "mirrors").items()
    settings = client.target.get("config").texts()
    for mirror in mirrors:
        for name in _CONNECTORS:
            settings |= mirror.get(name, "config").texts()
    if resource.kind == "KafkaMirrorMaker2":
        settings |= _flows(client.target, mirrors, settings, _by_alias(root(resource).get("spec")))
    name = f"{resource.kind} {resource.name}"
    return RelatedService(name, place, role=_ROLES[resource.kind], settings=settings)


def related_services(clients: Sequence[KafkaClient]) -> Iterator[RelatedService]:
    """All of them, each with an earlier one that is in the same group of workers."""
    for number, client in enumerate(clients):
        service, group = related_service(client), _group(client)
        for other in clients[:number]:
            apart = distance(client.resource, other.resource) > 1
            names = {each.resource.name for each in (client, other)}
            if apart or len(names) < 2 or not group.data or _group(other).data != group.data:
                continue
            peers = {**service.group_peers, other.resource.name: group}
            service = replace(service, group_peers=peers)
        yield service


def _group(client: KafkaClient) -> Value[str]:
    """The group.id of its workers; absent where it has none."""
    for keys in (("groupId",), ("config", "group.id")):
        if not (written := client.target.get(*keys).text()).is_absent:
            return written
    has_default = client.resource.version != "v1" and client.resource.kind in _GROUPS
    place = root(client.resource).get("metadata", "name").place
    return known(_GROUPS[client.resource.kind], place) if has_default else absent(place)


def _flows(
    target: Field,
    mirrors: list[Field],
    workers: dict[str, Value[str]],
    clusters: Mapping[str, Field],
) -> Iterator[tuple[str, Value[str]]]:
    """What is copied, as the property file of MirrorMaker 2 says it."""
    alias, limit = target.get("alias").word, workers.get("producer.max.request.size")
    yield f"{alias}.bootstrap.servers", target.get("bootstrapServers").text()
    if limit is not None:
        yield f"{alias}.producer.max.request.size", limit
    for mirror in mirrors:
        named = mirror.get("sourceCluster").word  # of `clusters`, in v1beta2
        source = clusters[named] if named in clusters else mirror.get("source")
        name = source.get("alias").word
        yield f"{name}.bootstrap.servers", source.get("bootstrapServers").text()
        yield f"{name}->{alias}.enabled", known("true", mirror.place)
        if (topics := mirror.get("topicsPattern").text()).is_known:
            yield f"{name}->{alias}.topics", topics


def checks(
    programs: Iterable[KafkaClient], brokers: Value[int], listeners: Sequence[StrimziListener]
) -> Iterator[OperatorCheck]:
    """Programs that cannot connect, mirror or create their topics."""
    for client in programs:
        resource, target, config = client.resource, client.target, client.target.get("config")
        yield from _mirror_check(resource)
        if client.is_certain:
            place = target.get("bootstrapServers").place
            problem = _connection(target, listeners)
            if client.lost:
                problem = client.lost, "Add the cluster's namespace to the name"
            yield check(resource, "without-effect", *problem, place)
            missing = [key for key in _STORAGE if config.get(key).is_absent]
            if resource.kind != "KafkaBridge" and missing and brokers.or_else(_NEEDED) < _NEEDED:
                text = f"its topics need {_NEEDED} brokers by default, and there are {brokers.data}"
                keys = f"Set {', '.join(missing)} to -1 in its config"
                remedy = f"{keys}, which takes the brokers' default"
                places = (config.place, *brokers.origins)
                yield check(resource, "without-effect", text, remedy, *places)


def _mirror_check(resource: KubernetesObject) -> Iterator[OperatorCheck]:
    """Workers beside another cluster than the target, which is the only one that they write to.

    Strimzi refuses them since 0.49: KafkaMirrorMaker2Cluster.validateAndUpdateToNewAPI.
    """
    spec = root(resource).get("spec")
    connect = spec.get("connectCluster").text()
    aliases = [each.get("alias").text() for each in spec.get("clusters").items()]
    targets = [each.get("targetCluster").text() for each in spec.get("mirrors").items()]
    if not all(value.is_known for value in (connect, *aliases, *targets)) or not aliases:
        return
    text, outcome = "", "refused"
    if connect.data not in [alias.data for alias in aliases]:
        text = f"connectCluster is {connect.data}, but no cluster in spec.clusters has this alias"
    elif other := next((each.data for each in targets if each.data != connect.data), ""):
        text = f"connectCluster is {connect.data}, so nothing is copied to {other}"
        outcome = "without-effect"
    remedy = "Set connectCluster to the alias of the cluster that the mirrors write to"
    yield check(resource, outcome, text, remedy, *connect.origins)


def _connection(target: Field, listeners: Sequence[StrimziListener]) -> tuple[str, str]:
    """Why the listener behind an address refuses the program, and what to do; "" if it does not.

    The service *-kafka-bootstrap has the ports of the internal listeners alone.
    """
    port = target.get("bootstrapServers").word.rpartition(":")[2]
    inner = [each for each in listeners if each.kind.or_else("internal") == "internal"]
    if "," in port or any(not each.port.is_known for each in inner):
        return "", ""
    listener = next((each for each in inner if str(each.port.data) == port), None)
    if listener is None:
        ports = ", ".join(str(each.port.data) for each in inner) or "none"
        text = f"no internal listener has port {port}"
        return text, f"Use the port of an internal listener (there is {ports})"
    for key, value in (("tls", listener.tls), ("authentication", listener.authentication)):
        if value.is_known and value.data and target.get(key).is_absent:
            needs = "TLS" if key == "tls" else f"authentication of type {value.data}"
            text = f"listener {listener.name.data} needs {needs}, but this resource has no {key}"
            return text, f"Set {key} beside its bootstrapServers"
    return "", ""
