"""The values that the repository may pass to a local chart, beyond those of its release."""

from __future__ import annotations

import json
import posixpath
from collections.abc import Callable, Iterator, Sequence, Set
from dataclasses import replace
from functools import cache
from itertools import chain

from kafkalint.core import render_commands
from kafkalint.core.phrases import phrase
from kafkalint.core.values import Origin, Span
from kafkalint.model.fingerprint import digest
from kafkalint.model.inputs import Caveat, Override
from kafkalint.readers import helm
from kafkalint.readers.helm import chart_values, installer_search, releases
from kafkalint.readers.helm.dependencies import ChartIndex
from kafkalint.readers.helm.distant_values import Candidate, DistantValues
from kafkalint.readers.helm.installers import Installer
from kafkalint.readers.helm.known_dependencies import KnownCharts
from kafkalint.readers.helm.releases import Layer, Release
from kafkalint.readers.interface import Selection
from kafkalint.syntax import scalar
from kafkalint.syntax.placeholders import placeholder
from kafkalint.syntax.text import Text
from kafkalint.syntax.tree_node import Mapping, Node, Scalar
from kafkalint.syntax.tree_node import Sequence as YamlList
from kafkalint.workspace import file_search
from kafkalint.workspace.environment_files import (
    environment_of_file,
)
from kafkalint.workspace.workspace import Files

_MAX_TRIALS = 20
"""Our limit for one release, since each costs a rendering. Further values count as unavailable."""

Render = Callable[[Release], object]
"""Returns what a release deploys for Kafka, for comparison with another."""


class Overrides:
    """The search for the overrides of releases that no object defines.

    Args:
        selection: The paths and values that the user chose.
        files: The workspace.
        index: Its charts.
        known: Their values.
        selected_installers: The installers among the selected files, which may still grow.
    """

    def __init__(
        self,
        selection: Selection,
        files: Files,
        index: ChartIndex,
        known: KnownCharts,
        selected_installers: Sequence[Installer],
    ) -> None:
        self._selection = selection
        self._files = files
        self._index = index
        self._known = known
        self._selected_installers = selected_installers
        self._other_installers = cache(self._unselected_installers)
        self._distant = DistantValues(files, selection.excluded, index, known)

    def of(self, release: Release, used_files: Set[str], render: Render) -> Iterator[Override]:
        """Yield the overrides that change what a release deploys. Raises BudgetExceeded.

        `used_files` are the values files that are evaluated with some release.
        """
        if self._selection.values or not release.is_conventional:
            return
        directory = release.chart.directory or ""
        defaults = chart_values.merged(self._known.defaults(directory), release.values)
        outputs = [render(release)]
        sources = chain(self._of_installers(release), self._of_files(release, used_files))
        for number, readings in enumerate(sources):
            for candidate in readings:
                if candidate.values is None or number >= _MAX_TRIALS:
                    yield _override(release, candidate, None)
                    return
                text = json.dumps(_data(candidate.values, defaults))
                layer = Layer("", releases.parse_values(Text("", text)))
                output = render(replace(release, layers=(*release.layers, layer)))
                if output not in outputs:
                    outputs.append(output)
                    yield _override(release, candidate, text, digest(repr(output)))
                if output != outputs[0]:
                    break

    def _of_installers(self, release: Release) -> Iterator[list[Candidate]]:
        directory = release.chart.directory or ""
        top = file_search.repository_root(posixpath.join(directory, "Chart.yaml"), self._files)
        for installer in (*self._selected_installers, *self._other_installers(top)):
            if line := installer.overriding_line(release, self._files):
                layers = (*installer.inline, *self._known.as_subchart(installer.inline, directory))
                is_available = all(layer.values is not None for layer in layers)
                values = replace(release, layers=layers).values if is_available else None
                origin = Origin(installer.path, Span(line, 1, line, 1))
                is_deployed = installer.installs(release, self._files)
                yield [Candidate(origin, values, is_certain=True, is_deployed=is_deployed)]

    def _unselected_installers(self, top: str) -> list[Installer]:
        """Return the installers in the rest of a repository, of which only a part is checked."""
        selection = self._selection
        paths = [path for path in self._files.below(top) if not selection.includes(path)]
        found: list[Installer] = []
        texts = file_search.files_with(paths, _may_install, self._files, helm.may_be_installer)
        for text in texts:
            if not selection.excluded.ignores(text.path) and not self._files.is_ignored(text.path):
                found += installer_search.find(text)
        return found

    def _of_files(self, release: Release, used_files: Set[str]) -> Iterator[list[Candidate]]:
        directory = release.chart.directory or ""
        if (directory or ".") in self._files.declared.paths:
            return
        environment = environment_of_file(release.unit.path)
        for readings in self._distant.candidates(directory, environment):
            path = readings[0].origin.path
            is_passed = any(item.passes(path, directory) for item in self._selected_installers)
            if path not in used_files and not is_passed:
                yield readings


def _may_install(content: str) -> bool:
    return helm.has_installer_keywords(content.encode())


def _override(
    release: Release, candidate: Candidate, values: str | None, output_digest: str = ""
) -> Override:
    chart = release.chart.directory or "."
    origin = candidate.origin
    is_whole_file = not candidate.is_certain and not candidate.section
    advice = render_commands.check_chart(
        chart, (*release.unit.values, origin.path if is_whole_file else "FILE")
    )
    if candidate.section:
        advice = phrase("advice.save-section", key=candidate.section, then=advice)
    elif not is_whole_file:
        advice = phrase("advice.save-values", then=advice)
    cause = phrase("chart.overridden", path=origin.path, line=origin.line, chart=chart)
    name = posixpath.basename(origin.path)
    caveat = Caveat(name, origin, cause=cause, advice=advice, digest=output_digest)
    return Override(
        caveat, chart, release.unit.values, values, candidate.is_certain, candidate.is_deployed
    )


def _data(node: Node, default: Node | None) -> object:
    """Return values as JSON data. A switch that a variable sets is the opposite of its default."""
    if isinstance(node, Mapping):
        return {
            key: _data(entry.value, default.get(key) if default else None)
            for key, entry in node.entries.items()
        }
    if isinstance(node, YamlList):
        return [_data(item, None) for item in node]
    assert isinstance(node, Scalar)
    switch = scalar.boolean(default) if isinstance(default, Scalar) else None
    if switch is not None and placeholder(node.text):
        return not switch
    return scalar.data(node)
