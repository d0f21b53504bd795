"""Mongey's Terraform provider for Kafka: topics, ACLs and users of an existing cluster."""

from collections.abc import Iterator, Sequence
from itertools import chain
from typing import Any

from kafkalint.core.phrases import phrase
from kafkalint.core.values import Value
from kafkalint.interpreters.stacks.resource import Resource, Stack
from kafkalint.interpreters.stacks.typed_arguments import decimal, items, read_settings, text
from kafkalint.knowledge.platforms import PlatformName
from kafkalint.model import Acl, Cluster, Gaps, RelatedService, Topic
from kafkalint.model.managed import Managed
from kafkalint.model.owners import with_part
from kafkalint.readers.cloud.platforms import _kafka

_RESOURCES = ("kafka_topic", "kafka_acl", "kafka_user_scram_credential", "kafka_quota")
_CONNECTORS = {
    "aws_mskconnect_connector": "connector_configuration",
    "aws_mskconnect_worker_configuration": "properties_file_content",
    "kafka-connect_connector": "config",
}
TYPES = frozenset({*_RESOURCES, *_CONNECTORS, "provider.kafka"})
_CONFLUENT: PlatformName = "confluent-cloud"
_TOPIC = ("name", "partitions", "replication_factor", "config")
_OWNER = ("acl_principal", "acl_permission_type", "acl_operation")


def clusters(stack: Stack) -> Iterator[Cluster]:
    """Return the cluster to which the provider connects."""
    return _kafka.with_provider_credentials(stack, "kafka", "kafka", _clusters(stack))


def _clusters(stack: Stack) -> Iterator[Cluster]:
    resources = list(stack.of_type(*_RESOURCES))
    if resources:
        topics = stack.of_type("kafka_topic")
        is_confluents = any(
            ".confluent.cloud" in text(address).or_else("") for address in _addresses(stack)
        )
        named = _kafka.external_cluster_fields(
            stack, "the cluster of these topics and ACLs", "kafka", resources
        )
        connector_topics: list[Topic] = []
        for connector in stack.of_type("kafka-connect_connector"):
            connector_topics += _kafka.created_topics(connector, "config", worker={})
        yield Cluster(
            **named,
            platform=_CONFLUENT if is_confluents else "kafka",
            managed=Managed(_CONFLUENT) if is_confluents else None,
            declared_topics=tuple(
                _kafka.topic(topic, *map(topic.value, _TOPIC)) for topic in topics
            ),
            connector_topics=tuple(connector_topics),
            related_services=(
                *map(_user, stack.of_type("kafka_user_scram_credential")),
                *map(_connector, stack.of_type(*_CONNECTORS)),
            ),
            quotas=dict(chain.from_iterable(map(_quotas, stack.of_type("kafka_quota")))),
            acls=tuple(map(_acl, stack.of_type("kafka_acl"))),
            gaps=Gaps(
                unknown_nodes_reason=phrase("unknown.brokers-elsewhere"),
                unknown_acls_reason=_kafka.MORE_ACLS,
            ),
        )


def merge_provider_topics(stack: Stack, clusters: Sequence[Cluster]) -> list[Cluster]:
    """Merge the Kafka provider's topics and ACLs into the stack's only cluster.

    They stay separate if the provider has explicit bootstrap addresses.
    """
    objects = [cluster for cluster in clusters if cluster.platform == "kafka" and not cluster.nodes]
    others = [cluster for cluster in clusters if cluster not in objects]
    if len(objects) != 1 or len(others) != 1:
        return [*clusters]
    if any(text(address).is_known for address in _addresses(stack)):
        return [*clusters]
    return [with_part(others[0], objects[0])]


def _addresses(stack: Stack) -> list[Value[Any]]:
    """Return the brokers that the provider connects to."""
    providers = stack.of_type("provider.kafka")
    return [
        address
        for provider in providers
        for address in items(provider.value("bootstrap_servers")) or ()
    ]


def _acl(resource: Resource) -> Acl:
    prefix = "acl_" if resource.has("acl_resource_type") else ""  # of older versions
    names = (f"{prefix}resource_type", f"{prefix}resource_name")
    rest = ("resource_pattern_type_filter", "acl_host")
    return _kafka.acl(resource, *map(resource.value, (*_OWNER, *names, *rest)))


def _connector(resource: Resource) -> RelatedService:
    """Convert a connector or worker configuration to a service with its topic settings."""
    connector_settings = read_settings(
        resource.value(_CONNECTORS[resource.type]), phrase("part.its-settings")
    ).settings
    topics = {key: value for key, value in connector_settings.items() if key.endswith(".topic")}
    return RelatedService(resource.address, resource.anchor, settings=topics)


def _quotas(resource: Resource) -> Iterator[tuple[str, Value[float]]]:
    """Yield the producer and consumer quotas, in bytes per second."""
    kind, name = (text(resource.value(f"entity_{part}")).or_else("") for part in ("type", "name"))
    limits = read_settings(resource.value("config"), phrase("part.its-limits")).settings
    for key in ("producer_byte_rate", "consumer_byte_rate"):
        if key in limits:
            yield f"{key} of {kind} {name or '<default>'}", decimal(limits[key])


def _user(resource: Resource) -> RelatedService:
    name = text(resource.value("username")).or_else(resource.address)
    password = text(resource.value("password"))
    settings = {} if password.is_absent else {"password": password.as_secret()}
    return RelatedService(f"user {name}", resource.anchor, settings=settings)
