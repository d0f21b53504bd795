"""Checks that clients and nodes can still connect after a change."""

from collections.abc import Iterator
from itertools import chain, islice, product

from kafkalint.checks import Problem, Problems, check
from kafkalint.checks.changes.transitions import strimzi_kafka, working_pairs
from kafkalint.checks.encryption.tls import is_dialled_by_nodes, may_have_jvm_truststore
from kafkalint.core.comparison import differs
from kafkalint.core.hosts import is_loopback
from kafkalint.core.values import Value, known, unknown
from kafkalint.model import Cluster, Container, Listener, Node, Transition, platform_of
from kafkalint.model.facts import fact
from kafkalint.model.facts.authentication import (
    CONTROLLER_MECHANISM,
    INTER_BROKER_MECHANISM,
    login_modules,
    mechanisms,
)
from kafkalint.model.facts.authorization import denies_anonymous
from kafkalint.model.facts.encryption import client_auth, has_truststore, uses_sasl, uses_tls
from kafkalint.model.facts.listeners.container_ports import all_ports, has_own_network
from kafkalint.model.facts.listeners.container_ports import listener as listener_behind
from kafkalint.model.facts.listeners.resolution import listeners
from kafkalint.model.facts.nodes import (
    copies,
    is_broker,
    is_controller,
    is_fully_described,
    is_operated,
)
from kafkalint.model.facts.settings import effective, effective_for

_UNPROVEN_CODES = ("address-changed", "tls-restricted")


@check
def connections(transition: Transition) -> Problems:
    """Yield the first reason for each listener why existing connections to it fail."""
    if transition.head.managed is not None:
        return
    problems = [*_strimzi_types(transition), *_ports_bound_to_loopback(transition)]
    for old, new in working_pairs(transition):
        for listener in listeners(old):
            if _is_comparable(listener, new):
                problems += islice(_listener_changes(listener, new), 1)
        problems += _lost_truststores(old, new)
        if not is_single_node(transition.base).or_else(False) and not is_operated(transition.head):
            problems += _peer_changes(old, new)
    reported = set()
    for problem in sorted(problems, key=lambda problem: problem.code in _UNPROVEN_CODES):
        if problem.item not in reported:
            reported.add(problem.item)
            yield problem


def successor(old: Listener, node: Node) -> Listener | None:
    """Return the listener of the changed node that the clients of `old` reach, or its namesake."""

    def similarity(new: Listener) -> tuple[bool, bool, bool]:
        has_port = old.port.is_known and old.port.data == new.port.or_else(None)
        return (
            bool(_address(old)) and _address(old) == _address(new),
            has_port,
            old.name == new.name,
        )

    best = max(listeners(node), key=similarity, default=None)
    return best if best and any(similarity(best)) else None


def _address(listener: Listener) -> str:
    host = listener.advertised_host.or_else("")
    port = listener.advertised_port.or_else(0)
    return f"{host.lower()}:{port}" if host and port else ""


def _is_comparable(old: Listener, node: Node) -> bool:
    base = old.node.cluster
    if old.name == "?" or "listeners" in old.node.changed:
        return False
    if base.running and is_operated(node.cluster) and not old.is_client.or_else(False):
        return False
    if old.is_controller.or_else(False):
        return is_controller(node).or_else(False) and not is_single_node(base).or_else(False)
    return bool(is_broker(node).or_else(True))


def _listener_changes(old: Listener, node: Node) -> Iterator[Problem]:
    new = successor(old, node)
    if new is None:
        remaining = listeners(node)
        names = {listener.name for listener in listeners(old.node)} - {"?"}
        if all(other.name in names or differs(old.port, other.port) for other in remaining):
            yield Problem("listener-removed", [other.anchor for other in remaining[:1]], old.name)
    elif old.node.cluster.running is not None:
        yield from chain(_port(old, new), _security(old, new))
    else:
        yield from chain(_port(old, new), _reachability(old, new), _security(old, new))
        before = _address(old)
        after = _address(new)
        if before and after and before != after:
            yield Problem(
                "address-changed", new.advertised_host.origins, old.name, before=before, after=after
            )


def _port(old: Listener, new: Listener) -> Iterator[Problem]:
    is_mapped = _host_ports(old).keys() & _host_ports(new).keys() or old.node.cluster.running
    if differs(old.port, new.port) and (
        not is_mapped or differs(old.advertised_port, new.advertised_port)
    ):
        yield Problem("port-changed", new.port.origins, old.name, before=old.port, after=new.port)


def _host_ports(listener: Listener) -> dict[int, bool]:
    """Return the ports of the host that lead to the listener, and whether each is on loopback."""
    container = listener.node.container
    if container is None or not listener.port.is_known:
        return {}
    is_local_by_port: dict[int, bool] = {}
    for port in container.ports:
        if port.published.is_known and port.target.or_else(0) == listener.port.data:
            number = port.published.data
            are_others_local = is_local_by_port.get(number, True)
            is_local_by_port[number] = are_others_local and is_loopback(port.host_ip.or_else(""))
    return is_local_by_port


def _reachability(old: Listener, new: Listener) -> Iterator[Problem]:
    """Yield the changes after which some clients cannot reach the listener's port."""
    had_remote_clients = not is_loopback(old.advertised_host.or_else(""))
    moves_to_loopback = old.host.map(is_loopback).is_false and new.host.map(is_loopback).is_true
    if had_remote_clients and moves_to_loopback:
        yield Problem("access-restricted", new.host.origins, old.name)
    if old.is_external.is_true and new.is_external.is_false:
        yield Problem("access-restricted", new.is_external.origins, old.name)
    container = new.node.container
    if container and _has_known_mappings(new, container) and _may_have_clients_on_host(old):
        yield from _port_mappings(old, new, container)


def _has_known_mappings(listener: Listener, container: Container) -> bool:
    if not has_own_network(container) or not listener.port.is_known:
        return False
    return not any(port.published.is_unknown or port.target.is_unknown for port in container.ports)


def _may_have_clients_on_host(listener: Listener) -> bool:
    if listener.is_controller.is_true and listener.advertised_host.is_absent:
        return False
    # Clients outside Docker cannot use a listener that advertises the name of its container.
    host = listener.advertised_host.or_else("")
    return "." in host or listener.node.cluster.member(host) is None


def _port_mappings(old: Listener, new: Listener, container: Container) -> Iterator[Problem]:
    """Yield the host ports that the new container no longer publishes, or only on loopback."""
    had_remote_clients = not is_loopback(old.advertised_host.or_else(""))
    is_local_by_port = _host_ports(new)
    origins = [port.origin for port in container.ports] or [new.node.anchor]
    for number, was_local in _host_ports(old).items():
        if number not in is_local_by_port:
            if old.advertised_port.or_else(number) == number:
                yield Problem("port-unpublished", origins, old.name, number=number)
        elif is_local_by_port[number] and not was_local and had_remote_clients:
            yield Problem("access-restricted", origins, old.name)


def _ports_bound_to_loopback(transition: Transition) -> Iterator[Problem]:
    """Yield the ports that other machines can no longer reach, except those of Kafka listeners."""
    if not platform_of(transition.head).is_single_host:
        return
    head_ports = list(all_ports(transition.head))
    for old in all_ports(transition.base):
        if listener_behind(old) is not None or is_loopback(old.port.host_ip.or_else("")):
            continue
        bindings = [new.port for new in head_ports if new.identity == old.identity]
        if bindings and all(is_loopback(port.host_ip.or_else("")) for port in bindings):
            origins = [port.origin for port in bindings]
            yield Problem(
                "bound-to-loopback", origins, old.title, service=old.service, number=old.name
            )


def _removed(before: Value[tuple[str, ...]], after: Value[tuple[str, ...]]) -> tuple[str, ...]:
    """Return the items that only `before` has; none if `after` is empty or not known."""
    remaining = after.or_else(())
    if not remaining:
        return ()
    return tuple(name for name in before.or_else(()) if name not in remaining)


def _security(old: Listener, new: Listener) -> Iterator[Problem]:
    if differs(old.protocol, new.protocol):
        yield Problem(
            "protocol-changed",
            new.protocol.origins,
            old.name,
            before=old.protocol,
            after=new.protocol,
        )
    if any(key.startswith(old.prefix) for key in old.node.changed):
        return  # The listener's dynamic settings override the files.
    if uses_sasl(old).is_true:
        yield from _removed_mechanisms(old, new)
    yield from _client_certificates(old, new)
    if uses_tls(old).is_true:
        yield from _removed_tls_options(old, new)


def _removed_mechanisms(old: Listener, new: Listener) -> Iterator[Problem]:
    names = _removed(mechanisms(old), mechanisms(new))
    if not names:
        return
    if old.is_controller.is_true:
        is_used = effective(old.node, CONTROLLER_MECHANISM).or_else(None) in names
    else:
        # Kafka's default, GSSAPI, has no clients unless Kerberos is set up.
        is_default = names == ("GSSAPI",) and mechanisms(old).is_default
        is_used = not is_default or _has_kerberos(old)
    if is_used:
        yield Problem("mechanism-removed", mechanisms(new).origins, old.name, names=names)


def _client_certificates(old: Listener, new: Listener) -> Iterator[Problem]:
    before = client_auth(old)
    after = client_auth(new)
    if not differs(before, after):
        return
    if after.data == "required":
        yield Problem("certificate-required", after.origins, old.name, before=before.data)
    becomes_anonymous = after.data == "none" and old.protocol.or_else("") == "SSL"
    if becomes_anonymous and denies_anonymous(new.node).is_true:
        yield Problem("certificate-ignored", after.origins, old.name)


def _removed_tls_options(old: Listener, new: Listener) -> Iterator[Problem]:
    for key in ("ssl.enabled.protocols", "ssl.cipher.suites"):
        after = effective_for(new, key)
        if names := _removed(effective_for(old, key), after):
            yield Problem("tls-restricted", after.origins, old.name, names=names)


def _lost_truststores(old: Node, new: Node) -> Iterator[Problem]:
    """Yield the listeners that verify certificates, and fall back to the JVM's public CAs."""
    if new.incomplete_reason or is_operated(new.cluster) or may_have_jvm_truststore(new):
        return
    if any("ssl.truststore." in key for key in old.changed):
        return  # The dynamic settings outlast a restart.
    for before in listeners(old):
        after = successor(before, new)
        if after is None or not (uses_tls(before).is_true and uses_tls(after).is_true):
            continue
        store = effective_for(before, "ssl.truststore.location")
        if not store.or_else("") or has_truststore(after) or not _verifies_peers(after):
            continue
        # A pull request may follow a move to a public CA, which the files do not show.
        is_possible = old.cluster.running is None
        yield Problem("truststore-removed", [after.anchor], before.name, is_possible=is_possible)


def _verifies_peers(listener: Listener) -> bool:
    return is_dialled_by_nodes(listener) or client_auth(listener).or_else("") == "required"


def _has_kerberos(listener: Listener) -> bool:
    modules = login_modules(listener, "GSSAPI").or_else(())
    if any(module.short == "Krb5LoginModule" for module in modules):
        return True
    return effective_for(listener, "sasl.kerberos.service.name").is_known


def _peer_changes(old: Node, new: Node) -> Iterator[Problem]:
    """Yield the listeners and mechanisms that a restarted node needs before its peers have them."""
    offered = {listener.name: listener for listener in listeners(old)}
    if "?" in offered:
        return
    for listener in listeners(new):
        name = listener.name
        is_inter_broker = listener.is_inter_broker.is_true and is_broker(old).is_true
        if name not in offered:
            if is_inter_broker:
                yield Problem("peers-not-ready", [listener.anchor], name, needed=name)
        elif is_inter_broker:
            yield from _peer_mechanism(offered[name], new, INTER_BROKER_MECHANISM)
        elif listener.is_controller.is_true:
            yield from _peer_mechanism(offered[name], new, CONTROLLER_MECHANISM)


def _peer_mechanism(old: Listener, node: Node, key: str) -> Iterator[Problem]:
    """Yield a problem if `key` on the changed node selects a mechanism that `old` lacks."""
    used = effective(node, key)
    if not uses_sasl(old).is_true or not differs(effective(old.node, key), used):
        return
    enabled = mechanisms(old)
    if enabled.is_known and used.data not in enabled.data:
        yield Problem("peers-not-ready", used.origins, old.name, needed=used)


def _strimzi_types(transition: Transition) -> Iterator[Problem]:
    base = strimzi_kafka(transition.base)
    head = strimzi_kafka(transition.head)
    if base is None or head is None:
        return
    for old, new in product(base.kafka.listeners, head.kafka.listeners):
        has_same_port = old.port.is_known and old.port.data == new.port.or_else(None)
        if has_same_port and differs(old.kind, new.kind):
            yield Problem(
                "type-changed",
                new.kind.origins,
                old.identifier.upper(),
                before=old.kind,
                after=new.kind,
            )


@fact
def is_single_node(cluster: Cluster) -> Value[bool]:
    """Return whether the cluster has only one Kafka process.

    The result is unknown if more may exist than are described.
    """
    kafka = [node for node in cluster.nodes if node.software == "kafka"]
    if len(kafka) != 1:
        return known(False, *(node.anchor for node in kafka))
    if cluster.gaps.unknown_nodes_reason and not is_fully_described(cluster):
        return unknown(cluster.gaps.unknown_nodes_reason, kafka[0].anchor)
    return copies(kafka[0]).map(lambda number: number == 1)
