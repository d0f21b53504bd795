"""Replication factors and in-sync replicas."""
