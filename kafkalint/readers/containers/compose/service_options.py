"""Access the options of a Compose service together with their source locations."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from functools import cached_property
from typing import Any

from kafkalint.core.values import Origin, Value, absent
from kafkalint.model import Mount
from kafkalint.readers.containers.compose import volumes
from kafkalint.readers.containers.compose.projects.merge import pairs, scalars
from kafkalint.readers.containers.compose.projects.project import Project, entry_origin
from kafkalint.readers.containers.compose.scalars import stringified
from kafkalint.syntax.placeholders import literal, typed
from kafkalint.syntax.tree_node import Entry, Mapping, Node, Scalar, Sequence


class Reader:
    """An accessor for one service's options; `nothing` is the value of an absent option."""

    def __init__(self, project: Project, service: Entry) -> None:
        """Wrap a service entry, treating a value that is not a mapping as empty."""
        self.project = project
        self.service = service
        self.name = service.key.text
        node = service.value
        self.node = node if isinstance(node, Mapping) else Mapping(node.path, node.span)
        self.anchor = Origin(service.key.path, service.key.span, f"services.{self.name}")
        self.nothing: Value[str] = absent(self.anchor)

    @cached_property
    def mounts(self) -> tuple[Mount, ...]:
        """All mounts of the service."""
        return volumes.read(self.project, self.service)

    def find(self, *keys: str) -> tuple[Entry, tuple[Origin, ...]] | None:
        """Return the entry at a key path and the alias locations that its parents came through."""
        node: Node | None = self.node
        via = self.service.via
        entry: Entry | None = None
        for key in keys:
            if not isinstance(node, Mapping) or (entry := node.entries.get(key)) is None:
                return None
            node = entry.value
            via = (*entry.via, *via)
        return (entry, via[len(entry.via) :]) if entry else None

    def raw(self, *keys: str) -> Value[str]:
        """Return the interpolated text at a key path; absent if it is missing or null."""
        option = self.find(*keys) if keys[0] in self.node.entries else None
        if option is None:
            return self.nothing
        entry, via = option
        if isinstance(entry.value, Scalar) and entry.value.is_null:
            return absent(entry.origin)
        return self.project.entry_value(entry, f"services.{self.name}.{'.'.join(keys)}", via)

    def text(self, *keys: str) -> Value[str]:
        """Return the text at a key path; unknown if it has an unresolved variable."""
        return literal(self.raw(*keys))

    def typed(self, parse: Callable[[str], Any | None], what: str, *keys: str) -> Value[Any]:
        """Parse the text at a key path; unknown if it is invalid. `what` names the type."""
        return typed(self.raw(*keys), parse, what)

    def words(self, key: str) -> Value[str]:
        """Return a command in string or list form as one line, keeping unresolved variables."""
        node = self.node.get(key)
        if not isinstance(node, Sequence):
            return self.raw(key)
        entry = self.node.entries[key]
        text = " ".join(self.project.plain(item) for item in scalars(node))
        origin = Origin(entry.key.path, entry.key.span, f"services.{self.name}.{key}")
        return Value(text, (origin, *entry.via, *self.service.via))

    def command_line(self) -> Iterator[tuple[str, Scalar]]:
        """Yield the logical path and source scalar of each part of `command` and `entrypoint`."""
        for key in ("command", "entrypoint"):
            for scalar in scalars(self.node.get(key)):
                yield f"services.{self.name}.{key}", scalar

    def texts(self, *keys: str) -> dict[str, Value[str]]:
        """Return an option in mapping or list form, such as `labels`, as a dictionary."""
        option = self.find(*keys) if keys[0] in self.node.entries else None
        if option is None:
            return {}
        entry, via = option
        logical = f"services.{self.name}.{'.'.join(keys)}."
        values = {}
        for item in pairs(entry.value):
            if isinstance(item.value, Scalar):
                origins = (entry_origin(item, logical + item.key.text), *item.via, *entry.via, *via)
                text = stringified(item.value)
                values[item.key.text] = literal(self.project.text(text, item.value, origins))
        return values
