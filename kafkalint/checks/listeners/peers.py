"""Checks that nodes have the listeners to which their peers connect.

A broker looks up its own inter-broker listener name among the endpoints of a peer. Brokers and
controllers connect with the protocol that their own listener.security.protocol.map has. The names
of controller listeners may differ: a static quorum of Kafka 4.4 still starts.
"""

from collections import Counter
from collections.abc import Sequence

from kafkalint.checks import Problem, Problems
from kafkalint.core.values import Value, all_origins
from kafkalint.model import Cluster, Listener, Node
from kafkalint.model.facts import once
from kafkalint.model.facts.listeners.resolution import (
    PROTOCOLS,
    controller_listener_names,
    listeners,
    listeners_setting,
    protocol_of,
)
from kafkalint.model.facts.nodes import brokers, controllers, may_run_together
from kafkalint.syntax.placeholders import placeholder


def peer_mismatches(node: Node) -> Problems:
    """Yield the differences from most other nodes that prevent connections between them."""
    yield from _inter_broker_mismatch(node)
    yield from _controller_mismatch(node)


def _inter_broker_mismatch(node: Node) -> Problems:
    usual = _usual_inter_broker_listener(node.cluster)
    chosen = _inter_broker_listener(node)
    if usual is None or chosen is None or not may_run_together(node, usual.node):
        return
    for source, target in ((usual, node), (chosen, usual.node)):
        by_name = {listener.name: listener for listener in listeners(target)}
        if source.name in by_name:
            yield from _protocol_mismatch(node, usual.node, source.name)
        elif "?" not in by_name and not any(map(placeholder, by_name)):
            origins = all_origins((chosen.is_inter_broker, chosen.port))
            yield Problem(
                "peer-listener-missing", origins, source.name, source=source.node, target=target
            )
            return


def _controller_mismatch(node: Node) -> Problems:
    usual = _usual_controller_listener(node.cluster)
    if usual is None or not may_run_together(node, usual.node):
        return
    if controller_listener_names(node).or_else(()) == (usual.name,):
        yield from _protocol_mismatch(node, usual.node, usual.name)


def _protocol_mismatch(node: Node, peer: Node, name: str) -> Problems:
    protocol = _protocol(node, name)
    expected = _protocol(peer, name).or_else("")
    actual = protocol.or_else("")
    if actual != expected and actual in PROTOCOLS and expected in PROTOCOLS:
        yield Problem(
            "peer-protocol-differs",
            protocol.origins,
            name,
            protocol=actual,
            peer=peer,
            expected=expected,
        )


def _protocol(node: Node, name: str) -> Value[str]:
    """Return the protocol of a name, for which the node need not have a listener."""
    names = [listener.name for listener in listeners(node)]
    return protocol_of(node, name, listeners_setting(node), names)


def _inter_broker_listener(node: Node) -> Listener | None:
    for listener in listeners(node):
        if listener.is_inter_broker.is_true and not placeholder(listener.name):
            return listener
    return None


@once
def _usual_inter_broker_listener(cluster: Cluster) -> Listener | None:
    chosen = map(_inter_broker_listener, brokers(cluster))
    return _most_common([listener for listener in chosen if listener is not None])


@once
def _usual_controller_listener(cluster: Cluster) -> Listener | None:
    """Return the usual listener of controllers with only one; with more, the port decides."""
    candidates = []
    for node in controllers(cluster):
        names = controller_listener_names(node).or_else(())
        candidates += [listener for listener in listeners(node) if (listener.name,) == names]
    return _most_common(candidates)


def _most_common(candidates: Sequence[Listener]) -> Listener | None:
    counts = Counter(map(_name_and_protocol, candidates))
    return max(candidates, key=lambda listener: counts[_name_and_protocol(listener)], default=None)


def _name_and_protocol(listener: Listener) -> tuple[str, str]:
    return listener.name, listener.protocol.or_else("")
