"""Each step from ZooKeeper to Kafka 4 passes the check of a change, and each shortcut fails it."""

from collections.abc import Callable, Mapping
from typing import NamedTuple

import pytest
import yaml
from checked_changes import ChangeResult, CheckChange

FLAG = "zookeeper.metadata.migration.enable"
ZOOKEEPER = "zk-1.example.net:2181,zk-2.example.net:2181,zk-3.example.net:2181"
PEERS = {number: f"zk-{number}.example.net:2888:3888" for number in (1, 2, 3)}


class Nodes(NamedTuple):
    """A cluster with a letter for each node: Z(ooKeeper mode), M(igration mode) or K(Raft).

    A broker with F has the flag of migration mode, but no addresses of controllers.
    """

    brokers: str
    controllers: str = ""
    release: str = "3.9.1"
    protocol: str = "3.9"
    has_zookeeper: bool = True
    controller_release: str = ""
    first_controller_id: int = 101


def broker_settings(nodes: Nodes, number: int, mode: str) -> dict[str, str]:
    settings = {
        "node.id" if mode == "K" else "broker.id": str(number),
        "listeners": "PLAINTEXT://:9092",
        "advertised.listeners": f"PLAINTEXT://kafka-{number}.example.net:9092",
        "log.dirs": "/var/lib/kafka/data",
    }
    if mode in "MK":
        settings |= quorum_settings(nodes)
    if mode == "K":
        return settings | {"process.roles": "broker"}
    settings["zookeeper.connect"] = ZOOKEEPER
    settings["inter.broker.protocol.version"] = nodes.protocol
    return settings | ({FLAG: "true"} if mode in "MF" else {})


def controller_settings(nodes: Nodes, number: int, mode: str) -> dict[str, str]:
    settings = quorum_settings(nodes) | {
        "process.roles": "controller",
        "node.id": str(nodes.first_controller_id + number - 1),
        "listeners": "CONTROLLER://:9093",
        "inter.broker.listener.name": "PLAINTEXT",
        "log.dirs": "/var/lib/kafka/data",
    }
    if mode == "K":
        return settings
    return settings | {FLAG: "true", "zookeeper.connect": ZOOKEEPER}


def quorum_settings(nodes: Nodes) -> dict[str, str]:
    voters = (
        f"{nodes.first_controller_id + index}@controller-{index + 1}.example.net:9093"
        for index in range(3)
    )
    return {
        "controller.quorum.voters": ",".join(voters),
        "controller.listener.names": "CONTROLLER",
        "listener.security.protocol.map": "CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT",
    }


def servers(nodes: Nodes) -> dict[str, tuple[str, dict[str, str]]]:
    """Return the release and the settings of each Kafka node, by its name."""
    by_name = {}
    for number, mode in enumerate(nodes.brokers, start=1):
        by_name[f"kafka-{number}"] = nodes.release, broker_settings(nodes, number, mode)
    for number, mode in enumerate(nodes.controllers, start=1):
        release = nodes.controller_release or nodes.release
        by_name[f"controller-{number}"] = release, controller_settings(nodes, number, mode)
    return by_name


def compose(nodes: Nodes) -> dict[str, str]:
    services: dict[str, dict[str, object]] = {}
    for name, (release, settings) in servers(nodes).items():
        environment = {f"KAFKA_{key.upper().replace('.', '_')}": settings[key] for key in settings}
        major, minor, _ = release.split(".")
        services[name] = {
            "image": f"confluentinc/cp-kafka:{int(major) + 4}.{minor}.0",
            "hostname": f"{name}.example.net",
            "environment": environment | {"CLUSTER_ID": "q1Sh-9_ISia_zwGINzRvyQ"},
            "volumes": [f"/srv/{name}:/var/lib/kafka/data"],
            "restart": "always",
        }
    for number in PEERS if nodes.has_zookeeper else ():
        services[f"zk-{number}"] = {
            "image": "confluentinc/cp-zookeeper:7.9.0",
            "hostname": f"zk-{number}.example.net",
            "environment": {
                "ZOOKEEPER_CLIENT_PORT": 2181,
                "ZOOKEEPER_SERVER_ID": number,
                "ZOOKEEPER_SERVERS": ";".join(PEERS.values()),
            },
            "volumes": [f"/srv/zk-{number}:/var/lib/zookeeper/data"],
        }
    return {"prod/compose.yml": yaml.safe_dump({"services": services})}


def property_files(nodes: Nodes) -> dict[str, str]:
    files = {}
    for name, (release, settings) in servers(nodes).items():
        lines = (f"{key}={value}\n" for key, value in settings.items())
        files[f"prod/{name}/server.properties"] = "".join(lines)
        files[f"prod/{name}/kafka.service"] = (
            f"[Service]\nRestart=always\nExecStart=/opt/kafka_2.13-{release}"
            "/bin/kafka-server-start.sh /etc/kafka/server.properties\n"
        )
    peers = "".join(f"server.{number}={address}\n" for number, address in PEERS.items())
    for number in PEERS if nodes.has_zookeeper else ():
        files[f"prod/zk-{number}/zoo.cfg"] = (
            f"tickTime=2000\ninitLimit=10\nsyncLimit=5\ndataDir=/data\nclientPort=2181\n{peers}"
        )
    return files


def strimzi(
    kraft: str,
    release: str = "3.9.0",
    protocol: str = "3.9",
    operator: str = "0.45.0",
    *,
    has_zookeeper: bool = True,
) -> dict[str, str]:
    storage = "storage: {type: persistent-claim, size: 10Gi}"
    pin = f"config: {{inter.broker.protocol.version: '{protocol}'}}"
    text = f"""\
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {{name: operator}}
spec: {{chart: {{spec: {{chart: strimzi-kafka-operator, version: {operator}}}}}}}
---
apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata:
  name: orders
  annotations: {{strimzi.io/node-pools: enabled, strimzi.io/kraft: {kraft}}}
spec:
  kafka:
    version: {release}
    listeners: [{{name: tls, port: 9093, type: internal, tls: true}}]
    {pin if has_zookeeper else "metadataVersion: '3.9'"}
"""
    if has_zookeeper:
        text += f"  zookeeper: {{replicas: 3, {storage}}}\n"
    pools = {"kafka": "broker"} | ({} if kraft == "disabled" else {"controllers": "controller"})
    for name, role in pools.items():
        text += (
            "---\napiVersion: kafka.strimzi.io/v1beta2\nkind: KafkaNodePool\n"
            f"metadata: {{name: {name}, labels: {{strimzi.io/cluster: orders}}}}\n"
            f"spec: {{replicas: 3, roles: [{role}], {storage}}}\n"
        )
    return {"prod/kafka.yaml": text}


def msk(release: str) -> dict[str, str]:
    arguments = f'  cluster_name = "orders"\n  kafka_version = "{release}"\n'
    return {"prod/main.tf": f'resource "aws_msk_cluster" "orders" {{\n{arguments}}}\n'}


def change(
    check_change: CheckChange, base: Mapping[str, str], head: Mapping[str, str]
) -> ChangeResult:
    return check_change(base, dict.fromkeys(base, "") | dict(head))


def assert_outcome(result: ChangeResult, outcome: str) -> None:
    """Assert that a change passes, and is final or not, or that `outcome` is why it is refused."""
    effects = {effect for effect, _ in result.effects}
    if outcome in (PASSES, FINAL):
        assert (result.status, "refused" in effects) == (0, False), result.comment
        assert ("irreversible" in effects) == (outcome == FINAL), result.comment
    else:
        assert (result.status, "refused" in effects) == (1, True), result.comment
        assert outcome in result.comment


PASSES = "passes"
FINAL = "passes, and cannot be undone"
SKIPPED = "without migrating their metadata"
EARLY_END = "before all brokers run in KRaft mode"
UNFINISHED = "is not finalized"
NO_ZOOKEEPER_MODE = "no longer supports"
CONFLICT = "not all of them are in migration mode"
OLD_PROTOCOL = "older than their release"
REMOVED = "ZooKeeper is removed"
RETURN = "runs only on KRaft"

START = Nodes("ZZZ")
WAITING = Nodes("ZZZ", "MMM")
HYBRID = Nodes("MMM", "MMM")
DUAL_WRITE = Nodes("KKK", "MMM")
FINALIZED = Nodes("KKK", "KKK")
RETIRED = FINALIZED._replace(has_zookeeper=False)

NODE_CHANGES = {
    "1": (Nodes("ZZZ", "", "3.6.2", "3.6"), Nodes("ZZZ", protocol="3.6"), PASSES),
    "2": (Nodes("ZZZ", protocol="3.6"), START, FINAL),
    "3": (START, WAITING, PASSES),
    "3 with 4": (START, HYBRID, PASSES),
    "4, first broker": (WAITING, Nodes("MZZ", "MMM"), PASSES),
    "4, last broker": (Nodes("MMZ", "MMM"), HYBRID, PASSES),
    "5": (HYBRID, DUAL_WRITE, PASSES),
    "5, first broker": (HYBRID, Nodes("KMM", "MMM"), PASSES),
    "5, last broker": (Nodes("KKM", "MMM"), DUAL_WRITE, PASSES),
    "6": (DUAL_WRITE, FINALIZED, FINAL),
    "6, first controller": (DUAL_WRITE, Nodes("KKK", "KMM"), FINAL),
    "6, retiring": (FINALIZED, RETIRED, PASSES),
    "6 with retiring": (DUAL_WRITE, RETIRED, FINAL),
    "7": (RETIRED, RETIRED._replace(release="4.1.0"), PASSES),
    "back from 5": (DUAL_WRITE, HYBRID, PASSES),
    "back from 4": (HYBRID, WAITING, PASSES),
    "back from 4 and 3": (HYBRID, START, PASSES),
    "back from 3": (WAITING, START, PASSES),
    "all at once": (START, RETIRED, SKIPPED),
    "5 before 4": (WAITING, DUAL_WRITE, SKIPPED),
    "5 before the end of 4": (Nodes("MMZ", "MMM"), Nodes("KMM", "MMM"), SKIPPED),
    "5 while a broker lacks the quorum": (Nodes("MMF", "MMM"), Nodes("KMF", "MMM"), SKIPPED),
    "new KRaft broker with 4": (WAITING, Nodes("MMMK", "MMM"), SKIPPED),
    "6 before 5": (HYBRID, Nodes("MMM", "KKK"), EARLY_END),
    "6 with 5": (Nodes("KKM", "MMM"), FINALIZED, EARLY_END),
    "7 at the start": (START, START._replace(release="4.1.0"), NO_ZOOKEEPER_MODE),
    "7 with 3": (START, WAITING._replace(controller_release="4.1.0"), UNFINISHED),
    "7 before 6": (DUAL_WRITE, DUAL_WRITE._replace(release="4.1.0"), UNFINISHED),
    "7 with 6": (DUAL_WRITE, RETIRED._replace(release="4.1.0"), UNFINISHED),
    "4 with controllers without the flag": (START, Nodes("MMM", "KKK"), CONFLICT),
    "one broker back too far": (DUAL_WRITE, Nodes("ZKK", "MMM"), CONFLICT),
    "4 before 2": (WAITING._replace(protocol="3.6"), HYBRID._replace(protocol="3.6"), OLD_PROTOCOL),
    "retiring before 6": (DUAL_WRITE, DUAL_WRITE._replace(has_zookeeper=False), REMOVED),
    "back from 6": (FINALIZED, DUAL_WRITE, RETURN),
    "back to the start": (FINALIZED, START, RETURN),
}

ON_KRAFT = strimzi("enabled", has_zookeeper=False)
OPERATOR_CHANGES = {
    "strimzi 1": (strimzi("disabled", "3.8.0", "3.8"), strimzi("disabled", protocol="3.8"), PASSES),
    "strimzi 2": (strimzi("disabled", protocol="3.8"), strimzi("disabled"), FINAL),
    "strimzi migrate": (strimzi("disabled"), strimzi("migration"), PASSES),
    "strimzi rollback": (strimzi("migration"), strimzi("rollback"), PASSES),
    "strimzi end of rollback": (strimzi("rollback"), strimzi("disabled"), PASSES),
    "strimzi finalize": (strimzi("migration"), strimzi("enabled"), FINAL),
    "strimzi finalize and retire": (strimzi("migration"), ON_KRAFT, FINAL),
    "strimzi retire": (strimzi("enabled"), ON_KRAFT, PASSES),
    "strimzi release": (
        strimzi("enabled", operator="0.46.0", has_zookeeper=False),
        strimzi("enabled", "4.0.0", operator="0.46.0", has_zookeeper=False),
        PASSES,
    ),
    "strimzi all at once": (strimzi("disabled"), ON_KRAFT, SKIPPED),
    "strimzi finalize a rollback": (strimzi("rollback"), strimzi("enabled"), EARLY_END),
    "strimzi old protocol": (
        strimzi("disabled", protocol="3.8"),
        strimzi("migration", protocol="3.8"),
        OLD_PROTOCOL,
    ),
    "strimzi operator with finalizing": (
        strimzi("migration"),
        strimzi("enabled", "4.0.0", operator="0.46.0", has_zookeeper=False),
        "runs only KRaft clusters",
    ),
    "strimzi retire early": (
        strimzi("migration"),
        strimzi("migration", has_zookeeper=False),
        REMOVED,
    ),
    "strimzi late rollback": (strimzi("enabled"), strimzi("rollback"), RETURN),
    "strimzi back to the start": (ON_KRAFT, strimzi("disabled"), RETURN),
    "msk 1": (msk("3.6.0"), msk("3.9.x"), FINAL),
    "msk migrate": (msk("3.9.x"), msk("3.9.x.kraft"), FINAL),
    "msk release": (msk("3.9.x.kraft"), msk("4.1.x.kraft"), FINAL),
    "msk migrate early": (msk("3.6.0"), msk("3.9.x.kraft"), "to the KRaft version"),
    "msk release early": (msk("3.9.x"), msk("4.1.x.kraft"), "to the KRaft version"),
    "msk back": (msk("3.9.x.kraft"), msk("3.9.x"), "to the ZooKeeper version"),
}

type Platform = Callable[[Nodes], dict[str, str]]


@pytest.mark.slow
@pytest.mark.parametrize("name", NODE_CHANGES)
def test_change_in_compose(check_change: CheckChange, name: str) -> None:
    base, head, outcome = NODE_CHANGES[name]

    assert_outcome(change(check_change, compose(base), compose(head)), outcome)


@pytest.mark.slow
@pytest.mark.parametrize("name", ["6", "7 with 3", "retiring before 6"])
def test_change_in_property_files(check_change: CheckChange, name: str) -> None:
    base, head, outcome = NODE_CHANGES[name]

    assert_outcome(change(check_change, property_files(base), property_files(head)), outcome)


@pytest.mark.slow
@pytest.mark.parametrize("name", OPERATOR_CHANGES)
def test_change_on_strimzi_or_msk(check_change: CheckChange, name: str) -> None:
    base, head, outcome = OPERATOR_CHANGES[name]

    assert_outcome(change(check_change, base, head), outcome)


@pytest.mark.slow
def test_fix_names_the_step_that_is_due(check_change: CheckChange) -> None:
    result = change(check_change, compose(WAITING), compose(DUAL_WRITE))

    assert "Put the brokers in migration mode" in result.comment


@pytest.mark.slow
@pytest.mark.parametrize(("release", "is_listed"), [("4.1.0", True), ("3.9.2", False)])
def test_unread_controllers_leave_only_kafka_4_unchecked(
    check_change: CheckChange, release: str, is_listed: bool
) -> None:
    base = Nodes("KKK", has_zookeeper=False)
    head = base._replace(release=release)

    result = change(check_change, property_files(base), property_files(head))

    assert_outcome(result, PASSES)
    assert ("not every controller was read" in result.comment) == is_listed


@pytest.mark.slow
@pytest.mark.parametrize("platform", [compose, property_files])
@pytest.mark.parametrize("head", [WAITING, HYBRID._replace(has_zookeeper=False)])
def test_controllers_need_new_ids(
    check_change: CheckChange, platform: Platform, head: Nodes
) -> None:
    result = change(check_change, platform(START), platform(head._replace(first_controller_id=1)))

    assert "node-id-duplicate" in result.new_rules


@pytest.mark.slow
def test_ensemble_that_has_moved_is_not_removed(check_change: CheckChange) -> None:
    without_servers = property_files(DUAL_WRITE._replace(has_zookeeper=False))
    head = {path: text.replace("zk-", "keeper-") for path, text in without_servers.items()}

    result = change(check_change, property_files(DUAL_WRITE), head)

    assert REMOVED not in result.comment


@pytest.mark.slow
@pytest.mark.parametrize(("brokers", "is_refused"), [("ZZZ", True), ("MMM", False)])
def test_unknown_phase_refuses_only_what_no_possible_phase_permits(
    check_change: CheckChange, brokers: str, is_refused: bool
) -> None:
    def with_unknown_flag(nodes: Nodes) -> dict[str, str]:
        files = property_files(nodes)
        path = "prod/controller-1/server.properties"
        return files | {path: files[path].replace(f"{FLAG}=true", FLAG + "=${MIGRATES}")}

    base = with_unknown_flag(Nodes(brokers, "MMM"))

    result = change(check_change, base, with_unknown_flag(DUAL_WRITE))

    assert (result.status == 1 and SKIPPED in result.comment) == is_refused, result.comment


def test_ansible_finalizes_while_the_zookeeper_role_remains(check_change: CheckChange) -> None:
    def project(nodes: Nodes) -> dict[str, str]:
        files = property_files(nodes)
        hosts = [*servers(nodes), "zk-1", "zk-2", "zk-3"]
        result = {"site.yml": "", "inventories/prod/hosts": ""}
        for host in hosts:
            name = "zoo.cfg" if host.startswith("zk") else "server.properties"
            result["inventories/prod/hosts"] += f"{host}.example.net\n"
            result["site.yml"] += f"- {{hosts: {host}.example.net, roles: [{host}]}}\n"
            result[f"roles/{host}/tasks/main.yml"] = f"- template: src={name}.j2 dest=/etc/{name}\n"
            result[f"roles/{host}/templates/{name}.j2"] = files[f"prod/{host}/{name}"]
        return result

    assert_outcome(change(check_change, project(DUAL_WRITE), project(FINALIZED)), FINAL)
