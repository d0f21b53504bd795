"""Download real Apache Kafka and run clusters of it on loopback.

`installation.install` returns a runnable Kafka release, and `jvm.Jvm` controls one JVM of it.
`topologies`, `zookeeper`, `secured` and `hardened` start whole clusters as context managers.
`auditing` runs kafkalint against a running cluster.
"""
