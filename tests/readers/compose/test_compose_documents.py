"""Containers of Ansible tasks and GitHub workflows are read as Compose services."""

from directories import Tree
from invocation import Audit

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


def test_task_creates_one_broker_per_host(audit: Audit) -> None:
    report = audit({"site.yml": TASKS})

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


def test_a_service_of_a_job_only_has_to_work(audit: Audit) -> None:
    report = audit({".github/workflows/ci.yml": WORKFLOW})

    (cluster,) = report.clusters
    assert not report.notices
    assert [node.name for node in cluster.nodes] == ["kafka"]
    others = {finding.rule.id for finding in report.findings if not finding.requirements}
    assert others == {"rf-exceeds-brokers"}
    assert {finding.severity.word for finding in report.findings if finding.requirements} == {"low"}


def test_a_job_in_a_container_finds_the_broker_by_its_name(tree: Tree, audit: Audit) -> None:
    text = WORKFLOW.replace("PLAINTEXT://localhost", "PLAINTEXT://kafka")
    in_container = text.replace("  test:\n", "  test:\n    container: golang\n")
    tree({".github/workflows/on-host.yml": text})
    tree({".github/workflows/in-container.yml": in_container})
    report = audit()

    findings = [each for each in report.findings if each.rule.id == "published-port-not-advertised"]
    assert [each.locations[0].path for each in findings] == [".github/workflows/on-host.yml"]
