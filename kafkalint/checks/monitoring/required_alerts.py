"""Coverage of the required signals by alerts that pass all checks."""

from __future__ import annotations

from kafkalint.checks.monitoring.alert_conditions import alert_condition
from kafkalint.checks.monitoring.alert_metrics import alert_metric
from kafkalint.core.values import Value, all_of, any_of, known, unknown
from kafkalint.model import Alert, Cluster
from kafkalint.model.facts.monitoring import may_have_replicas, notifies, watches


def working_alerts(cluster: Cluster) -> dict[str, Value[bool]]:
    """Return whether a working alert watches each of the signals that the guide requires.

    Managed platforms other than MSK with Standard brokers publish only consumer lag, and a single
    broker has no replicas that could fall behind.
    """
    required = {"consumer lag": ["consumer lag"]}
    if cluster.managed is None or cluster.managed.service == "msk":
        required = {"offline partitions": ["offline partitions"], **required}
        if may_have_replicas(cluster):
            replicas = ["under-replicated partitions", "partitions below min.insync.replicas"]
            required = {replicas[0]: replicas, **required}
    reason = cluster.unknown_alerts_reason
    elsewhere = [unknown(reason, cluster.anchor)] if reason else []
    return {
        name: any_of(
            [*(_works(x, signal) for x in cluster.alerts for signal in any_signal), *elsewhere]
        )
        for name, any_signal in required.items()
    }


def _works(alert: Alert, signal: str) -> Value[bool]:
    is_watching = watches(alert, signal)
    if not is_watching.or_else(False):
        return is_watching
    results = (alert_condition(alert), alert_metric(alert))
    if problems := [problem for result in results for problem in result.problems]:
        return known(False, *problems[0].origins)
    return all_of([notifies(alert), *(result.unknown for result in results if result.unknown)])
