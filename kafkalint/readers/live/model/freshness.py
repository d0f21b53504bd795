"""Evidence that the brokers have the current metadata.

A broker answers from its own copy, however old that is. One that is cut off from the controllers
still lists itself as a leader and in sync, long after they have fenced it.
"""

from kafkalint.model.facts.health.running_cluster import (
    BEHIND_RECORDS,
    FETCH_TIMEOUT_SECONDS,
    SILENT_SECONDS,
)
from kafkalint.readers.live.model.liveness import last_fetch_times, silent_members, voter_ids
from kafkalint.readers.live.snapshot import Quorum, Snapshot


def fetching_nodes(quorum: Quorum | None) -> set[int]:
    """Return the nodes that fetch the metadata log now, and are near its end.

    The result is empty if Kafka reports no fetch times.
    """
    if quorum is None:
        return set()
    members = (*quorum.voters, *quorum.observers)
    near = {member.id for member in members if (member.lag or 0) <= BEHIND_RECORDS}
    return near & _in_contact(quorum, FETCH_TIMEOUT_SECONDS)


def _in_contact(quorum: Quorum | None, seconds: float) -> set[int]:
    """Return the nodes that have fetched within `seconds`; none if Kafka reports no times."""
    if quorum is None or not any(last_fetch_times(quorum).values()):
        return set()
    return set(last_fetch_times(quorum)) - silent_members(quorum, seconds)


def unconfirmed_brokers(snapshot: Snapshot) -> frozenset[int]:
    """Return the unfenced brokers that are not proven to act on the partitions of `topics`."""
    serving = _serving_brokers(snapshot)
    not_fetching = _missing_brokers(snapshot, fetching_nodes(snapshot.quorum))
    if snapshot.current_brokers is not None:
        return not_fetching | serving.difference(snapshot.current_brokers)

    # The brokers were not compared, so `topics` may be the copy of any broker that answered.
    unreached = {refusal.scope for refusal in snapshot.refusals if refusal.call == "Connect"}
    may_be_source = any(f"broker {number}" not in unreached for number in not_fetching)
    return serving if may_be_source else not_fetching


def cut_off_brokers(snapshot: Snapshot) -> frozenset[int]:
    """Return the unfenced brokers without a vote that have long stopped fetching the log."""
    in_contact = _in_contact(snapshot.quorum, SILENT_SECONDS)
    return _missing_brokers(snapshot, in_contact) - voter_ids(snapshot)


def _serving_brokers(snapshot: Snapshot) -> frozenset[int]:
    return frozenset(broker.id for broker in snapshot.brokers or () if not broker.fenced)


def _missing_brokers(snapshot: Snapshot, fetching: set[int]) -> frozenset[int]:
    """Return the unfenced brokers that the quorum should show among `fetching`, but does not.

    The leader forgets an observer after five minutes (LeaderState.OBSERVER_SESSION_TIMEOUT_MS), so
    one that is not listed does not fetch. A quorum without any observers says nothing about them.
    """
    if snapshot.quorum is None or not fetching:
        return frozenset()
    expected = _serving_brokers(snapshot)
    if not snapshot.quorum.observers:
        expected &= voter_ids(snapshot)
    return expected - fetching
