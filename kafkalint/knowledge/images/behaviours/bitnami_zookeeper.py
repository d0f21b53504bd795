"""The image bitnami/zookeeper, now bitnamilegacy/zookeeper.

Source: bitnami/containers, bitnami/zookeeper/3.5 to 3.9: scripts/libzookeeper.sh
(zookeeper_generate_conf), zookeeper-env.sh.
"""

from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Value
from kafkalint.knowledge.images.configuration import ImageConfiguration, split_entries
from kafkalint.knowledge.images.family import Family

_PREFIX = "ZOO_CFG_"
_SWITCHES = ("ZOO_RECONFIG_ENABLED", "ZOO_LISTEN_ALLIPS_ENABLED", "ZOO_ENABLE_ADMIN_SERVER")
_YES = regex("(?i)(1|yes|true)$")
_STORES = {
    "KEYSTORE_FILE": "keyStore.location",
    "KEYSTORE_PASSWORD": "keyStore.password",
    "TRUSTSTORE_FILE": "trustStore.location",
    "TRUSTSTORE_PASSWORD": "trustStore.password",
}


def property_of(family: Family, variable: str, version: Value[str]) -> str | None:
    """Return the zoo.cfg key that a variable becomes; ZOO_CFG_ keeps the case of what follows."""
    if variable.startswith(_PREFIX):
        return variable[len(_PREFIX) :].replace("_", ".")
    return family.keys.get(variable)


def apply(draft: ImageConfiguration) -> None:
    """Simulate zookeeper_generate_conf on the draft configuration."""
    if not draft.takes(draft.mounted_file):
        _generate(draft)
    draft.metadata["myid"] = draft.first_set("ZOO_SERVER_ID") or draft.own(
        "1", phrase("image.default-server-id", image=draft.family.title)
    )
    draft.check_myid_location("/bitnami/zookeeper/data", "ZOO_SERVER_ID")
    flags = draft.first_set("JVMFLAGS")
    if flags is not None:
        draft.jvm_options.append(flags)
    if (
        draft.first_set("ALLOW_ANONYMOUS_LOGIN") is None
        and draft.switch("ZOO_ENABLE_AUTH").is_false
    ):
        draft.refuse("anonymous-not-allowed", "")


def _generate(draft: ImageConfiguration) -> None:
    draft.supply("dataDir", "/bitnami/zookeeper/data")
    for variable, text in draft.family.defaults.items():
        switched = _switched(text) if variable in _SWITCHES else text
        draft.supply(draft.family.keys[variable], switched)
    draft.map_environment()
    for variable in _SWITCHES:
        value = draft.first_literal(variable)
        if value is not None:
            draft.settings[draft.family.keys[variable]] = value.map(_switched)
    _list_servers(draft)
    _configure_tls(draft)
    if not draft.switch("ZOO_ENABLE_AUTH").is_false:
        provider = "org.apache.zookeeper.server.auth.SASLAuthenticationProvider"
        _switch(draft, "ZOO_ENABLE_AUTH", "authProvider.1", provider)
        _switch(draft, "ZOO_ENABLE_AUTH", "sessionRequireClientSASLAuth", "true")
    if not draft.switch("ZOO_ENABLE_QUORUM_AUTH").is_false:
        for key in ("enableSasl", "learnerRequireSasl", "serverRequireSasl"):
            _switch(draft, "ZOO_ENABLE_QUORUM_AUTH", f"quorum.auth.{key}", "true")


def _list_servers(draft: ImageConfiguration) -> None:
    """Write `server.N` for each host:port:port[::id] in ZOO_SERVERS, if there are several."""
    servers = draft.first_set("ZOO_SERVERS")
    if servers is None:
        return
    entries = split_entries(servers, ";, ")
    if not entries.is_known:
        draft.settings["server.1"] = entries.propagate()
        return
    port = draft.settings["clientPort"].or_else("${ZOO_PORT_NUMBER}")
    for index, entry in enumerate(entries.data, start=1):
        address, _, server_id = entry.partition("::")
        if len(entries.data) > 1:
            draft.settings[f"server.{server_id or index}"] = Value(
                f"{address};{port}", servers.origins
            )


def _configure_tls(draft: ImageConfiguration) -> None:
    for side, prefix in (("CLIENT", "ssl"), ("QUORUM", "ssl.quorum")):
        enable = f"ZOO_TLS_{side}_ENABLE"
        if draft.switch(enable).is_false:
            continue
        for name, key in _STORES.items():
            value = draft.first_set(f"ZOO_TLS_{side}_{name}")
            if value is not None:
                draft.write(f"{prefix}.{key}", value)
        wanted = "ZOO_TLS_CLIENT_AUTH" if side == "CLIENT" else "ZOO_TLS_QUORUM_CLIENT_AUTH"
        draft.write_or("need", f"{prefix}.clientAuth", wanted)
        if side == "QUORUM":
            _switch(draft, enable, "sslQuorum", "true")
        elif draft.switch(enable).is_unknown:
            draft.settings["secureClientPort"] = draft.switch(enable).propagate()
        else:
            draft.settings.pop("clientPort", None)
            draft.write_or("3181", "secureClientPort", "ZOO_TLS_PORT_NUMBER")


def _switch(draft: ImageConfiguration, name: str, key: str, text: str) -> None:
    draft.settings[key] = draft.switch(name).map(lambda _: text)


def _switched(text: str) -> str:
    return "true" if _YES.match(text) else "false"
