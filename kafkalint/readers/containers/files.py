"""Files inside a container: what is mounted, copied by its Dockerfile, or written inline."""

from __future__ import annotations

import posixpath
import re
from collections.abc import Iterable, Iterator, Sequence
from fnmatch import fnmatchcase
from typing import Protocol

from kafkalint.core.regex import regex
from kafkalint.core.values import Value
from kafkalint.model import Mount
from kafkalint.readers.containers.command_lines import Start
from kafkalint.syntax import shell
from kafkalint.syntax.properties import Property
from kafkalint.syntax.text import Text

_PATH = ("/usr/local/sbin", "/usr/local/bin", "/usr/sbin", "/usr/bin", "/sbin", "/bin")
_PATTERN = regex(r"[*?\[]")


class MountedFiles(Protocol):
    """The files that a project mounts, by the `source` of a mount or a path below it."""

    def has(self, source: str) -> bool:
        """Whether there is such a file."""

    def lacks(self, source: str) -> bool:
        """Whether there is none, and nothing suggests that it stays on another machine."""

    def text(self, source: str) -> Text | None:
        """Its text, None where it is not here or no text."""

    def properties(self, source: str) -> list[Property] | None:
        """The entries of a property file, None where it is not here or cannot be read."""


class ContainerFiles:
    """The files that one container gets from the project.

    `copies` are (source, target) pairs of a Dockerfile.
    """

    def __init__(
        self, files: MountedFiles, mounts: Sequence[Mount], copies: Iterable[tuple[str, str]] = ()
    ) -> None:
        self._files = files
        self._placed = [
            (mount.target.data, mount.source.data)
            for mount in mounts
            if mount.kind in ("bind", "config", "secret")
            and mount.target.is_known
            and mount.source.is_known
        ]
        self._placed += [(target, source) for source, target in copies]

    def source(self, path: str) -> str:
        """What the container's file at `path` is a copy of; "" where nothing is placed there."""
        deepest, sources = 0, [""]
        for target, source in self._placed:
            folder = target.rstrip("/")
            if folder == path:
                return source
            below = ""
            if len(folder) >= deepest and path.startswith(folder + "/"):
                below = _below(source, path[len(folder) :].lstrip("/"))
            if below:
                sources = [below] if len(folder) > deepest else [*filter(None, sources), below]
                deepest = len(folder)
        if len(sources) == 1:
            return sources[0]
        return next(filter(self._files.has, sources), sources[0])

    def has(self, path: str) -> bool:
        """Whether there is a file at `path`."""
        source = self.source(path)
        return bool(source) and self._files.has(source)

    def lacks(self, path: str) -> bool:
        """Whether what is placed around `path` has no such file."""
        source = self.source(path)
        return bool(source) and self._files.lacks(source)

    def named(self, name: str) -> list[str]:
        """The single files among what is placed whose paths match the expression `name`."""
        return [target for target, _ in self._placed if re.search(name, target)]

    def in_folders(self, name: str, rivals: Iterable[str] = ()) -> list[str]:
        """Paths of the files called `name` in folders that are placed, but beside no rival."""
        has = self._files.has
        return [
            join(target, name)
            for target, source in self._placed
            if has(join(source, name)) and not any(has(join(source, rival)) for rival in rivals)
        ]

    def script(self, path: str) -> str | None:
        """The text of a script, None where it is not here or no text.

        A name without a folder is looked for where a shell looks for programs.
        """
        source = self.source(path) if "/" in path else self._program(path)
        text = self._files.text(source) if source else None
        return text.content if text else None

    def text(self, path: str) -> Text | None:
        """The file at `path`, None where it is not here or no text."""
        source = self.source(path)
        return self._files.text(source) if source else None

    def properties(self, path: str) -> list[Property] | None:
        """The entries of a property file, None where it is not here or cannot be read."""
        source = self.source(path)
        return self._files.properties(source) if source else None

    def _program(self, name: str) -> str:
        for target, source in self._placed:
            folder, _, last = target.rstrip("/").rpartition("/")
            if last == name and folder in _PATH:
                return source
            if target.rstrip("/") in _PATH and source.rpartition("/")[2] == name:
                return source
        return ""


def _below(source: str, relative: str) -> str:
    """The file `relative` of what `source` names, "" if its pattern (`conf/*.sh`) excludes it."""
    folder, pattern = posixpath.split(source)
    if not _PATTERN.search(pattern):
        return join(source, relative)
    return join(folder, relative) if fnmatchcase(relative.partition("/")[0], pattern) else ""


def join(folder: str, relative: str) -> str:
    """`relative` as seen from `folder`, normalised; absolute paths stay."""
    return posixpath.normpath(posixpath.join(folder, relative.replace("\\", "/")))


def read(start: Start) -> Iterator[Value[str]]:
    """The folders of every `rm -r` that no condition guards, as they are written."""
    script = start.text.or_else("") or ""
    for command in shell.commands(script) if "rm" in script else ():
        if command.program == "rm" and not command.in_block and not command.is_guarded:
            yield from (Value(path, start.text.origins) for path in _removed(command.words[1:]))


def _removed(words: Sequence[str]) -> Iterator[str]:
    options = [word for word in words if word.startswith("-")]
    if any(option == "--recursive" or "r" in option.lower().strip("-") for option in options):
        for word in words:
            if word.startswith("/"):
                folder, name = posixpath.split(word)
                yield folder if name in ("*", "") else word
