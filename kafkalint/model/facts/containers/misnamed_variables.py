"""Variables that an image ignores because their names are slightly wrong."""

from __future__ import annotations

from collections.abc import Iterator
from functools import lru_cache

from kafkalint.core.hosts import intended_name
from kafkalint.core.regex import regex
from kafkalint.knowledge.images import Family, family
from kafkalint.model import Node, Variable

_ZOOKEEPERS = ("cp-zookeeper", "zookeeper", "bitnami-zookeeper")
COLON = regex(r"[A-Z][A-Z0-9_]+:")
"""Matches an environment list item written as `NAME: value` instead of `NAME=value`."""
CREATE_TOPICS_VARIABLE = "KAFKA_CREATE_TOPICS"
"""A variable of wurstmeister/kafka that other images do not support."""
_WITHOUT_TOPICS = ("apache", "bitnami", "cp_kafka")
_PREFIX = regex(r"\AZOO(?:KEEPER)?_")
_ALIASES = {"MY_ID": "myid", "SERVER_ID": "myid", "SERVERS": "server.1", "SERVER_1": "server.1"}
_DEFAULTS = {"clientPort": "2181", "myid": "1"}
"""Default values; an ignored variable with the same value is harmless."""


def corrected_variable_name(variable: Variable, node: Node, of_image: Family) -> str | None:
    """Return the image's name for a misnamed variable, or None if the name is correct.

    "" if the image has no variable for it.
    """
    name, container = variable.name, node.container
    if COLON.match(name):
        return name.partition(":")[0]
    if node.software == "zookeeper":
        return _for_zookeeper(variable, node, of_image)
    if name != name.strip():
        return name.strip()
    is_own_start = container is not None and container.command.is_absent
    if name == CREATE_TOPICS_VARIABLE and is_own_start and of_image.behaviour in _WITHOUT_TOPICS:
        return ""
    meant = _closest_name(name, frozenset({*of_image.own, of_image.cluster_id} - {""}))
    variables = container.variables if meant and container else ()
    return meant if meant and all(other.name != meant for other in variables) else None


@lru_cache(maxsize=4096)
def _closest_name(name: str, own: frozenset[str]) -> str:
    return intended_name(name.lower(), own).upper()


def _for_zookeeper(variable: Variable, node: Node, of_image: Family) -> str | None:
    suffix, written = _PREFIX.sub("", variable.name), str(variable.value.or_else("") or "")
    is_read = variable.name in of_image.own or variable.name in of_image.keys
    if suffix == variable.name or is_read or not of_image.keys or node.ignores_environment:
        return None
    key = _ALIASES.get(suffix) or _keys_by_suffix().get(suffix)
    present = node.settings.get(key) if key else None
    usual = str(present.or_else("")) if present else _DEFAULTS.get(key or "", "")
    is_alone = key == "server.1" and suffix != "SERVER_1" and not regex(r"[\s,;]").search(written)
    if key is None or written == usual or is_alone:
        return None
    return next((name for name, meaning in _names(of_image) if meaning == key), "")


def _names(of_image: Family) -> Iterator[tuple[str, str]]:
    """Yield the image's variables with the key that each sets."""
    yield from of_image.keys.items()
    for name in of_image.own:
        yield name, _ALIASES.get(_PREFIX.sub("", name), "")


@lru_cache(maxsize=1)
def _keys_by_suffix() -> dict[str, str]:
    """Return the zoo.cfg keys by unprefixed variable name, across all ZooKeeper images."""
    return {
        _PREFIX.sub("", name): key
        for image in _ZOOKEEPERS
        for name, key in family.family(image).keys.items()
    }
