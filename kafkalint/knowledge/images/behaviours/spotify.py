"""Images that write certain variables into Kafka's own file: spotify/kafka and ches/kafka.

Sources: spotify/docker-kafka, kafka/scripts/start-kafka.sh; ches/docker-kafka, start.sh.
"""

from kafkalint.knowledge.images import distribution
from kafkalint.knowledge.images.configuration import ImageConfiguration


def apply(draft: ImageConfiguration) -> None:
    """Write the variables over the lines of Kafka's own file."""
    distribution.load_file_or_sample(draft, draft.mounted_file, "server.properties")
    for key, text in draft.family.defaults.items():
        draft.supply(key, text)
    draft.map_environment()
