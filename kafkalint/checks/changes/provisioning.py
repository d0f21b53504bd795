"""What a provisioning tool does with deployed resources when their declarations change."""

from __future__ import annotations

from typing import NamedTuple

from kafkalint.core.values import Value, absent
from kafkalint.knowledge.resource_updates import UpdateBehaviour, update_behaviours
from kafkalint.model import Acl, Cluster, Topic, Transition
from kafkalint.model.cluster import REFERENCE, UNRESOLVED, Provisioned, StackState
from kafkalint.model.facts import once
from kafkalint.model.facts.nodes import is_kraft, kafka_version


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


@once
def updates(transition: Transition) -> tuple[Update, ...]:
    """Return the actions for the arguments of a managed cluster that change, or may change."""
    resource = transition.head.provisioned
    if resource is None:
        return ()
    by_argument: dict[str, list[Update]] = {}
    for row in update_behaviours(resource.type):
        if row.argument in by_argument or resource.ignores(row.argument):
            continue
        old = _argument(transition.base, row)
        new = _argument(transition.head, row)
        if row.field == "release" and transition.base.running and not old.is_known:
            old = _running_release(transition)
        before = old.map(_joined)
        after = new.map(_joined)
        if old.is_known and new.is_known and _differ(old.data, new.data, resource.stack):
            if row.matches(resource.stack.tool, before.data, after.data):
                by_argument[row.argument] = [
                    Update(action, row.argument, before, after, row.is_possible)
                    for action in row.actions.split()
                ]
        elif not transition.base.running and _may_differ(old, new):
            was_resolved = old.is_known and UNRESOLVED not in old.data
            if row.is_immutable or (
                was_resolved and row.may_harm(resource.stack.tool, before.data)
            ):
                action = row.actions.split()[0]
                by_argument[row.argument] = [Update(action, row.argument, before, after, True)]
    return tuple(update for group in by_argument.values() for update in group)


def _running_release(transition: Transition) -> Value[tuple[str, ...]]:
    """Return the brokers' release if its minor version changes; they reveal no patch version."""
    before = kafka_version(transition.base)
    after = kafka_version(transition.head)
    if not after.is_known or before.data == after.data:
        return absent()
    uses_kraft = any(is_kraft(node).or_else(False) for node in transition.base.nodes)
    return before.map(lambda minor: (f"{minor}.x.kraft" if uses_kraft else f"{minor}.x",))


def _argument(cluster: Cluster, row: UpdateBehaviour) -> Value[tuple[str, ...]]:
    if row.field and cluster.managed:
        fields = vars(cluster.managed) | cluster.managed.authentication
        value: Value[object] = fields.get(row.field, absent())
        return value.map(lambda data: (str(data).lower() if isinstance(data, bool) else str(data),))
    if cluster.provisioned is None or row.argument not in cluster.provisioned.arguments:
        return absent()
    value = cluster.provisioned.arguments[row.argument]
    return Value((row.default,), value.origins) if value.is_absent and row.default else value


def _joined(items: tuple[str, ...]) -> str:
    return ", ".join(item.removeprefix(REFERENCE) for item in items)


def _may_differ(old: Value[tuple[str, ...]], new: Value[tuple[str, ...]]) -> bool:
    """Return whether a resolved value becomes unresolved, or the reverse."""
    was, will = (value.is_unknown or UNRESOLVED in value.or_else(()) for value in (old, new))
    return was != will and not (old.is_absent or new.is_absent)


def _differ(old: tuple[str, ...], new: tuple[str, ...], stack: StackState) -> bool:
    """Return whether two sets differ, even if a reference resolves to a literal of the other."""
    if UNRESOLVED in (*old, *new) or old == new:
        return len(old) != len(new)
    before, after = (
        {
            REFERENCE + stack.destination(item.removeprefix(REFERENCE))
            if item.startswith(REFERENCE)
            else item
            for item in items
        }
        for items in (old, new)
    )
    kinds = {item.startswith(REFERENCE) for item in before ^ after if item != "none"}
    return len(before) != len(after) or len(kinds) == 1
