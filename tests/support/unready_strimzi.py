"""Strimzi deployments that are not ready, as input for `fix --new`."""

import textwrap
from pathlib import Path

from directories import all_files, write

from kafkalint.cli import run


def resource(kind: str, name: str, spec: str, api: str = "v1") -> str:
    labels = "" if kind == "Kafka" else ", labels: {strimzi.io/cluster: fleet}"
    return (
        f"---\napiVersion: kafka.strimzi.io/{api}\nkind: {kind}\n"
        f"metadata: {{name: {name}, namespace: trucks{labels}}}\n"
        f"spec:\n{textwrap.indent(spec.strip(), '  ')}\n"
    )


def pool(name: str, roles: str, replicas: int, more: str = "") -> str:
    storage = "storage: {type: jbod, volumes: [{id: 0, type: ephemeral, sizeLimit: 40Gi}]}"
    spec = f"replicas: {replicas}  # for now\nroles: [{roles}]\n{storage}\n{more}"
    return resource("KafkaNodePool", name, spec)


def kafka(more: str = "", api: str = "v1") -> str:
    spec = f"""
entityOperator: {{topicOperator: {{}}}}
kafka:
  listeners:
    - &inside {{name: inside, port: 9092, type: internal, tls: false}}
    - {{<<: *inside, name: batch, port: 9094}}
  config:
    offsets.topic.replication.factor: 1
{more}"""
    return resource("Kafka", "fleet", spec, api)


NODES = pool("nodes", "broker, controller", 1)
TOPIC = resource("KafkaTopic", "positions", "partitions: 6\nreplicas: 1")
LARGE_TOPIC = resource(
    "KafkaTopic", "trips", "partitions: 6\nconfig: {retention.bytes: 50000000000}"
)
BASE = {
    "base/kustomization.yaml": "resources: [kafka.yaml]\n",
    "base/kafka.yaml": kafka() + NODES + TOPIC,
}
BOOTSTRAP = "replicas: 2\nbootstrapServers: fleet-kafka-bootstrap:9092\n"
MONITORING = """\
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata: {name: brokers, namespace: trucks}
spec:
  selector: {matchLabels: {strimzi.io/name: fleet-kafka}}
  podMetricsEndpoints: [{port: tcp-prometheus}]
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata: {name: fleet, namespace: trucks}
spec:
  groups:
  - name: fleet
    rules:
    - alert: Offline
      expr: kafka_controller_kafkacontroller_offlinepartitionscount > 0
      for: 1m
"""
CUSTOM_METRICS = """\
  metricsConfig:
    type: jmxPrometheusExporter
    valueFrom: {configMapKeyRef: {name: jmx, key: rules.yaml}}
"""
CUSTOM_NAMES = """\
apiVersion: v1
kind: ConfigMap
metadata: {name: jmx, namespace: trucks}
data:
  rules.yaml: |
    rules:
      - pattern: kafka.(.+)<type=(.+), name=(.+)><>Value
        name: kafka_$1_$2_$3
"""
ONE_EPHEMERAL_NODE = "  replicas: 1\n  storage: {type: ephemeral}\n"
UNREADY_DEPLOYMENTS = {
    "single node with a bridge": {
        "kafka.yaml": (kafka() + NODES + TOPIC).replace("\n", "\r\n"),
        "bridge.yaml": resource("KafkaBridge", "gateway", BOOTSTRAP + "http: {port: 8080}"),
    },
    "zookeeper": {
        "kafka.yaml": kafka(
            f"  version: 3.9.1\n{ONE_EPHEMERAL_NODE}zookeeper:\n{ONE_EPHEMERAL_NODE}", "v1beta2"
        )
    },
    "shared pod template": {
        "kafka.yaml": kafka("  template: {pod: {priorityClassName: high}}")
        + pool("voters", "controller", 3)
        + pool("data", "broker", 6, "template: {podSet: {metadata: {labels: {team: ops}}}}")
        + resource("KafkaUser", "tracker", "authentication: {type: scram-sha-512}")
        + resource("KafkaBridge", "gateway", BOOTSTRAP + "http: {port: 8080}"),
    },
    "pinned pools and partial monitoring": {
        "kafka.yaml": kafka("  metricsConfig: {type: strimziMetricsReporter}"),
        "monitoring.yaml": MONITORING,
        **{
            f"{zone}.yaml": pool(
                zone,
                "broker, controller",
                1,
                "template: {pod: {affinity: {nodeAffinity: {"
                "requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{"
                "matchExpressions: [{key: topology.kubernetes.io/zone, operator: In, "
                f"values: [{zone}]" + "}]}]}}}}}",
            )
            for zone in ("north", "south", "west")
        },
    },
    "custom metric names": {
        "kafka.yaml": kafka(CUSTOM_METRICS) + NODES + LARGE_TOPIC,
        "jmx.yaml": CUSTOM_NAMES,
    },
    "open authorizer": {
        "kafka.yaml": NODES
        + kafka(
            "    allow.everyone.if.no.acl.found: true\n"
            "  authorization: {type: simple, superUsers: [ANONYMOUS, admin]}"
        )
    },
    "overlay": {
        **BASE,
        "prod/kustomization.yaml": "resources:\n  - ../base\npatches:\n  - path: size.yaml\n",
        "prod/size.yaml": resource("KafkaNodePool", "nodes", "replicas: 2"),
    },
}


def fix(files: dict[str, str], option: str = "--new") -> dict[str, str]:
    """Write the files, run `kafkalint fix --write`, and return all files afterwards."""
    write(Path(), files)
    run(["fix", "--write", "--env", "production", option])
    return {path: Path(path).read_bytes().decode() for path in all_files()}
