"""Placeholders for the parts of a rendered template that the files do not determine."""

from __future__ import annotations

from kafkalint.core.regex import regex
from kafkalint.model.kubernetes.strimzi_index import CLUSTER_LABEL
from kafkalint.syntax.go_templates.data import UNRESOLVED
from kafkalint.syntax.go_templates.syntax import TemplateError
from kafkalint.syntax.placeholders import FROM_RELEASE, MORE_ENTRIES
from kafkalint.syntax.source_map import without_marks

OTHER_NAME = "qzjxwvk-name"
OTHER_NAMESPACE = "kvwxjzq"
"""Names that occur in no chart. They have the shape of Helm's defaults, as charts cut them."""

_DEFAULTS = {"qzjxwvk": "release", "QZJXWVK": "RELEASE", OTHER_NAMESPACE: "default"}
_NAMESPACE = regex(rf" {{2,4}}namespace: *[\"']?{OTHER_NAMESPACE}[\"']?\s*")
_ASSIGNMENT = regex(r" *(?:- +)?(?:[\w./\"'-]+: |(?:export )?[\w.-]+=)")
_BLOCK = regex(r"( *)\$\{unresolved\.[\w.-]*\}\s*")
_SEPARATOR = regex(r"(?m)^---")
_KIND = regex(r"(?m)^kind:")
_DEPENDS = "its structure depends on the release or on the Kubernetes cluster"


def resources(marked: str) -> set[str]:
    """Return the text of each Kubernetes resource in marked output."""
    return {text.strip() for text in _SEPARATOR.split(without_marks(marked)) if _KIND.search(text)}


def common_output(installed: str, upgraded: str) -> str:
    """Return marked output in which the values that differ between two releases are unknown.

    Raises TemplateError if more than values differ.
    """
    lines, others = installed.split("\n"), without_marks(upgraded).split("\n")
    if len(lines) != len(others):
        raise TemplateError(_DEPENDS)
    return "\n".join(map(_common_line, lines, others))


def _common_line(marked: str, other: str) -> str:
    if _NAMESPACE.fullmatch(other):  # the same as no namespace: the installer chooses it
        return ""
    # The label selects a Kafka by name, which may well be that of the namespace.
    is_reference = CLUSTER_LABEL in other and OTHER_NAMESPACE in other
    for invented, default in () if is_reference else _DEFAULTS.items():
        other = other.replace(invented, default)
    line = without_marks(marked)
    if line == other:
        return marked
    key = _ASSIGNMENT.match(line)
    if key is None or not other.startswith(key[0]):
        raise TemplateError(_DEPENDS)
    offsets = [offset for offset, character in enumerate(marked) if without_marks(character)]
    return f"{marked[: offsets[key.end() - 1] + 1]}{FROM_RELEASE}"


def with_open_blocks(marked: str) -> str:
    """Turn unresolved lines among the entries of a map or list into MORE_ENTRIES.

    Raises TemplateError if such a line is not indented, since it may then add anything.
    """
    if UNRESOLVED not in marked:
        return marked
    lines = marked.split("\n")
    plain = [without_marks(line) for line in lines]
    blocks = {
        row: len(located[1])
        for row, line in enumerate(plain)
        if (located := _BLOCK.fullmatch(line))
    }
    if 0 in blocks.values():
        raise TemplateError("whole resources are unresolved")
    rows = [row for row, line in enumerate(plain) if line.strip()[:1] not in ("", "#")]
    in_list = _beside_items(rows, plain, blocks) | _beside_items(rows[::-1], plain, blocks)
    for row in blocks:
        entry = f"- {MORE_ENTRIES}" if row in in_list else f"{MORE_ENTRIES}: {MORE_ENTRIES}"
        lines[row] = lines[row].partition(UNRESOLVED)[0] + entry
    return "\n".join(lines)


def _beside_items(rows: list[int], lines: list[str], blocks: dict[int, int]) -> set[int]:
    """Return the unresolved rows whose previous sibling, in the order given, is a list item."""
    located = set()
    levels: list[tuple[int, bool]] = []
    for row in rows:
        text = lines[row].lstrip(" ")
        indent = len(lines[row]) - len(text)
        while levels and levels[-1][0] > indent:
            levels.pop()
        if row not in blocks:
            levels.append((indent, text.startswith("- ")))
        elif levels[-1:] == [(indent, True)]:
            located.add(row)
    return located
