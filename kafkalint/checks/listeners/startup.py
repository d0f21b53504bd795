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

from collections import Counter
from itertools import chain
from typing import Final

from kafkalint.checks import Problem, Problems, check
from kafkalint.checks.listeners.peers import peer_mismatches
from kafkalint.checks.listeners.precedence import first_per_item
from kafkalint.checks.listeners.repairs import written_text
from kafkalint.core.hosts import parsed_ip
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
    unresolved_name,
)
from kafkalint.model.facts.nodes import connects_to_brokers, is_broker, is_kraft, roles, runs
from kafkalint.model.facts.settings import effective, is_set
from kafkalint.model.kinds import NodeRole
from kafkalint.syntax.placeholders import placeholder, split_list
from kafkalint.syntax.scalar import whole_number

_ENDPOINT = regex(r"[^:/]*://\[?[0-9a-zA-Z\-%._:]*\]?:-?[0-9]+\Z")

_CONTROLLER_NAMES: Final = "controller.listener.names"

_INTER_BROKER_NAME = "inter.broker.listener.name"
_INTER_BROKER_PROTOCOL = "security.inter.broker.protocol"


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
    unmapped = () if map_errors else _unmapped_names(node)
    # A misspelt advertised name is neither mapped nor opened.
    yield from first_per_item(chain(unmapped, _unopened_listeners(node)))
    yield from _advertised_entries(node)
    yield from _controller_listeners(node)
    yield from _early_listeners(node)
    yield from _control_plane(node)


def _literal_setting(node: Node, key: str) -> Value[str] | None:
    """Return the value of `key`, if it is set here without placeholders."""
    value = node.settings.get(key)
    if value is None or not value.is_known or placeholder(value.data):
        return None
    return value


def _is_at_least(node: Node, version: str) -> bool:
    return versions.at_least(node.version, version).is_true


def _empty_lists(node: Node) -> Problems:
    broker = is_broker(node).or_else(False)
    required = {
        "listeners": True,
        ADVERTISED: broker,
        "controller.listener.names": False,
    }
    for key, is_required in required.items():
        if value := _literal_setting(node, key):
            entries = [entry.strip() for entry in split_list(value.data)]
            if not any(entries) and (is_required or _is_at_least(node, "4.2")):
                yield Problem("list-empty", value.origins, key)
            elif not all(entries) and _is_at_least(node, "4.2"):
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
        for name, count in Counter(endpoint.name for endpoint in endpoints(value.data)).items():
            if count > 1 and not placeholder(name):
                yield Problem("name-duplicate", value.origins, name, key=key, count=count)


def _malformed_map(node: Node) -> Problems:
    value = _literal_setting(node, PROTOCOL_MAP)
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
    for endpoint in endpoints(bound.data):
        if whole_number(endpoint.port):
            by_port.setdefault(endpoint.port, {})[endpoint.name] = endpoint
    for port, by_name in by_port.items():
        if len(by_name) > 1 and not _may_share_port(node, [*by_name.values()]):
            yield Problem("port-duplicate", bound.origins, port, names=[*by_name])


def _may_share_port(node: Node, on_same_port: list[Endpoint]) -> bool:
    """Return whether one listener is on IPv4 and one on IPv6, as Kafka 3.6 allows (KIP-797)."""
    if versions.at_least(node.version, "3.6").is_false:
        return False
    ip_versions = set()
    for endpoint in on_same_port:
        address = parsed_ip(endpoint.host)
        if address is None:
            return placeholder(endpoint.host) is not None
        ip_versions.add(address.version)
    return len(on_same_port) == 2 and ip_versions == {4, 6}


def _invalid_protocols(node: Node) -> Problems:
    mapping = protocol_map(node)
    for name, protocol in mapping.or_else({}).items():
        if protocol not in PROTOCOLS and not (placeholder(protocol) or placeholder(name)):
            yield Problem("protocol-invalid", mapping.origins, name, protocol=protocol)


def _foreign_addresses(node: Node) -> Problems:
    if not has_own_network(node.container):
        return
    bound = node.settings.get("listeners", absent())
    for endpoint in endpoints(bound.or_else("")):
        if binds_foreign_address(node, endpoint):
            yield Problem("address-not-local", bound.origins, endpoint.name, host=endpoint.host)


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
    names = {endpoint.name for endpoint in endpoints(bound.data)}
    for endpoint in endpoints(advertised.data):
        if (
            endpoint.name in names
            or endpoint.name in controllers.data
            or placeholder(endpoint.name)
        ):
            continue
        if bound.is_default and node.container is None:
            yield unknown(phrase("unknown.listeners-elsewhere"), *advertised.origins)
        elif unresolved_name(bound.data):
            yield unknown(
                phrase("unknown.no-value", name=phrase("part.listeners-setting")), *bound.origins
            )
        else:
            yield Problem(
                "listener-not-opened",
                all_origins((advertised, bound)),
                endpoint.name,
                key=ADVERTISED,
            )


def _advertised_entries(node: Node) -> Problems:
    value = _literal_setting(node, ADVERTISED)
    names = controller_listener_names(node)
    if value is None or not names.is_known:
        return
    advertised = endpoints(value.data)
    is_kraft_broker = is_kraft(node).or_else(False) and is_broker(node).or_else(False)
    if (
        is_kraft_broker
        and advertised
        and all(endpoint.name in names.data for endpoint in advertised)
    ):
        yield Problem("broker-listener-missing", value.origins, key=ADVERTISED)
    for endpoint in advertised:
        if endpoint.host == "0.0.0.0" and (
            endpoint.name in names.data or not is_broker(node).or_else(True)
        ):
            yield Problem("controller-advertises-wildcard", value.origins, endpoint.name)


def _early_listeners(node: Node) -> Problems:
    key = "early.start.listeners"
    value = _literal_setting(node, key)
    bound = listeners_setting(node)
    if (
        value is None
        or not bound.is_known
        or placeholder(bound.data)
        or versions.at_least(node.version, "3.3").is_false
    ):
        return
    opened = {endpoint.name for endpoint in endpoints(bound.data)}
    for name in map(str.strip, value.data.split(",")):
        if name and name not in opened:
            yield Problem("listener-not-opened", all_origins((value, bound)), name, key=key)


def _control_plane(node: Node) -> Problems:
    value = _literal_setting(node, "control.plane.listener.name")
    kraft = is_kraft(node)
    may_be_removed = versions.at_least(node.version, "4.0").or_else(True)
    if value is None or not value.data.strip() or not kraft.is_known or may_be_removed:
        return
    name = value.data.strip().upper()
    advertised = advertised_setting(node)
    if advertised.is_absent:
        advertised = listeners_setting(node)
    if kraft.data:
        if _is_at_least(node, "3.0"):
            yield Problem("control-plane-in-kraft", value.origins)
    elif name == inter_broker_listener(node).or_else(""):
        yield Problem("control-plane-invalid", value.origins, name)
    elif (
        advertised.is_known
        and not placeholder(advertised.data)
        and all(endpoint.name != name for endpoint in endpoints(advertised.data))
    ):
        yield Problem("control-plane-invalid", all_origins((value, advertised)), name)


def _controller_listeners(node: Node) -> Problems:
    """Yield the problems of the controller listeners that prevent startup."""
    bound = listeners_setting(node)
    for name in rejected_wildcards(node):
        yield Problem("controller-binds-wildcard", bound.origins, name)
    kraft = is_kraft(node)
    if versions.at_least(node.version, "3.1").is_false:
        if kraft.is_true:
            yield from _advertised_controllers(node, [*controller_listener_names(node).or_else(())])
        return

    names: Value[tuple[str, ...]] = absent()
    if _CONTROLLER_NAMES in node.settings or node.incomplete_reason:
        names = effective(node, _CONTROLLER_NAMES)
    unknowns = [value for value in (kraft, bound, names, roles(node)) if value.is_unknown]
    if unknowns:
        yield from unknowns
    elif kraft.is_true:
        yield from _kraft_controller_names(node, names)
    else:
        yield from _controller_names_with_zookeeper(node, names)


def _controller_names_with_zookeeper(node: Node, names: Value[tuple[str, ...]]) -> Problems:
    """Yield a problem if a broker in ZooKeeper mode has controller listeners but no migration."""
    if not names.or_else(()) or names.is_default:
        return
    is_migrating = effective(node, "zookeeper.metadata.migration.enable")
    if is_migrating.is_unknown:
        yield is_migrating
    elif not is_migrating.is_true:
        yield Problem("controller-names-with-zookeeper", names.origins)


def _kraft_controller_names(node: Node, names: Value[tuple[str, ...]]) -> Problems:
    """Yield the conflicts of controller.listener.names with the node's listeners and roles."""
    bound = listeners_setting(node)
    controller_names = [name.strip().upper() for name in names.or_else(())]
    opened = [endpoint.name for endpoint in endpoints(bound.data)]
    if unresolved_name(bound.data):
        yield unknown(
            phrase("unknown.no-value", name=phrase("part.listeners-setting")), *bound.origins
        )
    elif not controller_names:
        yield Problem("controller-names-missing", roles(node).origins)
    else:
        origins = all_origins((bound, names))
        yield from _role_mismatches(roles(node).data, opened, controller_names, origins)
        yield from _misspelt_names(node, origins)
        yield from _advertised_controllers(node, controller_names)


def _role_mismatches(
    node_roles: tuple[NodeRole, ...],
    opened: list[str],
    controller_names: list[str],
    origins: tuple[Origin, ...],
) -> Problems:
    broker_names = [name for name in opened if name not in controller_names]
    if "controller" not in node_roles:
        yield from (
            Problem("controller-listener-on-broker", origins, name)
            for name in opened
            if name in controller_names
        )
    elif missing := [name for name in controller_names if name not in opened]:
        yield from (Problem("controller-listener-missing", origins, name) for name in missing)
    elif node_roles == ("controller",):
        yield from (
            Problem("broker-listener-on-controller", origins, name) for name in broker_names
        )
    elif not broker_names and "broker" in node_roles:
        yield Problem("broker-listener-missing", origins, key="listeners")


def _misspelt_names(node: Node, origins: tuple[Origin, ...]) -> Problems:
    keeps_spaces = versions.at_least(node.version, "4.1").is_false
    needs_upper_case = "controller" in roles(node).data
    names = node.settings.get(_CONTROLLER_NAMES, absent()).or_else("")
    for name in names.strip().split(","):
        has_spaces = name != name.strip()
        has_lower_case = name != name.upper()
        if (keeps_spaces and has_spaces) or (needs_upper_case and has_lower_case):
            yield Problem("controller-name-misspelt", origins, name.strip().upper(), written=name)


def _advertised_controllers(node: Node, controller_names: list[str]) -> Problems:
    value = node.settings.get(ADVERTISED, absent())
    if not value.is_known or versions.at_least(node.version, "3.9").or_else(True):
        return
    if "broker" in roles(node).or_else(()) or not _is_at_least(node, "3.1"):
        for endpoint in endpoints(value.data):
            if endpoint.name in controller_names:
                yield Problem("controller-listener-advertised", value.origins, endpoint.name)
    elif value.data.strip() or versions.at_least(node.version, "3.3").or_else(True):
        yield Problem("controller-advertises", value.origins)


@check
def inter_broker_config(node: Node) -> Problems:
    """Yield the problems of the inter-broker listener, with the settings that repair them."""
    if node.software != "kafka" or runs(node) or node.cluster.managed is not None:
        return
    if _may_have_value(node, _INTER_BROKER_NAME) and _INTER_BROKER_PROTOCOL in node.settings:
        both = (node.settings[_INTER_BROKER_NAME], node.settings[_INTER_BROKER_PROTOCOL])
        unknowns = [value for value in both if value.is_unknown]
        yield unknowns[0] if unknowns else Problem("name-and-protocol", all_origins(both))
    results = chain(_invalid_name(node), _not_advertised(node), _other_protocol(node))
    for result in first_per_item(results):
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
    yield from peer_mismatches(node)


def _may_have_value(node: Node, key: str) -> bool:
    value = node.settings.get(key)
    return value is not None and bool(value.is_unknown or value.data.strip())


def _invalid_name(node: Node) -> Problems:
    if _INTER_BROKER_NAME not in node.settings:
        return
    chosen = inter_broker_listener(node)
    if not _may_have_value(node, _INTER_BROKER_NAME):
        yield Problem("name-empty", node.settings[_INTER_BROKER_NAME].origins)
    elif not chosen.is_known:
        yield chosen
    elif chosen.data in controller_listener_names(node).or_else(()) and _is_at_least(node, "4.0"):
        yield Problem("controller-listener", chosen.origins, name=chosen.data)
    else:
        names = [endpoint.name for endpoint in endpoints(listeners_setting(node).or_else(""))]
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
        endpoint.name
        for endpoint in endpoints(advertised.data)
        if endpoint.name not in controllers.data
    ]
    if chosen.or_else(None) in names:
        return
    if unresolved_name(advertised.data):
        yield unknown(
            phrase("unknown.no-value", name=phrase("part.listeners")), *advertised.origins
        )
    elif names and chosen.is_default:
        yield Problem("name-missing", advertised.origins, name=chosen.data, key=key)
    elif names:
        yield Problem("not-advertised", chosen.origins, name=chosen.or_else(None), key=key)


def _other_protocol(node: Node) -> Problems:
    chosen = inter_broker_listener(node)
    mapping = protocol_map(node)
    if _may_have_value(node, _INTER_BROKER_NAME) or not (chosen.is_known and mapping.is_known):
        return
    protocol = mapping.data.get(chosen.data, "")
    if connects_to_brokers(node) and protocol in PROTOCOLS and protocol != chosen.data:
        yield Problem("protocol-mismatch", mapping.origins, name=chosen.data, protocol=protocol)


def _only_listener(node: Node) -> str:
    """Return the broker's only listener if it can replace the chosen one, else ""."""
    names = [
        listener.name for listener in listeners(node) if not listener.is_controller.or_else(True)
    ]
    if (
        is_set(node, _INTER_BROKER_PROTOCOL)
        or not is_broker(node).or_else(False)
        or len(names) != 1
    ):
        return ""
    return "" if names[0] in ("?", written_text(node, _INTER_BROKER_NAME)) else names[0]


def _extended_advertised(node: Node) -> str:
    """Return advertised.listeners plus the inter-broker listener, or "" if that is not clear."""
    configured = written_text(node, ADVERTISED)
    name = written_text(node, _INTER_BROKER_NAME).strip().upper()
    if (
        not configured
        or not host_name(node)
        or any(endpoint.name == name for endpoint in endpoints(configured))
    ):
        return ""
    for listener in listeners(node):
        if (
            listener.name == name
            and listener.port.or_else(0)
            and not listener.is_controller.or_else(True)
        ):
            return f"{configured},{name}://{host_name(node)}:{listener.port.data}"
    return ""
