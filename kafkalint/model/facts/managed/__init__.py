"""Clusters that a cloud platform manages, whichever it is."""
