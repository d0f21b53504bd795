"""Reading of running clusters.

`client` parses the connection settings and `connection` diagnoses connection failures.
`cluster_reading` runs the requests of `collection` to build a `snapshot`, which `model` converts
to the same model as the file readers. This package is imported only for live audits.
"""
