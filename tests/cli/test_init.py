"""`kafkalint init` saves a check's assumptions in .kafkalint.yaml without changing its result."""

from pathlib import Path
from typing import Any

import pytest
from directories import Tree
from invocation import Cli, run_cli

from kafkalint.syntax import checked_yaml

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


def environments() -> dict[str, str]:
    """Run a check, and return the environment of each cluster by its first file."""
    clusters = run_cli("check", "--format", "json").json["clusters"]
    return {cluster["files"][0]: cluster["environment"] for cluster in clusters}


def read_configuration() -> Any:
    return checked_yaml.validate("", Path(".kafkalint.yaml").read_text(), "config")


@pytest.mark.slow
def test_written_configuration_changes_no_environment(tree: Tree, cli: Cli) -> None:
    tree(FILES)
    before = environments()
    assert len(before) == 5
    assert cli("init").status == 0
    assert read_configuration()["clusters"]["a-compose"] == {
        "path": "deploy/a/compose.yml",
        "environment": "production",
    }
    assert len(read_configuration()["clusters"]) == 5
    assert "baseline" not in read_configuration()
    assert environments() == before


def test_each_variable_file_gets_an_entry(tree: Tree, cli: Cli) -> None:
    module = 'variable "n" {}\nresource "aws_msk_cluster" "a" { number_of_broker_nodes = var.n }\n'
    tree({"msk/main.tf": module, "msk/prod.tfvars": "n = 3", "msk/qa.tfvars": "n = 2"})
    assert cli("init").status == 0
    assert read_configuration()["clusters"] == {
        "prod": {"path": "msk", "var-files": ["msk/prod.tfvars"], "environment": "production"},
        "qa": {"path": "msk", "var-files": ["msk/qa.tfvars"], "environment": "test"},
    }


def test_distant_alerts_are_suggested_in_a_comment(tree: Tree, cli: Cli) -> None:
    rule = "{alert: Lag, expr: kafka_consumergroup_lag > 1000}"
    alerts = f"groups: [{{name: kafka, rules: [{rule}]}}]\n"
    tree(
        {
            "a/b/c/d/compose.yml": COMPOSE.format("kafka.example.com"),
            "ops/prometheus/rules/kafka/lag/a.yml": alerts,
        }
    )
    assert cli("init").status == 0
    assert "# alerts: [ops/prometheus/rules/kafka/lag/a.yml]" in Path(".kafkalint.yaml").read_text()


def test_text_of_a_file_stays_in_its_comment(tree: Tree, cli: Cli) -> None:
    host = "kafka\\u2028fail-on: never"
    tree(
        {
            "compose.yml": COMPOSE.replace("PLAINTEXT://{0}", f'"PLAINTEXT://{host}').replace(
                ":9092\n", ':9092"\n'
            )
        }
    )
    assert cli("init").status == 0
    assert read_configuration()["fail-on"] == "high"


def test_existing_file_is_kept(cli: Cli) -> None:
    result = cli("init", files={**FILES, ".kafkalint.yaml": "fail-on: low\n"})
    assert result.status == 2
    assert read_configuration() == {"fail-on": "low"}
    assert "exists already" in result.stderr


def test_without_a_cluster_nothing_is_written(tree: Tree, cli: Cli) -> None:
    directory = tree({"notes.yml": "a: 1\n"})
    assert cli("init").status == 3
    assert not (directory / ".kafkalint.yaml").exists()
