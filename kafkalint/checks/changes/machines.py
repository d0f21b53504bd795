"""Checks of what a change does to the machines of a stack, and to their volumes."""

from collections.abc import Iterator

from kafkalint.checks import Problem
from kafkalint.checks.changes.arguments import Replacement, is_protected, replacements
from kafkalint.checks.changes.renames import missing_moves
from kafkalint.core.comparison import differs
from kafkalint.core.values import Origin
from kafkalint.model import Transition
from kafkalint.model.nodes import Machine
from kafkalint.model.provisioning import Infrastructure, without_keys

_PLACEMENT = ("availability_zone", "subnet_id", "zone")


def lost_disks(transition: Transition) -> list[Problem]:
    """Return the machines and volumes that their stack deletes, or replaces by empty ones."""
    base = transition.base.source.infrastructure
    head = transition.head.source.infrastructure
    if base is None or head is None:
        return []
    problems = [*_lost_machines(transition, base, head), *_lost_volumes(transition, base, head)]
    refusals = [problem for problem in problems if problem.code == "protected"]
    # Only Terraform refuses the whole plan.
    return refusals if refusals and head.stack.tool == "terraform" else problems


def _lost_machines(
    transition: Transition, base: Infrastructure, head: Infrastructure
) -> Iterator[Problem]:
    stack = head.stack
    successors = {new.address.removesuffix("[0]"): new for new in transition.head.machines}
    is_counted = not any(node.replicas.is_unknown for node in transition.head.nodes)
    for node in transition.base.nodes:
        old = node.machine
        if old is None or stack.releases(old.address):
            continue
        if new := successors.get(stack.destination(old.address)):
            yield from _replaced_machine(transition, old, new, head)
        elif is_counted and not node.replicas.is_unknown and not _has_moved(old, transition):
            origins = (transition.former_location(transition.base),)
            code = "machine-detached" if old.keeps_disk else "machine-removed"
            if _cannot_be_deleted(old.address, base, head):
                code = "protected"
            yield Problem(code, origins, name=old.address, is_possible=old.has_separate_volume)


def _cannot_be_deleted(address: str, base: Infrastructure, head: Infrastructure) -> bool:
    """Return whether the block of a removed instance remains, and protects it."""
    block = without_keys(head.stack.destination(address))
    siblings = [new for new in head.resources.values() if without_keys(new.address) == block]
    return any(is_protected(base.resources[address], sibling) for sibling in siblings)


def _replaced_machine(
    transition: Transition, old: Machine, new: Machine, head: Infrastructure
) -> Iterator[Problem]:
    is_possible = old.has_separate_volume
    if head.stack.prior:
        if (new.type, new.address) in head.stack.replaced:
            yield Problem("machine-replaced", (), name=old.address, is_possible=is_possible)
        return

    resource = head.resources[new.address]
    replacement = replacements(transition).get(new.address)
    # Without a common scale, another name may be the same zone, such as that of a moved subnet.
    is_comparable = bool(old.zone_scale) and old.zone_scale == new.zone_scale
    is_ignored = any(map(resource.ignores, _PLACEMENT))
    is_moved = is_comparable and differs(old.zone, new.zone) and not is_ignored
    if replacement:
        yield from _replaced(transition, new.address, replacement, is_possible)
    elif is_moved and "prevent_destroy" in resource.guards:
        yield _refusal(new.address, new.zone.origins)
    elif is_moved:
        yield Problem(
            "machine-moved",
            new.zone.origins,
            name=old.address,
            before=old.zone.data,
            after=new.zone.data,
            is_possible=is_possible,
        )


def _replaced(
    transition: Transition, address: str, replacement: Replacement, is_possible: bool
) -> Iterator[Problem]:
    if missing_moves(transition):
        return  # The rule for replaced resources reports the new addresses.
    cause = replacement.cause
    if replacement.protected:
        yield _refusal(replacement.protected, cause.origins)
        return
    yield Problem(
        "argument-replaces",
        cause.origins,
        name=without_keys(address),
        argument=cause.name,
        is_possible=is_possible,
    )


def _refusal(address: str, origins: tuple[Origin, ...]) -> Problem:
    return Problem("protected", origins, name=without_keys(address))


def _lost_volumes(
    transition: Transition, base: Infrastructure, head: Infrastructure
) -> Iterator[Problem]:
    stack = head.stack
    for address in (volume for old in transition.base.machines for volume in old.volumes):
        old = base.resources[address]
        new = head.successor(address)
        if new and (replacement := replacements(transition).get(new.address)):
            yield from _replaced(transition, new.address, replacement, is_possible=False)
        elif (old.type, address) in stack.replaced:
            yield Problem("volume-deleted", name=address)
        elif head.deletes(old):
            code = "protected" if _cannot_be_deleted(address, base, head) else "volume-deleted"
            yield Problem(code, name=address)


def _has_moved(machine: Machine, transition: Transition) -> bool:
    """Return whether the machine now belongs to another cluster of its stack."""
    for other in transition.others:
        addresses = {member.address for member in other.machines}
        if other.source.stacks == transition.head.source.stacks and machine.address in addresses:
            return True
    return False
