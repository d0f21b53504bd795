"""The ConfigMaps and Secrets that are deployed together with a Flux Kustomization.

A *tree* is a kustomization with the Flux Kustomizations that it deploys, directly or not. A tree
that is not part of another one stands for one Kubernetes cluster.
"""

import posixpath
from collections.abc import Iterator, Sequence
from functools import cache

from kafkalint.core.errors import InputError
from kafkalint.core.limits import Budget, BudgetExceeded
from kafkalint.core.paths import directory_of
from kafkalint.core.values import Origin
from kafkalint.readers.kustomize import building, kustomizations, resources
from kafkalint.readers.kustomize.kustomizations import Kustomization, Loader
from kafkalint.readers.kustomize.resources import Build, Resource
from kafkalint.readers.kustomize.sources import Source, sources_of
from kafkalint.readers.kustomize.transformers import GENERATOR_KINDS
from kafkalint.syntax import yaml
from kafkalint.syntax.manifest_files import FLUX_API
from kafkalint.syntax.tree_node import Mapping, Node, plain
from kafkalint.workspace import file_search
from kafkalint.workspace.access import read_or_none

type _Tree = list[Kustomization]
_NO_HASH = "disableNameSuffixHash"


class FluxObjects:
    """Finds the objects of `substituteFrom` and `valuesFrom`.

    It builds only the directories that mention them.
    """

    def __init__(
        self, loader: Loader, local: Sequence[Kustomization], source_paths: Sequence[str]
    ) -> None:
        """Take the kustomization files, and the files that may hold Flux Kustomizations."""
        self._loader = loader
        self._budget = Budget()
        self._local = local
        self._source_paths = source_paths
        self._repositories: dict[Kustomization, str] = {}  # of the Flux Kustomizations
        self._manifests = cache(self._included_files)
        self._applied = cache(self._flux_kustomizations)
        self._tree = cache(self._find_tree)
        self._trees = cache(self._outermost_trees)
        self._built = cache(self._build)
        self._source_files = cache(self._find_source_files)

    def find(self, source: Source, reference: Node, namespace: str = "") -> list[Mapping]:
        """Return the object of each tree that deploys a source; none if a tree lacks it.

        `namespace` is that of the object, if it is not that of the source.
        """
        try:
            return self._find(source, reference, namespace)
        except InputError, BudgetExceeded, RecursionError:
            return []

    def find_values(
        self, overlay: Kustomization, reference: Node, namespace: str
    ) -> Mapping | None:
        """Return the object of a HelmRelease's `valuesFrom`, if all trees with `overlay` agree."""
        candidates: list[Mapping] = []
        for source in self._sources_of(overlay):
            objects = self.find(source, reference, namespace)
            if not objects:
                return None
            candidates += objects
        has_one_origin = len({root.origin for root in candidates}) == 1
        return candidates[0] if has_one_origin else None

    def _sources_of(self, overlay: Kustomization) -> Iterator[Source]:
        """Yield the Flux Kustomizations that apply an overlay."""
        if overlay.source:
            yield overlay.source
            return
        for path in self._source_files(overlay.root.path):
            for applied in self._applied(path):
                if applied.source and overlay in self._loader.bases(applied):
                    yield applied.source

    def _find_source_files(self, path: str) -> list[str]:
        """Return the files with Flux Kustomizations in the repository of a file.

        They are outside the checked paths if the user checks only one overlay.
        """
        workspace = self._loader.workspace
        paths = workspace.below(file_search.repository_root(path, workspace))
        texts = file_search.files_with(paths, lambda text: FLUX_API in text, workspace)
        return [text.path for text in texts]

    def _find(self, source: Source, reference: Node, namespace: str) -> list[Mapping]:
        name = reference.word("name")
        objects = []
        for tree in self._trees(source.spec.path):
            members = [member for member in tree if self._shares_repository(member, source)]
            if any(self._hashes_name(member, name) for member in members):
                return []
            deployed = list(self._resources_mentioning(name, members))
            namespaces = {item.namespace for item in deployed if _is_unchanged(source, item)}
            if namespace:
                namespaces = {namespace}
            matches = [
                item.root
                for item in deployed
                if (item.kind, item.name) == (reference.word("kind"), name)
                and {item.namespace} == namespaces
            ]
            if len({root.origin for root in matches}) != 1 or not all(map(_has_data, matches)):
                return []
            objects += matches
        return objects

    def _shares_repository(self, member: Kustomization, source: Source) -> bool:
        """Return False if a member's path is in another repository than that of the source."""
        repository = source.spec.word("sourceRef", "name")
        return self._repositories.get(member, repository) == repository

    def _hashes_name(self, member: Kustomization, name: str) -> bool:
        """Return whether a generator adds a hash to a name, so that Flux does not find it."""
        for layer in self._loader.closure(member):
            for generator in resources.items(layer.root, *GENERATOR_KINDS):
                options = (layer.root.get("generatorOptions"), generator.get("options"))
                keeps_name = any(item and item.word(_NO_HASH) == "true" for item in options)
                is_new = generator.word("behavior") in ("", "create")
                if generator.word("name") == name and is_new and not keeps_name:
                    return True
        return False

    def _resources_mentioning(self, name: str, tree: _Tree) -> Iterator[Resource]:
        for member in tree:
            paths = [*self._manifests(member)]
            paths += [layer.root.path for layer in self._loader.closure(member)]
            texts = (read_or_none(self._loader.workspace, path) for path in paths)
            if any(text and name in text.plain for text in texts):
                yield from self._built(member)

    def _build(self, kustomization: Kustomization) -> list[Resource]:
        build = Build(self._budget)
        building.run(kustomization, self._loader, build)
        for path, error in self._loader.errors(self._manifests(kustomization)).items():
            self._loader.workspace.leave_out(path, error)
        if build.gaps:
            raise build.gaps[0]
        return build.resources

    def _outermost_trees(self, path: str) -> list[_Tree]:
        """Return the trees that deploy a file, or else the tree of the manifests beside it."""
        trees = []
        applied = [top for file in self._source_paths for top in self._applied(file)]
        for top in (*self._local, *applied):
            tree = self._tree(top)
            self._budget.spend(len(tree))
            if any(path in self._manifests(member) for member in tree):
                trees.append(tree)
        layers = [self._layers(tree) for tree in trees]
        outermost = []
        for tree, own_layers in zip(trees, layers, strict=True):
            if not any(own_layers < other for other in layers):
                outermost.append(tree)
        return outermost or [self._tree(self._directory_of(path))]

    def _layers(self, tree: _Tree) -> set[Origin]:
        return {layer.root.origin for member in tree for layer in self._loader.closure(member)}

    def _directory_of(self, path: str) -> Kustomization:
        directory = directory_of(path)
        if kustomization := self._loader.kustomization(directory):
            return kustomization
        at = self._loader.documents(path)[0]
        names = map(posixpath.basename, self._loader.workspace.list(directory))
        manifests = (
            resources.string(name, at) for name in names if name.endswith((".yaml", ".yml"))
        )
        entry = resources.entry("resources", resources.sequence(at, manifests))
        return Kustomization(directory, resources.mapping(at, [entry]))

    def _find_tree(self, top: Kustomization) -> _Tree:
        tree = [top]
        seen = {top}
        for member in tree:
            for path in self._manifests(member):
                tree += [applied for applied in self._applied(path) if applied not in seen]
                seen.update(self._applied(path))
        return tree

    def _included_files(self, kustomization: Kustomization) -> list[str]:
        layers = self._loader.closure(kustomization)
        paths = {path for layer in layers for path in layer.includes}
        self._budget.spend(len(paths))
        return sorted(filter(self._loader.is_file, paths))

    def _flux_kustomizations(self, path: str) -> list[Kustomization]:
        text = read_or_none(self._loader.workspace, path)
        if text is None or FLUX_API not in text.plain:
            return []
        sources = (source for root in yaml.roots(text) for source in sources_of(root))
        applied = []
        for source in sources:
            if source.is_flux and (kustomization := kustomizations.of_source(source, self._loader)):
                self._repositories[kustomization] = source.spec.word("sourceRef", "name")
                applied.append(kustomization)
        return applied


def _is_unchanged(source: Source, resource: Resource) -> bool:
    """Return whether a resource is the source, and no patch has changed its variables."""
    spec = resource.root.get("spec")
    if spec is None or spec.origin != source.spec.origin:
        return False
    return bool(plain(spec.get("postBuild")) == plain(source.spec.get("postBuild")))


def _has_data(root: Mapping) -> bool:
    """Return whether an object has keys. A controller may fill an empty one."""
    return any(next(iter(root.mapping(key) or ()), None) for key in ("data", "stringData"))
