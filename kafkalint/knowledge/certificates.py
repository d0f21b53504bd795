"""Expiry times of the PEM certificates that settings contain or refer to."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from functools import lru_cache

from kafkalint.core.regex import regex
from kafkalint.core.values import Value, all_origins
from kafkalint.syntax.text import Text

_FILE_KEYS = ("ssl.truststore.location", "ssl.keystore.location")
_PEM = (".pem", ".crt", ".cer", ".cert")
_CA_KEY = regex(r"(?i)truststore|(?:\A|[._])ca(?:[._]|\Z)")
_INLINE_KEYS = ("ssl.truststore.certificates", "ssl.keystore.certificate.chain")


def expiries(
    settings: Mapping[str, Value[str]], read: Callable[[str], Text | None], of_broker: bool = True
) -> dict[str, Value[float]]:
    """Return certificate expiry times, in Unix seconds, by setting key.

    `read` loads a file by path. If `of_broker` is false, every key is examined, not only Kafka's. A
    chain expires with its earliest certificate, a truststore with its latest.
    """
    result = {}
    for key, value in settings.items():
        if not value.is_known or (of_broker and not key.endswith((*_FILE_KEYS, *_INLINE_KEYS))):
            continue
        is_file = not key.endswith(_INLINE_KEYS) and value.data.endswith(_PEM)
        file = read(value.data) if is_file else None
        ends = _expiry_times(file.content if file is not None else value.data)
        if ends:
            end = max(ends) if _CA_KEY.search(key) else min(ends)
            result[key] = Value(end, all_origins([value]))
    return result


@lru_cache(maxsize=8)  # brokers often share a truststore
def _expiry_times(text: str) -> tuple[float, ...]:
    if "-----BEGIN CERTIFICATE-----" not in text:
        return ()
    from cryptography import x509  # only where there is a certificate

    try:
        certificates = x509.load_pem_x509_certificates(text.encode())
        return tuple([cert.not_valid_after_utc.timestamp() for cert in certificates])
    except ValueError:
        return ()
