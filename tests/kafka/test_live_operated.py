"""A secured cluster with a dynamic quorum of dedicated controllers, after ordinary operations.

A read-only user audits it. Every printed command is run as it is, and must end its finding.
"""

from __future__ import annotations

import io
import json
import re
import shutil
from collections.abc import Iterator
from contextlib import chdir, contextmanager, redirect_stdout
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
from harness.acls import ON_EVERYTHING, allow
from harness.cluster import wait_until
from harness.hardened import Hardened, directory_id, hardened
from harness.installation import Kafka
from harness.ports import LOOPBACK, free_port
from harness.tools import Tools, java_properties

from kafkalint.cli import run

AUTHORIZER = "authorizer.class.name"
ALLOW_EVERYONE = "allow.everyone.if.no.acl.found"
MIN_ISR = "min.insync.replicas"
BROKER = ConfigResource.Type.BROKER
TOPIC = ConfigResource.Type.TOPIC

Json = dict[str, Any]


class Audit:
    """The JSON report of one run."""

    def __init__(self, exit_status: int, report: Json) -> None:
        self.exit_status = exit_status
        [self.cluster] = report["clusters"]
        self.rows = {row["id"]: row for row in self.cluster["requirements"]}
        self.notices = [notice["message"] for notice in report["notices"]]
        self._findings: list[Json] = report["findings"]

    def findings(self, rule: str) -> list[Json]:
        return [finding for finding in self._findings if finding["rule"] == rule]


class Operator:
    """Works in a directory with the client settings of the auditor and of an administrator."""

    def __init__(self, hard: Hardened, tools: Tools) -> None:
        self.hard = hard
        self.cluster = hard.cluster
        self.directory = hard.directory
        self.tools = tools
        auditor = hard.admin | {"sasl.username": "auditor"}
        (self.directory / "admin.properties").write_text(java_properties(hard.admin))
        (self.directory / "audit.properties").write_text(java_properties(auditor))
        for name in ("auditor", "stranger"):
            (self.directory / f"{name}-certificate.properties").write_text(
                "security.protocol=SSL\n"
                f"ssl.keystore.type=PEM\nssl.keystore.location={hard.authority.issue(name)}\n"
                f"ssl.truststore.type=PEM\nssl.truststore.location={hard.authority.certificate}\n"
            )
        self.cluster.make_acls(
            allow(principal, operation, *resource)
            for principal in ("User:auditor", "User:CN=auditor")
            for operation in (AclOperation.DESCRIBE, AclOperation.DESCRIBE_CONFIGS)
            for resource in ON_EVERYTHING
        )

    def kafkalint(self, *arguments: str, file: str = "audit.properties") -> tuple[int, Json]:
        connection = ["--bootstrap", self.cluster.bootstrap_servers, "--command-config", file]
        options = ["--no-config", "--format=json", "--timeout=180"]
        with chdir(self.directory), redirect_stdout(io.StringIO()) as output:
            exit_status = run([*arguments, *connection, *options])
        return exit_status, json.loads(output.getvalue())

    def audit(self, *options: str, file: str = "audit.properties") -> Audit:
        return Audit(*self.kafkalint("live", *options, file=file))

    def controller_options(self, host: str = LOOPBACK, user: str = "auditor") -> list[str]:
        return [
            f"--bootstrap-controller={host}:{self.hard.controllers[101]}",
            f"--controller-command-config={user}-certificate.properties",
        ]

    def run(self, commands: list[str], directory: Path | None = None) -> None:
        assert commands
        for command in commands:
            self.tools.run(command, directory or self.directory)
        self.cluster.agree()

    @contextmanager
    def configured(self, number: int, settings: dict[str, str]) -> Iterator[None]:
        """Run the body while a node runs with other settings in its file."""
        node = self.cluster.nodes[number]
        original = node.properties
        self.restart(number, original | settings)
        try:
            yield
        finally:
            self.restart(number, original)

    def restart(self, number: int, properties: dict[str, str]) -> None:
        self.cluster.nodes[number].properties = properties
        self.cluster.restart(number)
        self.cluster.settle()
        self.wait_for_voters()

    def wait_for_voters(self) -> None:
        def are_in_sync() -> bool:
            controllers = self.audit("--no-probe").cluster["state"]["controllers"]
            return controllers["voters"] == [101, 102, 103] and not controllers["missing"]

        wait_until(are_in_sync, "three voters are in sync")


@pytest.fixture(scope="module")
def operator(newest: Kafka, kept: Path, tools: Tools) -> Iterator[Operator]:
    with hardened(newest, kept, has_dynamic_quorum=True) as hard:
        yield Operator(hard, tools)


def blocks(finding: Json) -> list[str]:
    """Return the indented commands in the text of a fix."""
    return re.findall(r"(?m)^ {4}(.+)", finding["fix"])


def test_unread_controllers_are_named_in_the_rows_that_depend_on_them(operator: Operator) -> None:
    without = operator.audit()
    with_controllers = operator.audit(*operator.controller_options())

    limited = {name for name, row in without.rows.items() if "brokers only" in row["evidence"]}
    assert limited == {"zones", "replication", "tls", "acls"}
    assert "--bootstrap-controller" in without.rows["acls"]["evidence"]
    assert with_controllers.rows["acls"]["evidence"] == "the authorizer denies by default"
    assert (with_controllers.exit_status, with_controllers.notices) == (0, [])


def test_controller_without_an_authorizer_violates_acls(operator: Operator) -> None:
    with operator.configured(103, {AUTHORIZER: ""}):
        audits = [
            operator.audit(*operator.controller_options()),
            operator.audit(*operator.controller_options(host="localhost")),  # not advertised
            operator.audit("--against=."),
        ]

    for audit in audits:
        [finding] = audit.findings("authorizer-misplaced")
        assert finding["subject"] == "controller 103"
        assert (audit.exit_status, audit.rows["acls"]["status"]) == (1, "not-met")


def test_hidden_value_of_a_controller_needs_its_file(operator: Operator) -> None:
    with operator.configured(102, {ALLOW_EVERYONE: "true"}):
        alone = operator.audit(*operator.controller_options())
        with_files = operator.audit(*operator.controller_options(), "--against=.")

    assert alone.rows["acls"]["status"] == "unknown"
    assert with_files.rows["acls"]["status"] == "not-met"


def test_controllers_that_cannot_be_read_leave_the_brokers_report(operator: Operator) -> None:
    with_brokers_settings = operator.audit(operator.controller_options()[0])
    denied = operator.audit(*operator.controller_options(user="stranger"))

    for audit, cause in ((with_brokers_settings, "certificate"), (denied, "DescribeConfigs")):
        assert audit.exit_status == 3
        assert audit.notices
        assert all("controller 10" in notice and cause in notice for notice in audit.notices)
        assert audit.rows["acls"]["evidence"].endswith("; brokers only")


def test_topic_override_is_fixed_as_printed(operator: Operator) -> None:
    operator.cluster.configure(TOPIC, "payments", MIN_ISR, "3")
    [finding] = operator.audit().findings("min-isr-blocks-writes")
    [for_admin] = operator.audit(file="admin.properties").findings("min-isr-blocks-writes")

    operator.run(finding["commands"])

    assert for_admin["commands"] == finding["commands"]
    assert operator.audit().rows["min-isr"]["status"] == "met"


def test_default_of_all_brokers_is_fixed_as_printed(operator: Operator) -> None:
    operator.run(
        [
            f"kafka-configs.sh --bootstrap-server {operator.cluster.bootstrap_servers} "
            "--command-config admin.properties --entity-type brokers --entity-default "
            f"--alter --add-config {MIN_ISR}=1"
        ]
    )
    [finding] = operator.audit().findings("min-isr-too-low")

    operator.run(finding["commands"])

    assert operator.audit().rows["min-isr"]["status"] == "met"


def test_acl_for_everyone_is_removed_as_printed(operator: Operator) -> None:
    operator.cluster.make_acls([allow("User:*", AclOperation.ALL, ResourceType.TOPIC, "*")])
    audit = operator.audit()
    [finding] = audit.findings("acl-wildcard-principal")

    operator.run(blocks(finding))

    assert audit.rows["acls"]["status"] == "not-met"
    assert operator.audit().rows["acls"]["status"] == "met"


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
    operator.cluster.make_acls([denial])
    audit = operator.audit()
    operator.cluster.drop_acls([denial])

    assert audit.exit_status == 3
    assert "Describe" in audit.rows["replication"]["hint"]


def test_client_authentication_takes_a_restart(operator: Operator) -> None:
    key = "ssl.client.auth"
    properties = operator.cluster.nodes[3].properties
    protocols = "listener.security.protocol.map"
    listener = {
        "listeners": f"{properties['listeners']},PARTNERS://{LOOPBACK}:{free_port()}",
        protocols: f"{properties[protocols]},PARTNERS:SSL",
    }
    with operator.configured(3, listener):
        [finding] = operator.audit().findings("tls-listener-without-client-auth")
        operator.cluster.configure(BROKER, "3", key, "required")
        probed = operator.audit()
        unprobed = operator.audit("--no-probe")
        operator.cluster.configure(BROKER, "3", key, None)
        operator.restart(3, properties | listener | {key: "required"})
        restarted = operator.audit()

    assert finding["commands"] == []
    assert probed.findings("anonymous-client-served"), "Kafka ignores the dynamic value"
    assert unprobed.rows["authentication"]["status"] == "unknown"
    assert restarted.rows["authentication"]["status"] == "met"


def test_controller_that_has_just_crashed_has_no_vote(operator: Operator) -> None:
    active = operator.audit("--no-probe").cluster["state"]["controllers"]["active"]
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
        behind = operator.audit("--no-probe").findings("quorum-voter-behind")
        return [finding for finding in behind if finding["problem"] == "disk-replaced"]

    wait_until(lambda: bool(findings()), "the new disk is reported")
    wait_until(lambda: operator.kafkalint("can-stop", "101")[1]["quorum_lost"], "101 is needed")
    assert operator.kafkalint("can-stop", "103")[0] == 0
    quorum = operator.audit().rows["quorum"]
    assert quorum["evidence"] == "3 brokers, 2 of 3 controllers in sync"
    [finding] = findings()
    remove, *add = blocks(finding)
    assert directory_id(103) in remove

    operator.run([remove])
    between = operator.audit()
    [observer] = between.findings("controller-not-voting")
    [too_small] = between.findings("quorum-too-small")
    assert blocks(observer) == add == blocks(too_small)[-len(add) :]
    operator.run([command for command in blocks(too_small) if " describe" in command])
    shutil.copy(operator.directory / "admin.properties", node.directory)
    operator.run(add, node.directory)

    operator.wait_for_voters()
    assert operator.audit().exit_status == 0
    assert operator.kafkalint("can-stop", "--wait=60", "101")[0] == 0
