"""Detection of cron, logrotate and tmpfiles.d jobs that delete old files."""

from __future__ import annotations

import posixpath
from collections.abc import Iterator

from kafkalint.core.regex import regex
from kafkalint.model.host_setup import CleanupJob
from kafkalint.syntax.text import Lines, Text

_FIND = regex(r"\bfind\s+[\"']?(?P<folder>/[\w./-]+)(?P<how>[^\n]*)")
_BY_AGE = regex(r"-(?:[mca]time|[mca]min|size|newer)\b")
_DELETING = regex(r"-delete\b|\brm\b")
_NAME = regex(r"-i?name\s+[\"']?([^\s\"']+)")
_REMOVED = regex(r"\brm\s+(?:-\w+\s+)*[\"']?(?P<folder>/[\w./-]+)")
_ROTATED = regex(r"(?m)^[ \t]*[\"']?(?P<folder>/[\w./-]+)/\*/(?P<name>[\w.*-]+)[\"']?[^\n=]*$")
_TEMPORARY = regex(r"(?m)^[dDeqQv][!+=~^$-]*\s+(?P<folder>/[\w./-]+)(?:\s+\S+){3}\s+~?\d")
"""A line of tmpfiles.d with an age."""


def cleanup_jobs(text: Text) -> Iterator[CleanupJob]:
    """Yield the jobs in a script or configuration file that delete old files."""
    cleanups = []
    for line in _FIND.finditer(text.content):
        if _BY_AGE.search(line["how"]) and _DELETING.search(line["how"]):
            named = _NAME.search(line["how"])
            cleanups.append((line, named[1] if named else "*"))
    if "logrotate" in text.path:
        cleanups += [(line, line["name"]) for line in _ROTATED.finditer(text.content)]
    if "tmpfiles" in text.path:
        cleanups += [(line, "*") for line in _TEMPORARY.finditer(text.content)]
    if "cron" in text.path:
        cleanups += [(line, "*") for line in _REMOVED.finditer(text.content)]
    for line, name in cleanups:
        place = Lines(text).origin(*line.span("folder"))
        yield CleanupJob(posixpath.normpath(line["folder"]), name, place)
