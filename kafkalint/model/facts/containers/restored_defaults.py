"""The working configuration of an image again, for the only node of a cluster, for fixes."""

from __future__ import annotations

from kafkalint.model import Node
from kafkalint.model.facts import fact
from kafkalint.model.facts.containers.image_variables import missing_essentials
from kafkalint.model.facts.listeners.migration import protocol_map
from kafkalint.model.facts.listeners.resolved_listeners import listeners

_CONTROLLER = "CONTROLLER"
_USUAL_PORT = 9093


@fact
def is_missing_all(node: Node) -> bool:
    """Whether nothing of a working configuration is left on the only node of its cluster."""
    return len(missing_essentials(node).or_else(()) or ()) == 4 and len(node.cluster.nodes) == 1


def _port(node: Node) -> int:
    """Where the controller listens: the first port that is free."""
    taken = {each.port.or_else(None) for each in listeners(node)}
    return next(port for port in range(_USUAL_PORT, 65536) if port not in taken)


@fact
def own_vote(node: Node) -> str:
    """controller.quorum.voters of a node that is alone; "" where it is not, or has voters."""
    return f"1@localhost:{_port(node)}" if is_missing_all(node) else ""


@fact
def listeners_with_controller(node: Node) -> str:
    """`listeners` with one for the controller beside those that the node has; "" as above."""
    own = [f"{each.name}://:{each.port.or_else('')}" for each in listeners(node)]
    return ",".join([*own, f"{_CONTROLLER}://:{_port(node)}"]) if is_missing_all(node) else ""


@fact
def protocols_with_controller(node: Node) -> str:
    """listener.security.protocol.map with the controller's listener; "" as above."""
    return protocol_map(node, {_CONTROLLER: "PLAINTEXT"}) if is_missing_all(node) else ""
