"""The names that JMX exporter rules give to Kafka metrics.

The first rule that matches an MBean sets the name. If that rule has no name, it is derived
from the MBean (github.com/prometheus/jmx_exporter).
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Sequence
from functools import cache

from kafkalint.core import bounded_patterns
from kafkalint.core.record import replace
from kafkalint.core.regex import regex
from kafkalint.core.values import known
from kafkalint.knowledge import signals
from kafkalint.knowledge.signals import MBean
from kafkalint.model import Alert
from kafkalint.syntax.scalar import boolean
from kafkalint.syntax.tree_node import Mapping

_GROUP = regex(r"\$(\d)")


def is_exporter(node: Mapping) -> bool:
    """Return whether the mapping is a JMX exporter configuration with Kafka rules."""
    rules = node.sequence("rules")
    patterns = [rule.scalar("pattern") for rule in rules or () if isinstance(rule, Mapping)]
    return any(pattern is not None and "kafka" in pattern.text for pattern in patterns)


def with_exported_names(
    alerts: Sequence[Alert], exporters: Iterable[Mapping], recorded: frozenset[str]
) -> list[Alert]:
    """Return the alerts, with `reported_as` set where a metric is exported under another name.

    One correct metric per rule suffices, as the rest may target other exporters. `recorded`
    holds the names that recording rules define.
    """
    names = cache(lambda mbean: [name for node in exporters if (name := _name(node, mbean))])
    called = [_exported_names(alert, names) for alert in alerts]
    right = {
        alert.anchor
        for alert, others in zip(alerts, called, strict=True)
        if not others or _selector(alert) in others or alert.metric.or_else("") in recorded
    }
    return [
        alert
        if alert.anchor in right
        else replace(alert, reported_as=known(others[0], *alert.metric.origins))
        for alert, others in zip(alerts, called, strict=True)
    ]


def _exported_names(alert: Alert, names: Callable[[MBean], list[str]]) -> list[str]:
    selected = alert.dimensions.get("name")
    metric = f"{alert.metric.or_else('')}{selected.or_else('') if selected else ''}"
    about = signals.plain(metric)
    if signals.exporter_of(metric) != "jmx":
        return []
    return next((names(mbean) for mbean in signals.mbeans() if mbean.name.lower() in about), [])


def _selector(alert: Alert) -> str:
    return f"{alert.metric.or_else('')}{'{name}' if 'name' in alert.dimensions else ''}"


def _name(exporter: Mapping, mbean: MBean) -> str:
    """Return an MBean's metric name, or "". A {name} suffix marks the name as a label."""
    text = f"kafka.{mbean.domain}<type={mbean.kind}, name={mbean.name}><>{mbean.attribute}: 0"
    lowered = exporter.scalar("lowercaseOutputName")
    for rule in exporter.sequence("rules") or ():
        pattern = rule.scalar("pattern") if isinstance(rule, Mapping) else None
        try:
            match = bounded_patterns.compile_bounded(pattern.text if pattern else "").regex.search(
                text
            )
        except bounded_patterns.PatternError:
            return ""
        if match is not None and isinstance(rule, Mapping):
            name = rule.scalar("name")
            default = f"kafka_{mbean.domain}_{mbean.kind}_{mbean.attribute}{{name}}"
            metric = _substitute_groups(name.text, match) if name else default
            return metric.lower() if lowered and boolean(lowered) else metric
    return ""


def _substitute_groups(name: str, match: re.Match[str]) -> str:
    groups = match.groups(default="")
    return _GROUP.sub(
        lambda group: groups[int(group[1]) - 1] if 0 < int(group[1]) <= len(groups) else "", name
    )
