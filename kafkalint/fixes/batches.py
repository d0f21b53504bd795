"""The reviews of verified edits, made for as many findings at once as their results allow."""

from collections import Counter
from collections.abc import Hashable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import NamedTuple, Protocol

from kafkalint.engine.findings import Finding
from kafkalint.engine.rules.problem_type import Severity
from kafkalint.engine.solutions import Solution
from kafkalint.fixes.changes import Change
from kafkalint.fixes.editing.source_text import CandidateEdit, flatten_edits
from kafkalint.fixes.loads import Load
from kafkalint.fixes.remaining import RemainingProblems
from kafkalint.fixes.review import Observations, Reviewer, guesses, objection_threshold

type Plan = Mapping[Change, CandidateEdit]
"""The edit chosen for each change."""

FEW_CLUSTERS = 5
_MAX_BATCHES = 12
"""The number of reviews for one kind of edit; further topics or clusters share them."""


class VerifiedEdits(Protocol):
    """The edits of one file group, as `EditProver` has verified them."""

    @property
    def last_proven(self) -> Plan:
        """The edits of the latest successful verification."""

    def edits_for(self, *findings: Finding) -> Plan:
        """Return the edits of the findings."""

    def plan_for(self, findings: Sequence[Finding]) -> Plan:
        """Return the edits of the findings that do not contradict those of an earlier one."""

    def load(self, plan: Plan) -> Load:
        """Return the clusters with some edits."""


@dataclass(eq=False)
class Batch:
    """Findings that are fixed together, such as one setting on all brokers.

    Attributes:
        siblings: If it edits only topics, all batches of its rule and keys, including itself.
    """

    findings: list[Finding] = field(default_factory=list)
    siblings: tuple[Batch, ...] = ()


class Review(NamedTuple):
    """The review of a batch, and the problems of its rules that are left after its edits."""

    solution: Solution
    remaining: RemainingProblems


class _JointReview(NamedTuple):
    observations: Observations
    remaining: RemainingProblems


def form_batches(
    wanted: Iterable[tuple[Finding, Sequence[Change]]], cluster_count: int
) -> dict[str, Batch]:
    """Return the batch of each finding by its identity. One whose changes are a guess has none."""
    numbers: dict[Hashable, dict[Hashable, int]] = {}
    by_kind: dict[Hashable, dict[int, Batch]] = {}
    topic_kinds = set()
    batches = {}
    for finding, changes in wanted:
        if any(guesses(finding, changes)):
            continue
        kind = finding.rule.id, frozenset((change.target, change.key) for change in changes)
        topics = [change.name for change in changes if change.target == "topic"]
        if len(topics) == len(changes):
            topic_kinds.add(kind)
        # Each review loads all clusters, so many clusters share the worst result.
        cluster = finding.cluster.id if cluster_count <= FEW_CLUSTERS else ""
        targets = numbers.setdefault(kind, {})
        number = targets.setdefault((cluster, *topics), len(targets))
        batch = by_kind.setdefault(kind, {}).setdefault(number % _MAX_BATCHES, Batch())
        batch.findings.append(finding)
        batches[finding.identity] = batch
    for kind in topic_kinds:
        siblings = tuple(by_kind[kind].values())
        for batch in siblings:
            batch.siblings = siblings
    return batches


class BatchReviewer:
    """Reviews each batch once. Sibling batches share a review if each result names its topic."""

    def __init__(self, reviewer: Reviewer, base: Load, edits: VerifiedEdits) -> None:
        self._reviewer = reviewer
        self._base = base
        self._edits = edits
        self._plans: dict[Batch, Plan] = {}
        self._by_batch: dict[Batch, Review] = {}
        self._by_edits: dict[Hashable, Review] = {}
        self._joint: dict[tuple[tuple[Batch, ...], Severity], _JointReview | None] = {}

    def review(self, finding: Finding, batch: Batch) -> Review:
        """Review a finding's batch, with its own edits first if others contradict them."""
        if batch not in self._plans:
            self._plans[batch] = self._edits.plan_for(batch.findings)
        if not self._edits.edits_for(finding).keys() <= self._plans[batch].keys():
            return self._review_alone([finding, *batch.findings])
        if batch not in self._by_batch:
            share = self._share_of_joint_review(batch)
            self._by_batch[batch] = share or self._review_alone([finding, *batch.findings])
        return self._by_batch[batch]

    def _review_alone(self, findings: Sequence[Finding]) -> Review:
        plan = self._edits.plan_for(findings)
        threshold = objection_threshold(findings)
        rules = frozenset(finding.rule.id for finding in findings)
        key = frozenset(flatten_edits(plan.values())), threshold, rules
        if key not in self._by_edits:
            head = self._edits.load(plan)
            solution = self._reviewer.review(self._base, head, threshold, rules)
            self._by_edits[key] = Review(solution, self._remaining(head))
        return self._by_edits[key]

    def _share_of_joint_review(self, batch: Batch) -> Review | None:
        if len(batch.siblings) < 2:
            return None
        key = batch.siblings, objection_threshold(batch.findings)
        if key not in self._joint:
            self._joint[key] = self._review_jointly(*key)
        joint = self._joint[key]
        if joint is None:
            return None
        own = joint.observations.about(self._topic_names(batch))
        return Review(self._reviewer.conclude(own), joint.remaining)

    def _review_jointly(self, batches: Sequence[Batch], threshold: Severity) -> _JointReview | None:
        """Review batches of topics at once. Return None if a result belongs to no single topic."""
        findings = [finding for batch in batches for finding in batch.findings]
        plan = self._edits.plan_for(findings)
        if plan.keys() != self._edits.edits_for(*findings).keys():
            return None
        # Topics of several clusters can have one name, which then tells no batch from another.
        batch_counts = Counter(name for batch in batches for name in self._topic_names(batch))
        ambiguous = {name for name, count in batch_counts.items() if count > 1}
        plans = [plan]
        if _only_adds_other_topics(self._edits.last_proven, plan):  # Its clusters are loaded.
            plans.insert(0, self._edits.last_proven)
        for joint in plans:
            head = self._edits.load(joint)
            observed = self._reviewer.observe(self._base, head, threshold, {findings[0].rule.id})
            if observed.are_about(_separate_topics(joint) - ambiguous):
                return _JointReview(observed, self._remaining(head))
        return None

    def _topic_names(self, batch: Batch) -> set[str]:
        return {change.name for change in self._edits.edits_for(*batch.findings)}

    def _remaining(self, head: Load) -> RemainingProblems:
        return RemainingProblems(self._reviewer.report, self._base.clusters, head.clusters)


def _only_adds_other_topics(larger: Plan, plan: Plan) -> bool:
    others = [change for change in larger if change not in plan]
    if not others or not plan.items() <= larger.items() or not _separate_topics(larger):
        return False
    names = {change.name for change in plan}
    return all(change.target == "topic" and change.name not in names for change in others)


def _separate_topics(plan: Plan) -> set[str]:
    """Return the names of the edited topics, or none if some of them share an edit."""
    owners = {(edit, change.name) for change, edit in plan.items()}
    if len(owners) > len(set(plan.values())):
        return set()
    return {name for _, name in owners}
