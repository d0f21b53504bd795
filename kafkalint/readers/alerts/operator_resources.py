"""Resources of the Prometheus Operator: servers, and the monitors and rules that they select."""

from __future__ import annotations

from pathlib import PurePosixPath

from kafkalint.core.phrases import phrase
from kafkalint.model.cluster import MonitoringResource
from kafkalint.model.kubernetes.objects import KubernetesObject, root
from kafkalint.readers.interface import SourceFile, Workspace
from kafkalint.readers.kustomize import PATCH_DEPTH
from kafkalint.syntax.manifest_files import is_kustomization
from kafkalint.syntax.tree_node import Mapping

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
    is_kustomized = file.chart is None and _is_kustomized(file.path, workspace)
    return MonitoringResource(kind, field.get("metadata"), field.get(spec_key), is_kustomized)


def _is_kustomized(path: str, workspace: Workspace) -> bool:
    directories = PurePosixPath(path).parents[:PATCH_DEPTH]
    nearby = (name for directory in directories for name in workspace.list(str(directory)))
    return any(map(is_kustomization, nearby))
