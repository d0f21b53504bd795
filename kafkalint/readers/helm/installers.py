"""Scripts, CI jobs and tools that pass values to Helm, and that are not evaluated.

Their text is searched for the values files of a local chart, and to see whether it contradicts the
values that a convention chose.
"""

from __future__ import annotations

import json
import posixpath
import tomllib
from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from fnmatch import fnmatchcase

from kafkalint.core import paths as local_paths
from kafkalint.core.errors import InputError
from kafkalint.core.regex import regex
from kafkalint.core.values import Span
from kafkalint.interpreters.commands import embedded, is_illustration
from kafkalint.interpreters.commands.pipelines import Pipeline
from kafkalint.interpreters.key_tables import key_table
from kafkalint.knowledge.secrets.key_names import is_sensitive
from kafkalint.model.inputs import Caveat
from kafkalint.readers.helm import CHART_KEYS, VALUES_FILE_KEYS, local_clusters, releases
from kafkalint.readers.helm.releases import Layer, Release
from kafkalint.readers.kubernetes import objects
from kafkalint.syntax import failures, hcl, yaml
from kafkalint.syntax.hcl.tree import Body, Call, Expression, List, Literal, Object, Template
from kafkalint.syntax.text import Lines, Text
from kafkalint.syntax.tree_node import Mapping, Node, Scalar, nested
from kafkalint.workspace import file_search
from kafkalint.workspace.access import Workspace, read_or_none
from kafkalint.workspace.environment_files import (
    environment_of,
    environment_of_file,
    environment_word,
)

_VARIABLE = regex(r"\$?\{\{[^{}]{0,200}\}\}|\$\{[^{}]{0,200}\}|\$\([^()]{0,200}\)|\$\w+")
_PROGRAM_VARIABLE = regex(r'"?\$[({]?HELM(?:_?(?:BIN|CMD|BINARY|3))?\b[)}]?"?(?= )')
_COMMAND = regex(
    r"\bhelm (?:[^\n;&|]{0,200}?\b(install|upgrade|template(?= [^\n;&]*\| *(?:kubectl|oc) ))"
    r'|(?:-\S+ \S+ ){0,3}"?\*"?) ([^\n;&|]*)'
)
"""A command that installs a chart, or whose subcommand is a variable; and its arguments."""
_ARGO_COMMAND = regex(r"\bargocd app (?:create|set) ([^\n;&|]*)")
_ARGO_PATH = regex(r"\s--path[ =]+(\S+)")
_ARGO_OPTION = regex(r"\s(?:-p|--parameter|--helm-set(?:-string|-file)?)(?=[ =])")
_FILE_OPTION = regex(r"\s(?:-f|--values|--values-literal-file)[ =]+(\S+)")
_SET_OPTION = regex(r"\s--set(?:-\w+)?[ =]+(\S+)")
_OPTION = regex(
    r"\s(?:-[fn]|--(?:values|set[\w-]*|namespace|version|timeout|repo|kube[\w-]+))[ =]+\S+|\s-\S+"
)
"""An option of `helm install`, with its value if it is one of the usual options that have one."""
_REPOSITORY_CHART = regex(r"oci://.*|\w[\w-]*/[\w-]+")
_TEMPORARY_PATH = regex(r"(?<![a-z])(?:hack|kind|minikube|k3d|devcontainer|pr|preview)(?![a-z])")
_COPY = regex(r"\b(?:cp|ln|mv|rsync|helm package) ")
_TOOL_SECTION = regex(r"(?m)^(?:apps|helm|targetCustomizations):")
_OVERRIDE_SEPARATOR = regex(r"[,\n]")  # in the Helm task of Azure Pipelines
_TEMPLATE_LINE = regex(r"\s*\{\{(?!-?\s*end\b)")
_WORD = regex(r"[\w./*-]+")
_RELEASE_KEYS = (*VALUES_FILE_KEYS, *CHART_KEYS)
_INLINE_KEYS = ("values", "valuesInline", "valuesObject", "overrides", "release_values")
_PARAMETER_KEYS = ("setValues", "setValueTemplates", "set", "setString")
_UNPARSED_KEYS = ("fileParameters", "set_values", "valuesFrom")
_POST_RENDERER = "--post-renderer"
_START = Span(1, 1, 1, 1)


@dataclass(frozen=True)
class Installer:
    """One installation of a chart. In its texts, * stands for a variable.

    Attributes:
        path: The file that holds it.
        words: The last components of the names and paths that it mentions.
        files: Its values files in order, as written.
        inline: The values that it sets itself.
        caveats: Its open keys and options.
        local_chart: The directory of the chart, if Terraform installs a local one.
        chart: The chart as written, if it is beside the values; otherwise "".
        has_literal_values: Whether it certainly installs its chart with nothing but its `files`.
        is_temporary: Whether it is for a local cluster or the preview of a pull request.
        lines: The lines on which it starts; a command may be repeated.
        pipeline: Its file, which shows the environment of each line.
    """

    path: str
    words: frozenset[str]
    files: tuple[str, ...]
    inline: tuple[Layer, ...]
    caveats: tuple[Caveat, ...] = ()
    local_chart: str | None = None
    chart: str = ""
    has_literal_values: bool = False
    is_temporary: bool = False
    lines: tuple[int, ...] = ()
    pipeline: Pipeline | None = field(default=None, compare=False)

    @property
    def environment(self) -> str:
        """The environment that its file or the names in it show, or ""."""
        names = ("", self.path, *self.files, *sorted(self.words))
        return environment_of(environment_word(" ".join(names)))

    def may_deploy_production(self, chart: str) -> bool:
        """Return whether it is not known to be a test, an example or for another environment."""
        if self.environment:
            return self.environment == "production"
        if self.is_temporary:
            return False
        chart_file = posixpath.join(chart, "Chart.yaml")
        return not any(is_illustration(path, chart_file) for path in (self.path, *self.files))

    def installs(self, release: Release, workspace: Workspace) -> bool:
        """Return whether it may create the deployment that a conventional release models."""
        chart = release.chart.directory or ""
        if release.unit.values:
            return self.passes(release.unit.path, chart)
        if self.local_chart == chart and not self.files:
            return True
        # The defaults stand for production, and most commands without files only test the chart.
        if self.environment == "production" and self.mentions(chart):
            return True
        if not self.files or not self.may_deploy_production(chart):
            return False
        has_own_release = self.resolved_files(chart, workspace) is not None
        return not has_own_release and self.may_install(chart, workspace)

    def overriding_line(self, release: Release, workspace: Workspace) -> int:
        """Return a line on which it may add inline values to a conventional release, or 0."""
        if not self.inline or self.pipeline is None:
            return 0
        chart = release.chart.directory or ""
        named_environment = environment_of_file(release.unit.path)
        environment = named_environment or "production"
        if not self.installs(release, workspace):
            if self.files or not self._names(chart, workspace):
                return 0
            # Without the values file of an environment, it is another release.
            is_unnamed = not (named_environment and release.unit.values)
            may_be_same = is_unnamed and self.may_deploy_production(chart)
            if not may_be_same and self.environment != environment:
                return 0
        for line in self.lines:
            if self.pipeline.environment(line) in ("", environment):
                return line
        return 0

    def _names(self, chart: str, workspace: Workspace) -> bool:
        """Return whether its chart is the local one in a directory, rather than a namesake."""
        name = self.chart.rstrip("/")
        if not name or posixpath.basename(name) == "*":
            return bool(name) and self.may_install(chart, workspace)
        paths = [_resolve(start, name) for start in self._working_directories(workspace)]
        local = [path for path in paths if releases.is_chart(path, workspace)]
        if local or name.startswith("oci://"):
            return chart in local
        if name == ".":  # It runs in another directory.
            return self.pipeline is not None and chart in self.pipeline.text.code
        return fnmatchcase(f"/{chart}", f"*/{_suffix(name)}")

    def resolved_files(self, chart: str, workspace: Workspace) -> list[str] | None:
        """Return the paths of all values that it passes to a local chart; None if that is unknown.

        The chart and the files must be relative to its own directory or to the repository's root.
        """
        if not self.has_literal_values:
            return None
        for start in self._working_directories(workspace):
            paths = [_resolve(start, name) for name in self.files]
            is_complete = all(releases.exists(path, workspace) for path in paths)
            if is_complete and _resolve(start, self.chart) == chart:
                return paths
        return None

    def may_install(self, chart: str, workspace: Workspace) -> bool:
        """Return whether it may install a local chart, by itself or within an umbrella chart."""
        starts = self._working_directories(workspace)
        is_local = any(
            releases.is_chart(_resolve(start, self.chart), workspace) for start in starts
        )
        if _REPOSITORY_CHART.fullmatch(self.chart) and not is_local:
            return False
        if self.mentions(chart):
            return True
        # A variable may hold the chart's path, or another command may copy the chart.
        script = read_or_none(workspace, self.path)
        if script is None or not self.chart or "/" not in chart:
            return False
        is_computed = posixpath.basename(self.chart) == "*"
        code = script.code
        copies = (line for line in code.splitlines() if _COPY.search(line))
        return chart in (code if is_computed else "\n".join(copies))

    def _working_directories(self, workspace: Workspace) -> tuple[str, str]:
        return posixpath.dirname(self.path), file_search.repository_root(self.path, workspace)

    def mentions(self, chart: str) -> bool:
        """Return whether it names the directory of a chart, or is located in it."""
        is_inside = self.path.startswith(posixpath.join(chart, ""))
        return is_inside or posixpath.basename(chart) in self.words

    def passes(self, values_path: str, chart: str) -> bool:
        """Return whether it may pass a values file to the chart in a directory."""
        for name in self.files:
            has_directory = "/" in _suffix(name).replace("*/", "")
            if _may_be(name, values_path) and (has_directory or self.mentions(chart)):
                return True
        return False

    def chooses_between(self, path: str, other: str) -> bool:
        """Return whether it passes only one of two files, because one name stands for both."""
        names = [name for name in self.files if _may_be(name, path) or _may_be(name, other)]
        return len(names) == 1 and _may_be(names[0], path) and _may_be(names[0], other)

    def adds_to(self, paths: Sequence[str]) -> bool:
        """Return whether it passes other values than those of these files."""
        for name in self.files:
            if not any(_may_be(name, path) for path in paths):
                return True
        return bool(self.inline)

    def layers(self, expected: Sequence[Layer], chart: str, workspace: Workspace) -> list[Layer]:
        """Return its values, in which a name with a variable stands for an `expected` file."""
        layers = []
        for name in self.files:
            matches = [layer for layer in expected if _may_be(name, layer.name)]
            layers.append(matches[-1] if matches else self._load(name, chart, workspace))
        return [*layers, *self.inline]

    def _load(self, name: str, chart: str, workspace: Workspace) -> Layer:
        root = file_search.repository_root(self.path, workspace)
        for directory in (chart, posixpath.dirname(chart), posixpath.dirname(self.path), root):
            path = file_search.resolve(directory, _suffix(name))
            if ".." not in _suffix(name) and releases.exists(path, workspace):
                return releases.load_layer(path, workspace)
        return Layer(name, None)


def find(text: Text) -> Iterator[Installer]:
    """Yield the Helm commands, `helm_release` resources and releases of other tools in a file."""
    pipeline = Pipeline(text)
    lines = embedded.command_lines(text)
    may_be_local = any(map(local_clusters.MENTION.search, lines.values()))
    local_lines = local_clusters.local_lines(text) if may_be_local else set()
    commands = (*_of_commands(pipeline, lines, local_lines), *_of_argo_commands(pipeline, lines))
    for found in (*commands, *_of_definitions(text)):
        installer = replace(found, pipeline=pipeline)
        if _TEMPORARY_PATH.search(text.path):
            yield replace(installer, is_temporary=True)
        elif may_be_local:
            # It may install into the local cluster of another branch, or into a real one.
            yield replace(installer, has_literal_values=False)
        else:
            yield installer


def _of_commands(
    pipeline: Pipeline, lines: dict[int, str], local_lines: set[int]
) -> Iterator[Installer]:
    numbers: dict[tuple[str, str], list[int]] = {}
    for number, line in lines.items():
        source = _PROGRAM_VARIABLE.sub("helm", line)
        if "helm " in source:
            for command in _COMMAND.findall(_VARIABLE.sub("*", source)):
                numbers.setdefault(command, []).append(number)

    for (subcommand, quoted_arguments), rows in numbers.items():
        arguments = _unquoted(quoted_arguments)
        if "--dry-run" in arguments:
            continue
        chart = _chart_argument(arguments)
        for row, options in pipeline.stored_options(lines[rows[0]], "--set").items():
            if pipeline.environment(row) in ("", "production"):
                arguments += _unquoted(_VARIABLE.sub("*", options).removesuffix(")"))
        installer = _of_command(pipeline.text, arguments)
        yield replace(
            installer,
            chart=chart,
            has_literal_values=bool(subcommand and chart) and not installer.inline,
            is_temporary=local_lines.issuperset(rows),
            lines=tuple(rows),
        )


def _of_argo_commands(pipeline: Pipeline, lines: dict[int, str]) -> Iterator[Installer]:
    path = ""  # `app set` does not repeat that of `app create`.
    for number, line in lines.items():
        for quoted_arguments in _ARGO_COMMAND.findall(line):
            arguments = _unquoted(_VARIABLE.sub("*", quoted_arguments))
            path = next(iter(_ARGO_PATH.findall(arguments)), path)
            if path:
                installer = _of_command(pipeline.text, _ARGO_OPTION.sub(" --set", arguments))
                yield replace(installer, chart=f"./{path}", lines=(number,))


def _unquoted(arguments: str) -> str:
    return " " + arguments.replace('"', "").replace("'", "")


def _of_definitions(text: Text) -> Iterator[Installer]:
    if text.path.endswith(".tf"):
        yield from _of_resources(text)
    elif text.path.endswith((".yaml", ".yml")) and _TOOL_SECTION.search(text.plain):
        with failures.probing():
            documents = yaml.mappings(text)
        for document in documents:
            yield from _of_fleet_or_helmsman(document)
    elif text.path.endswith(".toml"):
        yield from _of_helmsman_toml(text)
    if any(key in text.plain for key in _RELEASE_KEYS):
        for root in yaml.roots(text):
            for node in root.all():
                if isinstance(node, Mapping) and any(key in node for key in _RELEASE_KEYS):
                    yield _of_mapping(node)


def _of_resources(text: Text) -> Iterator[Installer]:
    with suppress(InputError):  # Terraform cannot apply an invalid file.
        for block in hcl.read(text).of_type("resource"):
            if block.labels[:1] == ("helm_release",):
                yield replace(_of_terraform(text.path, block.body), lines=(block.span.line,))
            elif block.labels[:1] == ("argocd_application",):
                yield from _of_terraform_application(text.path, block.body)


def _of_helmsman_toml(text: Text) -> Iterator[Installer]:
    with suppress(tomllib.TOMLDecodeError, RecursionError):  # Helmsman cannot apply it either.
        document = json.dumps(tomllib.loads(text.content), default=str)
        line = text.content.count("\n", 0, text.content.find("[apps")) + 1
        converted = Text(text.path, document, within=Span(line, 1, line, 1))
        for root in yaml.mappings(converted):
            yield from _of_fleet_or_helmsman(root, with_files=True)


def _of_fleet_or_helmsman(document: Mapping, *, with_files: bool = False) -> Iterator[Installer]:
    """Yield the releases. In YAML, those with values files are found by their key instead."""
    found: list[tuple[Node | None, str]] = [
        (app.value, "") for app in document.mapping("apps") or ()
    ]
    if posixpath.basename(document.path) in ("fleet.yaml", "fleet.yml"):
        bundle_chart = document.word("helm", "chart") or "."
        targets = document.sequence("targetCustomizations") or ()
        found = [(part.get("helm"), bundle_chart) for part in (document, *targets)]
    for release, default_chart in found:
        if not isinstance(release, Mapping):
            continue
        if not with_files and any(key in release for key in VALUES_FILE_KEYS):
            continue
        chart = release.word("chart") or default_chart
        if chart and release.word("enabled") != "false":
            yield replace(_of_mapping(release), chart=chart)


def _of_terraform_application(path: str, application: Body) -> Iterator[Installer]:
    sources = (item for spec in application.of_type("spec") for item in spec.body.of_type("source"))
    for source in sources:
        chart = _pattern(source.body.expression("path"))
        for options in source.body.of_type("helm"):
            files = [_pattern(item) for item in _items(options.body.expression("value_files"))]
            is_computed = "values" in options.body.attributes or options.body.of_type("dynamic")
            inline = [Layer("", None)] if is_computed else []
            for name, value in _terraform_parameters(options.body, "parameter"):
                inline += _parameter(path, name, value)
            installer = _installer(path, chart, files, inline)
            yield replace(installer, chart=f"./{chart}", lines=(options.span.line,))


def of_application_template(text: Text) -> Iterator[Installer]:
    """Yield the Argo CD Applications of a Helm template that only fills in names and values.

    An Application is left out if template logic may add or remove parts of its source.
    """
    lines = text.plain.split("\n")
    for resource in objects.read(text).objects:
        source = resource.root.mapping("spec", "source")
        options = source.mapping("helm") if source else None
        if resource.kind != "Application" or source is None or options is None:
            continue
        if "plugin" in source or any(map(_TEMPLATE_LINE.match, lines[source.span.line :])):
            continue
        chart = posixpath.basename(source.word("path").rstrip("/"))
        yield replace(_of_mapping(options), words=frozenset({chart}), pipeline=Pipeline(text))


def _of_command(script: Text, arguments: str) -> Installer:
    files = ",".join(_FILE_OPTION.findall(arguments)).split(",")
    inline: list[Layer] = []
    for assignment in ",".join(_SET_OPTION.findall(arguments)).split(","):
        key, _, value = assignment.partition("=")
        inline += _parameter(script.path, key, value)
    installer = _installer(script.path, arguments, files, inline)
    if _POST_RENDERER not in arguments:
        return installer
    start = max(script.code.find(_POST_RENDERER), 0)
    origin = Lines(script).origin(start, start + len(_POST_RENDERER))
    return replace(installer, caveats=(Caveat(_POST_RENDERER, origin),))


def _chart_argument(arguments: str) -> str:
    """Return the chart, which follows the name of the release unless Helm generates that."""
    name_and_chart = _OPTION.sub("", arguments).split()[:2]
    return name_and_chart[-1] if name_and_chart else ""


def _of_terraform(path: str, release: Body) -> Installer:
    files: list[str] = []
    inline: list[Layer] = []
    values = release.expression("values")
    for item in _items(values):
        if isinstance(item, Call) and item.name in ("file", "templatefile") and item.arguments:
            files.append(_pattern(item.arguments[0]))
        else:
            inline.append(Layer("", None))
    for name, value in _terraform_parameters(release, "set"):
        inline += _parameter(path, name, value)
    if release.of_type("dynamic"):
        inline.append(Layer("", None))
    names = [_pattern(release.expression(key)) for key in ("name", "namespace", "chart")]
    installer = _installer(path, " ".join((*names, *files)), files, inline)
    caveats = tuple(_open_arguments(path, release))
    local_chart = _local_chart(path, release)
    # The variables of a template are not evaluated here.
    calls = (item.name for item in _items(values) if isinstance(item, Call))
    is_literal = local_chart is not None and not inline and "templatefile" not in calls
    return replace(
        installer,
        caveats=caveats,
        local_chart=local_chart,
        chart="" if local_chart is None else _pattern(release.expression("chart")),
        has_literal_values=is_literal,
    )


def _terraform_parameters(release: Body, argument: str) -> Iterator[tuple[str, str]]:
    """Yield the name and the value of each item of an argument such as `set`."""
    for block in release.of_type(argument):
        yield _pattern(block.body.expression("name")), _pattern(block.body.expression("value"))
    for item in _items(release.expression(argument)):  # version 3 of the provider
        elements = item.elements if isinstance(item, Object) else ()
        fields = {entry.key.source.strip('"'): _pattern(entry.value) for entry in elements}
        yield fields.get("name", "*"), fields.get("value", "*")


def _open_arguments(path: str, release: Body) -> Iterator[Caveat]:
    arguments = {}
    for name, attribute in release.attributes.items():
        arguments[name] = Scalar(path, attribute.span, _pattern(attribute.value))
    for block in release.blocks:
        if block.type != "dynamic":  # It counts as unavailable values.
            arguments[block.type] = Scalar(path, block.span, "*")
    for name, value in arguments.items():
        keys = [key for key, _ in _terraform_parameters(release, name)]
        yield from terraform_argument_caveats(name, value, keys)


def terraform_argument_caveats(name: str, value: Node, keys: Sequence[str]) -> Sequence[Caveat]:
    """Return the caveats for one argument of a `helm_release`.

    Args:
        name: The name of the argument.
        value: Its value.
        keys: The chart values that it sets, if it is an argument such as `set_sensitive`.
    """
    if keys and all(map(_is_credential, keys)):
        return ()
    return key_table("terraform-helm-release").caveats(nested([name], value))


def _is_credential(key: str) -> bool:
    name = key.rpartition(".")[2].partition("[")[0]
    # A value such as `extraEnvVarsSecret` names a Secret, which may hold any setting.
    return is_sensitive(name) and not name.endswith("Secret")


def _local_chart(path: str, release: Body) -> str | None:
    if "repository" in release.attributes:
        return None
    chart = _pattern(release.expression("chart")).removeprefix("*/")  # ${path.module}
    return file_search.resolve(posixpath.dirname(path), chart)


def _items(expression: Expression | None) -> Sequence[Expression]:
    """Return the items of a list, or the expression itself if it computes the list."""
    if expression is None:
        return ()
    return expression.items if isinstance(expression, List) else (expression,)


def _pattern(expression: Expression | None) -> str:
    """Return the text of an expression, with * for each computed part."""
    if isinstance(expression, Literal | Template):
        return _VARIABLE.sub("*", expression.source).strip('"')
    return "*"


def _of_mapping(release: Mapping) -> Installer:
    files = [name for key in VALUES_FILE_KEYS for name in _texts(release.get(key))]
    inline = [Layer("", release.mapping(key)) for key in _INLINE_KEYS if key in release]
    inline += [Layer("", None) for key in _UNPARSED_KEYS if key in release]
    inline += _mapping_parameters(release)
    installer = _installer(release.path, " ".join(_texts(release)), files, inline)
    chart = "".join(name for key in CHART_KEYS for name in _texts(release.get(key)))
    return replace(installer, chart=chart, lines=(release.span.line,))


def _mapping_parameters(release: Mapping) -> Iterator[Layer]:
    """Yield the single values that a release sets, in a mapping or in Argo CD's `parameters`."""
    for key in _PARAMETER_KEYS:
        for entry in release.mapping(key) or ():
            yield from _parameter(release.path, entry.key.text, "".join(_texts(entry.value)))
    for assignment in _OVERRIDE_SEPARATOR.split("".join(_texts(release.get("overrideValues")))):
        name, _, value = assignment.strip().partition("=")
        yield from _parameter(release.path, name, value)
    if "parameters" not in release:
        return
    parameters = release.sequence("parameters")
    if parameters is None:
        yield Layer("", None)
        return
    for item in parameters:
        name = "".join(_texts(item.get("name"))) or "*"
        value = "".join(_texts(item.get("value"))) or "*"
        yield from _parameter(release.path, name, value)


def _texts(node: Node | None) -> list[str]:
    parts = node.all() if node else ()
    return [_VARIABLE.sub("*", part.text) for part in parts if isinstance(part, Scalar)]


def _parameter(path: str, key: str, value: str) -> list[Layer]:
    """Return the layer of a parameter, unless it is a credential or the image of a build."""
    if not key or is_sensitive(key) or "image" in key.lower():
        return []
    if "*" in key:
        return [Layer("", None)]
    if "[" in key:  # Setting an item replaces the whole list.
        key = key.partition("[")[0]
        value = "*"
    return [releases.parameter(key, Scalar(path, _START, value.replace("*", "${value}")))]


def _installer(path: str, source: str, files: Sequence[str], inline: Sequence[Layer]) -> Installer:
    words = frozenset(posixpath.basename(word.rstrip("/")) for word in _WORD.findall(source))
    # As in the conventions, a file of secrets is taken to hold only credentials.
    plain_files = [name for name in files if name and "secret" not in posixpath.basename(name)]
    return Installer(path, words, tuple(plain_files), tuple(inline))


def _resolve(directory: str, path: str) -> str:
    """Resolve a path, in which a leading variable such as ${path.module} is the directory."""
    return file_search.resolve(directory, path.removeprefix("*/"))


def _suffix(name: str) -> str:
    """Return a path without the leading parts that depend on the working directory."""
    *directories, file = name.split("/")
    while directories and directories[0] in ("", ".", "..", "*"):
        del directories[0]
    return "/".join((*directories, file))


def _may_be(name: str, path: str) -> bool:
    suffix = _suffix(name)
    return suffix != "*" and fnmatchcase(local_paths.absolute(path), f"*/{suffix}")
