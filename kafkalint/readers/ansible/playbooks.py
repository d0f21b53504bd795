"""The playbooks that install a file, where no inventory or role leads to them."""

from collections.abc import Iterable, Sequence
from contextlib import suppress
from fnmatch import fnmatchcase
from posixpath import basename

from kafkalint.core import paths
from kafkalint.core.errors import InputError
from kafkalint.core.regex import regex
from kafkalint.syntax.comments import without_comments
from kafkalint.workspace.access import Workspace

_INSTALLING_TASK = regex(r"(?<![\w.])(?:ansible\.\w+\.)?(?:copy|template|synchronize):")
_DESTINATION = regex(r"\bdest[:=]")
_SOURCE = regex(r"""\bsrc(?:=|: +)["']?([\w./*-]+)""")
_PATTERN = regex(r"(?<![\w./*-])[\w./-]*+\*[\w./*-]*+")
_EXPRESSION = regex(r"\{\{[^{}]*+\}\}")
_PLAYBOOK_DIRECTORY = regex(r"(?i)ansible|playbook|\A(?:plays|deploy|roles|tasks)\Z")


def installing_playbook(files: Sequence[str], workspace: Workspace) -> str:
    """Return a file of the repository with a task that may copy one of these files, or ""."""
    # Outside a repository, only the checked directory may be read.
    roots = (workspace.repository(files[0]), *reversed(paths.parents(files[0])))
    candidates = next(filter(None, map(workspace.below, roots)), ())
    return _first_installing(candidates, files, workspace)


def has_playbook_nearby(file: str, workspace: Workspace) -> bool:
    """Return whether a task in or beside a parent directory may copy a file.

    It is cheap enough for every audit, and unlike parsing a project, it marks no file as used.
    """
    repository = workspace.repository(file)
    parents = (parent for parent in paths.parents(file) if paths.is_within(parent, repository))
    candidates: list[str] = []
    for parent in parents:
        candidates += workspace.list(parent)
        for directory in workspace.directories(parent):
            if _PLAYBOOK_DIRECTORY.search(basename(directory)):
                candidates += workspace.below(directory)
    return bool(_first_installing(candidates, [file], workspace))


def _first_installing(candidates: Iterable[str], files: Sequence[str], workspace: Workspace) -> str:
    for path in candidates:
        if not path.endswith((".yml", ".yaml")):
            continue
        with suppress(InputError, OSError):
            if _may_install(workspace.source(path).decode(errors="replace"), files):
                return path
    return ""


def _may_install(text: str, files: Sequence[str]) -> bool:
    """Return whether tasks name a file, its directory or a pattern for it.

    Ansible searches several directories for a source, so only the ends of the paths are compared.
    """
    if not (_DESTINATION.search(text) and _INSTALLING_TASK.search(text)):
        return False
    tasks = without_comments(text)
    if any(basename(file) in tasks for file in files):
        return True
    tasks = _EXPRESSION.sub("*", tasks)
    patterns = [pattern for pattern in _PATTERN.findall(tasks) if "." in basename(pattern)]
    patterns += [f"{source.rstrip('/')}/*" for source in _SOURCE.findall(tasks)]
    ends = [pattern.lstrip("./") for pattern in patterns if pattern.strip("*./")]
    return any(fnmatchcase(f"/{file}", f"*/{end}") for file in files for end in ends)
