"""The configuration that an image builds from a container's variables and files."""

import re
from collections.abc import Callable, Container, Iterable, Mapping
from contextlib import suppress
from dataclasses import dataclass
from typing import NamedTuple

from kafkalint.core.errors import SyntaxProblem
from kafkalint.core.missing_inputs import InputKind, MissingInput
from kafkalint.core.phrases import NO_REASON, Reason, phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Provenance, Value, absent, known, unknown
from kafkalint.knowledge import versions
from kafkalint.knowledge.images.family import Family
from kafkalint.knowledge.secrets.detection import is_secret
from kafkalint.knowledge.secrets.key_names import is_sensitive
from kafkalint.knowledge.startup import StartupError, StartupErrorKind
from kafkalint.syntax import properties
from kafkalint.syntax.placeholders import is_placeholder, literal, no_value, placeholder
from kafkalint.syntax.properties import Property, trimmed
from kafkalint.syntax.scalar import whole_number
from kafkalint.syntax.text import Text

CONTAINER_ADDRESS = "${CONTAINER_ADDRESS}"
"""The IP address that Docker gives to the container, in a text that an image writes by itself."""
CONTAINER_ADDRESS_INPUT = MissingInput(InputKind.SHELL_VARIABLE, "CONTAINER_ADDRESS")
"""The missing input of a value that contains `CONTAINER_ADDRESS`."""
RANDOM_ID = phrase("image.random-cluster-id")
"""Why the id with which a node formats its storage is not known."""
_YES = ("1", "y", "yes", "true")

_UNUSUAL = regex(r"[\\\r\n]|\A[^= \t\f]*+[ \t\f]")


class MappedVariable(NamedTuple):
    """An environment variable and its setting key, which is "" if the image derives none."""

    name: str
    value: Value[str]
    key: str


class ImageConfiguration:
    """The effective configuration and side effects of an image's start script.

    The last write of a key wins. `settings` uses Kafka's keys (zoo.cfg's for ZooKeeper). Explicit
    values keep their origins, and image defaults have the provenance IMAGE.
    """

    def __init__(
        self,
        family: Family,
        environment: Mapping[str, Value[str]],
        version: Value[str],
        mounted: Mapping[str, list[Property]],
        hostname: Value[str],
        anchor: Origin,
        tag: str = "",
        property_of: Callable[[str], str | None] = lambda variable: None,
    ) -> None:
        self.family = family
        self.written = {name: value for name, value in environment.items() if not value.is_absent}
        self.environment = dict(self.written)  # as it is when the image reads it
        self.version = version
        self.mounted = mounted
        self.hostname = hostname
        self.anchor = anchor
        self.tag = tag
        self.property_of = property_of  # the key that the image makes of a variable
        self.settings: dict[str, Value[str]] = {}
        self.metadata: dict[str, Value[str]] = {}  # "cluster.id", "myid"
        self.topics: list[ImageTopic] = []
        self.jvm_options: list[Value[str]] = []
        self.refusals: list[StartupError] = []  # why it exits before Kafka starts
        self.needed_files: list[Value[str]] = []  # without which it exits as well
        self.keys: dict[str, str] = {}  # variable to the key it became
        self.discards_defaults = False  # the working configuration that the image ships
        self.has_fragile_defaults = False  # it uses that one, which any variable would discard
        self.ignores_environment = False  # variables become no keys, because of a mounted file
        # Why other keys cannot be known; empty where Kafka's defaults hold.
        self.incomplete_reason = NO_REASON

    def first_set(self, *names: str) -> Value[str] | None:
        """Return the first of these variables that is set and, as far as known, not empty."""
        for name in names:
            value = self.environment.get(name)
            if value is not None and not (value.is_known and value.data == ""):
                return value
        return None

    def text(self, otherwise: str, *names: str) -> str:
        """Return the first set variable's text, a placeholder if unknown, or `otherwise`."""
        value = self.first_set(*names)
        if value is None:
            return otherwise
        return value.data.strip() if value.is_known else f"${{{names[-1]}}}"

    def first_literal(self, *names: str) -> Value[str] | None:
        """Return `first_set` for a comparison: unknown if it has a placeholder."""
        value = self.first_set(*names)
        return None if value is None else literal(value)

    def switch(self, name: str) -> Value[bool]:
        """Return whether a variable is set to a true value."""
        value = self.first_literal(name)
        return known(False) if value is None else value.map(lambda text: text.lower() in _YES)

    @property
    def mounted_file(self) -> list[Property] | None:
        """The mounted configuration file with the highest precedence, or None."""
        return self.mounted_as("replaces", "joins")

    def mounted_as(self, *effects: str) -> list[Property] | None:
        """Return the first mounted file with one of these effects; see `Family.config_files`."""
        by_path = self.family.config_paths(self.written, self.tag)
        paths = [path for path, effect in by_path.items() if effect in effects]
        return next((self.mounted[path] for path in paths if path in self.mounted), None)

    def at_least(self, lowest: str) -> Value[bool]:
        """Return whether the image's Kafka version is at least `lowest`; may be unknown."""
        return versions.at_least(self.version, lowest)

    def write(self, key: str, value: Value[str]) -> None:
        """Set a key from a user's value, applying Java's properties syntax."""
        for name, line in _property_lines(key, value):
            self.settings[name] = line

    def supply(self, key: str, text: str, reason: Reason = NO_REASON, *origins: Origin) -> None:
        """Write a default of the image."""
        shown = key if is_sensitive(key) else f"{key}={text}"
        name = self.family.short_name
        image = phrase("default.image", name=name) if name else self.family.title
        reason = reason or phrase("default.of-image", image=image, setting=shown)
        self.settings[key] = self.own(text, reason, *origins)

    def default(self, key: str, text: str, reason: Reason = NO_REASON, *origins: Origin) -> None:
        """Write an image default unless the key is already set."""
        if key not in self.settings:
            self.supply(key, text, reason, *origins)

    def own(self, text: str, reason: Reason, *origins: Origin) -> Value[str]:
        """Create a value with the provenance IMAGE."""
        return Value(text, origins or (self.anchor,), Provenance.IMAGE, reason)

    def write_or(self, otherwise: str, key: str, variable: str) -> None:
        """Write the value of a variable, else the default of the image."""
        value = self.first_set(variable)
        if value is None:
            self.supply(key, otherwise)
        else:
            self.write(key, value)

    def set_unknown(self, key: str, reason: Reason, *origins: Origin) -> None:
        """Set a key to an unknown value."""
        self.settings[key] = unknown(reason, *(origins or (self.anchor,)))

    def refuse(
        self, kind: StartupErrorKind, name: str, *values: Value[str] | None, **details: object
    ) -> None:
        """Record that the image exits because of `values`. See `StartupError`."""
        origins = [origin for value in values if value for origin in value.origins]
        distinct_origins = tuple(dict.fromkeys(origins)) or (self.anchor,)
        self.refusals.append(StartupError(kind, name, distinct_origins, details))

    def fail_missing_variable(self, variable: str, *causes: Value[str] | None) -> None:
        """Record that the image exits without a variable that `causes` make necessary."""
        self.refuse("variable-missing", variable, *causes)

    def check_myid_location(self, directory: str, variable: str) -> None:
        """Record a startup error if an ensemble member's myid is written outside `dataDir`."""
        myid = self.first_set(variable)
        data_dir = literal(self.settings.get("dataDir", absent()))
        if myid is None or not data_dir.is_known or placeholder(directory):
            return
        servers = [key for key in self.settings if key.startswith("server.")]
        if len(servers) > 1 and data_dir.data.rstrip("/") != directory.rstrip("/"):
            self.refuse(
                "myid-misplaced",
                variable,
                data_dir,
                myid,
                directory=directory,
                data_dir=data_dir.data,
            )

    def need_file(self, name: str, *values: Value[str] | None) -> None:
        """Record a file that must be mounted for the image to start."""
        origins = [origin for value in values if value for origin in value.origins]
        self.needed_files.append(Value(name, tuple(origins) or (self.anchor,)))

    def copy(self, properties: Iterable[Property]) -> None:
        """Add the entries of a properties file to the settings."""
        for item in properties:
            self.settings[item.key] = Value(trimmed(item.value), (item.origin,))

    def takes(self, file: Iterable[Property] | None) -> bool:
        """Use `file` instead of the variables if it exists, and return whether it does."""
        if file is not None:
            self.copy(file)
            self.ignores_environment = True
        return file is not None

    def map_environment(self, names: Container[str] | None = None) -> None:
        """Write every variable (or those of `names`) that the image has a key for."""
        for name, value in self.environment.items():
            if name in self.family.own or (names is not None and name not in names):
                continue
            key = self.property_of(name)
            if key is not None:
                self.keys[name] = key
                self.write(key, value)

    @property
    def variables(self) -> tuple[MappedVariable, ...]:
        """The variables that are set, with their setting keys."""
        return tuple(
            MappedVariable(name, value, self.keys.get(name, ""))
            for name, value in self.written.items()
        )

    def finish(self) -> ImageConfiguration:
        """Mark secret settings as sensitive and return self."""
        self.settings = {key: conceal(key, value) for key, value in self.settings.items()}
        return self


@dataclass(frozen=True)
class ImageTopic:
    """A topic that an image creates at startup."""

    name: str
    anchor: Origin
    partitions: Value[int]
    replicas: Value[int]
    settings: dict[str, Value[str]]


def split_entries(value: Value[str], separators: str) -> Value[list[str]]:
    """Split a list at any of the characters; unknown if a placeholder may be several entries."""
    pattern = rf"(?:\{{[^{{}}]*\}}|[^{re.escape(separators)}])+"
    entries = value.map(lambda text: re.findall(pattern, text))
    for entry in entries.or_else([]):
        if is_placeholder(entry):
            return unknown(no_value(entry), *value.origins)
    return entries


def parse_topics(value: Value[str], anchor: Origin, separator: str = ",") -> list[ImageTopic]:
    """Parse topics from "name:partitions:replicas[:cleanup.policy],…"; empty if unknown.

    Source: create-topics.sh of wurstmeister/kafka-docker, docker-entrypoint.sh of debezium/kafka.
    """
    if not value.is_known:
        return []
    entries = [entry.strip() for entry in value.data.split(separator)]
    return [_topic(value, anchor, entry.split(":")) for entry in entries if entry.strip(":")]


def _topic(value: Value[str], anchor: Origin, parts: list[str]) -> ImageTopic:
    name, partitions, replicas, policy, *_ = [part.strip() for part in (*parts, "", "", "")]
    if len(parts) == 1 and placeholder(name):  # It stands for the numbers too.
        partitions = replicas = name
    origins = value.origins
    return ImageTopic(
        name,
        origins[0] if origins else anchor,
        partitions=_count(value, partitions or "0"),
        replicas=_count(value, replicas),
        settings={"cleanup.policy": Value(policy, origins)} if policy else {},
    )


def _count(value: Value[str], text: str) -> Value[int]:
    if not text:
        return absent(*value.origins)
    if placeholder(text):
        return unknown(no_value(placeholder(text) or text), *value.origins)
    return Value(whole_number(text) or 0, value.origins)  # kafka-topics.sh requires a number


def _property_lines(key: str, value: Value[str]) -> list[tuple[str, Value[str]]]:
    """Return the entries that Java parses from an unescaped `key=value` line.

    This is usually one entry with a trimmed value. However, a backslash is an escape, and a line
    break starts another entry, even in the key.
    """
    text = trimmed(value.data) if value.is_known else ""
    entries = [(key, text)]
    if _UNUSUAL.search(line := f"{key}={text}"):
        with suppress(SyntaxProblem):
            entries = [(item.key, trimmed(item.value)) for item in properties.read(Text("", line))]
    if not value.is_known:
        return [(name, value) for name, _ in entries]
    return [(name, value.with_data(data)) for name, data in entries]


def listen_everywhere(advertised: str) -> str:
    """Derive `listeners` from `advertised.listeners` by replacing every host with 0.0.0.0.

    Source: get_kafka_listeners in confluentinc/confluent-docker-utils, docker_utils/cub.py;
    docker/resources/common-scripts/configure in apache/kafka.
    """
    first, *others = advertised.split("://")
    return "://".join([first, *(_anywhere(other) for other in others)])


def _anywhere(address: str) -> str:
    """Replace the leading host with 0.0.0.0, ignoring colons in placeholders."""
    depth = 0
    for index, character in enumerate(address):
        if character == ":" and depth == 0:
            return f"0.0.0.0{address[index:]}"
        depth += {"{": 1, "}": -1}.get(character, 0)
    return address


def conceal(key: str, value: Value[str]) -> Value[str]:
    """Return the value, marked as sensitive if it is a secret."""
    return value.as_secret() if not value.sensitive and is_secret(key, value.known_part) else value
