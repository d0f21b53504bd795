"""Paths inside containers and on remote machines, compared without file access."""

from __future__ import annotations

import posixpath
from functools import lru_cache


@lru_cache(maxsize=1024)
def normalize_path(path: str) -> str:
    """Return the path in its shortest form; the root for an empty path."""
    return posixpath.normpath(path) if path else "/"


def is_within(path: str, folder: str) -> bool:
    """Return whether a path is `folder` itself or below it."""
    path, folder = normalize_path(path), normalize_path(folder)
    return path == folder or path.startswith(folder.rstrip("/") + "/")
