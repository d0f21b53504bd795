"""Audit files, and attach to each finding the file edits that fix it, as `--edits` does."""

from collections.abc import Sequence

from kafkalint.audit import Options, audit_with_sources, with_edits
from kafkalint.engine.report import Report


def audit_with_edits(paths: Sequence[str], options: Options) -> Report:
    """Audit the files at `paths`, and verify the edits of all findings."""
    return with_edits(*audit_with_sources(paths, options))
