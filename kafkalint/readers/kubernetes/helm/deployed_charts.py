"""What Argo CD and Flux install charts with: all values that an application or release names.

https://argo-cd.readthedocs.io/en/stable/user-guide/helm/
https://fluxcd.io/flux/components/helm/helmreleases/#values-references
"""

from __future__ import annotations

import posixpath
from collections.abc import Iterator, Sequence
from functools import reduce
from typing import NamedTuple

from kafkalint.core.regex import regex
from kafkalint.core.values import Span
from kafkalint.model.kubernetes.fields import Field, root
from kafkalint.model.kubernetes.objects import KubernetesObject
from kafkalint.readers.interface import Workspace, read_or_none
from kafkalint.readers.kubernetes import objects
from kafkalint.readers.kubernetes.helm.chart_values import merged
from kafkalint.readers.kubernetes.kustomize import nested
from kafkalint.syntax import yaml
from kafkalint.syntax.text import Text
from kafkalint.syntax.tree_node import Mapping, Node, Scalar

KINDS = frozenset({"Application", "HelmRelease"})
_DOT = regex(r"(?<!\\)\.")
_SOURCE_REFERENCE = regex(r"\$[\w-]+/")
"""`$values/kafka.yaml` is in the repository of the source with that `ref`."""
_TYPED = regex(r"(?i)true|false|null|0|[1-9]\d{0,17}")
"""Parameter values that `helm --set` converts from strings even if they are quoted."""
_DATA = {"ConfigMap": "data", "Secret": "stringData"}

Layer = tuple[str, Mapping | None]
"""The name of a values source ("" if inline) and its values (None if unavailable)."""


class DeployedChart(NamedTuple):
    """A chart installed from a chart repository or from the project directory `path`.

    `written` holds all values and `own` the inline ones. `unseen` explains why there may be
    more, or is empty. `files` lists the files that set values.
    """

    source: Field
    repository: str
    version: str
    path: str
    written: Mapping
    own: Mapping
    unseen: str
    files: frozenset[str]


def read(resource: KubernetesObject, workspace: Workspace) -> Iterator[DeployedChart]:
    """Yield the charts that an Argo CD Application or Flux HelmRelease installs."""
    spec = root(resource).get("spec")
    if resource.kind == "HelmRelease":
        chart = spec.get("chart", "spec")
        is_here = chart.get("sourceRef", "kind").word == "GitRepository"
        names = chart.get("valuesFiles").items() if is_here else ()
        layers = [_file(item.word, "", workspace) for item in names]
        layers += [
            _referenced(item, resource.namespace, workspace)
            for item in spec.get("valuesFrom").items()
        ]
        if spec.get("postRenderers").is_filled:
            layers.append(("postRenderers", None))
        repository, version = chart.get("sourceRef", "name").word, chart.get("version").word
        path = chart.get("chart").word if is_here else ""
        yield _deployed(chart, repository, version, path, [*layers, *_inline(spec)])
        return
    for source in [spec.get("source"), *spec.get("sources").items()]:
        repository, version = source.get("repoURL").word, source.get("targetRevision").word
        path, helm = source.get("path").word, source.get("helm")
        layers = [_file(item.word, path, workspace) for item in helm.get("valueFiles").items()]
        layers += _argo_layers(helm)
        for name in ("", f"-{resource.name}") if path else ():  # what Argo CD itself writes back
            _, held = _file(f".argocd-source{name}.yaml", path, workspace)
            if held is not None:
                layers += _argo_layers(Field(resource, held, source.place).get("helm"))
        yield _deployed(source, repository, version, path, layers)


def _deployed(
    source: Field, repository: str, version: str, path: str, layers: Sequence[Layer]
) -> DeployedChart:
    written = own = Mapping(source.place.path, Span(1, 1, 1, 1))
    unseen = ""
    for name, layer in layers:
        if layer is None:
            unseen = unseen or f"{name} may set it, and is not in these files"
            continue
        written = merged(written, layer)
        own = own if name else merged(own, layer)
    files = frozenset(layer.path for _, layer in layers if layer is not None)
    return DeployedChart(source, repository, version, path, written, own, unseen, files)


def _argo_layers(helm: Field) -> Iterator[Layer]:
    yield from _inline(helm)
    for parameter in helm.get("fileParameters").items():
        yield parameter.get("path").word, None
    for parameter in helm.get("parameters").items():
        if value := parameter.get("value").node:
            is_text = parameter.get("forceString").word == "true"
            if isinstance(value, Scalar) and _TYPED.fullmatch(value.text) and not is_text:
                value = Scalar(value.path, value.span, value.text.lower())
            yield "", _at(parameter.get("name").word, value)


def _inline(field: Field) -> Iterator[Layer]:
    """Yield the inline values. Argo CD prefers `valuesObject` to `values`."""
    for key in ("valuesObject", "values"):
        node = field.get(key).node
        layer = yaml.mapping(node.embedded_text()) if isinstance(node, Scalar) else node
        if isinstance(layer, Mapping):
            yield "", layer
            return


def _at(path: str, value: Node) -> Mapping:
    """Nest a value under a dotted path in which a backslash escapes a dot."""
    return nested([key.replace("\\.", ".") for key in _DOT.split(path)], value)


def _file(name: str, path: str, workspace: Workspace) -> Layer:
    shared = _SOURCE_REFERENCE.match(name)
    place = name[shared.end() :] if shared else posixpath.join(path, name)
    return name, parse_values(read_or_none(workspace, posixpath.normpath(place)))


def parse_values(text: Text | None) -> Mapping | None:
    """Parse a values file and merge its documents, or return None if it has none."""
    documents = yaml.mappings(text)
    return reduce(merged, documents) if documents else None


def _referenced(reference: Field, namespace: str, workspace: Workspace) -> Layer:
    """Return the values of a ConfigMap or Secret in the release's directory."""
    kind, name = reference.get("kind").word, reference.get("name").word
    folder = posixpath.dirname(reference.place.path)
    for path in workspace.list(folder or "."):
        text = read_or_none(workspace, path) if path.endswith((".yaml", ".yml")) else None
        for resource in objects.read(text).objects if text and name in text.plain else ():
            is_near = not namespace or resource.namespace in ("", namespace)
            if (resource.kind, resource.name) == (kind, name) and is_near:
                data = root(resource).get(_DATA.get(kind, ""))
                held = data.get(reference.get("valuesKey").word or "values.yaml").node
                if isinstance(held, Scalar):
                    target = reference.get("targetPath").word
                    return name, _at(target, held) if target else yaml.mapping(held.embedded_text())
    return f"{kind} {name}", None
