"""Brokers that each name their own server of one ZooKeeper ensemble are one cluster."""

import pytest

HOSTS = {1: "alpha", 2: "beta", 3: "gamma"}


def servers(own="", domain="example.com"):
    hosts = {n: "0.0.0.0" if host == own else f"{host}.{domain}" for n, host in HOSTS.items()}
    return [f"server.{n}={host}:2888:3888" for n, host in hosts.items()]


def ensemble(lines):
    return "\n".join(["dataDir=/data/zk", "clientPort=2181", *lines, ""])


def brokers(connect, node_id="{n}"):
    text = f"broker.id={node_id}\nzookeeper.connect={connect}\nlog.dirs=/data/kafka\n"
    return {f"{h}/server.properties": text.format(n=n, host=h) for n, h in HOSTS.items()}


def project(n, host, connect, lines):
    return f"""\
services:
  zookeeper:
    image: zookeeper:3.9
    ports: ["2181:2181"]
    environment:
      ZOO_MY_ID: {n}
      ZOO_SERVERS: {" ".join(f"{line};2181" for line in lines)}
  kafka:
    image: confluentinc/cp-kafka:7.6.1
    environment:
      KAFKA_BROKER_ID: {n}
      KAFKA_ZOOKEEPER_CONNECT: {connect}
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://{host}.example.com:9092
"""


def broker_counts(report):
    counts = (sum(node.software == "kafka" for node in c.nodes) for c in report.clusters)
    return sorted(filter(None, counts))


OWN = "{host}.example.com:2181"
BESIDE = {f"{host}/zoo.cfg": ensemble(servers()) for host in HOSTS.values()}
UNSPECIFIED = {f"{host}/zoo.cfg": ensemble(servers(host)) for host in HOSTS.values()}
SEPARATE = {f"{host}/zoo.cfg": ensemble(servers(domain=host)) for host in HOSTS.values()}
CENTRAL = {"zookeeper/zoo.cfg": ensemble(servers())}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("files", "expected"),
    [
        (brokers(OWN) | BESIDE, [3]),
        (brokers(OWN + "/kafka") | CENTRAL, [3]),
        (brokers(OWN) | UNSPECIFIED, [3]),
        (brokers("localhost:2181") | BESIDE, [3]),
        (brokers(OWN), [1, 1, 1]),
        (brokers(OWN + "/{host}") | BESIDE, [1, 1, 1]),
        (brokers(OWN + "/${{CHROOT}}") | BESIDE, [1, 1, 1]),
        (brokers("{host}.example.com:218{n}") | BESIDE, [1, 1, 1]),
        (brokers(OWN, node_id="1") | BESIDE, [1, 1, 1]),
        (brokers("localhost:2181") | CENTRAL, [1, 1, 1]),
        (brokers("localhost:2181") | SEPARATE, [1, 1, 1]),
    ],
)
def test_property_files(audit, files, expected):
    assert broker_counts(audit(files)) == expected


@pytest.mark.parametrize(
    ("connect", "lines", "expected"),
    [
        ("zookeeper:2181", servers, [3]),
        (OWN, servers, [3]),
        ("zookeeper:2181/{host}", servers, [1, 1, 1]),
        ("zookeeper:2181", lambda host: servers(domain=host), [1, 1, 1]),
        ("zookeeper:2181", lambda host: ["server.1=zookeeper:2888:3888"], [1, 1, 1]),
    ],
)
def test_compose_file_for_each_host(audit, connect, lines, expected):
    files = {
        f"{host}/compose.yml": project(n, host, connect.format(host=host), lines(host))
        for n, host in HOSTS.items()
    }
    assert broker_counts(audit(files)) == expected
