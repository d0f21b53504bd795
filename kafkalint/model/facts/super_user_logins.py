"""Listeners on which every client that can authenticate is a super user.

Kafka: PlainServerCallbackHandler (only the users of the JAAS entry exist), SslPrincipalMapper (a
subject that no rule matches is rejected), DefaultKafkaPrincipalBuilder.
"""

from kafkalint.core.values import Value, absent, known
from kafkalint.knowledge import principal_mapping
from kafkalint.model import Cluster, Listener
from kafkalint.model.facts import once
from kafkalint.model.facts.authentication import login_modules, mechanisms, plain_users
from kafkalint.model.facts.authorization import super_users
from kafkalint.model.facts.encryption import client_auth
from kafkalint.model.facts.listeners.container_ports import is_exempt_loopback
from kafkalint.model.facts.listeners.resolution import listeners
from kafkalint.model.facts.nodes import serving_brokers
from kafkalint.model.facts.settings import text_of

_BUILDER_KEY = "principal.builder.class"
_DEFAULT_BUILDER = ".DefaultKafkaPrincipalBuilder"


@once
def unrestricted_listeners(cluster: Cluster) -> list[Listener]:
    """Return the listeners for clients if all are known to admit only super users; else none."""
    result = []
    for broker in serving_brokers(cluster):
        users = super_users(broker).or_else(())
        for listener in listeners(broker):
            if listener.is_client.is_false or is_exempt_loopback(listener):
                continue
            names = client_names(listener).or_else(())
            if not names or any(f"User:{name}" not in users for name in names):
                return []
            result.append(listener)
    return result


def client_names(listener: Listener) -> Value[tuple[str, ...]]:
    """Return the names that its clients can have; absent unless the settings limit them."""
    builder = _setting(listener, _BUILDER_KEY)
    if not builder.is_absent and not builder.or_else("").strip().endswith(_DEFAULT_BUILDER):
        return absent()
    if mapping_rules(listener).is_known:
        return mapping_rules(listener).map(principal_mapping.fixed_names)
    if mechanisms(listener).or_else(()) != ("PLAIN",):
        return absent()
    if names := plain_users(listener):
        return known(tuple(sorted(names)), *login_modules(listener, "PLAIN").origins)
    return absent()


def mapping_rules(listener: Listener) -> Value[str]:
    """Return the mapping rules; absent unless certificates identify all its clients."""
    if listener.protocol.or_else("") != "SSL" or client_auth(listener).or_else("") != "required":
        return absent()
    return _setting(listener, principal_mapping.RULES_KEY)


def _setting(listener: Listener, key: str) -> Value[str]:
    has_own = listener.prefix + key in listener.node.settings
    return text_of(listener.node, listener.prefix + key if has_own else key)
