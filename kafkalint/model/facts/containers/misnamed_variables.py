"""Variables that their image ignores, and that it has under nearly the same name."""

from __future__ import annotations

from collections.abc import Iterator
from functools import lru_cache

from kafkalint.core.hosts import misspelt
from kafkalint.core.regex import regex
from kafkalint.knowledge.images import Family, family
from kafkalint.model import Node, Variable

_ZOOKEEPERS = ("cp-zookeeper", "zookeeper", "bitnami-zookeeper")
COLON = regex(r"[A-Z][A-Z0-9_]+:")
"""What an item of a list begins with that has a colon for its equals sign."""
FOR_TOPICS = "KAFKA_CREATE_TOPICS"
"""A variable of wurstmeister/kafka that people miss in other images."""
_WITHOUT_TOPICS = ("apache", "bitnami", "cp_kafka")
_PREFIX = regex(r"\AZOO(?:KEEPER)?_")
_ALIASES = {"MY_ID": "myid", "SERVER_ID": "myid", "SERVERS": "server.1", "SERVER_1": "server.1"}
_USUAL = {"clientPort": "2181", "myid": "1"}
"""What these are without a variable: one that says the same does no harm."""


def right_name(variable: Variable, node: Node, of_image: Family) -> str | None:
    """The image's own name for what the variable is meant to set; None where nothing is wrong.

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
    if name == FOR_TOPICS and is_own_start and of_image.behaviour in _WITHOUT_TOPICS:
        return ""
    meant = _meant(name, frozenset({*of_image.own, of_image.cluster_id} - {""}))
    variables = container.variables if meant and container else ()
    return meant if meant and all(each.name != meant for each in variables) else None


@lru_cache(maxsize=4096)
def _meant(name: str, own: frozenset[str]) -> str:
    return misspelt(name.lower(), own).upper()


def _for_zookeeper(variable: Variable, node: Node, of_image: Family) -> str | None:
    suffix, written = _PREFIX.sub("", variable.name), str(variable.value.or_else("") or "")
    is_read = variable.name in of_image.own or variable.name in of_image.keys
    if suffix == variable.name or is_read or not of_image.keys or node.ignores_environment:
        return None
    key = _ALIASES.get(suffix) or _meanings().get(suffix)
    present = node.settings.get(key) if key else None
    usual = str(present.or_else("")) if present else _USUAL.get(key or "", "")
    is_alone = key == "server.1" and suffix != "SERVER_1" and not regex(r"[\s,;]").search(written)
    if key is None or written == usual or is_alone:
        return None
    return next((name for name, meaning in _names(of_image) if meaning == key), "")


def _names(of_image: Family) -> Iterator[tuple[str, str]]:
    """The image's variables with the key that each sets."""
    yield from of_image.keys.items()
    for name in of_image.own:
        yield name, _ALIASES.get(_PREFIX.sub("", name), "")


@lru_cache(maxsize=1)
def _meanings() -> dict[str, str]:
    """The keys of zoo.cfg by what variables of any image have behind their prefix."""
    return {
        _PREFIX.sub("", name): key
        for each in _ZOOKEEPERS
        for name, key in family.family(each).keys.items()
    }
