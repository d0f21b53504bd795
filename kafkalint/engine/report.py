"""The report of an audit: its findings, undecided and passed checks, and unchecked parts."""

import posixpath
from collections import defaultdict
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property
from typing import Any, Literal, NamedTuple

from kafkalint.core.comparison import History
from kafkalint.core.environments import EnvironmentChoice, without_detection
from kafkalint.core.notices import INCOMPLETE_KINDS, Notice, first_per_chart
from kafkalint.core.phrases import NO_REASON, Reason, joined, verbatim
from kafkalint.core.record import Record
from kafkalint.core.requirement_ids import RequirementId
from kafkalint.core.values import Origin, Value
from kafkalint.engine.findings import Environment, Finding
from kafkalint.engine.register import Register
from kafkalint.engine.requirements import Checklist
from kafkalint.engine.rules.problem_type import Severity
from kafkalint.engine.rules.rule import Rule
from kafkalint.engine.rules.selection import Selectors
from kafkalint.engine.suppression import AuditedCluster, Match
from kafkalint.model import Cluster, Entity

type CommitState = Literal["none", "committed", "staged", "unstaged", "merged"]
"""Where Git has a change. "none": HEAD is the base, and no checked file is edited."""


class UndecidedRule(NamedTuple):
    """A rule that could not be decided for a subject, why, and what was unknown."""

    rule: Rule
    cluster: Cluster
    subject: str
    reason: Reason
    locations: tuple[Origin, ...]
    entities: tuple[Entity, ...] = ()  # all that `subject` stands for


class Passed(NamedTuple):
    """A rule that holds for a subject."""

    rule: Rule
    cluster: Cluster
    subject: str


@dataclass(frozen=True)
class UncheckedPart:
    """A cluster or file that makes the check of a pull request incomplete.

    Attributes:
        paths: The files of the cluster, whose read errors are accepted together with it.
        trailer: The commit trailer that accepts it.
        read_error: The notice from which it arises, unless the comparison found it.
    """

    path: str
    line: int
    cause: Reason
    fix: Reason = NO_REASON
    cluster: Cluster | None = None
    paths: frozenset[str] = frozenset()
    trailer: str = ""
    is_accepted: bool = False
    read_error: Notice | None = None

    @property
    def text(self) -> Reason:
        """The cause and the fix."""
        return joined("; ", (self.cause, self.fix)) if self.fix else self.cause

    @property
    def notice(self) -> Notice:
        """The notice that makes the report incomplete."""
        return self.read_error or Notice("unreadable", self.path, self.line, self.text)


class UnreadCluster(NamedTuple):
    """A cluster that was not audited: its `state` is "unreachable", "misconfigured" or "failed"."""

    name: str
    state: str
    reason: str


@dataclass(frozen=True)
class ConfigurationFile:
    """The file to which advice adds configuration. It need not exist.

    Attributes:
        path: Its path, relative to the working directory.
        directory: The directory from which its patterns start.
        lists: Those of `suppress`, `exclude` and `clusters` that it has in the working tree.
    """

    path: str = ".kafkalint.yaml"
    directory: str = "."
    lists: frozenset[str] = frozenset()

    @property
    def name(self) -> str:
        """Its name without the directory."""
        return posixpath.basename(self.path)


class Report(Record):
    """The result of one run.

    `environment` is the user's choice. If it is AUTO, `environments` has one per `id(cluster)`.
    """

    environment: EnvironmentChoice
    chosen_by: str  # "--env", "KAFKALINT_ENV", "default"
    clusters: tuple[Cluster, ...] = ()
    findings: tuple[Finding, ...] = ()  # ordered by `ordering.sort_key`; suppressed ones included
    deselected: tuple[Finding, ...] = ()  # violations that are not reported, one per cluster
    implied: tuple[Finding, ...] = ()  # failures that yield to another finding
    changes: tuple[Finding, ...] = ()  # all effects; the harmful ones are in `findings` too
    undecided: tuple[UndecidedRule, ...] = ()
    passed: tuple[Passed, ...] = ()
    notices: list[Notice] = field(default_factory=list)  # a reporter adds where it crashes
    hints: tuple[Notice, ...] = ()  # what to do, if no cluster was found
    excludable: frozenset[str] = frozenset()  # the unchecked deployments that `exclude` can skip
    optional: frozenset[str] = frozenset()  # those that do not make the audit incomplete
    rules: tuple[Rule, ...] = ()  # those that were evaluated
    texts: Mapping[str, str] = field(default_factory=dict)  # path to content, secrets as MASK
    environments: Mapping[int, Environment] = field(default_factory=dict)
    compose_default: Environment | None = None  # assumed for Compose without evidence, if AUTO
    checklists: Mapping[int, Checklist] = field(default_factory=dict)  # by `id(cluster)`
    has_base: bool = False  # it is compared with a revision, so having no cluster is no error
    inputs: Mapping[str, int] = field(default_factory=dict)  # a hash of each loaded file
    used_paths: frozenset[str] = frozenset()  # those files, and the empty or unreadable ones
    affected: Mapping[Cluster, Checklist | None] | None = None
    """In a comparison, the changed clusters with their checklists in the base; None if added."""
    unchecked_parts: tuple[UncheckedPart, ...] = ()
    commit_state: CommitState = "none"  # decides which command adds a trailer
    untracked_paths: tuple[str, ...] = ()  # the files that this command must add first
    matching_entries: Callable[[Selectors, str, Origin, AuditedCluster], tuple[Match, ...]] = (
        lambda *_: ()
    )
    """Returns the entries of `suppress` that accept a finding, as `Suppressions` does."""
    register: Register = Register()
    is_in_repository: Callable[[str], bool] = lambda path: True  # not outside, and not ignored
    configuration_file: ConfigurationFile = ConfigurationFile()
    is_fleet: bool = False  # of all configured running clusters: each is a row of the matrix
    unread: tuple[UnreadCluster, ...] = ()
    histories: Mapping[Cluster, History] = field(default_factory=dict)
    known_from: Reason = NO_REASON  # why findings are not new: "accepted in baseline.json"
    unconfigured_baseline: str = ""  # the path of a new baseline that later runs would not read
    hide: Callable[[str], str] = str  # redacts text that a reporter computes
    hide_line: Callable[[str, str], str] = lambda path, line: line  # the same for a line of a file
    hide_prose: Callable[[str], str] = str  # the same for text that a person wrote
    hide_finding: Callable[[Finding], Finding] = lambda finding: finding
    is_secret: Callable[[Value[object]], bool] = lambda value: value.sensitive  # also if derived

    @property
    def all_clusters(self) -> tuple[Cluster, ...]:
        """Its clusters, and those that only a change refers to, such as removed ones."""
        others = (finding.cluster for finding in (*self.changes, *self.findings))
        return tuple(dict.fromkeys((*self.clusters, *others, *(self.affected or ()))))

    @property
    def kafka_clusters(self) -> list[Cluster]:
        """The clusters that get a verdict, as opposed to resources without their cluster."""
        return [cluster for cluster in self.clusters if cluster.is_kafka]

    def environment_of(self, cluster: Cluster) -> Environment:
        """Return the environment of a cluster of the report."""
        if detected := self.environments.get(id(cluster)):
            return detected
        return Environment(without_detection(self.environment), verbatim(self.chosen_by))

    def checklist_of(self, cluster: Cluster) -> Checklist:
        """Return the status of each readiness requirement for a cluster of the report."""
        return self.checklists.get(id(cluster), {})

    def findings_of(self, cluster: Cluster) -> Sequence[Finding]:
        """Return the findings about a cluster, including suppressed ones."""
        return self._findings_by_cluster.get(cluster, ())

    def violations_of(self, cluster: Cluster, requirement_id: RequirementId) -> list[Finding]:
        """Return why a cluster does not meet a requirement, the most severe violation first.

        Suppressed and deselected violations are included.
        """
        deselected = (finding for finding in self.deselected if finding.cluster is cluster)
        findings = (*self.findings_of(cluster), *deselected)
        violations = [finding for finding in findings if requirement_id in finding.requirements]
        return sorted(violations, key=lambda finding: -finding.severity)

    @cached_property
    def _findings_by_cluster(self) -> Mapping[Cluster, list[Finding]]:
        findings: dict[Cluster, list[Finding]] = {}
        for finding in self.findings:
            for cluster in finding.clusters:
                findings.setdefault(cluster, []).append(finding.for_cluster(cluster))
        return findings

    def is_minor_violation(self, finding: Finding) -> bool:
        """Return whether a finding is a low violation of requirements that are not required."""
        if not finding.requirements or finding.severity > Severity.LOW:
            return False
        return not self.environment_of(finding.cluster).is_production

    @cached_property
    def active(self) -> tuple[Finding, ...]:
        """The findings that count: not suppressed, and new where a baseline is in use."""
        return tuple(finding for finding in self.findings if finding.is_active)

    @property
    def accepted(self) -> tuple[Finding, ...]:
        """The findings that the baseline or the base revision already has."""
        return tuple(f for f in self.findings if f.suppressed is None and not f.new)

    @property
    def suppressed(self) -> tuple[Finding, ...]:
        """The findings that a comment or the configuration accepts."""
        return tuple(f for f in self.findings if f.suppressed is not None)

    def by_cluster(self) -> list[Report]:
        """Split the report into one per cluster."""
        parts: defaultdict[int, tuple[list[Any], ...]] = defaultdict(lambda: ([], []))
        for undecided in self.undecided:
            parts[id(undecided.cluster)][0].append(undecided)
        for passed in self.passed:
            parts[id(passed.cluster)][1].append(passed)
        return [
            replace(
                self,
                clusters=(cluster,),
                is_fleet=False,
                findings=tuple(self.findings_of(cluster)),
                undecided=tuple(undecided),
                passed=tuple(passed),
            )
            for cluster in self.clusters
            for undecided, passed in [parts[id(cluster)]]
        ]

    @property
    def marked_notices(self) -> list[Notice]:
        """The notices to show, each marked if its file has findings or holds audited outputs."""
        paths = {origin.path for finding in self.active for origin in finding.locations}
        for cluster in self.clusters:
            paths.update(cluster.source.outputs.files if cluster.source.outputs else ())
        paths.discard("")
        about_clusters = {part.notice for part in self.unchecked_parts}
        return [
            notice._replace(is_partial=notice.path in paths and notice not in about_clusters)
            for notice in first_per_chart(self.notices)
        ]

    @property
    def notices_and_hints(self) -> list[Notice]:
        """The marked notices, followed by the hints."""
        return [*self.marked_notices, *self.hints]

    @property
    def unchecked_deployments(self) -> set[str]:
        """The paths of the Kafka deployments that were seen, but not evaluated."""
        return {notice.deployment for notice in self.notices if notice.deployment}

    @property
    def has_unchecked_edits(self) -> bool:
        """Whether a pull request edits or removes files that could not be evaluated."""
        return any(notice.is_about_edit for notice in self.notices)

    @property
    def crashes(self) -> list[Notice]:
        """The notices about bugs in kafkalint."""
        return [notice for notice in self.notices if notice.kind == "bug"]

    @property
    def incomplete(self) -> bool:
        """Nothing to check was found, or a Kafka file or the base could not be read."""
        has_nothing = not self.clusters and not self.has_base
        return has_nothing or any(map(self.is_incomplete_for, self.notices))

    def is_incomplete_for(self, notice: Notice) -> bool:
        """Return whether a notice makes the audit incomplete."""
        return notice.kind in INCOMPLETE_KINDS and notice.deployment not in self.optional
