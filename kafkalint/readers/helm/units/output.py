"""The result of evaluating Helm releases, and how it completes their clusters."""

import posixpath
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, replace

from kafkalint.core import render_commands
from kafkalint.core.notices import Notice
from kafkalint.core.obstacles import RenderObstacle
from kafkalint.core.phrases import NO_REASON, Reason, joined, phrase
from kafkalint.knowledge.broker_markers import is_broker_chart
from kafkalint.model import Cluster, Unit
from kafkalint.model.facts.nodes import brokers
from kafkalint.model.inputs import Caveat, PassedValues, UnreadInput, open_word_caveat
from kafkalint.readers import helm
from kafkalint.readers.helm import installations, known_charts
from kafkalint.readers.helm.chart_values import ChartValues
from kafkalint.readers.helm.installers import Installer, Installers
from kafkalint.readers.helm.local_charts import RenderedChart
from kafkalint.readers.helm.releases import Release
from kafkalint.readers.interface import Rendering
from kafkalint.readers.kubernetes import MANIFEST_READERS
from kafkalint.syntax.text import Text
from kafkalint.workspace.discovery import Discovery
from kafkalint.workspace.exclusion import is_kafka_archive

RESOURCE_READERS = frozenset(MANIFEST_READERS) - {helm.NAME}
"""The readers of Kubernetes resources other than Helm releases."""

_SWITCHED_OFF = phrase("chart.disabled-by-parent")
_PACKED = phrase("chart.unread-archive")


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
        passed_values: The further values that the repository may pass to each unit.
        texts: The rendered templates of each unit.
        digests: The `Source.manifests_digest` of each unit that has one.
        is_declared: Whether a declaration gives the exact inputs.
        installers: The scripts and tools that pass values to Helm.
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
    passed_values: dict[Unit, tuple[PassedValues, ...]] = field(default_factory=dict)
    namespaces: dict[Unit, str] = field(default_factory=dict)
    texts: dict[Unit, tuple[Text, ...]] = field(default_factory=dict)
    digests: dict[Unit, str] = field(default_factory=dict)
    is_declared: bool = False
    installers: Installers = field(default_factory=Installers)
    without_brokers: dict[str, Notice] = field(default_factory=dict)
    remote_brokers: list[Notice] = field(default_factory=list)

    def add_clusters(
        self, release: Release, known: Sequence[ChartValues], unseen: Reason = NO_REASON
    ) -> None:
        """Add a cluster for each known chart that a release installs.

        Args:
            release: The release that installs the charts.
            known: The values of each chart.
            unseen: Why the release may be deployed with other values, if it may.
        """
        for values in known:
            bound = installations.in_release(values, release)
            if cluster := known_charts.cluster(bound._replace(unseen=unseen or bound.unseen)):
                self.reading.clusters.append(cluster)

    def remaining(self, discovered: Discovery) -> Discovery:
        """Return the discovered files without the claims that the releases replace."""
        files = []
        for file in discovered.files:
            is_rendered = any(chart.covers(file.path) for chart in self.charts)
            if is_rendered or file.path in self.unloadable:
                continue
            replaced = {helm.NAME} if file.path in self.values_files else set()
            if file.path in self.unrendered:
                replaced.update(RESOURCE_READERS)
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
            if passed := self.passed_values.get(unit):
                cluster = replace(cluster, gaps=replace(cluster.gaps, passed_values=passed))
        for installer in self._installers_of_values(cluster):
            cluster = cluster.with_caveats(installer.caveats)
            if installer.open_word and not self.is_declared:
                cluster = cluster.with_caveats([open_word_caveat(installer.open_word)])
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
                reason = unevaluated_reason(installer.path)
                return UnreadInput(
                    reason, RenderObstacle().offer(), default_files=frozenset(cluster.files)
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


def unevaluated_reason(path: str) -> Reason:
    """Return the reason to report for a file whose releases are not evaluated."""
    return phrase("chart.releases", path=path)
