"""Collection of the CloudWatch metrics that show the state of an MSK cluster."""

from collections.abc import Sequence
from datetime import UTC, datetime, timedelta

from msgspec.structs import replace

from kafkalint import __version__
from kafkalint.core.phrases import verbatim
from kafkalint.knowledge import msk_metrics, platforms
from kafkalint.model import Cluster
from kafkalint.model.cluster import platform_of
from kafkalint.network.aws.calls import CALLS, Refused, Region
from kafkalint.readers.live.snapshot import CloudWatch, MetricSeries, Refusal, Snapshot

QUERIES_PER_REQUEST = 500  # the limit of GetMetricData
MAX_LAG_SERIES = 5_000  # our choice, which bounds the time and the charge of an audit

_CLUSTER_METRICS = (msk_metrics.ACTIVE_CONTROLLER, msk_metrics.PARTITIONS, msk_metrics.OFFLINE)
_BROKER_METRICS = (msk_metrics.UNDER_MIN_ISR, msk_metrics.UNDER_REPLICATED, msk_metrics.DISK_USED)


def take(region: Region, name: str, state: str, cluster: Cluster) -> Snapshot:
    """Return a snapshot with the recent metrics of a cluster, and the requests that failed.

    Args:
        region: The region of the cluster.
        name: Its name in AWS.
        state: Its state in AWS, such as "ACTIVE".
        cluster: Its description from the AWS API.
    """
    now = datetime.now(UTC)
    broker_count = cluster.managed.brokers.or_else(0) if cluster.managed else 0
    release = cluster.managed.release.or_else("") if cluster.managed else ""
    reader = _Reader(region, name, cluster, now)
    wanted = [*reader.broker_series(broker_count), *reader.lag_series()]
    series = reader.with_points(wanted)
    metrics = CloudWatch(
        cluster=name,
        region=region.name,
        platform=cluster.platform,
        brokers=broker_count,
        uses_zookeeper=platforms.msk_uses_zookeeper(release),
        state=state,
        series=tuple(series),
        refusals=tuple(dict.fromkeys(reader.refusals)),
    )
    return Snapshot(
        tool=f"kafkalint {__version__}",
        taken_at=now.strftime("%Y-%m-%dT%H:%M:%SZ"),
        complete=True,
        cloudwatch=metrics,
    )


class _Reader:
    """Lists and fetches the series of one cluster, continuing after failed calls."""

    def __init__(self, region: Region, name: str, cluster: Cluster, now: datetime) -> None:
        self.refusals: list[Refusal] = []
        self._region = region
        self._cluster_dimension = {"Name": msk_metrics.CLUSTER_DIMENSION, "Value": name}
        self._platform = platform_of(cluster)
        self._minute = now.replace(second=0, microsecond=0)

    def broker_series(self, count: int) -> list[MetricSeries]:
        """Return the series that `count` provisioned brokers and their controller can publish."""
        if not count:
            return []
        series = [MetricSeries(metric) for metric in _CLUSTER_METRICS]
        series.append(MetricSeries(msk_metrics.ACTIVE_CONTROLLER, statistic="SampleCount"))
        # IDs start at 1, but the removal of brokers leaves gaps.
        ids = set(range(1, count + 1))
        for (text,) in self._list(msk_metrics.UNDER_REPLICATED, msk_metrics.BROKER_DIMENSION):
            if text.isdecimal():
                ids.add(int(text))
        for metric in _BROKER_METRICS:
            series += [MetricSeries(metric, broker=number) for number in sorted(ids)]
        return series

    def lag_series(self) -> list[MetricSeries]:
        """Return a series for each consumer group and topic."""
        metric = msk_metrics.LAG
        pairs = self._list(metric, msk_metrics.GROUP_DIMENSION, msk_metrics.TOPIC_DIMENSION)
        if len(pairs) > MAX_LAG_SERIES:
            error = f"only {MAX_LAG_SERIES:,} of {len(pairs):,} consumer lag metrics were read"
            self.refusals.append(Refusal(CALLS["metrics"].action, metric, "limit", error))
        return [
            MetricSeries(metric, self._platform.lag_statistic, group=group, topic=topic)
            for group, topic in pairs[:MAX_LAG_SERIES]
        ]

    def with_points(self, wanted: Sequence[MetricSeries]) -> list[MetricSeries]:
        """Return the series with their data points. One that cannot be read has none."""
        series: list[MetricSeries] = []
        for start in range(0, len(wanted), QUERIES_PER_REQUEST):
            try:
                series += self._fetch(wanted[start : start + QUERIES_PER_REQUEST])
            except Refused as refused:
                for unread in wanted[start:]:
                    self._record(refused, unread.metric)
                return [*series, *wanted[start:]]
        return series

    def _list(self, metric: str, *names: str) -> list[tuple[str, ...]]:
        """Return the values of the dimensions `names`, for the series that have no others."""
        try:
            listed = self._region.pages(
                "metrics",
                Namespace=self._platform.metrics_namespace,
                MetricName=metric,
                Dimensions=[self._cluster_dimension],
                RecentlyActive="PT3H",  # the only valid value; the default is two weeks
            )
        except Refused as refused:
            self._record(refused, metric)
            return []
        values = set()
        for item in listed:
            dimensions = {entry["Name"]: entry["Value"] for entry in item.get("Dimensions", ())}
            if dimensions.keys() == {msk_metrics.CLUSTER_DIMENSION, *names}:
                values.add(tuple(dimensions[name] for name in names))
        return sorted(values)

    def _fetch(self, batch: Sequence[MetricSeries]) -> list[MetricSeries]:
        by_id = {f"m{index}": series for index, series in enumerate(batch)}
        results = self._region.pages(
            "metric data",
            MetricDataQueries=[self._query(key, series) for key, series in by_id.items()],
            StartTime=self._minute - timedelta(minutes=msk_metrics.MAX_AGE_MINUTES),
            EndTime=self._minute + timedelta(minutes=1),
        )
        points: dict[str, dict[int, float]] = {key: {} for key in by_id}
        statuses: dict[str, str] = {}
        for result in results:  # A series can continue on the next page.
            times = [int(time.timestamp() * 1000) for time in result.get("Timestamps", ())]
            points[result["Id"]].update(zip(times, result.get("Values", ()), strict=True))
            statuses[result["Id"]] = result.get("StatusCode", "Complete")
        for key, status in statuses.items():
            if status != "Complete":
                action = CALLS["metric data"].action
                refused = Refused(action, verbatim(status), status == "Forbidden")
                self._record(refused, by_id[key].metric)
                points[key].clear()
        return [replace(series, points=points[key]) for key, series in by_id.items()]

    def _query(self, key: str, series: MetricSeries) -> dict[str, object]:
        dimensions = [self._cluster_dimension]
        if series.broker is not None:
            dimensions.append({"Name": msk_metrics.BROKER_DIMENSION, "Value": str(series.broker)})
        if series.group:
            dimensions.append({"Name": msk_metrics.GROUP_DIMENSION, "Value": series.group})
            dimensions.append({"Name": msk_metrics.TOPIC_DIMENSION, "Value": series.topic})
        metric = {
            "Namespace": self._platform.metrics_namespace,
            "MetricName": series.metric,
            "Dimensions": dimensions,
        }
        stat = {"Metric": metric, "Period": msk_metrics.PERIOD_SECONDS, "Stat": series.statistic}
        return {"Id": key, "MetricStat": stat}

    def _record(self, refused: Refused, metric: str) -> None:
        kind = "permission" if refused.is_permission else "error"
        self.refusals.append(Refusal(refused.action, metric, kind, str(refused.reason)))
