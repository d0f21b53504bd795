"""kafkalint edits a shared Terraform file only if every environment that uses it needs the edit."""

from directories import Tree
from reports_with_edits import audit_with_edits

from kafkalint.audit import Options

ROOT_MODULE = """\
variable "brokers" {}

resource "aws_msk_configuration" "orders" {
  server_properties = <<-EOT
    default.replication.factor=4
  EOT
}

resource "aws_msk_cluster" "orders" {
  kafka_version          = "3.9.x"
  number_of_broker_nodes = var.brokers
  configuration_info {
    arn      = aws_msk_configuration.orders.arn
    revision = aws_msk_configuration.orders.latest_revision
  }
}
"""


def edited_files() -> set[str]:
    findings = audit_with_edits(["."], Options(select=("rf-exceeds-brokers",))).findings
    assert findings
    return {edit.path for finding in findings for edit in finding.solution.edits}


def test_shared_module_is_edited_only_if_all_units_have_the_problem(
    tree: Tree,
) -> None:
    tree({"main.tf": ROOT_MODULE, "dev.tfvars": "brokers = 3\n", "prod.tfvars": "brokers = 6\n"})
    assert edited_files() == set()

    tree({"prod.tfvars": "brokers = 3\n"})
    assert edited_files() == {"main.tf"}
