"""The `s` command of sed (POSIX, with the escapes of GNU sed), with bounded patterns."""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from itertools import pairwise

from kafkalint.core.bounded_patterns import MAX_PATTERN, Pattern, PatternError, compile_bounded
from kafkalint.core.limits import Budget
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin
from kafkalint.interpreters.scripts.files import File, Line, UnknownEdit
from kafkalint.interpreters.words import UNKNOWN_PART, Word, is_known

_COMMAND = regex(
    r"""(?sx) [\s;]*+
    (?: /(?P<address>(?:\\.|[^\\/\n])++)/ \s*+ )?
    s(?P<delimiter>[^\\\n\w\s])
    (?P<pattern>(?:\\.|(?!(?P=delimiter))[^\\\n])++) (?P=delimiter)
    (?P<replacement>(?:\\.|(?!(?P=delimiter))[^\\\n])*+) (?P=delimiter)
    (?P<flags>g?) [ \t]*+ (?:[;\n][\s;]*+|\Z)"""
)
_PATTERN_TOKEN = regex(r"(?s)\[\^?\]?(?:\[:\w+:\]|[^\]]){0,99}+\]|\\?\{[\d,]++\\?\}|\\.|.")
_EXPANSION = regex(r"\$\{(?:\w++\})?|\$\(")
"""A plain variable, or the start of any other expansion."""
_REPLACEMENT_TOKEN = regex(r"(?s)\\(.)|&")
_SET_MEMBER = regex(r"(?s)\[:\w+:\]|\\[nt]|.")
_SET_MEMBERS = {
    "[:space:]": r"\s",
    "[:blank:]": r" \t",
    "[:digit:]": "0-9",
    "[:alpha:]": "A-Za-z",
    "[:alnum:]": "A-Za-z0-9",
    "\\t": r"\t",
    "\\n": r"\n",
    "-": "-",
}
_CLASS_ESCAPES = (r"\s", r"\S", r"\w", r"\W", r"\b", r"\t")
_EXTENDED_OPERATORS = "()+?|{"
"""These are operators in an extended expression, and after a backslash in a basic one."""
_REPETITIONS = "*+?{"
_MASKS = range(0xE000, 0xF000)
"""Private-use characters, which stand for placeholders so that no pattern matches inside one."""
_MATCHING_STEPS_PER_STEP = 2_000


@dataclass(frozen=True)
class _Expression:
    """A regular expression.

    Attributes:
        pattern: Its translation for Python.
        literals: The texts that every match contains, in order.
    """

    pattern: Pattern
    literals: tuple[str, ...]

    def matches(self, text: str, budget: Budget) -> Iterator[re.Match[str]]:
        """Yield the matches that sed replaces. Raises UnknownEdit if that could take too long."""
        if not all(literal in text for literal in self.literals):
            return
        if len(text) > self.pattern.longest:
            raise UnknownEdit
        budget.spend(self.pattern.worst_case(len(text)) // _MATCHING_STEPS_PER_STEP)
        previous_end = -1
        for match in self.pattern.regex.finditer(text):
            # Unlike Python, sed skips an empty match directly after another match.
            if match[0] or match.start() != previous_end:
                yield match
            previous_end = match.end()

    def may_match_unknown(self, text: str) -> bool:
        """Return whether a match may start in the known part of a line and end in the rest."""
        key, equals, _ = "".join(self.literals[:1]).partition("=")
        return not is_known(text) and key + equals in text


@dataclass(frozen=True)
class Substitution:
    """An `s` command at `origin`, for the lines that match its address."""

    address: _Expression | None
    expression: _Expression
    replacement: str
    is_global: bool
    origin: Origin
    budget: Budget

    def __call__(self, line: Line) -> tuple[Line, ...]:
        """Return the lines that replace a line. Raises UnknownEdit."""
        text = line.text.removesuffix("\n")
        masked, placeholders = _masked(text, self.expression.literals)
        if self.address and not any(self.address.matches(masked, self.budget)):
            return self._unmatched(line, self.address)
        matches = list(self.expression.matches(masked, self.budget))
        if not matches:
            return self._unmatched(line, self.expression)

        pieces = []
        position = 0
        for match in matches if self.is_global else matches[:1]:
            pieces += [masked[position : match.start()], self._replacement_of(match)]
            self.budget.write(len(pieces[-1]))
            position = match.end()
        result = "".join([*pieces, masked[position:]]).translate(placeholders)
        lines = File.of_text(result + line.text.removeprefix(text), self.origin).lines
        return lines if line.is_certain else tuple(new.doubted(line.origin) for new in lines)

    def _unmatched(self, line: Line, expression: _Expression) -> tuple[Line, ...]:
        return (line.doubted(self.origin) if expression.may_match_unknown(line.text) else line,)

    def _replacement_of(self, match: re.Match[str]) -> str:
        def expanded(token: re.Match[str]) -> str:
            escaped = token[1] or "0"
            if escaped.isdecimal() and int(escaped) <= match.re.groups:
                group = match[int(escaped)] or ""
                self.budget.write(len(group))
                return group
            if escaped in "nt":
                return "\n" if escaped == "n" else "\t"
            if escaped.isalnum():
                raise UnknownEdit
            return escaped

        return _REPLACEMENT_TOKEN.sub(expanded, self.replacement)


def parse(script: Word, file: File, budget: Budget, *, is_extended: bool) -> list[Substitution]:
    """Return the commands of a sed script for a file.

    Raises:
        UnknownEdit: A command is not a substitution, or its pattern is unknown.
    """
    substitutions = []
    position = 0
    while position < len(script.text):
        budget.spend()
        command = _COMMAND.match(script.text, position)
        if command is None or not _has_known_patterns(command, script, file, budget):
            raise UnknownEdit
        address = command["address"]
        substitution = Substitution(
            address=_expression(address, "/", is_extended) if address else None,
            expression=_expression(command["pattern"], command["delimiter"], is_extended),
            replacement=command["replacement"],
            is_global=bool(command["flags"]),
            origin=script.origin,
            budget=budget,
        )
        substitutions.append(substitution)
        position = command.end()
    return substitutions


def _has_known_patterns(command: re.Match[str], script: Word, file: File, budget: Budget) -> bool:
    """Return whether every `${NAME}` in a command's address and pattern reaches sed as written."""
    head = script.text[command.start() : command.end("pattern")]
    for name in _EXPANSION.findall(head):
        budget.spend(len(file.lines) + len(script.text) // _MATCHING_STEPS_PER_STEP)
        is_quoted = script.literal_text.count(head) == script.text.count(head)
        # Single quotes do not hide a variable from Compose, CloudFormation or an outer shell.
        is_placeholder = f"\\{name}" in script.raw or name in file.text
        if not (name.endswith("}") and is_quoted and is_placeholder):
            return False
    return True


def _masked(text: str, literals: tuple[str, ...]) -> tuple[str, dict[int, str]]:
    """Return text with one character for each placeholder, and the table that restores them.

    A placeholder stays if the `literals` of a pattern spell it out, because sed fills it in.
    """
    placeholders: dict[int, str] = {}

    def mask(placeholder: re.Match[str]) -> str:
        if any(placeholder[0] in literal for literal in literals):
            return placeholder[0]
        if len(placeholders) == len(_MASKS):
            raise UnknownEdit
        code = _MASKS[len(placeholders)]
        placeholders[code] = placeholder[0]
        return chr(code)

    return UNKNOWN_PART.sub(mask, text), placeholders


def _expression(source: str, delimiter: str, is_extended: bool) -> _Expression:
    if len(source) > MAX_PATTERN:
        raise UnknownEdit
    tokens = _PATTERN_TOKEN.findall(source)
    translated = []
    for index, token in enumerate(tokens):
        is_anchor = (index, token) in ((0, "^"), (len(tokens) - 1, "$"))
        if is_anchor:
            translated.append(token)
        elif token == "$" and not is_extended and not tokens[index + 1].startswith("\\"):
            translated.append(re.escape(token))  # It is an anchor only before `\)` or `\|`.
        elif token == f"\\{delimiter}":
            translated.append(re.escape(delimiter))
        else:
            translated.append(_translated(token, is_extended))
    for previous, token in pairwise(translated):
        if previous[0] in _REPETITIONS and token[0] in _REPETITIONS:
            raise UnknownEdit  # Python would take `*?` for a lazy repetition.
    try:
        return _Expression(compile_bounded("".join(translated)), _literals(translated))
    except PatternError:
        raise UnknownEdit from None


def _translated(token: str, is_extended: bool) -> str:
    """Return a token of sed's syntax in Python's."""
    if token in (".", "*", *_CLASS_ESCAPES):
        return token
    if len(token) > 1 and token.startswith("["):
        return _translated_set(token)
    is_escaped = len(token) > 1 and token.startswith("\\")
    character = token[1] if is_escaped else token[0]
    if character in _EXTENDED_OPERATORS and is_escaped != is_extended:
        if character == "|":
            raise UnknownEdit  # sed takes the longest alternative, and Python the first.
        return token.replace("\\", "")
    is_other_escape = is_escaped and (character.isalnum() or character in "<>`'")
    is_misplaced = not is_escaped and character in "^$["
    if is_other_escape or is_misplaced or len(token) > len("\\."):
        raise UnknownEdit
    return re.escape(character)


def _translated_set(token: str) -> str:
    opening = "[^" if token.startswith("[^") else "["
    members = []
    for member in _SET_MEMBER.findall(token[len(opening) : -1]):
        if len(member) > 1 and member not in _SET_MEMBERS:
            raise UnknownEdit
        members.append(_SET_MEMBERS.get(member) or re.escape(member))
    return f"{opening}{''.join(members)}]"


def _literals(tokens: list[str]) -> tuple[str, ...]:
    """Return the runs of plain characters outside groups that no repetition makes optional."""
    runs = [""]
    depth = 0
    for token, following in zip(tokens, [*tokens[1:], " "], strict=True):
        depth += (token == "(") - (token == ")")
        is_literal = token == re.escape(token[-1])
        if is_literal and depth == 0 and following[0] not in _REPETITIONS:
            runs[-1] += token[-1]
        else:
            runs.append("")
    return tuple(filter(None, runs))
