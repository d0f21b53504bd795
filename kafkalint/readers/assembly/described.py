"""A running cluster held against files: which of the clusters that they describe it is."""

from __future__ import annotations

from collections.abc import Sequence

from kafkalint.core.errors import UsageError
from kafkalint.model import Cluster
from kafkalint.model.facts.drift import number


def described(clusters: Sequence[Cluster], running: Cluster) -> Cluster:
    """The one of `clusters` that describes `running`.

    Told by the cluster's id, then by nodes' ids and addresses and by topics; where only one
    cluster is described, that one. Raises UsageError where none is, where several fit alike, and
    where the one that is described has another id.
    """
    kafka = [
        cluster
        for cluster in clusters
        if cluster.declared_topics or any(node.software == "kafka" for node in cluster.nodes)
    ]
    if not kafka:
        raise UsageError("these files describe no Kafka cluster to compare with the running one")
    likeness = {cluster: _likeness(cluster, running) for cluster in kafka}
    theirs, ours = _id(kafka[0]), _id(running)
    if len(kafka) == 1 and theirs and ours and theirs != ours:
        raise UsageError(
            f"these files describe cluster {theirs}, but the running cluster is {ours}",
            remedy="pass the files of the running cluster: --against PATH",
        )
    best = max(likeness.values())
    fitting = [cluster for cluster in kafka if likeness[cluster] == best]
    if len(kafka) == 1 or (len(fitting) == 1 and best > (0, 0)):
        return fitting[0]
    names = ", ".join(cluster.id for cluster in fitting[:5])
    raise UsageError(
        f"these files describe {len(kafka)} clusters, and none clearly matches the running one: "
        f"{names}",
        remedy="pass only that cluster's files: --against PATH",
    )


def is_recognised(described: Cluster, running: Cluster) -> bool:
    """Whether something in the files shows that they describe the running cluster."""
    return _likeness(described, running) > (0, 0)


def _id(cluster: Cluster) -> str:
    """The cluster's ID; "" if unknown."""
    value = cluster.metadata.get("cluster.id")
    return str(value.data) if value is not None and value.is_known else ""


def _likeness(cluster: Cluster, running: Cluster) -> tuple[int, int]:
    """How much is the same: the cluster's id, then nodes, addresses and topics."""
    is_same = _id(cluster) != "" and _id(cluster) == _id(running)
    return int(is_same), len(_marks(cluster) & _marks(running))


def _marks(cluster: Cluster) -> set[str]:
    marks = {f"topic {topic.name}" for topic in cluster.declared_topics}
    for node in cluster.nodes:
        marks.add(f"node {number(node)}")
        for key in ("advertised.listeners", "listeners"):
            value = node.settings.get(key)
            if value is not None and value.is_known:
                marks.update(part.strip() for part in value.data.split(","))
    return marks - {"node None"}
