"""The Kafka metrics that a JMX exporter reports, and their names.

Source: JmxCollector in github.com/prometheus/jmx_exporter.
"""

import re
from collections.abc import Callable, Iterable, Sequence
from dataclasses import replace
from fnmatch import fnmatchcase
from functools import cache

from kafkalint.core import bounded_patterns
from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import known
from kafkalint.knowledge import signals
from kafkalint.knowledge.signals import MBean
from kafkalint.model import Alert
from kafkalint.syntax.scalar import boolean
from kafkalint.syntax.tree_node import Mapping, Node, Scalar

_GROUP = regex(r"\$(\d)")
_INCLUDE_KEYS = ("includeObjectNames", "whitelistObjectNames")
_EXCLUDE_KEYS = ("excludeObjectNames", "blacklistObjectNames")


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

    @cache
    def names_of(mbean: MBean) -> list[str]:
        return [name for exporter in exporters if (name := _metric_name(exporter, mbean))]

    exported_names = [_exported_names(alert, names_of) for alert in alerts]
    correct_rules = set()
    for alert, names in zip(alerts, exported_names, strict=True):
        if not names or _selector(alert) in names or alert.metric.or_else("") in recorded:
            correct_rules.add(alert.anchor)

    result = []
    for alert, names in zip(alerts, exported_names, strict=True):
        if alert.anchor not in correct_rules:
            alert = replace(alert, reported_as=known(names[0], *alert.metric.origins))
        result.append(alert)
    return result


def _exported_names(alert: Alert, names_of: Callable[[MBean], list[str]]) -> list[str]:
    """Return the names that the exporters give to the MBean that an alert watches."""
    mbean = _watched_mbean(alert)
    return names_of(mbean) if mbean else []


def _watched_mbean(alert: Alert) -> MBean | None:
    metric = alert.metric.or_else("")
    if name_label := alert.dimensions.get("name"):
        metric += name_label.or_else("")
    if signals.exporter_of(metric) != "jmx":
        return None

    normalized = signals.plain(metric)
    return next((mbean for mbean in signals.mbeans() if mbean.name.lower() in normalized), None)


def _selector(alert: Alert) -> str:
    """Return the metric of an alert in the form of `_metric_name`."""
    suffix = "{name}" if "name" in alert.dimensions else ""
    return alert.metric.or_else("") + suffix


def _metric_name(exporter: Mapping, mbean: MBean) -> str:
    """Return an MBean's metric name, or "". A {name} suffix marks the name as a label.

    The first rule that matches an MBean sets the name. If that rule has no name, it is derived from
    the MBean (github.com/prometheus/jmx_exporter).
    """
    text = _rule_input(mbean, mbean.attribute)
    lowercase_option = exporter.scalar("lowercaseOutputName")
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
            return metric.lower() if lowercase_option and boolean(lowercase_option) else metric
    return ""


def _substitute_groups(name: str, match: re.Match[str]) -> str:
    groups = match.groups(default="")
    return _GROUP.sub(
        lambda group: groups[int(group[1]) - 1] if 0 < int(group[1]) <= len(groups) else "", name
    )


def _rule_input(mbean: MBean, attribute: str) -> str:
    return f"kafka.{mbean.domain}<type={mbean.kind}, name={mbean.name}><>{attribute}: 0"


def filters_mbeans(node: Mapping) -> bool:
    """Return whether the mapping configures what a JMX exporter reports, for any program."""
    if is_exporter(node) or any(key in node for key in (*_INCLUDE_KEYS, *_EXCLUDE_KEYS)):
        return True
    return any("<" in rule.word("pattern") for rule in node.sequence("rules") or ())


def is_for_brokers(exporter: Mapping) -> bool:
    """Return whether it has a rule for a broker's MBean, unlike the configuration of Connect."""
    rules = exporter.sequence("rules") or ()
    return any(_matches(rule, mbean) for rule in rules for mbean in signals.mbeans())


def with_dropped_reason(alert: Alert, exporters: Sequence[Mapping]) -> Alert:
    """Return the alert, with `dropped_reason` set if every exporter omits its MBean."""
    mbean = _watched_mbean(alert)
    if mbean is None or not exporters:
        return alert
    keys = [dropping_key(exporter, mbean) for exporter in exporters]
    if not all(keys):
        return alert
    origin = exporters[0].entries[keys[0]].origin
    reason = phrase(
        "monitoring.filtered",
        name=keys[0],
        path=origin.path,
        line=origin.line,
        metric=alert.metric.data,
    )
    return replace(alert, dropped_reason=reason)


def dropping_key(exporter: Mapping, mbean: MBean) -> str:
    """Return the key of the configuration that leaves out an MBean, or ""."""
    for key in (*_INCLUDE_KEYS, *_EXCLUDE_KEYS):
        names = [item.text for item in exporter.sequence(key) or () if isinstance(item, Scalar)]
        is_listed = any(_matches_object_name(name, mbean) for name in names)
        if names and is_listed == (key in _EXCLUDE_KEYS):
            return key
    rules = exporter.sequence("rules")
    if rules is not None and all(_matches(rule, mbean) is False for rule in rules):
        return "rules"
    return ""


def _matches_object_name(pattern: str, mbean: MBean) -> bool:
    """Return whether a pattern of javax.management.ObjectName matches an MBean."""
    domain, _, property_list = pattern.partition(":")
    if not fnmatchcase(f"kafka.{mbean.domain}", domain):
        return False
    wanted = set(property_list.split(","))
    properties = (f"type={mbean.kind}", f"name={mbean.name}")
    if "*" not in wanted and len(wanted) != len(properties):
        return False
    return all(any(fnmatchcase(actual, item) for actual in properties) for item in wanted)


def _matches(rule: Node, mbean: MBean) -> bool | None:
    is_snake_case = rule.word("attrNameSnakeCase") == "true"
    text = _rule_input(mbean, mbean.attribute.lower() if is_snake_case else mbean.attribute)
    return bounded_patterns.matches_part(rule.word("pattern"), text)
