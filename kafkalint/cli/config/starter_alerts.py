"""A first file of alerting rules, on the metrics that the exporters of a deployment report."""

from __future__ import annotations

from collections.abc import Sequence

from kafkalint.fixes.alert_edits import rule
from kafkalint.knowledge import signals
from kafkalint.model import Cluster
from kafkalint.model.facts.monitoring import proposed_expression, recommended, watched_signals
from kafkalint.model.facts.nodes import OPERATORS

FIRST = ("under-replicated partitions", "offline partitions", "consumer lag")
"""The signals that have rules of their own."""
_RESOURCE = """\
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: kafka
spec:
"""


def expressions(clusters: Sequence[Cluster]) -> dict[str, str]:
    """Return a PromQL expression for each unmonitored signal; "" if no metric exists."""
    unwatched = {
        signal: [
            cluster
            for cluster in clusters
            if signal in (*FIRST, *recommended(cluster))
            and watched_signals(cluster)[signal].or_else(False) is not True
        ]
        for signal in signals.load()
    }
    return {
        signal: next(filter(None, (proposed_expression(cluster, signal) for cluster in group)), "")
        for signal, group in unwatched.items()
        if group
    }


def text(clusters: Sequence[Cluster], alerts: dict[str, str]) -> str:
    """Render the alerts as a PrometheusRule on Kubernetes, otherwise as a rule file."""
    is_resource = any(cluster.platform in (*OPERATORS, "kubernetes") for cluster in clusters)
    lines = ["groups:", "  - name: kafka", "    rules:"]
    lines += [f"      {line}" for signal in alerts for line in rule(signal, alerts[signal])]
    indent = "  " if is_resource else ""
    return (_RESOURCE if is_resource else "") + "".join(f"{indent}{line}\n" for line in lines)
