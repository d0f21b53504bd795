"""Reader for broker and controller property files such as server.properties."""

from __future__ import annotations

from kafkalint.readers.interface import Traits, reader
from kafkalint.readers.properties.brokers.detection import looks_like_broker, may_be_broker
from kafkalint.syntax.text import Text

NAME = "server.properties"
claims = may_be_broker


def refusal(path: str, content: bytes) -> tuple[str, str]:
    """Return the notice kind and message for a non-text file that Kafka may still load."""
    if not looks_like_broker(Text("", content.decode("latin-1"))):
        return "", ""
    return "unreadable", "has broker settings, but is not text: remove its control characters"


read = reader("kafkalint.readers.properties.brokers.clusters")
TRAITS = Traits(context=("zoo.cfg",), binary_notice=refusal, is_mountable=True)
