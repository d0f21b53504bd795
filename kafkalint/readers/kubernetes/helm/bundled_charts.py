"""Charts of other programs that install bitnami/kafka below a key, with values of their own."""

from __future__ import annotations

from typing import Any, NamedTuple

from kafkalint.core.package_data import json_table
from kafkalint.core.values import Origin, Span
from kafkalint.knowledge import charts
from kafkalint.knowledge.charts import Chart
from kafkalint.readers.kubernetes.helm.chart_values import merged
from kafkalint.syntax.tree_node import Entry, Mapping, Node, Scalar

KEY = "kafka"
"""Where the values for the chart of Kafka are among those of the other."""


class Bundle(NamedTuple):
    """The chart of Kafka in another one, and the values that this one sets."""

    chart: Chart
    values: dict[str, Any]

    def complete(self, written: Mapping | None, around: Origin) -> tuple[Mapping, Origin]:
        """All values for Kafka, and their place: `written` has those of the whole bundle."""
        entry = written.entries.get(KEY) if written else None
        place = entry.origin if entry else around
        own = _planted(self.values, place)
        assert isinstance(own, Mapping)
        below = entry.value if entry else None
        return merged(own, below) if isinstance(below, Mapping) else own, place


def find(repository: str, name: str, version: str) -> Bundle | None:
    """What a chart brings of Kafka; None where that is nothing, or unknown."""
    for each in json_table("charts", "bundles.json")["bundles"]:
        if name == each["name"] and each["repository"] in repository:
            newest = charts.chart(charts.BITNAMI, version).newest
            since = [x for x in each["versions"] if charts.parts(x["since"]) <= newest]
            if since:
                return Bundle(charts.chart(charts.BITNAMI, since[-1]["kafka"]), since[-1]["values"])
    return None


def _planted(data: Any, place: Origin) -> Node:
    """Values that no file has, at the place of those that one has."""
    span = place.span or Span(1, 1, 1, 1)
    if not isinstance(data, dict):
        return Scalar(place.path, span, str(data).lower() if isinstance(data, bool) else str(data))
    mapping = Mapping(place.path, span)
    for key, item in data.items():
        mapping.entries[key] = Entry(Scalar(place.path, span, key), _planted(item, place))
    return mapping
