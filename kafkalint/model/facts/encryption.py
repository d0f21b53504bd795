"""TLS of listeners: whether it is used, what it accepts, and what is missing.

Kafka: SslConfigs, DefaultSslEngineFactory, SslFactory (only clients verify host names),
BrokerSecurityConfigs (ssl.client.auth), ChannelBuilders.create (SASL_SSL ignores that key).
"""

from collections.abc import Callable

from kafkalint.core.hosts import is_loopback
from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.core.unknown_reasons import invalid_value
from kafkalint.core.values import Value, all_origins, known, unknown
from kafkalint.model import Listener, Node
from kafkalint.model.addresses import QUORUM_KEYS, voter_host
from kafkalint.model.facts import fact
from kafkalint.model.facts.listeners.resolution import (
    PROTOCOL_MAP,
    PROTOCOLS,
    controller_listener_names,
    listeners_setting,
    protocol_of,
)
from kafkalint.model.facts.nodes import controllers
from kafkalint.model.facts.settings import effective, effective_for

# Deprecated by RFC 6176 (SSL 2), RFC 7568 (SSL 3) and RFC 8996 (TLS 1.0 and 1.1).
OLD_PROTOCOLS = frozenset({"SSL", "SSLV2", "SSLV2HELLO", "SSLV3", "TLSV1", "TLSV1.1"})
# Parts of JSSE suite names that mean no encryption, no authentication or a broken algorithm.
WEAK_CIPHER = regex(r"(?i)_(NULL|EXPORT|RC4|RC2|DES|DES40|3DES|anon|MD5)(_|\d|$)")


@fact
def uses_tls(listener: Listener) -> Value[bool]:
    """Return whether the listener uses TLS (SSL or SASL_SSL); unknown for an invalid protocol."""
    if listener.is_unencrypted.is_true:
        return listener.is_unencrypted.with_data(False)
    return _has_protocol(listener, "SSL", "SASL_SSL")


@fact
def uses_sasl(listener: Listener) -> Value[bool]:
    """Return whether it uses SASL (SASL_PLAINTEXT or SASL_SSL); unknown for an invalid protocol."""
    return _has_protocol(listener, "SASL_PLAINTEXT", "SASL_SSL")


def _has_protocol(listener: Listener, *protocols: str) -> Value[bool]:
    protocol = listener.protocol
    if protocol.is_known and protocol.data not in PROTOCOLS:
        reason = invalid_value(
            phrase("security.invalid-protocol", text=protocol.data), PROTOCOL_MAP
        )
        return unknown(reason, *protocol.origins)
    return protocol.map(lambda name: name in protocols)


@fact
def client_auth(listener: Listener) -> Value[str]:
    """Return the effective ssl.client.auth: "none", "requested" or "required".

    For SASL_SSL listeners, Kafka reads only the key with the listener's prefix. The result is
    unknown if the listener's protocol is, or if Kafka rejects the value.
    """
    key = "ssl.client.auth"
    protocol = listener.protocol.need()
    has_prefixed_key = listener.prefix + key in listener.node.settings
    applies = protocol == "SSL" or (protocol == "SASL_SSL" and has_prefixed_key)
    if not applies:
        return known("none", *listener.protocol.origins)

    value: Value[str] = effective_for(listener, key)
    mode = value.map(str.lower)
    if mode.is_known and mode.data not in ("none", "requested", "required"):
        return unknown(phrase("security.invalid-client-auth", value=value.data), *value.origins)
    return mode


def _is_old_protocol(name: str) -> bool:
    return name.strip().upper() in OLD_PROTOCOLS


def _is_weak_suite(name: str) -> bool:
    return WEAK_CIPHER.search(name) is not None


_WEAKNESS_TESTS: dict[str, Callable[[str], bool]] = {
    "ssl.enabled.protocols": _is_old_protocol,
    "ssl.cipher.suites": _is_weak_suite,
}
"""Predicates that detect weak entries, by TLS setting."""


@fact
def weak_tls(listener: Listener) -> Value[tuple[str, ...]]:
    """Return the weak TLS versions and cipher suites that it accepts; none on managed platforms.

    Whatever ssl.protocol says, ssl.enabled.protocols decides (DefaultSslEngineFactory).
    """
    if listener.node.cluster.managed is not None:
        return known((), listener.anchor)
    settings = []
    settings_by_weak_entry: dict[str, Value[tuple[str, ...]]] = {}
    for key, is_weak in _WEAKNESS_TESTS.items():
        setting = effective_for(listener, key)
        settings.append(setting)
        for entry in setting.or_else(()):
            if is_weak(entry):
                settings_by_weak_entry[entry] = setting

    if settings_by_weak_entry:
        entries = tuple(settings_by_weak_entry)
        causes = list(settings_by_weak_entry.values())
        return Value(entries, all_origins(causes), causes[0].provenance, causes[0].reason)
    for setting in settings:
        setting.get()  # An unknown setting may have weak entries, so the result is unknown too.
    return known((), *all_origins(settings))


@fact
def has_truststore(listener: Listener) -> bool:
    """Return whether the listener may have a truststore."""
    for key in ("ssl.truststore.location", "ssl.truststore.certificates"):
        store = effective_for(listener, key)
        if store.is_unknown or store.or_else(None):
            return True
    return False


@fact
def strong_tls_versions(listener: Listener) -> str:
    """Return the accepted TLS versions without outdated ones; "" if none is outdated."""
    return _without_weak_entries(listener, "ssl.enabled.protocols", fallback="TLSv1.2")


@fact
def strong_cipher_suites(listener: Listener) -> str:
    """Return the accepted cipher suites without weak ones; "" if none is weak."""
    return _without_weak_entries(listener, "ssl.cipher.suites")


def _without_weak_entries(listener: Listener, key: str, fallback: str = "") -> str:
    """Return the strong entries of a setting, `fallback` if none is, or "" if all are."""
    is_weak = _WEAKNESS_TESTS[key]
    accepted = effective_for(listener, key).or_else(())
    strong = [entry for entry in accepted if not is_weak(entry)]
    if len(strong) == len(accepted):
        return ""
    return ",".join(strong) or fallback


@fact
def unencrypted_controller_listeners(node: Node) -> Value[tuple[str, ...]]:
    """Return the unencrypted listeners that a broker uses for controllers outside the files."""
    if controllers(node.cluster) or node.explicit_listeners is not None:
        return known((), node.anchor)
    names = controller_listener_names(node).need()
    if not names or _has_only_local_controllers(node):
        return known((), node.anchor)

    name = names[0]  # Brokers connect to the first one.
    protocol = protocol_of(node, name, listeners_setting(node), (name,))
    if protocol.need().endswith("PLAINTEXT"):
        return known((name,), *protocol.origins)
    return known((), *protocol.origins)


def _has_only_local_controllers(node: Node) -> bool:
    hosts = []
    for key in QUORUM_KEYS:
        for entry in effective(node, key).or_else(()):
            hosts.append(voter_host(entry))
    return bool(hosts) and all(map(is_loopback, hosts))


def effective_key(listener: Listener, key: str) -> str:
    """Return the listener's own form of a key if that is set, or else the key itself."""
    prefixed_key = listener.prefix + key
    return prefixed_key if prefixed_key in listener.node.settings else key
