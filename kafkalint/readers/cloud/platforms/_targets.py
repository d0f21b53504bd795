"""Records which cluster each topic and ACL of a stack selects."""

from collections.abc import Iterator
from dataclasses import replace

from kafkalint.core.values import Value
from kafkalint.interpreters.stacks.resource import (
    Reference,
    Resource,
    Stack,
    data_source_type,
    default_variables,
    is_data_source,
    referenced_name,
)
from kafkalint.interpreters.stacks.typed_arguments import msk_cluster_name, refers_to, text
from kafkalint.knowledge.platforms import cluster_types
from kafkalint.model import Acl, Cluster, Topic
from kafkalint.model.fingerprint import Fingerprint, digest
from kafkalint.model.provisioning import Provisioned
from kafkalint.model.target import Selector
from kafkalint.readers.cloud import fingerprints

_REPLACING_ARGUMENTS = {
    "aiven_kafka_acl": ("project", "service_name"),
    "aiven_kafka_topic": ("project", "service_name"),
    "aws_msk_topic": ("cluster_arn",),
    "confluent_kafka_acl": ("kafka_cluster.id",),
    "confluent_kafka_topic": ("kafka_cluster.id",),
}
"""The arguments that select a cluster. Each is ForceNew or RequiresReplace in its provider."""
_NAME_ARGUMENTS = ("cluster_name", "display_name")


def with_targets(cluster: Cluster, stack: Stack) -> Cluster:
    """Return the cluster with the `target` of each topic and ACL that a resource declares."""
    owner = _resource(cluster.provisioned, stack)

    def with_target[PartT: (Topic, Acl)](part: PartT) -> PartT:
        resource = _resource(part.provisioned, stack)
        if resource is None:
            return part
        return replace(part, target=tuple(_selectors(resource, owner, stack)))

    return replace(
        cluster,
        declared_topics=tuple(map(with_target, cluster.declared_topics)),
        acls=tuple(map(with_target, cluster.acls)),
    )


def _resource(provisioned: Provisioned | None, stack: Stack) -> Resource | None:
    if provisioned is None:
        return None
    return stack.find(Value(Reference(provisioned.address)), provisioned.type)


def _selectors(resource: Resource, owner: Resource | None, stack: Stack) -> Iterator[Selector]:
    for key in _REPLACING_ARGUMENTS.get(resource.type, ()):
        path = key.split(".")
        value = _resolved(resource.value(*path), stack)
        selector = _selector(key, value, resource, stack)
        selector = selector._replace(replaces=True, cluster_name=_msk_name(value, stack))
        if owner is not None:
            inherited = _selector(key, owner.value(*path), owner, stack)
            is_inherited = owner.has(*path) and inherited.value == selector.value
            selector = selector._replace(follows_cluster=is_inherited or refers_to(value, owner))
        yield selector
    for key, value in resource.provider.items():
        yield _selector(key, value, resource, stack)


def _selector(key: str, value: Value[object], resource: Resource, stack: Stack) -> Selector:
    location = value.origins[0] if value.origins else resource.anchor
    if cluster := _referenced_cluster(value, stack):
        reference = Fingerprint("", frozenset({(cluster.address, "")}))
        return Selector(key, reference, location, is_known=True)

    argument = fingerprints.argument_of(value, resource, stack)
    fingerprint = argument.fingerprint._replace(origins=())
    is_literal = not (value.is_absent or fingerprint.unresolved or fingerprint.references)
    if source := _data_source(value, stack):
        # The arguments of a data source decide its result, whatever its address is.
        attribute = referenced_name(value)
        others = [item for item in argument.expressions if not attribute.endswith(item)]
        parts = [*sorted(others), *_lookup(source, stack)]
        fingerprint = fingerprint._replace(unresolved=digest(repr(parts)))
    variable = _variable(value, stack)
    return Selector(
        key, fingerprint, location, is_literal, variable=variable, literals=_literals(value)
    )


def _literals(value: Value[object]) -> frozenset[str]:
    data = value.or_else(None)
    items = data if isinstance(data, tuple) else (value,)
    return frozenset(text(item).or_else("") for item in items) - {""}


def _variable(value: Value[object], stack: Stack) -> str:
    if value.is_known:
        return " ".join(default_variables(value, stack.defaults))
    name = referenced_name(value) if value.is_unknown and value.known_part is None else ""
    return name if name.startswith("var.") else ""


def _msk_name(value: Value[object], stack: Stack) -> str:
    source = _referenced_cluster(value, stack) or _data_source(value, stack)
    if source is None:
        return msk_cluster_name(value)
    return text(source.value("cluster_name")).or_else("")


def _referenced_cluster(value: Value[object], stack: Stack) -> Resource | None:
    if not isinstance(value.known_part, Reference) or "[*]" in value.known_part.address:
        return None
    return stack.find(value, *cluster_types())


def _data_source(value: Value[object], stack: Stack) -> Resource | None:
    """Return the data source of which a value is a computed attribute."""
    if value.is_absent or isinstance(value.known_part, str | tuple):
        return None
    address, _, _ = referenced_name(value).rpartition(".")
    load = stack.other_blocks.get(address)
    return load() if load and is_data_source(address) else None


def _lookup(source: Resource, stack: Stack) -> Iterator[object]:
    """Yield the type and the arguments of a data source, in a comparable form."""
    yield data_source_type(source.address)
    for path, argument in fingerprints.arguments_of(source, stack).items():
        fingerprint = argument.fingerprint
        yield path, fingerprint.literal, fingerprint.unresolved


def _resolved(value: Value[object], stack: Stack) -> Value[object]:
    """Return a reference in place of a data source that looks up a cluster of the same stack."""
    source = _data_source(value, stack)
    if source is None or data_source_type(source.address) not in cluster_types():
        return value
    for argument in _NAME_ARGUMENTS:
        if cluster := stack.find(source.value(argument), data_source_type(source.address)):
            return Value(Reference(cluster.address), value.origins)
    return value
