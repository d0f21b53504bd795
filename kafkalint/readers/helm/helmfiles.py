"""Releases that a helmfile defines, for each of its environments.

https://helmfile.readthedocs.io/en/latest/
"""

import posixpath
from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from fnmatch import fnmatchcase
from typing import Any, NamedTuple

from kafkalint.core import render_commands
from kafkalint.core.errors import InputError
from kafkalint.core.limits import Budget, BudgetExceeded
from kafkalint.core.phrases import NO_REASON, Reason, phrase
from kafkalint.core.record import Record
from kafkalint.core.regex import regex
from kafkalint.interpreters.key_tables import key_table
from kafkalint.model import Unit
from kafkalint.readers.helm import helmfile_variables, releases
from kafkalint.readers.helm.chart_values import merged
from kafkalint.readers.helm.helmfile_variables import Variables, for_environment
from kafkalint.readers.helm.local_charts import is_missing_value
from kafkalint.readers.helm.published_charts import with_local_source
from kafkalint.readers.helm.releases import ChartReference, Layer, Release
from kafkalint.syntax import yaml
from kafkalint.syntax.go_templates.data import WrittenText, from_node
from kafkalint.syntax.go_templates.evaluation import Evaluator
from kafkalint.syntax.go_templates.syntax import Template, TemplateError, parse
from kafkalint.syntax.placeholders import placeholder
from kafkalint.syntax.source_map import Kind, Marks, without_marks
from kafkalint.syntax.text import Lines, Text
from kafkalint.syntax.tree_node import Mapping, Node, Scalar
from kafkalint.workspace import file_search
from kafkalint.workspace.access import Workspace
from kafkalint.workspace.file_search import resolve

_DEFAULT = "default"
_MAX_DEPTH = 8
_PART_START = regex(r"(?m)^(?=---[ \t\r]*$)")
_ENVIRONMENTS = regex(r"(?m)^(?:environments|bases|values):.*\n(?:[ \t#-].*\n?|\r?\n)*+")
_KAFKA_CHART = regex(r"(?m)^[ {-]{0,20}(?:chart|name):.{0,200}kafka(?:-cluster)?(?![\w-])")
_CHART = regex(r"(?m)^[ -]{0,20}chart: *[\"']?([^\s\"'{]*)(\{\{)?")
_EXTERNAL = ("requiredEnv", "exec", "envExec", "fetchSecretValue")
_ERRORS = (TemplateError, InputError, BudgetExceeded, RecursionError)


class Outline(NamedTuple):
    """What the sources of a helmfile show, up to the point where rendering them fails.

    Attributes:
        environments: The names of the environments, in the order of their definitions.
        included: The paths of the bases and nested helmfiles.
        chart_patterns: The directories of the charts, with * for computed parts.
        missing: The first base or nested helmfile that does not exist, or "".
        names_kafka: Whether a release or chart is named after Kafka.
        is_incomplete: Whether unavailable input may add releases.
        variables: The environment variables that helmfile needs.
    """

    environments: tuple[str, ...]
    included: frozenset[str]
    chart_patterns: frozenset[str]
    missing: str
    names_kafka: bool
    is_incomplete: bool
    variables: Variables


class Helmfile(Record):
    """A helmfile and those that it includes, evaluated for all environments.

    Attributes:
        releases: The releases of the wanted charts, in the environments that could be rendered.
        failures: The environments that could not be rendered.
        lacking_values: Those of them in which helmfile would fail too, unless it gets other values.
    """

    path: str
    releases: tuple[Release, ...]
    failures: tuple[str, ...]
    lacking_values: frozenset[str]
    outline: Outline

    def environment_for(self, word: str) -> str:
        """Return the environment with a word such as "qa", or for production, or else a failure."""
        names = self.failures or self.outline.environments
        return for_environment(names, word) or next(iter(self.failures), "")

    def command(self, word: str) -> str:
        """Return the command that renders `environment_for(word)`, or "" if it would fail."""
        environment = self.environment_for(word)
        if environment in self.lacking_values and not self.outline.variables:
            return ""
        return _command(self.path, environment, word, self.outline.variables)

    def may_release(self, directory: str) -> bool:
        """Return whether a part that was not evaluated may install the chart in `directory`."""
        if not self.failures and not self.outline.is_incomplete:
            return False
        return any(fnmatchcase(directory, pattern) for pattern in self.outline.chart_patterns)


class _Run(NamedTuple):
    """The inputs that a helmfile shares with its nested helmfiles, for one environment."""

    root_path: str
    environment: str
    workspace: Workspace
    is_wanted: Callable[[ChartReference], bool]
    budget: Budget


class _Evaluation(NamedTuple):
    """The result for one environment. `releases` is None if it could not be rendered."""

    releases: list[Release] | None
    outline: Outline
    problem: Reason = NO_REASON  # why a template failed


class _NestedHelmfile(NamedTuple):
    path: str
    overrides: Sequence[Layer]  # of its state values


def evaluate(
    path: str, workspace: Workspace, is_wanted: Callable[[ChartReference], bool]
) -> Helmfile:
    """Evaluate a helmfile for each of its environments, within one budget.

    Only the charts for which `is_wanted` is true get releases. Invalid input raises no error, but
    makes its environment one of the `failures`.
    """
    run = _Run(path, _DEFAULT, workspace, is_wanted, Budget())
    # The first evaluation finds the names of the environments.
    default = _evaluate_file(run, path)
    environments = default.outline.environments
    evaluations = {}
    for name in environments[: releases.MAX_RELEASES]:
        evaluations[name] = _evaluate_file(run._replace(environment=name), path)
    outline = _merged_outline([default.outline, *(item.outline for item in evaluations.values())])
    if not environments:
        evaluations[_DEFAULT] = default

    defined: list[Release] = []
    failures = []
    lacking_values = set()
    for name, evaluation in evaluations.items():
        if evaluation.releases is None:
            failures.append(name)
        if is_missing_value(evaluation.problem):
            lacking_values.add(name)
        command = _command(path, name, name, outline.variables)
        for release in evaluation.releases or ():
            defined.append(
                replace(release, helmfile_command=command, has_variables=bool(outline.variables))
            )
    failures += environments[releases.MAX_RELEASES :]
    distinct = tuple(releases.with_distinct_paths(defined))
    return Helmfile(path, distinct, tuple(failures), frozenset(lacking_values), outline)


def _command(path: str, environment: str, word: str, variables: Variables) -> str:
    values = {name: for_environment(choices, word) for name, choices in variables.items()}
    option = "" if environment == _DEFAULT else environment
    return render_commands.helmfile_command(path, option, values)


def _evaluate_file(
    run: _Run, path: str, overrides: Sequence[Layer] = (), depth: int = 0
) -> _Evaluation:
    """Evaluate a helmfile and then its nested helmfiles, stopping at the first that fails."""
    state = _State(run, path, overrides)
    nested_outlines: list[Outline] = []

    def result(defined: list[Release] | None, problem: Reason = NO_REASON) -> _Evaluation:
        return _Evaluation(defined, _merged_outline([state.outline(), *nested_outlines]), problem)

    try:
        state.load(depth)
        if not state.has_environment():
            return result([])
        defined = list(state.releases())
        for nested in state.nested_helmfiles():
            evaluation = _evaluate_file(run, nested.path, nested.overrides, depth + 1)
            nested_outlines.append(evaluation.outline)
            if evaluation.releases is None:
                return result(None, evaluation.problem)
            defined += evaluation.releases
    except TemplateError as problem:
        return result(None, problem.reason)
    except _ERRORS:
        return result(None)
    return result(defined)


def _merged_outline(outlines: Sequence[Outline]) -> Outline:
    environments: dict[str, None] = {}
    included: set[str] = set()
    chart_patterns: set[str] = set()
    variables: Variables = {}
    for outline in outlines:
        variables |= outline.variables
        environments.update(dict.fromkeys(outline.environments))
        included |= outline.included
        chart_patterns |= outline.chart_patterns
    return Outline(
        environments=tuple(environments),
        included=frozenset(included),
        chart_patterns=frozenset(chart_patterns),
        missing=next((outline.missing for outline in outlines if outline.missing), ""),
        names_kafka=any(outline.names_kafka for outline in outlines),
        is_incomplete=any(outline.is_incomplete for outline in outlines),
        variables=variables,
    )


class _Functions(Evaluator):
    """The template functions that helmfile adds to those of Helm, or defines differently."""

    def __init__(self, template: Template, run: _Run, directory: str) -> None:
        super().__init__(template.definitions, run.budget)
        self._workspace = run.workspace
        self._directory = directory

    def call(self, name: str, arguments: list[Any]) -> Any:
        first = without_marks(str(arguments[0])) if arguments else ""
        if name in ("get", "getOrNil") and len(arguments) > 1:
            return _get(arguments[-1], first, arguments[1] if len(arguments) > 2 else None)
        if name == "env":  # empty for `default`, unknown if printed
            unset = WrittenText("")
            unset.marked = f"${{{first}}}"
            return unset
        if name in _EXTERNAL:
            return f"${{{first if name == 'requiredEnv' else name}}}"
        if name == "readFile" and (text := self._workspace.read(resolve(self._directory, first))):
            return text.content
        if name == "isFile":
            path = resolve(self._directory, first)
            return releases.exists(path, self._workspace) and not self._workspace.is_hidden(path)
        return super().call(name, arguments)


def _get(data: Any, path: str, default: Any) -> Any:
    for key in path.split("."):
        if not isinstance(data, dict) or key not in data:
            return default
        data = data[key]
    return data


class _State:
    """One helmfile with its bases, rendered part by part for one environment.

    Its methods raise the exceptions in `_ERRORS`, after which only `outline` is meaningful.
    """

    def __init__(self, run: _Run, path: str, overrides: Sequence[Layer]) -> None:
        self._run = run
        self._path = path
        self._directory = posixpath.dirname(path)
        self._overrides = overrides
        self._marks = Marks()
        self._spec = releases.empty_values(path)
        self._parts: list[Mapping] = []
        self._values: dict[str, Any] = {}
        self._files: tuple[str, ...] = ()
        self._unavailable: list[Layer] = []  # the state values that could not be loaded
        self._uses_values = False

        self._environments: dict[str, None] = {}
        self._included: set[str] = set()
        self._chart_patterns: set[str] = set()
        self._missing = ""
        self._names_kafka = False
        self._is_incomplete = False
        self._variables: Variables = {}

    def load(self, depth: int) -> None:
        """Render the helmfile, which is nested `depth` levels deep, and its bases."""
        self._load_values()
        self._load_file(self._path, depth)

    def has_environment(self) -> bool:
        """Return whether the environment is the default or is defined; True if none is defined."""
        declared = self._spec.mapping("environments")
        return declared is None or self._run.environment in (_DEFAULT, *declared.entries)

    def releases(self) -> Iterator[Release]:
        """Yield the enabled releases of the wanted charts, without those of nested helmfiles."""
        for item in self._items("releases"):
            if not isinstance(item, Mapping):
                continue
            if release := self._release(self._with_inherited(item)):
                yield release

    def nested_helmfiles(self) -> Iterator[_NestedHelmfile]:
        """Yield the files that `helmfiles` matches."""
        for item in self._items("helmfiles"):
            overrides = list(self._layers(item, "values", {}))
            pattern = item.text if isinstance(item, Scalar) else item.word("path")
            for path in self._glob(pattern):
                self._included.add(path)
                yield _NestedHelmfile(path, overrides)

    def outline(self) -> Outline:
        """Return what the sources have shown so far."""
        return Outline(
            environments=tuple(self._environments),
            included=frozenset(self._included),
            chart_patterns=frozenset(self._chart_patterns),
            missing=self._missing,
            names_kafka=self._names_kafka,
            is_incomplete=self._is_incomplete,
            variables=self._variables,
        )

    def _items(self, key: str) -> list[Node]:
        return [item for part in self._parts for item in part.sequence(key) or ()]

    def _glob(self, pattern: str) -> list[str]:
        return file_search.glob(self._directory, pattern, self._run.workspace, self._run.budget)

    def _load_file(self, path: str, depth: int) -> None:
        text = self._run.workspace.read(path)
        if text is None:
            self._missing = path
        if text is None or depth > _MAX_DEPTH:
            raise TemplateError(phrase("chart.missing-helmfile", path=path))
        self._record_charts(text.content)
        self._record_variables(text.content)
        line = 1
        for content in _PART_START.split(text.content):
            part = Text(path, content, line)
            if "{{" in content:
                self._preload_environments(part, depth)
            self._add_part(releases.parse_values(self._render(part, {})), depth)
            line += content.count("\n")

    def _record_charts(self, source: str) -> None:
        self._names_kafka |= _KAFKA_CHART.search(source) is not None
        for literal_start, template_tag in _CHART.findall(source):
            pattern = f"{literal_start}*" if template_tag else literal_start
            self._chart_patterns.add(resolve(self._directory, pattern))

    def _record_variables(self, source: str) -> None:
        variables = helmfile_variables.find(source, self._directory, self._glob)
        self._variables = variables | self._variables

    def _preload_environments(self, part: Text, depth: int) -> None:
        """Load the literal `values`, `environments` and `bases` of a part before rendering it.

        Before version 1, a part could use the values that it defines itself.
        """
        part_count = len(self._parts)
        for block in _ENVIRONMENTS.finditer(part.content):
            if "{{" in block[0]:
                continue
            line = part.line + part.content.count("\n", 0, block.start())
            # With an alias of an anchor in another block, it does not parse.
            if section := yaml.mapping(Text(part.path, block[0], line)):
                self._add_part(section, depth)
        del self._parts[part_count:]  # The rendered part adds them again.

    def _add_part(self, part: Mapping, depth: int) -> None:
        self._run.budget.spend(20)
        for base in part.sequence("bases") or ():
            if isinstance(base, Scalar):
                path = resolve(self._directory, base.text)
                self._included.add(path)
                self._load_file(path, depth + 1)
        self._parts.append(part)
        self._spec = merged(self._spec, part)
        if environments := part.mapping("environments"):
            self._environments.update(dict.fromkeys(environments.entries))
        if environments or "values" in part:
            self._load_values()

    def _load_values(self) -> None:
        """Merge the state values: those of the parts, of the environment, and the overrides."""
        environments = [part.get("environments", self._run.environment) for part in self._parts]
        layers: list[Layer] = []
        for section in (*self._parts, *environments):
            if section:
                layers += self._layers(section, "values", {})

        values = releases.empty_values(self._path)
        self._unavailable = []
        for layer in (*layers, *self._overrides):
            if layer.values is None:
                self._unavailable.append(layer)
            else:
                values = merged(values, layer.values)
        self._is_incomplete |= bool(self._unavailable)
        self._values = from_node(values, self._marks)
        self._files = releases.layer_files(layers, self._run.root_path, self._path)

    def _render(self, text: Text, release: dict[str, Any]) -> Text:
        self._run.budget.write(len(text.content))
        if "{{" not in text.content:
            return text
        self._uses_values |= "Values" in text.content
        lines = Lines(text)

        def mark(kind: Kind, start: int, end: int) -> str:
            return self._marks.mark(kind, lines.origin(start, end))

        template = parse(text.content, mark)
        data = {
            "Values": self._values,
            "StateValues": self._values,
            "Environment": {"Name": self._run.environment, "Values": self._values},
            "Release": release,
        }
        functions = _Functions(template, self._run, posixpath.dirname(text.path))
        content, places = self._marks.read(functions.render(template, data))
        return Text(text.path, content, places=places)

    def _word(self, text: str, release: dict[str, Any]) -> str:
        return self._render(Text(self._path, text), release).content

    def _layers(self, section: Node, key: str, release: dict[str, Any]) -> Iterator[Layer]:
        handler = section.word("missingFileHandler") or self._spec.word("missingFileHandler")
        for item in section.sequence(key) or ():
            if isinstance(item, Mapping):
                yield Layer("", item)
            elif isinstance(item, Scalar):
                name = self._word(item.text, release)
                paths = self._glob(name)
                yield from (self._file(path, release) for path in paths)
                if not paths and (handler in ("", "Error") or "${" in name):
                    yield Layer(name if "${" in name else resolve(self._directory, name), None)

    def _file(self, path: str, release: dict[str, Any]) -> Layer:
        try:
            text = self._run.workspace.read(path)
            if text is None:
                return Layer(path, None)
            self._run.budget.write(len(text.content))
            if path.endswith(".gotmpl"):
                self._record_variables(text.content)
                text = self._render(text, release)
            return Layer(path, releases.parse_values(text))
        except TemplateError, InputError:
            return Layer(path, None)

    def _with_inherited(self, item: Mapping) -> Mapping:
        for parent in item.sequence("inherit") or ():
            if template := self._spec.mapping("templates", parent.word("template")):
                template = merged(releases.empty_values(template.path), template)
                for key in parent.sequence("except") or ():
                    template.entries.pop(key.text if isinstance(key, Scalar) else "", None)
                item = merged(template, item)
        return item

    def _release(self, item: Mapping) -> Release | None:
        """Return the release of an item of `releases`; None if it is disabled or not wanted."""
        name = item.word("name")
        namespace = item.word("namespace")
        labels = from_node(item.get("labels"), self._marks) or {}
        context = {"Name": name, "Namespace": namespace, "Labels": labels}
        reference = self._word(item.word("chart"), context)
        version = self._word(item.word("version"), context)
        chart = self._chart(reference, version)
        self._is_incomplete |= _is_unresolved(chart)
        if not self._is_installed(item, context) or not self._run.is_wanted(chart):
            return None

        layers = self._release_layers(item, context)
        environment = "" if self._run.environment == _DEFAULT else self._run.environment
        title = f"{self._path}:{posixpath.join(environment, name)}"
        files = releases.layer_files(layers, *self._files)
        kube_context = self._kube_context(item)
        unit = Unit(
            title, self._path, files, environment, kube_context=kube_context, origin=item.origin
        )
        caveats = key_table("helmfile-release").caveats(item)
        caveats += key_table("helmfile").caveats(self._spec)
        return Release(
            chart,
            item.origin,
            tuple(layers),
            unit,
            name=releases.literal_name(name),
            namespace=releases.literal_name(namespace),
            caveats=caveats,
        )

    def _kube_context(self, item: Mapping) -> str:
        return (
            item.word("kubeContext")
            or self._spec.word("environments", self._run.environment, "kubeContext")
            or self._spec.word("helmDefaults", "kubeContext")
        )

    def _is_installed(self, item: Mapping, release: dict[str, Any]) -> bool:
        installed = self._word(item.word("installedTemplate") or item.word("installed"), release)
        is_enabled = _get(self._values, item.word("condition"), True)
        return installed != "false" and bool(is_enabled)

    def _release_layers(self, item: Mapping, release: dict[str, Any]) -> list[Layer]:
        layers = list(self._layers(item, "valuesTemplate", release))
        layers += self._layers(item, "values", release)
        for key in ("set", "setString"):
            for parameter in item.sequence(key) or ():
                if value := parameter.get("value") or parameter.get("values"):
                    is_text = key == "setString"
                    layers.append(releases.parameter(parameter.word("name"), value, is_text))
        if self._uses_values:
            layers += self._unavailable
        return layers

    def _chart(self, reference: str, version: str) -> ChartReference:
        directory = resolve(self._directory, reference)
        if reference and releases.is_chart(directory, self._run.workspace):
            return ChartReference(directory=directory)
        alias, _, name = reference.rpartition("/")
        urls = {item.word("name"): item.word("url") for item in self._items("repositories")}
        chart = ChartReference(urls.get(alias, alias), name, version)
        top = file_search.repository_root(self._path, self._run.workspace)
        return with_local_source(chart, top, self._run.workspace)


def _is_unresolved(chart: ChartReference) -> bool:
    """Return whether a chart is neither a local one nor has a name that the files determine."""
    if chart.directory is not None:
        return False
    return not chart.name or placeholder(chart.repository + chart.name) is not None
