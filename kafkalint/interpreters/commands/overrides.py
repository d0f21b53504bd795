"""The `--override key=value` options of kafka-server-start, which outrank the broker's file."""

from collections.abc import Iterator
from dataclasses import dataclass
from functools import lru_cache

from kafkalint.core.regex import regex
from kafkalint.interpreters.commands.calls import PRINTERS, is_resolved
from kafkalint.syntax import shell

STARTS_KAFKA = regex(r"kafka-server-start|kafka\.Kafka\b")
_OVERRIDE = regex(rf"--override[\"']?(?:[\s=]|\\\n)+({shell.WORD})")


@dataclass(frozen=True)
class Override:
    """A setting on the command line.

    Attributes:
        key: Its key.
        text: Its unexpanded value.
        is_conditional: Whether Kafka may start without it.
    """

    key: str
    text: str
    is_conditional: bool


@lru_cache(maxsize=8)
def read_overrides(script: str) -> tuple[Override, ...]:
    """Return the overrides of a start script, including those that it collects in variables."""
    return tuple(_overrides(script))


def _overrides(script: str) -> Iterator[Override]:
    for match in _OVERRIDE.finditer(script):
        key, equals, text = match[1].lstrip("\"'").partition("=")
        if not equals or not is_resolved(key) or _is_only_text(script, match.start()):
            continue
        yield Override(
            key=key.strip(),
            text=text.strip().strip("\"'"),
            is_conditional=is_optional(script, match.end() - 1),
        )


def _is_only_text(script: str, offset: int) -> bool:
    """Return whether an offset is in a comment or a message."""
    for command in shell.commands(script):
        if command.start <= offset < command.end:
            return command.program in PRINTERS and not command.outputs
    line_start = script.rfind("\n", 0, offset) + 1
    return "#" in script[line_start:offset]


def is_optional(script: str, offset: int) -> bool:
    """Return whether the server may start without the command at an offset of its script."""
    return any(offset in span for span in _optional_spans(script))


@lru_cache(maxsize=8)
def _optional_spans(script: str) -> tuple[range, ...]:
    """Return the offsets of the conditional commands, except the only one that starts Kafka."""
    commands = shell.commands(script)
    servers = [command for command in commands if STARTS_KAFKA.search(command.text)]
    return tuple(
        range(command.start, command.end)
        for command in commands
        if command.is_conditional and [command] != servers
    )
