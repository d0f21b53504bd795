"""Rendering of local Helm charts, equivalent to `helm template`."""

from __future__ import annotations

import posixpath
from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from fnmatch import fnmatchcase
from functools import cache, lru_cache, reduce
from typing import Any, NamedTuple

from kafkalint.core.budget import Budget, BudgetExceeded
from kafkalint.core.errors import InputError, LimitExceeded
from kafkalint.core.regex import regex
from kafkalint.readers.kubernetes.helm import helmignore
from kafkalint.syntax import yaml
from kafkalint.syntax.go_templates.data import WrittenText, from_node, to_yaml
from kafkalint.syntax.go_templates.evaluation import Evaluator
from kafkalint.syntax.go_templates.map_functions import copied, merged
from kafkalint.syntax.go_templates.syntax import (
    Mark,
    RefusedError,
    Template,
    TemplateError,
    parse,
    with_marks,
)
from kafkalint.syntax.source_map import Kind, Marks
from kafkalint.syntax.text import Lines, Text
from kafkalint.syntax.tree_node import Mapping

_INSTALL = {
    "Name": "release-name",
    "Namespace": "default",
    "Service": "Helm",
    "Revision": 1,
    "IsInstall": True,
    "IsUpgrade": False,
}
_UPGRADE = {
    **{**_INSTALL, "Name": "another-name", "Namespace": "another"},
    **{"Revision": 2, "IsInstall": False, "IsUpgrade": True},
}
"""`.Release` for an upgrade. The name has the same length, as some charts truncate it."""
_KUBERNETES = "v1.34.0"
_HELM = "v3.19.0"
_NOTES = "NOTES.txt"
_ENDINGS = (".yaml", ".yml", ".tpl")
_SERVER = regex(
    r"(?:[iI]mage|[rR]epository|[nN]ame)[\"']?[ \t]*:.{0,300}(?:kafka|zookeeper|confluentinc)"
    r"|(?:strimzi|confluent|banzaicloud)\.io/"
)
_BUILTIN = regex(
    r"(?:networking|storage|apiextensions|admissionregistration|scheduling|coordination|discovery"
    r"|authentication|(?:rbac\.)?authorization)\.k8s\.io"
)
_REFUSED = Text("", "refused")
_VOLATILE = regex(r"\b[0-9a-f]{40,64}\b|(?<=revision)[\"']?: .*")
_WORDS = ("kafka", "zookeeper", "confluent")
_TEMPLATE = regex(r"/templates/(?!\.)")  # Helm ignores hidden files there

Load = Callable[[str], Text | None]
"""Returns the text of a file, or None if it is unavailable."""
List = Callable[[str], Sequence[str]]
"""Returns the paths of the files in or below a directory."""
CutShort = Callable[[str, str], None]
"""Receives the path of a chart that exceeds the rendering budget, and the reason."""


class _Chart(NamedTuple):
    """A chart and the values that it is rendered with; `inner` are those that it depends on."""

    name: str
    folder: str
    description: dict[str, Any]
    values: dict[str, Any]
    files: Sequence[str]
    inner: tuple[_Chart, ...]

    def all(self) -> Iterator[_Chart]:
        """Yield the subcharts depth first, then this chart."""
        for chart in self.inner:
            yield from chart.all()
        yield self

    @property
    def templates(self) -> list[str]:
        """The paths of its templates."""
        start = posixpath.join(self.folder, "templates/")
        return [path for path in self.files if path.startswith(start)]

    def named(self, path: str) -> str:
        """Return Helm's name for a file of the chart."""
        return f"{self.name}/{posixpath.relpath(path, self.folder or '.')}"


class RenderedChart(NamedTuple):
    """The rendered templates of a chart and its subcharts, by path.

    `templates` lists all templates and `failed` those that fail or need unknown input.
    `value_files` lists the values files of the releases.
    """

    folder: str
    texts: dict[str, Text]
    templates: frozenset[str]
    failed: frozenset[str]
    value_files: frozenset[str] = frozenset()

    def covers(self, path: str) -> bool:
        """Return whether a template, or every template that uses a values.yaml, was rendered."""
        folder, name = posixpath.split(path)
        if name == "values.yaml":
            return self.has(folder)
        return path in self.templates and path not in self.failed

    def has(self, folder: str) -> bool:
        """Return whether the chart or subchart in `folder` has templates and all rendered."""
        start = posixpath.join(folder, "templates/")
        paths = [path for path in self.templates if path.startswith(start)]
        return bool(paths) and self.failed.isdisjoint(paths)


def render(
    folder: str, load: Load, below: List, cut_short: CutShort, releases: Sequence[Mapping] = ()
) -> RenderedChart:
    """Render the chart in `folder` with the values of each release.

    Templates whose output differs between releases count as failed.
    """
    files = below(folder)
    paths = frozenset(path for path in files if _TEMPLATE.search(f"/{path}"))
    ignored = helmignore.ignored(folder, files, load)

    def packed(at: str) -> list[str]:
        return [path for path in below(at) if path not in ignored]

    def read(path: str) -> Text | None:
        return None if path in ignored else load(path)

    try:
        renderer = _Renderer(read, packed, sorted(paths - ignored))
        return RenderedChart(folder, renderer.texts(folder, releases), paths, renderer.failed)
    except BudgetExceeded as problem:
        cut_short(folder, f"this chart {problem}: only the literal parts of its templates are read")
        return RenderedChart(folder, {}, paths, paths)


def has_server(folder: str, load: Load, below: List) -> bool:
    """Return whether a chart has templates and uses a Kafka or ZooKeeper image or operator."""
    files = below(folder)
    has_templates = any(_TEMPLATE.search(f"/{path}") for path in files)
    return has_templates and any(_names_server(path, load) for path in files)


def _names_server(path: str, load: Load) -> bool:
    if not path.endswith(_ENDINGS):
        return False
    try:
        text = load(path)
    except InputError:
        return False
    if text is None or not any(word in text.plain for word in _WORDS):
        return False
    return _SERVER.search(text.plain) is not None


@lru_cache(maxsize=2)
def _parsed(texts: tuple[Text, ...]) -> tuple[dict[str, Template], Marks]:
    """Parse the valid templates. Cached because verifying a fix renders them again."""
    marks = Marks()
    templates = {}
    for text in texts:
        with suppress(TemplateError):
            templates[text.path] = parse(text.content, _marker(text, marks))
    return templates, marks


def _marker(text: Text, marks: Marks) -> Mark:
    lines = Lines(text)

    def mark(kind: Kind, start: int, end: int) -> str:
        return marks.mark(kind, lines.origin(start, end))

    return mark


class _Renderer:
    def __init__(self, load: Load, below: List, paths: Sequence[str]) -> None:
        self._load = load
        self._below = below
        self._budget = Budget()
        texts = tuple(text for path in paths if (text := self._read(path)) is not None)
        self._templates, marks = _parsed(texts)
        self._marks = marks.copy()
        self.failed = frozenset(paths) - self._templates.keys()

    def texts(self, folder: str, releases: Sequence[Mapping]) -> dict[str, Text]:
        """Return the output of each template that renders identically in all releases."""
        written = [from_node(release, self._marks) for release in releases]
        texts, *others = (dict(self._release(folder, values)) for values in written or [{}])
        for other in others:
            paths = {*texts, *other}
            self.failed |= {
                p for p in paths if _normalised(texts.get(p)) != _normalised(other.get(p))
            }
        return {path: text for path, text in texts.items() if path not in self.failed}

    def _release(self, folder: str, over: dict[str, Any]) -> Iterator[tuple[str, Text]]:
        self._budget = Budget()
        charts = list(self._chart(folder, over, {}).all())
        definitions = self._definitions(charts)
        first, later = Evaluator(definitions, self._budget), Evaluator(definitions, Budget(), True)
        for chart in charts:
            data = self._data(chart, _INSTALL)
            next_data = self._data(chart._replace(values=copied(chart.values)), _UPGRADE)
            for path in chart.templates:
                name = posixpath.basename(path)
                if path in self._templates and name[0] != "_" and not name.endswith(_NOTES):
                    data["Template"] = next_data["Template"] = {
                        "Name": chart.named(path),
                        "BasePath": f"{chart.name}/templates",
                    }
                    text = self._rendered(path, data, first)
                    upgraded = self._rendered(path, next_data, later)
                    is_same = upgraded is _REFUSED or _normalised(upgraded) == _normalised(text)
                    if text in (None, _REFUSED) or not is_same:
                        self.failed |= {path}
                    else:
                        yield path, text

    def _definitions(self, charts: Sequence[_Chart]) -> dict[str, tuple[Any, ...]]:
        """Return all named templates. As in Helm, parent charts and earlier files win."""
        names = {chart.named(path): path for chart in charts for path in chart.templates}
        definitions: dict[str, tuple[Any, ...]] = {}
        for name in sorted(names, key=lambda name: (name.count("/"), name), reverse=True):
            if template := self._templates.get(names[name]):
                definitions[name] = template.body
                definitions.update(template.definitions)
        return definitions

    def _rendered(self, path: str, data: dict[str, Any], evaluator: Evaluator) -> Text | None:
        """Render a template, or return None if it fails."""
        try:
            marked = evaluator.render(self._templates[path], data)
        except RefusedError:
            return _REFUSED
        except (TemplateError, RecursionError):
            return None
        content, places = self._marks.read(marked)
        return Text(path, content, places=places)

    def _read(self, path: str) -> Text | None:
        try:
            return self._load(path)
        except InputError:
            return None

    def _yaml(self, path: str) -> dict[str, Any]:
        text = self._read(path)
        try:
            roots = [document.root for document in yaml.read(text)] if text is not None else []
        except LimitExceeded as problem:  # Helm has no such limit
            raise BudgetExceeded(f"takes values from {path} ({problem.message})") from None
        except InputError:
            return {}
        documents = (from_node(root, self._marks) for root in roots if isinstance(root, Mapping))
        return reduce(merged, documents, dict(next(documents, {})))

    def _chart(
        self, folder: str, over: dict[str, Any], shared: dict[str, Any], above: str = ""
    ) -> _Chart:
        """Load a chart and its enabled subcharts with the parent's overrides."""
        description = self._yaml(posixpath.join(folder, "Chart.yaml"))
        name = f"{above}{description.get('name', posixpath.basename(folder))}"
        values = merged(merged({}, self._yaml(posixpath.join(folder, "values.yaml"))), over)
        if shared or above:
            values["global"] = merged(values.get("global") or {}, shared)
        older = self._yaml(posixpath.join(folder, "requirements.yaml"))
        files = list(self._below(folder))
        self._budget.spend(len(files))
        start = posixpath.join(folder, "charts/")
        within = [path[len(start) :].split("/") for path in files if path.startswith(start)]
        folders = [f"{start}{name}" for name, *rest in within if rest == ["Chart.yaml"]]
        named = [*(description.get("dependencies") or ()), *(older.get("dependencies") or ())]
        inner = []
        for subchart in folders:
            subchart_name = str(
                self._yaml(f"{subchart}/Chart.yaml").get("name", posixpath.basename(subchart))
            )
            uses = [
                item
                for item in named
                if isinstance(item, dict) and item.get("name") == subchart_name
            ]
            for use in uses or [{}]:
                key = str(use.get("alias") or subchart_name)
                if _is_enabled(use, values):
                    chosen = values.get(key)
                    chosen = chosen if isinstance(chosen, dict) else {}
                    shared = values.get("global") or {}
                    chart = self._chart(subchart, chosen, shared, f"{name}/charts/")
                    values[key] = chart.values
                    inner.append(chart)
        own_files = [path for path in files if not path.startswith(start)]
        return _Chart(name, folder, description, values, own_files, tuple(inner))

    def _data(self, chart: _Chart, release: dict[str, Any]) -> dict[str, Any]:
        """Return the template context of a chart for a release."""
        names = {f"{key[:1].upper()}{key[1:]}": value for key, value in chart.description.items()}
        version = {
            "Version": _KUBERNETES,
            "GitVersion": _KUBERNETES,
            "Major": "1",
            "Minor": _KUBERNETES.split(".")[1],
        }
        return {
            "Values": chart.values,
            "Chart": names,
            "Release": release,
            "Capabilities": _Capabilities(
                KubeVersion=version,
                APIVersions={"Has": _is_builtin_api if release is _INSTALL else _may_be_added},
                HelmVersion={"Version": _HELM},
            ),
            "Files": self._files(chart),
        }

    def _files(self, chart: _Chart) -> dict[str, Any]:
        """Return the `.Files` object of a chart."""
        prefix = f"{chart.folder}/" if chart.folder else ""
        known = set(chart.files)

        @cache
        def get(path: str) -> str:
            text = self._read(f"{prefix}{path}") if f"{prefix}{path}" in known else None
            written = WrittenText(text.content if text else "")
            written.marked = written
            if text:
                mark = _marker(text, self._marks)
                written.marked = with_marks(text.content, 0, len(written), mark)
            return written

        @cache
        def glob(pattern: str) -> dict[str, Any]:
            names = [path.removeprefix(prefix) for path in chart.files]
            return _MatchedFiles({name: get(name) for name in names if fnmatchcase(name, pattern)})

        return {"Get": get, "Glob": glob, "Lines": lambda path: get(path).splitlines()}


def _is_enabled(dependency: dict[str, Any], values: dict[str, Any]) -> bool:
    """Return whether a dependency is enabled by its first set condition, or else by its tags."""
    for condition in str(dependency.get("condition") or "").split(","):
        value: Any = values
        for key in condition.strip().split("."):
            value = value.get(key) if isinstance(value, dict) else None
        if isinstance(value, bool):
            return value
    tags = values.get("tags")
    chosen = (
        [tags.get(tag) for tag in dependency.get("tags") or ()] if isinstance(tags, dict) else []
    )
    known = [flag for flag in chosen if isinstance(flag, bool)]
    return any(known) or not known


def _normalised(text: Text | None) -> str | None:
    """Return rendered text with release names, revisions and checksums normalised."""
    if text is None:
        return None
    content = _VOLATILE.sub("", text.content)
    for key in ("Name", "Namespace"):
        content = content.replace(str(_UPGRADE[key]), str(_INSTALL[key]))
    return content


def _may_be_added(name: str) -> bool:
    return ".openshift.io" not in str(name)  # OpenShift is a different platform: it assigns UIDs


def _is_builtin_api(name: str) -> bool:
    group = str(name).partition("/")[0]
    return "." not in group or _BUILTIN.fullmatch(group) is not None


class _Capabilities(dict[str, Any]):
    """`.Capabilities`; charts look at its end to tell old releases of Helm apart."""

    marked = f"{{{_KUBERNETES} {{{_HELM}}}}}"


class _MatchedFiles(dict[str, Any]):
    """Files by their paths, which can become the data of a ConfigMap."""

    def get(self, key: str, default: Any = None) -> Any:
        return self._as_config if key in ("AsConfig", "AsSecrets") else super().get(key, default)

    def _as_config(self) -> str:
        return to_yaml({posixpath.basename(path): text for path, text in self.items()})
