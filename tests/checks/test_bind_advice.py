"""The advice to publish a port on loopback must not cut a controller off from its quorum."""

import pytest

from kafkalint.audit import Options, read_clusters
from kafkalint.checks.listeners.repairs import address_to_bind
from kafkalint.model.facts.listeners.container_ports import published_ports

COMPOSE = """\
services:
  kafka:
    image: apache/kafka:4.1.1
    ports: ["9093:9093"]
    environment:
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_CONTROLLER_QUORUM_{quorum}
"""


@pytest.mark.parametrize(
    ("quorum", "address"),
    [
        ("VOTERS: 1@kafka:9093", "127.0.0.1"),
        ("VOTERS: ${VOTERS}", ""),
        ("BOOTSTRAP_SERVERS: 10.0.0.7:9093", ""),
    ],
)
def test_controller_binds_to_loopback_only_if_its_quorum_is_local(tree, quorum, address):
    tree({"compose.yml": COMPOSE.format(quorum=quorum)})
    (cluster,) = read_clusters(["."], Options()).clusters
    (port,) = published_ports(cluster.nodes[0])
    assert address_to_bind(port) == address
