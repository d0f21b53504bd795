"""A call of a program, as far as the files show its words."""

from collections.abc import Callable, Container, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property, lru_cache
from typing import NamedTuple

from kafkalint.core.regex import regex
from kafkalint.core.values import Origin
from kafkalint.interpreters.commands import is_test_or_documentation
from kafkalint.syntax import shell
from kafkalint.syntax.placeholders import placeholder
from kafkalint.workspace.environment_files import environment_of_file

PRINTERS = frozenset("echo printf log logger info warn error die fail grep : man which".split())
"""Programs and conventional functions whose arguments are text rather than a command."""
MESSAGE = regex(
    rf"(?i){'|'.join(sorted(PRINTERS))}|rem|::.*|raise|throw|puts|write-\w+|print(?:ln)?|(?:log|print|echo)[_.]\w+"
    r"|(?:[\w.:]+[_.:])?(?:info|warn(?:ing)?|err(?:or)?|debug|fatal|usage|msg|log)"
)
"""The names of these in any language, and of the functions that libraries conventionally have."""
CUT = "${_CUT_}"
"""The placeholder for what exceeds a limit."""
type OptionTest = Callable[[str], object]
"""Returns whether an option takes the next word as its value."""

_UNRESOLVED = regex(
    r"(?:\$?\{\{[^{}]{0,200}\}\}|\$\{[^{}]{0,200}\}|\$\([^()]{0,200}\)|\$[\w@]+(?::\w+)?)+"
)
_TRIAL = regex(r"(?i)(?<![a-z])(?:lint|validate|kind|minikube|k3d|p?review)(?![a-z])")
_DEPLOYS = regex(r"(?i)(?<![a-z])(?:deploy|apply|install|upgrade|promote|release)")
_CLAUSE_END = regex(r"(?i)[,&+]|(?<![a-z])(?:and|then|from|with|after)(?![a-z])")
_INNER_TRIAL = regex(r"(?i)(?<=\w[ _-])(?:tests?|local|lint|validate)(?=[ _-](?!env|cluster)\w)")
"""A word that is no environment there, as in "build-test-deploy" or "Install the local chart"."""


def is_resolved(text: str) -> bool:
    """Return whether a word has no variable, substitution or template expression."""
    return "$" not in text and "`" not in text and placeholder(text) is None


def as_pattern(text: str) -> str:
    """Replace each variable, substitution and template expression with *."""
    return _UNRESOLVED.sub("*", text)


def environment_of_names(names: Iterable[str], *, counts_trials: bool = True) -> str:
    """Return the environment that the names of jobs or branches show, or "". Production wins.

    The first name comes first. With `counts_trials`, a test or a trial counts as development.
    """
    environments = [_environment_of_name(name, counts_trials) for name in names]
    return "production" if "production" in environments else next(filter(None, environments), "")


@lru_cache(maxsize=1024)
def _environment_of_name(name: str, counts_trials: bool) -> str:
    """Return the environment of all that a name deploys: "Deploy, then test" is for none."""
    if environment_of_file(name.replace("/", " ")) == "production":
        return "production"
    deploying = [
        _INNER_TRIAL.sub(" ", part) for part in _CLAUSE_END.split(name) if _DEPLOYS.search(part)
    ]
    environments = []
    for part in deploying or name.split("|"):
        environment = environment_of_file(part.replace("/", " "))
        if is_test_or_documentation(part) or _TRIAL.search(part):
            environment = (environment or "development") if counts_trials else ""
        environments.append(environment)
    return environments[0] if all(environments) else ""


def names_other_environment(text: str) -> bool:
    """Return whether a word of a text names a test or an environment, and none production."""
    environment = environment_of_file(text.replace("/", " "))
    return environment != "production" and bool(environment or _TRIAL.search(text))


class Argument(NamedTuple):
    """A word of a command, or the value of a variable.

    Attributes:
        text: What is certain about it, with a placeholder for each other part.
        guesses: The texts that it has with the defaults of its variables, or in some branches.
        is_optional: Whether a command has it only in some runs. It is then one of its `guesses`.
        names: For an optional word, those of the branches that add it.
        is_doubted: Whether a file that the script sources may have replaced its variable.
    """

    text: str
    origin: Origin
    guesses: tuple[str, ...] = ()
    is_optional: bool = False
    names: tuple[str, ...] = ()
    is_doubted: bool = False

    @property
    def environment(self) -> str:
        """The environment that its `names` show, or ""."""
        return environment_of_names(self.names)

    @property
    def pattern(self) -> str:
        """Its text if the command has it, with * for each unknown part."""
        return as_pattern(self.guesses[0] if self.is_optional else self.text)

    @property
    def likely(self) -> str:
        """Its `pattern`, or its first guess if nothing else is known about it."""
        is_unknown = self.pattern == "*" and self.guesses
        return as_pattern(self.guesses[0]) if is_unknown else self.pattern

    @property
    def is_literal(self) -> bool:
        """Whether it is the same in every run."""
        return "*" not in self.text and is_resolved(self.text) and not self.is_doubted

    def guess(self, index: int) -> str:
        """Return one of its guesses, or else its first one, or else its text."""
        return (self.guesses[index:] or self.guesses or (self.text,))[0]

    def as_optional_words(self) -> list[Argument]:
        """Return the words in it, for a program that splits it itself."""
        texts = (self.guess(0) if self.is_optional else self.text).split()
        return [self._replace(text="${words}", guesses=(text,), is_optional=True) for text in texts]

    def after(self, length: int) -> Argument:
        """Return the rest of it, such as the value in `--option=value`."""
        guesses = tuple(guess[length:] for guess in self.guesses)
        return self._replace(
            text=self.text if self.is_optional else self.text[length:], guesses=guesses
        )


class Parsed(NamedTuple):
    """The words of a call by their role. An option without a value has itself as the value.

    Attributes:
        open_words: Those that may hold further options, or may be empty.
    """

    options: list[tuple[str, Argument]]
    operands: list[Argument]
    open_words: list[Argument]

    def values(self, *options: str) -> list[Argument]:
        """Return the values of some options, in order."""
        return [value for name, value in self.options if name in options]

    def has(self, *options: str) -> bool:
        """Return whether it has one of some options in every run."""
        return any(not word.is_optional for word in self.values(*options))


@dataclass(frozen=True)
class Call:
    """A call of a program, or an assignment of variables.

    Attributes:
        program: Its file name without ".sh"; "" for an assignment.
        words: The words after the program.
        prefix: The assignments and the words of wrappers, such as `sudo`, before the program.
        origin: The location of the program.
        start: The offset of the program in its script.
        command: Its source.
        outputs: The files to which its output is redirected.
        directories: Patterns for its working directory. An index resolves them to report paths;
            before that they are relative to where the script starts.
        names: Those of its branches, functions, step, job and target, the innermost first.
        variables: Returns the possible values of the variables whose names have a prefix.
        is_conditional: Whether the script may run without it.
        is_exact: False if its words are taken from a program in another language.
        branches: For a conditional `kafka-storage`, the text of the conditionals around it.
    """

    program: str
    words: tuple[Argument, ...]
    prefix: tuple[Argument, ...]
    origin: Origin
    start: int = 0
    command: shell.Command = field(default=shell.Command(), compare=False)
    outputs: tuple[str, ...] = ()
    directories: tuple[str, ...] = ()
    names: tuple[str, ...] = ()
    variables: Callable[[str], Mapping[str, Sequence[Argument]]] = field(
        default=lambda prefix: {}, compare=False
    )
    is_conditional: bool = False
    is_exact: bool = True
    branches: str = ""

    @cached_property
    def arguments(self) -> tuple[str, ...]:
        """What is certain about the words after the program."""
        return tuple(word.text for word in self.words)

    @property
    def environment(self) -> str:
        """The environment that its `names` show, or ""."""
        return environment_of_names(self.names)

    @property
    def is_proof(self) -> bool:
        """Whether its literals can be evaluated: no condition or name puts its purpose in doubt."""
        is_certain = not self.is_conditional and not names_other_environment(" ".join(self.names))
        return self.is_exact and (is_certain or self.environment == "production")

    @property
    def is_cut(self) -> bool:
        """Whether a limit has left a part of it unexpanded."""
        return any(CUT in word.text for word in (*self.prefix, *self.words))

    def guessed(self) -> list[Call]:
        """Return it as it runs with each of the guesses for its words."""
        count = max((len(word.guesses) for word in self.words), default=0)
        calls = []
        for index in range(count):
            words = (Argument(word.guess(index), word.origin) for word in self.words)
            calls.append(replace(self, words=tuple(words)))
        return calls

    def values(self, option: str) -> list[str]:
        """Return the value of each `--option value` and `--option=value`."""
        values: list[str] = []
        for index, argument in enumerate(self.arguments):
            if argument == option:
                values += self.arguments[index + 1 : index + 2]
            elif argument.startswith(f"{option}="):
                values.append(argument.removeprefix(f"{option}="))
        return values

    def value(self, *options: str) -> str:
        """Return the value of the first of these options that is present, or ""."""
        for option in options:
            if values := self.values(option):
                return values[-1]
        return ""

    def operands(self, takes_value: OptionTest) -> list[Argument]:
        """Return the words that are neither an option nor its value."""
        return self.parsed(takes_value, len(self.words)).operands

    def subcommand(self, names: Container[str], takes_value: OptionTest) -> tuple[str, Call] | None:
        """Return one of some subcommands, or "*" for a variable, and the call without it.

        Behind a wrapper a variable does not count, because `cp terraform $X` looks the same.
        """
        operands = self.operands(takes_value)
        found = [word for word in operands[:3] if word.pattern in names]
        if not found and all("=" in word.text for word in self.prefix):
            found = [word for word in operands[:1] if word.pattern == "*"]
        if not found:
            return None
        skipped = operands[: operands.index(found[0]) + 1]
        rest = (word for word in self.words if word not in skipped or word.text == "${@}")
        return found[0].pattern, replace(self, words=tuple(rest))

    def parsed(self, takes_value: OptionTest, operands: int) -> Parsed:
        """Sort its words, given the options that take a value and the number of its operands.

        A further operand is open, because it may belong to an option that is not known.
        """
        result = Parsed([], [], [])
        words = iter(self.words)
        for word in words:
            name, equals, _ = word.pattern.partition("=")
            if not name.startswith("-") or name == "-":
                result.operands.append(word)
            elif len(word.pattern) > 2 and word.pattern[2] != "=" and takes_value(name[:2]):
                result.options.append((name[:2], word.after(2)))
            elif "*" in name:
                result.open_words.append(word)
            elif equals:
                result.options.append((name, word.after(len(name) + 1)))
            else:
                result.options.append((name, next(words, word) if takes_value(name) else word))
        # Of too many operands, the last unknown ones are open, and then the last ones.
        ranked = sorted(enumerate(result.operands), key=lambda item: _may_be_options(item[1]))
        result.open_words.extend(word for _, word in ranked[operands:])
        result.operands[:] = (word for _, word in sorted(ranked[:operands]))
        result.open_words.extend(word for word in result.operands if word.text == "${@}")
        return result


def _may_be_options(word: Argument) -> bool:
    return word.likely.strip("*")[:1] in ("", "-")
