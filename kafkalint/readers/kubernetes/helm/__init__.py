"""Helm charts of Kafka: values files, and the inline values of Argo CD and Flux."""

from __future__ import annotations

from collections.abc import Sequence

from kafkalint.core.regex import regex
from kafkalint.readers.interface import Reading, SourceFile, Workspace

NAME = "helm"

_MARKS = regex(
    rb"(?:^|[\s{,\"'])(?:chart|helm|replicaCount|brokers|controller|broker"
    rb"|overrideConfiguration|extraConfig|configurationOverrides|clientProtocol"
    rb"|offsetsTopicReplicationFactor)[\"']?\s*:"
)
_KAFKA_HINT = regex(rb"kafka|sentry-kubernetes|offsetsTopicReplicationFactor")
"""Kafka itself, a chart that bundles it, or a key that only Kafka charts have."""
_TEMPLATE = regex(rb"(?m)^\{\{-")
_DEPENDENCIES = ("Chart.yaml", "requirements.yaml")


def claims(path: str, content: bytes) -> bool:
    """Return whether the file may set values for a Kafka chart."""
    if not path.lower().endswith((".yaml", ".yml")) or _TEMPLATE.search(content[:200]):
        return False
    if not _KAFKA_HINT.search(content) and "kafka" not in path:
        return False
    return path.endswith(_DEPENDENCIES) or _MARKS.search(content) is not None


def read(files: Sequence[SourceFile], workspace: Workspace) -> Reading:
    """Build the clusters that the Helm releases in these files install."""
    claimed = [file for file in files if claims(file.path, file.text.plain.encode())]
    if not claimed:
        return Reading()
    from kafkalint.readers.kubernetes.helm.clusters import read_charts

    return read_charts(claimed, workspace)
