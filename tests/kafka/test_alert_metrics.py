"""Proposed alerts use metrics that brokers report, and fire when a broker is gone."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from functools import partial
from pathlib import Path
from urllib.request import urlopen

import prometheus_alerts
import pytest
from confluent_kafka.admin import NewTopic
from conftest import give_up
from harness.cluster import wait_until
from harness.installation import Kafka, jars_of
from harness.java import UnavailableError
from harness.ports import LOOPBACK, free_port
from harness.releases import JMX_EXPORTER
from harness.shapes import Place, kraft

from kafkalint.knowledge import signals, targets
from kafkalint.syntax import promql

PROPOSED = [
    signal
    for signal in signals.load().values()
    if "jmx" in signal.expressions and signal.name != "ZooKeeper sessions"
]
MISSED = {"under-replicated partitions", "fenced brokers"}
FLAT = targets.fragment("prometheus", "agent-configuration")
STYLES = {"flat": (FLAT, ""), "labelled": ("{}", "kafka_server_ReplicaManager_Value{name}")}
"""What configures the JMX exporter, and the name of a metric that it then reports."""

Series = Mapping[str, str]
"""The values of metrics with their labels, as the exporter writes both."""


@pytest.fixture(scope="module")
def scraped(newest: Kafka, directory: Path) -> Iterator[dict[str, tuple[Series, Series]]]:
    """By style, what a broker reports before and after another one is gone."""
    try:
        (agent,) = jars_of(JMX_EXPORTER, newest.java).glob("*.jar")
    except UnavailableError as reason:
        give_up(f"the JMX exporter was not run, because {reason}")
    ports = {style: free_port() for style in STYLES}
    places = []
    for number, (style, port) in enumerate(ports.items(), 1):
        rules = directory / f"{style}.yml"
        rules.write_text(STYLES[style][0])
        option = f"-javaagent:{agent}={LOOPBACK}:{port}:{rules}"
        places.append(Place(number, "broker,controller", java_options=(option,)))
    lost = len(places) + 1
    with kraft(newest, directory, [*places, Place(lost, "broker")]) as cluster:
        cluster.make_topics(NewTopic("orders", lost, lost))  # each leads a partition
        cluster.settle()
        before = {style: _scrape(port) for style, port in ports.items()}
        cluster.kill(lost)
        for style, port in ports.items():
            wait_until(partial(_is_missed, style, port), f"broker {lost} is missed")
        yield {style: (before[style], _scrape(port)) for style, port in ports.items()}


def _is_missed(style: str, port: int) -> bool:
    """Whether a node reports what the loss of another one means to it."""
    series = _scrape(port)
    expressions = (signals.load()[name].expression("jmx", STYLES[style][1]) for name in MISSED)
    return all(series[text.removesuffix(" > 0")] != "0.0" for text in expressions)


def _scrape(port: int) -> Series:
    with urlopen(f"http://{LOOPBACK}:{port}/metrics") as answer:
        lines = answer.read().decode().splitlines()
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
    expressions = {each.name: each.expression("jmx", STYLES[style][1]) for each in PROPOSED}
    metrics = {term.metric for text in expressions.values() for term in promql.read(text)}
    series = {
        name: f"{before[name]}x10 {after[name]}x50"
        for name in before.keys() & after.keys()
        if name.partition("{")[0] in metrics
    }
    alerts = [prometheus_alerts.alert(*each) for each in expressions.items()]
    firing = prometheus_alerts.firing(series, tmp_path, *alerts)
    raised = {signal.name for signal, fires in zip(PROPOSED, firing, strict=True) if fires}
    assert raised - {"the active controller"} == MISSED  # all controllers together tell that one
