"""Resources of the Prometheus Operator: servers, and the monitors and rules that they select."""

import posixpath

from kafkalint.core import paths
from kafkalint.core.phrases import NO_REASON, Reason, phrase
from kafkalint.model.kubernetes.objects import KubernetesObject, root
from kafkalint.model.monitoring import MonitoringResource
from kafkalint.readers.interface import SourceFile
from kafkalint.syntax import yaml
from kafkalint.syntax.manifest_files import PATCH_DEPTH, is_kustomization
from kafkalint.syntax.tree_node import Mapping, Scalar
from kafkalint.workspace.access import Workspace, read_or_none

SELECTED_KINDS = ("PodMonitor", "ServiceMonitor", "PrometheusRule")
_SERVER_KINDS = ("Prometheus", "PrometheusAgent", "ThanosRuler")
_CHART_SPEC = "prometheusSpec"
"""The values from which kube-prometheus-stack renders the spec of its Prometheus."""


def read(
    node: Mapping, file: SourceFile, workspace: Workspace, is_template: bool
) -> MonitoringResource | None:
    """Return the resource that a mapping defines, if any. A template's fields are unknown."""
    kind = node.word("kind")
    if kind in (*SELECTED_KINDS, *_SERVER_KINDS) and "spec" in node:
        spec_key = "spec"
    elif _CHART_SPEC in node and node.word("enabled") != "false":
        spec_key = _CHART_SPEC
    else:
        return None
    field = root(KubernetesObject("", kind, "", "", {}, {}, node))
    if is_template:
        field = field._replace(reason=phrase("template.not-rendered", path=file.path))
    may_change = is_kustomized(file, workspace)
    return MonitoringResource(kind, field.get("metadata"), field.get(spec_key), may_change)


def is_kustomized(file: SourceFile, workspace: Workspace) -> bool:
    """Return whether an overlay that was not built may change a file."""
    return bool(_unapplied_kustomization(file, workspace))


def omission_reason(file: SourceFile, workspace: Workspace) -> Reason:
    """Return why the kustomization around a manifest does not deploy it, or NO_REASON."""
    path = _unapplied_kustomization(file, workspace)
    kustomization = yaml.mapping(read_or_none(workspace, path)) if path else None
    if kustomization is None:
        return NO_REASON
    directory = posixpath.dirname(path)
    if kustomization.word("kind") == "Component":
        return phrase("monitoring.unused", path=directory)
    resources = kustomization.sequence("resources")
    if not resources or file.path in workspace.named_files:
        return NO_REASON
    listed = [
        posixpath.join(directory, item.text) for item in resources if isinstance(item, Scalar)
    ]
    if file.path in map(posixpath.normpath, listed):
        return NO_REASON
    return phrase("monitoring.omitted", kustomization=path, path=file.path)


def is_chart_file(file: SourceFile, workspace: Workspace) -> bool:
    """Return whether a file lies in a Helm chart, which deploys it only through a template."""
    if file.chart is not None or file.unit is not None or file.path in workspace.named_files:
        return False
    for directory in paths.parents(file.path)[:PATCH_DEPTH]:
        if posixpath.basename(directory) == "templates":
            return False
        if any(posixpath.basename(path) == "Chart.yaml" for path in workspace.list(directory)):
            return True
    return False


def _unapplied_kustomization(file: SourceFile, workspace: Workspace) -> str:
    """Return the closest kustomization around a file that was neither built nor rendered."""
    if file.chart is not None or file.unit is not None:
        return ""
    for directory in paths.parents(file.path)[:PATCH_DEPTH]:
        for path in filter(is_kustomization, workspace.list(directory)):
            return path
    return ""
