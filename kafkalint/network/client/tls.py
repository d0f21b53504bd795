"""The TLS client properties, and the PEM, PKCS12 and JKS stores that they name.

A store's format is detected from its content: Java tools write PKCS12 to files named `.jks`.
"""

import ssl
import warnings
from collections.abc import Callable, Iterable
from contextlib import suppress
from hashlib import sha1
from hmac import compare_digest
from pathlib import Path
from typing import NamedTuple

from cryptography import x509
from cryptography.hazmat.primitives.asymmetric.types import PrivateKeyTypes
from cryptography.hazmat.primitives.serialization import (
    Encoding,
    NoEncryption,
    PrivateFormat,
    load_der_private_key,
    load_pem_private_key,
)
from cryptography.hazmat.primitives.serialization.pkcs12 import (
    PKCS12KeyAndCertificates,
    load_pkcs12,
)
from cryptography.utils import CryptographyDeprecationWarning

from kafkalint.core import paths
from kafkalint.core.regex import regex
from kafkalint.network.client.connection_settings import Tls
from kafkalint.network.client.files import read_limited
from kafkalint.network.client.properties import Properties

_ENGINE = "ssl.engine.factory.class"
_IDENTIFICATION = "ssl.endpoint.identification.algorithm"
_TYPES = ("PEM", "PKCS12", "JKS")
_SYSTEM = ("probe",)
_BLOCK = regex(r"(-----BEGIN [A-Z0-9 ]+-----)([A-Za-z0-9+/=\s]*)(-----END [A-Z0-9 ]+-----)")

_CONVERT = "`keytool -importkeystore -srckeystore OLD -destkeystore NEW.p12 -deststoretype PKCS12`"

_JKS_MAGIC = b"\xfe\xed\xfe\xed"
_JCEKS_MAGIC = b"\xce\xce\xce\xce"

_JKS_WHITENER = b"Mighty Aphrodite"
_SHA1_BYTES = 20
_KEY_ENTRY = 1
_TRUSTED_ENTRY = 2


def tls(properties: Properties) -> Tls:
    """Load the truststore, keystore and verification settings. Raises UsageError."""
    if _ENGINE in properties:  # a custom engine would replace the truststore
        raise properties.problem(_ENGINE, "kafkalint runs no Java", "Set ssl.truststore.location.")
    certificates, key = _client_identity(properties)
    protocols = properties.get("ssl.enabled.protocols").replace(" ", "")
    identification = properties.get(_IDENTIFICATION).lower()
    unset = properties.is_set(_IDENTIFICATION) and not identification
    return Tls(
        _authorities(properties),
        certificates,
        key,
        properties.get("enable.ssl.certificate.verification").lower() != "false",
        not (unset or identification == "none"),
        protocols == "TLSv1.3",
    )


def _authorities(properties: Properties) -> str | None:
    for key in ("ssl.truststore.certificates", "ssl.ca.pem"):
        if key in properties:
            return _try(properties, key, _pem_certificates)
    if "ssl.truststore.location" in properties:
        _check_type(properties, "ssl.truststore.type")
        password = properties.get("ssl.truststore.password") or None
        return _from_file(
            properties, "ssl.truststore.location", lambda path: trusted_certificates(path, password)
        )
    location = properties.get("ssl.ca.location")
    if not location or location in _SYSTEM:
        return None
    if Path(location).is_dir():
        return _directory(properties, location)
    return _from_file(properties, "ssl.ca.location", lambda path: trusted_certificates(path, None))


def _directory(properties: Properties, location: str) -> str:
    """Return all certificates in a directory, as OpenSSL's `-CApath`."""
    certificates = []
    for path in sorted(Path(location).iterdir()):
        try:
            certificates.append(trusted_certificates(str(path), None))
        except KeystoreProblem:
            continue
    if not certificates:
        raise properties.problem("ssl.ca.location", f"no certificate in {location}")
    return "".join(certificates)


def _client_identity(properties: Properties) -> tuple[str | None, str | None]:
    """Return the client's certificate and key; None where it has none."""
    key_password = properties.get("ssl.key.password") or None
    if "ssl.keystore.location" in properties:
        _check_type(properties, "ssl.keystore.type")
        password = properties.get("ssl.keystore.password") or None
        identity = _from_file(
            properties,
            "ssl.keystore.location",
            lambda path: client_certificate(path, password, key_password),
        )
        return identity.certificates, identity.key
    certificates = _certificates(properties)
    key = _key(properties, key_password)
    if bool(certificates) != bool(key):
        missing, there = ("key", "certificate") if certificates else ("certificate", "key")
        keys = ("ssl.keystore.certificate.chain", "ssl.certificate.pem", "ssl.keystore.key")
        named = next((name for name in keys if name in properties), f"ssl.{there}.location")
        raise properties.problem(named, f"a {there} needs its {missing}")
    return certificates, key


def _certificates(properties: Properties) -> str | None:
    for key in ("ssl.keystore.certificate.chain", "ssl.certificate.pem"):
        if key in properties:
            return _try(properties, key, _pem_certificates)
    if "ssl.certificate.location" in properties:
        return _from_file(
            properties, "ssl.certificate.location", lambda path: trusted_certificates(path, None)
        )
    return None


def _key(properties: Properties, password: str | None) -> str | None:
    for key in ("ssl.keystore.key", "ssl.key.pem"):
        if key in properties:
            return _try(properties, key, lambda pem: pem_key(pem, password))
    if "ssl.key.location" in properties:
        return _from_file(
            properties,
            "ssl.key.location",
            lambda path: pem_key(_text(path), password),
        )
    return None


def _text(path: str) -> str:
    try:
        return read_limited(path).decode(errors="replace")
    except OSError as problem:
        raise KeystoreProblem(f"it cannot be read: {problem.strerror}") from None


def _check_type(properties: Properties, key: str) -> None:
    kind = properties.get(key).upper()
    if kind and kind not in _TYPES:
        raise properties.problem(
            key, f"{kind} is not supported", f"Use one of {', '.join(_TYPES)}: {_CONVERT}"
        )


def _from_file[T](properties: Properties, key: str, read: Callable[[str], T]) -> T:
    path = properties.get(key)
    try:
        return read(path)
    except KeystoreProblem as problem:
        remedy = problem.remedy
        beside = paths.join(paths.parent(properties.file), path)
        with suppress(OSError):  # a key pasted as the path exceeds the file name limit
            if not Path(path).exists() and properties.file and Path(beside).exists():
                remedy = f"Relative paths start at the current directory. Did you mean {beside}?"
        raise properties.problem(key, f"{path}: {problem.message}", remedy) from None


def _try[T](properties: Properties, key: str, read: Callable[[str], T]) -> T:
    try:
        return read(_on_lines(properties.get(key)))
    except KeystoreProblem as problem:
        raise properties.problem(key, problem.message, problem.remedy) from None


def _on_lines(pem: str) -> str:
    """Rewrap PEM for OpenSSL; Kafka also accepts it on a single line."""
    return _BLOCK.sub(lambda block: f"{block[1]}\n{_wrapped(block[2])}\n{block[3]}\n", pem)


def _wrapped(body: str) -> str:
    letters = "".join(body.split())
    return "\n".join(letters[at : at + 64] for at in range(0, len(letters), 64))


class KeystoreProblem(Exception):
    """A keystore is unusable. The message contains no secret."""

    def __init__(self, message: str, remedy: str = "") -> None:
        super().__init__(message)
        self.message = message
        self.remedy = remedy


class ClientCertificate(NamedTuple):
    """Certificates and the key of the first of them, as PEM; the key is not encrypted."""

    certificates: str
    key: str


def trusted_certificates(path: str, password: str | None) -> str:
    """Return the certificates in a truststore as PEM; raises KeystoreProblem."""
    data = _read_store(path)
    if _is_pem(data):
        return _pem_certificates(data.decode("utf-8", "replace"))
    if data.startswith(_JKS_MAGIC):
        store = _jks(data, password)
        encoded = [*store.trusted, *(key.chain[0] for key in store.keys if key.chain)]
    else:
        bundle = _pkcs12(data, password)
        entries = [*bundle.additional_certs, bundle.cert]
        encoded = [entry.certificate.public_bytes(Encoding.DER) for entry in entries if entry]
    if not encoded:
        raise KeystoreProblem("it has no certificate")
    return _pem_of_der(encoded)


def client_certificate(
    path: str, password: str | None, key_password: str | None
) -> ClientCertificate:
    """Load the client certificate and key from a keystore. Raises KeystoreProblem."""
    data = _read_store(path)
    if _is_pem(data):
        text = data.decode("utf-8", "replace")
        return ClientCertificate(_pem_certificates(text), pem_key(text, key_password))
    if data.startswith(_JKS_MAGIC):
        return _jks_client_certificate(data, password, key_password)
    bundle = _pkcs12(data, password)
    if bundle.key is None or bundle.cert is None:
        raise KeystoreProblem("it has no private key", "Use the keystore, not the truststore.")
    chain = [bundle.cert.certificate, *(entry.certificate for entry in bundle.additional_certs)]
    return ClientCertificate("".join(map(_pem, chain)), _pem_of_key(bundle.key))


def _pem_certificates(text: str) -> str:
    """Return the certificates of a PEM text, in order; raises KeystoreProblem."""
    blocks = [block[0] for block in _BLOCK.finditer(text) if "CERTIFICATE-" in block[1]]
    return _validated("".join(map(_on_lines, blocks)), "it has no certificate that can be read")


def _validated(certificates: str, message: str) -> str:
    """Return PEM certificates if OpenSSL can load them, or else raise KeystoreProblem.

    `cryptography` is phasing out the serial number 0, which several roots in `cacerts` have.
    """
    try:
        ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT).load_verify_locations(cadata=certificates)
    except ssl.SSLError, ValueError:
        raise KeystoreProblem(message) from None
    return certificates


def pem_key(text: str, password: str | None) -> str:
    """Return the private key of a PEM text, no longer encrypted; raises KeystoreProblem."""
    start = text.find("-----BEGIN")
    while start >= 0:
        line = text[start:].split("\n", 1)[0]
        if "PRIVATE KEY" in line:
            break
        start = text.find("-----BEGIN", start + 1)
    else:
        raise KeystoreProblem("it has no private key")
    encrypted = "ENCRYPTED" in text[start : start + 200]
    try:
        secret = password.encode() if password and encrypted else None
        return _pem_of_key(load_pem_private_key(text[start:].encode(), secret))
    except TypeError:
        raise KeystoreProblem("the key in it is encrypted", "Set ssl.key.password.") from None
    except ValueError:
        why = "wrong password, or damaged file" if encrypted else "it is damaged"
        raise KeystoreProblem(f"the key in it cannot be read: {why}") from None


def _jks_client_certificate(
    data: bytes, password: str | None, key_password: str | None
) -> ClientCertificate:
    store = _jks(data, password)
    if not store.keys:
        raise KeystoreProblem("it has no private key", "Use the keystore, not the truststore.")
    if len(store.keys) > 1:
        names = ", ".join(key.alias for key in store.keys)
        raise KeystoreProblem(
            f"it has several private keys ({names})", "Use a keystore with a single key."
        )
    secret = key_password or password
    if secret is None:
        raise KeystoreProblem("its key is encrypted", "Set ssl.key.password.")
    try:
        key = load_der_private_key(_decrypt_jks_key(store.keys[0], secret), None)
    except _BadPasswordError as problem:
        raise KeystoreProblem(str(problem), "Check ssl.key.password.") from None
    except _BadStoreError, ValueError:
        raise KeystoreProblem("the key in it cannot be read") from None
    return ClientCertificate(_pem_of_der(store.keys[0].chain), _pem_of_key(key))


def _read_store(path: str) -> bytes:
    """Return a keystore's bytes. Raises KeystoreProblem if it is unreadable, empty or JCEKS."""
    try:
        data = read_limited(path)
    except OSError as problem:
        raise KeystoreProblem(f"it cannot be read: {problem.strerror}") from None
    if not data:
        raise KeystoreProblem("it is empty")
    if data.startswith(_JCEKS_MAGIC):
        raise KeystoreProblem("JCEKS keystores are not supported", f"Convert it: {_CONVERT}")
    return data


def _is_pem(data: bytes) -> bool:
    return b"-----BEGIN " in data


def _jks(data: bytes, password: str | None) -> _JksStore:
    try:
        return _parse_jks(data, password)
    except _BadPasswordError as problem:
        raise KeystoreProblem(str(problem), "Check the password of the store.") from None
    except _BadStoreError as problem:
        raise KeystoreProblem(str(problem)) from None


def _pkcs12(data: bytes, password: str | None) -> PKCS12KeyAndCertificates:
    try:
        # The warning is about the serial numbers of roots in `cacerts`.
        with warnings.catch_warnings(action="ignore", category=CryptographyDeprecationWarning):
            return load_pkcs12(data, password.encode() if password is not None else None)
    except ValueError as problem:
        if "password" in str(problem).lower():
            why = "wrong password" if password is not None else "it needs a password"
            raise KeystoreProblem(why, "Check the password of the store.") from None
        raise KeystoreProblem(
            "it is not PEM, PKCS12 or JKS, or uses an unsupported PKCS12 encryption"
        ) from None


def _pem_of_der(encoded: Iterable[bytes]) -> str:
    certificates = "".join(map(ssl.DER_cert_to_PEM_cert, encoded))
    return _validated(certificates, "a certificate in it is damaged")


def _pem(certificate: x509.Certificate) -> str:
    return certificate.public_bytes(Encoding.PEM).decode("ascii")


def _pem_of_key(key: PrivateKeyTypes) -> str:
    pem: bytes = key.private_bytes(Encoding.PEM, PrivateFormat.PKCS8, NoEncryption())
    return pem.decode("ascii")


class _BadPasswordError(Exception):
    """The password is not the store's, or not the key's."""


class _BadStoreError(Exception):
    """These are not the bytes of a JKS file."""


class _JksKey(NamedTuple):
    """An encrypted private key with its DER certificate chain."""

    alias: str
    covered: bytes
    chain: tuple[bytes, ...]


class _JksStore(NamedTuple):
    """The private keys and trusted DER certificates of a keystore."""

    keys: tuple[_JksKey, ...]
    trusted: tuple[bytes, ...]


def _parse_jks(data: bytes, password: str | None) -> _JksStore:
    """Parse a keystore, verifying its integrity if a password is given.

    No maintained library exists: pyjks needs a compiler and fails on files from newer Java
    versions. The format is stable: a sequence of entries, a password-prefixed SHA-1 checksum, and
    keys encrypted with a SHA-1 keystream. Source: OpenJDK's sun.security.provider.JavaKeyStore and
    KeyProtector.

    Raises _BadStoreError or _BadPasswordError.
    """
    body = data[:-_SHA1_BYTES]
    digest = data[-_SHA1_BYTES:]
    if not data.startswith(_JKS_MAGIC) or len(data) < 12 + _SHA1_BYTES:
        raise _BadStoreError("not a JKS keystore")
    if password is not None:
        expected = sha1(_password_bytes(password) + _JKS_WHITENER + body).digest()
        if not compare_digest(expected, digest):
            raise _BadPasswordError("wrong password, or damaged file")
    cursor = _Cursor(body, 4)
    version = cursor.integer()
    count = cursor.integer()
    keys = []
    trusted = []
    for _ in range(count):
        tag = cursor.integer()
        alias = cursor.text()
        cursor.take(8)  # creation time
        if tag == _KEY_ENTRY:
            covered = cursor.take(cursor.integer())
            chain = tuple(cursor.certificate(version) for _ in range(cursor.integer()))
            keys.append(_JksKey(alias, covered, chain))
        elif tag == _TRUSTED_ENTRY:
            trusted.append(cursor.certificate(version))
        else:
            raise _BadStoreError(f"it has an entry of unknown type ({tag})")
    return _JksStore(tuple(keys), tuple(trusted))


def _decrypt_jks_key(key: _JksKey, password: str) -> bytes:
    """Decrypt a private key to PKCS#8 DER. Raises _BadPasswordError or _BadStoreError."""
    outer = _Cursor(*_der_element(_Cursor(key.covered, 0), 0x30))
    _der_element(outer, 0x30)  # algorithm identifier; JKS has only one
    covered = _Cursor(*_der_element(outer, 0x04)).rest()
    salt = covered[:_SHA1_BYTES]
    hidden = covered[_SHA1_BYTES:-_SHA1_BYTES]
    digest = covered[-_SHA1_BYTES:]
    secret = _password_bytes(password)
    stream = bytearray()
    last = salt
    while len(stream) < len(hidden):
        last = sha1(secret + last).digest()
        stream += last
    plain = bytes(a ^ b for a, b in zip(hidden, stream, strict=False))
    if not compare_digest(sha1(secret + plain).digest(), digest):
        raise _BadPasswordError("the key has a different password")
    return plain


def _password_bytes(password: str) -> bytes:
    return password.encode("utf-16-be")


class _Cursor:
    """A sequential byte reader that raises _BadStoreError at the end of the data."""

    def __init__(self, data: bytes, at: int) -> None:
        self._data = data
        self._at = at

    def take(self, length: int) -> bytes:
        end = self._at + length
        if end > len(self._data):
            raise _BadStoreError("the file is truncated")
        taken = self._data[self._at : end]
        self._at = end
        return taken

    def rest(self) -> bytes:
        return self.take(len(self._data) - self._at)

    def integer(self, length: int = 4) -> int:
        return int.from_bytes(self.take(length), "big")

    def text(self) -> str:
        return self.take(self.integer(2)).decode("utf-8", "replace")

    def certificate(self, version: int) -> bytes:
        if version == 2:
            self.text()  # "X.509"
        return self.take(self.integer())


def _der_element(cursor: _Cursor, tag: int) -> tuple[bytes, int]:
    """Return the content of the next DER element and offset 0, as `_Cursor` arguments."""
    if cursor.integer(1) != tag:
        raise _BadStoreError("a key in it is not in JKS format")
    length = cursor.integer(1)
    if length & 0x80:
        length = cursor.integer(length & 0x7F)
    return cursor.take(length), 0
