"""The nodes of a Strimzi cluster, one for each pool, with their settings and listeners."""

import json
from collections.abc import Collection, Iterator, Sequence
from functools import partial
from typing import Literal

from kafkalint.core.phrases import NO_REASON, phrase
from kafkalint.core.sentences import defaults_to
from kafkalint.core.values import Origin, Value, absent, collect, derive, known, unknown
from kafkalint.knowledge import strimzi_operator, versions
from kafkalint.model import Node, ZonePlacement
from kafkalint.model.container import Definition
from kafkalint.model.facts import authorization
from kafkalint.model.kinds import Separation, Software
from kafkalint.model.kubernetes.objects import Field, KubernetesObject, root
from kafkalint.model.kubernetes.strimzi import (
    KEPT_BY,
    KRAFT,
    MIGRATION_MODES,
    DescribedKafka,
    Pool,
    StrimziListener,
    annotated_mode,
    inherited_labels,
    volumes,
)
from kafkalint.model.nodes import UNKNOWN_DIRECTORY
from kafkalint.readers.kubernetes import node_parts
from kafkalint.readers.kubernetes.node_parts import DirectorySpec, ListenerSpec, supplied
from kafkalint.readers.strimzi.load_balancers import is_external
from kafkalint.syntax.placeholders import literal

_ZOOKEEPER_SETTINGS = {
    "admin.enableServer": "false",
    "autopurge.purgeInterval": "1",
    "secureClientPort": "2181",
    "requireClientAuthScheme": "x509",
}
"""The operator's zoo.cfg settings, including mutual TLS (`ssl.clientAuth=need`).

Source: ZookeeperConfiguration and zookeeper_config_generator.sh in Strimzi 0.45.
"""

_AUTHORIZERS = {
    "opa": "org.openpolicyagent.kafka.OpaAuthorizer",
    "keycloak": authorization.KEYCLOAK,
}
_REPORTER = "io.strimzi.kafka.metrics.prometheus.ServerKafkaMetricsReporter"
_AGENT = "-javaagent:/opt/kafka/libs/jmx_prometheus_javaagent.jar"

_SUPPLIED = frozenset({"node.id", "broker.id", "log.dirs", "authorizer.class.name"})
"""Settings that the operator generates or derives from fields other than `config`."""
_GENERATED_SETTINGS = {"rack": "broker.rack", "metricsConfig": "metric.reporters"}

_V1BETA1_LISTENERS = {"plain": (9092, False), "tls": (9093, True), "external": (9094, True)}
"""The port and default TLS setting of each fixed listener in v1beta1."""

_POOL_LABEL = "strimzi.io/pool-name"
INTERNAL_SECURITY = "strimzi.io/internal-cluster-security"
_OPERATOR_TLS_REASON = phrase("operator.strimzi-certificates")
_SET_BY_STRIMZI = phrase("platform.sets", source="Strimzi")
_TOKEN_HANDLER = "oauthbearer.sasl.server.callback.handler.class"
_VALIDATOR = "io.strimzi.kafka.oauth.server.JaasServerOauthValidatorCallbackHandler"
_MECHANISMS = {"scram-sha-512": "SCRAM-SHA-512", "oauth": "OAUTHBEARER"}


def read_pool(owner: KubernetesObject) -> Pool:
    """Parse a `KafkaNodePool` resource."""
    spec = root(owner).get("spec")
    roles = spec.get("roles")
    value: Value[tuple[str, ...]] = absent(spec.place)
    if roles.reason:
        value = unknown(roles.reason, roles.place)
    elif not roles.is_absent:
        names = collect(literal(item.text()) for item in roles.items())
        value = names.map(lambda texts: tuple(sorted(texts))).at((roles.place,))
    labels = {**inherited_labels(owner), _POOL_LABEL: owner.name}
    return Pool(f"pool {owner.name}", spec, value, labels)


def kafka_nodes(
    cluster: DescribedKafka, pools: Sequence[Pool], storage_resources: Sequence[KubernetesObject]
) -> Iterator[Node]:
    """Yield one node for all replicas of each broker or controller pool.

    `storage_resources` are the persistent volumes and storage classes in the files.
    """
    kafka = cluster.kafka
    config = cluster.kafka.get("config")
    is_migrating = annotated_mode(cluster.resource, KRAFT) in MIGRATION_MODES
    for pool in pools:
        # Beside ZooKeeper, a pool without brokers holds the controllers of a migration.
        is_kraft = cluster.is_kraft or pool.roles.or_else(()) == ("controller",)
        settings = _settings_of(cluster, is_kraft=is_kraft)
        if is_kraft or (pool.roles.is_unknown and is_migrating):
            no_roles = unknown(phrase("operator.no-roles"), *pool.roles.origins)
            roles = no_roles if pool.roles.is_absent else pool.roles.map(",".join)
            settings["process.roles"] = roles
        resources = _inherited_field(pool, kafka, "resources")
        role_names = pool.roles.or_else(()) or ("broker",)
        origin = pool.place.place
        yield node_parts.node(
            pool.name,
            origin,
            _node_listeners(cluster, pools, role_names, origin),
            _directories("kafka", pool.field.get("storage"), storage_resources),
            definition=partial(_definition, cluster, kafka, pool.field),
            settings=settings,
            incomplete_reason=phrase("template.adds-settings") if config.is_open else NO_REASON,
            supplied=_SUPPLIED | ({"broker.rack"} & settings.keys()),
            version=_kafka_version(kafka),
            patch_release=_patch_release(kafka),
            replicas=node_parts.replicas_or_unknown(pool.replicas),
            jvm_options=(
                *_metrics_agent(kafka),
                *_heap(_inherited_field(pool, kafka, "jvmOptions")),
            ),
            allowed_metrics=_allowed_metrics(kafka),
            memory_limit=resources.get("limits", "memory").quantity(),
            reserves_memory=node_parts.reserves_memory(resources),
            separation=_separation(pool, cluster),
            zone_placement=_zone_placement(pool, cluster),
            node_pool=pool.labels.get(_POOL_LABEL, ""),
            pod_labels=_pod_labels(pool, cluster, "kafka"),
            settings_anchor=_settings_anchor(kafka),
            switched_off=_removed_settings(kafka),
            files=tuple(dict.fromkeys((pool.field.place.path, kafka.place.path))),
        )


def _settings_anchor(kafka: Field) -> Origin:
    config = kafka.get("config")
    return kafka.removed.get("config", kafka.place) if config.is_absent else config.place


def _removed_settings(kafka: Field) -> dict[str, Origin]:
    """Return the settings that patches removed, directly or with the field that generates them."""
    removals = dict(kafka.get("config").removed)
    for name, key in _GENERATED_SETTINGS.items():
        if name in kafka.removed:
            removals[key] = kafka.removed[name]
    return removals


def _definition(cluster: DescribedKafka, *layers: Field) -> Definition:
    parts = {key: field for layer in layers for key, field in layer.entries()}
    return node_parts.definition("strimzi", cluster.resource, parts)


def _inherited_field(pool: Pool, kafka: Field, key: str) -> Field:
    override = pool.field.get(key)
    shared = kafka.get(key)
    return shared if override.is_absent and not shared.is_absent else override


def _heap(options: Field) -> Iterator[Value[str]]:
    """Yield the JVM options for the heap, whose maximum is by default half of the memory."""
    yield from _heap_sizes(options)
    if options.get("-Xmx").text().is_absent:
        percentage = options.get("-XX", "MaxRAMPercentage").text()
        option = f"-XX:MaxRAMPercentage={percentage.or_else('50')}"
        yield supplied(option, options.place, phrase("operator.strimzi-heap"))


def _heap_sizes(options: Field) -> Iterator[Value[str]]:
    maximum = options.get("-Xmx").text()
    if maximum.is_absent:
        return
    initial = options.get("-Xms").text()
    if initial.is_known:
        yield known(f"-Xms{initial.data}", *initial.origins)
    yield known(f"-Xmx{maximum.or_else('${heap}')}", *maximum.origins)


def zookeeper_node(cluster: DescribedKafka) -> Node:
    """Build one node for the whole ZooKeeper ensemble."""
    zookeeper = cluster.spec.get("zookeeper")
    pool = Pool("ZooKeeper", zookeeper, absent(), {})
    origin = zookeeper.place
    defaults = {
        key: supplied(text, origin, phrase("platform.sets", source="Strimzi"))
        for key, text in _ZOOKEEPER_SETTINGS.items()
    }
    return node_parts.node(
        pool.name,
        pool.place.place,
        None,
        _directories("zookeeper", zookeeper.get("storage")),
        software="zookeeper",
        definition=partial(_definition, cluster, zookeeper),
        settings={**defaults, **zookeeper.get("config").texts()},
        replicas=node_parts.replicas_or_unknown(pool.replicas),
        jvm_options=tuple(_heap_sizes(zookeeper.get("jvmOptions"))),
        memory_limit=zookeeper.get("resources", "limits", "memory").quantity(),
        separation=_separation(pool, cluster, "zookeeper"),
        zone_placement=_zone_placement(pool, cluster, "zookeeper"),
        settings_anchor=origin,
        files=(origin.path,),
    )


def _pod_labels(pool: Pool, cluster: DescribedKafka, software: Software) -> dict[str, str]:
    labels = cluster.pod_labels(software, cluster.pod_template(pool, software), pool.labels)
    if software == "kafka":
        roles = pool.roles.or_else(()) or ("broker",)
        for role in ("broker", "controller"):
            has_role = "${role}" if pool.roles.is_unknown else str(role in roles).lower()
            labels[f"strimzi.io/{role}-role"] = has_role
    return labels


def _zone_placement(
    pool: Pool, cluster: DescribedKafka, software: Software = "kafka"
) -> ZonePlacement:
    template = cluster.pod_template(pool, software)
    labels = _pod_labels(pool, cluster, software)
    if pool.replicas.or_else(0) < 3:  # spread among themselves, they cannot fill three zones
        labels.pop(_POOL_LABEL, None)
    rack_label = cluster.spec.get(software, "rack", "topologyKey").text()
    return node_parts.zone_placement(template, labels, rack_label)


def _separation(
    pool: Pool, cluster: DescribedKafka, software: Software = "kafka"
) -> Value[Separation]:
    template = cluster.pod_template(pool, software)
    separation = node_parts.separation(template, _pod_labels(pool, cluster, software))
    if separation.is_unknown or separation.data != "none":
        return separation
    rack = cluster.kafka.get("rack")
    has_racks = software == "kafka" and not rack.is_absent
    # Up to 0.48, `rack` adds a preferred anti-affinity over zones.
    if has_racks and not cluster.operator.is_at_least("0.49"):
        return known("preferred", rack.place)
    return known("none", pool.place.place)


def _directories(
    software: Software, storage: Field, storage_resources: Sequence[KubernetesObject] = ()
) -> Iterator[DirectorySpec]:
    """Yield one data directory for each volume."""
    if not storage.is_known:
        reason = storage.reason or phrase("volume.storage-missing")
        not_known = unknown(reason, storage.place)
        yield DirectorySpec(UNKNOWN_DIRECTORY, storage.place, not_known, path=not_known)
        return
    for volume in volumes(storage):
        number = "" if volume is storage else f"-{volume.get('id').text().or_else('0')}"
        directory = "/kafka-log" if software == "kafka" else ""
        kind = volume.get("type").text()
        is_deleted = volume.get("deleteClaim").boolean()
        if not kind.is_known or kind.data in KEPT_BY:
            kept_by = kind.map(lambda name: KEPT_BY[name])
        else:
            kept_by = unknown(phrase("volume.invalid-type", type=kind.data), *kind.origins)
        if is_deleted.is_absent:
            is_deleted = supplied(False, volume.place, defaults_to("Strimzi", "deleteClaim: false"))
        yield DirectorySpec(
            f"/var/lib/{software}/data{number}{directory}",
            volume.place,
            kept_by,
            _capacity(volume, storage_resources),
            volume.get("class").text(),
            is_deleted_with_cluster=is_deleted,
        )


def _capacity(volume: Field, storage_resources: Sequence[KubernetesObject]) -> Value[int]:
    """Return the bytes that a volume holds. Strimzi ignores the `size` of an ephemeral one."""
    kind = volume.get("type").text()
    if kind.is_unknown:
        return unknown(kind.reason, *kind.origins)
    if kind.or_else(None) == "ephemeral":
        return volume.get("sizeLimit").quantity()
    return node_parts.claim_capacity(volume.get("size"), volume.get("class"), storage_resources)


# Settings.


def describe_kafka(
    resource: KubernetesObject, pools: tuple[Pool, ...], operator: strimzi_operator.Operator
) -> DescribedKafka:
    """Parse a `Kafka` resource."""
    spec = root(resource).get("spec")
    listeners = _read_listeners(spec.get("kafka", "listeners"))
    return DescribedKafka(resource, spec, listeners, operator, pools)


def _settings_of(cluster: DescribedKafka, *, is_kraft: bool) -> dict[str, Value[str]]:
    """Return the effective Kafka settings, without those that the operator ignores."""
    kafka = cluster.kafka
    names = [listener.identifier for listener in cluster.listeners]
    settings = {
        key: value
        for key, value in kafka.get("config").texts().items()
        if strimzi_operator.ignores(key, cluster.operator.releases, names) is False
    }
    settings.update(_internal_listener_settings(cluster.resource))
    settings.update(_listener_settings(cluster.listeners))
    field = kafka.get("authorization")
    default = authorization.STANDARD if is_kraft else authorization.ACL
    settings |= node_parts.authorization(
        field, lambda kind: _AUTHORIZERS.get(kind, default), user="User:"
    )
    if field.get("type").word == "custom":
        settings["authorizer.class.name"] = field.get("authorizerClass").text()
    rack = kafka.get("rack")
    metrics = kafka.get("metricsConfig")
    if not rack.is_absent:
        reason = rack.reason or phrase("placement.zone-from-label")
        settings["broker.rack"] = unknown(reason, rack.place)
    if not is_kraft:
        settings["process.roles"] = absent(kafka.place)  # whatever a template adds
        settings["zookeeper.ssl.client.enable"] = supplied(
            "true", kafka.place, phrase("platform.sets", source="Strimzi")
        )
    if metrics.get("type").word == "strimziMetricsReporter":
        settings["metric.reporters"] = known(_REPORTER, metrics.place)
    return settings


def _metrics_agent(kafka: Field) -> list[Value[str]]:
    """Return the JVM option for the Prometheus JMX agent, if it is enabled."""
    fields = (kafka.get("metricsConfig"), kafka.get("metrics"))  # the second is from v1beta1
    field = next((candidate for candidate in fields if not candidate.is_absent), None)
    if field is None or field.get("type").word == "strimziMetricsReporter":
        return []
    return [unknown(field.reason, field.place) if field.reason else known(_AGENT, field.place)]


def _allowed_metrics(kafka: Field) -> Value[tuple[str, ...]]:
    """Return the allow list of the Strimzi Metrics Reporter, which replaces the default list."""
    metrics = kafka.get("metricsConfig")
    allow_list = metrics.get("values", "allowList")
    if metrics.get("type").word != "strimziMetricsReporter" or allow_list.is_absent:
        return absent(metrics.place)
    if allow_list.is_open:
        return unknown(phrase("monitoring.allow-list-templated"), allow_list.place)
    return known(tuple(item.word for item in allow_list.items()), allow_list.place)


def _patch_release(kafka: Field) -> Value[str]:
    """Return `spec.kafka.version`, or else the version that the operator reports."""
    specified = kafka.get("version")
    running = root(kafka.owner).get("status", "kafkaVersion")
    return (running if specified.is_absent and running.is_known else specified).text()


def _kafka_version(kafka: Field) -> Value[str]:
    """Return the minor Kafka version."""
    release = _patch_release(kafka)
    if release.is_absent:
        return unknown(phrase("version.from-operator"), kafka.place)
    return versions.minor_of(release)


# Listeners.


def _read_listeners(listeners: Field) -> list[StrimziListener]:
    """Parse `spec.kafka.listeners` as a list or as a v1beta1 mapping."""
    if listeners.reason:
        return [StrimziListener(listeners, *[unknown(listeners.reason, listeners.place)] * 4)]
    parsed = []
    for item in listeners.items():
        name = item.get("name").text()
        port = item.get("port")
        kind = item.get("type").text()
        tls = item.get("tls").boolean()
        parsed.append(StrimziListener(item, name, port.integer(), kind, tls))
    for key, field in listeners.entries():
        number, is_secure = _V1BETA1_LISTENERS.get(key, (9094, True))
        kind = field.get("type").text() if key == "external" else known("internal", field.place)
        tls = field.get("tls").boolean()
        tls = known(is_secure, field.place) if tls.is_absent else tls
        name = known(key, field.place)
        parsed.append(StrimziListener(field, name, known(number, field.place), kind, tls))
    return parsed


def _node_listeners(
    cluster: DescribedKafka, pools: Sequence[Pool], roles: Collection[str], origin: Origin
) -> Iterator[ListenerSpec]:
    """Yield the listeners of a node with `roles`; generated ones are located at `origin`."""
    kafka = cluster.resource
    if "broker" in roles:
        for listener in cluster.listeners:
            protocol = derive(node_parts.protocol, listener.tls, _uses_sasl(listener))
            yield ListenerSpec(
                listener.identifier,
                "client",
                protocol,
                listener.port,
                listener.field.place,
                is_external(listener, cluster, pools),
                authentication_removal=listener.field.removed.get("authentication"),
                written_name=listener.name.or_else(""),
            )
        port = known(9091, origin)
        yield ListenerSpec(
            "replication-9091", "inter-broker", _internal_protocol(kafka), port, origin
        )
    if "controller" in roles:
        port = known(9090, origin)
        yield ListenerSpec(
            "controlplane-9090", "controller", _internal_protocol(kafka), port, origin
        )


def internal_security(
    kafka: KubernetesObject, layer: Literal["encryption", "authentication"]
) -> Value[str]:
    """Return the type of a layer of security between nodes, such as "none"; "" for mutual TLS.

    Source: KafkaClusterSecurityContext, Strimzi 1.3.
    """
    origin = root(kafka).get("metadata", "annotations", INTERNAL_SECURITY).place
    annotation = kafka.annotations.get(INTERNAL_SECURITY)
    if annotation is None:
        return supplied("", origin, _OPERATOR_TLS_REASON)
    try:
        kind = json.loads(annotation).get(layer, {}).get("type", "")
    except ValueError, AttributeError, RecursionError:
        return unknown(phrase("operator.invalid-security-json", name=INTERNAL_SECURITY), origin)
    return literal(known(str(kind), origin))


def _internal_protocol(kafka: KubernetesObject) -> Value[str]:
    tls = internal_security(kafka, "encryption").map(lambda kind: kind != "none")
    sasl = internal_security(kafka, "authentication").map(lambda kind: kind == "service-account")
    return derive(node_parts.protocol, tls, sasl)


def _internal_listener_settings(kafka: KubernetesObject) -> Iterator[tuple[str, Value[str]]]:
    authentication = internal_security(kafka, "authentication")
    client_auth = authentication.map(lambda kind: "none" if kind == "none" else "required")
    for name in ("replication-9091", "controlplane-9090"):
        yield f"listener.name.{name}.ssl.client.auth", client_auth


def _uses_sasl(listener: StrimziListener) -> Value[bool]:
    """Return whether a listener uses SASL: always for SCRAM and OAuth, optionally for custom."""
    kind = listener.authentication
    if kind.is_absent:
        return known(False, listener.field.place)
    if kind.or_else("") == "custom":
        sasl = listener.field.get("authentication", "sasl").boolean()
        return known(False, *kind.origins) if sasl.is_absent else sasl
    return kind.map(lambda name: name != "tls")


def _listener_settings(listeners: list[StrimziListener]) -> Iterator[tuple[str, Value[str]]]:
    """Yield the per-listener Kafka settings that the operator generates."""
    for listener in listeners:
        prefix = f"listener.name.{listener.identifier.lower()}."
        kind = listener.authentication
        origin = kind.origins[0]
        client_auth = supplied(
            "required" if kind.or_else(None) == "tls" else "none", origin, NO_REASON
        )
        if kind.is_absent:
            client_auth = supplied("none", origin, defaults_to("Strimzi", "ssl.client.auth=none"))
        yield f"{prefix}ssl.client.auth", kind if kind.is_unknown else client_auth
        for key, value in listener.field.get("authentication", "listenerConfig").texts().items():
            yield f"{prefix}{key}", value
        mechanism = _MECHANISMS.get(kind.or_else(""))
        if mechanism:
            yield f"{prefix}sasl.enabled.mechanisms", supplied(mechanism, origin, _SET_BY_STRIMZI)
        if mechanism == "OAUTHBEARER":
            yield f"{prefix}{_TOKEN_HANDLER}", supplied(_VALIDATOR, origin, _SET_BY_STRIMZI)
