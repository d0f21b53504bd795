"""Which files are for which environment, by the words of their paths."""

from __future__ import annotations

import posixpath
from collections.abc import Callable, Iterable, Iterator, Sequence

from kafkalint.core.regex import regex

NAMES = ("prod", "production")
"""What files and folders for production itself are called."""
PRODUCTION = frozenset({*NAMES, "staging"})
DEVELOPMENT = frozenset(
    "local dev develop development test tests testing example examples sample samples "
    "demo demos poc playground quickstart tutorial tutorials".split()
)
_WORDS = regex(r"(?:[Nn]on|[Pp]re)[-_.][Pp]rod[a-z]*|[A-Z]?[a-z]+")
_FOLDERS = (
    "",
    "environments",
    "envs",
    "env",
    "vars",
    "tfvars",
    "params",
    "parameters",
    "config",
    "values",
)
_OWNERS = (".tf", "/Chart.yaml")
"""What is beside such a file in a folder is for that folder alone."""


def telling_word(path: str) -> str:
    """The last word of `path` that names an environment, "" where there is none.

    Folders above the working directory tell where a checkout is, not what it is for.
    """
    if path.startswith(("/", "..")):
        path = path.rpartition("/")[2]
    words = reversed(_WORDS.findall(path))
    return next((word for word in words if word.lower() in DEVELOPMENT | PRODUCTION), "")


def alternatives(
    folder: str, listed: Callable[[str], Sequence[str]], owners: tuple[str, ...] = _OWNERS
) -> Iterator[str]:
    """The files in a folder, and in those below it that have a file or a folder for each one."""
    for group in _FOLDERS:
        for own in ("", *NAMES):
            within = posixpath.join(folder, group, own).rstrip("/")
            paths = listed(within)
            if within == folder or not any(path.endswith(owners) for path in paths):
                yield from paths


def chart_values(folder: str, listed: Callable[[str], Sequence[str]]) -> list[str]:
    """The files of values that a Helm chart is installed with for production."""
    paths = (
        path
        for path in alternatives(folder, listed, owners=())
        if path.endswith((".yaml", ".yml"))
        and ("values" in posixpath.relpath(path, folder or ".") or _stem(path) in NAMES)
    )
    return for_production(paths, folder)


def _stem(path: str) -> str:
    return posixpath.basename(path).partition(".")[0]


def for_production(paths: Iterable[str], folder: str) -> list[str]:
    """Those of a folder's files that are for production itself."""
    return [path for path, word in _words(paths, folder).items() if word in NAMES]


def may_be_for_production(paths: Iterable[str]) -> bool:
    """Whether one of the files is for production itself, or names no environment."""
    names = (posixpath.basename(path) for path in paths)
    return any(telling_word(name).lower() in ("", *NAMES) for name in names)


def for_any(paths: Iterable[str], folder: str) -> list[str]:
    """Those of a folder's files that name no environment."""
    return [path for path, word in _words(paths, folder).items() if not word]


def _words(paths: Iterable[str], folder: str) -> dict[str, str]:
    """The telling word of each path, from `folder` on where it is below that."""
    start = posixpath.join(folder, "")
    return {path: telling_word(path.removeprefix(start)).lower() for path in paths}
