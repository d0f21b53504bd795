"""Services related to a cluster: Connect, Schema Registry, UIs, exporters, jobs and clients."""

from collections.abc import Sequence

from kafkalint.core.closed_sets import parse_member
from kafkalint.core.values import Value
from kafkalint.interpreters.containers import startup_errors
from kafkalint.interpreters.containers.members import ContainerMember, Group, NetworkNames
from kafkalint.knowledge import certificates
from kafkalint.knowledge.definitions.variable_names import confluent
from kafkalint.knowledge.roles import SERVICE_ROLES
from kafkalint.model import RelatedService
from kafkalint.model.addresses import Address, find_addresses
from kafkalint.model.clients import (
    add_connector_protocols,
    add_worker_defaults,
    unprefixed_client_settings,
    unsecured_connectors,
)
from kafkalint.model.exporter_options import ExporterOptions, parse_options
from kafkalint.model.nodes import MAX_VALUE_LENGTH

_PREFIXES = {
    "connect": ("CONNECT_",),
    "schema-registry": ("SCHEMA_REGISTRY_",),
    "ksqldb": ("KSQL_",),
    "rest-proxy": ("KAFKA_REST_",),
    "ui": ("CONTROL_CENTER_", "KAFKA_"),
    "cruise-control": ("CRUISE_CONTROL_", "KAFKA_CRUISE_CONTROL_"),
    "client": ("REPLICATOR_", "CONNECT_"),
}
_UNPREFIXED_VARIABLES = {
    "BOOTSTRAP_SERVERS": "bootstrap.servers",
    "GROUP_ID": "group.id",
    "CONFIG_STORAGE_TOPIC": "config.storage.topic",
    "OFFSET_STORAGE_TOPIC": "offset.storage.topic",
    "STATUS_STORAGE_TOPIC": "status.storage.topic",
}
"""debezium/connect: docker-entrypoint.sh reads these without a prefix."""

_CONFLUENT_WORKERS = frozenset(
    {"cp-kafka-connect", "cp-kafka-connect-base", "cp-server-connect", "cp-server-connect-base"}
)
"""Images that keep Connect's default replication factors."""


def attach(
    groups: Sequence[Group], members: Sequence[ContainerMember], names: NetworkNames
) -> list[list[ContainerMember]]:
    """Return the related services of each group.

    A service belongs to the groups whose addresses it uses, or else to the only group.
    """
    related: list[list[ContainerMember]] = [[] for _ in groups]
    groups_by_member: dict[str, set[int]] = {}
    for index, group in enumerate(groups):
        for member in group.everyone:
            groups_by_member.setdefault(member.name, set()).add(index)
    only_group = _only_group(groups)

    for member in members:
        if member.node is not None:
            continue
        reached_groups = {
            index
            for address in addresses(member)
            for other in names.find(address, member)
            for index in groups_by_member.get(other.name, ())
        }
        if not reached_groups and only_group is not None:
            reached_groups = {only_group}
        for index in reached_groups:
            related[index].append(member)
    return related


def _only_group(groups: Sequence[Group]) -> int | None:
    """Return the index of the only group, or of the only one with Kafka nodes; otherwise None."""
    if len(groups) == 1:
        return 0
    with_kafka = [index for index, group in enumerate(groups) if group.members]
    return with_kafka[0] if len(with_kafka) == 1 else None


def addresses(member: ContainerMember) -> list[Address]:
    """Return the addresses in a container's environment and command line."""
    texts = [value.data for value in member.described.environment.values() if value.is_known]
    for value in (member.container.command, member.container.entrypoint):
        if value.is_known:
            texts.append(value.data)
    return [
        address
        for text in texts
        if ":" in text
        for address in find_addresses(text[:MAX_VALUE_LENGTH])
    ]


def read(member: ContainerMember) -> RelatedService:
    """Build a related service, translating its variables into its program's settings."""
    settings = _settings(member)
    return RelatedService(
        member.name,
        member.described.anchor,
        role=parse_member(member.described.role, SERVICE_ROLES),
        settings=settings,
        container=member.container,
        certificates=certificates.load(
            member.described.environment, member.described.files.text, of_broker=False
        ),
        incomplete_reason=member.described.missing,
        exporter_options=_exporter_options(member),
    )


def _exporter_options(member: ContainerMember) -> ExporterOptions | None:
    described = member.described
    if described.role != "exporter":
        return None
    image = described.image.repository if described.image else ""
    line = described.start.text
    is_final = not (described.missing or described.is_built or member.container.incomplete_reason)
    return parse_options(line.at(line.origins or (described.anchor,)), image, is_final=is_final)


def _settings(member: ContainerMember) -> dict[str, Value[str]]:
    settings: dict[str, Value[str]] = {}
    prefixes = _PREFIXES.get(member.described.role, ())
    for name, value in member.described.environment.items():
        if member.described.role == "connect" and name in _UNPREFIXED_VARIABLES:
            settings[_UNPREFIXED_VARIABLES[name]] = value
        for prefix in prefixes:
            if name.startswith(prefix):
                settings[confluent(name[len(prefix) :])] = value
                break
    family = member.described.family
    if family and family.name in _CONFLUENT_WORKERS and _is_complete(member):
        add_worker_defaults(settings, member.described.anchor)
    if member.described.role == "connect" and startup_errors.starts_unmodified(member.described):
        add_connector_protocols(settings)
    return settings


def _is_complete(member: ContainerMember) -> bool:
    """Return whether only the known variables can configure the container."""
    described = member.described
    return not described.missing and not described.is_built and described.start.runs == "image"


def is_auditable_alone(service: RelatedService) -> bool:
    """Return whether a service has data that checks can evaluate without its brokers."""
    return bool(unprefixed_client_settings(service) or unsecured_connectors(service))
