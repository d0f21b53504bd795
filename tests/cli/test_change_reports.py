"""Effects in pull requests: their acceptance, and how each format shows them."""

from __future__ import annotations

import json
import re
import shlex
import subprocess
from collections.abc import Callable, Mapping
from pathlib import Path

import pytest
from directories import commit, git, write
from offered_entries import paste

from kafkalint import reporters
from kafkalint.audit.examples import audit_example
from kafkalint.cli import run
from kafkalint.engine.comparison import effects
from kafkalint.engine.rules import catalogue

Check = Callable[..., tuple[int, str]]
ORDERS = Path("orders/compose.yml")
COMPOSE = """\
services:
  kafka:
    image: apache/kafka:4.1.0
    volumes: ["first:/data"]
    environment: {KAFKA_LOG_DIRS: /data/logs, KAFKA_SSL_KEY_PASSWORD: x9Tq4LmZ27pw}
volumes: {first: }
"""


@pytest.fixture
def check(tree: Callable[[Mapping[str, str]], Path], capsys: pytest.CaptureFixture[str]) -> Check:
    """Return a function that checks a branch in which one of two clusters gets a new volume."""
    tree({str(ORDERS): COMPOSE, "billing/compose.yml": COMPOSE.replace("x9Tq", "b7Kd")})
    commit()
    git("checkout", "-qb", "change")
    ORDERS.write_text(COMPOSE.replace("first", "second"))

    def check(form: str, *arguments: str) -> tuple[int, str]:
        options = "--since main --env production --select changes,log-dirs-in-tmp".split()
        return run(["check", *options, "--format", form, *arguments]), capsys.readouterr().out

    return check


def trailer(check: Check, reason: str) -> str:
    command = json.loads(check("json")[1])["changes"][0]["acceptance"]
    return shlex.split(command)[-1].replace("REASON", reason)


def commit_message(body: str) -> None:
    git("commit", "--allow-empty", "-m", f"Change\n\n{body}")


def follow(text: str, alternative: int = 0, reason: str = "as planned") -> None:
    """Run one of the commands in a report with a shell."""
    command = re.findall(r"git (?:add|commit) (?:.*\\\n)*.*", text)[0].replace("REASON", reason)
    if alternative:
        empty_commit = re.findall(r"`(git commit .*?)`", text)[0]
        command = f"{empty_commit} {command[command.index('--trailer') :]}"
    git("config", "user.name", "Test")
    git("config", "user.email", "test@example.com")
    subprocess.run(["sh", "-c", command], check=True, capture_output=True)


TEMPORARY = COMPOSE.replace("/data/logs", "/tmp/logs")
EDITS = {
    "effect and finding": {str(ORDERS): TEMPORARY},
    "finding": {"audit/compose.yml": TEMPORARY},
    "unreadable cluster": {"billing/compose.yml": COMPOSE + "}{"},
    "unreadable new file": {"audit/compose.yml": COMPOSE + "}{"},
    "unknown requirement": {"billing/compose.yml": COMPOSE.replace("/data/logs", '"${LOGS}"')},
}


def commit_edit(name: str) -> None:
    for path, text in EDITS[name].items():
        Path(path).parent.mkdir(exist_ok=True)
        Path(path).write_text(text)
    commit()


@pytest.mark.slow
@pytest.mark.parametrize(("form", "alternative"), [("text", 0), ("markdown", 1)])
@pytest.mark.parametrize("edit", EDITS)
def test_printed_entries_and_one_command_pass_the_check(
    check: Check, edit: str, form: str, alternative: int
) -> None:
    commit_edit(edit)
    report = check(form)[1]
    trailers = re.findall(r"Kafkalint-Accept: .*", report)
    assert len(trailers) == len(set(trailers))
    paste(check("markdown")[1])
    git("add", "-A")
    follow(report, alternative)
    status, text = check("markdown", "--suppressions-from", "main")
    assert status == 0
    assert "accepted: as planned" in text
    assert "Kafkalint" not in text
    assert git("rev-list", "--count", "main..") == str(1 + alternative)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("edit", "status"), [("effect and finding", 1), ("finding", 1), ("unreadable cluster", 3)]
)
def test_effect_accepts_no_finding_and_no_other_cluster(
    check: Check, edit: str, status: int
) -> None:
    commit_edit(edit)
    commit_message(trailer(check, "copied"))
    assert check("json")[0] == status


@pytest.mark.slow
def test_effect_does_not_accept_a_mandatory_finding(check: Check) -> None:
    Path(".kafkalint.yaml").write_text("mandatory: [log-dirs-in-tmp]")
    commit_edit("effect and finding")
    text = check("markdown")[1]
    assert "you must also fix log-dirs-in-tmp" in text
    follow(text)
    assert check("json")[0] == 1


@pytest.mark.slow
def test_comment_explains_an_incomplete_check(check: Check) -> None:
    ORDERS.write_text(COMPOSE + "}{")
    text = check("markdown")[1]
    assert "because orders/compose.yml is not checked.<br>Fix: correct that file" in text
    assert "no longer found" not in text
    assert "Kafkalint-Accept: incomplete cluster" in text
    assert "git commit" not in check("markdown", "--allow-incomplete")[1]
    follow(text)
    assert "- unknown, because the check is incomplete" in check("markdown")[1]


@pytest.mark.slow
@pytest.mark.parametrize("form", ["text", "markdown", "concise", "html"])
def test_harm_in_development_is_listed_with_the_assumption(check: Check, form: str) -> None:
    write(Path(), {"prod/compose.yml": COMPOSE})
    git("add", "prod")
    git("commit", "-m", "Add production")
    git("branch", "-f", "main")
    status, text = check(form, "--env", "auto", "--fail-on", "low")
    assert status == 0
    assert "assumed to be for development" in " ".join(text.split())
    assert "git commit" not in text


def test_old_and_deselected_findings_are_not_called_accepted(check: Check) -> None:
    commit_edit("finding")
    git("branch", "-f", "main")
    text = check("text", "--full", "--show", "old")[1]
    assert "· not new" in " ".join(text.split())
    assert "accepted" not in text + check("text")[1]
    assert "<failure" not in check("junit")[1]


@pytest.mark.slow
def test_text_covers_only_the_affected_cluster_and_ends_with_the_result(check: Check) -> None:
    text = check("text")[1]
    assert text.count("✓ storage") == 1
    assert "\nNo change was found in 1 cluster.\n" in text
    assert "\nFAILED: 1 finding fails the check\n" in text


@pytest.mark.slow
def test_printed_command_accepts_the_effect(check: Check) -> None:
    status, text = check("text")
    assert status == 1
    assert "--amend" not in text  # the last commit is the base
    follow(text, reason="copied <b> @team")
    status, comment = check("markdown")
    assert status == 0
    assert "kafkalint: passed, with an accepted effect\n" in comment
    assert "accepted: copied &lt;b&gt; @<!-- -->team" in comment
    assert "billing" not in comment


@pytest.mark.slow
def test_printed_command_also_commits_the_new_file_of_a_moved_cluster(check: Check) -> None:
    ORDERS.rename(ORDERS.with_name("compose.yaml"))
    follow(check("text")[1])
    assert git("status", "--porcelain") == ""
    assert check("json")[0] == 0


@pytest.mark.slow
def test_trailer_counts_in_a_squashed_message(check: Check) -> None:
    commit_message(f"    {trailer(check, 'copied')}\n\n* Another commit")
    assert check("json")[0] == 0


@pytest.mark.slow
@pytest.mark.parametrize(("reason", "status"), [("copied last night", 0), ("", 1), ("REASON", 1)])
def test_wrapped_trailer_ends_at_the_next_trailer(check: Check, reason: str, status: int) -> None:
    wrapped = "\n".join(trailer(check, reason).split())
    commit_message(f"{wrapped}\nCloses #12\nSigned-off-by: ops")
    assert check("json")[0] == status


@pytest.mark.slow
@pytest.mark.parametrize(
    ("old", "new"),
    [("copied", ""), ("copied", "REASON"), ("orders", "billing"), ("deletes-data", "refused")],
)
def test_invalid_trailer_gives_a_notice(check: Check, old: str, new: str) -> None:
    commit_message(trailer(check, "copied").replace(old, new))
    status, text = check("text")
    assert status == 1
    assert "Kafkalint-Accept ignored" in text


@pytest.mark.slow
def test_trailer_of_the_base_does_not_count(check: Check) -> None:
    commit_message(trailer(check, "copied"))
    git("branch", "-f", "main")
    assert check("json")[0] == 1


@pytest.mark.slow
def test_trailer_cannot_accept_a_mandatory_rule(check: Check) -> None:
    commit_message(trailer(check, "copied"))
    Path(".kafkalint.yaml").write_text("mandatory: [changes]")
    assert check("json")[0] == 1


def test_untracked_configuration_accepts_an_effect(check: Check) -> None:
    Path(".kafkalint.yaml").write_text("suppress: [{rule: data-left-behind, reason: copied}]")
    status, text = check("text")
    assert status == 0
    assert "without effect" not in text


@pytest.mark.slow
def test_secret_of_the_base_is_hidden(check: Check) -> None:
    ORDERS.write_text(ORDERS.read_text().replace("x9Tq", "n3Vc"))
    commit_message(trailer(check, "was x9Tq4LmZ27pw") + "\nKafkalint-Accept: x9Tq4LmZ27pw")
    assert "x9Tq4LmZ27pw" not in check("json")[1]


@pytest.mark.slow
@pytest.mark.parametrize("form", reporters.names())
def test_every_format_says_how_to_accept(check: Check, form: str) -> None:
    status, text = check(form)
    assert status == 1
    assert "Kafkalint-Accept: deletes-data" in text


def test_comment_follows_the_exit_status(check: Check) -> None:
    assert check("markdown")[1].startswith("### ❌ kafkalint: failed\n")
    assert check("markdown", "--fail-on", "never")[1].startswith("### ⚠️")


def test_comment_shows_changed_requirements(check: Check) -> None:
    ORDERS.write_text(COMPOSE.replace("/data/logs", "/tmp/logs"))
    assert "met → **not met**" in check("markdown")[1]
    git("branch", "-f", "main", commit())
    ORDERS.write_text(COMPOSE)
    assert "not met → **met**" in check("markdown")[1]


def test_unchanged_cluster_is_not_analyzed(check: Check, monkeypatch: pytest.MonkeyPatch) -> None:
    assert json.loads(check("json")[1])["affected"] == [f"{ORDERS}#kafka"]
    ORDERS.write_text(COMPOSE)
    Path("README.md").write_text("Orders")
    commit()
    monkeypatch.delattr(effects, "analyze")
    assert json.loads(check("json")[1])["affected"] == []


def test_unreadable_file_is_not_a_deletion(check: Check) -> None:
    ORDERS.write_text(COMPOSE + "}{")
    status, text = check("json")
    assert (status, json.loads(text)["changes"]) == (3, [])


def test_excluded_file_is_not_a_deletion(check: Check) -> None:
    git("mv", "orders", "archive")
    status, text = check("json", "--exclude", "archive")
    assert (status, json.loads(text)["changes"]) == (3, [])


@pytest.fixture
def removal(check: Check) -> Check:
    """Return the check of a branch that deletes the only cluster with its volumes."""
    git("rm", "-rf", "orders", "billing")
    Path("kafka.yaml").write_text(
        "apiVersion: kafka.strimzi.io/v1beta2\nkind: Kafka\nmetadata: {name: orders}\nspec:\n"
        "  kafka:\n    replicas: 3\n"
        "    listeners: [{name: tls, port: 9093, type: internal, tls: true}]\n"
        "    storage: {type: persistent-claim, size: 9Gi, deleteClaim: true}\n"
        "  zookeeper: {replicas: 3, storage: {type: persistent-claim, size: 9Gi}}\n"
    )
    git("branch", "-f", "main", commit())
    git("rm", "kafka.yaml")
    return check


@pytest.mark.slow
@pytest.mark.parametrize("form", reporters.names())
def test_removed_cluster_is_reported_and_can_be_accepted(removal: Check, form: str) -> None:
    status, text = removal(form, "--full")
    assert status == 1
    assert "cluster-removed" in text
    commit_message(trailer(removal, "retired in May"))
    status, text = removal(form)
    assert status == 0
    assert "retired in May" in text


def test_refused_change_is_not_offered_for_acceptance(removal: Check) -> None:
    Path("kafka.yaml").write_text(git("show", "main:kafka.yaml").replace("9Gi", "5Gi"))
    status, text = removal("markdown")
    assert status == 1
    assert r"#### What this change does to kafka.yaml \(production\)" in text
    assert "git commit" not in text


def test_plain_check_passes_no_rule_for_changes(
    check: Check, capsys: pytest.CaptureFixture[str]
) -> None:
    run(["check", "--env", "production", "--select", "changes", "--format", "json"])
    report = json.loads(capsys.readouterr().out)
    assert [cluster["counts"]["pass"] for cluster in report["clusters"]] == [0, 0]


def test_removed_overlay_is_not_mistaken_for_its_sibling(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    (rule,) = catalogue.load(select=["cluster-removed"])
    example = next(example for example in rule.examples if "two overlays" in example.name)

    assert [change.cluster.id for change in audit_example(example, [rule]).changes] == ["east#shop"]


@pytest.mark.slow
@pytest.mark.parametrize("is_removed", [False, True])
@pytest.mark.parametrize("label", ["deletes-data cluster bus", "incomplete cluster bus", "typo"])
def test_reason_hides_a_password_that_the_model_lacks(
    check: Check, label: str, is_removed: bool
) -> None:
    setting = "ssl.key.password: winter-Harbor7"  # The operator drops this key.
    kafka = (
        "apiVersion: kafka.strimzi.io/v1beta2\nkind: Kafka\nmetadata: {name: bus}\nspec:\n"
        f"  kafka:\n    replicas: 3\n    config:\n      {setting}\n"
    )
    Path("bus.yaml").write_text(kafka)
    Path("tram.yaml").write_text("" if is_removed else kafka.replace("bus", "tram"))
    git("branch", "-f", "main", commit())
    git("rm", "bus.yaml")
    commit_message(f"Kafkalint-Accept: {label}: we leaked winter-Harbor7.")
    text = check("json")[1] + check("markdown")[1]
    assert "we leaked" in text
    assert "Harbor7" not in text
