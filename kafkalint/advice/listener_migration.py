"""Secure successors for listeners that lack TLS or authentication.

Nodes cannot connect to each other while a listener's protocol differs between them. So each such
listener gets a successor on its own port, and is removed when nothing uses it any more. In a
cluster that does not run yet, the successor takes over the port at once.
"""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import count
from typing import NamedTuple

from kafkalint.knowledge import versions
from kafkalint.model import Cluster, Listener, platform_of
from kafkalint.model.facts import fact, once
from kafkalint.model.facts.authentication import requires_authentication
from kafkalint.model.facts.encryption import uses_tls
from kafkalint.model.facts.listeners.container_ports import taken_ports
from kafkalint.model.facts.listeners.resolution import listeners, voter_ports
from kafkalint.model.facts.nodes import is_kraft
from kafkalint.model.facts.settings import text_of
from kafkalint.syntax.scalar import whole_number

MECHANISM = "SCRAM-SHA-512"


@dataclass(frozen=True)
class ListenerMigration:
    """An insecure listener and its successor on the same node.

    Attributes:
        old_port: The port at which others reach the insecure listener, or 0 if it is unknown.
        existing: The successor, if the node has it already.
        keeps_sasl: Whether the successor only adds TLS to the listener's SASL settings.
    """

    old: Listener
    old_port: int
    name: str
    port: int
    existing: Listener | None
    keeps_sasl: bool = False

    @property
    def is_controller(self) -> bool:
        """Whether both are controller listeners."""
        return bool(self.old.is_controller.or_else(False))

    @property
    def protocol(self) -> str:
        """The successor's protocol. Controllers cannot rely on SCRAM (KAFKA-15513)."""
        if self.existing is not None:
            return self.existing.protocol.data
        has_scram = not self.is_controller and can_use_scram(self.old.node.cluster)
        return "SASL_SSL" if has_scram or self.keeps_sasl else "SSL"

    @property
    def adds_scram(self) -> bool:
        """Whether the successor is a new listener with SCRAM."""
        return self.existing is None and self.protocol == "SASL_SSL" and not self.keeps_sasl

    @property
    def prefix(self) -> str:
        """The prefix of the successor's own settings."""
        return f"listener.name.{self.name.lower()}."


@fact
def can_use_scram(cluster: Cluster) -> bool:
    """Return whether the first SCRAM users can be created (KIP-554, KIP-900).

    Images format their storage themselves, without users. Mutual TLS needs none.
    """
    for node in (node for node in cluster.nodes if node.software == "kafka"):
        oldest = "3.5" if is_kraft(node).or_else(False) else "2.7"
        if node.container or not versions.at_least(node.version, oldest).or_else(True):
            return False
    return True


def moves_in_place(cluster: Cluster) -> tuple[ListenerMigration, ...]:
    """Return successors with the same ports, and the same names unless these become misleading."""
    present = [listener for node in cluster.nodes for listener in listeners(node)]
    names = {listener.name: listener.name for listener in present}
    result = []
    for old in (listener for listener in present if not _is_secure(listener)):
        if names[old.name] == old.name and _needs_new_name(old):
            names[old.name] = next(name for name in _names(old) if name not in names.values())
        port = _port(old)
        has_sasl = old.protocol.or_else(None) == "SASL_PLAINTEXT"
        result.append(ListenerMigration(old, port, names[old.name], port, None, has_sasl))
    return tuple(result)


def _needs_new_name(listener: Listener) -> bool:
    """Return whether its name states the old protocol, and no setting, JAAS or script uses it."""
    node = listener.node
    if any("listener" in key for peer in node.cluster.nodes for key in peer.scripted_keys):
        return False
    is_protocol = "PLAINTEXT" in listener.name or (
        listener.name == "SSL" and can_use_scram(node.cluster)
    )
    is_used = any(key.startswith(listener.prefix) for key in node.settings)
    return is_protocol and not (is_used or f"{listener.name.lower()}." in node.jaas.or_else(""))


@once
def moves(cluster: Cluster) -> tuple[ListenerMigration, ...]:
    """Return the successor of every listener that lacks TLS or authentication."""
    present = [listener for node in cluster.nodes for listener in listeners(node)]
    insecure = [
        _Insecure(listener, _port(listener), _existing_successor(listener))
        for listener in present
        if not _is_secure(listener)
    ]
    ports = _successor_ports(insecure, taken_ports(cluster))
    names = _successor_names(insecure, {listener.name for listener in present})

    migrations = []
    for old, port, existing in insecure:
        if existing is None:
            migration = ListenerMigration(old, port, names[old.name], ports[old.name, port], None)
        else:
            migration = ListenerMigration(old, port, existing.name, _port(existing), existing)
        migrations.append(migration)
    return tuple(migrations)


class _Insecure(NamedTuple):
    """A listener to replace, with its successor if the node has one already."""

    listener: Listener
    port: int
    successor: Listener | None


def _successor_ports(insecure: Sequence[_Insecure], taken: set[int]) -> dict[tuple[str, int], int]:
    """Return the new port by old name and port. That of an existing successor is reused."""
    ports = {}
    for old, port, successor in insecure:
        if successor is not None:
            ports[old.name, port] = _port(successor)
    for old, port, _ in insecure:
        if (old.name, port) in ports:
            continue
        # An unknown port is usually 9092, or 9093 for a controller, so the search skips both.
        candidates = count(port + 1 if port else 9094)
        free_port = next(candidate for candidate in candidates if candidate not in taken)
        ports[old.name, port] = free_port
        taken = taken | {free_port}
    return ports


def _successor_names(insecure: Sequence[_Insecure], taken: set[str]) -> dict[str, str]:
    """Return the new name by old name. One from an earlier step of the migration is reused."""
    names = {}
    for old, _, successor in insecure:
        if successor is not None and _is_planned(old, successor):
            names[old.name] = successor.name
    for old, _, successor in insecure:
        if successor is None and old.name not in names:
            free_name = next(name for name in _names(old) if name not in taken)
            names[old.name] = free_name
            taken = taken | {free_name}
    return names


def _is_secure(listener: Listener) -> bool:
    return all(test(listener).or_else(False) for test in (uses_tls, requires_authentication))


def _port(listener: Listener) -> int:
    if listener.is_controller.or_else(False):
        names = text_of(listener.node, "controller.listener.names").or_else("")
        votes = voter_ports(listener.node).or_else(None)
        if votes and names.partition(",")[0].strip().upper() == listener.name:
            return whole_number(min(votes)) or 0
    return listener.advertised_port.or_else(0) or listener.port.or_else(0)


def _names(old: Listener) -> Iterator[str]:
    """Yield names for a successor, such as SECUREHOST for PLAINTEXT_HOST.

    Some images have no variables for names with "_", and some require more variables as soon as
    a name contains "SSL" or "SASL".
    """
    stem = re.sub(r"PLAINTEXT|SASL|SSL|[^A-Z0-9]", "", old.name)
    name = f"{stem}TLS" if old.is_controller.or_else(False) else f"SECURE{stem}"
    yield name
    yield from (f"{name}{number}" for number in count(2))


def _is_planned(old: Listener, new: Listener) -> bool:
    """Return whether an earlier step of this migration added `new` for `old`."""
    mechanisms = text_of(new.node, f"{new.prefix}sasl.enabled.mechanisms").or_else("")
    has_same_mechanism = mechanisms == MECHANISM and not old.is_controller.is_true
    fits = new.protocol.or_else("") == "SSL" or has_same_mechanism
    return fits and bool(re.fullmatch(rf"{next(_names(old))}\d*", new.name))


@fact
def secure_alternative(listener: Listener) -> Listener | None:
    """Return a listener of its node with TLS and authentication that its clients can reach too.

    A managed service has none, because its listeners are not in the user's files.
    """
    if listener.node.cluster.managed is not None:
        return None
    for other in listeners(listener.node):
        is_candidate = other is not listener and _admits_clients(other) and _is_secure(other)
        if is_candidate and _is_on_same_network(listener, other):
            return other
    return None


@fact
def client_port(listener: Listener) -> str:
    """Return the port to which clients connect, or "<port>" if it is unknown."""
    return str(_port(listener) or "<port>")


def _admits_clients(listener: Listener) -> bool:
    """Return whether it is for clients. A name such as SSL does not reserve it for the brokers."""
    is_general = listener.name == listener.protocol.or_else(None)
    return listener.is_client.is_true or (listener.is_inter_broker.is_true and is_general)


def _is_on_same_network(first: Listener, second: Listener) -> bool:
    if platform_of(first.node.cluster).generates_config:  # The platform chooses the addresses.
        is_known = not (first.is_external.is_unknown or second.is_external.is_unknown)
        return is_known and first.is_external.is_true == second.is_external.is_true
    return first.advertised_host.equals(second.advertised_host)


def _existing_successor(old: Listener) -> Listener | None:
    secure = [
        listener
        for listener in listeners(old.node)
        if _is_secure(listener) and listener.is_controller.data == old.is_controller.data
    ]
    candidates = [listener for listener in secure if _is_planned(old, listener)]
    # Nodes may have no credentials for any other listener.
    if not (candidates or old.is_inter_broker.data or old.is_controller.data):
        return secure_alternative(old)
    return next(iter(candidates), None)
