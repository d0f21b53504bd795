"""`check --since` reports whether a change to nodes or storage restarts them or deletes data."""

import pytest
from directories import Tree, commit, git
from invocation import Cli

pytestmark = pytest.mark.slow

RULES = "data-left-behind,nodes-restarted,kubernetes-update-restricted,cluster-removed"
COMPOSE = """\
name: shop
services:
  zookeeper:
    image: zookeeper:3.8
    volumes: [snapshots:/data, journal:/datalog]
  kafka:
    image: confluentinc/cp-kafka:7.5.0
    ports: ["9092:9092"]
    depends_on: [zookeeper]
    environment:
      KAFKA_BROKER_ID: 1
      KAFKA_ZOOKEEPER_CONNECT: zookeeper:2181
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka.example.com:9092
volumes: {snapshots: , journal: , spare: }
"""
STATEFUL_SET = """\
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: kafka, namespace: shop}
spec:
  replicas: 3
  serviceName: brokers
  template:
    spec:
      containers:
        - name: kafka
          image: apache/kafka:4.1.0
          env: [{name: KAFKA_LOG_DIRS, value: /data/logs}]
          volumeMounts: [{name: data, mountPath: /data}]
"""
CLAIM = "{storageClassName: fast, resources: {requests: {storage: 2Gi}}}"
TEMPLATE = f"  volumeClaimTemplates: [{{metadata: {{name: data}}, spec: {CLAIM}}}]\n"
OWN_CLAIM = f"""\
      volumes: [{{name: data, persistentVolumeClaim: {{claimName: records}}}}]
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {{name: records, namespace: shop}}
spec: {CLAIM}
"""
VOLUME = "      - {id: 1, type: persistent-claim, size: 2Gi}\n"
STRIMZI = f"""\
apiVersion: kafka.strimzi.io/v1
kind: Kafka
metadata: {{name: orders}}
spec: {{kafka: {{listeners: [{{name: tls, port: 9093, type: internal, tls: true}}]}}}}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata: {{name: main, labels: {{strimzi.io/cluster: orders}}}}
spec:
  replicas: 3
  roles: [broker, controller]
  storage:
    type: jbod
    volumes:
      - {{id: 0, type: persistent-claim, size: 1Gi}}
{VOLUME}"""
TOPIC = """\
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata: {name: events, labels: {strimzi.io/cluster: orders}}
spec: {partitions: 1}
"""
RELEASE = """\
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: orders}
spec:
  destination: {namespace: shop}
  source:
    repoURL: https://charts.bitnami.com/bitnami
    chart: kafka
    targetRevision: 32.4.3
    helm:
      valuesObject:
        controller: {replicaCount: 3, persistence: {}}
"""
CFK = """\
apiVersion: platform.confluent.io/v1beta1
kind: Kafka
metadata: {name: orders}
spec: {replicas: 3, dataVolumeCapacity: 2Gi, image: {application: confluentinc/cp-server:7.5.0}}
"""
PROPERTIES = "node.id=1\nprocess.roles=broker\nlisteners=PLAINTEXT://:9092\nlog.dirs=/data/a\n"
STACK = """\
Resources:
  Orders:
    Type: AWS::MSK::Cluster
    Properties: {ClusterName: orders, KafkaVersion: 3.8.x, NumberOfBrokerNodes: 3}
"""
MSK = 'resource "aws_msk_cluster" "orders" {\n  cluster_name = "orders"\n}\n'
FORGOTTEN = "removed {\n  from = aws_msk_cluster.orders\n  lifecycle { destroy = false }\n}\n"
HOST = "node.hostname == db-1"
SWARM = f"""\
services:
  kafka:
    image: apache/kafka:4.1.0
    environment: {{KAFKA_LOG_DIRS: /data/logs}}
    volumes: ["records:/data"]
    deploy:
      placement:
        constraints:
          - {HOST}
volumes: {{records: {{driver: local}}}}
"""
FILES = {
    "compose.yml": COMPOSE,
    "main.tofu": MSK,
    "volume.yml": SWARM,
    "bind.yml": SWARM.replace("records:/", "/srv/kafka:/"),
    "nfs.yml": SWARM.replace("records:/", "/mnt/nfs/kafka:/"),
    "ebs.yml": SWARM.replace("driver: local", "driver: rexray/ebs"),
    "label.yml": SWARM.replace(HOST, "node.labels.broker == one"),
    "unpinned.yml": SWARM.replace(HOST, "node.role == worker"),
    "template.yaml": STATEFUL_SET + TEMPLATE,
    "claim.yaml": STATEFUL_SET.replace("replicas: 3", "replicas: 1") + OWN_CLAIM,
    "empty.yaml": STATEFUL_SET + "      volumes: [{name: data, emptyDir: {}}]\n",
    "strimzi.yaml": STRIMZI + TOPIC,
    "release.yaml": RELEASE,
    "ephemeral.yaml": RELEASE.replace("{}", "{enabled: false}"),
    "beside.yaml": RELEASE.replace("{}", "{}, overrideConfiguration: {log.dirs: /records}"),
    "memory.yaml": STATEFUL_SET + "      volumes: [{name: data, emptyDir: {medium: Memory}}]\n",
    "pool.yaml": STRIMZI.replace("persistent-claim, size", "ephemeral, sizeLimit"),
    "mixed.yaml": STRIMZI.replace("persistent-claim, size", "ephemeral, sizeLimit", 1),
    "cfk.yaml": CFK,
    "server.properties": PROPERTIES,
    "retained.yaml": STACK + "    DeletionPolicy: Retain\n",
    "stack.yaml": STACK + "    UpdateReplacePolicy: Retain\n",
    "main.tf": MSK,
}
LOSS = "deletes-data restarts"
POSSIBLE_LOSS = "deletes-data? restarts"
CHANGES = [
    ("compose.yml", "7.5.0", "7.5.1", "restarts"),
    ("compose.yml", '"9092:9092"', "{target: 9092, published: 9092}", ""),
    ("compose.yml", "[zookeeper]", "[]", ""),
    ("compose.yml", "name: shop", "name: store", LOSS),
    ("compose.yml", "  kafka:", "  broker:", LOSS),
    ("compose.yml", "journal:/", "spare:/", LOSS),
    ("compose.yml", "depends_on: [zookeeper]", "volumes: [spare:/var/lib/kafka/data]", LOSS),
    ("volume.yml", "db-1", "db-2", LOSS),
    ("volume.yml", "==", "!=", LOSS),
    ("volume.yml", " == db-1", "==DB-1", "restarts"),
    ("volume.yml", HOST, f"node.role == worker\n          - {HOST}", "restarts"),
    ("volume.yml", HOST, "node.labels.broker == one", POSSIBLE_LOSS),
    ("volume.yml", "db-1", "${HOST}", "deletes-data? restarts?"),
    ("bind.yml", "db-1", "db-2", LOSS),
    ("nfs.yml", "db-1", "db-2", POSSIBLE_LOSS),
    ("ebs.yml", "db-1", "db-2", "restarts"),
    ("label.yml", "one", "two", LOSS),
    ("unpinned.yml", "node.role == worker", HOST, "restarts"),
    ("template.yaml", "4.1.0", "4.1.1", "restarts"),
    ("template.yaml", "replicas: 3", "replicas: 4\n  podManagementPolicy: OrderedReady", ""),
    ("template.yaml", "brokers", "headless", "refused"),
    ("template.yaml", "name: data", "name: records", "refused"),
    ("template.yaml", "name: kafka,", "name: orders,", "deletes-data"),
    ("template.yaml", "shop", "store", LOSS),
    ("template.yaml", "/data/logs", "/data/kafka", LOSS),
    ("claim.yaml", "2Gi", "3Gi", "irreversible"),
    ("claim.yaml", "fast", "slow", "refused"),
    ("claim.yaml", "records", "logs", LOSS),
    ("empty.yaml", "4.1.0", "4.1.1", POSSIBLE_LOSS),
    ("empty.yaml", "replicas: 3", "replicas: 4", ""),
    ("strimzi.yaml", VOLUME, "", LOSS),
    ("strimzi.yaml", VOLUME, VOLUME + VOLUME.replace("1", "2"), "restarts"),
    ("strimzi.yaml", "persistent-claim, size: 2Gi", "ephemeral", "refused"),
    ("strimzi.yaml", "2Gi", "2Gi, deleteClaim: false", ""),
    ("strimzi.yaml", "main", "mixed", "deletes-data"),
    ("strimzi.yaml", "orders", "events", LOSS),
    ("strimzi.yaml", STRIMZI, "", "deletes-data"),
    ("release.yaml", "{}", "{size: 8Gi, enabled: true}", ""),
    ("release.yaml", "{}", "{size: 9Gi}", "refused"),
    ("release.yaml", "{}", "{enabled: false}", "refused"),
    ("release.yaml", "orders", "events", LOSS),
    ("release.yaml", "32.4.3", "32.4.4", "restarts"),
    ("ephemeral.yaml", "3, ", "3, heapOpts: -Xmx2g, ", POSSIBLE_LOSS),
    ("beside.yaml", "3, ", "3, heapOpts: -Xmx2g, ", LOSS),
    ("memory.yaml", "4.1.0", "4.1.1", POSSIBLE_LOSS),
    ("pool.yaml", "orders", "events", POSSIBLE_LOSS),
    ("mixed.yaml", VOLUME, "", f"deletes-data? {LOSS}"),
    ("cfk.yaml", "2Gi", "1Gi", "refused"),
    ("cfk.yaml", "orders", "events", "deletes-data"),
    ("server.properties", "id=1", "id=2", "restarts stops-clients"),
    ("server.properties", "/a", "/a\nmetadata.log.dir=/metadata", LOSS),
    ("server.properties", "/a", "/a\nnum.io.threads=8", ""),
    ("server.properties", "/a", "/${DISK}", "deletes-data? restarts?"),
    ("retained.yaml", "MSK::Cluster", "S3::Bucket", ""),
    ("stack.yaml", "MSK::Cluster", "S3::Bucket", "deletes-data"),
    ("main.tf", MSK, "", "deletes-data"),
    ("main.tf", MSK, FORGOTTEN, ""),
    ("main.tf", MSK, "removed { from = aws_msk_cluster.orders }\n", "deletes-data"),
    ("main.tofu", MSK, "removed { from = aws_msk_cluster.orders }\n", ""),
    ("main.tofu", MSK, FORGOTTEN.replace("false", "true"), "deletes-data"),
]


@pytest.mark.parametrize(("name", "old", "new", "expected"), CHANGES, ids=lambda text: text[:20])
def test_change_has_exactly_its_effects(
    cli: Cli, tree: Tree, name: str, old: str, new: str, expected: str
) -> None:
    assert old in FILES[name]
    tree({name: FILES[name]})
    commit()
    tree({name: FILES[name].replace(old, new)})
    git("add", "-A")
    result = cli("check", "--since=HEAD", "--env=production", "--format=json", "--select", RULES)

    changes = result.json["changes"]
    effects = {change["effect"] + "?" * change.get("possible", False) for change in changes}
    assert "a bug in kafkalint" not in result.stdout
    assert effects == set(expected.split())
