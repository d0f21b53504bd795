"""Convert parsed YAML nodes to plain Python values for comparison."""

from kafkalint.syntax.tree_node import Mapping, Node, Scalar, Sequence


def plain(node: Node | None) -> object:
    """Convert a YAML node to dicts, lists and strings. An empty node becomes None."""
    if isinstance(node, Mapping):
        return {entry.key.text: plain(entry.value) for entry in node}
    if isinstance(node, Sequence):
        return [plain(item) for item in node]
    return node.text if isinstance(node, Scalar) else None
