"""Brings together what several descriptions say of one cluster, and what the user supplies.

A source joins what it sees itself: property files that lie together, services of one project.
What is left are Compose files for one machine each, and brokers and ZooKeeper servers that are
described far from each other.
Two descriptions are one cluster where their nodes name the same ensemble, are different
nodes, and stand near each other; in any doubt they stay two. Copies for other environments
name the same ensemble with the same ids, and stay apart.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Hashable, Iterable, Iterator, Mapping, Sequence, Set
from itertools import combinations
from posixpath import commonprefix
from typing import Protocol

from kafkalint.core.hosts import DOCKER_HOST
from kafkalint.core.record import replace
from kafkalint.core.values import Provenance, Value, known, unknown
from kafkalint.model import UNSEEN_BROKERS, Cluster, Node
from kafkalint.readers.assembly import identity as cluster_identity
from kafkalint.readers.assembly import mirrors
from kafkalint.readers.assembly.identity import Identity
from kafkalint.readers.containers.cluster_membership import unseen_ensemble
from kafkalint.readers.containers.clusters import ON_THE_MACHINE


class Files(Protocol):
    """Patterns of paths."""

    def match(self, path: str) -> bool: ...


_MAYBE_MORE = "the cluster may have more nodes than these files describe"


def assemble(
    clusters: Iterable[Cluster],
    kafka_version: str | None = None,
    named: Mapping[str, Files] | None = None,
) -> tuple[Cluster, ...]:
    """The clusters of one audit, each with an id of its own, in order of their ids.

    `kafka_version` ("3.9") is the user's word for every Kafka node, before whatever was read.
    `named` are whole clusters that the user lists, by name.
    """
    joined = _join_voters(clusters)
    for name, files in (named or {}).items():
        joined = _join_listed(joined, name, files)
    joined = _join_ensembles(_join_nodes(_join_nodes(_join_visitors(joined), 1), 2))
    if kafka_version is not None:
        joined = [
            replace(each, nodes=tuple(_with_version(node, kafka_version) for node in each.nodes))
            for each in joined
        ]
    return mirrors.connect(sorted(_numbered(joined), key=_by_id))


def _join_listed(clusters: Sequence[Cluster], name: str, files: Files) -> list[Cluster]:
    """One cluster called `name` for all that `files` describe; there are no other nodes."""
    parts = [cluster for cluster in clusters if any(map(files.match, cluster.files))]
    if not parts:
        return list(clusters)
    joined = _joined(sorted(parts, key=_by_id))
    whole = replace(joined, id=name, name=name, unknown_nodes_reason="")
    return [whole, *(cluster for cluster in clusters if cluster not in parts)]


def _by_id(cluster: Cluster) -> str:
    return cluster.id


def _folder(cluster: Cluster, levels: int = 1) -> str:
    """The folder of its first file, or the one that is `levels` above this file."""
    path = cluster.files[0] if cluster.files else ""
    return "/".join(path.split("/")[:-levels])


def _join_voters(clusters: Iterable[Cluster]) -> list[Cluster]:
    """One cluster for containers that name the same voters, in files for different ones of them.

    A second description of a node is an alternative.
    """
    groups: dict[Hashable, list[Cluster]] = {}
    for cluster in clusters:
        is_open = cluster.unknown_nodes_reason and cluster.platform in ("compose", "swarm", "vm")
        is_open = is_open and all(node.container for node in cluster.nodes)
        named = cluster_identity.quorum(cluster) if is_open else ()
        groups.setdefault(named or cluster, []).append(cluster)
    result: list[Cluster] = []
    for parts in groups.values():
        ids = [cluster_identity.number(node) for part in parts for node in part.nodes]
        is_one = "" not in ids and len({*ids}) == len(ids)
        is_one = is_one and len({part.files for part in parts}) == len(parts) > 1
        result += [_of_voters(parts, ids)] if is_one else parts
    return result


def _of_voters(parts: Sequence[Cluster], ids: Sequence[str]) -> Cluster:
    """One cluster of all `parts`, its nodes on the machines that the voters name."""
    machines = {voter.id: voter.host for voter in cluster_identity.quorum(parts[0]) if voter.id}
    joined, nodes = _joined(parts), []
    for node, number in zip(joined.nodes, ids, strict=True):
        host: Value[str] = unknown("no voter address names a machine", node.anchor)
        host = known(machines[number], node.anchor) if number in machines else host
        nodes.append(replace(node, host=host))
    missing = sorted(machines.keys() - {*ids})
    reason = f"voter {missing[0]} is not described here" if missing else ""
    reason = reason if machines else parts[0].unknown_nodes_reason
    return replace(joined, nodes=tuple(nodes), unknown_nodes_reason=reason)


def _join_visitors(clusters: Sequence[Cluster]) -> list[Cluster]:
    """What is beside brokers on their machines, put to the only ones near it.

    Without these, nothing is known of what containers find that look for Kafka on their machine.
    """
    beside = (ON_THE_MACHINE, UNSEEN_BROKERS)
    result = [each for each in clusters if each.unknown_nodes_reason not in beside]
    for visitors in (each for each in clusters if each.unknown_nodes_reason in beside):
        near = [
            index
            for index, each in enumerate(result)
            if any(node.software == "kafka" and node.container is None for node in each.nodes)
            and _is_near(each, visitors)
        ]
        if len(near) == 1:
            own = result[near[0]]
            services = (*own.related_services, *visitors.related_services)
            files = tuple(dict.fromkeys((*own.files, *visitors.files)))
            ingress = (*own.ingress, *visitors.ingress)
            result[near[0]] = replace(
                own,
                related_services=services,
                files=files,
                ingress=ingress,
                resources=(*own.resources, *visitors.resources),
            )
        elif visitors.unknown_nodes_reason == UNSEEN_BROKERS or any(
            each.container and DOCKER_HOST.isdisjoint(each.container.other_hosts)
            for each in visitors.related_services
        ):
            result.append(visitors)
    return result


def _is_near(one: Cluster, other: Cluster) -> bool:
    """Two folders up from either, at most, they are in the same folder."""
    folders = [_folder(each).split("/") for each in (one, other)]
    return max(map(len, folders)) - len(commonprefix(folders)) <= 2


def _join_nodes(clusters: Sequence[Cluster], levels: int) -> list[Cluster]:
    """One cluster for the containers in the same place that name the same ensemble elsewhere."""
    groups: dict[Hashable, list[tuple[Cluster, Identity]]] = {}
    result: list[Cluster] = []
    for cluster in sorted(clusters, key=_by_id):
        names = cluster_identity.container_names(cluster)
        identity = cluster_identity.identify(cluster) if names else None
        if identity is None or not identity.is_whole or _is_closed(cluster, identity):
            result.append(cluster)
        else:
            mark = identity.ensemble, identity.chroot, cluster.platform, _folder(cluster, levels)
            groups.setdefault(mark, []).append((cluster, identity))
    for group in groups.values():
        members = [cluster for cluster, _ in group]
        if len(group) > 1 and _are_different([identity for _, identity in group]):
            members = [_joined([_placed(cluster, identity.hosts) for cluster, identity in group])]
        result += members
    return result


def _placed(cluster: Cluster, hosts: Iterable[str] = ()) -> Cluster:
    """The containers on the machine that they name; a project by itself is all on one.

    A Swarm stack places them itself, and has said what it knows of that.
    """
    if cluster.platform != "compose":
        return cluster
    machines = [*set(hosts) - cluster_identity.container_names(cluster)]
    machine: Value[str] = unknown("these files do not say which machine it runs on", cluster.anchor)
    if len(machines) == 1:
        machine = known(machines[0], cluster.anchor)
    nodes = (replace(node, host=machine) if node.container else node for node in cluster.nodes)
    return replace(cluster, nodes=tuple(nodes))


def _is_closed(cluster: Cluster, identity: Identity) -> bool:
    """Nothing elsewhere can be a part of it: its nodes look for the ensemble among themselves."""
    return identity.ensemble_hosts <= cluster_identity.container_names(cluster) | {""}


def _are_different(group: Sequence[Identity]) -> bool:
    """No two of them describe the same node.

    Where two have the same id, it is a mistake of one cluster and no copy if both name the
    machines that they are to run on, and these are different ones.
    """
    for one, other in combinations(group, 2):
        if one.addresses & other.addresses:
            return False
        if one.ids & other.ids and (not one.hosts or not other.hosts or one.hosts & other.hosts):
            return False
    return True


def _join_ensembles(clusters: Sequence[Cluster]) -> list[Cluster]:
    """Put ZooKeeper servers that are described alone to the only Kafka nodes that name them."""
    hosts = {
        cluster: cluster_identity.ensemble_hosts(cluster)
        for cluster in clusters
        if cluster.nodes and all(map(_is_zookeeper, cluster.nodes))
    }
    used = {cluster: _used(cluster, hosts) for cluster in clusters if cluster not in hosts}
    named = Counter(ensemble for group in used.values() for ensemble in group)
    result = []
    for cluster, candidates in used.items():
        if len(candidates) == 1 and named[candidates[0]] == 1:
            del hosts[candidates[0]]
            result.append(_with_ensemble(cluster, candidates[0]))
        else:
            result.append(cluster)
    served = {_folder(each) for each in result if any(map(_is_zookeeper, each.nodes))}
    # Nothing starts the sample of Kafka's release where the brokers beside it use another ensemble.
    return result + [each for each in hosts if _folder(each) not in served or not _is_sample(each)]


def _is_sample(ensemble: Cluster) -> bool:
    names = {path.rpartition("/")[2].removesuffix(".j2") for path in ensemble.files[:1]}
    return len(ensemble.nodes) == 1 and names == {"zookeeper.properties"}


def _is_zookeeper(node: Node) -> bool:
    return node.software == "zookeeper"


def _used(cluster: Cluster, offered: Mapping[Cluster, Set[str]]) -> list[Cluster]:
    """The ensembles, each with its hosts, that the brokers may use, by their names and places.

    The names of Kubernetes' Services mean nothing outside it.
    """
    identity = cluster_identity.identify(cluster)
    if identity is None or _is_closed(cluster, identity) or any(map(_is_zookeeper, cluster.nodes)):
        return []

    return [
        each
        for each, hosts in offered.items()
        if identity.ensemble_hosts <= hosts
        and (cluster.platform == "kubernetes") == (each.platform == "kubernetes")
        and _is_near(cluster, each)
    ]


def _with_ensemble(cluster: Cluster, ensemble: Cluster) -> Cluster:
    """One cluster of both, on machines of their own unless they share a Docker network."""
    identity, names = cluster_identity.identify(cluster), cluster_identity.container_names(ensemble)
    parts = [cluster, ensemble]
    if identity is not None and not identity.ensemble_hosts <= names:
        parts = [_placed(cluster, identity.hosts), _placed(ensemble)]
    joined = _joined(parts)
    is_seen = joined.unknown_nodes_reason in map(unseen_ensemble, names)
    if cluster.platform == "kubernetes" and is_seen:  # others would be beside them
        return replace(joined, unknown_nodes_reason="")
    return joined


def _joined(parts: Sequence[Cluster]) -> Cluster:
    """One cluster of all `parts`; its id and platform are those of the first."""
    first = parts[0]
    brokers = [part for part in parts if not all(map(_is_zookeeper, part.nodes))]
    return replace(
        first,
        name=", ".join(part.name for part in brokers),
        nodes=_with_distinct_names([node for part in parts for node in part.nodes]),
        declared_topics=tuple(topic for part in parts for topic in part.declared_topics),
        related_services=tuple(service for part in parts for service in part.related_services),
        resources=tuple(resource for part in parts for resource in part.resources),
        unknown_nodes_reason=first.unknown_nodes_reason if len(brokers) == 1 else _MAYBE_MORE,
        files=tuple(dict.fromkeys(path for part in parts for path in part.files)),
        metadata={key: value for part in reversed(parts) for key, value in part.metadata.items()},
    )


def _with_distinct_names(nodes: Sequence[Node]) -> tuple[Node, ...]:
    """Nodes with the same name get their file appended: "kafka (m1/compose.yml)"."""
    names = [node.name for node in nodes]
    return tuple(
        replace(node, name=f"{node.name} ({node.anchor.path})")
        if names.count(node.name) > 1
        else node
        for node in nodes
    )


def _with_version(node: Node, version: str) -> Node:
    origins = node.version.origins or (node.anchor,)
    chosen = Value(version, origins, Provenance.SUPPLIED, "set by --kafka-version")
    return replace(node, version=chosen) if node.software == "kafka" else node


def _numbered(clusters: Iterable[Cluster]) -> Iterator[Cluster]:
    """The clusters, with a number in the ids of those that have the same one."""
    seen: Counter[str] = Counter()
    for cluster in clusters:
        seen[cluster.id] += 1
        count = seen[cluster.id]
        yield cluster if count == 1 else replace(cluster, id=f"{cluster.id}~{count}")
