"""Paths of this machine's files, written with "/" on every system.

This is the only module that knows the system's separator. A path that comes from outside (the
command line, an editor, the operating system) passes through `with_slashes` once. Windows accepts
"/" in its calls, so nothing is converted back. There, an absolute path is like "C:/infra".

The functions of `posixpath` that only split, join or normalize text work on these paths too. Those
that use the working directory do not. Paths in containers and on other machines are POSIX paths.
"""

import os
import posixpath
import unicodedata
from collections.abc import Iterable
from functools import cache
from pathlib import PurePath

type StrPath = str | os.PathLike[str]


def with_slashes(path: StrPath) -> str:
    """Return a path of this system with "/" as its separator."""
    return os.fspath(path).replace(os.path.sep, "/")


def working_directory() -> str:
    """Return the absolute path of the working directory, with its links resolved."""
    directory = os.getcwd()
    return _canonical(directory) if os.name == "nt" else directory


@cache
def _canonical(directory: str) -> str:
    """Resolve what Windows keeps as it was typed: case, short names, links and mapped drives."""
    return resolve(directory)


def is_absolute(path: str) -> bool:
    """Return whether a path starts at the root of the file system or of a drive."""
    return path.startswith("/") or os.path.isabs(path)


def join(directory: str, *names: str) -> str:
    """Join paths without normalizing them. An absolute one replaces those before it."""
    return with_slashes(os.path.join(directory, *names))


def normalize(path: str) -> str:
    """Remove ".", ".." and repeated separators, without resolving links."""
    return with_slashes(os.path.normpath(path))


def composed(path: str) -> str:
    """Return a path in Unicode's form NFC, as people type it. macOS may store it decomposed."""
    return unicodedata.normalize("NFC", path)


def absolute(path: str) -> str:
    """Return the normalized absolute form of a path, without resolving links."""
    if not os.path.isabs(path):
        path = os.path.join(working_directory(), path)
    path = with_slashes(os.path.abspath(path))
    return _in_case_of_working_directory(path) if os.name == "nt" else path


def _in_case_of_working_directory(path: str) -> str:
    """Respell the directories that a path shares with it: editors write "c:" for "C:"."""
    names = path.split("/")
    for index, name in enumerate(working_directory().split("/")[: len(names)]):
        if os.path.normcase(name) != os.path.normcase(names[index]):
            break
        names[index] = name
    return "/".join(names)


def resolve(path: str, *, strict: bool = False) -> str:
    """Return the absolute path with its links resolved. Raises like `os.path.realpath`."""
    return with_slashes(os.path.realpath(path, strict=strict))


def relative(path: str, start: str = ".") -> str:
    """Return `path` relative to the directory `start`, or absolute if it is on another drive.

    "" is the working directory.
    """
    try:
        return with_slashes(os.path.relpath(absolute(path), absolute(start)))
    except ValueError:
        return absolute(path)


def parent(path: str) -> str:
    """Return the directory part of a path: "" for a plain name, and a root for itself."""
    return os.path.dirname(path)


def parents(path: str) -> list[str]:
    """Return the directories in a path, innermost first; a relative path ends with "."."""
    return [directory.as_posix() for directory in PurePath(path).parents]


def with_parents(path: str) -> list[str]:
    """Return an absolute path and the directories that contain it, innermost first."""
    result = [path]
    while parent(result[-1]) != result[-1]:
        result.append(parent(result[-1]))
    return result


def as_prefix(directory: str) -> str:
    """Return the text that the paths below a directory start with; "" for ""."""
    if not directory or directory.endswith("/"):
        return directory
    return f"{directory}/"


def is_within(path: str, directory: str) -> bool:
    """Return whether `path` is `directory` or lies below it, without resolving links."""
    prefix = os.path.normcase(as_prefix(absolute(directory)))
    return os.path.normcase(as_prefix(absolute(path))).startswith(prefix)


def common_directory(directories: Iterable[str]) -> str:
    """Return the innermost directory that contains absolute directories; "" across drives."""
    try:
        return with_slashes(os.path.commonpath(list(directories)))
    except ValueError:
        return ""


def directory_of(path: str) -> str:
    """Return the directory of a file, or "." for the working directory."""
    return posixpath.dirname(path) or "."
