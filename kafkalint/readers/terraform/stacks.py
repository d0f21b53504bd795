"""Discovery of Terraform root modules and their conversion to clusters."""

import posixpath
import sys
from collections.abc import Hashable, Iterable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import replace
from fnmatch import fnmatchcase
from functools import reduce
from typing import NamedTuple

from kafkalint.core import paths as local_paths
from kafkalint.core.errors import LimitExceeded
from kafkalint.core.graphs import connected_components
from kafkalint.core.hosts import is_loopback
from kafkalint.core.limits import BudgetExceeded
from kafkalint.core.notices import Notice
from kafkalint.core.phrases import joined, phrase
from kafkalint.core.prefixes import common_prefix
from kafkalint.core.regex import regex
from kafkalint.core.render_commands import ANY_WORKSPACE
from kafkalint.core.values import Value
from kafkalint.interpreters.commands import is_illustration
from kafkalint.interpreters.stacks.assembled_text import LocatedText
from kafkalint.interpreters.stacks.resource import Resource, Stack
from kafkalint.interpreters.stacks.typed_arguments import items, text
from kafkalint.knowledge.broker_markers import may_run_broker
from kafkalint.knowledge.platforms import all_platforms, keywords
from kafkalint.model import Alert, Cluster, Unit
from kafkalint.model.addresses import host_of
from kafkalint.model.commands import CommandEffect, DeployedEffect
from kafkalint.model.monitoring import Collector
from kafkalint.model.owners import with_part
from kafkalint.readers.alerts import collectors
from kafkalint.readers.cloud import alerts, mentions_kafka, platforms
from kafkalint.readers.interface import Reading, SourceFile
from kafkalint.readers.terraform import (
    dependencies,
    has_user_data,
    is_unit,
    jobs,
    local_calls,
    module_files,
    module_resources,
    provisioners,
    remote_modules,
    supplied_variables,
    terragrunt,
)
from kafkalint.readers.terraform.module import RootModule
from kafkalint.readers.terraform.module_files import ModuleLoader, configuration_files
from kafkalint.readers.terraform.module_resources import Deployment
from kafkalint.readers.terraform.supplied_variables import SuppliedVariables, variable_sets
from kafkalint.readers.terraform.workspace_names import workspace_names
from kafkalint.syntax.escapes import has_keyword
from kafkalint.syntax.text import Text
from kafkalint.workspace.access import Workspace, read_or_none
from kafkalint.workspace.environment_files import (
    DEVELOPMENT,
    PRODUCTION,
    environment_word,
    production_name,
)

_RECURSION_LIMIT = 20_000
"""The Python recursion limit needed for the deepest allowed expression."""

_CONFLUENT_ID = "lkc-"

_QUOTED_PATH = regex(
    r'"(?:\$\{path\.\w{1,9}\}/)?((?:[\w.-]{1,99}/){0,9})((?:[\w.-]|\$\{[^{}"]{1,99}\}){1,99}+)"'
)
_INTERPOLATION = regex(r"\$\{[^{}]*\}")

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
    roots: dict[Stack, RootModule] = {}
    with _raised_recursion_limit():
        for root, stack in module_resources.resolve_optional([*read_stacks(files, workspace)]):
            if stack is None:
                reading.notices.extend(_in_root(root.notices, root))
                continue
            described = platforms.clusters(stack)
            notices = [*described.notices, *root.notices]
            installed = _installed_charts(stack, notices)
            for cluster in installed:  # Their values files are not separate clusters.
                reading.consumed.update(root.read.keys() & cluster.files)
            for cluster in described.clusters:  # Nor are the files in user data.
                scripts = root.read.keys() & cluster.source.scripts
                reading.consumed.update(scripts)
                reading.collectors.extend(_exporters_in(scripts, workspace))
            clusters = [*described.clusters, *installed]
            clusters += remote_modules.clusters(stack.name, root.remote_calls)
            clusters = _with_provisioners(clusters, root, stack, reading)
            roots[stack] = root
            if root.unit:
                units.append(dependencies.UnitStack(root.unit, stack))
            in_units = [_in_unit(cluster, root) for cluster in clusters]
            deployed += [(cluster, stack) for cluster in _with_workspace(in_units, root)]
            reading.alerts.extend(_deployed_alerts(described, root))
            reading.collectors.extend(alerts.collectors(stack))
            reading.script_edits.update(described.script_edits)
            reading.notices.extend(_in_root(notices, root))
            if not any(resource.type in module_resources.CLUSTERS for resource in stack.resources):
                reading.notices.extend(root.left_out)
            reading.consumed.update(
                _included_properties_files(root, stack), _state_files(root, workspace)
            )
        deployed = dependencies.with_named_owners(dependencies.with_owners(deployed, units), roots)
    reading.clusters.extend(_join_shared(deployed))
    unit_files = (file for file in files if is_unit(file.path))
    reading.notices.extend(terragrunt.notices(unit_files, [item.unit for item in units]))
    reading.notices[:] = dict.fromkeys(reading.notices)
    return reading


def _in_root(notices: Iterable[Notice], root: RootModule) -> Iterator[Notice]:
    """Yield the notices with the root module as the deployment of those about unread input."""
    for notice in notices:
        if notice.kind == "unreadable" and not notice.deployment:
            yield notice._replace(deployment=root.directory or ".")
        else:
            yield notice


def _with_provisioners(
    clusters: Sequence[Cluster], root: RootModule, stack: Stack, reading: Reading
) -> list[Cluster]:
    """Add the commands of provisioners to a stack's clusters, and all others to `reading`."""
    with_brokers = [cluster for cluster in clusters if cluster.nodes]
    commands: dict[Cluster, list[CommandEffect]] = {}
    entry_point = root.unit.files[0] if root.unit else stack.anchor.path
    reading.commands.extend(DeployedEffect(effect, entry_point) for effect in jobs.effects(stack))
    for provisioner in provisioners.read(root):
        for cluster in provisioner.targets(with_brokers):
            commands.setdefault(cluster, []).extend(provisioner.effects)
        if not with_brokers:
            reading.commands.extend(
                DeployedEffect(effect, entry_point) for effect in provisioner.effects
            )

    result = []
    for cluster in clusters:
        if effects := commands.get(cluster):
            gaps = replace(cluster.gaps, commands=(*cluster.gaps.commands, *effects))
            cluster = replace(cluster, gaps=gaps)
        result.append(cluster)
    return result


def _installed_charts(stack: Stack, notices: list[Notice]) -> list[Cluster]:
    if not any(stack.of_type("helm_release")):
        return []
    from kafkalint.readers.terraform import helm_releases  # It imports all of the Helm reader.

    return list(helm_releases.clusters(stack, notices))


def _exporters_in(scripts: set[str], workspace: Workspace) -> Iterator[Collector]:
    for path in sorted(scripts):
        if script := read_or_none(workspace, path):
            yield from collectors.read_script(script)


def _deployed_alerts(described: Reading, root: RootModule) -> list[Alert]:
    """Return the alerts of a root module. Those of a module that nothing calls prove nothing."""
    is_module = "modules" in root.directory.split("/")
    if described.clusters or root.unit or not is_module:
        return described.alerts
    reason = phrase("monitoring.unused", path=root.directory)
    return [replace(alert, unknown_cluster_reason=reason) for alert in described.alerts]


def _in_unit(cluster: Cluster, root: RootModule) -> Cluster:
    """Assign a cluster to its Terragrunt unit, its variable files or its root module."""
    address = cluster.id.partition("#")[2]
    environment = _declared_environment(root, address)
    enabled_by = _enabling_switches(root, address)
    if root.unit:
        directory = root.unit.directory or "."
        unit_file = root.unit.files[0]
        environment = root.unit.environment or environment
        unit = Unit(directory, directory, (unit_file,), environment, enabled_by=enabled_by)
        return replace(cluster, files=(unit_file, *cluster.files)).in_unit(unit)

    directory = root.directory or "."
    if var_files := root.supplied.files:
        name = local_paths.relative(var_files[-1], directory)
        if root.directory:
            name = f"{directory} + {name}"
        unit = Unit(
            name,
            var_files[-1],
            var_files,
            environment,
            entry=directory,
            var_files=var_files,
            enabled_by=enabled_by,
            origin=root.passed.origin,
        )
        return cluster.in_unit(unit)

    name = root.directory or cluster.path
    unit = Unit(
        name,
        directory,
        environment=environment,
        uses_defaults=_uses_only_defaults(root),
        has_defaults=bool(root.defaults),
        enabled_by=enabled_by,
    )
    return replace(cluster, unit=unit)


def _with_workspace(clusters: Sequence[Cluster], root: RootModule) -> Iterator[Cluster]:
    """Yield the clusters with their named workspace, or with the one to suggest to the user."""
    needs_suggestion = bool(clusters) and root.lacks_workspace
    production = production_name(workspace_names(root), ANY_WORKSPACE) if needs_suggestion else ""
    for cluster in clusters:
        assert cluster.unit is not None
        unit = replace(cluster.unit, workspace=root.named_workspace)
        if needs_suggestion:
            may_be_production = not environment_word(unit.path) or _is_production(unit.path)
            suggested = production if production and may_be_production else ANY_WORKSPACE
            unit = replace(unit, suggested_workspace=suggested)
        yield replace(cluster, unit=unit)


def _declared_environment(root: RootModule, address: str) -> str:
    """Return the environment of the innermost module around a resource that declares one."""
    for prefix, environment in reversed(root.environments.items()):
        if address.startswith(prefix):
            return environment
    return ""


def _enabling_switches(root: RootModule, address: str) -> tuple[str, ...]:
    """Return the variables whose defaults were inverted to create a cluster."""
    if address in root.always_on:
        return ()
    return tuple(name for origin, name in root.switches.items() if origin in root.inverted)


def _uses_only_defaults(root: RootModule) -> bool:
    is_unused = root.configuration.is_reusable and root.takes_defaults
    return is_unused and not (root.supplied.overriding or root.supplied.fallback)


def _included_properties_files(root: RootModule, stack: Stack) -> set[str]:
    """Return the files included in `server_properties`, which are not standalone broker files."""
    texts = [resource.value("server_properties").known_part for resource in stack.resources]
    lines = [line for text in texts if isinstance(text, LocatedText) for line in text.lines]
    return {origin.path for origin in lines} & root.read.keys()


def _state_files(root: RootModule, workspace: Workspace) -> set[str]:
    """Return the root module's state files, which its current configuration supersedes."""
    return {path for path in workspace.list(root.directory) if path.endswith(".tfstate")}


def read_stacks(files: Sequence[SourceFile], workspace: Workspace) -> Iterator[Deployment]:
    """Yield each deployment of a root module with its stack, or with None if it exceeds the budget.

    A module that is called only from an unreadable file is evaluated as a root.
    """
    graph = ModuleGraph(workspace)
    deployer = _Deployer(ModuleLoader(workspace), graph, supplied_variables.variables(workspace))
    unit_files = [file for file in files if is_unit(file.path)]

    def is_kafka_module(name: str) -> bool:
        directories = {posixpath.dirname(file.path) for file in files}
        named = (path for path in directories if posixpath.basename(path) == name)
        return any(map(graph.leads_to_kafka, named))

    readable = terragrunt.units(unit_files, workspace, is_kafka_module)
    units = [unit for unit in readable if _is_kafka(unit, graph)]
    for unit in units:
        yield deployer.deploy_unit(unit)

    usage = _terragrunt_usage(units, unit_files)
    yield from deployer.deploy_roots([file for file in files if not is_unit(file.path)], usage)


def _is_kafka(unit: terragrunt.Unit, graph: ModuleGraph) -> bool:
    if unit.deploys_remote_kafka:
        return True
    return graph.leads_to_kafka(unit.module) or graph.leads_to_kafka(unit.directory)


class _TerragruntUsage(NamedTuple):
    """The modules that Terragrunt deploys.

    Attributes:
        units: The evaluated units.
        modules: The directories of their modules.
        possible_modules: The directory names of the modules that the other Terragrunt files,
            which are unevaluated or have a remote source, may deploy.
    """

    units: Sequence[terragrunt.Unit]
    modules: set[str]
    possible_modules: set[str]

    def may_supply_inputs(self, directory: str) -> bool:
        """Return whether Terragrunt may set the variables of a module that is also a root."""
        is_used = directory in self.modules or self._is_possible_module(directory)
        return is_used and not _is_production(directory)

    def non_root_directories(self) -> set[str]:
        """Return the unit and module directories that must not be evaluated as root modules.

        The source of a unit remains a root if an unevaluated unit may also deploy it, or if it is
        a production directory that only other environments use.
        """
        directories = {unit.directory for unit in self.units}
        for unit in self.units:
            has_environment = bool(environment_word(unit.directory))
            is_non_production = has_environment and not _is_production(unit.directory)
            borrows_production = is_non_production and _is_production(unit.module)
            if not borrows_production and not self._is_possible_module(unit.module):
                directories.add(unit.module)
        return directories

    def _is_possible_module(self, directory: str) -> bool:
        return posixpath.basename(directory) in self.possible_modules


def _terragrunt_usage(
    units: Sequence[terragrunt.Unit], unit_files: Sequence[SourceFile]
) -> _TerragruntUsage:
    resolved_paths = {path for unit in units if not unit.remote for path in unit.files}
    possible_modules: set[str] = set()
    for file in unit_files:
        if file.path not in resolved_paths:
            possible_modules |= terragrunt.modules(file)
    return _TerragruntUsage(units, {unit.module for unit in units}, possible_modules)


class _Deployer(NamedTuple):
    """An evaluator of units and root modules with the variables that the user supplies."""

    loader: ModuleLoader
    graph: ModuleGraph
    variables: SuppliedVariables

    def deploy_unit(self, unit: terragrunt.Unit) -> Deployment:
        """Evaluate the module of a Terragrunt unit with its inputs."""
        workspace = self.loader.workspace
        declared = supplied_variables.with_declared(workspace, self.variables)
        supplied = supplied_variables.with_unit(unit, workspace, declared)
        root = RootModule(unit.module, self.loader, supplied, in_units=True, unit=unit)
        if unit.deploys_remote_kafka and not unit.published:
            inputs = supplied.fallback | supplied.overriding
            root.remote_calls.append(Resource("module", "module", unit.anchor, inputs))
        return root, _build_stack(root, self.graph)

    def deploy_roots(
        self, files: Sequence[SourceFile], usage: _TerragruntUsage
    ) -> Iterator[Deployment]:
        """Evaluate the root modules, then the modules that only unreadable files call."""
        non_roots = usage.non_root_directories()
        pending = [path for path in self._root_directories(files) if path not in non_roots]
        evaluated: set[str] = set()
        while pending:
            below_broken_roots: set[str] = set()
            for directory in pending:
                for root, stack in self._deploy_root(directory, usage):
                    yield root, stack
                    evaluated |= root.directories
                    if root.is_broken and stack is not None:
                        below_broken_roots |= self.graph.reached_from(directory)
            missed = below_broken_roots - evaluated
            missed_files = [file for file in files if posixpath.dirname(file.path) in missed]
            pending = self._root_directories(missed_files)

    def _root_directories(self, files: Sequence[SourceFile]) -> list[str]:
        """Return the Kafka-related module directories that are applied by themselves."""
        directories = sorted({posixpath.dirname(file.path) for file in files})
        candidates = list(filter(self.graph.leads_to_kafka, directories))
        called: set[str] = set()
        for caller in candidates:  # In a call cycle, the first directory is the root.
            if caller in called:
                continue
            for callee in self.graph.reached_from(caller).intersection(candidates) - {caller}:
                if not self._stays_root(callee, caller):
                    called.add(callee)
        for declared_path in self.graph.workspace.declared.paths:
            called.discard("" if declared_path == "." else declared_path)
        return [directory for directory in candidates if directory not in called]

    def _stays_root(self, directory: str, caller: str) -> bool:
        """Return whether a directory is a deployment although another one calls it as a module.

        It is one if it is for production and its caller for development, if it has a `backend` or
        `cloud` block, or if it configures a provider and its caller is a test or an example.
        """
        if _is_production(directory) and environment_word(caller).lower() in DEVELOPMENT:
            return True
        configuration = self.loader.load(directory)
        if configuration.backends:
            return True
        is_trial = is_illustration(posixpath.join(caller, ""), posixpath.join(directory, ""))
        return is_trial and bool(configuration.providers)

    def _deploy_root(self, directory: str, usage: _TerragruntUsage) -> Iterator[Deployment]:
        """Evaluate a root module with each set of its variable files."""
        in_units = usage.may_supply_inputs(directory)
        configuration = self.loader.load(directory)
        for supplied in variable_sets(configuration, self.loader.workspace, self.variables):
            root = RootModule(directory, self.loader, supplied, in_units)
            stack = _build_stack(root, self.graph)
            yield root, stack
            if stack is None or not self.graph.may_declare_kafka(directory):
                return


def _is_production(directory: str) -> bool:
    return environment_word(directory).lower() in PRODUCTION


def _build_stack(root: RootModule, graph: ModuleGraph) -> Stack | None:
    try:
        return module_resources.build_stack(root)
    except BudgetExceeded as problem:
        path = (root.configuration.files or [root.directory])[0]
        message = joined("; ", (problem.reason, root.plan_advice()))
        root.notices[Notice("unreadable", path, 0, message)] = None
        _record_unevaluated(root, graph, LimitExceeded(message, path=path))
        return None


def _record_unevaluated(root: RootModule, graph: ModuleGraph, problem: LimitExceeded) -> None:
    """Record a root module that creates no cluster, since it may have the topics of another."""
    directories = root.directories | graph.reached_from(root.directory)
    modules = [root.loader.load(directory) for directory in sorted(directories)]
    types = {type_ for module in modules for type_, _ in module.resources}
    if types.isdisjoint(module_resources.CLUSTERS):
        files = {path for module in modules for path in module.files}
        others = files.union(root.read, root.supplied.source_paths()) - {problem.path}
        root.loader.workspace.record_unreadable(problem.path, problem, sorted(others))


class _ModuleScan(NamedTuple):
    mentions_kafka: bool
    has_broker_script: bool
    called_directories: tuple[str, ...]


class ModuleGraph:
    """The call graph of module directories, built by scanning files without parsing."""

    def __init__(self, workspace: Workspace) -> None:
        self.workspace = workspace
        self._scans: dict[str, _ModuleScan] = {}

    def leads_to_kafka(self, directory: str) -> bool:
        """Return whether the module, one that it calls or their user data mentions Kafka."""
        scans = map(self._scan, self.reached_from(directory))
        return any(scan.mentions_kafka or scan.has_broker_script for scan in scans)

    def may_declare_kafka(self, directory: str) -> bool:
        """Return whether other variables could give it a cluster; Event Hubs is never audited."""
        modules = self.reached_from(directory)
        if any(self._scan(module).has_broker_script for module in modules):
            return True
        texts = (text for module in modules for text in self._texts(module))
        return any(has_keyword(text.plain, keywords()) for text in texts)

    def reached_from(self, directory: str) -> set[str]:
        """Return the directory and those of all modules that it calls transitively."""
        reached: set[str] = set()
        pending = [directory]
        while pending:
            module = pending.pop()
            if module not in reached:
                reached.add(module)
                pending += self._scan(module).called_directories
        return reached

    def _scan(self, directory: str) -> _ModuleScan:
        if directory not in self._scans:
            texts = list(self._texts(directory))
            content = b"\n".join(text.plain.encode("utf-8", "replace") for text in texts)
            sources = local_calls(content)
            called = tuple(module_files.resolve_directory(directory, source) for source in sources)
            scripts = self._named_files(directory, texts) if has_user_data(content) else ()
            has_script = any(
                may_run_broker(text.plain.encode(errors="replace")) for text in scripts
            )
            self._scans[directory] = _ModuleScan(mentions_kafka(content), has_script, called)
        return self._scans[directory]

    def _named_files(self, directory: str, texts: Sequence[Text]) -> Iterator[Text]:
        """Yield the files whose path is a string in a module or in its variable files."""
        variable_paths = module_files.variable_files(self.workspace.list(directory or "."))
        variable_texts = (read_or_none(self.workspace, path) for path in variable_paths)
        quoted: dict[tuple[str, str], None] = {}
        for source in filter(None, (*texts, *variable_texts)):
            quoted.update(dict.fromkeys(_QUOTED_PATH.findall(source.code)))
        for parent, name in quoted:
            pattern = _INTERPOLATION.sub("*", name)
            if pattern == "*" and not parent:
                continue
            for path in self.workspace.list(
                module_files.resolve_directory(directory, parent) or "."
            ):
                is_named = fnmatchcase(posixpath.basename(path), pattern)
                if is_named and (script := read_or_none(self.workspace, path)):
                    yield script

    def _texts(self, directory: str) -> Iterator[Text]:
        paths = configuration_files(self.workspace.list(directory or "."))
        return filter(None, (read_or_none(self.workspace, path) for path in paths))


@contextmanager
def _raised_recursion_limit() -> Iterator[None]:
    """Temporarily raise the recursion limit for deeply nested expressions."""
    previous_limit = sys.getrecursionlimit()
    sys.setrecursionlimit(max(previous_limit, _RECURSION_LIMIT))
    try:
        yield
    finally:
        sys.setrecursionlimit(previous_limit)


# Stacks that manage topics and ACLs of the same cluster.


def _join_shared(deployed: Sequence[tuple[Cluster, Stack]]) -> Iterator[Cluster]:
    """Yield the clusters, joining those without nodes that have the same address or ID.

    A private host name can resolve differently in each environment. It joins only stacks of one
    environment that declare different topics.
    """
    for group in connected_components(deployed, lambda pair: list(_links(*pair))):
        parts = [_with_target_id(cluster, stack) for cluster, stack in group]
        is_one_cluster = _have_disjoint_topics(parts) or any(map(_is_unique, _addresses(*group[0])))
        if len(parts) > 1 and is_one_cluster:
            yield _merge_shared(parts)
        else:
            yield from parts


def _have_disjoint_topics(parts: Sequence[Cluster]) -> bool:
    seen: set[str] = set()
    for part in parts:
        names = {topic.name for topic in part.declared_topics if not topic.unnamed}
        if not seen.isdisjoint(names):
            return False
        seen |= names
    return True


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
    targets = {_address_set(resource.value(*path)) for resource in stack.of_type(*types)}
    if cluster.nodes or len(targets) != 1:
        return []
    return [name for name in targets.pop() if name and not is_loopback(host_of(name))]


def _address_set(value: Value[object]) -> frozenset[str]:
    """Return the addresses in a list or a single string, with "" for unknown ones."""
    return frozenset(text(item).or_else("") for item in items(value) or (value,))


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
            workspace=units[0].workspace,
        ),
    )
