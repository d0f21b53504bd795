"""Which values belong to which chart: by Chart.yaml, Argo CD, Flux, scripts, and the keys."""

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
from kafkalint.readers.interface import SourceFile, Workspace, readable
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
"""Families of images that bitnami/kafka runs: its own, and copies that nothing is known of."""
_SCRIPTS = (".sh", ".md", "Makefile", ".mk", "Taskfile.yml", "justfile")
_MOST_SCRIPTS = 20
MAX_SCRIPTS = 1_000_000
"""Characters of the scripts of one folder that are searched for commands."""
MAX_INSTALLATIONS = 100
"""Those of one folder: each values file may set values for each dependency of a chart."""
_REMOTE = ("http", "oci:", "@")
"""How repositories of charts begin; others are folders of the same project."""
_DEPENDENCIES = ("Chart.yaml", "requirements.yaml")
_PRIVATE = charts.chart(charts.PRIVATE)
_OF_CONFLUENT = "cp-kafka"
_OF_ITS_BROKERS = ("enabled", "brokers", "configurationOverrides")
"""Values that are not about how another chart connects to them."""


def find(
    files: Sequence[SourceFile], workspace: Workspace, notices: list[Notice]
) -> Iterator[ChartValues]:
    """The values of every chart of Kafka that these files install; a notice for each other one."""
    folders: dict[str, list[SourceFile]] = {}
    set_for: dict[str, list[Mapping]] = {}
    for file in files:
        may_deploy = any(kind in file.text.plain for kind in deployed_charts.KINDS)
        resources = objects.read(file.text).objects if may_deploy else []
        deploying = [each for each in resources if each.kind in deployed_charts.KINDS]
        for each in deploying:
            for chart in deployed_charts.read(each, workspace):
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
    """The values for a chart; none where neither a version nor their keys tell what they mean."""
    if chart is not None and not chart.is_dated:
        chart = charts.of_keys(written.entries)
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
        chart = _by_keys(written, version)  # a mirror of the chart
    candidates = list(values_for(chart, written, place))
    if name == "kafka" and not candidates:
        notices.append(_unknown(source.get("chart").place))
    yield from (each._replace(unseen=deployed.unseen) for each in candidates)


def _unknown(place: Origin) -> Notice:
    message = "nothing is known of this chart: check the output of `helm template`"
    return Notice("skipped", place.path, place.line, message)


def _nothing(path: str) -> Mapping:
    return Mapping(path, Span(1, 1, 1, 1))


def _by_keys(written: Mapping, version: str = "") -> Chart | None:
    """The chart whose generation has these keys; the newest where several do.

    Other charts have some of these keys too, with another image or with keys of their own.
    """
    if any(_has(written, f"{_OF_CONFLUENT}.{key}") for key in _OF_ITS_BROKERS):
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
    newest = min(last for _, last in matching if last >= oldest)  # values of older ones are left
    return charts.chart(charts.BITNAMI, within=(oldest, newest))


@cache
def _marks() -> re.Pattern[str]:
    marks = (mark for _, names in charts.generations().values() for mark in names)
    keys = "|".join(sorted({_OF_CONFLUENT, *(mark.rpartition(".")[2] for mark in marks)}))
    return regex(rf"(?m)^\s*[\"']?(?:{keys})[\"']?:")


def _has(written: Mapping, path: str) -> bool:
    return written.entry(*path.split(".")) is not None


class _Folder:
    """One folder of values files, maybe with the Chart.yaml that they belong to."""

    def __init__(self, path: str, workspace: Workspace, notices: list[Notice]) -> None:
        self._notices = notices
        self._path = path
        self._workspace = workspace

    def installations(
        self, files: Sequence[SourceFile], set_by_others: Sequence[Mapping]
    ) -> Iterator[ChartValues]:
        """An installation for each layer of values.

        There is one for values.yaml alone where all others are for development and the like.
        """
        described = yaml.mapping(self._read("Chart.yaml"))
        texts = [*(file.text for file in files), *self.for_production]
        by_path = {text.path: text for text in texts if not text.path.endswith(_DEPENDENCIES)}
        values = list(by_path.values())
        if described is None:
            for text in values:
                yield from self._standalone(text)
            return
        base = yaml.mapping(self._read(_BASE)) or _nothing(self._join(_BASE))
        others = (yaml.mapping(text) for text in values if text.path != self._join(_BASE))
        layers = [each for each in (*others, *set_by_others) if each and _share_image(each, base)]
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
                over.insert(0, _nothing(base.path))
            for layer in over:
                both = merged(base, layer)
                below = both.mapping(key) if key else both
                place = both.entries[key].origin if below and key else described.origin
                below = below or _nothing(place.path)
                is_off = f"{key}.enabled" in condition and below.word("enabled").lower() == "false"
                beside = (layer.path, *((base.path,) if base.entries else ()), described.path)
                place = place if key else both.origin
                if bundle:
                    below, place = bundle.complete(below, place)
                for each in () if is_off else values_for(chart, below, place, *beside):
                    is_recognised = True
                    marks = (bundled_charts.KEY,) if bundle else charts.marks(each.chart.name)
                    outside = tuple(self._outside(both, marks)) if key else ()
                    yield each._replace(key=key, outside=outside)
            if not is_recognised:
                self._notices.append(_unknown(described.origin))

    def _outside(self, written: Mapping, marks: Collection[str]) -> Iterator[Entry]:
        """Values for a dependency among those of the chart itself, whose templates ignore them."""
        for name in sorted({mark.partition(".")[0] for mark in marks}):
            paths = [mark for mark in marks if mark.partition(".")[0] == name]
            reading = (f"Values.{name}", f'Values "{name}"', f"name: {name}", f"alias: {name}")
            is_read = any(text in self._own_texts for text in reading)
            if any(_has(written, path) for path in paths) and not is_read:
                yield written.entries[name]

    @cached_property
    def _own_texts(self) -> str:
        """The templates of the chart here, and the charts that it depends on."""
        templates = self._workspace.list(self._join("templates"))
        paths = [
            *_DEPENDENCIES,
            *(posixpath.relpath(each, self._path or ".") for each in templates),
        ]
        return "\n".join(text.content for path in paths if (text := self._read(path)))

    @cached_property
    def for_production(self) -> list[Text]:
        """The values that the chart here is installed with there, whatever they set."""
        if self._read("Chart.yaml") is None:
            return []
        paths = environment_files.chart_values(self._path, self._workspace.list)
        texts = (self._read(posixpath.relpath(path, self._path or ".")) for path in paths)
        return [text for text in texts if text is not None]

    def _charts(self, described: Mapping) -> Iterator[tuple[Chart | Bundle, str, list[str]]]:
        """The charts of Kafka that Chart.yaml is or depends on.

        Each with the key of its values, and the values that can switch it off.
        """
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
        if "kafka" in name and (chart := _copied(described)):
            yield chart, "", []
        elif name == "kafka":
            yield _PRIVATE, "", []

    def _is_rendered(self, dependency: str) -> bool:
        folder = self._join(f"charts/{dependency}")
        has_chart = f"{folder}/Chart.yaml" in self._workspace.list(folder)
        return has_chart and self._workspace.is_rendered(folder)

    def _standalone(self, text: Text) -> Iterator[ChartValues]:
        """Values that a script installs a chart with, or that only one chart has."""
        name = posixpath.basename(text.path)
        written = yaml.mapping(text) if self._scripts or _marks().search(text.plain) else None
        if written is None:
            return
        command = self._commands.get(name)
        if command is None:
            chart = _PRIVATE if self._has_own_chart_for(written) else _by_keys(written)
            yield from values_for(chart, written, written.origin)
        else:
            yield from values_for(command.chart, merged(written, command.values), written.origin)

    def _has_own_chart_for(self, written: Mapping) -> bool:
        """Whether a chart that this project wrote itself takes all these values."""
        for folder in self._workspace.rendered():
            described, base = (
                yaml.mapping(self._workspace.read(posixpath.join(folder, name)))
                for name in ("Chart.yaml", _BASE)
            )
            if base and described and written.entries.keys() <= base.entries.keys():
                return _copied(described) is None
        return False

    @cached_property
    def _scripts(self) -> list[str]:
        paths = [path for path in self._workspace.list(self._path) if path.endswith(_SCRIPTS)]
        return paths[:_MOST_SCRIPTS]

    @cached_property
    def _commands(self) -> dict[str, Command]:
        """The first command of the scripts for each name of a values file."""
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
        return readable(self._workspace, self._join(name))


def _share_image(*layers: Mapping) -> bool:
    """Whether a file may set values for the same program: each chart names its own image."""
    names = {each.word("image", "repository").rpartition("/")[2] for each in layers}
    return len(names - {""}) < 2


def _copied(described: Mapping) -> Chart | None:
    """The public chart that a Chart.yaml is a copy of."""
    sources = described.sequence("sources") or ()
    pages = [described.word("home"), *(getattr(item, "text", "") for item in sources)]
    version = described.word("version")
    return next(filter(None, (chart_values.recognise(page, "", version) for page in pages)), None)
