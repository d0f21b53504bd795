"""Reports show a pull request's effects, such as data loss, and a commit trailer accepts them."""

import re
import shlex
import subprocess
from pathlib import Path

import pytest
from directories import Tree, commit, git, write
from invocation import Cli, CommandResult, run_cli
from suggested_entries import apply_suggestions

from kafkalint import reporters
from kafkalint.audit.examples import audit_example
from kafkalint.engine.comparison import effects
from kafkalint.engine.rules import catalogue

ORDERS = Path("orders/compose.yml")
COMPOSE = """\
services:
  kafka:
    image: apache/kafka:4.1.0
    volumes: ["first:/data"]
    environment: {KAFKA_LOG_DIRS: /data/logs, KAFKA_SSL_KEY_PASSWORD: x9Tq4LmZ27pw}
volumes: {first: }
"""


@pytest.fixture(autouse=True)
def branch(tree: Tree) -> None:
    """Check out a branch on which one of two clusters gets a new volume."""
    tree({str(ORDERS): COMPOSE, "billing/compose.yml": COMPOSE.replace("x9Tq", "b7Kd")})
    commit()
    git("checkout", "-qb", "change")
    ORDERS.write_text(COMPOSE.replace("first", "second"))


def check_change(form: str, *arguments: str) -> CommandResult:
    options = "--since main --env production --select changes,log-dirs-in-tmp".split()
    return run_cli("check", *options, "--format", form, *arguments)


def trailer(reason: str) -> str:
    command = check_change("json").json["changes"][0]["acceptance"]
    return shlex.split(command)[-1].replace("REASON", reason)


def commit_message(body: str) -> None:
    git("commit", "--allow-empty", "-m", f"Change\n\n{body}")


def run_offered_command(text: str, alternative: int = 0, reason: str = "as planned") -> None:
    """Run the Git command that the report `text` suggests for adding a `Kafkalint-Accept` trailer.

    With `alternative`, add the trailer with the empty commit that the report also suggests.
    """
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
    write(Path(), EDITS[name])
    commit()


@pytest.mark.slow
@pytest.mark.parametrize(("form", "alternative"), [("text", 0), ("markdown", 1)])
@pytest.mark.parametrize("edit", EDITS)
def test_printed_entries_and_one_command_pass_the_check(
    edit: str, form: str, alternative: int
) -> None:
    commit_edit(edit)
    report = check_change(form).stdout
    trailers = re.findall(r"Kafkalint-Accept: .*", report)
    assert len(trailers) == len(set(trailers))
    apply_suggestions(check_change("markdown").stdout)
    git("add", "-A")
    run_offered_command(report, alternative)
    result = check_change("markdown", "--suppressions-from", "main")
    assert result.status == 0
    assert "accepted: as planned" in result.stdout
    assert "Kafkalint" not in result.stdout
    assert git("rev-list", "--count", "main..") == str(1 + alternative)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("edit", "status"), [("effect and finding", 1), ("finding", 1), ("unreadable cluster", 3)]
)
def test_effect_accepts_no_finding_and_no_other_cluster(edit: str, status: int) -> None:
    commit_edit(edit)
    commit_message(trailer("copied"))
    assert check_change("json").status == status


@pytest.mark.slow
def test_effect_does_not_accept_a_mandatory_finding() -> None:
    Path(".kafkalint.yaml").write_text("mandatory: [log-dirs-in-tmp]")
    commit_edit("effect and finding")
    text = check_change("markdown").stdout
    assert "you must also fix log-dirs-in-tmp" in text
    run_offered_command(text)
    assert check_change("json").status == 1


@pytest.mark.slow
def test_comment_explains_an_incomplete_check() -> None:
    ORDERS.write_text(COMPOSE + "}{")
    text = check_change("markdown").stdout
    assert "because orders/compose.yml is not checked.<br>Fix: correct that file" in text
    assert "no longer found" not in text
    assert "Kafkalint-Accept: incomplete cluster" in text
    assert "git commit" not in check_change("markdown", "--allow-incomplete").stdout
    run_offered_command(text)
    assert "- unknown, because the check is incomplete" in check_change("markdown").stdout


@pytest.mark.slow
@pytest.mark.parametrize("form", ["text", "markdown", "concise", "html"])
def test_harm_in_development_is_listed_with_the_assumption(tree: Tree, form: str) -> None:
    tree({"prod/compose.yml": COMPOSE})
    git("add", "prod")
    git("commit", "-m", "Add production")
    git("branch", "-f", "main")
    result = check_change(form, "--env", "auto", "--fail-on", "low")
    assert result.status == 0
    assert "assumed to be for development" in " ".join(result.stdout.split())
    assert "git commit" not in result.stdout


@pytest.mark.slow
def test_old_and_deselected_findings_are_not_called_accepted() -> None:
    commit_edit("finding")
    git("branch", "-f", "main")
    text = check_change("text", "--full", "--show", "old").stdout
    assert "· not new" in " ".join(text.split())
    assert "accepted" not in text + check_change("text").stdout
    assert "<failure" not in check_change("junit").stdout


@pytest.mark.slow
def test_text_covers_only_the_affected_cluster_and_ends_with_the_result() -> None:
    text = check_change("text").stdout
    assert text.count("✓ storage") == 1
    assert "\nNo change was found in 1 cluster.\n" in text
    assert "\nFAILED: 1 finding fails the check\n" in text


@pytest.mark.slow
def test_printed_command_accepts_the_effect() -> None:
    result = check_change("text")
    assert result.status == 1
    assert "--amend" not in result.stdout  # the last commit is the base
    run_offered_command(result.stdout, reason="copied <b> @team")
    result = check_change("markdown")
    assert result.status == 0
    assert "kafkalint: passed, with an accepted effect\n" in result.stdout
    assert "accepted: copied &lt;b&gt; @<!-- -->team" in result.stdout
    assert "billing" not in result.stdout


@pytest.mark.slow
def test_printed_command_also_commits_the_new_file_of_a_moved_cluster() -> None:
    ORDERS.rename(ORDERS.with_name("compose.yaml"))
    run_offered_command(check_change("text").stdout)
    assert git("status", "--porcelain") == ""
    assert check_change("json").status == 0


@pytest.mark.slow
def test_trailer_counts_in_a_squashed_message() -> None:
    commit_message(f"    {trailer('copied')}\n\n* Another commit")
    assert check_change("json").status == 0


@pytest.mark.slow
@pytest.mark.parametrize(("reason", "status"), [("copied last night", 0), ("", 1), ("REASON", 1)])
def test_wrapped_trailer_ends_at_the_next_trailer(reason: str, status: int) -> None:
    wrapped = "\n".join(trailer(reason).split())
    commit_message(f"{wrapped}\nCloses #12\nSigned-off-by: ops")
    assert check_change("json").status == status


@pytest.mark.slow
@pytest.mark.parametrize(
    ("old", "new"),
    [("copied", ""), ("copied", "REASON"), ("orders", "billing"), ("deletes-data", "refused")],
)
def test_invalid_trailer_gives_a_notice(old: str, new: str) -> None:
    commit_message(trailer("copied").replace(old, new))
    result = check_change("text")
    assert result.status == 1
    assert "Kafkalint-Accept ignored" in result.stdout


@pytest.mark.slow
def test_trailer_of_the_base_does_not_count() -> None:
    commit_message(trailer("copied"))
    git("branch", "-f", "main")
    assert check_change("json").status == 1


@pytest.mark.slow
def test_trailer_cannot_accept_a_mandatory_rule() -> None:
    commit_message(trailer("copied"))
    Path(".kafkalint.yaml").write_text("mandatory: [changes]")
    assert check_change("json").status == 1


def test_untracked_configuration_accepts_an_effect() -> None:
    Path(".kafkalint.yaml").write_text("suppress: [{rule: data-left-behind, reason: copied}]")
    result = check_change("text")
    assert result.status == 0
    assert "without effect" not in result.stdout


@pytest.mark.slow
def test_secret_of_the_base_is_hidden() -> None:
    ORDERS.write_text(ORDERS.read_text().replace("x9Tq", "n3Vc"))
    commit_message(trailer("was x9Tq4LmZ27pw") + "\nKafkalint-Accept: x9Tq4LmZ27pw")
    assert "x9Tq4LmZ27pw" not in check_change("json").stdout


@pytest.mark.slow
@pytest.mark.parametrize("form", reporters.FORMATS)
def test_every_format_says_how_to_accept(form: str) -> None:
    result = check_change(form)
    assert result.status == 1
    assert "Kafkalint-Accept: deletes-data" in result.stdout


@pytest.mark.slow
def test_comment_follows_the_exit_status() -> None:
    assert check_change("markdown").stdout.startswith("### ❌ kafkalint: failed\n")
    assert check_change("markdown", "--fail-on", "never").stdout.startswith("### ⚠️")


@pytest.mark.slow
def test_comment_shows_changed_requirements() -> None:
    ORDERS.write_text(COMPOSE.replace("/data/logs", "/tmp/logs"))
    assert "met → **not met**" in check_change("markdown").stdout
    git("branch", "-f", "main", commit())
    ORDERS.write_text(COMPOSE)
    assert "not met → **met**" in check_change("markdown").stdout


def test_unchanged_cluster_is_not_analyzed(monkeypatch: pytest.MonkeyPatch) -> None:
    assert check_change("json").json["affected"] == [f"{ORDERS}#kafka"]
    ORDERS.write_text(COMPOSE)
    Path("README.md").write_text("Orders")
    commit()
    monkeypatch.delattr(effects, "analyze")
    assert check_change("json").json["affected"] == []


def test_unreadable_file_is_not_a_deletion() -> None:
    ORDERS.write_text(COMPOSE + "}{")
    result = check_change("json")
    assert (result.status, result.json["changes"]) == (3, [])


def test_excluded_file_is_not_a_deletion() -> None:
    git("mv", "orders", "archive")
    result = check_change("json", "--exclude", "archive")
    assert (result.status, result.json["changes"]) == (3, [])


@pytest.fixture
def deleted_cluster(branch: None) -> None:
    """Make the branch delete the only cluster of main, along with its volumes."""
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


@pytest.mark.slow
@pytest.mark.parametrize("form", reporters.FORMATS)
def test_removed_cluster_is_reported_and_can_be_accepted(deleted_cluster: None, form: str) -> None:
    result = check_change(form, "--full")
    assert result.status == 1
    assert "cluster-removed" in result.stdout
    commit_message(trailer("retired in May"))
    result = check_change(form)
    assert result.status == 0
    assert "retired in May" in result.stdout


def test_refused_change_is_not_offered_for_acceptance(deleted_cluster: None) -> None:
    Path("kafka.yaml").write_text(git("show", "main:kafka.yaml").replace("9Gi", "5Gi"))
    result = check_change("markdown")
    assert result.status == 1
    assert r"#### What this change does to kafka.yaml \(production\)" in result.stdout
    assert "git commit" not in result.stdout


def test_plain_check_passes_no_rule_for_changes(cli: Cli) -> None:
    report = cli("check", "--env", "production", "--select", "changes", "--format", "json").json
    assert [cluster["counts"]["pass"] for cluster in report["clusters"]] == [0, 0]


def test_removed_overlay_is_not_mistaken_for_its_sibling(
    tmp_path_factory: pytest.TempPathFactory, monkeypatch: pytest.MonkeyPatch
) -> None:
    empty_directory = tmp_path_factory.mktemp("example")
    monkeypatch.chdir(empty_directory)
    (rule,) = catalogue.load(select=["cluster-removed"])
    example = next(example for example in rule.examples if "two overlays" in example.name)

    assert [change.cluster.id for change in audit_example(example, [rule]).changes] == ["east#shop"]


@pytest.mark.slow
@pytest.mark.parametrize("is_removed", [False, True])
@pytest.mark.parametrize("label", ["deletes-data cluster bus", "incomplete cluster bus", "typo"])
def test_reason_hides_a_password_that_the_model_lacks(label: str, is_removed: bool) -> None:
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
    text = check_change("json").stdout + check_change("markdown").stdout
    assert "we leaked" in text
    assert "Harbor7" not in text
