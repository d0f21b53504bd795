"""The HCL syntax tree: bodies, blocks, attributes and unevaluated expressions.

Elements store offsets and compute lines and columns on demand.
"""

from collections.abc import Iterable

from kafkalint.core.record import Syntax
from kafkalint.core.values import Origin, Span
from kafkalint.syntax.text import Lines


class Piece(Syntax):
    """A syntax element between the 0-based offsets `start` and `end`."""

    lines: Lines
    start: int
    end: int

    @property
    def span(self) -> Span:
        """The span in the file."""
        return self.lines.span(self.start, self.end)

    @property
    def origin(self) -> Origin:
        """The file and span."""
        return self.lines.origin(self.start, self.end)

    @property
    def source(self) -> str:
        """The source text."""
        return self.lines.text.content[self.start : self.end]

    def __repr__(self) -> str:
        return f"{type(self).__name__}({self.source!r} @ {self.span.line}:{self.span.column})"


class Expression(Piece):
    """Anything that has a value; one of the classes below."""


class Literal(Expression):
    """A number, a boolean, null, or a string without interpolation."""

    value: str | int | float | bool | None


class Name(Expression):
    """A bare word: a variable's root (`var`, `local`, `each`), or an object's key."""

    name: str


class GetAttribute(Expression):
    """An attribute access: `of.name`."""

    of: Expression
    name: str


class Index(Expression):
    """`of[key]`, and the old `of.0`."""

    of: Expression
    key: Expression


class Item(Expression):
    """The current item within a splat's `each` expression."""


class Splat(Expression):
    """`of[*].each` and `of.*.each`; `each` begins at an `Item`."""

    of: Expression
    each: Expression


class Call(Expression):
    """`name(arguments)`; where it `expands`, the last argument is a list of more."""

    name: str
    arguments: list[Expression]
    expands: bool = False


class List(Expression):
    """A tuple constructor: `[items]`."""

    items: list[Expression]


class Element(Piece):
    """`key = value` in an object; a key that is a `Name` stands for its own text."""

    key: Expression
    value: Expression


class Object(Expression):
    """An object constructor: `{elements}`."""

    elements: list[Element]


class Unary(Expression):
    """A unary operation: `-operand` or `!operand`."""

    operator: str
    operand: Expression


class Binary(Expression):
    """A binary operation: `left operator right`."""

    operator: str
    left: Expression
    right: Expression


class Conditional(Expression):
    """A conditional: `condition ? yes : no`."""

    condition: Expression
    yes: Expression
    no: Expression


class Loop(Piece):
    """`for key, item in collection`; `key` is "" where only the item has a name."""

    key: str
    item: str
    collection: Expression


class For(Expression):
    """`[for … : value if condition]`, or with a `key` `{for … : key => value… if condition}`."""

    loop: Loop
    key: Expression | None
    value: Expression
    condition: Expression | None
    groups: bool


class Chunk(Piece):
    """At most one line of literal template text; `text` is unescaped and trimmed."""

    text: str

    @property
    def line_origin(self) -> Origin:
        """The origin without the trailing line break."""
        line = self.source.rstrip("\r\n")
        return self.lines.origin(self.start, self.start + len(line))


class Interpolation(Piece):
    """An interpolation: `${expression}`."""

    expression: Expression


class IfDirective(Piece):
    """The directive `%{ if condition }…%{ else }…%{ endif }`."""

    condition: Expression
    yes: list[Part]
    no: list[Part]


class ForDirective(Piece):
    """The directive `%{ for key, item in collection }…%{ endfor }`."""

    loop: Loop
    parts: list[Part]


type Part = Chunk | Interpolation | IfDirective | ForDirective


class Template(Expression):
    """An interpolated string, a heredoc or a template file.

    In heredocs and files each line starts a new chunk, so that it has a position.
    """

    parts: list[Part]
    is_heredoc: bool = False

    @property
    def wraps(self) -> Expression | None:
        """The sole expression of `"${expression}"`, which keeps its type; otherwise None."""
        if self.is_heredoc or len(self.parts) != 1:
            return None
        only = self.parts[0]
        return only.expression if isinstance(only, Interpolation) else None


class Attribute(Piece):
    """`name = value`, from the name to the end of the value."""

    name: str
    value: Expression


class Block(Piece):
    """A block, `type "label" {…}`, whose span covers only the header."""

    type: str
    labels: tuple[str, ...]
    body: Body
    body_end: int = 0  # the offset after the closing brace


class Body:
    """Blocks, and attributes by name. Duplicates are invalid HCL; the first is kept."""

    __slots__ = ("attributes", "blocks")

    def __init__(self, attributes: Iterable[Attribute] = (), blocks: Iterable[Block] = ()) -> None:
        self.attributes: dict[str, Attribute] = {}
        for attribute in attributes:
            self.attributes.setdefault(attribute.name, attribute)
        self.blocks = list(blocks)

    def expression(self, name: str) -> Expression | None:
        """Return the value of an attribute, None if there is none."""
        attribute = self.attributes.get(name)
        return attribute.value if attribute else None

    def of_type(self, *types: str) -> list[Block]:
        """Return the blocks of any of `types`, in order."""
        return [block for block in self.blocks if block.type in types]

    def __repr__(self) -> str:
        return f"Body({', '.join(self.attributes)}; {', '.join(b.type for b in self.blocks)})"


def block_type(block: Block) -> str:
    """Return the type of a block, or of the blocks that a `dynamic` one generates."""
    return block.labels[0] if block.type == "dynamic" and block.labels else block.type
