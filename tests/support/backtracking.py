"""Count the steps of a regular expression, which `re` does not report.

The pattern is parsed by `re` and run by a backtracking matcher that tries the same alternatives in
the same order. A step is one element of the pattern, or one character that a repetition passes.
"""

import re
from collections.abc import Callable, Iterator
from functools import cache
from importlib import import_module
from typing import Any

# The standard library has no public parser of patterns.
_parser = import_module("re._parser")
_compiler = import_module("re._compiler")

_CHARACTERS = ("LITERAL", "NOT_LITERAL", "ANY", "IN")

type Spend = Callable[[int], None]
type Program = tuple[str, Any, Program] | None
"""The kind and the argument of the next element, and the elements after it."""
type Groups = dict[int, tuple[int, int]]
type State = tuple[Program, int, Groups]


class Matcher:
    """Matches one pattern in one text, and reports its steps to `spend`."""

    def __init__(self, pattern: re.Pattern[Any], text: Any, spend: Spend) -> None:
        self._program = _program_of(pattern.pattern, pattern.flags)
        self._text = text
        self._spend = spend

    def match(self, start: int = 0, *, whole: bool = False) -> int | None:
        """Return the end of the match at `start`, if there is one."""
        for end, _ in self._ends(self._program, start, {}):
            if not whole or end == len(self._text):
                return end
        return None

    def spans(self, start: int = 0) -> Iterator[tuple[int, int]]:
        """Yield the spans of successive matches."""
        while start <= len(self._text):
            end = self.match(start)
            if end is not None:
                yield start, end
            start = max(start + 1, end or 0)

    def _ends(self, program: Program, start: int, groups: Groups) -> Iterator[tuple[int, Groups]]:
        untried: list[State] = [(program, start, groups)]
        while untried:
            program, at, groups = untried.pop()
            if program is None:
                yield at, groups
            else:
                self._spend(1)
                untried += reversed(self._next_states(*program, at, groups))

    def _next_states(
        self, kind: str, argument: Any, rest: Program, at: int, groups: Groups
    ) -> list[State]:
        """Return the ways to continue after one element, the preferred one first."""
        match kind:
            case "simple":
                found = argument.match(self._text, at)
                return [(rest, found.end(), groups)] if found else []
            case "run":
                run, least, is_possessive = argument
                end = run.match(self._text, at).end()
                self._spend(end - at)
                ends = range(end, at + least - 1, -1)
                return [(rest, each, groups) for each in (ends[:1] if is_possessive else ends)]
            case "branch":
                return [(_joined(branch, rest), at, groups) for branch in argument]
            case "repeat":
                body, least, most, is_greedy, previous = argument
                again = ("repeat", (body, least - 1, most - 1, is_greedy, at), rest)
                more: list[State] = [(_joined(body, again), at, groups)]
                stop: list[State] = [(rest, at, groups)]
                if least > 0:
                    return more
                if most == 0 or at == previous:
                    return stop
                return more + stop if is_greedy else stop + more
            case "open":
                return [(rest, at, {**groups, argument: (at, at)})]
            case "close":
                return [(rest, at, {**groups, argument: (groups[argument][0], at)})]
            case "reference":
                if argument not in groups:
                    return []
                captured = self._text[slice(*groups[argument])]
                is_repeated = self._text.startswith(captured, at)
                return [(rest, at + len(captured), groups)] if is_repeated else []
            case "atomic":
                first = next(self._ends(argument, at, groups), None)
                return [(rest, *first)] if first else []
            case _:
                body, behind, is_positive = argument
                first = next(self._ends(body, at - behind, groups), None) if at >= behind else None
                captures = first[1] if first else groups
                return [(rest, at, captures)] if bool(first) == is_positive else []


def _joined(first: Program, rest: Program) -> Program:
    return rest if first is None else (first[0], first[1], _joined(first[2], rest))


@cache
def _program_of(pattern: Any, flags: int) -> Program:
    parsed = _parser.parse(pattern, flags)
    return _translated(parsed, parsed.state.flags)


def _translated(elements: Any, flags: int) -> Program:
    program: Program = None
    for operator, argument in reversed(elements):
        program = _joined(_element(operator, argument, flags), program)
    return program


def _element(operator: Any, argument: Any, flags: int) -> Program:
    match operator.name:
        case name if name in (*_CHARACTERS, "AT", "FAILURE"):
            return "simple", _compiled(operator, argument, flags), None
        case "BRANCH":
            return "branch", [_translated(branch, flags) for branch in argument[1]], None
        case "SUBPATTERN":
            group, added, removed, elements = argument
            body = _translated(elements, (flags | added) & ~removed)
            return ("open", group, _joined(body, ("close", group, None))) if group else body
        case "MAX_REPEAT" | "MIN_REPEAT" | "POSSESSIVE_REPEAT":
            return _repetition(operator, *argument, flags=flags)
        case "GROUPREF":
            return "reference", argument, None
        case "ATOMIC_GROUP":
            return "atomic", _translated(argument, flags), None
        case "ASSERT" | "ASSERT_NOT":
            direction, elements = argument
            behind = elements.getwidth()[0] if direction < 0 else 0
            return "look", (_translated(elements, flags), behind, operator.name == "ASSERT"), None
    raise NotImplementedError(operator)


def _repetition(operator: Any, least: int, most: int, elements: Any, *, flags: int) -> Program:
    is_greedy = operator.name != "MIN_REPEAT"
    is_possessive = operator.name == "POSSESSIVE_REPEAT"
    if is_greedy and len(elements) == 1 and elements[0][0].name in _CHARACTERS:
        return "run", (_compiled(operator, (0, most, elements), flags), least, is_possessive), None
    repeat = ("repeat", (_translated(elements, flags), least, most, is_greedy, None), None)
    return ("atomic", repeat, None) if is_possessive else repeat


def _compiled(operator: Any, argument: Any, flags: int) -> Any:
    state = _parser.State()
    state.flags = flags
    return _compiler.compile(_parser.SubPattern(state, [(operator, argument)]))
