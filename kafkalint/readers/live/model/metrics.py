"""Conversion of CloudWatch data points to the state that they prove.

A missing data point never counts as zero. So a count is a lower bound unless every broker or group
has data, and zero offline partitions needs an active controller in the same minute. "No active
controller" needs a zero from every broker in two consecutive minutes, and is unknown with KRaft,
whose controllers are not brokers.
"""

import math
from collections import defaultdict
from dataclasses import replace
from datetime import datetime

from msgspec import structs

from kafkalint.core.phrases import NO_REASON, Reason, joined, phrase
from kafkalint.core.values import Origin, Value, known, unknown
from kafkalint.knowledge import msk_metrics, platforms
from kafkalint.model import Cluster, ConsumerGroup
from kafkalint.model.running import Metrics
from kafkalint.readers.live.model.settings import logical_origin
from kafkalint.readers.live.snapshot import CloudWatch, MetricSeries, Snapshot

SOURCE = "CloudWatch"
_MINUTE_MS = 60_000
_MAX_DELAY_MS = 2 * _MINUTE_MS
"""Our choice: a series that ends this long before the others of its metric has stopped."""
_MINUTES_WITHOUT_CONTROLLER = 2
"""In a single minute, the samples can miss a controller that moves to another broker."""


def with_metrics(cluster: Cluster, snapshot: Snapshot) -> Cluster:
    """Return the cluster with the state that the snapshot's metrics showed when it was taken."""
    if snapshot.cloudwatch is None:
        return cluster
    try:
        read_at = datetime.fromisoformat(snapshot.taken_at).timestamp()
    except ValueError:
        return cluster  # Data of unknown age proves nothing.
    data = _RecentData(snapshot.cloudwatch, read_at)
    groups = data.consumer_groups()
    return replace(cluster, consumer_groups=groups, published_metrics=data.metrics())


def _origin(metric: str) -> Origin:
    return logical_origin(f"{SOURCE} {metric}")


class _RecentData:
    """The data points that are recent enough to count."""

    def __init__(self, cloudwatch: CloudWatch, read_at: float) -> None:
        self._cloudwatch = cloudwatch
        self._read_at = read_at
        self._used_times: set[int] = set()
        self._series: defaultdict[str, list[MetricSeries]] = defaultdict(list)
        oldest = read_at * 1000 - msk_metrics.MAX_AGE_MINUTES * _MINUTE_MS
        newest = read_at * 1000 + _MINUTE_MS
        for series in cloudwatch.series:
            recent = {time: n for time, n in series.points.items() if oldest <= time <= newest}
            self._series[series.metric].append(structs.replace(series, points=recent))

    def metrics(self) -> Metrics:
        """Return the state of the controller, the partitions and the disks."""
        has_controller = self._has_controller()
        partitions = self._controller_count(msk_metrics.PARTITIONS, has_controller)
        offline = self._controller_count(msk_metrics.OFFLINE, has_controller)
        under_min_isr = self._broker_total(msk_metrics.UNDER_MIN_ISR)
        under_replicated = self._broker_total(msk_metrics.UNDER_REPLICATED)
        disks = self._disk_usage()
        gaps = {
            "controllers": has_controller.reason,
            "partitions": offline.reason or self._broker_gap(msk_metrics.UNDER_REPLICATED),
            "min_isr": self._broker_gap(msk_metrics.UNDER_MIN_ISR),
            "disks": self._broker_gap(msk_metrics.DISK_USED),
            "lag": self._lag_gap(),
        }
        state = self._cloudwatch.state
        return Metrics(
            source=SOURCE,
            read_at=self._read_at,
            measured_at=min(self._used_times) / 1000 if self._used_times else None,
            has_controller=has_controller,
            partitions=partitions,
            offline=offline,
            under_min_isr=under_min_isr,
            under_replicated=under_replicated,
            disk_used_percent=disks,
            incomplete={part: reason for part, reason in gaps.items() if reason},
            unusable_state=state if state in platforms.MSK_UNUSABLE_STATES else "",
        )

    def consumer_groups(self) -> tuple[ConsumerGroup, ...]:
        """Return the groups with a recent lag. MSK also publishes it for those without members."""
        lags: defaultdict[str, dict[str, Value[int]]] = defaultdict(dict)
        for series, lag in self._latest(msk_metrics.LAG):
            lags[series.group][series.topic] = known(lag, logical_origin(f"group {series.group}"))
        for series in self._series[msk_metrics.LAG]:
            if series.group in lags:
                lags[series.group].setdefault(series.topic, unknown(phrase("metrics.some-groups")))
        state: Value[str] = unknown(phrase("metrics.needs-brokers"))
        return tuple(
            ConsumerGroup(name, logical_origin(f"group {name}"), state=state, lag=by_topic)
            for name, by_topic in lags.items()
        )

    def _has_controller(self) -> Value[bool]:
        """Each node reports 0 or 1, so a maximum of 0 may only lack the controller's sample."""
        metric = msk_metrics.ACTIVE_CONTROLLER
        active = self._cluster_points(metric)
        if not active:
            return unknown(self._missing_reason(metric), _origin(metric))
        samples = self._cluster_points(metric, "SampleCount")
        times = sorted(active, reverse=True)
        is_arriving = len(times) > 1 and samples.get(times[0], 0) < samples.get(times[1], 0)
        if is_arriving and not active[times[0]]:
            times = times[1:]
        self._used_times.add(times[0])
        if active[times[0]]:
            return known(True, _origin(metric))

        last = [times[0] - index * _MINUTE_MS for index in range(_MINUTES_WITHOUT_CONTROLLER)]
        is_zero = all(active.get(time) == 0 for time in last)
        is_complete = all(samples.get(time) == self._cloudwatch.brokers for time in last)
        # KRaft controllers are not brokers, so the samples of all brokers prove nothing.
        if is_zero and is_complete and self._cloudwatch.uses_zookeeper:
            return known(False, _origin(metric))
        return unknown(phrase("metrics.no-controller-sample"), _origin(metric))

    def _controller_count(self, metric: str, has_controller: Value[bool]) -> Value[int]:
        """Return a number that only the active controller knows; other nodes report zero."""
        points = self._cluster_points(metric)
        if not points:
            return unknown(self._missing_reason(metric), _origin(metric))
        active = self._cluster_points(msk_metrics.ACTIVE_CONTROLLER)
        oldest = max([*points, *active]) - _MAX_DELAY_MS
        for time in sorted(points, reverse=True):
            is_from_controller = has_controller.or_else(False) and active.get(time)
            if time >= oldest and (points[time] or is_from_controller):
                self._used_times.add(time)
                return known(round(points[time]), _origin(metric))
        return unknown(phrase("metrics.no-controller-sample"), _origin(metric))

    def _broker_total(self, metric: str) -> Value[int]:
        """Add the counts of the partition leaders. Zero needs the data of every broker."""
        total = sum(self._by_broker(metric).values())
        gap = self._broker_gap(metric)
        if gap and not total:
            return unknown(gap, _origin(metric))
        return known(total, _origin(metric))

    def _disk_usage(self) -> dict[int, int]:
        """Return the last percentage by broker ID, even of a broker that a full disk stopped."""
        usage = {}
        for series in self._series[msk_metrics.DISK_USED]:
            if series.points and series.broker is not None:
                end = max(series.points)
                self._used_times.add(end)
                usage[series.broker] = math.ceil(series.points[end])
        return usage

    def _by_broker(self, metric: str) -> dict[int, int]:
        latest = self._latest(metric)
        return {series.broker: value for series, value in latest if series.broker is not None}

    def _broker_gap(self, metric: str) -> Reason:
        reporting = self._by_broker(metric).keys()
        total = self._cloudwatch.brokers
        if not reporting:
            return self._missing_reason(metric)
        if len(reporting) >= total:
            return NO_REASON
        requested = {series.broker for series in self._series[metric] if series.broker is not None}
        ids = requested.union(range(1, total + 1))
        if len(ids) > total:  # Some of these IDs belong to removed brokers.
            return phrase("metrics.some-brokers", count=len(reporting), total=total)
        silent = [phrase("subject.broker", id=number) for number in sorted(ids - reporting)]
        return phrase("metrics.silent-brokers", brokers=joined(", ", silent))

    def _lag_gap(self) -> Reason:
        metric = msk_metrics.LAG
        count = len(self._latest(metric))
        if not count:
            return self._missing_reason(metric)
        is_truncated = any(refusal.scope == metric for refusal in self._cloudwatch.refusals)
        if is_truncated or count < len(self._series[metric]):
            return phrase("metrics.some-groups")
        return NO_REASON

    def _latest(self, metric: str) -> list[tuple[MetricSeries, int]]:
        """Return the last value, rounded up, of each series that has not stopped."""
        ends = [(series, max(series.points)) for series in self._series[metric] if series.points]
        newest = max((end for _, end in ends), default=0)
        latest = []
        for series, end in ends:
            if end >= newest - _MAX_DELAY_MS:
                self._used_times.add(end)
                latest.append((series, math.ceil(series.points[end])))
        return latest

    def _cluster_points(self, metric: str, statistic: str = "Maximum") -> dict[int, float]:
        for series in self._series[metric]:
            if series.statistic == statistic:
                return series.points
        return {}

    def _missing_reason(self, metric: str) -> Reason:
        if self._cloudwatch.platform in platforms.names():
            platform = platforms.platform(self._cloudwatch.platform)
            if not msk_metrics.is_published(metric, platform):
                return phrase("metrics.not-published", platform=platform.title)
        refusals = [refusal for refusal in self._cloudwatch.refusals if refusal.scope == metric]
        if not refusals:
            return phrase("metrics.no-data", minutes=msk_metrics.MAX_AGE_MINUTES)
        last = refusals[-1]
        is_denied = last.kind == "permission"
        return phrase("metrics.denied" if is_denied else "metrics.failed", action=last.call)
