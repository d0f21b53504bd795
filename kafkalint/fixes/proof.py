"""The proof of an edit: read again, the model has changed as requested, and in nothing else."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from kafkalint.core.record import Record
from kafkalint.core.values import Origin, Provenance, Value
from kafkalint.fixes.changes import PARTITIONS, REPLICAS, Change, Process
from kafkalint.fixes.service_edits import field_of
from kafkalint.model import Cluster, DeclaredResource, Entity, Node
from kafkalint.model.facts.nodes.roles import is_broker
from kafkalint.model.facts.settings.broker_differences import SHARED

Path = tuple[str, ...]
Facts = dict[Path, str]

_NOT_WRITTEN = frozenset({"memo", "anchor", "origin", "cluster", "node", "supplied", "mirrors"})
"""Fields that no file says anything in: places, defaults, and what an entity is a part of."""

_PLAIN = frozenset({str, int, bool, type(None)})
"""What most of the model is."""
_BY_IMAGE = ("version", "image defaults", "container/image", "container/volumes_from_image")
"""What comes with an image, as paths below the node."""


def facts(clusters: Sequence[Cluster]) -> Facts:
    """All that the model says, without where it is written."""
    result: Facts = {}
    pending: list[tuple[Path, Any]] = [(("clusters",), tuple(clusters))]
    while pending:
        path, part = pending.pop()
        if isinstance(part, Value):
            part = part.provenance.value if not part.is_known else part.data
        if type(part) in _PLAIN:
            result[path] = str(part).rstrip("\n")
        elif isinstance(part, DeclaredResource):
            result[path] = part.name  # Its content is source text, which every edit changes.
        elif isinstance(part, Process):
            pending += _of_process(path, part)
        elif isinstance(part, Record):
            pending += [
                ((*path, name), value)
                for name, value in vars(part).items()
                if name not in _NOT_WRITTEN
            ]
        elif isinstance(part, dict):
            pending += [((*path, str(key)), value) for key, value in part.items()]
        elif isinstance(part, (tuple, list)) and not isinstance(part, Origin):
            pending += [((*path, str(number)), value) for number, value in enumerate(part)]
        elif not isinstance(part, Origin):
            result[path] = str(part).rstrip("\n")  # the last block of a file may have no line break
    return result


def _of_process(path: Path, process: Process) -> Iterator[tuple[Path, Any]]:
    """Written settings apart from those of the image, and variables only where they are none."""
    for name, value in vars(process).items():
        if name not in (*_NOT_WRITTEN, "settings", "container"):
            yield (*path, name), value
    for key, setting in process.settings.items():
        kind = "image defaults" if setting.is_default else "settings"
        yield (*path, kind, key), setting
    places = {origin for setting in process.settings.values() for origin in setting.origins[:1]}
    for name, value in vars(process.container).items() if process.container else ():
        if name == "variables":
            others = [each for each in value if not (each.key or places & {*each.value.origins})]
            value = {each.name: each.value for each in others}
        yield (*path, "container", name), value


_BY_PLATFORM = ("version", "image defaults", "explicit_listeners", "explicit_directories")
"""What a platform decides of a node, by the arguments of the resource."""


class Place(NamedTuple):
    """A thing of the model, its path in `facts`, and the id of its cluster."""

    path: Path
    entity: Entity
    cluster: str


class Places:
    """Where in the model the things stand that changes are about, by their anchors."""

    def __init__(self, clusters: Sequence[Cluster]) -> None:
        self._by_anchor: dict[tuple[str, Origin], list[Place]] = {}
        for number, cluster in enumerate(clusters):
            path = ("clusters", str(number))
            self._add("alert", path, cluster, cluster)
            if cluster.managed is not None:
                self._add("argument", path, cluster, cluster)
            for field in ("nodes", "related_services", "declared_topics"):
                kind = "topic" if field == "declared_topics" else "process"
                for index, entity in enumerate(getattr(cluster, field)):
                    self._add(kind, (*path, field, str(index)), entity, cluster)
                    if cluster.managed is None:
                        self._add("argument", (*path, field, str(index)), entity, cluster)

    def _add(self, kind: str, path: Path, entity: Entity, cluster: Cluster) -> None:
        place = Place(path, entity, cluster.id)
        self._by_anchor.setdefault((kind, entity.anchor), []).append(place)

    def of(self, change: Change) -> list[Place]:
        """The things that a change is about.

        What is written once may be part of several clusters (a Compose file with one override or
        another): those of the change's own cluster come first.
        """
        kind = change.target if change.target in ("topic", "argument", "alert") else "process"
        places = self._by_anchor.get((kind, change.anchor), [])
        return sorted(places, key=lambda place: place.cluster != change.cluster)


class Verdict(NamedTuple):
    """Whether edits are proven, and else the changes that did not come, or came with others."""

    is_proven: bool
    suspects: frozenset[Change]


def verdict(changes: Collection[Change], places: Places, before: Facts, after: Facts) -> Verdict:
    """Whether `after` has all `changes`, and else only what follows from them.

    An image may also stop refusing to start.
    """
    differing = {path for path, _ in before.items() ^ after.items()}
    allowed: set[Path] = set()
    missing: set[Change] = set()
    new_values: dict[Path, set[str]] = {}  # at and below each path
    for path in differing:
        for length in range(len(path) + 1):
            new_values.setdefault(path[:length], set()).add(after.get(path, ""))
    for change in changes:
        if change.target == "alert":  # which all clusters around the file get
            if not _has_alert(after, change.new):
                missing.add(change)
            allowed.update(path[:3] for path in differing if path[2] == "alerts")
            continue
        affected = places.of(change)
        for path, entity, cluster in affected:
            exact, following = _effects(change, path, entity)
            allowed.update(following if exact is None else [exact, *following])
            if cluster != affected[0].cluster:
                continue
            has_come = after.get(exact) == change.new if exact else _has_come(new_values, following)
            if not has_come or (
                change.key == "volumes" and not _are_mounted(change, path, before, after)
            ):
                missing.add(change)
    stray = {path for path in differing if not _is_below(path, allowed) and "refusals" not in path}
    stray.update(path for path, _ in _refusals(after) - _refusals(before))
    around = {path[:length] for path in stray for length in range(len(path) + 1)}
    suspects = missing or {x for x in changes if any(at.path in around for at in places.of(x))}
    return Verdict(not missing and not stray, frozenset(suspects))


def _has_alert(known_facts: Facts, expression: str | None) -> bool:
    return any(
        path[2] == "alerts" and path[-1] == "expression" and text == expression
        for path, text in known_facts.items()
    )


def _refusals(known_facts: Facts) -> set[tuple[Path, str]]:
    """Why images do not start, each with its node."""
    return {
        (path[: path.index("refusals")], text)
        for path, text in known_facts.items()
        if "refusals" in path
    }


def _has_come(new_values: Mapping[Path, set[str]], paths: list[Path]) -> bool:
    """Something has changed where it should, and is known."""
    values = {value for path in paths for value in new_values.get(path, ())}
    return bool(values) and Provenance.UNKNOWN.value not in values


def _are_mounted(change: Change, path: Path, before: Facts, after: Facts) -> bool:
    """Whether a node has its new volumes, and everything else that was mounted."""
    old, new = _mounts(before, path), _mounts(after, path)
    old.pop(change.old, "")
    elements = [element.rpartition(":") for element in (change.new or "").splitlines()]
    named = {target: source for source, _, target in elements if source}
    return old.keys() <= new.keys() and all(
        new.get(target, "").endswith(source) for target, source in named.items()
    )


def _mounts(known_facts: Facts, path: Path) -> dict[str, str]:
    """What is mounted in a container, by where."""
    mounts = (*path, "container", "mounts")
    return {
        target: known_facts.get((*at[:-1], "source"), "")
        for at, target in known_facts.items()
        if at[-1] == "target" and at[: len(mounts)] == mounts
    }


def _effects(change: Change, path: Path, entity: Entity) -> tuple[Path | None, list[Path]]:
    """Where the new value must stand, if that is one place, and what may change with it."""

    def at(*fields: str) -> list[Path]:
        return [(*path, *field.split("/")) for field in fields]

    key, of_cluster = change.key, [(*path[:2], "metadata")]
    if change.target == "topic":
        fields = {REPLICAS: "replicas", PARTITIONS: "partitions"}
        return at(fields.get(key, f"settings/{key}"))[0], []
    if change.target == "set":
        supplied = at(f"image defaults/{key}")
        if key == "advertised.listeners":  # from which images work out the others
            supplied += at("image defaults/listeners")
        nodes = entity.cluster.nodes if isinstance(entity, Node) and key in SHARED else ()
        for number, node in enumerate(nodes):
            if is_broker(node).or_else(True) is False:  # it may have it from the same place
                supplied.append((*path[:2], "nodes", str(number), "settings", key))
        if key == "process.roles":  # images give an ID to clusters with KRaft
            supplied += of_cluster
        return at(f"settings/{key}")[0], supplied
    if change.target == "argument":
        members = entity.nodes if isinstance(entity, Cluster) else ()
        owners = [f"nodes/{number}/" for number in range(len(members))] or [""]
        along = [f"{owner}{field}" for owner in owners for field in _BY_PLATFORM]
        field = {"number_of_broker_nodes": "nodes", "cluster_name": "name"}.get(key)
        return None, at("managed", *along, *filter(None, [field]))
    if key == "image":
        return at("container/image/reference")[0], at(*_BY_IMAGE)
    if key == "variables":  # whatever Kafka makes of the one with the new name
        return None, [path, *of_cluster]
    if key == "environment":
        # some variables of ZooKeeper or a related service are settings of its program
        is_kafka = isinstance(entity, Node) and entity.software == "kafka"
        more = [] if is_kafka else ["settings"]
        return None, [*at(f"container/variables/{change.old}", "jvm_options", *more), *of_cluster]
    return None, at(f"container/{field_of(key)}")


def _is_below(path: Path, others: Collection[Path]) -> bool:
    return any(path[:length] in others for length in range(len(path) + 1))
