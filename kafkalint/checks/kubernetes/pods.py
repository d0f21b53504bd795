"""Checks of how Kubernetes starts, names, probes, replaces and evicts pods."""

import json
import re
from collections.abc import Iterator

from kafkalint.checks import Problem, Problems, check
from kafkalint.core.regex import regex
from kafkalint.core.values import Value, all_origins, known
from kafkalint.knowledge import targets, versions
from kafkalint.knowledge.secrets.key_names import is_sensitive
from kafkalint.model import Node, addresses
from kafkalint.model.facts import fact
from kafkalint.model.facts.listeners.resolution import listeners
from kafkalint.model.facts.nodes import is_controller, is_kraft, process_count
from kafkalint.model.facts.orchestrators import lacks_node_pools
from kafkalint.model.facts.settings import text_of
from kafkalint.model.facts.storage.data_directories import directories, mount_of
from kafkalint.syntax.placeholders import literal

# Our lower estimate: log recovery after a crash takes minutes, and grows with the data.
_MIN_RECOVERY_SECONDS = 180
_VARIABLE = regex(r"\$[({]?[A-Z][A-Z_]*[)}]?")
"""A reference that is clearly not part of a password."""


@check
def variable_references(node: Node) -> Problems:
    """Yield the variables with a reference that Kubernetes does not expand."""
    if node.pod is None:
        return
    for name, reference in node.pod.unresolved:
        if not name.startswith(("KAFKA_", "ZOO")):
            continue
        if is_sensitive(name) and not _VARIABLE.fullmatch(reference.data):
            reference = reference.as_secret()
        variable = reference.map(lambda text: text.strip("${}()"))
        if not variable.data.isidentifier():
            code = "shell-expression"
        elif reference.data.startswith("$("):
            code = "variable-undefined"
        else:
            code = "shell-variable"
        yield Problem(code, reference.origins, name, reference=reference, variable=variable)


@check
def dns_name(node: Node) -> Problems:
    """Yield a problem if a setting uses the pod's DNS name, and no Service provides it."""
    pod = node.pod
    host = node.container.hostname.or_else("") if node.container else ""
    if pod is None or not host or pod.undeclared_service.is_absent or not pod.headless_services:
        return
    service = pod.undeclared_service
    for name in pod.headless_services:
        literal(name).need()  # It may be the one that serviceName refers to.
    headless = pod.headless_services[0]
    pod_name = re.compile(rf"(?<![\w.-]){re.escape(host)}\.\w")
    for value in (value for other in node.cluster.nodes for value in other.settings.values()):
        if pod_name.search(str(value.or_else(""))):
            origins = all_origins((service, headless, value))
            yield Problem("service-name-mismatch", origins, service=service, headless=headless)
            return


@check
def disruption_budget(node: Node) -> Problems:
    """Yield a problem unless a PodDisruptionBudget allows at most one eviction at a time."""
    if node.pod is None:
        return
    count = node.pod.evictable
    if count.is_absent:
        yield Problem("budget-missing")
    elif count.need() > 1:
        yield Problem("budget-too-large", count.origins, count=count)


@check
def replacement(node: Node) -> Problems:
    """Yield the reason why a workload other than a StatefulSet cannot replace its pods."""
    pod = node.pod
    count = pod_count(node)
    if pod is None or pod.workload.or_else("") in ("StatefulSet", "Pod"):
        return
    if count.or_else(1) > 1:
        yield Problem("no-stable-identity", all_origins((pod.workload, count)), kind=pod.workload)
        return
    if pod.update.or_else("") == "Recreate":
        return
    for mount in map(mount_of, directories(node)):
        if mount is not None and mount.kind == "volume":
            origins = (*pod.workload.origins, mount.origin)
            yield pod.update if pod.update.is_unknown else Problem("volume-in-use", origins)
            return


@check
def liveness_probe(node: Node) -> Problems:
    """Yield a problem if a probe kills the broker while it recovers its logs.

    Brokers open their ports after log recovery, except in KRaft mode of Kafka 3.0 to 3.4
    (KAFKA-14658). The ports of the controller (KafkaRaftServer.startup) and of JMX open before it.
    """
    probe = node.pod.startup_probe if node.pod else None
    if probe is None or not _is_broker_port(node, probe.port):
        return
    if is_kraft(node).or_else(True) and not versions.at_least(node.version, "3.5").or_else(False):
        return
    if probe.timeout.or_else(_MIN_RECOVERY_SECONDS) < _MIN_RECOVERY_SECONDS:
        yield Problem("interrupts-recovery", probe.timeout.origins, seconds=probe.timeout.data)


def _is_broker_port(node: Node, port: Value[int]) -> bool:
    """Return whether the port is known to belong to a listener other than the controller's."""
    number = port.need()
    for listener in listeners(node):
        if listener.port.or_else(None) == number:
            return not listener.is_controller.or_else(True)
    return False


@check
def spread(node: Node) -> Problems:
    """Yield a problem unless the scheduler has to keep the pods apart."""
    separation = node.separation
    if separation.need() == "none":
        yield Problem("spread-missing", separation.origins, separation=separation)
    elif separation.data == "preferred":
        yield Problem("spread-only-preferred", separation.origins, separation=separation)


def waiting_for_readiness(node: Node) -> Problems:
    """Yield the settings that make a new KRaft quorum wait for its own readiness.

    From Kafka 3.5 a combined node opens its client ports only once there is an active controller
    (kafka.server.BrokerServer), which takes a majority of the voters.
    """
    pod = node.pod
    voters = [sibling for sibling in siblings(node) if is_controller(sibling).or_else(False)]
    if pod is None or node not in voters or pod.ready_port.is_absent:
        return
    if not _is_broker_port(node, pod.ready_port):
        return
    probe = pod.ready_port.origins
    if versions.at_least(node.version, "3.5").need():
        if len(voters) > 1 and pod.starts_one_by_one.or_else(False):
            yield Problem("ordered-startup", (*probe, *pod.starts_one_by_one.origins))
        for service in _services_of_ready_pods(node, is_alone=len(voters) == 1):
            yield Problem("addresses-not-published", (*service.origins, *probe), service.data)


def _services_of_ready_pods(node: Node, is_alone: bool) -> Iterator[Value[str]]:
    """Yield the Services that resolve the node's voter names only once it is ready."""
    late = node.pod.late_names if node.pod else {}
    prefix = f"{node.container.hostname.or_else('')}." if node.container else ""
    for key in addresses.QUORUM_KEYS:
        for address in addresses.voters(text_of(node, key).or_else("")):
            in_hosts_file = is_alone and address.host.startswith(prefix) and ".svc." in address.host
            if address.host in late and not in_hosts_file:
                yield late[address.host]


def siblings(node: Node) -> tuple[Node, ...]:
    """Return the nodes of its kind that the same workload or pool starts, one in each pod."""
    return tuple(
        other
        for other in node.cluster.nodes
        if other.anchor == node.anchor and other.software == node.software
    )


@fact
def pod_count(node: Node) -> Value[int]:
    """Return how many pods its workload or pool starts."""
    return process_count(siblings(node))


@fact
def pod_selector(node: Node) -> Value[str]:
    """Return the `matchLabels` of the node's workload, or a placeholder if they are unknown."""
    labels = node.pod.selector if node.pod else {}
    return known(json.dumps(labels or {"<label>": "<value>"}), node.anchor)


@fact
def strimzi_host_spread(node: Node) -> str:
    """Return the fragment of a `Kafka` resource that spreads the node's pods over machines."""
    key = "host_spread_without_pools" if lacks_node_pools(node.cluster) else "host_spread"
    return targets.fragment("strimzi", key, name=node.cluster.name, software=node.software)
