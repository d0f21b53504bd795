"""The clusters to which the entries of a baseline belong."""

from collections import defaultdict
from collections.abc import Container, Iterator, Sequence
from functools import cached_property
from itertools import product

from kafkalint.core import paths as local_paths
from kafkalint.engine.baseline.derived_names import stored_cluster_name
from kafkalint.engine.baseline.entries import Content, Known, Owner, as_place, owner_of, owners_of
from kafkalint.engine.baseline.former_clusters import FormerCluster, former_clusters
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
        self._parts: dict[Cluster, list[FormerCluster]] = {}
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
        return self._as_matched(owner_of(cluster, self._baseline.directory))

    def clusters_of(self, owner: Owner) -> Sequence[Cluster]:
        """Return the audited clusters that are matched under an owner."""
        return self._clusters.get(owner, ())

    def parts_of(self, cluster: Cluster) -> Sequence[FormerCluster]:
        """Return the former clusters of a cluster, with the owners under which they are matched."""
        if cluster not in self._parts:
            self._parts[cluster] = list(self._matched_parts(cluster))
        return self._parts[cluster]

    def successors_of(self, entry: Known) -> list[Cluster]:
        """Return the audited clusters of which the cluster of an entry has become a part."""
        candidates = self._parts_by_place.get((self.of_entry(entry), entry.place), ())
        name = stored_cluster_name(entry.subject)
        return [cluster for cluster, part in candidates if name in ("", part.name.text)]

    def places_used_by(self, cluster: Cluster) -> frozenset[str]:
        """Return the files that configure a cluster, as the baseline stores them."""
        if cluster not in self._places:
            directory = self._baseline.directory
            files_of_parts = (part.files for part in cluster.joined_from)
            paths = filter(None, cluster.used_files.union(*files_of_parts))
            self._places[cluster] = frozenset(as_place(directory, path) for path in paths)
        return self._places[cluster]

    def _as_matched(self, owner: Owner) -> Owner:
        is_listed = owner.unit in self._baseline.units and owner.unit not in self._former_units
        unit = owner.unit if is_listed else ""
        name = owner.name if owner.name in self._baseline.clusters else ""
        return Owner(unit, name)

    def _matched_parts(self, cluster: Cluster) -> Iterator[FormerCluster]:
        # A declaration may have covered all parts, or only the one that has the brokers.
        names = dict.fromkeys((self.of_cluster(cluster).name, ""))
        for part in former_clusters(cluster, self._baseline.directory):
            units = {self._as_matched(part.owner).unit}
            if part.is_lone_file:
                units.update(self._unaudited_units_above(part))
            for unit, name in product(sorted(units), names):
                yield part._replace(owner=Owner(unit, name))

    def _unaudited_units_above(self, part: FormerCluster) -> set[str]:
        """Return the listed units that contain a file, as a role without an inventory does."""
        directories = {parent for place in part.places for parent in local_paths.parents(place)}
        return (directories & self._baseline.units) - self._audited_units - self._former_units

    @cached_property
    def _parts_by_place(self) -> dict[tuple[Owner, str], list[tuple[Cluster, FormerCluster]]]:
        parts = defaultdict(list)
        for cluster in self._audited:
            for part in self.parts_of(cluster):
                for place in part.places:
                    parts[part.owner, place].append((cluster, part))
        return parts

    def _is_former_unit(self, unit: str) -> bool:
        """Return whether a unit was deleted, or has become a part of a new one."""
        if unit in self._audited_units:
            return False
        path = self._baseline.path_of(unit)
        if not disk.exists(path):
            return not self._baseline.is_omitted(unit)
        for cluster, owner in self._audited.items():
            if owner.unit in self._baseline.units:
                continue
            directories = {local_paths.parent(file) or "." for file in cluster.files}
            if path in cluster.files or path in directories:
                return True
        return False
