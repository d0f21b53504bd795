"""Building blocks for Kubernetes manifests that run Kafka."""

from textwrap import dedent, indent

VARIABLES = """\
- {name: CLUSTER_ID, value: q1Sh-9_ISia_zwGINzRvyQ}
- {name: KAFKA_PROCESS_ROLES, value: "broker,controller"}
- {name: KAFKA_LISTENERS, value: "PLAINTEXT://:9092,CONTROLLER://:9093"}
- {name: KAFKA_CONTROLLER_LISTENER_NAMES, value: CONTROLLER}
- name: KAFKA_CONTROLLER_QUORUM_VOTERS
  value: 0@kafka-0.kafka:9093,1@kafka-1.kafka:9093,2@kafka-2.kafka:9093
"""
POD_NAME = "- {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}\n"
ADVERTISED = '- {name: KAFKA_ADVERTISED_LISTENERS, value: "PLAINTEXT://$(POD_NAME).kafka:9092"}\n'
POD_INDEX = """\
- name: KAFKA_NODE_ID
  valueFrom: {fieldRef: {fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']"}}
"""
HEADLESS = """\
---
apiVersion: v1
kind: Service
metadata: {name: kafka}
spec: {clusterIP: None, selector: {app: kafka}, ports: [{name: client, port: 9092}]}
"""


def stateful_set(
    variables: str = VARIABLES + POD_NAME + ADVERTISED + POD_INDEX,
    container: str = "",
    pod: str = "",
    spec: str = "",
    image: str = "confluentinc/cp-kafka:7.9.0",
    replicas: int = 3,
    kind: str = "StatefulSet",
) -> str:
    """Return a StatefulSet named kafka, with extra YAML for its container, pod and spec."""
    lines = [
        "apiVersion: apps/v1",
        f"kind: {kind}",
        "metadata: {name: kafka}",
        "spec:",
        f"  replicas: {replicas}",
        "  serviceName: kafka",
        "  selector: {matchLabels: {app: kafka}}",
        indent(dedent(spec), "  ").rstrip(),
        "  template:",
        "    metadata: {labels: {app: kafka}}",
        "    spec:",
        indent(dedent(pod), "      ").rstrip(),
        "      containers:",
        "        - name: kafka",
        f"          image: {image}",
        indent(dedent(container), "          ").rstrip(),
        "          env:",
        indent(dedent(variables), "            ").rstrip(),
    ]
    return "\n".join(line for line in lines if line) + "\n"
