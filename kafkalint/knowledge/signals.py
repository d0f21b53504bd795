"""The monitoring signals defined in `schemas/data/alerts.yaml`."""

import re
from collections.abc import Collection, Mapping
from functools import cache, lru_cache
from typing import Any, NamedTuple

import yaml

from kafkalint.core.package_data import read_data
from kafkalint.core.regex import regex

CONTROLLER_PREFIX = "kafka_controller_"
"""The beginning of the metrics that only a controller reports."""
DATADOG_BROKER_CHECK = "datadog"
DATADOG_CONSUMER_CHECK = "datadog-consumer"

_MBEAN = regex(r"\{(\w+)\.(\w+):(\w+)\}")
# Exporter rules can rename metrics freely, but the names usually keep the product's name.
_KAFKA = regex(r"(?i)kafka|burrow|kminion|strimzi")
_NO_LETTER = regex(r"[^a-z0-9]+")
_MISSING = frozenset({"absent", "absent_over_time"})
_PROCESS_LABELS = frozenset(
    "job instance service app container pod statefulset persistentvolumeclaim name".split()
)
"""Labels that select programs."""
# JVM and host metrics exist for every service, so only label values link them to brokers.
_BROKER = regex(r"(?i)kafka|broker")


class MBean(NamedTuple):
    """One of Kafka's metrics: kafka.`domain`:type=`kind`,name=`name`."""

    domain: str
    kind: str
    name: str

    @property
    def attribute(self) -> str:
        """The attribute to alert on: the total count for rates, otherwise the value."""
        return "Count" if self.name.endswith("PerSec") else "Value"


class Signal(NamedTuple):
    """A condition to alert on.

    Attributes:
        recommended_with: The features that make the alert advisable for a self-managed cluster;
            None if it is never recommended.
        expressions: Working alert expressions, by exporter.
    """

    name: str
    metrics: tuple[str, ...]
    missing: tuple[str, ...]
    processes: tuple[str, ...]
    alert: str
    duration: str
    severity: str
    summary: str
    counts_problems: bool
    recommended_with: tuple[str, ...] | None
    expressions: Mapping[str, str]

    def expression(self, exporter: str, like: str = "") -> str:
        """Return the alert expression for an exporter, or "" if it lacks the signal.

        `like` is a sample metric name that shows the JMX exporter's naming style. It ends in
        `{name}` if a label identifies the MBean.
        """
        return _MBEAN.sub(lambda mbean: _jmx_name(mbean, like), self.expressions.get(exporter, ""))


class Publisher(NamedTuple):
    """The platforms that publish a metric, and its labels for the name or the ID of a cluster."""

    platforms: tuple[str, ...]
    name_labels: tuple[str, ...]
    id_labels: tuple[str, ...]


def publisher(metric: str) -> Publisher | None:
    """Return the publisher of a metric or CloudWatch namespace; None if it needs an exporter."""
    for start, entry in _data()["platform_metrics"].items():
        if metric.startswith(start):
            return Publisher(
                tuple(entry["platforms"]), tuple(entry.get("name", ())), tuple(entry.get("id", ()))
            )
    return None


def mbeans() -> frozenset[MBean]:
    """Return the MBeans that the recommended alerts use."""
    expressions = (signal.expressions.get("jmx", "") for signal in load().values())
    return frozenset(MBean(*groups) for text in expressions for groups in _MBEAN.findall(text))


def _jmx_name(mbean: re.Match[str], like: str) -> str:
    """Return an MBean's metric name in the naming style of `like`."""
    domain, kind, name = mbean.groups()
    attribute = MBean(domain, kind, name).attribute
    labels = ""
    if like.endswith("{name}"):
        labels = f'{{name="{name}"}}'
        name = attribute
    elif like.endswith("_value"):
        name = f"{name}_{attribute}"
        if domain == "server" and "_total_" in like:  # the rules of bitnami/kafka
            name = f"total_{name}"
    elif attribute == "Count":
        name = name.removesuffix("PerSec") + "_total"
    metric = f"kafka_{domain}_{kind}_{name}"
    return (metric.lower() if like == like.lower() else metric) + labels


@cache
def _data() -> Any:
    return yaml.load(read_data("schemas", "data", "alerts.yaml"), yaml.CBaseLoader)


@cache
def load() -> Mapping[str, Signal]:
    """Return all signals by name."""
    return {name: _signal(name, dict(entry)) for name, entry in _data()["signals"].items()}


def _signal(name: str, entry: dict[str, Any]) -> Signal:
    needs = entry.pop("recommended_with", None)
    return Signal(
        name,
        metrics=tuple(entry.pop("metrics")),
        missing=tuple(entry.pop("missing", ())),
        processes=tuple(entry.pop("processes", ())),
        alert=entry.pop("alert", ""),
        duration=entry.pop("for", ""),
        severity=entry.pop("severity", ""),
        summary=entry.pop("summary", ""),
        counts_problems=entry.pop("healthy", "") == "0",
        recommended_with=None if needs is None else tuple(needs),
        expressions=entry,
    )


def is_about_kafka(expression: str) -> bool:
    """Return whether an alert expression mentions Kafka or a Kafka tool."""
    return _KAFKA.search(expression) is not None


def foreign_label(metric: str, labels: Collection[str]) -> str:
    """Return the first label that only other exporters' metrics have, or ""."""
    exported = _family(metric).get("labels")
    others = {name for entry in _data()["exporters"].values() for name in entry.get("labels", ())}
    return next(
        (label for label in labels if exported and label in others.difference(exported)), ""
    )


def exporter_of(metric: str) -> str:
    """Return the exporter of a metric, such as "jmx", or "" if unknown."""
    return str(_family(metric).get("name", ""))


def is_kafka_metric(metric: str) -> bool:
    """Return whether a metric is a Kafka metric, not a host metric, of a known exporter."""
    return is_about_kafka(metric) and bool(exporter_of(metric))


def exporter_called(name: str) -> str:
    """Return the exporter that a service or an image with this name is; "" if that is not known."""
    services: Mapping[str, str] = _data()["services"]
    return next((services[part] for part in services if part in name.lower()), "")


def address_keys() -> Mapping[str, str]:
    """Return the exporters by the configuration key that holds the addresses of their brokers."""
    keys: Mapping[str, str] = _data()["address_keys"]
    return keys


def _family(metric: str) -> Mapping[str, Any]:
    families: Mapping[str, Mapping[str, Any]] = _data()["exporters"]
    return next((families[start] for start in families if metric.startswith(start)), {})


def watched(
    metric: str, labels: Mapping[str, str], functions: Collection[str] = ()
) -> tuple[str, ...]:
    """Return the names of the signals that a metric with these label filters monitors."""
    return _watched(metric, tuple(labels.items()), tuple(functions))


@lru_cache(maxsize=1000)  # an alert is evaluated for each cluster that shares it
def _watched(
    metric: str, pairs: tuple[tuple[str, str], ...], functions: tuple[str, ...]
) -> tuple[str, ...]:
    labels = dict(pairs)
    mbeans = [text for label, text in pairs if label == "name" or "name=" in text]
    name = plain("".join([metric, *mbeans]))
    is_missing = not _MISSING.isdisjoint(functions)
    is_broker = _may_be_broker(labels)
    tests_presence = is_missing or "count" in functions

    names = []
    for signal in load().values():
        watches_value = not is_missing and _contains_any(name, signal.metrics)
        watches_presence = tests_presence and _contains_any(name, signal.missing)
        watches_process = is_broker and name.startswith(signal.processes)
        if watches_value or watches_presence or watches_process:
            names.append(signal.name)
    return tuple(names)


def _contains_any(name: str, parts: tuple[str, ...]) -> bool:
    return any(part in name for part in parts)


def plain(name: str) -> str:
    """Return the letters and digits of a name, in lower case."""
    return _NO_LETTER.sub("", name.lower())


def _may_be_broker(labels: Mapping[str, str]) -> bool:
    selected = [value for name, value in labels.items() if name in _PROCESS_LABELS]
    return not selected or any(_BROKER.search(value) for value in selected)
