"""Clusters that several files describe."""
