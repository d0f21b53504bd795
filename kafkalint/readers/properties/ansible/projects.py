"""Discovery of the playbooks, roles and variable files that belong to an inventory."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from functools import cache
from os.path import relpath
from posixpath import basename, dirname, join, normpath

from kafkalint.core.regex import regex
from kafkalint.readers.interface import Workspace, read_or_none
from kafkalint.readers.properties.ansible import is_inventory, is_server_template, may_be_inventory
from kafkalint.readers.properties.ansible.tasks import Step, Tasks, elements
from kafkalint.readers.properties.file_grouping import is_named_properties
from kafkalint.syntax.tree_node import Node
from kafkalint.workspace.exclusion import skips_folder

_MAX_LEVELS = 8
_MAX_FOLDERS = 5_000
_SKIPPED = ("molecule", "group_vars", "host_vars", "ansible_collections")
_PLAY = regex(rb"(?m)^[ -]{2,6}(?:hosts|(?:ansible\.builtin\.)?import_playbook):")
_LIST = regex(rb"(?:\s|#.*|---)*+-\s")
_MERGE = regex(rb"(?m)^hash_behaviour\s*=\s*merge")


@dataclass(frozen=True)
class Play:
    """A play with its steps, and the templates of servers that they may render."""

    node: Node
    steps: tuple[Step, ...]
    templates: frozenset[str]


@dataclass(frozen=True)
class Project:
    """The playbooks that concern Kafka, and the templates of servers, below a directory."""

    tasks: Tasks
    playbooks: tuple[tuple[Play, ...], ...] = ()
    templates: frozenset[str] = frozenset()
    merges_dictionaries: bool = False
    mentions_confluent: bool = False
    folder: str = ""  # of the outermost playbook


class Projects:
    """Cached search for Ansible files."""

    def __init__(self, workspace: Workspace) -> None:
        self._workspace = workspace
        self._below = cache(self._walk)
        self._project = cache(self._load)
        self._is_inventory = cache(
            lambda path: may_be_inventory(path) and is_inventory(path, self._content(path))
        )

    def of_inventory(self, path: str) -> Project:
        """Return the nearest project around an inventory. Raises InputError."""
        projects = filter(None, map(self._project, self._ancestors(path)))
        return next(projects, None) or Project(Tasks(self._workspace))

    def inventories_near(self, path: str) -> list[str]:
        """Return the inventories below the nearest parent directory that has any."""
        for folder in self._ancestors(path):
            if paths := [*filter(self._is_inventory, self._below(folder))]:
                return paths
        return []

    def extra_variable_files(self, inventory: str) -> list[str]:
        """Return the YAML files in an inventory's own directory, conventionally passed with -e."""
        folder = dirname(inventory)
        others = [path for path in self._workspace.list(folder) if path != inventory]
        if self._project(folder or ".") or any(map(self._is_inventory, others)):
            return []
        return [path for path in others if path.endswith((".yml", ".yaml"))]

    def _ancestors(self, path: str) -> Iterator[str]:
        root, folder = self._workspace.repository(path), dirname(path) or "."
        for _ in range(_MAX_LEVELS):
            yield folder
            if relpath(folder, root) == ".":
                return
            folder = normpath(join(folder, ".."))

    def _walk(self, root: str) -> list[str]:
        folders, paths = [(root, 0)], list[str]()
        for folder, depth in folders:
            paths += self._workspace.list(folder)
            if depth < _MAX_LEVELS and len(folders) < _MAX_FOLDERS:
                folders += [
                    (child, depth + 1)
                    for child in self._workspace.folders(folder)
                    if basename(child) not in _SKIPPED and not skips_folder(basename(child), ())
                ]
        return paths

    def _content(self, path: str) -> bytes:
        text = read_or_none(self._workspace, path)
        return text.content.encode(errors="replace") if text else b""

    def _playbooks(self, paths: Iterable[str]) -> Iterator[tuple[str, bytes]]:
        for path in paths:
            if path.endswith((".yml", ".yaml")) and "/roles/" not in f"/{path}":
                content = self._content(path)
                if _LIST.match(content) and _PLAY.search(content):
                    yield path, content

    def _load(self, root: str) -> Project | None:
        paths = self._below(root)
        playbooks = dict(self._playbooks(paths))
        if not playbooks:
            return None
        if relpath(root, self._workspace.repository(join(root, "ansible.cfg"))) != ".":
            paths = [*paths, *self._below(normpath(join(root, "../roles")))]
        candidates = frozenset(
            path
            for path in paths
            if path.endswith(".j2") or "/templates/" in path
            if is_server_template(path, content := self._content(path))
            and b"_final_properties" not in content  # a copy of cp-ansible
        )
        parts = (dirname(path) for path in paths)
        roles = {dirname(x) for x in parts if basename(x) in ("tasks", "defaults", "vars", "meta")}
        tasks = Tasks(self._workspace, sorted(roles))
        names = {"kafka", *(basename(path.partition("/templates/")[0]) for path in candidates)}
        plays = tuple(
            tuple(_play(node, tasks, candidates) for node in elements(tasks.load(path)))
            for path, content in playbooks.items()
            if any(name.encode() in content for name in names)
        )
        rendered = (play.templates for playbook in plays for play in playbook)
        templates = frozenset(filter(is_named_properties, candidates)).union(*rendered)
        settings = (self._content(path) for path in paths if basename(path) == "ansible.cfg")
        is_confluent = any(
            b"confluent." in content or b"name: kafka_broker" in content
            for content in playbooks.values()
        )
        merges, folder = any(map(_MERGE.search, settings)), dirname(next(iter(playbooks)))
        return Project(tasks, plays, templates, merges, is_confluent, folder or ".")


def _play(node: Node, tasks: Tasks, candidates: frozenset[str]) -> Play:
    steps = tuple(tasks.of_play(node))
    sources = (
        path
        for step in steps
        if step.action == "template"
        for path in tasks.find(step, "templates", step.argument("src"))
        if path in candidates and (is_named_properties(path) or _may_write_properties(step))
    )
    return Play(node, steps, frozenset(sources))


def _may_write_properties(step: Step) -> bool:
    target = step.argument("dest")
    return is_named_properties(target) or target.endswith("}}")
