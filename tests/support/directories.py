"""Directories of files that tests write, and what a source claims of them."""

from __future__ import annotations

import subprocess
from collections.abc import Callable, Iterable, Mapping
from pathlib import Path
from types import ModuleType

from kafkalint.readers.interface import SourceFile
from kafkalint.syntax.escapes import unescaped
from kafkalint.workspace.workspace import Files

Tree = Callable[[Mapping[str, str]], Path]


def write(directory: Path, files: Mapping[str, str]) -> None:
    """Write `files`, paths below `directory` to what they hold."""
    for path, content in files.items():
        target = directory / path
        target.parent.mkdir(parents=True, exist_ok=True)
        target.write_text(content, encoding="utf-8", newline="")


def git(*words: str, directory: Path | str = ".") -> str:
    """What a command of Git prints in `directory`; it has to succeed."""
    return subprocess.check_output(
        ["git", *words], cwd=directory, stderr=subprocess.DEVNULL, text=True
    ).strip()


def commit(directory: Path | str = ".") -> str:
    """The hash of a new commit with all that is in `directory`, a repository if it was none."""
    git("init", "-qb", "main", directory=directory)
    git("add", "-A", directory=directory)
    git("commit", "-q", "--allow-empty", "-m", "Add a broker", directory=directory)
    return git("rev-parse", "HEAD", directory=directory)


def claimed(
    source: ModuleType, files: Mapping[str, str], workspace: Files, beside: Iterable[str] = ()
) -> list[SourceFile]:
    """The files that `source` claims, in order; nobody asked for those that stand in `beside`."""
    found = []
    for path in sorted(files):
        if source.claims(path, unescaped(files[path].encode())):
            text = workspace.read(path)
            assert text is not None
            found.append(SourceFile(path, text, path not in beside))
    return found


def all_files() -> list[str]:
    """Return the files below the working directory, for an audit that needs them by name."""
    return sorted(path.as_posix() for path in Path().rglob("*") if path.is_file())
