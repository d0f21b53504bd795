"""A write that fails midway leaves every file as it was, and no new one."""

import errno
import os
import shutil
import signal
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from unittest import mock

import pytest
from directories import CHECKOUT, Tree, all_files
from invocation import Cli

from kafkalint.workspace import writing

resource = pytest.importorskip("resource")

SNAPSHOT = str(CHECKOUT / "tests/stored/0.1.0/snapshot.json")
FIX = ("fix", "--new", "--write", "--env=production")


@pytest.fixture(autouse=True)
def _deployment(tree: Tree) -> None:
    shutil.copy(CHECKOUT / "tests/deployments/apache/compose.yml", ".")


def contents() -> dict[str, bytes]:
    return {path: Path(path).read_bytes() for path in all_files()}


@contextmanager
def files_limited_to(size: int) -> Iterator[None]:
    """Make the system reject a write after `size` bytes of a file, as a full disk does."""
    limits = resource.getrlimit(resource.RLIMIT_FSIZE)
    handler = signal.signal(signal.SIGXFSZ, signal.SIG_IGN)
    # Python would cache the bytecode of a deferred import truncated, and fail to load it later.
    with mock.patch.object(sys, "dont_write_bytecode", True):
        resource.setrlimit(resource.RLIMIT_FSIZE, (size, limits[1]))
        try:
            yield
        finally:
            resource.setrlimit(resource.RLIMIT_FSIZE, limits)
            signal.signal(signal.SIGXFSZ, handler)


@pytest.mark.slow
@pytest.mark.parametrize(
    "command",
    [
        ("check", "--write-baseline=earlier.json"),
        ("check", "--format=sarif=earlier.json"),
        ("check", "--format=html=new.html"),
        ("init",),
        ("live", f"--from-snapshot={SNAPSHOT}", "--format=prometheus=earlier.json"),
        FIX,
    ],
    ids=" ".join,
)
def test_full_disk_changes_no_file(cli: Cli, command: tuple[str, ...]) -> None:
    Path("earlier.json").write_text('{"version": 1, "files": [], "findings": []}')
    before = contents()

    with files_limited_to(100):
        result = cli(*command)

    assert result.status == 2
    assert "cannot be written" in result.stderr
    assert contents() == before


@pytest.mark.slow
def test_full_disk_keeps_the_earlier_plan_in_place(cli: Cli) -> None:
    command = ("plan", f"--from-snapshot={SNAPSHOT}", "--out=plan")
    cli(*command)
    with Path("plan/README.md").open("a", encoding="utf-8") as readme:
        readme.write("Step 1 is done.\n")
    before = contents()

    with files_limited_to(100):
        assert cli(*command).status == 2

    assert contents() == before


@pytest.mark.slow
@pytest.mark.parametrize("call", ["fsync", "replace"])
@pytest.mark.parametrize("failing", [2, 3])
def test_fix_writes_no_file_if_a_later_one_fails(
    cli: Cli, monkeypatch: pytest.MonkeyPatch, call: str, failing: int
) -> None:
    before = contents()
    real = getattr(os, call)
    calls = []

    def fail_once(*arguments: object) -> None:
        calls.append(arguments)
        if len(calls) == failing:
            raise OSError(errno.ENOSPC, "No space left on device")
        real(*arguments)

    monkeypatch.setattr(os, call, fail_once)
    result = cli(*FIX)

    assert result.status == 2
    assert "No file was changed" in result.stderr
    assert not result.stdout
    assert contents() == before


def test_file_that_cannot_be_replaced_is_written_in_place(monkeypatch: pytest.MonkeyPatch) -> None:
    def is_mounted(*_: object) -> None:
        raise OSError(errno.EBUSY, "Device or resource busy")

    monkeypatch.setattr(os, "replace", is_mounted)
    Path("report.txt").write_text("the earlier report")

    writing.write("report.txt", "short")
    with files_limited_to(10), pytest.raises(OSError, match="too large"):
        writing._overwrite("report.txt", b"x" * 100, 0o666)

    assert Path("report.txt").read_text() == "short"
    assert all_files() == ["compose.yml", "report.txt"]


def test_report_keeps_the_permissions_of_its_file(cli: Cli) -> None:
    Path("report.json").touch(0o640)

    cli("check", "--format=json=report.json")

    assert Path("report.json").stat().st_mode & 0o777 == 0o640


@pytest.mark.slow
def test_standard_output_stays_the_file_that_the_shell_opened() -> None:
    command = [sys.executable, "-m", "kafkalint", "check", "--format=json", "-o", "/dev/stdout"]
    with Path("../report.json").open("w+b") as redirected:
        subprocess.run(command, stdout=redirected, check=False)
        assert b'"findings"' in redirected.read()

    assert b'"findings"' in subprocess.run(command, capture_output=True, check=False).stdout
