"""The files and secrets of all units of an audit, for their common report."""

from collections.abc import Sequence

from kafkalint.core import paths as local_paths
from kafkalint.syntax.text import Text
from kafkalint.workspace.supplied_values import SuppliedValues, word_placeholders
from kafkalint.workspace.text_cache import TextCache
from kafkalint.workspace.workspace import Files, report_path


class UsedFiles:
    """What the workspaces of an audit have loaded and concealed. It changes none of their caches.

    Args:
        workspaces: At least one workspace. The first one provides the variable files, and the
            boundary for the files that no other has loaded.
        named_files: The single files that the user named. If there are any, context may be missing.
        context_files: The files that readers got although the user did not select them.

    Attributes:
        concealed: The values that the files declare as secrets.
        secret_places: Where the files declare secrets.
        sensitive_variables: The names of the variables that the files declare as secrets.
    """

    def __init__(
        self,
        workspaces: Sequence[Files],
        named_files: frozenset[str] = frozenset(),
        context_files: frozenset[str] = frozenset(),
    ) -> None:
        self._workspaces = workspaces
        self._first = workspaces[0]
        self._cache = TextCache.merged(files.cache for files in workspaces)
        self.named_files = named_files
        self.context_files = context_files
        self.concealed = frozenset[str]().union(*(files.concealed for files in workspaces))
        self.secret_places = {place for files in workspaces for place in files.secret_places}
        self.sensitive_variables = frozenset[str]().union(
            *(files.sensitive_variables for files in workspaces)
        )

    def content(self, path: str) -> str | None:
        """Return the text of a file that the audit has read, or None."""
        return self._cache.content(path)

    def quotable_contents(self) -> Sequence[str]:
        """Return the texts of all files from which any part may have reached the report."""
        return [text.content for text in self._cache.quotable_texts()]

    def used_paths(self) -> frozenset[str]:
        """Return the files within the boundary that the audit has read or tried to read."""
        return self._cache.used_paths(self._first.boundary.objection)

    def hashes(self) -> dict[str, int]:
        """Return a hash of each loaded file, for comparisons within this process."""
        return self._cache.hashes()

    def source(self, path: str) -> bytes:
        """Return a file's bytes, bypassing the cache. Raises the errors of `disk.content`."""
        for files in self._workspaces[1:]:
            if files.cache.content(path) is not None:
                return files.source(path)
        return self._first.source(path)

    def is_in_repository(self, path: str) -> bool:
        """Return whether every checkout has a file: it is neither outside nor ignored by Git."""
        is_inside = local_paths.is_within(path, self._first.repository(".")) or any(
            files.boundary.surrounds(path) for files in self._workspaces
        )
        return is_inside and not self._first.is_ignored(path)

    def value_placeholders(self) -> dict[str, str]:
        """Map the values of supplied variables to the placeholders that replace them in reports."""
        return self._supplied_values().placeholders()

    def word_placeholders(self) -> dict[str, str]:
        """Map the words in private variable values to the placeholders that replace them."""
        placeholders = self._supplied_values().placeholders(only_private=True)
        var_files = set(map(report_path, self._first.var_files()))
        other_files = [text for text in self._cache.texts() if text.path not in var_files]
        return word_placeholders(placeholders, other_files)

    def _supplied_values(self) -> SuppliedValues:
        variables: list[tuple[str, str]] = []
        for files in self._workspaces:
            variables += files.supplied_values().variables
        return self._first.supplied_values()._replace(variables=variables, load=self._var_file)

    def _var_file(self, path: str) -> Text | None:
        return self._cache.take_from(report_path(path), self.source)
