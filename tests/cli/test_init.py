"""`kafkalint init` writes down what a check assumes, so that the next one finds the same."""

from __future__ import annotations

import json
from collections.abc import Callable, Mapping
from pathlib import Path
from typing import Any

import pytest

from kafkalint.cli import run
from kafkalint.syntax import checked_yaml

Tree = Callable[[Mapping[str, str]], Path]
COMPOSE = """\
services:
  kafka:
    image: apache/kafka:4.1.0
    ports: ["9092:9092"]
    environment:
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://{0}:9092
"""
FILES = {
    "compose.yml": COMPOSE.format("localhost"),
    "deploy/a/compose.yml": COMPOSE.format("kafka.example.com"),
    "deploy/b/compose.yml": COMPOSE.format("kafka.example.com"),
    "odd [dir]: x/compose.yml": COMPOSE.format("kafka.example.com"),
    "tests/fixtures/compose.yml": COMPOSE.format("localhost"),
}


def environments(capsys: pytest.CaptureFixture[str]) -> dict[str, str]:
    """What each cluster is judged for."""
    capsys.readouterr()
    run(["check", "--format", "json"])
    clusters = json.loads(capsys.readouterr().out)["clusters"]
    return {cluster["files"][0]: cluster["environment"] for cluster in clusters}


def written() -> Any:
    return checked_yaml.validate("", Path(".kafkalint.yaml").read_text(), "config")


@pytest.mark.slow
def test_written_configuration_changes_no_environment(
    tree: Tree, capsys: pytest.CaptureFixture[str]
) -> None:
    tree(FILES)
    before = environments(capsys)
    assert len(before) == 5
    assert run(["init"]) == 0
    assert written()["clusters"]["a-compose"] == {
        "path": "deploy/a/compose.yml",
        "environment": "production",
    }
    assert len(written()["clusters"]) == 5
    assert "baseline" not in written()
    assert environments(capsys) == before


def test_each_variable_file_gets_an_entry(tree: Tree) -> None:
    module = 'variable "n" {}\nresource "aws_msk_cluster" "a" { number_of_broker_nodes = var.n }\n'
    tree({"msk/main.tf": module, "msk/prod.tfvars": "n = 3", "msk/qa.tfvars": "n = 2"})
    assert run(["init"]) == 0
    assert written()["clusters"] == {
        "prod": {"path": "msk", "var-files": ["msk/prod.tfvars"], "environment": "production"},
        "qa": {"path": "msk", "var-files": ["msk/qa.tfvars"], "environment": "test"},
    }


def test_distant_alerts_are_suggested_in_a_comment(tree: Tree) -> None:
    rule = "{alert: Lag, expr: kafka_consumergroup_lag > 1000}"
    alerts = f"groups: [{{name: kafka, rules: [{rule}]}}]\n"
    tree(
        {
            "a/b/c/d/compose.yml": COMPOSE.format("kafka.example.com"),
            "ops/prometheus/rules/kafka/lag/a.yml": alerts,
        }
    )
    assert run(["init"]) == 0
    assert "# alerts: [ops/prometheus/rules/kafka/lag/a.yml]" in Path(".kafkalint.yaml").read_text()


def test_text_of_a_file_stays_in_its_comment(tree: Tree) -> None:
    host = "kafka\\u2028fail-on: never"
    tree(
        {
            "compose.yml": COMPOSE.replace("PLAINTEXT://{0}", f'"PLAINTEXT://{host}').replace(
                ":9092\n", ':9092"\n'
            )
        }
    )
    assert run(["init"]) == 0
    assert written()["fail-on"] == "high"


def test_existing_file_is_kept(tree: Tree, capsys: pytest.CaptureFixture[str]) -> None:
    tree({**FILES, ".kafkalint.yaml": "fail-on: low\n"})
    assert run(["init"]) == 2
    assert written() == {"fail-on": "low"}
    assert "exists already" in capsys.readouterr().err


def test_without_a_cluster_nothing_is_written(tree: Tree) -> None:
    directory = tree({"notes.yml": "a: 1\n"})
    assert run(["init"]) == 3
    assert not (directory / ".kafkalint.yaml").exists()
