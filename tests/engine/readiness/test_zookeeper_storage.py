"""`storage` covers the data of a ZooKeeper that is in the files."""

import json

import pytest
from checklists import checklists_of, statuses_of

pytestmark = pytest.mark.usefixtures("tree")

BROKER = "broker.id=1\nlog.dirs=/data/kafka\nzookeeper.connect=localhost:2181\n"
COMPOSE = """\
services:
  zookeeper:
    image: zookeeper:3.9
    volumes: [MOUNTS]
  kafka:
    image: confluentinc/cp-kafka:7.6.1
    environment:
      KAFKA_ZOOKEEPER_CONNECT: zookeeper:2181
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
    volumes: ["./kafka:/var/lib/kafka/data"]
"""
KRAFT = """\
KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_NODE_ID: 1
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093"""


@pytest.mark.parametrize(
    ("directory", "status"),
    [("/data/zookeeper", "met"), ("/tmp/zookeeper", "not-met"), ("${DATA}", "unknown")],
)
def test_property_files(directory: str, status: str) -> None:
    zookeeper = f"dataDir={directory}\nclientPort=2181\n"
    files = {"server.properties": BROKER, "zookeeper.properties": zookeeper}

    assert statuses_of(files)["storage"] == status


@pytest.mark.parametrize(
    ("mounts", "status"),
    [("./a:/data, ./b:/datalog", "met"), ("./a:/data", "not-met"), ("", "not-met")],
)
def test_compose(mounts: str, status: str) -> None:
    assert statuses_of({"compose.yml": COMPOSE.replace("MOUNTS", mounts)})["storage"] == status


def test_zookeeper_beside_kraft_does_not_count() -> None:
    text = COMPOSE.replace("MOUNTS", "").replace("KAFKA_ZOOKEEPER_CONNECT: zookeeper:2181", KRAFT)

    (checklist,) = filter(None, checklists_of({"compose.yml": text}))
    assert checklist["storage"].status.value == "met"


@pytest.mark.parametrize(
    ("is_enabled", "status"), [(True, "met"), (False, "not-met"), ("${KEEP}", "unknown")]
)
def test_chart(is_enabled: object, status: str) -> None:
    values = {"zookeeper": {"persistence": {"enabled": is_enabled}}}
    release = {"name": "bus", "chart": "bitnami/kafka", "version": "20.0.5", "values": [values]}

    assert statuses_of({"helmfile.yaml": json.dumps({"releases": [release]})})["storage"] == status
