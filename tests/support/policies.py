"""A cluster that meets `tls`, its variants, and checks under a policy outside the repository."""

from collections.abc import Mapping
from pathlib import Path

from directories import commit, git, write
from invocation import CommandResult, run_cli

CONFIGURATION = ".kafkalint.yaml"
POLICY = "../policy.yaml"
RULE = "sasl-over-plaintext"

ENCRYPTED = """\
apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: orders}
spec:
  kafka:
    replicas: 3
    listeners:
      - {name: main, port: 9093, type: internal, tls: true, authentication: {type: scram-sha-512}}
    storage: {type: persistent-claim, size: 100Gi}
  zookeeper: {replicas: 3, storage: {type: persistent-claim, size: 10Gi}}
"""
PLAINTEXT = ENCRYPTED.replace("tls: true", "tls: false")
UNKNOWN_TLS = """\
variable "encryption" {}
resource "aws_msk_cluster" "orders" {
  cluster_name           = "orders"
  kafka_version          = "3.9.x"
  number_of_broker_nodes = 3
  encryption_info {
    encryption_in_transit {
      client_broker = var.encryption
    }
  }
}
"""


def commit_base(policy: str, files: Mapping[str, str]) -> None:
    """Write the policy above the working directory, and commit the files as the branch `base`."""
    write(Path(), {POLICY: policy, **files})
    commit()
    git("branch", "-f", "base")


def check(*arguments: str) -> CommandResult:
    """Check the working directory under the policy, and report in JSON."""
    return run_cli("check", "--policy", POLICY, "--format=json", *arguments)


def check_change(files: Mapping[str, str], *arguments: str) -> CommandResult:
    """Commit the files, and check them under the policy as the Action checks a pull request."""
    write(Path(), files)
    commit()
    comparison = ("--since=base", "--suppressions-from=base", "--format=markdown")
    return run_cli("check", "--policy", POLICY, *comparison, *arguments)


def active_rules(result: CommandResult) -> set[str]:
    """Return the rules with a finding that is neither suppressed nor known."""
    findings = result.json["findings"]
    return {each["rule"] for each in findings if each["new"] and not each["suppressed"]}


def notices(result: CommandResult) -> str:
    """Return the messages of all notices in a JSON report."""
    return "\n".join(notice["message"] for notice in result.json["notices"])
