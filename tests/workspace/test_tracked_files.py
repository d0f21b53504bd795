"""Checking whether Git tracks a path, also outside a repository and in a corrupt one."""

from pathlib import Path

import pytest
from directories import Tree, commit

from kafkalint.workspace.tracked_files import TrackedFiles


@pytest.fixture
def repository(tree: Tree) -> Path:
    tree({"infra/server.properties": "node.id=1\n"})
    commit()
    return tree({"infra/local.properties": "node.id=2\n"})


def test_directory_with_tracked_file_is_tracked(repository: Path) -> None:
    (repository / "infra-old").mkdir()
    tracked = TrackedFiles()

    assert tracked.holds("infra/server.properties")
    assert tracked.holds(str(repository / "infra"))
    assert tracked.holds("infra/local.properties") is False
    assert tracked.holds("infra-old/") is False


def test_nothing_is_tracked_outside_of_repositories(tmp_path: Path) -> None:
    assert TrackedFiles().holds(str(tmp_path / "server.properties")) is False


def test_corrupt_repository_makes_tracked_files_unknown(tmp_path: Path) -> None:
    (tmp_path / ".git").mkdir()

    assert TrackedFiles().holds(str(tmp_path / "server.properties")) is None
