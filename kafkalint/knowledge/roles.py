"""What the programs of a deployment are for."""

from typing import Literal, get_args

from kafkalint.core.regex import regex

ServiceRole = Literal[
    "connect",
    "schema-registry",
    "rest-proxy",
    "ksqldb",
    "cruise-control",
    "operator",
    "ui",
    "exporter",
    "collector",  # an agent with a built-in exporter, which needs no scraping
    "init",  # a job that runs Kafka's tools
    "client",  # a known tool such as kcat, never an application
    "host",  # a file beside the brokers' own
    "zookeeper",  # of other programs, in a project without brokers
]
"""What a service beside the nodes of a cluster does."""

ServerRole = Literal["broker", "zookeeper"]
"""The server in an image. An image for brokers also runs controllers."""

ImageRole = Literal[ServerRole, ServiceRole, "redpanda"]
"""What a container image is made for."""

SERVICE_ROLES: tuple[ServiceRole, ...] = get_args(ServiceRole)
SERVER_ROLES: tuple[ServerRole, ...] = get_args(ServerRole)

_ZOOKEEPER_USERS = regex(
    r"(?<![a-z])(?:accumulo|bookkeeper|clickhouse|druid|flink|hadoop|hbase|hdfs|mesos|nifi|patroni"
    r"|pinot|pravega|pulsar|solr|storm)"
)


def other_products(*names: str) -> frozenset[str]:
    """Return the products in names or paths that commonly have a ZooKeeper of their own."""
    return frozenset(_ZOOKEEPER_USERS.findall(" ".join(names).lower()))
