"""The description, checklist and verdict of clusters in words, shared by all formats."""

from collections import Counter
from collections.abc import Hashable, Iterable, Sequence
from dataclasses import dataclass, replace
from datetime import UTC, datetime
from string import Formatter
from typing import Any, NamedTuple

from kafkalint.core.phrases import Reason, verbatim
from kafkalint.core.visible import visible
from kafkalint.engine import outcome, requirements
from kafkalint.engine.findings import Environment, Finding
from kafkalint.engine.outcome import Verdict, serious_findings_of, verdict_of
from kafkalint.engine.report import Report
from kafkalint.engine.requirements import Assessment, Requirement, Status
from kafkalint.engine.rules.problem_type import Severity
from kafkalint.model import Cluster, platform_of
from kafkalint.model.facts import nodes as roles
from kafkalint.model.facts import quorum
from kafkalint.reporters.localization import environment_name, listed, localize, say, translation

MARKS = {Status.MET: "✓", Status.NOT_MET: "✗", Status.UNKNOWN: "?"}
VERDICT_MARKS = {Verdict.READY: "✓", Verdict.NOT_READY: "✗", Verdict.UNCONFIRMED: "?"}
_REQUIRED_BROKERS = 3
_BRIEF_HINTS = {"output-or-live": "output", "output-state-or-live": "output"}


@dataclass(frozen=True)
class Row:
    """One line of a cluster's checklist, in the language of the report.

    Attributes:
        cause: Why its status is unknown, without the setting that this requirement needs.
        hint: How to decide an unknown status; otherwise "".
        brief_hint: The hint without the commands that the other requirements share, or "".
        rules: The rules with a finding that explains why it is not met.
        is_tolerated: Whether it is required and not met, but no finding fails the check for it.
        is_accepted: Whether that is because of a suppression, the baseline or a trailer.
    """

    requirement: Requirement
    status: Status
    evidence: str
    cause: Hashable
    hint: str
    brief_hint: str
    rules: tuple[str, ...]
    is_required: bool
    is_tolerated: bool
    is_accepted: bool
    is_declared: bool

    @property
    def mark(self) -> str:
        """The symbol of the status."""
        return MARKS[self.status]

    @property
    def status_word(self) -> str:
        """The status in words."""
        return say(f"status.{self.status}")


class _EvidenceFormatter(Formatter):
    def format_field(self, value: Any, format_spec: str) -> str:
        if isinstance(value, tuple):
            return listed(map(localize, value), 2)
        if format_spec:
            return say(f"count.{format_spec}", count=value)
        return localize(value) if isinstance(value, Reason) else str(value)


def all_requirements() -> list[Requirement]:
    """Return the requirements in the language of the report."""
    translated = []
    for name, requirement in requirements.load().items():
        texts = translation("requirements", name) or {}
        translated.append(replace(requirement, **{k.replace("-", "_"): texts[k] for k in texts}))
    return translated


def rows(report: Report, cluster: Cluster) -> list[Row]:
    """Return the checklist of a cluster of the report."""
    checklist = report.checklist_of(cluster)
    if not checklist:
        return []
    return [
        _row(report, cluster, requirement, checklist[requirement.id])
        for requirement in all_requirements()
    ]


def _row(report: Report, cluster: Cluster, requirement: Requirement, assessment: Assessment) -> Row:
    is_required = report.environment_of(cluster).is_production
    is_violated = assessment.status is Status.NOT_MET
    violations = report.violations_of(cluster, requirement.id)
    related = [
        finding for finding in report.findings_of(cluster) if requirement.id in finding.requirements
    ]
    is_failing = any(map(_fails_check, related))
    is_tolerated = is_required and is_violated and not (is_failing or assessment.hint)
    return Row(
        requirement=requirement,
        status=assessment.status,
        evidence=_explanation(requirement, violations) if is_violated else _evidence(assessment),
        cause="" if is_violated else _cause(assessment),
        hint=with_configuration_name(_hint(assessment.hint, assessment), report),
        brief_hint=_hint(_BRIEF_HINTS.get(assessment.hint, ""), assessment),
        rules=tuple(dict.fromkeys(finding.rule.id for finding in violations)),
        is_required=is_required,
        is_tolerated=is_tolerated,
        is_accepted=is_tolerated and _are_accepted(related),
        is_declared=assessment.is_declared,
    )


def _cause(assessment: Assessment) -> Hashable:
    reason = assessment.values.get("reason")
    if assessment.evidence != "unresolved" or not isinstance(reason, Reason):
        return _evidence(assessment)
    if named_inputs := frozenset(missing for missing in reason.inputs if missing.name):
        return named_inputs
    if reason.key == "unknown.not-set-here":
        return str(reason.value("reason"))
    return str(reason)


def _explanation(requirement: Requirement, violations: Sequence[Finding]) -> str:
    preferred = [finding for finding in violations if finding.rule.id in requirement.shown_first]
    return (preferred or violations)[0].message


def _fails_check(finding: Finding) -> bool:
    return finding.is_active and finding.severity >= Severity.HIGH


def _are_accepted(findings: Sequence[Finding]) -> bool:
    """Return whether the user accepted all serious findings, or all findings if none is serious."""
    serious = [finding for finding in findings if finding.severity >= Severity.HIGH]
    return bool(findings) and all(
        finding.suppressed is not None or finding.is_in_baseline for finding in serious or findings
    )


def _evidence(assessment: Assessment) -> str:
    template = _text("evidence", assessment.evidence)
    parts = [template, *(_text("qualifiers", key) for key in assessment.qualifiers)]
    return _EvidenceFormatter().format("; ".join(parts), **assessment.values)


def with_configuration_name(advice: str, report: Report) -> str:
    """Return advice that names the user's configuration file: a second one would be an error."""
    return advice.replace(".kafkalint.yaml", report.configuration_file.name)


def _hint(key: str, assessment: Assessment) -> str:
    return _EvidenceFormatter().format(_text("hints", key), **assessment.values) if key else ""


def _text(section: str, key: str) -> str:
    return str(translation(section, key) or requirements.wording()[section][key])


def verdict_words(report: Report, cluster: Cluster) -> str:
    """Return the verdict in lower case. Outside production it names the environment."""
    if not cluster.is_kafka:
        return say("readiness.no-verdict")
    verdict = verdict_of(report, cluster)
    environment = report.environment_of(cluster)
    if environment.is_production:
        return say(f"verdict.{verdict}")
    name = environment_name(environment.name)
    return say(
        "readiness.checked-only-for" if verdict is Verdict.READY else "readiness.not-fit",
        environment=name,
    )


def verdict_style(report: Report, cluster: Cluster) -> str:
    """Return the name of the verdict's style. Only a production cluster is shown in green."""
    verdict = verdict_of(report, cluster)
    if verdict is Verdict.READY and not report.environment_of(cluster).is_production:
        return Verdict.UNCONFIRMED
    return verdict


def tally(report: Report, cluster: Cluster) -> str:
    """Return "3 of 9 requirements met, 5 not met, 1 unknown", or its counterpart for later."""
    if not cluster.is_kafka:
        return say("readiness.not-kafka")
    counts = Counter(item.status for item in report.checklist_of(cluster).values())
    met = counts[Status.MET]
    total = counts.total()
    if not report.environment_of(cluster).is_production:
        return say("readiness.met-for-production", met=met, total=total)
    others = [s for s in (Status.NOT_MET, Status.UNKNOWN) if counts[s]]
    words = [say("readiness.met", met=met, total=total)]
    words += [say("count.with-state", count=counts[s], state=say(f"status.{s}")) for s in others]
    if not counts[Status.NOT_MET] and verdict_of(report, cluster) is Verdict.NOT_READY:
        return say("readiness.serious-problems", tally=", ".join(words))
    return ", ".join(words)


def production_clusters(report: Report) -> list[Cluster]:
    """Return the clusters for which the requirements are required, the worst first."""
    production = set(outcome.production_clusters(report))
    return [cluster for cluster in worst_first(report) if cluster in production]


def worst_first(report: Report) -> Sequence[Cluster]:
    """Return the clusters with production first, each by verdict, then the likeliest first."""

    def rank(cluster: Cluster) -> tuple[bool, int, _Doubt, int]:
        environment = report.environment_of(cluster)
        statuses = [item.status for item in report.checklist_of(cluster).values()]
        return (
            not environment.is_production,
            list(Verdict).index(verdict_of(report, cluster)),  # The first one gives the verdict.
            _doubt(cluster, environment),
            -statuses.count(Status.NOT_MET),
        )

    return sorted(report.clusters, key=rank)


class _Doubt(NamedTuple):
    """What suggests that a cluster is not the deployed one, the strongest sign first."""

    is_loose_file: bool = False
    lacks_evidence: bool = False
    is_compose_default: bool = False
    missing_brokers: int = 0
    path_length: int = 0  # Variants of a file have longer names.


def _doubt(cluster: Cluster, environment: Environment) -> _Doubt:
    if cluster.running is not None:
        return _Doubt()
    lacks_evidence = environment.is_fallback or environment.is_compose_default
    is_named = environment.is_assumed and not lacks_evidence
    broker_count = roles.process_count(roles.brokers(cluster)).or_else(1)
    path = cluster.unit.path if cluster.unit else cluster.path
    return _Doubt(
        is_loose_file=roles.is_loose_file(cluster) and not is_named,
        lacks_evidence=lacks_evidence,
        is_compose_default=environment.is_compose_default,
        missing_brokers=max(_REQUIRED_BROKERS - broker_count, 0),
        path_length=len(path) if environment.is_assumed else 0,
    )


def covered_clusters(report: Report) -> list[Cluster]:
    """Return the clusters of the summary, the worst first: of a change, only the affected ones."""
    if report.affected is None:
        return list(worst_first(report))
    covered = set(report.affected)
    for finding in report.active:
        covered.update(finding.clusters)
    return [cluster for cluster in worst_first(report) if cluster in covered]


def summarized_clusters(report: Report) -> dict[Cluster, list[Cluster]]:
    """Return the covered clusters that get a row, each with the variants that share that row.

    Variants are the values files of a chart that give the same topics and no brokers.
    """
    groups: dict[Hashable, list[Cluster]] = {}
    for cluster in covered_clusters(report):
        groups.setdefault(_variant_key(report, cluster), []).append(cluster)
    return {first: variants for first, *variants in groups.values()}


def _variant_key(report: Report, cluster: Cluster) -> Hashable:
    digest = cluster.source.manifests_digest
    is_separate = cluster.nodes or cluster.configured.declaration or report.affected is not None
    if not digest or is_separate:
        return cluster
    statuses = tuple(row.status for row in report.checklist_of(cluster).values())
    problems = frozenset(
        (finding.name, finding.is_active) for finding in report.findings_of(cluster)
    )
    environment = report.environment_of(cluster).name
    return cluster.entry_point, cluster.local_name, digest, environment, statuses, problems


def only_cluster(report: Report) -> Cluster | None:
    """Return the cluster whose checklist is the summary; None if that needs a matrix."""
    covered = list(summarized_clusters(report))
    clusters = [cluster for cluster in covered if cluster.is_kafka] or covered
    return clusters[0] if len(clusters) == 1 and not report.is_fleet else None


def serious_findings(report: Report, cluster: Cluster) -> str:
    """Return how many findings of a cluster are high or critical: "2 high findings"."""
    serious = serious_findings_of(report, cluster)
    words = {finding.severity.word for finding in serious}
    severity = words.pop() if len(words) == 1 else say("conclusion.high-or-critical")
    return say("conclusion.serious-findings", count=len(serious), severity=severity)


def cluster_details(cluster: Cluster) -> list[str]:
    """Return the platform, version and size of a cluster, and when a running one was read."""
    version = roles.kafka_version(cluster)
    kafka = [f"Kafka {visible(version.data)}"] if version.is_known else []
    running = cluster.running
    if running is None:
        title = translation("platforms", cluster.platform) or platform_of(cluster).full_title
        return [title, *kafka, *member_counts(cluster)]
    taken = running.taken_at
    time = say("readiness.live")
    if taken:
        time = say("readiness.live-at", time=f"{datetime.fromtimestamp(taken, UTC):%H:%M}")
    return [time, *map(visible, running.bootstrap[:1]), *kafka, *member_counts(cluster)]


def _zookeeper_count(cluster: Cluster) -> int:
    zookeepers = roles.zookeepers(cluster)
    if not zookeepers:
        return 0
    votes = quorum.quorum(cluster)  # One file can describe all servers.
    listed = votes.size.or_else(0) if votes is not None and votes.kind == "zookeeper" else 0
    return max(listed, roles.process_count(zookeepers).or_else(0))


def member_counts(cluster: Cluster) -> list[str]:
    """Return the known numbers of processes by role: "3 brokers", "5 controllers"."""
    brokers = roles.brokers(cluster)
    controllers = roles.controllers(cluster)
    if cluster.managed is not None and cluster.managed.brokers.is_absent and len(brokers) == 1:
        return []  # one node stands for as many brokers as the platform runs
    groups = {"broker": brokers, "controller": controllers}
    if brokers and brokers == controllers:
        groups = {"combined-node": brokers}
    counts = {role: roles.process_count(nodes).or_else(0) for role, nodes in groups.items()}
    votes = quorum.quorum(cluster)
    if cluster.running and not cluster.running.has_quorum and counts.get("controller"):
        counts["controller"] = votes.size.or_else(0) if votes else 0  # some may not have answered
    if len(brokers) == 1 and not roles.shown_broker_count(cluster).is_known:
        counts = {}  # one file may describe one node of many
    counts["zookeeper-server"] = _zookeeper_count(cluster)
    return [say(f"count.{role}", count=count) for role, count in counts.items() if count]


def environment_reason(environment: Environment) -> str:
    """Return why kafkalint or the configuration chose the environment; "" if the user did."""
    if environment.reason in map(verbatim, ("default", "--env", "KAFKALINT_ENV")):
        return ""
    return say(
        "detection.assumed-for" if environment.is_assumed else "detection.checked-for",
        environment=environment_name(environment.name),
        reason=environment.reason,
    )


def severity_counts(findings: Iterable[Finding]) -> dict[Severity, str]:
    """Return "2 critical" and the like for each severity that occurs, the worst first."""
    counts = Counter(finding.severity for finding in findings)
    return {
        level: say("count.with-severity", count=counts[level], severity=level.word)
        for level in reversed(Severity)
        if counts[level]
    }
