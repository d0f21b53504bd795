"""Compares the Kubernetes objects and the resources of a stack that are around a cluster."""

import math
from collections.abc import Iterator, Mapping
from functools import lru_cache
from typing import NamedTuple

from kafkalint.checks.changes.keys import (
    Difference,
    Fields,
    changed_keys,
    difference_of,
    texts_of,
    without_indexes,
)
from kafkalint.checks.changes.operations import KeyEdit, is_narrow_grant
from kafkalint.checks.changes.related_objects import related_objects
from kafkalint.checks.changes.related_resources import related_resources
from kafkalint.checks.changes.transitions import adds_nodes, chart_values
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Value, all_origins, known
from kafkalint.knowledge.safe_operations import is_in_group, operations_of
from kafkalint.knowledge.version_boundaries import VersionRange
from kafkalint.model import Cluster, Transition
from kafkalint.model.facts.nodes import shown_broker_count
from kafkalint.model.facts.orchestrators import namespaces_of
from kafkalint.model.fingerprint import Block
from kafkalint.model.provisioning import StackState, is_ignored, without_keys
from kafkalint.syntax.scalar import whole_number

META_ARGUMENTS = frozenset(
    "count for_each enabled module prevent_destroy protect retain retain_replaced".split()
)
"""The fields of a block that the tool handles itself, and does not pass to the provider."""
_ANY_RESOURCE = "any_resource"
"""A type to which only the operations for all resources apply."""
_STATEMENT = regex(r"(?i)(?:.*\.)?statement(?:\.\d++)?(?=\.)")
_UNMOVED = StackState()


class _Revisions(NamedTuple):
    """The blocks of the base and of the head, by their label or their address in the head."""

    before: Mapping[str, Block]
    after: Mapping[str, Block]


def changed_objects(transition: Transition) -> Iterator[Difference]:
    """Yield the edits of the Kubernetes objects around a cluster, and of its GitOps owners."""
    namespaces = namespaces_of(transition.base) | namespaces_of(transition.head)
    old = related_objects(transition.base, namespaces)
    new = related_objects(transition.head, namespaces)
    base = transition.base.source.inventory
    head = transition.head.source.inventory
    owners = {f"{owner.kind} {owner.name}" for owner in base.owners ^ head.owners}
    evaluated = [*_evaluated_origins(transition.base), *_evaluated_origins(transition.head)]
    blocks = _Revisions(old.blocks, new.blocks)
    for label in sorted((old.around | new.around) - owners):
        if label in old.blocks and label in new.blocks:
            differences = _changed_object(old.blocks[label], new.blocks[label], evaluated)
            yield from (difference._replace(owner=label) for difference in differences)
        else:
            yield from _added_or_removed(transition, blocks, label)

    pruned = base.pruned_by(head)  # These have an effect of their own.
    for label in sorted(owner.label for owner in base.owners - head.owners - pruned):
        yield Difference(label, "removed")
    for label in sorted(owner.label for owner in head.owners - base.owners):
        yield Difference(label, "added")


def _changed_object(old: Block, new: Block, evaluated: list[Origin]) -> list[Difference]:
    if is_in_group(new.kind, "observing"):
        return []
    differences = changed_keys(new.kind, old.fields, new.fields)
    if new.kind != "ConfigMap":
        return differences
    entries = {**old.fields, **new.fields}
    compared = {path for path, value in entries.items() if _supplies_any(value, evaluated)}
    return [difference for difference in differences if difference.name not in compared]


def _evaluated_origins(cluster: Cluster) -> Iterator[Origin]:
    """Yield the locations of the values that are compared with the nodes."""
    yield from all_origins(chart_values(cluster).values())
    for node in cluster.nodes:
        variables = node.container.variables if node.container else ()
        yield from all_origins([node.jaas, *node.settings.values()])
        yield from all_origins(variable.value for variable in variables)


def _supplies_any(entry: Value[str], origins: list[Origin]) -> bool:
    """Return whether the text of an entry of a ConfigMap has one of the locations."""
    start = entry.origins[0]
    lines = range(start.line, start.line + entry.or_else("").count("\n") + 1)
    return any(origin.path == start.path and origin.line in lines for origin in origins)


def changed_resources(transition: Transition) -> Iterator[Difference]:
    """Yield the edits of the resources around a cluster, in each stack that both revisions have."""
    successors = {stack.id: stack for stack in transition.head.source.stacks}
    for old in transition.base.source.stacks:
        if old.id in successors:
            yield from _changed_stack(transition, old, successors[old.id])


def _changed_stack(
    transition: Transition, old: StackState, new: StackState
) -> Iterator[Difference]:
    blocks = paired_blocks(old, new)
    around = related_resources(transition.base, blocks.before, new.destination)
    around |= related_resources(transition.head, blocks.after, _UNMOVED.destination)
    compared = set(map(new.destination, _infrastructure(transition.base)))
    compared.update(map(_UNMOVED.destination, _infrastructure(transition.head)))

    yield from _changed_providers(old, new, around | compared)
    for address in sorted(around | compared):
        before = blocks.before.get(address)
        after = blocks.after.get(address)
        if before and after:
            for difference in _changed_resource(before, after, address in compared):
                yield difference._replace(name=f"{without_keys(address)}.{difference.name}")
            continue
        is_deleted = before is not None and not new.releases(address)
        # If the cluster needs an added resource, one of its own arguments changes too.
        is_added = after is not None and address not in compared
        if is_deleted or is_added:
            yield from _added_or_removed(transition, blocks, address)


def _changed_providers(
    old: StackState, new: StackState, addresses: set[str]
) -> Iterator[Difference]:
    """Yield the providers of some resources that may get another major or an earlier version."""
    types = {without_keys(address).split(".")[-2:][0] for address in addresses}
    for name in sorted({resource_type.partition("_")[0] for resource_type in types}):
        before = old.required_providers.get(name, ())
        after = new.required_providers.get(name, ())
        # A lock file that only one revision has may be untracked.
        if name in old.locked_providers and name in new.locked_providers:
            before += (old.locked_providers[name],)
            after += (new.locked_providers[name],)
        edit = KeyEdit("provider", "version", texts_of(*before), texts_of(*after))
        deployed = VersionRange.parse(",".join(edit.before))
        planned = VersionRange.parse(",".join(edit.after))
        if deployed.majors != planned.majors or planned.newest < deployed.oldest:
            yield difference_of(edit, before, after)._replace(owner=f"provider {name}")


@lru_cache(maxsize=1)  # Each topic of a stack may ask for them.
def paired_blocks(old: StackState, new: StackState) -> _Revisions:
    """Return the blocks of two revisions of a stack, without a final `[0]` in their addresses."""
    return _Revisions(_after_moves(old.blocks(), new), _after_moves(new.blocks(), _UNMOVED))


def _after_moves(blocks: Mapping[str, Block], successor: StackState) -> dict[str, Block]:
    destination = successor.destination
    return {destination(key): block.after_moves(destination) for key, block in blocks.items()}


def _infrastructure(cluster: Cluster) -> list[str]:
    """Return the addresses of the resources whose arguments `arguments` compares."""
    infrastructure = cluster.source.infrastructure
    return list(infrastructure.resources) if infrastructure else []


def _changed_resource(old: Block, new: Block, has_compared_arguments: bool) -> list[Difference]:
    if is_in_group(new.kind, "observing"):
        return []
    skipped = ("all",) if has_compared_arguments else new.ignored
    # Other rules do not see the instances of such a block, so they decide nothing.
    is_hidden = (old.is_repeated or new.is_repeated) and is_in_group(new.kind, "decided")
    kind = _ANY_RESOURCE if is_hidden else new.kind
    before = _without_arguments(old, skipped)
    after = _without_arguments(new, skipped)
    return changed_keys(kind, before, after) or list(_wide_statements(kind, before, after))


def _wide_statements(kind: str, before: Fields, after: Fields) -> Iterator[Difference]:
    """Yield the edited IAM statements that are not narrow, such as a denial with a new action."""
    deployed = [_grants(statement) for statement in _statements(before).values()]
    for path, statement in _statements(after).items():
        if _grants(statement) not in deployed and not _is_narrow(kind, statement):
            yield Difference(without_indexes(path), "changed", all_origins(statement.values()))


def _statements(fields: Fields) -> dict[str, dict[str, Value[str]]]:
    statements: dict[str, dict[str, Value[str]]] = {}
    for path, value in fields.items():
        if statement := _STATEMENT.match(path):
            statements.setdefault(statement[0], {})[path] = value
    return statements


def _grants(statement: Fields) -> set[tuple[str, str]]:
    paths = (path for path in statement if not path.lower().endswith(".sid"))
    return {(without_indexes(path), statement[path].data) for path in paths}


def _without_arguments(block: Block, arguments: tuple[str, ...]) -> Fields:
    """Return the fields of a block outside some arguments, or outside "all" of them."""
    fields = {}
    for path, value in block.fields.items():
        key = without_indexes(path)
        if not is_ignored(key, arguments) or key.partition(".")[0] in META_ARGUMENTS:
            fields[path] = value
    return fields


def _added_or_removed(transition: Transition, blocks: _Revisions, key: str) -> Iterator[Difference]:
    block = blocks.after.get(key) or blocks.before[key]
    name = without_keys(key)
    if block.is_data_source or is_in_group(block.kind, "observing"):
        return
    if key in blocks.before:
        if block.is_repeated or not is_in_group(block.kind, "decided"):
            yield Difference(name, "removed", (block.anchor,))
    elif block.is_repeated and name in map(without_keys, blocks.before):
        yield Difference(name, "changed", (block.anchor,))  # Its instances are no longer known.
    elif not _is_safe_to_add(transition, block, blocks.after):
        replaced = map(without_keys, blocks.before.keys() - blocks.after.keys())
        if name not in replaced:  # Otherwise its removal is listed.
            yield Difference(name, "added", (block.anchor,))


def _is_safe_to_add(transition: Transition, block: Block, blocks: Mapping[str, Block]) -> bool:
    if is_in_group(block.kind, "decided"):
        return True
    if adds_nodes(transition) and is_in_group(block.kind, "per-node"):
        return True
    if block.kind == "PodDisruptionBudget" and not _may_spare_broker(block, transition.head):
        return False
    used = (blocks[address] for address in block.uses & blocks.keys())
    policies = [other for other in used if other.is_policy]
    is_narrow = all(_is_narrow(item.kind, item.fields) for item in (block, *policies))
    return is_narrow and is_in_group(block.kind, "addable")


def _may_spare_broker(budget: Block, cluster: Cluster) -> bool:
    """Return whether `minAvailable` is not set, or known to be less than all brokers."""
    minimum = budget.fields.get("minAvailable", known("0")).or_else("")
    number = whole_number(minimum.removesuffix("%"))
    if number is None:
        return False
    total = shown_broker_count(cluster).or_else(0)
    needed = math.ceil(number * total / 100) if minimum.endswith("%") else number
    return number == 0 or needed < total


def _is_narrow(kind: str, fields: Fields) -> bool:
    for indexed_path, value in fields.items():
        path = without_indexes(indexed_path)
        is_negated = _STATEMENT.match(path) and "except" in operations_of(kind, path)
        if is_negated or not is_narrow_grant(kind, path, value.data):
            return False
    return True
