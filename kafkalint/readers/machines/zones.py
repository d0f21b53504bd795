"""The zones of machines, as far as a stack shows which are the same and which differ."""

from collections.abc import Collection
from dataclasses import dataclass

from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Value
from kafkalint.interpreters.stacks.resource import Reference, Resource, Stack
from kafkalint.readers.machines import LAUNCH_TYPES
from kafkalint.readers.machines.user_data import placeholder_of

_ZONE_ARGUMENTS = ("availability_zone", "availability_zone_id", "zone")
_SUBNET_ID = regex(r"subnet-[0-9a-f]{1,17}")
"""A real ID. Masked ones such as "subnet-xxxx" may be equal without meaning the same subnet."""
_LIST_ITEM = regex(r"(?P<list>names|zone_ids)\[(?:(?P<index>\d+)|(?P<letter>[a-z]))\]")


@dataclass(frozen=True)
class Zone:
    """What identifies the zone of a machine. Machines with the same `name` share a zone.

    Attributes:
        name: The zone's name, or else the expression or the subnet that determines it.
        scale: The list or the kind of names within which other names are other zones; "" if none.
        placeholders: Those that stand for this zone in the machine's script.
    """

    name: str
    scale: str
    origins: tuple[Origin, ...]
    placeholders: frozenset[str] = frozenset()


def zone_of(machine: Resource, stack: Stack) -> Zone | None:
    """Return the zone of a machine or of its subnet; None if nothing identifies it."""
    if machine.type in LAUNCH_TYPES:
        return None  # Its group chooses the subnets.
    attachment = _attachment(machine, stack)
    subnet_id = attachment.value("subnet_id")
    subnet = _find(subnet_id, "aws_subnet", stack)
    holders = [machine, subnet] if subnet else [machine]

    candidates: list[Zone | None] = []
    placeholders = set()
    for holder in holders:
        for argument in _ZONE_ARGUMENTS:
            candidates.append(_named_zone(holder, argument))
            placeholders.add(placeholder_of(Reference(holder.address, argument)))
            if reference := _single_reference(holder.value(argument)):
                placeholders.add(placeholder_of(reference))
    candidates.append(_subnet_zone(attachment, subnet))

    zones = list(filter(None, candidates))
    if not zones:
        return None
    best = min(zones, key=lambda zone: not zone.scale)
    origins = tuple(dict.fromkeys((*best.origins, *subnet_id.origins)))
    return Zone(best.name, best.scale, origins, frozenset(placeholders))


def are_comparable(zones: Collection[Zone]) -> bool:
    """Return whether different names count as different zones.

    Fewer than three names do so in any case, because they are too few even if they differ.
    """
    scales = {zone.scale for zone in zones}
    return len({zone.name for zone in zones}) < 3 or (len(scales) == 1 and "" not in scales)


def _attachment(machine: Resource, stack: Stack) -> Resource:
    """Return the resource that has the machine's `subnet_id`: itself or its network interface."""
    for block in ("primary_network_interface", "network_interface"):
        interface_id = machine.value(block, "network_interface_id")
        if interface := _find(interface_id, "aws_network_interface", stack):
            return interface
        for arguments in machine.blocks(block)[:1]:
            if "subnet_id" in arguments.or_else({}):
                return Resource(machine.type, machine.address, machine.anchor, arguments.data)
    return machine


def _find(value: Value[object], resource_type: str, stack: Stack) -> Resource | None:
    resource = stack.find(value, resource_type)
    return None if resource is None or "[*]" in resource.address else resource


def _single_reference(value: Value[object]) -> Reference | None:
    data = value.known_part
    return data if isinstance(data, Reference) and "[*]" not in data.address else None


def _named_zone(holder: Resource, argument: str) -> Zone | None:
    value = holder.value(argument)
    data = value.known_part
    if value.is_known and isinstance(data, str | int) and data != "" and not value.sensitive:
        return Zone(str(data), argument, value.origins)
    if reference := _single_reference(value):
        item = _LIST_ITEM.fullmatch(reference.attribute)
        scale = f"{reference.address}.{item['list']} by {item.lastgroup}" if item else ""
        return Zone(str(reference), scale, value.origins)
    if expression := holder.expressions.get(argument):
        return Zone(expression, "", value.origins)
    return None


def _subnet_zone(attachment: Resource, subnet: Resource | None) -> Zone | None:
    subnet_id = attachment.value("subnet_id")
    name = attachment.expressions.get("subnet_id", "")
    if subnet is not None:
        name = subnet.address
    elif _SUBNET_ID.fullmatch(str(subnet_id.or_else(""))):
        name = str(subnet_id.data)
    return Zone(f"zone({name})", "", subnet_id.origins) if name else None
