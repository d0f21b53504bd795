"""Everything that connects: the Kafka client, probes, AWS and the canary.

`client` parses the connection settings and `connection` diagnoses connection failures.
`cluster_reading` runs the requests of `collection` to build a snapshot, which `readers.live`
converts to the model. Only `cli` imports this package, and only for running clusters.
"""
