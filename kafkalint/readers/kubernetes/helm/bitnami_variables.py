"""bitnami/kafka up to chart 23: one kind of pod, configured by variables of its image.

Source: templates/statefulset.yaml and _helpers.tpl (kafka.listenerType).
"""

from __future__ import annotations

from collections.abc import Iterator

from kafkalint.core.values import Value, absent, known, unknown
from kafkalint.knowledge import images
from kafkalint.model import Node
from kafkalint.readers.kubernetes.helm import bitnami_pods
from kafkalint.readers.kubernetes.helm.chart_values import ChartValues
from kafkalint.readers.kubernetes.node_parts import ListenerSpec, comma_separated

_PROTOCOLS = {"plaintext": "PLAINTEXT", "tls": "SSL", "mtls": "SSL", "sasl": "SASL_PLAINTEXT"}
_PROTOCOLS["sasl_tls"] = "SASL_SSL"
_PORTS = {"CLIENT": 9092, "INTERNAL": 9094, "CONTROLLER": 9093, "EXTERNAL": 9095}
_SECRETS = {
    "auth.sasl.jaas.clientPasswords": "KAFKA_CLIENT_PASSWORDS",
    "auth.sasl.jaas.interBrokerPassword": "KAFKA_INTER_BROKER_PASSWORD",
    "auth.sasl.jaas.zookeeperPassword": "KAFKA_ZOOKEEPER_PASSWORD",
    "auth.tls.password": "KAFKA_CERTIFICATE_PASSWORD",
}
_VOTERS = "kraft.controllerQuorumVoters"
_SUPPLIED = frozenset(
    {
        *("node.id", "broker.id", "listeners", "advertised.listeners", "log.dirs"),
        *("listener.security.protocol.map", "inter.broker.listener.name", "process.roles"),
        *("controller.listener.names", "controller.quorum.voters", "zookeeper.connect"),
    }
)


def nodes(values: ChartValues) -> Iterator[Node]:
    """Yield one node for all pods of the chart's StatefulSet."""
    is_kraft = values.flag("kraft.enabled")
    variables, config = _variables(values), values.properties("config")
    paths = {**values.chart.settings, _VOTERS: "controller.quorum.voters"}
    written = {key for path, key in paths.items() if values.written(path)}
    names_listeners = (
        {"listeners", "listener.security.protocol.map"} & {*variables, *config}
        or values.field("listeners").items()
        or values.written("listenerSecurityProtocolMap")
    )
    yield bitnami_pods.node(
        values,
        "",
        list(_listeners(values, is_kraft)),
        _SECRETS,
        names_listeners=bool(names_listeners),
        settings=config
        or {**_settings(values, is_kraft), **variables},  # `config` replaces all others
        partial=values.unseen,
        unread=values.elsewhere("existingConfigmap", "extraEnvVarsCM", "extraEnvVarsSecret"),
        supplied=_SUPPLIED - written - variables.keys() - config.keys(),
        settings_anchor=values.place,
    )


def _settings(values: ChartValues, is_kraft: Value[bool]) -> dict[str, Value[str]]:
    settings = {
        key: value
        for path, key in values.chart.settings.items()
        if not (value := values.text(path)).is_absent
    }
    listeners = values.field("listeners").items()
    if listeners:
        settings["listeners"] = comma_separated(item.text() for item in listeners)
    protocols = values.written("listenerSecurityProtocolMap")
    if protocols:
        settings["listener.security.protocol.map"] = protocols
    settings["inter.broker.listener.name"] = values.text("interBrokerListenerName")
    for path, key in (
        ("auth.sasl.mechanisms", "sasl.enabled.mechanisms"),
        ("auth.sasl.interBrokerMechanism", "sasl.mechanism.inter.broker.protocol"),
    ):
        settings[key] = values.text(path).map(str.upper)
    settings["ssl.client.auth"] = _client_auth(values)
    if is_kraft.is_known and is_kraft.data:
        settings["process.roles"] = values.text("kraft.processRoles")
        settings["controller.listener.names"] = values.text("kraft.controllerListenerNames")
        settings["controller.quorum.voters"] = values.written(_VOTERS) or absent()
    elif is_kraft.is_known:
        settings["zookeeper.connect"] = known("kafka-zookeeper", values.field("zookeeper").place)
    if values.written("brokerRackAssignment"):
        reason = "each broker reads its zone from its machine"
        settings["broker.rack"] = unknown(reason, values.field("brokerRackAssignment").place)
    return {key: value for key, value in settings.items() if not value.is_absent}


def _client_auth(values: ChartValues) -> Value[str]:
    """Return ssl.client.auth, which one mtls listener sets for all TLS listeners."""
    protocols = [values.text(f"auth.{name}Protocol") for name in ("client", "externalClient")]
    protocol = next((value for value in protocols if value.or_else("") == "mtls"), protocols[0])
    return protocol.map(lambda text: "required" if text == "mtls" else "none")


def _variables(values: ChartValues) -> dict[str, Value[str]]:
    """Return the settings from `extraEnvVars`, which override those of the chart."""
    family = images.recognise("bitnami/kafka")
    assert family is not None
    items = values.field("extraEnvVars").items()
    written = {
        images.property_of(family, item.get("name").word): item.get("value") for item in items
    }
    return {key: field.text() for key, field in written.items() if key and not field.is_absent}


def _listeners(values: ChartValues, is_kraft: Value[bool]) -> Iterator[ListenerSpec]:
    yield _listener(values, "CLIENT", "client", "auth.clientProtocol")
    yield _listener(values, "INTERNAL", "inter-broker", "auth.interBrokerProtocol")
    if is_kraft.or_else(False):
        yield _listener(values, "CONTROLLER", "controller", "auth.controllerProtocol")
    if values.flag("externalAccess.enabled").or_else(False):
        external = "auth.externalClientProtocol"  # defaults to auth.clientProtocol
        path = external if values.written(external) else "auth.clientProtocol"
        yield _listener(values, "EXTERNAL", "external", path)


def _listener(values: ChartValues, name: str, purpose: str, path: str) -> ListenerSpec:
    place = values.field(path).place
    protocol = values.text(path).map(lambda text: _PROTOCOLS.get(text, text.upper()))
    if values.flag("auth.enabled").or_else(True):  # of charts before 11, with other values
        protocol = unknown("auth.enabled of an old chart decides", place)
    return ListenerSpec(name, purpose, protocol, known(_PORTS[name], place), place)
