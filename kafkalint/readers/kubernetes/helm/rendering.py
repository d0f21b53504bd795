"""Rendering of the local Helm charts among the discovered files."""

from __future__ import annotations

from collections.abc import Iterable
from typing import TYPE_CHECKING

from kafkalint.core import crashes
from kafkalint.core.notices import Notice
from kafkalint.core.record import replace
from kafkalint.model import Cluster
from kafkalint.readers.interface import SourceFile
from kafkalint.workspace.discovery import Claims, Discovery
from kafkalint.workspace.exclusion import Excluded
from kafkalint.workspace.workspace import Files

if TYPE_CHECKING:
    from kafkalint.readers.kubernetes.helm.local_charts import RenderedChart


def render_charts(
    discovered: Discovery, excluded: Excluded, files: Files, claims: Claims, notices: list[Notice]
) -> tuple[list[RenderedChart], list[tuple[str, SourceFile]]]:
    """Render the charts that contain discovered files, and register them in `files`.

    A chart's manifests are claimed together, because a Service alone may not mention Kafka.

    Returns:
        The charts, and a (reader name, file) pair for every claim of a rendered manifest.
    """
    folders = {files.enclosing_chart(file.path) for file in discovered.files}
    if folders <= {None}:
        return [], []
    from kafkalint.readers.kubernetes.helm import local_charts
    from kafkalint.readers.kubernetes.helm import releases as chart_releases

    def cut_short(path: str, reason: str) -> None:
        notices.append(Notice("unreadable", path, 0, reason))

    charts: list[RenderedChart] = []
    claimed: list[tuple[str, SourceFile]] = []
    by_chart = chart_releases.deployed(discovered, files, notices)
    for folder in sorted(path for path in folders if path is not None):
        with crashes.contained(notices, "rendering its templates", folder):
            if not local_charts.has_server(folder, files.read, files.below):
                continue
            releases = chart_releases.releases_to_audit(
                folder, by_chart.get(folder or ".", []), files
            )
            values = [release.values for release in releases]
            chart = local_charts.render(folder, files.read, files.below, cut_short, values)
            value_files = frozenset().union(*(release.files for release in releases))
            files.charts.append(chart)
            charts.append(chart._replace(value_files=value_files))
            everything = "\n".join(text.content for text in chart.texts.values())
            names = claims(f"{folder}/templates/all.yaml", everything.encode())
            for path, text in chart.texts.items():
                is_named = not discovered.named_files or path in discovered.named_files
                if not excluded.ignores(path):
                    claimed += [(name, SourceFile(path, text, is_named, folder)) for name in names]
    return charts, claimed


def with_value_files(cluster: Cluster, charts: Iterable[RenderedChart]) -> Cluster:
    """Return the cluster with its chart's values files, even those only used in conditions."""
    used = (chart for chart in charts if not chart.texts.keys().isdisjoint(cluster.files))
    paths = {path for chart in used for path in chart.value_files}
    return replace(cluster, value_files=tuple(sorted(paths))) if paths else cluster
