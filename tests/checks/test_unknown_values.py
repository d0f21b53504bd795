"""An unresolved value must not cause a finding or meet a requirement, where a literal would."""

import pytest
from invocation import audit_files

pytestmark = pytest.mark.usefixtures("tree")

STRIMZI = """\
apiVersion: kafka.strimzi.io/v1
kind: Kafka
metadata: {name: logs}
spec:
  entityOperator: {topicOperator: {}}
  kafka:
    version: 4.1.0
    config: {default.replication.factor: 3, min.insync.replicas: 2}
    rack: {topologyKey: topology.kubernetes.io/zone}
    listeners:
      - {name: plain, port: 9092, type: internal, tls: false}
    template:
      pod:
        topologySpreadConstraints:
          - topologyKey: topology.kubernetes.io/zone
            maxSkew: 1
            whenUnsatisfiable: DoNotSchedule
            labelSelector: {matchLabels: {strimzi.io/name: logs-kafka}}
            matchLabelKeys: [strimzi.io/broker-role]
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata: {name: voters, labels: {strimzi.io/cluster: logs}}
spec: {replicas: 3, roles: [controller], storage: {type: persistent-claim, size: 9Gi}}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata: {name: data, labels: {strimzi.io/cluster: logs}}
spec: {roles: [broker], replicas: 3, storage: {type: persistent-claim, size: 900Gi}}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata: {name: audit, labels: {strimzi.io/cluster: logs}}
spec: {partitions: 1, replicas: 3, config: {}}
"""
POD = """\
apiVersion: v1
kind: Service
metadata: {name: peers}
spec: {clusterIP: None, selector: {app: kafka}}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: scripts}
data: {setup.sh: exec /etc/confluent/docker/run}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: kafka}
spec:
  serviceName: peers
  template:
    metadata: {labels: {app: kafka}}
    spec:
      volumes:
        - {name: scripts, configMap: {name: scripts}}
      containers:
        - name: kafka
          image: confluentinc/cp-kafka:7.9.0
          command: [/scripts/setup.sh]
          env:
            - {name: KAFKA_ZOOKEEPER_CONNECT, value: "zk:2181"}
            - {name: KAFKA_ADVERTISED_LISTENERS, value: "PLAINTEXT://kafka-0.peers:9092"}
            - {name: TZ, value: UTC}
          volumeMounts:
            - {name: data, mountPath: /var/lib/kafka/data}
            - {name: scripts, mountPath: /scripts/setup.sh, subPath: setup.sh}
  volumeClaimTemplates:
    - {metadata: {name: data}, spec: {storageClassName: gp3}}
"""
CHART = """\
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: logs}
spec:
  source:
    repoURL: https://charts.bitnami.com/bitnami
    chart: kafka
    targetRevision: 32.4.3
    helm:
      valuesObject:
        controller: {replicaCount: 3}
        overrideConfiguration: {default.replication.factor: 2}
        provisioning: {enabled: true, topics: [{name: audit, replicationFactor: 2}]}
"""
KOPERATOR = """\
apiVersion: kafka.banzaicloud.io/v1beta1
kind: KafkaCluster
metadata: {name: logs}
spec:
  kRaft: true
  brokers: [{id: 0, brokerConfig: {processRoles: [controller, broker]}}]
  listenersConfig:
    internalListeners:
      - {name: plain, type: plaintext, containerPort: 9092, usedForInnerBrokerCommunication: true}
      - {name: controller, type: ssl, containerPort: 9093, usedForControllerCommunication: true}
"""
SWARM = """\
services:
  kafka:
    image: wurstmeister/kafka:2.13-2.8.1
    deploy: {mode: replicated, placement: {constraints: [node.role == worker]}}
    volumes: ["data:/kafka"]
    environment: {KAFKA_ZOOKEEPER_CONNECT: "zk:2181", KAFKA_LOG_DIRS: /kafka/logs}
volumes: {data: {}}
"""
MSK = """\
variable "given" {}
data "aws_availability_zones" "up" {}
resource "aws_subnet" "brokers" {
  count             = 3
  availability_zone = data.aws_availability_zones.up.names[count.index]
}
resource "aws_msk_configuration" "logs" {
  server_properties = "num.partitions=3"
}
resource "aws_msk_cluster" "logs" {
  kafka_version          = "3.9.x"
  number_of_broker_nodes = 6
  broker_node_group_info {
    instance_type  = "kafka.m7g.large"
    client_subnets = aws_subnet.brokers[*].id
  }
  configuration_info {
    arn = aws_msk_configuration.logs.arn
  }
}
"""
STACK = """\
Parameters:
  Zones: {Type: CommaDelimitedList}
Resources:
  A: {Type: AWS::EC2::Subnet, Properties: {AvailabilityZone: !Select [0, !GetAZs ""]}}
  B: {Type: AWS::EC2::Subnet, Properties: {AvailabilityZone: !Select [1, !GetAZs ""]}}
  C: {Type: AWS::EC2::Subnet, Properties: {AvailabilityZone: !Select [2, !GetAZs ""]}}
  Logs:
    Type: AWS::MSK::Cluster
    Properties:
      NumberOfBrokerNodes: 6
      BrokerNodeGroupInfo: {ClientSubnets: [!Ref A, !Ref B, !Ref C]}
"""
DEPLOYMENTS = {
    "strimzi": ("kafka.yaml", STRIMZI),
    "pod": ("kafka.yaml", POD),
    "chart": ("kafka.yaml", CHART),
    "koperator": ("kafka.yaml", KOPERATOR),
    "swarm": ("docker-stack.yml", SWARM),
    "msk": ("main.tf", MSK),
    "stack": ("stack.yaml", STACK),
}
UNKNOWN = '"${GIVEN}"'


def claims_about(deployment: str, edits: dict[str, str]) -> set[str]:
    """Audit an edited deployment; return its rule ids, problem codes and requirement statuses."""
    name, text = DEPLOYMENTS[deployment]
    for old, new in edits.items():
        assert old in text
        text = text.replace(old, new)
    report = audit_files({name: text}, pedantic=True)
    (cluster,) = report.clusters
    claims = {f"{key} {row.status}" for key, row in report.checklist_of(cluster).items()}
    for finding in report.findings:
        claims |= {finding.rule.id, finding.problem.code}
    return claims


@pytest.mark.slow
@pytest.mark.parametrize(
    ("deployment", "old", "new", "value", "claim"),
    [
        ("strimzi", "[broker]", "[%s]", "controller", "role-without-nodes"),
        ("strimzi", "DoNotSchedule", "%s", "DoNotSchedule", "zones met"),
        (
            "strimzi",
            "min.insync.replicas: 2",
            "tier.x: 1, metric.reporters: %s",
            '""',
            "unrecognized",
        ),
        ("stack", "{ClientS", "{InstanceType: %s, ClientS", "big", "instance-type-unknown"),
        ("swarm", "/kafka/logs", "/kafka/logs, KAFKA_CREATE_TOPICS: %s", "a/b", "name-invalid"),
        ("pod", "{name: peers}", "{name: %s}", "other", "service-name-mismatch"),
        ("pod", "gp3", "%s", "gp3", "log-dir-is-volume-root"),
        ("pod", "gp3", "%s", "gp3", "fs-group-missing"),
        ("pod", "kafka/data}", "kafka/data, subPath: %s}", '""', "log-dir-is-volume-root"),
        ("pod", "name: data,", "name: %s,", "data", "storage met"),
        ("pod", "TZ", "%s", "TZ", "replication not-met"),
        ("chart", "audit", "%s", "a/b", "name-invalid"),
        ("chart", "enabled: true", "enabled: %s", "false", "replication met"),
        ("koperator", "controller, broker", "%s", "controller", "tls unknown"),
        ("swarm", "replicated", "%s", "replicated", "not-pinned"),
    ],
)
def test_only_known_value_proves_claim(deployment, old, new, value, claim):
    assert claim in claims_about(deployment, {old: new % value})
    assert claim not in claims_about(deployment, {old: new % UNKNOWN})


@pytest.mark.slow
@pytest.mark.parametrize(
    ("config", "value", "claim"),
    [
        ("segment.bytes: %s", "2000", "topic-value-hazardous"),
        ("flush.messages: %s", "1", "topic-value-hazardous"),
        ("delete.retention.ms: 5, cleanup.policy: %s", "compact", "tombstones-expire"),
        ("retention.bytes: 5000, cleanup.policy: %s", "delete", "segment-large"),
        ("%s: 1", "colour", "key-unknown"),
    ],
)
def test_only_known_topic_setting_is_reported(config, value, claim):
    assert claim in claims_about("strimzi", {"config: {}": f"config: {{{config % value}}}"})
    assert claim not in claims_about("strimzi", {"config: {}": f"config: {{{config % UNKNOWN}}}"})


@pytest.mark.parametrize(
    ("name", "status"), [("voters", "quorum"), ("data", "quorum"), ("audit", "replication")]
)
def test_resource_with_unknown_cluster_label_may_be_a_member(name, status):
    label = f"{name}, labels: {{strimzi.io/cluster: "
    found = claims_about("strimzi", {f"{label}logs": f"{label}{UNKNOWN}"})
    assert f"{status} unknown" in found
    assert "strimzi-resource-refused" not in found


def test_pool_with_unknown_role_may_add_brokers():
    edits = {"[broker], replicas: 3": "[broker], replicas: 1"}
    edits["  entityOperator"] = "  cruiseControl: {}\n  entityOperator"
    assert "cruise-control-single-broker" in claims_about("strimzi", edits)
    edits["[controller]"] = f"[controller, {UNKNOWN}]"
    assert "cruise-control-single-broker" not in claims_about("strimzi", edits)


def test_unknown_selector_operator_proves_no_spread():
    old = "matchLabels: {strimzi.io/name: logs-kafka}"
    new = "matchExpressions: [{key: strimzi.io/name, operator: %s, values: [logs-kafka]}]"
    assert "zones met" in claims_about("strimzi", {old: new % "In"})
    assert "zones unknown" in claims_about("strimzi", {old: new % UNKNOWN})


@pytest.mark.parametrize(("count", "status"), [(1, "unknown"), (2, "unknown"), (3, "met")])
def test_replicas_prove_nothing_on_too_few_brokers(count, status):
    found = claims_about("strimzi", {"[broker], replicas: 3": f"[broker], replicas: {count}"})
    assert {f"replication {status}", f"min-isr {status}"} <= found


def test_declared_offsets_topic_replaces_one_that_kafka_cannot_create():
    edits = {"replicaCount: 3": "replicaCount: 2"}
    assert "used-topic" in claims_about("chart", edits)
    edits["audit"] = "__consumer_offsets"
    assert "used-topic" not in claims_about("chart", edits)
    edits["replicationFactor: 2"] = "replicationFactor: 3"
    assert "used-topic" in claims_about("chart", edits)


def test_kafka_may_create_the_offsets_topic_before_its_declaration():
    edits = {"audit": "__consumer_offsets"}
    edits["factor: 2"] = "factor: 2, offsets.topic.replication.factor: 1"
    assert "replication not-met" in claims_about("chart", edits)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("deployment", "edits", "version", "claim"),
    [
        ("msk", {"num.partitions": "tier.x"}, "3.9", "key-unknown"),
        ("msk", {"num.partitions=3": "compression.type=brotli"}, "3.9", "invalid-value"),
        ("strimzi", {"min.insync.replicas": "tier.x"}, "4.1", "unrecognized"),
        ("strimzi", {"config: {}": "config: {tier.x: 1}"}, "4.1", "key-unknown"),
    ],
)
def test_newer_kafka_may_accept_other_settings(deployment, edits, version, claim):
    assert claim in claims_about(deployment, edits)
    assert claim not in claims_about(deployment, edits | {version: "9.0"})


@pytest.mark.slow
@pytest.mark.parametrize(
    ("zone", "status"),
    [
        ("data.aws_availability_zones.up.names[count.index]", "met"),
        ("element(data.aws_availability_zones.up.names, count.index)", "met"),
        ("data.aws_availability_zones.up.names[var.given + count.index]", "met"),
        ("sort(data.aws_availability_zones.up.names)[count.index]", "met"),
        ("module.network.zones[count.index]", "met"),
        ("data.aws_availability_zone.one[count.index].name", "met"),
        ("data.terraform_remote_state.network.outputs.zones[count.index]", "met"),
        ("var.given[count.index]", "met"),
        ("data.aws_availability_zones.up.names[min(count.index, 1)]", "not-met"),
        ("element(data.aws_availability_zones.up.names, 0)", "not-met"),
        ("var.given", "not-met"),
    ],
)
def test_subnets_with_one_source_share_a_zone(zone, status):
    edits = {"data.aws_availability_zones.up.names[count.index]": zone}
    assert f"zones {status}" in claims_about("msk", edits)


def test_cloudformation_subnets_with_one_index_share_a_zone():
    assert "zones met" in claims_about("stack", {})
    assert "zones met" in claims_about("stack", {'!GetAZs ""': "!Ref Zones"})
    assert "zones not-met" in claims_about("stack", {"[2,": "[0,"})


def test_msk_replicates_by_default_in_any_number_of_zones():
    edits = {"aws_subnet.brokers[*].id": "var.given"}
    assert {"replication met", "min-isr unknown"} <= claims_about("msk", edits)
    edits["num.partitions=3"] = "default.replication.factor=${var.given}"
    assert "replication unknown" in claims_about("msk", edits)


def test_unknown_instance_type_may_be_express():
    edits = {'"kafka.m7g.large"': "var.given"}
    assert "msk-implicit-default-config" not in claims_about("msk", edits)
    edits["  kafka_version"] = '  storage_mode = "LOCAL"\n  kafka_version'
    assert "msk-implicit-default-config" in claims_about("msk", edits)


def test_koperator_with_unknown_mode_is_not_said_to_use_zookeeper():
    mode = "clusterImage: ghcr.io/adobe/koperator/kafka:2.13-4.0.0\n  kRaft: "
    for value, is_reported in (("false", True), (UNKNOWN, False)):
        found = claims_about("koperator", {"kRaft: true": mode + value})
        assert any("zookeeper" in claim for claim in found) is is_reported


def test_placeholder_in_fixed_setting_of_express_is_not_reported():
    edits = {"kafka.m7g": "express.m7g", "num.partitions=3": "min.insync.replicas=1"}
    assert "setting-fixed" in claims_about("msk", edits)
    assert "setting-fixed" not in claims_about("msk", edits | {"replicas=1": "replicas=<count>"})


def test_unknown_zone_of_affinity_is_not_counted():
    term = f"{{key: topology.kubernetes.io/zone, operator: In, values: [a, b, {UNKNOWN}]}}"
    required = f"{{nodeSelectorTerms: [{{matchExpressions: [{term}]}}]}}"
    affinity = f"{{nodeAffinity: {{requiredDuringSchedulingIgnoredDuringExecution: {required}}}}}"
    assert "zones unknown" in claims_about(
        "strimzi", {"pod:": f"pod:\n        affinity: {affinity}"}
    )


@pytest.mark.parametrize("field", ["subPath: setup.sh", "mountPath: /scripts/setup.sh"])
def test_script_behind_unknown_mount_may_set_the_node_id(field):
    edits = {
        "confluentinc/cp-kafka:7.9.0": "bitnami/kafka:3.4.0-debian-11-r28",
        "/etc/confluent/docker/run": "/entrypoint.sh /run.sh",
        'KAFKA_ZOOKEEPER_CONNECT, value: "zk:2181"': 'KAFKA_ENABLE_KRAFT, value: "true"',
        "  serviceName": "  replicas: 3\n  serviceName",
    }
    assert "id-shared" in claims_about("pod", edits)
    key, _, _ = field.partition(":")
    assert "id-shared" not in claims_about("pod", edits | {field: f"{key}: {UNKNOWN}"})
