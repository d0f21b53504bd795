"""The Applications that an ApplicationSet of Argo CD generates.

https://argo-cd.readthedocs.io/en/stable/operator-manual/applicationset/Generators/
"""

import posixpath
from collections.abc import Iterator
from typing import Any

from kafkalint.core import paths as local_paths
from kafkalint.core.limits import Budget
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin
from kafkalint.readers.helm.chart_values import merged
from kafkalint.syntax import tree_node, yaml
from kafkalint.syntax.go_templates.data import from_node, text_of
from kafkalint.syntax.go_templates.evaluation import Evaluator
from kafkalint.syntax.go_templates.syntax import TemplateError, parse
from kafkalint.syntax.source_map import Marks, without_marks
from kafkalint.syntax.text import Text
from kafkalint.syntax.tree_node import Mapping, MappingEntry, Node, Scalar, nested
from kafkalint.workspace import file_search
from kafkalint.workspace.access import Workspace, read_or_none

UNRESOLVED = "${generated}"
"""The placeholder for a parameter that only Argo CD knows, such as the name of a cluster."""
UNRESOLVED_PATCH = "templatePatch"
"""The key under which a generated application keeps a patch that could not be applied."""
_SOURCE_KEY = regex(r"\bsource(?:s|Hydrator)?\b")
TAG = regex(r"\{\{([^{}]*)\}\}")
"""Matches a parameter of an ApplicationSet, or the action of a Go template."""
_PARAMETER_OF_PATH = regex(r"path(?:\[(\d{1,3})\])?")
_NOT_IN_NAMES = regex(r"[^a-z0-9.-]")

Parameters = dict[str, Any]


class _Incomplete(Parameters):
    """The parameters of a generator that queries a cluster or a service."""

    def get(self, key: str, default: Any = None) -> Any:
        return super().get(key, UNRESOLVED)


class ApplicationSet:
    """The `spec` of an ApplicationSet."""

    def __init__(self, spec: Node, workspace: Workspace, budget: Budget) -> None:
        self._spec = spec
        self._workspace = workspace
        self._budget = budget
        self._root = file_search.repository_root(spec.path, workspace)

    def applications(self) -> Iterator[Node]:
        """Yield the template for each set of parameters. Raises BudgetExceeded."""
        template = self._spec.mapping("template")
        if template is None:
            return
        for generator in self._spec.sequence("generators") or ():
            generator_template = _with_generator_template(template, generator)
            for parameters in self._generate(generator):
                yield self._patched(self._substitute(generator_template, parameters), parameters)

    def _patched(self, application: Node, parameters: Parameters) -> Node:
        """Apply `templatePatch`; if it cannot be evaluated, the values become unresolved."""
        template_patch = self._spec.scalar("templatePatch")
        if template_patch is None or not isinstance(application, Mapping):
            return application
        if not _SOURCE_KEY.search(template_patch.text):
            return application
        rendered = without_marks(self._render(template_patch.text, parameters))
        patch = yaml.mapping(Text(template_patch.path, rendered if rendered.strip() else "{}"))
        if patch is not None:
            _move_all(patch, template_patch.origin)
            application = merged(application, patch)
        if patch is None or UNRESOLVED in rendered or isinstance(parameters, _Incomplete):
            return merged(application, nested([UNRESOLVED_PATCH], template_patch))
        return application

    def _generate(self, generator: Node) -> Iterator[Parameters]:
        factors = generator.sequence("matrix", "generators")
        if elements := generator.sequence("list", "elements"):
            yield from map(_parameters, elements)
        elif git := generator.mapping("git"):
            for parameters in self._from_git(git):
                values = _parameters(self._substitute(git, parameters)).get("values")
                yield {"values": values, **parameters}
        elif factors and len(factors) == 2:
            for first in self._generate(factors.items[0]):
                for second in self._generate(self._substitute(factors.items[1], first)):
                    is_incomplete = _Incomplete in (type(first), type(second))
                    yield _Incomplete(second | first) if is_incomplete else second | first
        else:
            yield _Incomplete(values=_parameters(generator.get("clusters", "values")))

    def _from_git(self, git: Mapping) -> Iterator[Parameters]:
        for directory in self._matches(git, "directories"):
            yield {"path": self._path_parameters(directory, "")}
        for path in self._matches(git, "files"):
            text = read_or_none(self._workspace, path)
            self._budget.write(len(text.content) if text else 0)
            location = self._path_parameters(*posixpath.split(path))
            for document in yaml.roots(text):
                items = document.items if isinstance(document, tree_node.Sequence) else [document]
                for item in items:
                    yield {**_parameters(item), "path": location}

    def _matches(self, git: Mapping, key: str) -> list[str]:
        included: set[str] = set()
        excluded: set[str] = set()
        for item in git.sequence(key) or ():
            pattern = item.word("path").replace(UNRESOLVED, "*")
            paths = file_search.glob(
                self._root, pattern, self._workspace, self._budget, directories=key != "files"
            )
            if item.word("exclude") == "true":
                excluded.update(paths)
            else:
                included.update(paths)
        return sorted(included - excluded)

    def _path_parameters(self, directory: str, filename: str) -> Parameters:
        path = local_paths.relative(directory, self._root)
        names = {"basename": posixpath.basename(path), "filename": filename}
        for key, name in list(names.items()):
            names[f"{key}Normalized"] = _NOT_IN_NAMES.sub("-", name.lower())
        return {"path": path, "segments": path.split("/"), **names}

    def _substitute(self, node: Node, parameters: Parameters) -> Node:
        self._budget.spend()
        if isinstance(node, Mapping):
            mapping = Mapping(node.path, node.span)
            for key, entry in node.entries.items():
                mapping.entries[key] = MappingEntry(
                    entry.key, self._substitute(entry.value, parameters)
                )
            return mapping
        if isinstance(node, tree_node.Sequence):
            sequence = tree_node.Sequence(node.path, node.span)
            sequence.items = [self._substitute(item, parameters) for item in node]
            return sequence
        if isinstance(node, Scalar) and "{{" in node.text:
            text = without_marks(self._render(node.text, parameters))
            return Scalar(node.path, node.span, text, node.style)
        return node

    def _render(self, text: str, parameters: Parameters) -> str:
        self._budget.write(len(text))
        if self._spec.word("goTemplate") != "true":
            return TAG.sub(lambda tag: self._look_up(tag[1].strip(), parameters), text)
        try:
            return Evaluator({}, self._budget).render(parse(text), parameters)
        except TemplateError, RecursionError:
            return TAG.sub(UNRESOLVED, text)

    def _look_up(self, name: str, parameters: Parameters) -> str:
        value: Any = parameters
        of_path = _PARAMETER_OF_PATH.fullmatch(name)
        if of_path and isinstance(parameters.get("path"), dict):
            name = f"path.segments.{of_path[1]}" if of_path[1] else "path.path"
        keys = [name] if name in parameters else name.split(".")
        for key in keys:
            if isinstance(value, list):
                value = {str(index): item for index, item in enumerate(value)}
            value = value.get(key) if isinstance(value, dict) else None
        text = UNRESOLVED if value is None else text_of(value)
        self._budget.write(len(text))
        return text


def _with_generator_template(template: Mapping, generator: Node) -> Mapping:
    """Return the template with the fields that a generator's own template overrides."""
    if not isinstance(generator, Mapping):
        return template
    for entry in generator:
        if overrides := entry.value.mapping("template"):
            return merged(template, overrides)
    return template


def _move_all(tree: Node, origin: Origin) -> None:
    """Locate every node and key of a tree at `origin`."""
    for node in tree.all():
        node.move(origin)
        if isinstance(node, Mapping):
            for entry in node:
                entry.key.move(origin)


def _parameters(node: Node | None) -> Parameters:
    return dict(from_node(node, Marks())) if isinstance(node, Mapping) else {}
