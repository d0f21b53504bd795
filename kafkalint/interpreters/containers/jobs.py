"""The topics and other effects of the commands that a container runs."""

import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace
from functools import partial

from kafkalint.core.requirement_ids import REQUIREMENT_IDS
from kafkalint.core.values import Origin, Value
from kafkalint.interpreters.commands import SERVER, STORAGE_TOOL, may_have_commands, topics
from kafkalint.interpreters.commands.calls import Call
from kafkalint.interpreters.commands.effects import effect_of, has_unresolved_key
from kafkalint.interpreters.commands.operations import CHANGING_TOOL
from kafkalint.interpreters.commands.run import Script
from kafkalint.interpreters.containers.roles import DescribedContainer
from kafkalint.model import Topic
from kafkalint.model.commands import CommandEffect
from kafkalint.syntax.text import Lines, Text

_MAX_LOCATED = 200
"""The number of commands located exactly; the rest are located at the start of the line."""


@dataclass(frozen=True)
class ContainerCommand:
    """A command's effect, its topic, and the servers ("kafka:9092") that it is pointed to."""

    effect: CommandEffect
    topic: Topic | None
    servers: str


def read(described: DescribedContainer) -> Iterator[ContainerCommand]:
    """Yield the relevant commands of a container's command line and of its scripts."""
    start = described.start
    code = start.text.or_else("")
    if not may_have_commands(code.encode(errors="replace")) and not CHANGING_TOOL.search(code):
        return
    line = Script(Text("", start.line), described.environment)
    for number, call in enumerate(line.calls):
        origin = start.text.origins[0]
        anchor = origin
        if number < _MAX_LOCATED:
            earlier_calls = _word(call.program).findall(start.line, 0, call.start)
            origin = _locate(described, call.program, len(earlier_calls))
            anchor = _locate(described, topics.topic_name(call))
        yield from _command(described, call, origin, partial(_value_at, anchor))

    for path, content in start.scripts:
        text = described.files.script_text(path)
        if text is None:
            continue
        script = Script(text._replace(content=content), described.environment)
        for call in script.calls:
            locate = partial(script.located, call)
            yield from _command(described, call, call.origin, locate)


def _command(
    described: DescribedContainer, call: Call, origin: Origin, locate: topics.Locate
) -> Iterator[ContainerCommand]:
    effect = effect_of(call, origin)
    if effect is None:
        return
    if call.program == SERVER and not has_unresolved_key(call):
        effect = CommandEffect(SERVER, origin)  # The node has its overrides.
    elif effect.edited_files and described.role == "kafka":
        effect = replace(effect, edited_files=())  # The node has the result.
    yield ContainerCommand(effect, topics.topic_of(call, locate), topics.servers(call))


def unknown_edit(origin: Origin, commands: Iterable[ContainerCommand]) -> ContainerCommand:
    """Return the command at `origin`, which edits the broker's file and is not evaluated."""
    effect = CommandEffect("sh", origin)
    for command in commands:
        location = command.effect.origin
        is_on_line = (location.path, location.line) == (origin.path, origin.line)
        if is_on_line and command.effect.program not in (SERVER, STORAGE_TOOL):
            effect = command.effect
    return ContainerCommand(replace(effect, breaks=REQUIREMENT_IDS), None, "")


def _value_at(origin: Origin, name: str, text: str) -> Value[str]:
    return Value(text, (origin,))


def _word(text: str) -> re.Pattern[str]:
    return re.compile(rf"(?<![\w.-]){re.escape(text)}(?=\.sh\b|[^\w.-]|\Z)")


def _locate(described: DescribedContainer, word: str, skipped: int = 0) -> Origin:
    """Locate a word in the command line, after `skipped` occurrences, or else the line itself."""
    if not word:
        return described.start.text.origins[0]
    for logical, scalar in described.command_line:
        text = scalar.embedded_text()
        matches = list(_word(word).finditer(text.content))
        if skipped < len(matches):
            return Lines(text).origin(*matches[skipped].span())._replace(logical=logical)
        skipped -= len(matches)
    return described.start.text.origins[0]
