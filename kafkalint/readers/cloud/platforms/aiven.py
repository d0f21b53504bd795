"""Aiven for Apache Kafka: TLS always, and a plan that decides how many brokers there are."""

from collections.abc import Iterator
from dataclasses import replace
from typing import Any

from kafkalint.core.phrases import phrase, verbatim
from kafkalint.core.values import Value, absent, known
from kafkalint.interpreters.stacks.resource import Resource, Stack, snake
from kafkalint.interpreters.stacks.typed_arguments import (
    boolean,
    paths,
    read_settings,
    refers_to,
    text,
)
from kafkalint.knowledge import platforms, versions
from kafkalint.knowledge.platforms import PlatformName
from kafkalint.model import Cluster, Gaps
from kafkalint.model.managed import Managed
from kafkalint.readers.cloud.platforms import _kafka

TYPES = frozenset({"aiven_kafka", "aiven_kafka_topic", "aiven_kafka_acl"})
_SERVICE: PlatformName = "aiven"
_REMOTE = "remote.log.storage.system.enable"  # of tiered_storage, with whatever else it takes


def clusters(stack: Stack) -> Iterator[Cluster]:
    """Return the Aiven clusters, plus one for topics and ACLs of an external cluster."""
    return _kafka.with_provider_credentials(stack, "aiven", _SERVICE, _clusters(stack))


def _clusters(stack: Stack) -> Iterator[Cluster]:
    described = list(stack.of_type("aiven_kafka"))
    left = list(stack.of_type("aiven_kafka_topic", "aiven_kafka_acl"))
    for resource in described:
        parts = []
        for part in left:
            service = part.value("service_name")
            if refers_to(service, resource) or (len(described) == 1 and not service.is_known):
                parts.append(part)
        left = [part for part in left if part not in parts]
        yield _cluster(stack, resource, parts)
    if left:
        title = "an Aiven cluster that is described elsewhere"
        yield Cluster(
            **_kafka.external_cluster_fields(stack, title, _SERVICE, left),
            **_topics_and_acls(left),
            gaps=Gaps(unknown_nodes_reason=_kafka.ELSEWHERE),
            platform=_SERVICE,
            managed=Managed(_SERVICE),
        )


def _cluster(stack: Stack, resource: Resource, parts: list[Resource]) -> Cluster:
    settings = read_settings(
        _dotted(resource, "kafka_user_config", "kafka"), verbatim("kafka")
    ).settings
    tiered = boolean(resource.value("kafka_user_config", "tiered_storage", "enabled"))
    if tiered.is_known and not tiered.data:
        settings[_REMOTE] = known("false", *tiered.origins)
    settings["listener.name.ssl.ssl.client.auth"] = _kafka.by_platform(
        "required", phrase("platform.aiven-client-certificates"), resource.anchor
    )
    node = _kafka.all_brokers(resource.anchor, settings)
    version = text(resource.value("kafka_user_config", "kafka_version"))
    node = replace(
        node,
        version=versions.minor_of(version),
        incomplete_reason=phrase("platform.aiven-defaults"),
        open_keys=platforms.platform(_SERVICE).keys | {_REMOTE},
    )
    cluster = Cluster(
        name=str(text(resource.value("service_name")).or_else(resource.address)),
        anchor=resource.anchor,
        id=f"{stack.name}#{resource.address}",
        provisioned=_kafka.provisioned(resource),
        platform=_SERVICE,
        nodes=(node,),
        files=paths((resource, *parts)),
        **_topics_and_acls(parts),
        gaps=Gaps(unknown_acls_reason=_kafka.MORE_ACLS),
        managed=Managed(
            _SERVICE,
            tier=text(resource.value("plan")),
            authentication={
                "mtls": _kafka.by_platform(True, phrase("platform.aiven-certificates"))
            },
            deletion_protection=_kafka.protection(resource, "termination_protection"),
        ),
    )
    return _kafka.with_listener(cluster, "SSL", 9092, phrase("platform.aiven-tls"))


def _dotted(resource: Resource, *path: str) -> Value[Any]:
    """Return a settings block with Kafka's keys for Terraform's or Pulumi's names."""
    for block in resource.blocks(*path):
        return block.map(
            lambda members: {snake(key).replace("_", "."): members[key] for key in members}
        )
    return absent(resource.anchor)


def _topics_and_acls(parts: list[Resource]) -> dict[str, Any]:
    """Return the `Cluster` fields for topics and ACLs.

    Aiven ACLs allow "admin", "read", "readwrite" or "write" on topics.
    """
    topics = []
    acls = []
    for part in parts:
        if part.type == "aiven_kafka_topic":
            named = part.value("topic_name")
            partitions = part.value("partitions")
            replicas = part.value("replication")
            settings = _dotted(part, "config")
            topics.append(_kafka.topic(part, named, partitions, replicas, settings))
        else:
            user = text(part.value("username")).map(lambda name: f"User:{name}")
            permission = text(part.value("permission"))
            operation = permission.map(lambda word: "all" if word == "admin" else word)
            allow = known("allow", part.anchor)
            topic = known("topic", part.anchor)
            acls.append(_kafka.acl(part, user, allow, operation, topic, part.value("topic")))
    return {"declared_topics": tuple(topics), "acls": tuple(acls)}
