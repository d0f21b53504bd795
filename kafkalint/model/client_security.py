"""The security settings of a client container.

A client with unusable settings is audited even if its brokers are described elsewhere, so both
cluster discovery and the connection check use this module.
"""

from __future__ import annotations

from collections.abc import Iterator

from kafkalint.core.hosts import is_private
from kafkalint.core.problems import Problem
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, all_origins
from kafkalint.knowledge import jaas
from kafkalint.model import Container, Variable
from kafkalint.syntax.placeholders import placeholder

_PUBLISHED = regex(
    r"(?:\A|/)(?:provectuslabs|kafbat|obsidiandynamics|tchiotludo|redpandadata|cloudhut|debezium"
    r"|danielqsj|confluentinc)/(?!cp-(?:kafka|server)\Z)"
)
"""Programs whose images are not rebuilt to add certificates and settings."""
_SECURES = regex(
    r"(?i)sasl|ssl|tls|secur|jaas|propert(?!ies_(?:client|request))|config_?file|vault"
)
_STORE = regex(r"(?:TRUST|KEY)STORE_LOCATION\Z")
_OF_THE_SYSTEM = regex(r"cacerts|\A/(?:etc/(?:ssl|pki)|usr|opt/java)/")
_TRUSTS = regex(r"(?i)trust|ca_?(?:certs?|file|location)|verif|insecure|config.*(?:file|location)")
"""What may tell a program which certificates to accept."""
_PROTOCOL = "SECURITY_PROTOCOL"
_SERVERS = regex(r"(?i)bootstrap_?servers\Z")
_FOLDER = regex(r"(?i)ssl|tls|certs?|certificates|conf(?:ig)?|keys|secrets|security")
_IN_BASE64 = ("KAFKA_PROPERTIES", "KAFKA_TRUSTSTORE", "KAFKA_KEYSTORE")
"""Variables from which Kafdrop's start script writes files."""
_BASE64 = regex(r"[A-Za-z0-9+/=\s]*")
FORMER = "connector.former-name"
"""Holds a setting in a connector's file that its connector no longer reads."""


def is_unsecured(container: Container) -> bool:
    """Whether nothing can tell the program to use TLS or a login."""
    texts = (f"{each.name}={each.value.data}" for each in container.variables)
    is_alone = _starts_as_published(container) and not container.mounts
    return is_alone and not any(map(_SECURES.search, texts))


def _starts_as_published(container: Container) -> bool:
    """Return whether it runs a well-known image unchanged, so that all settings are visible."""
    image = container.image
    is_own_start = container.command.is_absent and container.entrypoint.is_absent
    is_whole = is_own_start and not container.is_built and not container.partial
    return is_whole and image is not None and _PUBLISHED.search(image.repository) is not None


def client_settings(container: Container) -> Iterator[Problem]:
    """Yield the problems of a client's variables that do not depend on the brokers."""
    is_kafdrop = container.image and "obsidiandynamics/kafdrop" in container.image.repository
    is_complete = _starts_as_published(container)
    for variable in container.variables:
        name, origins = variable.name, variable.value.origins
        text = str(variable.value.or_else("") or "")
        if _is_unreadable_login(variable):
            yield Problem("jaas-malformed", origins, name)
        if name == FORMER:
            yield Problem("debezium-setting-renamed", origins, text)
        if not is_complete or not text or placeholder(text):
            continue
        if _STORE.search(name):
            yield from _store(text, origins, container)
        if is_kafdrop and name in _IN_BASE64 and not _BASE64.fullmatch(text):
            yield Problem("not-base64", origins, name)
    if is_complete and not container.mounts:
        yield from _missing_truststore(container)


def _is_unreadable_login(variable: Variable) -> bool:
    """A Java client's login that its `JaasConfig` refuses; a variable in it may have the rest."""
    text = str(variable.value.or_else("") or "").strip()
    is_login = variable.name.endswith("SASL_JAAS_CONFIG") and "LoginModule" in text
    return is_login and not text.endswith("}") and not jaas.is_valid(text)


def _store(path: str, origins: tuple[Origin, ...], container: Container) -> Iterator[Problem]:
    for mount in container.mounts:
        target = str(mount.target.or_else("") or "").rstrip("/")
        if not target or path.startswith(f"{target}/"):
            return
        if path == target:
            if _FOLDER.fullmatch(str(mount.source.or_else("") or "").rpartition("/")[2]):
                yield Problem("store-is-directory", origins, path)
            return
    if path.startswith("/") and not _OF_THE_SYSTEM.search(path):
        yield Problem("store-not-mounted", origins, path)


def _missing_truststore(container: Container) -> Iterator[Problem]:
    variables = container.variables
    texts = {variable.name: str(variable.value.or_else("") or "") for variable in variables}
    if any(_TRUSTS.search(f"{name}={text}") for name, text in texts.items()):
        return
    secured = [
        own for own in variables if own.name.endswith(_PROTOCOL) and "SSL" in texts[own.name]
    ]
    for variable in variables if secured else ():
        host = texts[variable.name].partition(",")[0].rpartition("://")[2].rpartition(":")[0]
        prefix, *suffix = _SERVERS.split(variable.name)
        protocol = next((own.value for own in secured if own.name.startswith(prefix)), None)
        if suffix and protocol and host and not placeholder(host) and is_private(host):
            yield Problem("truststore-missing", all_origins((variable.value, protocol)), host)
