"""What watches a cluster: alerts, and where Prometheus collects metrics."""

from __future__ import annotations

from kafkalint.core.record import field
from kafkalint.core.values import Value, absent
from kafkalint.model.entity import Part


class Alert(Part):
    """One alarm of CloudWatch, alerting rule of Prometheus or Grafana, or monitor of Datadog.

    An alerting rule is one alert for each metric in its `expression`: `dimensions` are the labels
    that this must have, and `functions` are applied to it before the comparison, the outermost
    first. What the metric stands for (under-replicated partitions, lag…) is a fact, not a field.
    `comparison` is "gt", "gte", "lt", "lte", "eq" or "ne"; `condition` is another one with its
    threshold, which Grafana applies to what the first one leaves; `period` and `duration` (how long
    it has to hold) are seconds.
    """

    system: str = "prometheus"  # or "grafana", "datadog", "cloudwatch"
    metric: Value[str] = absent()
    reported_as: Value[str] = absent()  # what its exporter calls the metric, if not so
    namespace: Value[str] = absent()
    dimensions: dict[str, Value[str]] = field(default_factory=dict)
    unknown_dimensions_reason: str = ""  # why there may be others
    expression: Value[str] = absent()
    functions: tuple[str, ...] = ()
    statistic: Value[str] = absent()  # "Maximum", "Average", "Sum"…
    comparison: Value[str] = absent()
    threshold: Value[float] = absent()
    condition: Value[tuple[str, float]] = absent()
    period: Value[int] = absent()
    evaluation_periods: Value[int] = absent()
    datapoints: Value[int] = absent()
    duration: Value[float] = absent()
    missing_data: Value[str] = absent()
    actions: Value[tuple[str, ...]] = absent()
    enabled: Value[bool] = absent()
    labels: dict[str, str] = field(default_factory=dict)  # of the rule, which route it
    is_combined: bool = False  # one of several metrics that decide together
    is_shared: bool = False  # it watches several clusters
    unknown_cluster_reason: str = ""  # why it may watch another cluster instead of this one
    part_of: str = ""  # the alarm that is made of it and others, and acts for them


class ScrapeTarget(Part):
    """An address in a job of Prometheus ("kafka-1:7071"); unknown where it finds them itself.

    A `monitor` of the operator ("PodMonitor" or "ServiceMonitor") finds what has all `labels`
    and one of the `ports`, by name or number.
    """

    address: Value[str] = absent()
    monitor: str = ""
    labels: dict[str, str] = field(default_factory=dict)
    ports: tuple[str, ...] = ()
    is_shared: bool = False  # several clusters have something with this name

    @property
    def host(self) -> str:
        """The host of the address, "" if that is not known."""
        text: str = self.address.or_else("")
        return text.rpartition(":")[0]

    @property
    def port(self) -> int:
        """The port of the address, 0 if that is not known."""
        text: str = self.address.or_else("").rpartition(":")[2]
        return int(text) if text.isdigit() else 0
