"""What a provisioning tool does with deployed resources when their declarations change."""

from typing import NamedTuple

from kafkalint.core.values import Value, absent
from kafkalint.knowledge.resource_updates import UpdateBehaviour
from kafkalint.model import Acl, Cluster, Topic, Transition
from kafkalint.model.facts import once
from kafkalint.model.facts.nodes import is_kraft, kafka_version
from kafkalint.model.provisioning import (
    REFERENCE,
    UNRESOLVED,
    Provisioned,
    StackState,
    without_keys,
)


class Update(NamedTuple):
    """A changed argument of a cluster's resource, and one action that it causes."""

    action: str
    argument: str
    before: Value[str]
    after: Value[str]
    is_possible: bool


def new_stack(transition: Transition, deployed: Provisioned) -> StackState | None:
    """Return the new version of the stack that manages a deployed resource."""
    key = deployed.stack.tool, deployed.stack.path
    stacks = (
        stack for owner in (transition.head, *transition.others) for stack in owner.source.stacks
    )
    return next((stack for stack in stacks if (stack.tool, stack.path) == key), None)


def is_released(transition: Transition, part: Cluster | Topic | Acl) -> bool:
    """Return whether a part of the base stays deployed if its declaration is removed."""
    if (deployed := part.provisioned) is None:
        return False
    stack = new_stack(transition, deployed)
    return "retain" in deployed.guards or (stack is not None and stack.releases(deployed.address))


def is_deletion_uncertain(transition: Transition, part: Cluster | Topic) -> bool:
    """Return whether a removed part may never have existed, or may outlive its block.

    OpenTofu stores `destroy = false` in the state ("Resource Behavior" in its documentation),
    whereas Terraform reads it only from a block that remains (node_resource_plan_orphan.go).
    """
    if (deployed := part.provisioned) is None:
        return False
    stack = new_stack(transition, deployed)
    has_block = stack is not None and without_keys(deployed.address) in stack.lifecycles
    may_be_forgotten = deployed.stack.lifecycle(deployed.address).forgets and not has_block
    return deployed.is_uncertain or may_be_forgotten


@once
def updates(transition: Transition) -> tuple[Update, ...]:
    """Return the actions for the arguments of a managed cluster that change, or may change."""
    resource = transition.head.provisioned
    if resource is None:
        return ()
    by_argument: dict[str, list[Update]] = {}
    for behaviour in resource.behaviours:
        argument = behaviour.argument
        is_omitted = resource.arguments[argument].is_absent
        is_kept = is_omitted and behaviour.keeps_omitted(resource.stack.tool)
        if argument in by_argument or is_kept or resource.ignores(argument):
            continue
        actions = _matching_updates(transition, behaviour, resource.stack)
        if actions is not None:
            by_argument[argument] = actions
    return tuple(update for actions in by_argument.values() for update in actions)


def _matching_updates(
    transition: Transition, behaviour: UpdateBehaviour, stack: StackState
) -> list[Update] | None:
    """Return the actions of one row of the table, or None if the row does not apply."""
    old = _deployed_argument(transition, behaviour)
    new = _argument(transition.head, behaviour)
    before = old.map(_joined)
    after = new.map(_joined)
    argument = behaviour.argument
    actions = behaviour.actions.split()
    if old.is_known and new.is_known and _differ(old.data, new.data, stack):
        if not behaviour.matches(stack.tool, before.data, after.data):
            return None
        return [
            Update(action, argument, before, after, behaviour.is_possible) for action in actions
        ]

    if transition.base.running or not _may_differ(old, new):
        return None
    may_harm = not _is_unresolved(old) and behaviour.may_harm(stack.tool, before.or_else(""))
    if behaviour.is_immutable or may_harm:
        return [Update(actions[0], argument, before, after, is_possible=True)]
    return None


def _deployed_argument(
    transition: Transition, behaviour: UpdateBehaviour
) -> Value[tuple[str, ...]]:
    value = _argument(transition.base, behaviour)
    if behaviour.field == "release" and transition.base.running and not value.is_known:
        return _running_release(transition)
    return value


def _running_release(transition: Transition) -> Value[tuple[str, ...]]:
    """Return the brokers' release if its minor version changes; they reveal no patch version."""
    before = kafka_version(transition.base)
    after = kafka_version(transition.head)
    if not after.is_known or before.or_else(None) == after.data:
        return absent()
    uses_kraft = any(is_kraft(node).or_else(False) for node in transition.base.nodes)
    return before.map(lambda minor: (f"{minor}.x.kraft" if uses_kraft else f"{minor}.x",))


def _argument(cluster: Cluster, behaviour: UpdateBehaviour) -> Value[tuple[str, ...]]:
    if behaviour.field and cluster.managed:
        fields = vars(cluster.managed) | cluster.managed.authentication
        value: Value[object] = fields.get(behaviour.field, absent())
        return value.map(lambda data: (str(data).lower() if isinstance(data, bool) else str(data),))
    if cluster.provisioned is None or behaviour.argument not in cluster.provisioned.arguments:
        return absent()
    value = cluster.provisioned.arguments[behaviour.argument]
    return (
        Value((behaviour.default,), value.origins)
        if value.is_absent and behaviour.default
        else value
    )


def _joined(items: tuple[str, ...]) -> str:
    return ", ".join(item.removeprefix(REFERENCE) for item in items)


def _may_differ(old: Value[tuple[str, ...]], new: Value[tuple[str, ...]]) -> bool:
    """Return whether a resolved value becomes unresolved, or the reverse."""
    if old.is_absent or new.is_absent:
        return False
    return _is_unresolved(old) != _is_unresolved(new)


def _is_unresolved(value: Value[tuple[str, ...]]) -> bool:
    return value.is_unknown or UNRESOLVED in value.or_else(())


def _differ(old: tuple[str, ...], new: tuple[str, ...], stack: StackState) -> bool:
    """Return whether two sets differ, even if a reference resolves to a literal of the other."""
    if UNRESOLVED in (*old, *new) or old == new:
        return len(old) != len(new)
    before = {_after_moves(item, stack) for item in old}
    after = {_after_moves(item, stack) for item in new}
    if len(before) != len(after):
        return True
    changed = (before ^ after) - {"none"}
    has_references = any(item.startswith(REFERENCE) for item in changed)
    has_literals = any(not item.startswith(REFERENCE) for item in changed)
    return has_references != has_literals


def _after_moves(item: str, stack: StackState) -> str:
    """Return a reference with the address to which the stack moves it; a literal as it is."""
    if not item.startswith(REFERENCE):
        return item
    return REFERENCE + stack.destination(item.removeprefix(REFERENCE))
