"""Finds the renamed resources that are the only reason to replace a cluster or its machines."""

from collections.abc import Iterator, Mapping
from dataclasses import replace

from kafkalint.checks.changes.arguments import (
    Versions,
    changed_arguments,
    comparable,
    kept_resources,
)
from kafkalint.checks.changes.provisioning import updates
from kafkalint.checks.changes.replacing_inputs import LOOKUP_TYPES
from kafkalint.model import Transition
from kafkalint.model.facts import once
from kafkalint.model.provisioning import (
    TRIGGERS,
    Infrastructure,
    Provisioned,
    StackState,
    is_within,
)


@once
def missing_moves(transition: Transition) -> Mapping[str, str]:
    """Return former and new addresses, if moving those resources prevents every replacement."""
    base = transition.base.source.infrastructure
    head = transition.head.source.infrastructure
    if base is None or head is None or head.stack.prior:
        return {}
    causes = list(_replacing_changes(transition))
    if not causes:
        return {}
    moves = _renames(base, head)
    stack = _with_moves(head.stack, moves)
    is_prevented = all(_is_unchanged(versions, path, stack) for versions, path in causes)
    return moves if is_prevented else {}


def _replacing_changes(transition: Transition) -> Iterator[tuple[Versions, str]]:
    """Yield the resource and the path of each argument that certainly replaces it."""
    kept = kept_resources(transition)
    for change in changed_arguments(transition):
        if change.action == "replace":
            yield kept[change.address], change.path

    managed = transition.head.provisioned
    versions = kept.get(managed.address) if managed else None
    if versions is None:
        return
    for update in updates(transition):
        if update.action == "replace" and not update.is_possible:
            paths = (path for path in versions.paths if is_within(path, update.argument))
            yield from ((versions, path) for path in paths)


def _renames(base: Infrastructure, head: Infrastructure) -> dict[str, str]:
    """Pair each deleted resource with a created one that it could become without a replacement."""
    deleted = [old for old in base.resources.values() if head.deletes(old)]
    existing = {head.stack.destination(address) for address in base.addresses}
    created = [
        new
        for new in head.resources.values()
        if new.type not in LOOKUP_TYPES and new.address.removesuffix("[0]") not in existing
    ]
    moves: dict[str, str] = {}
    # A renamed subnet equals its former version only after the move of its renamed network.
    while pair := _first_match(deleted, created, _with_moves(head.stack, moves)):
        moves[pair.old.address] = pair.new.address
        deleted.remove(pair.old)
        created.remove(pair.new)
    return moves


def _first_match(
    deleted: list[Provisioned], created: list[Provisioned], stack: StackState
) -> Versions | None:
    pairs = (Versions(old, new) for old in deleted for new in created if old.type == new.type)
    return next((pair for pair in pairs if _can_move(pair, stack)), None)


def _can_move(versions: Versions, stack: StackState) -> bool:
    """Return whether no replacing argument differs. For an unlisted type, each one counts."""
    is_listed = bool(versions.new.behaviours)
    for path in versions.paths:
        row = versions.new.behaviour(path)
        may_replace = row.is_immutable if row else not is_listed
        if may_replace and not _is_unchanged(versions, path, stack):
            return False
    return True


def _is_unchanged(versions: Versions, path: str, stack: StackState) -> bool:
    if path == TRIGGERS:
        return False
    old, new = versions
    row = new.behaviour(path)
    return comparable(old, path, row, stack) == comparable(new, path, row, stack)


def _with_moves(stack: StackState, moves: Mapping[str, str]) -> StackState:
    return replace(stack, moves=(*stack.moves, *moves.items()))
