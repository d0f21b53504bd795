"""The alerts that kafkalint proposes use real broker metrics, and fire when a broker is killed."""

from collections.abc import Iterator, Mapping
from functools import partial
from pathlib import Path
from urllib.request import urlopen

import prometheus_alerts
import pytest
from confluent_kafka.admin import NewTopic
from harness.cluster import wait_until
from harness.installation import Kafka
from harness.ports import LOOPBACK, free_port
from harness.pytest_support import require_jmx_exporter
from harness.topologies import NodeSpec, kraft

from kafkalint.knowledge import signals, targets
from kafkalint.syntax import promql

PROPOSED = [
    signal
    for signal in signals.load().values()
    if "jmx" in signal.expressions and signal.name != "ZooKeeper sessions"
]
BROKER_LOSS_SIGNALS = {"under-replicated partitions", "fenced brokers"}
FLAT_EXPORTER_CONFIG = targets.fragment("prometheus", "agent-configuration")
STYLES = {
    "flat": (FLAT_EXPORTER_CONFIG, ""),
    "labelled": ("{}", "kafka_server_ReplicaManager_Value{name}"),
}
"""The JMX exporter's configuration and a sample metric name, for flat and for labelled names."""

type Series = Mapping[str, str]
"""Sample values by metric name and labels, both as the exporter prints them."""


@pytest.fixture(scope="module")
def scraped(newest_kafka: Kafka, directory: Path) -> Iterator[dict[str, tuple[Series, Series]]]:
    """Yield a broker's metrics before and after another broker is killed, for each of `STYLES`."""
    agent = require_jmx_exporter(newest_kafka)
    ports = {style: free_port() for style in STYLES}
    specs = []
    for node_id, (style, port) in enumerate(ports.items(), 1):
        rules = directory / f"{style}.yml"
        rules.write_text(STYLES[style][0])
        option = f"-javaagent:{agent}={LOOPBACK}:{port}:{rules}"
        specs.append(NodeSpec(node_id, "broker,controller", java_options=(option,)))
    lost_broker = len(specs) + 1
    with kraft(newest_kafka, directory, [*specs, NodeSpec(lost_broker, "broker")]) as cluster:
        # Every broker leads one partition.
        cluster.create_topics(NewTopic("orders", lost_broker, lost_broker))
        cluster.wait_until_in_sync()
        before = {style: _scrape(port) for style, port in ports.items()}
        cluster.kill(lost_broker)
        for style, port in ports.items():
            wait_until(partial(_shows_broker_loss, style, port), "the metrics show a lost broker")
        yield {style: (before[style], _scrape(port)) for style, port in ports.items()}


def _shows_broker_loss(style: str, port: int) -> bool:
    """Return whether a node's metrics show that another broker is down."""
    series = _scrape(port)
    expressions = (
        signals.load()[name].expression("jmx", STYLES[style][1]) for name in BROKER_LOSS_SIGNALS
    )
    return all(series[text.removesuffix(" > 0")] != "0.0" for text in expressions)


def _scrape(port: int) -> Series:
    with urlopen(f"http://{LOOPBACK}:{port}/metrics") as response:
        lines = response.read().decode().splitlines()
    pairs = (line.rpartition(" ") for line in lines if line.startswith("kafka_"))
    return {name.replace(",}", "}"): value for name, _, value in pairs if value != "NaN"}


@pytest.mark.parametrize("style", STYLES)
def test_brokers_report_every_metric_of_the_proposed_alerts(
    scraped: dict[str, tuple[Series, Series]], style: str
) -> None:
    before, _ = scraped[style]
    for signal in PROPOSED:
        for term in promql.read(signal.expression("jmx", STYLES[style][1])):
            labels = ",".join(f'{label.name}="{label.value}"' for label in term.labels)
            metric = term.metric + (f"{{{labels}}}" if labels else "")
            assert not term.metric or metric in before, signal.name


@pytest.mark.parametrize("style", STYLES)
def test_a_lost_broker_raises_the_alert(
    scraped: dict[str, tuple[Series, Series]], style: str, tmp_path: Path
) -> None:
    before, after = scraped[style]
    expressions = {signal.name: signal.expression("jmx", STYLES[style][1]) for signal in PROPOSED}
    metrics = {term.metric for text in expressions.values() for term in promql.read(text)}
    series = {
        name: f"{before[name]}x10 {after[name]}x50"
        for name in before.keys() & after.keys()
        if name.partition("{")[0] in metrics
    }
    alerts = [prometheus_alerts.alert(name, text) for name, text in expressions.items()]
    firing = prometheus_alerts.firing(series, tmp_path, *alerts)
    raised = {signal.name for signal, fires in zip(PROPOSED, firing, strict=True) if fires}
    # The alert on the active controller needs the metrics of all controllers.
    assert raised - {"the active controller"} == BROKER_LOSS_SIGNALS
