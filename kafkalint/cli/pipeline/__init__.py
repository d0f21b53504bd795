"""Orchestration of an audit: read files, assemble clusters and evaluate rules."""
