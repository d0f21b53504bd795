"""Compares the alerts of a cluster and what scrapes it, wherever they are defined.

Adding or tuning them is safe. The rules of `monitoring` see only the loss of a required signal.
"""

from collections.abc import Callable, Hashable, Iterator, Sequence

from kafkalint.checks.changes.keys import Difference, changed_keys
from kafkalint.checks.monitoring.collection import scraped_member
from kafkalint.knowledge import signals
from kafkalint.model import Alert, Cluster, ScrapeTarget, Transition
from kafkalint.model.container import flatten
from kafkalint.model.facts.monitoring import is_enabled, notifies
from kafkalint.model.monitoring import MonitoringResource, Observer


def changed_observers(transition: Transition) -> Iterator[Difference]:
    """Yield the alerts and targets that are lost, and the labels by which they may be selected."""
    alerts = _pairs(_alerts(transition.base), _alerts(transition.head), _query, _metric)
    after = _targets(transition.head)
    targets = _pairs(_targets(transition.base), after, _selection, _exporter)
    discovers_targets = any(not target.monitor and not target.address.is_known for target in after)
    for alert, successor in alerts:
        if successor is None:
            yield Difference(alert.name, "removed", (alert.anchor,), "alert")
    for target, other in targets:
        if other is None and (target.monitor or not discovers_targets):
            yield Difference(target.name, "removed", (target.anchor,), "scrape target")

    pairs: list[tuple[Observer, Observer | None]] = [*alerts, *targets]
    resources = ((old.resource, new.resource) for old, new in pairs if new)
    for old_resource, new_resource in dict.fromkeys(resources):
        if old_resource and new_resource:
            yield from _changed_labels(old_resource, new_resource)


def _changed_labels(old: MonitoringResource, new: MonitoringResource) -> Iterator[Difference]:
    before = flatten(old.metadata.get("labels").node, "metadata.labels")
    after = flatten(new.metadata.get("labels").node, "metadata.labels")
    name = f"{new.kind} {new.metadata.get('name').word}".rstrip()
    for difference in changed_keys("observer", before, after):
        yield difference._replace(owner=name)


def _pairs[ObserverT: Observer](
    before: Sequence[ObserverT],
    after: Sequence[ObserverT],
    content: Callable[[ObserverT], Hashable],
    subject: Callable[[ObserverT], Hashable],
) -> list[tuple[ObserverT, ObserverT | None]]:
    """Pair each of the base with itself: unchanged, edited, renamed or both. None if it is gone."""
    successors: dict[ObserverT, ObserverT] = {}
    for key in (lambda item: (item.name, content(item)), lambda item: item.name, content, subject):
        taken = set(successors.values())
        available: dict[Hashable, list[ObserverT]] = {}
        for item in after:
            if item not in taken:
                available.setdefault(key(item), []).append(item)
        for item in before:
            if item not in successors and (candidates := available.get(key(item))):
                successors[item] = candidates.pop()
    return [(item, successors.get(item)) for item in before]


def _alerts(cluster: Cluster) -> list[Alert]:
    """Return the rules that may notify for a cluster, each once, however many metrics it has."""
    by_rule: dict[Hashable, Alert] = {}
    for alert in cluster.monitoring.alerts:
        is_own = not alert.unknown_cluster_reason or alert.shares_stack_with(cluster)
        if is_own and not is_enabled(alert).is_false and not notifies(alert).is_false:
            by_rule.setdefault((alert.name, alert.anchor), alert)
    return list(by_rule.values())


def _query(alert: Alert) -> Hashable:
    dimensions = frozenset(
        (name, str(value.known_part)) for name, value in alert.dimensions.items()
    )
    return alert.metric.known_part, dimensions, alert.threshold.known_part


def _metric(alert: Alert) -> Hashable:
    return alert.metric.known_part


def _targets(cluster: Cluster) -> list[ScrapeTarget]:
    targets = cluster.monitoring.scrape_targets
    return [target for target in targets if not target.is_omitted and _is_for_kafka(target)]


def _is_for_kafka(target: ScrapeTarget) -> bool:
    if scraped_member(target) or signals.exporter_called(target.name) not in ("", "node_exporter"):
        return True
    texts = (target.name, target.job, *target.labels, *target.labels.values())
    return signals.is_about_kafka(" ".join(texts))


def _selection(target: ScrapeTarget) -> Hashable:
    return target.address.known_part, frozenset(target.labels.items()), target.ports


def _exporter(target: ScrapeTarget) -> Hashable:
    return signals.exporter_called(target.name) or target.name
