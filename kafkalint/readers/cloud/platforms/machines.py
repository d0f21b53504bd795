"""Cloud machines that run self-managed Kafka.

The brokers are configured elsewhere, so a resource without any property of `Machine` is skipped.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import Any

from kafkalint.core.package_data import json_table
from kafkalint.core.regex import regex
from kafkalint.core.values import Provenance, Value, absent, known
from kafkalint.knowledge import hardware
from kafkalint.model import UNSEEN_BROKERS, Cluster, Machine
from kafkalint.readers.cloud.platforms import _firewalls, _kafka
from kafkalint.readers.cloud.platforms.msk import network
from kafkalint.readers.cloud.resource import Resource, Stack, walk_values
from kafkalint.readers.cloud.typed_arguments import integer, items, name, refers_to, text

_GROUP = "aws_security_group"
_KNOWN = json_table("cloud", "machines.json")
_MACHINES, _POOLS = frozenset(_KNOWN["machines"]), frozenset(_KNOWN["pools"])
_SCALING = ("aws_autoscaling_policy", "aws_autoscaling_schedule")
TYPES = frozenset({*_MACHINES, *_POOLS, *_SCALING, _GROUP, *_firewalls.TYPES})
_BROKERS = regex(
    r"(?i)kafka(?:[_-]?(?:brokers?|nodes?|servers?|cluster|machines?|instances?|pool|workers?))?\d*"
    r"(?:[_-]?(?:sg|nsg|security[_-]?group|firewall|launch[_-]?template|instance|vm|asg|data|disks?"
    r"|volumes?|ebs|storage|logs?))?"
)
_SPOT_VALUES = {
    **dict.fromkeys(("capacity_type", "market_type", "provisioning_model", "priority"), "spot"),
    **dict.fromkeys(("spot", "preemptible"), "true"),
    "on_demand_percentage_above_base_capacity": "0",
}
_SPOT_ARGUMENTS = ("spot_price", "spot_type")
_DELETE_ON_TERMINATION = "delete_on_termination"
_DISKS = ("ebs_block_device", "block_device_mappings")
"""The disk blocks of an instance, and of a launch template or CloudFormation."""
_SIZES = ("volume_size", "size", "disk_size_gb")
_ZONE_ARGUMENTS = ("availability_zone", "zone", "subnet_id")


def clusters(stack: Stack) -> Iterable[Cluster]:
    """Yield one cluster for the machines and firewalls that are named after Kafka."""
    if next(stack.of_type("aws_msk_cluster", "aws_msk_serverless_cluster"), None):
        return
    broker_resources = [resource for resource in stack.of_type(*TYPES) if _is_brokers(resource)]
    broker_resources += _scaling(stack, broker_resources) or _pools_of_release(
        stack, broker_resources
    )
    machines = tuple(
        Machine(resource.address, resource.anchor, role="host", **properties)
        for resource in broker_resources
        if (properties := _properties(resource, broker_resources))
    )
    groups = [resource for resource in broker_resources if resource.type == _GROUP]
    firewalls = [resource for resource in broker_resources if resource.type in _firewalls.TYPES]
    ingress = (
        *network.security_group_ingress(stack, groups, known(True)),
        *_firewalls.ingress(firewalls),
    )
    if machines or ingress:
        named = _kafka.external_cluster_fields(
            stack, "the machines of Kafka", "machines", broker_resources
        )
        yield Cluster(
            **{**named, "unknown_nodes_reason": UNSEEN_BROKERS},
            related_services=machines,
            ingress=ingress,
        )


def _is_brokers(machine: Resource) -> bool:
    """Return whether the resource's name indicates Kafka brokers rather than clients."""
    keys = ("name", "name_prefix", "node_group_name")
    written = (text(machine.value(key)).or_else("") for key in keys)
    names = (machine.address.rpartition(".")[2].partition("[")[0], *written)
    return any(_BROKERS.fullmatch(str(name).rstrip("-_")) for name in names)


def _scaling(stack: Stack, broker_resources: Iterable[Resource]) -> list[Resource]:
    """Return the scaling policies and schedules of the brokers' Auto Scaling groups."""
    return [
        policy
        for policy in stack.of_type(*_SCALING)
        if any(
            refers_to(policy.value("autoscaling_group_name"), group) for group in broker_resources
        )
    ]


def _pools_of_release(stack: Stack, broker_resources: Iterable[Resource]) -> list[Resource]:
    """Return the node pools of a Kafka Helm release if none is dedicated and all have risks."""
    pools = list(stack.of_type(*_POOLS))
    has_kafka = any(_is_brokers(release) for release in stack.of_type("helm_release"))
    is_alike = all(_properties(pool, pools).keys() - {"burstable_type"} for pool in pools)
    return (
        pools
        if has_kafka and is_alike and not _POOLS & {resource.type for resource in broker_resources}
        else []
    )


def _properties(machine: Resource, others: Iterable[Resource]) -> dict[str, Any]:
    """Return the fields of `Machine` that the resource sets, each from its first argument."""
    if machine.type in _SCALING:
        return {"scaled_group": name(machine.value("autoscaling_group_name"))}
    if machine.type not in _MACHINES | _POOLS:
        return {}
    return dict(reversed([*_explicit_properties(machine), *_derived_properties(machine, others)]))


def _explicit_properties(machine: Resource) -> Iterator[tuple[str, Value[Any]]]:
    for key, argument, gigabytes in _arguments(machine):
        if key in _SPOT_ARGUMENTS or _SPOT_VALUES.get(key) == argument.data.lower():
            yield "is_spot", known(True, *argument.origins)
        elif key == "min_healthy_percentage":
            yield key, integer(argument)
        elif key == "user_data_replace_on_change" and argument.data == "true":
            yield "replaced_on_user_data", known(True, *argument.origins)
        elif kind := hardware.burst(argument.data, gigabytes * 1000**3):
            yield "burstable_type", known(kind, *(argument.origins or (machine.anchor,)))


def _arguments(machine: Resource) -> Iterator[tuple[str, Value[str], int]]:
    """Yield each text argument at any depth, with the disk size in its block in gigabytes."""
    system = {id(block.data) for block in machine.blocks("root_block_device")}
    for held in walk_values(known(machine.arguments, machine.anchor)):
        if isinstance(held.data, dict) and id(held.data) not in system:
            sizes = (integer(held.data[key]).or_else(0) for key in _SIZES if key in held.data)
            size = next(sizes, 0) or 0
            for key, argument in held.data.items():
                texts = map(text, items(argument) or ())
                yield from ((key, value, size) for value in texts if value.is_known and value.data)


def _derived_properties(
    machine: Resource, others: Iterable[Resource]
) -> Iterator[tuple[str, Value[Any]]]:
    for disk in (disk for kind in _DISKS for disk in machine.blocks(kind)):
        if deleted := _is_deleted(machine, disk):
            yield "deletes_data_disk", deleted
    image, ignored = machine.value("ami"), machine.ignored_changes or ""
    is_ignored = machine.type != "aws_instance" or "ami" in ignored or "all" in ignored
    if image.is_unknown and "data.aws_ami." in image.reason and not is_ignored:
        yield "follows_latest_image", known(True, *image.origins)
    zones = [_zone(other) for other in others if other.type == machine.type]
    if len(zones) > 2 and all(zone.is_known and zone.data == zones[0].data for zone in zones):
        yield "common_zone", zones[0]


def _zone(machine: Resource) -> Value[str]:
    """Return the zone of a machine, or its subnet; absent where neither is written."""
    places = (name(machine.value(key)) for key in _ZONE_ARGUMENTS)
    return next((place for place in places if not place.is_absent), absent())


def _is_deleted(machine: Resource, disk: Value[dict[str, Value[Any]]]) -> Value[bool] | None:
    """Return True if AWS deletes a data disk together with its machine, otherwise None.

    Terraform's provider does so with those of an instance unless configured otherwise.
    """
    block: Any = disk.data if disk.is_known else {}
    inner = block.get("ebs")
    if inner is not None:
        held = inner.data[0] if inner.is_known and inner.data else None
        block = held.data if held is not None and held.is_known else {}
    written = block.get(_DELETE_ON_TERMINATION)
    is_of_instance = machine.type == "aws_instance" and inner is None
    if written is None and is_of_instance and disk.is_known:
        reason = "Terraform defaults to delete_on_termination=true"
        return Value(True, disk.origins, Provenance.PLATFORM, reason)
    if written is None or not written.is_known or str(written.data).lower() != "true":
        return None
    return Value(True, written.origins)
