"""Resolution of `${PROVIDER:…}` references with Kafka's three built-in config providers.

Source: AbstractConfig, ConfigTransformer, AllowedPaths and the providers of Kafka 4.4. Java keeps a
reference that it cannot resolve, and sends it as the password. Here that is an error.
"""

import os
import re
from collections.abc import Mapping
from pathlib import Path

from kafkalint.core import paths
from kafkalint.core.errors import UsageError
from kafkalint.core.regex import regex
from kafkalint.network.client.files import read_limited, read_properties
from kafkalint.syntax.properties import trimmed

_PROVIDERS = "config.providers"
_PACKAGE = "org.apache.kafka.common.config.provider"
_ENV = f"{_PACKAGE}.EnvVarConfigProvider"
_FILE = f"{_PACKAGE}.FileConfigProvider"
_DIRECTORY = f"{_PACKAGE}.DirectoryConfigProvider"
_UNDECLARED = {"env": _ENV, "file": _FILE, "directory": _DIRECTORY}
"""The names that work without a declaration."""

_PLACEHOLDER = regex(r"\$\{([^}]*+)(\}?)")
_USE_BUILT_IN = "Pass the value as ${env:NAME}, ${file:PATH:KEY} or ${directory:PATH:NAME}."


def resolve(value: str, settings: Mapping[str, str]) -> str:
    """Expand the references in a value with the providers of `settings`. Raises UsageError."""

    def expand(match: re.Match[str]) -> str:
        alias, colon, reference = match[1].partition(":")
        is_closed = bool(match[2])
        provider = settings.get(f"{_PROVIDERS}.{alias}.class") or _UNDECLARED.get(alias)
        if not colon or not (is_closed or provider):
            return match[0]
        if not provider:  # The text may be part of a password, so it is not repeated.
            raise UsageError(
                f"a ${{…:…}} reference has no {_PROVIDERS}.NAME.class", remedy=_USE_BUILT_IN
            )
        if not is_closed or '"' in reference:  # A later value, such as a password, has closed it.
            raise UsageError(f"a reference to '{alias}' lacks its closing brace")
        return _look_up(alias, provider, reference, settings)

    return _PLACEHOLDER.sub(expand, value)


def _look_up(alias: str, provider: str, reference: str, settings: Mapping[str, str]) -> str:
    if provider not in _UNDECLARED.values():
        raise UsageError(
            f"the config provider '{alias}' is not supported: its class is not Kafka's "
            "EnvVarConfigProvider, FileConfigProvider or DirectoryConfigProvider",
            remedy=f"Set {_PROVIDERS}.{alias}.class to one of them, from {_PACKAGE}.",
        )
    parameters = f"{_PROVIDERS}.{alias}.param"
    if provider == _ENV:
        return _variable(reference, settings, f"{parameters}.allowlist.pattern")
    drive, remainder = os.path.splitdrive(reference)
    path, colon, name = remainder.partition(":")
    if not path or not colon:
        raise UsageError(f"${{{alias}:…}} takes a path, a colon and a name")
    path = drive + path
    if provider == _FILE:
        _check_allowed(path, settings, f"{parameters}.allowed.paths")
        return _property(path, name)
    _check_allowed(paths.parent(paths.join(path, name)), settings, f"{parameters}.allowed.paths")
    return _content(path, name)


def _variable(reference: str, settings: Mapping[str, str], pattern_key: str) -> str:
    name, colon, _ = reference.partition(":")  # a default would be the secret itself
    if colon:
        raise UsageError(f"{name} takes no default")
    try:
        is_allowed = re.fullmatch(settings.get(pattern_key, ".*"), name)
    except re.error:
        raise UsageError(f"{pattern_key} is not a supported regular expression") from None
    if not is_allowed:
        raise UsageError(f"the variable {name} does not match {pattern_key}")
    if name not in os.environ:
        raise UsageError(f"the variable {name} is not set")
    return os.environ[name]


def _check_allowed(path: str, settings: Mapping[str, str], paths_key: str) -> None:
    allowed = settings.get(paths_key)
    if not allowed:
        return
    real_path = paths.resolve(path)
    roots = [paths.resolve(root) for root in allowed.split(",") if root]
    if not any(paths.is_within(real_path, root) for root in roots):
        raise UsageError(f"the path of a reference is outside {paths_key}")


def _property(path: str, key: str) -> str:
    values = {entry.key: entry.value for entry in read_properties(path)}
    if key not in values:
        raise UsageError(f"'{_without_default(key)}' is not in {path}")
    return trimmed(values[key])


def _content(directory: str, name: str) -> str:
    shown = Path(directory) / _without_default(name)
    try:
        return trimmed(read_limited(Path(directory) / name).decode())
    except OSError as problem:
        raise UsageError(f"{shown} cannot be read: {problem.strerror}") from None
    except UnicodeDecodeError:
        raise UsageError(f"{shown} is not text") from None


def _without_default(name: str) -> str:
    """Cut off what follows a colon: if it was meant as a default, it is a secret."""
    shown, colon, _ = name.partition(":")
    return f"{shown}:…" if colon else shown
