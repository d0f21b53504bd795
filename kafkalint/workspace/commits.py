"""The files of a commit as a file system, so that it can be audited without a checkout.

All paths of the commit are listed, and content is read on demand. A listed file whose content
cannot be supplied is unavailable, which is never the same as absent.
"""

import errno
import io
import os
import tempfile
from collections.abc import Iterable, Iterator
from contextlib import ExitStack, suppress
from functools import cached_property
from typing import IO

from kafkalint.core import paths
from kafkalint.core.errors import InputError, UnavailableError
from kafkalint.core.visible import visible
from kafkalint.workspace import disk, git
from kafkalint.workspace.disk import WORKING_TREE
from kafkalint.workspace.sparse_checkout import OmittedPaths, SparseCheckout

_MAX_LINKS = 40
"""The number of links that Linux follows in one path (path_resolution(7))."""
_DIRECTORY_MODES = (git.DIRECTORY, git.SUBMODULE)


class CommitFiles:
    """A `disk.FileSystem` that has the files of a commit in place of the working tree's.

    Paths outside the repository are those of this machine.

    Args:
        repository: The root of the working tree.
        commit_id: The commit.
        sparse: What the working tree omits. Those files are unavailable here too, because the
            other revision of a comparison cannot read them.
        untracked: Files and directories of the working tree that remain visible.
        with_submodules: Whether a submodule has the files of the commit that is recorded for it,
            if its checkout has that commit. Otherwise it is empty.

    Raises:
        UnavailableError: Git cannot list the commit.
    """

    def __init__(
        self,
        repository: str,
        commit_id: str,
        sparse: SparseCheckout | None = None,
        untracked: Iterable[str] = (),
        *,
        with_submodules: bool = False,
    ) -> None:
        self.root = WORKING_TREE.real_path(repository)
        self._commit_id = commit_id
        self._sparse = sparse or SparseCheckout(self.root, {})
        self._unavailable: dict[str, UnavailableError] = {}
        self._tree = git.tree(self.root, commit_id)
        self._prefix = paths.as_prefix(self.root)
        self._untracked = tuple(paths.as_prefix(paths.absolute(path)) for path in untracked)
        self._link_targets: dict[str, str] = {}
        self._real_directories: dict[str, str] = {}
        self._submodules: list[str] = []  # the outer ones first
        if with_submodules:
            self._add_submodules("", self._tree)

    def _add_submodules(self, prefix: str, tree: git.Tree) -> None:
        """Add the files of the submodules in a tree that lies at `prefix`."""
        for name, commit_id in _submodules(tree):
            path = self._prefix + prefix + name
            if not git.submodule_has(path, commit_id):
                continue
            inner = git.tree(path, commit_id)
            moved = {f"{prefix}{name}/{key}".rstrip("/"): inner[key] for key in inner}
            self._tree = {**self._tree, **moved}
            self._submodules.append(f"{prefix}{name}/")
            self._add_submodules(f"{prefix}{name}/", inner)

    @cached_property
    def index(self) -> dict[str, git.Entry]:
        """The index that a checkout of the commit would have."""
        entries = {}
        for directory, children in self._tree.items():
            for name, entry in children.items():
                if entry.mode != git.DIRECTORY:
                    entries[paths.as_prefix(directory) + name] = entry
        return entries

    def omitted_paths(self) -> OmittedPaths:
        """Return the paths that a search should skip, as that of the working tree does."""
        if self._sparse.is_full:
            return OmittedPaths()
        return self._sparse.omitted_paths(self.index)

    def raise_unavailable(self) -> None:
        """Raise UnavailableError for the first file that was needed in vain, if there is one."""
        if self._unavailable:
            raise next(iter(self._unavailable.values()))

    # The methods of `disk.FileSystem`

    def open(self, path: str) -> IO[bytes]:
        """Open a regular file. Raises OSError, ValueError or UnreadableError."""
        name = self._name(path)
        if name is None:
            return WORKING_TREE.open(path)
        entry = self._existing_entry(name)
        if entry.mode in _DIRECTORY_MODES:
            raise disk.not_regular_error(path)
        return self._open_blob(name, entry)

    def entries(self, directory: str) -> list[disk.Entry]:
        """List a directory, sorted by name. Raises OSError or ValueError."""
        name = self._name(directory)
        if name is None:
            return WORKING_TREE.entries(directory)
        if self._existing_entry(name).mode not in _DIRECTORY_MODES:
            raise NotADirectoryError(errno.ENOTDIR, os.strerror(errno.ENOTDIR))
        prefix = self._prefix + paths.as_prefix(name)
        children = self._tree.get(name, {})
        return [self._listed(prefix, child, children[child]) for child in sorted(children)]

    def exists(self, path: str) -> bool:
        """Return whether `path` exists, counting broken links."""
        name = self._name(path, follows_link=False)
        if name is None:
            return WORKING_TREE.exists(path)
        return name == ".git" or self._entry(name) is not None

    def is_directory(self, path: str) -> bool:
        """Return whether `path` is a directory. Raises OSError or ValueError if it is missing."""
        name = self._name(path)
        if name is None:
            return WORKING_TREE.is_directory(path)
        return self._existing_entry(name).mode in _DIRECTORY_MODES

    def is_link(self, path: str) -> bool:
        """Return whether `path` is a symbolic link."""
        name = self._name(path, follows_link=False)
        if name is None:
            return WORKING_TREE.is_link(path)
        return self._is_link(self._entry(name))

    def real_path(self, path: str) -> str:
        """Resolve the links in `path`, as far as their targets are available."""
        if self._is_untracked(path):
            return WORKING_TREE.real_path(path)
        return self._resolve(path)

    # Paths

    def _is_untracked(self, path: str) -> bool:
        if not self._untracked:
            return False
        return paths.as_prefix(paths.absolute(path)).startswith(self._untracked)

    def _name(self, path: str, follows_link: bool = True) -> str | None:
        """Return the resolved path within the commit; None for a path of this machine."""
        if self._is_untracked(path):
            return None
        return self._name_of_real(self._resolve(path, follows_link))

    def _name_of_real(self, real: str) -> str | None:
        if real == self.root:
            return ""
        return real.removeprefix(self._prefix) if real.startswith(self._prefix) else None

    def _resolve(self, path: str, follows_link: bool = True) -> str:
        """Return the absolute path without links, except for the last name if so requested."""
        directory, child = os.path.split(paths.join(paths.working_directory(), path))
        if directory not in self._real_directories:
            # The final "." counts a link to the directory as entered.
            self._real_directories[directory] = self._follow(self.root, f"{directory}/.")
        real_directory = self._real_directories[directory]
        if follows_link:
            return self._follow(real_directory, child)
        return self._child(real_directory, child)

    def _follow(self, directory: str, path: str) -> str:
        """Resolve `path` from a directory without links."""
        current, pending = self._start(directory, path)
        links = 0
        while pending:
            directory = current
            current = self._child(directory, pending.pop())
            name = self._name_of_real(current)
            if name is None:
                current = WORKING_TREE.real_path(current)
            elif links < _MAX_LINKS and (target := self._link_target(name, bool(pending))):
                links += 1
                current, names = self._start(directory, target)
                pending += names
        return current

    def _start(self, directory: str, path: str) -> tuple[str, list[str]]:
        """Return the directory in which a path starts, and its names in reverse order."""
        if path.startswith(self._prefix):
            directory = self.root
            path = path.removeprefix(self._prefix)
        elif paths.is_absolute(path):
            directory = paths.with_parents(path)[-1]
            path = path.removeprefix(directory)
        return directory, path.split("/")[::-1]

    def _child(self, directory: str, child: str) -> str:
        if child in ("", "."):
            return directory
        if child == "..":
            return paths.parent(directory)
        name = self._name_of_real(directory)
        if name is not None:
            child = self._spelling(name, child)
        return paths.as_prefix(directory) + child

    def _spelling(self, directory: str, child: str) -> str:
        """Return the name that the file system of the working tree would take `child` for."""
        children = self._tree.get(directory, {})
        if child in children or not self._ignores_case:
            return child
        return next((name for name in children if name.lower() == child.lower()), child)

    @cached_property
    def _ignores_case(self) -> bool:
        return git.boolean_setting(self.root, "core.ignoreCase", default=False)

    # Entries

    def _entry(self, name: str) -> git.Entry | None:
        if not name:
            return git.Entry(git.DIRECTORY, self._commit_id)
        directory, _, child = name.rpartition("/")
        return self._tree.get(directory, {}).get(child)

    def _existing_entry(self, name: str) -> git.Entry:
        entry = self._entry(name)
        if entry is None:
            raise FileNotFoundError(errno.ENOENT, os.strerror(errno.ENOENT))
        if self._link_targets.get(name):  # A real path ends at such a link only in a loop.
            raise OSError(errno.ELOOP, os.strerror(errno.ELOOP))
        return entry

    def _listed(self, prefix: str, child: str, entry: git.Entry) -> disk.Entry:
        if not self._is_link(entry):
            is_directory = entry.mode in _DIRECTORY_MODES
            return disk.Entry(child, is_directory, is_file=not is_directory, is_link=False)
        try:
            is_directory = self.is_directory(prefix + child)
        except OSError, ValueError:
            return disk.Entry(child, is_directory=False, is_file=False, is_link=True)
        return disk.Entry(child, is_directory, is_file=not is_directory, is_link=True)

    # Links

    def _is_link(self, entry: git.Entry | None) -> bool:
        return entry is not None and entry.mode == git.LINK and self._has_links

    @cached_property
    def _has_links(self) -> bool:
        """Whether the working tree has links. On Windows, Git writes them as files by default."""
        return git.boolean_setting(self.root, "core.symlinks", default=True)

    def _link_target(self, name: str, is_entered: bool) -> str:
        """Return the target of a link; "" for anything else, and if it is unavailable."""
        entry = self._entry(name)
        if entry is None or not self._is_link(entry):
            return ""
        if self._sparse.omits(self._prefix + name) and not is_entered:
            return ""  # Listing its directory does not need it yet.
        if name not in self._link_targets:
            self._link_targets[name] = ""
            with suppress(UnavailableError), self._open_blob(name, entry) as file:
                self._link_targets[name] = os.fsdecode(file.read(4096))
        return self._link_targets[name]

    # Content

    def _open_blob(self, name: str, entry: git.Entry) -> IO[bytes]:
        """Open the content of an entry. Raises UnavailableError, and records it."""
        if name not in self._unavailable:
            try:
                return self._unchanged_content(name, entry) or self._copy_from_git(name, entry)
            except UnavailableError as error:
                self._unavailable[name] = error
        raise self._unavailable[name]

    def _unchanged_content(self, name: str, entry: git.Entry) -> IO[bytes] | None:
        """Return the file of the working tree if it is the same, which saves a Git process.

        It also has the line endings that Git gave to the checkout.
        """
        path = self._prefix + name
        with suppress(OSError, InputError), disk.showing(WORKING_TREE):
            if disk.real_path(path) == path:  # A link of the working tree may lead anywhere.
                content = disk.content(path)
                if git.is_blob(content, entry.object_id):
                    return io.BytesIO(content)
        return None

    def _copy_from_git(self, name: str, entry: git.Entry) -> IO[bytes]:
        if self._sparse.omits(self._prefix + name):
            raise self._sparse.error(self._prefix + name)
        submodules = (prefix for prefix in reversed(self._submodules) if name.startswith(prefix))
        try:
            return open_blob(self._prefix + next(submodules, ""), entry.object_id)
        except FileNotFoundError:
            raise self._missing_blob_error(name, entry.object_id) from None

    def _missing_blob_error(self, name: str, object_id: str) -> UnavailableError:
        # Fetching the changes would not supply a file that is omitted and unchanged.
        index = self._working_index
        if name in index and index[name].skips_worktree and index[name].object_id == object_id:
            return SparseCheckout(self.root, index).error(self._prefix + name)
        return git.missing_object_error(visible(name), self._commit_id)

    @cached_property
    def _working_index(self) -> dict[str, git.Entry]:
        return git.index(self.root) or {}


def _submodules(tree: git.Tree) -> Iterator[tuple[str, str]]:
    """Yield the path and the commit of each submodule."""
    if ".gitmodules" not in tree[""]:
        return
    for directory, children in tree.items():
        for name, entry in children.items():
            if entry.mode == git.SUBMODULE:
                yield paths.as_prefix(directory) + name, entry.object_id


def open_blob(repository: str, object_id: str) -> IO[bytes]:
    """Open a blob. Raises FileNotFoundError if the clone lacks it."""
    with ExitStack() as on_failure:
        # Not in memory, because its size is unknown.
        file = on_failure.enter_context(tempfile.TemporaryFile())
        if not git.copy_blob(repository, object_id, file):
            raise FileNotFoundError(errno.ENOENT, os.strerror(errno.ENOENT))
        on_failure.pop_all()
    file.seek(0)
    return file


def files_at(revision: str, path: str = ".") -> CommitFiles | None:
    """Return the files of a revision in the repository of `path`, or None if it has no such commit.

    The working directory's repository is used even for paths in a submodule, whose URL a pull
    request can change.

    Raises:
        UnavailableError: Git cannot list the commit.
    """
    with disk.showing(WORKING_TREE):
        is_here = git.path_in_repository(path) is not None
        repository = disk.repository("." if is_here else path)
    commit_id = git.commit(revision, repository) if repository else ""
    return CommitFiles(repository, commit_id) if commit_id else None


def committed(revision: str, path: str) -> bytes | None:
    """Return the content of a file at `revision`, or None if it does not exist there.

    Links are resolved as of `revision`, and do not leave the repository.

    Raises:
        UnavailableError: The revision has the file, but Git cannot supply it.
        LimitExceeded: The file is too large.
    """
    files = files_at(revision, path)
    if files is None or not paths.is_within(files.real_path(path), files.root):
        return None
    with disk.showing(files):
        try:
            return None if disk.is_directory(path) else disk.content(path)
        except OSError, ValueError:
            files.raise_unavailable()  # a link in the path
            return None
