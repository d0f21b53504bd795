"""Which files Git tracks and ignores, for the files that `disk` shows."""

from bisect import bisect_left
from collections.abc import Callable
from functools import cache

from kafkalint.core import paths
from kafkalint.core.errors import UnavailableError
from kafkalint.core.phrases import Reason
from kafkalint.workspace import disk, git
from kafkalint.workspace.commits import CommitFiles

_GITMODULES = ".gitmodules"


class TrackedFiles:
    """The tracked and ignored files of all repositories; Git is asked only when needed.

    While `disk` shows a commit, its repository is like a fresh checkout: all files are tracked
    and unchanged, and none is ignored.

    Attributes:
        timeouts: The reasons for the queries that Git did not answer in time. They count as
            failed.
    """

    def __init__(self) -> None:
        shown = disk.shown()
        self._commit = shown if isinstance(shown, CommitFiles) else None
        self.timeouts: set[Reason] = set()
        self._repositories: dict[str, str] = {}
        self.index = cache(self._index)
        self.changes = cache(self._changes)
        self.may_have_new_links = cache(self._may_have_new_links)
        self._sorted_names = cache(lambda repository: sorted(self.index(repository) or ()))
        self._ignored = cache(self._list_ignored)
        self._link_targets = cache(self._list_link_targets)
        self._is_known_submodule = cache(self._check_submodule)

    def holds(self, path: str) -> bool | None:
        """Return whether Git tracks the file `path`, or a file below the directory `path`.

        False outside of repositories, None where Git cannot tell.
        """
        repository, name = self._locate(path)
        if not repository:
            return False
        index = self.index(repository)
        if index is None:
            return None
        if name in index:
            return True
        names = self._sorted_names(repository)
        position = bisect_left(names, f"{name}/")
        return position < len(names) and names[position].startswith(f"{name}/")

    def matches_index(self, path: str) -> bool:
        """Return whether a file equals its version in the index, ignoring line endings."""
        repository, entry = self._entry(path)
        if entry is None:
            return False
        content = disk.content(path)
        if git.is_blob(content, entry.object_id):
            return True
        if b"\r\n" not in content:
            return False
        tracked = self._ask(lambda: git.blob(repository, entry.object_id))
        return tracked is not None and tracked.replace(b"\r", b"") == content.replace(b"\r", b"")

    def is_linked(self, path: str) -> bool:
        """Return whether a tracked link may point to the resolved `path` or to a parent."""
        repository = disk.repository(".") or self._locate(path)[0]
        return paths.as_prefix(path).startswith(self._link_targets(repository))

    def is_trusted_submodule(self, directory: str, base: str) -> bool:
        """Return whether `directory` is a trusted submodule at the commit that its parent tracks.

        It must be a submodule with the same URL in `base`: a pull request can declare any clone
        a submodule, and can have any repository cloned.
        """
        is_known = self._ask(lambda: self._is_known_submodule(directory, base))
        return bool(is_known) and not self.gitmodules_changed(directory, base)

    def gitmodules_changed(self, directory: str, base: str) -> bool:
        """Return whether `directory` is in this repository and .gitmodules changed since `base`."""
        if git.path_in_repository(directory) is None:
            return False
        changes = self.changes(base)
        gitmodules = paths.relative(paths.join(disk.repository("."), _GITMODULES))
        return changes is None or gitmodules in changes

    def ignores(self, path: str) -> bool:
        """Return whether Git ignores a file or directory; False without Git."""
        repository, name = self._locate(path)
        if not repository or not self._ignored(repository):
            return False
        while name and name not in self._ignored(repository):
            name = name.rpartition("/")[0]
        return bool(name)

    def _ask[T](self, query: Callable[[], T]) -> T | None:
        try:
            return query()
        except UnavailableError as timeout:
            self.timeouts.add(timeout.reason)
            return None

    def _is_commit(self, repository: str) -> bool:
        return self._commit is not None and disk.real_path(repository) == self._commit.root

    def _index(self, repository: str) -> dict[str, git.Entry] | None:
        if self._commit and self._is_commit(repository):
            return self._commit.index
        return self._ask(lambda: git.index(repository))

    def _changes(self, base: str) -> dict[str, str] | None:
        return {} if self._commit else self._ask(lambda: git.changes(base))

    def _may_have_new_links(self, base: str) -> bool:
        if self._commit:
            return False
        return self._ask(lambda: git.may_have_new_links(base)) is not False

    def _list_ignored(self, repository: str) -> frozenset[str]:
        if self._is_commit(repository):
            return frozenset()
        return self._ask(lambda: git.ignored(repository)) or frozenset()

    def _list_link_targets(self, repository: str) -> tuple[str, ...]:
        if self._is_commit(repository):
            return ()  # No step of a CI job has written through these links.
        targets = []
        for name, entry in (self.index(repository) or {}).items():
            if entry.mode == git.LINK and disk.is_link(link := paths.join(repository, name)):
                targets.append(_target_prefix(link))
        return tuple(targets)

    def _check_submodule(self, directory: str, base: str) -> bool:
        repository, entry = self._entry(directory)
        if entry is None or entry.object_id != git.commit("HEAD", directory):
            return False
        is_outermost = git.path_in_repository(repository) == "."
        revision = base if is_outermost else "HEAD"  # of an enclosing submodule
        return git.has_submodule(repository, revision, self._locate(directory)[1])

    def _entry(self, path: str) -> tuple[str, git.Entry | None]:
        """Return the repository that contains `path`, and the path's entry in its index."""
        repository, name = self._locate(path)
        index = self.index(repository) if repository else None
        return repository, (index or {}).get(name)

    def _locate(self, path: str) -> tuple[str, str]:
        """Return the repository that contains `path` ("" for none) and the path within it."""
        path = paths.absolute(path)
        root = self._repository(paths.parent(path))
        return root, path.removeprefix(paths.as_prefix(root)) if root else ""

    def _repository(self, directory: str) -> str:
        if directory not in self._repositories:
            root = self._repositories.get(paths.parent(directory))
            if root is None or disk.exists(paths.join(directory, ".git")):
                root = disk.repository(directory)
            self._repositories[directory] = root
        return self._repositories[directory]


def _target_prefix(link: str) -> str:
    """Return a link's target as a path prefix; "" if it is unresolvable or varies by process."""
    real = disk.real_path(link)
    if real == disk.UNRESOLVED or disk.differs_by_process(link):
        return ""
    return paths.as_prefix(real)
