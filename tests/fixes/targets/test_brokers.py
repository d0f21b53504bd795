"""`fix --new` and the snippets in findings secure brokers in property files and Compose."""

import re
from pathlib import Path
from textwrap import dedent

import broker_attempts
import compose_loader
import pytest
import yaml
from directories import Tree
from invocation import Audit, Cli, run_cli

from kafkalint.engine.report import Report
from kafkalint.engine.requirements import Status
from kafkalint.engine.rules.problem_type import Severity

pytestmark = pytest.mark.usefixtures("tree")

SECURITY = ("tls", "authentication", "acls")
EXPECTED = {
    "zookeeper": (
        "# Telemetry of the trams.\r\n",
        "\r\nlisteners = SECURE://:9092\r\n",
        "--zookeeper",
    ),
    "partly-secured": ("config.providers=env,file", "users=User:ops;User:CN="),
    "bitnami": (
        "FROM_LAN://${HOST:-bus.lan}:19094",
        '"--bootstrap-server", "localhost:9092", "--command-config"',
        "--replication-factor 3 --command-config",
        "# One partition for each line.",
        "KAFKA_PROPERTIES_FILE",
        "--tls.enabled",
        "User:CN=kafdrop",
    ),
    "confluent": (
        "KAFKA_LISTENER_SECURITY_PROTOCOL_MAP=SECURE:SSL,SECUREHOST:SSL",
        "kafka-broker-api-versions --command-config",
        "SERVERS: SSL://kafka1:29092",
        "KAFKASTORE_SSL_KEYSTORE_LOCATION",
    ),
    "apache": ("\n  KAFKA_SUPER_USERS: User:CN=kafka-node\n", "./tls/voter2:", "'SECURE://:9092'"),
}
"""Strings that must appear in the fixed files or in the printed steps, by deployment."""


def fix_new(*options: str) -> str:
    """Run `fix --new --write`, and return its standard error on one line."""
    return " ".join(run_cli("fix", "--new", "--write", *options).stderr.split())


def problems(report: Report) -> set[str]:
    return {finding.name for finding in report.active if finding.severity >= Severity.MEDIUM}


def unmet_requirements(report: Report) -> set[str]:
    checklist = report.checklist_of(*report.kafka_clusters)
    return {name for name, item in checklist.items() if item.status is not Status.MET}


def all_file_contents() -> str:
    return "".join(path.read_bytes().decode() for path in sorted(Path().iterdir()))


@pytest.mark.slow
@pytest.mark.parametrize("name", broker_attempts.ATTEMPTS)
def test_first_attempt_meets_the_requirements(audit: Audit, cli: Cli, name: str) -> None:
    before = audit(broker_attempts.ATTEMPTS[name])

    printed = cli("fix", "--new", "--write").stderr
    if Path("compose.yml").exists():
        printed += cli("fix", "--new", "--write", "--select", broker_attempts.SECURITY).stderr
    after = audit()
    written = all_file_contents()

    expected_unmet = {"zones"} if Path("compose.yml").exists() else set()
    assert unmet_requirements(after) == expected_unmet, printed
    assert problems(after) - problems(before) == set()
    assert [text for text in EXPECTED[name] if text not in written + printed] == []
    assert "‹hidden›" not in printed
    fix_new()
    assert all_file_contents() == written


@pytest.mark.conformance
@pytest.mark.parametrize("name", ["bitnami", "confluent", "apache"])
def test_compose_loads_the_result_once_it_has_the_password(tree: Tree, name: str) -> None:
    tree(broker_attempts.ATTEMPTS[name])
    fix_new()
    fix_new("--select", broker_attempts.SECURITY)
    project = [Path("compose.yml").absolute()]
    assert "TLS_STORE_PASSWORD" in compose_loader.load_errors([project])[0]
    Path(".env").write_text("TLS_STORE_PASSWORD=x7\n")
    assert compose_loader.load_errors([project]) == [""]


def test_snippets_secure_a_container_without_a_new_finding(audit: Audit) -> None:
    variables = {
        "KAFKA_NODE_ID": 1,
        "KAFKA_PROCESS_ROLES": "broker,controller",
        "KAFKA_CONTROLLER_QUORUM_VOTERS": "1@kafka:9093",
        "KAFKA_CONTROLLER_LISTENER_NAMES": "CONTROLLER",
        "KAFKA_LISTENERS": "PLAINTEXT://:9092,CONTROLLER://:9093",
        "KAFKA_ADVERTISED_LISTENERS": "PLAINTEXT://kafka:9092",
    }
    service = {"image": "apache/kafka:4.4.0", "environment": variables}
    before = audit({"compose.yml": yaml.dump({"services": {"kafka": service}})})
    for finding in before.active:
        if finding.rule.id in ("no-client-authentication", "authorizer-missing"):
            snippet = yaml.safe_load(dedent("".join(re.findall(r"(?m)^    .*\n", finding.fix))))
            variables |= snippet.pop("environment")
            service |= snippet
    after = audit({"compose.yml": yaml.dump({"services": {"kafka": service}})})
    assert unmet_requirements(after).isdisjoint(SECURITY)
    assert problems(after) - problems(before) == set()


def test_sasl_listener_keeps_its_users(audit: Audit) -> None:
    Path("server.properties").write_text(
        "broker.id=1\nzookeeper.connect=zk:2181\nlisteners=SASL_PLAINTEXT://k1:9092\n"
        "security.inter.broker.protocol=SASL_PLAINTEXT\nsasl.kerberos.service.name=kafka\n"
    )
    printed = fix_new("--select", "tls")
    assert unmet_requirements(audit()).isdisjoint(SECURITY)
    assert "SCRAM" not in all_file_contents()
    assert "Add the missing ones to super.users" in printed


def test_brokers_are_not_secured_without_their_controllers() -> None:
    Path("server.properties").write_text(
        "process.roles=broker\nnode.id=1\ncontroller.quorum.voters=9@c:9093\n"
        "controller.listener.names=CONTROLLER\nlisteners=PLAINTEXT://k1:9092\n"
    )
    printed = fix_new("--select", "tls")
    assert "SSL" not in all_file_contents()
    assert "controllers have to change too" in printed


def write_node(number: int, listener: str, more: str = "") -> None:
    Path(f"n{number}.properties").write_text(
        f"process.roles=broker,controller\nnode.id={number}\ncontroller.listener.names=RAFT\n"
        f"controller.quorum.voters=1@n1:9093,2@n2:9093\ninter.broker.listener.name={listener}\n"
        f"listeners={listener}://n{number}:9092,RAFT://n{number}:9093\n{more}"
    )


@pytest.mark.slow
@pytest.mark.parametrize("listener", ["SASL_PLAINTEXT", "APPS"])
def test_listener_without_a_protocol_gets_a_secure_one(audit: Audit, listener: str) -> None:
    for number in (1, 2):
        write_node(number, listener)
    fix_new("--select", "tls")
    after = audit()
    assert unmet_requirements(after).isdisjoint(SECURITY)
    assert "listener-map-invalid/protocol-missing" not in problems(after)


def test_missing_protocol_does_not_replace_that_of_other_nodes() -> None:
    write_node(1, "SASL_SSL", "listener.security.protocol.map=SASL_SSL:SASL_SSL,RAFT:SASL_SSL\n")
    write_node(2, "SASL_SSL")
    fix_new("--select", "tls")
    assert "RAFT:SSL" not in all_file_contents()


def test_new_authority_is_not_mixed_with_existing_stores() -> None:
    stores = "ssl.keystore.location=/etc/pki/node.jks\nssl.truststore.location=/etc/pki/ca.jks\n"
    for number in (1, 2):
        write_node(number, "SSL", stores)
    printed = fix_new("--select", "tls")
    assert "/etc/kafka/tls" not in all_file_contents()
    assert "would not trust a new CA" in printed


def test_placeholder_is_not_written_for_an_unknown_authorizer() -> None:
    Path("server.properties").write_text(
        "broker.id=1\nlisteners=PLAINTEXT://k1:9092\nlog.dirs=/srv/kafka\nnum.partitions=3\n"
    )
    printed = fix_new()
    assert "<authorizer-class>" not in all_file_contents()
    assert "enough to set authorizer.class.name" in printed
