"""Kubernetes resources and Helm releases as data, which readers build and checks examine."""
