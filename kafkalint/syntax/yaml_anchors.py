"""Anchors, aliases and merges of one YAML document, within a budget.

An alias is kept as a reference, so nothing is copied here; but a walk of the tree visits
every use. Their sum is what is limited: a few lines of aliases to aliases (a "billion
laughs" file) stand for more text than any machine holds.
"""

from __future__ import annotations

from typing import NamedTuple

from kafkalint.core.errors import LimitExceeded, SyntaxProblem
from kafkalint.core.values import Origin
from kafkalint.syntax.text import Text, too_much
from kafkalint.syntax.tree_node import Entry, Mapping, Node, Scalar, Sequence

MAX_EXPANSION = 4_000_000  # characters that all aliases together stand for
MAX_ALIASES = 100_000
MAX_MERGED = 200_000  # keys that come in through merges, each with the places of its way


class Merge(NamedTuple):
    """A `<<` key, its value, where the alias stands that the value came by, and the keys before."""

    key: Scalar
    value: Node
    via: tuple[Origin, ...]
    before: int = 0


class _Anchor(NamedTuple):
    """`size` is in characters, all aliases inside written out; negative while it is open."""

    node: Node
    size: int
    start: int = 0
    expanded: int = 0


class Anchors:
    """The anchors of one document after the other, and what the whole file has spent."""

    def __init__(self, text: Text) -> None:
        self.text = text
        self.known: dict[str, _Anchor] = {}
        self.aliases = 0
        self.expanded = 0
        self.merged = 0
        self.overridden: Scalar | None = None

    def forget(self) -> None:
        """The document ends, and its anchors with it."""
        self.known.clear()
        self.overridden = None

    def define(self, name: str, node: Scalar) -> None:
        """`&name` stands before a scalar."""
        self.known[name] = _Anchor(node, len(node.text))

    def open(self, name: str, node: Node, index: int) -> None:
        """`&name` stands before a collection that begins at character `index`."""
        self.known[name] = _Anchor(node, -1, index, self.expanded)

    def close(self, name: str, opened: Node, node: Node, index: int) -> None:
        """That collection ends at character `index`, and was read as `node`."""
        anchor = self.known[name]
        if anchor.node is opened:  # else the name was given anew inside
            size = index - anchor.start + self.expanded - anchor.expanded
            self.known[name] = _Anchor(node, size)

    def use(self, name: str, place: Origin) -> Node:
        """The node that the alias `*name` at `place` stands for."""
        anchor = self.known.get(name)
        if anchor is None:
            raise self._wrong(place, f"*{name} refers to &{name}, which is not defined above it")
        if anchor.size < 0:
            raise self._wrong(place, f"*{name} is inside &{name}: an endless loop")
        self.expanded += anchor.size + 1
        self.aliases += 1
        if self.aliases > MAX_ALIASES:
            raise self._too_much(f"more than {MAX_ALIASES:,} aliases", place)
        if self.expanded > MAX_EXPANSION:
            raise self._too_much(f"aliases that expand to over {MAX_EXPANSION:,} characters", place)
        return anchor.node

    def merge(self, into: Mapping, merges: list[Merge]) -> None:
        """Add what `<<` brings: keys of `into` itself win, then those of earlier mappings.

        Of two `<<` in one mapping the later one wins, as with any key that is there twice.
        """
        own = {name: index for index, name in enumerate(into.entries)}
        for merge in reversed(merges):
            value = merge.value
            if value.tag in ("!reset", "!override"):
                into.tag = "!override"  # to Compose, the tag is that of the mapping itself
            if value.tag == "!reset":
                continue
            if isinstance(value, Mapping):
                self._merge(into, value, merge.via, merge, own)
            elif isinstance(value, Sequence) and all(isinstance(v, Mapping) for v in value):
                for index, item in enumerate(value.items):
                    via = value.via.get(index)
                    path = (*merge.via, via) if via else merge.via
                    if isinstance(item, Mapping) and item.tag != "!reset":
                        self._merge(into, item, path, merge, own)
            else:  # nothing that can be merged: a key like any other
                into.entries.setdefault("<<", Entry(merge.key, value, merge.via))

    def _merge(
        self,
        into: Mapping,
        source: Mapping,
        via: tuple[Origin, ...],
        merge: Merge,
        own: dict[str, int],
    ) -> None:
        entries = into.entries
        self.merged += len(source.entries)
        for name, entry in source.entries.items():
            if name not in entries:
                way = (*via, *entry.via)
                self.merged += len(way)
                entries[name] = Entry(entry.key, entry.value, way)
            elif own.get(name, merge.before) < merge.before and _differ(
                entries[name].value, entry.value
            ):
                self.overridden = entries[name].key
            if self.merged > MAX_MERGED:
                raise self._too_much(f"merges that add over {MAX_MERGED:,} keys", merge.key.origin)

    def _too_much(self, what: str, place: Origin) -> LimitExceeded:
        return too_much(self.text, what, place.line, place.span.column if place.span else 0)

    def _wrong(self, place: Origin, message: str) -> SyntaxProblem:
        return SyntaxProblem(
            message,
            path=self.text.path,
            line=place.line,
            column=place.span.column if place.span else 0,
            remedy="Define the anchor in the same document, above its first use.",
        )


def _differ(value: Node, other: Node) -> bool:
    if isinstance(value, Scalar) and isinstance(other, Scalar):
        return value.text != other.text
    return value is not other
