"""The source of the unresolved values in a CloudFormation template or a Pulumi program."""

from collections.abc import Iterable, Iterator, Sequence
from functools import cached_property

from kafkalint.core.regex import regex
from kafkalint.core.values import Origin
from kafkalint.syntax import tree_node
from kafkalint.syntax.tree_node import Mapping, Node, Scalar

_NAME = regex(r"[\w-]+")
_REMARKS = frozenset({"Description", "ConstraintDescription", "description"})

type _Position = tuple[str, tuple[int, ...]]


class YamlExpressions:
    """Finds expressions by their position, together with the definitions that they name.

    Args:
        sections: The parts of the documents that hold expressions.
        definitions: The parts whose keys expressions refer to, such as `Mappings`.
    """

    def __init__(self, sections: Sequence[Node], definitions: Sequence[Mapping]) -> None:
        self._sections = sections
        self._definitions = definitions
        self._texts: dict[Node, str] = {}

    def at(self, origins: Iterable[Origin]) -> list[str]:
        """Return the keys, tags and scalars of each expression that starts at one of `origins`."""
        starts = (self._nodes.get(_position(origin)) for origin in origins)
        pending = [node for node in starts if node is not None]
        texts: dict[Node, str] = {}
        for node in pending:  # grows while it runs
            if node not in texts:
                texts[node] = self._text(node)
                pending += self._named_in(texts[node], node.path)
        return list(texts.values())

    def _text(self, node: Node) -> str:
        if node not in self._texts:
            self._texts[node] = " ".join(_words(node))
        return self._texts[node]

    def _named_in(self, text: str, path: str) -> Iterator[Node]:
        names = set(_NAME.findall(text))
        for section in self._definitions:
            if section.path == path:
                yield from (section.entries[name].value for name in names & section.entries.keys())

    @cached_property
    def _nodes(self) -> dict[_Position, Node]:
        """The outermost node at each position. The key of an entry stands for its value."""
        nodes: dict[_Position, Node] = {}
        for node in _distinct_nodes(self._sections):
            if isinstance(node, Mapping):
                for entry in node:
                    nodes.setdefault(_position(entry.key.origin), entry.value)
            elif isinstance(node, tree_node.Sequence):
                for item in node.items:
                    nodes.setdefault(_position(item.origin), item)
        return nodes


def _position(origin: Origin) -> _Position:
    return origin.path, origin.span[:2] if origin.span else ()


def _words(root: Node) -> Iterator[str]:
    for node in _distinct_nodes([root]):
        yield node.tag
        if isinstance(node, Scalar):
            yield node.text
        elif isinstance(node, Mapping):
            yield from (key for key in node.entries if key not in _REMARKS)


def _distinct_nodes(roots: Iterable[Node]) -> Iterator[Node]:
    """Yield nodes and their descendants, each once however many aliases it has."""
    pending = list(roots)
    seen: set[Node] = set()
    for node in pending:  # grows while it runs
        if node in seen:
            continue
        seen.add(node)
        yield node
        if isinstance(node, Mapping):
            pending += [entry.value for entry in node if entry.key.text not in _REMARKS]
        elif isinstance(node, tree_node.Sequence):
            pending += node.items
