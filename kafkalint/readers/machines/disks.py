"""The disks of a machine that can outlive it."""

from collections.abc import Iterator
from dataclasses import replace
from typing import NamedTuple

from kafkalint.core.values import Value
from kafkalint.interpreters.stacks.resource import Resource, Stack
from kafkalint.interpreters.stacks.typed_arguments import boolean, refers_to

_VOLUME_TYPES = ("aws_ebs_volume", "azurerm_managed_disk", "google_compute_disk")
_ATTACHMENTS = {
    "aws_volume_attachment": ("instance_id", "volume_id"),
    "azurerm_virtual_machine_data_disk_attachment": ("virtual_machine_id", "managed_disk_id"),
    "google_compute_attached_disk": ("instance", "disk"),
}
"""The arguments for the machine and the volume, by the type of the resource that joins them."""
_VOLUME_ARGUMENTS = (("attached_disk", "source"), ("volumes", "volume_id"))
_DELETION_SWITCHES = (
    ("root_block_device", "delete_on_termination"),
    ("ebs_block_device", "delete_on_termination"),
    ("ebs_block_device", "ebs", "delete_on_termination"),  # CloudFormation
    ("boot_disk", "auto_delete"),
)


class Disks(NamedTuple):
    """The fields of the same names in `Machine`."""

    has_separate_volume: bool
    volumes: tuple[str, ...]
    attachments: tuple[str, ...]
    keeps_disk: bool


def disks_of(machine: Resource, stack: Stack) -> Disks:
    """Return what a stack shows of a machine's disks."""
    names = [name for path in _VOLUME_ARGUMENTS for name in _in_each_block(machine, *path)]
    attachments = []
    for attachment in stack.of_type(*_ATTACHMENTS):
        owner, name = map(attachment.value, _ATTACHMENTS[attachment.type])
        if refers_to(owner, machine):
            attachments.append(attachment.address)
            names.append(name)
        elif owner.is_unknown:  # Its volume may belong to another machine.
            attachments.append(attachment.address)

    volumes = (stack.find(name, *_VOLUME_TYPES) for name in names)
    switches = (value for path in _DELETION_SWITCHES for value in _in_each_block(machine, *path))
    return Disks(
        has_separate_volume=bool(names or attachments),
        volumes=tuple(volume.address for volume in volumes if volume),
        attachments=tuple(attachments),
        keeps_disk=any(boolean(switch).is_false for switch in switches),
    )


def _in_each_block(machine: Resource, block_name: str, *path: str) -> Iterator[Value[object]]:
    for block in machine.blocks(block_name):
        yield replace(machine, arguments=block.data).value(*path) if block.is_known else block
