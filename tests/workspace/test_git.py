"""Git is asked for names and for committed content, and starts nothing of the repository's own."""

from __future__ import annotations

from pathlib import Path

import pytest
from directories import commit

from kafkalint.workspace import git


@pytest.fixture
def repository(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    (tmp_path / "infra").mkdir()
    (tmp_path / "infra/server.properties").write_text("node.id=1\n")
    commit(tmp_path)
    (tmp_path / "infra/local.properties").write_text("node.id=2\n")
    monkeypatch.chdir(tmp_path)
    return tmp_path


def test_tracked_files_are_relative_to_the_directory(repository: Path) -> None:
    assert [*(git.tracked_files(".") or ())] == ["infra/server.properties"]
    assert [*(git.tracked_files("infra") or ())] == ["server.properties"]


def test_committed_content_is_that_of_the_revision(repository: Path) -> None:
    (repository / "infra/server.properties").write_text("node.id=7\n")

    assert git.committed("HEAD", "infra/server.properties") == b"node.id=1\n"
    assert git.committed("HEAD", "infra/local.properties") is None
    assert git.committed("--help", "infra/server.properties") is None


def test_link_leads_where_the_revision_has_it(repository: Path) -> None:
    (repository / "accepted").mkdir()
    (repository / "accepted/server.properties").write_text("node.id=3\n")
    (repository / "broker").symlink_to("infra")
    commit(repository)
    for name in ("infra", "broker"):
        (repository / name).rename(repository / f"old-{name}")
        (repository / name).symlink_to("accepted")

    assert git.committed("HEAD", "infra/server.properties") == b"node.id=1\n"
    assert git.committed("HEAD", "broker/server.properties") == b"node.id=1\n"
    with git.temporary_checkout("HEAD") as root:
        assert git.directory_in(root, "infra") == f"{root}/infra"


def test_directory_without_a_repository_has_no_tracked_files(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    assert git.tracked_files(str(tmp_path)) is None
    assert not git.commit("HEAD")


def test_programs_of_the_repository_are_not_started(repository: Path) -> None:
    with (repository / ".git/config").open("a") as config:
        config.write("[core]\n\tfsmonitor = touch started;\n")

    assert [*(git.tracked_files(".") or ())] == ["infra/server.properties"]
    assert not (repository / "started").exists()


def test_no_transport_is_started_whatever_the_repository_allows(repository: Path) -> None:
    """Older versions of Git fetch missing objects in spite of GIT_NO_LAZY_FETCH."""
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

    assert git.committed("HEAD", "server.properties") is None
    assert git.tracked_files(".") is None


def test_directory_with_tracked_file_is_tracked(repository: Path) -> None:
    (repository / "infra-old").mkdir()
    tracked = git.TrackedFiles()

    assert tracked.holds("infra/server.properties")
    assert tracked.holds(str(repository / "infra"))
    assert tracked.holds("infra/local.properties") is False
    assert tracked.holds("infra-old/") is False


def test_nothing_is_tracked_outside_of_repositories(tmp_path: Path) -> None:
    assert git.TrackedFiles().holds(str(tmp_path / "server.properties")) is False


def test_corrupt_repository_makes_tracked_files_unknown(tmp_path: Path) -> None:
    (tmp_path / ".git").mkdir()

    assert git.TrackedFiles().holds(str(tmp_path / "server.properties")) is None
