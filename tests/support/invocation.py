"""Run kafkalint on the working directory, through its Python interface or its command line.

Tests get these functions as the fixtures `audit` and `cli`. A module's own helper calls them
directly, and the module then needs `pytestmark = pytest.mark.usefixtures("tree")`.
"""

import io
import json
from collections.abc import Callable, Mapping, Sequence
from contextlib import redirect_stderr, redirect_stdout
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from directories import write

from kafkalint.audit import Options, audit_paths, find_configuration
from kafkalint.cli import run
from kafkalint.engine.report import Report


@dataclass(frozen=True)
class CommandResult:
    """The exit status and the output of a command."""

    status: int
    stdout: str
    stderr: str

    @property
    def json(self) -> Any:
        """The parsed standard output."""
        return json.loads(self.stdout)


type Audit = Callable[..., Report]
type Cli = Callable[..., CommandResult]


def audit_files(
    files: Mapping[str, str] | None = None, *, paths: Sequence[str] = (".",), **options: Any
) -> Report:
    """Write the files, audit the working directory, and assert that no reader or rule crashed.

    Args:
        files: The contents to write first, by relative path.
        paths: The files and directories to audit.
        **options: The fields of `Options`. A `.kafkalint.yaml` is loaded as the command loads it.
    """
    if files:
        write(Path(), files)
    if "configuration" not in options:
        options["configuration"] = find_configuration(paths)
    report = audit_paths(paths, Options(**options))
    assert not report.crashes
    return report


def run_cli(*arguments: str, files: Mapping[str, str] | None = None) -> CommandResult:
    """Write the files, and run `kafkalint` with the arguments in this process."""
    if files:
        write(Path(), files)
    stdout = _captured_stream()
    stderr = _captured_stream()
    with redirect_stdout(stdout), redirect_stderr(stderr):
        status = run(arguments)
    return CommandResult(
        status, stdout.buffer.getvalue().decode(), stderr.buffer.getvalue().decode()
    )


def _captured_stream() -> io.TextIOWrapper[io.BytesIO]:
    # Not a StringIO, because `fix` writes its diff as bytes.
    return io.TextIOWrapper(io.BytesIO(), encoding="utf-8", newline="", write_through=True)
