"""Tolerance of a cluster to broker, host and zone failures."""
