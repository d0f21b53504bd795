"""Charts of Kafka that `helm_release` resources install."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from kafkalint.core import render_commands
from kafkalint.core.errors import InputError
from kafkalint.core.notices import Notice
from kafkalint.core.phrases import NO_REASON, Reason, phrase
from kafkalint.core.values import Origin, Span, Value, absent
from kafkalint.model import Cluster
from kafkalint.model.inputs import Caveat
from kafkalint.readers.cloud.assembled_text import Encoded, LocatedText
from kafkalint.readers.cloud.resource import Reference, Resource, Stack, walk_values
from kafkalint.readers.helm import chart_values, installations, installers, known_charts, releases
from kafkalint.readers.helm.releases import ChartReference, Layer
from kafkalint.syntax import yaml
from kafkalint.syntax.text import Text
from kafkalint.syntax.tree_node import Entry, Mapping, Node, Scalar, Sequence

_ANYWHERE = Span(1, 1, 1, 1)


def clusters(stack: Stack, notices: list[Notice]) -> Iterator[Cluster]:
    """Yield the clusters of the known charts, and add a notice for other remote Kafka charts."""
    for release in stack.of_type("helm_release"):
        chart = ChartReference(
            _text(release, "repository"), _text(release, "chart"), _text(release, "version")
        )
        if _is_published(chart, release) and installations.is_kafka(chart):
            yield from _release_clusters(release, chart, notices)


def _text(release: Resource, argument: str) -> str:
    return str(release.value(argument).or_else("") or "")


def _is_published(chart: ChartReference, release: Resource) -> bool:
    """Return whether a chart is not local. The Helm reader renders the local ones."""
    if chart_values.recognise(chart.repository, chart.name):
        return True
    is_remote = "://" in chart.name or release.has("repository")
    return is_remote and not chart.repository.startswith(".")


def _release_clusters(
    release: Resource, chart: ChartReference, notices: list[Notice]
) -> Iterator[Cluster]:
    values = Mapping(release.anchor.path, release.anchor.span or _ANYWHERE)
    unseen = NO_REASON
    caveats = list(_open_arguments(release))
    layers = list(_layers(release))
    for layer in layers:
        if layer.values is None:
            unseen = phrase("terraform.release-values", name=release.address)
            caveats.append(Caveat(layer.name, release.value(layer.name).origins[0]))
        else:
            values = chart_values.merged(values, layer.values)
    values = chart_values.with_indexed_items(values)

    files = releases.layer_files(layers, *_source_files(release))
    for bound in installations.bind(
        chart, values, release.anchor, notices, _advice(release), *files
    ):
        in_release = bound._replace(
            unseen=unseen,
            caveats=tuple(caveats),
            name=_text(release, "name"),
            namespace=_text(release, "namespace"),
        )
        if cluster := known_charts.cluster(in_release):
            yield cluster


def _source_files(release: Resource) -> Iterator[str]:
    """Yield the values files, including those that are decoded or could not be evaluated."""
    for value in walk_values(release.value("values")):
        for origin in value.origins:
            if origin.path.endswith((".yaml", ".yml")):
                yield origin.path


def _open_arguments(release: Resource) -> Iterator[Caveat]:
    for name, value in release.arguments.items():
        if value.is_absent:
            continue
        keys = [_parameter_name(block) for block in release.blocks(name)]
        yield from installers.terraform_argument_caveats(name, _node(value, release.anchor), keys)


def _parameter_name(block: Value[dict[str, Value[object]]]) -> str:
    """Return the chart value that a block such as `set` sets, or "" if that is unknown."""
    name = block.or_else({}).get("name", absent())
    return str(name.or_else("") or "")


def _layers(release: Resource) -> Iterator[Layer]:
    """Yield the release's values in increasing precedence: `values`, then each `set`."""
    texts = release.value("values")
    if texts.is_unknown:
        yield Layer("values", None)
    for text in texts.known_part if isinstance(texts.known_part, tuple) else ():
        node = _document(text)
        if text.known_part != "":
            yield Layer("values", node if isinstance(node, Mapping) else None)
    for block in release.blocks("set"):
        if name := _parameter_name(block):
            value = block.data.get("value", Value(None))
            yield releases.parameter(name, _node(value, release.anchor))
        else:
            yield Layer("set", None)


def _document(text: Value[Any]) -> Node | None:
    if isinstance(text.known_part, Encoded):
        return _node(text.known_part.value, text.origins[0])
    if not isinstance(text.known_part, str):
        return None
    first = (
        text.known_part.line(1, text.origins[0])
        if isinstance(text.known_part, LocatedText)
        else text.origins[0]
    )
    line, column, _, _ = first.span or _ANYWHERE
    try:
        documents = yaml.read(Text(first.path, str(text.known_part), line, column, column - 1))
    except InputError:
        return None
    root = documents[0].root if documents else None
    return root or releases.empty_values(first.path)


def _node(value: Value[Any], around: Origin) -> Node:
    """Convert a Value to a YAML node, with placeholders for unknown parts."""
    place = value.origins[0] if value.origins else around
    span = place.span or _ANYWHERE
    if value.is_known and isinstance(value.data, dict):
        mapping = Mapping(place.path, span)
        for key, item in value.data.items():
            node = _node(item, place)
            mapping.entries[key] = Entry(Scalar(node.path, node.span, key), node)
        return mapping
    if value.is_known and isinstance(value.data, tuple) and not isinstance(value.data, Reference):
        items = Sequence(place.path, span)
        items.items += [_node(item, place) for item in value.data]
        return items
    data = value.data if value.is_known else "${value}"
    text = str(data).lower() if isinstance(data, bool) else "" if data is None else str(data)
    return Scalar(place.path, span, text)


def _advice(release: Resource) -> Reason:
    """Return the command for the installed release, because Terraform computes its values."""
    name, namespace = (
        render_commands.word(str(release.value(key).or_else("") or ""), key.upper())
        for key in ("name", "namespace")
    )
    option = "" if release.value("namespace").is_absent else f" --namespace {namespace}"
    return render_commands.run(f"helm get manifest {name}{option}")
