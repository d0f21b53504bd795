"""Reasons as data, and their wording in `schemas/data/phrases.yaml`."""

from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import dataclass, field
from functools import cache

import yaml

from kafkalint.core.generated_names import korean_name
from kafkalint.core.missing_inputs import MissingInput
from kafkalint.core.package_data import read_data

type Argument = Reason | str | float
"""The value of a placeholder: a name, a number or another reason."""

# These two keys have no entry in phrases.yaml.
_LITERAL = "literal"  # Its only value is the text of `verbatim`.
_JOINED = "joined"  # Its first value is the separator of the others.

_NAME_PLACEHOLDERS = ("node", "image", "source", "subject", "needs", "error")
"""The placeholders whose value can be a generated name, such as "broker 1"."""


@dataclass(frozen=True, slots=True)
class Reason:
    """An explanation without its wording: why a value is unknown, or where a default comes from.

    Create one with `phrase`, `verbatim` or `joined`. Decide by its attributes, never by its text.
    `str()` and f-strings give the English text, which can no longer be translated.

    Attributes:
        key: The key of its wording in `phrases.yaml`.
        values: The name and the value of each placeholder.
        inputs: The variables and files that would make the value known. They select a hint, and do
            not distinguish two reasons.
    """

    key: str
    values: tuple[tuple[str, Argument], ...] = ()
    inputs: tuple[MissingInput, ...] = field(default=(), compare=False)

    def __bool__(self) -> bool:
        """Return False only for `NO_REASON`."""
        return bool(self.key)

    def __str__(self) -> str:
        """Return the English text."""
        return self.render()

    @property
    def parts(self) -> list[Reason]:
        """The reasons that `joined` combined, or else only this one."""
        if self.key != _JOINED:
            return [self]
        return [value for _, value in self.values if isinstance(value, Reason)]

    def value(self, name: str) -> Argument:
        """Return the value of a placeholder. Raises KeyError if it has none of that name."""
        return dict(self.values)[name]

    def with_values(self, **values: Argument) -> Reason:
        """Return a copy with other values for some of its placeholders."""
        replaced = tuple((name, values.get(name, value)) for name, value in self.values)
        return Reason(self.key, replaced, self.inputs)

    def with_inputs(self, inputs: Iterable[MissingInput]) -> Reason:
        """Return a copy that lacks `inputs` instead of its own."""
        return Reason(self.key, self.values, tuple(dict.fromkeys(inputs)))

    def sanitized(self, sanitize: Callable[[str], str]) -> Reason:
        """Return the reason after redaction or escaping.

        A secret can span several values, so `sanitize` gets the whole English text. The result
        keeps its key, and so its translation, only if sanitizing each value gives the same text.
        """
        text = str(self)
        safe_text = sanitize(text)
        if safe_text == text:
            return self

        safe_values = []
        for name, value in self.values:
            if isinstance(value, Reason):
                value = value.sanitized(sanitize)
            elif isinstance(value, str):
                value = sanitize(value)
            safe_values.append((name, value))
        translatable = Reason(self.key, tuple(safe_values))
        if str(translatable) == safe_text:
            return translatable
        return verbatim(safe_text)

    def walk(self) -> Iterator[Reason]:
        """Yield this reason and all that are nested in it."""
        yield self
        for _, value in self.values:
            if isinstance(value, Reason):
                yield from value.walk()

    def find(self, key: str) -> Reason:
        """Return this reason or the first nested one that has `key`, or else `NO_REASON`."""
        for part in self.walk():
            if part.key == key:
                return part
        return NO_REASON

    def render(self, language: str = "en") -> str:
        """Return the text in `language`, neither redacted nor escaped.

        Raises:
            KeyError: If the key has no wording, or a placeholder has no value.
        """
        if not self.key:
            return ""
        if self.key == _LITERAL:
            return str(self.value("text"))
        if self.key == _JOINED:
            separator, *parts = [str(_rendered(value, language)) for _, value in self.values]
            return separator.join(parts)
        return render(self.key, dict(self.values), language)


NO_REASON = Reason("")
"""The reason of a value that needs none. It is false, and its text is empty."""


def phrase(key: str, /, **values: Argument) -> Reason:
    """Return the reason that has the wording of `key`."""
    return Reason(key, tuple(sorted(values.items())))


def verbatim(text: str) -> Reason:
    """Return a reason that reads the same in every language.

    It is for code, such as a key, a path or a command, and for the message of another program. A
    sentence of our own needs `phrase`.
    """
    if not text:
        return NO_REASON
    return Reason(_LITERAL, (("text", text),))


def joined(separator: str, parts: Iterable[Reason]) -> Reason:
    """Return a reason that reads like `separator.join(parts)` and lacks no inputs."""
    reasons = list(parts)
    if not reasons:
        return NO_REASON
    if len(reasons) == 1:
        return reasons[0].with_inputs(())

    values: list[tuple[str, Argument]] = [("separator", separator)]
    for reason in reasons:
        if reason.key == _JOINED and reason.value("separator") == separator:
            values += reason.values[1:]  # so that equality does not depend on the nesting
        else:
            values.append(("part", reason))
    return Reason(_JOINED, tuple(values))


def render(key: str, values: Mapping[str, object], language: str = "en") -> str:
    """Return a text in `language`, or in English if it has no translation. Raises KeyError."""
    forms = templates()[key]
    form = language if language in forms else "en"
    if form == "en" and "one" in forms and values["count"] == 1:
        form = "one"
    texts = {name: _rendered(value, language) for name, value in values.items()}
    if form == "ko":
        for name in _NAME_PLACEHOLDERS:
            value = values.get(name)
            if isinstance(value, str):
                texts[name] = korean_name(value)
    return forms[form].format_map(texts)


def _rendered(value: object, language: str) -> object:
    return value.render(language) if isinstance(value, Reason) else value


@cache
def templates() -> Mapping[str, Mapping[str, str]]:
    """Return the forms of each key: "en", and optionally "one" and "ko"."""
    # Every run loads this file, and PyYAML's constructor takes longer than parsing.
    root = yaml.compose(read_data("schemas", "data", "phrases.yaml"), yaml.CBaseLoader)
    assert isinstance(root, yaml.MappingNode)
    entries = {}
    for key, forms in root.value:
        entries[key.value] = {form.value: text.value for form, text in forms.value}
    return entries
