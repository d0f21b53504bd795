"""The CloudWatch alarms of MSK's target configuration, as Terraform resources.

Metrics, dimensions and thresholds: Amazon MSK developer guide, "Metrics details" and
"Best practices".
"""

from typing import NamedTuple

from kafkalint.knowledge.targets import fragment


class Alarm(NamedTuple):
    """An alarm on one metric; `template` is the key of its fragment."""

    name: str
    template: str
    metric: str
    threshold: int
    minutes: int

    @property
    def is_per_broker(self) -> bool:
        """Whether each broker needs its own alarm."""
        return self.template.startswith("broker")


ALARMS = {
    "under-replicated partitions": Alarm(
        "under_replicated", "broker_alarm", "UnderReplicatedPartitions", 0, 15
    ),
    "offline partitions": Alarm(
        "offline_partitions", "cluster_alarm", "OfflinePartitionsCount", 0, 1
    ),
    "consumer lag": Alarm("consumer_lag", "lag_alarm", "MaxOffsetLag", 10_000, 15),
    "disk space": Alarm("disk_used", "broker_alarm", "KafkaDataLogsDiskUsed", 85, 5),
}
"""The alarm for each required signal, and for the disks."""


def alarm_resource(alarm: Alarm, name: str, count: str, label: str, prefix: str) -> str:
    """Render an alarm.

    Args:
        alarm: An item of `ALARMS`.
        name: The expression for the name of the cluster.
        count: The expression for the number of instances, or "".
        label: The name of the resource.
        prefix: The prefix of the variables that belong to this cluster.
    """
    text = name[1:-1] if name[0] == name[-1] == '"' else f"${{{name}}}"
    suffix = "-${count.index + 1}" if alarm.is_per_broker else ""
    return fragment(
        "msk",
        "alarm",
        label=label,
        count=f"  count = {count}\n\n" if count else "",
        title=f"{text}-{label.removeprefix(f'{prefix}_').replace('_', '-')}{suffix}",
        actions=fragment("msk", "alarm_actions"),
        threshold=alarm.threshold,
        minutes=alarm.minutes,
        condition=fragment("msk", alarm.template, name=name, prefix=prefix, metric=alarm.metric),
    )
