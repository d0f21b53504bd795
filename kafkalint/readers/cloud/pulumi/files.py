"""Which files may be Pulumi's and matter here, by name and bytes alone."""

from __future__ import annotations

from kafkalint.core.regex import regex

_PROJECT = regex(r"(?:^|/)Pulumi(?:\.[\w-]+)?\.ya?ml$")
_STATE_MARKS = (b'"urn:pulumi:', b'"pulumi:pulumi:Stack"')
_OURS = (b"kafka", b"msk", b"confluent", b"eventhub")


def may_be_pulumi(path: str, content: bytes) -> bool:
    """Whether it is a project, a stack's configuration, or JSON of Pulumi's that names Kafka.

    The first two are claimed by their names: the program beside them may be what names Kafka.
    """
    if _PROJECT.search(path) is not None:
        return True
    head = content[:64].lstrip(b"\xef\xbb\xbf \t\r\n")
    if head[:1] != b"{" or not any(mark in content for mark in _STATE_MARKS):
        return False
    return speaks_of_kafka(content)


def speaks_of_kafka(content: bytes) -> bool:
    """Whether anything in it sounds like Kafka or a service that is one."""
    lower = content.lower()
    return any(word in lower for word in _OURS)


def is_project(path: str) -> bool:
    """Whether it is a project's file, and not that of one of its stacks."""
    return path.rpartition("/")[2] in ("Pulumi.yaml", "Pulumi.yml")
