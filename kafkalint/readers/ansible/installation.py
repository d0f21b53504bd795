"""The service files and archives that tasks install on a host, and the services they restart."""

from collections.abc import Iterable, Iterator
from contextlib import suppress
from dataclasses import dataclass, replace
from posixpath import basename, dirname

from kafkalint.core.errors import InputError
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Value
from kafkalint.interpreters.commands import may_have_commands
from kafkalint.interpreters.commands.run import Script
from kafkalint.interpreters.jinja.ansible_tasks import (
    COMMANDS,
    CONTAINER_MODULES,
    EDITS,
    SERVICE_MODULES,
    SOURCE_DIRECTORIES,
    Step,
    Tasks,
    joined_text,
    literal_ending,
)
from kafkalint.interpreters.jinja.templates import read_lines, render_script
from kafkalint.interpreters.jinja.variables import Locals, Variables
from kafkalint.interpreters.property_files.file import PropertyFile
from kafkalint.interpreters.systemd import (
    ENVIRONMENT_FILE,
    PACKAGED_UNITS,
    Line,
    installed_path,
    unit_of,
)
from kafkalint.model.commands import CommandEffect
from kafkalint.readers.ansible.containers import (
    HostContainer,
    command_containers,
    compose_container,
    module_containers,
)
from kafkalint.readers.ansible.enabling import Enabling, service_name
from kafkalint.readers.ansible.task_commands import memory_mounts, relevant_command, task_scripts
from kafkalint.syntax import yaml
from kafkalint.syntax.text import Text
from kafkalint.syntax.tree_node import MappingEntry, Node, Scalar
from kafkalint.workspace.access import read_or_none

_SERVICE_CONTENT = regex(
    r"kafka-server-start|kafka\.Kafka\b|KAFKA_|JMX_PORT|--override|ExecStart=.*(?:kafka|topic|\.sh)"
    r"|\[Mount\]"
)
_NOT_OF_SERVICE = regex(r"\.(?:properties|ya?ml|jar|t?gz|zip|rpm|deb|jks|p12)(?:\.j2)?\Z")
_OF_ENVIRONMENT = (".env", ".sh", ".j2", ".d")
"""The extensions that the `dest` of an `ENVIRONMENT_FILE` can have."""
_RELEASE_ARCHIVE = regex(r"kafka_(?:\d\.\d+|\{\{[^{}]*\}\})-")
"""The name of Apache's binary releases, such as kafka_2.13-3.9.1.tgz."""
_ARCHIVE_RELEASE = regex(r"kafka_\d\.\d++-(\d++\.\d++\.\d++)")
_RESTART_COMMAND = regex(
    r"(?m)(?:^|&& |; )(?:sudo )?(?:/[\w/]{1,20}/)?"
    r"(?:systemctl restart ([\w.@ -]+)|service ([\w.@-]+) restart)"
)
_CHANGED = regex(r"\b(?:not )?\w+(?:\.| is (?:not )?| ?\| ?)changed\b")
"""A test of whether an earlier task changed something. Both results occur in routine runs."""


@dataclass(frozen=True)
class _Restart:
    """A restart of a service. `play` is set if it is proven to affect all its hosts at once."""

    service: str
    triggers: frozenset[str]
    play: Node | None


class Installation:
    """The effects of tasks on one host.

    Attributes:
        files: The units, drop-ins and environment files, by their path on the host.
        archive: The task that unpacks a Kafka release.
        releases: The Kafka releases whose archives the tasks fetch or unpack.
        task_files: The files of all tasks.
        task_scripts: The commands of the tasks.
        effects: The effects of the modules that may break a requirement.
        skipped_commands: The commands of the tasks that do not run.
        compose_services: The services of the installed Compose files.
        scripts: The installed scripts that may hold relevant commands, by file name.
    """

    def __init__(self, tasks: Tasks) -> None:
        self.files: dict[str, list[Line]] = {}
        self.archive: Origin | None = None
        self.releases: set[str] = set()
        self.task_files: dict[str, None] = {}
        self.task_scripts: list[Script] = []
        self.effects: list[CommandEffect] = []
        self.skipped_commands: list[Origin] = []
        self.scripts: dict[str, Script] = {}
        self.compose_services: list[Node] = []
        self._containers: list[HostContainer] = []
        self.workspace = tasks.workspace
        self._tasks = tasks
        self._playbooks: dict[str, str] = {}  # the first that installs each file
        self._downloads: dict[str, str] = {}
        self._restarts: list[_Restart] = []
        self._enabling = Enabling(tasks.workspace)

    def run(self, play: Node | None, steps: Iterable[tuple[Step, Variables]]) -> None:
        """Record the steps of a play, or those of a role that no play applies."""
        notified: set[str] = set()
        for step, variables in steps:
            triggers = frozenset(map(variables.text, step.triggers or ()))
            is_run = step.triggers is None or not notified.isdisjoint(triggers)
            self._enabling.add(step, variables, is_run=is_run)
            if not is_run:
                continue
            self.task_files[step.task.path] = None
            if step.notifies and _sends_notification(step, variables):
                notified.update(map(variables.text, step.notifies))
            for service, is_certain in _restarted_services(step, variables):
                is_parallel = is_certain and step.is_parallel
                self._restarts.append(_Restart(service, triggers, play if is_parallel else None))
            self._run_module(step, variables, play.path if play else "")

    def _run_module(self, step: Step, variables: Variables, playbook: str) -> None:
        """Record the files, commands and archives of a step's module."""
        if step.action in SOURCE_DIRECTORIES:
            self._install(step, variables, playbook)
            self._install_compose(step, variables)
        elif step.action in CONTAINER_MODULES:
            self._containers += module_containers(step, variables)
        elif step.action in EDITS and self.files:
            self._edit(step, variables)
        elif step.action in COMMANDS:
            self._run_command(step, variables)
        if step.action in ("get_url", "copy", "unarchive"):
            self._follow_archive(step, variables)
        self.effects += memory_mounts(step, variables)

    def containers(self) -> list[HostContainer]:
        """Return the containers that modules, Compose files, commands and units start."""
        containers = list(self._containers)
        for script in (*self.task_scripts, *self.scripts.values()):
            containers += command_containers(script)
        for lines in self.files.values():
            for line in lines:
                if line.key == "ExecStart":
                    origin = line.value.origins[0]
                    text = Text(origin.path, line.value.data, within=origin.span)
                    containers += command_containers(Script(text))
        return containers

    def parallel_restarts(self, broker: PropertyFile) -> list[Node]:
        """Return the plays that restart a broker's service on all their hosts at once."""
        names = self._service_names(broker)
        plays = (restart.play for restart in self._restarts if restart.service in names)
        return [play for play in plays if play is not None]

    def start_without_enabling(self, broker: PropertyFile) -> Origin | None:
        """Return the task that starts a broker's unit, if nothing enables that unit."""
        unit = unit_of(self.files, broker.installed_path)
        return self._enabling.lone_start(service_name(basename(unit.path)), self.task_files)

    def _service_names(self, broker: PropertyFile) -> set[str]:
        """Return the broker's unit, or else the service that a change of its file restarts."""
        unit = unit_of(self.files, broker.installed_path)
        if unit.path:
            return {service_name(basename(unit.path))}
        notified = {
            restart.service
            for restart in self._restarts
            if not restart.triggers.isdisjoint(broker.notifies)
        }
        return notified if len(notified) == 1 else set(map(service_name, PACKAGED_UNITS))

    def _install(self, step: Step, variables: Variables, playbook: str) -> None:
        # The loops of unrelated roles would use up the budget.
        if step.has_loop and not self._may_install_service_file(step):
            return
        for local, is_certain in step.passes(variables):
            destination = variables.text(step.argument("dest"), local)
            if _NOT_OF_SERVICE.search(destination):
                continue
            sources = self._sources(step, variables, local)
            for text in sources:
                target = installed_path(text.path, destination)
                self._install_script(text, target, step, variables)
                has_known_path = ".service.d/" in target or ENVIRONMENT_FILE.search(target)
                if not has_known_path and not _SERVICE_CONTENT.search(text.code):
                    continue
                # The order in which separate playbooks run is unknown.
                is_same_playbook = self._playbooks.setdefault(target, playbook) == playbook
                replaces = is_certain and len(sources) == 1 and is_same_playbook
                whitespace = step.whitespace(variables)
                with suppress(InputError), variables.bound(local), variables.rendering(whitespace):
                    self._write(target, read_lines(text, variables.workspace, variables), replaces)

    def _install_compose(self, step: Step, variables: Variables) -> None:
        loop = joined_text(step.task.get("loop"))
        if "compose" not in step.argument("src") + step.argument("dest") + loop:
            return
        content = step.arguments.get("content")
        for local, _ in step.passes(variables):
            paths = source_paths(self._tasks, step, variables, local)
            texts = [read_or_none(variables.workspace, path) for path in paths]
            if isinstance(content, Scalar):
                texts = [content.embedded_text()]
            destination = variables.text(step.argument("dest"), local)
            directory = dirname(destination) if "." in basename(destination) else destination
            for text in filter(None, texts):
                for service in _rendered_services(text, step, variables, local):
                    self.compose_services.append(service.value)
                    self._containers.append(compose_container(service, directory, step.task.origin))

    def _may_install_service_file(self, step: Step) -> bool:
        """Return whether a task may install a service file or a script, evaluating nothing."""
        if "content" in step.arguments or _may_have_known_path(step.argument("dest")):
            return True
        paths = self._tasks.possible_sources(step)
        if paths is None:
            return True
        candidates = (path for path in paths if not _NOT_OF_SERVICE.search(path))
        texts = (read_or_none(self._tasks.workspace, path) for path in candidates)
        return any(map(_may_be_service_file, filter(None, texts)))

    def _install_script(self, text: Text, target: str, step: Step, variables: Variables) -> None:
        is_script = target.endswith(".sh") or text.content.startswith("#!")
        if not is_script or not may_have_commands(text.content.encode(errors="replace")):
            return
        script = Script(text)
        if step.action == "template" or "content" in step.arguments:
            with suppress(InputError), variables.rendering(step.whitespace(variables)):
                script = render_script(text, variables)
        self.scripts[basename(target)] = script

    def _run_command(self, step: Step, variables: Variables) -> None:
        self.task_scripts += task_scripts(step, variables, self._tasks)
        command = relevant_command(step)
        if command is not None and not any(step.passes(variables)):
            self.skipped_commands.append(command.origin)

    def _sources(self, step: Step, variables: Variables, local: Locals) -> list[Text]:
        content = step.arguments.get("content")
        if isinstance(content, Scalar):
            return [content.embedded_text()]
        paths = source_paths(self._tasks, step, variables, local)
        candidates = (path for path in paths if not _NOT_OF_SERVICE.search(path))
        texts = (read_or_none(variables.workspace, path) for path in candidates)
        return [text for text in texts if text is not None]

    def _write(self, target: str, lines: list[Line], replaces: bool) -> None:
        earlier = self.files.get(target, [])
        # Roles install their unit under conditions such as "the host runs systemd".
        is_only_unit = target.endswith(".service") and not earlier
        if replaces or is_only_unit:
            self.files[target] = lines
            return
        known = {(line.key, line.value.data) for line in earlier}
        added = [line for line in lines if (line.key, line.value.data) not in known]
        self.files[target] = [*earlier, *(replace(line, is_certain=False) for line in added)]

    def _edit(self, step: Step, variables: Variables) -> None:
        """Make the values unknown that a task may write into an installed file."""
        for local, _ in step.passes(variables):
            target = variables.text(step.argument("path", "dest"), local)
            if ".service.d/" in target:  # The task may create the drop-in.
                self.files.setdefault(target, [])
            if target not in self.files:
                continue
            inserted_text = variables.text(step.argument("line", "block", "replace"), local)
            if option := step.argument("option"):
                inserted_text = variables.text(f"{option}={step.argument('value')}", local)
            for line in inserted_text.splitlines():
                key, _equals, text = line.strip().removeprefix("export ").partition("=")
                value = Value(text, (step.task.origin,), sensitive=True)
                self.files[target].append(Line(key, value, is_certain=False))

    def _follow_archive(self, step: Step, variables: Variables) -> None:
        for local, _ in step.passes(variables):
            source = variables.text(step.argument("url", "src"), local)
            self.releases.update(_ARCHIVE_RELEASE.findall(source))
            if step.action != "unarchive":
                self._downloads[variables.text(step.argument("dest"), local)] = source
            elif _RELEASE_ARCHIVE.match(basename(self._downloads.get(source, source))):
                self.archive = step.arguments["src"].origin


def source_paths(tasks: Tasks, step: Step, variables: Variables, local: Locals) -> list[str]:
    """Return the files of the repository that a `template` or `copy` task may install."""
    source = variables.text(step.argument("src"), local)
    if not source or step.argument("remote_src").lower() in ("yes", "true"):
        return []
    pattern = f"{source}*" if source.endswith("/") else source
    return tasks.find(step, SOURCE_DIRECTORIES[step.action], pattern)


def _rendered_services(
    text: Text, step: Step, variables: Variables, local: Locals
) -> Iterator[MappingEntry]:
    documents = []
    whitespace = step.whitespace(variables)
    with suppress(InputError), variables.bound(local), variables.rendering(whitespace):
        documents = yaml.read(render_script(text, variables).text)
    for document in documents:
        if document.root is not None:
            yield from document.root.mapping("services") or ()


def _may_have_known_path(destination: str) -> bool:
    """Return whether an unrendered `dest` may be a drop-in or a conventional environment file."""
    ending = literal_ending(destination)
    # Without an extension, it may also be a directory.
    return ".service.d" in destination or "." not in ending or ending.endswith(_OF_ENVIRONMENT)


def _may_be_service_file(text: Text) -> bool:
    if "[Service]" in text.content or _SERVICE_CONTENT.search(text.content):
        return True
    return may_have_commands(text.content.encode(errors="replace"))


def _after_change(step: Step) -> Step:
    """Return a step as it runs outside check mode, when its tests of earlier changes hold."""
    conditions = tuple(
        _CHANGED.sub("true", condition).replace("ansible_check_mode", "false")
        for condition in step.conditions
    )
    return replace(step, conditions=conditions)


def _sends_notification(step: Step, variables: Variables) -> bool:
    if step.task.word("changed_when").lower() in ("false", "no"):
        return False
    holds = variables.decide_all(_after_change(step).conditions)
    # A template under an unknown condition is audited as deployed, so its changes count too.
    return step.action == "template" if holds is None else holds


def _restarted_services(step: Step, variables: Variables) -> Iterator[tuple[str, bool]]:
    """Yield each service that a task may restart, and whether it certainly does."""
    command = step.argument("cmd", "") if step.action in COMMANDS else ""
    if step.action not in SERVICE_MODULES and "restart" not in command:
        return
    for local, is_certain in _after_change(step).passes(variables):
        names: list[str] = []
        for units, service in _RESTART_COMMAND.findall(variables.text(command, local)):
            names += (units or service).split()
        if variables.text(step.argument("state"), local) == "restarted":
            names.append(variables.text(step.argument("name", "service", "unit"), local))
        for name in names:
            yield service_name(name), is_certain
