"""An empty default stands for a value that whoever deploys must supply."""

import pytest

MODULE = """\
variable "name" { default = "" }
variable "type" { default = "" }
resource "aws_msk_configuration" "this" {
  name              = "${var.name}-settings"
  server_properties = "num.partitions=3"
}
resource "aws_msk_cluster" "this" {
  cluster_name           = var.name
  number_of_broker_nodes = 3
  broker_node_group_info { instance_type = var.type }
  configuration_info {
    arn      = aws_msk_configuration.this.arn
    revision = aws_msk_configuration.this.latest_revision
  }
}
resource "kafka_topic" "this" {
  name               = var.name
  partitions         = 3
  replication_factor = 3
}
"""
TEMPLATE = """\
Parameters:
  Name: {Type: String, Default: ""}
Resources:
  Orders:
    Type: AWS::MSK::Cluster
    Properties: {ClusterName: !Ref Name, NumberOfBrokerNodes: 3}
"""
NAMED = MODULE.replace("cluster_name           = var.name", 'cluster_name = "orders"')


@pytest.mark.parametrize(
    "files", [{"main.tf": MODULE}, {"main.tf": NAMED}, {"stack.yaml": TEMPLATE}]
)
def test_nothing_is_refused_for_an_empty_default(audit, files):
    report = audit(files)
    assert report.clusters
    assert [finding.rule.id for finding in report.findings if finding.impact == "broken"] == []


@pytest.mark.parametrize(
    "files",
    [
        {"main.tf": NAMED.replace('"orders"', '""')},
        {"main.tf": NAMED.replace('"orders"', '"-orders"')},
        {"main.tf": NAMED, "terraform.tfvars": 'name = ""\n'},
        {"main.tf": MODULE, "terraform.tfvars": 'name = ""\n'},
        {"stack.yaml": TEMPLATE.replace('""', "order_bus")},
    ],
)
def test_name_that_is_meant_to_be_used_is_checked(audit, files):
    assert "msk-cluster-name-invalid" in {finding.rule.id for finding in audit(files).findings}
