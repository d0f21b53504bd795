"""The Flux and Argo CD resources that apply the files of a cluster."""

import posixpath
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from fnmatch import fnmatchcase
from functools import cache

from kafkalint.core import paths as local_paths
from kafkalint.core.limits import Budget, BudgetExceeded
from kafkalint.core.paths import directory_of
from kafkalint.core.phrases import NO_REASON, Reason, phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Span
from kafkalint.model import Cluster, Unit
from kafkalint.model.inputs import Caveat, Destination, GitOps
from kafkalint.model.kubernetes.resources import KubernetesResource
from kafkalint.readers.interface import Selection
from kafkalint.readers.kubernetes import objects
from kafkalint.readers.kustomize.omissions import Omissions
from kafkalint.readers.kustomize.sources import Source, argo_sources, has_parameter, sources_of
from kafkalint.syntax import tree_node, yaml
from kafkalint.syntax.manifest_files import ARGO_API, FLUX_API, has_source_path, is_kustomization
from kafkalint.syntax.placeholders import placeholder
from kafkalint.workspace import file_search
from kafkalint.workspace.access import Workspace, read_or_none
from kafkalint.workspace.discovery import ClaimedFile

_KIND = regex(r"(?m)^kind:")


def may_have_source(file: ClaimedFile) -> bool:
    """Return whether a file may hold a Flux Kustomization or an Argo CD Application."""
    return FLUX_API.encode() in file.content or ARGO_API.encode() in file.content


def may_change_manifests(file: ClaimedFile) -> bool:
    """Return whether a file may hold a source that works like an overlay."""
    return may_have_source(file) and b"kustomize" in file.content


class Applications:
    """The files with Flux Kustomizations or Argo CD Applications, parsed when they are needed."""

    def __init__(
        self,
        files: Sequence[ClaimedFile],
        selection: Selection,
        workspace: Workspace,
        built: Mapping[Unit, Source],
        rendered: Sequence[Source],
    ) -> None:
        """Take the sources from which units were built, and those that builds produced."""
        self._workspace = workspace
        self._files = list(filter(may_have_source, files))
        self._candidates = cache(lambda directory: list(self._sources_near(directory)))
        self._omissions = Omissions(files, selection, workspace, self._candidates)
        self.ignores = self._omissions.ignores
        self._is_omitted = cache(self._omits)
        self._built = built
        self._rendered = rendered
        self._manifest = cache(self._read_manifest)
        self._sources = cache(self._parse_sources)
        self._generated_sources = cache(self._generate_sources)
        self.flux_applies = cache(self._flux_applies)
        self.sources = cache(self._applying_sources)

    def caveats(self, cluster: Cluster) -> Iterator[Caveat]:
        """Yield the keys that were not evaluated, of the sources that apply a cluster."""
        directory = self._directory(cluster)
        for source in self._overrides(directory):
            yield from source.open_keys()
            yield from source.patch_keys()
        yield from self._unparsed_templates(directory)
        if cluster.unit and cluster.unit in self._built:
            yield from self._built[cluster.unit].open_keys()
            return
        built_origins = {source.spec.origin for source in self._built.values()}
        for source in self._candidates(directory):
            is_built = source.spec.origin in built_origins
            if is_built and cluster.unit and source.spec.path not in cluster.unit.files:
                continue  # It deploys another unit.
            if not self._reaches(source, directory):
                continue
            yield from source.open_keys()
            if not is_built:
                yield from source.patch_keys()
        yield from self._rejecting_filters(cluster, directory)

    def _unparsed_templates(self, directory: str) -> Iterator[Caveat]:
        """Yield the errors in templates of sources that name a directory, and so may patch it."""
        for file in self._files:
            if not _mentions(file, local_paths.absolute(directory)):
                continue
            for text, problem in self._manifest(file).broken:
                if placeholder(text.content) and has_source_path(text.code, directory):
                    line = problem.line or text.line
                    yield Caveat("Application", Origin(file.path, Span(line, 1, line, 1)))

    def _rejecting_filters(self, cluster: Cluster, directory: str) -> Iterator[Caveat]:
        """Yield Argo CD's filters that may keep a manifest from one of its Kubernetes clusters."""
        for path in cluster.files:
            parent = local_paths.parent(path)
            if cluster.unit:  # Its other files are the inputs of Helm or Kustomize.
                if path not in cluster.unit.files[:1] or not local_paths.is_within(path, directory):
                    continue
                parent = directory
            by_server: dict[str, list[Caveat | None]] = {}
            for source in self.sources(parent):
                # One application renders a unit, but several can share plain manifests.
                server = "" if cluster.unit else source.server
                by_server.setdefault(server, []).append(source.rejecting_filter(path))
            for rejections in by_server.values():
                is_applied = None in rejections
                if not is_applied:
                    yield from filter(None, rejections)

    def _applying_sources(self, directory: str) -> list[Source]:
        """Return the sources that apply a directory."""
        directory = local_paths.normalize(directory)
        return [item for item in self._candidates(directory) if self._reaches(item, directory)]

    def owners(self, entry: str | Unit) -> list[Source]:
        """Return the sources that apply a manifest, a directory or an overlay."""
        if not self._files:
            return []
        if isinstance(entry, str):
            return self._omissions.owners(entry)
        if entry in self._built:
            return [self._built[entry]]
        return self._omissions.owners(entry.path)

    def sources_around(self, files: Iterable[str]) -> Iterator[Source]:
        """Yield the deployed sources with a known path that may be that of a parent of a file."""
        if not self._files:
            return
        for directory in dict.fromkeys(map(directory_of, files)):
            for source in self._candidates(directory):
                is_known = not has_parameter(source.path) and not source.is_conditional
                if is_known and not self._omissions.is_omitted(source.spec.path):
                    yield source

    def omission_reason(self, path: str, unit: Unit | None) -> Reason:
        """Return why the source around a manifest or its overlay does not apply it, if so."""
        if not self._files or unit in self._built:
            return NO_REASON
        source = self._omissions.skipping_source(unit.path if unit else path)
        if source is None or not file_search.mentions(path, _is_manifest, self._workspace):
            return NO_REASON
        return phrase("monitoring.not-applied", source=source.identity.label, path=path)

    def destinations(self, sources: Sequence[Source]) -> Iterator[Destination]:
        """Yield the destinations of the sources that are deployed in this form."""
        rendered_origins = {source.spec.origin for source in self._rendered}
        for source in sources:
            is_rendered = any(source is rendered for rendered in self._rendered)
            if source.spec.origin in rendered_origins and not is_rendered:
                continue  # An overlay may patch its destination.
            if source.destination and not self._omissions.is_omitted(source.spec.path):
                yield source.destination

    def _overrides(self, directory: str) -> Iterator[Source]:
        """Yield the files whose options Argo CD merges into every source of their directory."""
        for path in self._workspace.list(directory):
            if not fnmatchcase(posixpath.basename(path), ".argocd-source*.yaml"):
                continue
            if options := yaml.mapping(read_or_none(self._workspace, path)):
                yield Source(options, application="", is_flux=False)

    def _is_root(self, directory: str) -> bool:
        return local_paths.absolute(directory) == self._workspace.repository(f"{directory}/")

    def _directory(self, cluster: Cluster) -> str:
        """Return the directory that a source names to apply a cluster, or its release."""
        path = cluster.entry_point if cluster.unit else cluster.anchor.path
        if path in cluster.files:
            path = local_paths.parent(path)
        return local_paths.normalize(path)

    def _sources_near(self, directory: str) -> Iterator[Source]:
        yield from self._rendered
        is_root = self._is_root(directory)
        ancestors = [
            local_paths.absolute(path) for path in (directory, *local_paths.parents(directory))
        ]
        for file in self._files:
            if is_root or any(_mentions(file, path) for path in ancestors):
                yield from self._sources(file)
            if b"ApplicationSet" in file.content:
                yield from self._generated_sources(file)

    def _reaches(self, source: Source, directory: str) -> bool:
        if source.path == ".":  # Below the root, it is more likely that of another repository.
            return self._is_root(directory)
        if source.names(directory):
            return True
        if not source.is_recursive:
            return False
        for parent in local_paths.parents(directory):
            if source.names(parent):
                # With a kustomization, the source applies only what that lists.
                return not any(map(is_kustomization, self._workspace.list(parent)))
        return False

    def flux_documents(self, path: str) -> list[tree_node.Node]:
        """Return the documents of a file, if Flux applies its directory without a kustomization."""
        directory = directory_of(path)
        if not path.endswith((".yaml", ".yml")) or not self.flux_applies(directory):
            return []
        is_template = "templates" in directory.split("/")
        if is_template or any(map(is_kustomization, self._workspace.list(directory))):
            return []
        text = read_or_none(self._workspace, path)
        return list(yaml.roots(text)) if text else []

    def _flux_applies(self, directory: str) -> bool:
        """Return whether a Flux Kustomization is known to apply an overlay or a plain directory."""
        path = local_paths.normalize(directory)
        for source in self._candidates(path):
            is_literal = not has_parameter(source.path)
            if source.is_flux and is_literal and self._reaches(source, path):
                return True
        return False

    def omitted_files(self, cluster: Cluster) -> frozenset[str]:
        """Return the manifests of a cluster that only omitted objects or components deploy."""
        manifests = {(cluster.anchor.path, cluster.unit)}
        for resource in cluster.resources:
            if isinstance(resource, KubernetesResource):
                # Helm leaves the unit of its release to the cluster.
                is_rendered = resource.anchor.path == cluster.anchor.path
                unit = resource.manifest.unit or (cluster.unit if is_rendered else None)
                manifests.add((resource.anchor.path, unit))
        deployed = {path for path, unit in manifests if not self._is_omitted(path, unit)}
        return frozenset(path for path, _ in manifests if path not in deployed)

    def _omits(self, path: str, unit: Unit | None) -> bool:
        # Other sources may deploy the same directory as other units.
        if unit and unit in self._built:
            return self._omissions.is_omitted(self._built[unit].spec.path)
        return self._omissions.omits_manifest(path, unit)

    def evidence(self, cluster: Cluster) -> GitOps:
        """Return the strongest evidence that Flux or Argo CD applies a cluster."""
        paths = [file.path for file in self._files if self._applies(file, cluster)]
        if not paths:
            return GitOps.NONE
        return GitOps.LISTED if any(map(self._is_listed, paths)) else GitOps.APPLIED

    def _applies(self, file: ClaimedFile, cluster: Cluster) -> bool:
        unit = cluster.unit
        if unit and file.path in unit.files:
            return True
        directory = cluster.entry_point if unit else posixpath.dirname(cluster.anchor.path)
        absolute = local_paths.absolute(directory)
        if not _mentions(file, absolute):
            return False
        return any(absolute.endswith(f"/{source.path}") for source in self._sources(file))

    def _parse_sources(self, file: ClaimedFile) -> list[Source]:
        sources: list[Source] = []
        for resource in self._manifest(file).objects:
            for source in sources_of(resource.root):
                sources.append(replace(source, is_conditional=bool(resource.conditional)))
        return sources

    def _generate_sources(self, file: ClaimedFile) -> list[Source]:
        """Return the sources of the applications that the file's ApplicationSets generate."""
        from kafkalint.readers.helm.application_sets import ApplicationSet

        sources: list[Source] = []
        budget = Budget()
        with suppress(BudgetExceeded):  # The Helm reader reports that.
            for resource in self._manifest(file).objects:
                spec = resource.root.mapping("spec")
                if spec is None or resource.kind != "ApplicationSet":
                    continue
                for application in ApplicationSet(spec, self._workspace, budget).applications():
                    sources += argo_sources(application)
        return sources

    def _is_listed(self, path: str) -> bool:
        return any(self._omissions.listers(path))

    def _read_manifest(self, file: ClaimedFile) -> objects.Manifest:
        """Return the resources of a file, or the literal parts of those in a template."""
        text = read_or_none(self._workspace, file.path)
        return objects.read(text) if text else objects.Manifest([], [])


def _is_manifest(text: str) -> bool:
    return _KIND.search(text) is not None


def _mentions(file: ClaimedFile, path: str) -> bool:
    return posixpath.basename(path).encode(errors="replace") in file.content
