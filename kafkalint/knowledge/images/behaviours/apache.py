"""The project's own images apache/kafka and apache/kafka-native.

Source: apache/kafka, docker/resources/common-scripts/{run,configureDefaults,configure},
docker/jvm/launch and prepareServerConfigs of KafkaDockerWrapper: a mounted file with the
variables appended; else the variables alone; else, where there is neither, the shipped file
or the one that is mounted over it.
"""

from kafkalint.core.values import Value, absent
from kafkalint.knowledge import versions
from kafkalint.knowledge.definitions import variable_names
from kafkalint.knowledge.images import confluent_security, distribution, jvm
from kafkalint.knowledge.images.behaviours import cp_kafka
from kafkalint.knowledge.images.configuration import ImageConfiguration
from kafkalint.knowledge.images.family import Family
from kafkalint.syntax.placeholders import literal

_PREFIX = "KAFKA_"


def property_of(family: Family, variable: str, version: Value[str]) -> str | None:
    """Return the key that a variable becomes; None if it is left out.

    Before 4.0 the prefix is taken out wherever it stands: no variable sets `kafka.metrics.…`.
    """
    if not variable.startswith(_PREFIX) or variable in family.excluded:
        return None
    once = variable.count(_PREFIX) == 1 or versions.at_least(version, "4.0").or_else(True)
    return variable_names.apache(variable.replace(_PREFIX, "", 1 if once else -1))


def apply(draft: ImageConfiguration) -> None:
    """Simulate `KafkaDockerWrapper setup` on the draft configuration."""
    file = draft.mounted_file or []
    mapped = any(draft.property_of(name) is not None for name in draft.environment)
    # ExcludeServerPropsEnv of 3.7.0 misspells it (apache/kafka#15345), so it becomes a setting
    mapped = mapped or (draft.tag == "3.7.0" and draft.first_set("KAFKA_HEAP_OPTS") is not None)
    draft.copy(file)
    draft.map_environment()
    if not file and not mapped:
        _load_default_file(draft)
    draft.discards_defaults = bool(file or mapped)
    if draft.first_set("KAFKA_PROCESS_ROLES") is None or not _is_controller(draft):
        _derive_listeners(draft)
    confluent_security.read_files(draft)
    _validate(draft)
    cp_kafka.identify(draft)
    jvm.read(draft, "KAFKA_JMX_PORT")


def _load_default_file(draft: ImageConfiguration) -> None:
    """Load the image's server.properties, or the file that is mounted over it.

    Before 4.0 it is Kafka's kraft/server.properties. The sample of 4.0 has a dynamic quorum, so the
    image has its own copy (docker/server.properties), which keeps the single static voter.
    """
    fallback = draft.mounted_as("fallback")
    if fallback is not None:
        draft.copy(fallback)
        return
    if draft.at_least("4.0").is_false:
        distribution.load_sample(draft, "kraft/server.properties")
    else:
        distribution.load_sample(
            draft, "kraft/server.properties", "controller.quorum.", "advertised.listeners"
        )
        draft.supply("controller.quorum.voters", "1@localhost:9093")
        draft.supply("advertised.listeners", "PLAINTEXT://localhost:9092")
    draft.has_fragile_defaults = True


def _is_controller(draft: ImageConfiguration) -> bool:
    roles = draft.environment.get("KAFKA_PROCESS_ROLES", absent())
    return roles.is_known and roles.data == "controller"


def _derive_listeners(draft: ImageConfiguration) -> None:
    """Derive KAFKA_LISTENERS as the image does, overriding a mounted file."""
    if draft.first_set("KAFKA_LISTENERS") is None and draft.first_set("KAFKA_ADVERTISED_LISTENERS"):
        draft.settings.pop("listeners", None)
        cp_kafka.derive_listeners(draft)


def _validate(draft: ImageConfiguration) -> None:
    advertised = draft.first_set("KAFKA_ADVERTISED_LISTENERS")
    if advertised is not None and _is_controller(draft):
        draft.refuse("controller-advertises", "KAFKA_ADVERTISED_LISTENERS", advertised)
    confluent_security.require_sasl_options(draft)
    _validate_quorum(draft)


def _validate_quorum(draft: ImageConfiguration) -> None:
    """Record that StorageTool needs an option for a dynamic quorum, which the image never passes.

    It checks that before it reads the directories, so formatted storage does not help (Kafka 3.9.2,
    4.1.2 and 4.4.0).
    """
    key = "controller.quorum.bootstrap.servers"
    if key not in draft.settings or "controller.quorum.voters" in draft.settings:
        return
    roles = literal(draft.settings.get("process.roles", absent()))
    is_other_release = draft.at_least("3.9").is_false or draft.at_least("4.5").is_true
    if not is_other_release and "controller" in roles.or_else(""):
        draft.refuse("dynamic-quorum", key, draft.settings[key])
