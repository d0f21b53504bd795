"""The register of exceptions: what an audit accepts, and where that is written."""

from typing import Literal, NamedTuple

from kafkalint.engine.suppression import Match
from kafkalint.engine.suppression.comments import Comment
from kafkalint.engine.suppression.expiry import split_date


class Row(NamedTuple):
    """An accepted result in one cluster, or a setting that narrows the audit.

    The fields are those of `exceptions` in the JSON report. One that does not apply is None.

    Attributes:
        cluster: The ID of the cluster.
        subject: What the result is about, or the key of the setting.
        path: The file with the comment, the entry or the setting.
        until: The last day on which it counts, as "2027-01-31".
        value: The data of a setting. For `variables`, it is the list of their names.
    """

    kind: Literal["comment", "entry", "policy", "baseline", "setting"]
    rule: str | None
    cluster: str | None
    subject: str
    path: str
    line: int | None = None
    reason: str | None = None
    owner: str | None = None
    until: str | None = None
    value: object = None


class Register(NamedTuple):
    """What the register shows besides the findings that a report accepts.

    Attributes:
        policy: The path of the policy, or "".
        commit: The ID of the audited commit, with "-dirty" if a file differs from it; or "".
        commit_date: The day of that commit, as "2027-01-31"; or "".
        baseline: The path of the baseline, or "".
        rows: The settings, and the unknown results that the policy accepts. They are not redacted.
    """

    policy: str = ""
    commit: str = ""
    commit_date: str = ""
    baseline: str = ""
    rows: tuple[Row, ...] = ()


def suppression_row(match: Match, rule: str, cluster: str, subject: str) -> Row:
    """Return the row for a result that a comment or an entry accepts."""
    suppression = match.suppression
    reason, until = split_date(suppression.reason)
    row = Row("comment", rule, cluster, subject, match.path, suppression.number, reason)
    row = row._replace(until=until or None)
    if isinstance(suppression, Comment):
        return row
    return row._replace(
        kind="policy" if suppression.policy else "entry", owner=suppression.owner or None
    )
