"""Notices: the information in a report that is not a finding."""

from typing import NamedTuple


class Notice(NamedTuple):
    """Something the reader should know that is no finding.

    `kind`: "unreadable" (a Kafka file that could not be read: the audit is incomplete),
    "skipped" (left out on purpose, and why), "unresolved", "permission",
    "compared" (the files that a running cluster was compared with),
    "suppression" (a comment that would accept a finding and does not count),
    "base" (the revision to compare with is not here),
    "bug" (a part of the audit crashed, see `bugs`).
    """

    kind: str
    path: str
    line: int
    message: str
