"""The search for installers in scripts, CI jobs and the files of other tools.

These are Helm's own commands, `argocd app`, Fleet, Helmsman, Skaffold, Ansible, Azure Pipelines,
and Terraform's `helm_release` and `argocd_application`.
"""

import json
import posixpath
import tomllib
from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import replace
from itertools import groupby

from kafkalint.core.errors import InputError
from kafkalint.core.regex import regex
from kafkalint.core.values import Span
from kafkalint.interpreters.commands.calls import Call as CommandCall
from kafkalint.interpreters.commands.calls import as_pattern, environment_of_names
from kafkalint.interpreters.commands.files import is_for_secrets
from kafkalint.interpreters.commands.index import Assignment, CallIndex
from kafkalint.interpreters.commands.jobs import named_mappings
from kafkalint.interpreters.commands.tools import ARGO_CD, HELM
from kafkalint.interpreters.key_tables import key_table
from kafkalint.knowledge.secrets.key_names import is_sensitive
from kafkalint.model.inputs import Caveat
from kafkalint.readers.helm import CHART_KEYS, VALUES_FILE_KEYS, commands, local_clusters, releases
from kafkalint.readers.helm.installers import Installer
from kafkalint.readers.helm.releases import Layer
from kafkalint.readers.kubernetes import objects
from kafkalint.syntax import failures, hcl, yaml
from kafkalint.syntax.hcl.tree import Body, Call, Expression, List, Literal, Object, Template
from kafkalint.syntax.text import Text
from kafkalint.syntax.tree_node import Mapping, Node, Scalar, nested
from kafkalint.workspace import file_search

_TEMPORARY_PATH = regex(r"(?<![a-z])(?:hack|kind|minikube|k3d|devcontainer|pr|preview)(?![a-z])")
_TOOL_SECTION = regex(r"(?m)^(?:apps|helm|targetCustomizations):")
_OVERRIDE_SEPARATOR = regex(r"[,\n]")  # in the Helm task of Azure Pipelines
_TEMPLATE_LINE = regex(r"\s*\{\{(?!-?\s*end\b)")
_WORD = regex(r"[\w./*-]+")
_RELEASE_KEYS = (*VALUES_FILE_KEYS, *CHART_KEYS)
_INLINE_KEYS = ("values", "valuesInline", "valuesObject", "overrides", "release_values")
_PARAMETER_KEYS = ("setValues", "setValueTemplates", "set", "setString")
_UNPARSED_KEYS = ("fileParameters", "set_values", "valuesFrom")
_ENVIRONMENT_KEY = regex(r"(?:^|\.)(?:env|environment|stage)\Z")
_LOCAL_CONTEXT = regex(r"kind-|k3d-|\w+-desktop\Z")
_APPLYING = regex(r"(?:kubectl|oc) [^\n]{0,200}?(?:apply|create) ")
_POST_RENDERER = "--post-renderer"
_MAX_KEY = 300
"""Our limit, below those of the YAML parser on the length and the depth of a key."""
_START = Span(1, 1, 1, 1)


def find(text: Text) -> Iterator[Installer]:
    """Yield the `helm_release` resources and the releases of other tools in a file."""
    for installer in _of_definitions(text):
        yield replace(installer, is_temporary=bool(_TEMPORARY_PATH.search(text.path)))


def of_commands(index: CallIndex, top: str) -> Iterator[Installer]:
    """Yield the distinct commands of Helm and Argo CD in a repository that install a chart."""
    for text in index.texts(HELM, top):
        calls = index.in_file(HELM, text)
        installations = [found for call in calls if (found := _installation(call, text))]
        local_lines = local_clusters.local_lines(text, index) if installations else None
        distinct: dict[tuple[object, bool], commands.Installation] = {}
        for found in installations:
            call = found.call
            key = (tuple(word.pattern for word in call.words), call.directories, call.environment)
            distinct.setdefault((key, call.origin.line in (local_lines or ())), found)
        for (_, is_local), found in distinct.items():
            installer = _of_command(found)
            yield replace(
                installer,
                is_temporary=is_local or installer.is_temporary,
                # It may install into the local cluster of another branch, or into a real one.
                has_exact_files=installer.has_exact_files and local_lines is None,
            )
        yield from map(_of_command, commands.argo_installations(index.in_file(ARGO_CD, text)))


def of_other_texts(index: CallIndex, top: str) -> Iterator[Installer]:
    """Yield the values that a repository sets without a command of Helm, for any chart."""
    for call, group in groupby(index.loose(HELM, top), key=lambda item: item.call):
        items = list(group)
        installer = _installer(call.origin.path, "", (), parameters(items))
        open_word = next((item.origin for item in items if item.is_open), None)
        yield _at(replace(installer, chart="*", open_word=open_word), call)


def _installation(call: CommandCall, text: Text) -> commands.Installation | None:
    """Return what a call installs. Kubectl may apply the output of `helm template`."""
    is_saved = call.command.redirect_of(1) or call.value("--output-dir")
    is_applied = is_saved and _APPLYING.search(text.content)
    return commands.installation(call, with_template=bool(is_applied))


def _at(installer: Installer, call: CommandCall) -> Installer:
    is_local = _LOCAL_CONTEXT.match(call.value("--kube-context"))
    return replace(
        installer,
        call=call,
        line=call.origin.line,
        job_environment=call.environment,
        is_temporary=bool(is_local or _TEMPORARY_PATH.search(call.origin.path)),
    )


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
            for node, names in named_mappings(root):
                if any(key in node for key in _RELEASE_KEYS):
                    yield replace(_of_mapping(node), job_environment=environment_of_names(names))


def _of_resources(text: Text) -> Iterator[Installer]:
    with suppress(InputError):  # Terraform cannot apply an invalid file.
        for block in hcl.read(text).of_type("resource"):
            if block.labels[:1] == ("helm_release",):
                yield replace(_of_terraform(text.path, block.body), line=block.span.line)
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
    found: list[tuple[Node | None, str, list[str]]] = [
        (app.value, "", [app.key.text]) for app in document.mapping("apps") or ()
    ]
    if posixpath.basename(document.path) in ("fleet.yaml", "fleet.yml"):
        bundle_chart = document.word("helm", "chart") or "."
        targets = document.sequence("targetCustomizations") or ()
        parts = (document, *targets)
        found = [(part.get("helm"), bundle_chart, [part.word("name")]) for part in parts]
    for release, default_chart, names in found:
        if not isinstance(release, Mapping):
            continue
        if not with_files and any(key in release for key in VALUES_FILE_KEYS):
            continue
        chart = release.word("chart") or default_chart
        if chart and release.word("enabled") != "false":
            environment = environment_of_names(names)
            yield replace(_of_mapping(release), chart=chart, job_environment=environment)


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
            yield replace(installer, chart=f"./{chart}", line=options.span.line)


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


def _of_command(found: commands.Installation) -> Installer:
    call = found.call
    assignments = list(found.assignments())
    # Other values, such as `storageClass=local-path`, say nothing about its environment.
    words = (*found.words.operands, *found.words.values("-n", "--namespace", "--kube-context"))
    chosen = (item.value for _, item in assignments if _ENVIRONMENT_KEY.search(item.name))
    source = " ".join((*(word.pattern for word in words), *chosen, *found.files, found.chart))
    inline = parameters([item for _, item in assignments])
    literals = {}
    for option, item in assignments:
        is_single = all(other == item for _, other in assignments if other.name == item.name)
        if item.is_literal and is_single and parameters([item]):
            value = Scalar(item.origin.path, item.origin.span or _START, item.value)
            layer = releases.parameter(item.name, value, is_text=option != "--set")
            literals[option, item.name, item.value] = layer
    renderers = found.words.values(_POST_RENDERER)
    installer = replace(
        _installer(call.origin.path, source, found.files, inline),
        caveats=tuple(Caveat(_POST_RENDERER, word.origin.plain) for word in renderers),
        chart=found.chart,
        has_exact_files=found.subcommand != "*" and found.has_exact_files,
        literals=literals,
        open_word=call.origin if found.words.open_words else None,
    )
    return _at(installer, call)


def parameters(assignments: Sequence[Assignment]) -> list[Layer]:
    """Return the layers of the values that a command sets."""
    named = (item for item in assignments if not item.is_open)
    return [
        layer for item in named for layer in _parameter(item.origin.path, item.name, item.value)
    ]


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
    functions = (item.name for item in _items(values) if isinstance(item, Call))
    is_literal = local_chart is not None and not inline and "templatefile" not in functions
    return replace(
        installer,
        caveats=caveats,
        local_chart=local_chart,
        chart="" if local_chart is None else _pattern(release.expression("chart")),
        has_exact_files=is_literal,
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
        return as_pattern(expression.source).strip('"')
    return "*"


def _of_mapping(release: Mapping) -> Installer:
    files = [name for key in VALUES_FILE_KEYS for name in _texts(release.get(key))]
    inline = [Layer("", release.mapping(key)) for key in _INLINE_KEYS if key in release]
    inline += [Layer("", None) for key in _UNPARSED_KEYS if key in release]
    inline += _mapping_parameters(release)
    installer = _installer(release.path, " ".join(_texts(release)), files, inline)
    chart = "".join(name for key in CHART_KEYS for name in _texts(release.get(key)))
    return replace(installer, chart=chart, line=release.span.line)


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
    return [as_pattern(part.text) for part in parts if isinstance(part, Scalar)]


def _parameter(path: str, key: str, value: str) -> list[Layer]:
    """Return the layer of a parameter, unless it is a credential or the image of a build."""
    if not key or is_sensitive(key) or "image" in key.lower():
        return []
    if "*" in key or len(key) > _MAX_KEY:
        return [Layer("", None)]
    if "[" in key:  # Setting an item replaces the whole list.
        key = key.partition("[")[0]
        value = "*"
    return [releases.parameter(key, Scalar(path, _START, value.replace("*", "${value}")))]


def _installer(path: str, source: str, files: Sequence[str], inline: Sequence[Layer]) -> Installer:
    words = frozenset(posixpath.basename(word.rstrip("/")) for word in _WORD.findall(source))
    plain_files = [name for name in files if name and not is_for_secrets(name)]
    return Installer(path, words, tuple(plain_files), tuple(inline))
