"""Partial provider resources for the clusters that outputs identify.

The data table `cloud/outputs.json` has the arguments that are specific to Kafka, the block of each
argument that can be exported by itself, and the texts that each argument accepts. Other texts
become unknown here, so that no message can quote them.
"""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, replace
from typing import TypeGuard

from kafkalint.core.package_data import json_table
from kafkalint.core.phrases import phrase
from kafkalint.core.values import Origin, Value, unknown
from kafkalint.interpreters.stacks.resource import (
    Endpoints,
    Reference,
    Resource,
    map_values,
    snake,
    walk_values,
    wrap,
)
from kafkalint.model.kinds import Guard
from kafkalint.readers.cloud.outputs.document import (
    Document,
    KeyPath,
    Members,
    member_text,
    members,
)
from kafkalint.readers.cloud.outputs.identification import Identified, Kind
from kafkalint.readers.cloud.outputs.properties import concealed_configuration, is_sensitive

OMITTED = phrase("unknown.not-in-outputs")

_DIFFERENT = phrase("outputs.files-differ")
_GENERIC_ARGUMENTS = ("arn", "id", "name")
_TABLE = json_table("cloud", "outputs.json")
_SINGULAR = json_table("cloud", "pulumi.json")["singular"]
_SETTINGS = ("config", "configs", "server_properties")
_TOPIC_TYPES = {"partition_count": "aws_msk_topic", "partitions_count": "confluent_kafka_topic"}
_TOPIC_NAMES = {"name", "topic_name"}
# "Port information" and "Turn on public access" in the Amazon MSK Developer Guide.
PLAINTEXT_PORTS = (9092, 20092)
_PUBLIC_PORTS: dict[int, dict[str, object]] = {
    9194: {"client_authentication": {"tls": {"enabled": True}}},
    9196: {"scram": True},
    9198: {"iam": True},
}
_PUBLIC_ACCESS = {
    "public_access": {"type": "SERVICE_PROVIDED_EIPS"},
    "client_broker": "TLS",
    "in_cluster": True,
    "unauthenticated": False,
}


@dataclass(frozen=True)
class Exported:
    """The provider's arguments and the topics that outputs show for one cluster."""

    arguments: Members = field(default_factory=dict)
    topics: tuple[Resource, ...] = ()


def collect(cluster: Identified, objects: Sequence[KeyPath], document: Document) -> Exported:
    """Return what the objects that describe a cluster hold. The first of `objects` wins."""
    arguments: Members = {}
    topics: list[Resource] = []
    for path in objects:
        described = document[path]
        if path and (topic := _topic(described)):
            topics.append(topic)
        elif path in cluster.enclosing:
            is_resource = bool(path) or "broker_node_group_info" in members(described)
            _add(arguments, described, only_specific=not is_resource)
        elif not configuration_arn(described):
            _add(arguments, described, only_specific=True)
    return Exported(arguments, tuple(topics))


def is_topic(described: Value[object]) -> bool:
    """Return whether an object has the arguments of a topic's resource."""
    return _topic(described) is not None


def combine(one: Exported, other: Exported) -> tuple[Exported, list[tuple[Origin, Origin]]]:
    """Return what two files export together, and the locations of the values that differ.

    Those values are unknown in the result.
    """
    differences: list[tuple[Origin, Origin]] = []
    arguments = _combine(one.arguments, other.arguments, differences)
    names = {topic.value("name").or_else(None) for topic in one.topics} - {None}
    more_topics = (
        topic for topic in other.topics if topic.value("name").or_else(None) not in names
    )
    return Exported(arguments, (*one.topics, *more_topics)), differences


def _combine(one: Members, other: Members, differences: list[tuple[Origin, Origin]]) -> Members:
    combined = dict(one)
    for name, value in other.items():
        present = one.get(name)
        if present is None or present.reason == OMITTED:
            combined[name] = value
        elif _is_block(present) and _is_block(value):
            combined[name] = present.with_data(_combine(present.data, value.data, differences))
        elif present.is_known and value.is_known and _texts(present) != _texts(value):
            combined[name] = unknown(_DIFFERENT, *present.origins)
            # Any object can have these, so they need not be the cluster's.
            if name not in _GENERIC_ARGUMENTS:
                differences.append((present.origins[0], value.origins[0]))
    return combined


def _is_block(value: Value[object]) -> TypeGuard[Value[Members]]:
    return value.is_known and isinstance(value.data, dict)


def _texts(value: Value[object]) -> set[str]:
    """Return the scalars in a value, so that order and quotation marks make no difference."""
    parts = (inner.or_else(None) for inner in walk_values(value))
    scalars = (part for part in parts if isinstance(part, str | int))
    return {str(scalar).strip().lower() for scalar in scalars}


def with_layout(exported: Exported, brokers: Value[int], zones: Value[int]) -> Exported:
    """Add the numbers of brokers and zones that are known, as the arguments that mean the same."""
    arguments = _copy(exported.arguments)
    if brokers.is_known:
        arguments["number_of_broker_nodes"] = brokers
    if zones.is_known:
        subnets = [f"zone {number}" for number in range(1, zones.data + 1)]
        group = wrap({"client_subnets": subnets}, *zones.origins)
        _merge(arguments, {"broker_node_group_info": group})
    return Exported(arguments, exported.topics)


def _copy(arguments: Members) -> Members:
    return {name: map_values(value, lambda inner: inner) for name, value in arguments.items()}


def build(
    cluster: Identified, exported: Exported, configurations: Sequence[Value[object]]
) -> list[Resource]:
    """Return the resource of a cluster, followed by its configuration and its topics.

    `configurations` are the exported MSK configurations, which the cluster may refer to.
    """
    arguments = _copy(exported.arguments)
    topics = exported.topics
    endpoints = _endpoints(cluster)
    for host in cluster.of_kind(Kind.MSK_HOST):
        if host.port in _PUBLIC_PORTS and endpoints.plaintext is None:
            _add(arguments, wrap(_PUBLIC_ACCESS | _PUBLIC_PORTS[host.port], *host.value.origins))

    anchor = cluster.first.value.origins[0]
    resource = _resource(_type(cluster, arguments), anchor, arguments)
    if resource.type != "aws_msk_cluster":
        arguments["client_authentication"] = Value(None)  # The platform decides it.
        return [resource, *topics]
    resource = replace(resource, endpoints=endpoints)
    return [*_with_configuration(resource, configurations), *topics]


def _type(cluster: Identified, arguments: Members) -> str:
    if cluster.first.kind is Kind.CONFLUENT_HOST:
        return "confluent_kafka_cluster"
    if cluster.of_kind(Kind.SERVERLESS_HOST):
        return "aws_msk_serverless_cluster"
    if cluster.is_provisioned or "number_of_broker_nodes" in arguments:
        return "aws_msk_cluster"
    if arguments.keys() >= {"vpc_config", "client_authentication"}:
        return "aws_msk_serverless_cluster"
    return "aws_msk_cluster"


def _resource(resource_type: str, anchor: Origin, arguments: Members) -> Resource:
    guards: dict[Guard, Value[bool]] = {"prevent_destroy": unknown(OMITTED, anchor)}
    return Resource(resource_type, anchor.logical, anchor, arguments, OMITTED, guards=guards)


def _endpoints(cluster: Identified) -> Endpoints:
    hosts = cluster.of_kind(Kind.MSK_HOST)
    brokers = {host.broker for host in hosts if host.broker}
    plaintext = (host.value.origins[0] for host in hosts if host.port in PLAINTEXT_PORTS)
    return Endpoints(len(brokers), next(plaintext, None))


def _topic(described: Value[object]) -> Resource | None:
    names = members(described).keys()
    for partitions, resource_type in _TOPIC_TYPES.items():
        if partitions in names and names & {"cluster_arn", "kafka_cluster"}:
            arguments = _arguments(described)
            for key in arguments.keys() & _TOPIC_NAMES:
                if arguments[key].sensitive:
                    del arguments[key]  # Reports then use the name of its output.
            return _resource(resource_type, described.origins[0], arguments)
    return None


def configuration_arn(described: Value[object]) -> str:
    """Return the ARN of an object that is an MSK configuration, otherwise ""."""
    arguments = members(described)
    if "server_properties" not in arguments:
        return ""
    texts = (value.data for value in arguments.values() if isinstance(value.data, str))
    own_arn = member_text(described, "arn")
    if own_arn and ":cluster/" not in own_arn:
        return own_arn
    return next((text for text in texts if ":configuration/" in text), "")


def _with_configuration(
    cluster: Resource, configurations: Sequence[Value[object]]
) -> Iterator[Resource]:
    """Yield the cluster and, if the outputs show the revision in use, its configuration."""
    linked = cluster.value("configuration_info", "arn")
    arn = linked.or_else(cluster.value("configuration_arn").or_else(None))
    revision = cluster.value("configuration_info", "revision")
    exported = (value for value in configurations if configuration_arn(value) == arn)
    described = next(exported, None) if arn else None
    if described is None:
        properties = cluster.value("server_properties")
        arguments = {"server_properties": properties}
    else:
        arguments = _arguments(described)
        properties = arguments["server_properties"]
    latest = arguments.get("latest_revision", revision)
    is_outdated = revision.is_known and latest.is_known and revision.data != latest.data
    if linked.is_absent or not properties.is_known or is_outdated:
        yield cluster
        return
    configuration = _resource("aws_msk_configuration", properties.origins[0], arguments)
    in_use = Reference(configuration.address, "latest_revision")
    link = wrap({"arn": configuration.address, "revision": in_use}, configuration.anchor)
    yield replace(cluster, arguments={**cluster.arguments, "configuration_info": link})
    yield replace(configuration, identities=(configuration.address,))


def _add(arguments: Members, described: Value[object], only_specific: bool = False) -> None:
    """Add the arguments in an object to their blocks, unless they are known already."""
    for name, value in _arguments(described).items():
        if only_specific and name not in _TABLE["kafka-specific"]:
            continue
        outermost = name
        block = value
        while outermost in _TABLE["blocks"]:
            block = Value({outermost: block}, value.origins)
            outermost = _TABLE["blocks"][outermost]
        _merge(arguments, {outermost: block})


def _merge(arguments: Members, more: Members) -> None:
    for name, value in more.items():
        present = arguments.get(name)
        if present is None or present.is_unknown:
            arguments[name] = value
        elif _is_block(present) and _is_block(value):
            _merge(present.data, value.data)


def _arguments(described: Value[object]) -> Members:
    if not isinstance(described.data, dict):
        return {}
    arguments = {}
    for key, value in described.data.items():
        name = _SINGULAR.get(snake(key), snake(key))
        if name != "credentials":
            arguments[name] = _recognised(name, value)
    configuration = arguments.get("server_properties")
    if configuration is not None and is_sensitive(configuration):
        arguments["server_properties"] = concealed_configuration(configuration)
    if "certificate_authority_arns" in arguments:  # Only CloudFormation has this switch.
        arguments.setdefault("enabled", Value(None))
    return arguments


def _recognised(name: str, value: Value[object]) -> Value[object]:
    """Return an argument with each block as a dict, and with unknowns for unrecognised values."""
    data = value.data
    if data is None or data == ():
        return value
    if isinstance(data, dict) and name in _SETTINGS:
        return value.with_data({key: item for key, item in data.items() if "." in key})
    if isinstance(data, tuple) and isinstance(data[0].data, dict):
        return _recognised(name, data[0])
    if isinstance(data, dict) and name not in _TABLE["texts"]:
        return value.with_data(_arguments(value))
    is_list = name in _TABLE["lists"]
    if isinstance(data, tuple) and is_list:
        return value.with_data(tuple(_scalar(name, item) for item in data))
    return unknown(OMITTED, *value.origins) if is_list else _scalar(name, value)


def _scalar(name: str, value: Value[object]) -> Value[object]:
    pattern = _TABLE["texts"].get(name, r"(?i)true|false|\d{1,6}")
    if not isinstance(value.data, str | int) or not re.fullmatch(pattern, str(value.data)):
        return unknown(OMITTED, *value.origins)
    return value
