"""Charts of Kafka that `helm_release` resources install."""

from collections.abc import Iterator
from typing import Any

from kafkalint.core import render_commands
from kafkalint.core.notices import Notice
from kafkalint.core.phrases import NO_REASON, Reason, phrase
from kafkalint.core.values import Value, absent
from kafkalint.interpreters.stacks.resource import Resource, Stack, walk_values
from kafkalint.model import Cluster
from kafkalint.model.inputs import Caveat
from kafkalint.readers.helm import (
    chart_values,
    installations,
    installer_search,
    known_charts,
    releases,
)
from kafkalint.readers.helm.releases import ChartReference, Layer
from kafkalint.readers.terraform import documents
from kafkalint.syntax.tree_node import Mapping


def clusters(stack: Stack, notices: list[Notice]) -> Iterator[Cluster]:
    """Yield the clusters of the known charts, and add a notice for other remote Kafka charts."""
    for release in stack.of_type("helm_release"):
        chart = ChartReference(
            _text(release, "repository"), _text(release, "chart"), _text(release, "version")
        )
        if _is_published(chart, release) and installations.is_kafka(chart):
            yield from _release_clusters(release, chart, notices)


def _text(release: Resource, argument: str) -> str:
    return str(release.value(argument).or_else("") or "")  # A known null is None.


def _is_published(chart: ChartReference, release: Resource) -> bool:
    """Return whether a chart is not local. The Helm reader renders the local ones."""
    if chart_values.recognise(chart.repository, chart.name):
        return True
    is_remote = "://" in chart.name or release.has("repository")
    return is_remote and not chart.repository.startswith(".")


def _release_clusters(
    release: Resource, chart: ChartReference, notices: list[Notice]
) -> Iterator[Cluster]:
    values = Mapping(release.anchor.path, release.anchor.span or documents.ANYWHERE)
    unseen = NO_REASON
    caveats = list(_argument_caveats(release))
    layers = list(_layers(release))
    for layer in layers:
        if layer.values is None:
            unseen = phrase("terraform.release-values", name=release.address)
            caveats.append(Caveat(layer.name, release.value(layer.name).origins[0]))
        else:
            values = chart_values.merged(values, layer.values)
    values = chart_values.with_indexed_items(values)

    files = releases.layer_files(layers, *_source_files(release))
    advice = _advice(release)
    for bound in installations.bind_remote(chart, values, release.anchor, notices, advice, *files):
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


def _argument_caveats(release: Resource) -> Iterator[Caveat]:
    for name, value in release.arguments.items():
        if value.is_absent:
            continue
        keys = [_parameter_name(block) for block in release.blocks(name)]
        yield from installer_search.terraform_argument_caveats(
            name, documents.node(value, release.anchor), keys
        )


def _parameter_name(block: Value[dict[str, Value[object]]]) -> str:
    """Return the chart value that a block such as `set` sets, or "" if that is unknown."""
    name = block.or_else({}).get("name", absent())
    return str(name.or_else("") or "")  # A known null is None.


def _layers(release: Resource) -> Iterator[Layer]:
    """Yield the release's values in increasing precedence: `values`, then each `set`."""
    texts = release.value("values")
    if texts.is_unknown:
        yield Layer("values", None)
    if isinstance(texts.known_part, tuple):
        yield from (_values_layer(text) for text in texts.known_part if text.known_part != "")
    for block in release.blocks("set"):
        if name := _parameter_name(block):
            value = block.data.get("value", Value(None))
            yield releases.parameter(name, documents.node(value, release.anchor))
        else:
            yield Layer("set", None)


def _values_layer(text: Value[Any]) -> Layer:
    node = documents.parse(text)
    return Layer("values", node if isinstance(node, Mapping) else None)


def _advice(release: Resource) -> Reason:
    """Return the command for the installed release, because Terraform computes its values."""
    name = render_commands.word(_text(release, "name"), "NAME")
    namespace = render_commands.word(_text(release, "namespace"), "NAMESPACE")
    option = "" if release.value("namespace").is_absent else f" --namespace {namespace}"
    return render_commands.run(f"helm get manifest {name}{option}")
