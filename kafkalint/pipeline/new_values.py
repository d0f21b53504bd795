"""New files with values for clusters that were judged without them: nothing may deploy these."""

from __future__ import annotations

import posixpath

from kafkalint.files import disk
from kafkalint.files.boundary import Boundary
from kafkalint.files.environment_files import NAMES, for_production, telling_word
from kafkalint.pipeline.comparison import Comparison, files_of
from kafkalint.pipeline.unjudged_files import text_of
from kafkalint.regex import regex

_VALUES = regex(
    r"(?:\.tfvars(?:\.json)?|\.env(?:\.[\w-]{1,99})?|(?:values|param).{0,200}\.(?:ya?ml|json)"
    r"|(?:^|/)prod(?:uction)?\.(?:[\w.-]{1,99}\.)?(?:ya?ml|json))\Z"
)
_MANIFESTS = (".yaml", ".yml", ".json")
_RELEASE = regex(r"\b(?:argoproj\.io|helm\.toolkit\.fluxcd\.io)/v\d")


def without(comparison: Comparison) -> dict[str, bytes]:
    """Contents with which these files change nothing.

    They are named for production, releases of Argo CD and Flux, or what only OpenTofu reads in the
    place of a file of Terraform.
    """
    entries = {file for cluster in comparison.production for file in files_of(cluster)[:1]}
    boundary = Boundary(base=comparison.revision)

    def is_new(path: str, earlier: str) -> bool:
        is_manifest = path.endswith(_MANIFESTS) and not earlier.endswith(_MANIFESTS)
        if is_manifest and _RELEASE.search(text_of(path, boundary)):
            return True
        was_one = _VALUES.search(earlier) and telling_word(earlier).lower() in NAMES
        if earlier == path or was_one or not _VALUES.search(path):
            return False
        nearest = max((posixpath.commonpath([path, entry]) for entry in entries), key=len)
        return bool(for_production([path], nearest))

    changes = comparison.changes.items() if entries else ()
    return {
        path: b"" for path, earlier in changes if path not in entries and is_new(path, earlier)
    } | {
        path: text_of(shadowed, boundary).encode()
        for path, earlier in changes
        if earlier != path and path.endswith(".tofu")
        if disk.exists(shadowed := path.removesuffix("ofu") + "f")
    }
