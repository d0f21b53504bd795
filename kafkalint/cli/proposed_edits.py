"""The edits that `fix` and `explain REQUIREMENT PATH` propose, with their diffs and open items."""

from __future__ import annotations

import logging
from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import nullcontext
from dataclasses import replace

from kafkalint.audit import Audit, Options, audit_with_sources
from kafkalint.core import log
from kafkalint.core.requirement_ids import RequirementId
from kafkalint.engine.cluster_names import display_names
from kafkalint.fixes.editing.diff import Patch, unified_diff
from kafkalint.fixes.editing.hcl_edits import keep_alignment
from kafkalint.fixes.new_cluster import skipped_clusters
from kafkalint.fixes.rounds import Consent, Outcome
from kafkalint.reporters import _language
from kafkalint.reporters._language import listed, say
from kafkalint.reporters.text.paint import Paint
from kafkalint.workspace import disk

_logger = logging.getLogger(__name__)


def fix_paths(
    paths: Sequence[str],
    options: Options,
    consent: Consent,
    requirements: Collection[RequirementId],
    *,
    is_preview: bool = False,
) -> Outcome:
    """Return the edits of the selected rules and of `requirements`, without writing them."""
    # Deferred, because `check` imports this module to offer `fix` with the same options.
    from kafkalint.fixes.targets.apply import reach_targets

    options = replace(options, writes=True)
    unfiltered = replace(options, select=(), ignore=())
    is_repetition = is_preview

    def audit_selected(contents: Mapping[str, bytes]) -> Audit:
        # Only the first audit is logged: each edit is followed by another.
        nonlocal is_repetition
        with log.muted() if is_repetition else nullcontext():
            is_repetition = True
            return audit_with_sources(paths, replace(options, contents=contents))

    def audit_unfiltered(contents: Mapping[str, bytes]) -> Audit:
        with log.muted():
            return audit_with_sources(paths, replace(unfiltered, contents=contents))

    with log.timed(_logger, "stage fix, with its audits"):
        fixed = reach_targets(
            audit_selected,
            audit_unfiltered,
            consent,
            requirements,
            is_new=options.is_new,
            is_preview=is_preview,
            language=_language.current(),
        )
    aligned = {}
    for path, content in fixed.contents.items():
        original = disk.content(path) if disk.exists(path) else b""
        aligned[path] = keep_alignment(path, original, content)
    return fixed._replace(contents=aligned)


def patch(fixed: Outcome, path: str) -> Patch:
    """Return the diff of an edited or created file."""
    old = disk.content(path) if disk.exists(path) else None
    return unified_diff(
        path, old, fixed.contents[path], fixed.first, fixed.sources.sensitive_variables
    )


def unsupported_lines(fixed: Outcome, paint: Paint) -> Iterator[str]:
    """Yield the notices about clusters whose target configuration cannot be written."""
    for notice in fixed.unsupported:
        yield from paint.wrap(notice, 0, 2)


def skipped_lines(fixed: Outcome, paint: Paint) -> Iterator[str]:
    """Yield the clusters that `fix --new` skips, each with the shared files that it edits."""
    report = fixed.first
    names = display_names(report.clusters)
    lines: list[str] = []
    for cluster in skipped_clusters(report):
        lines += paint.wrap(names[cluster], 2, 4)
        if shared_files := sorted(cluster.used_files.intersection(fixed.contents)):
            lines += paint.wrap(say("fixing.shared-files", paths=listed(shared_files)), 4)
    yield from paint.titled(say("fixing.skipped"), lines)


def open_items(fixed: Outcome, paint: Paint, last_steps: Sequence[str] = ()) -> Iterator[str]:
    """Yield the steps that were not written, and the numbered list of what the user supplies."""
    obstacles = [line for text in fixed.obstacles for line in paint.wrap(text, 2, 4)]
    yield from paint.titled(say("fixing.not-written"), obstacles)
    lines = []
    for number, instruction in enumerate((*fixed.instructions, *last_steps), 1):
        first, *rest = paint.prose(instruction, 5)
        lines += [f"{number:3}. {first.lstrip()}", *rest]
    yield from paint.titled(say("fixing.supply"), lines)
