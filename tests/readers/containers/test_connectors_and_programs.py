"""Mistakes in connectors, and in programs that a project builds."""

from __future__ import annotations

import json
from collections.abc import Callable
from pathlib import Path

import pytest
from folders import write

from kafkalint.cli import run

Check = Callable[[dict[str, str]], str]
KAFKA = "services:\n  kafka:\n    image: apache/kafka:4.1.0\n"
WORKER = (
    "debezium/connect:{}\n    environment:\n"
    "      BOOTSTRAP_SERVERS: kafka:9092\n      CONFIG_STORAGE_TOPIC: a\n"
    "      OFFSET_STORAGE_TOPIC: b"
)
TABLES = {
    "name": "orders",
    "connector.class": "io.debezium.connector.postgresql.PostgresConnector",
    "plugin.name": "pgoutput",
    "database.hostname": "db",
    "topic.prefix": "shop",
}


@pytest.fixture
def findings(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> Check:
    """Check files and return what is found."""

    def check(files: dict[str, str]) -> str:
        monkeypatch.chdir(tmp_path)
        write(tmp_path, files)
        run(["check", ".", "--format", "concise"])
        return capsys.readouterr().out

    return check


def test_two_connectors_in_one_place_of_a_database(findings: Check) -> None:
    other = {**TABLES, "name": "users", "topic.prefix": "crm"}
    files = {"orders.json": TABLES, "users.json": other, "again.json": {**TABLES, "name": "again"}}
    texts = {name: json.dumps({"config": settings}) for name, settings in files.items()}
    compose = f"{KAFKA}  connect:\n    image: {WORKER.format('2.7')}\n"
    output = findings({"compose.yml": compose, **texts})
    assert "slot.name=debezium" in output


def test_address_deep_in_the_source_of_a_program(findings: Check) -> None:
    service = "  orders:\n    build: ./orders\n    environment: {KAFKA_BROKERS: 'kafka:9092'}\n"
    source = "orders/src/main/java/com/example/orders/Settings.java"
    files = {"orders/Dockerfile": "FROM eclipse-temurin:21\n", source: 'KAFKA = "localhost:9092";'}
    assert "cannot connect to Kafka at localhost:9092" in findings(
        {"compose.yml": f"{KAFKA}{service}", **files}
    )
