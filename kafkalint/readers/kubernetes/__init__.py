"""Readers for Kubernetes manifests, operators and Helm charts."""
