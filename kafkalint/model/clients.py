"""The security settings of client containers, and the settings of Kafka Connect workers.

A client with unusable settings is audited even if its brokers are described elsewhere, so both
cluster discovery and the connection check use this module.
"""

from collections.abc import Iterator

from kafkalint.core.phrases import phrase
from kafkalint.core.problems import Problem
from kafkalint.core.regex import regex
from kafkalint.core.sentences import defaults_to
from kafkalint.core.values import Origin, Provenance, Value, absent
from kafkalint.knowledge import jaas
from kafkalint.knowledge.definitions import settings as definitions
from kafkalint.knowledge.definitions import unknown_keys
from kafkalint.model import Container, RelatedService, Variable
from kafkalint.syntax.placeholders import is_placeholder, placeholder

_PUBLISHED = regex(
    r"(?:\A|/)(?:provectuslabs|kafbat|obsidiandynamics|tchiotludo|redpandadata|cloudhut|debezium"
    r"|danielqsj|confluentinc)/(?!cp-(?:kafka|server)\Z)"
)
"""Programs whose images are not rebuilt to add certificates and settings."""
# Deliberately broad: each client names these settings differently, and a match only withholds the
# claim that the client is unsecured.
_SECURES = regex(
    r"(?i)sasl|ssl|tls|secur|jaas|propert(?!ies_(?:client|request))|config_?file|vault"
)
_ANY_SETTING = regex(r"(?:(?<!HEAP)(?<!JMX)_OPTS|_CONFIGURATION|_APPLICATION_JSON)\Z")
_STORE = regex(r"(?:TRUST|KEY)STORE_LOCATION\Z")
# Images ship the JDK's and the system's trust stores, so these paths need no mount.
_SYSTEM_STORE = regex(r"cacerts|\A/(?:etc/(?:ssl|pki)|usr|opt/java)/")

_WORKER = "connect-worker"
_CLIENTS: dict[tuple[str, ...], str] = {("producers",): "producer", ("consumers",): "consumer"}
_PROTOCOL = "security.protocol"
_INTERNAL_TOPICS = ("config.storage", "offset.storage", "status.storage")


def is_unsecured(container: Container) -> bool:
    """Return whether the container provably configures neither TLS nor authentication."""
    texts = (f"{variable.name}={variable.value.or_else('')}" for variable in container.variables)
    has_only_variables = _starts_as_published(container) and not container.mounts
    if not has_only_variables or has_unknown_options(container):
        return False
    return not any(map(_SECURES.search, texts))


def has_unknown_options(container: Container) -> bool:
    """Return whether a variable that can hold any setting is supplied elsewhere."""
    values = (
        variable.value for variable in container.variables if _ANY_SETTING.search(variable.name)
    )
    return any(value.is_unknown or is_placeholder(value.or_else("")) for value in values)


def _starts_as_published(container: Container) -> bool:
    """Return whether it runs a well-known image unchanged, so that all settings are visible."""
    image = container.image
    has_default_start = container.command.is_absent and container.entrypoint.is_absent
    is_unmodified = has_default_start and not container.is_built and not container.incomplete_reason
    return is_unmodified and image is not None and _PUBLISHED.search(image.repository) is not None


def client_settings(container: Container) -> Iterator[Problem]:
    """Yield the problems of a client's variables that do not depend on the brokers."""
    is_complete = _starts_as_published(container)
    for variable in container.variables:
        name = variable.name
        origins = variable.value.origins
        text = variable.value.or_else("")
        if _is_malformed_jaas(variable):
            yield Problem("jaas-malformed", origins, name)
        if not is_complete or not text or placeholder(text):
            continue
        if _STORE.search(name):
            yield from _store(text, origins, container)


def _is_malformed_jaas(variable: Variable) -> bool:
    """Return whether `JaasConfig` rejects the value and no trailing variable can complete it."""
    text = variable.value.or_else("").strip()
    is_login = variable.name.endswith("SASL_JAAS_CONFIG") and "LoginModule" in text
    return is_login and not text.rstrip("; ").endswith("}") and not jaas.is_valid(text)


def _store(path: str, origins: tuple[Origin, ...], container: Container) -> Iterator[Problem]:
    for mount in container.mounts:
        target = mount.target.or_else("").rstrip("/")
        if not target or path == target or path.startswith(f"{target}/"):
            return
    if path.startswith("/") and not _SYSTEM_STORE.search(path):
        yield Problem("store-not-mounted", origins, path)


def add_worker_defaults(settings: dict[str, Value[str]], anchor: Origin) -> None:
    """Add the default replication factors of a Connect worker where they are not set."""
    config_topic = settings.get(f"{_INTERNAL_TOPICS[0]}.topic", absent())
    origins = config_topic.origins or (anchor,)
    default = Value(
        "3",
        origins,
        Provenance.KAFKA,
        defaults_to("Kafka Connect", phrase("default.three-replicas")),
    )
    for topic in _INTERNAL_TOPICS:
        settings.setdefault(f"{topic}.replication.factor", default)


def add_connector_protocols(settings: dict[str, Value[str]]) -> None:
    """Default a worker's producers and consumers to PLAINTEXT; they do not inherit its protocol."""
    origins = settings.get(_PROTOCOL, absent()).origins
    default = Value("PLAINTEXT", origins, Provenance.KAFKA, defaults_to("Kafka", _PROTOCOL))
    for client in _CLIENTS.values():
        settings.setdefault(f"{client}.{_PROTOCOL}", default)


def unsecured_connectors(service: RelatedService) -> Value[str] | None:
    """Return a worker's SSL or SASL protocol if its connectors default to PLAINTEXT, else None."""
    protocol = service.settings.get(_PROTOCOL, absent())
    client_protocols = (
        service.settings.get(f"{client}.{_PROTOCOL}") for client in _CLIENTS.values()
    )
    is_secured = str(protocol.or_else("")).strip().upper().startswith(("SSL", "SASL_"))
    return (
        protocol
        if is_secured and all(value and value.is_default for value in client_protocols)
        else None
    )


def unprefixed_client_settings(service: RelatedService) -> dict[str, str]:
    """Map a worker's client-only keys to the prefix that they need: "producer" or "consumer".

    Source: Worker.baseProducerConfigs and baseConsumerConfigs, which read only prefixed keys.
    """
    if service.role != "connect":
        return {}
    prefixes = {}
    for key in service.settings:
        if "." not in key:
            continue
        client = _CLIENTS.get(unknown_keys.clients(key))
        if client and not definitions.exists_in_any_version(key, _WORKER):
            prefixes[key] = client
    return prefixes
