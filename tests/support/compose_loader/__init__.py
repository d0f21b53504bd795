"""Compose's own loader, which says whether Compose takes a project, and with which variables.

`main.go` is built once with what the Go proxy gives, and kept in the user's cache.
"""

from __future__ import annotations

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
BUILD_SECONDS = 600
LOAD_SECONDS = 300

Project = Sequence[Path]
"""The files of a project, in the order in which Compose merges them."""


def refusals(projects: Iterable[Project]) -> list[str]:
    """What Compose has against each of these projects, "" for nothing."""
    return [answer["refusal"] for answer in _answers(projects)]


def environment(project: Project, service: str) -> dict[str, str | None]:
    """The variables of a service; None for one that only the shell could give."""
    (answer,) = _answers([project])
    assert not answer["refusal"], answer["refusal"]
    return dict(answer["environments"][service] or {})


def _answers(projects: Iterable[Project]) -> list[Any]:
    orders = "".join("\t".join(map(str, files)) + "\n" for files in projects)
    done = subprocess.run(
        [str(_program())],
        input=orders,
        capture_output=True,
        text=True,
        timeout=LOAD_SECONDS,
        env={},  # no variable of this machine fills one of a project
        check=False,
    )
    assert done.returncode == 0, done.stderr[-2000:]
    return [json.loads(line) for line in done.stdout.splitlines()]


def _program() -> Path:
    """The built program. Skips where there can be none; fails so in CI."""
    digest = hashlib.sha256(b"".join((HERE / name).read_bytes() for name in SOURCES)).hexdigest()
    cache = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "kafkalint-tests"
    program = cache / f"compose-loader-{digest[:12]}"
    cache.mkdir(parents=True, exist_ok=True)
    with (cache / "compose-loader.lock").open("w") as lock:
        wait_for_lock(lock)  # another run of the tests may be about the same
        if not program.exists():
            _build(program)
    return program


def _build(program: Path) -> None:
    go = shutil.which("go")
    if go is None:
        _not_run("Go is not installed")
    done = subprocess.run(
        [go, "build", "-o", f"{program}.new", "."],
        cwd=HERE,
        env={**os.environ, "CGO_ENABLED": "0"},
        capture_output=True,
        text=True,
        timeout=BUILD_SECONDS,
        check=False,
    )
    if done.returncode:
        _not_run(f"Go cannot build it: {done.stderr[-300:]}")
    Path(f"{program}.new").rename(program)


def _not_run(reason: str) -> NoReturn:
    unavailable(f"Compose's own loader was not run, because {reason}")
