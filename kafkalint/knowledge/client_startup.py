"""The validation that Kafka's producers and consumers apply to their settings at startup.

Sources: ProducerConfig.postProcessParsedConfig, KafkaProducer.configureDeliveryTimeout and
Heartbeat of Kafka's Java client.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from kafkalint.core.regex import regex
from kafkalint.core.values import Value, all_origins
from kafkalint.knowledge import versions
from kafkalint.knowledge.definitions import validation
from kafkalint.knowledge.definitions.settings import definition
from kafkalint.knowledge.startup import StartupError
from kafkalint.syntax.numbers import whole_number
from kafkalint.syntax.placeholders import placeholder

_CLIENTS = ("producer", "consumer")
_SPRING_KEY = regex(
    r"spring\.kafka\.(?:(?P<client>producer|consumer)\.)?"
    r"(?:properties\.(?P<key>.+)|(?P<own>acks|auto-offset-reset|transaction-id-prefix))"
)
"""Properties that Spring Boot passes to the client unchanged."""
_OTHER_NAMES = {"transaction-id-prefix": "transactional.id"}
_UNCHECKED_KEYS = {"compression.type"}
"""Keys whose valid values differ between clients and brokers."""
_SESSION = 45_000
_REQUEST = 30_000
Settings = Mapping[str, Value[str]]


def errors(settings: Settings) -> Iterator[StartupError]:
    """Yield the errors of a producer or consumer that is configured by one file."""
    if any(key.startswith("spring.kafka.") for key in settings):
        for client in _CLIENTS:
            yield from _client_errors(_spring_settings(settings, client), (client,))
    elif "bootstrap.servers" in settings:
        yield from _client_errors(settings, _CLIENTS)


def _spring_settings(settings: Settings, client: str) -> dict[str, Value[str]]:
    """Return the Kafka settings that Spring passes to a client; client-specific ones win."""
    applied: dict[str, Value[str]] = {}
    for key, value in sorted(settings.items(), key=lambda item: f".{client}." in item[0]):
        match = _SPRING_KEY.fullmatch(key)
        if match and match["client"] in (None, client):
            key = match["key"] or _OTHER_NAMES.get(match["own"]) or match["own"].replace("-", ".")
            applied[key] = value
    return applied


def _client_errors(settings: Settings, clients: tuple[str, ...]) -> Iterator[StartupError]:
    known = {k: v for k, v in settings.items() if v.data and not placeholder(str(v.data))}
    for key, value in known.items():
        faults = [
            validation.rejection_of(key, str(value.data).strip(), version, client)
            for client in clients
            for version in (versions.OLDEST, versions.NEWEST)
            if key not in _UNCHECKED_KEYS and validation.is_restricted(key, version, client)
        ]
        if faults and all(faults):
            definitions = filter(
                None, (definition(key, versions.NEWEST, client) for client in clients)
            )
            allowed = next((entry.valid or entry.type for entry in definitions), "")
            yield StartupError(
                "client-value-invalid", key, value.origins, {"value": value, "allowed": allowed}
            )
    yield from _producer_errors(known) if "producer" in clients else ()
    yield from _consumer_errors(known) if "consumer" in clients else ()


def _producer_errors(settings: Settings) -> Iterator[StartupError]:
    wanted, identity = settings.get("enable.idempotence"), settings.get("transactional.id")
    acks, open_requests = settings.get("acks"), "max.in.flight.requests.per.connection"
    if identity and not wanted and acks and acks.data in ("0", "1"):
        yield _conflict(settings, "acks", "transactional.id", "all")
    if wanted and wanted.data == "true":
        if acks and acks.data in ("0", "1"):
            yield _conflict(settings, "acks", "enable.idempotence", "all")
        if _number(settings, open_requests, 5) > 5:
            yield _conflict(settings, open_requests, "enable.idempotence", "5")
    if wanted and identity and wanted.data == "false":
        yield _conflict(settings, "enable.idempotence", "transactional.id", "true")
    least = _number(settings, "request.timeout.ms", _REQUEST) + _number(settings, "linger.ms", 0)
    if _number(settings, "delivery.timeout.ms", least) < least:
        origins = settings["delivery.timeout.ms"].origins
        yield StartupError("delivery-timeout-short", "", origins, {"minimum": least})


def _conflict(settings: Settings, key: str, cause: str, required: str) -> StartupError:
    origins = all_origins((settings[key], settings[cause]))
    details = {"value": settings[key].data, "cause": cause, "required": required}
    return StartupError("producer-settings-conflict", key, origins, details)


def _consumer_errors(settings: Settings) -> Iterator[StartupError]:
    session = _number(settings, "session.timeout.ms", _SESSION)
    if _number(settings, "heartbeat.interval.ms", 0) >= session:
        origins = settings["heartbeat.interval.ms"].origins
        yield StartupError("heartbeat-interval-long", "", origins, {"timeout": session})


def _number(settings: Settings, key: str, default: int) -> int:
    number = whole_number(str(settings[key].data)) if key in settings else None
    return default if number is None else number
