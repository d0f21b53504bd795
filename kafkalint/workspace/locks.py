"""A lock for the moment in which a process compares a file with what it read, and replaces it.

It is a file beside the locked one, as in Git. A lock on the file itself would not outlast the
rename that replaces it, and would prevent that rename on Windows.
"""

import os
import time
from collections.abc import Iterator
from contextlib import contextmanager, suppress

from kafkalint.core import paths
from kafkalint.core.errors import UsageError
from kafkalint.workspace import disk, writing

_ATTEMPTS = 500
_PAUSE_SECONDS = 0.02


@contextmanager
def locked(path: str) -> Iterator[None]:
    """Keep other processes of kafkalint from locking a file, which need not exist.

    A device is not locked, nor is a file in a directory where no file can be created.

    Raises:
        UsageError: The lock was not released within ten seconds.
        OSError: The lock cannot be created.
    """
    writing.reject_untrusted_links(path)
    real = disk.real_path(path)
    if writing.is_stream(path) or not os.access(paths.parent(real), os.W_OK):
        yield
        return
    lock = f"{real}.kafkalint-lock"
    _acquire(lock, path)
    try:
        yield
    finally:
        with suppress(FileNotFoundError):
            os.unlink(lock)


def _acquire(lock: str, path: str) -> None:
    for remaining in reversed(range(_ATTEMPTS)):
        try:
            os.close(os.open(lock, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600))
        except FileExistsError:
            time.sleep(_PAUSE_SECONDS)
        except PermissionError:
            # Windows reports this for a file that is being deleted.
            if os.name != "nt" or not remaining:
                raise
            time.sleep(_PAUSE_SECONDS)
        else:
            return
    raise UsageError(
        "is locked by another run of kafkalint",
        path=path,
        remedy=f"if none is running, delete {paths.relative(lock)}",
    )
