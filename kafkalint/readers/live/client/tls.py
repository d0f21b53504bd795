"""Parsing of the TLS client properties."""

from __future__ import annotations

from collections.abc import Callable
from contextlib import suppress
from pathlib import Path
from typing import TypeVar

from kafkalint.core.regex import regex
from kafkalint.readers.live.client import keystores, limited_files
from kafkalint.readers.live.client.connection_settings import Tls
from kafkalint.readers.live.client.properties import Properties

T = TypeVar("T")

_ENGINE = "ssl.engine.factory.class"
_IDENTIFICATION = "ssl.endpoint.identification.algorithm"
_TYPES = ("PEM", "PKCS12", "JKS")
_SYSTEM = ("probe",)
_BLOCK = regex(r"(-----BEGIN [A-Z0-9 ]+-----)([A-Za-z0-9+/=\s]*)(-----END [A-Z0-9 ]+-----)")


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
            return _try(properties, key, keystores.pem_certificates)
    if "ssl.truststore.location" in properties:
        _check_type(properties, "ssl.truststore.type")
        password = properties.get("ssl.truststore.password") or None
        return _from_file(
            properties, "ssl.truststore.location", lambda path: keystores.trusted(path, password)
        )
    location = properties.get("ssl.ca.location")
    if not location or location in _SYSTEM:
        return None
    if Path(location).is_dir():
        return _folder(properties, location)
    return _from_file(properties, "ssl.ca.location", lambda path: keystores.trusted(path, None))


def _folder(properties: Properties, location: str) -> str:
    """Return all certificates in a folder, as OpenSSL's `-CApath`."""
    certificates = []
    for path in sorted(Path(location).iterdir()):
        try:
            certificates.append(keystores.trusted(str(path), None))
        except keystores.KeystoreProblem:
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
            lambda path: keystores.client_certificate(path, password, key_password),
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
            return _try(properties, key, keystores.pem_certificates)
    if "ssl.certificate.location" in properties:
        return _from_file(
            properties, "ssl.certificate.location", lambda path: keystores.trusted(path, None)
        )
    return None


def _key(properties: Properties, password: str | None) -> str | None:
    for key in ("ssl.keystore.key", "ssl.key.pem"):
        if key in properties:
            return _try(properties, key, lambda pem: keystores.pem_key(pem, password))
    if "ssl.key.location" in properties:
        return _from_file(
            properties,
            "ssl.key.location",
            lambda path: keystores.pem_key(_text(path), password),
        )
    return None


def _text(path: str) -> str:
    try:
        return limited_files.content(path).decode(errors="replace")
    except OSError as problem:
        raise keystores.KeystoreProblem(f"it cannot be read: {problem.strerror}") from None


def _check_type(properties: Properties, key: str) -> None:
    kind = properties.get(key).upper()
    if kind and kind not in _TYPES:
        raise properties.problem(
            key, f"{kind} is not supported", f"Use one of {', '.join(_TYPES)}: {keystores.CONVERT}"
        )


def _from_file(properties: Properties, key: str, read: Callable[[str], T]) -> T:
    path = properties.get(key)
    try:
        return read(path)
    except keystores.KeystoreProblem as problem:
        remedy = problem.remedy
        beside = Path(properties.file).parent / path
        with suppress(OSError):  # a key pasted as the path exceeds the file name limit
            if not Path(path).exists() and properties.file and beside.exists():
                remedy = f"Relative paths start at the current folder. Did you mean {beside}?"
        raise properties.problem(key, f"{path}: {problem.message}", remedy) from None


def _try(properties: Properties, key: str, read: Callable[[str], T]) -> T:
    try:
        return read(_on_lines(properties.get(key)))
    except keystores.KeystoreProblem as problem:
        raise properties.problem(key, problem.message, problem.remedy) from None


def _on_lines(pem: str) -> str:
    """Rewrap PEM for OpenSSL; Kafka also accepts it on a single line."""
    return _BLOCK.sub(lambda block: f"{block[1]}\n{_wrapped(block[2])}\n{block[3]}\n", pem)


def _wrapped(body: str) -> str:
    letters = "".join(body.split())
    return "\n".join(letters[at : at + 64] for at in range(0, len(letters), 64))
