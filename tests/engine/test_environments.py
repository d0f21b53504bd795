"""The environment that `--env auto` judges a cluster for."""

from __future__ import annotations

from pathlib import Path

import pytest

from kafkalint.cli.pipeline.audit import Options, read_clusters
from kafkalint.core.values import Origin
from kafkalint.engine import environments
from kafkalint.model import Cluster, Unit

BROKER = """\
  {name}:
    image: apache/kafka:4.1.0
    ports: ["9092:9092"]
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
      KAFKA_LISTENERS: INTERNAL://:29092,EXTERNAL://:9092,CONTROLLER://:9093
      KAFKA_INTER_BROKER_LISTENER_NAME: INTERNAL
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: >-
        INTERNAL:PLAINTEXT,EXTERNAL:PLAINTEXT,CONTROLLER:PLAINTEXT
      KAFKA_ADVERTISED_LISTENERS: {advertised}
"""


def chosen(folder: Path, path: str, *advertised: str) -> environments.Environment:
    """The environment of a Compose project at `path` with a broker for each of `advertised`."""
    file = folder / path
    file.parent.mkdir(parents=True, exist_ok=True)
    brokers = [
        BROKER.format(name=f"kafka{n or ''}", advertised=a) for n, a in enumerate(advertised)
    ]
    file.write_text("services:\n" + "".join(brokers))
    (cluster,), _, _ = read_clusters(["."], Options())
    return environments.choose(cluster)


@pytest.fixture(autouse=True)
def _here(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)


@pytest.mark.parametrize(
    ("advertised", "name", "reason"),
    [
        (
            "INTERNAL://kafka:29092,EXTERNAL://localhost:9092",
            "development",
            "it advertises only localhost",
        ),
        (
            "INTERNAL://kafka:29092,EXTERNAL://host.docker.internal:9092",
            "development",
            "it advertises only host.docker.internal",
        ),
        (
            "INTERNAL://kafka:29092,EXTERNAL://192.168.99.100:9092",
            "development",
            "it advertises only 192.168.99.100",
        ),
        (
            "INTERNAL://kafka:29092,EXTERNAL://kafka.example.com:9092",
            "production",
            "it advertises kafka.example.com",
        ),
        (
            "INTERNAL://kafka:29092,EXTERNAL://kafka:9092",
            "production",
            "it advertises no address for clients outside Docker",
        ),
        (
            "INTERNAL://localhost:29092,EXTERNAL://${ADDRESS}:9092",
            "production",
            "an advertised address is unknown",
        ),
    ],
)
def test_a_single_broker_is_judged_by_its_addresses(
    tmp_path: Path, advertised: str, name: str, reason: str
) -> None:
    environment = chosen(tmp_path, "compose.yml", advertised)
    assert (environment.name, environment.reason) == (name, reason)


def test_several_brokers_without_outside_addresses_are_for_production(tmp_path: Path) -> None:
    environment = chosen(tmp_path, "compose.yml", "A://kafka:9092", "A://kafka1:9092")
    assert (environment.name, environment.reason) == ("production", "it has several brokers")


def test_several_brokers_are_for_development_if_clients_are_on_the_machine(tmp_path: Path) -> None:
    local = "INTERNAL://kafka:29092,EXTERNAL://localhost:9092"
    environment = chosen(tmp_path, "compose.yml", local, local.replace("kafka:", "kafka1:"))
    assert (environment.name, environment.reason) == ("development", "it advertises only localhost")


@pytest.mark.parametrize(
    ("path", "name"),
    [
        ("compose.dev.yml", "development"),
        ("src/integrationTest/compose.yml", "development"),
        ("examples/shop/compose.yml", "development"),
        ("examples/production/compose.yml", "production"),
        ("prod-eu/dev-tools/compose.yml", "production"),
        ("envs/PRD/demo/compose.yml", "production"),
        ("envs/staging/compose.yml", "test"),
        ("envs/pre-prod/compose.yml", "test"),
        ("latest/compose.yml", "production"),
    ],
)
def test_words_of_the_path_decide_first(tmp_path: Path, path: str, name: str) -> None:
    address = "INTERNAL://kafka:29092,EXTERNAL://kafka.example.com:9092"
    assert chosen(tmp_path, path, address).name == name


def test_unpublished_loopback_listener_is_no_sign_of_development() -> None:
    broker = BROKER.format(
        name="kafka", advertised="INTERNAL://localhost:29092,EXTERNAL://kafka:9092"
    )
    Path("compose.yml").write_text("services:\n" + broker.replace('"9092:9092"', ""))
    (cluster,), _, _ = read_clusters(["."], Options())
    assert environments.choose(cluster).name == "production"


@pytest.mark.parametrize(
    ("path", "declared", "expected"),
    [
        ("stacks/orders", "dev", "development"),
        ("stacks/prod", "dev", "production"),
        ("stacks/dev-tools", "prod", "production"),
        ("overlays/test", "", "test"),
        ("stacks/orders", "blue", "production"),
    ],
)
def test_strictest_evidence_of_a_unit_wins(path: str, declared: str, expected: str) -> None:
    cluster = Cluster("orders", Origin("base/main.tf"), unit=Unit(path, path, environment=declared))
    assert environments.choose(cluster).name == expected
