"""An ingress listener needs a host for the node ID of each broker."""

from pathlib import Path

import pytest
from checklists import checklists_of
from directories import commit
from invocation import Cli, audit_files

pytestmark = pytest.mark.usefixtures("tree")

KAFKA = """
apiVersion: kafka.strimzi.io/%s
kind: Kafka
metadata: {name: orders}
spec:
  kafka:
    listeners:
      - name: apps
        port: 9093
        type: ingress
        tls: true
        configuration: {bootstrap: {host: k.example}, brokers: [%s]}
"""
POOL = """---
apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata: {name: %s, labels: {strimzi.io/cluster: orders}, annotations: {%s}}
spec: {replicas: %d, roles: [%s], storage: {type: persistent-claim, size: 1Gi}}
"""


def kafka(node_ids: list[int], api: str = "v1") -> str:
    hosts = (f"{{broker: {node_id}, host: b{node_id}.example}}" for node_id in node_ids)
    return KAFKA % (api, ", ".join(hosts))


def pool(role: str, next_ids: str, replicas: int = 3) -> str:
    annotation = f"strimzi.io/next-node-ids: '{next_ids}'" if next_ids else ""
    return POOL % (role, annotation, replicas, role)


def outcome(text: str) -> str:
    files = {"kafka.yaml": text}
    findings = audit_files(files, select=("strimzi-resource-refused",)).findings
    if findings:
        return findings[0].message.partition("has no host for ")[2]
    (checklist,) = checklists_of(files)
    return checklist["quorum"].status.value


@pytest.mark.slow
@pytest.mark.parametrize(
    ("hosts", "brokers", "controllers", "expected"),
    [
        ([0, 1, 2], "", "", "met"),
        ([3, 4, 5], "", "", "met"),
        ([10, 11, 12], "", "", "unknown"),
        ([1, 2, 3], "", "[100-199]", "unknown"),
        ([3, 4, 5], "", "[0-2]", "met"),
        ([10, 11, 12], "[10-9999999999]", "", "met"),
        ([0, 1, 2], "[10-19]", "", "node IDs 10, 11 and 12."),
        ([10, 11, 13], "[10, 11-12]", "", "node ID 12."),
        ([10, 12, 13], "[10-19]", "", "unknown"),
        ([18, 19, 20], "[20-10]", "", "met"),
        ([0, 1, 10], "[10]", "", "met"),
        ([0, 1, 2], "[10]", "", "node ID 10."),
        ([0, 1, 2], "10-12", "", "met"),
        ([0, 1, 2], "${IDS}", "", "met"),
        ([13, 14, 15], "[10-19]", "[10-19]", "unknown"),
        ([3, 4, 5], "[0-9]", "", "met"),
    ],
)
def test_hosts_of_node_pools(
    hosts: list[int], brokers: str, controllers: str, expected: str
) -> None:
    text = kafka(hosts) + pool("broker", brokers) + pool("controller", controllers)

    assert outcome(text) == expected


def test_added_broker_takes_the_lowest_free_id() -> None:
    assert outcome(kafka([0, 1, 2, 6]) + pool("broker", "", 4) + pool("controller", "")) == "met"


def test_status_outranks_the_annotation() -> None:
    brokers = pool("broker", "[10-19]") + "status: {nodeIds: [7, 8, 9]}\n"

    assert outcome(kafka([7, 8, 9]) + brokers + pool("controller", "")) == "met"


@pytest.mark.parametrize(("hosts", "expected"), [([0, 1, 2], "met"), ([1, 2, 3], "node ID 0.")])
def test_brokers_without_pools_count_from_zero(hosts: list[int], expected: str) -> None:
    storage = "storage: {type: ephemeral}"
    nodes = f"    replicas: 3\n    {storage}\n  zookeeper: {{replicas: 3, {storage}}}\n"

    assert outcome(kafka(hosts, "v1beta2") + nodes) == expected


def cluster(hosts: list[int], replicas: int, next_ids: str = "") -> str:
    return kafka(hosts) + pool("broker", next_ids, replicas) + pool("controller", "")


RUNNING = cluster([0, 1, 2], 3)
ANNOTATED = cluster([0, 1, 2], 3, "[10-19]")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("base", "head", "missing"),
    [
        (RUNNING, cluster([0, 1, 2, 3], 4), "node ID 6."),
        (RUNNING, cluster([0, 1, 2], 4), "node ID 6."),
        (RUNNING, cluster([0, 1, 2, 6], 4), ""),
        (
            RUNNING,
            cluster([0, 1, 2, 3], 3) + pool("broker", "", 1).replace("broker,", "b,"),
            "node ID 6.",
        ),
        (RUNNING, ANNOTATED, ""),
        (RUNNING, cluster([10, 11, 12], 3, "[10-19]"), "node IDs 0, 1 and 2."),
        (RUNNING, cluster([0, 1, 2, 10], 4, "[10-19]"), ""),
        (RUNNING, cluster([0, 1, 2, 6], 4, "[10-19]"), "node ID 10."),
        (RUNNING, cluster([0, 1, 2, 6], 4, "[3]"), ""),
        (ANNOTATED, cluster([0, 1, 2, 10], 4, "[10-19]"), ""),
        (ANNOTATED, cluster([0, 1, 2, 6], 4, "[10-19]"), "node ID 10."),
        (ANNOTATED, cluster([10, 11, 12, 13], 4, "[10-19]"), ""),
        (cluster([3, 4, 5], 3), cluster([3, 4, 5, 6], 4), ""),
        (cluster([0, 1, 2, 3], 3), cluster([0, 1, 2, 3], 4), "node ID 6."),
        (cluster([0, 1, 2, 10], 4, "[10]"), cluster([0, 1, 2, 10, 11], 5, "[11]"), ""),
        (
            cluster([10, 11, 12], 3, "[10-12]"),
            cluster([10, 11, 12, 13], 4, "[10-12]"),
            "node ID 3.",
        ),
        (cluster([7, 8, 9], 3), cluster([7, 8, 9, 10], 4), ""),
    ],
    ids=lambda value: "yaml" if "\n" in value else value,
)
def test_running_nodes_keep_their_ids(cli: Cli, base: str, head: str, missing: str) -> None:
    Path("kafka.yaml").write_text(base)
    commit()
    Path("kafka.yaml").write_text(head)

    result = cli("check", "--since", "HEAD")

    assert result.status == (1 if missing else 0)
    assert not missing or f"has no host for {missing}" in " ".join(result.stdout.split())
