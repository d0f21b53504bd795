"""The containers that tasks start on a host, with the paths of that host that they mount."""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from posixpath import join, normpath

from kafkalint.core.regex import regex
from kafkalint.core.values import Origin
from kafkalint.interpreters.commands.run import Script
from kafkalint.interpreters.jinja.ansible_tasks import Step, elements
from kafkalint.interpreters.jinja.expressions import UNDEFINED
from kafkalint.interpreters.jinja.variables import Locals, Variables
from kafkalint.readers.compose.container_tasks import task_service
from kafkalint.syntax import tree_node
from kafkalint.syntax.placeholders import partition
from kafkalint.syntax.text import Lines
from kafkalint.syntax.tree_node import MappingEntry, Node, Scalar

_MOUNT = regex(r"(?<![^\s:=\"'])([^\s:=\"']++):(/[^\s:\"']*)")
_LONG_MOUNT = regex(r"(?:source|src)=([^\s,\"']++)\S*?,(?:target|destination|dst)=([^\s,\"']++)")
_RUN = regex(r"\b(?:docker|podman) (?:container )?(?:run|create)\s(?:\\\n|.)*+")
_NAME = regex(r"--name[= ][\"']?([\w.-]+)")
_OMITTED = "{{ omit }}"


@dataclass(frozen=True)
class HostContainer:
    """A container on a host.

    Attributes:
        starter: The module or program that starts it.
        name: Its name, or "".
        origin: Its definition.
        mounts: The volume or the path on the host, by the path in the container.
        service: The options of a module as a Compose service; None for other starters.
        variable_files: The files that define the variables in these options.
    """

    starter: str
    name: str
    origin: Origin
    mounts: Mapping[str, str]
    service: MappingEntry | None = None
    variable_files: tuple[str, ...] = ()

    def paths_of(self, host_path: str) -> list[str]:
        """Return the paths at which the container sees a file of the host."""
        return [
            target + host_path.removeprefix(source)
            for target, source in self.mounts.items()
            if f"{host_path}/".startswith(f"{source}/")
        ]


def module_containers(step: Step, variables: Variables) -> Iterator[HostContainer]:
    """Yield the container of each run of a `docker_container` or `podman_container` task."""
    if step.arguments.keys().isdisjoint(("volumes", "volume", "mounts", "mount")):
        return
    for local, _ in step.passes(variables):
        renderer = _Renderer(variables, local)
        service = task_service(renderer.mapping(step.module or step.task, step.arguments))
        if service is not None:
            mounts = service_mounts(service.value)
            files = tuple(renderer.files)
            yield HostContainer(
                step.action, service.key.text, step.task.origin, mounts, service, files
            )


def compose_container(service: MappingEntry, directory: str, origin: Origin) -> HostContainer:
    """Return a service of the Compose file that the task at `origin` installs in `directory`."""
    mounts = service_mounts(service.value)
    absolute = {target: normpath(join(directory, source)) for target, source in mounts.items()}
    return HostContainer("docker compose", service.key.text, origin, absolute)


def command_containers(script: Script) -> Iterator[HostContainer]:
    """Yield the containers that a script or a unit starts with `docker run`."""
    for match in _RUN.finditer(script.text.code):
        command = match[0]
        locate = script.source_origin or Lines(script.text).origin
        origin = locate(*match.span())
        starter = " ".join(command.split()[:2])
        name = _NAME.search(command)
        yield HostContainer(starter, name[1] if name else "", origin, text_mounts(command))


def text_mounts(text: str) -> dict[str, str]:
    """Return the host's path for each path in a container, from the mount options in a text."""
    pairs = (*_MOUNT.findall(text), *_LONG_MOUNT.findall(text))
    return {normpath(target): normpath(source) for source, target in pairs}


def service_mounts(service: Node) -> dict[str, str]:
    """Return the source of each volume of a Compose service, by its path in the container."""
    mounts = {}
    for volume in elements(service.get("volumes")):
        source = volume.word("source")
        target = volume.word("target")
        if isinstance(volume, Scalar):
            source, _, rest = partition(volume.text, ":")
            target, _, _ = partition(rest, ":")
        if source and target:
            mounts[normpath(target)] = normpath(source)
    return mounts


class _Renderer:
    """Replaces the expressions in a task's options. Unresolved ones remain as they are written."""

    def __init__(self, variables: Variables, local: Locals) -> None:
        self.files: dict[str, None] = {}
        self._variables = variables
        self._local = local

    def mapping(self, source: Node, members: Mapping[str, Node]) -> tree_node.Mapping:
        result = tree_node.Mapping(source.path, source.span)
        for name, member in members.items():
            value = self._node(member)
            entry = source.entry(name)
            key = entry.key if entry else Scalar(member.path, member.span, name)
            if not isinstance(value, Scalar) or value.text != _OMITTED:
                result.entries[name] = MappingEntry(key, value)
        return result

    def _node(self, node: Node) -> Node:
        if isinstance(node, tree_node.Mapping):
            return self.mapping(node, {entry.key.text: entry.value for entry in node})
        if isinstance(node, tree_node.Sequence):
            return _sequence(node, [self._node(item) for item in node])
        if not isinstance(node, Scalar) or "{{" not in node.text:
            return node
        resolved = self._variables.evaluate(node.text, self._local)
        if resolved is None:
            return node
        self.files.update(dict.fromkeys(origin.path for origin in resolved.origins))
        return _node_of(resolved.data, node)


def _node_of(data: object, source: Scalar) -> Node:
    """Convert the value of an expression to YAML nodes, which are located at the expression."""
    if isinstance(data, list):
        return _sequence(source, [_node_of(item, source) for item in data])
    if data is UNDEFINED:
        return source
    if not isinstance(data, dict):
        return Scalar(source.path, source.span, "" if data is None else str(data), style="'")
    mapping = tree_node.Mapping(source.path, source.span)
    for name, member in data.items():
        key = Scalar(source.path, source.span, str(name))
        mapping.entries[key.text] = MappingEntry(key, _node_of(member, source))
    return mapping


def _sequence(source: Node, items: list[Node]) -> tree_node.Sequence:
    sequence = tree_node.Sequence(source.path, source.span)
    sequence.items = items
    return sequence
