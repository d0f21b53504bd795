"""Checks of the quorum, and of node and cluster IDs."""
