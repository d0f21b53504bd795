"""The CloudWatch alarms and Datadog monitors of a stack.

Only references within the stack are resolved here. `assembly` links the alerts to their clusters.
"""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from kafkalint.core.phrases import Reason, phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Value, known, unknown
from kafkalint.interpreters.stacks.resource import Resource, Stack, referenced_name
from kafkalint.interpreters.stacks.typed_arguments import read_json, text
from kafkalint.knowledge import signals
from kafkalint.knowledge.platforms import cluster_types
from kafkalint.model import Alert
from kafkalint.model.monitoring import Collector
from kafkalint.readers.alerts.assignment.alert_selection import cluster_selector
from kafkalint.readers.alerts.collectors import GENERIC_EXPORTERS
from kafkalint.readers.alerts.metric_alerts import by_metric, partial_text
from kafkalint.readers.cloud import cloudwatch_alarms
from kafkalint.readers.cloud.composite_alarms import CompositeAlarms
from kafkalint.syntax.datadog_query import METRIC_MONITOR_TYPES

DATADOG_TYPE = "datadog_monitor"
_DATADOG_JSON_TYPE = "datadog_monitor_json"
_PLACEHOLDER = regex(r"\$\{([^{}]*)\}")
_MODULE_PREFIX = regex(r"\A(?:module\.[^.]+\.)+")
_ARN_ATTRIBUTES = ("", ".id", ".arn")
"""The ID of an MSK cluster is its ARN, and so is the result of CloudFormation's Ref."""


def read(stack: Stack) -> Iterator[Alert]:
    """Yield the alerts of a stack that may be about Kafka."""
    clusters = list(stack.of_type(*cluster_types()))
    overwritten = cloudwatch_alarms.overwritten(stack)
    composites = CompositeAlarms(stack, cloudwatch_alarms.TYPE)
    for resource in stack.of_type(cloudwatch_alarms.TYPE, DATADOG_TYPE, _DATADOG_JSON_TYPE):
        if resource.type == cloudwatch_alarms.TYPE:
            alerts = cloudwatch_alarms.read(resource, composites)
        else:
            alerts = _datadog_alerts(resource)
        # The known parts of a JSON text show its subject even if it cannot be parsed.
        mentions_kafka = signals.is_about_kafka(partial_text(resource.value("monitor")))
        for alert in alerts:
            if not _may_concern_kafka(alert, is_near_kafka=mentions_kafka or bool(clusters)):
                continue
            if resource.uncertain and not alert.enabled.is_false:
                alert = replace(alert, enabled=unknown(resource.uncertain, resource.anchor))
            if resource.address in overwritten:
                anchor = resource.anchor
                reason = phrase("monitoring.shared-name", path=anchor.path, line=anchor.line)
                alert = replace(alert, unknown_cluster_reason=reason)
            yield _with_reference(replace(alert, stack=stack.state), clusters)


def collectors(stack: Stack) -> Iterator[Collector]:
    """Yield the exporters that a stack installs with Helm, without their addresses."""
    for release in stack.of_type("helm_release"):
        exporter = signals.exporter_called(text(release.value("chart")).or_else(""))
        if exporter not in GENERIC_EXPORTERS:
            yield Collector(exporter, release.anchor, exporter=exporter)


def unread(resource_type: str, address: str, origin: Origin, reason: Reason) -> Resource:
    """Return a stand-in for the Kafka alerts of a loop or a module that is not evaluated."""
    arguments = {"namespace": known(cloudwatch_alarms.NAMESPACE, origin)}
    return Resource(
        resource_type, address, origin, arguments, incomplete_reason=reason, uncertain=reason
    )


def _datadog_alerts(resource: Resource) -> Iterator[Alert]:
    if resource.type == _DATADOG_JSON_TYPE:
        monitor = read_json(resource.value("monitor"))
        if isinstance(monitor.known_part, dict):
            resource = replace(resource, arguments=monitor.known_part)
        else:
            resource = replace(resource, incomplete_reason=monitor.reason)
    if text(resource.value("draft_status")).or_else("") == "draft":
        return  # A draft sends no notifications.
    monitor_type = text(resource.value("type"))
    query = text(resource.value("query"))
    if query.is_absent or (monitor_type.is_known and monitor_type.data not in METRIC_MONITOR_TYPES):
        return
    name = text(resource.value("name")).or_else(resource.address)
    query = query.at(query.origins or (resource.anchor,))
    yield from by_metric(Alert(name, resource.anchor, system="datadog", expression=query))


def _may_concern_kafka(alert: Alert, is_near_kafka: bool) -> bool:
    if alert.system == "cloudwatch":
        return is_near_kafka or alert.namespace.is_known or "Cluster Name" in alert.dimensions
    if signals.is_about_kafka(partial_text(alert.expression)):
        return True
    if alert.metric.is_known or alert.expression.is_known:
        return False
    return is_near_kafka or signals.is_about_kafka(f"{alert.name} {alert.anchor.path}")


def _with_reference(alert: Alert, clusters: Sequence[Resource]) -> Alert:
    """Return the alert with the address of the only cluster to which its dimensions refer."""
    selector = cluster_selector(alert)
    expects_name = "cluster_arn" not in alert.dimensions
    if selector.or_else("").startswith("arn:"):
        alert = replace(alert, selects_by_arn=expects_name)
    referred = [cluster for cluster in clusters if _refers_to(selector, cluster)]
    if len(referred) != 1:
        return alert
    (cluster,) = referred
    if cluster.type.startswith("aws_") and _attribute(selector, cluster) in _ARN_ATTRIBUTES:
        alert = replace(alert, selects_by_arn=expects_name)
    return replace(alert, cluster_address=cluster.address)


def _refers_to(selector: Value[str], cluster: Resource) -> bool:
    if not selector.is_unknown:
        return selector.or_else("") in cluster.identities
    if _attribute(selector, cluster) is not None:
        return True
    if f"{referenced_name(selector)}.".startswith(f"{cluster.address}."):
        return True  # It is computed from the cluster, like a name that is cut out of the ARN.
    return _is_same_unknown(selector, cluster.value("cluster_name"))


def _attribute(selector: Value[str], cluster: Resource) -> str | None:
    """Return what follows the cluster's address in a lone placeholder, such as ".arn"."""
    match = _PLACEHOLDER.fullmatch(partial_text(selector))
    if match is None:
        return None
    for address in (cluster.address, _MODULE_PREFIX.sub("", cluster.address)):
        if f"{match[1]}.".startswith(f"{address}."):
            return match[1].removeprefix(address).lower()
    return None


def _is_same_unknown(selector: Value[str], name: Value[object]) -> bool:
    """Return whether two texts have the same known parts, and lack the same input."""
    if not name.is_unknown:
        return False
    selector_text = partial_text(selector)
    name_text = partial_text(name) or f"${{{referenced_name(name)}}}"
    if selector_text == name_text:
        return True
    has_same_parts = _PLACEHOLDER.sub("", selector_text) == _PLACEHOLDER.sub("", name_text)
    return has_same_parts and selector.reason == name.reason
