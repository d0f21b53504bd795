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
_OF_KAFKA = regex(rb"kafka|sentry-kubernetes|offsetsTopicReplicationFactor")
"""The second has a chart that brings Kafka, and the last is a value of Kafka's charts alone."""
_TEMPLATE = regex(rb"(?m)^\{\{-")
_DEPENDENCIES = ("Chart.yaml", "requirements.yaml")


def claims(path: str, content: bytes) -> bool:
    """Whether this may set values for a chart of Kafka."""
    if not path.lower().endswith((".yaml", ".yml")) or _TEMPLATE.search(content[:200]):
        return False
    if not _OF_KAFKA.search(content) and "kafka" not in path:
        return False
    return path.endswith(_DEPENDENCIES) or _MARKS.search(content) is not None


def read(files: Sequence[SourceFile], workspace: Workspace) -> Reading:
    """The clusters that installed charts make."""
    claimed = [file for file in files if claims(file.path, file.text.plain.encode())]
    if not claimed:
        return Reading()
    from kafkalint.readers.kubernetes.helm.chart_clusters import read_charts

    return read_charts(claimed, workspace)
