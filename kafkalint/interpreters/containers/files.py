"""Files that are mounted into a container, declared inline, or copied by its build."""

import posixpath
import re
from collections.abc import Iterable, Iterator, Sequence
from fnmatch import fnmatchcase
from typing import Protocol

from kafkalint.core.regex import regex
from kafkalint.core.values import Value
from kafkalint.interpreters.containers.command_lines import Start
from kafkalint.interpreters.scripts import SEARCH_PATH
from kafkalint.interpreters.words import UNKNOWN_DIRECTORY, UNKNOWN_PART, is_known
from kafkalint.model import Mount
from kafkalint.syntax import shell
from kafkalint.syntax.properties import Property
from kafkalint.syntax.text import Text

_PATTERN = regex(r"[*?\[]")


class MountedFiles(Protocol):
    """The files that a project mounts, by the `source` of a mount or a path below it."""

    def has(self, source: str) -> bool:
        """Return whether the file exists."""

    def lacks(self, source: str) -> bool:
        """Return whether the file is missing with no sign that it exists only on another host."""

    def text(self, source: str) -> Text | None:
        """Return the file's text, or None if it is missing or binary."""

    def properties(self, source: str) -> list[Property] | None:
        """Parse a properties file; return None if it is missing or invalid."""


class ContainerFiles:
    """The files that one container gets from the project.

    `copies` are (source, target) pairs of a Dockerfile. `directory` is the working directory that
    the deployment states; unless it is an absolute path, the attribute is UNKNOWN_DIRECTORY.
    """

    def __init__(
        self,
        files: MountedFiles,
        mounts: Sequence[Mount],
        copies: Iterable[tuple[str, str]] = (),
        directory: str = "",
    ) -> None:
        """Index the mounts and Dockerfile copies by container path."""
        is_stated = directory.startswith("/") and is_known(directory)
        self.directory = directory if is_stated else UNKNOWN_DIRECTORY
        self._files = files
        self._provided = [
            (mount.target.data, mount.source.data)
            for mount in mounts
            if mount.kind in ("bind", "config", "secret")
            and mount.target.is_known
            and mount.source.is_known
        ]
        self._provided += [(target, source) for source, target in copies]
        self._volumes = [mount.target.data for mount in mounts if mount.target.is_known]

    def locations(self, path: str) -> list[str]:
        """Return the absolute paths that a path of the start command may name.

        Below an unknown directory, such as `$KAFKA_HOME`, these are the project's files that end
        with the rest of the path, or else such paths in any mount.
        """
        tail = known_tail(join(self.directory, path) if is_known(path) else path)
        if tail is None:
            return [join(self.directory, path)]
        copied = [target for target, _ in self._provided]
        paths = [found for target in copied for found in _ending_with(tail, target)]
        paths += [target.rstrip("/") + tail for target in copied]
        present = [found for found in paths if self.has(found)]
        mounted = [found for target in self._volumes for found in _ending_with(tail, target)]
        return list(dict.fromkeys(present or mounted))

    def source(self, path: str) -> str:
        """Return the project path that provides the container's file at `path`, or ""."""
        deepest = 0
        sources = [""]
        for target, source in self._provided:
            directory = target.rstrip("/")
            if directory == path:
                return source
            below = ""
            if len(directory) >= deepest and path.startswith(directory + "/"):
                below = _below(source, path[len(directory) :].lstrip("/"))
            if below:
                sources = [below] if len(directory) > deepest else [*filter(None, sources), below]
                deepest = len(directory)
        if len(sources) == 1:
            return sources[0]
        return next(filter(self._files.has, sources), sources[0])

    def has(self, path: str) -> bool:
        """Return whether the project provides a file at the container path."""
        source = self.source(path)
        return bool(source) and self._files.has(source)

    def lacks(self, path: str) -> bool:
        """Return whether a mount or copy covers `path` but does not contain that file."""
        source = self.source(path)
        return bool(source) and self._files.lacks(source)

    def named(self, name: str) -> list[str]:
        """Return the mount and copy targets that match the regular expression `name`."""
        return [target for target, _ in self._provided if re.search(name, target)]

    def in_directories(self, name: str, rivals: Iterable[str] = ()) -> list[str]:
        """Return the paths of files called `name` in mounted directories without any `rivals`."""
        paths = []
        for target, source in self._provided:
            if not self._files.has(join(source, name)):
                continue
            if not any(self._files.has(join(source, rival)) for rival in rivals):
                paths.append(join(target, name))
        return paths

    def script(self, path: str) -> str | None:
        """Return the text of a script, or None if it is missing or binary.

        A name without a directory is looked up in the default PATH.
        """
        text = self.script_text(path)
        return text.content if text else None

    def script_text(self, path: str) -> Text | None:
        """Return the text of `script` with its location."""
        source = self.source(path) if "/" in path else self._program(path)
        return self._files.text(source) if source else None

    def text(self, path: str) -> Text | None:
        """Return the file at a container path, or None if it is missing or binary."""
        source = self.source(path)
        return self._files.text(source) if source else None

    def properties(self, path: str) -> list[Property] | None:
        """Parse the properties file at a container path; return None if missing or invalid."""
        source = self.source(path)
        return self._files.properties(source) if source else None

    def _program(self, name: str) -> str:
        for target, source in self._provided:
            directory, _, last = target.rstrip("/").rpartition("/")
            if last == name and directory in SEARCH_PATH:
                return source
            if target.rstrip("/") in SEARCH_PATH and source.rpartition("/")[2] == name:
                return source
        return ""


def known_tail(path: str) -> str | None:
    """Return the end of a path after its unknown directory, from the slash; None if it has none."""
    if not path.startswith("/") and is_known(path):  # `..` has removed the working directory.
        return "/" + path
    *unknown_parts, end = UNKNOWN_PART.split(path)
    _, slash, tail = end.partition("/")
    return slash + tail if unknown_parts and slash else None


def _ending_with(tail: str, target: str) -> Iterator[str]:
    """Yield the paths at or below `target` that end with `tail`, and share a name with `target`."""
    target = target.rstrip("/")
    head = tail
    while head.strip("/"):
        if target.endswith(head):
            yield target + tail.removeprefix(head)
        head = posixpath.dirname(head)


def _below(source: str, relative: str) -> str:
    """Resolve `relative` in `source`; return "" if a glob such as `conf/*.sh` excludes it."""
    directory, pattern = posixpath.split(source)
    if not _PATTERN.search(pattern):
        return join(source, relative)
    return join(directory, relative) if fnmatchcase(relative.partition("/")[0], pattern) else ""


def join(directory: str, relative: str) -> str:
    """Join and normalise two paths; an absolute second path replaces the first."""
    return posixpath.normpath(posixpath.join(directory, relative.replace("\\", "/")))


def deleted_directories(start: Start) -> Iterator[Value[str]]:
    """Yield the directories that the start command unconditionally deletes with `rm -r`."""
    script = start.text.or_else("")
    if "rm" not in script:
        return
    for command in shell.commands(script):
        if command.program == "rm" and not command.is_conditional:
            yield from (Value(path, start.text.origins) for path in _removed(command.words[1:]))


def _removed(words: Sequence[str]) -> Iterator[str]:
    options = [word for word in words if word.startswith("-")]
    if any(option == "--recursive" or "r" in option.lower().strip("-") for option in options):
        for word in words:
            if word.startswith("/"):
                directory, name = posixpath.split(word)
                yield directory if name in ("*", "") else word
