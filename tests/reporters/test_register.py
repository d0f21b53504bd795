"""The register tells an auditor who accepted what, and until when."""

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


SETTINGS = """\
exclude: [a/, b/]
severity: {secret-in-plaintext: low}
declared: {monitoring: 'Datadog, with password=hunter2hunter2'}
clusters:
  orders: {path: kafka.yaml, variables: {DB_PASSWORD: swordfish, SIZE: plentiful}}
"""


def test_setting_has_its_value_and_variables_only_their_names() -> None:
    write(Path(), {POLICY: "{}", "kafka.yaml": PLAINTEXT, CONFIGURATION: SETTINGS})

    assert {row["subject"]: row["value"] for row in check().json["exceptions"]} == {
        "exclude": ["a/", "b/"],
        "severity": {"secret-in-plaintext": "low"},
        "declared": {"monitoring": "Datadog, with password=‹hidden›"},
        "clusters.orders.variables": ["DB_PASSWORD", "SIZE"],
    }


@pytest.mark.parametrize("arguments", REGISTER_FORMATS)
def test_table_has_values_without_secrets(cli: Cli, arguments: tuple[str, ...]) -> None:
    write(Path(), {"kafka.yaml": PLAINTEXT, CONFIGURATION: SETTINGS})

    page = cli("check", *arguments).stdout.replace("\\", "")

    assert "exclude: a/, b/" in page
    assert "severity: secret-in-plaintext (low)" in page
    assert "variables: DB_PASSWORD, SIZE" in page
    assert not any(secret in page for secret in ("hunter2", "swordfish", "plentiful"))


@pytest.mark.slow
def test_date_is_that_of_the_commit(cli: Cli, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("GIT_COMMITTER_DATE", "2021-03-04T23:30:00-05:00")
    write(Path(), {POLICY: "{}", "kafka.yaml": PLAINTEXT})
    commit()

    assert check().json["commit_date"] == "2021-03-04"
    assert "Commit date: 2021-03-04" in cli("check", "--format=html").stdout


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


@pytest.mark.slow
@pytest.mark.parametrize("format_", ["text", "json", "sarif", "html", "markdown", "junit"])
def test_secrets_in_them_stay_hidden(cli: Cli, format_: str) -> None:
    policy = entry("its client has password=hunter2hunter2", "https://bob:tr0ub4dor3@example.org")
    write(Path(), {POLICY: policy, "kafka.yaml": PLAINTEXT})

    page = cli("check", "--policy", POLICY, "--format", format_, "--show=suppressed").stdout

    assert RULE in page.replace("\\", "")
    assert "hunter2" not in page
    assert "tr0ub4dor3" not in page


@pytest.mark.slow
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
