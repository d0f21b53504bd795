"""The Helm values with which the Strimzi operator is installed. Only a comparison uses them."""

import posixpath
from collections.abc import Iterable, Iterator

from kafkalint.core.values import Value
from kafkalint.model.container import flatten
from kafkalint.model.kubernetes.objects import KubernetesObject
from kafkalint.readers.helm import deployed_charts, installer_search
from kafkalint.readers.helm.releases import ChartReference, load_layer
from kafkalint.readers.strimzi.operator_releases import CHART
from kafkalint.syntax.text import Text
from kafkalint.syntax.tree_node import Node, Scalar, Sequence
from kafkalint.workspace.access import Workspace, read_or_none
from kafkalint.workspace.environment_files import environment_of_file
from kafkalint.workspace.file_search import resolve

_RELEASE_KINDS = ("HelmRelease", "Application", "ApplicationSet")
_VALUES_KEYS = ("valuesFile", "additionalValuesFiles", "valuesInline", "values")
"""The keys with files or inline values in Kustomize, helmfile, Fleet and Ansible."""


def operator_values(
    documents: Iterable[KubernetesObject], workspace: Workspace
) -> dict[str, Value[str]]:
    """Return the values that some documents pass to the operator of production, by dotted path."""
    values: dict[str, Value[str]] = {}
    for document in documents:
        path = document.unit.path if document.unit else document.root.path
        if environment_of_file(path) not in ("", "production"):
            continue
        for layer in _layers(document, workspace):
            values |= flatten(layer)
    return values


def _layers(document: KubernetesObject, workspace: Workspace) -> Iterator[Node | None]:
    path = document.root.path
    if document.kind in _RELEASE_KINDS:
        text = Text(path, document.kind, built=(document.root,))
        for release in deployed_charts.read(text, workspace, [], _is_operator):
            yield release.values
    elif path.endswith(".tf"):
        yield from _terraform_layers(path, workspace)
    elif document.kind != "Deployment":
        for node in document.root.all():
            names = (node.word(key) for key in ("name", "chart", "chart_ref"))
            if CHART in map(posixpath.basename, names):
                yield from _listed_layers(node, workspace)


def _is_operator(chart: ChartReference) -> bool:
    return CHART in f"{chart.repository} {chart.name}"


def _terraform_layers(path: str, workspace: Workspace) -> Iterator[Node | None]:
    text = read_or_none(workspace, path)
    for installer in installer_search.find(text) if text else ():
        if CHART in installer.words:
            for layer in installer.layers((), posixpath.dirname(path), workspace):
                yield layer.values


def _listed_layers(release: Node, workspace: Workspace) -> Iterator[Node | None]:
    """Yield the values of an entry that names the chart, such as a dependency in a Chart.yaml."""
    directory, name = posixpath.split(release.path)
    if name == "Chart.yaml":
        parent_values = load_layer(resolve(directory, "values.yaml"), workspace).values
        yield parent_values.get(release.word("alias") or CHART) if parent_values else None
    for source in map(release.get, _VALUES_KEYS):
        for item in source if isinstance(source, Sequence) else [source]:
            if not isinstance(item, Scalar):
                yield item
            elif item.text.endswith((".yaml", ".yml")) and not item.text.startswith("/"):
                yield load_layer(resolve(directory, item.text), workspace).values
