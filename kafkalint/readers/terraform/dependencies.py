"""Assignment of topics and ACLs to the cluster of a Terragrunt dependency or of a data source."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, replace

from kafkalint.core.missing_inputs import InputKind
from kafkalint.core.regex import regex
from kafkalint.core.values import Value
from kafkalint.interpreters.stacks.resource import Stack, referenced_name, walk_values
from kafkalint.model import Cluster
from kafkalint.readers.cloud.platforms.msk.attached import CONNECTOR_SERVERS
from kafkalint.readers.terraform import data_sources
from kafkalint.readers.terraform.module import RootModule
from kafkalint.readers.terraform.terragrunt import Dependency, Unit

_ANY_PLATFORM = "kafka"
_TARGET_ARGUMENTS: dict[str, dict[str, tuple[str, ...]]] = {
    _ANY_PLATFORM: {"provider.kafka": ("bootstrap_servers",)},
    "aiven": {"aiven_kafka_topic": ("service_name",), "aiven_kafka_acl": ("service_name",)},
    "confluent-cloud": {
        "confluent_kafka_topic": ("kafka_cluster", "id"),
        "confluent_kafka_acl": ("kafka_cluster", "id"),
        "provider.confluent": ("kafka_id",),
    },
    "msk": {"aws_msk_topic": ("cluster_arn",), "aws_mskconnect_connector": CONNECTOR_SERVERS},
}
"""The arguments that select an external cluster, by its local ID and the type of the resource."""
_LITERAL_SERVERS = regex(r'\bbootstrap_servers\s*=\s*\[\s*"[^"$]+"')


@dataclass(frozen=True)
class UnitStack:
    """A Terragrunt unit with the resources that it deploys."""

    unit: Unit
    stack: Stack


def with_owners(
    deployed: Sequence[tuple[Cluster, Stack]], units: Sequence[UnitStack]
) -> list[tuple[Cluster, Stack]]:
    """Mark the topics and ACLs of each unit with the one cluster that its dependencies supply."""
    graph = _UnitGraph(deployed, units)
    marked: dict[Cluster, Cluster] = {}
    for item in units:
        for part in filter(_is_topics_or_acls, graph.clusters_of(item)):
            owners = graph.possible_owners(part, item)
            if len(owners) == 1:
                source = replace(part.source, owner_id=owners.pop().id)
                marked[part] = replace(part, source=source)
    return [(marked.get(cluster, cluster), stack) for cluster, stack in deployed]


def with_named_owners(
    deployed: Sequence[tuple[Cluster, Stack]], roots: Mapping[Stack, RootModule]
) -> list[tuple[Cluster, Stack]]:
    """Mark the topics and ACLs of each stack with the one cluster that it looks up by name."""
    clusters = [cluster for cluster, _ in deployed if _has_brokers(cluster)]
    marked = []
    for part, stack in deployed:
        is_unowned = _is_topics_or_acls(part) and not part.source.owner_id
        if is_unowned and (name := _looked_up_name(part, stack, roots[stack])):
            owners = data_sources.named_clusters(name, part, clusters)
            owner_id = owners[0].id if len(owners) == 1 else ""
            part = replace(part, source=replace(part.source, owner_id=owner_id, owner_name=name))
        marked.append((part, stack))
    return marked


def _looked_up_name(part: Cluster, stack: Stack, root: RootModule) -> str:
    targets = _targets(_local_id(part), stack)
    addresses = [target for target in targets if not isinstance(target.known_part, tuple)]
    names = set(data_sources.cluster_names(root, addresses))
    return names.pop() if len(names) == 1 else ""


class _UnitGraph:
    """The units by directory, and the clusters of each."""

    def __init__(
        self, deployed: Sequence[tuple[Cluster, Stack]], units: Sequence[UnitStack]
    ) -> None:
        self._units: dict[str | None, UnitStack] = {item.unit.directory: item for item in units}
        self._clusters: dict[Stack, list[Cluster]] = {}
        for cluster, stack in deployed:
            self._clusters.setdefault(stack, []).append(cluster)

    def clusters_of(self, item: UnitStack) -> list[Cluster]:
        return self._clusters.get(item.stack, [])

    def possible_owners(self, part: Cluster, item: UnitStack) -> set[Cluster]:
        """Return the clusters of dependencies on which a unit may create the topics of `part`."""
        platform = _local_id(part)
        targets = _targets(platform, item.stack)
        if any(map(_is_literal, targets)):
            return set()
        if platform == _ANY_PLATFORM:
            generated = item.unit.generated_providers
            if any(_LITERAL_SERVERS.search(str(text.known_part)) for text in generated):
                return set()
            targets += generated
        # An address from a data source or the environment does not show which dependency is meant.
        dependencies = _sources(targets, item.unit) or item.unit.dependencies
        owners = self._supplied_by(dependencies)
        if platform == _ANY_PLATFORM:
            return owners
        return {owner for owner in owners if owner.platform.startswith(platform)}

    def _supplied_by(self, dependencies: Iterable[Dependency]) -> set[Cluster]:
        """Return the clusters of the dependencies, following outputs that a unit passes on."""
        found: set[Cluster] = set()
        visited: set[Dependency] = set()
        waiting = list(dependencies)
        while waiting:
            dependency = waiting.pop()
            item = self._units.get(dependency.directory)
            if item is None or dependency in visited:
                continue
            visited.add(dependency)
            outputs = _used_outputs(dependency, item.stack)
            clusters = list(filter(_has_brokers, self.clusters_of(item)))
            exported = [cluster for cluster in clusters if _is_exported(cluster, outputs)]
            found.update(exported or clusters)
            if not exported:
                waiting += _sources(outputs, item.unit)
        return found


def _local_id(cluster: Cluster) -> str:
    return cluster.id.partition("#")[2]


def _is_topics_or_acls(cluster: Cluster) -> bool:
    is_external = not cluster.nodes and _local_id(cluster) in _TARGET_ARGUMENTS
    return is_external and any((cluster.declared_topics, cluster.connector_topics, cluster.acls))


def _has_brokers(cluster: Cluster) -> bool:
    # The nodes of an external MSK cluster only stand for configurations.
    return bool(cluster.nodes) and _local_id(cluster) != "msk"


def _is_literal(value: Value[object]) -> bool:
    return value.is_known and isinstance(value.data, str) and value.data != ""


def _targets(platform: str, stack: Stack) -> list[Value[object]]:
    """Return the addresses, IDs or names by which a stack selects its external cluster."""
    arguments = _TARGET_ARGUMENTS[platform]
    targets: list[Value[object]] = []
    for resource in stack.of_type(*arguments):
        targets += walk_values(resource.value(*arguments[resource.type]))
    return targets


def _sources(values: Iterable[Value[object]], unit: Unit) -> list[Dependency]:
    """Return the dependencies from whose outputs the values are computed."""
    missing = [item for value in values for item in value.reason.inputs]
    labels = {item.name for item in missing if item.kind is InputKind.DEPENDENCY}
    return [dependency for dependency in unit.dependencies if dependency.label in labels]


def _used_outputs(dependency: Dependency, stack: Stack) -> list[Value[object]]:
    values: list[Value[object]] = []
    for output in stack.outputs:
        if output.address.removeprefix("output.") in dependency.outputs:
            values += walk_values(output.value("value"))
    return values


def _is_exported(cluster: Cluster, outputs: Iterable[Value[object]]) -> bool:
    """Return whether an output is an attribute of the cluster, or is computed from one."""
    for value in outputs:
        attribute = referenced_name(value)
        if attribute.startswith(f"{_local_id(cluster)}."):
            return True
    return False
