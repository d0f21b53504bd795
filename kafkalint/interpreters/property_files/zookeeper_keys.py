"""Recognition of zoo.cfg and zookeeper.properties by their keys."""

import re
from collections.abc import Collection

from kafkalint.core.regex import regex
from kafkalint.interpreters.property_files.recognition import (
    has_other_format_name,
    may_be_properties,
    mentions,
)

CORE = frozenset("dataDir clientPort secureClientPort dynamicConfigFile".split())
"""Every server configuration has at least one of these keys."""
ZOOKEEPER_ONLY_KEYS = CORE | frozenset(
    """
    4lw.commands.whitelist admin.enableServer admin.serverPort autopurge.purgeInterval
    autopurge.snapRetainCount clientPortAddress dataLogDir electionAlg forceSync
    globalOutstandingLimit initLimit jute.maxbuffer maxClientCnxns maxSessionTimeout
    minSessionTimeout peerType preAllocSize quorumListenOnAllIPs reconfigEnabled
    secureClientPortAddress skipACL snapCount snapshot.trust.empty sslQuorum
    standaloneEnabled syncLimit tickTime
    """.split()
)
"""Keys that only ZooKeeper has."""
_MARKS = tuple(key.encode() for key in sorted(ZOOKEEPER_ONLY_KEYS))
_NAMED_FOR_ZOOKEEPER = regex(r"zoo|zk", re.IGNORECASE)


def may_be_zookeeper(path: str, content: bytes) -> bool:
    """Return whether the path and raw content may be those of a ZooKeeper configuration."""
    if has_other_format_name(path) or not mentions(path, content, _MARKS):
        return False
    return may_be_properties(path, content)


def is_zookeeper(path: str, keys: Collection[str]) -> bool:
    """Return whether `keys` are those of a ZooKeeper server."""
    exclusive = ZOOKEEPER_ONLY_KEYS.intersection(keys)
    if "broker.id" in keys or "process.roles" in keys or "bootstrap.servers" in keys:
        return False
    # Our choice: one key such as `dataDir` may be another program's, so it needs the name too.
    if len(exclusive) >= 2 and not CORE.isdisjoint(exclusive):
        return True
    return bool(exclusive) and _NAMED_FOR_ZOOKEEPER.search(path.rsplit("/", 1)[-1]) is not None
