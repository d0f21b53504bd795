"""Differences between a running cluster and the files that describe it."""
