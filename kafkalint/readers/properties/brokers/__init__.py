"""Reader for broker and controller property files."""

from kafkalint.core.notices import NoticeKind
from kafkalint.core.phrases import NO_REASON, Reason, phrase
from kafkalint.interpreters.property_files.broker_keys import looks_like_broker, may_be_broker
from kafkalint.readers.interface import Traits, reader
from kafkalint.syntax.text import Text

NAME = "server.properties"


claims = may_be_broker


def _binary_notice(path: str, content: bytes) -> tuple[NoticeKind | None, Reason]:
    """Return the notice kind and message for a non-text file that Kafka may still load."""
    if not looks_like_broker(Text("", content.decode("latin-1"))):
        return None, NO_REASON
    return "unreadable", phrase("input.binary-properties")


read = reader("kafkalint.readers.properties.brokers.clusters")


TRAITS = Traits(context=("zoo.cfg",), binary_notice=_binary_notice, is_mountable=True)
