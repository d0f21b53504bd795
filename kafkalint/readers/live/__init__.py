"""Snapshots of running clusters.

`model` converts a `snapshot` to the same model as the file readers. Nothing here connects to a
cluster: `kafkalint.network` takes the snapshots.

If the brokers of an MSK cluster are not read, the snapshot holds CloudWatch data points instead.
`model/metrics.py` converts them to `Cluster.published_metrics`, for the state and the health rules.
They are not part of `Running`, and `can-stop` and `plan` do not load them.
"""
