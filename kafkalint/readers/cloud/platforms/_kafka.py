"""What the platforms share: topics, ACLs, listeners and the identity of their resources."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Any

from kafkalint.core.phrases import NO_REASON, Reason, phrase
from kafkalint.core.regex import regex
from kafkalint.core.sentences import ALL_BROKERS
from kafkalint.core.values import Origin, Provenance, Value, absent, all_origins, any_of, known
from kafkalint.interpreters.connector_topics import connector_topics
from kafkalint.interpreters.stacks.resource import Reference, Resource, Stack
from kafkalint.interpreters.stacks.typed_arguments import (
    boolean,
    integer,
    items,
    name,
    paths,
    read_json,
    read_settings,
    region,
    text,
)
from kafkalint.knowledge.platforms import PlatformName
from kafkalint.knowledge.resource_updates import update_behaviours
from kafkalint.knowledge.secrets.key_names import is_sensitive
from kafkalint.model import Acl, Cluster, Gaps, Listener, Node, RelatedService, Topic
from kafkalint.model.owners import PROVIDER_PREFIX
from kafkalint.model.provisioning import REFERENCE, UNRESOLVED, Provisioned, without_keys
from kafkalint.syntax.placeholders import literal

ELSEWHERE = phrase("unknown.cluster-described-elsewhere")
MORE_ACLS = phrase("unknown.more-acls")
_RESOURCE_PLACEHOLDER = regex(
    r"[\w:.-]*\$\{(?!var\.|local\.|each\.|data\.|module\.)"
    r'\w+\.[\w-]+(?:\[(?:\d+|\*|"[^"]*")\])?\.\w+\}'
)
_UNSET: Value[object] = absent()
_CAPITALS = regex(r"(?<=[a-z])(?=[A-Z])")

_PATH = regex(r"[\w.]+")
_SERVICE_GUARDS = ("termination_protection", "deletion_protection")


def topic(
    resource: Resource,
    topic_name: Value[object],
    partitions: Value[object],
    replicas: Value[object],
    settings: Value[object],
) -> Topic:
    """Build a topic from resource arguments; `settings` is a map or JSON text."""
    config = read_settings(read_json(settings), phrase("part.its-settings"))
    known_name = literal(text(topic_name))
    return Topic(
        str(known_name.or_else(resource.address)),
        resource.anchor,
        partitions=integer(partitions),
        replicas=integer(replicas),
        settings=config.settings,
        incomplete_reason=config.incomplete_reason,
        manager=resource.type,
        declared_as=resource.address,
        provisioned=provisioned(resource),
        unnamed=NO_REASON if known_name.is_known else known_name.reason or phrase("unknown.name"),
    )


def created_topics(
    connector: Resource, argument: str, worker: Mapping[str, Value[str]]
) -> Iterator[Topic]:
    """Yield the topics that a connector creates; `argument` holds its configuration."""
    settings = read_settings(
        read_json(connector.value(argument)), phrase("part.its-settings")
    ).settings
    connector_name = text(connector.value("name")).or_else(connector.address)
    return connector_topics(connector_name, settings, worker)


def acl(
    resource: Resource,
    principal: Value[object],
    permission: Value[object],
    operation: Value[object],
    resource_type: Value[object],
    resource_name: Value[object],
    pattern: Value[object] = _UNSET,
    host: Value[object] = _UNSET,
) -> Acl:
    """Build an ACL, normalizing its enum values to Kafka's names in lower case."""
    principal_name = _name_or_address(principal)
    permission_name = _enum_name(permission)
    operation_name = _enum_name(operation)
    type_name = _enum_name(resource_type)
    target_name = _name_or_address(resource_name)
    parts = (permission_name, principal_name, operation_name, type_name, target_name)
    return Acl(
        " ".join(str(part.or_else("?")) for part in parts),
        resource.anchor,
        provisioned=provisioned(resource),
        principal=principal_name,
        permission=permission_name,
        operation=operation_name,
        resource_type=type_name,
        resource_name=target_name,
        pattern=_enum_name(pattern) if not pattern.is_absent else known("literal", resource.anchor),
        host=text(host) if not host.is_absent else known("*", resource.anchor),
    )


def _name_or_address(value: Value[object]) -> Value[str]:
    """Return a name, or the address of the resource that defines it.

    A text with such an address ("User:${account.orders.id}") is known, since it is unique.
    """
    if (
        value.is_unknown
        and isinstance(value.known_part, str)
        and _RESOURCE_PLACEHOLDER.fullmatch(value.known_part)
    ):
        return known(str(value.known_part), *value.origins)
    return name(value)


def _enum_name(value: Value[object]) -> Value[str]:
    """Convert "TRANSACTIONAL_ID" or "TransactionalID" to "transactional_id"."""
    return text(value).map(lambda word: _CAPITALS.sub("_", word).lower())


def listener(
    node: Node, listener_name: str, port: Value[int], protocol: Value[str], is_client: bool = True
) -> Listener:
    """Build a platform-provided client or inter-broker listener."""
    anchor: Origin = protocol.origins[0] if protocol.origins else node.anchor
    return Listener(
        listener_name,
        anchor,
        node=node,
        protocol=protocol,
        host=known("", node.anchor),
        port=port,
        advertised_host=absent(node.anchor),
        advertised_port=port,
        is_controller=known(False, anchor),
        is_inter_broker=known(not is_client, anchor),
        is_client=known(is_client, anchor),
    )


def all_brokers(anchor: Origin, settings: dict[str, Value[str]]) -> Node:
    """Build one node that represents all brokers of a fully managed cluster."""
    return Node(
        name=ALL_BROKERS,
        anchor=anchor,
        settings=settings,
        explicit_directories=(),
        files=(anchor.path,),
    )


def with_listener(
    cluster: Cluster, protocol: str, port: int, reason: Reason, listener_name: str = ""
) -> Cluster:
    """Return the cluster with the platform's only listener; `reason` explains its protocol."""
    (node,) = cluster.nodes
    value = by_platform(protocol, reason, node.anchor)
    only_listener = listener(node, listener_name or protocol, known(port, node.anchor), value)
    return replace(cluster, nodes=(replace(node, explicit_listeners=(only_listener,)),))


def by_platform[T](data: T, reason: Reason, *origins: Origin) -> Value[T]:
    """Return a value marked as set by the platform."""
    return Value(data, origins, Provenance.PLATFORM, reason)


def external_cluster_fields(
    stack: Stack, title: str, platform: str, parts: Sequence[Resource]
) -> dict[str, Any]:
    """Return the identifying `Cluster` fields for a cluster defined outside this stack."""
    return {
        "name": title,
        "is_unnamed": True,
        "anchor": parts[0].anchor,
        "id": f"{stack.name}#{platform}",
        "files": paths(parts),
    }


def with_provider_credentials(
    stack: Stack, provider: str, platform: PlatformName, clusters: Iterable[Cluster]
) -> Iterator[Cluster]:
    """Yield the clusters, attaching the provider's credentials to the first.

    Without clusters, yield a placeholder cluster if the provider has a known secret.
    """
    providers = list(stack.of_type(f"provider.{provider}"))
    services = tuple(_provider_service(resource, provider) for resource in providers)
    described = [*clusters]
    if described:
        first, *others = described
        files = tuple(dict.fromkeys((*first.files, *paths(providers))))
        yield replace(first, related_services=(*first.related_services, *services), files=files)
        yield from others
    elif any(
        value.is_known and value.sensitive
        for service in services
        for value in service.settings.values()
    ):
        yield Cluster(
            **external_cluster_fields(
                stack, f"the cluster of {services[0].name}", f"provider.{provider}", providers
            ),
            platform=platform,
            related_services=services,
            gaps=Gaps(unknown_nodes_reason=ELSEWHERE),
        )


def _provider_service(resource: Resource, provider: str) -> RelatedService:
    """Return a provider's credentials, plus the connection settings of Mongey/kafka."""
    arguments = resource.arguments
    settings = {key: text(arguments[key]).as_secret() for key in arguments if is_sensitive(key)}
    if provider == "kafka":
        settings["tls_enabled"] = by_platform(
            "true", phrase("platform.provider-tls"), resource.anchor
        )
    for key in ("tls_enabled", "sasl_mechanism"):
        if key in arguments:
            settings[key] = text(arguments[key])
    addresses = [text(item) for item in items(resource.value("bootstrap_servers")) or ()]
    if addresses and all(address.is_known for address in addresses):
        servers = ",".join(address.data for address in addresses)
        settings["bootstrap.servers"] = known(servers, *all_origins(addresses))
    return RelatedService(PROVIDER_PREFIX + provider, resource.anchor, settings=settings)


def protection(resource: Resource, *arguments: str) -> Value[bool]:
    """Return whether the IaC tool or one of `arguments` protects a resource from deletion."""
    values = (boolean(resource.value(argument)) for argument in arguments)
    guards = [*resource.guards.values(), *(value for value in values if not value.is_absent)]
    return any_of(guards) if guards else known(False, *resource.places)


def provisioned(resource: Resource) -> Provisioned:
    """Return the identity, protections and comparable arguments of a resource."""
    guards = [*resource.guards.items()]
    guards += [("service", boolean(resource.value(name))) for name in _SERVICE_GUARDS]
    ignored = without_keys(resource.ignored_changes or "")
    paths = {row.argument for row in update_behaviours(resource.type)}
    return Provisioned(
        resource.state,
        resource.type,
        resource.address,
        {path: comparable(resource.value(*path.split("."))) for path in paths},
        frozenset(name for name, value in guards if value.is_true),
        tuple(path.replace(".0", "") for path in _PATH.findall(ignored)),
        resource.module,
        region=region(resource),
        is_uncertain=bool(resource.uncertain),
        triggers=resource.triggers,
    )


def comparable(value: Value[object]) -> Value[tuple[str, ...]]:
    """Return the sorted items of an argument, with `UNRESOLVED` for the unknown ones."""
    if value.known_part == "":
        return absent(*value.origins)
    return value.map(lambda _: tuple(sorted(map(_comparable_item, items(value) or ()))))


def _comparable_item(value: Value[object]) -> str:
    if isinstance(value.known_part, Reference) and "[*]" not in value.known_part.address:
        return REFERENCE + value.known_part.address
    return str(text(value).or_else(UNRESOLVED))
