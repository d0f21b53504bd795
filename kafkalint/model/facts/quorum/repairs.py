"""Corrected quorum settings for fixes, inferred from the rest of the deployment.

Each fact returns the complete value of a setting, or "" if it cannot be inferred.
"""

from __future__ import annotations

from kafkalint.core.values import absent
from kafkalint.model import Cluster, Node
from kafkalint.model.addresses import QUORUM_KEYS
from kafkalint.model.addresses import voters as voters_in
from kafkalint.model.facts import fact, once
from kafkalint.model.facts.listeners.host_listeners import host_name
from kafkalint.model.facts.listeners.resolved_listeners import listeners
from kafkalint.model.facts.nodes.roles import controllers, is_controller, is_kraft
from kafkalint.model.facts.quorum.node_ids import node_id
from kafkalint.model.facts.settings.effective_settings import is_set


@once
def _addresses(cluster: Cluster) -> dict[str, str]:
    """Return the container address of each controller by ID, or {} if any is ambiguous."""
    addresses = {}
    for node in controllers(cluster):
        ports = [
            listener.port for listener in listeners(node) if listener.is_controller.or_else(False)
        ]
        port = ports[0].or_else(None) if len(ports) == 1 else None
        number = _own_id(node)
        if not (host_name(node) and port and number) or number in addresses:
            return {}
        addresses[number] = f"{host_name(node)}:{port}"
    return addresses


def _own_id(node: Node) -> str:
    return missing_node_id(node) or str(node_id(node).or_else("") or "")


@fact
def missing_node_id(node: Node) -> str:
    """Infer the missing node.id of the only controller from its voter entry."""
    if is_set(node, "node.id") or is_set(node, "broker.id") or len(controllers(node.cluster)) != 1:
        return ""
    voters = voters_in(node.settings.get(QUORUM_KEYS[0], absent()).or_else("") or "")
    is_alone = len(voters) == 1 and is_controller(node).or_else(False)
    return str(voters[0].id or "") if is_alone else ""


@fact
def reachable_voters(node: Node) -> str:
    """Return controller.quorum.voters with the address that each controller really has.

    The voter IDs never change, because new voters could elect a leader that has no metadata.
    """
    written = node.settings.get(QUORUM_KEYS[0], absent()).or_else("") or ""
    present, known = voters_in(written), _addresses(node.cluster)
    is_same = {str(voter.id) for voter in present} == known.keys()
    if not known or not (is_same or not present):
        return ""
    voters = ",".join(f"{number}@{address}" for number, address in known.items())
    return voters if voters != written else ""


@fact
def repaired_voters(node: Node) -> str:
    """Return controller.quorum.voters for a node that has no quorum settings.

    The result is "" for any other node.
    """
    values = (node.settings[key] for key in QUORUM_KEYS if key in node.settings)
    is_configured = node.partial or any(value.or_else("?") for value in values)
    return "" if is_configured or not is_kraft(node).or_else(True) else reachable_voters(node)
