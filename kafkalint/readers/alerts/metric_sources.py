"""The targets of Prometheus's scrape jobs and monitors."""

from collections.abc import Iterable, Iterator
from dataclasses import replace
from typing import Literal

from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Value, known, unknown
from kafkalint.model import ScrapeTarget
from kafkalint.model.monitoring import MetricFilter
from kafkalint.model.prometheus import PrometheusConfiguration
from kafkalint.syntax.placeholders import literal, placeholder
from kafkalint.syntax.tree_node import Mapping, Node, Scalar

type _MonitorKind = Literal["PodMonitor", "ServiceMonitor"]

_MONITOR_KINDS: tuple[_MonitorKind, ...] = ("PodMonitor", "ServiceMonitor")
_PORTS = ("port", "targetPort", "portNumber")

_KAFKA_PODS = regex(
    r"(?i)strimzi_io_(?:broker|cluster|pool)|9404|tcp-prometheus|kafka(?![-_]?[a-z])"
    r"|kafka[-_](?:bootstrap|broker|cluster|exporter|jmx|metrics)"
)
"""Matches a name or a port of Strimzi's pods, but not another program such as kafka-ui."""
_DOMAIN = regex(r"\.[^:]*")


def scrape_targets(node: Mapping) -> Iterator[ScrapeTarget]:
    """Yield the targets of `node` if it is a scrape job or a monitor.

    Sources: prometheus-operator.dev/docs, API reference; prometheus.io/docs, Configuration.
    """
    kind = node.word("kind")
    if kind in _MONITOR_KINDS:
        yield from _monitor_targets(kind, node)
    elif node.scalar("job_name") is not None:
        filters = tuple(_metric_filters(node.sequence("metric_relabel_configs") or ()))
        namespaces = _job_namespaces(node)
        may_find_pods = _may_find_kafka_pods(node)
        for target in _job_targets(node):
            yield replace(
                target,
                job=node.word("job_name"),
                metric_filters=filters,
                may_find_kafka_pods=may_find_pods,
                namespaces=namespaces,
            )


def configurations_by_job(nodes: Iterable[Mapping]) -> dict[int, PrometheusConfiguration]:
    """Return the configuration of Prometheus around each scrape job, by the `id` of its node.

    Agents and charts take the same jobs below a key of their own, so only whole documents count.

    Args:
        nodes: All mappings of a file and of the files that it embeds, in document order.
    """
    configurations = {}
    nested: set[int] = set()
    for node in nodes:
        if id(node) in nested:
            continue
        nested.update(map(id, node.all()))
        jobs = node.entry("scrape_configs")
        if jobs is None:
            continue
        patterns = tuple(filter(None, _texts(node.get("rule_files"))))
        origin = (node.entry("rule_files") or jobs).origin
        configuration = PrometheusConfiguration(known(patterns, origin), "remote_write" in node)
        configurations.update(dict.fromkeys(map(id, jobs.value.all()), configuration))
    return configurations


def _job_namespaces(job: Mapping) -> tuple[str, ...]:
    """Return the namespaces in which a job discovers targets; none if it may be any."""
    names: list[str] = []
    for config in job.sequence("kubernetes_sd_configs") or ():
        listed = config.sequence("namespaces", "names")
        if not listed or config.get("namespaces", "own_namespace"):
            return ()
        names += [item.text for item in listed if isinstance(item, Scalar)]
    return () if "static_configs" in job or any(map(placeholder, names)) else tuple(names)


def _keeps_named_pods(job: Mapping) -> bool:
    """Return whether a job keeps only the pods with certain labels or names."""
    for step in job.sequence("relabel_configs") or ():
        labels = [
            item.text for item in step.sequence("source_labels") or () if isinstance(item, Scalar)
        ]
        is_by_name = any("_pod_label_" in label or label.endswith("_pod_name") for label in labels)
        if step.word("action").lower() == "keep" and is_by_name:
            return True
    return False


def _may_find_kafka_pods(job: Mapping) -> bool:
    """Return whether a job discovers pods, or looks for Kafka by a Service or an address."""
    roles = {config.word("role").lower() for config in job.sequence("kubernetes_sd_configs") or ()}
    if "pod" in roles and not _keeps_named_pods(job):
        return True
    if roles and roles <= {"node", "ingress"}:
        return False
    texts = _selecting_texts(job) or _texts(job)
    return any(map(_KAFKA_PODS.search, texts))


def _selecting_texts(job: Mapping) -> list[str]:
    """Return a job's addresses, and the labels and names that it keeps, without namespaces."""
    texts = []
    for group in job.sequence("static_configs") or ():
        texts += [_DOMAIN.sub("", address) for address in _texts(group.get("targets"))]
    for step in job.sequence("relabel_configs") or ():
        labels = _texts(step.get("source_labels"))
        is_by_name = any("_label_" in label or label.endswith("_name") for label in labels)
        if step.word("action").lower() == "keep" and is_by_name:
            texts += _texts(step)
    return texts


def _texts(node: Node | None) -> list[str]:
    if node is None:
        return []
    return [child.text for child in node.all() if isinstance(child, Scalar)]


def _metric_filters(steps: Iterable[Node]) -> Iterator[MetricFilter]:
    for step in steps:
        action = step.word("action").lower()
        source_labels = step.sequence("source_labels") or step.sequence("sourceLabels") or ()
        labels = [label.text for label in source_labels if isinstance(label, Scalar)]
        if action == "keep" and "__name__" in labels and len(labels) > 1:
            yield MetricFilter(True, unknown(phrase("monitoring.relabeled"), step.origin))
        elif action in ("keep", "drop") and labels == ["__name__"]:
            pattern = known(step.word("regex") or ".*", step.origin)
            yield MetricFilter(action == "keep", literal(pattern))


def _monitor_targets(kind: _MonitorKind, node: Mapping) -> Iterator[ScrapeTarget]:
    name = node.scalar("metadata", "name")
    selector = node.mapping("spec", "selector")
    endpoints = node.sequence("spec", "endpoints") or node.sequence("spec", "podMetricsEndpoints")
    if name is None or selector is None or endpoints is None:
        return

    ports: list[Scalar] = []
    filters: list[MetricFilter] = []
    for endpoint in endpoints:
        ports += [port for key in _PORTS if (port := endpoint.scalar(key))]
        filters += _metric_filters(endpoint.sequence("metricRelabelings") or ())
    yield ScrapeTarget(
        f"{kind} {name.text}",
        ports[0].origin if ports else name.origin,
        address=unknown(phrase("monitoring.discovery-resource", kind=kind), name.origin),
        monitor=kind,
        labels=_match_labels(selector),
        namespaces=_namespaces(node),
        ports=tuple(port.text for port in ports),
        metric_filters=tuple(filters),
    )


def _match_labels(selector: Mapping) -> dict[str, str]:
    entries = selector.mapping("matchLabels") or ()
    return {
        entry.key.text: entry.value.text for entry in entries if isinstance(entry.value, Scalar)
    }


def with_services(target: ScrapeTarget, services: Iterable[Mapping]) -> ScrapeTarget:
    """Return a ServiceMonitor with the pod selectors of the Services that may have its labels."""
    if target.monitor != "ServiceMonitor":
        return target
    selectors = []
    for service in services:
        selector = service.mapping("spec", "selector")
        if selector is not None and _may_have_labels(service, target.labels):
            selectors.append({key: selector.word(key) for key in selector.entries})
    return replace(target, service_selectors=tuple(selectors))


def _may_have_labels(service: Mapping, labels: dict[str, str]) -> bool:
    for key, wanted in labels.items():
        actual = service.word("metadata", "labels", key)
        if actual != wanted and not placeholder(actual + wanted):
            return False
    return True


def _namespaces(monitor: Mapping) -> tuple[str, ...]:
    """Return the namespaces that a monitor searches, by default its own; none if unknown."""
    selector = monitor.get("spec", "namespaceSelector")
    if selector is None:
        names = [monitor.word("metadata", "namespace")]
    elif selector.word("any") not in ("", "false"):
        return ()
    else:
        names = []
        for item in selector.sequence("matchNames") or ():
            if not isinstance(item, Scalar):
                return ()
            names.append(item.text)

    if all(name and not placeholder(name) for name in names):
        return tuple(names)
    return ()


def _job_targets(job: Mapping) -> Iterator[ScrapeTarget]:
    """Yield a job's targets, including an unknown one if the list is incomplete."""
    name = job.scalar("job_name")
    if name is None:
        return
    discovery_key = next((key for key in job.entries if key.endswith("_sd_configs")), "")
    if discovery_key:
        yield _target(name, unknown(phrase("monitoring.discovery", key=discovery_key), name.origin))
    if _is_relabelled(job):  # Prometheus scrapes an exporter such as blackbox, not the targets.
        yield _target(name, unknown(phrase("monitoring.relabeled"), name.origin))
        return
    for group in job.sequence("static_configs") or ():
        for address in group.sequence("targets") or ():
            if isinstance(address, Scalar):
                yield _target(address, _static_address(address))


def _static_address(address: Scalar) -> Value[str]:
    if placeholder(address.text) is not None:
        return unknown(phrase("monitoring.address-templated"), address.origin)
    return known(address.text, address.origin)


def _target(name: Scalar, address: Value[str]) -> ScrapeTarget:
    return ScrapeTarget(name.text, name.origin, address=address)


def _is_relabelled(job: Mapping) -> bool:
    steps = job.sequence("relabel_configs") or ()
    return any(step.word("target_label") == "__address__" for step in steps)
