"""Whether listeners authenticate their clients, with their SASL mechanisms and JAAS entries.

Kafka: ChannelBuilders.create, DefaultKafkaPrincipalBuilder (without credentials: ANONYMOUS).

Kafka: KafkaConfig.validateValues (inter-broker mechanism), JaasContext.loadServerContext (where
a server's JAAS configuration comes from), SaslChannelBuilder.createServerCallbackHandlers.
"""

from collections.abc import Iterable
from typing import Final, NamedTuple

from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Value, absent, all_of, known, negate, unknown
from kafkalint.knowledge import jaas
from kafkalint.knowledge.jaas import LoginModule
from kafkalint.knowledge.platforms import PlatformName
from kafkalint.model import Cluster, Listener, Node
from kafkalint.model.facts import fact
from kafkalint.model.facts.encryption import client_auth, uses_sasl
from kafkalint.model.facts.listeners.container_ports import is_exempt_loopback
from kafkalint.model.facts.listeners.resolution import listeners
from kafkalint.model.facts.nodes import brokers
from kafkalint.model.facts.settings import effective_for
from kafkalint.syntax.placeholders import placeholder

INTER_BROKER_MECHANISM: Final = "sasl.mechanism.inter.broker.protocol"
CONTROLLER_MECHANISM: Final = "sasl.mechanism.controller.protocol"
HANDLER: Final = "sasl.server.callback.handler.class"
_TLS_IS_SEPARATE: tuple[PlatformName, ...] = ("strimzi", "cfk")
"""Platforms whose listeners have one field for TLS and another for authentication."""
_OPTION_VALUE = regex(r"""=\s*("[^"]*"|'[^']*'|\$\{[^}]*\}|\{\{.*?\}\})""")


@fact
def must_authenticate(listener: Listener) -> Value[bool]:
    """Return whether the requirement `authentication` applies to the listener."""
    if listener.node not in brokers(listener.node.cluster) or is_exempt_loopback(listener):
        return known(False)
    return negate(listener.is_controller)


@fact
def requires_authentication(listener: Listener) -> Value[bool]:
    """Return whether clients must authenticate, with SASL or with a certificate."""
    if listener.is_unauthenticated.is_true:
        return listener.is_unauthenticated.with_data(False)
    sasl = uses_sasl(listener)
    if sasl.need():
        return sasl
    return client_auth(listener).map(lambda mode: mode == "required")


@fact
def can_authenticate(listener: Listener) -> Value[bool]:
    """Return whether its protocol is other than PLAINTEXT, which carries no credentials."""
    result = listener.protocol.map(lambda protocol: protocol != "PLAINTEXT")
    managed = listener.node.cluster.managed
    anonymous = managed.authentication.get("unauthenticated") if managed else None
    if result.is_false and anonymous is not None and anonymous.is_true and not anonymous.is_default:
        return result.at(anonymous.origins)  # MSK has a switch of its own for anonymous clients.
    if listener.node.cluster.platform not in _TLS_IS_SEPARATE:
        return result
    if listener.is_authentication_removed.is_true:
        return result.at(listener.is_authentication_removed.origins)
    # A chart value that switches TLS is not where authentication is added.
    written_in = listener.anchor.source.path
    uses = (origin.chain[-1] for origin in result.origins)
    origins = tuple(use for use in uses if use.path == written_in)
    return result.at(origins) if origins else result


@fact
def authenticates_clients(cluster: Cluster) -> Value[bool]:
    """Return whether every client listener requires authentication."""
    results = []
    for node in cluster.nodes:
        for listener in listeners(node):
            if not listener.is_client.is_false:
                results.append(requires_authentication(listener))
    if not results:
        return known(False, cluster.anchor)
    return all_of(results)


@fact
def mechanisms(listener: Listener) -> Value[tuple[str, ...]]:
    """Return the enabled SASL mechanisms, even if the listener does not use SASL."""
    enabled: Value[tuple[str, ...]] = effective_for(listener, "sasl.enabled.mechanisms")
    return enabled.map(lambda names: tuple(name for name in names if name))


def login_modules(listener: Listener, mechanism: str) -> Value[tuple[LoginModule, ...]]:
    """Return the login modules of one mechanism; absent if none are configured.

    They are in `sasl.jaas.config` or in the JAAS file, for the listener or for all (KafkaServer).

    Args:
        listener: The listener that accepts the connections.
        mechanism: The name of a SASL mechanism in any case, such as "SCRAM-SHA-512".
    """
    node = listener.node
    key = f"{listener.prefix}{mechanism.lower()}.sasl.jaas.config"
    inline = node.settings.get(key)
    if inline is not None:
        if _has_unresolved_structure(inline.or_else("")):
            return unknown(phrase("unknown.no-value", name=key), *inline.origins)
        return inline.map(jaas.modules)
    if node.incomplete_reason:
        return unknown(phrase("security.jaas-unknown", reason=node.incomplete_reason), node.anchor)

    file = jaas_file(node)
    if not file.is_known:
        return file.propagate()
    if _has_unresolved_structure(file.data):
        return unknown(phrase("unknown.no-value", name=phrase("part.of-jaas-file")), *file.origins)
    sections = jaas.sections(file.data)
    section = sections.get(f"{listener.name.lower()}.KafkaServer") or sections.get("KafkaServer")
    if section is None:
        return absent(*file.origins)
    return file.with_data(section)


def _has_unresolved_structure(jaas_text: str) -> bool:
    """Return whether the text has a placeholder outside the values of its options."""
    without_values = _OPTION_VALUE.sub("=x", jaas_text)
    return bool(placeholder(without_values))


def jaas_file(node: Node) -> Value[str]:
    """Return the text of the JAAS file that Java's options name; absent if they name none."""
    container = node.container
    if not node.jaas.is_absent or node.has_all_jvm_options:
        return node.jaas
    if container is None:
        return unknown(phrase("security.jaas-in-options"), node.anchor)
    if node.incomplete_reason:
        return unknown(
            phrase("security.jaas-file-unknown", reason=node.incomplete_reason), node.anchor
        )
    if container.image is None or not container.image.family or container.is_built:
        return unknown(phrase("security.jaas-in-image"), node.anchor)
    return absent(node.anchor)


@fact
def lists_users_in_jaas(listener: Listener) -> Value[bool]:
    """Return whether the listener's JAAS configuration lists the users and passwords of PLAIN."""
    modules = login_modules(listener, "PLAIN")
    custom_handler = effective_for(listener, HANDLER, "PLAIN").get()
    if custom_handler or modules.is_absent:
        return known(False, *modules.origins)
    return modules.map(_defines_plain_users)


def plain_users(listener: Listener) -> set[str]:
    """Return the users of PLAIN; none unless it is enabled and the JAAS entry lists them."""
    is_enabled = uses_sasl(listener).or_else(False) and "PLAIN" in mechanisms(listener).or_else(())
    if not is_enabled or not lists_users_in_jaas(listener).or_else(False):
        return set()
    options = (key for module in login_modules(listener, "PLAIN").data for key in module.options)
    return {key.removeprefix("user_") for key in options if key.startswith("user_")}


def _defines_plain_users(modules: Iterable[LoginModule]) -> bool:
    for module in modules:
        has_users = any(option.startswith("user_") for option in module.options)
        if module.short == "PlainLoginModule" and has_users:
            return True
    return False


class RejectedUser(NamedTuple):
    """A user that cannot authenticate. If the server lists it, its password is wrong."""

    name: str
    is_listed: bool


def rejected_user(
    client: Iterable[LoginModule], server: Iterable[LoginModule]
) -> RejectedUser | None:
    """Return the first PLAIN user that the server certainly rejects, or None.

    Args:
        client: The login modules with the options `username` and `password`.
        server: The login modules with an option `user_NAME` for each user's password.
    """
    server_options: dict[str, str] = {}
    for module in server:
        server_options.update(module.options)
    if any(map(placeholder, server_options.values())):
        return None

    for module in client:
        name = module.options.get("username", "")
        password = module.options.get("password", "")
        if not name or placeholder(name) or placeholder(password):
            continue
        expected = server_options.get(f"user_{name}")
        if password != expected:
            return RejectedUser(name, is_listed=bool(expected))
    return None
