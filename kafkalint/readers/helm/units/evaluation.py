"""The evaluation of one release of a local chart."""

from collections.abc import Callable
from typing import NamedTuple

from kafkalint.core import memo
from kafkalint.core.limits import Budget
from kafkalint.core.phrases import Reason
from kafkalint.core.regex import regex
from kafkalint.model.fingerprint import digest
from kafkalint.readers.helm import chart_values, known_dependencies, local_charts, null_values
from kafkalint.readers.helm.chart_values import ChartValues
from kafkalint.readers.helm.known_dependencies import KnownCharts, UnknownChart
from kafkalint.readers.helm.local_charts import RenderedChart
from kafkalint.readers.helm.releases import MAX_RELEASES, Release
from kafkalint.syntax.tree_node import Mapping, plain
from kafkalint.workspace.workspace import Files

_CLUSTER_PART = regex(
    r"(?m)^kind: *[\"']?Kafka|image:.{0,300}(?:kafka|zookeeper|cp-server)|(?i:listeners)"
)


@memo.per_audit  # The releases of a chart share most of their manifests.
def _is_cluster_part(content: str) -> bool:
    return _CLUSTER_PART.search(content) is not None


class Result(NamedTuple):
    """An evaluated release.

    Attributes:
        known: The values of the known charts that it installs.
        unknown: The charts with brokers that it installs, and that could not be evaluated.
        problems: The path and the reason for each template that is not fully rendered.
    """

    release: Release
    rendered: RenderedChart
    known: list[ChartValues]
    unknown: list[UnknownChart]
    problems: list[tuple[str, Reason]]

    @property
    def has_brokers(self) -> bool:
        """Whether the release installs a known chart or renders a broker."""
        contents = (text.code for text in self.rendered.texts.values())
        return bool(self.known) or any(map(known_dependencies.BROKER.search, contents))

    @property
    def alerting_rules(self) -> list[str]:
        """The rendered templates that have alerting rules."""
        contents = (text.code for text in self.rendered.texts.values())
        return [content for content in contents if "alert:" in content]

    def fingerprint(self) -> list[object]:
        """Return the Kafka manifests and values of the release, for comparison with another."""
        contents = (text.code for text in self.rendered.texts.values())
        fields = (field for values in self.known for field in (values.root, values.ensemble))
        return [
            *filter(_is_cluster_part, contents),
            *(plain(field.node) for field in fields if field),
            *(entry.origin for values in self.known for entry in values.outside),
            *(chart.origin for chart in self.unknown),
        ]

    def manifests_digest(self) -> str:
        """Return a hash of the Kafka manifests and alerting rules of a release without brokers."""
        return digest(repr((self.fingerprint(), self.alerting_rules)))


class Evaluator:
    """Renders releases, and binds their values to the known charts that they install."""

    def __init__(self, files: Files, known: KnownCharts, has_server: Callable[[str], bool]) -> None:
        self._files = files
        self._known = known
        self._has_server = has_server

    def evaluate(self, release: Release) -> Result:
        """Render a release and find the known charts that it installs. Raises BudgetExceeded."""
        directory = release.chart.directory or ""
        problems: list[tuple[str, Reason]] = []
        rendered = RenderedChart(directory, {}, frozenset(), frozenset())
        if self._has_server(directory) or self._known.has_alert_templates(directory):
            rendered = self._render(release, release.values, problems)
        known: list[ChartValues] = []
        unknown: list[UnknownChart] = []
        installed = self._known.installed(
            directory,
            release.values,
            rendered,
            Budget(),
            replaces_defaults=release.replaces_defaults,
        )
        for chart in installed:
            if isinstance(chart, UnknownChart):
                unknown.append(chart)
            else:
                known.append(chart)
            if len(known) > MAX_RELEASES:
                break
        return Result(release, rendered, known, unknown, problems)

    def renders_brokers(self, release: Release) -> bool:
        """Return whether a release has brokers and is fully evaluated."""
        result = self.evaluate(release)
        return result.has_brokers and not result.problems and not result.unknown

    def _render(
        self, release: Release, values: Mapping, problems: list[tuple[str, Reason]]
    ) -> RenderedChart:
        return local_charts.render(
            release.chart.directory or "",
            self._files,
            lambda path, reason: problems.append((path, reason)),
            values,
            release.name,
            release.namespace,
            replaces_defaults=release.replaces_defaults,
        )

    def record_removals(self, release: Release, chart: RenderedChart) -> None:
        """Record in the rendered templates what the null values of a release remove."""

        def render(restored: Mapping) -> RenderedChart:
            return self._render(release, chart_values.merged(release.values, restored), [])

        available = (layer.values for layer in release.layers if layer.values is not None)
        layers = [self._known.defaults(chart.directory), *available]
        null_values.record_removals(chart, layers, render)
