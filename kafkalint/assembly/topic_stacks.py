"""The relation between a stack that only manages topics and the clusters that it may be for."""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace

from kafkalint.assembly.matching import provider_lists
from kafkalint.core.hosts import is_loopback
from kafkalint.core.phrases import phrase
from kafkalint.core.values import Value
from kafkalint.interpreters.commands import is_illustration, shared_depth
from kafkalint.interpreters.commands.caveats import caveats_of
from kafkalint.interpreters.commands.topics import MIN_ISR
from kafkalint.model import Cluster, Topic, platform_of
from kafkalint.model.addresses import Address
from kafkalint.model.commands import CommandEffect
from kafkalint.model.facts.durability import reaches
from kafkalint.model.facts.listeners.container_ports import advertised_listeners
from kafkalint.model.facts.nodes import brokers
from kafkalint.model.inputs import Caveat
from kafkalint.syntax.scalar import whole_number
from kafkalint.workspace.environment_files import environment_of, environment_word

_ANY_PLATFORM = "kafka"


def with_addressed_owner(part: Cluster, clusters: Sequence[Cluster]) -> Cluster:
    """Mark a stack of topics with the only cluster whose brokers all its providers name."""
    if not _is_topic_stack(part) or part.source.owner_id:
        return part
    lists = [_remote(servers) for servers in provider_lists(part)]
    owners = []
    for cluster in _compatible(part, clusters):
        if lists and all(_reaches(servers, cluster) for servers in lists):
            owners.append(cluster)
    if len(owners) != 1:
        return part
    owner_id = owners[0].configured.discovered_id or owners[0].id
    return replace(part, source=replace(part.source, owner_id=owner_id))


def with_unattached_topics(
    clusters: Sequence[Cluster], configured: Callable[[Sequence[Cluster]], Sequence[Cluster]]
) -> dict[Cluster, Cluster]:
    """Map each cluster to itself with the caveats of the stacks whose topics may be its own.

    Both get the paths with which the user can declare them as one. `configured` returns
    clusters with the user's thresholds.
    """
    updated = {cluster: cluster for cluster in clusters}
    for part in filter(_is_topic_stack, clusters):
        owners = _possible_owners(part, clusters)
        for owner in owners:
            caveats = list(_caveats(part, configured([owner])[0]))
            if caveats:
                updated[owner] = _one_with(updated[owner].with_caveats(caveats), owner, part)
        if len(owners) == 1:
            updated[part] = _one_with(part, owners[0], part)
    return updated


def _is_topic_stack(cluster: Cluster) -> bool:
    is_part = bool(cluster.source.stacks and cluster.declared_topics) and not _has_brokers(cluster)
    return is_part and not cluster.configured.declaration


def _has_brokers(cluster: Cluster) -> bool:
    # The nodes of an external MSK cluster only stand for configurations.
    return bool(brokers(cluster)) and not cluster.id.endswith("#msk")


def _compatible(part: Cluster, clusters: Sequence[Cluster]) -> Iterator[Cluster]:
    for cluster in filter(_has_brokers, clusters):
        # The reader of a stack has already attached the resources that name its cluster.
        if part.entry_point == cluster.entry_point and cluster.source.stacks:
            continue
        environments = {_environment(part), _environment(cluster)} - {""}
        if len(environments) > 1 or is_illustration(part.anchor.path, cluster.anchor.path):
            continue
        if part.platform == _ANY_PLATFORM or cluster.platform.startswith(part.platform):
            yield cluster


def _environment(cluster: Cluster) -> str:
    unit = cluster.unit
    word = (unit.environment or environment_word(unit.path)) if unit else ""
    return environment_of(word or environment_word(cluster.path))


def _possible_owners(part: Cluster, clusters: Sequence[Cluster]) -> list[Cluster]:
    """Return the nearest clusters that the addresses of a stack do not rule out."""
    lists = provider_lists(part)
    depths = {}
    for cluster in _compatible(part, clusters):
        if _environment(part) not in ("", "production") and not _environment(cluster):
            continue
        if len({part.source.owner_name, cluster.source.deployed_name} - {""}) > 1:
            continue
        if not lists or any(_may_reach(servers, cluster) for servers in lists):
            depths[cluster] = shared_depth(f"{part.entry_point}/", f"{cluster.entry_point}/")
    nearest = max(depths.values(), default=0)
    return [cluster for cluster, depth in depths.items() if depth == nearest]


def _remote(servers: set[Address]) -> set[Address]:
    """Return the addresses that identify a cluster. A local port may be forwarded to any."""
    return {address for address in servers if not is_loopback(address.host)}


def _reaches(servers: set[Address], cluster: Cluster) -> bool:
    return reaches(Value(",".join(f"{item.host}:{item.port}" for item in servers)), cluster)


def _may_reach(servers: set[Address], cluster: Cluster) -> bool:
    if not _remote(servers) or _reaches(servers, cluster):
        return True
    if domain := platform_of(cluster).unique_domain:
        return any(address.host.endswith(domain) for address in servers)
    listeners = [item for broker in brokers(cluster) for item in advertised_listeners(broker)]
    has_known_hosts = bool(listeners) and all(item.advertised_host.is_known for item in listeners)
    return not has_known_hosts


def _caveats(part: Cluster, cluster: Cluster) -> Iterator[Caveat]:
    """Yield a caveat for the first topic with each effect on the requirements of a cluster."""
    effects = dict.fromkeys(map(_effect, part.declared_topics), False)
    by_requirements: dict[tuple[str, ...], Caveat] = {}
    for caveat in caveats_of(effects, cluster):
        by_requirements.setdefault(caveat.requirements, caveat)
    for caveat in by_requirements.values():
        origin = caveat.origin
        cause = phrase("unknown.unattached-topic", path=origin.path, line=origin.line)
        yield replace(caveat, cause=cause)


def _effect(topic: Topic) -> CommandEffect:
    """Return what a topic would do to a cluster, which is the same as for a command."""
    min_isr = topic.settings.get(MIN_ISR, Value(""))
    effect = CommandEffect("topic", topic.anchor)
    if topic.replicas.is_unknown:
        return replace(effect, breaks=("replication", "min-isr"))
    replicas = topic.replicas.or_else(0)
    return replace(
        effect,
        replicas=replicas if replicas > 0 else None,
        min_isr=whole_number(min_isr.or_else("")),
        breaks=("min-isr",) if min_isr.is_unknown or topic.incomplete_reason else (),
    )


def _one_with(cluster: Cluster, owner: Cluster, part: Cluster) -> Cluster:
    own_paths = [owner.entry_point]
    if owner.unit is None:  # Its nodes may each have a file.
        own_paths += [node.anchor.path for node in owner.nodes]
    paths = dict.fromkeys((*own_paths, *cluster.source.paths_as_one, part.entry_point))
    return replace(cluster, source=replace(cluster.source, paths_as_one=tuple(paths)))
