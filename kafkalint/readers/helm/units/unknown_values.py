"""The detection of releases that may be deployed with other values than the evaluated ones."""

import posixpath
from collections.abc import Iterable
from dataclasses import replace
from fnmatch import fnmatchcase
from typing import NamedTuple

from kafkalint.core.phrases import Reason, phrase
from kafkalint.core.values import Origin
from kafkalint.readers.helm import chart_values, deployed_charts, offers
from kafkalint.readers.helm.application_sets import UNRESOLVED
from kafkalint.readers.helm.dependencies import ChartIndex
from kafkalint.readers.helm.installers import Installer
from kafkalint.readers.helm.known_dependencies import KnownCharts
from kafkalint.readers.helm.offers import LocalOffers
from kafkalint.readers.helm.releases import ChartReference, Release
from kafkalint.readers.helm.units.chart_search import has_word
from kafkalint.readers.helm.units.evaluation import Evaluator, Result
from kafkalint.readers.helm.units.output import unevaluated_reason
from kafkalint.readers.helm.units.release_search import ReleaseSearch
from kafkalint.readers.interface import Selection
from kafkalint.syntax.tree_node import plain
from kafkalint.workspace.access import read_or_none
from kafkalint.workspace.environment_files import environment_word
from kafkalint.workspace.workspace import Files

# Our limit for one release, since each installer costs a rendering of the chart.
_MAX_INSTALLERS = 20


class UnknownValues(NamedTuple):
    """Why a release may be deployed with other values, and the file that gets the notice."""

    path: str
    reason: Reason
    hint: Reason


class UnknownValuesSearch:
    """Compares an evaluated release with the other ways in which its chart is installed.

    `release_search` and `installers` are read at each call, so they may be filled later.
    """

    def __init__(
        self,
        *,
        selection: Selection,
        files: Files,
        index: ChartIndex,
        known: KnownCharts,
        evaluator: Evaluator,
        local_offers: LocalOffers,
        release_search: ReleaseSearch,
        installers: Iterable[Installer],
    ) -> None:
        self._selection = selection
        self._files = files
        self._index = index
        self._known = known
        self._evaluator = evaluator
        self._offers = local_offers
        self._release_search = release_search
        self._installers = installers

    def of(self, result: Result) -> UnknownValues | None:
        """Return why the deployed values are not all known, or None if they are."""
        release = result.release
        if release.missing:
            reason = phrase("chart.values-unavailable", source=release.missing)
            reason = reason.with_inputs(release.missing_inputs)
            advice = self._offers.for_rendering(release, result.rendered)
            return UnknownValues(release.origin.path, reason, advice)
        directory = release.chart.directory
        if directory is None or not release.is_conventional or self._selection.values:
            return None
        # A notice on one of the cluster's own files is dropped once the cluster is declared.
        own_file = release.unit.path
        if release.unit.uses_defaults:
            own_file = posixpath.join(directory, "Chart.yaml")

        possible_helmfiles = (
            file for file in self._release_search.helmfiles if file.may_release(directory)
        )
        if helmfile := next(possible_helmfiles, None):
            path = helmfile.path
            word = environment_word(release.unit.path) if release.unit.values else ""
            advice = offers.for_helmfile(helmfile, word, self._offers.uses_strimzi(directory))
        elif path := self._unevaluated_release(release, directory):
            advice = self._offers.for_unevaluated(release, result.rendered, path)
        elif installed := self._differing_installation(result):
            advice = self._offers.for_installer(installed)
            return UnknownValues(own_file, unevaluated_reason(installed.origin.path), advice)
        else:
            return None
        notice_path = path if release.unit.uses_defaults else own_file
        return UnknownValues(notice_path, unevaluated_reason(path), advice)

    def _unevaluated_release(self, release: Release, directory: str) -> str:
        """Return the file of an unevaluated release that may install a local chart, or ""."""
        description = self._index.description(directory)
        chart_name = description.word("name") if description else ""
        comparable = {
            installer.path
            for installer in self._installers
            if release.unit.values and installer.installs(release, self._files)
        }
        has_overrides = deployed_charts.has_override_files(directory, self._files)
        for reference, path in self._release_search.unevaluated:
            if (reference, path) in self._release_search.without_values and not has_overrides:
                continue
            if reference.directory == directory and path in comparable:
                continue  # `_differing_installation` compares its values with those of the release.
            if self._may_refer_to(reference, path, directory, chart_name):
                return path
        return ""

    def _may_refer_to(
        self, reference: ChartReference, path: str, directory: str, chart_name: str
    ) -> bool:
        """Return whether a reference in the file `path` may mean the local chart in `directory`."""
        if reference.directory is not None:
            pattern = reference.directory
            actual = directory
        elif _may_be_published_copy(reference):
            pattern = posixpath.basename(reference.name)
            actual = chart_name
        else:
            return False
        if pattern != UNRESOLVED:
            return fnmatchcase(actual, pattern.replace(UNRESOLVED, "*"))
        text = read_or_none(self._files, path)
        return text is not None and bool(chart_name) and has_word(text.code, chart_name)

    def _differing_installation(self, result: Result) -> Release | None:
        """Return a conventional release as an installer creates it, if its files differ."""
        release = result.release
        directory = release.chart.directory or ""
        switches = release.layers[: len(release.unit.enabled_by)]
        relevant = (item for item in self._installers if item.installs(release, self._files))
        for number, installer in enumerate(relevant):
            passed = installer.layers(release.layers, directory, self._files)
            layers = (*switches, *passed, *self._known.as_subchart(passed, directory))
            installed = replace(release, origin=Origin(installer.path), layers=layers)
            if number == _MAX_INSTALLERS or any(layer.values is None for layer in layers):
                return installed
            # Its inline values are an override, unless they only undo what its files change.
            files = passed[: len(installer.files)]
            layers = (*switches, *files, *self._known.as_subchart(files, directory))
            with_files = replace(release, layers=layers)
            if self._differs(with_files, result) and self._differs(installed, result):
                return installed
        return None

    def _differs(self, release: Release, result: Result) -> bool:
        if plain(release.values) == plain(result.release.values):
            return False
        return self._evaluator.evaluate(release).manifests_digest() != result.manifests_digest()


def _may_be_published_copy(chart: ChartReference) -> bool:
    """Return whether a chart of a repository is not a known one, so that it may be a local one."""
    if not chart.name:
        return False
    return chart_values.recognise(chart.repository, chart.name, chart.version) is None
