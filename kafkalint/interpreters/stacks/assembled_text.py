"""Text assembled from pieces, each with its position in a file.

Unknown parts stay in the text as placeholders (`${KafkaVersion}`). The value is then unknown but
has the text as its partial data, so that the known parts can be checked.
"""

import base64
import re
from collections.abc import Callable, Iterable, Sequence
from functools import cached_property, reduce
from typing import Any, NamedTuple, Self

from kafkalint.core.phrases import NO_REASON, Reason, phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Provenance, Span, Value
from kafkalint.interpreters.stacks.resource import Reference, map_values, supplied_to
from kafkalint.syntax.text import Text, split_lines
from kafkalint.syntax.tree_node import Scalar

_AFTER_BREAK = regex(r"(?<=\n)")
_KEY = regex(r"\s*+(?:[\w.-]++\s*+=\s*+)?")


class Substitution(NamedTuple):
    """A value that was inserted into a text, with the offsets of its text or placeholder."""

    start: int
    end: int
    value: Value[object]


class AssembledText(str):
    """Text with its substitutions, by which a placeholder differs from a shell's `${variable}`."""

    substitutions: tuple[Substitution, ...] = ()

    def with_substitutions(self, substitutions: Iterable[Substitution]) -> Self:
        """Set the substitutions of a new text, and return it."""
        self.substitutions = tuple(substitutions)
        return self


class UndecidedLines(str):
    """The placeholder for the lines of a template directive whose condition or list is unknown."""


class LocatedText(AssembledText):
    """Text with the position of each of its lines.

    `lines` has an origin for each line. Parts that could not be resolved are placeholders,
    `${var.replicas}`: the Value with such a text is unknown, but its known lines can be checked.
    """

    lines: tuple[Origin, ...]

    def __new__(cls, text: str, lines: tuple[Origin, ...] = ()) -> Self:
        """Create a string with the origin of each line."""
        text_ = super().__new__(cls, text)
        text_.lines = lines
        return text_

    def line(self, number: int, fallback: Origin) -> Origin:
        """Return the position of line `number` (from 1); `fallback` if it is not known."""
        return self.lines[number - 1] if 0 < number <= len(self.lines) else fallback

    @cached_property
    def widths(self) -> list[int]:
        """The length of each line without its line break."""
        return [len(line) for line in split_lines(self)]

    def at_lines(self, lines: Iterable[Origin]) -> LocatedText:
        """Return a copy with other positions."""
        return LocatedText(self, tuple(lines)).with_substitutions(self.substitutions)


class Encoded(LocatedText):
    """JSON, YAML or Base64 generated from `value`, whose positions are more precise."""

    value: Value[Any]

    def __new__(cls, text: str, lines: tuple[Origin, ...] = (), value: Any = None) -> Self:
        """Create a string that keeps the value it was serialized from."""
        text_ = super().__new__(cls, text, lines)
        text_.value = value
        return text_


class Base64(Encoded):
    """The Base64 of the text in `value`, or a placeholder if that text is only partly known."""


type Piece = tuple[str, Origin]
"""A text fragment within one line, with an optional line break, and its origin."""

MAX_LENGTH = 1_000_000


def base64_of(text: Value[str], placeholder: str) -> Value[str]:
    """Encode a text that may be partly unknown, and keep it for the readers that decode it."""
    encoded = base64.b64encode(text.data.encode()).decode() if text.is_known else placeholder
    return text.with_known_part(Base64(encoded, value=text))


def substitutions_of(text: object, offset: int = 0) -> list[Substitution]:
    """Return the substitutions of a text, as if it began at `offset`."""
    substitutions = text.substitutions if isinstance(text, AssembledText) else ()
    return [
        Substitution(start + offset, end + offset, value) for start, end, value in substitutions
    ]


def located_text(scalar: Scalar, text: str, logical: str = "") -> str:
    """Return the text of a scalar, with the position of each line if there are several."""
    return _joined(list(pieces(scalar, text, logical)))


def pieces(scalar: Scalar, text: str, logical: str = "") -> Iterable[Piece]:
    """Yield the lines of a scalar's text, each with its origin."""
    lines = _lines(text)
    if len(lines) < 2:
        yield text, Origin(scalar.path, scalar.span, logical)
        return
    if scalar.text == text:
        source = scalar.embedded_text()
    else:
        source = Text(scalar.path, text, within=scalar.span)
    for number, line in enumerate(lines, 1):
        first = len(line) - len(line.lstrip()) + 1
        last = len(line.rstrip()) + 1
        span = source.span(number, min(first, last), number, last)
        yield line, Origin(scalar.path, span, logical)


def interpolate(
    scalar: Scalar,
    logical: str,
    placeholders: re.Pattern[str],
    resolve: Callable[[re.Match[str], Origin], Value[Any] | str],
) -> Iterable[tuple[Value[Any], str]]:
    """Split a scalar into literals and resolved placeholders for concatenation.

    A placeholder that resolves to a `str` is literal text.
    """
    for line, origin in pieces(scalar, scalar.text, logical):
        begin = 0
        for match in placeholders.finditer(line):
            yield Value(line[begin : match.start()], (origin,)), ""
            begin = match.end()
            value = resolve(match, origin)
            if isinstance(value, Value):
                yield supplied_to(value, origin), match[0]
            else:
                yield Value(value, (origin,)), ""
        yield Value(line[begin:], (origin,)), ""


def value_pieces(value: Value[object], placeholder: str, origin: Origin) -> Iterable[Piece]:
    """Yield a value's text fragments with origins, or `placeholder` if it is unknown."""
    data = value.known_part
    location = value.origins[0] if value.origins else origin
    if isinstance(data, LocatedText):
        for number, line in enumerate(_lines(data), 1):
            yield line, data.line(number, location)
    elif isinstance(data, str):
        yield data, location
    elif _is_known_scalar(value):
        yield format_scalar(data), location
    else:
        yield placeholder, location


def concatenate(
    parts: Iterable[tuple[Value[Any], str]], origins: tuple[Origin, ...], at: Origin
) -> Value[Any]:
    """Concatenate values into one string value, using placeholders for unknown parts.

    Args:
        parts: Each value with its placeholder, which is "" for literal text.
        origins: The origins of the whole expression, which precede those of the parts.
        at: The location of the parts that have no origin.

    Returns:
        The text, or the reference if that is the only part. If a part is unknown, the result is
        unknown and has the text as its partial data, unless it is too long or one sensitive line.
    """
    all_operands = [_Operand(*part) for part in parts]
    operands = [operand for operand in all_operands if operand.value.known_part != ""]
    if _is_reference(operands):
        return Value(operands[0].value.known_part, origins)

    fragments, substitutions = _fragments(operands, at)
    is_too_long = sum(len(text) for text, _ in fragments) > MAX_LENGTH
    is_sensitive = any(operand.value.sensitive for operand in operands)
    reason = _unknown_reason(operands, is_too_long)
    locations = [*_locations(operands, origins), *_empty_start(all_operands)]

    text = None if is_too_long else _joined(fragments)
    if isinstance(text, LocatedText):
        text = text.with_substitutions(substitutions)
    elif text is None or (is_sensitive and reason):
        text = None
    else:
        text = AssembledText(text).with_substitutions(substitutions) if reason else text
        if origins:
            locations[0] = locations[0]._replace(inputs=_inputs_of_line(fragments))
    distinct_locations = tuple(dict.fromkeys(locations))
    if reason:
        return Value(None, distinct_locations, Provenance.UNKNOWN, reason, is_sensitive, text)
    return Value(text, distinct_locations, _provenance(operands), sensitive=is_sensitive)


def _empty_start(operands: Iterable[_Operand]) -> Iterable[Origin]:
    """Yield the origins of the empty variables that leave a text such as "-kafka" incomplete."""
    for operand in operands:
        if operand.value.known_part != "":
            return
        if operand.placeholder:
            yield from operand.value.origins


class _Operand(NamedTuple):
    value: Value[object]
    placeholder: str

    def substitutions(self, start: int, end: int) -> list[Substitution]:
        """Return the innermost substitutions that explain why it is unknown or sensitive."""
        if not self.placeholder:
            return []
        inner = substitutions_of(self.value.known_part, start)
        has_secret = any(substitution.value.sensitive for substitution in inner)
        if inner and (has_secret or not self.value.sensitive):
            return inner
        return [Substitution(start, end, self.value)]


def _is_reference(operands: Sequence[_Operand]) -> bool:
    return len(operands) == 1 and isinstance(operands[0].value.or_else(None), Reference)


def _fragments(operands: Sequence[_Operand], at: Origin) -> tuple[list[Piece], list[Substitution]]:
    fragments: list[Piece] = []
    substitutions: list[Substitution] = []
    length = 0
    for operand in operands:
        start = length
        for text, origin in value_pieces(operand.value, operand.placeholder, at):
            fragments.append((text, origin))
            length += len(text)
        substitutions += operand.substitutions(start, length)
    return fragments, substitutions


def _is_known_scalar(value: Value[object]) -> bool:
    return value.is_known and is_scalar(value.data)


def _unknown_reason(operands: Sequence[_Operand], is_too_long: bool) -> Reason:
    """Return why a concatenation is unknown, with the missing inputs of all operands."""
    reason = phrase("value.text-too-long") if is_too_long else _first_reason(operands)
    if not reason:
        return NO_REASON
    return reason.with_inputs(item for value, _ in operands for item in value.reason.inputs)


def _first_reason(operands: Sequence[_Operand]) -> Reason:
    for value, placeholder in operands:
        if not _is_known_scalar(value):
            return value.reason or phrase("stack.after-creation", name=placeholder)
    return NO_REASON


def _locations(operands: Sequence[_Operand], origins: tuple[Origin, ...]) -> list[Origin]:
    """Return `origins`, and the origins of the substituted values that lie outside them."""
    locations = list(origins)
    for value, placeholder in operands:
        if placeholder:
            locations += [origin for origin in value.origins if not _covers(origins, origin)]
    return locations


def _provenance(operands: Sequence[_Operand]) -> Provenance:
    """Return the provenance of the last operand that is not explicit, if there is one."""
    for value, _ in reversed(operands):
        if value.provenance is not Provenance.EXPLICIT:
            return value.provenance
    return Provenance.EXPLICIT


def is_key_or_blank(text: str) -> bool:
    """Return whether the text before a variable leaves the whole value to it, as `key=` does."""
    return _KEY.fullmatch(text) is not None


def map_locations(value: Value[Any], change: Callable[[Origin], Origin]) -> Value[Any]:
    """Apply `change` to the primary origin of a value, of all nested values and of their lines."""
    return map_values(value, lambda item: _relocated(item, change))


def _relocated(item: Value[Any], change: Callable[[Origin], Origin]) -> Value[Any]:
    # As a closure, it would be a reference cycle for each argument, which commands never collect.
    text = item.known_part
    if type(text) is LocatedText:
        item = item.with_known_part(text.at_lines(map(change, text.lines)))
    elif isinstance(text, Base64):
        item = item.with_known_part(Base64(text, value=_relocated(text.value, change)))
    if not item.origins:
        return item
    return item.at((change(item.origins[0]), *item.origins[1:]))


def is_scalar(data: object) -> bool:
    """Return whether `data` is a string, number or boolean."""
    return isinstance(data, (str, int, float))


def format_scalar(data: object) -> str:
    """Format a scalar as text, with booleans in lower case."""
    return str(data).lower() if isinstance(data, bool) else str(data)


def _covers(origins: tuple[Origin, ...], inner: Origin) -> bool:
    """Return whether one of `origins` contains `inner`."""
    return any(
        inner.path == outer.path
        and inner.span is not None
        and outer.span is not None
        and outer.span.line <= inner.span.line <= outer.span.end_line
        for outer in origins
    )


def _lines(text: str) -> list[str]:
    return [line for line in _AFTER_BREAK.split(text) if line]


def _joined(pieces: list[Piece]) -> str:
    text = "".join(piece for piece, _ in pieces)
    if "\n" not in text:
        return text
    lines: list[list[Piece]] = []
    has_begun = False
    for piece, origin in pieces:
        for part in _lines(piece):
            if not has_begun:
                lines.append([])
            lines[-1].append((part, origin))
            has_begun = not part.endswith("\n")
    return LocatedText(text, tuple(map(_origin_of_line, lines)))


def _origin_of_line(line: list[Piece]) -> Origin:
    origin = reduce(_extended, [origin for _, origin in line])
    return origin._replace(inputs=_inputs_of_line(line))


def _inputs_of_line(line: list[Piece]) -> tuple[Origin, ...]:
    """Return the inputs of a line's last piece, if that is the line or the value of its key."""
    visible = [piece for piece in line if piece[0].strip()]
    if not visible:
        return ()
    *leading, (_, origin) = visible
    if is_key_or_blank("".join(text for text, _ in leading)):
        return origin.inputs
    return ()


def _extended(begin: Origin, end: Origin) -> Origin:
    """Extend the span of `begin` to cover `end` if both are on the same line."""
    if begin.path != end.path or not begin.span or not end.span or begin.line != end.line:
        return begin
    return begin._replace(span=Span(*begin.span[:2], *max(begin.span[2:], end.span[2:])))
