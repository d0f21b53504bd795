"""Known charts that a local chart depends on or copies, and the values that switch Kafka on."""

import posixpath
from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace
from functools import cache
from typing import NamedTuple

from kafkalint.core.limits import Budget
from kafkalint.core.notices import REMOTE_CHART
from kafkalint.core.phrases import Reason, phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin
from kafkalint.core.word_patterns import OnLinesWith
from kafkalint.knowledge import charts
from kafkalint.knowledge.broker_markers import is_broker_chart
from kafkalint.model.addresses import first_host
from kafkalint.model.kubernetes.objects import Field
from kafkalint.readers.helm import chart_values, installations, private_charts, releases
from kafkalint.readers.helm.chart_values import ChartValues, merged, with_globals
from kafkalint.readers.helm.dependencies import ChartIndex, Dependency, is_enabled
from kafkalint.readers.helm.embedded_brokers import kafka_switches
from kafkalint.readers.helm.local_charts import RenderedChart
from kafkalint.readers.helm.releases import Layer, Release
from kafkalint.syntax import yaml
from kafkalint.syntax.go_templates.data import from_node
from kafkalint.syntax.source_map import Marks
from kafkalint.syntax.tree_node import Mapping, MappingEntry, Scalar, plain
from kafkalint.workspace import file_search
from kafkalint.workspace.access import Workspace

_REMOTE = ("http", "oci:", "@", "alias:")
_PRIVATE = charts.chart(charts.PRIVATE)
_MAX_DEPTH = 8

BROKER = OnLinesWith(
    ("kind:", "listeners", "roles"),
    r"(?m:^)kind: *[\"']?Kafka\b|(?i:advertised[._]listeners|process[._]roles)",
)
"""Evidence of a broker in a template or a manifest."""
_BROKER_KIND = regex(r"(?m)^kind: *[\"']?(?:StatefulSet|Deployment|Kafka)\b")
_CONDITION = regex(r"\{\{-? ?if ([^{}]{1,300})")
_SERVER_KEYS = frozenset(
    "image replicas replicaCount resources persistence storage listeners heapOpts kraft"
    " zookeeper provisioning nameOverride fullnameOverride".split()
)
"""Values of a chart that runs Kafka. Those of a client name topics, addresses or credentials."""
_VALUE = regex(r"(?<!not )\.Values\.([\w.]+)")
_TOP_LEVEL_VALUE = regex(r"\.Values\.(\w+)")


class _Installation(NamedTuple):
    """A local chart within one release: its Chart.yaml, merged values and enabled dependencies."""

    directory: str
    description: Mapping
    values: Mapping
    dependencies: list[Dependency]


class UnknownChart(NamedTuple):
    """A chart that deploys brokers, and why it could not be evaluated."""

    origin: Origin
    reason: Reason


class KnownCharts:
    """Binds the values of local charts to the known charts that they install."""

    def __init__(self, index: ChartIndex, workspace: Workspace) -> None:
        self._index = index
        self._workspace = workspace
        self.defaults = cache(self._load_defaults)
        self.may_install = cache(self._may_install)
        self._keys_with_kafka = cache(self._find_keys_with_kafka)
        self._source = cache(self._load_source)
        self.enabled: set[str] = set()  # the local dependencies that some release enables
        self.switched_off: set[str] = set()  # the charts in which some release disables Kafka

    def installed(
        self,
        directory: str,
        overrides: Mapping,
        rendered: RenderedChart,
        budget: Budget,
        depth: int = 0,
        *,
        replaces_defaults: bool = False,
    ) -> Iterator[ChartValues | UnknownChart]:
        """Yield the unrendered charts with brokers of one release. Raises BudgetExceeded."""
        description = self._index.description(directory)
        if description is None or depth > _MAX_DEPTH or not self.may_install(directory):
            return
        values = overrides if replaces_defaults else self.defaults(directory)
        if overrides.entries:
            values = merged(values, overrides)
        enabled = self._enabled_dependencies(directory, values, budget)
        installation = _Installation(directory, description, values, enabled)
        for dependency in enabled:
            subchart = dependency.directory
            if subchart is None:
                yield from self._absent_dependency(installation, dependency)
                continue
            self.enabled.add(subchart)
            subchart_values = values.mapping(dependency.key) or releases.empty_values(values.path)
            subchart_values = with_globals(subchart_values, values)
            for known in self.installed(subchart, subchart_values, rendered, budget, depth + 1):
                if isinstance(known, UnknownChart) or known.place.path.startswith(f"{subchart}/"):
                    yield known
                else:
                    yield known.below(dependency.key)
        if "kafka" in description.word("name") and not rendered.has(directory):
            yield from self._unrendered_chart(installation, rendered)

    def _enabled_dependencies(
        self, directory: str, values: Mapping, budget: Budget
    ) -> list[Dependency]:
        """Return the dependencies that the values enable, and record if Kafka is not among them."""
        dependencies = self._index.dependencies(directory)
        budget.spend(sum(1 for _ in values.all()) + len(dependencies))
        data = from_node(values, Marks())
        enabled = [item for item in dependencies if is_enabled(item, data, data.get("tags"))]
        if any(map(is_kafka, dependencies)) and not any(map(is_kafka, enabled)):
            self.switched_off.add(directory)
        return enabled

    def _absent_dependency(
        self, parent: _Installation, dependency: Dependency
    ) -> Iterator[ChartValues | UnknownChart]:
        """Yield the values of a dependency that is not in the repository, with its ensemble."""
        reference = _reference(dependency)
        chart = releases.ChartReference(*reference)
        if not chart.repository.startswith(_REMOTE) and not chart_values.recognise(*reference):
            return
        bound = list(self._bind_dependency(parent, dependency))
        for values in bound:
            ensemble = _sibling_ensemble(values, parent.dependencies, parent.values)
            yield values._replace(ensemble=ensemble)
        switch = _server_switch(parent.values.mapping(dependency.key))
        if not bound and is_broker_chart(chart.name):
            yield UnknownChart(_origin_of(dependency, parent), REMOTE_CHART)
        elif switch and not is_kafka(dependency):
            yield UnknownChart(switch, phrase("chart.enabled-in-dependency", name=dependency.key))

    def _unrendered_chart(
        self, installation: _Installation, rendered: RenderedChart
    ) -> Iterator[ChartValues | UnknownChart]:
        """Yield the values that configure the brokers of a Kafka chart, unless it renders those.

        The templates in a copy of a known chart may have been edited, so the data of the original
        applies only to a copy of its Chart.yaml and values alone.
        """
        directory, description, values, dependencies = installation
        if any(map(is_kafka, self._index.dependencies(directory))):
            return  # It only wraps the chart that gets these values.
        files = self.files(directory)
        original = installations.upstream_chart(description)
        if original is not None and not self._has_templates(directory):
            yield from installations.values_for(original, values, values.origin, *files)
            return
        is_for_brokers = original is not None or description.word("name") == "kafka"
        if not is_for_brokers or _renders_brokers(rendered, directory):
            return
        brokers = list(installations.values_for(_PRIVATE, values, values.origin, *files))
        has_nothing = not brokers and not dependencies and not rendered.texts
        # The notice of a failed template with brokers gives a better cause.
        if has_nothing and rendered.failed.isdisjoint(broker_sources(directory, self._index)):
            yield UnknownChart(description.origin, phrase("chart.nothing-rendered"))
        for bound in brokers:
            yield bound._replace(replaced_templates=rendered.templates_of(directory))

    def _has_templates(self, directory: str) -> bool:
        templates = posixpath.join(directory, "templates/")
        return any(path.startswith(templates) for path in self._index.below(directory))

    def files(self, directory: str) -> tuple[str, ...]:
        """Return the files that hold a chart's defaults and dependencies."""
        names = ("values.yaml", "Chart.yaml", "requirements.yaml")
        paths = (posixpath.join(directory, name) for name in names)
        return tuple(path for path in paths if releases.exists(path, self._workspace))

    def keys(self, directory: str) -> set[str]:
        """Return the top-level keys of the values that a chart accepts."""
        dependencies = (dependency.key for dependency in self._index.dependencies(directory))
        return {*self.defaults(directory).entries, *self.template_keys(directory), *dependencies}

    def as_subchart(self, layers: Sequence[Layer], directory: str) -> Iterator[Layer]:
        """Yield the values under a chart's name, which an umbrella chart passes on to it."""
        description = self._index.description(directory)
        name = description.word("name") if description else ""
        if name in self.defaults(directory):
            return
        for layer in layers:
            if layer.values is not None and (section := layer.values.mapping(name)):
                yield Layer("", section)

    def template_keys(self, directory: str) -> set[str]:
        """Return the top-level values that a chart's templates use."""
        return set(_TOP_LEVEL_VALUE.findall(self._source(directory)))

    def needs_values(self, directory: str) -> bool:
        """Return whether a chart's templates use values, although it has no defaults."""
        return not self.defaults(directory).entries and bool(self.template_keys(directory))

    def has_alert_templates(self, directory: str) -> bool:
        """Return whether a chart's templates may render alerting rules."""
        source = self._source(directory)
        return "PrometheusRule" in source or "- alert:" in source

    def _bind_dependency(
        self, parent: _Installation, dependency: Dependency
    ) -> Iterator[ChartValues]:
        directory, _, values, _ = parent
        key = dependency.key
        reference = _reference(dependency)
        chart = releases.ChartReference(*reference)
        origin = _origin_of(dependency, parent)
        subchart_values = values.mapping(key) or releases.empty_values(origin.path)
        subchart_values = with_globals(subchart_values, values)
        for bound in installations.bind(chart, subchart_values, origin, *self.files(directory)):
            marks: Collection[str] = [chart_values.BUNDLE_KEY]
            if chart_values.find_bundle(*reference) is None:
                marks = charts.identifying_paths(bound.chart.name)
            outside = tuple(self._outside(directory, values, marks))
            yield bound.below(key)._replace(key=key, outside=outside)

    def _outside(
        self, directory: str, values: Mapping, marks: Collection[str]
    ) -> Iterator[MappingEntry]:
        """Yield top-level values that belong to a subchart and that the parent never uses."""
        present = (mark.split(".") for mark in marks if values.entry(*mark.split(".")))
        for name in sorted({keys[0] for keys in present}):
            uses = (f"Values.{name}", f'Values "{name}"', f"name: {name}", f"alias: {name}")
            if not any(use in self._source(directory) for use in uses):
                yield values.entries[name]

    def _load_source(self, directory: str) -> str:
        names = ("templates/", "Chart.yaml", "requirements.yaml")
        starts = tuple(posixpath.join(directory, name) for name in names)
        paths = (path for path in self._index.below(directory) if path.startswith(starts))
        return "\n".join(text.content for path in paths if (text := self._index.read(path)))

    def _load_defaults(self, directory: str) -> Mapping:
        path = posixpath.join(directory, "values.yaml")
        return releases.load_layer(path, self._workspace).values or releases.empty_values(path)

    def _may_install(self, directory: str) -> bool:
        for chart in (directory, *self._index.used_by(directory)):
            is_named = self._index.mentions(chart, "Chart.yaml", "kafka")
            description = self._index.description(chart) if is_named else None
            if description and "kafka" in description.word("name"):
                return True
            if any(map(is_kafka, self._index.dependencies(chart))):
                return True
            if self._may_enable_kafka_in_dependency(chart):
                return True
        return False

    def _may_enable_kafka_in_dependency(self, directory: str) -> bool:
        absent = {item.key for item in self._index.dependencies(directory) if not item.directory}
        if not absent:
            return False
        top = file_search.repository_root(posixpath.join(directory, "Chart.yaml"), self._workspace)
        return not absent.isdisjoint(self._keys_with_kafka(top))

    def _find_keys_with_kafka(self, top: str) -> set[str]:
        """Return the keys below which any file enables Kafka. A release may pass that file."""
        keys: set[str] = set()
        for text in file_search.files_with(
            self._index.below(top), _may_enable_kafka, self._workspace
        ):
            for node in (node for document in yaml.roots(text) for node in document.all()):
                if isinstance(node, Mapping):
                    keys.update(key for key in node.entries if _server_switch(node.mapping(key)))
        return keys


def _origin_of(dependency: Dependency, parent: _Installation) -> Origin:
    if parent.values.mapping(dependency.key):
        return parent.values.entries[dependency.key].origin
    return parent.description.origin


def _may_enable_kafka(text: str) -> bool:
    return "kafka:" in text and "enabled: true" in text


def _server_switch(values: Mapping | None) -> Origin | None:
    """Return where the values of a chart set `kafka.enabled: true`, unless that is for a client.

    In nested values, such as `metrics.kafka`, the switch alone is not enough.
    """
    for switch in kafka_switches(values):
        is_bare = len(switch.kafka.entries) == 1 and not switch.is_nested
        if is_bare or _configures_server(switch.kafka):
            return switch.entry.origin
    return None


def _configures_server(kafka: Mapping) -> bool:
    has_role = any(kafka.mapping(role) for role in ("broker", "controller"))
    has_server_key = not _SERVER_KEYS.isdisjoint(kafka.entries)
    return has_role or has_server_key or private_charts.count_broker_only_keys(kafka) > 0


def _renders_brokers(rendered: RenderedChart, directory: str) -> bool:
    paths = rendered.templates_of(directory).intersection(rendered.texts)
    manifests = (rendered.texts[path].content for path in paths)
    return any(_BROKER_KIND.search(text) and BROKER.search(text) for text in manifests)


def is_kafka(dependency: Dependency) -> bool:
    """Return whether a dependency is a chart of Kafka, or one that bundles it."""
    return installations.is_kafka(releases.ChartReference(*_reference(dependency)))


def _reference(dependency: Dependency) -> tuple[str, str, str]:
    keys = ("repository", "name", "version")
    repository, name, version = (str(dependency.entry.get(key) or "") for key in keys)
    return repository, name, version


def _sibling_ensemble(
    kafka: ChartValues, siblings: list[Dependency], values: Mapping
) -> Field | None:
    """Return the values of the bitnami/zookeeper dependency whose Service the brokers use."""
    servers = kafka.field("externalZookeeper.servers")
    raw_servers = plain(servers.node) or []
    addresses = raw_servers.split(",") if isinstance(raw_servers, str) else raw_servers
    hosts = [first_host(str(address).rpartition("}}")[2]) for address in addresses]
    if not hosts:
        return None
    for sibling in siblings:
        repository, name, _ = _reference(sibling)
        if name != "zookeeper" or "bitnami" not in repository or sibling.directory is not None:
            continue
        if all(_is_service_of(sibling, host, values) for host in hosts):
            entry = values.entry(sibling.key)
            origin = entry.origin if entry else servers.place
            return Field(servers.owner, values.mapping(sibling.key), origin)
    return None


def _is_service_of(dependency: Dependency, host: str, values: Mapping) -> bool:
    # Outside the release's namespace, a Service of the same name is another ensemble.
    service = host.removesuffix("-headless")
    if full_name := values.word(dependency.key, "fullnameOverride"):
        return service == full_name
    chart_name = values.word(dependency.key, "nameOverride") or dependency.key
    return service.endswith(f"-{chart_name}")


def switched_on(release: Release, defaults: Mapping, index: ChartIndex) -> Iterator[Release]:
    """Yield the release with each condition for Kafka met that only the defaults leave false."""
    for paths in _conditions(release.chart.directory or "", index):
        layers = {}
        for path in paths:
            keys = path.split(".")
            default = defaults.scalar(*keys)
            if default and default.text == "false" and release.values.get(*keys) is None:
                layers[path] = releases.parameter(path, Scalar(default.path, default.span, "true"))
        if layers:
            unit = replace(release.unit, enabled_by=tuple(layers))
            yield replace(release, layers=(*layers.values(), *release.layers), unit=unit)


def broker_sources(directory: str, index: ChartIndex) -> Iterator[str]:
    """Yield the templates with brokers and the Chart.yaml files that depend on a Kafka chart."""
    for chart in (directory, *index.used_by(directory)):
        for path in index.below(chart):
            is_template = path.startswith(posixpath.join(chart, "templates/"))
            text = index.read(path) if is_template and path.endswith((".yaml", ".yml")) else None
            if text and BROKER.search(text.code):
                yield path
        if any(map(is_kafka, index.dependencies(chart))):
            yield posixpath.join(chart, "Chart.yaml")


def _conditions(directory: str, index: ChartIndex) -> Iterator[Sequence[str]]:
    """Yield the paths of the values that guard each Kafka dependency and broker template."""
    for dependency in filter(is_kafka, index.dependencies(directory)):
        yield str(dependency.entry.get("condition") or "").replace(" ", "").split(",")
    for path in index.below(directory):
        if not path.startswith(posixpath.join(directory, "templates/")):
            continue
        text = index.read(path)
        if text and BROKER.search(text.code):
            header = text.content.partition("apiVersion")[0]
            yield _VALUE.findall(" ".join(_CONDITION.findall(header)))
