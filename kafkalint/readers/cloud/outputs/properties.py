"""The broker settings in an output, and their form without sensitive text."""

import re
from collections.abc import Mapping
from typing import Literal

from kafkalint.core.hosts import is_loopback
from kafkalint.core.phrases import NO_REASON, verbatim
from kafkalint.core.regex import regex
from kafkalint.core.values import Value
from kafkalint.interpreters.property_files import broker_keys
from kafkalint.interpreters.property_files.file import PropertyFile
from kafkalint.interpreters.stacks.resource import walk_values
from kafkalint.interpreters.stacks.typed_arguments import read_settings
from kafkalint.knowledge.definitions.settings import exists_in_any_version
from kafkalint.knowledge.platforms import platform
from kafkalint.model.addresses import QUORUM_KEYS, Address, servers, voters
from kafkalint.model.facts import authorization
from kafkalint.model.facts.listeners.resolution import PROTOCOL_MAP, PROTOCOLS, endpoints
from kafkalint.model.facts.storage.data_directories import TEMPORARY
from kafkalint.syntax.placeholders import placeholder, split_list

type Settings = Mapping[str, Value[str]]
type _AliasKind = Literal["directory", "host", "key", "listener", "principal"]

LISTENER_KEYS = ("listeners", "advertised.listeners")

_LISTENER_NAME_KEYS = ("inter.broker.listener.name", "controller.listener.names")
_DIRECTORY_KEYS = ("log.dirs", "log.dir", "metadata.log.dir")
_COUNT_SUFFIXES = ("replication.factor", "min.isr", "insync.replicas")
_UNDEFINED_KEYS = frozenset({*broker_keys.SHARED, *platform("msk").keys})
"""Keys that brokers accept, although some are not in Kafka's ConfigDef."""
_OF_LISTENER = regex(r"listener\.name\.(?P<listener>[^.]+)\.(?P<key>.+)")
_NUMBER = regex(r"-?\d{1,19}")
_WILDCARDS = ("", "0.0.0.0", "[::]")
_KEYWORDS = frozenset(
    {
        *("true", "false", "broker", "controller", "none", "requested", "required"),
        *("plain", "scram-sha-256", "scram-sha-512", "gssapi", "oauthbearer"),
        *map(str.lower, PROTOCOLS),
    }
)
"""The values of switches, roles and security settings, which reveal nothing."""


def broker_settings(output: Value[object]) -> Settings:
    """Return the settings in a text or map; none unless they are a broker's.

    The settings of a sensitive output have aliases for its names, hosts and paths.
    """
    origin = output.origins[0]
    parsed = read_settings(output, verbatim(origin.logical)).settings
    file = PropertyFile("server.properties", origin, settings=parsed)
    if "bootstrap.servers" in parsed or not broker_keys.classify(file).is_broker:
        return {}
    if is_sensitive(output):
        parsed = _Aliases().applied_to(parsed)

    settings = {}
    for key, value in parsed.items():
        location = value.origins[0]._replace(logical=f"{origin.logical}.{key}", address="")
        settings[key] = value.at((location,))
    return settings


def is_sensitive(output: Value[object]) -> bool:
    """Return whether a text or map belongs to a sensitive output."""
    return any(value.sensitive for value in walk_values(output))


def concealed_configuration(output: Value[object]) -> Value[object]:
    """Return a sensitive MSK configuration as a map that no message can quote.

    It keeps every key, because MSK has a default for those that it lacks.
    """
    aliases = _Aliases()
    settings: dict[str, Value[str]] = {}
    for key, value in read_settings(output, verbatim("server_properties")).settings.items():
        located = value.at(output.origins)
        settings |= aliases.applied_to({key: located}) or aliases.concealed(key, located)
    return Value(settings, output.origins)


def real_addresses(output: Value[object]) -> list[Address]:
    """Return the addresses of the listeners in an output, without aliases."""
    settings = read_settings(output, NO_REASON).settings
    addresses = []
    for key in settings.keys() & set(LISTENER_KEYS):
        for endpoint in endpoints(settings[key].or_else("")):
            addresses.append(Address(endpoint.host.lower(), endpoint.port))
    return addresses


class _Aliases:
    """Rewrites sensitive settings so that they decide the same, but no message can quote them.

    Redaction cannot do that: it does not replace ordinary words, such as a listener's name.
    """

    def __init__(self) -> None:
        self._numbers: dict[_AliasKind, dict[str, int]] = {}

    def applied_to(self, settings: Settings) -> dict[str, Value[str]]:
        """Return the settings that can be rewritten. The others become unknown by omission."""
        rewritten = {}
        for raw_key, value in settings.items():
            key = self._key(raw_key)
            if not key or not value.is_known or placeholder(value.data):
                continue
            text = self._text(key, value.data.strip())
            if text is None:
                continue
            is_hidden = _NUMBER.fullmatch(text) is not None and not key.endswith(_COUNT_SUFFIXES)
            rewritten[key] = Value(text, value.origins, sensitive=is_hidden)
        return rewritten

    def concealed(self, key: str, value: Value[str]) -> dict[str, Value[str]]:
        """Return a setting that cannot be rewritten, marked as a secret."""
        printable_key = self._key(key) or f"hidden.key.{self._number('key', key)}"
        return {printable_key: value.as_secret()}

    def _key(self, key: str) -> str:
        """Return a key with the alias of its listener, or "" if Kafka does not define it."""
        match = _OF_LISTENER.fullmatch(key)
        if match and exists_in_any_version(match["key"]):
            return f"listener.name.{self._listener(match['listener']).lower()}.{match['key']}"
        is_defined = exists_in_any_version(key) or key in _UNDEFINED_KEYS
        return key if is_defined and not match else ""

    def _text(self, key: str, text: str) -> str | None:
        if not text:
            return text
        if key == "zookeeper.connect":
            addresses, _ = servers(text)
            return ",".join(map(self._address, addresses))
        if key in QUORUM_KEYS:
            return ",".join(map(self._address, voters(text)))
        if key == "super.users":
            return ";".join(map(self._principal, text.split(";")))
        if key == "authorizer.class.name":
            return text if text in authorization.DENYING_AUTHORIZERS else "hidden.Authorizer"
        if key == "broker.rack":
            return "hidden"
        items = [self._item(key, item.strip()) for item in split_list(text)]
        if None in items:
            return None
        return ",".join(filter(None, items))

    def _item(self, key: str, item: str) -> str | None:
        if not item:
            return item
        if key in LISTENER_KEYS:
            return self._endpoint(item)
        if key in _LISTENER_NAME_KEYS:
            return self._listener(item)
        if key in _DIRECTORY_KEYS:
            return self._directory(item)
        if key == PROTOCOL_MAP:
            name, _, protocol = item.upper().partition(":")
            is_valid = protocol.strip() in PROTOCOLS
            return f"{self._listener(name.strip())}:{protocol.strip()}" if is_valid else None
        if "password" in key:
            return None
        return item if item.lower() in _KEYWORDS or _NUMBER.fullmatch(item) else None

    def _endpoint(self, item: str) -> str | None:
        for endpoint in endpoints(item):
            address = self._address(Address(endpoint.host, endpoint.port))
            return f"{self._listener(endpoint.name)}://{address}"
        return None

    def _listener(self, name: str) -> str:
        if name.upper() in PROTOCOLS:
            return name.upper()
        return f"HIDDEN_{self._number('listener', name.upper())}"

    def _address(self, address: Address) -> str:
        if is_loopback(address.host):
            text = "localhost"
        elif address.host in _WILDCARDS:
            text = address.host
        else:
            text = f"hidden-{self._number('host', address.host.lower())}"
        if address.id.isdecimal():
            text = f"{address.id}@{text}"
        if re.fullmatch(r"\d{1,5}", address.port):
            text += f":{address.port}"
        return text

    def _directory(self, path: str) -> str:
        alias = f"hidden-{self._number('directory', path)}"
        for parent in TEMPORARY:
            if f"{path}/".startswith(f"{parent}/"):
                return f"{parent}/{alias}"
        return f"/{alias}" if path.startswith("/") else alias

    def _principal(self, principal: str) -> str:
        if principal.strip() == authorization.ANONYMOUS:
            return authorization.ANONYMOUS
        return f"User:hidden-{self._number('principal', principal)}"

    def _number(self, kind: _AliasKind, text: str) -> int:
        numbers = self._numbers.setdefault(kind, {})
        return numbers.setdefault(text, len(numbers) + 1)
