"""Environment variables of nodes, and the settings to which their images map them.

The mappings are in `kafkalint.knowledge.images`; variables of unknown images are not checked.
"""

from __future__ import annotations

import re
from collections.abc import Iterable

from kafkalint.core.record import field
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Value, all_origins, known, unknown
from kafkalint.knowledge import images, versions
from kafkalint.knowledge.definitions import settings, variable_names
from kafkalint.knowledge.images import Family, naming
from kafkalint.model import Cluster, Entity, Node, Variable
from kafkalint.model.addresses import QUORUM_KEYS
from kafkalint.model.facts import fact, subject
from kafkalint.model.facts.containers.misnamed_variables import (
    COLON,
    CREATE_TOPICS_VARIABLE,
    corrected_variable_name,
)
from kafkalint.model.facts.listeners.resolution import listeners
from kafkalint.model.facts.settings.resolution import effective, image_family
from kafkalint.syntax.numbers import whole_number

_PREFIX, _BITNAMI = "KAFKA_", "KAFKA_CFG_"
_FIXED = ("spotify",)
"""Image behaviours that map only a fixed set of variables."""
_LISTENER = "listener.name."
_PRODUCER_SIZE_VARIABLE = "KAFKA_CFG_MAX_REQUEST_SIZE"
_SECURITY_KEY = regex(r"^(?:authorizer|super|allow|listener\.name)\.|\b(?:ssl|sasl)\.")
"""Security settings, which may deny or grant access once they take effect."""
_CONVENTIONAL = Family("", "broker")
_ESSENTIAL = ("process.roles", "node.id", "controller.listener.names")


class EnvironmentVariable(Entity):
    """A variable of a node's container; `name` is the variable's."""

    node: Node = field(kw_only=True)
    variable: Variable = field(kw_only=True)

    @property
    def value(self) -> Value[str]:
        """The value of the variable."""
        return self.variable.value


@subject("variable")
def all_variables(cluster: Cluster) -> Iterable[EnvironmentVariable]:
    """Return the environment variables of all nodes' containers."""
    return (variable for node in cluster.nodes for variable in environment_variables(node))


@fact
def environment_variables(node: Node) -> tuple[EnvironmentVariable, ...]:
    """Return the environment variables of the node's container."""
    variables = node.container.variables if node.container else ()
    return tuple(
        EnvironmentVariable(
            variable.name,
            next(iter(variable.value.origins), node.anchor),
            node=node,
            variable=variable,
        )
        for variable in variables
    )


def family_of(node: Node) -> Family | None:
    """Return the node's image family if it is a known broker image, otherwise None."""
    family = image_family(node)
    return family if family is not None and family.role == "broker" and family.is_known else None


@fact
def looks_like_setting(variable: EnvironmentVariable) -> bool:
    """Return whether it looks like a Kafka setting in a form that not all images support."""
    name, node, family = variable.name, variable.node, family_of(variable.node)
    if corrected_spelling(variable) is not None:
        return True
    if family is None or node.software != "kafka":
        return False
    if not name.startswith(_PREFIX) or is_console_producer_limit(variable, family):
        return bool(intended_key(variable))
    if name in (*family.own, *family.excluded):
        return False
    if node.ignores_environment:
        return is_kafka_setting(conventional_key(variable, family), node.version)
    key, of_bitnami = images.property_of(family, name, node.version), family.behaviour == "bitnami"
    if key is None:
        return of_bitnami or family.behaviour in _FIXED
    return key.startswith(_LISTENER) or (name.startswith(_BITNAMI) and not of_bitnami)


def is_console_producer_limit(variable: EnvironmentVariable, family: Family) -> bool:
    """Return whether the variable raises the record size only for the console producer."""
    if variable.name != _PRODUCER_SIZE_VARIABLE or family.behaviour != "bitnami":
        return False
    wanted = whole_number(str(variable.value.or_else("")))
    limit = effective(variable.node, "message.max.bytes")
    return wanted is not None and wanted > limit.or_else(wanted)


def _without_prefix(name: str, node: Node, family: Family) -> str:
    """Return the setting intended by a variable that lacks the required prefix or upper case.

    A command or a script of the user's may read such a variable, and a second one may set the key.
    LOG_DIR is where Kafka's start scripts write the server's own log.
    """
    is_setting = name.isupper() and ("_" in name or name == "LISTENERS")
    key = variable_names.confluent(name) if is_setting else ""
    if name.islower():
        key = images.property_of(family, name.upper(), node.version) or ""
    container, present = node.container, node.settings.get(key)
    is_read = name == "LOG_DIR" or images.property_of(family, name, node.version) is not None
    if not key or container is None or node.ignores_environment or is_read or container.is_built:
        return ""
    has_own_start = not (container.command.is_absent and container.entrypoint.is_absent)
    return "" if has_own_start or (present is not None and not present.is_default) else key


def corrected_spelling(variable: EnvironmentVariable) -> str | None:
    """Return the correct name of a misnamed variable, or None if it is not misnamed."""
    container, family = variable.node.container, image_family(variable.node)
    if family is None or not family.is_known or container is None or container.is_built:
        return None
    return corrected_variable_name(variable.variable, variable.node, family)


def conventional_key(variable: EnvironmentVariable, family: Family) -> str:
    """Return the key to which the image, or else the common convention, maps the variable."""
    families = (family, _CONVENTIONAL)
    keys = (
        images.property_of(candidate, variable.name, variable.node.version)
        for candidate in families
    )
    return next(filter(None, keys), "")


def configuration_file_origins(node: Node, family: Family) -> tuple[Origin, ...]:
    """Return the location of the configuration file's mount, or else of the start command."""
    container = node.container
    for mount in container.mounts if container else ():
        target = mount.target.or_else("") or ""
        if any(path == target or path.startswith(f"{target}/") for path in family.config_files):
            return (mount.origin,)
    commands = (container.command, container.entrypoint) if container else ()
    return all_origins(value for value in commands if value.is_known)


@fact
def intended_key(variable: EnvironmentVariable) -> str:
    """Return the setting that the variable was meant for; "" if the image maps it correctly."""
    node, family, name = variable.node, family_of(variable.node), variable.name
    if family is not None and is_console_producer_limit(variable, family):
        return "message.max.bytes"
    if family is None or name in family.own or name in family.excluded:
        return ""
    key, of_bitnami = images.property_of(family, name, node.version), family.behaviour == "bitnami"
    if not name.startswith(_PREFIX):
        candidate = _without_prefix(name, node, family)
    elif key is None:
        names = (name.removeprefix(_PREFIX + part) for part in ("", "CONF_", "CFG_"))
        is_strict = of_bitnami or family.behaviour in _FIXED
        meant = map(variable_names.bitnami, names if is_strict else ())
        return next(filter(settings.exists_in_any_version, meant), "")  # whatever version has it
    elif name.startswith(_BITNAMI) and not of_bitnami:
        candidate = key.removeprefix("cfg.")
    else:
        candidate = _with_escapes(key, node)
    return candidate if candidate != key and is_kafka_setting(candidate, node.version) else ""


@fact
def correct_name(variable: EnvironmentVariable) -> str:
    """Return the variable that sets the intended key; "" if the image has none."""
    if (right := corrected_spelling(variable)) is not None:
        return right
    family, key = family_of(variable.node), intended_key(variable)
    is_there = family is not None and is_kafka_setting(key, variable.node.version)
    return naming.variable_of(family, key, variable.node.version) if family and is_there else ""


@fact
def name_to_take(variable: EnvironmentVariable) -> str:
    """Return `correct_name`, or "" if renaming is unsafe or that variable already exists."""
    name, container = correct_name(variable), variable.node.container
    names = {other.name for other in container.variables} if container else set()
    affects_security = _SECURITY_KEY.search(intended_key(variable)) is not None
    is_unsafe = affects_security or _stops_writes(variable) or COLON.match(variable.name)
    return "" if is_unsafe or name in names else name


def _stops_writes(variable: EnvironmentVariable) -> bool:
    """Return whether the variable would raise min.insync.replicas above the replication factor."""
    if intended_key(variable) != "min.insync.replicas":
        return False
    factor = "default.replication.factor"
    others = all_variables(variable.node.cluster)
    copies = [
        settings.parse(factor, other.value) for other in others if intended_key(other) == factor
    ]
    wanted = settings.parse("min.insync.replicas", variable.value).or_else(0)
    return any(
        replicas.or_else(0) < wanted for replicas in copies or [effective(variable.node, factor)]
    )


@fact
def is_harmless(variable: EnvironmentVariable) -> bool:
    """Return whether the intended value applies anyway, or intended topics are auto-created."""
    if variable.name == CREATE_TOPICS_VARIABLE:
        return bool(effective(variable.node, "auto.create.topics.enable").or_else(False))
    key = intended_key(variable)
    if not key or not variable.value.is_known:
        return False
    intended = settings.parse(key, variable.value)
    actual = effective(variable.node, key)
    return bool(intended.is_known and actual.is_known and intended.data == actual.data)


def is_kafka_setting(key: str, version: Value[str]) -> bool:
    """Return whether `key` exists in this Kafka version, or in any if the version is unknown."""
    possible = [version.data] if version.is_known else versions.known_from(versions.OLDEST)
    return any(settings.definition(key, release) is not None for release in possible)


def _with_escapes(key: str, node: Node) -> str:
    """Return `key` with the underscores and dashes of the listener's and the mechanism's name."""
    if not key.startswith(_LISTENER):
        return key
    rest = re.sub(r"\.\.+", ".", key[len(_LISTENER) :])
    rest = re.sub(r"\.scram\.sha\.(256|512)\.", r".scram-sha-\1.", rest)
    names = [listener.name.lower() for listener in listeners(node) if listener.name != "?"]
    if rest.partition(".")[0] in names:
        return _LISTENER + rest
    for name in sorted(names, key=len, reverse=True):
        dotted = re.sub("[_-]+", ".", name)
        if dotted != name and rest.startswith(f"{dotted}."):
            behind, inside = rest[len(dotted) + 1 :], rest.partition(".")[2]
            candidates = [f"{_LISTENER}{name}.{suffix}" for suffix in (behind, inside)]
            return next(filter(settings.exists_in_any_version, candidates), candidates[0])
    return _LISTENER + rest


@fact
def missing_essentials(node: Node) -> Value[tuple[str, ...]]:
    """Return the required settings lost by replacing the image's default configuration."""
    family = family_of(node)
    if family is None or not node.discards_defaults:
        return known((), node.anchor)
    if node.partial:
        return unknown(node.partial, node.anchor)
    present = {
        key for key, value in node.settings.items() if value.is_unknown or value.data.strip()
    }
    present |= {"node.id"} if "broker.id" in present else set()
    missing = [key for key in _ESSENTIAL if key not in present]
    if missing and present.isdisjoint(QUORUM_KEYS):
        missing.append(QUORUM_KEYS[0])
    variables = node.container.variables if node.container else ()
    makes = [images.property_of(family, variable.name, node.version) for variable in variables]
    written = all_origins(
        variable.value for variable, key in zip(variables, makes, strict=True) if key
    )
    return known(
        tuple(missing), *(written or configuration_file_origins(node, family) or [node.anchor])
    )


_IN_OPTIONS = regex(
    r"-javaagent:[^\s=]+=(?:[^\s:=]*:)?(\d{1,5}):|-Dcom\.sun\.management\.jmxremote\.port=(\d{1,5})"
)
_OPTIONS = ("KAFKA_OPTS", "KAFKA_JMX_OPTS")


def opened_port(variable: Variable) -> str:
    """Return the port that each of Kafka's programs opens because of the variable; "" if none.

    Source: kafka-run-class.sh, by which the broker and the tools start.
    """
    text = variable.value.or_else("") or ""
    if variable.name == "JMX_PORT":  # an overlay may change it to what is not known here
        return text if text.isdecimal() else ""
    match = _IN_OPTIONS.search(text) if variable.name in _OPTIONS else None
    return (match[1] or match[2]) if match else ""


@fact
def port_in_tools(variable: EnvironmentVariable) -> str:
    """Return the broker port that the variable also makes CLI tools bind, or "" if none."""
    return opened_port(variable.variable) if variable.node.software == "kafka" else ""


@fact
def port_for_broker_alone(variable: EnvironmentVariable) -> str:
    """Return the variable that sets JMX_PORT only for the broker, or "" if the image has none."""
    family = family_of(variable.node) if variable.name == "JMX_PORT" else None
    return "KAFKA_JMX_PORT" if family and "KAFKA_JMX_PORT" in family.own else ""
