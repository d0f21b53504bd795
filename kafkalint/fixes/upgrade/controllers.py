"""The settings of new controllers, and those with which the brokers reach them.

The controllers secure their listener as the brokers secure theirs between each other, or else with
a PLAIN login. They also connect to that listener of the brokers, until those use KRaft (KIP-866).
"""

from collections.abc import Iterator, Mapping, Sequence
from itertools import count, islice

from kafkalint.core.phrases import phrase
from kafkalint.fixes.upgrade.edit import (
    Edit,
    cluster_id,
    cluster_id_variable,
    copied_value,
    locations,
    settings_edit,
    written_keys,
)
from kafkalint.knowledge.upgrade_steps import MIGRATION_KEY
from kafkalint.model import Cluster, Listener, Node
from kafkalint.model.addresses import QUORUM_KEYS, VOTERS_KEY
from kafkalint.model.facts.authentication import (
    CONTROLLER_MECHANISM,
    INTER_BROKER_MECHANISM,
    requires_authentication,
)
from kafkalint.model.facts.authorization import (
    ACL,
    ANONYMOUS,
    AUTHORIZER_KEY,
    STANDARD,
    authorizer,
    super_users,
)
from kafkalint.model.facts.durability import CONTROLLER_KEYS
from kafkalint.model.facts.encryption import uses_sasl
from kafkalint.model.facts.listeners.resolution import (
    PROTOCOL_MAP,
    controller_listener_names,
    extended_protocol_map,
    listeners,
    protocol_map,
)
from kafkalint.model.facts.migration import zookeeper_brokers
from kafkalint.model.facts.nodes import broker_id, controllers
from kafkalint.model.facts.settings import effective, is_set
from kafkalint.model.facts.upgrade import has_joined, names_quorum

_FIRST_ID = 3000  # as in Kafka's migration manual
_FIRST_PORT = 9093
_VOTERS = 3
_AS_ON_BROKERS = "<as-on-the-brokers>"  # Redaction hides a password that has spaces.
_AS_ON_CONTROLLERS = "<as-on-the-controllers>"
_COPIED_PREFIXES = (
    *CONTROLLER_KEYS,
    "delete.topic.enable",
    "zookeeper.",
    "config.providers",
    "ssl.",
    "sasl.",
    "security.providers",
    "principal.builder.class",
    "super.users",
    "allow.everyone.if.no.acl.found",
    "delegation.token.",
    "password.encoder.",  # The controller decrypts the brokers' dynamic passwords to copy them.
)
_CONNECTION_KEYS = (*QUORUM_KEYS, "controller.listener.names", CONTROLLER_MECHANISM)
_IDENTITY_PREFIXES = ("ssl.keystore.", "ssl.key.")
_PLAIN_LOGIN = (
    "org.apache.kafka.common.security.plain.PlainLoginModule required "
    'username="<user>" password="<password>" user_<user>="<password>";'
)


def new_controllers(cluster: Cluster) -> Iterator[Edit]:
    """Yield the configuration of three controllers in migration mode, and how to format them."""
    members = zookeeper_brokers(cluster)
    broker = members[0]
    taken_names = {listener.name for node in members for listener in listeners(node)}
    name = "KRAFT" if "CONTROLLER" in taken_names else "CONTROLLER"
    settings = _quorum_settings(members, name)
    settings |= _listener_settings(members, name)
    for key in written_keys(members, _COPIED_PREFIXES):
        settings.setdefault(key, copied_value(members, key, _AS_ON_BROKERS))
    settings |= _authorizer_settings(broker, settings.get("super.users", ""))
    yield settings_edit(phrase("upgrade-edit.controllers"), broker, settings)

    if _needs_plain_login(broker):
        yield Edit(phrase("upgrade-edit.plain-login"))
    if authorizer(broker).or_else(""):
        yield Edit(phrase("upgrade-edit.super-users"))
    yield Edit(phrase("upgrade-edit.same-java-options"))
    yield from _jaas_section(broker, name)
    yield _format(broker)
    if cluster.running is not None:  # Its brokers show nothing of this step.
        joining = _joining_settings(members, name, settings)
        yield settings_edit(phrase("upgrade-edit.controllers-unseen"), broker, joining)


def _format(broker: Node) -> Edit:
    if variable := cluster_id_variable(broker):
        return Edit(phrase("upgrade-edit.cluster-id", variable=variable))
    # An ID that ZooKeeper mode generated may begin with a hyphen, so it needs the equals sign.
    command = f"kafka-storage.sh format --cluster-id={cluster_id(broker)} --config <their file>"
    return Edit(phrase("upgrade-edit.format"), lines=[command])


def _quorum_settings(members: Sequence[Node], name: str) -> dict[str, str]:
    """Return settings with IDs and a port that no broker has, so that they can share hosts."""
    taken_ids = set(map(broker_id, members))
    taken_ports = {listener.port.or_else(0) for node in members for listener in listeners(node)}
    ids = list(islice((number for number in count(_FIRST_ID) if number not in taken_ids), _VOTERS))
    port = next(number for number in count(_FIRST_PORT) if number not in taken_ports)
    return {
        "process.roles": "controller",
        "node.id": f"<{ids[0]}, {ids[1]} or {ids[2]}>",
        VOTERS_KEY: ",".join(f"{number}@<host of {number}>:{port}" for number in ids),
        "controller.listener.names": name,
        "listeners": f"{name}://:{port}",
        "log.dirs": "<an empty directory on a persistent disk>",
        MIGRATION_KEY: "true",
    }


def _inter_broker(broker: Node) -> Listener | None:
    return next((item for item in listeners(broker) if item.is_inter_broker.is_true), None)


def _needs_plain_login(broker: Node) -> bool:
    """Return whether the controllers cannot authenticate as the brokers do between each other."""
    listener = _inter_broker(broker)
    if listener is None:
        return False
    if uses_sasl(listener).is_true:
        # SCRAM credentials are in the metadata log, which needs a quorum first.
        return effective(broker, INTER_BROKER_MECHANISM).or_else("").startswith("SCRAM")
    # As a new super user of the controllers, any anonymous client could change topics and ACLs.
    is_restricted = ANONYMOUS not in super_users(broker).or_else(())
    has_acls = bool(authorizer(broker).or_else(""))
    return has_acls and is_restricted and requires_authentication(listener).is_false


def _listener_settings(members: Sequence[Node], name: str) -> dict[str, str]:
    """Return the settings of the brokers' own listener, and the same for the listener `name`."""
    listener = _inter_broker(members[0])
    inter_broker = listener.name if listener else "<inter-broker listener>"
    protocol = listener.protocol.or_else("<its protocol>") if listener else "<its protocol>"
    needs_plain = _needs_plain_login(members[0])
    own_protocol = f"SASL_{protocol.removeprefix('SASL_')}" if needs_plain else protocol
    settings = {
        "inter.broker.listener.name": inter_broker,
        PROTOCOL_MAP: f"{name}:{own_protocol},{inter_broker}:{protocol}",
    }
    if listener is None:
        return settings

    prefix = f"listener.name.{name.lower()}."
    for key in written_keys(members, (listener.prefix,)):
        suffix = key.removeprefix(listener.prefix)
        settings[key] = copied_value(members, key, _AS_ON_BROKERS)
        if not (needs_plain and "sasl." in suffix):
            settings[prefix + suffix] = copied_value(members, key, f"<as-for-{listener.name}>")
    if own_protocol.startswith("SASL"):
        mechanism = effective(members[0], INTER_BROKER_MECHANISM).or_else(_AS_ON_BROKERS)
        settings[CONTROLLER_MECHANISM] = "PLAIN" if needs_plain else mechanism
        settings[f"{prefix}sasl.enabled.mechanisms"] = settings[CONTROLLER_MECHANISM]
    if needs_plain:
        settings[f"{prefix}plain.sasl.jaas.config"] = _PLAIN_LOGIN
    return settings


def _authorizer_settings(broker: Node, printed_users: str) -> dict[str, str]:
    """Return KRaft's authorizer, which admits only super users until it has loaded the ACLs."""
    class_name = authorizer(broker).or_else("")
    if not class_name:
        return {}
    users = [printed_users] if printed_users else []
    if _needs_plain_login(broker):
        users.append("User:<user>")
    settings = {"super.users": ";".join(users) or "<the principals of the brokers and controllers>"}
    if class_name == ACL:
        settings[AUTHORIZER_KEY] = STANDARD
    return settings


def _jaas_section(broker: Node, name: str) -> Iterator[Edit]:
    """Yield a reminder if the login for the listener `name` has to be in a JAAS file.

    Kafka takes it from the section of that listener, or else from KafkaServer (JaasContext).
    """
    listener = _inter_broker(broker)
    if listener is None or not uses_sasl(listener).is_true or _needs_plain_login(broker):
        return
    keys = written_keys([broker], (listener.prefix,))
    if not any(key.endswith(".sasl.jaas.config") for key in keys):
        yield Edit(
            phrase("upgrade-edit.jaas-section", present=listener.name.lower(), new=name.lower())
        )


def joining_brokers(cluster: Cluster) -> Iterator[Edit]:
    """Yield the settings that put the remaining brokers in migration mode."""
    members = zookeeper_brokers(cluster)
    waiting = [node for node in members if not has_joined(node)]
    model = [*filter(has_joined, members), *controllers(cluster), *filter(names_quorum, members)][0]
    name = next(iter(controller_listener_names(model).or_else(())), "<controller listener>")
    keys = written_keys([model], ("",))
    of_model = {key: copied_value([model], key, _AS_ON_CONTROLLERS) for key in keys}
    of_model[PROTOCOL_MAP] = f"{name}:<its protocol>"
    if not protocol_map(model).is_unknown:
        of_model[PROTOCOL_MAP] = f"{name}:{protocol_map(model).or_else({}).get(name, 'PLAINTEXT')}"

    settings = _joining_settings(waiting, name, of_model)
    origins = locations(waiting, "zookeeper.connect")
    yield settings_edit(phrase("upgrade-edit.on-brokers"), waiting[0], settings, origins)


def _joining_settings(
    waiting: Sequence[Node], name: str, of_controller: Mapping[str, str]
) -> dict[str, str]:
    """Return what brokers need of a controller's settings, whose map begins with its listener."""
    prefix = f"listener.name.{name.lower()}."
    settings = {MIGRATION_KEY: "true"}
    for key, text in of_controller.items():
        suffix = key.removeprefix(prefix)
        if key != suffix and suffix.startswith(_IDENTITY_PREFIXES):
            settings[key] = _own_identity(waiting, suffix)
        elif key != suffix or key in _CONNECTION_KEYS:
            settings[key] = text

    entry, _, _ = of_controller[PROTOCOL_MAP].partition(",")
    if protocol_map(waiting[0]).is_unknown:
        settings[PROTOCOL_MAP] = f"<its present entries>,{entry}"
    else:
        settings[PROTOCOL_MAP] = extended_protocol_map(waiting[0], {name: entry.partition(":")[2]})
    return settings


def _own_identity(members: Sequence[Node], key: str) -> str:
    """Return a key store setting of the brokers' own listener: they keep their certificates."""
    listener = _inter_broker(members[0])
    if listener is None:
        return "<as-for-the-inter-broker-listener>"
    if is_set(members[0], listener.prefix + key):
        key = listener.prefix + key
    return copied_value(members, key, f"<as-for-{listener.name}>")
