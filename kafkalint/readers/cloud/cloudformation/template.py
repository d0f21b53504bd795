"""Parsing of CloudFormation templates into sections and parameters."""

from __future__ import annotations

from kafkalint.core.errors import SyntaxProblem
from kafkalint.core.missing_inputs import InputKind, lacking
from kafkalint.core.values import Origin, Provenance, Value, unknown
from kafkalint.readers.cloud.cloudformation import is_json, is_template
from kafkalint.readers.cloud.supplied_values import reconcile_with_default
from kafkalint.syntax import json, yaml
from kafkalint.syntax.text import Text
from kafkalint.syntax.tree_node import Entry, Mapping, Node, Scalar, Sequence

_EXTENSIONS = "AWS::LanguageExtensions"
SECTIONS = ("Parameters", "Mappings", "Conditions", "Resources", "Outputs")


class Template:
    """One file: `root` is its tree, and each section a mapping of entries by name."""

    def __init__(self, path: str, root: Mapping) -> None:
        self.path = path
        self.root = root
        self.sections = {name: root.mapping(name) or Mapping(path, root.span) for name in SECTIONS}
        resources = root.entries["Resources"]
        self.anchor = Origin(path, resources.key.span, "Resources")

    def entry(self, section: str, name: str) -> Entry | None:
        """Return the named entry of a template section, or None."""
        return self.sections[section].entries.get(name)

    @property
    def macros(self) -> tuple[str, ...]:
        """The template's transforms, except `AWS::LanguageExtensions`.

        Transforms can add parameters and resources; SAM, for example, adds roles.
        """
        named = self.root.get("Transform")
        listed = named.items if isinstance(named, Sequence) else [named] if named else []
        names = [item.text if isinstance(item, Scalar) else "Fn::Transform" for item in listed]
        if "Fn::Transform" in self.sections["Resources"] or "Fn::Transform" in self.root:
            names.append("Fn::Transform")
        return tuple(name for name in names if name != _EXTENSIONS)

    def parameter(self, name: str, argument: Value[object] | None) -> Value[object]:
        """Return the value of a declared parameter.

        `argument`, from the parent stack or the user, overrides the default. SSM and `NoEcho`
        parameters are unknown.
        """
        entry = self.sections["Parameters"].entries[name]
        declared = Origin(self.path, entry.key.span, f"Parameters.{name}")
        body = entry.value
        if not isinstance(body, Mapping):
            return unknown(f"the parameter {name} is not declared", declared)
        kind = body.word("Type")
        if body.word("NoEcho").lower() == "true":
            return unknown(f"the parameter {name} is a secret", declared)
        default, value = body.entries.get("Default"), None
        if default is not None and isinstance(default.value, Scalar):
            origin = default.origin._replace(logical=declared.logical)
            value = Value[object](scalar_text(default.value), (origin,), Provenance.EXPLICIT)
        if argument is not None:
            argument = reconcile_with_default(name, argument, value)
            value = argument.at((*argument.origins, declared))
        if value is None:
            reason = lacking(f"the parameter {name} has no default", InputKind.PARAMETER, name)
            return unknown(reason, declared)
        if kind.startswith("AWS::SSM::Parameter::Value"):
            return unknown(f"the parameter {name} comes from Parameter Store", declared)
        if (kind.startswith("List<") or kind == "CommaDelimitedList") and value.is_known:
            return _split_list(value)
        return value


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
    if not isinstance(value.data, str):
        return value
    items = [item.strip() for item in value.data.split(",")] if value.data.strip() else []
    members = tuple(Value(item, value.origins, value.provenance) for item in items)
    return Value(members, value.origins, value.provenance)
