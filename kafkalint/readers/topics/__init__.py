"""Topics as code: the files of topicctl, Jikkou and NAIS."""

from kafkalint.readers.interface import reader
from kafkalint.syntax.manifest_files import is_named_manifest

NAME = "topics"

_MARKERS = (
    (b"kafka.nais.io/", b"Topic"),
    (b"kafka.jikkou.io/", b"KafkaTopic"),
    (b".jikkou.io/", b"ConfigMap"),
    (b"replicationFactor:", b"meta:", b"cluster:", b"spec:"),
    (b"bootstrapAddrs:", b"meta:", b"spec:"),
)


def claims(path: str, content: bytes) -> bool:
    """Return whether the file may declare topics, their shared settings or their cluster."""
    return is_named_manifest(path) and any(_has_all(content, words) for words in _MARKERS)


def _has_all(content: bytes, words: tuple[bytes, ...]) -> bool:
    return all(word in content for word in words)


read = reader("kafkalint.readers.topics.declarations")
