"""Fixtures and environment settings for all tests."""

import gc
import os
from collections.abc import Mapping
from pathlib import Path

import pytest
from checked_changes import ChangeResult, CheckChange
from directories import CHECKOUT, Tree, commit, git, write
from invocation import Audit, Cli, audit_files, run_cli
from multitool import Multitool, install
from real_kafka_summary import (  # noqa: F401
    pytest_configure,
    pytest_sessionfinish,
    pytest_terminal_summary,
    pytest_testnodedown,
)

from kafkalint.core import limits
from kafkalint.workspace.git import tree as git_tree

pytest_plugins = ["file_durations"]

ALLOCATIONS_BETWEEN_COLLECTIONS = 100_000
# Virtual environments that tests create get the pinned versions too.
os.environ.setdefault("PIP_CONSTRAINT", str(CHECKOUT / "constraints.txt"))
# They import a small part of what they install, so compiling it all would be wasted.
os.environ.setdefault("PIP_COMPILE", "false")
# Ignore the user's Git configuration, which may lack a name or sign every commit.
os.environ |= {"GIT_CONFIG_GLOBAL": os.devnull, "GIT_CONFIG_SYSTEM": os.devnull}
os.environ |= {f"GIT_{role}_NAME": "ops" for role in ("AUTHOR", "COMMITTER")}
os.environ |= {f"GIT_{role}_EMAIL": "ops@example.com" for role in ("AUTHOR", "COMMITTER")}
# The advice for a change depends on the event, which must not be that of our own CI job.
os.environ.pop("GITHUB_EVENT_NAME", None)
os.environ.pop("CI_COMMIT_BRANCH", None)
# Output wraps at this width, which the user's shell or pytest-xdist's parent process may have set.
os.environ.pop("COLUMNS", None)


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption(
        "--update",
        action="store_true",
        help="rewrite the files of expected output instead of comparing them; review the diff",
    )


@pytest.fixture
def update(request: pytest.FixtureRequest) -> bool:
    """Return whether to rewrite expected output instead of comparing it (`--update`)."""
    return bool(request.config.getoption("--update"))


@pytest.fixture
def checkout() -> Path:
    """Return the root directory of this repository."""
    return CHECKOUT


@pytest.fixture
def tree(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Tree:
    """Return a function that writes files into a temporary working directory.

    The directory starts empty, at `tmp_path / "project"`. The function returns its path.
    """
    directory = tmp_path / "project"
    directory.mkdir()
    monkeypatch.chdir(directory)

    def write_files(files: Mapping[str, str]) -> Path:
        write(directory, files)
        return directory

    return write_files


@pytest.fixture
def subdirectory(tree: Tree, monkeypatch: pytest.MonkeyPatch) -> None:
    """Work one level lower, so that the test can write files outside its repository."""
    Path("repository").mkdir()
    monkeypatch.chdir("repository")


@pytest.fixture
def audit(tree: Tree) -> Audit:
    """Return `audit_files`, which writes files into the temporary directory and audits them."""
    return audit_files


@pytest.fixture
def cli(tree: Tree) -> Cli:
    """Return `run_cli`, which runs a kafkalint command in the temporary directory."""
    return run_cli


@pytest.fixture
def check_change(tree: Tree) -> CheckChange:
    """Return a function that commits the files `base`, then commits and checks the edits `head`.

    An empty text in `head` deletes the file. `accept` adds a `Kafkalint-Accept` commit trailer.
    """

    def commit_and_check(
        base: Mapping[str, str], head: Mapping[str, str], accept: str = ""
    ) -> ChangeResult:
        tree(base)
        revision = commit()
        tree(head)
        for path in (path for path, text in head.items() if not text):
            git("rm", "-f", path)
        commit()
        if accept:
            git(
                "commit", "--allow-empty", "-m", f"Kafkalint-Accept: {accept}: agreed with the team"
            )
        result = run_cli(
            "check", "--since", revision, "--format=json", "--format=markdown=comment.md"
        )
        report = result.json
        assert not [notice for notice in report["notices"] if notice["kind"] == "bug"]
        return ChangeResult(
            result.status,
            {finding["rule"] for finding in report["findings"] if finding["new"]},
            [(change["effect"], change["subject"]) for change in report["changes"]],
            Path("comment.md").read_text(),
            report["changes"],
        )

    return commit_and_check


@pytest.fixture(scope="session")
def multitool() -> Multitool:
    """Install and return the SARIF Multitool, Microsoft's validator of SARIF files."""
    return install()


def pytest_sessionstart() -> None:
    """Raise the limit of memory, which is meant for one command, in a process that runs many."""
    limits.MAX_PROCESS_BYTES = 6 << 30


def pytest_runtest_setup() -> None:
    """Forget Git's trees: a test can have the directory and the commits of an earlier one."""
    git_tree.cache_clear()


def pytest_collection_finish() -> None:
    """Speed up tests: exempt existing objects from garbage collection, and collect less often."""
    gc.collect()
    gc.freeze()
    gc.set_threshold(ALLOCATIONS_BETWEEN_COLLECTIONS)


@pytest.fixture
def low_size_limit(monkeypatch: pytest.MonkeyPatch) -> None:
    """Lower the size limit of files to 1 MB, so that one above it is quick to write and to read."""
    monkeypatch.setattr("kafkalint.workspace.disk.MAX_BYTES", 1_000_000)
    monkeypatch.setattr("kafkalint.cli.audit_setup.MAX_BYTES", 1_000_000)
