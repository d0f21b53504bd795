"""Charts of Kafka that `helm_release` resources install."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from kafkalint.core import render_commands
from kafkalint.core.errors import InputError
from kafkalint.core.notices import Notice
from kafkalint.core.phrases import NO_REASON, Reason, phrase
from kafkalint.core.values import Origin, Span, Value
from kafkalint.model import Cluster
from kafkalint.readers.cloud.assembled_text import Encoded, LocatedText
from kafkalint.readers.cloud.resource import Reference, Resource, Stack
from kafkalint.readers.unread_forms import is_broker_chart
from kafkalint.syntax import yaml
from kafkalint.syntax.text import Text
from kafkalint.syntax.tree_node import Entry, Mapping, Node, Scalar, Sequence, nested

_ANYWHERE = Span(1, 1, 1, 1)


def clusters(stack: Stack, notices: list[Notice]) -> Iterator[Cluster]:
    """Yield the clusters of the known charts, and add a notice for other remote Kafka charts."""
    for release in stack.of_type("helm_release"):
        from kafkalint.readers.helm import chart_values, installations, known_charts

        repository, name, version = (
            str(release.value(key).or_else("") or "") for key in ("repository", "chart", "version")
        )
        chart = chart_values.recognise(repository, name, version)
        bundle = chart_values.find_bundle(repository, name, version)
        if chart is None and bundle is None:
            is_remote = "://" in name or not release.value("repository").is_absent
            if is_remote and not repository.startswith(".") and is_broker_chart(name):
                notices.append(installations.unknown_chart(release.anchor, _advice(release)))
            continue
        values = Mapping(release.anchor.path, release.anchor.span or _ANYWHERE)
        unseen = NO_REASON
        for layer in _layers(release):
            if layer is None:
                unseen = phrase("terraform.release-values", name=release.address)
            else:
                values = chart_values.merged(values, layer)
        place = release.anchor
        if bundle:
            chart, (values, place) = bundle.chart, bundle.complete(values, place)
        for chosen in installations.values_for(chart, values, place):
            cluster = known_charts.cluster(chosen._replace(unseen=unseen))
            if cluster is not None:
                yield cluster


def _layers(release: Resource) -> Iterator[Mapping | None]:
    """Yield the release's values in increasing precedence: `values`, then each `set`.

    None stands for values that cannot be resolved.
    """
    texts = release.value("values")
    if texts.is_unknown:
        yield None
    for text in texts.data if isinstance(texts.data, tuple) else ():
        node = _document(text)
        if text.data != "":
            yield node if isinstance(node, Mapping) else None
    for block in release.blocks("set"):
        name, value = (block.or_else({}).get(key, Value(None)) for key in ("name", "value"))
        yield nested(str(name.data).split("."), _node(value, release.anchor)) if name.data else None


def _document(text: Value[Any]) -> Node | None:
    if isinstance(text.data, Encoded):
        return _node(text.data.value, text.origins[0])
    if not isinstance(text.data, str):
        return None
    first = (
        text.data.line(1, text.origins[0])
        if isinstance(text.data, LocatedText)
        else text.origins[0]
    )
    line, column, _, _ = first.span or _ANYWHERE
    try:
        documents = yaml.read(Text(first.path, str(text.data), line, column, column - 1))
    except InputError:
        return None
    return documents[0].root if documents else None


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
