"""kafkalint reports settings that an image's startup script rejects, unless startup is custom."""

from collections.abc import Callable

import pytest

from kafkalint.model import Cluster, Node

ADVERTISED_ON_A_CONTROLLER = """\
environment:
  CLUSTER_ID: q1Sh-9_ISia_zwGINzRvyQ
  KAFKA_NODE_ID: 1
  KAFKA_PROCESS_ROLES: controller
  KAFKA_LISTENERS: CONTROLLER://:9093
  KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
  KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
  KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
"""


def reasons(node: Node) -> list[str]:
    return [str(error) for error in node.refusals]


def test_startup_error_points_at_its_cause(broker: Callable[..., Node]) -> None:
    node = broker(ADVERTISED_ON_A_CONTROLLER)
    (reason,) = node.refusals
    assert reason.kind == "controller-advertises"
    assert reason.origins[0].line == 11


def test_valid_service_has_no_startup_errors(broker: Callable[..., Node]) -> None:
    node = broker(
        """
        environment:
          KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
          KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka.example.com:9092
        """
    )
    assert reasons(node) == []


@pytest.mark.parametrize(
    "options",
    [
        'command: bash -c "/tmp/patch.sh && /etc/confluent/docker/run"',
        'volumes: ["./configure:/etc/confluent/docker/configure"]',
        "env_file: elsewhere.env",
        "build: ./kafka",
    ],
)
def test_custom_startup_makes_validation_unknown(broker: Callable[..., Node], options: str) -> None:
    assert reasons(broker(f"{options}\n{ADVERTISED_ON_A_CONTROLLER}")) == []


def test_service_without_variables_lacks_required_settings(
    broker: Callable[..., Node],
) -> None:
    assert "variable-missing KAFKA_ADVERTISED_LISTENERS" in reasons(broker("restart: always"))


def test_a_file_that_only_replaces_images_is_a_fragment(
    read_one: Callable[..., Cluster],
) -> None:
    cluster = read_one(
        """
        services:
          kafka: {image: confluentinc/cp-kafka:7.6.1}
          registry: {image: confluentinc/cp-schema-registry:7.6.1}
        """
    )
    assert reasons(cluster.nodes[0]) == []


def test_the_images_own_command_changes_nothing(broker: Callable[..., Node]) -> None:
    node = broker(f"command: /etc/confluent/docker/run\n{ADVERTISED_ON_A_CONTROLLER}")
    assert len(reasons(node)) == 1
