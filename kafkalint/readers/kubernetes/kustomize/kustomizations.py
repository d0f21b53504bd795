"""Kustomization files and the files to which they refer."""

from __future__ import annotations

import posixpath
from collections.abc import Iterator
from dataclasses import dataclass
from functools import cache, cached_property

from kafkalint.core.errors import InputError
from kafkalint.core.regex import regex
from kafkalint.core.values import Span
from kafkalint.readers.interface import Workspace, read_or_none
from kafkalint.readers.kubernetes.kustomize import generators, trees
from kafkalint.syntax import yaml
from kafkalint.syntax.manifest_files import is_kustomization
from kafkalint.syntax.tree_node import Mapping, Node

_REMOTE = regex(r"://|^git(?:@|::)|^(?:github\.com|gitlab\.com|bitbucket\.org)[/:]|\?ref=")
_PARENT_PATH = regex(r"\.\./[\w./-]++")
_INCLUDES = ("resources", "bases", "components", "transformers", "generators")
_CHANGES = ("patches", "patchesStrategicMerge", "patchesJson6902", "replacements", "configurations")


def is_remote(name: str) -> bool:
    """Return whether an item of `resources` is a URL or a Git repository."""
    return _REMOTE.search(name) is not None


@dataclass(frozen=True, eq=False)
class Kustomization:
    """A kustomization whose paths are relative to `folder`; `error` says why it is unreadable."""

    folder: str
    root: Mapping
    error: InputError | None = None

    def resolve(self, name: str) -> str:
        """Return the path of a file or directory that it names."""
        return posixpath.normpath(posixpath.join(self.folder, name))

    @cached_property
    def includes(self) -> list[str]:
        """The local manifests, bases, components and plugin configurations."""
        return self._local([*map(trees.text_of, trees.items(self.root, *_INCLUDES))])

    @cached_property
    def files(self) -> list[str]:
        """Its own file, its patches and the inputs of its generators."""
        changes = trees.items(self.root, *_CHANGES)
        names = [trees.text_of(item) or item.word("path") for item in changes]
        for item in trees.items(self.root, *generators.KINDS):
            names += generators.inputs(item)
        return [self.root.path, *self._local(names)]

    def _local(self, names: list[str]) -> list[str]:
        paths = (name for name in names if name and "\n" not in name and not is_remote(name))
        return [*dict.fromkeys(map(self.resolve, paths))]


class Loader:
    """Cached access to the kustomizations and manifests of a workspace."""

    def __init__(self, workspace: Workspace) -> None:
        self.workspace = workspace
        self.invalid: dict[str, InputError] = {}
        self.kustomization = cache(self._kustomization)
        self.documents = cache(self._documents)
        self.bases = cache(self._bases)
        self._files = cache(lambda folder: frozenset(workspace.list(folder)))

    def is_file(self, path: str) -> bool:
        """Return whether a path is a file, without the notice that reading it may cause."""
        return path in self._files(posixpath.dirname(path))

    def closure(self, top: Kustomization) -> Iterator[Kustomization]:
        """Yield a kustomization and all that it includes, directly or not."""
        pending, seen = [top], {top}
        while pending:
            current = pending.pop()
            yield current
            pending += [base for base in self.bases(current) if base not in seen]
            seen.update(self.bases(current))

    def _bases(self, kustomization: Kustomization) -> list[Kustomization]:
        return [*filter(None, map(self.kustomization, kustomization.includes))]

    def _kustomization(self, folder: str) -> Kustomization | None:
        paths = () if self.is_file(folder) else self.workspace.list(folder)
        path = next(filter(is_kustomization, paths), None)
        if path is None:
            return None
        empty = Mapping(path, Span(1, 1, 1, 1))
        try:
            roots = (root for root in self.documents(path) if isinstance(root, Mapping))
            return Kustomization(folder, next(roots, empty))
        except InputError as error:
            # Its bases still show whether it deploys Kafka.
            text = read_or_none(self.workspace, path)
            names = _PARENT_PATH.findall(text.content) if text else []
            bases = trees.sequence(empty, (trees.string(name, empty) for name in names))
            return Kustomization(folder, trees.with_field(empty, "resources", bases), error)

    def _documents(self, path: str) -> list[Node]:
        text = self.workspace.read(path)
        if text is None:
            raise InputError(f"{path} does not exist")
        if path not in self.invalid:
            try:
                return [item.root for item in yaml.read(text) if item.root is not None]
            except InputError as error:
                self.invalid[path] = error
        raise self.invalid[path]
