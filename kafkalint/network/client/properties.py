"""Loading of client properties from `--command-config` and `-X`, with Java or librdkafka names.

Values may use Kafka's config provider syntax: `${env:NAME}`, `${file:/path.properties:key}` and
`${directory:/path:name}`.
"""

from __future__ import annotations

import errno
import os
import re
from collections.abc import Callable, Iterable, Iterator, Mapping
from difflib import get_close_matches
from pathlib import Path
from typing import NamedTuple, NoReturn

from kafkalint.core.errors import KafkalintError, UsageError
from kafkalint.core.regex import regex
from kafkalint.knowledge import jaas
from kafkalint.knowledge.secrets.key_names import is_sensitive
from kafkalint.syntax import properties, text

COMMAND_LINE = "-X"
UNDERSTOOD = (
    "bootstrap.servers",
    "client.id",
    "enable.ssl.certificate.verification",
    "sasl.client.callback.handler.class",
    "sasl.jaas.config",
    "sasl.kerberos.keytab",
    "sasl.kerberos.principal",
    "sasl.kerberos.service.name",
    "sasl.login.callback.handler.class",
    "sasl.mechanism",
    "sasl.mechanisms",
    "sasl.oauthbearer.client.id",
    "sasl.oauthbearer.client.secret",
    "sasl.oauthbearer.config",
    "sasl.oauthbearer.extensions",
    "sasl.oauthbearer.scope",
    "sasl.oauthbearer.token.endpoint.url",
    "sasl.password",
    "sasl.username",
    "security.protocol",
    "ssl.ca.location",
    "ssl.ca.pem",
    "ssl.certificate.location",
    "ssl.certificate.pem",
    "ssl.enabled.protocols",
    "ssl.endpoint.identification.algorithm",
    "ssl.engine.factory.class",
    "ssl.key.location",
    "ssl.key.password",
    "ssl.key.pem",
    "ssl.keystore.certificate.chain",
    "ssl.keystore.key",
    "ssl.keystore.location",
    "ssl.keystore.password",
    "ssl.keystore.type",
    "ssl.truststore.certificates",
    "ssl.truststore.location",
    "ssl.truststore.password",
    "ssl.truststore.type",
)
"""The supported connection settings."""

_REST = regex(r"(?s)(?<=[\s:=]).+")
"""What follows the first word of a text: it may be a secret."""
_MIN_SIMILARITY = 0.85  # how much of a name has to be right
_REFERENCE = regex(r"\$\{(env|file|directory):([^}]*)\}")

MAX_BYTES = 20_000_000


class Entry(NamedTuple):
    """A property value with its source: a file and line, or `-X`."""

    value: str
    path: str
    line: int
    written: str = ""  # with references, whose values no message may show


class Properties:
    """Client properties with their source locations."""

    def __init__(self, entries: Mapping[str, Entry], file: str = "") -> None:
        self._entries = dict(entries)
        self.file = file

    def __contains__(self, key: str) -> bool:
        return bool(self.get(key))

    def get(self, *keys: str) -> str:
        """Return the value of the first of `keys` that is set; "" where none is."""
        for key in keys:
            entry = self._entries.get(key)
            if entry and entry.value:
                return entry.value
        return ""

    def is_set(self, key: str) -> bool:
        """Return whether the key is present, even if empty."""
        return key in self._entries

    def secrets(self) -> Iterator[str]:
        """Yield the secret values, including those in JAAS options."""
        for key, entry in self._entries.items():
            if is_sensitive(key):
                yield entry.value
                for module in jaas.modules(entry.value):
                    options = module.options.items()
                    yield from (value for name, value in options if is_sensitive(name))

    def problem(self, key: str, message: str, remedy: str = "") -> UsageError:
        """Return an error located at `key`, without resolved secret values."""
        entry = self._entries.get(key)
        path, line = (entry.path, entry.line) if entry else (self.file, 0)
        if entry and entry.written != entry.value:
            message = re.sub(re.escape(entry.value), lambda _: entry.written, message, flags=re.I)
        elif entry and "=" in entry.value and not is_sensitive(key):  # lines that were joined
            first = _REST.sub("…", entry.value)
            message = re.sub(re.escape(entry.value), lambda _: first, message, flags=re.I)
            remedy = remedy or "Write each setting on a line of its own."
        return UsageError(f"{key}: {message}", path=path, line=line, remedy=remedy)


def load(path: str | None, extra: Iterable[str]) -> Properties:
    """Load a properties file and `-X` overrides, resolving references. Raises UsageError."""
    entries = _parse_file(path) if path else {}
    for option in extra:
        key, entry = _parse_option(option)
        entries[key] = entry
    resolved = {
        key: entry._replace(value=_resolve(key, entry), written=entry.value)
        for key, entry in entries.items()
    }
    return Properties(resolved, path or "")


def _parse_file(path: str) -> dict[str, Entry]:
    try:
        with Path(path).open("rb") as file:
            data = file.read(text.MAX_BYTES + 1)
        entries = properties.read(text.decode(path, data))
    except OSError as problem:
        raise UsageError(f"cannot be read: {problem.strerror}", path=path) from None
    except KafkalintError as problem:
        raise UsageError(
            problem.message,
            path=path,
            line=problem.line,
            column=problem.column,
            remedy=problem.remedy,
        ) from None
    return {entry.key: Entry(entry.value.strip(), path, entry.line) for entry in entries}


def _parse_option(option: str) -> tuple[str, Entry]:
    key, equals, value = option.partition("=")
    key = key.strip()
    if not equals or not key:
        raise UsageError(f"-X takes key=value, not '{_REST.sub('…', key)}'")
    if key not in UNDERSTOOD and (close := get_close_matches(key, UNDERSTOOD, 1, _MIN_SIMILARITY)):
        raise UsageError(f"-X {key}: unknown client setting", remedy=f"Did you mean {close[0]}?")
    if is_sensitive(key) and value and not _REFERENCE.fullmatch(value.strip()):
        raise UsageError(
            f"-X {key}: secrets on the command line are visible to other users of this machine",
            remedy="Put it in the --command-config file, or use an environment variable: "
            f"-X '{key}=${{env:NAME}}'.",
        )
    return key, Entry(value.strip(), COMMAND_LINE, 0)


def _resolve(key: str, entry: Entry) -> str:
    """Expand the config provider references in a value."""
    if "${" not in entry.value:
        return entry.value

    def refuse(message: str) -> NoReturn:
        raise UsageError(f"{key}: {message}", path=entry.path, line=entry.line)

    def value(provider: str, reference: str) -> str:
        if provider == "env":
            if reference not in os.environ:
                name, colon, _ = reference.partition(":")  # a default would be the secret itself
                refuse(f"{name} takes no default" if colon else f"the variable {name} is not set")
            return os.environ[reference]
        path, _, name = reference.rpartition(":")
        if not path:
            refuse(f"${{{provider}:…}} takes a path, a colon and a name")
        if provider == "directory":
            return _content(Path(path) / name, refuse).strip()
        variables = _parse_file(path)
        if name not in variables:
            refuse(f"'{name}' is not in {path}")
        return variables[name].value

    return _REFERENCE.sub(lambda match: value(match[1], match[2]), entry.value)


def _content(path: Path, refuse: Callable[[str], NoReturn]) -> str:
    try:
        return read_limited(path).decode()
    except OSError as problem:
        refuse(f"{path} cannot be read: {problem.strerror}")
    except UnicodeDecodeError:
        refuse(f"{path} is not text")


def read_limited(path: str | Path) -> bytes:
    """Read a file. Raises OSError on failure or if it exceeds MAX_BYTES."""
    with Path(path).open("rb") as file:
        data = file.read(MAX_BYTES + 1)
    if len(data) > MAX_BYTES:
        raise OSError(errno.EFBIG, os.strerror(errno.EFBIG))
    return data
