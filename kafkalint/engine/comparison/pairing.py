"""Pairing of the clusters of two revisions: which are kept, removed and added."""

import posixpath
from collections.abc import Callable, Iterable, Mapping, Sequence, Set
from dataclasses import dataclass

from kafkalint.core import paths as local_paths
from kafkalint.core.hosts import is_loopback
from kafkalint.core.notices import REMOTE_CHART, Notice
from kafkalint.core.paths import directory_of
from kafkalint.engine.comparison.states import is_deployed
from kafkalint.engine.findings import Environment
from kafkalint.engine.report import Report
from kafkalint.knowledge.charts import Chart
from kafkalint.model import Acl, Cluster, Topic
from kafkalint.model.facts.listeners.resolution import listeners
from kafkalint.model.kubernetes.resources import HelmRelease
from kafkalint.model.provisioning import without_keys
from kafkalint.workspace import disk

_CHART_FILE = "Chart.yaml"


@dataclass(frozen=True)
class Pairing:
    """The correspondence between the clusters of a base revision and those of the head.

    Attributes:
        bases: The base versions of every cluster of the head that is not new, the closest first.
            A cluster has several only if the head joins stacks that the base does not. In the
            opposite case, several clusters have the same base version. An edited chart whose
            version leaves its pins has the clusters that pin it, which are `not_removed`.
        not_removed: The clusters of the base whose absence removes nothing: outputs, those that are
            not deployed, the optional or unused ones that the head deploys, root modules that it
            calls, and the unchanged ones whose version of a chart is now only published.
        leftovers: The clusters of the head that are not deployed and continue none of the base,
            such as the modules, bases and charts that it no longer uses; and the `repinned` ones.
        repinned: The releases of a local chart that pinned another version in the base, where they
            could not be evaluated.
        unpinned: The edited charts of the head that the base audits only through their pins.
    """

    bases: Mapping[Cluster, tuple[Cluster, ...]]
    not_removed: frozenset[Cluster]
    leftovers: frozenset[Cluster]
    repinned: frozenset[Cluster]
    unpinned: frozenset[Cluster]


@dataclass(frozen=True, eq=False)
class _ClusterTraits:
    """The properties that identify a cluster. Paths are those of the base, before any renaming.

    Attributes:
        units: The path of its unit, and the former directories of files that moved there.
        address: Its address or name within the unit.
        name: The name of its resource; "" if it is only named after its nodes.
        files: All files of its unit, including modules and bases.
        entry_files: The files that make its unit an entry point.
        is_standalone: Whether its files define its nodes directly, as a Compose project does.
    """

    cluster: Cluster
    environment: Environment
    units: frozenset[str]
    address: str
    name: str
    files: frozenset[str]
    entry_files: frozenset[str]
    hosts: frozenset[str]
    is_standalone: bool

    @property
    def is_unused(self) -> bool:
        unit = self.cluster.unit
        return unit is not None and unit.uses_defaults and not self.cluster.source.gitops


class _Matching:
    """Pairs each cluster of the base with at most one cluster of the head.

    Attributes:
        unpaired: The clusters of the base that are still available.
        bases: The base version of each paired cluster of the head.
    """

    def __init__(self, in_base: Iterable[_ClusterTraits]) -> None:
        self.unpaired = list(in_base)
        self.bases: dict[Cluster, tuple[Cluster, ...]] = {}

    def pair(
        self, criteria: Iterable[_Criterion], in_head: list[_ClusterTraits]
    ) -> list[_ClusterTraits]:
        """Pair the clusters of the head that meet a criterion, and return the others."""
        for is_same in criteria:
            for new in in_head:
                self._pair_one(is_same, new)
            in_head = [new for new in in_head if new.cluster not in self.bases]
        return in_head

    def withdraw(self, is_withdrawn: Callable[[_ClusterTraits], bool]) -> list[_ClusterTraits]:
        """Return the available clusters of the base that meet a test, and pair them with none."""
        withdrawn = list(filter(is_withdrawn, self.unpaired))
        self.unpaired = [old for old in self.unpaired if old not in withdrawn]
        return withdrawn

    def _pair_one(self, is_same: _Criterion, new: _ClusterTraits) -> None:
        for old in self.unpaired:
            if new.cluster.source.outputs and not old.cluster.source.outputs:
                continue  # Outputs that are left behind do not keep a cluster deployed.
            if _calls_as_module(new, old) and not new.environment.is_production:
                continue  # A test or an example does not take over the deployment.
            if is_same(old, new) and not _is_switched_on(old, new):
                self.bases[new.cluster] = (old.cluster,)
                self.unpaired.remove(old)
                return


def pair(base: Report, head: Report, renames: Mapping[str, str]) -> Pairing:
    """Pair the clusters of two reports.

    `renames` has the path in the base of every changed file, by its path in the head.
    """
    in_base = [_traits_of(cluster, base, {}) for cluster in base.clusters]
    in_head = [_traits_of(cluster, head, renames) for cluster in head.clusters]
    deployed = [old for old in in_base if is_deployed(old.cluster)]
    undeployed = [old for old in in_base if not is_deployed(old.cluster)]

    edited = _edited_paths(base, head, renames)

    matching = _Matching(deployed)
    remaining = matching.pair(_SAME_UNIT, in_head)
    pinned = matching.withdraw(lambda old: _keeps_published_chart(old, head, edited))
    repinned = [new for new in remaining if _was_unread_release(new, base, renames)]
    installed = matching.withdraw(lambda old: _is_installed_by_any(repinned, old))

    unpinned = []
    leftovers = []
    candidates = []
    for new in remaining:
        if users := _pinning_clusters(pinned, new, edited):
            matching.bases[new.cluster] = users
            unpinned.append(new)
        elif (
            new in repinned
            or _stays_undeployed(undeployed, new)
            or _is_dropped(deployed, new, head, edited)
        ):
            leftovers.append(new.cluster)
        else:
            candidates.append(new)
    added = matching.pair(_SAME_DEPLOYMENT, candidates)
    absent = matching.withdraw(lambda old: _is_absent_without_removal(old, added, in_head))
    bases = _with_joined_stacks(matching.bases, deployed, in_head)
    return Pairing(
        bases,
        not_removed=_clusters((*undeployed, *pinned, *installed, *absent)),
        leftovers=frozenset(leftovers).difference(bases),
        repinned=_clusters(repinned),
        unpinned=_clusters(unpinned),
    )


def _clusters(group: Iterable[_ClusterTraits]) -> frozenset[Cluster]:
    return frozenset(traits.cluster for traits in group)


def _edited_paths(base: Report, head: Report, renames: Mapping[str, str]) -> set[str]:
    """Return the changed files, including edits that Git's index does not have."""
    in_both = base.inputs.keys() & head.inputs.keys()
    return {path for path in in_both if base.inputs[path] != head.inputs[path]}.union(renames)


def _with_joined_stacks(
    bases: Mapping[Cluster, tuple[Cluster, ...]],
    in_base: Sequence[_ClusterTraits],
    in_head: Iterable[_ClusterTraits],
) -> dict[Cluster, tuple[Cluster, ...]]:
    """Add the clusters of the base that share a stack with a cluster of the head."""
    extended = dict(bases)
    for new in in_head:
        joined = [old.cluster for old in in_base if _is_joined(old, new)]
        if joined:
            extended[new.cluster] = tuple(dict.fromkeys((*bases.get(new.cluster, ()), *joined)))
    return extended


def _is_absent_without_removal(
    old: _ClusterTraits, added: Iterable[_ClusterTraits], in_head: Iterable[_ClusterTraits]
) -> bool:
    if old.cluster.source.outputs or any(_is_switched_on(old, new) for new in added):
        return True
    return any(_calls_as_module(new, old) for new in in_head)


def _calls_as_module(new: _ClusterTraits, old: _ClusterTraits) -> bool:
    """Return whether a cluster of the head is that of a base's root module, which it calls."""
    if {old.cluster.source.reader, new.cluster.source.reader} != {"terraform"}:
        return False
    # A file that moves to an example, such as that of the provider, does not rename the root.
    if _same_unit(old, new) and _same_environment(old, new):
        return False
    root = old.cluster.entry_point
    if root == new.cluster.entry_point or root not in map(directory_of, new.files):
        return False
    var_files = old.cluster.unit.var_files if old.cluster.unit else ()
    return all(map(disk.exists, var_files)) and _has_resources_in_module(new, old)


def _has_resources_in_module(new: _ClusterTraits, old: _ClusterTraits) -> bool:
    """Return whether `new` has the resource of `old`, or else its topics and ACLs, in a module."""
    if old.cluster.nodes:
        return new.address.endswith(f".{old.address}")
    called = _resource_blocks(new.cluster)
    for block in _resource_blocks(old.cluster):
        if not any(address.endswith(f".{block}") for address in called):
            return False
    return True


def _resource_blocks(cluster: Cluster) -> set[str]:
    return {without_keys(address) for _, address in _stack_resources(cluster)}


def locations(cluster: Cluster, renames: Mapping[str, str]) -> set[str]:
    """Return the files, the directory and the advertised hosts of a cluster."""
    files = _base_paths(cluster.files, renames)
    return {*files, *map(posixpath.dirname, files[:1]), *_advertised_hosts(cluster)}


def stack_of(part: Topic | Acl) -> str:
    """Return the ID of the stack that declares a topic or an ACL, or "" if none does."""
    return part.provisioned.stack.id if part.provisioned else ""


def stack_ids(cluster: Cluster) -> set[str]:
    """Return the IDs of the stacks that declare a cluster or its parts."""
    return {stack.id for stack in cluster.source.stacks}


def _traits_of(cluster: Cluster, report: Report, renames: Mapping[str, str]) -> _ClusterTraits:
    unit = cluster.unit
    (path,) = _base_paths([unit.path if unit else cluster.path], renames)
    units = {path}
    for new_path, old_path in renames.items():
        if old_path and directory_of(new_path) == path:
            units.add(directory_of(old_path))
    address = cluster.local_name
    name = cluster.name if cluster.provisioned else address
    if any(node.name == name for node in cluster.nodes):
        name = ""
    files = (*cluster.files, *(unit.inherited if unit else ()))
    entry_files = unit.files if unit and unit.files else cluster.own_files
    return _ClusterTraits(
        cluster,
        report.environment_of(cluster),
        frozenset(units),
        address,
        name,
        frozenset(_base_paths(files, renames)),
        frozenset(_base_paths(entry_files, renames)),
        frozenset(_advertised_hosts(cluster)),
        is_standalone=unit is None or cluster.source.reader == "compose",
    )


def _base_paths(paths: Iterable[str], renames: Mapping[str, str]) -> list[str]:
    relative = map(local_paths.relative, paths)
    return [renames.get(path) or path for path in relative]


def _advertised_hosts(cluster: Cluster) -> set[str]:
    hosts = {
        listener.advertised_host.or_else("").lower()
        for node in cluster.nodes
        for listener in listeners(node)
    }
    return {host for host in hosts if "." in host and not is_loopback(host)}


def _is_switched_on(old: _ClusterTraits, new: _ClusterTraits) -> bool:
    """Return whether the head deploys what was only an option or a module in the base."""
    if old.files.isdisjoint(new.files):
        return False
    if old.cluster.enabled_by:
        return not new.cluster.enabled_by
    if old.cluster.entry_point == new.cluster.entry_point:
        return False  # It only gains inputs, and may have been applied with its defaults.
    is_first_use = old.is_unused and not new.is_unused and not _same_unit(old, new)
    return is_first_use and new.environment.is_production


def _stays_undeployed(undeployed: Iterable[_ClusterTraits], new: _ClusterTraits) -> bool:
    """Return whether a cluster is not deployed, or only loses the object that was omitted."""
    if not is_deployed(new.cluster):
        return True
    if new.cluster.source.gitops or new.cluster.configured.declaration:
        return False
    for old in undeployed:
        if old.cluster.source.gitops and _same_unit(old, new) and _same_address(old, new):
            return True
    return False


def _keeps_published_chart(old: _ClusterTraits, head: Report, edited: Set[str]) -> bool:
    """Return whether a local chart gets a new version, while an unchanged cluster pins the old one.

    Edits of the chart do not reach that cluster.
    """
    if (unit := old.cluster.unit) and unit.application_chart:
        return False  # Its chart of Applications may have received other values instead.
    files = old.cluster.used_files - {""}
    pins = files.intersection(map(unread_release, head.notices))
    if not pins or not pins.isdisjoint(edited):
        return False
    edited_charts = [path for path in edited if posixpath.basename(path) == _CHART_FILE]
    if not edited_charts:
        return False
    release_files = {path for path in files if not _is_in_chart(path, *edited_charts)}
    return release_files.isdisjoint(edited) and all(map(disk.exists, release_files))


def _was_unread_release(new: _ClusterTraits, base: Report, renames: Mapping[str, str]) -> bool:
    """Return whether a release of an existing local chart could not be evaluated in the base."""
    pins = new.entry_files.intersection(map(unread_release, base.notices))
    has_added_file = any(renames.get(path) == "" for path in new.cluster.files)
    if not pins or has_added_file:
        return False
    if _is_published_release(new):
        return True
    # An umbrella chart renders the templates or values of a chart outside its directory.
    umbrella = _chart_description(new)
    unit = new.cluster.unit
    if unit is None or umbrella not in new.entry_files:
        return False
    return not all(_is_in_chart(path, umbrella) for path in new.files.difference(unit.values))


def _is_published_release(traits: _ClusterTraits) -> bool:
    unit = traits.cluster.unit
    return unit is not None and bool(unit.chart_source)


def unread_release(notice: Notice) -> str:
    """Return the file of the Helm release that a notice reports as not evaluated, or ""."""
    if reason := notice.find("chart.releases"):
        return str(reason.value("path"))
    return notice.path if notice.find(REMOTE_CHART.key) else ""


def _is_in_chart(path: str, *descriptions: str) -> bool:
    return any(path.startswith(item.removesuffix(_CHART_FILE)) for item in descriptions)


def _is_leftover_of_any(
    in_base: Iterable[_ClusterTraits], new: _ClusterTraits, head: Report
) -> bool:
    """Return whether `new` is a module, base or chart that a unit of the base used to deploy."""
    source = new.cluster.source
    if new.cluster.configured.declaration or (new.cluster.unit and source.gitops):
        return False  # The configuration or a GitOps resource deploys it by itself.
    return any(_is_leftover(old, new, head) for old in in_base)


def _is_leftover(old: _ClusterTraits, new: _ClusterTraits, head: Report) -> bool:
    # A parent chart uses only the templates of a dependency.
    new_files = new.files if new.is_unused else new.entry_files
    if old.is_standalone or old.is_unused or old.files.isdisjoint(new_files):
        return False
    if _same_unit(old, new):
        return False
    if new.is_unused:
        return True
    if not _includes(old, new) or not old.cluster.is_kafka:
        return False
    if new.cluster.unit is None:
        # The manifests beside a deleted kustomization may be applied directly.
        inherited = old.cluster.unit.inherited if old.cluster.unit else ()
        return old.entry_files <= head.used_paths or new.entry_files <= set(inherited)
    # A root module without its variable file deploys the same cluster only under the same name.
    return old.cluster.entry_point != new.cluster.entry_point or old.name != new.name


def _is_dropped(
    in_base: Sequence[_ClusterTraits], new: _ClusterTraits, head: Report, edited: Set[str]
) -> bool:
    """Return whether `new` is only audited because a unit of the base no longer uses it."""
    if _is_leftover_of_any(in_base, new, head):
        return True
    if _has_edited_content(new, edited):
        return False
    return any(_is_former_dependency(old, new) for old in in_base)


def _pinning_clusters(
    pinned: Iterable[_ClusterTraits], new: _ClusterTraits, edited: Set[str]
) -> tuple[Cluster, ...]:
    """Return the clusters that show which findings an edited chart had in its previous version."""
    if not _has_edited_content(new, edited):
        return ()
    return tuple(old.cluster for old in pinned if _is_former_dependency(old, new))


def _has_edited_content(chart: _ClusterTraits, edited: Set[str]) -> bool:
    return not edited.isdisjoint(chart.files - {_chart_description(chart)})


def _is_installed_by_any(releases: Iterable[_ClusterTraits], old: _ClusterTraits) -> bool:
    return any(_is_former_dependency(release, old) for release in releases)


def _is_former_dependency(old: _ClusterTraits, new: _ClusterTraits) -> bool:
    """Return whether `new` is a chart that `old` installs as a dependency or by its version.

    The conventional values files of a chart are audited once nothing else installs it.
    """
    description = _chart_description(new)
    if not _is_chart(new) or not any(_is_in_chart(path, description) for path in old.files):
        return False
    if description in old.entry_files and not _is_published_release(old):
        return False
    if old.files.isdisjoint(new.files):
        return False
    return _known_charts(old.cluster) == _known_charts(new.cluster)


def _is_chart(traits: _ClusterTraits) -> bool:
    """Return whether a cluster is a local chart with its defaults or conventional values."""
    cluster = traits.cluster
    if cluster.unit is None or cluster.configured.declaration or cluster.source.gitops:
        return False
    if not cluster.unit.values and not cluster.unit.uses_defaults:
        return False
    return _chart_description(traits) in traits.files | traits.entry_files


def _chart_description(traits: _ClusterTraits) -> str:
    return local_paths.relative(posixpath.join(traits.cluster.entry_point, _CHART_FILE))


def _known_charts(cluster: Cluster) -> list[Chart]:
    return [resource.chart for resource in cluster.resources if isinstance(resource, HelmRelease)]


def _is_joined(old: _ClusterTraits, new: _ClusterTraits) -> bool:
    """Return whether a stack of a cluster with several stacks belongs to the other one too."""
    before = old.cluster
    after = new.cluster
    if len(before.source.stacks) < 2 and len(after.source.stacks) < 2:
        return False
    declarations = {before.configured.declaration, after.configured.declaration} - {""}
    targets = {before.source.target_id, after.source.target_id} - {""}
    if len(declarations) > 1 or len(targets) > 1:
        return False
    return not _stack_resources(before).isdisjoint(_stack_resources(after))


def _stack_resources(cluster: Cluster) -> set[tuple[str, str]]:
    parts: tuple[Topic | Acl, ...] = (*cluster.declared_topics, *cluster.acls)
    return {(stack_of(part), part.provisioned.address) for part in parts if part.provisioned}


def _includes(outer: _ClusterTraits, inner: _ClusterTraits) -> bool:
    return bool(inner.entry_files) and inner.entry_files <= outer.files


# The criteria by which two clusters are the same.

type _Criterion = Callable[[_ClusterTraits, _ClusterTraits], bool]


def _same_declaration(old: _ClusterTraits, new: _ClusterTraits) -> bool:
    return bool(new.cluster.configured.declaration) and old.cluster.id == new.cluster.id


def _same_unit(old: _ClusterTraits, new: _ClusterTraits) -> bool:
    return not old.units.isdisjoint(new.units)


def _same_unit_name(old: _ClusterTraits, new: _ClusterTraits) -> bool:
    # The units of one helmfile or ApplicationSet have the same path.
    before = old.cluster.unit
    after = new.cluster.unit
    return before is not None and after is not None and before.name == after.name


def _same_address(old: _ClusterTraits, new: _ClusterTraits) -> bool:
    before = old.cluster.provisioned
    after = new.cluster.provisioned
    if before is None or after is None:
        return old.address == new.address
    # A `count` that is unknown in one revision may be 1.
    old_address = after.stack.destination(before.address.replace("[*]", "[0]"))
    return old_address == after.address.replace("[*]", "[0]").removesuffix("[0]")


def _same_name(old: _ClusterTraits, new: _ClusterTraits) -> bool:
    return bool(old.name) and old.name == new.name


def _same_environment(old: _ClusterTraits, new: _ClusterTraits) -> bool:
    if old.is_unused != new.is_unused and not _share_file(old, new):
        return False  # An unrelated module is in no environment.
    return old.environment.name == new.environment.name


def _same_directory(old: _ClusterTraits, new: _ClusterTraits) -> bool:
    return not set(map(directory_of, old.entry_files)).isdisjoint(
        map(directory_of, new.entry_files)
    )


def _share_host(old: _ClusterTraits, new: _ClusterTraits) -> bool:
    return not old.hosts.isdisjoint(new.hosts)


def _share_file(old: _ClusterTraits, new: _ClusterTraits) -> bool:
    return not old.files.isdisjoint(new.files)


def _share_node(old: _ClusterTraits, new: _ClusterTraits) -> bool:
    names = {node.name for node in old.cluster.nodes}
    return any(node.name in names for node in new.cluster.nodes)


def _are_standalone(old: _ClusterTraits, new: _ClusterTraits) -> bool:
    return old.is_standalone and new.is_standalone


def _differ_in_inputs(old: _ClusterTraits, new: _ClusterTraits) -> bool:
    """Return whether one unit is the other with an override file, variables or an overlay."""
    return not _same_unit(old, new) and (_includes(old, new) or _includes(new, old))


def _all(*criteria: _Criterion) -> _Criterion:
    return lambda old, new: all(criterion(old, new) for criterion in criteria)


_SAME_UNIT: tuple[_Criterion, ...] = (
    _same_declaration,
    _all(_same_unit_name, _same_address),
    _all(_same_unit, _same_address, _same_environment),
    _all(_same_unit, _same_address),
    _all(_same_unit, _same_name),
)
"""The criteria for a cluster that stays in its unit, the surest first."""

_SAME_DEPLOYMENT: tuple[_Criterion, ...] = (
    _all(_same_environment, _share_host),
    _all(_same_environment, _same_name, _share_file),
    _all(_same_environment, _are_standalone, _share_file, _share_node),
    _all(_same_environment, _are_standalone, _same_directory, _same_address),
    _all(_same_environment, _same_name),
    # The cluster or all its nodes were renamed in place.
    _all(_same_environment, _same_unit),
    _all(_same_environment, _differ_in_inputs),
    # The edit or the added input changed its environment.
    _all(_are_standalone, _same_unit),
    _differ_in_inputs,
)
"""The criteria for the remaining clusters that are deployed, the surest first."""
