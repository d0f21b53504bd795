"""The scope of a report: files that the user named, and what belongs to no Kafka cluster."""

from collections.abc import Callable, Iterable, Iterator, Sequence, Set
from dataclasses import replace

from kafkalint.assembly.ensembles import is_ensemble, uses_zookeeper
from kafkalint.core.notices import Notice
from kafkalint.core.phrases import NO_REASON, Reason, phrase, verbatim
from kafkalint.core.values import Origin
from kafkalint.knowledge.roles import ServiceRole
from kafkalint.model import Cluster
from kafkalint.model.facts import once
from kafkalint.model.facts.nodes import brokers, is_sample
from kafkalint.model.inputs import UnreadInput
from kafkalint.workspace.exclusion import TEST_DATA

_ALERTS = phrase("input.alerts")
_SAMPLE = phrase("input.unchanged-sample")
_FOREIGN_ZOOKEEPER_KEYS = ("input.serves-other-programs", "input.zookeeper-of-others")
_OBSERVERS: frozenset[ServiceRole] = frozenset({"ui", "exporter", "collector", "host"})
"""The roles of services that are not Kafka's own resources."""


def without_samples(
    clusters: Sequence[Cluster], named_files: Set[str]
) -> tuple[list[Cluster], list[Notice]]:
    """Return the clusters without Kafka's unchanged sample files, and a notice for each of those.

    A sample is a reference copy only beside another cluster. Alone, declared or in `named_files`,
    it is audited like any file.
    """
    if not any(brokers(cluster) and not is_sample(cluster) for cluster in clusters):
        return list(clusters), []
    audited = []
    notices = []
    for cluster in clusters:
        is_requested = cluster.configured.declaration or named_files & {*cluster.files}
        if is_sample(cluster) and not is_requested:
            notices.append(Notice("skipped", cluster.path, 0, _SAMPLE))
        else:
            audited.append(cluster)
    return audited, notices


def mark_fixtures(clusters: Iterable[Cluster], named_files: Set[str]) -> Iterator[Cluster]:
    """Yield the clusters, with test fixtures marked as incomplete unless the user named them.

    Fixtures that only configure clients are dropped. Tests run Compose projects as they are.
    """
    unread = UnreadInput(phrase("unknown.fixture"), phrase("advice.name-file"))
    for cluster in clusters:
        is_fixture = cluster.files and all(map(TEST_DATA.match, cluster.files))
        if not is_fixture or cluster.platform == "compose" or named_files & {*cluster.files}:
            yield cluster
        elif cluster.nodes or not cluster.related_services:
            yield replace(
                cluster, gaps=replace(cluster.gaps, unread=(*cluster.gaps.unread, unread))
            )


def context_file_filter(beside: Set[str]) -> Callable[[Cluster, Sequence[Origin]], bool]:
    """Return a predicate that hides findings located only in the context files `beside`.

    If the user passes one server.properties of three, the other two complete the cluster but
    their findings are not reported.
    """

    @once
    def others(cluster: Cluster) -> set[str]:
        """Return the files of the nodes that the user did not request."""
        named_files = [node.files for node in cluster.nodes if not beside >= {*node.files}]
        return {path for node in cluster.nodes for path in node.files}.difference(*named_files)

    def is_shown(cluster: Cluster, places: Sequence[Origin]) -> bool:
        is_all = not beside or not places
        return is_all or any(origin.path not in others(cluster) for origin in places)

    return is_shown


def select_audited(
    assembled: Iterable[Cluster], named_files: Set[str]
) -> tuple[list[Cluster], list[Notice]]:
    """Return what is audited, and a notice for everything else.

    ZooKeeper, alerts and consoles may belong to another system, so without a cluster they are
    audited only if one of their files is in `named_files`.
    """
    audited = []
    unattached = []
    for cluster in assembled:
        subject = NO_REASON if cluster.is_kafka else _foreign_subject(cluster)
        if not subject or not named_files.isdisjoint(cluster.used_files):
            audited.append(cluster)
        else:
            unattached.append((cluster, subject))

    audited_files = {path for cluster in audited for path in cluster.files}
    is_zookeeper_used = any(map(uses_zookeeper, audited))
    notices = []
    for cluster, subject in unattached:
        anchor = cluster.anchor
        is_part = anchor.path in audited_files and subject != _ALERTS  # The rest is checked.
        if is_zookeeper_used and is_ensemble(cluster):
            path, line = (anchor.path, anchor.line) if is_part else (cluster.path, 0)
            notices.append(Notice("skipped", path, line, phrase("input.unmatched-zookeeper")))
        elif is_part:
            reason = phrase("input.unused-part", subject=subject)
            notices.append(Notice("skipped", anchor.path, anchor.line, reason))
        else:
            reason = phrase("input.unattached", subject=subject)
            notices.append(Notice("skipped", cluster.path, 0, reason))
    return audited, notices


def is_about_unattached_alerts(notice: Notice) -> bool:
    """Return whether a notice reports alerts that belong to no cluster."""
    reason = notice.find("input.unattached")
    return bool(reason) and reason.value("subject") == _ALERTS


def without_foreign_zookeepers(
    notices: Iterable[Notice], audited: Sequence[Cluster]
) -> list[Notice]:
    """Drop the notices about the ZooKeeper of other programs if there is a Kafka cluster.

    They only explain why a run finds nothing.
    """
    if not any(cluster.is_kafka for cluster in audited):
        return list(notices)
    return [notice for notice in notices if not any(map(notice.find, _FOREIGN_ZOOKEEPER_KEYS))]


def _foreign_subject(cluster: Cluster) -> Reason:
    roles = {service.role for service in cluster.related_services}
    if roles - _OBSERVERS or cluster.acls or cluster.managed:
        return NO_REASON
    if cluster.nodes:
        return verbatim("ZooKeeper")
    if roles:
        return phrase("input.console-or-exporter")
    return _ALERTS if cluster.monitoring.alerts else NO_REASON
