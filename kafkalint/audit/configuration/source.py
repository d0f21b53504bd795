"""The text of a configuration file, in which errors are located and from which paths start."""

from collections.abc import Sequence
from typing import NamedTuple

from kafkalint.core import paths as local_paths
from kafkalint.core.errors import FileError, UsageError
from kafkalint.syntax import checked_yaml
from kafkalint.workspace import disk
from kafkalint.workspace.boundary import Boundary
from kafkalint.workspace.exclusion import PathPatterns


class ConfigurationText(NamedTuple):
    """A configuration file's content, with its `path` and `directory` as in `Configuration`."""

    path: str
    directory: str
    text: str

    def error(self, where: checked_yaml.Path, message: str, key: str = "") -> FileError:
        """Return an error that quotes the file, and shows a valid entry.

        Args:
            where: The keys and indexes that lead to a value.
            message: The problem.
            key: The last of these keys, if the error is about it rather than about its value.
        """
        remedy = checked_yaml.example(checked_yaml.schema("config"), where)
        return checked_yaml.error(self.path, self.text, where, message, -len(key), remedy=remedy)

    def line(self, where: checked_yaml.Path) -> int:
        """Return the line of the value to which keys and indexes lead."""
        return checked_yaml.line_of(self.path, self.text, where)

    def patterns(self, where: checked_yaml.Path, lines: Sequence[str]) -> PathPatterns:
        """Compile the patterns at `where`. Raises FileError for an invalid one."""
        for index, line in enumerate(lines):
            try:
                PathPatterns([line])
            except UsageError as problem:
                raise self.error((*where, index), problem.message) from None
        return PathPatterns(lines, self.directory)

    def resolve(self, where: checked_yaml.Path, raw_path: str) -> str:
        """Resolve a configured path, rejecting paths outside the repository."""
        path = local_paths.normalize(local_paths.join(self.directory, raw_path))
        path = disk.as_stored(path)
        if Boundary([self.directory]).objection(path):
            raise self.error(where, f"'{raw_path}' is outside the repository")
        return local_paths.relative(path)

    def resolve_all(self, where: checked_yaml.Path, paths: Sequence[str]) -> tuple[str, ...]:
        """Resolve the list of paths at `where`."""
        return tuple(self.resolve((*where, index), path) for index, path in enumerate(paths))
