"""The broker's logs show that an audit sends only read requests, and no output has a secret."""

import json
import os
import re
import subprocess
import sys
from collections.abc import Iterator, Mapping
from pathlib import Path

import pytest
from confluent_kafka import ConsumerGroupState, ConsumerGroupTopicPartitions
from confluent_kafka.admin import NewTopic
from harness.cluster import TIMEOUT, properties_text
from harness.consuming import join_group, produce
from harness.installation import Kafka
from harness.pytest_support import add_to_summary
from harness.secured import PASSWORD, SecuredCluster, secured_cluster

STABLE = ConsumerGroupState.STABLE
READ_REQUESTS = {
    "API_VERSIONS",
    "DESCRIBE_ACLS",
    "DESCRIBE_CLIENT_QUOTAS",
    "DESCRIBE_CLUSTER",
    "DESCRIBE_CONFIGS",
    "DESCRIBE_GROUPS",
    "DESCRIBE_LOG_DIRS",
    "DESCRIBE_QUORUM",
    "DESCRIBE_TOPIC_PARTITIONS",
    "CONSUMER_GROUP_DESCRIBE",
    "FIND_COORDINATOR",
    "LIST_GROUPS",
    "LIST_OFFSETS",
    "LIST_PARTITION_REASSIGNMENTS",
    "METADATA",
    "OFFSET_FETCH",
}
SASL_REQUESTS = {"SASL_HANDSHAKE", "SASL_AUTHENTICATE"}
DEBUG_LOGGERS = ("kafka.request.logger", "kafka.authorizer.logger")

_REQUEST = re.compile(r'"clientId":"kafkalint".*?"requestApiKeyName":"(\w+)"')
_DECISION = re.compile(r"Principal = User:operator is Allowed operation = (\w+) .*?request = (\w+)")


@pytest.fixture(scope="module")
def secured(newest_kafka: Kafka, directory: Path) -> Iterator[SecuredCluster]:
    """Yield a cluster with a topic and two groups that logs every request and ACL decision."""
    options = tuple(f"-Dorg.slf4j.simpleLogger.log.{name}=debug" for name in DEBUG_LOGGERS)
    with secured_cluster(newest_kafka, directory, java_options=options) as secured:
        cluster = secured.cluster
        cluster.create_topics(NewTopic("orders", 2, 1))
        produce(cluster, "orders", 1)
        members = [join_group(cluster, name, name, "orders") for name in ("classic", "consumer")]
        cluster.wait_for_groups(classic=STABLE, consumer=STABLE)
        yield secured
        for consumer in members:
            consumer.close()
    add_to_summary(f"Kafka {newest_kafka.release}: request and authorizer logs of whole audits")


def broker_log(secured: SecuredCluster) -> str:
    (node,) = secured.cluster.nodes.values()
    return (node.directory / "log").read_text(encoding="utf-8", errors="replace")


def audit_as(
    client: Mapping[str, str], directory: Path, *arguments: str
) -> subprocess.CompletedProcess[str]:
    """Run `kafkalint live` with a client config that is passed as `--command-config`."""
    properties = directory / "client.properties"
    properties.write_text(properties_text(client))
    return run_live(directory, "--command-config", str(properties), *arguments)


def run_live(directory: Path, *arguments: str) -> subprocess.CompletedProcess[str]:
    """Run `kafkalint live` in a subprocess, which also captures what native libraries print."""
    checkout = Path(__file__).parent.parent.parent
    return subprocess.run(
        [sys.executable, "-m", "kafkalint", "live", *arguments],
        cwd=directory,
        env={**os.environ, "PYTHONPATH": str(checkout), "KAFKALINT_DEBUG": "1"},
        capture_output=True,
        text=True,
        timeout=300,
        check=False,
    )


def test_audit_sends_only_read_requests(secured: SecuredCluster, tmp_path: Path) -> None:
    before = len(broker_log(secured))

    result = audit_as(secured.operator, tmp_path)  # No other client uses this user.

    assert result.returncode == 1, result.stderr
    log = broker_log(secured)[before:]
    requests = set(_REQUEST.findall(log))
    assert {"METADATA", "DESCRIBE_CONFIGS", "CONSUMER_GROUP_DESCRIBE"} <= requests
    assert requests <= READ_REQUESTS | SASL_REQUESTS
    decisions = [*_DECISION.finditer(log)]
    assert {match[1] for match in decisions if match[2] != "DescribeCluster"} == {
        "DESCRIBE",
        "DESCRIBE_CONFIGS",
    }
    assert len(decisions) > 10


def test_audit_does_not_change_consumer_groups(secured: SecuredCluster, tmp_path: Path) -> None:
    before = group_positions(secured)

    result = audit_as(secured.admin, tmp_path)

    assert result.returncode == 1, result.stderr
    assert group_positions(secured) == before
    assert before.keys() == {"classic", "consumer"}


def group_positions(secured: SecuredCluster) -> dict[str, object]:
    """Return the state and the committed offsets of each consumer group."""
    admin = secured.cluster.admin
    listed = admin.list_consumer_groups(request_timeout=TIMEOUT).result(timeout=TIMEOUT).valid
    positions: dict[str, object] = {}
    for group in listed:
        request = [ConsumerGroupTopicPartitions(group.group_id)]
        futures = admin.list_consumer_group_offsets(request, request_timeout=TIMEOUT)
        offsets = futures[group.group_id].result(timeout=TIMEOUT).topic_partitions or []
        positions[group.group_id] = (
            group.state,
            sorted((entry.topic, entry.partition, entry.offset) for entry in offsets),
        )
    return positions


@pytest.mark.parametrize("user", ["admin", "operator", "auditor", "application"])
def test_no_secret_leaves_an_audit(secured: SecuredCluster, tmp_path: Path, user: str) -> None:
    client = getattr(secured, user)
    formats = ["text", "json", "sarif"]
    files = [tmp_path / f"report.{name}" for name in formats]
    outputs = [f"--format={name}={path}" for name, path in zip(formats, files, strict=True)]

    result = audit_as(
        client, tmp_path, *outputs, "--verbose", "--snapshot", str(tmp_path / "snapshot.json")
    )

    assert result.returncode in (1, 3), result.stderr
    assert "Traceback" not in result.stderr
    assert "request Metadata " in result.stderr
    contents = [path.read_text() for path in (*files, tmp_path / "snapshot.json")]
    everything = "".join([result.stdout, result.stderr, *contents])
    assert PASSWORD not in everything
    assert "PRIVATE KEY" not in everything


def test_denied_audit_reports_missing_permissions(secured: SecuredCluster, tmp_path: Path) -> None:
    result = audit_as(secured.application, tmp_path, "--format", "json", "--fail-on", "never")

    assert result.returncode == 3
    assert "Traceback" not in result.stderr
    report = json.loads(result.stdout)
    assert len(report["clusters"]) == 1
    messages = [notice["message"] for notice in report["notices"] if notice["kind"] == "permission"]
    assert any("Describe on the cluster" in message for message in messages)
    assert report["clusters"][0]["counts"]["undecided"] > 0


def test_wrong_password_is_not_printed(secured: SecuredCluster, tmp_path: Path) -> None:
    planted = "Zq9-planted-wrong-password"

    result = audit_as({**secured.admin, "sasl.password": planted}, tmp_path, "--verbose")

    assert result.returncode == 3
    assert "rejects the login" in result.stderr
    assert "request SaslAuthenticate " in result.stderr
    assert planted not in result.stdout + result.stderr


def test_snapshot_produces_the_same_findings(secured: SecuredCluster, tmp_path: Path) -> None:
    snapshot = tmp_path / "snapshot.json"
    first = audit_as(secured.admin, tmp_path, "--snapshot", str(snapshot), "--format", "json")
    second = run_live(tmp_path, "--from-snapshot", str(snapshot), "--format", "json")

    assert second.stdout == first.stdout
    assert second.returncode == first.returncode == 1
