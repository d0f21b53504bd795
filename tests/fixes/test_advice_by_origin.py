"""Advice refers to the input that sets a value, such as a module argument or a Helm value."""

import pytest
from invocation import audit_files

from kafkalint.core.package_data import json_table, read_data
from kafkalint.engine.findings import Finding
from kafkalint.reporters._entries import entries

pytestmark = pytest.mark.usefixtures("tree")

MODULE_CALL = """\
module "events" {
  source                              = "terraform-aws-modules/msk-kafka-cluster/aws"
  name                                = "events"
  kafka_version                       = "3.9.x"
  number_of_broker_nodes              = 4
  broker_node_client_subnets          = ["subnet-1", "subnet-2"]
  broker_node_instance_type           = "kafka.m5.large"
  encryption_in_transit_client_broker = "TLS_PLAINTEXT"
  enable_storage_autoscaling          = false
}
"""
TWO_BROKERS = """\
variable "replicas" { default = 2 }
resource "aws_msk_configuration" "events" {
  server_properties = <<-END
    default.replication.factor=${var.replicas}
    min.insync.replicas=2
  END
}
resource "aws_msk_cluster" "events" {
  kafka_version          = "3.9.x"
  number_of_broker_nodes = 2
  configuration_info {
    arn      = aws_msk_configuration.events.arn
    revision = aws_msk_configuration.events.latest_revision
  }
}
"""
OVERRIDES = """\
services:
  kafka:
    image: apache/kafka:3.9.1
    command: >-
      /opt/kafka/bin/kafka-server-start.sh /opt/kafka/config/server.properties
      --override zookeeper.connect=zk.example.com:2181 --override log.dir=/var/lib/kafka/data/logs
    volumes: ["data:/var/lib/kafka/data"]
volumes: {data: {}}
"""
STATEFUL_SET = """\
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: kafka}
spec:
  template:
    spec:
      containers:
        - name: kafka
          image: apache/kafka:3.9.1
          env:
            - name: KAFKA_LOG_RETENTION_MS
              value: {{ .Values.retention | quote }}
"""
CHART = "apiVersion: v2\nname: events\nversion: 1.0.0\n"


def findings_of(rule: str, files: dict[str, str], environment: str = "production") -> list[Finding]:
    return list(audit_files(files, environment=environment, select=(rule,)).findings)


@pytest.mark.parametrize(
    ("rule", "expected"),
    [
        ("broker-logs-not-retained", "cloudwatch_logs_enabled = true"),
        ("client-listener-plaintext", 'encryption_in_transit_client_broker = "TLS"'),
        ("min-isr-too-low", '`"min.insync.replicas" = "2"` in `configuration_server_properties`'),
        ("msk-storage-autoscaling-missing", "scaling_max_capacity = "),
        ("no-deletion-protection", "credentials"),
    ],
)
def test_module_call_gets_inputs_instead_of_blocks(rule: str, expected: str) -> None:
    finding = findings_of(rule, {"main.tf": MODULE_CALL})[0]

    assert expected in finding.short_fix
    advice = " ".join([finding.fix, *map(str, finding.solution.manual)])
    for block in ("lifecycle", "logging_info", "encryption_info", "aws_msk_cluster"):
        assert block not in advice


def test_module_with_an_external_configuration_is_not_advised_its_own() -> None:
    configuration = 'resource "aws_msk_configuration" "own" { server_properties = "" }\n'
    inputs = (
        "  create_configuration = false\n  configuration_arn = aws_msk_configuration.own.arn\n}"
    )

    finding = findings_of(
        "min-isr-too-low", {"main.tf": configuration + MODULE_CALL.replace("}", inputs)}
    )[0]

    assert str(finding.assignment) == "`min.insync.replicas=2`"


def test_fix_for_one_broker_is_not_presented_as_the_fix_for_all() -> None:
    broker = """\
  kafka{id}:
    image: confluentinc/cp-kafka:7.9.1
    environment: {{KAFKA_BROKER_ID: {id}, KAFKA_ZOOKEEPER_CONNECT: "zk.example.com:2181"}}
"""
    compose = "services:\n" + broker.format(id=1) + broker.format(id=2)

    [entry] = entries(findings_of("data-not-persistent", {"compose.yml": compose}))

    assert entry.short_fixes == [f"{entry.lead.short_fix} See `--full` for the others."]


def test_advised_module_inputs_exist() -> None:
    for model, inputs in json_table("modules", "inputs.json").items():
        source = read_data("schemas", "data", "modules", model).decode()
        for path in (inputs["settings"], *inputs["arguments"].values()):
            assert f'variable "{path.partition(".")[0]}"' in source


def test_interpolated_setting_names_its_variable() -> None:
    finding = findings_of("replication-factor-below-three", {"main.tf": TWO_BROKERS})[0]

    assert str(finding.assignment) == "`default = 3` in variable `replicas` (main.tf:1)"


@pytest.mark.parametrize(("environment", "is_advised"), [("production", False), ("test", True)])
def test_min_isr_of_one_is_advised_only_outside_production(
    environment: str, is_advised: bool
) -> None:
    finding = findings_of("min-isr-blocks-writes", {"main.tf": TWO_BROKERS}, environment)[0]

    advice = " ".join([finding.fix, finding.short_fix, *map(str, finding.solution.manual)])
    assert ("min.insync.replicas=1" in advice) is is_advised


@pytest.mark.parametrize("rule", ["log-dirs-in-tmp", "volume-misses-log-dir"])
def test_outranked_override_of_log_dir_is_replaced(rule: str) -> None:
    [finding] = findings_of(rule, {"compose.yml": OVERRIDES})

    assert str(finding.assignment) == "`--override log.dirs=/var/lib/kafka/data/logs`"
    assert "Kafka prefers `log.dirs` to `log.dir`." in finding.short_fix
    assert not findings_of(rule, {"compose.yml": OVERRIDES.replace("log.dir=", "log.dirs=")})


def test_number_that_helm_prints_with_an_exponent_is_quoted() -> None:
    chart = {"Chart.yaml": CHART, "templates/kafka.yaml": STATEFUL_SET}

    [finding] = findings_of("invalid-value", {**chart, "values.yaml": "retention: 86400000\n"})

    assert finding.short_fix.startswith('Set `retention: "86400000"` (the quotes keep the number')
    assert not findings_of("invalid-value", {"values.yaml": 'retention: "86400000"\n'})


def test_provisioned_topics_get_their_own_fix_beside_the_broker_default() -> None:
    dependency = 'dependencies: [{name: kafka, version: 30.1.8, repository: "@bitnami"}]\n'
    values = "kafka:\n  provisioning:\n    enabled: true\n    topics: [{name: orders}]\n"
    files = {"Chart.yaml": CHART + dependency, "values.yaml": values}

    [entry] = entries(findings_of("replication-factor-below-two", files))

    for_defaults, for_topics = entry.short_fixes
    assert for_defaults.startswith("Set `default.replication.factor=3`")
    assert for_topics == (
        "Reassign the topic's partitions, then set `provisioning.replicationFactor: 3`. "
        "Put these values under `kafka`."
    )


def test_sentence_names_the_variables_of_a_container() -> None:
    compose = (
        "services:\n  kafka:\n    image: apache/kafka:3.9.1\n"
        "    environment: {KAFKA_NUM_PARTITION: 6}\n"
    )

    [finding] = findings_of("unknown-key", {"compose.yml": compose})

    assert finding.short_fix == "Replace `KAFKA_NUM_PARTITION` with `KAFKA_NUM_PARTITIONS`."


def test_change_to_connect_restarts_no_broker() -> None:
    resources = """\
apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: events}
spec:
  kafka: {replicas: 3, listeners: [{name: tls, port: 9093, type: internal, tls: true}]}
  zookeeper: {replicas: 3}
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaConnect
metadata: {name: sinks}
spec:
  bootstrapServers: events-kafka-bootstrap:9093
  config: {offset.storage.replication.factor: 1}
"""

    [finding] = findings_of("auxiliary-topic-rf-low", {"kafka.yaml": resources})

    assert "takes effect after a restart" in finding.fix
    assert "restarts the brokers" not in finding.fix
