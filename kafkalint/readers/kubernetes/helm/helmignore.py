"""The files of a chart that Helm does not pack."""

from __future__ import annotations

import posixpath
from collections.abc import Callable, Sequence
from fnmatch import fnmatchcase

from kafkalint.syntax.text import Text


def ignored(
    folder: str, files: Sequence[str], load: Callable[[str], Text | None]
) -> frozenset[str]:
    """Return the files of a chart that its `.helmignore` excludes."""
    path = posixpath.join(folder, ".helmignore")
    text = load(path) if path in files else None
    lines = [line.strip() for line in text.plain.splitlines()] if text else []
    patterns = [line for line in lines if line and line[0] != "#"]

    if not patterns:
        return frozenset()

    def matches(name: str, pattern: str) -> bool:
        glob, parts = pattern.strip("/"), name.split("/")
        parts = parts[:-1] if pattern.endswith("/") else parts
        candidates = (
            ["/".join(parts[: glob.count("/") + 1])] if "/" in pattern.rstrip("/") else parts
        )
        return any(fnmatchcase(candidate, glob) for candidate in candidates)

    return frozenset(
        path
        for path in files
        for name in [posixpath.relpath(path, folder or ".")]
        if any(matches(name, pattern) for pattern in patterns)
    )
