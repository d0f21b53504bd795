"""Formulas for the loss of replicas and votes, independent of the model.

`replicas` is the replication factor and `min_isr` is min.insync.replicas. The formulas assume
acks=all, and that all replicas are in sync before the failure.
"""

from collections import Counter
from collections.abc import Hashable, Iterable, Sequence
from typing import NamedTuple

# The states of a partition, from the best to the worst.
FINE = 0
REFUSES = 1
OFFLINE = 2

DURABLE_COPIES = 2
"""The number of disks that must hold a record for it to survive the loss of one."""


def state(replicas: int, min_isr: int, left: int, is_capped: bool = True) -> int:
    """Return the state of a partition: FINE, REFUSES (acks=all writes) or OFFLINE.

    Args:
        replicas: The replication factor.
        min_isr: The configured min.insync.replicas.
        left: The number of replicas that are still in sync.
        is_capped: Whether Kafka caps `min_isr` at `replicas`, as it does since 3.7 (KAFKA-15583).
    """
    if left < 1:
        return OFFLINE
    if is_capped:
        min_isr = min(min_isr, replicas)
    if left < min_isr:
        return REFUSES
    return FINE


def writes_continue(replicas: int, min_isr: int, lost: int) -> bool:
    """Return whether acks=all writes are accepted after the loss of `lost` replicas."""
    return state(replicas, min_isr, left=replicas - lost) == FINE


def reads_continue(replicas: int, lost: int) -> bool:
    """Return whether a replica is left to lead the partition."""
    return state(replicas, min_isr=1, left=replicas - lost) != OFFLINE


def is_durable(replicas: int, min_isr: int) -> bool:
    """Return whether acknowledged records survive the loss of any one disk.

    Unclean leader election does not matter: Kafka uses it only if no in-sync replica is left.
    """
    return min(min_isr, replicas) >= DURABLE_COPIES


class ZoneSpread(NamedTuple):
    """The replicas of a partition, the number `lost` with its fullest zone, and its zone count."""

    replicas: int
    lost: int
    zones: int

    @classmethod
    def of(cls, zones: Iterable[Hashable]) -> ZoneSpread:
        """Count the replicas, given the zone of each."""
        counts = Counter(zones)
        return cls(counts.total(), max(counts.values(), default=0), len(counts))

    @property
    def survivors(self) -> int:
        """The replicas outside the fullest zone."""
        return self.replicas - self.lost


def predicted_spread(replicas: int, brokers_by_zone: Sequence[int]) -> ZoneSpread:
    """Return the result of rack-aware placement, which takes a broker from each zone in turn.

    Args:
        replicas: The replication factor.
        brokers_by_zone: The number of brokers in each zone.

    Raises:
        ValueError: There are fewer brokers than replicas.
    """
    if sum(brokers_by_zone) < replicas:
        raise ValueError("more replicas than brokers")
    replica_zones: list[int] = []
    turn = 0
    while len(replica_zones) < replicas:
        for zone, broker_count in enumerate(brokers_by_zone):
            if turn < broker_count:
                replica_zones.append(zone)
        turn += 1
    spread = ZoneSpread.of(replica_zones[:replicas])
    return ZoneSpread(replicas, spread.lost, spread.zones)


def writes_survive_zone(spreads: Iterable[ZoneSpread], min_isr: int) -> bool:
    """Return whether all these partitions accept acks=all writes after the loss of any zone."""
    return all(writes_continue(spread.replicas, min_isr, spread.lost) for spread in spreads)


def majority(voters: int) -> int:
    """Return the number of votes that a quorum of `voters` needs."""
    return voters // 2 + 1


def quorum_continues(voters: int, lost: int) -> bool:
    """Return whether a majority is left after the loss of `lost` voters."""
    return voters - lost >= majority(voters)


def quorum_survives_domain_loss(votes_by_domain: Sequence[int]) -> bool:
    """Return whether the quorum survives the loss of any one failure domain."""
    total = sum(votes_by_domain)
    return all(quorum_continues(total, votes) for votes in votes_by_domain)
