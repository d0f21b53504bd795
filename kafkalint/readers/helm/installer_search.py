"""The search for installers in scripts, CI jobs and the files of other tools.

These are Helm's own commands, `argocd app`, Fleet, Helmsman, Skaffold, Ansible, Azure Pipelines,
and Terraform's `helm_release` and `argocd_application`.
"""

from __future__ import annotations

import json
import posixpath
import tomllib
from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import replace

from kafkalint.core.errors import InputError
from kafkalint.core.regex import regex
from kafkalint.core.values import Span
from kafkalint.interpreters.commands import embedded
from kafkalint.interpreters.commands.pipelines import Pipeline
from kafkalint.interpreters.key_tables import key_table
from kafkalint.knowledge.secrets.key_names import is_sensitive
from kafkalint.model.inputs import Caveat
from kafkalint.readers.helm import CHART_KEYS, VALUES_FILE_KEYS, local_clusters, releases
from kafkalint.readers.helm.installers import Installer
from kafkalint.readers.helm.releases import Layer
from kafkalint.readers.kubernetes import objects
from kafkalint.syntax import failures, hcl, yaml
from kafkalint.syntax.hcl.tree import Body, Call, Expression, List, Literal, Object, Template
from kafkalint.syntax.text import Lines, Text
from kafkalint.syntax.tree_node import Mapping, Node, Scalar, nested
from kafkalint.workspace import file_search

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
_TEMPORARY_PATH = regex(r"(?<![a-z])(?:hack|kind|minikube|k3d|devcontainer|pr|preview)(?![a-z])")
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
