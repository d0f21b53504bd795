"""The environment of a broker on a machine, from systemd units, drop-ins and environment files.

The order of precedence follows systemd.exec(5): `Environment=`, then `EnvironmentFile=`. The start
command can override both.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from itertools import pairwise
from posixpath import basename, dirname

from kafkalint.core.regex import regex
from kafkalint.core.values import Value, unknown
from kafkalint.syntax.placeholders import placeholder

UNIT = regex(r"\.service(?:\.j2)?$")
STARTS_KAFKA = regex(r"kafka-server-start|kafka\.Kafka\b")
ENVIRONMENT_FILE = regex(
    r"(?:^|/)(?:(?:default|sysconfig)/kafka(?:[-_](?:server|broker))?|kafka[-_.]env(?:\.sh)?)"
    r"(?:\.j2)?$"
)
"""Conventional names, which count only if no unit shows which files it loads."""

PACKAGED_UNITS = ("kafka.service", "confluent-kafka.service", "confluent-server.service")
_LOADS_SCRIPT = regex(r"""[\s'";](?:source|\.) """)
_WORD = regex(r"""(?:\{\{[^{}]{0,300}\}\}|"[^"]*+"|'[^']*+'|\S)++""")
_QUOTED = regex(r"""(["'])(.*?)\1""")
_REFERENCE = regex(r"\$(\w+)|\$\{(\w+)\}")
_MAX_EXPANDED_LENGTH = 10_000


@dataclass(frozen=True)
class Line:
    """A `key=value` line; `is_certain` is false under an undecided condition of a template."""

    key: str
    value: Value[str]
    is_certain: bool = True


ServiceFiles = Mapping[str, Sequence[Line]]
"""The lines of files, by their path on the host or else in the repository."""


def broker_environment(files: ServiceFiles, properties_name: str) -> dict[str, Value[str]]:
    """Return the variables of the broker whose property file has this name."""
    unit = _broker_unit(files, properties_name)
    commands = [line for line in unit if line.key == "ExecStart"]
    loads_script = any(_LOADS_SCRIPT.search(line.value.data) for line in commands)
    has_unread_source = loads_script
    environment: dict[str, Value[str]] = {}

    for line in unit:
        if line.key != "Environment":
            continue
        if line.is_certain and not line.value.data:
            environment.clear()
        words = _words(line.value.data)
        environment.update(_assignments(words, line))
        has_unread_source |= any(placeholder(word.partition("=")[0]) for word in words)

    for line in unit:
        if line.key != "EnvironmentFile" or not line.value.data:
            continue
        path = _find(files, line.value.data.removeprefix("-"))
        if path is None or not line.is_certain:
            has_unread_source = True
        else:
            _load(files[path], environment)

    if loads_script or not unit:
        for path in filter(ENVIRONMENT_FILE.search, files):
            _load(files[path], environment)

    for line in commands[-1:]:
        environment.update(_assignments(_command_words(line.value.data), line))

    port = environment.get("JMX_PORT")
    if has_unread_source and port is not None:
        # Kafka's default applies only if nothing sets this variable.
        environment.setdefault("KAFKA_JMX_OPTS", Value("$KAFKA_JMX_OPTS", port.origins))
    return environment


def _broker_unit(files: ServiceFiles, properties_name: str) -> list[Line]:
    """Return the lines of the units that may start the broker, with their drop-ins."""
    commands = {
        path: " ".join(line.value.data for line in lines if line.key == "ExecStart")
        for path, lines in files.items()
        if UNIT.search(path)
    }
    kafka_units = [path for path, command in commands.items() if STARTS_KAFKA.search(command)]
    own_units = [path for path in kafka_units if f"/{properties_name}" in commands[path]]
    units = own_units or kafka_units
    # A package may supply the unit itself.
    names = [_installed_name(path) for path in units] or PACKAGED_UNITS
    directories = {f"{name}.d" for name in names}
    drop_ins = sorted(path for path in files if basename(dirname(path)) in directories)
    return [line for path in (*units, *drop_ins) for line in files[path]]


def _installed_name(path: str) -> str:
    return basename(path).removesuffix(".j2")


def _find(files: ServiceFiles, installed_path: str) -> str | None:
    """Return the file with this path, or else the only one with its name."""
    if installed_path in files:
        return installed_path
    name = basename(installed_path)
    directory = basename(dirname(installed_path))
    named = [path for path in files if _installed_name(path) == name]
    matches = [path for path in named if basename(dirname(path)) == directory] or named
    return matches[0] if len(matches) == 1 else None


def _words(text: str) -> list[str]:
    """Split text at spaces outside quotes and Jinja expressions, and remove the quotes."""
    return [_QUOTED.sub(r"\2", word) for word in _WORD.findall(text)]


def _command_words(command: str) -> list[str]:
    words = _words(command)
    for option, script in pairwise(words):
        if option == "-c":
            return [word.removesuffix(";") for word in _words(script)]
    return words


def _assignments(words: Sequence[str], line: Line) -> Iterator[tuple[str, Value[str]]]:
    for word in words:
        name, equals, text = word.partition("=")
        if not equals or not name.isidentifier():
            continue
        if line.is_certain:
            yield name, line.value.with_data(text)
        else:
            reason = f"{name} depends on conditions of the template"
            yield name, unknown(reason, *line.value.origins)


def _load(lines: Sequence[Line], environment: dict[str, Value[str]]) -> None:
    """Add the variables of an environment file."""
    for line in lines:
        text = line.value.data.partition(" #")[0]
        words = _words(text)
        if line.key != "export":
            words = [f"{line.key}={' '.join(words)}"]
        for name, value in _assignments(words, line):
            if _has_open_quote(text):
                environment[name] = unknown(f"{name} spans several lines", *value.origins)
            else:
                environment[name] = _expanded(name, value, environment)


def _has_open_quote(text: str) -> bool:
    unquoted = _QUOTED.sub("", text)
    return '"' in unquoted or "'" in unquoted


def _expanded(name: str, value: Value[str], environment: Mapping[str, Value[str]]) -> Value[str]:
    """Replace references to earlier variables, as in `OPTS="$OPTS -Dkey=value"`."""

    def replacement(reference: re.Match[str]) -> str:
        referenced = reference[1] or reference[2]
        earlier = environment.get(referenced)
        if earlier is None:
            return "" if referenced == name else reference[0]
        if not earlier.is_known or earlier.sensitive:
            return reference[0]
        is_too_long = len(earlier.data) * reference_count > _MAX_EXPANDED_LENGTH
        return reference[0] if is_too_long else earlier.data

    reference_count = value.or_else("").count("$")
    return value.map(lambda text: _REFERENCE.sub(replacement, text))
