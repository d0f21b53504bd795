"""The alerts, scrape targets and collectors that watch a cluster."""

from collections.abc import Mapping
from dataclasses import field
from typing import TYPE_CHECKING, NamedTuple

from kafkalint.core.phrases import NO_REASON, Reason, phrase
from kafkalint.core.record import Record
from kafkalint.core.values import Value, absent
from kafkalint.model.addresses import Address, port_of, split_address
from kafkalint.model.entity import FieldGroup, Part
from kafkalint.model.exporter_options import ExporterOptions
from kafkalint.model.inputs import Unit
from kafkalint.model.kinds import AlertSystem
from kafkalint.model.kubernetes.objects import Field
from kafkalint.model.prometheus import PrometheusConfiguration, PrometheusContainer
from kafkalint.model.provisioning import StackState

if TYPE_CHECKING:
    from kafkalint.model.cluster import Cluster


class MonitoringResource(Record):
    """A resource of the Prometheus Operator, or the Helm values for one.

    Attributes:
        kind: Its kind; "" for Helm values.
        is_kustomized: Whether an overlay that was not built may change it.
    """

    kind: str
    metadata: Field
    spec: Field
    is_kustomized: bool


class Observer(Part):
    """An alert, scrape target, collector or Prometheus server, linked to the clusters it watches.

    Attributes:
        release: The Helm release that renders it, or the Kustomize overlay that builds it.
        resource: The resource that defines it.
        service: The Compose service of a Prometheus server, or the one that scrapes a target.
        unknown_cluster_reason: Why it may not be deployed, or may watch another cluster.
    """

    release: Unit | None = None
    resource: MonitoringResource | None = None
    service: PrometheusContainer | None = None
    unknown_cluster_reason: Reason = NO_REASON

    @property
    def is_omitted(self) -> bool:
        """Whether a kustomization, Flux or Argo CD leaves it out."""
        return self.unknown_cluster_reason.key in ("monitoring.omitted", "monitoring.not-applied")


class Alert(Observer):
    """A CloudWatch alarm, Prometheus or Grafana alerting rule, or Datadog monitor.

    A rule yields one alert per metric in its `expression`.

    Attributes:
        dimensions: The label filters of the metric.
        functions: The functions applied before the comparison, outermost first.
        comparison: "gt", "gte", "lt", "lte", "eq" or "ne"; CloudWatch's own word for any other.
        condition: A second comparison and threshold, which Grafana applies to the result.
        period: The evaluation period in seconds.
        duration: How many seconds the condition must hold.
        exclusions: The label values that it filters out, separated by "|".
        schema: The exact dimension names that CloudWatch requires of the metric; None if the
            metric may have more than `dimensions`.
        stack: The stack that declares it.
        cluster_address: The cluster resource of that stack to which its dimensions refer.
    """

    system: AlertSystem = "prometheus"
    metric: Value[str] = absent()
    reported_as: Value[str] = absent()  # the exporter's name for the metric, if different
    dropped_reason: Reason = NO_REASON  # why the JMX exporter may omit the metric
    namespace: Value[str] = absent()
    dimensions: dict[str, Value[str]] = field(default_factory=dict)
    unknown_dimensions_reason: Reason = NO_REASON  # why there may be others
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
    is_embedded: bool = False  # its file is no rule file, but holds or generates one
    part_of: str = ""  # the topmost composite alarm above it, if none of them notifies
    exclusions: dict[str, str] = field(default_factory=dict)
    schema: tuple[str, ...] | None = None
    stack: StackState | None = None
    cluster_address: str = ""
    selects_by_arn: bool = False  # it has the cluster's ARN in place of the name
    region: Value[str] = absent()  # of a CloudWatch alarm

    def shares_stack_with(self, cluster: Cluster) -> bool:
        """Return whether one evaluation of a stack declares both it and the cluster."""
        return cluster.provisioned is not None and cluster.provisioned.stack is self.stack


class MetricFilter(NamedTuple):
    """A relabeling step that keeps or drops samples by the name of their metric.

    Attributes:
        pattern: The regular expression for the whole name; unknown if it covers other labels too.
    """

    keeps: bool
    pattern: Value[str]


class ScrapeTarget(Observer):
    """A Prometheus target such as "kafka-1:7071"; unknown with service discovery.

    A `monitor` of the operator ("PodMonitor" or "ServiceMonitor") finds what has all `labels`
    and one of the `ports`, by name or number.
    """

    address: Value[str] = absent()
    job: str = ""  # the name of its scrape job
    monitor: str = ""
    labels: dict[str, str] = field(default_factory=dict)
    namespaces: tuple[str, ...] = ()  # those that a monitor searches; none if it may be any
    ports: tuple[str, ...] = ()
    service_selectors: tuple[Mapping[str, str], ...] = ()  # of the Services that it may select
    metric_filters: tuple[MetricFilter, ...] = ()
    may_find_kafka_pods: bool = True  # false for a job that looks for other things, such as nodes
    is_shared: bool = False  # several clusters have something with this name
    configuration: PrometheusConfiguration | None = None  # None for a job in another tool's file

    @property
    def searches_default_namespace(self) -> bool:
        """Whether it is a monitor that searches only the namespace which its installer chooses."""
        if not self.monitor or self.resource is None:
            return False
        has_selector = not self.resource.spec.get("namespaceSelector").is_absent
        return not has_selector and self.resource.metadata.get("namespace").is_absent

    @property
    def host(self) -> str:
        """The host of the address, "" if that is not known."""
        host, port = split_address(self.address.or_else(""))
        return host if port else ""

    @property
    def port(self) -> int:
        """The port of the address, 0 if that is not known."""
        port = port_of(self.address.or_else(""))
        return int(port) if port.isdigit() else 0


class Collector(Observer):
    """An exporter or an agent's check that is not among the related services of a cluster.

    Attributes:
        exporter: Its name in `schemas/data/alerts.yaml`.
        addresses: The addresses to which it connects, as far as they are known.
        is_local: Whether it watches the pod or container on which it is configured.
        options: Its command line, if it is a kafka_exporter.
    """

    exporter: str = ""
    addresses: tuple[Address, ...] = ()
    is_local: bool = False
    options: ExporterOptions | None = None


_NO_ALERTS_IN_FILES = (phrase("unknown.alerts-missing"), phrase("unknown.alarms-missing"))


class Monitoring(FieldGroup):
    """The alerts and Prometheus targets that watch a cluster."""

    alerts: tuple[Alert, ...] = ()
    unknown_alerts_reason: Reason = phrase("unknown.alerts-missing")  # empty if these are all
    scrape_targets: tuple[ScrapeTarget, ...] = ()
    prometheus_servers: tuple[MonitoringResource, ...] = ()
    collectors: tuple[Collector, ...] = ()
    jmx_sample: str = ""  # a metric that shows how the JMX exporter of its chart names them

    @property
    def unread_alerts_reason(self) -> Reason:
        """Why the files themselves may have more alerts than were read."""
        if self.unknown_alerts_reason in _NO_ALERTS_IN_FILES:
            return NO_REASON
        return self.unknown_alerts_reason
