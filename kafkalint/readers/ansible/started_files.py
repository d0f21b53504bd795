"""Which of the server files on a host its tasks, units and containers start."""

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from posixpath import basename, join, normpath

from kafkalint.core.errors import InputError
from kafkalint.core.regex import regex
from kafkalint.interpreters.commands import SERVER, SERVER_FILES, STORAGE_TOOL
from kafkalint.interpreters.commands.run import Script
from kafkalint.interpreters.jinja.ansible_tasks import (
    CONTAINER_MODULES,
    SERVICE_MODULES,
    Step,
    joined_text,
)
from kafkalint.interpreters.property_files.file import PropertyFile
from kafkalint.readers.ansible.containers import service_mounts, text_mounts
from kafkalint.readers.ansible.host_services import host_plays, run_playbooks
from kafkalint.readers.ansible.hosts import Host, Site
from kafkalint.syntax.text import Text
from kafkalint.syntax.tree_node import Node

_UNRESOLVED = regex(r"[$%{]")
_STARTS_ZOOKEEPER = regex(r"(?i)(?<!--)zookeeper(?!-shell)|zkServer|\Azk\Z|QuorumPeer")
_DEFAULT_FILE = "server.properties"


@dataclass
class _Uses:
    """The arguments that a host gives to Kafka's programs, with the paths of the host."""

    formatted: list[str] = field(default_factory=list)
    started: list[str] = field(default_factory=list)

    def add_script(self, script: Script, volumes: Mapping[str, str]) -> None:
        mounts = {**volumes, **text_mounts(script.text.code)}
        for call in script.calls:
            arguments = (_host_path(argument, mounts) for argument in call.arguments)
            if call.program == STORAGE_TOOL:
                self.formatted += arguments
            elif call.program == SERVER:
                self.started += arguments

    def add_service(self, service: Node) -> None:
        """Record a service of a Compose file."""
        volumes = service_mounts(service)
        command = " ".join(joined_text(service.get(key)) for key in ("entrypoint", "command"))
        own = _Uses()
        own.add_script(Script(Text(service.path, command)), volumes)
        self.formatted += own.formatted
        if own.started:
            self.started += own.started
            return
        # The image chooses the file.
        files = [source for target, source in volumes.items() if basename(target) in SERVER_FILES]
        mounted = files or volumes.values()
        candidates = (path for path in mounted if path.endswith(".properties"))
        self.started += (path for path in candidates if path not in own.formatted)


def files_only_for_formatting(
    site: Site, host: str, files: Sequence[PropertyFile]
) -> list[PropertyFile]:
    """Return the files that a host gives to `kafka-storage`, but does not start.

    No command, unit or Compose service may start such a file, and the node with its ID has
    another configuration: a file that is started, or `server.properties`.
    """
    if len({file.target for file in files}) < 2:
        return []
    uses = _uses(site, host)
    if any(_UNRESOLVED.search(basename(argument)) for argument in uses.started):
        return []

    node_ids = _configured_ids(files, uses)
    formatted = (file for file in files if _is_passed(file, uses.formatted, files))
    unstarted = (file for file in formatted if not _is_passed(file, uses.started, files))
    return [file for file in unstarted if _may_be_among(_node_id(file), node_ids)]


def _configured_ids(files: Sequence[PropertyFile], uses: _Uses) -> set[str]:
    """Return the IDs of the nodes that run on a host."""
    started = [file for file in files if _is_passed(file, uses.started, files)]
    if not started:
        # Packages and images start this file unless they are given another.
        defaults = (file for file in files if basename(file.installed_path) == _DEFAULT_FILE)
        started = [file for file in defaults if not _is_passed(file, uses.formatted, files)]
    return set(map(_node_id, started))


def _may_be_among(node_id: str, node_ids: Collection[str]) -> bool:
    """Return whether one of the IDs is equal to `node_id`, or cannot be compared with it."""
    if not node_id.isdecimal():
        return bool(node_ids)
    return any(other == node_id or not other.isdecimal() for other in node_ids)


def may_start_zookeeper(site: Site, name: str) -> bool:
    """Return whether a command, service, container or unread role of a host names ZooKeeper."""
    installation = run_playbooks(site.separate(), name)
    scripts = (*installation.task_scripts, *installation.scripts.values())
    texts = [script.text.code for script in scripts]
    for lines in installation.files.values():
        texts += (line.value.known_part or "" for line in lines if line.key == "ExecStart")
    texts += (service.word("image") for service in installation.compose_services)
    for step, host in _steps(site, name):
        if step.action in CONTAINER_MODULES:
            texts.append(step.argument("image"))
        if step.action == "missing_role":
            texts.append(step.argument(""))
        if step.action in SERVICE_MODULES and step.argument("state") != "stopped":
            service = step.argument("name", "service", "unit")
            texts += (host.text(service, local) for local, _ in step.passes(host))
    return any(map(_STARTS_ZOOKEEPER.search, texts))


def _steps(site: Site, name: str) -> Iterator[tuple[Step, Host]]:
    separate_site = site.separate()
    for host, plays in host_plays(separate_site, name):
        with suppress(InputError):
            for play in plays:
                yield from ((step, host) for step in host.walk(play, separate_site.hosts(play)))


def _uses(site: Site, name: str) -> _Uses:
    uses = _Uses()
    installation = run_playbooks(site.separate(), name)
    for script in (*installation.task_scripts, *installation.scripts.values()):
        uses.add_script(script, {})
    for lines in installation.files.values():
        for line in lines:
            if line.key == "ExecStart":
                uses.started += (line.value.known_part or "$").split()
    for service in installation.compose_services:
        uses.add_service(service)
    return uses


def _host_path(argument: str, mounts: Mapping[str, str]) -> str:
    path = argument.removeprefix("--config=")
    for target in sorted(mounts, key=len, reverse=True):
        if f"{path}/".startswith(f"{target}/"):
            return normpath(join(mounts[target], path[len(target) + 1 :]))
    return path


def _is_passed(file: PropertyFile, arguments: Iterable[str], files: Iterable[PropertyFile]) -> bool:
    """Return whether an argument is the installed path of a file, or relative to a parent of it.

    A container may see it in another directory, so its name is enough if none of the other `files`
    has that name.
    """
    installed = file.installed_path
    name = basename(installed)
    namesakes = {other.installed_path for other in files if basename(other.installed_path) == name}
    paths = [path for path in arguments if basename(path) == name]
    if len(namesakes) == 1 or any(map(_UNRESOLVED.search, paths)):
        return bool(paths)
    return any(installed == path or installed.endswith(f"/{path}") for path in paths)


def _node_id(file: PropertyFile) -> str:
    return file.text("node.id") or file.text("broker.id")
