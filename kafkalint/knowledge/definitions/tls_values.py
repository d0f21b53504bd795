"""Values of TLS settings that KafkaConfig accepts, but with which Java cannot open a connection.

Source: DefaultSslEngineFactory of Kafka 4.4 on Java 17. A security provider may add store types,
protocols and cipher suites, so only misspellings of the standard names are rejected.
"""

from collections.abc import Callable, Mapping
from typing import Final

from kafkalint.core.regex import regex
from kafkalint.syntax.placeholders import placeholder

HOST_CHECK: Final = "ssl.endpoint.identification.algorithm"

_QUOTES = ('"', "'")
_COMMENT = regex(r"(?<!\S)#")
_PUNCTUATION = regex(r"[\W_]")
_PATH = regex(r"[\w:-]*+[./][\w./-]++")
_PROTOCOLS = ("TLSv1", "TLSv1.1", "TLSv1.2", "TLSv1.3")
_LIKE_PROTOCOL = regex(r"(?i)(?:TLS)?[ _-]?v?1")
_LIKE_JAVA_SUITE = regex(r"[A-Z]\w*")
_PEM_TEXT_KEYS = (
    "ssl.keystore.key",
    "ssl.keystore.certificate.chain",
    "ssl.truststore.certificates",
)


def _store_type(text: str) -> str:
    letters = _PUNCTUATION.sub("", text).upper()
    if letters == "PEM" and text != "PEM":  # Kafka compares this name itself, with its case.
        return "PEM"
    standard = "PKCS12" if letters in ("P12", "PFX") else letters
    is_misspelt = standard in ("JKS", "PKCS12") and text.upper() != standard
    return standard if is_misspelt else ""


def _context_protocol(text: str) -> str:
    is_standard = text.lower() in map(str.lower, _PROTOCOLS)
    return "TLSv1.3" if _LIKE_PROTOCOL.match(text) and not is_standard else ""


def _enabled_protocols(text: str) -> str:
    others = [name for name in _entries(text) if name not in _PROTOCOLS]
    is_misspelt = "TLS" in others or any(map(_LIKE_PROTOCOL.match, others))
    return "TLSv1.2,TLSv1.3" if is_misspelt else ""


def _cipher_suites(text: str) -> str:
    if all(map(_LIKE_JAVA_SUITE.fullmatch, _entries(text))):
        return ""
    return "TLS_AES_256_GCM_SHA384,TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384"


def _host_check(text: str) -> str:
    return "" if text.lower() in ("", "https", "ldap", "ldaps") else "https"


def _entries(text: str) -> list[str]:
    return [entry.strip() for entry in text.split(",") if entry.strip()]


_SPELLINGS: Mapping[str, Callable[[str], str]] = {
    "ssl.keystore.type": _store_type,
    "ssl.truststore.type": _store_type,
    "ssl.protocol": _context_protocol,
    "ssl.enabled.protocols": _enabled_protocols,
    "ssl.cipher.suites": _cipher_suites,
    HOST_CHECK: _host_check,
}
"""By key, a function that returns a correct example for a misspelt value, and otherwise ""."""

KEYS = (
    "ssl.keystore.location",
    "ssl.truststore.location",
    "ssl.keymanager.algorithm",
    "ssl.trustmanager.algorithm",
    *_PEM_TEXT_KEYS,
    *_SPELLINGS,
)
"""The settings that are checked."""


def syntax_error(key: str, text: str) -> str:
    """Return the problem code of a value that no security provider accepts, or ""."""
    if key in _PEM_TEXT_KEYS:  # Kafka ignores the text around a PEM block.
        return "path-instead-of-pem" if _PATH.fullmatch(text.strip("\"'")) else ""
    if text.startswith(_QUOTES):
        return "value-quoted"
    if _COMMENT.search(text) and not placeholder(text):
        return "value-commented"
    return ""


def standard_spelling(key: str, text: str) -> str:
    """Return an example of Java's spelling if the value misspells a standard name, or ""."""
    if key not in _SPELLINGS or placeholder(text):
        return ""
    return _SPELLINGS[key](text)
