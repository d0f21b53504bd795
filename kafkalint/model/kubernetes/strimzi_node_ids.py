"""The node IDs of Strimzi's brokers, and the listeners that need a host for each of them.

A new node takes the next unused ID of its pool's `strimzi.io/next-node-ids`, or else the lowest
free one, and keeps it (NodeIdAssignor, Strimzi 0.36 to 1.2). Without pools, the IDs count from 0.
"""

from collections.abc import Iterable, Iterator, Sequence
from itertools import chain, count, islice
from typing import NamedTuple

from kafkalint.core.regex import regex
from kafkalint.core.values import Origin
from kafkalint.model.kubernetes.objects import Field, root
from kafkalint.model.kubernetes.strimzi import DescribedKafka, Pool

TYPES_WITH_HOSTS = ("ingress", "tlsroute")
HOSTS_KEY = "configuration.brokers"
_NEXT_NODE_IDS = "strimzi.io/next-node-ids"
_RANGE = regex(r"([0-9]{1,10})(?:\s*+-\s*+([0-9]{1,10}))?")
_MAX_POOL_SIZE = 1000


class BrokerHosts(NamedTuple):
    """The `configuration.brokers` of a listener, and the node IDs to which it gives a host."""

    listener: str
    place: Origin
    node_ids: frozenset[int]


class _Nodes(NamedTuple):
    """The nodes of a pool.

    Attributes:
        stated_ids: The IDs that the files state for its present and future nodes, at `place`.
    """

    name: str
    are_brokers: bool
    size: int
    stated_ids: tuple[int, ...]
    place: Origin

    @property
    def node_ids(self) -> tuple[int, ...]:
        """The stated IDs of its nodes in a new cluster. Any others take free IDs."""
        return self.stated_ids[: self.size]

    @property
    def is_exact(self) -> bool:
        """Whether the files state one ID for each node, and no more."""
        return len(self.stated_ids) == self.size


def broker_hosts(cluster: DescribedKafka) -> Iterator[BrokerHosts]:
    """Yield the fully known lists in which each broker needs a host (ListenersValidator)."""
    may_ignore_pools = cluster.has_inline_brokers and cluster.pools
    if not cluster.broker_count.is_known or may_ignore_pools:
        return
    for listener in cluster.listeners:
        configuration = listener.field.get("configuration")
        addresses = configuration.get("brokers")
        needs_hosts = listener.kind.or_else("") in TYPES_WITH_HOSTS
        if not needs_hosts or not configuration.get("hostTemplate").is_absent:
            continue
        node_ids = _node_ids_with_host(addresses)
        if node_ids is not None:
            yield BrokerHosts(listener.name.or_else("?"), addresses.place, node_ids)


def _node_ids_with_host(addresses: Field) -> frozenset[int] | None:
    if not addresses.is_known or addresses.is_open:
        return None
    node_ids = set()
    for address in addresses.items():
        node_id = address.get("broker").integer()
        if not node_id.is_known:
            return None
        if not address.get("host").is_absent:
            node_ids.add(node_id.data)
    return frozenset(node_ids)


def node_ids_without_host(cluster: DescribedKafka, hosts: BrokerHosts) -> dict[int, Origin]:
    """Return the brokers' stated node IDs that have no host, each with its location.

    A pool counts if its IDs are exact, or if none has a host. Otherwise the hosts may reflect the
    nodes that were added and removed over time.
    """
    pools = _nodes(cluster)
    if _compete_for_ids(pools):
        return {}
    missing: dict[int, Origin] = {}
    for nodes in pools:
        if nodes.are_brokers and (nodes.is_exact or hosts.node_ids.isdisjoint(nodes.node_ids)):
            without_host = sorted(set(nodes.node_ids) - hosts.node_ids)
            missing |= dict.fromkeys(without_host, nodes.place)
    return missing


def may_fit_new_cluster(cluster: DescribedKafka, hosts: BrokerHosts) -> bool:
    """Return whether each broker has a host for some order in which the nodes are created."""
    pools = _nodes(cluster)
    if not pools or _lacks_controllers(cluster):
        return True
    stated = {node_id for nodes in pools for node_id in nodes.node_ids}
    unused = (node_id for node_id in count() if node_id not in stated)
    free = set(islice(unused, sum(nodes.size for nodes in pools) - len(stated)))
    if _compete_for_ids(pools):
        return len(hosts.node_ids & (stated | free)) >= cluster.broker_count.data
    required = {node_id for nodes in pools if nodes.are_brokers for node_id in nodes.node_ids}
    other_brokers = cluster.broker_count.data - len(required)
    return required <= hosts.node_ids and len(hosts.node_ids & free) >= other_brokers


def broker_ids_after_change(base: DescribedKafka, head: DescribedKafka) -> frozenset[int] | None:
    """Return the node IDs that need a host once `head` replaces the running `base`.

    None if the pools do not change, if they change in more than added brokers and future IDs, or
    if the base does not show the IDs in use.
    """
    hosts = list(broker_hosts(head))
    if not hosts or not base.broker_count.is_known or _lacks_controllers(base):
        return None
    before = _nodes(base)
    added = _added_brokers(before, _nodes(head))
    if added is None:
        return None

    listed = {node_id for old in broker_hosts(base) for node_id in old.node_ids}
    if not all(may_fit_new_cluster(base, old) for old in broker_hosts(base)):
        is_kept = all(listed <= new.node_ids for new in hosts)  # Or else the head corrects them.
        return _ids_after_history(before, added, listed) if is_kept else None

    in_use = _assigned_ids(before, set())
    running = listed & in_use
    if len(running) == base.broker_count.data:
        return frozenset(running | _assigned_ids(added, in_use))
    if all(may_fit_new_cluster(base, new) for new in hosts):
        return frozenset(_assigned_ids(added, in_use))
    return None


def _ids_after_history(
    before: Sequence[_Nodes], added: Sequence[_Nodes], listed: set[int]
) -> frozenset[int] | None:
    """Return the brokers' IDs if only their hosts show them. The free IDs are then unknown."""
    if len(listed) != sum(nodes.size for nodes in before if nodes.are_brokers):
        return None
    controllers = [nodes for nodes in before if not nodes.are_brokers]
    new_ids = _assigned_ids(added, listed | _assigned_ids(controllers, listed))
    stated = {node_id for nodes in added for node_id in nodes.stated_ids}
    return frozenset(listed | new_ids) if new_ids <= stated else None


def _added_brokers(before: Sequence[_Nodes], after: Sequence[_Nodes]) -> list[_Nodes] | None:
    """Return the nodes that each pool gains; None if no pool changes, or one does in other ways."""
    remaining = {nodes.name: nodes for nodes in before}
    added = []
    for new in after:
        old = remaining.pop(new.name, new._replace(size=0))
        growth = new.size - old.size
        if growth < 0 or old.are_brokers != new.are_brokers or (growth and not new.are_brokers):
            return None
        if growth or old.stated_ids != new.stated_ids:
            added.append(new._replace(size=growth))
    return added if before and added and not remaining else None


def _assigned_ids(pools: Iterable[_Nodes], in_use: set[int]) -> set[int]:
    """Return the IDs that new nodes take. Pools that state their IDs choose first."""
    taken = set(in_use)
    for nodes in sorted(pools, key=lambda nodes: not nodes.stated_ids):
        candidates = chain(nodes.stated_ids, count())
        for _ in range(nodes.size):
            taken.add(next(node_id for node_id in candidates if node_id not in taken))
    return taken - in_use


def _lacks_controllers(cluster: DescribedKafka) -> bool:
    """Return whether nodes that these files do not show take IDs too."""
    has_controllers = any("controller" in pool.roles.or_else(()) for pool in cluster.pools)
    return cluster.is_kraft and not has_controllers


def _compete_for_ids(pools: Sequence[_Nodes]) -> bool:
    """Return whether another node may take a stated ID first."""
    stated = [node_id for nodes in pools for node_id in nodes.node_ids]
    other_nodes = sum(nodes.size for nodes in pools) - len(stated)
    return len(set(stated)) < len(stated) or any(node_id < other_nodes for node_id in stated)


def _nodes(cluster: DescribedKafka) -> list[_Nodes]:
    """Return the nodes of each pool, or nothing if those of any pool are unknown."""
    if cluster.lacks_node_pools:
        size = min(cluster.broker_count.data, _MAX_POOL_SIZE)
        place = cluster.kafka.get("replicas").place
        return [_Nodes("kafka", True, size, tuple(range(size)), place)]
    pools = []
    for pool in cluster.pools:
        nodes = _pool_nodes(pool)
        if nodes is None:
            return []
        pools.append(nodes)
    return pools


def _pool_nodes(pool: Pool) -> _Nodes | None:
    size = pool.replicas.or_else(-1)
    resource = root(pool.field.owner)
    annotation = resource.get("metadata", "annotations", _NEXT_NODE_IDS)
    if not 0 <= size <= _MAX_POOL_SIZE or annotation.text().is_unknown:
        return None
    are_brokers = "broker" in pool.roles.or_else(())
    status = resource.get("status", "nodeIds")
    assigned = [item.integer() for item in status.items()]
    if len(assigned) == size and all(node_id.is_known for node_id in assigned):
        node_ids = tuple(node_id.data for node_id in assigned)
        return _Nodes(pool.name, are_brokers, size, node_ids, status.place)
    listed = _listed_ids(annotation.word, limit=_MAX_POOL_SIZE + 1)
    return _Nodes(pool.name, are_brokers, size, listed, annotation.place)


def _listed_ids(annotation: str, *, limit: int) -> tuple[int, ...]:
    """Return the first IDs of a list such as "[3, 10-20]". The operator ignores an invalid one."""
    if not (annotation.startswith("[") and annotation.endswith("]")):
        return ()
    node_ids: dict[int, None] = {}
    for item in annotation[1:-1].split(","):
        match = _RANGE.fullmatch(item.strip())
        if match is None:
            return ()
        first = int(match[1])
        last = int(match[2] or first)
        step = 1 if first <= last else -1
        if len(node_ids) < limit:
            node_ids |= dict.fromkeys(range(first, last + step, step)[:limit])
    return tuple(node_ids)[:limit]
