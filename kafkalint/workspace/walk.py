"""Traversal of a directory tree that skips files that cannot describe a deployment.

Each directory is entered once, and linked directories last, so that links cannot cause cycles.
"""

from collections.abc import Callable, Iterator
from typing import NamedTuple

from kafkalint.workspace import disk, exclusion
from kafkalint.workspace.boundary import Boundary
from kafkalint.workspace.exclusion import Excluded

type Purpose = Callable[[str], str]
"""Returns the environment of a path, or ""."""

EXCLUDED = "matches a pattern of --exclude, or of `exclude` in the configuration"
IGNORED = "ignored by Git (--no-gitignore includes it)"


def no_purpose(path: str) -> str:
    """Assign no environment to any path."""
    return ""


class Step(NamedTuple):
    """A file found by a walk."""

    path: str
    through_link: bool


class Walk:
    """An iterable of the files below the report path `root`.

    Iteration collects unreadable directories in `closed` and chart archives in `packed_charts`.
    The source code of infrastructure projects is collected in `programs`, and the reason for each
    other file or directory that is left out in `skipped`.
    A directory is entered again through a link only if the link has another `purpose`.
    """

    def __init__(
        self,
        root: str,
        excluded: Excluded,
        boundary: Boundary,
        gitignore: bool = True,
        purpose: Purpose = no_purpose,
    ) -> None:
        self._excluded = excluded
        self._boundary = boundary
        self._purpose = purpose
        self.closed: list[tuple[str, OSError]] = []
        self.packed_charts: list[str] = []
        self.programs: list[str] = []
        self.skipped: dict[str, str] = {}
        self._root = "" if root == "." else root.rstrip("/") + "/"
        self._gitignore = gitignore and not boundary.tracked.ignores(root)
        self._links: list[str] = []
        self._entered: list[str] = []
        self._seen: set[tuple[str, str]] | None = None  # entered directories, once a link is met

    def __iter__(self) -> Iterator[Step]:
        yield from self._below(self._root)
        if not self._links:
            return
        self._seen = {*map(self._identity, self._entered)}
        while self._links:
            yield from self._below(self._links.pop(0), through_link=True)

    def ignores(self, path: str) -> bool:
        """Return whether Git ignores `path`; always False if it ignores the root too."""
        return self._gitignore and self._boundary.tracked.ignores(path)

    def _below(self, prefix: str, through_link: bool = False) -> Iterator[Step]:
        pending = [(prefix, False)]
        while pending:
            prefix, in_project = pending.pop()
            if not self._enters(prefix):
                self.skipped[prefix] = "links to a directory that was already searched"
                continue
            entries = self._list(prefix)
            names = {entry.name for entry in entries}
            if self._is_cache(prefix, names):
                self.skipped[prefix] = "a cache or a virtual environment"
                continue
            in_project = in_project or exclusion.is_infrastructure_project(prefix, names)
            directories: list[str] = []
            for entry in entries:
                if entry.is_directory:
                    directory = f"{prefix}{entry.name}/"
                    if reason := self._reason_to_skip(directory, entry.name, names):
                        self.skipped[directory] = reason
                    elif entry.is_link:
                        self._links.append(directory)
                    else:
                        directories.append(directory)
                elif not exclusion.skips_file(entry.name) and entry.is_file:
                    yield Step(prefix + entry.name, through_link or entry.is_link)
                else:
                    self._record_other_file(prefix + entry.name, entry, in_project)
            pending += [(directory, in_project) for directory in reversed(directories)]

    def _record_other_file(self, path: str, entry: disk.Entry, in_project: bool) -> None:
        """Record a file that is not offered to the readers as configuration."""
        if exclusion.is_packed_chart(path):
            self.packed_charts.append(path)
        elif not entry.is_file:
            self.skipped[path] = "not a regular file"
        elif in_project and exclusion.is_program(entry.name):
            self.programs.append(path)
        else:
            self.skipped[path] = "not a configuration file, by its extension"

    def _enters(self, prefix: str) -> bool:
        self._entered.append(prefix)
        if self._seen is None:
            return True
        identity = self._identity(prefix)
        if identity in self._seen:
            return False
        self._seen.add(identity)
        return True

    def _identity(self, prefix: str) -> tuple[str, str]:
        return disk.real_path(prefix or "."), self._purpose(prefix)

    def _reason_to_skip(self, directory: str, name: str, sibling_names: set[str]) -> str:
        if self._skips(directory, name, sibling_names):
            return "a directory of version control, dependencies or build output"
        if self._excluded.ignores(directory):
            return EXCLUDED
        if self.ignores(directory):
            return IGNORED
        return ""

    def _skips(self, directory: str, name: str, sibling_names: set[str]) -> bool:
        if not exclusion.skips_directory(name, sibling_names):
            return False
        return name not in exclusion.BUILT or not self._boundary.tracked.holds(directory)

    def _is_cache(self, prefix: str, names: set[str]) -> bool:
        if prefix == self._root or not exclusion.is_cache(prefix, names):
            return False
        return not self._boundary.tracked.holds(prefix)

    def _list(self, prefix: str) -> list[disk.Entry]:
        try:
            return self._boundary.entries(prefix)
        except OSError as error:
            self.closed.append((prefix or ".", error))
            return []
