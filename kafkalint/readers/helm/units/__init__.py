"""Discovery and evaluation of the releases of local charts and helmfiles."""

from __future__ import annotations

import posixpath
import re
from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass, field, replace
from fnmatch import fnmatchcase
from functools import cache
from itertools import chain, islice, product
from typing import NamedTuple

from kafkalint.core import crashes, render_commands
from kafkalint.core import paths as local_paths
from kafkalint.core.errors import LimitExceeded
from kafkalint.core.limits import Budget, BudgetExceeded
from kafkalint.core.notices import NO_CLUSTER, Notice
from kafkalint.core.obstacles import Obstacle
from kafkalint.core.phrases import NO_REASON, Reason, joined, phrase
from kafkalint.core.regex import regex
from kafkalint.core.unknown_reasons import because
from kafkalint.core.values import Origin
from kafkalint.interpreters.commands import is_illustration
from kafkalint.knowledge import charts
from kafkalint.knowledge.broker_markers import is_broker_chart
from kafkalint.model import Cluster, Unit
from kafkalint.model.facts.nodes import brokers
from kafkalint.model.fingerprint import digest
from kafkalint.model.inputs import Caveat, Override, UnreadInput
from kafkalint.readers import helm
from kafkalint.readers.helm import (
    application_charts,
    chart_values,
    deployed_charts,
    embedded_brokers,
    helmfiles,
    installations,
    installers,
    known_charts,
    known_dependencies,
    local_charts,
    null_values,
    offers,
    releases,
)
from kafkalint.readers.helm.chart_values import ChartValues
from kafkalint.readers.helm.dependencies import chart_index
from kafkalint.readers.helm.deployed_charts import UNRESOLVED
from kafkalint.readers.helm.helmfiles import Helmfile
from kafkalint.readers.helm.installers import Installer
from kafkalint.readers.helm.known_dependencies import KnownCharts, UnknownChart
from kafkalint.readers.helm.local_charts import RenderedChart
from kafkalint.readers.helm.overrides import Overrides
from kafkalint.readers.helm.releases import MAX_RELEASES, ChartReference, Layer, Release
from kafkalint.readers.interface import Rendering, Selection, SourceFile
from kafkalint.readers.kubernetes import MANIFEST_READERS, helm_files, workloads
from kafkalint.syntax import failures, yaml
from kafkalint.syntax.go_templates.data import unknown_function
from kafkalint.syntax.text import Text
from kafkalint.syntax.tree_node import Mapping, plain
from kafkalint.workspace.access import read_or_none
from kafkalint.workspace.discovery import Claims, Discovery
from kafkalint.workspace.environment_files import environment_of, environment_word, is_for_ci
from kafkalint.workspace.exclusion import is_kafka_archive
from kafkalint.workspace.workspace import Files

_CLUSTER_PART = regex(
    r"(?m)^kind: *[\"']?Kafka|image:.{0,300}(?:kafka|zookeeper|cp-server)|(?i:listeners)"
)
_MONITOR = regex(r"(?m)^kind: *[\"']?\w+(?:Monitor|Scrape)")
_RESOURCE_READERS = frozenset(MANIFEST_READERS) - {helm.NAME}
# Our limit on the switches to try, since each costs a rendering of the chart.
_MAX_SWITCHES = 3
_MAX_INSTALLERS = 20  # of one release, for the same reason
_MAX_INSTALLER_CHARACTERS = 2_000_000
_TOO_LONG = phrase("limit.scripts")
_TOO_MANY = phrase("limit.first-installations", limit=MAX_RELEASES)

_SWITCHED_OFF = phrase("chart.disabled-by-parent")
_NO_BROKERS = because(NO_CLUSTER, phrase("chart.brokers-disabled"))
_PACKED = phrase("chart.unread-archive")


class _Result(NamedTuple):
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
        contents = (text.code for text in self.rendered.texts.values())
        return bool(self.known) or any(map(known_dependencies.BROKER.search, contents))

    @property
    def alerting_rules(self) -> list[str]:
        contents = (text.code for text in self.rendered.texts.values())
        return [content for content in contents if "alert:" in content]

    def fingerprint(self) -> list[object]:
        """Return the Kafka manifests and values of the release, for comparison with another."""
        contents = (text.code for text in self.rendered.texts.values())
        fields = (field for values in self.known for field in (values.root, values.ensemble))
        return [
            *filter(_CLUSTER_PART.search, contents),
            *(plain(field.node) for field in fields if field),
            *(entry.origin for values in self.known for entry in values.outside),
            *(chart.origin for chart in self.unknown),
        ]

    def manifests_digest(self) -> str:
        """Return a hash of the Kafka manifests and alerting rules of a release without brokers."""
        return digest(repr((self.fingerprint(), self.alerting_rules)))


class _UnknownValues(NamedTuple):
    """Why a release may be deployed with other values, and the file that gets the notice."""

    path: str
    reason: Reason
    hint: Reason


@dataclass(frozen=True)
class Output(Rendering):
    """The result of evaluating Helm releases.

    Attributes:
        packed: The archives of subcharts.
        values_files: The files that belong to a release and are not standalone values.
        unloadable: The files of the charts that Helm cannot load.
        unrendered: The templates whose literal parts are read with the rest of their release.
        defaults: The units of the charts that are rendered with their defaults, by template.
        chart_values: The values.yaml of the chart or subchart of each rendered template.
        switched_off: The directories of the charts whose values disable their Kafka dependency.
        unread: The unavailable values or incompletely rendered template of a unit.
        unread_templates: The same by template, for one whose literal parts are read by themselves.
        caveats: The open keys of the release of each unit.
        overrides: The further values that the repository may pass to each unit.
        texts: The rendered templates of each unit.
        digests: The `Source.manifests_digest` of each unit that has one.
        installers: The scripts and tools that pass values to Helm, but are not evaluated.
        without_brokers: The notice for each chart whose releases all omit its brokers, by the
            path of its Chart.yaml.
        remote_brokers: The notices for loose values that enable the brokers of a remote chart.
    """

    charts: list[RenderedChart] = field(default_factory=list)
    packed: tuple[str, ...] = ()
    values_files: set[str] = field(default_factory=set)
    unloadable: set[str] = field(default_factory=set)
    unrendered: set[str] = field(default_factory=set)
    defaults: dict[str, Unit] = field(default_factory=dict)
    chart_values: dict[str, str] = field(default_factory=dict)
    switched_off: set[str] = field(default_factory=set)
    unread: dict[Unit, UnreadInput] = field(default_factory=dict)
    unread_templates: dict[str, UnreadInput] = field(default_factory=dict)
    caveats: dict[Unit, tuple[Caveat, ...]] = field(default_factory=dict)
    overrides: dict[Unit, tuple[Override, ...]] = field(default_factory=dict)
    namespaces: dict[Unit, str] = field(default_factory=dict)
    texts: dict[Unit, tuple[Text, ...]] = field(default_factory=dict)
    digests: dict[Unit, str] = field(default_factory=dict)
    installers: list[Installer] = field(default_factory=list)
    without_brokers: dict[str, Notice] = field(default_factory=dict)
    remote_brokers: list[Notice] = field(default_factory=list)

    def remaining(self, discovered: Discovery) -> Discovery:
        """Return the discovered files without the claims that the releases replace."""
        files = []
        for file in discovered.files:
            is_rendered = any(chart.covers(file.path) for chart in self.charts)
            if is_rendered or file.path in self.unloadable:
                continue
            replaced = {helm.NAME} if file.path in self.values_files else set()
            if file.path in self.unrendered:
                replaced.update(_RESOURCE_READERS)
            sources = tuple(name for name in file.sources if name not in replaced)
            files.append(file._replace(sources=sources))
        return discovered._replace(files=files)

    def rendered_charts(self) -> Sequence[str]:
        """Return the directories of the top-level charts whose templates all rendered."""
        return [chart.directory for chart in self.charts if chart.has(chart.directory)]

    def default_namespace(self, path: str, unit: Unit | None) -> str:
        """Return the namespace of the release that renders a manifest, or ""."""
        return self.namespaces.get(unit, "") if unit else ""

    def completed(self, cluster: Cluster) -> Cluster:
        """Return the cluster with its caveats, unread input and the unit of a chart's defaults."""
        paths = (path for path in (cluster.path, *cluster.files[:1]) if path in self.defaults)
        if cluster.unit is None and (unit := self.defaults.get(next(paths, ""))):
            cluster = replace(cluster.in_unit(unit), id=cluster.id)
        values_file = self.chart_values.get(cluster.anchor.path)
        if values_file and values_file not in cluster.files:
            cluster = replace(cluster, files=(*cluster.files, values_file))
        if unit := cluster.unit:
            cluster = cluster.with_caveats(self.caveats.get(unit, ()))
            cluster = self._with_manifests(cluster, unit)
            if overrides := self.overrides.get(unit):
                cluster = replace(cluster, gaps=replace(cluster.gaps, overrides=overrides))
        for installer in self._installers_of_values(cluster):
            cluster = cluster.with_caveats(installer.caveats)
        if unread := self._unread_input(cluster):
            return replace(
                cluster, gaps=replace(cluster.gaps, unread=(*cluster.gaps.unread, unread))
            )
        return cluster

    def _with_manifests(self, cluster: Cluster, unit: Unit) -> Cluster:
        if unit not in self.texts:
            return cluster
        inventory = cluster.source.inventory
        source = replace(
            cluster.source,
            inventory=replace(inventory, manifests=inventory.manifests + self.texts[unit]),
            manifests_digest=self.digests.get(unit, ""),
        )
        return replace(cluster, source=source)

    def _unread_input(self, cluster: Cluster) -> UnreadInput | None:
        if layered := self._layered_values(cluster):
            return layered
        if cluster.unit is None:
            return self.unread_templates.get(cluster.anchor.path)
        return self.unread.get(cluster.unit)

    def _layered_values(self, cluster: Cluster) -> UnreadInput | None:
        """Return the installer that adds values to the standalone ones of a public chart."""
        unit = cluster.unit
        if unit is None:
            return None
        for installer in self._installers_of_values(cluster):
            if installations.is_evaluated_script(installer.path, posixpath.dirname(unit.path)):
                continue
            if installer.adds_to(unit.files):
                reason = _unevaluated_reason(installer.path)
                return UnreadInput(
                    reason, Obstacle().offer(), default_files=frozenset(cluster.files)
                )
        return None

    def _installers_of_values(self, cluster: Cluster) -> Iterator[Installer]:
        """Yield the installers that pass the standalone values of a public chart."""
        unit = cluster.unit
        if unit is None or cluster.source.reader != helm.NAME or unit.entry or unit.uses_defaults:
            return
        for installer in self.installers:
            is_kafka = any(map(is_broker_chart, installer.words))
            if is_kafka and installer.passes(unit.path, posixpath.dirname(unit.path)):
                yield installer

    def unchecked(self, audited: Sequence[Cluster]) -> Iterator[Notice]:
        """Yield notices for layered values, and for charts and archives without a cluster."""
        for cluster in audited:
            if layered := self._layered_values(cluster):
                message = joined("; ", (layered.reason, layered.hint))
                yield Notice("unreadable", cluster.anchor.path, 0, message)
        archives = list(filter(is_kafka_archive, self.packed))
        yield from self._charts_without_brokers(audited, archives)
        yield from self._archives_without_cluster(audited, archives)
        audited_files = {path for cluster in audited for path in cluster.files}
        yield from (notice for notice in self.remote_brokers if notice.path not in audited_files)

    def _charts_without_brokers(
        self, audited: Sequence[Cluster], archives: Sequence[str]
    ) -> Iterator[Notice]:
        deployed = {path for cluster in audited if brokers(cluster) for path in cluster.files}
        for chart, notice in self.without_brokers.items():
            subcharts = posixpath.join(posixpath.dirname(chart), "charts/")
            has_archive = any(path.startswith(subcharts) for path in archives)
            is_reported_for_archive = has_archive and notice.path == chart
            if deployed.isdisjoint((chart, notice.path)) and not is_reported_for_archive:
                yield notice

    def _archives_without_cluster(
        self, audited: Sequence[Cluster], archives: Sequence[str]
    ) -> Iterator[Notice]:
        audited_files = {path for cluster in audited for path in cluster.files}
        for path in archives:
            parent = path.rpartition("charts/")[0]
            if f"{parent}Chart.yaml" not in audited_files:
                is_off = parent.rstrip("/") in self.switched_off
                unread = joined(": ", (_PACKED, render_commands.helm_archive(path)))
                yield Notice("skipped", path, 0, _SWITCHED_OFF if is_off else unread)


class Units:
    """The Helm units of one audit."""

    def __init__(self, selection: Selection, files: Files, claims: Claims) -> None:
        self._selection = selection
        self._files = files
        self._claims = claims
        self._output = Output()
        self._notices = self._output.reading.notices
        self._report = self._output.reading.cut_short
        self._index = chart_index(files)
        self._offers = offers.LocalOffers(files, selection.excluded, self._renders_brokers)
        self._known = KnownCharts(self._index, files)
        self._values_files = releases.ValuesFiles(files)
        self._overrides = Overrides(
            selection, files, self._index, self._known, self._output.installers
        )
        self._has_server = cache(lambda directory: local_charts.has_server(directory, files))
        self._installed: set[str] = set()
        self._searchable_characters = _MAX_INSTALLER_CHARACTERS
        self._helmfiles: list[Helmfile] = []
        self._manifests: list[Text] = []  # that may define releases
        self._unevaluated: dict[tuple[ChartReference, str], None] = {}  # with the release's file
        self._without_values: set[tuple[ChartReference, str]] = set()  # of `_unevaluated`

    def evaluate(
        self, discovered: Discovery, directories: set[str], built: Sequence[SourceFile]
    ) -> Output:
        """Evaluate the charts in `directories`, their parents, and the declared releases."""
        declared: dict[str, list[Release]] = {}
        direct = (*self._declared(discovered), *self._of_overlays(built))
        for release in (*direct, *self._of_application_charts(discovered, built)):
            if release.chart.directory is not None:
                declared.setdefault(release.chart.directory, []).append(release)
        wanted: dict[str, int] = {}
        parents = self._parents(directories, discovered)
        for directory in sorted({*directories, *declared, *parents, *self._nearby(directories)}):
            with crashes.contained(self._notices, "reading its dependencies", directory):
                if self._is_wanted(ChartReference(directory=directory)):
                    wanted[directory] = len(list(self._index.used_by(directory)))
                self._report_other_releases(directory)
        for directory in sorted(wanted, key=lambda chart: -wanted[chart]):  # parents first
            with crashes.contained(self._notices, "rendering its templates", directory):
                self._add_chart(directory, declared.get(directory, []))
        for path in self._selection.values:
            if path not in self._output.values_files:
                self._report(path, phrase("chart.unused-values"))
        self._output.switched_off.update(self._known.switched_off)
        with crashes.contained(self._notices, "searching values for brokers"):
            self._report_remote_brokers(discovered, built)
        return self._output

    def _report_remote_brokers(self, discovered: Discovery, built: Sequence[SourceFile]) -> None:
        """Record the releases and the loose values that enable brokers in an unknown chart."""
        texts = list(self._texts_with_switch(discovered))
        overlaid = [file for file in built if embedded_brokers.may_have_switch(file.text)]
        if not texts and not overlaid:
            return
        used: set[str] = set()
        for release in self._all_releases(texts, built if overlaid else ()):
            used.update(release.unit.files)
            if release.chart.directory is None and not installations.is_kafka(release.chart):
                advice = offers.for_remote_release(release)
                self._notices.extend(embedded_brokers.notices(release.values, advice))
        for text in texts:
            if text.path not in used and self._may_be_remote_values(text.path):
                notices = embedded_brokers.notices(yaml.mapping(text), Obstacle().offer())
                self._output.remote_brokers.extend(notices)

    def _texts_with_switch(self, discovered: Discovery) -> Iterator[Text]:
        for file in discovered.files:
            if not file.named or helm.NAME not in file.sources:
                continue
            if helm_files.enclosing_chart(file.path, self._files) is None:
                text = read_or_none(self._files, file.path)
                if text and embedded_brokers.may_have_switch(text):
                    yield text

    def _all_releases(
        self, texts: Sequence[Text], built: Sequence[SourceFile]
    ) -> Iterator[Release]:
        """Yield the releases of all charts, including those that are not known to have Kafka."""
        for helmfile in self._helmfiles:
            evaluated = helmfiles.evaluate(helmfile.path, self._files, is_wanted=lambda _: True)
            yield from filter(self._is_selected, evaluated.releases)
        for text in texts:
            yield from deployed_charts.read(text, self._files, [], lambda _: True)
        for file in built:
            applied = [other.text for other in built if other.unit is file.unit]
            yield from deployed_charts.read(file.text, self._files, [], lambda _: True, applied)

    def _may_be_remote_values(self, path: str) -> bool:
        if path in self._output.values_files:
            return False
        local = [chart.directory for chart in self._output.charts]
        for installer in self._output.installers:
            if posixpath.basename(path) in installer.words:
                return not any(map(installer.mentions, local))
        if self._helmfiles or any("kafka" in self._known.defaults(chart) for chart in local):
            return False
        return "values" in path and not releases.is_example(path)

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

    def _is_wanted(self, chart: ChartReference) -> bool:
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

    def _parents(self, directories: set[str], discovered: Discovery) -> Iterator[str]:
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
            is_named = _has_word(file.content, posixpath.basename(directory))
            if is_named and self._is_wanted(ChartReference(directory=directory)):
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

    def _above_selection(self) -> list[str]:
        paths = () if self._selection.is_exact else self._selection.paths
        return sorted(
            {ancestor for path in paths for ancestor in releases.ancestors(path, self._files)}
        )

    def _nearby(self, directories: set[str]) -> Iterator[str]:
        """Yield the directories of possible charts for selected values that are outside a chart."""
        if directories:
            return
        for above in self._above_selection():
            for name in ("", "charts", "helm"):
                yield from self._files.directories(posixpath.join(above, name))

    def _declared(self, discovered: Discovery) -> Iterator[Release]:
        # Values that are private to a CI job must not reach untrusted templates.
        claimed = (file.path for file in discovered.files if helm.NAME in file.sources)
        paths = [path for path in claimed if not self._files.trust_group(path)]
        above = (
            path for directory in self._above_selection() for path in self._files.list(directory)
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
                self._unevaluated[chart, text.path] = None
            return not is_computed and self._is_wanted(chart)

        declared = deployed_charts.read(text, self._files, self._notices, is_wanted)
        self._record_without_values(text)
        if not declared and helm.may_pass_values(text.path, text.plain.encode(errors="replace")):
            self._add_installers(text)
        elif declared and "/templates/" in f"/{text.path}":
            self._output.installers.extend(installers.of_application_template(text))
        for release in declared:
            if release.chart.directory is None:
                if list(installations.of_release(release, [])):
                    self._output.values_files.update(release.unit.files[1:])
            elif UNRESOLVED not in dict(release.layers) and "/templates/" not in f"/{text.path}":
                yield release
            elif application_charts.passes_values(release, text):
                self._unevaluated[release.chart, text.path] = None

    def _record_without_values(self, text: Text) -> None:
        """Record the computed paths to which no Application in a file passes values."""
        declared = deployed_charts.read(
            text, self._files, [], lambda chart: UNRESOLVED in (chart.directory or "")
        )
        charts = {release.chart for release in declared}
        for release in declared:
            if application_charts.passes_values(release, text):
                charts.discard(release.chart)
        self._without_values.update((chart, text.path) for chart in charts)

    def _of_application_charts(
        self, discovered: Discovery, built: Sequence[SourceFile]
    ) -> Iterator[Release]:
        """Yield the releases that charts of Applications define, if they get no other values."""

        def has_other_values(directory: str, used: Collection[str]) -> bool:
            stacks = self._conventional_stacks(directory)
            if self._selection.values or any(stack[-1].name not in used for stack in stacks):
                return True
            if any(self._parents({directory}, discovered)):
                return True
            return any(helmfile.may_release(directory) for helmfile in self._helmfiles)

        manifests = [*self._manifests, *(file.text for file in built)]
        app_of_apps = application_charts.ApplicationCharts(
            self._files, self._output.installers, manifests, has_other_values
        )
        rendered: application_charts.ReleasesByChart = {}
        for directory in application_charts.directories(self._unevaluated, self._files):
            with crashes.contained(self._notices, "reading what it installs", directory):
                rendered |= app_of_apps.releases(directory, self._is_wanted)
        for directory, declared in rendered.items():
            self._forget_unrendered_releases(directory)
            yield from declared

    def _forget_unrendered_releases(self, directory: str) -> None:
        """Drop what was read from the source of a chart's templates, now that they are rendered."""
        for chart, path in list(self._unevaluated):
            if chart.directory is not None and application_charts.is_template_of(directory, path):
                del self._unevaluated[chart, path]
        self._output.installers[:] = [
            installer
            for installer in self._output.installers
            if not application_charts.is_template_of(directory, installer.path)
        ]

    def _add_installers(self, text: Text) -> None:
        if len(text.content) <= self._searchable_characters:
            self._searchable_characters -= len(text.content)
            self._output.installers.extend(installers.find(text))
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
                    file.text, self._files, self._notices, self._is_wanted, texts
                )
                for release in declared:
                    if release.chart.directory is None:
                        self._unevaluated[release.chart, file.path] = None
                        self._output.values_files.update(release.unit.files[1:])
                    elif UNRESOLVED in dict(release.layers):
                        self._unevaluated[release.chart, file.path] = None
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
                helmfile = helmfiles.evaluate(path, self._files, self._is_wanted)
                evaluated.append(helmfile)
                if not helmfile.failures:
                    included |= helmfile.outline.included
        self._output.values_files.update(paths, included)
        self._helmfiles = [helmfile for helmfile in evaluated if helmfile.path not in included]
        for helmfile in self._helmfiles:
            self._report_failure(helmfile)
            for release in helmfile.releases:
                if release.chart.directory is not None:
                    yield release
                elif self._is_selected(release):
                    self._unevaluated[release.chart, helmfile.path] = None
                    self._output.values_files.update(release.unit.files)
                    self._add_clusters(release, [*installations.of_release(release, self._notices)])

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

    def _is_selected(self, release: Release) -> bool:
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

    def _release(self, directory: str, stack: Sequence[Layer]) -> Release:
        chart = directory or posixpath.basename(local_paths.working_directory())
        files = releases.layer_files(stack, *self._known.files(directory))
        has_defaults = posixpath.join(directory, "values.yaml") in self._index.below(directory)
        unit = Unit(chart, directory or ".", files, uses_defaults=True, has_defaults=has_defaults)
        if stack:
            path = stack[-1].name
            unit = Unit(
                f"{chart} + {path.removeprefix(posixpath.join(directory, ''))}", path, files
            )
            unit = replace(
                unit, entry=directory or ".", values=tuple(layer.name for layer in stack)
            )
        origin = self._known.defaults(directory).origin
        return Release(ChartReference(directory=directory), origin, tuple(stack), unit)

    def _unknown_values(self, result: _Result) -> _UnknownValues | None:
        """Return why the deployed values are not all known, or None if they are."""
        release = result.release
        if release.missing:
            reason = phrase("chart.values-unavailable", source=release.missing)
            reason = reason.with_inputs(release.missing_inputs)
            advice = self._offers.for_rendering(release, result.rendered)
            return _UnknownValues(release.origin.path, reason, advice)
        directory = release.chart.directory
        if directory is None or not release.is_conventional or self._selection.values:
            return None
        # A notice on one of the cluster's own files is dropped once the cluster is declared.
        own_file = release.unit.path
        if release.unit.uses_defaults:
            own_file = posixpath.join(directory, "Chart.yaml")

        possible_helmfiles = (file for file in self._helmfiles if file.may_release(directory))
        if helmfile := next(possible_helmfiles, None):
            path = helmfile.path
            word = environment_word(release.unit.path) if release.unit.values else ""
            advice = offers.for_helmfile(helmfile, word, self._offers.uses_strimzi(directory))
        elif path := self._unevaluated_release(release, directory):
            advice = self._offers.for_unevaluated(release, result.rendered, path)
        elif installed := self._differing_installation(result):
            advice = self._offers.for_installer(installed)
            return _UnknownValues(own_file, _unevaluated_reason(installed.origin.path), advice)
        else:
            return None
        notice_path = path if release.unit.uses_defaults else own_file
        return _UnknownValues(notice_path, _unevaluated_reason(path), advice)

    def _unevaluated_release(self, release: Release, directory: str) -> str:
        """Return the file of an unevaluated release that may install a local chart, or ""."""
        description = self._index.description(directory)
        chart_name = description.word("name") if description else ""
        comparable = {
            installer.path
            for installer in self._output.installers
            if release.unit.values and installer.installs(release, self._files)
        }
        has_overrides = deployed_charts.has_override_files(directory, self._files)
        for reference, path in self._unevaluated:
            if (reference, path) in self._without_values and not has_overrides:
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
        return text is not None and bool(chart_name) and _has_word(text.code, chart_name)

    def _differing_installation(self, result: _Result) -> Release | None:
        """Return a conventional release as an installer creates it, if its files differ."""
        release = result.release
        directory = release.chart.directory or ""
        switches = release.layers[: len(release.unit.enabled_by)]
        relevant = (item for item in self._output.installers if item.installs(release, self._files))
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

    def _differs(self, release: Release, result: _Result) -> bool:
        if plain(release.values) == plain(result.release.values):
            return False
        return self._evaluate(release).manifests_digest() != result.manifests_digest()

    def _add_chart(self, directory: str, declared: Sequence[Release]) -> None:
        remaining = MAX_RELEASES
        try:
            if errors := list(self._chart_errors(directory)):
                self._leave_out_chart(directory, declared, errors)
                return
            for result in self._if_enabled(directory, self._results(directory, declared)):
                if remaining:
                    self._add(result._replace(known=result.known[:remaining]))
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
        stacks = self._conventional_stacks(directory)
        candidates = [*declared, *(self._release(directory, stack) for stack in ((), *stacks))]
        if any(map(self._is_selected, candidates)):
            self._notices.extend(error._replace(deployment=directory or ".") for error in errors)
        self._output.values_files.update(self._selection.values)
        for release in candidates:
            self._output.values_files.update(releases.layer_files(release.layers))
        self._output.unloadable.update(self._index.below(directory))
        self._known.enabled.update(self._index.used_by(directory))

    def _report_invalid_values(self, directory: str, stack: Sequence[Layer]) -> bool:
        """Report an error in a selected release's values; return whether there is one."""
        error = self._values_files.error(stack)
        if error is None:
            return False
        self._output.values_files.add(error.path)
        is_selected = self._selection.includes(stack[-1].name)
        if is_selected or self._is_selected(self._release(directory, stack)):
            self._files.leave_out(error.path, error)
        return True

    def _report_unevaluated(self, directory: str) -> None:
        if not any(known_dependencies.broker_sources(directory, self._index)):
            return
        for chart, path in self._unevaluated:
            if chart.directory == directory and "/templates/" not in f"/{path}":
                advice = self._offers.for_unknown_values(directory)
                self._report(path, joined("; ", (_unevaluated_reason(path), advice)))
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

    def _if_enabled(self, directory: str, results: Iterator[_Result]) -> Iterator[_Result]:
        """Yield the results. If none has brokers, enable Kafka where only defaults disable it."""
        without_brokers: list[_Result] = []
        for result in islice(results, MAX_RELEASES + 1):
            if result.has_brokers:
                yield from chain(without_brokers, [result], results)
                return
            without_brokers.append(result)
        defaults = self._known.defaults(directory)
        final: list[_Result] = []
        for result in without_brokers:
            variants = known_dependencies.switched_on(result.release, defaults, self._index)
            enabled = map(self._evaluate, islice(variants, _MAX_SWITCHES))
            final.append(next((variant for variant in enabled if variant.has_brokers), result))
        if final and not any(result.has_brokers or result.problems for result in final):
            self._record_without_brokers(directory, final)
        yield from final

    def _record_without_brokers(self, directory: str, results: Sequence[_Result]) -> None:
        source = next(known_dependencies.broker_sources(directory, self._index), "")
        chart = posixpath.join(directory, "Chart.yaml")
        is_unknown_chart = source == chart and directory not in self._known.switched_off
        if not source or is_unknown_chart or ".tgz/" in source:  # these have their own notices
            return
        # Brokers that the values of a deployment switch off are known not to be deployed.
        uses_defaults = any(result.release.unit.uses_defaults for result in results)
        is_unknown = uses_defaults or any(map(self._unknown_values, results))
        notice = Notice("skipped", source, 0, _NO_BROKERS)
        if is_unknown:
            message = joined(", or ", (_NO_BROKERS, self._offers.for_unknown_values(directory)))
            notice = Notice("unreadable", source, 0, message)
        self._output.without_brokers[chart] = notice

    def _results(self, directory: str, declared: Sequence[Release]) -> Iterator[_Result]:
        """Yield a chart's releases: with the user's values, as declared, or else by convention."""
        stacks = self._conventional_stacks(directory)
        used = {path for release in declared for path in release.unit.files[1:]}
        self._output.values_files.update(used, *map(releases.layer_files, stacks))
        self._output.values_files.update(self._test_fixtures(directory))
        stacks = self._for_this_version(directory, stacks, used)
        is_dependency = self._is_installed_by_parent(directory)
        if self._selection.values or (directory or ".") in self._files.declared.paths:
            supplied = self._supplied_layers(directory)
            chosen = [] if is_dependency else [self._release(directory, supplied)]
        elif declared or is_dependency:
            chart_files = self._known.files(directory)
            chosen = [_with_chart(release, chart_files) for release in declared]
            for stack in stacks:
                path = stack[-1].name
                if path in used or not _is_undeclared(path, directory, declared):
                    continue
                if not self._report_invalid_values(directory, stack):
                    chosen.append(self._release(directory, stack))
        else:
            yield from self._by_convention(directory, stacks)
            return
        yield from map(self._evaluate, filter(self._is_selected, chosen))

    def _conventional_stacks(self, directory: str) -> list[tuple[Layer, ...]]:
        defaults = self._known.defaults(directory)
        chart_keys = self._known.keys(directory)
        fixtures = self._test_fixtures(directory)

        def are_alternatives(base: str, path: str) -> bool:
            passing = [item for item in self._output.installers if item.passes(path, directory)]
            for text in filter(None, (self._index.read(item.path) for item in passing)):
                if posixpath.basename(base) in text.code:  # A variable may pass it too.
                    return False
            return bool(passing) and all(item.chooses_between(base, path) for item in passing)

        stacks = self._values_files.stacks(
            directory, defaults, chart_keys, fixtures, are_alternatives
        )
        return stacks + self._installed_stacks(directory, stacks)

    def _installed_stacks(
        self, directory: str, known: Sequence[tuple[Layer, ...]]
    ) -> list[tuple[Layer, ...]]:
        """Return the values files that installers pass to a chart, beyond the `known` stacks."""
        defaults = posixpath.join(directory, "values.yaml")
        used = {defaults, *releases.layer_files([layer for stack in known for layer in stack])}
        stacks = []
        for installer in self._output.installers:
            if not installer.may_deploy_production(directory):
                continue
            paths = installer.resolved_files(directory, self._files)
            if paths and paths[-1] not in used:
                used.add(paths[-1])
                overrides = (path for path in paths if path != defaults)
                stacks.append(tuple(releases.load_layer(path, self._files) for path in overrides))
        return stacks

    def _test_fixtures(self, directory: str) -> set[str]:
        """Return the files below a chart's tests, unless the user or a script passes them."""
        tests = tuple(posixpath.join(directory, name) for name in ("test/", "tests/"))
        if any(f"{path}/".startswith(tests) for path in self._selection.paths):
            return set()
        outside = [item for item in self._output.installers if not item.path.startswith(tests)]
        fixtures = set()
        for path in self._index.below(directory):
            if path.startswith(tests) and not any(item.passes(path, directory) for item in outside):
                fixtures.add(path)
        return fixtures

    def _for_this_version(
        self, directory: str, stacks: list[tuple[Layer, ...]], used: set[str]
    ) -> list[tuple[Layer, ...]]:
        """Return the stacks without those for another version of the chart, which get a notice."""
        selection = self._selection
        requested = {*used, *selection.paths, *selection.values}
        kept = []
        for stack in stacks:
            path = stack[-1].name
            version = releases.directory_version(path, directory)
            is_current = not version or self._index.may_have_version(directory, version)
            is_passed = any(item.passes(path, directory) for item in self._output.installers)
            if is_current or is_passed or path in requested:
                kept.append(stack)
            elif selection.includes(path):
                reason = phrase("chart.other-version", version=version)
                self._notices.append(Notice("skipped", path, 0, reason))
        return kept

    def _is_installed_by_parent(self, directory: str) -> bool:
        if directory in self._known.enabled:
            return True
        templates = posixpath.join(directory, "templates/")
        return any(path.startswith(templates) for path in self._installed)

    def _supplied_layers(self, directory: str) -> list[Layer]:
        """Load the user's values files for a chart, and report any declared variables."""
        self._output.values_files.update(self._selection.values)
        if self._files.declared.variables or self._files.declared.var_files:
            self._report(directory, phrase("chart.variables-declared"))
        return [releases.load_layer(path, self._files) for path in self._selection.values]

    def _by_convention(self, directory: str, stacks: list[tuple[Layer, ...]]) -> Iterator[_Result]:
        """Yield a release for each values file, and the defaults if none may be for production.

        The file of an optional feature is a release only if it changes Kafka.
        """
        evaluate = cache(lambda stack: self._evaluate(self._release(directory, stack)))
        needs_values = self._known.needs_values(directory)
        valid_stacks, needs_defaults = self._valid_stacks(directory, stacks)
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
        needs_defaults = needs_defaults or self._installs_defaults_beside_files(directory)
        if needs_defaults and self._is_selected(self._release(directory, ())):
            yield evaluate(())

    def _installs_defaults_beside_files(self, directory: str) -> bool:
        """Return whether one script installs a chart both with and without values files."""
        has_files: dict[str, set[bool]] = {}
        for installer in self._output.installers:
            paths = installer.resolved_files(directory, self._files)
            if paths is not None and installer.may_deploy_production(directory):
                has_files.setdefault(installer.path, set()).add(bool(paths))
        return {True, False} in has_files.values()

    def _valid_stacks(
        self, directory: str, stacks: list[tuple[Layer, ...]]
    ) -> tuple[list[tuple[Layer, ...]], bool]:
        """Return the selected stacks that parse, and whether the defaults may still be deployed."""
        valid = []
        may_use_defaults = True
        for stack in stacks:
            if self._report_invalid_values(directory, stack):
                is_production = _environment(stack[-1].name, directory) == "production"
                if is_production or self._known.needs_values(directory):
                    may_use_defaults = False
            elif self._is_selected(self._release(directory, stack)):
                valid.append(stack)
        return valid, may_use_defaults

    def _evaluate(self, release: Release) -> _Result:
        directory = release.chart.directory or ""
        problems: list[tuple[str, Reason]] = []
        rendered = RenderedChart(directory, {}, frozenset(), frozenset())
        if self._has_server(directory) or self._known.has_alert_templates(directory):
            rendered = self._render(release, release.values, problems)
        known: list[ChartValues] = []
        unknown: list[UnknownChart] = []
        for chart in self._known.installed(directory, release.values, rendered, Budget()):
            if isinstance(chart, UnknownChart):
                unknown.append(chart)
            else:
                known.append(chart)
            if len(known) > MAX_RELEASES:
                break
        return _Result(release, rendered, known, unknown, problems)

    def _renders_brokers(self, release: Release) -> bool:
        result = self._evaluate(release)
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
        )

    def _record_removals(self, release: Release, chart: RenderedChart) -> None:
        def render(restored: Mapping) -> RenderedChart:
            return self._render(release, chart_values.merged(release.values, restored), [])

        available = (layer.values for layer in release.layers if layer.values is not None)
        layers = [self._known.defaults(chart.directory), *available]
        null_values.record_removals(chart, layers, render)

    def _add(self, result: _Result) -> None:
        release, chart, known, *_ = result
        self._record_removals(release, chart)
        # Known charts make each value unknown that a missing layer may set.
        unknown = None if known and release.missing else self._unknown_values(result)
        unseen = unknown.reason if unknown and release.layers else NO_REASON
        advice = unknown.hint if unknown else self._advice(result)
        self._add_clusters(release, [values._replace(advice=advice) for values in known], unseen)
        self._report_unrendered(result, advice)
        self._record_unknown_results(result)
        if unknown and result.fingerprint():
            self._output.unread[release.unit] = UnreadInput(
                unknown.reason, unknown.hint, default_files=self._default_files(result)
            )
            self._report(unknown.path, joined("; ", (unknown.reason, unknown.hint)))
        if release.unit.values and not result.has_brokers:
            self._output.digests[release.unit] = result.manifests_digest()
        self._output.caveats[release.unit] = self._caveats(release)
        if not unknown and result.has_brokers:
            self._record_overrides(result)
        self._output.namespaces[release.unit] = release.namespace
        self._output.texts[release.unit] = tuple(chart.texts.values())
        self._output.charts.append(chart)
        self._installed.update(chart.texts)
        for path in chart.texts:
            owner, _, _ = f"/{path}".rpartition("/templates/")
            values_file = f"{owner}/values.yaml"[1:]
            if releases.exists(values_file, self._files):
                self._output.chart_values[path] = values_file
        self._add_manifests(result)

    def _record_overrides(self, result: _Result) -> None:
        def render(release: Release) -> object:
            other = result if release is result.release else self._evaluate(release)
            contents = (text.code for text in other.rendered.texts.values())
            return other.manifests_digest(), list(filter(_MONITOR.search, contents))

        found = self._overrides.of(result.release, self._output.values_files, render)
        self._output.overrides[result.release.unit] = tuple(found)

    def _advice(self, result: _Result) -> Reason:
        """Return the next step for a release with all its values, unless it is fully evaluated."""
        known = (values.chart for values in result.known)
        lacks_data = any(chart.name == charts.PRIVATE or not chart.is_covered for chart in known)
        if lacks_data or result.unknown or result.problems:
            return self._offers.for_rendering(result.release, result.rendered)
        return NO_REASON

    def _report_unrendered(self, result: _Result, advice: Reason) -> None:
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

    def _record_unknown_results(self, result: _Result) -> None:
        """Offer Helm for the settings of brokers that only its own functions can compute."""
        for text in filter(_configures_brokers, result.rendered.texts.values()):
            if function := unknown_function(text.content):
                reason = phrase("go-template.unsupported-function", name=function)
                advice = self._offers.for_rendering(result.release, result.rendered)
                self._output.unread.setdefault(result.release.unit, UnreadInput(reason, advice))

    def _default_files(self, result: _Result) -> frozenset[str]:
        """Return the files of a chart, except the release's values and templates without tags."""
        chart = result.rendered
        paths = {*self._index.below(chart.directory), *chart.templates}
        paths.difference_update(releases.layer_files(result.release.layers))
        sources = filter(None, map(self._index.read, chart.texts))
        paths.difference_update(text.path for text in sources if "{{" not in text.content)
        return frozenset(paths)

    def _caveats(self, release: Release) -> tuple[Caveat, ...]:
        caveats = release.caveats
        if release.unit.uses_defaults or release.unit.values:
            for installer in self._output.installers:
                if installer.installs(release, self._files):
                    caveats += installer.caveats
        return caveats

    def _add_manifests(self, result: _Result) -> None:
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
                if reader in _RESOURCE_READERS:
                    yield reader, text

    def _add_clusters(
        self, release: Release, known: Sequence[ChartValues], unseen: Reason = NO_REASON
    ) -> None:
        for values in known:
            bound = installations.in_release(values, release)
            if cluster := known_charts.cluster(bound._replace(unseen=unseen or bound.unseen)):
                self._output.reading.clusters.append(cluster)


def _configures_brokers(manifest: Text) -> bool:
    content = manifest.code
    return workloads.SERVER_FILE in content or bool(known_dependencies.BROKER.search(content))


def _has_word(text: str, word: str) -> bool:
    return re.search(rf"(?<![a-zA-Z]){re.escape(word)}(?![a-z])", text) is not None


def _may_be_published_copy(chart: ChartReference) -> bool:
    """Return whether a chart of a repository is not a known one, so that it may be a local one."""
    if not chart.name:
        return False
    return chart_values.recognise(chart.repository, chart.name, chart.version) is None


def _with_chart(release: Release, chart_files: Sequence[str]) -> Release:
    unit = replace(release.unit, files=(*release.unit.files, *chart_files))
    if release.chart.is_published:
        unit = replace(unit, chart_source=release.chart.directory or ".")
    return replace(release, unit=unit)


def _may_be_production(result: _Result, path: str, directory: str) -> bool:
    """Return whether a values file is for production, or installs Kafka for no environment."""
    environment = _environment(path, directory)
    if environment:
        return environment == "production"
    return bool(result.fingerprint())


def _unevaluated_reason(path: str) -> Reason:
    return phrase("chart.releases", path=path)


def _environment(path: str, directory: str) -> str:
    if word := environment_word(path.removeprefix(posixpath.join(directory, ""))):
        return environment_of(word)
    return "development" if is_for_ci(path, directory) else ""


def _is_undeclared(path: str, directory: str, declared: Sequence[Release]) -> bool:
    """Return whether a values file is for a kind of environment that no release deploys."""
    environment = _environment(path, directory)
    if not environment:
        return False
    names = (release.unit.environment or release.unit.path for release in declared)
    return all(_environment(name, directory) != environment for name in names)
