"""Discovery of the files that readers recognize, at and around the command-line paths.

Every file is read once, and is kept only if a reader claims it by its name and content.
"""

import posixpath
import re
from collections.abc import Callable, Iterable, Mapping, Sequence
from difflib import get_close_matches
from typing import NamedTuple

from kafkalint.core import paths as local_paths
from kafkalint.core.errors import InputError, LimitExceeded, UsageError
from kafkalint.core.notices import Notice, NoticeKind
from kafkalint.core.phrases import Reason, phrase
from kafkalint.core.regex import regex
from kafkalint.core.visible import visible
from kafkalint.syntax.crd_schemas import bytes_without_schemas
from kafkalint.syntax.text import MAX_BYTES
from kafkalint.workspace import disk, exclusion
from kafkalint.workspace.boundary import Boundary
from kafkalint.workspace.conventions import FileConventions
from kafkalint.workspace.disk import error_message, is_binary
from kafkalint.workspace.exclusion import Excluded
from kafkalint.workspace.walk import EXCLUDED, IGNORED, Purpose, Walk, no_purpose
from kafkalint.workspace.workspace import report_path, searchable

type Claims = Callable[[str, bytes], tuple[str, ...]]
"""Returns the names of the readers that recognize a file, given its path and content."""

# If a file cannot be parsed, only its name indicates whether the audit may have missed a cluster.
_KAFKA_BY_NAME = regex(
    r"kafka|zookeeper|zoo\.cfg|server\.properties|(?:^|[/._-])(?:broker|controller)s?(?![a-z])",
    re.IGNORECASE,
)

_KAFKA = regex(rb"kafka")
_BROKER_SETTINGS = regex(
    rb"[\r\n][ \t]{0,9}(?:process\.roles|broker\.id|zookeeper\.connect|controller\.quorum\.)"
    rb"|apiversion\W{1,4}kafka\.strimzi\.io"
)
"""Settings without which no broker starts."""

_LFS_POINTER = b"version https://git-lfs.github.com/spec/"
_LFS_MESSAGE = phrase("file.lfs-pointer")
_DEFINITION_FORMATS = (".yaml", ".yml", ".tf", ".tofu", ".hcl", ".sh", ".bash")
"""Unlike JSON and plain text, these are rarely dumps of data."""
_COMMON_FORMATS = (".yaml", ".yml", ".properties")

_RENAME = phrase("file.unprintable-name")
_UNCLAIMED = "no reader recognizes it by its name, extension and content"
_IGNORED_NOTICE = phrase("file.ignored")
_MAX_IGNORED = 10
_MOST_BYTES = 200_000_000
"""The limit on the total size of claimed files: a small repository can hold many copies."""
_TOO_MUCH = phrase("limit.total-size")


class ClaimedFile(NamedTuple):
    """A file that at least one reader recognizes.

    Attributes:
        written: The bytes on disk; for a large plan, the same as `content`.
        content: The bytes to search, converted to UTF-8 if there is a byte order mark.
        sources: The names of the readers.
        named: Whether the file or one of its parent directories is on the command line.
    """

    path: str
    written: bytes
    content: bytes
    sources: tuple[str, ...]
    named: bool


class Discovery(NamedTuple):
    """The claimed files, sorted by path, and notices about skipped ones.

    Attributes:
        named_files: The single files on the command line, including unclaimed ones, to which a
            claimed file may refer.
        packed_charts: Archives of Helm subcharts.
        seen_files: The files on disk that were offered to the readers, claimed or not.
        skipped: The reason why a file or directory is not among `files`, by path.
        unreadable: The errors of the files that may concern Kafka, and that could not be read.
    """

    files: list[ClaimedFile]
    notices: list[Notice]
    named_files: frozenset[str] = frozenset()
    packed_charts: tuple[str, ...] = ()
    seen_files: tuple[str, ...] = ()
    skipped: Mapping[str, str] = {}
    unreadable: Mapping[str, InputError] = {}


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
    conventions: Sequence[FileConventions] = (),
) -> Discovery:
    """Find the files at or below `paths` that a reader recognizes.

    Args:
        paths: The files and directories to search.
        claims: Returns the readers of a file.
        exclude: Patterns to skip, even in `paths`.
        contents: Contents to use instead of the files at these paths, which need not exist.
        gitignore: Whether to skip files that Git ignores.
        boundary: The files that may be read; by default those around `paths`.
        beside: Whether to add the siblings of single files as context.
        context: More files and directories to add as context.
        purpose: Returns a path's environment. A link duplicates its target unless these differ.
        conventions: How the platforms name and arrange their files.

    Raises:
        UsageError: One of `paths` does not exist.
    """
    paths = list(paths)
    contents = {report_path(path): data for path, data in (contents or {}).items()}
    boundary = boundary or Boundary([*paths, *contents])
    search = _Search(
        claims, exclude or Excluded(), contents, gitignore, boundary, purpose, conventions
    )
    search.add_contents()
    for path in paths:
        search.add_path(path)
    search.drop_duplicate_links()
    if beside:
        search.add_siblings()
    search.add_context(context)
    if not search.claimed:
        search.report_ignored()
    files = sorted(search.claimed.values())
    notices = sorted(set(search.notices), key=Notice.sort_key)
    return Discovery(
        files,
        notices,
        frozenset(search.named_files),
        tuple(search.packed_charts),
        tuple(search.seen_files),
        search.skipped,
        search.unreadable,
    )


def looks_like_kafka(path: str) -> bool:
    """Return whether the name of a file or of its directory suggests Kafka."""
    return _KAFKA_BY_NAME.search("/".join(path.rsplit("/", 2)[-2:])) is not None


def is_loaded_by_name(path: str, conventions: Iterable[FileConventions]) -> bool:
    """Return whether the tool of any platform loads a file of this name by default."""
    return any(platform.is_loaded_by_name(path) for platform in conventions)


class _Search:
    """The state of one file discovery."""

    def __init__(
        self,
        claims: Claims,
        excluded: Excluded,
        contents: Mapping[str, bytes],
        gitignore: bool,
        boundary: Boundary,
        purpose: Purpose,
        conventions: Sequence[FileConventions],
    ) -> None:
        self.conventions = conventions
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
        self.seen_files: list[str] = []
        self.skipped: dict[str, str] = {}
        self.unreadable: dict[str, InputError] = {}
        self.size = 0

    def add_contents(self) -> None:
        """Add the files whose contents are in memory."""
        for path, content in self.contents.items():
            if len(content) > (limit := disk.size_limit(content)):
                self._notify("unreadable", path, disk.size_error(len(content), limit))
                continue
            self.take(path, content)
            self.named_files.setdefault(path)

    def add_path(self, path: str) -> None:
        """Add a file or directory from the command line."""
        shown = report_path(path)
        if reason := self.boundary.objection(path):
            self._notify("unreadable", shown, phrase("file.named-but", reason=reason))
            return
        try:
            is_directory = disk.is_directory(path)
        except FileNotFoundError, NotADirectoryError, ValueError:
            raise _missing_path_error(path) from None
        except OSError as error:
            self._notify("unreadable", shown, phrase("file.unreadable", cause=error_message(error)))
            return
        if self.excluded.ignores(f"{shown}/" if is_directory else shown):
            self._notify("skipped", shown, phrase("file.named-but-excluded"))
        elif is_directory:
            self._add_directory(shown)
            if shown != "." and not any(file.startswith(f"{shown}/") for file in self.claimed):
                for platform in self.conventions:
                    inputs = platform.input_files_below(shown, self.boundary)
                    self.named_files.update(dict.fromkeys(inputs))
        else:
            self._read(shown, is_named=True)
            self.named_files.setdefault(visible(shown))

    def take(self, path: str, raw_content: bytes, named: bool = True) -> bool:
        """Keep a file if a reader claims it, and return whether it was kept.

        A name with invisible characters is rejected, because it could pass for another file's.
        """
        content = searchable(raw_content)
        if len(content) > MAX_BYTES:
            raw_content = content  # a large plan would not fit in memory in both encodings
        sources = self.claims(path, bytes_without_schemas(content))
        if sources and visible(path) != path:
            self._notify("unreadable", path, _RENAME)
            return False
        if sources:
            self.claimed[path] = ClaimedFile(path, raw_content, content, sources, named)
            self.skipped.pop(path, None)
        else:
            self.skipped.setdefault(path, _UNCLAIMED)
        return bool(sources)

    def add_siblings(self) -> None:
        """Add the claimed siblings of single files as context.

        A claimed file gets the siblings of the same readers. An unclaimed one, such as an env
        file, gets all of them, and the files of the deployments to which it may supply values.
        """
        wanted: dict[str, set[str] | None] = {}
        for path in self.named_files:
            directory = local_paths.parent(path)
            if path in self.claimed:
                others = wanted.setdefault(directory, set())
                if others is not None:
                    others.update(self.claimed[path].sources)
            elif not exclusion.skips_file(path):
                wanted[directory] = None
                for platform in self.conventions:
                    wanted.update(dict.fromkeys(platform.directories_using(path, self.boundary)))
        for directory, sources in wanted.items():
            for path in self.boundary.files_in(directory):
                if path not in self.claimed and not exclusion.skips_file(path):
                    self._add_sibling(path, sources)

    def _add_sibling(self, path: str, sources: set[str] | None) -> None:
        if self.excluded.ignores(path) or path in self.named_files:
            return
        try:
            content = searchable(raw_content := self.boundary.content(path))
        except InputError, OSError:
            return
        if is_binary(content):
            return
        if sources is None or sources.intersection(self.claims(path, content)):
            self.take(path, raw_content, named=False)

    def add_context(self, paths: Iterable[str]) -> None:
        """Add the claimed files at `paths` as context."""
        known = set(self.claimed)
        for path in paths:
            if self.boundary.refusal(path):
                continue
            if not disk.exists(path):
                self._notify("skipped", path, phrase("file.missing"))
            elif disk.is_directory(path):
                self._add_directory(path)
            else:
                self._read(path)
        for path in self.claimed.keys() - known:
            self.claimed[path] = self.claimed[path]._replace(named=False)

    def drop_duplicate_links(self) -> None:
        """Forget links to files that were found under their own names."""
        if not self.links:
            return
        identities = {*map(self._identity, self.claimed.keys() - set(self.links))}
        # A link whose path does not say what it is for adds nothing to a file for production.
        identities |= {
            (real, "", directory)
            for real, purpose, directory in identities
            if purpose == "production"
        }
        for path in self.links:
            identity = self._identity(path)
            if identity in identities:
                del self.claimed[path]
                self.skipped[path] = "links to a file that is read under another name"
            identities.add(identity)

    def _identity(self, path: str) -> tuple[str, str, str]:
        """Return a key that is equal for a file and the links that deploy it identically."""
        real = disk.real_path(path)
        values_directory = local_paths.parent(real)
        if any(platform.takes_values_from_directory(path) for platform in self.conventions):
            values_directory = disk.real_path(local_paths.parent(path) or ".")
        return real, self.purpose(path), values_directory

    def report_ignored(self) -> None:
        """Add notices for claimed files that Git ignores."""
        for path in sorted(self.ignored)[:_MAX_IGNORED]:
            self._notify("skipped", path, _IGNORED_NOTICE)

    def _add_directory(self, directory: str) -> None:
        walk = Walk(directory, self.excluded, self.boundary, self.gitignore, self.purpose)
        for path, through_link in walk:
            if path not in self.claimed:
                self._add_walked_file(path, through_link, walk)
        self.skipped |= walk.skipped
        self._add_programs(walk)
        for path in walk.packed_charts:
            if self.excluded.ignores(path):
                self.skipped[path] = EXCLUDED
            else:
                self.packed_charts.append(visible(path))
                self.skipped[path] = "a chart archive that no rendered chart uses"
        for path, error in walk.closed:
            is_needed = path == directory or looks_like_kafka(path)
            kind: NoticeKind = "unreadable" if is_needed else "skipped"
            self._notify(
                kind, path, phrase("file.unreadable-directory", cause=error_message(error))
            )

    def _add_walked_file(self, path: str, through_link: bool, walk: Walk) -> None:
        if self.excluded.ignores(path):
            self.skipped[path] = EXCLUDED
            return
        if through_link and self.boundary.objection(path) and walk.ignores(path):
            self.skipped[path] = IGNORED
            return
        if not self._read(path):
            return
        if walk.ignores(path):
            del self.claimed[path]
            if looks_like_kafka(path):
                self._notify("skipped", path, _IGNORED_NOTICE)
            else:
                self.ignored.append(path)
            self.skipped[path] = IGNORED
        elif through_link:
            self.links.append(path)

    def _add_programs(self, walk: Walk) -> None:
        """Add the claimed programs. Those that are too large to read are bundles, not sources."""
        for path in walk.programs:
            if self.size > _MOST_BYTES:
                self.skipped[path] = str(_TOO_MUCH)
            elif self.excluded.ignores(path):
                self.skipped[path] = EXCLUDED
            elif walk.ignores(path):
                self.skipped[path] = IGNORED
            else:
                self._add_program(path)

    def _add_program(self, path: str) -> None:
        try:
            content = self.boundary.content(path)
        except InputError as problem:
            self.skipped[path] = problem.message
            return
        except OSError as error:
            self.skipped[path] = error_message(error)
            return
        if path not in self.contents and self.take(path, content):
            self.size += len(self.claimed[path].content)

    def _read(self, path: str, is_named: bool = False) -> bool:
        """Read a file and return whether it was claimed; add a notice if it is unreadable."""
        if path in self.contents:
            return False
        try:
            if self.size > _MOST_BYTES:
                self.notices.append(Notice("unreadable", "", 0, _TOO_MUCH))
                self.skipped[path] = str(_TOO_MUCH)
                return False
            content = self.boundary.content(path)
            if content.startswith(_LFS_POINTER):
                self._report_lfs_pointer(path)
            self.seen_files.append(path)
            is_taken = self.take(path, content)
            if is_taken:
                self.size += min(len(self.claimed[path].content), MAX_BYTES)  # a plan may be larger
            return is_taken
        except InputError as problem:
            self.skipped[path] = problem.message
            is_large = isinstance(problem, LimitExceeded)
            is_kafka = is_named or looks_like_kafka(path) or (is_large and self._may_deploy(path))
            if is_kafka or not is_large or disk.file_matches(path, _KAFKA):
                self._notify("unreadable" if is_kafka else "skipped", path, problem.reason)
            if is_kafka:
                self.unreadable[path] = problem
        except OSError as error:  # gone since its directory was listed
            self.skipped[path] = error_message(error)
        return False

    def _report_lfs_pointer(self, path: str) -> None:
        has_platform_format = any(platform.has_own_format(path) for platform in self.conventions)
        if looks_like_kafka(path):
            self._notify("unreadable", path, _LFS_MESSAGE)
        elif has_platform_format or path.endswith(_COMMON_FORMATS):
            self._notify("skipped", path, _LFS_MESSAGE)

    def _may_deploy(self, path: str) -> bool:
        """Return whether a file that is too large to be read may be a part of a deployment."""
        if path.endswith(".properties") or disk.file_matches(path, _BROKER_SETTINGS):
            return True
        if is_loaded_by_name(path, self.conventions) and disk.file_matches(path, _KAFKA):
            return True
        if posixpath.basename(path) == "Chart.yaml":  # Any chart may depend on one with Kafka.
            return True
        is_definition = path.endswith(_DEFINITION_FORMATS)
        return is_definition and bool(self.claims(path, searchable(disk.excerpt(path))))

    def _notify(self, kind: NoticeKind, path: str, message: Reason) -> None:
        self.notices.append(Notice(kind, visible(path), 0, message))
        self.skipped[path] = str(message)


def _missing_path_error(path: str) -> UsageError:
    remedy = "check the spelling and the current directory"
    if disk.is_link(path):
        return UsageError(f"{visible(path)} is a broken link", remedy=remedy)
    if similar := _similar_path(path):
        remedy = f"did you mean '{visible(similar)}'?"
    return UsageError(f"{visible(path)} does not exist", remedy=remedy)


def _similar_path(path: str) -> str:
    """Return the existing path whose names are closest to those of a missing one, or ""."""
    directory, name = posixpath.split(path.rstrip("/"))
    if directory and not disk.exists(directory):
        directory = _similar_path(directory)
        if not directory:
            return ""
    try:
        names = [entry.name for entry in disk.entries(directory or ".")]
    except OSError, ValueError:
        return ""
    closest = get_close_matches(name, names, n=1)
    return posixpath.join(directory, closest[0]) if closest else ""
