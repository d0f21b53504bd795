"""File names for Kafka's tools, and safely quoted arguments for kafka-configs.sh."""

import re

from kafkalint.core import shell_words
from kafkalint.core.regex import regex

ADMIN_FILE = "admin.properties"
"""The name of an administrator's client settings in suggested commands."""
CLIENT_FILE = "client.properties"
"""The name of the auditing user's client settings, if they did not come from a file."""

KEY = regex(r"\w[\w.-]*", re.ASCII)
"""A key that the tool reads as one: a comma or an equals sign would begin another."""

THROTTLE_RATE_KEYS = ("leader.replication.throttled.rate", "follower.replication.throttled.rate")
THROTTLED_REPLICA_KEYS = (
    "leader.replication.throttled.replicas",
    "follower.replication.throttled.replicas",
)
THROTTLE_KEYS = (
    *THROTTLE_RATE_KEYS,
    *THROTTLED_REPLICA_KEYS,
    "replica.alter.log.dirs.io.max.bytes.per.second",
)
"""What kafka-reassign-partitions.sh sets for a move, and deletes with --verify
(ReassignPartitionsCommand, Kafka 4.4)."""


def alter_arguments(key: str, value: str | None) -> str:
    """Return the arguments that set `key` (or delete it, for None), or "" if they are unsafe.

    Keys and values may be a hostile broker's. The tool splits at commas and equals signs outside
    of brackets, and has no way to escape a bracket (ConfigCommand.parseConfigsToBeAdded,
    Kafka 4.1).
    """
    if not KEY.fullmatch(key) or {"[", "]"} & set(value or ""):
        return ""
    if value is None:
        return f"--alter --delete-config {key}"
    listed = f"[{value}]" if "," in value or "=" in value else value
    return f"--alter --add-config {shell_words.quote(f'{key}={listed}')}"
