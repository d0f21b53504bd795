"""The suggested steps for securing a listener are valid, skip finished work, and secure it."""

import json
import re
from pathlib import Path

import pytest
import yaml
from invocation import Audit, Cli, audit_files

from kafkalint.engine.report import Report
from kafkalint.engine.requirements import Status
from kafkalint.engine.rules import catalogue, runbook

pytestmark = pytest.mark.usefixtures("tree")

[RULE] = [rule for rule in catalogue.built_in() if rule.id == "no-client-authentication"]
ZOOKEEPER = "broker.id=0\nlog.dirs=/var/lib/kafka\nzookeeper.connect=zk1:2181,zk2:2181,zk3:2181\n"
KRAFT = """\
process.roles=broker,controller
node.id=1
controller.quorum.voters=1@k1:9093
controller.listener.names=CONTROLLER
listeners=PLAINTEXT://:9092,CONTROLLER://:9093
advertised.listeners=PLAINTEXT://k1:9092
"""
BROKER = KRAFT + "process.roles=broker\nnode.id=2\nlisteners=PLAINTEXT://:9092\n"
CONTROLLER = (
    KRAFT.partition("listeners=")[0].replace("broker,", "") + "listeners=CONTROLLER://:9093\n"
)
STORES = "ssl.keystore.location=/etc/kafka/k.p12\nssl.truststore.location=/etc/kafka/t.p12\n"
AUTHORIZER = "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer\n"


def audit_broker(properties: str) -> Report:
    return audit_files({"server.properties": properties})


def steps(report: Report, language: str = "en") -> dict[str, str]:
    [cluster] = report.clusters
    return {
        step.title: "\n".join(map(report.hide, step.paragraphs)) + "\n"
        for step in runbook.steps(RULE, cluster, language)
    }


def rules_with_broken_impact(report: Report) -> set[str]:
    return {finding.rule.id for finding in report.active if finding.problem.impact == "broken"}


def fill_placeholders(text: str) -> str:
    return re.sub(r"<([\w-]+)>", r"x7\1", text)


def removed_keys(step: str) -> list[str]:
    return re.findall(r"Remove (\S+) from every node", step)


def assert_secure(report: Report) -> None:
    checklist = report.checklist_of(*report.clusters)
    assert {checklist[name].status for name in ("tls", "authentication", "acls")} == {Status.MET}
    assert steps(report) == {}


@pytest.mark.slow
@pytest.mark.parametrize(
    "text",
    [
        pytest.param(ZOOKEEPER, id="default listener"),
        pytest.param(
            ZOOKEEPER + "listeners=IN://:9092,OUT://:9093\ninter.broker.listener.name=IN\n"
            "advertised.listeners=IN://k1:9092,OUT://k1.example.com:9093\n"
            "listener.security.protocol.map=IN:PLAINTEXT,OUT:PLAINTEXT\n",
            id="separate inter-broker listener",
        ),
        pytest.param(KRAFT, id="no protocol map"),
        pytest.param(ZOOKEEPER + STORES + "listeners=PLAINTEXT://:9092,SSL://:9093\n", id="TLS"),
        pytest.param(KRAFT + AUTHORIZER + "super.users=User:ANONYMOUS\n", id="anonymous admin"),
    ],
)
def test_each_step_is_valid_and_omitted_once_done(text: str) -> None:
    first = report = audit_broker(text)
    for title, step in steps(first).items():
        lines = re.findall(r"(?m)^    ([\w.-]+=.*\n)", fill_placeholders(step))
        if lines and title != "Move the clients":
            assert title in steps(report)
            by_key = {line.partition("=")[0]: line for line in (*text.splitlines(True), *lines)}
            text = "".join(line for key, line in by_key.items() if key not in removed_keys(step))
            report = audit_broker(text)
            assert rules_with_broken_impact(report) <= rules_with_broken_impact(first), title
            assert title not in steps(report)
    assert_secure(report)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("image", "prefix"),
    [
        ("confluentinc/cp-kafka:7.6.1", "KAFKA_"),
        ("apache/kafka:3.9.1", "KAFKA_"),
        ("bitnamilegacy/kafka:3.9.0", "KAFKA_CFG_"),
    ],
)
def test_images_accept_the_variables_of_each_step(audit: Audit, image: str, prefix: str) -> None:
    pairs = (line.split("=") for line in KRAFT.splitlines())
    variables = {prefix + key.upper().replace(".", "_"): value for key, value in pairs}
    variables["CLUSTER_ID"] = "5L6g3nShT-eMCtK--X86sw"
    volumes = ["/srv/tls:/etc/kafka/tls", "/srv/tls:/opt/bitnami/kafka/config/certs"]
    compose = {"services": {"k1": {"image": image, "environment": variables, "volumes": volumes}}}
    first = report = audit({"compose.yml": json.dumps(compose, indent=2)})
    for title, step in steps(first).items():
        lines = re.findall(r"(?m)^      (KAFKA_\w+): (.*)", fill_placeholders(step))
        variables |= {name: yaml.safe_load(value) for name, value in lines}
        for key in removed_keys(step):
            del variables[prefix + key.upper().replace(".", "_")]
        report = audit({"compose.yml": json.dumps(compose, indent=2)})
        assert rules_with_broken_impact(report) <= rules_with_broken_impact(first), title
    assert_secure(report)


def test_final_configuration_of_the_report_is_secure() -> None:
    fixes = {finding.rule.id: finding.fix for finding in audit_broker(KRAFT).active}
    assert "kafkalint explain no-client-authentication" in fixes[RULE.id]
    lines = re.findall(r"(?m)^    (.*\n)", fixes[RULE.id] + fixes["authorizer-missing"])
    assert_secure(audit_broker(KRAFT + fill_placeholders("".join(lines))))


def test_brokers_follow_dedicated_controllers() -> None:
    Path("controller.properties").write_text(CONTROLLER)
    step = steps(audit_broker(BROKER))["Move the traffic between the nodes"]
    assert step.count("controller.listener.names=CONTROLLERTLS,CONTROLLER\n") == 2
    assert step.count("inter.broker.listener.name=") == 1
    assert "9093" not in step


@pytest.mark.parametrize(
    ("text", "title"),
    [
        (BROKER, "Provide the files of the controllers"),
        (ZOOKEEPER + "listeners=${LISTENERS}\n", "Provide the listener settings"),
    ],
)
def test_incomplete_files_get_no_procedure(text: str, title: str) -> None:
    assert list(steps(audit_broker(text))) == [title]


def test_existing_keystore_and_acls_are_kept() -> None:
    lenient = "allow.everyone.if.no.acl.found=true\nsuper.users=User:ops\n"
    text = "".join(steps(audit_broker(KRAFT + STORES + AUTHORIZER + lenient)).values())
    assert "ssl.keystore.location" not in text
    assert "User:*" not in text
    assert set(re.findall(r"super\.users=([^;]*)", text)) == {"User:ops"}


def test_listeners_of_a_mounted_file_change_in_the_file(audit: Audit) -> None:
    Path("server.properties").write_text(f"{ZOOKEEPER}listeners=PLAINTEXT://:9092\n")
    text = (
        "services:\n  kafka:\n    image: bitnamilegacy/kafka:3.6.0\n    volumes:\n"
        "      - ./server.properties:/bitnami/kafka/config/server.properties\n"
    )
    report = audit({"compose.yml": text})
    assert "    listeners=PLAINTEXT://:9092," in "".join(steps(report).values())


@pytest.mark.parametrize("prefix", ["KAFKA_", "KAFKA_CFG_"])
def test_unknown_image_keeps_its_variable_prefix(audit: Audit, prefix: str) -> None:
    text = (
        "services:\n  kafka:\n    image: acme/kafka:3\n    environment:\n"
        f"      {prefix}ZOOKEEPER_CONNECT: zk1:2181\n      {prefix}LISTENERS: PLAINTEXT://:9092\n"
    )
    printed = "".join(steps(audit({"compose.yml": text})).values())
    assert f'{prefix}LISTENERS: "PLAINTEXT://:9092,' in printed


def test_successor_of_an_unknown_port_avoids_the_usual_ports() -> None:
    report = audit_broker(ZOOKEEPER + "listeners=PLAINTEXT://:${port}\n")
    assert "listeners=PLAINTEXT://:${port},SECURE://:9094\n" in "".join(steps(report).values())


def test_hosts_are_quoted_in_commands() -> None:
    text = "".join(steps(audit_broker(ZOOKEEPER + "listeners=PLAINTEXT://a;id:9092\n")).values())
    assert "--bootstrap-server 'a;id:9092'" in text
    assert "kafka-node 'DNS:a;id'" in text


def test_korean_has_the_same_settings_and_commands() -> None:
    report = audit_broker(KRAFT)
    english, korean = ("".join(steps(report, language).values()) for language in ("en", "ko"))
    assert english != korean
    assert re.findall(r"(?m)^    .*", english) == re.findall(r"(?m)^    .*", korean)


@pytest.mark.parametrize(
    ("rule", "printed"),
    [
        (RULE.id, "--bootstrap-server k1:9094 --command-config"),
        ("authorizer-missing", AUTHORIZER),
        ("sasl-over-plaintext", "reports nothing"),
        ("no-such-rule", "no rule is called"),
    ],
)
def test_explain_with_a_path(cli: Cli, rule: str, printed: str) -> None:
    result = cli("explain", rule, ".", files={"server.properties": KRAFT})
    assert printed in result.stdout + result.stderr


@pytest.mark.parametrize(
    ("text", "rule"),
    [
        (CONTROLLER, "client-listener-plaintext"),
        (CONTROLLER.replace("CONTROLLER", "PLAINTEXT"), "inter-broker-plaintext"),
        (ZOOKEEPER + "allow.everyone.if.no.acl.found=true\n", "allow-everyone-if-no-acl"),
        (
            ZOOKEEPER + "listeners=CONTROLLER://:9092\ninter.broker.listener.name=CONTROLLER\n"
            "listener.security.protocol.map=CONTROLLER:PLAINTEXT\n",
            "controller-listener-plaintext",
        ),
    ],
)
def test_rules_ignore_problems_of_neighbouring_rules(audit: Audit, text: str, rule: str) -> None:
    report = audit({"server.properties": text}, select=(rule,))
    assert report.clusters
    assert report.findings == ()


def test_single_broker_replicates_nothing(audit: Audit) -> None:
    report = audit({"compose.yml": "services:\n  kafka:\n    image: bitnamilegacy/kafka:3.4.0\n"})
    rules = {finding.rule.id for finding in (*report.findings, *report.implied)}
    assert "client-listener-plaintext" in rules
    assert "inter-broker-plaintext" not in rules
