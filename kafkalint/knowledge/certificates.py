"""When the certificates expire that a node's settings name or hold, as far as they are PEM."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from functools import lru_cache

from kafkalint.core.regex import regex
from kafkalint.core.values import Value, all_origins
from kafkalint.syntax.text import Text

_OF_FILES = ("ssl.truststore.location", "ssl.keystore.location")
_PEM = (".pem", ".crt", ".cer", ".cert")
_OF_AUTHORITIES = regex(r"(?i)truststore|(?:\A|[._])ca(?:[._]|\Z)")
_IN_PLACE = ("ssl.truststore.certificates", "ssl.keystore.certificate.chain")


def expiries(
    settings: Mapping[str, Value[str]], read: Callable[[str], Text | None], of_broker: bool = True
) -> dict[str, Value[float]]:
    """The time in seconds since 1970, by the setting; `read` gives the file at a path, if any.

    Other programs than brokers may call their settings as they like.

    A chain is as good as its first certificate to expire, a truststore as its last.
    """
    result = {}
    for key, value in settings.items():
        if not value.is_known or (of_broker and not key.endswith((*_OF_FILES, *_IN_PLACE))):
            continue
        is_file = not key.endswith(_IN_PLACE) and value.data.endswith(_PEM)
        file = read(value.data) if is_file else None
        ends = _ends(file.content if file is not None else value.data)
        if ends:
            end = max(ends) if _OF_AUTHORITIES.search(key) else min(ends)
            result[key] = Value(end, all_origins([value]))
    return result


@lru_cache(maxsize=8)  # brokers often share a truststore
def _ends(text: str) -> tuple[float, ...]:
    if "-----BEGIN CERTIFICATE-----" not in text:
        return ()
    from cryptography import x509  # only where there is a certificate

    try:
        certificates = x509.load_pem_x509_certificates(text.encode())
        return tuple([each.not_valid_after_utc.timestamp() for each in certificates])
    except ValueError:
        return ()
