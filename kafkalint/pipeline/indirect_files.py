"""What is deployed without being recognised by itself: rendered templates and listed manifests."""

from __future__ import annotations

import posixpath
from collections.abc import Iterator
from contextlib import suppress

from kafkalint.errors import InputError
from kafkalint.files.discovery import Claims, Discovery
from kafkalint.files.environment_files import DEVELOPMENT, telling_word
from kafkalint.files.exclusion import Excluded, skips_folder
from kafkalint.files.workspace import Files
from kafkalint.findings import Notice
from kafkalint.formats.tree_node import Mapping
from kafkalint.kubernetes.manifest_files import is_kustomization, is_named_manifest
from kafkalint.safety import bugs
from kafkalint.source_interface import SourceFile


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
    from kafkalint.kubernetes import own_charts  # few checks need it

    def cut_short(path: str, reason: str) -> None:
        notices.append(Notice("unreadable", path, 0, reason))

    by_chart = _release_values(discovered, files, notices)
    for folder in sorted(each for each in folders if each is not None):
        claimed: list[tuple[str, SourceFile]] = []
        with bugs.contained(notices, "rendering its templates", folder):
            values = by_chart.get(folder or ".", [])
            chart = own_charts.render(folder, files.read, files.below, cut_short, values)
            files.charts.append(chart)
            everything = "\n".join(text.content for text in chart.texts.values())
            names = claims(f"{folder}/templates/all.yaml", everything.encode())
            for path, text in chart.texts.items():
                is_named = not discovered.named_files or path in discovered.named_files
                if not excluded.ignores(path):
                    claimed += [(name, SourceFile(path, text, is_named, folder)) for name in names]
        yield from claimed


def _release_values(
    discovered: Discovery, files: Files, notices: list[Notice]
) -> dict[str, list[Mapping]]:
    """What each application of Argo CD sets for a chart of the project, by the chart's folder.

    Those for development count only where there are no others.
    """
    by_chart: dict[str, list[Mapping]] = {}
    trials: dict[str, list[Mapping]] = {}
    for file in discovered.files:
        if b"Application" not in file.content or not file.path.endswith((".yaml", ".yml")):
            continue
        if files.trust_group(file.path):  # a step's values are not for a stranger's templates
            continue
        from kafkalint.kubernetes import objects
        from kafkalint.sources.helm import deployed_charts

        kind = trials if telling_word(file.path).lower() in DEVELOPMENT else by_chart
        with bugs.contained(notices, "reading what it installs", file.path), suppress(InputError):
            for each in objects.read(files.take(file.path, file.content)).objects:
                for chart in (
                    deployed_charts.read(each, files) if each.kind == "Application" else ()
                ):
                    if chart.path and chart.written.entries:
                        kind.setdefault(posixpath.normpath(chart.path), []).append(chart.written)
    return trials | by_chart


def listed(
    discovered: Discovery, excluded: Excluded, files: Files, claims: Claims, notices: list[Notice]
) -> Iterator[tuple[str, SourceFile]]:
    """The listed files that were not found by their names, each with a source that claims it."""
    taken: dict[tuple[str, str], SourceFile] = {}
    for file in discovered.files:
        if not is_kustomization(file.path):
            continue
        from kafkalint.kubernetes import kustomize  # few checks need it

        with bugs.contained(notices, "reading what it lists", file.path):
            try:
                for path in kustomize.resources(files.take(file.path, file.content)):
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
