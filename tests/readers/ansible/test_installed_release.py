"""A template for ZooKeeper mode has Kafka 4 only if the tasks install both."""

from pathlib import Path

import pytest
from directories import write

from kafkalint.audit import Options, read_clusters

pytestmark = pytest.mark.usefixtures("tree")

ARCHIVE = '- unarchive: {src: "/tmp/kafka_2.13-{{ kafka_version }}.tgz", dest: /opt}\n'
DOWNLOAD = '- get_url: {url: "https://example.com/kafka_2.13-{{ kafka_version }}.tgz", dest: /a}\n'
PACKAGE = '- apt: {name: "confluent-kafka={{ kafka_version }}"}\n'
RENDER = "- template: {src: server.properties.j2, dest: /etc/kafka/server.properties}\n"
ROLE = {
    "roles/kafka/defaults/main.yml": "kafka_version: 4.1.1\n",
    "roles/kafka/templates/server.properties.j2": (
        "broker.id={{ id }}\nlog.dirs=/data\nzookeeper.connect=zk.example.com:2181\n"
    ),
}
INVENTORY = {
    "site.yml": "- hosts: kafka\n  roles: [kafka]\n",
    "inventories/prod/hosts": "[kafka]\nkafka-1 id=1\n",
}


@pytest.mark.parametrize(
    ("project", "tasks", "expected"),
    [
        (INVENTORY, ARCHIVE + RENDER, "4.1"),
        (INVENTORY, DOWNLOAD + RENDER, "4.1"),
        (INVENTORY, PACKAGE + RENDER, None),
        ({}, ARCHIVE + RENDER, "4.1"),
        ({}, ARCHIVE, None),
        ({}, f"{ARCHIVE}{RENDER}  when: ansible_hostname == 'old'\n", None),
    ],
)
def test_release_of_zookeeper_template(
    project: dict[str, str], tasks: str, expected: str | None
) -> None:
    write(Path(), ROLE | project | {"roles/kafka/tasks/main.yml": tasks})

    (cluster,) = read_clusters(["."], Options())[0]

    assert cluster.nodes[0].version.or_else(None) == expected
