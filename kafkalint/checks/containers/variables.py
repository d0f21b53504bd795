"""Checks that environment variables reach an image and become the intended settings.

The mappings are in `kafkalint.knowledge.images`; variables of unknown images are not checked.
"""

import re
from collections.abc import Iterable, Iterator
from dataclasses import field
from functools import lru_cache

from kafkalint.checks import Problem, Problems, check
from kafkalint.core.hosts import intended_name, is_loopback
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Value, absent, all_origins, collect, known, unknown
from kafkalint.knowledge import images, versions
from kafkalint.knowledge.definitions import settings, variable_names
from kafkalint.knowledge.images import Family, family, naming
from kafkalint.model import Cluster, Entity, Node, Variable
from kafkalint.model.addresses import QUORUM_KEYS
from kafkalint.model.facts import fact, subject
from kafkalint.model.facts.listeners import container_ports
from kafkalint.model.facts.listeners.resolution import extended_protocol_map, listeners
from kafkalint.model.facts.settings import effective, image_family
from kafkalint.syntax.placeholders import literal, may_stand_for
from kafkalint.syntax.scalar import whole_number

_SECURITY_KEY = regex(r"^(?:authorizer|super|allow|listener\.name)\.|\b(?:ssl|sasl)\.")
"""Security settings, which may deny or grant access once they take effect."""
_REQUIRED_KRAFT_KEYS = ("process.roles", "node.id", "controller.listener.names")

_CONTROLLER = "CONTROLLER"
_USUAL_PORT = 9093

_PREFIX = "KAFKA_"
_BITNAMI_PREFIX = "KAFKA_CFG_"
_FIXED = ("spotify",)
"""Image behaviours that map only a fixed set of variables."""
_LISTENER = "listener.name."
_PRODUCER_SIZE_VARIABLE = "KAFKA_CFG_MAX_REQUEST_SIZE"
_CONVENTIONAL = Family("", "broker")

_PORT_IN_JVM_OPTIONS = regex(
    r"-javaagent:[^\s=]+=(?:[^\s:=]*:)?(\d{1,5}):|-Dcom\.sun\.management\.jmxremote\.port=(\d{1,5})"
)
_JVM_OPTION_VARIABLES = ("KAFKA_OPTS", "KAFKA_JMX_OPTS")

_ZOOKEEPERS = ("cp-zookeeper", "zookeeper", "bitnami-zookeeper")
_COLON = regex(r"[A-Z][A-Z0-9_]+:")
"""Matches an environment list item written as `NAME: value` instead of `NAME=value`."""
_CREATE_TOPICS_VARIABLE = "KAFKA_CREATE_TOPICS"
"""A variable of wurstmeister/kafka that other images do not support."""
_WITHOUT_TOPICS = ("apache", "bitnami", "cp_kafka")
_ZOOKEEPER_PREFIX = regex(r"\AZOO(?:KEEPER)?_")
_SERVER_SEPARATOR = regex(r"[\s,;]")
_ALIASES = {"MY_ID": "myid", "SERVER_ID": "myid", "SERVERS": "server.1", "SERVER_1": "server.1"}
_DEFAULTS = {"clientPort": "2181", "myid": "1"}
"""Default values; an ignored variable with the same value is harmless."""


@check
def variable_mapping(variable: EnvironmentVariable) -> Problems:
    """Yield the reason why a variable does not become the intended setting."""
    node = variable.node
    family = family_of(variable.node)
    origins = variable.value.origins
    if _corrected_spelling(variable) is not None:
        yield from _misspelled(variable)
    elif family is not None and node.ignores_environment:
        yield from _overridden_by_file(variable, family)
    elif family is not None and intended_key(variable):
        key = images.property_of(family, variable.name, node.version)
        if _is_console_producer_limit(variable, family):
            yield Problem("producer-setting", origins)
        elif not correct_name(variable):
            yield Problem("unsupported", origins, image=family.title)
        elif key is None:
            yield Problem("ignored", origins, image=family.title)
        else:
            yield Problem("wrong-key", origins, image=family.title, key=key)


def _misspelled(variable: EnvironmentVariable) -> Problems:
    origins = variable.value.origins
    if _COLON.match(variable.name):
        yield Problem("colon-separator", origins)
    elif variable.name.endswith(" "):
        yield Problem("trailing-space", origins)
    elif family := image_family(variable.node):
        yield Problem(
            "ignored" if correct_name(variable) else "unsupported", origins, image=family.title
        )


def _overridden_by_file(variable: EnvironmentVariable, family: Family) -> Problems:
    node = variable.node
    key = _conventional_key(variable, family)
    if not _is_kafka_setting(key, node.version):
        return
    in_file = node.settings.get(key, absent())
    intended = (variable.value.get() or "").strip()
    actual = (in_file.get() or "").strip()
    if in_file.is_absent and node.incomplete_reason:
        yield unknown(node.incomplete_reason, node.anchor)
    elif in_file.is_absent or intended != actual:
        if actual and (may_stand_for(intended, actual) or may_stand_for(actual, intended)):
            collect(map(literal, (variable.value, in_file))).need()
        origins = (*_configuration_file_origins(node, family), *variable.value.origins)
        yield Problem("file-takes-precedence", origins, key=key)


def _configuration_file_origins(node: Node, family: Family) -> tuple[Origin, ...]:
    """Return the location of the configuration file's mount, or else of the start command."""
    container = node.container
    if container is None:
        return ()
    for mount in container.mounts:
        target = mount.target.or_else("")
        if any(path == target or path.startswith(f"{target}/") for path in family.config_files):
            return (mount.origin,)
    commands = (container.command, container.entrypoint)
    return all_origins(command for command in commands if command.is_known)


@fact
def correct_name(variable: EnvironmentVariable) -> str:
    """Return the variable that sets the intended key; "" if the image has none."""
    if (corrected := _corrected_spelling(variable)) is not None:
        return corrected
    family = family_of(variable.node)
    key = intended_key(variable)
    is_setting = family is not None and _is_kafka_setting(key, variable.node.version)
    return naming.variable_of(family, key, variable.node.version) if family and is_setting else ""


@fact
def name_to_take(variable: EnvironmentVariable) -> str:
    """Return `correct_name`, or "" if renaming is unsafe or that variable already exists."""
    name = correct_name(variable)
    container = variable.node.container
    names = {other.name for other in container.variables} if container else set()
    affects_security = _SECURITY_KEY.search(intended_key(variable)) is not None
    is_unsafe = affects_security or _stops_writes(variable) or _COLON.match(variable.name)
    return "" if is_unsafe or name in names else name


def _stops_writes(variable: EnvironmentVariable) -> bool:
    """Return whether the variable would raise min.insync.replicas above the replication factor."""
    if intended_key(variable) != "min.insync.replicas":
        return False
    factor = "default.replication.factor"
    others = all_variables(variable.node.cluster)
    replica_counts = [
        settings.parse(factor, other.value) for other in others if intended_key(other) == factor
    ]
    min_isr = settings.parse("min.insync.replicas", variable.value).or_else(0)
    return any(
        replicas.or_else(0) < min_isr
        for replicas in replica_counts or [effective(variable.node, factor)]
    )


@fact
def is_harmless(variable: EnvironmentVariable) -> bool:
    """Return whether the intended value applies anyway, or intended topics are auto-created."""
    if variable.name == _CREATE_TOPICS_VARIABLE:
        return bool(effective(variable.node, "auto.create.topics.enable").or_else(False))
    key = intended_key(variable)
    if not key or not variable.value.is_known:
        return False
    intended = settings.parse(key, variable.value)
    actual = effective(variable.node, key)
    return bool(intended.is_known and actual.is_known and intended.data == actual.data)


@fact
def missing_essentials(node: Node) -> Value[tuple[str, ...]]:
    """Return the required settings lost by replacing the image's default configuration."""
    family = family_of(node)
    if family is None or not node.discards_defaults:
        return known((), node.anchor)
    if node.incomplete_reason:
        return unknown(node.incomplete_reason, node.anchor)
    origins = _setting_variable_origins(node, family) or _configuration_file_origins(node, family)
    return known(_missing_kraft_keys(node), *(origins or [node.anchor]))


def _missing_kraft_keys(node: Node) -> tuple[str, ...]:
    present = {
        key for key, value in node.settings.items() if value.is_unknown or value.data.strip()
    }
    if "broker.id" in present:
        present.add("node.id")
    missing = [key for key in _REQUIRED_KRAFT_KEYS if key not in present]
    if missing and present.isdisjoint(QUORUM_KEYS):
        missing.append(QUORUM_KEYS[0])
    return tuple(missing)


def _setting_variable_origins(node: Node, family: Family) -> tuple[Origin, ...]:
    """Return the locations of the variables that the image turns into settings."""
    variables = node.container.variables if node.container else ()
    return all_origins(
        variable.value
        for variable in variables
        if images.property_of(family, variable.name, node.version)
    )


@fact
def is_missing_all(node: Node) -> bool:
    """Return whether the cluster's only node lacks all required KRaft settings."""
    return len(missing_essentials(node).or_else(())) == 4 and len(node.cluster.nodes) == 1


def _free_controller_port(node: Node) -> int:
    """Return the first free port for the controller listener."""
    taken = {listener.port.or_else(None) for listener in listeners(node)}
    return next(port for port in range(_USUAL_PORT, 65536) if port not in taken)


@fact
def own_vote(node: Node) -> str:
    """Return a single-node controller.quorum.voters; "" unless `is_missing_all`."""
    return f"1@localhost:{_free_controller_port(node)}" if is_missing_all(node) else ""


@fact
def listeners_with_controller(node: Node) -> str:
    """Return `listeners` with a controller listener added; "" unless `is_missing_all`."""
    entries = [
        f"{listener.name}://:{listener.port.map(str).or_else('')}" for listener in listeners(node)
    ]
    return (
        ",".join([*entries, f"{_CONTROLLER}://:{_free_controller_port(node)}"])
        if is_missing_all(node)
        else ""
    )


@fact
def advertised_for_host(node: Node) -> str:
    """Return the `advertised.listeners` that the image's defaults had, with the published port.

    Without it, Kafka advertises the container's ID, which only other containers can resolve. They
    cannot use localhost, so the result is "" if one refers to the broker.
    """
    if not is_missing_all(node) or "advertised.listeners" in node.settings:
        return ""
    if len(listeners(node)) != 1 or any(node.cluster.surroundings.find_referrers()):
        return ""
    (listener,) = listeners(node)
    for port in container_ports.published_ports(node):
        address = port.port.host_ip.or_else("?")
        is_local = port.port.host_ip.is_absent or address in ("", "0.0.0.0") or is_loopback(address)
        if is_local and port.published.is_known and container_ports.listener(port) is listener:
            return f"{listener.name}://localhost:{port.published.data}"
    return ""


@fact
def protocols_with_controller(node: Node) -> str:
    """Return the protocol map with a controller listener added; "" unless `is_missing_all`."""
    return extended_protocol_map(node, {_CONTROLLER: "PLAINTEXT"}) if is_missing_all(node) else ""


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
    name = variable.name
    node = variable.node
    family = family_of(variable.node)
    if _corrected_spelling(variable) is not None:
        return True
    if family is None or node.software != "kafka":
        return False
    if not name.startswith(_PREFIX) or _is_console_producer_limit(variable, family):
        return bool(intended_key(variable))
    if name in (*family.own, *family.excluded):
        return False
    if node.ignores_environment:
        return _is_kafka_setting(_conventional_key(variable, family), node.version)
    key = images.property_of(family, name, node.version)
    is_bitnami = family.behaviour == "bitnami"
    if key is None:
        return is_bitnami or family.behaviour in _FIXED
    return key.startswith(_LISTENER) or (name.startswith(_BITNAMI_PREFIX) and not is_bitnami)


def _is_console_producer_limit(variable: EnvironmentVariable, family: Family) -> bool:
    """Return whether the variable raises the record size only for the console producer."""
    if variable.name != _PRODUCER_SIZE_VARIABLE or family.behaviour != "bitnami":
        return False
    wanted = whole_number(str(variable.value.or_else("")))
    limit = effective(variable.node, "message.max.bytes")
    return wanted is not None and wanted > limit.or_else(wanted)


def _without_prefix(name: str, node: Node, family: Family) -> str:
    """Return the setting intended by a variable that lacks the required prefix or upper case."""
    key = _key_of_unprefixed(name, node, family)
    if not key or node.ignores_environment or _may_be_read(name, node, family):
        return ""
    present = node.settings.get(key)
    if present is not None and not present.is_default:
        return ""  # Another variable sets the key.
    return key


def _key_of_unprefixed(name: str, node: Node, family: Family) -> str:
    if name.islower():
        return images.property_of(family, name.upper(), node.version) or ""
    if name.isupper() and ("_" in name or name == "LISTENERS"):
        return variable_names.confluent(name)
    return ""


def _may_be_read(name: str, node: Node, family: Family) -> bool:
    """Return whether the image, or a user's command or script, may read the variable."""
    # LOG_DIR is where Kafka's start scripts write the server's own log.
    if name == "LOG_DIR" or images.property_of(family, name, node.version) is not None:
        return True
    container = node.container
    if container is None or container.is_built:
        return True
    return not (container.command.is_absent and container.entrypoint.is_absent)


def _corrected_spelling(variable: EnvironmentVariable) -> str | None:
    """Return the correct name of a misnamed variable, or None if it is not misnamed."""
    container = variable.node.container
    family = image_family(variable.node)
    if family is None or not family.is_known or container is None or container.is_built:
        return None
    return _corrected_variable_name(variable.variable, variable.node, family)


def _conventional_key(variable: EnvironmentVariable, family: Family) -> str:
    """Return the key to which the image, or else the common convention, maps the variable."""
    families = (family, _CONVENTIONAL)
    keys = (
        images.property_of(candidate, variable.name, variable.node.version)
        for candidate in families
    )
    return next(filter(None, keys), "")


@fact
def intended_key(variable: EnvironmentVariable) -> str:
    """Return the setting that the variable was meant for; "" if the image maps it correctly."""
    node = variable.node
    family = family_of(variable.node)
    name = variable.name
    if family is not None and _is_console_producer_limit(variable, family):
        return "message.max.bytes"
    if family is None or name in family.own or name in family.excluded:
        return ""
    key = images.property_of(family, name, node.version)
    is_bitnami = family.behaviour == "bitnami"
    if not name.startswith(_PREFIX):
        candidate = _without_prefix(name, node, family)
    elif key is None:
        names = (name.removeprefix(_PREFIX + part) for part in ("", "CONF_", "CFG_"))
        is_strict = is_bitnami or family.behaviour in _FIXED
        keys = map(variable_names.bitnami, names if is_strict else ())
        return next(filter(settings.exists_in_any_version, keys), "")  # whatever version has it
    elif name.startswith(_BITNAMI_PREFIX) and not is_bitnami:
        candidate = key.removeprefix("cfg.")
    else:
        candidate = _with_escapes(key, node)
    return candidate if candidate != key and _is_kafka_setting(candidate, node.version) else ""


def _is_kafka_setting(key: str, version: Value[str]) -> bool:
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
            after_full_name = rest[len(dotted) + 1 :]
            after_first_word = rest.partition(".")[2]
            candidates = [
                f"{_LISTENER}{name}.{suffix}" for suffix in (after_full_name, after_first_word)
            ]
            return next(filter(settings.exists_in_any_version, candidates), candidates[0])
    return _LISTENER + rest


def opened_port(variable: Variable) -> str:
    """Return the port that each of Kafka's programs opens because of the variable; "" if none.

    Source: kafka-run-class.sh, by which the broker and the tools start.
    """
    text = variable.value.or_else("")
    if variable.name == "JMX_PORT":  # an overlay may change it to what is not known here
        return text if text.isdecimal() else ""
    match = _PORT_IN_JVM_OPTIONS.search(text) if variable.name in _JVM_OPTION_VARIABLES else None
    return (match[1] or match[2]) if match else ""


def _corrected_variable_name(variable: Variable, node: Node, family: Family) -> str | None:
    """Return the image's name for a misnamed variable, or None if the name is correct.

    "" if the image has no variable for it.
    """
    name = variable.name
    container = node.container
    if _COLON.match(name):
        return name.partition(":")[0]
    if node.software == "zookeeper":
        return _corrected_zookeeper_name(variable, node, family)
    if name != name.strip():
        return name.strip()
    has_default_command = container is not None and container.command.is_absent
    if (
        name == _CREATE_TOPICS_VARIABLE
        and has_default_command
        and family.behaviour in _WITHOUT_TOPICS
    ):
        return ""
    intended = _closest_name(name, frozenset({*family.own, family.cluster_id} - {""}))
    variables = container.variables if intended and container else ()
    return intended if intended and all(other.name != intended for other in variables) else None


@lru_cache(maxsize=4096)
def _closest_name(name: str, image_variables: frozenset[str]) -> str:
    return intended_name(name.lower(), image_variables).upper()


def _corrected_zookeeper_name(variable: Variable, node: Node, family: Family) -> str | None:
    """Return the image's name for a variable of another ZooKeeper image, if its value matters."""
    suffix = _ZOOKEEPER_PREFIX.sub("", variable.name)
    is_read = variable.name in family.own or variable.name in family.keys
    if suffix == variable.name or is_read or not family.keys or node.ignores_environment:
        return None
    key = _ALIASES.get(suffix) or _keys_by_suffix().get(suffix)
    if key is None:
        return None
    text = variable.value.or_else("")
    is_server_list = key == "server.1" and suffix != "SERVER_1"
    is_single_server = is_server_list and not _SERVER_SEPARATOR.search(text)
    is_unresolved = literal(node.settings.get(key, absent())).is_unknown
    if is_single_server or is_unresolved or text == _effective_zookeeper_text(node, key):
        return None
    return next((name for name, its_key in _zookeeper_variables(family) if its_key == key), "")


def _effective_zookeeper_text(node: Node, key: str) -> str:
    if key in node.settings:
        return node.settings[key].or_else("")
    return _DEFAULTS.get(key, "")


def _zookeeper_variables(family: Family) -> Iterator[tuple[str, str]]:
    """Yield the image's variables with the key that each sets."""
    yield from family.keys.items()
    for name in family.own:
        yield name, _ALIASES.get(_ZOOKEEPER_PREFIX.sub("", name), "")


@lru_cache(maxsize=1)
def _keys_by_suffix() -> dict[str, str]:
    """Return the zoo.cfg keys by unprefixed variable name, across all ZooKeeper images."""
    return {
        _ZOOKEEPER_PREFIX.sub("", name): key
        for image in _ZOOKEEPERS
        for name, key in family.family(image).keys.items()
    }
