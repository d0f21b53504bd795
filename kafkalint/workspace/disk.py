"""All access to the user's files and folders goes through here."""

from __future__ import annotations

import errno
import os
import re
import stat
from collections.abc import Callable, Iterable
from contextlib import suppress
from typing import Any, NamedTuple

from kafkalint.core.errors import LimitExceeded, UnreadableError
from kafkalint.syntax.text import MAX_BYTES

MAX_RECORD = 256_000_000
"""Bytes of what machines record in JSON: a large plan has hundreds of megabytes."""

_LONGEST_MATCH = 100
"""Bytes of a match that the blocks of a long text may cut in two."""

UNRESOLVED = os.path.join(os.devnull, "unresolved")
"""The real path of what cannot be followed to its end. No file is there, or can be."""
_LONGEST_NAME = 255

_RECORDS = (b'"terraform_version"', b'"deployment"')


class Entry(NamedTuple):
    """What a folder holds under a name; a link is what it leads to, and `is_link` too."""

    name: str
    is_folder: bool
    is_file: bool
    is_link: bool


def content(path: str) -> bytes:
    """The content of the regular file `path`.

    Raises FileNotFoundError or NotADirectoryError where there is none, UnreadableError
    where it cannot be read, LimitExceeded where it is larger than `largest` allows.
    """
    try:
        descriptor = os.open(path, os.O_RDONLY | getattr(os, "O_NONBLOCK", 0))
    except (FileNotFoundError, NotADirectoryError):
        raise
    except ValueError as error:  # a name that no file can have
        raise FileNotFoundError(str(error)) from None
    except OSError as error:
        if error.errno == errno.ENAMETOOLONG:
            raise FileNotFoundError(str(error)) from None
        raise UnreadableError(f"cannot be read: {say(error)}", path=path) from None
    try:
        return _read_regular(descriptor, path)
    except OSError as error:
        raise UnreadableError(f"cannot be read: {say(error)}", path=path) from None
    finally:
        os.close(descriptor)


def _read_regular(descriptor: int, path: str) -> bytes:
    status = os.fstat(descriptor)
    if not stat.S_ISREG(status.st_mode):
        raise UnreadableError("is not a regular file; pipe its content to - instead", path=path)
    if status.st_size > MAX_BYTES:
        limit = largest(os.read(descriptor, 512))
        os.lseek(descriptor, 0, os.SEEK_SET)
        if status.st_size > limit:
            raise LimitExceeded(too_large(status.st_size, limit), path=path)
    held = os.read(descriptor, status.st_size + 1)
    while len(held) < status.st_size and (more := os.read(descriptor, MAX_BYTES)):
        held += more
    return held


def holds(path: str, pattern: re.Pattern[bytes]) -> bool:
    """Whether the text at `path`, however long, matches in lower case; no if unreadable."""
    tail = b"\n"
    try:
        with open(path, "rb") as file:
            if is_binary(file.peek()):
                return False
            while block := file.read(2**20):
                block = tail + block.lower()
                if pattern.search(block):
                    return True
                tail = block[-_LONGEST_MATCH:]
    except OSError:
        pass
    return False


def entries(folder: str) -> list[Entry]:
    """What is in the folder, by name. Raises OSError or ValueError where it cannot be told."""
    with os.scandir(folder or ".") as listing:
        return sorted(
            [Entry(e.name, _holds(e.is_dir), _holds(e.is_file), e.is_symlink()) for e in listing]
        )


def is_folder(path: str) -> bool:
    """Whether there is a folder at `path`. Raises OSError or ValueError where nothing is."""
    return stat.S_ISDIR(os.stat(path).st_mode)


def is_link(path: str) -> bool:
    """Whether there is a link at `path`, even one to nothing, or may be: it is too long to tell."""
    try:
        return stat.S_ISLNK(os.lstat(path).st_mode)
    except (OSError, ValueError) as error:
        return _is_too_long(error)


def _is_too_long(error: Exception) -> bool:
    """Whether the system refused a path that may exist, and that a shorter one may lead to."""
    if not isinstance(error, OSError) or error.errno != errno.ENAMETOOLONG:
        return False
    names = os.fsencode(error.filename).split(os.sep.encode())
    return all(len(name) <= _LONGEST_NAME for name in names)


def exists(path: str) -> bool:
    """Whether there is anything at `path`, even a link to nothing."""
    return os.path.lexists(path)


def links_on_the_way(path: str) -> list[str]:
    """The links among `path` and its folders, the outermost first, as absolute paths."""
    way, links = os.path.join(os.getcwd(), path), []
    while os.path.dirname(way) != way:
        links += [way] if is_link(way) else []
        way = os.path.dirname(way)
    return links[::-1]


def real_path(path: str) -> str:
    """`path` without links; as it is where no file can have that name.

    UNRESOLVED where a part of the way is longer than the system's limit for paths: Python takes a
    link there for a file, but the system follows it.
    """
    whole = os.path.join(os.getcwd(), path)
    try:
        return whole if _has_too_many_links(whole) else os.path.realpath(whole, strict=True)
    except OSError as error:
        with suppress(RecursionError):  # links that lead to links, behind a missing folder
            return UNRESOLVED if _is_too_long(error) else os.path.realpath(path)
        return UNRESOLVED
    except ValueError:
        return path


def _has_too_many_links(path: str) -> bool:
    """Whether the system gives up on following it, which Python does much later."""
    try:
        os.stat(path)
    except OSError as error:
        return error.errno == errno.ELOOP
    return False


def write(path: str, text: str, mode: int = 0o666) -> None:
    """Write `text` to the file `path`, which gets no wider permissions than `mode`.

    A checkout can hold links that a stranger chose, so none is followed that lies in any
    repository, or below the working directory (unless that is "/"). Raises OSError.
    """
    here = os.path.join(os.getcwd(), "")
    for link in links_on_the_way(path):
        folder = os.path.join(real_path(os.path.dirname(link)), "")
        if repository(folder) or (folder.startswith(here) and os.path.dirname(here) != here):
            raise OSError(errno.ELOOP, "a link in the repository points outside it")
    descriptor = os.open(path, os.O_WRONLY | os.O_CREAT | os.O_TRUNC, mode)
    with open(descriptor, "w", encoding="utf-8", errors="backslashreplace") as file:
        present = os.fstat(descriptor).st_mode
        if stat.S_ISREG(present) and present & 0o666 & ~mode:
            os.chmod(path, mode)
        file.write(text)


def rewrite(path: str, content: bytes, around: Iterable[str]) -> None:
    """Replace the content of a file that is there, all at once, and keep its owner and permissions.

    It has to lie in one of the files or folders `around`, and no link may be on the way from
    there: a stranger may have put it into the checkout. Raises OSError.
    """
    import shutil  # which takes as long to load as a small check

    real = real_path(path)
    for root in around:
        below = os.path.relpath(os.path.abspath(path), os.path.abspath(root))
        if below.split(os.sep)[0] != ".." and real == os.path.normpath(
            os.path.join(real_path(root), below)
        ):
            break
    else:
        raise OSError(errno.ELOOP, "it is not in a checked folder, or a link leads to it")
    beside = f"{real}.{os.urandom(8).hex()}.kafkalint"
    descriptor = os.open(beside, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600)
    try:
        with open(descriptor, "wb") as file:
            file.write(content)
            file.flush()
            # Not by its name: another user of the folder could put a link there meanwhile.
            opened: Any = descriptor if os.utime in os.supports_fd else beside
            old, new = os.stat(real), os.stat(opened)
            if (old.st_uid, old.st_gid) != (new.st_uid, new.st_gid):
                os.chown(opened, old.st_uid, old.st_gid)  # the broker may read it only as these
            shutil.copystat(real, opened)  # the mode, and ACLs on Linux
            os.utime(opened)
        os.replace(beside, real)
    except OSError:
        os.unlink(beside)
        raise


def differs_by_process(link: str) -> bool:
    """Whether a link may lead elsewhere for each process, as /proc/self/cwd does."""
    names = os.readlink(link).split(os.sep)
    return "cwd" in names or "fd" in names or real_path(link).startswith("/proc/")


def repository(folder: str) -> str:
    """The absolute path of the repository's folder that `folder` is in; "" where there is none."""
    folder = os.path.abspath(folder)
    while not exists(os.path.join(folder, ".git")):
        folder, name = os.path.split(folder)
        if not name:
            return ""
    return folder


def largest(head: bytes) -> int:
    """How many bytes a file may have that begins with `head`."""
    start = head[:512]
    is_record = start.lstrip()[:1] == b"{" and any(mark in start for mark in _RECORDS)
    return MAX_RECORD if is_record else MAX_BYTES


def too_large(size: int, limit: int = MAX_BYTES) -> str:
    """What to say of `size` bytes, more than `limit`."""
    return f"{size / 1e6:,.1f} MB; files up to {limit // 1_000_000} MB are read"


def say(error: OSError) -> str:
    """What the system says of `error`: "permission denied"."""
    return (error.strerror or str(error)).lower()


def is_binary(head: bytes) -> bool:
    """Whether it begins like no text does; UTF-16 must have been turned into UTF-8 before."""
    return b"\0" in head[:4096]


def _holds(check: Callable[[], bool]) -> bool:
    try:
        return check()
    except OSError:  # a link to itself
        return False
