"""The search for the configuration file, in the working tree or in a trusted revision.

The nearest file above the audited paths applies, up to the repository root.
"""

import os
from collections.abc import Callable, Sequence
from dataclasses import replace

from kafkalint.audit.configuration import NAMES, Configuration, parse, revisions
from kafkalint.core import paths as local_paths
from kafkalint.core.errors import InputError, UnavailableError, UsageError
from kafkalint.core.notices import Notice
from kafkalint.core.phrases import phrase
from kafkalint.workspace import disk
from kafkalint.workspace.boundary import Boundary
from kafkalint.workspace.commits import committed
from kafkalint.workspace.tracked_files import TrackedFiles


def read(path: str, revision: str = "") -> Configuration:
    """Load the configuration file that `--config` names.

    Args:
        path: The file. The paths in it are relative to the working directory.
        revision: The trusted Git revision that supplies the settings; by default the working tree.

    Raises:
        UsageError: The file is missing or unreadable.
        FileError: The file is invalid.
        UnavailableError: Git cannot supply the file of `revision`.
    """
    try:
        content = committed(revision, path) if revision else disk.content(path)
    except FileNotFoundError:
        content = None
    except UnavailableError:
        raise
    except InputError as problem:
        raise UsageError(problem.message, path=path) from None
    if content is None:
        message = "configuration file does not exist"
        if revision:
            message += f" in {revision}"
        raise UsageError(message, path=path)
    trusted = parse(local_paths.relative(path), local_paths.working_directory(), content)
    return _with_head(trusted, revision)


def find(paths: Sequence[str], revision: str = "") -> Configuration:
    """Load the nearest configuration file above all `paths`; without one, return the defaults.

    Args:
        paths: The audited files and directories.
        revision: The trusted Git revision that supplies the settings; by default the working tree.

    Raises:
        UsageError: The file is unreadable or links to one outside the repository, or its
            directory has a file of each name.
        FileError: The file is invalid.
        UnavailableError: Git cannot supply the file of `revision`.
    """
    directory = _common_directory(paths)
    root = _search_root(directory, revision)
    notices = []
    added_in_head = None
    while True:
        path = _file_in(directory, disk.exists)
        head_content = _content(path, root) if path else None
        trusted_content = head_content
        if revision:
            # A pull request may rename the file, which keeps the settings of the base.
            trusted_path = _committed_file_in(directory, revision)
            trusted_content = committed(revision, trusted_path) if trusted_path else None
            path = path or trusted_path
        if trusted_content != head_content:
            message = phrase("comparison.policy-changes-ignored", revision=revision)
            notices.append(Notice("suppression", local_paths.relative(path), 0, message))

        if trusted_content is not None:
            trusted = parse(local_paths.relative(path), directory, trusted_content)
            configuration = _with_notices(_with_head(trusted, revision), notices)
            if added_in_head and (nearer := _with_head(added_in_head, revision).head):
                configuration = revisions.with_suppressions_of(configuration, nearer)
            is_all_checked = directory in map(local_paths.absolute, paths)
            return replace(configuration, is_all_checked=is_all_checked)
        if head_content is not None and added_in_head is None:
            added_in_head = Configuration(local_paths.relative(path), directory)
        if directory == root:
            break
        directory = local_paths.parent(directory)

    if added_in_head is None:
        return Configuration()
    return _with_notices(_with_head(added_in_head, revision), notices)


def committed_content(commit: str, path: str) -> bytes | None:
    """Return the content of a configuration file in a commit, where it may have the other name."""
    content = committed(commit, path)
    if content is not None or os.path.basename(path) not in NAMES:
        return content
    (other_name,) = set(NAMES) - {os.path.basename(path)}
    return committed(commit, local_paths.join(local_paths.parent(path), other_name))


def _common_directory(paths: Sequence[str]) -> str:
    if not paths:
        return local_paths.working_directory()
    directories = []
    for path in map(local_paths.absolute, paths):
        if os.path.isdir(path):
            directories.append(path)
        else:
            directories.append(local_paths.parent(path))
    return local_paths.common_directory(directories) or local_paths.working_directory()


def _search_root(directory: str, revision: str) -> str:
    """Return the last directory to search: the repository root or the working directory.

    With `revision`, use the outer repository: a pull request can add a submodule anywhere.
    """
    outer_repository = disk.repository(".")
    if revision and outer_repository and local_paths.is_within(directory, outer_repository):
        return outer_repository
    if repository := disk.repository(directory):
        return repository
    if local_paths.is_within(directory, "."):
        return local_paths.working_directory()
    return directory


def _file_in(directory: str, exists: Callable[[str], bool], revision: str = "") -> str:
    """Return the configuration file of a directory, or "". Raises UsageError if it has two."""
    candidates = [local_paths.join(directory, name) for name in NAMES]
    paths = list(filter(exists, candidates))
    if len(paths) > 1:
        first, second = map(local_paths.relative, paths)
        message = f"both {first} and {second} exist"
        if revision:
            message += f" in {revision}"
        raise UsageError(message, remedy="merge them into one file")
    return paths[0] if paths else ""


def _committed_file_in(directory: str, revision: str) -> str:
    return _file_in(directory, lambda path: committed(revision, path) is not None, revision)


def _content(path: str, root: str) -> bytes:
    """Read a file. Raises UsageError if it is unreadable or resolves outside `root`."""
    try:
        return Boundary([root]).content(path)
    except InputError as problem:
        raise UsageError(problem.message, path=local_paths.relative(path)) from None
    except OSError as error:
        raise UsageError(disk.error_message(error), path=local_paths.relative(path)) from None


def _with_notices(configuration: Configuration, notices: Sequence[Notice]) -> Configuration:
    """Add the notices about edited files, except for an edit that counts in full."""
    if revisions.head_only_suppresses(configuration):
        notices = [notice for notice in notices if notice.path != configuration.path]
    return replace(configuration, notices=tuple(notices))


def _with_head(trusted: Configuration, revision: str) -> Configuration:
    """Add the working tree's declarations and suppressions to the configuration of a revision."""
    path = trusted.path
    if not revision:
        return trusted
    if not disk.exists(path):
        return revisions.for_head(trusted, b"")
    # An error message could quote an untracked file or the target of a link.
    if disk.is_link(path) or not TrackedFiles().holds(path):
        return trusted
    return revisions.for_head(trusted, _content(path, trusted.directory))
