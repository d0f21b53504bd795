"""The listeners of a node, resolved as Kafka does: names, addresses, protocols, purposes.

Kafka: SocketServerConfigs.listenerListToEndPoints, AbstractKafkaConfig and
KafkaConfig.validateValues (which listener brokers and controllers use), and before 3.0
KafkaConfig.listeners (host.name and port where there are no listeners).

Kafka: AbstractKafkaConfig.effectiveListenerSecurityProtocolMap: without a map, listeners named
after a protocol use it, and controller listeners use PLAINTEXT if no name is a secure protocol.
"""

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from functools import lru_cache
from typing import NamedTuple

from kafkalint.core.hosts import is_loopback
from kafkalint.core.phrases import Reason, phrase
from kafkalint.core.regex import regex
from kafkalint.core.sentences import defaults_to
from kafkalint.core.unknown_reasons import invalid_value
from kafkalint.core.values import Provenance, Value, absent, all_origins, known, unknown
from kafkalint.core.visible import visible
from kafkalint.knowledge import versions
from kafkalint.model import Cluster, Node
from kafkalint.model.addresses import port_of
from kafkalint.model.facts import fact, subject
from kafkalint.model.facts.nodes import is_broker, is_controller, is_kraft, roles
from kafkalint.model.facts.releases import exact_release
from kafkalint.model.facts.settings import effective, is_set, unread_reason
from kafkalint.model.nodes import Listener
from kafkalint.syntax.placeholders import literal, no_value, partition, placeholder, split_list
from kafkalint.syntax.scalar import whole_number

_ENDPOINT = regex(
    r"^\s*([^:/]*)://(\[[^\]]*\]|(?:\$\{[^}]*\}|[^:])*(?::\d+(?=:\d))?)(?::(.*))?$", re.S
)
_BETWEEN_BROKERS = ("inter.broker.listener.name", "security.inter.broker.protocol")
UNKNOWN_HOST = "${host.name}"  # in listeners that follow from it
_DEFAULT = "PLAINTEXT://:9092"
_UNKNOWN_PART = "${listeners}"

PROTOCOLS = ("PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL")
PROTOCOL_MAP = "listener.security.protocol.map"

ADVERTISED = "advertised.listeners"
_NO_WILDCARD_RELEASE = (3, 9, 0)
"""The one release that rejects a controller listener on 0.0.0.0 (KAFKA-18281)."""
_NO_WILDCARD_OF_CONFLUENT = (7, 9, 0)
_CONFLUENT_IMAGES = ("cp-kafka", "cp-server", "confluent-local")


class Endpoint(NamedTuple):
    """`NAME://host:port`, as text; the port is "" where there is none."""

    name: str
    host: str
    port: str


@subject("listener")
def all_listeners(cluster: Cluster) -> Iterable[Listener]:
    """Return every listener of every node."""
    return (listener for node in cluster.nodes for listener in listeners(node))


@fact
def listeners(node: Node) -> tuple[Listener, ...]:
    """Return the node's listeners; one called "?" stands for those that are unknown."""
    if node.software != "kafka":
        return ()
    if node.explicit_listeners is not None:
        return node.explicit_listeners
    bound = listeners_setting(node)
    if not bound.is_known:
        advertised = tuple(_from_advertised(node))
        if not advertised and (mapped := _from_map(node, bound)):
            return mapped
        return (*advertised, _unknown_listener(node, bound))
    points = endpoints(bound.data)
    if not points and (mapped := _from_map(node, bound)):
        return mapped
    names = [point.name for point in points]
    by_name: dict[str, Listener] = {}
    for point in points:
        by_name.setdefault(point.name, _listener(node, point, bound, names))
    unresolved = unresolved_entry(bound.data)
    if unresolved:
        reason = no_value(unresolved, phrase("part.in-listeners", text=unresolved))
        by_name["?"] = _unknown_listener(node, unknown(reason, *bound.origins))
    return tuple(by_name.values())


def _unknown_listener(node: Node, bound: Value[str]) -> Listener:
    not_known = unknown(bound.reason, *bound.origins)
    return Listener(
        "?",
        node.anchor,
        node=node,
        protocol=not_known,
        host=not_known,
        port=not_known,
        advertised_host=not_known,
        advertised_port=not_known,
        is_controller=not_known,
        is_inter_broker=not_known,
        is_client=not_known,
    )


def _from_advertised(node: Node) -> Iterator[Listener]:
    """Yield the advertised listeners: Kafka starts only if `listeners` contains them all."""
    advertised = node.settings.get(ADVERTISED)
    if advertised is None:
        advertised = _legacy_listener(node, ("advertised.host.name",), ("advertised.port",))
    if advertised is None or not advertised.is_known:
        return
    points = endpoints(advertised.data)
    names = [point.name for point in points]
    for point in points:
        unresolved = point._replace(host=_UNKNOWN_PART, port=_UNKNOWN_PART)
        yield _listener(node, unresolved, advertised, names)


def _from_map(node: Node, bound: Value[str]) -> tuple[Listener, ...]:
    """Infer listeners from the protocol map, if all non-controller entries share a protocol.

    Every listener has an entry there, so at least one of them exists.
    """
    mapping = protocol_map(node)
    if not mapping.is_known or mapping.is_default or is_broker(node).is_false:
        return ()
    controllers = controller_listener_names(node).or_else(())
    names = [name for name in mapping.data if name not in controllers and "CONTROLLER" not in name]
    protocols = {mapping.data[name] for name in names}
    if len(protocols) != 1 or any(map(placeholder, (*names, *protocols))):
        return ()
    parts = (_UNKNOWN_PART, _UNKNOWN_PART)
    inferred = tuple(_listener(node, Endpoint(name, *parts), bound, names) for name in names)
    if is_controller(node).is_false or protocols == set(mapping.data.values()):
        return inferred
    # A controller listener has another protocol.
    return (*inferred, _unknown_listener(node, literal(bound)))


@fact
def listeners_setting(node: Node) -> Value[str]:
    """Return the text of `listeners`; PLAINTEXT://:9092 by default, in every version."""
    explicit = _text_value(node, "listeners")
    if explicit is not None:
        return explicit
    if node.incomplete_reason:
        return unknown(unread_reason(node, "listeners"), node.anchor)
    legacy = _legacy_listener(node, ("host.name",), ("port",))
    if legacy is not None:
        return legacy
    reason = defaults_to("Kafka", f"listeners={_DEFAULT}")
    return Value(_DEFAULT, (node.anchor,), Provenance.KAFKA, reason)


def _legacy_listener(
    node: Node, hosts: tuple[str, ...], ports: tuple[str, ...]
) -> Value[str] | None:
    """Return a listener from host.name and port, which Kafka supported up to 2.8."""
    if not any(_text_value(node, keys[0]) for keys in (hosts, ports)):
        return None
    if versions.at_least(node.version, "3.0").or_else(False):
        return None
    host = _first_text(node, hosts)
    port = _first_text(node, ports)
    # The protocol is known even if the host or the port is not.
    host_text = "" if host is None else host.or_else(UNKNOWN_HOST)
    port_text = "9092" if port is None else port.or_else("${port}")
    origins = all_origins(part for part in (host, port) if part is not None)
    return known(f"PLAINTEXT://{host_text}:{port_text}", *origins)


def _first_text(node: Node, keys: tuple[str, ...]) -> Value[str] | None:
    values = (_text_value(node, key) for key in keys)
    return next((value for value in values if value is not None), None)


def _listener(node: Node, point: Endpoint, bound: Value[str], names: Sequence[str]) -> Listener:
    name = point.name
    controller = _is_controller_listener(node, name)
    inter_broker = _is_inter_broker(node, name, names)
    host, port = _advertised(node, point, bound)
    client = _is_client(node, name, controller, inter_broker, names)
    if not client.is_true and controller.is_false:
        client = _is_published_for_clients(node, point, host, inter_broker) or client
    return Listener(
        name,
        bound.origins[0] if bound.origins else node.anchor,
        node=node,
        protocol=protocol_of(node, name, bound, names),
        host=_part(point.host, bound),
        port=_port(point.port, bound),
        advertised_host=host,
        advertised_port=port,
        is_controller=controller,
        is_inter_broker=inter_broker,
        is_client=client,
    )


def _advertised(node: Node, point: Endpoint, bound: Value[str]) -> tuple[Value[str], Value[int]]:
    """Return the advertised host and port; absent if the listener is not advertised."""
    advertised = _text_value(node, "advertised.listeners") or _legacy_listener(
        node, ("advertised.host.name", "host.name"), ("advertised.port", "port")
    )
    if advertised is None:
        if node.incomplete_reason:
            reason = unread_reason(node, "advertised.listeners")
            return unknown(reason, node.anchor), unknown(reason, node.anchor)
        return _part(point.host, bound), _port(point.port, bound)
    if advertised.is_unknown:
        not_known = unknown(advertised.reason, *advertised.origins)
        return not_known, not_known
    for other in endpoints(advertised.data):
        if other.name == point.name:
            return _part(other.host, advertised), _port(other.port, advertised)
    unresolved = placeholder(point.name) or unresolved_name(advertised.data)
    if unresolved:
        reason = no_value(unresolved, phrase("part.in-advertised", text=unresolved))
        return unknown(reason, *advertised.origins), unknown(reason, *advertised.origins)
    return absent(*advertised.origins), absent(*advertised.origins)


def _is_controller_listener(node: Node, name: str) -> Value[bool]:
    names = controller_listener_names(node)
    if names.is_unknown and _is_advertised_to_clients(node, name):
        return known(False, *node.settings["advertised.listeners"].origins)
    if name == "?" or names.is_unknown:
        return unknown(names.reason, *names.origins)
    if names.data and placeholder(name) and not _is_advertised_to_clients(node, name):
        return unknown(no_value(name), *names.origins)
    return known(name in names.data, *names.origins)


def _is_advertised_to_clients(node: Node, name: str) -> bool:
    """Return whether it is advertised under a name that is not a controller's."""
    advertised = node.settings.get("advertised.listeners")
    if advertised is None or not advertised.is_known or "CONTROLLER" in name:
        return False
    return any(point.name == name for point in endpoints(advertised.data))


@fact
def controller_listener_names(node: Node) -> Value[tuple[str, ...]]:
    """Return controller.listener.names in upper case; empty in ZooKeeper mode."""
    names = effective(node, "controller.listener.names")
    if names.is_known:
        return names.map(lambda listed: tuple(str(item).upper() for item in listed))
    kraft = is_kraft(node)
    if names.is_absent or (kraft.is_known and not kraft.data):
        return known((), *(kraft.origins if kraft.is_known else (node.anchor,)))
    return voter_listener_names(node) or names


def voter_listener_names(node: Node) -> Value[tuple[str, ...]] | None:
    """Return the listener on the port that controller.quorum.voters has for this node."""
    ports = voter_ports(node)
    bound = _text_value(node, "listeners")
    if not ports.or_else(None) or bound is None or not bound.is_known:
        return None
    names = tuple(point.name for point in endpoints(bound.data) if point.port in ports.data)
    return known(names, *all_origins((bound, ports))) if names else None


def voter_ports(node: Node) -> Value[set[str]]:
    """Return the node's ports in controller.quorum.voters; absent if the voters are unknown."""
    voters = node.settings.get("controller.quorum.voters")
    node_id = effective(node, "node.id").map(str).or_else("")
    if voters is None or not voters.is_known:
        return absent(node.anchor)
    entries = [entry.strip().partition("@") for entry in split_list(voters.data)]
    ports = {port_of(address) for voter_id, _, address in entries if voter_id == node_id}
    return known(ports, *voters.origins)


def _is_inter_broker(node: Node, name: str, names: Sequence[str]) -> Value[bool]:
    """Return whether it is the inter-broker listener, as a broker's only listener always is."""
    broker = is_broker(node)
    if broker.is_known and not broker.data:
        return known(False, *broker.origins)
    chosen = inter_broker_listener(node)
    if chosen.is_known:
        return chosen.map(lambda listed: listed == name)
    controllers = controller_listener_names(node)
    if controllers.is_known:
        broker_listeners = [other for other in names if other not in controllers.data]
        if broker_listeners == [name]:
            return known(True, *controllers.origins)
    if len(names) == 1 and broker.is_known:
        return known(True, *broker.origins)
    return unknown(chosen.reason, *chosen.origins)


def _is_client(
    node: Node,
    name: str,
    controller: Value[bool],
    inter_broker: Value[bool],
    names: Sequence[str],
) -> Value[bool]:
    """Return whether clients use it: it is neither a controller listener nor reserved for brokers.

    If no inter-broker listener is set, it is PLAINTEXT, which clients use as well.
    """
    if not controller.is_known:
        return controller
    if controller.data or not is_broker(node).or_else(True):
        return known(False, *controller.origins)
    has_others = any(
        other != name and not _is_controller_listener(node, other).or_else(False) for other in names
    )
    has_inter_broker_setting = any(is_set(node, key) for key in _BETWEEN_BROKERS)
    is_named = inter_broker.is_unknown and "CLIENT" in name
    if not has_others or is_named or (not has_inter_broker_setting and inter_broker.is_known):
        return known(True, *controller.origins)
    return inter_broker.map(lambda is_inter_broker: not is_inter_broker)


def _is_published_for_clients(
    node: Node, point: Endpoint, host: Value[str], inter_broker: Value[bool]
) -> Value[bool] | None:
    """Return whether Docker publishes it although brokers reach it by the container's name."""
    container = node.container
    if container is None or not is_broker(node).or_else(False):
        return None
    if inter_broker.or_else(False):  # brokers on other machines may need what is published
        container_names = {"", *(name.lower() for name in container.names)}
        advertised_host = host.data.lower() if host.is_known and host.data is not None else "?"
        if advertised_host not in container_names and not is_loopback(advertised_host):
            return None
    for port in container.ports:
        if port.protocol == "tcp" and port.target.map(str).or_else("") == point.port:
            return known(True, port.origin)
    return None


@fact
def shown_name(listener: Listener) -> str:
    """Return the name for messages: "plain" for Strimzi's PLAIN-9092."""
    return visible(listener.written_name) or listener.name


@fact
def inter_broker_listener(node: Node) -> Value[str]:
    """Return the name of the inter-broker listener."""
    name = effective(node, "inter.broker.listener.name")
    if name.is_known and name.data:
        return name.map(lambda text: str(text).upper())
    if name.is_unknown:
        return unknown(name.reason, *name.origins)
    return effective(node, "security.inter.broker.protocol").map(lambda text: str(text).upper())


@lru_cache(maxsize=1024)
def endpoints(text: str | None) -> tuple[Endpoint, ...]:
    """Parse the text of `listeners`, skipping entries that are not `NAME://host:port`."""
    parsed = []
    for part in split_list(text or ""):
        match = _ENDPOINT.match(part.strip())
        if match:
            name, host, port = match.groups()
            parsed.append(Endpoint(name.strip().upper(), host.strip(), (port or "").strip()))
    return tuple(parsed)


@lru_cache(maxsize=1024)
def unresolved_entry(text: str) -> str | None:
    """Return a placeholder that may stand for more listeners: `${MORE}` in `A://:9092,${MORE}`."""
    parts = (part.strip() for part in split_list(text))
    return placeholder(",".join(part for part in parts if not _ENDPOINT.match(part)))


def unresolved_name(text: str) -> str | None:
    """Return a placeholder that may stand for the name of a listener, or for more listeners."""
    return unresolved_entry(text) or placeholder(",".join(point.name for point in endpoints(text)))


def _text_value(node: Node, key: str) -> Value[str] | None:
    value = node.settings.get(key)
    return value if value is not None and (value.is_unknown or value.data) else None


def _part(text: str, setting: Value[str]) -> Value[str]:
    unresolved = placeholder(text)
    if unresolved:
        return unknown(no_value(unresolved), *setting.origins)
    return Value(text.strip("[]"), setting.origins, setting.provenance, setting.reason)


def _port(text: str, setting: Value[str]) -> Value[int]:
    unresolved = placeholder(text)
    if unresolved:
        return unknown(no_value(unresolved), *setting.origins)
    number = whole_number(text)
    if number is None:
        reason = phrase("port.invalid", text=text)
        return unknown(reason, *setting.origins) if text else absent(*setting.origins)
    return Value(number, setting.origins, setting.provenance, setting.reason)


def extended_protocol_map(node: Node, more: Mapping[str, str]) -> str:
    """Return the whole listener.security.protocol.map with the protocols of `more` listeners.

    Setting the map replaces all of Kafka's default entries.
    """
    explicit_map = node.settings.get(PROTOCOL_MAP)
    if explicit_map is not None and explicit_map.is_known:
        entries = [explicit_map.data]
        names = {entry.partition(":")[0].strip().upper() for entry in explicit_map.data.split(",")}
    else:
        protocols = {listener.name: listener.protocol.or_else("") for listener in listeners(node)}
        if controllers := node.settings.get("controller.listener.names"):
            for name in controllers.or_else("").split(","):
                protocols.setdefault(name.strip().upper(), "PLAINTEXT")
        names = {name for name, protocol in protocols.items() if protocol in PROTOCOLS}
        entries = [f"{name}:{protocols[name]}" for name in protocols if name in names]
    return ",".join([*entries, *(f"{name}:{more[name]}" for name in more if name not in names)])


@fact
def protocol_map(node: Node) -> Value[dict[str, str]]:
    """Return listener.security.protocol.map as written; absent if it is not set.

    An empty map is not absent: with it, Kafka has no protocol for any listener.
    """
    value = node.settings.get(PROTOCOL_MAP)
    if value is None:
        if node.incomplete_reason:
            return unknown(unread_reason(node, PROTOCOL_MAP), node.anchor)
        return absent(node.anchor)
    return value.map(_parse_protocol_map)


def _parse_protocol_map(text: str) -> dict[str, str]:
    pairs: dict[str, str] = {}
    for entry in split_list(text):
        name, colon, protocol = partition(entry.strip(), ":")
        if colon or placeholder(name):
            pairs[name.strip().upper()] = protocol.strip().upper()
    return pairs


def protocol_of(node: Node, name: str, bound: Value[object], names: Sequence[str]) -> Value[str]:
    """Return the protocol of the listener `name`, one of the `names` in the text `bound`.

    Its origin is the map if that decides the protocol, else `bound`.
    """
    unresolved = placeholder(name)
    if unresolved:
        return unknown(no_value(_as_written(unresolved, node)), *bound.origins)
    mapping = protocol_map(node)
    if mapping.is_unknown:
        is_from_image = mapping.origins == (node.anchor,)
        if is_from_image and name in PROTOCOLS and not bound.is_default:
            return _named_after_protocol(node, name, bound)  # maps hardly contradict names
        return unknown(mapping.reason, *mapping.origins)
    if mapping.is_known:
        return _mapped(node, name, bound, mapping)
    if name in PROTOCOLS:
        return _named_after_protocol(node, name, bound)
    if name in _plaintext_by_default(node, names):
        reason = defaults_to("Kafka", f"{name}:PLAINTEXT")
        return Value("PLAINTEXT", bound.origins, Provenance.KAFKA, reason)
    if _may_be_controller_listener(node, name):
        return effective(node, "controller.listener.names").propagate()
    return unknown(_unmapped_reason(name), *bound.origins)


def _may_be_controller_listener(node: Node, name: str) -> bool:
    """Return whether unknown controller.listener.names may give it the default protocol."""
    if is_kraft(node).is_false or name == inter_broker_listener(node).or_else(None):
        return False
    return effective(node, "controller.listener.names").is_unknown


def _unmapped_reason(name: str) -> Reason:
    return invalid_value(
        phrase("security.unmapped-listener", name=name, key=PROTOCOL_MAP), PROTOCOL_MAP
    )


def _mapped(
    node: Node, name: str, bound: Value[object], mapping: Value[dict[str, str]]
) -> Value[str]:
    first, second = (bound, mapping) if mapping.is_default else (mapping, bound)
    origins = tuple(dict.fromkeys((*first.origins, *second.origins)))
    text = mapping.data.get(name)
    if mapping.is_default and text == name:
        return _named_after_protocol(node, name, bound)
    if text is None:
        unresolved = next(filter(None, map(placeholder, mapping.data)), None)
        if unresolved:
            return unknown(_unresolved_in_map(unresolved, node), *origins)
        return unknown(_unmapped_reason(name), *origins)
    unresolved = placeholder(text)
    if unresolved:
        return unknown(_unresolved_in_map(unresolved, node), *origins)
    return Value(text, origins, mapping.provenance, mapping.reason)


def _unresolved_in_map(tag: str, node: Node) -> Reason:
    written = _as_written(tag, node)
    return no_value(written, phrase("part.in-protocol-map", text=written))


def _as_written(tag: str, node: Node) -> str:
    """Return a placeholder of a name or a protocol as it was before these became upper case."""
    keys = ("listeners", PROTOCOL_MAP, "controller.listener.names", "inter.broker.listener.name")
    texts = (node.settings[key].or_else("") for key in keys if key in node.settings)
    written = re.search(re.escape(tag), " ".join(texts), re.IGNORECASE)
    return written[0] if written else tag


def _named_after_protocol(node: Node, name: str, bound: Value[object]) -> Value[str]:
    """Return the listener's name as its protocol.

    Explicit unless `bound` is Kafka's own default.
    """
    if bound.is_default and bound.origins != (node.anchor,):
        return Value(name, bound.origins)
    return Value(name, bound.origins, bound.provenance, bound.reason)


def _plaintext_by_default(node: Node, names: Sequence[str]) -> frozenset[str]:
    """Return the controller listeners that Kafka maps to PLAINTEXT by default, since 3.1."""
    if versions.at_least(node.version, "3.1").is_false or not is_kraft(node).or_else(False):
        return frozenset()
    listed = effective(node, "controller.listener.names").or_else(())
    controllers = [str(item).upper() for item in listed]
    secure = any(name in PROTOCOLS and name != "PLAINTEXT" for name in (*controllers, *names))
    return frozenset() if secure else frozenset(controllers)


@fact
def advertised_setting(node: Node) -> Value[str]:
    """Return the text of advertised.listeners, absent if it is not set."""
    value = node.settings.get(ADVERTISED)
    if value is not None and (value.is_unknown or value.data.strip()):
        return value
    if node.incomplete_reason:
        return unknown(unread_reason(node, ADVERTISED), node.anchor)
    return absent(node.anchor)


def rejected_wildcards(node: Node) -> list[str]:
    """Return the controller listeners on 0.0.0.0, which Kafka 3.9.0 treats as advertised."""
    if not _rejects_wildcard(node):
        return []
    advertised = advertised_setting(node)
    if advertised.is_unknown or unresolved_name(advertised.or_else("")):
        return []
    names = {*controller_listener_names(node).or_else(())}
    names -= {point.name for point in endpoints(advertised.or_else(None))}
    bound = endpoints(listeners_setting(node).or_else(""))
    return [point.name for point in bound if point.name in names and point.host == "0.0.0.0"]


def _rejects_wildcard(node: Node) -> bool:
    release = exact_release(node).or_else("")
    if versions.has_patch_level(release):
        return versions.release_numbers(release) == _NO_WILDCARD_RELEASE
    image = node.container.image if node.container else None
    if image is None or image.family not in _CONFLUENT_IMAGES:
        return False
    return versions.release_numbers(image.tag.or_else("")) == _NO_WILDCARD_OF_CONFLUENT


def listener_lists(node: Node) -> list[tuple[str, Value[str]]]:
    """Return the values of listeners and advertised.listeners that are known, with their keys."""
    both = (("listeners", listeners_setting(node)), (ADVERTISED, advertised_setting(node)))
    return [(key, value) for key, value in both if value.is_known]


def mapped_names(node: Node) -> Iterator[tuple[str, Value[bool]]]:
    """Yield each listener name that needs a security protocol, and whether it has one."""
    bound = listeners_setting(node)
    names = [point.name for point in endpoints(bound.data)] if bound.is_known else []
    required: dict[str, Value[object]] = {}
    for _, value in listener_lists(node):
        for point in endpoints(value.data):
            required.setdefault(point.name, value)
    controllers = controller_listener_names(node)
    mapped_since = versions.at_least(node.version, "3.0").or_else(True)
    is_broker_only = is_kraft(node).or_else(False) and roles(node).or_else(()) == ("broker",)
    if controllers.is_known and is_broker_only and mapped_since:
        # Kafka 3.0 takes the name of an unmapped controller listener as its protocol.
        is_strict = versions.at_least(node.version, "3.1").or_else(True)
        for name in controllers.data:
            if is_strict or name not in PROTOCOLS:
                required.setdefault(name, controllers)
    for name, setting in required.items():
        mapped = has_protocol(node, name, setting, names)
        yield name, mapped if mapped.is_unknown else mapped.at(setting.origins)


def has_protocol(node: Node, name: str, bound: Value[object], names: list[str]) -> Value[bool]:
    """Return whether listener.security.protocol.map or Kafka's default has an entry for `name`."""
    protocol = protocol_of(node, name, bound, names)
    if protocol.is_known:
        return known(True, *protocol.origins)
    mapping = protocol_map(node)
    keys = mapping.data if mapping.is_known else {}
    is_open = mapping.is_unknown or any(placeholder(text) for text in (name, *keys))
    may_have_default = not is_kraft(node).is_known or _may_be_controller_listener(node, name)
    if is_open or name in keys or (mapping.is_absent and may_have_default):
        return unknown(protocol.reason, *protocol.origins)
    return known(False, *protocol.origins)
