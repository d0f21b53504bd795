"""The recording of an evaluated release in the output."""

from collections.abc import Iterator
from itertools import product

from kafkalint.core.notices import Notice
from kafkalint.core.phrases import NO_REASON, Reason, joined, phrase
from kafkalint.core.regex import regex
from kafkalint.knowledge import charts
from kafkalint.model.inputs import Caveat, UnreadInput
from kafkalint.readers.helm import known_dependencies, local_charts, releases, value_schemas
from kafkalint.readers.helm.dependencies import ChartIndex
from kafkalint.readers.helm.known_dependencies import KnownCharts
from kafkalint.readers.helm.local_charts import RenderedChart
from kafkalint.readers.helm.offers import LocalOffers
from kafkalint.readers.helm.passed_values import PassedValuesSearch
from kafkalint.readers.helm.releases import Release
from kafkalint.readers.helm.units.evaluation import Evaluator, Result
from kafkalint.readers.helm.units.output import RESOURCE_READERS, Output
from kafkalint.readers.helm.units.unknown_values import UnknownValuesSearch
from kafkalint.readers.interface import Selection, SourceFile
from kafkalint.readers.kubernetes import workloads
from kafkalint.syntax.go_templates.data import unknown_function
from kafkalint.syntax.text import Text
from kafkalint.workspace.discovery import Claims
from kafkalint.workspace.workspace import Files

_MONITOR = regex(r"(?m)^kind: *[\"']?\w+(?:Monitor|Scrape)")


class Recorder:
    """Adds evaluated releases to the output.

    Attributes:
        installed_templates: The paths of the rendered templates of the added releases.
    """

    def __init__(
        self,
        *,
        selection: Selection,
        files: Files,
        claims: Claims,
        index: ChartIndex,
        known: KnownCharts,
        evaluator: Evaluator,
        local_offers: LocalOffers,
        unknown_values: UnknownValuesSearch,
        output: Output,
    ) -> None:
        self._selection = selection
        self._files = files
        self._claims = claims
        self._index = index
        self._known = known
        self._evaluator = evaluator
        self._offers = local_offers
        self._unknown_values = unknown_values
        self._output = output
        self._notices = output.reading.notices
        self._report = output.reading.cut_short
        self._search = PassedValuesSearch(selection, files, index, known, output.installers)
        self.installed_templates: set[str] = set()

    def add(self, result: Result) -> None:
        """Add the clusters, manifests and notices of an evaluated release to the output."""
        result = self._with_literals(result)
        release, chart, known, *_ = result
        self._evaluator.record_removals(release, chart)
        # Known charts make each value unknown that a missing layer may set.
        unknown = None if known and release.missing else self._unknown_values.of(result)
        unseen = unknown.reason if unknown and release.layers else NO_REASON
        advice = unknown.hint if unknown else self._advice(result)
        self._output.add_clusters(
            release, [values._replace(advice=advice) for values in known], unseen
        )
        self._report_unrendered(result, advice)
        self._record_unknown_results(result)
        if unknown and result.fingerprint():
            self._output.unread[release.unit] = UnreadInput(
                unknown.reason, unknown.hint, default_files=self._default_files(result)
            )
            self._report(unknown.path, joined("; ", (unknown.reason, unknown.hint)))
        if release.unit.values and not result.has_brokers:
            self._output.digests[release.unit] = result.manifests_digest()
        self._output.caveats[release.unit] = release.caveats + self._caveats(release)
        if not unknown and result.has_brokers:
            self._record_passed_values(result)
        self._output.namespaces[release.unit] = release.namespace
        self._output.texts[release.unit] = tuple(chart.texts.values())
        self._output.charts.append(chart)
        self.installed_templates.update(chart.texts)
        for path in chart.texts:
            owner, _, _ = f"/{path}".rpartition("/templates/")
            values_file = f"{owner}/values.yaml"[1:]
            if releases.exists(values_file, self._files):
                self._output.chart_values[path] = values_file
        self._add_manifests(result)

    def _with_literals(self, result: Result) -> Result:
        release = self._search.with_literals(result.release)
        return result if release is result.release else self._evaluator.evaluate(release)

    def _record_passed_values(self, result: Result) -> None:
        def render(release: Release) -> object:
            other = result if release is result.release else self._evaluator.evaluate(release)
            contents = (text.code for text in other.rendered.texts.values())
            return other.manifests_digest(), list(filter(_MONITOR.search, contents))

        found = self._search.of(result.release, self._output.values_files, render)
        self._output.passed_values[result.release.unit] = tuple(found)

    def _advice(self, result: Result) -> Reason:
        """Return the next step for a release with all its values, unless it is fully evaluated."""
        known = (values.chart for values in result.known)
        lacks_data = any(chart.name == charts.PRIVATE or not chart.is_covered for chart in known)
        if lacks_data or result.unknown or result.problems:
            return self._offers.for_rendering(result.release, result.rendered)
        return NO_REASON

    def _report_unrendered(self, result: Result, advice: Reason) -> None:
        unit = result.release.unit
        for origin, reason in result.unknown:
            message = joined("; ", (reason, advice))
            self._notices.append(
                Notice("unreadable", origin.path, origin.line, message, release=unit.path)
            )
        directory = result.rendered.directory or "."
        for path, problem in result.problems:
            notice = Notice("unreadable", path, 0, joined("; ", (problem, advice)))
            self._notices.append(
                notice._replace(deployment=directory, chart=directory, release=unit.path)
            )
            unread = UnreadInput(phrase("template.partly-rendered", path=path), advice)
            self._output.unread[unit] = unread
            self._output.unread_templates.setdefault(path, unread)

    def _record_unknown_results(self, result: Result) -> None:
        """Offer Helm for the settings of brokers that only its own functions can compute."""
        for text in filter(_configures_brokers, result.rendered.texts.values()):
            if function := unknown_function(text.content):
                reason = phrase("go-template.unsupported-function", name=function)
                advice = self._offers.for_rendering(result.release, result.rendered)
                self._output.unread.setdefault(result.release.unit, UnreadInput(reason, advice))

    def _default_files(self, result: Result) -> frozenset[str]:
        """Return the files of a chart, except the release's values and templates without tags."""
        chart = result.rendered
        paths = {*self._index.below(chart.directory), *chart.templates}
        paths.difference_update(releases.layer_files(result.release.layers))
        sources = filter(None, map(self._index.read, chart.texts))
        paths.difference_update(text.path for text in sources if "{{" not in text.content)
        return frozenset(paths)

    def _caveats(self, release: Release) -> tuple[Caveat, ...]:
        """Return the open keys of a release's installers, and the values that Helm rejects."""
        candidates = self._output.installers if release.is_conventional else ()
        installers = [item for item in candidates if item.may_create(release, self._files)]
        caveats = [caveat for installer in installers for caveat in installer.caveats]
        if not release.missing:
            defaults = self._known.defaults(release.chart.directory or "")
            caveats += value_schemas.caveats(release, defaults, installers, self._files)
        return tuple(caveats)

    def _add_manifests(self, result: Result) -> None:
        release, chart, known, *_ = result
        # Defaults are read with the loose manifests, which may hold their topics and operator.
        unit = None if release.unit.uses_defaults else release.unit
        if unit is None:
            self._output.defaults.update(dict.fromkeys(chart.texts, release.unit))
        # The manifests are claimed together, because a Service alone may not mention Kafka.
        everything = "\n".join(text.content for text in chart.texts.values())
        readers = self._claims(f"{chart.directory}/templates/all.yaml", everything.encode())
        claimed = list(product(readers, chart.texts.values()))
        unrendered = list(self._unrendered_manifests(chart))
        configures_brokers = any(_configures_brokers(text) for _, text in (*claimed, *unrendered))
        if known or (chart.texts and configures_brokers):
            claimed += unrendered
            self._output.unrendered.update(chart.failed)
        namespace = release.namespace or local_charts.DEFAULT_NAMESPACE
        replaced = {path for values in known for path in values.replaced_templates}
        for reader, text in claimed:
            if reader == workloads.NAME and text.path in replaced:
                continue
            if not self._selection.excluded.ignores(text.path):
                file = SourceFile(text.path, text, True, chart.directory, unit, release.unit)
                self._output.manifests.append((reader, file._replace(namespace=namespace)))

    def _unrendered_manifests(self, chart: RenderedChart) -> Iterator[tuple[str, Text]]:
        """Yield the source of each template that failed, with each reader that claims it."""
        for text in filter(None, map(self._index.read, sorted(chart.failed))):
            for reader in self._claims(text.path, text.content.encode(errors="replace")):
                if reader in RESOURCE_READERS:
                    yield reader, text


def _configures_brokers(manifest: Text) -> bool:
    content = manifest.code
    return workloads.SERVER_FILE in content or bool(known_dependencies.BROKER.search(content))
