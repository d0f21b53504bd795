"""The check of a pull request in a temporary repository."""

import json
from collections.abc import Mapping
from pathlib import Path

import pytest
from checked_changes import Check, Result
from directories import commit, git, write

from kafkalint.cli import run


@pytest.fixture
def check(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> Check:
    """Return a function that checks a change. An empty text deletes a file."""
    monkeypatch.chdir(tmp_path)

    def checked(base: Mapping[str, str], head: Mapping[str, str], accept: str = "") -> Result:
        write(Path(), base)
        revision = commit()
        write(Path(), head)
        for path in (path for path, text in head.items() if not text):
            git("rm", "-f", path)
        commit()
        if accept:
            git(
                "commit", "--allow-empty", "-m", f"Kafkalint-Accept: {accept}: agreed with the team"
            )
        status = run(
            ["check", "--since", revision, "--format=json", "--format=markdown=comment.md"]
        )
        report = json.loads(capsys.readouterr().out)
        assert not [notice for notice in report["notices"] if notice["kind"] == "bug"]
        return Result(
            status,
            {finding["rule"] for finding in report["findings"] if finding["new"]},
            [(change["effect"], change["subject"]) for change in report["changes"]],
            Path("comment.md").read_text(),
            report["changes"],
        )

    return checked
