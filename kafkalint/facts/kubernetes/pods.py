"""How pods start together, and what replaces or evicts them."""

from __future__ import annotations

import re
from collections.abc import Iterator

from kafkalint.containers import addresses
from kafkalint.containers.addresses import QUORUM_KEYS
from kafkalint.facts import Problems, fact, problem
from kafkalint.facts.listeners.resolved_listeners import listeners
from kafkalint.facts.nodes.node_roles import is_controller, is_kraft, process_count
from kafkalint.facts.quorum.node_ids import node_id
from kafkalint.facts.settings.effective_settings import text_of
from kafkalint.facts.storage.data_directories import directories, mount_of
from kafkalint.kafka import versions
from kafkalint.kafka.secrets import is_sensitive
from kafkalint.model import Node
from kafkalint.regex import regex
from kafkalint.values import Value, absent, known

_TO_RECOVER = 180
"""Seconds that a broker gets to recover its logs in what others have set after such a crash."""


def _siblings(node: Node) -> tuple[Node, ...]:
    """The nodes of its kind that the same workload or pool starts, one in each pod."""
    return tuple(
        other
        for other in node.cluster.nodes
        if other.anchor == node.anchor and other.software == node.software
    )


_VARIABLE = regex(r"\$[({]?[A-Z][A-Z_]*[)}]?")
"""A reference that is no piece of a password."""


@fact
def pod_count(node: Node) -> Value[int]:
    """How many pods its workload or pool starts."""
    return process_count(_siblings(node))


@fact
def unresolved_reference(node: Node) -> Value[str]:
    """A variable with a reference that Kubernetes does not replace; "" where there is none."""
    for name, reference in node.pod.unresolved if node.pod else ():
        if name.startswith(("KAFKA_", "ZOO")):
            if is_sensitive(name) and not _VARIABLE.fullmatch(reference.data):
                sentence = f"{name} has a reference that Kubernetes does not expand"
                return known(sentence, *reference.origins)
            why = "which is not defined before it"
            if not reference.data.startswith("$("):
                wanted = reference.data.strip("${}")
                why = f"but Kubernetes only expands $({wanted})"
                why = why if wanted.isidentifier() else "which only a shell expands"
            return known(f"{name} refers to {reference.data}, {why}", *reference.origins)
    return known("", node.anchor)


@fact
def name_problem(node: Node) -> Value[str]:
    """Why others do not find the pod by the name in their configuration; "" if they may."""
    host = node.container.hostname.or_else("") if node.container else ""
    if node.pod is None or not host or node.pod.unnamed.is_absent:
        return known("", node.anchor)
    own_name = re.compile(rf"(?<![\w.-]){re.escape(host)}\.\w")
    for other in node.cluster.nodes:
        for value in other.settings.values():
            if own_name.search(str(value.or_else(""))):
                return node.pod.unnamed.at((*node.pod.unnamed.origins, *value.origins))
    return known("", node.anchor)


@fact
def eviction_problem(node: Node) -> Value[str]:
    """Why draining machines stops several brokers, or is never possible; "" where it is safe."""
    if node.pod is None:
        return known("", node.anchor)
    if node.pod.evictable.is_absent:
        has_others = len(node.pod.evictable.origins) > 1
        text = "the PodDisruptionBudgets are for other pods" if has_others else "without a"
        text += ", so" if has_others else " PodDisruptionBudget,"
        text += " draining nodes can evict several pods at once and stop the cluster"
        return known(text, node.anchor)
    never = "the PodDisruptionBudget never allows an eviction, so draining a node hangs"
    texts = {0: never, 1: ""}
    return node.pod.evictable.map(
        lambda count: texts.get(
            count,
            f"the PodDisruptionBudget allows {count} evictions at once, which can stop the cluster",
        )
    )


@problem
def update_problem(node: Node) -> Problems:
    """Why a new pod cannot replace the old one; "" where it can."""
    pod, count = node.pod, pod_count(node)
    if pod is None or pod.workload.data in ("StatefulSet", "Pod"):
        return
    if count.or_else(1) > 1:
        text = f"a {pod.workload.data} gives its {count.data} pods no stable names or volumes, so "
        text += "brokers lose their IDs and their data"
        yield known(text, *pod.workload.origins, *count.origins)
    if pod.update.data == "Recreate":
        return
    for mount in map(mount_of, directories(node)):
        if mount is not None and mount.kind == "volume":
            pod.update.get()
            text = "a rolling update never ends, as the new pod waits for the old pod's volume"
            yield known(text, *pod.workload.origins, mount.origin)
            return
    is_awaited = not pod.ready_port.is_absent and pod.update.data != "Recreate"
    if (own := node_id(node)).is_known and is_awaited and node.software == "kafka":
        text = f"a rolling update runs two pods with the same broker ID ({own.data}), and the new "
        text += "one can fail to start"
        yield known(text, *pod.workload.origins, *own.origins)


@fact
def is_autoscaled(node: Node) -> Value[bool]:
    """Whether an autoscaler changes the number of its pods."""
    return absent(node.anchor) if node.pod is None else node.pod.is_autoscaled


@problem
def liveness_problem(node: Node) -> Problems:
    """Why its liveness probe ends a broker that is well; "" where it does not.

    Brokers open their ports once they have recovered their logs, but for those of Kafka 3.0 to 3.4
    in KRaft (KAFKA-14658).
    """
    if node.pod is None:
        return
    if node.pod.lives_by.or_else(""):
        text = (
            f"the liveness probe depends on {node.pod.lives_by.data}, so the broker is killed when"
        )
        text += " that server does not answer"
        yield known(text, *node.pod.lives_by.origins)
    version, patience = node.version, node.pod.patience
    if is_kraft(node).or_else(False) and not versions.at_least(version, "3.5").or_else(False):
        return
    if patience.or_else(_TO_RECOVER) < _TO_RECOVER:
        text = "the liveness probe kills the broker if log recovery after a crash takes more than"
        yield known(f"{text} {patience.data} seconds", *patience.origins)


@problem
def startup_deadlock(node: Node) -> Problems:
    """What keeps the first start of a KRaft quorum waiting for itself; "" where nothing does.

    From Kafka 3.5 a combined node opens the ports for clients only once there is an active
    controller (kafka.server.BrokerServer), which takes a majority of the voters.
    """
    pod = node.pod
    voters = [each for each in _siblings(node) if is_controller(each).or_else(False)]
    if pod is None or node not in voters or pod.ready_port.is_absent:
        return
    port = pod.ready_port.need()
    own = next((each for each in listeners(node) if each.port.or_else(-1) == port), None)
    if own is None or own.is_controller.or_else(True):
        return
    if versions.at_least(node.version, "3.5").need():
        places = pod.ready_port.origins
        if len(voters) > 1 and pod.starts_one_by_one.or_else(False):
            text = "each pod starts only after the previous one is ready"
            yield known(text, *places, *pod.starts_one_by_one.origins)
        for service in _late_voters(node, is_alone=len(voters) == 1):
            text = f"Service {service.data} does not resolve a pod's name before the pod is ready"
            yield known(text, *service.origins, *places)


def _late_voters(node: Node, is_alone: bool) -> Iterator[Value[str]]:
    """The Services that do not resolve the node's own voter names before it is ready."""
    late = node.pod.late_names if node.pod else {}
    own = f"{node.container.hostname.or_else('')}." if node.container else ""
    for key in QUORUM_KEYS:
        for address in addresses.voters(text_of(node, key).or_else("") or ""):
            in_hosts = is_alone and address.host.startswith(own) and ".svc." in address.host
            if address.host in late and not in_hosts:
                yield late[address.host]
