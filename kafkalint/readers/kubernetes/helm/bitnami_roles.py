"""bitnami/kafka from chart 24: controllers and brokers of their own, with a server.properties.

Source: templates/_helpers.tpl (kafka.listeners, kafka.commonConfig, kafka.kraftConfig) and the
configmap.yaml of each role.
"""

from __future__ import annotations

from collections.abc import Iterator

from kafkalint.core.values import Value, known, unknown
from kafkalint.model import Node
from kafkalint.readers.kubernetes.helm import role_pods
from kafkalint.readers.kubernetes.helm.chart_values import ChartValues
from kafkalint.readers.kubernetes.node_parts import ListenerSpec, by_name, supplied

_PURPOSES = {
    "client": "client",
    "interbroker": "inter-broker",
    "external": "external",
    "controller": "controller",
}
_SECRETS = {
    "sasl.client.passwords": "KAFKA_CLIENT_PASSWORDS",
    "sasl.interbroker.password": "KAFKA_INTER_BROKER_PASSWORD",
    "sasl.controller.password": "KAFKA_CONTROLLER_PASSWORD",
    "tls.keystorePassword": "KAFKA_TLS_KEYSTORE_PASSWORD",
    "tls.keyPassword": "KAFKA_TLS_PEM_KEY_PASSWORD",
}
_AS_SETTINGS = {
    "listeners.overrideListeners": "listeners",
    "listeners.securityProtocolMap": "listener.security.protocol.map",
}
"""Values that hold the text of a setting."""
_USERS = (
    "org.apache.kafka.common.security.{module} required "
    'username="{user}" password="${{password}}" user_{user}="${{password}}";'
)
"""The chart lists users in the configuration; their passwords are in a Secret."""
_LOGINS = {
    "inter-broker": ("interbroker.user", "inter_broker_user", "interBrokerMechanism"),
    "controller": ("controller.user", "controller_user", "controllerMechanism"),
}
"""The user of the nodes on such a listener: its value under `sasl`, the default, the mechanism."""
_OVERRIDES = ("extraConfig", "extraConfigYaml", "overrideConfiguration")
_WHY = "set by the chart"
_SUPPLIED = frozenset(
    {
        *("node.id", "broker.id", "listeners", "advertised.listeners", "log.dir", "log.dirs"),
        *("listener.security.protocol.map", "inter.broker.listener.name", "process.roles"),
        *("controller.listener.names", "controller.quorum.voters", "zookeeper.connect"),
        "controller.quorum.bootstrap.servers",
    }
)


def nodes(values: ChartValues) -> Iterator[Node]:
    """A node for the pods of each role that has any."""
    is_kraft = values.flag("kraft.enabled")
    if values.chart.ignores("kraft"):
        is_kraft = known(True, values.place)
    for role in ("controller", "broker"):
        replicas = values.number(f"{role}.replicaCount")
        if replicas.or_else(1) > 0 and not (role == "controller" and is_kraft.data is False):
            yield _node(values, role, is_kraft)


def _node(values: ChartValues, role: str, is_kraft: Value[bool]) -> Node:
    roles = supplied("broker", values.field("broker").place, _WHY)
    if role == "controller":
        alone = values.flag("controller.controllerOnly")
        roles = alone.map(lambda is_alone: "controller" if is_alone else "broker,controller")
    listeners = [each for each in _listeners(values, is_kraft) if _is_of(each.purpose, roles)]
    replaced, written, added = (
        values.properties(*_paths(values, role, *names))
        for names in (("config",), _OVERRIDES, ("secretConfig",))
    )
    # `config` holds the whole file in the place of the chart's own, to which a Secret is added
    own = {**(replaced or written), **added}
    settings = own if replaced else {**_settings(values, roles, is_kraft, listeners), **own}
    names_listeners = replaced or any(map(values.written, _AS_SETTINGS))
    fields = (values.field(path) for path in _OVERRIDES)
    return role_pods.node(
        values,
        f"{role}.",
        listeners,
        _SECRETS,
        names_listeners=bool(names_listeners or own.keys() & set(_AS_SETTINGS.values())),
        settings=settings,
        partial=values.elsewhere(
            *_paths(values, role, "existingConfigmap", "existingSecretConfig")
        ),
        supplied=_SUPPLIED - own.keys(),
        settings_anchor=next((each.place for each in fields if each.is_known), values.place),
    )


def _is_of(purpose: str, roles: Value[str]) -> bool:
    """Whether a process with these roles has a listener for `purpose`."""
    return ("controller" if purpose == "controller" else "broker") in roles.or_else("broker")


def _listeners(values: ChartValues, is_kraft: Value[bool]) -> Iterator[ListenerSpec]:
    shown = values.flag("externalAccess.enabled")
    for name, purpose in _PURPOSES.items():
        if name == "external" and not shown.or_else(False):
            continue
        if name == "controller" and is_kraft.data is False:
            continue
        path = f"listeners.{name}"
        yield ListenerSpec(
            values.text(f"{path}.name").or_else(name.upper()),
            purpose,
            values.text(f"{path}.protocol").map(str.upper),
            values.number(f"{path}.containerPort"),
            values.field(f"{path}.protocol").place,
        )
    for extra in values.field("listeners.extraListeners").items():
        yield ListenerSpec(
            extra.get("name").text().or_else("?"),
            "client",
            extra.get("protocol").text().map(str.upper),
            extra.get("containerPort").integer(),
            extra.place,
        )


def _settings(
    values: ChartValues, roles: Value[str], is_kraft: Value[bool], listeners: list[ListenerSpec]
) -> dict[str, Value[str]]:
    """The lines of server.properties that the chart writes."""
    settings = {
        "listeners": by_name("://:", ((each.name.upper(), each.port) for each in listeners)),
        "listener.security.protocol.map": by_name(
            ":", ((each.name.upper(), each.protocol) for each in listeners)
        ),
        "inter.broker.listener.name": values.text("listeners.interbroker.name"),
        "ssl.client.auth": values.text("tls.sslClientAuth"),
        "ssl.endpoint.identification.algorithm": values.text("tls.endpointIdentificationAlgorithm"),
    }
    mechanisms = {
        "sasl.enabled.mechanisms": "sasl.enabledMechanisms",
        "sasl.mechanism.inter.broker.protocol": "sasl.interBrokerMechanism",
    }
    if is_kraft.data is not False:
        settings["process.roles"] = roles
        settings["controller.listener.names"] = values.text("listeners.controller.name")
        mechanisms["sasl.mechanism.controller.protocol"] = "sasl.controllerMechanism"
    settings |= {key: values.text(path).map(str.upper) for key, path in mechanisms.items()}
    settings.update(_authentication(values, listeners))
    for path, key in _AS_SETTINGS.items():
        settings[key] = values.written(path) or settings[key]
    is_aware = values.flag("brokerRackAwareness.enabled").or_else(True)
    if is_aware or values.written("brokerRackAssignment"):
        reason = "each broker reads its zone from its machine"
        settings["broker.rack"] = unknown(reason, values.place)
    return settings


def _authentication(
    values: ChartValues, listeners: list[ListenerSpec]
) -> Iterator[tuple[str, Value[str]]]:
    """What the chart writes for single listeners: nothing where none of them uses SASL."""
    if not any("SASL" in each.protocol.or_else("SASL") for each in listeners):
        return
    has_plain = "PLAIN" in values.text("sasl.enabledMechanisms").or_else("").upper().split(",")
    paths = {purpose: path for path, purpose in _PURPOSES.items()}
    for each in listeners:
        prefix = f"listener.name.{each.name.lower()}."
        wanted = values.written(f"listeners.{paths[each.purpose]}.sslClientAuth")
        if wanted is not None:
            yield f"{prefix}ssl.client.auth", wanted
        if "SASL" not in each.protocol.or_else(""):
            continue
        path, user, mechanism = _LOGINS.get(each.purpose, ("client.users", "user", ""))
        if mechanism and (written := values.written(f"sasl.{path}")):
            user = written.or_else("${user}")
        used = (values.text(f"sasl.{mechanism}").or_else("") or "").lower() if mechanism else ""
        modules = {"plain": "plain.PlainLoginModule"} if has_plain else {}
        if used.startswith("scram"):
            modules[used] = "scram.ScramLoginModule"
        for name, module in modules.items():
            text = _USERS.format(module=module, user=user)
            place = values.field("sasl.client.users").place
            yield f"{prefix}{name}.sasl.jaas.config", supplied(text, place, _WHY)


def _paths(values: ChartValues, role: str, *names: str) -> list[str]:
    """Values for all roles and then those of one, which win."""
    read = [name for name in names if not values.chart.ignores(name)]
    return [*read, *(f"{role}.{name}" for name in read)]
