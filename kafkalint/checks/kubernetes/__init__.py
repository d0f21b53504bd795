"""Checks of pods, Kubernetes resources, Helm values and Strimzi resources."""
