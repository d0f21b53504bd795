"""The systemd, Log4j and MirrorMaker files and the scripts near a broker's file.

Each file becomes a related service with the relevant lines as settings, so that rules and fixes
treat it like any other service. A script that edits the broker's file makes its settings unknown.
"""

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from functools import cache, partial
from posixpath import basename, dirname, join, normpath
from typing import NamedTuple

from kafkalint.core.errors import InputError
from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.core.sentences import defaults_to
from kafkalint.core.values import Provenance, Value, absent, all_origins
from kafkalint.interpreters.commands import (
    ADMIN_TOOLS,
    SERVER,
    STORAGE_TOOL,
    broker_setup,
    is_illustration,
    jobs,
    topics,
)
from kafkalint.interpreters.commands.overrides import STARTS_KAFKA
from kafkalint.interpreters.commands.run import Script
from kafkalint.interpreters.jinja.templates import read_lines
from kafkalint.interpreters.property_files.file import PropertyFile
from kafkalint.interpreters.server_files.host_commands import (
    HostCommands,
    unit_scripts,
    with_called_scripts,
)
from kafkalint.interpreters.server_files.settings import read_settings
from kafkalint.interpreters.systemd import (
    ENVIRONMENT_FILE,
    MOUNT_UNIT,
    PACKAGED_UNITS,
    UNIT,
    Line,
    ServiceFiles,
    ServiceUnit,
    broker_environment,
    memory_file_systems,
    starts_kafka,
    unit_at,
    unit_of,
)
from kafkalint.knowledge import certificates, images
from kafkalint.knowledge.certificates import PemCertificate
from kafkalint.knowledge.images.family import family
from kafkalint.knowledge.images.jvm import start_script_options
from kafkalint.knowledge.jaas import logins_from_options
from kafkalint.knowledge.roles import ServiceRole
from kafkalint.model import RelatedService, Topic
from kafkalint.model.commands import CommandEffect
from kafkalint.model.host_setup import HostSetup
from kafkalint.model.inputs import UnreadInput
from kafkalint.syntax import tree_node, yaml
from kafkalint.syntax.text import Lines, Text
from kafkalint.syntax.tree_node import Node, Scalar
from kafkalint.workspace.access import Workspace, read_or_none

ROLE: ServiceRole = "host"

_INSTALLED_NAME = "server.properties"
_NEAR = (
    *(".", "..", "systemd", "default", "sysconfig"),
    *(f"{unit}.d" for unit in PACKAGED_UNITS),
    *("../systemd", "logrotate.d", "../logrotate.d"),
    *("cron.d", "../cron.d", "cron.daily", "../cron.daily", "tmpfiles.d", "../tmpfiles.d"),
)
_SYSTEM_DIRS = (
    *("etc", "etc/systemd/system", "etc/default", "etc/sysconfig"),
    *("etc/logrotate.d", "etc/cron.d", "etc/cron.daily", "etc/tmpfiles.d"),
)
"""Directories to search in a copy of a host's file system."""
_ROLE_DIRS = ("../files", "../templates", "../tasks")
"""More directories to search if the broker's file belongs to an Ansible role."""
_CERTIFICATE_DIRS = (".", "certs", "ssl", "../files", "../certs", "../ssl")
_STARTS_CLIENT = regex(r"(?m)^ExecStart=\S*kafka[-_]exporter\b")
_HOST = regex(
    r"\.service(?:\.j2)?$|kafka[^/]*\.conf(?:\.j2)?$"
    r"|(?:^|/)[^/]+\.service\.d/[^/]+\.conf$"
    r"|(?:mirror[-_.]?maker|mm2)[^/]*\.properties(?:\.j2)?$"
)
_CONTEXT = regex(r"(?i)cron|tmpfiles|logrotate|clean[^/]*$|\.sh$|(?:^|/)tasks/[^/]+$")
"""Files that are not audited, but may limit logs or set JVM options."""
_LOGGING = regex(r"(?:^|/)(?:kafka[-_.])?(?:log4j2?\.properties|log4j2\.ya?ml)(?:\.j2)?$")
_DESCRIBING = (_HOST, _LOGGING)
_OF_HOST = (*_DESCRIBING, ENVIRONMENT_FILE, MOUNT_UNIT, _CONTEXT)
_LOG4J2 = regex(r"log4j2\.ya?ml")
_PATTERN = regex(r"appender\.([\w-]+)\.filePattern")
_KEYS = regex(
    r"LimitNOFILE|ExecStart|TimeoutStartSec|Type|RemainAfterExit|log4j\..+"
    r"|.+->.+\.enabled|.+\.bootstrap\.servers|.+\.max\.request\.size"
    r"|(?:.+->.+\.)?(?:topics|replication\.factor)"
)
# The `_MAY_` patterns are deliberately broad: a default is assumed only if nothing may change it.
_MAY_SET_HEAP = regex(
    r"(?i)heap|xmx|EnvironmentFile|Environment=\W{0,3}\{|\{%|ExecStart=\S{0,99}/(?:ba)?sh "
)
_MAY_ADD_OPTIONS = regex(
    r"EnvironmentFile|PassEnvironment|\{[{%]|\.service\.d/|_OPTIONS|EXTRA_ARGS"
)
_STARTS_DIRECTLY = regex(r"\S{0,200}/kafka-server-start(?:\.sh)? ")
_MAY_LIMIT_LOGS = regex(r"(?i)log4j|logrotate|cron|tmpfiles|-delete\b")
_MEMORY = regex(r"(?P<number>\d{1,15})(?P<unit>[KMGT]?)")
_UNITS = {unit: 1024**power for power, unit in enumerate(("", "K", "M", "G", "T"))}

_UNPACKED = regex(
    r"(?:\A|/)(?:kafka_\d\.\d+-(?P<kafka>\d+\.\d+[\d.]*)|confluent-(?P<confluent>\d+\.\d+[\d.]*))/"
)
"""A directory named after a release archive, such as /opt/kafka_2.13-3.9.1."""

# Conventional locations relative to a configuration directory, like Kafka's own bin/ and config/.
_SCRIPT_DIRS = (".", "..", "bin", "scripts", "../bin", "../scripts")
_SCRIPT = regex(r"(?i)\.(?:sh|bash)(?:\.j2)?\Z|(?:\A|[/.-])(?:entrypoint|Dockerfile)\Z")
_EDITED_KEY = regex(r"(?<![\w.-])([a-z][a-z\d.]{3,80}) ?=")


class _HostFile(NamedTuple):
    """A parsed host file."""

    settings: Mapping[str, Value[str]]
    is_unit: bool = False
    setup: HostSetup = HostSetup()


class HostFiles:
    """Cached access to the files near broker property files."""

    def __init__(self, workspace: Workspace) -> None:
        self._workspace = workspace
        self._read: dict[str, _HostFile] = {}
        self._installed: set[str] = set()
        self._paths = cache(lambda directory: tuple(self._find_paths(directory)))
        self._service_files = cache(self._read_service_files)
        self._other_units = cache(self._read_other_units)

    def services(self, brokers: Iterable[PropertyFile]) -> tuple[RelatedService, ...]:
        """Return a related service for each relevant file of the hosts of `brokers`."""
        by_path: dict[str, Mapping[str, Value[str]]] = {}
        for broker in brokers:
            by_path.update(self._settings_by_file(broker))
        services = []
        for path, settings in by_path.items():
            setup = self._file(path).setup
            if origins := all_origins(settings.values()) or setup.origins:
                service = RelatedService(
                    basename(path), origins[0], role=ROLE, host_setup=setup, settings=dict(settings)
                )
                services.append(service)
        return tuple(services)

    def _settings_by_file(
        self, broker: PropertyFile
    ) -> Iterator[tuple[str, Mapping[str, Value[str]]]]:
        """Yield the files near a broker's. With Ansible, only the installed unit counts."""
        for path in self._paths(dirname(broker.path)):
            file = self._file(path)
            is_of_service = file.is_unit or ".service.d/" in path
            if broker.service_files is None or not is_of_service:
                yield path, file.settings
        if broker.service_files is None:
            return
        unit = self.unit(broker)
        keys = dict.fromkeys(line.key for line in unit.lines if _KEYS.fullmatch(line.key))
        if keys:
            source = unit.lines[0].value.origins[0].path
            if not source.endswith((".yml", ".yaml")):  # Other readers need the task's file.
                self._installed.add(source)
            yield source, {key: unit.setting(key) for key in keys}

    def may_limit_logs(self, broker: PropertyFile) -> bool:
        """Return whether a task or a nearby file may configure Log4j or delete old logs."""
        return self._mentions(dirname(broker.path), _MAY_LIMIT_LOGS, broker.task_files)

    def topics(self, brokers: Sequence[PropertyFile]) -> tuple[Topic, ...]:
        """Return the topics that the hosts create or alter, and those of scripts near the files."""
        deployed: list[Topic] = []
        for broker in brokers:
            deployed += self.commands(broker).topics()
        names = {topic.name for topic in deployed}
        loose = [topic for topic in self._loose_topics(brokers) if topic.name not in names]
        return (*topics.merged(deployed), *map(topics.as_loose, topics.merged(loose)))

    def _loose_topics(self, brokers: Iterable[PropertyFile]) -> Iterator[Topic]:
        paths: set[str] = set()
        for broker in brokers:
            paths.update(self._files_near(broker, (".", "..")))
        for path in sorted(paths):
            text = read_or_none(self._workspace, path) if path.endswith(".sh") else None
            if text and "kafka-" in text.content:
                yield from topics.script_topics(Script(text))

    def _files_near(self, broker: PropertyFile, directories: Iterable[str]) -> Iterator[str]:
        for directory in directories:
            for path in self._workspace.list(normpath(join(dirname(broker.path), directory))):
                if not is_illustration(path, broker.path):
                    yield path

    def command_effects(self, brokers: Iterable[PropertyFile]) -> tuple[CommandEffect, ...]:
        """Return the effects of the commands on the hosts.

        Skipped tasks and the lines that a drop-in replaces get an empty effect, which keeps them
        from counting as loose commands.
        """
        effects: list[CommandEffect] = []
        for number, broker in enumerate(brokers):
            # A broker may share its host, and so its commands, with a controller.
            runner = "" if broker.text("process.roles") == "broker" else str(number)
            for effect in (*self.commands(broker).effects(), *broker.task_effects):
                effects.append(effect.run_by(runner))
            effects += memory_file_systems(self.files_of_host(broker), self.unit(broker))
            unit_lines = [
                line.value.origins[0]
                for line in self.unit(broker).lines
                if line.key.startswith("ExecStart")
            ]
            for origin in (*broker.skipped_commands, *unit_lines):
                effects.append(CommandEffect("", origin))
        return tuple(dict.fromkeys(effects))

    def commands(self, broker: PropertyFile) -> HostCommands:
        """Return the commands that units and tasks run on a node's host."""
        files = self.files_of_host(broker)
        starting = list(unit_scripts(files, self.unit(broker)))
        scripts = [*starting, *broker.task_scripts]
        if broker.service_files is None:
            files = {**files, **self._other_units(dirname(broker.path))}
        for path, lines in files.items():
            if UNIT.search(path) and not starts_kafka(path, lines):
                scripts += unit_scripts(files, unit_at(files, path))
        scripts = with_called_scripts(scripts, partial(self._script, broker))
        return HostCommands(scripts, starting, basename(broker.installed_path))

    def _read_other_units(self, directory: str) -> ServiceFiles:
        """Return the units near `directory` that do not start Kafka themselves."""
        units = filter(UNIT.search, self._paths(directory))
        others = [path for path in units if not self._file(path).is_unit]
        drop_ins = [path for unit in others for path in self._drop_in_paths(unit)]
        return dict(self._lines((*others, *drop_ins)))

    def _script(self, broker: PropertyFile, name: str) -> Script | None:
        """Return the script that a host has under a file name, except Kafka's own."""
        if name.removesuffix(".sh") in (SERVER, STORAGE_TOOL, *ADMIN_TOOLS):
            return None
        if broker.service_files is not None:
            return broker.installed_scripts.get(name)
        for path in self._files_near(broker, _SCRIPT_DIRS):
            if basename(path) == name and (text := read_or_none(self._workspace, path)):
                return Script(text)
        return None

    def unit(self, broker: PropertyFile) -> ServiceUnit:
        """Return the systemd unit that starts a node."""
        files = self.files_of_host(broker)
        unit = unit_of(files, broker.installed_path)
        if unit.lines or not files or broker.service_files is not None:
            return unit
        # Each host's file is commonly installed under Kafka's own name, unless a file has that.
        directory = dirname(broker.path)
        names = {basename(path).removesuffix(".j2") for path in self._workspace.list(directory)}
        if _INSTALLED_NAME in names or broker.text("process.roles") == "controller":
            return unit
        return unit_of(files, join(directory, _INSTALLED_NAME))

    def units_near(self, *paths: str) -> ServiceFiles:
        """Return the units that do not start Kafka near the first of these files that has any."""
        return next(filter(None, (self._other_units(dirname(path)) for path in paths)), {})

    def files_of_host(self, broker: PropertyFile) -> ServiceFiles:
        """Return the units, drop-ins and environment files of a node's host."""
        if broker.service_files is not None:
            return broker.service_files
        return self._service_files(dirname(broker.path))

    def jvm_options(self, directory: str, broker: PropertyFile) -> tuple[Value[str], ...]:
        """Return the JVM options that systemd passes to a node configured in `directory`."""
        unit = self.unit(broker)
        options = tuple(start_script_options(broker_environment(self.files_of_host(broker), unit)))
        start_command = unit.setting("ExecStart")
        may_set_heap = any("-Xmx" in option.or_else("-Xmx") for option in options)
        if start_command.is_absent or may_set_heap or self._mentions(directory, _MAY_SET_HEAP):
            return options
        reason = phrase("image.java-options", image="kafka-server-start.sh", options="-Xmx1G")
        return (*options, Value("-Xmx1G", start_command.origins, Provenance.KAFKA, reason))

    def _read_service_files(self, directory: str) -> ServiceFiles:
        """Return the units near `directory`, with their drop-ins and environment files."""
        paths = []
        for path in self._paths(directory):
            if self._file(path).is_unit:
                paths += [path, *self._drop_in_paths(path)]
            elif ENVIRONMENT_FILE.search(path) or MOUNT_UNIT.search(path) or ".service.d/" in path:
                paths.append(path)
        files = dict(self._lines(paths))
        return files | dict(self._lines(self._environment_file_paths(files, directory)))

    def _drop_in_paths(self, unit_path: str) -> list[str]:
        paths = self._workspace.list(f"{unit_path.removesuffix('.j2')}.d")
        return [path for path in paths if path.endswith((".conf", ".conf.j2"))]

    def _environment_file_paths(self, files: ServiceFiles, directory: str) -> list[str]:
        """Return the files near `directory` that have the name of an `EnvironmentFile=`."""
        lines = [line for file in files.values() for line in file]
        names = {basename(line.value.data) for line in lines if line.key == "EnvironmentFile"}
        if not names:
            return []
        return [
            path
            for nearby in _host_directories(directory)
            for path in self._workspace.list(nearby)
            if basename(path).removesuffix(".j2") in names
        ]

    def _lines(self, paths: Iterable[str]) -> Iterator[tuple[str, list[Line]]]:
        for path in paths:
            with suppress(InputError):
                if text := self._workspace.read(path):
                    yield path, read_lines(text, self._workspace)

    def _mentions(self, directory: str, words: re.Pattern[str], others: Iterable[str] = ()) -> bool:
        """Return whether a file near `directory` or in `others` has `words` in its path or text."""
        texts = (read_or_none(self._workspace, path) for path in (*self._paths(directory), *others))
        of_brokers = (text for text in texts if text and not _STARTS_CLIENT.search(text.content))
        return any(words.search(f"{text.path} {text.code}") for text in of_brokers)

    def units(self) -> set[str]:
        """Return the paths of the Kafka systemd units parsed so far."""
        return {path for path, file in self._read.items() if file.is_unit} | self._installed

    def certificates(
        self, settings: Mapping[str, Value[str]], directory: str
    ) -> dict[str, Value[PemCertificate]]:
        """Return the certificates near `directory` that the settings use."""
        return certificates.load(settings, partial(self._installed_file, directory))

    def has_all_jvm_options(self, broker: PropertyFile) -> bool:
        """Return whether a systemd unit starts Kafka itself, with no other source of options."""
        unit = self.unit(broker)
        if not _STARTS_DIRECTLY.match(unit.setting("ExecStart").or_else("")):
            return False
        if not all(line.is_certain for line in unit.lines):
            return False
        sources = {line.value.origins[0].path for line in unit.lines}
        others = (*sorted(sources), *broker.task_files)
        return not self._mentions(dirname(broker.path), _MAY_ADD_OPTIONS, others)

    def jaas(self, directory: str, jvm_options: Iterable[Value[str]]) -> Value[str]:
        """Return the JAAS file that systemd passes to the nodes configured in `directory`."""
        read = partial(self._installed_file, directory)
        return logins_from_options(jvm_options, read)

    def _installed_file(self, directory: str, path: str) -> Text | None:
        """Return the file near `directory` that is installed at `path` on the broker's host."""
        name = basename(path) if path.startswith("/") else path
        for near in _CERTIFICATE_DIRS:
            candidate = normpath(join(directory, near, name))
            # Reading a guessed path outside the boundary would report it; listing does not.
            if candidate not in self._workspace.list(dirname(candidate)):
                continue
            if text := read_or_none(self._workspace, candidate):
                return text
        return None

    def _find_paths(self, directory: str) -> Iterator[str]:
        yield from filter(_LOGGING.search, self._workspace.list(directory))
        for nearby in (normpath(join(directory, near)) for near in ("..", *_ROLE_DIRS)):
            for path in filter(_LOGGING.search, self._workspace.list(nearby)):
                text = read_or_none(self._workspace, path)
                if nearby != directory and text is not None and "kafka" in text.code:
                    yield path
        for nearby in _host_directories(directory):
            for path in self._workspace.list(nearby):
                if any(pattern.search(path) for pattern in _OF_HOST):
                    yield path

    def _file(self, path: str) -> _HostFile:
        if path not in self._read:
            file = _HostFile({})
            text = read_or_none(self._workspace, path)
            if text is not None and any(pattern.search(path) for pattern in _DESCRIBING):
                with suppress(InputError):
                    file = self._parsed(text)
            self._read[path] = file
        return self._read[path]

    def _parsed(self, text: Text) -> _HostFile:
        if _LOG4J2.search(text.path):
            appenders = dict(_appenders(yaml.mappings(text)))
            return _HostFile({}, setup=HostSetup(rolling_files=appenders))
        is_unit = UNIT.search(text.path) is not None
        if is_unit and not STARTS_KAFKA.search(text.code):
            client = _STARTS_CLIENT.search(text.content)
            origins = (Lines(text).origin(*client.span()),) if client else ()
            return _HostFile({"ExecStart": Value(client[0], origins)} if client else {})
        settings = read_settings(text, self._workspace).settings
        if "log4j2" in text.path:
            appenders = dict(_appenders_of_properties(settings))
            return _HostFile({}, setup=HostSetup(rolling_files=appenders))
        relevant = {key: value for key, value in settings.items() if _KEYS.fullmatch(key)}
        return _HostFile(relevant, is_unit)


def _host_directories(directory: str) -> list[str]:
    """Return the directories that may hold host files of the nodes configured in `directory`."""
    is_role = directory.endswith(("templates", "files"))
    role_directories = _ROLE_DIRS if is_role else ()
    directories = [join(directory, relative) for relative in (*_NEAR, *role_directories)]
    ancestor = directory
    while ancestor != dirname(ancestor):
        ancestor = dirname(ancestor)
        directories += [join(ancestor, relative) for relative in _SYSTEM_DIRS]
    return list(dict.fromkeys(map(normpath, directories)))


def memory_limit(unit: ServiceUnit) -> Value[int]:
    """Return the memory limit of a unit in bytes."""
    limit = unit.setting("MemoryMax", "MemoryLimit")
    size = _MEMORY.fullmatch(limit.or_else(""))
    if size is None:
        return absent()
    return Value(int(size["number"]) * _UNITS[size["unit"]], limit.origins)


def restart_policy(unit: ServiceUnit) -> Value[str]:
    """Return the restart policy of a unit, or absent if the unit is not in the files."""
    if not unit.path:
        return absent()
    policy = unit.setting("Restart")
    start_command = unit.setting("ExecStart")
    if not policy.is_absent or start_command.is_absent:
        return policy
    return Value(
        "no", start_command.origins, Provenance.PLATFORM, defaults_to("systemd", "Restart=no")
    )


def _appenders(roots: Iterable[Node]) -> Iterator[tuple[str, Value[str]]]:
    """Yield the name and file pattern of Log4j 2 YAML appenders without a Delete action."""
    for root in roots:
        rolling_files = root.get("Configuration", "Appenders", "RollingFile")
        if rolling_files is None:
            continue
        appenders = [rolling_files]
        if isinstance(rolling_files, tree_node.Sequence):
            appenders = rolling_files.items
        for appender in appenders:
            pattern = _entry_text(appender, "filePattern")
            if pattern and appender.get("DefaultRolloverStrategy", "Delete") is None:
                yield appender.word("name"), pattern


def _appenders_of_properties(
    settings: Mapping[str, Value[str]],
) -> Iterator[tuple[str, Value[str]]]:
    """Yield the name and file pattern of log4j2.properties appenders without a Delete action."""
    deletes = [key for key, value in settings.items() if value.or_else("") == "Delete"]
    deleting = {key.removeprefix("appender.").partition(".")[0] for key in deletes}
    for key, pattern in settings.items():
        if (match := _PATTERN.fullmatch(key)) and match[1] not in deleting:
            yield match[1], pattern


def _entry_text(node: Node, key: str) -> Value[str] | None:
    """Return the text at `key`, located at the whole entry."""
    entry = node.entry(key)
    text = entry.value if entry else None
    return Value(text.text, (entry.origin,)) if entry and isinstance(text, Scalar) else None


def release_of(path: Value[str]) -> Value[str]:
    """Return the Kafka release that a directory in a path or command is named after."""
    unpacked = _UNPACKED.search(path.or_else(""))
    if unpacked is None:
        return absent()
    if unpacked["kafka"]:
        return Value(unpacked["kafka"], path.origins)
    image = family("cp-kafka")
    confluent = unpacked["confluent"]
    release = images.kafka_release(image, confluent)
    if release is None:
        tag = Value(confluent, path.origins)
        later = images.later_kafka_version(image, tag, f"Confluent Platform {confluent}")
        return absent() if later is None else later
    source = phrase("version.of-confluent", version=confluent)
    return Value(release, path.origins, reason=source)


def record_script_edits(file: PropertyFile, workspace: Workspace) -> None:
    """Record that a nearby script can set any setting, and changes those that it spells out."""
    script = _editing_script(file.path, workspace)
    if script is None:
        return
    reason = phrase("container.script-edits", path=script.path)
    edited = frozenset(_EDITED_KEY.findall(script.content))
    hint = phrase("advice.check-result")
    file.script = UnreadInput(reason, hint, edited=edited)


def _editing_script(path: str, workspace: Workspace) -> Text | None:
    """Return a nearby script that edits or overrides the file at `path`, without its comments."""
    name = basename(path)
    for directory in dict.fromkeys(normpath(join(dirname(path), near)) for near in _SCRIPT_DIRS):
        for candidate in filter(_SCRIPT.search, workspace.list(directory)):
            script = read_or_none(workspace, candidate)
            if script is None or name not in script.content or is_illustration(candidate, path):
                continue
            if _changes_settings(script, name) and not broker_setup.has_own_broker(script):
                return script._replace(content=script.code)
    return None


def _changes_settings(text: Text, name: str) -> bool:
    """Return whether a script writes, filters or overrides the file called `name`."""
    for script in jobs.scripts(text, lambda script: name in script):
        for call in script.calls:
            paths = call.outputs
            if call.program in ("sed", "tee") or call.values("--override"):
                paths += call.arguments
            if name in map(basename, paths):
                return True
    return False
