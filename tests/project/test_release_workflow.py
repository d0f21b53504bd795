"""The release workflow's last job, with a stub for GitHub's command line."""

from __future__ import annotations

import os
import subprocess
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
Release = Callable[[str, str], str]


@pytest.fixture
def release(checkout: Path, tmp_path: Path) -> Release:
    """Run the job for a tag, given the repository's other tags, and return its output."""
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
