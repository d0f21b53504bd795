"""The structure of a report as plain data, in the language of the report.

The text report prints the entries of an `Outline` and then its summary. Markdown and HTML start
with the summary. Its texts are not escaped for any format.

Entries are grouped by cluster (`readiness.worst_first`) and ordered by `ordering.priority`. So that
the worst fits on a screen, the default report folds them; `--full`, JSON and SARIF do not:

- The same problem of several subjects is one entry that shows the worst (`_entries`), and a finding
  that clusters share is printed once.
- Findings with one cause share a fix, and those that need three brokers first are steps of one
  entry, unless they are more severe (`_causes`).
- An entry that an earlier cluster has in the same words takes one line, unless it is about serious
  breakage (`_copies`).
- A medium finding takes one line while others fail the check, unless something does not work. Low
  findings are only counted, unless they fail the run.
"""

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace

from kafkalint.core.exit_status import ExitStatus
from kafkalint.core.visible import visible
from kafkalint.engine.cluster_names import display_names
from kafkalint.engine.findings import Finding
from kafkalint.engine.outcome import exit_status, serious_findings_of
from kafkalint.engine.report import Report
from kafkalint.engine.requirements import Status
from kafkalint.engine.rules.problem_type import Severity
from kafkalint.model import Cluster
from kafkalint.model.facts.health.running_cluster import has_state
from kafkalint.model.facts.listeners.container_ports import exposure
from kafkalint.model.facts.listeners.resolution import all_listeners, shown_name
from kafkalint.model.facts.topics import min_isr, replication_factor
from kafkalint.reporters import Style, _causes, readiness
from kafkalint.reporters._entries import Entry, by_problem, worst_first
from kafkalint.reporters.localization import environment_name, listed, localize, say

_MAX_UNFOLDED_CLUSTERS = 10
_MAX_NAMES = 3
_GUIDE_REPLICAS = 2
_GUIDE_MIN_ISR = 1


@dataclass(frozen=True)
class Section:
    """The entries of one cluster. In an outline, it is never empty.

    Attributes:
        minor_entries: Those that follow in one line each, because others fail the run.
    """

    cluster: Cluster
    entries: tuple[Entry, ...]
    minor_entries: tuple[Entry, ...]

    @property
    def all_entries(self) -> tuple[Entry, ...]:
        """The entries in the order of the report."""
        return (*self.entries, *self.minor_entries)


@dataclass(frozen=True)
class ChecklistRow:
    """A requirement, all of them, or the findings that violate none.

    Attributes:
        label: The id of the requirement, "all" or "other".
        sentence: The evidence, or the message of the worst violation.
        hint: How to decide an unknown status that is required; otherwise "".
        is_other: Whether it stands for the findings that violate no requirement.
    """

    label: str
    status: Status
    sentence: str
    hint: str = ""
    is_other: bool = False


@dataclass(frozen=True)
class MatrixGroup:
    """The clusters of one environment, the worst first.

    Attributes:
        title: The environment, and why it is assumed.
        folded: The number of further clusters, which have no row.
    """

    title: str
    clusters: tuple[Cluster, ...]
    folded: int = 0


@dataclass(frozen=True)
class Outline:
    """The parts of a report. No finding is in more than one entry.

    Attributes:
        sections: The entries by cluster, the worst cluster first.
        cluster: The only cluster, or None if the report has a matrix instead.
        others: The result of `other_findings` for the clusters of the matrix that have one. If
            there is any, the matrix has a column for it.
        remarks: Sentences on clusters that are checked with defaults or as if enabled, that share
            a row, or that a change does not affect.
    """

    names: Mapping[Cluster, str]
    sections: tuple[Section, ...]
    cluster: Cluster | None
    matrix: tuple[MatrixGroup, ...]
    others: Mapping[Cluster, str]
    remarks: tuple[str, ...]

    @property
    def needs_titles(self) -> bool:
        """Whether an entry is about another cluster than the only one."""
        return any(section.cluster is not self.cluster for section in self.sections)


def outline(report: Report, style: Style) -> Outline:
    """Arrange a report, with an entry for each finding that the style shows."""
    names = display_names(report.all_clusters)
    cluster = readiness.only_cluster(report)
    variants = readiness.summarized_clusters(report)
    clusters = [cluster for cluster in variants if cluster.is_kafka]
    remarks = [*assumptions(cluster)] if cluster else [*_shared_assumptions(clusters, names)]
    remarks += _variant_remarks(variants, names)
    unaffected = len(report.kafka_clusters) - len(clusters)
    if unaffected and report.affected is not None:
        remarks.append(say("matrix.unaffected", count=unaffected))
    others = {member: text for member in clusters if (text := other_findings(report, member))}
    return Outline(
        names=names,
        sections=tuple(_sections(report, style, variants)),
        cluster=cluster,
        matrix=() if cluster else tuple(_matrix(report, clusters)),
        others=others,
        remarks=tuple(remarks),
    )


def _variant_remarks(
    variants: Mapping[Cluster, Sequence[Cluster]], names: Mapping[Cluster, str]
) -> Iterator[str]:
    for cluster, others in variants.items():
        if others:
            other_names = listed((names[other] for other in others), _MAX_NAMES)
            yield say("matrix.variants", name=names[cluster], names=other_names)


def _sections(
    report: Report, style: Style, variants: Mapping[Cluster, Sequence[Cluster]]
) -> Iterator[Section]:
    groups = [[finding for finding in report.active if style.shows(finding)]]
    if "suppressed" in style.show:
        groups.append(list(report.suppressed))
    if style.show & {"accepted", "old"}:
        groups.append(list(report.accepted))

    has_failed = exit_status(report, style.conditions) is ExitStatus.FAILED

    def is_minor(entry: Entry) -> bool:
        return has_failed and _distracts_from_failures(entry, style)

    ranks = {cluster: rank for rank, cluster in enumerate(readiness.worst_first(report))}
    by_cluster: dict[Cluster, list[Entry]] = {}
    for findings in groups:
        placed = [_for_leading_cluster(finding, ranks) for finding in findings]
        for cluster, of_cluster in _by_cluster(placed, variants).items():
            earlier = by_cluster.setdefault(cluster, [])
            earlier += _entries(report, style, of_cluster, is_minor, is_first=not earlier)
    for cluster in dict.fromkeys((*ranks, *by_cluster)):
        if entries := by_cluster.get(cluster, []):
            whole = [entry for entry in entries if not is_minor(entry)]
            minor = [entry for entry in entries if is_minor(entry)]
            yield Section(cluster, tuple(whole), tuple(minor))


def _for_leading_cluster(finding: Finding, ranks: Mapping[Cluster, int]) -> Finding:
    """Return a shared finding as that of the first cluster in which it has its full severity."""
    clusters = [member.cluster for member in finding.members if member.severity == finding.severity]
    ranked = [cluster for cluster in clusters if cluster in ranks]
    return finding.for_cluster(min(ranked, key=ranks.__getitem__)) if ranked else finding


def _entries(
    report: Report,
    style: Style,
    findings: Sequence[Finding],
    is_minor: Callable[[Entry], bool],
    *,
    is_first: bool,
) -> list[Entry]:
    """Return the entries for findings of one cluster. Only its first ones may get a note."""
    entries = by_problem(findings)
    is_suppressed = findings[0].suppressed is not None  # Each has its own reason.
    is_merged = not style.full and not is_suppressed
    if is_merged:
        entries = _causes.merged(entries)
    if is_first:
        entries = _with_acceptance_note(report, entries, is_minor)
    return _causes.with_steps(entries) if is_merged else entries


def _distracts_from_failures(entry: Entry, style: Style) -> bool:
    """Return whether an entry would only distract from those that fail a check of files."""
    lead = entry.lead
    if style.full or lead.cluster.running is not None:
        return False
    if entry.severity is not Severity.MEDIUM or _acceptance_label(lead):
        return False
    findings = entry.all_findings
    fails = style.conditions.fails
    return not any(fails(finding) or finding.impact == "broken" for finding in findings)


def _by_cluster(
    findings: Iterable[Finding], variants: Mapping[Cluster, Sequence[Cluster]]
) -> dict[Cluster, list[Finding]]:
    shown_under = {other: cluster for cluster, others in variants.items() for other in others}
    groups: dict[Cluster, list[Finding]] = {}
    for finding in findings:
        groups.setdefault(shown_under.get(finding.cluster, finding.cluster), []).append(finding)
    return groups


def _with_acceptance_note(
    report: Report, entries: list[Entry], is_minor: Callable[[Entry], bool]
) -> list[Entry]:
    """End the first entry about RF 2 with how to accept it, if that would remove the entry."""
    if report.affected is not None:  # A pull request cannot change that setting for itself.
        return entries
    result = list(entries)
    for index, entry in enumerate(entries):
        if _is_allowed_by_guide(entry) and not is_minor(entry):
            note = readiness.with_configuration_name(say("checklist.stricter"), report)
            result[index] = replace(entry, note=note)
            break
    return result


def _is_allowed_by_guide(entry: Entry) -> bool:
    """Return whether an entry is about RF 2, and its topics would meet `min-isr: 1`."""
    factors = set()
    for finding in entry.all_findings:
        topics = finding.entities("topic")
        if finding.requirements != ("min-isr",) or not topics:
            return False
        for topic in topics:
            replicas = replication_factor(topic).or_else(0)
            if min_isr(topic).or_else(_GUIDE_MIN_ISR) >= replicas:
                return False
            factors.add(replicas)
    return _GUIDE_REPLICAS in factors


def consequences(entry: Entry) -> list[str]:
    """Return what an entry's worst finding decides, such as "fails tls"."""
    finding = entry.lead
    texts = []
    if finding.effect:
        texts.append(say(f"effect.{finding.effect}"))
    elif finding.impact == "broken" and finding.severity >= Severity.HIGH:
        is_running = has_state(finding.source_cluster)
        texts.append(say("finding.broken-now" if is_running else "finding.broken-as-written"))
    if requirements := entry.requirements:
        texts.append(say("finding.fails", requirements=", ".join(requirements)))
    return texts


def entry_details(entry: Entry, names: Mapping[Cluster, str]) -> list[str]:
    """Return what follows an entry's location: its consequences, other clusters and state."""
    rule = entry.lead.rule
    details = consequences(entry)
    details += [other_clusters(entry, names), rule.written_in, _acceptance_label(entry.lead)]
    if rule.is_preview:
        details.append(say("finding.preview"))
    return [detail for detail in details if detail]


def other_clusters(entry: Entry, names: Mapping[Cluster, str]) -> str:
    """Return "also in" with the further clusters that share an entry, or ""."""
    others = [names[cluster] for cluster in entry.clusters[1:]]
    return say("finding.also-in", names=listed(others, _MAX_NAMES)) if others else ""


def step_clusters(step: Entry, entry: Entry, names: Mapping[Cluster, str]) -> str:
    """Return the clusters of a step or a merged entry, or "" if they are those of `entry`."""
    if set(step.clusters) == set(entry.clusters):
        return ""
    return other_clusters(step, names) or say("finding.only-in", name=names[step.lead.cluster])


def _acceptance_label(finding: Finding) -> str:
    """Return "suppressed", "accepted" or "not new"; "" if none of them applies."""
    if finding.suppressed is not None:
        return say("finding.accepted" if finding.comparison.is_accepted else "finding.suppressed")
    if not finding.new:
        return say("finding.accepted" if finding.is_in_baseline else "finding.not-new")
    return ""


def checklist(report: Report, cluster: Cluster, *, full: bool = False) -> list[ChecklistRow]:
    """Return the rows of a cluster. A reason or a hint that several share is given once.

    With `full`, reasons that differ in more than their cause are all given.
    """
    rows = []
    unknown: list[readiness.Row] = []
    for row in readiness.rows(report, cluster):
        if row.status is Status.UNKNOWN:
            rows.append(_unknown_row(row, unknown, full=full))
            unknown.append(row)
            continue
        exemption = _exemption(report, cluster, row) if row.status is Status.NOT_MET else ""
        sentence = f"{row.evidence} ({exemption})" if exemption else row.evidence
        rows.append(ChecklistRow(row.requirement.id, row.status, sentence))

    reasons = {row.evidence for row in unknown}
    if len(unknown) == len(rows) and len(reasons) == 1:
        sentence = say("checklist.all-unknown", count=len(rows), reason=reasons.pop())
        rows = [ChecklistRow(say("checklist.all"), Status.UNKNOWN, sentence, rows[0].hint)]
    if rows and (sentence := other_findings(report, cluster)):
        rows.append(ChecklistRow(say("checklist.other"), Status.NOT_MET, sentence, is_other=True))
    return rows


def other_findings(report: Report, cluster: Cluster) -> str:
    """Return the worst high or critical finding that violates no requirement, or "".

    The result is its message, followed by the number of further ones.
    """
    serious = serious_findings_of(report, cluster)
    others = [finding for finding in serious if not finding.requirements]
    if not others:
        return ""
    worst = min(others, key=worst_first)
    if len(others) == 1:
        return worst.message
    more = say("finding.more", count=len(others) - 1)
    return say("list.with-remark", text=worst.message, remark=more)


def _unknown_row(
    row: readiness.Row, earlier: Sequence[readiness.Row], *, full: bool
) -> ChecklistRow:
    name = row.requirement.id
    for other in earlier:
        is_same = other.evidence == row.evidence if full else other.cause == row.cause
        if is_same and other.hint == row.hint:
            same = say("checklist.same", requirement=other.requirement.id)
            return ChecklistRow(name, row.status, same)
    is_repeated = any(other.hint == row.hint for other in earlier)
    if not row.is_required or not row.hint or is_repeated:
        return ChecklistRow(name, row.status, row.evidence)

    hint = row.brief_hint if row.brief_hint and earlier else row.hint
    return ChecklistRow(name, row.status, row.evidence, say("checklist.hint", hint=hint))


def _exemption(report: Report, cluster: Cluster, row: readiness.Row) -> str:
    """Return why no violation of a requirement counts, such as "suppressed"; "" if one does."""
    reasons = []
    for finding in report.violations_of(cluster, row.requirement.id):
        is_deselected = any(finding is other for other in report.deselected)
        reasons.append(say("finding.not-selected") if is_deselected else _acceptance_label(finding))
    return listed(reasons) if all(reasons) else ""


def assumptions(cluster: Cluster) -> Iterator[str]:
    """Yield a sentence for each assumption about a cluster's switches, inputs or chart."""
    if source := _chart_source(cluster):
        yield say("cluster.chart-source", path=source)
    if chart := _application_chart(cluster):
        yield say("cluster.application-chart", path=chart)
    if cluster.enabled_by:
        yield say("cluster.if-enabled", switches=listed(cluster.enabled_by))
    elif _uses_defaults(cluster):
        yield say("cluster.with-defaults")


def _shared_assumptions(clusters: Sequence[Cluster], names: Mapping[Cluster, str]) -> Iterator[str]:
    if disabled := [names[cluster] for cluster in clusters if cluster.enabled_by]:
        yield say("matrix.if-enabled", names=listed(disabled))
    if unused := [names[cluster] for cluster in clusters if _uses_defaults(cluster)]:
        yield say("matrix.with-defaults", names=listed(unused))
    for source in dict.fromkeys(filter(None, map(_chart_source, clusters))):
        releases = [names[cluster] for cluster in clusters if _chart_source(cluster) == source]
        yield say("matrix.chart-source", path=source, names=listed(releases))
    for chart in dict.fromkeys(filter(None, map(_application_chart, clusters))):
        releases = [names[cluster] for cluster in clusters if _application_chart(cluster) == chart]
        yield say("matrix.application-chart", path=chart, names=listed(releases))


def _chart_source(cluster: Cluster) -> str:
    return visible(cluster.unit.chart_source) if cluster.unit else ""


def _application_chart(cluster: Cluster) -> str:
    return visible(cluster.unit.application_chart) if cluster.unit else ""


def _uses_defaults(cluster: Cluster) -> bool:
    unit = cluster.unit
    return unit is not None and unit.uses_defaults and unit.has_defaults


def _matrix(report: Report, ranked: Sequence[Cluster]) -> Iterator[MatrixGroup]:
    by_environment: dict[str, list[Cluster]] = {}
    for cluster in ranked:
        by_environment.setdefault(report.environment_of(cluster).name, []).append(cluster)
    room = _MAX_UNFOLDED_CLUSTERS
    for clusters in by_environment.values():
        shown = clusters
        if not report.is_fleet and not report.environment_of(clusters[0]).is_production:
            shown = clusters[:room]
            room -= len(shown)
        title = environment_title(report, clusters)
        yield MatrixGroup(title, tuple(shown), folded=len(clusters) - len(shown))


def environment_title(report: Report, clusters: Sequence[Cluster]) -> str:
    """Return the common environment of clusters, with the reason unless the user chose it."""
    name = environment_name(report.environment_of(clusters[0]).name)
    in_files = [report.environment_of(cluster) for cluster in clusters if cluster.running is None]
    assumed = [environment for environment in in_files if environment.is_assumed]
    if any(environment.is_fallback for environment in assumed):
        return say("detection.fallback-title", environment=name)
    if reasons := [localize(environment.reason) for environment in assumed]:
        return say("detection.assumed-title", environment=name, reasons=listed(reasons, 2))
    configured = filter(readiness.environment_reason, in_files)
    reasons = [localize(environment.reason) for environment in configured]
    return f"{name} ({listed(reasons, 2)})" if reasons else name


def description(report: Report, cluster: Cluster) -> list[str]:
    """Return the platform, version, size and environment of a cluster for its heading."""
    return [*readiness.cluster_details(cluster), environment_title(report, [cluster])]


def short_description(report: Report, cluster: Cluster) -> list[str]:
    """Return the words that follow a cluster's name above its entries."""
    if not cluster.is_kafka:
        return [say("heading.unattached")]
    if cluster not in report.clusters:
        return []  # The change removes it.
    platform, *_ = readiness.cluster_details(cluster)
    environment = environment_name(report.environment_of(cluster).name)
    return [platform, *readiness.member_counts(cluster), environment]


def exposed_listeners(cluster: Cluster) -> str:
    """Return a sentence on the listeners that are reachable from outside, or ""."""
    public = (
        shown_name(listener)
        for listener in all_listeners(cluster)
        if exposure(listener).or_else(None) == "public"
    )
    names = list(dict.fromkeys(public))
    if len(names) == 1:
        return say("exposure.listener", name=names[0])
    return say("exposure.listeners", names=listed(names)) if names else ""
