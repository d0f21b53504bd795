"""Readers for Kubernetes manifests and operators."""

MANIFEST_READERS = ("cfk", "helm", "koperator", "kubernetes", "strimzi")
"""The readers of resources that refer to each other by name."""
