"""Which voters a node can ask for the leader of the quorum.

A voter learns of a new leader from the election. A broker without a vote asks only the addresses in
its own settings, even if the metadata log lists more voters. If none of them answers, the broker is
fenced (observed on Kafka 4.4).
"""

from collections.abc import Collection

from kafkalint.core.hosts import is_address, is_loopback, is_same_host
from kafkalint.core.phrases import NO_REASON, Reason, phrase
from kafkalint.core.values import Value, absent
from kafkalint.model import Cluster, Member, Node, addresses
from kafkalint.model.addresses import BOOTSTRAP_SERVERS_KEY, VOTERS_KEY, Address
from kafkalint.model.facts import once
from kafkalint.model.facts.health.running_cluster import has_dynamic_quorum, voters
from kafkalint.model.facts.listeners.resolution import Endpoint, endpoints, listeners
from kafkalint.model.facts.nodes import broker_id, brokers, controllers, is_combined
from kafkalint.model.facts.quorum import UNSET_ID
from kafkalint.model.facts.settings import effective, setting_text


def voter_ids(cluster: Cluster) -> set[int]:
    """Return the IDs of the voters that a running cluster reports."""
    return {voter.id for voter in voters(cluster)}


def quorum_addresses(node: Node) -> list[Address]:
    """Return the addresses at which a node looks for the quorum; none if they were not read."""
    text = setting_text(node, BOOTSTRAP_SERVERS_KEY) or setting_text(node, VOTERS_KEY)
    return addresses.voters(text)


@once
def listed_voter_ids(node: Node) -> frozenset[int] | None:
    """Return the IDs of the voters in a node's settings.

    The result is None if the settings were not read, or if an address belongs to no known voter:
    it may be a load balancer for all of them.
    """
    listed = set()
    for address in quorum_addresses(node):
        number = voter_at(node.cluster, address)
        if number is None:
            return None
        listed.add(number)
    return frozenset(listed) or None


def voter_at(cluster: Cluster, address: Address) -> int | None:
    """Return the ID of the controller at an address, or None if that is not known."""
    if address.id.isdecimal():
        return int(address.id)
    matches = set()
    for number, endpoint in _endpoints(cluster):
        if endpoint.port == address.port and is_same_host(endpoint.host, address.host):
            matches.add(number)
    return matches.pop() if len(matches) == 1 else None


@once
def _endpoints(cluster: Cluster) -> list[tuple[int, Address]]:
    """Return each known address of each controller, with its ID."""
    result = []
    for voter in voters(cluster):
        result.append((voter.id, Address(voter.host.or_else(""), str(voter.port.or_else(0)))))
    for node in controllers(cluster):
        hosts = {listener.advertised_host.or_else("") for listener in listeners(node)}
        for listener in listeners(node):
            if listener.is_controller.is_true:
                port = str(listener.port.or_else(0))
                names = {*hosts, listener.host.or_else("")}
                result += [(broker_id(node), Address(name, port)) for name in names]
    return result


@once
def misadvertised_controllers(cluster: Cluster) -> list[Node]:
    """Return the running controllers that advertise loopback to controllers on other hosts."""
    if cluster.running is None or not _has_controllers_on_several_hosts(cluster):
        return []
    stored_ids = {voter.id for voter in stored_loopback_voters(cluster)}
    return [
        node
        for node in controllers(cluster)
        if broker_id(node) in stored_ids or loopback_controller_endpoints(node)
    ]


def _has_controllers_on_several_hosts(cluster: Cluster) -> bool:
    node_hosts = {node.host.data for node in controllers(cluster) if node.host.is_known}
    voter_hosts = {voter.host.data for voter in voters(cluster) if voter.host.is_known}
    remote_hosts = {host for host in voter_hosts if not is_loopback(host)}
    stored = [(voter.host.data, voter.port.data) for voter in stored_loopback_voters(cluster)]
    repeats_address = len(set(stored)) < len(stored)  # Only one process on a host can bind it.
    return len(node_hosts) > 1 or len(remote_hosts) > 1 or repeats_address


def stored_loopback_voters(cluster: Cluster) -> list[Member]:
    """Return the voters for which the metadata log has a loopback address.

    Nodes dial that address whatever their files say (observed on Kafka 4.4).
    """
    if not has_dynamic_quorum(cluster):
        return []
    return [voter for voter in voters(cluster) if is_loopback(voter.host.or_else(""))]


def controller_endpoints(node: Node, setting: Value[str]) -> list[Endpoint]:
    """Return the controller listeners in a node's `listeners` or `advertised.listeners`."""
    configured = effective(node, "controller.listener.names").or_else(())
    names = [name.upper() for name in configured]
    return [endpoint for endpoint in endpoints(setting.or_else("")) if endpoint.name in names]


def loopback_controller_endpoints(node: Node) -> list[Endpoint]:
    """Return the controller listeners for which a node advertises a loopback address."""
    advertised = controller_endpoints(node, node.settings.get("advertised.listeners", absent()))
    return [endpoint for endpoint in advertised if is_loopback(endpoint.host)]


def omits_voters(node: Node) -> bool:
    """Return whether the settings of a running node are known to list only some of the voters."""
    listed = listed_voter_ids(node)
    return listed is not None and not listed.issuperset(voter_ids(node.cluster))


def discovery_doubt(cluster: Cluster, stopped: Collection[int], left: Collection[int]) -> Reason:
    """Return why a node may not find the leader, or NO_REASON.

    Args:
        cluster: A running cluster.
        stopped: The IDs of the nodes that stop.
        left: The IDs of the voters that still work then.
    """
    all_voters = voter_ids(cluster)
    if all_voters.isdisjoint(stopped):
        return NO_REASON
    if misadvertised := misadvertised_controllers(cluster):
        return phrase("quorum.advertises-loopback", id=broker_id(misadvertised[0]))
    doubt = NO_REASON
    for node in brokers(cluster):
        number = broker_id(node)
        if number in all_voters or number in stopped or node.is_up.is_false:
            continue
        listed = listed_voter_ids(node)
        if listed is not None and listed.isdisjoint(left):
            key = BOOTSTRAP_SERVERS_KEY if has_dynamic_quorum(cluster) else VOTERS_KEY
            return phrase("quorum.no-listed-voter-left", id=number, key=key)
        if listed is None and has_dynamic_quorum(cluster):
            doubt = doubt or _unidentified_voters_reason(node)
    return doubt


def _unidentified_voters_reason(node: Node) -> Reason:
    listed = quorum_addresses(node)
    if not listed and node.incomplete_reason:
        return phrase("quorum.listed-voters-unread", id=broker_id(node))
    if len(listed) == 1 and is_address(listed[0].host):  # Only a name can resolve to all voters.
        return phrase("quorum.one-listed-voter", node=node.name)
    return NO_REASON


def single_voter_doubt(cluster: Cluster) -> Reason:
    """Return why a broker without a vote may depend on one combined node, or NO_REASON."""
    combined = {broker_id(node) for node in brokers(cluster) if is_combined(node).is_true}
    combined.discard(UNSET_ID)  # It may be a template for all controllers.
    for node in brokers(cluster):
        listed = listed_voter_ids(node) or ()
        if is_combined(node).is_false and len(listed) == 1 and combined.issuperset(listed):
            return phrase("quorum.one-listed-voter", node=node.name)
    return NO_REASON
