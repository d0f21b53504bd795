"""Third-party charts that install bitnami/kafka as a dependency."""

from __future__ import annotations

from typing import Any, NamedTuple

from kafkalint.core.package_data import json_table
from kafkalint.core.values import Origin, Span
from kafkalint.knowledge import charts
from kafkalint.knowledge.charts import Chart
from kafkalint.readers.kubernetes.helm.chart_values import merged, with_globals
from kafkalint.syntax.tree_node import Entry, Mapping, Node, Scalar

KEY = "kafka"
"""The key of the Kafka values in the parent chart."""


class Bundle(NamedTuple):
    """A Kafka subchart and the values that its parent chart sets."""

    chart: Chart
    values: dict[str, Any]

    def complete(self, written: Mapping | None, around: Origin) -> tuple[Mapping, Origin]:
        """Return the merged Kafka values and their location, given the parent's values."""
        entry = written.entries.get(KEY) if written else None
        place = entry.origin if entry else around
        defaults = _to_node(self.values, place)
        assert isinstance(defaults, Mapping)
        below = entry.value if entry else None
        values = merged(defaults, below) if isinstance(below, Mapping) else defaults
        return with_globals(values, written), place


def find(repository: str, name: str, version: str) -> Bundle | None:
    """Return the Kafka subchart of a known third-party chart, or None."""
    for bundle in json_table("charts", "bundles.json")["bundles"]:
        if name == bundle["name"] and bundle["repository"] in repository:
            newest = charts.chart(charts.BITNAMI, version).newest
            since = [x for x in bundle["versions"] if charts.parts(x["since"]) <= newest]
            if since:
                return Bundle(charts.chart(charts.BITNAMI, since[-1]["kafka"]), since[-1]["values"])
    return None


def _to_node(data: Any, place: Origin) -> Node:
    """Convert plain data to a YAML node located at `place`."""
    span = place.span or Span(1, 1, 1, 1)
    if not isinstance(data, dict):
        return Scalar(place.path, span, str(data).lower() if isinstance(data, bool) else str(data))
    mapping = Mapping(place.path, span)
    for key, item in data.items():
        mapping.entries[key] = Entry(Scalar(place.path, span, key), _to_node(item, place))
    return mapping
