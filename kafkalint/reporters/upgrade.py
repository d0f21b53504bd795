"""The answer of `kafkalint upgrade`, as text and as JSON."""

from collections.abc import Iterable, Iterator, Sequence
from typing import Any

from kafkalint.core.phrases import Reason
from kafkalint.core.values import Origin
from kafkalint.core.visible import visible
from kafkalint.engine.cluster_names import display_names
from kafkalint.engine.report import Report
from kafkalint.fixes.upgrade import ClusterUpgrade
from kafkalint.fixes.upgrade.blockers import PRECONDITIONS, StepFinding
from kafkalint.fixes.upgrade.edit import Edit
from kafkalint.knowledge.upgrade_steps import UpgradeStep
from kafkalint.model.facts.migration import migration_phase
from kafkalint.model.facts.upgrade import present_release, route, step_title
from kafkalint.reporters import Style
from kafkalint.reporters._locations import location
from kafkalint.reporters.json import locations_as_dicts, notice_as_dict
from kafkalint.reporters.localization import current, listed, localize, localized_finding, say
from kafkalint.reporters.text import footer
from kafkalint.reporters.text.paint import Paint

VERSION = 1

_MAX_LOCATIONS = 2
_MAX_FINDINGS = 10  # of one step in the text; every topic may have one
_MAX_DOUBTS = 5
_RESULT_STYLES = {"ready": "ready", "blocked": "not-ready", "unknown": "unconfirmed"}


def as_dict(report: Report, upgrades: Sequence[ClusterUpgrade]) -> dict[str, Any]:
    """Return the JSON document, which is always in English."""
    names = display_names(report.all_clusters)
    findings = []
    for upgrade in upgrades:
        findings += [_finding_as_dict(upgrade, item) for item in upgrade.findings]
    return {
        "version": VERSION,
        "clusters": [_cluster_as_dict(report, item, names[item.cluster]) for item in upgrades],
        "findings": findings,
        "notices": [notice_as_dict(notice) for notice in report.notices_and_hints],
    }


def _cluster_as_dict(report: Report, upgrade: ClusterUpgrade, name: str) -> dict[str, Any]:
    cluster = upgrade.cluster
    step = upgrade.next
    return {
        "id": cluster.id,
        "name": name,
        "kafka_version": present_release(cluster).or_else(None),
        "target": upgrade.target,
        "phase": migration_phase(cluster).or_else(None) or "unknown",
        "result": upgrade.result,
        "next": step.id if step else None,
        "steps": [_step_as_dict(upgrade, remaining) for remaining in upgrade.steps],
        "before": str(step.precondition) if step else "",
        "edits": [_edit_as_dict(report, edit) for edit in upgrade.edits],
        "verify": str(step.verification) if step else "",
        "unknown": [report.hide(text) for text in _doubts(upgrade, "en")],
        "not_checked": [str(item) for item in upgrade.not_checked],
    }


def _step_as_dict(upgrade: ClusterUpgrade, step: UpgradeStep) -> dict[str, Any]:
    return {
        "number": step.number,
        "id": step.id,
        "title": str(step_title(upgrade.cluster, step, upgrade.target)),
        "irreversible": step.is_irreversible,
    }


def _edit_as_dict(report: Report, edit: Edit) -> dict[str, Any]:
    return {
        "text": report.hide(str(edit.text)),
        "locations": locations_as_dicts(edit.origins),
        "set": [report.hide(line) for line in edit.lines],
        "remove": [report.hide(name) for name in edit.removed],
    }


def _finding_as_dict(upgrade: ClusterUpgrade, item: StepFinding) -> dict[str, Any]:
    finding = item.finding
    return {
        "cluster": upgrade.cluster.id,
        "step": item.step,
        "blocks": item.blocks,
        "rule": finding.rule.id,
        "problem": finding.code or finding.rule.id,
        "message": finding.message,
        "locations": locations_as_dicts(finding.locations),
    }


def _doubts(upgrade: ClusterUpgrade, language: str) -> list[str]:
    """Return each reason once, with the locations of the values that it leaves unknown."""
    origins: dict[Reason, list[Origin]] = {}
    for doubt in upgrade.doubts:
        origins.setdefault(doubt.reason, []).extend(doubt.origins[:1])
    return [reason.render(language) + _where(origins[reason]) for reason in origins]


def _where(origins: Iterable[Origin]) -> str:
    text = listed((location(origin, with_column=False) for origin in origins), _MAX_LOCATIONS)
    return f" ({text})" if text else ""


def lines(report: Report, upgrades: Sequence[ClusterUpgrade], style: Style) -> Iterator[str]:
    """Yield the text in the report language."""
    paint = Paint(style, report.hide)
    names = display_names(report.all_clusters)
    notices = [item for item in report.notices_and_hints if footer.is_serious(item) or not upgrades]
    yield from footer.notices(notices, style, paint)
    for number, upgrade in enumerate(upgrades):
        if number or notices:
            yield ""
        yield from _cluster_lines(report, upgrade, names[upgrade.cluster], paint)
    if not upgrades:
        yield from paint.wrap(paint.text(say("upgrade.no-cluster"), "unconfirmed"), 0)


def _cluster_lines(
    report: Report, upgrade: ClusterUpgrade, name: str, paint: Paint
) -> Iterator[str]:
    heading = say(
        "upgrade.heading",
        name=name,
        release=present_release(upgrade.cluster).or_else("?"),
        target=upgrade.target,
        phase=migration_phase(upgrade.cluster).or_else(None) or "unknown",
    )
    yield from paint.wrap(paint.text(heading, "bold"), 0, 2)
    for step in upgrade.steps:
        yield from _step_lines(report, upgrade, step, paint)
    if upgrade.next:
        yield ""
        yield from _next_step_lines(report, upgrade, upgrade.next, paint)

    if upgrade.not_checked:
        text = say("upgrade.not-checked", items="; ".join(map(localize, upgrade.not_checked)))
        yield from paint.wrap(paint.text(text, "dim"), 0, 2)
    doubts = _doubts(upgrade, current())
    for doubt in doubts[:_MAX_DOUBTS]:
        yield from paint.wrap(f"? {doubt}", 0, 2)
    if len(doubts) > _MAX_DOUBTS:
        yield "? " + say("upgrade.more", count=len(doubts) - _MAX_DOUBTS)
    result = say(f"upgrade-result.{upgrade.result}", target=upgrade.target)
    yield paint(result, _RESULT_STYLES[upgrade.result])


def _step_lines(
    report: Report, upgrade: ClusterUpgrade, step: UpgradeStep, paint: Paint
) -> Iterator[str]:
    title = f"{step.number}. {localize(step_title(upgrade.cluster, step, upgrade.target))}"
    if step.is_irreversible:
        title = say("upgrade.irreversible", title=title)
    yield paint(f"→ {title}", "bold") if step == upgrade.next else f"  {title}"

    by_message: dict[str, list[StepFinding]] = {}
    for item in sorted(upgrade.findings, key=lambda item: not item.blocks):
        if item.step == step.id:
            by_message.setdefault(item.finding.message, []).append(item)
    groups = list(by_message.values())
    for group in groups[:_MAX_FINDINGS]:
        yield from _finding_lines(report, group, paint, is_due=step == upgrade.next)
    if len(groups) > _MAX_FINDINGS:
        yield "     " + say("upgrade.more", count=len(groups) - _MAX_FINDINGS)


def _finding_lines(
    report: Report, group: Sequence[StepFinding], paint: Paint, *, is_due: bool
) -> Iterator[str]:
    """Yield the findings with one message, such as those in the file of each broker."""
    first = group[0]
    finding = localized_finding(report, first.finding)
    mark = paint.text("✗ ", "not-met") if first.blocks else paint.text("· ", "dim")
    where = paint.text(_where(item.finding.locations[0] for item in group), "dim")
    yield from paint.wrap(mark + paint.text(finding.message) + where, 5, 7)
    # The fix of a later step's setting may need that step's release or mode.
    if first.blocks and (is_due or finding.rule.id == PRECONDITIONS):
        yield from paint.wrap(finding.short_fix, 7)


def _next_step_lines(
    report: Report, upgrade: ClusterUpgrade, step: UpgradeStep, paint: Paint
) -> Iterator[str]:
    yield paint(say("upgrade.next", number=step.number, total=len(route(upgrade.cluster))), "bold")
    yield from paint.wrap(say("upgrade.before", check=step.precondition), 2, 4)
    for edit in upgrade.edits:
        where = paint.text(_where(edit.origins), "dim")
        yield from paint.wrap(paint.text(localize(edit.text)) + where, 2, 4)
        for line in edit.lines:
            yield f"      {paint(visible(report.hide(line)), 'code')}"
        if edit.removed:
            yield from paint.wrap(say("upgrade.remove", names=", ".join(edit.removed)), 4, 6)
    yield from paint.wrap(say("upgrade.verify", check=step.verification), 2, 4)
