"""What all tests share."""

from __future__ import annotations

import gc
import os
from collections.abc import Callable, Mapping
from pathlib import Path

import pytest
from directories import write
from multitool import Multitool, install
from real_kafka import (  # noqa: F401
    pytest_configure,
    pytest_sessionfinish,
    pytest_terminal_summary,
    pytest_testnodedown,
)

CHECKOUT = Path(__file__).parent.parent
ALLOCATIONS_BETWEEN_COLLECTIONS = 100_000
# Environments that tests make get the versions that the tests themselves run with.
os.environ.setdefault("PIP_CONSTRAINT", str(CHECKOUT / "constraints.txt"))
# Git does the same for everyone: whoever runs the tests may have no name, or sign every commit.
os.environ |= {"GIT_CONFIG_GLOBAL": os.devnull, "GIT_CONFIG_SYSTEM": os.devnull}
os.environ |= {f"GIT_{role}_NAME": "ops" for role in ("AUTHOR", "COMMITTER")}
os.environ |= {f"GIT_{role}_EMAIL": "ops@example.com" for role in ("AUTHOR", "COMMITTER")}
# The advice for a change depends on the event, which must not be that of our own CI job.
os.environ.pop("GITHUB_EVENT_NAME", None)


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption(
        "--update",
        action="store_true",
        help="write what came out into the files of expected output, then read the diff",
    )


@pytest.fixture
def update(request: pytest.FixtureRequest) -> bool:
    """Whether expected output is to be rewritten instead of compared."""
    return bool(request.config.getoption("--update"))


@pytest.fixture
def checkout() -> Path:
    """The directory that holds pyproject.toml."""
    return CHECKOUT


@pytest.fixture
def tree(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Callable[[Mapping[str, str]], Path]:
    """Writes files, paths to what they hold, below the working directory, and gives that."""
    here = tmp_path / "project"
    here.mkdir()
    monkeypatch.chdir(here)

    def written(files: Mapping[str, str]) -> Path:
        write(here, files)
        return here

    return written


@pytest.fixture(scope="session")
def multitool() -> Multitool:
    """The public SARIF multitool."""
    return install()


def pytest_collection_finish() -> None:
    """Keep the garbage collector from rescanning the collected tests and each growing model."""
    gc.collect()
    gc.freeze()
    gc.set_threshold(ALLOCATIONS_BETWEEN_COLLECTIONS)
