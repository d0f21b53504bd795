"""kafkalint reads Kafka pods' volumes, Services and ports, and groups the pods into clusters."""

from collections.abc import Callable

import pytest
from invocation import Audit
from pod_manifests import ADVERTISED, HEADLESS, POD_INDEX, POD_NAME, VARIABLES, stateful_set

from kafkalint.engine.report import Report
from kafkalint.model import Cluster
from kafkalint.model.facts.listeners.container_ports import all_ports, exposure
from kafkalint.model.facts.listeners.resolution import listeners
from kafkalint.readers.interface import Reading

SERVICE = """\
---
apiVersion: v1
kind: Service
metadata: {{name: {name}}}
spec: {{type: {type}, selector: {{app: kafka}}, ports: [{{port: 9092, nodePort: 30092}}]}}
"""
CLAIMS = "volumeClaimTemplates: [{metadata: {name: data}, spec: {}}]"
MOUNT = "volumeMounts: [{name: data, mountPath: /var/lib/kafka/data}]"


def rules(report: Report) -> set[str]:
    return {finding.rule.id for finding in report.findings}


@pytest.mark.parametrize(
    ("pod", "spec", "is_lost"),
    [
        ("", CLAIMS, False),
        ("volumes: [{name: data, persistentVolumeClaim: {claimName: kafka}}]", "", False),
        ("volumes: [{name: data, hostPath: {path: /data}}]", "", False),
        ("volumes: [{name: data, emptyDir: {}}]", "", True),
        ("volumes: [{name: data, emptyDir: {medium: Memory}}]", "", True),
    ],
)
def test_only_scratch_volumes_lose_the_data(
    audit: Audit, pod: str, spec: str, is_lost: bool
) -> None:
    manifest = stateful_set(container=MOUNT, pod=pod, spec=spec, replicas=1)

    report = audit({"kafka.yaml": manifest}, select=("data-not-persistent",), pedantic=True)

    assert bool(rules(report)) is is_lost


@pytest.mark.parametrize(("path", "moves"), [("/tmp/kafka-logs", True), ("/srv/kafka", False)])
def test_new_claim_holds_the_data_and_starts_empty(audit: Audit, path: str, moves: bool) -> None:
    variables = VARIABLES + f"- {{name: KAFKA_LOG_DIRS, value: {path}}}\n"
    manifest = stateful_set(variables, replicas=3)

    report = audit({"kafka.yaml": manifest}, select=("data-not-persistent",), pedantic=True)
    (finding, *_) = report.findings

    assert ("Set log.dirs to the mountPath" in finding.fix) is moves
    assert "--cascade=orphan" in finding.fix
    assert "1. Copy data that has no other replica" in finding.fix


@pytest.mark.parametrize(("replicas", "is_shared"), [(1, False), (2, True)])
def test_claim_is_shared_only_by_several_pods(audit: Audit, replicas: int, is_shared: bool) -> None:
    pod = "volumes: [{name: data, persistentVolumeClaim: {claimName: kafka}}]"
    manifest = stateful_set(container=MOUNT, pod=pod, replicas=replicas, kind="Deployment")

    files = {"kafka.yaml": manifest}
    report = audit(files, select=("storage-shared-between-brokers",), pedantic=True)

    assert bool(rules(report)) is is_shared


@pytest.mark.parametrize(
    ("kind", "is_exposed"), [("ClusterIP", False), ("NodePort", True), ("LoadBalancer", False)]
)
def test_node_ports_publish_a_broker(audit: Audit, kind: str, is_exposed: bool) -> None:
    manifest = stateful_set() + SERVICE.format(name="outside", type=kind)

    (cluster,) = audit({"kafka.yaml": manifest}, pedantic=True).clusters

    assert any(port.port.host_ip.or_else(None) == "" for port in all_ports(cluster)) is is_exposed


@pytest.mark.parametrize(
    ("old", "new", "pod"),
    [
        ("ClusterIP", "NodePort", ""),
        ("type: ClusterIP", "externalIPs: [203.0.113.4]", ""),
        ("", "", "hostNetwork: true"),
        ("", "", ""),
    ],
)
def test_a_port_is_published_whatever_ports_are_beside_it(
    audit: Audit, old: str, new: str, pod: str
) -> None:
    ports = "ports: [{containerPort: 9092}, {containerPort: 9999}]"
    service = SERVICE.format(name="outside", type="ClusterIP").replace(old, new)
    manifest = stateful_set(container=ports, pod=pod) + service

    (cluster,) = audit({"kafka.yaml": manifest}, pedantic=True).clusters
    reach = [exposure(each).data for each in listeners(cluster.nodes[0]) if each.port.data == 9092]
    assert reach == ["public" if new or pod else "network"]


def test_single_pod_service_publishes_only_that_pod(audit: Audit) -> None:
    service = SERVICE.format(name="outside", type="NodePort")
    one = service.replace("app: kafka", "statefulset.kubernetes.io/pod-name: kafka-1")

    (cluster,) = audit({"kafka.yaml": stateful_set() + one}, pedantic=True).clusters

    assert [port.service for port in all_ports(cluster)] == ["kafka-1"]


@pytest.mark.parametrize(
    ("service", "pod", "variables", "starts"),
    [
        (SERVICE.format(name="kafka", type="ClusterIP"), "", "", False),
        (SERVICE.format(name="broker", type="ClusterIP"), "", "", True),
        (HEADLESS, "", "", True),
        (SERVICE.format(name="kafka", type="ClusterIP"), "enableServiceLinks: false", "", True),
        (
            SERVICE.format(name="kafka", type="ClusterIP"),
            "",
            '- {name: KAFKA_PORT, value: ""}\n',
            True,
        ),
    ],
)
def test_service_called_kafka_keeps_the_confluent_image_from_starting(
    audit: Audit, service: str, pod: str, variables: str, starts: bool
) -> None:
    own = VARIABLES + POD_NAME + ADVERTISED + POD_INDEX + variables
    files = {"kafka.yaml": stateful_set(own, pod=pod) + service}
    report = audit(files, select=("image-refuses-to-start",), pedantic=True)

    problems = {(finding.code, finding.item) for finding in report.findings}
    assert problems == (set() if starts else {("service-link-conflict", "KAFKA_PORT")})


def test_zookeeper_in_the_same_pod_is_the_one_on_localhost(
    read_one: Callable[..., Cluster],
) -> None:
    manifest = """\
    apiVersion: v1
    kind: Pod
    metadata: {name: queue}
    spec:
      containers:
        - name: zookeeper
          image: confluentinc/cp-zookeeper:7.6.1
          env: [{name: ZOOKEEPER_CLIENT_PORT, value: "2181"}]
        - name: kafka
          image: confluentinc/cp-kafka:7.6.1
          env:
            - {name: KAFKA_ZOOKEEPER_CONNECT, value: "localhost:2181"}
            - {name: KAFKA_ADVERTISED_LISTENERS, value: "PLAINTEXT://queue:9092"}
    """

    assert [node.name for node in read_one(manifest).nodes] == ["queue/kafka", "queue/zookeeper"]


def test_files_with_the_same_workload_are_alternatives(read: Callable[..., Reading]) -> None:
    reading = read({"dev.yaml": stateful_set(replicas=1), "prod.yaml": stateful_set()})

    assert [len(cluster.nodes) for cluster in reading.clusters] == [1, 3]


def test_related_programs_are_not_brokers(read: Callable[..., Reading]) -> None:
    exporter = stateful_set("- {name: A, value: b}", image="danielqsj/kafka-exporter", replicas=1)
    client = stateful_set("- {name: KAFKA_BROKERS, value: 'kafka:9092'}", image="acme/orders:1.2")

    assert read({"exporter.yaml": exporter, "client.yaml": client}).clusters == []


@pytest.mark.parametrize(
    "rule", ["no-restart-or-healthcheck", "single-host-deployment", "platform-not-recommended"]
)
def test_docker_rules_are_not_held_against_kubernetes(audit: Audit, rule: str) -> None:
    assert rules(audit({"kafka.yaml": stateful_set()}, select=(rule,), pedantic=True)) == set()


ENSEMBLE = """\
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: zk}
spec:
  replicas: 3
  serviceName: zookeeper
  selector: {matchLabels: {app: zk}}
  template:
    metadata: {labels: {app: zk}}
    spec:
      initContainers:
        - {name: id, image: busybox, command: [sh, -c, "echo $((${HOSTNAME##*-}+1)) > /data/myid"]}
      containers:
        - name: zk
          image: zookeeper:3.9.3
          env:
            - name: ZOO_SERVERS
              value: >-
                server.1=zk-0.zookeeper:2888:3888;2181 server.2=zk-1.zookeeper:2888:3888;2181
                server.3=zk-2.zookeeper:2888:3888;2181
"""
BROKER = """\
- {name: KAFKA_ZOOKEEPER_CONNECT, value: "zookeeper:2181"}
- {name: KAFKA_ADVERTISED_LISTENERS, value: "PLAINTEXT://kafka:9092"}
"""


@pytest.mark.parametrize("rule", ["zk-connect-incomplete", "node-id-duplicate"])
def test_ensemble_service_and_explicit_ids_are_accepted(audit: Audit, rule: str) -> None:
    files = {"kafka.yaml": stateful_set(BROKER, replicas=1), "zookeeper.yaml": ENSEMBLE}
    report = audit(files, select=(rule,), pedantic=True)

    assert [len(cluster.nodes) for cluster in report.clusters] == [4]
    assert rules(report) == set()


def test_workloads_without_known_links_are_clusters_of_their_own(
    read: Callable[..., Reading],
) -> None:
    small = stateful_set(POD_NAME, image="acme/kafka:1", replicas=1).replace(
        "{name: kafka}", "{name: kafka-small}"
    )
    reading = read({"a.yaml": stateful_set(POD_NAME, image="acme/kafka:1"), "b.yaml": small})

    assert [len(cluster.nodes) for cluster in reading.clusters] == [3, 1]


ONE_SERVER = """\
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: zookeeper}
spec: {template: {spec: {containers: [{name: zookeeper, image: "zookeeper:3.9"}]}}}
"""


@pytest.mark.parametrize(("beside", "clusters"), [("clickhouse.yaml", 0), ("web.yaml", 1)])
def test_the_zookeeper_of_another_program_is_not_audited(
    read: Callable[..., Reading], beside: str, clusters: int
) -> None:
    reading = read({"zookeeper.yaml": ONE_SERVER, beside: "kind: Service\n"})

    assert len(reading.clusters) == clusters
    assert len(reading.notices) == 1 - clusters


def test_brokers_are_counted_with_zookeeper_in_another_directory(audit: Audit) -> None:
    variables = "- {name: KAFKA_ZOOKEEPER_CONNECT, value: 'zookeeper:2181'}\n"
    broker = stateful_set(f"{variables}- {{name: KAFKA_BROKER_ID, value: '1'}}", replicas=1)
    server = stateful_set("- {name: ZOO_MY_ID, value: '1'}", image="zookeeper:3.9", replicas=1)
    files = {
        "kafka/kafka.yaml": broker,
        "zookeeper/zookeeper.yaml": (server + HEADLESS).replace("kafka", "zookeeper"),
    }
    report = audit(files, select=("broker-count-below-three",), pedantic=True)

    assert rules(report) == {"broker-count-below-three"}
