"""The manifests of a Strimzi cluster that meets the monitoring requirement."""

from invocation import audit_files

from kafkalint.engine.requirements import Status

KAFKA = """\
apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: orders, namespace: kafka}
spec:
  kafka:
    replicas: 3
    listeners: [{name: tls, port: 9093, type: internal, tls: true}]
    storage: {type: persistent-claim, size: 50Gi}
    metricsConfig: {type: strimziMetricsReporter}
  zookeeper: {replicas: 3, storage: {type: persistent-claim, size: 5Gi}}
  kafkaExporter: {}
"""
RULES = """\
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata: {name: orders, namespace: kafka, labels: {owner: data}}
spec:
  groups:
    - name: orders
      rules:
        - {alert: Replicas, expr: kafka_server_replicamanager_underreplicatedpartitions > 0}
        - {alert: Offline, expr: kafka_controller_kafkacontroller_offlinepartitionscount > 0}
        - {alert: Lag, expr: kafka_consumergroup_lag > 1000}
"""
MONITOR = """\
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata: {name: orders, namespace: kafka, labels: {owner: data}}
spec:
  selector: {matchLabels: {strimzi.io/cluster: orders}}
  podMetricsEndpoints: [{port: tcp-prometheus}]
"""


def statuses(requirement: str) -> list[str]:
    """Return a requirement's status for the clusters of the working directory, ordered by id."""
    report = audit_files()
    clusters = sorted(report.clusters, key=lambda cluster: cluster.id)
    return [report.checklist_of(cluster)[requirement].status.value for cluster in clusters]


def monitoring_status() -> str:
    """Return "met" or "not-met" for the only cluster, or why its monitoring is unknown."""
    report = audit_files()
    (cluster,) = report.kafka_clusters
    assessment = report.checklist_of(cluster)["monitoring"]
    if assessment.status is Status.UNKNOWN:
        return f"unknown: {assessment.values.get('reason', assessment.evidence)}"
    return assessment.status.value
