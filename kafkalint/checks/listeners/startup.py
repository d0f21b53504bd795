"""Checks for listeners that Kafka rejects at startup, or that brokers cannot use between them.

Kafka 2.8 to 4.4: KafkaConfig.validateValues, SocketServerConfigs.listenerListToEndPoints,
AbstractKafkaConfig.effectiveListenerSecurityProtocolMap and earlyStartListeners, and since 4.2
ConfigDef.ValidList (KIP-1161).

Controller listeners: KafkaConfig.validateValues since 3.1; controllers may be advertised since 3.9
(KIP-853).

The inter-broker listener: KafkaConfig.getInterBrokerListenerNameAndSecurityProtocol (every node)
and validateValues (brokers): the name needs a protocol and has to be advertised. Without a name,
brokers look for the listener that is called like the protocol, and speak that protocol to it.
"""

from __future__ import annotations

import ipaddress
from collections import Counter
from itertools import chain
from typing import Final

from kafkalint.checks import Problem, Problems, check
from kafkalint.checks.listeners.precedence import first_per_item
from kafkalint.checks.listeners.repairs import written_text
from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Value, absent, all_origins, unknown
from kafkalint.knowledge import versions
from kafkalint.model import Node
from kafkalint.model.facts.listeners.container_ports import (
    binds_foreign_address,
    has_own_network,
    host_name,
)
from kafkalint.model.facts.listeners.resolution import (
    ADVERTISED,
    PROTOCOL_MAP,
    PROTOCOLS,
    Endpoint,
    advertised_setting,
    controller_listener_names,
    endpoints,
    has_protocol,
    inter_broker_listener,
    listener_lists,
    listeners,
    listeners_setting,
    mapped_names,
    protocol_map,
    rejected_wildcards,
    unresolved_entry,
)
from kafkalint.model.facts.nodes import broker_count, is_broker, is_kraft, roles, runs
from kafkalint.model.facts.settings import effective, is_set
from kafkalint.model.kinds import NodeRole
from kafkalint.syntax.placeholders import placeholder, split_list
from kafkalint.syntax.scalar import whole_number

_ENDPOINT = regex(r"[^:/]*://\[?[0-9a-zA-Z\-%._:]*\]?:-?[0-9]+\Z")

_NAMES: Final = "controller.listener.names"

_NAME = "inter.broker.listener.name"
_PROTOCOL = "security.inter.broker.protocol"


@check
def listener_config(node: Node) -> Problems:
    """Yield the problems of the node's listeners and protocol map."""
    if node.software != "kafka" or node.cluster.managed is not None or runs(node):
        return
    list_errors = [*_empty_lists(node), *_malformed_lists(node)]
    map_errors = [*_malformed_map(node)]
    yield from (*list_errors, *map_errors)
    yield from _duplicate_ports(node)
    yield from _invalid_protocols(node)
    yield from _foreign_addresses(node)
    if list_errors:  # The names are unreliable, so mismatches would be consequences.
        return
    # A misspelt advertised name is neither mapped nor opened.
    yield from first_per_item(
        chain(() if map_errors else _unmapped_names(node), _unopened_listeners(node))
    )
    yield from _advertised_entries(node)
    yield from _controller_listeners(node)
    yield from _early_listeners(node)
    yield from _control_plane(node)


def _written(node: Node, key: str) -> Value[str] | None:
    """Return the value of `key`, if it is set here without placeholders."""
    value = node.settings.get(key)
    if value is None or not value.is_known or placeholder(value.data):
        return None
    return value


def _since(node: Node, version: str) -> bool:
    """Whether the node's version is known to be this one or a later one."""
    return versions.at_least(node.version, version).or_else(False) is True


def _empty_lists(node: Node) -> Problems:
    broker = is_broker(node).or_else(False)
    required = {
        "listeners": True,
        ADVERTISED: broker,
        "controller.listener.names": False,
    }
    for key, is_required in required.items():
        if value := _written(node, key):
            entries = [entry.strip() for entry in split_list(value.data)]
            if not any(entries) and (is_required or _since(node, "4.2")):
                yield Problem("list-empty", value.origins, key)
            elif not all(entries) and _since(node, "4.2"):
                yield Problem("entry-empty", value.origins, key)


def _malformed_lists(node: Node) -> Problems:
    reported = None
    for key, value in listener_lists(node):
        if value.origins == reported:  # The image derives one setting from the other.
            return
        entries = filter(None, map(str.strip, split_list(value.data)))
        if malformed := [
            entry for entry in entries if not placeholder(entry) and not _ENDPOINT.match(entry)
        ]:
            reported = value.origins
            yield Problem("endpoint-malformed", value.origins, key, entries=malformed)
        for name, count in Counter(point.name for point in endpoints(value.data)).items():
            if count > 1 and not placeholder(name):
                yield Problem("name-duplicate", value.origins, name, key=key, count=count)


def _malformed_map(node: Node) -> Problems:
    value = _written(node, PROTOCOL_MAP)
    if value is None or not value.data.strip():
        return
    # Java's split drops empty entries at the end.
    entries = [entry.strip() for entry in split_list(value.data.rstrip(", "))]
    if not all(entries):
        yield Problem("entry-empty", value.origins, PROTOCOL_MAP)
    if malformed := [entry for entry in entries if entry and ":" not in entry]:
        yield Problem("map-malformed", value.origins, entries=malformed)


def _duplicate_ports(node: Node) -> Problems:
    bound = listeners_setting(node)
    if not bound.is_known:
        yield bound
        return
    if unresolved := unresolved_entry(bound.data):
        yield unknown(
            phrase("unknown.no-value", name=phrase("part.in-listeners", text=unresolved)),
            *bound.origins,
        )
        return
    by_port: dict[str, dict[str, Endpoint]] = {}
    for point in endpoints(bound.data):
        if whole_number(point.port):
            by_port.setdefault(point.port, {})[point.name] = point
    for port, points in by_port.items():
        if len(points) > 1 and not _may_share(node, [*points.values()]):
            yield Problem("port-duplicate", bound.origins, port, names=[*points])


def _may_share(node: Node, points: list[Endpoint]) -> bool:
    """Whether two listeners may share a port: one on IPv4, one on IPv6, since 3.6 (KIP-797)."""
    if versions.at_least(node.version, "3.6").or_else(True) is False:
        return False
    kinds = set()
    for point in points:
        try:
            kinds.add(ipaddress.ip_address(point.host.strip("[]")).version)
        except ValueError:
            return placeholder(point.host) is not None
    return len(points) == 2 and kinds == {4, 6}


def _invalid_protocols(node: Node) -> Problems:
    mapping = protocol_map(node)
    for name, protocol in mapping.or_else({}).items():
        if protocol not in PROTOCOLS and not (placeholder(protocol) or placeholder(name)):
            yield Problem("protocol-invalid", mapping.origins, name, protocol=protocol)


def _foreign_addresses(node: Node) -> Problems:
    bound = node.settings.get("listeners", absent())
    for point in endpoints(bound.or_else("")) if has_own_network(node.container) else ():
        if binds_foreign_address(node, point):
            yield Problem("address-not-local", bound.origins, point.name, host=point.host)


def _unmapped_names(node: Node) -> Problems:
    for name, mapped in mapped_names(node):
        if mapped.is_unknown:
            yield mapped
        elif not mapped.data:
            yield Problem("protocol-missing", all_origins((mapped, protocol_map(node))), name)


def _unopened_listeners(node: Node) -> Problems:
    bound = listeners_setting(node)
    advertised = advertised_setting(node)
    if not is_broker(node).or_else(False) or advertised.is_absent:
        return
    controllers = controller_listener_names(node)
    if unknowns := [value for value in (advertised, bound, controllers) if value.is_unknown]:
        yield from unknowns
        return
    names = {point.name for point in endpoints(bound.data)}
    for point in endpoints(advertised.data):
        if point.name in names or point.name in controllers.data or placeholder(point.name):
            continue
        if bound.is_default and node.container is None:
            yield unknown(phrase("unknown.listeners-elsewhere"), *advertised.origins)
        elif unresolved_entry(bound.data) or any(map(placeholder, names)):
            yield unknown(phrase("unknown.no-value", name="part of listeners"), *bound.origins)
        else:
            yield Problem(
                "listener-not-opened", all_origins((advertised, bound)), point.name, key=ADVERTISED
            )


def _advertised_entries(node: Node) -> Problems:
    value = _written(node, ADVERTISED)
    names = controller_listener_names(node)
    if value is None or not names.is_known:
        return
    points = endpoints(value.data)
    is_kraft_broker = is_kraft(node).or_else(False) and is_broker(node).or_else(False)
    if is_kraft_broker and points and all(point.name in names.data for point in points):
        yield Problem("broker-listener-missing", value.origins, key=ADVERTISED)
    for point in points:
        if point.host == "0.0.0.0" and (
            point.name in names.data or not is_broker(node).or_else(True)
        ):
            yield Problem("controller-advertises-wildcard", value.origins, point.name)


def _early_listeners(node: Node) -> Problems:
    key = "early.start.listeners"
    value = _written(node, key)
    bound = listeners_setting(node)
    if value is None or not bound.is_known or placeholder(bound.data) or not _since(node, "3.3"):
        return
    opened = {point.name for point in endpoints(bound.data)}
    for name in map(str.strip, value.data.split(",")):
        if name and name not in opened:
            yield Problem("listener-not-opened", all_origins((value, bound)), name, key=key)


def _control_plane(node: Node) -> Problems:
    value = _written(node, "control.plane.listener.name")
    kraft = is_kraft(node)
    may_be_removed = versions.at_least(node.version, "4.0").or_else(True)
    if value is None or not value.data.strip() or not kraft.is_known or may_be_removed:
        return
    name = value.data.strip().upper()
    advertised = advertised_setting(node)
    if advertised.is_absent:
        advertised = listeners_setting(node)
    if kraft.data:
        if _since(node, "3.0"):
            yield Problem("control-plane-in-kraft", value.origins)
    elif name == inter_broker_listener(node).or_else(""):
        yield Problem("control-plane-invalid", value.origins, name)
    elif (
        advertised.is_known
        and not placeholder(advertised.data)
        and all(point.name != name for point in endpoints(advertised.data))
    ):
        yield Problem("control-plane-invalid", all_origins((value, advertised)), name)


def _controller_listeners(node: Node) -> Problems:
    """Yield the problems of the controller listeners that prevent startup."""
    bound = listeners_setting(node)
    for name in rejected_wildcards(node):
        yield Problem("controller-binds-wildcard", bound.origins, name)
    if not versions.at_least(node.version, "3.1").or_else(True):
        if is_kraft(node).or_else(False):
            yield from _advertised_controllers(node, [*controller_listener_names(node).or_else(())])
        return
    kraft = is_kraft(node)
    names = effective(node, _NAMES) if _NAMES in node.settings or node.partial else absent()
    if unknowns := [value for value in (kraft, bound, names, roles(node)) if value.is_unknown]:
        yield from unknowns
        return
    listed = [str(name).strip().upper() for name in names.data or ()]
    opened = [point.name for point in endpoints(bound.data)]
    if not kraft.data:
        migrating = effective(node, "zookeeper.metadata.migration.enable")
        if listed and not names.is_default and migrating.or_else(False) is not True:
            yield (
                migrating
                if migrating.is_unknown
                else Problem("controller-names-with-zookeeper", names.origins)
            )
    elif unresolved_entry(bound.data) or any(map(placeholder, opened)):
        yield unknown(phrase("unknown.no-value", name="part of listeners"), *bound.origins)
    elif not listed:
        yield Problem("controller-names-missing", roles(node).origins)
    else:
        origins = all_origins((bound, names))
        yield from _role_mismatches(roles(node).data, opened, listed, origins)
        yield from _misspelt_names(node, origins)
        yield from _advertised_controllers(node, listed)


def _role_mismatches(
    own: tuple[NodeRole, ...], opened: list[str], listed: list[str], origins: tuple[Origin, ...]
) -> Problems:
    others = [name for name in opened if name not in listed]
    if "controller" not in own:
        yield from (
            Problem("controller-listener-on-broker", origins, name)
            for name in opened
            if name in listed
        )
    elif missing := [name for name in listed if name not in opened]:
        yield from (Problem("controller-listener-missing", origins, name) for name in missing)
    elif own == ("controller",):
        yield from (Problem("broker-listener-on-controller", origins, name) for name in others)
    elif not others and "broker" in own:
        yield Problem("broker-listener-missing", origins, key="listeners")


def _misspelt_names(node: Node, origins: tuple[Origin, ...]) -> Problems:
    keeps_spaces = not versions.at_least(node.version, "4.1").or_else(True)
    for name in node.settings.get(_NAMES, absent()).or_else("").strip().split(","):
        if (keeps_spaces and name != name.strip()) or (
            "controller" in roles(node).data and name != name.upper()
        ):
            yield Problem("controller-name-misspelt", origins, name.strip().upper(), written=name)


def _advertised_controllers(node: Node, listed: list[str]) -> Problems:
    value = node.settings.get(ADVERTISED, absent())
    if not value.is_known or versions.at_least(node.version, "3.9").or_else(True):
        return
    if "broker" in roles(node).or_else(()) or not _since(node, "3.1"):
        for point in endpoints(value.data):
            if point.name in listed:
                yield Problem("controller-listener-advertised", value.origins, point.name)
    elif value.data.strip() or versions.at_least(node.version, "3.3").or_else(True):
        yield Problem("controller-advertises", value.origins)


@check
def inter_broker_config(node: Node) -> Problems:
    """Yield the problems of the inter-broker listener, with the settings that repair them."""
    if node.software != "kafka" or runs(node) or node.cluster.managed is not None:
        return
    if _is_written(node, _NAME) and _PROTOCOL in node.settings:
        both = (node.settings[_NAME], node.settings[_PROTOCOL])
        yield next((value for value in both if value.is_unknown), None) or Problem(
            "name-and-protocol", all_origins(both)
        )
    for result in first_per_item(
        chain(_invalid_name(node), _not_advertised(node), _other_protocol(node))
    ):
        if isinstance(result, Problem):
            result = Problem(
                result.code,
                result.origins,
                result.item,
                **result.values,
                new_name=_only_listener(node),
                new_advertised=_extended_advertised(node),
            )
        yield result


def _is_written(node: Node, key: str) -> bool:
    value = node.settings.get(key)
    return value is not None and bool(value.is_unknown or value.data.strip())


def _invalid_name(node: Node) -> Problems:
    if _NAME not in node.settings:
        return
    chosen = inter_broker_listener(node)
    if not _is_written(node, _NAME):
        yield Problem("name-empty", node.settings[_NAME].origins)
    elif not chosen.is_known:
        yield chosen
    elif chosen.data in controller_listener_names(node).or_else(()) and versions.at_least(
        node.version, "4.0"
    ).or_else(False):
        yield Problem("controller-listener", chosen.origins, name=chosen.data)
    else:
        names = [point.name for point in endpoints(listeners_setting(node).or_else(""))]
        mapped = has_protocol(node, chosen.data, chosen, names)
        if mapped.is_unknown:
            yield mapped
        elif not mapped.data:
            yield Problem("protocol-missing", chosen.origins, name=chosen.data)


def _not_advertised(node: Node) -> Problems:
    broker = is_broker(node)
    controllers = controller_listener_names(node)
    if not broker.or_else(True):
        return
    chosen = inter_broker_listener(node)
    key = ADVERTISED
    advertised = advertised_setting(node)
    if advertised.is_absent:
        key = "listeners"
        advertised = listeners_setting(node)
    if unknowns := [
        value for value in (broker, chosen, advertised, controllers) if value.is_unknown
    ]:
        yield from unknowns
        return
    names = [
        point.name for point in endpoints(advertised.data) if point.name not in controllers.data
    ]
    if chosen.data in names:
        return
    if unresolved_entry(advertised.data) or any(map(placeholder, names)):
        yield unknown(phrase("unknown.no-value", name="part of the listeners"), *advertised.origins)
    elif names and chosen.is_default:
        yield Problem("name-missing", advertised.origins, name=chosen.data, key=key)
    elif names:
        yield Problem("not-advertised", chosen.origins, name=chosen.data, key=key)


def _other_protocol(node: Node) -> Problems:
    chosen = inter_broker_listener(node)
    mapping = protocol_map(node)
    if _is_written(node, _NAME) or not (chosen.is_known and mapping.is_known):
        return
    protocol = mapping.data.get(chosen.data, "")
    is_alone = is_kraft(node).or_else(True) and broker_count(node.cluster).or_else(2) == 1
    if not is_alone and protocol in PROTOCOLS and protocol != chosen.data:
        yield Problem("protocol-mismatch", mapping.origins, name=chosen.data, protocol=protocol)


def _only_listener(node: Node) -> str:
    """Return the broker's only listener if it can replace the chosen one, else ""."""
    names = [own.name for own in listeners(node) if not own.is_controller.or_else(True)]
    if is_set(node, _PROTOCOL) or not is_broker(node).or_else(False) or len(names) != 1:
        return ""
    return "" if names[0] in ("?", written_text(node, _NAME)) else names[0]


def _extended_advertised(node: Node) -> str:
    """Return advertised.listeners plus the inter-broker listener, or "" if that is not clear."""
    written = written_text(node, ADVERTISED)
    name = written_text(node, _NAME).strip().upper()
    if (
        not written
        or not host_name(node)
        or any(point.name == name for point in endpoints(written))
    ):
        return ""
    for own in listeners(node):
        if own.name == name and own.port.or_else(0) and not own.is_controller.or_else(True):
            return f"{written},{name}://{host_name(node)}:{own.port.data}"
    return ""
