"""The review of edits: what is not offered, and what reports show about the others."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from kafkalint.cli import run
from kafkalint.core.phrases import verbatim
from kafkalint.engine.findings import Solution
from kafkalint.fixes.editing import edits
from kafkalint.fixes.editing.source_text import Replacement, SourceText

BROKER = "broker.id=1\nzookeeper.connect=zk1:2181,zk2:2181,zk3:2181\nlog.dirs=/srv/kafka\n"
UNCLEAN = "unclean.leader.election.enable=true\n"
FILE = Path("server.properties")
Capture = pytest.CaptureFixture[str]


@pytest.fixture(autouse=True)
def _project(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)


def fixed(text: str, *options: str, path: Path = FILE) -> str:
    path.write_text(text)
    run(["fix", "--write", "--env", "production", *options])
    return path.read_text()


def test_ignoring_change_rules_does_not_allow_deletion() -> None:
    text = fixed(f"{BROKER}{UNCLEAN}log.retention.ms=-1\n", "--unsafe", "--ignore", "changes")

    assert "log.retention.ms=-1" in text
    assert UNCLEAN not in text


@pytest.mark.slow
@pytest.mark.parametrize(
    ("setting", "rule"),
    [
        ("log.retention.ms=168\n", "retention-too-short"),
        ("segment.bytes=536870912\n", "topic-key-in-broker-config"),
    ],
)
def test_retention_and_segment_edits_need_their_rule_selected(
    setting: str, rule: str, capsys: Capture
) -> None:
    assert f"\n{setting}" in fixed(BROKER + setting, "--unsafe", "--pedantic")
    assert rule in capsys.readouterr().err.partition("or fill disks")[2].partition("\n\n")[0]
    assert f"\n{setting}" not in fixed(BROKER + setting, "--unsafe", "--select", rule)


def test_crash_of_the_analysis_prevents_the_edit(
    monkeypatch: pytest.MonkeyPatch, capsys: Capture
) -> None:
    monkeypatch.setattr("kafkalint.engine.comparison.effects.analyze", lambda *_: 1 / 0)

    assert fixed(BROKER + UNCLEAN, "--unsafe") == BROKER + UNCLEAN
    assert "The analysis of the edit crashed" in capsys.readouterr().err


def test_edits_that_only_harm_together_are_not_combined(monkeypatch: pytest.MonkeyPatch) -> None:
    def review(_, base, head, *limits) -> Solution:
        old, new = base[0].nodes[0].settings, head[0].nodes[0].settings
        changed = [key for key in new if key not in old or old[key].data != new[key].data]
        return Solution(objection=verbatim("Too much.") if len(changed) > 1 else "")

    monkeypatch.setattr("kafkalint.fixes.review.Reviewer.review", review)
    original = f"{BROKER}{UNCLEAN}controlled.shutdown.enable=false\n"

    assert len({*fixed(original, "--unsafe").split()} - {*original.split()}) == 1


@pytest.mark.parametrize("replicas", [1, 3])
def test_replicas_need_evidence_of_brokers(replicas: int) -> None:
    text = f"{BROKER}default.replication.factor=1\noffsets.topic.replication.factor={replicas}\n"

    result = fixed(text, "--unsafe", "--select", "replication-factor-below-two")

    assert f"default.replication.factor={replicas}" in result


def test_edit_that_causes_a_finding_of_a_deselected_rule_is_not_offered(capsys: Capture) -> None:
    text = """\
services:
  zk: {image: zookeeper:3.9.3}
  kafka:
    image: confluentinc/cp-kafka:7.9.1
    environment:
      KAFKA_BROKER_ID: 1
      KAFKA_ZOOKEEPER_CONNECT: zk:2181
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
      KAFKA_DEFAULT_REPLICATION_FACTOR: 3
"""
    options = ("--unsafe", "--env", "test", "--select", "rf-exceeds-brokers")

    result = fixed(text, *options, path=Path("compose.yml"))

    assert "KAFKA_DEFAULT_REPLICATION_FACTOR: 3" in result
    assert "The edit would cause" in capsys.readouterr().err


@pytest.mark.parametrize("name", ["json", "sarif", "concise", "github", "gitlab", "junit"])
def test_formats_without_edits_verify_none(name: str, monkeypatch: pytest.MonkeyPatch) -> None:
    FILE.write_text(f"{BROKER}log.retention.ms=-1\n")
    monkeypatch.setattr("kafkalint.fixes.solver.Solver.read", lambda *_: pytest.fail("verified"))

    assert run(["check", "--env", "production", "--format", name]) == 1


def test_json_without_edits_lists_the_settings_to_change(capsys: Capture) -> None:
    FILE.write_text(f"{BROKER}log.retention.ms=-1\n")

    run(["check", "--env", "production", "--select", "retention-unbounded", "--format", "json"])

    assert "log.retention.ms=604800000" in json.loads(capsys.readouterr().out)["findings"][0]["fix"]


def test_json_and_sarif_carry_effects_and_warning(capsys: Capture) -> None:
    FILE.write_text(f"{BROKER}log.retention.ms=-1\n")
    command = ["check", "--env", "production", "--select", "retention-unbounded", "--format"]

    run([*command, "json", "--edits"])
    finding = json.loads(capsys.readouterr().out)["findings"][0]
    run([*command, "sarif", "--edits"])
    fix = json.loads(capsys.readouterr().out)["runs"][0]["results"][0]["fixes"][0]

    for review in (finding, fix["properties"]):
        assert review["safe"] is False
        assert review["effects"][0]["effect"] == "deletes-data"
        assert "deletes" in review["warning"]


@pytest.mark.parametrize(
    ("text", "old", "expected"),
    [
        ('key: "3600000"  # 1 hour\n', "3600000", 'key: "X"\n'),
        ("# one week\r\nkey=168\r\n", "168", "key=X\r\n"),
        ("key = 1073741824 // 1 GiB\n", "1073741824", "key = X\n"),
        ("# keep forever\n- name: KEY\n  value: -1\n", "-1", "- name: KEY\n  value: X\n"),
        ("key: 3600000  # agreed 2 days ago\n", "3600000", "key: X  # agreed 2 days ago\n"),
        ("# Use more\n# than 1.\nkey=1\n", "1", "# Use more\n# than 1.\nkey=X\n"),
    ],
)
def test_only_comments_with_the_old_value_are_removed(text: str, old: str, expected: str) -> None:
    source, start = SourceText("file", text.encode()), text.rindex(old)
    edit = Replacement("file", start, start + len(old), "X")

    assert source.replaced([edit, *edits.stale_comment_removals(edit, source)]) == expected.encode()


THREADS_RULE = """\
id: {id}
title: Thread count is not allowed
severity: {{production: {severity}, test: low, development: low}}
for: broker
require: broker["num.network.threads"] != {rejected}
message: The thread count is not allowed.
references: [https://kafka.apache.org/documentation/]
why: The capacity plan of the team assumes another number of network threads.
fix: {{summary: Use five threads, set: {{num.network.threads: 5}}}}
examples:
  - {{good: server.properties, text: broker.id=1}}
  - {{bad: server.properties, text: num.network.threads={rejected}}}
"""


@pytest.mark.slow
@pytest.mark.parametrize(
    ("resolved", "caused", "is_edited"),
    [
        ("medium", "low", True),
        ("medium", "medium", False),
        ("high", "medium", True),
        ("critical", "high", False),
    ],
)
def test_new_medium_finding_only_blocks_the_edit_for_a_minor_problem(
    resolved: str, caused: str, is_edited: bool
) -> None:
    Path("rules").mkdir()
    for name, severity, rejected in (("four-threads", resolved, 4), ("five-threads", caused, 5)):
        rule = THREADS_RULE.format(id=name, severity=severity, rejected=rejected)
        Path("rules", f"{name}.yaml").write_text(rule)

    options = ("--unsafe", "--rules", "rules", "--select", "four-threads")

    assert ("threads=5" in fixed(f"{BROKER}num.network.threads=4\n", *options)) is is_edited


def test_possible_replacement_does_not_restrict_an_edit() -> None:
    text = """\
resource "aws_msk_cluster" "orders" {
  cluster_name           = "orders"
  kafka_version          = "3.9.x"
  number_of_broker_nodes = 3
  broker_node_group_info { client_subnets = data.aws_subnets.kafka.ids }
  configuration_info {
    arn      = aws_msk_configuration.orders.arn
    revision = aws_msk_configuration.orders.latest_revision
  }
}
data "aws_subnets" "kafka" {
  tags = { Settings = local.settings }
}
resource "aws_msk_configuration" "orders" {
  server_properties = local.settings
}
locals {
  settings = <<-END
    unclean.leader.election.enable=true
  END
}
"""

    result = fixed(text, path=Path("main.tf"))

    assert "unclean.leader.election.enable=false" in result
