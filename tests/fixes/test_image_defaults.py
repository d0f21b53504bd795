"""Fixes for the apache/kafka image restate its defaults, which setting any variable discards."""

from pathlib import Path

import pytest
from directories import Tree
from invocation import Audit, Cli

from kafkalint.engine.requirements import Status

COMPOSE = "services:\n  events:\n    image: apache/kafka:{tag}\n"
POD = """\
apiVersion: v1
kind: Pod
metadata: {name: events}
spec:
  containers: [{name: kafka, image: "apache/kafka:4.1.0"}]
"""
ROLES = "KAFKA_PROCESS_ROLES"


@pytest.mark.parametrize("tag", ["latest", "3.7.0", "3.9.1", "4.1.0"])
def test_every_release_is_one_combined_node(audit: Audit, tag: str) -> None:
    report = audit({"kafka.yaml": COMPOSE.format(tag=tag)})
    (cluster,) = report.clusters
    assert cluster.nodes[0].settings["controller.quorum.voters"].data == "1@localhost:9093"
    checklist = report.checklist_of(cluster)
    assert checklist["quorum"].status is checklist["zones"].status is Status.NOT_MET


@pytest.mark.parametrize("text", [COMPOSE.format(tag="latest"), POD], ids=["Compose", "pod"])
def test_variables_are_advised_only_with_the_defaults(audit: Audit, text: str) -> None:
    findings = audit({"kafka.yaml": text}).findings
    with_variables = [finding for finding in findings if "KAFKA_" in finding.fix]
    assert "log-dirs-in-tmp" in {finding.rule.id for finding in with_variables}
    assert all(ROLES in finding.fix for finding in with_variables)
    assert not any("KAFKA_" in finding.short_fix for finding in findings)


def test_short_fix_warns_only_if_it_changes_a_setting(audit: Audit) -> None:
    findings = audit({"kafka.yaml": COMPOSE.format(tag="4.1.0")}).findings
    warning = {finding.rule.id for finding in findings if "image's defaults" in finding.short_fix}
    assert {"log-dirs-in-tmp", "advertised-listener-unusable"} <= warning
    assert "no-restart-or-healthcheck" not in warning


def test_fix_writes_no_lone_variable(tree: Tree, cli: Cli) -> None:
    text = COMPOSE.format(tag="4.1.0") + "    volumes: [/srv/kafka:/var/lib/kafka/data]\n"
    tree({"kafka.yaml": text})

    cli("fix", "--write", "--unsafe", "--select", "volume-misses-log-dir")
    assert Path("kafka.yaml").read_text() == text


@pytest.mark.slow
def test_new_cluster_gets_the_defaults_with_its_first_variable(
    tree: Tree, audit: Audit, cli: Cli
) -> None:
    tree({"kafka.yaml": COMPOSE.format(tag="latest")})

    # The defaults select a plaintext inter-broker listener, which a later step secures.
    cli("fix", "--new", "--write", "--select", "storage,tls")
    report = audit()
    assert report.checklist_of(report.clusters[0])["storage"].status is Status.MET
    assert "image-defaults-discarded" not in {finding.rule.id for finding in report.findings}


def test_runbook_begins_with_the_defaults(tree: Tree, cli: Cli) -> None:
    tree({"kafka.yaml": COMPOSE.format(tag="4.1.0")})

    output = cli("explain", "no-client-authentication", ".").stdout

    assert output.count(ROLES) == 1
    assert output.index(ROLES) < output.index("SECURE://")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("lines", "advertised"),
    [
        ('    ports: ["19092:9092"]\n', "PLAINTEXT://localhost:19092"),
        ('    ports: ["127.0.0.1:9092:9092"]\n', "PLAINTEXT://localhost:9092"),
        ("", ""),
        ('    ports: ["9092:9092"]\n  app: {image: acme/app, command: "-b events:9092"}\n', ""),
    ],
)
def test_restored_defaults_let_the_host_connect(cli: Cli, lines: str, advertised: str) -> None:
    text = COMPOSE.format(tag="4.1.0") + "    environment:\n      KAFKA_NUM_PARTITIONS: 6\n"

    cli("fix", "--write", "--env", "development", files={"kafka.yaml": text + lines})

    written = Path("kafka.yaml").read_text()
    assert ROLES in written
    assert written.partition("KAFKA_ADVERTISED_LISTENERS: ")[2].partition("\n")[0] == advertised
