"""Discovery of Terraform root modules and their conversion to clusters."""

from __future__ import annotations

import posixpath
import sys
from collections.abc import Collection, Hashable, Iterator, Sequence
from contextlib import contextmanager
from functools import partial, reduce

from kafkalint.core import paths as local_paths
from kafkalint.core import render_commands
from kafkalint.core.graphs import connected_components
from kafkalint.core.hosts import is_loopback
from kafkalint.core.limits import BudgetExceeded
from kafkalint.core.notices import Notice
from kafkalint.core.phrases import joined, phrase
from kafkalint.core.prefixes import common_prefix
from kafkalint.core.record import replace
from kafkalint.knowledge.platforms import all_platforms, keywords
from kafkalint.model import Alert, Cluster, Unit
from kafkalint.readers.assembly.owners import with_part
from kafkalint.readers.cloud import alerts, platforms
from kafkalint.readers.cloud.assembled_text import LocatedText
from kafkalint.readers.cloud.resource import Resource, Stack
from kafkalint.readers.cloud.typed_arguments import items, text
from kafkalint.readers.interface import Reading, SourceFile, Workspace, read_or_none
from kafkalint.readers.terraform import (
    dependencies,
    is_unit,
    local_calls,
    mentions_kafka,
    module_files,
    module_resources,
    remote_modules,
    supplied_variables,
    terragrunt,
)
from kafkalint.readers.terraform.module import RootModule
from kafkalint.readers.terraform.module_files import ModuleLoader, configuration_files
from kafkalint.readers.terraform.supplied_variables import variable_sets
from kafkalint.syntax.escapes import has_keyword
from kafkalint.syntax.text import Text
from kafkalint.workspace.environment_files import DEVELOPMENT, PRODUCTION, environment_word

_RECURSION = 20_000
"""The Python recursion limit needed for the deepest allowed expression."""

_CONFLUENT_ID = "lkc-"

_REFERENCES = {
    "kafka": (("provider.kafka",), ("bootstrap_servers",)),
    "confluent-cloud": (("confluent_kafka_topic", "confluent_kafka_acl"), ("kafka_cluster", "id")),
}
"""The resource types and the argument that identify an external cluster, by its local ID."""


def read_files(files: Sequence[SourceFile], workspace: Workspace) -> Reading:
    """Return the clusters of every root module among `files`."""
    reading = Reading()
    units: list[dependencies.UnitStack] = []
    deployed: list[tuple[Cluster, Stack]] = []
    with _raised_recursion_limit():
        for root, stack in module_resources.resolve_optional([*read_stacks(files, workspace)]):
            if stack is None:
                reading.notices.extend(root.notices)
                continue
            described = platforms.clusters(stack)
            installed = _installed_charts(stack, reading.notices)
            for cluster in installed:  # Their values files are no clusters of their own.
                reading.consumed.update(root.read.keys() & cluster.files)
            clusters = [*described.clusters, *installed]
            clusters += remote_modules.clusters(stack.name, root.remote_calls)
            units += [dependencies.UnitStack(root.unit, stack)] if root.unit else []
            deployed += [(_in_unit(cluster, root), stack) for cluster in clusters]
            reading.alerts.extend(_deployed_alerts(described, root))
            reading.collectors.extend(alerts.collectors(stack))
            reading.notices.extend(described.notices)
            reading.notices.extend(root.notices)
            if not any(resource.type in module_resources.CLUSTERS for resource in stack.resources):
                reading.notices.extend(root.left_out)
            reading.consumed.update(
                _included_properties_files(root, stack), _states(root, workspace)
            )
    deployed = dependencies.with_owners(deployed, units)
    reading.clusters.extend(_join_shared(deployed))
    unit_files = (file for file in files if is_unit(file.path))
    reading.notices.extend(terragrunt.notices(unit_files, [item.unit for item in units]))
    reading.notices[:] = dict.fromkeys(reading.notices)
    return reading


def _installed_charts(stack: Stack, notices: list[Notice]) -> list[Cluster]:
    if not any(stack.of_type("helm_release")):
        return []
    from kafkalint.readers.terraform import helm_releases  # It imports all of the Helm reader.

    return list(helm_releases.clusters(stack, notices))


def _deployed_alerts(described: Reading, root: RootModule) -> list[Alert]:
    """Return the alerts of a root module. Those of a module that nothing calls prove nothing."""
    is_module = "modules" in root.directory.split("/")
    if described.clusters or root.unit or not is_module:
        return described.alerts
    reason = phrase("monitoring.unused", path=root.directory)
    return [replace(alert, unknown_cluster_reason=reason) for alert in described.alerts]


def _in_unit(cluster: Cluster, root: RootModule) -> Cluster:
    address = cluster.id.partition("#")[2]
    directory = root.directory or "."
    declared = [word for prefix, word in root.environments.items() if address.startswith(prefix)]
    environment = declared[-1] if declared else ""
    switches = tuple(name for origin, name in root.switches.items() if origin in root.inverted)
    new_unit = partial(Unit, enabled_by=() if address in root.always_on else switches)
    if root.unit:
        directory = root.unit.directory or "."
        entry = root.unit.files[0]
        unit = new_unit(directory, directory, (entry,), root.unit.environment or environment)
        return replace(cluster, files=(entry, *cluster.files)).in_unit(unit)
    if files := root.supplied.files:
        name = local_paths.relative(files[-1], directory)
        name = f"{directory} + {name}" if root.directory else name
        return cluster.in_unit(
            new_unit(name, files[-1], files, environment, entry=directory, var_files=files)
        )
    is_unused = root.configuration.is_reusable and root.takes_defaults
    uses_defaults = is_unused and not (root.supplied.overriding or root.supplied.fallback)
    return replace(
        cluster,
        unit=new_unit(root.directory or cluster.path, directory, (), environment, uses_defaults),
    )


def _included_properties_files(root: RootModule, stack: Stack) -> set[str]:
    """Return the files included in `server_properties`, which are not standalone broker files."""
    written = [held.value("server_properties").known_part for held in stack.resources]
    lines = [line for text in written if isinstance(text, LocatedText) for line in text.lines]
    return {origin.path for origin in lines} & root.read.keys()


def _states(root: RootModule, workspace: Workspace) -> set[str]:
    """Return the root module's state files, which its current configuration supersedes."""
    return {path for path in workspace.list(root.directory) if path.endswith(".tfstate")}


def read_stacks(
    files: Sequence[SourceFile], workspace: Workspace
) -> Iterator[tuple[RootModule, Stack | None]]:
    """Yield each deployment of a root module with its stack, or with None if it exceeds the budget.

    A module that is called only from an unreadable file is evaluated as a root.
    """
    loader = ModuleLoader(workspace)
    chosen = supplied_variables.variables(workspace)
    directories = ModuleGraph(workspace)
    unit_files = [file for file in files if is_unit(file.path)]
    units = [
        unit
        for unit in terragrunt.units(unit_files, workspace)
        if unit.deploys_remote_kafka
        or any(map(directories.leads_to_kafka, (unit.module, unit.directory)))
    ]
    for unit in units:
        declared = supplied_variables.with_declared(workspace, chosen)
        supplied = supplied_variables.with_unit(unit, workspace, declared)
        root = RootModule(unit.module, loader, supplied, in_units=True, unit=unit)
        if unit.deploys_remote_kafka and not unit.published:
            inputs = supplied.fallback | supplied.overriding
            root.remote_calls.append(Resource("module", "module", unit.anchor, inputs))
        yield root, _build_stack(root)
    read = {path for unit in units if not unit.remote for path in unit.files}
    named = {n for file in unit_files if file.path not in read for n in terragrunt.modules(file)}
    called = {unit.module for unit in units}
    parts = _non_root_directories(units, named)
    files = [file for file in files if not is_unit(file.path)]
    waiting = [
        directory for directory in _root_directories(files, directories) if directory not in parts
    ]
    entered: set[str] = set()
    while waiting:
        lost: set[str] = set()
        for directory in waiting:
            is_called = directory in called or posixpath.basename(directory) in named
            for supplied in variable_sets(loader.load(directory), workspace, chosen):
                root = RootModule(
                    directory, loader, supplied, is_called and not _is_production(directory)
                )
                stack = _build_stack(root)
                yield root, stack
                entered |= root.directories
                if root.is_broken and stack is not None:
                    lost |= directories.reached_from(directory)
                if stack is None or not directories.may_declare_kafka(directory):
                    break
        left = [file for file in files if posixpath.dirname(file.path) in lost - entered]
        waiting = _root_directories(left, directories)


def _non_root_directories(units: Sequence[terragrunt.Unit], named: Collection[str]) -> set[str]:
    """Return the unit and module directories that must not be evaluated as root modules.

    The source of a unit remains a root if it is in `named`, the modules of units that could not
    be evaluated, or if it is a production directory that only other environments use.
    """
    directories = {unit.directory for unit in units}
    for unit in units:
        word = environment_word(unit.directory)
        is_borrowed = word and not _is_production(unit.directory) and _is_production(unit.module)
        if not is_borrowed and posixpath.basename(unit.module) not in named:
            directories.add(unit.module)
    return directories


def _is_production(directory: str) -> bool:
    return environment_word(directory).lower() in PRODUCTION


def _build_stack(root: RootModule) -> Stack | None:
    try:
        return module_resources.build_stack(root)
    except BudgetExceeded as problem:
        path = (root.configuration.files or [root.directory])[0]
        message = joined("; ", (str(problem), render_commands.plan(root.directory)))
        root.notices[Notice("unreadable", path, 0, message)] = None
        return None


def _root_directories(files: Sequence[SourceFile], directories: ModuleGraph) -> list[str]:
    """Return the Kafka-related module directories that no other module calls.

    A production directory remains a root if only examples or tests call it.
    """
    named = sorted({posixpath.dirname(file.path) for file in files})
    reached = {directory: directories.reached_from(directory) for directory in named}
    called: set[str] = set()
    for directory in named:  # In a call cycle, the first directory is the root.
        if directory not in called:
            is_trial = environment_word(directory).lower() in DEVELOPMENT
            others = reached[directory] - {directory}
            called |= {callee for callee in others if not (is_trial and _is_production(callee))}
    called -= {"" if path == "." else path for path in directories.workspace.declared.paths}
    return [
        directory
        for directory in named
        if directory not in called and directories.leads_to_kafka(directory)
    ]


class ModuleGraph:
    """The call graph of module directories, built by scanning files without parsing."""

    def __init__(self, workspace: Workspace) -> None:
        self.workspace = workspace
        self.seen: dict[str, tuple[bool, tuple[str, ...]]] = {}

    def leads_to_kafka(self, directory: str) -> bool:
        """Return whether the module or any module that it calls mentions Kafka."""
        return any(self._scan(module)[0] for module in self.reached_from(directory))

    def may_declare_kafka(self, directory: str) -> bool:
        """Return whether other variables could give it a cluster; Event Hubs is never audited."""
        texts = (text for module in self.reached_from(directory) for text in self._texts(module))
        return any(has_keyword(text.plain, keywords()) for text in texts)

    def reached_from(self, directory: str) -> set[str]:
        """Return the directory and those of all modules that it calls transitively."""
        reached: set[str] = set()
        waiting = [directory]
        while waiting:
            here = waiting.pop()
            if here not in reached:
                reached.add(here)
                waiting += self._scan(here)[1]
        return reached

    def _scan(self, directory: str) -> tuple[bool, tuple[str, ...]]:
        if directory not in self.seen:
            texts = list(self._texts(directory))
            content = b"\n".join(text.plain.encode("utf-8", "replace") for text in texts)
            named = local_calls(content)
            called = tuple(module_files.resolve_directory(directory, source) for source in named)
            self.seen[directory] = (mentions_kafka(content), called)
        return self.seen[directory]

    def _texts(self, directory: str) -> Iterator[Text]:
        paths = configuration_files(self.workspace.list(directory or "."))
        return filter(None, (read_or_none(self.workspace, path) for path in paths))


@contextmanager
def _raised_recursion_limit() -> Iterator[None]:
    """Temporarily raise the recursion limit for deeply nested expressions."""
    before = sys.getrecursionlimit()
    sys.setrecursionlimit(max(before, _RECURSION))
    try:
        yield
    finally:
        sys.setrecursionlimit(before)


# Stacks that manage topics and ACLs of the same cluster.


def _join_shared(described: Sequence[tuple[Cluster, Stack]]) -> Iterator[Cluster]:
    """Yield the clusters, joining those without nodes that have the same address or ID.

    A private host name can resolve differently in each environment. It joins only stacks of one
    environment that declare different topics.
    """
    for group in connected_components(described, lambda pair: list(_links(*pair))):
        parts = [_with_target_id(cluster, stack) for cluster, stack in group]
        names = [
            name
            for part in parts
            for name in {topic.name for topic in part.declared_topics if not topic.unnamed}
        ]
        is_one = len(names) == len(set(names)) or any(map(_is_unique, _addresses(*group[0])))
        yield from [_merge_shared(parts)] if len(parts) > 1 and is_one else parts


def _with_target_id(cluster: Cluster, stack: Stack) -> Cluster:
    for address in _addresses(cluster, stack):
        if address.startswith(_CONFLUENT_ID):
            return replace(cluster, source=replace(cluster.source, target_id=address))
    return cluster


def _links(cluster: Cluster, stack: Stack) -> Iterator[Hashable]:
    outermost = next(filter(None, map(environment_word, cluster.path.split("/"))), "")
    environment = outermost, cluster.unit.environment if cluster.unit else ""
    for address in _addresses(cluster, stack):
        yield address if _is_unique(address) else (address, environment)


def _addresses(cluster: Cluster, stack: Stack) -> list[str]:
    """Return the addresses of an external cluster, unless the stack refers to several clusters."""
    types, path = _REFERENCES.get(cluster.id.rpartition("#")[2], ((), ()))
    values = (resource.value(*path) for resource in stack.of_type(*types))
    targets = {
        frozenset(text(item).or_else("") for item in items(value) or (value,)) for value in values
    }
    if cluster.nodes or len(targets) != 1:
        return []
    return [name for name in targets.pop() if name and not is_loopback(name.rsplit(":", 1)[0])]


def _is_unique(address: str) -> bool:
    is_id = address.startswith(_CONFLUENT_ID)
    domains = tuple(filter(None, (platform.unique_domain for platform in all_platforms())))
    return is_id or address.partition(":")[0].endswith(domains)


def _merge_shared(parts: Sequence[Cluster]) -> Cluster:
    first = parts[0]
    units = [part.unit for part in parts if part.unit]
    path = "/".join(common_prefix([unit.path.split("/") for unit in units])) or "."
    environments = {unit.environment for unit in units}
    return replace(
        reduce(with_part, parts),
        id=f"{path}#{first.id.rpartition('#')[2]}",
        unit=Unit(
            f"{path} ({len(parts)} stacks)",
            path,
            tuple(dict.fromkeys(file for unit in units for file in unit.files)),
            environments.pop() if len(environments) == 1 else "",
        ),
    )
