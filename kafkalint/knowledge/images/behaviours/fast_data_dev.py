"""The lenses.io boxes: Kafka, Connect, the registry and more in one container to develop with.

Source: lensesio/fast-data-dev, setup-and-run.sh and config_kafka.sh; before 1.0, that is, with
tags like cp3.3.0, the box edited Confluent's file and read none of these variables.
"""

from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Value
from kafkalint.knowledge.definitions import variable_names
from kafkalint.knowledge.images import distribution, jvm
from kafkalint.knowledge.images.configuration import ImageConfiguration
from kafkalint.knowledge.images.family import Family

_INJECTED_VARIABLE = regex(r".+(?:TCP_(?:PORT|ADDR)|_\d{1,5}_(?:TCP|UDP)|_SERVICE_(?:PORT|HOST))")
"""The variables of Kubernetes services and Docker links, which config_kafka.sh skips."""
_FILE = "/var/run/broker/server.properties"
_EMPTY_MARKER = regex("^#(?:NULL|EMPTY)#$")
"""Stands for an empty value, because config_kafka.sh deletes the settings that are empty."""


_TLS = {  # setup-and-run.sh, below "Setup the broker with SSL"
    "ssl.client.auth": "required",
    "ssl.key.password": "fastdata",
    "ssl.keystore.location": "/tmp/certs/kafka.jks",
    "ssl.keystore.password": "fastdata",
    "ssl.truststore.location": "/tmp/certs/truststore.jks",
    "ssl.truststore.password": "fastdata",
    "ssl.protocol": "TLS",
    "ssl.enabled.protocols": "TLSv1.2,TLSv1.1,TLSv1",
    "ssl.keystore.type": "JKS",
    "ssl.truststore.type": "JKS",
}


def property_of(family: Family, variable: str, version: Value[str]) -> str | None:
    """Return the key that a variable becomes; None if it is left out."""
    if not variable.startswith("KAFKA_") or variable.startswith(("KAFKA_REST_", "KAFKA_CONNECT_")):
        return None
    if (
        variable in family.excluded
        or "KAFKA_PORT" in variable
        or _INJECTED_VARIABLE.match(variable)
    ):
        return None
    return variable_names.apache(variable[len("KAFKA_") :])


def apply(draft: ImageConfiguration) -> None:
    """Simulate setup-and-run.sh and config_kafka.sh on the draft configuration."""
    number = draft.text("9092", "BROKER_PORT")
    listener = f"PLAINTEXT://:{number}"
    if draft.takes(draft.mounted.get(_FILE)):
        pass
    elif draft.tag.startswith("cp"):
        distribution.load_sample(draft, "server.properties")
        draft.supply("listeners", listener)
        _advertise(draft, number)
        draft.incomplete_reason = phrase("image.version-adds-settings", image=draft.family.title)
    else:
        _write(draft, listener, number)
    _read_options(draft)


def _write(draft: ImageConfiguration, listener: str, port: str) -> None:
    draft.map_environment()
    for key in [key for key, value in draft.settings.items() if value.or_else(None) == ""]:
        del draft.settings[key]
    draft.settings = {
        key: value.map(lambda text: _EMPTY_MARKER.sub("", text))
        for key, value in draft.settings.items()
    }
    for variable, text in draft.family.defaults.items():
        draft.default(variable_names.apache(variable[len("KAFKA_") :]), text)
    draft.default("zookeeper.connect", f"127.0.0.1:{draft.text('2181', 'ZK_PORT')}")
    draft.default("listeners", listener)
    _advertise(draft, port)
    _encrypt(draft)


def _advertise(draft: ImageConfiguration, port: str) -> None:
    host = draft.first_set("ADV_HOST")
    if host is not None and "advertised.listeners" not in draft.settings:
        draft.settings["advertised.listeners"] = host.map(
            lambda name: f"PLAINTEXT://{name.strip()}:{port}"
        )


def _encrypt(draft: ImageConfiguration) -> None:
    """Add an SSL listener with a generated certificate if ENABLE_SSL is set."""
    if not draft.switch("ENABLE_SSL").is_true:
        return
    number = draft.text("9093", "BROKER_SSL_PORT")
    listeners = draft.settings["listeners"]
    draft.settings["listeners"] = listeners.map(lambda text: f"{text},SSL://:{number}")
    for key, text in _TLS.items():
        draft.supply(key, text)


def _read_options(draft: ImageConfiguration) -> None:
    """Collect JVM options from BROKER_* variables; remote JMX is on by default."""
    names = {"BROKER_JMX_OPTS": "KAFKA_JMX_OPTS", "BROKER_HEAP_OPTS": "KAFKA_HEAP_OPTS"}
    for name, common in names.items():
        value = draft.first_set(name)
        if value is not None:
            draft.environment[common] = value
    port = draft.first_set("BROKER_JMX_PORT")
    if port is None and draft.first_set("DISABLE_JMX") is None:
        draft.environment["BROKER_JMX_PORT"] = draft.own(
            "9581", phrase("image.opens-jmx", image=draft.family.title)
        )
    jvm.read(draft, "BROKER_JMX_PORT")
