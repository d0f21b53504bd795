"""Detection of a cluster's environment for `--env auto`."""

from __future__ import annotations

from collections.abc import Iterator

from kafkalint.core.hosts import DOCKER_HOST, is_loopback
from kafkalint.engine.findings import Environment
from kafkalint.model import Cluster, Listener, Node
from kafkalint.model.facts.listeners.advertised_addresses import DOCKER_MACHINE
from kafkalint.model.facts.listeners.advertised_ports import advertised_listeners
from kafkalint.model.facts.listeners.published_ports import has_own_network
from kafkalint.model.facts.nodes import brokers, copies
from kafkalint.workspace.environment_files import environment_of, environment_word

_STRICTEST_FIRST = ("production", "test", "development")


def choose(cluster: Cluster) -> Environment:
    """Return the strictest environment for which there is evidence; production by default."""
    if cluster.running is not None:
        return Environment("production", "it is a running cluster")
    named = sorted(_named_environments(cluster), key=lambda hint: _STRICTEST_FIRST.index(hint.name))
    return named[0] if named else _by_addresses(cluster)


def of_workflow(cluster: Cluster) -> Environment | None:
    """Return development for a service container of a CI job, otherwise None."""
    reason = "a workflow starts it for its tests"
    return Environment("development", reason) if cluster.is_job_service else None


def _named_environments(cluster: Cluster) -> Iterator[Environment]:
    """Yield the environments that the cluster's unit declares or that its paths contain."""
    unit = cluster.unit
    if unit and (word := environment_word(unit.environment)):
        name = "test" if word.lower() == "test" else environment_of(word)
        yield Environment(name, f"its environment is set to '{word}'")
    if word := environment_word(unit.path if unit else "") or environment_word(cluster.path):
        # An overlay or inventory called "test" is a shared environment, not a test fixture.
        is_shared = unit and not unit.uses_defaults and cluster.platform != "compose"
        name = "test" if is_shared and word.lower() == "test" else environment_of(word)
        yield Environment(name, f"its path contains '{word}'")
    for path in cluster.files:
        word = environment_word(path.rpartition("/")[2])
        if environment_of(word) == "production":
            yield Environment("production", f"its path contains '{word}'")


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
    if not any(map(_serves_the_host, nodes)):
        return Environment("production", "it advertises no address for clients outside Docker")
    reason = f"it advertises only {outside[0].data}"
    return Environment("development", reason, next(iter(outside[0].origins), None))


def _serves_the_host(broker: Node) -> bool:
    """Return whether its local addresses are meant for clients, rather than for itself."""
    container = broker.container
    if container is None or container.ports or not has_own_network(container):
        return True
    return len(_advertised_outside(broker)) == len(advertised_listeners(broker))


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
