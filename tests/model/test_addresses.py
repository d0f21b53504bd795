"""Hosts and ports are split the same way for names, IPv4 and IPv6."""

import pytest
import yaml
from checklists import statuses_of
from invocation import Audit

from kafkalint.model.addresses import split_address, voter_host, zookeeper_server


@pytest.mark.parametrize(
    ("address", "host", "port"),
    [
        ("kafka-1:9092", "kafka-1", "9092"),
        ("kafka-1", "kafka-1", ""),
        (":9092", "", "9092"),
        ("[fd00::1]:9092", "[fd00::1]", "9092"),
        ("[fd00::1]", "[fd00::1]", ""),
        ("[kafka-1:9092]", "[kafka-1", "9092]"),
        ("fd00::1:9092", "fd00::1", "9092"),
        ("${HOST:-kafka}", "${HOST:-kafka}", ""),
        ("${HOST:-kafka}:${PORT:-9092}", "${HOST:-kafka}", "${PORT:-9092}"),
    ],
)
def test_address_is_split_at_its_port(address: str, host: str, port: str) -> None:
    assert split_address(address) == (host, port)
    assert voter_host(f"1@{address}") == (host if port else "")


@pytest.mark.parametrize(
    ("line", "parts"),
    [
        ("zk1:2888:3888", ("zk1", "2888", "3888", "")),
        ("zk1:2888:3888:observer;0.0.0.0:2181", ("zk1", "2888", "3888", "2181")),
        ("[fd00::1]:2888:3888;[::]:2181", ("[fd00::1]", "2888", "3888", "2181")),
        ("${ZK:-zk1}:2888:3888;2181", ("${ZK:-zk1}", "2888", "3888", "2181")),
        ("zk1", ("zk1", "", "", "")),
    ],
)
def test_line_of_a_zookeeper_server_is_split(line: str, parts: tuple[str, ...]) -> None:
    assert zookeeper_server(line) == parts


def deployment(hosts: list[str]) -> dict[str, str]:
    servers = "".join(f"server.{n}={host}:2888:3888\n" for n, host in enumerate(hosts, 1))
    connect = ",".join(f"{host}:2181" for host in hosts)
    files = {}
    for n, host in enumerate(hosts, 1):
        files[f"zk{n}/zoo.cfg"] = (
            f"dataDir=/zk\nclientPort=2181\ninitLimit=9\nsyncLimit=5\n{servers}"
        )
        files[f"kafka{n}/server.properties"] = (
            f"broker.id={n}\nlog.dirs=/data\nzookeeper.connect={connect}\n"
            f"listeners=PLAINTEXT://{host}:9092\n"
        )
    return files


def test_ensemble_on_ipv6_has_the_findings_of_one_on_ipv4(audit: Audit) -> None:
    def result(hosts: list[str]) -> tuple[set[str], dict[str, str]]:
        files = deployment(hosts)
        return {finding.rule.id for finding in audit(files).findings}, statuses_of(files)

    on_ipv4 = result(["10.0.0.1", "10.0.0.2", "10.0.0.3"])

    assert result(["[fd00::1]", "[fd00::2]", "[fd00::3]"]) == on_ipv4


def test_repeated_ipv6_address_of_a_server_is_reported(audit: Audit) -> None:
    report = audit(deployment(["[fd00::1]", "[fd00::1]", "[fd00::3]"]))

    messages = [found.message for found in report.findings if found.rule.id.startswith("zk-")]
    assert any("[fd00::1]:2888" in message for message in messages)


def containers(key: str, addresses: list[str], ids: tuple[int, ...]) -> dict[str, str]:
    hosts = [f"[{address}]" if ":" in address else address for address in addresses]
    lines = " ".join(f"server.{n}={host}:2888:3888;2181" for n, host in enumerate(hosts, 1))
    services = {
        f"zk{n}": {
            "image": "zookeeper:3.9",
            "environment": {"ZOO_MY_ID": n, "ZOO_SERVERS": lines},
            "networks": {"default": {key: address}},
        }
        for n, address in zip(ids, addresses, strict=True)
    }
    services["kafka"] = {
        "image": "confluentinc/cp-kafka:7.6.0",
        "environment": {
            "KAFKA_ZOOKEEPER_CONNECT": ",".join(f"{host}:2181" for host in hosts),
            "KAFKA_ADVERTISED_LISTENERS": "PLAINTEXT://kafka:9092",
        },
    }
    return {"compose.yml": yaml.safe_dump({"services": services})}


@pytest.mark.parametrize("ids", [(1, 2, 3), (2, 1, 3)], ids=["correct", "swapped"])
def test_containers_with_static_ipv6_addresses_are_found(audit: Audit, ids) -> None:
    def rules(key: str, prefix: str) -> list[str]:
        report = audit(containers(key, [f"{prefix}{n}" for n in (1, 2, 3)], ids))
        return sorted(finding.rule.id for finding in report.findings)

    on_ipv4 = rules("ipv4_address", "10.0.0.")

    assert ("zk-ensemble-config-invalid" in on_ipv4) == (ids != (1, 2, 3))
    assert rules("ipv6_address", "fd00::") == on_ipv4
