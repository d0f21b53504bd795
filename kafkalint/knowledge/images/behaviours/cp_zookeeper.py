"""Confluent's image cp-zookeeper.

Source: confluentinc/kafka-images 5.4.x to 7.9.x, zookeeper/include/etc/confluent/docker:
configure, zookeeper.properties.template.
"""

from kafkalint.core.values import Value
from kafkalint.knowledge.images import jvm
from kafkalint.knowledge.images.configuration import ImageConfiguration
from kafkalint.syntax.placeholders import is_placeholder, literal

_TEMPLATE = "/etc/confluent/docker/zookeeper.properties.template"
_NUMBERED = {
    "ZOOKEEPER_SERVERS": "server",
    "ZOOKEEPER_GROUPS": "group",
    "ZOOKEEPER_WEIGHTS": "weight",
}


def apply(draft: ImageConfiguration) -> None:
    """Write the draft as `configure` does, from the template of the image or a mounted one."""
    template = draft.mounted.get(_TEMPLATE)
    if template is None:
        _generate(draft)
    else:
        draft.copy(template)
    if draft.first_set("ZOOKEEPER_CLIENT_PORT", "ZOOKEEPER_SECURE_CLIENT_PORT") is None:
        draft.fail_missing_variable("ZOOKEEPER_CLIENT_PORT")
    jvm.read(draft, "KAFKA_JMX_PORT")


def _generate(draft: ImageConfiguration) -> None:
    draft.supply("dataDir", "/var/lib/zookeeper/data")
    draft.supply("dataLogDir", "/var/lib/zookeeper/log")
    draft.map_environment()
    for variable, key in _NUMBERED.items():
        value = draft.first_set(variable)
        if value is not None:
            _number(draft, key, value)
    _configure_ensemble(draft)


def _number(draft: ImageConfiguration, key: str, value: Value[str]) -> None:
    """Write semicolon-separated entries as `key.1`, `key.2` and so on."""
    text = value.or_else("")
    if not value.is_known or any(map(is_placeholder, text.split(";"))):
        draft.settings[f"{key}.1"] = literal(value)
        return
    for index, entry in enumerate(text.split(";"), start=1):
        draft.settings[f"{key}.{index}"] = Value(entry.strip(), value.origins)


def _configure_ensemble(draft: ImageConfiguration) -> None:
    """Set the server ID and the default limits of an ensemble member."""
    identity = draft.first_set("ZOOKEEPER_SERVER_ID")
    if identity is not None:
        draft.metadata["myid"] = identity
    if draft.first_set("ZOOKEEPER_SERVERS") is None:
        return
    if identity is None:
        draft.fail_missing_variable("ZOOKEEPER_SERVER_ID", draft.first_set("ZOOKEEPER_SERVERS"))
    for key, variable, text in (
        ("initLimit", "ZOOKEEPER_INIT_LIMIT", "10"),
        ("syncLimit", "ZOOKEEPER_SYNC_LIMIT", "5"),
    ):
        if draft.first_set(variable) is None:
            draft.supply(key, text)
