"""The monitors and rules that the Prometheus servers in the files select.

Source: prometheus-operator.dev/docs, API reference, PrometheusSpec.
"""

from kafkalint.core.phrases import phrase
from kafkalint.core.values import Value, all_of, any_of, known, unknown
from kafkalint.model import Cluster
from kafkalint.model.kubernetes.objects import Field
from kafkalint.model.kubernetes.selectors import selects
from kafkalint.model.monitoring import MonitoringResource, Observer
from kafkalint.syntax.placeholders import FROM_RELEASE, RELEASE_NAME

_PREFIXES = {
    "PodMonitor": "podMonitor",
    "ServiceMonitor": "serviceMonitor",
    "PrometheusRule": "rule",
}
_NAMESPACE_LABEL = "kubernetes.io/metadata.name"
_INSTALLER_LABELS = ("app.kubernetes.io/managed-by", "app.kubernetes.io/instance")
"""Labels that Helm and Argo CD may add to what they install."""


def is_selected(observer: Observer) -> Value[bool]:
    """Return whether a Prometheus loads a monitor or rule; true without an explicit selector."""
    resource = observer.resource
    if resource is None:
        return known(True)
    servers = observer.cluster.monitoring.prometheus_servers
    selectors = (field for server in servers for field in _selectors(server, resource.kind))
    explicit = [selector.place for selector in selectors if selector.is_filled]
    if not explicit:
        return known(True)
    selected = any_of([_is_selected_by(server, resource) for server in servers])
    return selected.at(tuple(explicit))


def required_labels(cluster: Cluster, kind: str) -> dict[str, str]:
    """Return the labels by which the cluster's Prometheus selects resources of a kind."""
    if kind not in _PREFIXES:
        return {}
    for server in cluster.monitoring.prometheus_servers:
        selector, _ = _selectors(server, kind)
        labels = {key: field.word for key, field in selector.get("matchLabels").entries()}
        for expression in selector.get("matchExpressions").items():
            values = [item.word for item in expression.get("values").items()] or ["true"]
            if expression.get("operator").word in ("In", "Exists"):
                labels.setdefault(expression.get("key").word, values[0])
        if labels and all(labels.values()):
            return labels
    return {}


def _selectors(server: MonitoringResource, kind: str) -> tuple[Field, Field]:
    """Return a server's selectors for the labels and the namespaces of resources of a kind."""
    prefix = _PREFIXES[kind]
    return server.spec.get(f"{prefix}Selector"), server.spec.get(f"{prefix}NamespaceSelector")


def _is_selected_by(server: MonitoringResource, resource: MonitoringResource) -> Value[bool]:
    labels, namespaces = _selectors(server, resource.kind)
    if server.kind and labels.is_absent:
        return known(False)
    selected = all_of(
        [_matches_labels(labels, resource), _matches_namespace(namespaces, server, resource)]
    )
    if selected.or_else(True):
        return selected
    excluded = phrase("monitoring.unselected", kind=resource.kind)
    if server.is_kustomized or resource.is_kustomized:
        return unknown(phrase("monitoring.unless-overlay", reason=excluded))
    if resource.kind != "PrometheusRule" and server.spec.get("additionalScrapeConfigs").is_filled:
        return unknown(phrase("monitoring.additional-configs", reason=excluded))
    return selected


def _matches_labels(selector: Field, resource: MonitoringResource) -> Value[bool]:
    if selector.reason:
        return unknown(selector.reason)
    if not selector.is_filled:
        return known(True)
    resource_labels = resource.metadata.get("labels")
    if resource_labels.is_open:
        return unknown(phrase("monitoring.labels-templated", kind=resource.kind))
    labels = dict.fromkeys(_INSTALLER_LABELS, FROM_RELEASE)
    for key, value in resource_labels.texts().items():
        labels[key] = value.or_else(FROM_RELEASE).replace(RELEASE_NAME, FROM_RELEASE)
    return selects(selector, labels)


def _matches_namespace(
    selector: Field, server: MonitoringResource, resource: MonitoringResource
) -> Value[bool]:
    namespace = resource.metadata.get("namespace").word
    server_namespace = server.metadata.get("namespace").word
    if selector.is_absent and server_namespace and namespace not in ("", server_namespace):
        return unknown(phrase("monitoring.one-namespace", name=server_namespace))
    if not selector.is_filled:
        return known(True)
    keys = {key for key, _ in selector.get("matchLabels").entries()}
    keys.update(field.word for field in selector.find("matchExpressions[].key"))
    if keys - {_NAMESPACE_LABEL} or not namespace:
        return unknown(phrase("monitoring.namespace", kind=resource.kind))
    return selects(selector, {_NAMESPACE_LABEL: namespace})
