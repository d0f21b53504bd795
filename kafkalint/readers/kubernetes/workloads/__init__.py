"""Kubernetes manifests that run a Kafka or ZooKeeper image themselves, without an operator."""

from __future__ import annotations

from kafkalint.core.regex import regex
from kafkalint.readers.interface import reader
from kafkalint.syntax.manifest_files import FLUX_API, is_kustomization, is_named_manifest

NAME = "kubernetes"

_ABOUT_KAFKA = regex(
    rb"(?i)kafka|zoo|confluentinc|process\.roles|broker\.id|log\.dirs|listeners"
    rb"|port\"?: ?\d?909[2-4]\b"  # a Service may select brokers by any label
)
_KINDS = regex(
    rb"(?<![\w./-])(?:StatefulSet|Deployment|DaemonSet|ReplicaSet|Pod|Job|CronJob|ConfigMap|Secret"
    rb"|Service|PodDisruptionBudget|PersistentVolume|StorageClass|HorizontalPodAutoscaler|ScaledObject|Certificate|Kustomization)(?=[\"']?\s*(?:[\r\n,}#]|\Z))"
)
"""A relevant kind as a whole YAML value, after any key, tag or anchor."""


def claims(path: str, content: bytes) -> bool:
    """Return whether the file may define or patch a broker workload or a related resource."""
    if is_kustomization(path) or (FLUX_API.encode() in content and is_named_manifest(path)):
        return True
    return (
        b"apiVersion" in content
        and is_named_manifest(path)
        and _ABOUT_KAFKA.search(content) is not None
        and _KINDS.search(content) is not None
    )


read = reader("kafkalint.readers.kubernetes.workloads.clusters")
