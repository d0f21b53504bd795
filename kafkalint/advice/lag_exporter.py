"""The configuration with which danielqsj/kafka_exporter connects to a cluster.

Findings quote it, and `fix` writes it.
"""

from dataclasses import dataclass, replace
from typing import Any

import yaml

from kafkalint.advice.listener_migration import ListenerMigration, moves
from kafkalint.advice.security_target import node_targets
from kafkalint.core.hosts import is_loopback
from kafkalint.core.regex import regex
from kafkalint.knowledge import targets
from kafkalint.model import Cluster, Listener, Node
from kafkalint.model.addresses import split_address, voter_host
from kafkalint.model.exporter_options import MECHANISMS
from kafkalint.model.facts import fact, once
from kafkalint.model.facts.authentication import mechanisms
from kafkalint.model.facts.encryption import client_auth, uses_sasl, uses_tls
from kafkalint.model.facts.listeners.resolution import listeners
from kafkalint.model.facts.nodes import brokers
from kafkalint.model.facts.settings import text_of

NAME = "kafka-exporter"
"""The name of its service, its Kafka user and its Secret."""
DIRECTORY = f"/etc/{NAME}"
PASSWORD_VARIABLE = "SASL_USER_PASSWORD"
COMPOSE_VARIABLE = "KAFKA_EXPORTER_PASSWORD"

_PASSWORD_MECHANISMS = ("SCRAM-SHA-512", "SCRAM-SHA-256", "PLAIN")
_HOST = regex(r"\w[\w.-]*")
# Enough to bootstrap with two brokers down; the client discovers the others.
_MAX_SERVERS = 3


@dataclass(frozen=True)
class Connection:
    """A listener with its addresses, and Kafka's name of the SASL mechanism or "".

    Attributes:
        move: The planned change of the listener's protocol, if the connection anticipates it.
    """

    listener: Listener
    servers: tuple[str, ...]
    mechanism: str
    move: ListenerMigration | None = None

    @property
    def files(self) -> dict[str, str]:
        """The names of the PEM files that it needs, by option."""
        if not (self.move or uses_tls(self.listener).is_true):
            return {}
        files = {"ca-file": "ca.crt"}
        becomes_mutual = self.move is not None and self.move.protocol == "SSL"
        if becomes_mutual or client_auth(self.listener).or_else("") == "required":
            files |= {"cert-file": f"{NAME}.crt", "key-file": f"{NAME}.key"}
        return files

    @property
    def arguments(self) -> list[str]:
        """The exporter's command line, which holds no password."""
        words = [f"--kafka.server={server}" for server in self.servers]
        if self.files:
            words.append("--tls.enabled")
            words += [f"--tls.{option}={DIRECTORY}/{name}" for option, name in self.files.items()]
        if self.mechanism:
            mechanism = MECHANISMS[self.mechanism]
            words += ["--sasl.enabled", f"--sasl.mechanism={mechanism}", f"--sasl.username={NAME}"]
        return words

    def compose_service(self) -> dict[str, Any]:
        """Return the definition of its service, without networks."""
        service: dict[str, Any] = yaml.safe_load(targets.fragment("prometheus", "exporter-service"))
        service["command"] = self.arguments
        if self.mechanism:
            # With a required variable, no service of the project would start without it.
            service["environment"] = {PASSWORD_VARIABLE: f"${{{COMPOSE_VARIABLE}}}"}
        if names := self.files.values():
            service["volumes"] = [f"./tls/{name}:{DIRECTORY}/{name}:ro" for name in names]
        return service

    def pod(self) -> dict[str, Any]:
        """Return the `spec` of its pod, which takes credentials from a Secret."""
        container = yaml.safe_load(targets.fragment("prometheus", "exporter-container"))
        container["args"] = self.arguments
        spec = {"containers": [container]}
        if self.mechanism:
            source = {"secretKeyRef": {"name": NAME, "key": "password"}}
            container["env"] = [{"name": PASSWORD_VARIABLE, "valueFrom": source}]
        if self.files:
            container["volumeMounts"] = [{"name": "tls", "mountPath": DIRECTORY}]
            spec["volumes"] = [{"name": "tls", "secret": {"secretName": NAME}}]
        return spec


@once
def connection(cluster: Cluster) -> Connection | None:
    """Return the most suitable listener that the exporter can use, or None."""
    usable = [
        listener
        for node in brokers(cluster)
        for listener in listeners(node)
        if not listener.is_controller.or_else(True)
        and _address(listener)
        and (_mechanism(listener) or not uses_sasl(listener).or_else(True))
    ]
    if not usable:
        return None
    best = max(usable, key=_suitability)
    servers = dict.fromkeys(_address(other) for other in usable if other.name == best.name)
    return Connection(best, (*servers,)[:_MAX_SERVERS], _mechanism(best))


def _suitability(listener: Listener) -> tuple[bool, ...]:
    container = listener.node.container
    return (
        container is not None and listener.advertised_host.or_else("") in container.names,
        uses_tls(listener).is_true,  # A migration to TLS removes the other listeners.
        # On VMs, the port for replication is often closed to other machines.
        listener.is_inter_broker.or_else(False) == (container is not None),
    )


def _mechanism(listener: Listener) -> str:
    enabled = mechanisms(listener).or_else(()) if uses_sasl(listener).or_else(False) else ()
    return next((name for name in _PASSWORD_MECHANISMS if name in enabled), "")


def _address(listener: Listener) -> str:
    host = listener.advertised_host.or_else("")
    port = listener.advertised_port.or_else(0)
    if not host:  # Any name of the node serves to bootstrap.
        host = host_of(listener.node)
        port = listener.port.or_else(0)
    return f"{host}:{port}" if _is_remote(host) and port else ""


def _is_remote(host: str) -> bool:
    return bool(host and _HOST.fullmatch(host)) and host != "0.0.0.0" and not is_loopback(host)


def host_of(node: Node) -> str:
    """Return a name under which other members of the cluster reach a node, or ""."""
    if node.container is not None and node.pod is None:
        return node.container.service
    ordered = sorted(
        listeners(node), key=lambda listener: not listener.is_inter_broker.or_else(False)
    )
    hosts = [
        host.or_else("")
        for listener in ordered
        for host in (listener.advertised_host, listener.host)
    ]
    for voter in text_of(node, "controller.quorum.voters").or_else("").split(","):
        number, _, address = voter.strip().partition("@")
        if number == text_of(node, "node.id").or_else(None):
            hosts.append(voter_host(address))
    return next(filter(_is_remote, hosts), "")


def _secured_connection(cluster: Cluster) -> Connection | None:
    """Return the connection after the fixes of the security findings."""
    chosen = connection(cluster)
    if chosen is None:
        return None
    target = node_targets(cluster).get(chosen.listener.node)
    if target is None:
        return chosen
    moves = (move for move in target.moves if move.old is chosen.listener)
    return replace(chosen, move=next(moves, None))


@fact
def migrated_exporter_address(cluster: Cluster) -> str:
    """Return the exporter's first address after the security runbook; "" if it needs no change."""
    chosen = _secured_connection(cluster)
    if chosen is None or chosen.move is None:
        return ""
    port = next(move.port for move in moves(cluster) if move.old is chosen.listener)
    host, _ = split_address(_address(chosen.listener))
    return f"{host}:{port}"


@fact
def exporter_snippet(cluster: Cluster) -> str:
    """Return a Compose service or a pod with kafka-exporter; "" without a usable listener."""
    chosen = _secured_connection(cluster)
    if chosen is None:
        return ""
    data = chosen.pod() if chosen.listener.node.pod else {NAME: chosen.compose_service()}
    return yaml.safe_dump(data, sort_keys=False)
