"""What one property file says: its settings, built up entry by entry."""

from __future__ import annotations

from dataclasses import dataclass, field

from kafkalint.core.regex import regex
from kafkalint.core.values import HIDDEN, Origin, Value, absent, unknown
from kafkalint.knowledge.secrets import lines
from kafkalint.knowledge.secrets.detection import is_secret, is_sensitive
from kafkalint.model.node import KeysUnder
from kafkalint.syntax.properties import Property

SED_MARK = "#init#"
"""What init containers replace with sed: `#init#broker.id=#init#`."""
_HOLE_IN_KEY = regex(r"[{}]|<[#%\w]|%\w+%|@\w+@|\$\w")
_TO_FILL = regex(r"#init#|(?<![${])\{[A-Za-z_]\w*\}(?!\})")  # sed's and str.format's
_MOST_ORIGINS = 20


@dataclass(slots=True)
class PropertyFile:
    """The settings of a file.

    `partial` is "" for a plain file, else why keys that are not in `settings` may be set.
    `anchor` is the first entry, or the first line where there is none. `is_rendered` where
    the file is a template that something else makes one or more files of.
    """

    path: str
    anchor: Origin
    is_rendered: bool = False
    settings: dict[str, Value[str]] = field(default_factory=dict)
    replaced: dict[str, Value[str]] = field(default_factory=dict)  # by a later line of the same key
    release: Value[str] = field(default_factory=absent)
    partial: str = ""
    prefixes: list[str] = field(default_factory=list)  # of keys whose rest is a placeholder
    is_open: bool = False  # any key may be set
    _texts: dict[str, set[str | None]] = field(default_factory=dict)
    """What each key may be set to; None stands for what cannot be read."""

    def text(self, key: str) -> str:
        """The text of `key`, "" where it is not set or not known."""
        value = self.settings.get(key)
        return value.data if value is not None and value.is_known else ""

    def write(self, key: str, value: Value[str]) -> None:
        """`key` is set to `value`, whatever stood before."""
        self._texts[key] = {value.data}
        self.settings[key] = value

    def may_write(self, key: str, value: Value[str], is_alternative: bool) -> None:
        """`key` may be set to `value`, by one of several branches or none.

        A secret is one whether it is written or not. Where nothing else sets the key, what a
        condition adds is taken as written; of several branches, only what they agree on.
        """
        before = self.settings.get(key)
        texts = self._texts.setdefault(key, set())
        texts.add(value.data)
        if value.sensitive and value.is_known:
            origins = (*(before.origins if before else ()), *value.origins)[:_MOST_ORIGINS]
            self.settings[key] = value.at(origins)
        elif (before is None and not is_alternative) or (before and texts == {value.data}):
            self.settings[key] = value
        else:
            reason = f"{key} depends on conditions of the template"
            self.settings[key] = self._unknown(key, reason, value.origins)

    def doubt(self, key: str, reason: str, entry: Property) -> None:
        """What `key` is set to cannot be read, because of `entry`."""
        self._texts.setdefault(key, set()).add(None)
        self.settings[key] = self._unknown(key, f"{key}: {reason}", (origin(entry),))

    def admit_more(self, line: int, key: str = "") -> None:
        """Something else fills in what `line` of the file sets, a key that begins like `key`."""
        self.partial = (
            self.partial or f"line {line} is a placeholder for settings that are not in these files"
        )
        unresolved = _HOLE_IN_KEY.search(key)
        prefix = key[: unresolved.start()] if unresolved is not None else ""
        if prefix.endswith("."):
            self.prefixes.append(prefix)
        else:
            self.is_open = True

    @property
    def open_keys(self) -> KeysUnder | None:
        """What `partial` is about; None for any key at all."""
        return None if self.is_open or not self.prefixes else KeysUnder(tuple(self.prefixes))

    def _unknown(self, key: str, reason: str, origins: tuple[Origin, ...]) -> Value[str]:
        before = self.settings.get(key)
        places = dict.fromkeys((*(before.origins if before else ()), *origins))
        return unknown(reason, *list(places)[:_MOST_ORIGINS])


def has_placeholder_in_key(entry: Property) -> bool:
    """Whether the key itself has a placeholder: the line may set anything."""
    return _HOLE_IN_KEY.search(entry.key) is not None


def explicit(entry: Property) -> Value[str]:
    """The value as written; unknown where it holds what only sed or str.format fill in."""
    data = _without_later_secrets(entry).strip()
    unresolved = _TO_FILL.search(data) if "{" in data or SED_MARK in data else None
    if unresolved is not None:
        return unknown(
            f"{entry.key}: {unresolved.group()} has no value in these files", origin(entry)
        )
    return Value(data, (origin(entry),), sensitive=is_secret(entry.key, data))


def _without_later_secrets(entry: Property) -> str:
    """A backslash too many makes the next line a part of the value, and a secret on it as well."""
    if is_sensitive(entry.key) or not any(lines.find(entry.later_lines)):
        return entry.value
    start = entry.value.find(entry.later_lines[0].lstrip().partition("\\")[0])
    return entry.value[: max(start, 0)] + HIDDEN


def origin(entry: Property) -> Origin:
    """The place of the entry, and its key as the logical one."""
    return entry.origin._replace(logical=entry.key)
