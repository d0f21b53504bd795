"""Network of an MSK cluster: subnets, zones, security groups and bootstrap addresses."""

from collections.abc import Iterator, Mapping
from typing import NamedTuple

from kafkalint.core.missing_inputs import InputKind
from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Value, absent, known, unknown
from kafkalint.interpreters.stacks.resource import (
    Reference,
    Resource,
    Stack,
    referenced_name,
    walk_values,
)
from kafkalint.interpreters.stacks.typed_arguments import (
    integer,
    items,
    refers_to,
    text,
    visible_items,
)
from kafkalint.knowledge import platforms
from kafkalint.model.inputs import Caveat
from kafkalint.model.managed import Ingress

_RULES = ("aws_security_group_rule", "aws_vpc_security_group_ingress_rule")
_RANGES = ("cidr_blocks", "ipv6_cidr_blocks", "cidr_ipv4", "cidr_ipv6")
# Masked IDs such as "subnet-xxxx" may be equal without meaning the same subnet.
_MASKED_ID = regex(r"[xX]{3}|[<>]|\.\.|\?\?")
_ZONE_ARGUMENTS = ("availability_zone", "availability_zone_id")
_MIN_PORT = 0
_MAX_PORT = 65535
_BOOTSTRAP_PREFIX = ".bootstrap_brokers"

type _Arguments = Mapping[str, Value[object]]


class OpenPorts(NamedTuple):
    """The first and last port of each range that a cluster's security groups open.

    Attributes:
        combined: All ranges; unknown if any is.
        by_rule: The range of each rule.
    """

    combined: Value[tuple[tuple[int, int], ...]]
    by_rule: tuple[Value[tuple[int, int]], ...]


def zones(
    stack: Stack, cluster: Resource, brokers: Value[int], *path: str
) -> Value[tuple[str, ...]]:
    """Return the zone of each client subnet, in order.

    MSK needs one subnet per zone, so a subnet with an unknown zone counts as a zone of its own,
    unless another subnet gets its zone from the same source.
    """
    subnet_ids = cluster.value(*path)
    has_length = subnet_ids.is_known and not isinstance(subnet_ids.data, Reference)
    if not has_length or subnet_ids.data == ():  # an empty default is meant to be overridden
        return _from_broker_count(brokers, subnet_ids)
    count = subnet_count(subnet_ids)
    if count.or_else(0) > platforms.MAX_MSK_SUBNETS:
        return unknown(phrase("msk.too-many-subnets", count=count.data), *subnet_ids.origins)
    names = []
    names_by_source: dict[str, str] = {}
    for number, item in enumerate(items(subnet_ids) or (), 1):
        name = _zone(stack, item, number)
        if source := _zone_source(stack, item):
            name = names_by_source.setdefault(source, name)
        names.append(name)
    return known(tuple(names), *subnet_ids.origins)


def subnet_count(subnet_ids: Value[object]) -> Value[int]:
    """Return the number of subnets. Terraform takes them as a set, so repeats count once."""
    if not subnet_ids.is_known or not isinstance(subnet_ids.data, tuple):
        return unknown(subnet_ids.reason or phrase("placement.subnets"), *subnet_ids.origins)
    distinct = set()
    for number, item in enumerate(subnet_ids.data):
        is_identified = item.is_known and not _MASKED_ID.search(str(item.data))
        distinct.add(str(item.data) if is_identified else number)
    return known(len(distinct), *subnet_ids.origins)


def zone_caveats(subnets: Value[object]) -> Iterator[Caveat]:
    """Yield the Terragrunt dependencies that supply subnets, whose zones are not evaluated."""
    for value in walk_values(subnets):
        origins = (*value.origins, *subnets.origins)
        in_unit = [origin for origin in origins if origin.path.endswith(".hcl")]
        for missing in value.reason.inputs:
            if missing.kind is InputKind.DEPENDENCY:
                yield Caveat(f"dependency.{missing.name}", (in_unit or origins)[0], ("zones",))


def _from_broker_count(brokers: Value[int], subnet_ids: Value[object]) -> Value[tuple[str, ...]]:
    """Infer two or three zones from the broker count; unknown unless exactly one divides it."""
    broker_count = brokers.or_else(0)
    counts = [count for count in (2, 3) if broker_count and broker_count % count == 0]
    if len(counts) != 1:
        return unknown(subnet_ids.reason or phrase("placement.subnets"), *subnet_ids.origins)
    names = tuple(f"zone {index + 1}" for index in range(counts[0]))
    reason = phrase("msk.zones-for-brokers", brokers=broker_count, zones=counts[0])
    return known(names, *brokers.origins, reason=reason)


def _zone(stack: Stack, item: Value[object], number: int) -> str:
    subnet = stack.find(item, "aws_subnet")
    if subnet is not None:
        for argument in _ZONE_ARGUMENTS:
            zone = subnet.value(argument)
            if zone.is_known and isinstance(zone.data, str):
                return zone.data
        return subnet.address
    if isinstance(item.known_part, Reference):
        return f"{item.known_part.address}.{item.known_part.attribute}".rstrip(".")
    if item.is_known and not _MASKED_ID.search(str(item.data)):
        return str(item.data)
    return f"the zone of subnet {number}"


def _zone_source(stack: Stack, item: Value[object]) -> str:
    """Return the lookup or variable that gives a subnet its zone; "" if none is shown."""
    subnet = stack.find(item, "aws_subnet")
    if subnet is None:
        return ""
    for argument in _ZONE_ARGUMENTS:
        lookup = subnet.value(argument).or_else(None)
        if isinstance(lookup, Reference) and _is_one_zone(lookup):
            return str(lookup)
        if expression := subnet.expressions.get(argument):
            return expression
    return ""


def _is_one_zone(lookup: Reference) -> bool:
    # Plans and previews refer to a whole list or resource where the source selects an item.
    is_single = lookup.attribute.endswith("]") or lookup.attribute in _ZONE_ARGUMENTS
    return is_single and "[*]" not in str(lookup)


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
                yield from _ranges(name, group, block.data, block.origins, zookeeper)
        for rule in _standalone_rules(stack, group):
            if not rule.uncertain:
                yield from _ranges(rule.address, rule, rule.arguments, (rule.anchor,), zookeeper)


def open_ports(stack: Stack, cluster: Resource, *path: str) -> OpenPorts:
    """Return the ports that the security groups at `path` open; unknown without rules."""
    ranges: list[Value[tuple[int, int]]] = []
    origins: list[Origin] = []
    for rule in _inbound_rules(stack, cluster.value(*path)):
        ports = _port_range(rule)
        ranges.append(ports)
        if ports.is_known:
            origins += _port(rule.data, "from_port").origins

    for ports in ranges:
        if ports.is_unknown:
            return OpenPorts(ports.propagate(), tuple(ranges))
    return OpenPorts(known(tuple(ports.data for ports in ranges), *origins), tuple(ranges))


def _inbound_rules(stack: Stack, group_ids: Value[object]) -> Iterator[Value[_Arguments]]:
    """Yield the arguments of each rule, and an unknown for each group without visible rules."""
    for group_id in visible_items(group_ids) or (unknown(phrase("msk.security-groups-unknown")),):
        group = stack.find(group_id, "aws_security_group")
        rules = () if group is None else _effective_rules(stack, group)
        yield from rules or (unknown(phrase("msk.more-ports"), *group_id.origins),)


def _effective_rules(stack: Stack, group: Resource) -> tuple[Value[_Arguments], ...]:
    # If a group has inline `ingress` blocks, Terraform removes all its other rules.
    if blocks := group.blocks("ingress"):
        return blocks
    return tuple(known(rule.arguments, rule.anchor) for rule in _standalone_rules(stack, group))


def _port_range(rule: Value[_Arguments]) -> Value[tuple[int, int]]:
    if rule.is_known:
        first = _port(rule.data, "from_port")
        last = _port(rule.data, "to_port")
        if _allows_all_protocols(rule.data):
            return known((_MIN_PORT, _MAX_PORT), *first.origins, *last.origins)
        if first.is_known and last.is_known:
            return known((first.data, last.data), *first.origins, *last.origins)
    return unknown(phrase("msk.security-group-rule-unknown"), *rule.origins)


def _port(rule: _Arguments, name: str) -> Value[int]:
    return integer(rule.get(name, absent()))


def _allows_all_protocols(rule: _Arguments) -> bool:
    protocol = rule.get("protocol", rule.get("ip_protocol"))
    return protocol is not None and str(protocol.known_part) in ("-1", "all")


def _standalone_rules(stack: Stack, group: Resource) -> Iterator[Resource]:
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
    resource: Resource,
    rule: _Arguments,
    rule_origins: tuple[Origin, ...],
    zookeeper: Value[bool],
) -> Iterator[Ingress]:
    """Yield an ingress for each CIDR range of a rule."""
    from_port = known(_MIN_PORT)
    to_port = known(_MAX_PORT)
    if not _allows_all_protocols(rule) and ("from_port" in rule or "to_port" in rule):
        from_port = _port(rule, "from_port")
        to_port = _port(rule, "to_port")
    for argument in _RANGES:
        value = rule.get(argument, absent())
        cidr_ranges = (value,) if value.is_unknown else items(value)
        for cidr_range in cidr_ranges or ():
            origins = cidr_range.origins or value.origins or rule_origins
            yield Ingress(
                name,
                origins[0],
                address=resource.address,
                range=text(cidr_range).at(origins),
                from_port=from_port,
                to_port=to_port,
                zookeeper=zookeeper,
            )


def bootstrap_references(stack: Stack, cluster: Resource) -> dict[str, tuple[Origin, ...]]:
    """Return the locations that read each `bootstrap_brokers*` attribute of the cluster.

    The key is "" where the whole resource is read.
    """
    references: dict[str, list[Origin]] = {}
    for resource in (*stack.resources, *stack.outputs):
        for value in walk_values(Value(resource.arguments, (resource.anchor,))):
            referenced = referenced_name(value)
            if not referenced.startswith(cluster.address):
                continue
            suffix = referenced.removeprefix(cluster.address)
            if suffix and not suffix.startswith(_BOOTSTRAP_PREFIX):
                continue
            for attribute in suffix.removeprefix(".").split("|"):
                references.setdefault(attribute, []).extend(value.origins or (resource.anchor,))
    return {attribute: tuple(origins) for attribute, origins in references.items()}
