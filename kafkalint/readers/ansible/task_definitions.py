"""The tasks and handlers that deploy a server, whole, for the comparison of two revisions.

They are rendered for one host, and have one form where Ansible accepts several.
"""

from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress
from posixpath import basename, dirname

from kafkalint.core.errors import InputError
from kafkalint.core.regex import regex
from kafkalint.core.values import Value
from kafkalint.interpreters.commands import TOPIC_MODULES
from kafkalint.interpreters.jinja.ansible_projects import Play
from kafkalint.interpreters.jinja.ansible_tasks import (
    COMMANDS,
    EDITS,
    LINE_EDITS,
    SOURCE_DIRECTORIES,
    WHOLE_TASK,
    Step,
    arguments_of,
    is_loop_keyword,
)
from kafkalint.interpreters.jinja.variables import Locals, Variables, definitions
from kafkalint.interpreters.property_files.file import PropertyFile
from kafkalint.interpreters.systemd import ENVIRONMENT_FILE, installed_path, unit_of
from kafkalint.model.container import flatten
from kafkalint.model.host_setup import Task
from kafkalint.readers.ansible.hosts import Host, Site
from kafkalint.syntax.tree_node import Node, Scalar

# From Ansible's "Playbook Keywords". Any other key of a task is its module.
_INHERITED_KEYWORDS = frozenset(
    "any_errors_fatal become become_exe become_flags become_method become_user check_mode"
    " connection delegate_facts delegate_to environment ignore_errors ignore_unreachable"
    " max_fail_percentage module_defaults port remote_user run_once serial strategy throttle"
    " timeout".split()
)
_OWN_KEYWORDS = frozenset("async changed_when delay failed_when poll retries until".split())
_EVALUATED_KEYWORDS = frozenset("args listen loop loop_control notify vars when".split())
_LABELS = frozenset("collections debugger diff name no_log register tags".split())
_KEYWORDS = _INHERITED_KEYWORDS | _OWN_KEYWORDS | _EVALUATED_KEYWORDS | _LABELS

_MODULE_ALIASES = {"systemd_service": "service", "systemd": "service"}
_ARGUMENT_ALIASES = {
    "": "cmd",
    "dest": "path",
    "destfile": "path",
    "daemon-reload": "daemon_reload",
}
_BOOLEANS = {"yes": "true", "true": "true", "no": "false", "false": "false"}
_SUPPORTING_ROLE = regex(
    r"(?i)(?!.*(?:[-_](?:ui|lag|rest\b)|manager|exporter|monitor|connect|client|mirror|registry))"
    r".*kafka"
)
"""The name of a role that does a part of the work, such as "kafka_disks", and is no application."""
_CREATES_TOPIC = regex(r"(?=.*\s--create\b)\S*kafka-topics[^;&|\n]*+\n?")
_DISK_MODULES = ("filesystem", "lvg", "lvol", "mount", "parted")
_DATA_KEYS = ("log.dirs", "log.dir", "metadata.log.dir", "dataDir", "dataLogDir")
_PATH = regex(r"(?<![\w./-])/\w[\w./-]*+")
_LINE_BREAK = regex(r"(?<![ \t])[ \t]*+\\\n[ \t]*+")
_EXPRESSION = regex(r"\{\{[^{}]*+\}\}")

type _Fields = dict[str, Value[str]]


def inventory_tasks(site: Site, name: str, file: PropertyFile) -> Iterator[Task]:
    """Yield the tasks that deploy a server's file on a host of an inventory."""
    site = site.separate()
    for playbook in site.project.playbooks:
        if not any(_writes(play, file, site) for play in playbook):
            continue  # It is run for another purpose, such as a removal.
        with suppress(InputError):
            host = Host(site, name, dirname(playbook[0].node.path))
            for play in playbook:
                steps = ((step, host) for step in host.walk(play.whole, site.hosts(play)))
                yield from server_tasks(file, steps, play.whole.handlers, _writes(play, file, site))


def _writes(play: Play, file: PropertyFile, site: Site) -> bool:
    if file.path in site.project.templates:
        return file.path in play.templates
    return play.may_write_servers


def server_tasks(
    file: PropertyFile,
    steps: Iterable[tuple[Step, Variables]],
    handlers: Sequence[Step],
    writes_server: bool,
) -> Iterator[Task]:
    """Yield the steps of a server's roles, and any other step that may reach its data.

    The steps of the play itself count as a role of the server if it `writes_server`.
    """
    unit = unit_of(file.service_files or {}, file.installed_path)
    sources = {file.path, *(line.value.origins[0].path for line in unit.lines)}
    for step, variables in steps:
        *roles, _ = step.directories
        is_own = _is_own_role(roles[0], sources) if roles else writes_server
        if step.action != WHOLE_TASK:
            continue
        module, arguments = _module(step)
        if not is_own and module not in (*_DISK_MODULES, "file", *COMMANDS):
            continue
        for local, is_certain in step.passes(variables):
            fields = _rendered(arguments, variables, local)
            if _is_in_model(module, fields, file):
                continue
            if not is_own and not _may_reach_data(module, fields, file):
                continue
            keywords = _rendered(_keywords(step), variables, local)
            keywords |= _notifications(step, variables, handlers)
            if not is_certain:
                keywords |= _open_conditions(step, variables, local)
            if module in SOURCE_DIRECTORIES and _installs_read_file(fields, file):
                fields.pop("src", None)
                fields.pop("content", None)
            yield Task(module, step.task.word("name"), step.task.origin, fields, keywords)


def _may_reach_data(module: str, fields: _Fields, file: PropertyFile) -> bool:
    """Return whether a task manages disks, or names a path in or above a data directory."""
    if module in _DISK_MODULES:
        return True
    settings = (file.settings[key].or_else("") for key in _DATA_KEYS if key in file.settings)
    directories = [f"{path.rstrip('/')}/" for path in _PATH.findall(" ".join(settings))]
    for path in _PATH.findall(f"{_text(fields, 'path')} {_text(fields, 'cmd')}"):
        named = f"{path.rstrip('/')}/"
        if any(named.startswith(other) or other.startswith(named) for other in directories):
            return True
    return False


def _is_own_role(role: str, sources: Iterable[str]) -> bool:
    is_named = _SUPPORTING_ROLE.match(basename(role)) is not None
    return is_named or any(path.startswith(f"{role}/") for path in sources)


def _module(step: Step) -> tuple[str, dict[str, Node]]:
    """Return the name of a task's module without its collection, and its arguments."""
    for key, node in definitions(step.task).items():
        if key in _KEYWORDS or is_loop_keyword(key):
            continue
        module = key.rpartition(".")[2]
        is_free_form = module in COMMANDS and isinstance(node, Scalar)
        written = {"": node} if is_free_form else arguments_of(node)
        arguments = definitions(step.task.get("args")) | written
        named = {_ARGUMENT_ALIASES.get(name, name): value for name, value in arguments.items()}
        return _MODULE_ALIASES.get(module, module), named
    return "", {}


def _keywords(step: Step) -> dict[str, Node]:
    keywords = {}
    for node in (*step.enclosing, step.task):
        for key, value in definitions(node).items():
            if key in _INHERITED_KEYWORDS or key in _OWN_KEYWORDS:
                keywords[key] = value
            elif is_loop_keyword(key) and node is not step.task:
                keywords["include.loop"] = value
    if not step.notifies and not step.task.word("register"):
        keywords.pop("changed_when", None)  # Nothing depends on it.
    return keywords


def _rendered(nodes: dict[str, Node], variables: Variables, local: Locals) -> _Fields:
    fields: _Fields = {}
    for name, node in nodes.items():
        for path, value in flatten(node, name).items():
            fields[path] = _rendered_value(value, variables, local)
    return fields


def _rendered_value(value: Value[str], variables: Variables, local: Locals) -> Value[str]:
    """Render the parts of a text that are known. The definitions of its variables come first."""
    text = value.data
    origins = value.origins
    if result := variables.evaluate(text, local):
        text = str(result.data)
        origins = (*result.origins, *origins)
    else:
        text = _EXPRESSION.sub(lambda match: variables.text(match[0], local), text)
    return Value(_BOOLEANS.get(text.lower(), _LINE_BREAK.sub(" ", text.strip())), origins)


def _notifications(step: Step, variables: Variables, handlers: Sequence[Step]) -> _Fields:
    """Return what the notified handlers do, which stays the same if they are renamed."""
    fields = {}
    for index, name in enumerate(map(variables.text, step.notifies)):
        actions = set()
        for handler in handlers:
            triggers = map(variables.text, handler.triggers or ())
            if handler.action == WHOLE_TASK and name in triggers:
                module, arguments = _module(handler)
                state = arguments.get("state")
                actions.add(state.text if isinstance(state, Scalar) else module)
        fields[f"notify.{index}"] = Value(" ".join(sorted(actions)) or name, (step.task.origin,))
    return fields


def _open_conditions(step: Step, variables: Variables, local: Locals) -> _Fields:
    """Return the conditions and the loop of a task, as far as they are not evaluated."""
    fields = {}
    for index, condition in enumerate(step.conditions):
        if variables.decide(condition, local) is None:
            fields[f"when.{index}"] = Value(" ".join(condition.split()), (step.task.origin,))
    is_open_loop = any("{{" in str(item.data) for item in local.values())
    for key, node in definitions(step.task).items():
        if is_open_loop and is_loop_keyword(key):
            fields |= flatten(node, "loop")
    return fields


def _text(fields: _Fields, name: str) -> str:
    return fields[name].data if name in fields else ""


def _is_in_model(module: str, fields: _Fields, file: PropertyFile) -> bool:
    """Return whether a task only yields settings, directives or topics, which are compared."""
    path = _text(fields, "path")
    if module in LINE_EDITS and path == file.installed_path:
        return True
    if module in EDITS:
        return _is_of_unit(path, file) and _text(fields, "state") != "absent"
    if module in TOPIC_MODULES:
        return _text(fields, "state") != "absent"
    return module in COMMANDS and _CREATES_TOPIC.fullmatch(_text(fields, "cmd")) is not None


def _installs_read_file(fields: _Fields, file: PropertyFile) -> bool:
    path = installed_path(_text(fields, "src"), _text(fields, "path"))
    return path == file.installed_path or _is_of_unit(path, file)


def _is_of_unit(path: str, file: PropertyFile) -> bool:
    is_read = ".service" in path or ENVIRONMENT_FILE.search(path) is not None
    return is_read and path in (file.service_files or ())
