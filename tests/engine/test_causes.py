"""The causes that findings are grouped by."""

from __future__ import annotations

from pathlib import Path

import pytest

from kafkalint.cli.pipeline.audit import Options, audit_paths
from kafkalint.engine import catalogue, causes
from kafkalint.engine.expression import checker
from kafkalint.engine.rule import IMPACTS
from kafkalint.model import facts


def test_causes_name_rules_and_impacts_that_exist() -> None:
    rules = {rule.id for rule in catalogue.built_in()}
    for cause in causes.load():
        assert rules.issuperset(cause.rules), cause.id
        assert cause.impact in IMPACTS


def test_conditions_of_causes_are_about_facts_of_clusters() -> None:
    facts.load()
    scope = checker.scope("cluster", "cluster")
    assert scope is not None
    for cause in causes.load():
        if cause.when is not None:
            checker.check(cause.when.tree, scope, "bool")


def test_one_exposure_of_a_cause_comes_before_outages(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    broker = (
        "broker.id=1\nlisteners=PLAINTEXT://:9092\nzookeeper.connect=zk1:2181,zk2:2181,zk3:2181\n"
    )
    (tmp_path / "server.properties").write_text(f"{broker}replica.lag.time.max.ms=500\n")

    findings = audit_paths(["."], Options(environment="production")).findings

    order = [finding.impact for finding in findings]
    assert order.count("exposure") > 1
    assert order[: order.index("outage")].count("exposure") == 1


def test_defaults_that_lose_data_come_before_defaults_that_allow_tapping(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    (tmp_path / "server.properties").write_text(
        "broker.id=1\nlisteners=SSL://:9093\nsecurity.inter.broker.protocol=SSL\n"
        "default.replication.factor=3\nzookeeper.connect=zk1:2181,zk2:2181,zk3:2181\n"
    )

    findings = audit_paths(["."], Options(kafka_version="1.1")).findings

    ids = [finding.rule.id for finding in findings]
    assert ids.index("offsets-retention-short") < ids.index("tls-weak-protocol")


def test_individual_errors_rank_before_design_choices(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    (tmp_path / "compose.yml").write_text(
        """services:
  kafka:
    image: confluentinc/cp-kafka:7.9.0
    restart: "no"
    stop_grace_period: 2m
    environment:
      KAFKA_ZOOKEEPER_CONNECT: zookeeper:2181
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
      KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: 1
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
      KAFKA_LOG_RETENTION_BYTES: 1073741824
    volumes: ["data:/var/lib/kafka/data"]
  zookeeper: {image: "zookeeper:3.9", restart: always}
volumes: {data: {}}
"""
    )

    findings = audit_paths(["."], Options(environment="production")).findings

    ids = [finding.rule.id for finding in findings]
    assert ids.index("no-restart-or-healthcheck") < ids.index("replication-factor-below-two")
    assert ids.index("no-restart-or-healthcheck") < ids.index("authorizer-missing")
