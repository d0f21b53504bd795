"""The Helm chart that installs a cluster."""

from __future__ import annotations

from kafkalint.knowledge.charts import Chart
from kafkalint.model import Cluster
from kafkalint.model.facts import fact
from kafkalint.model.kubernetes.resources import HelmRelease


def chart_of(cluster: Cluster) -> Chart | None:
    """Return the chart whose values describe the cluster, if any."""
    return next((item.chart for item in cluster.resources if isinstance(item, HelmRelease)), None)


@fact
def chart_name(cluster: Cluster) -> str:
    """Return the name of the cluster's Helm chart, such as "bitnami-kafka", or "" if none."""
    chart = chart_of(cluster)
    return chart.name if chart else ""
