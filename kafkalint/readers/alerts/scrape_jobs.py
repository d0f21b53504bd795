"""Targets of Prometheus scrape jobs, PodMonitors and ServiceMonitors.

Sources: prometheus-operator.dev/docs, API reference; prometheus.io/docs, Configuration.
"""

from __future__ import annotations

from collections.abc import Iterator

from kafkalint.core.values import Value, known, unknown
from kafkalint.model import ScrapeTarget
from kafkalint.syntax.placeholders import placeholder
from kafkalint.syntax.tree_node import Mapping, Scalar

_PORTS = ("port", "targetPort", "portNumber")


def targets(node: Mapping) -> Iterator[ScrapeTarget]:
    """Yield the targets of `node` if it is a scrape job or a monitor."""
    kind = node.word("kind")
    if kind in ("PodMonitor", "ServiceMonitor"):
        yield from _monitor_targets(kind, node)
    elif node.scalar("job_name") is not None:
        yield from _job_targets(node)


def _monitor_targets(kind: str, node: Mapping) -> Iterator[ScrapeTarget]:
    name, selector = node.scalar("metadata", "name"), node.mapping("spec", "selector")
    endpoints = node.sequence("spec", "endpoints") or node.sequence("spec", "podMetricsEndpoints")
    if name is None or selector is None or endpoints is None:
        return
    labels = {entry.key.text: entry.value for entry in selector.mapping("matchLabels") or ()}
    ports = [port for endpoint in endpoints for key in _PORTS if (port := endpoint.scalar(key))]
    yield ScrapeTarget(
        f"{kind} {name.text}",
        (ports or [name])[0].origin,
        address=unknown(f"a {kind} finds the targets", name.origin),
        monitor=kind,
        labels={key: value.text for key, value in labels.items() if isinstance(value, Scalar)},
        namespaces=_namespaces(node),
        ports=tuple([port.text for port in ports]),
    )


def _namespaces(monitor: Mapping) -> tuple[str, ...]:
    """Return the namespaces that a monitor searches, by default its own; none if unknown."""
    selector = monitor.get("spec", "namespaceSelector")
    listed = monitor.sequence("spec", "namespaceSelector", "matchNames") or ()
    names = [item.text if isinstance(item, Scalar) else "" for item in listed]
    if selector is None:
        names = [monitor.word("metadata", "namespace")]
    elif selector.word("any") not in ("", "false"):
        return ()
    return tuple(names) if all(name and not placeholder(name) for name in names) else ()


def _job_targets(job: Mapping) -> Iterator[ScrapeTarget]:
    """Yield a job's targets, including an unknown one if the list is incomplete."""
    name = job.scalar("job_name")
    if name is None:
        return
    discovery_key = next((key for key in job.entries if key.endswith("_sd_configs")), "")
    if discovery_key:
        yield _target(name, unknown(f"{discovery_key} finds the targets", name.origin))
    if _is_relabelled(job):  # an exporter such as blackbox is asked about the targets instead
        yield _target(name, unknown("the job changes the addresses of its targets", name.origin))
        return
    for group in job.sequence("static_configs") or ():
        for address in group.sequence("targets") or ():
            if isinstance(address, Scalar):
                is_open = placeholder(address.text) is not None
                reason = "a template fills in the address"
                origin = address.origin
                yield _target(
                    address, unknown(reason, origin) if is_open else known(address.text, origin)
                )


def _target(written: Scalar, address: Value[str]) -> ScrapeTarget:
    return ScrapeTarget(written.text, written.origin, address=address)


def _is_relabelled(job: Mapping) -> bool:
    steps = job.sequence("relabel_configs") or ()
    return any(step.word("target_label") == "__address__" for step in steps)
