"""Selection of the kustomizations that are applied, as opposed to their bases."""

from __future__ import annotations

import posixpath
from collections.abc import Iterator
from contextlib import suppress
from pathlib import PurePosixPath

from kafkalint.core.errors import InputError
from kafkalint.readers.kubernetes.kustomize import PATCH_DEPTH, flux
from kafkalint.readers.kubernetes.kustomize.kustomizations import Kustomization, Loader
from kafkalint.syntax.manifest_files import FLUX_API, is_kustomization
from kafkalint.workspace.discovery import Discovery
from kafkalint.workspace.environment_files import environment_of, environment_word

_LISTING_KEYS = {"apiVersion", "kind", "metadata", "resources", "bases"}


def find(discovered: Discovery, loader: Loader) -> list[Kustomization]:
    """Return the kustomizations at or around the discovered files that are entry points."""
    folders = {
        posixpath.dirname(file.path) or "."
        for file in discovered.files
        if is_kustomization(file.path)
    }
    folders.update(_owning_folders(discovered, loader))
    local = [*filter(None, map(loader.kustomization, sorted(folders)))]
    by_flux = [*_flux_kustomizations(discovered, local, loader)]
    overlays = [item for item in by_flux if not _only_lists(item)]
    applied = {item.folder for item in by_flux if _only_lists(item)}
    applied |= {*loader.workspace.declared.paths} - {item.folder for item in overlays}
    candidates = [item for item in local if not _lists_environments(item, loader)]
    reached = {item: set(loader.closure(item)) for item in (*candidates, *overlays)}
    used = {
        base
        for user, included in reached.items()
        for base in included
        if user not in reached.get(base, ())  # a cycle is built, and so reported
        if user in overlays or not _is_other_environment(base, user)
    }
    return [item for item in candidates if item not in used or item.folder in applied] + overlays


def _owning_folders(discovered: Discovery, loader: Loader) -> Iterator[str]:
    for path in discovered.named_files:
        for folder in map(str, PurePosixPath(path).parents[:PATCH_DEPTH]):
            owner = loader.kustomization(folder)
            if owner and (path in owner.files or path in owner.includes):
                yield folder


def _flux_kustomizations(
    discovered: Discovery, local: list[Kustomization], loader: Loader
) -> Iterator[Kustomization]:
    """Yield the Flux Kustomizations, except those that an overlay may patch in turn."""
    paths = {file.path for file in discovered.files if FLUX_API.encode() in file.content}
    for overlay in local if paths else ():
        if any(key.startswith("patches") for key in overlay.root.entries):
            for layer in loader.closure(overlay):
                paths.difference_update(layer.includes, layer.files)
    for path in sorted(paths):
        with suppress(InputError):
            yield from filter(None, (flux.read(root, loader) for root in loader.documents(path)))


def _only_lists(kustomization: Kustomization) -> bool:
    return kustomization.root.entries.keys() <= _LISTING_KEYS


def _environment(kustomization: Kustomization, other: Kustomization) -> str:
    """Return the environment in the part of a directory's path that the other does not share."""
    word = environment_word(posixpath.relpath(kustomization.folder, other.folder).lstrip("./"))
    return environment_of(word)


def _lists_environments(kustomization: Kustomization, loader: Loader) -> bool:
    """Return whether a kustomization merely collects the overlays of several environments."""
    environments = {_environment(base, kustomization) for base in loader.bases(kustomization)}
    return _only_lists(kustomization) and len(environments - {""}) > 1


def _is_other_environment(base: Kustomization, user: Kustomization) -> bool:
    """Return whether a base is also deployed, as production is if staging is derived from it."""
    own = _environment(base, user)
    if not own or "base" in posixpath.basename(base.folder):
        return False
    are_siblings = posixpath.dirname(base.folder) == posixpath.dirname(user.folder)
    return are_siblings or (own == "production" and _environment(user, base) not in ("", own))
