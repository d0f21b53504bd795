"""Alerts and Prometheus scrape targets."""

from __future__ import annotations

from kafkalint.core.record import field
from kafkalint.core.values import Value, absent
from kafkalint.model.entity import Part


class Alert(Part):
    """A CloudWatch alarm, Prometheus or Grafana alerting rule, or Datadog monitor.

    A rule yields one alert per metric in its `expression`.

    Attributes:
        dimensions: The label filters of the metric.
        functions: The functions applied before the comparison, outermost first.
        comparison: "gt", "gte", "lt", "lte", "eq" or "ne".
        condition: A second comparison and threshold, which Grafana applies to the result.
        period: The evaluation period in seconds.
        duration: How many seconds the condition must hold.
    """

    system: str = "prometheus"  # or "grafana", "datadog", "cloudwatch"
    metric: Value[str] = absent()
    reported_as: Value[str] = absent()  # the exporter's name for the metric, if different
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
    part_of: str = ""  # the composite alarm that includes it and acts for it


class ScrapeTarget(Part):
    """A Prometheus target such as "kafka-1:7071"; unknown with service discovery.

    A `monitor` of the operator ("PodMonitor" or "ServiceMonitor") finds what has all `labels`
    and one of the `ports`, by name or number.
    """

    address: Value[str] = absent()
    monitor: str = ""
    labels: dict[str, str] = field(default_factory=dict)
    namespaces: tuple[str, ...] = ()  # those that a monitor searches; none if it may be any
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
