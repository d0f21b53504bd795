"""Checks that Prometheus scrapes ports that serve metrics."""

from __future__ import annotations

from kafkalint.checks import Problem, Problems, check
from kafkalint.core.regex import regex
from kafkalint.core.values import unknown
from kafkalint.model import ScrapeTarget
from kafkalint.model.facts.listeners.resolution import listeners
from kafkalint.model.facts.monitoring import AGENT_PORT, exposes_metrics, scraped_node

_OWN_EXPORTER = regex(r"EXPORTER|PROMETHEUS|METRICS")
"""In the names of variables that make some images expose metrics."""


@check
def scraped_port(target: ScrapeTarget) -> Problems:
    """Yield the reason why a target has no metrics, unless an unknown agent may serve them."""
    if target.monitor:
        yield from _strimzi_monitor(target)
        return
    node, port, anchor = scraped_node(target), target.port, target.anchor
    if node is None or node.container is None or not port:
        return
    listener = next(
        (listener for listener in listeners(node) if listener.port.or_else(0) == port), None
    )
    options = " ".join(option.or_else("") or "" for option in node.jvm_options)
    agents, exposed = tuple(AGENT_PORT.findall(options)), exposes_metrics(node)
    if listener is not None:
        yield Problem("kafka-listener", (anchor, *listener.port.origins), listener=listener)
    elif f"jmxremote.port={port} " in f"{options} ":
        yield Problem("jmx-port")
    elif str(port) in agents or (exposed.need() and not agents):
        return
    elif agents:
        yield Problem("exporter-port-differs", (anchor, *exposed.origins), ports=agents)
    elif any(_OWN_EXPORTER.search(variable.name) for variable in node.container.variables):
        yield unknown("the image may expose metrics itself", anchor)
    else:
        yield Problem("exporter-missing", (anchor, *exposed.origins))


def _strimzi_monitor(target: ScrapeTarget) -> Problems:
    # Only pods have the port: Strimzi's CHANGELOG.md for 0.20.0, and MetricsModel.
    if target.monitor == "ServiceMonitor":
        yield Problem("service-monitor")
    elif target.ports and not {"tcp-prometheus", "9404"}.intersection(target.ports):
        yield Problem("pod-port-unknown")
