"""Helm charts of Kafka: values files, and the inline values of Argo CD and Flux."""

from __future__ import annotations

from collections.abc import Sequence

from kafkalint.core.regex import regex
from kafkalint.readers.interface import Reading, SourceFile, Workspace

NAME = "helm"

_MARKS = regex(
    rb"(?:^|[\s{,\"'])(?:chart|chartRef|helm|replicaCount|brokers|controller|broker"
    rb"|overrideConfiguration|extraConfig|configurationOverrides|clientProtocol"
    rb"|offsetsTopicReplicationFactor)[\"']?\s*:"
)
_KAFKA_HINT = regex(rb"kafka|sentry-kubernetes|offsetsTopicReplicationFactor")
"""Kafka itself, a chart that bundles it, or a key that only Kafka charts have."""
_TEMPLATE = regex(rb"(?m)^\{\{-")
_DEPENDENCIES = ("Chart.yaml", "requirements.yaml")
_HELMFILE = regex(r"(?:^|/)(?:helmfile\.d/|(?:[^/]*[._-])?helmfile)[^/]*\.ya?ml(?:\.gotmpl)?\Z")


def is_helmfile(path: str) -> bool:
    """Return whether a file is named like a helmfile."""
    return "helmfile" in path and _HELMFILE.search(path) is not None


def helmfile_environment(file: SourceFile) -> tuple[str, str] | None:
    """Return the helmfile and the environment that a manifest was rendered for, if any."""
    if file.unit and is_helmfile(path := file.unit.path.partition(":")[0]):
        return path, file.unit.environment
    return None


def _may_deploy_local_chart(content: bytes) -> bool:
    is_argo = b"argoproj.io/" in content and b"repoURL" in content and b"path:" in content
    return is_argo or (b"HelmRelease" in content and b"GitRepository" in content)


def claims(path: str, content: bytes) -> bool:
    """Return whether the file may set values for a Kafka chart."""
    if is_helmfile(path):
        return True
    if not path.lower().endswith((".yaml", ".yml")) or _TEMPLATE.search(content[:200]):
        return False
    if not _KAFKA_HINT.search(content) and "kafka" not in path:
        return _may_deploy_local_chart(content)
    is_marked = path.endswith(_DEPENDENCIES) or _MARKS.search(content) is not None
    return is_marked or _may_deploy_local_chart(content)


def read(files: Sequence[SourceFile], workspace: Workspace) -> Reading:
    """Build the clusters that the Helm releases in these files install."""
    claimed = [
        file for file in files if file.text.built or claims(file.path, file.text.plain.encode())
    ]
    if not claimed:
        return Reading()
    from kafkalint.readers.kubernetes.helm.clusters import read_charts

    return read_charts(claimed, workspace)
