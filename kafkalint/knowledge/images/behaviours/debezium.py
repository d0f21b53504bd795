"""Debezium's image debezium/kafka, made for its tutorial.

Source: debezium/container-images, kafka/<version>/docker-entrypoint.sh. Kafka's own file is
edited in place; the ids, the ZooKeeper address and the data directory come from variables of the
image's own and win over their KAFKA_ counterparts. From Kafka 4.0 on it is KRaft alone.
"""

from kafkalint.core.phrases import phrase
from kafkalint.core.sentences import defaults_to
from kafkalint.core.values import Provenance, Value
from kafkalint.knowledge import versions
from kafkalint.knowledge.definitions import variable_names
from kafkalint.knowledge.images import configuration, distribution, jvm
from kafkalint.knowledge.images.configuration import CONTAINER_ADDRESS, ImageConfiguration
from kafkalint.knowledge.images.family import Family

_CLUSTER_ID = "ldlg5yhkQeWtnUrZrC6edg"  # of the images that are KRaft alone
_OLD_LISTENERS = {"LISTENERS": "listeners", "ADVERTISED_LISTENERS": "advertised.listeners"}
_IDS = ("NODE_ID", "BROKER_ID")


def property_of(family: Family, variable: str, version: Value[str]) -> str | None:
    """Return the key that a variable becomes; None if it is left out or overwritten."""
    if variable in family.keys:
        return family.keys[variable]
    if _is_old(version) and variable.removeprefix("KAFKA_") in _OLD_LISTENERS:
        return _OLD_LISTENERS.get(variable)
    if not variable.startswith("KAFKA_") or variable in family.excluded:
        return None
    return variable_names.dotted(variable[len("KAFKA_") :])


def apply(draft: ImageConfiguration) -> None:
    """Simulate the entrypoint's `start` on the draft configuration."""
    role = _role(draft)
    _start_from(draft, role)
    draft.map_environment()
    _convert_voters(draft)
    _set_ids(draft, bool(role))
    if not role and draft.first_set("ZOOKEEPER_CONNECT") is None:
        draft.supply("zookeeper.connect", "0.0.0.0:2181")
    if role:
        draft.settings.pop("zookeeper.connect", None)
        _set_cluster_id(draft)
    _listen(draft, role)
    if role:
        _mark_unknown_role(draft)
    created = draft.first_set("CREATE_TOPICS")
    if created is not None:
        draft.topics += configuration.parse_topics(created, draft.anchor)
    _read_options(draft)


def _is_old(version: Value[str]) -> bool:
    """Return whether listener variables lack the KAFKA_ prefix, as they do up to Kafka 2.5."""
    return versions.at_least(version, "2.6").is_false


def _is_kraft_alone(draft: ImageConfiguration) -> bool:
    return bool(draft.at_least("4.0").or_else(False))


def _role(draft: ImageConfiguration) -> str:
    """Return the KRaft role, "broker", "controller" or "server" (both), or "" for ZooKeeper."""
    if not _is_kraft_alone(draft) and draft.first_set("CLUSTER_ID") is None:
        return ""
    role = draft.first_set("NODE_ROLE")
    named = role is not None and role.is_known and role.data in ("broker", "controller")
    return str(role.data) if role and named else "server"


def _mark_unknown_role(draft: ImageConfiguration) -> None:
    """Mark the defaults that depend on NODE_ROLE as unknown, if that is."""
    role = draft.first_literal("NODE_ROLE")
    if role is None or role.is_known:
        return
    for key in ("process.roles", "listeners"):
        if key not in draft.settings or draft.settings[key].is_default:
            draft.settings[key] = role


def _start_from(draft: ImageConfiguration, role: str) -> None:
    name = f"{role or 'server'}.properties"
    if role and not _is_kraft_alone(draft):
        name = f"kraft/{name}"
    distribution.load_file_or_sample(draft, draft.mounted.get(f"/kafka/config/{name}"), name)


def _set_ids(draft: ImageConfiguration, kraft: bool) -> None:
    """Set the node and broker IDs and the data directory named after them."""
    number = draft.first_set(*_IDS) or draft.own("1", defaults_to(draft.family.title, "NODE_ID=1"))
    for key in ("broker.id", *(("node.id",) if kraft else ())):
        draft.settings[key] = number.map(str.strip)
    directory = number.map(lambda text: f"/kafka/data/{text.strip()}")
    if directory.is_known:
        reason = phrase("image.directory-by-id", image=draft.family.title)
        directory = Value(directory.data, directory.origins, Provenance.IMAGE, reason)
    draft.settings["log.dirs"] = directory


def _convert_voters(draft: ImageConfiguration) -> None:
    """Replace the voters with the first as bootstrap server, as images from Kafka 4.2 do.

    Where bootstrap servers are given too, both are written as they are.
    """
    voters = draft.first_set("KAFKA_CONTROLLER_QUORUM_VOTERS")
    if voters is None or not draft.at_least("4.2").or_else(False):
        return
    if draft.first_set("KAFKA_CONTROLLER_QUORUM_BOOTSTRAP_SERVERS") is None:
        draft.settings.pop("controller.quorum.voters", None)
        key = "controller.quorum.bootstrap.servers"
        draft.settings[key] = voters.map(lambda text: text.split(",")[0].rpartition("@")[2])
        draft.keys["KAFKA_CONTROLLER_QUORUM_VOTERS"] = key


def _set_cluster_id(draft: ImageConfiguration) -> None:
    cluster_id = draft.first_set("CLUSTER_ID")
    reason = phrase("image.fixed-id", image=draft.family.title)
    draft.metadata["cluster.id"] = cluster_id or draft.own(_CLUSTER_ID, reason)


def _listen(draft: ImageConfiguration, role: str) -> None:
    """Default the listeners to PLAINTEXT on the container's address."""
    host = draft.text(CONTAINER_ADDRESS, "KAFKA_HOST_NAME", "HOST_NAME")
    port = draft.text("9092", "KAFKA_PORT", "PORT")
    controller = draft.text("9093", "CONTROLLER_PORT")
    listeners = {
        "server": f"PLAINTEXT://{host}:{port},CONTROLLER://{host}:{controller}",
        "controller": f"PLAINTEXT://{host}:{controller}",
    }.get(role, f"PLAINTEXT://{host}:{port}")
    old = _is_old(draft.version)
    if draft.first_set("LISTENERS" if old else "KAFKA_LISTENERS") is None:
        draft.supply("listeners", listeners)
    if draft.first_set("ADVERTISED_LISTENERS" if old else "KAFKA_ADVERTISED_LISTENERS") is None:
        advertised = draft.text(host, "KAFKA_ADVERTISED_HOST_NAME", "ADVERTISED_HOST_NAME")
        number = draft.text("9092", "KAFKA_ADVERTISED_PORT", "ADVERTISED_PORT")
        draft.supply("advertised.listeners", f"PLAINTEXT://{advertised}:{number}")


def _read_options(draft: ImageConfiguration) -> None:
    port = draft.first_set("JMXPORT")
    host = draft.first_set("JMXHOST")
    if port is None or host is None:
        jvm.read(draft, heap="HEAP_OPTS")
        return
    password = draft.text("false", "JMXAUTH")
    tls = draft.text("false", "JMXSSL")
    prefix = "-Dcom.sun.management.jmxremote"
    options = f"{prefix}.authenticate={password} {prefix}.ssl={tls}"
    draft.environment["KAFKA_JMX_OPTS"] = port.map(
        lambda number: f"{prefix}.port={number.strip()} {options}"
    )
    jvm.read(draft, heap="HEAP_OPTS")
