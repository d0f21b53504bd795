"""Merging of partial descriptions of the same cluster, and links between mirrored clusters.

Readers already group adjacent files. This module merges the rest, such as one Compose file
per host, or brokers and ZooKeeper servers in separate directories. Descriptions merge only
if they use the same ensemble, define different nodes and are near each other. Copies for
other environments repeat node IDs and stay separate.
"""

from collections import Counter
from collections.abc import Hashable, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import chain, combinations
from posixpath import basename

from kafkalint.assembly import ensembles, shared_ensembles
from kafkalint.core.hosts import DOCKER_HOST
from kafkalint.core.phrases import NO_REASON, phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Provenance, Value, absent, known, unknown
from kafkalint.knowledge import versions
from kafkalint.model import Cluster, Gaps, Mirror, Node, RelatedService
from kafkalint.model import identity as cluster_identity
from kafkalint.model.facts.orchestrators import spans_machines
from kafkalint.model.identity import (
    EnsembleMembership,
    external_ensemble_reason,
    listener_addresses,
)
from kafkalint.model.nodes import HOST_BROKER_REASON
from kafkalint.syntax.placeholders import placeholder
from kafkalint.workspace.environment_files import environment_word

_MAYBE_MORE = phrase("quorum.more-nodes")

_END_OF_NAME = regex(r"[.:]")


def assemble(
    clusters: Iterable[Cluster],
    kafka_version: str | None = None,
    overrides_version: bool = True,
) -> tuple[Cluster, ...]:
    """Merge partial clusters, give them unique IDs and return them sorted by ID.

    `kafka_version` ("3.9" or "3.9.1") becomes the version of every Kafka node. Without
    `overrides_version`, a node keeps the version that its files show.
    """
    joined = _join_voters(clusters)
    joined = _attach_services(joined)
    # Merge the files of one directory first, then those in sibling directories (one per host).
    joined = _join_nodes(joined, levels=1)
    joined = _join_nodes(joined, levels=2)
    joined = _join_variants(joined)
    joined = _join_ensemble_users(joined, levels=1)
    joined = _join_ensemble_users(joined, levels=2)
    joined = _join_ensembles(joined)
    if kafka_version is not None:
        joined = [with_version(cluster, kafka_version, overrides_version) for cluster in joined]
    return _with_mirrors(sorted(with_unique_ids(joined), key=_by_id))


def as_one(parts: Sequence[Cluster]) -> Cluster:
    """Merge the parts that the user lists as one complete cluster.

    A part whose files another one includes, like the base of a Compose override, is left out.
    """
    distinct = [part for part in parts if not _is_included(part, parts)]
    distinct.sort(key=_lacks_kafka_nodes)
    whole = _merge(distinct) if len(distinct) > 1 else distinct[0]
    if _lacks_kafka_nodes(whole):
        return whole
    return replace(whole, gaps=replace(whole.gaps, unknown_nodes_reason=NO_REASON))


def _is_included(part: Cluster, parts: Iterable[Cluster]) -> bool:
    files = set(part.files)
    return any(files < set(other.files) for other in parts)


def _by_id(cluster: Cluster) -> str:
    return cluster.id


def _directory(cluster: Cluster, levels: int = 1) -> str:
    """Return the directory `levels` above the cluster's first file."""
    path = cluster.files[0] if cluster.files else ""
    return "/".join(path.split("/")[:-levels])


def _join_variants(clusters: Iterable[Cluster]) -> list[Cluster]:
    """Merge nodes that have one file for each environment, and so repeat their IDs."""
    variants: dict[str, list[Cluster]] = {}
    for cluster in clusters:
        file_name = basename(cluster.unit.path) if cluster.unit else ""
        variants.setdefault(environment_word(file_name), []).append(cluster)
    result = variants.pop("", [])
    for parts in variants.values():
        joined = _join_nodes(_join_voters(parts), levels=1)
        result += _join_nodes(joined, levels=2)
    return sorted(result, key=_by_id)


def _join_voters(clusters: Iterable[Cluster]) -> list[Cluster]:
    """Merge container clusters that have the same voters and distinct node IDs."""
    groups: dict[Hashable, list[Cluster]] = {}
    for cluster in clusters:
        voters = cluster_identity.quorum(cluster) if _may_have_more_containers(cluster) else ()
        groups.setdefault(voters or cluster, []).append(cluster)

    result: list[Cluster] = []
    for parts in groups.values():
        ids = [cluster_identity.number(node) for part in parts for node in part.nodes]
        has_distinct_ids = "" not in ids and len(set(ids)) == len(ids)
        has_distinct_files = len({part.files for part in parts}) == len(parts)
        if len(parts) > 1 and has_distinct_ids and has_distinct_files:
            result.append(_merge_quorum(parts, ids))
        else:
            result += parts
    return result


def _may_have_more_containers(cluster: Cluster) -> bool:
    if not cluster.gaps.unknown_nodes_reason or cluster.platform not in ("compose", "swarm", "vm"):
        return False
    return all(node.container for node in cluster.nodes)


def _merge_quorum(parts: Sequence[Cluster], ids: Sequence[str]) -> Cluster:
    """Merge `parts` and set each node's host from its voter address."""
    machines = {voter.id: voter.host for voter in cluster_identity.quorum(parts[0]) if voter.id}
    joined = _merge(parts)
    nodes = []
    for node, number in zip(joined.nodes, ids, strict=True):
        if number in machines:
            host = known(machines[number], node.anchor)
        else:
            host = unknown(phrase("placement.voter-addresses"), node.anchor)
        nodes.append(replace(node, host=host))

    reason = NO_REASON
    if not machines:
        reason = parts[0].gaps.unknown_nodes_reason
    elif missing_ids := machines.keys() - set(ids):
        reason = phrase("quorum.voter-missing", id=min(missing_ids))
    return replace(
        joined, nodes=tuple(nodes), gaps=replace(joined.gaps, unknown_nodes_reason=reason)
    )


def _attach_services(clusters: Sequence[Cluster]) -> list[Cluster]:
    """Attach services without brokers to the only nearby cluster that runs on hosts.

    Without such a cluster, containers that connect to the Docker host cannot be checked.
    """
    result = [cluster for cluster in clusters if not _uses_broker_on_docker_host(cluster)]
    for clients in filter(_uses_broker_on_docker_host, clusters):
        nearby = [
            index
            for index, cluster in enumerate(result)
            if _runs_on_hosts(cluster) and ensembles.is_near(cluster, clients)
        ]
        if len(nearby) == 1:
            result[nearby[0]] = _with_clients(result[nearby[0]], clients)
        elif any(map(_lacks_docker_host_entry, clients.related_services)):
            result.append(clients)
    return result


def _uses_broker_on_docker_host(cluster: Cluster) -> bool:
    return cluster.gaps.unknown_nodes_reason == HOST_BROKER_REASON


def _runs_on_hosts(cluster: Cluster) -> bool:
    return any(node.software == "kafka" and node.container is None for node in cluster.nodes)


def _lacks_docker_host_entry(service: RelatedService) -> bool:
    """Return whether a container's `extra_hosts` and `links` omit the Docker host's names."""
    return service.container is not None and DOCKER_HOST.isdisjoint(service.container.other_hosts)


def _with_clients(cluster: Cluster, clients: Cluster) -> Cluster:
    return replace(
        cluster,
        related_services=(*cluster.related_services, *clients.related_services),
        files=tuple(dict.fromkeys((*cluster.files, *clients.files))),
        resources=(*cluster.resources, *clients.resources),
        joined_from=(*cluster.joined_from, *clients.with_its_parts()),
    )


def _join_nodes(clusters: Sequence[Cluster], levels: int) -> list[Cluster]:
    """Merge nearby container clusters that use the same external ensemble."""
    groups: dict[Hashable, list[tuple[Cluster, EnsembleMembership]]] = {}
    result: list[Cluster] = []
    for cluster in sorted(clusters, key=_by_id):
        names = cluster_identity.container_names(cluster)
        membership = cluster_identity.ensemble_membership(cluster) if names else None
        if membership is None or not membership.is_whole or _is_self_contained(cluster, membership):
            result.append(cluster)
        else:
            directory = _directory(cluster, levels)
            key = membership.ensemble, membership.chroot, cluster.platform, directory
            groups.setdefault(key, []).append((cluster, membership))
    for group in groups.values():
        members = [cluster for cluster, _ in group]
        if len(group) > 1 and _are_different([membership for _, membership in group]):
            parts = [_with_host(cluster, membership.hosts) for cluster, membership in group]
            members = [_merge(parts)]
        result += members
    return result


def _join_ensemble_users(clusters: Sequence[Cluster], levels: int) -> list[Cluster]:
    """Merge nearby clusters with distinct broker IDs that name servers of the same ensemble."""
    used = shared_ensembles.by_cluster(clusters)
    groups: dict[Hashable, list[Cluster]] = {}
    for cluster in clusters:
        key: Hashable = cluster
        chroots = cluster_identity.chroots(cluster) if cluster in used else ()
        if len(chroots) == 1 and not any(map(placeholder, chroots)):
            place = _directory(cluster, levels), environment_word(cluster.anchor.path)
            key = used[cluster], chroots, cluster.platform, place
        groups.setdefault(key, []).append(cluster)

    result: list[Cluster] = []
    for parts in groups.values():
        if len(parts) > 1 and _have_distinct_broker_ids(parts):
            result.append(_merge([_with_listener_host(part) for part in parts]))
        else:
            result += parts
    return result


def _have_distinct_broker_ids(parts: Iterable[Cluster]) -> bool:
    brokers = [node for part in parts for node in part.nodes if node.software == "kafka"]
    ids = set(map(cluster_identity.number, brokers))
    return len(ids) == len(brokers) and all(map(str.isdecimal, ids))


def _with_listener_host(cluster: Cluster) -> Cluster:
    membership = cluster_identity.ensemble_membership(cluster)
    return _with_host(cluster, membership.hosts) if membership else cluster


def _with_host(cluster: Cluster, hosts: Iterable[str] = ()) -> Cluster:
    """Set the host of all containers of a Compose project from its listener hosts.

    Swarm stacks and projects that span machines already have their placement.
    """
    if cluster.platform != "compose" or spans_machines(cluster):
        return cluster
    machines = [*set(hosts) - cluster_identity.container_names(cluster)]
    machine: Value[str] = unknown(phrase("placement.node-host"), cluster.anchor)
    if len(machines) == 1:
        machine = known(machines[0], cluster.anchor)
    nodes = []
    for node in cluster.nodes:
        nodes.append(replace(node, host=machine) if node.container else node)
    return replace(cluster, nodes=tuple(nodes))


def _is_self_contained(cluster: Cluster, membership: EnsembleMembership) -> bool:
    """Return whether the ensemble consists only of localhost and the cluster's containers."""
    return membership.ensemble_hosts <= cluster_identity.container_names(cluster) | {""}


def _are_different(group: Sequence[EnsembleMembership]) -> bool:
    """Return whether no two memberships describe the same node.

    The same ID on different known hosts is a misconfiguration within one cluster, not a copy.
    """
    for first, other in combinations(group, 2):
        if first.addresses & other.addresses:
            return False
        if first.ids & other.ids and first.has_blank_ensemble:
            return False
        if first.ids & other.ids and (
            not first.hosts or not other.hosts or first.hosts & other.hosts
        ):
            return False
    return True


def _join_ensembles(clusters: Sequence[Cluster]) -> list[Cluster]:
    """Merge each separately described ZooKeeper ensemble into the only cluster that uses it."""
    separate = [cluster for cluster in clusters if ensembles.is_ensemble(cluster)]
    others = [cluster for cluster in clusters if not ensembles.is_ensemble(cluster)]
    ensemble_by_cluster = ensembles.match(others, separate)
    joined = []
    for cluster in others:
        ensemble = ensemble_by_cluster.get(cluster)
        joined.append(cluster if ensemble is None else _with_ensemble(cluster, ensemble))
    attached = set(ensemble_by_cluster.values())
    return [*joined, *(ensemble for ensemble in separate if ensemble not in attached)]


def _lacks_kafka_nodes(cluster: Cluster) -> bool:
    return all(node.software == "zookeeper" for node in cluster.nodes)


def _with_ensemble(cluster: Cluster, ensemble: Cluster) -> Cluster:
    """Merge an ensemble into a cluster, on separate hosts unless they share a network."""
    membership = cluster_identity.ensemble_membership(cluster)
    names = cluster_identity.container_names(ensemble)
    parts = [cluster, ensemble]
    if membership is not None and not membership.ensemble_hosts <= names:
        parts = [_with_host(cluster, membership.hosts), _with_host(ensemble)]
    joined = _merge(parts)
    lacked_only_ensemble = joined.gaps.unknown_nodes_reason in map(external_ensemble_reason, names)
    if cluster.platform == "kubernetes" and lacked_only_ensemble:
        # Any further nodes would be in these files.
        return replace(joined, gaps=replace(joined.gaps, unknown_nodes_reason=NO_REASON))
    return joined


def _merge(parts: Sequence[Cluster]) -> Cluster:
    """Merge `parts` into one cluster with the ID and platform of the first."""
    metadata: dict[str, Value[str]] = {}
    for part in reversed(parts):
        metadata.update(part.metadata)
    kafka_names = [part.name for part in parts if not _lacks_kafka_nodes(part)]
    gaps = _merge_gaps([part.gaps for part in parts])
    if len(kafka_names) != 1:
        gaps = replace(gaps, unknown_nodes_reason=_MAYBE_MORE)
    return replace(
        parts[0],
        name=", ".join(kafka_names),
        nodes=_with_distinct_names(_flatten(part.nodes for part in parts)),
        declared_topics=_flatten(part.declared_topics for part in parts),
        connector_topics=_flatten(part.connector_topics for part in parts),
        related_services=_flatten(part.related_services for part in parts),
        acls=_flatten(part.acls for part in parts),
        gaps=gaps,
        resources=_flatten(part.resources for part in parts),
        files=tuple(dict.fromkeys(_flatten(part.files for part in parts))),
        metadata=metadata,
        joined_from=_flatten(part.with_its_parts() for part in parts),
    )


def _merge_gaps(parts: Sequence[Gaps]) -> Gaps:
    return replace(
        parts[0],
        unread=_flatten(part.unread for part in parts),
        caveats=_flatten(part.caveats for part in parts),
        commands=_flatten(part.commands for part in parts),
    )


def _flatten[T](groups: Iterable[Iterable[T]]) -> tuple[T, ...]:
    return tuple(chain.from_iterable(groups))


def _with_distinct_names(nodes: Sequence[Node]) -> tuple[Node, ...]:
    """Append the file to duplicate node names, as in "kafka (m1/compose.yml)"."""
    name_counts = Counter(node.name for node in nodes)
    renamed = []
    for node in nodes:
        if name_counts[node.name] > 1:
            node = replace(node, name=f"{node.name} ({node.anchor.path})")
        renamed.append(node)
    return tuple(renamed)


def with_version(cluster: Cluster, version: str, overrides: bool) -> Cluster:
    """Give the Kafka nodes a version; without `overrides`, only those whose files show none."""
    nodes = tuple(_node_with_version(node, version, overrides) for node in cluster.nodes)
    return replace(cluster, nodes=nodes)


def _node_with_version(node: Node, version: str, overrides: bool) -> Node:
    if node.software != "kafka" or (node.version.is_known and not overrides):
        return node
    origins = node.version.origins or (node.anchor,)
    chosen = Value(version, origins, Provenance.SUPPLIED, phrase("version.from-option"))
    patch_release = chosen if versions.has_patch_level(version) else node.patch_release
    return replace(node, version=versions.minor_of(chosen), patch_release=patch_release)


def with_unique_ids(clusters: Iterable[Cluster]) -> Iterator[Cluster]:
    """Yield the clusters, with a number appended to each repeated ID."""
    seen: Counter[str] = Counter()
    for cluster in clusters:
        seen[cluster.id] += 1
        count = seen[cluster.id]
        yield cluster if count == 1 else replace(cluster, id=f"{cluster.id}~{count}")


def _with_mirrors(clusters: Sequence[Cluster]) -> tuple[Cluster, ...]:
    """Return the clusters, each with the mirrors that copy records to it."""
    if not any(service.flows for cluster in clusters for service in cluster.related_services):
        return tuple(clusters)
    strimzi = (cluster for cluster in clusters if cluster.platform == "strimzi")
    by_address = {f"{cluster.name}-kafka-bootstrap": cluster for cluster in strimzi}
    for cluster in clusters:
        for node in cluster.nodes:
            by_address |= dict.fromkeys(listener_addresses(node), cluster)

    result = []
    for cluster in clusters:
        mirrors: list[Mirror] = []
        for service in cluster.related_services:
            mirrors += _mirrors(cluster, service, by_address)
        result.append(replace(cluster, mirrors=tuple(mirrors)))
    return tuple(result)


def _mirrors(
    cluster: Cluster, service: RelatedService, by_address: Mapping[str, Cluster]
) -> Iterator[Mirror]:
    for source, target in service.flows:
        source_cluster = _cluster_for_alias(service, source, by_address)
        target_cluster = _cluster_for_alias(service, target, by_address)
        if source_cluster is None or target_cluster is not cluster:
            continue
        name = f"{source}->{target}"
        nothing = absent(service.anchor)
        limit = service.settings.get(f"{target}.producer.max.request.size", nothing)
        limit = service.settings.get(f"{name}.producer.override.max.request.size", limit)
        yield Mirror(name, service.anchor, source=source_cluster, largest_request=limit)


def _cluster_for_alias(
    service: RelatedService, alias: str, by_address: Mapping[str, Cluster]
) -> Cluster | None:
    servers = service.settings.get(f"{alias}.bootstrap.servers", absent()).or_else("")
    for address in map(str.strip, servers.lower().split(",")):
        service_name = _END_OF_NAME.split(address)[0]  # the name of a Kubernetes Service
        if cluster := by_address.get(address) or by_address.get(service_name):
            return cluster
    return None
