"""A ZooKeeper ensemble in its own files is attached only to the Kafka cluster that uses it."""

from pathlib import Path

import pytest
from directories import write

from kafkalint.audit import Options, read_clusters

pytestmark = pytest.mark.usefixtures("tree")

STANDALONE = "dataDir=/srv/zookeeper\nclientPort=2181\n"
THREE = "zk1:2181,zk2:2181,zk3:2181"


def broker(number, connect):
    return f"broker.id={number}\nlog.dirs=/srv/kafka\nzookeeper.connect={connect}\n"


def ensemble(*hosts):
    lines = (f"server.{number}={host}:2888:3888\n" for number, host in enumerate(hosts, 1))
    return STANDALONE + "".join(lines)


def clusters_with_zookeeper(files):
    """Return the first file of each Kafka cluster that has ZooKeeper servers attached."""
    write(Path(), files)
    clusters = read_clusters(["."], Options())[0]
    return [
        cluster.files[0]
        for cluster in clusters
        if {node.software for node in cluster.nodes} == {"kafka", "zookeeper"}
    ]


def test_order_of_the_addresses_does_not_matter():
    files = {
        "kafka/server-1.properties": broker(1, THREE),
        "kafka/server-2.properties": broker(2, "zk2:2181,zk3:2181,zk1:2181"),
        "zookeeper/zoo.cfg": ensemble("zk1", "zk2", "zk3"),
    }

    assert clusters_with_zookeeper(files) == ["kafka/server-1.properties"]


@pytest.mark.parametrize(
    ("connect", "zookeeper"),
    [
        (THREE, ensemble("0.0.0.0", "zk2", "zk3")),
        ("10.0.0.9:2181", STANDALONE),
        ("10.0.0.9/kafka", STANDALONE),
        ("localhost:2181", STANDALONE),
        ("localhost:2181", ensemble("zk1", "zk2", "zk3")),
        ("{{ servers }}", STANDALONE + "server.{{ number }}={{ host }}:2888:3888\n"),
    ],
)
def test_only_zookeeper_beside_the_brokers_is_theirs(connect, zookeeper):
    files = {"kafka/server.properties": broker(1, connect), "zookeeper/zoo.cfg": zookeeper}

    assert clusters_with_zookeeper(files) == ["kafka/server.properties"]


@pytest.mark.parametrize(
    ("connect", "files"),
    [
        (THREE, {"zookeeper/zoo.cfg": STANDALONE}),
        (THREE, {"zookeeper/zoo.cfg": ensemble("hbase1", "hbase2", "zk3")}),
        ("10.0.0.9:2182", {"zookeeper/zoo.cfg": STANDALONE}),
        ("{{ servers }}", {"zookeeper/zoo.cfg": STANDALONE}),
        ("10.0.0.9:2181", {"dev/zoo.cfg": STANDALONE}),
        ("10.0.0.9:2181", {"search/solr/conf/zoo.cfg": STANDALONE}),
        ("10.0.0.9:2181", {"solr/zoo.cfg": STANDALONE, "hbase/zoo.cfg": STANDALONE}),
        ("10.0.0.9:2181", {"logs/zoo.cfg": STANDALONE, "logs/mq.properties": broker(1, THREE)}),
    ],
    ids=["size", "hosts", "port", "no-template", "environment", "far", "several", "neighbour"],
)
def test_zookeeper_that_may_serve_something_else_is_not_attached(connect, files):
    assert clusters_with_zookeeper({"kafka/server.properties": broker(1, connect), **files}) == []


def test_notice_does_not_deny_that_the_brokers_use_an_unmatched_zookeeper(tree):
    servers = ensemble("10.0.0.1", "10.0.0.2", "10.0.0.3")
    tree({"kafka/server.properties": broker(1, THREE), "zookeeper/zoo.cfg": servers})

    (notice,) = read_clusters(["."], Options())[1]

    assert notice.path == "zookeeper/zoo.cfg"
    assert notice.message.startswith("it is unknown whether a checked cluster uses this ZooKeeper")


@pytest.mark.parametrize(("host", "is_attached"), [("10.0.0.5", True), ("10.0.0.9", False)])
def test_container_is_reached_at_the_machine_that_the_broker_advertises(host, is_attached):
    compose = f"""\
services:
  zookeeper: {{image: "zookeeper:3.9", ports: ["2181:2181"]}}
  kafka:
    image: confluentinc/cp-kafka:7.6.1
    environment:
      KAFKA_ZOOKEEPER_CONNECT: {host}:2181
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://10.0.0.5:9092
"""

    assert bool(clusters_with_zookeeper({"compose.yml": compose})) is is_attached


def test_zookeeper_in_the_directory_of_another_product_is_not_attached():
    files = {
        "kafka/server.properties": broker(1, "zk.example.com:2181"),
        "hbase/zoo.cfg": STANDALONE,
    }

    assert clusters_with_zookeeper(files) == []


@pytest.mark.parametrize("inventory", [False, True])
@pytest.mark.parametrize(
    ("role", "group", "is_attached"),
    [
        ("zookeeper", "zookeeper", True),
        ("pulsar", "pulsar", False),
        ("hadoop_zookeeper", "zookeeper", False),
    ],
)
def test_role_of_another_product_is_not_attached(role, group, is_attached, inventory):
    files = roles(role, group)
    if inventory:
        files["hosts"] = f"[kafka]\nk1\n[{group}]\nz1\n"
    assert bool(clusters_with_zookeeper(files)) is is_attached


@pytest.mark.parametrize(("role", "group"), [("zookeeper", "solr"), ("atlas", "catalogue")])
def test_layout_alone_does_not_attach_a_role_that_serves_others(role, group):
    assert not clusters_with_zookeeper(roles(role, group))


def roles(role, group):
    return {
        "site.yml": f"- hosts: kafka\n  roles: [kafka]\n- hosts: {group}\n  roles: [{role}]\n",
        "roles/kafka/tasks/main.yml": "- template: src=server.properties.j2 dest=/a.properties",
        "roles/kafka/templates/server.properties.j2": broker("{{ id }}", "{{ connect }}"),
        f"roles/{role}/tasks/main.yml": "- template: src=zoo.cfg.j2 dest=/zoo.cfg",
        f"roles/{role}/templates/zoo.cfg.j2": STANDALONE + "tickTime={{ tick }}\n",
    }
