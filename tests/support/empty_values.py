"""Find report texts in which a placeholder was filled with an empty value."""

import re
from collections.abc import Iterator

from kafkalint.engine.report import Report
from kafkalint.reporters import readiness

_GAP = re.compile(
    r"""
      (?<!\w)(?:\[\]|\(\)|``)  # brackets around nothing, unlike listeners[]
    | \w[ ][.,;)](?:\s|$)      # punctuation after a space
    | (?<!\S):\d{1,3}\b        # a line without its file
    | \w[ ]{2}\w | ^[ ] | [ ]$
    """,
    re.VERBOSE,
)


def texts_with_gaps(report: Report) -> list[str]:
    """Return the report's texts in which a placeholder seems to be empty, such as "port ."."""
    return [text for text in _texts(report) if _GAP.search(text)]


def _texts(report: Report) -> Iterator[str]:
    for finding in (*report.findings, *report.changes):
        yield finding.message
        yield finding.short_fix
    yield from (notice.message for notice in report.notices)
    yield from (str(check.reason) for check in report.undecided)
    for cluster in report.clusters:
        yield from readiness.cluster_details(cluster)
        for row in readiness.rows(report, cluster):
            yield row.evidence
            yield row.hint
