"""Code that runs before a server starts and has an unknown effect on its configuration."""

from __future__ import annotations

from collections.abc import Iterator

from kafkalint.core.regex import regex
from kafkalint.core.values import Value
from kafkalint.readers.containers import command_lines
from kafkalint.readers.containers.described_container import DescribedContainer

_PATHS = (
    r"/etc/(?:kafka|confluent)/docker(?:/|\Z)|/opt/bitnami/scripts(?:/|\Z)|entrypoint|/bin/?\Z"
    r"|/bin/(?:kafka-(?:server-start|run-class)|start-kafka|java|bash|sh|env)(?:\.sh)?\Z"
    r"|/etc/(?:profile|bash|environment)|/\.(?:bash|profile)"
)
_OF_IMAGE = regex(_PATHS)
"""Where images keep the programs that start Kafka, and what a shell reads before them."""
_NUMBER = regex(r"(?<=[a-z])-\d+\b")  # of a pod: all replicas run the same
_READ_BEFORE = regex(
    r"BASH_(?:ENV|FUNC_.+)|ENV|PS4|SHELLOPTS|PATH|LD_\w+|JAVA_HOME|CLASSPATH"
    r"|JAVA_TOOL_OPTIONS|JDK_JAVA_OPTIONS|_JAVA_OPTIONS"
)
"""Variables by which a shell or Java runs something else first."""
_DATA = regex(r"\.(?:ya?ml|json|xml|properties|jar|p12|jks|pem|crt|key)\Z")
CHANGES = regex(rf"{_PATHS}|\.properties\b")
"""What commands name that may change a configuration, or what starts Kafka."""


def read(described: DescribedContainer) -> Iterator[Value[str]]:
    """Yield the commands, mounted scripts and variables that may alter a server's startup."""
    for statement in command_lines.unfollowed(described.start):
        yield Value(_NUMBER.sub("-N", statement), described.start.text.origins)
    mounted = [mount.target.or_else("") for mount in described.mounts]
    for path in dict.fromkeys([*described.files.named(_PATHS), *mounted]):
        if _OF_IMAGE.search(path) and not _DATA.search(path):
            text = described.files.text(path)
            yield Value(f"{path}: {text.content if text else 'not here'}", (described.anchor,))
    for name, value in described.environment.items():
        if _READ_BEFORE.fullmatch(name):
            yield Value(f"{name}={value.data}", value.origins)
    for command in described.built_with:
        if CHANGES.search(command.data):
            yield command
    for command in described.checked_with:
        if command_lines.alters_broker(command.or_else("") or ""):
            yield command
