"""Clusters built from koperator's `KafkaCluster` resources, which list each broker with its ID.

Source: api/v1beta1/kafkacluster_types.go and pkg/resources/kafka of adobe/koperator.
"""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from kafkalint.core.phrases import NO_REASON, phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Value, absent, known, unknown
from kafkalint.interpreters.containers.image_references import parse_image
from kafkalint.model import Cluster, Gaps, Node, Pod, RelatedService, Source
from kafkalint.model.kinds import Separation, StorageKind
from kafkalint.model.kubernetes.objects import Field, KubernetesObject, root
from kafkalint.readers.interface import Reading, SourceFile
from kafkalint.readers.kubernetes import node_parts, objects
from kafkalint.readers.kubernetes.node_parts import (
    DirectorySpec,
    ListenerPurpose,
    ListenerSpec,
    supplied,
)
from kafkalint.syntax.placeholders import literal
from kafkalint.workspace.access import Workspace

_GROUP = "kafka.banzaicloud.io"
_SET_BY_OPERATOR = phrase("platform.sets", source="koperator")
_SUPPLIED = frozenset({"log.dirs", "advertised.listeners", "listeners", "zookeeper.connect"})
_RELEASE = regex(r"(?<!\d)(?:\d\.\d+-)?(\d+\.\d+)\.\d+\Z")


class _Listener(NamedTuple):
    field: Field
    spec: ListenerSpec


class _Broker(NamedTuple):
    """An entry of `spec.brokers`, whose `config` overrides that of its `group`."""

    entry: Field
    config: Field
    group: Field

    @property
    def id(self) -> Value[str]:
        return self.entry.get("id").text()

    def option(self, key: str) -> Field:
        override = self.config.get(key)
        return self.group.get(key) if override.is_absent else override


def read_files(files: Sequence[SourceFile], workspace: Workspace) -> Reading:
    """Build a cluster for each `KafkaCluster` resource."""
    reading = Reading()
    by_directory = objects.read_operator_resources(files, workspace, reading, _GROUP)
    resources = (resource for in_directory in by_directory.values() for resource in in_directory)
    reading.clusters.extend(
        _cluster(resource)
        for resource in resources
        if resource.kind == "KafkaCluster" and resource.has("brokers")
    )
    return reading


def _cluster(resource: KubernetesObject) -> Cluster:
    spec = root(resource).get("spec")
    brokers = spec.get("brokers")
    nodes = tuple(_node(entry, spec, resource) for entry in brokers.items())
    return Cluster(
        resource.name,
        brokers.place,
        id=f"{resource.root.path}#{resource.name}",
        platform="koperator",
        source=Source(deployed_name=resource.deployed_name),
        nodes=nodes,
        related_services=(RelatedService("the JMX exporter", spec.place, role="exporter"),),
        gaps=Gaps(unknown_nodes_reason=NO_REASON if nodes else phrase("unknown.brokers-missing")),
        files=(resource.root.path,),
    )


def _node(entry: Field, spec: Field, resource: KubernetesObject) -> Node:
    """Build the broker or controller of an entry of `spec.brokers`."""
    group = spec.get("brokerConfigGroups", entry.get("brokerConfigGroup").word)
    broker = _Broker(entry, entry.get("brokerConfig"), group)
    is_kraft = spec.get("kRaft").boolean().or_else(False)
    listeners = [_listener(field, purpose) for field, purpose in _fields(spec, is_kraft)]
    # The listeners are those of the whole cluster, so a node that may be a broker shows them.
    written_roles = broker.option("processRoles").items()
    roles = [literal(role.text()).or_else("broker") for role in written_roles] or ["broker"]

    settings = _settings(broker, spec, is_kraft)
    settings.update(_client_auth_settings(listeners))
    rack_awareness = spec.get("rackAwareness")
    if not rack_awareness.is_absent:
        settings["broker.rack"] = unknown(phrase("placement.zone-from-host"), rack_awareness.place)
    rack_labels = (literal(label.text()) for label in rack_awareness.get("labels").items())

    parts = {key: spec.get(key) for key in ("clusterImage", "listenersConfig", "envs")}
    parts.update((*broker.group.entries(), *broker.config.entries()))
    heap = broker.option("kafkaHeapOpts").text()
    return node_parts.node(
        f"{resource.name}-{broker.id.or_else('?')}",
        spec.get("brokers").place,
        [listener.spec for listener in listeners if _serving_role(listener.spec) in roles],
        map(_directory, broker.option("storageConfigs").items()),
        definition=lambda: node_parts.definition("koperator", resource, parts),
        settings=settings,
        supplied=_SUPPLIED,
        version=_version(spec.get("clusterImage")),
        replicas=known(1, entry.place),
        separation=_separation(spec, resource),
        zone_placement=node_parts.zone_placement(
            broker.group if broker.config.is_absent else broker.config,
            _pod_labels(resource),
            node_parts.comma_separated(rack_labels),
        ),
        pod=Pod(workload=known("Pod", entry.place), evictable=_budget(spec)),
        settings_anchor=spec.get("readOnlyConfig").place,
        jvm_options=() if heap.is_absent else (heap,),
        files=(resource.root.path,),
    )


def _settings(broker: _Broker, spec: Field, is_kraft: bool) -> dict[str, Value[str]]:
    """Return the explicit settings of a broker, and those for its ID and metadata mode."""
    settings = dict(
        node_parts.written_settings(
            spec.get("readOnlyConfig"),
            spec.get("clusterWideConfig"),
            broker.entry.get("readOnlyConfig"),
            broker.group.get("config"),
            broker.config.get("config"),
        )
    )
    mode = spec.get("kRaft")
    if mode.reason:
        settings["broker.id"] = broker.id
        settings["process.roles"] = unknown(mode.reason, mode.place)
    elif is_kraft:
        roles = broker.option("processRoles")
        role_list = node_parts.comma_separated(role.text() for role in roles.items())
        if roles.reason:
            role_list = unknown(roles.reason)
        settings["node.id"] = broker.id
        settings["process.roles"] = role_list.map(lambda text: text or "broker").at((roles.place,))
    else:
        settings["broker.id"] = broker.id
        settings["zookeeper.connect"] = supplied(
            "zookeeper", spec.get("zkAddresses").place, _SET_BY_OPERATOR
        )
    return settings


def _client_auth_settings(listeners: Sequence[_Listener]) -> Iterator[tuple[str, Value[str]]]:
    for field, listener in listeners:
        if not listener.protocol.or_else("").endswith("SSL"):
            continue
        client_auth = field.get("sslClientAuth").text()
        if client_auth.is_absent:
            client_auth = supplied("required", listener.place, _SET_BY_OPERATOR)
        yield f"listener.name.{listener.name.lower()}.ssl.client.auth", client_auth


def _serving_role(listener: ListenerSpec) -> str:
    return "controller" if listener.purpose == "controller" else "broker"


def _fields(spec: Field, is_kraft: bool) -> Iterator[tuple[Field, ListenerPurpose]]:
    """Yield the field and purpose of each listener."""
    purposes: dict[str, ListenerPurpose] = {
        "internalListeners": "client",
        "externalListeners": "external",
    }
    for key, purpose in purposes.items():
        for field in spec.get("listenersConfig", key).items():
            if field.get("usedForControllerCommunication").boolean().or_else(False):
                yield field, "controller" if is_kraft else "inter-broker"
            elif field.get("usedForInnerBrokerCommunication").boolean().or_else(False):
                yield field, "inter-broker"
            else:
                yield field, purpose


def _listener(field: Field, purpose: ListenerPurpose) -> _Listener:
    protocol = field.get("type")
    port = field.get("containerPort").integer()
    name = field.get("name").word or "?"
    spec = ListenerSpec(name, purpose, protocol.text().map(str.upper), port, protocol.place)
    return _Listener(field, spec)


def _directory(storage: Field) -> DirectorySpec:
    path = storage.get("mountPath").word or "/kafka-logs"
    kept_by: Value[StorageKind] = known(
        "volume" if storage.get("emptyDir").is_absent else "pod", storage.place
    )
    claim = storage.get("pvcSpec")
    size = claim.get("resources", "requests", "storage")
    storage_class = claim.get("storageClassName")
    return DirectorySpec(
        f"{path}/kafka", storage.place, kept_by, size.quantity(), storage_class.text()
    )


def _pod_labels(resource: KubernetesObject) -> dict[str, str]:
    return {"app": "kafka", "kafka_cr": resource.name}


def _separation(spec: Field, resource: KubernetesObject) -> Value[Separation]:
    one_per_node = spec.get("oneBrokerPerNode").boolean()
    if one_per_node.is_unknown or one_per_node.or_else(False):
        return one_per_node.map(lambda _: "required")
    groups = (field for _, field in spec.get("brokerConfigGroups").entries())
    by_group = (node_parts.separation(group, _pod_labels(resource)) for group in groups)
    deciding = next(
        (value for value in by_group if value.is_unknown or value.data == "required"), None
    )
    return deciding or known("preferred", *(one_per_node.origins or (spec.place,)))


def _budget(spec: Field) -> Value[int]:
    budget = spec.get("disruptionBudget")
    if not budget.get("create").boolean().or_else(False):
        return absent(budget.place)
    number = budget.get("budget").integer()
    return number if number.is_known else unknown(phrase("pod.budget-not-number"), budget.place)


def _version(image: Field) -> Value[str]:
    tag = parse_image(image.text()).tag
    match = _RELEASE.search(tag.or_else(""))
    return Value(match[1], tag.origins) if match else unknown(phrase("image.decides"), image.place)
