"""Matching of values files to charts by Chart.yaml, Argo CD, Flux, scripts and keys."""

from __future__ import annotations

import posixpath
import re
from collections.abc import Collection, Iterator, Sequence
from functools import cache, cached_property
from itertools import islice

from kafkalint.core.notices import Notice
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Span
from kafkalint.knowledge import charts, images
from kafkalint.knowledge.charts import Chart
from kafkalint.model.kubernetes.fields import Field
from kafkalint.model.kubernetes.objects import KubernetesObject
from kafkalint.readers.interface import SourceFile, Workspace, read_or_none
from kafkalint.readers.kubernetes import objects
from kafkalint.readers.kubernetes.helm import (
    bundled_charts,
    chart_values,
    deployed_charts,
    private_charts,
)
from kafkalint.readers.kubernetes.helm.bundled_charts import Bundle
from kafkalint.readers.kubernetes.helm.chart_values import ChartValues, Command, merged
from kafkalint.readers.kubernetes.helm.deployed_charts import DeployedChart
from kafkalint.syntax import yaml
from kafkalint.syntax.text import Text
from kafkalint.syntax.tree_node import Entry, Mapping
from kafkalint.workspace import environment_files

_BASE = "values.yaml"
_IMAGES = ("", "bitnami-kafka")
"""Image families that bitnami/kafka can run; "" stands for unrecognised copies."""
_SCRIPTS = (".sh", ".md", "Makefile", ".mk", "Taskfile.yml", "justfile")
_MAX_SCRIPT_FILES = 20
MAX_SCRIPTS = 1_000_000
"""Maximum characters of scripts searched for Helm commands, per directory."""
MAX_INSTALLATIONS = 100
"""Maximum releases per directory, where values files and dependencies multiply."""
_REMOTE = ("http", "oci:", "@")
"""Prefixes of remote chart repositories."""
_DEPENDENCIES = ("Chart.yaml", "requirements.yaml")
_PRIVATE = charts.chart(charts.PRIVATE)
_CP_KAFKA = "cp-kafka"
_CP_BROKER_KEYS = ("enabled", "brokers", "configurationOverrides")
"""Keys that configure cp-kafka brokers rather than a connection to them."""


def find(
    files: Sequence[SourceFile], workspace: Workspace, notices: list[Notice]
) -> Iterator[ChartValues]:
    """Yield the values of each Kafka chart release, adding notices for unknown charts."""
    folders: dict[str, list[SourceFile]] = {}
    set_for: dict[str, list[Mapping]] = {}
    for file in files:
        may_deploy = any(kind in file.text.plain for kind in deployed_charts.KINDS)
        resources = objects.read(file.text).objects if may_deploy else []
        deploying = [resource for resource in resources if resource.kind in deployed_charts.KINDS]
        for release_resource in deploying:
            for chart in deployed_charts.read(release_resource, workspace):
                yield from _released(chart, notices)
                if chart.path and chart.own.entries:
                    set_for.setdefault(posixpath.normpath(chart.path), []).append(chart.written)
        if not deploying:
            folders.setdefault(posixpath.dirname(file.path), []).append(file)
    taken: set[str] = set()  # by the chart above
    for folder, together in sorted(folders.items()):
        here = _Folder(folder, workspace, notices)
        together = [file for file in together if file.path not in taken]
        taken |= {text.path for text in here.for_production}
        installations = here.installations(together, set_for.get(folder or ".", ()))
        yield from islice(installations, MAX_INSTALLATIONS)
        if next(installations, None) is not None:
            message = f"only the first {MAX_INSTALLATIONS} installations in this folder are checked"
            notices.append(Notice("unreadable", together[0].path, 0, message))


def values_for(
    chart: Chart | None, written: Mapping, place: Origin, *beside: str
) -> Iterator[ChartValues]:
    """Yield the values bound to `chart` if its version is known or follows from the keys."""
    if chart is not None and not chart.is_dated:
        chart = charts.infer_from_keys(written.entries)
    if chart is None:
        return
    files = tuple(dict.fromkeys((place.path, written.path, *beside)))
    is_private = chart.name == charts.PRIVATE
    for part in private_charts.brokers(written) if is_private else [written]:
        owner = KubernetesObject("", "", "kafka", "", {}, {}, part)
        yield ChartValues(chart, Field(owner, part, part.origin if is_private else place), files)


def _released(deployed: DeployedChart, notices: list[Notice]) -> Iterator[ChartValues]:
    source, written, version = deployed.source, deployed.written, deployed.version
    name = source.get("chart").word
    chart = chart_values.recognise(deployed.repository, name, version) if name else None
    place = source.place
    if bundle := bundled_charts.find(deployed.repository, name, version):
        chart = bundle.chart
        written, place = bundle.complete(written, place)
    if chart is None and name == "kafka":
        chart = _infer_chart(written, version)  # a mirror of the chart
    candidates = list(values_for(chart, written, place))
    if name == "kafka" and not candidates:
        notices.append(_unknown(source.get("chart").place))
    yield from (values._replace(unseen=deployed.unseen) for values in candidates)


def _unknown(place: Origin) -> Notice:
    message = "nothing is known of this chart: check the output of `helm template`"
    return Notice("skipped", place.path, place.line, message)


def _empty_values(path: str) -> Mapping:
    return Mapping(path, Span(1, 1, 1, 1))


def _infer_chart(written: Mapping, version: str = "") -> Chart | None:
    """Infer the chart from the keys of its values, preferring the newest generation.

    A different image or foreign keys indicate a private chart.
    """
    if any(_has(written, f"{_CP_KAFKA}.{key}") for key in _CP_BROKER_KEYS):
        return charts.chart(charts.CONFLUENT)
    repository = written.word("image", "repository")
    family = images.recognise(repository)
    is_other = family.name not in _IMAGES if family else bool(repository)
    if is_other or charts.is_foreign(written.entries) or private_charts.nests_settings(written):
        return _PRIVATE
    matching = [
        within
        for within, marks in charts.generations().values()
        if any(_has(written, mark) for mark in marks)
    ]
    if not matching:
        return _PRIVATE
    if version:
        return charts.chart(charts.BITNAMI, version)
    oldest = max(first for first, _ in matching)
    newest = min(last for _, last in matching if last >= oldest)  # ignore leftover older keys
    return charts.chart(charts.BITNAMI, within=(oldest, newest))


@cache
def _marks() -> re.Pattern[str]:
    marks = (mark for _, names in charts.generations().values() for mark in names)
    keys = "|".join(sorted({_CP_KAFKA, *(mark.rpartition(".")[2] for mark in marks)}))
    return regex(rf"(?m)^\s*[\"']?(?:{keys})[\"']?:")


def _has(written: Mapping, path: str) -> bool:
    return written.entry(*path.split(".")) is not None


class _Folder:
    """A directory of values files with an optional Chart.yaml."""

    def __init__(self, path: str, workspace: Workspace, notices: list[Notice]) -> None:
        self._notices = notices
        self._path = path
        self._workspace = workspace

    def installations(
        self, files: Sequence[SourceFile], set_by_others: Sequence[Mapping]
    ) -> Iterator[ChartValues]:
        """Yield one release for each layer of values.

        values.yaml alone counts as a release if no other layer may be for production.
        """
        described = yaml.mapping(self._read("Chart.yaml"))
        texts = [*(file.text for file in files), *self.for_production]
        by_path = {text.path: text for text in texts if not text.path.endswith(_DEPENDENCIES)}
        values = list(by_path.values())
        if described is None:
            for text in values:
                yield from self._standalone(text)
            return
        base = yaml.mapping(self._read(_BASE)) or _empty_values(self._join(_BASE))
        others = (yaml.mapping(text) for text in values if text.path != self._join(_BASE))
        layers = [
            layer for layer in (*others, *set_by_others) if layer and _share_image(layer, base)
        ]
        for item, key, condition in self._charts(described):
            bundle = item if isinstance(item, Bundle) else None
            chart = item.chart if isinstance(item, Bundle) else item
            is_recognised = chart.name != charts.PRIVATE
            # A file with a `kind` may be a resource beside the chart.
            over = [
                layer
                for layer in layers
                if (
                    key in layer
                    if key
                    else "kind" not in layer or layer.entries.keys() & base.entries
                )
            ]
            if not environment_files.may_be_for_production(layer.path for layer in over):
                over.insert(0, _empty_values(base.path))
            for layer in over:
                both = merged(base, layer)
                below = both.mapping(key) if key else both
                place = both.entries[key].origin if below and key else described.origin
                below = below or _empty_values(place.path)
                is_off = f"{key}.enabled" in condition and below.word("enabled").lower() == "false"
                beside = (layer.path, *((base.path,) if base.entries else ()), described.path)
                place = place if key else both.origin
                if bundle:
                    below, place = bundle.complete(below, place)
                for release in () if is_off else values_for(chart, below, place, *beside):
                    is_recognised = True
                    marks = (
                        (bundled_charts.KEY,)
                        if bundle
                        else charts.identifying_paths(release.chart.name)
                    )
                    outside = tuple(self._outside(both, marks)) if key else ()
                    yield release._replace(key=key, outside=outside)
            if not is_recognised:
                self._notices.append(_unknown(described.origin))

    def _outside(self, written: Mapping, marks: Collection[str]) -> Iterator[Entry]:
        """Yield top-level values that belong to a subchart and that the parent never uses."""
        for name in sorted({mark.partition(".")[0] for mark in marks}):
            paths = [mark for mark in marks if mark.partition(".")[0] == name]
            reading = (f"Values.{name}", f'Values "{name}"', f"name: {name}", f"alias: {name}")
            is_read = any(text in self._chart_text for text in reading)
            if any(_has(written, path) for path in paths) and not is_read:
                yield written.entries[name]

    @cached_property
    def _chart_text(self) -> str:
        """The concatenated templates and dependency files of the chart."""
        templates = self._workspace.list(self._join("templates"))
        paths = [
            *_DEPENDENCIES,
            *(posixpath.relpath(template, self._path or ".") for template in templates),
        ]
        return "\n".join(text.content for path in paths if (text := self._read(path)))

    @cached_property
    def for_production(self) -> list[Text]:
        """The production values files of the chart."""
        if self._read("Chart.yaml") is None:
            return []
        paths = environment_files.chart_values(self._path, self._workspace.list)
        texts = (self._read(posixpath.relpath(path, self._path or ".")) for path in paths)
        return [text for text in texts if text is not None]

    def _charts(self, described: Mapping) -> Iterator[tuple[Chart | Bundle, str, list[str]]]:
        """Yield the chart or its Kafka dependencies, with values key and enabling conditions."""
        older = yaml.mapping(self._read("requirements.yaml"))
        for owner in filter(None, (described, older)):
            for item in owner.sequence("dependencies") or ():
                name, where = item.word("name"), item.word("repository")
                version = item.word("version")
                chart = chart_values.recognise(where, name, version)
                if chart is None and (bundle := bundled_charts.find(where, name, version)):
                    yield bundle, item.word("alias") or name, [f"{bundled_charts.KEY}.enabled"]
                    continue
                if chart is None and name == "kafka" and where.startswith(_REMOTE):
                    chart = _PRIVATE
                if chart is not None and not self._is_rendered(name):
                    yield chart, item.word("alias") or name, item.word("condition").split(",")
        if self._workspace.is_rendered(self._path):
            return
        name = described.word("name")
        if "kafka" in name and (chart := upstream_chart(described)):
            yield chart, "", []
        elif name == "kafka":
            yield _PRIVATE, "", []

    def _is_rendered(self, dependency: str) -> bool:
        folder = self._join(f"charts/{dependency}")
        has_chart = f"{folder}/Chart.yaml" in self._workspace.list(folder)
        return has_chart and self._workspace.is_rendered(folder)

    def _standalone(self, text: Text) -> Iterator[ChartValues]:
        """Yield the values of a standalone file, inferring the chart from scripts or keys."""
        name = posixpath.basename(text.path)
        written = yaml.mapping(text) if self._scripts or _marks().search(text.plain) else None
        if written is None:
            return
        command = self._commands.get(name)
        if command is None:
            chart = _PRIVATE if self._has_local_chart_for(written) else _infer_chart(written)
            yield from values_for(chart, written, written.origin)
        else:
            yield from values_for(command.chart, merged(written, command.values), written.origin)

    def _has_local_chart_for(self, written: Mapping) -> bool:
        """Return whether a local chart defines all top-level keys of these values."""
        for folder in self._workspace.rendered():
            described, base = (
                yaml.mapping(self._workspace.read(posixpath.join(folder, name)))
                for name in ("Chart.yaml", _BASE)
            )
            if base and described and written.entries.keys() <= base.entries.keys():
                return upstream_chart(described) is None
        return False

    @cached_property
    def _scripts(self) -> list[str]:
        paths = [path for path in self._workspace.list(self._path) if path.endswith(_SCRIPTS)]
        return paths[:_MAX_SCRIPT_FILES]

    @cached_property
    def _commands(self) -> dict[str, Command]:
        """The first Helm command that uses each values file, by file name."""
        by_file: dict[str, Command] = {}
        room = MAX_SCRIPTS
        for path in self._scripts:
            script = self._read(posixpath.basename(path))
            if script is None:
                continue
            room -= len(script.content)
            if room < 0:
                message = "the scripts of this folder are too long to search for Helm's commands"
                self._notices.append(Notice("unreadable", path, 0, message))
                break
            for command in chart_values.commands(script):
                for file in command.files:
                    by_file.setdefault(posixpath.basename(file), command)
        return by_file

    def _join(self, name: str) -> str:
        return posixpath.join(self._path, name)

    def _read(self, name: str) -> Text | None:
        return read_or_none(self._workspace, self._join(name))


def _share_image(*layers: Mapping) -> bool:
    """Return whether the layers of values agree on the image name."""
    names = {layer.word("image", "repository").rpartition("/")[2] for layer in layers}
    return len(names - {""}) < 2


def upstream_chart(described: Mapping) -> Chart | None:
    """Return the public chart that a Chart.yaml was copied from, if any."""
    sources = described.sequence("sources") or ()
    pages = [described.word("home"), *(getattr(item, "text", "") for item in sources)]
    version = described.word("version")
    return next(filter(None, (chart_values.recognise(page, "", version) for page in pages)), None)
