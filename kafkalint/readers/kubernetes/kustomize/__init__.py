"""Building of Kustomize overlays, in which every value keeps its source position."""

from __future__ import annotations

from pathlib import PurePosixPath
from typing import NamedTuple

from kafkalint.core import crashes
from kafkalint.core.notices import Notice
from kafkalint.readers.interface import SourceFile, Workspace
from kafkalint.syntax.manifest_files import FLUX_API, is_kustomization
from kafkalint.workspace.discovery import Discovery
from kafkalint.workspace.exclusion import Excluded

PATCH_DEPTH = 3
"""The directory levels searched for the kustomization of a single file."""


class Overlays(NamedTuple):
    """The result of all builds.

    Attributes:
        built: A (reader name, file) pair for every claim of a built manifest.
        replaced: The (reader name, path) pairs of inputs, which are not read by themselves.
    """

    built: list[tuple[str, SourceFile]]
    replaced: set[tuple[str, str]]

    def remaining(self, discovered: Discovery) -> Discovery:
        """Return the discovered files without the claims that the builds replace."""
        files = []
        for file in discovered.files:
            sources = (name for name in file.sources if (name, file.path) not in self.replaced)
            files.append(file._replace(sources=tuple(sources)))
        return discovered._replace(files=files)


def build_overlays(
    discovered: Discovery, excluded: Excluded, workspace: Workspace, notices: list[Notice]
) -> Overlays:
    """Build the overlays that concern Kafka, and add notices for what is left out."""
    around = {
        str(folder)
        for path in discovered.named_files
        for folder in PurePosixPath(path).parents[:PATCH_DEPTH]
    }
    if any(is_kustomization(path) for folder in around for path in workspace.list(folder)) or any(
        is_kustomization(file.path) or FLUX_API.encode() in file.content
        for file in discovered.files
    ):
        from kafkalint.readers.kubernetes.kustomize import units

        with crashes.contained(notices, "finding the Kustomize overlays"):
            return units.build_all(discovered, excluded, workspace, notices)
    return Overlays([], set())
