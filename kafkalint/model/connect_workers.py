"""Defaults and client settings of Kafka Connect workers."""

from __future__ import annotations

from kafkalint.core.values import Origin, Provenance, Value, absent
from kafkalint.knowledge.definitions import settings as definitions
from kafkalint.knowledge.definitions import unknown_keys
from kafkalint.model import RelatedService

_WORKER = "connect-worker"
_CLIENTS: dict[tuple[str, ...], str] = {("producers",): "producer", ("consumers",): "consumer"}
_PROTOCOL = "security.protocol"
_TOPICS_OF_CONNECT = ("config.storage", "offset.storage", "status.storage")


def with_defaults_of_connect(settings: dict[str, Value[str]], anchor: Origin) -> None:
    """Add the default replication factors of a Connect worker where they are not set."""
    written = settings.get(f"{_TOPICS_OF_CONNECT[0]}.topic", absent())
    places = written.origins or (anchor,)
    default = Value("3", places, Provenance.KAFKA, "Kafka Connect defaults to 3 replicas")
    for topic in _TOPICS_OF_CONNECT:
        settings.setdefault(f"{topic}.replication.factor", default)


def with_protocols_of_connectors(settings: dict[str, Value[str]]) -> None:
    """Add what the producers and consumers of a Connect worker use, which inherit nothing of it."""
    places = settings.get(_PROTOCOL, absent()).origins
    default = Value("PLAINTEXT", places, Provenance.KAFKA, f"Kafka defaults to {_PROTOCOL}")
    for client in _CLIENTS.values():
        settings.setdefault(f"{client}.{_PROTOCOL}", default)


def unsecured_connectors(service: RelatedService) -> Value[str] | None:
    """The protocol with TLS or a login that only a Connect worker itself uses; None without one."""
    own = service.settings.get(_PROTOCOL, absent())
    theirs = (service.settings.get(f"{client}.{_PROTOCOL}") for client in _CLIENTS.values())
    is_secured = str(own.or_else("")).strip().upper().startswith(("SSL", "SASL_"))
    return own if is_secured and all(each and each.is_default for each in theirs) else None


def unprefixed_client_settings(service: RelatedService) -> dict[str, str]:
    """Return the keys of a Connect worker that only a "producer" or "consumer" has, with which.

    Source: Worker.baseProducerConfigs and baseConsumerConfigs, which read only prefixed keys.
    """
    return {
        key: client
        for key in (service.settings if service.role == "connect" else ())
        if "." in key and (client := _CLIENTS.get(unknown_keys.clients(key)))
        if not definitions.exists_in_any_version(key, _WORKER)
    }
