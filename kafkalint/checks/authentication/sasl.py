"""Checks that the SASL mechanisms and JAAS configurations of a listener match.

Kafka: KafkaConfig.validateValues and JaasContext.loadServerContext.
"""

from __future__ import annotations

from collections.abc import Iterable

from kafkalint.checks import Problem, Problems, check
from kafkalint.checks.authentication.sasl_users import plain_users, scram_credentials
from kafkalint.core.values import Origin, Value, all_origins
from kafkalint.knowledge import jaas
from kafkalint.model import Listener, Node
from kafkalint.model.facts.authentication.sasl import (
    CONTROLLER_MECHANISM,
    INTER_BROKER_MECHANISM,
    KNOWN_MECHANISMS,
    jaas_file,
    login_modules,
    mechanisms,
)
from kafkalint.model.facts.nodes import runs
from kafkalint.model.facts.settings.resolution import effective
from kafkalint.syntax.placeholders import placeholder

_PASSWORDS = frozenset({"PlainLoginModule", "ScramLoginModule"})
_FAMILIES = ("SCRAM", "OAUTH", "SASL")


@check
def sasl_config(listener: Listener) -> Problems:
    """Yield the errors that prevent SASL authentication, except on managed platforms."""
    if listener.node.cluster.managed is not None:
        return
    enabled = mechanisms(listener)
    misspelt, invalid = list(_misspelt_mechanisms(listener)), list(_invalid_jaas(listener))
    yield from misspelt
    yield from invalid
    if misspelt:
        return
    disabled = [
        *_disabled_mechanism(listener, listener.is_inter_broker, INTER_BROKER_MECHANISM),
        *_disabled_mechanism(listener, listener.is_controller, CONTROLLER_MECHANISM),
    ]
    yield from disabled
    yield from scram_credentials(listener)
    if invalid:
        return
    yield from plain_users(listener)
    # Mechanisms that are about to be replaced need no JAAS configuration.
    is_replaced = any(isinstance(result, Problem) for result in disabled) and (
        enabled.is_default or _mechanisms_to_enable(listener) or _mechanism_of_password(listener)
    )
    if not runs(listener.node) and not is_replaced:
        yield from _missing_jaas(listener)


def _mismatch(
    code: str, origins: Iterable[Origin], listener: Listener, mechanism: object, item: str = ""
) -> Problem:
    """Return a problem with the settings that make the mechanisms match the JAAS configuration."""
    return Problem(
        code,
        origins,
        item,
        mechanism=mechanism,
        for_listener=_mechanisms_to_enable(listener),
        for_node=_mechanism_of_password(listener),
        for_brokers=_mechanism_between_brokers(listener),
    )


def _misspelt_mechanisms(listener: Listener) -> Problems:
    enabled = mechanisms(listener)
    for name in enabled.or_else(()):
        # Names unlike those of Kafka may belong to a plugin.
        if name not in KNOWN_MECHANISMS and (
            name.upper() in KNOWN_MECHANISMS or name.upper().startswith(_FAMILIES)
        ):
            yield _mismatch("mechanism-unknown", enabled.origins, listener, name, name)


def _disabled_mechanism(listener: Listener, is_used: Value[bool], key: str) -> Problems:
    used, enabled = effective(listener.node, key), mechanisms(listener)
    if not is_used.is_known:
        yield is_used
    elif is_used.data and (used.is_unknown or enabled.is_unknown):
        yield used if used.is_unknown else enabled
    elif is_used.data and not used.is_absent and used.data not in enabled.data:
        explicit = [value for value in (used, enabled) if not value.is_default]
        origins = all_origins(explicit or (used, enabled))
        yield _mismatch("mechanism-not-enabled", origins, listener, used, key)


def _invalid_jaas(listener: Listener) -> Problems:
    file = jaas_file(listener.node)
    entries = [
        (key, value.data, value)
        for key, value in listener.node.settings.items()
        if key.startswith(listener.prefix) and key.endswith("sasl.jaas.config") and value.is_known
    ]
    if file.is_known and (listener.protocol.or_else("") or "").startswith("SASL"):
        entries += [(name, body, file) for name, body in jaas.bodies(file.data)]
    for name, text, value in entries:
        if text.strip() and not placeholder(text) and not jaas.is_valid(text):
            yield Problem("jaas-invalid", value.origins, name)


def _missing_jaas(listener: Listener) -> Problems:
    enabled, file = mechanisms(listener), jaas_file(listener.node)
    if configured := _mechanisms_to_enable(listener):
        origins = all_origins([*_own_logins(listener).values(), enabled])
        yield _mismatch("jaas-mechanism-differs", origins, listener, configured)
        return
    for mechanism in enabled.need():
        modules = login_modules(listener, mechanism)
        if modules.is_absent and (sections := tuple(jaas.sections(file.or_else("") or ""))):
            yield Problem("jaas-section-missing", all_origins([file, enabled]), sections=sections)
        elif modules.is_absent:
            key = f"{listener.prefix}{mechanism.lower()}.sasl.jaas.config"
            yield Problem("jaas-missing", enabled.origins, mechanism, key=key, enabled=enabled)
        elif modules.is_unknown:
            yield modules
        elif (
            mechanism == "GSSAPI"
            and set() < {module.short for module in modules.data} <= _PASSWORDS
        ):
            settings = listener.node.settings.items()
            intended = [value for key, value in settings if key.startswith("sasl.enabled.")]
            origins = all_origins([*intended, enabled])
            yield _mismatch("jaas-mechanism-differs", origins, listener, modules.data[0].short)


def _mechanism_of_password(listener: Listener) -> str:
    """Return PLAIN if only GSSAPI is enabled but its JAAS entry is for PLAIN, else ""."""
    modules = () if _own_logins(listener) else login_modules(listener, "GSSAPI").or_else(None) or ()
    is_plain = {module.short for module in modules} == {"PlainLoginModule"}
    return "PLAIN" if is_plain and mechanisms(listener).or_else(()) == ("GSSAPI",) else ""


def _own_logins(listener: Listener) -> dict[str, Value[str]]:
    """Return the listener's `sasl.jaas.config` settings by mechanism."""
    keys = {
        name: f"{listener.prefix}{name.lower()}.sasl.jaas.config"
        for name in sorted(KNOWN_MECHANISMS)
    }
    settings = listener.node.settings
    return {name: settings[key] for name, key in keys.items() if key in settings}


def _may_have_file(node: Node, offered: Value[tuple[str, ...]]) -> bool:
    """Whether a JAAS file may hold the logins of the enabled mechanisms.

    Outside containers not all JVM options are visible, but a login in the settings is then
    the one that was meant; explicitly enabled Kerberos has its login in a file.
    """
    if node.container is not None or node.partial or not node.jaas.is_absent:
        return not jaas_file(node).is_absent
    is_named = any("login.config" in option.or_else("login.config") for option in node.jvm_options)
    return is_named or (not offered.is_default and "GSSAPI" in offered.data)


def _mechanisms_to_enable(listener: Listener) -> tuple[str, ...]:
    """Return the mechanisms with a JAAS configuration, if no enabled mechanism has one."""
    own, offered = _own_logins(listener), mechanisms(listener)
    is_idle = offered.is_known and own.keys().isdisjoint(offered.data)
    return tuple(own) if is_idle and not _may_have_file(listener.node, offered) else ()


def _mechanism_between_brokers(listener: Listener) -> str:
    """Return a replacement for an inter-broker mechanism that is not enabled, or ""."""
    used = effective(listener.node, INTER_BROKER_MECHANISM)
    enabled = _mechanisms_to_enable(listener) or mechanisms(listener).or_else(())
    if not listener.is_inter_broker.or_else(False) or not used.is_known or used.data in enabled:
        return ""
    return next((name for name in _own_logins(listener) if name in enabled), "")
