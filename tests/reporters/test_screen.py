"""The report on one screen: what is broken, what is worst, what to change first."""

from __future__ import annotations

import io
from pathlib import Path
from textwrap import dedent

import pytest

from kafkalint.pipeline.audit import Options, audit_paths
from kafkalint.reporters import Style, load
from kafkalint.reporters.text.screen import _advice

SINGLE = """\
services:
  kafka:
    image: apache/kafka:4.1.0
    ports: ["9092:9092"]
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka.example.com:9092
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
      KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: 1
      KAFKA_TRANSACTION_STATE_LOG_MIN_ISR: 1
      KAFKA_SHARE_COORDINATOR_STATE_TOPIC_REPLICATION_FACTOR: 1
      KAFKA_SHARE_COORDINATOR_STATE_TOPIC_MIN_ISR: 1
"""
LOCAL = SINGLE.replace("kafka.example.com", "localhost")
BROKEN = SINGLE.replace("PLAINTEXT://kafka.example.com:9092", "PLAINTEXT://0.0.0.0:9092")


@pytest.fixture
def repository(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    monkeypatch.chdir(tmp_path)
    return tmp_path


def screen(environment: str = "auto", width: int = 80) -> list[str]:
    """The report on the working directory, line by line."""
    stream = io.StringIO()
    report = audit_paths(["."], Options(environment=environment))
    load("text").write(report, stream, Style(width=width))
    assert not report.crashes
    return stream.getvalue().splitlines()


def test_one_cluster_takes_one_screen(repository: Path) -> None:
    (repository / "compose.yml").write_text(SINGLE)
    lines = screen()
    assert lines[0].startswith("compose.yml · Kafka 4.1 · 1 broker and controller")
    assert lines[0].endswith("production")
    assert lines[1].startswith("Not ready for production: ")
    assert len(lines) <= 25
    assert max(map(len, lines)) <= 80


def test_findings_of_one_cause_are_one_entry_with_their_number(repository: Path) -> None:
    (repository / "compose.yml").write_text(SINGLE)
    text = " ".join(" ".join(screen(width=100)).split())
    assert text.count("single broker") == 1
    assert "OUTAGE single broker: every restart stops the cluster" in text
    assert "OPEN no access control" in text


def test_what_is_broken_comes_first(repository: Path) -> None:
    (repository / "compose.yml").write_text(BROKEN)
    lines = screen()
    assert lines[1].startswith("Something is broken: ")
    first = next(line for line in lines if line.startswith("  "))
    assert first.startswith("  BROKEN     ")
    assert "0.0.0.0" in " ".join(lines)
    assert first.endswith("line 11")


def test_writes_that_fail_already_are_broken(repository: Path) -> None:
    older = SINGLE.replace("apache/kafka:4.1.0", "confluentinc/cp-kafka:7.5.0")
    (repository / "compose.yml").write_text(
        older.replace(
            "KAFKA_TRANSACTION_STATE_LOG_MIN_ISR: 1", "CLUSTER_ID: qYoMEZXcS_SKP2PzAl8-WA"
        )
    )
    first = next(line for line in screen() if line.startswith("  "))
    assert first.startswith("  BROKEN     __transaction_state: 1 replica, but min.insync")


def test_advice_is_a_setting_and_not_a_pair_of_ports(repository: Path) -> None:
    console = "  ui: {image: kafbat/kafka-ui, environment: {KAFKA_BOOTSTRAP: 'kafka:9092'}}\n"
    published = LOCAL.replace('ports: ["9092:9092"]', 'ports:\n      - "9092:9092"')
    (repository / "compose.yml").write_text(published + console)
    advice = next(line.strip() for line in screen(width=100) if line.strip().startswith("→"))
    assert advice.startswith("→ KAFKA_")


def test_a_development_cluster_says_why_and_what_production_would_add(repository: Path) -> None:
    (repository / "compose.yml").write_text(LOCAL)
    text = " ".join(screen())
    assert "Judged for development: it advertises only localhost (line 11)." in text
    assert "--env production adds 5 critical" in text


def test_a_chosen_environment_needs_no_reason(repository: Path) -> None:
    (repository / "compose.yml").write_text(LOCAL)
    lines = screen("production")
    assert lines[0].endswith("production")
    assert "Judged for" not in " ".join(lines)


def test_copies_of_a_file_are_one_entry_and_listed_worst_first(repository: Path) -> None:
    for name in ("orders", "billing", "search"):
        (repository / name).mkdir()
        (repository / name / "compose.yml").write_text(SINGLE)
    (repository / "search" / "compose.yml").write_text(BROKEN)
    lines = screen()
    text = " ".join(" ".join(lines).split())
    assert lines[0] == "3 Kafka clusters"
    assert text.count("no access control") == 1
    assert "also in 2 other files" in text
    rows = [line for line in lines if line.endswith("production") and "critical" in line]
    assert rows[0].startswith("  search/compose.yml")
    assert len(rows) == 3
    assert len(lines) <= 25


def test_clusters_of_one_file_are_listed_by_their_names(repository: Path) -> None:
    cluster = """\
        resource "aws_msk_cluster" "%s" {
          cluster_name           = "%s"
          kafka_version          = "3.6.0"
          number_of_broker_nodes = 3
        }
    """
    (repository / "msk.tf").write_text(dedent(cluster * 2 % (("orders",) * 2 + ("audit",) * 2)))
    rows = [line.split()[0] for line in screen() if line.endswith("3 brokers, Kafka 3.6")]
    assert sorted(rows) == ["audit", "orders"]


def test_an_ensemble_by_itself_is_no_kafka_cluster(repository: Path) -> None:
    (repository / "compose.yml").write_text(SINGLE)
    servers = "".join(f"server.{n}=zk{n}:2888:3888\n" for n in (1, 2, 3))
    (repository / "zoo.cfg").write_text(f"dataDir=/data\nclientPort=2181\n{servers}")
    lines = screen(width=100)
    assert lines[0] == "1 Kafka cluster, 1 ZooKeeper ensemble"
    assert any(line.endswith("3 ZooKeeper servers") for line in lines)


def test_files_of_one_name_are_told_apart_by_their_folders(repository: Path) -> None:
    for name in ("orders", "billing"):
        (repository / name).mkdir()
        (repository / name / "compose.yml").write_text(SINGLE)
    assert any(line.endswith("  billing/compose.yml:2") for line in screen(width=100))


def test_places_in_a_folder_name_the_file(repository: Path) -> None:
    (repository / "kafka").mkdir()
    for number in (1, 2, 3):
        (repository / "kafka" / f"server-{number}.properties").write_text(
            f"broker.id={number}\nzookeeper.connect=zk1:2181\nlisteners=SSL://kafka{number}:9093\n"
        )
    lines = screen()
    assert lines[0].split("  ")[0] == "kafka · 3 brokers"
    assert not any(line.endswith(" line 1") for line in lines)
    assert any(line.endswith(" server-1.properties:1") for line in lines)


def test_the_worst_finding_speaks_for_its_cause(repository: Path) -> None:
    broker = SINGLE.replace("4.1.0", "4.1.0\n    volumes: ['data:/var/lib/kafka/data']")
    (repository / "demo").mkdir()
    (repository / "demo" / "compose.yml").write_text(f"{broker}volumes: {{data: }}\n")
    (repository / "compose.yml").write_text(SINGLE)
    text = " ".join(" ".join(screen(width=100)).split())
    assert "DATA LOSS kafka: data in /tmp/kafka-logs is lost when the container is removed" in text


def test_a_port_that_leads_nowhere_does_not_make_a_cluster_broken(repository: Path) -> None:
    (repository / "compose.yml").write_text(SINGLE.replace('"9092:9092"', '"9092:9092", "81:81"'))
    text = " ".join(screen(width=100))
    assert "nothing in the container listens on published port 81" in " ".join(text.split())
    assert "BROKEN" not in text


def test_advice_ends_with_a_clause_or_says_more_than_a_name(repository: Path) -> None:
    (repository / "kafka.yaml").write_text(
        dedent("""\
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: {name: kafka}
            spec:
              serviceName: kafka
              replicas: 3
              template:
                spec:
                  containers:
                    - name: kafka
                      image: bitnami/kafka:3.9.0
                      volumeMounts: [{name: data, mountPath: /bitnami/kafka}]
                  volumes: [{name: data, emptyDir: {}}]
        """)
    )
    lines = [line.strip() for line in screen()]
    assert "→ Give each pod its own volume." in lines


@pytest.mark.parametrize(
    ("advice", "shown"),
    [
        ("Remove the autoscaler: it takes partitions away.", "Remove the autoscaler."),
        (
            "Add a listener, move the clients, remove it.",
            "Add a listener, move the clients, …",
        ),
        ("Use a block device (EBS; local disks) on each one.", "Use a block device (EBS; local …"),
    ],
)
def test_advice_that_loses_a_step_does_not_look_whole(advice: str, shown: str) -> None:
    assert _advice(advice, 36) == shown


def test_of_a_fix_with_several_lines_the_one_of_the_finding_is_shown(repository: Path) -> None:
    client = '  orders: {image: "orders:1.0", environment: {BOOTSTRAP_SERVERS: "kafka:9092"}}\n'
    (repository / "compose.yml").write_text(LOCAL + client)
    assert "→ KAFKA_ADVERTISED_LISTENERS: " in "\n".join(screen(width=100))


def test_clusters_without_findings_are_counted(repository: Path) -> None:
    (repository / "compose.yml").write_text(SINGLE)
    (repository / "examples").mkdir()
    (repository / "examples" / "main.tf").write_text(
        dedent("""\
            resource "aiven_kafka" "orders" {
              project      = "shop"
              service_name = "orders"
              plan         = "business-4"
              kafka_user_config {
                kafka_version = "4.1"
              }
            }
        """)
    )
    assert "and 1 without findings" in " ".join(screen())


def test_what_cannot_be_judged_is_named(repository: Path) -> None:
    (repository / "kafka.yaml").write_text(
        dedent("""\
            apiVersion: argoproj.io/v1alpha1
            kind: Application
            metadata: {name: kafka}
            spec:
              source:
                repoURL: https://charts.example.com
                chart: kafka
        """)
    )
    text = " ".join(" ".join(screen()).split())
    assert text.startswith("No Kafka cluster could be checked.")
    assert "kafka.yaml:7: nothing is known of this chart" in text


def test_a_repository_without_kafka_says_so(repository: Path) -> None:
    (repository / "compose.yml").write_text("services: {web: {image: nginx}}")
    assert screen()[0] == "No Kafka cluster was found."
