"""Loading of client properties from `--command-config` and `-X`, with Java or librdkafka names."""

import re
from collections.abc import Iterable, Iterator, Mapping
from difflib import get_close_matches
from typing import NamedTuple

from kafkalint.core.errors import UsageError
from kafkalint.core.regex import regex
from kafkalint.core.visible import visible_name
from kafkalint.knowledge import jaas
from kafkalint.knowledge.definitions.settings import exists_in_any_version
from kafkalint.knowledge.secrets.key_names import is_sensitive
from kafkalint.network.client import config_providers
from kafkalint.network.client.files import read_properties
from kafkalint.syntax.properties import trimmed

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
    "sasl.oauthbearer.assertion.claim.iss",
    "sasl.oauthbearer.assertion.file",
    "sasl.oauthbearer.client.credentials.client.id",
    "sasl.oauthbearer.client.credentials.client.secret",
    "sasl.oauthbearer.client.id",
    "sasl.oauthbearer.client.secret",
    "sasl.oauthbearer.config",
    "sasl.oauthbearer.extensions",
    "sasl.oauthbearer.header.urlencode",
    "sasl.oauthbearer.jwt.retriever.class",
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
"""The connection settings that are read. References in other settings stay unresolved."""

_REST = regex(r"(?s)(?<=[\s:=]).+")
"""What follows the first word of a text: it may be a secret."""
_MIN_SIMILARITY = 0.85  # how much of a name has to be right
_REFERENCE = regex(r"\$\{[^}:]*+:[^}]*+\}")


class Entry(NamedTuple):
    """A property value with its source: a file and line, or `-X`."""

    value: str
    path: str
    line: int
    written: str = ""  # with references, whose values no message may show

    @property
    def location(self) -> str:
        """The source, for a message."""
        return visible_name(f"{self.path}:{self.line}" if self.line else self.path)


class Properties:
    """Client properties with their source locations."""

    def __init__(self, entries: Mapping[str, Entry], file: str = "") -> None:
        self.entries = dict(entries)
        self.file = file

    def __contains__(self, key: str) -> bool:
        return bool(self.get(key))

    def get(self, *keys: str) -> str:
        """Return the value of the first of `keys` that is set; "" where none is."""
        for key in keys:
            entry = self.entries.get(key)
            if entry and entry.value:
                return entry.value
        return ""

    def is_set(self, key: str) -> bool:
        """Return whether the key is present, even if empty."""
        return key in self.entries

    def secrets(self) -> Iterator[str]:
        """Yield the secret values, including those in JAAS options."""
        for key, entry in self.entries.items():
            if is_sensitive(key):
                yield entry.value
                for module in jaas.modules(entry.value):
                    options = module.options.items()
                    yield from (value for name, value in options if is_sensitive(name))

    def problem(self, key: str, message: str, remedy: str = "") -> UsageError:
        """Return an error located at `key`, without resolved secret values."""
        entry = self.entries.get(key)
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
    written = {key: entry.value for key, entry in entries.items()}
    resolved = {
        key: entry._replace(value=_resolve(key, entry, written), written=entry.value)
        for key, entry in entries.items()
    }
    return Properties(resolved, path or "")


def intended_key(key: str) -> str:
    """Return the connection setting of which `key` is a misspelling, or ""."""
    if key in UNDERSTOOD:
        return ""
    close = get_close_matches(key.lower(), UNDERSTOOD, 1, _MIN_SIMILARITY)
    return close[0] if close and not exists_in_any_version(key) else ""


def _parse_file(path: str) -> dict[str, Entry]:
    entries = read_properties(path, is_client_file=True)
    return {entry.key: Entry(trimmed(entry.value), path, entry.line) for entry in entries}


def _parse_option(option: str) -> tuple[str, Entry]:
    key, equals, value = option.partition("=")
    key = key.strip()
    if not equals or not key:
        raise UsageError(f"-X takes key=value, not '{_REST.sub('…', key)}'")
    if intended := intended_key(key):
        raise UsageError(f"-X {key}: unknown client setting", remedy=f"Did you mean {intended}?")
    if is_sensitive(key) and value and not _REFERENCE.fullmatch(value.strip()):
        raise UsageError(
            f"-X {key}: secrets on the command line are visible to other users of this machine",
            remedy="Put it in the --command-config file, or use an environment variable: "
            f"-X '{key}=${{env:NAME}}'.",
        )
    return key, Entry(value.strip(), COMMAND_LINE, 0)


def _resolve(key: str, entry: Entry, settings: Mapping[str, str]) -> str:
    if key not in UNDERSTOOD:
        return entry.value
    try:
        return config_providers.resolve(entry.value, settings)
    except UsageError as problem:
        if problem.path:  # in the file that a reference names
            raise
        raise UsageError(
            f"{key}: {problem.message}", path=entry.path, line=entry.line, remedy=problem.remedy
        ) from None
