"""Additions to YAML mappings as small replacements, which can be combined with other edits."""

from collections.abc import Iterator, Mapping
from itertools import takewhile

import yaml

from kafkalint.fixes.editing import yaml_edits
from kafkalint.fixes.editing.source_text import CandidateEdit, Replacement, SourceText
from kafkalint.fixes.editing.written_entry import TextRange
from kafkalint.fixes.editing.yaml_edits import Node


def additions(
    text_range: TextRange, key: str, values: Mapping[str, object]
) -> Iterator[CandidateEdit]:
    """Yield the edit that adds `values` to the mapping around a range that has `key`, if any."""
    mapping = _enclosing_mapping(text_range, key)
    if mapping is not None and (edit := tuple(_add_missing(text_range.text, mapping, values))):
        yield edit


def enclosing_key(text_range: TextRange, key: str) -> TextRange | None:
    """Return the range of `key` in the innermost block mapping around `text_range` that has it."""
    mapping = _enclosing_mapping(text_range, key)
    if mapping is None or mapping.style != "block":
        return None
    return TextRange(text_range.text, mapping.keys[key].start, mapping.keys[key].end)


def _enclosing_mapping(text_range: TextRange, key: str) -> Node | None:
    """Return the innermost mapping that has `key` and contains `text_range` or is named there."""
    try:
        roots = yaml_edits.parse(text_range.text.content)
    except yaml.YAMLError:
        return None
    innermost = None
    spans = [(root.start, root) for root in roots]
    while around := [node for start, node in spans if start <= text_range.start < node.end]:
        node = around[0]
        if key in node.keys:
            innermost = node
        spans = [(node.keys.get(name, child).start, child) for name, child in node.children.items()]
    return innermost


def _add_missing(
    text: SourceText, mapping: Node, values: Mapping[str, object]
) -> Iterator[Replacement]:
    """Yield the replacements that add the keys of `values` that a mapping lacks, recursively."""
    for key, value in values.items():
        child = mapping.children.get(key)
        if key not in mapping.members():
            yield _add_entry(text, mapping, key, value)
        elif child is None or not isinstance(value, dict):
            continue
        elif isinstance(child.data, dict):
            yield from _add_missing(text, child, value)
        elif child.start == child.end:
            yield Replacement(text.path, child.end, child.end, f" {yaml_edits.inline(value)}")


def _add_entry(text: SourceText, mapping: Node, key: str, value: object) -> Replacement:
    children = list(mapping.children.values())
    if mapping.style == "flow":
        entry = yaml_edits.inline({key: value})[1:-1]
        end = children[-1].end if children else mapping.end - 1
        return Replacement(text.path, end, end, f", {entry}" if children else entry)
    # Above the nested blocks, so that an addition to the last one gets another position.
    scalars = list(takewhile(lambda child: child.style != "block", children))
    previous = (scalars or children)[-1]
    first_key = next(iter(mapping.keys.values()))
    column = first_key.start - text.start_of(text.line_of(first_key.start))
    lines = yaml_edits.indented(yaml_edits.Style().lines({key: value}), column)
    return text.inserted(text.line_of(previous.end - 1) + 1, lines)
