"""The container that reads a broker's file, found by a mount's source and the task's `dest`."""

from collections.abc import Sequence
from dataclasses import replace
from posixpath import dirname, normpath

from kafkalint.core.requirement_ids import REQUIREMENT_IDS, RequirementId
from kafkalint.core.values import Value
from kafkalint.interpreters.containers.roles import is_called_kafka
from kafkalint.interpreters.property_files.file import PropertyFile
from kafkalint.model import Node
from kafkalint.model.commands import CommandEffect
from kafkalint.model.facts.storage.data_directories import is_within
from kafkalint.readers.ansible.containers import HostContainer
from kafkalint.readers.compose.kafka_services import task_member
from kafkalint.syntax.placeholders import HIDDEN_COMMAND, split_list
from kafkalint.syntax.properties import Property
from kafkalint.syntax.text import Text
from kafkalint.workspace.access import Workspace


class _InstalledFile:
    """The `MountedFiles` of a container on a host, of which one property file is known."""

    def __init__(self, file: PropertyFile) -> None:
        self.path = normpath(file.installed_path)
        self._file = file

    def has(self, source: str) -> bool:
        return normpath(source) == self.path

    def lacks(self, source: str) -> bool:
        return False  # The host may have any file.

    def text(self, source: str) -> Text | None:
        return None

    def properties(self, source: str) -> list[Property] | None:
        if not self.has(source):
            return None
        entries = []
        for key, value in self._file.settings.items():
            origin = next(iter(value.origins), self._file.anchor)
            entries.append(Property(key, value.or_else(HIDDEN_COMMAND), origin, origin))
        return entries

    def restored(self, settings: dict[str, Value[str]]) -> dict[str, Value[str]]:
        """Return the file's own values for the settings that an image took from it."""
        return {
            entry.key: self._file.settings[entry.key]
            for entry in self.properties(self.path) or ()
            if entry.key in settings and settings[entry.key].origins[:1] == (entry.origin,)
        }


def attach_container(
    file: PropertyFile, containers: Sequence[HostContainer], workspace: Workspace
) -> list[CommandEffect]:
    """Give a file the container that reads it, and return the effects of that container.

    If none is shown to read it, return the effects of those that may.
    """
    installed = _InstalledFile(file)
    doubts = []
    for container in containers:
        targets = container.paths_of(installed.path)
        member = None
        if targets and container.service is not None:
            copies = [(installed.path, target) for target in targets]
            member = task_member(container.service, installed, copies, workspace)
        if member is None:
            if _may_lose_logs(container, file):
                doubts.append(_doubt(container, ("storage",)))
            continue
        if member.node is None or member.node.software != "kafka":
            continue
        if own_settings := installed.restored(member.node.settings):
            file.container_node = _with_settings(member.node, own_settings, container)
            return [command.effect for command in member.commands]
        doubts.append(_doubt(container, REQUIREMENT_IDS))
    return doubts


def _with_settings(node: Node, settings: dict[str, Value[str]], container: HostContainer) -> Node:
    files = (*node.files, *container.variable_files)
    return replace(node, settings=node.settings | settings, files=files)


def _doubt(container: HostContainer, requirements: tuple[RequirementId, ...]) -> CommandEffect:
    return CommandEffect(container.starter, container.origin, breaks=requirements)


def _may_lose_logs(container: HostContainer, file: PropertyFile) -> bool:
    """Return whether an unevaluated container may run a broker without a volume for its logs."""
    path = normpath(file.installed_path)
    sources = container.mounts.values()
    # Agents mount whole directories too, so only the name shows that this is a broker.
    if path not in sources and not (dirname(path) in sources and is_called_kafka(container.name)):
        return False
    directories = split_list(file.text("log.dirs") or file.text("log.dir"))
    return not all(
        any(is_within(directory.strip(), target) for target in container.mounts)
        for directory in directories
    )
