"""The findings that appear only because a cluster is stopped or started.

A stopped cluster has no number of brokers, so rules that depend on it are undecided or see a
single node. Their findings after a start are as old as the settings that cause them.
"""

from typing import NamedTuple

from kafkalint.engine.comparison import Comparison, input_paths
from kafkalint.engine.findings import Finding
from kafkalint.model import Cluster


class _Line(NamedTuple):
    path: str
    number: int


class Scaling:
    """The edits that accompany the start or stop of a cluster."""

    def __init__(self, comparison: Comparison, base: Cluster, head: Cluster) -> None:
        self._passed_rule_ids = {
            passed.rule.id for passed in comparison.base.passed if passed.cluster is base
        }
        base_paths = {path: comparison.base_path(path) for path in input_paths(head)}
        self._added_lines: set[_Line] = set()
        self._has_other_edits = input_paths(base) != set(base_paths.values())
        for path, base_path in base_paths.items():
            if comparison.base.inputs.get(base_path) == comparison.head.inputs.get(path):
                continue
            edits = comparison.edited_lines(path)
            added = {_Line(path, number) for number in edits.added} - _replica_lines(head)
            removed = {_Line(base_path, number) for number in edits.removed} - _replica_lines(base)
            self._added_lines |= added
            # The texts are redacted, so equal ones differ in a secret.
            if added or removed or not any(edits):
                self._has_other_edits = True

    def explains(self, finding: Finding) -> bool:
        """Return whether the number of replicas is the only edit that can cause a finding."""
        if not self._has_other_edits:
            return True
        if finding.rule.id in self._passed_rule_ids:
            return False
        locations = (_Line(origin.path, origin.line) for origin in finding.locations)
        return self._added_lines.isdisjoint(locations)


def _replica_lines(cluster: Cluster) -> set[_Line]:
    lines: set[_Line] = set()
    for node in cluster.nodes:
        for origin in node.replicas.origins:
            lines.update(_Line(link.path, link.line) for link in origin.chain)
    return lines
