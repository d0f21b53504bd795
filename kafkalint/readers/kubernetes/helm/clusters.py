"""Clusters built from the values of Helm releases."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from kafkalint.core.record import replace
from kafkalint.core.values import Value
from kafkalint.knowledge import charts
from kafkalint.model import Cluster, Node, RelatedService, Topic
from kafkalint.model.kubernetes.fields import Field
from kafkalint.model.kubernetes.resources import HelmRelease
from kafkalint.readers.interface import Reading, SourceFile, Workspace
from kafkalint.readers.kubernetes.helm import (
    bitnami_roles,
    bitnami_variables,
    confluent_pods,
    installations,
    may_set_values,
    private_charts,
    zookeeper_pods,
)
from kafkalint.readers.kubernetes.helm.chart_values import ChartValues
from kafkalint.syntax.tree_node import nested

_ROLES = (24, 0, 0)
"""The first chart of bitnami/kafka with a server.properties and pods for each role."""


def read_files(files: Sequence[SourceFile], workspace: Workspace) -> Reading:
    """Build the clusters that the Helm releases in these files install."""
    reading, files = Reading(), [*filter(may_set_values, files)]
    clusters = [cluster(values) for values in installations.find(files, workspace, reading.notices)]
    reading.clusters.extend(built for built in clusters if built is not None)
    return reading


def cluster(values: ChartValues) -> Cluster | None:
    """Build the cluster of a release, or return None if it has no nodes."""
    if not values.chart.is_covered:
        values = values._replace(unseen=f"kafkalint has no data for {values.chart.title}")
    nodes = tuple(_nodes(values))
    if not nodes:
        return None
    path, chart = values.place.path, values.chart
    release = HelmRelease(chart.title, values.place, chart, values.root, values.key, values.outside)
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
    if values.unit is None:
        return built
    in_unit = built.in_unit(values.unit)
    return replace(in_unit, id=built.id) if values.unit.uses_defaults else in_unit


def _nodes(values: ChartValues) -> Iterator[Node]:
    if values.chart.name == charts.CONFLUENT:
        yield from confluent_pods.nodes(values)
        return
    if values.chart.name == charts.PRIVATE:
        yield from private_charts.nodes(values)
        return
    generation = bitnami_roles if values.chart.oldest >= _ROLES else bitnami_variables
    yield from generation.nodes(values)
    if values.chart.ignores("zookeeper"):
        return
    ensemble = ("zookeeper", "replicaCount", "/bitnami/zookeeper/data")
    if values.ensemble is None or values.flag("zookeeper.enabled").or_else(True):
        yield from zookeeper_pods.nodes(values, *ensemble)
    else:  # the same chart as the bundled one, so its defaults apply
        own = values.ensemble.node
        root = values.ensemble._replace(node=own and nested(["zookeeper"], own))
        yield zookeeper_pods.node(values._replace(root=root), *ensemble)


def _exporters(values: ChartValues) -> Iterator[RelatedService]:
    for path in ("metrics.jmx.enabled", "metrics.kafka.enabled", "cp-kafka.prometheus.jmx.enabled"):
        if values.flag(path).or_else(False):
            yield RelatedService("the metrics exporter", values.field(path).place, role="exporter")


def _topics(values: ChartValues) -> Iterator[Topic]:
    """Yield the topics that the bitnami/kafka provisioning job creates."""
    if not values.flag("provisioning.enabled").or_else(False):
        return
    for item in values.field("provisioning.topics").items():
        yield Topic(
            item.get("name").text().or_else("?"),
            item.place,
            partitions=_count(values, item, "partitions", "numPartitions"),
            replicas=_count(values, item, "replicationFactor", "replicationFactor"),
            settings={key: field.text() for key, field in item.get("config").entries()},
        )


def _count(values: ChartValues, item: Field, key: str, default: str) -> Value[int]:
    count = item.get(key).integer()
    return values.number(f"provisioning.{default}") if count.is_absent else count
