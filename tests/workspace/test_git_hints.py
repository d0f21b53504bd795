"""If a clone lacks the pull request's base revision, kafkalint suggests a command to fetch it."""

import re
import subprocess
from pathlib import Path

import pytest
from directories import commit, git, write

from kafkalint.workspace.commits import committed
from kafkalint.workspace.git import is_shallow, merge_base
from kafkalint.workspace.git_hints import missing_revision_reason

pytestmark = pytest.mark.usefixtures("tree")


@pytest.fixture(scope="module")
def upstream(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Create a repository whose branches `main` and `feature` each add a commit to a shared one."""
    directory = tmp_path_factory.mktemp("upstream")
    write(directory, {"server.properties": "node.id=1\n"})
    first = commit(directory)
    for branch in ("main", "feature"):
        git("checkout", "-B", branch, first, directory=directory)
        write(directory, {"server.properties": f"broker.rack={branch}\n"})
        commit(directory)
    git("tag", "--message=Release", "v1.0", "main", directory=directory)
    return directory


def follow_hint(revision: str, alternative: int = 0) -> None:
    commands = re.findall(r"`(git .*?)`", str(missing_revision_reason(revision)))
    subprocess.run(commands[alternative], shell=True, check=True)


def is_available(revision: str) -> bool:
    return committed(merge_base(revision), "server.properties") == b"node.id=1\n"


@pytest.mark.parametrize("remote", ["origin", "company"])
def test_remote_branch_is_suggested_where_it_exists(upstream: Path, remote: str) -> None:
    git("clone", "--origin", remote, upstream.as_uri(), ".")
    assert str(missing_revision_reason("main")).endswith(f"use `{remote}/main` instead")
    assert is_available(f"{remote}/main")


@pytest.mark.slow
@pytest.mark.parametrize("option", ["--single-branch", "--depth=1"])
@pytest.mark.parametrize(
    "pattern",
    ["main", "origin/main", "remotes/origin/main~1", "v1.0", "refs/tags/v1.0", "{}", "{:.8}"],
)
def test_command_fetches_the_base_and_its_history(
    upstream: Path, option: str, pattern: str
) -> None:
    revision = pattern.format(git("rev-parse", "main", directory=upstream))
    git("clone", option, upstream.as_uri(), ".")
    assert not is_available(revision)

    follow_hint(revision, alternative=1 if revision == "v1.0" else 0)

    assert is_available(revision)
    assert not is_shallow()


def test_command_completes_a_shallow_clone(upstream: Path) -> None:
    git("clone", "--depth=1", upstream.as_uri(), ".")
    assert not is_available("HEAD~1")
    follow_hint("HEAD~1")
    assert is_available("HEAD~1")


@pytest.mark.parametrize("revision", ["HEAD~9", "--upload-pack=sh", "a:b", "0" * 40, "ORIG_HEAD"])
def test_no_command_is_offered_for_what_cannot_be_fetched(upstream: Path, revision: str) -> None:
    git("clone", upstream.as_uri(), ".")
    assert "git fetch" not in str(missing_revision_reason(revision))


def test_no_command_is_offered_without_a_remote() -> None:
    commit()
    assert "git fetch" not in str(missing_revision_reason("master"))
