"""An edit is applied only if it resolves the finding that it was proposed for."""

from pathlib import Path
from textwrap import indent

import pytest
import yaml
from directories import Tree
from invocation import Cli, audit_files, run_cli

pytestmark = pytest.mark.usefixtures("tree")


BROKER = "broker.id=1\nzookeeper.connect=zk1:2181,zk2:2181,zk3:2181\nlog.dirs=/srv/kafka\n"
KEY = "unclean.leader.election.enable"
VARIABLE = "KAFKA_UNCLEAN_LEADER_ELECTION_ENABLE"
UNCLEAN = "unclean-leader-election-enabled"
SINGLE_REPLICA = "replication-factor-below-two"
UNPROTECTED = "no-deletion-protection"
SERVICE = """\
services:
  kafka:
    image: confluentinc/cp-kafka:7.9.1
    volumes: ["/srv/kafka:/var/lib/kafka/data"]
    environment:
"""
COMPOSE = f"""{SERVICE}\
      KAFKA_ZOOKEEPER_CONNECT: zk.example.net:2181
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
"""
STRIMZI = """\
apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: ledger}
spec:
  zookeeper: {replicas: 3, storage: {type: persistent-claim, size: 10Gi}}
  entityOperator: {topicOperator: {}}
  kafka:
    replicas: 3
    storage: {type: persistent-claim, size: 100Gi}
    listeners: [{name: tls, port: 9093, type: internal, tls: true}]
    config:
      offsets.topic.replication.factor: 3
"""
TOPIC = """\
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaTopic
metadata:
  name: invoices
  labels: {strimzi.io/cluster: ledger}
spec:
  partitions: 6
  replicas: 1
"""
DUPLICATES = {
    "server.properties": f"{KEY}=FIRST\n{BROKER}{KEY}=true\n",
    "compose.yaml": f'{COMPOSE}      {VARIABLE}: "FIRST"\n      {VARIABLE}: "true"\n',
    "docker-compose.yaml": f"""{SERVICE}\
      - {VARIABLE}=FIRST
      - KAFKA_ZOOKEEPER_CONNECT=zk.example.net:2181
      - KAFKA_ADVERTISED_LISTENERS=PLAINTEXT://kafka:9092
      - {VARIABLE}=true
""",
    "kafka.yaml": f"{STRIMZI}      {KEY}: FIRST\n      {KEY}: true\n",
    "statefulset.yaml": f"""\
apiVersion: apps/v1
kind: StatefulSet
metadata: {{name: kafka}}
spec:
  template:
    spec:
      containers:
        - name: kafka
          image: confluentinc/cp-kafka:7.9.1
          env:
            - name: {VARIABLE}
              value: "FIRST"
            - name: KAFKA_ZOOKEEPER_CONNECT
              value: zk.example.net:2181
            - name: KAFKA_ADVERTISED_LISTENERS
              value: PLAINTEXT://kafka:9092
            - name: {VARIABLE}
              value: "true"
""",
}
RELEASE = """\
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: ledger}
spec:
  chart:
    spec:
      chart: kafka
      version: 31.5.0
      sourceRef: {kind: HelmRepository, name: bitnami}
  values:
    controller:
      replicaCount: 3
    provisioning:
      enabled: true
"""
SECURITY_GROUP = 'resource "aws_security_group" "brokers" {\n  name = "ledger"\n}\n\n'


def fix_file(name: str, text: str, *options: str) -> str:
    """Write the file, run `fix --write`, and return the file's new text."""
    run_cli("fix", "--write", "--env", "production", *options, files={name: text})
    return Path(name).read_text()


def messages(*rules: str) -> list[str]:
    report = audit_files(select=rules)
    assert report.clusters
    return [finding.message for finding in report.active]


@pytest.mark.slow
def test_edit_that_leaves_its_finding_is_not_made(cli: Cli) -> None:
    rule = {
        "id": "few-io-threads",
        "title": "Too few I/O threads",
        "severity": {"production": "high", "test": "high", "development": "high"},
        "for": "broker",
        "require": 'broker["num.io.threads"] >= 16',
        "message": "{broker.name} has too few I/O threads.",
        "why": "Requests wait in the queue while all threads are busy with the disks.",
        "references": ["https://kafka.apache.org/documentation/"],
        "examples": [{kind: "server.properties", "text": BROKER} for kind in ("good", "bad")],
        "fix": {"summary": "Add threads", "set": {"num.io.threads": 12}},
    }
    files = {"rules/few-io-threads.yaml": yaml.safe_dump(rule), "server.properties": BROKER}
    options = "--unsafe", "--rules", "rules", "--select", "few-io-threads"

    result = cli("fix", "--write", "--env", "production", *options, files=files)

    assert Path("server.properties").read_text() == BROKER
    assert "The edit would not resolve this finding" in result.stderr


@pytest.mark.slow
@pytest.mark.parametrize("first", ["true", "false"])
@pytest.mark.parametrize("name", DUPLICATES)
def test_duplicated_key_is_fixed_without_a_conflict(name: str, first: str) -> None:
    original = DUPLICATES[name].replace("FIRST", first)

    assert fix_file(name, original, "--unsafe", "--select", UNCLEAN) != original
    assert messages(UNCLEAN, "setting-outranked") == []


@pytest.mark.slow
@pytest.mark.parametrize("mode", ["--unsafe", "--new"])
@pytest.mark.parametrize(
    "provisioning",
    [
        "topics:\n  - name: invoices\n",
        "topics: [{name: invoices, partitions: 6}]\n",
        "topics:\n  - name: invoices\n    replicationFactor: 1\n",
        "topics:\n  - name: invoices\n    config:\n      flush.ms: 1000\n",
        "topics:\n  - name: invoices\n    config: {}\n  - name: refunds\n    config:\n",
        "replicationFactor: 1\ntopics:\n  - name: invoices\n  - name: refunds\n",
    ],
)
def test_topics_that_a_chart_provisions_get_replicas(provisioning: str, mode: str) -> None:
    text = fix_file("release.yaml", RELEASE + indent(provisioning, " " * 6), mode)

    assert "replicationFactor: 3" in text
    assert messages(SINGLE_REPLICA) == []


def test_topic_resource_without_config_gets_replicas() -> None:
    fix_file("kafka.yaml", f"{STRIMZI}---\n{TOPIC}", "--new", "--select", SINGLE_REPLICA)

    assert messages(SINGLE_REPLICA) == []


@pytest.mark.slow
def test_topic_template_without_config_gets_replicas_from_its_values(tree: Tree) -> None:
    chart = {
        "Chart.yaml": "apiVersion: v2\nname: ledger\nversion: 1.0.0\n",
        "templates/kafka.yaml": STRIMZI,
        "templates/topic.yaml": TOPIC.replace(": 1", ": {{ .Values.replicas }}"),
    }
    tree(chart)

    assert fix_file("values.yaml", "replicas: 1\n", "--new") == "replicas: 3\n"


def test_module_call_does_not_protect_the_resource_above_it() -> None:
    call = """\
module "ledger" {
  source                 = "terraform-aws-modules/msk-kafka-cluster/aws"
  version                = "3.1.0"
  name                   = "ledger"
  kafka_version          = "3.9.x"
  number_of_broker_nodes = 3
  configuration_server_properties = {
    "unclean.leader.election.enable" = true
  }
}
"""
    text = fix_file("main.tf", SECURITY_GROUP + call, "--select", f"{UNPROTECTED},{UNCLEAN}")

    assert "prevent_destroy" not in text
    assert messages(UNCLEAN) == []


@pytest.mark.parametrize(
    ("name", "other", "cluster"),
    [
        (
            "main.tf",
            SECURITY_GROUP,
            """\
  resource "aws_msk_cluster" "ledger" {
    cluster_name           = aws_security_group.brokers.name
    number_of_broker_nodes = 3
    lifecycle { ignore_changes = [tags] }
  }
""",
        ),
        (
            "stack.yaml",
            "Resources:\n  Key:\n    Type: AWS::KMS::Key\n    Properties:\n      Enabled: true\n",
            """\
  Ledger:
    Type: AWS::MSK::Cluster
    Properties: {ClusterName: ledger, NumberOfBrokerNodes: 3}
""",
        ),
        (
            "Pulumi.yaml",
            "name: ledger\nruntime: yaml\nresources:\n  key:\n    type: aws:kms:Key\n",
            """\
  ledger:
    type: aws:msk:Cluster
    properties:
      numberOfBrokerNodes: 3
    options:
      ignoreChanges: [tags]
""",
        ),
    ],
    ids=["terraform", "cloudformation", "pulumi"],
)
def test_protection_is_added_to_the_cluster(name: str, other: str, cluster: str) -> None:
    text = fix_file(name, other + cluster, "--select", UNPROTECTED)

    assert text.startswith(other)
    assert text != other + cluster
    assert messages(UNPROTECTED) == []


def test_binding_a_console_to_loopback_warns_about_its_remote_users(tree: Tree, cli: Cli) -> None:
    console = """\
  console:
    image: kafbat/kafka-ui:v1.3.0
    ports: ["8080:8080"]
    environment: {KAFKA_CLUSTERS_0_BOOTSTRAPSERVERS: "kafka:9092"}
"""
    tree({"compose.yaml": COMPOSE + console})

    result = cli("fix", "--write", "--env=production", "--unsafe", "--select=control-port-exposed")

    assert "127.0.0.1:8080:8080" in Path("compose.yaml").read_text()
    assert "Port 8080 of console is no longer reachable" in result.stderr


@pytest.mark.parametrize("instances", ["[0]", "[*]", ".*"])
def test_new_cluster_keeps_its_bootstrap_output_working(instances: str) -> None:
    original = f"""\
resource "aws_msk_cluster" "ledger" {{
  count                  = 1
  cluster_name           = "ledger"
  kafka_version          = "3.9.x"
  number_of_broker_nodes = 3
}}

output "servers" {{
  value = aws_msk_cluster.ledger{instances}.bootstrap_brokers_tls
}}
"""
    text = fix_file("main.tf", original, "--new", "--select", "authentication")

    assert f"ledger{instances}.bootstrap_brokers_sasl_iam\n" in text
