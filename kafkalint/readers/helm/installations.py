"""Matching of values files to charts by their releases, scripts and keys."""

import posixpath
import re
from collections.abc import Iterator, Sequence
from fnmatch import fnmatchcase
from functools import cache, cached_property, lru_cache, reduce
from itertools import islice, product
from typing import NamedTuple

from kafkalint.core import paths as local_paths
from kafkalint.core.notices import REMOTE_CHART, Notice
from kafkalint.core.phrases import NO_REASON, Reason, joined, phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin
from kafkalint.interpreters.commands.calls import Call
from kafkalint.interpreters.commands.files import is_script
from kafkalint.interpreters.commands.index import call_index
from kafkalint.interpreters.commands.tools import HELM
from kafkalint.knowledge import charts, images
from kafkalint.knowledge.broker_markers import is_broker_chart
from kafkalint.knowledge.charts import Chart
from kafkalint.model import Unit
from kafkalint.model.container import flatten
from kafkalint.model.inputs import Caveat
from kafkalint.model.kubernetes.objects import Field, KubernetesObject
from kafkalint.readers.helm import (
    chart_values,
    commands,
    deployed_charts,
    offers,
    private_charts,
    releases,
)
from kafkalint.readers.helm.chart_values import ChartValues, merged
from kafkalint.readers.helm.releases import MAX_RELEASES, ChartReference, Layer, Release
from kafkalint.readers.interface import SourceFile
from kafkalint.syntax import yaml
from kafkalint.syntax.manifest_files import is_kustomization
from kafkalint.syntax.text import Text
from kafkalint.syntax.tree_node import Mapping, Scalar, nested
from kafkalint.workspace import file_search
from kafkalint.workspace.access import Workspace, read_or_none
from kafkalint.workspace.nearby_files import referring_files

_BASE = "values.yaml"
_IMAGES = ("", "bitnami-kafka")
"""Image families that bitnami/kafka can run; "" stands for unrecognised copies."""
_MAX_SCRIPT_FILES = 20
MAX_SCRIPTS = 1_000_000
"""Maximum characters of scripts searched for Helm commands, per directory."""
_RESOURCE = regex(r"(?m)^apiVersion:.{0,40}(?:argoproj|fluxcd)\.io/")
# Many charts share keys such as `replicaCount`, so Kafka's tools are excluded by name.
_KAFKA_NAME = regex(r"(?i)kafka(?![a-z]|[-_](?:ui|connect|exporter|rest)\b)")
_CHART_NAME = regex(r"bitnami(?:charts|legacy)?/kafka(?![\w-])|cp-kafka(?![\w-])")
_PRIVATE = charts.chart(charts.PRIVATE)
_CHART_KEYS = ("chart", "chart_ref", "chartPath", "remoteChart")
_CP_KAFKA = "cp-kafka"
_OVERRIDES = "configurationOverrides"
_CP_BROKER_KEYS = ("enabled", "brokers", _OVERRIDES)
"""Keys that configure cp-kafka brokers rather than a connection to them."""
_SAVED_NAME = regex(r"\d\.\d+\.\d|(?i:default|original|upstream)")
_SETTINGS_KEY = regex(
    r"(?:controller\.|broker\.)?(?:config|extraConfig|overrideConfiguration|extraEnvVars)"
    r"|provisioning\.topics"
)
_MIN_REPEATED_DEFAULTS = 5  # Our choice: values that are written for a release repeat a few.
_chart_file = lru_cache(maxsize=32)(yaml.mapping)  # compared with every loose values file


def find(
    files: Sequence[SourceFile], workspace: Workspace, notices: list[Notice]
) -> Iterator[ChartValues]:
    """Yield the values of each Kafka chart release, adding notices for unknown charts."""
    directories: dict[str, list[SourceFile]] = {}
    built = [file.text for file in files if file.unit is not None]
    for file in files:
        declared = deployed_charts.read(file.text, workspace, notices, is_kafka, built)
        for release in declared:
            yield from of_release(release, notices)
        directory = posixpath.dirname(file.path)
        is_resource = declared or file.text.built or _RESOURCE.search(file.text.plain)
        if not is_resource and not releases.is_chart(directory, workspace):
            directories.setdefault(directory, []).append(file)
    for directory, directory_files in sorted(directories.items()):
        installations = _Directory(directory, workspace, notices).installations(directory_files)
        yield from islice(installations, MAX_RELEASES)
        if next(installations, None) is not None:
            message = phrase("limit.first-installations-in-directory", limit=MAX_RELEASES)
            notices.append(Notice("unreadable", directory_files[0].path, 0, message))


def is_evaluated_script(path: str, directory: str) -> bool:
    """Return whether the Helm commands of a file are evaluated for the values in `directory`."""
    return posixpath.dirname(path) == directory and _may_name_chart(path)


def _may_name_chart(path: str) -> bool:
    """Return whether a file may have the `helm install` that names the chart of a values file."""
    return is_script(path) or path.endswith((".md", "Taskfile.yml"))


def values_for(
    chart: Chart | None, raw_values: Mapping, origin: Origin, *chart_files: str
) -> Iterator[ChartValues]:
    """Yield the values bound to `chart` if its version is known or follows from the keys."""
    if chart is not None and not chart.is_dated:
        chart = charts.infer_from_keys(raw_values.entries) or _infer_generation(raw_values)
    if chart is None:
        return
    files = tuple(dict.fromkeys((origin.path, raw_values.path, *chart_files)))
    is_private = chart.name == charts.PRIVATE
    parts = private_charts.brokers(raw_values) if is_private else [raw_values]
    for part in parts:
        owner = KubernetesObject("", "", "kafka", "", {}, {}, part)
        yield ChartValues(chart, Field(owner, part, part.origin if is_private else origin), files)


def is_kafka(reference: ChartReference) -> bool:
    """Return whether a chart installs Kafka, and is only in a chart repository."""
    if reference.directory is not None:
        return False
    parts = reference[:3]
    is_known = reference.name and (
        chart_values.recognise(*parts) or chart_values.find_bundle(*parts)
    )
    return is_broker_chart(reference.name) or bool(is_known)


def bind(
    reference: ChartReference, raw_values: Mapping, origin: Origin, *chart_files: str
) -> list[ChartValues]:
    """Bind values to the referenced chart, if it is known or its values show brokers."""
    repository, name, version, _ = reference
    chart = chart_values.recognise(repository, name, version) if name else None
    if bundle := chart_values.find_bundle(repository, name, version):
        chart = bundle.chart
        raw_values, origin = bundle.complete(raw_values, origin)
        if raw_values.word("enabled").lower() == "false":
            return []
    if chart is None and name == "kafka":
        chart = _infer_chart(raw_values, version)  # a mirror of the chart
    bound = list(values_for(chart, raw_values, origin, *chart_files))
    if bundle:
        return [values.below(chart_values.BUNDLE_KEY) for values in bound]
    return bound


def bind_remote(
    reference: ChartReference,
    raw_values: Mapping,
    origin: Origin,
    notices: list[Notice],
    advice: Reason,
    *chart_files: str,
) -> list[ChartValues]:
    """Bind values like `bind`, and give the advice to them or to the notice of an unknown chart."""
    bound = bind(reference, raw_values, origin, *chart_files)
    if is_broker_chart(reference.name) and not bound:
        notices.append(unknown_chart(origin, advice))
    return [values._replace(advice=advice) for values in bound]


def of_release(release: Release, notices: list[Notice]) -> Iterator[ChartValues]:
    """Yield the values of a release of a chart from a chart repository."""
    advice = offers.for_remote_release(release)
    for values in bind_remote(release.chart, release.values, release.origin, notices, advice):
        yield in_release(values, release)


def in_release(values: ChartValues, release: Release) -> ChartValues:
    """Return the values with the release's unit; unset ones are unknown if a layer is missing."""
    unseen = NO_REASON
    caveats = release.caveats
    if release.missing:  # It can also override the values that are set.
        unseen = phrase("chart.values-missing", source=release.missing)
        caveats += (Caveat(release.missing, release.origin),)
    return values._replace(
        caveats=caveats,
        unseen=unseen.with_inputs(release.missing_inputs),
        unit=release.unit,
        name=release.name,
        namespace=release.namespace,
    )


def unknown_chart(origin: Origin, advice: Reason) -> Notice:
    """Return the notice for a Kafka chart whose templates and defaults are unavailable."""
    message = joined("; ", (REMOTE_CHART, advice))
    return Notice("unreadable", origin.path, origin.line, message)


def _infer_chart(raw_values: Mapping, version: str = "") -> Chart | None:
    """Infer the chart from the keys of its values, preferring the newest generation.

    A different image or foreign keys indicate a private chart.
    """
    if any(_has(raw_values, f"{_CP_KAFKA}.{key}") for key in _CP_BROKER_KEYS):
        return charts.chart(charts.CONFLUENT)
    repository = raw_values.word("image", "repository")
    family = images.recognise(repository)
    is_other = family.name not in _IMAGES if family else bool(repository)
    if (
        is_other
        or charts.is_foreign(raw_values.entries)
        or private_charts.nests_settings(raw_values)
    ):
        return _PRIVATE
    generation = _infer_generation(raw_values)
    if generation is None:
        return _PRIVATE
    return charts.chart(charts.BITNAMI, version) if version else generation


def _infer_generation(raw_values: Mapping) -> Chart | None:
    """Return the newest generation of bitnami/kafka that the values identify, if any."""
    matching = []
    for version_range, marks in charts.generations().values():
        if any(_has(raw_values, mark) for mark in marks):
            matching.append(version_range)
    if not matching:
        return None
    oldest = max(first for first, _ in matching)
    newest = min(last for _, last in matching if last >= oldest)  # ignore leftover older keys
    return charts.chart(charts.BITNAMI, within=(oldest, newest))


def _defines_identifying_keys(defaults: Mapping, raw_values: Mapping) -> bool:
    """Return whether a chart's defaults have each key by which values resemble bitnami/kafka's."""
    marks = (mark for _, names in charts.generations().values() for mark in names)
    identifying = [mark for mark in marks if _has(raw_values, mark)]
    return bool(identifying) and all(_has(defaults, mark) for mark in identifying)


@cache
def _marks() -> re.Pattern[str]:
    marks = (mark for _, names in charts.generations().values() for mark in names)
    keys = "|".join(sorted({_CP_KAFKA, _OVERRIDES, *(mark.rpartition(".")[2] for mark in marks)}))
    return regex(rf"(?m)^\s*+[\"']?(?:{keys})[\"']?:")


def _has(raw_values: Mapping, path: str) -> bool:
    return raw_values.entry(*path.split(".")) is not None


class _Command(NamedTuple):
    """A `helm install` or `helm upgrade` of a known chart, with patterns for its values files."""

    chart: Chart
    files: tuple[str, ...]
    values: Mapping
    origin: Origin


class _Directory:
    """A directory of values files outside any chart."""

    def __init__(self, path: str, workspace: Workspace, notices: list[Notice]) -> None:
        self._notices = notices
        self._path = path
        self._expanded = cache(self._expand)
        self._workspace = workspace

    def installations(self, files: Sequence[SourceFile]) -> Iterator[ChartValues]:
        """Yield the releases of the scripts' Helm commands, and of the files that none uses."""
        pending = {file.path: file.text for file in files}
        for paths, command in self._commands.items():
            if any(file.path in paths for file in files):
                layers = [releases.load_layer(path, self._workspace) for path in paths]
                yield from _stacked(command.chart, layers, command.values, command.origin)
                pending = {path: text for path, text in pending.items() if path not in paths}
        for text in pending.values():
            if not self._scripts and not _marks().search(text.plain):
                continue
            raw_values = yaml.mapping(text)
            if raw_values is not None:
                yield from self._standalone(text, raw_values)

    def _kustomized_chart(self, values_path: str) -> ChartReference | None:
        for path in filter(is_kustomization, self._workspace.list(self._path)):
            root = yaml.mapping(read_or_none(self._workspace, path))
            for chart in (root.sequence("helmCharts") if root else None) or ():
                if file_search.resolve(self._path, chart.word("valuesFile")) == values_path:
                    return ChartReference(chart.word("repo"), chart.word("name"))
        return None

    def _mentions_kafka(self, text: Text, raw_values: Mapping) -> bool:
        location = local_paths.relative(
            text.path, local_paths.parent(self._workspace.repository(text.path))
        )
        names = (location, raw_values.word("image", "repository"))
        return any(map(_KAFKA_NAME.search, names)) or bool(_CHART_NAME.search(text.code))

    def _standalone(self, text: Text, raw_values: Mapping) -> list[ChartValues]:
        path = text.path
        named = self._kustomized_chart(text.path)
        if named and not is_kafka(named):
            return []
        is_values_file = not _defines_release(raw_values)
        advice = offers.for_values(named or ChartReference(), path, is_values_file=is_values_file)
        names_chart = bool(named or _CHART_NAME.search(text.code))
        is_local = self._has_local_chart_for(raw_values, names_chart=names_chart)
        chart = _PRIVATE if is_local else _infer_chart(raw_values)
        # A public chart is inferred from generic keys, a private one from broker properties.
        if chart is not _PRIVATE and not named and not self._mentions_kafka(text, raw_values):
            self._notices.append(Notice("skipped", path, 0, phrase("chart.unnamed", advice=advice)))
            return []
        bound = list(_stacked(chart, [Layer(path, raw_values)], releases.empty_values(path)))
        if not named and self._is_only_saved(path, bound):
            self._notices.append(Notice("skipped", path, 0, phrase("chart.saved-defaults")))
            return []
        if not bound and not is_local and _overrides_broker_settings(raw_values):
            self._notices.append(unknown_chart(raw_values.origin, advice))
        return [values._replace(advice=advice) for values in bound]

    def _is_only_saved(self, path: str, bound: Sequence[ChartValues]) -> bool:
        if path in self._workspace.named_files or not any(map(_is_saved_defaults, bound)):
            return False
        return not any(referring_files(path, _may_install, self._workspace))

    def _has_local_chart_for(self, raw_values: Mapping, *, names_chart: bool) -> bool:
        """Return whether these values are those of a local chart.

        That chart defines all of their top-level keys. For a chart of Kafka, the keys that would
        identify a public chart are enough, unless the values name that one (`names_chart`).
        """
        for directory in self._workspace.rendered():
            description = _chart_file(self._workspace.read(posixpath.join(directory, "Chart.yaml")))
            defaults = _chart_file(self._workspace.read(posixpath.join(directory, _BASE)))
            if not defaults or not description:
                continue
            is_likely = not names_chart and is_broker_chart(description.word("name"))
            has_all_keys = raw_values.entries.keys() <= defaults.entries.keys()
            if has_all_keys or (is_likely and _defines_identifying_keys(defaults, raw_values)):
                return upstream_chart(description) is None
        return False

    @cached_property
    def _scripts(self) -> list[str]:
        paths = [path for path in self._workspace.list(self._path) if _may_name_chart(path)]
        return paths[:_MAX_SCRIPT_FILES]

    @cached_property
    def _commands(self) -> dict[tuple[str, ...], _Command]:
        """The first Helm command that uses each list of values files."""
        by_files: dict[tuple[str, ...], _Command] = {}
        remaining = MAX_SCRIPTS
        for path in self._scripts:
            script = self._read(posixpath.basename(path))
            if script is None:
                continue
            remaining -= len(script.content)
            if remaining < 0:
                message = phrase("limit.scripts-in-directory")
                self._notices.append(Notice("unreadable", path, 0, message))
                break
            calls = call_index(self._workspace).in_file(HELM, script)
            for command in filter(None, map(_known_command, calls)):
                for paths in self._expanded(command.files):
                    by_files.setdefault(paths, command)
        return by_files

    def _expand(self, names: tuple[str, ...]) -> list[tuple[str, ...]]:
        """Return the lists of files that a command can mean: `values-$ENV.yaml` is each match."""
        listed = self._workspace.list(self._path)
        choices = []
        for name in names:
            path = file_search.resolve(self._path, name)
            pattern = self._join(posixpath.basename(name))
            matches = [file for file in listed if fnmatchcase(file, pattern)]
            if releases.exists(path, self._workspace):
                choices.append([path])
            elif matches and posixpath.basename(name).strip("*") == posixpath.basename(name):
                choices.append(matches)
        combinations = islice(product(*choices), MAX_RELEASES + 1)
        return [paths for paths in combinations if len(set(paths)) == len(paths)]

    def _join(self, name: str) -> str:
        return posixpath.join(self._path, name)

    def _read(self, name: str) -> Text | None:
        return read_or_none(self._workspace, self._join(name))


def _may_install(path: str) -> bool:
    return is_script(path) or path.endswith(".tf")


def _known_command(call: Call) -> _Command | None:
    """Return the command of a call that installs or renders a known chart."""
    found = commands.installation(call, with_template=True)
    if found is None:
        return None
    versions = [word.text for word in found.words.values("--version") if word.is_literal]
    repository = "".join(word.pattern for word in found.words.values("--repo")[-1:])
    chart = chart_values.recognise(repository, found.chart, "".join(versions[-1:]))
    values = releases.empty_values(call.origin.path)
    for _, item in found.assignments():
        text = item.value.replace("*", "${value}")
        value = Scalar(item.origin.path, item.origin.span or values.span, text)
        if "*" not in item.name:
            values = merged(values, nested(item.name.split("."), value))
    return None if chart is None else _Command(chart, tuple(found.files), values, call.origin)


def _overrides_broker_settings(raw_values: Mapping) -> bool:
    overrides = raw_values.mapping(_OVERRIDES)
    return overrides is not None and any(map(private_charts.is_broker_only, overrides.entries))


def _defines_release(document: Mapping) -> bool:
    """Return whether a file names a chart beside its values, as those of Helmsman and Fleet do."""
    nodes = (node for node in document.all() if isinstance(node, Mapping))
    return any(node.word(key) for node in nodes for key in _CHART_KEYS)


def _is_saved_defaults(values: ChartValues) -> bool:
    """Return whether a file is named like a copy of a chart's defaults, and only repeats them."""
    if not _SAVED_NAME.search(posixpath.basename(values.place.path)):
        return False
    repeated = 0
    for path, value in flatten(values.root.node).items():
        text = value.or_else("").lower()
        if text.strip("{}[]") and _SETTINGS_KEY.match(path):
            return False
        defaults = values.chart.defaults(path)
        texts = [str(default).lower() for default in defaults if default is not None]
        if text.removeprefix("_") in texts:
            repeated += 1
        elif text and texts:
            return False
    return repeated >= _MIN_REPEATED_DEFAULTS


def _stacked(
    chart: Chart | None, layers: Sequence[Layer], overrides: Mapping, origin: Origin | None = None
) -> Iterator[ChartValues]:
    available = [layer.values for layer in layers if layer.values is not None]
    unseen = next(
        (
            phrase("chart.invalid-values-file", name=name)
            for name, values in layers
            if values is None
        ),
        NO_REASON,
    )
    if available:
        paths = tuple(layer.name for layer in layers)
        raw_values = reduce(merged, available)
        unit = Unit(" + ".join(paths), paths[-1], paths, origin=origin)
        all_values = (
            merged(raw_values, overrides) if overrides.path != raw_values.path else raw_values
        )
        yield from (
            values._replace(unit=unit, unseen=unseen)
            for values in values_for(
                chart, chart_values.with_indexed_items(all_values), raw_values.origin
            )
        )


def upstream_chart(description: Mapping) -> Chart | None:
    """Return the public chart that a Chart.yaml was copied from, if any."""
    sources = description.sequence("sources") or ()
    pages = [description.word("home"), *(getattr(item, "text", "") for item in sources)]
    version = description.word("version")
    return next(filter(None, (chart_values.recognise(page, "", version) for page in pages)), None)
