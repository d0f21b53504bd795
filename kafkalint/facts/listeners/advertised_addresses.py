"""Advertised listeners: whether clients and other brokers can connect to them.

A client fetches the cluster's metadata from any broker and then connects to the addresses in it,
so an address that means something else to the client than to the broker does not work.
"""

from __future__ import annotations

import re
from collections.abc import Iterable

from kafkalint.containers.addresses import Address
from kafkalint.facts import fact, once
from kafkalint.facts.listeners.advertised_ports import (
    advertised_listeners,
    is_advertised_on_loopback,
    is_overridable,
    private_name,
    wrong_port,
)
from kafkalint.facts.listeners.bound_addresses import bound_to_itself, lost_docker
from kafkalint.facts.listeners.known_clients import redirection_of_clients
from kafkalint.facts.listeners.named_addresses import asks_zookeeper, lost_service
from kafkalint.facts.listeners.published_ports import exposure, has_own_network
from kafkalint.facts.listeners.refused_listeners import first_problem
from kafkalint.facts.listeners.resolved_listeners import hidden_part, listeners
from kafkalint.facts.nodes.node_roles import brokers, copies, is_kraft, may_run_together, runs
from kafkalint.kafka import versions
from kafkalint.model import Cluster, Container, Listener, Node, RelatedService
from kafkalint.model.hosts import DOCKER_HOST, is_loopback
from kafkalint.regex import regex
from kafkalint.values import Value, all_origins, any_of, known, unknown

META_ADDRESSES = frozenset({"0.0.0.0", "::", "0:0:0:0:0:0:0:0"})
_NO_CERTIFICATE = ", which no certificate covers: give the container a hostname"
SWARM_REPLACES = "clients lose the broker when Swarm starts a new container"
_DOCKER_BRIDGE = "172.17.0.1"  # of every Docker host
DOCKER_MACHINE = "192.168.99.100"  # in many examples since Docker Toolbox, given up in 2020
_TO_SELF = "so clients on other machines try to connect to themselves"
_LINK_LOCAL = regex(r"(?i)169\.254\.|\[?fe[89ab][0-9a-f]:")
_HOST_AND_PORT = regex(r"[^:]+:\d+")
_FOR_BROKERS = regex(r"(?i)inter|repl|inside|private|^brokers?$")  # names of their listeners


@fact
def advertised_problem(node: Node) -> Value[str]:
    """Why clients or brokers cannot use an advertised address; "" if they can."""
    checks = (_broken_address, _only_local, _clients_only_local, _open_but_local)
    return first_problem(node, checks)


@fact
def is_advertised_locally(node: Node) -> bool:
    """Whether the advertised addresses work, but only on the broker's own machine."""
    return not _broken_address(node).or_else("") and bool(advertised_problem(node).or_else(""))


def _broken_address(node: Node) -> Value[str]:
    """A fault that prevents connections in every environment."""
    checks = (_meta_address, _shared_address, _lost_brokers, _lost_related_services, wrong_port)
    others = (
        _lost_service,
        _lost_itself,
        bound_to_itself,
        lost_docker,
        _left_out,
        _unknown_name,
        private_name,
        _nameless,
        redirection_of_clients,
    )
    return first_problem(node, (*checks, *others))


def _no_problem(node: Node) -> Value[str]:
    return known("", node.anchor)


def _meta_address(node: Node) -> Value[str]:
    for listener in advertised_listeners(node):
        host = listener.advertised_host
        text = f"listener {listener.name} advertises {host.data}"
        if host.is_known and host.data in META_ADDRESSES:
            refused = host.data == "0.0.0.0"
            end = "Kafka refuses at startup" if refused else "clients cannot connect to"
            return known(f"{text}, which {end}", *host.origins)
        if host.or_else("") == DOCKER_MACHINE:
            text += ", the address of a Docker Machine VM, which does not exist on Docker Desktop"
            return known(text, *host.origins)
        if _HOST_AND_PORT.fullmatch(host.or_else("") or ""):
            text += f":{listener.advertised_port.data}, which has two ports"
            return known(text, *host.origins)
    return _no_problem(node)


def _shared_address(node: Node) -> Value[str]:
    """Two brokers that advertise the same address: clients reach only one of them."""
    mine = _addresses(node)
    for other in brokers(node.cluster):
        if other is node or not may_run_together(node, other):
            continue
        for (host, port), theirs in _addresses(other).items():
            own = mine.get((host, port))
            if own is None or (is_loopback(host) and not _share_machine(node, other)):
                continue
            if is_loopback(host) and _publishes(node, own) and not _publishes(other, theirs):
                continue  # the address is this broker's, and the other one has to change
            text = f"this broker and {other} advertise the same address ({host}:{port} on "
            text += f"listener {own.name}), so clients reach only one of them"
            return known(text, *all_origins([own.advertised_host, theirs.advertised_host]))
    if not mine or node.container is None:
        return _no_problem(node)
    (host, port), own = next(iter(mine.items()))
    text = f"listener {own.name} advertises {host}:{port}, the same address for all its copies"
    number = copies(node).map(lambda number: text if number > 1 else "")
    return number.at(own.advertised_host.origins)


def _addresses(node: Node) -> dict[tuple[str, int], Listener]:
    """Advertised listeners by host and port, without those that use the machine's own name."""
    return {
        (listener.advertised_host.data.lower(), listener.advertised_port.data): listener
        for listener in advertised_listeners(node)
        if listener.advertised_host.or_else("") and listener.advertised_port.is_known
    }


def _publishes(node: Node, listener: Listener) -> bool:
    """Whether Docker leads from the listener's advertised port on the host to its own."""
    wanted = (listener.advertised_port.data, listener.port.data)
    ports = node.container.ports if node.container else ()
    return any((each.published.data, each.target.data) == wanted for each in ports)


def _share_machine(one: Node, other: Node) -> bool:
    both = one.container is not None and other.container is not None
    return both and one.cluster.platform == "compose"


def _lost_brokers(node: Node) -> Value[str]:
    """Brokers in separate networks that advertise localhost to each other."""
    others = [
        other
        for other in brokers(node.cluster)
        if other is not node and may_run_together(node, other) and has_own_network(other.container)
    ]
    if not others or not has_own_network(node.container):
        return _no_problem(node)
    for listener in advertised_listeners(node):
        if listener.is_inter_broker.or_else(False) and is_advertised_on_loopback(listener):
            host = listener.advertised_host
            text = f"inter-broker listener {listener.name} advertises {host.data}: "
            return known(f"{text}each broker connects to itself", *host.origins)
    return _no_problem(node)


def _nameless(node: Node) -> Value[str]:
    """A listener that is advertised by the ID of its container, which changes."""
    container, check = node.container, node.settings.get("ssl.endpoint.identification.algorithm")
    if container is None or node.pod or not container.hostname.is_absent:
        return _no_problem(node)
    is_checked = (check is None or check.or_else("?")) and versions.at_least(node.version, "2.0")
    shown = advertised_listeners(node)
    is_alone = node.cluster.platform == "swarm" and len(brokers(node.cluster)) == 1
    is_alone = is_alone and any(each.advertised_host.or_else("") for each in shown)
    for listener in shown:
        host, protocol = listener.advertised_host, str(listener.protocol.or_else(""))
        if not host.is_known or host.data:
            continue
        is_unverified = protocol.endswith("SSL") and is_checked and is_checked.or_else(False)
        if is_unverified or is_alone:
            end = _NO_CERTIFICATE if is_unverified else f": {SWARM_REPLACES}"
            text = f"listener {listener.name} advertises the container ID{end}"
            return known(text, *host.origins)
    return _no_problem(node)


def _lost_service(node: Node) -> Value[str]:
    """A Service of Kubernetes that is advertised and does not lead to the broker's pods."""
    if node.container is None or node.pod is None:
        return _no_problem(node)
    for listener in advertised_listeners(node):
        host, port = listener.advertised_host, listener.advertised_port
        address = Address(str(host.or_else("")).lower(), str(port.or_else("")))
        lost = lost_service(address, node.container)
        if lost.or_else(""):
            text = f"listener {listener.name} advertises {host.data}:{port.data}, but {lost.data}"
            return known(text, *host.origins, *lost.origins)
    return _no_problem(node)


def _lost_itself(node: Node) -> Value[str]:
    """A controller with ZooKeeper that does not find its own broker where that is advertised."""
    container, bound = node.container, {each.port.or_else(None) for each in listeners(node)}
    if container is None or not has_own_network(container) or is_kraft(node).or_else(True):
        return _no_problem(node)
    for listener in advertised_listeners(node):
        host, port = listener.advertised_host, listener.advertised_port
        is_own = is_loopback(host.or_else("") or "") or host.or_else("") in container.names
        is_open = not port.is_known or None in bound or port.data in bound
        if is_own and not is_open and listener.is_inter_broker.or_else(False):
            text = f"listener {listener.name} advertises {host.data}:{port.data}, but the broker"
            text = f"{text} listens on {listener.port.data}: no partition gets a leader"
            return known(text, *port.origins, *listener.port.origins)
    return _no_problem(node)


def _unknown_name(node: Node) -> Value[str]:
    """A name without a domain that nothing beside the broker has, and neither has the broker."""
    container = node.container
    if container is None or not has_own_network(container):
        return _no_problem(node)
    for listener in advertised_listeners(node):
        host = str(listener.advertised_host.or_else("") or "").lower()
        if host in (*container.names, *container.other_hosts, *DOCKER_HOST) or is_loopback(host):
            continue
        near = container.resolves
        is_unknown = near is not None and host not in near and regex(r"[a-z][\w-]*").fullmatch(host)
        service = container.service_ports.get(host)
        if is_unknown or (service is not None and service.is_absent):
            what = "container" if node.pod is None else "Service"
            text = f"listener {listener.name} advertises {host}, and no {what} has this name"
            return known(text, *listener.advertised_host.origins)
    return _no_problem(node)


def redirects_containers(node: Node) -> bool:
    """Whether localhost is advertised to brokers or clients in containers."""
    checks = (_lost_brokers, _lost_related_services, _lost_itself)
    return bool(first_problem(node, checks).or_else(""))


@once
def _lost_related_services(node: Node) -> Value[str]:
    """Other containers that connect by the broker's name and are redirected to localhost."""
    shown = advertised_listeners(node)
    container = node.container
    is_on_machine = container is None and node.cluster.platform == "vm"
    if not is_on_machine and not has_own_network(container):
        return _no_problem(node)
    if not shown or not all(is_advertised_on_loopback(listener) for listener in shown):
        return _no_problem(node)
    redirected = [each for each in node.cluster.related_services if _speaks_to(each, node, shown)]
    names = ", ".join(each.name for each in redirected)
    names = names or ", ".join(container.awaited_by if container else ())
    if not names:
        return _no_problem(node)
    host = shown[0].advertised_host
    who = f"{'other ' if container else ''}containers ({names})"
    text = f"{who} are redirected to {host.data}, where there is no broker"
    return known(text, *host.origins, *(each.anchor for each in redirected))


def _speaks_to(related_service: RelatedService, node: Node, bound: Iterable[Listener]) -> bool:
    """Whether a related service in a network of its own connects to one of the `bound`
    listeners."""
    container = related_service.container
    if not isinstance(container, Container) or not has_own_network(container):
        return False
    ports = {str(each.port.data) for each in bound if each.port.is_known}
    names = node.container.names if node.container else DOCKER_HOST
    addresses = {f"{name}:{port}".lower() for name in names for port in ports}
    values = (*(each.value for each in container.variables), container.command)
    return asks_zookeeper(container) or any(
        _mentions(value.data.lower(), addresses) for value in values if value.is_known
    )


def _mentions(text: str, addresses: set[str]) -> bool:
    return any(
        re.search(rf"(?<![\w.-]){re.escape(address)}(?!\d)", text)
        for address in addresses
        if address in text
    )


def _only_local(node: Node) -> Value[str]:
    """No advertised address leads remote clients to this machine."""
    shown = advertised_listeners(node)
    if any(each.advertised_host.is_known and not _is_only_local(each) for each in shown):
        return _no_problem(node)
    written = node.settings.get("advertised.listeners")
    shows_all = written is not None and written.is_known and not hidden_part(written.data)
    for listener in shown if shows_all else listeners(node):
        host = listener.advertised_host
        if host.is_unknown and listener.is_controller.or_else(False) is False:
            return unknown(host.reason, *host.origins)
    if not shown:
        return _no_problem(node)
    places = all_origins(listener.advertised_host for listener in shown)
    if node.cluster.running is not None:
        reason = "the cluster was reached over loopback, so its clients may be on the same machine"
        return unknown(reason, *places)
    address = str(shown[0].advertised_host.data)
    if _LINK_LOCAL.match(address):
        text = f"only the link-local address {address} is advertised"
        return known(f"{text}, which clients in other networks cannot reach", *places)
    return known(f"only {address} is advertised, {_TO_SELF}", *places)


def _is_only_local(listener: Listener) -> bool:
    """Whether the advertised host means another machine, or none, outside the broker's own."""
    host = listener.advertised_host
    if not host.is_known or is_overridable(host):
        return False
    address: str = host.data
    is_own = is_loopback(address) or address == _DOCKER_BRIDGE
    return is_own or _LINK_LOCAL.match(address) is not None


def _clients_only_local(node: Node) -> Value[str]:
    """Client listeners on loopback, while brokers use another listener between each other.

    If that one is on loopback as well, the whole cluster is on one machine.
    """
    shown = advertised_listeners(node)
    if len(brokers(node.cluster)) < 2 or not shown:
        return _no_problem(node)
    clients = [each for each in shown if each.is_client.or_else(True)]
    own = [each for each in shown if each not in clients]
    if not clients or not own or not all(is_advertised_on_loopback(each) for each in clients):
        return _no_problem(node)
    if any(is_advertised_on_loopback(each) for each in own):
        return _no_problem(node)
    if any(not _FOR_BROKERS.search(each.name) or _is_used(each) for each in own):
        return _no_problem(node)
    names = ", ".join(each.name for each in clients)
    host = clients[0].advertised_host
    who = f"listener {names} advertises" if len(clients) == 1 else f"listeners {names} advertise"
    text = f"{who} {host.data}, {_TO_SELF}"
    return known(text, *all_origins(each.advertised_host for each in clients))


def _open_but_local(node: Node) -> Value[str]:
    """A listener that other machines reach, and that sends them to themselves.

    In a pod, it may be for `kubectl port-forward`.
    """
    if node.pod is not None or runs(node):
        return _no_problem(node)
    opened = [each for each in advertised_listeners(node) if _is_open_to_others(each)]
    for protocol in dict.fromkeys(each.protocol.or_else("") for each in opened):
        own = [each for each in opened if each.protocol.or_else("") == protocol]
        hosts = [each.advertised_host for each in own]
        if all(host.is_known and is_loopback(host.data) for host in hosts):
            end = " by default" if is_overridable(hosts[0]) else ""
            text = f"listener {own[0].name} advertises {hosts[0].data}{end}, {_TO_SELF}"
            return known(text, *all_origins(hosts))
    return _no_problem(node)


def _is_open_to_others(listener: Listener) -> bool:
    return exposure(listener).or_else("") in ("public", "network")


@fact
def is_on_docker_machine(node: Node) -> bool:
    """Whether it advertises an address that hardly any machine still has."""
    return DOCKER_MACHINE in [each.advertised_host.data for each in advertised_listeners(node)]


@fact
def is_advertised_by_default(node: Node) -> bool:
    """Whether an address on loopback is only a default, which may be overridden."""
    return any(is_overridable(each.advertised_host) for each in advertised_listeners(node))


def _left_out(node: Node) -> Value[str]:
    """A listener that is not advertised: brokers answer on it that no partition has a leader."""
    if runs(node) or node.cluster.managed is not None:
        return _no_problem(node)
    for listener in listeners(node):
        is_between_nodes = any_of([listener.is_controller, listener.is_inter_broker]).or_else(True)
        is_for_clients = not is_between_nodes and "CONTROLLER" not in listener.name
        if listener.advertised_host.is_absent and is_for_clients and listener.port.or_else(0):
            text = f"{listener.name} is not advertised: clients that connect to port"
            text = f"{text} {listener.port.data} find no broker to send records to"
            return known(text, *all_origins([listener.advertised_host, listener.port]))
    return _no_problem(node)


def _is_used(listener: Listener) -> bool:
    """Whether clients may use it: it is published, or a related service connects to it."""
    is_public = exposure(listener).or_else("public") == "public"
    return is_public or listener.name in _names_in_use(listener.node.cluster)


@once
def _names_in_use(cluster: Cluster) -> frozenset[str]:
    """Listeners that a related service connects to: one broker of them leads it to all others."""
    return frozenset(
        listener.name
        for node in brokers(cluster)
        for listener in listeners(node)
        if any(_speaks_to(each, node, (listener,)) for each in cluster.related_services)
    )
