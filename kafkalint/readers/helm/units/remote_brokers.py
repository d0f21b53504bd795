"""Notices for the brokers that values enable in an unknown remote chart."""

import posixpath
from collections.abc import Callable, Iterator, Sequence

from kafkalint.core.obstacles import RenderObstacle
from kafkalint.readers import helm
from kafkalint.readers.helm import (
    deployed_charts,
    embedded_brokers,
    helmfiles,
    installations,
    offers,
    releases,
)
from kafkalint.readers.helm.helmfiles import Helmfile
from kafkalint.readers.helm.known_dependencies import KnownCharts
from kafkalint.readers.helm.releases import Release
from kafkalint.readers.helm.units.output import Output
from kafkalint.readers.interface import SourceFile
from kafkalint.readers.kubernetes import helm_files
from kafkalint.syntax import yaml
from kafkalint.syntax.text import Text
from kafkalint.workspace.access import read_or_none
from kafkalint.workspace.discovery import Discovery
from kafkalint.workspace.workspace import Files


def report(
    discovered: Discovery,
    built: Sequence[SourceFile],
    *,
    files: Files,
    known: KnownCharts,
    top_helmfiles: Sequence[Helmfile],
    is_selected: Callable[[Release], bool],
    output: Output,
) -> None:
    """Record the releases and the loose values that enable brokers in an unknown chart.

    Args:
        discovered: The files of the audit.
        built: The manifests that Kustomize overlays build.
        files: The workspace.
        known: The values of its charts.
        top_helmfiles: The helmfiles that no other one includes.
        is_selected: Returns whether the selection includes a release.
        output: Receives the notices. It must already have the releases of the local charts.
    """
    texts = list(_texts_with_switch(discovered, files))
    overlaid = [file for file in built if embedded_brokers.may_have_switch(file.text)]
    if not texts and not overlaid:
        return
    used: set[str] = set()
    for release in _all_releases(
        texts, built if overlaid else (), files, top_helmfiles, is_selected
    ):
        used.update(release.unit.files)
        if release.chart.directory is None and not installations.is_kafka(release.chart):
            advice = offers.for_remote_release(release)
            output.reading.notices.extend(embedded_brokers.notices(release.values, advice))
    for text in texts:
        if text.path not in used and _may_be_remote_values(text.path, known, top_helmfiles, output):
            notices = embedded_brokers.notices(yaml.mapping(text), RenderObstacle().offer())
            output.remote_brokers.extend(notices)


def _texts_with_switch(discovered: Discovery, files: Files) -> Iterator[Text]:
    for file in discovered.files:
        if not file.named or helm.NAME not in file.sources:
            continue
        if helm_files.enclosing_chart(file.path, files) is None:
            text = read_or_none(files, file.path)
            if text and embedded_brokers.may_have_switch(text):
                yield text


def _all_releases(
    texts: Sequence[Text],
    built: Sequence[SourceFile],
    files: Files,
    top_helmfiles: Sequence[Helmfile],
    is_selected: Callable[[Release], bool],
) -> Iterator[Release]:
    """Yield the releases of all charts, including those that are not known to have Kafka."""
    for helmfile in top_helmfiles:
        evaluated = helmfiles.evaluate(helmfile.path, files, is_wanted=lambda _: True)
        yield from filter(is_selected, evaluated.releases)
    for text in texts:
        yield from deployed_charts.read(text, files, [], lambda _: True)
    for file in built:
        applied = [other.text for other in built if other.unit is file.unit]
        yield from deployed_charts.read(file.text, files, [], lambda _: True, applied)


def _may_be_remote_values(
    path: str, known: KnownCharts, top_helmfiles: Sequence[Helmfile], output: Output
) -> bool:
    if path in output.values_files:
        return False
    local = [chart.directory for chart in output.charts]
    for installer in output.installers:
        if posixpath.basename(path) in installer.words:
            return not any(map(installer.mentions, local))
    if top_helmfiles or any("kafka" in known.defaults(chart) for chart in local):
        return False
    return "values" in path and not releases.is_example(path)
