"""The known settings of zoo.cfg.

ZooKeeper has no ConfigDef, so the keys come from the image data and `meanings.json`.
"""

from functools import cache

from kafkalint.knowledge.definitions import settings
from kafkalint.knowledge.images import defaults


@cache
def known_keys() -> frozenset[str]:
    """Return the keys of zoo.cfg, excluding numbered keys and system properties."""
    keys = {*settings.known_keys()}
    for family in defaults.known_families("zookeeper"):
        keys.update(family.keys.values())
        if not family.keys:
            keys.update(family.defaults)
    return frozenset(key for key in keys if not settings.readers(key))
