"""The steps that `kafkalint plan` writes for growing a KRaft controller quorum."""

import re
from pathlib import Path

import plans
import pytest
from directories import Tree
from invocation import Cli, run_cli
from kraft_snapshots import BOOTSTRAP_SERVERS, VOTERS, configs, kraft, node_settings
from msgspec.structs import replace

from kafkalint.readers.live.snapshot import Controllers, Snapshot, to_json

pytestmark = pytest.mark.usefixtures("tree")

FIRST = {BOOTSTRAP_SERVERS: "kafka-1:9093"}
LOCAL_CONTROLLER = {"advertised.listeners": "PLAINTEXT://:9092,CONTROLLER://localhost:9093"}
DEDICATED = {VOTERS: "4@kafka-4:9093,5@kafka-5:9093,6@kafka-6:9093"}


def steps(snapshot: Snapshot, *options: str) -> list[str]:
    Path("cluster.json").write_bytes(to_json(snapshot))
    assert run_cli("plan", "--from-snapshot=cluster.json", "--out=out", *options).status == 0
    return plans.steps(Path("out"))


def values(step: str, key: str) -> list[str]:
    return re.findall(rf"(?m)^{key}=(.*)", step)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("brokers", "roles"),
    [
        ([1], ["broker,controller", "broker,controller"]),
        ([1, 2], ["broker,controller", "controller"]),
        ([1, 2, 3], ["controller", "controller"]),
    ],
)
def test_new_voters_are_brokers_only_while_those_are_missing(
    brokers: list[int], roles: list[str]
) -> None:
    step = steps(kraft(brokers, [1], FIRST))[0]
    second, third = values(step, "node.id")
    servers = f"kafka-1.example.com:9093,HOST{second}:9093,HOST{third}:9093"

    assert values(step, "process.roles") == roles
    assert values(step, BOOTSTRAP_SERVERS) == [servers, servers]
    assert "**Then:** Generate a new plan" in step


def test_static_node_on_localhost_gets_an_address_and_a_dynamic_quorum_first() -> None:
    snapshot = kraft([1], [1], {VOTERS: "1@localhost:9093"}, host="localhost", is_dynamic=False)

    address, conversion, growth, *_ = steps(snapshot)

    assert values(address, VOTERS) == ["1@HOST1:9093"]
    assert values(address, "advertised.listeners") == ["PLAINTEXT://HOST1:9092"]
    assert "kraft.version=1" in conversion
    assert "localhost" not in growth


def test_listener_for_local_clients_stays_on_loopback() -> None:
    listeners = "PLAINTEXT://:9092,LOCAL://localhost:9094,CONTROLLER://:9093"

    step = steps(kraft([1], [1], {**FIRST, "listeners": listeners}))[0]

    assert values(step, "listeners") == [listeners, listeners]


def test_published_listener_no_longer_advertises_localhost() -> None:
    settings = {
        **FIRST,
        "listeners": "PLAINTEXT://:9092,OUTSIDE://:9094,CONTROLLER://:9093",
        "advertised.listeners": "PLAINTEXT://kafka-1:9092,OUTSIDE://localhost:9094",
    }

    address, growth, *_ = steps(kraft([1], [1], settings))

    assert "OUTSIDE://HOST1:9094" in address
    assert "OUTSIDE://HOST2:9094" in growth


def test_every_node_on_localhost_gets_an_address() -> None:
    snapshot = kraft([1, 2], [1], {VOTERS: "1@localhost:9093"}, host="localhost", is_dynamic=False)

    address, *_ = steps(snapshot)

    assert values(address, VOTERS) == ["1@HOST1:9093", "1@HOST1:9093"]
    assert "PLAINTEXT://HOST2:9092" in address


def test_addresses_of_two_voters_precede_the_conversion() -> None:
    address, conversion, _ = steps(kraft([1, 2], [1, 2], LOCAL_CONTROLLER, is_dynamic=False))

    assert re.findall(r"CONTROLLER://(HOST\d)", address) == ["HOST1", "HOST2"]
    assert conversion.index("**Check first:**") < conversion.index("kraft.version=1")


def test_complete_quorum_gets_its_addresses_before_any_other_restart(cli: Cli) -> None:
    address, *_ = steps(kraft([1, 2, 3], [1, 2, 3], LOCAL_CONTROLLER, is_dynamic=False))

    assert len(values(address, "advertised.listeners")) == 3
    assert cli("can-stop", "--from-snapshot=cluster.json", "1").status == 3


def test_no_voter_restarts_while_the_quorum_stores_loopback(cli: Cli) -> None:
    (step,) = steps(kraft([1, 2, 3], [4, 5, 6], {}, host="localhost"))

    assert "stop none of them" in step
    assert cli("can-stop", "--from-snapshot=cluster.json", "4").status == 3


def test_only_voter_stays_reachable_at_its_stored_address() -> None:
    address, _ = steps(kraft([1, 2], [1], {}, host="localhost"))

    assert values(address, "listeners")[-1] == "PLAINTEXT://HOST1:9092,CONTROLLER://:9093"


def test_addresses_of_unread_controllers_must_be_checked() -> None:
    (step,) = steps(kraft([1, 2, 3], [4], {}, is_dynamic=False))

    assert step.index("advertised.listeners") < step.index("**Run:**")


def test_restart_warns_of_storage_that_the_plan_does_not_move(tree: Tree) -> None:
    tree({"compose.yaml": "services: {kafka: {image: 'confluentinc/cp-kafka:8.0.0'}}"})

    step = steps(kraft([1], [1], FIRST, host="localhost"), "--against=.")[0]

    assert "Stopping a node can delete its data" in step


def test_brokers_get_all_addresses_before_a_voter_restarts() -> None:
    step = steps(kraft([1, 2, 3, 4], [1, 2, 3], FIRST))[0]

    assert "in the order 4, 1, 2, 3," in step
    assert values(step, BOOTSTRAP_SERVERS) == [
        "kafka-1.example.com:9093,kafka-2.example.com:9093,kafka-3.example.com:9093"
    ]


def test_zones_of_controllers_in_the_files_are_not_covered(tree: Tree) -> None:
    for number, zone in enumerate("123112", 1):
        settings = node_settings(number, "broker" if number < 4 else "controller")
        lines = map("=".join, {**settings, **DEDICATED, "broker.rack": f"zone-{zone}"}.items())
        tree({f"deploy/server-{number}.properties": "\n".join(lines)})

    (security,) = steps(kraft([1, 2, 3], [4, 5, 6], DEDICATED), "--against=deploy")

    uncovered = Path("out/README.md").read_text("utf-8").partition("## Not covered")[2]
    assert "cannot-lose-one-zone/quorum-lost" in uncovered
    assert "--against" in security


def test_verification_reads_the_controllers_too() -> None:
    read = Controllers({4: configs(node_settings(4, "controller"))})

    security = steps(replace(kraft([1, 2, 3], [4, 5, 6], DEDICATED), controllers=read))[-1]

    assert "--bootstrap-controller kafka-4.example.com:9093," in security
