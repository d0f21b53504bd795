"""Alerting rules at any depth of a YAML file, and the routes of their notifications.

Sources: prometheus.io/docs/alerting/latest/configuration and
grafana.com/docs/grafana/latest/alerting, file provisioning.
"""

import posixpath
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from typing import NamedTuple

from kafkalint.core import bounded_patterns
from kafkalint.core.errors import InputError, SyntaxProblem
from kafkalint.core.notices import Notice, NoticeKind
from kafkalint.core.phrases import NO_REASON, Reason, phrase
from kafkalint.core.prefixes import common_prefix
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Value, absent, known, unknown
from kafkalint.model import Alert
from kafkalint.model.kinds import AlertSystem
from kafkalint.model.monitoring import MonitoringResource, Observer
from kafkalint.readers.alerts import (
    SCRIPT_ENDINGS,
    UNIT_ENDINGS,
    collectors,
    exporter_charts,
    has_rules,
    jmx_exporter,
    metric_sources,
    operator_resources,
)
from kafkalint.readers.alerts.metric_alerts import by_metric
from kafkalint.readers.interface import Reading, SourceFile
from kafkalint.syntax import datadog_query, placeholders, promql, tree_node, yaml
from kafkalint.syntax.scalar import boolean, number
from kafkalint.syntax.text import Lines, Text
from kafkalint.syntax.tree_node import Node, Scalar, text_of
from kafkalint.workspace.access import Workspace

_MATCHER = regex(r'^\s*"?([\w.-]+)"?\s*(=~|!~|!=|=)\s*(?:"([^"]*)"|([^"{},]*?))\s*$')
_PLACEHOLDER_ADDRESS = "<example@email.com>"
"""The address of Grafana's default contact point."""

_EMBEDDED_FILE_KEY = regex(
    r"(?m)^[ \t]*(?:- )?(?:alert|receivers|pattern|job_name|prometheusSpec"
    r"|(?:include|exclude|whitelist|blacklist)ObjectNames|kafka_connect_str|kafkametrics"
    r"|kafkaServer)\s*:"
)
_TEMPLATE_LINE = regex(r"(?m)^[ \t]*\{[{%]")
_LEVELS = 4
"""Directory levels searched for related configuration, including that of the alerts."""
_COMPARISONS = ("gt", "lt", "eq", "ne", "gte", "lte")


class _Routes(NamedTuple):
    """The routes of one configuration, and its receivers by their names."""

    system: AlertSystem
    path: str
    root: Node
    receivers: dict[str, tree_node.Mapping]

    def silent_receivers(self, labels: Mapping[str, str]) -> list[Origin]:
        """Return the locations of the receivers for `labels` if none notifies anyone."""
        names = set(_receivers(self.root, labels, ""))
        if any(name not in self.receivers or _notifies(self.receivers[name]) for name in names):
            return []
        return [self.receivers[name].origin for name in sorted(names)]


def read_files(files: Sequence[SourceFile], workspace: Workspace) -> Reading:
    """Parse alerts and scrape targets, with a notice for invalid files about Kafka."""
    reading = Reading()
    routes: list[_Routes] = []
    all_nodes: list[tree_node.Mapping] = []
    for file in files:
        if file.path.endswith(UNIT_ENDINGS):
            is_final = not collectors.may_replace_command(file.path, workspace)
            reading.collectors.extend(collectors.read_unit(file.text, is_final=is_final))
            continue
        if file.path.endswith(SCRIPT_ENDINGS):
            reading.collectors.extend(collectors.read_script(file.text))
            continue

        # The mappings before a syntax error are still used.
        nodes: list[tree_node.Mapping] = []
        try:
            for node in _mappings(file.text):
                nodes.append(node)
                trees = list(_routing_trees(node))
                if trees and not _is_template(file, workspace):
                    routes += trees
        except InputError as problem:
            if _may_monitor_kafka(file):
                reading.notices.append(_invalid_file_notice(file, problem))
        reading.add(_observers(nodes, file, workspace))
        all_nodes += nodes

    reading.alerts[:] = _linked_alerts(reading.alerts, all_nodes, routes)
    services = [node for node in all_nodes if node.word("kind") == "Service"]
    reading.scrape_targets[:] = [
        metric_sources.with_services(target, services) for target in reading.scrape_targets
    ]
    return reading


def _may_monitor_kafka(file: SourceFile) -> bool:
    content = file.text.plain.encode(errors="replace")
    return b"kafka" in content.lower() and (file.path.endswith(".json") or has_rules(content))


def _invalid_file_notice(file: SourceFile, problem: InputError) -> Notice:
    kind: NoticeKind = "skipped" if placeholders.placeholder(file.text.content) else "unreadable"
    message = phrase("monitoring.not-checked", reason=problem.reason)
    return Notice(kind, file.path, problem.line, message)


def _linked_alerts(
    alerts: Iterable[Alert], nodes: Sequence[tree_node.Mapping], routes: Sequence[_Routes]
) -> list[Alert]:
    """Apply the nearest JMX exporter rules among `nodes`, and the nearest routes, to each alert."""
    exporters = [node for node in nodes if jmx_exporter.is_exporter(node)]
    filters = [node for node in nodes if jmx_exporter.filters_mbeans(node)]
    broker_filters = list(filter(jmx_exporter.is_for_brokers, exporters))
    recorded_metrics = frozenset(name.text for node in nodes if (name := node.scalar("record")))
    alerts_by_path: dict[str, list[Alert]] = {}
    for alert in alerts:
        alerts_by_path.setdefault(alert.anchor.path, []).append(alert)

    linked: list[Alert] = []
    for path, file_alerts in alerts_by_path.items():
        with_names = jmx_exporter.with_exported_names(
            file_alerts, _closest(path, exporters), recorded_metrics
        )
        nearest_filters = _closest(path, broker_filters) or _closest(path, filters)
        for alert in _routed(with_names, _closest(path, routes)):
            linked.append(jmx_exporter.with_dropped_reason(alert, nearest_filters))
    return linked


def _observers(
    nodes: Sequence[tree_node.Mapping], file: SourceFile, workspace: Workspace
) -> Reading:
    """Return the observers of a file, with their release and resource."""
    reading = Reading()
    is_template = file.chart is None and _TEMPLATE_LINE.search(file.text.content) is not None
    release = file.release or file.unit
    omission_reason = _omission_reason(nodes[0], file, workspace) if nodes else NO_REASON
    owners: dict[int, MonitoringResource] = {}
    configurations = metric_sources.configurations_by_job(nodes)
    for node in nodes:
        resource = operator_resources.read(node, file, workspace, is_template)
        if resource and resource.kind in operator_resources.SELECTED_KINDS:
            owners.update(dict.fromkeys(map(id, node.all()), resource))
        elif resource:
            server = Observer("Prometheus", node.origin, release=release, resource=resource)
            reading.prometheus_servers.append(server)
        owner = owners.get(id(node))
        for alert in alerts_of(node):
            reading.alerts.append(
                replace(
                    alert,
                    release=release,
                    resource=owner,
                    unknown_cluster_reason=omission_reason,
                    is_embedded="groups" not in nodes[0],
                )
            )
        for target in metric_sources.scrape_targets(node):
            reading.scrape_targets.append(
                replace(
                    target,
                    release=release,
                    resource=owner,
                    unknown_cluster_reason=omission_reason,
                    configuration=configurations.get(id(node)),
                )
            )
    is_final = not is_template and not _may_be_overridden(nodes, file, workspace)
    for collector in collectors.read(nodes, is_final=is_final):
        reason = omission_reason or collector.unknown_cluster_reason
        reading.collectors.append(
            replace(collector, release=release, unknown_cluster_reason=reason)
        )
    return reading


def _may_be_overridden(
    nodes: Sequence[tree_node.Mapping], file: SourceFile, workspace: Workspace
) -> bool:
    """Return whether an overlay or further values may change the options of an exporter."""
    if operator_resources.is_kustomized(file, workspace):
        return True
    if nodes and "services" in nodes[0]:
        return collectors.may_replace_command(file.path, workspace)
    if not any(map(exporter_charts.server_list, nodes)):
        return False
    return exporter_charts.may_get_other_values(file.path, file.text.code, workspace)


def _omission_reason(root: tree_node.Mapping, file: SourceFile, workspace: Workspace) -> Reason:
    is_manifest = "apiVersion" in root and "kind" in root
    is_rule_file = root.entries.keys() == {"groups"}
    if (is_manifest or is_rule_file) and operator_resources.is_chart_file(file, workspace):
        # If a template includes the file, its alerts are also read from the rendered text.
        return phrase("monitoring.not-in-templates", path=file.path)
    return operator_resources.omission_reason(file, workspace) if is_manifest else NO_REASON


def alerts_of(node: tree_node.Mapping) -> Iterator[Alert]:
    """Yield an alert for each metric of a mapping, if it is a rule or a Datadog monitor."""
    for rule in _rules(node):
        yield from _alerts_by_metric(rule)


def _closest[ConfigurationT: (tree_node.Mapping, _Routes)](
    path: str, nodes: Sequence[ConfigurationT]
) -> list[ConfigurationT]:
    """Return the nodes whose files are nearest to `path`, within `_LEVELS` directories.

    Prometheus refers to files by their deployed paths, so proximity has to link them here.
    """
    directories = path.split("/")[:-1]
    shared_depths = [len(common_prefix([directories, node.path.split("/")[:-1]])) for node in nodes]
    deepest = max(shared_depths, default=-1)
    if len(directories) - deepest >= _LEVELS:
        return []
    return [node for node, depth in zip(nodes, shared_depths, strict=True) if depth == deepest]


def _routed(alerts: Sequence[Alert], routes: Sequence[_Routes]) -> Iterator[Alert]:
    """Yield the alerts, with empty actions for those that no route delivers."""
    for alert in alerts:
        silent_by_tree = [
            route.silent_receivers(alert.labels) for route in routes if route.system == alert.system
        ]
        if silent_by_tree and all(silent_by_tree) and alert.actions.is_absent:
            origins = [origin for receivers in silent_by_tree for origin in receivers]
            alert = replace(alert, actions=known((), *origins))
        yield alert


def _mappings(text: Text) -> Iterator[tree_node.Mapping]:
    """Yield every mapping of a YAML file, including those of embedded files."""
    try:
        nodes = yaml.nodes(text)
    except SyntaxProblem:
        if placeholders.placeholder(text.content) is None:
            raise
        nodes = yaml.nodes(placeholders.mask_tags(text))
    yield from mappings_among(_without_chart_rules(nodes))


def _without_chart_rules(nodes: Iterable[Node]) -> Iterator[Node]:
    """Skip the rules in values of bitnami/kafka, which are read with their release."""
    skipped: set[int] = set()
    for node in nodes:
        if id(node) in skipped:
            continue
        groups = node.get("metrics", "prometheusRule", "groups")
        if groups is not None:
            skipped.update(map(id, groups.all()))
        yield node


def mappings_among(nodes: Iterable[Node]) -> Iterator[tree_node.Mapping]:
    """Yield the nodes that are mappings, and the mappings of embedded files. Raises InputError."""
    for node in nodes:
        if isinstance(node, tree_node.Mapping):
            yield node
        elif isinstance(node, Scalar) and _EMBEDDED_FILE_KEY.search(node.text):
            yield from _mappings(node.embedded_text())


def _is_template(file: SourceFile, workspace: Workspace) -> bool:
    """Return whether the file is a template or holds a Helm chart's overridable defaults."""
    directory = posixpath.dirname(file.path)
    is_default = posixpath.join(directory, "Chart.yaml") in workspace.list(directory)
    return is_default or _TEMPLATE_LINE.search(file.text.content) is not None


class _Rule(NamedTuple):
    """One expression of a rule; `condition` is what Grafana compares its result with."""

    system: AlertSystem
    name: Scalar
    expression: Scalar
    root: tree_node.Mapping
    condition: Value[tuple[str, float]] = absent()


def _rules(node: tree_node.Mapping) -> Iterator[_Rule]:
    """Yield the expressions of a Prometheus rule, Grafana rule or Datadog monitor."""
    name = node.scalar("name")
    expression = node.scalar("query")
    if name and expression and node.word("type") in datadog_query.METRIC_MONITOR_TYPES:
        yield _Rule("datadog", name, expression, node)
    name = node.scalar("alert")
    expression = node.scalar("expr")
    if name is not None and expression is not None:
        yield _Rule("prometheus", name, expression, node)
    name = node.scalar("title")
    queries = node.sequence("data")
    if name is None or queries is None or "condition" not in node:
        return
    conditions = [condition for query in queries if (condition := _condition(query))]
    last_condition = conditions[-1] if conditions else absent()
    for query_node in queries:
        expression = query_node.scalar("model", "expr")
        if expression is not None:
            yield _Rule("grafana", name, expression, node, last_condition)


def _condition(query: Node) -> Value[tuple[str, float]] | None:
    """Return the operator and threshold of a Grafana query with a single condition."""
    conditions = query.sequence("model", "conditions")
    if conditions is None or len(conditions) != 1:
        return None
    operator = conditions.items[0].scalar("evaluator", "type")
    thresholds = conditions.items[0].sequence("evaluator", "params")
    if (
        operator is None
        or thresholds is None
        or len(thresholds) != 1
        or operator.text not in _COMPARISONS
    ):
        return None
    threshold = number(thresholds.items[0]) if isinstance(thresholds.items[0], Scalar) else None
    return None if threshold is None else known((operator.text, threshold), operator.origin)


def _alerts_by_metric(rule: _Rule) -> Iterator[Alert]:
    """Yield one alert for each metric that the rule's expression compares."""
    text = rule.expression.embedded_text()

    def locate(metric: str) -> Origin:
        """Locate the metric by text search, because the parser keeps no positions."""
        start = text.content.find(metric) if metric else -1
        if start < 0 or text.within is not None:
            return rule.expression.origin
        return Lines(text).origin(start, start + len(metric))

    alert = Alert(
        rule.name.text,
        rule.name.origin,
        system=rule.system,
        expression=Value(rule.expression.text, (rule.expression.origin,)),
        condition=rule.condition,
        duration=_duration(rule.root),
        enabled=_enabled(rule.root),
        labels=_labels(rule),
        actions=_actions(rule.root),
    )
    return by_metric(alert, locate)


def _labels(rule: _Rule) -> dict[str, str]:
    """Return the labels of the alert, except templated ones."""
    labels = {"alertname": rule.name.text}
    for entry in rule.root.mapping("labels") or ():
        if isinstance(entry.value, Scalar):
            labels[entry.key.text] = entry.value.text
    return {key: text for key, text in labels.items() if placeholders.placeholder(text) is None}


def _actions(rule: tree_node.Mapping) -> Value[tuple[str, ...]]:
    """Return the contact point that a Grafana rule sets to bypass routing."""
    name = rule.scalar("notification_settings", "receiver")
    return known((name.text,), name.origin) if name is not None else absent(rule.origin)


def _duration(rule: tree_node.Mapping) -> Value[float]:
    duration = rule.scalar("for")
    if duration is None:
        return absent(rule.origin)
    try:
        return known(promql.seconds(duration.text), duration.origin)
    except InputError:
        return unknown(phrase("monitoring.duration-templated"), duration.origin)


def _enabled(rule: tree_node.Mapping) -> Value[bool]:
    """Return whether the rule is not paused in Grafana."""
    paused = rule.scalar("isPaused")
    if paused is None:
        return absent(rule.origin)
    return known(boolean(paused) is not True, paused.origin)


def _routing_trees(node: tree_node.Mapping) -> Iterator[_Routes]:
    """Yield the routing trees of an Alertmanager or Grafana configuration."""
    route = node.mapping("route")
    receivers = node.sequence("receivers")
    if route is not None and receivers is not None:
        yield _Routes("prometheus", node.path, route, _receivers_by_name(receivers))
    contacts = node.sequence("contactPoints")
    for policy in node.sequence("policies") or ():
        if contacts is not None:
            yield _Routes("grafana", node.path, policy, _receivers_by_name(contacts))


def _receivers_by_name(receivers: tree_node.Sequence) -> dict[str, tree_node.Mapping]:
    return {
        receiver.word("name"): receiver
        for receiver in receivers
        if isinstance(receiver, tree_node.Mapping)
    }


def _notifies(receiver: tree_node.Mapping) -> bool:
    """Return whether the receiver configures a notification channel."""
    return any(
        not _is_empty(entry.value)
        for key, entry in receiver.entries.items()
        if key not in ("name", "orgId")
    )


def _is_empty(node: Node) -> bool:
    if isinstance(node, Scalar):
        return node.is_null
    if isinstance(node, tree_node.Sequence):
        return all(map(_is_empty, node))
    return node.word("settings", "addresses") == _PLACEHOLDER_ADDRESS


def _receivers(route: Node, labels: Mapping[str, str], inherited: str) -> Iterator[str]:
    """Yield the receivers that may get an alert with at least these labels."""
    receiver = route.word("receiver") or inherited
    for child in route.sequence("routes") or ():
        verdicts = {_matches(matcher, labels) for matcher in _matchers(child)}
        if False in verdicts:
            continue
        yield from _receivers(child, labels, receiver)
        if None not in verdicts and child.word("continue").lower() != "true":
            return
    yield receiver


class _Matcher(NamedTuple):
    """A condition of a route on one label."""

    label: str
    operator: str
    value: str


_UNPARSED = _Matcher("", "?", "")


def _matchers(route: Node) -> Iterator[_Matcher]:
    """Yield the matchers of a route, in all three notations of Alertmanager and Grafana."""
    for key, operator in (("match", "="), ("match_re", "=~")):
        for entry in route.mapping(key) or ():
            yield _Matcher(entry.key.text, operator, text_of(entry.value))
    for node in route.sequence("matchers") or ():
        if match := _MATCHER.match(text_of(node)):
            label, operator, quoted, unquoted = match.groups()
            yield _Matcher(label, operator, quoted or unquoted or "")
        else:
            yield _UNPARSED
    for node in route.sequence("object_matchers") or ():
        if isinstance(node, tree_node.Sequence) and len(node) == len(_Matcher._fields):
            yield _Matcher(*map(text_of, node))
        else:
            yield _UNPARSED


def _matches(matcher: _Matcher, labels: Mapping[str, str]) -> bool | None:
    """Evaluate a matcher, or return None if it may depend on the labels of a series."""
    label, operator, value = matcher
    actual = labels.get(label)
    if actual is None or operator == "?":
        return None
    if operator in ("=", "!="):
        return (actual == value) == (operator == "=")
    try:
        match = bounded_patterns.compile_bounded(f"^(?:{value})$").regex.search(actual)
    except bounded_patterns.PatternError:
        return None
    return (match is not None) == (operator == "=~")
