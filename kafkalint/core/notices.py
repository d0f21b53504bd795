"""Notices: the information in a report that is not a finding."""

from typing import Literal, NamedTuple

from kafkalint.core.visible import visible

NO_CLUSTER = "creates no cluster"
"""Marks the notice for a cluster that a count, a condition or a kustomization leaves out."""
MISSING_PATH = "of cluster '{}' does not exist"
"""Ends the notice for a path in the entry of a declared cluster that does not exist."""

NoticeKind = Literal[
    "unreadable",  # an input could not be read, so the audit is incomplete
    "permission",  # a request was denied, so the audit is incomplete
    "skipped",  # an input is excluded on purpose
    "unresolved",  # a value or reference could not be resolved
    "compared",  # the result of a comparison
    "suppression",  # a suppression has no effect
    "base",  # the base revision is missing
    "bug",  # a crash
    "hint",  # what to do if no cluster was found
]
"""What a notice is about."""


class Notice(NamedTuple):
    """A remark about the audit itself."""

    kind: NoticeKind
    path: str
    line: int
    message: str


def hint(message: str, path: str = "") -> Notice:
    """Return a notice with a next step for an audit that found no cluster."""
    return Notice("hint", visible(path), 0, message)
