"""The settings of a property file, built entry by entry."""

from dataclasses import dataclass, field

from kafkalint.core.notices import Notice
from kafkalint.core.phrases import NO_REASON, Reason, joined, phrase, verbatim
from kafkalint.core.regex import regex
from kafkalint.core.values import HIDDEN, Origin, Value, absent, unknown
from kafkalint.interpreters.commands.run import Script
from kafkalint.interpreters.systemd import ServiceFiles, installed_path
from kafkalint.knowledge.roles import other_products
from kafkalint.knowledge.secrets import lines
from kafkalint.knowledge.secrets.detection import is_secret
from kafkalint.knowledge.secrets.key_names import is_sensitive
from kafkalint.model.commands import CommandEffect
from kafkalint.model.host_setup import Task
from kafkalint.model.inputs import Unit, UnreadInput
from kafkalint.model.nodes import KeysUnder, Node
from kafkalint.syntax.placeholders import placeholder
from kafkalint.syntax.properties import Property, trimmed

SED_MARK = "#init#"
"""A marker that init containers replace with sed: `#init#broker.id=#init#`."""
_KEY_PLACEHOLDER = regex(r"\$?[{}]|<[#%\w]|%\w+%|@\w+@|\$\w")
_VALUE_PLACEHOLDER = regex(r"#init#|(?<![${])\{[A-Za-z_]\w*\}(?!\})")  # sed's and str.format's
_LISTENER_KEYS = ("listeners", "listener.name", "listener.names", "listener.security.protocol.map")
_TAG_IN_LISTENERS = regex(r"\$[a-z_]\w*+|%\(\w++\)s|\(\([^()]++\)\)|\[\[[^\[\]]++\]\]")
"""Tags of shells, Python, BOSH and Levant. In other settings, such text may be a password."""
_IN_ROLE = regex(r"(?:\A|/)roles/[^/]+(?=/(?:files|templates)/)")
_MAX_ORIGINS = 20


@dataclass(slots=True)
class PropertyFile:
    """The settings of a property file.

    `incomplete_reason` explains why more keys may be set, or is empty. `anchor` locates the first
    entry, or else the first line. `is_rendered` is true for a template.
    """

    path: str
    anchor: Origin
    is_rendered: bool = False
    settings: dict[str, Value[str]] = field(default_factory=dict)
    replaced: dict[str, tuple[Value[str], ...]] = field(default_factory=dict)  # by a later line
    switched_off: dict[str, Origin] = field(default_factory=dict)  # by a template's condition
    source_lines: dict[str, tuple[str, ...]] = field(default_factory=dict)  # before rendering
    release: Value[str] = field(default_factory=absent)
    unit: Unit | None = None  # the role whose defaults were used
    incomplete_reason: Reason = NO_REASON
    prefixes: list[str] = field(default_factory=list)  # of keys whose rest is a placeholder
    is_open: bool = False  # any key may be set
    last_open_line: int = 0  # the last placeholder that may set any key
    script: UnreadInput | None = None  # a script that edits the file
    service_files: ServiceFiles | None = None  # those that Ansible installs on its host
    task_files: tuple[str, ...] = ()  # of the Ansible tasks that run on its host
    tasks: tuple[Task, ...] = ()  # the whole tasks that deploy it, if no inventory applies them
    task_scripts: tuple[Script, ...] = ()  # the commands of those tasks
    task_effects: tuple[CommandEffect, ...] = ()  # those of their other modules
    skipped_commands: tuple[Origin, ...] = ()  # those of tasks that do not run
    installed_scripts: dict[str, Script] = field(default_factory=dict)  # by file name
    installed_releases: frozenset[str] = frozenset()  # those whose archives the tasks fetch
    starts_at_boot: Value[bool] = field(default_factory=absent)  # as far as those tasks show
    played_for: frozenset[str] = frozenset()  # the other products that all its plays name
    container_node: Node | None = None  # that of the container which reads it on its host
    target: str = ""  # where a task installs it
    is_loose: bool = False  # that task takes it from outside `files` and `templates`
    is_conditional: bool = False  # that task may not run
    notifies: tuple[str, ...] = ()  # the handlers of that task
    included: tuple[str, ...] = ()  # the templates that it includes
    notices: tuple[Notice, ...] = ()  # on the settings that rendering loses
    passed_variables: dict[str, Reason] = field(default_factory=dict)  # by Terraform or by hosts
    _before_open_line: dict[str, Value[str]] = field(default_factory=dict)
    _texts: dict[str, set[str | None]] = field(default_factory=dict)
    """The possible values of each key, with None for an unknown value."""

    @property
    def installed_path(self) -> str:
        """Its path on the host if a task shows it, otherwise that in the repository."""
        return installed_path(self.path, self.target)

    @property
    def role(self) -> str:
        """The directory of the Ansible role that has the file, or ""."""
        if self.unit is not None:
            return self.unit.path
        match = _IN_ROLE.search(self.path)
        return self.path[: match.end()] if match else ""

    @property
    def is_deployed_by_tool(self) -> bool:
        """Whether a tool renders or copies it, and so deploys no file that is added beside it."""
        has_target = bool(self.target) and not self.is_loose  # `find_playbook` covers those.
        is_installed = has_target or _IN_ROLE.search(self.path) is not None
        return is_installed or self.is_rendered or bool(self.passed_variables)

    @property
    def other_products(self) -> frozenset[str]:
        """The other users of ZooKeeper that its paths or its plays are named after."""
        return self.played_for | other_products(self.path, self.target, self.text("dataDir"))

    def text(self, key: str) -> str:
        """Return the value of `key`, or "" if it is absent or unknown."""
        value = self.settings.get(key)
        return value.data if value is not None and value.is_known else ""

    def write(self, key: str, value: Value[str]) -> None:
        """Set `key` unconditionally."""
        self._texts[key] = {value.or_else(None)}
        self.settings[key] = value

    def set_conditionally(self, key: str, value: Value[str]) -> None:
        """Record a conditional assignment of `value` to `key`.

        A secret is always kept, because it is exposed either way. Other values count only if
        several assignments agree.
        """
        before = self.settings.get(key)
        texts = self._texts.setdefault(key, set())
        texts.add(value.or_else(None))
        if value.sensitive and value.is_known:
            origins = (*(before.origins if before else ()), *value.origins)[:_MAX_ORIGINS]
            self.settings[key] = value.at(origins)
        elif before and texts == {value.or_else(None)}:
            self.settings[key] = value
        else:
            reason = phrase("template.conditional-key", key=key)
            self.settings[key] = self._unknown(key, reason, value.origins)

    def doubt(self, key: str, reason: Reason, entry: Property) -> None:
        """Mark `key` as unknown because of `entry`."""
        self._texts.setdefault(key, set()).add(None)
        self.settings[key] = self._unknown(
            key, joined(": ", (verbatim(key), reason)), (origin(entry),)
        )

    def record_placeholder(self, line: int, key: str = "") -> None:
        """Record that a placeholder on `line` may set any key with the literal prefix of `key`."""
        self.incomplete_reason = self.incomplete_reason or phrase(
            "template.placeholder-line", line=line
        )
        unresolved = _KEY_PLACEHOLDER.search(key)
        prefix = key[: unresolved.start()] if unresolved is not None else ""
        if prefix.endswith("."):
            self.prefixes.append(prefix)
        else:
            self.is_open = True
            self.last_open_line = line
            self._before_open_line = dict(self.settings)

    @property
    def unread(self) -> tuple[UnreadInput, ...]:
        """What can override the settings: a script, or a placeholder on a later line."""
        if self.script is not None:
            return (self.script,)
        line = self.last_open_line
        earlier = frozenset(
            key
            for key, value in self._before_open_line.items()
            if value.origins[:1] == self.settings[key].origins[:1]
        )
        reason = phrase("template.overriding-line", line=line)
        return (UnreadInput(reason, phrase("advice.check-file"), earlier),) if earlier else ()

    @property
    def open_keys(self) -> KeysUnder | None:
        """The keys that may be set elsewhere, or None if any key may be."""
        return None if self.is_open or not self.prefixes else KeysUnder(tuple(self.prefixes))

    def _unknown(self, key: str, reason: Reason, origins: tuple[Origin, ...]) -> Value[str]:
        before = self.settings.get(key)
        all_origins = dict.fromkeys((*(before.origins if before else ()), *origins))
        return unknown(reason, *list(all_origins)[:_MAX_ORIGINS])


def has_placeholder_in_key(entry: Property) -> bool:
    """Return whether the entry's key contains a placeholder."""
    return _KEY_PLACEHOLDER.search(entry.key) is not None


def explicit(entry: Property) -> Value[str]:
    """Return an entry's value, or unknown if it has a sed or str.format placeholder."""
    data = trimmed(_without_later_secrets(entry))
    unresolved = _VALUE_PLACEHOLDER.search(data) if "{" in data or SED_MARK in data else None
    if unresolved is None and entry.key.endswith(_LISTENER_KEYS):
        unresolved = None if placeholder(data) else _TAG_IN_LISTENERS.search(data)
    if unresolved is not None:
        return unknown(
            phrase("unknown.no-value", name=f"{entry.key}: {unresolved.group()}"), origin(entry)
        )
    return Value(data, (origin(entry),), sensitive=is_secret(entry.key, data))


def _without_later_secrets(entry: Property) -> str:
    """Return the value, masking secrets that a stray line continuation appended."""
    if is_sensitive(entry.key) or not any(lines.find(entry.later_lines)):
        return entry.value
    start = entry.value.find(entry.later_lines[0].lstrip().partition("\\")[0])
    return entry.value[: max(start, 0)] + HIDDEN


def origin(entry: Property) -> Origin:
    """Return the location of an entry, with its key as the logical location."""
    return entry.origin._replace(logical=entry.key)
