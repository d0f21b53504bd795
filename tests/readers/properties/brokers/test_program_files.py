"""Kafka Connect and Schema Registry are detected from properties files next to a broker's."""

BROKER = "broker.id=1\nlog.dirs=/a\n"
WORKER = "bootstrap.servers=localhost:9092\nconfig.storage.topic=connect-configs\n"


def services(reading):
    (cluster,) = reading.clusters
    return {each.role: each for each in cluster.related_services}


def test_connect_wants_three_replicas_by_default(read):
    beside = services(
        read({"x/server.properties": BROKER, "x/connect-distributed.properties": WORKER})
    )
    replicas = beside["connect"].settings["config.storage.replication.factor"]
    assert (replicas.data, replicas.origins[0].line) == ("3", 2)
