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
from kafkalint.readers.interface import Workspace, readable
from kafkalint.readers.kubernetes import objects
from kafkalint.readers.kubernetes.helm.chart_values import merged
from kafkalint.readers.kubernetes.patched_fields import nested
from kafkalint.syntax import yaml
from kafkalint.syntax.text import Text
from kafkalint.syntax.tree_node import Mapping, Node, Scalar

KINDS = frozenset({"Application", "HelmRelease"})
_DOT = regex(r"(?<!\\)\.")
_OF_SOURCE = regex(r"\$[\w-]+/")
"""`$values/kafka.yaml` is in the repository of the source with that `ref`."""
_TYPED = regex(r"(?i)true|false|null|0|[1-9]\d{0,17}")
"""What is no text for `helm --set`, although a parameter has it in quotes."""
_DATA = {"ConfigMap": "data", "Secret": "stringData"}

Layer = tuple[str, Mapping | None]
"""Where values are, "" for the application itself, and what they are: None where unseen."""


class DeployedChart(NamedTuple):
    """A chart that is installed: from a repository of charts, or the folder `path` of a project.

    `written` has all values, of which `own` are the application's. `unseen` says why there may be
    others, "" where there are none. `files` are those that the values are written in.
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
    """The charts that an application of Argo CD or a release of Flux installs."""
    spec = root(resource).get("spec")
    if resource.kind == "HelmRelease":
        chart = spec.get("chart", "spec")
        is_here = chart.get("sourceRef", "kind").word == "GitRepository"
        names = chart.get("valuesFiles").items() if is_here else ()
        layers = [_file(each.word, "", workspace) for each in names]
        layers += [
            _referenced(each, resource.namespace, workspace)
            for each in spec.get("valuesFrom").items()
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
        layers = [_file(each.word, path, workspace) for each in helm.get("valueFiles").items()]
        layers += _set_by(helm)
        for name in ("", f"-{resource.name}") if path else ():  # what Argo CD itself writes back
            _, held = _file(f".argocd-source{name}.yaml", path, workspace)
            if held is not None:
                layers += _set_by(Field(resource, held, source.place).get("helm"))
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


def _set_by(helm: Field) -> Iterator[Layer]:
    yield from _inline(helm)
    for each in helm.get("fileParameters").items():
        yield each.get("path").word, None
    for each in helm.get("parameters").items():
        if value := each.get("value").node:
            is_text = each.get("forceString").word == "true"
            if isinstance(value, Scalar) and _TYPED.fullmatch(value.text) and not is_text:
                value = Scalar(value.path, value.span, value.text.lower())
            yield "", _at(each.get("name").word, value)


def _inline(field: Field) -> Iterator[Layer]:
    """Each is a mapping or the text of one; Argo CD takes the object alone if it has both."""
    for key in ("valuesObject", "values"):
        node = field.get(key).node
        layer = yaml.mapping(node.read_on()) if isinstance(node, Scalar) else node
        if isinstance(layer, Mapping):
            yield "", layer
            return


def _at(path: str, value: Node) -> Mapping:
    """A value at a path in which a backslash keeps a dot in a name."""
    return nested([key.replace("\\.", ".") for key in _DOT.split(path)], value)


def _file(name: str, path: str, workspace: Workspace) -> Layer:
    shared = _OF_SOURCE.match(name)
    place = name[shared.end() :] if shared else posixpath.join(path, name)
    return name, values_in(readable(workspace, posixpath.normpath(place)))


def values_in(text: Text | None) -> Mapping | None:
    """What a file of values sets, if anything: Helm merges its documents."""
    documents = yaml.mappings(text)
    return reduce(merged, documents) if documents else None


def _referenced(reference: Field, namespace: str, workspace: Workspace) -> Layer:
    """The values in a ConfigMap or Secret beside the release."""
    kind, name = reference.get("kind").word, reference.get("name").word
    folder = posixpath.dirname(reference.place.path)
    for path in workspace.list(folder or "."):
        text = readable(workspace, path) if path.endswith((".yaml", ".yml")) else None
        for each in objects.read(text).objects if text and name in text.plain else ():
            is_near = not namespace or each.namespace in ("", namespace)
            if (each.kind, each.name) == (kind, name) and is_near:
                data = root(each).get(_DATA.get(kind, ""))
                held = data.get(reference.get("valuesKey").word or "values.yaml").node
                if isinstance(held, Scalar):
                    target = reference.get("targetPath").word
                    return name, _at(target, held) if target else yaml.mapping(held.read_on())
    return f"{kind} {name}", None
