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

from kafkalint.readers.helm import deployed_charts, known_dependencies, local_charts, releases
from kafkalint.readers.helm.dependencies import chart_index
from kafkalint.readers.helm.deployed_charts import UNRESOLVED, Filter
from kafkalint.readers.helm.installers import Installer
from kafkalint.readers.helm.releases import ChartReference, Release
from kafkalint.syntax.text import Text
from kafkalint.workspace.environment_files import environment_of
from kafkalint.workspace.workspace import Files


def is_template_of(directory: str, path: str) -> bool:
    """Return whether a file is a template of the chart in `directory`."""
    return path.startswith(posixpath.join(directory, "templates/"))


def may_get_values(
    directory: str, installers: Iterable[Installer], manifests: Iterable[Text], files: Files
) -> bool:
    """Return whether a script or a release outside a chart's templates may pass values to it."""
    for installer in installers:
        has_values = installer.files or installer.inline
        is_own = is_template_of(directory, installer.path)
        if has_values and not is_own and installer.may_install(directory, files):
            return True

    def may_be_chart(chart: ChartReference) -> bool:
        if chart.directory is None:
            return False
        return fnmatchcase(directory, chart.directory.replace(UNRESOLVED, "*"))

    for text in manifests:
        if is_template_of(directory, text.path):
            continue
        if any(release.layers for release in deployed_charts.read(text, files, [], may_be_chart)):
            return True
    return False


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
        declared += deployed_charts.read(text, files, [], _is_local)
    return declared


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
