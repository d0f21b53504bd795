"""Detection of topic and group lists that ACLs may have filtered.

Kafka silently omits resources that the principal may not describe.
"""

from __future__ import annotations

from msgspec.structs import replace

from kafkalint.readers.live.required_permissions import NEEDS
from kafkalint.readers.live.snapshot import Refusal, Snapshot

ADMINISTRATES = frozenset({"ALL", "ALTER"})


def with_incomplete_lists(snapshot: Snapshot) -> Snapshot:
    """Return the snapshot with a refusal for each list that may be incomplete."""
    operations = snapshot.authorized_operations
    failed = any(refusal.call == "DescribeCluster" for refusal in snapshot.refusals)
    if not snapshot.authorizer or failed or ADMINISTRATES.intersection(operations or ()):
        return snapshot
    refusals: list[Refusal] = []
    topics, groups = snapshot.topics, snapshot.groups
    if topics is not None and (operations is None or not topics):
        refusals.append(_hidden("Metadata", "topics", bool(topics)))
        topics = topics or None
    if groups is not None and operations is None:
        refusals.append(_hidden("ListGroups", "groups", bool(groups)))
        groups = groups or None
    return replace(snapshot, topics=topics, groups=groups, refusals=(*snapshot.refusals, *refusals))


def _hidden(call: str, what: str, some: bool) -> Refusal:
    error = f"only {what} that this user may describe are visible" if some else "none are visible"
    return Refusal(call, what, "permission", error, NEEDS[call].permission)
