"""Comments that accept findings, and what keeps them from counting."""

from __future__ import annotations

import json
from collections.abc import Callable, Mapping
from pathlib import Path
from typing import Any

import pytest
from directories import commit, git

from kafkalint.cli import run

Tree = Callable[[Mapping[str, str]], Path]
RULE = "min-isr-blocks-writes"
ACCEPTED = f"# kafkalint: ignore[{RULE}] load test, may stop\nmin.insync.replicas=3\n"
BROKER = """\
process.roles=broker,controller
node.id=1
controller.quorum.voters=1@kafka-1:9093,2@kafka-2:9093,3@kafka-3:9093
controller.listener.names=CONTROLLER
listeners=PLAINTEXT://:9092,CONTROLLER://:9093
default.replication.factor=3
"""


@pytest.fixture
def file(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    monkeypatch.chdir(tmp_path)
    return tmp_path / "server.properties"


def report(capsys: pytest.CaptureFixture[str], *options: str) -> Any:
    run(["check", "--select", RULE, "--format", "json", *options])
    return json.loads(capsys.readouterr().out)


def reasons(report: Any) -> list[str | None]:
    """Why each finding is accepted, None for those that count."""
    return [finding["suppressed"] for finding in report["findings"]]


def messages(report: Any) -> list[tuple[int | None, str]]:
    """Lines and messages of the notices about suppressions, or a base that is not here."""
    notices = [notice for notice in report["notices"] if notice["kind"] in ("suppression", "base")]
    return [(notice["line"], notice["message"]) for notice in notices]


class TestReason:
    @pytest.mark.parametrize("reason", ["", " -", " …"])
    @pytest.mark.parametrize("names", ["*", RULE])
    def test_comment_without_a_reason_suppresses_nothing(
        self, file: Path, capsys: pytest.CaptureFixture[str], names: str, reason: str
    ) -> None:
        comment = f"# kafkalint: ignore-file[{names}]{reason}\n"
        file.write_text(comment + BROKER + "min.insync.replicas=3\n")

        result = report(capsys)

        assert reasons(result) == [None]
        ((line, message),) = messages(result)
        assert line == 1
        assert "has no reason" in message

    def test_wildcard_comment_with_a_reason_suppresses_the_whole_file(
        self, file: Path, capsys: pytest.CaptureFixture[str]
    ) -> None:
        comment = "# kafkalint: ignore-file[*] replaced in March\n"
        file.write_text(comment + BROKER + "min.insync.replicas=3\n")

        assert reasons(report(capsys)) == ["replaced in March"]


def test_text_report_counts_suppressed_findings(
    file: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    file.write_text(BROKER + ACCEPTED)
    assert run(["check", "--select", RULE]) == 0
    assert "1 finding suppressed" in capsys.readouterr().out


def test_no_suppressions_reports_accepted_findings(
    file: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    file.write_text(BROKER + ACCEPTED)
    assert reasons(report(capsys)) == ["load test, may stop"]
    assert reasons(report(capsys, "--no-suppressions")) == [None]


class TestRevision:
    """The comments of the working tree count, and those that the revision lacks are reported."""

    @pytest.fixture
    def base(self, file: Path) -> Path:
        """A file whose accepted finding is committed."""
        file.write_text(BROKER + ACCEPTED)
        commit(file.parent)
        return file

    def test_unchanged_comment_counts_on_a_line_that_moved(
        self, base: Path, capsys: pytest.CaptureFixture[str]
    ) -> None:
        base.write_text("# The first broker\n\n" + BROKER + "num.io.threads=8\n" + ACCEPTED)
        result = report(capsys, "--suppressions-from", "HEAD")
        assert reasons(result) == ["load test, may stop"]
        assert messages(result) == []

    def test_new_comment_counts_and_gives_a_notice(
        self, base: Path, capsys: pytest.CaptureFixture[str]
    ) -> None:
        base.write_text(
            f"# kafkalint: ignore-file[*] trust me\n{BROKER}{ACCEPTED}log.dirs=/tmp/k\n"
        )
        result = report(capsys, "--select", "log-dirs-in-tmp", "--suppressions-from", "HEAD")
        assert {each["rule"]: each["suppressed"] for each in result["findings"]} == {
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

    def test_old_comment_that_covers_another_broker_is_listed(
        self, tree: Tree, capsys: pytest.CaptureFixture[str]
    ) -> None:
        directory = tree({"compose.yml": self.SHARED + self.ALIAS.format("test")})
        commit(directory)
        with (directory / "compose.yml").open("a") as file:
            file.write(self.ALIAS.format("orders"))

        run(["check", "--env=production", "--suppressions-from=HEAD", "--format=markdown"])

        assert capsys.readouterr().out.count("(accepted: may stop)") == 1

    def test_line_breaks_of_another_kind_move_no_comment(
        self, file: Path, capsys: pytest.CaptureFixture[str]
    ) -> None:
        accepted = "num.io.threads=8 # kafkalint: ignore[*] measured\n"
        file.write_text(f"{BROKER}min.insync.replicas=3\n{accepted}")
        commit(file.parent)

        file.write_bytes(b"#\r#\n" + file.read_bytes())

        assert reasons(report(capsys, "--suppressions-from", "HEAD")) == [None]

    @pytest.mark.parametrize("since", ["--since=", "--since=HEAD"])
    def test_missing_commit_is_named_with_the_command_that_fetches_it(
        self, base: Path, capsys: pytest.CaptureFixture[str], since: str
    ) -> None:
        commit = "0123456789" * 4
        git("remote", "add", "origin", "../upstream")
        result = report(capsys, since, "--suppressions-from", commit)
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


def logs_in_tmp(capsys: pytest.CaptureFixture[str], *options: str) -> Any:
    run(["check", "--select", "log-dirs-in-tmp", "--format", "json", *options])
    return json.loads(capsys.readouterr().out)


def test_block_ends_where_the_next_one_begins(
    file: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    comment = "# kafkalint: ignore-block[log-dirs-in-tmp] a cache"
    (file.parent / "compose.yml").write_text(COMPOSE.format(block=comment))
    found = logs_in_tmp(capsys)["findings"]
    assert {each["subject"].split()[-1]: each["suppressed"] for each in found} == {
        "kafka1": "a cache",
        "kafka2": None,
    }


class TestEnd:
    @pytest.mark.parametrize(
        ("reason", "problem"),
        [
            ("until 2999-12-31 replaced by MSK", None),
            ("replaced by MSK, until 2001-12-31", "it ended on 2001-12-31"),
            ("until 2999-02-30 replaced by MSK", "2999-02-30 is not a date"),
            ("until 2999-12-31", "it has no reason"),
        ],
    )
    def test_suppression_counts_up_to_its_last_day(
        self, file: Path, capsys: pytest.CaptureFixture[str], reason: str, problem: str | None
    ) -> None:
        comment = f"# kafkalint: ignore-file[{RULE}] {reason}\n"
        file.write_text(comment + BROKER + "min.insync.replicas=3\n")
        result = report(capsys)
        assert reasons(result) == [None if problem else reason]
        assert [problem in message for _, message in messages(result) if problem] == [True] * bool(
            problem
        )


class TestUnused:
    def test_comment_that_accepts_nothing_is_reported(
        self, file: Path, capsys: pytest.CaptureFixture[str]
    ) -> None:
        file.write_text(BROKER + ACCEPTED.replace("=3", "=2"))
        ((line, message),) = messages(report(capsys))
        assert line == 7
        assert "without effect" in message
        assert messages(report(capsys, file.name)) == []  # files elsewhere may bring the finding

    @pytest.mark.slow
    @pytest.mark.parametrize("value", ["${MIN_ISR}", "3"])
    def test_possibly_needed_suppression_is_not_unused(
        self, file: Path, capsys: pytest.CaptureFixture[str], value: str
    ) -> None:
        """Its finding is there, undecided, or of a rule that this check leaves out."""
        file.write_text(BROKER + ACCEPTED.replace("=3", f"={value}"))
        assert messages(report(capsys)) == []
        assert messages(report(capsys, "--select", "durability", "--ignore", RULE)) == []


class TestConfiguration:
    CONFIG = """\
suppress:
  - rule: log-dirs-in-tmp
    subject: directory * of kafka1
    reason: a cache
"""

    def test_one_of_several_subjects_is_accepted(
        self, file: Path, capsys: pytest.CaptureFixture[str]
    ) -> None:
        shared = COMPOSE.format(block="").replace("KAFKA_LOG_DIRS: /tmp/kafka", "<<: *shared")
        voters = "KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka1:9093,2@kafka2:9093"
        text = f"x-shared: &shared\n  KAFKA_LOG_DIRS: /tmp/kafka\n  {voters}\n{shared}"
        (file.parent / "compose.yml").write_text(text)
        assert len(logs_in_tmp(capsys)["findings"]) == 1
        (file.parent / ".kafkalint.yaml").write_text(self.CONFIG)
        found = logs_in_tmp(capsys)["findings"]
        assert {each["subject"].split()[-1]: each["suppressed"] for each in found} == {
            "kafka1": "a cache",
            "kafka2": None,
        }
        found = logs_in_tmp(capsys, "--no-suppressions")["findings"]
        assert [each["suppressed"] for each in found] == [None]

    @pytest.mark.parametrize(
        ("addition", "accepted", "notice"),
        [
            ("files: [infra/]", False, "without effect: there is no such finding"),
            ("until: 2001-12-31", False, "ignored: it ended on 2001-12-31"),
            ("until: 2999-12-31", True, None),
        ],
    )
    def test_suppression_is_limited_by_paths_and_expiry(
        self,
        file: Path,
        capsys: pytest.CaptureFixture[str],
        addition: str,
        accepted: bool,
        notice: str | None,
    ) -> None:
        (file.parent / "compose.yml").write_text(COMPOSE.format(block=""))
        (file.parent / ".kafkalint.yaml").write_text(f"{self.CONFIG}    {addition}\n")
        result = logs_in_tmp(capsys)
        assert any(each["suppressed"] for each in result["findings"]) is accepted
        assert [(2, f"suppression {notice}")] * bool(notice) == messages(result)


def test_comment_above_a_resource_gets_advice_that_makes_it_apply(
    tree: Tree, capsys: pytest.CaptureFixture[str]
) -> None:
    topic = f"""\
# kafkalint: ignore[{RULE}] load test
resource "kafka_topic" "load" {{
  name               = "load"
  replication_factor = 3
  config             = {{ "min.insync.replicas" = "3" }}
}}
"""
    tree({"main.tf": topic})
    ((_, message),) = messages(report(capsys))
    assert "line 2 has no such finding; use `ignore-block`" in message

    tree({"main.tf": topic.replace("ignore[", "ignore-block[")})

    result = report(capsys)
    assert reasons(result) == ["load test"]
    assert messages(result) == []
