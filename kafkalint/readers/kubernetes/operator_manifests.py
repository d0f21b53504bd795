"""The resources of an operator, as manifests and what Kustomize changes in them describe them."""

from __future__ import annotations

from collections.abc import Container, Sequence

from kafkalint.model.kubernetes.objects import KubernetesObject
from kafkalint.readers.interface import Reading, SourceFile, Workspace
from kafkalint.readers.kubernetes import kustomize, objects
from kafkalint.readers.kubernetes.kustomize import Customized


def read(
    files: Sequence[SourceFile],
    workspace: Workspace,
    reading: Reading,
    group: str,
    kinds: Container[str] = ("ConfigMap",),
) -> tuple[dict[str, list[KubernetesObject]], Customized]:
    """The resources of an API group or of `kinds` by their folders, without patches."""
    by_folder: dict[str, list[KubernetesObject]] = {file.folder: [] for file in files}
    customized = kustomize.around(by_folder, workspace, reading)
    for file in files:
        manifest = objects.read(file.text)
        reading.notices.extend(manifest.problems(file.path, lambda text: group in text))
        if file.path not in customized.patch_files:
            by_folder[file.folder] += [
                customized.apply(each)
                for each in manifest.objects
                if each.group == group or each.kind in kinds
            ]
    return by_folder, customized
