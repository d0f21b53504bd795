"""Evaluation of Pulumi YAML programs.

Functions (`fn::…`) and stack configuration stay unknown; `pulumi preview --json` resolves
them. See https://www.pulumi.com/docs/iac/languages-sdks/yaml/yaml-language-reference/.
"""

import posixpath
import re
from collections.abc import Callable, Iterator
from functools import partial
from typing import Any

from kafkalint.core.limits import Budget, BudgetExceeded
from kafkalint.core.phrases import NO_REASON, phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Value, known, unknown
from kafkalint.interpreters.stacks.assembled_text import (
    base64_of,
    concatenate,
    interpolate,
    located_text,
)
from kafkalint.interpreters.stacks.resource import (
    Reference,
    Resource,
    Stack,
    identities,
    map_values,
    snake,
    supplied_to,
)
from kafkalint.interpreters.stacks.supplied_values import declared_environment
from kafkalint.knowledge.secrets.key_names import is_sensitive
from kafkalint.model.kinds import Guard
from kafkalint.model.provisioning import StackState
from kafkalint.readers.cloud.yaml_expressions import YamlExpressions
from kafkalint.readers.pulumi.terraform_shapes import GUARDS, resource_arguments, terraform_type
from kafkalint.syntax import scalar
from kafkalint.syntax.tree_node import Mapping, MappingEntry, Node, Scalar, Sequence
from kafkalint.workspace.access import Workspace

_MAX_DEPTH = 80
_MAX_STEPS = 100_000
_INTERPOLATION = regex(r"\$(\$?)\{([^{}]*)\}")
_ACCESSOR = regex(r"\.?([A-Za-z_$][\w:-]*)|\[(\d{1,9})\]|\[\"([^\"]*)\"\]")


def load_stack(path: str, project: Mapping, workspace: Workspace) -> Stack | None:
    """Evaluate the program in a project file, and register its secrets for redaction.

    Returns:
        The stack, or None if it has no supported resources.

    Raises:
        BudgetExceeded: Its expressions and aliases expand to too many values.
    """
    program = _Program(path, project)
    resources = tuple(program.resources())
    workspace.conceal(*program.secrets)
    workspace.conceal_at(*program.secret_places)
    if not resources:
        return None
    name = project.word("name") or posixpath.basename(posixpath.dirname(path))
    anchor = Origin(path, project.entries["resources"].key.span, "resources")
    environment = program.environment(anchor)
    definitions = list(filter(None, map(project.mapping, ("variables", "config"))))
    return Stack(
        name,
        anchor,
        resources,
        (path,),
        environment=environment,
        state=program.state(),
        secrets=frozenset(workspace.concealed),
        other_blocks=program.other_resources(),
        expressions_at=YamlExpressions([project], definitions).at,
    )


class _Program:
    """A Pulumi YAML program; `secrets` collects the strings passed to `fn::secret`."""

    def __init__(self, path: str, project: Mapping) -> None:
        self.secrets: set[str] = set()
        self.secret_places: set[Origin] = set()
        self._path = path
        self._project = project
        self._resources = project.mapping("resources") or Mapping(path, project.span)
        self._variables = project.mapping("variables") or Mapping(path, project.span)
        self._variable_values: dict[str, Value[Any]] = {}
        message = phrase("limit.expression-expansion", limit=_MAX_STEPS)
        self._budget = Budget(_MAX_STEPS, message)

    def resources(self) -> Iterator[Resource]:
        """Yield the managed resources with Terraform argument names. Raises BudgetExceeded."""
        for entry in self._resources:
            body = entry.value
            if not isinstance(body, Mapping) or "get" in body:
                continue
            if resource_type := terraform_type(body.word("type")):
                yield self._resource(entry.key, resource_type, body)

    def other_resources(self) -> dict[str, Callable[[], Resource]]:
        """Return a function for each resource that loads it as it is written, whatever its type."""
        return {entry.key.text: partial(self._other_resource, entry) for entry in self._resources}

    def _other_resource(self, entry: MappingEntry) -> Resource:
        try:
            body = self._evaluate(entry.value, (entry.origin,))
        except BudgetExceeded as error:
            body = unknown(error.reason, entry.origin)
        arguments = body.or_else(None)
        if not isinstance(arguments, dict):
            arguments = {"properties": body}
        elif "properties" in arguments:  # As a block, they are compared one by one.
            properties = arguments["properties"]
            arguments = arguments | {"properties": Value((properties,), properties.origins)}
        return Resource(entry.value.word("type"), entry.key.text, entry.origin, arguments)

    def _destination(self, body: Mapping) -> dict[str, Value[object]]:
        package = body.word("type").partition(":")[0]
        entries = {
            "provider": body.entry("options", "provider"),
            "provider.region": self._project.entry("config", f"{package}:region"),
            "backend.url": self._project.entry("backend", "url"),
        }
        return {
            path: self._evaluate(entry.value, (entry.origin,))
            for path, entry in entries.items()
            if entry
        }

    def environment(self, origin: Origin) -> str:
        """Return the environment that a variable declares, or ""."""
        names = (entry.key.text for entry in self._variables)
        return declared_environment(names, lambda name: self._resolve(name, origin))

    def state(self) -> StackState:
        """Return the aliases and imports of the resources."""
        moves = []
        imported = []
        for entry in self._resources:
            name = entry.key.text
            body = entry.value
            for alias in (*_option_items(body, "aliases"), body.word("name")):
                if alias:
                    moves.append((alias.rpartition("::")[2], name))
            if body.word("options", "import"):
                imported.append(name)
        return StackState("pulumi", self._path, tuple(moves), imported=tuple(imported))

    def _resource(self, key: Scalar, resource_type: str, body: Mapping) -> Resource:
        anchor = Origin(key.path, key.span, f"resources.{key.text}")
        properties: Value[Any] = Value({}, (anchor,))
        if entry := body.entry("properties"):
            origin = _entry_origin(entry, anchor.logical)
            properties = self._evaluate(entry.value, (origin,))
        arguments = resource_arguments(resource_type, properties)
        return Resource(
            type=resource_type,
            address=key.text,
            anchor=anchor,
            arguments=arguments,
            incomplete_reason=properties.reason if properties.is_unknown else NO_REASON,
            identities=identities(arguments),
            destination=self._destination(body),
            guards=dict(self._guards(body)),
            ignored_changes=" ".join(map(snake, _option_items(body, "ignoreChanges"))) or None,
        )

    def _guards(self, body: Mapping) -> Iterator[tuple[Guard, Value[bool]]]:
        for entry in body.mapping("options") or ():
            if entry.key.text in GUARDS:
                value = self._evaluate(entry.value, (entry.origin,))
                if value.is_known:
                    yield GUARDS[entry.key.text], known(value.data is True, *value.origins)

    def _evaluate(self, node: Node, origins: tuple[Origin, ...], depth: int = 0) -> Value[Any]:
        """Evaluate a YAML node located at `origins`. Raises BudgetExceeded."""
        self._budget.spend()
        if depth > _MAX_DEPTH:
            return unknown(phrase("limit.levels", limit=_MAX_DEPTH), *origins)
        if isinstance(node, Scalar):
            return self._scalar(node, origins)
        if isinstance(node, Sequence):
            return self._list(node, origins, depth)
        assert isinstance(node, Mapping)
        return self._object(node, origins, depth)

    def _list(self, node: Sequence, origins: tuple[Origin, ...], depth: int) -> Value[Any]:
        items = []
        for index, item in enumerate(node.items):
            origin = Origin(item.path, item.span, f"{origins[0].logical}[{index}]")
            items.append(self._evaluate(item, (origin,), depth + 1))
        return Value(tuple(items), origins)

    def _object(self, node: Mapping, origins: tuple[Origin, ...], depth: int) -> Value[Any]:
        """Evaluate a mapping, which is a function call if it has a key with `fn::`."""
        members: dict[str, Value[Any]] = {}
        for entry in node:
            name = entry.key.text
            if name == "fn::secret":
                secret = self._evaluate(entry.value, origins, depth + 1)
                if isinstance(secret.known_part, str):
                    self.secrets.add(secret.known_part)
                self.secret_places.add(entry.value.origin)
                return map_values(secret, Value.as_secret)
            if name == "fn::toBase64":
                text = self._evaluate(entry.value, origins, depth + 1)
                if isinstance(text.known_part, str):
                    return base64_of(text, "${fn::toBase64}")
            if name.startswith("fn::"):
                return unknown(phrase("stack.evaluated-later", name=name), *origins)
            origin = _entry_origin(entry, origins[0].logical)
            members[name] = self._evaluate(entry.value, (origin, *entry.via), depth + 1)
        return Value(members, origins)

    def _scalar(self, node: Scalar, origins: tuple[Origin, ...]) -> Value[Any]:
        logical = origins[0].logical
        whole = _INTERPOLATION.fullmatch(node.text.strip())
        if whole is not None and not whole[1]:
            return supplied_to(self._resolve(whole[2].strip(), origins[0]), *origins)
        if "${" in node.text:
            parts = interpolate(node, logical, _INTERPOLATION, self._interpolated)
            return concatenate(parts, origins, origins[0])
        data = scalar.data(node)
        if not isinstance(data, str):
            return Value(data, origins)
        is_secret = is_sensitive(logical.rpartition(".")[2])
        return Value(located_text(node, data, logical), origins, sensitive=is_secret)

    def _interpolated(self, match: re.Match[str], origin: Origin) -> Value[Any] | str:
        escape, expression = match.groups()
        if escape:  # `$${name}` is the literal text `${name}`.
            return match[0][1:]
        return self._resolve(expression.strip(), origin)

    def _resolve(self, expression: str, origin: Origin) -> Value[Any]:
        """Resolve `${expression}` to a resource output, variable or configuration value."""
        path = _property_path(expression)
        if not path or not isinstance(path[0], str):
            return unknown(phrase("stack.invalid-reference", expression=expression), origin)
        root = path[0]
        accessors = path[1:]
        if root in self._resources:
            attribute = ".".join(snake(str(accessor)) for accessor in accessors) or "id"
            return Value(Reference(root, attribute), (origin,))
        if root == "pulumi":
            return unknown(phrase("stack.after-deployment"), origin)
        value = self._variable(root, origin)
        for accessor in accessors:
            value = _member(value, accessor, expression)
        return value

    def _variable(self, name: str, origin: Origin) -> Value[Any]:
        entry = self._variables.entries.get(name)
        if entry is None:
            return unknown(phrase("stack.configured", name=name), origin)
        if name not in self._variable_values:
            self._variable_values[name] = unknown(phrase("stack.circular", name=name))
            definition = _entry_origin(entry, "variables")
            self._variable_values[name] = self._evaluate(entry.value, (definition,))
        return self._variable_values[name]


def _entry_origin(entry: MappingEntry, parent_path: str) -> Origin:
    return entry.origin._replace(logical=f"{parent_path}.{entry.key.text}")


def _option_items(body: Node, option: str) -> list[str]:
    """Return the items of a resource option: strings, or the names in objects."""
    names = []
    for item in body.sequence("options", option) or ():
        names.append(item.text if isinstance(item, Scalar) else item.word("name"))
    return names


def _property_path(expression: str) -> list[str | int]:
    """Split `a.b[0]["c"]` into its names and indexes."""
    path: list[str | int] = []
    for match in _ACCESSOR.finditer(expression):
        name, index, quoted_name = match.groups()
        path.append(int(index) if index else name or quoted_name)
    return path


def _member(value: Value[Any], accessor: str | int, expression: str) -> Value[Any]:
    data = value.known_part
    if isinstance(data, Reference):
        suffix = f"[{accessor}]" if isinstance(accessor, int) else f".{snake(accessor)}"
        return value.with_data(Reference(data.address, f"{data.attribute}{suffix}".lstrip(".")))
    members = dict(enumerate(data)) if isinstance(data, tuple) else data
    if value.is_known and isinstance(members, dict) and accessor in members:
        member: Value[Any] = members[accessor]
        return member
    return unknown(
        value.reason or phrase("stack.missing-reference", expression=expression), *value.origins
    )
