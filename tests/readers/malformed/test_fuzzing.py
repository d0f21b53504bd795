"""Randomly mutated deployments never crash an audit or a reporter."""

from itertools import islice
from pathlib import Path

import pytest
from fuzzer import Deployment, audit_deployment, deployments, inputs

pytestmark = pytest.mark.conformance

SEED = 7
CHANGES = 25

OVERLAYS = {
    ".env": "KAFKA_VERSION=7.9.1\nREPLICAS=3\nMIN_ISR=2\nHOST=kafka.orders.example\n",
    "compose.yml": """\
x-kafka: &kafka
  image: confluentinc/cp-kafka:${KAFKA_VERSION}
  env_file: kafka.env
  volumes: ["./server.properties:/etc/kafka/server.properties:ro", "data:/var/lib/kafka/data"]
services:
  kafka1:
    <<: *kafka
    ports: ["9092:9092"]
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka1:19092,EXTERNAL://${HOST}:9092
  kafka2:
    <<: *kafka
    environment:
      KAFKA_NODE_ID: 2
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka2:19092
  init:
    image: confluentinc/cp-kafka:${KAFKA_VERSION}
    command: >
      kafka-topics --bootstrap-server kafka1:19092 --create --topic orders
      --partitions 12 --replication-factor ${REPLICAS} --config min.insync.replicas=${MIN_ISR}
volumes: {data: {}}
""",
    "compose.override.yml": """\
services:
  kafka1:
    mem_limit: 4g
    stop_grace_period: 30s
    environment: {KAFKA_HEAP_OPTS: -Xmx3g}
  kafka2:
    deploy: {replicas: 1}
""",
    "kafka.env": """\
KAFKA_PROCESS_ROLES=broker,controller
KAFKA_CONTROLLER_QUORUM_VOTERS=1@kafka1:9093,2@kafka2:9093
KAFKA_CONTROLLER_LISTENER_NAMES=CONTROLLER
KAFKA_LISTENERS=PLAINTEXT://:19092,EXTERNAL://:9092,CONTROLLER://:9093
KAFKA_LISTENER_SECURITY_PROTOCOL_MAP=PLAINTEXT:PLAINTEXT,EXTERNAL:SASL_SSL,CONTROLLER:PLAINTEXT
KAFKA_DEFAULT_REPLICATION_FACTOR=2
""",
    "server.properties": "log.retention.hours=168\nlog.segment.bytes=1073741824\n",
}
MODULES = {
    "prod.auto.tfvars": "brokers = 3\nreplicas = 3\n",
    "main.tf": """\
variable "brokers" { type = number }
variable "replicas" { default = 2 }
module "kafka" {
  source  = "./kafka"
  brokers = var.brokers
}
resource "kafka_topic" "orders" {
  name               = "orders"
  partitions         = 12
  replication_factor = var.replicas
  config = {
    "min.insync.replicas" = "2"
    "retention.ms"        = 7 * 24 * 3600 * 1000
  }
}
""",
    "kafka/main.tf": """\
variable "brokers" {}
resource "aws_msk_cluster" "this" {
  cluster_name           = "orders"
  kafka_version          = "3.9.x"
  number_of_broker_nodes = var.brokers
  broker_node_group_info {
    instance_type  = "kafka.m7g.large"
    client_subnets = ["subnet-0a", "subnet-0b", "subnet-0c"]
    storage_info {
      ebs_storage_info { volume_size = 100 }
    }
  }
  configuration_info {
    arn      = aws_msk_configuration.this.arn
    revision = aws_msk_configuration.this.latest_revision
  }
}
resource "aws_msk_configuration" "this" {
  name              = "orders"
  server_properties = file("${path.module}/server.properties")
}
""",
    "kafka/server.properties": "min.insync.replicas=2\ndefault.replication.factor=3\n",
}
ROOT = Path(__file__).parents[3]


@pytest.mark.parametrize(
    "given",
    [
        pytest.param([OVERLAYS], id="compose-files-together"),
        pytest.param([MODULES], id="terraform-modules"),
        pytest.param(deployments(ROOT / "examples"), id="examples"),
        pytest.param(deployments(ROOT / "tests/readers/cloud/deployments"), id="clouds"),
    ],
)
def test_changed_lines_never_crash(given: list[Deployment]) -> None:
    for number, changed in enumerate(islice(inputs(given, SEED), CHANGES)):
        assert audit_deployment(changed).crashes == [], f"number {number} of seed {SEED}"


HUGE = "9" * 5000
"""A number with more digits than `int()` accepts."""


NUMBERED = [
    "services: {kafka: {image: 'apache/kafka:NUMBER.0', mem_limit: NUMBER}}",
    "services: {kafka: {image: 'apache/kafka', environment: {KAFKA_NODE_ID: NUMBER}}}",
    "services: {kafka: {image: 'apache/kafka', environment: {KAFKA_LISTENERS: 'A://:NUMBER'}}}",
    "services: {kafka: {image: 'apache/kafka', environment: {KAFKA_OPTS: '-XmxNUMBERg'}}}",
    "services: {zoo: {image: 'zookeeper', environment: {ZOO_AUTOPURGE_PURGEINTERVAL: NUMBER}}}",
    "services: {kafka: {image: 'wurstmeister/kafka', environment: "
    "{KAFKA_ZOOKEEPER_CONNECT: 'zoo:2181', KAFKA_CREATE_TOPICS: 'orders:NUMBER:NUMBER'}}}",
    "services: {zoo: {image: 'zookeeper:3.8'}, kafka: {image: 'wurstmeister/kafka:2.13-2.8.1', "
    "environment: {KAFKA_ZOOKEEPER_CONNECT: 'zoo:NUMBER', KAFKA_LOG_CLEANUP_INTERVAL_MINS: "
    "'NUMBER'}}, connect: {image: 'confluentinc/cp-kafka-connect:7.6.1', environment: "
    "{CONNECT_BOOTSTRAP_SERVERS: 'kafka:NUMBER', CONNECT_REST_PORT: 'NUMBER'}}}",
]


@pytest.mark.parametrize("number", [HUGE, "²", "--5", "1e999", "1.0e999", "0x" + "f" * 5000])
def test_extreme_numbers_never_crash(number: str) -> None:
    texts = [text.replace("NUMBER", number) for text in NUMBERED]
    files = {f"{at}/compose.yml": text for at, text in enumerate(texts)}

    assert audit_deployment(files).crashes == []


@pytest.mark.parametrize("given", [OVERLAYS, MODULES])
def test_unchanged_deployments_have_findings(given: Deployment) -> None:
    assert audit_deployment(given).findings
