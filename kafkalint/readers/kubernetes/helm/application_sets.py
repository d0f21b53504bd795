"""Expansion of Argo CD application sets into applications.

https://argo-cd.readthedocs.io/en/stable/operator-manual/applicationset/Generators/
"""

from __future__ import annotations

import posixpath
from collections.abc import Iterator
from typing import Any

from kafkalint.core.budget import Budget
from kafkalint.core.regex import regex
from kafkalint.readers.interface import Workspace, read_or_none
from kafkalint.readers.kubernetes.helm import releases
from kafkalint.syntax import yaml
from kafkalint.syntax.go_templates.data import from_node, text_of
from kafkalint.syntax.go_templates.evaluation import Evaluator
from kafkalint.syntax.go_templates.syntax import TemplateError, parse
from kafkalint.syntax.source_map import Marks, without_marks
from kafkalint.syntax.tree_node import Entry, Mapping, Node, Scalar, Sequence

UNRESOLVED = "${generated}"
"""The placeholder for a parameter that only Argo CD knows, such as the name of a cluster."""
_TAG = regex(r"\{\{([^{}]*)\}\}")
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
        self._root = releases.repository_root(spec.path, workspace)

    def applications(self) -> Iterator[Node]:
        """Yield the template for each set of parameters. Raises BudgetExceeded."""
        if template := self._spec.get("template"):
            for generator in self._spec.sequence("generators") or ():
                for parameters in self._generate(generator):
                    yield self._substitute(template, parameters)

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
        for folder in self._matches(git, "directories"):
            yield {"path": self._path_parameters(folder, "")}
        for path in self._matches(git, "files"):
            text = read_or_none(self._workspace, path)
            self._budget.write(len(text.content) if text else 0)
            location = self._path_parameters(*posixpath.split(path))
            for root in yaml.roots(text):
                for item in root if isinstance(root, Sequence) else (root,):
                    yield {**_parameters(item), "path": location}

    def _matches(self, git: Mapping, key: str) -> list[str]:
        included: set[str] = set()
        excluded: set[str] = set()
        for item in git.sequence(key) or ():
            pattern = item.word("path").replace(UNRESOLVED, "*")
            paths = releases.glob(
                self._root, pattern, self._workspace, self._budget, key != "files"
            )
            (excluded if item.word("exclude") == "true" else included).update(paths)
        return sorted(included - excluded)

    def _path_parameters(self, folder: str, filename: str) -> Parameters:
        path = posixpath.relpath(folder or ".", self._root or ".")
        names = {"basename": posixpath.basename(path), "filename": filename}
        names |= {f"{k}Normalized": _NOT_IN_NAMES.sub("-", v.lower()) for k, v in names.items()}
        return {"path": path, "segments": path.split("/"), **names}

    def _substitute(self, node: Node, parameters: Parameters) -> Node:
        self._budget.spend()
        if isinstance(node, Mapping):
            mapping = Mapping(node.path, node.span)
            for key, entry in node.entries.items():
                mapping.entries[key] = Entry(entry.key, self._substitute(entry.value, parameters))
            return mapping
        if isinstance(node, Sequence):
            sequence = Sequence(node.path, node.span)
            sequence.items = [self._substitute(item, parameters) for item in node]
            return sequence
        if isinstance(node, Scalar) and "{{" in node.text:
            text = without_marks(self._render(node.text, parameters))
            return Scalar(node.path, node.span, text, node.style)
        return node

    def _render(self, text: str, parameters: Parameters) -> str:
        self._budget.write(len(text))
        if self._spec.word("goTemplate") != "true":
            return _TAG.sub(lambda tag: self._look_up(tag[1].strip(), parameters), text)
        try:
            return Evaluator({}, self._budget).render(parse(text), parameters)
        except (TemplateError, RecursionError):
            return _TAG.sub(UNRESOLVED, text)

    def _look_up(self, name: str, parameters: Parameters) -> str:
        value: Any = parameters
        of_path = _PARAMETER_OF_PATH.fullmatch(name)
        if of_path and isinstance(parameters.get("path"), dict):
            name = f"path.segments.{of_path[1]}" if of_path[1] else "path.path"
        for key in [name] if name in parameters else name.split("."):
            if isinstance(value, list):
                value = {str(index): item for index, item in enumerate(value)}
            value = value.get(key) if isinstance(value, dict) else None
        text = UNRESOLVED if value is None else text_of(value)
        self._budget.write(len(text))
        return text


def _parameters(node: Node | None) -> Parameters:
    return dict(from_node(node, Marks())) if isinstance(node, Mapping) else {}
