"""The image that Strimzi's operator runs, when it is run without the operator.

Source: strimzi/strimzi-kafka-operator, docker-images/kafka-based/kafka/Dockerfile: a Kafka
distribution in /opt/kafka without a start of its own; a command names the configuration.
"""

from kafkalint.knowledge.images import distribution, jvm
from kafkalint.knowledge.images.configuration import ImageConfiguration


def apply(draft: ImageConfiguration) -> None:
    """Start from the mounted file, or from the one that Kafka's release has."""
    distribution.load_file_or_sample(draft, draft.mounted_file, "server.properties")
    jvm.read(draft)
