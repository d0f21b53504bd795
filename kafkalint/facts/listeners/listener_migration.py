"""The way of a running cluster to listeners with TLS, as steps that never stop replication.

Brokers cannot read from each other while a listener has one protocol on some of them and another
one on the rest. So each listener gets a successor with a port of its own, and goes when nothing
uses it any more. All findings about plaintext listeners share these steps.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from typing import NamedTuple

from kafkalint.facts import fact, once
from kafkalint.facts.authorization.authorizer import has_authorizer
from kafkalint.facts.encryption.listener_tls import client_auth
from kafkalint.facts.listeners.resolved_listeners import (
    UNKNOWN_HOST,
    endpoints,
    listeners,
    listeners_setting,
)
from kafkalint.facts.listeners.security_protocols import KEY, PROTOCOLS
from kafkalint.facts.nodes.node_roles import broker_count, brokers
from kafkalint.facts.settings.effective_settings import (
    effective,
    effective_for,
    image_family,
    is_set,
    line_for,
    variable_of,
)
from kafkalint.model import Cluster, Container, Listener, Node
from kafkalint.safety.visible import visible

_SUCCESSORS = {"PLAINTEXT": "SSL", "SASL_PLAINTEXT": "SASL_SSL"}
_ADVERTISED = "advertised.listeners"
_MECHANISMS = "sasl.enabled.mechanisms"
WAIT = "and wait each time until no partition is under-replicated"
ONE_BY_ONE = f"Restart the brokers one at a time, {WAIT}"
_FILE_NAMES = (
    "Put these files, and files with their passwords, into /etc/kafka/secrets. Name them in these"
    " variables, and set KAFKA_SSL_CLIENT_AUTH=required:\n\n"
    "- KAFKA_SSL_KEYSTORE_FILENAME, KAFKA_SSL_TRUSTSTORE_FILENAME\n"
    "- KAFKA_SSL_KEYSTORE_CREDENTIALS, KAFKA_SSL_KEY_CREDENTIALS, KAFKA_SSL_TRUSTSTORE_CREDENTIALS"
)


class Move(NamedTuple):
    """A listener without TLS, and the one that takes its place on the same broker."""

    old: Listener
    name: str
    protocol: str
    port: int
    is_new: bool
    needs_certificate: bool  # of every client


@once
def moves(cluster: Cluster) -> tuple[Move, ...]:
    """The successor of every listener without TLS that clients or brokers use."""
    if cluster.managed is not None:
        return ()
    taken = taken_ports(cluster)
    chosen: dict[tuple[object, ...], int] = {}
    result = []
    for listener in (each for node in brokers(cluster) for each in listeners(node)):
        protocol = _SUCCESSORS.get(listener.protocol.or_else("") or "")
        if protocol is None or listener.is_controller.or_else(False):
            continue
        present = _present(listener, protocol)
        if present is not None:
            port = present.advertised_port.or_else(None) or present.port.or_else(0) or 0
            used = present.protocol.data
            is_required = client_auth(present).or_else("") == "required"
            result.append(Move(listener, present.name, used, port, False, is_required))
            continue
        bound, shown = listener.port.or_else(None), listener.advertised_port.or_else(None)
        key = (listener.name, bound, shown)
        if key not in chosen:
            free = bound or 9093  # an unknown port is usually 9092
            while free in taken:
                free += 1
            chosen[key] = free
            taken.add(free)
        name = _name(listener, protocol)
        result.append(Move(listener, name, protocol, chosen[key], True, protocol == "SSL"))
    return tuple(result)


def taken_ports(cluster: Cluster) -> set[int]:
    """All ports that something listens on, or that are published."""
    own = [
        port.or_else(None)
        for node in cluster.nodes
        for listener in listeners(node)
        for port in (listener.port, listener.advertised_port)
    ]
    containers = [each.container for each in cluster.nodes]
    for container in (*containers, *(each.container for each in cluster.related_services)):
        if isinstance(container, Container):
            for each in container.ports:
                own += (each.target.or_else(None), each.published.or_else(None))
    return {port for port in own if port}


def _present(listener: Listener, protocol: str) -> Listener | None:
    """A listener with TLS that the same clients, or the other brokers, can use already."""
    wanted = {protocol} if listener.is_inter_broker.or_else(True) else {"SSL", "SASL_SSL"}
    for other in listeners(listener.node):
        is_same_place = other.advertised_host.or_else("?") == listener.advertised_host.or_else("?")
        if (
            other.protocol.or_else("") in wanted
            and is_same_place
            and other.is_client.or_else(False)
            and _takes_logins(other, listener)
        ):
            return other
    return None


def _takes_logins(listener: Listener, old: Listener) -> bool:
    """Whether those who log in on `old` can do so on another listener of its broker."""
    if listener.protocol.or_else("") != "SASL_SSL":
        return True
    enabled = effective_for(listener, _MECHANISMS).or_else(())
    if old.is_inter_broker.or_else(True):
        own = effective(old.node, "sasl.mechanism.inter.broker.protocol").or_else("")
        return own in enabled
    is_login = old.protocol.or_else("") == "SASL_PLAINTEXT"
    return not is_login or set(effective_for(old, _MECHANISMS).or_else(())) <= {*enabled}


def _name(listener: Listener, protocol: str) -> str:
    """PLAINTEXT_HOST becomes SSL_HOST, and CLIENTS becomes CLIENTS_SSL.

    Images that have no variable for settings of a name with "_" get one without.
    """
    old, node = listener.protocol.data, listener.node
    name = listener.name.replace(old, protocol) if old in listener.name else ""
    taken = {other.name for other in listeners(node)}
    name = name if name and name not in taken else f"{listener.name}_{protocol}"
    short = name.replace("_", "")
    has_no_variable = not variable_of(node, _own_key(name)) and variable_of(node, _own_key(short))
    return short if has_no_variable else name


def _own_key(name: str) -> str:
    return f"listener.name.{name.lower()}.ssl.client.auth"


@fact
def new_listeners_step(cluster: Cluster) -> str:
    """The first step: listeners with TLS beside the old ones; "" where they are there already."""
    new = [move for move in moves(cluster) if move.is_new]
    if not new:
        return ""
    parts = ["Add new listeners to the brokers:", "\n".join(map(visible, _ports(new)))]
    if any(not _has_keystore(move.old) for move in new):
        parts.append(
            "Each broker needs a keystore with a certificate for the names that it advertises,"
            " and a truststore with the CAs of the brokers' and the clients' certificates."
        )
        if any(_reads_file_names(move) for move in new):
            parts.append(_FILE_NAMES)
    if any(move.protocol == "SSL" for move in new) and any(
        has_authorizer(move.old.node).or_else(False) for move in new
    ):
        parts.append("Add the subjects of the brokers' certificates to super.users as well.")
    if any(_has_own_settings(move.old) for move in new):
        parts.append("Copy the settings that only the old listener has to the new one.")
    published = sorted({str(move.port) for move in new if _is_published(move.old)})
    if published:
        parts.append(f"Publish port{'' if len(published) == 1 else 's'} {', '.join(published)}.")
    return "\n\n".join([*parts, f"{_restart(cluster)}:", _settings(new, _added)])


@fact
def clients_step(cluster: Cluster) -> str:
    """The step in which clients change to listeners with TLS; "" without such clients."""
    own = [move for move in moves(cluster) if move.old.is_client.or_else(True)]
    ways: dict[str, list[str]] = {}
    for move in own:
        host = move.old.advertised_host.or_else("") or ""
        address = f"{host}:{move.port}" if host else f"port {move.port}"
        head = f"- from {move.old.name} to {move.name} (security.protocol={move.protocol})"
        ways.setdefault(head, []).append(address)
    lines = [visible(f"{head}: {', '.join(dict.fromkeys(each))}") for head, each in ways.items()]
    is_required = any(move.needs_certificate for move in own)
    start = "Give each client a certificate, then move" if is_required else "Move"
    return "\n".join([f"{start} the clients:", "", *lines]) if lines else ""


@fact
def replication_step(cluster: Cluster) -> str:
    """The step in which brokers change to a listener with TLS; "" if they use one."""
    own = [move for move in moves(cluster) if move.old.is_inter_broker.or_else(False)]
    if not own:
        return ""
    names = " and ".join(dict.fromkeys(move.name for move in own))
    text = f"Let the brokers replicate over listener {names}."
    if any(is_set(move.old.node, "security.inter.broker.protocol") for move in own):
        text += " Remove security.inter.broker.protocol: Kafka does not start with both."
    return f"{text} {_restart(cluster)}:\n\n{_settings(own, _chosen)}"


@fact
def old_listeners_step(cluster: Cluster) -> str:
    """The last step: the listeners without TLS go."""
    own = moves(cluster)
    if not own:
        return ""
    names = list(dict.fromkeys(move.old.name for move in own))
    them = "them" if len(names) > 1 else "it"
    return (
        f"When nothing uses {', '.join(names)} any more, remove {them} from all settings."
        f" {_restart(cluster)}."
    )


def _restart(cluster: Cluster) -> str:
    return "Restart the broker" if broker_count(cluster).or_else(0) == 1 else ONE_BY_ONE


def _ports(own: Iterable[Move]) -> Iterator[str]:
    """A line for each listener, with the brokers' names where their ports differ."""
    listeners_with_ports: dict[tuple[str, str], dict[int, str]] = {}
    for move in own:
        ports = listeners_with_ports.setdefault((move.name, move.protocol), {})
        ports.setdefault(move.port, move.old.node.name)
    for (name, protocol), ports in listeners_with_ports.items():
        texts = [
            f"{port} on {node}" if len(ports) > 1 else f"{port}" for port, node in ports.items()
        ]
        yield f"- {name}: protocol {protocol}, port {', '.join(texts)}"


def _has_keystore(listener: Listener) -> bool:
    return bool(effective_for(listener, "ssl.keystore.location").or_else(""))


def _reads_file_names(move: Move) -> bool:
    """Whether the image looks for names of files as soon as it advertises the new listener."""
    node = move.old.node
    family = image_family(node)
    has_names = family is not None and "KAFKA_SSL_KEYSTORE_FILENAME" in family.own
    return has_names and move.name.endswith("SSL") and is_set(node, _ADVERTISED)


def _has_own_settings(listener: Listener) -> bool:
    prefix = f"listener.name.{listener.name.lower()}."
    return any(key.startswith(prefix) for key in listener.node.settings)


def _is_published(listener: Listener) -> bool:
    container = listener.node.container
    ports = container.ports if container else ()
    return any(port.target.or_else(0) == listener.port.or_else(-1) for port in ports)


def _settings(
    own: Sequence[Move], lines_of: Callable[[Node, Sequence[Move]], Iterator[str]]
) -> str:
    """The settings as a block; under the broker's name where brokers differ."""
    by_lines: dict[tuple[str, ...], list[str]] = {}
    for node in dict.fromkeys(move.old.node for move in own):
        lines = tuple(lines_of(node, [move for move in own if move.old.node is node]))
        by_lines.setdefault(lines, []).append(node.name)
    block = []
    for lines, names in by_lines.items():
        block += [f"# {', '.join(names)}"] if len(by_lines) > 1 else []
        block += lines
    return "\n".join(f"    {visible(line)}" for line in block)


def _added(node: Node, own: Sequence[Move]) -> Iterator[str]:
    """The node's listener settings with the new listeners in them."""
    bound, shown = listeners_setting(node), node.settings.get(_ADVERTISED)
    is_shown = shown is not None and shown.is_known and is_set(node, _ADVERTISED)
    is_derived = node.container is not None and is_shown and not is_set(node, "listeners")
    if bound.is_known and not is_derived:
        points = [f"{move.name}://:{move.port}" for move in own]
        written = bound.data if is_set(node, "listeners") else bound.data.replace(UNKNOWN_HOST, "")
        yield line_for(node, "listeners", ",".join([written, *points]))
    if shown is not None and is_shown:
        hosts = {point.name: point.host for point in endpoints(shown.data)}
        points = [f"{m.name}://{hosts[m.old.name]}:{m.port}" for m in own if m.old.name in hosts]
        yield line_for(node, _ADVERTISED, ",".join([shown.data, *points]))
    yield line_for(node, KEY, protocol_map(node, {move.name: move.protocol for move in own}))
    for move in own:
        if move.needs_certificate:
            yield line_for(node, _own_key(move.name), "required")


def protocol_map(node: Node, more: Mapping[str, str]) -> str:
    """The whole listener.security.protocol.map with the protocols of `more` listeners.

    As soon as there is one, Kafka's own entries do not count.
    """
    written = node.settings.get(KEY)
    if written is not None and written.is_known:
        present = [written.data]
        names = {entry.partition(":")[0].strip().upper() for entry in written.data.split(",")}
    else:
        protocols = {each.name: each.protocol.or_else("") for each in listeners(node)}
        controllers = node.settings.get("controller.listener.names")
        for name in (controllers.or_else("") or "").split(",") if controllers else ():
            protocols.setdefault(name.strip().upper(), "PLAINTEXT")
        names = {name for name, protocol in protocols.items() if protocol in PROTOCOLS}
        present = [f"{name}:{protocols[name]}" for name in protocols if name in names]
    return ",".join([*present, *(f"{name}:{more[name]}" for name in more if name not in names)])


def _chosen(node: Node, own: Sequence[Move]) -> Iterator[str]:
    yield line_for(node, "inter.broker.listener.name", own[0].name)
