"""The user data of a machine as a script, with placeholders for what is unknown or secret."""

import base64
from bisect import bisect_right
from collections.abc import Collection, Mapping
from dataclasses import dataclass, field

from kafkalint.core.phrases import Reason, phrase
from kafkalint.core.regex import regex
from kafkalint.core.unknown_reasons import because
from kafkalint.core.values import Origin, Value, unknown
from kafkalint.interpreters.scripts.files import Obstacle
from kafkalint.interpreters.scripts.source import ScriptSource
from kafkalint.interpreters.stacks.assembled_text import (
    Base64,
    LocatedText,
    Substitution,
    UndecidedLines,
    is_scalar,
    substitutions_of,
)
from kafkalint.interpreters.stacks.resource import Reference, Resource
from kafkalint.knowledge.secrets.detection import is_distinct

_ARGUMENTS = (
    ("user_data_base64",),
    ("user_data",),
    ("metadata_startup_script",),
    ("metadata", "startup-script"),
)
_SECRET = "${secret.value}"
_HASH = regex(r"[0-9a-f]{40}")
"""The SHA-1 that the AWS provider stores instead of the text, for instances before version 6."""
_OTHER_FORMATS = {
    "#cloud-config": regex(r"\s*(?:## template: ?jinja\s+)?#cloud-config"),
    "MIME multipart": regex(r"(?i)\s*(?:content-type: multipart/|mime-version:)"),
}
_NAME = regex(r"\$\{([\w.]{1,99})\}")
_NOT_IN_NAME = regex(r"[^\w.\[\]-]+")
_LINE_BREAK = regex(r"\n")
_ONLY_HASH = phrase("machine.hash")
_BINARY = phrase("machine.binary")


@dataclass(frozen=True)
class UserData:
    """The script that a machine runs at its first start.

    Attributes:
        script: Its text; empty if there is none, or none of it is known.
        placeholders: The value for which each placeholder in the text stands.
        obstacle: Why the text is not the whole script, or not a script.
        files: The files that hold the text.
    """

    script: ScriptSource
    placeholders: Mapping[str, Value[object]] = field(default_factory=dict)
    obstacle: Obstacle | None = None
    files: frozenset[str] = frozenset()

    @property
    def reasons(self) -> dict[str, Reason]:
        """Why the value of each placeholder is unknown."""
        return {name: _reason(value) for name, value in self.placeholders.items()}


def placeholder_of(reference: Reference) -> str:
    """Return the placeholder that stands for an attribute in a script."""
    return "${" + _NOT_IN_NAME.sub("_", str(reference).replace('"', "")) + "}"


def read(resource: Resource, secrets: Collection[str]) -> UserData:
    """Return the user data of a machine, without the values in `secrets`."""
    argument = resource.value(*argument_path(resource))
    origin = next(iter(argument.origins), resource.anchor)
    value = _decoded(argument)
    if reason := _unreadable_reason(value):
        return UserData(ScriptSource.at("", origin), obstacle=Obstacle(reason, origin))

    text = value.known_part if isinstance(value.known_part, str) else ""
    lines = text.lines if isinstance(text, LocatedText) else ()
    builder = _ScriptBuilder(text, lines or (origin,))
    distinct_secrets = [secret for secret in secrets if is_distinct(secret)]
    for substitution in substitutions_of(text):
        builder.substitute(substitution, distinct_secrets)
    return builder.finish()


def argument_path(resource: Resource) -> tuple[str, ...]:
    """Return the argument with the script. A plan has unknown values for the unused ones."""
    if resource.type.startswith("azurerm_"):
        return ("custom_data",)  # It has `user_data` too, but does not run it.
    present = [path for path in _ARGUMENTS if resource.has(*path)]
    with_text = [path for path in present if isinstance(resource.value(*path).known_part, str)]
    return (*with_text, *present, ("user_data",))[0]


def _decoded(value: Value[object]) -> Value[object]:
    text = value.known_part
    if isinstance(text, Base64):
        return text.value
    if not value.is_known or not isinstance(text, str):
        return value
    if _HASH.fullmatch(text):
        return unknown(_ONLY_HASH)
    try:
        return value.with_data(base64.b64decode(text, validate=True).decode())
    except UnicodeDecodeError:
        return unknown(_BINARY)
    except ValueError:
        return value


def _unreadable_reason(value: Value[object]) -> Reason | None:
    """Return why no part of the text can be read, or None."""
    if value.is_absent:
        return None
    substituted = [substitution.value for substitution in substitutions_of(value.known_part)]
    if value.sensitive and not any(part.sensitive for part in substituted):
        return phrase("machine.secret")
    if (value.is_known and isinstance(value.data, str)) or substituted:
        return None
    if value.reason in (_ONLY_HASH, _BINARY):
        return value.reason
    return because(phrase("machine.unknown"), _reason(value))


def _reason(value: Value[object]) -> Reason:
    if isinstance(value.or_else(None), Reference):
        return phrase("stack.after-creation", name=str(value.known_part))
    return value.reason


class _ScriptBuilder:
    """The text of user data, in which substitutions are replaced from the first to the last."""

    def __init__(self, text: str, lines: tuple[Origin, ...]) -> None:
        self._text = text
        self._lines = lines
        self._line_ends = [match.end() for match in _LINE_BREAK.finditer(text)]
        self._position = 0
        self._parts: list[str] = []
        self._origins = [lines[0]]  # of the lines of the result
        self._placeholders: dict[str, Value[object]] = {}
        self._obstacles = [
            Obstacle(phrase("machine.format", format=name), lines[0])
            for name, start in _OTHER_FORMATS.items()
            if start.match(text)
        ]

    def substitute(self, substitution: Substitution, secrets: Collection[str]) -> None:
        """Replace an unknown or secret value, which the script's commands could take apart."""
        start, end, value = substitution
        start = max(start, 0)  # `trimspace` may have cut it.
        text = self._text[start:end]
        is_literal = value.is_known and is_scalar(value.data)
        if is_literal and (value.sensitive or any(secret in text for secret in secrets)):
            name = _SECRET
            value = unknown(phrase("machine.secret-value"))
        elif is_literal:
            return
        elif isinstance(value.known_part, Reference):
            name = placeholder_of(value.known_part)
        else:
            name = _unknown_placeholder(text)
        if isinstance(value.known_part, UndecidedLines):
            reason = because(phrase("machine.directive"), value.reason)
            self._obstacles.append(Obstacle(reason, self._origin(start)))
        self._copy_until(start)
        self._parts.append(name)
        self._placeholders[name] = value
        self._position = end

    def finish(self) -> UserData:
        """Return the result."""
        self._copy_until(len(self._text))
        content = "".join(self._parts)
        line_ends = [match.end() for match in _LINE_BREAK.finditer(content)]
        origins = self._origins
        script = ScriptSource(content, lambda start, _: origins[bisect_right(line_ends, start)])
        obstacle = next(iter(self._obstacles), None)
        files = frozenset(origin.path for origin in origins)
        return UserData(script, self._placeholders, obstacle, files)

    def _copy_until(self, end: int) -> None:
        self._parts.append(self._text[self._position : end])
        for match in _LINE_BREAK.finditer(self._text, self._position, end):
            self._origins.append(self._origin(match.end()))

    def _origin(self, offset: int) -> Origin:
        number = bisect_right(self._line_ends, offset)
        return self._lines[min(number, len(self._lines) - 1)]


def _unknown_placeholder(text: str) -> str:
    """Return a placeholder with a dot, which no shell variable has."""
    match = _NAME.fullmatch(text)
    name = match[1] if match else "value"
    return "${" + (name if "." in name else f"input.{name}") + "}"
