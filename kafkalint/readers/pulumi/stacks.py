"""Pulumi YAML programs, previews and exported stacks, read as Terraform provider resources.

Functions (`fn::…`) and stack configuration stay unknown; `pulumi preview --json` resolves
them. See https://www.pulumi.com/docs/iac/languages-sdks/yaml/yaml-language-reference/.

An exported resource has inputs and, once deployed, outputs. Sentinels mark secrets and
unknown values.

Names are Terraform's in camelCase. A block that can occur once is an object; one that can
occur several times is a list with a plural name.
"""

from __future__ import annotations

import posixpath
import re
from collections.abc import Iterator, Sequence
from itertools import chain
from typing import Any, NamedTuple

from kafkalint.core import render_commands
from kafkalint.core.errors import InputError
from kafkalint.core.limits import Budget, BudgetExceeded
from kafkalint.core.notices import Notice
from kafkalint.core.package_data import json_table
from kafkalint.core.phrases import NO_REASON, joined, phrase
from kafkalint.core.record import replace
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Provenance, Value, known, unknown
from kafkalint.knowledge.platforms import all_platforms
from kafkalint.knowledge.secrets.key_names import is_sensitive
from kafkalint.model.cluster import StackState
from kafkalint.model.kinds import Guard
from kafkalint.readers.cloud import platforms
from kafkalint.readers.cloud.assembled_text import concatenate, interpolate, located_text
from kafkalint.readers.cloud.json_documents import as_list, get_path, load, object_sources
from kafkalint.readers.cloud.resource import (
    Reference,
    Resource,
    Stack,
    identities,
    snake,
    supplied_to,
)
from kafkalint.readers.cloud.supplied_values import declared_environment
from kafkalint.readers.interface import Reading, SourceFile, Workspace, read_or_none
from kafkalint.readers.pulumi import is_project
from kafkalint.readers.terraform import mentions_kafka
from kafkalint.syntax import json, scalar, tree_node, yaml
from kafkalint.syntax.text import Text
from kafkalint.syntax.tree_node import Mapping, Node, Scalar

_PROGRAMS = (".ts", ".js", ".mjs", ".py", ".go", ".cs", ".fs", ".java")

_MAX_DEPTH = 80
_MAX_STEPS = 100_000
_INTERPOLATION = regex(r"\$(\$?)\{([^{}]*)\}")
_STEP = regex(r"\.?([A-Za-z_$][\w:-]*)|\[(\d{1,9})\]|\[\"([^\"]*)\"\]")

_UNKNOWN = "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
"""Pulumi's sentinel for a value unknown until deployment (sdk/go/common/resource/plugin)."""
_SIGNATURE = "4dabf18193072939515e22adb298388d"
"""The key of objects that stand for a secret, an asset or an archive."""
_DELETE_OPERATIONS = frozenset(
    {"delete", "delete-replaced", "discard-replaced", "remove-pending-replace"}
)
_REFERENCED_TYPES = {
    "arn": ("aws_msk_configuration",),
    "client_subnets": ("aws_subnet",),
    "cluster_arn": ("aws_msk_cluster", "aws_msk_serverless_cluster"),
    "encryption_at_rest_kms_key_arn": ("aws_kms_key",),
    "kms_key_id": ("aws_kms_key", "aws_kms_alias"),
    "log_group": ("aws_cloudwatch_log_group",),
    "secret_arn_lists": ("aws_secretsmanager_secret", "aws_secretsmanager_secret_version"),
    "security_group_ids": ("aws_security_group",),
    "security_groups": ("aws_security_group",),
    "subnet_ids": ("aws_subnet",),
}
"""The types that an argument can refer to; Pulumi lists dependencies per top-level property."""

_GUARDS: dict[str, Guard] = {"protect": "protect", "retainOnDelete": "retain"}
"""The keys of `Resource.guards`, by resource option."""


def read_files(files: Sequence[SourceFile], workspace: Workspace) -> Reading:
    """Load clusters from Pulumi files, with notices for unreadable input."""
    reading = Reading()
    for stack in read_stacks(files, workspace, reading.notices):
        described = platforms.clusters(stack)
        reading.clusters.extend(described.clusters)
        reading.alerts.extend(described.alerts)
        reading.notices.extend(described.notices)
        if described.clusters:
            reading.consumed.update(stack.files)
    return reading


def read_stacks(
    files: Sequence[SourceFile], workspace: Workspace, notices: list[Notice]
) -> Iterator[Stack]:
    """Yield a stack for each YAML program, preview and export, appending to `notices`."""
    described: set[str] = set()
    languages: list[tuple[str, Text]] = []
    for file in files:
        stack = None
        try:
            if file.text.content.lstrip("\ufeff \t\r\n").startswith("{"):
                stack = _load_export(file.text)
                described.add(posixpath.dirname(file.path))
            elif is_project(file.path):
                root = _root(file.text)
                runtime = _runtime(root)
                if not runtime:
                    stack = _load_program(file.text, root, workspace)
                elif _project_mentions_kafka(file.text, workspace):
                    languages.append((runtime, file.text))
        except InputError as problem:
            notices.append(Notice("unreadable", file.path, problem.line, problem.text))
        except BudgetExceeded as problem:
            notices.append(Notice("unreadable", file.path, 0, str(problem)))
        if stack is not None:
            yield stack
    for runtime, text in languages:
        if posixpath.dirname(text.path) not in described:
            advice = render_commands.run(
                render_commands.PULUMI_PREVIEW, posixpath.dirname(text.path)
            )
            message = joined(": ", (f"a Pulumi program for {runtime} is not evaluated", advice))
            notices.append(Notice("skipped", text.path, 1, message))


def _project_mentions_kafka(project: Text, workspace: Workspace) -> bool:
    """Return whether the project or an adjacent program mentions Kafka or a Kafka service."""
    paths = workspace.list(posixpath.dirname(project.path))
    programs = (read_or_none(workspace, path) for path in paths if path.endswith(_PROGRAMS))
    return any(mentions_kafka(text.plain.encode()) for text in chain([project], programs) if text)


def _load_export(text: Text) -> Stack | None:
    states, (prior, state) = _read_export(text), _read_prior(text)
    if not states and not prior:
        return None
    urn = (states or prior)[0].urn
    deployed = platforms.clusters(_stack(text, urn, prior, state)).clusters if prior else ()
    return _stack(text, urn, states, replace(state, prior=tuple(deployed)))


def _stack(text: Text, urn: str, states: list[State], changes: StackState) -> Stack:
    by_urn = {state.urn: state for state in states}
    resources = tuple(_exported_resource(state, by_urn) for state in states)
    parts = urn.split("::")
    name = parts[1] if len(parts) > 2 else posixpath.basename(text.path)
    stack = parts[0].removeprefix("urn:pulumi:")
    return Stack(
        name, text.origin(1, 1, 1, 2), resources, (text.path,), environment=stack, state=changes
    )


def _root(text: Text) -> Mapping | None:
    documents = yaml.read(text)
    root = documents[0].root if documents else None
    return root if isinstance(root, Mapping) else None


def _runtime(project: Mapping | None) -> str:
    """Return the language of a project's program, "" for YAML."""
    name = project and (project.word("runtime") or project.word("runtime", "name"))
    return name if name and name != "yaml" else ""


def _load_program(text: Text, root: Mapping | None, workspace: Workspace) -> Stack | None:
    if root is None:
        return None
    program = Program(text.path, root)
    resources = tuple(program.resources())
    workspace.concealed.update(program.secrets)
    if not resources:
        return None
    section = root.entries["resources"].key
    name = root.word("name") or posixpath.basename(posixpath.dirname(text.path))
    anchor = Origin(text.path, section.span, "resources")
    variables = (entry.key.text for entry in root.mapping("variables") or ())
    environment = declared_environment(variables, lambda key: program.named(key, anchor))
    return Stack(
        name, anchor, resources, (text.path,), environment=environment, state=program.state()
    )


# YAML programs.


class Program:
    """A Pulumi YAML program; `secrets` collects the strings passed to `fn::secret`."""

    def __init__(self, path: str, root: Mapping) -> None:
        self.path = path
        self.declared = root.mapping("resources") or Mapping(path, root.span)
        self._variables = root.mapping("variables") or Mapping(path, root.span)
        self.secrets: set[str] = set()
        self._known: dict[str, Value[Any]] = {}
        message = f"its expressions and aliases expand to more than {_MAX_STEPS:,} values"
        self._budget = Budget(_MAX_STEPS, message)

    def resources(self) -> Iterator[Resource]:
        """Yield the declared resources with Terraform argument names. Raises BudgetExceeded."""
        for entry in self.declared:
            body = entry.value if isinstance(entry.value, Mapping) else Mapping("", entry.span)
            name = entry.key.text
            kind = _terraform_type(body.word("type")) if "get" not in body else ""
            if not kind:
                continue
            anchor = Origin(entry.key.path, entry.key.span, f"resources.{name}")
            held: Value[Any] = Value({}, (anchor,))
            if "properties" in body:
                properties = body.entries["properties"]
                place = properties.origin._replace(logical=f"{anchor.logical}.properties")
                held = self.evaluate(properties.value, place)
            arguments = _resource_arguments(kind, held)
            yield Resource(
                type=kind,
                address=name,
                anchor=anchor,
                arguments=arguments,
                partial=held.reason if held.is_unknown else NO_REASON,
                identities=identities(arguments),
                guards=dict(self._guards(body)),
                ignored_changes=" ".join(map(snake, _option(body, "ignoreChanges"))) or None,
            )

    def state(self) -> StackState:
        """Return the aliases and imports of the resources."""
        bodies = {entry.key.text: entry.value for entry in self.declared}
        moves = tuple(
            (alias.rpartition("::")[2], key)
            for key, body in bodies.items()
            for alias in (*_option(body, "aliases"), body.word("name"))
            if alias
        )
        imported = tuple(key for key, body in bodies.items() if body.word("options", "import"))
        return StackState("pulumi", self.path, moves, imported=imported)

    def _guards(self, body: Mapping) -> Iterator[tuple[Guard, Value[bool]]]:
        for entry in body.mapping("options") or ():
            if entry.key.text in _GUARDS:
                value = self.evaluate(entry.value, entry.origin)
                if value.is_known:
                    yield _GUARDS[entry.key.text], known(value.data is True, *value.origins)

    def evaluate(self, node: Node, *origins: Origin, depth: int = 0) -> Value[Any]:
        """Evaluate a YAML node located at `origins`. Raises BudgetExceeded."""
        self._budget.spend()
        if depth > _MAX_DEPTH:
            return unknown(f"nested more than {_MAX_DEPTH} levels deep", *origins)
        logical = origins[0].logical
        if isinstance(node, Scalar):
            return self._scalar(node, origins)
        if isinstance(node, tree_node.Sequence):
            places = (
                (item, Origin(item.path, item.span, f"{logical}[{index}]"))
                for index, item in enumerate(node.items)
            )
            items = (self.evaluate(item, place, depth=depth + 1) for item, place in places)
            return Value(tuple(items), origins)
        members: dict[str, Value[Any]] = {}
        for entry in node if isinstance(node, Mapping) else ():
            name = entry.key.text
            if name == "fn::secret":
                secret = self.evaluate(entry.value, *origins, depth=depth + 1)
                self.secrets.update(
                    [secret.known_part] if isinstance(secret.known_part, str) else ()
                )
                return secret.as_secret()
            if name.startswith("fn::"):
                return unknown(phrase("stack.evaluated-later", name=name), *origins)
            place = entry.origin._replace(logical=f"{logical}.{name}")
            members[name] = self.evaluate(entry.value, place, *entry.via, depth=depth + 1)
        return Value(members, origins)

    def _scalar(self, node: Scalar, origins: tuple[Origin, ...]) -> Value[Any]:
        logical = origins[0].logical
        whole = _INTERPOLATION.fullmatch(node.text.strip())
        if whole is not None and not whole[1]:
            return supplied_to(self.named(whole[2].strip(), origins[0]), *origins)
        if "${" in node.text:

            def value(match: re.Match[str], origin: Origin) -> Value[Any] | str:
                return match[0][1:] if match[1] else self.named(match[2].strip(), origin)

            return concatenate(
                interpolate(node, logical, _INTERPOLATION, value), origins, origins[0]
            )
        data = scalar.data(node)
        if not isinstance(data, str):
            return Value(data, origins)
        secret = is_sensitive(logical.rpartition(".")[2])
        return Value(located_text(node, data, logical), origins, sensitive=secret)

    def named(self, expression: str, origin: Origin) -> Value[Any]:
        """Resolve `${expression}` to a resource output, variable or configuration value."""
        steps = [match.groups() for match in _STEP.finditer(expression)]
        first, *rest = [name or key or int(index) for name, index, key in steps] or [0]
        if not isinstance(first, str):
            return unknown(f"{expression} is not a valid reference", origin)
        if first in self.declared:
            attribute = ".".join(snake(str(name)) for name in rest) or "id"
            return Value(Reference(first, attribute), (origin,))
        if first == "pulumi":
            return unknown(phrase("stack.after-deployment"), origin)
        value = self._variable(first, origin)
        for name in rest:
            value = _inner(value, name, expression)
        return value

    def _variable(self, name: str, origin: Origin) -> Value[Any]:
        entry = self._variables.entries.get(name)
        if entry is None:
            return unknown(phrase("stack.configured", name=name), origin)
        if name not in self._known:
            self._known[name] = unknown(f"{name} depends on itself")
            place = entry.origin._replace(logical=f"variables.{name}")
            self._known[name] = self.evaluate(entry.value, place)
        return self._known[name]


def _option(body: Node, name: str) -> list[str]:
    """Return the items of a resource option: strings, or the names in objects."""
    entry = body.entry("options", name) if isinstance(body, Mapping) else None
    items = entry.value.items if entry and isinstance(entry.value, tree_node.Sequence) else ()
    return [item.text if isinstance(item, Scalar) else item.word("name") for item in items]


def _inner(value: Value[Any], name: str | int, expression: str) -> Value[Any]:
    data = value.known_part
    if isinstance(data, Reference):
        step = f"[{name}]" if isinstance(name, int) else f".{snake(name)}"
        return value.with_data(Reference(data.address, f"{data.attribute}{step}".lstrip(".")))
    held = dict(enumerate(data)) if isinstance(data, tuple) else data
    if value.is_known and isinstance(held, dict) and name in held:
        member: Value[Any] = held[name]
        return member
    return unknown(value.reason or f"{expression} does not exist", *value.origins)


# Previews and exported stacks.


class State(NamedTuple):
    """One resource of a stack, with the texts of its inputs and outputs."""

    urn: str
    type: str  # Terraform's
    data: dict[str, Any]
    parts: list[Text]

    @property
    def name(self) -> str:
        """The resource name, which is the last part of the URN."""
        return self.urn.rpartition("::")[2]


def _read_export(text: Text) -> list[State]:
    """Return the resources of a preview or an exported stack. Raises SyntaxProblem."""
    top = load(text)
    steps = (
        step
        for step in as_list(get_path(top, "steps"))
        if str(get_path(step, "op")) not in _DELETE_OPERATIONS
    )
    described: list[tuple[Any, tuple[str, ...]]] = [
        (get_path(step, "newState"), ("inputs",))
        for step in steps  # outputs are guesses
    ]
    for path in (("deployment", "resources"), ("checkpoint", "latest", "resources")):
        described += [(data, ("inputs", "outputs")) for data in as_list(get_path(top, *path))]
    return _states(text, described)


def _read_prior(text: Text) -> tuple[list[State], StackState]:
    """Return the resources before a preview's steps, and what the steps do with them."""
    deployed = {}
    moves = []
    replaced = set()
    managed = set()
    for step in as_list(get_path(load(text), "steps")):
        urns = (get_path(step, side, "urn") for side in ("oldState", "newState"))
        old, new = (str(urn or "").rpartition("::")[2] for urn in urns)
        if not _terraform_type(str(get_path(step, "oldState", "type"))):
            continue
        deployed[str(step["oldState"]["type"]), old] = step["oldState"], ("inputs", "outputs")
        moves += [(old, new)] if new and old != new else []
        if step.get("op") in ("replace", "create-replacement", "delete-replaced"):
            replaced.add(new or old)
        elif step.get("op") == "delete" or new:
            managed.add(old)
    released = tuple(name for _, name in deployed if name not in managed and name not in replaced)
    state = StackState("pulumi", text.path, tuple(moves), released, replaced=frozenset(replaced))
    return _states(text, list(deployed.values())), state


def _states(text: Text, described: list[tuple[Any, tuple[str, ...]]]) -> list[State]:
    wanted = [
        (data, [data[name] for name in names if isinstance(data.get(name), dict)])
        for data, names in described
        if isinstance(get_path(data, "inputs"), dict)
        and not (data.get("delete") or data.get("external"))
        and _terraform_type(str(data.get("type", "")))
    ]
    texts = iter(object_sources(text, [part for _, held in wanted for part in held]))
    return [
        State(
            str(data.get("urn", "")),
            _terraform_type(str(data["type"])),
            data,
            [next(texts) for _ in held],
        )
        for data, held in wanted
    ]


def _exported_resource(state: State, others: dict[str, State]) -> Resource:
    """Convert a Pulumi resource state to a resource with Terraform argument names."""
    anchor = state.parts[0].origin(1, 1, 1, 2)._replace(logical=state.name)
    held: dict[str, Value[Any]] = {}
    for part in state.parts:
        members = _members(json.read(part), state, others)
        held.update({k: v for k, v in members.items() if k not in held or v.data is not None})
    arguments = _resource_arguments(state.type, Value(held, (anchor,)))
    outputs = state.data.get("outputs")
    outside = {
        key: Value(value)
        for key, value in (outputs if isinstance(outputs, dict) else {}).items()
        if isinstance(value, str) and value != _UNKNOWN
    }
    outside["id"] = Value(str(state.data.get("id") or ""))
    return Resource(
        type=state.type,
        address=state.name,
        anchor=anchor,
        arguments=arguments,
        identities=tuple(dict.fromkeys((*identities(outside), *identities(arguments)))),
        guards={
            guard: known(True, anchor)
            for key, guard in _GUARDS.items()
            if state.data.get(key) is True
        },
    )


def _members(node: Node, state: State, others: dict[str, State]) -> dict[str, Value[Any]]:
    depends = state.data.get("propertyDependencies")
    members: dict[str, Value[Any]] = {}
    for entry in node if isinstance(node, Mapping) else ():
        urns = depends.get(entry.key.text) if isinstance(depends, dict) else None
        sources = [others[urn] for urn in urns if urn in others] if isinstance(urns, list) else []
        origin = entry.origin._replace(logical=f"{state.name}.{entry.key.text}")
        members[entry.key.text] = _value(entry.value, origin, sources)
    return members


def _value(node: Node, origin: Origin, sources: list[State]) -> Value[Any]:
    """Convert a JSON node to a Value, resolving unknowns to references to `sources`."""
    name = origin.logical.rpartition(".")[2]
    kinds = _REFERENCED_TYPES.get(snake(name))
    sources = [source for source in sources if kinds is None or source.type in kinds]
    if isinstance(node, Mapping) and _SIGNATURE not in node:
        members = {}
        for entry in node:
            inner = entry.origin._replace(logical=f"{origin.logical}.{entry.key.text}")
            members[entry.key.text] = _value(entry.value, inner, sources)
        return Value(members, (origin,))
    if isinstance(node, tree_node.Sequence):
        items = [
            _value(item, Origin(item.path, item.span, f"{origin.logical}[{index}]"), [])
            for index, item in enumerate(node.items)
        ]
        unresolved = [index for index, item in enumerate(items) if item.is_unknown]
        if len(unresolved) == len(sources):  # one resource per item, in any order
            for index, source in zip(unresolved, sources, strict=True):
                if not items[index].sensitive:
                    items[index] = Value(Reference(source.name, "id"), items[index].origins)
        return Value(tuple(items), (origin,))
    if not isinstance(node, Scalar) or node.text == "[secret]":
        return Value(None, (origin,), Provenance.UNKNOWN, phrase("stack.secret"), True)
    if node.text == _UNKNOWN:
        return _computed(name, origin, sources)
    if not node.style:
        return Value(scalar.data(node), (origin,))
    return Value(
        located_text(node, node.text, origin.logical), (origin,), sensitive=is_sensitive(name)
    )


def _computed(name: str, origin: Origin, sources: list[State]) -> Value[object]:
    """Return an unknown property; its only dependency identifies a value, but not a whole list."""
    reason = phrase("stack.after-deployment")
    if len(sources) != 1:
        return unknown(reason, origin)
    reference: Value[object] = Value(Reference(sources[0].name, "id"), (origin,))
    if not name.endswith("s"):  # Pulumi gives lists plural names.
        return reference
    members = (reference,) if snake(name) in _REFERENCED_TYPES else None
    return unknown(reason, origin).with_known_part(members)


# Names and shapes.


def _table(name: str) -> Any:
    return json_table("cloud", "pulumi.json")[name]


def _terraform_type(token: str) -> str:
    """Return the Terraform type for a token ("aws:msk/cluster:Cluster"); "" if there is none.

    Programs may shorten tokens to "aws:msk:Cluster" and "kafka:Topic".
    """
    parts = token.split(":")
    if len(parts) == 2:
        parts.insert(1, "index")
    if len(parts) != 3:
        return ""
    package = parts[0]
    module = parts[1].partition("/")[0]
    name = snake(parts[2])
    if package == "aws":
        prefix = _table("aws").get(module)
        return f"aws_{prefix}{name}" if prefix is not None else ""
    prefixes = _table("modules") | {
        platform.pulumi_package: platform.resource_prefix
        for platform in all_platforms()
        if platform.pulumi_package
    }
    known = prefixes.get(f"{package}/{module}") or prefixes.get(package)
    if known is None:
        return ""
    if known == "azurerm_":
        return f"azurerm_{name.replace('event_hub', 'eventhub')}"
    return f"{known}{name}"


def _resource_arguments(kind: str, properties: Value[Any]) -> dict[str, Value[Any]]:
    """Convert a Pulumi resource's properties to arguments of the Terraform type `kind`."""
    renamed = _table("renamed").get(kind, {})
    return {
        renamed.get(name, name): value for name, value in _terraform_arguments(properties).items()
    }


def _terraform_arguments(properties: Value[Any]) -> dict[str, Value[Any]]:
    """Convert the properties of a Pulumi block to Terraform names and block structure."""
    if not isinstance(properties.data, dict):
        return {}
    result = {}
    for key, value in properties.data.items():
        if key.startswith("__"):
            continue
        name = _argument_name(key, value)
        result[name] = _argument(name, value)
    return result


def _argument_name(key: str, value: Value[Any]) -> str:
    """Return the name of an argument, in the singular for a list of blocks."""
    name = snake(key)
    return _table("singular").get(name, name) if not isinstance(value.known_part, dict) else name


def _argument(name: str, value: Value[Any]) -> Value[Any]:
    if name in _table("documents") or not value.is_known:
        return value
    if isinstance(value.data, dict):
        return value.with_data((value.with_data(_terraform_arguments(value)),))
    if isinstance(value.data, tuple):
        return value.with_data(tuple(_item(item) for item in value.data))
    return value


def _item(item: Value[Any]) -> Value[Any]:
    if isinstance(item.known_part, dict) and item.is_known:
        return item.with_data(_terraform_arguments(item))
    return item
