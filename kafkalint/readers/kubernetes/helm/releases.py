"""Helm releases: a chart with the values that override its defaults."""

from __future__ import annotations

import os
import posixpath
from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from fnmatch import fnmatchcase
from functools import cached_property, reduce
from pathlib import Path
from typing import NamedTuple

from kafkalint.core import render_commands
from kafkalint.core.budget import Budget
from kafkalint.core.errors import InputError
from kafkalint.core.missing_inputs import InputKind, MissingInput
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Span
from kafkalint.model import Unit
from kafkalint.readers.interface import Workspace
from kafkalint.readers.kubernetes.helm import is_helmfile
from kafkalint.readers.kubernetes.helm.chart_values import merged
from kafkalint.syntax import yaml
from kafkalint.syntax.text import Text
from kafkalint.syntax.tree_node import Mapping, Node, Scalar, nested

MAX_RELEASES = 100
"""Maximum releases of one chart, and environments of one helmfile."""
_VALUES_SOURCE = regex(r"\.(?:ya?ml|json)\Z|^(?:ConfigMap|Secret) ")
_DOT = regex(r"(?<!\\)\.")
_TYPED = regex(r"(?i)true|false|null|0|[1-9]\d{0,17}")
"""Values that `helm --set` converts from strings even if they are quoted."""


class Layer(NamedTuple):
    """The name of a source of values ("" if inline), and its values (None if unavailable)."""

    name: str
    values: Mapping | None


class ChartReference(NamedTuple):
    """A chart in a chart repository, or in the local directory `folder`."""

    repository: str = ""
    name: str = ""
    version: str = ""
    folder: str | None = None

    def advice(self, values: Sequence[str] = (), name: str = "", namespace: str = "") -> str:
        """Return the advice to check the output of Helm for this chart."""
        if self.folder is not None:
            return render_commands.helm(self.folder or ".", values, name, namespace=namespace)
        url = self.repository if self.repository.startswith(("http://", "https://")) else ""
        chart = self.name if url or "/" in self.name else posixpath.join(self.repository, self.name)
        return render_commands.helm(
            chart, values, name, repo=url, version=self.version, namespace=namespace
        )


@dataclass(frozen=True)
class Release:
    """A chart with its layers of values. `name` and `namespace` are empty if unknown."""

    chart: ChartReference
    origin: Origin
    layers: tuple[Layer, ...]
    unit: Unit
    name: str = ""
    namespace: str = ""

    @cached_property
    def values(self) -> Mapping:
        """The available layers, merged."""
        available = (layer.values for layer in self.layers if layer.values is not None)
        return reduce(merged, available, empty_values(self.origin.path))

    @property
    def missing(self) -> str:
        """The name of the first unavailable layer, or ""."""
        return next((layer.name for layer in self.layers if layer.values is None), "")

    @property
    def missing_inputs(self) -> list[MissingInput]:
        """The first unavailable layer, unless it is something that no values file replaces."""
        if not _VALUES_SOURCE.search(self.missing):
            return []
        files = [layer.name if layer.values is not None else "" for layer in self.layers]
        available = (layer for layer in self.layers if layer.values is not None)
        # A declaration takes a local chart, and would lose inline values.
        if self.chart.folder is None or not all(
            x.name.endswith((".yaml", ".yml")) for x in available
        ):
            return [MissingInput(InputKind.FILE, self.missing)]
        return [MissingInput(InputKind.HELM_VALUES, self.missing, self.chart.folder, tuple(files))]

    @property
    def advice(self) -> str:
        """The advice to check the real tool's output for this release."""
        if is_helmfile(self.unit.entry):
            return render_commands.helmfile(self.unit.entry, self.unit.environment)
        files = (
            name if values is None or values.path == name else ""
            for name, values in self.layers
            if values is None or values.entries
        )
        return self.chart.advice([*dict.fromkeys(files)], self.name, self.namespace)


def layer_files(layers: Sequence[Layer], *others: str) -> tuple[str, ...]:
    """Return `others` and the files of the available layers, without duplicates."""
    paths = (layer.values.path for layer in layers if layer.values is not None)
    return tuple(dict.fromkeys((*others, *paths)))


def with_distinct_paths(releases: Sequence[Release]) -> Iterator[Release]:
    """Identify each release of one manifest or helmfile by a file that only it uses."""
    uses = Counter(path for release in releases for path in release.unit.files)
    for release in releases:
        unit = release.unit
        own = (path for path in unit.files if uses[path] == 1)
        yield replace(release, unit=replace(unit, path=next(own, unit.name), entry=unit.files[0]))


def empty_values(path: str) -> Mapping:
    """Return values without values."""
    return Mapping(path, Span(1, 1, 1, 1))


def parse_values(text: Text) -> Mapping:
    """Parse a values file and merge its documents. Raises InputError."""
    roots = (document.root for document in yaml.read(text))
    documents = [root for root in roots if isinstance(root, Mapping)]
    return reduce(merged, documents) if documents else empty_values(text.path)


def load_layer(path: str, workspace: Workspace) -> Layer:
    """Load a values file."""
    try:
        text = workspace.read(path)
        return Layer(path, None if text is None else parse_values(text))
    except InputError as problem:
        workspace.leave_out(path, problem)
        return Layer(path, None)


def parameter(path: str, value: Node, is_text: bool = False) -> Layer:
    """Return the values of `--set path=value`, in which a backslash escapes a dot."""
    if isinstance(value, Scalar) and _TYPED.fullmatch(value.text) and not is_text:
        value = Scalar(value.path, value.span, value.text.lower())
    return Layer("", nested([key.replace("\\.", ".") for key in _DOT.split(path)], value))


def resolve(folder: str, path: str) -> str:
    """Return the report path of `path` relative to `folder`; "" is the working directory."""
    joined = posixpath.normpath(posixpath.join(folder, path))
    if joined.startswith(".."):
        joined = os.path.relpath(joined).replace(os.sep, "/")
    return "" if joined == "." else joined


def repository_root(path: str, workspace: Workspace) -> str:
    """Return the root of a file's repository, relative if `path` is."""
    root = workspace.repository(path)
    return resolve(
        "", (root if Path(path).is_absolute() else os.path.relpath(root)).replace(os.sep, "/")
    )


def exists(path: str, workspace: Workspace) -> bool:
    """Return whether there is a file at `path`."""
    return path in workspace.list(posixpath.dirname(path))


def is_chart(folder: str, workspace: Workspace) -> bool:
    """Return whether a directory holds a Helm chart."""
    return exists(posixpath.join(folder, "Chart.yaml"), workspace)


def glob(
    folder: str, pattern: str, workspace: Workspace, budget: Budget, directories: bool = False
) -> list[str]:
    """Return the files or directories that match a pattern with `*` and `**`."""
    matches: set[str] = set()
    pending = [(folder, pattern.strip("/").split("/"))]
    while pending:
        current, (part, *rest) = pending.pop()
        if rest and "*" not in part:
            pending.append((resolve(current, part), rest))
            continue
        paths = workspace.folders(current) if rest or directories else workspace.list(current)
        budget.spend(10 + len(paths))
        names = ((path, posixpath.basename(path)) for path in paths)
        paths = [path for path, name in names if name != ".git" and fnmatchcase(name, part)]
        if not rest:
            matches.update(paths)
        elif part == "**":
            pending += [(current, rest), *((path, [part, *rest]) for path in paths)]
        else:
            pending += [(path, rest) for path in paths]
    return sorted(matches)
