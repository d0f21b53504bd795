"""Reader for the property files of Connect, Schema Registry, the REST Proxy and ksqlDB."""

import re
from posixpath import basename

from kafkalint.core.regex import regex
from kafkalint.knowledge.roles import ServiceRole
from kafkalint.readers.interface import reader

NAME = "client-files"

_PROGRAMS: dict[ServiceRole, re.Pattern[str]] = {
    "connect": regex(
        r"(?:connect[\w-]*(?:distributed|standalone)|[\w-]*worker)[\w-]*\.properties\Z"
    ),
    "schema-registry": regex(r"(?:schema-)?registry\.properties\Z"),
    "rest-proxy": regex(r"kafka-rest\.properties\Z"),
    "ksqldb": regex(r"ksql-server\.properties\Z"),
}
"""The file name of each role."""


def role_of(path: str) -> ServiceRole | None:
    """Return the role of the program that a file with this name configures, or None."""
    return next((role for role, name in _PROGRAMS.items() if name.match(basename(path))), None)


def claims(path: str, content: bytes) -> bool:
    """Return whether the file configures one of these programs."""
    return path.endswith(".properties") and b"bootstrap.servers" in content and bool(role_of(path))


read = reader("kafkalint.readers.properties.clients.services")
