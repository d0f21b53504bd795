"""The settings of a property file that steps have written."""

from collections.abc import Mapping, Sequence

from kafkalint.core.errors import InputError
from kafkalint.core.phrases import phrase
from kafkalint.core.values import Origin, Provenance, Value, absent, unknown
from kafkalint.interpreters.property_files.file import (
    PropertyFile,
    explicit,
    has_placeholder_in_key,
    origin,
)
from kafkalint.interpreters.scripts.files import File, Line, Obstacle
from kafkalint.interpreters.words import UNKNOWN_PART, Word
from kafkalint.syntax import properties
from kafkalint.syntax.placeholders import literal
from kafkalint.syntax.properties import Property
from kafkalint.syntax.text import Text


def read_properties(file: File, result: PropertyFile) -> Obstacle | None:
    """Add the settings of a file's known lines to `result`.

    Returns:
        The first line that may set any key, or None if there is none.
    """
    try:
        entries = properties.read(Text("", file.text))
    except InputError as error:
        line = file.lines[min(max(error.line, 1), len(file.lines)) - 1]
        return Obstacle(phrase("script.unknown-line"), line.origin)

    obstacle = None
    for entry in entries:
        lines = _lines_of(entry, file)
        entry = entry._replace(origin=lines[0].origin, value_origin=lines[0].origin)
        if has_placeholder_in_key(entry) or "$(" in entry.key:
            result.record_placeholder(entry.line, entry.key.replace("$(", "${"))
            obstacle = obstacle or Obstacle(phrase("script.unknown-line"), entry.origin)
            continue
        value = _value(entry, lines)
        previous = result.settings.get(entry.key, absent())
        # Overriding a line of the release's sample is no duplicate that anybody wrote.
        if previous.provenance is Provenance.EXPLICIT and literal(value).is_known:
            result.replaced[entry.key] = (*result.replaced.get(entry.key, ()), previous)
        result.settings[entry.key] = value
    return obstacle


def unknown_line(file: File) -> Obstacle | None:
    """Return the first line of a property file that may set any key, or None."""
    return read_properties(file, PropertyFile("", Origin("")))


def _lines_of(entry: Property, file: File) -> Sequence[Line]:
    # Java also ends a line at a carriage return, so it may count more lines than there are.
    first = min(entry.line, len(file.lines)) - 1
    return file.lines[first : first + 1 + len(entry.later_lines)]


def _value(entry: Property, lines: Sequence[Line]) -> Value[str]:
    for line in lines:
        if not line.is_certain:
            reason = phrase("script.conditional-setting", key=entry.key)
            return unknown(reason, line.origin._replace(logical=entry.key))
    if release := lines[0].release:
        setting = f"{entry.key}={entry.value}"
        reason = phrase("script.sample", release=release, setting=setting)
        return Value(properties.trimmed(entry.value), (origin(entry),), Provenance.IMAGE, reason)
    return computed_or(entry.key, explicit(entry))


def computed_or(key: str, value: Value[str]) -> Value[str]:
    """Return a value, or an unknown one if all of it is the output of a command."""
    text = value.or_else("")
    if text.startswith("$(") and UNKNOWN_PART.fullmatch(text):
        return unknown(phrase("script.computed-setting", key=key), *value.origins)
    return value


def word_value(key: str, word: Word) -> Value[str]:
    """Return the value that an option such as `--override key=value` gives its key."""
    location = word.origin._replace(logical=key)
    return computed_or(key, Value(properties.trimmed(word.text.partition("=")[2]), (location,)))


def without_later_changes(
    at_start: Mapping[str, Value[str]], at_end: Mapping[str, Value[str]]
) -> dict[str, Value[str]]:
    """Return a server's settings, unknown where its file changes after it has started.

    Such a setting has one value now, and another after the next restart.
    """
    settings = dict(at_start)
    for key, value in {**at_start, **at_end}.items():
        texts = {state[key].known_part if key in state else () for state in (at_start, at_end)}
        if len(texts) > 1:
            settings[key] = unknown(phrase("script.changed-after-start", key=key), *value.origins)
    return settings
