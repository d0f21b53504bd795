"""The environment of a broker on a machine, from systemd units, drop-ins and environment files.

The order of precedence follows systemd.exec(5): `Environment=`, then `EnvironmentFile=`. The start
command can override both.
"""

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from fnmatch import fnmatchcase
from itertools import pairwise
from posixpath import basename, dirname, join, normpath

from kafkalint.core.phrases import phrase
from kafkalint.core.prefixes import common_prefix
from kafkalint.core.regex import regex
from kafkalint.core.values import Value, absent, unknown
from kafkalint.interpreters.commands.effects import MEMORY_FILE_SYSTEM
from kafkalint.interpreters.commands.overrides import STARTS_KAFKA
from kafkalint.model.commands import CommandEffect
from kafkalint.syntax.placeholders import placeholder

UNIT = regex(r"\.service(?:\.j2)?$")
MOUNT_UNIT = regex(r"\.mount(?:\.j2)?$")
ENVIRONMENT_FILE = regex(
    r"(?:^|/)(?:(?:default|sysconfig)/kafka(?:[-_](?:server|broker))?|kafka[-_.]env(?:\.sh)?)"
    r"(?:\.j2)?$"
)
"""Conventional names, which count only if no unit shows which files it loads."""

PACKAGED_UNITS = ("kafka.service", "confluent-kafka.service", "confluent-server.service")
_SUFFIXES = (".service", ".mount", ".properties")
_LOADS_SCRIPT = regex(r"""[\s'";](?:source|\.) """)
_WORD = regex(r"""(?:\{\{[^{}]{0,300}\}\}|"[^"]*+"|'[^']*+'|\S)++""")
_QUOTED = regex(r"""(["'])(.*?)\1""")
_REFERENCE = regex(r"\$(\w+)|\$\{(\w+)\}")
_VARIABLE_PART = regex(r"\{\{[^{}]{0,300}\}\}|\$\w+|\$\{\w+\}|%[a-zA-Z]")
_COMMAND_KEYS = ("ExecStartPre", "ExecStart", "ExecStartPost")
_EXECUTABLE_PREFIXES = "@-:+!"
_SPECIFIER = regex(r"%([a-zA-Z])")
_MAX_EXPANDED_LENGTH = 10_000

_WORD_LISTS = regex(
    r"After|Before|Wants|Requires|Requisite|BindsTo|PartOf|Conflicts|OnFailure|\w+By|\w+Paths"
    r"|\w+MountsFor|\w+Status|\w+Capabilities|CapabilityBoundingSet|SupplementaryGroups"
    r"|IPAddress\w+|SystemCallFilter|RestrictAddressFamilies|\w+Environment"
)
_LINE_LISTS = regex(r"(?:Exec|Condition|Assert|IO\w+Max|Device|SocketBind|LoadCredential)\w*")
"""With `_WORD_LISTS`, the directives that add up. For any other, the last line applies."""
_STARTS_ZOOKEEPER = regex(r"zookeeper-server-start|zkServer|QuorumPeerMain")
_OVERRIDE = regex(r" --override[ =]\S++")
_TIME_SPAN = regex(r"(?:(\d{1,9}) ?h ?)?(?:(\d{1,9}) ?m(?:in)? ?)?(?:(\d{1,9}) ?(?:s|sec)?)?")


@dataclass(frozen=True)
class Line:
    """A `key=value` line; `is_certain` is false under an undecided condition of a template."""

    key: str
    value: Value[str]
    is_certain: bool = True


type ServiceFiles = Mapping[str, Sequence[Line]]
"""The lines of files, by their path on the host or else in the repository."""


@dataclass(frozen=True)
class ServiceUnit:
    """The lines of a unit and its drop-ins. `path` is empty if the unit is not in the files."""

    path: str = ""
    lines: Sequence[Line] = ()

    def directives(self, *keys: str) -> list[Line]:
        """Return the lines with any of these names, in order."""
        return [line for line in self.lines if line.key in keys]

    def commands(self) -> Iterator[Line]:
        """Yield the commands that start it, with a placeholder for each specifier such as `%i`."""
        for key in _COMMAND_KEYS:
            for line in self.effective_lines(key):
                command = _SPECIFIER.sub(r"${%\1}", line.value.data.lstrip(_EXECUTABLE_PREFIXES))
                yield replace(line, value=line.value.with_data(command))

    def effective_lines(self, key: str) -> list[Line]:
        """Return the lines of a directive after the last empty one, which resets the list."""
        lines: list[Line] = []
        for line in self.directives(key):
            if line.value.data:
                lines.append(line)
            elif line.is_certain:
                lines = []
            else:
                lines = [replace(earlier, is_certain=False) for earlier in lines]
        return lines

    def setting(self, *keys: str) -> Value[str]:
        """Return the last value of a directive with any of these names."""
        lines = self.directives(*keys)
        if not lines:
            return absent()
        last = lines[-1]
        if last.is_certain:
            return last.value
        return unknown(phrase("template.conditional-key", key=last.key), *last.value.origins)


def installed_path(source: str, target: str) -> str:
    """Return the path that a file gets from a `dest`, which may be a directory or unknown."""
    if not target:
        return source.removesuffix(".j2")
    lacks_suffix = source.endswith(_SUFFIXES) and "." not in basename(target)
    if lacks_suffix or target.endswith(("/", "}}", ".d")):
        return join(target, _installed_name(source))
    return target


def starts_kafka(path: str, lines: Sequence[Line]) -> bool:
    """Return whether a file is a unit that starts a broker or a controller."""
    return bool(UNIT.search(path)) and any(STARTS_KAFKA.search(line.value.data) for line in lines)


def unit_of(files: ServiceFiles, properties_path: str) -> ServiceUnit:
    """Return the unit whose start command names a property file, unless several do equally."""
    paths = [path for path, lines in files.items() if starts_kafka(path, lines)]
    if not paths:  # A package may supply the unit itself.
        return ServiceUnit(lines=_drop_ins(files, PACKAGED_UNITS))
    by_rank: dict[tuple[int, int], list[ServiceUnit]] = {}
    for path in paths:
        unit = unit_at(files, path)
        pattern = _properties_pattern(files, unit)
        if not fnmatchcase(basename(properties_path), basename(pattern)):
            continue
        shared_end = common_prefix([pattern.split("/")[::-1], properties_path.split("/")[::-1]])
        is_adjacent = dirname(path) == dirname(properties_path)
        by_rank.setdefault((len(shared_end), is_adjacent), []).append(unit)
    best = by_rank[max(by_rank)] if by_rank else []
    return best[0] if len(best) == 1 else ServiceUnit()


def unit_at(files: ServiceFiles, path: str) -> ServiceUnit:
    """Return a unit with its drop-ins."""
    return ServiceUnit(path, [*files[path], *_drop_ins(files, [_installed_name(path)])])


def _drop_ins(files: ServiceFiles, unit_names: Sequence[str]) -> list[Line]:
    directories = {f"{name}.d" for name in unit_names}
    paths = sorted(path for path in files if basename(dirname(path)) in directories)
    return [line for path in paths for line in files[path]]


def _properties_pattern(files: ServiceFiles, unit: ServiceUnit) -> str:
    """Return the path that a unit passes to Kafka, with `*` for its unknown parts."""
    start_command = unit.setting("ExecStart")
    if not start_command.is_known:
        return "*"
    command = _expanded("", start_command, broker_environment(files, unit))
    words = [word for word in _command_words(command.data) if word != "-daemon"]
    for program, argument in pairwise(words):
        if STARTS_KAFKA.search(program):
            return _VARIABLE_PART.sub("*", argument.partition(">")[0])
    return "*"


def broker_environment(files: ServiceFiles, unit: ServiceUnit) -> dict[str, Value[str]]:
    """Return the variables of the broker that a unit starts."""
    environment: dict[str, Value[str]] = {}
    for line in unit.directives("Environment"):
        if line.is_certain and not line.value.data:
            environment.clear()
        environment.update(_assignments(_words(line.value.data), line))

    for path in _loaded_files(files, unit):
        _load(files[path], environment)

    if commands := unit.directives("ExecStart"):
        environment.update(_assignments(_command_words(commands[-1].value.data), commands[-1]))

    port = environment.get("JMX_PORT")
    if port is not None and _may_set_other_variables(files, unit):
        # Kafka's default applies only if nothing sets this variable.
        environment.setdefault("KAFKA_JMX_OPTS", Value("$KAFKA_JMX_OPTS", port.origins))
    return environment


def effective_directives(files: ServiceFiles, unit: ServiceUnit) -> dict[str, Value[str]]:
    """Return what applies of a unit and its drop-ins, in one form for each meaning.

    The items of a list are under their index, as in "After.0", and variables are under "env.NAME".
    """
    fields = {f"env.{name}": value for name, value in broker_environment(files, unit).items()}
    for key in dict.fromkeys(line.key for line in unit.lines):
        if key.isalnum():  # no section or comment
            for index, value in enumerate(_effective_values(files, unit, key)):
                fields[f"{key}.{index}"] = value
    return fields


def memory_file_systems(files: ServiceFiles, unit: ServiceUnit) -> Iterator[CommandEffect]:
    """Yield the tmpfs mounts that a unit may see: those of mount units, and its own.

    `BindPaths=` and `StateDirectory=` bring directories of the host back (systemd.exec(5)).
    """
    for path in filter(MOUNT_UNIT.search, files):
        mount = unit_at(files, path)
        for line in mount.directives("Type") or mount.directives("What"):
            if MEMORY_FILE_SYSTEM.fullmatch(line.value.data):
                for where in mount.directives("Where"):
                    program = f"{line.key}={line.value.data}"
                    yield CommandEffect(
                        program, line.value.origins[0], memory_path=where.value.data
                    )

    bound = [word.split(":")[:2][-1].lstrip("-") for word in _certain_words(unit, "BindPaths")]
    bound += (join("/var/lib", word) for word in _certain_words(unit, "StateDirectory"))
    for line in unit.effective_lines("TemporaryFileSystem"):
        for word in _words(line.value.data):
            yield CommandEffect(
                line.key,
                line.value.origins[0],
                memory_path=word.partition(":")[0],
                bound_paths=frozenset(map(normpath, bound)),
            )


def _certain_words(unit: ServiceUnit, key: str) -> list[str]:
    lines = (line for line in unit.effective_lines(key) if line.is_certain)
    return [word for line in lines for word in _words(line.value.data)]


def zookeeper_directives(files: ServiceFiles) -> dict[str, Value[str]]:
    """Return the `effective_directives` of the first unit that starts ZooKeeper."""
    for path in filter(UNIT.search, files):
        unit = unit_at(files, path)
        if any(_STARTS_ZOOKEEPER.search(line.value.data) for line in unit.directives("ExecStart")):
            return effective_directives(files, unit)
    return {}


def _effective_values(files: ServiceFiles, unit: ServiceUnit, key: str) -> list[Value[str]]:
    lines = unit.effective_lines(key)
    if key == "Environment":  # The variables stand for the others.
        return [line.value for line in lines if not line.is_certain]
    if key == "EnvironmentFile":
        return [line.value for line in lines if _find_environment_file(files, line) is None]
    if _WORD_LISTS.fullmatch(key):
        return [line.value.with_data(word) for line in lines for word in line.value.data.split()]
    if _LINE_LISTS.fullmatch(key):
        return [line.value.map(_without_overrides) for line in lines]
    return [line.value.map(_seconds) if key.endswith("Sec") else line.value for line in lines[-1:]]


def _without_overrides(command: str) -> str:
    """Return a command without the options that become settings."""
    return _OVERRIDE.sub("", " ".join(command.split()))


def _seconds(time_span: str) -> str:
    """Return the seconds of a span such as "2min 30s" (systemd.time(7)), or else the text."""
    match = _TIME_SPAN.fullmatch(time_span)
    if match is None:
        return time_span
    hours, minutes, seconds = map(int, match.groups("0"))
    return str((hours * 60 + minutes) * 60 + seconds)


def _loaded_files(files: ServiceFiles, unit: ServiceUnit) -> Iterator[str]:
    """Yield the environment files that a unit or its start command loads, in order."""
    for line in _environment_file_lines(unit):
        path = _find_environment_file(files, line)
        if path is not None and line.is_certain:
            yield path
    if not unit.lines or _loads_script(unit):
        yield from filter(ENVIRONMENT_FILE.search, files)


def _may_set_other_variables(files: ServiceFiles, unit: ServiceUnit) -> bool:
    """Return whether a script, an unread file or an unresolved name may add variables."""
    if _loads_script(unit) or has_missing_environment_file(files, unit):
        return True
    if not all(line.is_certain for line in _environment_file_lines(unit)):
        return True
    words = [word for line in unit.directives("Environment") for word in _words(line.value.data)]
    return any(placeholder(word.partition("=")[0]) for word in words)


def _loads_script(unit: ServiceUnit) -> bool:
    return any(_LOADS_SCRIPT.search(line.value.data) for line in unit.directives("ExecStart"))


def has_missing_environment_file(files: ServiceFiles, unit: ServiceUnit) -> bool:
    """Return whether a unit loads a file that is not among `files`, and may set any variable."""
    lines = _environment_file_lines(unit)
    return any(_find_environment_file(files, line) is None for line in lines)


def _environment_file_lines(unit: ServiceUnit) -> list[Line]:
    return [line for line in unit.directives("EnvironmentFile") if line.value.data]


def _installed_name(path: str) -> str:
    return basename(path).removesuffix(".j2")


def _find_environment_file(files: ServiceFiles, line: Line) -> str | None:
    """Return the file at the path of an `EnvironmentFile=`, or else the only one with its name."""
    installed_path = line.value.data.removeprefix("-")  # The prefix makes the file optional.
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
            reason = phrase("template.conditional-key", key=name)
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
                environment[name] = unknown(
                    phrase("value.several-lines", name=name), *value.origins
                )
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
