"""The image wurstmeister/kafka: ZooKeeper mode only, up to Kafka 2.8.1.

Source: wurstmeister/kafka-docker, start-kafka.sh as it is since April 2018. The tags up to 1.0.1
have earlier scripts. Those with Scala's version, such as 2.11-0.11.0.3, all have the current one.
"""

from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Value
from kafkalint.knowledge.definitions import variable_names
from kafkalint.knowledge.images import configuration, distribution, jvm
from kafkalint.knowledge.images.configuration import ImageConfiguration
from kafkalint.knowledge.images.family import Family

_SCALA_TAG = regex(r"2\.\d+-")
_COMMANDS = {"HOSTNAME_COMMAND": "_{HOSTNAME_COMMAND}", "PORT_COMMAND": "_{PORT_COMMAND}"}


def property_of(family: Family, variable: str, version: Value[str]) -> str | None:
    """Return the key that a variable becomes; None if it is left out."""
    if not variable.startswith("KAFKA_") or variable in family.excluded:
        return None
    return variable_names.dotted(variable[len("KAFKA_") :])


def apply(draft: ImageConfiguration) -> None:
    """Write the draft as start-kafka.sh does: variables over the distribution's own file."""
    distribution.load_file_or_sample(draft, draft.mounted_file, "server.properties")
    _substitute(draft)
    draft.map_environment()
    for variable, text in draft.family.defaults.items():
        if draft.first_set(variable) is None:
            draft.supply(variable_names.dotted(variable[len("KAFKA_") :]), text)
    _mark_computed(draft)
    _store_logs(draft)
    if _has_early_script(draft):
        _mark_derived(draft)
    else:
        _validate(draft)
    created = draft.first_set("KAFKA_CREATE_TOPICS")
    if created is not None:
        separator = draft.first_set("KAFKA_CREATE_TOPICS_SEPARATOR")
        draft.topics += configuration.parse_topics(created, draft.anchor, _separator(separator))
    jvm.read(draft)


def _substitute(draft: ImageConfiguration) -> None:
    """Replace references such as _{HOSTNAME_COMMAND} with placeholders."""
    for command, mark in _COMMANDS.items():
        if draft.first_set(command) is None:
            continue
        for name, value in draft.environment.items():
            if name.startswith("KAFKA_") and value.is_known and mark in value.data:
                text = value.data.replace(mark, f"${{{command}}}")
                draft.environment[name] = Value(text, value.origins, value.provenance)


def _mark_computed(draft: ImageConfiguration) -> None:
    """Mark the settings that commands compute at startup as unknown."""
    for command, variable, key in (
        ("BROKER_ID_COMMAND", "KAFKA_BROKER_ID", "broker.id"),
        ("RACK_COMMAND", "KAFKA_BROKER_RACK", "broker.rack"),
    ):
        value = draft.first_set(command)
        if value is not None and draft.first_set(variable) is None:
            draft.set_unknown(key, phrase("image.computed", name=command), *value.origins)
    command_value = draft.first_set("HOSTNAME_COMMAND")
    if command_value is not None and not draft.first_set(
        "KAFKA_ADVERTISED_HOST_NAME", "KAFKA_LISTENERS"
    ):
        draft.set_unknown(
            "advertised.host.name",
            phrase("image.computed", name="HOSTNAME_COMMAND"),
            *command_value.origins,
        )


def _has_early_script(draft: ImageConfiguration) -> bool:
    """Return whether the script may be from before April 2018, and so require no variable."""
    return not draft.at_least("1.1").is_true and not _SCALA_TAG.match(draft.tag)


def _mark_derived(draft: ImageConfiguration) -> None:
    """Mark the settings that the early scripts derive from other variables as unknown."""
    if draft.first_set("KAFKA_ZOOKEEPER_CONNECT") is None:
        draft.set_unknown("zookeeper.connect", phrase("image.from-links"))
    # CHANGELOG.md, 3 April 2018
    protocol = draft.first_set("KAFKA_ADVERTISED_PROTOCOL_NAME", "KAFKA_PROTOCOL_NAME")
    if protocol is not None:
        for key in ("listeners", "advertised.listeners", "inter.broker.listener.name"):
            draft.set_unknown(key, phrase("image.assembled"), *protocol.origins)
    elif draft.at_least("0.11").is_true and "listener.security.protocol.map" not in draft.settings:
        # The script overwrites both variables with one plaintext listener.
        draft.settings.pop("listeners", None)
        if advertised := draft.first_set("KAFKA_ADVERTISED_LISTENERS"):
            draft.set_unknown(
                "advertised.listeners", phrase("image.assembled"), *advertised.origins
            )


def _store_logs(draft: ImageConfiguration) -> None:
    """Default `log.dirs` to a directory named after the container's host name."""
    if draft.first_set("KAFKA_LOG_DIRS") is not None:
        return
    name = draft.hostname.data if draft.hostname.is_known else "${HOSTNAME}"
    directory = f"/kafka/kafka-logs-{name}"
    draft.supply(
        "log.dirs",
        directory,
        phrase("image.directory-by-host", image=draft.family.title),
    )


def _separator(value: Value[str] | None) -> str:
    if value is None or not value.is_known:
        return ","
    return "\n" if value.data in ("$'\\n'", "$$'\\n'") else value.data[:1]


def _validate(draft: ImageConfiguration) -> None:
    if draft.first_set("KAFKA_ZOOKEEPER_CONNECT") is None:
        draft.fail_missing_variable("KAFKA_ZOOKEEPER_CONNECT")
    if draft.first_set("KAFKA_LISTENERS", "KAFKA_ADVERTISED_HOST_NAME") is not None:
        return
    advertised = draft.first_set("KAFKA_ADVERTISED_LISTENERS")
    if advertised is not None:
        draft.fail_missing_variable("KAFKA_LISTENERS", advertised)
    elif draft.first_set("HOSTNAME_COMMAND") is None:
        draft.fail_missing_variable("KAFKA_LISTENERS")
