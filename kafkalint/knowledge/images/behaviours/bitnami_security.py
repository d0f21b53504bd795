"""The TLS and SASL settings that the bitnami image derives from its variables."""

from __future__ import annotations

from kafkalint.core.values import Origin, Provenance, Value, all_origins, derive, known, unknown
from kafkalint.knowledge.images.configuration import ImageConfiguration

CERTIFICATES = "/opt/bitnami/kafka/config/certs/"
MECHANISMS = "PLAIN,SCRAM-SHA-256,SCRAM-SHA-512"
_PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required"
_SCRAM = "org.apache.kafka.common.security.scram.ScramLoginModule required"
_USERS = {  # the image's own names and passwords, which it uses where none are given
    "KAFKA_CLIENT_USERS": "user",
    "KAFKA_CLIENT_PASSWORDS": "bitnami",
    "KAFKA_INTER_BROKER_USER": "user",
    "KAFKA_INTER_BROKER_PASSWORD": "bitnami",
    "KAFKA_CONTROLLER_USER": "controller_user",
    "KAFKA_CONTROLLER_PASSWORD": "bitnami",
}
_CLIENTS = ("KAFKA_CLIENT_USERS", "KAFKA_CLIENT_PASSWORDS")
_BROKERS = ("KAFKA_INTER_BROKER_USER", "KAFKA_INTER_BROKER_PASSWORD")
_CONTROLLERS = ("KAFKA_CONTROLLER_USER", "KAFKA_CONTROLLER_PASSWORD")
_STILL_DEFAULTED = (
    "KAFKA_INTER_BROKER_USER",
    "KAFKA_CONTROLLER_USER",
)  # since 4.3: the names alone


def configure(draft: ImageConfiguration) -> None:
    """Write ssl.*, sasl.* and the JAAS lines, before the variables that may write over them."""
    _configure_zookeeper(draft)
    draft.supply("sasl.enabled.mechanisms", MECHANISMS)
    if _has_listener(draft, "SSL", "SASL_SSL").or_else(False):
        configure_tls(draft)
    for listener, protocol in _protocols(draft):
        if protocol in ("SSL", "SASL_SSL"):
            own = draft.first_set(f"KAFKA_TLS_{listener.upper()}_CLIENT_AUTH")
            if own is not None:
                draft.write(f"listener.name.{listener.lower()}.ssl.client.auth", own)
        if protocol.startswith("SASL_"):
            _configure_sasl(draft, listener)


def _configure_zookeeper(draft: ImageConfiguration) -> None:
    """Enable TLS to ZooKeeper if KAFKA_ZOOKEEPER_PROTOCOL requests it."""
    protocol = draft.first_set("KAFKA_ZOOKEEPER_PROTOCOL")
    if protocol is None or setting(draft, "ZOOKEEPER_CONNECT") is None:
        return
    if protocol.is_unknown or "SSL" in protocol.data:
        enabled = protocol.map(lambda _: "true")
        draft.settings["zookeeper.ssl.client.enable"] = enabled
        need_truststore_for_zookeeper(draft, protocol)
        draft.settings["zookeeper.clientCnxnSocket"] = protocol.map(
            lambda _: "org.apache.zookeeper.ClientCnxnSocketNetty"
        )


def need_truststore_for_zookeeper(draft: ImageConfiguration, protocol: Value[str]) -> None:
    """Record the truststore file that TLS to ZooKeeper requires."""
    kind = draft.first_set("KAFKA_ZOOKEEPER_TLS_TYPE")
    if protocol.is_known and not (kind and kind.is_unknown):
        name = (kind.data if kind else "JKS").lower()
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
    """Return whether a listener has one of these protocols, as far as the script looks."""
    listeners = setting(draft, "LISTENERS")
    if listeners is None:
        return known(False)
    mapped = setting(draft, "LISTENER_SECURITY_PROTOCOL_MAP")
    if mapped is None:
        return listeners.map(lambda text: any(f"{name}:" in text for name in protocols))
    if mapped.is_unknown:
        return unknown(mapped.reason, *mapped.origins)
    names = [name for name, protocol in _protocols(draft) if protocol in protocols]
    return listeners.map(lambda text: any(name in text for name in names))


def configure_tls(draft: ImageConfiguration) -> None:
    """Write the stores where the image expects them, and that clients must show a certificate."""
    draft.write_or("required", "ssl.client.auth", "KAFKA_TLS_CLIENT_AUTH")
    draft.write_or("JKS", "ssl.keystore.type", "KAFKA_TLS_TYPE")
    draft.write_or("JKS", "ssl.truststore.type", "KAFKA_TLS_TYPE")
    kind = draft.settings["ssl.keystore.type"]
    password = draft.first_set("KAFKA_CERTIFICATE_PASSWORD")
    if password is not None:
        draft.write("ssl.key.password", password)
    if kind.is_known and kind.data == "PEM":
        for key in ("ssl.keystore.key", "ssl.keystore.certificate.chain"):
            draft.set_unknown(key, f"it is read from a file in {CERTIFICATES}", *kind.origins)
        draft.set_unknown("ssl.truststore.certificates", "it is read from a file", *kind.origins)
        return
    if kind.is_known:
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
    between = setting(draft, "INTER_BROKER_LISTENER_NAME")
    controllers = draft.first_set("KAFKA_CFG_CONTROLLER_LISTENER_NAMES")
    prefix = f"listener.name.{listener.lower()}"
    if listener == (between.data if between else "INTERNAL"):
        mechanism = draft.first_set("KAFKA_CFG_SASL_MECHANISM_INTER_BROKER_PROTOCOL")
        if mechanism is None:
            draft.fail_missing_variable("KAFKA_CFG_SASL_MECHANISM_INTER_BROKER_PROTOCOL")
        else:
            draft.write("sasl.mechanism.inter.broker.protocol", mechanism)
        _write_users(draft, prefix, _mechanisms(draft), _CLIENTS, _BROKERS)
    elif listener in (controllers.data or "" if controllers else "CONTROLLER"):
        _configure_controllers(draft, prefix)
    else:
        _write_users(draft, prefix, _mechanisms(draft), _CLIENTS)


def _mechanisms(draft: ImageConfiguration) -> list[str]:
    value = draft.first_set("KAFKA_CFG_SASL_ENABLED_MECHANISMS")
    text = MECHANISMS if value is None else value.data if value.is_known else ""
    return [name.strip() for name in text.split(",") if name.strip()]


def write_logins(draft: ImageConfiguration) -> None:
    """Mark the JAAS settings that legacy scripts generate for INTERNAL and CLIENT as unknown."""
    for listener, protocol in _protocols(draft):
        if listener in ("INTERNAL", "CLIENT") and protocol.startswith("SASL_"):
            for mechanism in _mechanisms(draft):
                key = f"listener.name.{listener.lower()}.{mechanism.lower()}.sasl.jaas.config"
                draft.set_unknown(
                    key, f"{draft.family.title} writes a JAAS file from its variables"
                )


def secure_brokers(draft: ImageConfiguration, listeners: str) -> None:
    """Enable inter-broker SASL if any listener uses SASL, as builds up to July 2020 do."""
    protocol = next((name for name in ("SASL_SSL", "SASL_PLAINTEXT") if name in listeners), "")
    if not protocol:
        return
    draft.supply("sasl.mechanism.inter.broker.protocol", "PLAIN")
    if setting(draft, "INTER_BROKER_LISTENER_NAME") is None:
        draft.supply("security.inter.broker.protocol", protocol)
    names = [name for name, mapped in _protocols(draft) if mapped == protocol] or [protocol]
    for name in names:
        for mechanism in MECHANISMS.lower().split(","):
            key = f"listener.name.{name.lower()}.{mechanism}.sasl.jaas.config"
            draft.set_unknown(key, f"{draft.family.title} writes a JAAS file from its variables")


def _configure_controllers(draft: ImageConfiguration, prefix: str) -> None:
    mechanism = draft.first_set("KAFKA_CFG_SASL_MECHANISM_CONTROLLER_PROTOCOL")
    if mechanism is None:
        missing = "KAFKA_CFG_SASL_MECHANISM_CONTROLLER_PROTOCOL is not set"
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
            known = [*zip(*map(_split, texts[:2]), strict=False)] if users else []
            own = texts[-2:] if login else ()
            begin = ' username="{}" password="{}"'.format(*own) if own else ""
            known += [own] if own else []
            listed = "".join(f' user_{name}="{secret}"' for name, secret in known)
            return f"{_PLAIN}{begin}{listed};" if is_plain else f"{_SCRAM}{begin};"

        if is_plain or "SCRAM" in mechanism:
            key = f"{prefix}.{mechanism.lower()}.sasl.jaas.config"
            draft.settings[key] = _jaas(draft, line, *values)


def _credential(draft: ImageConfiguration, name: str) -> Value[str]:
    file = draft.first_set(f"{name}_FILE")
    if file is not None:
        return unknown(f"{name} is read from {file.data or 'a file'}", *file.origins)
    older = {
        "KAFKA_CLIENT_USERS": "KAFKA_BROKER_USER",
        "KAFKA_CLIENT_PASSWORDS": "KAFKA_BROKER_PASSWORD",
    }
    written = draft.first_set(*(older[name],) if name in older else (), name)
    if written is not None:
        return written
    if name not in _STILL_DEFAULTED and draft.at_least("4.3").or_else(False):
        draft.fail_missing_variable(name)
        return unknown(f"{name} is not set", draft.anchor)
    return draft.own(_USERS[name], f"{draft.family.title} has a default for {name}")


def _jaas(draft: ImageConfiguration, line: object, *values: Value[str]) -> Value[str]:
    login: Value[str] = derive(line, *values)  # type: ignore[arg-type]
    if not login.is_known:
        return login
    written = [value for value in values if not value.is_default]
    places: tuple[Origin, ...] = all_origins(written) or (draft.anchor,)
    how = Provenance.EXPLICIT if written else Provenance.IMAGE
    return Value(login.data, places, how, login.reason, sensitive=True)


def _split(text: str) -> list[str]:
    return text.replace(";", ",").replace(",", " ").split()
