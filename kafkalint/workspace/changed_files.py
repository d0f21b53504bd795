"""The files in which the working tree differs from a commit, and their two versions."""

import errno
import os
from collections.abc import Mapping
from functools import cached_property
from typing import NamedTuple

from kafkalint.core import paths
from kafkalint.core.errors import InputError
from kafkalint.syntax.text import MAX_BYTES, Text
from kafkalint.workspace import commits, disk, git
from kafkalint.workspace.text_cache import decode_file


class Versions(NamedTuple):
    """A file in the commit and in the working tree. A missing one is empty."""

    before: Text
    after: Text


class ChangedFiles:
    """The tracked files that may differ from a commit, also in submodules that have both commits.

    Git is asked once, when they are first needed.
    """

    def __init__(self, commit: str) -> None:
        self._commit = commit

    @cached_property
    def edits(self) -> Mapping[str, git.Edit] | None:
        """The files by their path from the working directory, or None if Git cannot list them."""
        return _edits(self._commit, "")

    def paths(self) -> list[str] | None:
        """Return the paths of `edits`."""
        return None if self.edits is None else list(self.edits)

    @cached_property
    def uncompared_submodules(self) -> Mapping[str, git.Edit]:
        """The changed submodules of which the checkout lacks a commit."""
        submodules = {}
        for path, edit in (self.edits or {}).items():
            if edit.has_mode(git.SUBMODULE) and not _has_both_commits(path, edit):
                submodules[path] = edit
        return submodules

    def is_identical(self, path: str, former_path: str) -> bool:
        """Return whether a file has its former content. Git also lists one that was touched."""
        before = self._former(former_path).before
        try:
            return before is not None and git.is_blob(self._content(path), before.object_id)
        except InputError, OSError:
            return False

    def versions(self, path: str, former_path: str) -> Versions | None:
        """Return the versions of a file; None if one is a link, no text, too large or unavailable.

        They are not searched for secrets, so no part of them may reach a report.
        """
        former = self._former(former_path)
        if former.has_mode(git.LINK):
            return None
        try:
            before = decode_file(path, self.former_content(former_path))
            return Versions(before, decode_file(path, self._content(path)))
        except InputError, OSError:
            return None

    def former_content(self, path: str) -> bytes:
        """Return a changed file of the commit; b"" for a new one.

        Raises:
            OSError: The clone lacks it, or it is too large.
        """
        edit = self._former(path)
        if edit.before is None:
            return b""
        content = self._small_blobs.get(edit.before.object_id)
        if content is None:
            with commits.open_blob(edit.repository, edit.before.object_id) as file:
                content = file.read(MAX_BYTES + 1)
        if len(content) > MAX_BYTES:
            raise OSError(errno.EFBIG, os.strerror(errno.EFBIG))
        return content

    @cached_property
    def _small_blobs(self) -> dict[str, bytes]:
        by_repository: dict[str, set[str]] = {}
        for edit in (self.edits or {}).values():
            if edit.before and edit.before.mode != git.SUBMODULE:
                by_repository.setdefault(edit.repository, set()).add(edit.before.object_id)
        blobs: dict[str, bytes] = {}
        for repository, object_ids in by_repository.items():
            blobs |= git.small_blobs(repository, object_ids)
        return blobs

    def _former(self, path: str) -> git.Edit:
        assert self.edits is not None
        return self.edits[path]

    def _content(self, path: str) -> bytes:
        edit = self._former(path)
        if not edit.mode:
            return b""
        if edit.mode == git.LINK:
            raise disk.not_regular_error(path)
        if disk.exists(path):
            return disk.content(path)
        return commits.committed("HEAD", path) or b""  # It is outside a sparse checkout.


def _edits(commit: str, repository: str) -> dict[str, git.Edit] | None:
    edits = git.edits(commit, repository)
    for path, edit in list((edits or {}).items()):
        if edits and edit.before and edit.mode == git.SUBMODULE and _has_both_commits(path, edit):
            edits |= _edits(edit.before.object_id, paths.absolute(path)) or {}
    return edits


def _has_both_commits(path: str, edit: git.Edit) -> bool:
    if not edit.before or edit.before.mode != git.SUBMODULE:
        return git.is_checked_out(path)
    return git.submodule_has(path, edit.before.object_id) and not is_outdated(path, edit)


def is_outdated(submodule: str, edit: git.Edit) -> bool:
    """Return whether the change records a commit for a submodule that is not checked out."""
    name = paths.relative(submodule, edit.repository)
    recorded = (git.index(edit.repository) or {}).get(name)
    if recorded is None or (edit.before and recorded.object_id == edit.before.object_id):
        return False
    return not git.is_checked_out(submodule) or git.commit("HEAD", submodule) != recorded.object_id
