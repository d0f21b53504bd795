"""kafkalint treats brokers that bind to one address as one machine, even if their racks differ."""

from collections.abc import Sequence

import pytest
from checklists import checklists_of, statuses_of
from invocation import Audit

pytestmark = pytest.mark.usefixtures("tree")

KRAFT = "process.roles=broker\ncontroller.listener.names=CONTROLLER\n"
QUORUMS = {
    "dynamic": f"{KRAFT}controller.quorum.bootstrap.servers=c1:9093,c2:9093,c3:9093",
    "static": f"{KRAFT}controller.quorum.voters=7@c1:9093,8@c2:9093,9@c3:9093",
    "zookeeper": "zookeeper.connect=zk1:2181,zk2:2181,zk3:2181",
}


def brokers(hosts: Sequence[str], racks: str = "abc", quorum: str = "dynamic") -> dict[str, str]:
    """Return a broker's properties file for each bind address; all advertise the same host."""
    files = {}
    for number, (host, rack) in enumerate(zip(hosts, racks, strict=True), start=1):
        files[f"server-{number}.properties"] = f"""\
{QUORUMS[quorum]}
broker.id={number}
broker.rack={rack}
listeners=PLAINTEXT://{host}:{number}9092
advertised.listeners=PLAINTEXT://mq.example.com:{number}9092
log.dirs=/srv/mq/{number}
default.replication.factor=3
min.insync.replicas=2
"""
    return files


@pytest.mark.slow
@pytest.mark.parametrize("quorum", QUORUMS)
@pytest.mark.parametrize("host", ["10.0.0.5", "[fd00::5]", "mq1.example.com"])
def test_brokers_on_one_address_violate_zones(host: str, quorum: str) -> None:
    assert statuses_of(brokers([host] * 3, quorum=quorum))["zones"] == "not-met"


@pytest.mark.parametrize("host", ["", "0.0.0.0", "[::]", "127.0.0.1", "172.17.0.1"])
def test_address_that_every_machine_has_shows_no_shared_machine(host: str) -> None:
    assert statuses_of(brokers([host] * 3))["zones"] == "met"


@pytest.mark.parametrize(
    ("machines", "racks", "status"),
    [
        ("123", "abc", "met"),
        ("112233", "aabbcc", "met"),
        ("112", "abc", "not-met"),
        ("1123", "abcc", "unknown"),
    ],
)
def test_machine_is_in_one_zone(machines: str, racks: str, status: str) -> None:
    hosts = [f"10.0.0.{machine}" for machine in machines]

    assert statuses_of(brokers(hosts, racks))["zones"] == status


def test_two_racks_on_one_machine_ask_for_its_zone() -> None:
    hosts = ["10.0.0.1", "10.0.0.1", "10.0.0.2", "10.0.0.3"]

    (checklist,) = checklists_of(brokers(hosts, "abcc"))

    assert checklist["zones"].hint == "rack-per-machine"


def test_advice_for_one_machine_is_more_machines_instead_of_racks(audit: Audit) -> None:
    findings = audit(brokers(["10.0.0.5"] * 3, racks="   ")).findings

    rules = {finding.rule.id for finding in findings if "zones" in finding.requirements}
    assert rules == {"single-host-deployment"}
