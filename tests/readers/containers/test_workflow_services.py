"""Services that a workflow on GitHub starts beside a job are read as those of a Compose file."""

from __future__ import annotations

from pathlib import Path

import pytest
from folders import write

from kafkalint.audit import Options, audit_paths

WORKFLOW = """\
on: push
jobs:
  lint:
    runs-on: ubuntu-latest
    services: {postgres: {image: "postgres:16"}}
  test:
    runs-on: ubuntu-latest
    services:
      kafka:
        image: confluentinc/cp-kafka:7.8.0
        ports: ["9092:9092"]
        env:
          CLUSTER_ID: q1Sh-9_ISia_zwGINzRvyQ
          KAFKA_NODE_ID: 1
          KAFKA_PROCESS_ROLES: broker,controller
          KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
          KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
          KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://localhost:9092
          KAFKA_CONTROLLER_QUORUM_VOTERS: 1@localhost:9093
          KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT
"""


def test_a_service_of_a_job_only_has_to_work(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    write(tmp_path, {".github/workflows/ci.yml": WORKFLOW})
    report = audit_paths(["."], Options())

    (cluster,) = report.clusters
    assert not report.notices
    assert [node.name for node in cluster.nodes] == ["kafka"]
    assert {finding.rule.id for finding in report.findings} == {"rf-exceeds-brokers"}


def test_a_job_in_a_container_finds_the_broker_by_its_name(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    text = WORKFLOW.replace("PLAINTEXT://localhost", "PLAINTEXT://kafka")
    in_container = text.replace("  test:\n", "  test:\n    container: golang\n")
    write(tmp_path, {".github/workflows/on-host.yml": text})
    write(tmp_path, {".github/workflows/in-container.yml": in_container})
    report = audit_paths(["."], Options())

    findings = [each for each in report.findings if each.rule.id == "published-port-not-advertised"]
    assert [each.locations[0].path for each in findings] == [".github/workflows/on-host.yml"]
