"""The playbooks, inventories and templates of the Ansible project around a file."""

from collections.abc import Iterable, Iterator, Mapping
from contextlib import suppress
from copy import copy
from dataclasses import dataclass, field
from functools import cache, cached_property
from posixpath import basename, dirname, join, normpath

from kafkalint.core import paths as local_paths
from kafkalint.core.errors import InputError
from kafkalint.core.paths import directory_of
from kafkalint.core.regex import regex
from kafkalint.interpreters.commands import is_illustration
from kafkalint.interpreters.jinja.ansible_files import (
    is_inventory,
    is_server_template,
    may_be_inventory,
)
from kafkalint.interpreters.jinja.ansible_tasks import LINE_EDITS, Step, Tasks, elements, words
from kafkalint.interpreters.jinja.variables import definitions, variable_files
from kafkalint.interpreters.property_files.recognition import is_named_properties
from kafkalint.syntax.tree_node import Node
from kafkalint.workspace import file_search
from kafkalint.workspace.access import Workspace, read_or_none
from kafkalint.workspace.exclusion import skips_directory

type _Layers = list[dict[str, Node]]

_MAX_LEVELS = 8
_MAX_DIRECTORIES = 5_000
_SKIPPED = ("molecule", "group_vars", "host_vars", "ansible_collections")
_PLAY = regex(rb"(?m)^[ -]{2,6}(?:hosts|(?:ansible\.builtin\.)?import_playbook):")
_LIST = regex(rb"(?:\s|---)*+-\s")
_SAMPLE = regex(
    r"(?i)(?<![a-z])(?:example|sample)(?![a-z])(?=[^/]*\Z)"
    r"|inventor(?:y|ies)[/._-](?:example|sample)(?=/)"
)
"""Marks an inventory to be copied: hosts.example or inventory/sample/, but not examples/hosts."""
_DYNAMIC_NAME = regex(r"(?:inventor|hosts|ec2|gcp|azure_rm|openstack)[^.]{0,99}\.[\w.]{2,30}\Z")
_DYNAMIC_CONTENT = regex(rb"(?m)^plugin: |\A#!(?s:.*?)--list\b")
"""The configuration of an inventory plugin, or a script with the option that Ansible passes."""
_PARENT_PATH = regex(rb"(?<![\w.])(?<![\w.]/)\.\./[\w./-]*+")
_MERGE = regex(rb"(?m)^hash_behaviour\s*=\s*merge")


@dataclass(frozen=True)
class Play:
    """A play with its steps, and the templates of servers that they may render."""

    node: Node
    steps: tuple[Step, ...]
    templates: frozenset[str]
    tasks: Tasks

    @property
    def pattern(self) -> str:
        """The unrendered pattern of its hosts."""
        return ",".join(words(self.node.get("hosts")))

    @cached_property
    def edits_lines(self) -> bool:
        """Whether a `lineinfile` or `replace` task or handler may edit a property file."""
        steps = (*self.steps, *self.handlers)
        return any(step.action in LINE_EDITS and _may_write_properties(step) for step in steps)

    @cached_property
    def may_write_servers(self) -> bool:
        """Whether it may render or edit the file of a server."""
        copies = (step for step in self.steps if step.action == "copy")
        inline = (step for step in copies if "content" in step.arguments)
        return bool(self.templates) or any(map(_may_write_properties, inline)) or self.edits_lines

    @cached_property
    def whole(self) -> Play:
        """The same play with a further step for every task. Raises InputError."""
        tasks = self.tasks.with_whole_tasks()
        return Play(self.node, tuple(tasks.of_play(self.node)), self.templates, tasks)

    @cached_property
    def handlers(self) -> tuple[Step, ...]:
        """The steps of its handlers; none if they cannot be parsed."""
        try:
            return tuple(self.tasks.handlers(self.node, self.steps))
        except InputError:
            return ()


@dataclass(frozen=True)
class Project:
    """The playbooks that concern Kafka, and the templates of servers, below a directory."""

    tasks: Tasks
    playbooks: tuple[tuple[Play, ...], ...] = ()
    templates: frozenset[str] = frozenset()
    merges_dictionaries: bool = False
    mentions_confluent: bool = False
    directory: str = ""  # of the outermost playbook
    all_playbooks: Mapping[str, bytes] = field(default_factory=dict)  # the content, by path

    @cached_property
    def inherited(self) -> Mapping[str, _Layers]:
        """The variables that an importing playbook may set, by the path of the imported one."""
        return _inherited_variables(self.all_playbooks, copy(self.tasks))


class Projects:
    """Cached search for Ansible files."""

    def __init__(self, workspace: Workspace) -> None:
        self._workspace = workspace
        self._below = cache(self._walk)
        self._subdirectories = cache(self._list_subdirectories)
        self._dynamic_inventories = cache(self._find_dynamic_inventories)
        self._project = cache(self._load)
        self._playbook_paths = cache(self._find_playbook_paths)
        self._is_inventory = cache(
            lambda path: may_be_inventory(path) and is_inventory(path, self._content(path))
        )

    def around(self, path: str) -> Project:
        """Return the nearest project around a file. Raises InputError."""
        projects = filter(None, map(self._project, self._ancestors(path)))
        return next(projects, None) or Project(Tasks(self._workspace))

    def that_may_run(self, role: str) -> list[Project]:
        """Return the project around a role, and those of the repository's playbooks that name it.

        A project that cannot be parsed is left out.
        """
        if not set(_SKIPPED).isdisjoint(role.split("/")):
            return []
        top = file_search.repository_root(join(role, "_"), self._workspace)
        name = basename(role)
        paths = [join(role, "_")]
        for path in self._playbook_paths(top):
            is_named = file_search.mentions(path, lambda text: name in text, self._workspace)
            if is_named and not is_illustration(path, paths[0]):
                paths.append(path)
        projects = {}
        for path in paths:
            with suppress(InputError):
                project = self.around(path)
                projects[project.directory] = project
        return list(projects.values())

    def _find_playbook_paths(self, top: str) -> list[str]:
        """Return the playbooks of a repository without marking any file as used."""
        paths = filter(_may_be_playbook, self._workspace.below(top))
        return [path for path in paths if file_search.mentions(path, _has_play, self._workspace)]

    def inventories_near(self, path: str) -> list[str]:
        """Return the inventories below the nearest parent directory that has any."""
        for directory in self._ancestors(path):
            if paths := [*filter(self._is_inventory, self._below(directory))]:
                return paths
        return []

    def copy_of_sample(self, project: Project, inventory: str) -> str:
        """Return an inventory's path without its mark as a sample; "" if a real one exists."""
        if not _SAMPLE.search(inventory):
            return ""
        inventories = filter(self._is_inventory, self._below(project.directory or "."))
        return _SAMPLE.sub("_", inventory) if all(map(_SAMPLE.search, inventories)) else ""

    def extra_variable_files(self, inventory: str) -> list[str]:
        """Return the YAML files in an inventory's own directory, conventionally passed with -e."""
        directory = dirname(inventory)
        others = [path for path in self._workspace.list(directory) if path != inventory]
        if self._project(directory or ".") or any(map(self._is_inventory, others)):
            return []
        return [path for path in others if path.endswith((".yml", ".yaml"))]

    def _ancestors(self, path: str) -> Iterator[str]:
        root = self._workspace.repository(path)
        directory = directory_of(path)
        for _ in range(_MAX_LEVELS):
            yield directory
            if local_paths.relative(directory, root) == ".":
                return
            directory = normpath(join(directory, ".."))

    def dynamic_inventories_near(self, path: str) -> list[str]:
        """Return the inventory plugins and scripts below the nearest directory that has any."""
        for directory in self._ancestors(path):
            if paths := self._dynamic_inventories(directory):
                return paths
        return []

    def group_variable_files(self, project: Project, inventory: str) -> Iterator[str]:
        """Yield the files of `group_vars` in and around a project, except other inventories'."""
        root = project.directory or "."
        for directory in dict.fromkeys((*self._directories(root), *self._ancestors(f"{root}/"))):
            files = self._workspace.list(directory)
            if inventory not in files and any(map(self._is_inventory, files)):
                continue
            group_vars = normpath(join(directory, "group_vars"))
            for parent in (group_vars, *self._workspace.directories(group_vars)):
                yield from variable_files(self._workspace, parent)

    def _find_dynamic_inventories(self, root: str) -> list[str]:
        return [*filter(self._is_dynamic_inventory, self._below(root))]

    def _is_dynamic_inventory(self, path: str) -> bool:
        if "/roles/" in f"/{path}" or not _DYNAMIC_NAME.search(path.lower()):
            return False
        return _DYNAMIC_CONTENT.search(self._content(path)) is not None

    def _directories(self, root: str) -> list[str]:
        directories = [(root, 0)]
        for directory, depth in directories:
            if depth < _MAX_LEVELS and len(directories) < _MAX_DIRECTORIES:
                directories += [(child, depth + 1) for child in self._subdirectories(directory)]
        return [directory for directory, _ in directories]

    def _list_subdirectories(self, directory: str) -> list[str]:
        children = []
        for child in self._workspace.directories(directory):
            name = basename(child)
            if name not in _SKIPPED and not skips_directory(name, ()):
                children.append(child)
        return children

    def _walk(self, root: str) -> list[str]:
        paths: list[str] = []
        for directory in self._directories(root):
            paths += self._workspace.list(directory)
        return paths

    def _content(self, path: str) -> bytes:
        text = read_or_none(self._workspace, path)
        return text.code.encode(errors="replace") if text else b""

    def _playbooks(self, paths: Iterable[str]) -> Iterator[tuple[str, bytes]]:
        for path in filter(_may_be_playbook, paths):
            content = self._content(path)
            if _LIST.match(content) and _PLAY.search(content):
                yield path, content

    def _outside_roles(self, paths: Iterable[str]) -> Iterator[str]:
        """Yield the files of the roles that playbooks or `roles_path` reach through `..`."""
        for path in paths:
            for name in dict.fromkeys(_PARENT_PATH.findall(self._content(path))):
                directory = normpath(join(dirname(path), name.decode()))
                if basename(directory) == "roles" or self._workspace.list(join(directory, "tasks")):
                    yield from self._below(directory)

    def _load(self, root: str) -> Project | None:
        paths = self._below(root)
        playbooks = dict(self._playbooks(paths))
        if not playbooks:
            return None
        if local_paths.relative(root, self._workspace.repository(join(root, "ansible.cfg"))) != ".":
            paths = [*paths, *self._below(normpath(join(root, "../roles")))]
            referring = (*playbooks, *(path for path in paths if basename(path) == "ansible.cfg"))
            paths = [*dict.fromkeys((*paths, *self._outside_roles(referring)))]

        candidates = frozenset(self._server_templates(paths))
        tasks = Tasks(self._workspace, _role_directories(paths), paths)
        kafka_playbooks = _kafka_playbooks(playbooks, tasks, candidates, self._workspace)
        templates = {path for path in candidates if is_named_properties(path)}
        for playbook in kafka_playbooks:
            for play in playbook:
                templates.update(play.templates)
        return Project(
            tasks,
            kafka_playbooks,
            frozenset(templates),
            merges_dictionaries=self._merges_dictionaries(paths),
            mentions_confluent=any(map(_mentions_confluent, playbooks.values())),
            directory=dirname(next(iter(playbooks))) or ".",
            all_playbooks=playbooks,
        )

    def _server_templates(self, paths: Iterable[str]) -> Iterator[str]:
        for path in paths:
            if not path.endswith(".j2") and "/templates/" not in path:
                continue
            content = self._content(path)
            # Templates with `_final_properties` belong to a copy of cp-ansible.
            if is_server_template(path, content) and b"_final_properties" not in content:
                yield path

    def _merges_dictionaries(self, paths: Iterable[str]) -> bool:
        config_paths = (path for path in paths if basename(path) == "ansible.cfg")
        return any(_MERGE.search(self._content(path)) for path in config_paths)


def _may_be_playbook(path: str) -> bool:
    return path.endswith((".yml", ".yaml")) and "/roles/" not in f"/{path}"


def _has_play(text: str) -> bool:
    return "hosts:" in text and _PLAY.search(text.encode(errors="replace")) is not None


def _inherited_variables(playbooks: Mapping[str, bytes], tasks: Tasks) -> dict[str, _Layers]:
    """Return the variables that `import_playbook` or the plays before it may set, by playbook."""
    inherited: dict[str, _Layers] = {}

    def follow(path: str, facts: _Layers, passed: _Layers, visited: set[str]) -> None:
        inherited.setdefault(path, []).extend((*facts, *passed))
        visited.add(path)
        for play in elements(tasks.load(path)):
            name = play.word("import_playbook") or play.word("ansible.builtin.import_playbook")
            imported = normpath(join(dirname(path), name))
            if imported in playbooks and imported not in visited:
                follow(imported, facts, [*passed, definitions(play.get("vars"))], visited)
            for step in tasks.of_play(play):
                facts += tasks.assignments(step)

    for path, content in playbooks.items():
        if b"import_playbook" in content:
            with suppress(InputError):
                follow(path, [], [], set())
    return inherited


def _role_directories(paths: Iterable[str]) -> list[str]:
    roles = set()
    for path in paths:
        directory = dirname(path)
        if basename(directory) in ("tasks", "defaults", "vars", "meta"):
            roles.add(dirname(directory))
    return sorted(roles)


def _kafka_playbooks(
    playbooks: dict[str, bytes], tasks: Tasks, templates: frozenset[str], workspace: Workspace
) -> tuple[tuple[Play, ...], ...]:
    """Return the plays of each playbook that mentions Kafka, a server's role or a RAM disk.

    Raises InputError. An error is only recorded if another playbook installs the servers.
    """
    role_names = {basename(path.partition("/templates/")[0]) for path in templates}
    keywords = {"kafka", "tmpfs", "ramfs", *role_names}
    parsed = []
    errors = []
    for path, content in playbooks.items():
        if not any(keyword.encode() in content for keyword in keywords):
            continue
        try:
            nodes = elements(tasks.load(path))
            parsed.append(tuple(_play(node, tasks, templates) for node in nodes))
        except InputError as error:
            errors.append(error)
    for problem in errors:
        if not any(play.may_write_servers for playbook in parsed for play in playbook):
            raise problem
        problem.is_in_template = False  # Ansible parses a playbook before it renders its tags.
        workspace.leave_out(problem.path, problem)
    return tuple(parsed)


def _mentions_confluent(playbook: bytes) -> bool:
    return b"confluent." in playbook or b"name: kafka_broker" in playbook


def _play(node: Node, tasks: Tasks, candidates: frozenset[str]) -> Play:
    steps = tuple(tasks.of_play(node))
    templates = set()
    for step in steps:
        if step.action != "template":
            continue
        for path in tasks.find(step, "templates", step.argument("src")):
            if path in candidates and (is_named_properties(path) or _may_write_properties(step)):
                templates.add(path)
    return Play(node, steps, frozenset(templates), tasks)


def _may_write_properties(step: Step) -> bool:
    target = step.argument("dest", "path", "destfile", "name")
    return is_named_properties(target) or target.endswith("}}")
