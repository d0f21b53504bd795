"""The tracked files that a checkout omits: by being sparse, or by lacking a submodule."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import NamedTuple

from kafkalint.core import paths, shell_words
from kafkalint.core.errors import UnavailableError
from kafkalint.core.phrases import phrase
from kafkalint.core.visible import visible
from kafkalint.workspace import disk, git
from kafkalint.workspace.disk import WORKING_TREE


@dataclass(frozen=True)
class OmittedPaths:
    """The files and directories of a commit that a search of the working tree would not find.

    Attributes:
        root: The real path of the repository.
        names: Their paths within the repository.
    """

    root: str = ""
    names: frozenset[str] = frozenset()

    def match(self, path: str) -> bool:
        """Return whether a report path is among them. A link to one of them is not."""
        if not self.names:
            return False
        return paths.relative(path, self.root) in self.names and not WORKING_TREE.exists(path)


class SparseCheckout:
    """What a working tree omits; nothing for a full checkout.

    Args:
        repository: The root of the working tree.
        index: The repository's index.
    """

    def __init__(self, repository: str, index: Mapping[str, git.Entry]) -> None:
        self._root = WORKING_TREE.real_path(repository)
        self._skipped = {name for name, entry in index.items() if entry.skips_worktree}

    @property
    def is_full(self) -> bool:
        """Whether no file is omitted."""
        return not self._skipped

    def omits(self, path: str) -> bool:
        """Return whether a tracked file, whose path has no links, is outside the checkout."""
        if self.is_full:
            return False
        # `git update-index --skip-worktree` marks files that are on disk.
        return self._name(path) in self._skipped and not WORKING_TREE.exists(path)

    def error(self, path: str) -> UnavailableError:
        """Return the error for an omitted file or directory that a check needs."""
        name = self._name(path)
        directory = name
        if name in self._skipped:
            directory = paths.parent(name) or name
        root = paths.relative(self._root)
        options = [] if root == "." else ["-C", root]
        command = shell_words.join(["git", *options, "sparse-checkout", "add", directory])
        message = phrase(
            "git.outside-sparse-checkout",
            paths=paths.relative(path),
            directory=directory,
            command=command,
        )
        return UnavailableError(message.sanitized(visible))

    def omitted_paths(self, names: Iterable[str]) -> OmittedPaths:
        """Return the paths with only omitted files, given the paths of a commit's files."""
        # A directory with a deleted file is not omitted, although it may be gone from the disk.
        kept = _with_directories(name for name in names if name not in self._skipped)
        return OmittedPaths(self._root, frozenset(_with_directories(self._skipped) - kept))

    def _name(self, path: str) -> str:
        return paths.relative(path, self._root)


class Omissions:
    """Distinguishes the paths that a checkout omits from those that were deleted."""

    def __init__(self) -> None:
        self._names: dict[str, _OmittedNames | None] = {}

    def may_omit(self, path: str) -> bool:
        """Return whether a missing file or directory may exist in a complete checkout.

        That also holds in a repository that Git cannot read.
        """
        repository = disk.repository(paths.parent(paths.absolute(path)))
        if not repository:
            return False
        if repository not in self._names:
            self._names[repository] = _omitted_names(repository)
        omitted = self._names[repository]
        if omitted is None:
            return True
        name = paths.relative(path, repository)
        # The repository of a submodule that is checked out would have been the nearest.
        is_in_submodule = not omitted.submodules.isdisjoint((name, *paths.parents(name)))
        return is_in_submodule or name in omitted.skipped


class _OmittedNames(NamedTuple):
    skipped: set[str]
    submodules: set[str]


def _omitted_names(repository: str) -> _OmittedNames | None:
    index = git.index(repository)
    if index is None:
        return None
    skipped = _with_directories(name for name, entry in index.items() if entry.skips_worktree)
    submodules = {name for name, entry in index.items() if entry.mode == git.SUBMODULE}
    return _OmittedNames(skipped, submodules)


def _with_directories(names: Iterable[str]) -> set[str]:
    result: set[str] = set()
    for name in names:
        while name and name not in result:
            result.add(name)
            name = name.rpartition("/")[0]
    return result
