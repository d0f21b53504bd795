"""CloudWatch alarms on the metrics of Amazon MSK."""

from collections.abc import Hashable, Iterator
from dataclasses import replace

from kafkalint.core.errors import SyntaxProblem
from kafkalint.core.phrases import NO_REASON, Reason, phrase
from kafkalint.core.regex import regex
from kafkalint.core.unknown_reasons import because
from kafkalint.core.values import Value, absent, all_of, all_origins, known, unknown
from kafkalint.interpreters.stacks.resource import Reference, Resource, Stack
from kafkalint.interpreters.stacks.typed_arguments import (
    boolean,
    decimal,
    integer,
    items,
    region,
    text,
)
from kafkalint.model import Alert
from kafkalint.readers.alerts import metric_alerts
from kafkalint.readers.cloud.composite_alarms import CompositeAlarms
from kafkalint.syntax import metrics_insights
from kafkalint.syntax.placeholders import literal

TYPE = "aws_cloudwatch_metric_alarm"
NAMESPACE = "AWS/Kafka"
_NAMESPACES = ("aws/kafka", "aws/msk")  # the real namespace, and a common mistake
_COMPARISONS = {
    "GreaterThanThreshold": "gt",
    "GreaterThanOrEqualToThreshold": "gte",
    "LessThanThreshold": "lt",
    "LessThanOrEqualToThreshold": "lte",
}
_QUERY = regex(r"(?i)\b(?:SELECT|SEARCH)\b")


def read(resource: Resource, composites: CompositeAlarms) -> Iterator[Alert]:
    """Yield an alert for each metric of an alarm that may be one of MSK."""
    alarm = _alarm(resource)
    alerts: list[Alert] = []
    if "metric_name" in resource.arguments and resource.has("metric_name"):
        alerts.append(_with_metric(alarm, resource))
    if not any(alert.metric.is_known for alert in alerts):
        alerts = list(_queried_metrics(alarm, resource)) or alerts
    for alert in alerts:
        if alert.namespace.or_else(NAMESPACE).lower() in _NAMESPACES:
            yield _with_composite_actions(alert, resource, composites)


def overwritten(stack: Stack) -> set[str]:
    """Return the addresses of the alarms that may share a name; CloudWatch keeps only one."""
    groups: dict[Hashable, set[str]] = {}
    for resource in stack.of_type(TYPE):
        name = text(resource.value("alarm_name"))
        if resource.uncertain or not name.known_part:
            continue
        # Another provider block may be for another account.
        provider = resource.destination.get("provider.region", absent())
        location = region(resource)
        key = name.known_part, name.reason, location.known_part, location.reason, provider.origins
        groups.setdefault(key, set()).add(resource.address)
    return set().union(*(addresses for addresses in groups.values() if len(addresses) > 1))


def _alarm(resource: Resource) -> Alert:
    """Return the parts of an alarm that all its metrics share."""
    operator = text(resource.value("comparison_operator"))
    return Alert(
        _name(resource),
        resource.anchor,
        system="cloudwatch",
        namespace=text(resource.value("namespace")),
        comparison=operator.map(lambda word: _COMPARISONS.get(word, word)),
        threshold=decimal(resource.value("threshold")),
        evaluation_periods=integer(resource.value("evaluation_periods")),
        datapoints=integer(resource.value("datapoints_to_alarm")),
        missing_data=text(resource.value("treat_missing_data")),
        actions=_alarm_actions(resource),
        enabled=_actions_enabled(resource),
        region=region(resource),
    )


def _queried_metrics(alarm: Alert, resource: Resource) -> Iterator[Alert]:
    blocks = resource.blocks("metric_query")
    alarm = replace(alarm, is_combined=len(blocks) > 1)
    for block in blocks:
        if not block.is_known:
            yield _with_unknown_metric(alarm, block.reason)
            continue
        query = replace(resource, arguments=block.data, incomplete_reason=NO_REASON)
        for metric in query.blocks("metric"):
            if metric.is_known:
                combined = replace(alarm, is_combined=True)
                yield _with_metric(combined, replace(query, arguments=metric.data))
            else:
                yield _with_unknown_metric(alarm, metric.reason)

        expression = text(query.value("expression"))
        if _QUERY.search(metric_alerts.partial_text(expression)):
            period = integer(query.value("period"))
            yield _with_insights_query(replace(alarm, period=period), expression)
        elif expression.is_unknown and not alarm.is_combined:
            yield _with_unknown_metric(alarm, expression.reason)


def _with_metric(alarm: Alert, metric: Resource) -> Alert:
    """Return the alarm on a metric, whose arguments are those of the alarm or of a block."""
    argument = metric.value("dimensions")
    dimensions = {}
    if isinstance(argument.known_part, dict):
        dimensions = {name: _dimension(value) for name, value in argument.known_part.items()}
    unknown_dimensions_reason = NO_REASON
    if argument.is_unknown:
        unknown_dimensions_reason = argument.reason or phrase("monitoring.filled-elsewhere")
    statistic = metric.value("statistic" if metric.has("statistic") else "stat")
    return replace(
        alarm,
        metric=text(metric.value("metric_name")),
        namespace=text(metric.value("namespace")),
        dimensions=dimensions,
        schema=tuple(dimensions),
        unknown_dimensions_reason=unknown_dimensions_reason,
        statistic=text(statistic),
        period=integer(metric.value("period")),
    )


def _dimension(value: Value[object]) -> Value[str]:
    """Return a dimension as text. A reference becomes a placeholder, as it does in a query."""
    converted = text(value)
    if value.is_known and isinstance(value.data, Reference):
        return unknown(converted.reason, *value.origins).with_known_part(f"${{{value.data}}}")
    return converted


def _with_insights_query(alarm: Alert, expression: Value[str]) -> Alert:
    origin = (*expression.origins, alarm.anchor)[0]
    try:
        query = metrics_insights.read(metric_alerts.partial_text(expression))
    except SyntaxProblem:
        reason = phrase("monitoring.query-unread", name=alarm.name)
        namespace = NAMESPACE if NAMESPACE in metric_alerts.partial_text(expression) else ""
        return _with_unknown_metric(replace(alarm, namespace=known(namespace, origin)), reason)
    statistic = metric_alerts.STATISTICS.get(query.function)
    return replace(
        alarm,
        metric=literal(known(query.metric, origin)),
        namespace=literal(known(query.namespace, origin)),
        dimensions=metric_alerts.dimensions(query.labels, expression, origin),
        exclusions=metric_alerts.exclusions(query.labels),
        schema=query.schema,
        expression=expression,
        functions=(query.function,),
        statistic=known(statistic, origin) if statistic else absent(origin),
    )


def _with_unknown_metric(alarm: Alert, reason: Reason) -> Alert:
    return replace(alarm, metric=unknown(reason, alarm.anchor), unknown_dimensions_reason=reason)


def _with_composite_actions(alert: Alert, alarm: Resource, composites: CompositeAlarms) -> Alert:
    """Return the alert with the actions of a composite alarm that notifies in its place."""
    if _notifies(alarm).is_true:
        return alert
    parents = composites.above(alarm)
    for parent in parents:
        if _notifies(parent).is_true:
            return replace(alert, actions=_alarm_actions(parent), enabled=_actions_enabled(parent))

    for parent in composites.possibly_above(alarm):
        notifies = _notifies(parent)
        if notifies.is_false:
            continue
        rule = parent.value("alarm_rule")
        anchor = parent.anchor
        reason = phrase("monitoring.composite", name=alert.name, path=anchor.path, line=anchor.line)
        cause = notifies.reason if notifies.is_unknown else parent.uncertain or rule.reason
        actions = unknown(because(reason, cause) if cause else reason, anchor)
        return replace(alert, actions=actions, enabled=known(True, anchor))

    if not parents or not alert.actions.is_known:
        return alert
    origins = all_origins((alert.actions, _notifies(parents[-1])))
    return replace(alert, actions=alert.actions.at(origins), part_of=_name(parents[-1]))


def _name(alarm: Resource) -> str:
    return text(alarm.value("alarm_name")).or_else(alarm.address)


def _notifies(alarm: Resource) -> Value[bool]:
    return all_of([_actions_enabled(alarm), _alarm_actions(alarm).map(bool)])


def _actions_enabled(alarm: Resource) -> Value[bool]:
    enabled = boolean(alarm.value("actions_enabled"))
    return known(True, alarm.anchor) if enabled.is_absent else enabled


def _alarm_actions(alarm: Resource) -> Value[tuple[str, ...]]:
    """Return the notification targets, including those that are defined elsewhere."""
    value = alarm.value("alarm_actions")
    members = items(value)
    if members is None:
        return unknown(value.reason, *value.origins)
    return known(tuple(_action_name(member) for member in members), *value.origins)


def _action_name(action: Value[object]) -> str:
    if isinstance(action.known_part, Reference):
        return action.known_part.address
    return str(action.known_part or "?")
