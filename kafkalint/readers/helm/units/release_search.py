"""The search for the releases that helmfiles, Argo CD, Flux and overlays declare."""

import posixpath
from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace
from fnmatch import fnmatchcase

from kafkalint.core import crashes
from kafkalint.core.errors import LimitExceeded
from kafkalint.core.notices import Notice
from kafkalint.core.phrases import joined, phrase
from kafkalint.interpreters.commands import is_illustration
from kafkalint.interpreters.commands.index import call_index
from kafkalint.interpreters.commands.tools import HELMFILE
from kafkalint.model.inputs import Caveat
from kafkalint.readers import helm
from kafkalint.readers.helm import (
    application_charts,
    commands,
    deployed_charts,
    helmfiles,
    installations,
    installer_search,
    offers,
)
from kafkalint.readers.helm.application_sets import UNRESOLVED
from kafkalint.readers.helm.helmfiles import Helmfile
from kafkalint.readers.helm.releases import ChartReference, Release
from kafkalint.readers.helm.units.chart_search import ChartSearch, has_word
from kafkalint.readers.helm.units.output import Output
from kafkalint.readers.helm.units.value_stacks import ValueStacks
from kafkalint.readers.interface import Selection, SourceFile
from kafkalint.readers.kubernetes import helm_files
from kafkalint.syntax import failures
from kafkalint.syntax.text import Text
from kafkalint.workspace import file_search
from kafkalint.workspace.access import read_or_none
from kafkalint.workspace.discovery import Discovery
from kafkalint.workspace.workspace import Files

_MAX_INSTALLER_CHARACTERS = 2_000_000
_HELMFILES = ("helmfile.yaml", "helmfile.yaml.gotmpl")
_HELMFILE_OPTIONS = ("--values", "--state-values-file", "--args", "--sync-args", "--post-renderer")
_TOO_LONG = phrase("limit.scripts")


class ReleaseSearch:
    """Finds the declared releases, and the scripts and tools that install charts.

    The attributes are complete once `by_chart` has returned.

    Attributes:
        helmfiles: The evaluated helmfiles that no other one includes.
        unevaluated: The chart and the file of each release that is not evaluated as a local one,
            in the order of discovery.
        without_values: The entries of `unevaluated` to which their file passes no values.
    """

    def __init__(
        self,
        *,
        selection: Selection,
        files: Files,
        chart_search: ChartSearch,
        stacks: ValueStacks,
        output: Output,
    ) -> None:
        self._selection = selection
        self._files = files
        self._chart_search = chart_search
        self._stacks = stacks
        self._output = output
        self._notices = output.reading.notices
        self._report = output.reading.cut_short
        self._searchable_characters = _MAX_INSTALLER_CHARACTERS
        self._manifests: list[Text] = []  # that may define releases
        self.helmfiles: list[Helmfile] = []
        self.unevaluated: dict[tuple[ChartReference, str], None] = {}
        self.without_values: set[tuple[ChartReference, str]] = set()

    def by_chart(
        self, discovered: Discovery, built: Sequence[SourceFile]
    ) -> dict[str, list[Release]]:
        """Return the declared releases of local charts, by the directory of the chart.

        Installers, and the clusters of remote charts in helmfiles, are added to the output.
        """
        declared: dict[str, list[Release]] = {}
        direct = (*self._declared(discovered), *self._of_overlays(built))
        for release in (*direct, *self._of_application_charts(discovered, built)):
            if release.chart.directory is not None:
                declared.setdefault(release.chart.directory, []).append(release)
        return declared

    def record_unclaimed(self, paths: Sequence[str], chart_names: Collection[str]) -> None:
        """Record as unevaluated the releases in files that name a chart, and no reader claims."""

        def names_chart(content: str) -> bool:
            is_release = "HelmRelease" in content or "repoURL" in content
            return is_release and any(has_word(content, name) for name in chart_names)

        for text in file_search.files_with(paths if chart_names else (), names_chart, self._files):
            if helm.claims(text.path, text.plain.encode(errors="replace")):
                continue
            with crashes.contained(self._notices, "reading what it installs", text.path):
                for release in deployed_charts.read(text, self._files, [], lambda _chart: True):
                    self.unevaluated[release.chart, text.path] = None

    def _declared(self, discovered: Discovery) -> Iterator[Release]:
        # Values that are private to a CI job must not reach untrusted templates.
        claimed = (file.path for file in discovered.files if helm.NAME in file.sources)
        paths = [path for path in claimed if not self._files.trust_group(path)]
        above = (
            path
            for directory in self._chart_search.above_selection()
            for path in self._files.list(directory)
        )
        yield from self._of_helmfiles(sorted(filter(helm_files.is_helmfile, {*paths, *above})))
        for path in paths:
            with crashes.contained(self._notices, "reading what it installs", path):
                text = read_or_none(self._files, path) or Text(path, "")
                self._manifests.append(text)
                yield from self._of_manifest(text)

    def _of_manifest(self, text: Text) -> Iterator[Release]:
        """Yield the releases of local charts, and record those that cannot be evaluated."""

        def is_wanted(chart: ChartReference) -> bool:
            is_computed = UNRESOLVED in (chart.directory or chart.name)
            if is_computed or chart.directory is None:
                self.unevaluated[chart, text.path] = None
            return not is_computed and self._chart_search.is_wanted(chart)

        declared = deployed_charts.read(text, self._files, self._notices, is_wanted)
        self._record_without_values(text)
        if not declared and helm.may_pass_values(text.path, text.plain.encode(errors="replace")):
            self._add_installers(text)
        elif declared and "/templates/" in f"/{text.path}":
            self._output.installers.definitions.extend(
                installer_search.of_application_template(text)
            )
        for release in declared:
            if release.chart.directory is None:
                if list(installations.of_release(release, [])):
                    self._output.values_files.update(release.unit.files[1:])
            elif UNRESOLVED not in dict(release.layers) and "/templates/" not in f"/{text.path}":
                yield release
            elif application_charts.passes_values(release, text):
                self.unevaluated[release.chart, text.path] = None

    def _record_without_values(self, text: Text) -> None:
        """Record the computed paths to which no Application in a file passes values."""
        declared = deployed_charts.read(
            text, self._files, [], lambda chart: UNRESOLVED in (chart.directory or "")
        )
        charts = {release.chart for release in declared}
        for release in declared:
            if application_charts.passes_values(release, text):
                charts.discard(release.chart)
        self.without_values.update((chart, text.path) for chart in charts)

    def _of_application_charts(
        self, discovered: Discovery, built: Sequence[SourceFile]
    ) -> Iterator[Release]:
        """Yield the releases that charts of Applications define, if they get no other values."""

        def has_other_values(directory: str, used: Collection[str]) -> bool:
            stacks = self._stacks.conventional(directory)
            if self._selection.values or any(stack[-1].name not in used for stack in stacks):
                return True
            if any(self._chart_search.parents({directory}, discovered)):
                return True
            return any(helmfile.may_release(directory) for helmfile in self.helmfiles)

        manifests = [*self._manifests, *(file.text for file in built)]
        app_of_apps = application_charts.ApplicationCharts(
            self._files, self._output.installers, manifests, has_other_values
        )
        rendered: application_charts.ReleasesByChart = {}
        for directory in application_charts.directories(self.unevaluated, self._files):
            with crashes.contained(self._notices, "reading what it installs", directory):
                rendered |= app_of_apps.releases(directory, self._chart_search.is_wanted)
        for directory, declared in rendered.items():
            self._forget_unrendered_releases(directory)
            yield from declared

    def _forget_unrendered_releases(self, directory: str) -> None:
        """Drop what was read from the source of a chart's templates, now that they are rendered."""
        for chart, path in list(self.unevaluated):
            if chart.directory is not None and application_charts.is_template_of(directory, path):
                del self.unevaluated[chart, path]
        self._output.installers.definitions[:] = [
            installer
            for installer in self._output.installers.definitions
            if not application_charts.is_template_of(directory, installer.path)
        ]

    def _add_installers(self, text: Text) -> None:
        if len(text.content) <= self._searchable_characters:
            self._searchable_characters -= len(text.content)
            self._output.installers.definitions.extend(installer_search.find(text))
        elif "kafka" in text.plain:
            self._notices.append(Notice("skipped", text.path, 0, _TOO_LONG))
            failures.report(text, LimitExceeded(_TOO_LONG, path=text.path))

    def _of_overlays(self, built: Sequence[SourceFile]) -> Iterator[Release]:
        for file in built:
            if (overlay := file.unit) is None:
                continue
            texts = [other.text for other in built if other.unit is overlay]
            with crashes.contained(self._notices, "reading what it installs", file.path):
                declared = deployed_charts.read(
                    file.text, self._files, self._notices, self._chart_search.is_wanted, texts
                )
                for release in declared:
                    if release.chart.directory is None:
                        self.unevaluated[release.chart, file.path] = None
                        self._output.values_files.update(release.unit.files[1:])
                    elif UNRESOLVED in dict(release.layers):
                        self.unevaluated[release.chart, file.path] = None
                    else:
                        files = (*release.unit.files, *overlay.files)
                        name = f"{overlay.name}:{release.name}"
                        unit = replace(
                            release.unit, name=name, path=overlay.path, files=files, entry=""
                        )
                        yield replace(release, unit=unit)

    def _of_helmfiles(self, paths: Sequence[str]) -> Iterator[Release]:
        evaluated: list[Helmfile] = []
        included: set[str] = set()
        for path in paths:
            with crashes.contained(self._notices, "reading what it installs", path):
                helmfile = helmfiles.evaluate(path, self._files, self._chart_search.is_wanted)
                evaluated.append(helmfile)
                if not helmfile.failures:
                    included |= helmfile.outline.included
        self._output.values_files.update(paths, included)
        self.helmfiles = [helmfile for helmfile in evaluated if helmfile.path not in included]
        for helmfile in self.helmfiles:
            self._report_failure(helmfile)
            for written in helmfile.releases:
                release = replace(
                    written, caveats=(*written.caveats, *self._passed(helmfile, written))
                )
                if release.chart.directory is not None:
                    yield release
                elif self._chart_search.is_selected(release):
                    self.unevaluated[release.chart, helmfile.path] = None
                    self._output.values_files.update(release.unit.files)
                    self._output.add_clusters(
                        release, [*installations.of_release(release, self._notices)]
                    )

    def _passed(self, helmfile: Helmfile, release: Release) -> Iterator[Caveat]:
        """Yield the commands of helmfile that may add values to a release."""
        index = call_index(self._files)
        directory = posixpath.dirname(helmfile.path)
        for call in index.of(HELMFILE, index.top(directory)):
            found = commands.helmfile_installation(call)
            if found is None or is_illustration(call.origin.path, helmfile.path):
                continue
            words = found.words
            environments = [word.pattern for word in words.values("-e", "--environment")]
            if not all(fnmatchcase(release.unit.environment or "default", e) for e in environments):
                continue
            if not environments and call.environment not in ("", "production"):
                continue
            inline = installer_search.parameters([item for _, item in found.assignments()])
            adds_values = inline or words.values(*_HELMFILE_OPTIONS) or words.open_words
            if adds_values and index.may_be_about(call, directory, _HELMFILES):
                advice = offers.for_helmfile(helmfile, release.unit.environment)
                yield Caveat("helmfile", call.origin, advice=advice)

    def _report_failure(self, helmfile: Helmfile) -> None:
        """Add a notice for one failed environment of a selected helmfile with Kafka."""
        if not helmfile.failures or not helmfile.outline.names_kafka:
            return
        if not self._selection.includes(helmfile.path):
            return
        environment = helmfile.environment_for("")
        reason = phrase("chart.unrendered-environment", environment=environment)
        if helmfile.outline.missing:
            reason = phrase("chart.without-file", reason=reason, path=helmfile.outline.missing)
        advice = offers.for_helmfile(helmfile, environment)
        self._report(helmfile.path, joined("; ", (reason, advice)))
