"""Clusters from the values of known charts, with the pods of cp-helm-charts and ZooKeeper.

Source for cp-helm-charts: charts/cp-kafka/templates/statefulset.yaml.
"""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from kafkalint.core.obstacles import RenderObstacle
from kafkalint.core.phrases import Reason, phrase
from kafkalint.core.values import Origin, Value, absent, known, unknown
from kafkalint.interpreters.key_tables import key_table
from kafkalint.knowledge import charts
from kafkalint.knowledge.images.jvm import heap_conflicts
from kafkalint.model import Cluster, Container, Node, Pod, RelatedService, Topic
from kafkalint.model.inputs import Caveat, UnreadInput
from kafkalint.model.kubernetes.objects import Field
from kafkalint.model.kubernetes.resources import HelmRelease
from kafkalint.readers.helm import (
    bitnami,
    bitnami_failures,
    bitnami_monitoring,
    installations,
    may_set_values,
    private_charts,
)
from kafkalint.readers.helm.chart_values import ChartValues, role_definition
from kafkalint.readers.interface import Reading, SourceFile
from kafkalint.readers.kubernetes import node_parts
from kafkalint.readers.kubernetes.node_parts import ListenerSpec, supplied
from kafkalint.syntax.tree_node import Scalar, nested
from kafkalint.workspace.access import Workspace

_ROLES_SINCE = (24, 0, 0)
"""The first chart of bitnami/kafka with a server.properties and pods for each role."""

_CONFLUENT_SUPPLIED = frozenset({"broker.id", "node.id", "advertised.listeners", "log.dirs"})
_REPORTER = "io.confluent.metrics.reporter.ConfluentMetricsReporter"
_LISTENER_KEYS = {"listeners", "listener.security.protocol.map", "advertised.listeners"}


def read_files(files: Sequence[SourceFile], workspace: Workspace) -> Reading:
    """Build the clusters that the Helm releases in these files install."""
    reading = Reading()
    files = [*filter(may_set_values, files)]
    clusters = [cluster(values) for values in installations.find(files, workspace, reading.notices)]
    reading.clusters.extend(built for built in clusters if built is not None)
    return reading


def cluster(values: ChartValues) -> Cluster | None:
    """Build the cluster of a release, or return None if it has no nodes."""
    if not values.chart.is_covered:
        values = values._replace(unseen=phrase("unknown.no-data", source=values.chart.title))
    nodes = tuple(_nodes(values))
    if not nodes:
        return None
    path = values.place.path
    chart = values.chart
    if not chart.is_covered:
        templates = UnreadInput(
            values.unseen, values.advice or RenderObstacle().offer(), frozenset()
        )
        nodes = tuple(replace(node, unread=(*node.unread, templates)) for node in nodes)
    is_bitnami = chart.name == charts.BITNAMI
    has_roles = is_bitnami and chart.oldest >= _ROLES_SINCE
    release = HelmRelease(
        chart.title,
        values.place,
        chart,
        values.root,
        values.key,
        values.outside,
        values.parent_keys,
        bitnami.other_images(values, nodes) if is_bitnami else {},
        bitnami.ignored_client_auth(values) if has_roles else {},
        tuple(bitnami_failures.unbound_ports(values, nodes[0])) if is_bitnami else (),
        bitnami.generated_users(values, has_roles=has_roles) if is_bitnami else absent(),
    )
    built = Cluster(
        "kafka",
        nodes[0].anchor,
        id=f"{path}#kafka",
        platform="kubernetes" if values.chart.name == charts.PRIVATE else "helm",
        nodes=nodes,
        declared_topics=tuple(_topics(values)),
        related_services=tuple(_exporters(values)),
        files=values.files,
        resources=(release,),
    )
    built = built.with_caveats(_caveats(values, nodes))
    if is_bitnami:
        built = bitnami_monitoring.with_monitoring(built, values)
    if values.unit is None:
        return built
    in_unit = built.in_unit(values.unit)
    return replace(in_unit, id=built.id) if values.unit.uses_defaults else in_unit


def _caveats(values: ChartValues, nodes: Sequence[Node]) -> Iterator[Caveat]:
    yield from values.caveats
    if values.chart.name == charts.PRIVATE:
        return
    for caveat in key_table(values.chart.name).caveats(values.root.node):
        top_level_key = caveat.name.partition(".")[0]
        if not values.chart.ignores(top_level_key):
            yield caveat
    if values.chart.name == charts.BITNAMI:
        yield from bitnami.caveats(values, nodes)


def _nodes(values: ChartValues) -> Iterator[Node]:
    if values.chart.name == charts.CONFLUENT:
        yield from _confluent_nodes(values)
        return
    if values.chart.name == charts.PRIVATE:
        yield from private_charts.nodes(values)
        return
    if values.chart.oldest >= _ROLES_SINCE:
        yield from bitnami.nodes_by_role(values)
    else:
        yield from bitnami.legacy_nodes(values)
    if values.chart.ignores("zookeeper"):
        return
    ensemble = ("zookeeper", "replicaCount", "/bitnami/zookeeper/data")
    if values.ensemble is None or values.flag("zookeeper.enabled").or_else(True):
        errors = tuple(bitnami_failures.read_only_errors(values, "zookeeper"))
        for node in _zookeeper_nodes(values, *ensemble):
            yield replace(node, refusals=errors)
    else:  # the same chart as the bundled one, so its defaults apply
        ensemble_node = values.ensemble.node
        root = values.ensemble._replace(node=ensemble_node and nested(["zookeeper"], ensemble_node))
        yield _zookeeper_node(values._replace(root=root), *ensemble)


def _exporters(values: ChartValues) -> Iterator[RelatedService]:
    for path in ("metrics.jmx.enabled", "cp-kafka.prometheus.jmx.enabled"):
        if values.flag(path).or_else(False):
            yield RelatedService("the JMX exporter", values.field(path).place, role="exporter")
    if bitnami_monitoring.has_kafka_exporter(values).is_true:
        origin = values.field("metrics.kafka.enabled").place
        yield RelatedService("Kafka Exporter", origin, role="exporter")


def _topics(values: ChartValues) -> Iterator[Topic]:
    """Yield the topics that the bitnami/kafka provisioning job creates."""
    is_enabled = values.flag("provisioning.enabled")
    if is_enabled.is_false or is_enabled.is_absent:
        return
    for item in values.field("provisioning.topics").items():
        name = item.get("name")
        title = name.node.text.strip() if isinstance(name.node, Scalar) else "?"
        if is_enabled.is_unknown:
            yield _possible_topic(title, item.place, is_enabled.reason)
            continue
        yield Topic(
            title,
            item.place,
            unnamed=name.reason,
            partitions=_count(values, item, "partitions", "numPartitions"),
            replicas=_count(values, item, "replicationFactor", "replicationFactor"),
            settings={key: field.text() for key, field in item.get("config").entries()},
        )


def _possible_topic(title: str, origin: Origin, reason: Reason) -> Topic:
    """Return a topic that may not be created, so that none of its values proves anything."""
    count = unknown(reason, origin)
    return Topic(
        title, origin, partitions=count, replicas=count, incomplete_reason=reason, unnamed=reason
    )


def _count(values: ChartValues, item: Field, key: str, default: str) -> Value[int]:
    count = item.get(key).integer()
    return values.number(f"provisioning.{default}") if count.is_absent else count


def _confluent_nodes(values: ChartValues) -> Iterator[Node]:
    """Yield the broker and ZooKeeper nodes that the values enable."""
    if values.flag("cp-kafka.enabled").or_else(True):
        yield _confluent_brokers(values)
    yield from _zookeeper_nodes(values, "cp-zookeeper", "servers", "/var/lib/zookeeper/data")


def _confluent_brokers(values: ChartValues) -> Node:
    kafka = values.field("cp-kafka")
    overrides = values.field("cp-kafka.configurationOverrides")
    image = values.image("cp-kafka.image", "cp-kafka.imageTag")
    why = phrase("platform.sets", source=values.chart.title)
    written = values.properties("cp-kafka.configurationOverrides")
    if image.repository.endswith("/cp-enterprise-kafka"):
        reporter = supplied(_REPORTER, overrides.place, why)
        written = {"metric.reporters": reporter, **written}
    protocol = supplied("PLAINTEXT", kafka.place, why)
    port = known(9092, kafka.place)
    listener = ListenerSpec("PLAINTEXT", "client", protocol, port, kafka.place)
    return node_parts.node(
        "cp-kafka",
        values.anchor("cp-kafka.brokers"),
        [listener] if _LISTENER_KEYS.isdisjoint(written) else None,
        [values.directory("cp-kafka.", "/opt/kafka/data-0/logs")],
        settings={
            "offsets.topic.replication.factor": supplied("3", overrides.place, why),
            "zookeeper.connect": supplied("cp-zookeeper:2181", overrides.place, why),
            **written,
        },
        supplied=_CONFLUENT_SUPPLIED,
        version=node_parts.kafka_version(image),
        container=Container(
            service="cp-kafka",
            image=image,
            memory_limit=kafka.get("resources", "limits", "memory").quantity(),
        ),
        replicas=values.number("cp-kafka.brokers"),
        separation=known("preferred", kafka.place),
        pod=Pod(workload=known("StatefulSet", kafka.place), evictable=absent(kafka.place)),
        settings_anchor=overrides.place,
        jvm_options=(values.text("cp-kafka.heapOptions"),),
        refusals=tuple(heap_conflicts([values.text("cp-kafka.heapOptions")])),
        definition=lambda: role_definition(values, "cp-kafka."),
        files=values.files,
    )


def _zookeeper_nodes(values: ChartValues, path: str, count: str, directory: str) -> Iterator[Node]:
    """Yield one node for the ensemble configured at `path` if it is enabled."""
    if values.flag(f"{path}.enabled").or_else(False):
        yield _zookeeper_node(values, path, count, directory)


def _zookeeper_node(values: ChartValues, path: str, count: str, directory: str) -> Node:
    """Return one node for the ensemble configured at `path`; `count` is its replicas key."""
    replicas = values.number(f"{path}.{count}")
    if replicas.is_absent:
        replicas = known(1, *replicas.origins, reason=phrase("chart.one-server"))
    return node_parts.node(
        "ZooKeeper",
        values.anchor(f"{path}.{count}"),
        None,
        [values.directory(f"{path}.", directory)],
        software="zookeeper",
        incomplete_reason=phrase("chart.zookeeper"),
        replicas=replicas,
        definition=lambda: role_definition(values, f"{path}."),
        files=values.files,
    )
