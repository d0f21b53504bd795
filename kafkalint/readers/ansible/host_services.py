"""The units, archives and restarts of brokers, from the plays that run on their hosts."""

from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress
from dataclasses import replace
from functools import cache
from posixpath import basename, dirname, join

from kafkalint.core.errors import InputError
from kafkalint.core.hosts import is_loopback
from kafkalint.core.regex import regex
from kafkalint.core.values import Value, all_origins
from kafkalint.interpreters.commands import is_illustration
from kafkalint.interpreters.jinja.ansible_projects import Play, Projects
from kafkalint.interpreters.jinja.ansible_tasks import (
    COMMANDS,
    SOURCE_DIRECTORIES,
    Step,
    Tasks,
    words,
)
from kafkalint.interpreters.jinja.role_variables import RoleVariables
from kafkalint.interpreters.jinja.variables import Variables
from kafkalint.interpreters.property_files.file import PropertyFile
from kafkalint.interpreters.server_files.file_grouping import Member
from kafkalint.interpreters.server_files.host_files import ROLE, HostFiles
from kafkalint.interpreters.systemd import memory_file_systems, unit_of
from kafkalint.model import RelatedService
from kafkalint.model.commands import CommandEffect
from kafkalint.model.host_setup import HostSetup, Task
from kafkalint.readers.ansible.hosts import Host, Site
from kafkalint.readers.ansible.installation import Installation, source_paths
from kafkalint.readers.ansible.playbooks import has_playbook_nearby
from kafkalint.readers.ansible.task_definitions import server_tasks
from kafkalint.syntax.tree_node import Node
from kafkalint.workspace.access import Workspace

_SOURCE_DIRECTORY = regex(r"(?:^|/)(?:files|templates)/")
_STARTS_ON_HOST = regex(r"(?!.*\b(?:docker|podman)\s).*kafka-server-start")
_MAY_BE_ONE_HOST = regex(r"\{\{|\[-?\d+\]")


def attach_inventory_services(
    site: Site, servers: Sequence[tuple[str, PropertyFile]], host_files: HostFiles
) -> list[RelatedService]:
    """Give the file on each host its service files, and return the relevant plays and tasks."""
    separate_site = site.separate()
    services: list[RelatedService] = []
    restarts: dict[str, list[Node]] = {}
    for host, file in servers:
        installation = run_playbooks(separate_site, host)
        services += _attach(file, installation, host_files)
        for lines in installation.files.values():
            for origin in all_origins(line.value for line in lines):
                if origin.path in separate_site.files:
                    site.files[origin.path] = None
        if _is_broker(file):
            restarts[host] = installation.parallel_restarts(file)
    if len(restarts) > 1:
        services += _play_services(_common_plays(restarts.values()))
    return _distinct(services)


def mount_effects(site: Site, hosts: Iterable[str]) -> Iterator[CommandEffect]:
    """Yield the memory file systems on hosts whose other tasks, like cp-ansible's, are modelled."""
    plays = [play for playbook in site.project.playbooks for play in playbook]
    steps = (step for play in plays for step in play.steps)
    if any(step.action == "mount" or ".mount" in step.argument("dest") for step in steps):
        separate_site = site.separate()
        for host in hosts:
            installation = run_playbooks(separate_site, host)
            yield from installation.effects
            yield from memory_file_systems(installation.files, unit_of(installation.files, ""))


def _common_plays(plays_by_host: Iterable[list[Node]]) -> list[Node]:
    common, *others = plays_by_host
    for plays in others:
        common = [play for play in common if play in plays]
    return common


def host_plays(site: Site, name: str) -> Iterator[tuple[Host, Sequence[Play]]]:
    """Yield each playbook with a new state of the host; first those that write server files."""
    playbooks = [playbook for playbook in site.project.playbooks if playbook]
    playbooks.sort(key=lambda playbook: not any(play.may_write_servers for play in playbook))
    for playbook in playbooks:
        with suppress(InputError):
            yield Host(site, name, dirname(playbook[0].node.path)), playbook


def run_playbooks(site: Site, name: str) -> Installation:
    """Return the effects of all playbooks on a host."""
    installation = Installation(site.project.tasks)
    for host, playbook in host_plays(site, name):
        with suppress(InputError):
            for play in playbook:
                steps = host.walk(play, site.hosts(play))
                installation.run(play.node, ((step, host) for step in steps))
                if is_loopback(play.pattern) and not is_loopback(name):
                    _run_local_play(site, play, name, installation)
    return installation


def _run_local_play(site: Site, play: Play, broker: str, installation: Installation) -> None:
    """Record the commands of a play on the control node; certain if they name the broker."""
    if not any(step.action in COMMANDS for step in play.steps):
        return
    host = Host(site, play.pattern, dirname(play.node.path))
    local = Installation(site.project.tasks)
    local.run(play.node, ((step, host) for step in host.walk(play, [play.pattern])))
    for script in local.task_scripts:
        is_certain = script.is_certain and f"{broker}:" in script.text.code
        installation.task_scripts.append(replace(script, is_certain=is_certain))


class RoleServices:
    """The tasks around broker files that no inventory applies."""

    def __init__(self, workspace: Workspace, host_files: HostFiles) -> None:
        self._workspace = workspace
        self._host_files = host_files
        self._projects = Projects(workspace)
        self._variables = cache(self._role_variables)

    def attach(self, members: Iterable[Member]) -> list[RelatedService]:
        """Give each installed file its service files, and return the relevant plays and tasks."""
        services: list[RelatedService] = []
        single_restarts: list[list[Node]] = []
        for member in members:
            file = member.file
            installation = None
            with suppress(InputError):
                installation = self._installation(file)
            if installation is None:
                continue
            services += _attach(file, installation, self._host_files)
            file.is_loose = not _is_in_project(file)
            if file.is_loose and not unit_of(installation.files, file.installed_path).lines:
                file.service_files = None  # The play may only update what is set up elsewhere.
            if not _is_broker(file):
                continue
            if member.id:  # A literal ID fits only one host.
                single_restarts.append(installation.parallel_restarts(file))
            else:
                services += _play_services(installation.parallel_restarts(file))
        if len(single_restarts) > 1:
            services += _play_services(_common_plays(single_restarts))
        return _distinct(services)

    def _installation(self, file: PropertyFile) -> Installation | None:
        """Run the plays for the hosts that get a file, or else its role; None if neither has it."""
        if not _is_in_project(file) and not has_playbook_nearby(file.path, self._workspace):
            return None
        source_directory = _SOURCE_DIRECTORY.search(file.path)
        project = self._projects.around(file.path)
        tasks = project.tasks
        installation = Installation(tasks)
        plays = [play for playbook in project.playbooks for play in playbook]
        patterns = {play.pattern for play in plays if self._locate(file, tasks, play.steps)}
        for play in plays:
            if play.pattern in patterns:
                installation.run(play.node, self._with_variables(_steps(play)))
        role = file.path[: source_directory.start()] if source_directory else ""
        if patterns:
            applying = [play for play in plays if play.pattern in patterns]
            file.service_files = installation.files
            file.tasks = tuple(self._tasks_of_plays(file, applying))
            return installation
        steps = [*tasks.of_role(role)] if source_directory else []
        if not self._locate(file, tasks, steps):
            return None
        installation.run(None, self._with_variables(steps))
        file.service_files = installation.files
        file.tasks = tuple(self._tasks_of_role(file, tasks.with_whole_tasks(), role))
        return installation

    def _tasks_of_plays(self, file: PropertyFile, plays: Iterable[Play]) -> Iterator[Task]:
        for play in plays:
            with suppress(InputError):
                handlers = play.whole.handlers
                steps = self._with_variables((*play.whole.steps, *handlers))
                yield from server_tasks(file, steps, handlers, writes_server=True)

    def _tasks_of_role(self, file: PropertyFile, tasks: Tasks, role: str) -> Iterator[Task]:
        with suppress(InputError):
            handlers = [*tasks.handlers_of_role(role)]
            steps = self._with_variables((*tasks.of_role(role), *handlers))
            yield from server_tasks(file, steps, handlers, writes_server=True)

    def _locate(self, file: PropertyFile, tasks: Tasks, steps: Iterable[Step]) -> bool:
        """Record the destination and handlers of a file, and return whether a step installs it."""
        installing = (step for step in steps if step.action in SOURCE_DIRECTORIES)
        for step, variables in self._with_variables(installing):
            for local, is_certain in step.passes(variables):
                if file.path in source_paths(tasks, step, variables, local):
                    file.is_conditional = not is_certain
                    file.target = variables.text(step.argument("dest"), local)
                    file.notifies = tuple(map(variables.text, step.notifies))
                    return True
        return False

    def _with_variables(self, steps: Iterable[Step]) -> Iterator[tuple[Step, Variables]]:
        for step in steps:
            yield step, self._variables(step.directories[0])

    def _role_variables(self, role: str) -> Variables:
        variables = RoleVariables(join(role, "templates/*.j2"), self._workspace)
        variables.run_tasks()
        return variables


def _steps(play: Play) -> list[Step]:
    steps = [*play.steps, *play.handlers]
    if is_loopback(play.pattern) or _MAY_BE_ONE_HOST.search(play.pattern):
        return [replace(step, is_parallel=False) for step in steps]
    return steps


def _is_in_project(file: PropertyFile) -> bool:
    """Return whether a file has the path of a template, or of the files of a role or playbook."""
    return file.path.endswith(".j2") or _SOURCE_DIRECTORY.search(file.path) is not None


def _is_broker(file: PropertyFile) -> bool:
    return file.text("process.roles") != "controller"


def _attach(
    file: PropertyFile, installation: Installation, host_files: HostFiles
) -> list[RelatedService]:
    """Give a file its service files, and return the task that installs Kafka's default logging."""
    file.service_files = installation.files
    file.task_files = tuple(installation.task_files)
    file.task_scripts = tuple(
        script
        for script in installation.task_scripts
        if not is_illustration(script.text.path, file.path)
    )
    effects = (*installation.effects, *_attach_container(file, installation, host_files))
    file.task_effects = tuple(
        effect for effect in effects if not is_illustration(effect.origin.path, file.path)
    )
    file.skipped_commands = tuple(installation.skipped_commands)
    file.installed_scripts = installation.scripts
    file.installed_releases = frozenset(installation.releases)
    if start := installation.start_without_enabling(file):
        file.starts_at_boot = Value(False, (start,))
    if installation.archive is None or host_files.may_limit_logs(file):
        return []
    return [_service(HostSetup(default_log4j=installation.archive))]


def _attach_container(
    file: PropertyFile, installation: Installation, host_files: HostFiles
) -> list[CommandEffect]:
    """Give a file the container that reads it, unless a unit starts Kafka on the host itself."""
    containers = [
        container
        for container in installation.containers()
        if not is_illustration(container.origin.path, file.path)
    ]
    if not containers or _STARTS_ON_HOST.match(
        host_files.unit(file).setting("ExecStart").or_else("")
    ):
        return []
    from kafkalint.readers.ansible import mounted_files  # It imports the Compose reader.

    return mounted_files.attach_container(file, containers, installation.workspace)


def _play_services(plays: Iterable[Node]) -> list[RelatedService]:
    by_playbook: dict[str, list[Value[str]]] = {}
    for play in dict.fromkeys(plays):
        if entry := play.entry("hosts"):
            hosts = Value(",".join(words(entry.value)), (entry.origin,))
            by_playbook.setdefault(play.path, []).append(hosts)
    return [_service(HostSetup(parallel_hosts=tuple(hosts))) for hosts in by_playbook.values()]


def _service(setup: HostSetup) -> RelatedService:
    anchor = setup.origins[0]
    return RelatedService(basename(anchor.path), anchor, role=ROLE, host_setup=setup)


def _distinct(services: Iterable[RelatedService]) -> list[RelatedService]:
    return [*{service.anchor: service for service in services}.values()]
