"""Comments and `.kafkalint.yaml` suppress findings, unless they lack a reason or have expired."""

from pathlib import Path
from typing import Any

import pytest
from directories import Tree, commit, git
from invocation import Cli, run_cli

pytestmark = pytest.mark.usefixtures("tree")

RULE = "min-isr-blocks-writes"
PROPERTIES = Path("server.properties")
ACCEPTED = f"# kafkalint: ignore[{RULE}] load test, may stop\nmin.insync.replicas=3\n"
BROKER = """\
process.roles=broker,controller
node.id=1
controller.quorum.voters=1@kafka-1:9093,2@kafka-2:9093,3@kafka-3:9093
controller.listener.names=CONTROLLER
listeners=PLAINTEXT://:9092,CONTROLLER://:9093
default.replication.factor=3
"""


def check_min_isr(*options: str) -> Any:
    return run_cli("check", "--select", RULE, "--format", "json", *options).json


def reasons(report: Any) -> list[str | None]:
    """Return the suppression reason of each finding, or None if it is not suppressed."""
    return [finding["suppressed"] for finding in report["findings"]]


def messages(report: Any) -> list[tuple[int | None, str]]:
    """Return the line and text of each warning about a suppression or the base Git revision."""
    notices = [notice for notice in report["notices"] if notice["kind"] in ("suppression", "base")]
    return [(notice["line"], notice["message"]) for notice in notices]


class TestReason:
    @pytest.mark.parametrize("reason", ["", " -", " …"])
    @pytest.mark.parametrize("names", ["*", RULE])
    def test_comment_without_a_reason_suppresses_nothing(self, names: str, reason: str) -> None:
        comment = f"# kafkalint: ignore-file[{names}]{reason}\n"
        PROPERTIES.write_text(comment + BROKER + "min.insync.replicas=3\n")

        result = check_min_isr()

        assert reasons(result) == [None]
        ((line, message),) = messages(result)
        assert line == 1
        assert "has no reason" in message

    def test_wildcard_comment_with_a_reason_suppresses_the_whole_file(self) -> None:
        comment = "# kafkalint: ignore-file[*] replaced in March\n"
        PROPERTIES.write_text(comment + BROKER + "min.insync.replicas=3\n")

        assert reasons(check_min_isr()) == ["replaced in March"]


def test_text_report_counts_suppressed_findings(cli: Cli) -> None:
    PROPERTIES.write_text(BROKER + ACCEPTED)
    result = cli("check", "--select", RULE)
    assert result.status == 0
    assert "1 finding suppressed" in result.stdout


def test_no_suppressions_reports_accepted_findings() -> None:
    PROPERTIES.write_text(BROKER + ACCEPTED)
    assert reasons(check_min_isr()) == ["load test, may stop"]
    assert reasons(check_min_isr("--no-suppressions")) == [None]


class TestRevision:
    """With `--suppressions-from REV`, a suppression comment added since REV works but is listed."""

    @pytest.fixture
    def committed_suppression(self, tree: Tree) -> None:
        commit(tree({PROPERTIES.name: BROKER + ACCEPTED}))

    @pytest.mark.usefixtures("committed_suppression")
    def test_unchanged_comment_counts_on_a_line_that_moved(self) -> None:
        PROPERTIES.write_text("# The first broker\n\n" + BROKER + "num.io.threads=8\n" + ACCEPTED)
        result = check_min_isr("--suppressions-from", "HEAD")
        assert reasons(result) == ["load test, may stop"]
        assert messages(result) == []

    @pytest.mark.usefixtures("committed_suppression")
    def test_new_comment_counts_and_gives_a_notice(self) -> None:
        PROPERTIES.write_text(
            f"# kafkalint: ignore-file[*] trust me\n{BROKER}{ACCEPTED}log.dirs=/tmp/k\n"
        )
        result = check_min_isr("--select", "log-dirs-in-tmp", "--suppressions-from", "HEAD")
        assert {finding["rule"]: finding["suppressed"] for finding in result["findings"]} == {
            RULE: "load test, may stop",
            "log-dirs-in-tmp": "trust me",
        }
        (notice,) = result["notices"]
        assert (notice["line"], notice["message"]) == (1, "this change suppresses *: trust me")

    SHARED = """\
x-kafka: &kafka
  KAFKA_DEFAULT_REPLICATION_FACTOR: 3
  KAFKA_MIN_INSYNC_REPLICAS: 3 # kafkalint: ignore[min-isr-blocks-writes] may stop
services:
"""
    ALIAS = "  {}: {{image: apache/kafka:4.1.0, environment: *kafka}}\n"

    @pytest.mark.slow
    def test_old_comment_for_another_test_cluster_is_listed(self, cli: Cli, tree: Tree) -> None:
        directory = tree({"compose.yml": self.SHARED + self.ALIAS.format("test")})
        commit(directory)
        with (directory / "compose.yml").open("a") as file:
            file.write(self.ALIAS.format("orders"))

        result = cli("check", "--env=staging", "--suppressions-from=HEAD", "--format=markdown")

        assert result.stdout.count("(accepted: may stop)") == 1

    def test_line_breaks_of_another_kind_move_no_comment(self) -> None:
        accepted = "num.io.threads=8 # kafkalint: ignore[*] measured\n"
        PROPERTIES.write_text(f"{BROKER}min.insync.replicas=3\n{accepted}")
        commit()

        PROPERTIES.write_bytes(b"#\r#\n" + PROPERTIES.read_bytes())

        assert reasons(check_min_isr("--suppressions-from", "HEAD")) == [None]

    @pytest.mark.parametrize("since", ["--since=", "--since=HEAD"])
    @pytest.mark.usefixtures("committed_suppression")
    def test_missing_commit_is_named_with_the_command_that_fetches_it(self, since: str) -> None:
        commit = "0123456789" * 4
        git("remote", "add", "origin", "../upstream")
        result = check_min_isr(since, "--suppressions-from", commit)
        assert any(f"git fetch origin {commit}" in text for _, text in messages(result))


COMPOSE = """\
services:
  {block}
  kafka1:
    image: apache/kafka:4.1.0
    environment:
      KAFKA_LOG_DIRS: /tmp/kafka
  kafka2:
    image: apache/kafka:4.1.0
    environment:
      KAFKA_LOG_DIRS: /tmp/kafka
"""


def check_log_dirs(*options: str) -> Any:
    return run_cli("check", "--select", "log-dirs-in-tmp", "--format", "json", *options).json


def test_block_ends_where_the_next_one_begins() -> None:
    comment = "# kafkalint: ignore-block[log-dirs-in-tmp] a cache"
    Path("compose.yml").write_text(COMPOSE.format(block=comment))
    findings = check_log_dirs()["findings"]
    assert {finding["subject"].split()[-1]: finding["suppressed"] for finding in findings} == {
        "kafka1": "a cache",
        "kafka2": None,
    }


class TestExpiry:
    @pytest.mark.parametrize(
        ("reason", "problem"),
        [
            ("until 2999-12-31 replaced by MSK", None),
            ("replaced by MSK, until 2001-12-31", "it ended on 2001-12-31"),
            ("until 2999-02-30 replaced by MSK", "2999-02-30 is not a date"),
            ("until 2999-12-31", "it has no reason"),
        ],
    )
    def test_suppression_counts_up_to_its_last_day(self, reason: str, problem: str | None) -> None:
        comment = f"# kafkalint: ignore-file[{RULE}] {reason}\n"
        PROPERTIES.write_text(comment + BROKER + "min.insync.replicas=3\n")
        result = check_min_isr()
        assert reasons(result) == [None if problem else reason]
        assert [problem in message for _, message in messages(result) if problem] == [True] * bool(
            problem
        )


class TestUnused:
    def test_comment_that_accepts_nothing_is_reported(self) -> None:
        PROPERTIES.write_text(BROKER + ACCEPTED.replace("=3", "=2"))
        ((line, message),) = messages(check_min_isr())
        assert line == 7
        assert "without effect" in message
        assert messages(check_min_isr(PROPERTIES.name)) == []  # Other files may need it.

    @pytest.mark.slow
    @pytest.mark.parametrize("value", ["${MIN_ISR}", "3"])
    def test_possibly_needed_suppression_is_not_unused(self, value: str) -> None:
        """A suppression is in use if its rule fails, has an unknown result or is not selected."""
        PROPERTIES.write_text(BROKER + ACCEPTED.replace("=3", f"={value}"))
        assert messages(check_min_isr()) == []
        assert messages(check_min_isr("--select", "durability", "--ignore", RULE)) == []


class TestConfiguration:
    CONFIG = """\
suppress:
  - rule: log-dirs-in-tmp
    subject: directory * of kafka1
    reason: a cache
"""

    def test_one_of_several_subjects_is_accepted(self) -> None:
        shared = COMPOSE.format(block="").replace("KAFKA_LOG_DIRS: /tmp/kafka", "<<: *shared")
        voters = "KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka1:9093,2@kafka2:9093"
        text = f"x-shared: &shared\n  KAFKA_LOG_DIRS: /tmp/kafka\n  {voters}\n{shared}"
        Path("compose.yml").write_text(text)
        assert len(check_log_dirs()["findings"]) == 1
        Path(".kafkalint.yaml").write_text(self.CONFIG)
        findings = check_log_dirs()["findings"]
        assert {finding["subject"].split()[-1]: finding["suppressed"] for finding in findings} == {
            "kafka1": "a cache",
            "kafka2": None,
        }
        findings = check_log_dirs("--no-suppressions")["findings"]
        assert [finding["suppressed"] for finding in findings] == [None]

    @pytest.mark.parametrize(
        ("addition", "accepted", "notice"),
        [
            ("files: [infra/]", False, "without effect: there is no such finding"),
            ("until: 2001-12-31", False, "ignored: it ended on 2001-12-31"),
            ("until: 2999-12-31", True, None),
        ],
    )
    def test_suppression_is_limited_by_paths_and_expiry(
        self, addition: str, accepted: bool, notice: str | None
    ) -> None:
        Path("compose.yml").write_text(COMPOSE.format(block=""))
        Path(".kafkalint.yaml").write_text(f"{self.CONFIG}    {addition}\n")
        result = check_log_dirs()
        assert any(finding["suppressed"] for finding in result["findings"]) is accepted
        assert [(2, f"suppression {notice}")] * bool(notice) == messages(result)


def test_comment_above_a_resource_gets_advice_that_makes_it_apply(tree: Tree) -> None:
    topic = f"""\
# kafkalint: ignore[{RULE}] load test
resource "kafka_topic" "load" {{
  name               = "load"
  replication_factor = 3
  config             = {{ "min.insync.replicas" = "3" }}
}}
"""
    tree({"main.tf": topic})
    ((_, message),) = messages(check_min_isr())
    assert "line 2 has no such finding; use `ignore-block`" in message

    tree({"main.tf": topic.replace("ignore[", "ignore-block[")})

    result = check_min_isr()
    assert reasons(result) == ["load test"]
    assert messages(result) == []
