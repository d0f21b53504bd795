"""Clusters of Confluent Cloud, from resources of its Terraform provider."""

from collections.abc import Iterator
from dataclasses import replace
from typing import Any

from kafkalint.core.phrases import phrase
from kafkalint.core.sentences import defaults_to
from kafkalint.core.values import Value, absent, known, unknown
from kafkalint.interpreters.stacks.resource import Reference, Resource, Stack, of_type
from kafkalint.interpreters.stacks.typed_arguments import (
    belongs_to,
    integer,
    name,
    paths,
    read_settings,
    text,
)
from kafkalint.knowledge import platforms
from kafkalint.knowledge.platforms import PlatformName
from kafkalint.model import Cluster, Gaps, RelatedService, Topic
from kafkalint.model.commands import Alteration
from kafkalint.model.managed import Credential, Grant, Managed
from kafkalint.readers.cloud.platforms import _kafka

_CLUSTER_CONFIG = "confluent_kafka_cluster_config"
_NAMED_BY = {
    "confluent_kafka_topic": "kafka_cluster",
    "confluent_kafka_acl": "kafka_cluster",
    _CLUSTER_CONFIG: "kafka_cluster",
    "confluent_api_key": "managed_resource",
    "confluent_role_binding": "",
}
"""The block that names each resource's cluster; other resources go to the first cluster."""
_SECRET = ("credentials", "secret")
_LINK_ENDS = ("source", "destination", "local", "remote")
_SECRET_ARGUMENTS: dict[str, list[tuple[str, ...]]] = {
    "confluent_cluster_link": [(f"{end}_kafka_cluster", *_SECRET) for end in _LINK_ENDS],
    "confluent_connector": [
        ("config_sensitive", "kafka.api.secret"),
        ("config_nonsensitive", "kafka.api.secret"),
    ],
    "confluent_kafka_acl": [_SECRET],
    _CLUSTER_CONFIG: [_SECRET],
    "confluent_kafka_mirror_topic": [("kafka_cluster", *_SECRET)],
    "confluent_kafka_topic": [_SECRET],
    "confluent_schema": [_SECRET],
    "confluent_schema_registry_cluster_config": [_SECRET],
    "confluent_subject_config": [_SECRET],
}
"""The paths of the arguments that take an API secret, by resource type."""
_SERVICE: PlatformName = "confluent-cloud"
_CLUSTERS = platforms.platform(_SERVICE).cluster_types
TYPES = frozenset({*_CLUSTERS, "provider.confluent", *_NAMED_BY, *_SECRET_ARGUMENTS})
_DEFAULT_PARTITIONS = 6
"""The provider plans this count for an existing topic too (resource_kafka_topic.go)."""
_TIERS = ("basic", "standard", "enterprise", "freight", "dedicated")
_ZONES = {"SINGLE_ZONE": 1, "LOW": 1, "MULTI_ZONE": 3, "HIGH": 3}
_ALWAYS_PUBLIC = ("basic", "standard")
_ATTACHMENTS = ("confluent_private_link_attachment", "confluent_access_point")
_ACL = (
    *("principal", "permission", "operation"),
    *("resource_type", "resource_name", "pattern_type", "host"),
)


def clusters(stack: Stack) -> Iterator[Cluster]:
    """Return the Confluent Cloud clusters, plus one for resources of an external cluster."""
    return _kafka.with_provider_credentials(stack, "confluent", _SERVICE, _clusters(stack))


def _clusters(stack: Stack) -> Iterator[Cluster]:
    described = list(stack.of_type(*_CLUSTERS))
    left = [part for part in stack.resources if part.type in _NAMED_BY or _api_secrets(part)]
    for number, cluster in enumerate(described):
        attached = []
        for part in left:
            block = _NAMED_BY.get(part.type, "")
            alone = number == 0 if block != "kafka_cluster" else len(described) == 1
            if belongs_to(part.value(block, "id"), cluster, alone):
                attached.append(part)
        left = [part for part in left if part not in attached]
        yield _cluster(stack, cluster, attached)
    if any(part.type != _CLUSTER_CONFIG or _api_secrets(part) for part in left):
        title = "a Confluent Cloud cluster that is described elsewhere"
        yield Cluster(
            **_kafka.external_cluster_fields(stack, title, _SERVICE, left),
            **_topics_and_acls(left),
            related_services=tuple(_secret_holders(left)),
            gaps=Gaps(unknown_nodes_reason=_kafka.ELSEWHERE, unknown_acls_reason=_kafka.MORE_ACLS),
            platform=_SERVICE,
            managed=Managed(_SERVICE, grants=_grants(left), credentials=_credentials(stack, left)),
        )


def _cluster(stack: Stack, resource: Resource, parts: list[Resource]) -> Cluster:
    platform = platforms.platform(_SERVICE)
    tier = _tier(resource)
    availability = text(resource.value("availability"))
    settings = platforms.settings(platform, absent(), absent(), resource.anchor)
    node = _kafka.all_brokers(resource.anchor, settings)
    cluster = Cluster(
        name=str(text(resource.value("display_name")).or_else(resource.address)),
        anchor=resource.anchor,
        id=f"{stack.name}#{resource.address}",
        provisioned=_kafka.provisioned(resource),
        platform=_SERVICE,
        nodes=(node,),
        files=paths((resource, *parts)),
        **_topics_and_acls(parts),
        related_services=tuple(_secret_holders(parts)),
        gaps=Gaps(
            unknown_acls_reason=stack.incomplete_reason or _kafka.MORE_ACLS,
            alterations=tuple(map(_alteration, of_type(parts, _CLUSTER_CONFIG))),
        ),
        managed=Managed(
            _SERVICE,
            tier=tier,
            availability=availability,
            capacity=integer(resource.value("dedicated", "cku")),
            zones=_zones(availability, tier),
            encryption_key=name(resource.value("byok_key", "id")),
            authentication={"api-key": _kafka.by_platform(True, phrase("platform.confluent-keys"))},
            public=_public(stack, resource, tier),
            network=name(resource.value("network", "id")),
            deletion_protection=_kafka.protection(resource, "deletion_protection"),
            grants=_grants(parts),
            credentials=_credentials(stack, parts),
        ),
    )
    return _kafka.with_listener(cluster, "SASL_SSL", 9092, phrase("platform.confluent-listener"))


def _alteration(resource: Resource) -> Alteration:
    """Return the settings of the brokers that a resource changes once the cluster exists."""
    config = read_settings(resource.value("config"), phrase("part.its-settings"))
    keys = None if config.incomplete_reason else frozenset(config.settings)
    return Alteration(resource.type, resource.anchor, None, keys)


def _tier(resource: Resource) -> Value[str]:
    for tier in _TIERS:
        value = resource.value(tier)
        if value.is_known and value.data != ():
            return known(tier, *value.origins)
    for value in map(resource.value, _TIERS):
        if value.is_unknown:
            return unknown(value.reason, *value.origins)
    return text(resource.value("deployment", "sku")).map(str.lower)


def _zones(availability: Value[str], tier: Value[str]) -> Value[int]:
    if availability.is_known and availability.data not in _ZONES:
        reason = phrase("placement.zone-count", availability=availability.data)
        return unknown(reason, *availability.origins)
    zones = availability.map(lambda word: _ZONES[word])
    if tier.or_else("") == "basic" and zones.or_else(1) > 1:
        reason = phrase("placement.basic-cluster", availability=availability.data)
        return unknown(reason, *tier.origins, *availability.origins)
    return zones


def _public(stack: Stack, resource: Resource, tier: Value[str]) -> Value[bool]:
    """Return whether the cluster's endpoint is on the internet."""
    if not tier.is_known:
        return unknown(tier.reason or phrase("unknown.type"), *tier.origins)
    if tier.data in _ALWAYS_PUBLIC:
        return _kafka.by_platform(
            True, phrase("platform.always-public", tier=tier.data), *tier.origins
        )
    if tier.data == "dedicated":
        network = resource.value("network")
        if network.is_unknown:
            return unknown(network.reason, *network.origins)
        is_public = network.is_absent or network.data == ()
        return known(is_public, *(tier if is_public else network).origins)
    for attachment in stack.of_type(*_ATTACHMENTS):
        return known(False, attachment.anchor)
    return unknown(phrase("platform.network-elsewhere"), *tier.origins)


def _topics_and_acls(parts: list[Resource]) -> dict[str, Any]:
    """Return the topics and ACLs among the parts of a cluster."""
    topics = map(_topic, of_type(parts, "confluent_kafka_topic"))
    acls = (_kafka.acl(acl, *map(acl.value, _ACL)) for acl in of_type(parts, "confluent_kafka_acl"))
    return {"declared_topics": tuple(topics), "acls": tuple(acls)}


def _topic(resource: Resource) -> Topic:
    platform = platforms.platform(_SERVICE)
    partitions = resource.value("partitions_count")
    if partitions.is_absent:
        reason = defaults_to(platform.title, f"partitions_count={_DEFAULT_PARTITIONS}")
        partitions = _kafka.by_platform(_DEFAULT_PARTITIONS, reason, resource.anchor)
    topic = _kafka.topic(
        resource,
        resource.value("topic_name"),
        partitions,
        known(3, resource.anchor),
        resource.value("config"),
    )
    return replace(topic, defaults=platforms.topic_defaults(platform, resource.anchor))


def _secret_holders(parts: list[Resource]) -> Iterator[RelatedService]:
    for part in parts:
        if secrets := _api_secrets(part):
            yield RelatedService(part.address, part.anchor, settings=secrets)


def _api_secrets(resource: Resource) -> dict[str, Value[str]]:
    """Return the API secrets whose values are known, by argument."""
    secrets = {}
    for path in _SECRET_ARGUMENTS.get(resource.type, ()):
        secret = text(resource.value(*path))
        if secret.is_known:
            secrets[".".join(path)] = secret.as_secret()
    return secrets


def _credentials(stack: Stack, parts: list[Resource]) -> tuple[Credential, ...]:
    """Return the API keys and the inline credentials of topics and ACLs."""
    keys = {api_key.address: api_key for api_key in stack.of_type("confluent_api_key")}
    credentials = [
        Credential(
            str(text(api_key.value("display_name")).or_else(api_key.address)),
            api_key.anchor,
            kind="api-key",
            owner=name(api_key.value("owner", "id")),
        )
        for api_key in of_type(parts, "confluent_api_key")
    ]
    for part in of_type(parts, "confluent_kafka_topic", "confluent_kafka_acl"):
        for block in part.blocks("credentials"):
            if block.is_known:
                secret, label = (block.data.get(key, absent()) for key in ("secret", "key"))
                key = keys.get(name(label).or_else(""))
                credentials.append(
                    Credential(
                        part.address,
                        (secret.origins or block.origins or (part.anchor,))[0],
                        kind="inline",
                        label=name(label),
                        scope=_scope(key) if key else None,
                        target=_address(part.value("kafka_cluster", "id")).at((part.anchor,)),
                    )
                )
    return tuple(credentials)


def _scope(key: Resource) -> Value[str]:
    managed = key.value("managed_resource", "id")
    return absent(key.anchor) if managed.is_absent else _address(managed)


def _address(value: Value[Any]) -> Value[str]:
    if isinstance(value.known_part, Reference):
        return name(value)
    return unknown(_kafka.ELSEWHERE, *value.origins)


def _grants(parts: list[Resource]) -> tuple[Grant, ...]:
    return tuple(
        Grant(
            binding.address,
            binding.anchor,
            address=binding.address,
            kind="role-binding",
            principals=_listed(binding.value("principal")),
            actions=_listed(text(binding.value("role_name"))),
            resources=_listed(binding.value("crn_pattern")),
            has_condition=known(False, binding.anchor),
        )
        for binding in of_type(parts, "confluent_role_binding")
    )


def _listed(value: Value[Any]) -> Value[tuple[str, ...]]:
    """Wrap a string in a tuple, treating text with resource placeholders as known."""
    if value.is_unknown and isinstance(value.known_part, str):
        return known((str(value.known_part),), *value.origins)
    return name(value).map(lambda shown: (shown,))
