"""Write test files, commit them to Git, and select the files that a reader recognises."""

import subprocess
from collections.abc import Callable, Iterable, Mapping
from pathlib import Path
from types import ModuleType

from kafkalint.readers.interface import SourceFile
from kafkalint.syntax.escapes import unescaped
from kafkalint.workspace.workspace import Files

CHECKOUT = Path(__file__).resolve().parents[2]
type Tree = Callable[[Mapping[str, str]], Path]


def write(directory: Path, files: Mapping[str, str]) -> None:
    """Write `files`, a mapping of relative paths to contents, below `directory`."""
    _reject_checkout(directory)
    for path, content in files.items():
        target = directory / path
        target.parent.mkdir(parents=True, exist_ok=True)
        target.write_text(content, encoding="utf-8", newline="")


def git(*arguments: str, directory: Path | str = ".") -> str:
    """Run Git in `directory` and return its output. Raises CalledProcessError if Git fails."""
    command = ["git", "-c", "maintenance.auto=false", *arguments]
    return subprocess.check_output(
        command, cwd=directory, stderr=subprocess.DEVNULL, text=True
    ).strip()


def commit(directory: Path | str = ".") -> str:
    """Commit all files in `directory`, creating the repository if needed, and return the hash."""
    _reject_checkout(directory)
    if not Path(directory, ".git").exists():
        git("init", "-qb", "main", directory=directory)
    git("add", "-A", directory=directory)
    git("commit", "-q", "--allow-empty", "-m", "Add a broker", directory=directory)
    return git("rev-parse", "HEAD", directory=directory)


def _reject_checkout(directory: Path | str) -> None:
    assert Path(directory).resolve() != CHECKOUT, "request the fixture `tree` first"


def claimed_files(
    reader: ModuleType, files: Mapping[str, str], workspace: Files, unnamed: Iterable[str] = ()
) -> list[SourceFile]:
    """Return the files that the module `reader` recognises as its input, sorted by path.

    The paths in `unnamed` are marked as discovered, rather than named on the command line.
    """
    source_files = []
    for path in sorted(files):
        if reader.claims(path, unescaped(files[path].encode())):
            text = workspace.read(path)
            assert text is not None
            source_files.append(SourceFile(path, text, path not in unnamed))
    return source_files


def all_files() -> list[str]:
    """Return the sorted relative paths of all files below the working directory."""
    return sorted(path.as_posix() for path in Path().rglob("*") if path.is_file())
