"""The search for the clusters that a selection leaves out, and for edits that change them."""

import posixpath
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import replace
from functools import cached_property

from kafkalint.audit.linking import Linked, link
from kafkalint.audit.options import Inputs, Options
from kafkalint.audit.pipeline import gc_disabled, read_units
from kafkalint.audit.reading import Parts, read
from kafkalint.core import log
from kafkalint.core import paths as local_paths
from kafkalint.engine.cluster_names import display_names
from kafkalint.engine.comparison import input_paths
from kafkalint.engine.comparison.states import is_deployed
from kafkalint.fixes.other_clusters import OtherClusters
from kafkalint.model import Cluster
from kafkalint.model.facts import once
from kafkalint.model.monitoring import Monitoring
from kafkalint.model.transition import is_same_model
from kafkalint.workspace import disk
from kafkalint.workspace.boundary import Boundary
from kafkalint.workspace.workspace import report_path

_DEFAULT_VARIABLES = "terraform.tfvars"


class Unselected(OtherClusters):
    """The clusters that an audit of the whole repository has, and that of a selection lacks.

    The repository is read on first use, and only if the selection may leave something out.

    Args:
        paths: The selected files and directories.
        options: The options of their audit. Names, exclusions and inputs select too.
        selected: The clusters of that audit.
        protects: Whether edits must leave the others as they are.
    """

    def __init__(
        self, paths: Sequence[str], options: Options, selected: Sequence[Cluster], *, protects: bool
    ) -> None:
        self._paths = paths
        self._selection = options
        self._selected = selected
        self._protects = protects
        self._options = replace(options, cluster="", exclude=(), inputs=Inputs())

    @cached_property
    def _units(self) -> Sequence[Parts]:
        selection = self._selection
        areas = list(self._paths)
        if selection.configuration.clusters:
            areas.append(selection.configuration.directory)
        roots = [local_paths.relative(area) for area in Boundary(areas).areas]
        if len(roots) > 1 and all(local_paths.is_within(root, ".") for root in roots):
            roots = ["."]  # Without a repository, a shared directory's other users are beside it.
        is_narrowed = selection.cluster or selection.exclude or _input_files(selection.inputs)
        if not is_narrowed and set(roots).issubset(map(local_paths.relative, self._paths)):
            return ()
        selection.progress("looking for other clusters that use these files")
        with log.muted(), gc_disabled():
            return read_units(sorted(roots), self._options)

    @cached_property
    def _all_clusters(self) -> Sequence[Cluster]:
        if not self._units:
            return ()
        with log.muted(), gc_disabled():
            return link(self._units, self._options).clusters

    @cached_property
    def clusters(self) -> Sequence[Cluster]:
        """The deployed clusters of the repository that are not selected."""
        inputs = _input_files(self._selection.inputs)
        selected: set[Cluster] = set()
        for cluster in self._selected:
            selected.update(_counterparts(cluster, self._all_clusters, inputs))
        others = (cluster for cluster in self._all_clusters if cluster not in selected)
        defaults = (neighbour.cluster for neighbour in self._default_deployments)
        return [*filter(is_deployed, others), *defaults]

    @cached_property
    def _default_deployments(self) -> Sequence[_Neighbour]:
        """The other clusters that a selected root module creates from terraform.tfvars alone.

        Beside a variable file for production, an audit does not assume that they are deployed.
        """
        if not self._selection.inputs.var_files:
            return ()
        names = set(map(_deployed_name, (*self._selected, *self._all_clusters)))
        neighbours = []
        for module in sorted({cluster.entry_point for cluster in self._selected}):
            path = local_paths.normalize(local_paths.join(module, _DEFAULT_VARIABLES))
            if not disk.exists(path):
                continue
            options = replace(self._options, inputs=Inputs(var_files=(path,)))
            with log.muted(), gc_disabled():
                units = read_units([module], options)
                clusters = link(units, options).clusters
            for cluster in clusters:
                if _deployed_name(cluster) not in {"", *names}:
                    neighbours.append(_Neighbour(cluster, path, units[0], options))
        return neighbours

    @property
    def protected(self) -> Sequence[Cluster]:
        """Those that no edit may change."""
        return self.clusters if self._protects else ()

    @cached_property
    def _neighbours(self) -> Sequence[_Neighbour]:
        """The protected clusters with a file in a directory of the selected ones, or above it.

        Edits stay in those directories, so the rest of a large repository is not read again.
        """
        directories: set[str] = set()
        for cluster in self._selected:
            for directory in _directories(_real_files(cluster)):
                directories.update(local_paths.with_parents(directory))
        names = display_names(self._all_clusters)
        neighbours = list(self._default_deployments) if self._protects else []
        for cluster in self.protected:
            if cluster in names and not directories.isdisjoint(_directories(_real_files(cluster))):
                parts = self._unit_of(cluster)
                neighbours.append(_Neighbour(cluster, names[cluster], parts, self._options))
        return neighbours

    def _unit_of(self, cluster: Cluster) -> Parts:
        for parts in self._units:
            declaration = parts.unit.declaration
            if declaration and declaration.name == cluster.configured.declaration:
                return parts
        return self._units[0]  # that of the undeclared files

    def users_of(self, path: str) -> list[str]:
        """Return the names of the protected clusters that read a file."""
        return [neighbour.name for neighbour in self._neighbours if neighbour.own_paths(path)]

    def harmful_edits(self, contents: Mapping[str, bytes]) -> list[str]:
        """Return the edited or new files through which a protected cluster changes, if one does."""
        for neighbour in self._neighbours:
            shared = {path: data for path, data in contents.items() if neighbour.own_paths(path)}
            if shared and neighbour.is_changed_by(shared):
                return sorted(shared)
        return []


class _Neighbour:
    """A cluster that may share files with the selected ones, and that can be read by itself."""

    def __init__(self, cluster: Cluster, name: str, parts: Parts, options: Options) -> None:
        self.name = name
        self.cluster = cluster
        self._parts = parts
        self._options = options
        self._verdicts: dict[frozenset[tuple[str, bytes]], bool] = {}

    def own_paths(self, path: str) -> list[str]:
        """Return the paths by which it reads a file, which may be links.

        A new file counts if it is beside one of its files, because a tool may load the directory.
        """
        real_path = disk.real_path(path)
        if disk.exists(path):
            return self._read_paths.get(real_path, [])
        directory, name = posixpath.split(real_path)
        siblings = []
        for other, spellings in self._read_paths.items():
            if posixpath.dirname(other) == directory:
                siblings += spellings
        return [posixpath.join(parent, name) for parent in sorted(_directories(siblings))]

    def is_changed_by(self, contents: Mapping[str, bytes]) -> bool:
        """Return whether edits change its model. Alerts and scrape jobs harm no cluster."""
        key = frozenset(contents.items())
        if key not in self._verdicts:
            edited = {own: data for path, data in contents.items() for own in self.own_paths(path)}
            before = self._version_in(self._unedited)
            after = self._version_in(self._read(edited))
            self._verdicts[key] = not (before and after and is_same_model(before, after))
        return self._verdicts[key]

    @cached_property
    def _unedited(self) -> Linked:
        return self._read({})

    @cached_property
    def _read_paths(self) -> Mapping[str, list[str]]:
        """The files that reading it loads, by real path. Its model does not list them all."""
        by_real_path: dict[str, list[str]] = {}
        for path in sorted(self._unedited.files.used_paths() | input_paths(self.cluster)):
            if disk.exists(path):
                by_real_path.setdefault(disk.real_path(path), []).append(path)
        return by_real_path

    def _read(self, contents: Mapping[str, bytes]) -> Linked:
        options = replace(self._options, contents=contents)
        unit = self._parts.narrowed(self.cluster.files) or self._parts.unit
        with log.muted(), gc_disabled():
            return link([read(unit, options, self._parts.boundary.tracked)], options)

    def _version_in(self, linked: Linked) -> Cluster | None:
        versions = _counterparts(self.cluster, linked.clusters)
        return replace(versions[0], monitoring=Monitoring()) if versions else None


def _counterparts(
    cluster: Cluster, candidates: Sequence[Cluster], supplied: Collection[str] = ()
) -> list[Cluster]:
    """Return what stands for a cluster in an audit of other paths.

    That audit may spell the same files differently, and lacks the input files `supplied`.
    """
    same_id = [candidate for candidate in candidates if candidate.id == cluster.id]
    if same_id and (cluster.configured.declaration or not supplied):
        return same_id

    definition = disk.real_path(cluster.anchor.path)
    users = [candidate for candidate in candidates if definition in _real_files(candidate)]
    if deployments := _same_deployments(cluster, users, supplied):
        return deployments

    # A module or a node's file is a part of the only cluster that uses it, unless inputs differ.
    is_part = len(users) == 1 and not (supplied and users[0].unit)
    return users if is_part else []


def _same_deployments(
    cluster: Cluster, candidates: Sequence[Cluster], supplied: Collection[str]
) -> list[Cluster]:
    """Return the candidates with a cluster's entry point, the most of its inputs and no others."""
    inputs = _real_files(cluster).union(map(disk.real_path, supplied))
    matches = []
    for candidate in candidates:
        # Discovery adds files such as common.tfvars to the one that names a deployment.
        is_named = candidate.unit is not None and candidate.unit.path in supplied
        has_same_inputs = is_named or _selecting_files(candidate) <= inputs
        if _entry(candidate) == _entry(cluster) and has_same_inputs:
            matches.append(candidate)
    most = max((len(_selecting_files(match)) for match in matches), default=0)
    return [match for match in matches if len(_selecting_files(match)) == most]


def _deployed_name(cluster: Cluster) -> str:
    return cluster.managed.name.or_else("") if cluster.managed else ""


def _entry(cluster: Cluster) -> tuple[str, str]:
    return disk.real_path(cluster.entry_point), cluster.local_name


def _selecting_files(cluster: Cluster) -> set[str]:
    """Return the real paths of the files that distinguish the deployments of one entry point."""
    unit = cluster.unit
    files = (*unit.files, *unit.var_files, *unit.values) if unit else ()
    return set(map(disk.real_path, files))


def _input_files(inputs: Inputs) -> list[str]:
    return list(map(report_path, (*inputs.var_files, *inputs.env_files, *inputs.values)))


@once
def _real_files(cluster: Cluster) -> set[str]:
    files = input_paths(cluster).union(cluster.unit.inherited if cluster.unit else ())
    return _selecting_files(cluster).union(map(disk.real_path, files))


def _directories(files: Iterable[str]) -> set[str]:
    return set(map(posixpath.dirname, files))
