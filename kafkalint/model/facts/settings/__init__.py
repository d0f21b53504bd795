"""Settings of nodes: their effective values, and those that Kafka rejects or ignores."""
