"""The directories that Flux Kustomizations and Argo CD Applications apply, with their options."""

import posixpath
from collections.abc import Iterator
from dataclasses import dataclass, replace
from fnmatch import fnmatchcase

from kafkalint.core import paths
from kafkalint.core.regex import regex
from kafkalint.interpreters.key_tables import has_effect, key_table
from kafkalint.model.inputs import Caveat, Destination, Owner
from kafkalint.model.kubernetes.objects import SYNC_OPTIONS, disables_pruning, keeps_in_argo_cd
from kafkalint.readers.kubernetes.destinations import destination_of
from kafkalint.syntax.manifest_files import ARGO_API, FLUX_API
from kafkalint.syntax.tree_node import Mapping, MappingEntry, Node, Scalar
from kafkalint.workspace.file_search import alternatives

_PARAMETER = regex(r"\$\{[^{}]*\}|\{\{[^{}]*\}\}")
_PATCH_KEYS = ("patches", "components")
_FLUX_KEYS = (*_PATCH_KEYS, "images", "namePrefix", "nameSuffix", "targetNamespace", "postBuild")


@dataclass(frozen=True)
class Source:
    """The spec of a Flux Kustomization, or one source of an Argo CD Application.

    Attributes:
        application: The name of the resource.
        destination: Where Argo CD applies it; None for Flux.
        namespace: The `metadata.namespace` of a Flux Kustomization; "" if not set or unknown.
        is_kept: Whether Flux leaves the resource in place when its manifest is removed.
        is_conditional: Whether it is in a template that adds or omits lines.
        prunes: Whether the objects that leave it are deleted without a confirmation.
        manifest: The whole resource, if it has one.
    """

    spec: Mapping
    application: str
    is_flux: bool
    destination: Destination | None = None
    namespace: str = ""
    is_kept: bool = False
    is_conditional: bool = False
    prunes: bool = False
    manifest: Mapping | None = None

    @property
    def identity(self) -> Owner:
        """The kind, name and namespace of the resource."""
        kind = "Kustomization" if self.is_flux else "Application"
        return Owner(kind, self.application, self.namespace)

    def deletes(self, removed: Node) -> bool:
        """Return whether it deletes an object whose manifest is removed."""
        if self.is_flux:
            return self.prunes and not disables_pruning(removed)
        options = removed.word("metadata", "annotations", SYNC_OPTIONS)
        return self.prunes and not keeps_in_argo_cd(options.split(","))

    @property
    def prunes_on_deletion(self) -> bool:
        """Whether Flux deletes its objects with it.

        Source: `finalizerShouldDeleteResources` in fluxcd/kustomize-controller.
        """
        if not self.is_flux or self.spec.word("suspend") == "true":
            return False
        policy = self.spec.word("deletionPolicy")
        return self.prunes if policy in ("", "MirrorPrune") else policy != "Orphan"

    @property
    def default_namespace(self) -> str:
        """The namespace that Argo CD gives to resources without one; "" if unknown."""
        return self.destination.namespace if self.destination else ""

    @property
    def server(self) -> str:
        """The URL or the name of the Kubernetes cluster to which Argo CD applies it, or ""."""
        if self.destination is None:
            return ""
        return self.destination.server or self.destination.name

    @property
    def path(self) -> str:
        """The applied directory, relative to the root of its repository."""
        return posixpath.normpath(self.spec.word("path").strip("/"))

    @property
    def changes(self) -> list[MappingEntry]:
        """The options that are evaluated like those of a kustomization."""
        if self.is_flux:
            entries = [self.spec.entry(key) for key in _FLUX_KEYS]
        else:
            entries = [self.spec.entry("kustomize", key) for key in _PATCH_KEYS]
        return list(filter(None, entries))

    @property
    def is_recursive(self) -> bool:
        """Whether it may apply the manifests in subdirectories that no kustomization lists."""
        if self.is_flux or "plugin" in self.spec:
            return True
        return self.spec.word("directory", "recurse") == "true"

    def may_have_same_server(self, other: Source) -> bool:
        """Return False if Argo CD applies two sources to different Kubernetes clusters."""
        first, second = self.destination, other.destination
        if first is None or second is None:
            return True
        if first.server and second.server:
            return first.server == second.server
        return first.name == second.name or not (first.name and second.name)

    def names(self, directory: str) -> bool:
        """Return whether its path, with any values for its parameters, may be a directory."""
        return _may_be(self.path, directory)

    def has_component(self, directory: str) -> bool:
        """Return whether one of the components that it adds may be a directory."""
        keys = ("components",) if self.is_flux else ("kustomize", "components")
        for item in self.spec.sequence(*keys) or ():
            if isinstance(item, Scalar):
                path = posixpath.normpath(posixpath.join(self.path, item.text))
                if _may_be(path, directory):
                    return True
        return False

    def open_keys(self) -> tuple[Caveat, ...]:
        """Return the keys that are never evaluated."""
        table = key_table("flux-kustomization" if self.is_flux else "argo-source")
        return table.caveats(self.spec)

    def patch_keys(self) -> Iterator[Caveat]:
        """Yield its patches and components, which are caveats unless it was built."""
        for entry in self.changes:
            if entry.key.text in _PATCH_KEYS and (self.is_conditional or has_effect(entry.value)):
                yield Caveat(entry.key.text, entry.origin)
        options = self.spec.entry("kustomize")
        if options and self.is_conditional and not isinstance(options.value, Mapping):
            yield Caveat("kustomize", options.origin)

    def rejecting_filter(self, path: str) -> Caveat | None:
        """Return the `directory.include` or `exclude` that may leave out a file below its path."""
        return next((caveat for caveat, _ in self._rejections(path)), None)

    def filters_out(self, path: str) -> bool:
        """Return whether `directory.include` or `exclude` is known to leave out a file."""
        return any(is_certain for _, is_certain in self._rejections(path))

    def _rejections(self, path: str) -> Iterator[tuple[Caveat, bool]]:
        """Yield the filters that may leave out a file, and whether each certainly does.

        A pattern matches the relative path, and its `*` also matches slashes
        (`getPotentiallyValidManifestFile` in Argo CD's repository server).
        """
        if "directory" not in self.spec:
            return
        directory = next(filter(self.names, paths.parents(path)), ".")
        name = paths.relative(path, directory)
        for key, must_match in (("exclude", False), ("include", True)):
            entry = self.spec.entry("directory", key)
            if entry is None or not has_effect(entry.value):
                continue
            text = self.spec.word("directory", key)
            patterns = alternatives(text) if text and not has_parameter(text) else None
            if patterns is None or any(fnmatchcase(name, item) for item in patterns) != must_match:
                yield Caveat(f"directory.{key}", entry.origin), patterns is not None


def _may_be(path: str, directory: str) -> bool:
    pattern = "*/" + _PARAMETER.sub("*", path)
    if not pattern.strip("*/"):
        return False  # Nothing shows what it applies.
    return fnmatchcase(paths.absolute(directory), pattern)


def sources_of(document: Node) -> Iterator[Source]:
    """Yield the sources with a path, if a document is a Kustomization or an Application."""
    api_version = document.word("apiVersion")
    spec = document.mapping("spec")
    if spec is not None and api_version.startswith(FLUX_API) and spec.word("path"):
        namespace = document.word("metadata", "namespace")
        yield Source(
            spec,
            application=document.word("metadata", "name"),
            is_flux=True,
            namespace="" if has_parameter(namespace) else namespace,
            is_kept=disables_pruning(document),
            prunes=spec.word("prune") == "true",
            manifest=document if isinstance(document, Mapping) else None,
        )
    elif api_version.startswith(ARGO_API):
        yield from argo_sources(document)


def argo_sources(application: Node) -> Iterator[Source]:
    """Yield the sources with a path of an Application, or of one that a set generates."""
    single = [
        application.get("spec", "source"),
        application.get("spec", "sourceHydrator", "drySource"),
    ]
    name = application.word("metadata", "name")
    for spec in application.sequence("spec", "sources") or single:
        if not isinstance(spec, Mapping) or not spec.word("path"):
            continue
        destination = destination_of(application)
        if "plugin" in spec or spec.word("kustomize", "namespace"):
            destination = replace(destination, namespace="")
        if spec.word("directory", "include") or spec.word("directory", "exclude"):
            destination = replace(destination, is_certain=False)
        yield Source(
            spec,
            name,
            is_flux=False,
            destination=destination,
            prunes=_prunes_automatically(application),
            manifest=application if isinstance(application, Mapping) else None,
        )


def _prunes_automatically(application: Node) -> bool:
    """Source: the pages "Automated Sync Policy" and "Sync Options" of Argo CD's user guide."""
    policy = application.mapping("spec", "syncPolicy")
    if policy is None or policy.word("automated", "enabled") == "false":
        return False
    options = [
        item.text for item in policy.sequence("syncOptions") or () if isinstance(item, Scalar)
    ]
    return policy.word("automated", "prune") == "true" and not keeps_in_argo_cd(options)


def has_parameter(path: str) -> bool:
    """Return whether a source's path has a variable of Flux or a parameter of Argo CD."""
    return _PARAMETER.search(path) is not None
