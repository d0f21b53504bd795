"""Plays and roles, flattened to the tasks that set variables, write files or restart services."""

from collections.abc import Iterable, Iterator
from copy import copy
from dataclasses import dataclass, field, replace
from fnmatch import fnmatchcase
from functools import cache
from posixpath import basename, dirname, join, normpath
from typing import Literal, NamedTuple

from kafkalint.core.errors import LimitExceeded
from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.interpreters.commands import TOPIC_MODULES
from kafkalint.interpreters.jinja.variables import (
    Locals,
    Resolved,
    Variables,
    definitions,
    unresolved,
    variable_files,
)
from kafkalint.interpreters.jinja.whitespace import Whitespace
from kafkalint.syntax import yaml
from kafkalint.syntax.tree_node import Node, Scalar, Sequence
from kafkalint.workspace.access import Workspace

type RoleDirectory = Literal["defaults", "files", "tasks", "templates", "vars"]

LINE_EDITS = ("lineinfile", "replace")
EDITS = (*LINE_EDITS, "blockinfile", "ini_file")
SOURCE_DIRECTORIES: dict[str, RoleDirectory] = {"template": "templates", "copy": "files"}
"""The modules that install a file, and the directory of a role in which they find it."""
SERVICE_MODULES = ("service", "systemd", "systemd_service", "sysvinit", "supervisorctl")
COMMANDS = ("command", "shell", "raw", "script")
CONTAINER_MODULES = ("docker_container", "podman_container")
_ACTIONS = (
    *("set_fact", "include_vars", "get_url", "unarchive", "mount", "notify"),
    *(*SOURCE_DIRECTORIES, *EDITS, *SERVICE_MODULES, *COMMANDS, *TOPIC_MODULES),
)
WHOLE_TASK = "task"
"""The action of a step that stands for a task with any module."""
_LOOPS = ("loop", "with_items", "with_list", "with_dict")
_HOST_LIMITS = ("serial", "throttle", "run_once", "delegate_to")
_UNKNOWN_CONDITION = "ansible_facts"
TRUE_WORDS = frozenset({"y", "yes", "on", "1", "true", "t"})
"""Ansible's BOOLEANS_TRUE. For the options of a template, any other text is false."""
_MAX_TASKS = 50_000
_MAX_DEPTH = 20
_EXPRESSION = regex(r"\{\{(?:(?!\{\{).){0,300}?\}\}")
_BEFORE_ENDING = regex(r"[/}*?\]]")
_ARGUMENT = regex(r"""\b(\w+)=(?:"([^"]*)"|'([^']*)'|((?:\{\{.{0,300}?\}\}|\S)*))""")


@dataclass(frozen=True)
class Step:
    """A task with the conditions and variables that it inherits.

    Attributes:
        directories: The directories of the enclosing roles, innermost first, and of the playbook.
        parameters: The parameters of roles and includes, which override facts.
        variables: The `vars` of blocks and tasks, which facts override.
        notifies: The handlers that it notifies.
        triggers: The names and topics that run it if it is a handler, otherwise None.
        is_parallel: Whether it runs on all hosts of its play at once.
        module: The arguments of its action as they are written.
        enclosing: The play, roles, includes and blocks around it, outermost first.
    """

    task: Node
    directories: tuple[str, ...]
    action: str = ""
    arguments: dict[str, Node] = field(default_factory=dict)
    conditions: tuple[str, ...] = ()
    parameters: dict[str, Node] = field(default_factory=dict)
    variables: dict[str, Node] = field(default_factory=dict)
    parents: tuple[str, ...] = ()
    notifies: tuple[str, ...] = ()
    triggers: tuple[str, ...] | None = None
    is_parallel: bool = True
    module: Node | None = None
    enclosing: tuple[Node, ...] = ()

    def argument(self, *names: str) -> str:
        """Return the text of the first of these arguments; "" names the free-form one."""
        return next((text for name in names for text in words(self.arguments.get(name))), "")

    @property
    def has_loop(self) -> bool:
        """Whether it runs once for each of several items."""
        return any(map(is_loop_keyword, definitions(self.task)))

    def whitespace(self, variables: Variables) -> Whitespace:
        """Return the options with which a `template` task renders its file."""
        options = {}
        for name in ("trim_blocks", "lstrip_blocks"):
            if name in self.arguments:
                text = variables.text(self.argument(name))
                options[name] = None if "{{" in text else text.strip().lower() in TRUE_WORDS
        return Whitespace(**options)

    def enter(self, task: Node) -> Step:
        """Return the step for a task within this one."""
        conditions = (*self.conditions, *words(task.get("when")))
        if "never" in words(task.get("tags")):
            conditions += (_UNKNOWN_CONDITION,)
        variables = self.variables | definitions(task.get("vars"))
        triggers = self.triggers
        if triggers is not None:
            triggers += (*words(task.get("name")), *words(task.get("listen")))
        # A handler may be qualified as "role : name".
        notifies = tuple(name.rpartition(" : ")[2] for name in words(task.get("notify")))
        return replace(
            self,
            task=task,
            enclosing=(*self.enclosing, self.task),
            conditions=conditions,
            variables=variables,
            notifies=notifies or self.notifies,
            triggers=triggers,
            is_parallel=self.is_parallel and not _limits_hosts(task),
        )

    def passes(self, variables: Variables) -> Iterator[tuple[Locals, bool]]:
        """Yield the loop variables of each possible run, and whether that run is certain."""
        name = self.task.word("loop_control", "loop_var") or "item"
        runs: list[Locals] = [{}]
        is_known = True
        for key, node in definitions(self.task).items():
            if is_loop_keyword(key):
                items = _loop_items(key, name, node, variables)
                is_known = items is not None
                origins = () if is_known else variables.convert(name, node).origins
                items = [unresolved(name, *origins)] if items is None else items
                runs = [{name: item} for item in items]
        for local in runs:
            holds = variables.decide_all(self.conditions, local)
            if holds is not False:
                yield local, bool(holds) and is_known

    def set_facts(self, variables: Variables) -> None:
        """Run a `set_fact` task. A fact that may or may not be set becomes unknown."""
        for local, is_certain in self.passes(variables):
            facts = {}
            for name, node in self.arguments.items():
                if is_certain:
                    facts[name] = variables.convert(name, node, local)
                else:
                    facts[name] = unresolved(name)
            for name, fact in facts.items():
                variables.set_fact(variables.text(name, local), fact)


def elements(node: Node | None) -> list[Node]:
    """Return the items of a sequence, or any other node as the only item."""
    if node is None:
        return []
    return node.items if isinstance(node, Sequence) else [node]


def words(node: Node | None) -> list[str]:
    """Return the texts of a scalar or of a sequence of scalars."""
    return [item.text for item in elements(node) if isinstance(item, Scalar)]


def joined_text(node: Node | None) -> str:
    """Return the scalars at any depth of a node, joined by spaces."""
    parts = node.all() if node else ()
    return " ".join(part.text for part in parts if isinstance(part, Scalar))


def literal_ending(path: str) -> str:
    """Return the end of a file's name that no expression or wildcard in `path` can change."""
    return _BEFORE_ENDING.split(path)[-1].rstrip(". \n")


def is_loop_keyword(key: str) -> bool:
    """Return whether a key of a task repeats it."""
    return key == "loop" or key.startswith("with_")


def _limits_hosts(keywords: Node) -> bool:
    values = (word for name in _HOST_LIMITS for word in words(keywords.get(name)))
    return any(value.lower() not in ("false", "no", "0", "100%") for value in values)


def _first_step(play: Node) -> Step:
    return Step(play, (dirname(play.path),), is_parallel=not _limits_hosts(play))


def arguments_of(node: Node) -> dict[str, Node]:
    """Return the arguments of a module, also from the form `name=value`."""
    if not isinstance(node, Scalar):
        return definitions(node)
    texts = {name: "".join(parts) for name, *parts in _ARGUMENT.findall(node.text)}
    texts[""] = _ARGUMENT.sub("", node.text).strip()
    return {name: Scalar(node.path, node.span, text) for name, text in texts.items() if text}


def _loop_items(keyword: str, name: str, node: Node, variables: Variables) -> list[Resolved] | None:
    """Return the values of the loop variable `name`, or None if they are unknown."""
    if keyword not in _LOOPS:
        return None
    if isinstance(node, Sequence) and not node.tag:
        return [variables.convert(name, item) for item in node]
    items, origins = variables.convert(name, node)
    if keyword == "with_dict" and isinstance(items, dict):
        items = [{"key": entry, "value": value} for entry, value in items.items()]
    return [Resolved(item, origins) for item in items] if isinstance(items, list) else None


def _is_link(action: str, node: Node) -> bool:
    return action == "file" and words(arguments_of(node).get("state")) == ["link"]


class RoleLayers(NamedTuple):
    """The variable files of roles, by rising precedence."""

    defaults: list[dict[str, Node]]
    variables: list[dict[str, Node]]


class Tasks:
    """Cached access to playbooks, roles and variable files. Methods raise InputError.

    Args:
        roles: The directories of the project's roles.
        paths: All files of the project, if there is one.
    """

    def __init__(
        self, workspace: Workspace, roles: Iterable[str] = (), paths: Iterable[str] = ()
    ) -> None:
        self.workspace = workspace
        self._paths = tuple(paths)
        self._glob = cache(self._matching_paths)
        self._ending_with = cache(self._paths_ending_with)
        self._roles = tuple(roles)
        self._remaining_tasks = _MAX_TASKS
        self._yields_whole_tasks = False
        self.load = cache(self._load)
        self.variable_set = cache(self._variable_set)
        self.role_layers = cache(self._role_layers)

    def with_whole_tasks(self) -> Tasks:
        """Return a copy with a limit of its own, which adds a `WHOLE_TASK` step for every task."""
        tasks = copy(self)
        tasks._remaining_tasks = _MAX_TASKS
        tasks._yields_whole_tasks = True
        return tasks

    def _load(self, path: str) -> Node | None:
        text = self.workspace.read(path)
        return next((document.root for document in yaml.read(text)), None) if text else None

    def _variable_set(self, directory: str, name: str) -> list[dict[str, Node]]:
        self.workspace.refusal(directory)
        paths = variable_files(self.workspace, directory, name)
        return [definitions(self.load(path)) for path in paths]

    def _role_layers(self, roles: tuple[str, ...]) -> RoleLayers:
        return RoleLayers(self._main_layers(roles, "defaults"), self._main_layers(roles, "vars"))

    def _main_layers(self, roles: Iterable[str], directory: RoleDirectory) -> list[dict[str, Node]]:
        layers = []
        for role in roles:
            layers += self.variable_set(f"{role}/{directory}", "main")
        return layers

    def find(self, step: Step, subdirectory: RoleDirectory, name: str) -> list[str]:
        """Return the files that a task may mean by `name`, in which expressions match any text."""
        if name.startswith("/"):
            return []
        pattern = _EXPRESSION.sub("*", name)
        if "_dir" in name or "_path" in name:
            pattern = pattern.removeprefix("*/")

        search_path = []
        for directory in step.directories:
            search_path += [join(directory, subdirectory), directory]
        search_path.append(dirname(step.task.path))
        for directory in search_path:
            if matches := self._glob(normpath(join(directory, pattern))):
                return matches
        return []

    def possible_variables(self, step: Step, name: str) -> Iterator[dict[str, Node]]:
        """Yield the content of each file that `vars_files` or `include_vars` may mean by `name`."""
        for path in self.find(step, "vars", name):
            if path in variable_files(self.workspace, dirname(path)):
                yield definitions(self.load(path))

    def assignments(self, step: Step) -> Iterator[dict[str, Node]]:
        """Yield the variables that a task may set for the rest of the run, evaluating nothing."""
        if step.action == "set_fact":
            yield step.arguments
        elif step.action == "register":
            yield {step.argument(""): step.task}
        elif step.action == "include_vars" and step.argument("name"):
            yield {step.argument("name"): step.task}
        elif step.action == "include_vars":
            name = step.argument("file", "") or join(step.argument("dir"), "*")
            yield from self.possible_variables(step, name)

    def possible_sources(self, step: Step) -> list[str] | None:
        """Return the files that `src` may mean for any variables, or None if it may mean any."""
        source = step.argument("src")
        ending = literal_ending(source)
        if not ending or not self._paths:
            return None
        paths = self.find(step, SOURCE_DIRECTORIES[step.action], source)
        if "{" in source:  # An expression may name another directory.
            return [*paths, *self._ending_with(ending)]
        return paths

    def _paths_ending_with(self, ending: str) -> list[str]:
        return [path for path in self._paths if path.endswith(ending)]

    def _matching_paths(self, pattern: str) -> list[str]:
        parent = dirname(pattern.partition("*")[0])
        directories = self.workspace.directories(parent) if "*" in dirname(pattern) else [parent]
        paths = [path for directory in directories for path in self.workspace.list(directory)]
        return [path for path in paths if fnmatchcase(path, pattern)]

    def of_play(self, play: Node) -> Iterator[Step]:
        """Yield the steps of a play in the order of execution."""
        start = _first_step(play)
        yield from self._tasks(play.get("pre_tasks"), start)
        yield from self._listed_roles(play.get("roles"), start)
        yield from self._tasks(play.get("tasks"), start)
        yield from self._tasks(play.get("post_tasks"), start)

    def handlers(self, play: Node, steps: Iterable[Step]) -> Iterator[Step]:
        """Yield the steps of the handlers of a play and of the roles among its `steps`."""
        roles = {step.directories[0]: step for step in steps if step.action == "role"}
        sections = [
            (self.load(path), step)
            for role, step in roles.items()
            for path in variable_files(self.workspace, join(role, "handlers"), "main")
        ]
        sections.append((play.get("handlers"), _first_step(play)))
        by_name: dict[str | int, tuple[Node, Step]] = {}  # the last one of a name wins
        for section, parent in sections:
            for handler in elements(section):
                by_name[handler.word("name") or len(by_name)] = handler, parent
        for handler, parent in by_name.values():
            yield from self._tasks(handler, replace(parent, conditions=(), triggers=()))

    def handlers_of_role(self, role: str) -> Iterator[Step]:
        """Yield the steps of the handlers of a role that no play applies."""
        for path in variable_files(self.workspace, join(role, "handlers"), "main"):
            if (root := self.load(path)) is not None:
                yield from self._file(path, Step(root, (role,), triggers=()))

    def of_role(self, role: str) -> Iterator[Step]:
        """Yield the steps of a role without its dependencies."""
        for path in variable_files(self.workspace, join(role, "tasks"), "main"):
            yield from self.of_file(path, role)

    def of_file(self, path: str, role: str) -> Iterator[Step]:
        """Yield the steps of one of a role's files of tasks."""
        if (root := self.load(path)) is not None:
            yield from self._file(path, Step(root, (role,)))

    def _listed_roles(self, entries: Node | None, parent: Step) -> Iterator[Step]:
        for entry in elements(entries):
            name = entry.word("role") or entry.word("name") or "".join(words(entry))
            step = replace(parent.enter(entry), parameters=parent.parameters | definitions(entry))
            yield from self._role(name, step)

    def _role(self, name: str, step: Step, start: str = "main") -> Iterator[Step]:
        role = self._role_directory(name, step.directories[-1])
        self._spend(step)
        if not role:
            argument = Scalar(step.task.path, step.task.span, name)
            yield replace(step, action="missing_role", arguments={"": argument})
        elif (entry := join(role, start)) not in step.parents:
            step = replace(
                step, directories=(role, *step.directories), parents=(*step.parents, entry)
            )
            for meta in self.variable_set(join(role, "meta"), "main"):
                yield from self._listed_roles(meta.get("dependencies"), step)
            yield replace(step, action="role")
            for path in variable_files(self.workspace, join(role, "tasks"), start):
                yield from self._file(path, step)

    def _role_directory(self, name: str, playbook_directory: str) -> str:
        """Return the role that a name or a path means (RoleDefinition._load_role_path), or ""."""
        name = name.removeprefix("{{ playbook_dir }}/")
        for parent in ("roles", "."):
            path = normpath(join(playbook_directory, parent, name))
            if path in self._roles:
                return path
        names = basename(name.rstrip("/")), name.rpartition(".")[2]
        roles = [role for role in self._roles if basename(role) in names]
        prefix = join(playbook_directory, "")
        return max(roles, key=lambda path: path.startswith(prefix), default="")

    def _spend(self, step: Step) -> None:
        self._remaining_tasks -= 1
        if self._remaining_tasks < 0 or len(step.parents) > _MAX_DEPTH:
            raise LimitExceeded(phrase("limit.tasks"), path=step.task.path)

    def _file(self, path: str, step: Step) -> Iterator[Step]:
        if path not in step.parents:
            yield from self._tasks(self.load(path), replace(step, parents=(*step.parents, path)))

    def _tasks(self, tasks: Node | None, parent: Step) -> Iterator[Step]:
        for task in elements(tasks):
            self._spend(parent)
            step = parent.enter(task)
            if self._yields_whole_tasks:
                yield from self._whole_tasks(step)
            for key, node in definitions(task).items():
                action = key.rpartition(".")[2]
                if action in ("block", "always"):
                    yield from self._tasks(node, step)
                elif action in (*_ACTIONS, *CONTAINER_MODULES, "register") or _is_link(
                    action, node
                ):
                    yield replace(step, action=action, arguments=arguments_of(node), module=node)
                elif action.startswith(("include", "import_")):
                    yield from self._include(replace(step, arguments=arguments_of(node)), action)

    def _whole_tasks(self, step: Step) -> Iterator[Step]:
        actions = [key.rpartition(".")[2] for key in definitions(step.task)]
        if "block" in actions:
            after_failure = replace(step, conditions=(*step.conditions, _UNKNOWN_CONDITION))
            yield from self._tasks(step.task.get("rescue"), after_failure)
        elif not any(action.startswith(("include", "import_")) for action in actions):
            yield replace(step, action=WHOLE_TASK)

    def _include(self, step: Step, action: str) -> Iterator[Step]:
        if action.startswith("include"):  # Those of an import are task variables.
            step = replace(step, parameters=step.parameters | definitions(step.task.get("vars")))
        applied = step.arguments.get("apply")
        if applied is not None and _limits_hosts(applied):
            step = replace(step, is_parallel=False)
        if action.endswith("_role"):
            start = step.argument("tasks_from") or "main"
            yield from self._role(step.argument("name", "role"), step, start)
            return
        name = step.argument("file", "")
        for path in self.find(step, "tasks", name):
            conditions = (*step.conditions, *_selection_conditions(name, path))
            yield from self._file(path, replace(step, conditions=conditions))


def _selection_conditions(name: str, path: str) -> Iterator[str]:
    """Yield the condition under which a templated file name means `path`."""
    if "{{" in (name := basename(name)):
        expression = name.replace("{{", "' ~ (").replace("}}", ") ~ '")
        yield f"('{expression}') == {basename(path)!r}"
