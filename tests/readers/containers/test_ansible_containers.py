"""Containers that tasks of Ansible start are read as services."""

from __future__ import annotations

from pathlib import Path

import pytest
from folders import write

from kafkalint.audit import Options, audit_paths
from kafkalint.model.facts.nodes import broker_count

TASKS = """\
- hosts: kafka
  tasks:
    - name: start Kafka
      community.docker.docker_container:
        name: "kafka-{{ inventory_hostname }}"
        image: apache/kafka:4.3.0
        restart_policy: always
        memory: 1g
        stop_timeout: 120
        env:
          KAFKA_PROCESS_ROLES: broker
          KAFKA_NODE_ID: "{{ id }}"
          KAFKA_LOG_DIRS: /data
          KAFKA_CONTROLLER_QUORUM_VOTERS: 7@controller:9093
          KAFKA_LISTENERS: PLAINTEXT://:9092
        volumes: ["/srv/kafka:/data"]
    - docker_container: {name: old, image: "apache/kafka:3.9.0", state: absent}
    - docker_container: {name: kafka, image: "apache/kafka:3.7.0"}
      when: is_old
"""


def test_task_creates_one_broker_per_host(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    write(tmp_path, {"site.yml": TASKS})
    report = audit_paths(["."], Options())

    (cluster,) = report.clusters
    assert not report.notices
    assert (cluster.platform, cluster.nodes[0].name) == ("vm", "kafka")
    assert broker_count(cluster).is_unknown
    rules = {finding.rule.id: finding.locations[0].span.line for finding in report.findings}
    assert rules["memory-misconfigured"] == 8
    assert not rules.keys() & {
        *("data-not-persistent", "no-restart-or-healthcheck", "platform-not-recommended"),
        *("stop-grace-period-short", "broker-count-below-three"),
        *("single-host-deployment", "node-id-duplicate"),
    }
