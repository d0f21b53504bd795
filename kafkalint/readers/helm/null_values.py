"""The keys of a rendered chart that a `null` in the values of its release removes.

They are found by rendering the chart again without that `null`.
"""

from collections.abc import Callable, Iterator, Sequence
from itertools import islice

from kafkalint.core.values import Origin
from kafkalint.readers.helm.chart_values import merged
from kafkalint.readers.helm.local_charts import RenderedChart
from kafkalint.syntax import tree_node, yaml
from kafkalint.syntax.source_map import SourceMap
from kafkalint.syntax.text import Text
from kafkalint.syntax.tree_node import Mapping, Node, Scalar, nested, plain

_MAX_NULLS = 5  # Our limit, since each costs a rendering of the chart.


def record_removals(
    chart: RenderedChart, layers: Sequence[Mapping], render: Callable[[Mapping], RenderedChart]
) -> None:
    """Add the keys that each `null` removes to the source maps of a rendered chart.

    Args:
        chart: The output of a release.
        layers: The defaults of the chart, then the values of the release in order.
        render: Renders the release with further values.
    """
    if not chart.texts:
        return
    for null, restored_values in islice(_deleting_nulls(layers), _MAX_NULLS):
        for path, restored in render(restored_values).texts.items():
            text = chart.texts.get(path)
            if text and text.places and text.content != restored.content:
                _record(_documents(text), _documents(restored), null, text.places)


def _deleting_nulls(layers: Sequence[Mapping]) -> Iterator[tuple[Origin, Mapping]]:
    """Yield each `null` that deletes a value of an earlier layer, and values that undo it."""
    values = layers[0]
    for layer in layers[1:]:
        for keys, null in _nulls(layer, []):
            deleted = values.get(*keys)
            if deleted is not None and plain(deleted):
                yield null, nested(keys, deleted)
        values = merged(values, layer)


def _nulls(values: Mapping, parents: list[str]) -> Iterator[tuple[list[str], Origin]]:
    for key, entry in values.entries.items():
        if isinstance(entry.value, Mapping):
            yield from _nulls(entry.value, [*parents, key])
        elif isinstance(entry.value, Scalar) and entry.value.is_null:
            yield [*parents, key], entry.origin


def _documents(text: Text) -> list[Node]:
    """Parse rendered text, with the positions of the output instead of those of its sources."""
    return yaml.roots(Text(text.path, text.content))


def _record(
    actual: Sequence[Node], restored: Sequence[Node], null: Origin, places: SourceMap
) -> None:
    """Record the keys that only the restored nodes have, as far as both can be paired."""
    if len(actual) != len(restored):
        return
    for node, other in zip(actual, restored, strict=True):
        if isinstance(node, tree_node.Sequence) and isinstance(other, tree_node.Sequence):
            _record(node.items, other.items, null, places)
        elif isinstance(node, Mapping) and isinstance(other, Mapping):
            for key, entry in other.entries.items():
                if kept := node.entries.get(key):
                    _record([kept.value], [entry.value], null, places)
                else:
                    places.removed.setdefault(node.span[:2], {})[key] = null
