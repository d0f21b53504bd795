"""Which files may be manifests, by their names alone."""

from __future__ import annotations

KUSTOMIZATIONS = ("kustomization.yaml", "kustomization.yml", "Kustomization")
"""What Kustomize calls its own files."""

_ENDINGS = (".yaml", ".yml", ".json", ".tpl", ".j2", ".tmpl", ".template")


def is_named_manifest(path: str) -> bool:
    """Whether the name is one that manifests and templates of them have."""
    return path.lower().endswith(_ENDINGS)


def is_kustomization(path: str) -> bool:
    """Whether the file lists what Kustomize puts together."""
    return path.rpartition("/")[2] in KUSTOMIZATIONS
