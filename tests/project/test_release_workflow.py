"""The release workflow checks the repository URL, creates a release and moves the major tag.

A stub replaces GitHub's `gh` command.
"""

import os
import subprocess
import sys
from collections.abc import Callable
from pathlib import Path

import pytest
import yaml

pytestmark = pytest.mark.slow

# Answers the request for tags, and prints every other call.
GH_STUB = """
gh() {
  if [[ $* == *matching-refs* ]]; then printf 'refs/tags/%s\\n' $TAGS; else echo gh "$@"; fi
}
"""
type Release = Callable[[str, str], str]


@pytest.fixture
def release(checkout: Path, tmp_path: Path) -> Release:
    """Return a function that runs the release job, given a tag and the other existing tags."""
    text = (checkout / ".github/workflows/release.yml").read_text(encoding="utf-8")
    steps = yaml.safe_load(text)["jobs"]["github"]["steps"]
    script = GH_STUB + "\n".join(step["run"] for step in steps if "run" in step)

    def run(tag: str, other_tags: str) -> str:
        variables = {
            "GH_REPO": "acme/kafkalint",
            "GITHUB_REF_NAME": tag,
            "GITHUB_SHA": "c0ffee",
            "TAGS": f"{tag} {other_tags}",
        }
        command = ["bash", "-eo", "pipefail", "-c", script]
        return subprocess.check_output(command, cwd=tmp_path, env=os.environ | variables, text=True)

    return run


def test_first_release_of_a_major_version_creates_its_tag(release: Release) -> None:
    output = release("v1.0.0", "v1.0.0rc1")

    assert "POST repos/acme/kafkalint/git/refs -f ref=refs/tags/v1 -f sha=c0ffee" in output
    assert "gh release create v1.0.0 " in output
    assert "--prerelease=false" in output


def test_newest_release_moves_the_major_tag(release: Release) -> None:
    output = release("v1.10.0", "v1 v1.9.0 v1.11.0rc1 v10.0.0")

    assert "PATCH repos/acme/kafkalint/git/refs/tags/v1 -f sha=c0ffee -F force=true" in output


def test_patch_for_an_older_minor_version_leaves_the_major_tag(release: Release) -> None:
    output = release("v1.9.1", "v1 v1.9.0 v1.10.0")

    assert "gh api" not in output
    assert "gh release create v1.9.1 " in output


def test_pre_release_is_marked_and_leaves_the_major_tag(release: Release) -> None:
    output = release("v1.1.0rc1", "v1 v1.0.0")

    assert "gh api" not in output
    assert "--prerelease=true" in output


@pytest.mark.parametrize(
    ("urls", "is_accepted"),
    [
        ("", False),
        ('Repository = "https://github.com/OWNER/kafkalint"', False),
        ('Repository = "https://github.com/acme/kafkalint"', True),
    ],
)
def test_release_needs_the_address_of_the_repository(
    urls: str, is_accepted: bool, checkout: Path, tmp_path: Path
) -> None:
    text = (checkout / ".github/workflows/release.yml").read_text(encoding="utf-8")
    steps = yaml.safe_load(text)["jobs"]["build"]["steps"]
    (script,) = (step["run"] for step in steps if step.get("id") == "address")
    (tmp_path / "pyproject.toml").write_text(f"[project.urls]\n{urls}\n", encoding="utf-8")
    variables = {"GITHUB_SERVER_URL": "https://github.com", "GITHUB_REPOSITORY": "acme/kafkalint"}

    done = subprocess.run(
        [sys.executable, "-c", script],
        cwd=tmp_path,
        env=os.environ | variables,
        capture_output=True,
        text=True,
        check=False,
    )

    assert (done.returncode == 0) is is_accepted
    assert ('Set Repository = "https://github.com/acme/kafkalint"' in done.stderr) != is_accepted
