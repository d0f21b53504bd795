"""Files that are mounted into a container, declared inline, or copied by its build or command."""

from __future__ import annotations

import posixpath
import re
from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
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

_COPY = regex(
    r"\b(?:cp|cat|sed|envsubst)\s.*?(?<![\w./*-])([\w./*-]+)[\"']?\s+(?:>\s*)?[\"']?"
    r"([\w./-]+)[\"']?\s*\Z"
)
_EDIT = regex(r"(?s)\bsed\s.*")
_SUBSTITUTION = regex(r"(?<![\w])s([/|#,%])((?:(?!\1)[^\n])+)\1((?:(?!\1)[^\n])*)\1")
_LITERAL = regex(r"[\w@{}%<>:=.,/ -]+\Z")
_LITERAL_PREFIX = regex(r"\^?(?P<text>(?:[\w@%:/ -]|\\[.=/-]){4,})")
"""The literal prefix of a sed pattern."""
_SED_SCRIPT_FILE = regex(r"\bsed\s+(?:-\w+\s+)*-f\s")
_ASSIGNED = regex(r"(?<![\w.-])([a-z]+(?:\.[a-z0-9]+)+)=")
_APPENDED = regex(r"(?:>>|\btee\s+-a)\s*[\"']?([\w./${}-]+)")
_LINKED = regex(r"\bln\s+-\w+\s+([\w./-]+)\s+([\w./-]+)")
_MOVED = regex(r"\bmv\s+([\w./-]+)\s+([\w./-]+)")
_PLACEHOLDER = "${filled in when the container starts}"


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

    `copies` are (source, target) pairs of a Dockerfile.
    """

    def __init__(
        self, files: MountedFiles, mounts: Sequence[Mount], copies: Iterable[tuple[str, str]] = ()
    ) -> None:
        """Index the mounts and Dockerfile copies by container path."""
        self._files = files
        self._provided = [
            (mount.target.data, mount.source.data)
            for mount in mounts
            if mount.kind in ("bind", "config", "secret")
            and mount.target.is_known
            and mount.source.is_known
        ]
        self._provided += [(target, source) for source, target in copies]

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
            if last == name and directory in _PATH:
                return source
            if target.rstrip("/") in _PATH and source.rpartition("/")[2] == name:
                return source
        return ""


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


def with_moves_applied(script: str) -> str:
    """Return the script with the path of every moved file replaced by its destination."""
    for before, after in _MOVED.findall(script):
        script = script.replace(before, after)
    return script


def created_links(script: str) -> list[tuple[str, str]]:
    """Return the (target, link name) pairs of a script's `ln` commands."""
    return _LINKED.findall(script)


def copied_file(script: str, target: str, text_at: Callable[[str], Text | None]) -> Text | None:
    """Return the file that a script copies to `target`, with its sed substitutions applied.

    Return None if the source is missing or an edit cannot be evaluated.
    """
    directory, name = posixpath.split(target)
    for source, destination in _copies(script):
        if destination.rstrip("/") == directory and posixpath.basename(source) != name:
            source = posixpath.join(source.rstrip("*"), name)
        elif destination != target and destination.rstrip("/") != directory:
            continue
        text = text_at(source)
        if text is not None:
            return _edited(text, script)
    return None


def is_appended_to(script: str, target: str) -> bool:
    """Return whether a script may append lines to the file at `target`."""
    name = posixpath.basename(target)
    return any("$" in path or path.endswith(name) for path in _APPENDED.findall(script))


def copy_targets(script: str, present: Collection[str]) -> Iterator[str]:
    """Yield the destination paths of a script's copies, expanding `*` against `present`."""
    for source, destination in _copies(script):
        directory, name = posixpath.split(source)
        if name == "*":
            names = [path for path in present if posixpath.dirname(path) == directory]
            yield from (posixpath.join(destination, posixpath.basename(path)) for path in names)
            continue
        is_directory = destination.endswith("/") or "." not in posixpath.basename(destination)
        if is_directory and name != posixpath.basename(destination):
            yield posixpath.join(destination, name)
        else:
            yield destination


def _search_commands(pattern: re.Pattern[str], script: str) -> Iterator[re.Match[str]]:
    return filter(None, (pattern.search(command.text) for command in shell.commands(script)))


def _copies(script: str) -> list[tuple[str, str]]:
    return [(match[1], match[2]) for match in _search_commands(_COPY, script)]


def _edited(text: Text, script: str) -> Text | None:
    """Apply a script's sed commands; return None if one cannot be evaluated."""
    content = text.content
    for edit in _search_commands(_EDIT, script):
        if _SED_SCRIPT_FILE.match(edit[0]):
            # A generated sed program may change any key in the script.
            keys = dict.fromkeys(_ASSIGNED.findall(script))
            content = "\n".join([content, *(f"{key}={_PLACEHOLDER}" for key in keys)])
            continue
        substitutions = _SUBSTITUTION.findall(edit[0])
        if not substitutions:
            return None
        for _, pattern, replacement in substitutions:
            if _LITERAL.match(pattern):
                is_computed = re.search(r"[$`&\\]", replacement)
                content = content.replace(pattern, _PLACEHOLDER if is_computed else replacement)
            elif prefix := _LITERAL_PREFIX.match(pattern):
                content = _with_unknown_values(content, prefix["text"].replace("\\", ""))
            else:
                return None
    return text._replace(content=content)


def _with_unknown_values(content: str, text: str) -> str:
    """Replace the value with a placeholder in every settings line that contains `text`."""
    lines = content.splitlines(keepends=True)
    for index, line in enumerate(lines):
        key, equals, _ = line.partition("=")
        if equals and text in line:
            lines[index] = f"{key}={_PLACEHOLDER}\n"
    return "".join(lines)
