"""Resolution of Ansible variables for templates.

Role defaults, role vars, group_vars and host_vars apply in Ansible's order of precedence.
A variable is unknown if it may differ between hosts or if files of equal precedence
disagree. A variable with only a default is known.
"""

from __future__ import annotations

from collections.abc import Iterable
from functools import cache, cached_property
from pathlib import PurePosixPath
from typing import Any, NamedTuple

from kafkalint.core.errors import InputError
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin
from kafkalint.knowledge.secrets.detection import placeholder_for
from kafkalint.readers.interface import Workspace
from kafkalint.readers.properties.jinja_expressions import UnresolvedError, holds, render
from kafkalint.syntax import yaml
from kafkalint.syntax.text import Text
from kafkalint.syntax.tree_node import Mapping, Node, Scalar, Sequence
from kafkalint.workspace import environment_files

_MAX_DEPTH = 8
_MAX_EXPRESSIONS = 1_000  # distinct expressions per template
_YAML = (".yml", ".yaml")
_HOST_FACTS = frozenset(
    "env group_names groups grains host hostvars inventory_hostname inventory_hostname_short item"
    " loop omit pillar playbook_dir role_path salt".split()
)
_DELIMITERS = frozenset(
    f"{part}_{end}_string" for part in ("block", "comment", "variable") for end in ("start", "end")
)
"""Options of Ansible's `template` task."""
_INVENTORIES = ("inventory", "inventories")
_SETTING = ("tasks", *_INVENTORIES)
_HOSTS = tuple(f"/{name}" for name in ("hosts", "inventory", *environment_files.PRODUCTION_NAMES))
_WORD = regex(r"(?<!\w)[A-Za-z_]\w*(?=\s*(?::|=(?!=)))")


class Resolved(NamedTuple):
    """The rendered text of an expression and the locations of its variables."""

    text: str
    origins: tuple[Origin, ...]


class Variables:
    """The variables available to the template at `path`, loaded lazily."""

    def __init__(self, path: str, workspace: Workspace, local_names: Iterable[str] = ()) -> None:
        self._workspace = workspace
        self._local_names = frozenset(local_names)  # names that the template sets itself
        folder = path.rpartition("/")[0]
        role, templates, _ = f"/{path}".rpartition("/templates/")
        self.is_ansible = bool(templates) and path.endswith(".j2")
        self._role = role.lstrip("/") if templates else folder
        parent, _, last = self._role.rpartition("/")[0].rpartition("/")
        names = ("", *environment_files.PRODUCTION_NAMES)
        inventories = [f"{base}/{name}".rstrip("/") for base in _INVENTORIES for name in names]
        around = [parent, *(_join(parent, path) for path in inventories)] if last == "roles" else []
        self._roots = around or [self._role]
        self._depth = 0
        self._left = _MAX_EXPRESSIONS
        self._is_partial = False  # variables of the role could not be read
        self._disputed: set[str] = set()
        self._used: list[Origin] = []
        self.resolve = cache(self._resolve)
        self.decide = cache(self._decide)

    def _resolve(self, expression: str) -> Resolved | None:
        """Render an expression, or return None if its value is unknown."""
        self._used = []
        try:
            self._spend()
            text = render(expression, self._data)
        except UnresolvedError:
            return None
        return Resolved(text, tuple(dict.fromkeys(self._used)))

    def _decide(self, condition: str) -> bool | None:
        """Evaluate a condition, or return None if its value is unknown."""
        try:
            self._spend()
            return holds(condition, self._data)
        except UnresolvedError:
            return None

    def _spend(self) -> None:
        self._left -= 1
        if self._left < 0:
            raise UnresolvedError("too many expressions")

    def _data(self, name: str) -> Any:
        if name in self._local_names or name in _HOST_FACTS or name.startswith("ansible_"):
            raise UnresolvedError(name)
        supplied = self._workspace.variables()
        if name in supplied:
            if supplied[name] == placeholder_for(name):
                raise UnresolvedError(name)
            return supplied[name]
        node = self._node(name)
        self._used.append(node.origin)
        self._depth += 1
        try:
            if self._depth > _MAX_DEPTH:
                raise UnresolvedError(name)
            return self._plain(node)
        finally:
            self._depth -= 1

    def _node(self, name: str) -> Node:
        """Return the effective definition of a variable.

        Raises KeyError if it is undefined and UnresolvedError if it is ambiguous.
        """
        role_vars, usual, narrower = self._layers
        if name in self._disputed:
            raise UnresolvedError(name)
        if name in role_vars:
            return role_vars[name]
        chosen = next((layer[name] for layer in usual if name in layer), None)
        others = (layer[name] for layer in narrower if name in layer)
        if any(chosen is None or not _same(chosen, other) for other in others):
            raise UnresolvedError(name)
        if name in self._mentioned or self._is_partial:
            raise UnresolvedError(name)
        if chosen is None:
            raise KeyError(name)
        return chosen

    @cached_property
    def _layers(self) -> tuple[dict[str, Node], list[dict[str, Node]], list[dict[str, Node]]]:
        """The role vars, the general layers, and the host-, group- or platform-specific ones.

        A role that uses a variable of only one group is assumed to run on that group.
        """
        defaults, role_vars = (
            self._main(self._role, name, "main") for name in ("defaults", "vars")
        )
        everywhere = [x for root in self._roots for x in self._main(root, "group_vars", "all")]
        groups = self._inventory_files(self._roots, "group_vars")
        some = [*self._listed(_join(self._role, "vars")), *groups]
        some += self._inventory_files(self._roots, "host_vars")
        some += self._inventory_files(self._other_roots, "group_vars", "host_vars")
        narrower = [self._read([path]) for path in some if path not in {*role_vars, *everywhere}]
        of_groups = [self._read([path]) for path in groups]
        return (
            self._read(role_vars),
            [self._read(everywhere), self._read(defaults), *of_groups],
            narrower,
        )

    @cached_property
    def _other_roots(self) -> list[str]:
        """Inventories for a part of production (`prod-eu`), and the folder of playbooks."""
        project = self._roots[0]
        folders = [x for y in _INVENTORIES for x in self._workspace.folders(_join(project, y))]
        roots = [*environment_files.for_production(folders, project), _join(project, "playbooks")]
        return [root for root in roots if root not in self._roots]

    def _inventory_files(self, roots: Iterable[str], *names: str) -> list[str]:
        return [
            path for root in roots for x in names for path in self._nested_files(_join(root, x))
        ]

    @property
    def has_other_delimiters(self) -> bool:
        """Whether a task may override the Jinja delimiters."""
        return self.is_ansible and not _DELIMITERS.isdisjoint(self._mentioned)

    @cached_property
    def _mentioned(self) -> frozenset[str]:
        """Names that tasks, playbooks and inventories set, however they do it."""
        names: set[str] = set()
        for root in dict.fromkeys([self._role, *self._roots, *self._other_roots]):
            for folder in (root, *(_join(root, name) for name in _SETTING)):
                for path in self._workspace.list(folder):
                    if f"/{path}".endswith((*_YAML, ".ini", *_HOSTS)):
                        text = self._text(path)
                        names.update(_WORD.findall(text.content) if text else ())
        return frozenset(names)

    def _main(self, root: str, folder: str, name: str) -> list[str]:
        """Return the files of a variable set, such as defaults/main.yml or defaults/main/*."""
        base = _join(root, folder)
        self._is_partial |= bool(self._workspace.refusal(base))
        files = [path for path in self._listed(base) if _stem(path) == name]
        return files + self._nested_files(f"{base}/{name}")

    def _listed(self, folder: str) -> list[str]:
        """Return the variable files in a directory, including those without an extension."""
        paths = self._workspace.list(folder)
        return [path for path in paths if path.endswith((*_YAML, ".json", f"/{_stem(path)}"))]

    def _nested_files(self, folder: str) -> list[str]:
        """Return the variable files in a directory and its direct subdirectories."""
        folders = (folder, *self._workspace.folders(folder))
        return [path for directory in folders for path in self._listed(directory)]

    def _read(self, paths: Iterable[str]) -> dict[str, Node]:
        variables: dict[str, Node] = {}
        for path in paths:
            roots = yaml.mappings(self._text(path))
            defined = {entry.key.text: entry.value for root in roots for entry in root}
            both = defined.keys() & variables.keys()
            self._disputed.update(
                name for name in both if not _same(defined[name], variables[name])
            )
            variables |= defined
        return variables

    def _text(self, path: str) -> Text | None:
        try:
            return self._workspace.read(path)
        except InputError:
            self._is_partial = True
            return None

    def _plain(self, node: Node, depth: int = 0) -> Any:
        """Convert a YAML node to plain data, rendering any expressions."""
        if node.tag or depth > _MAX_DEPTH:
            raise UnresolvedError("an encrypted or tagged value")
        if isinstance(node, Scalar):
            return self._rendered(node)
        if isinstance(node, Sequence):
            return [self._plain(item, depth + 1) for item in node]
        if isinstance(node, Mapping):
            return {entry.key.text: self._plain(entry.value, depth + 1) for entry in node}
        raise UnresolvedError("an alias")

    def _rendered(self, node: Scalar) -> Any:
        if "{%" in node.text:
            raise UnresolvedError(node.text)
        if "{{" not in node.text:
            return _typed(node)
        return render(node.text, self._data)


def _typed(node: Scalar) -> Any:
    """Convert a scalar as Ansible does, with YAML 1.1 booleans and numbers."""
    if node.style or len(node.text) > 64:
        return node.text
    import yaml as pyyaml

    try:
        data = pyyaml.safe_load(node.text)
    except (pyyaml.YAMLError, ValueError):
        return node.text
    return data if data is None or isinstance(data, (bool, int, float)) else node.text


def _same(one: Node, other: Node) -> bool:
    return isinstance(one, Scalar) and isinstance(other, Scalar) and one.text == other.text


def _stem(path: str) -> str:
    return PurePosixPath(path).stem


def _join(folder: str, name: str) -> str:
    return f"{folder}/{name}" if folder else name
