"""Whether Prometheus gets the metrics of dedicated KRaft controllers.

A broker without the controller role has no `KafkaController` metrics. Every controller derives them
from the metadata log (`ControllerMetadataMetricsPublisher`), so one is enough for an alert.
"""

from collections.abc import Collection, Iterator, Sequence

from kafkalint.checks.monitoring.collection import host_names, may_scrape, working_targets
from kafkalint.core.hosts import is_loopback
from kafkalint.core.phrases import phrase
from kafkalint.core.values import Value, any_of, known, unknown
from kafkalint.knowledge import signals as kafka_signals
from kafkalint.model import Alert, Cluster, Node, ScrapeTarget
from kafkalint.model.facts import fact, once
from kafkalint.model.facts.monitoring import (
    agent_port,
    exporter_of,
    exposes_metrics,
    lacks_exporter_of_brokers,
    may_be_member,
    proposed_expression,
)
from kafkalint.model.facts.nodes import (
    anchors_of,
    brokers,
    dedicated_controllers,
    is_controller,
    is_kraft,
)
from kafkalint.model.kubernetes.selectors import selects
from kafkalint.model.monitoring import Observer


def gets_controller_metric(alert: Alert) -> Value[bool]:
    """Return false if an alert needs a metric of the controllers, and none of them is scraped."""
    cluster = alert.cluster
    if not alert.metric.or_else("").startswith(kafka_signals.CONTROLLER_PREFIX):
        return known(True)
    if not brokers(cluster) or not all(map(_is_dedicated_broker, brokers(cluster))):
        return known(True)
    if controllers := dedicated_controllers(cluster):
        return any_of(map(_is_collected, controllers))
    if _scrapes_brokers(cluster) and not _unidentified_targets(cluster):
        return unknown(phrase("monitoring.controllers-elsewhere"), alert.anchor)
    return known(True)


@fact
def unscraped_controllers(cluster: Cluster) -> Value[tuple[str, ...]]:
    """Return the dedicated controllers without metrics, if the brokers have them."""
    missing = [node for node in dedicated_controllers(cluster) if _is_collected(node).is_false]
    return known(tuple(node.name for node in missing), *anchors_of(missing))


def working_expression(cluster: Cluster, signal: str, planned: Collection[str] = ()) -> str:
    """Return `proposed_expression`, but with no metric of controllers that are not scraped."""
    controllers = dedicated_controllers(cluster)
    omits_controllers = (
        bool(controllers)
        and all(map(_is_dedicated_broker, brokers(cluster)))
        and any_of(map(_is_collected, controllers)).is_false
    )
    return proposed_expression(cluster, signal, planned, omits_controllers=omits_controllers)


def _is_dedicated_broker(broker: Node) -> bool:
    return is_kraft(broker).is_true and is_controller(broker).is_false


def _is_collected(controller: Node) -> Value[bool]:
    """Return true unless the files collect the brokers' metrics and may leave out this node."""
    cluster = controller.cluster
    agents = [item for item in cluster.monitoring.collectors if item.exporter == "jmx"]
    if lacks_exporter_of_brokers(controller) and not agents:
        return exposes_metrics(controller)
    if not _scrapes_brokers(cluster):
        return known(True)

    targets = [target for target, nodes in _scraped_nodes(cluster).items() if controller in nodes]
    if targets:
        return _has_own_target(controller, targets)
    if others := [*_unidentified_targets(cluster), *agents]:
        return _only_through(others[0])

    for target in _scraped_nodes(cluster):
        if target.resource and target.resource.is_kustomized:
            return unknown(phrase("monitoring.other-pods"), target.anchor)
    return known(False, *anchors_of(list(_scraped_nodes(cluster))))


def _has_own_target(controller: Node, targets: Sequence[ScrapeTarget]) -> Value[bool]:
    """Return an unknown value if its targets may not be deployed, or may be a broker's."""
    deployed = [target for target in targets if not target.unknown_cluster_reason]
    if not deployed:
        return unknown(targets[0].unknown_cluster_reason, targets[0].anchor)
    scraped = _scraped_nodes(controller.cluster)
    is_unambiguous = any(target.monitor or len(scraped[target]) == 1 for target in deployed)
    # A broker on the same machine accounts for one port.
    has_further_port = len({target.port for target in deployed}) > 1
    if is_unambiguous or has_further_port:
        return known(True)
    return _only_through(deployed[0])


def _only_through(observer: Observer) -> Value[bool]:
    return unknown(phrase("monitoring.controllers-maybe", name=observer.name), observer.anchor)


def _scrapes_brokers(cluster: Cluster) -> bool:
    scraped = _scraped_nodes(cluster).values()
    return any(node in brokers(cluster) for nodes in scraped for node in nodes)


@once
def _scraped_nodes(cluster: Cluster) -> dict[ScrapeTarget, list[Node]]:
    """Return the Kafka nodes of each target that is known to be for some of them."""
    kafka_nodes = [node for node in cluster.nodes if node.software == "kafka"]
    scraped = {}
    for target in _possible_jmx_targets(cluster):
        nodes = [node for node in kafka_nodes if _is_target_of(node, target)]
        if len(nodes) > 1 and not target.monitor:
            nodes = [node for node in nodes if agent_port(node) in (0, target.port)]
        if nodes and not target.is_shared:
            scraped[target] = nodes
    return scraped


@once
def _unidentified_targets(cluster: Cluster) -> list[ScrapeTarget]:
    """Return the other targets that may be a node, such as under an alias or through a sidecar."""
    identified = _scraped_nodes(cluster)
    ports = {target.port for target in identified}
    targets = []
    for target in _possible_jmx_targets(cluster):
        if target in identified:
            continue
        is_like_node = target.port in ports or kafka_signals.exporter_called(target.name) == "jmx"
        if is_like_node or target.is_shared or not target.host or may_be_member(target):
            targets.append(target)
    return targets


def _possible_jmx_targets(cluster: Cluster) -> Iterator[ScrapeTarget]:
    """Yield the targets that are not known to be for another exporter or cluster."""
    for target in working_targets(cluster):
        if target.monitor and cluster.platform == "strimzi":
            if may_scrape(target, "kafka"):
                yield target
            continue
        member = cluster.member(target.host)
        exporter = kafka_signals.exporter_called(target.name)
        if member is not None and not isinstance(member, Node):
            exporter = exporter_of(member) or exporter
        if exporter in ("", "jmx"):
            yield target


def _is_target_of(node: Node, target: ScrapeTarget) -> bool:
    if target.monitor:
        if target.monitor != "PodMonitor" or target.resource is None or not node.pod_labels:
            return False
        return selects(target.resource.spec.get("selector"), node.pod_labels).is_true
    if node.container is not None:
        return node.cluster.member(target.host) is node
    host = target.host.lower()
    return bool(host) and not is_loopback(host) and host in map(str.lower, host_names(node))
