"""Snapshots of running clusters.

`model` converts a `snapshot` to the same model as the file readers. Nothing here connects to a
cluster: `kafkalint.network` takes the snapshots.
"""
