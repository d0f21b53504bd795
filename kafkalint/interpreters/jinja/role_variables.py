"""The variables of a template that no static inventory applies.

Role defaults, role vars, group_vars and host_vars apply in Ansible's order of precedence.
A variable is unknown if it may differ between hosts or if files of equal precedence
disagree. A variable with only a default is known. If all plays run the role on one group, the
variables of that group apply to all hosts.

From lowest to highest, the order is: role defaults, group_vars/all, other group_vars, host_vars,
play vars, role vars, task vars, `include_vars`, `set_fact`, role parameters and extra vars.
Source: Ansible's playbook guide, "Understanding variable precedence".
"""

from collections.abc import Iterable
from functools import cached_property, lru_cache
from pathlib import PurePosixPath
from posixpath import dirname

from kafkalint.core import paths as local_paths
from kafkalint.core.errors import InputError
from kafkalint.core.limits import Budget
from kafkalint.core.phrases import Reason, phrase
from kafkalint.core.regex import regex
from kafkalint.core.unknown_reasons import unrendered
from kafkalint.interpreters.jinja.ansible_projects import Play, Projects
from kafkalint.interpreters.jinja.ansible_tasks import Tasks
from kafkalint.interpreters.jinja.expressions import UNDEFINED, UnresolvedError
from kafkalint.interpreters.jinja.role_callers import Callers, callers_of
from kafkalint.interpreters.jinja.variables import (
    Resolved,
    Variables,
    is_runtime_name,
    is_same_definition,
    may_override,
    variable_files,
)
from kafkalint.interpreters.jinja.whitespace import UNKNOWN_OPTIONS
from kafkalint.knowledge.roles import other_products
from kafkalint.model import Unit
from kafkalint.syntax import yaml
from kafkalint.syntax.comments import without_comments
from kafkalint.syntax.placeholders import variables_in
from kafkalint.syntax.text import Text
from kafkalint.syntax.tree_node import Mapping, Node
from kafkalint.workspace import environment_files
from kafkalint.workspace.access import Workspace

_YAML = (".yml", ".yaml")
_DELIMITERS = frozenset(
    f"{part}_{end}_string" for part in ("block", "comment", "variable") for end in ("start", "end")
)
"""Options of Ansible's `template` task."""
_INVENTORIES = ("inventory", "inventories")
_ASSIGNING_DIRECTORIES = ("tasks", *_INVENTORIES)
_INVENTORY_FILES = tuple(
    f"/{name}" for name in ("hosts", "inventory", *environment_files.PRODUCTION_NAMES)
)
_PLACEHOLDER = regex(r"(\{\{ ?(\w+) ?\}\})")
_ASSIGNED_NAME = regex(r"(?<!\w)[A-Za-z_]\w*(?=\s*(?::|=(?!=)))")


class RoleVariables(Variables):
    """The variables available to the template at `path`, loaded lazily."""

    def __init__(self, path: str, workspace: Workspace) -> None:
        super().__init__(workspace, Budget())
        self._path = path
        self._name = PurePosixPath(path).name
        directory = path.rpartition("/")[0]
        role, templates, _ = f"/{path}".rpartition("/templates/")
        self.is_ansible = bool(templates) and path.endswith(".j2")
        self._role = role.removeprefix("/") if templates else directory
        project, _, role_parent = self._role.rpartition("/")[0].rpartition("/")
        names = ("", *environment_files.PRODUCTION_NAMES)
        inventories = [f"{base}/{name}".rstrip("/") for base in _INVENTORIES for name in names]
        # Ansible looks for group_vars and host_vars beside the playbook and beside the inventory
        # (inventory guide, "Organizing host and group variables"). The playbook is assumed to be
        # beside `roles`.
        project_roots = (
            [project, *(_join(project, path) for path in inventories)]
            if role_parent == "roles"
            else []
        )
        self._roots = project_roots or [self._role]
        self._is_partial = False  # variables of the role could not be read
        self._disputed: set[str] = set()  # names in invalid files, or on which a layer disagrees

    def run_tasks(self) -> None:
        """Apply the `set_fact` tasks that precede the template in its role, and its options."""
        if not self.is_ansible:
            return
        try:
            for step in Tasks(self.workspace).of_role(self._role):
                if step.action == "template" and step.argument("src").endswith(self._name):
                    self.whitespace = step.whitespace(self)
                    return
                if step.action == "set_fact":
                    step.set_facts(self)
        except InputError:
            # The tasks that could not be read may overwrite the facts so far.
            self.facts.clear()
            self._values.clear()

        # Without its task, only the layout shows that Ansible renders the template.
        # Any task that sets `trim_blocks`, which is on by default, may be the template's.
        is_in_role = PurePosixPath(self._role).parent.name == "roles" or self._has_role_files
        if not is_in_role or "trim_blocks" in self._assigned_names:
            self.whitespace = UNKNOWN_OPTIONS

    @property
    def _has_role_files(self) -> bool:
        return any(self.workspace.list(_join(self._role, name)) for name in ("tasks", "defaults"))

    @property
    def unit(self) -> Unit | None:
        """The role as a unit, if there are no inventory variables that override its defaults."""
        roots = [*self._roots, *self._other_roots]
        if not self.is_ansible or self._inventory_files(roots, "group_vars", "host_vars"):
            return None
        if not self._has_role_files:
            return None
        has_defaults = bool(self.workspace.below(_join(self._role, "defaults")))
        return Unit(
            self._role or "role", self._role or ".", uses_defaults=True, has_defaults=has_defaults
        )

    @property
    def played_for(self) -> frozenset[str]:
        """The other users of ZooKeeper that the hosts or the playbooks of all its plays name."""
        named = [other_products(play.pattern, play.node.path) for play in self._callers.plays]
        return frozenset.intersection(*named) if named else frozenset()

    def definition(self, name: str) -> Resolved:
        """Evaluate the definition that applies to all hosts."""
        if name in self.facts and name not in self._callers.parameters:
            return self.facts[name]
        if is_runtime_name(name):
            raise UnresolvedError(name)
        node = self._node(name)
        return Resolved(UNDEFINED) if node is None else self.convert(name, node)

    def _node(self, name: str) -> Node | None:
        """Return the definition that all hosts share, or None. Raises UnresolvedError."""
        node = self._from_files(name)
        if may_override(self._callers.overrides, name, node):
            raise UnresolvedError(name)
        return node

    @cached_property
    def _callers(self) -> Callers:
        return callers_of(self._role, self.workspace) if self._has_role_files else Callers()

    def _from_files(self, name: str) -> Node | None:
        """Return the definition in the variable files, or None. Raises UnresolvedError."""
        role_vars, general, specific = self._layers
        # Role parameters and tasks override even role vars. The search for assignments cannot tell
        # them from play vars and inventory variables, which override only the general layers.
        if name in self._disputed or name in self._assigned_names:
            raise UnresolvedError(name)
        if name in role_vars:
            return role_vars[name]
        chosen = next((layer[name] for layer in general if name in layer), None)
        # Without an inventory, any specific layer may apply to some hosts and not to others.
        if may_override(specific, name, chosen):
            others = [layer[name] for layer in specific if name in layer]
            chosen = self._of_played_group(name, others)
        if self._is_partial:
            raise UnresolvedError(name)
        return chosen

    def _of_played_group(self, name: str, nodes: list[Node]) -> Node:
        """Return the definition for the role's group. Raises UnresolvedError if another differs."""
        for node in nodes:
            is_undisputed = all(is_same_definition(node, other) for other in nodes)
            if is_undisputed and node.path in self._played_group_files and self._is_for_all(node):
                return node
        raise UnresolvedError(name)

    def _is_for_all(self, node: Node) -> bool:
        """Return whether no inventory for production lacks the file of a group's variable."""
        is_of_playbooks = local_paths.is_within(node.path, _join(self._roots[0], "group_vars"))
        return is_of_playbooks or len(self._production_inventories) <= 1

    def left_to_hosts(self, text: str) -> dict[str, Reason]:
        """Return a reason for each placeholder in a text that the role's group does not define."""
        reasons = {}
        for token, name in _PLACEHOLDER.findall(text):
            is_unset = is_runtime_name(name) or self.value(name).data is UNDEFINED
            if is_unset and self._played_group_files:
                reason = phrase("ansible.left-to-hosts", name=token, group=self._played_group)
                reasons[token] = unrendered(reason, variables_in(token))
        return reasons

    @cached_property
    def _played_group_files(self) -> list[str]:
        if not self._inventory_files(self._roots, "group_vars") or not self._played_group:
            return []
        paths = []
        for root in self._roots:
            paths += self._variable_set(root, "group_vars", self._played_group)
        return paths

    @cached_property
    def _played_group(self) -> str:
        """The `hosts` of all plays of the role; "" if they differ or dictionaries are merged."""
        try:
            project = Projects(self.workspace).around(self._path)
        except InputError:
            return ""
        plays = (play for playbook in project.playbooks for play in playbook)
        patterns = {play.pattern for play in plays if self._is_run_by(play)}
        return patterns.pop() if len(patterns) == 1 and not project.merges_dictionaries else ""

    def _is_run_by(self, play: Play) -> bool:
        roles = (step.directories[0] for step in play.steps if step.action == "role")
        return self._path in play.templates or self._role in roles

    @cached_property
    def _layers(self) -> tuple[dict[str, Node], list[dict[str, Node]], list[dict[str, Node]]]:
        """The role vars, the general layers, and the host-, group- or platform-specific ones.

        The first general layer that has a variable supplies it. The groups come last, because they
        are specific layers too: one that contradicts a default makes the variable unknown.
        A role that uses a variable of only one group is assumed to run on that group.
        """
        defaults = self._variable_set(self._role, "defaults", "main")
        role_vars = self._variable_set(self._role, "vars", "main")
        all_group_files = [
            path for root in self._roots for path in self._variable_set(root, "group_vars", "all")
        ]
        group_files = self._inventory_files(self._roots, "group_vars")
        # A role loads only vars/main by itself. A task may include others, such as vars/Debian.yml.
        other_files = [*variable_files(self.workspace, _join(self._role, "vars")), *group_files]
        other_files += self._inventory_files(self._roots, "host_vars")
        other_files += self._inventory_files(self._other_roots, "group_vars", "host_vars")
        specific = [
            self._read([path]) for path in other_files if path not in {*role_vars, *all_group_files}
        ]
        group_layers = [self._read([path]) for path in group_files]
        return (
            self._read(role_vars),
            [self._read(all_group_files), self._read(defaults), *group_layers],
            [*specific, *self._callers.play_variables],
        )

    @cached_property
    def _other_roots(self) -> list[str]:
        """Inventories for a part of production (`prod-eu`), and the directories of playbooks."""
        roots = [*self._production_inventories, _join(self._roots[0], "playbooks")]
        roots += (dirname(play.node.path) for play in self._callers.plays)
        return [root for root in dict.fromkeys(roots) if root not in self._roots]

    @cached_property
    def _production_inventories(self) -> list[str]:
        project = self._roots[0]
        directories: list[str] = []
        for name in _INVENTORIES:
            directories += self.workspace.directories(_join(project, name))
        return environment_files.for_production(directories, project)

    def _inventory_files(self, roots: Iterable[str], *names: str) -> list[str]:
        paths = []
        for root in roots:
            for name in names:
                paths += self._nested_files(_join(root, name))
        return paths

    @property
    def has_other_delimiters(self) -> bool:
        """Whether a task may override the Jinja delimiters."""
        return self.is_ansible and not _DELIMITERS.isdisjoint(self._assigned_names)

    @cached_property
    def _assigned_names(self) -> frozenset[str]:
        """The names that tasks, playbooks and inventories may assign, by a text search."""
        names: set[str] = set()
        for root in dict.fromkeys([self._role, *self._roots, *self._other_roots]):
            for directory in (root, *(_join(root, name) for name in _ASSIGNING_DIRECTORIES)):
                for path in self.workspace.list(directory):
                    if f"/{path}".endswith((*_YAML, ".ini", *_INVENTORY_FILES)):
                        text = self._text(path)
                        names.update(_names_assigned_in(text.content, path) if text else ())
        return frozenset(names)

    def _variable_set(self, root: str, directory: str, name: str) -> list[str]:
        """Return the files of a variable set, such as defaults/main.yml or defaults/main/*."""
        base = _join(root, directory)
        self._is_partial |= bool(self.workspace.refusal(base))
        return [*variable_files(self.workspace, base, name)]

    def _nested_files(self, directory: str) -> list[str]:
        """Return the variable files in a directory and its direct subdirectories."""
        directories = (directory, *self.workspace.directories(directory))
        return [path for parent in directories for path in variable_files(self.workspace, parent)]

    def _read(self, paths: Iterable[str]) -> dict[str, Node]:
        variables: dict[str, Node] = {}
        for path in paths:
            roots = self._mappings(path)
            defined = {entry.key.text: entry.value for root in roots for entry in root}
            both = defined.keys() & variables.keys()
            self._disputed.update(
                name for name in both if not is_same_definition(defined[name], variables[name])
            )
            variables |= defined
        return variables

    def _mappings(self, path: str) -> list[Mapping]:
        text = self._text(path)
        try:
            documents = yaml.read(text) if text else []
        except InputError as problem:
            self._disputed.update(_names_assigned_in(text.content, path) if text else ())
            if local_paths.is_within(path, self._role or "."):
                self.workspace.leave_out(path, problem)
            return []
        return [root for root, _ in documents if isinstance(root, Mapping)]

    def _text(self, path: str) -> Text | None:
        try:
            return self.workspace.read(path)
        except InputError:
            self._is_partial = True
            return None


@lru_cache(maxsize=1024)  # Every role of a project searches the same playbooks.
def _names_assigned_in(content: str, path: str) -> frozenset[str]:
    # An inventory without an ending is in INI format.
    name = path if path.endswith(_YAML) else "inventory.ini"
    return frozenset(_ASSIGNED_NAME.findall(without_comments(content, name)))


def _join(directory: str, name: str) -> str:
    return f"{directory}/{name}" if directory else name
