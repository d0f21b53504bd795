"""The choice of an inter-broker listener, on which replication and security depend."""

from collections.abc import Sequence

from kafkalint.advice.security_target import INTER_BROKER_NAME, INTER_BROKER_PROTOCOL
from kafkalint.core.hosts import is_loopback
from kafkalint.fixes.editing.draft import Draft, EditError
from kafkalint.fixes.targets.node_files import Values, write_settings
from kafkalint.knowledge.targets import instruction
from kafkalint.model import Cluster, Listener, Node
from kafkalint.model.facts.listeners.client_connections import container_names
from kafkalint.model.facts.listeners.container_ports import has_own_network
from kafkalint.model.facts.listeners.resolution import listeners, protocol_map
from kafkalint.model.facts.nodes import brokers
from kafkalint.model.facts.settings import is_set


def select_listener(cluster: Cluster, draft: Draft) -> None:
    """Replace an invalid name, which the rule's edit does only if there is a single listener.

    Raises EditError.
    """
    members = brokers(cluster)
    if all(map(_may_have_valid_name, members)):
        return
    name = _shared_listener(members)
    settings: dict[Node, Values] = {}
    for node in cluster.nodes:
        values: dict[str, str | None] = {}
        if node in members:
            values[INTER_BROKER_NAME] = name
        elif INTER_BROKER_NAME in node.settings:
            is_mapped = name in protocol_map(node).or_else({})
            values[INTER_BROKER_NAME] = name if is_mapped else None
        if values and is_set(node, INTER_BROKER_PROTOCOL):
            values[INTER_BROKER_PROTOCOL] = None
        settings[node] = values
    write_settings(draft, settings)
    draft.ask(instruction("brokers", "inter-broker-listener", name=name))


def _may_have_valid_name(broker: Node) -> bool:
    name = broker.settings.get(INTER_BROKER_NAME)
    if name is not None and name.or_else(None) == "":
        return False
    return any(listener.is_inter_broker.or_else(True) for listener in _advertised(broker))


def _advertised(broker: Node) -> list[Listener]:
    return [
        listener
        for listener in listeners(broker)
        if not (listener.is_controller.or_else(False) or listener.advertised_host.is_absent)
    ]


def _shared_listener(members: Sequence[Node]) -> str:
    """Return the name of the most suitable listener that all brokers advertise."""
    usable: list[Listener] = []
    names_by_broker = []
    for broker in members:
        reachable = [listener for listener in _advertised(broker) if _may_be_reachable(listener)]
        usable += reachable
        names_by_broker.append({listener.name for listener in reachable})
    shared_names = set.intersection(*names_by_broker)
    candidates = [listener for listener in usable if listener.name in shared_names]
    if not candidates:
        raise EditError("the brokers advertise no listener at which they can reach each other")
    return max(candidates, key=_suitability).name


def _may_be_reachable(listener: Listener) -> bool:
    node = listener.node
    is_isolated = has_own_network(node.container) and len(brokers(node.cluster)) > 1
    return not (is_isolated and is_loopback(listener.advertised_host.or_else("")))


def _suitability(listener: Listener) -> tuple[bool, ...]:
    host = listener.advertised_host.or_else("?").lower()
    is_selected = bool(listener.is_inter_broker.or_else(False))
    is_in_network = host in ("", *container_names(listener.node))
    return is_selected, is_in_network, not is_loopback(host)
