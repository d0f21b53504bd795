"""The PEM certificates that settings contain or refer to."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, replace
from functools import lru_cache

from kafkalint.core.regex import regex
from kafkalint.core.values import Value, all_origins
from kafkalint.syntax.text import Text

_FILE_KEYS = ("ssl.truststore.location", "ssl.keystore.location")
_PEM = (".pem", ".crt", ".cer", ".cert")
# Keys of CA bundles, in which an expired certificate may remain beside its successor.
_CA_KEY = regex(r"(?i)truststore|(?:\A|[._])ca(?:[._]|\Z)")
_INLINE_KEYS = ("ssl.truststore.certificates", "ssl.keystore.certificate.chain")
_PURPOSES = {"1.3.6.1.5.5.7.3.1": "serverAuth", "1.3.6.1.5.5.7.3.2": "clientAuth"}
_ANY_PURPOSE = "2.5.29.37.0"


@dataclass(frozen=True)
class PemCertificate:
    """A certificate, chain or truststore.

    Attributes:
        expiry: The expiry time in Unix seconds.
        excluded_purposes: "serverAuth" and "clientAuth", if the extended key usage of the first
            certificate omits them (RFC 5280, section 4.2.1.12).
    """

    expiry: float
    excluded_purposes: frozenset[str] = frozenset()


def load(
    settings: Mapping[str, Value[str]], read: Callable[[str], Text | None], of_broker: bool = True
) -> dict[str, Value[PemCertificate]]:
    """Return the certificates by setting key.

    `read` loads a file by path. If `of_broker` is false, every key is examined, not only Kafka's. A
    chain expires with its earliest certificate, a truststore with its latest.
    """
    result = {}
    for key, value in settings.items():
        is_kafka_key = key.endswith((*_FILE_KEYS, *_INLINE_KEYS))
        if not value.is_known or (of_broker and not is_kafka_key):
            continue
        is_file = not key.endswith(_INLINE_KEYS) and value.data.endswith(_PEM)
        file = read(value.data) if is_file else None
        chain = _parse(file.content if file is not None else value.data)
        if not chain:
            continue
        expiries = [certificate.expiry for certificate in chain]
        expiry = max(expiries) if _CA_KEY.search(key) else min(expiries)
        result[key] = Value(replace(chain[0], expiry=expiry), all_origins([value]))
    return result


@lru_cache(maxsize=8)  # brokers often share a truststore
def _parse(text: str) -> tuple[PemCertificate, ...]:
    if "-----BEGIN CERTIFICATE-----" not in text:
        return ()
    from cryptography import x509  # deferred, because it is slow to import

    def excluded_purposes(certificate: x509.Certificate) -> frozenset[str]:
        for extension in certificate.extensions:
            if isinstance(extension.value, x509.ExtendedKeyUsage):
                allowed = {oid.dotted_string for oid in extension.value}
                if _ANY_PURPOSE not in allowed:
                    return frozenset(_PURPOSES[oid] for oid in _PURPOSES.keys() - allowed)
        return frozenset()

    try:
        return tuple(
            PemCertificate(
                certificate.not_valid_after_utc.timestamp(), excluded_purposes(certificate)
            )
            for certificate in x509.load_pem_x509_certificates(text.encode())
        )
    except ValueError, x509.DuplicateExtension, x509.UnsupportedGeneralNameType:
        return ()
