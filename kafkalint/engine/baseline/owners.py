"""The clusters to which the entries of a baseline belong."""

from __future__ import annotations

from collections.abc import Container, Sequence

from kafkalint.core import paths as local_paths
from kafkalint.engine.baseline.entries import Content, Known, Owner, as_place, owner_of, owners_of
from kafkalint.engine.report import Report
from kafkalint.model import Cluster
from kafkalint.workspace import disk


class Owners:
    """Matches the clusters of a baseline with those of a report, by unit and by declared name.

    A unit or a name that is no longer in use counts as "", and so does one that the baseline does
    not list. So a cluster keeps its entries if it is named, renamed, moved or given an input file,
    and it never gets those of a cluster that still exists.
    """

    def __init__(self, baseline: Content, report: Report, declared_names: Container[str]) -> None:
        self._baseline = baseline
        self._declared_names = declared_names
        self._audited = owners_of(report, baseline.directory)
        self._audited_units = {owner.unit for owner in self._audited.values()}
        self._former_units = set(filter(self._is_former_unit, baseline.units))
        self._places: dict[Cluster, frozenset[str]] = {}
        self._clusters: dict[Owner, list[Cluster]] = {}
        for cluster in self._audited:
            self._clusters.setdefault(self.of_cluster(cluster), []).append(cluster)

    def of_entry(self, entry: Known) -> Owner:
        """Return the owner under which an entry is matched."""
        unit = "" if entry.unit in self._former_units else entry.unit
        name = entry.cluster if entry.cluster in self._declared_names else ""
        return Owner(unit, name)

    def of_cluster(self, cluster: Cluster) -> Owner:
        """Return the owner under which the findings of a cluster are matched."""
        owner = owner_of(cluster, self._baseline.directory)
        unit = owner.unit if owner.unit in self._baseline.units else ""
        name = owner.name if owner.name in self._baseline.clusters else ""
        return Owner(unit, name)

    def clusters_of(self, owner: Owner) -> Sequence[Cluster]:
        """Return the audited clusters that are matched under an owner."""
        return self._clusters.get(owner, ())

    def places_used_by(self, cluster: Cluster) -> frozenset[str]:
        """Return the files that configure a cluster, as the baseline stores them."""
        if cluster not in self._places:
            directory = self._baseline.directory
            paths = filter(None, cluster.used_files)
            self._places[cluster] = frozenset(as_place(directory, path) for path in paths)
        return self._places[cluster]

    def _is_former_unit(self, unit: str) -> bool:
        """Return whether a unit was deleted, or has become a part of a new one."""
        if unit in self._audited_units:
            return False
        path = self._baseline.path_of(unit)
        if not disk.exists(path):
            return True
        for cluster, owner in self._audited.items():
            if owner.unit in self._baseline.units:
                continue
            directories = {local_paths.parent(file) or "." for file in cluster.files}
            if path in cluster.files or path in directories:
                return True
        return False
