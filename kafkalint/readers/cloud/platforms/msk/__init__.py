"""Amazon MSK: provisioned clusters (Standard and Express brokers) and serverless ones."""

from collections.abc import Iterable, Iterator
from dataclasses import replace

from kafkalint.core.phrases import NO_REASON, Reason, phrase
from kafkalint.core.values import Provenance, Value, absent, any_of, known, unknown
from kafkalint.interpreters.stacks.resource import Reference, Resource, Stack, unless_left_empty
from kafkalint.interpreters.stacks.typed_arguments import boolean, integer, paths, switch, text
from kafkalint.knowledge import platforms, versions
from kafkalint.knowledge.platforms import PlatformName
from kafkalint.model import Cluster, Gaps, Monitoring, Node, Source
from kafkalint.model.managed import Managed
from kafkalint.readers.cloud.platforms import _kafka
from kafkalint.readers.cloud.platforms.msk import (
    attached,
    broker_settings,
    external,
    iam,
    network,
    storage,
)
from kafkalint.readers.cloud.platforms.msk.broker_settings import Access, Configuration

_CLUSTERS = ("aws_msk_cluster", "aws_msk_serverless_cluster")
TYPES = frozenset(
    {
        *_CLUSTERS,
        *iam.IDENTITY_POLICY_TYPES,
        "aws_msk_configuration",
        "aws_msk_topic",
        "aws_mskconnect_connector",
        "aws_msk_cluster_policy",
        "aws_msk_scram_secret_association",
    }
)

_GROUP = "broker_node_group_info"
_MAX_NODES = 30
"""Above this number, one node represents all brokers of a zone."""

_SERVERLESS: PlatformName = "msk-serverless"
_SERVERLESS_REASON = phrase("msk.serverless")


def clusters(stack: Stack) -> Iterable[Cluster]:
    """Return the MSK clusters, plus one for resources of an external cluster."""
    resources = list(stack.of_type(*_CLUSTERS))
    is_only_cluster = len(resources) == 1
    described = []
    for resource in resources:
        if resource.type == "aws_msk_cluster":
            described.append(_provisioned_cluster(stack, resource, is_only_cluster))
        else:
            described.append(_serverless_cluster(stack, resource, is_only_cluster))
    return [*described, *external.placeholder_cluster(stack, described)]


def _provisioned_cluster(stack: Stack, resource: Resource, is_only_cluster: bool) -> Cluster:
    instance = text(unless_left_empty(resource.value(_GROUP, "instance_type"), stack))
    is_express = str(instance.or_else("")).startswith("express.")
    service: PlatformName = "msk-express" if is_express else "msk"
    platform = platforms.platform(service)
    brokers = integer(resource.value("number_of_broker_nodes"))
    zones = network.zones(stack, resource, brokers, _GROUP, "client_subnets")
    zone_count = zones.map(lambda names: len(set(names)))
    tiered = text(resource.value("storage_mode")).map(lambda mode: mode == "TIERED")
    configuration = broker_settings.read_configuration(
        stack, resource, platform, zone_count, tiered
    )
    if instance.is_unknown and _allows_express(resource, zone_count):
        configuration = _for_either_broker_type(configuration, instance.reason)
    access = broker_settings.client_access(stack, resource)
    parts = attached.cluster_parts(stack, resource, is_only_cluster)
    nodes = tuple(_nodes(resource, platform, brokers, zones, configuration, access))
    name = text(resource.value("cluster_name"))
    monitoring = ("open_monitoring", "prometheus")
    exporters = [
        switch(resource.value(*monitoring, exporter, "enabled_in_broker"))
        for exporter in ("jmx_exporter", "node_exporter")
    ]
    size = storage.volume_size(resource)
    ports = network.open_ports(stack, resource, _GROUP, "security_groups")
    managed = Managed(
        service,
        name=name,
        tier=instance,
        brokers=brokers,
        min_brokers=resource.endpoints.min_brokers,
        zones=zone_count,
        subnets=network.subnet_count(resource.value(_GROUP, "client_subnets")),
        encryption_key=_key(resource),
        authentication=access.methods,
        public=access.public,
        client_encryption=access.client_broker,
        configuration=configuration.is_custom,
        is_configured_by_module=bool(configuration.resource and configuration.resource.module),
        configuration_name=text(configuration.argument("name")),
        configuration_versions=_kafka.comparable(configuration.argument("kafka_versions")),
        configured_settings=None if configuration.incomplete_reason else configuration.settings,
        pinned_revision=configuration.pinned_revision,
        monitoring_level=broker_settings.or_default(
            text(resource.value("enhanced_monitoring")), "DEFAULT", resource, "enhanced_monitoring"
        ),
        open_monitoring=any_of(exporters),
        logs_delivered=attached.delivers_logs(resource, "logging_info", "broker_logs"),
        release=text(resource.value("kafka_version")),
        storage_size=size,
        storage_throughput=storage.has_provisioned_throughput(resource),
        storage_autoscaling=storage.autoscaling(stack, resource, size, is_only_cluster),
        enforces_storage_size=storage.enforces_size(resource),
        storage_arguments=dict(storage.explicit_arguments(resource)),
        bootstrap_references=network.bootstrap_references(stack, resource),
        tiered_storage=known(False, resource.anchor) if tiered.is_absent else tiered,
        deletion_protection=_kafka.protection(resource),
        overridden_settings={
            key: value
            for key, value in configuration.custom_settings.items()
            if key in platform.fixed
        },
        open_ports=ports.combined,
        port_rules=ports.by_rule,
    )
    return Cluster(
        name=str(name.or_else(resource.address)),
        anchor=resource.anchor,
        id=f"{stack.name}#{resource.address}",
        provisioned=_kafka.provisioned(resource),
        platform=service,
        source=_source(stack, name),
        nodes=tuple(
            replace(node, explicit_listeners=tuple(broker_settings.broker_listeners(node, access)))
            for node in nodes
        ),
        declared_topics=parts.topics,
        connector_topics=parts.connector_topics,
        related_services=parts.users,
        gaps=Gaps(
            unknown_nodes_reason=NO_REASON if brokers.is_known else _unknown_reason(brokers),
            caveats=(
                *network.zone_caveats(resource.value(_GROUP, "client_subnets")),
                *broker_settings.revision_caveats(resource, configuration, access),
            ),
        ),
        files=paths(filter(None, (resource, *parts.resources, configuration.resource))),
        monitoring=_monitoring(stack),
        managed=parts.added_to(managed),
        ingress=tuple(network.ingress(stack, resource, _GROUP, "security_groups")),
    )


def _allows_express(resource: Resource, zone_count: Value[int]) -> bool:
    """Return whether no known argument rules out Express brokers."""
    express = platforms.platform("msk-express")
    version = text(resource.value("kafka_version"))
    if versions.at_least(version, express.versions[0]).is_false:
        return False
    has_storage = any(storage.explicit_arguments(resource))
    return not has_storage and zone_count.or_else(express.zones) == express.zones


def _for_either_broker_type(configuration: Configuration, reason: Reason) -> Configuration:
    """Make the defaults of Standard brokers unknown where Express brokers have another value."""
    settings = dict(configuration.settings)
    for key, fixed in platforms.platform("msk-express").fixed.items():
        value = settings.get(key, absent())
        if value.is_default and value.data != fixed:
            settings[key] = unknown(reason, *value.origins)
    return configuration._replace(settings=settings)


def _source(stack: Stack, name: Value[str]) -> Source:
    if name.is_default or name.sensitive or not stack.defaults.keys().isdisjoint(name.origins):
        return Source()
    return Source(deployed_name=name.or_else(""))


def _monitoring(stack: Stack) -> Monitoring:
    return Monitoring(
        unknown_alerts_reason=stack.incomplete_reason or phrase("unknown.alarms-missing")
    )


def _unknown_reason(value: Value[int]) -> Reason:
    return value.reason or phrase("quorum.broker-count")


def _nodes(
    resource: Resource,
    platform: platforms.Platform,
    brokers: Value[int],
    zones: Value[tuple[str, ...]],
    configuration: Configuration,
    access: Access,
) -> Iterator[Node]:
    """Yield one node per broker, spread over the zones, or one per zone in a large cluster."""
    broker_count = brokers.or_else(0)
    zone_names = zones.or_else(())
    release = text(resource.value("kafka_version"))  # "3.7.x.kraft"
    version = versions.minor_of(release)
    shared_settings = {**broker_settings.listener_settings(access), **configuration.settings}
    supplied = frozenset((*shared_settings, "broker.rack")) - configuration.custom_settings.keys()
    for index, copies in enumerate(_copies(brokers, broker_count, len(zone_names))):
        node_settings: dict[str, Value[str]] = {}
        zone = zone_names[index % len(zone_names)] if zone_names else ""
        if zone:
            node_settings["broker.rack"] = Value(
                zone, zones.origins, Provenance.PLATFORM, zones.reason
            )
        if copies.or_else(0) == 1:
            node_settings["broker.id"] = Value(
                str(index + 1), (resource.anchor,), Provenance.PLATFORM
            )
        in_zone = f" in {zone}" if zone else ""
        title = f"broker {index + 1}" if broker_count else f"the brokers{in_zone}"
        yield Node(
            name=title,
            anchor=resource.anchor,
            settings={**shared_settings, **node_settings},
            incomplete_reason=configuration.incomplete_reason,
            open_keys=platform.keys | platform.by_zones.keys(),
            supplied=supplied,
            version=version,
            host=known(title, resource.anchor),
            replicas=copies,
            explicit_directories=(),
            files=(resource.anchor.path,),
        )


def _copies(brokers: Value[int], broker_count: int, zone_count: int) -> list[Value[int]]:
    """Return the number of brokers that each node represents."""
    if not brokers.is_known:
        return [unknown(_unknown_reason(brokers), *brokers.origins)] * max(zone_count, 1)
    if broker_count < 1:
        return [unknown(phrase("msk.no-brokers"), *brokers.origins)] * max(zone_count, 1)
    if broker_count <= _MAX_NODES or not zone_count:
        return [known(1, *brokers.origins)] * min(broker_count, _MAX_NODES)
    spread = [
        broker_count // zone_count + (index < broker_count % zone_count)
        for index in range(zone_count)
    ]
    return [known(count, *brokers.origins) for count in spread]


def _key(resource: Resource) -> Value[str]:
    """Return the customer managed key, or a reference to one."""
    key = resource.value("encryption_info", "encryption_at_rest_kms_key_arn")
    if not key.is_known:
        return key.propagate()
    if isinstance(key.data, Reference):
        return key.with_data(key.data.address)
    if "alias/aws/kafka" in str(key.data):
        return absent(*key.origins)
    return key.map(str)


def _serverless_cluster(stack: Stack, resource: Resource, is_only_cluster: bool) -> Cluster:
    platform = platforms.platform(_SERVERLESS)
    parts = attached.cluster_parts(stack, resource, is_only_cluster)
    iam_enabled = boolean(resource.value("client_authentication", "sasl", "iam"))
    node = _kafka.all_brokers(resource.anchor, platforms.fixed_settings(platform, resource.anchor))
    name = text(resource.value("cluster_name"))
    ports = network.open_ports(stack, resource, "vpc_config", "security_group_ids")
    managed = Managed(
        _SERVERLESS,
        authentication={
            "iam": known(True, resource.anchor) if iam_enabled.is_absent else iam_enabled
        },
        public=known(
            False, resource.anchor, provenance=Provenance.PLATFORM, reason=_SERVERLESS_REASON
        ),
        open_ports=ports.combined,
        port_rules=ports.by_rule,
        deletion_protection=_kafka.protection(resource),
    )
    cluster = Cluster(
        name=str(name.or_else(resource.address)),
        anchor=resource.anchor,
        id=f"{stack.name}#{resource.address}",
        provisioned=_kafka.provisioned(resource),
        platform=_SERVERLESS,
        source=_source(stack, name),
        nodes=(node,),
        declared_topics=parts.topics,
        connector_topics=parts.connector_topics,
        related_services=parts.users,
        files=paths((resource, *parts.resources)),
        monitoring=_monitoring(stack),
        managed=parts.added_to(managed),
        ingress=tuple(network.ingress(stack, resource, "vpc_config", "security_group_ids")),
    )
    return _kafka.with_listener(cluster, "SASL_SSL", 9098, _SERVERLESS_REASON, "CLIENT_IAM")
