"""ZooKeeper's own settings, those of zoo.cfg, as far as they are known here.

ZooKeeper has no ConfigDef that could be asked: known is what images have variables for or write,
and what `meanings` tells.
"""

from __future__ import annotations

from functools import cache

from kafkalint.knowledge.definitions import settings
from kafkalint.knowledge.images import defaults


@cache
def known_keys() -> frozenset[str]:
    """The keys of zoo.cfg; numbered ones (`server.1`) and those of system properties are not."""
    keys = {*settings.known_keys()}
    for family in defaults.known_families("zookeeper"):
        keys.update(family.keys.values())
        if not family.keys:
            keys.update(family.defaults)
    return frozenset(key for key in keys if not settings.readers(key))
