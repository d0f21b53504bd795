"""Conversion of arguments to numbers, booleans, texts, lists, settings and JSON documents."""

from collections.abc import Iterable
from contextlib import suppress
from typing import Any, NamedTuple, Never

from kafkalint.core.errors import InputError
from kafkalint.core.phrases import NO_REASON, Reason, phrase, verbatim
from kafkalint.core.quoting import split_value
from kafkalint.core.regex import regex
from kafkalint.core.unknown_reasons import because
from kafkalint.core.values import Origin, Provenance, Span, Value, absent, known, quotable, unknown
from kafkalint.interpreters.property_files.file import has_placeholder_in_key
from kafkalint.interpreters.stacks.assembled_text import (
    Encoded,
    LocatedText,
    format_scalar,
    substitutions_of,
)
from kafkalint.interpreters.stacks.resource import Reference, Resource, walk_values
from kafkalint.knowledge.secrets.detection import is_secret
from kafkalint.syntax import json as positioned
from kafkalint.syntax import properties, scalar
from kafkalint.syntax.placeholders import placeholder
from kafkalint.syntax.properties import Property
from kafkalint.syntax.scalar import whole_number
from kafkalint.syntax.text import Text
from kafkalint.syntax.tree_node import Mapping, Node, Scalar, Sequence

_TRUE = frozenset({"true", "1", "yes"})
_FALSE = frozenset({"false", "0", "no"})
_MSK_ARN = regex(r"arn:[\w-]+:kafka:[^/]*:cluster/([^/]+)/")


def integer(value: Value[object]) -> Value[int]:
    """Convert a number or numeric string to an integer; unknown if invalid."""
    if not value.is_known:
        return value.propagate()
    data = value.data
    if isinstance(data, int) and not isinstance(data, bool):
        return value.with_data(data)
    if isinstance(data, float) and data.is_integer():
        return value.with_data(int(data))
    if isinstance(data, str) and whole_number(data.strip()) is not None:
        return value.with_data(int(data))
    return _unusable(value, phrase("value.is-not-whole-number"))


def decimal(value: Value[object]) -> Value[float]:
    """Convert a number or numeric string to a float; unknown if invalid."""
    if not value.is_known:
        return value.propagate()
    data = value.data
    if isinstance(data, (int, float, str)) and not isinstance(data, bool):
        with suppress(ValueError, OverflowError):
            return value.with_data(float(data))
    return _unusable(value, phrase("value.is-not-number"))


def boolean(value: Value[object]) -> Value[bool]:
    """Convert a boolean or a string such as "true" to a boolean; unknown if invalid."""
    if not value.is_known:
        return value.propagate()
    if isinstance(value.data, bool):
        return value.with_data(value.data)
    if isinstance(value.data, str):
        word = value.data.strip().lower()
        if word in _TRUE or word in _FALSE:
            return value.with_data(word in _TRUE)
    return _unusable(value, phrase("value.is-not-boolean"))


def text(value: Value[object]) -> Value[str]:
    """Convert a scalar to a string, formatted as in a properties file."""
    if not value.is_known:
        return value.propagate()
    data = value.data
    if isinstance(data, str):
        return value.with_data(data)
    if isinstance(data, float) and data.is_integer():
        return value.with_data(str(int(data)))
    if isinstance(data, (int, float)):
        return value.with_data(format_scalar(data))
    return _unusable(value, phrase("value.is-not-text"))


def name(value: Value[object]) -> Value[str]:
    """Convert a scalar to a string, or a reference to its resource's address."""
    if value.is_known and isinstance(value.data, Reference):
        return value.with_data(value.data.address)
    return text(value)


def msk_cluster_name(value: Value[object]) -> str:
    """Return the name in the ARN of an MSK cluster, or "" for any other value."""
    arn = _MSK_ARN.match(text(value).or_else(""))
    return arn[1] if arn else ""


def switch(value: Value[object]) -> Value[bool]:
    """Convert a value to a boolean that defaults to false."""
    return known(False, *value.origins) if value.is_absent else boolean(value)


def items(value: Value[object]) -> tuple[Value[object], ...] | None:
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


def refers_to(value: Value[object], resource: Resource) -> bool:
    """Return whether a value refers to `resource`, by reference, ARN, ID or name."""
    if not value.is_known:
        return False
    if isinstance(value.data, Reference):
        return value.data.address == resource.address
    return isinstance(value.data, str) and value.data in resource.identities


def belongs_to(value: Value[object], cluster: Resource, is_only_cluster: bool) -> bool:
    """Return whether a value identifies `cluster`. For the only cluster, any non-reference does."""
    is_other = value.is_known and isinstance(value.data, Reference)
    return refers_to(value, cluster) or (is_only_cluster and not is_other)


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


def _unusable(value: Value[object], problem: Reason) -> Value[Never]:
    if isinstance(value.data, Reference):
        reason = phrase("stack.after-creation", name=value.data.address)
    else:
        text = str(value.data)
        shown = (
            phrase("value.this")
            if value.sensitive or split_value(text).remainder
            else quotable(repr(text), "this value")
        )
        reason = phrase("value.is", value=shown, problem=problem)
    return unknown(value.reason or reason, *value.origins)


class Settings(NamedTuple):
    """Settings in an argument; `incomplete_reason` is the reason why there may be more."""

    settings: dict[str, Value[str]]
    incomplete_reason: Reason = NO_REASON


def read_settings(value: Value[object], subject: Reason) -> Settings:
    """Return the settings in a property text, or in a map from keys to values.

    A text that is known in part gives its known settings. `subject` names the value in reasons.
    """
    if value.is_absent:
        return Settings({})
    if isinstance(value.known_part, dict):
        settings = _settings_from_map(value.known_part, value.origins)
        return Settings(settings, NO_REASON if value.is_known else because(subject, value.reason))
    if not isinstance(value.known_part, str):
        reason = value.reason or phrase("unknown.defined-elsewhere")
        return Settings({}, because(subject, reason))
    return _settings_from_text(value, subject)


def _settings_from_map(
    members: dict[str, Value[object]], map_origins: tuple[Origin, ...]
) -> dict[str, Value[str]]:
    settings = {}
    for key, item in members.items():
        setting = text(item)
        if not setting.is_absent:
            origins = tuple(_of_key(origin, key) for origin in setting.origins or map_origins)
            is_hidden = setting.sensitive or is_secret(key, setting.known_part)
            located = setting.at(origins)
            settings[key] = located.as_secret() if is_hidden else located
    return settings


def _settings_from_text(value: Value[object], subject: Reason) -> Settings:
    settings: dict[str, Value[str]] = {}
    incomplete_reason = NO_REASON
    try:
        entries = properties.read(Text("", str(value.known_part)))
    except InputError as error:
        return Settings({}, because(subject, error.reason))
    for entry in entries:
        if not value.is_known and has_placeholder_in_key(entry):
            incomplete_reason = incomplete_reason or because(subject, value.reason)
        else:
            settings[entry.key] = _entry(entry, value)
    return Settings(settings, incomplete_reason)


def _entry(entry: Property, value: Value[object]) -> Value[str]:
    origins = _entry_origins(entry, value)
    text = properties.trimmed(entry.value)
    if not value.is_known and "${" in text:
        unresolved = placeholder(text)
        reason = phrase("unknown.value", name=unresolved) if unresolved else value.reason
        inputs = value.reason.inputs
        if "${local." not in text:  # A local value may depend on any of them.
            inputs = tuple(missing for missing in inputs if _has_placeholder(text, missing.name))
        is_template_variable = "." not in (unresolved or "")  # It may have another name.
        causes = value.reason.inputs if is_template_variable and not inputs else inputs
        if scripted := next((missing for missing in causes if missing.set_at), None):
            location = scripted.set_at
            reason = phrase("terraform.set-by-pipeline", name=scripted.name, location=location)
            inputs = inputs or (scripted,)
        return unknown(because(verbatim(entry.key), reason).with_inputs(inputs), *origins)
    provenance = value.provenance if value.is_known else Provenance.EXPLICIT
    return Value(text, origins, provenance, sensitive=_is_secret_entry(entry, value))


def _is_secret_entry(entry: Property, value: Value[object]) -> bool:
    """Return whether an entry of a text is a secret, has one inserted, or is a part of one."""
    if is_secret(entry.key, properties.trimmed(entry.value)):
        return True
    if not value.sensitive:
        return False
    text = str(value.known_part)
    secrets = [part for part in substitutions_of(value.known_part) if part.value.sensitive]
    for start, end, _ in secrets:
        first_line = text.count("\n", 0, start) + 1
        last_line = text.count("\n", 0, end - 1) + 1
        if first_line <= entry.line + len(entry.later_lines) and entry.line <= last_line:
            return True
    return not secrets


def _has_placeholder(text: str, name: str) -> bool:
    return f".{name}}}" in text or f"{{{name}}}" in text


def _entry_origins(entry: Property, value: Value[object]) -> tuple[Origin, ...]:
    """Return the position of the line, or of the whole value if its lines are not known."""
    origins = value.origins[:1]
    if isinstance(value.known_part, LocatedText) and entry.line <= len(value.known_part.lines):
        origins = (value.known_part.lines[entry.line - 1],)
    return tuple(_of_key(origin, entry.key) for origin in origins)


def _of_key(origin: Origin, key: str) -> Origin:
    return origin._replace(logical=key, address=origin.logical if origin.is_generated else "")


def read_json(value: Value[object]) -> Value[Any]:
    """Parse a JSON string into nested Values with origins; return other data unchanged.

    If the whole text is unknown, parts with `${` are unknown and the others are known.
    """
    source = value.known_part
    if not isinstance(source, str):
        return value
    if isinstance(source, Encoded) and isinstance(source.value.known_part, dict):
        return source.value
    try:
        return document(positioned.read(Text("", str(source))), value)
    except InputError:
        return unknown(value.reason or phrase("value.invalid-json"), *value.origins)


def document(node: Node | None, text: Value[object], key: Node | None = None) -> Value[Any]:
    """Convert a node parsed from `text` to nested Values, located at their keys in the source."""
    origins = text.origins
    located = text.known_part
    if key is not None and isinstance(located, LocatedText) and key.span.line <= len(located.lines):
        is_entry = isinstance(node, Scalar) and node is not key
        line = located.lines[key.span.line - 1]
        origins = (_entry_origin(located, key, node) if node and is_entry else line,)
    data: Any = None
    if isinstance(node, Mapping):
        data = {entry.key.text: document(entry.value, text, entry.key) for entry in node}
    elif isinstance(node, Sequence):
        data = tuple(document(item, text, item) for item in node)
    elif isinstance(node, Scalar):
        if text.is_unknown and "${" in node.text:
            return unknown(text.reason, *origins)
        data = scalar.data(node)
    return Value(data, origins, sensitive=text.sensitive)


def _entry_origin(text: LocatedText, key: Node, value: Node) -> Origin:
    """Return the position of `key: value`, or of its line if a template has moved the columns."""
    number, column, _, _ = key.span
    line = text.lines[number - 1]
    is_inline = value.span.end_line == number and value.span.column > column
    if line.span is None or line.path != key.path or not is_inline:
        return line
    if line.span.end_column - line.span.column != text.widths[number - 1]:
        return line
    shift = line.span.column - 1
    return line._replace(
        span=Span(line.line, column + shift, line.line, value.span.end_column + shift)
    )


def region(resource: Resource) -> Value[str]:
    """Return the region that a resource or its provider sets; absent if neither does."""
    if "region" in resource.arguments and resource.has("region"):
        return text(resource.value("region"))
    # Pulumi's explicit provider is not evaluated, and ignores the region of the stack.
    for path in ("provider", "provider.region"):
        if path in resource.destination:
            return text(resource.destination[path])
    return absent()
