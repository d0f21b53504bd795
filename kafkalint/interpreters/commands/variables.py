"""The variables of a script in which any branch may run."""

from bisect import bisect_right
from collections.abc import Iterator, Mapping, Sequence
from itertools import count
from typing import NamedTuple

from kafkalint.core.limits import BudgetExceeded
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Value
from kafkalint.interpreters.commands.calls import CUT, Argument
from kafkalint.interpreters.words import Variables, Word, expand_fields, expand_word
from kafkalint.syntax import shell
from kafkalint.syntax.placeholders import placeholder_for

ALL = "@"
"""The name of the positional parameters."""

_REFERENCE = regex(r"\$\{?([A-Za-z_]\w*|[\d@*])")
_FOREIGN_REFERENCE = regex(
    r"\$\{\{ *env\.(\w+) *\}\}|\{\{ *\.([A-Z_][A-Z\d_]*) *\}\}|\$\(([A-Z_][A-Z\d_]*)\)"
)
"""A variable as GitHub, Task, and Azure Pipelines or Kubernetes write it."""
_EXPRESSION = regex(r"\$\{\{[^{}]{0,300}\}\}|<< *(?:parameters|pipeline)\.[\w.-]+ *>>")
"""Any other value of GitHub or CircleCI."""
_NOT_NAME = regex(r"\W+")
_WHOLE = regex(r'"?\$(?:(\w+|[@*])|\{(\w+|[@*])(\[[@*]\])?(?::?\+"?\$\{\2\[@\]\}"?|:-)?\})"?')
"""A word that is one variable or array, also in the forms that allow for an unset one."""
_PLAIN = regex(r"[^<\\$`'\"{]+")
_POSITIONS = frozenset("123456789")
_MAX_DEFINITIONS = 200
_MAX_GUESSES = 16
_MAX_LISTED = 30_000
"""Our limit on the variables of all calls together, whose number is quadratic."""

type _Key = tuple[int, int]
"""A run of a function or of a loop's body, and an offset in the script."""


def references(text: str) -> list[str]:
    """Return the names of the variables in a text."""
    return _REFERENCE.findall(_as_shell(text)) if "$" in text or "{{" in text else []


def overridable(name: str, words: Sequence[Argument]) -> list[Argument]:
    """Return the words of a variable that something else may replace."""
    return [
        _unset(name),
        *(
            optional(name, word)
            for word in words
            if word.text != _unset(name).text or word.is_optional
        ),
    ]


def optional(name: str, word: Argument, names: tuple[str, ...] = ()) -> Argument:
    """Return a word that a variable has only in some runs."""
    guesses = word.guesses if word.is_optional else (word.text, *word.guesses)
    return Argument(placeholder_for(name), word.origin, guesses, True, (*word.names, *names))


class Place(NamedTuple):
    """Where a command runs. Each tuple starts with the outermost, except `names`.

    Attributes:
        branches: Each conditional statement, with the offset of the branch.
        frames: The runs of the functions.
    """

    subshells: tuple[_Key, ...] = ()
    branches: tuple[tuple[_Key, int], ...] = ()
    frames: tuple[int, ...] = ()
    functions: tuple[str, ...] = ()
    names: tuple[str, ...] = ()
    depth: int = 0

    def inside(self, command: shell.Command, run: int, entered: shell.Command | None) -> Place:
        """Return the place of a command, whose first branches and subshells are `entered`."""
        branches = command.branches[len(entered.branches) :] if entered else command.branches
        subshells = command.subshells[len(entered.subshells) :] if entered else command.subshells
        place = self._replace(
            subshells=(*self.subshells, *((run, start) for start in subshells)),
            branches=(*self.branches, *(((run, item.statement), item.start) for item in branches)),
            names=(*(item.label for item in reversed(branches) if item.label), *self.names),
        )
        is_uncertain = command.is_guarded or command.is_unparsed
        return place.in_branch(command.start, run) if is_uncertain else place

    def in_branch(self, start: int, run: int = 0) -> Place:
        """Return a place within it that may not be reached."""
        key = (run or sum(self.frames), -1 - start)
        return self._replace(branches=(*self.branches, (key, start)))

    def may_follow(self, earlier: Place) -> bool:
        """Return whether an assignment at an earlier place may have an effect here."""
        if not _starts_with(self.subshells, earlier.subshells):
            return False
        pairs = zip(self.branches, earlier.branches, strict=False)
        excludes = any(own[0] == other[0] and own != other for own, other in pairs)
        return not excludes and _starts_with(self.frames, earlier.frames)


class _Definition(NamedTuple):
    step: int
    words: Sequence[Argument]
    place: Place
    appends: bool


class Store:
    """Every assignment of a run, so that the values at any earlier step can be looked up.

    Attributes:
        step: The number of assignments so far.
    """

    def __init__(
        self, given: Mapping[str, Sequence[Argument]], environment: Mapping[str, Value[str]]
    ) -> None:
        self.step = 0
        self._given = given
        self._environment = environment
        self._definitions: dict[str, list[_Definition]] = {}
        self._local_names: set[tuple[str, int]] = set()
        self._doubted_until = -1
        self._runs = count(1)
        self._listed = 0

    def new_run(self) -> int:
        """Return a number for a run of a function, a subshell or the body of a loop."""
        return next(self._runs)

    def in_subshell(self, place: Place) -> Place:
        """Return a place whose assignments do not outlast it."""
        return place._replace(subshells=(*place.subshells, (self.new_run(), 0)))

    def in_function(self, place: Place, name: str) -> Place:
        """Return the place of a function's body."""
        return place._replace(
            frames=(*place.frames, self.new_run()),
            functions=(*place.functions, name),
            names=(name, *place.names),
            depth=place.depth + 1,
        )

    def define(
        self,
        name: str,
        words: Sequence[Argument],
        place: Place,
        *,
        appends: bool = False,
        is_local: bool = False,
    ) -> None:
        """Set a variable to some words, or add them to it."""
        if is_local and place.frames:
            self._local_names.add((name, place.frames[-1]))
        frames = place.frames
        while frames and (name, frames[-1]) not in self._local_names:
            frames = frames[:-1]
        self.step += 1
        definition = _Definition(self.step, words, place._replace(frames=frames), appends)
        self._definitions.setdefault(name, []).append(definition)

    def doubt_all(self) -> None:
        """Record that code which is not read may have replaced the variables."""
        self._doubted_until = self.step

    def shift(self, amount: str, place: Place) -> None:
        """Drop the first positional parameters."""
        words = self.words(ALL, place)
        number = int(amount) if amount.isdecimal() and len(amount) < 3 else 0
        if not number or not _are_positioned(words[:number]):
            self.define(ALL, [_unset(ALL), *words[1:]], place, is_local=True)
        else:
            self.define(ALL, words[number:], place, is_local=True)

    def with_prefix(self, prefix: str, place: Place, step: int) -> dict[str, list[Argument]]:
        """Return the values, at an earlier step, of the variables whose names have a prefix."""
        names = (name for name in (*self._given, *self._definitions) if name.startswith(prefix))
        if self._listed > _MAX_LISTED:
            return {prefix + CUT: [Argument(CUT, Origin(""))]}
        values = {name: self.words(name, place, step) for name in names}
        self._listed += len(values) + len(self._definitions) // 100
        return {name: words for name, words in values.items() if words != [_unset(name)]}

    def words(self, name: str, place: Place, step: int | None = None) -> list[Argument]:
        """Return the words of a variable. Those of its other possible values are optional."""
        if name in _POSITIONS:
            return self._positional(int(name), place)
        found: list[Argument] = []
        replaced_in: list[_Key] = []
        for number, definition in enumerate(self._earlier(name, step)):
            if number == _MAX_DEFINITIONS:
                return [Argument(CUT, Origin("")), *found]
            if not place.may_follow(definition.place):
                continue
            is_certain = _starts_with(place.branches, definition.place.branches)
            words = definition.words
            if replaced_in or not is_certain:
                names = () if is_certain else definition.place.names
                words = [optional(name, word, names) for word in words]
            found[:0] = words
            if definition.appends:
                continue
            if is_certain:
                return found
            replaced_in.append(definition.place.branches[-1][0])
        # A statement that sets it in several branches is taken to set it in all that go on.
        if len(set(replaced_in)) < len(replaced_in):
            return found
        given = self._initial(name)
        if replaced_in and given != [_unset(name)]:
            given = [optional(name, word) for word in given]
        return [*given, *found]

    def _earlier(self, name: str, step: int | None) -> Iterator[_Definition]:
        definitions = self._definitions.get(name, [])
        end = bisect_right(definitions, self.step if step is None else step, key=lambda d: d.step)
        return (definitions[index] for index in reversed(range(end)))

    def _initial(self, name: str) -> list[Argument]:
        value = self._environment.get(name)
        if value is not None and value.is_known and not value.sensitive:
            return [Argument(value.data, Origin(""))]
        return list(self._given.get(name, [_unset(name)]))

    def _positional(self, number: int, place: Place) -> list[Argument]:
        words = self.words(ALL, place)[:number]
        if not _are_positioned(words):
            is_cut = any(word.text == CUT for word in words)
            return [Argument(CUT, Origin("")) if is_cut else _unset(str(number))]
        return words[number - 1 :]

    def fields(self, raw: str, origin: Origin, place: Place) -> list[Argument]:
        """Return the arguments that a word becomes. Raises BudgetExceeded."""
        if _PLAIN.fullmatch(raw):
            return [Argument(raw, origin)]
        raw = _as_shell(raw)
        if (words := self._spliced(raw, place)) is not None:
            return words
        texts, *guesses = (expand_fields(raw, origin, item) for item in self._readings(raw, place))
        is_doubted = self._is_doubted(raw)
        if any(len(guess) > len(texts) for guess in guesses):  # such as ${OPTIONS:--a -b}
            added = (Argument(word.text, origin) for guess in guesses for word in guess)
            return [*map(_argument, texts), *(optional("options", word) for word in added)]
        aligned = [guess for guess in guesses if len(guess) == len(texts)]
        return [
            _argument(*words, is_doubted=is_doubted) for words in zip(texts, *aligned, strict=True)
        ]

    def _spliced(self, raw: str, place: Place) -> list[Argument] | None:
        """Return the words of an array, or of a variable to which branches add options."""
        whole = _WHOLE.fullmatch(raw)
        if whole is None:
            return None
        name = (whole[1] or whole[2]).replace("*", ALL)
        words = self.words(name, place)
        is_list = whole[3] or name == ALL
        if raw.startswith('"'):
            return words if is_list else None
        if is_list or any(map(_is_optional_part, words)):
            return [field for word in words for field in _split(word)]
        return None

    def scalar(
        self, name: str, raw: str, origin: Origin, place: Place, *, appends: bool
    ) -> tuple[list[Argument], bool]:
        """Return the value of an assignment, and whether it only adds words to the variable."""
        raw = _as_shell(raw)
        for own in (f'"${name} ', f'"${{{name}}} '):
            if raw.startswith(own):
                raw, appends = f'" {raw.removeprefix(own)}', True
        if appends and raw[1:2] != " ":
            raw, appends = f"${{{name}}}{raw}", False
        try:
            words = [expand_word(raw, origin, item) for item in self._readings(raw, place)]
        except BudgetExceeded:
            return [Argument(CUT, origin)], False
        if appends:
            words = [Word(word.text.lstrip(), word.origin) for word in words]
        return [_argument(*words)], appends

    def _is_doubted(self, raw: str) -> bool:
        """Return whether a file that was sourced later may have replaced a variable of a word."""
        if self._doubted_until < 0:
            return False
        latest = (self._definitions.get(name) for name in references(raw))
        return any(not found or found[-1].step <= self._doubted_until for found in latest)

    def _readings(self, raw: str, place: Place) -> Iterator[Variables]:
        """Yield the variables of a word as far as they are certain, and then with each guess."""
        names = {name.replace("*", ALL): name for name in _REFERENCE.findall(raw)}
        values = {
            written: _joined(name, self.words(name, place)) for name, written in names.items()
        }
        known = {name: word for name, word in values.items() if word != _unset(name)}
        yield Variables({n: Word(w.text, w.origin) for n, w in known.items()}, is_complete=False)
        has_default = ":-" in raw or ":=" in raw
        for index in range(max([has_default, *(len(word.guesses) for word in known.values())])):
            yield Variables({n: Word(word.guess(index), word.origin) for n, word in known.items()})


def _as_shell(text: str) -> str:
    text = _FOREIGN_REFERENCE.sub(lambda match: placeholder_for(match[match.lastindex or 0]), text)
    return _EXPRESSION.sub(lambda match: placeholder_for(_NOT_NAME.sub("_", match[0])), text)


def _starts_with(path: Sequence[object], start: Sequence[object]) -> bool:
    return path[: len(start)] == start


def _unset(name: str) -> Argument:
    return Argument(placeholder_for(name), Origin(""))


def _are_positioned(words: Sequence[Argument]) -> bool:
    """Return whether each of the first positional parameters is exactly one word."""
    return not any(word.is_optional or word.text in ("${@}", CUT) for word in words)


def _is_optional_part(word: Argument) -> bool:
    """Return whether a branch adds options or several words, rather than another name."""
    return word.is_optional and (word.pattern.startswith("-") or " " in word.pattern)


def _argument(word: Word, *guesses: Word, is_doubted: bool = False) -> Argument:
    texts = dict.fromkeys(guess.text for guess in guesses if guess.text != word.text)
    return Argument(word.text, word.origin, tuple(texts)[:_MAX_GUESSES], is_doubted=is_doubted)


def _joined(name: str, words: Sequence[Argument]) -> Argument:
    """Return the words of a variable as one."""
    if len(words) == 1 and not words[0].is_optional:
        return words[0]
    origin = words[-1].origin if words else Origin("")
    if not any(word.is_optional for word in words):
        return Argument(" ".join(word.text for word in words), origin)
    guesses = dict.fromkeys(guess for word in reversed(words) for guess in word.guesses)
    return Argument(placeholder_for(name), origin, tuple(guesses)[:_MAX_GUESSES])


def _split(word: Argument) -> Iterator[Argument]:
    """Yield the fields of a variable outside quotes."""
    variables = Variables(
        {"x": Word(word.guess(0) if word.is_optional else word.text, word.origin)}
    )
    for field in expand_fields("$x", word.origin, variables):
        if word.is_optional:
            yield word._replace(guesses=(field.text,))
        else:
            yield Argument(field.text, word.origin)
