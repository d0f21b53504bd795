"""The lexer and parser of expressions, with CEL's grammar and precedence.

expression = or ["?" or ":" expression]
or         = and {"||" and}
and        = relation {"&&" relation}
relation   = sum {("==" | "!=" | "<" | "<=" | ">" | ">=" | "in") sum}
sum        = product {("+" | "-") product}
product    = unary {("*" | "/" | "%") unary}
unary      = {"!"} member | {"-"} member
member     = primary {"." name ["(" arguments ")"] | "[" expression "]"}
primary    = literal | name ["(" arguments ")"] | "(" expression ")" | "[" [list] "]"
"""

import re
from typing import Any, NamedTuple, get_args

from kafkalint.core.regex import regex
from kafkalint.engine.expression import tree as syntax
from kafkalint.engine.expression.tree import ExpressionError

MAX_DEPTH = 40
MACROS = frozenset(get_args(syntax.MacroKind))
_BINDING = {
    "||": 1,
    "&&": 2,
    **dict.fromkeys(("==", "!=", "<", "<=", ">", ">=", "in"), 3),
    **dict.fromkeys(("+", "-"), 4),
    **dict.fromkeys(("*", "/", "%"), 5),
}
"""How tightly the binary operators bind."""

MAX_LENGTH = 2000
MAX_TOKENS = 400

_TOKEN = regex(
    r"""[ \t\r\n]*(?:
    (?P<double>\d+\.\d+(?:[eE][+-]?\d+)?|\d+[eE][+-]?\d+)
  | (?P<int>0[xX][0-9a-fA-F]+|\d+)
  | (?P<string>[rR]?(?:"(?:[^"\\\r\n]|\\.)*"|'(?:[^'\\\r\n]|\\.)*'))
  | (?P<name>[A-Za-z_][A-Za-z0-9_]*)
  | (?P<symbol>&&|\|\||==|!=|<=|>=|[-+*/%<>!?:.,()\[\]])
  | (?P<end>$)
  )""",
    re.VERBOSE,
)
_ESCAPE = regex(
    r"\\(?:([abfnrtv\\?\"'`])|x([0-9a-fA-F]{2})|X([0-9a-fA-F]{2})|u([0-9a-fA-F]{4})"
    r"|U([0-9a-fA-F]{8})|([0-3][0-7]{2})|(.?))",
    re.DOTALL,
)
_PLAIN = dict(zip("abfnrtv\\?\"'`", "\a\b\f\n\r\t\v\\?\"'`", strict=True))
_WORDS = {"true": True, "false": False, "null": None}
RESERVED = frozenset(
    (
        *("as", "break", "const", "continue", "else", "for", "function", "if", "import", "in"),
        *("let", "loop", "package", "namespace", "return", "var", "void", "while"),
    )
)
MAX_INT = 2**63 - 1


def parse(text: str) -> syntax.Tree:
    """Parse an expression. Raises ExpressionError at the first syntax error."""
    parser = _Parser(text)
    tree = parser.expression()
    parser.expect("end", "an operator or the end")
    return tree


class _Parser:
    __slots__ = ("_all", "_depth", "_next", "_token")

    def __init__(self, text: str) -> None:
        self._all = _tokenize(text)
        self._next = 1
        self._token = self._all[0]
        self._depth = 0

    def expression(self) -> syntax.Tree:
        self._deeper()
        condition = self._operation()
        if self._token.kind == "?":
            self._advance()
            yes = self._operation()
            self.expect(":", "':' of the conditional")
            no = self.expression()
            condition = syntax.Conditional(condition.start, no.end, condition, yes, no)
        self._depth -= 1
        return condition

    def _operator_advice(self) -> str:
        for token in self._all:
            if token.kind == "name" and token.value.lower() in ("and", "or", "not"):
                return "Write && for and, || for or, and ! for not."
        return ""

    def expect(self, kind: str, wanted: str) -> Token:
        token = self._token
        if token.kind != kind:
            actual = "the end" if token.kind == "end" else f"'{token.value}'"
            raise ExpressionError(
                f"expected {wanted}, found {actual}",
                token.start,
                token.end,
                self._operator_advice(),
            )
        self._advance()
        return token

    def _advance(self) -> Token:
        token = self._token
        if self._next < len(self._all):
            self._token = self._all[self._next]
            self._next += 1
        return token

    def _deeper(self) -> None:
        self._depth += 1
        if self._depth > MAX_DEPTH:
            raise ExpressionError(f"nested deeper than {MAX_DEPTH} levels", self._token.start)

    def _operation(self, loosest: int = 1) -> syntax.Tree:
        """Parse binary operations with a precedence of at least `loosest`."""
        left = self._unary()
        while (binding := _BINDING.get(self._token.kind, 0)) >= loosest:
            sign = self._advance().kind
            right = self._operation(binding + 1)
            if sign in ("&&", "||"):
                is_same = isinstance(left, syntax.Logic) and left.operator == sign
                operands = left.operands if is_same else (left,)  # type: ignore[attr-defined]
                left = syntax.Logic(left.start, right.end, sign, (*operands, right))
            else:
                left = syntax.Call(left.start, right.end, sign, (left, right))
        return left

    def _unary(self) -> syntax.Tree:
        kind = self._token.kind
        if kind not in ("!", "-"):
            return self._member()
        operators = []
        while self._token.kind == kind:
            operators.append(self._advance())
        if len(operators) > MAX_DEPTH:
            raise ExpressionError("too many unary operators", operators[0].start)
        operand = self._signed(operators) if kind == "-" else self._member()
        for operator in reversed(operators):
            sign = "-x" if kind == "-" else kind
            operand = syntax.Call(operator.start, operand.end, sign, (operand,))
        return operand

    def _signed(self, operators: list[Token]) -> syntax.Tree:
        """Parse a negative number as one literal, so that -2^63 does not overflow."""
        token = self._token
        if token.kind == "literal" and type(token.value) in (int, float):
            sign = operators.pop()
            self._advance()
            number = syntax.Literal(sign.start, token.end, -token.value)
            return self._suffixes(number)
        return self._member()

    def _member(self) -> syntax.Tree:
        return self._suffixes(self._primary())

    def _suffixes(self, tree: syntax.Tree) -> syntax.Tree:
        while True:
            if self._token.kind == ".":
                self._advance()
                name = self.expect("name", "the name of a field")
                if self._token.kind == "(":
                    tree = self._method(tree, name)
                else:
                    tree = syntax.Select(tree.start, name.end, tree, name.value)
            elif self._token.kind == "[":
                self._advance()
                key = self.expression()
                tree = syntax.Index(tree.start, self.expect("]", "']'").end, tree, key)
            else:
                return tree

    def _method(self, target: syntax.Tree, name: Token) -> syntax.Tree:
        arguments, end = self._arguments()
        if name.value not in MACROS:
            return syntax.Call(name.start, end, name.value, (target, *arguments), method=True)
        if len(arguments) != 2 or not isinstance(arguments[0], syntax.Name):
            raise ExpressionError(
                f"{name.value} takes a variable and an expression: {name.value}(x, x > 1)",
                name.start,
                name.end,
            )
        return syntax.Macro(target.start, end, name.value, target, arguments[0].name, arguments[1])

    def _arguments(self) -> tuple[tuple[syntax.Tree, ...], int]:
        self.expect("(", "'('")
        items = self._list(")")
        return items, self.expect(")", "')'").end

    def _list(self, close: str) -> tuple[syntax.Tree, ...]:
        items: list[syntax.Tree] = []
        while self._token.kind != close:
            if items:
                self.expect(",", f"',' or '{close}'")
            items.append(self.expression())
        return tuple(items)

    def _primary(self) -> syntax.Tree:
        token = self._token
        if token.kind == "literal":
            self._advance()
            if type(token.value) is int and token.value > MAX_INT:
                raise ExpressionError("number does not fit into 64 bits", token.start, token.end)
            return syntax.Literal(token.start, token.end, token.value)
        if token.kind == "name":
            self._advance()
            if self._token.kind == "(":
                arguments, end = self._arguments()
                return syntax.Call(token.start, end, token.value, arguments)
            return syntax.Name(token.start, token.end, token.value)
        if token.kind == "(":
            self._advance()
            inner = self.expression()
            self.expect(")", "')'")
            return inner
        if token.kind == "[":
            self._advance()
            items = self._list("]")
            return syntax.Call(token.start, self.expect("]", "']'").end, "[]", items)
        self.expect("literal", "a value")
        raise AssertionError("unreachable")


class Token(NamedTuple):
    """`kind`: literal, name, end, or the symbol itself (`in` is a symbol)."""

    kind: str
    value: Any
    start: int
    end: int


def _tokenize(text: str) -> list[Token]:
    """Split an expression into tokens, ending with one of kind "end". Raises ExpressionError."""
    if len(text) > MAX_LENGTH:
        raise ExpressionError(f"longer than {MAX_LENGTH} characters", 0)
    result: list[Token] = []
    position = 0
    size = len(text)
    while position <= size:
        match = _TOKEN.match(text, position)
        if match is None:
            raise _stray(text, position)
        kind = match.lastgroup or "end"
        result.append(_token(kind, match.group(kind), match.start(kind), match.end(kind)))
        if kind == "end":
            break
        if len(result) > MAX_TOKENS:
            raise ExpressionError(f"longer than {MAX_TOKENS} words", match.start(kind))
        position = match.end()
    return result


def _token(kind: str, text: str, start: int, end: int) -> Token:
    if kind == "symbol":
        return Token(text, text, start, end)
    if kind == "name":
        if text in _WORDS:
            return Token("literal", _WORDS[text], start, end)
        if text in RESERVED:
            if text == "in":
                return Token("in", text, start, end)
            raise ExpressionError(f"'{text}' is a reserved word", start, end)
        return Token("name", text, start, end)
    if kind == "int":
        number = int(text, 0) if text[:2] in ("0x", "0X") else int(text)
        if number > MAX_INT + 1:
            raise ExpressionError("number does not fit into 64 bits", start, end)
        return Token("literal", number, start, end)
    if kind == "double":
        return Token("literal", float(text), start, end)
    if kind == "string":
        return Token("literal", _unescape(text, start), start, end)
    return Token("end", "", start, end)


def _unescape(quoted: str, start: int) -> str:
    if quoted[0] in "rR":
        return quoted[2:-1]
    if "\\" not in quoted:
        return quoted[1:-1]

    def replace(match: re.Match[str]) -> str:
        plain, *numbers, wrong = match.groups()
        if plain:
            return _PLAIN[plain]
        for number, base in zip(numbers, (16, 16, 16, 16, 8), strict=True):
            if number:
                code = int(number, base)
                if code <= 0x10FFFF and not 0xD800 <= code <= 0xDFFF:
                    return chr(code)
        begin = start + 1 + match.start()
        raise ExpressionError(f"unknown escape '\\{wrong or ''}'", begin, begin + 2)

    return _ESCAPE.sub(replace, quoted[1:-1])


def _stray(text: str, position: int) -> ExpressionError:
    while text[position] in " \t\r\n":
        position += 1
    character = text[position]
    if character in "\"'":
        return ExpressionError("unterminated string", position, len(text))
    advice = {
        "=": "; write '==' for equality",
        "&": "; write '&&' for and",
        "|": "; write '||' for or",
    }
    return ExpressionError(
        f"unexpected character '{character}'{advice.get(character, '')}", position
    )
