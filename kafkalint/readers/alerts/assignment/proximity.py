"""The clusters for which an observer is deployed, as far as its location shows that."""

from collections.abc import Callable, Iterator, Sequence
from itertools import islice

from kafkalint.core import paths as local_paths
from kafkalint.core.phrases import NO_REASON, Reason, phrase
from kafkalint.core.prefixes import common_prefix
from kafkalint.core.values import Value
from kafkalint.model import Alert, Cluster, Unit
from kafkalint.model.monitoring import Observer
from kafkalint.syntax.manifest_files import is_kustomization
from kafkalint.workspace.environment_files import environment_of, environment_word

_LEVELS = 4
"""Directory levels searched for clusters, including that of the alerts.

Alerts seldom identify their cluster, so proximity has to. The limit is our choice, and reaches a
project's root from monitoring/prometheus/rules/.
"""
_MAX_CLUSTERS = 20
"""In a directory with more clusters, alerts cannot be attributed to all of them.

The limit is our choice: such a directory is more likely a collection of unrelated projects.
"""


class Proximity:
    """The clusters around observers. An observer at the paths `for_all` is near every cluster."""

    def __init__(self, clusters: Sequence[Cluster], for_all: Sequence[str]) -> None:
        self._clusters = list(filter(_has_brokers, clusters))
        self._for_all = for_all
        self._by_directory: dict[str, list[Cluster]] = {}
        for cluster in self._clusters:
            directories: set[str] = set()
            for path in cluster.files:
                directories.update(_parent_directories(path))
            for directory in directories:
                self._by_directory.setdefault(directory, []).append(cluster)

    def directory(self, observer: Observer) -> str:
        """Return the closest directory around an observer that has clusters, or else its own."""
        if self._is_for_all(observer):
            return ""
        path = _location(observer)
        for directory in islice(_parent_directories(path), _LEVELS):
            if directory in self._by_directory:
                return directory
        return path.rpartition("/")[0]

    def nearby(self, observer: Observer) -> Sequence[Cluster]:
        """Return the clusters in the observer's `directory`.

        Of too many, only those with brokers remain, or else those directly in that directory.
        """
        directory = self.directory(observer)
        clusters = self._by_directory.get(directory, [])
        if len(clusters) <= _MAX_CLUSTERS or self._for_all:
            return clusters
        clusters = [cluster for cluster in clusters if cluster.nodes]
        if len(clusters) > _MAX_CLUSTERS:
            clusters = [cluster for cluster in clusters if _is_directly_in(directory, cluster)]
        return clusters if len(clusters) <= _MAX_CLUSTERS else []

    def deployed_with(self, observer: Observer, candidates: Sequence[Cluster]) -> Sequence[Cluster]:
        """Return the candidates for which an observer is deployed.

        A stack, release or overlay with a cluster counts only for that cluster. Any other counts
        for the clusters of its environment, except those of the same chart.
        """
        in_unit = [cluster for cluster in self._clusters if is_in_unit(observer, cluster)]
        is_loose = observer.release is None and not _stack_path(observer)
        if self._is_for_all(observer) and (is_loose or not in_unit):
            return candidates
        if in_unit:
            return [cluster for cluster in in_unit if cluster in candidates] or in_unit
        if is_loose:
            return candidates
        return _in_environment(observer, candidates)

    def selected_by(
        self, observer: Observer, selects: Callable[[Cluster], Value[bool]]
    ) -> list[Cluster]:
        """Return the clusters that an observer selects anywhere, or else nearby ones that it may.

        Args:
            observer: An alert or a collector.
            selects: Returns whether it selects a cluster; absent if it accepts any.
        """
        nearby = self.deployed_with(observer, self.nearby(observer))
        verdicts = {cluster: selects(cluster) for cluster in nearby}
        selected = [cluster for cluster in nearby if verdicts[cluster].is_true]
        if selected:
            return selected
        possible = [cluster for cluster in nearby if not verdicts[cluster].is_false]
        if any(verdicts[cluster].is_absent and cluster.nodes for cluster in possible):
            return possible

        others = _in_environment(observer, self._clusters)
        selected = [cluster for cluster in others if selects(cluster).is_true]
        return _closest(observer, selected) or possible

    def _is_for_all(self, observer: Observer) -> bool:
        paths = (f"{observer.anchor.path}/", _location(observer))
        parents = tuple(f"{parent}/" for parent in self._for_all)
        return any(path.startswith(parents) for path in paths)


def _is_directly_in(directory: str, cluster: Cluster) -> bool:
    own_directories = (cluster.entry_point, cluster.anchor.path.rpartition("/")[0])
    return directory in own_directories or (not directory and "." in own_directories)


def is_in_unit(observer: Observer, cluster: Cluster) -> bool:
    """Return whether one stack, release or overlay deploys an observer and a cluster's nodes."""
    if isinstance(observer, Alert) and observer.stack:
        return observer.shares_stack_with(cluster)
    if cluster.unit is None or not cluster.nodes:
        return False
    if observer.release is None:
        return observer.anchor.path in cluster.unit.files
    return observer.release.identity == cluster.unit.identity


def undeployed_reason(observer: Observer, cluster: Cluster) -> Reason:
    """Return why an observer may not be deployed together with a cluster, or NO_REASON."""
    if observer.unknown_cluster_reason:
        return observer.unknown_cluster_reason
    overlay = observer.release
    unit = cluster.unit
    if overlay is None or unit is None or is_in_unit(observer, cluster):
        return NO_REASON
    if not _is_overlay(overlay) or not _is_overlay(unit):
        return NO_REASON
    is_below = local_paths.normalize(unit.path) in local_paths.parents(overlay.path)
    is_unused_base = overlay.uses_defaults and not unit.uses_defaults
    if is_below or is_unused_base:
        return phrase("monitoring.omitted", kustomization=unit.files[0], path=overlay.path)
    return NO_REASON


def _is_overlay(unit: Unit) -> bool:
    return bool(unit.files) and is_kustomization(unit.files[0])


def may_share_environment(observer: Observer, cluster: Cluster) -> bool:
    """Return whether the path or the unit of an observer suggests no other environment."""
    observed = _environment(observer.release, _stack_path(observer) or observer.anchor.path)
    return observed in ("", cluster_environment(cluster))


def cluster_environment(cluster: Cluster) -> str:
    """Return the environment that the path or the unit of a cluster suggests."""
    return _environment(cluster.unit, cluster.anchor.path) or "production"


def _environment(unit: Unit | None, path: str) -> str:
    name = path if unit is None else unit.environment or unit.path
    return environment_of(environment_word(name))


def _in_environment(observer: Observer, clusters: Sequence[Cluster]) -> list[Cluster]:
    files = observer.release.files if observer.release else ()
    chart = {path for path in files if path.endswith("Chart.yaml")}
    of_other_charts = [cluster for cluster in clusters if chart.isdisjoint(cluster.files)]
    return [cluster for cluster in of_other_charts if may_share_environment(observer, cluster)]


def _closest(observer: Observer, clusters: Sequence[Cluster]) -> list[Cluster]:
    location = _location(observer).split("/")
    depths = {}
    for cluster in clusters:
        depths[cluster] = len(common_prefix([location, cluster.entry_point.split("/")]))
    deepest = max(depths.values(), default=0)
    return [cluster for cluster in clusters if depths[cluster] == deepest]


def _stack_path(observer: Observer) -> str:
    if isinstance(observer, Alert) and observer.stack:
        return f"{observer.stack.path}/{observer.stack.var_file}"
    return ""


def _location(observer: Observer) -> str:
    """Return its file, or its root module, because the file may be in a shared module."""
    if isinstance(observer, Alert) and observer.stack and observer.stack.tool == "terraform":
        return f"{observer.stack.path}/"
    return observer.anchor.path


def _parent_directories(path: str) -> Iterator[str]:
    while path:
        path = path.rpartition("/")[0]
        yield path


def _has_brokers(cluster: Cluster) -> bool:
    """Return whether the cluster is not just a ZooKeeper ensemble."""
    return not cluster.nodes or any(node.software != "zookeeper" for node in cluster.nodes)
