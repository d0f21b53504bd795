"""Confluent's images cp-kafka, cp-server, cp-enterprise-kafka and confluent-local.

Source: confluentinc/kafka-images, branches 5.4.x to 8.4.x, the directories kafka, server, local
and ce-kafka: include/etc/confluent/docker/{configure,ensure,launch,*.properties.template}.
They write a file with nothing but the variables in it, so Kafka's own defaults hold else.
"""

from kafkalint.core.phrases import phrase
from kafkalint.core.values import Value, absent, unknown
from kafkalint.knowledge import versions
from kafkalint.knowledge.definitions import variable_names
from kafkalint.knowledge.images import confluent_security, jvm
from kafkalint.knowledge.images.configuration import ImageConfiguration, listen_everywhere
from kafkalint.knowledge.images.family import Family
from kafkalint.syntax.placeholders import literal

_REMOVED = ("KAFKA_ADVERTISED_PORT", "KAFKA_ADVERTISED_HOST", "KAFKA_HOST", "KAFKA_PORT")
"""Deprecated variables: `configure` exits if one of them is set."""
_CAMEL = "KAFKA_ZOOKEEPER_CLIENT_CNXN_SOCKET"
_PREFIXES = {
    "cp-kafka": {"CONFLUENT_SUPPORT_": "confluent.support."},
    "cp-server": {
        "CONFLUENT_SUPPORT_": "confluent.support.",
        "CONFLUENT_METRICS_": "confluent.metrics.",
    },
    "confluent-local": {"CONFLUENT_": "confluent."},
}
_PREFIXES["cp-enterprise-kafka"] = _PREFIXES["cp-server"]


def property_of(family: Family, variable: str, version: Value[str]) -> str | None:
    """Return the key that a variable becomes; None if the template leaves it out."""
    if variable in family.excluded:
        return None
    if variable == _CAMEL and _knows_camel(family, version):
        return "zookeeper.clientCnxnSocket"
    if variable.startswith("KAFKA_REST_") and family.name == "confluent-local":
        return None
    if variable.startswith("KAFKA_"):
        return _key(variable)
    for prefix, key in _PREFIXES[family.name].items():
        if variable.startswith(prefix):
            return key + variable_names.confluent(variable[len(prefix) :])
    return None


def _knows_camel(family: Family, version: Value[str]) -> bool:
    """Return whether the template maps zookeeper.clientCnxnSocket, as 5.5 to 7.9 do."""
    if family.name == "cp-enterprise-kafka":
        return False
    low = versions.at_least(version, "2.5")
    high = versions.at_least(version, "4.0")
    return bool(low.or_else(True)) and not high.or_else(False)


def _key(variable: str) -> str:
    return variable_names.confluent(variable[len("KAFKA_") :])


def apply(draft: ImageConfiguration) -> None:
    """Simulate the image's `configure` on the draft configuration."""
    draft.map_environment()
    for variable, text in draft.family.defaults.items():
        if draft.first_set(variable) is None:
            draft.supply(_key(variable), text)
    derive_listeners(draft)
    confluent_security.read_files(draft, also_for_controllers=draft.family.name == "cp-server")
    # The `configure` of cp-server enables the balancer from Confluent Platform 6.0 (Kafka 2.6).
    if draft.family.name == "cp-server" and draft.at_least("2.6").or_else(True):
        draft.default("confluent.balancer.enable", "true")
    _validate(draft)
    identify(draft)
    jvm.read(draft, "KAFKA_JMX_PORT")


def derive_listeners(draft: ImageConfiguration) -> None:
    """Default `listeners` to the advertised listeners, bound to 0.0.0.0."""
    advertised = draft.first_set("KAFKA_ADVERTISED_LISTENERS")
    if draft.first_set("KAFKA_LISTENERS") is not None or "KAFKA_LISTENERS" in draft.family.defaults:
        return
    roles = draft.settings.get("process.roles", absent())
    if roles.is_unknown:
        draft.set_unknown("listeners", roles.reason, *roles.origins)
    elif advertised is not None and roles.or_else(None) != "controller":
        draft.settings["listeners"] = _everywhere(draft, advertised)


def _everywhere(draft: ImageConfiguration, advertised: Value[str]) -> Value[str]:
    if not advertised.is_known:
        return unknown(advertised.reason, *advertised.origins)
    reason = phrase("image.binds-all", image=draft.family.title)
    return draft.own(listen_everywhere(advertised.data), reason, *advertised.origins)


def identify(draft: ImageConfiguration) -> None:
    """Record the cluster ID with which the image formats a KRaft node's storage."""
    if "process.roles" not in draft.settings:
        return
    cluster_id = draft.first_set(draft.family.cluster_id)
    if cluster_id is not None:
        draft.metadata["cluster.id"] = cluster_id
    elif draft.family.default_cluster_id:
        text = draft.family.default_cluster_id
        reason = phrase("image.fixed-id", image=draft.family.title)
        draft.metadata["cluster.id"] = draft.own(text, reason)


def _validate(draft: ImageConfiguration) -> None:
    roles = literal(draft.settings.get("process.roles", absent()))
    advertised = draft.first_set("KAFKA_ADVERTISED_LISTENERS")
    if roles.is_known and roles.data == "controller":
        # Before Confluent Platform 7.4, `configure` requires the variable on every node.
        if advertised is not None and draft.at_least("3.4").or_else(True):
            draft.refuse("controller-advertises", "KAFKA_ADVERTISED_LISTENERS", advertised)
    elif advertised is None and not roles.is_unknown and not _needs_no_variables(draft.family):
        draft.fail_missing_variable("KAFKA_ADVERTISED_LISTENERS")
    if not roles.is_unknown and not _needs_no_variables(draft.family):
        _validate_mode(draft, roles)
    for variable in _REMOVED:
        value = draft.first_set(variable)
        if value is not None:
            draft.refuse("variable-forbidden", variable, value)
    confluent_security.require_sasl_options(draft)


def _needs_no_variables(family: Family) -> bool:
    return "KAFKA_PROCESS_ROLES" in family.defaults


def _validate_mode(draft: ImageConfiguration, roles: Value[str]) -> None:
    """Record the missing variable that `configure` requires for KRaft or ZooKeeper mode.

    Up to Confluent Platform 7.3, it requires KAFKA_ZOOKEEPER_CONNECT even if roles are set. It
    supports KRaft from 7.4 (Kafka 3.4), and nothing else from 8.0 (Kafka 4.0).
    """
    kraft = bool(roles.or_else(None))
    knows_kraft = draft.at_least("3.4").or_else(True)
    if kraft and knows_kraft:
        if draft.first_set("CLUSTER_ID") is None:
            draft.fail_missing_variable("CLUSTER_ID", roles)
    elif draft.at_least("4.0").or_else(False):
        draft.fail_missing_variable(
            "KAFKA_PROCESS_ROLES", draft.first_set("KAFKA_ZOOKEEPER_CONNECT")
        )
    elif draft.first_set("KAFKA_ZOOKEEPER_CONNECT") is None:
        draft.fail_missing_variable("KAFKA_ZOOKEEPER_CONNECT", roles)
