"""The files near a script or template that refer to it by name."""

import posixpath
import re
from collections.abc import Callable, Iterator

from kafkalint.core import paths
from kafkalint.syntax.text import Text
from kafkalint.workspace.access import Workspace, read_or_none

_MAX_PARENTS = 3


def mention_of(path: str) -> re.Pattern[str]:
    """Return the pattern of a file's whole name."""
    name = re.escape(posixpath.basename(path))
    return re.compile(rf"(?<![\w.-]){name}(?![\w.-])")


def referring_files(
    path: str, is_candidate: Callable[[str], object], workspace: Workspace
) -> Iterator[Text]:
    """Yield the nearby files whose path passes `is_candidate`, and that mention the file `path`."""
    mention = mention_of(path)
    for candidate in filter(is_candidate, nearby_files(path, workspace)):
        text = read_or_none(workspace, candidate)
        if text is not None and mention.search(text.code):
            yield text


def nearby_files(path: str, workspace: Workspace) -> Iterator[str]:
    """Yield the files of the three directories above a file, and of their subdirectories."""
    for parent in paths.parents(path)[:_MAX_PARENTS]:
        for directory in (parent, *workspace.directories(parent)):
            yield from workspace.list(directory)
