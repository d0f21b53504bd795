"""Cached file access for readers.

All paths are report paths: relative to the working directory with "/", or absolute outside it.
Only regular files of limited size are read, because the paths come from untrusted files.
"""

from __future__ import annotations

import os
from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from typing import Any, NamedTuple, Protocol

from kafkalint.core import paths as local_paths
from kafkalint.core.errors import InputError, SyntaxProblem
from kafkalint.core.notices import Notice
from kafkalint.core.regex import regex
from kafkalint.syntax.text import Text, byte_order_mark, decode
from kafkalint.workspace import disk
from kafkalint.workspace.boundary import Boundary
from kafkalint.workspace.chart_archives import ChartArchives
from kafkalint.workspace.exclusion import Excluded
from kafkalint.workspace.tracked_files import TrackedFiles
from kafkalint.workspace.walk import Walk

_ADDRESS_OF_MODULE = regex(rb'"Source"\s*:\s*"(?:[^"\\]|\\.)*+"')
"""A module URL in the manifest of `terraform init`; it may contain credentials."""
_VALUES_FILE = regex(r"\.(?:env(?:\.[\w-]+)?|tfvars(?:\.json)?|ya?ml|toml|properties)\Z")
"""Files that supply values to other files."""
_VARIABLE = regex(r"""(?ms)^\s{0,8}"?([\w-]+)"?\s*[:=]\s*(.*?)(?=^\s{0,8}"?[\w-]+"?\s*[:=]|\Z)""")
"""The name and the whole value of a variable in a .tfvars file."""
_QUOTED = regex(r'"((?:[^"\\\n]|\\.)++)"?')
# Our choice: redacting words of fewer than five characters would garble unrelated text.
_WORD = regex(r"""[^\s"'\\/:=,;@?&\[\]{}]{5,}""")


def report_path(path: str) -> str:
    """Normalize `path` for reports: relative to the working directory, with "/"."""
    path = local_paths.normalize(path)
    if not local_paths.is_absolute(path):
        return path
    here = local_paths.working_directory()
    if local_paths.absolute(path) == here:
        return "."
    prefix = local_paths.as_prefix(here)
    if not path.startswith(here):  # it may lead here through a link: /tmp is one on macOS
        real = local_paths.join(disk.real_path(local_paths.parent(path)), os.path.basename(path))
        path = real if real.startswith(prefix) else path
    return path.removeprefix(prefix)


class ChartCoverage(Protocol):
    """The parts of a Helm chart that could be rendered."""

    @property
    def directory(self) -> str:
        """The chart's directory."""

    def has(self, directory: str) -> bool:
        """Return whether all templates of the chart or subchart in `directory` were rendered."""


class DeclaredInputs(NamedTuple):
    """Entry points that are deployed with exactly these inputs, so that readers guess no others."""

    paths: tuple[str, ...] = ()
    var_files: tuple[str, ...] = ()
    variables: Mapping[str, Any] = {}


class Files:
    """The `Workspace` of one audit: the disk, overlaid with `contents` such as standard input.

    `mask` takes a variable's name and value and returns the value that readers may see.
    """

    def __init__(
        self,
        variables: Mapping[str, str] | None = None,
        contents: Mapping[str, bytes] | None = None,
        var_files: Sequence[str] = (),
        boundary: Boundary | None = None,
        mask: Callable[[str, str], str] = lambda name, value: value,
    ) -> None:
        self._boundary = boundary or Boundary(files=var_files)
        self._var_files = tuple(var_files)
        self._raw_variables = variables or {}
        self._variables = {name: mask(name, text) for name, text in (variables or {}).items()}
        self._contents = {report_path(path): content for path, content in (contents or {}).items()}
        self.concealed: set[str] = set()
        self.sensitive_variables: set[str] = set()
        self.declared = DeclaredInputs()
        self._absorbed: list[Files] = []
        self.left_out: set[Notice] = set()
        self.beside: frozenset[str] = frozenset()  # claimed files that the user did not name
        self.named_files: frozenset[str] = frozenset()  # if there are any, context may be missing
        self.is_private = False  # the files being read may contain secrets of the CI job
        self.charts: list[ChartCoverage] = []
        self._texts: dict[str, Text | InputError | None] = {}
        self._directories: dict[str, tuple[str, ...]] = {}
        self._archives = ChartArchives(self._boundary.referenced_content, self.left_out.add)

    def absorb(self, other: Files) -> None:
        """Add the files and secrets of another unit's workspace, for their common report."""
        self._absorbed.append(other)
        self.concealed |= other.concealed
        self.sensitive_variables |= other.sensitive_variables
        for path, text in other._texts.items():
            if not isinstance(self._texts.get(path), Text):
                self._texts[path] = text

    def take(self, path: str, content: bytes) -> Text:
        """Decode and cache a file that was already read. Raises UnreadableError."""
        text = self._texts.get(path)
        if text is None:
            text = self._texts[path] = _decode(path, content)
        if isinstance(text, InputError):
            raise text
        return text

    def read(self, path: str) -> Text | None:
        """Return a file's text, or None if it does not exist. Raises InputError."""
        path = report_path(path)
        if self.is_private:
            self._boundary.refuse_changed(path)
        if path not in self._texts:
            self._texts[path] = self._load(path)
        elif self._texts[path] is not None and not self._is_in_memory(path):
            self._boundary.refuse_private(path)  # cached for its own audit, not for references
        text = self._texts[path]
        if isinstance(text, InputError):
            if _VALUES_FILE.search(path):
                self.leave_out(path, text)
            raise text
        return text

    def leave_out(self, path: str, problem: InputError) -> None:
        """Record that a values file is unreadable. Syntax errors count only in pull requests."""
        is_declared = path in self.declared.var_files and not path.endswith(".env")
        if self._boundary.base or is_declared or not isinstance(problem, SyntaxProblem):
            self.left_out.add(Notice("unreadable", path, problem.line, problem.text))

    def list(self, directory: str) -> Sequence[str]:
        """Return the sorted paths of the files directly in a directory."""
        if directory in self._directories:  # normalizing an absolute path asks the file system
            return self._directories[directory]
        directory = report_path(directory or ".")
        if directory not in self._directories:
            self._directories[directory] = self._scan(directory)
        return self._directories[directory]

    def directories(self, directory: str) -> Sequence[str]:
        """Return the sorted paths of a directory's subdirectories."""
        return self._boundary.files_in(report_path(directory or "."), or_directories=True)

    def below(self, directory: str) -> Sequence[str]:
        """Return the paths of possible configuration files and chart archives below a directory."""
        directory = report_path(directory or ".")
        if members := self._archives.around(directory):
            return sorted(path for path in members if path.startswith(f"{directory}/"))
        walk = Walk(directory, Excluded(), self._boundary, gitignore=False)
        paths = [step.path for step in walk]
        # An ignored archive is a download, which another checkout of this revision lacks.
        paths += [path for path in walk.packed_charts if not self.is_ignored(path)]
        return [path for path in paths if not self.is_hidden(path)]

    def enclosing_chart(self, path: str) -> str | None:
        """Return the directory of the outermost Helm chart that contains a file, or None."""
        directory = local_paths.parent(path)
        chart = None
        while True:
            if local_paths.join(directory, "Chart.yaml") in self.list(directory):
                chart = directory
            elif chart is not None and os.path.basename(directory) != "charts":
                return chart
            if directory == local_paths.parent(directory):
                return chart
            directory = local_paths.parent(directory)

    def refusal(self, path: str) -> str:
        """Return why `path` may not be read, or "", and record a refusal for the report."""
        return self._boundary.refusal(report_path(path or "."))

    def is_hidden(self, path: str) -> bool:
        """Return whether the existence of an untracked file must be hidden from other files."""
        return path not in self._texts and self._boundary.is_hidden(path)

    def trust_group(self, path: str) -> str:
        """Return the file's `Boundary.trust_group`; standard input is in the default group."""
        return "" if self._is_in_memory(path) else self._boundary.trust_group(path)

    @property
    def tracked(self) -> TrackedFiles:
        """The cache of Git's answers."""
        return self._boundary.tracked

    def repository(self, path: str) -> str:
        """Return the root of a file's repository, or else the working directory."""
        return disk.repository(local_paths.parent(path) or ".") or local_paths.working_directory()

    def is_ignored(self, path: str) -> bool:
        """Return whether Git ignores `path`."""
        return self.tracked.ignores(path)

    def is_in_repository(self, path: str) -> bool:
        """Return whether every checkout has a file: it is neither outside nor ignored by Git."""
        root = self.repository(".")
        boundaries = (files._boundary for files in (self, *self._absorbed))
        is_inside = local_paths.is_within(path, root) or any(
            boundary.surrounds(path) for boundary in boundaries
        )
        return is_inside and not self.is_ignored(path)

    def rendered(self) -> Sequence[str]:
        """Return the directories of the fully rendered top-level Helm charts."""
        return [chart.directory for chart in self.charts if chart.has(chart.directory)]

    def variables(self) -> dict[str, str]:
        """Return the variables that the user supplied, with secrets masked."""
        return self._variables

    def supplied_texts(self, only_private: bool = False) -> dict[str, str]:
        """Map the values of supplied variables to the placeholders that replace them in reports.

        `only_private` omits unmodified tracked files, which anyone can read.
        """
        variables = [
            (name, text)
            for files in (self, *self._absorbed)
            for name, text in files._raw_variables.items()
            if name not in files.declared.variables or files._variables[name] != text
        ]
        for path in self._var_files:
            with suppress(InputError):
                text = self.var_file(path)
                if text and (not only_private or self.is_withheld(path)):
                    variables += _VARIABLE.findall(text.content)
        return {
            text: f"‹{name}›"
            for name, value in variables
            for text in (value, *_QUOTED.findall(value))
        }

    def supplied_pieces(self) -> dict[str, str]:
        """Map the words in private variable values to the placeholders that replace them.

        An untrusted file can have a value split up as a path, a mount or a listener. Words that
        also occur in other files or their paths are public and are omitted.
        """
        supplied = self.supplied_texts(only_private=True)
        var_files = {report_path(path) for path in self._var_files}
        texts = (file for file in self._texts.values() if isinstance(file, Text))
        known = [
            f"{file.path}\n{file.content}".lower() for file in texts if file.path not in var_files
        ]
        return {
            written: name
            for text, name in supplied.items()
            for word in _WORD.findall(text)
            if not any(word.lower() in content for content in known)
            for written in (word, word.lower(), word.upper())
        }

    def is_withheld(self, var_file: str) -> bool:
        """Return whether a variable file is private to the CI job of a pull request."""
        return bool(self._boundary.trust_group(var_file))

    def var_files(self) -> Sequence[str]:
        """Return the paths of the supplied Terraform variable files."""
        return self._var_files

    def var_file(self, path: str) -> Text | None:
        """Return the text of a supplied variable file, or None if it does not exist."""
        try:
            return self.take(report_path(path), self.source(report_path(path)))
        except (FileNotFoundError, NotADirectoryError):
            return None

    def source(self, path: str) -> bytes:
        """Return a file's bytes, bypassing the cache. Raises the errors of `disk.content`."""
        for other in self._absorbed:
            if other.content(path) is not None:
                return other.source(path)
        content = self._contents.get(path)
        return self._boundary.content(path) if content is None else content

    def content(self, path: str) -> str | None:
        """Return the text of a file that this audit has read, or None."""
        text = self._texts.get(path)
        return text.content if isinstance(text, Text) else None

    def contents(self) -> Sequence[str]:
        """Return the texts of all files that this audit has read."""
        return [text.content for text in self._texts.values() if isinstance(text, Text)]

    def used_paths(self) -> frozenset[str]:
        """Return the files within the boundary that this audit has read or tried to read."""
        return frozenset(
            path
            for path, text in self._texts.items()
            if isinstance(text, Text) or (text and not self._boundary.objection(path))
        )

    def hashes(self) -> dict[str, int]:
        """Return a hash of each loaded file, for comparisons within this process."""
        return {path: hash(text) for path in self._texts if (text := self.content(path))}

    def _is_in_memory(self, path: str) -> bool:
        return path in self._contents or path in self._archives.around(path)

    def _load(self, path: str) -> Text | InputError | None:
        try:
            content = self._contents.get(path, self._archives.around(path).get(path))
            if content is None:
                content = self._boundary.referenced_content(path)
            if os.path.basename(path) == "modules.json":
                content = _ADDRESS_OF_MODULE.sub(b'"Source":""', content)
            return _decode(path, content)
        except (FileNotFoundError, NotADirectoryError):
            return None
        except InputError as error:
            return error

    def _scan(self, directory: str) -> tuple[str, ...]:
        inside = "" if directory == "." else directory
        in_memory = (*self._contents, *self._archives.around(directory))
        here = {path for path in in_memory if local_paths.parent(path) == inside}
        paths = here.union(self._boundary.files_in(directory))
        return tuple(sorted(paths))


def as_utf8(content: bytes) -> bytes:
    """Convert content with a byte order mark to plain UTF-8; leave other content unchanged."""
    mark, _ = byte_order_mark(content)
    if not mark:
        return content
    try:
        return decode("", content, limit=len(content)).content.encode()
    except InputError:
        return content


def decode_file(path: str, content: bytes) -> Text:
    """Decode a file within its size limit. Raises the errors of `syntax.text.decode`."""
    return decode(path, content, disk.size_limit(content))


def _decode(path: str, content: bytes) -> Text | InputError:
    try:
        return decode_file(path, content)
    except InputError as problem:
        return problem
