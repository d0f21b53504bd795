"""An unread script's `--override` withdraws only the claim that a file without it cannot start."""

import pytest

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
