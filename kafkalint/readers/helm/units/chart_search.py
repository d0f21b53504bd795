"""The search for charts that may install Kafka, and the selection of their releases."""

import posixpath
import re
from collections.abc import Callable, Iterator

from kafkalint.core import crashes
from kafkalint.core.notices import Notice
from kafkalint.interpreters.commands import is_illustration
from kafkalint.readers.helm import installations, releases
from kafkalint.readers.helm.dependencies import ChartIndex
from kafkalint.readers.helm.known_dependencies import KnownCharts
from kafkalint.readers.helm.releases import ChartReference, Release
from kafkalint.readers.interface import Selection
from kafkalint.readers.kubernetes import helm_files
from kafkalint.workspace.discovery import Discovery
from kafkalint.workspace.workspace import Files


class ChartSearch:
    """Finds the charts that may install Kafka, and decides which releases are selected."""

    def __init__(
        self,
        *,
        selection: Selection,
        files: Files,
        index: ChartIndex,
        known: KnownCharts,
        has_server: Callable[[str], bool],
        notices: list[Notice],
    ) -> None:
        self._selection = selection
        self._files = files
        self._index = index
        self._known = known
        self._has_server = has_server
        self._notices = notices

    def is_wanted(self, chart: ChartReference) -> bool:
        """Return whether a chart may install Kafka."""
        if chart.directory is None:
            return installations.is_kafka(chart)
        directory = chart.directory
        if not releases.is_chart(directory, self._files):
            return False
        if self._has_server(directory) or self._known.may_install(directory):
            return True
        # Without its dependencies, only the values show that a chart may install Kafka.
        is_invalid = posixpath.join(directory, "Chart.yaml") in self._files.invalid
        return is_invalid and self._index.mentions(directory, "values.yaml", "kafka:")

    def parents(self, directories: set[str], discovered: Discovery) -> Iterator[str]:
        """Yield the selected charts that depend on these; they need not mention Kafka."""
        above = {
            ancestor
            for directory in directories
            for ancestor in releases.ancestors(directory, self._files)
        }
        nearby = above.union(*map(self._files.directories, above))
        for chart in nearby.union(self._other_charts(directories, discovered)) - directories:
            path = posixpath.join(chart, "Chart.yaml")
            if self._selection.includes(path) and releases.exists(path, self._files):
                with crashes.contained(self._notices, "reading its dependencies", chart):
                    published = [local for _, local in self._index.other_releases(chart)]
                    self._report_invalid_parent(path, directories)
                    if not directories.isdisjoint((*self._index.used_by(chart), *published)):
                        yield chart

    def _report_invalid_parent(self, path: str, directories: set[str]) -> None:
        """Report a Chart.yaml that does not parse, if it may depend on a chart with Kafka."""
        file = self._files.invalid.get(path)
        if file is None:
            return
        for directory in directories:
            is_named = has_word(file.content, posixpath.basename(directory))
            if is_named and self.is_wanted(ChartReference(directory=directory)):
                self._files.leave_out(path, file.problem)

    def _other_charts(self, directories: set[str], discovered: Discovery) -> Iterator[str]:
        """Yield the charts anywhere in the selection, except the tests and examples of these."""
        descriptions = [posixpath.join(directory, "Chart.yaml") for directory in directories]
        for path in discovered.seen_files:
            if posixpath.basename(path) != "Chart.yaml":
                continue
            if all(is_illustration(path, description) for description in descriptions):
                continue
            if (chart := helm_files.enclosing_chart(path, self._files)) is not None:
                yield chart

    def above_selection(self) -> list[str]:
        """Return the directories above the selected paths, or none for an exact selection."""
        paths = () if self._selection.is_exact else self._selection.paths
        return sorted(
            {ancestor for path in paths for ancestor in releases.ancestors(path, self._files)}
        )

    def nearby(self, directories: set[str]) -> Iterator[str]:
        """Yield the directories of possible charts for selected values that are outside a chart."""
        if directories:
            return
        for above in self.above_selection():
            for name in ("", "charts", "helm"):
                yield from self._files.directories(posixpath.join(above, name))

    def is_selected(self, release: Release) -> bool:
        """Return whether the selection includes a release."""
        selection = self._selection
        directory = release.chart.directory
        if selection.excluded.ignores(release.unit.path):
            return False
        if selection.is_exact:
            included = [path for path in release.unit.files if not selection.excluded.ignores(path)]
            return all(map(selection.includes, included))
        paths = [*release.unit.files]
        if directory is not None:
            parts = tuple(posixpath.join(directory, part) for part in ("templates/", "charts/"))
            paths += [path for path in self._index.below(directory) if path.startswith(parts)]
        return any(map(selection.includes, paths))


def has_word(text: str, word: str) -> bool:
    """Return whether a text has a word that is not part of a longer one."""
    return re.search(rf"(?<![a-zA-Z]){re.escape(word)}(?![a-z])", text) is not None
