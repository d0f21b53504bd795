"""The playbooks that install a file, where no inventory or role leads to them."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from contextlib import suppress
from fnmatch import fnmatchcase
from posixpath import basename

from kafkalint.core import paths
from kafkalint.core.errors import InputError
from kafkalint.core.regex import regex
from kafkalint.readers.interface import Workspace
from kafkalint.syntax.comments import without_comments

_INSTALLING_TASK = regex(r"(?<![\w.])(?:ansible\.\w+\.)?(?:copy|template):")
_SOURCE = regex(r"""\bsrc(?:=|: +)["']?((?:\{\{.*?\}\}|[^\s"',}])++)""")
_EXPRESSION = regex(r"\{\{.*?\}\}")


def installing_playbook(files: Sequence[str], workspace: Workspace) -> str:
    """Return a file of the repository with a task that may copy one of these files, or "".

    Ansible searches several directories for a source, so only the base names are compared.
    """
    names = set(map(basename, files))
    # Outside a repository, only the checked directory may be read.
    roots = (workspace.repository(files[0]), *reversed(paths.parents(files[0])))
    candidates = next(filter(None, map(workspace.below, roots)), ())
    for path in candidates:
        if not path.endswith((".yml", ".yaml")):
            continue
        with suppress(InputError, OSError):
            if _may_install(workspace.source(path).decode(errors="replace"), names):
                return path
    return ""


def _may_install(text: str, names: Collection[str]) -> bool:
    if "src" not in text or not _INSTALLING_TASK.search(text):
        return False
    tasks = without_comments(text)
    for source in _SOURCE.findall(tasks):
        pattern = basename(_EXPRESSION.sub("*", source))
        is_open = not pattern.strip("*")  # such as the item of a loop, which lists the names
        if any(name in tasks if is_open else fnmatchcase(name, pattern) for name in names):
            return True
    return False
