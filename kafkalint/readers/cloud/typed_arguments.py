"""Conversion of arguments to numbers, booleans, texts, lists, settings and JSON documents."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any, NamedTuple

from kafkalint.core.errors import KafkalintError
from kafkalint.core.phrases import NO_REASON, Reason, as_reason, phrase
from kafkalint.core.unknown_reasons import because
from kafkalint.core.values import Origin, Provenance, Value, known, quotable, unknown
from kafkalint.knowledge.secrets.detection import is_secret
from kafkalint.readers.cloud.assembled_text import Encoded, LocatedText
from kafkalint.readers.cloud.resource import Reference, Resource, walk_values
from kafkalint.readers.properties.file import has_placeholder_in_key
from kafkalint.syntax import json as positioned
from kafkalint.syntax import properties, scalar
from kafkalint.syntax.placeholders import placeholder
from kafkalint.syntax.properties import Property
from kafkalint.syntax.scalar import whole_number
from kafkalint.syntax.text import Text
from kafkalint.syntax.tree_node import Mapping, Node, Scalar, Sequence

_TRUE = frozenset({"true", "1", "yes"})
_FALSE = frozenset({"false", "0", "no"})


def integer(value: Value[Any]) -> Value[int]:
    """Convert a number or numeric string to an integer; unknown if invalid."""
    data = value.data
    if not value.is_known or (isinstance(data, int) and not isinstance(data, bool)):
        return value
    if isinstance(data, float) and data.is_integer():
        return value.map(int)
    if isinstance(data, str) and whole_number(data.strip()) is not None:
        return value.map(int)
    return _unusable(value, "not a whole number")


def decimal(value: Value[Any]) -> Value[float]:
    """Convert a number or numeric string to a float; unknown if invalid."""
    data = value.data
    if not value.is_known:
        return value
    if isinstance(data, (int, float, str)) and not isinstance(data, bool):
        try:
            return value.map(float)
        except (ValueError, OverflowError):
            pass
    return _unusable(value, "not a number")


def boolean(value: Value[Any]) -> Value[bool]:
    """Convert a boolean or a string such as "true" to a boolean; unknown if invalid."""
    if not value.is_known or isinstance(value.data, bool):
        return value
    text = str(value.data).strip().lower()
    if isinstance(value.data, str) and text in _TRUE | _FALSE:
        return value.map(lambda _: text in _TRUE)
    return _unusable(value, "neither true nor false")


def text(value: Value[Any]) -> Value[str]:
    """Convert a scalar to a string, formatted as in a properties file."""
    data = value.data
    if not value.is_known or isinstance(data, str):
        return value
    if isinstance(data, bool):
        return value.map(lambda known: "true" if known else "false")
    if isinstance(data, (int, float)):
        is_whole = isinstance(data, float) and data.is_integer()
        return value.map(lambda known: str(int(known) if is_whole else known))
    return _unusable(value, "not text")


def name(value: Value[Any]) -> Value[str]:
    """Convert a scalar to a string, or a reference to its resource's address."""
    if value.is_known and isinstance(value.data, Reference):
        return value.with_data(value.data.address)
    return text(value)


def switch(value: Value[Any]) -> Value[bool]:
    """Convert a value to a boolean that defaults to false."""
    return known(False, *value.origins) if value.is_absent else boolean(value)


def items(value: Value[Any]) -> tuple[Value[Any], ...] | None:
    """Return the members of a list, or a single value as a list; None if it is unknown."""
    if value.is_absent:
        return ()
    if not value.is_known:
        return None
    return value.data if isinstance(value.data, tuple) else (value,)


def visible_items(value: Value[object]) -> tuple[Value[object], ...]:
    """Return the members of a list; an unknown list ends with one unknown for all the others."""
    if not value.is_unknown:
        return items(value) or ()
    members = value.known_part if isinstance(value.known_part, tuple) else ()
    return (*members, unknown(value.reason, *value.origins))


def refers_to(value: Value[Any], resource: Resource) -> bool:
    """Return whether a value refers to `resource`, by reference, ARN, ID or name."""
    if not value.is_known:
        return False
    if isinstance(value.data, Reference):
        return value.data.address == resource.address
    return isinstance(value.data, str) and value.data in resource.identities


def belongs_to(value: Value[Any], cluster: Resource, alone: bool) -> bool:
    """Return whether a value identifies `cluster`; if `alone`, any non-reference does."""
    is_other = value.is_known and isinstance(value.data, Reference)
    return refers_to(value, cluster) or (alone and not is_other)


def paths(resources: Iterable[Resource]) -> tuple[str, ...]:
    """Return all files that define something of `resources`, in order."""
    files: dict[str, None] = {}
    for resource in resources:
        origins = [*resource.places]
        for argument in resource.arguments.values():
            for value in walk_values(argument):
                origins += value.origins
                if isinstance(value.known_part, LocatedText):
                    origins += value.known_part.lines
        files.update(dict.fromkeys(origin.path for origin in origins))
    return tuple(path for path in files if path)


def _unusable(value: Value[Any], what: str) -> Value[Any]:
    if isinstance(value.data, Reference):
        reason = phrase("stack.after-creation", name=value.data.address)
    else:
        reason = as_reason(f"{quotable(repr(str(value.data)), 'this value')} is {what}")
    return unknown(value.reason or reason, *value.origins)


class Settings(NamedTuple):
    """Settings in an argument; `partial` is the reason why there may be more."""

    settings: dict[str, Value[str]]
    partial: Reason = NO_REASON


def read_settings(value: Value[Any], what: str) -> Settings:
    """Return the settings in a property text, or in a map from keys to values.

    A text that is known in part gives its known settings. `what` names the value in reasons.
    """
    if value.is_absent:
        return Settings({})
    if isinstance(value.known_part, dict):
        if not value.is_known:
            return Settings(_settings_from_map(value), because(what, value.reason))
        return Settings(_settings_from_map(value))
    if not isinstance(value.known_part, str):
        reason = value.reason or phrase("unknown.defined-elsewhere")
        return Settings({}, because(what, reason))
    return _settings_from_text(value, what)


def _settings_from_map(value: Value[Any]) -> dict[str, Value[str]]:
    settings = {}
    for key, item in (value.known_part or {}).items():
        shown = text(item)
        if not shown.is_absent:
            origins = tuple(_of_key(o, key) for o in shown.origins or value.origins)
            hide = shown.sensitive or is_secret(key, shown.known_part)
            located = shown.at(origins)
            settings[key] = located.as_secret() if hide else located
    return settings


def _settings_from_text(value: Value[Any], what: str) -> Settings:
    settings: dict[str, Value[str]] = {}
    partial = NO_REASON
    try:
        entries = properties.read(Text("", str(value.known_part)))
    except KafkalintError as error:
        return Settings({}, as_reason(f"{what}: {error}"))
    for entry in entries:
        if not value.is_known and has_placeholder_in_key(entry):
            partial = partial or because(what, value.reason)
        else:
            settings[entry.key] = _entry(entry, value)
    return Settings(settings, partial)


def _entry(entry: Property, value: Value[Any]) -> Value[str]:
    origin = _place(entry, value)
    text = entry.value.strip()
    if not value.is_known and "${" in text:
        unresolved = placeholder(text)
        reason = phrase("unknown.value", name=unresolved) if unresolved else value.reason
        inputs = value.reason.inputs
        if "${local." not in text:  # A local value may depend on any of them.
            inputs = tuple(x for x in inputs if f".{x.name}}}" in text or f"{{{x.name}}}" in text)
        return unknown(because(entry.key, reason).with_inputs(inputs), *origin)
    how = value.provenance if value.is_known else Provenance.EXPLICIT
    return Value(text, origin, how, sensitive=is_secret(entry.key, text))


def _place(entry: Property, value: Value[Any]) -> tuple[Origin, ...]:
    """Return the position of the line, or of the whole value if its lines are not known."""
    whole = value.origins[:1]
    if isinstance(value.known_part, LocatedText) and entry.line <= len(value.known_part.lines):
        whole = (value.known_part.lines[entry.line - 1],)
    return tuple(_of_key(origin, entry.key) for origin in whole)


def _of_key(origin: Origin, key: str) -> Origin:
    return origin._replace(logical=key, address=origin.logical if origin.is_generated else "")


def read_json(value: Value[Any]) -> Value[Any]:
    """Parse a JSON string into nested Values with origins; return other data unchanged.

    If the whole text is unknown, parts with `${` are unknown and the others are known.
    """
    if not isinstance(value.known_part, str):
        return value
    if isinstance(value.known_part, Encoded) and isinstance(
        value.known_part.value.known_part, dict
    ):
        return value.known_part.value
    try:
        return document(positioned.read(Text("", str(value.known_part))), value)
    except KafkalintError:
        return unknown(value.reason or "invalid JSON", *value.origins)


def document(node: Node | None, text: Value[Any], line: int = 0) -> Value[Any]:
    """Convert a node parsed from `text` to nested Values located at their source lines."""
    places = text.known_part.lines if isinstance(text.known_part, LocatedText) else ()
    origins = (places[line - 1],) if 0 < line <= len(places) else text.origins
    data: Any = None
    if isinstance(node, Mapping):
        data = {entry.key.text: document(entry.value, text, entry.key.span.line) for entry in node}
    elif isinstance(node, Sequence):
        data = tuple(document(item, text, item.span.line) for item in node)
    elif isinstance(node, Scalar):
        if text.is_unknown and "${" in node.text:
            return unknown(text.reason, *origins)
        data = scalar.data(node)
    return Value(data, origins, sensitive=text.sensitive)
