"""Loading of PEM, PKCS12 and JKS stores.

The format is detected from the content: Java tools write PKCS12 to files named `.jks`.
"""

from __future__ import annotations

from collections.abc import Iterable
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

from kafkalint.readers.live.client import jks, limited_files

CONVERT = "`keytool -importkeystore -srckeystore OLD -destkeystore NEW.p12 -deststoretype PKCS12`"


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


def trusted(path: str, password: str | None) -> str:
    """Return the certificates in a truststore as PEM; raises KeystoreProblem."""
    data = _read(path)
    if _is_pem(data):
        return pem_certificates(data.decode("utf-8", "replace"))
    if data.startswith(jks.MAGIC):
        store = _jks(data, password)
        encoded = [*store.trusted, *(key.chain[0] for key in store.keys if key.chain)]
        certificates = _of_der(encoded)
    else:
        bundle = _pkcs12(data, password)
        certificates = [entry.certificate for entry in bundle.additional_certs]
        if bundle.cert:
            certificates.append(bundle.cert.certificate)
    if not certificates:
        raise KeystoreProblem("it has no certificate")
    return "".join(_pem(certificate) for certificate in certificates)


def client_certificate(
    path: str, password: str | None, key_password: str | None
) -> ClientCertificate:
    """Load the client certificate and key from a keystore. Raises KeystoreProblem."""
    data = _read(path)
    if _is_pem(data):
        text = data.decode("utf-8", "replace")
        return ClientCertificate(pem_certificates(text), pem_key(text, key_password))
    if data.startswith(jks.MAGIC):
        return _jks_client_certificate(data, password, key_password)
    bundle = _pkcs12(data, password)
    if bundle.key is None or bundle.cert is None:
        raise KeystoreProblem("it has no private key", "Use the keystore, not the truststore.")
    chain = [bundle.cert.certificate, *(entry.certificate for entry in bundle.additional_certs)]
    return ClientCertificate("".join(map(_pem, chain)), _pem_of_key(bundle.key))


def pem_certificates(text: str) -> str:
    """Return the certificates of a PEM text, in order; raises KeystoreProblem."""
    try:
        return "".join(map(_pem, x509.load_pem_x509_certificates(text.encode())))
    except ValueError:
        raise KeystoreProblem("it has no certificate that can be read") from None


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
        key = load_der_private_key(jks.decrypt_key(store.keys[0], secret), None)
    except jks.BadPasswordError as problem:
        raise KeystoreProblem(str(problem), "Check ssl.key.password.") from None
    except (jks.BadStoreError, ValueError):
        raise KeystoreProblem("the key in it cannot be read") from None
    chain = _of_der(store.keys[0].chain)
    return ClientCertificate("".join(map(_pem, chain)), _pem_of_key(key))


def _read(path: str) -> bytes:
    """Return a keystore's bytes. Raises KeystoreProblem if it is unreadable, empty or JCEKS."""
    try:
        data = limited_files.content(path)
    except OSError as problem:
        raise KeystoreProblem(f"it cannot be read: {problem.strerror}") from None
    if not data:
        raise KeystoreProblem("it is empty")
    if data.startswith(jks.JCEKS_MAGIC):
        raise KeystoreProblem("JCEKS keystores are not supported", f"Convert it: {CONVERT}")
    return data


def _is_pem(data: bytes) -> bool:
    return b"-----BEGIN " in data


def _jks(data: bytes, password: str | None) -> jks.Store:
    try:
        return jks.read(data, password)
    except jks.BadPasswordError as problem:
        raise KeystoreProblem(str(problem), "Check the password of the store.") from None
    except jks.BadStoreError as problem:
        raise KeystoreProblem(str(problem)) from None


def _pkcs12(data: bytes, password: str | None) -> PKCS12KeyAndCertificates:
    try:
        return load_pkcs12(data, password.encode() if password is not None else None)
    except ValueError as problem:
        if "password" in str(problem).lower():
            why = "wrong password" if password is not None else "it needs a password"
            raise KeystoreProblem(why, "Check the password of the store.") from None
        raise KeystoreProblem(
            "it is not PEM, PKCS12 or JKS, or uses an unsupported PKCS12 encryption"
        ) from None


def _of_der(encoded: Iterable[bytes]) -> list[x509.Certificate]:
    try:
        return [x509.load_der_x509_certificate(der) for der in encoded]
    except ValueError:
        raise KeystoreProblem("a certificate in it is damaged") from None


def _pem(certificate: x509.Certificate) -> str:
    return certificate.public_bytes(Encoding.PEM).decode("ascii")


def _pem_of_key(key: PrivateKeyTypes) -> str:
    pem: bytes = key.private_bytes(Encoding.PEM, PrivateFormat.PKCS8, NoEncryption())
    return pem.decode("ascii")
