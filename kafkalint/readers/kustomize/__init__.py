"""Building of Kustomize overlays, in which every value keeps its source position."""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from functools import lru_cache

from kafkalint.core import paths
from kafkalint.core.notices import Notice
from kafkalint.core.phrases import NO_REASON, Reason
from kafkalint.model import Cluster, Unit, platform_of
from kafkalint.model.inputs import Inventory
from kafkalint.readers.interface import Rendering
from kafkalint.readers.kustomize.gitops import Applications
from kafkalint.readers.kustomize.manifests import Manifest, with_manifests
from kafkalint.readers.kustomize.sources import Source
from kafkalint.syntax.escapes import has_keyword
from kafkalint.syntax.text import Text
from kafkalint.workspace.discovery import Discovery


@dataclass(frozen=True)
class Overlays(Rendering):
    """The result of all builds.

    Attributes:
        replaced: The (reader name, path) pairs of inputs, which are not read by themselves.
        builds: All objects of each overlay.
        built_sources: The source of Flux or Argo CD from which each unit was built.
        rendered_sources: The sources among the results of the builds, with the patches applied.
    """

    replaced: set[tuple[str, str]] = field(default_factory=set)
    notices: list[Notice] = field(default_factory=list)
    builds: dict[Unit, Text] = field(default_factory=dict)
    built_sources: dict[Unit, Source] = field(default_factory=dict)
    rendered_sources: list[Source] = field(default_factory=list)
    applications: Applications | None = None
    inventory_of: Callable[[Cluster], Inventory] = lambda cluster: Inventory()

    def completed(self, cluster: Cluster) -> Cluster:
        """Return a cluster with the tools that build and apply it, and their caveats."""
        if self.applications is None or not platform_of(cluster).runs_on_kubernetes:
            return cluster
        sources = self._sources(cluster.anchor.path, cluster.unit)
        source = replace(
            cluster.source,
            destinations=tuple(dict.fromkeys(self.applications.destinations(sources))),
            gitops=self.applications.evidence(cluster),
            inventory=self.inventory_of(cluster),
            omitted_files=self.applications.omitted_files(cluster),
        )
        cluster = replace(cluster, source=source).with_caveats(self.applications.caveats(cluster))
        manifests = [
            *self._built_manifests(cluster, self.applications),
            *self._listed_manifests(cluster, self.applications),
        ]
        return with_manifests(cluster, manifests)

    def default_namespace(self, path: str, unit: Unit | None) -> str:
        """Return the namespace to which Argo CD applies an overlay or a plain manifest, or ""."""
        namespaces = {source.default_namespace for source in self._sources(path, unit)}
        return namespaces.pop() if len(namespaces) == 1 else ""

    def omission_reason(self, path: str, unit: Unit | None) -> Reason:
        """Return why the source around an overlay or a plain manifest does not apply it, if so."""
        is_rendered = unit is not None and unit not in self.builds
        if self.applications is None or is_rendered or "/templates/" in f"/{path}":
            return NO_REASON
        return self.applications.omission_reason(path, unit)

    def _sources(self, path: str, unit: Unit | None) -> Sequence[Source]:
        """Return the sources that apply an overlay or a plain manifest."""
        if self.applications is None:
            return ()
        if unit is None:
            return self.applications.sources(paths.parent(path))
        if unit in self.built_sources:
            return (self.built_sources[unit],)
        is_overlay = any(file.unit == unit for _, file in self.manifests)
        return self.applications.sources(unit.path) if is_overlay else ()

    def _built_manifests(self, cluster: Cluster, applications: Applications) -> Iterator[Manifest]:
        """Yield the manifests of a cluster that its overlays build."""
        files = set(cluster.files)
        for _, file in self.manifests:
            unit = file.unit
            if unit is None or file.path not in files or not files.issuperset(unit.files):
                continue
            source = self.built_sources.get(unit)
            is_flux = source.is_flux if source else applications.flux_applies(unit.path)
            for root in file.text.built:
                yield Manifest(root, is_flux)

    def _listed_manifests(self, cluster: Cluster, applications: Applications) -> Iterator[Manifest]:
        """Yield the manifests of a cluster for which Flux generates a kustomization."""
        built_paths = {file.path for _, file in self.manifests}
        for path in cluster.files:
            if path not in built_paths:
                for root in applications.flux_documents(path):
                    yield Manifest(root, is_flux=True)

    def unchecked(self, audited: Sequence[Cluster]) -> list[Notice]:
        """Return the notices for what the builds left out."""
        return self.notices

    def remaining(self, discovered: Discovery) -> Discovery:
        """Return the discovered files without the claims that the builds replace."""
        files = []
        for file in discovered.files:
            sources = (name for name in file.sources if (name, file.path) not in self.replaced)
            files.append(file._replace(sources=tuple(sources)))
        return discovered._replace(files=files)


@lru_cache(maxsize=1024)
def mentions_kafka(text: Text) -> bool:
    """Return whether an input makes an overlay worth building."""
    return has_keyword(text.plain, ("kafka", "zookeeper", "confluent", "strimzi"))
