"""The obstacles of Helm releases, from which `RenderObstacle.offer` chooses the next step."""

from collections.abc import Callable
from dataclasses import replace
from functools import cache

from kafkalint.core.limits import BudgetExceeded
from kafkalint.core.obstacles import RenderObstacle
from kafkalint.core.phrases import Reason
from kafkalint.core.regex import regex
from kafkalint.core.render_commands import HelmPrerequisites
from kafkalint.knowledge.broker_markers import has_strimzi_cluster
from kafkalint.readers.helm import prerequisites, releases, values_search
from kafkalint.readers.helm.dependencies import chart_index
from kafkalint.readers.helm.helmfiles import Helmfile
from kafkalint.readers.helm.local_charts import RenderedChart
from kafkalint.readers.helm.releases import ChartReference, Release
from kafkalint.workspace.exclusion import Excluded
from kafkalint.workspace.workspace import Files

_MAX_TRIALS = 5  # Our limit on the values files to try, since each costs a rendering of the chart.
_OTHER_VALUES = regex(r"\b(?:values|valuesObject|valuesFrom|parameters|fileParameters|plugin):")
"""The keys with which Argo CD and Flux set values that are not in a values file."""


def for_remote_release(release: Release) -> Reason:
    """Return the next step for a release of a chart that is not in the repository."""
    command = _tool_command(release, HelmPrerequisites())
    uses_strimzi = "strimzi" in release.chart.name
    obstacle = RenderObstacle(
        tool_command=command, uses_strimzi=uses_strimzi, namespace=release.namespace
    )
    return obstacle.offer()


def for_values(chart: ChartReference, path: str, *, is_values_file: bool) -> Reason:
    """Return the next step for the values in `path`, which may be the file of another tool."""
    command = chart.template_command([path]) if is_values_file else ""
    return RenderObstacle(tool_command=command).offer()


def for_helmfile(helmfile: Helmfile, environment: str, uses_strimzi: bool = False) -> Reason:
    """Return the next step for a helmfile that could not be rendered; "" stands for production."""
    obstacle = RenderObstacle(
        missing_file=helmfile.outline.missing,
        tool_command=helmfile.command(environment),
        uses_strimzi=uses_strimzi,
    )
    return obstacle.offer()


def _tool_command(release: Release, needs: HelmPrerequisites) -> str:
    """Return the command that renders a release, or "" if the files lack some of its values."""
    if release.missing_file:
        return ""
    if release.helmfile_command:
        return release.helmfile_command
    files = release.values_files
    if files is None:
        return ""
    needs = replace(needs, switches=release.unit.enabled_by)
    return release.chart.template_command(files, release.name, release.namespace, needs)


class LocalOffers:
    """The next steps for the releases of local charts.

    Args:
        files: The workspace.
        excluded: The files that are never offered.
        renders_brokers: Returns whether a release has brokers, and their templates render fully.
    """

    def __init__(
        self, files: Files, excluded: Excluded, renders_brokers: Callable[[Release], bool]
    ) -> None:
        self._files = files
        self._excluded = excluded
        self._renders_brokers = renders_brokers
        self._index = chart_index(files)
        self._needs = cache(lambda directory: prerequisites.prerequisites(directory, self._index))
        self.uses_strimzi = cache(self._has_strimzi_cluster)

    def for_rendering(self, release: Release, rendered: RenderedChart) -> Reason:
        """Return the next step for a release that lacks a template, a dependency or a value."""
        obstacle = self._base_obstacle(release)
        needs = self._needs(rendered.directory)
        broken = set(rendered.invalid)
        if not needs.unbuilt_charts:  # Otherwise a dependency may have the definitions.
            broken |= rendered.lacking_definitions
        if release.missing_file and release.helmfile_command:
            return self._for_unavailable_file(release.missing_file)
        if broken:
            return RenderObstacle(broken_file=min(broken)).offer()
        if not rendered.lacking_values or release.has_variables:
            return replace(obstacle, tool_command=_tool_command(release, needs)).offer()
        if release.is_conventional:
            return replace(obstacle, values=self._completed_values(release, rendered)).offer()
        return obstacle.offer()

    def for_unevaluated(self, release: Release, rendered: RenderedChart, path: str) -> Reason:
        """Return the next step for a chart that an object of Argo CD or Flux in `path` installs."""
        text = self._index.read(path)
        obstacle = self._base_obstacle(release)
        if text is None or _OTHER_VALUES.search(text.code):
            return obstacle.offer()
        if not self._is_complete(release):
            return self.for_rendering(release, rendered)
        return replace(obstacle, values=release.unit.values).offer()

    def for_installer(self, installed: Release) -> Reason:
        """Return the next step for a release with the values that a script or a tool passes."""
        obstacle = self._base_obstacle(installed)
        if installed.values_files and self._is_complete(installed):
            return replace(obstacle, values=installed.values_files).offer()
        return obstacle.offer()

    def for_unknown_values(self, directory: str) -> Reason:
        """Return the next step for a chart whose deployed values are not in the files."""
        return RenderObstacle(uses_strimzi=self.uses_strimzi(directory)).offer()

    def for_chart(self, directory: str) -> Reason:
        """Return the next step for a chart that only Helm can render, with its default values."""
        chart = ChartReference(directory=directory)
        return RenderObstacle(
            tool_command=chart.template_command(needs=self._needs(directory))
        ).offer()

    def _base_obstacle(self, release: Release) -> RenderObstacle:
        directory = release.chart.directory or ""
        return RenderObstacle(
            local_chart=directory or ".",
            uses_strimzi=self.uses_strimzi(directory),
            namespace=release.namespace,
        )

    def _for_unavailable_file(self, path: str) -> Reason:
        if releases.exists(path, self._files):
            return RenderObstacle(broken_file=path).offer()
        return RenderObstacle(missing_file=path).offer()

    def _completed_values(self, release: Release, rendered: RenderedChart) -> tuple[str, ...]:
        """Return the values files of a release and one more with which it renders, or none."""
        layers = values_search.candidates(
            release, rendered, self._index, self._files, self._excluded
        )
        for layer in layers[:_MAX_TRIALS]:
            if self._is_complete(replace(release, layers=(*release.layers, layer))):
                return (*release.unit.values, layer.name)
        return ()

    def _is_complete(self, release: Release) -> bool:
        try:
            return self._renders_brokers(release)
        except BudgetExceeded:
            return False

    def _has_strimzi_cluster(self, directory: str) -> bool:
        return any(map(has_strimzi_cluster, prerequisites.templates(directory, self._index)))
