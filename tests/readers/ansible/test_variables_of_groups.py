"""Only the variables of the hosts and groups that run Kafka or ZooKeeper matter."""

from pathlib import Path

import pytest
from directories import write

from kafkalint.audit import Options, read_clusters

pytestmark = pytest.mark.usefixtures("tree")

TYPO = 'title: "Sale"ls -l\n'
KAFKA = {
    "site.yml": "- hosts: kafka\n  roles: [kafka]\n",
    "roles/kafka/tasks/main.yml": "- template: src=server.properties.j2 dest=/server.properties\n",
    "roles/kafka/defaults/main.yml": "replicas: 1\nconnect: z1:2181\n",
    "roles/kafka/templates/server.properties.j2": (
        "broker.id={{ id }}\nzookeeper.connect={{ connect }}\nlog.dirs=/srv/kafka\n"
        "default.replication.factor={{ replicas }}\n"
    ),
}
WITH_ZOOKEEPER = KAFKA | {
    "site.yml": "- hosts: zookeeper\n  roles: [zookeeper]\n- hosts: kafka\n  roles: [kafka]\n",
    "roles/zookeeper/tasks/main.yml": "- template: src=zoo.cfg.j2 dest=/zoo.cfg\n",
    "roles/zookeeper/templates/zoo.cfg.j2": "tickTime=2000\ndataDir=/srv/zk\nclientPort=2181\n",
    "hosts": "[kafka]\nk1 id=1\n[zookeeper]\nz1\n[web]\nshop\n",
}
WITHOUT_HOSTS = KAFKA | {"hosts": "[kafka]\n", "group_vars/kafka.yml": "replicas: 3\n"}


def read(files):
    write(Path(), files | {".git/HEAD": "ref: refs/heads/main\n"})
    return read_clusters(["."], Options())[:2]


@pytest.mark.parametrize("path", ["host_vars/shop.yml", "group_vars/web.yml"])
def test_typo_for_another_host_hides_nothing(path):
    (cluster,), notices = read(WITH_ZOOKEEPER | {path: TYPO})
    assert [node.name for node in cluster.nodes] == ["k1", "z1"]
    assert not notices


@pytest.mark.parametrize("path", ["host_vars/k1.yml", "host_vars/z1.yml", "group_vars/all.yml"])
def test_typo_for_a_server_is_reported(path):
    _, notices = read(WITH_ZOOKEEPER | {path: TYPO})
    assert ("unreadable", path) in [(notice.kind, notice.path) for notice in notices]


def test_address_that_may_be_of_the_unread_host_is_no_alias_of_a_server():
    files = {"host_vars/shop.yml": TYPO, "group_vars/kafka.yml": "connect: 10.0.0.9:2181\n"}
    (cluster,), (notice,) = read(WITH_ZOOKEEPER | files)
    assert [node.name for node in cluster.nodes] == ["k1"]
    assert "of shop cannot be loaded" in str(notice.text)


def test_brokers_that_name_their_own_server_by_another_name_are_one_cluster():
    files = {
        "hosts": "[kafka]\nk1 id=1\nk2 id=2\nk3 id=3\n[zookeeper:children]\nkafka\n",
        "group_vars/kafka.yml": "connect: 10.0.0.{{ id }}:2181\n",
        "roles/zookeeper/templates/zoo.cfg.j2": (
            "dataDir=/srv/zk\nclientPort=2181\n{% for n in [1, 2, 3] %}\n"
            "server.{{ n }}={{ '0.0.0.0' if n == id else '10.0.0.' ~ n }}:2888:3888\n{% endfor %}\n"
        ),
    }
    (cluster,), _ = read(WITH_ZOOKEEPER | files)
    assert len(cluster.nodes) == 6


@pytest.mark.parametrize(
    ("files", "expected"),
    [
        ({}, "3"),
        ({"group_vars/all.yml": "replicas: 2\n"}, "3"),
        ({"hosts": "[web]\nshop\n[kafka]\n"}, "3"),
        ({"group_vars/east.yml": "replicas: 2\n"}, "{{ replicas }}"),
        ({"host_vars/k1.yml": "replicas: 2\n"}, "{{ replicas }}"),
        ({"site.yml": "- hosts: other\n  roles: [kafka]\n"}, "{{ replicas }}"),
        ({"edge.yml": "- hosts: edge\n  roles: [kafka]\n"}, "{{ replicas }}"),
        ({"site.yml": "- hosts: kafka:edge\n  roles: [kafka]\n"}, "{{ replicas }}"),
        ({"site.yml": "- hosts: kafka\n  roles: [{role: kafka, replicas: 2}]\n"}, "{{ replicas }}"),
    ],
)
def test_group_without_hosts_overrides_the_defaults_if_only_it_runs_the_role(files, expected):
    (cluster,), _ = read(WITHOUT_HOSTS | files)
    assert cluster.nodes[0].settings["default.replication.factor"].data == expected


def test_variable_that_the_group_lacks_is_left_to_its_hosts():
    (cluster,), _ = read(WITHOUT_HOSTS)
    assert "not set for the group kafka" in str(cluster.gaps.placeholders["{{ id }}"])


def test_group_variables_of_one_production_inventory_say_nothing_about_another():
    files = {
        "inventories/production/hosts": "[kafka]\n",
        "inventories/production/group_vars/kafka.yml": "replicas: 3\n",
        "inventories/prod-eu/hosts": "[kafka]\n",
    }
    (cluster,), _ = read(KAFKA | {"hosts": ""} | files)
    assert cluster.nodes[0].settings["default.replication.factor"].data == "{{ replicas }}"
