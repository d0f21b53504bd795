"""The subjects that the review of an edit has to evaluate."""

from copy import copy

from kafkalint.fixes.loads import Load
from kafkalint.model import Cluster, Entity, Topic


class Focus:
    """Leaves out the other topics if edits change nothing but topics, as their results stay."""

    def __init__(self, base: Load, head: Load) -> None:
        self._skipped: set[Entity] = set()
        edited = head.difference_from(base).edited_topics()
        if edited is None or len(base.clusters) != len(head.clusters):
            return
        for number, versions in enumerate(zip(base.clusters, head.clusters, strict=True)):
            # Several declarations can have one name, and rules compare them.
            names: set[str] = set()
            for cluster in versions:
                topics = enumerate(cluster.declared_topics)
                names.update(topic.name for index, topic in topics if (number, index) in edited)
            for cluster in versions:
                self._skip_others(cluster, names)

    def _skip_others(self, cluster: Cluster, names: set[str]) -> None:
        kept: list[Topic] = []
        others: list[Topic] = []
        for topic in cluster.declared_topics:
            is_kept = topic.name in names or topic.kind != "declared"
            (kept if is_kept else others).append(topic)
        anchors = {topic.anchor for topic in others} - {topic.anchor for topic in kept}
        self._skipped.update(others)
        self._skipped.update(part for part in cluster.resources if part.anchor in anchors)

    def includes(self, entity: Entity) -> bool:
        """Return whether the edits may change the results for a subject."""
        return entity not in self._skipped and getattr(entity, "topic", None) not in self._skipped

    def view(self, cluster: Cluster) -> Cluster:
        """Return the cluster without the topics that stay the same."""
        if not self._skipped:
            return cluster
        view = copy(cluster)  # `replace` would attach the nodes and topics to the view.
        object.__setattr__(view, "memo", {})
        for name in ("declared_topics", "resources"):
            object.__setattr__(view, name, tuple(filter(self.includes, getattr(cluster, name))))
        return view
