"""Flux Kustomizations, which change a directory as an overlay does."""

from __future__ import annotations

import posixpath
import re
from collections.abc import Iterator
from pathlib import PurePosixPath

from kafkalint.core.regex import regex
from kafkalint.readers.kubernetes.kustomize import trees
from kafkalint.readers.kubernetes.kustomize.kustomizations import Kustomization, Loader
from kafkalint.readers.kubernetes.kustomize.resources import Build
from kafkalint.syntax.manifest_files import FLUX_API
from kafkalint.syntax.tree_node import Mapping, Node, Scalar

_CHANGES = (
    *("patches", "images", "components"),
    *("namePrefix", "nameSuffix", "targetNamespace", "postBuild"),
)
_VARIABLE = regex(r"(?<!\$)\$\{(\w++)(?::?[=-]([^${}]*+))?\}")
_MAX_FOLDERS = 1000


def read(document: Node, loader: Loader) -> Kustomization | None:
    """Convert a Flux Kustomization, or return None if its directory is not in these files."""
    spec = document.mapping("spec")
    if spec is None or not document.word("apiVersion").startswith(FLUX_API):
        return None
    path, workspace = spec.word("path").strip("/"), loader.workspace
    if path in ("", "."):  # usually the root of another repository
        return None
    repository = workspace.repository(spec.path)
    for parent in reversed(PurePosixPath(spec.path).parents):
        if parent.is_absolute() and not parent.is_relative_to(repository):
            continue
        folder = posixpath.normpath(parent / path)
        if names := [posixpath.relpath(name, folder) for name in _contents(folder, loader)]:
            root = trees.mapping(spec, filter(None, map(spec.entry, _CHANGES)))
            root = trees.with_field(root, "namespace", spec.get("targetNamespace"))
            resources = trees.sequence(spec, (trees.string(name, spec) for name in names))
            return Kustomization(folder, trees.with_field(root, "resources", resources))
    return None


def _contents(top: str, loader: Loader) -> Iterator[str]:
    """Yield the manifests below a directory, and the directories that have a kustomization."""
    folders, workspace = [top], loader.workspace
    for folder in folders:
        if loader.kustomization(folder):
            yield folder
            continue
        yield from (path for path in workspace.list(folder) if path.endswith((".yaml", ".yml")))
        if len(folders) < _MAX_FOLDERS:
            folders += workspace.folders(folder)


def substitute(build: Build, post_build: Mapping) -> None:
    """Replace the variables of `postBuild`. Those that `substituteFrom` may set stay unknown."""
    has_sources = bool(post_build.sequence("substituteFrom"))

    def text(match: re.Match[str]) -> str:
        default = match[0] if has_sources or match[2] is None else match[2]
        result = post_build.word("substitute", match[1]) or default
        build.budget.write(len(result))
        return result

    def expand(old: Scalar) -> Scalar:
        build.budget.spend()
        new, whole = _VARIABLE.sub(text, old.text), _VARIABLE.fullmatch(old.text)
        at = (post_build.get("substitute", whole[1]) if whole else None) or old
        return old if new == old.text else Scalar(at.path, at.span, new, old.style)

    for index in build.find(lambda resource: resource.kind != "CustomResourceDefinition"):
        root = build.resources[index].root
        keys = ("labels", "annotations")
        if all(root.word("metadata", key, f"{FLUX_API}substitute") != "disabled" for key in keys):
            changed = trees.map_scalars(root, expand)
            build.set(index, changed if isinstance(changed, Mapping) else root)
