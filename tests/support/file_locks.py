"""Exclusive locks between processes, which last until the locked file is closed."""

import sys
import time
from typing import IO

_RETRY_SECONDS = 0.1


def try_to_lock(file: IO[str]) -> bool:
    """Lock an open file, and return False if another process has locked it."""
    try:
        if sys.platform == "win32":
            import msvcrt

            msvcrt.locking(file.fileno(), msvcrt.LK_NBLCK, 1)
        else:
            import fcntl

            fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
    except BlockingIOError, PermissionError:
        return False
    return True


def wait_for_lock(file: IO[str]) -> None:
    """Lock an open file as soon as no other process has locked it."""
    while not try_to_lock(file):
        time.sleep(_RETRY_SECONDS)
