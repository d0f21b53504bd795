"""Racks (zones) and machines of the brokers."""

from collections import Counter
from collections.abc import Callable, Iterable, Sequence
from fnmatch import fnmatchcase

from kafkalint.core.graphs import connected_components
from kafkalint.core.hosts import is_local, is_zone_label
from kafkalint.core.phrases import phrase
from kafkalint.core.values import (
    Origin,
    Undecided,
    Value,
    absent,
    all_origins,
    any_of,
    collect,
    known,
    unknown,
)
from kafkalint.model import Cluster, Managed, Node, platform_of
from kafkalint.model.facts import fact, once
from kafkalint.model.facts.listeners.resolution import listeners
from kafkalint.model.facts.nodes import (
    anchors_of,
    brokers,
    copies,
    dedicated_controllers,
    described_process_count,
    is_fully_described,
    proven_broker_count,
    shown_broker_count,
)
from kafkalint.model.facts.settings import effective
from kafkalint.model.kubernetes.objects import Field
from kafkalint.model.kubernetes.selectors import selects
from kafkalint.syntax.placeholders import placeholder

REQUIRED_ZONES = 3
"""The fewest zones over which replicas or voters can be spread so that none has a majority."""
_AMPLE_BROKERS = 1000
"""More brokers than any topic has replicas."""


@fact
def rack(node: Node) -> Value[str]:
    """Return broker.rack, by which Kafka spreads replicas; absent if not set."""
    value = effective(node, "broker.rack")
    if value.is_known and not str(value.data).strip():
        return absent(*value.origins)
    return value


def zone_of_host(cluster: Cluster, host: str) -> str | None:
    """Return the zone of the first host pattern in the user's configuration that matches."""
    for pattern, name in cluster.configured.zones.items():
        if fnmatchcase(host, pattern):
            return name
    return None


@fact
def allowed_zones(node: Node) -> Value[tuple[str, ...]]:
    """Return the zones to which Kubernetes or Swarm confines it; absent if it can run in any."""
    if node.container is not None:
        for constraint in node.container.constraints:
            label, equals, name = (constraint.known_part or "").partition("==")
            if constraint.is_unknown and (placeholder(label) or is_zone_label(label.strip())):
                return unknown(constraint.reason, *constraint.origins)
            if equals and is_zone_label(label.strip()):
                return constraint.with_data((name.strip(),))
    return node.zone_placement.allowed


@fact
def zone(node: Node) -> Value[str]:
    """Return the node's zone, from the configuration, its machine, a constraint or broker.rack."""
    if node.host.is_known:
        configured = zone_of_host(node.cluster, node.host.data)
        if configured is not None:
            return known(configured, *node.host.origins)
    if node.machine is not None:
        return node.machine.zone
    allowed = allowed_zones(node)
    if allowed.is_known and len(allowed.data) == 1:
        return allowed.with_data(allowed.data[0])
    if allowed.is_unknown and node.cluster.platform == "swarm":
        return allowed.propagate()
    if node.software == "kafka":
        return rack(node)
    return absent(node.anchor)


def places_nodes(cluster: Cluster) -> bool:
    """Return whether the files show the machines or zones of nodes apart from their racks."""
    if cluster.layout.zones.is_known or brokers_sharing_addresses(cluster):
        return True
    if platform_of(cluster).is_single_host:
        return True
    return any(node.machine or allowed_zones(node).is_known for node in cluster.nodes)


def possible_zones(nodes: Sequence[Node]) -> Value[tuple[str, ...]]:
    """Return all zones in which the nodes can run; unknown if one of them can run anywhere."""
    zones_by_node = collect(map(_possible_zones_of, nodes))
    if not zones_by_node.is_known:
        return zones_by_node.propagate()
    names: set[str] = set()
    for zones in zones_by_node.data:
        names.update(zones)
    return zones_by_node.with_data(tuple(sorted(names)))


def _possible_zones_of(node: Node) -> Value[tuple[str, ...]]:
    allowed = allowed_zones(node)
    if allowed.is_known:
        return allowed
    return zone(node).map(lambda name: (name,))


@fact
def lacks_rack(node: Node) -> Value[bool]:
    """Return whether the node has no broker.rack for Kafka to place replicas by."""
    setting = rack(node)
    if "broker.rack" in node.supplied or node.zone_placement.rack_label.or_else(""):
        return known(False, *setting.origins)
    if node.machine is not None and node.machine.is_rack_zone:
        return known(False, *setting.origins)
    if setting.is_absent:
        return known(True, *setting.origins)
    return setting.map(lambda _: False)


@fact
def brokers_without_rack(cluster: Cluster) -> Value[int]:
    """Return the number of described brokers that certainly have no rack.

    A managed platform sets it.
    """
    if cluster.managed is not None:
        return known(0, cluster.anchor)
    members = brokers(cluster)
    lacking = any_of(map(lacks_rack, members))
    return lacking.map(lambda _: described_process_count(rackless_brokers(cluster)))


@fact
def rackless_brokers(cluster: Cluster) -> tuple[Node, ...]:
    """Return the brokers that certainly have no rack. A template can stand for any number."""
    return tuple(node for node in brokers(cluster) if lacks_rack(node).is_true)


@fact
def zone_sizes(cluster: Cluster) -> Value[dict[str, int]]:
    """Return the number of brokers by zone.

    The result is unknown unless every broker is described and has a rack.
    """
    if cluster.managed is not None:
        _managed_zone_count(cluster.managed).need()
    shown_broker_count(cluster).need()

    nodes = brokers(cluster)
    sizes: Counter[str] = Counter()
    for node in nodes:
        if rack(node).is_absent:
            return unknown(phrase("unknown.rack", node=node.name), *rack(node).origins)
        name = zone(node).need()
        sizes[name] += copies(node).need()
    if len(sizes) >= REQUIRED_ZONES:
        need_racks_by_zone(cluster)
    return known(dict(sizes), *all_origins(map(zone, nodes)))


def need_racks_by_zone(cluster: Cluster) -> None:
    """Raise Undecided unless the brokers on a stack's machines have one rack for each zone."""
    pairs = set()
    for node in brokers(cluster):
        if node.machine is not None:
            name = zone(node).need()
            pairs.add((name, name if node.machine.is_rack_zone else rack(node).need()))
    zones = {name for name, _ in pairs}
    racks = {name for _, name in pairs}
    if not len(pairs) == len(zones) == len(racks):
        raise Undecided(phrase("machine.rack"), *all_origins(map(rack, brokers(cluster))))


@fact
def spreads_itself(cluster: Cluster) -> bool:
    """Return whether the platform decides on the zones of the brokers."""
    return cluster.managed is not None and cluster.managed.zones.is_absent


def _managed_zone_count(managed: Managed) -> Value[int]:
    if managed.zones.is_absent:
        return unknown(phrase("placement.by-platform"), *managed.zones.origins)
    return managed.zones


@fact
def zone_count(cluster: Cluster) -> Value[int]:
    """Return the number of zones over which Kafka can place replicas.

    Brokers that share a rack count as one zone, wherever they run, and two machines are at most two
    zones, whatever their racks. The result is unknown if the platform chooses the zones, or if it
    depends on brokers or zones that the files do not show.
    """
    if cluster.managed is not None:
        return _managed_zone_count(cluster.managed)
    if cluster.layout.zones.is_known:
        return cluster.layout.zones
    nodes = brokers(cluster)
    if described_process_count(nodes) < REQUIRED_ZONES:
        shown_broker_count(cluster).need()  # Further brokers may be in further zones.

    zones = possible_zones(nodes).map(len)
    if all(zone(node).is_known for node in nodes):
        racks = _count_distinct(map(rack, nodes))
        machines = max_machines_by_address(cluster)
        claimed = min(racks.or_else(zones.data), zones.data, REQUIRED_ZONES)
        if machines.is_known and machines.data < claimed:
            return machines
        if racks.is_known and racks.data < zones.data:
            return _pointing_at_shared_zone(racks, cluster, rack)
        if zones.data >= REQUIRED_ZONES:
            proven_broker_count(cluster).need()  # The node in the third zone may be no broker.
        return _pointing_at_shared_zone(zones, cluster, zone)
    if zones.is_known and zones.data < REQUIRED_ZONES:
        return zones  # An upper bound, because the scheduler chooses among these zones.
    return zone_sizes(cluster).map(len)


def _pointing_at_shared_zone(
    count: Value[int], cluster: Cluster, zone_of: Callable[[Node], Value[str]]
) -> Value[int]:
    """Return a running cluster's count of two zones, with the brokers that share the fuller one."""
    if cluster.running is None or count.or_else(None) != REQUIRED_ZONES - 1:
        return count
    by_zone: dict[str, list[Node]] = {}
    for node in brokers(cluster):
        by_zone.setdefault(zone_of(node).data, []).append(node)
    smaller, fuller = sorted(by_zone.values(), key=len)
    if len(smaller) == len(fuller):
        return count
    ids = ", ".join(str(effective(node, "node.id").or_else(None)) for node in fuller)
    reason = phrase("live.shared-zone", ids=ids, zone=zone_of(fuller[0]).data)
    origins = all_origins(map(zone_of, (*reversed(fuller), *smaller)))
    return known(count.data, *origins, reason=reason)


def _count_distinct(values: Iterable[Value[str]]) -> Value[int]:
    return collect(values).map(lambda names: len(set(names)))


def are_spread(nodes: Sequence[Node]) -> bool:
    """Return whether Kubernetes must spread the pods of the nodes evenly over three zones."""
    if described_process_count(nodes) < REQUIRED_ZONES:
        return False
    for node in nodes:
        if node.replicas.or_else(None) == 0:
            continue
        if not node.zone_placement.is_spread.is_true or spread_over_both_roles(node):
            return False
        allowed = allowed_zones(node)
        has_enough_zones = allowed.is_absent or len(allowed.or_else(())) >= REQUIRED_ZONES
        if not has_enough_zones:
            return False
    return True


def spread_over_both_roles(node: Node) -> Origin | None:
    """Return the location of its spread if that counts brokers and dedicated controllers together.

    Two brokers in one zone and two controllers in another can satisfy such a spread.
    """
    constraints = node.zone_placement.spread_constraints
    if not constraints or node.software != "kafka":
        return None
    controllers = dedicated_controllers(node.cluster)
    others = brokers(node.cluster) if node in controllers else controllers
    for constraint in constraints:
        if not any(_counts_together(constraint, node, other) for other in others):
            return None
    return constraints[0].place


def _counts_together(constraint: Field, node: Node, other: Node) -> bool:
    is_anti_affinity = constraint.get("maxSkew").is_absent  # It allows one pod in each zone.
    if is_anti_affinity or other.replicas.or_else(None) == 0:
        return False
    for key in constraint.get("matchLabelKeys").items():
        label = node.pod_labels.get(key.word)
        if label is not None and other.pod_labels.get(key.word) != label:
            return False
    return not selects(constraint.get("labelSelector"), other.pod_labels).is_false


def reads_rack_from_zone(node: Node) -> bool:
    """Return whether each of its pods takes the zone of its machine as broker.rack."""
    labels = node.zone_placement.rack_label.or_else("").split(",")
    return any(map(is_zone_label, labels))


@fact
def room_by_zone(cluster: Cluster) -> Value[dict[str, int]]:
    """Return the brokers available per zone; ample if a platform or Kubernetes balances them."""
    sizes = zone_sizes(cluster)
    if sizes.is_known:
        return sizes
    count = _balanced_zone_count(cluster)
    if not count.is_known:
        return sizes
    return count.with_data({str(number): _AMPLE_BROKERS for number in range(count.data)})


def _balanced_zone_count(cluster: Cluster) -> Value[int]:
    """Return over how many zones the brokers are balanced, if their own zones are not known."""
    nodes = brokers(cluster)
    is_spread = are_spread(nodes) and all(map(reads_rack_from_zone, nodes))
    if is_spread or "zones" in platform_of(cluster).provides:
        return known(REQUIRED_ZONES, cluster.anchor)
    if cluster.managed is not None:
        return cluster.managed.zones
    if brokers_without_rack(cluster).or_else(None) == 0:
        return cluster.layout.zones
    return absent()


def _bound_addresses(node: Node) -> dict[str, Value[str]]:
    """Return the hosts of its listeners, except those that every machine has."""
    addresses = {}
    for listener in listeners(node):
        address = listener.host.or_else("").lower()
        if not is_local(address):
            addresses[address] = listener.host
    return addresses


@once
def brokers_sharing_addresses(cluster: Cluster) -> list[list[Node]]:
    """Return the groups of brokers that bind to one address, and therefore share a machine.

    An advertised address proves nothing, because it may belong to a load balancer. Nor does that of
    a container, which has its own network.
    """
    if not platform_of(cluster).runs_on_hosts:
        return []
    groups = connected_components(brokers(cluster), _bound_addresses)
    return [group for group in groups if len(group) > 1]


@once
def max_machines_by_address(cluster: Cluster) -> Value[int]:
    """Return the most machines that the brokers can run on; absent if none share an address."""
    groups = brokers_sharing_addresses(cluster)
    count = shown_broker_count(cluster)
    if not groups or not count.is_known:
        return absent(cluster.anchor)
    machines = count.data
    addresses: list[Value[str]] = []
    for group in groups:
        machines -= len(group) - 1
        for node in group:
            addresses += _bound_addresses(node).values()
    return known(machines, *all_origins(addresses))


@fact
def host_count(cluster: Cluster) -> Value[int]:
    """Return the number of machines that run brokers; a Compose project runs on one."""
    nodes = brokers(cluster)
    if not nodes:
        return absent(cluster.anchor)
    machines = max_machines_by_address(cluster)
    if machines.or_else(None) == 1:
        return machines
    hosts = [node.host for node in nodes]
    for host in hosts:
        if not host.is_known:
            reason = host.reason or phrase("placement.broker-hosts")
            return unknown(reason, *host.origins)
    if cluster.gaps.unknown_nodes_reason and not is_fully_described(cluster):
        return unknown(cluster.gaps.unknown_nodes_reason, *all_origins(hosts))
    origins = dict.fromkeys(all_origins(hosts) + anchors_of(nodes))
    return _count_distinct(hosts).at(tuple(origins))


@fact
def is_on_one_machine(cluster: Cluster) -> bool:
    """Return whether all brokers are known to run on one machine."""
    return cluster.managed is None and host_count(cluster).or_else(0) == 1
