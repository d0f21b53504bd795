"""Loading of an operator's resources with their Kustomize changes."""

from __future__ import annotations

from collections.abc import Container, Sequence

from kafkalint.model.kubernetes.objects import KubernetesObject
from kafkalint.readers.interface import Reading, SourceFile, Workspace
from kafkalint.readers.kubernetes import kustomize, objects
from kafkalint.readers.kubernetes.kustomize import Overlays


def read(
    files: Sequence[SourceFile],
    workspace: Workspace,
    reading: Reading,
    group: str,
    kinds: Container[str] = ("ConfigMap",),
) -> tuple[dict[str, list[KubernetesObject]], Overlays]:
    """Return the resources of `group` or `kinds` by directory, and their kustomizations.

    Patch files are excluded.
    """
    by_folder: dict[str, list[KubernetesObject]] = {file.folder: [] for file in files}
    customized = kustomize.around(by_folder, workspace, reading)
    for file in files:
        manifest = objects.read(file.text)
        reading.notices.extend(manifest.problems(file.path, lambda text: group in text))
        if file.path not in customized.patch_files:
            by_folder[file.folder] += [
                customized.apply(resource)
                for resource in manifest.objects
                if resource.group == group or resource.kind in kinds
            ]
    return by_folder, customized
