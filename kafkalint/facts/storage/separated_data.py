"""What separates a cluster from its data when the files that describe it change."""

from __future__ import annotations

from collections.abc import Iterable, Mapping

from kafkalint.facts import fact, once
from kafkalint.facts.nodes.node_roles import brokers
from kafkalint.facts.quorum.node_ids import node_id
from kafkalint.facts.storage.data_directories import directories, mount_of, storage_kind
from kafkalint.facts.storage.shared_directories import place
from kafkalint.kafka import versions
from kafkalint.model import Cluster
from kafkalint.values import Origin, Value, absent, known

_PERSISTENT = ("volume", "host", "disk")
_CHECKS_CLUSTER_ID = "3.9"
"""The first Kafka whose kafka-storage.sh refuses a formatted directory of another cluster."""


@once
def data_places(cluster: Cluster) -> Mapping[str, Value[str]]:
    """Where the data of its brokers is, each with its broker's ID; {} if that is not known.

    Another namespace of Kubernetes or another name in Amazon MSK is another cluster.
    """
    managed, namespace = cluster.managed, cluster.metadata.get("namespace")
    if managed is not None:
        is_named = managed.service.startswith("msk") and managed.name.is_known
        return {f"MSK cluster {managed.name.data}": managed.name} if is_named else {}
    where = f" in namespace {namespace.data}" if namespace else ""
    own = [directory for node in brokers(cluster) for directory in directories(node)]
    kinds = [storage_kind(directory) for directory in own]
    if not all(kind.or_else("") in _PERSISTENT for kind in kinds):
        return {}
    places = dict[str, Value[str]]()
    for directory, kind in zip(own, kinds, strict=True):
        if cluster.platform == "strimzi":
            pool = directory.node.name.replace("the brokers", "pool kafka")  # which takes them over
            places[f"{pool} of {cluster.name}{where}"] = known("", directory.node.anchor)
            continue
        path = directory.path.or_else("")
        if (location := place(directory)) is None and path and not directory.kept_by.is_absent:
            location = "host", "", f"{path} of {directory.node.name}"
        if location is None:
            return {}
        what, name, path = location
        mount = mount_of(directory)
        name = f"_{name}" if mount and mount.is_scoped else name
        what = f"volume {name}/{path}".removesuffix("/.") if what == "volume" else f"folder {path}"
        owner = node_id(directory.node) if f"{what}{where}" not in places else known("")
        places[f"{what}{where}"] = owner.at(kind.origins)  # or several, on other machines
    return places


def _cluster_id(cluster: Cluster) -> str:
    return cluster.metadata.get("cluster.id", absent()).or_else("") or ""


def _replaced(earlier: Cluster, cluster: Cluster) -> tuple[str, str]:
    """Why the platform replaces a cluster by a new one, and what prevents that; "" for nothing."""
    (stack, _, old), (other, _, new) = (each.id.partition("#") for each in (earlier, cluster))
    if stack == other and cluster.anchor.path.endswith(".tf") and "[*]" not in old + new:
        old, new = old.replace("[0]", ""), new.replace("[0]", "")  # Terraform moves that by itself
        if old != new and not any(new.startswith(each) for each in cluster.moved):
            return f"Terraform replaces {old} by {new}", f"{old} in a `moved` block"
    before, now = (each.managed.fixed if each.managed else {} for each in (earlier, cluster))
    for name in before.keys() & now.keys():
        was, will = before[name], now[name]
        is_known = "$" not in {text[:1] for text in {*was} ^ {*will}}
        if will and (len(was) != len(will) or (is_known and {*was} != {*will})):
            return f"changing {name} replaces the cluster", f"the {name}"
    return "", ""


@once
def _separated(cluster: Cluster) -> tuple[str, str, tuple[Origin, ...]]:
    """What separates it from its earlier data, what keeps that, and where; "" for nothing."""
    earlier, nothing = cluster.earlier, ("", "", (cluster.anchor,))
    if earlier is None or ("namespace" in cluster.metadata) != ("namespace" in earlier.metadata):
        return nothing
    old, new = data_places(earlier), data_places(cluster)
    common = _common(old, new)
    if old and new and not common:
        before, now = next(iter(old)), next(iter(new))
        space, other = (each.metadata.get("namespace", absent()) for each in (earlier, cluster))
        origins = new[now].origins if space.data == other.data else other.origins
        shown = f"{now} replaces {before}".replace("volume _", "volume ")
        return f"Kafka starts without its data: {shown}", before.replace(" _", " "), origins
    if cluster.managed is not None and earlier.managed is not None:
        message, keeper = _replaced(earlier, cluster)
        return (f"Kafka starts without its data: {message}" * bool(message), keeper, nothing[2])
    for before, now in common:
        ids = old[before].or_else(""), new[now].or_else("")
        if all(map(str.isdecimal, ids)) and ids[0] != ids[1]:
            problem = f"Kafka does not start: {now} has the data of node {ids[0]}, not {ids[1]}"
            return problem, f"node.id={ids[0]}", new[now].origins
    ids = _cluster_id(earlier), _cluster_id(cluster)
    version = cluster.nodes[0].version if common else absent()
    is_checked = versions.at_least(version, _CHECKS_CLUSTER_ID).or_else(False)
    if is_checked and all(ids) and ids[0] != ids[1]:
        problem = f"Kafka does not start: its data has the cluster ID {ids[0]}, not {ids[1]}"
        return problem, f"the cluster ID {ids[0]}", cluster.metadata["cluster.id"].origins
    return nothing


def _common(old: Iterable[str], new: Iterable[str]) -> list[tuple[str, str]]:
    """The old places that are new ones, too, or may be: a Compose project need not be named."""
    whole = {_names(now)[0]: now for now in new}
    short = {name: now for now in new for name in _names(now)}
    pairs = []
    for before in old:
        names = _names(before)
        same = [whole[name] for name in names if name in whole]
        pairs += [(before, each) for each in (same or [short.get(names[0], "")])[:1] if each]
    return pairs


def _names(place: str) -> list[str]:
    """What a volume is called, with and without the project that it may be of."""
    name = place.removeprefix("volume ")
    return [name, *(name[at:] for at, sign in enumerate(name) if sign == "_")]


@fact
def separation(cluster: Cluster) -> Value[str]:
    """Why a change separates it from its data; "" if it does not."""
    message, _, origins = _separated(cluster)
    return known(message, *origins)


@fact
def data_keeper(cluster: Cluster) -> str:
    """What has to stay as it was for the cluster to have its data."""
    return _separated(cluster)[1]
