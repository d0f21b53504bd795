"""Network of an MSK cluster: subnets, zones, security groups."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from kafkalint.core.missing_inputs import InputKind
from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Value, absent, known, unknown
from kafkalint.knowledge import platforms
from kafkalint.model.inputs import Caveat
from kafkalint.model.managed import Ingress
from kafkalint.readers.cloud.resource import Reference, Resource, Stack, walk_values
from kafkalint.readers.cloud.typed_arguments import integer, items, refers_to, text, visible_items

_RULES = ("aws_security_group_rule", "aws_vpc_security_group_ingress_rule")
_RANGES = ("cidr_blocks", "ipv6_cidr_blocks", "cidr_ipv4", "cidr_ipv6")
# Masked IDs such as "subnet-xxxx" may be equal without meaning the same subnet.
_BLANK = regex(r"[xX]{3}|[<>]|\.\.|\?\?")
_PORTS = ("from_port", "to_port")
_ANY = known(0), known(65535)


def zones(
    stack: Stack, cluster: Resource, brokers: Value[int], *path: str
) -> Value[tuple[str, ...]]:
    """Return the zone of each client subnet, in order.

    MSK needs one subnet per zone, so a subnet with an unknown zone counts as a zone of its own.
    """
    listed = cluster.value(*path)
    has_length = listed.is_known and not isinstance(listed.data, Reference)
    if not has_length or listed.data == ():  # an empty default is meant to be overridden
        return _from_broker_count(brokers, listed)
    subnets = enumerate(items(listed) or (), 1)
    return known(tuple(_zone(stack, item, n) for n, item in subnets), *listed.origins)


def zone_caveats(subnets: Value[object]) -> Iterator[Caveat]:
    """Yield the Terragrunt dependencies that supply subnets, whose zones are not evaluated."""
    for value in walk_values(subnets):
        origins = (*value.origins, *subnets.origins)
        in_unit = [origin for origin in origins if origin.path.endswith(".hcl")]
        for missing in value.reason.inputs:
            if missing.kind is InputKind.DEPENDENCY:
                yield Caveat(f"dependency.{missing.name}", (in_unit or origins)[0], ("zones",))


def _from_broker_count(brokers: Value[int], listed: Value[Any]) -> Value[tuple[str, ...]]:
    """Infer two or three zones from the broker count; unknown unless exactly one divides it."""
    number = brokers.or_else(0)
    counts = [count for count in (2, 3) if number and number % count == 0]
    if len(counts) != 1:
        return unknown(listed.reason or phrase("placement.subnets"), *listed.origins)
    names = tuple(f"zone {index + 1}" for index in range(counts[0]))
    reason = phrase("msk.zones-for-brokers", brokers=number, zones=counts[0])
    return known(names, *brokers.origins, reason=reason)


def _zone(stack: Stack, item: Value[Any], number: int) -> str:
    subnet = stack.find(item, "aws_subnet")
    if subnet is not None:
        for argument in ("availability_zone", "availability_zone_id"):
            zone = subnet.value(argument)
            if zone.is_known and isinstance(zone.data, str):
                return zone.data
        return subnet.address
    if isinstance(item.known_part, Reference):
        return f"{item.known_part.address}.{item.known_part.attribute}".rstrip(".")
    named = item.is_known and _BLANK.search(str(item.data)) is None  # else "subnet-xxxx", twice
    return str(item.data) if named else f"the zone of subnet {number}"


def ingress(stack: Stack, cluster: Resource, *path: str) -> Iterator[Ingress]:
    """Yield the inbound CIDR rules of the cluster's security groups."""
    groups = [
        group
        for item in visible_items(cluster.value(*path))
        if (group := stack.find(item, "aws_security_group")) is not None
    ]
    zookeeper = _has_zookeeper(cluster)
    for group in groups:
        for number, block in enumerate(group.blocks("ingress"), 1):
            if block.is_known:
                name = f"ingress {number} of {group.address}"
                yield from _ranges(name, block.data, block.origins, zookeeper)
        for rule in _rules(stack, group):
            if not rule.uncertain:
                yield from _ranges(rule.address, rule.arguments, (rule.anchor,), zookeeper)


def port_fields(stack: Stack, cluster: Resource, *path: str) -> dict[str, Any]:
    """Return the `Managed` fields for the ports that security groups open; unknown without rules.

    If a group has inline `ingress` blocks, Terraform removes all its other rules.
    """
    ranges: list[Value[Any]] = []
    origins: list[Origin] = []
    listed = visible_items(cluster.value(*path))
    for item in listed or (unknown("the security groups are not known"),):
        group = stack.find(item, "aws_security_group")
        blocks = group.blocks("ingress") if group is not None else ()
        if group is not None and not blocks:
            blocks = tuple(known(rule.arguments, rule.anchor) for rule in _rules(stack, group))
        for block in blocks or (unknown("more ports may be open", *item.origins),):
            rule = block.data if block.is_known else {}
            first, last = (
                integer(rule.get(key, unknown(phrase("unknown.not-set")))) for key in _PORTS
            )
            protocol = rule.get("protocol", rule.get("ip_protocol"))
            is_open = protocol is not None and str(protocol.data) in ("-1", "all")
            if not block.is_known or not (is_open or (first.is_known and last.is_known)):
                ranges.append(unknown("a rule of its security group is not known", *block.origins))
                continue
            ports = (0, 65535) if is_open else (first.data, last.data)
            ranges.append(known(ports, *first.origins, *last.origins))
            origins += first.origins
    every = known(tuple(value.known_part for value in ranges), *origins)
    combined = next((value for value in ranges if value.is_unknown), every)
    return {"open_ports": combined, "port_rules": tuple(ranges)}


def _rules(stack: Stack, group: Resource) -> Iterator[Resource]:
    """Yield the standalone inbound rule resources of a security group."""
    for rule in stack.of_type(*_RULES):
        is_inbound = rule.value("type").or_else("ingress") == "ingress"
        if is_inbound and refers_to(rule.value("security_group_id"), group):
            yield rule


def _has_zookeeper(cluster: Resource) -> Value[bool]:
    """Return whether the cluster has ZooKeeper nodes, which share its groups by default.

    https://docs.aws.amazon.com/msk/latest/developerguide/zookeeper-security-group.html
    """
    if cluster.type != "aws_msk_cluster":
        return known(False, cluster.anchor)
    version = text(cluster.value("kafka_version"))
    return version.map(platforms.msk_uses_zookeeper)


def _ranges(
    name: str,
    rule: dict[str, Value[Any]],
    origins: tuple[Origin, ...],
    zookeeper: Value[bool],
) -> Iterator[Ingress]:
    protocol = rule.get("protocol", rule.get("ip_protocol"))
    first = rule.get("from_port")
    last = rule.get("to_port")
    everything = protocol is not None and str(protocol.data) in ("-1", "all")
    low, high = _ANY
    if not everything and first is not None and last is not None:
        low = integer(first)
        high = integer(last)
    for argument in _RANGES:
        value = rule.get(argument, absent())
        for item in [value] if value.is_unknown else items(value) or ():
            place = item.origins or value.origins or origins
            yield Ingress(
                name,
                place[0],
                range=text(item).at(place),
                from_port=low,
                to_port=high,
                zookeeper=zookeeper,
            )
