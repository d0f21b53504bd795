"""Releases that Argo CD and Flux resources define.

https://argo-cd.readthedocs.io/en/stable/user-guide/helm/
https://fluxcd.io/flux/components/helm/helmreleases/#values-references
"""

from __future__ import annotations

import posixpath
from collections.abc import Callable, Iterator, Sequence

from kafkalint.core.budget import Budget, BudgetExceeded
from kafkalint.core.notices import Notice
from kafkalint.core.regex import regex
from kafkalint.model import Unit
from kafkalint.model.kubernetes.fields import Field, root
from kafkalint.readers.interface import Workspace, read_or_none
from kafkalint.readers.kubernetes import objects
from kafkalint.readers.kubernetes.helm import releases
from kafkalint.readers.kubernetes.helm.application_sets import UNRESOLVED, ApplicationSet
from kafkalint.readers.kubernetes.helm.releases import ChartReference, Layer, Release, resolve
from kafkalint.syntax import yaml
from kafkalint.syntax.text import Text
from kafkalint.syntax.tree_node import Mapping, Scalar
from kafkalint.workspace.environment_files import environment_word

_SOURCE_REFERENCE = regex(r"(?:\$[\w-]+)?/")
"""`$values/kafka.yaml` and `/kafka.yaml` are relative to the root of the repository."""
_DATA = {"ConfigMap": "data", "Secret": "stringData"}

Filter = Callable[[ChartReference], bool]


def read(
    text: Text,
    workspace: Workspace,
    notices: list[Notice],
    is_wanted: Filter,
    built: Sequence[Text] = (),
) -> list[Release]:
    """Return the releases of the wanted charts. `built` holds the manifests applied with `text`."""
    if "Application" not in text.plain and "HelmRelease" not in text.plain:
        return []
    defined: list[Release] = []
    budget = Budget()
    try:
        for resource in objects.read(text).objects:
            field = root(resource)
            if resource.kind == "HelmRelease":
                defined += _flux_release(field, text.path, workspace, is_wanted, built)
            elif resource.kind == "Application":
                defined += _argo_releases(field, text.path, workspace, is_wanted)
            elif resource.kind == "ApplicationSet" and (spec := field.get("spec").node):
                for node in ApplicationSet(spec, workspace, budget).applications():
                    budget.spend(200)  # for its values files
                    application = Field(resource, node, node.origin)
                    defined += _argo_releases(application, text.path, workspace, is_wanted)
    except BudgetExceeded as problem:
        message = f"this application set {problem}; check the chart with --values"
        if defined or "kafka" in text.plain:
            notices.append(Notice("unreadable", text.path, 0, message))
        return []
    return list(releases.with_distinct_paths(defined))


def _unit(resource: Field, path: str, namespace: str, layers: Sequence[Layer]) -> Unit:
    name = resource.get("metadata", "name").word
    hints = ("", *(layer.name for layer in layers), namespace, name)
    files = releases.layer_files(layers, path)
    return Unit(f"{path}:{name}" if name else path, path, files, environment_word(" ".join(hints)))


def _flux_release(
    resource: Field, path: str, workspace: Workspace, is_wanted: Filter, built: Sequence[Text]
) -> Iterator[Release]:
    spec, top = resource.get("spec"), releases.repository_root(path, workspace)
    source, namespace = spec.get("chart", "spec"), resource.get("metadata", "namespace").word

    def referenced(reference: Field) -> Field | None:
        return _find_resource(reference, namespace, workspace, built)

    name, layers = source.get("chart").word, []
    chart = ChartReference(source.get("sourceRef", "name").word, name, source.get("version").word)
    if source.get("sourceRef", "kind").word == "GitRepository":
        chart = chart._replace(folder=resolve(top, name))
    elif spec.get("chartRef").is_filled and (oci := referenced(spec.get("chartRef"))):
        repository, _, name = oci.get("spec", "url").word.rpartition("/")
        chart = ChartReference(repository, name, oci.get("spec", "ref", "tag").word)
    if not is_wanted(chart):
        return
    for item in source.get("valuesFiles").items() if chart.folder is not None else ():
        layers += _file(item.word, top, top, source.get("ignoreMissingValuesFiles"), workspace)
    layers += [_values_from(item, referenced(item)) for item in spec.get("valuesFrom").items()]
    if spec.get("postRenderers").is_filled:
        layers.append(Layer("postRenderers", None))
    layers += _inline(spec)
    target = spec.get("targetNamespace").word
    default_name = f"{target}-{resource.get('metadata', 'name').word}".strip("-")
    unit = _unit(resource, path, target or namespace, layers)
    name = spec.get("releaseName").word or default_name
    yield Release(chart, source.place, tuple(layers), unit, name, target or namespace)


def _argo_releases(
    resource: Field, path: str, workspace: Workspace, is_wanted: Filter
) -> Iterator[Release]:
    spec, top = resource.get("spec"), releases.repository_root(path, workspace)
    name, namespace = resource.get("metadata", "name").word, spec.get("destination", "namespace")
    for source in [spec.get("source"), *spec.get("sources").items()]:
        helm, directory = source.get("helm"), source.get("path").word
        chart = ChartReference(
            *(source.get(k).word for k in ("repoURL", "chart", "targetRevision"))
        )
        folder = resolve(top, directory)
        chart = ChartReference(folder=folder) if directory and not chart.name else chart
        if not is_wanted(chart):
            continue
        layers: list[Layer] = []
        for item in helm.get("valueFiles").items():
            layers += _file(item.word, folder, top, helm.get("ignoreMissingValueFiles"), workspace)
        layers += _argo_layers(helm)
        if chart.folder is not None:
            for suffix in ("", f"-{name}"):  # Argo CD writes overrides back to these files
                overrides = resolve(folder, f".argocd-source{suffix}.yaml")
                if held := releases.load_layer(overrides, workspace).values:
                    layers += _argo_layers(Field(resource.owner, held, source.place).get("helm"))
        names = (helm.get("releaseName").word or name, namespace.word)
        unit = _unit(resource, path, namespace.word, layers)
        known = ("" if "{" in word else word for word in names)
        yield Release(chart, source.place, tuple(layers), unit, *known)


def _argo_layers(helm: Field) -> Iterator[Layer]:
    yield from _inline(helm)
    for parameter in helm.get("fileParameters").items():
        yield Layer(parameter.get("path").word, None)
    for parameter in helm.get("parameters").items():
        if value := parameter.get("value").node:
            is_text = parameter.get("forceString").word == "true"
            yield releases.parameter(parameter.get("name").word, value, is_text)


def _inline(field: Field) -> Iterator[Layer]:
    """Yield the inline values. Argo CD prefers `valuesObject` to `values`."""
    for key in ("valuesObject", "values"):
        node = field.get(key).node
        values = yaml.mapping(node.embedded_text()) if isinstance(node, Scalar) else node
        if isinstance(values, Mapping):
            yield Layer("", values)
            return
        if isinstance(node, Scalar) and UNRESOLVED in node.text:
            yield Layer(UNRESOLVED, None)


def _file(name: str, folder: str, top: str, optional: Field, workspace: Workspace) -> list[Layer]:
    if not name or UNRESOLVED in name or "{{" in name:
        return [Layer(UNRESOLVED, None)]
    shared = _SOURCE_REFERENCE.match(name)
    path = resolve(top, name[shared.end() :]) if shared else resolve(folder, name)
    if optional.word == "true" and not releases.exists(path, workspace):
        return []
    return [releases.load_layer(path, workspace)._replace(name=name)]


def _values_from(reference: Field, resource: Field | None) -> Layer:
    kind, name = reference.get("kind").word, reference.get("name").word
    key = reference.get("valuesKey").word or "values.yaml"
    held = resource.get(_DATA.get(kind, ""), key).node if resource else None
    if not isinstance(held, Scalar):
        return Layer(f"{kind} {name}", None)
    if target := reference.get("targetPath").word:
        return releases.parameter(target, held)
    return Layer(name, yaml.mapping(held.embedded_text()))


def _find_resource(
    reference: Field, namespace: str, workspace: Workspace, built: Sequence[Text]
) -> Field | None:
    """Return the referenced resource from `built` or from the directory of the reference."""
    kind, name = reference.get("kind").word, reference.get("name").word
    paths = workspace.list(posixpath.dirname(reference.place.path))
    beside = (read_or_none(workspace, path) for path in paths if path.endswith((".yaml", ".yml")))
    for text in (*built, *beside):
        for resource in objects.read(text).objects if text and name in text.plain else ():
            is_near = not namespace or resource.namespace in ("", namespace)
            if (resource.kind, resource.name) == (kind, name) and is_near:
                return root(resource)
    return None
