"""Whether listeners authenticate their clients, with their SASL mechanisms and JAAS entries.

Kafka: ChannelBuilders.create, DefaultKafkaPrincipalBuilder (without credentials: ANONYMOUS).

Kafka: KafkaConfig.validateValues (inter-broker mechanism), JaasContext.loadServerContext (where
a server's JAAS configuration comes from), SaslChannelBuilder.createServerCallbackHandlers.
"""

from __future__ import annotations

from collections.abc import Iterable

from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Value, absent, all_of, known, negate, unknown
from kafkalint.knowledge import jaas
from kafkalint.knowledge.jaas import LoginModule
from kafkalint.model import Cluster, Listener, Node
from kafkalint.model.facts import fact
from kafkalint.model.facts.encryption import client_auth, uses_sasl
from kafkalint.model.facts.listeners.container_ports import is_exempt_loopback
from kafkalint.model.facts.listeners.resolution import listeners
from kafkalint.model.facts.nodes import brokers
from kafkalint.model.facts.settings import effective_for
from kafkalint.syntax.placeholders import placeholder

INTER_BROKER_MECHANISM = "sasl.mechanism.inter.broker.protocol"
CONTROLLER_MECHANISM = "sasl.mechanism.controller.protocol"
HANDLER = "sasl.server.callback.handler.class"
_OPTION = regex(r"""=\s*("[^"]*"|'[^']*'|\$\{[^}]*\}|\{\{.*?\}\})""")


@fact
def must_authenticate(listener: Listener) -> Value[bool]:
    """Return whether the requirement `authentication` applies to the listener."""
    if listener.node not in brokers(listener.node.cluster) or is_exempt_loopback(listener):
        return known(False)
    return negate(listener.is_controller)


@fact
def requires_authentication(listener: Listener) -> Value[bool]:
    """Return whether clients must authenticate, with SASL or with a certificate."""
    sasl = uses_sasl(listener)
    return sasl if sasl.need() else client_auth(listener).map(lambda text: text == "required")


@fact
def authenticates_clients(cluster: Cluster) -> Value[bool]:
    """Return whether every client listener requires authentication."""
    required = [
        requires_authentication(listener)
        for node in cluster.nodes
        for listener in listeners(node)
        if listener.is_client.or_else(True)
    ]
    return all_of(required) if required else known(False, cluster.anchor)


@fact
def mechanisms(listener: Listener) -> Value[tuple[str, ...]]:
    """Return the enabled SASL mechanisms, even if the listener does not use SASL."""
    return effective_for(listener, "sasl.enabled.mechanisms").map(
        lambda names: tuple(str(name) for name in names if name)
    )


def login_modules(listener: Listener, mechanism: str) -> Value[tuple[LoginModule, ...]]:
    """Return the login modules of one mechanism; absent if none are configured.

    They are in `sasl.jaas.config` or in the JAAS file, for the listener or for all (KafkaServer).
    """
    node, key = listener.node, f"{listener.prefix}{mechanism.lower()}.sasl.jaas.config"
    own = node.settings.get(key)
    if own is not None:
        if placeholder(_OPTION.sub("=x", own.or_else(""))):
            return unknown(phrase("unknown.no-value", name=key), *own.origins)
        return own.map(jaas.modules)
    if node.partial:
        return unknown(f"the JAAS configuration is not known: {node.partial}", node.anchor)
    file = jaas_file(node)
    if placeholder(_OPTION.sub("=x", file.or_else(""))):
        return unknown(phrase("unknown.no-value", name="a part of the JAAS file"), *file.origins)
    sections = jaas.sections(file.or_else(""))
    section = sections.get(f"{listener.name.lower()}.KafkaServer") or sections.get("KafkaServer")
    if not file.is_known:
        return file.propagate()
    if section is None:
        return absent(*file.origins)
    return file.with_data(section)


def jaas_file(node: Node) -> Value[str]:
    """Return the text of the JAAS file that Java's options name; absent if they name none."""
    container = node.container
    if not node.jaas.is_absent or node.has_all_jvm_options:
        return node.jaas
    if container is None:
        return unknown("Java's options are not known and may name a JAAS file", node.anchor)
    if node.partial:
        return unknown(f"the JAAS file is not known: {node.partial}", node.anchor)
    if container.image is None or not container.image.family or container.is_built:
        return unknown("the image may contain a JAAS file", node.anchor)
    return absent(node.anchor)


@fact
def lists_users_in_jaas(listener: Listener) -> Value[bool]:
    """Return whether the listener's JAAS configuration lists the users and passwords of PLAIN."""
    modules = login_modules(listener, "PLAIN")
    if effective_for(listener, HANDLER, "PLAIN").get() or modules.is_absent:
        return known(False, *modules.origins)
    return modules.map(
        lambda some: any(
            option.startswith("user_")
            for module in some
            if module.short == "PlainLoginModule"
            for option in module.options
        )
    )


def rejected_user(
    client: Iterable[LoginModule], server: Iterable[LoginModule]
) -> tuple[str, bool] | None:
    """Return a PLAIN user that the server rejects, and whether the server lists that user."""
    users = {key: text for module in server for key, text in module.options.items()}
    for module in client:
        name, password = (module.options.get(key, "") for key in ("username", "password"))
        expected = users.get(f"user_{name}")
        is_literal = not any(map(placeholder, (name, password, *users.values())))
        if name and expected != password and is_literal:
            return name, bool(expected)
    return None
