"""Conversion of Datadog monitor resources to alerts."""

from __future__ import annotations

from collections.abc import Iterator

from kafkalint.model import Alert
from kafkalint.readers.alerts.metric_alerts import by_metric
from kafkalint.readers.cloud.resource import Stack
from kafkalint.readers.cloud.typed_arguments import text


def alerts(stack: Stack) -> Iterator[Alert]:
    """Yield alerts for the Datadog monitors whose query is known."""
    for resource in stack.of_type("datadog_monitor"):
        query = text(resource.value("query"))
        if query.is_known and query.origins:
            name = str(text(resource.value("name")).or_else(resource.address))
            alert = Alert(name, resource.anchor, system="datadog", expression=query)
            yield from by_metric(alert)
