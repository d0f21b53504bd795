"""The free text that users wrote, which reports must not translate."""

from kafkalint.core.values import Value
from kafkalint.model import Cluster
from kafkalint.model.facts import once


@once
def user_texts(cluster: Cluster) -> frozenset[str]:
    """Return the names and values that can look like a generated name: an alert "disk space"."""
    texts = {cluster.configured.declaration}
    for path in cluster.files:
        texts.add(path)
        texts.update(path.split("/"))
    for entity in (*cluster.declared_topics, *cluster.consumer_groups, *cluster.monitoring.alerts):
        texts.add(entity.name)

    values: list[Value[str]] = [acl.resource_name for acl in cluster.acls]
    for topic in cluster.declared_topics:
        values += topic.settings.values()
    for node in cluster.nodes:
        values += node.settings.values()
        if node.container is not None:
            values += [variable.value for variable in node.container.variables]
    texts.update(value.data for value in values if value.is_known)
    return frozenset(texts)
