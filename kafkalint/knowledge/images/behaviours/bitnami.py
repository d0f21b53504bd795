"""The image bitnami/kafka, now bitnamilegacy/kafka.

Source: bitnami/containers, bitnami/kafka/<version>: scripts/libkafka.sh (kafka_initialize,
kafka_create_alias_environment_variables, kafka_validate), kafka-env.sh, kafka/setup.sh.

Its scripts were rewritten in mid-2023 (README, "Notable Changes"). Later builds of 3.2 to 3.5 have
the new ones too, so the Kafka version alone does not always identify the scripts of a tag. A tag
such as 3.4 is assumed to have the scripts with which the container starts.

The legacy scripts (bitnami/kafka/2, 3.1, and 3.3 to 3.5 of early 2023: kafka-env.sh,
kafka/setup.sh, kafka_initialize) edit Kafka's sample file and keep the settings that no variable
overrides. They reject plaintext listeners unless ALLOW_PLAINTEXT_LISTENER allows them.
"""

from collections.abc import Callable

from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import (
    Origin,
    Provenance,
    Value,
    all_origins,
    any_of,
    collect,
    known,
    unknown,
)
from kafkalint.knowledge import versions
from kafkalint.knowledge.definitions import variable_names
from kafkalint.knowledge.images import distribution, jvm
from kafkalint.knowledge.images.configuration import ImageConfiguration
from kafkalint.knowledge.images.family import Family
from kafkalint.syntax.placeholders import literal, mentions
from kafkalint.syntax.properties import Property

_PREFIX = "KAFKA_CFG_"
_CONFIG = "/opt/bitnami/kafka/config"
_FILE = f"{_CONFIG}/server.properties"
_COMMANDS = {
    "BROKER_ID_COMMAND": "broker.id",
    "KAFKA_BROKER_ID_COMMAND": "broker.id",
    "KAFKA_NODE_ID_COMMAND": "node.id",
    "KAFKA_CONTROLLER_QUORUM_VOTERS_COMMAND": "controller.quorum.voters",
    "KAFKA_CONTROLLER_QUORUM_BOOTSTRAP_SERVERS_COMMAND": "controller.quorum.bootstrap.servers",
}
_COMMENTED_OUT = (  # by kafka_server_unify_conf: what depends on ZooKeeper or KRaft
    "zookeeper.",
    "group.initial",
    "broker.",
    "node.",
    "process.",
    "listeners",
    "listener.",
    "controller.",
    "inter.broker",
    "advertised.listeners",
    "log.dirs",
)
_PROTOCOL = "KAFKA_ZOOKEEPER_PROTOCOL"
_EARLY_2_5 = regex(r"2\.5\.0-debian-\d+-r(?:\d|[1-8]\d|9[0-3])\Z")
"""Builds before July 2020, which do not validate the connection to ZooKeeper."""
_BUILD = regex(r"(\d\.\d\.\d)-debian-11-r(\d{1,4})\Z")
_FIRST_WITH_NEW_SCRIPTS = {"3.2.3": 161, "3.3.2": 176, "3.4.1": 50, "3.5.1": 4}
"""The first revision with the rewritten scripts, by release: 4 stands for 3.5.1-debian-11-r4."""
_FIRST_BUILDS = regex(r"3\.(?:2\.[0-2]|3\.1|4\.0|5\.0)(?![.\d])")
"""Earlier patch releases of those versions, whose builds all have the legacy scripts."""

_YES = regex("(?i)(1|yes|true)$")
_BEFORE_KRAFT = regex(
    r"3\.(?:3\.[01]-debian-\d+-r\d+|(?:3\.2|4\.0)-debian-\d+-r(?:\d|1\d|2[01]))\Z"
)
"""Builds before the spring of 2023; chart 22 brought 3.4.0-debian-11-r22, the first other one."""

CERTIFICATES = "/opt/bitnami/kafka/config/certs/"
MECHANISMS = "PLAIN,SCRAM-SHA-256,SCRAM-SHA-512"
_PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required"
_SCRAM = "org.apache.kafka.common.security.scram.ScramLoginModule required"
_USERS = {  # the image's default user names and passwords
    "KAFKA_CLIENT_USERS": "user",
    "KAFKA_CLIENT_PASSWORDS": "bitnami",
    "KAFKA_INTER_BROKER_USER": "user",
    "KAFKA_INTER_BROKER_PASSWORD": "bitnami",
    "KAFKA_CONTROLLER_USER": "controller_user",
    "KAFKA_CONTROLLER_PASSWORD": "bitnami",
}
_OLDER_NAMES = {
    "KAFKA_CLIENT_USERS": "KAFKA_BROKER_USER",
    "KAFKA_CLIENT_PASSWORDS": "KAFKA_BROKER_PASSWORD",
}
_CLIENTS = ("KAFKA_CLIENT_USERS", "KAFKA_CLIENT_PASSWORDS")
_BROKERS = ("KAFKA_INTER_BROKER_USER", "KAFKA_INTER_BROKER_PASSWORD")
_CONTROLLERS = ("KAFKA_CONTROLLER_USER", "KAFKA_CONTROLLER_PASSWORD")
_STILL_DEFAULTED = ("KAFKA_INTER_BROKER_USER", "KAFKA_CONTROLLER_USER")
"""The credentials that still have a default in 4.3 and later."""


def property_of(family: Family, variable: str, version: Value[str]) -> str | None:
    """Return the key that a variable becomes; None for the image's own and for those it drops.

    KAFKA_CFG_* become keys; KAFKA_* only where an older name of the image was the same.
    """
    if not variable.isidentifier():
        return None  # The scripts can only read valid Bash variables.
    if variable.startswith(_PREFIX):
        return variable_names.bitnami(variable[len(_PREFIX) :])
    new = family.keys.get(variable)
    if new is None or _is_no_alias(variable, version):
        return None
    return variable_names.bitnami(new[len(_PREFIX) :])


def _is_no_alias(variable: str, version: Value[str]) -> bool:
    """Return whether a version lacks the alias; 4.1 replaced voters with bootstrap servers."""
    is_recent = versions.at_least(version, "4.1")
    if variable == "KAFKA_CONTROLLER_QUORUM_VOTERS":
        return is_recent.is_true
    if variable == "KAFKA_CONTROLLER_QUORUM_BOOTSTRAP_SERVERS":
        return is_recent.is_false
    return False


def apply(draft: ImageConfiguration) -> None:
    """Simulate the image's setup.sh on the draft configuration."""
    legacy = _has_legacy_scripts(draft)
    if draft.takes(_mounted(draft, legacy)):
        pass
    elif legacy:
        _configure_legacy(draft)
        _write_variables(draft)
    else:
        _configure(draft)
        _validate(draft)
    _set_cluster_id(draft)
    jvm.read(draft)


def _has_legacy_scripts(draft: ImageConfiguration) -> bool:
    """Return whether the image has the scripts from before mid-2023, which need no mode."""
    if draft.version.is_known and not draft.at_least("3.2").is_true:
        return True
    build = _BUILD.match(draft.tag)
    if _FIRST_BUILDS.match(draft.tag):
        return True
    if build is not None:
        return int(build[2]) < _FIRST_WITH_NEW_SCRIPTS.get(build[1], 0)
    if _FILE in draft.mounted:
        return False  # The file may set the mode.
    is_recent = draft.at_least("3.6").or_else(True) or draft.tag.startswith("3.5.")
    has_mode = setting(draft, "PROCESS_ROLES") or setting(draft, "ZOOKEEPER_CONNECT")
    return not is_recent and has_mode is None


def _mounted(draft: ImageConfiguration, legacy: bool) -> list[Property] | None:
    directory = draft.text("/bitnami/kafka/config", "KAFKA_MOUNTED_CONF_DIR").rstrip("/")
    copied = f"{directory}/server.properties"
    paths = (copied, "/opt/bitnami/kafka/conf/server.properties") if legacy else (_FILE, copied)
    for path in paths:
        if path in draft.mounted:
            return draft.mounted[path]
    return None


def _configure(draft: ImageConfiguration) -> None:
    """Apply the sample file, image defaults, security settings and variables, in that order."""
    distribution.load_sample(draft, "server.properties", *_COMMENTED_OUT)
    draft.supply("log.dirs", "/bitnami/kafka/data")
    if draft.at_least("4.1").or_else(False):
        draft.supply("controller.quorum.bootstrap.servers", "localhost:9093")
    _configure_security(draft)
    _write_variables(draft)


def _write_variables(draft: ImageConfiguration) -> None:
    """Apply KAFKA_CFG_* variables, then the legacy aliases that override them."""
    prefixed = {name for name in draft.environment if name.startswith(_PREFIX)}
    for names in (prefixed, draft.environment.keys() - prefixed):
        draft.map_environment(names)
    for name, key in _COMMANDS.items():
        command = draft.first_set(name)
        if command is not None:
            draft.set_unknown(key, phrase("image.computed", name=name), *command.origins)


def _set_cluster_id(draft: ImageConfiguration) -> None:
    if "process.roles" not in draft.settings:
        return
    cluster_id = draft.first_set("KAFKA_CLUSTER_ID", "KAFKA_KRAFT_CLUSTER_ID")
    if cluster_id is None and draft.ignores_environment:
        return
    draft.metadata["cluster.id"] = cluster_id or unknown(
        phrase("image.generated-id", image=draft.family.title),
        draft.anchor,
    )


def _validate(draft: ImageConfiguration) -> None:
    """Record the startup errors that kafka_validate would report."""
    roles = setting(draft, "PROCESS_ROLES")
    zookeeper = setting(draft, "ZOOKEEPER_CONNECT")
    only_kraft = draft.at_least("4.0").or_else(False)
    if roles is None and (only_kraft or zookeeper is None):
        draft.fail_missing_variable("KAFKA_CFG_PROCESS_ROLES", zookeeper)
    if roles is None:
        return
    migrating = draft.first_set("KAFKA_CFG_ZOOKEEPER_METADATA_MIGRATION_ENABLE")
    if zookeeper is not None and not only_kraft and migrating is None:
        draft.refuse("mode-conflict", "", roles, zookeeper)
    if setting(draft, "NODE_ID") is None and draft.first_set("KAFKA_NODE_ID_COMMAND") is None:
        draft.fail_missing_variable("KAFKA_CFG_NODE_ID", roles)
    if mentions(roles, "controller").is_true:
        _validate_controller(draft, roles)


def _validate_controller(draft: ImageConfiguration, roles: Value[str]) -> None:
    names = draft.first_literal("KAFKA_CFG_CONTROLLER_LISTENER_NAMES")
    listeners = setting(draft, "LISTENERS")
    if names is None:
        draft.fail_missing_variable("KAFKA_CFG_CONTROLLER_LISTENER_NAMES", roles)
    elif listeners is None:
        draft.fail_missing_variable("KAFKA_CFG_LISTENERS", roles)
    elif names.is_known and mentions(listeners, names.data).is_false:
        draft.refuse("controller-listener-missing", names.data, listeners, names)
    voters = setting(draft, "CONTROLLER_QUORUM_VOTERS") or draft.first_set(
        "KAFKA_CONTROLLER_QUORUM_VOTERS_COMMAND"
    )
    if voters is None and not draft.at_least("4.1").or_else(True):
        draft.fail_missing_variable("KAFKA_CFG_CONTROLLER_QUORUM_VOTERS", roles)


def _configure_legacy(draft: ImageConfiguration) -> None:
    """Write the defaults and record the startup errors of the scripts from before mid-2023."""
    is_kraft = _is_kraft(draft)
    _supply_legacy_defaults(draft, is_kraft)
    if is_kraft:
        _refuse_zookeeper(draft)

    _configure_tls(draft, _mentions_protocol(draft, "SSL"))
    # Before 2.5, kafka_validate looks for the stores only if a listener has SASL_SSL.
    if draft.at_least("2.5").is_false and not _mentions_protocol(draft, "SASL_SSL").is_true:
        draft.needed_files.clear()
    _write_logins(draft)
    if draft.at_least("2.5").is_false or _EARLY_2_5.search(draft.tag):
        _secure_brokers(draft)
    _validate_legacy_zookeeper_tls(draft)
    _refuse_plaintext(draft, is_kraft)


def _supply_legacy_defaults(draft: ImageConfiguration, is_kraft: bool) -> None:
    mounted = draft.mounted.get(_FILE)  # These scripts edit it in place of the sample.
    sample = "kraft/server.properties" if is_kraft else "server.properties"
    distribution.load_file_or_sample(draft, mounted, sample)
    draft.supply("log.dirs", "/bitnami/kafka/data")
    draft.supply("advertised.listeners", "PLAINTEXT://:9092")
    draft.supply("sasl.enabled.mechanisms", MECHANISMS)
    if is_kraft:
        draft.supply("listeners", "PLAINTEXT://:9092,CONTROLLER://:9093")
    else:
        draft.supply("listeners", "PLAINTEXT://:9092")
        draft.supply("broker.id", "-1")
        draft.supply("zookeeper.connect", "localhost:2181")


def _mentions_protocol(draft: ImageConfiguration, *protocols: str) -> Value[bool]:
    """Return whether the legacy scripts find a protocol, for which a listener's name suffices."""
    values = (setting(draft, "LISTENERS"), setting(draft, "LISTENER_SECURITY_PROTOCOL_MAP"))
    return any_of(mentions(value, *protocols) for value in values if value is not None)


def _validate_legacy_zookeeper_tls(draft: ImageConfiguration) -> None:
    protocol = draft.first_literal(_PROTOCOL)
    if protocol is None or "SSL" not in protocol.or_else(""):
        return
    _need_truststore_for_zookeeper(draft, protocol)
    # Without this variable, run.sh passes the whole directory as the truststore.
    variable = "KAFKA_ZOOKEEPER_TLS_TRUSTSTORE_FILE"
    if draft.at_least("3.2").is_true and draft.first_set(variable) is None:
        draft.fail_missing_variable(variable, protocol)


def _refuse_plaintext(draft: ImageConfiguration, is_kraft: bool) -> None:
    """Record an error for plaintext listeners or ZooKeeper connections, unless they are allowed."""
    allowed = draft.first_literal("ALLOW_PLAINTEXT_LISTENER")
    if allowed is not None and (allowed.is_unknown or _YES.match(allowed.data)):
        return

    # Before 2.2.1-debian-9-r17, the validation is in a program whose source is not published.
    needs_both = draft.at_least("2.3").is_true and draft.at_least("2.5").is_false
    secure_protocols = ("SASL_SSL",) if needs_both else ("SSL", "SASL")
    if _mentions_protocol(draft, *secure_protocols).is_false:
        cause = allowed or setting(draft, "LISTENERS")
        draft.refuse("plaintext-not-allowed", "KAFKA_CFG_LISTENERS", cause)
    elif not is_kraft and _rejects_zookeeper_protocol(draft):
        cause = draft.first_set(_PROTOCOL) or setting(draft, "ZOOKEEPER_CONNECT")
        draft.refuse("plaintext-not-allowed", _PROTOCOL, allowed, cause)


def _rejects_zookeeper_protocol(draft: ImageConfiguration) -> bool:
    """Return whether the connection to ZooKeeper is in plaintext, and the build validates it."""
    if not draft.at_least("2.5").is_true or _EARLY_2_5.search(draft.tag):
        return False
    protocol = draft.first_set(_PROTOCOL)
    if protocol is None:
        return True
    return mentions(protocol, "SSL", "SASL").is_false


def _refuse_zookeeper(draft: ImageConfiguration) -> None:
    """Record an error if KRaft is on by default but the listeners are meant for ZooKeeper."""
    listeners = setting(draft, "LISTENERS")
    connect = setting(draft, "ZOOKEEPER_CONNECT")
    if listeners is None or connect is None:
        return
    if mentions(listeners, "CONTROLLER").is_false and draft.first_set("KAFKA_ENABLE_KRAFT") is None:
        draft.refuse("kraft-by-default", "", connect, listeners)


def _is_kraft(draft: ImageConfiguration) -> bool:
    """Return whether KRaft is enabled, which is the default in later builds from 3.3 on."""
    enabled = draft.first_literal("KAFKA_ENABLE_KRAFT")
    if enabled is not None and enabled.is_known:
        return bool(_YES.match(enabled.data))
    if enabled is not None:  # The other variables show the mode in which the container starts.
        return bool(setting(draft, "PROCESS_ROLES")) or not setting(draft, "ZOOKEEPER_CONNECT")
    if _BEFORE_KRAFT.match(draft.tag):
        return False
    return bool(draft.at_least("3.3").or_else(True))


def _configure_security(draft: ImageConfiguration) -> None:
    """Write ssl.*, sasl.* and the JAAS lines, which variables may override later."""
    _configure_zookeeper(draft)
    draft.supply("sasl.enabled.mechanisms", MECHANISMS)
    _configure_tls(draft, _has_listener(draft, "SSL", "SASL_SSL"))
    for listener, protocol in _protocols(draft):
        if protocol in ("SSL", "SASL_SSL"):
            client_auth = draft.first_set(f"KAFKA_TLS_{listener.upper()}_CLIENT_AUTH")
            if client_auth is not None:
                draft.write(f"listener.name.{listener.lower()}.ssl.client.auth", client_auth)
        if protocol.startswith("SASL_"):
            _configure_sasl(draft, listener)


def _configure_zookeeper(draft: ImageConfiguration) -> None:
    """Enable TLS to ZooKeeper if KAFKA_ZOOKEEPER_PROTOCOL requests it."""
    protocol = draft.first_literal(_PROTOCOL)
    if protocol is None or setting(draft, "ZOOKEEPER_CONNECT") is None:
        return
    if protocol.is_unknown or "SSL" in protocol.data:
        enabled = protocol.map(lambda _: "true")
        draft.settings["zookeeper.ssl.client.enable"] = enabled
        _need_truststore_for_zookeeper(draft, protocol)
        draft.settings["zookeeper.clientCnxnSocket"] = protocol.map(
            lambda _: "org.apache.zookeeper.ClientCnxnSocketNetty"
        )


def _need_truststore_for_zookeeper(draft: ImageConfiguration, protocol: Value[str]) -> None:
    """Record the truststore file that TLS to ZooKeeper requires."""
    store_type = draft.first_literal("KAFKA_ZOOKEEPER_TLS_TYPE")
    if protocol.is_known and not (store_type and store_type.is_unknown):
        name = (store_type.data if store_type else "JKS").lower()
        draft.need_file(f"zookeeper.truststore.{name}", protocol)


def setting(draft: ImageConfiguration, name: str) -> Value[str] | None:
    """Return the value of KAFKA_<name>, or else of KAFKA_CFG_<name>."""
    return draft.first_set(f"KAFKA_{name}", f"KAFKA_CFG_{name}")


def _protocols(draft: ImageConfiguration) -> list[tuple[str, str]]:
    mapped = setting(draft, "LISTENER_SECURITY_PROTOCOL_MAP")
    if mapped is None or not mapped.is_known:
        return []
    pairs = [item.strip().split(":") for item in mapped.data.split(",")]
    return [(pair[0].strip(), pair[1].strip()) for pair in pairs if len(pair) == 2]


def _has_listener(draft: ImageConfiguration, *protocols: str) -> Value[bool]:
    """Return whether a listener has one of these protocols, as the script determines it."""
    listeners = setting(draft, "LISTENERS")
    if listeners is None:
        return known(False)
    mapped = setting(draft, "LISTENER_SECURITY_PROTOCOL_MAP")
    if mapped is None:
        return mentions(listeners, *(f"{name}:" for name in protocols))
    if mapped.is_unknown:
        return unknown(mapped.reason, *mapped.origins)
    names = [name for name, protocol in _protocols(draft) if protocol in protocols]
    return mentions(listeners, *names) if names else known(False)


def _configure_tls(draft: ImageConfiguration, has_tls: Value[bool]) -> None:
    """Write the image's keystore and truststore settings, and require client certificates."""
    if has_tls.is_false:  # If it is unknown, the settings hold for any listener that has TLS.
        return
    draft.write_or("required", "ssl.client.auth", "KAFKA_TLS_CLIENT_AUTH")
    draft.write_or("JKS", "ssl.keystore.type", "KAFKA_TLS_TYPE")
    draft.write_or("JKS", "ssl.truststore.type", "KAFKA_TLS_TYPE")
    store_type = literal(draft.settings["ssl.keystore.type"])
    password = draft.first_set("KAFKA_CERTIFICATE_PASSWORD")
    if password is not None:
        draft.write("ssl.key.password", password)
    if store_type.is_known and store_type.data == "PEM":
        for key in ("ssl.keystore.key", "ssl.keystore.certificate.chain"):
            draft.set_unknown(
                key, phrase("image.from-directory", path=CERTIFICATES), *store_type.origins
            )
        draft.set_unknown(
            "ssl.truststore.certificates", phrase("image.from-file"), *store_type.origins
        )
        return
    if store_type.is_known and has_tls.is_true:
        listeners = setting(draft, "LISTENERS") or setting(draft, "LISTENER_SECURITY_PROTOCOL_MAP")
        draft.need_file("kafka.keystore.jks", listeners)
    draft.supply("ssl.keystore.location", f"{CERTIFICATES}kafka.keystore.jks")
    store = draft.first_set("KAFKA_TLS_TRUSTSTORE_FILE")
    if store is None:
        draft.supply("ssl.truststore.location", f"{CERTIFICATES}kafka.truststore.jks")
    else:
        draft.settings["ssl.truststore.location"] = store.map(
            lambda path: CERTIFICATES + path.rsplit("/", 1)[-1]
        )
    if password is not None:
        draft.write("ssl.keystore.password", password)
        draft.write("ssl.truststore.password", password)


def _configure_sasl(draft: ImageConfiguration, listener: str) -> None:
    inter_broker = setting(draft, "INTER_BROKER_LISTENER_NAME")
    controllers = draft.first_literal("KAFKA_CFG_CONTROLLER_LISTENER_NAMES")
    prefix = f"listener.name.{listener.lower()}"
    if listener == (inter_broker.or_else(None) if inter_broker else "INTERNAL"):
        mechanism = draft.first_set("KAFKA_CFG_SASL_MECHANISM_INTER_BROKER_PROTOCOL")
        if mechanism is None:
            draft.fail_missing_variable("KAFKA_CFG_SASL_MECHANISM_INTER_BROKER_PROTOCOL")
        else:
            draft.write("sasl.mechanism.inter.broker.protocol", mechanism)
        _write_users(draft, prefix, _mechanisms(draft), _CLIENTS, _BROKERS)
    elif controllers is not None and controllers.is_unknown:
        for name in _mechanisms(draft):
            draft.settings[f"{prefix}.{name.lower()}.sasl.jaas.config"] = controllers
    elif listener in (controllers.data if controllers else "CONTROLLER"):
        _configure_controllers(draft, prefix)
    else:
        _write_users(draft, prefix, _mechanisms(draft), _CLIENTS)


def _mechanisms(draft: ImageConfiguration) -> list[str]:
    value = draft.first_set("KAFKA_CFG_SASL_ENABLED_MECHANISMS")
    text = MECHANISMS if value is None else value.or_else("")
    return [name.strip() for name in text.split(",") if name.strip()]


def _write_logins(draft: ImageConfiguration) -> None:
    """Mark the JAAS settings that legacy scripts generate for INTERNAL and CLIENT as unknown."""
    for listener, protocol in _protocols(draft):
        if listener in ("INTERNAL", "CLIENT") and protocol.startswith("SASL_"):
            for mechanism in _mechanisms(draft):
                key = f"listener.name.{listener.lower()}.{mechanism.lower()}.sasl.jaas.config"
                draft.set_unknown(key, phrase("image.writes-jaas", image=draft.family.title))


def _secure_brokers(draft: ImageConfiguration) -> None:
    """Enable inter-broker SASL if any listener uses SASL, as builds up to July 2020 do."""
    protocols = ("SASL_SSL", "SASL_PLAINTEXT")
    protocol = next((name for name in protocols if _mentions_protocol(draft, name).is_true), "")
    if not protocol:
        return
    draft.supply("sasl.mechanism.inter.broker.protocol", "PLAIN")
    if setting(draft, "INTER_BROKER_LISTENER_NAME") is None:
        draft.supply("security.inter.broker.protocol", protocol)
    names = [name for name, mapped in _protocols(draft) if mapped == protocol] or [protocol]
    for name in names:
        for mechanism in MECHANISMS.lower().split(","):
            key = f"listener.name.{name.lower()}.{mechanism}.sasl.jaas.config"
            draft.set_unknown(key, phrase("image.writes-jaas", image=draft.family.title))


def _configure_controllers(draft: ImageConfiguration, prefix: str) -> None:
    mechanism = draft.first_set("KAFKA_CFG_SASL_MECHANISM_CONTROLLER_PROTOCOL")
    if mechanism is None:
        missing = phrase("image.controller-mechanism-not-set")
        draft.fail_missing_variable("KAFKA_CFG_SASL_MECHANISM_CONTROLLER_PROTOCOL")
        for name in _mechanisms(draft):
            draft.set_unknown(f"{prefix}.{name.lower()}.sasl.jaas.config", missing, draft.anchor)
        return
    draft.write("sasl.mechanism.controller.protocol", mechanism)
    draft.write(f"{prefix}.sasl.enabled.mechanisms", mechanism)
    if mechanism.is_known:
        _write_users(draft, prefix, [mechanism.data], (), _CONTROLLERS)


def _write_users(
    draft: ImageConfiguration,
    prefix: str,
    mechanisms: list[str],
    users: tuple[str, ...],
    login: tuple[str, ...] = (),
) -> None:
    """Write a listener's JAAS settings.

    `users` (accepted clients) and `login` (the node itself) are pairs of variable names, for user
    names and passwords.
    """
    values = [_credential(draft, name) for name in (*users, *login)]
    for mechanism in mechanisms:
        is_plain = mechanism == "PLAIN"

        def line(*texts: str, is_plain: bool = is_plain) -> str:
            accounts: list[tuple[str, str]] = []
            if users:
                accounts += zip(_split(texts[0]), _split(texts[1]), strict=False)
            login_options = ""
            if login:
                name, password = texts[-2:]
                login_options = f' username="{name}" password="{password}"'
                accounts.append((name, password))
            if not is_plain:
                return f"{_SCRAM}{login_options};"
            user_options = "".join(f' user_{name}="{password}"' for name, password in accounts)
            return f"{_PLAIN}{login_options}{user_options};"

        if is_plain or "SCRAM" in mechanism:
            key = f"{prefix}.{mechanism.lower()}.sasl.jaas.config"
            draft.settings[key] = _jaas(draft, line, *values)


def _credential(draft: ImageConfiguration, name: str) -> Value[str]:
    file = draft.first_set(f"{name}_FILE")
    if file is not None:
        return unknown(
            phrase(
                "image.read-from-file",
                name=name,
                file=file.or_else("") or phrase("image.some-file"),
            ),
            *file.origins,
        )
    variables = (_OLDER_NAMES[name], name) if name in _OLDER_NAMES else (name,)
    explicit = draft.first_set(*variables)
    if explicit is not None:
        return explicit
    if name not in _STILL_DEFAULTED and draft.at_least("4.3").or_else(False):
        draft.fail_missing_variable(name)
        return unknown(phrase("unknown.variable-not-set", name=name), draft.anchor)
    return draft.own(_USERS[name], phrase("image.has-default", image=draft.family.title, name=name))


def _jaas(draft: ImageConfiguration, line: Callable[..., str], *values: Value[str]) -> Value[str]:
    login = collect(values).map(lambda texts: line(*texts))
    if not login.is_known:
        return login
    explicit = [value for value in values if not value.is_default]
    origins: tuple[Origin, ...] = all_origins(explicit) or (draft.anchor,)
    provenance = Provenance.EXPLICIT if explicit else Provenance.IMAGE
    return Value(login.data, origins, provenance, login.reason, sensitive=True)


def _split(text: str) -> list[str]:
    return text.replace(";", ",").replace(",", " ").split()
