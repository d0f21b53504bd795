"""Solutions that need no verification: commands for a running cluster, and manual steps."""

from collections.abc import Iterable

from kafkalint.core.phrases import Reason, joined, verbatim
from kafkalint.engine.findings import Finding
from kafkalint.engine.report import Report
from kafkalint.engine.settings_syntax import settings_syntax
from kafkalint.engine.solutions import Command, Solution
from kafkalint.fixes import cluster_commands
from kafkalint.fixes.changes import Change, changes, manual_step
from kafkalint.fixes.review import guesses
from kafkalint.model import Cluster


class Outliner:
    """Derives redacted solutions for the findings of one report from its model alone."""

    def __init__(self, report: Report) -> None:
        self._report = report
        self._conflicts: dict[Cluster, set[str]] = {}

    def outline(self, finding: Finding) -> Solution:
        """Return a finding's commands, or its changes as manual steps."""
        if finding.fix_template.is_text:
            return Solution()
        if finding.source_cluster.running is not None:
            return self._commands(finding)
        wanted = changes(finding)
        if any(guesses(finding, wanted)):
            return Solution()
        return Solution(manual=self._redacted(manual_steps(finding, wanted)))

    def _commands(self, finding: Finding) -> Solution:
        solution = cluster_commands.solution(finding)
        # Taking a secret out of a command can take a quotation mark with it.
        whole = (command for command in solution.commands if self._has_no_secret(command))
        conflicts = self._conflicts_in(finding.cluster) if solution.commands else set()
        commands = tuple(command for command in whole if command.text not in conflicts)
        return Solution(commands=commands, manual=self._redacted(solution.manual))

    def _has_no_secret(self, command: Command) -> bool:
        return self._redact(command.text) == command.text

    def _conflicts_in(self, cluster: Cluster) -> set[str]:
        if cluster not in self._conflicts:
            findings = self._report.findings_of(cluster)
            unsuppressed = (finding for finding in findings if finding.suppressed is None)
            self._conflicts[cluster] = cluster_commands.conflicting_commands(unsuppressed)
        return self._conflicts[cluster]

    def _redacted(self, steps: Iterable[Reason]) -> tuple[Reason, ...]:
        return tuple(step.sanitized(self._redact) for step in steps)

    def _redact(self, line: str) -> str:
        return self._report.hide_line("", line)


def manual_steps(finding: Finding, wanted: Iterable[Change]) -> list[Reason]:
    """Return a line for each assignment, with the entities that need it."""
    if finding.source_cluster.module:
        return []  # The keys of the resource are not those of the call.
    if finding.supplier:
        return []  # The advice names the input. Setting the key at its use would hard-code it.
    if finding.fix_template.shows_configuration:
        return []  # The advice already shows the platform's configuration.
    names: dict[Reason, dict[str, None]] = {}
    for change in wanted:
        names.setdefault(_assignment(change, finding.source_cluster), {})[change.name] = None
    return [manual_step(assignment, owners) for assignment, owners in names.items()]


def _assignment(change: Change, cluster: Cluster) -> Reason:
    """Return a change with the variable that sets its key, if there is one."""
    node = next((node for node in cluster.nodes if node.name == change.name), None)
    if node is not None and change.key in node.command_line_keys and change.new is not None:
        return joined(" ", (verbatim("--override"), change.assignment))
    if change.target != "set" or node is None:
        return change.assignment
    name = settings_syntax([change.key], cluster, node).names[change.key]
    return change._replace(key=name).assignment
