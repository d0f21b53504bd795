"""What the JMX exporter calls Kafka's metrics, by its rules; alerts on other names stay silent.

The names follow the exporter's documentation (github.com/prometheus/jmx_exporter): the first rule
whose pattern matches an MBean gives the name, and without a name it is made of the MBean's.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence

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
    """Whether it configures the JMX exporter, and says something of Kafka."""
    rules = node.sequence("rules")
    patterns = [each.scalar("pattern") for each in rules or () if isinstance(each, Mapping)]
    return any(pattern is not None and "kafka" in pattern.text for pattern in patterns)


def with_names(
    alerts: Sequence[Alert], exporters: Iterable[Mapping], recorded: frozenset[str]
) -> list[Alert]:
    """The alerts, with what their metrics are really called.

    One metric of a rule that is right is enough: others may be for other exporters. `recorded` are
    names that recording rules give.
    """
    names = {
        mbean: [name for each in exporters if (name := _name(each, mbean))]
        for mbean in signals.mbeans()
    }
    called = [_called(alert, names) for alert in alerts]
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


def _called(alert: Alert, names: dict[MBean, list[str]]) -> list[str]:
    """The names that the exporters give to what the alert is about."""
    selected = alert.dimensions.get("name")
    metric = f"{alert.metric.or_else('')}{selected.or_else('') if selected else ''}"
    about = signals.plain(metric)
    if signals.exporter_of(metric) != "jmx":
        return []
    return next((exported for mbean, exported in names.items() if mbean.name.lower() in about), [])


def _selector(alert: Alert) -> str:
    return f"{alert.metric.or_else('')}{'{name}' if 'name' in alert.dimensions else ''}"


def _name(exporter: Mapping, mbean: MBean) -> str:
    """How an exporter names the value of an MBean, with {name} if that is a label; "" for not."""
    text = f"kafka.{mbean.domain}<type={mbean.kind}, name={mbean.name}><>{mbean.attribute}: 0"
    lowered = exporter.scalar("lowercaseOutputName")
    for rule in exporter.sequence("rules") or ():
        pattern = rule.scalar("pattern") if isinstance(rule, Mapping) else None
        try:
            match = bounded_patterns.admit(pattern.text if pattern else "").regex.search(text)
        except bounded_patterns.PatternError:
            return ""
        if match is not None and isinstance(rule, Mapping):
            name = rule.scalar("name")
            default = f"kafka_{mbean.domain}_{mbean.kind}_{mbean.attribute}{{name}}"
            metric = _filled(name.text, match) if name else default
            return metric.lower() if lowered and boolean(lowered) else metric
    return ""


def _filled(name: str, match: re.Match[str]) -> str:
    """A name with the groups of the pattern for $1, $2…"""
    groups = match.groups(default="")
    return _GROUP.sub(
        lambda group: groups[int(group[1]) - 1] if 0 < int(group[1]) <= len(groups) else "", name
    )
