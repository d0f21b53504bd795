"""Comparison of two states: files and a running cluster, two snapshots or two revisions."""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass

from kafkalint.core.values import Value


def differs(before: Value[object], after: Value[object]) -> bool:
    """Return whether both values are known and different."""
    return before.is_known and after.is_known and before.data != after.data


def pair_by_key[K, V](
    one: Mapping[K, V], other: Mapping[K, V]
) -> Iterator[tuple[K, V | None, V | None]]:
    """Yield each key with its item on both sides, or None; the keys of `one` come first."""
    return ((key, one.get(key), other.get(key)) for key in {**one, **other})


@dataclass(frozen=True)
class SnapshotDifference:
    """One difference of a topic, broker or ACL.

    Attributes:
        change: "added", "removed", "recreated" or "changed".
        key: The setting that changed, "partitions" or "replication factor".
        before: The base value of `key`; None if it was not set. Likewise `after`.
    """

    change: str
    subject: str
    key: str | None = None
    before: str | None = None
    after: str | None = None


@dataclass(frozen=True)
class History:
    """The result of a comparison with the snapshot from `taken_at`.

    Attributes:
        idle_topics: Topics whose end offsets and committed offsets did not move.
        unknown_activity: Topics that may be idle, but whose offsets a snapshot lacks.
        not_compared: The other parts that a snapshot lacks, such as "ACLs".
    """

    taken_at: str
    differences: tuple[SnapshotDifference, ...]
    idle_topics: tuple[str, ...]
    unknown_activity: tuple[str, ...]
    not_compared: tuple[str, ...]
