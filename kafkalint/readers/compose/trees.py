"""YAML trees as Compose reads them: the merging of files and services, and scalar values.

Mappings merge by key. Options such as `environment` do so in list form too, and there a null
replaces a value. Lists are appended, except commands and health checks, which are replaced.
`!reset` removes a value and `!override` replaces it. Entries keep their source locations.
"""

from collections.abc import Iterable

from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Span
from kafkalint.syntax.tree_node import Mapping, MappingEntry, Node, Scalar, Sequence

NOWHERE = Span(0, 0, 0, 0)
PERHAPS_RESET = "!perhaps-reset"
"""The tag of a variable that `!reset` should take from a list, which compose-go 2.16 does not."""

_RESET = "!reset"
_REPLACED = frozenset({"command", "entrypoint", "test"})
_PAIRS = frozenset({"environment", "labels", "args", "sysctls", "extra_hosts", "driver_opts"})
_NAMES = frozenset({"networks", "depends_on"})
_ONE_OR_MORE = frozenset({"env_file", "tmpfs", "dns"})

_INTEGER = regex(r"[-+]?(?:0[xX][0-9a-fA-F_]+|0[oO][0-7_]+|0[bB][01_]+|[0-9][0-9_]*)\Z")
_FLOAT = regex(r"[-+]?(?:[0-9][0-9_]*\.[0-9_]*|\.[0-9]+)(?:[eE][-+]?[0-9]+)?\Z")
_TRUE = frozenset({"true", "True", "TRUE"})
_FALSE = frozenset({"false", "False", "FALSE"})


class _Merged(Mapping):
    """A mapping produced by a merge or from a list, which Compose stores as a list."""

    __slots__ = ()


def merge(base: Mapping, over: Mapping, within: str = "") -> Mapping:
    """Return a new mapping of `base` overridden by `over`; `within` is their parent key."""
    merged = _Merged(over.path, over.span, over.tag)
    if (every := over.get("*")) is None or every.tag not in (_RESET, "!override"):
        merged.entries.update(base.entries)  # to these tags, * stands for every key
    for name, entry in over.entries.items():
        below = merged.entries.pop(name, None)
        if entry.value.tag == _RESET:
            if below is not None and within in _PAIRS and isinstance(base, _Merged):
                doubtful = Scalar(entry.value.path, entry.value.span, "", tag=PERHAPS_RESET)
                merged.entries[name] = MappingEntry(entry.key, doubtful, entry.via)
        elif below is None or (within in _PAIRS and isinstance(entry.value, Scalar)):
            merged.entries[name] = _without_resets(entry)
        else:
            merged.entries[name] = _merge_entry("" if within == "services" else name, below, entry)
    return merged


def _without_resets(entry: MappingEntry) -> MappingEntry:
    node = entry.value
    if isinstance(node, Scalar) or all(child.tag != _RESET for child in node.all()):
        return entry
    if isinstance(node, Mapping):
        kept = Mapping(node.path, node.span, node.tag)
        kept.entries = merge(kept, node).entries
        return MappingEntry(entry.key, kept, entry.via)
    items = Sequence(node.path, node.span, node.tag)
    items.items = (
        [item for item in node.items if item.tag != _RESET] if isinstance(node, Sequence) else []
    )
    return MappingEntry(entry.key, items, entry.via)


def unless_reset(node: Mapping, key: str) -> MappingEntry | None:
    """Return the entry for `key`, or None if it is missing or tagged `!reset`."""
    entry = node.entries.get(key)
    return _without_resets(entry) if entry is not None and entry.value.tag != _RESET else None


def _merge_entry(name: str, below: MappingEntry, entry: MappingEntry) -> MappingEntry:
    value = entry.value
    if value.tag == "!override" or name in _REPLACED:
        return _without_resets(entry)
    if isinstance(value, Scalar) and value.is_null:
        return below
    value = _without_resets(entry).value if isinstance(value, Sequence) else value
    base = _canonical(name, below.value)
    over = _canonical(name, value)
    if isinstance(base, Mapping) and isinstance(over, Mapping):
        return MappingEntry(
            below.key, merge(_with_via(base, below.via), _with_via(over, entry.via), name)
        )
    if isinstance(base, Sequence) and isinstance(over, Sequence):
        joined = Sequence(over.path, over.span, over.tag)
        joined.items = [*base.items, *over.items]
        return MappingEntry(entry.key, joined, entry.via)
    return _without_resets(entry)


def _canonical(name: str, node: Node) -> Node:
    """Convert an option that has two syntaxes to the form used for merging."""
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
        whole.entries["context"] = MappingEntry(Scalar(node.path, node.span, "context"), node)
        return whole
    return node


def _with_via(node: Mapping, via: tuple[Origin, ...]) -> Mapping:
    """Return the mapping with `via` prepended to the provenance of every entry."""
    if not via:
        return node
    marked = type(node)(node.path, node.span, node.tag)
    for entry in node:
        marked.entries[entry.key.text] = MappingEntry(entry.key, entry.value, (*via, *entry.via))
    return marked


def pairs(node: Node | None) -> Mapping:
    """Convert a "K=V" list or a mapping to a mapping; a bare "K" gets a null value."""
    if isinstance(node, Mapping):
        return node
    if not isinstance(node, Sequence):
        return _empty(node)
    mapping = _Merged(node.path, node.span, node.tag)
    for item in node:
        if isinstance(item, Mapping):  # Compose rejects "- K: V"; keep the colon as evidence.
            for entry in item:
                wrong = Scalar(item.path, entry.key.span, f"{entry.key.text}:")
                mapping.entries[wrong.text] = MappingEntry(wrong, Scalar(item.path, wrong.span, ""))
        elif isinstance(item, Scalar):
            name, equals, text = item.text.partition("=")
            key = Scalar(item.path, item.span, name, item.style)  # blanks belong to the name
            value = Scalar(item.path, item.span, text, "'" if equals else "")
            mapping.entries[key.text] = MappingEntry(key, value)
    return mapping


def _names(node: Sequence) -> Mapping:
    mapping = Mapping(node.path, node.span, node.tag)
    for item in scalars(node):
        mapping.entries[item.text] = MappingEntry(item, Scalar(item.path, item.span, ""))
    return mapping


def _empty(node: Node | None) -> Mapping:
    return Mapping(node.path, node.span) if node else Mapping("", NOWHERE)


def scalars(node: Node | None) -> Iterable[Scalar]:
    """Return the scalar items of a list, or a non-null scalar as the only item."""
    if isinstance(node, Scalar):
        return () if node.is_null else (node,)
    if isinstance(node, Sequence):
        return tuple(item for item in node if isinstance(item, Scalar))
    return ()


def dependencies(service: Mapping) -> Iterable[str]:
    """Return the service names in `depends_on`, in list or mapping form."""
    node = service.get("depends_on")
    if isinstance(node, Mapping):
        return tuple(node.entries)
    return tuple(item.text for item in scalars(node) if "$" not in item.text)


def stringified(scalar: Scalar) -> str:
    """Return a scalar's text with unquoted numbers and booleans normalised as in Compose."""
    text = scalar.text
    if scalar.style or scalar.tag or not text or text[0] not in "+-.0123456789tTfF":
        return text
    if text in _TRUE:
        return "true"
    if text in _FALSE:
        return "false"
    if text.isdecimal() and text[0] != "0":
        return text
    if _INTEGER.match(text):
        return _integer(text)
    if _FLOAT.match(text):
        return _float(text)
    return text


def _integer(text: str) -> str:
    digits = text.replace("_", "")
    sign, body = (digits[0], digits[1:]) if digits[0] in "+-" else ("", digits)
    octal = len(body) > 1 and body[0] == "0" and body.isdecimal()
    try:
        number = int(body, 8) if octal else int(body, 0)
        return str(-number if sign == "-" else number)
    except ValueError:
        return text


def _float(text: str) -> str:
    number = float(text.replace("_", ""))
    if number.is_integer() and abs(number) < 1e21:
        return str(int(number))
    return repr(number)


def boolean(text: str) -> bool | None:
    """Parse a YAML boolean; return None for other text."""
    if text in _TRUE:
        return True
    return False if text in _FALSE else None
