"""Load projects with compose-go, the loader of Docker Compose, to compare kafkalint with it.

`main.go` is built once, with modules from the Go proxy, and kept in the user's cache.
"""

import hashlib
import json
import os
import shutil
import subprocess
from collections.abc import Iterable, Sequence
from pathlib import Path
from typing import Any, NoReturn

from file_locks import wait_for_lock
from tools import unavailable

HERE = Path(__file__).parent
SOURCES = ("go.mod", "go.sum", "main.go")
BUILD_TIMEOUT_SECONDS = 600
LOAD_TIMEOUT_SECONDS = 300

type Project = Sequence[Path]
"""The files of a project, in the order in which Compose merges them."""


def load_errors(projects: Iterable[Project]) -> list[str]:
    """Return Compose's error for each project; "" if Compose accepts it."""
    return [result["error"] for result in _load(projects)]


def environment(project: Project, service: str) -> dict[str, str | None]:
    """Return a service's variables, with None for one that takes its value from the shell."""
    (result,) = _load([project])
    assert not result["error"], result["error"]
    return dict(result["environments"][service] or {})


def _load(projects: Iterable[Project]) -> list[Any]:
    project_lines = "".join("\t".join(map(str, files)) + "\n" for files in projects)
    process = subprocess.run(
        [str(_program())],
        input=project_lines,
        capture_output=True,
        text=True,
        timeout=LOAD_TIMEOUT_SECONDS,
        env={},  # keep this machine's variables out of the interpolation
        check=False,
    )
    assert process.returncode == 0, process.stderr[-2000:]
    return [json.loads(line) for line in process.stdout.splitlines()]


def _program() -> Path:
    """Return the path of the binary built from `main.go`, or else skip the test (fail in CI)."""
    digest = hashlib.sha256(b"".join((HERE / name).read_bytes() for name in SOURCES)).hexdigest()
    cache = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "kafkalint-tests"
    program = cache / f"compose-loader-{digest[:12]}"
    cache.mkdir(parents=True, exist_ok=True)
    with (cache / "compose-loader.lock").open("w") as lock:
        wait_for_lock(lock)  # another test process may be building it
        if not program.exists():
            _build(program)
    return program


def _build(program: Path) -> None:
    go = shutil.which("go")
    if go is None:
        _not_run("Go is not installed")
    process = subprocess.run(
        [go, "build", "-o", f"{program}.new", "."],
        cwd=HERE,
        env={**os.environ, "CGO_ENABLED": "0"},
        capture_output=True,
        text=True,
        timeout=BUILD_TIMEOUT_SECONDS,
        check=False,
    )
    if process.returncode:
        _not_run(f"Go cannot build it: {process.stderr[-300:]}")
    Path(f"{program}.new").rename(program)


def _not_run(reason: str) -> NoReturn:
    unavailable(f"Compose's loader was not run, because {reason}")
