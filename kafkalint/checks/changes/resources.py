"""Checks of what provisioning tools and managed services do with changed resources."""

from collections.abc import Iterator, Mapping

from kafkalint.checks import Problem, Problems, check
from kafkalint.checks.changes.arguments import (
    is_protected,
    replacements,
    storage_addresses,
    unreported_arguments,
)
from kafkalint.checks.changes.branches import edited_branches
from kafkalint.checks.changes.configurations import refused_configuration
from kafkalint.checks.changes.provisioning import Update, new_stack, updates
from kafkalint.checks.changes.renames import missing_moves
from kafkalint.checks.changes.replacing_inputs import replacing_inputs
from kafkalint.checks.changes.targets import acl_pairs, topic_pairs
from kafkalint.checks.changes.triggers import TriggeringEdit, triggering_edits
from kafkalint.checks.changes.version_steps import blocking_problem
from kafkalint.core.values import Origin, Value
from kafkalint.model import Topic, Transition
from kafkalint.model.facts.nodes import brokers
from kafkalint.model.provisioning import Provisioned, StackState, is_within, without_keys

_REJECTIONS = frozenset({"rejected", "volume-shrunk"})
_REVISION = "configuration_info.revision"
_PREVIEW_COMMANDS = {
    "terraform": "terraform plan",
    "cloudformation": "aws cloudformation create-change-set",
    "pulumi": "pulumi preview",
}

type _Causes = dict[str, tuple[Origin, ...]]
"""The locations of changed arguments, by name."""


@check
def replacement(transition: Transition) -> Problems:
    """Yield the cluster, or else the topics and ACLs, that would be deleted and created again."""
    yield from _takeovers(transition)
    if not transition.must_keep_storage and transition.base.path != transition.head.path:
        return
    if problem := _cluster_replacement(transition):
        yield problem
        return
    yield from _machines_with_renamed_dependencies(transition)
    yield from _uncertain_effects(transition)
    yield from _topic_replacements(transition)
    yield from _acl_replacements(transition)


def _takeovers(transition: Transition) -> Iterator[Problem]:
    cluster = transition.base
    for path, target in transition.takeovers:
        # A provider, or the manifest of a topic, changes only what is in the cluster.
        is_replaced = bool(cluster.nodes) and target.kind != "address"
        kind = "cluster" if is_replaced else "topics"
        yield Problem(f"{target.kind}-shared", [target.origin], cluster.name, kind=kind, path=path)


def _machines_with_renamed_dependencies(transition: Transition) -> Iterator[Problem]:
    replaced = replacements(transition)
    lost = [address for address in storage_addresses(transition) if address in replaced]
    if not lost or not missing_moves(transition):
        return
    machines = transition.head.machines
    may_keep_data = {machine.address for machine in machines if machine.has_separate_volume}
    yield _renamed_dependencies(
        transition,
        replaced[lost[0]].cause.origins,
        is_refused=any(replaced[address].protected for address in lost),
        is_possible=may_keep_data.issuperset(lost),
    )


def _renamed_dependencies(
    transition: Transition,
    origins: tuple[Origin, ...],
    *,
    is_refused: bool,
    is_possible: bool = False,
) -> Problem:
    moves = missing_moves(transition)
    return Problem(
        "dependency-address-refused" if is_refused else "dependency-address",
        origins,
        transition.base.name,
        kind="cluster",
        before=list(moves),
        after=list(moves.values()),
        moves=[list(move) for move in moves.items()],
        is_possible=is_possible,
    )


def _uncertain_effects(transition: Transition) -> Iterator[Problem]:
    """Yield the changed arguments that can replace the cluster, and then the unchecked ones."""
    head = transition.head
    source = head.provisioned or head.source.infrastructure
    if source is None or source.stack.prior:
        return
    changes = unreported_arguments(transition)
    inputs = replacing_inputs(transition) if changes else {}
    suspects = _unresolved_updates(transition)
    unchecked: _Causes = {}
    for change in changes:
        protected = inputs.get((change.address, change.path))
        group = unchecked if protected is None else suspects.setdefault(protected, {})
        group.setdefault(change.name, change.origins)

    def problem(code: str, causes: _Causes, protected: str = "") -> Problem:
        name = transition.base.name
        return _caused_by(code, causes, source.stack, name, kind="cluster", address=protected)

    for protected, causes in suspects.items():
        yield problem("may-be-refused" if protected else "may-replace", causes, protected)
    if unchecked:
        yield problem("argument-unchecked", unchecked)
    if branches := edited_branches(transition):
        yield problem("branch-unchecked", branches)


def _caused_by(
    code: str, causes: _Causes, stack: StackState, name: str, *, kind: str, address: str
) -> Problem:
    """Return a problem at the first of some changed arguments, which also shows the others."""
    locations = [origin for origins in causes.values() for origin in origins]
    if code in ("may-replace", "may-be-refused") and locations:
        locations.insert(0, locations[0].plain)  # its own line, rather than that of a variable
    return Problem(
        code,
        locations,
        name,
        kind=kind,
        arguments=list(causes),
        located_arguments=[_with_line(*cause) for cause in causes.items()],
        address=address,
        command=_PREVIEW_COMMANDS[stack.tool],
    )


def _with_line(name: str, origins: tuple[Origin, ...]) -> str:
    if not origins or not origins[0].line:
        return name
    return f"{name} ({origins[0].path}:{origins[0].line})"


def _unresolved_updates(transition: Transition) -> dict[str, _Causes]:
    """Return the arguments that may replace a managed cluster, under its address if protected."""
    new = transition.head.provisioned
    causes = {update.argument: update.after.origins for update in _replacing_updates(transition)}
    if new is None or not causes:
        return {}
    old = transition.base.provisioned or new
    protected = new.address if is_protected(old, new) else ""
    return {protected: causes}


def _topic_replacements(transition: Transition) -> Iterator[Problem]:
    for before, topic in topic_pairs(transition):
        yield from _topic_replacement(transition, before, topic)


def _acl_replacements(transition: Transition) -> Iterator[Problem]:
    """Yield the allowing ACLs that the tool deletes and creates again under another address."""
    addresses = {_key(acl.provisioned) for acl in transition.head.acls if acl.provisioned}
    for acl, successor in acl_pairs(transition):
        old = acl.provisioned
        new = successor.provisioned
        if old is None or new is None or _key(old) in addresses:
            continue
        if successor.permission.or_else("") != "allow":
            continue
        if _is_readdressed(transition, old, new) and not _obstacle(transition, old, new):
            code = "acl-address" if _can_move(old, new) else "acl-recreated"
            yield Problem(code, [successor.anchor], acl.name, before=old.address, after=new.address)


def _can_move(old: Provisioned, new: Provisioned) -> bool:
    """Return whether a `moved` block from one address to the other would keep the resource.

    Terraform rejects a move from an address that is still declared, to another type, or that
    shares an end with another move. It skips one to an address that the state already has.
    """
    stack = new.stack
    if stack.tool != "terraform":
        return True
    if old.stack.path != stack.path or old.type != new.type or new.address in old.stack.anchors:
        return False
    if any(old.address == source or new.address == target for source, target in stack.moves):
        return False
    gains_keys = is_within(new.address, old.address)
    return gains_keys or not any(is_within(address, old.address) for address in stack.anchors)


def _key(resource: Provisioned) -> tuple[str, str]:
    return resource.stack.path, resource.address


def _cluster_replacement(transition: Transition) -> Problem | None:
    name = transition.base.name
    new = transition.head.provisioned
    if new is None:
        return None
    old = transition.base.provisioned or new
    causes = _replacing_arguments(transition, new)
    is_readdressed = _is_readdressed(transition, old, new)
    if not is_readdressed and not _is_replaced(new, causes):
        return None

    keeps_name = name == transition.head.name and old.type != "confluent_kafka_cluster"
    origins = next(iter(causes.values()), ())
    inherited = replacements(transition).get(new.address)
    protected = inherited.protected if inherited else ""
    obstacle = "protected" if protected else _obstacle(transition, old, new, keeps_name)
    if not is_readdressed and obstacle != "retained" and missing_moves(transition):
        return _renamed_dependencies(transition, origins, is_refused=bool(obstacle))
    if obstacle:
        return Problem(obstacle, origins, name, kind="cluster", address=protected or old.address)
    if is_readdressed:
        return Problem("address", (), name, kind="cluster", before=old.address, after=new.address)
    if causes:
        return Problem("argument", origins, name, kind="cluster", arguments=list(causes))
    return Problem("planned", (), name, kind="cluster", address=new.address)


def _is_replaced(resource: Provisioned, causes: _Causes) -> bool:
    if resource.stack.prior:
        return (resource.type, resource.address) in resource.stack.replaced
    return bool(causes)


def _replacing_arguments(transition: Transition, resource: Provisioned) -> _Causes:
    """Return the arguments that certainly replace a managed cluster, with their locations."""
    certain = (update for update in _replacing_updates(transition) if not update.is_possible)
    causes = {update.argument: update.after.origins for update in certain}
    if inherited := replacements(transition).get(resource.address):
        causes[inherited.cause.name] = inherited.cause.origins
    return causes


def _replacing_updates(transition: Transition) -> list[Update]:
    return [update for update in updates(transition) if update.action == "replace"]


def _topic_replacement(transition: Transition, before: Topic, topic: Topic) -> Iterator[Problem]:
    old = before.provisioned
    new = topic.provisioned
    origins = [topic.anchor]
    if old is None or new is None:
        return
    # The rule for topics reports a replacement that fewer partitions cause.
    shrinks = before.partitions.exceeds(topic.partitions) and topic.partitions.data > 0
    if _is_readdressed(transition, old, new):
        if code := _obstacle(transition, old, new):
            yield Problem(code, origins, topic.name, kind="topic", address=old.address)
        else:
            code = "address" if _can_move(old, new) else "recreated"
            yield Problem(
                code, origins, topic.name, kind="topic", before=old.address, after=new.address
            )
    elif (new.type, new.address) in new.stack.replaced and not shrinks:
        yield Problem("planned", origins, topic.name, kind="topic", address=new.address)
    elif edits := list(triggering_edits(old, new)):
        yield _triggered_topic(topic.name, new, edits, _obstacle(transition, old, new))


def _triggered_topic(
    name: str, resource: Provisioned, edits: list[TriggeringEdit], obstacle: str
) -> Problem:
    certain = [edit for edit in edits if edit.is_certain]
    causes = {edit.name: edit.origins for edit in certain or edits}
    possible_code = "may-be-refused" if obstacle else "may-replace"
    code = (obstacle or "argument") if certain else possible_code
    return _caused_by(code, causes, resource.stack, name, kind="topic", address=resource.address)


def _is_readdressed(transition: Transition, old: Provisioned, new: Provisioned) -> bool:
    """Return whether the tool takes the new declaration for another resource."""
    stack = new_stack(transition, old)
    if stack is None or _key(old) == _key(new) or "[*]" in old.address + new.address:
        return False
    if stack.releases(old.address) or "retain" in old.guards:
        # Another stack may import it with a command.
        return stack.path == new.stack.path and without_keys(new.address) not in stack.imported
    destination = stack.destination(old.address)
    return (stack.path, destination) != (new.stack.path, new.address.removesuffix("[0]"))


def _obstacle(
    transition: Transition, old: Provisioned, new: Provisioned, keeps_name: bool = True
) -> str:
    """Return the problem code for a replacement that does not delete the resource, or ""."""
    tool = new.stack.tool
    is_readdressed = _is_readdressed(transition, old, new)
    # prevent_destroy is not in the state: it protects only while its block exists.
    has_block = not is_readdressed or without_keys(old.address) == without_keys(new.address)
    is_protected = "protect" in old.guards or "service" in old.guards
    if is_protected or (has_block and "prevent_destroy" in new.guards):
        return "protected"
    is_retained = "retain" in old.guards or new.stack.releases(old.address)
    if tool != "pulumi" and not is_readdressed:
        is_retained = "retain_replaced" in new.guards
    if keeps_name and (is_retained or tool == "cloudformation"):
        return "name-taken"
    return "retained" if is_retained else ""


@check
def managed_update(transition: Transition) -> Problems:
    """Yield the effects of updating a managed cluster in place."""
    head = transition.head
    if head.provisioned is None or head.managed is None or _cluster_replacement(transition):
        return
    in_place = [update for update in updates(transition) if update.action != "replace"]
    rejected = [update for update in in_place if _is_rejected(update)]
    if not rejected and blocking_problem(transition):
        return
    refusal = refused_configuration(transition)
    if refusal:
        yield refusal
    if refusal is None or refusal.values.get("is_possible"):
        yield from _in_place_effects(transition, head.provisioned, rejected or in_place)


def _is_rejected(update: Update) -> bool:
    return update.action in _REJECTIONS and not update.is_possible


def _in_place_effects(
    transition: Transition, resource: Provisioned, changes: list[Update]
) -> Iterator[Problem]:
    """Yield the effects of changed arguments and settings, with one problem for all restarts."""
    restart_causes = {}
    for action, argument, before, after, is_possible in changes:
        if action == "restart":
            restart_causes[argument] = after
        else:
            yield Problem(
                action, after.origins, argument, before=before, after=after, is_possible=is_possible
            )

    edited = transition.edited_configuration
    if edited and transition.keeps_revision:
        revision = resource.arguments[_REVISION]
        origins = (*_first_origins(edited), *revision.origins)
        yield Problem("revision-pinned", origins, keys=list(edited), revision=revision.data[0])
    elif not any(map(_is_rejected, changes)) and not resource.ignores(_REVISION):
        restart_causes |= edited
    if restart_causes:
        yield _restart(transition, restart_causes)


def _restart(transition: Transition, causes: Mapping[str, Value[str]]) -> Problem:
    managed = transition.head.managed
    count = len(brokers(transition.base)) if managed and managed.brokers.is_known else "all"
    return Problem("restart", _first_origins(causes), causes=list(causes), count=count)


def _first_origins(values: Mapping[str, Value[str]]) -> tuple[Origin, ...]:
    return next(iter(values.values())).origins
