"""Scripts, CI jobs and tools that pass values to Helm, and that are not evaluated.

Their text is searched for the values files of a local chart, and to see whether it contradicts the
values that a convention chose.
"""

from __future__ import annotations

import posixpath
from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from fnmatch import fnmatchcase

from kafkalint.core import paths as local_paths
from kafkalint.core.errors import InputError
from kafkalint.core.regex import regex
from kafkalint.core.values import Span
from kafkalint.knowledge.secrets.key_names import is_sensitive
from kafkalint.model.inputs import Caveat
from kafkalint.readers import file_search
from kafkalint.readers.commands import embedded
from kafkalint.readers.helm import VALUES_FILE_KEYS, local_clusters, releases
from kafkalint.readers.helm.releases import Layer
from kafkalint.readers.interface import Workspace, read_or_none
from kafkalint.readers.key_tables import key_table
from kafkalint.readers.kubernetes import objects
from kafkalint.syntax import hcl, yaml
from kafkalint.syntax.hcl.tree import Body, Call, Expression, List, Literal, Object, Template
from kafkalint.syntax.text import Lines, Text
from kafkalint.syntax.tree_node import Mapping, Node, Scalar, nested

_MESSAGE = regex(r"\b(?:echo|printf) [^\n;&|]*")
_FOLDED_LINE = regex(r"(?<!\\)(?<!\\\r)\n(?=[ \t]+(?:--\w|-[fn] ))")
"""The line break before an option, in a command that YAML folds."""
_CONTINUATION = regex(r"\\\r?\n")
_VARIABLE = regex(r"\$?\{\{[^{}]{0,200}\}\}|\$\{[^{}]{0,200}\}|\$\([^()]{0,200}\)|\$\w+")
_PROGRAM_VARIABLE = regex(r'"?\$[({]?HELM(?:_?(?:BIN|CMD|BINARY|3))?\b[)}]?"?(?= )')
_COMMAND = regex(
    r"\bhelm (?:[^\n;&|]{0,200}?\b(install|upgrade|template(?= [^\n;&]*\| *(?:kubectl|oc) ))"
    r'|(?:-\S+ \S+ ){0,3}"?\*"?) ([^\n;&|]*)'
)
"""A command that installs a chart, or whose subcommand is a variable; and its arguments."""
_FILE_OPTION = regex(r"\s(?:-f|--values)[ =]+(\S+)")
_SET_OPTION = regex(r"\s--set(?:-\w+)?[ =]+(\S+)")
_OPTION = regex(
    r"\s(?:-[fn]|--(?:values|set[\w-]*|namespace|version|timeout|repo|kube[\w-]+))[ =]+\S+|\s-\S+"
)
"""An option of `helm install`, with its value if it is one of the usual options that have one."""
_REPOSITORY_CHART = regex(r"oci://.*|\w[\w-]*/[\w-]+")
_TEMPORARY_PATH = regex(r"(?<![a-z])(?:hack|kind|minikube|k3d|devcontainer|pr|preview)(?![a-z])")
_COPY = regex(r"\b(?:cp|ln|mv|rsync|helm package) ")
_TEMPLATE_LINE = regex(r"\s*\{\{(?!-?\s*end\b)")
_WORD = regex(r"[\w./*-]+")
_INLINE_KEYS = ("values", "valuesInline", "valuesObject", "overrides", "release_values")
_PARAMETER_KEYS = ("setValues", "setValueTemplates", "set")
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
        chart: The chart as written in a command or in Terraform; otherwise "".
        has_literal_values: Whether it certainly installs its chart with nothing but its `files`.
        is_temporary: Whether it is for a local cluster or the preview of a pull request.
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
    lines = _command_lines(text)
    may_be_local = any(map(local_clusters.MENTION.search, lines.values()))
    local_lines = local_clusters.local_lines(text) if may_be_local else set()
    for installer in (*_of_commands(text, lines, local_lines), *_of_definitions(text)):
        if _TEMPORARY_PATH.search(text.path):
            yield replace(installer, is_temporary=True)
        elif may_be_local:
            # It may install into the local cluster of another branch, or into a real one.
            yield replace(installer, has_literal_values=False)
        else:
            yield installer


def _command_lines(text: Text) -> dict[int, str]:
    """Return the lines by number, joined with their continuations and without messages."""
    code = text._replace(content=_FOLDED_LINE.sub("\\\\\n", text.code))
    lines = {}
    for line in embedded.logical_lines(code):
        joined = _CONTINUATION.sub(" ", line.content)
        lines[line.line] = _MESSAGE.sub("", joined)
    return lines


def _of_commands(text: Text, lines: dict[int, str], local_lines: set[int]) -> Iterator[Installer]:
    is_local: dict[tuple[str, str], bool] = {}
    for number, line in lines.items():
        source = _VARIABLE.sub("*", _PROGRAM_VARIABLE.sub("helm", line))
        for command in _COMMAND.findall(source):
            is_local[command] = is_local.get(command, True) and number in local_lines

    for (subcommand, quoted_arguments), is_temporary in is_local.items():
        arguments = " " + quoted_arguments.replace('"', "").replace("'", "")
        if "--dry-run" not in arguments:
            installer = _of_command(text, arguments)
            chart = _chart_argument(arguments)
            is_literal = bool(subcommand and chart) and not installer.inline
            yield replace(
                installer, chart=chart, has_literal_values=is_literal, is_temporary=is_temporary
            )


def _of_definitions(text: Text) -> Iterator[Installer]:
    if text.path.endswith(".tf"):
        with suppress(InputError):  # Terraform cannot apply an invalid file.
            for block in hcl.read(text).of_type("resource"):
                if block.labels[:1] == ("helm_release",):
                    yield _of_terraform(text.path, block.body)
    if any(key in text.plain for key in VALUES_FILE_KEYS):
        for document in yaml.roots(text):
            for node in document.all():
                if isinstance(node, Mapping) and any(key in node for key in VALUES_FILE_KEYS):
                    yield _of_mapping(node)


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
        yield replace(_of_mapping(options), words=frozenset({chart}))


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
    return _installer(release.path, " ".join(_texts(release)), files, inline)


def _mapping_parameters(release: Mapping) -> Iterator[Layer]:
    """Yield the single values that a release sets, in a mapping or in Argo CD's `parameters`."""
    for key in _PARAMETER_KEYS:
        for entry in release.mapping(key) or ():
            yield from _parameter(release.path, entry.key.text, "".join(_texts(entry.value)))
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
