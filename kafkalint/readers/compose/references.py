"""The names by which a service refers to other parts of its Compose project."""

from collections.abc import Callable, Iterator
from typing import NamedTuple

from kafkalint.core.regex import regex
from kafkalint.readers.compose.trees import scalars
from kafkalint.syntax.placeholders import placeholder
from kafkalint.syntax.tree_node import Node, Scalar

RESOURCE_SECTIONS = ("volumes", "networks", "secrets", "configs")

_NAME = regex(r"\w[\w./-]*")
"""Excludes host paths and variables. To Compose, `data/kafka` is the name of a volume."""
_SHARED_NAMESPACES = ("network_mode", "ipc", "pid")

type Interpolate = Callable[[Node | None], str]
"""Returns the text of a scalar, or "" for any other node."""


class Reference(NamedTuple):
    """A name that a top-level section must define, and the node that has it."""

    section: str
    name: str
    node: Node


def references(service: Node, text: Interpolate) -> list[Reference]:
    """Return the references of a service, except those with an unresolved variable.

    Source: `checkConsistency` and `Normalize` in compose-go 2.16.
    """
    candidates = [
        *_mounts(service, "volumes", text),
        *_mounts(service, "secrets", text),
        *_mounts(service, "configs", text),
        *_networks(service, text),
        *_services(service, text),
    ]
    return [reference for reference in candidates if _is_name(reference.name)]


def _is_name(text: str) -> bool:
    return _NAME.fullmatch(text) is not None and placeholder(text) is None


def _mounts(service: Node, section: str, text: Interpolate) -> list[Reference]:
    """Return the source of the last mount at each target, which replaces the earlier ones."""
    by_target: dict[str, Reference] = {}
    for item in service.sequence(section) or ():
        if section == "volumes":
            source, target = _volume(item, text)
        else:
            source = text(item) or text(item.get("source"))
            target = text(item.get("target")) or source
        if placeholder(target):
            by_target.clear()
        by_target[target.rstrip("/")] = Reference(section, source, item)
    return list(by_target.values())


def _volume(item: Node, text: Interpolate) -> tuple[str, str]:
    """Return the volume's name, or "" for another kind of mount, and the target."""
    if not isinstance(item, Scalar):
        is_volume = text(item.get("type")) == "volume"
        return text(item.get("source")) if is_volume else "", text(item.get("target"))
    source, colon, rest = text(item).partition(":")
    if not colon:
        return "", source
    is_windows_drive = len(source) == 1
    return "" if is_windows_drive else source, rest.partition(":")[0]


def _networks(service: Node, text: Interpolate) -> Iterator[Reference]:
    for name, node in _names(service, "networks", text):
        if name != "default":
            yield Reference("networks", name, node)


def _services(service: Node, text: Interpolate) -> Iterator[Reference]:
    # `required: false` allows a service that a profile disables, but not an undefined one.
    for name, node in _names(service, "depends_on", text):
        yield Reference("services", name, node)
    for item in scalars(service.get("links")):
        yield Reference("services", text(item).partition(":")[0], item)
    for item in scalars(service.get("volumes_from")):
        if not text(item).startswith("container:"):
            yield Reference("services", text(item).partition(":")[0], item)
    for key in _SHARED_NAMESPACES:
        mode = service.get(key)
        kind, _, name = text(mode).partition(":")
        if mode is not None and kind == "service":
            yield Reference("services", name, mode)


def _names(service: Node, key: str, text: Interpolate) -> Iterator[tuple[str, Node]]:
    """Yield the names in an option that is a mapping or a list."""
    for entry in service.mapping(key) or ():
        yield entry.key.text, entry.key
    for item in service.sequence(key) or ():
        yield text(item), item
