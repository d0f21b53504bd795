"""Querying Git for files never runs a program that the repository's configuration names."""

from pathlib import Path

import pytest
from directories import Tree, commit

from kafkalint.workspace import git
from kafkalint.workspace.commits import committed


@pytest.fixture
def repository(tree: Tree) -> Path:
    tree({"infra/server.properties": "node.id=1\n"})
    commit()
    return tree({"infra/local.properties": "node.id=2\n"})


def test_tracked_files_are_relative_to_the_directory(repository: Path) -> None:
    assert [*(git.index(".") or ())] == ["infra/server.properties"]
    assert [*(git.index("infra") or ())] == ["server.properties"]


def test_directory_without_a_repository_has_no_tracked_files(tree: Tree) -> None:
    assert git.index(str(Path.cwd())) is None
    assert not git.commit("HEAD")


def test_programs_of_the_repository_are_not_started(repository: Path) -> None:
    with (repository / ".git/config").open("a") as config:
        config.write("[core]\n\tfsmonitor = touch started;\n")

    assert [*(git.index(".") or ())] == ["infra/server.properties"]
    assert not (repository / "started").exists()


def test_no_transport_is_started_whatever_the_repository_allows(repository: Path) -> None:
    """kafkalint blocks all transports, because older Git versions ignore GIT_NO_LAZY_FETCH."""
    with (repository / ".git/config").open("a") as config:
        config.write('[protocol "ext"]\n\tallow = always\n')

    git._run(".", "fetch", "ext::touch started")

    assert not (repository / "started").exists()


def test_repository_committed_as_plain_files_is_not_queried(
    repository: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    forged, files = repository / "forged", repository / "forged/infra"
    files.mkdir(parents=True)
    (files / "server.properties").write_text("node.id=3\n")
    commit(files)
    for entry in (files / ".git").iterdir():
        entry.rename(forged / entry.name)
    (files / ".git").rmdir()
    with (forged / "config").open("a") as config:
        config.write(f"[core]\n\tbare = false\n\tworktree = {files}\n")
    monkeypatch.chdir(files)

    assert committed("HEAD", "server.properties") is None
    assert git.index(".") is None
