"""Checks of how the metrics and logs of brokers are exposed and collected."""

from collections.abc import Iterable, Mapping, Sequence

from kafkalint.checks import Problem, Problems, check
from kafkalint.checks.monitoring.jmx import open_jmx_port, runs_on_machine
from kafkalint.checks.monitoring.selection import is_selected
from kafkalint.core import bounded_patterns
from kafkalint.core.hosts import is_loopback, is_same_host
from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import (
    Value,
    absent,
    all_of,
    all_origins,
    any_of,
    collect,
    derive,
    known,
    unknown,
)
from kafkalint.knowledge import signals as kafka_signals
from kafkalint.model import (
    Alert,
    Cluster,
    Container,
    Node,
    RelatedService,
    ScrapeTarget,
    platform_of,
)
from kafkalint.model.addresses import voter_host
from kafkalint.model.facts import fact, managed, once, subject
from kafkalint.model.facts.listeners.container_ports import has_own_network
from kafkalint.model.facts.listeners.resolution import listeners
from kafkalint.model.facts.monitoring import (
    AGENT_PORT,
    agent_port,
    exporter_of,
    exposes_metrics,
    is_other_program,
    may_be_member,
    namespace_of,
    publisher_of,
    unscraped_exporters,
    watches,
)
from kafkalint.model.facts.nodes import (
    anchors_of,
    broker_count,
    brokers,
    copies,
    kafka_nodes,
    shown_broker_count,
)
from kafkalint.model.facts.settings import text_of
from kafkalint.model.kubernetes.selectors import selects
from kafkalint.model.kubernetes.strimzi import (
    KAFKA_EXPORTER,
    LAG_EXPORTERS,
    LagExporter,
    described_kafka,
)
from kafkalint.syntax.placeholders import literal, may_be_same_name, placeholder

REPLICA_SIGNALS = ("under-replicated partitions", "partitions below min.insync.replicas")
"""Signals that each broker reports only for the partitions that it leads."""
# Prometheus's own target label, and the usual relabelings of a pod's name.
_BROKER_LABELS = ("instance", "pod", "kubernetes_pod_name")
_NUMBERED_HOST = regex(r"[\w-]*\d(?:\.[\w-]+)*(?::\d+)?")
"""An IP address, or a name whose first label ends in a number."""

_NODE_EXPORTER_PORT = 9100
_JMX_EXPORTER_PORTS = (5556, 7071, 9404)  # the usual ones
_BROKER_JOB = regex(r"(?i)kafka|broker|jmx")
_OTHER_JOB = regex(r"(?i)zookeeper|connect|registry")

_POD_LABEL_PREFIXES = ("strimzi.io/", "app.kubernetes.io/", "statefulset.kubernetes.io/")
_STRIMZI_PORTS = frozenset({"tcp-prometheus", "9404"})
_SERIES_SUFFIX = regex(r"_(?:total|count|sum|info)\Z")
"""The suffixes that the Prometheus format adds to the name of a metric."""

_EXPORTER_VARIABLE = regex(r"EXPORTER|PROMETHEUS|METRICS")
"""In the names of variables that make some images expose metrics."""

_DEBUG_PORT = regex(r"jdwp\S*\baddress=(?:\*|0\.0\.0\.0|\[?::\]?):(\d{1,5})")


def broker_coverage(alert: Alert) -> Problems:
    """Yield a problem if the alerts on replicas together miss a broker."""
    cluster = alert.cluster
    if alert not in _replica_alerts(cluster):
        return
    yield from _doubtful_coverage(cluster)
    watched = _watched_count(cluster)
    if watched.is_absent:
        return
    total = shown_broker_count(cluster)
    misses_brokers = derive(lambda count, needed: count < needed, watched, total)
    if misses_brokers.is_false:
        return

    if misses_brokers.is_unknown:
        yield misses_brokers
    elif cluster.monitoring.unknown_alerts_reason:
        yield unknown(cluster.monitoring.unknown_alerts_reason, alert.anchor)
    else:
        origins = alert.metric.origins
        yield Problem("brokers-unwatched", origins, watched=watched.data, total=total.data)


@once
def _doubtful_coverage(cluster: Cluster) -> list[Value[bool]]:
    """Return an unknown value for each alert that may not apply, if the rest miss a broker."""
    alerts = _replica_alerts(cluster)
    certain = [_watched_brokers(alert) for alert in alerts if not alert.unknown_cluster_reason]
    if not certain or not all(selection.is_known for selection in certain):
        return []
    watched = set[str]().union(*(selection.data for selection in certain))
    if len(watched) >= broker_count(cluster).or_else(0):
        return []
    doubtful = (alert for alert in alerts if alert.unknown_cluster_reason)
    return [unknown(alert.unknown_cluster_reason, alert.anchor) for alert in doubtful]


@once
def _replica_alerts(cluster: Cluster) -> list[Alert]:
    """Return the alerts that may watch one of the `REPLICA_SIGNALS`."""
    alerts = []
    for alert in cluster.monitoring.alerts:
        if any(not watches(alert, signal).is_false for signal in REPLICA_SIGNALS):
            alerts.append(alert)
    return alerts


@once
def _watched_count(cluster: Cluster) -> Value[int]:
    """Return how many brokers the alerts on replicas watch; absent if one watches them all."""
    selections = []
    names: set[str] = set()
    for alert in _replica_alerts(cluster):
        selection = _watched_brokers(alert)
        if selection.is_absent:
            return absent()
        selections.append(selection)
        names.update(selection.or_else(set()))
    return collect(selections).map(lambda _: len(names))


def _watched_brokers(alert: Alert) -> Value[set[str]]:
    """Return the only brokers whose metrics an alert gets; absent if nothing limits them."""
    if publisher_of(alert):
        if alert.unknown_cluster_reason:
            return unknown(alert.unknown_cluster_reason, alert.anchor)
        label = "Broker ID" if alert.system == "cloudwatch" else "broker_id"
        broker_ids = literal(alert.dimensions.get(label, absent()))
        if "*" in broker_ids.or_else(""):
            return absent()
        return broker_ids.map(lambda text: set(text.split("|")) - {"0"})  # MSK counts from 1.
    if alert.is_shared or kafka_signals.exporter_of(alert.metric.or_else("")) != "jmx":
        return absent()
    for label in _BROKER_LABELS:
        pattern = alert.dimensions.get(label, absent()).or_else("")
        hosts = pattern.split("|")
        if all(map(_NUMBERED_HOST.fullmatch, hosts)):
            return known(set(hosts))

    reporting = _reporting_brokers(alert.cluster)
    if 0 < len(reporting) < len(brokers(alert.cluster)):
        return known(reporting)
    return _scraped_addresses(alert.cluster)


@once
def _scraped_addresses(cluster: Cluster) -> Value[set[str]]:
    """Return the address of each scraped broker on a machine, if some broker is not scraped.

    The result is absent if the targets show no such broker. It is unknown if another target may be
    that broker, such as under its private name.
    """
    nodes = brokers(cluster)
    if any(broker.container for broker in nodes):
        return absent()
    targets = list(filter(may_be_jmx, working_targets(cluster)))
    likely = list(filter(is_likely_jmx, targets))
    on_brokers = [target for target in targets if any(_is_on(target, node) for node in nodes)]
    if set(likely).isdisjoint(on_brokers) or any(target.address.is_unknown for target in likely):
        return absent()

    certain = _on_jmx_ports(on_brokers)
    scraped = _one_address_each(nodes, certain)
    total = shown_broker_count(cluster).or_else(0)
    if len(scraped) >= total:
        return absent()

    scraped_hosts = {target.host for target in certain}
    for target in targets:
        if target.host not in scraped_hosts and _may_be_broker(target, on_brokers):
            reason = phrase(
                "monitoring.some-brokers", count=len(scraped), total=total, name=target.name
            )
            return unknown(reason, target.anchor)
    return known(scraped)


def may_be_jmx(target: ScrapeTarget) -> bool:
    """Return false if its port, job or address shows that it is another program."""
    if target.port == _NODE_EXPORTER_PORT:
        return False
    if kafka_signals.exporter_called(target.name) not in ("", "jmx"):
        return False
    return target.port in _JMX_EXPORTER_PORTS or not is_other_program(target)


def is_likely_jmx(target: ScrapeTarget) -> bool:
    """Return whether its port or its job suggests a broker's exporter, which proves nothing."""
    if _OTHER_JOB.search(target.job):
        return False
    return target.port in _JMX_EXPORTER_PORTS or _BROKER_JOB.search(target.job) is not None


def _on_jmx_ports(targets: Sequence[ScrapeTarget]) -> list[ScrapeTarget]:
    """Return the targets on the port of an exporter. Any other may be that of another program."""
    ports = {*_JMX_EXPORTER_PORTS, *(target.port for target in targets if is_likely_jmx(target))}
    return [target for target in targets if target.port in ports and serves_metrics(target).is_true]


def _one_address_each(nodes: Iterable[Node], targets: Sequence[ScrapeTarget]) -> set[str]:
    """Return an address for each broker that has one. Brokers on one host need one each."""
    taken: set[str] = set()
    for node in nodes:
        addresses = {target.address.data for target in targets if _is_on(target, node)}
        taken.update(sorted(addresses - taken)[: copies(node).or_else(1)])
    return taken


def _may_be_broker(target: ScrapeTarget, on_brokers: Sequence[ScrapeTarget]) -> bool:
    if target in on_brokers or target.address.is_unknown:
        return True
    if any(_is_on(target, node) for node in target.cluster.nodes):
        return False  # a dedicated controller or a ZooKeeper server
    ports = {*_JMX_EXPORTER_PORTS, *(other.port for other in on_brokers)}
    return target.port in ports or is_likely_jmx(target)


def _is_on(target: ScrapeTarget, node: Node) -> bool:
    """Return whether a target has one of a node's host names, with or without its domain."""
    if not target.host or is_loopback(target.host):
        return False
    return any(is_same_host(target.host, host) for host in host_names(node) if host)


@once
def host_names(node: Node) -> list[str]:
    """Return the hosts of a node, its listeners and its voter entry; "" for an unknown one."""
    names = [node.host.or_else("")]
    for listener in listeners(node):
        names += listener.advertised_host.or_else(""), listener.host.or_else("")
    node_id = text_of(node, "node.id").or_else("")
    for voter in text_of(node, "controller.quorum.voters").or_else("").split(","):
        if voter.strip().startswith(f"{node_id}@"):
            names.append(voter_host(voter))
    return names


def _reporting_brokers(cluster: Cluster) -> set[str]:
    """Return the names of the brokers whose metrics may reach Prometheus."""
    exposing = {node.name for node in brokers(cluster) if not exposes_metrics(node).is_false}
    failed = {scraped_member(target) for target in _failed_targets(cluster)}
    failed.difference_update(map(scraped_member, working_targets(cluster)))
    if not any(map(may_be_member, working_targets(cluster))):
        exposing.difference_update(member.name for member in failed if member)
    return exposing.difference(unscraped_exporters(cluster).or_else(()))


@once
def _failed_targets(cluster: Cluster) -> set[ScrapeTarget]:
    addresses = (target for target in scraped_brokers(cluster) if not target.monitor)
    return {target for target in addresses if serves_metrics(target).is_false}


@once
def working_targets(cluster: Cluster) -> list[ScrapeTarget]:
    """Return the monitors, and the addresses from which Prometheus may get metrics."""
    failed = _failed_targets(cluster)
    return [target for target in cluster.monitoring.scrape_targets if target not in failed]


def serves_metrics(target: ScrapeTarget) -> Value[bool]:
    """Return true unless the files show or suggest that a scrape of the target fails."""
    result = scraped_port(target)
    if result.problems:
        return known(False, target.anchor)
    return known(True) if result.unknown is None else result.unknown.propagate()


def are_pods_scraped(cluster: Cluster, exporter: str) -> Value[bool]:
    """Return whether Strimzi's pods with an exporter are scraped, if the files scrape any pods."""
    targets = cluster.monitoring.scrape_targets
    component = _strimzi_component(cluster, exporter)
    if not targets or not component:
        return known(True)
    candidates = [target for target in targets if may_scrape(target, component)]
    if candidates:
        pods = strimzi_pods(cluster, component)
        return all_of(_is_pod_scraped(labels, candidates) for labels in pods)
    for target in targets:
        if target.resource and target.resource.is_kustomized:
            return unknown(phrase("monitoring.other-pods"), target.anchor)
    return known(False, *anchors_of(targets))


def strimzi_pods(cluster: Cluster, component: str) -> list[Mapping[str, str]]:
    """Return the pod labels of each pool of brokers ("kafka"), or of a lag exporter."""
    if component == "kafka":
        return [node.pod_labels for node in brokers(cluster) if node.replicas.or_else(1) > 0]
    kafka = described_kafka(cluster)
    if kafka is None:
        return []
    key = next(exporter.key for exporter in LAG_EXPORTERS if exporter.component == component)
    return [kafka.pod_labels(component, kafka.spec.get(key, "template", "pod"), pool_labels={})]


@once
def strimzi_lag_exporter(cluster: Cluster) -> LagExporter:
    """Return the lag exporter that a Strimzi cluster has or needs; of two, the scraped one."""
    kafka = described_kafka(cluster)
    if kafka is None:
        return KAFKA_EXPORTER
    for exporter in kafka.lag_exporters:
        (labels,) = strimzi_pods(cluster, exporter.component)
        for target in cluster.monitoring.scrape_targets:
            if may_scrape(target, exporter.component) and may_select(target, labels):
                return exporter
    return next(iter(kafka.lag_exporters), kafka.recommended_lag_exporter)


def may_select(target: ScrapeTarget, pod_labels: Mapping[str, str]) -> bool:
    """Return false if the target is a PodMonitor whose selector rejects these labels."""
    if target.monitor != "PodMonitor" or target.resource is None:
        return True
    return not selects(target.resource.spec.get("selector"), pod_labels).is_false


def _is_pod_scraped(labels: Mapping[str, str], targets: Sequence[ScrapeTarget]) -> Value[bool]:
    selecting = [target for target in targets if may_select(target, labels)]
    if selecting:
        return any_of(map(_scrapes_metrics_port, selecting))
    # An installer or a webhook can add the label, so this is not proven.
    monitor = targets[0]
    origin = monitor.resource.spec.get("selector").place if monitor.resource else monitor.anchor
    pods = labels.get("strimzi.io/pool-name") or labels.get("strimzi.io/name", "Kafka")
    reason = phrase("monitoring.other-labels", path=origin.path, line=origin.line, name=pods)
    return unknown(reason, origin)


def _scrapes_metrics_port(target: ScrapeTarget) -> Value[bool]:
    if target.unknown_cluster_reason:
        return unknown(target.unknown_cluster_reason, target.anchor)
    if not target.may_find_kafka_pods:
        return unknown(phrase("monitoring.other-job", name=target.name), target.anchor)
    if _has_custom_service(target):
        return unknown(phrase("monitoring.custom-service", name=target.name), target.anchor)
    if target.monitor and target.ports and not has_strimzi_port(target):
        return unknown(phrase("monitoring.other-port", name=target.name), target.anchor)
    return known(True, target.anchor)


def metric_filter(alert: Alert) -> Problems:
    """Yield a problem if the Strimzi Metrics Reporter does not export the alert's metric."""
    metric = alert.metric.or_else("")
    is_recording_rule = ":" in metric
    nodes = brokers(alert.cluster)
    if is_recording_rule or not nodes:
        return
    allow_list = nodes[0].allowed_metrics
    if allow_list.is_absent:
        return
    if allow_list.is_unknown:
        yield allow_list
        return

    # The operator joins the entries with commas, at which the reporter splits them.
    patterns = ",".join(allow_list.data).split(",")
    is_allowed = any_of(_allows(pattern.strip(), metric) for pattern in patterns)
    if is_allowed.is_unknown:
        yield is_allowed.at(allow_list.origins)
    elif is_allowed.is_false:
        yield Problem("metric-filtered", alert.metric.origins + allow_list.origins)


def _allows(pattern: str, metric: str) -> Value[bool]:
    """Return whether a pattern matches the whole name, as the reporter's `isAllowed` requires."""
    names = (metric, _SERIES_SUFFIX.sub("", metric))
    matches = [bounded_patterns.matches_whole(pattern, name) for name in names]
    if placeholder(pattern) or None in matches:
        return unknown(phrase("monitoring.allow-list"))
    return known(any(matches))


def rule_selection(alert: Alert) -> Problems:
    """Yield a problem if Prometheus does not load the PrometheusRule of an alert."""
    selected = is_selected(alert)
    if selected.is_unknown:
        yield selected
    elif not selected.data:
        origins = (*alert.metric.origins, *selected.origins)
        yield Problem("resource-not-selected", origins, kind="PrometheusRule")


def monitor_selection(alert: Alert, exporter: str) -> Problems:
    """Yield a problem if Prometheus loads none of the monitors that may scrape the exporter.

    Args:
        alert: An alert on a Prometheus metric.
        exporter: The source of that metric, by its name in `schemas/data/alerts.yaml`.
    """
    cluster = alert.cluster
    targets = list(cluster.monitoring.scrape_targets)
    component = _strimzi_component(cluster, exporter)
    if component:
        targets = [target for target in targets if may_scrape(target, component)]
    verdicts = {target: is_selected(target) for target in targets}
    selected = [target for target in targets if verdicts[target].is_true]
    if selected == targets:
        return
    if component and any(map(has_strimzi_port, selected)):
        return
    for verdict in verdicts.values():
        if verdict.is_unknown:
            yield verdict
            return

    origins = alert.metric.origins + all_origins(verdicts.values())
    # Other platforms have monitors that the files do not show, such as those of a public chart.
    shows_all_monitors = bool(component) or cluster.platform == "kubernetes"
    if selected or not shows_all_monitors:
        yield unknown(phrase("monitoring.monitor-unselected"), *origins)
    else:
        yield Problem("resource-not-selected", origins, kind=targets[0].monitor)


def _strimzi_component(cluster: Cluster, exporter: str) -> str:
    """Return the component whose pods run an exporter, or "" if Strimzi does not run it."""
    if cluster.platform != "strimzi":
        return ""
    if exporter == "jmx":
        return "kafka"
    if exporter in map(exporter_of, cluster.related_services):
        return strimzi_lag_exporter(cluster).component
    return ""


def may_scrape(target: ScrapeTarget, component: str) -> bool:
    """Return whether a target may select the pods of a component of its Strimzi cluster.

    Args:
        target: A target that is attached to a Strimzi cluster.
        component: "kafka", or that of a lag exporter.
    """
    if _has_service_for(target, component):
        return True
    for label, value in _component_labels(target.cluster, component).items():
        if _rejects_label(target, label, value):
            return False
    return not misses_strimzi(target)


def _component_labels(cluster: Cluster, component: str) -> dict[str, str]:
    return {
        "strimzi.io/name": f"{cluster.name}-{component}",
        "strimzi.io/component-type": component,
        "app.kubernetes.io/name": component,
    }


def _has_custom_service(target: ScrapeTarget) -> bool:
    components = ("kafka", *(exporter.component for exporter in LAG_EXPORTERS))
    return any(_has_service_for(target, component) for component in components)


def _has_service_for(target: ScrapeTarget, component: str) -> bool:
    """Return whether a monitor may reach a component's pods through a Service in the files."""
    if _searches_other_namespaces(target):
        return False
    labels = _component_labels(target.cluster, component)
    labels["strimzi.io/cluster"] = target.cluster.name
    for selector in target.service_selectors:
        if not any(key in labels or key.startswith(_POD_LABEL_PREFIXES) for key in selector):
            continue  # It is the Service of another program.
        if all(_may_match(selector.get(key, actual), actual) for key, actual in labels.items()):
            return True
    return False


def _may_match(wanted: str, actual: str) -> bool:
    return bool(placeholder(wanted + actual)) or may_be_same_name(wanted, actual)


def _rejects_label(target: ScrapeTarget, label: str, actual: str) -> bool:
    """Return whether the selector of a monitor certainly requires another value of a label."""
    requirements = [[target.labels.get(label, actual)]]
    expressions = (
        target.resource.spec.find("selector.matchExpressions[]") if target.resource else []
    )
    for expression in expressions:
        values = expression.get("values")
        is_list = expression.get("operator").word == "In" and not values.is_open
        if is_list and expression.get("key").word == label:
            requirements.append([item.word or actual for item in values.items()])
    return not all(
        any(_may_match(wanted, actual) for wanted in accepted) for accepted in requirements
    )


def has_strimzi_port(target: ScrapeTarget) -> bool:
    """Return whether a target is a PodMonitor for the metrics port of Strimzi's pods."""
    return target.monitor == "PodMonitor" and not _STRIMZI_PORTS.isdisjoint(target.ports)


def _searches_other_namespaces(target: ScrapeTarget) -> bool:
    namespace = namespace_of(target.cluster)
    return bool(namespace and target.namespaces) and namespace not in target.namespaces


def misses_strimzi(target: ScrapeTarget) -> bool:
    """Return whether it is a monitor that certainly scrapes no pod of its Strimzi cluster."""
    cluster = target.cluster
    if _searches_other_namespaces(target):
        return True
    for label, actual in (("strimzi.io/cluster", cluster.name), ("strimzi.io/kind", "Kafka")):
        if _rejects_label(target, label, actual):
            return True
    return target in scraped_brokers(cluster) and bool(scraped_port(target).problems)


@check
def scraped_port(target: ScrapeTarget) -> Problems:
    """Yield the reason why a target has no metrics, unless an unknown agent may serve them.

    Raises:
        Undecided: It is unknown whether the node exposes metrics.
    """
    if target.monitor:
        yield from _strimzi_monitor(target)
        return
    member = scraped_member(target)
    if member is None or not target.port:
        return
    if problem := _network_problem(target, member):
        yield problem
    elif isinstance(member, RelatedService):
        yield from _exporter_port(target, member)
    elif problem := _other_protocol(target, member):
        yield problem
    elif member.container is None:
        yield from _doubtful_agent_port(target)
    else:
        yield from _agent_problems(target, member, member.container)


def _network_problem(target: ScrapeTarget, member: Node | RelatedService) -> Problem | None:
    if target.service is None or member.container is None or not is_unreachable(target):
        return None
    if is_loopback(target.host):
        return Problem("localhost", address=f"{member.container.service}:{target.port}")
    return Problem("other-network", server=target.service.container.service, service=member.name)


def is_unreachable(target: ScrapeTarget) -> bool:
    """Return whether the target's host is the container of Prometheus, or on another network."""
    if target.service is None or not target.host:
        return False
    if is_loopback(target.host):
        server = target.service.container
        return has_own_network(server) and not server.is_network_joined
    return target.host.lower() in target.service.isolated


def _exporter_port(target: ScrapeTarget, exporter: RelatedService) -> Problems:
    options = exporter.exporter_options
    if options and options.port and options.port != target.port:
        origins = (target.anchor, *options.origins)
        yield Problem("exporter-port-differs", origins, ports=(str(options.port),))


def _other_protocol(target: ScrapeTarget, node: Node) -> Problem | None:
    for listener in listeners(node):
        if listener.port.or_else(0) == target.port:
            origins = (target.anchor, *listener.port.origins)
            return Problem("kafka-listener", origins, listener=listener)
    if f"jmxremote.port={target.port} " in f"{_java_options(node)} ":
        return Problem("jmx-port")
    return None


def _java_options(node: Node) -> str:
    return " ".join(option.or_else("") for option in node.jvm_options)


def _doubtful_agent_port(target: ScrapeTarget) -> Problems:
    """Yield an unknown value if a job for the brokers misses the agents on their machine.

    That is no proof, because a machine can run a further exporter or a proxy.
    """
    ports = [agent_port(node) for node in _nodes_on_machine(target)]
    if all(ports) and target.port not in ports and may_be_jmx(target) and is_likely_jmx(target):
        reason = phrase("monitoring.agent-port", name=target.name, port=ports[0])
        yield unknown(reason, target.anchor)


def _agent_problems(target: ScrapeTarget, node: Node, container: Container) -> Problems:
    options = _java_options(node)
    agent_ports = tuple(AGENT_PORT.findall(options))
    if str(target.port) in agent_ports:
        return
    is_exposed = exposes_metrics(node)
    if is_exposed.need() and not agent_ports:
        return  # Another agent or a reporter may serve this port.

    origins = (target.anchor, *is_exposed.origins)
    if agent_ports:
        yield Problem("exporter-port-differs", origins, ports=agent_ports)
    elif any(_EXPORTER_VARIABLE.search(variable.name) for variable in container.variables):
        yield unknown(phrase("monitoring.image"), target.anchor)
    else:
        yield Problem("exporter-missing", origins)


def _strimzi_monitor(target: ScrapeTarget) -> Problems:
    # Only pods have the port: Strimzi's CHANGELOG.md for 0.20.0, and MetricsModel.
    if _has_custom_service(target):
        yield unknown(phrase("monitoring.custom-service", name=target.name), target.anchor)
    elif target.monitor == "ServiceMonitor":
        yield Problem("service-monitor")
    elif target.ports and not has_strimzi_port(target):
        yield Problem("pod-port-unknown")


@check
def log_delivery(node: Node) -> Problems:
    """Yield a problem if the platform delivers the broker's logs nowhere.

    Raises:
        Undecided: The logging settings of the cluster are unknown.
    """
    delivered = managed.managed_settings(node.cluster).logs_delivered
    if not delivered.need():
        yield Problem("delivery-disabled", delivered.origins, delivered=delivered)


@check
def jmx_exposure(node: Node) -> Problems:
    """Yield a problem if remote JMX requires no credentials.

    Raises:
        Undecided: The JMX options of the node are unknown.
    """
    port = open_jmx_port(node)
    if not port.need():
        return
    if runs_on_machine(node) or publishes_open_jmx(node).need():
        yield Problem("exposed", port.origins)
    else:
        yield Problem("unpublished", port.origins)


@fact
def debug_port(node: Node) -> Value[int]:
    """Return the port on which Java waits for debuggers from other hosts; 0 if there is none."""
    for option in node.jvm_options:
        match = _DEBUG_PORT.search(option.or_else(""))
        if match:
            return known(int(match[1]), *option.origins)
    return known(0, node.anchor)


@fact
def publishes_debug_port(node: Node) -> Value[bool]:
    """Return whether the port for debuggers is published beyond this machine."""
    return _publishes(node, debug_port(node))


@fact
def publishes_open_jmx(node: Node) -> Value[bool]:
    """Return whether the node's open JMX port is published beyond this machine."""
    return _publishes(node, open_jmx_port(node))


def _publishes(node: Node, port: Value[int]) -> Value[bool]:
    """Return whether a port of the node's container is published beyond this machine."""
    number = port.need()
    container = node.container
    if not number or container is None:
        return known(False, *port.origins)
    if container.network_mode.or_else("") == "host":
        return known(True, *container.network_mode.origins, *port.origins)
    for mapping in container.ports:
        if mapping.target.or_else(0) == number and not is_loopback(mapping.host_ip.get() or ""):
            return known(True, mapping.origin, *port.origins)
    return known(False, *port.origins)


@subject("scrape-target")
def scraped_brokers(cluster: Cluster) -> Iterable[ScrapeTarget]:
    """Return every address of a Kafka node or an exporter, and every monitor of Strimzi's pods."""
    targets = []
    for target in cluster.monitoring.scrape_targets:
        if scraped_member(target) or _selects_strimzi(target):
            targets.append(target)
    return targets


def _selects_strimzi(target: ScrapeTarget) -> bool:
    cluster = target.cluster
    if cluster.platform != "strimzi":
        return False
    if target.labels.get("strimzi.io/cluster", cluster.name) != cluster.name:
        return False
    selects_kind = target.labels.get("strimzi.io/kind") == "Kafka"
    selects_name = target.labels.get("strimzi.io/name") == f"{cluster.name}-kafka"
    return selects_kind or selects_name


@once
def scraped_member(target: ScrapeTarget) -> Node | RelatedService | None:
    """Return the Kafka node or the exporter for which a target's address is meant, if any."""
    if target.is_shared:
        return None
    cluster = target.cluster
    member = cluster.member(target.host) or _meant_by_loopback(target)
    if isinstance(member, Node):
        return member if member.software == "kafka" else None
    if member is not None:
        # In Kubernetes, the name is that of a Service, which has ports of its own.
        return member if exporter_of(member) and platform_of(cluster).runs_on_docker else None

    nodes = _nodes_on_machine(target)
    on_port = (node for node in nodes if _other_protocol(target, node))
    return next(on_port, nodes[0] if nodes else None)


def _nodes_on_machine(target: ScrapeTarget) -> list[Node]:
    if not platform_of(target.cluster).runs_on_hosts:
        return []
    nodes = (node for node in kafka_nodes(target.cluster) if node.container is None)
    return [node for node in nodes if _is_on(target, node)]


def _meant_by_loopback(target: ScrapeTarget) -> Node | RelatedService | None:
    """Return the member with the port of a target that is the container of Prometheus itself."""
    if not (is_loopback(target.host) and target.port and is_unreachable(target)):
        return None
    for service in target.cluster.related_services:
        if service.exporter_options and service.exporter_options.port == target.port:
            return service
    containers = (node for node in target.cluster.nodes if node.container)
    return next((node for node in containers if agent_port(node) == target.port), None)


@fact
def can_deliver_logs(node: Node) -> bool:
    """Return whether the node's platform delivers its logs on request."""
    return not managed.managed_settings(node.cluster).logs_delivered.is_absent
