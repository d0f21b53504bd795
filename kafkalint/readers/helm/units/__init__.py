"""Discovery and evaluation of the releases of local charts and helmfiles.

This package decides which releases an audit has, and records their results. The formats of charts,
values and deployment tools belong in the parent package. `Units` connects the parts and sets the
order of the work. Each module uses only those listed before it:

- `output`: the result, and how it completes the clusters of the releases.
- `chart_search`: which charts may install Kafka, and which releases are selected.
- `evaluation`: the rendered templates and the known charts of one release.
- `value_stacks`: the values files with which a chart may be installed.
- `release_search`: the releases that helmfiles, Argo CD, Flux and overlays declare.
- `unknown_values`: why a release may be deployed with other values.
- `remote_brokers`: notices for the brokers that values enable in an unknown remote chart.
- `recording`: adds an evaluated release to the output.
"""

import posixpath
from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import cache
from itertools import chain, islice

from kafkalint.core import crashes
from kafkalint.core.limits import BudgetExceeded
from kafkalint.core.notices import NO_CLUSTER, Notice
from kafkalint.core.phrases import joined, phrase
from kafkalint.core.unknown_reasons import because
from kafkalint.core.values import Origin
from kafkalint.interpreters.commands.index import call_index
from kafkalint.readers.helm import (
    installations,
    installer_search,
    known_dependencies,
    local_charts,
    releases,
)
from kafkalint.readers.helm.dependencies import chart_index
from kafkalint.readers.helm.installers import Installer, Installers
from kafkalint.readers.helm.known_dependencies import KnownCharts
from kafkalint.readers.helm.offers import LocalOffers
from kafkalint.readers.helm.releases import MAX_RELEASES, ChartReference, Layer, Release
from kafkalint.readers.helm.units import remote_brokers
from kafkalint.readers.helm.units.chart_search import ChartSearch
from kafkalint.readers.helm.units.evaluation import Evaluator, Result
from kafkalint.readers.helm.units.output import Output, unevaluated_reason
from kafkalint.readers.helm.units.recording import Recorder
from kafkalint.readers.helm.units.release_search import ReleaseSearch
from kafkalint.readers.helm.units.unknown_values import UnknownValuesSearch
from kafkalint.readers.helm.units.value_stacks import ValueStacks, values_environment
from kafkalint.readers.interface import Selection, SourceFile
from kafkalint.workspace.discovery import Claims, Discovery
from kafkalint.workspace.workspace import Files

# Our limit on the switches to try, since each costs a rendering of the chart.
_MAX_SWITCHES = 3
_TOO_MANY = phrase("limit.first-installations", limit=MAX_RELEASES)
_NO_BROKERS = because(NO_CLUSTER, phrase("chart.brokers-disabled"))


class Units:
    """The Helm units of one audit."""

    def __init__(self, selection: Selection, files: Files, claims: Claims) -> None:
        self._selection = selection
        self._files = files
        self._output = Output(
            is_declared=bool(files.declared.paths), installers=Installers(self._commands)
        )
        self._notices = self._output.reading.notices
        self._report = self._output.reading.cut_short
        self._index = chart_index(files)
        self._known = KnownCharts(self._index, files)
        has_server = cache(lambda directory: local_charts.has_server(directory, files))
        self._chart_search = ChartSearch(
            selection=selection,
            files=files,
            index=self._index,
            known=self._known,
            has_server=has_server,
            notices=self._notices,
        )
        self._evaluator = Evaluator(files, self._known, has_server)
        self._offers = LocalOffers(files, selection.excluded, self._evaluator.renders_brokers)
        self._stacks = ValueStacks(
            selection=selection,
            files=files,
            index=self._index,
            known=self._known,
            chart_search=self._chart_search,
            output=self._output,
        )
        self._release_search = ReleaseSearch(
            selection=selection,
            files=files,
            chart_search=self._chart_search,
            stacks=self._stacks,
            output=self._output,
        )
        self._unknown_values = UnknownValuesSearch(
            selection=selection,
            files=files,
            index=self._index,
            known=self._known,
            evaluator=self._evaluator,
            local_offers=self._offers,
            release_search=self._release_search,
            installers=self._output.installers,
        )
        self._recorder = Recorder(
            selection=selection,
            files=files,
            claims=claims,
            index=self._index,
            known=self._known,
            evaluator=self._evaluator,
            local_offers=self._offers,
            unknown_values=self._unknown_values,
            output=self._output,
        )

    def _commands(self) -> list[Installer]:
        index = call_index(self._files)
        tops = dict.fromkeys(map(index.top, self._selection.paths))
        return [item for top in tops for item in installer_search.of_commands(index, top)]

    def evaluate(
        self, discovered: Discovery, directories: set[str], built: Sequence[SourceFile]
    ) -> Output:
        """Evaluate the charts in `directories`, their parents, and the declared releases."""
        declared = self._release_search.by_chart(discovered, built)
        wanted: dict[str, int] = {}
        parents = self._chart_search.parents(directories, discovered)
        nearby = self._chart_search.nearby(directories)
        for directory in sorted({*directories, *declared, *parents, *nearby}):
            with crashes.contained(self._notices, "reading its dependencies", directory):
                if self._chart_search.is_wanted(ChartReference(directory=directory)):
                    wanted[directory] = len(list(self._index.used_by(directory)))
                self._report_other_releases(directory)
        descriptions = filter(None, map(self._index.description, wanted))
        names = {description.word("name") for description in descriptions} - {""}
        self._release_search.record_unclaimed(discovered.seen_files, names)
        for directory in sorted(wanted, key=lambda chart: -wanted[chart]):  # parents first
            with crashes.contained(self._notices, "rendering its templates", directory):
                self._add_chart(directory, declared.get(directory, []))
        for path in self._selection.values:
            if path not in self._output.values_files:
                self._report(path, phrase("chart.unused-values"))
        self._output.switched_off.update(self._known.switched_off)
        with crashes.contained(self._notices, "searching values for brokers"):
            remote_brokers.report(
                discovered,
                built,
                files=self._files,
                known=self._known,
                top_helmfiles=self._release_search.helmfiles,
                is_selected=self._chart_search.is_selected,
                output=self._output,
            )
        return self._output

    def _report_other_releases(self, directory: str) -> None:
        """Add a notice if a chart depends on a published release of a local chart with brokers."""
        path = posixpath.join(directory, "Chart.yaml")
        if not self._selection.includes(path):
            return
        for chart in (directory, *self._index.used_by(directory)):
            for dependency, local in self._index.other_releases(chart):
                if known_dependencies.is_kafka(dependency):
                    continue  # It is either a known chart, or has a notice of its own.
                if any(known_dependencies.broker_sources(local, self._index)):
                    advice = self._offers.for_chart(directory)
                    notice = installations.unknown_chart(Origin(path), advice)
                    self._notices.append(notice._replace(kind="skipped"))
                    return

    def _add_chart(self, directory: str, declared: Sequence[Release]) -> None:
        remaining = MAX_RELEASES
        try:
            if errors := list(self._chart_errors(directory)):
                self._leave_out_chart(directory, declared, errors)
                return
            for result in self._if_enabled(directory, self._results(directory, declared)):
                if remaining:
                    self._recorder.add(result._replace(known=result.known[:remaining]))
                remaining -= len(result.known) or 1
                if remaining < 0:
                    self._report(posixpath.join(directory, "Chart.yaml"), _TOO_MANY)
                    break
            if declared:
                self._report_unevaluated(directory)
        except BudgetExceeded as problem:
            reason = phrase("chart.limit", problem=problem.reason)
            self._report(directory, joined("; ", (reason, self._offers.for_chart(directory))))

    def _chart_errors(self, directory: str) -> Iterator[Notice]:
        """Yield the errors with which Helm cannot load a chart or a dependency."""
        for chart in (directory, *self._index.used_by(directory)):
            for path in self._known.files(chart):
                self._index.description(chart, posixpath.basename(path))
                if path in self._files.invalid:
                    yield self._files.invalid[path].notice

    def _leave_out_chart(
        self, directory: str, declared: Sequence[Release], errors: Sequence[Notice]
    ) -> None:
        """Report a chart as not checked, and keep its files from being audited by themselves."""
        stacks = self._stacks.conventional(directory)
        candidates = [
            *declared,
            *(self._stacks.release(directory, stack) for stack in ((), *stacks)),
        ]
        if any(map(self._chart_search.is_selected, candidates)):
            self._notices.extend(error._replace(deployment=directory or ".") for error in errors)
        self._output.values_files.update(self._selection.values)
        for release in candidates:
            self._output.values_files.update(releases.layer_files(release.layers))
        self._output.unloadable.update(self._index.below(directory))
        self._known.enabled.update(self._index.used_by(directory))

    def _report_unevaluated(self, directory: str) -> None:
        if not any(known_dependencies.broker_sources(directory, self._index)):
            return
        for chart, path in self._release_search.unevaluated:
            if chart.directory == directory and "/templates/" not in f"/{path}":
                advice = self._offers.for_unknown_values(directory)
                self._report(path, joined("; ", (unevaluated_reason(path), advice)))
            elif self._is_other_version(chart, directory):
                advice = self._offers.for_unknown_values(directory)
                notice = installations.unknown_chart(Origin(path), advice)
                self._notices.append(notice._replace(kind="skipped"))

    def _is_other_version(self, chart: ChartReference, directory: str) -> bool:
        """Return whether a published chart is a local one, and no notice reports it by its name."""
        if chart.directory is not None or installations.is_kafka(chart):
            return False
        description = self._index.description(directory)
        return description is not None and description.word("name") == posixpath.basename(
            chart.name
        )

    def _if_enabled(self, directory: str, results: Iterator[Result]) -> Iterator[Result]:
        """Yield the results. If none has brokers, enable Kafka where only defaults disable it."""
        without_brokers: list[Result] = []
        for result in islice(results, MAX_RELEASES + 1):
            if result.has_brokers:
                yield from chain(without_brokers, [result], results)
                return
            without_brokers.append(result)
        defaults = self._known.defaults(directory)
        final: list[Result] = []
        for result in without_brokers:
            variants = known_dependencies.switched_on(result.release, defaults, self._index)
            enabled = map(self._evaluator.evaluate, islice(variants, _MAX_SWITCHES))
            final.append(next((variant for variant in enabled if variant.has_brokers), result))
        if final and not any(result.has_brokers or result.problems for result in final):
            self._record_without_brokers(directory, final)
        yield from final

    def _record_without_brokers(self, directory: str, results: Sequence[Result]) -> None:
        source = next(known_dependencies.broker_sources(directory, self._index), "")
        chart = posixpath.join(directory, "Chart.yaml")
        is_unknown_chart = source == chart and directory not in self._known.switched_off
        if not source or is_unknown_chart or ".tgz/" in source:  # these have their own notices
            return
        # Brokers that the values of a deployment switch off are known not to be deployed.
        uses_defaults = any(result.release.unit.uses_defaults for result in results)
        is_unknown = uses_defaults or any(map(self._unknown_values.of, results))
        notice = Notice("skipped", source, 0, _NO_BROKERS)
        if is_unknown:
            message = joined(", or ", (_NO_BROKERS, self._offers.for_unknown_values(directory)))
            notice = Notice("unreadable", source, 0, message)
        self._output.without_brokers[chart] = notice

    def _results(self, directory: str, declared: Sequence[Release]) -> Iterator[Result]:
        """Yield a chart's releases: with the user's values, as declared, or else by convention."""
        stacks = self._stacks.conventional(directory)
        used = {path for release in declared for path in release.unit.files[1:]}
        self._output.values_files.update(used, *map(releases.layer_files, stacks))
        self._output.values_files.update(self._stacks.test_fixtures(directory))
        stacks = self._stacks.for_this_version(directory, stacks, used)
        is_dependency = self._is_installed_by_parent(directory)
        if self._selection.values or (directory or ".") in self._files.declared.paths:
            supplied = self._stacks.supplied_layers(directory)
            chosen = [] if is_dependency else [self._stacks.release(directory, supplied)]
        elif declared or is_dependency:
            chart_files = self._known.files(directory)
            chosen = [_with_chart(release, chart_files) for release in declared]
            for stack in stacks:
                path = stack[-1].name
                if path in used or not _is_undeclared(path, directory, declared):
                    continue
                if not self._stacks.report_invalid_values(directory, stack):
                    chosen.append(self._stacks.release(directory, stack))
        else:
            yield from self._by_convention(directory, stacks)
            return
        yield from map(self._evaluator.evaluate, filter(self._chart_search.is_selected, chosen))

    def _is_installed_by_parent(self, directory: str) -> bool:
        if directory in self._known.enabled:
            return True
        templates = posixpath.join(directory, "templates/")
        return any(path.startswith(templates) for path in self._recorder.installed_templates)

    def _by_convention(self, directory: str, stacks: list[tuple[Layer, ...]]) -> Iterator[Result]:
        """Yield a release for each values file, and the defaults if none may be for production.

        The file of an optional feature is a release only if it changes Kafka.
        """
        evaluate = cache(
            lambda stack: self._evaluator.evaluate(self._stacks.release(directory, stack))
        )
        needs_values = self._known.needs_values(directory)
        valid_stacks, needs_defaults = self._stacks.valid(directory, stacks)
        for stack in valid_stacks:
            path = stack[-1].name
            result = evaluate(stack)
            is_named = path in self._selection.paths
            is_example = releases.is_example(path) and not is_named
            is_empty_example = is_example and not result.has_brokers
            if is_empty_example and evaluate(()).has_brokers:
                continue
            is_deployment = is_named or releases.names_deployment(stack, directory)
            if not is_deployment and result.fingerprint() == evaluate(stack[:-1]).fingerprint():
                continue
            replaces_defaults = needs_values or _may_be_production(result, path, directory)
            if replaces_defaults and not is_empty_example:
                needs_defaults = False
            yield result
        needs_defaults = needs_defaults or self._stacks.installs_defaults_beside_files(directory)
        if needs_defaults and self._chart_search.is_selected(self._stacks.release(directory, ())):
            yield evaluate(())


def _with_chart(release: Release, chart_files: Sequence[str]) -> Release:
    unit = replace(release.unit, files=(*release.unit.files, *chart_files))
    if release.chart.is_published:
        unit = replace(unit, chart_source=release.chart.directory or ".")
    return replace(release, unit=unit)


def _may_be_production(result: Result, path: str, directory: str) -> bool:
    """Return whether a values file is for production, or installs Kafka for no environment."""
    environment = values_environment(path, directory)
    if environment:
        return environment == "production"
    return bool(result.fingerprint())


def _is_undeclared(path: str, directory: str, declared: Sequence[Release]) -> bool:
    """Return whether a values file is for a kind of environment that no release deploys."""
    environment = values_environment(path, directory)
    if not environment:
        return False
    names = (release.unit.environment or release.unit.path for release in declared)
    return all(values_environment(name, directory) != environment for name in names)
