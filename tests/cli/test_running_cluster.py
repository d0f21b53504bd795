"""The connection options `--connect-to`, `--timeout` and `--bootstrap-controller`."""

import json
import re
import socket
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Any
from unittest.mock import Mock

import pytest
from directories import Tree
from fake_cluster import (
    CLUSTER_ID,
    ClusterFactory,
    FakeCluster,
    cluster_factory,
    configs_handler,
    response_class,
)
from invocation import Cli, run_cli

from kafkalint.cli.running_cluster import ConnectionOptions
from kafkalint.network import probing
from kafkalint.network.aws.calls import Session
from kafkalint.readers.live.snapshot import Controllers, from_json

POD = "main-0.main-brokers.shop.svc"


@pytest.fixture
def make(tree: Tree) -> Iterator[ClusterFactory]:
    with cluster_factory() as factory:
        yield factory


def advertising(make: ClusterFactory, host: str = POD) -> FakeCluster:
    kind = response_class("Metadata")
    brokers = [kind.MetadataResponseBroker(node_id=1, host=host, port=9092, rack=None)]

    def metadata(request: Any) -> Any:
        return kind(brokers=brokers, cluster_id=CLUSTER_ID, controller_id=1, topics=[])

    return make(handlers={"Metadata": metadata})


def test_error_has_the_port_forward_commands(cli: Cli, make: ClusterFactory) -> None:
    result = cli("live", "--bootstrap", advertising(make).bootstrap[0])
    assert result.status == 3
    assert "kubectl port-forward -n shop pod/main-0 19092:9092 &" in result.stderr
    assert f"--connect-to {POD}:9092=localhost:19092" in result.stderr
    assert "-n shop -o yaml | kafkalint check -" in result.stderr


def test_hostile_name_is_not_part_of_a_command(cli: Cli, make: ClusterFactory) -> None:
    result = cli("live", "--bootstrap", advertising(make, f"{POD}.$(id)").bootstrap[0])
    assert result.status == 3
    assert "--connect-to" not in result.stderr


def test_clusters_with_the_same_advertised_name_have_separate_mappings(
    cli: Cli, make: ClusterFactory
) -> None:
    fakes, address = {"east": advertising(make), "west": advertising(make)}, f"{POD}:9092"
    clusters = {
        name: {"live": {"bootstrap": address, "connect-to": {address: fake.bootstrap[0]}}}
        for name, fake in fakes.items()
    }
    Path(".kafkalint.yaml").write_text(json.dumps({"clusters": clusters}))
    cli("live", "--all", "--no-probe")
    assert all((1, "DescribeLogDirs") in fake.requests for fake in fakes.values())

    fakes["east"].requests.clear()
    cli("can-stop", "1", "--cluster", "east")
    assert (1, "DescribeConfigs") in fakes["east"].requests


@pytest.mark.parametrize(
    ("options", "status", "message"),
    [
        ("a:1", 2, "ADVERTISED_HOST:PORT=HOST:PORT"),
        ("a:1=19092", 2, "ADVERTISED_HOST:PORT=HOST:PORT"),
        (f"{POD}:9092=127.0.0.1:1", 3, "127.0.0.1:1 refuses connections"),
        (f"{POD}:9092=LOCAL --canary orders", 2, "--canary cannot use --connect-to"),
    ],
)
def test_errors(cli: Cli, make: ClusterFactory, options: str, status: int, message: str) -> None:
    local = advertising(make).bootstrap[0]
    command = f"live --no-probe --bootstrap LOCAL --connect-to {options}"
    result = cli(*command.replace("LOCAL", local).split())
    assert result.status == status
    assert message in result.stderr


def test_timeout_extends_connections_and_requests(
    make: ClusterFactory, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("kafkalint.network.connection.SECONDS", 0.01)
    monkeypatch.setattr("kafkalint.cli.running_cluster._CALL_SECONDS", 0.01)
    fake = make()
    answer = fake.answer

    def slowly(*arguments: Any) -> Any:
        time.sleep(0.05)
        return answer(*arguments)

    monkeypatch.setattr(fake, "answer", slowly)
    options = ConnectionOptions(None, (), 300, probe=False, tasks=("topics",))
    assert options.take(options.settings(fake.bootstrap)).topics


@pytest.mark.parametrize(("timeout", "step"), [(4, 2), (60, 3), (300, 15)])
def test_timeout_governs_probes(
    make: ClusterFactory, monkeypatch: pytest.MonkeyPatch, timeout: int, step: int
) -> None:
    monkeypatch.setattr(probing, "probe", probe := Mock(wraps=probing.probe))
    options = ConnectionOptions(None, (), timeout, probe=True, tasks=("brokers", "quorum"))
    options.take(options.settings(make().bootstrap))
    assert probe.call_args.args[2] == step


@pytest.mark.slow
def test_timeout_ends_an_aws_call(cli: Cli, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("AWS_ACCESS_KEY_ID", "test")
    monkeypatch.setenv("AWS_SECRET_ACCESS_KEY", "test")
    with socket.create_server(("127.0.0.1", 0)) as silent:
        monkeypatch.setenv("AWS_ENDPOINT_URL", f"http://127.0.0.1:{silent.getsockname()[1]}")
        result = cli("live", "--msk=orders", "--region=eu-west-1", "--timeout=1")
        assert result.status == 3
    assert "the time limit was reached (--timeout)" in result.stderr
    config = Session(seconds=1).client_of("kafka", "eu-west-1").meta.config
    assert (config.connect_timeout, config.read_timeout) == (1, 1)


def test_plan_passes_the_mapping_to_its_own_commands(cli: Cli, make: ClusterFactory) -> None:
    fake = advertising(make)
    local = fake.bootstrap[0]
    cli("plan", "--out=out", "--bootstrap", local, "--connect-to", f"{POD}:9092={local}")
    readme = Path("out/README.md").read_text("utf-8")
    assert "Kafka's tools cannot use `--connect-to`" in readme
    commands = re.findall(r"`kafkalint ((?:live|can-stop).*?)`", readme)
    assert all(f"--connect-to {POD}:9092={local}" in command for command in commands)
    fake.requests.clear()
    cli(*commands[0].replace('"$BOOTSTRAP"', local).split())
    assert (1, "DescribeConfigs") in fake.requests


def with_controllers(make: ClusterFactory, *controllers: FakeCluster) -> FakeCluster:
    """Return a fake broker whose static quorum has these controllers, with IDs from 101 on."""
    voters = ",".join(f"{101 + n}@{fake.bootstrap[0]}" for n, fake in enumerate(controllers))
    handlers = {"DescribeConfigs": configs_handler(voters, "controller.quorum.voters")}
    return make(handlers=handlers, versions={"DescribeQuorum": None})


def controller(make: ClusterFactory) -> FakeCluster:
    handlers = {"DescribeConfigs": configs_handler("controller", "process.roles")}
    return make(handlers=handlers, versions={"Metadata": None})


def audit_controllers(broker: FakeCluster, address: str, *options: str) -> tuple[Controllers, str]:
    """Run `kafkalint live`, and return the controllers in its snapshot and the text report."""
    brokers = ["--bootstrap", broker.bootstrap[0], "--no-probe", "--snapshot=s.json"]
    result = run_cli("live", *brokers, "--bootstrap-controller", address, *options)
    controllers = from_json(Path("s.json").read_bytes()).controllers
    assert controllers is not None
    return controllers, result.stdout


def test_one_controller_leads_to_the_others_with_read_requests_only(make: ClusterFactory) -> None:
    first, second = controller(make), controller(make)

    controllers, _ = audit_controllers(with_controllers(make, first, second), first.bootstrap[0])

    assert (list(controllers.configs), controllers.refusals) == ([101, 102], ())
    assert {name for _, name in first.requests + second.requests} == {
        "ApiVersions",
        "DescribeConfigs",
    }


def test_controller_that_is_down_gets_a_notice(make: ClusterFactory) -> None:
    first, second = controller(make), controller(make)
    broker = with_controllers(make, first, second)
    first.close()

    controllers, report = audit_controllers(broker, first.bootstrap[0])

    assert list(controllers.configs) == [102]
    assert "not checked: controller 101: refuses connections" in report


def test_controller_of_another_cluster_is_not_used(make: ClusterFactory) -> None:
    own, foreign = controller(make), controller(make)
    broker = with_controllers(make, own)
    own.close()

    controllers, _ = audit_controllers(broker, foreign.bootstrap[0])

    assert controllers.configs == {}
    assert "not the expected voter" in controllers.refusals[0].error


def test_controller_is_never_asked_with_a_weaker_protocol(make: ClusterFactory) -> None:
    plain = controller(make)
    Path("tls.properties").write_text("security.protocol=SSL\n")

    controllers, _ = audit_controllers(
        with_controllers(make, plain),
        plain.bootstrap[0],
        "--controller-command-config=tls.properties",
    )

    assert controllers.configs == {}
    assert (1, "DescribeConfigs") not in plain.requests


@pytest.mark.parametrize("selection", ["orders", "--all"])
def test_controllers_can_be_configured(cli: Cli, make: ClusterFactory, selection: str) -> None:
    fake = controller(make)
    Path("controllers.properties").write_text("security.protocol=PLAINTEXT\n")
    live = {
        "bootstrap": with_controllers(make, fake).bootstrap[0],
        "bootstrap-controller": fake.bootstrap[0],
        "controller-command-config": "controllers.properties",
    }
    Path(".kafkalint.yaml").write_text(json.dumps({"clusters": {"orders": {"live": live}}}))

    cli("live", selection, "--no-probe")

    assert (1, "DescribeConfigs") in fake.requests


@pytest.mark.parametrize(
    "options",
    [
        ["--bootstrap=kafka:9092", "--controller-command-config=c.properties"],
        ["--msk=orders", "--bootstrap-controller=c:9093"],
        ["--from-snapshot=s.json", "--bootstrap-controller=c:9093"],
    ],
)
def test_controller_option_without_effect_is_rejected(cli: Cli, options: list[str]) -> None:
    result = cli("live", "--no-config", *options)
    assert result.status == 2
    assert "--bootstrap-controller" in result.stderr


@pytest.mark.parametrize("key", ["log.dirs", "x" * 100_000], ids=["no role", "oversized"])
def test_invalid_response_of_one_controller_leaves_the_others(
    make: ClusterFactory, key: str
) -> None:
    first, second = controller(make), controller(make)
    second.handlers["DescribeConfigs"] = configs_handler("controller", key)

    controllers, _ = audit_controllers(with_controllers(make, first, second), first.bootstrap[0])

    assert list(controllers.configs) == [101]
    assert [refusal.scope for refusal in controllers.refusals] == ["controller 102"]
