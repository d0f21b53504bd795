"""Whether listeners authenticate their clients.

Kafka: ChannelBuilders.create, DefaultKafkaPrincipalBuilder (without credentials: ANONYMOUS).
"""

from __future__ import annotations

from kafkalint.core.values import Value, all_of, known, negate
from kafkalint.model import Cluster, Listener, Node
from kafkalint.model.facts import fact
from kafkalint.model.facts.encryption import client_auth, uses_sasl
from kafkalint.model.facts.listeners.resolution import listeners
from kafkalint.model.facts.settings.resolution import effective, is_set

_KEY = "ssl.client.auth"


@fact
def requires_authentication(listener: Listener) -> Value[bool]:
    """Return whether clients must authenticate, with SASL or with a certificate."""
    sasl = uses_sasl(listener)
    return sasl if sasl.need() else client_auth(listener).map(lambda text: text == "required")


@fact
def ignores_client_auth(node: Node) -> Value[bool]:
    """Return whether ssl.client.auth is set but ignored, as all TLS listeners use SASL_SSL."""
    value, protocols = effective(node, _KEY), [listener.protocol for listener in listeners(node)]
    is_on = is_set(node, _KEY) and str(value.get()).lower() in ("required", "requested")
    if not is_on or any(protocol.or_else("") == "SSL" for protocol in protocols):
        return known(False, node.anchor)
    sasl = [listener for listener in listeners(node) if listener.protocol.need() == "SASL_SSL"]
    reading = [listener for listener in sasl if f"{listener.prefix}{_KEY}" in node.settings]
    return known(bool(sasl) and not reading, *value.origins)


@fact
def accepts_anonymous_clients(node: Node) -> Value[bool]:
    """Return whether any listener accepts clients without credentials, as User:ANONYMOUS."""
    return negate(all_of([requires_authentication(listener) for listener in listeners(node)]))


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
