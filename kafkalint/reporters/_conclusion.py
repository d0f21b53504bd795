"""The end of a report in words: the total, and the heading with its reason."""

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace

from kafkalint.core.exit_status import ExitStatus
from kafkalint.engine import outcome
from kafkalint.engine.findings import Finding
from kafkalint.engine.outcome import Heading, Verdict, serious_findings_of, verdict_of
from kafkalint.engine.report import Report
from kafkalint.engine.requirements import Status
from kafkalint.engine.rules.problem_type import Severity
from kafkalint.model import Cluster
from kafkalint.reporters import Style, _attention, readiness
from kafkalint.reporters._entries import Entry
from kafkalint.reporters.localization import listed, say

_MAX_NAMES = 3


@dataclass(frozen=True)
class Total:
    """The findings that count.

    Attributes:
        words: Their number, "9 findings", or that of their entries, "4 problems".
        by_severity: The numbers of those that have an entry, the worst first: "2 critical".
        not_shown: The number of the others, "3 low not shown", or "".
        findings: The number of findings if `words` has another one, otherwise 0.
    """

    words: str
    by_severity: Mapping[Severity, str]
    not_shown: str = ""
    findings: int = 0

    def __str__(self) -> str:
        details = _clauses(", ".join(self.by_severity.values()), self.not_shown)
        text = f"{self.words} ({details})" if details else self.words
        return f"{text} · {say('count.finding', count=self.findings)}" if self.findings else text


@dataclass(frozen=True)
class Conclusion:
    """A verdict: "not ready", and "7 of 9 requirements not met".

    Attributes:
        style: The verdict whose colour it has.
        is_good_news: Whether a production cluster meets most requirements and fails none.
    """

    words: str
    reason: str
    style: str
    is_good_news: bool = False


def total(report: Report, style: Style) -> Total:
    """Count the findings that are neither suppressed nor known from a baseline or the base."""
    count = len(report.active)
    if count:
        words = say("total.new" if report.accepted else "count.finding", count=count)
    elif report.incomplete or report.crashes:
        words = say("total.incomplete")
    else:
        words = say("total.none-new" if report.accepted else "total.none")
    shown = [finding for finding in report.active if style.shows(finding)]
    hidden = [finding for finding in report.active if not style.shows(finding)]
    hidden_counts = ", ".join(readiness.severity_counts(hidden).values())
    not_shown = say("total.not-shown", findings=hidden_counts) if hidden else ""
    return Total(words, readiness.severity_counts(shown), not_shown)


def total_of_entries(report: Report, style: Style, entries: Iterable[Entry]) -> Total:
    """Count the entries that a report shows as problems, or its findings if it shows none."""
    problems = [entry.lead for entry in entries if entry.lead.is_active]
    if not problems:
        return total(report, style)
    words = say("total.new-problems" if report.accepted else "total.problems", count=len(problems))
    findings = len(report.active) if len(report.active) != len(problems) else 0
    return Total(words, readiness.severity_counts(problems), findings=findings)


def uncounted(report: Report) -> dict[str, str]:
    """Return how many findings are not in the total, by the value of `--show` that lists them."""
    texts = {}
    if report.suppressed:
        texts["suppressed"] = say("footer.suppressed", count=len(report.suppressed))
    if report.accepted:
        is_baseline = all(finding.is_in_baseline for finding in report.accepted)
        known = say("footer.known", count=len(report.accepted), source=report.known_from)
        texts["accepted" if is_baseline else "old"] = known
    return texts


def headline(report: Report, style: Style) -> str:
    """Return the result as a title, or that the report has no cluster."""
    ending = result(report, style)
    if ending is None:
        return no_cluster(report)
    return f"{ending.words.capitalize()}: {ending.reason}"


def no_cluster(report: Report) -> str:
    """Return the sentence for a report without a cluster."""
    return say("readiness.none-checked" if report.notices else "readiness.none-found")


def result(report: Report, style: Style) -> Conclusion | None:
    """Return the last line of a run, which agrees with its exit status and counts what is missing.

    Returns:
        None if there is no cluster, no change and no deployment that was not checked.
    """
    heading = outcome.heading(report, style.conditions)
    if heading is Heading.NOTHING_CHECKED:
        return None
    if report.affected is None:
        ending = _result_of_audit(report, heading, style)
    else:
        ending = _result_of_change(report, heading, style)
    return replace(ending, reason=_clauses(ending.reason, passing_reason(report, style)))


def passing_reason(report: Report, style: Style) -> str:
    """Return why a run passes although a cluster is not ready, or "" if that needs no reason."""
    if not _passes(report, style):
        return ""
    exemptions: set[str] = set()
    for cluster in readiness.covered_clusters(report):
        for finding in _obstacles(report, cluster):
            exemptions.add(_exemption(report, finding))
    # The result of a change already says that only new findings count.
    if exemptions <= {say("exemption.old")}:
        return ""
    *others, last = sorted(exemptions)
    words = say("exemption.several", others=", ".join(others), last=last) if others else last
    return say("conclusion.passes-because", exemptions=words)


def _obstacles(report: Report, cluster: Cluster) -> Iterator[Finding]:
    """Yield the findings because of which a cluster is not ready."""
    yield from serious_findings_of(report, cluster)
    if not report.environment_of(cluster).is_production:
        return
    for requirement in report.checklist_of(cluster):
        violations = report.violations_of(cluster, requirement)
        serious = [finding for finding in violations if finding.severity >= Severity.HIGH]
        yield from serious or violations


def _exemption(report: Report, finding: Finding) -> str:
    """Return why a finding does not fail a run that passes: "in the baseline"."""
    if any(finding is other for other in report.deselected):
        return say("exemption.unselected")
    if finding.suppressed is not None:
        has_trailer = finding.effect and finding.comparison.is_accepted
        return say("exemption.trailer" if has_trailer else "exemption.suppressed")
    if not finding.new:
        return say("exemption.baseline" if finding.is_in_baseline else "exemption.old")
    return say("exemption.preview" if finding.rule.is_preview else "exemption.fail-on")


def _result_of_audit(report: Report, heading: Heading, style: Style) -> Conclusion:
    overall = verdict(report)
    missing = _missing_parts(report)
    if overall is None:
        return Conclusion(_heading_words(heading), missing, Verdict.UNCONFIRMED)
    if heading is Heading.VERDICT:
        return replace(overall, reason=_clauses(overall.reason, missing))

    words = _heading_words(heading)
    if failures := _failures(report, style):
        return Conclusion(words, _clauses(failures, missing, overall.reason), Verdict.NOT_READY)
    if missing:
        rest = say("conclusion.of-checked", words=overall.words, reason=overall.reason)
        return Conclusion(words, f"{missing}; {rest}", Verdict.UNCONFIRMED)
    return Conclusion(words, f"{overall.words} ({overall.reason})", Verdict.UNCONFIRMED)


def _result_of_change(report: Report, heading: Heading, style: Style) -> Conclusion:
    """Return the result of a comparison, in which the findings of the base fail nothing."""
    words = _heading_words(heading)
    missing = _missing_parts(report)
    if heading in (Heading.FAILED, Heading.INCOMPLETE):
        reason = _clauses(_failures(report, style), missing, required_readiness(report, style))
        colour = Verdict.NOT_READY if heading is Heading.FAILED else Verdict.UNCONFIRMED
        return Conclusion(words, reason, colour)

    if report.has_unchecked_edits and not missing:
        missing = say("conclusion.partly-read")
    colour = Verdict.READY if heading is Heading.PASSED and not missing else Verdict.UNCONFIRMED
    return Conclusion(words, _clauses(_summary_of_change(report, heading), missing), colour)


def _summary_of_change(report: Report, heading: Heading) -> str:
    if heading is Heading.HARM:
        return _attention.harm(report)
    if heading is Heading.NOTES:
        return say("conclusion.with-notes", notes=_attention.notes(report))
    if heading is Heading.PASSED:
        return say("conclusion.no-failure" if report.affected else "conclusion.unaffected")
    return ""


def _heading_words(heading: Heading) -> str:
    if heading is Heading.FAILED:
        return say("conclusion.failed")
    if heading is Heading.HARM:
        return say("conclusion.warning")
    if heading in (Heading.NOTES, Heading.PASSED):
        return say("conclusion.passed")
    return say("conclusion.incomplete")


def required_readiness(report: Report, style: Style) -> str:
    """Return the verdict after a change if only `--require-ready` can have failed it, or ""."""
    is_explained = _failures(report, style) or report.incomplete or report.crashes
    if _passes(report, style) or is_explained:
        return ""
    overall = verdict(report) or verdict(replace(report, affected=None))  # if none is affected
    if overall is None:
        return ""
    return say("conclusion.after-change", words=overall.words, reason=overall.reason)


def _passes(report: Report, style: Style) -> bool:
    return outcome.exit_status(report, style.conditions) is ExitStatus.OK


def _clauses(*clauses: str) -> str:
    return "; ".join(filter(None, clauses))


def _failures(report: Report, style: Style) -> str:
    count = len(outcome.failures(report, style.conditions))
    return say("conclusion.failing-findings", count=count) if count else ""


def _missing_parts(report: Report) -> str:
    """Return how many deployments were not checked, that something else was not, or ""."""
    if deployments := report.unchecked_deployments:
        return say("conclusion.not-checked", count=len(deployments))
    is_incomplete = report.incomplete or report.crashes
    return say("conclusion.partly-read") if is_incomplete else ""


def verdict(report: Report) -> Conclusion | None:
    """Return the verdict of the only cluster that a report covers, or the worst of several."""
    clusters = list(readiness.summarized_clusters(report))
    if cluster := readiness.only_cluster(report):
        return cluster_verdict(report, cluster)
    if kafka_clusters := [cluster for cluster in clusters if cluster.is_kafka]:
        return _worst_verdict(report, kafka_clusters)
    if report.unread:
        reason = say("readiness.not-audited", count=len(report.unread))
        return Conclusion(say("readiness.no-verdict"), reason, Verdict.UNCONFIRMED)
    return cluster_verdict(report, clusters[0]) if clusters else None


def cluster_verdict(report: Report, cluster: Cluster) -> Conclusion:
    """Return the verdict of one cluster of a report."""
    words = readiness.verdict_words(report, cluster)
    if not cluster.is_kafka:
        return Conclusion(words, say("readiness.not-kafka"), Verdict.UNCONFIRMED)
    style = readiness.verdict_style(report, cluster)
    is_production = report.environment_of(cluster).is_production
    if is_production:
        reason, is_good_news = _production_reason(report, cluster)
        return Conclusion(words, _clauses(reason, _claimed(report, [cluster])), style, is_good_news)
    if style == Verdict.NOT_READY:
        return Conclusion(words, readiness.serious_findings(report, cluster), style)
    checklist = report.checklist_of(cluster)
    met = sum(assessment.status is Status.MET for assessment in checklist.values())
    return Conclusion(words, say("conclusion.for-production", met=met, total=len(checklist)), style)


def _production_reason(report: Report, cluster: Cluster) -> tuple[str, bool]:
    """Return the reason for the verdict of a production cluster, and whether that is good news."""
    checklist = report.checklist_of(cluster)
    counts = Counter(assessment.status for assessment in checklist.values())
    unknown = [name for name, row in checklist.items() if row.status is Status.UNKNOWN]
    if counts[Status.NOT_MET]:
        parts = [say("conclusion.not-met", count=counts[Status.NOT_MET], total=len(checklist))]
        if unknown:
            parts.append(say("count.with-state", count=len(unknown), state=say("status.unknown")))
        return ", ".join(parts), False

    met = say("readiness.met", met=counts[Status.MET], total=len(checklist))
    if verdict_of(report, cluster) is Verdict.NOT_READY:
        findings = readiness.serious_findings(report, cluster)
        all_met = say("conclusion.all-met", findings=findings, total=len(checklist))
        return f"{findings} ({met})" if unknown else all_met, False
    if len(unknown) > _MAX_NAMES:
        return readiness.tally(report, cluster), False
    if len(unknown) == 1 and checklist[unknown[0]].lacks_alerts:
        return say("conclusion.no-alerts", tally=met), True
    if unknown:
        return say("conclusion.to-confirm", tally=met, names=listed(unknown)), True
    return met, True


def _claimed(report: Report, clusters: Sequence[Cluster]) -> str:
    """Return how many requirements are met only by a declaration or by an output's word, or ""."""
    evidence: Counter[str] = Counter()
    for cluster in clusters:
        evidence.update(row.evidence for row in report.checklist_of(cluster).values())
    parts = []
    if count := evidence["declared"]:
        parts.append(say("conclusion.only-declared", count=count))
    if count := evidence["stated"]:
        parts.append(say("conclusion.only-stated", count=count))
    return ", ".join(parts)


def _worst_verdict(report: Report, worst_first: Sequence[Cluster]) -> Conclusion:
    for_production = set(outcome.production_clusters(report))
    production = [cluster for cluster in worst_first if cluster in for_production]
    others = [cluster for cluster in worst_first if cluster not in for_production]
    clusters = production or others
    verdicts = [readiness.verdict_words(report, cluster) for cluster in clusters]
    parts = [
        say(
            "conclusion.production-share" if production else "conclusion.other-share",
            share=verdicts.count(verdicts[0]),
            count=len(clusters),
        ),
        _claimed(report, production),
    ]
    unfit = sum(verdict_of(report, cluster) is Verdict.NOT_READY for cluster in others)
    if production and unfit:
        parts.append(say("conclusion.others-unfit", count=unfit))
    if report.unread:
        parts.append(say("readiness.not-audited", count=len(report.unread)))
    style = readiness.verdict_style(report, clusters[0])
    if style == Verdict.READY and (unfit or report.unread):
        style = Verdict.UNCONFIRMED
    return Conclusion(verdicts[0], _clauses(*parts), style)
