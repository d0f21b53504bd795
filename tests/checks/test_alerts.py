"""Detection of the condition that an alert monitors, and of recommended but missing alerts."""

import pytest

from kafkalint.checks.monitoring.alerts import missing_alarms
from kafkalint.core.phrases import NO_REASON
from kafkalint.core.values import Origin, Value, known
from kafkalint.knowledge import platforms
from kafkalint.knowledge import signals as kafka_signals
from kafkalint.model import Alert, Cluster, Managed, Monitoring
from kafkalint.model.facts.monitoring import signals
from kafkalint.readers.alerts.alerting_rules import read_files
from kafkalint.readers.interface import SourceFile
from kafkalint.syntax.text import Text
from kafkalint.workspace.workspace import Files

HERE = Origin("alarms.tf")


def alarm(metric: str, **terms: Value[object]) -> Alert:
    return Alert("alarm", HERE, system="cloudwatch", metric=known(metric, HERE), **terms)


def monitored_signals(expression: str) -> set[str]:
    """Return the signals, such as consumer lag, that a PromQL alert expression monitors."""
    text = f"- {{alert: a, expr: '{expression}'}}"
    reading = read_files([SourceFile("rules.yml", Text("rules.yml", text))], Files({}, {}))
    return {signal for alert in reading.alerts for signal in signals(alert).data}


@pytest.mark.parametrize(
    ("expression", "signal"),
    [
        ("sum(kafka_server_replicamanager_underreplicatedpartitions) > 0", "under-replicated"),
        ("kafka_topic_partition_under_replicated_partition > 0", "under-replicated"),
        ('kafka_server_ReplicaManager_Value{name="UnderReplicatedPartitions"} > 0', "under-repl"),
        ("kafka_controller_kafkacontroller_offlinepartitionscount > 0", "offline partitions"),
        ("sum by (consumergroup) (kafka_consumergroup_lag) > 1000", "consumer lag"),
        ("kafka_server_replicamanager_underminisrpartitioncount > 0", "partitions below"),
        ("sum(kafka_controller_kafkacontroller_activecontrollercount) != 1", "the active"),
        ("up == 0", "brokers that are down"),
        ("absent(kafka_server_kafkaserver_brokerstate)", "brokers that are down"),
        ("kafka_topic_partition_replicas unless kafka_topic_partition_leader", "offline"),
        ("min by (topic) (kafka_topic_partition_in_sync_replica) < 3", "under-replicated"),
        (
            'jmx_value{mbean="kafka.log:type=LogManager,name=OfflineLogDirectoryCount"}',
            "offline log",
        ),
        ("count(kafka_server_kafkaserver_brokerstate) < 3", "brokers that are down"),
    ],
)
def test_signals_are_detected_by_metric_name(expression: str, signal: str) -> None:
    (only,) = monitored_signals(expression)
    assert only.startswith(signal)


@pytest.mark.parametrize(
    "expression",
    [
        'up{job="web"} == 0',
        "kafka_server_replicafetchermanager_maxlag > 100",
        "http_requests",
        "absent(kafka_consumergroup_lag)",
        "kafka_server_kafkaserver_brokerstate != 3",  # a broker that is down has no state
    ],
)
def test_unrelated_metrics_are_not_signals(expression: str) -> None:
    assert monitored_signals(expression) == set()


def test_under_min_isr_is_not_under_replicated() -> None:
    assert "under-replicated partitions" not in signals(alarm("UnderMinIsrPartitionCount")).data


def test_recommended_metrics_are_signals() -> None:
    of_platforms = [found.alarms for found in platforms.all_platforms()]
    for recommended in of_platforms:
        assert recommended.keys() <= kafka_signals.load().keys()


def test_every_alert_that_is_proposed_watches_its_signal() -> None:
    for signal in kafka_signals.load().values():
        for exporter in signal.expressions:
            assert signal.name in monitored_signals(signal.expression(exporter)), exporter


def test_proposed_alerts_use_platform_terms() -> None:
    alarms = alarm("KafkaDataLogsDiskUsed"), alarm("ProduceThrottleTime")
    monitoring = Monitoring(alerts=alarms, unknown_alerts_reason=NO_REASON)
    msk, express = (
        Cluster("c", HERE, monitoring=monitoring, platform=platform, managed=Managed(platform))
        for platform in ("msk", "msk-express")
    )
    assert missing_alarms(msk).data == (
        "SUM(ActiveControllerCount) != 1",
        "CpuUser + CpuSystem > 60",
    )
    assert missing_alarms(express).data == ("CpuUser + CpuSystem > 60",)
    assert (
        missing_alarms(
            Cluster("c", HERE, platform="confluent-cloud", managed=Managed("confluent-cloud"))
        ).data
        == ()
    )
