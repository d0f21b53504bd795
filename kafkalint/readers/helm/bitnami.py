"""The pods of bitnami/kafka: by role from chart 24, and configured by variables before.

Source: templates/_helpers.tpl (kafka.listeners, kafka.commonConfig, kafka.kraftConfig) and the
configmap.yaml of each role; before chart 24, templates/statefulset.yaml and _helpers.tpl
(kafka.listenerType).
"""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Any, NamedTuple

from kafkalint.core.phrases import phrase
from kafkalint.core.values import Origin, Value, absent, all_origins, any_of, derive, known, unknown
from kafkalint.interpreters.containers.image_references import parse_image
from kafkalint.interpreters.key_tables import has_effect, key_table
from kafkalint.knowledge import images, versions
from kafkalint.knowledge.images.jvm import heap_conflicts
from kafkalint.model import Container, Image, Node, Pod, Port, Variable
from kafkalint.model.addresses import BOOTSTRAP_SERVERS_KEY
from kafkalint.model.container import PortProbe
from kafkalint.model.inputs import Caveat
from kafkalint.model.kubernetes.objects import Field
from kafkalint.model.kubernetes.resources import SHARED_CLIENT_AUTH, client_auth_fields
from kafkalint.model.nodes import SCALED_TO_ZERO
from kafkalint.readers.helm import bitnami_failures, bitnami_pods
from kafkalint.readers.helm.chart_values import ChartValues, role_definition
from kafkalint.readers.kubernetes import node_parts
from kafkalint.readers.kubernetes.node_parts import (
    ListenerPurpose,
    ListenerSpec,
    comma_separated,
    join_pairs,
    supplied,
)
from kafkalint.syntax.tree_node import Scalar, nested

_PURPOSES: dict[str, ListenerPurpose] = {
    "client": "client",
    "interbroker": "inter-broker",
    "external": "external",
    "controller": "controller",
}
_ROLE_SECRETS = {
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
_LOGIN = (
    "org.apache.kafka.common.security.{module} required "
    'username="{user}" password="${{password}}" {entries};'
)
_USER_ENTRY = 'user_{user}="${{password}}"'
"""The chart lists users in the configuration; their passwords are in a Secret."""
_DEFAULT_USER = "user1"
_UNKNOWN_USER = "${user}"
_SASL_USERS: dict[ListenerPurpose, tuple[str, str, str]] = {
    "inter-broker": ("interbroker.user", "inter_broker_user", "interBrokerMechanism"),
    "controller": ("controller.user", "controller_user", "controllerMechanism"),
}
"""By listener purpose: the user's key under `sasl`, its default, and the mechanism's key."""
_OVERRIDES = ("extraConfig", "extraConfigYaml", "overrideConfiguration")
_WHY = phrase("chart.sets")

_LEGACY_PROTOCOLS = {
    "plaintext": "PLAINTEXT",
    "tls": "SSL",
    "mtls": "SSL",
    "sasl": "SASL_PLAINTEXT",
}
_LEGACY_PORTS = {"CLIENT": 9092, "INTERNAL": 9094, "CONTROLLER": 9093, "EXTERNAL": 9095}
_LEGACY_SECRETS = {
    "auth.sasl.jaas.clientPasswords": "KAFKA_CLIENT_PASSWORDS",
    "auth.sasl.jaas.interBrokerPassword": "KAFKA_INTER_BROKER_PASSWORD",
    "auth.sasl.jaas.zookeeperPassword": "KAFKA_ZOOKEEPER_PASSWORD",
    "auth.tls.password": "KAFKA_CERTIFICATE_PASSWORD",
}
_VOTERS = "kraft.controllerQuorumVoters"
_LEGACY_SUPPLIED = frozenset(
    {
        *("node.id", "broker.id", "listeners", "advertised.listeners", "log.dirs"),
        *("listener.security.protocol.map", "inter.broker.listener.name", "process.roles"),
        *("controller.listener.names", "controller.quorum.voters", "zookeeper.connect"),
    }
)
_ROLE_SUPPLIED = _LEGACY_SUPPLIED | {"log.dir", BOOTSTRAP_SERVERS_KEY}
_DYNAMIC_QUORUM_SINCE = (32, 0, 0)
"""The first version that writes bootstrap servers instead of voters (bitnami/charts#34015)."""

_CONTROLLER_AUTH_NEEDS_SASL_SINCE = (32, 0, 0)
"""The first version without kafka.kraftConfig, which always wrote the controller's client auth."""

_MEBIBYTES = {
    **{"nano": 192, "micro": 384, "small": 768, "medium": 1536},
    **{"large": 3072, "xlarge": 6144, "2xlarge": 12288},
}
"""Memory limits of presets: common.resources.preset of Bitnami's common chart."""
_PROCESS_PROBE_SINCE = (28, 2, 6)
"""The first chart version whose liveness probe checks the process instead of the port."""
_CUSTOM_PROBE_WINS_SINCE = (19, 0, 0)
"""The first major version where a custom probe replaces an enabled one (bitnami/charts#12510)."""
_TOKEN_VALIDATOR = (
    "org.apache.kafka.common.security.oauthbearer.secured.OAuthBearerValidatorCallbackHandler"
)
_OAUTH_KEYS = {
    "sasl.oauthbearer.jwksEndpointUrl": "sasl.oauthbearer.jwks.endpoint.url",
    "sasl.oauthbearer.expectedAudience": "sasl.oauthbearer.expected.audience",
}
_LISTS = (
    "extraEnvVars",
    "broker.extraEnvVars",
    "controller.extraEnvVars",
    "listeners.extraListeners",
    "provisioning.topics",
)
"""The lists whose items are read. A template or a variable in their place hides the items."""


class _ClientKeys(NamedTuple):
    """The paths of the values with the credentials of clients, and the user without them."""

    users: str
    passwords: str
    secret: str
    default_user: str


_CLIENT_KEYS = _ClientKeys(
    "sasl.client.users", "sasl.client.passwords", "sasl.existingSecret", _DEFAULT_USER
)
_LEGACY_CLIENT_KEYS = _ClientKeys(
    users="auth.sasl.jaas.clientUsers",
    passwords="auth.sasl.jaas.clientPasswords",
    secret="auth.sasl.jaas.existingSecret",
    default_user="user",
)


# From chart 24: pods for each role, with a server.properties.


def nodes_by_role(values: ChartValues) -> Iterator[Node]:
    """Yield one node for each role (controller, broker) that has replicas.

    If no broker has any, the cluster is only stopped, and keeps the roles that it needs to start.
    """
    is_kraft = _is_kraft(values)
    roles = ("broker",) if is_kraft.is_false else ("controller", "broker")
    running = [role for role in roles if bitnami_pods.replicas(values, f"{role}.").or_else(1) > 0]
    is_combined = "controller" in roles and not values.flag("controller.controllerOnly").is_true
    main_role = "controller" if is_combined else "broker"
    is_stopped = "broker" not in running and main_role not in running
    for role in roles:
        if role in running:
            yield _role_node(values, role, is_kraft)
        elif is_stopped and role in ("controller", main_role):
            node = _role_node(values, role, is_kraft)
            yield replace(node, replicas=unknown(SCALED_TO_ZERO, *node.replicas.origins))


def _is_kraft(values: ChartValues) -> Value[bool]:
    if values.chart.ignores("kraft"):
        return known(True, values.place)
    return values.flag("kraft.enabled")


def _role_node(values: ChartValues, role: str, is_kraft: Value[bool]) -> Node:
    roles = supplied("broker", values.field("broker").place, _WHY)
    if role == "controller":
        alone = values.flag("controller.controllerOnly")
        roles = alone.map(lambda is_alone: "controller" if is_alone else "broker,controller")
    listeners = [
        listener
        for listener in _chart_listeners(values).values()
        if _roles_have_listener(listener.purpose, roles)
    ]
    # `config` replaces the generated file. Only `overrideConfiguration` applies on top of it.
    replaced = values.properties(f"{role}.config") or values.properties("config")
    overrides = ("overrideConfiguration",) if replaced else _OVERRIDES
    configured = {
        **replaced,
        **values.properties(*_paths(values, role, *overrides)),
        **values.properties(*_paths(values, role, "secretConfig")),
    }
    settings = (
        configured
        if replaced
        else {**_role_settings(values, roles, is_kraft, listeners), **configured}
    )
    names_listeners = replaced or any(map(values.written, _AS_SETTINGS))
    fields = (values.field(path) for path in _OVERRIDES)
    supplied_keys = _ROLE_SUPPLIED - configured.keys()
    if not replaced and _writes_static_voters(values):
        supplied_keys -= {BOOTSTRAP_SERVERS_KEY}
    return _pod_node(
        values,
        f"{role}.",
        listeners,
        _ROLE_SECRETS,
        names_listeners=bool(names_listeners or configured.keys() & set(_AS_SETTINGS.values())),
        settings=settings,
        incomplete_reason=values.unseen,
        unread=values.elsewhere(
            *_paths(values, role, "existingConfigmap", "existingSecretConfig"),
            *_computed_settings(values, role),
        ),
        supplied=supplied_keys,
        switched_off=values.removed_settings(*_paths(values, role, *overrides)),
        settings_anchor=next((field.place for field in fields if field.is_known), values.place),
    )


def _writes_static_voters(values: ChartValues) -> bool:
    """Return whether the chart is known to write controller.quorum.voters."""
    if values.chart.newest < _DYNAMIC_QUORUM_SINCE:
        return True
    is_supported = values.chart.has_in_newest("kraftVersion")
    return is_supported and values.number("kraftVersion").or_else(None) == 0


def _roles_have_listener(purpose: ListenerPurpose, roles: Value[str]) -> bool:
    return ("controller" if purpose == "controller" else "broker") in roles.or_else("broker")


def _chart_listeners(values: ChartValues) -> dict[str, ListenerSpec]:
    """Return the listeners of all roles, by the path of their values."""
    listeners = {}
    shown = values.flag("externalAccess.enabled")
    for name, purpose in _PURPOSES.items():
        if name == "external" and not shown.or_else(False):
            continue
        if name == "controller" and _is_kraft(values).is_false:
            continue
        path = f"listeners.{name}"
        listeners[path] = ListenerSpec(
            values.text(f"{path}.name").or_else(name.upper()),
            purpose,
            values.text(f"{path}.protocol").map(str.upper),
            values.number(f"{path}.containerPort"),
            values.field(f"{path}.protocol").place,
        )
    for index, extra in enumerate(values.field("listeners.extraListeners").items()):
        listeners[f"listeners.extraListeners[{index}]"] = ListenerSpec(
            extra.get("name").text().or_else("?"),
            "client",
            extra.get("protocol").text().map(str.upper),
            extra.get("containerPort").integer(),
            extra.place,
        )
    return listeners


class _ClientAuth(NamedTuple):
    """A listener's own sslClientAuth, and whether the chart writes it to server.properties."""

    path: str
    listener: ListenerSpec
    mode: Value[str]
    is_applied: Value[bool]


def _own_client_auth(values: ChartValues) -> Iterator[_ClientAuth]:
    """Yield the sslClientAuth values of TLS listeners. They need SASL on any listener."""
    listeners = _chart_listeners(values)
    protocols = [listener.protocol for listener in listeners.values()]
    uses_sasl = any_of(protocol.map(lambda name: "SASL" in name) for protocol in protocols)
    for path, field in client_auth_fields(values.root).items():
        listener = listeners.get(path.removesuffix(".sslClientAuth"))
        if listener is None or "SSL" not in listener.protocol.or_else("SSL"):
            continue
        mode = field.text()
        if not mode.is_unknown and not mode.or_else(""):
            continue
        is_applied = uses_sasl
        if listener.purpose == "controller":
            is_applied = any_of([uses_sasl, _always_writes_controller_auth(values)])
        yield _ClientAuth(path, listener, mode, is_applied)


def _always_writes_controller_auth(values: ChartValues) -> Value[bool]:
    chart = values.chart
    if chart.oldest < _CONTROLLER_AUTH_NEEDS_SASL_SINCE <= chart.newest:
        return unknown(phrase("chart.client-auth-by-version", source=chart.title), values.place)
    return known(chart.newest < _CONTROLLER_AUTH_NEEDS_SASL_SINCE, values.place)


def _client_auth_settings(
    values: ChartValues, listeners: Sequence[ListenerSpec]
) -> Iterator[tuple[str, Value[str]]]:
    """Yield ssl.client.auth for those of the listeners that do not use tls.sslClientAuth."""
    names = {listener.name for listener in listeners}
    for own in _own_client_auth(values):
        if own.listener.name not in names:
            continue
        key = f"listener.name.{own.listener.name.lower()}.ssl.client.auth"
        if own.is_applied.is_true:
            yield key, own.mode
        elif own.is_applied.is_unknown and not own.mode.equals(values.text(SHARED_CLIENT_AUTH)):
            yield key, unknown(own.is_applied.reason, *own.mode.origins)


def ignored_client_auth(values: ChartValues) -> dict[str, Origin]:
    """Return the listeners' sslClientAuth values that another tls.sslClientAuth replaces."""
    if values.properties("config", "controller.config", "broker.config"):
        return {}  # These replace the generated file, so tls.sslClientAuth has no effect either.
    shared = values.text(SHARED_CLIENT_AUTH)
    ignored = {}
    for own in _own_client_auth(values):
        differs = own.mode.is_known and shared.is_known and own.mode.data != shared.data
        if differs and own.is_applied.is_false:
            ignored[own.path] = own.mode.origins[0]
    return ignored


def _role_settings(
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
        "ssl.client.auth": values.text(SHARED_CLIENT_AUTH),
        "ssl.endpoint.identification.algorithm": values.text("tls.endpointIdentificationAlgorithm"),
    }
    mechanisms = {
        "sasl.enabled.mechanisms": "sasl.enabledMechanisms",
        "sasl.mechanism.inter.broker.protocol": "sasl.interBrokerMechanism",
    }
    if not is_kraft.is_false:
        settings["process.roles"] = roles
        settings["controller.listener.names"] = values.text("listeners.controller.name")
        mechanisms["sasl.mechanism.controller.protocol"] = "sasl.controllerMechanism"
    settings |= {key: values.text(path).map(str.upper) for key, path in mechanisms.items()}
    settings.update(_client_auth_settings(values, listeners))
    settings.update(_authentication(values, listeners))
    for path, key in _AS_SETTINGS.items():
        settings[key] = values.written(path) or settings[key]
    is_aware = values.flag("brokerRackAwareness.enabled").or_else(True)
    if is_aware or values.written("brokerRackAssignment"):
        reason = phrase("placement.zone-from-host")
        settings["broker.rack"] = unknown(reason, values.place)
    return settings


def _authentication(
    values: ChartValues, listeners: list[ListenerSpec]
) -> Iterator[tuple[str, Value[str]]]:
    """Yield the SASL settings of the listeners."""
    if not any("SASL" in listener.protocol.or_else("SASL") for listener in listeners):
        return
    enabled = values.text("sasl.enabledMechanisms").or_else("").upper().split(",")
    if "OAUTHBEARER" in enabled:
        for path, key in _OAUTH_KEYS.items():
            value = values.written(path)
            yield key, supplied("", values.place, _WHY) if value is None else value
    for spec in listeners:
        prefix = f"listener.name.{spec.name.lower()}."
        if "SASL" not in spec.protocol.or_else(""):
            continue
        if "OAUTHBEARER" in enabled:
            handler = supplied(_TOKEN_VALIDATOR, values.place, _WHY)
            yield f"{prefix}oauthbearer.sasl.server.callback.handler.class", handler
        for mechanism, jaas_config in _jaas_configs(values, spec.purpose, enabled):
            yield f"{prefix}{mechanism}.sasl.jaas.config", jaas_config


def _jaas_configs(
    values: ChartValues, purpose: ListenerPurpose, enabled_mechanisms: Sequence[str]
) -> Iterator[tuple[str, Value[str]]]:
    """Yield the JAAS configuration of a SASL listener for each mechanism, in lower case."""
    login_modules = {}
    if "PLAIN" in enabled_mechanisms:
        login_modules["plain"] = "plain.PlainLoginModule"
    user = _DEFAULT_USER
    users = _client_users(values)
    if purpose in _SASL_USERS:
        user_key, user, mechanism_key = _SASL_USERS[purpose]
        if configured_user := values.written(f"sasl.{user_key}"):
            user = configured_user.or_else(_UNKNOWN_USER)
        users = [user]
        mechanism = values.text(f"sasl.{mechanism_key}").or_else("").lower()
        if mechanism.startswith("scram"):
            login_modules[mechanism] = "scram.ScramLoginModule"

    origin = values.field("sasl.client.users").place
    entries = " ".join(_USER_ENTRY.format(user=user) for user in users)
    for mechanism, module in login_modules.items():
        text = _LOGIN.format(module=module, user=user, entries=entries)
        yield mechanism, supplied(text, origin, _WHY)


def _client_users(values: ChartValues) -> list[str]:
    """Return the names in sasl.client.users, with a placeholder for those that are unknown."""
    field = values.field("sasl.client.users")
    if field.is_absent:
        return [_DEFAULT_USER]
    if not field.is_known or isinstance(field.node, Scalar):
        return [_UNKNOWN_USER]
    return [item.word or _UNKNOWN_USER for item in field.items()]


def generated_users(values: ChartValues, *, has_roles: bool) -> Value[tuple[str, ...]]:
    """Return the clients whose passwords are neither in the values nor in an existing Secret.

    Source: templates/secrets.yaml, or jaas-secret.yaml before chart 24.
    """
    keys = _CLIENT_KEYS if has_roles else _LEGACY_CLIENT_KEYS
    users = values.field(keys.users)
    for field in map(values.field, (keys.passwords, keys.secret)):
        if field.is_filled or field.word or field.reason:
            return absent(field.place)
    if users.is_absent:
        return known((keys.default_user,), users.place)
    if users.is_open or not users.is_filled:
        return absent(users.place)
    return known(tuple(item.word or _UNKNOWN_USER for item in users.items()), users.place)


def _paths(values: ChartValues, role: str, *names: str) -> list[str]:
    """Return the value paths for `names`: global ones first, then the role's overrides."""
    read = [name for name in names if not values.chart.ignores(name)]
    return [*read, *(f"{role}.{name}" for name in read)]


_LEGACY_PROTOCOLS["sasl_tls"] = "SASL_SSL"


# Up to chart 23: one kind of pod, configured by variables of its image.


def legacy_nodes(values: ChartValues) -> Iterator[Node]:
    """Yield one node for all pods of the chart's StatefulSet."""
    is_kraft = values.flag("kraft.enabled")
    variables = _legacy_variables(values)
    config = values.properties("config")
    paths = {**values.chart.settings, _VOTERS: "controller.quorum.voters"}
    explicit_keys = {key for path, key in paths.items() if values.written(path)}
    names_listeners = (
        {"listeners", "listener.security.protocol.map"} & {*variables, *config}
        or values.field("listeners").items()
        or values.written("listenerSecurityProtocolMap")
    )
    yield _pod_node(
        values,
        "",
        list(_legacy_listeners(values, is_kraft)),
        _LEGACY_SECRETS,
        names_listeners=bool(names_listeners),
        settings=config
        or {**_legacy_settings(values, is_kraft), **variables},  # `config` replaces all others
        incomplete_reason=values.unseen,
        unread=values.elsewhere(
            "existingConfigmap",
            "extraEnvVarsCM",
            "extraEnvVarsSecret",
            *_computed_settings(values, ""),
        ),
        supplied=_LEGACY_SUPPLIED - explicit_keys - variables.keys() - config.keys(),
        settings_anchor=values.place,
    )


def _legacy_settings(values: ChartValues, is_kraft: Value[bool]) -> dict[str, Value[str]]:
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
        reason = phrase("placement.zone-from-host")
        settings["broker.rack"] = unknown(reason, values.field("brokerRackAssignment").place)
    return {key: value for key, value in settings.items() if not value.is_absent}


def _client_auth(values: ChartValues) -> Value[str]:
    """Return ssl.client.auth, which one mtls listener sets for all TLS listeners."""
    protocols = [values.text(f"auth.{name}Protocol") for name in ("client", "externalClient")]
    protocol = next((value for value in protocols if value.or_else("") == "mtls"), protocols[0])
    return protocol.map(lambda text: "required" if text == "mtls" else "none")


def _legacy_variables(values: ChartValues) -> dict[str, Value[str]]:
    """Return the settings from `extraEnvVars`, which override those of the chart."""
    settings = {}
    for item in values.field("extraEnvVars").items():
        name = item.get("name").word
        value = item.get("value").text()
        if not item.get("valueFrom").is_absent:
            value = unknown(phrase("unknown.no-value", name=name), item.place)
        key = _setting_key(name)
        if key and not value.is_absent:
            settings[key] = value
    return settings


def _legacy_listeners(values: ChartValues, is_kraft: Value[bool]) -> Iterator[ListenerSpec]:
    yield _legacy_listener(values, "CLIENT", "client", "auth.clientProtocol")
    yield _legacy_listener(values, "INTERNAL", "inter-broker", "auth.interBrokerProtocol")
    if is_kraft.or_else(False):
        yield _legacy_listener(values, "CONTROLLER", "controller", "auth.controllerProtocol")
    if values.flag("externalAccess.enabled").or_else(False):
        external = "auth.externalClientProtocol"  # defaults to auth.clientProtocol
        path = external if values.written(external) else "auth.clientProtocol"
        yield _legacy_listener(values, "EXTERNAL", "external", path)


def _legacy_listener(
    values: ChartValues, name: str, purpose: ListenerPurpose, path: str
) -> ListenerSpec:
    origin = values.field(path).place
    protocol = values.text(path).map(lambda text: _LEGACY_PROTOCOLS.get(text, text.upper()))
    if values.flag("auth.enabled").or_else(True):  # of charts before 11, with other values
        protocol = unknown(phrase("chart.old-authentication"), origin)
    return ListenerSpec(name, purpose, protocol, known(_LEGACY_PORTS[name], origin), origin)


# All chart versions.


def _pod_node(
    values: ChartValues,
    role: str,
    listeners: Sequence[ListenerSpec],
    secrets: dict[str, str],
    names_listeners: bool,
    **parts: Any,
) -> Node:
    """Build one node for all pods of a role, given as a prefix such as "broker." or "".

    `secrets` maps value paths to the environment variables that receive them.
    """
    run = _image(values)
    replicas = bitnami_pods.replicas(values, role)
    grace = values.field(f"{role}terminationGracePeriodSeconds").integer()
    heap = values.text(f"{role}heapOpts")
    probes = node_parts.probe_commands(_custom_probes(values, role))
    return node_parts.node(
        f"kafka-{role[:-1]}" if role else "kafka",
        values.anchor(f"{role}replicaCount"),
        None if names_listeners else listeners,
        list(bitnami_pods.directories(values, role, parts["settings"])),
        version=_version(values, run),
        container=Container(
            service="kafka",
            image=run,
            variables=tuple(_secrets(values, secrets)),
            ports=tuple(_ports(values, role, listeners)),
            memory_limit=_memory_limit(values, role),
            stop_grace=grace.map(float),
        ),
        replicas=replicas,
        separation=bitnami_pods.separation(values, role),
        zone_placement=bitnami_pods.zone_placement(values, role),
        pod_labels=bitnami_pods.pod_labels(values, role),
        pod=Pod(
            workload=known("StatefulSet", values.place),
            evictable=_evictable(values, f"{role}pdb", replicas),
            starts_one_by_one=known(False, values.place),
            startup_probe=_startup_probe(values, role, listeners),
            probes=probes,
            chart_variables=tuple(_probe_variables(values, role)) if probes else (),
        ),
        jvm_options=() if heap.is_absent else (heap,),
        refusals=(*heap_conflicts([heap]), *bitnami_failures.read_only_errors(values, "kafka")),
        definition=lambda: role_definition(values, role),
        files=values.files,
        **parts,
    )


def _custom_probes(values: ChartValues, role: str) -> Iterator[Field]:
    for name in node_parts.PROBES:
        is_enabled = values.field(f"{role}{name}.enabled").boolean().or_else(name != "startupProbe")
        if values.chart.newest >= _CUSTOM_PROBE_WINS_SINCE or not is_enabled:
            yield values.field(f"{role}custom{name[0].upper()}{name[1:]}")


def _probe_variables(values: ChartValues, role: str) -> Iterator[Variable]:
    """Yield the variables of the Kafka container that are not settings; later ones win."""
    yield Variable("KAFKA_HEAP_OPTS", values.text(f"{role}heapOpts"))
    if (jmx := values.flag("metrics.jmx.enabled")).or_else(False):
        port = values.written("metrics.jmx.kafkaJmxPort") or known("5555", *jmx.origins)
        yield Variable("JMX_PORT", port)
    for path in dict.fromkeys((f"{role}extraEnvVars", "extraEnvVars")):
        for item in values.field(path).items():
            if not (name := item.get("name").word).startswith("KAFKA_CFG_"):
                yield Variable(name, item.get("value").text())


def _startup_probe(
    values: ChartValues, role: str, listeners: Sequence[ListenerSpec]
) -> PortProbe | None:
    """Return the chart's probe, which dials the controller port of controller-eligible nodes."""
    purpose = "controller" if role == "controller." else "client"
    ports = [listener.port for listener in listeners if listener.purpose == purpose]
    timeout = _startup_timeout(values, role)
    if timeout.is_absent or not ports:
        return None
    return PortProbe(ports[0], timeout)


def _startup_timeout(values: ChartValues, role: str) -> Value[int]:
    """Return the seconds that the probes of older charts allow for opening the port."""
    probe = values.field(f"{role}livenessProbe")
    first = values.field(f"{role}startupProbe")
    is_off = probe.get("enabled").boolean().is_false
    if (
        is_off
        or values.chart.newest >= _PROCESS_PROBE_SINCE
        or values.written(f"{role}customLivenessProbe")
    ):
        return absent(probe.place)
    if first.get("enabled").boolean().or_else(False):
        return node_parts.probe_timeout(first, 30, threshold=15)
    return node_parts.probe_timeout(probe, 10)


def _image(values: ChartValues) -> Image:
    """Return the configured image, falling back to the chart's default."""
    repository = values.text("image.repository")
    tag = values.text("image.tag")
    chart = values.chart
    if tag.is_absent:
        reason = phrase("chart.default-tag", source=chart.title)
        tag = unknown(reason, *repository.origins)
        if chart.kafka:
            tag = supplied(chart.kafka, repository.origins[0], reason)
        image = replace(parse_image(repository), tag=tag)
    else:
        image = values.image("image.repository", "image.tag")
    return replace(image, reference=_with_registry(image.reference, values, "image"))


def _with_registry(reference: Value[str], values: ChartValues, path: str) -> Value[str]:
    registry = values.written("global.imageRegistry") or values.written(f"{path}.registry")
    if registry is None or registry.or_else(None) == "docker.io":
        return reference
    return derive(lambda name, host: f"{host}/{name}", reference, registry)


def other_images(values: ChartValues, nodes: Sequence[Node]) -> dict[str, Value[str]]:
    """Return the images of the enabled ZooKeeper, exporters and init containers, by their path."""
    components = ["zookeeper", "metrics.jmx", "metrics.kafka"]
    if any(_has_volume(node) for node in nodes if node.software == "kafka"):
        components += ["volumePermissions", "defaultInitContainers.volumePermissions"]
    if values.flag("externalAccess.enabled").is_true:
        components += ["externalAccess.autoDiscovery", "defaultInitContainers.autoDiscovery"]

    references = {}
    for component in components:
        path = f"{component}.image"
        is_in_every_version = all(values.chart.defaults(f"{path}.repository"))
        if not is_in_every_version or not values.flag(f"{component}.enabled").is_true:
            continue
        reference = values.text(f"{path}.repository")
        if values.written(f"{path}.tag") is not None:
            reference = values.image(f"{path}.repository", f"{path}.tag").reference
        references[path] = _with_registry(reference, values, path)
    return references


def _has_volume(node: Node) -> bool:
    directories = node.explicit_directories or ()
    return any(directory.kept_by.or_else(None) == "volume" for directory in directories)


def _version(values: ChartValues, run: Image) -> Value[str]:
    """Return the Kafka version from the image tag, assuming Bitnami's tag scheme."""
    chart = values.chart
    if chart.is_later_than_data and values.written("image.tag") is None:
        oldest = versions.minor(chart.last_known_kafka)
        return versions.of_later_release(chart.title, oldest, values.place)
    if run.tag.is_unknown:
        return run.tag
    if not run.tag.is_default:
        return node_parts.kafka_version(replace(run, repository="bitnami/kafka"))
    minor = versions.minor_of(run.tag)
    if not minor.is_known:
        return minor
    return supplied(
        minor.data,
        run.tag.origins[0],
        phrase("chart.installs", source=values.chart.title, version=minor.data),
    )


def _memory_limit(values: ChartValues, role: str) -> Value[int]:
    """Return the configured memory limit, or the preset's if no resources are set."""
    resources = values.field(f"{role}resources")
    memory_limit = resources.get("limits", "memory").quantity()
    preset = values.text(f"{role}resourcesPreset")
    if not memory_limit.is_absent or resources.is_open or resources.is_filled or preset.is_absent:
        return memory_limit
    if preset.is_known and preset.data == "none":
        return absent(*preset.origins)
    if preset.is_known and preset.data not in _MEBIBYTES:
        return unknown(phrase("chart.missing-preset", preset=preset.data), *preset.origins)
    return preset.map(lambda name: _MEBIBYTES[name] << 20)


def _secrets(values: ChartValues, variables: dict[str, str]) -> Iterator[Variable]:
    for path, name in variables.items():
        field = values.field(path)
        raw_values = [item.text() for item in field.items() or [field]]
        if all(text.is_known and text.data for text in raw_values):
            text = ",".join(part.data for part in raw_values)
            yield Variable(name, Value(text, all_origins(raw_values), sensitive=True))


def _ports(values: ChartValues, role: str, listeners: Sequence[ListenerSpec]) -> Iterator[Port]:
    """Yield the external ports that the chart's Services publish for a role."""
    services = {"client": "service", "external": f"externalAccess.{role}service"}
    for listener in listeners:
        service = values.field(services.get(listener.purpose, "?"))
        kind = service.get("type")
        numbers = service.get("nodePorts")
        if kind.word == "NodePort":
            number = next(iter(numbers.items()), numbers.get("client")).integer()
            picked = (
                number
                if number.or_else(0)
                else unknown(phrase("port.chosen-node-port"), kind.place)
            )
            yield Port(listener.port, picked, known("", kind.place), kind.place)
        elif kind.word == "LoadBalancer" and listener.purpose == "client":
            reach = unknown(phrase("port.load-balancer"), kind.place)
            yield Port(listener.port, listener.port, reach, kind.place)


def _evictable(values: ChartValues, path: str, replicas: Value[int]) -> Value[int]:
    """Return how many pods the chart's PodDisruptionBudget allows to be evicted."""
    most, least = (values.text(f"{path}.{key}") for key in ("maxUnavailable", "minAvailable"))
    create = values.flag(f"{path}.create")
    if create.is_unknown:
        return unknown(create.reason, *create.origins)
    if not create.is_true:
        return absent(values.field(path).place)
    most = most if most.or_else("") else known("1", *most.origins)
    return node_parts.evictable(most, least if least.or_else("") else absent(), replicas)


def caveats(values: ChartValues, nodes: Sequence[Node]) -> Iterator[Caveat]:
    """Yield the values whose content is hidden, and the variables that may change a setting."""
    for path in _LISTS:
        field = values.field(path)
        if isinstance(field.node, Scalar) and has_effect(field.node):
            yield Caveat(path, field.place)
    for node in nodes:
        if node.software != "kafka":
            continue
        role = node.name.removeprefix("kafka-")
        for path in _computed_settings(values, role):
            yield Caveat(path, values.field(path).place)
        for path in ("extraEnvVars", f"{role}.extraEnvVars"):
            for variable in values.field(path).items():
                yield from _variable_caveats(variable, node)


def _computed_settings(values: ChartValues, role: str) -> list[str]:
    """Return the paths of the texts in which a template or a variable can add any setting."""
    paths = _paths(values, role, "config", "secretConfig", *_OVERRIDES)
    return [path for path in paths if node_parts.has_computed_settings(values.field(path))]


def _variable_caveats(variable: Field, node: Node) -> Sequence[Caveat]:
    name = variable.get("name").word
    setting = node.settings.get(_setting_key(name), absent())
    is_reflected = setting.is_known and setting.data == variable.get("value").word
    if is_reflected or variable.node is None:
        return ()
    return key_table("bitnami-kafka-variables").caveats(nested([name], variable.node))


def _setting_key(variable: str) -> str:
    """Return the setting that the image derives from a variable, or ""."""
    family = images.recognise("bitnami/kafka")
    assert family is not None
    return images.property_of(family, variable) or ""
