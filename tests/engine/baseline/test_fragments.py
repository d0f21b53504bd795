"""A check of some files of a cluster uses the entries of the whole, and removes none of them."""

import shutil
import subprocess
import sys
from pathlib import Path

import pytest
from directories import CHECKOUT, Tree
from invocation import run_cli

from kafkalint.cli import lsp

pytestmark = pytest.mark.usefixtures("tree")

DEPLOYMENTS = CHECKOUT / "tests" / "stored" / "deployments"
FILE = "accepted.json"
RULES = "authorizer-missing,log-dirs-in-tmp,replication-factor-below-two,no-client-authentication"
CHECK = ("check", "--env", "production", "--baseline", FILE)
SECOND = "hosts/k2/server.properties"
AUTHORIZER = "authorizer.class.name=kafka.security.authorizer.AclAuthorizer\n"

PARTS = [
    ("ensemble-files", "broker-2/server.properties"),
    ("ensemble-compose", "host-1/compose.yml"),
    ("ensemble-compose", "host-2/compose.yml"),
    ("topic-stack", "topics/main.tf"),
]


def broker(number: int, ensemble: str = "zk") -> str:
    return (
        f"broker.id={number}\nzookeeper.connect={ensemble}.example.org:2181\n"
        f"log.dirs=/tmp/kafka\nlisteners=PLAINTEXT://k{number}.example.org:9092\n"
    )


HOSTS = {f"hosts/k{number}/server.properties": broker(number) for number in (1, 2, 3)}


def new_rules(*arguments: str) -> set[str]:
    findings = run_cli(*CHECK, *arguments, "--select", RULES, "--format=json").json["findings"]
    assert findings
    return {finding["rule"] for finding in findings if finding["new"]}


@pytest.mark.slow
@pytest.mark.parametrize(("deployment", "path"), PARTS)
def test_part_has_no_new_finding(deployment: str, path: str) -> None:
    shutil.copytree(DEPLOYMENTS / deployment, ".", dirs_exist_ok=True)
    run_cli(*CHECK, "--write-baseline", FILE)

    assert new_rules(path) == set()


@pytest.mark.slow
@pytest.mark.parametrize(
    ("deployment", "arguments"),
    [
        *PARTS,
        ("ensemble-compose", "--exclude host-2 --exclude host-3"),
        ("mounted-file", "roles/ledger/tasks/main.yml"),
    ],
)
def test_part_prunes_nothing(deployment: str, arguments: str) -> None:
    shutil.copytree(DEPLOYMENTS / deployment, ".", dirs_exist_ok=True)
    run_cli(*CHECK, "--write-baseline", FILE)
    before = Path(FILE).read_text()

    run_cli(*CHECK, *arguments.split(), "--prune-baseline")

    assert Path(FILE).read_text() == before


def test_editor_accepts_the_findings_of_the_cluster_and_no_others(tree: Tree) -> None:
    tree(HOSTS | {".kafkalint.yaml": f"baseline: {FILE}\n"})
    run_cli("check", "--write-baseline", FILE)
    unsaved = "# edited\n" + broker(2).replace("/tmp/kafka", "/tmp/other")

    report = lsp.audit(SECOND, {SECOND: unsaved}).report

    assert [finding.rule.id for finding in report.active] == ["log-dirs-in-tmp"]


@pytest.mark.slow
def test_standard_input_stands_for_its_file(tree: Tree) -> None:
    tree(HOSTS)
    run_cli(*CHECK, "--write-baseline", FILE)
    command = [sys.executable, "-m", "kafkalint", *CHECK, "-", "--stdin-filename", SECOND]

    result = subprocess.run(command, input=f"\n\n{broker(2)}", text=True, capture_output=True)

    assert result.returncode == 0


def test_broker_of_another_cluster_takes_no_entry(tree: Tree) -> None:
    tree(HOSTS | {SECOND: broker(1, "elsewhere") + AUTHORIZER})
    run_cli(*CHECK, "--write-baseline", FILE)
    tree({SECOND: broker(1, "elsewhere")})

    assert "authorizer-missing" in new_rules(SECOND)


def test_finding_that_is_new_in_the_whole_cluster_is_new_in_its_part(tree: Tree) -> None:
    tree(HOSTS)
    run_cli(*CHECK, "--ignore", "authorizer-missing", "--write-baseline", FILE)

    assert new_rules(SECOND) == {"authorizer-missing"}


def test_mandatory_finding_is_not_accepted(tree: Tree) -> None:
    tree(HOSTS)
    run_cli(*CHECK, "--write-baseline", FILE)
    tree({".kafkalint.yaml": "mandatory: [authorizer-missing]\n"})

    assert new_rules(SECOND) == {"authorizer-missing"}


def test_separate_cluster_is_pruned_by_its_own_check(tree: Tree) -> None:
    tree({"a/server.properties": broker(1, "a"), "b/server.properties": broker(1, "b")})
    run_cli(*CHECK, "--write-baseline", FILE)
    tree({"a/server.properties": broker(1, "a").replace("/tmp", "/srv")})

    assert "removed 1 entry" in run_cli(*CHECK, "a", "--prune-baseline").stdout


def test_mounted_file_has_the_entries_of_its_project(tree: Tree) -> None:
    services = "services:\n"
    for number, path in enumerate(HOSTS, start=1):
        services += (
            f"  k{number}:\n    image: apache/kafka:3.9.1\n"
            f"    volumes: ['./{path}:/mnt/shared/config/server.properties']\n"
        )
    tree(HOSTS | {"compose.yml": services})
    run_cli(*CHECK, "--write-baseline", FILE)

    assert new_rules(SECOND) == set()


@pytest.mark.slow
def test_topic_of_an_unread_file_keeps_its_entry_at_the_brokers() -> None:
    shutil.copytree(DEPLOYMENTS / "topic-stack", ".", dirs_exist_ok=True)
    with Path("topics/main.tf").open("a") as stack:
        stack.write('resource "kafka_topic" "a" {\n  name = "a"\n  replication_factor = 3\n}\n')
    run_cli(*CHECK, "--write-baseline", FILE)
    before = Path(FILE).read_text()
    assert '"brokers/server-1.properties","rule":"min-isr-too-low","subject":"topic a ' in before

    run_cli(*CHECK, "brokers", "--prune-baseline")

    assert Path(FILE).read_text() == before


def test_entry_about_monitoring_needs_the_other_listed_files(tree: Tree) -> None:
    shutil.copytree(DEPLOYMENTS / "ensemble-compose" / "host-1", "kafka")
    tree({"other/server.properties": broker(1)})
    run_cli(*CHECK, "--write-baseline", FILE)
    with Path("kafka/compose.yml").open("a") as project:
        project.write("  exporter:\n    image: danielqsj/kafka-exporter:v1.9.0\n")
        project.write("    command: [--kafka.server=192.0.2.1:9092]\n")

    run_cli(*CHECK, "kafka", "--prune-baseline")
    assert "no-metrics-pipeline" in Path(FILE).read_text()

    run_cli(*CHECK, "--prune-baseline")
    assert "no-metrics-pipeline" not in Path(FILE).read_text()
