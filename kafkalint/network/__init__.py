"""Everything that connects: the Kafka client, probes, AWS and the canary.

`client` parses the connection settings and `connection` diagnoses connection failures.
`cluster_reading` runs the requests of `collection` to build a snapshot, which `readers.live`
converts to the model. Only `cli` imports this package, and only for running clusters.

`kafkalint live` sends all requests concurrently and uses the responses that arrive before the
timeout. The result is a `Snapshot`: plain data that can be saved, and that is converted to the same
model as files. The client permits only read requests. Only `canary.py` writes, and only `--canary`
imports it. Dedicated controllers get one DescribeConfigs request each, with their own client
settings. `model/facts/tool_options.py` chooses the client settings of printed commands by the
permissions that they need.

kafka-python only supplies the protocol's messages, including those of PLAIN, SCRAM and OAUTHBEARER.
Sockets, TLS, deadlines, the SASL exchange and routing are in this package, so that it can report
the step at which a connection fails.

Only the canary uses confluent-kafka, the client that applications use. librdkafka has no requests
for the metadata quorum, log directories or running reassignments. confluent-kafka also keeps one
synonym per setting name, so that a dynamic value hides the static one. It fails on unknown ACL
types, and aborts the process on some malformed responses.
"""
