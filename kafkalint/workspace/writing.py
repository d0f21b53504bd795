"""Writing of the user's files, all or nothing.

New content is complete on disk before it takes a file's place, so neither a full disk nor an
interruption leaves a part of it.
"""

import errno
import os
import shutil
import stat
import sys
from collections.abc import Iterable
from contextlib import suppress
from typing import Any, Self

from kafkalint.core import paths
from kafkalint.workspace import disk

_DEFAULT_MODE = 0o666
_IRREPLACEABLE = (errno.EACCES, errno.EPERM, errno.EROFS, errno.EBUSY)
"""The errors for a file in a closed directory, of another owner, or mounted into a container."""


class Transaction:
    """Files that are written together when the `with` block ends, or not at all if it fails.

    An existing file keeps its owner and permissions. All methods raise OSError.
    """

    def __init__(self) -> None:
        self._staged: dict[str, str] = {}  # the temporary file for each real path
        self._temporary: list[str] = []

    def __enter__(self) -> Self:
        return self

    def __exit__(self, error_type: type[BaseException] | None, *_: object) -> None:
        try:
            if error_type is None:
                self._commit()
        finally:
            for path in self._temporary:
                with suppress(FileNotFoundError):
                    os.unlink(path)

    def write(self, path: str, content: bytes, mode: int = _DEFAULT_MODE) -> None:
        """Create or replace a regular file, with permissions no wider than `mode`."""
        reject_untrusted_links(path)
        real = disk.real_path(path)
        self._staged[real] = self._stage(real, content, mode)

    def rewrite(self, path: str, content: bytes, around: Iterable[str]) -> None:
        """Replace a file for which `disk.is_rewritable` holds."""
        if not disk.is_rewritable(path, around):
            raise OSError(errno.ELOOP, disk.NOT_REWRITABLE)
        self.write(disk.real_path(path), content)

    def _stage(self, path: str, content: bytes, mode: int) -> str:
        """Write a temporary file that can take the place of `path`, and return its path."""
        keeps_metadata = os.path.exists(path) and not _is_wider(os.stat(path).st_mode, mode)
        temporary = paths.join(paths.parent(path), f".{os.urandom(8).hex()}.kafkalint")
        flags = os.O_WRONLY | os.O_CREAT | os.O_EXCL | disk.BINARY
        descriptor = os.open(temporary, flags, 0o600 if keeps_metadata else mode)
        self._temporary.append(temporary)
        with open(descriptor, "wb") as file:
            file.write(content)
            file.flush()
            os.fsync(descriptor)  # Some file systems report a full disk only now.
            if keeps_metadata:
                # Not by its name: another user of the directory could put a link there meanwhile.
                _copy_metadata(path, descriptor if os.utime in os.supports_fd else temporary)
        return temporary

    def _commit(self) -> None:
        # A rename can fail too, so each file but the last needs a copy to return to.
        backups = {}
        for path in filter(os.path.exists, list(self._staged)[:-1]):
            with open(path, "rb") as file:
                backups[path] = self._stage(path, file.read(), _DEFAULT_MODE)
        replaced = []
        try:
            for path, temporary in self._staged.items():
                os.replace(temporary, path)
                replaced.append(path)
        except BaseException:
            for path in replaced:
                if path in backups:
                    os.replace(backups[path], path)
                else:
                    os.unlink(path)
            raise


def write(path: str, text: str, mode: int = _DEFAULT_MODE) -> None:
    """Write `text` to a file, a pipe or a device, keeping its line endings.

    Args:
        path: Where to write. Links in a repository or below the working directory (unless that is
            "/") are untrusted and are not followed.
        text: The whole content.
        mode: The widest permissions that a regular file may have afterwards.

    Raises:
        OSError: It cannot be written. A regular file is then unchanged.
    """
    reject_untrusted_links(path)
    content = encoded(text)
    if is_stream(path):
        with open(path, "wb") as stream:
            _narrow(stream.fileno(), path, mode)
            stream.write(content)
        return
    exists = os.path.exists(path)
    if exists and not os.access(path, os.W_OK):  # A rename would ignore its permissions.
        raise OSError(errno.EACCES, os.strerror(errno.EACCES))
    try:
        with Transaction() as transaction:
            transaction.write(path, content, mode)
    except OSError as problem:
        if not exists or problem.errno not in _IRREPLACEABLE:
            raise
        _overwrite(path, content, mode)


def encoded(text: str) -> bytes:
    """Return text as UTF-8, with escapes for the undecodable bytes of file names."""
    return text.encode("utf-8", "backslashreplace")


def _overwrite(path: str, content: bytes, mode: int) -> None:
    """Write a file in place. It first grows to the new size, which is what a full disk rejects."""
    with open(path, "r+b") as file:
        _narrow(file.fileno(), path, mode)
        size = file.seek(0, os.SEEK_END)
        try:
            with open(path, "ab") as end:
                end.write(content[size:])
        except OSError:
            file.truncate(size)
            raise
        file.seek(0)
        file.write(content)
        file.truncate()


def is_stream(path: str) -> bool:
    """Return whether a path is a pipe, a device, or an open descriptor such as /dev/stdout."""
    if os.path.exists(path) and not os.path.isfile(path):
        return True
    return any(map(disk.differs_by_process, disk.links_in_path(path)))


def reject_untrusted_links(path: str) -> None:
    """Raise OSError if a path has a link that `write` does not follow."""
    here = paths.working_directory()
    is_root = paths.parent(here) == here
    for link in disk.links_in_path(path):
        directory = disk.real_path(paths.parent(link))
        if disk.repository(directory) or (paths.is_within(directory, here) and not is_root):
            raise OSError(errno.ELOOP, "a link in the repository points outside it")


def _is_wider(present: int, mode: int) -> bool:
    return bool(present & _DEFAULT_MODE & ~mode)


def _narrow(descriptor: int, path: str, mode: int) -> None:
    present = os.fstat(descriptor).st_mode
    if stat.S_ISREG(present) and _is_wider(present, mode):
        os.chmod(path, mode)


def _copy_metadata(source: str, target: Any) -> None:
    old = os.stat(source)
    new = os.stat(target)
    if sys.platform != "win32" and (old.st_uid, old.st_gid) != (new.st_uid, new.st_gid):
        os.chown(target, old.st_uid, old.st_gid)  # the broker may read it only as these
    shutil.copystat(source, target)  # the mode, and ACLs on Linux
    os.utime(target)
