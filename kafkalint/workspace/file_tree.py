"""The bytes and listings of the files that an audit may read, on disk and in memory."""

import os
import re
from collections.abc import Callable, Mapping, Sequence
from hashlib import sha256

from kafkalint.core import paths as local_paths
from kafkalint.core.notices import Notice
from kafkalint.core.regex import regex
from kafkalint.workspace.boundary import Boundary
from kafkalint.workspace.chart_archives import ChartArchives
from kafkalint.workspace.exclusion import Excluded
from kafkalint.workspace.walk import Walk

_ADDRESS_OF_MODULE = regex(rb'"Source"\s*:\s*"(?:[^"\\]|\\.)*+"')
"""A module URL in the manifest of `terraform init`; it may contain credentials."""
_WORD = regex(r"[\w.-]+")
_IMPLIED_WORDS = frozenset(
    {"git", "https", "ssh", "registry.terraform.io", "registry.opentofu.org"}
)
"""What Terraform adds to a source when it writes the manifest of the fetched modules."""


def module_source_hash(source: str) -> str:
    """Return what stands for a source in `modules.json`, since an address can hold credentials."""
    words = _WORD.findall(source.rpartition("@")[2])
    names = [word.removesuffix(".git") for word in words if word not in _IMPLIED_WORDS]
    return sha256(" ".join(names).encode(errors="replace")).hexdigest()


def _hashed_source(member: re.Match[bytes]) -> bytes:
    source = member[0].partition(b":")[2].replace(b"\\u0026", b"&").decode(errors="replace")
    return f'"Source":"{module_source_hash(source)}"'.encode()


class FileTree:
    """The disk within a boundary, overlaid with in-memory files and the members of chart archives.

    All paths are report paths.

    Args:
        boundary: The files on disk that may be read.
        contents: The in-memory files, such as standard input.
        report: Receives a notice for each archive that exceeds a limit.
    """

    def __init__(
        self, boundary: Boundary, contents: Mapping[str, bytes], report: Callable[[Notice], None]
    ) -> None:
        self._boundary = boundary
        self._contents = contents
        self._archives = ChartArchives(boundary.referenced_content, report)

    def is_in_memory(self, path: str) -> bool:
        """Return whether a file is one of the in-memory files or a member of an archive."""
        return path in self._contents or path in self._archives.around(path)

    def content(self, path: str) -> bytes:
        """Read a file that the user selected. Raises the errors of `disk.content`."""
        content = self._contents.get(path)
        return self._boundary.content(path) if content is None else content

    def referenced_content(self, path: str) -> bytes:
        """Read a file that another file refers to. Raises the errors of `disk.content`."""
        content = self._contents.get(path, self._archives.around(path).get(path))
        if content is None:
            content = self._boundary.referenced_content(path)
        if os.path.basename(path) == "modules.json":
            return _ADDRESS_OF_MODULE.sub(_hashed_source, content)
        return content

    def files_in(self, directory: str) -> tuple[str, ...]:
        """Return the sorted paths of the files directly in a directory."""
        parent = "" if directory == "." else directory
        in_memory = (*self._contents, *self._archives.around(directory))
        paths = {path for path in in_memory if local_paths.parent(path) == parent}
        paths.update(self._boundary.files_in(directory))
        return tuple(sorted(paths))

    def archive_members_below(self, directory: str) -> Sequence[str] | None:
        """Return the sorted paths below a directory of an archive; None for other directories."""
        members = self._archives.around(directory)
        if not members:
            return None
        return sorted(path for path in members if path.startswith(f"{directory}/"))

    def files_below(self, directory: str) -> tuple[Sequence[str], Sequence[str]]:
        """Return the files on disk that may be configuration or charts, and the source code."""
        walk = Walk(directory, Excluded(), self._boundary, gitignore=False)
        paths = [step.path for step in walk]
        # An ignored archive is a download, which another checkout of this revision lacks.
        paths += [path for path in walk.packed_charts if not self._boundary.tracked.ignores(path)]
        return paths, [*walk.programs, *walk.skipped]
