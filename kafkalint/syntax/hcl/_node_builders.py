"""Conversion of tree-sitter nodes to the HCL syntax tree."""

import re
from collections.abc import Callable, Iterator, Sequence
from typing import Any, Literal, NamedTuple

from kafkalint.core.errors import SyntaxProblem
from kafkalint.core.phrases import Reason, phrase
from kafkalint.core.regex import regex
from kafkalint.syntax.failures import with_confusable_character
from kafkalint.syntax.hcl import tree
from kafkalint.syntax.text import Lines, Text, limit_error

MAX_SUFFIXES = 200
MAX_DIGITS = 200
"""The maximum length of a number, which keeps it within the range of a float."""

_AFTER_DOT = regex(r"^\.(?:\s|#[^\n]*\n|//[^\n]*\n|/\*.*?\*/)*", re.DOTALL)
_OPERATORS = frozenset("== != < <= > >= + - * / % && ||".split())

type Suffix = Callable[[tree.Expression, int], tree.Expression]
type TokenKind = Literal["value", "if", "else", "endif", "for", "endfor"]

LEAVES = frozenset(
    """
    identifier numeric_lit bool_lit null_lit string_lit variable_expr get_attr legacy_index
    template_literal heredoc_start heredoc_identifier ellipsis strip_marker
    quoted_template_start quoted_template_end
    template_interpolation_start template_interpolation_end
    template_directive_start template_directive_end
    """.split()
)
"""Node kinds that are converted from their text, ignoring their children."""
SILENT = frozenset(
    "comment , block_start block_end tuple_start tuple_end object_start object_end".split()
)
"""Node kinds that are skipped."""
WRAPPERS = frozenset(
    """
    expression literal_value operation template_expr collection_value for_expr index splat
    template_directive
    """.split()
)
"""Node kinds that take the value of their only child."""

_ESCAPE = regex(r'\\(?:([nrt"\\])|u([0-9a-fA-F]{4})|U([0-9a-fA-F]{8}))|([$%])\4\{')
_DOUBLED = regex(r"([$%])\1\{")
_LINE = regex(r"[^\n]*\n|[^\n]+")
_LETTERS = {"n": "\n", "r": "\r", "t": "\t", '"': '"', "\\": "\\"}
type Splitter = Callable[[Lines, int, int], Iterator[tree.Chunk]]


class GrammarNode:
    """A tree-sitter node with its children and its converted `value`.

    The value is the text for a token, a `Suffix` function for an index or attribute access, and a
    list of suffixes for a full splat.
    """

    __slots__ = ("end", "kind", "lines", "parts", "start", "value")

    def __init__(
        self, kind: str, lines: Lines, start: int, end: int, parts: Sequence[GrammarNode]
    ) -> None:
        self.kind = kind
        self.lines = lines
        self.start = start
        self.end = end
        self.parts = parts
        self.value: Any = None

    @property
    def text(self) -> str:
        return self.lines.text.content[self.start : self.end]

    @property
    def is_suffix(self) -> bool:
        return callable(self.value) or isinstance(self.value, _FullSplat)

    def all(self, *kinds: str) -> list[Any]:
        """Return the values of the children of the given grammar kinds."""
        return [part.value for part in self.parts if part.kind in kinds]

    def pieces(self, piece: type) -> list[Any]:
        """Return the child values that are instances of `piece`."""
        return [part.value for part in self.parts if isinstance(part.value, piece)]

    def make(self, piece: Callable[..., Any], *fields: Any) -> Any:
        """Create a syntax tree element at this node's position."""
        return piece(self.lines, self.start, self.end, *fields)


class _FullSplat(list[GrammarNode]):
    """The suffixes inside `[*]…`. Subsequent suffixes also apply to each item."""


def term(parts: Sequence[GrammarNode]) -> Any:
    """Combine sibling nodes such as `a`, `.b` and `[0]` into one expression."""
    first = parts[0]
    if first.kind == "(":
        value = parts[1].value
        rest = parts[3:]
    else:
        value = first.value
        rest = parts[1:]
    suffixes = [part for part in rest if part.is_suffix]
    if len(suffixes) > MAX_SUFFIXES:
        span = first.lines.span(first.start, first.start)
        raise limit_error(first.lines.text, phrase("limit.depth"), span.line, span.column)
    return _with_suffixes(value, first.start, suffixes)


def _with_suffixes(value: Any, begin: int, suffixes: Sequence[GrammarNode]) -> Any:
    for number, part in enumerate(suffixes):
        if isinstance(part.value, _FullSplat):
            inner = [*part.value, *suffixes[number + 1 :]]
            return _splat(value, begin, part, inner, inner[-1].end if inner else part.end)
        value = part.value(value, begin)
    return value


def _splat(
    of: tree.Expression, begin: int, node: GrammarNode, inner: Sequence[GrammarNode], end: int
) -> tree.Splat:
    item = tree.Item(node.lines, node.start, node.start)
    return tree.Splat(node.lines, begin, end, of, _with_suffixes(item, node.start, inner))


def _attribute_splat(node: GrammarNode) -> Suffix:
    """Build a `.*` splat: attributes apply per item, and from the first index to the list."""
    suffixes = [part for part in node.parts if part.is_suffix]
    count = next((i for i, part in enumerate(suffixes) if part.kind != "get_attr"), len(suffixes))

    def make(of: tree.Expression, begin: int) -> Any:
        whole = _splat(of, begin, node, suffixes[:count], node.end)
        return _with_suffixes(whole, begin, suffixes[count:])

    return make


def _suffix(node: GrammarNode, piece: Callable[..., Any], field: Any) -> Suffix:
    return lambda of, begin: piece(node.lines, begin, node.end, of, field)


def _old_index(node: GrammarNode) -> Suffix:
    number = int(node.text[1:].strip()[:18])
    key = tree.Literal(node.lines, node.start + 1, node.end, number)
    return _suffix(node, tree.Index, key)


def _first_body(node: GrammarNode) -> tree.Body:
    return next(iter(node.pieces(tree.Body)), None) or tree.Body()


def _attribute(node: GrammarNode) -> tree.Attribute:
    name, _, value = node.parts[:3]
    return tree.Attribute(node.lines, node.start, value.end, name.value, value.value)


def _block(node: GrammarNode) -> tree.Block:
    header = [part for part in node.parts if part.kind in ("identifier", "string_lit")]
    kind, *labels = (getattr(part.value, "value", part.value) for part in header)
    end = header[-1].end
    body = _first_body(node)
    return tree.Block(node.lines, node.start, end, kind, tuple(map(str, labels)), body, node.end)


def _number(node: GrammarNode) -> Any:
    text = node.text[:MAX_DIGITS]
    try:
        value: int | float = int(text, 16) if text[:2] == "0x" else int(text)
    except ValueError:
        value = float(text)
    is_whole = isinstance(value, float) and value.is_integer()
    return node.make(tree.Literal, int(value) if is_whole else value)


def _element(node: GrammarNode) -> tree.Element:
    name, _, value = node.parts[:3]
    key = name.value
    if isinstance(key, tree.Name) and not name.text.startswith("("):
        key = tree.Literal(key.lines, key.start, key.end, key.name)
    return tree.Element(node.lines, node.start, value.end, key, value.value)


def _loop(node: GrammarNode) -> Any:
    names = node.all("identifier")
    key = names[0] if len(names) == 2 else ""
    return node.make(tree.Loop, key, names[-1], node.all("expression")[0])


def _for(node: GrammarNode) -> Any:
    *keys, value = node.all("expression")
    loop = node.all("for_intro")[0]
    condition = next(iter(node.all("for_cond")), None)
    key = keys[0] if keys else None
    return node.make(tree.For, loop, key, value, condition, bool(node.all("ellipsis")))


def _binary(node: GrammarNode) -> Any:
    parts = node.parts
    operator_index = next(i for i, part in enumerate(parts) if i and part.kind in _OPERATORS)
    return node.make(
        tree.Binary,
        parts[operator_index].kind,
        term(parts[:operator_index]),
        term(parts[operator_index + 1 :]),
    )


def _conditional(node: GrammarNode) -> Any:
    kinds = [part.kind for part in node.parts]
    mark = kinds.index("?")
    colon = kinds.index(":")
    condition = term(node.parts[:mark])
    yes = term(node.parts[mark + 1 : colon])
    no = term(node.parts[colon + 1 :])
    if not isinstance(condition, tree.Conditional) or condition.start > node.start:
        return node.make(tree.Conditional, condition, yes, no)
    # `a ? b : c ? d : e`: the grammar takes everything before the second `?` as the condition.
    last = condition
    end = node.end
    while isinstance(last.no, tree.Conditional) and last.no.end == last.end:
        last.end = end
        last = last.no
    last.end = end
    last.no = tree.Conditional(node.lines, last.no.start, end, last.no, yes, no)
    return condition


def _tokens(node: GrammarNode) -> list[Token]:
    """Return the tokens of a directive and of its nested directives, in order."""
    tokens: list[Token] = []
    for part in node.parts:
        if isinstance(part.value, Token):
            tokens.append(part.value)
        elif part.kind in ("template_directive", "template_if", "template_for"):
            tokens += part.value
    return tokens


def _token(kind: TokenKind) -> Callable[[GrammarNode], Token]:
    def make(node: GrammarNode) -> Token:
        kinds = [part.kind for part in node.parts]
        value = next(iter(node.all("expression")), None)
        if kind in ("value", "if") and value is None:
            raise syntax_problem(node.lines.text, node.start, phrase("syntax.empty-interpolation"))
        value = _loop(node) if kind == "for" else value
        left = "strip_marker" in kinds[1:2]
        right = "strip_marker" in kinds[-2:-1]
        return Token(kind, node.start, node.end, left, right, value)

    return make


def _quoted(node: GrammarNode) -> tree.Expression:
    first = node.start + 1
    last = node.end - 1
    return _quoted_template(node.lines, node.start, node.end, first, last, _tokens(node))


def _heredoc(node: GrammarNode) -> tree.Expression:
    content = node.lines.text.content
    words = [part for part in node.parts if part.kind == "heredoc_identifier"]
    first = 0
    last = len(content)
    if words[0].end > node.start:  # else read_template has put the marks around it
        first = content.find("\n", words[0].end) + 1
        last = max(content.rfind("\n", first, words[-1].start) + 1, first)
    return _heredoc_template(node.lines, node.start, node.end, first, last, _tokens(node))


BUILDERS: dict[str, Callable[[GrammarNode], Any]] = {
    "config_file": _first_body,
    "body": lambda node: tree.Body(node.pieces(tree.Attribute), node.pieces(tree.Block)),
    "attribute": _attribute,
    "block": _block,
    "identifier": lambda node: node.text,
    "numeric_lit": _number,
    "bool_lit": lambda node: node.make(tree.Literal, node.text == "true"),
    "null_lit": lambda node: node.make(tree.Literal, None),
    "variable_expr": lambda node: node.make(tree.Name, node.text),
    "string_lit": _quoted,
    "quoted_template": _quoted,
    "heredoc_template": _heredoc,
    "template_interpolation": _token("value"),
    "template_if": _tokens,
    "template_if_intro": _token("if"),
    "template_else_intro": _token("else"),
    "template_if_end": _token("endif"),
    "template_for": _tokens,
    "template_for_start": _token("for"),
    "template_for_end": _token("endfor"),
    "tuple": lambda node: node.make(tree.List, node.all("expression")),
    "object": lambda node: node.make(tree.Object, node.pieces(tree.Element)),
    "object_elem": _element,
    "function_call": lambda node: node.make(
        tree.Call, node.parts[0].value, *(node.all("function_arguments") or [([], False)])[0]
    ),
    "function_arguments": lambda node: (node.all("expression"), bool(node.all("ellipsis"))),
    "for_intro": _loop,
    "for_tuple_expr": _for,
    "for_object_expr": _for,
    "for_cond": lambda node: node.parts[1].value,
    "binary_operation": _binary,
    "unary_operation": lambda node: node.make(tree.Unary, node.parts[0].kind, term(node.parts[1:])),
    "conditional": _conditional,
    "get_attr": lambda node: _suffix(node, tree.GetAttribute, _AFTER_DOT.sub("", node.text)),
    "new_index": lambda node: _suffix(node, tree.Index, node.parts[1].value),
    "legacy_index": _old_index,
    "full_splat": lambda node: _FullSplat(part for part in node.parts if part.is_suffix),
    "attr_splat": _attribute_splat,
}


class Token(NamedTuple):
    """An interpolation or directive in a template."""

    kind: TokenKind
    start: int
    end: int
    trims_left: bool
    trims_right: bool
    value: Any  # an expression, or a tree.Loop for `for`


type Piece = tree.Chunk | Token


def _quoted_template(
    lines: Lines, start: int, end: int, first: int, last: int, tokens: list[Token]
) -> tree.Template | tree.Literal:
    """Build a quoted template, or a literal if it is plain text."""
    if not tokens:
        text = lines.text.content[first:last]
        if "\\" not in text and "{" not in text:
            return tree.Literal(lines, start, end, text)
    pieces = _pieces(lines, first, last, tokens, _quoted_lines)
    parts = _arranged(lines, pieces)
    if len(parts) == 1 < len(pieces):
        parts.append(tree.Chunk(lines, last, last, ""))
    if not parts or (len(parts) == 1 and isinstance(parts[0], tree.Chunk)):
        text = "".join(part.text for part in parts if isinstance(part, tree.Chunk))
        return tree.Literal(lines, start, end, text)
    return tree.Template(lines, start, end, parts)


def _heredoc_template(
    lines: Lines, start: int, end: int, first: int, last: int, tokens: list[Token]
) -> tree.Template:
    """Return the template of a heredoc, or of a file."""
    pieces = _pieces(lines, first, last, tokens, _heredoc_lines)
    is_indented = lines.text.content.startswith("<<-", start)
    return tree.Template(lines, start, end, _arranged(lines, pieces, is_indented), True)


def _pieces(
    lines: Lines, position: int, last: int, tokens: list[Token], lines_of: Splitter
) -> list[Piece]:
    """Return the tokens, and the text between them."""
    pieces: list[Piece] = []
    for token in tokens:
        pieces += [*lines_of(lines, position, token.start), token]
        position = token.end
    return [*pieces, *lines_of(lines, position, last)]


def _heredoc_lines(lines: Lines, start: int, end: int) -> Iterator[tree.Chunk]:
    """Yield one chunk per line of heredoc text."""
    for line in _LINE.finditer(lines.text.content, start, end):
        text = _DOUBLED.sub(r"\1{", line[0]).replace("\r\n", "\n")
        yield tree.Chunk(lines, line.start(), line.end(), text)


def _quoted_lines(lines: Lines, start: int, end: int) -> Iterator[tree.Chunk]:
    """Yield unescaped chunks of quoted text, split at escaped line breaks."""
    source = lines.text.content[start:end]
    begin = 0
    position = 0
    unescaped: list[str] = []
    for escape in _ESCAPE.finditer(source):
        unescaped.append(source[position : escape.start()])
        position = escape.end()
        letter, short, long, doubled = escape.groups()
        if letter:
            unescaped.append(_LETTERS[letter])
        elif doubled:
            unescaped.append(doubled + "{")
        else:
            code = int(short or long, 16)
            unescaped.append(
                chr(code) if code < 0x110000 and not 0xD800 <= code < 0xE000 else "\ufffd"
            )
        if letter == "n":
            yield tree.Chunk(lines, start + begin, start + position, "".join(unescaped))
            unescaped = []
            begin = position
    unescaped.append(source[position:])
    if text := "".join(unescaped):
        yield tree.Chunk(lines, start + begin, end, text)


def _arranged(lines: Lines, pieces: list[Piece], is_indented: bool = False) -> list[tree.Part]:
    """Apply `~` trimming and `<<-` unindenting, then nest the directives."""
    for index, piece in enumerate(pieces):
        if isinstance(piece, Token):  # `~` strips the whitespace of the adjacent text.
            before = pieces[index - 1] if index and piece.trims_left else None
            behind = pieces[index + 1] if piece.trims_right and index + 1 < len(pieces) else None
            if isinstance(before, tree.Chunk):
                text = before.text.rstrip()
                before.end -= len(before.text) - len(text)
                before.text = text
            if isinstance(behind, tree.Chunk):
                _drop(behind, len(behind.text) - len(behind.text.lstrip()))
    if is_indented:
        _unindent(pieces)
    return _nested(lines, iter(pieces))[0]


def _unindent(pieces: list[Piece]) -> None:
    """Remove the common indentation, ignoring blank lines."""
    indents: list[int] = []
    first_of_lines: list[tree.Chunk] = []
    begins_line = True
    for piece in pieces:
        if isinstance(piece, Token):
            if begins_line:
                indents.append(0)
            begins_line = False
            continue
        if begins_line:
            blanks = len(piece.text) - len(piece.text.lstrip())
            if blanks < len(piece.text) or not piece.text.endswith("\n"):
                indents.append(blanks)
                first_of_lines.append(piece)
        begins_line = piece.text.endswith("\n")
    for first in first_of_lines:
        _drop(first, min(indents))


def _drop(chunk: tree.Chunk, count: int) -> None:
    chunk.text = chunk.text[count:]
    chunk.start += count


def _nested(lines: Lines, pieces: Iterator[Piece]) -> tuple[list[tree.Part], Any]:
    """Return the nested parts up to a closing directive, and that directive."""
    parts: list[tree.Part] = []
    for piece in pieces:
        if isinstance(piece, tree.Chunk):
            if piece.text:
                parts.append(piece)
        elif piece.kind == "value":
            parts.append(tree.Interpolation(lines, piece.start, piece.end, piece.value))
        elif piece.kind in ("if", "for"):
            inner, last = _nested(lines, pieces)
            no: list[tree.Part] = []
            if last.kind == "else":
                no, last = _nested(lines, pieces)
            if piece.kind == "for":
                parts.append(tree.ForDirective(lines, piece.start, last.end, piece.value, inner))
            else:
                parts.append(tree.IfDirective(lines, piece.start, last.end, piece.value, inner, no))
        else:
            return parts, piece
    return parts, None


def syntax_problem(text: Text, index: int, message: Reason) -> SyntaxProblem:
    """Build a syntax error at an offset, without quoting source that may be secret."""
    span = Lines(text).span(index, index)
    if not message:
        message = (
            phrase("syntax.hcl")
            if text.content[index:].strip()
            else phrase("syntax.unexpected-end")
        )
    line = text.content.count("\n", 0, index) + 1
    return SyntaxProblem(
        with_confusable_character(message, text.content, line),
        path=text.path,
        line=span.line,
        column=span.column,
        remedy="`terraform fmt` or `tofu fmt` shows the error.",
    )
