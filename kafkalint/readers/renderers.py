"""The interface of the readers that produce manifests for other readers."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass, field

from kafkalint.core.notices import Notice
from kafkalint.model import Cluster
from kafkalint.readers.interface import Reading, SourceFile
from kafkalint.workspace.discovery import Claims, Discovery
from kafkalint.workspace.exclusion import Excluded
from kafkalint.workspace.workspace import Files


@dataclass(frozen=True)
class Selection:
    """The paths to check and the files of --values.

    `is_exact` means that `paths` list every file of the wanted units.
    """

    paths: Sequence[str]
    excluded: Excluded
    values: Sequence[str] = ()
    is_exact: bool = False

    def includes(self, path: str) -> bool:
        """Return whether a file is at or below one of the paths and is not excluded."""
        is_here = "." in self.paths and not path.startswith(("/", "../"))
        is_below = is_here or any(f"{path}/".startswith(f"{start}/") for start in self.paths)
        return is_below and not self.excluded.ignores(path)


@dataclass(frozen=True)
class Rendering:
    """The result of a renderer.

    Attributes:
        manifests: A (reader name, file) pair for every claim of a rendered manifest.
        reading: The clusters that need no manifests, and notices.
    """

    manifests: list[tuple[str, SourceFile]] = field(default_factory=list)
    reading: Reading = field(default_factory=Reading)

    def remaining(self, discovered: Discovery) -> Discovery:
        """Return the discovered files without the claims that the manifests replace."""
        return discovered

    def completed(self, cluster: Cluster) -> Cluster:
        """Return a cluster with what only the renderer knows about its manifests."""
        return cluster

    def unchecked(self, audited: Sequence[Cluster]) -> Iterable[Notice]:
        """Return notices for the inputs that were not rendered."""
        return ()


Renderer = Callable[[Discovery, Selection, Files, Claims, Sequence[SourceFile]], Rendering]
"""Its last argument holds the manifests that earlier renderers produced for it."""
