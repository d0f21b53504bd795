"""kafkalint reports problems that routine operations leave in a cluster, and its fixes work.

The cluster is secured and has a dynamic quorum of dedicated controllers. A read-only user audits
it. Every fix command is run as printed, and must resolve its finding.
"""

import re
import shutil
from collections.abc import Iterator
from contextlib import chdir, contextmanager
from pathlib import Path
from typing import Any

import pytest
from confluent_kafka.admin import (
    AclBinding,
    AclOperation,
    AclPermissionType,
    ConfigResource,
    ResourcePatternType,
    ResourceType,
)
from harness.acls import ALL_RESOURCES, allow
from harness.cluster import wait_until
from harness.hardened import HardenedCluster, directory_id, hardened_cluster
from harness.installation import Kafka
from harness.ports import LOOPBACK, free_port
from harness.tools import Tools, java_properties
from invocation import run_cli

AUTHORIZER = "authorizer.class.name"
ALLOW_EVERYONE = "allow.everyone.if.no.acl.found"
MIN_ISR = "min.insync.replicas"
BROKER = ConfigResource.Type.BROKER
TOPIC = ConfigResource.Type.TOPIC

type Json = dict[str, Any]


class LiveReport:
    """The exit status and the JSON report of one `kafkalint live` run."""

    def __init__(self, exit_status: int, report: Json) -> None:
        self.exit_status = exit_status
        [self.cluster] = report["clusters"]
        self.rows = {row["id"]: row for row in self.cluster["requirements"]}
        self.notices = [notice["message"] for notice in report["notices"]]
        self._findings: list[Json] = report["findings"]

    def findings(self, rule: str) -> list[Json]:
        return [finding for finding in self._findings if finding["rule"] == rule]


class Operator:
    """Audits the cluster as a read-only user, and runs Kafka's tools as an administrator."""

    def __init__(self, hardened: HardenedCluster, tools: Tools) -> None:
        self.hardened = hardened
        self.cluster = hardened.cluster
        self.directory = hardened.directory
        self.tools = tools
        auditor = hardened.admin | {"sasl.username": "auditor"}
        (self.directory / "admin.properties").write_text(java_properties(hardened.admin))
        (self.directory / "audit.properties").write_text(java_properties(auditor))
        for name in ("auditor", "stranger"):
            (self.directory / f"{name}-certificate.properties").write_text(
                "security.protocol=SSL\n"
                f"ssl.keystore.type=PEM\nssl.keystore.location={hardened.authority.issue(name)}\n"
                f"ssl.truststore.type=PEM\nssl.truststore.location={hardened.authority.certificate}\n"
            )
        self.cluster.create_acls(
            allow(principal, operation, *resource)
            for principal in ("User:auditor", "User:CN=auditor")
            for operation in (AclOperation.DESCRIBE, AclOperation.DESCRIBE_CONFIGS)
            for resource in ALL_RESOURCES
        )

    def kafkalint(self, *arguments: str, file: str = "audit.properties") -> tuple[int, Json]:
        connection = ["--bootstrap", self.cluster.bootstrap_servers, "--command-config", file]
        options = ["--no-config", "--format=json", "--timeout=180"]
        with chdir(self.directory):
            result = run_cli(*arguments, *connection, *options)
        return result.status, result.json

    def audit_live(self, *options: str, file: str = "audit.properties") -> LiveReport:
        return LiveReport(*self.kafkalint("live", *options, file=file))

    def controller_options(self, host: str = LOOPBACK, user: str = "auditor") -> list[str]:
        return [
            f"--bootstrap-controller={host}:{self.hardened.controllers[101]}",
            f"--controller-command-config={user}-certificate.properties",
        ]

    def run(self, commands: list[str], directory: Path | None = None) -> None:
        assert commands
        for command in commands:
            self.tools.run(command, directory or self.directory)
        self.cluster.wait_for_metadata()

    @contextmanager
    def configured(self, node_id: int, settings: dict[str, str]) -> Iterator[None]:
        """Restart a node with additional settings, and restore its settings on exit."""
        node = self.cluster.nodes[node_id]
        original = node.properties
        self.restart(node_id, original | settings)
        try:
            yield
        finally:
            self.restart(node_id, original)

    def restart(self, node_id: int, properties: dict[str, str]) -> None:
        self.cluster.nodes[node_id].properties = properties
        self.cluster.restart(node_id)
        self.cluster.wait_until_in_sync()
        self.wait_for_voters()

    def wait_for_voters(self) -> None:
        def are_in_sync() -> bool:
            controllers = self.audit_live("--no-probe").cluster["state"]["controllers"]
            return controllers["voters"] == [101, 102, 103] and not controllers["missing"]

        wait_until(are_in_sync, "three voters are in sync")


@pytest.fixture(scope="module")
def operator(newest_kafka: Kafka, persistent_directory: Path, tools: Tools) -> Iterator[Operator]:
    with hardened_cluster(newest_kafka, persistent_directory, has_dynamic_quorum=True) as hardened:
        yield Operator(hardened, tools)


def fix_commands(finding: Json) -> list[str]:
    """Return the indented commands in the text of a fix."""
    return re.findall(r"(?m)^ {4}(.+)", finding["fix"])


def test_unread_controllers_are_named_in_the_rows_that_depend_on_them(operator: Operator) -> None:
    brokers_only = operator.audit_live()
    with_controllers = operator.audit_live(*operator.controller_options())

    limited = {name for name, row in brokers_only.rows.items() if "brokers only" in row["evidence"]}
    assert limited == {"zones", "replication", "tls", "acls"}
    assert "--bootstrap-controller" in brokers_only.rows["acls"]["evidence"]
    assert with_controllers.rows["acls"]["evidence"] == "the authorizer denies by default"
    assert (with_controllers.exit_status, with_controllers.notices) == (0, [])


def test_controller_without_an_authorizer_violates_acls(operator: Operator) -> None:
    with operator.configured(103, {AUTHORIZER: ""}):
        reports = [
            operator.audit_live(*operator.controller_options()),
            operator.audit_live(*operator.controller_options(host="localhost")),  # not advertised
            operator.audit_live("--against=."),
        ]

    for report in reports:
        [finding] = report.findings("authorizer-misplaced")
        assert finding["subject"] == "controller 103"
        assert (report.exit_status, report.rows["acls"]["status"]) == (1, "not-met")


def test_hidden_value_of_a_controller_needs_its_file(operator: Operator) -> None:
    with operator.configured(102, {ALLOW_EVERYONE: "true"}):
        without_files = operator.audit_live(*operator.controller_options())
        with_files = operator.audit_live(*operator.controller_options(), "--against=.")

    assert without_files.rows["acls"]["status"] == "unknown"
    assert with_files.rows["acls"]["status"] == "not-met"


def test_controllers_that_cannot_be_read_leave_the_brokers_report(operator: Operator) -> None:
    with_brokers_settings = operator.audit_live(operator.controller_options()[0])
    denied = operator.audit_live(*operator.controller_options(user="stranger"))

    for report, cause in ((with_brokers_settings, "certificate"), (denied, "DescribeConfigs")):
        assert report.exit_status == 3
        assert report.notices
        assert all("controller 10" in notice and cause in notice for notice in report.notices)
        assert report.rows["acls"]["evidence"].endswith("; brokers only")


def test_topic_override_is_fixed_as_printed(operator: Operator) -> None:
    operator.cluster.configure(TOPIC, "payments", MIN_ISR, "3")
    [finding] = operator.audit_live().findings("min-isr-blocks-writes")
    [for_admin] = operator.audit_live(file="admin.properties").findings("min-isr-blocks-writes")

    operator.run(finding["commands"])

    assert for_admin["commands"] == finding["commands"]
    assert operator.audit_live().rows["min-isr"]["status"] == "met"


def test_default_of_all_brokers_is_fixed_as_printed(operator: Operator) -> None:
    operator.run(
        [
            f"kafka-configs.sh --bootstrap-server {operator.cluster.bootstrap_servers} "
            "--command-config admin.properties --entity-type brokers --entity-default "
            f"--alter --add-config {MIN_ISR}=1"
        ]
    )
    [finding] = operator.audit_live().findings("min-isr-too-low")

    operator.run(finding["commands"])

    assert operator.audit_live().rows["min-isr"]["status"] == "met"


def test_acl_for_everyone_is_removed_as_printed(operator: Operator) -> None:
    operator.cluster.create_acls([allow("User:*", AclOperation.ALL, ResourceType.TOPIC, "*")])
    report = operator.audit_live()
    [finding] = report.findings("acl-wildcard-principal")

    operator.run(fix_commands(finding))

    assert report.rows["acls"]["status"] == "not-met"
    assert operator.audit_live().rows["acls"]["status"] == "met"


def test_hidden_topic_makes_the_audit_incomplete(operator: Operator) -> None:
    denial = AclBinding(
        ResourceType.TOPIC,
        "payments",
        ResourcePatternType.LITERAL,
        "User:auditor",
        "*",
        AclOperation.ALL,
        AclPermissionType.DENY,
    )
    operator.cluster.create_acls([denial])
    report = operator.audit_live()
    operator.cluster.delete_acls([denial])

    assert report.exit_status == 3
    assert "grant the permissions" in report.rows["replication"]["hint"]


def test_client_authentication_takes_a_restart(operator: Operator) -> None:
    key = "ssl.client.auth"
    properties = operator.cluster.nodes[3].properties
    protocols = "listener.security.protocol.map"
    listener = {
        "listeners": f"{properties['listeners']},PARTNERS://{LOOPBACK}:{free_port()}",
        protocols: f"{properties[protocols]},PARTNERS:SSL",
    }
    with operator.configured(3, listener):
        [finding] = operator.audit_live().findings("tls-listener-without-client-auth")
        operator.cluster.configure(BROKER, "3", key, "required")
        probed = operator.audit_live()
        unprobed = operator.audit_live("--no-probe")
        operator.cluster.configure(BROKER, "3", key, None)
        operator.restart(3, properties | listener | {key: "required"})
        restarted = operator.audit_live()

    assert finding["commands"] == []
    assert probed.findings("anonymous-client-served"), "Kafka ignores the dynamic value"
    assert unprobed.rows["authentication"]["status"] == "unknown"
    assert restarted.rows["authentication"]["status"] == "met"


def test_controller_that_has_just_crashed_has_no_vote(operator: Operator) -> None:
    active = operator.audit_live("--no-probe").cluster["state"]["controllers"]["active"]
    crashed, other = sorted({101, 102, 103} - {active})

    operator.cluster.kill(crashed)
    _, prediction = operator.kafkalint("can-stop", str(other))
    operator.cluster.start_nodes([crashed])
    operator.wait_for_voters()

    assert not prediction["safe"]


def test_controller_with_a_new_disk_becomes_a_voter_as_printed(operator: Operator) -> None:
    node = operator.cluster.nodes[103]
    with operator.cluster.stopped(103):
        shutil.rmtree(node.properties["log.dirs"])
        node.format_options = ("--no-initial-controllers",)

    def findings() -> list[Json]:
        behind = operator.audit_live("--no-probe").findings("quorum-voter-behind")
        return [finding for finding in behind if finding["problem"] == "disk-replaced"]

    wait_until(lambda: bool(findings()), "the new disk is reported")
    wait_until(lambda: operator.kafkalint("can-stop", "101")[1]["quorum_lost"], "101 is needed")
    assert operator.kafkalint("can-stop", "103")[0] == 0
    quorum = operator.audit_live().rows["quorum"]
    assert quorum["evidence"] == "3 brokers, 2 of 3 controllers in sync"
    [finding] = findings()
    remove, *add = fix_commands(finding)
    assert directory_id(103) in remove

    operator.run([remove])
    between = operator.audit_live()
    [observer] = between.findings("controller-not-voting")
    [too_small] = between.findings("quorum-too-small")
    assert fix_commands(observer) == add == fix_commands(too_small)[-len(add) :]
    operator.run([command for command in fix_commands(too_small) if " describe" in command])
    shutil.copy(operator.directory / "admin.properties", node.directory)
    operator.run(add, node.directory)

    operator.wait_for_voters()
    assert operator.audit_live().exit_status == 0
    assert operator.kafkalint("can-stop", "--wait=60", "101")[0] == 0
