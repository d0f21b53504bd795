"""Key and trust stores whose file has another format than their type says.

Kafka: DefaultSslEngineFactory.createKeystore and createTruststore. Java opens PKCS12 as JKS.
"""

from __future__ import annotations

from kafkalint.facts import Problems
from kafkalint.facts.settings.effective_settings import effective_for
from kafkalint.model import Listener
from kafkalint.values import all_origins, known

_PEM = "PEM"
_FORMATS = {
    **dict.fromkeys(("pem", "crt", "cer"), _PEM),
    **dict.fromkeys(("p12", "pfx"), "PKCS12"),
    "jks": "JKS",
}
"""What the endings of files say of their format."""
_OF_IMAGE = "the password is read from"  # by start scripts, which set one in any case


def misread_stores(listener: Listener) -> Problems:
    """Stores of the listener that Kafka cannot open."""
    for store in ("ssl.keystore", "ssl.truststore"):
        path, kind, password = (
            effective_for(listener, f"{store}.{key}") for key in ("location", "type", "password")
        )
        name, written = str(path.data or "").rpartition("/")[2], str(kind.data or "").upper()
        if not name or not written:
            continue
        format_of_file = _FORMATS.get(name.lower().rpartition(".")[2], written)
        if (format_of_file == _PEM) != (written == _PEM):
            text = f"{name} is in the format {format_of_file}, but {store}.type is {written}"
            yield known(text, *all_origins([path] if kind.is_default else [kind, path]))
        elif written == _PEM and (password.data or _OF_IMAGE in password.reason):
            text = f"Kafka refuses {store}.password for a store in PEM"
            yield known(text, *password.origins)
