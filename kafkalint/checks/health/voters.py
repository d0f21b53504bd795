"""Checks that the voters of a running quorum follow its leader."""

from __future__ import annotations

from kafkalint.checks import Problem, Problems, check
from kafkalint.facts.health.running_cluster import SILENT_SECONDS, is_lagging
from kafkalint.model import Member


@check
def voter_state(member: Member) -> Problems:
    """Yield a problem if the voter is disconnected or far behind."""
    if not is_lagging(member).need():
        return
    silent = member.silent
    if silent.or_else(0) > SILENT_SECONDS:
        yield Problem("disconnected", seconds=round(silent.data))
    elif silent.is_known or (silent.is_unknown and member.lag.is_known):
        yield Problem("lagging", records=member.lag)
    else:
        yield Problem("never-connected")
