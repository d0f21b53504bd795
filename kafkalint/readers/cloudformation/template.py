"""CloudFormation templates, and the parameter files of the AWS CLI, CodePipeline and SAM.

https://docs.aws.amazon.com/cli/latest/reference/cloudformation/deploy/
https://docs.aws.amazon.com/serverless-application-model/latest/developerguide/serverless-sam-cli-config.html
"""

import posixpath
import re
import tomllib
from collections import defaultdict
from collections.abc import Iterator
from typing import Any

from kafkalint.core.errors import InputError, SyntaxProblem
from kafkalint.core.missing_inputs import InputKind
from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.core.unknown_reasons import lacking
from kafkalint.core.values import Origin, Provenance, Value, unknown
from kafkalint.interpreters.stacks import supplied_values
from kafkalint.interpreters.stacks.supplied_values import Values, reconcile_with_default
from kafkalint.readers.cloud.json_documents import get_path
from kafkalint.readers.cloudformation import is_json, is_template
from kafkalint.syntax import json, yaml
from kafkalint.syntax.text import Lines, Text
from kafkalint.syntax.tree_node import (
    Mapping,
    MappingEntry,
    Node,
    Scalar,
    Sequence,
    one_or_more,
    plain,
)
from kafkalint.workspace.access import Workspace
from kafkalint.workspace.environment_files import PRODUCTION_NAMES, for_production

_EXTENSIONS = "AWS::LanguageExtensions"
_SECTIONS = ("Parameters", "Mappings", "Conditions", "Resources", "Outputs")

_SAM = "samconfig"
_SAM_DEFAULT_ENVIRONMENT = "default"
_PARAMETER_NAME = regex(r"[A-Za-z0-9]+")
_SETS_PARAMETERS = regex(r"Parameter|template-file-path|\[\s*\"\w+=")
_OVERRIDES_KEY = regex(r"parameter_overrides\s*=")
_PAIR = regex(
    r"(?<!\w)(?:ParameterKey=)?(\w+)(?:,ParameterValue)?=(?:\\?[\"']([^\"'\\]*)\\?[\"']|([^\s\"',]+))"
)


class Template:
    """One file: `root` is its tree, and each section a mapping of entries by name."""

    def __init__(self, path: str, root: Mapping) -> None:
        self.path = path
        self.root = root
        self.sections = {name: root.mapping(name) or Mapping(path, root.span) for name in _SECTIONS}
        resources = root.entries["Resources"]
        self.anchor = Origin(path, resources.key.span, "Resources")

    def entry(self, section: str, name: str) -> MappingEntry | None:
        """Return the named entry of a template section, or None."""
        return self.sections[section].entries.get(name)

    @property
    def macros(self) -> tuple[str, ...]:
        """The template's transforms, except `AWS::LanguageExtensions`.

        Transforms can add parameters and resources; SAM, for example, adds roles.
        """
        names = [_transform_name(item) for item in one_or_more(self.root.get("Transform"))]
        if "Fn::Transform" in self.sections["Resources"] or "Fn::Transform" in self.root:
            names.append("Fn::Transform")
        return tuple(name for name in names if name != _EXTENSIONS)

    def defaults(self) -> Iterator[tuple[Origin, str]]:
        """Yield the origin of each default, as `parameter` reports it, and the parameter's name."""
        for name, entry in self.sections["Parameters"].entries.items():
            if isinstance(entry.value, Mapping) and (default := entry.value.entries.get("Default")):
                yield default.origin._replace(logical=f"Parameters.{name}"), name

    def parameter(self, name: str, argument: Value[object] | None) -> Value[object]:
        """Return the value of a declared parameter.

        `argument`, from the parent stack or the user, overrides the default. SSM and `NoEcho`
        parameters are unknown.
        """
        entry = self.sections["Parameters"].entries[name]
        declared = Origin(self.path, entry.key.span, f"Parameters.{name}")
        body = entry.value
        if not isinstance(body, Mapping):
            return unknown(phrase("stack.parameter-undeclared", name=name), declared)
        parameter_type = body.word("Type")
        if body.word("NoEcho").lower() == "true":
            return unknown(phrase("stack.parameter-secret", name=name), declared)
        default = body.entries.get("Default")
        value = None
        if default is not None and isinstance(default.value, Scalar):
            origin = default.origin._replace(logical=declared.logical)
            value = Value[object](scalar_text(default.value), (origin,), Provenance.EXPLICIT)
        if argument is not None:
            argument = reconcile_with_default(name, argument, value)
            value = argument.at((*argument.origins, declared))
        if value is None:
            reason = lacking(phrase("stack.parameter-unset", name=name), InputKind.PARAMETER, name)
            return unknown(reason, declared)
        if parameter_type.startswith("AWS::SSM::Parameter::Value"):
            return unknown(phrase("stack.parameter-store", name=name), declared)
        is_list = parameter_type.startswith("List<") or parameter_type == "CommaDelimitedList"
        if is_list and value.is_known:
            return _split_list(value)
        return value


def _transform_name(transform: Node) -> str:
    return transform.text if isinstance(transform, Scalar) else "Fn::Transform"


def read(text: Text) -> Template | None:
    """Parse a CloudFormation template; return None for any other document.

    Raises SyntaxProblem and LimitExceeded.
    """
    root = _root(text)
    return Template(text.path, root) if isinstance(root, Mapping) and is_template(root) else None


def _root(text: Text) -> Node | None:
    if is_json(text.content):
        try:
            return json.read(text)
        except SyntaxProblem as problem:
            try:
                documents = yaml.read(text)  # YAML may begin with a brace too
            except SyntaxProblem:
                raise problem from None
    else:
        documents = yaml.read(text)
    for document in documents:
        if isinstance(document.root, Mapping) and "Resources" in document.root:
            return document.root
    return None


def scalar_text(scalar: Scalar) -> str:
    """Return a scalar's CloudFormation string: lower-case booleans, and "" for null."""
    if scalar.style:
        return scalar.text
    if scalar.is_null:
        return ""
    lower = scalar.text.lower()
    return lower if lower in ("true", "false") else scalar.text


def _split_list(value: Value[object]) -> Value[object]:
    if not value.is_known or not isinstance(value.data, str):
        return value
    items = [item.strip() for item in value.data.split(",")] if value.data.strip() else []
    members = tuple(Value(item, value.origins, value.provenance) for item in items)
    return Value(members, value.origins, value.provenance)


# Parameter files.


def parameter_values(directory: str, workspace: Workspace) -> Values:
    """Load parameter values from files near a template, preferring production files."""

    def read(path: str) -> dict[str, Values]:
        if not path.endswith((".json", ".yaml", ".yml", ".toml")):
            return {}
        try:
            text = workspace.read(path)
            if text is None:
                return {}
            if posixpath.basename(path).startswith(_SAM):
                return _sam_parameters(text)
            return {path: dict(_parameters(text))} if _SETS_PARAMETERS.search(text.plain) else {}
        except InputError as problem:
            workspace.leave_out(path, problem)
            names = _PARAMETER_NAME.findall(workspace.searchable_text(path))
            return {path: supplied_values.unknown_values(names, problem)}

    supplied = supplied_values.load_nearby(directory, workspace, read)
    return {**supplied.others, **supplied.production}


def _parameters(text: Text) -> Iterator[tuple[str, Value[str]]]:
    """Yield the names and values in a JSON or YAML parameter file."""
    root: Node | None = next((document.root for document in yaml.read(text)), None)
    if isinstance(root, Mapping) and "Resources" not in root:
        root = root.get("parameters" if "template-file-path" in root else "Parameters")  # Git sync
    if isinstance(root, Mapping):
        for entry in root:
            if isinstance(entry.value, Scalar):
                yield entry.key.text, Value(scalar_text(entry.value), (entry.origin,))
    elif isinstance(root, Sequence):
        yield from _listed_parameters(root)


def _listed_parameters(items: Sequence) -> Iterator[tuple[str, Value[str]]]:
    """Yield parameters in the forms `name=value` and `{ParameterKey: …, ParameterValue: …}`."""
    for item in items:
        if isinstance(item, Scalar):
            name, equals, value = item.text.partition("=")
            if equals:
                yield name, Value(value, (item.origin,))
        elif isinstance(item, Mapping):
            key = item.scalar("ParameterKey")
            value_node = item.scalar("ParameterValue")
            if key is not None and value_node is not None:
                origin = value_node.origin._replace(logical=f"Parameters.{key.text}")
                yield key.text, Value(scalar_text(value_node), (origin,))


def _sam_parameters(text: Text) -> dict[str, Values]:
    """Return a SAM configuration's overrides, with one virtual file path per environment.

    Raises InputError.
    """
    lines = Lines(text)
    spans = _pair_spans(text.content)
    environments = dict(_overrides(text))
    has_production = bool(for_production(environments, ""))
    files: dict[str, Values] = {}
    for environment, overrides in environments.items():
        purpose = environment
        if environment == _SAM_DEFAULT_ENVIRONMENT and not has_production:
            purpose = PRODUCTION_NAMES[0]
        section_start = text.content.find(environment)
        values = files.setdefault(f"{text.path}/{purpose}", {})
        for name, value in map(_pair, _PAIR.finditer(overrides)):
            in_section = (span for span in spans[name, value] if span[0] > section_start)
            start, end = next(in_section, (0, 1))
            values[name] = Value(value, (lines.origin(start, end),))
    return files


def _pair_spans(content: str) -> defaultdict[tuple[str, str], list[tuple[int, int]]]:
    """Return the offsets of every `name=value` in a SAM configuration, by name and value."""
    without_keys = _OVERRIDES_KEY.sub(lambda key: " " * len(key[0]), content)
    spans = defaultdict(list)
    for match in _PAIR.finditer(without_keys):
        spans[_pair(match)].append(match.span())
    return spans


def _pair(match: re.Match[str]) -> tuple[str, str]:
    return match[1], match[2] or match[3] or ""


def _overrides(text: Text) -> Iterator[tuple[str, str]]:
    """Yield each SAM environment with its `deploy` overrides, or else its global ones."""
    for name, commands in _configuration(text).items():
        for command in ("deploy", "global"):
            overrides = get_path(commands, command, "parameters", "parameter_overrides")
            if overrides is not None:
                yield name, " ".join(_assignments(overrides))
                break


def _assignments(overrides: object) -> Iterator[str]:
    """Yield `name=value` text for overrides given as a string, a map or a list of those."""
    items = overrides if isinstance(overrides, list) else [overrides]
    for override in items:
        if isinstance(override, dict):
            yield from (f'{name}="{value}"' for name, value in override.items())
        else:
            yield str(override)


def _configuration(text: Text) -> dict[str, Any]:
    if not text.path.endswith(".toml"):
        root = next((document.root for document in yaml.read(text)), None)
        return plain(root, scalar_text) if isinstance(root, Mapping) else {}
    try:
        return tomllib.loads(text.content)
    except ValueError, RecursionError:
        raise SyntaxProblem(phrase("syntax.toml"), path=text.path) from None
