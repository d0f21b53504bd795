"""Edits of YAML by path, which preserve comments, indentation, quotes and line endings.

compose = YamlDocument(draft, "compose.yaml")
    compose.merge(("services", "kafka", "environment"), {"KAFKA_NUM_PARTITIONS": 3})
    compose.append(("services", "kafka", "volumes"), "data:/var/lib/kafka/data")

A value that comes from an alias or a merge key is overridden at the path, so that the other users
of the anchor keep it. To change it for all of them, edit the path that `definition` returns. An
edit inside a collection that has an anchor also reaches its aliases.

Unlike `syntax.yaml`, this keeps aliases and merge keys unresolved, as an editor needs them.
"""

import json
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from functools import lru_cache
from typing import Any

import yaml

from kafkalint.core.regex import regex
from kafkalint.fixes.editing.draft import Draft, EditError
from kafkalint.fixes.editing.source_text import Replacement
from kafkalint.fixes.editing.written_entry import LITERAL, needs_quotes

_FLOW_INDICATOR = regex(r"[,\[\]{}?]")
_NUMBER_LIKE = regex(r"[-+]?[\d.:_]+(?:[eE][-+]?\d+)?|[yYnN]")
"""Scalars that are strings to PyYAML, but not to all parsers."""

type KeyPath = tuple[str | int, ...]
"""The mapping keys and list indexes that lead from the root of a document to a value."""

_REMOVED = object()
_REST_OF_LINE = regex(r"[^\r\n]*")
_BEFORE_DASH = regex(r"(?:[&!]\S*+|#[^\r\n]*+|\s)*+")
_COMMA = regex(r"\s*,\s*")


class Plain(str):
    """An unquoted scalar, such as `0440` or `yes`, which stays unquoted when it is copied."""


@dataclass(frozen=True)
class Alias:
    """A reference to an anchor: `*name`."""

    name: str


@dataclass(frozen=True, eq=False)
class Node:
    """A value with its character offsets, which include its anchor and tag.

    Attributes:
        data: The value, with `Alias` and "<<" as written.
        children: The values of a mapping by key, or the items of a list by index.
        keys: The keys of a mapping.
        style: "flow" or "block" for a collection; the quote or block indicator of a scalar.
        target: The node that an alias refers to.
    """

    start: int
    end: int
    data: Any
    children: Mapping[str | int, Node]
    keys: Mapping[str | int, Node]
    style: str = ""
    anchor: str | None = None
    target: Node | None = None

    def walk(self, *path: str | int) -> Iterator[tuple[tuple[str | int, ...], Node]]:
        """Yield this node and its descendants with their paths, without following aliases."""
        yield path, self
        for key, child in self.children.items():
            yield from child.walk(*path, key)

    def members(self) -> dict[str | int, Node]:
        """Return the children after resolving an alias and merge keys."""
        members = {**(self.target or self).children}
        merge = members.pop("<<", None)
        if merge is None:
            return members
        bases = merge.children.values() if isinstance(merge.data, list) else [merge]
        for base in bases:
            # In a YAML merge, the mapping's own keys win, and then those of the earlier bases.
            members = base.members() | members
        return members

    def resolved(self) -> Any:
        """Return the value after resolving all aliases and merge keys."""
        data = (self.target or self).data
        if not isinstance(data, dict | list):
            return data
        members = {key: member.resolved() for key, member in self.members().items()}
        return members if isinstance(data, dict) else [*members.values()]


@lru_cache(maxsize=8)
def parse(content: str) -> list[Node]:
    """Return the root of each document. Raises yaml.YAMLError."""
    loader = yaml.CSafeLoader(content)
    roots = []
    while (event := loader.get_event()) is not None:
        if isinstance(event, yaml.DocumentStartEvent):
            roots.append(_parse_node(loader, content, {}))
    return roots


def _parse_node(loader: Any, content: str, anchors: dict[str, Node]) -> Node:
    event = loader.get_event()
    start = event.start_mark.index
    end = event.end_mark.index
    if isinstance(event, yaml.AliasEvent):
        if event.anchor not in anchors:
            raise yaml.YAMLError(f"undefined alias {event.anchor}")
        return Node(start, end, Alias(event.anchor), {}, {}, target=anchors[event.anchor])
    if isinstance(event, yaml.ScalarEvent):
        data = event.value if event.style else plain_value(event.value)
        end = start + len(content[start:end].rstrip())
        node = Node(start, end, data, {}, {}, event.style or "", event.anchor)
    else:
        node = _parse_collection(event, loader, content, anchors)
    if node.anchor:
        anchors[node.anchor] = node
    return node


def _parse_collection(event: Any, loader: Any, content: str, anchors: dict[str, Node]) -> Node:
    nodes = []
    while not isinstance(loader.peek_event(), yaml.CollectionEndEvent):
        nodes.append(_parse_node(loader, content, anchors))
    closing = loader.get_event().end_mark.index
    style = "flow" if event.flow_style else "block"
    end = closing if event.flow_style else nodes[-1].end
    children: dict[str | int, Node] = dict(enumerate(nodes))
    keys: dict[str | int, Node] = {}
    data: object = [node.data for node in nodes]
    if isinstance(event, yaml.MappingStartEvent):
        if any(key.children for key in nodes[::2]):
            raise yaml.YAMLError("a collection as a key, as in a template")
        keys = {str(key.data): key for key in nodes[::2]}
        children = {str(key.data): node for key, node in zip(nodes[::2], nodes[1::2], strict=True)}
        data = {key: child.data for key, child in children.items()}
    return Node(event.start_mark.index, end, data, children, keys, style, event.anchor)


def plain_value(text: str) -> object:
    """Return the data of an unquoted scalar."""
    if text in ("", "~", "null"):
        return None
    if LITERAL.fullmatch(text) and json.dumps(value := yaml.safe_load(text)) == text:
        return value
    return Plain(text)


def inline(value: object, in_flow: bool = False, quote: str = "") -> str:
    """Render a value on one line. A string gets `quote`, or the quotes that it needs."""
    if isinstance(value, dict):
        pairs = (f"{_key(key)}: {inline(child, True)}" for key, child in value.items())
        return f"{{{', '.join(pairs)}}}"
    if isinstance(value, list):
        return f"[{', '.join(inline(item, True) for item in value)}]"
    if isinstance(value, Alias):
        return f"*{value.name}"
    if isinstance(value, str) and value.isprintable():
        return _inline_string(value, in_flow, quote)
    return json.dumps(value, ensure_ascii=False)


def _inline_string(text: str, in_flow: bool, quote: str) -> str:
    breaks_flow = in_flow and _FLOW_INDICATOR.search(text) is not None
    if not quote and not breaks_flow and _can_be_plain(text):
        return text
    needs_escapes = '"' in text or "\\" in text
    if quote == "'" or (needs_escapes and "'" not in text):
        return "'" + text.replace("'", "''") + "'"
    return json.dumps(text, ensure_ascii=False)


def _can_be_plain(text: str) -> bool:
    if isinstance(text, Plain):
        return True
    if needs_quotes(text) or _NUMBER_LIKE.fullmatch(text):
        return False
    try:
        return bool(yaml.load(text, yaml.CSafeLoader) == text)
    except yaml.YAMLError, ValueError:
        return False


def _key(key: str) -> str:
    return key if key == "<<" else inline(key, True)


@dataclass(frozen=True)
class Style:
    """The indentation of a mapping and of a list below their key, in columns."""

    mapping: int = 2
    sequence: int = 2

    def lines(self, value: object, quote: str = "") -> list[str]:
        """Render a value in block style; `quote` is for the strings directly in it."""
        lines = []
        if value and isinstance(value, dict):
            for key, child in value.items():
                first, *rest = self.after_key(child, quote)
                lines += [f"{_key(key)}:{first}", *rest]
        elif value and isinstance(value, list):
            for item in value:
                first, *rest = self.lines(item, quote)
                lines += [f"- {first}", *indented(rest, 2)]
        elif isinstance(value, str) and _is_block_text(value):
            lines = ["|" if value.endswith("\n") else "|-", *value.splitlines()]
        return lines or [inline(value, quote=quote)]

    def after_key(self, value: object, quote: str = "") -> list[str]:
        """Render the rest of a key's line, and the lines below it."""
        if value and isinstance(value, dict | list):
            width = self.mapping if isinstance(value, dict) else self.sequence
            return ["", *indented(self.lines(value), width)]
        first, *rest = self.lines(value, quote)
        return ["" if value is None else f" {first}", *indented(rest, self.mapping)]


def _is_block_text(text: str) -> bool:
    is_trimmed = text.removesuffix("\n") == text.strip()
    return "\n" in text and is_trimmed and text.replace("\n", "").isprintable()


def indented(lines: list[str], width: int) -> list[str]:
    """Indent the lines that are not empty."""
    return [line and " " * width + line for line in lines]


def documents(draft: Draft, file: str) -> list[YamlDocument]:
    """Return the documents of a file. Raises EditError."""
    return [YamlDocument(draft, file, index) for index in range(len(_roots(draft, file)))]


def _roots(draft: Draft, file: str) -> list[Node]:
    try:
        return parse(draft.source(file).content)
    except yaml.YAMLError:
        raise EditError(f"{file} is not plain YAML") from None


class YamlDocument:
    """One document of a file. Each edit is verified by parsing, and goes to the draft at once.

    Values are dicts, lists and scalars. All methods raise EditError.
    """

    def __init__(self, draft: Draft, file: str, index: int = 0) -> None:
        self._draft = draft
        self.file = file
        self._index = index

    @property
    def _root(self) -> Node:
        roots = _roots(self._draft, self.file)
        if self._index >= len(roots):
            raise EditError(f"{self.file} is empty")
        return roots[self._index]

    def get(self, path: KeyPath = (), default: Any = None) -> Any:
        """Return a value with aliases and merge keys resolved; `default` if missing or null."""
        node = self._find(path)
        value = node.resolved() if node else None
        return default if value is None else value

    def definition(self, path: KeyPath) -> KeyPath:
        """Return the path at which a value is written: in the anchor, if it comes from one."""
        node = self._find(path)
        if node is None:
            return path
        definition = node.target or node
        return next((keys for keys, other in self._root.walk() if other is definition), path)

    def set(self, path: KeyPath, value: object) -> None:
        """Replace or add a value, and the mappings that lead to it."""
        node = self._find(path)
        if node is None or node.resolved() != value:
            self._edit(path, value)

    def replacement(self, path: KeyPath, number: int) -> Replacement | None:
        """Return the edit of a scalar, or None unless it is written at its path without an anchor.

        Unlike `set`, this does not parse the file again, so a caller can apply thousands at once.
        """
        node: Node | None = self._root
        for key in path:
            node = node.children.get(key) if node else None
        if node is None or node.anchor or node.target or node.style not in ("", '"', "'"):
            return None
        return Replacement(self.file, node.start, node.end, str(number))

    def merge(self, path: KeyPath, values: Mapping[str, object]) -> None:
        """Set the keys of a mapping, recursively, and keep its other keys."""
        for key, value in values.items():
            if isinstance(value, dict) and isinstance(self.get((*path, key)), dict):
                self.merge((*path, key), value)
            else:
                self.set((*path, key), value)

    def append(self, path: KeyPath, item: object) -> None:
        """Add an item to a list unless it is there. A missing list is created."""
        items = self.get(path, [])
        if not isinstance(items, list):
            raise self._error(path)
        if item not in items:
            self._edit((*path, len(items)), item)

    def remove(self, path: KeyPath) -> None:
        """Remove a key or an item, if it exists. An inherited key raises EditError."""
        if self._find(path) is not None:
            self._edit(path, _REMOVED)
        if isinstance(path[-1], str) and self._find(path) is not None:
            raise self._error(path)

    def _find(self, path: KeyPath) -> Node | None:
        node: Node | None = self._root
        for key in path:
            node = node.members().get(key) if node else None
        return node

    def _edit(self, path: KeyPath, value: object) -> None:
        self._expand_scalar_aliases(path)
        source = self._draft.source(self.file)
        roots = _roots(self._draft, self.file)
        parent, depth = self._innermost_collection(path)
        text = _Text(source.content, source.line_break(), roots, self.file.endswith(".json"))
        try:
            expected = [root.data for root in roots]
            expected[self._index] = _updated(self._root, path, value)
            if value is _REMOVED and depth == len(path) - 1:
                content = text.without(parent, path[-1])
            else:
                child = expected[self._index]
                for key in path[: depth + 1]:
                    child = child[key]
                content = text.with_child(parent, path[depth], child)
            is_verified = [root.data for root in parse(content)] == expected
        except yaml.YAMLError, LookupError:
            is_verified = False
        if not is_verified:
            raise self._error(path)
        self._draft.replace([Replacement(self.file, 0, len(source.content), content)])

    def _expand_scalar_aliases(self, path: KeyPath) -> None:
        """Replace the aliases of a scalar by its value, so that they keep it after an edit."""
        scalar = self._find(path)
        if scalar is None or not scalar.anchor or scalar.children or self.definition(path) != path:
            return
        for alias_path, node in self._root.walk():
            if node.target is scalar:
                self._edit(alias_path, scalar.data)

    def _innermost_collection(self, path: KeyPath) -> tuple[Node, int]:
        """Return the last non-empty collection that is written above a path, and its depth."""
        parent = self._root
        depth = 0
        while depth < len(path) - 1 and _has_children(parent.children.get(path[depth])):
            parent = parent.children[path[depth]]
            depth += 1
        return parent, depth

    def _error(self, path: KeyPath) -> EditError:
        name = ".".join(map(str, path))
        return EditError(f"{name} in {self.file} is written in a way that cannot be edited")


def _has_children(node: Node | None) -> bool:
    return node is not None and bool(node.children)


def _updated(node: Node | None, path: KeyPath, value: object, is_inherited: bool = False) -> object:
    """Return the data of a node, as written, with a value at a path. Raises LookupError."""
    if not path:
        return value
    key = path[0]
    if node is None:
        return _with_member(None, key, _updated(None, path[1:], value))

    definition = node.target or node
    is_inherited = is_inherited or definition is not node
    is_merged = key not in definition.children
    child = _updated(node.members().get(key), path[1:], value, is_inherited or is_merged)
    data = _with_member(definition.data, key, child)
    if is_inherited and definition.anchor and isinstance(data, dict) and child is not _REMOVED:
        # The other users of the anchor keep their value.
        return {"<<": Alias(definition.anchor), key: child}
    return data


def _with_member(collection: object, key: str | int, member: object) -> object:
    """Return a copy of a collection with one member set or removed; None counts as empty.

    Raises:
        LookupError: The key is not of the type that the collection takes.
    """
    if collection is None:
        collection = [] if isinstance(key, int) else {}
    if isinstance(key, int) and isinstance(collection, list):
        replacement = [] if member is _REMOVED else [member]
        return [*collection[:key], *replacement, *collection[key + 1 :]]
    if isinstance(key, int) or not isinstance(collection, dict):
        raise LookupError(key)
    if member is _REMOVED:
        return {name: other for name, other in collection.items() if name != key}
    return {**collection, key: member}


class _Text:
    """The text of a file, which returns edited copies of itself."""

    def __init__(self, content: str, line_break: str, roots: list[Node], is_json: bool) -> None:
        self._content = content
        self._line_break = line_break
        self._is_json = is_json
        widths: dict[type, int] = {}
        for parent in (node for root in roots for _, node in root.walk()):
            for name, key in parent.keys.items():
                child = parent.children[name]
                if child.style == "block" and type(child.data) not in widths:
                    widths[type(child.data)] = self._indent(child) - self._column(key.start)
        self._style = Style(widths.get(dict, 2), widths.get(list, widths.get(dict, 2)))

    def with_child(self, parent: Node, key: str | int, value: object) -> str:
        """Return the text with a key or an item of a collection replaced or added."""
        old = parent.children.get(key)
        if old is None:
            return self._with_new_child(parent, key, value)
        quote = _chosen_quote(old) if isinstance(value, str) else ""
        if parent.style == "flow" or (old.style == "flow" and old.children):
            space = " " if old.start == old.end else ""
            return self._splice(old.start, old.end, space + self._inline(value, quote))
        if isinstance(key, int):
            start = self._entry_start(parent, key)
            first, *rest = self._style.lines([value], quote)
        else:
            start = self._content.index(":", parent.keys[key].end) + 1
            first, *rest = self._style.after_key(value, quote)
            gap = self._content[start : old.start]
            if first and gap and not gap.strip(" "):
                first = gap + first.lstrip()
            elif "#" in gap:
                first += self._content[start : self._line_end(start)]
            if old.anchor and isinstance(old.data, dict | list):
                first = f" &{old.anchor}{first}"
        end = self._line_end(old.end)
        return self._splice(start, end, first + self._content[old.end : end], rest, parent)

    def _with_new_child(self, parent: Node, key: str | int, value: object) -> str:
        last_key, last = [*parent.children.items()][-1]
        entry = [value] if isinstance(key, int) else {key: value}
        start = self._entry_start(parent, last_key)
        is_first_in_line = not self._content[start - self._column(start) : start].strip()
        if parent.style == "flow":
            new = self._inline(entry)[1:-1]
            end = self._line_end(last.end)
            rest = self._content[last.end : end]
            if not is_first_in_line or rest.partition("#")[0].strip(" ,"):
                return self._splice(last.end, last.end, f", {new}")
            if rest.lstrip().startswith(","):
                new = f"{new},"
            else:
                rest = f",{rest}"
            return self._splice(last.end, end, rest, indented([new], self._column(start)))
        lines = self._style.lines(entry, _chosen_quote(last))
        if len(lines) > 1 and self._content.endswith(
            self._line_break * 2, 0, start - self._column(start)
        ):
            lines = ["", *lines]
        end = self._after_nested_comments(self._line_end(last.end), self._column(start))
        return self._splice(end, end, "", lines, parent)

    def without(self, parent: Node, key: str | int) -> str:
        """Return the text without a key or an item of a collection. Its comment stays."""
        start = self._entry_start(parent, key)
        end = parent.children[key].end
        if parent.style == "flow":
            if comma := _COMMA.match(self._content, end):
                return self._splice(start, comma.end(), "")
            return self._splice(len(self._content[:start].rstrip().removesuffix(",")), end, "")
        if len(parent.children) == 1:
            return self._splice(start, end, "{}" if parent.keys else "  []")
        line_start = start - self._column(start)
        line_end = self._line_end(end)
        if (self._content[line_start:start] + self._content[end:line_end]).strip():
            return self._content[:start] + self._content[end:].lstrip()
        return self._splice(line_start, line_end + len(self._line_break), "")

    def _splice(
        self,
        start: int,
        end: int,
        first: str,
        rest: list[str] | None = None,
        parent: Node | None = None,
    ) -> str:
        lines = [first, *indented(rest or [], self._indent(parent) if parent else 0)]
        after = self._content[end:] or (self._line_break if rest else "")
        return self._content[:start] + self._line_break.join(lines) + after

    def _inline(self, value: object, quote: str = "") -> str:
        return json.dumps(value) if self._is_json else inline(value, True, quote)

    def _entry_start(self, parent: Node, key: str | int) -> int:
        """Return the offset of a key, or of the dash of an item."""
        if isinstance(key, str) or parent.style == "flow":
            return (parent.keys or parent.children)[key].start
        start = parent.children[key - 1].end if key else parent.start
        skipped = _BEFORE_DASH.match(self._content, start)
        return skipped.end() if skipped else start

    def _indent(self, parent: Node) -> int:
        return self._column(self._entry_start(parent, next(iter(parent.children))))

    def _column(self, offset: int) -> int:
        return offset - self._content.rfind(self._line_break[-1], 0, offset) - 1

    def _line_end(self, offset: int) -> int:
        rest = _REST_OF_LINE.match(self._content, offset)
        return rest.end() if rest else offset

    def _after_nested_comments(self, end: int, column: int) -> int:
        """Skip the comments below a line that are indented beyond `column`."""
        while self._content.startswith(self._line_break + " " * (column + 1), end):
            end = self._line_end(end + len(self._line_break))
        return end


def _chosen_quote(node: Node) -> str:
    """Return the quote character of a scalar, unless the value requires quotes."""
    is_quoted = node.style in ("'", '"')
    return node.style if is_quoted and not (needs_quotes(node.data) or node.data.isdigit()) else ""
