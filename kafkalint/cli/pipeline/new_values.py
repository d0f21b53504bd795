"""New files with values for clusters that were judged without them: nothing may deploy these."""

from __future__ import annotations

import posixpath
from collections.abc import Iterator
from itertools import islice

from kafkalint.cli.pipeline.comparison import Comparison, files_of
from kafkalint.cli.pipeline.unjudged_files import text_of
from kafkalint.core.notices import Notice
from kafkalint.core.regex import regex
from kafkalint.workspace import disk
from kafkalint.workspace.boundary import Boundary
from kafkalint.workspace.environment_files import NAMES, for_production, telling_word

_VALUES = regex(
    r"(?:\.tfvars|\.json|\.env(?:\.[\w-]{1,99})?|(?:values|param).{0,200}\.ya?ml"
    r"|(?:^|/)prod(?:uction)?\.(?:[^/]{1,200}\.)?ya?ml)\Z"
)
_MANIFESTS = (".yaml", ".yml", ".json")
_RELEASE = regex(r"\b(?:argoproj\.io|helm\.toolkit\.fluxcd\.io)/v\d")


def without(comparison: Comparison) -> dict[str, bytes]:
    """Contents with which these files change nothing.

    They are named for production, releases of Argo CD and Flux, or what only OpenTofu reads.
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
    new = {path: b"" for path, earlier in changes if path not in entries and is_new(path, earlier)}
    return new | dict(_of_opentofu(comparison, boundary))


def _of_opentofu(comparison: Comparison, boundary: Boundary) -> Iterator[tuple[str, bytes]]:
    """New files that Terraform does not read, each with what it reads instead."""
    for now, earlier in comparison.production.items():
        own, known = {*files_of(now)}, comparison.files_today([earlier])
        lost = {posixpath.basename(path): path for path in sorted(known - own)}
        is_first = not any(".tofu" in path for path in known)
        for path in (each for each in own - known if ".tofu" in each):
            if other := lost.get(posixpath.basename(path).replace(".tofu", ".tf")):
                yield path, text_of(other, boundary).encode()
            elif is_first:
                yield path, b""


def of_terraform_init(comparison: Comparison) -> Iterator[Notice]:
    """The first changed file among those that `terraform init` writes, and may write anew."""
    paths = (path for path in comparison.changes if "/.terraform/" in f"/{path}")
    for path in islice(filter(disk.exists, paths), bool(comparison.production)):
        yield Notice("unreadable", path, 0, "Terraform writes this file: remove it from Git")


def no_longer_read(comparison: Comparison) -> Iterator[Notice]:
    """Files of values for production that are still there, and that no cluster gets any more."""
    used = {file for each in comparison.report.clusters for file in each.used_files}
    earlier = {file for each in comparison.production.values() for file in each.used_files}
    for path in sorted(earlier - used):
        is_named = telling_word(posixpath.basename(path)).lower() in NAMES
        if is_named and _VALUES.search(path) and disk.exists(path):
            message = f"it gives values to a cluster in {comparison.revision}, and is not read now"
            yield Notice("unreadable", path, 0, message)
