"""Checks that a change does not separate a cluster from its data."""

from collections.abc import Iterator, Sequence

from kafkalint.checks import Problem, Problems, check
from kafkalint.checks.changes.destinations import relocations
from kafkalint.checks.changes.machines import lost_disks
from kafkalint.checks.changes.nodes import Update, node_updates
from kafkalint.checks.changes.provisioning import is_deletion_uncertain, is_released
from kafkalint.checks.changes.transitions import can_start, node_pairs
from kafkalint.checks.quorum.ids import canonical_id, cluster_id, has_literal_id, stored_cluster_id
from kafkalint.core.regex import regex
from kafkalint.core.values import absent
from kafkalint.model import Cluster, Directory, Node, Transition, platform_of
from kafkalint.model.facts import fact
from kafkalint.model.facts.nodes import brokers, is_sample, is_scaled_to_zero
from kafkalint.model.facts.orchestrators import host_change
from kafkalint.model.facts.quorum import node_id
from kafkalint.model.facts.settings import image_family
from kafkalint.model.facts.storage.data_directories import (
    configured_log_directories,
    directories,
    mount_of,
    normalize_path,
    storage_kind,
)
from kafkalint.model.facts.storage.volumes import (
    data_location,
    definition_of,
    holds_data,
    is_ephemeral,
    is_local,
    may_equal,
)

_STORAGE_FIELD = regex(
    r"(?:log\.dirs?|dataDir|volumes\..*|name|.*\.(?:hostPath\.path|claimName))\Z"
)


@check
def separation(transition: Transition) -> Problems:
    """Yield the differences from the base that make the existing data unusable."""
    base = transition.base
    if base.managed or transition.head.managed:
        return
    if base.source.is_job_service or not transition.must_keep_storage:
        return
    problems: list[Problem] = []
    for old, successors in _successors(transition):
        losses = _losses(transition, old, successors)
        if losses and not _is_repaired(old, successors[0]):
            problems += losses
    if base.running:
        problems += _possible_recreations(transition)
    problems += lost_disks(transition)
    if all(problem.values.get("is_possible") for problem in problems):
        problems += _prunings(transition)
    # Only the first problem of each code is reported.
    yield from sorted(problems, key=lambda problem: bool(problem.values.get("is_possible")))


def _losses(transition: Transition, old: Node, successors: Sequence[Node]) -> list[Problem]:
    """Return the most direct reasons why a node's successors lack its data."""
    new = successors[0]
    renamed = (Update("recreate", "name", (new.anchor,)),)
    updates = node_updates(transition).get(old, renamed)
    if any(update.is_rejected and update.is_certain for update in updates):
        return []
    losses = list(_recreations(old, new, _applied_updates(transition, new, updates)))
    if not losses or _has_mixed_storage(old):
        losses += _moves(old, successors, updates)
        losses += _host_changes(old, successors)
        losses += _destination_changes(old, new)
    if losses:
        return losses
    return [
        *_changed_ids(old, successors),
        *_renames(old, new, updates),
        *_project_changes(old, successors),
    ]


def _prunings(transition: Transition) -> Iterator[Problem]:
    """Yield a problem if Flux or Argo CD deletes an object that contains or owns the cluster."""
    base = transition.base
    owners = base.source.inventory.pruned_by(transition.head.source.inventory)
    removed = sorted(owner.label for owner in owners)
    if removed and transition.is_between_revisions and (base.nodes or base.declared_topics):
        has_flux = any(owner.kind == "Kustomization" for owner in base.source.inventory.owners)
        tool = "Flux" if has_flux else "Argo CD"
        yield Problem("owner-pruned", (), before=removed, tool=tool, is_possible=True)


def _possible_recreations(transition: Transition) -> Iterator[Problem]:
    """Yield the nodes of a running cluster that lose their data if an update recreates them."""
    for old, new in node_pairs(transition):
        updates = node_updates(transition)[old]
        if updates:
            # The files show neither the current volumes nor how a setting reaches the container.
            cause = Update("recreate", updates[0].field, updates[0].origins, is_certain=False)
            yield from _recreations(new, new, [cause])


@check
def deletion(removal: Transition) -> Problems:
    """Yield a problem if removing a cluster from the files deletes it."""
    base = removal.base
    # Whoever applies the defaults of a module that stays loses the cluster.
    is_reusable = base.unit is not None and base.unit.uses_defaults
    is_unused = is_sample(base) or (is_reusable and not removal.is_disabled)
    is_retained = is_released(removal, base)
    if holds_data(base) and removal.must_keep_storage and not (is_unused or is_retained):
        is_possible = is_deletion_uncertain(removal, base)
        yield Problem("removed", (removal.former_location(base),), is_possible=is_possible)


def _successors(transition: Transition) -> Iterator[tuple[Node, list[Node]]]:
    """Yield each node with its new version, or else with the added nodes of its role."""

    def role(node: Node) -> tuple[str, bool]:
        return node.software, node in brokers(node.cluster)

    pairs = dict(node_pairs(transition))
    added = [node for node in transition.head.nodes if node not in pairs.values()]
    for old in transition.base.nodes:
        nodes = [pairs[old]] if old in pairs else [new for new in added if role(new) == role(old)]
        if transition.base.running is not None:  # It reports paths, but not volumes.
            nodes = [new for new in nodes if old in pairs and not (new.definition or new.container)]
        if nodes:
            yield old, nodes


def _has_mixed_storage(node: Node) -> bool:
    return len(set(map(_is_declared_ephemeral, directories(node)))) > 1


def _is_repaired(old: Node, new: Node) -> bool:
    return len(new.refusals) < len(old.refusals) or (not can_start(old) and can_start(new))


def _applied_updates(
    transition: Transition, new: Node, updates: Sequence[Update]
) -> Sequence[Update]:
    """Return the updates that reach a running container. Scaling to zero deletes it."""
    if transition.base_state == "stopped" or transition.head_state == "refused":
        return ()
    if transition.stops_brokers and is_scaled_to_zero(new):
        return (Update("recreate", "replicas", new.replicas.origins),)
    return updates


def _recreations(old: Node, new: Node, updates: Sequence[Update]) -> Iterator[Problem]:
    """Yield a problem for each directory that may be lost with the node's container or pod."""
    cause = _recreating_update(old, updates)
    if cause is None or not old.definition:
        return
    is_recreated = cause.is_certain and cause.action == "recreate"
    for directory in directories(old):
        if _is_declared_ephemeral(directory):
            yield _ephemeral_loss(directory, new, cause)
        elif is_ephemeral(directory) or storage_kind(directory).is_unknown:
            is_certain = is_recreated and _lacks_volume(directory)
            yield Problem(
                "container-recreated",
                cause.origins,
                name=old.name,
                field=cause.field,
                is_possible=not is_certain,
            )


def _ephemeral_loss(directory: Directory, new: Node, cause: Update) -> Problem:
    """Return the loss of ephemeral storage, with its line in the head if the head keeps it."""
    successors = (target for target in directories(new) if target.name == directory.name)
    declared = next(filter(_is_declared_ephemeral, successors), directory)
    mount = mount_of(declared)
    # A pod declares its volumes apart from their mounts.
    volume_origins = mount.source.origins if mount and declared.kept_by.is_absent else ()
    origin = (*volume_origins, *storage_kind(declared).origins, declared.anchor)[0].source
    return Problem(
        "ephemeral-storage",
        (*cause.origins, origin),
        name=directory.node.name,
        field=cause.field,
        location=f"{origin.path}:{origin.line}",
        is_possible=True,
    )


def _recreating_update(node: Node, updates: Sequence[Update]) -> Update | None:
    causes = [update for update in updates if update.action == "recreate"]
    if node.pod:
        # A pod cannot be restarted without being replaced, but nothing forces that restart.
        causes += [update for update in updates if update.action == "restart"]
    return causes[0] if causes else None


def _lacks_volume(directory: Directory) -> bool:
    """Return whether a directory that is not known to persist certainly has no volume at all."""
    kind = storage_kind(directory)
    if not kind.is_known:
        return False
    # An unknown image may declare a volume.
    node = directory.node
    may_have_volume = kind.data == "container" and not (node.pod or image_family(node))
    return not may_have_volume


def _renames(old: Node, new: Node, updates: Sequence[Update]) -> Iterator[Problem]:
    """Yield a possible loss if a chart's name is overridden and the release name is unknown."""
    if _has_known_name(old) == _has_known_name(new):
        return
    for update in updates:
        if update.field.endswith("fullnameOverride"):
            yield Problem("name-overridden", update.origins, is_possible=True)


def _project_changes(old: Node, successors: Sequence[Node]) -> Iterator[Problem]:
    """Yield a possible loss if a volume stays the same only for some names of a Compose project."""
    definition = definition_of(old)
    if definition is None or definition.kind != "service":
        return
    for source in directories(old):
        location = data_location(source)
        targets = [target for node in _holders(source, successors) for target in directories(node)]
        if targets and not is_ephemeral(source) and location not in map(data_location, targets):
            origins = storage_kind(targets[0]).origins
            yield Problem("project-changed", origins, name=old.name, is_possible=True)


def _has_known_name(node: Node) -> bool:
    definition = definition_of(node)
    return definition is not None and bool(definition.name)


def _moves(old: Node, successors: Sequence[Node], updates: Sequence[Update]) -> Iterator[Problem]:
    """Yield the directories whose data the successors look for in another location."""
    sources = directories(old)
    targets = [directory for node in successors for directory in directories(node)]
    if not sources or not targets or _may_run_with(old, targets):
        return
    is_edited = any(_STORAGE_FIELD.match(update.field) for update in updates)
    for source in sources:
        if not _holders(source, successors) and (data_location(source) or is_edited):
            with_same_purpose = [target for target in targets if target.purpose == source.purpose]
            yield _move(source, with_same_purpose or targets)
    if _splits_off_log(old, targets[-1]):
        yield _move(sources[0], [targets[-1]])


def _may_run_with(old: Node, targets: Sequence[Directory]) -> bool:
    """Return whether a running node may have resolved the unknown paths of these very files."""
    return old.cluster.running is not None and any(target.path.is_unknown for target in targets)


def _splits_off_log(old: Node, target: Directory) -> bool:
    """Return whether `target` is a new, separate directory for metadata or transaction logs."""
    sources = directories(old)
    if target.purpose not in ("metadata", "journal") or sources[-1].purpose == target.purpose:
        return False
    # Without a directory of their own, metadata and transaction logs are in the first one.
    location = data_location(sources[0])
    if location is None or old.incomplete_reason:
        return False
    return not location.may_be(data_location(target))


def _move(directory: Directory, targets: Sequence[Directory]) -> Problem:
    source = data_location(directory)
    target = data_location(targets[0])
    old = directory.node
    new = targets[0].node
    origins = storage_kind(targets[0]).origins
    code = "storage-replaced"
    before = source.label if source else directory.name
    after = target.label if target else targets[0].name
    if source and target:
        pools = [node.node_pool for node in (old, new) if node.node_pool]
        if not may_equal(source.namespace, target.namespace):
            code = "namespace-changed"
            before = source.namespace
            after = target.namespace
            origins = new.cluster.metadata.get("namespace", absent(*origins)).origins
        elif not may_equal(source.owner, target.owner):
            code = "owner-renamed"
            before = source.owner
            after = target.owner
        elif len(set(pools)) > 1:
            code = "pool-renamed"
            before, after = pools
    has_locations = source is not None and all(map(data_location, targets))
    is_possible = (
        _is_declared_ephemeral(directory)
        or not has_locations
        or any(_may_be_same_path(directory, other) for other in targets)
    )
    return Problem(
        code, origins, name=old.name, before=before, after=after, is_possible=is_possible
    )


def _host_changes(old: Node, successors: Sequence[Node]) -> Iterator[Problem]:
    """Yield a problem if Swarm keeps a node's mounts, but on a host that lacks their data."""
    if {old.cluster.platform, successors[0].cluster.platform} != {"swarm"}:
        return
    for directory in directories(old):
        mount = mount_of(directory)
        if mount is None or mount.kind not in ("volume", "bind") or is_local(mount).is_false:
            continue
        # A path with an unresolved variable has no holders, but may well be the same.
        holders = _holders(directory, successors) if data_location(directory) else successors
        changes = [host_change(old, new) for new in holders]
        if not changes or changes[0] is None or None in changes:
            continue
        change = changes[0]
        yield Problem(
            "host-changed",
            change.after.origins,
            name=old.name,
            before=change.before,
            is_possible=not (change.is_certain and is_local(mount).is_known),
        )


def _destination_changes(old: Node, new: Node) -> Iterator[Problem]:
    """Yield a problem if a node is deployed to another namespace or Kubernetes cluster."""
    is_disposable = all(map(_is_declared_ephemeral, directories(old)))
    for move in relocations(old, new):
        yield Problem(
            move.code,
            (move.destination.origin,),
            before=move.before,
            after=move.after,
            is_possible=is_disposable or not move.is_certain,
        )


def _holders(directory: Directory, successors: Sequence[Node]) -> list[Node]:
    """Return the nodes of the head that use a directory of the base."""
    location = data_location(directory)
    head = successors[0].cluster
    if location is None:
        return []
    is_shared = platform_of(head).is_single_host and location.kind != "container"
    candidates = head.nodes if is_shared else successors
    holders = []
    for node in candidates:
        for target in directories(node):
            if location.may_be(data_location(target)) or _is_running_from(directory, target):
                holders.append(node)
                break
    return holders


def _may_be_same_path(one: Directory, other: Directory) -> bool:
    """Return whether some working directory on a machine makes a relative path the absolute one."""
    if one.node.container or other.node.container:
        return False
    paths = [normalize_path(directory.path.or_else("")) for directory in (one, other)]
    absolute = [path for path in paths if path.startswith("/")]
    relative = [path for path in paths if not path.startswith("/")]
    if not absolute or not relative:
        return False
    suffix = "".join(f"/{part}" for part in relative[0].split("/") if part not in (".", ".."))
    return absolute[0].endswith(suffix)


def _is_running_from(reported: Directory, declared: Directory) -> bool:
    """Return whether a running broker resolved this relative path to the one that it reports."""
    broker = reported.node
    if broker.cluster.running is None or not _may_be_same_path(reported, declared):
        return False
    configured = {
        normalize_path(directory.path.or_else(""))
        for directory in configured_log_directories(broker)
    }
    return normalize_path(declared.path.or_else("")) in configured


def _changed_ids(old: Node, successors: Sequence[Node]) -> Iterator[Problem]:
    stored = directories(old) if old.software == "kafka" else ()
    if stored and data_location(stored[0]) is None:
        yield from _changed_cluster_id(old, successors[0], has_same_data=False)
    holders = _holders(stored[0], successors) if stored else []
    holders = [new for new in holders if may_equal(old.host.or_else(""), new.host.or_else(""))]
    if not holders:
        return
    new = holders[0]
    before = node_id(old).or_else("")
    ids = [node_id(node).or_else("") for node in holders]
    is_same_node = new in successors or not any(
        node_id(node).or_else(None) == ids[0] for node in _holders(stored[0], [old])
    )
    if is_same_node and before not in ids and all(map(str.isdecimal, (before, *ids))):
        yield Problem("node-id-changed", node_id(new).origins, before, after=ids[0], name=old.name)
    yield from _changed_cluster_id(old, new, has_same_data=True)


def _changed_cluster_id(old: Node, new: Node, *, has_same_data: bool) -> Iterator[Problem]:
    before = stored_cluster_id(old)
    after = stored_cluster_id(new)
    if may_equal(before, after):
        return
    code = "cluster-id-changed"
    is_certain = has_same_data and has_literal_id(new).is_true
    if canonical_id(before) == canonical_id(after):
        if has_literal_id(new).is_false or _keeps_stored_id(new):
            return
        if has_literal_id(old).is_false:
            code = "cluster-id-respelled"
        is_certain = is_certain and has_literal_id(old).is_known
    origins = cluster_id(new).origins
    yield Problem(code, origins, is_possible=not is_certain, before=before, after=after)


def _keeps_stored_id(node: Node) -> bool:
    family = image_family(node)
    return family is not None and family.keeps_stored_id


def _is_declared_ephemeral(directory: Directory) -> bool:
    """Return whether the files request temporary storage, rather than just lack a volume."""
    return storage_kind(directory).or_else(None) in ("pod", "memory")


@fact
def declares_storage(cluster: Cluster) -> bool:
    """Whether some node has a mount, or does not run in a container."""
    return not cluster.nodes or any(
        not node.container or node.container.mounts for node in cluster.nodes
    )
