"""The register tells an auditor who accepted what, and until when."""

from __future__ import annotations

from pathlib import Path

import pytest
from directories import commit, git, write
from invocation import Cli
from policies import CONFIGURATION, PLAINTEXT, POLICY, RULE, check, commit_base

pytestmark = pytest.mark.usefixtures("subdirectory")

REGISTER_FORMATS = [("--format=html",), ("--format=markdown", "--show=suppressed")]


def entry(reason: str, owner: str) -> str:
    return (
        f"suppress:\n  - {{rule: tls, reason: '{reason}', owner: '{owner}', until: 2099-01-31}}\n"
    )


def test_each_kind_has_its_source(cli: Cli) -> None:
    files = {
        POLICY: entry("an old client", "payments"),
        "kafka.yaml": "# kafkalint: ignore-file[acls] one tenant\n" + PLAINTEXT,
        CONFIGURATION: "exclude: [a/]\nsuppress: [{rule: zones, reason: one room}]\n",
    }
    write(Path(), files)
    check("--write-baseline=known.json")

    rows = check("--baseline=known.json").json["exceptions"]

    assert {(row["kind"], row["path"], row.get("line"), row.get("reason")) for row in rows} == {
        ("policy", POLICY, 2, "an old client"),
        ("comment", "kafka.yaml", 1, "one tenant"),
        ("setting", CONFIGURATION, 1, None),
        ("entry", CONFIGURATION, 2, "one room"),
        ("baseline", "known.json", None, None),
    }
    (granted,) = (row for row in rows if row["kind"] == "policy")
    assert (granted["rule"], granted["owner"], granted["until"]) == (RULE, "payments", "2099-01-31")


@pytest.mark.parametrize("arguments", REGISTER_FORMATS)
def test_reason_and_owner_stay_text(cli: Cli, arguments: tuple[str, ...]) -> None:
    policy = entry("<script>a</script> | [b](https://example.org)", "<img src=x> @team")
    commit_base(policy, {"kafka.yaml": PLAINTEXT})

    page = cli("check", "--policy", POLICY, *arguments).stdout

    assert "2099" in page
    assert "policy.yaml" in page
    assert git("rev-parse", "HEAD") in page
    assert "<script>a" not in page
    assert "<img src=x>" not in page.replace("\\<", "")
    assert "--format=html" in arguments or " | [b](" not in page


@pytest.mark.parametrize("format_", ["text", "json", "sarif", "html", "markdown", "junit"])
def test_secrets_in_them_stay_hidden(cli: Cli, format_: str) -> None:
    policy = entry("its client has password=hunter2hunter2", "https://bob:tr0ub4dor3@example.org")
    write(Path(), {POLICY: policy, "kafka.yaml": PLAINTEXT})

    page = cli("check", "--policy", POLICY, "--format", format_, "--show=suppressed").stdout

    assert RULE in page.replace("\\", "")
    assert "hunter2" not in page
    assert "tr0ub4dor3" not in page


@pytest.mark.parametrize(
    ("edit", "suffix"),
    [
        ({"README.md": "Not read."}, ""),
        ({POLICY: "mandatory: [tls]"}, ""),
        ({"kafka.yaml": PLAINTEXT + "# edited\n"}, "-dirty"),
        ({"other.yaml": PLAINTEXT.replace("orders", "other")}, "-dirty"),
        ({CONFIGURATION: "exclude: [a/]"}, "-dirty"),
    ],
)
def test_commit_is_dirty_if_a_file_that_was_read_differs(edit: dict[str, str], suffix: str) -> None:
    write(Path(), {POLICY: "{}", "kafka.yaml": PLAINTEXT})
    head = commit()
    write(Path(), edit)

    assert check().json["commit"] == head + suffix
