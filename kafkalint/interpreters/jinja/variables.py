"""Evaluation of Ansible variables, with the locations of their definitions."""

import json
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from functools import lru_cache
from itertools import chain
from posixpath import basename, join, splitext
from typing import Any, NamedTuple

import yaml

from kafkalint.core.limits import Budget
from kafkalint.core.values import Origin
from kafkalint.interpreters.jinja.expressions import (
    UNDEFINED,
    Evaluator,
    Key,
    UnresolvedError,
    as_text,
    certain,
    passes_value,
)
from kafkalint.interpreters.jinja.whitespace import ANSIBLE_DEFAULTS, Whitespace
from kafkalint.syntax.placeholders import placeholder_for
from kafkalint.syntax.tree_node import Mapping, Node, Scalar, Sequence
from kafkalint.workspace.access import Workspace

_MAX_DEPTH = 16
_RUNTIME_NAMES = frozenset(
    "env group_names groups grains host hostvars inventory_dir inventory_hostname play_hosts"
    " inventory_hostname_short item loop omit pillar playbook_dir role_path salt vars".split()
)


class Resolved(NamedTuple):
    """The value of an expression and the locations of its variables."""

    data: Any
    origins: tuple[Origin, ...] = ()


type Locals = dict[str, Resolved]


def unresolved(name: str, *origins: Origin) -> Resolved:
    """Return the placeholder for a variable whose value is unknown."""
    return Resolved(f"{{{{ {name} }}}}", origins)


def is_runtime_name(name: str) -> bool:
    """Return whether Ansible or Salt may define the variable while it runs."""
    return name in _RUNTIME_NAMES or name.startswith("ansible_")


def definitions(node: Node | None) -> dict[str, Node]:
    """Return the members of a mapping by name; none for any other node."""
    return {entry.key.text: entry.value for entry in node} if isinstance(node, Mapping) else {}


def is_same_definition(one: Node, other: Node) -> bool:
    """Return whether two values are written at one location, or are equal scalars."""
    if one.origin == other.origin:
        return True
    return isinstance(one, Scalar) and isinstance(other, Scalar) and one.text == other.text


def may_override(layers: Iterable[dict[str, Node]], name: str, node: Node | None) -> bool:
    """Return whether a layer defines a variable in another way than `node`."""
    others = (layer[name] for layer in layers if name in layer)
    return any(node is None or not is_same_definition(node, other) for other in others)


def variable_files(workspace: Workspace, directory: str, name: str = "") -> Iterator[str]:
    """Yield the variable files in `directory`, or only `name`, `name.yml` and those in `name/`."""
    for path in workspace.list(directory):
        stem, extension = splitext(basename(path))
        is_data = extension in ("", ".yml", ".yaml", ".json")
        if basename(path) == name or (is_data and name in ("", stem)):
            yield path
    if name and "/" not in name:
        for child in (join(directory, name), *workspace.directories(join(directory, name))):
            yield from variable_files(workspace, child)


class Variables:
    """The variables of a template. Subclasses decide which definition applies."""

    is_ansible = True
    is_complete = False  # a variable without a definition is known to be undefined

    def __init__(self, workspace: Workspace, budget: Budget) -> None:
        self.workspace = workspace
        self.budget = budget
        self.facts: Locals = {}
        self.whitespace = ANSIBLE_DEFAULTS  # the options of the task that renders a template
        self._values: Locals = {}
        self._depth = 0

    def definition(self, name: str) -> Resolved:
        """Evaluate the effective definition of a variable. Raises UnresolvedError."""
        raise NotImplementedError

    def value(self, name: str) -> Resolved:
        """Return a variable's value, which may be UNDEFINED or a placeholder."""
        supplied = self.workspace.variables().get(name)
        if supplied is not None:
            return self._supplied(name, supplied)
        if name not in self._values:
            self._values[name] = unresolved(name)  # ends circular definitions
            try:
                self._values[name] = self.definition(name)
            except UnresolvedError:
                return unresolved(name)
        return self._values[name]

    def _supplied(self, name: str, text: str) -> Resolved:
        """Return the user's value, with the type that it has in the configuration."""
        declared = self.workspace.declared.variables.get(name, text)
        if isinstance(declared, str):
            return unresolved(name) if text == placeholder_for(name) else Resolved(text)
        is_masked = text != json.dumps(declared)
        return unresolved(name) if is_masked else Resolved(declared)

    def set_fact(self, name: str, value: Resolved) -> None:
        """Record the result of a `set_fact` task."""
        self.facts[name] = value
        self._values.clear()

    @contextmanager
    def bound(self, local: Locals) -> Iterator[None]:
        """Make the variables of a loop visible to templates and to other variables."""
        self._values = dict(local)
        try:
            yield
        finally:
            self._values = {}

    @contextmanager
    def rendering(self, whitespace: Whitespace) -> Iterator[None]:
        """Make templates use the whitespace options of a task."""
        outer = self.whitespace
        self.whitespace = whitespace
        try:
            yield
        finally:
            self.whitespace = outer

    def evaluate(
        self, source: str, local: Locals | None = None, strict: bool = False
    ) -> Resolved | None:
        """Evaluate Jinja text, or return None if its value is unknown.

        With `strict`, a variable that may be defined outside these files is unknown. In an
        Ansible role, the filter `default` counts like the role's other defaults.
        """
        is_strict = strict and not self.is_complete
        used: list[tuple[Origin, ...]] = []

        def lookup(name: str) -> Any:
            data, origins = (local or {}).get(name) or self.value(name)
            if data is UNDEFINED and is_strict and not self.is_ansible:
                raise UnresolvedError
            used.append(() if isinstance(data, dict) else origins)
            return data

        try:
            data = Evaluator(lookup, {}, used, self.budget, is_strict).render(source)
        except UnresolvedError:
            return None
        if data is UNDEFINED:
            return None
        used = [origins for origins in used if origins]
        if len(used) > 1 and passes_value(source):
            used.insert(0, used.pop())  # Conditions and keys are read before the value.
        return Resolved(data, tuple(dict.fromkeys(chain.from_iterable(used))))

    def resolve(self, source: str, local: Locals | None = None) -> Resolved | None:
        """Render Jinja text, or return None if its value is unknown or not a scalar."""
        result = self.evaluate(source, local)
        try:
            return result and Resolved(as_text(result.data), result.origins)
        except UnresolvedError:
            return None

    def text(self, source: str, local: Locals | None = None) -> str:
        """Render Jinja text, or return it unchanged if its value is unknown."""
        return str((self.resolve(source, local) or Resolved(source)).data)

    def decide(self, condition: str, local: Locals | None = None) -> bool | None:
        """Evaluate a condition, or return None if its value is unknown."""
        result = self.evaluate(f"{{{{ {condition} }}}}", local, strict=True)
        try:
            return None if result is None else bool(certain(result.data))
        except UnresolvedError:
            return None

    def decide_all(self, conditions: Iterable[str], local: Locals | None = None) -> bool | None:
        """Return whether all conditions hold, or None if that is unknown."""
        results = {self.decide(condition, local) for condition in conditions}
        if False in results:
            return False
        return None if None in results else True

    def convert(self, name: str, node: Node, local: Locals | None = None) -> Resolved:
        """Evaluate the YAML value of the variable `name`."""
        self.budget.steps -= 1
        if node.tag or self._depth > _MAX_DEPTH or self.budget.steps < 0:
            return unresolved(name, node.origin)
        self._depth += 1
        try:
            data, origins = self._content(name, node, local) or unresolved(name)
        finally:
            self._depth -= 1
        definition = node.origin
        if origins and isinstance(node, Scalar) and passes_value(node.text):
            definition = definition.supplied_by(origins)
        return Resolved(data, tuple(dict.fromkeys((definition, *origins))))

    def _content(self, name: str, node: Node, local: Locals | None) -> Resolved | None:
        if isinstance(node, Scalar):
            if "{{" in node.text or "{%" in node.text:
                return self._templated(node.text, local)
            return Resolved(node.text if node.style or len(node.text) > 64 else _typed(node.text))
        if isinstance(node, Sequence):
            items = [self.convert(name, item, local) for item in node]
            origins = tuple(origin for item in items for origin in item.origins[1:])
            return Resolved([item.data for item in items], origins)
        members = {}
        for text, member in definitions(node).items():
            key = Key(text)
            members[key], key.origins = self.convert(name, member, local)
        return Resolved(members)

    def _templated(self, source: str, local: Locals | None) -> Resolved | None:
        result = self.evaluate(source, local)
        if result is None or "{%" not in source or not isinstance(result.data, str):
            return result
        # Depending on its version, Ansible converts text that looks like a Python literal.
        return None if result.data.startswith(("[", "{'", '{"', "True", "False")) else result


@lru_cache(maxsize=4096)  # Each host may read the variables of all others, and parsing is slow.
def _typed(text: str) -> str | bool | int | float | None:
    """Convert a plain scalar as Ansible does, with YAML 1.1 booleans and numbers."""
    try:
        data = yaml.safe_load(text)
    except yaml.YAMLError, ValueError:
        return text
    return data if data is None or isinstance(data, (bool, int, float)) else text
