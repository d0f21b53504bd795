"""The GitOps objects and components that nothing deploys.

An *entry* is a manifest or a directory. Its *users* are the directories whose kustomizations list
it, and the files with a Flux or Argo CD source that applies it. An entry is omitted if all its
users are. One without users may be applied from outside these files, so it is omitted only if it
is a component, or if the kustomization above it shows that it is left out.
"""

import posixpath
from collections.abc import Callable, Iterable, Iterator, Sequence
from functools import cache

from kafkalint.core import paths
from kafkalint.core.paths import directory_of
from kafkalint.model import Unit
from kafkalint.readers.interface import Selection
from kafkalint.readers.kustomize.ignored_files import IgnoredFiles
from kafkalint.readers.kustomize.sources import Source, has_parameter
from kafkalint.syntax import tree_node, yaml
from kafkalint.syntax.manifest_files import ARGO_API, FLUX_API, is_kustomization
from kafkalint.workspace.access import Workspace, read_or_none
from kafkalint.workspace.discovery import ClaimedFile

_LISTS = ("resources", "bases", "components", "patches", "patchesStrategicMerge")
_GITOPS_APIS = (ARGO_API, FLUX_API, "helm.toolkit.fluxcd.io/")
_GITOPS_KINDS = ("Application", "ApplicationSet", "Kustomization", "HelmRelease")


class Omissions:
    """Follows kustomizations and sources upwards from a manifest, and parses only those."""

    def __init__(
        self,
        files: Sequence[ClaimedFile],
        selection: Selection,
        workspace: Workspace,
        sources_near: Callable[[str], Iterable[Source]],
    ) -> None:
        """`sources_near` yields at least the sources that refer to a directory or its parents."""
        self._kustomizations = {
            directory_of(file.path): file for file in files if is_kustomization(file.path)
        }
        self._selection = selection
        self._workspace = workspace
        self._sources_near = sources_near
        self.ignores = IgnoredFiles(workspace).ignores
        self._documents = cache(self._parse)
        self._users = cache(self._find_users)
        self._direct_sources = cache(self._find_direct_sources)
        self.is_omitted = cache(self._is_omitted)

    def omits_manifest(self, path: str, unit: Unit | None) -> bool:
        """Return whether only omitted objects or components deploy a manifest of a unit."""
        if not self._kustomizations:
            return False
        entries = self._deployers(path, unit)
        return bool(entries) and all(map(self.is_omitted, entries))

    def listers(self, entry: str) -> Iterator[str]:
        """Yield the directories whose kustomizations list an entry."""
        name = posixpath.basename(entry).encode(errors="replace")
        for directory, file in self._kustomizations.items():
            is_inside = directory.startswith(f"{entry}/") or entry == "."  # It may list "..".
            if (name in file.content or is_inside) and entry in self._listed(directory):
                yield directory

    def owners(self, entry: str) -> list[Source]:
        """Return the deployed sources that apply an entry, or a kustomization that includes it."""
        entries = [entry]
        sources: list[Source] = []
        for current in entries:
            listers = (user for user in self._users(current) if user in self._kustomizations)
            entries += [lister for lister in listers if lister not in entries]
            sources += self._direct_sources(current)
        return [source for source in sources if not self.is_omitted(source.spec.path)]

    def skipping_source(self, entry: str) -> Source | None:
        """Return a source with a manifest or an overlay below its path, if none applies that."""
        for parent in paths.parents(entry):
            if parent in self._kustomizations:
                return None  # That decides what is applied.
            for source in self._sources_near(parent):
                # The root, or a path with a parameter, may be that of another repository.
                is_literal = source.path != "." and not has_parameter(source.path)
                if is_literal and source.names(parent) and not self._users(entry):
                    return None if self.is_omitted(source.spec.path) else source
        return None

    def _deployers(self, path: str, unit: Unit | None) -> list[str]:
        if unit is None:
            return self._users(path)
        if objects := list(filter(self._is_gitops_object, (path, *unit.files))):
            return objects
        return self._users(unit.entry or unit.path)

    def _is_omitted(self, entry: str) -> bool:
        """Return whether an entry is omitted. A cycle, such as Flux's bootstrap, deploys itself."""
        entries = self._with_all_users(entry)
        unused = (candidate for candidate in entries if not self._users(candidate))
        omitted = set(filter(self._is_left_out, unused))
        count = 0
        while count < len(omitted):
            count = len(omitted)
            for candidate in entries:
                users = self._users(candidate)
                if users and omitted.issuperset(users):
                    omitted.add(candidate)
        return entry in omitted

    def _with_all_users(self, entry: str) -> list[str]:
        entries = [entry]
        for current in entries:
            entries += [user for user in self._users(current) if user not in entries]
        return entries

    def _find_users(self, entry: str) -> list[str]:
        users = [*self.listers(entry)]
        users += [source.spec.path for source in self._direct_sources(entry)]
        return list(dict.fromkeys(users))

    def _find_direct_sources(self, entry: str) -> list[Source]:
        is_directory = entry in self._kustomizations or bool(self._workspace.list(entry))
        directory = entry if is_directory else directory_of(entry)
        if not is_directory and directory in self._kustomizations:
            return []  # A source applies only what that kustomization lists.
        others = (source for source in self._sources_near(directory) if source.spec.path != entry)
        sources = [source for source in others if self._applies(source, directory)]
        if not is_directory:
            return [source for source in sources if not self._leaves_out(source, entry)]
        if file := self._kustomizations.get(entry):
            return [source for source in sources if not self.ignores(source, file.path)]
        return sources

    def _leaves_out(self, source: Source, path: str) -> bool:
        return source.filters_out(path) or self.ignores(source, path)

    def _applies(self, source: Source, directory: str) -> bool:
        if self._names(source, directory) or source.has_component(directory):
            return True
        if not source.is_recursive:
            return False
        for parent in paths.parents(directory):
            if parent in self._kustomizations:
                return False
            if self._names(source, parent):
                return True
        return False

    def _names(self, source: Source, directory: str) -> bool:
        if source.path == ".":
            return paths.absolute(directory) == self._workspace.repository(f"{directory}/")
        return source.names(directory)

    def _is_left_out(self, entry: str) -> bool:
        """Return whether the files show that an entry without users is not deployed."""
        if self._is_component(entry):
            # A check of the components alone does not see their users.
            return self._selection.includes(directory_of(directory_of(entry)))
        above = next((path for path in paths.parents(entry) if path in self._kustomizations), None)
        if above is None:
            return False
        is_above_applied = any(map(self._is_gitops_object, self._with_all_users(above)))
        if entry in self._kustomizations:
            # It may be an overlay for another repository, unless GitOps applies the one above.
            return is_above_applied
        # An application often lies beside the kustomization that it applies.
        if not self._is_gitops_object(entry) or entry in self._users(above):
            return False
        return is_above_applied or above == directory_of(entry) or self._mentions(above, entry)

    def _mentions(self, directory: str, entry: str) -> bool:
        """Return whether a kustomization has the path of an entry, such as in a comment."""
        path = paths.relative(entry, directory).encode(errors="replace")
        return path in self._kustomizations[directory].content

    def _is_component(self, directory: str) -> bool:
        file = self._kustomizations.get(directory)
        documents = self._documents(file.path) if file else []
        return any(document.word("kind") == "Component" for document in documents)

    def _is_gitops_object(self, path: str) -> bool:
        if path in self._kustomizations or not path.endswith((".yaml", ".yml")):
            return False
        for document in self._documents(path):
            has_api = document.word("apiVersion").startswith(_GITOPS_APIS)
            if has_api and document.word("kind") in _GITOPS_KINDS:
                return True
        return False

    def _listed(self, directory: str) -> Iterator[str]:
        for document in self._documents(self._kustomizations[directory].path):
            for key in _LISTS:
                for item in document.sequence(key) or ():
                    name = item.text if isinstance(item, tree_node.Scalar) else item.word("path")
                    if name:
                        yield posixpath.normpath(posixpath.join(directory, name))

    def _parse(self, path: str) -> list[tree_node.Node]:
        text = read_or_none(self._workspace, path)
        if text is None:
            return []
        if is_kustomization(path) or any(api in text.plain for api in _GITOPS_APIS):
            return list(yaml.roots(text))
        return []
