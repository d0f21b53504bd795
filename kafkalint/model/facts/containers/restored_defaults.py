"""Settings that restore an image's default configuration on a single-node cluster."""

from __future__ import annotations

from kafkalint.model import Node
from kafkalint.model.facts import fact
from kafkalint.model.facts.containers.image_variables import missing_essentials
from kafkalint.model.facts.listeners.migration import protocol_map
from kafkalint.model.facts.listeners.resolution import listeners

_CONTROLLER = "CONTROLLER"
_USUAL_PORT = 9093


@fact
def is_missing_all(node: Node) -> bool:
    """Return whether the cluster's only node lacks all required KRaft settings."""
    return len(missing_essentials(node).or_else(()) or ()) == 4 and len(node.cluster.nodes) == 1


def _port(node: Node) -> int:
    """Return the first free port for the controller listener."""
    taken = {listener.port.or_else(None) for listener in listeners(node)}
    return next(port for port in range(_USUAL_PORT, 65536) if port not in taken)


@fact
def own_vote(node: Node) -> str:
    """Return a single-node controller.quorum.voters; "" unless `is_missing_all`."""
    return f"1@localhost:{_port(node)}" if is_missing_all(node) else ""


@fact
def listeners_with_controller(node: Node) -> str:
    """Return `listeners` with a controller listener added; "" unless `is_missing_all`."""
    own = [f"{listener.name}://:{listener.port.or_else('')}" for listener in listeners(node)]
    return ",".join([*own, f"{_CONTROLLER}://:{_port(node)}"]) if is_missing_all(node) else ""


@fact
def protocols_with_controller(node: Node) -> str:
    """Return the protocol map with a controller listener added; "" unless `is_missing_all`."""
    return protocol_map(node, {_CONTROLLER: "PLAINTEXT"}) if is_missing_all(node) else ""
