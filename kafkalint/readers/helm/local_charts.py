"""Rendering of local Helm charts, equivalent to `helm template`."""

import posixpath
from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from fnmatch import fnmatchcase
from functools import cache, lru_cache, reduce
from typing import Any, NamedTuple

from kafkalint.core import memo
from kafkalint.core import paths as local_paths
from kafkalint.core.errors import InputError, LimitExceeded, SyntaxProblem, reason_of
from kafkalint.core.limits import Budget, BudgetExceeded
from kafkalint.core.phrases import Reason, phrase
from kafkalint.core.regex import regex
from kafkalint.model.kubernetes.strimzi import CLUSTER_LABEL
from kafkalint.readers.helm import dependencies
from kafkalint.readers.helm.capabilities import ApiVersions
from kafkalint.readers.helm.dependencies import ChartIndex, Dependency, chart_index, table
from kafkalint.readers.helm.unknown_results import hidden_resources_reason, with_open_keys
from kafkalint.syntax import failures, yaml
from kafkalint.syntax.comments import without_comments
from kafkalint.syntax.go_templates.data import (
    UNRESOLVED,
    DependencyValues,
    WrittenText,
    from_node,
    text_of,
)
from kafkalint.syntax.go_templates.evaluation import Evaluator
from kafkalint.syntax.go_templates.functions import measure
from kafkalint.syntax.go_templates.map_functions import copied, merged, overlaid, without_nulls
from kafkalint.syntax.go_templates.sharing import Sharing
from kafkalint.syntax.go_templates.syntax import (
    Mark,
    RefusedError,
    Template,
    TemplateError,
    parse,
    with_marks,
)
from kafkalint.syntax.go_templates.yaml_output import to_yaml
from kafkalint.syntax.placeholders import FROM_RELEASE, MORE_ENTRIES, RELEASE_NAME
from kafkalint.syntax.source_map import Kind, Marks, without_marks
from kafkalint.syntax.text import Lines, Text
from kafkalint.syntax.tree_node import Mapping
from kafkalint.workspace.workspace import Files

DEFAULT_NAMESPACE = "default"
"""The value of `.Release.Namespace` if the files do not show it."""

_OTHER_NAME = "qzjxwvk-name"
_OTHER_NAMESPACE = "kvwxjzq"
"""Names that occur in no chart. They have the shape of Helm's defaults, as charts cut them."""

_DEFAULT_NAMES = {"qzjxwvk": "release", "QZJXWVK": "RELEASE", _OTHER_NAMESPACE: "default"}
_NAMESPACE = regex(rf" {{2,4}}namespace: *[\"']?{_OTHER_NAMESPACE}[\"']?\s*")
_ASSIGNMENT = regex(r" *(?:- +)?(?:[\w./\"'-]+: |(?:export )?[\w.-]+=)")
_BLOCK = regex(r"( *)\$\{unresolved\.[\w.-]*\}\s*")
_SEPARATOR = regex(r"(?m)^---")
_DEPENDS = phrase("chart.depends-on-cluster")

_INSTALL = {
    "Name": RELEASE_NAME,
    "Namespace": DEFAULT_NAMESPACE,
    "Service": "Helm",
    "Revision": 1,
    "IsInstall": True,
    "IsUpgrade": False,
}
_UPGRADE = {
    **{**_INSTALL, "Name": _OTHER_NAME, "Namespace": _OTHER_NAMESPACE},
    **{"Revision": 2, "IsInstall": False, "IsUpgrade": True},
}
"""`.Release` for a second rendering, which reveals the output that depends on the release."""
_KUBERNETES = "v1.34.0"
_HELM = "v3.19.0"
_NOTES = "NOTES.txt"
_ENDINGS = (".yaml", ".yml", ".tpl")
_SERVER = regex(
    r"(?:[iI]mage|[rR]epository)[\"']?[ \t]*:.{0,300}(?:kafka|zookeeper|confluentinc)"
    r"|(?:strimzi|confluent|banzaicloud)\.io/"
)
_SERVER_NAME = regex(r"[nN]ame[\"']?[ \t]*:.{0,300}(?:kafka|zookeeper|confluentinc)")
_KIND = regex(r"(?m)^kind:(.*)")
_RELEVANT_KIND = regex(
    r"Kafka|Set\b|Deployment|Pod|Job|ConfigMap|Service\b|Monitor|Scrape|Rule|Alert|Prometheus"
    r"|Application|HelmRelease|List|\{\{"
)
"""Kinds that can run, configure, expose or monitor a cluster, or that a template computes."""
_UNIT_TEST = regex(r"(?m)^ ++asserts:")
_DEPLOYMENT = regex(
    r"(?m)^kind: *[\"']?Kafka(?:NodePool|Topic|Cluster)?\b|kafka-server-start"
    r"|(?i:advertised[._]listeners|process[._]roles)"
)
_WORKLOAD = regex(r"(?m)^kind: *[\"']?StatefulSet")
# In a template that fails to render, the image is unknown; the path may still indicate brokers.
_BROKER_PATH = regex(r"(?:kafka|zookeeper)(?:/templates)?(?:[/_-](?:statefulset|sts))?\.ya?ml\Z")
_SERVER_IMAGE = regex(r"/(?:cp-)?(?:kafka|zookeeper)\b(?!-)")
_MAX_DEPTH = 20
_WORDS = ("kafka", "zookeeper", "confluent")
_TEMPLATE = regex(r"/templates/(?!\.)")  # Helm ignores hidden files there

type CutShort = Callable[[str, Reason], None]
"""Receives the path of a chart or template that is not fully rendered, and the reason."""


class _Chart(NamedTuple):
    """A chart with the values that it is rendered with, and its enabled subcharts.

    A chart that is not `is_rendered` only provides values and named templates.
    """

    name: str
    directory: str
    description: dict[str, Any]
    values: dict[str, Any]
    files: Sequence[str]
    subcharts: tuple[_Chart, ...]
    is_rendered: bool

    def all(self) -> Iterator[_Chart]:
        """Yield the subcharts depth first, then this chart."""
        for chart in self.subcharts:
            yield from chart.all()
        yield self

    @property
    def templates(self) -> list[str]:
        """The paths of its templates."""
        start = posixpath.join(self.directory, "templates/")
        paths = (path for path in self.files if path.startswith(start) and path[len(start)] != ".")
        return [path for path in paths if self.is_rendered or not _is_manifest(path)]

    def named(self, path: str) -> str:
        """Return Helm's name for a file of the chart."""
        return f"{self.name}/{local_paths.relative(path, self.directory)}"


class RenderedChart(NamedTuple):
    """The rendered templates of a chart and its subcharts, by path.

    Attributes:
        templates: All templates.
        failed: Those that fail or need unknown input.
        invalid: Those that are not valid templates.
        lacking_values: Those that Helm would reject too, unless it gets other values.
        lacking_definitions: Those that include a named template which no chart here defines.
    """

    directory: str
    texts: dict[str, Text]
    templates: frozenset[str]
    failed: frozenset[str]
    invalid: frozenset[str] = frozenset()
    lacking_values: frozenset[str] = frozenset()
    lacking_definitions: frozenset[str] = frozenset()

    def covers(self, path: str) -> bool:
        """Return whether a template, or every template that uses a values.yaml, was rendered."""
        directory, name = posixpath.split(path)
        if name == "values.yaml":
            return self.has(directory)
        return path in self.templates and path not in self.failed

    def has(self, directory: str) -> bool:
        """Return whether the chart or subchart in `directory` has templates and all rendered."""
        paths = self.templates_of(directory)
        return bool(paths) and self.failed.isdisjoint(paths)

    def templates_of(self, directory: str) -> frozenset[str]:
        """Return the templates of the manifests of the chart or subchart in `directory`."""
        start = posixpath.join(directory, "templates/")
        paths = (path for path in self.templates if path.startswith(start))
        return frozenset(filter(_is_manifest, paths))


def render(
    directory: str,
    workspace: Files,
    cut_short: CutShort,
    values: Mapping,
    name: str = "",
    namespace: str = "",
    *,
    replaces_defaults: bool = False,
) -> RenderedChart:
    """Render the chart in `directory` with the values of a release.

    Output that is computed from the release's `name` or `namespace` is unknown unless it is given.
    With `replaces_defaults`, the chart's own values.yaml is left out.
    """
    index = chart_index(workspace)
    paths = frozenset(path for path in index.below(directory) if _TEMPLATE.search(f"/{path}"))
    supplied = {key: value for key, value in (("Name", name), ("Namespace", namespace)) if value}
    try:
        sources = _sources(index, directory, replaces_defaults)
        apis = ApiVersions()
        renderer = _Renderer(sources, supplied, apis)
        texts = renderer.texts(directory, values)
        if required := apis.required():
            renderer = _Renderer(sources, supplied, ApiVersions(required))
            texts = renderer.texts(directory, values)
    except BudgetExceeded as problem:
        cut_short(directory, phrase("chart.only-literal-parts", problem=problem.reason))
        return RenderedChart(directory, {}, paths, paths)
    for path, reason in renderer.problems:
        cut_short(path, reason)
    return RenderedChart(
        directory,
        texts,
        templates=paths | renderer.used,
        failed=frozenset(renderer.failed),
        invalid=renderer.stopped_by(_is_invalid),
        lacking_values=renderer.stopped_by(is_missing_value),
        lacking_definitions=renderer.stopped_by(_is_missing_definition),
    )


def chart_values(
    directory: str, workspace: Files, values: Mapping, *, replaces_defaults: bool
) -> Iterator[tuple[str, list[str], dict[str, Any]]]:
    """Yield the directory, the parent keys and the `.Values` of a chart and its enabled subcharts.

    Raises BudgetExceeded.
    """
    sources = _sources(chart_index(workspace), directory, replaces_defaults)
    for chart in _Renderer(sources, {}, ApiVersions()).charts(directory, values):
        yield chart.directory, chart.name.split("/charts/")[1:], chart.values


def is_missing_value(problem: Reason) -> bool:
    """Return whether Go's own engine has the same problem, unless it gets other values."""
    return problem.key in (
        "go-template.fail",
        "go-template.required-value",
        "go-template.missing-value",
        "go-template.field-of-scalar",
        "go-template.invalid-arguments",
        "go-template.different-types",
        "go-template.loop-without-list",
    )


def _is_invalid(problem: Reason) -> bool:
    return problem.key in ("chart.invalid-template", "go-template.undefined-function")


def _is_missing_definition(problem: Reason) -> bool:
    return problem.key == "go-template.undefined-template"


def has_server(directory: str, workspace: Files) -> bool:
    """Return whether a chart or a local dependency has templates for Kafka or ZooKeeper."""
    index = chart_index(workspace)
    files = index.below(directory)
    used = list(index.used_by(directory))
    if not used and not any(_TEMPLATE.search(f"/{path}") for path in files):
        return False
    texts = (index.scan(path) for path in files if path.endswith(_ENDINGS))
    return any(map(_names_server, texts)) or any(map(index.installs_kafka, used))


def _without_subcharts(files: Sequence[str], directory: str) -> list[str]:
    prefix = posixpath.join(directory, "charts/")
    return [path for path in files if not path.startswith(prefix)]


def _is_manifest(path: str) -> bool:
    return not posixpath.basename(path).startswith("_") and not path.endswith(_NOTES)


def _names_server(text: Text | None) -> bool:
    if text is None or not any(word in text.plain for word in _WORDS):
        return False
    code = without_comments(text.plain)
    if _SERVER.search(code):
        return True
    # Applications also name their credentials, roles and autoscalers after Kafka.
    kinds = _KIND.findall(code) if _TEMPLATE.search(f"/{text.path}") else []
    is_relevant = any(map(_RELEVANT_KIND.search, kinds)) if kinds else not _UNIT_TEST.search(code)
    return bool(_SERVER_NAME.search(code) and (is_relevant or _DEPLOYMENT.search(code)))


@memo.per_audit  # Each override reads its chart again.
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


def _written_text(text: Text | None, marks: Marks) -> WrittenText:
    """Return a file as `.Files` provides it; a missing one is empty."""
    content = WrittenText(text.content if text else "")
    content.marked = content
    if text:
        content.marked = with_marks(text.content, 0, len(content), _marker(text, marks))
    return content


class _Sources:
    """The templates, values and files of a chart and its dependencies, shared by its releases."""

    def __init__(self, index: ChartIndex, directory: str, replaces_defaults: bool) -> None:
        self.index = index
        self._replaced = posixpath.join(directory, "values.yaml") if replaces_defaults else ""
        paths = sorted(path for path in index.files(directory) if _TEMPLATE.search(f"/{path}"))
        self._templates, marks = _parsed(tuple(filter(None, map(index.read, paths))))
        self.marks = marks.copy()
        self.template = cache(self._template)
        self.values = cache(self._values)
        self.file = cache(lambda path: _written_text(index.read(path), self.marks))

    def _template(self, path: str) -> Template | None:
        text = self.index.read(path)
        if text is None:
            return None
        if conflict := failures.merge_conflict(text):
            failures.report(text, conflict)
            return None
        try:
            return self._templates.get(path) or parse(text.content, _marker(text, self.marks))
        except TemplateError as error:
            reason = phrase("syntax.go-template", problem=error.reason)
            line = text.content.count("\n", 0, error.offset) + 1
            failures.report(text, SyntaxProblem(reason, path=path, line=line))
            return None

    def _values(self, directory: str, name: str = "values.yaml") -> dict[str, Any]:
        path = posixpath.join(directory, name)
        is_used = path in self.index.files(directory) and path != self._replaced
        text = self.index.read(path) if is_used else None
        try:
            roots = [document.root for document in yaml.read(text)] if text is not None else []
        except LimitExceeded as problem:  # Helm has no such limit
            raise BudgetExceeded(
                phrase("chart.unreadable-values", path=path, reason=problem.reason)
            ) from None
        except InputError:
            return {}
        documents = (from_node(root, self.marks) for root in roots if isinstance(root, Mapping))
        return reduce(overlaid, documents, {})


_sources = lru_cache(maxsize=1)(_Sources)


class _Renderer:
    def __init__(self, sources: _Sources, release: dict[str, str], apis: ApiVersions) -> None:
        self._sources = sources
        self._index = sources.index
        self._marks = sources.marks
        self._supplied = release
        self._apis = apis
        self._budget = Budget()
        self._sharing = Sharing()
        self._tags: Any = None
        self.problems: list[tuple[str, Reason]] = []
        self.used: set[str] = set()
        self.failed: set[str] = set()
        self._all_problems: list[tuple[str, Reason]] = []  # also of templates without brokers

    def stopped_by(self, is_cause: Callable[[Reason], bool]) -> frozenset[str]:
        """Return the templates that are incomplete because of a kind of problem."""
        return frozenset(path for path, problem in self._all_problems if is_cause(problem))

    def texts(self, directory: str, values: Mapping) -> dict[str, Text]:
        """Return the output of each template that renders."""
        texts = {}
        for path, marked in self._release(self.charts(directory, values)).items():
            if path not in self.failed:
                content, places = self._marks.read(marked)
                texts[path] = Text(path, content, places=places)
        return texts

    def charts(self, directory: str, values: Mapping) -> list[_Chart]:
        """Return the enabled subcharts of a release, then its chart."""
        overrides = from_node(values, self._marks)
        self._tags = merged(self._sources.values(directory), overrides).get("tags")
        name = str(self._sources.values(directory, "Chart.yaml").get("name", ""))
        return list(self._chart((directory,), name, overrides).all())

    def _release(self, charts: Sequence[_Chart]) -> dict[str, str]:
        definitions = self._definitions(charts)
        installer = Evaluator(definitions, self._budget, sharing=self._sharing)
        upgrader = Evaluator(definitions, Budget(), finds_all=True, sharing=self._sharing)
        outputs: dict[str, list[str]] = {}  # aliases render a template several times
        for chart in charts:
            self.used.update(chart.templates)
            if not chart.is_rendered:
                continue
            self._sharing.outputs.clear()  # They are for the values of another chart.
            data = self._data(chart, _INSTALL)
            upgrade_data = self._data(chart._replace(values=copied(chart.values)), _UPGRADE)
            for path in filter(_is_manifest, chart.templates):
                names = {"Name": chart.named(path), "BasePath": f"{chart.name}/templates"}
                data["Template"] = upgrade_data["Template"] = self._sharing.watched(names)
                output, problems = self._output(path, (installer, data), (upgrader, upgrade_data))
                outputs.setdefault(path, []).append(output)
                self._all_problems += [(path, problem) for problem in problems]
                if problems:
                    self._report(path, problems[0])
        return {path: "\n---\n".join(parts) for path, parts in outputs.items()}

    def _output(
        self, path: str, install: tuple[Evaluator, Any], upgrade: tuple[Evaluator, Any]
    ) -> tuple[str, list[Reason]]:
        """Return a template's marked output, and the reasons why it is incomplete."""
        installer, data = install
        upgrader, upgrade_data = upgrade
        template = self._sources.template(path)
        if template is None:
            self.failed.add(path)
            return "", [phrase("chart.invalid-template")]
        try:
            reads = self._sharing.reads
            output = installer.render(template, data)
            missing = installer.missing
            if self._sharing.is_common_since(reads):
                self._apis.record(output, output)
            else:
                with suppress(RefusedError):
                    upgraded = upgrader.render(template, upgrade_data)
                    kept = _rendered_resources(upgraded)
                    if len(kept) < len(_rendered_resources(output)):
                        # Keep the resources that are created unless `lookup` finds them.
                        created = installer.render(template, upgrade_data)
                        upgraded = created if kept < _rendered_resources(created) else upgraded
                    self._apis.record(output, upgraded)
                    output = _common_output(output, upgraded)
            manifest = _with_open_blocks(with_open_keys(output))
            if not missing and (hidden := hidden_resources_reason(output, manifest)):
                return manifest, [hidden]
            return manifest, missing
        except (TemplateError, RecursionError) as problem:
            if isinstance(problem, RefusedError):  # It may insist on the API of its resources.
                with suppress(TemplateError, RecursionError):
                    self._apis.record("", upgrader.render(template, upgrade_data))
            self.failed.add(path)
            return "", installer.missing or [reason_of(problem)]

    def _report(self, path: str, problem: Reason) -> None:
        source = text.code if (text := self._index.read(path)) else ""
        if _DEPLOYMENT.search(source) or (_WORKLOAD.search(source) and _BROKER_PATH.search(path)):
            if path in self.failed:
                reason = phrase("chart.template-not-rendered", problem=problem)
            else:
                reason = phrase("chart.template-partly-rendered", problem=problem)
            self.problems.append((path, reason))

    def _definitions(self, charts: Sequence[_Chart]) -> dict[str, tuple[Any, ...]]:
        """Return all named templates. As in Helm, parent charts and earlier files win."""
        names = {chart.named(path): path for chart in charts for path in chart.templates}
        definitions: dict[str, tuple[Any, ...]] = {}
        for name in sorted(names, key=lambda name: (name.count("/"), name), reverse=True):
            if template := self._sources.template(names[name]):
                definitions[name] = template.body
                definitions.update(template.definitions)
        return definitions

    def _chart(
        self,
        directories: tuple[str, ...],
        name: str,
        overrides: dict[str, Any],
        is_wanted: bool = True,
    ) -> _Chart:
        """Load the last of a chain of dependent charts, with its enabled subcharts."""
        directory = directories[-1]
        if len(directories) > _MAX_DEPTH:
            raise BudgetExceeded(phrase("limit.dependency-depth"))
        description = self._description(directory, name, is_root=len(directories) == 1)
        is_library = description.get("type") == "library"
        with_nulls = overlaid(without_nulls(self._sources.values(directory)), overrides)
        measure(with_nulls, self._budget)
        values = copied(without_nulls(with_nulls))
        files = self._index.files(directory)
        self._budget.spend(len(files))

        subcharts = []
        absent_keys = []
        imported: dict[str, Any] = {}
        declared = self._index.dependencies(directory) if is_wanted or is_library else []
        for dependency in declared:
            if subchart := self._subchart(dependency, directories, name, with_nulls):
                values[dependency.key] = subchart.values
                subcharts.append(subchart)
                for exported in self._exported_values(dependency, subchart, directory):
                    imported = merged(exported, imported)
            elif self._is_enabled_but_absent(dependency, with_nulls):
                absent_keys.append(dependency.key)
        if imported:
            values = merged(imported, values)
        for key in absent_keys:
            values[key] = self._absent_values(key, directory, overrides, with_nulls.get("global"))

        is_rendered = is_wanted and not is_library
        own_files = _without_subcharts(files, directory)
        return _Chart(
            name, directory, description, values, own_files, tuple(subcharts), is_rendered
        )

    def _description(self, directory: str, name: str, *, is_root: bool) -> dict[str, Any]:
        """Return the fields of a Chart.yaml as templates see them."""
        description = dict(self._sources.values(directory, "Chart.yaml"))
        description["name"] = posixpath.basename(name)
        for key in ("version", "appVersion"):  # text, even if written as numbers
            description[key] = without_marks(text_of(description.get(key)))
        description["isRoot"] = is_root
        return description

    def _exported_values(
        self, dependency: Dependency, subchart: _Chart, parent: str
    ) -> Iterator[dict[str, Any]]:
        """Yield copies of the defaults that the chart in `parent` imports from a subchart."""
        defaults = merged(
            self._sources.values(subchart.directory),
            table(self._sources.values(parent).get(dependency.key)),
        )
        for exported in dependencies.imported_values(dependency, defaults):
            measure(exported, self._budget)
            yield copied(exported)

    def _is_enabled_but_absent(self, dependency: Dependency, values: dict[str, Any]) -> bool:
        if dependency.directory is not None:
            return False
        return dependencies.is_enabled(dependency, values, self._tags)

    def _absent_values(
        self, key: str, parent: str, overrides: dict[str, Any], global_values: object
    ) -> DependencyValues:
        """Return the values that the chart in `parent` passes to a dependency that is absent."""
        with_nulls = overlaid(
            table(self._sources.values(parent).get(key)), table(overrides.get(key))
        )
        passed = overlaid(with_nulls, {"global": table(global_values)})
        measure(passed, self._budget)
        return dependencies.with_unknown_defaults(copied(passed), key)

    def _subchart(
        self, dependency: Dependency, parents: tuple[str, ...], name: str, values: dict[str, Any]
    ) -> _Chart | None:
        key, directory, entry = dependency
        self._budget.spend()
        overrides = table(values.get(key))
        with_defaults = (
            overrides if directory is None else overlaid(self._sources.values(directory), overrides)
        )
        if not dependencies.is_enabled(dependency, {**values, key: with_defaults}, self._tags):
            return None
        if directory is None:
            if "kafka" in key and str(entry.get("repository")).startswith("file://"):
                reason = phrase("chart.missing-dependency", name=key)
                self.problems.append((posixpath.join(parents[-1], "Chart.yaml"), reason))
            return None
        is_vendored = directory.startswith(posixpath.join(parents[-1], "charts/"))
        is_wanted = (
            (is_vendored and not directory.endswith(".tgz"))
            or self._index.installs_kafka(directory)
            or _SERVER_IMAGE.search(str(overrides)) is not None
        )
        overrides = overlaid(overrides, {"global": table(values.get("global"))})
        return self._chart((*parents, directory), f"{name}/charts/{key}", overrides, is_wanted)

    def _data(self, chart: _Chart, release: dict[str, Any]) -> dict[str, Any]:
        """Return the template context of a chart for a release."""
        names = {f"{key[:1].upper()}{key[1:]}": value for key, value in chart.description.items()}
        version = {
            "Version": _KUBERNETES,
            "GitVersion": _KUBERNETES,
            "Major": "1",
            "Minor": _KUBERNETES.split(".")[1],
        }

        def has_api(name: str) -> bool:
            self._sharing.record_read()
            is_upgrade = release is _UPGRADE
            return self._apis.is_possible(name) if is_upgrade else self._apis.is_certain(name)

        subcharts = {
            subchart.description["name"]: self._data(subchart, release)
            for subchart in chart.subcharts
        }
        for key, values in chart.values.items():
            if isinstance(values, DependencyValues):
                subcharts[key] = DependencyValues({"Values": values}, key, frozenset())
        return {
            "Values": chart.values,
            "Chart": names,
            "Release": self._sharing.watched(release | self._supplied),
            "Subcharts": subcharts,
            "Capabilities": _Capabilities(
                KubeVersion=version,
                APIVersions={"Has": has_api},
                HelmVersion={"Version": _HELM},
            ),
            "Files": self._files(chart),
        }

    def _files(self, chart: _Chart) -> dict[str, Any]:
        """Return the `.Files` object of a chart."""
        prefix = f"{chart.directory}/" if chart.directory else ""
        known = set(chart.files)

        def get(path: str) -> str:
            if f"{prefix}{path}" in known:
                return self._sources.file(f"{prefix}{path}")
            return _written_text(None, self._marks)

        @cache
        def glob(pattern: str) -> dict[str, Any]:
            names = [path.removeprefix(prefix) for path in chart.files]
            return _MatchedFiles({name: get(name) for name in names if fnmatchcase(name, pattern)})

        return {"Get": get, "Glob": glob, "Lines": lambda path: get(path).splitlines()}


class _Capabilities(dict[str, Any]):
    """`.Capabilities`; charts look at its end to tell old releases of Helm apart."""

    marked = f"{{{_KUBERNETES} {{{_HELM}}}}}"


class _MatchedFiles(dict[str, Any]):
    """Files by their paths, which can become the data of a ConfigMap."""

    def get(self, key: str, default: Any = None) -> Any:
        return self._as_config if key in ("AsConfig", "AsSecrets") else super().get(key, default)

    def _as_config(self) -> str:
        return to_yaml({posixpath.basename(path): text for path, text in self.items()})


# Placeholders for the output that the files do not determine.


@memo.per_audit
def _rendered_resources(marked: str) -> set[str]:
    """Return the text of each Kubernetes resource in marked output."""
    return {text.strip() for text in _SEPARATOR.split(without_marks(marked)) if _KIND.search(text)}


@memo.per_audit
def _common_output(installed: str, upgraded: str) -> str:
    """Return marked output in which the values that differ between two releases are unknown.

    Raises TemplateError if more than values differ.
    """
    lines = installed.split("\n")
    others = without_marks(upgraded).split("\n")
    if len(lines) != len(others):
        raise TemplateError(_DEPENDS)
    return "\n".join(map(_common_line, lines, others, strict=False))


def _common_line(marked: str, other: str) -> str:
    if _NAMESPACE.fullmatch(other):  # the same as no namespace: the installer chooses it
        return ""
    # The label selects a Kafka by name, which may well be that of the namespace.
    is_reference = CLUSTER_LABEL in other and _OTHER_NAMESPACE in other
    if not is_reference:
        for invented, default in _DEFAULT_NAMES.items():
            other = other.replace(invented, default)
    line = without_marks(marked)
    if line == other:
        return marked
    key = _ASSIGNMENT.match(line)
    if key is None or not other.startswith(key[0]):
        raise TemplateError(_DEPENDS)
    offsets = [offset for offset, character in enumerate(marked) if without_marks(character)]
    return f"{marked[: offsets[key.end() - 1] + 1]}{FROM_RELEASE}"


def _with_open_blocks(marked: str) -> str:
    """Turn unresolved lines among the entries of a map or list into MORE_ENTRIES.

    Raises TemplateError if such a line is not indented, since it may then add anything.
    """
    if UNRESOLVED not in marked:
        return marked
    lines = marked.split("\n")
    plain = [without_marks(line) for line in lines]
    blocks = {
        row: len(match[1]) for row, line in enumerate(plain) if (match := _BLOCK.fullmatch(line))
    }
    if 0 in blocks.values():
        raise TemplateError(phrase("chart.unresolved-resources"))
    rows = [row for row, line in enumerate(plain) if line.strip()[:1] not in ("", "#")]
    in_list = _beside_items(rows, plain, blocks) | _beside_items(rows[::-1], plain, blocks)
    for row in blocks:
        entry = f"- {MORE_ENTRIES}" if row in in_list else f"{MORE_ENTRIES}: {MORE_ENTRIES}"
        lines[row] = lines[row].partition(UNRESOLVED)[0] + entry
    return "\n".join(lines)


def _beside_items(rows: list[int], lines: list[str], blocks: dict[int, int]) -> set[int]:
    """Return the unresolved rows whose previous sibling, in the order given, is a list item."""
    in_list = set()
    levels: list[tuple[int, bool]] = []
    for row in rows:
        text = lines[row].lstrip(" ")
        indent = len(lines[row]) - len(text)
        while levels and levels[-1][0] > indent:
            levels.pop()
        if row not in blocks:
            levels.append((indent, text.startswith("- ")))
        elif levels[-1:] == [(indent, True)]:
            in_list.add(row)
    return in_list
