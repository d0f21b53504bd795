"""What is deployed without being recognised by itself: rendered templates and listed manifests."""

from __future__ import annotations

import posixpath
from collections.abc import Iterator

from kafkalint.core import crashes
from kafkalint.core.errors import InputError
from kafkalint.core.notices import Notice
from kafkalint.core.record import replace
from kafkalint.model import Cluster
from kafkalint.readers.interface import SourceFile
from kafkalint.syntax.manifest_files import is_kustomization, is_named_manifest
from kafkalint.workspace.discovery import Claims, Discovery
from kafkalint.workspace.exclusion import Excluded, skips_folder
from kafkalint.workspace.workspace import Files


def rendered(
    discovered: Discovery, excluded: Excluded, files: Files, claims: Claims, notices: list[Notice]
) -> Iterator[tuple[str, SourceFile]]:
    """Render the charts around discovered files: the texts, each with a source that claims it.

    `files` then knows the charts. What belongs together is claimed together, as `helm template`
    gives it: a Service may not say that it is Kafka's.
    """
    folders = {files.chart_around(file.path) for file in discovered.files}
    if folders <= {None}:
        return
    from kafkalint.readers.kubernetes.helm import local_charts
    from kafkalint.readers.kubernetes.helm import releases as chart_releases

    def cut_short(path: str, reason: str) -> None:
        notices.append(Notice("unreadable", path, 0, reason))

    by_chart = chart_releases.deployed(discovered, files, notices)
    for folder in sorted(each for each in folders if each is not None):
        claimed: list[tuple[str, SourceFile]] = []
        with crashes.contained(notices, "rendering its templates", folder):
            if not local_charts.has_server(folder, files.read, files.below):
                continue
            releases = chart_releases.judged(folder, by_chart.get(folder or ".", []), files)
            values = [each.values for each in releases]
            chart = local_charts.render(folder, files.read, files.below, cut_short, values)
            value_files = frozenset().union(*(each.files for each in releases))
            files.charts.append(chart._replace(value_files=value_files))
            everything = "\n".join(text.content for text in chart.texts.values())
            names = claims(f"{folder}/templates/all.yaml", everything.encode())
            for path, text in chart.texts.items():
                is_named = not discovered.named_files or path in discovered.named_files
                if not excluded.ignores(path):
                    claimed += [(name, SourceFile(path, text, is_named, folder)) for name in names]
        yield from claimed


def with_value_files(cluster: Cluster, files: Files) -> Cluster:
    """`cluster` with the files that its chart took values from: a condition leaves no trace."""
    charts = (each for each in files.charts if not each.texts.keys().isdisjoint(cluster.files))
    paths = {path for each in charts for path in each.value_files}
    return replace(cluster, value_files=tuple(sorted(paths))) if paths else cluster


def listed(
    discovered: Discovery, excluded: Excluded, files: Files, claims: Claims, notices: list[Notice]
) -> Iterator[tuple[str, SourceFile]]:
    """The listed files that were not found by their names, each with a source that claims it."""
    taken: dict[tuple[str, str], SourceFile] = {}
    for file in discovered.files:
        if not is_kustomization(file.path):
            continue
        from kafkalint.readers.kubernetes import kustomize

        with crashes.contained(notices, "reading what it lists", file.path):
            try:
                for path in kustomize.resources(files.take(file.path, file.written)):
                    is_walked = not any(skips_folder(part, ()) for part in path.split("/")[:-1])
                    if (is_named_manifest(path) and is_walked) or excluded.ignores(path):
                        continue
                    if path in files.list(posixpath.dirname(path)) and (text := files.read(path)):
                        for name in claims(f"{path}.yaml", text.content.encode()):
                            taken[name, path] = SourceFile(path, text, file.named)
            except InputError as problem:
                where = problem.path or file.path
                notices.append(Notice("unreadable", where, problem.line, problem.message))
    claimed = {(name, file.path) for file in discovered.files for name in file.sources}
    return ((name, file) for (name, path), file in taken.items() if (name, path) not in claimed)
