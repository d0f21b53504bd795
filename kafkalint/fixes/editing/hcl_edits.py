"""Structural edits of HCL blocks and objects, and the alignment that `terraform fmt` applies."""

from collections.abc import Iterator, Sequence
from textwrap import indent

from kafkalint.core.errors import KafkalintError
from kafkalint.core.regex import regex
from kafkalint.fixes.editing.source_text import Replacement, SourceText, indent_of
from kafkalint.syntax.hcl import reader, tree
from kafkalint.syntax.text import Text

Container = tree.Block | tree.Object
Entry = tree.Attribute | tree.Element

_BEFORE_EQUALS = regex(r"\)?([ \t]*)=")
_BEFORE_COMMENT = regex(r",?([ \t]*)(?:#|//)")


def parse(text: SourceText) -> tree.Body:
    """Parse a file. Raises SyntaxProblem and LimitExceeded."""
    return reader.read(Text(text.path, text.content))


def descendants(node: object) -> Iterator[tree.Piece]:
    """Yield a syntax element and all elements inside it, outermost first."""
    waiting = [node]
    while waiting:
        node = waiting.pop()
        if isinstance(node, tree.Body):
            waiting += [node.blocks, [*node.attributes.values()]]
        elif isinstance(node, list):
            waiting += reversed(node)
        elif isinstance(node, tree.Piece):
            yield node
            waiting += (getattr(node, name) for name in type(node).__annotations__)


def entries(container: Container) -> dict[str, Entry]:
    """Return the attributes of a block or the elements of an object, by name."""
    if isinstance(container, tree.Block):
        return {**container.body.attributes}
    return {element.key.source.strip('"'): element for element in container.elements}


def value_source(attribute: tree.Attribute) -> str:
    """Return an attribute's value as it is written, with any parentheses around it."""
    return attribute.source.partition("=")[2].strip().replace("\r\n", "\n")


def nested(path: Sequence[str], value: str, as_objects: bool) -> str:
    """Render an argument inside the blocks or objects that its path names."""
    name = f'"{path[0]}"' if "." in path[0] else path[0]
    if len(path) == 1:
        return f"{name} = {value}"
    inner = indent(nested(path[1:], value, as_objects), "  ")
    header = f"{name} =" if as_objects else name
    return f"{header} {{\n{inner}\n}}"


def replacement(text: SourceText, start: int, end: int, new: str) -> Replacement:
    """Return a replacement with the line breaks of the file."""
    return Replacement(text.path, start, end, new.replace("\n", text.line_break()))


def add_member(text: SourceText, container: Container, member: str) -> Replacement:
    """Add an argument after the existing ones, or a multi-line member after the nested blocks."""
    opening, closing = _brace_offsets(text, container)
    first = text.line_of(opening)
    last = text.line_of(closing)
    outer = indent_of(text.line(first))
    existing = list(entries(container).values())
    if isinstance(container, tree.Object) and existing and text.line_of(existing[-1].end) == last:
        end = existing[-1].end
        return replacement(text, end, end, f", {' '.join(member.split())}")
    if first == last:  # HCL's grammar allows only one argument in a block on one line.
        members = f"{text.content[opening + 1 : closing].strip()}\n{member}".strip()
        expanded = f"\n{indent(members, outer + '  ')}\n{outer}"
        return replacement(text, opening + 1, closing, expanded)

    body = [line for line in text.lines()[first + 1 : last] if line.strip()]
    if not body:
        return text.inserted(last, indent(member, f"{outer}  ").splitlines())
    lines = indent(member, indent_of(body[0])).splitlines()
    if len(lines) != 1:
        return text.paragraph(_line_after_blocks(text, container, default=last), lines)
    if not existing:
        return text.inserted(first + 1, [*lines, ""])
    return text.inserted(text.line_of(existing[-1].end - 1) + 1, lines)


def _brace_offsets(text: SourceText, container: Container) -> tuple[int, int]:
    if isinstance(container, tree.Block):
        return text.content.index("{", container.end), container.body_end - 1
    return text.content.index("{", container.start), container.end - 1


def _line_after_blocks(text: SourceText, container: Container, default: int) -> int:
    """Return the number of the line after the last nested block other than `lifecycle`."""
    if isinstance(container, tree.Block):
        for block in reversed(container.body.blocks):
            if block.type != "lifecycle":
                return text.line_of(block.body_end - 1) + 1
    return default


def add_sibling(text: SourceText, block: tree.Block, sibling: str) -> Replacement:
    """Add a block below another one."""
    lines = indent(sibling, indent_of(text.line(text.line_of(block.start)))).splitlines()
    return text.paragraph(text.line_of(block.body_end - 1) + 1, lines)


def keep_alignment(path: str, old: bytes, new: bytes) -> bytes:
    """Align the equals signs and comments of an edited Terraform file, if they were aligned."""
    if not path.endswith((".tf", ".tfvars", ".tofu")):
        return new
    try:
        return _aligned(path, new) if _aligned(path, old) == old else new
    except KafkalintError:
        return new


def _aligned(path: str, content: bytes) -> bytes:
    """Return the content aligned as by formatCells in hclwrite/format.go of HCL 2.24.

    Equals signs come first, because moving them also moves the comments.
    """
    for comments in (False, True):
        text = SourceText(path, content)
        changes = []
        for gaps in _gap_runs(text, comments):
            columns = [start - text.start_of(text.line_of(start)) for start, _ in gaps]
            target = max(columns) + 1
            changes += [
                Replacement(path, *gap, " " * (target - column))
                for gap, column in zip(gaps, columns, strict=True)
            ]
        content = text.replaced(changes) or content
    return content


def _gap_runs(text: SourceText, comments: bool) -> list[list[tuple[int, int]]]:
    """Return the spaces before equals signs or comments, grouped by runs of adjacent lines."""
    runs: list[list[tuple[int, int]]] = []
    previous = -2
    members = (piece for piece in descendants(parse(text)) if isinstance(piece, Entry))
    for entry in sorted(members, key=lambda entry: entry.start):
        first = text.line_of(entry.start)
        last = text.line_of(entry.end - 1)
        is_heredoc = isinstance(entry.value, tree.Template) and entry.value.is_heredoc
        starts_line = not text.content[text.start_of(first) : entry.start].strip()
        if comments:
            gap = _BEFORE_COMMENT.match(text.content, entry.end)
        elif isinstance(entry, tree.Element):
            gap = _BEFORE_EQUALS.match(text.content, entry.key.end)
        else:
            gap = _BEFORE_EQUALS.match(text.content, entry.start + len(entry.name))
        # hclwrite does not align a line that leaves a bracket open, so such a line ends a run.
        if gap and starts_line and (first == last or is_heredoc):
            if first != previous + 1:
                runs.append([])
            runs[-1].append(gap.span(1))
            previous = last
    return runs
