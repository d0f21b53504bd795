"""Which nodes have an authorizer, and whom it sees as anonymous."""

from collections.abc import Mapping

from kafkalint.checks import Problem, Problems, check
from kafkalint.core.values import Value, absent, all_of, any_of, negate
from kafkalint.knowledge import versions
from kafkalint.model import Cluster, Node
from kafkalint.model.facts import fact, once
from kafkalint.model.facts.authentication import requires_authentication
from kafkalint.model.facts.authorization import (
    ACL,
    SIMPLE,
    STANDARD,
    authorizer,
    can_share_authorizer,
    is_authorizing,
    suitable_authorizer,
)
from kafkalint.model.facts.listeners.resolution import (
    controller_listener_names,
    listeners,
    protocol_map,
)
from kafkalint.model.facts.nodes import brokers, is_kraft, kafka_nodes

_AUTHORIZER_REMOVED_IN = {SIMPLE: "3.0", ACL: "4.0"}


@check
def authorizer_placement(node: Node) -> Problems:
    """Yield a problem if the authorizer cannot load, or if only other nodes have one.

    Raises:
        Undecided: The authorizer is unknown, or whether the node runs in KRaft mode.
    """
    setting = authorizer(node)
    class_name = setting.need()
    if not class_name:
        if node.software == "kafka":
            yield from _missing_authorizer(node)
        return

    _, _, short_name = class_name.rpartition(".")
    removed_in = _AUTHORIZER_REMOVED_IN.get(class_name)
    if removed_in and versions.at_least(node.version, removed_in).is_true:
        yield Problem("class-removed", setting.origins, authorizer=short_name, version=removed_in)
    elif versions.at_least(node.version, "4.0").is_true:
        return  # It has one mode. `zookeeper-mode-deprecated` reports the settings of the other.
    elif class_name == STANDARD and not is_kraft(node).need():
        yield Problem("wrong-mode", setting.origins, authorizer=short_name, mode="ZooKeeper")
    elif class_name in (ACL, SIMPLE) and is_kraft(node).need():
        yield Problem("wrong-mode", setting.origins, authorizer=short_name, mode="KRaft")


def _missing_authorizer(node: Node) -> Problems:
    """Yield a problem for a node without an authorizer, unless no node has one."""
    other = _first_with_authorizer(node.cluster)
    if other is not None:
        origins = (node.anchor, *authorizer(other).origins)
        can_copy = can_share_authorizer(other, node)
        yield Problem("missing-on-node", origins, other=other, can_copy=can_copy)
    elif not is_authorizing(node.cluster).is_false:
        yield Problem("missing-beside-unknown", (node.anchor,))


def lacks_working_authorizer(node: Node) -> bool:
    """Return whether `authorizer_placement` certainly finds a problem."""
    return shows_authorizer(node) and bool(authorizer_placement(node).problems)


@once
def _first_with_authorizer(cluster: Cluster) -> Node | None:
    for node in cluster.nodes:
        if authorizer(node).or_else(""):
            return node
    return None


@fact
def accepts_anonymous_clients(node: Node) -> Value[bool]:
    """Return whether any listener accepts clients without credentials, as User:ANONYMOUS."""
    all_authenticate = all_of(map(requires_authentication, listeners(node)))
    return negate(all_authenticate)


@fact
def shows_authorizer(node: Node) -> bool:
    """Return whether the node's settings show if it has an authorizer."""
    if node.software != "kafka" or node.cluster.managed is not None:
        return False
    if node.is_from_files:
        return authorizer(node).is_known
    return not node.incomplete_reason or "authorizer.class.name" in node.settings


@fact
def brokers_are_anonymous(cluster: Cluster) -> bool:
    """Return whether brokers may be User:ANONYMOUS to each other or to the controllers."""
    accepts_anonymous = any_of(map(_accepts_anonymous_brokers, kafka_nodes(cluster)))
    return not accepts_anonymous.is_false


def _accepts_anonymous_brokers(node: Node) -> Value[bool]:
    """Return whether an inter-broker or controller listener requires no credentials."""
    results = []
    for listener in listeners(node):
        is_only_for_clients = listener.is_inter_broker.is_false and listener.is_controller.is_false
        if not is_only_for_clients:
            results.append(negate(requires_authentication(listener)))
    if all(listener.is_controller.is_false for listener in listeners(node)):
        results.append(_connects_to_controllers_in_plaintext(node))
    return any_of(results)


def _connects_to_controllers_in_plaintext(node: Node) -> Value[bool]:
    names = controller_listener_names(node)
    if not names.is_known:
        return names.propagate()
    protocols_by_name: Mapping[str, str] = protocol_map(node).or_else({})
    # A controller listener that is not in the protocol map is PLAINTEXT.
    protocols = {protocols_by_name.get(name, "PLAINTEXT") for name in names.data}
    return names.with_data("PLAINTEXT" in protocols)


@fact
def authorizer_class(cluster: Cluster) -> Value[str]:
    """Return the class of Kafka's own authorizer for the mode and version of the brokers."""
    nodes = brokers(cluster)
    if not nodes:
        return absent(cluster.anchor)
    return suitable_authorizer(nodes[0])
