"""A fixture that checks a pull request in a temporary Git repository."""

from collections.abc import Mapping
from pathlib import Path

import pytest
from checked_changes import ChangeResult, CheckChange
from directories import Tree, commit, git
from invocation import run_cli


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
