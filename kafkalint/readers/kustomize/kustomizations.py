"""Kustomization files and the sources of Flux and Argo CD, and the files to which they refer."""

import posixpath
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from functools import cache, cached_property

from kafkalint.core import paths as local_paths
from kafkalint.core.errors import InputError
from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Span
from kafkalint.readers.kustomize import transformers
from kafkalint.readers.kustomize.ignored_files import IgnoredFiles
from kafkalint.readers.kustomize.resources import items, mapping, sequence, string, with_field
from kafkalint.readers.kustomize.sources import Source
from kafkalint.syntax import yaml
from kafkalint.syntax.manifest_files import is_kustomization
from kafkalint.syntax.tree_node import Mapping, Node, text_of
from kafkalint.workspace.access import Workspace

_REMOTE = regex(r"://|^git(?:@|::)|^(?:github\.com|gitlab\.com|bitbucket\.org)[/:]|\?ref=")
_PARENT_PATH = regex(r"\.\./[\w./-]++")
_INCLUDES = ("resources", "bases", "components", "transformers", "generators")
_CHANGES = ("patches", "patchesStrategicMerge", "patchesJson6902", "replacements", "configurations")

_MAX_DIRECTORIES = 1000


def is_remote(name: str) -> bool:
    """Return whether an item of `resources` is a URL or a Git repository."""
    return _REMOTE.search(name) is not None


@dataclass(frozen=True, eq=False)
class Kustomization:
    """A kustomization with paths relative to `directory`; `error` says why it is unreadable."""

    directory: str
    root: Mapping
    error: InputError | None = None
    source: Source | None = None  # what it was converted from

    def resolve(self, name: str) -> str:
        """Return the path of a file or directory that it names."""
        return posixpath.normpath(posixpath.join(self.directory, name))

    @cached_property
    def includes(self) -> list[str]:
        """The local manifests, bases, components and plugin configurations."""
        return self._local([*map(text_of, items(self.root, *_INCLUDES))])

    @cached_property
    def files(self) -> list[str]:
        """Its own file, its patches and the inputs of its generators."""
        changes = items(self.root, *_CHANGES)
        names = [text_of(item) or item.word("path") for item in changes]
        for item in items(self.root, *transformers.GENERATOR_KINDS):
            names += transformers.generator_inputs(item)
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
        self.ignores = IgnoredFiles(workspace).ignores
        self._files = cache(lambda directory: frozenset(workspace.list(directory)))

    def is_file(self, path: str) -> bool:
        """Return whether a path is a file, without the notice that reading it may cause."""
        return path in self._files(posixpath.dirname(path))

    def closure(self, top: Kustomization) -> Iterator[Kustomization]:
        """Yield a kustomization and all that it includes, directly or not."""
        pending = [top]
        seen = {top}
        while pending:
            current = pending.pop()
            yield current
            pending += [base for base in self.bases(current) if base not in seen]
            seen.update(self.bases(current))

    def errors(self, paths: Iterable[str]) -> dict[str, InputError]:
        """Return the errors of those files that failed to load and are not templates."""
        errors = {}
        for path in paths:
            error = self.invalid.get(path)
            if error and not error.is_in_template:
                errors[path] = error
        return errors

    def _bases(self, kustomization: Kustomization) -> list[Kustomization]:
        return [*filter(None, map(self.kustomization, kustomization.includes))]

    def _kustomization(self, directory: str) -> Kustomization | None:
        paths = () if self.is_file(directory) else self.workspace.list(directory)
        path = next(filter(is_kustomization, paths), None)
        if path is None:
            return None
        empty = Mapping(path, Span(1, 1, 1, 1))
        try:
            roots = (root for root in self.documents(path) if isinstance(root, Mapping))
            return Kustomization(directory, next(roots, empty))
        except InputError as error:
            # Its bases still show whether it deploys Kafka.
            names = _PARENT_PATH.findall(self.workspace.searchable_text(path))
            bases = sequence(empty, (string(name, empty) for name in names))
            return Kustomization(directory, with_field(empty, "resources", bases), error)

    def _documents(self, path: str) -> list[Node]:
        if path in self.invalid:
            raise self.invalid[path]
        try:
            text = self.workspace.read(path)
            documents = yaml.read(text) if text else []
        except InputError as error:
            self.invalid[path] = error
            raise
        if text is None:
            raise InputError(phrase("file.path-missing", path=path))
        return [item.root for item in documents if item.root is not None]


def of_source(source: Source, loader: Loader) -> Kustomization | None:
    """Convert a source of Flux or Argo CD; return None if its directory is not in these files."""
    spec = source.spec
    path = source.path
    workspace = loader.workspace
    if path == ".":  # usually the root of another repository
        return None
    repository = workspace.repository(spec.path)
    for parent in reversed(local_paths.parents(spec.path)):
        if local_paths.is_absolute(parent) and not local_paths.is_within(parent, repository):
            continue
        directory = posixpath.normpath(posixpath.join(parent, path))
        contents = _contents(directory, source, loader)
        if names := [local_paths.relative(name, directory) for name in contents]:
            root = mapping(spec, source.changes)
            root = with_field(root, "namespace", spec.get("targetNamespace"))
            resources = sequence(spec, (string(name, spec) for name in names))
            return Kustomization(directory, with_field(root, "resources", resources), source=source)
    return None


def _contents(top: str, source: Source, loader: Loader) -> Iterator[str]:
    """Yield the manifests below a directory, and the directories that have a kustomization."""
    directories = [top]
    workspace = loader.workspace
    for directory in directories:
        if kustomization := loader.kustomization(directory):
            if not loader.ignores(source, kustomization.root.path):
                yield directory
            continue
        manifests = (path for path in workspace.list(directory) if path.endswith((".yaml", ".yml")))
        yield from (path for path in manifests if not loader.ignores(source, path))
        if len(directories) < _MAX_DIRECTORIES:
            directories += workspace.directories(directory)
