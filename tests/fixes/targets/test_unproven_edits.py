"""`fix --new` prints manual steps instead of edits whose safety depends on unknown values."""

from pathlib import Path

import pytest
import yaml
from invocation import audit_files, run_cli

from kafkalint.engine.rules.problem_type import Severity

pytestmark = pytest.mark.usefixtures("tree")
MSK = """
variable "subnets" {}
variable "replicas" {}

resource "aws_msk_cluster" "orders" {
  cluster_name           = "orders"
  kafka_version          = "3.9.x"
  number_of_broker_nodes = length(var.subnets)
  broker_node_group_info {
    instance_type  = "kafka.m7g.large"
    client_subnets = var.subnets
  }
  # more
}
"""
THREE_ZONES = MSK.replace("var.subnets", '["subnet-a", "subnet-b", "subnet-c"]')
SIX_BROKERS = MSK.replace("length(var.subnets)", "6")
CONFIGURATION = """configuration_info {
    arn      = aws_msk_configuration.orders.arn
    revision = aws_msk_configuration.orders.latest_revision
  }
}

resource "aws_msk_configuration" "orders" {
  name              = "orders"
  server_properties = <<-EOT
    default.replication.factor=${var.replicas}
    offsets.topic.replication.factor=2
    min.insync.replicas=1
  EOT"""
STRIMZI = """
apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: orders}
spec:
  kafka:
    version: 3.9.0
    replicas: ${BROKERS}
    listeners: [{name: plain, port: 9092, type: internal, tls: false}]
    storage: {type: persistent-claim, size: 100Gi}
    config:
      default.replication.factor: ${REPLICAS}
      offsets.topic.replication.factor: 2
      transaction.state.log.replication.factor: 3
      min.insync.replicas: 1
  zookeeper:
    replicas: 3
    storage: {type: persistent-claim, size: 10Gi}
"""
BROKER = """
  kafka@:
    image: confluentinc/cp-server:7.9.0
    environment:
      KAFKA_BROKER_ID: @
      KAFKA_ZOOKEEPER_CONNECT: 10.0.1.10:2181,10.0.2.10:2181,10.0.3.10:2181
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka@:9092
      KAFKA_DEFAULT_REPLICATION_FACTOR: ${REPLICAS}
      KAFKA_METRIC_REPORTERS: io.confluent.metrics.reporter.ConfluentMetricsReporter
"""
COMPOSE = "services:" + "".join(BROKER.replace("@", number) for number in "123")
SMALL_VALUES = {
    "var.subnets": '["subnet-a", "subnet-b"]',
    "${var.replicas}": "2",
    "${BROKERS}": "2",
    "${REPLICAS}": "2",
}
BITNAMI = {
    "helmfile.yaml": (
        "releases: [{name: orders, chart: bitnami/kafka, version: 19.1.5, values: [values.yaml]}]"
    )
}


def unwrapped_output(files: dict[str, str], command: str) -> str:
    """Run a kafkalint command on the files, and return its stdout and stderr on one line."""
    result = run_cli(*command.split(), files=files)
    assert result.status in (0, 1)
    return " ".join((result.stdout + result.stderr).split())


def serious_problems_with_small_values(name: str, text: str) -> set[str]:
    for reference, value in SMALL_VALUES.items():
        text = text.replace(reference, value)
    findings = audit_files({name: text}).findings
    return {finding.name for finding in findings if finding.severity >= Severity.HIGH}


DEPLOYMENTS = {
    "default-size.tf": MSK,
    "configured-size.tf": MSK.replace("# more", CONFIGURATION.replace("${var.replicas}", "2")),
    "zones.tf": SIX_BROKERS.replace("# more", CONFIGURATION.replace("${var.replicas}", "3")),
    "replicas.tf": THREE_ZONES.replace("# more", CONFIGURATION),
    "size.yaml": STRIMZI.replace("${REPLICAS}", "2"),
    "replicas.yaml": STRIMZI.replace("${BROKERS}", "3"),
    "compose.yaml": COMPOSE,
}


@pytest.mark.slow
@pytest.mark.parametrize("name", DEPLOYMENTS)
def test_edits_suit_small_values_of_unknown_inputs(name: str) -> None:
    before = serious_problems_with_small_values(name, DEPLOYMENTS[name])

    unwrapped_output({name: DEPLOYMENTS[name]}, "fix --new --write --select replication,min-isr")

    assert serious_problems_with_small_values(name, Path(name).read_text()) <= before


def test_known_replication_factor_is_raised_beside_an_unknown_one() -> None:
    unwrapped_output(
        {"kafka.yaml": DEPLOYMENTS["replicas.yaml"]}, "fix --new --write --select min-isr"
    )

    assert "offsets.topic.replication.factor: 3" in Path("kafka.yaml").read_text()


def test_replication_for_unknown_zones_is_a_step() -> None:
    output = unwrapped_output({"main.tf": MSK}, "fix --new --select replication")

    assert "if it has brokers in three zones" in output


@pytest.mark.parametrize("argument", ["count", "for_each"])
def test_unknown_instances_get_no_alarms(argument: str) -> None:
    files = {"main.tf": THREE_ZONES.replace("# more", f"{argument} = var.replicas")}

    output = unwrapped_output(files, "fix --new --select monitoring")

    assert "the instances of aws_msk_cluster.orders are unknown" in output
    assert "aws_cloudwatch_metric_alarm" not in output


@pytest.mark.parametrize(("encryption", "is_edited"), [("TLS", True), ("PLAINTEXT", False)])
def test_optional_encryption_blocks_authentication_only_if_it_may_be_off(
    encryption: str, is_edited: bool
) -> None:
    block = f"""dynamic "encryption_info" {{
      for_each = var.subnets
      content {{
        encryption_in_transit {{ client_broker = "{encryption}" }}
      }}
    }}"""
    files = {"main.tf": THREE_ZONES.replace("# more", block)}

    unwrapped_output(files, "fix --new --write --select authentication")

    assert ("iam = true" in Path("main.tf").read_text()) is is_edited


def test_plaintext_port_is_closed_by_its_own_argument() -> None:
    blocks = """client_authentication {
      unauthenticated = false
      sasl { iam = true }
    }
    encryption_info {
      encryption_in_transit {
        client_broker = "TLS_PLAINTEXT"
      }
    }"""
    files = {"main.tf": THREE_ZONES.replace("# more", blocks)}

    output = unwrapped_output(files, "check --select authentication")

    assert 'then set `client_broker = "TLS"`' in output


@pytest.mark.slow
def test_compose_file_for_each_host() -> None:
    service = BROKER.replace("kafka@:9092", "10.0.@.10:9092").replace("kafka@", "kafka")
    files = {f"dev/{n}/compose.yaml": "services:" + service.replace("@", n) for n in "123"}

    selection = "--select tls,storage,monitoring"
    output = unwrapped_output(files, f"fix --new --write --env development {selection}")

    edited = yaml.safe_load(Path("dev/2/compose.yaml").read_text())
    assert list(edited["volumes"]) == ["kafka-data"]
    assert "./tls/kafka-2:/etc/kafka/tls:ro" in edited["services"]["kafka"]["volumes"]
    assert "a copy of tls/kafka-2 from dev/1" in output
    assert "separate Compose projects" in output
    assert "confluent.metrics.reporter.security.protocol" in output
    assert output.endswith(f"kafkalint check --env production {selection}")


def test_step_that_leaves_a_new_serious_finding_is_withheld() -> None:
    files = {**BITNAMI, "values.yaml": "metrics: {jmx: {enabled: true}}"}

    output = unwrapped_output(files, "fix --new --write --select monitoring")

    assert "the edit would cause alert-missing-consumer-lag" in output
    assert "An exporter that publishes consumer lag" in output
    assert not Path("kafka-alerts.yml").exists()


def test_each_role_of_a_chart_gets_its_own_value_for_storage() -> None:
    values = "persistence: {enabled: false}\nzookeeper: {persistence: {enabled: false}}"

    output = unwrapped_output(
        {**BITNAMI, "values.yaml": values}, "check --select data-not-persistent"
    )

    assert "set `persistence.enabled: true`" in output
    assert "set `zookeeper.persistence.enabled: true`" in output
