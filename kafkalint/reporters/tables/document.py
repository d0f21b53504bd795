"""One view of the clusters of several reports, ready to be written."""

from collections.abc import Iterator, Mapping, Sequence
from typing import Literal, NamedTuple

from kafkalint.core.prefixes import common_prefix
from kafkalint.engine.cluster_names import display_names
from kafkalint.engine.report import Report
from kafkalint.model import Cluster
from kafkalint.reporters.localization import localize, say
from kafkalint.reporters.notices import notice_location
from kafkalint.reporters.tables.cells import Cells
from kafkalint.reporters.tables.differences import Difference, differences
from kafkalint.reporters.tables.settings import KeyFilter, SettingRow, setting_rows
from kafkalint.reporters.tables.topics import TopicTable, topic_table

View = Literal["topics", "settings", "diff"]


class ClusterView(NamedTuple):
    """A cluster, with the rows of the view `topics` or `settings`.

    Attributes:
        directory: The one that has all its files, with a slash at its end; or "".
    """

    name: str
    environment: str
    directory: str
    topics: TopicTable = TopicTable([], [])
    settings: Sequence[SettingRow] = ()


class Document(NamedTuple):
    """A view. Its `notes` name what was not read or evaluated, and so may change a value."""

    view: View
    is_complete: bool
    clusters: list[ClusterView]
    differences: list[Difference]
    notes: list[str]


def build(view: View, reports: Mapping[Report, str], patterns: Sequence[str] = ()) -> Document:
    """Return a view in the report language.

    Args:
        view: What to show.
        reports: The audits, each with the name of its only cluster, or else "".
        patterns: The values of `--key`.
    """
    sides = [Cells(report, cluster) for report in reports for cluster in report.kafka_clusters]
    names = display_names([cells.cluster for cells in sides])
    keys = KeyFilter(patterns)
    clusters = []
    for cells in sides:
        name = reports[cells.report] or names[cells.cluster]
        clusters.append(_cluster_view(cells, name, view, keys))

    notes = [note for report in reports for note in _notices(report)]
    notes += [note for cells in sides for note in _unevaluated(cells)]
    return Document(
        view=view,
        is_complete=not any(report.incomplete or report.crashes for report in reports),
        clusters=clusters,
        differences=differences(sides) if view == "diff" and len(sides) > 1 else [],
        notes=list(dict.fromkeys(notes)),
    )


def _cluster_view(cells: Cells, name: str, view: View, keys: KeyFilter) -> ClusterView:
    environment = cells.report.environment_of(cells.cluster).name
    cluster = ClusterView(cells.report.hide(name), environment, _directory(cells.cluster))
    if view == "topics":
        return cluster._replace(topics=topic_table(cells))
    if view == "settings":
        return cluster._replace(settings=list(setting_rows(cells, keys)))
    return cluster


def _directory(cluster: Cluster) -> str:
    paths = {*cluster.used_files, *(topic.anchor.path for topic in cluster.declared_topics)}
    shared = common_prefix([path.split("/")[:-1] for path in paths if path] or [[]])
    return "".join(f"{name}/" for name in shared)


def _notices(report: Report) -> Iterator[str]:
    for notice in report.notices_and_hints:
        if report.is_incomplete_for(notice) or notice.deployment or notice.kind in ("bug", "hint"):
            yield ": ".join(filter(None, (notice_location(notice), localize(notice.text))))


def _unevaluated(cells: Cells) -> Iterator[str]:
    cluster = cells.cluster
    unread_inputs = [
        *cluster.gaps.unread,
        *(item for node in cluster.nodes for item in node.unread),
    ]
    for unread in unread_inputs:
        yield cells.reason(unread.reason)
    for caveat in cluster.gaps.caveats:
        if caveat.requirements != ("monitoring",):
            yield cells.reason(caveat.reason)
    for alteration in cluster.gaps.alterations:
        origin = alteration.origin
        yield say("show.may-alter", program=alteration.program, path=origin.path, line=origin.line)
