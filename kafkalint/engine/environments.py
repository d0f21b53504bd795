"""Detection of a cluster's environment for `--env auto`."""

from __future__ import annotations

from kafkalint.core.hosts import DOCKER_HOST, is_loopback
from kafkalint.engine.findings import Environment
from kafkalint.model import Cluster, Listener, Node
from kafkalint.model.facts.listeners.advertised_addresses import DOCKER_MACHINE
from kafkalint.model.facts.listeners.advertised_ports import advertised_listeners
from kafkalint.model.facts.nodes import brokers, copies
from kafkalint.workspace.environment_files import PRODUCTION, environment_word


def choose(cluster: Cluster) -> Environment:
    """Return development if the path or advertised addresses indicate it, else production."""
    if cluster.running is not None:
        return Environment("production", "it is a running cluster")
    return _by_path(cluster) or _by_addresses(cluster)


def of_workflow(cluster: Cluster) -> Environment | None:
    """Return development for a service container of a CI job, otherwise None."""
    reason = "a workflow starts it for its tests"
    return Environment("development", reason) if cluster.is_job_service else None


def _by_path(cluster: Cluster) -> Environment | None:
    """Return the environment that the path indicates. One production file is decisive."""
    for path in (*cluster.files, cluster.path):
        word = environment_word(path if path == cluster.path else path.rpartition("/")[2])
        if word.lower() in PRODUCTION:
            return Environment("production", f"its path contains '{word}'")
    word = environment_word(cluster.path)
    return Environment("development", f"its path contains '{word}'") if word else None


def _by_addresses(cluster: Cluster) -> Environment:
    """Return development for Compose brokers that only local clients can reach."""
    nodes = brokers(cluster)
    if cluster.platform != "compose" or not nodes:
        return Environment("production", "no sign of development")
    outside = [listener.advertised_host for node in nodes for listener in _advertised_outside(node)]
    if not outside:
        is_one = sum(copies(node).or_else(2) for node in nodes) == 1
        reason = "it advertises no address for clients outside Docker"
        return Environment("production", reason if is_one else "it has several brokers")
    for host in outside:
        if not host.is_known:
            reason = "an advertised address is unknown"
            return Environment("production", reason, next(iter(host.origins), None))
        if not is_loopback(host.data) and host.data.lower() not in {*DOCKER_HOST, DOCKER_MACHINE}:
            reason = f"it advertises {host.data}"
            return Environment("production", reason, next(iter(host.origins), None))
    reason = f"it advertises only {outside[0].data}"
    return Environment("development", reason, next(iter(outside[0].origins), None))


def _advertised_outside(broker: Node) -> list[Listener]:
    """Return the listeners whose advertised host is not a container name."""
    containers = [node.container for node in broker.cluster.nodes if node.container is not None]
    inside = {"", *(name.lower() for container in containers for name in container.names)}
    return [
        listener
        for listener in advertised_listeners(broker)
        if not listener.advertised_host.is_known
        or listener.advertised_host.data.lower() not in inside
    ]
