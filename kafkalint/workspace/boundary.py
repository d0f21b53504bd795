"""The limits on which files an audit may read.

Audited files can refer to other files and can be symbolic links, and both may be untrusted.
Every path is therefore checked after resolving links. A path outside the boundary is neither
opened nor listed, and whether it exists does not affect the report.
"""

import os
from collections.abc import Iterable, Mapping

from kafkalint.core import paths
from kafkalint.core.errors import InputError, UnreadableError
from kafkalint.core.notices import Notice, NoticeKind
from kafkalint.core.phrases import NO_REASON, Reason, phrase
from kafkalint.core.regex import regex
from kafkalint.core.visible import visible
from kafkalint.workspace import commits, disk
from kafkalint.workspace.tracked_files import TrackedFiles

_UNTRACKED_GROUP = "<untracked>"
_OUTSIDE = phrase("file.outside")
_LINK = phrase("file.link-to-outside")
_GIT = phrase("file.git-data")
_UNTRACKED = phrase("file.untracked")
_TOO_LONG = phrase("file.path-too-long")
_NEWLY_LINKED = phrase("file.newly-linked")
_CHANGED = phrase("file.changed-beside-untracked")
_OTHER_SOURCES = phrase("file.changed-submodule")
_INCOMPLETE = (_TOO_LONG, _NEWLY_LINKED, _OTHER_SOURCES)
_REASONS = (_OUTSIDE, _LINK, _GIT, _UNTRACKED, _CHANGED, *_INCOMPLETE)

_CONFIGURATION = regex(r"\.(?:tf|tofu|tfvars|hcl|ya?ml|tpl|tftpl|j2|properties|sh)\Z")
"""Files that CI steps may edit, for example to set an image tag. Secrets go to other files."""
_FETCHED = regex(r"/\.terraform/modules/(?:modules\.json|.+\.(?:tf|tofu))\Z")
"""The code that `terraform init` fetches. It copies any directory that a pull request names."""

_GIT_DIRECTORIES = frozenset({".git", "git~1"})
"""In lower case, for case-insensitive file systems. `git~1` is the short name on Windows."""


class Boundary:
    """The set of files that one audit may read.

    A symbolic link that Git tracks never extends it, even as part of a command-line path.

    Args:
        checked: The paths on the command line. Each permits its repository. Outside a repository,
            a directory permits itself, and a file the working directory or else its own directory.
        files: Additional single files to permit.
        contents: Contents to return instead of those on disk, by path. They may be new files.
        base: The last trusted revision. If set, files cannot refer to untracked or overwritten
            files, such as credentials left by an earlier CI step.
        tracked: A cache of Git's answers to reuse.

    Attributes:
        areas: The real, absolute directories that `checked` permits, each with a final slash.
    """

    def __init__(
        self,
        checked: Iterable[str] = (".",),
        files: Iterable[str] = (),
        contents: Mapping[str, bytes] | None = None,
        base: str = "",
        tracked: TrackedFiles | None = None,
    ) -> None:
        self._contents = contents or {}
        self.base = base
        self.tracked = tracked or TrackedFiles()
        self._refused: dict[str, Reason] = {}
        self._real_paths: dict[str, str] = {}
        self._listings: dict[str, list[disk.Entry]] = {}
        self._permitted: set[str] = set()  # listed files that are not links
        self.areas = tuple({paths.as_prefix(self._area(path)) for path in _distinct(checked)})
        self._files = {disk.real_path(path) for path in files if not self._committed_link(path)}

    def objection(self, path: str) -> Reason:
        """Return why `path` may not be read, or "" if it may."""
        if path in self._permitted:
            return NO_REASON
        real = self._real_path(path)
        if real.startswith(disk.UNRESOLVED):
            return _TOO_LONG
        names = paths.with_slashes(f"{path}/{real}").lower().split("/")
        if not _GIT_DIRECTORIES.isdisjoint(names):
            return _GIT
        if paths.as_prefix(real).startswith(self.areas) or real in self._files:
            return NO_REASON
        is_link = paths.as_prefix(paths.absolute(path)).startswith(self.areas)
        return _LINK if is_link else _OUTSIDE

    def surrounds(self, path: str) -> bool:
        """Return whether `path` is in a checked repository or directory."""
        return paths.as_prefix(self._real_path(path)).startswith(self.areas)

    def refusal(self, path: str) -> Reason:
        """Return why `path` may not be read, or NO_REASON, and record a refusal for `notices`."""
        if reason := self.objection(path):
            self._refused[path] = reason
        return reason

    def content(self, path: str) -> bytes:
        """Read a file within the boundary. Raises the same errors as `disk.content`."""
        if reason := self.refusal(path):
            raise UnreadableError(reason, path=path)
        if self._contents and (content := self._contents.get(paths.normalize(path))) is not None:
            return content
        if self.base and self._committed_link(path):
            self.refuse_private(path)
        elif self.base and self.tracked.is_linked(self._real_path(path)):
            # A step may have written through the link.
            self.refuse_private(path, _NEWLY_LINKED if self._has_new_link else _UNTRACKED)
        return disk.content(path)

    def referenced_content(self, path: str) -> bytes:
        """Read a file that another file refers to, refusing files private to the CI job."""
        content = self.content(path)
        self.refuse_private(path)
        return content

    def refuse_private(self, path: str, reason: Reason = _UNTRACKED) -> None:
        """Raise UnreadableError if the file is private to the CI job."""
        if group := self.trust_group(path):
            is_repository = group not in (_UNTRACKED, path)
            is_withdrawn = is_repository and self.tracked.gitmodules_changed(group, self.base)
            self._refuse(path, _OTHER_SOURCES if is_withdrawn else reason)

    def refuse_changed(self, path: str) -> None:
        """Raise UnreadableError if the file may have changed since the trusted revision."""
        real = paths.relative(self._real_path(path))
        names = {paths.relative(name) for name in (path, real, *disk.links_in_path(path))}
        changes = self.tracked.changes(self.base)
        is_changed = changes is None or not names.isdisjoint(changes)
        if is_changed and self.tracked.holds(self._real_path(path)):
            self._refuse(path, _CHANGED)

    def _refuse(self, path: str, reason: Reason) -> None:
        if self._refused.get(path) not in _INCOMPLETE:
            self._refused[path] = reason
        raise UnreadableError(reason, path=path)

    @property
    def _has_new_link(self) -> bool:
        return self.tracked.may_have_new_links(self.base)

    def trust_group(self, path: str) -> str:
        """Return the key of the files that may be read together with `path`; usually "".

        Resources refer to each other by name, and a tracked pod must not find a Secret of the CI
        job. A tracked file that a CI step has overwritten is alone in the group `path`.
        """
        if not self.base or self._is_fetched(path):
            return ""
        real = self._real_path(path)
        if self.is_hidden(path) or (real in self._files and not self.tracked.matches_index(real)):
            return _UNTRACKED_GROUP
        innermost = repository = disk.repository(paths.parent(real))
        while repository and paths.as_prefix(repository) not in self.areas:
            if not self.tracked.is_trusted_submodule(repository, self.base):
                return repository
            repository = disk.repository(paths.parent(repository))
        is_overwritten = innermost and not self.tracked.matches_index(real)
        return path if is_overwritten and not self._is_filled_in(real) else ""

    def is_hidden(self, path: str) -> bool:
        """Return whether the existence of an untracked file must be hidden from other files."""
        if not self.base or self._is_fetched(path):
            return False
        real = self._real_path(path)
        return bool(disk.repository(paths.parent(real))) and not self.tracked.holds(real)

    def _is_fetched(self, path: str) -> bool:
        real = self._real_path(path)
        return bool(_FETCHED.search(real)) and not self._may_be_linked(real)

    def _may_be_linked(self, real: str) -> bool:
        return self._has_new_link or self.tracked.is_linked(real)

    def _is_filled_in(self, real: str) -> bool:
        """Return whether an overwritten file is configuration that the base also contains.

        A pull request could otherwise commit an empty file or a link where a step writes secrets.
        """
        if not _CONFIGURATION.search(real) or self._may_be_linked(real):
            return False
        try:
            return commits.committed(self.base, real) is not None
        except InputError:
            return False

    def entries(self, directory: str) -> list[disk.Entry]:
        """List a directory. A link that leaves the boundary is always listed as a file.

        Raises OSError or ValueError if the directory cannot be listed.
        """
        prefix = _prefix(directory)
        if prefix in self._listings:
            return self._listings[prefix]
        if reason := self.objection(directory):
            if reason in _INCOMPLETE:  # which would hide what is below it
                self.refusal(directory)
            return []
        entries = []
        for entry in self._with_unsaved(prefix, disk.entries(directory)):
            if entry.is_link and self.objection(paths.join(directory, entry.name)):
                entry = disk.Entry(entry.name, is_directory=False, is_file=True, is_link=True)
            entries.append(entry)
        self._listings[prefix] = entries
        if self._real_path(directory) not in self._files:  # a single path permits nothing below it
            self._permitted.update(
                prefix + name
                for name, is_directory, _, is_link in entries
                if not (is_directory or is_link or name.lower() in _GIT_DIRECTORIES)
            )
        return entries

    def _with_unsaved(self, prefix: str, entries: list[disk.Entry]) -> list[disk.Entry]:
        names = {path.removeprefix(prefix) for path in self._contents if path.startswith(prefix)}
        names = {name for name in names if "/" not in name and not disk.exists(prefix + name)}
        new = [disk.Entry(name, is_directory=False, is_file=True, is_link=False) for name in names]
        return sorted(entries + new) if new else entries

    def files_in(self, directory: str, *, or_directories: bool = False) -> list[str]:
        """Return the sorted paths of a directory's files, or of its subdirectories."""
        prefix = _prefix(directory)
        try:
            entries = self.entries(directory)
        except OSError, ValueError:
            return []
        if or_directories:
            return [prefix + entry.name for entry in entries if entry.is_directory]
        return [prefix + entry.name for entry in entries if entry.is_file]

    def notices(self, others: Iterable[Notice]) -> set[Notice]:
        """Return `others` with exactly one notice for each refused path."""
        refused = {_refusal_notice(path, reason) for path, reason in self._refused.items()}
        # Without Git's answer, the check of a pull request refuses files that it needs.
        kind: NoticeKind = "base" if self.base else "skipped"
        refused.update(Notice(kind, "", 0, message) for message in self.tracked.timeouts)
        return refused.union(notice for notice in others if notice.text not in _REASONS)

    def _real_path(self, path: str) -> str:
        """Resolve the links in `path`, caching the result for its directory."""
        path = path if paths.parent(path) == path else path.rstrip("/")
        if path not in self._real_paths:
            directory, name = os.path.split(path)
            if directory not in self._real_paths:
                self._real_paths[directory] = disk.real_path(directory or ".")
            real = paths.join(self._real_paths[directory], name)
            is_plain = name not in ("", ".", "..") and not disk.is_link(real)
            self._real_paths[path] = real if is_plain else disk.real_path(real)
        return self._real_paths[path]

    def _area(self, path: str) -> str:
        if link := self._committed_link(path):
            return disk.real_path(disk.repository(paths.parent(link)))
        real = disk.real_path(path)
        working_directory = paths.working_directory()
        directory = real if _is_directory(real) else paths.parent(real)
        if repository := disk.repository(directory):
            return repository
        is_root = paths.parent(working_directory) == working_directory
        is_below = not is_root and real.startswith(paths.as_prefix(working_directory))
        return working_directory if is_below and directory != real else directory

    def _committed_link(self, path: str) -> str:
        """Return the first link in `path` that Git tracks or may track, or ""."""
        links = disk.links_in_path(path)
        return next((link for link in links if self.tracked.holds(link) is not False), "")


def _distinct(checked: Iterable[str]) -> Iterable[str]:
    """Return the paths with only one plain file of each directory, since those share their area."""
    distinct = {}
    for path in checked:
        is_plain_file = not disk.is_link(path) and not _is_directory(path)
        distinct[is_plain_file, paths.parent(path) if is_plain_file else path] = path
    return distinct.values()


def _refusal_notice(path: str, reason: Reason) -> Notice:
    kind: NoticeKind = "unreadable" if reason in _INCOMPLETE else "skipped"
    return Notice(kind, visible(path), 0, reason)


def _prefix(directory: str) -> str:
    return "" if directory in ("", ".") else directory.rstrip("/") + "/"


def _is_directory(path: str) -> bool:
    try:
        return disk.is_directory(path)
    except OSError, ValueError:
        return False
