"""How container images turn the name of an environment variable into a Kafka key.

Each function is one image's own algorithm, taken from its start script; it gets the name
without the prefix ("MIN_INSYNC_REPLICAS") and gives the key ("min.insync.replicas").
"""

from functools import lru_cache

from kafkalint.core.regex import regex

_SINGLE = regex("(?<=[^_])_(?=[^_])")


@lru_cache(maxsize=4096)
def confluent(name: str) -> str:
    """Convert a variable name to a key: `_` becomes `.`, `__` becomes `_`, `___` becomes `-`.

    Source: env_to_props in confluentinc/confluent-docker-utils, docker_utils/dub.py.
    """
    return _SINGLE.sub(".", name.lower()).replace("___", "-").replace("__", "_")


def apache(name: str) -> str:
    """Convert a variable name to a key; differs from `confluent` beyond three underscores.

    Source: getServerConfigsFromEnv in apache/kafka, KafkaDockerWrapper. The lenses.io
    fast-data-dev box does the same in config_kafka.sh.
    """
    return name.lower().replace("_", ".").replace("...", "-").replace("..", "_")


def dotted(name: str) -> str:
    """Convert a variable name to a key, replacing every underscore with a dot.

    Source: start-kafka.sh of wurstmeister/kafka-docker, docker-entrypoint.sh of debezium/kafka.
    """
    return name.lower().replace("_", ".")


def bitnami(name: str) -> str:
    """Convert a variable name to a dotted key, keeping underscores in SASL protocol names.

    Source: kafka_configure_from_environment_variables in bitnami/containers, libkafka.sh.
    """
    if name == "ZOOKEEPER_CLIENTCNXNSOCKET":
        return "zookeeper.clientCnxnSocket"
    key = dotted(name)
    return key.replace("sasl.ssl", "sasl_ssl").replace("sasl.plaintext", "sasl_plaintext")
