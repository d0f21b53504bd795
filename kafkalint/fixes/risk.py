"""Classification of edits by the harm that they can do to a running cluster."""

from __future__ import annotations

from collections.abc import Container
from dataclasses import dataclass
from enum import Enum

from kafkalint.engine.findings import Finding
from kafkalint.fixes.changes import Change, changes
from kafkalint.model.facts.storage.data_directories import all_directories, is_persistent

HARMLESS_RULES = frozenset(
    {
        "alert-missing-consumer-lag",
        "alert-missing-offline-partitions",
        "alert-missing-recommended",
        "alert-missing-under-replicated",
        "no-deletion-protection",
        "no-restart-or-healthcheck",
        "recovery-single-threaded",
        "stop-grace-period-short",
        "system-limit-low",
        "unclean-leader-election-enabled",
        "volume-deleted-with-cluster",
    }
)
"""Rules whose edits do no more to a running cluster than restart its brokers."""

_DESTRUCTIVE_KEY_PARTS = (
    *("retention", "cleanup.policy"),
    *("log.dir", "datadir", "datalogdir", "data.dir", "volumes"),
    *("in.cluster", "cluster.name"),  # MSK replaces the cluster when these change
)


class Risk(Enum):
    """The worst that the edits of a finding can do to a running cluster."""

    HARMLESS = "harmless"
    UNSAFE = "unsafe"
    DESTRUCTIVE = "destructive"


@dataclass(frozen=True)
class Consent:
    """The edits that the user allows beyond the harmless ones.

    Attributes:
        unsafe: Whether `--unsafe` was given.
        selected: The rule ids given with `--select`.
    """

    unsafe: bool = False
    selected: Container[str] = ()

    def allows(self, finding: Finding) -> bool:
        """Return whether the edits of `finding` may be written."""
        level = risk(finding)
        if level is Risk.DESTRUCTIVE:
            return self.unsafe and self.names(finding)
        return self.unsafe or level is Risk.HARMLESS

    def names(self, finding: Finding) -> bool:
        """Return whether the user selected the finding's rule or problem, not just its group."""
        return any(name in self.selected for name in finding.rule.selectors(finding.code)[:2])


def risk(finding: Finding) -> Risk:
    """Return the risk of the edits that fix `finding`."""
    if any(map(_can_delete_data, changes(finding))):
        return Risk.DESTRUCTIVE
    if finding.rule.id in HARMLESS_RULES and not restart_loses_data(finding):
        return Risk.HARMLESS
    return Risk.UNSAFE


def restart_loses_data(finding: Finding) -> bool:
    """Return whether deploying the edits recreates a container or pod that may hold the data."""
    cluster = finding.cluster
    if cluster.platform == "vm" or all(change.target == "alert" for change in changes(finding)):
        return False
    return not all(is_persistent(log_dir).or_else(False) for log_dir in all_directories(cluster))


def _can_delete_data(change: Change) -> bool:
    # A renamed variable starts to take effect, so its new name counts as the key.
    key = change.new or "" if change.key == "variables" else change.key
    return any(part in key.lower().replace("_", ".") for part in _DESTRUCTIVE_KEY_PARTS)
