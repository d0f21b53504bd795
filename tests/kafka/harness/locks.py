"""File locks that coordinate concurrent test processes, including those of other checkouts."""

import os
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import IO

from file_locks import try_to_lock, wait_for_lock

_reserved_locks: list[IO[str]] = []


def cache_directory() -> Path:
    """Return the directory for downloads and locks, which is outside the checkout."""
    home = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache")
    return home / "kafkalint-tests"


@contextmanager
def exclusive_lock(name: str) -> Iterator[None]:
    """Hold the lock `name`, waiting until other processes release it."""
    with _open_lock_file(name) as file:
        wait_for_lock(file)
        yield


def try_to_reserve(name: str) -> bool:
    """Try to take the lock `name` until this process exits, and return whether that succeeded."""
    file = _open_lock_file(name)
    if not try_to_lock(file):
        file.close()
        return False
    _reserved_locks.append(file)
    return True


def _open_lock_file(name: str) -> IO[str]:
    path = cache_directory() / "locks" / name
    path.parent.mkdir(parents=True, exist_ok=True)
    return path.open("w")
