"""The variables of a host in Ansible's order of precedence, while its plays run."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from posixpath import dirname, join

from kafkalint.core.errors import LimitExceeded
from kafkalint.core.limits import Budget, BudgetExceeded
from kafkalint.core.regex import regex
from kafkalint.interpreters.commands.inputs import Input
from kafkalint.interpreters.jinja.ansible_projects import Play, Project
from kafkalint.interpreters.jinja.ansible_tasks import Step, elements, words
from kafkalint.interpreters.jinja.expressions import UNDEFINED, Lazy, UnresolvedError, combine
from kafkalint.interpreters.jinja.variables import (
    Resolved,
    Variables,
    definitions,
    is_runtime_name,
    may_override,
    unresolved,
)
from kafkalint.interpreters.property_files.file import PropertyFile
from kafkalint.knowledge.secrets.key_names import is_sensitive
from kafkalint.readers.ansible.extra_variables import extra_variables
from kafkalint.readers.ansible.inventory import Inventory
from kafkalint.readers.ansible.written_files import WrittenFiles
from kafkalint.syntax.placeholders import placeholder
from kafkalint.syntax.tree_node import Node, Scalar

type Layer = dict[str, Node]

# Secrets usually come from a vault or the command line, so they are unknown rather than undefined.
_VAULTED = regex(r"(?i)vault|passw|secret")


@dataclass(frozen=True)
class Site:
    """An inventory with its project and extra variables.

    `files` collects its variable files, and `undefined` the variables that a host lacks.
    """

    inventory: Inventory
    project: Project
    extra: Sequence[Layer]
    budget: Budget = field(default_factory=Budget)
    files: dict[str, None] = field(default_factory=dict)
    undefined: set[str] = field(default_factory=set)

    def separate(self) -> Site:
        """Return a copy that neither uses up the budget of the cluster nor adds to its inputs."""
        return replace(self, budget=Budget(), files={}, undefined=set())

    def layers(self, host: str, playbook_directory: str) -> list[Layer]:
        """Return the inventory variables of a host by rising precedence."""
        inventory = self.inventory
        load = self.project.tasks.variable_set
        roots = dict.fromkeys((dirname(inventory.path), playbook_directory))
        groups = inventory.groups_of(host) or ["all"]

        def files(directory: str, names: Sequence[str]) -> list[Layer]:
            loaded: list[Layer] = []
            for root in roots:
                for name in names:
                    loaded += load(join(root, directory), name)
            return loaded

        layers = [inventory.groups[name].variables for name in groups]
        layers += files("group_vars", groups[:1]) + files("group_vars", groups[1:])
        if host in inventory.hosts:
            layers += [inventory.hosts[host].variables, *files("host_vars", [host])]
        return layers

    def hosts(self, play: Play) -> list[str]:
        """Return the hosts of a play."""
        pattern = play.pattern
        if "{{" in pattern:
            pattern = Host(self, "", dirname(play.node.path)).text(pattern)
        return [] if "{{" in pattern else self.inventory.match(pattern)


class Host(Variables):
    """The state of one host while a playbook runs."""

    is_complete = True

    def __init__(self, site: Site, name: str, directory: str) -> None:
        super().__init__(site.project.tasks.workspace, site.budget)
        self.site = site
        self.name = name
        self._directory = directory
        self._tasks = site.project.tasks
        self._inventory = site.layers(name, directory)
        self._layers = self._inventory
        self._parameters: Layer = {}
        self._included: list[Layer] = []
        self._play_hosts: list[str] = []
        self._peers: dict[str, Host] = {}
        self._playbook = ""

    def value(self, name: str) -> Resolved:
        """Return a variable's value, which is a placeholder if a command may replace it."""
        value = super().value(name)
        is_password = is_sensitive(name) and isinstance(value.data, str)  # not `create_secret`
        if is_password or name.startswith("vault_"):
            self.workspace.conceal_at(*value.origins[:1])
            if isinstance(value.data, str) and not placeholder(value.data):
                self.workspace.conceal(value.data)  # A template may make it a part of any value.
        inventory = self.site.inventory.path
        passed = extra_variables(self.workspace.unscoped).of(inventory, self._playbook)
        if not passed or self._special(name) is not None:
            return value
        source = Input(inventory, (name,), value.data, name in self.workspace.variables())
        return unresolved(name) if source.replacement(passed, self.workspace, "deferred") else value

    def definition(self, name: str) -> Resolved:
        """Evaluate the definition with the highest precedence."""
        if (special := self._special(name)) is not None:
            return Resolved(special)
        if extra := self._evaluated(name, self.site.extra):
            if any(other.data != extra[0].data for other in extra):
                raise UnresolvedError
            return extra[0]
        if name in self.facts and name not in self._parameters:
            return self.facts[name]
        layers = [layer for layer in (*self._layers, self._parameters) if name in layer]
        if self._may_be_inherited(name, layers):
            raise UnresolvedError
        if not layers:
            self.site.undefined.add(name)
            if is_runtime_name(name) or _VAULTED.search(name):
                raise UnresolvedError
            return Resolved(UNDEFINED)
        return self._merged(name, layers)

    def _may_be_inherited(self, name: str, layers: Sequence[Layer]) -> bool:
        """Return whether a playbook that imports the running one may replace a definition."""
        if not self._playbook or name in self._parameters:
            return False
        inherited = self.site.project.inherited.get(self._playbook, ())
        return may_override(inherited, name, layers[-1][name] if layers else None)

    def _merged(self, name: str, layers: Sequence[Layer]) -> Resolved:
        """Evaluate the last definition, or merge dictionaries under `hash_behaviour = merge`."""
        merges = self.site.project.merges_dictionaries
        values = self._evaluated(name, layers if merges else layers[-1:])
        if not isinstance(values[-1].data, dict):
            return values[-1]
        parts = [value.data for value in values if value.data is not None]
        if not all(isinstance(part, dict) for part in parts):
            raise UnresolvedError
        return Resolved(combine(*parts, recursive=True), values[-1].origins)

    def _evaluated(self, name: str, layers: Iterable[Layer]) -> list[Resolved]:
        nodes = [layer[name] for layer in layers if name in layer]
        self.site.files.update(dict.fromkeys(node.path for node in nodes))
        return [self.convert(name, node) for node in nodes]

    def _special(self, name: str) -> object:
        inventory = self.site.inventory
        if name == "group_names":
            return sorted(inventory.groups_of(self.name)[1:])
        if name in ("play_hosts", "ansible_play_hosts", "ansible_play_hosts_all"):
            return self._play_hosts or None
        return {
            "inventory_hostname": self.name,
            "inventory_hostname_short": self.name.partition(".")[0],
            "groups": Lazy(
                lambda group: inventory.members.get(group, UNDEFINED), inventory.members
            ),
            "hostvars": Lazy(lambda host: Lazy(lambda key: self._of_peer(host, key))),
        }.get(name)

    def _of_peer(self, host: str, name: str) -> object:
        if name in self.facts and host == self.name:
            return self.facts[name].data
        if name in self.facts or host not in self.site.inventory.hosts:
            raise UnresolvedError
        if host not in self._peers:
            self._peers[host] = Host(self.site, host, self._directory)
            self._peers[host]._peers = self._peers
        return self._peers[host].value(name).data

    def run(self, playbook: Sequence[tuple[Play, list[str]]]) -> list[PropertyFile]:
        """Run plays, given with their hosts, and return the server files that they may write."""
        has_line_edits = any(play.edits_lines for play, _ in playbook)
        files = WrittenFiles(
            self._tasks, self.site.project.templates, has_line_edits=has_line_edits
        )
        try:
            for play, hosts in playbook:
                for step in self.walk(play, hosts):
                    files.run(step, self)
        except BudgetExceeded as error:
            raise LimitExceeded(error.reason, path=self.site.inventory.path) from None
        return files.property_files()

    def walk(self, play: Play, hosts: list[str]) -> Iterator[Step]:
        """Yield the tasks and handlers of a play on `hosts`, each while its variables apply."""
        if self.name not in hosts:
            return
        self._play_hosts = hosts
        self._playbook = play.node.path
        roles = [
            *dict.fromkeys(step.directories[0] for step in play.steps if step.action == "role")
        ]
        start = Step(play.node, (self._directory,))
        layers = [definitions(node) for node in elements(play.node.get("vars"))]
        prompts = elements(play.node.get("vars_prompt"))
        layers.append(_unknown({prompt.word("name"): prompt for prompt in prompts}))
        for entry in elements(play.node.get("vars_files")):
            self._enter(start, roles, layers)
            for name in words(entry):
                layers += self._variable_files(start, self.text(name), isinstance(entry, Scalar))
        for step in (*play.steps, *play.handlers):
            self.budget.steps -= 1
            if self.budget.steps >= 0:
                self._enter(step, roles, layers)
                if step.triggers is None or step.action == "register":
                    self._set_variables(step)
                yield step

    def _enter(self, step: Step, roles: Sequence[str], play_vars: Sequence[Layer]) -> None:
        defaults, role_vars = self._tasks.role_layers((*roles, *reversed(step.directories[:-1])))
        self._layers = [*defaults, *self._inventory, *play_vars, *role_vars, step.variables]
        self._layers += self._included
        self._parameters = step.parameters
        self._values.clear()

    def _set_variables(self, step: Step) -> None:
        if step.action == "set_fact":
            step.set_facts(self)
        elif step.action == "register":
            self.set_fact(step.argument(""), unresolved(step.argument("")))
        elif step.action == "include_vars":
            self._include_variables(step)

    def _include_variables(self, step: Step) -> None:
        if namespace := step.argument("name"):
            self.set_fact(namespace, unresolved(namespace))
            return
        for local, is_certain in step.passes(self):
            name = step.argument("file", "") or join(step.argument("dir"), "*")
            self._included += self._variable_files(step, self.text(name, local), is_certain)

    def _variable_files(self, step: Step, name: str, is_certain: bool) -> Iterator[Layer]:
        if name.startswith(prefix := "{{ inventory_dir }}/"):
            step = Step(step.task, (dirname(self.site.inventory.path),))
        name = name.removeprefix(prefix).removeprefix("{{ playbook_dir }}/")
        for layer in self._tasks.possible_variables(step, name):
            yield layer if is_certain and "{{" not in name else _unknown(layer)


def _unknown(layer: Layer) -> Layer:
    return {name: Scalar(node.path, node.span, "", tag="!unknown") for name, node in layer.items()}
