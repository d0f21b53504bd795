"""Clusters built from Confluent for Kubernetes resources.

The operator completes every configuration by rules that are not published (replication factors
among them), so a setting that is not explicit is unknown. Listeners, authentication,
authorization and storage follow its documentation.
"""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from kafkalint.core.phrases import NO_REASON, phrase
from kafkalint.core.sentences import defaults_to
from kafkalint.core.values import Value, absent, known, unknown
from kafkalint.interpreters.containers.image_references import parse_image
from kafkalint.knowledge.upgrade_steps import MIGRATION_KEY
from kafkalint.model import Cluster, Gaps, Node, RelatedService, Source, Topic
from kafkalint.model.kinds import Separation, StorageKind
from kafkalint.model.kubernetes.objects import Field, KubernetesObject, root
from kafkalint.model.kubernetes.strimzi import namespace_selector, share_namespace
from kafkalint.readers.interface import Reading, SourceFile
from kafkalint.readers.kubernetes import node_parts, objects
from kafkalint.readers.kubernetes.node_parts import (
    DirectorySpec,
    ListenerPurpose,
    ListenerSpec,
    supplied,
)
from kafkalint.syntax.placeholders import literal, placeholder, placeholder_reason
from kafkalint.workspace.access import Workspace

_GROUP = "platform.confluent.io"
_CONTROLLER = ("dependencies", "kRaftController", "clusterRef", "name")
_ENSEMBLE = ("dependencies", "zookeeper", "endpoint")
_STORAGE_KEYS = tuple(
    f"{name}.storage.replication.factor" for name in ("config", "offset", "status")
)
_FIRST_ID = "platform.confluent.io/broker-id-offset"
"""The annotation that offsets broker IDs when several `Kafka` resources form one cluster."""

_SET_BY_OPERATOR = phrase("operator.sets")
_MECHANISMS = {"plain": "PLAIN", "ldap": "PLAIN", "digest": "DIGEST-MD5", "oauth": "OAUTHBEARER"}
_PORTS = {"internal": 9071, "external": 9092, "replication": 9072, "controller": 9074}
_PURPOSES: dict[str, ListenerPurpose] = {
    "replication": "inter-broker",
    "controller": "controller",
    "external": "external",
}
_AUTHORIZERS = {
    "simple": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
    "rbac": "io.confluent.kafka.security.authorizer.ConfluentServerAuthorizer",
}
_SUPPLIED = frozenset({"node.id", "broker.id", "log.dirs", "advertised.listeners", "listeners"})


def read_files(files: Sequence[SourceFile], workspace: Workspace) -> Reading:
    """Build the clusters, treating the resources of a directory as one deployment."""
    reading = Reading()
    by_directory = objects.read_operator_resources(files, workspace, reading, _GROUP)
    for resources in by_directory.values():
        clusters = [
            resource
            for resource in resources
            if resource.kind == "Kafka" and resource.has("replicas", "image")
        ]
        for kafka in clusters:
            path = kafka.root.path
            has_alternative = any(
                other.name == kafka.name and other.root.path != path for other in clusters
            )
            deployed = resources
            if has_alternative:
                deployed = [resource for resource in resources if resource.root.path == path]
            reading.clusters.append(_cluster(kafka, deployed))
    return reading


def _cluster(kafka: KubernetesObject, resources: Sequence[KubernetesObject]) -> Cluster:
    spec = root(kafka).get("spec")
    is_kraft = not spec.get("dependencies", "kRaftController").is_absent
    quorum_kind = "KRaftController" if is_kraft else "Zookeeper"
    address = spec.get(*(_CONTROLLER if is_kraft else _ENSEMBLE)).word
    quorum = _named(resources, kafka, quorum_kind, address.partition(":")[0].partition(".")[0])
    topics = [
        resource
        for resource in resources
        if resource.kind == "KafkaTopic" and _is_for(resource, kafka)
    ]
    workers = [
        resource
        for resource in resources
        if resource.kind == "Connect" and _connects_to(resource, kafka, resources)
    ]
    reason = NO_REASON if quorum else phrase("operator.resource-missing", kind=quorum_kind)
    if _FIRST_ID in kafka.annotations:
        reason = phrase("operator.other-brokers", key=_FIRST_ID)
    members = [kafka, quorum] if quorum else [kafka]
    nodes = tuple(_node(member, is_kraft) for member in members)
    nodes = _with_migration(nodes, kafka, resources)
    return Cluster(
        kafka.name,
        nodes[0].anchor,
        id=f"{kafka.root.path}#{kafka.name}",
        platform="cfk",
        source=Source(deployed_name=kafka.deployed_name),
        nodes=nodes,
        declared_topics=tuple(_topic(topic, kafka) for topic in topics),
        gaps=Gaps(unknown_nodes_reason=reason, has_all_brokers=_FIRST_ID not in kafka.annotations),
        related_services=tuple(map(_connect, workers)),
        files=tuple(dict.fromkeys(member.root.path for member in (*members, *topics, *workers))),
    )


def _named(
    resources: Sequence[KubernetesObject], kafka: KubernetesObject, kind: str, name: str
) -> KubernetesObject | None:
    """Return the resource of `kind` called `name`, or the only one if `name` is empty."""
    candidates = [
        resource
        for resource in resources
        if resource.kind == kind and share_namespace(resource, kafka)
    ]
    if not name and len(candidates) == 1:
        return candidates[0]
    return next((resource for resource in candidates if resource.name == name), None)


def _connects_to(
    worker: KubernetesObject, kafka: KubernetesObject, resources: Sequence[KubernetesObject]
) -> bool:
    if not worker.has("image"):  # a patch
        return False
    dependency = root(worker).get("spec", "dependencies", "kafka")
    if dependency.is_absent:  # The operator discovers the only Kafka of the namespace.
        return _named(resources, worker, "Kafka", "") is kafka
    host = dependency.get("bootstrapEndpoint").word.rpartition("://")[2].partition(":")[0]
    name, _, namespace = host.removesuffix(".cluster.local").removesuffix(".svc").partition(".")
    shares_namespace = namespace == kafka.namespace if namespace else share_namespace(worker, kafka)
    return name == kafka.name and shares_namespace


def _connect(resource: KubernetesObject) -> RelatedService:
    origin = root(resource).place
    spec = root(resource).get("spec")
    overrides = spec.get("configOverrides", "server")
    settings = dict(node_parts.written_settings(overrides))
    replicas = spec.get("internalTopicReplicationFactor").text()
    if replicas.is_absent:
        replicas = node_parts.supplied("3", origin, defaults_to("Confluent for Kubernetes", "3"))
    if not overrides.is_open and not any(map(placeholder, settings)):
        settings = dict.fromkeys(_STORAGE_KEYS, replicas) | settings
    return RelatedService(
        f"Connect {resource.name}",
        origin,
        role="connect",
        settings=settings,
        incomplete_reason=phrase("operator.adds-settings"),
    )


def _is_for(topic: KubernetesObject, kafka: KubernetesObject) -> bool:
    return root(topic).get("spec", "kafkaClusterRef", "name").word in ("", kafka.name)


def _topic(resource: KubernetesObject, kafka: KubernetesObject) -> Topic:
    origin = root(resource).place
    spec = root(resource).get("spec")
    replicas = spec.get("replicas").integer()
    name = spec.get("name").word or resource.name
    return Topic(
        name,
        origin,
        unnamed=spec.get("name").reason or placeholder_reason(name),
        partitions=spec.get("partitionCount").integer(),
        replicas=known(-1, *replicas.origins) if replicas.is_absent else replicas,
        settings=spec.get("configs").texts(),
        manager="cfk",
        declared_as=f"KafkaTopic {resource.name}",
        target=(namespace_selector(resource, kafka),),
        is_retained=known(resource.is_kept, origin),
    )


def _with_migration(
    nodes: tuple[Node, ...], kafka: KubernetesObject, resources: Sequence[KubernetesObject]
) -> tuple[Node, ...]:
    """Return the nodes with an unknown migration mode, if a job migrates them."""
    for job in resources:
        migrated = job.root.word("spec", "dependencies", "kafka", "name")
        if job.kind == "KRaftMigrationJob" and migrated == kafka.name:
            mode = {MIGRATION_KEY: unknown(phrase("migration.set-by-platform"), root(job).place)}
            return tuple(
                replace(node, settings=node.settings | mode) if node.software == "kafka" else node
                for node in nodes
            )
    return nodes


def _node(resource: KubernetesObject, is_kraft: bool) -> Node:
    """Build one node for all replicas of a `Kafka`, `KRaftController` or `Zookeeper`."""
    spec = root(resource).get("spec")
    replicas = spec.get("replicas")
    size = spec.get("dataVolumeCapacity")
    is_kafka = resource.kind != "Zookeeper"
    is_broker = resource.kind == "Kafka"
    kept_by: Value[StorageKind] = known("volume", size.place)
    storage_class = spec.get("storageClass", "name").text()
    software = "kafka" if is_kafka else "zookeeper"
    directory = DirectorySpec(
        f"/mnt/data/data0/{software}", size.place, kept_by, size.quantity(), storage_class
    )
    settings = dict(node_parts.written_settings(spec.get("configOverrides", "server")))
    racks = spec.get("rackAssignment")
    listeners: list[ListenerSpec] | None = None
    if is_kafka:
        fields = dict(_listener_fields(spec.get("listeners"), is_broker))
        listeners = [_listener(name, field, fields) for name, field in fields.items()]
        generated = node_parts.authorization(
            spec.get("authorization"), lambda kind: _AUTHORIZERS.get(kind, kind), user=""
        )
        for listener_spec, field in zip(listeners, fields.values(), strict=True):
            generated.update(
                _authentication(listener_spec, field.get("authentication", "type").word)
            )
        reason = phrase("placement.zone-from-host")
        generated["broker.rack"] = (
            absent(spec.place) if racks.is_absent else unknown(reason, racks.place)
        )
        settings = {**generated, **settings}
        if is_kraft:
            settings["process.roles"] = supplied(
                "broker" if is_broker else "controller", spec.place, _SET_BY_OPERATOR
            )
        elif (ensemble := spec.get(*_ENSEMBLE)).is_known:
            settings.setdefault("process.roles", supplied("", ensemble.place, _SET_BY_OPERATOR))
    return node_parts.node(
        resource.name,
        replicas.place,
        listeners,
        [directory],
        software=software,
        definition=lambda: node_parts.definition("cfk", resource, {"spec": spec}),
        settings=settings,
        incomplete_reason=phrase("operator.adds-settings"),
        supplied=_SUPPLIED,
        version=node_parts.kafka_version(parse_image(spec.get("image", "application").text())),
        replicas=node_parts.replicas_or_unknown(replicas.integer()),
        separation=_separation(spec, resource),
        zone_placement=node_parts.zone_placement(
            spec.get("podTemplate"),
            _pod_labels(resource),
            node_parts.comma_separated(
                literal(label.text()) for label in racks.get("nodeLabels").items()
            ),
        ),
        settings_anchor=spec.get("configOverrides").place,
        jvm_options=(
            unknown(phrase("monitoring.confluent-reporter"), spec.place),
            *_heap_options(spec),
        ),
        files=(resource.root.path,),
    )


def _listener_fields(listeners: Field, is_broker: bool) -> Iterator[tuple[str, Field]]:
    """Yield the name and field of each configured or built-in listener."""
    if not is_broker:
        yield "controller", listeners.get("controller")
        return

    yield "internal", listeners.get("internal")
    if not listeners.get("external").is_absent:
        yield "external", listeners.get("external")
    yield "replication", listeners.get("replication")
    for custom in listeners.get("custom").items():
        yield custom.get("name").word or "?", custom


def _listener(name: str, field: Field, others: dict[str, Field]) -> ListenerSpec:
    tls_field = field.get("tls", "enabled")
    tls = tls_field.boolean()
    if tls.is_absent and name == "replication":  # may inherit TLS from the internal listener
        internal_tls = others["internal"].get("tls", "enabled").boolean()
        is_plaintext = internal_tls.is_absent or internal_tls.is_false
        reason = phrase("operator.replication-tls")
        tls = internal_tls if is_plaintext else unknown(reason, field.place)
    if tls.is_absent:
        tls = known(False, field.place)
    is_sasl = field.get("authentication", "type").word in _MECHANISMS
    port = field.get("port").integer()
    if port.is_absent:
        port = known(_PORTS.get(name, 9092), field.place)
    purpose = _PURPOSES.get(name, "client")
    if purpose == "external" and field.get("externalAccess").is_absent:
        purpose = "client"
    protocol = tls.map(lambda is_enabled: node_parts.protocol(is_enabled, is_sasl))
    return ListenerSpec(name, purpose, protocol, port, tls_field.place)


def _authentication(listener: ListenerSpec, kind: str) -> Iterator[tuple[str, Value[str]]]:
    """Yield the Kafka settings for a listener's authentication type."""
    prefix = f"listener.name.{listener.name.lower()}."
    client_auth = "required" if kind == "mtls" else "none"
    yield f"{prefix}ssl.client.auth", supplied(client_auth, listener.place, _SET_BY_OPERATOR)
    if kind in _MECHANISMS:
        mechanism = supplied(_MECHANISMS[kind], listener.place, _SET_BY_OPERATOR)
        yield f"{prefix}sasl.enabled.mechanisms", mechanism
    if kind == "oauth":
        handler = supplied("the operator's token validator", listener.place, _SET_BY_OPERATOR)
        yield f"{prefix}oauthbearer.sasl.server.callback.handler.class", handler


def _separation(spec: Field, resource: KubernetesObject) -> Value[Separation]:
    one_per_node = spec.get("oneReplicaPerNode").boolean()
    if one_per_node.is_unknown or one_per_node.or_else(None):
        return one_per_node.map(lambda _: "required")
    return node_parts.separation(spec.get("podTemplate"), _pod_labels(resource))


def _pod_labels(resource: KubernetesObject) -> dict[str, str]:
    return {"app": resource.name, "platform.confluent.io/type": resource.kind.lower()}


def _heap_options(spec: Field) -> list[Value[str]]:
    """Return the sizes of the heap that the resource overrides."""
    options = (item.text() for item in spec.get("configOverrides", "jvm").items())
    return [option for option in options if option.or_else("").startswith("-Xm")]
