"""The alerting rules, monitors and collectors in the values of bitnami/kafka.

Source: the chart's templates/metrics.
"""

from collections.abc import Iterator
from dataclasses import replace

from kafkalint.core.errors import InputError
from kafkalint.core.phrases import NO_REASON, Reason, phrase
from kafkalint.core.values import Value, any_of, known, unknown
from kafkalint.model import Alert, Cluster, ScrapeTarget
from kafkalint.model.monitoring import Collector, MonitoringResource
from kafkalint.readers.alerts import alerting_rules, collectors
from kafkalint.readers.alerts.assignment.collectors import with_collectors
from kafkalint.readers.alerts.assignment.monitoring import with_alerts
from kafkalint.readers.helm.chart_values import ChartValues, merged
from kafkalint.syntax.placeholders import FROM_RELEASE
from kafkalint.syntax.tree_node import Mapping, Node, Scalar, nested

_RULE = "metrics.prometheusRule"
_MONITOR = "metrics.serviceMonitor"
_RULE_SINCE = (18, 4, 1)
_KAFKA_EXPORTER_REMOVED_IN = (29, 0, 0)
_JMX_SAMPLE = "kafka_server_replicamanager_total_underreplicatedpartitions_value"
_STANDARD_LABELS = ("app.kubernetes.io/name", "app.kubernetes.io/component", "helm.sh/chart")


def with_monitoring(cluster: Cluster, values: ChartValues) -> Cluster:
    """Return the cluster of a release with the observers that its values deploy."""
    monitoring = replace(
        cluster.monitoring, scrape_targets=tuple(_monitors(values)), jmx_sample=_jmx_sample(values)
    )
    cluster = replace(cluster, monitoring=monitoring)
    cluster = with_collectors(cluster, collectors.read(_mappings(values.root.node)))
    cluster = with_collectors(cluster, _jmx_variables(values))
    return with_alerts(cluster, _alerts(values))


def has_kafka_exporter(values: ChartValues) -> Value[bool]:
    """Return whether the chart deploys kafka_exporter."""
    if values.chart.oldest >= _KAFKA_EXPORTER_REMOVED_IN:
        return known(False)
    return values.flag("metrics.kafka.enabled")


def _alerts(values: ChartValues) -> Iterator[Alert]:
    groups = values.field(f"{_RULE}.groups").node
    if groups is None or values.chart.newest < _RULE_SINCE:
        return
    reason = _undeployed_reason(values, _RULE)
    resource = _resource(values, _RULE, "PrometheusRule")
    for node in _mappings(groups):
        for alert in alerting_rules.alerts_of(node):
            yield replace(alert, resource=resource, unknown_cluster_reason=reason)


def _monitors(values: ChartValues) -> Iterator[ScrapeTarget]:
    if _undeployed_reason(values, _MONITOR):
        return
    origin = values.field(f"{_MONITOR}.enabled").place
    yield ScrapeTarget(
        _MONITOR,
        origin,
        address=unknown(phrase("monitoring.discovery-resource", kind="ServiceMonitor"), origin),
        monitor="ServiceMonitor",
        resource=_resource(values, _MONITOR, "ServiceMonitor"),
    )


def _undeployed_reason(values: ChartValues, path: str) -> Reason:
    """Return why the chart may not render a resource, which needs one of its exporters too."""
    conditions = {
        f"{path}.enabled": values.flag(f"{path}.enabled"),
        "metrics.jmx.enabled": any_of(
            [values.flag("metrics.jmx.enabled"), has_kafka_exporter(values)]
        ),
    }
    for key, condition in conditions.items():
        if condition.is_unknown:
            return condition.reason
        if condition.is_false:
            return phrase("monitoring.switched-off", key=key)
    return NO_REASON


def _resource(values: ChartValues, path: str, kind: str) -> MonitoringResource:
    """Return the resource that the values at a path render, with its labels and namespace."""
    field = values.field(path)
    if not isinstance(field.node, Mapping):
        return MonitoringResource(kind, field, field, is_kustomized=False)
    position = (field.node.path, field.node.span)
    namespace = field.get("namespace").word or values.namespace
    metadata = nested(["namespace"], Scalar(*position, namespace))
    for label in _STANDARD_LABELS:
        metadata = merged(metadata, nested(["labels", label], Scalar(*position, FROM_RELEASE)))
    for labels in (values.field("commonLabels").node, field.get("labels").node):
        if isinstance(labels, Mapping):
            metadata = merged(metadata, nested(["labels"], labels))
    return MonitoringResource(kind, field._replace(node=metadata), field, is_kustomized=False)


def _jmx_sample(values: ChartValues) -> str:
    has_custom_rules = values.written("metrics.jmx.existingConfigmap") is not None
    if has_custom_rules or not values.flag("metrics.jmx.enabled").is_true:
        return ""
    return _JMX_SAMPLE


def _jmx_variables(values: ChartValues) -> Iterator[Collector]:
    """Yield a possible collector for each variable that opens JMX or adds a Java agent."""
    for role in ("", "controller.", "broker."):
        for variable in values.field(f"{role}extraEnvVars").items():
            name = variable.get("name").word
            if "JMX" in name or "-javaagent:" in variable.get("value").word:
                reason = phrase("monitoring.variable", name=name)
                yield Collector(name, variable.place, exporter="jmx", unknown_cluster_reason=reason)


def _mappings(node: Node | None) -> list[Mapping]:
    """Return the mappings at or below a value, including those in YAML that is given as text."""
    if node is None:
        return []
    try:
        return list(alerting_rules.mappings_among(node.all()))
    except InputError:
        return [child for child in node.all() if isinstance(child, Mapping)]
