"""The files that Flux leaves out of the artifact of a repository.

The patterns are those of `.sourceignore` in the parent directories, outermost first, and then the
`spec.ignore` of the GitRepository. The last one that matches decides, so unlike in Git, a file can
be included again below an excluded directory.

Source: the package `sourceignore` of fluxcd/pkg, and `reconcileArtifact` in source-controller.
"""

import posixpath
from collections.abc import Iterator
from contextlib import suppress
from functools import cache
from typing import NamedTuple

from kafkalint.core import paths
from kafkalint.core.errors import UsageError
from kafkalint.readers.kustomize.sources import Source
from kafkalint.syntax import yaml
from kafkalint.workspace import file_search
from kafkalint.workspace.access import Workspace, read_or_none
from kafkalint.workspace.exclusion import PathPatterns

_REPOSITORY = "GitRepository"


class _Pattern(NamedTuple):
    directory: str
    matcher: PathPatterns
    is_negated: bool

    def matches(self, path: str) -> bool:
        """Return whether it matches a file, or a directory between its own and the file."""
        relative = paths.relative(path, self.directory)
        directories = (f"{parent}/" for parent in paths.parents(relative)[:-1])
        return any(map(self.matcher.match, (relative, *directories)))


class IgnoredFiles:
    """Loads the patterns when they are needed."""

    def __init__(self, workspace: Workspace) -> None:
        self._workspace = workspace
        self._of_directory = cache(self._directory_patterns)
        self._of_repository = cache(self._repository_patterns)

    def ignores(self, source: Source, path: str) -> bool:
        """Return whether a source is of Flux, and its artifact lacks a file."""
        if not source.is_flux:
            return False
        patterns = [
            *self._of_directory(paths.directory_of(path)),
            *self._of_repository(source.spec.word("sourceRef", "name"), source.spec.path),
        ]
        deciding = next((item for item in reversed(patterns) if item.matches(path)), None)
        return deciding is not None and not deciding.is_negated

    def _directory_patterns(self, directory: str) -> list[_Pattern]:
        repository = self._workspace.repository(f"{directory}/")
        patterns: list[_Pattern] = []
        for parent in reversed(paths.with_parents(paths.absolute(directory))):
            if not paths.is_within(parent, repository):
                continue
            for path in self._workspace.list(parent):
                is_ignore_file = posixpath.basename(path) == ".sourceignore"
                if is_ignore_file and (text := read_or_none(self._workspace, path)):
                    patterns += _parse(text.content, parent)
        return patterns

    def _repository_patterns(self, name: str, source_path: str) -> list[_Pattern]:
        """Return the patterns of the GitRepository beside a Kustomization or in `flux-system`."""
        directory = paths.parent(source_path)
        bootstrapped = file_search.resolve(directory, "flux-system")
        files = list(self._workspace.list(directory))
        if bootstrapped in self._workspace.directories(directory):
            files += self._workspace.list(bootstrapped)
        for text in file_search.files_with(files, _has_repository, self._workspace):
            for root in yaml.roots(text):
                if (root.word("kind"), root.word("metadata", "name")) == (_REPOSITORY, name):
                    repository = self._workspace.repository(source_path)
                    return list(_parse(root.word("spec", "ignore"), repository))
        return []


def _has_repository(text: str) -> bool:
    return _REPOSITORY in text and "ignore" in text


def _parse(text: str, directory: str) -> Iterator[_Pattern]:
    for line in text.splitlines():
        with suppress(UsageError):  # A comment or an invalid pattern matches nothing.
            yield _Pattern(directory, PathPatterns([line.removeprefix("!")]), line.startswith("!"))
