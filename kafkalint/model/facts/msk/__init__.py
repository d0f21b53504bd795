"""Clusters of Amazon MSK."""
