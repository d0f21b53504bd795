"""The Flux and Argo CD resources that apply the files of a cluster."""

from __future__ import annotations

import posixpath
from collections.abc import Iterator, Sequence

from kafkalint.model import Cluster
from kafkalint.model.inputs import GitOps
from kafkalint.readers.interface import Workspace, read_or_none
from kafkalint.syntax import tree_node, yaml
from kafkalint.syntax.manifest_files import FLUX_API, is_kustomization
from kafkalint.workspace.discovery import ClaimedFile

_APIS = (FLUX_API, "argoproj.io/")


class Applications:
    """The files with Flux Kustomizations or Argo CD Applications, parsed when they are needed."""

    def __init__(self, files: Sequence[ClaimedFile], workspace: Workspace) -> None:
        self._workspace = workspace
        self._files = [file for file in files if any(api.encode() in file.content for api in _APIS)]
        self._kustomizations = [file for file in files if is_kustomization(file.path)]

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
        absolute = posixpath.abspath(directory)
        if not _mentions(file, absolute):
            return False
        return any(absolute.endswith(f"/{path}") for path in self._source_paths(file))

    def _source_paths(self, file: ClaimedFile) -> Iterator[str]:
        """Yield the applied directories, relative to the root of their repository."""
        for document in self._documents(file):
            spec = document.mapping("spec")
            if spec is None or not document.word("apiVersion").startswith(_APIS):
                continue
            for source in (spec, spec.get("source"), *(spec.sequence("sources") or ())):
                if source and source.word("path"):
                    yield posixpath.normpath(source.word("path")).lstrip("/")

    def _is_listed(self, path: str) -> bool:
        candidates = (file for file in self._kustomizations if _mentions(file, path))
        return any(path in self._resources(file) for file in candidates)

    def _resources(self, kustomization: ClaimedFile) -> Iterator[str]:
        directory = posixpath.dirname(kustomization.path)
        for document in self._documents(kustomization):
            for item in document.sequence("resources") or ():
                if isinstance(item, tree_node.Scalar):
                    yield posixpath.normpath(posixpath.join(directory, item.text))

    def _documents(self, file: ClaimedFile) -> list[tree_node.Node]:
        text = read_or_none(self._workspace, file.path)
        return list(yaml.roots(text)) if text else []


def _mentions(file: ClaimedFile, path: str) -> bool:
    return posixpath.basename(path).encode(errors="replace") in file.content
