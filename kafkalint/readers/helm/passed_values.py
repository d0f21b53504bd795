"""The values that the repository may pass to a local chart, beyond those of its release."""

import json
import posixpath
from collections.abc import Callable, Iterable, Iterator, Sequence, Set
from dataclasses import replace
from functools import cache
from itertools import chain

from kafkalint.core import render_commands
from kafkalint.core.phrases import phrase
from kafkalint.interpreters.commands.index import call_index
from kafkalint.model.container import flatten
from kafkalint.model.fingerprint import digest
from kafkalint.model.inputs import Caveat, PassedValues, contradiction_caveat, open_word_caveat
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
from kafkalint.workspace.environment_files import environment_of_file
from kafkalint.workspace.workspace import Files

_MAX_TRIALS = 20
"""Our limit for one release, since each costs a rendering. Further values count as unavailable."""

type Render = Callable[[Release], object]
"""Returns what a release deploys for Kafka, for comparison with another."""


class PassedValuesSearch:
    """The search for the values that may be passed to releases that no object defines.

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
        selected_installers: Iterable[Installer],
    ) -> None:
        self._selection = selection
        self._files = files
        self._index = index
        self._known = known
        self._selected_installers = selected_installers
        self._other_installers = cache(self._unselected_installers)
        self._distant = DistantValues(files, selection.excluded, index, known)

    def of(self, release: Release, used_files: Set[str], render: Render) -> Iterator[PassedValues]:
        """Yield the passed values that change what a release deploys. Raises BudgetExceeded.

        `used_files` are the values files that are evaluated with some release.
        """
        if not release.is_conventional:
            return
        directory = release.chart.directory or ""
        defaults = chart_values.merged(self._known.defaults(directory), release.values)
        outputs = [render(release)]
        installers = self._installers(release)
        sources = chain(
            self._of_installers(release, installers), self._of_files(release, used_files)
        )
        for number, readings in enumerate(sources):
            for candidate in readings:
                if candidate.values is None or number >= _MAX_TRIALS:
                    yield _passed_values(release, candidate, None)
                    return
                text = json.dumps(_data(candidate.values, defaults))
                layer = Layer("", releases.parse_values(Text("", text)))
                output = render(replace(release, layers=(*release.layers, layer)))
                if output not in outputs:
                    outputs.append(output)
                    passed = _passed_values(release, candidate, text, digest(repr(output)))
                    if self._selection.values and _is_literal(candidate.values):
                        passed = passed._replace(caveat=contradiction_caveat(candidate.origin))
                    yield passed
                if output != outputs[0]:
                    break
        yield from self._of_open_words(release, installers)

    def _of_open_words(
        self, release: Release, installers: Sequence[Installer]
    ) -> Iterator[PassedValues]:
        directory = release.chart.directory or ""
        origin = next((item.open_word for item in installers if item.open_word), None)
        if origin and not self._selection.values and not self._files.declared.paths:
            caveat = open_word_caveat(origin)
            yield PassedValues(caveat, directory or ".", release.unit.values, None, is_open=True)

    def with_literals(self, release: Release) -> Release:
        """Return a release with the literal values that every command which installs it passes."""
        installers = self._installers(release) if release.is_conventional else []
        directory = release.chart.directory or ""
        defaults = posixpath.join(directory, "values.yaml")
        for installer in installers:
            paths = installer.resolved_files(directory, self._files)
            if (
                installer.is_temporary
                or paths is None
                or {defaults, *paths} != {defaults, *release.unit.values}
            ):
                return release
        layers = [
            layer
            for key, layer in (installers[0].literals.items() if installers else ())
            if all(key in other.literals for other in installers)
        ]
        if not layers:
            return release
        unit = replace(release.unit, has_defaults=False)  # Reports would say that it has no others.
        return replace(release, layers=(*release.layers, *layers), unit=unit)

    def _installers(self, release: Release) -> list[Installer]:
        chart_file = posixpath.join(release.chart.directory or "", "Chart.yaml")
        top = file_search.repository_root(chart_file, self._files)
        installers = (*self._selected_installers, *self._other_installers(top))
        return [item for item in installers if item.may_create(release, self._files)]

    def _of_installers(
        self, release: Release, installers: Sequence[Installer]
    ) -> Iterator[list[Candidate]]:
        directory = release.chart.directory or ""
        for installer in installers:
            inline = installer.inline
            if self._selection.values:  # The user has supplied what is not known.
                inline = tuple(layer for layer in inline if not _is_supplied(layer, release.values))
            if inline:
                layers = (*inline, *self._known.as_subchart(inline, directory))
                is_available = all(layer.values is not None for layer in layers)
                values = replace(release, layers=layers).values if is_available else None
                is_deployed = installer.installs(release, self._files)
                yield [
                    Candidate(installer.origin, values, is_certain=True, is_deployed=is_deployed)
                ]

    def _unselected_installers(self, top: str) -> list[Installer]:
        """Return the values outside Helm's commands, and the tools outside the checked paths."""
        selection = self._selection
        paths = [path for path in self._files.below(top) if not selection.includes(path)]
        found = list(installer_search.of_other_texts(call_index(self._files), top))
        texts = file_search.files_with(paths, _may_install, self._files, helm.may_be_installer)
        for text in texts:
            if not selection.excluded.ignores(text.path) and not self._files.is_ignored(text.path):
                found += installer_search.find(text)
        return found

    def _of_files(self, release: Release, used_files: Set[str]) -> Iterator[list[Candidate]]:
        directory = release.chart.directory or ""
        if self._selection.values or (directory or ".") in self._files.declared.paths:
            return
        environment = environment_of_file(release.unit.path)
        for readings in self._distant.candidates(directory, environment):
            path = readings[0].origin.path
            is_passed = any(item.passes(path, directory) for item in self._selected_installers)
            if path not in used_files and not is_passed:
                yield readings


def _is_supplied(layer: Layer, supplied: Mapping) -> bool:
    """Return whether the user's values stand for those of a command, which are not known."""
    if layer.values is None:
        return True
    return all(path in flatten(supplied) for path in flatten(layer.values)) and not _is_literal(
        layer.values
    )


def _is_literal(values: Node) -> bool:
    return not any(placeholder(node.text) for node in values.all() if isinstance(node, Scalar))


def _may_install(content: str) -> bool:
    return helm.has_installer_keywords(content.encode())


def _passed_values(
    release: Release, candidate: Candidate, values: str | None, output_digest: str = ""
) -> PassedValues:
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
    literals = replace(release, layers=tuple(layer for layer in release.layers if not layer.name))
    own = _data(literals.values, None)
    return PassedValues(
        caveat,
        chart,
        release.unit.values,
        values,
        candidate.is_certain,
        candidate.is_deployed,
        own_values=json.dumps(own),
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
