"""Replica placement with the fewest copies.

A copy adds at most one replica and at most one rack, so a partition needs at least
max(missing replicas, missing racks) copies. Copying to unused racks, and removing only replicas
that share a rack, reaches this bound. Balance only decides between such placements.
"""

import math
from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace

from kafkalint.model import Cluster, Node, Partition
from kafkalint.model.facts.health.running_cluster import broker_load, broker_status
from kafkalint.model.facts.nodes import broker_id, brokers
from kafkalint.model.facts.racks import zone
from kafkalint.model.facts.settings import effective
from kafkalint.model.facts.storage.retention import LEGAL_NAME
from kafkalint.model.kinds import BrokerStatus

REPLICATION_FACTOR = 3
# Our margin for the records that are written while the replicas move.
RESERVED_DISK_PERCENT = 10
_BALANCING_PASSES = 3
_SERVING: tuple[BrokerStatus, ...] = (
    "up",
    "unreachable",
)  # a broker that only kafkalint cannot reach still replicates


@dataclass(frozen=True, slots=True)
class Move:
    """The new replicas of a partition, and its size in bytes if that is known."""

    topic: str
    partition: Partition
    size: int | None
    target: tuple[int, ...]

    @property
    def added(self) -> list[int]:
        """The brokers that receive a copy."""
        return [broker for broker in self.target if broker not in self.partition.replicas]


@dataclass(frozen=True)
class Placement:
    """The moves in order of name, and the partitions that cannot be moved now, by reason.

    `cordoned` are the live brokers that accept no replicas.
    """

    moves: list[Move]
    deferred: dict[str, list[tuple[str, int]]]
    live_brokers: frozenset[int]
    cordoned: frozenset[int]

    @property
    def has_enough_brokers(self) -> bool:
        """Whether Kafka can place every replica of a new topic."""
        return len(self.live_brokers - self.cordoned) >= REPLICATION_FACTOR


def place(cluster: Cluster) -> Placement:
    """Return the moves that give every partition three replicas in as many racks as possible."""
    pool = _Brokers(cluster)
    moves = []
    deferred = defaultdict(list)
    # Large partitions go first, while most brokers still have space for them.
    for move in sorted(_candidates(cluster, pool), key=lambda move: -(move.size or 0)):
        if obstacle := pool.obstacle(move):
            deferred[obstacle].append((move.topic, move.partition.id))
        else:
            moves.append(move)
    for _ in range(_BALANCING_PASSES):  # early choices did not know the later ones
        moves = [pool.assign(move) for move in moves]
    placed = []
    for move in sorted(moves, key=lambda move: (move.topic, move.partition.id)):
        if move.added:
            placed.append(move)
        else:
            deferred["disk"].append((move.topic, move.partition.id))
    _balance_leaders(placed, broker_load(cluster).preferred.copy())
    return Placement(placed, dict(deferred), pool.live, pool.cordoned)


def _candidates(cluster: Cluster, pool: _Brokers) -> Iterator[Move]:
    sizes: dict[str, int] = {}
    estimates: dict[int, int] = {}
    for node in brokers(cluster):
        for directory in node.explicit_directories or ():
            sizes |= {name: max(size, sizes.get(name, 0)) for name, size in directory.sizes.items()}
            if (mean := directory.mean_unlisted_size) is not None:
                estimates[broker_id(node)] = max(mean, estimates.get(broker_id(node), 0))
    for topic in sorted(cluster.declared_topics, key=lambda topic: topic.name):
        for part in sorted(topic.placement.or_else(())):
            count = pool.replica_count(part)
            is_short = count > len(part.replicas) or pool.missing_racks(part.replicas, count) > 0
            if is_short or part.reassigning or part.leader < 0:
                size = sizes.get(f"{topic.name}-{part.id}", estimates.get(part.leader))
                yield Move(topic.name, part, size, part.replicas)


def _cordoned_paths(node: Node) -> tuple[str, ...]:
    paths: tuple[str, ...] = effective(node, "cordoned.log.dirs").or_else(())
    return paths


def _is_cordoned(node: Node) -> bool:
    """Return whether all log directories are cordoned (KIP-1066).

    Kafka 4.4 then rejects every assignment with this broker, even one that only keeps its replica.
    """
    cordoned = _cordoned_paths(node)
    if "*" in cordoned:
        return True
    paths = effective(node, "log.dirs").or_else(()) or effective(node, "log.dir").or_else(())
    return bool(paths) and set(paths).issubset(cordoned)


def _free_bytes(node: Node) -> float:
    """Return the space in the fullest log directory, because Kafka may choose any of them."""
    if not node.explicit_directories:
        return math.inf
    cordoned = _cordoned_paths(node)
    spaces: list[float] = [
        disk.usable.map(float).or_else(math.inf)
        - disk.total.or_else(0) * RESERVED_DISK_PERCENT // 100
        for disk in node.explicit_directories
        if not disk.is_offline.or_else(False) and disk.name not in cordoned
    ]
    return min(spaces, default=-1)


class _Brokers:
    """The racks of the brokers, and their planned replica counts and free space."""

    def __init__(self, cluster: Cluster) -> None:
        nodes = {broker_id(node): node for node in sorted(brokers(cluster), key=broker_id)}
        self.live = frozenset(n for n, node in nodes.items() if broker_status(node) in _SERVING)
        self.cordoned = frozenset(n for n in self.live if _is_cordoned(nodes[n]))
        self.space = {n: _free_bytes(nodes[n]) for n in sorted(self.live - self.cordoned)}
        # An unknown rack counts as a separate one, so that no replica is moved on a guess.
        self._rack: dict[int, str | int] = {}
        for number, node in nodes.items():
            rack = zone(node)
            self._rack[number] = rack.data if rack.is_known else number
        self._with_rack = [n for n in self.space if zone(nodes[n]).is_known]
        self._rack_count = len({self._rack[n] for n in self._with_rack})
        self._load = {n: broker_load(cluster).replicas[n] for n in nodes}

    def replica_count(self, part: Partition) -> int:
        return max(len(part.replicas), min(REPLICATION_FACTOR, len(self.space)))

    def missing_racks(self, replicas: Sequence[int], count: int) -> int:
        return min(count, self._rack_count) - len(set(map(self._rack.get, replicas)))

    def obstacle(self, move: Move) -> str:
        if not LEGAL_NAME.fullmatch(move.topic):
            return "name"
        if move.partition.leader not in self.live:
            return "offline"
        if move.partition.reassigning:
            return "moving"
        if not self.cordoned.isdisjoint(move.partition.replicas):
            return "cordoned"  # It could move only away from that broker, and never be rolled back.
        return "brokers" if len(move.partition.replicas) > len(self.space) else ""

    def assign(self, move: Move) -> Move:
        """Choose the target again, considering the current targets of all other partitions."""
        self._book(move, -1)
        if (target := self._target(move.partition, move.size or 0)) and target != move.target:
            move = Move(move.topic, move.partition, move.size, target)
        self._book(move, 1)
        return move

    def _book(self, move: Move, sign: int) -> None:
        for broker in move.target:
            self._load[broker] += sign
            # Removed replicas free no space: they stay until the copy is complete.
            if broker not in move.partition.replicas:
                self.space[broker] -= sign * (move.size or 0)

    def _target(self, part: Partition, size: int) -> tuple[int, ...]:
        # kafka-reassign-partitions rejects a target that includes a broker that is down.
        target = [broker for broker in part.replicas if broker in self.space]
        count = self.replica_count(part)
        missing = self.missing_racks(target, count)
        while len(target) + missing > count:
            target.remove(self._redundant(target, part))
        for copy in range(count - len(target)):
            broker = self._least_loaded(target, size, needs_rack=copy < missing)
            if broker is None:
                return ()
            target.append(broker)
        return tuple(target)

    def _redundant(self, replicas: list[int], part: Partition) -> int:
        racks = [self._rack[n] for n in replicas]
        return max(
            (n for n in replicas if racks.count(self._rack[n]) > 1),
            key=lambda n: (n not in part.in_sync, self._load[n], n != part.replicas[0]),
        )

    def _least_loaded(self, replicas: list[int], size: int, needs_rack: bool) -> int | None:
        used = {self._rack[n] for n in replicas}
        fallback = None
        for n in sorted(self._with_rack if needs_rack else self.space, key=self._load.__getitem__):
            if self.space[n] >= size and n not in replicas:
                if self._rack[n] not in used:
                    return n
                if fallback is None and not needs_rack:
                    fallback = n
        return fallback


def _balance_leaders(moves: list[Move], leaders: Counter[int]) -> None:
    """Change a preferred leader only if it has more than its share of the partitions."""
    leaders.subtract(move.partition.replicas[0] for move in moves)
    leaders.update(move.target[0] for move in moves)
    share = leaders.total() // max(1, len({*leaders}.union(*(move.target for move in moves))))
    for index in [*range(len(moves))] * _BALANCING_PASSES:
        move = moves[index]
        current = move.target[0]
        in_sync = [n for n in move.target if n in move.partition.in_sync] + move.added
        best = min(in_sync, key=leaders.__getitem__)
        if leaders[current] > max(share, leaders[best] + 1):
            leaders[current] -= 1
            leaders[best] += 1
            moves[index] = replace(move, target=(best, *(n for n in move.target if n != best)))
