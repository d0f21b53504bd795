"""Proposed changes for a cluster, which findings, runbooks, fixes and reports share."""
