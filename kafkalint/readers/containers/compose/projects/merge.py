"""How Compose lays one service, or one file, over another (the Compose specification's merge).

Mappings merge key by key; `environment` and its kin do so in both their spellings, and
there a null replaces a value; lists are appended, except commands and health checks, which are
replaced. `!reset` takes a value away and `!override` replaces it whole. Every entry keeps the place
where it was written.
"""

from __future__ import annotations

from collections.abc import Iterable

from kafkalint.core.values import Origin, Span
from kafkalint.syntax.tree_node import Entry, Mapping, Node, Scalar, Sequence

NOWHERE = Span(0, 0, 0, 0)
PERHAPS_RESET = "!perhaps-reset"
"""The tag of a variable that `!reset` should take from a list, which compose-go 2.16 does not."""

_RESET = "!reset"
_REPLACED = frozenset({"command", "entrypoint", "test"})
_PAIRS = frozenset({"environment", "labels", "args", "sysctls", "extra_hosts", "driver_opts"})
_NAMES = frozenset({"networks", "depends_on"})
_ONE_OR_MORE = frozenset({"env_file", "tmpfs", "dns"})


class _Merged(Mapping):
    """Made of others, or of a list: Compose keeps such variables as a list."""

    __slots__ = ()


def merge(base: Mapping, over: Mapping, within: str = "") -> Mapping:
    """`over` laid over `base`, both values of the key `within`; neither is changed."""
    merged = _Merged(over.path, over.span, over.tag)
    if (every := over.get("*")) is None or every.tag not in (_RESET, "!override"):
        merged.entries.update(base.entries)  # to these tags, * stands for every key
    for name, entry in over.entries.items():
        below = merged.entries.pop(name, None)
        if entry.value.tag == _RESET:
            if below is not None and within in _PAIRS and isinstance(base, _Merged):
                doubtful = Scalar(entry.value.path, entry.value.span, "", tag=PERHAPS_RESET)
                merged.entries[name] = Entry(entry.key, doubtful, entry.via)
        elif below is None or (within in _PAIRS and isinstance(entry.value, Scalar)):
            merged.entries[name] = _own(entry)
        else:
            merged.entries[name] = _lay("" if within == "services" else name, below, entry)
    return merged


def _own(entry: Entry) -> Entry:
    """An entry with nothing below it, without its parts that are marked `!reset`."""
    node = entry.value
    if isinstance(node, Scalar) or all(each.tag != _RESET for each in node.all()):
        return entry
    if isinstance(node, Mapping):
        kept = Mapping(node.path, node.span, node.tag)
        kept.entries = merge(kept, node).entries
        return Entry(entry.key, kept, entry.via)
    items = Sequence(node.path, node.span, node.tag)
    items.items = (
        [item for item in node.items if item.tag != _RESET] if isinstance(node, Sequence) else []
    )
    return Entry(entry.key, items, entry.via)


def unless_reset(node: Mapping, key: str) -> Entry | None:
    """The entry of a key, unless it is marked `!reset`."""
    entry = node.entries.get(key)
    return _own(entry) if entry is not None and entry.value.tag != _RESET else None


def _lay(name: str, below: Entry, entry: Entry) -> Entry:
    value = entry.value
    if value.tag == "!override" or name in _REPLACED:
        return _own(entry)
    if isinstance(value, Scalar) and value.is_null:
        return below
    value = _own(entry).value if isinstance(value, Sequence) else value
    base, over = _alike(name, below.value), _alike(name, value)
    if isinstance(base, Mapping) and isinstance(over, Mapping):
        return Entry(below.key, merge(_marked(base, below.via), _marked(over, entry.via), name))
    if isinstance(base, Sequence) and isinstance(over, Sequence):
        joined = Sequence(over.path, over.span, over.tag)
        joined.items = [*base.items, *over.items]
        return Entry(entry.key, joined, entry.via)
    return _own(entry)


def _alike(name: str, node: Node) -> Node:
    """The one form of what may be written in two."""
    if name in _PAIRS and isinstance(node, Sequence):
        return pairs(node)
    if name in _NAMES and isinstance(node, Sequence):
        return _names(node)
    if name in _ONE_OR_MORE and isinstance(node, Scalar):
        alone = Sequence(node.path, node.span)
        alone.items = [node]
        return alone
    if name == "build" and isinstance(node, Scalar):
        whole = Mapping(node.path, node.span)
        whole.entries["context"] = Entry(Scalar(node.path, node.span, "context"), node)
        return whole
    return node


def _marked(node: Mapping, via: tuple[Origin, ...]) -> Mapping:
    """The same entries, each remembering that it came in through `via`."""
    if not via:
        return node
    marked = type(node)(node.path, node.span, node.tag)
    for entry in node:
        marked.entries[entry.key.text] = Entry(entry.key, entry.value, (*via, *entry.via))
    return marked


def pairs(node: Node | None) -> Mapping:
    """`K: V` from either spelling; an item "K" alone gets a null value. Empty for anything else."""
    if isinstance(node, Mapping):
        return node
    if not isinstance(node, Sequence):
        return _empty(node)
    mapping = _Merged(node.path, node.span, node.tag)
    for item in node:
        if isinstance(item, Mapping):  # "- K: V", which Compose refuses: the colon shows why
            for entry in item:
                wrong = Scalar(item.path, entry.key.span, f"{entry.key.text}:")
                mapping.entries[wrong.text] = Entry(wrong, Scalar(item.path, wrong.span, ""))
        elif isinstance(item, Scalar):
            name, equals, text = item.text.partition("=")
            key = Scalar(item.path, item.span, name, item.style)  # blanks belong to the name
            value = Scalar(item.path, item.span, text, "'" if equals else "")
            mapping.entries[key.text] = Entry(key, value)
    return mapping


def _names(node: Sequence) -> Mapping:
    mapping = Mapping(node.path, node.span, node.tag)
    for item in scalars(node):
        mapping.entries[item.text] = Entry(item, Scalar(item.path, item.span, ""))
    return mapping


def _empty(node: Node | None) -> Mapping:
    return Mapping(node.path, node.span) if node else Mapping("", NOWHERE)


def scalars(node: Node | None) -> Iterable[Scalar]:
    """The scalar itself, or the scalar items of a list."""
    if isinstance(node, Scalar):
        return () if node.is_null else (node,)
    if isinstance(node, Sequence):
        return tuple(item for item in node if isinstance(item, Scalar))
    return ()


def dependencies(service: Mapping) -> Iterable[str]:
    """The services that `depends_on` names, in either spelling."""
    node = service.get("depends_on")
    if isinstance(node, Mapping):
        return tuple(node.entries)
    return tuple(item.text for item in scalars(node) if "$" not in item.text)
