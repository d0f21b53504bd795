"""The third stage of an audit: the parts of all units become whole clusters."""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

from kafkalint.audit.options import Options
from kafkalint.audit.reading import Parts
from kafkalint.core import crashes
from kafkalint.core.notices import Notice
from kafkalint.core.visible import visible
from kafkalint.model import Cluster
from kafkalint.readers.assembly import brokerless, join, named_files
from kafkalint.workspace.workspace import Files


class Linked(NamedTuple):
    """The clusters to evaluate, notices about their files, and the files that were used."""

    clusters: tuple[Cluster, ...]
    notices: tuple[Notice, ...]
    files: Files


def link(units: Sequence[Parts], options: Options) -> Linked:
    """Join nodes, ensembles, mirrors and alerts to their clusters."""
    (parts,), configuration = units, options.configuration
    notices: list[Notice] = []
    nothing: tuple[Cluster, ...] = ()
    clusters = crashes.skip_crash(
        lambda clusters: join.assemble(clusters, options.kafka_version, configuration.clusters),
        parts.reading.clusters,
        nothing,
        lambda error, cluster: notices.append(
            crashes.notice(error, f"assembling the cluster {cluster.name}", cluster.anchor.path)
        ),
    )
    alerts, targets = parts.reading.alerts, parts.reading.scrape_targets
    if alerts or targets:
        from kafkalint.readers.assembly import monitoring

        clusters = monitoring.attach_alerts(clusters, alerts, configuration.alerts)
        clusters = monitoring.attach_scrape_targets(clusters, targets, configuration.alerts)
    named = parts.named_files
    selected = filter(parts.selects, configuration.applied_to(clusters))
    audited, unattached = brokerless.select(selected, named)
    clusters = tuple(
        named_files.collapse_sample_cluster(cluster, named)
        for cluster in named_files.mark_fixtures(audited, named)
    )
    notices = sorted({*notices, *unattached, *parts.notices(clusters)})
    # Escape line breaks, so that quoted text cannot pass for advice.
    shown = tuple(notice._replace(message=visible(notice.message)) for notice in notices)
    return Linked(clusters, shown, parts.files)
