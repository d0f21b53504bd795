"""Loading of an operator's resources."""

from __future__ import annotations

from collections.abc import Container, Sequence

from kafkalint.model.kubernetes.objects import KubernetesObject
from kafkalint.readers.interface import Reading, SourceFile
from kafkalint.readers.kubernetes import helm, objects


def read(
    files: Sequence[SourceFile],
    reading: Reading,
    group: str,
    kinds: Container[str] = ("ConfigMap",),
) -> dict[str, list[KubernetesObject]]:
    """Return the resources of `group` or `kinds` by the directory that applies them."""
    by_folder: dict[str, list[KubernetesObject]] = {file.folder: [] for file in files}
    for file in files:
        manifest = objects.read(file.text)
        reading.notices.extend(manifest.problems(file.path, lambda text: group in text))
        mixes_units = file.text.built or helm.helmfile_environment(file)
        by_folder[file.folder] += [
            resource._replace(unit=file.unit) if mixes_units else resource
            for resource in manifest.objects
            if resource.group == group or resource.kind in kinds
        ]
    return by_folder
