"""Missing MSK storage autoscaling is reported only if alarms exist and none covers disk usage."""

from pathlib import Path

import pytest
from directories import Tree
from invocation import Cli, audit_files

CLUSTER = """\
resource "aws_msk_cluster" "orders" {
  cluster_name           = "orders"
  number_of_broker_nodes = 3
  broker_node_group_info {
    instance_type = "kafka.m7g.large"
  }
}
"""


def alarm(metric: str, cluster: str = "orders") -> str:
    return f"""\
resource "aws_cloudwatch_metric_alarm" "{metric}" {{
  namespace   = "AWS/Kafka"
  metric_name = "{metric}"
  dimensions  = {{ "Cluster Name" = "{cluster}" }}
}}
"""


OFFLINE = alarm("OfflinePartitionsCount")
UNRESOLVED = alarm("Other").replace('= "Other"', "= var.metric")


def is_reported() -> bool:
    report = audit_files()
    return any(item.rule.id == "msk-storage-autoscaling-missing" for item in report.findings)


@pytest.mark.parametrize(
    ("files", "expected"),
    [
        ({}, False),
        ({"alarms.tf": OFFLINE}, True),
        ({"alarms.tf": OFFLINE + alarm("KafkaDataLogsDiskUsed")}, False),
        ({"alarms.tf": OFFLINE + alarm("KafkaDataLogsDiskUsed", cluster="billing")}, True),
        ({"alarms.tf": OFFLINE + UNRESOLVED}, False),
        ({"alarms.tf": OFFLINE, ".kafkalint.yaml": "declared: {monitoring: Datadog}"}, False),
    ],
)
def test_default_finding(tree: Tree, files: dict[str, str], expected: bool) -> None:
    tree({"main.tf": CLUSTER, **files})
    assert is_reported() == expected


@pytest.mark.slow
@pytest.mark.parametrize(("family", "has_disks"), [("kafka", True), ("express", False)])
def test_proposed_alarms_watch_the_disks(
    cli: Cli, tree: Tree, family: str, has_disks: bool
) -> None:
    tree({"main.tf": CLUSTER.replace("kafka.m7g", f"{family}.m7g")})
    cli("fix", "--select", "monitoring", "--write")
    assert ("KafkaDataLogsDiskUsed" in Path("msk_orders_alarms.tf").read_text()) == has_disks
    assert not is_reported()
