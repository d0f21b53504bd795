"""Charts whose templates define the Argo CD Applications of local charts: an "app of apps".

Such a chart is often installed once, with a command that is not in the repository. Its defaults
therefore count only if no file gives it other values, and if they install Kafka for production.

https://argo-cd.readthedocs.io/en/stable/operator-manual/cluster-bootstrapping/
"""

from __future__ import annotations

import posixpath
from collections.abc import Iterable, Sequence
from dataclasses import replace
from fnmatch import fnmatchcase

from kafkalint.core.regex import regex
from kafkalint.readers.helm import (
    deployed_charts,
    enclosing_chart,
    known_dependencies,
    local_charts,
    releases,
)
from kafkalint.readers.helm.dependencies import chart_index
from kafkalint.readers.helm.deployed_charts import UNRESOLVED, Filter
from kafkalint.readers.helm.installers import Installer
from kafkalint.readers.helm.releases import ChartReference, Release
from kafkalint.readers.interface import read_or_none
from kafkalint.syntax.text import Text
from kafkalint.workspace.environment_files import environment_of
from kafkalint.workspace.workspace import Files

_METADATA_LINE = regex(r"(?m)^[ \t]*+(?:name|namespace|[\w.-]++/[\w.-]++): .*")
"""A line with the name, the namespace or a label of an object, on which no value depends."""


def is_template_of(directory: str, path: str) -> bool:
    """Return whether a file is a template of the chart in `directory`."""
    return path.startswith(posixpath.join(directory, "templates/"))


def directories(unevaluated: Iterable[tuple[ChartReference, str]], files: Files) -> list[str]:
    """Return the charts whose templates define releases of local charts.

    Args:
        unevaluated: The chart and the file of each release that could not be evaluated.
        files: The files of the audit.
    """
    charts = set()
    for chart, path in unevaluated:
        if chart.directory is not None and "/templates/" in f"/{path}":
            charts.add(enclosing_chart(path, files))
    return sorted(chart for chart in charts if chart is not None)


def may_get_values(
    directory: str, installers: Iterable[Installer], manifests: Iterable[Text], files: Files
) -> bool:
    """Return whether a script or a release may pass values to a chart."""
    outside = (item for item in installers if not is_template_of(directory, item.path))
    if any(_may_pass_values(installer, directory, files) for installer in outside):
        return True
    others = (text for text in manifests if not is_template_of(directory, text.path))
    return any(_may_release_with_values(text, directory, files) for text in others)


def _may_pass_values(installer: Installer, directory: str, files: Files) -> bool:
    if not installer.files and not installer.inline:
        return False
    if installer.chart == ".":  # The script may have changed to the chart's directory.
        script = read_or_none(files, installer.path)
        if script is not None and directory in script.code:
            return True
    return installer.may_install(directory, files)


def _may_release_with_values(manifest: Text, directory: str, files: Files) -> bool:
    def may_be_chart(chart: ChartReference) -> bool:
        if chart.directory is None:
            return False
        return fnmatchcase(directory, chart.directory.replace(UNRESOLVED, "*"))

    is_template = "/templates/" in f"/{manifest.path}"  # Its logic may add values.
    declared = deployed_charts.read(manifest, files, [], may_be_chart)
    return any(release.layers or is_template for release in declared)


def default_releases(directory: str, files: Files, is_wanted: Filter) -> list[Release]:
    """Return the releases of the wanted local charts that a chart defines with its defaults.

    The list is empty if the defaults do not show how Kafka is deployed for production.
    """
    declared = _rendered_releases(directory, files)
    if any(map(_is_computed, declared)):
        return []
    if any(release.layers for release in declared if release.chart.directory == directory):
        return []  # It installs itself with other values.

    wanted = [release for release in declared if is_wanted(release.chart)]
    if not any(_has_brokers(release, files) for release in wanted):
        return []  # Whoever installs it may add Kafka.
    if not _installs_each_for_production(wanted):
        return []  # Whoever installs it may override a default such as `env: dev`.
    return [_defined_by(release, directory, files) for release in wanted]


def _rendered_releases(directory: str, files: Files) -> list[Release]:
    """Return the releases of all local charts; none unless every template renders completely."""
    incomplete: list[str] = []
    no_values = releases.empty_values(posixpath.join(directory, "values.yaml"))
    chart = local_charts.render(
        directory, files, lambda path, _reason: incomplete.append(path), no_values
    )
    if incomplete or chart.failed or chart.lacking_values or chart.lacking_definitions:
        return []

    declared: list[Release] = []
    for text in chart.texts.values():
        defined = deployed_charts.read(text, files, [], _is_local)
        if defined and _depends_on_release(read_or_none(files, text.path)):
            return []
        declared += defined
    return declared


def _depends_on_release(template: Text | None) -> bool:
    """Return whether values may depend on the name or namespace that the installer chooses."""
    return template is None or ".Release." in _METADATA_LINE.sub("", template.code)


def _is_local(chart: ChartReference) -> bool:
    return chart.directory is not None


def _is_computed(release: Release) -> bool:
    has_computed_path = "{" in (release.chart.directory or "")
    return has_computed_path or UNRESOLVED in dict(release.layers)


def _has_brokers(release: Release, files: Files) -> bool:
    return any(known_dependencies.broker_sources(release.chart.directory or "", chart_index(files)))


def _installs_each_for_production(declared: Sequence[Release]) -> bool:
    for_production = {
        release.chart
        for release in declared
        if environment_of(release.unit.environment) in ("", "production")
    }
    return all(release.chart in for_production for release in declared)


def _defined_by(release: Release, directory: str, files: Files) -> Release:
    defaults = posixpath.join(directory, "values.yaml")
    unit = replace(release.unit, application_chart=directory or ".")
    if releases.exists(defaults, files):
        unit = replace(unit, files=(*unit.files, defaults))
    return replace(release, unit=unit)
