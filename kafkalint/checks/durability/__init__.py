"""Checks of replication factors and in-sync replicas."""
