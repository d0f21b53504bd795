"""A Compose project: the files that are run together, merged into one tree of services."""

import posixpath
from collections.abc import Iterable, Iterator, Mapping
from functools import cached_property, reduce
from types import MappingProxyType
from typing import NamedTuple

from kafkalint.core.errors import InputError, SyntaxProblem
from kafkalint.core.limits import Budget, BudgetExceeded
from kafkalint.core.notices import Notice
from kafkalint.core.phrases import NO_REASON, Reason, phrase, verbatim
from kafkalint.core.regex import regex
from kafkalint.core.unknown_reasons import because
from kafkalint.core.values import Origin, Provenance, Value, absent, is_piped, known, unknown
from kafkalint.interpreters.containers.files import join
from kafkalint.interpreters.stacks import supplied_values
from kafkalint.knowledge.secrets.key_names import is_sensitive
from kafkalint.readers.compose.documents import Documents
from kafkalint.readers.compose.interpolation import (
    Variables,
    VariableValue,
    interpolate,
    is_one_reference,
)
from kafkalint.readers.compose.trees import merge, scalars, unless_reset
from kafkalint.syntax import dotenv, failures, tree_node
from kafkalint.syntax.placeholders import placeholder
from kafkalint.syntax.text import Text
from kafkalint.syntax.tree_node import MappingEntry, Node, Scalar, Sequence, one_or_more
from kafkalint.workspace import environment_files

_REFERENCE = regex(r"(?<!\$)\$[{\w]")
_BRACED_NAME = regex(r"\$\{(\w+)")
_ASSIGNED_NAME = regex(r"\b(\w++)[ \t]*+[=:]")
_NOT_IN_NAME = regex(r"[^a-z0-9_-]")

_MAX_LAYERS = 100
"""The maximum number of included files, or of services in an `extends` chain."""

MAX_ITEMS = 2_000
"""The maximum number of ports, volumes or variables per service."""

_STEPS_PER_LINE = 10

_SECTIONS = ("services", "volumes", "networks", "secrets", "configs")

_WITH_DEFAULT = regex(r"\$\{(\w+):?-")
_ASSIGNED = regex(r"""(?<![\w.-])([\w.-]{1,200})=\\?["']?\$\{?(\w+)""")
"""An option within a text that gets a variable: -Djavax.net.ssl.keyStorePassword=${PIN}."""

_ENV_FILE = regex(r"(?:^|/)(?:[\w-]+\.env|\.env(?:\.[\w-]+)?)\Z")


class FileContext(NamedTuple):
    """The base directory and the interpolation variables of a Compose file."""

    directory: str
    variables: Variables


class Project:
    """The merged files of a Compose project.

    Attributes:
        root: The merged top-level sections.
        name: Its name, which may have placeholders; "" for that of the checkout's directory.
        headings: The location of each file's `services` key.
        overlay: The last file, if its base is also audited separately.
        is_swarm: Whether it is deployed as a Swarm stack.
        incomplete_reason: Why there may be more services, or NO_REASON.
        missing: Why `extends` could not be resolved, by service.
        extended: Services that others in the same file extend.
        used: Auxiliary files that were loaded, such as env files and Dockerfiles.
        env_file_errors: The env files that could not be parsed, each with its service.
        mounted_paths: A service that mounts each file or directory.
        options: The options of `docker compose` that start each top-level file.
        inline: The contents of inline configs, by synthetic path.
        is_cut_short: Whether `budget` or another limit was exceeded, which a notice reports.
    """

    def __init__(self, documents: Documents, root: tree_node.Mapping) -> None:
        """Create a project that has no registered files yet."""
        self.documents = documents
        self.root = root
        self.name = ""
        self.budget = Budget()
        self.is_cut_short = False
        self.files: list[str] = []
        self.scopes: dict[str, FileContext] = {}
        self.services: dict[str, MappingEntry] = {}
        self.headings: dict[str, Origin] = {}
        self.overlay = ""
        self.is_swarm = False
        self.incomplete_reason = NO_REASON
        self.missing: dict[str, Reason] = {}
        self.extended: set[str] = set()
        self.used: set[str] = set()
        self.env_file_errors: list[tuple[str, Notice]] = []
        self.mounted_paths: dict[str, str] = {}
        self.options: dict[str, tuple[str, ...]] = {}
        self.inline: dict[str, Scalar] = {}
        self.names_in: dict[frozenset[str], frozenset[str]] = {}  # of all services in networks
        self._secret_variables: dict[Origin, str] = {}  # their names, by where they are set
        self.env_files: dict[tuple[str, bool], dict[str, VariableValue | None]] = {}

    @property
    def volume_prefix(self) -> str:
        """The start of the names that Compose gives to volumes, or "" if it is unknown."""
        return f"{self.name}_" if self.name and not placeholder(self.name) else ""

    def take(self, path: str, root: tree_node.Mapping, scope: FileContext) -> None:
        """Make the file at `path` a part of the project."""
        self.scopes[path] = scope
        self.files.append(path)
        for name, value in scope.variables.items():
            if is_sensitive(name):
                self.documents.workspace.conceal(value.text)
                self._secret_variables.update(dict.fromkeys(value.origins[:1], name))
        services = root.entries.get("services")
        if services is not None:
            self.headings[path] = Origin(services.key.path, services.key.span, "services")

    def value(self, scalar: Scalar, logical: str = "", via: tuple[Origin, ...] = ()) -> Value[str]:
        """Return the interpolated text of `scalar` with its origins."""
        return self.text(scalar.text, scalar, (Origin(scalar.path, scalar.span, logical), *via))

    def entry_value(
        self, entry: MappingEntry, logical: str, via: tuple[Origin, ...] = ()
    ) -> Value[str]:
        """Return an entry's interpolated value, located at its key; unknown if not a scalar."""
        origins = (entry_origin(entry, logical), *entry.via, *via)
        if isinstance(entry.value, Scalar):
            return self.text(entry.value.text, entry.value, origins)
        return unknown(phrase("value.not-scalar", key=entry.key.text), *origins)

    def text(self, text: str, node: Node, origins: tuple[Origin, ...]) -> Value[str]:
        """Interpolate `text` with the variables of the file that contains `node`."""
        if "$" not in text:
            return Value(text, origins)
        variables = self.scopes[node.path].variables
        for key, name in _ASSIGNED.findall(text):
            if name in variables and is_sensitive(key):
                self.documents.workspace.conceal(variables[name].text)
        value = self.interpolate(text, variables, node)
        if self._inserts_secret(text, value):
            self.documents.workspace.conceal_at(*origins[:1])
        is_literal = value.text in (text, text.replace("$$", "$"))
        provenance = Provenance.EXPLICIT if is_literal else Provenance.SUPPLIED
        if origins and is_one_reference(text):
            origins = (origins[0].supplied_by(value.origins), *origins[1:])
        return Value(value.text, (*origins, *value.origins), provenance)

    def _inserts_secret(self, text: str, value: VariableValue) -> bool:
        """Return whether a variable with a secret's name supplies anything but a password.

        A password is hidden by its key, and the other options of its command need not be.
        """
        names = {self._secret_variables.get(origin, "") for origin in value.origins}
        names.update(_WITH_DEFAULT.findall(text))
        passwords = {name for key, name in _ASSIGNED.findall(text) if is_sensitive(key)}
        return any(map(is_sensitive, names - passwords))

    def interpolate(
        self, text: str, variables: Variables, location: Node | Origin
    ) -> VariableValue:
        """Substitute variables in `text`; leave it unchanged if the budget is exceeded."""
        try:
            return interpolate(text, variables, self.budget)
        except BudgetExceeded as problem:
            self._report(problem, location)
            return VariableValue(text)

    def shares_env_file(self, service: str) -> bool:
        """Return whether another service loads one of the env files of a service."""
        return any(service in users and len(users) > 1 for users in self._env_file_users)

    @cached_property
    def _env_file_users(self) -> list[set[str]]:
        users: dict[str, set[str]] = {}
        for name, entry in self.services.items():
            for item in one_or_more(entry.value.get("env_file")):
                path = item.text if isinstance(item, Scalar) else item.word("path")
                users.setdefault(path.removeprefix("./"), set()).add(name)
        return [*users.values()]

    def affords(self, steps: int, location: Node | Origin) -> bool:
        """Spend `steps` of the budget; report at `location` and return False if it is exceeded."""
        try:
            self.budget.spend(steps)
        except BudgetExceeded as problem:
            self._report(problem, location)
            return False
        return True

    def try_spend_on_file(self, text: Text) -> bool:
        """Charge the budget for parsing a file; return False if it is exceeded."""
        steps = _STEPS_PER_LINE * text.content.count("\n")
        return self.affords(steps, text.origin(1, 1, 1, 1))

    def first[T](self, items: Iterable[T], noun: Reason, location: Node | Origin) -> Iterator[T]:
        """Yield at most `MAX_ITEMS` items and add a notice if there are more."""
        for count, item in enumerate(items):
            if count == MAX_ITEMS:
                self.cut_short(phrase("limit.first-items", limit=MAX_ITEMS, noun=noun), location)
                return
            yield item

    def cut_short(self, message: Reason, location: Node | Origin) -> None:
        """Mark the project as truncated and add a notice at `location`."""
        self.is_cut_short = True
        line = location.span.line if location.span else 0
        self.documents.notices.append(Notice("unreadable", location.path, line, message))

    def _report(self, problem: BudgetExceeded, location: Node | Origin) -> None:
        """Report the first location at which the budget is exceeded."""
        if self.budget.is_open:
            self.budget.is_open = False
            self.cut_short(problem.reason, location)

    def plain(self, node: Node | None) -> str:
        """Return the interpolated text of a scalar, or "" for any other node."""
        if not isinstance(node, Scalar) or node.is_null:
            return ""
        return self.text(node.text, node, ()).data or ""

    def path(self, relative: str, node: Node) -> str:
        """Convert a path in the file that contains `node` to a workspace path."""
        return join(self.scopes[node.path].directory, relative)

    def awaited(self, service: str, condition: str) -> Value[str]:
        """Return the first service whose `depends_on` waits for `service` with `condition`."""
        return self._waiting_services.get((service, condition), absent())

    @cached_property
    def _waiting_services(self) -> dict[tuple[str, str], Value[str]]:
        waiting: dict[tuple[str, str], Value[str]] = {}
        for name, service in self.services.items():
            for dependency in service.value.mapping("depends_on") or ():
                if isinstance(dependency.value, tree_node.Mapping):
                    condition = self.plain(dependency.value.get("condition"))
                    origin = entry_origin(dependency, f"services.{name}.depends_on")
                    waiting.setdefault((dependency.key.text, condition), known(name, origin))
        return waiting

    @cached_property
    def joined_networks(self) -> frozenset[str]:
        """The services and containers that a `network_mode` refers to."""
        modes = (self.plain(entry.value.get("network_mode")) for entry in self.services.values())
        return frozenset(mode.partition(":")[2] for mode in modes if ":" in mode)

    @cached_property
    def changes_permissions(self) -> bool:
        """Whether the command line of any service runs chown or chmod."""
        return any(
            "chown" in word.text or "chmod" in word.text
            for entry in self.services.values()
            for key in ("entrypoint", "command")
            for word in scalars(entry.value.get(key))
        )

    def options_of(self, path: str) -> tuple[str, ...]:
        """Return the options of `docker compose` that start the services of a file."""
        return self.options.get(path, self.options[self.files[0]])

    def section(self, name: str) -> tree_node.Mapping:
        """Return a top-level section, or an empty mapping if it is missing."""
        return self.root.mapping(name) or tree_node.Mapping(self.files[0], self.root.span)


def entry_origin(entry: MappingEntry, logical: str) -> Origin:
    """Return the origin of `entry` with the given logical path."""
    return Origin(entry.key.path, entry.span, logical)


def load_project(
    documents: Documents, layers: list[tuple[str, tree_node.Mapping]], own_directories: bool = False
) -> Project:
    """Merge Compose files, base first, and their includes into a project.

    Paths are relative to the base file, or to each file if `own_directories` is true.
    """
    base = posixpath.dirname(layers[0][0])
    shell_environment = {"PWD": ".", **documents.workspace.variables()}  # A shell would set PWD.
    shell_variables = {name: VariableValue(text) for name, text in shell_environment.items()}
    project = Project(documents, layers[0][1])

    scopes: dict[str, FileContext] = {}
    files = []
    for path, root in layers:
        directory = posixpath.dirname(path) if own_directories else base
        if _is_rendered(path, documents):
            scopes[directory] = FileContext(directory, shell_variables)
        elif directory not in scopes:
            variables = _supplied_variables(project, directory, shell_variables)
            scopes[directory] = FileContext(directory, variables)
        files.append((path, root, scopes[directory]))

    project.root = _Builder(documents, project).build(files)
    project.name = _project_name(project, scopes[base].variables, base)
    project.services = dict(project.section("services").entries)
    return project


def _is_rendered(path: str, documents: Documents) -> bool:
    """Return whether input is piped without variables, as from `docker compose config`."""
    text = documents.perhaps(path) if is_piped(path) else None
    return text is not None and not _REFERENCE.search(text.code)


def _project_name(project: Project, variables: Variables, directory: str) -> str:
    """Return the name as `withNamePrecedenceLoad` and `NormalizeProjectName` of compose-go do."""
    variable = variables.get("COMPOSE_PROJECT_NAME", VariableValue(""))
    declared = project.plain(project.root.get("name"))
    name = variable.text or declared or posixpath.basename(directory)
    if variable.is_doubtful and declared:
        name = declared
    if placeholder(name):
        return name
    return _NOT_IN_NAME.sub("", name.lower()).lstrip("_-")


class _Including(NamedTuple):
    """A file that may include others; `chain` has its path and those of its includers."""

    root: tree_node.Mapping
    scope: FileContext
    chain: frozenset[str]


class _Builder:
    """Merges Compose files and their includes, loading each file once."""

    def __init__(self, documents: Documents, project: Project) -> None:
        self.documents = documents
        self.project = project

    def build(self, layers: list[tuple[str, tree_node.Mapping, FileContext]]) -> tree_node.Mapping:
        for path, root, scope in layers:
            self.project.take(path, root, scope)
        roots: list[tree_node.Mapping] = []
        for path, root, scope in layers:
            roots += self._included(_Including(root, scope, frozenset({path})))
            roots.append(root)
        merged = tree_node.Mapping(roots[0].path, roots[0].span)
        for root in roots:
            merged = merge(merge(merged, _extended(self.project, root, merged)), root)
        return merged

    def _included(self, including: _Including) -> list[tree_node.Mapping]:
        """Return the transitively included documents, lowest precedence first."""
        entry = unless_reset(including.root, "include")
        listed = entry.value if entry and isinstance(entry.value, Sequence) else ()
        items = [[*self._include(item, including)] for item in listed]
        return [root for roots in reversed(items) for root in roots]

    def _include(self, item: Node, including: _Including) -> Iterator[tree_node.Mapping]:
        scope = including.scope
        paths = [item] if isinstance(item, Scalar) else []
        project_directory = env_files = None
        if isinstance(item, tree_node.Mapping):
            paths = list(scalars(item.get("path")))
            project_directory = item.scalar("project_directory")
            env_files = item.get("env_file")
        names = [self._path(path, scope) for path in paths]
        if not names:
            return
        directory = posixpath.dirname(names[0])
        if project_directory:
            directory = self._path(project_directory, scope)
        env_paths = [self._path(path, scope) for path in scalars(env_files)]
        inherited = self._inherited(including)
        variables = self._variables(env_paths or [join(directory, ".env")], inherited)
        if any(path != "/dev/null" and not self.documents.perhaps(path) for path in env_paths):
            # Compose needs the file, so it exists where the project runs and may set any variable.
            variables = {**self._left_open(names), **variables}
        included_scope = FileContext(directory, variables)
        for name, path in zip(names, paths, strict=True):
            root = self._open(name, path, including)
            if root is not None:
                self.project.take(name, root, included_scope)
                included = _Including(root, included_scope, including.chain | {name})
                yield from self._included(included)
                yield _sections(root)

    def _path(self, path: Scalar, scope: FileContext) -> str:
        written = self.project.interpolate(path.text, scope.variables, path)
        return join(scope.directory, written.text)

    def _open(self, name: str, path: Scalar, including: _Including) -> tree_node.Mapping | None:
        """Load an included file; return None if it is already loaded, cyclic or missing."""
        if name in including.chain:
            self._report_unresolved(path, phrase("compose.circular-include", path=path.text))
            return None
        if name in self.project.scopes:
            return None
        root = None
        if len(self.project.scopes) < _MAX_LAYERS:
            root = self.documents.load(name)
        if root is None:
            self.project.incomplete_reason = phrase("container.include-missing", path=path.text)
            self._report_unresolved(path, self.project.incomplete_reason)
        return root

    def _inherited(self, including: _Including) -> Variables:
        """Return a file's variables; one from an `env_file` may be for only one of its includes."""
        scope = including.scope
        items = including.root.sequence("include") or ()
        paths = {
            self._path(path, scope) for item in items for path in scalars(item.get("env_file"))
        }
        paths.discard(join(scope.directory, ".env"))
        variables = dict(scope.variables)
        for name, value in scope.variables.items():
            if value.origins and value.origins[0].path in paths:
                variables[name] = value._replace(is_doubtful=True)
        return variables

    def _variables(self, env_paths: list[str], including: Variables) -> Variables:
        """Return the variables of an included project. Those of the including one prevail."""
        certain = {name: value for name, value in including.items() if not value.is_doubtful}
        variables = including
        for path in env_paths:
            variables = _project_variables(self.project, path, certain, variables)
        return variables

    def _left_open(self, paths: list[str]) -> Variables:
        """Return each variable that the files use as a reference, which replaces its default."""
        texts = filter(None, map(self.documents.perhaps, paths))
        names = (name for text in texts for name in _BRACED_NAME.findall(text.content))
        return {name: VariableValue(f"${{{name}}}") for name in names}

    def _report_unresolved(self, node: Node, message: Reason) -> None:
        self.documents.notices.append(Notice("unresolved", node.path, node.span.line, message))


def _sections(included: tree_node.Mapping) -> tree_node.Mapping:
    """Return only the top-level sections that `include` imports."""
    sections = tree_node.Mapping(included.path, included.span)
    sections.entries = {name: included.entries[name] for name in _SECTIONS if name in included}
    return sections


def _extended(
    project: Project, root: tree_node.Mapping, earlier: tree_node.Mapping
) -> tree_node.Mapping:
    """Return the inherited parts of a file's services, as a layer between `earlier` and `root`.

    Compose resolves `extends` in each file before it merges the files.
    """
    declared = root.mapping("services") or tree_node.Mapping(root.path, root.span)
    services = tree_node.Mapping(declared.path, declared.span)
    for entry in declared:
        if inherited := _Extension(project, entry, earlier).resolve(declared):
            services.entries[entry.key.text] = MappingEntry(entry.key, inherited, entry.via)
    layer = tree_node.Mapping(root.path, root.span)
    if services.entries:
        layer.entries["services"] = MappingEntry(root.entries["services"].key, services)
    return layer


class _Extension:
    """A service and the services that it extends, in this file and in others."""

    def __init__(self, project: Project, entry: MappingEntry, earlier: tree_node.Mapping) -> None:
        self.project = project
        self.entry = entry
        self.earlier = earlier

    def resolve(self, services: tree_node.Mapping) -> tree_node.Mapping | None:
        """Merge all ancestors of the service; `services` is the section of its file."""
        entry = self.entry
        if not isinstance(entry.value, tree_node.Mapping) or "extends" not in entry.value:
            return None
        layers: list[tree_node.Mapping] = [entry.value]
        seen = {(services.path, entry.key.text)}
        while (extends := unless_reset(layers[-1], "extends")) is not None:
            step = self._step(extends, services, seen)
            if step is None:
                break
            services, layer = step
            layers.append(layer)
        if len(layers) == 1 or not self.project.affords(sum(map(_merge_cost, layers)), entry.value):
            return None
        return reduce(merge, reversed(layers[1:]), tree_node.Mapping(services.path, services.span))

    def _step(
        self, extends: MappingEntry, services: tree_node.Mapping, seen: set[tuple[str, str]]
    ) -> tuple[tree_node.Mapping, tree_node.Mapping] | None:
        """Return the parent's `services` section and the parent, or None if it is unresolvable."""
        project = self.project
        node = extends.value
        name = project.plain(node.get("service") if isinstance(node, tree_node.Mapping) else node)
        file = node.get("file") if isinstance(node, tree_node.Mapping) else None
        path = services.path
        if file is not None:
            path = project.path(project.plain(file), file)
            root = project.documents.load(path)
            if root is None:
                self._report_unresolved(
                    node, phrase("compose.missing-extended-file", path=project.plain(file))
                )
                return None
            self._open(path, root, file)
            services = root.mapping("services") or services
        if (path, name) in seen or len(seen) > _MAX_LAYERS:
            self._report_unresolved(node, phrase("compose.circular-extends", name=name))
            return None
        seen.add((path, name))
        if file is None:
            project.extended.add(name)
        service = services.mapping(name)
        if service is None and file is None:
            service = self.earlier.mapping("services", name)
        if service is None:
            self._report_unresolved(node, phrase("compose.missing-extended-service", name=name))
            return None
        return services, service

    def _open(self, path: str, root: tree_node.Mapping, reference: Node) -> None:
        project = self.project
        if path not in project.scopes:
            variables = project.scopes[reference.path].variables
            project.take(path, root, FileContext(posixpath.dirname(path), variables))

    def _report_unresolved(self, node: Node, message: Reason) -> None:
        service = self.entry.key.text
        self.project.missing[service] = message
        self.project.documents.notices.append(
            Notice("unresolved", node.path, node.span.line, because(verbatim(service), message))
        )


def _merge_cost(service: tree_node.Mapping) -> int:
    """Count the entries and list items that merging the service processes."""
    cost = len(service.entries)
    for option in service:
        if isinstance(option.value, tree_node.Mapping):
            cost += len(option.value.entries)
        elif isinstance(option.value, Sequence):
            cost += len(option.value.items)
    return cost


def read_env_file(
    project: Project, text: Text, outer: Variables, fallback: Variables, is_raw: bool = False
) -> dict[str, VariableValue | None]:
    """Parse and interpolate an env file; a name without a value maps to None.

    References resolve to `outer`, then earlier lines, then `fallback`. Single-quoted values are
    literal.

    Raises:
        InputError: The text is not a valid env file.
    """
    variables: dict[str, VariableValue | None] = {}
    steps = len(outer) + len(fallback) + text.content.count("\n")
    if not project.affords(steps, text.origin(1, 1, 1, 1)):
        return variables
    certain = {name: value for name, value in outer.items() if not value.is_doubtful}
    visible = {**outer, **fallback, **certain}
    entries = dotenv.read_raw(text) if is_raw else dotenv.read(text)
    for entry in entries:
        if not entry.is_set:  # Keep an earlier line unless the outer scope has a value.
            variables[entry.key] = None if entry.key in certain else variables.get(entry.key)
            continue
        variable = VariableValue(entry.value)
        if entry.quote != "'":
            variable = project.interpolate(entry.value, visible, entry.origin)
        origin = entry.origin
        if is_one_reference(entry.value):
            origin = origin.supplied_by(variable.origins)
        value = VariableValue(variable.text, (origin, *variable.origins))
        variables[entry.key] = value
        visible[entry.key] = certain.get(entry.key, value)
    return variables


def _project_variables(
    project: Project, path: str, outer: Variables, earlier: Variables = MappingProxyType({})
) -> Variables:
    """Return the variables of a `.env` file, which override `earlier` but not `outer`."""
    return {**earlier, **_variables_of_file(project, path, outer, earlier), **outer}


def _variables_of_file(
    project: Project, path: str, outer: Variables, earlier: Variables
) -> Variables:
    workspace = project.documents.workspace
    try:
        text = workspace.read(path)
    except InputError as problem:
        return _unknown_variables(workspace.searchable_text(path), problem)
    if text is None:
        return {}
    try:
        variables = read_env_file(project, text, outer, earlier)
    except SyntaxProblem as problem:
        failures.report(text, problem)
        return _unknown_variables(text.code, problem)
    except InputError as problem:
        workspace.leave_out(text.path, problem)
        return _unknown_variables(text.code, problem)
    return {name: value for name, value in variables.items() if value is not None}


def _unknown_variables(content: str, problem: InputError) -> Variables:
    names = _ASSIGNED_NAME.findall(content)
    return _as_variables(supplied_values.unknown_values(names, problem))


def _supplied_variables(project: Project, directory: str, outer: Variables) -> Variables:
    """Return a project's variables from `.env` and from candidate `--env-file` files.

    Production files take precedence, because Compose skips `.env` when given `--env-file`.
    """
    dotenv_path = join(directory, ".env")
    candidates = _candidate_env_files(project, directory)
    if not candidates:
        return _project_variables(project, dotenv_path, outer)

    supplied = supplied_values.select_by_environment(directory, candidates)
    variables: Variables = {**_as_variables(supplied.production), **outer}
    variables = _project_variables(project, dotenv_path, variables)
    return {**_as_variables(supplied.others, is_doubtful=True), **variables}


def _candidate_env_files(project: Project, directory: str) -> dict[str, dict[str, Value[str]]]:
    """Return the variables of each file that may be passed with `--env-file`, by path."""
    workspace = project.documents.workspace
    dotenv_path = join(directory, ".env")
    paths = environment_files.candidate_files(directory, workspace.list, workspace.directories)
    files = {}
    for path in paths:
        if not _ENV_FILE.search(path) or path == dotenv_path:
            continue
        variables = _project_variables(project, path, {})
        files[path] = {name: Value(value.text, value.origins) for name, value in variables.items()}
    return files


def _as_variables(
    values: Mapping[str, Value[str]], is_doubtful: bool = False
) -> dict[str, VariableValue]:
    """Convert values for interpolation; an unknown value remains a `${NAME}` reference."""
    return {
        name: VariableValue(value.or_else(f"${{{name}}}"), value.origins, is_doubtful)
        for name, value in values.items()
    }
