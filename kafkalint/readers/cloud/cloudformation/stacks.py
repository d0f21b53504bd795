"""Stacks: a template with its parameters, and the stacks that it makes within itself."""

from __future__ import annotations

import posixpath
from collections.abc import Callable, Collection, Iterator
from typing import Any

from kafkalint.core.errors import InputError, LimitExceeded
from kafkalint.core.notices import Notice
from kafkalint.core.values import Origin, Value, unknown
from kafkalint.knowledge.secrets.detection import is_distinct
from kafkalint.readers.cloud.cloudformation.template_sections import Template, read
from kafkalint.readers.interface import Workspace
from kafkalint.syntax.tree_node import Entry, Mapping

MAX_STACKS = 50
MAX_STEPS = 200_000
"""Values that the functions of all stacks of a template may make before it is a mistake."""
_NESTED = {"AWS::CloudFormation::Stack": "TemplateURL", "AWS::Serverless::Application": "Location"}


class Budget:
    """Counts the steps of reading one template. Raises LimitExceeded behind the last one."""

    def __init__(self, path: str) -> None:
        self.path = path
        self.steps = 0

    def spend(self) -> None:
        self.steps += 1
        if self.steps > MAX_STEPS:
            raise LimitExceeded(
                f"its functions and aliases expand to more than {MAX_STEPS:,} values",
                path=self.path,
                remedy="Skip the file with --exclude.",
            )


class Scope:
    """One stack: `prefix` is its address in the outermost one ("Network."), "" for that.

    `supplied` tells what a parameter is set to, None where it is not. `stacks` are the nested
    stacks by logical id, None for one whose template is not here. No function makes pieces of
    what is `concealed`: they could not be recognised.
    """

    def __init__(
        self,
        template: Template,
        prefix: str,
        supplied: Callable[[str], Value[Any] | None],
        budget: Budget,
        notices: list[Notice],
        concealed: Collection[str],
    ) -> None:
        self.concealed = concealed
        self.template = template
        self.prefix = prefix
        self.supplied = supplied
        self.budget = budget
        self.notices = notices
        self.stacks: dict[str, Scope | None] = {}
        self.resources: set[str] = set()
        self._known: dict[tuple[str, str], Value[Any]] = {}

    def once(self, section: str, name: str, work: Callable[[], Value[Any]]) -> Value[Any]:
        """What a condition or parameter comes to; one that needs itself is unknown."""
        key = (section, name)
        if key not in self._known:
            self._known[key] = unknown(f"{name} depends on itself", self.template.anchor)
            self._known[key] = work()
        return self._known[key]

    def parameter(self, name: str) -> Value[Any]:
        """What a declared parameter is."""
        template = self.template
        return self.once("Parameters", name, lambda: template.parameter(name, self.supplied(name)))

    def tell(self, message: str, origin: Origin, kind: str = "unresolved") -> None:
        """Say once what could not be resolved: "unreadable" where the template is wrong."""
        if all((message, origin.path) != (notice.message, notice.path) for notice in self.notices):
            self.notices.append(Notice(kind, origin.path, origin.line, message))

    def declared(self) -> Iterator[tuple[str, Entry, str, Mapping]]:
        """Its resources: name, entry, type, and body; without those that a condition leaves out."""
        from kafkalint.readers.cloud.cloudformation.intrinsic_functions import condition

        for entry in self.template.sections["Resources"]:
            if entry.key.text.startswith("Fn::ForEach::"):
                self.tell(
                    "resources of Fn::ForEach are not checked: check the output of "
                    "`aws cloudformation get-template --template-stage Processed`",
                    entry.origin,
                )
            elif isinstance(entry.value, Mapping):
                wanted = entry.value.word("Condition")
                if not wanted or condition(wanted, self).data is not False:
                    yield entry.key.text, entry, entry.value.word("Type"), entry.value


class StackLoader:
    """Opens templates and the ones within; `inner` are the paths of those within another."""

    def __init__(self, workspace: Workspace, notices: list[Notice]) -> None:
        self.workspace = workspace
        self.notices = notices
        self.inner: set[str] = set()
        self.templates: dict[str, Template | None] = {}

    def template(self, path: str) -> Template | None:
        """The template at `path`, None where there is none that can be read."""
        if path not in self.templates:
            self.templates[path] = None
            try:
                text = self.workspace.read(path)
                self.templates[path] = read(text) if text is not None else None
            except InputError as problem:
                self.notices.append(Notice("unreadable", path, problem.line, problem.message))
        return self.templates[path]

    def open(self, template: Template, parameters: dict[str, Value[Any]]) -> list[Scope]:
        """The stack of a template and all within it, the outermost first."""
        concealed = [each for each in self.workspace.concealed if is_distinct(each)]
        budget = Budget(template.path)
        opened = [Scope(template, "", parameters.get, budget, self.notices, concealed)]
        for scope in opened:  # grows while it runs
            resources = [*scope.declared()]
            scope.resources.update(name for name, *_ in resources)
            for name, _, kind, body in resources:
                if kind in _NESTED:
                    path = _local(scope, body, _NESTED[kind])
                    within = self.template(path) if path and len(opened) < MAX_STACKS else None
                    scope.stacks[name] = None
                    if within is not None:
                        self.inner.add(path)
                        supplied, prefix = _passed_on(scope, body), f"{scope.prefix}{name}."
                        inner = Scope(within, prefix, supplied, budget, self.notices, concealed)
                        scope.stacks[name] = inner
                        opened.append(inner)
        return opened


def _passed_on(scope: Scope, body: Mapping) -> Callable[[str], Value[Any] | None]:
    """What a stack gives to the parameters of one within it, worked out when it is asked for."""

    def parameter(name: str) -> Value[Any] | None:
        from kafkalint.readers.cloud.cloudformation.template_values import Place, evaluate

        entry = body.entry("Properties", "Parameters", name)
        if entry is None:
            return None
        return evaluate(entry.value, scope, Place((entry.origin,), f"Parameters.{name}"))

    return parameter


def _local(scope: Scope, body: Mapping, key: str) -> str:
    """The path of the template within, where it is a file here; CDK says where in its metadata."""
    where = body.scalar("Properties", key)
    written = where.text if where and not where.tag else ""
    named = body.word("Metadata", "aws:asset:path") or written
    if not named or "://" in named:
        return ""
    return posixpath.normpath(posixpath.join(posixpath.dirname(scope.template.path), named))
