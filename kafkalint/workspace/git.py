"""Queries to Git: the index, changes, and the trees and blobs of commits.

No other module runs Git, and none reads `.git`. The repository is untrusted, so Git runs with
hooks, file system monitors, transports and pagers disabled, and never fetches an object.
Every query raises UnavailableError if Git does not answer in time.
"""

import hashlib
import io
import os
import shutil
import subprocess
from collections.abc import Iterable, Mapping
from functools import lru_cache
from typing import IO, NamedTuple

from kafkalint.core import paths
from kafkalint.core.errors import UnavailableError
from kafkalint.core.phrases import Argument, phrase
from kafkalint.workspace import disk

# The modes of entries, from gitformat-index(5) and git-fast-import(1).
DIRECTORY = "040000"
LINK = "120000"
SUBMODULE = "160000"

# Our timeout per command, so that a stuck Git process cannot hang a CI job.
_TIMEOUT_SECONDS = 30
_SHA1_LENGTH = 40
_MAX_SMALL_BYTES = 1_000_000
_MAX_BATCH_BYTES = 50_000_000
_SETTINGS = (
    *("core.fsmonitor=false", f"core.hooksPath={os.devnull}"),
    "safe.bareRepository=explicit",  # a checkout can contain another repository as plain files
    "safe.directory=*",  # in a container, the checkout often belongs to another user
)
_ENVIRONMENT = {
    **{"GIT_OPTIONAL_LOCKS": "0", "GIT_NO_LAZY_FETCH": "1", "GIT_TERMINAL_PROMPT": "0"},
    **{"GIT_CONFIG_NOSYSTEM": "1", "GIT_CONFIG_GLOBAL": os.devnull},  # filters that fetch files
    "GIT_ALLOW_PROTOCOL": "none",  # which no configuration of a repository outranks
}
_HOOK_VARIABLES = frozenset(
    f"GIT_{name}"
    for name in "DIR WORK_TREE INDEX_FILE COMMON_DIR PREFIX OBJECT_DIRECTORY SHALLOW_FILE "
    "ALTERNATE_OBJECT_DIRECTORIES CONFIG_PARAMETERS CONFIG_COUNT".split()
)
"""Variables that Git sets for hooks. They would redirect commands to the hook's repository."""


class Entry(NamedTuple):
    """A file, link, submodule or directory in a tree or in the index.

    Attributes:
        skips_worktree: Whether the index says that it need not be on disk, as for the files
            outside a sparse checkout.
    """

    mode: str
    object_id: str
    skips_worktree: bool = False


type Tree = Mapping[str, Mapping[str, Entry]]
"""The entries of a commit, by the path of their directory ("" for the root) and their name."""


class Edit(NamedTuple):
    """A tracked file that may differ on disk from a commit.

    Attributes:
        before: Its entry in the commit, or None if it is new.
        mode: Its mode on disk, or "" if it is deleted.
        repository: The root of the repository that tracks it.
    """

    before: Entry | None
    mode: str
    repository: str

    def has_mode(self, mode: str) -> bool:
        """Return whether either version is of some kind, such as a link."""
        return mode in (self.mode, self.before and self.before.mode)


class _Difference(NamedTuple):
    """A changed file. A path is "" in the revision that lacks the file."""

    before: str
    after: str
    mode: str


def index(directory: str) -> dict[str, Entry] | None:
    """Return the tracked files below `directory` by relative path.

    Returns None without a repository or without Git.
    """
    output = _run(directory, "ls-files", "-z", "-t", "--stage")
    if output is None:
        return None
    entries = {}
    for record in _records(output):
        fields, _, name = record.partition("\t")  # "H 100644 ID 0\tname"
        tag, mode, object_id, _ = fields.split()
        entries[name] = Entry(mode, object_id, skips_worktree=tag == "S")
    return entries


def ignored(repository: str) -> frozenset[str]:
    """Return the ignored files and the outermost ignored directories, relative to the root."""
    options = ("--others", "--ignored", "--exclude-standard", "--directory")
    output = _run(repository, "ls-files", "-z", *options) or b""
    return frozenset(name.rstrip("/") for name in _records(output))


def would_ignore(path: str) -> bool:
    """Return whether Git would ignore a file, which need not exist."""
    return _run(".", "check-ignore", "--quiet", "--", f"./{paths.relative(path)}") is not None


@lru_cache(maxsize=4)
def tree(repository: str, commit_id: str) -> Tree:
    """List all entries of a commit, without reading their content.

    Raises:
        UnavailableError: The clone lacks one of the commit's trees.
    """
    output = _run(repository, "ls-tree", "-r", "-t", "-z", "--full-tree", commit_id)
    if output is None:
        raise missing_object_error(phrase("git.directories"), commit_id)
    directories: dict[str, dict[str, Entry]] = {"": {}}
    for record in _records(output):
        fields, _, path = record.partition("\t")  # "100644 blob ID\tpath"
        mode, _, object_id = fields.split()
        directory, _, name = path.rpartition("/")
        directories.setdefault(directory, {})[name] = Entry(mode, object_id)
    return directories


def copy_blob(repository: str, object_id: str, file: IO[bytes]) -> bool:
    """Write a blob to a file on disk, and return whether the clone has it."""
    return _run(repository, "cat-file", "blob", object_id, output=file) is not None


def blob(repository: str, object_id: str) -> bytes | None:
    """Return the content of a small blob, or None if the clone lacks it."""
    return _run(repository, "cat-file", "blob", object_id)


def small_blobs(repository: str, object_ids: Iterable[str]) -> dict[str, bytes]:
    """Return the small ones of some blobs with two processes, as far as the clone has them."""
    sizes = _run(repository, "cat-file", "--batch-check", lines=object_ids) or b""
    wanted = {}
    room = _MAX_BATCH_BYTES
    for object_id, kind, *size in map(str.split, sizes.decode().splitlines()):
        if kind == "blob" and int(size[0]) <= min(room, _MAX_SMALL_BYTES):
            wanted[object_id] = int(size[0])
            room -= wanted[object_id]

    output = _run(repository, "cat-file", "--batch=", lines=wanted) if wanted else None
    if output is None:
        return {}
    stream = io.BytesIO(output)  # Each blob stands between two line ends.
    return {object_id: stream.read(size + 2)[1:-1] for object_id, size in wanted.items()}


def is_blob(content: bytes, object_id: str) -> bool:
    """Return whether `content` is that of a blob, as stored or as checked out with CRLF."""
    algorithm = "sha1" if len(object_id) == _SHA1_LENGTH else "sha256"
    for stored in (content, content.replace(b"\r\n", b"\n")):
        if hashlib.new(algorithm, b"blob %d\0%b" % (len(stored), stored)).hexdigest() == object_id:
            return True
    return False


def missing_object_error(subject: Argument, commit_id: str) -> UnavailableError:
    """Return the error for a part of a commit that the clone lacks, with a command to get it."""
    short_id = commit_id[:10]
    # Unlike `git fetch --refetch`, this fetches only the objects that differ from the checkout.
    command = f"git diff --shortstat {short_id}"
    return UnavailableError(
        phrase("git.missing-object", subject=subject, commit=short_id, command=command)
    )


def boolean_setting(repository: str, name: str, default: bool) -> bool:
    """Return a setting of a repository."""
    answer = _run(repository, "config", "--type=bool", name)
    return default if answer is None else answer.strip() == b"true"


def path_in_repository(path: str) -> str | None:
    """Return `path` relative to the working directory's repository, or None if it is outside.

    Links inside the repository are not resolved, because a pull request can change them.
    """
    repository = disk.repository(".")
    if not repository:
        return None
    root = disk.real_path(repository)
    for directory in reversed(paths.with_parents(paths.absolute(path))):
        if disk.real_path(directory) == root:
            return paths.relative(path, directory)
    return None


def is_in_own_checkout(path: str) -> bool:
    """Return whether `path` is in the working directory's repository, and not in one inside it.

    A job can check out another repository at any path, whatever a commit has there.
    """
    with disk.showing(disk.WORKING_TREE):
        name = path_in_repository(path)
        if name is None:
            return False
        repository = disk.repository(".")
        nearest = disk.repository(paths.join(repository, name))
        # A commit cannot contain a `.git`, but it can contain a link to a directory that has one.
        links = set(disk.links_in_path(nearest)).difference(disk.links_in_path(repository))
        return nearest == repository or bool(links)


def changes(revision: str) -> dict[str, str] | None:
    """Map the files changed since `revision` to their earlier paths; "" for added files.

    Paths are relative to the working directory. In very large changes, and if the clone lacks
    the content of a deleted or added file, only exact renames are detected. Returns None if Git
    fails.
    """
    differences = _differences(revision)
    if differences is None:
        return None
    return {difference.after: difference.before for difference in differences if difference.after}


def edits(revision: str, repository: str = "") -> dict[str, Edit] | None:
    """Return the tracked files that were added, edited or deleted since `revision`.

    Paths are relative to the working directory, whose repository is the default. Returns None if
    Git fails.
    """
    words = ("diff-index", "--raw", "-z", "--ignore-submodules=dirty", "--end-of-options")
    root = repository or _root()
    output = _run(root, *words, revision, "--")
    if output is None:
        return None
    records = _records(output)
    found = {}
    for fields, name in zip(records[::2], records[1::2], strict=True):
        old_mode, mode, old_id, _, status = fields.removeprefix(":").split()
        before = None if status == "A" else Entry(old_mode, old_id)
        edit = Edit(before, "" if status == "D" else mode, root)
        found[_from_working_directory(root, name)] = edit
    return found


def staged_paths() -> set[str]:
    """Return the files in which the index differs from HEAD, relative to the working directory."""
    staged: set[str] = set()
    for difference in _differences("HEAD") or ():
        staged.update(filter(None, (difference.before, difference.after)))
    return staged


def may_have_new_links(revision: str) -> bool:
    """Return whether a link or a submodule was added or changed since `revision`.

    The index is used, because a CI step may have written through a link and then removed it.
    """
    differences = _differences(revision)
    if differences is None:
        return True
    return any(difference.mode in (LINK, SUBMODULE) for difference in differences)


def _differences(revision: str) -> list[_Difference] | None:
    root = _root()
    words = ("diff", "--cached", "--ignore-submodules=none", "-l400", "-z", "--raw")
    output = _run(root, *words, "--find-renames", "--end-of-options", revision, "--")
    if output is None:  # Exact renames need no blobs.
        output = _run(root, *words, "--find-renames=100%", "--end-of-options", revision, "--")
    if output is None:
        return None

    records = iter(_records(output))
    differences = []
    for fields in records:
        _, mode, _, _, status = fields.split()  # ":100644 100644 ID ID R90"
        before = after = _from_working_directory(root, next(records))
        if status.startswith("R"):
            after = _from_working_directory(root, next(records))
        elif status == "A":
            before = ""
        elif status == "D":
            after = ""
        differences.append(_Difference(before, after, mode))
    return differences


def commit(revision: str, repository: str = "") -> str:
    """Return the commit ID of `revision`, or "". The default repository is the current one."""
    words = ("rev-parse", "--verify", "-q", "--end-of-options", f"{revision}^{{commit}}")
    return (_run(repository or _root(), *words) or b"").decode().strip()


def commit_date(commit_id: str, repository: str) -> str:
    """Return the day of a commit in its committer's time zone, as "2027-01-31"; or ""."""
    words = ("rev-list", "-1", "--format=%cs", "--end-of-options", commit_id, "--")
    _header, _, date = (_run(repository, *words) or b"").decode().partition("\n")
    return date.strip()


def has_submodule(repository: str, revision: str, name: str) -> bool:
    """Return whether a path of a repository is a submodule in `revision`."""
    output = _run(repository, "ls-tree", "--end-of-options", revision, f"./{name}") or b""
    return output.startswith(SUBMODULE.encode())


def submodule_has(path: str, commit_id: str) -> bool:
    """Return whether a submodule is checked out at a path without links, and has a commit."""
    return is_checked_out(path) and bool(commit(commit_id, path))


def is_checked_out(submodule: str) -> bool:
    """Return whether the working tree has a repository at a path without links."""
    with disk.showing(disk.WORKING_TREE):
        is_linked = disk.real_path(submodule) != paths.absolute(submodule)
        return not is_linked and disk.exists(paths.join(submodule, ".git"))


def merge_base(revision: str) -> str:
    """Return the merge base of HEAD and `revision`, or "" if the clone lacks it.

    Returns `revision` itself if a complete history has no merge base, or several.
    """
    points = _run(_root(), "merge-base", "--all", "--end-of-options", "HEAD", revision) or b""
    if len(points.split()) == 1:
        return points.decode().strip()
    tip = commit(revision)
    if points or not is_shallow():
        return tip
    # A shallow clone hides the parents of its oldest commit, but that commit still names them.
    header, _, _ = (_run(_root(), "cat-file", "commit", "HEAD") or b"").partition(b"\n\n")
    return tip if f"parent {tip}".encode() in header.splitlines() else ""


def messages_since(commit_id: str) -> str:
    """Return the messages of the commits that HEAD adds to a commit, the newest first."""
    words = ("rev-list", "--format=%B%n", "--end-of-options", f"{commit_id}..HEAD", "--")
    return (_run(_root(), *words) or b"").decode("utf-8", "replace")


def remotes() -> list[str]:
    """Return the names of the remotes of the working directory's repository."""
    return os.fsdecode(_run(_root(), "remote") or b"").split()


def is_shallow() -> bool:
    """Return whether the working directory's repository has a truncated history."""
    answer = _run(_root(), "rev-parse", "--is-shallow-repository") or b""
    return answer.strip() == b"true"


def _root() -> str:
    """Return the repository root; any other directory could be disguised as a bare repository."""
    return disk.repository(".") or "."


def _from_working_directory(root: str, name: str) -> str:
    return paths.relative(paths.join(root, name))


def _records(output: bytes) -> list[str]:
    return os.fsdecode(output).split("\0")[:-1]


def _run(
    directory: str, *arguments: str, output: IO[bytes] | None = None, lines: Iterable[str] = ()
) -> bytes | None:
    """Run Git with `lines` as its input, and return what it prints, unless that goes to `output`.

    Returns None if Git fails or is not installed.
    """
    program = shutil.which("git")
    if program is None or not paths.is_absolute(program):  # It may be the repository's own.
        return None
    environment = {k: v for k, v in os.environ.items() if k not in _HOOK_VARIABLES}
    options = [word for setting in _SETTINGS for word in ("-c", setting)]
    try:
        process = subprocess.run(
            [program, *options, *arguments],
            cwd=directory or ".",
            env={**environment, **_ENVIRONMENT},
            input="".join(f"{line}\n" for line in lines).encode(),
            stdout=output or subprocess.PIPE,
            stderr=subprocess.DEVNULL,
            timeout=_TIMEOUT_SECONDS,
            check=False,
        )
    except subprocess.TimeoutExpired:
        message = phrase("git.timeout", arguments=arguments[0], seconds=_TIMEOUT_SECONDS)
        raise UnavailableError(message) from None
    except OSError, ValueError:
        return None
    if process.returncode != 0:
        return None
    return process.stdout or b""
