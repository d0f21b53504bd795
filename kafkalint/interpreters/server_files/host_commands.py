"""The commands that run on a broker's host: those of its units and tasks, and their scripts."""

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from posixpath import basename

from kafkalint.core.phrases import phrase
from kafkalint.core.values import Value, unknown
from kafkalint.interpreters.commands import SERVER, SERVER_FILES, topics
from kafkalint.interpreters.commands.calls import Call, is_resolved
from kafkalint.interpreters.commands.effects import effect_of, has_unresolved_key
from kafkalint.interpreters.commands.overrides import is_optional, read_overrides
from kafkalint.interpreters.commands.run import Script
from kafkalint.interpreters.systemd import (
    ServiceFiles,
    ServiceUnit,
    broker_environment,
    has_missing_environment_file,
)
from kafkalint.knowledge.images.configuration import conceal
from kafkalint.model import Topic
from kafkalint.model.commands import CommandEffect
from kafkalint.syntax.text import Text

_MAX_SCRIPTS = 20


@dataclass(frozen=True)
class HostCommands:
    """The scripts that run on a host.

    Attributes:
        scripts: All of them, including `starting`.
        starting: Those of the broker's unit. Without any, a start command must name its file.
        file_name: The name of the broker's file on the host.
    """

    scripts: Sequence[Script]
    starting: Sequence[Script]
    file_name: str

    def overrides(self) -> dict[str, Value[str]]:
        """Return the settings on the broker's command line."""
        settings: dict[str, Value[str]] = {}
        for script, call in self._starts():
            settings.update(_overrides(script, call))
        return settings

    def topics(self) -> Iterator[Topic]:
        """Yield the topics of the commands that certainly run."""
        for script in self.scripts:
            if script.is_certain:
                yield from topics.script_topics(script)

    def effects(self) -> Iterator[CommandEffect]:
        """Yield the effects of all commands, except those that `overrides` accounts for."""
        starts = [call for _, call in self._starts()]
        for script in self.scripts:
            for call in script.calls:
                effect = effect_of(call, call.origin)
                if effect is None:
                    continue
                if call in starts and not has_unresolved_key(call):
                    effect = CommandEffect(SERVER, effect.origin)
                elif self.file_name in map(basename, effect.edited_files):
                    # Only this host knows the name under which the file is installed.
                    effect = replace(effect, edited_files=SERVER_FILES)
                elif script.is_on_one_host:
                    effect = replace(effect, starts_quorum=False)
                yield effect

    def _starts(self) -> Iterator[tuple[Script, Call]]:
        for script in self.scripts:
            for call in script.calls:
                if call.program != SERVER:
                    continue
                names_file = self.file_name in map(basename, call.arguments)
                if script in self.starting or (names_file and not self.starting):
                    yield script, call


def unit_scripts(files: ServiceFiles, unit: ServiceUnit) -> Iterator[Script]:
    """Yield the commands that systemd runs to start a unit (systemd.service(5))."""
    environment = broker_environment(files, unit)
    if has_missing_environment_file(files, unit):
        environment = _with_open_values(environment)
    for line in unit.commands():
        origin = line.value.origins[0]
        text = Text(origin.path, line.value.data, within=origin.span)
        yield Script(text, environment, line.is_certain)


def _with_open_values(environment: Mapping[str, Value[str]]) -> dict[str, Value[str]]:
    """Keep only the keys that the variables override, because a file may replace any value."""
    result = {}
    for name, value in environment.items():
        overrides = read_overrides(value.or_else(""))
        options = [f"--override {override.key}=${name}" for override in overrides]
        if options:
            result[name] = value.with_data(" ".join(options))
    return result


def with_called_scripts(
    scripts: Iterable[Script], find: Callable[[str], Script | None]
) -> list[Script]:
    """Return the scripts and those that they call, which `find` loads by file name."""
    result = list(scripts)
    loaded: set[str] = set()
    for caller in result:  # The list grows.
        for name in caller.called_names():
            if name in loaded or len(loaded) == _MAX_SCRIPTS:
                continue
            if called := find(name):
                loaded.add(name)
                is_certain = caller.is_certain and called.is_certain
                result.append(
                    replace(called, environment=caller.environment, is_certain=is_certain)
                )
    return result


def _overrides(script: Script, start: Call) -> Iterator[tuple[str, Value[str]]]:
    content = script.text.content
    # Options that are collected under a condition or in an array are not among the arguments.
    for override in read_overrides(content):
        reason = phrase("command.unresolved", name=override.key)
        yield override.key, unknown(reason, start.origin)

    is_certain = script.is_certain and not is_optional(content, start.start)
    for key, text in topics.settings(start).items():
        value = _located(script, start, key, text)
        if is_certain and is_resolved(text):
            yield key, conceal(key, value)
        else:
            yield key, unknown(phrase("command.unresolved", name=key), *value.origins)


def _located(script: Script, start: Call, key: str, text: str) -> Value[str]:
    """Locate an override at the variable that supplies it, and at the command."""
    value = script.located(start, key, text)
    command = script.text.content[start.start : start.command.end]
    if f"{key}={text}" in command:
        return value
    for name, variable in script.environment.items():
        data = variable.or_else("")
        if name in command and (data == text or f"{key}={text}" in data):
            return value.at((*variable.origins, *value.origins))
    return value
