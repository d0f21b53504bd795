"""The script that compares the findings of two kafkalint builds on pinned repositories."""

import shutil
import subprocess
import sys
from dataclasses import replace
from pathlib import Path

import pytest
from directories import commit

from maintenance.fix_properties import Edits, Finding, violations

BROKER = "broker.id=1\nzookeeper.connect=zk:2181\nunclean.leader.election.enable=true\n"
RULE = "unclean-leader-election-enabled"


@pytest.fixture
def pinned(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """Write a list of one pinned repository, which Git fetches locally, and return its path."""
    remote = tmp_path / "remote/shop/infra"
    remote.mkdir(parents=True)
    (remote / "server.properties").write_text(BROKER)
    (tmp_path / "list").write_text(f"shop/infra {commit(remote)}\n")
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path / "cache"))
    monkeypatch.setenv("GIT_CONFIG_COUNT", "1")
    monkeypatch.setenv("GIT_CONFIG_KEY_0", f"url.{tmp_path.as_uri()}/remote/.insteadOf")
    monkeypatch.setenv("GIT_CONFIG_VALUE_0", "https://github.com/")
    return tmp_path / "list"


def compare(root: Path, pinned: Path, *builds: str | Path) -> tuple[int, str]:
    command = [sys.executable, root / "maintenance/ecosystem.py", "--list", pinned, *builds]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    return done.returncode, done.stdout + done.stderr


@pytest.mark.slow
def test_lost_findings_are_listed_by_rule(checkout: Path, pinned: Path, tmp_path: Path) -> None:
    copy = tmp_path / "copy"
    for name in ("kafkalint", "rules", "schemas", "maintenance"):
        shutil.copytree(checkout / name, copy / name, ignore=shutil.ignore_patterns("__pycache__"))
    shutil.copy(checkout / "pyproject.toml", copy)
    revision = commit(copy)
    assert compare(copy, pinned, revision, revision)[0] == 0
    (copy / f"rules/durability/{RULE}.yaml").unlink()

    status, output = compare(copy, pinned, revision, copy)

    assert status == 1
    assert f"## rule {RULE} (-1)\n- shop/infra (high) server.properties:3" in output


@pytest.mark.slow
def test_unavailable_repository_fails_the_comparison(checkout: Path, pinned: Path) -> None:
    pinned.write_text(f"shop/missing {'1' * 40}\n")

    status, output = compare(checkout, pinned, checkout, checkout)

    assert status == 2
    assert "0 of 1 repositories compared" in output


@pytest.mark.slow
def test_fixes_are_counted_on_a_copy(checkout: Path, pinned: Path, tmp_path: Path) -> None:
    status, output = compare(checkout, pinned, "--fix", checkout)

    assert status == 0, output
    assert output.count("in 1 repositories; 0 not fixed; 0 new; 0 changed again") == 2
    assert [file.read_text() for file in tmp_path.glob("cache/**/server.properties")] == [BROKER]


def test_remaining_and_new_findings_and_further_edits_are_violations() -> None:
    kept = Finding(("orders",), RULE, "high", "a1", "")
    plaintext = Finding(("orders",), "client-listener-plaintext", "high", "b1", "")
    renamed = replace(plaintext, fingerprint="b2")
    worse = replace(plaintext, severity="critical")
    minor = Finding(("orders",), "setting-outranked", "low", "c1", "")
    edits = Edits(("server.properties",), frozenset({("orders", "a1")}))

    found = violations([kept, plaintext], edits, [kept, renamed, worse, minor], second=edits)

    assert list(found) == [
        ("not fixed", str(kept)),
        ("new", str(worse)),
        ("changed again", "server.properties"),
    ]
