"""Reading files from a Git commit matches a checkout of it, regardless of the working tree."""

import os
import re
from collections.abc import Callable
from pathlib import Path

import pytest
from directories import Tree, commit, git, write

from kafkalint.core.errors import LimitExceeded, UnavailableError, UnreadableError
from kafkalint.workspace import disk
from kafkalint.workspace.commits import CommitFiles, committed

LINKS = {
    "broker": "infra",
    "infra/current.properties": "server.properties",
    "envs/prod/infra": "../../broker",
    "broken": "missing",
    "loop": "loop",
}


@pytest.fixture
def repository(tree: Tree) -> Path:
    root = tree({"infra/server.properties": "node.id=1\n", "envs/prod/.env": "TAG=4.1.0\n"})
    commit()
    return root


def head_files() -> CommitFiles:
    return CommitFiles(".", git("rev-parse", "HEAD"))


def remove_blob(name: str) -> None:
    blob = git("rev-parse", name)
    path = Path(".git/objects", blob[:2], blob[2:])
    path.chmod(0o600)
    path.unlink()


def result_or_error(operation: Callable[[str], object], path: str) -> object:
    try:
        return operation(path)
    except OSError, UnreadableError:
        return "error"


@pytest.mark.skipif(os.name == "nt", reason="needs symbolic links")
def test_commit_answers_like_its_checkout(repository: Path) -> None:
    for name, target in LINKS.items():
        Path(name).symlink_to(target)
    Path("../alias").symlink_to(repository)
    commit()
    paths = [
        *LINKS,
        *(".", "infra", "infra/", "infra/server.properties", "infra/missing", "missing/file"),
        *("envs/prod/infra/current.properties", "envs/prod/infra/../envs", "broker/.."),
        *("../alias/broker/server.properties", f"{repository}/broker", "infra/server.properties/a"),
    ]
    questions = [disk.content, disk.exists, disk.is_directory, disk.is_link, disk.real_path]

    def answers() -> dict[tuple[str, str], object]:
        result = {("entries", "."): [entry for entry in disk.entries(".") if entry.name != ".git"]}
        result["entries", "envs/prod"] = disk.entries("envs/prod")
        return result | {
            (ask.__name__, p): result_or_error(ask, p) for ask in questions for p in paths
        }

    expected = answers()
    files = head_files()
    git("rm", "-r", ".")

    with disk.showing(files):
        assert answers() == expected


def test_working_tree_is_shown_again_after_the_block(repository: Path) -> None:
    write(repository, {"infra/server.properties": "node.id=7\n", "infra/local.properties": ""})

    with disk.showing(head_files()):
        assert disk.content("infra/server.properties") == b"node.id=1\n"
        assert not disk.exists("infra/local.properties")

    assert disk.content("infra/server.properties") == b"node.id=7\n"


def test_unchanged_file_has_the_line_endings_of_the_checkout(repository: Path) -> None:
    Path("infra/server.properties").write_bytes(b"node.id=1\r\n")

    assert committed("HEAD", "infra/server.properties") == b"node.id=1\r\n"


def test_size_limit_applies_to_blobs(repository: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(disk, "MAX_BYTES", 5)

    with disk.showing(head_files()):
        assert disk.file_matches("infra/server.properties", re.compile(b"node.id"))
        with pytest.raises(LimitExceeded):
            disk.content("infra/server.properties")


def test_case_is_ignored_where_the_working_tree_ignores_it(repository: Path) -> None:
    git("config", "core.ignoreCase", "false")
    assert committed("HEAD", "Infra/server.properties") is None

    git("config", "core.ignoreCase", "true")
    assert committed("HEAD", "Infra/server.properties") == b"node.id=1\n"


def test_file_without_its_blob_is_unavailable_and_not_absent(repository: Path) -> None:
    Path("infra/server.properties").unlink()
    remove_blob("HEAD:infra/server.properties")
    files = head_files()

    with disk.showing(files):
        assert disk.exists("infra/server.properties")
        files.raise_unavailable()  # Nothing has needed it yet.
        with pytest.raises(UnavailableError):
            disk.content("infra/server.properties")

    with pytest.raises(UnavailableError, match=r"infra/server\.properties"):
        files.raise_unavailable()


def test_committed_content_is_that_of_the_revision(repository: Path) -> None:
    write(repository, {"infra/server.properties": "node.id=7\n", "infra/local.properties": ""})

    assert committed("HEAD", "infra/server.properties") == b"node.id=1\n"
    assert committed("HEAD", "infra/local.properties") is None
    assert committed("HEAD", "infra") is None
    assert committed("--help", "infra/server.properties") is None


@pytest.mark.skipif(os.name == "nt", reason="needs symbolic links")
class TestLinks:
    def test_link_leads_where_the_revision_has_it(self, repository: Path) -> None:
        write(repository, {"accepted/server.properties": "node.id=3\n"})
        Path("broker").symlink_to("infra")
        commit()
        for name in ("infra", "broker"):
            Path(name).rename(f"old-{name}")
            Path(name).symlink_to("accepted")

        assert committed("HEAD", "infra/server.properties") == b"node.id=1\n"
        assert committed("HEAD", "broker/server.properties") == b"node.id=1\n"

    def test_committed_link_does_not_leave_the_repository(self, repository: Path) -> None:
        write(repository.parent, {"credentials": "token"})
        Path("policy.yaml").symlink_to("../credentials")
        commit()

        assert committed("HEAD", "policy.yaml") is None

    def test_path_through_a_link_without_its_blob_is_unavailable(self, repository: Path) -> None:
        Path("broker").symlink_to("infra")
        commit()
        remove_blob("HEAD:broker")

        with pytest.raises(UnavailableError):
            committed("HEAD", "broker/server.properties")

    def test_link_is_a_file_where_the_working_tree_has_no_links(self, repository: Path) -> None:
        Path("broker").symlink_to("infra")
        commit()
        git("config", "core.symlinks", "false")

        assert committed("HEAD", "broker") == b"infra"
