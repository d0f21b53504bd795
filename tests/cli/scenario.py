"""Parse and run scenarios: text files with input files, commands and their expected output.

A scenario has this format:

    What the scenario shows, in a sentence or two.

    === file infra/compose.yml
    services: ...
    === environment NO_COLOR=1
    === stdin
    ...
    === run kafkalint check infra --select durability
    === status 1
    === stdout
    ...
    === stderr
    ...

A file is written before the `run` below it, and `copy DIRECTORY` copies a directory of this
repository. `status`, `stdout` and `stderr` belong to the `run` above them; they default to 0 and
to no output. `{version}` stands for kafkalint's version.
"""

import io
import re
import shlex
import shutil
import sys
from dataclasses import dataclass, field
from pathlib import Path

import pytest
from directories import CHECKOUT
from invocation import run_cli

from kafkalint import __version__

_HEADER = re.compile(r"^=== (\w+)(?: (.*))?$")


@dataclass
class Run:
    """One command of a scenario, with its inputs, exit status and output."""

    command: str
    status: int = 0
    stdout: str = ""
    stderr: str = ""
    stdin: str = ""
    environment: dict[str, str] = field(default_factory=dict)
    files: dict[str, str] = field(default_factory=dict)
    directories: list[str] = field(default_factory=list)


@dataclass
class Scenario:
    path: Path
    sections: list[tuple[str, str, str]]  # kind, argument, body

    @staticmethod
    def read(path: Path) -> Scenario:
        sections: list[tuple[str, str, str]] = [("prose", "", "")]
        for line in path.read_text(encoding="utf-8").splitlines(keepends=True):
            if header := _HEADER.match(line.rstrip("\n")):
                sections.append((header[1], header[2] or "", ""))
            else:
                kind, argument, body = sections[-1]
                sections[-1] = (kind, argument, body + line)
        return Scenario(path, sections)

    def write(self, runs: list[Run]) -> None:
        """Rewrite the scenario file so that it expects the status and output of `runs`."""
        remaining = iter(runs)
        out = ""
        for kind, argument, body in self.sections:
            if kind in ("status", "stdout", "stderr"):
                continue
            out += body if kind == "prose" else f"=== {kind} {argument}".rstrip() + f"\n{body}"
            if kind == "run":
                actual = next(remaining)
                out += f"=== status {actual.status}\n"
                for name, text in (("stdout", actual.stdout), ("stderr", actual.stderr)):
                    out += f"=== {name}\n{text}" if text else ""
        self.path.write_text(out, encoding="utf-8")

    def runs(self) -> list[Run]:
        runs: list[Run] = []
        stdin, environment = "", {}
        files: dict[str, str] = {}
        directories: list[str] = []
        for kind, argument, body in self.sections:
            if kind == "environment":
                name, _, value = argument.partition("=")
                environment = {**environment, name: value}
            elif kind == "file":
                files[argument] = body
            elif kind == "copy":
                directories.append(argument)
            elif kind == "stdin":
                stdin = body
            elif kind == "run":
                runs.append(
                    Run(
                        argument,
                        stdin=stdin,
                        environment=environment,
                        files=files,
                        directories=directories,
                    )
                )
                files, directories = {}, []
            elif kind == "status":
                runs[-1].status = int(argument)
            elif kind == "stdout":
                runs[-1].stdout = body
            elif kind == "stderr":
                runs[-1].stderr = body
        return runs


def execute(step: Run, monkeypatch: pytest.MonkeyPatch) -> Run:
    """Write the step's files, run its command, and return the actual status and output."""
    for directory in step.directories:
        shutil.copytree(CHECKOUT / directory, ".", dirs_exist_ok=True)
    program, *arguments = shlex.split(step.command)
    assert program == "kafkalint"
    with monkeypatch.context() as patch:
        for name, value in {"COLUMNS": "80", **step.environment}.items():
            patch.setenv(name, value)
        content = io.BytesIO(step.stdin.encode())
        patch.setattr(sys, "stdin", io.TextIOWrapper(content, encoding="utf-8"))
        result = run_cli(*arguments, files=step.files)
    return Run(
        step.command, result.status, _mask_version(result.stdout), _mask_version(result.stderr)
    )


def _mask_version(text: str) -> str:
    return text.replace(__version__, "{version}")
