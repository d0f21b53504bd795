"""The search for files of a workspace, by path or by content."""

import posixpath
from collections.abc import Callable, Iterable, Iterator
from contextlib import suppress
from fnmatch import fnmatchcase

from kafkalint.core import paths as local_paths
from kafkalint.core.errors import InputError, LimitExceeded
from kafkalint.core.limits import Budget
from kafkalint.syntax.crd_schemas import bytes_without_schemas
from kafkalint.syntax.text import Text
from kafkalint.workspace import disk
from kafkalint.workspace.access import Workspace
from kafkalint.workspace.workspace import searchable

_UNSUPPORTED = ("{", "}", "\\", "[!", "[^")
_MAX_ALTERNATIVES = 100


def resolve(directory: str, path: str) -> str:
    """Return the report path of `path` relative to `directory`; "" is the working directory."""
    joined = local_paths.normalize(local_paths.join(directory, path))
    if joined.startswith(".."):
        joined = local_paths.relative(joined)
    return "" if joined == "." else joined


def repository_root(path: str, workspace: Workspace) -> str:
    """Return the root of a file's repository, relative if `path` is."""
    root = workspace.repository(path)
    return resolve("", root if local_paths.is_absolute(path) else local_paths.relative(root))


def _is_yaml(path: str) -> bool:
    return path.endswith((".yaml", ".yml"))


def files_with(
    paths: Iterable[str],
    has_keywords: Callable[[str], bool],
    workspace: Workspace,
    has_name: Callable[[str], bool] = _is_yaml,
) -> Iterator[Text]:
    """Yield the files among `paths` with a name and keywords. The others do not count as used."""
    for path in filter(has_name, paths):
        with suppress(InputError):
            if mentions(path, has_keywords, workspace) and (text := workspace.read(path)):
                yield text


def mentions(
    path: str, has_keywords: Callable[[str], bool], workspace: Workspace, limit: int | None = None
) -> bool:
    """Return whether a file has keywords, even an unloadable one, without marking it as used.

    With a `limit`, a larger file has none unless it starts like a script.
    """
    try:
        content = workspace.source(path)
        if limit and len(content) > limit and not content.startswith(b"#!"):
            return False
        content = searchable(content)
    except LimitExceeded:
        # Other files of that size are logs or data, which only quote commands.
        is_script = path.endswith((".sh", ".bash"))
        return is_script and has_keywords(workspace.searchable_text(path))
    except InputError, OSError:
        return False
    if disk.is_compiled(path, content):
        return False
    return has_keywords(bytes_without_schemas(content).decode(errors="replace"))


def glob(
    directory: str, pattern: str, workspace: Workspace, budget: Budget, directories: bool = False
) -> list[str]:
    """Return the files or directories that match a pattern with wildcards and `**`."""
    matches: set[str] = set()
    pending = [(directory, pattern.strip("/").split("/"))]
    while pending:
        current, (part, *rest) = pending.pop()
        if rest and not has_wildcard(part):
            pending.append((resolve(current, part), rest))
            continue
        paths = workspace.directories(current) if rest or directories else workspace.list(current)
        budget.spend(10 + len(paths))
        names = ((path, posixpath.basename(path)) for path in paths)
        paths = [path for path, name in names if name != ".git" and fnmatchcase(name, part)]
        if not rest:
            matches.update(paths)
        elif part == "**":
            pending += [(current, rest), *((path, [part, *rest]) for path in paths)]
        else:
            pending += [(path, rest) for path in paths]
    return sorted(matches)


def has_wildcard(pattern: str) -> bool:
    """Return whether a pattern has `*`, `?` or a class of characters."""
    return any(character in pattern for character in "*?[")


def alternatives(pattern: str) -> list[str] | None:
    """Return the patterns that `*.{yaml,yml}` stands for in the glob libraries of Go.

    Returns None for what is not supported: escapes, negated classes and several groups.
    """
    patterns = [pattern]
    before, _, rest = pattern.partition("{")
    group, brace, after = rest.partition("}")
    if brace and group.count(",") < _MAX_ALTERNATIVES:
        patterns = [before + choice + after for choice in group.split(",")]
    is_supported = not any(mark in item for item in patterns for mark in _UNSUPPORTED)
    return patterns if is_supported else None
