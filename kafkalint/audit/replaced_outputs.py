"""Notices for stack outputs that contradict the files which replace them."""

from collections.abc import Sequence

from kafkalint.assembly.outputs import describes
from kafkalint.core import render_commands
from kafkalint.core.notices import Notice
from kafkalint.core.phrases import phrase
from kafkalint.core.requirement_ids import RequirementId
from kafkalint.core.visible import visible
from kafkalint.engine import evaluation, readiness
from kafkalint.engine.report import Report
from kafkalint.engine.requirements import Checklist, Status
from kafkalint.engine.rules import catalogue
from kafkalint.model import Cluster


def contradictions(replaced: Sequence[Cluster], report: Report) -> list[Notice]:
    """Return a notice for the outputs that fail a requirement which their cluster does not fail.

    It has only the file and the requirements, because any text of outputs can be sensitive.
    """
    if not replaced:
        return []
    rules = catalogue.with_requirement_rules(report.rules)
    results = evaluation.evaluate(replaced, rules, "production", render_messages=False)
    notices = [notice for notice in results.notices if notice.kind == "bug"]
    for outputs in replaced:
        checklist = readiness.checklist(outputs, results.violations.get(outputs), {}, notices)
        for cluster in report.clusters:
            if not describes(cluster, outputs):
                continue
            reported = _failed(report.checklist_of(cluster))
            if hidden := [name for name in _failed(checklist) if name not in reported]:
                notices.append(_notice(outputs.anchor.path, hidden))
    return list(dict.fromkeys(notices))


def _failed(checklist: Checklist) -> list[RequirementId]:
    return [name for name, row in checklist.items() if row.status is Status.NOT_MET]


def _notice(path: str, requirements: Sequence[RequirementId]) -> Notice:
    message = phrase(
        "outputs.contradict-sources",
        requirements=", ".join(requirements),
        command=f"kafkalint check {render_commands.word(path, 'FILE')}",
    )
    return Notice("skipped", path, 0, message).sanitized(visible)
