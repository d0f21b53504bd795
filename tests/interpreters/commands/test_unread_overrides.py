"""An unread script's `--override` withdraws only the claim that a file without it cannot start."""

import pytest
from checklists import statuses_of

START = "/opt/kafka/bin/kafka-server-start.sh /opt/kafka/server.properties"
BROKER = "broker.id=1\nlog.dirs=/data/kafka\nzookeeper.connect=zk:2181\n"
TLS = f"{BROKER}security.inter.broker.protocol=SSL\n"
KRAFT = (
    "process.roles=broker,controller\nlog.dirs=/data/kafka\ncontroller.listener.names=CONTROLLER\n"
    "listeners=PLAINTEXT://k1:9092,CONTROLLER://k1:9093\n"
)
VOTERS = "controller.quorum.voters=1@k1:9093\n"
NOT_ADVERTISED = {"inter-broker-listener-invalid"}


def files(properties: str, *keys: str, script: str = "image/run.sh") -> dict[str, str]:
    options = " ".join(f'--override {key}="$VALUE"' for key in keys)
    return {"image/conf/node.properties": properties, script: f"exec {START} {options}\n"}


def broken(report) -> set[str]:
    return {finding.rule.id for finding in report.findings if finding.impact == "broken"}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("properties", "keys"),
    [
        (TLS, ["listeners"]),
        (f"{BROKER}listeners=PLAINTEXT://0.0.0.0:9092\n", ["advertised.listeners"]),
        (KRAFT + VOTERS, ["node.id"]),
        (f"{KRAFT}node.id=1\n", ["listeners", "controller.quorum.voters"]),
    ],
)
def test_file_may_start_with_the_keys_that_it_lacks(audit, properties, keys):
    assert broken(audit(files(properties, "num.io.threads")))
    assert not broken(audit(files(properties, *keys)))


@pytest.mark.parametrize(
    ("properties", "expected"),
    [
        (f"{TLS}listeners=PLAINTEXT://k1:9092\n", NOT_ADVERTISED),
        (f"{TLS}inter.broker.listener.name=SSL\n", NOT_ADVERTISED),
        (f"{BROKER}num.io.threads=many\n", {"invalid-value"}),
        (KRAFT + VOTERS, {"quorum-config-invalid"}),
    ],
    ids=["key is in the file", "conflict", "invalid value", "another key is missing"],
)
def test_other_failures_remain(audit, properties, expected):
    assert broken(audit(files(properties, "listeners", "broker.rack"))) == expected


def test_script_of_a_test_withdraws_nothing(audit):
    assert broken(audit(files(TLS, "listeners", script="tests/run.sh"))) == NOT_ADVERTISED


def test_script_withdraws_nothing_if_a_unit_starts_the_file(audit):
    unit = "[Service]\nExecStart=/opt/kafka/bin/kafka-server-start.sh /etc/kafka/node.properties\n"
    with_unit = files(TLS, "listeners", script="laptop.sh") | {"image/conf/kafka.service": unit}
    assert broken(audit(with_unit)) == NOT_ADVERTISED


def test_unmet_requirements_remain(audit):
    def violations(*keys: str) -> set[str]:
        report = audit(files(TLS, *keys))
        return {name for finding in report.findings for name in finding.requirements}

    unmet = violations("num.io.threads")
    assert {"tls", "min-isr"} <= unmet
    assert violations("listeners", "min.insync.replicas") == unmet


def quorum_files(script: str) -> dict[str, str]:
    """Return three nodes whose files lack `node.id`, and a script in a distant directory."""
    voters = "controller.quorum.voters=1@k1:9093,2@k2:9093,3@k3:9093\n"
    result = {"ops/hosts/start.sh": script}
    for host in ("k1", "k2", "k3"):
        result[f"conf/{host}/server.properties"] = KRAFT.replace("k1", host) + voters
    return result


def start(file: str, key: str = "node.id") -> str:
    return f"kafka-server-start.sh -daemon {file} --override {key}=$VALUE\n"


@pytest.mark.usefixtures("tree")
@pytest.mark.parametrize(
    "file",
    ["laptop.properties", '"$CONFIG"', "/etc/kafka/server.properties", "k1/server.properties"],
)
def test_quorum_is_unknown_if_a_node_may_not_get_the_override(file):
    status = statuses_of(quorum_files(start(file)))["quorum"]
    assert status == "unknown: kafka-server-start --override"


@pytest.mark.usefixtures("tree")
def test_quorum_is_met_if_the_script_names_each_file():
    script = f"for host in k1 k2 k3; do\n{start('conf/$host/server.properties')}done\n"
    assert statuses_of(quorum_files(script))["quorum"] == "met"


@pytest.mark.usefixtures("tree")
def test_override_of_a_key_that_all_files_have_leaves_the_quorum():
    nodes = quorum_files(start("laptop.properties"))
    for number in (1, 2, 3):
        nodes[f"conf/k{number}/server.properties"] += f"node.id={number}\n"
    assert statuses_of(nodes)["quorum"] == "met"


def test_override_for_another_file_withdraws_nothing(audit):
    project = {
        "site/a/conf/node.properties": TLS,
        "site/b/conf/other.properties": TLS.replace("zk:", "zk-b:"),
        "run.sh": start("/etc/kafka/other.properties", "listeners"),
    }
    findings = [finding for finding in audit(project).findings if finding.impact == "broken"]
    assert [finding.origin.path for finding in findings] == ["site/a/conf/node.properties"]


@pytest.mark.parametrize(
    ("own_start", "expected"), [("", set()), ("tls.properties", NOT_ADVERTISED)]
)
def test_installed_name_may_be_any_file_without_a_start(audit, own_start, expected):
    project = {
        "image/server.properties": BROKER,
        "image/bin/run.sh": start("/opt/kafka/server.properties", "listeners"),
        "variants/conf/tls.properties": TLS.replace("zk:", "zk-b:"),
    }
    if own_start:
        project["variants/run.sh"] = f"kafka-server-start.sh {own_start}\n"
    assert broken(audit(project)) == expected
