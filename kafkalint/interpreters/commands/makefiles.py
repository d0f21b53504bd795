"""The recipes of Make and just, with their variables expanded."""

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from functools import cached_property
from posixpath import basename
from typing import NamedTuple

from kafkalint.core import shell_words
from kafkalint.core.regex import regex
from kafkalint.interpreters.commands.calls import CUT, Argument
from kafkalint.interpreters.commands.variables import optional, overridable
from kafkalint.syntax import shell
from kafkalint.syntax.placeholders import placeholder_for
from kafkalint.syntax.text import Text

_ASSIGNMENT = regex(
    r"(?s)(?:(?P<target>[^\s:=#][^:=]*): *)?\s*(?:(?:export|override) +)*"
    r"(?P<name>[\w.-]+)\s*(?P<operator>[:?+!]*)=\s*(?P<value>.*)"
)
_CONDITION = regex(r"(?s) *(?P<else>else\b *)?(?:(?P<if>ifn?(?:eq|def))\b(?P<test>.*))?\s*")
_COMPARED_WORD = regex(r"""[ ("']*\$\S+?[,"' ]+([\w-]+)[)"' ]*""")
_REFERENCE = regex(r"\$\$|\$[({]([\w.-]+)[)}]|\{\{ *(\w+) *\}\}|\$[@*<^]")
_FUNCTION = regex(r"\$\([a-z-]+ (?:[^()]|\((?:[^()]|\([^()]*+\))*+\))*+\)")
_INCLUDE = regex(r"[-s]?include ")
_MAX_DEPTH = 10


class Recipe(NamedTuple):
    """Lines for a shell, and the names of their target and conditions."""

    lines: list[Text]
    names: tuple[str, ...]


class Makefile:
    """A Makefile or a justfile.

    Args:
        lines: Its logical lines.
        arguments: The values that commands give its variables, as in `make NAME=value`.
        path: Its path.
    """

    def __init__(
        self, lines: Iterable[Text], arguments: Mapping[str, Sequence[Argument]], path: str
    ) -> None:
        self._arguments = arguments
        self._is_just = "just" in basename(path).lower()
        self._values: dict[str, list[Argument]] = {}
        self._recipes = [Recipe([], ())]
        self._assigned: set[str] = set()  # since the last `include`
        self._conditions: list[str] = []
        self._remaining = 10 * shell.MAX_CHARACTERS  # Each variable can double a text.
        for line in lines:
            self._remaining += 10 * len(line.content)
            self._read(line)
        for name in arguments.keys() & self._values.keys():
            words = (*self._values[name], *arguments[name])
            self._values[name] = [optional(name, word) for word in words]

    @cached_property
    def variables(self) -> dict[str, list[Argument]]:
        """The words of each variable, for a shell."""

        def expanded(word: Argument) -> Argument:
            guesses = tuple(_unquoted(self._expanded(guess)) for guess in word.guesses)
            text = word.text if word.is_optional else _unquoted(self._expanded(word.text))
            return word._replace(text=text, guesses=guesses)

        return {name: list(map(expanded, words)) for name, words in self._values.items()}

    def recipes(self) -> Iterator[Recipe]:
        """Yield the recipes, and each assignment as the shell would write it."""
        for lines, names in self._recipes:
            expanded = (line._replace(content=self._expanded(line.content)) for line in lines)
            yield Recipe(list(expanded), names)

    def _read(self, line: Text) -> None:
        content = line.content.rstrip()
        names = tuple(filter(None, reversed(self._conditions)))
        is_in_recipe = content[:1].isspace() and bool(self._recipes[-1].names)
        if self._follows_condition(content):
            return
        if not is_in_recipe and (assignment := _ASSIGNMENT.match(content)):
            self._assign(assignment, line, names)
        elif _INCLUDE.match(content):
            while self._assigned:
                name = self._assigned.pop()
                self._values[name] = overridable(name, self._values[name])
        elif content[:1].isspace():
            self._recipes[-1].lines.append(line._replace(content=content.lstrip("\t @+-")))
        elif content:
            target, _, rest = content.partition(":")
            self._recipes.append(Recipe([], (target.partition("=")[0], *names)))
            if command := rest.partition(";")[2]:
                self._recipes[-1].lines.append(line._replace(content=command))

    def _follows_condition(self, content: str) -> bool:
        """Enter or leave a condition; return False if the line is none."""
        condition = _CONDITION.fullmatch(content) if content else None
        is_end = content.strip() == "endif"
        if is_end or (condition and condition["else"]):
            del self._conditions[-1:]
        if condition:
            compared = condition["if"] == "ifeq" and _COMPARED_WORD.fullmatch(condition["test"])
            self._conditions.append(compared[1] if compared else "")
        return is_end or condition is not None

    def _assign(self, match: re.Match[str], line: Text, names: tuple[str, ...]) -> None:
        name, operator = match["name"], match["operator"]
        text = match["value"].replace("\\\n", " ").partition("#")[0].strip()
        if self._is_just:  # Its values are expressions, and the parameters of recipes hide them.
            operator = "?"
        elif ":" in operator:
            text = _REFERENCE.sub(self._current_value, text)
        word = Argument("$(shell )" if "!" in operator else text, line.origin(1, 1, 1, 1))
        self._assigned.add(name)
        if match["target"]:
            names = (match["target"], *names)
        is_certain = not (match["target"] or self._conditions)
        # Without a value of its own, a variable has that of the environment.
        earlier = self._values.get(name, [Argument(placeholder_for(name), word.origin)])
        if operator == "+":
            self._values[name] = [*earlier, word if is_certain else optional(name, word, names)]
        elif operator == "?":
            self._values.setdefault(name, [*earlier, optional(name, word, names)])
        elif is_certain:
            self._values[name] = [word]
        else:
            others = (
                other if other.text == placeholder_for(name) else optional(name, other)
                for other in earlier
            )
            self._values[name] = [*others, optional(name, word, names)]
        assignment = line._replace(content=f"{name}={shell_words.quote(_unquoted(text))}")
        self._recipes.append(Recipe([assignment], names))
        self._recipes.append(Recipe([], ()))

    def _current_value(self, reference: re.Match[str]) -> str:
        """Return the text of a variable for `:=`, unless an argument of `make` replaces it."""
        words = self._values.get(reference[1], [])
        if len(words) != 1 or reference[1] in self._arguments:
            return reference[0]
        return words[0].text if len(words[0].text) < 1_000 else reference[0]

    def _expanded(self, text: str, outer: tuple[str, ...] = ()) -> str:
        """Return a text with the variables that are certain. The others are for the shell."""

        def value(reference: re.Match[str]) -> str:
            name = reference[1] or reference[2]
            if name is None:
                return "$" if reference[0] == "$$" else placeholder_for("target")
            words = self._values.get(name)
            if words is None or name in outer or any(word.is_optional for word in words):
                return placeholder_for(name.replace("-", "_").replace(".", "_"))
            joined = " ".join(word.text for word in words)
            self._remaining -= len(joined) + 10
            if len(outer) == _MAX_DEPTH or self._remaining < 0:
                return CUT
            return self._expanded(joined, (*outer, name))

        return _REFERENCE.sub(value, _FUNCTION.sub(_function_result, text))


def _function_result(call: re.Match[str]) -> str:
    """Return a placeholder for one of Make's functions, but keep the shell's `$$(…)`."""
    if call.string.endswith("$", 0, call.start()):
        return call[0]
    return "$$(make)" if call[0].startswith("$(shell") else "$${make}"


def _unquoted(text: str) -> str:
    return text.replace('"', "").replace("'", "")
