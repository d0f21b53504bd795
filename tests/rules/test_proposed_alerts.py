"""In promtool, alerts that kafkalint calls ineffective miss an outage, and its own alerts fire."""

from pathlib import Path
from typing import NamedTuple

import prometheus_alerts
import pytest
import yaml
from invocation import Audit

from kafkalint.knowledge import signals

pytestmark = pytest.mark.conformance

OFFLINE = "kafka_controller_kafkacontroller_offlinepartitionscount"
CONTROLLER = "kafka_controller_kafkacontroller_activecontrollercount"
STATE = "kafka_server_kafkaserver_brokerstate"
IN_SYNC = "kafka_topic_partition_in_sync_replica"
FLAG = "kafka_topic_partition_under_replicated_partition"
LAG = "kafka_consumergroup_lag"
COMMITTED = "kafka_consumergroup_current_offset"
ORDERS = 'topic="orders",partition="0"'
ONE_OFFLINE = {f'{OFFLINE}{{instance="1"}}': "0x10 1x50", f'{OFFLINE}{{instance="2"}}': "0x60"}


class Outage(NamedTuple):
    """An alert that misses an outage. `series` has the metrics' values, one per minute."""

    expression: str
    signal: str
    series: dict[str, str]
    exporter: str = "jmx"
    duration: str = "1m"
    rules: str = ""  # of the JMX exporter


MISSED_OUTAGES = {
    "a threshold above one": Outage(f"sum({OFFLINE}) > 1", "offline partitions", ONE_OFFLINE),
    "an average over brokers": Outage(f"avg({OFFLINE}) >= 1", "offline partitions", ONE_OFFLINE),
    "an hour of waiting": Outage(
        f"{OFFLINE} > 0", "offline partitions", ONE_OFFLINE, duration="1h"
    ),
    "a name that the exporter does not give": Outage(
        "kafka_controller_offlinepartitionscount > 0",
        "offline partitions",
        ONE_OFFLINE,
        rules=(
            "lowercaseOutputName: true\n"
            "rules: [{pattern: 'kafka.(.+)<type=(.+), name=(.+)><>', name: kafka_$1_$2_$3}]"
        ),
    ),
    "a count of nothing": Outage(
        f"count({STATE}) == 0",
        "brokers that are down",
        {f'{STATE}{{instance="{broker}"}}': "3x10 _x50" for broker in "12"}
        | {f'{STATE}{{instance="3"}}': "3x60"},
    ),
    "replicas added up over partitions": Outage(
        f"sum by (topic) ({IN_SYNC}) < 3",
        "under-replicated partitions",
        {f'{IN_SYNC}{{topic="orders",partition="{partition}"}}': "3x5 1x55" for partition in "0123"}
        | {f"{FLAG}{{{ORDERS}}}": "0x5 1x55"},
        "kafka_exporter",
    ),
    "more than a flag can be": Outage(
        f"{FLAG} > 1",
        "under-replicated partitions",
        {f"{FLAG}{{{ORDERS}}}": "0x5 1x55"},
        "kafka_exporter",
    ),
    "a label of another exporter": Outage(
        f'{LAG}{{group="billing"}} > 0',
        "consumer lag",
        {
            f'{LAG}{{consumergroup="billing",{ORDERS}}}': "0x5 0+9x55",
            f'{COMMITTED}{{consumergroup="billing",{ORDERS}}}': "7x60",
        },
        "kafka_exporter",
    ),
}


@pytest.mark.parametrize("outage", MISSED_OUTAGES.values(), ids=MISSED_OUTAGES)
def test_reported_alert_is_silent_where_the_proposed_one_fires(
    audit: Audit, outage: Outage, tmp_path: Path
) -> None:
    existing = {"alert": "Written", "expr": outage.expression, "for": outage.duration}
    rules = {"groups": [{"name": "kafka", "rules": [existing]}]}
    files = {"rules.yml": yaml.safe_dump(rules), "jmx.yml": outage.rules}
    report = audit(files, paths=["rules.yml"])
    reported = {finding.rule.id for finding in report.findings if finding.rule.kind == "alert"}
    assert reported & {"alert-ineffective", "alert-metric-not-emitted"}

    expression = signals.load()[outage.signal].expression(outage.exporter)
    proposed = prometheus_alerts.alert(outage.signal, expression)
    fires = prometheus_alerts.firing(outage.series, tmp_path, existing, proposed)
    assert fires == [False, True]


def test_alert_on_each_controller_fires_on_a_healthy_cluster(tmp_path: Path) -> None:
    """Standby controllers report 0, so `alert-ineffective` proposes a sum over all controllers."""
    series = {f'{CONTROLLER}{{instance="{node}"}}': f"{node == 1:d}x60" for node in (1, 2, 3)}
    existing = {"alert": "Written", "expr": f"{CONTROLLER} != 1", "for": "1m"}
    expression = signals.load()["the active controller"].expression("jmx")
    proposed = prometheus_alerts.alert("the active controller", expression)
    assert prometheus_alerts.firing(series, tmp_path, existing, proposed) == [True, False]
