"""Files that may still deploy a cluster which a pull request seems to remove."""

from __future__ import annotations

import os
from collections.abc import Collection, Iterable, Iterator

from kafkalint.cli.pipeline.comparison import Comparison, files_of
from kafkalint.core import crashes
from kafkalint.core.errors import InputError
from kafkalint.core.notices import Notice
from kafkalint.core.regex import regex
from kafkalint.model import Cluster
from kafkalint.workspace import disk, git
from kafkalint.workspace.boundary import Boundary
from kafkalint.workspace.environment_files import DEVELOPMENT, telling_word

_DEPLOYS = regex(
    r"""(?xi) \.(?:ya?ml|json|tf|tofu|hcl|properties|env|sh|tgz|jsonnet|libsonnet|cue|gitmodules)\Z
    | (?:^|/)(?:kustomization|makefile|jenkinsfile|tiltfile|templates/.+)\Z"""
)
_ELSEWHERE = regex(
    rb"""(?xi) ^version\ https://git-lfs | ^\x1f\x8b | \bgit(?:@|::) | \bgithub\.com/ | \boci://
    | ^[\ \t]{0,9}url\ ?=
    | ://\S+(?://|\?|\.git|\.tgz|\.ya?ml|\.json) | \b(?:source|repo\w*)["']?\s*[:=]\s*["']?[^.\s]"""
)
"""What refers to manifests, charts and modules that are not here."""
_UNSEEN = regex(r"(module \S+) is not evaluated")
_BROKER = regex(
    rb"""(?i)listeners|kind["']?:\s*["']?Kafka\b|process.roles|broker.id|aws_msk_\w{0,20}cl"""
)


def notices(comparison: Comparison, gone: Collection[Cluster]) -> list[Notice]:
    """The first line of each file that may still deploy one of the clusters that are `gone`.

    It is new and refers elsewhere, or speaks of a broker in a file that nothing reads now.
    """
    own = {path: path for path in comparison.files_today(gone)}
    read = {file for cluster in comparison.report.clusters for file in files_of(cluster)}
    boundary = Boundary(base=comparison.revision)
    notices: list[Notice] = []
    for path, earlier in {**own, **comparison.changes}.items() if gone else ():
        if not _DEPLOYS.search(path) or not disk.exists(path):
            continue
        with crashes.contained(notices, "looking for a cluster that is gone", path):
            known = (git.committed(comparison.revision, earlier) if earlier else None) or b""
            if number := _trace(path, boundary, known, path in read):
                name = f"{min(each.name for each in gone)} of {comparison.revision}"
                message = f"{name} is gone, and this may deploy it: check what it renders"
                notices.append(Notice("unreadable", path, number, message))
    return notices


def of_unseen_modules(comparison: Comparison) -> Iterator[Notice]:
    """Calls of modules that the base lacks, as submodules or fetched ones, and that are gone.

    What they deployed is not known, so nothing that is new and not judged may take their place.
    """
    report = comparison.report
    today = {earlier: now for now, earlier in comparison.changes.items()}
    unseen, known = ({*_unseen(each.notices)} for each in (report, comparison.earlier))
    judged = [each for each in report.clusters if report.environment_of(each).is_production]
    files = {file for each in judged for file in files_of(each)}
    others = {*report.clusters}.difference(judged, comparison.before)
    for path, module, is_fetched in sorted(known):
        now = today.get(path, path)
        is_trial = telling_word(path).lower() in DEVELOPMENT
        if not is_trial and now not in files and (now, module, is_fetched) not in unseen:
            message = f"{module} of {comparison.revision} is gone, and may have been a cluster"
            yield Notice("unreadable" if others or unseen - known else "compared", path, 0, message)


def _unseen(notices: Iterable[Notice]) -> Iterator[tuple[str, str, bool]]:
    """The file and the name of each call, and whether `terraform init` fetches its module."""
    for each in notices:
        if each.kind == "unresolved" and (match := _UNSEEN.match(each.message)):
            yield os.path.relpath(each.path), match[1], "terraform init" in each.message


def _trace(path: str, boundary: Boundary, earlier: bytes, is_read: bool) -> int:
    """The first line that newly refers elsewhere, or is about an unread broker; 0 for none."""
    try:
        content = boundary.content_for_others(path)
    except (InputError, OSError):
        content = b"\0"
    lines = [b"listeners"] if disk.is_binary(content) else content.splitlines()  # perhaps
    old = {*earlier.splitlines()}
    for number, line in enumerate(lines, 1):
        if (line not in old and _ELSEWHERE.search(line)) or (not is_read and _BROKER.search(line)):
            return number
    return 0
