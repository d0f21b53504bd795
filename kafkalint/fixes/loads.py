"""The clusters of edited files, which proofs, reviews and later rounds share."""

from collections.abc import Callable, Hashable, Mapping, Sequence
from dataclasses import dataclass, field

from kafkalint.fixes import proof
from kafkalint.model import Cluster

_KEPT_WITH_EDITS = 3
"""Enough for all edits together, and for those of two rules alone."""


@dataclass(frozen=True, eq=False)
class Load:
    """The clusters of some files, and their fields before any review has cached a result."""

    clusters: Sequence[Cluster] = ()
    facts: proof.Facts = field(default_factory=dict)
    _differences: dict[Load, proof.Difference] = field(default_factory=dict)

    def difference_from(self, base: Load) -> proof.Difference:
        """Return how the clusters differ from those of another load."""
        if base not in self._differences:
            self._differences.clear()  # An earlier base must not stay in memory.
            self._differences[base] = proof.Difference(base.facts, self.facts)
        return self._differences[base]


class Loads:
    """The latest loads of one command. That without edits is the base of every review."""

    def __init__(self) -> None:
        self._unedited: dict[Hashable, Load] = {}
        self._edited: dict[Hashable, Load] = {}

    def get(
        self,
        paths: Sequence[str],
        contents: Mapping[str, bytes],
        read: Callable[[], Sequence[Cluster]],
    ) -> Load:
        """Return the load of files with some edited contents, and `read` it unless it is kept."""
        latest, capacity = (self._edited, _KEPT_WITH_EDITS) if contents else (self._unedited, 1)
        key = paths, frozenset(contents.items())
        load = latest.pop(key, None)
        if load is None:
            if len(latest) == capacity:
                del latest[next(iter(latest))]
            clusters = read()
            load = Load(clusters, proof.flatten_model(clusters))
        latest[key] = load
        return load
