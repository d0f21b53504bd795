"""kafkalint reports alarms that cannot fire when they should, or that fire constantly."""

import pytest

from kafkalint.checks.monitoring.alerts import alert_condition
from kafkalint.core.phrases import verbatim
from kafkalint.core.values import Origin, Value, known, unknown
from kafkalint.model import Alert

HERE = Origin("alarms.tf")


def alarm(metric: str, **terms: Value[object]) -> Alert:
    return Alert("alarm", HERE, system="cloudwatch", metric=known(metric, HERE), **terms)


def compared(metric: str, sign: str, limit: float, statistic: str) -> list[str]:
    terms = {
        "comparison": known(sign, HERE),
        "threshold": known(limit, HERE),
        "statistic": known(statistic, HERE),
    }
    return alert_condition(alarm(metric, **terms)).codes


@pytest.mark.parametrize(
    ("metric", "sign", "limit", "statistic", "problem"),
    [
        ("OfflinePartitionsCount", "gt", 0, "Maximum", ""),
        ("OfflinePartitionsCount", "gte", 1, "Maximum", ""),
        ("OfflinePartitionsCount", "gt", 0, "Average", ""),
        ("OfflinePartitionsCount", "gte", 1, "Average", "statistic-misleading"),
        ("OfflinePartitionsCount", "gt", 1, "Maximum", "offline-threshold-high"),
        ("OfflinePartitionsCount", "gte", 0, "Maximum", "always-fires"),
        ("OfflinePartitionsCount", "lt", 1, "Maximum", "comparison-inverted"),
        ("UnderReplicatedPartitions", "gt", 10, "Maximum", ""),
        ("UnderReplicatedPartitions", "gt", 0, "Minimum", "statistic-misleading"),
        ("MaxOffsetLag", "gt", 10_000, "Average", ""),
        ("MaxOffsetLag", "lt", 10_000, "Maximum", "comparison-inverted"),
        ("ActiveControllerCount", "lt", 1, "Maximum", ""),
        ("ActiveControllerCount", "lt", 1, "Average", "statistic-misleading"),
        ("ActiveControllerCount", "gt", 1, "Sum", ""),
        ("ActiveControllerCount", "gte", 1, "Sum", "always-fires"),
        ("CpuUser", "gt", 60, "Average", ""),
    ],
)
def test_an_alarm_has_to_be_able_to_fire(
    metric: str, sign: str, limit: float, statistic: str, problem: str
) -> None:
    found = compared(metric, sign, limit, statistic)
    assert found == problem.split()


def test_alarm_with_more_datapoints_than_periods_never_fires() -> None:
    terms = {"evaluation_periods": known(3, HERE), "datapoints": known(5, HERE)}
    assert alert_condition(alarm("MaxOffsetLag", **terms)).codes == ["datapoints-exceed-periods"]


def test_unknown_threshold_is_undecided() -> None:
    terms = {"comparison": known("gt", HERE), "threshold": unknown(verbatim("var.limit"), HERE)}
    assert alert_condition(alarm("OfflinePartitionsCount", **terms)).unknown
