"""Texts with `{expression}` in them: the messages and fixes of rules."""

import re
from collections.abc import Callable, Container, Iterator, Sequence
from typing import NamedTuple

from kafkalint.core.enumerations import MOST_SHOWN, SHOWN_OF_MANY, enumeration, korean_enumeration
from kafkalint.core.phrases import Reason, phrase
from kafkalint.core.regex import regex
from kafkalint.core.sentences import code_span, quoted_name, without_backticks
from kafkalint.core.values import HIDDEN, Value
from kafkalint.core.visible import visible
from kafkalint.engine.expression.builtin_functions import show
from kafkalint.engine.expression.expression import Evidence, Expression, reset_budget
from kafkalint.engine.expression.tree import (
    Environment,
    ExpressionError,
    Index,
    Literal,
    Name,
    Select,
    Tree,
)
from kafkalint.engine.expression.word_forms import WORD_FORMS, ShownValue, with_forms_chosen
from kafkalint.model import Cluster
from kafkalint.model.user_texts import user_texts

_PLACEHOLDER = regex(
    r"\$\{[^}]{0,200}+\}|\{\{.{0,99}?\}\}"
    r"|\{(?=[A-Za-z_!(\"'])"
    r"((?:[^{}\n\"']|\"[^\"\n]*\"|'[^'\n]*')*|[^{}\n]*)\}"  # braces in quotes
)
_HANGUL = regex("[가-힣]")
_EMPTY = '""'
_NAMES = ("name", "shown_name", "owner", "service")
"""Fields with the name of something that a user has named."""

type _Items = tuple[str, ...]
"""The value of a placeholder for one subject: its text, or the elements of a list."""
type _Row = tuple[_Items, ...]
"""The values of all placeholders for one subject."""


class CompiledPlaceholder(NamedTuple):
    """The expression of a placeholder, which is group 1 of its `match` in the text."""

    expression: Expression
    match: re.Match[str]


def compile_placeholders(text: str) -> Iterator[CompiledPlaceholder | ExpressionError]:
    """Yield each placeholder of a text, or its syntax error with offsets into the text."""
    matches = [match for match in _PLACEHOLDER.finditer(text) if not WORD_FORMS.fullmatch(match[0])]
    yield from _word_form_errors(text, [match for match in matches if match.group(1) is not None])
    for match in matches:
        source = match.group(1)
        if source is None:
            continue
        try:
            yield CompiledPlaceholder(Expression(source), match)
        except ExpressionError as error:
            is_json = source.startswith(('"', "'"))
            if not is_json:
                yield error.shifted(match.start(1))


def _word_form_errors(
    text: str, placeholders: Sequence[re.Match[str]]
) -> Iterator[ExpressionError]:
    """Yield an error for each singular and plural that has no placeholder to follow."""
    for forms in WORD_FORMS.finditer(text):
        name = forms["placeholder"]
        if name and all(match.group(1) != name for match in placeholders):
            message = f"the text has no placeholder {{{name}}}"
            yield ExpressionError(message, *forms.span("placeholder"))
        elif not name and all(match.start() > forms.start() for match in placeholders):
            remedy = f"name the one that decides: {{PLACEHOLDER:{forms['one']}|{forms['several']}}}"
            yield ExpressionError("no placeholder precedes these forms", *forms.span(), remedy)


class Template:
    """A text whose `{expression}` parts are filled in; `${x}` and `{{ x }}` stay as they are.

    In a `message`, names that read as ordinary words are in quotes, lists are joined with "and",
    and an empty value is shown as two quotes. In Korean prose, the names that kafkalint generates
    are translated. A placeholder that is alone between backticks marks each of its values as code.
    For `{has|have}`, see `word_forms`.
    Raises ExpressionError, whose offsets count from the start of the text.
    """

    __slots__ = (
        "_is_korean_prose",
        "_language",
        "_margins",
        "_names",
        "_placeholders",
        "expressions",
        "pieces",
        "text",
    )

    def __init__(self, text: str, is_message: bool = False, language: str = "en") -> None:
        self.text = text
        self._language = language
        self._is_korean_prose = language == "ko" and _HANGUL.search(text) is not None
        self._placeholders: list[_Placeholder] = []
        self.expressions: list[tuple[Expression, int]] = []
        """The placeholders and where they stand in the text."""
        self.pieces: list[str | _Placeholder] = []
        self._margins: dict[_Placeholder, str] = {}
        self._names: dict[_Placeholder, bool] = {}  # whether it is a label: "kafka: …"
        position = 0
        for placeholder in compile_placeholders(text):
            if isinstance(placeholder, ExpressionError):
                raise placeholder
            match = placeholder.match
            self.expressions.append((placeholder.expression, match.start(1)))
            shown = self._laid_out(placeholder, is_message=is_message)
            self._placeholders.append(shown)
            self.pieces += (text[position : match.start()], shown)
            position = match.end()
        self.pieces.append(text[position:])

    def _laid_out(self, placeholder: CompiledPlaceholder, *, is_message: bool) -> _Placeholder:
        """Record how a placeholder is shown, which depends on the text around it."""
        match = placeholder.match
        expression = placeholder.expression
        shown = _Placeholder(expression, self._language if self._is_korean_prose else "en")
        before = self.text[: match.start()].rpartition("\n")
        after = self.text[match.end() :][:1]
        is_alone = not before[2].strip() and after in ("\n", "")
        if before[1] and is_alone:
            self._margins[shown] = before[2]
        is_block = is_alone and _is_path(expression.tree)
        shown.is_inline = not is_block and "\\n" not in match.group(1)
        is_label = not match.start() and after == ":"
        if is_message and shown.is_name:
            self._names[shown] = is_label
        shown.is_code = _is_in_code(match)
        shown.is_whole_span = _is_whole_span(match)
        is_literal = before[2].endswith(("=", "[", '"')) or shown.is_code
        is_word = (is_message or self._is_korean_prose) and not is_literal
        shown.is_enumerated = is_word or shown.is_whole_span
        shown.is_required = is_message and _is_plain_word(placeholder)
        return shown

    @property
    def shows_several_values(self) -> bool:
        """Whether more than one of its placeholders is not a name."""
        return sum(not placeholder.is_name for placeholder in self._placeholders) > 1

    def render(self, environments: Sequence[Environment]) -> str:
        """Render the text for the subjects of a finding, listing the values that differ.

        A placeholder that is alone on its line lists one value per line.
        """
        if not self._placeholders:
            return self.text
        return self._filled(self._rows(environments), environments)

    def sentence(self, environments: Sequence[Environment]) -> str:
        """Render a message, without attributing the values of one subject to another.

        Subjects whose values differ from those of the first are only named:
        "The data of broker 1 is in /tmp/1; likewise for brokers 2 and 3."
        """
        rows = self._rows(environments)
        varying = [index for index, column in enumerate(_columns(rows)) if len(column) > 1]
        if len(varying) < 2:
            return self._filled(rows, environments)

        key = next((index for index in varying if self._placeholders[index].is_name), varying[0])
        values_by_name: dict[_Items, set[_Row]] = {}
        for row in rows:
            values_by_name.setdefault(row[key], set()).add(row[:key] + row[key + 1 :])
        first_values = values_by_name[rows[0][key]]
        alike = [row for row in rows if values_by_name[row[key]] == first_values]
        text = self._filled(alike, environments)
        others = [name for name, values in values_by_name.items() if values != first_values]
        if not others:
            return text
        other_names = self._texts(self._placeholders[key], others)
        names = self._listed(other_names, environments, shorten=True)
        whole = phrase("list.likewise", sentence=text.removesuffix("."), names=names)
        return whole.render(self._language)

    def values(self, environment: Environment) -> tuple[str, ...]:
        """Return the text of each placeholder for one subject."""
        return tuple(placeholder(environment) for placeholder in self._placeholders)

    def _rows(self, environments: Sequence[Environment]) -> list[_Row]:
        columns = [placeholder.column(environments) for placeholder in self._placeholders]
        return list(dict.fromkeys(zip(*columns, strict=True)))

    def _filled(self, rows: Sequence[_Row], environments: Sequence[Environment]) -> str:
        columns = _columns(rows)
        values = [
            ShownValue(self._texts(placeholder, column), placeholder.is_name)
            for placeholder, column in zip(self._placeholders, columns, strict=True)
        ]
        texts = self._words(values)
        for number, column in enumerate(columns):
            placeholder = self._placeholders[number]
            index = 2 * number + 1
            items = values[number].items
            if placeholder in self._margins:
                texts[index] = _one_per_line(items, self._margins[placeholder])
                continue
            if placeholder.is_whole_span and items:
                items = tuple(map(code_span, items))
                texts[index - 1] = texts[index - 1].removesuffix("`")
                texts[index + 1] = texts[index + 1].removeprefix("`")
            # The list of a single subject is complete: the user has to correct each element.
            texts[index] = self._listed(items, environments, shorten=len(column) > 1)
            if self._is_korean_prose and texts[index] not in items:
                _drop_repeated_noun(texts, index)
        return "".join(texts)

    def _words(self, values: Sequence[ShownValue]) -> list[str]:
        """Return the pieces in the number that fits the values, with "" for each placeholder."""
        sources = [expression.text for expression, _ in self.expressions]
        values_by_source = dict(zip(sources, values, strict=True))
        remaining = iter(values)
        previous = ShownValue(())
        words = []
        for piece in self.pieces:
            if isinstance(piece, str):
                words.append(with_forms_chosen(piece, previous, values_by_source))
            else:
                words.append("")
                previous = next(remaining)
        return words

    def _listed(
        self, names: Sequence[str], environments: Sequence[Environment], shorten: bool
    ) -> str:
        if self._language == "en":
            return enumeration(names, shorten=shorten)
        verbatim: Container[str] = ()
        cluster = environments[0].get("cluster")
        if not self._is_korean_prose:  # a command, a setting or a rule without Korean
            verbatim = frozenset(names)
        elif isinstance(cluster, Cluster):
            verbatim = user_texts(cluster)
        return korean_enumeration(names, verbatim, shorten=shorten)

    def _texts(self, placeholder: _Placeholder, column: Sequence[_Items]) -> list[str]:
        texts = dict.fromkeys(text for items in column for text in items if text)
        if not texts and placeholder.is_required:
            return [_EMPTY]
        if placeholder not in self._names:
            return list(texts)
        return [quoted_name(text, self._names[placeholder]) for text in texts]


def _is_in_code(placeholder: re.Match[str]) -> bool:
    return placeholder.string.count("`", 0, placeholder.start()) % 2 == 1


def _is_whole_span(placeholder: re.Match[str]) -> bool:
    before = placeholder.string[: placeholder.start()]
    after = placeholder.string[placeholder.end() :]
    return _is_in_code(placeholder) and before.endswith("`") and after.startswith("`")


def _is_plain_word(placeholder: CompiledPlaceholder) -> bool:
    """Return whether a placeholder shows a field as a word, rather than as part of an address."""
    match = placeholder.match
    before = match.string[: match.start()][-1:]
    after = match.string[match.end() :][:1]
    is_word = before in ("", " ", "=") and after not in (":", "/")
    return is_word and _is_path(placeholder.expression.tree)


def _columns(rows: Sequence[_Row]) -> list[list[_Items]]:
    """Return the distinct values of each placeholder."""
    return [list(dict.fromkeys(column)) for column in zip(*rows, strict=True)]


def _drop_repeated_noun(texts: list[str], index: int) -> None:
    """Remove the noun beside a translated name that ends with it: "미러링되는 토픽 토픽"."""
    noun = texts[index].rpartition(" ")[2]
    if _HANGUL.match(noun):
        texts[index - 1] = texts[index - 1].removesuffix(f"{noun} ")
        texts[index + 1] = texts[index + 1].removeprefix(f" {noun}")


def _one_per_line(texts: Sequence[str], margin: str) -> str:
    if len(texts) > MOST_SHOWN:
        texts = [*texts[:SHOWN_OF_MANY], f"# and {len(texts) - SHOWN_OF_MANY} more"]
    return f"\n{margin}".join(texts)


class _Placeholder:
    """An expression whose value is shown, unless it follows from a secret."""

    __slots__ = (
        "_evidence",
        "_language",
        "_value",
        "is_code",
        "is_enumerated",
        "is_inline",
        "is_name",
        "is_required",
        "is_whole_span",
    )

    def __init__(self, expression: Expression, language: str) -> None:
        tree = expression.tree
        self._language = language
        self._evidence: Callable[[Environment], Evidence] | None = None
        self.is_inline = False  # within a line: a break in its text would pass for advice
        self.is_enumerated = False  # the elements of a list are words of the sentence
        self.is_code = False  # between backticks, which its text must not close
        self.is_whole_span = False  # alone between them: each of its values gets a pair
        self.is_required = False  # the sentence has a gap without it
        self.is_name = isinstance(tree, Select) and tree.field in _NAMES
        if isinstance(tree, Name):
            name = tree.name
            self._value: Callable[[Environment], object] = lambda environment: environment[name]
        elif isinstance(tree, (Select, Index)) and _is_path(tree):
            self._value = tree.raw
        else:
            self._value = lambda environment: _evaluated(expression, environment)
            self._evidence = expression.evidence

    def __call__(self, environment: Environment) -> str:
        return self._hidden(show(self._value(environment)), environment)

    def column(self, environments: Sequence[Environment]) -> list[_Items]:
        """Return its escaped and redacted value for each subject."""
        column = [self._items(environment) for environment in environments]
        # Thousands of subjects may have few values, and tracing secrets is slow.
        examples = dict(zip(column, environments, strict=True))
        redacted = {}
        for items, environment in examples.items():
            redacted[items] = tuple(self._hidden(text, environment) for text in items)
        return [redacted[items] for items in column]

    def _items(self, environment: Environment) -> _Items:
        value = self._value(environment)
        data = value
        if isinstance(value, Value) and value.is_known and not value.sensitive:
            data = value.data
        if self.is_enumerated and self.is_inline and isinstance(data, tuple | list):
            return tuple(map(self._shown, data))
        return (self._shown(value),)

    def _shown(self, value: object) -> str:
        if isinstance(value, Reason):
            return value.render(self._language)
        return show(value)

    def _hidden(self, text: str, environment: Environment) -> str:
        """Return the escaped text, or the redaction marker if it derives from a secret."""
        text = visible(text) if self.is_inline else text
        text = without_backticks(text) if self.is_code else text
        if self._evidence is None or text in ("?", "not set"):
            return text
        return HIDDEN if self._evidence(environment).sensitive else text


def _evaluated(expression: Expression, environment: Environment) -> object:
    reset_budget(environment)
    return expression.run(environment)


def _is_path(tree: Tree) -> bool:
    """Return whether an expression only accesses a field or a setting."""
    while not isinstance(tree, Name):
        if isinstance(tree, Index) and not isinstance(tree.key, Literal):
            return False
        if not isinstance(tree, (Select, Index)):
            return False
        tree = tree.target
    return True
