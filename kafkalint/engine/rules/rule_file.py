"""Access to the fields of a rule file, with errors that point at their location."""

import re
from collections.abc import Callable, Iterator
from dataclasses import dataclass, replace
from functools import cache
from itertools import zip_longest
from typing import Any

import yaml

from kafkalint.core.errors import FileError
from kafkalint.engine.expression import Expression, ExpressionError, Template
from kafkalint.syntax.checked_yaml import Mapping, Path

_TOP_LEVEL_ENTRY = re.compile(r"\n(?=[a-z])")
_APPENDICES = ("ko:", "examples:")
_WORDING = ("why:", "subject:", "outcome:", "fix:", "problems:", "runbook:")
_compile = cache(Expression)  # many rules have the same condition


@dataclass(frozen=True)
class Field:
    """A value in a rule file. A missing key gives an empty field, which is false.

    Attributes:
        locate: Builds the error for a path, a message and two offsets into the value.
        is_lenient: Whether an invalid expression or template compiles to a trivial one instead of
            raising, so that validation reaches the fields after it.
    """

    value: Any
    locate: Callable[[Path, str, int, int], FileError]
    path: Path = ()
    is_lenient: bool = False

    def __bool__(self) -> bool:
        return self.value is not None

    def __getitem__(self, key: str) -> Field:
        value = self.value.get(key) if isinstance(self.value, dict) else None
        return Field(value, self.locate, (*self.path, key), self.is_lenient)

    def __iter__(self) -> Iterator[Field]:
        """Yield the elements of a list; any other value counts as a list of one."""
        if isinstance(self.value, list):
            for index, value in enumerate(self.value):
                yield Field(value, self.locate, (*self.path, index), self.is_lenient)
        elif self:
            yield self

    def items(self) -> list[tuple[str, Field]]:
        """Return the entries of a mapping."""
        return [(key, self[key]) for key in self.value] if isinstance(self.value, dict) else []

    @property
    def key(self) -> Field:
        """The key of this field, as a field at the same location."""
        return replace(self, value=self.path[-1])

    @property
    def text(self) -> str:
        """The value if it is a string, otherwise ""."""
        return self.value if isinstance(self.value, str) else ""

    def expression(self) -> Expression:
        """Compile the value as an expression. Raises FileError."""
        try:
            return _compile(self.text)
        except ExpressionError as error:
            if self.is_lenient:
                return _compile("true")
            raise self.expression_error(error) from None

    def template(self, is_message: bool = False, language: str = "en") -> Template:
        """Compile the value as a template. Raises FileError."""
        try:
            return Template(self.text, is_message, language)
        except ExpressionError as error:
            if self.is_lenient:
                return Template("")
            raise self.expression_error(error) from None

    def expression_error(self, error: ExpressionError) -> FileError:
        """Return an error of an expression in the value, located in the file."""
        located = self.error(error.message, error.start, error.end)
        located.remedy = error.remedy
        return located

    def error(self, message: str, start: int = 0, end: int = 0) -> FileError:
        """Return an error at offsets into the value, or at the key if `start` is negative."""
        return self.locate(self.path, message, start, end)


def translated(english: Any, translation: Any) -> Any:
    """Return `english` with the texts of a translation that has the same structure.

    A string translates the `summary` of a fix or the `text` of a paragraph.
    """
    if translation is None:
        return english
    if isinstance(english, list):
        items = translation if isinstance(translation, list) else [translation]
        return [translated(*pair) for pair in zip_longest(english, items[: len(english)])]
    if isinstance(english, dict):
        if not isinstance(translation, dict):
            translation = {"summary": translation, "text": translation}
        return {key: translated(value, translation.get(key)) for key, value in english.items()}
    return translation if isinstance(translation, str) else english


@cache
def body(content: str) -> Mapping:
    """Parse a built-in rule without its translation and examples."""
    return parse_packaged(without_keys(content, _APPENDICES))


@cache
def head(content: str) -> Mapping:
    """Parse the keys of a built-in rule that its evaluation needs.

    Parsing all rules in full takes 28% more instructions to check one file.
    """
    return parse_packaged(without_keys(content, _WORDING + _APPENDICES))


def without_keys(content: str, keys: tuple[str, ...]) -> str:
    """Return the text of a rule file without top-level entries such as "examples:"."""
    entries = _TOP_LEVEL_ENTRY.split(content)
    return "".join(f"{entry}\n" for entry in entries if not entry.startswith(keys))


def parse_packaged(content: str) -> Mapping:
    """Parse YAML that ships with kafkalint, quickly and without positions."""
    settings: Mapping = _plain(yaml.compose(content, yaml.CBaseLoader))
    return settings


def _plain(node: Any) -> Any:
    # PyYAML's own constructor takes longer than parsing.
    if isinstance(node, yaml.MappingNode):
        return {key.value: _plain(value) for key, value in node.value}
    return list(map(_plain, node.value)) if isinstance(node, yaml.SequenceNode) else node.value


def mapping(values: Mapping, key: str) -> Mapping:
    """Return the mapping at `key`, or an empty one."""
    value = values.get(key)
    return value if isinstance(value, dict) else {}


def text(mapping: Mapping, key: str) -> str:
    """Return the string at `key`, or "" if there is none."""
    value = mapping.get(key)
    return value if isinstance(value, str) else ""


def texts(mapping: Mapping, key: str) -> tuple[str, ...]:
    """Return the strings in the list at `key`."""
    value = mapping.get(key)
    return tuple(item for item in value if isinstance(item, str)) if isinstance(value, list) else ()


def entries(mapping: Mapping, key: str) -> tuple[Mapping, ...]:
    """Return the mappings in the list at `key`."""
    value = mapping.get(key)
    return (
        tuple(item for item in value if isinstance(item, dict)) if isinstance(value, list) else ()
    )
