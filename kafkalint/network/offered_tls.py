"""Probes of a listener's TLS versions, cipher suites and certificates."""

import ssl
import warnings
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import UTC, datetime
from functools import lru_cache
from typing import Any, NamedTuple

from kafkalint.network.client.connection_settings import Settings, Tls
from kafkalint.network.client.single_connection import (
    Address,
    open_socket,
    ssl_context,
    trusting_context,
)
from kafkalint.readers.live.snapshot import Certificate

VERSIONS = (
    ("TLSv1", ssl.TLSVersion.TLSv1),
    ("TLSv1.1", ssl.TLSVersion.TLSv1_1),
    ("TLSv1.2", ssl.TLSVersion.TLSv1_2),
    ("TLSv1.3", ssl.TLSVersion.TLSv1_3),
)
_WEAK = "NULL:aNULL:RC4:3DES:DES:EXPORT:MD5:@SECLEVEL=0"
_ANYTHING = "ALL:@SECLEVEL=0"
_WRONG_NAME = frozenset({62, 63, 64})  # X509_V_ERR_HOSTNAME_MISMATCH, EMAIL, IP_ADDRESS


class Accepted(NamedTuple):
    """The versions and cipher suites that a listener agreed to, of those that were tried."""

    versions: tuple[str, ...]
    ciphers: tuple[str, ...]


class Trust(NamedTuple):
    """The result of certificate verification; None means unknown."""

    trusted: bool | None
    error: str = ""
    matches_host: bool | None = None


def accepted(address: Address, seconds: float) -> Accepted:
    """Try every version, and the weak suites, one connection each."""
    versions = []
    ciphers = []
    for name, _ in VERSIONS:
        cipher = _agreed(address, _context_of(name), seconds)
        if cipher:
            versions.append(name)
            ciphers.append(cipher)
    weak = _agreed(address, _context_of(""), seconds)
    if weak:
        ciphers.append(weak)
    return Accepted(tuple(versions), tuple(dict.fromkeys(ciphers)))


def _agreed(address: Address, context: ssl.SSLContext | None, seconds: float) -> str:
    """Return the negotiated cipher suite, or "" if the handshake fails."""
    try:
        return _shake_hands(address, context, seconds) if context else ""
    except OSError:
        return ""


def _shake_hands(address: Address, context: ssl.SSLContext, seconds: float) -> str:
    """Return the negotiated cipher suite. Raises OSError, as `_handshake` does."""
    with _handshake(address, context, seconds) as connection:
        agreed = connection.cipher()
        return agreed[0] if agreed else ""


@contextmanager
def _handshake(
    address: Address, context: ssl.SSLContext, seconds: float
) -> Iterator[ssl.SSLSocket]:
    """Yield a connection after its handshake, even if a client certificate is then required.

    Raises OSError, of which ssl.SSLCertVerificationError is one.
    """
    with context.wrap_socket(
        open_socket(address, seconds), server_hostname=address.host, do_handshake_on_connect=False
    ) as connection:
        connection.settimeout(seconds)
        try:
            connection.do_handshake()
        except ssl.SSLCertVerificationError:
            raise
        except ssl.SSLError:
            if connection.cipher() is None:  # it failed before anything was agreed on
                raise
        yield connection


@lru_cache(maxsize=16)
def _context_of(version: str) -> ssl.SSLContext | None:
    """Return a context limited to `version` ("": weak suites); None if OpenSSL lacks it."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname = False
    context.verify_mode = ssl.CERT_NONE
    try:
        with warnings.catch_warnings():
            warnings.simplefilter("ignore", DeprecationWarning)  # trying old versions is the point
            only = dict(VERSIONS).get(version, ssl.TLSVersion.TLSv1_2)
            context.minimum_version = ssl.TLSVersion.TLSv1 if not version else only
            context.maximum_version = only
            context.set_ciphers(_ANYTHING if version else _WEAK)
    except ssl.SSLError, ValueError:
        return None
    return context


def trust(address: Address, settings: Settings, seconds: float) -> Trust:
    """Verify the listener's certificate against the configured truststore."""
    try:
        _shake_hands(address, ssl_context(Tls(settings.tls.authorities)), seconds)
    except ssl.SSLCertVerificationError as problem:
        if problem.verify_code not in _WRONG_NAME:
            return Trust(False, problem.verify_message)
        return Trust(True, "", False)
    except OSError:
        return Trust(None)
    return Trust(True, "", True)


def chain(address: Address, seconds: float) -> tuple[Certificate, ...] | None:
    """Fetch the listener's certificate chain, leaf first; return None on failure."""
    from cryptography import x509

    try:
        with _handshake(address, trusting_context(), seconds) as connection:
            # `getpeercert` gives only the leaf, and nothing if TLS 1.2 ends the handshake for lack
            # of a client certificate, as listeners between nodes do.
            shown = connection.get_unverified_chain()
        return tuple(_certificate(x509.load_der_x509_certificate(der)) for der in shown)
    except OSError, ValueError, x509.UnsupportedGeneralNameType:
        return None


def _certificate(seen: Any) -> Certificate:
    return Certificate(
        seen.subject.rfc4514_string(),
        seen.issuer.rfc4514_string(),
        _names(seen),
        _moment(seen.not_valid_before_utc),
        _moment(seen.not_valid_after_utc),
        seen.subject == seen.issuer,
    )


def _names(seen: Any) -> tuple[str, ...]:
    from cryptography import x509

    try:
        extension = seen.extensions.get_extension_for_class(x509.SubjectAlternativeName).value
    except x509.ExtensionNotFound:
        return ()
    return tuple(str(name.value) for name in extension if hasattr(name, "value"))


def _moment(when: datetime) -> str:
    return when.astimezone(UTC).strftime("%Y-%m-%dT%H:%M:%SZ")
