"""Which files can matter: looks at what the user named, below it and beside it.

Only names and contents are looked at here; what a file means is for the sources to say.
Every file is read once, whole, and no object is made for it unless a source claims it.
"""

from __future__ import annotations

import os
import re
from collections.abc import Callable, Iterable, Mapping
from typing import NamedTuple

from kafkalint.core.errors import InputError, LimitExceeded, UsageError
from kafkalint.core.notices import Notice
from kafkalint.core.regex import regex
from kafkalint.core.visible import visible
from kafkalint.syntax.text import MAX_BYTES
from kafkalint.workspace import disk, exclusion
from kafkalint.workspace.boundary import Boundary
from kafkalint.workspace.disk import is_binary, say
from kafkalint.workspace.exclusion import Excluded
from kafkalint.workspace.walk import Purpose, Walk, no_purpose
from kafkalint.workspace.workspace import as_utf8, report_path

Claims = Callable[[str, bytes], tuple[str, ...]]
"""The names of the sources that a file with this path and content may be one of."""

_KAFKA_BY_NAME = regex(
    r"kafka|zookeeper|zoo\.cfg|server\.properties|(?:^|[/._-])(?:broker|controller)s?(?![a-z])",
    re.IGNORECASE,
)

_READ_BY_NAME = regex(
    r"(?:^|/)(?:(?:docker-)?compose[^/]*\.ya?ml|kustomization(?:\.ya?ml)?|terragrunt\.hcl"
    r"|[^/]+\.(?:tf|tofu))\Z",
    re.IGNORECASE,
)
"""What a tool deploys without being told its name."""
_KAFKA = regex(rb"kafka")
_OF_A_BROKER = regex(
    rb"[\r\n][ \t]{0,9}(?:process\.roles|broker\.id|zookeeper\.connect|controller\.quorum\.)"
    rb"|apiversion\W{1,4}kafka\.strimzi\.io"
)
"""Settings without which no broker starts."""

_POINTER = b"version https://git-lfs.github.com/spec/"
_POINTED = "is a pointer of Git LFS, and its content is not here: fetch it with `git lfs pull`"
_MANIFESTS = (".yaml", ".yml", ".properties", ".tf")

_RENAME = "reports cannot show its name as it is: rename it"
_IGNORED = "ignored by Git; pass the file itself as PATH to check it"
_OF_TERRAFORM = regex(r"\.(?:tf|tofu)(?:\.json)?\Z")
_MOST_IGNORED = 10
_MOST_BYTES = 200_000_000
"""Copies and links cost a repository nothing, so what is read of them has a limit."""
_TOO_MUCH = "too many large files to read them all: name fewer, or leave some out with --exclude"


class ClaimedFile(NamedTuple):
    """A file that sources claim. `named` where the user asked for it or for a folder around it.

    `content` is to search in: UTF-8 where a byte order mark begins what is `written`.
    """

    path: str
    written: bytes
    content: bytes
    sources: tuple[str, ...]
    named: bool


class Discovery(NamedTuple):
    """The claimed files, by path, and what was left out that may have mattered.

    `named_files` are the single files that the user named, those that no source claims too: they
    may still be part of something that a claimed file describes. `packed_charts` are archives of
    Helm charts for Kafka, which nothing reads.
    """

    files: list[ClaimedFile]
    notices: list[Notice]
    named_files: frozenset[str] = frozenset()
    packed_charts: tuple[str, ...] = ()


def discover(
    paths: Iterable[str],
    claims: Claims,
    exclude: Excluded | None = None,
    contents: Mapping[str, bytes] | None = None,
    gitignore: bool = True,
    boundary: Boundary | None = None,
    beside: bool = True,
    context: Iterable[str] = (),
    purpose: Purpose = no_purpose,
) -> Discovery:
    """Every claimed file among `paths` and below them, and `beside` the files among them.

    `context` are other files and folders that say something of them. A link is the same file as
    its target unless they differ in `purpose`.

    `contents` are contents that stand for files of those names, whether these exist or not.
    What `exclude` matches is left out, whether it is named or not, and so is what `boundary`
    (the area around `paths`) does not hold, and what Git ignores unless `gitignore` is false.
    Raises UsageError where one of `paths` does not exist.
    """
    paths = list(paths)
    contents = {report_path(path): data for path, data in (contents or {}).items()}
    boundary = boundary or Boundary([*paths, *contents])
    search = _Search(claims, exclude or Excluded(), contents, gitignore, boundary, purpose)
    search.look_at_contents()
    for path in paths:
        search.look(path)
    search.drop_second_names()
    if beside:
        search.look_beside()
    search.look_around(context)
    if not search.claimed:
        search.report_ignored()
    files = sorted(search.claimed.values())
    notices = sorted(set(search.notices))
    return Discovery(files, notices, frozenset(search.named_files), tuple(search.packed_charts))


def looks_like_kafka(path: str) -> bool:
    """Whether the name, or that of the folder around it, says that this is about Kafka."""
    return _KAFKA_BY_NAME.search("/".join(path.rsplit("/", 2)[-2:])) is not None


def is_read_by_name(path: str) -> bool:
    """Whether a tool deploys what is in the file `path` because of its name."""
    return _READ_BY_NAME.search(path) is not None


def _is_broker(path: str) -> bool:
    """Whether a file that is too large to be read may describe a broker."""
    is_written_for_one = path.endswith(".properties") or disk.holds(path, _OF_A_BROKER)
    return is_written_for_one or (is_read_by_name(path) and disk.holds(path, _KAFKA))


class _Search:
    """What was found so far, and in which folders single files were named."""

    def __init__(
        self,
        claims: Claims,
        excluded: Excluded,
        contents: Mapping[str, bytes],
        gitignore: bool,
        boundary: Boundary,
        purpose: Purpose,
    ) -> None:
        self.purpose = purpose
        self.gitignore = gitignore
        self.boundary = boundary
        self.claims = claims
        self.excluded = excluded
        self.contents = contents
        self.claimed: dict[str, ClaimedFile] = {}
        self.notices: list[Notice] = []
        self.named_files: dict[str, None] = {}
        self.links: list[str] = []
        self.ignored: list[str] = []
        self.packed_charts: list[str] = []
        self.size = 0

    def look_at_contents(self) -> None:
        """Look at the contents that were given instead of files."""
        for path, content in self.contents.items():
            if len(content) > (limit := disk.largest(content)):
                self._notify("unreadable", path, disk.too_large(len(content), limit))
                continue
            self.take(path, content)
            self.named_files.setdefault(path)

    def look(self, path: str) -> None:
        """Look at what the user named `path`."""
        shown = report_path(path)
        if reason := self.boundary.objection(path):
            self._notify("unreadable", shown, f"named, but {reason}")
            return
        try:
            is_folder = disk.is_folder(path)
        except (FileNotFoundError, NotADirectoryError, ValueError):
            what = "is a broken link" if disk.is_link(path) else "does not exist"
            raise UsageError(
                f"{visible(path)} {what}", remedy="check the spelling and the current folder"
            ) from None
        except OSError as error:
            self._notify("unreadable", shown, f"cannot be read: {say(error)}")
            return
        if self.excluded.ignores(f"{shown}/" if is_folder else shown):
            self._notify("skipped", shown, "named, but excluded")
        elif is_folder:
            self._look_below(shown)
        else:
            self._read(shown, is_named=True)
            self.named_files.setdefault(visible(shown))

    def take(self, path: str, written: bytes, named: bool = True) -> bool:
        """Keep the file where a source claims it.

        One whose name is shown otherwise than it is could stand for another file.
        """
        content = as_utf8(written)
        sources = self.claims(path, content)
        if sources and visible(path) != path:
            self._notify("unreadable", path, _RENAME)
            return False
        if sources:
            self.claimed[path] = ClaimedFile(path, written, content, sources, named)
        return bool(sources)

    def look_beside(self) -> None:
        """Take in, as context, what is claimed beside the files that were asked for.

        A file that a source claims has that source's files for context, and one that none
        does (an env file) may be part of anything.
        """
        wanted: dict[str, set[str] | None] = {}
        for path in self.named_files:
            folder = os.path.dirname(path)
            if path in self.claimed:
                others = wanted.setdefault(folder, set())
                if others is not None:
                    others.update(self.claimed[path].sources)
            elif not exclusion.skips_file(path):
                wanted[folder] = None
        for folder, sources in wanted.items():
            for path in self.boundary.files_in(folder):
                if path not in self.claimed and not exclusion.skips_file(path):
                    self._take_beside(path, sources)

    def _take_beside(self, path: str, sources: set[str] | None) -> None:
        if self.excluded.ignores(path) or path in self.named_files:
            return
        try:
            content = as_utf8(written := self.boundary.content(path))
        except (InputError, OSError):
            return
        if is_binary(content):
            return
        if sources is None or sources.intersection(self.claims(path, content)):
            self.take(path, written, named=False)

    def look_around(self, paths: Iterable[str]) -> None:
        """Take in, as context, what is claimed at `paths`."""
        known = set(self.claimed)
        for path in paths:
            if self.boundary.refusal(path):
                continue
            if not disk.exists(path):
                self._notify("skipped", path, "does not exist")
            elif disk.is_folder(path):
                self._look_below(path)
            else:
                self._read(path)
        for path in self.claimed.keys() - known:
            self.claimed[path] = self.claimed[path]._replace(named=False)

    def drop_second_names(self) -> None:
        """Forget links to files that were found under their own names."""
        if not self.links:
            return
        own = {*map(self._identity, self.claimed.keys() - set(self.links))}
        # A link whose path does not say what it is for adds nothing to a file for production.
        own |= {(real, "", folder) for real, purpose, folder in own if purpose == "production"}
        for path in self.links:
            identity = self._identity(path)
            if identity in own:
                del self.claimed[path]
            own.add(identity)

    def _identity(self, path: str) -> tuple[str, str, str]:
        """What the names of one deployment share.

        Terraform, and Compose with an env file, take their values from the folder of a link.
        """
        real, folder = disk.real_path(path), disk.real_path(os.path.dirname(path) or ".")
        has_values = _OF_TERRAFORM.search(path) or disk.exists(os.path.join(folder, ".env"))
        return real, self.purpose(path), folder if has_values else os.path.dirname(real)

    def report_ignored(self) -> None:
        """Say which files could have been judged, where there are no others."""
        for path in sorted(self.ignored)[:_MOST_IGNORED]:
            self._notify("skipped", path, _IGNORED)

    def _look_below(self, folder: str) -> None:
        walk = Walk(folder, self.excluded, self.boundary, self.gitignore, self.purpose)
        for path, through_link in walk:
            if path in self.claimed or self.excluded.ignores(path):
                continue
            if through_link and self.boundary.objection(path) and walk.ignores(path):
                continue
            if not self._read(path):
                continue
            if walk.ignores(path):
                del self.claimed[path]
                if looks_like_kafka(path):
                    self._notify("skipped", path, _IGNORED)
                else:
                    self.ignored.append(path)
            elif through_link:
                self.links.append(path)
        packed = (path for path in walk.packed_charts if not self.excluded.ignores(path))
        self.packed_charts += map(visible, packed)
        for path, error in walk.closed:
            kind = "unreadable" if path == folder or looks_like_kafka(path) else "skipped"
            self._notify(kind, path, f"folder cannot be read: {say(error)}")

    def _read(self, path: str, is_named: bool = False) -> bool:
        """Read the file and keep it where a source claims it; say so where it cannot be read."""
        if path in self.contents:
            return False
        try:
            if self.size > _MOST_BYTES:
                self.notices.append(Notice("unreadable", "", 0, _TOO_MUCH))
                return False
            content = self.boundary.content(path)
            if content.startswith(_POINTER) and (
                looks_like_kafka(path) or path.endswith(_MANIFESTS)
            ):
                self._notify("unreadable" if looks_like_kafka(path) else "skipped", path, _POINTED)
            is_taken = self.take(path, content)
            self.size += min(len(content), MAX_BYTES) if is_taken else 0  # a plan may be larger
            return is_taken
        except InputError as problem:
            is_large = isinstance(problem, LimitExceeded)
            is_kafka = is_named or looks_like_kafka(path) or (is_large and _is_broker(path))
            if is_kafka or not is_large or disk.holds(path, _KAFKA):
                self._notify("unreadable" if is_kafka else "skipped", path, problem.message)
        except OSError:
            pass  # gone since its folder was listed
        return False

    def _notify(self, kind: str, path: str, message: str) -> None:
        self.notices.append(Notice(kind, visible(path), 0, message))
