"""bitnami/kafka from chart 24: controllers and brokers of their own, with a server.properties.

Source: templates/_helpers.tpl (kafka.listeners, kafka.commonConfig, kafka.kraftConfig) and the
configmap.yaml of each role.
"""

from __future__ import annotations

from collections.abc import Iterator

from kafkalint.core.values import Value, known, unknown
from kafkalint.model import Node
from kafkalint.readers.kubernetes.helm import bitnami_pods
from kafkalint.readers.kubernetes.helm.chart_values import ChartValues
from kafkalint.readers.kubernetes.node_parts import ListenerSpec, join_pairs, supplied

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
_SASL_USERS = {
    "inter-broker": ("interbroker.user", "inter_broker_user", "interBrokerMechanism"),
    "controller": ("controller.user", "controller_user", "controllerMechanism"),
}
"""By listener purpose: the user's key under `sasl`, its default, and the mechanism's key."""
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
    """Yield one node for each role (controller, broker) that has replicas."""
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
    listeners = [
        listener
        for listener in _listeners(values, is_kraft)
        if _roles_have_listener(listener.purpose, roles)
    ]
    replaced, written, added = (
        values.properties(*_paths(values, role, *names))
        for names in (("config",), _OVERRIDES, ("secretConfig",))
    )
    # `config` replaces the generated file; `secretConfig` is appended in both cases.
    configured = {**(replaced or written), **added}
    settings = (
        configured if replaced else {**_settings(values, roles, is_kraft, listeners), **configured}
    )
    names_listeners = replaced or any(map(values.written, _AS_SETTINGS))
    fields = (values.field(path) for path in _OVERRIDES)
    return bitnami_pods.node(
        values,
        f"{role}.",
        listeners,
        _SECRETS,
        names_listeners=bool(names_listeners or configured.keys() & set(_AS_SETTINGS.values())),
        settings=settings,
        partial=values.unseen,
        unread=values.elsewhere(*_paths(values, role, "existingConfigmap", "existingSecretConfig")),
        supplied=_SUPPLIED - configured.keys(),
        settings_anchor=next((field.place for field in fields if field.is_known), values.place),
    )


def _roles_have_listener(purpose: str, roles: Value[str]) -> bool:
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
    """Return the server.properties settings that the chart generates."""
    settings = {
        "listeners": join_pairs(
            "://:", ((listener.name.upper(), listener.port) for listener in listeners)
        ),
        "listener.security.protocol.map": join_pairs(
            ":", ((listener.name.upper(), listener.protocol) for listener in listeners)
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
    """Yield the per-listener authentication settings if any listener uses SASL."""
    if not any("SASL" in listener.protocol.or_else("SASL") for listener in listeners):
        return
    has_plain = "PLAIN" in values.text("sasl.enabledMechanisms").or_else("").upper().split(",")
    paths = {purpose: path for path, purpose in _PURPOSES.items()}
    for spec in listeners:
        prefix = f"listener.name.{spec.name.lower()}."
        wanted = values.written(f"listeners.{paths[spec.purpose]}.sslClientAuth")
        if wanted is not None:
            yield f"{prefix}ssl.client.auth", wanted
        if "SASL" not in spec.protocol.or_else(""):
            continue
        path, user, mechanism = _SASL_USERS.get(spec.purpose, ("client.users", "user", ""))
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
    """Return the value paths for `names`: global ones first, then the role's overrides."""
    read = [name for name in names if not values.chart.ignores(name)]
    return [*read, *(f"{role}.{name}" for name in read)]
