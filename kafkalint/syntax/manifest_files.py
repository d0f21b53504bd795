"""File names of Kubernetes manifests and kustomizations, and the directories that they name."""

from kafkalint.core import paths
from kafkalint.core.regex import regex

PATCH_DEPTH = 3
"""The directory levels searched for the kustomization of a single file."""

ARGO_API = "argoproj.io/"
FLUX_API = "kustomize.toolkit.fluxcd.io/"

_KUSTOMIZATIONS = ("kustomization.yaml", "kustomization.yml", "Kustomization")

_ENDINGS = (".yaml", ".yml", ".json", ".tpl", ".tftpl", ".j2", ".tmpl", ".template")
_SOURCE_PATH = regex(r"\bpath:[ \t\"'\[]{0,9}([\w./-]+)")


def is_named_manifest(path: str) -> bool:
    """Return whether the path has the extension of a manifest or manifest template."""
    return path.lower().endswith(_ENDINGS)


def is_kustomization(path: str) -> bool:
    """Return whether the path has the file name of a kustomization."""
    return path.rpartition("/")[2] in _KUSTOMIZATIONS


def has_source_path(content: str, directory: str) -> bool:
    """Return whether the unparsed text of a Flux or Argo CD object has a directory as `path`."""
    absolute = paths.absolute(directory)
    sources = _SOURCE_PATH.findall(content)
    return any(absolute.endswith(f"/{paths.normalize(source)}") for source in sources)
