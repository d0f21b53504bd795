"""A Dockerfile based on any image that kafkalint knows is audited without a crash."""

import pytest
from directories import Tree

from kafkalint.audit import Options, audit_paths
from kafkalint.core.package_data import json_table

INDEX = json_table("images", "index.json")
IMAGES = {
    **INDEX["families"],
    **INDEX["companions"],
    "other": [*INDEX["names"], *INDEX["brokers"], *INDEX["ensembles"]],
}
COMPOSE = """\
services:
  bus:
    build: .
    command: kafka-server-start.sh /etc/kafka/server.properties
    environment:
      KAFKA_BROKER_ID: 1
      KAFKA_ZOOKEEPER_CONNECT: zk:2181
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://bus:9092
"""


@pytest.mark.slow
@pytest.mark.parametrize("images", IMAGES.values(), ids=IMAGES)
def test_broker_on_each_known_image_is_audited_without_a_crash(
    tree: Tree, images: list[str]
) -> None:
    for number, image in enumerate(images):
        reference = image if ":" in image else f"{image}:7.6.0"
        tree({f"{number}/compose.yml": COMPOSE, f"{number}/Dockerfile": f"FROM {reference}\n"})

    assert audit_paths(["."], Options()).crashes == []
