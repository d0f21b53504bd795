"""Grouping of findings into the entries of a report: one for each rule, code and harm."""

import math
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace

from kafkalint.checks.settings.keys import written_name
from kafkalint.core.phrases import NO_REASON
from kafkalint.core.requirement_ids import RequirementId
from kafkalint.core.visible import visible
from kafkalint.engine.findings import Finding
from kafkalint.engine.ordering import has_external_listener
from kafkalint.engine.requirements import in_order
from kafkalint.engine.rules.problem_type import Severity
from kafkalint.engine.solutions import Solution, combined_solution
from kafkalint.model import Cluster, Directory, Listener, Node, Setting, Topic
from kafkalint.model.entity import owning_node
from kafkalint.model.facts.drift import Difference
from kafkalint.model.facts.drift_harm import Harm
from kafkalint.model.facts.listeners.resolution import shown_name
from kafkalint.model.facts.topics import replication_factor
from kafkalint.reporters.localization import listed, say, subject_name

_MAX_SUBJECTS = 10


@dataclass(frozen=True)
class Entry:
    """Findings of one rule and code, the worst first.

    Attributes:
        note: A sentence with which its fix ends, or "".
        also: The entries of other rules or codes that its fix resolves too.
        steps: The entries that wait for its fix and need an edit of their own, in that order.
    """

    findings: tuple[Finding, ...]
    note: str = ""
    also: tuple[Entry, ...] = ()
    steps: tuple[Entry, ...] = ()

    @property
    def all_findings(self) -> list[Finding]:
        """Its own findings, and then those of `also` and of `steps`."""
        findings = list(self.findings)
        for entry in (*self.also, *self.steps):
            findings += entry.all_findings
        return findings

    @property
    def lead(self) -> Finding:
        """The worst finding, which represents the entry."""
        return self.findings[0]

    @property
    def severity(self) -> Severity:
        """The highest severity among the findings."""
        return self.lead.severity

    @property
    def requirements(self) -> tuple[RequirementId, ...]:
        """The ids of the requirements that its findings violate."""
        return in_order({name for finding in self.all_findings for name in finding.requirements})

    @property
    def extent(self) -> str:
        """The number of the nodes' files that have its setting, if there are several; or ""."""
        nodes = self.lead.source_cluster.nodes
        node_files = {node.anchor.path for node in nodes} - {""}
        files = {self.lead.locations[0].path}
        for finding in self.findings:
            files.update(origin.path for origin in finding.peer_locations)
            files.update({finding.locations[0].path} & node_files)
        return say("finding.in-several-files", count=len(files)) if len(files) > 1 else ""

    @property
    def other_subjects(self) -> str:
        """The keys, topics, listeners, directories or harmful differences that the lead omits."""
        shown = {*_keys(self.lead), *_subject_names(self.lead)}
        names = [key for finding in self.findings[1:] for key in _keys(finding)]
        names += [name for finding in self.findings[1:] for name in _subject_names(finding)]
        return listed((name for name in names if name not in shown), _MAX_SUBJECTS)

    @property
    def distinct_edits(self) -> list[Finding]:
        """The worst finding, and others that get the value elsewhere."""
        shown = [self.lead]
        for finding in self.findings[1:]:
            if all(_needs_other_edit(finding, earlier) for earlier in shown):
                shown.append(finding)
        return shown

    @property
    def short_fixes(self) -> list[str]:
        """The short fixes of `distinct_edits`."""
        texts = [finding.short_fix for finding in self.distinct_edits if finding.short_fix]
        if len(texts) == 1 and any(finding.short_fix not in texts for finding in self.findings):
            if self._is_about_alike_listeners and self.other_subjects:
                return [say("fix.likewise", fix=texts[0], names=self.other_subjects)]
            return [say("fix.first-only", fix=texts[0])]
        if not texts and self.lead.fix:
            return [say("fix.see-rule", rule=self.lead.rule.id)]
        return texts

    @property
    def _is_about_alike_listeners(self) -> bool:
        """Whether its findings need the same change, each to a listener of its own."""
        has_one_fix = len({finding.fix_template for finding in self.findings}) == 1
        return has_one_fix and self.lead.rule.kind == "listener" and bool(self.lead.requirements)

    @property
    def clusters(self) -> list[Cluster]:
        """The distinct clusters of the findings."""
        clusters = (cluster for finding in self.findings for cluster in finding.clusters)
        return list(dict.fromkeys(clusters))


def by_edit(entry: Entry) -> list[Entry]:
    """Split an entry into one for each of its `distinct_edits`. The first keeps the rest."""
    lead, *others = entry.distinct_edits
    groups: dict[str, list[Finding]] = {finding.short_fix: [] for finding in (lead, *others)}
    for finding in entry.findings:
        groups.get(finding.short_fix, groups[lead.short_fix]).append(finding)
    first, *further = map(tuple, groups.values())
    return [replace(entry, findings=first), *map(Entry, further)]


def _keys(finding: Finding) -> list[str]:
    """Return the settings, variables or fields that a finding is about."""
    subjects = finding.entities(finding.rule.kind)
    keys = [written_name(subject) for subject in subjects if isinstance(subject, Setting)]
    for variable in finding.entities("variable"):
        name, _, _ = variable.name.partition(":")  # A mistyped "NAME: value" may hold a secret.
        keys.append(name.strip())
    if not keys and finding.item and finding.problem.is_about_key:
        keys.append(finding.item)
    return list(map(visible, keys))


def _subject_names(finding: Finding) -> list[str]:
    names = []
    for subject in finding.entities(finding.rule.kind):
        if isinstance(subject, Listener):
            names.append(shown_name(subject))
        elif isinstance(subject, (Topic, Directory)):
            names.append(subject_name(subject.name))
        elif isinstance(subject, Difference) and subject.harm:
            names.append(subject.key if subject.broker else subject_name(subject.name))
    return list(map(visible, names))


def entries(findings: Iterable[Finding]) -> list[Entry]:
    """Return an entry for each rule and code, by severity and then in the order of `findings`."""
    return sorted(by_problem(findings), key=lambda entry: -entry.severity)


def by_problem(findings: Iterable[Finding]) -> list[Entry]:
    """Return an entry for each rule and code, in the order of `findings`."""
    groups: dict[tuple[str, str, Harm], list[Finding]] = {}
    for finding in findings:
        groups.setdefault((finding.rule.id, finding.code, _harm(finding)), []).append(finding)
    return [Entry(tuple(sorted(group, key=worst_first))) for group in groups.values()]


def _harm(finding: Finding) -> Harm:
    """Return what applying the files' side of a difference can do. An entry states only one."""
    return next((entry.harm for entry in finding.entities("difference")), "")


def worst_first(finding: Finding) -> tuple[int, bool, bool, float]:
    """Return a sort key: the severity, Kafka before ZooKeeper, the exposure, then the replicas."""
    factors = [replication_factor(topic) for topic in finding.entities("topic")]
    lowest = min((factor.data for factor in factors if factor.is_known), default=math.inf)
    is_internal = not has_external_listener(finding)
    return -finding.severity, _is_about_zookeeper(finding), is_internal, lowest


def _is_about_zookeeper(finding: Finding) -> bool:
    subjects = finding.entities(finding.rule.kind)
    if not subjects:
        return False
    node = owning_node(subjects[0]) or subjects[0]
    return isinstance(node, Node) and node.software == "zookeeper"


def _needs_other_edit(finding: Finding, earlier: Finding) -> bool:
    if finding.cluster is earlier.cluster and _is_about_chart_storage(finding):
        return finding.short_fix != earlier.short_fix  # Each role has a value of its own.
    if finding.cluster is not earlier.cluster or finding.assignment in (
        NO_REASON,
        earlier.assignment,
    ):
        return False
    return _topic_kinds(finding) != _topic_kinds(earlier)


def _is_about_chart_storage(finding: Finding) -> bool:
    return finding.cluster.platform == "helm" and bool(finding.entities("directory"))


def _topic_kinds(finding: Finding) -> set[str]:
    return {topic.kind for topic in finding.entities("topic")}


def distinct_fixes(findings: Sequence[Finding]) -> list[str]:
    """Return the whole fix of the first finding, and the short fixes of others that differ."""
    lead = findings[0]
    subjects_by_fix: dict[str, list[str]] = {}
    for finding in findings:
        if finding.short_fix != lead.short_fix and not lead.fix.startswith(finding.short_fix):
            names = [entry.name for entry in finding.entities("difference")] or [finding.subject]
            subjects_by_fix.setdefault(finding.short_fix, []).extend(map(subject_name, names))
    texts = [lead.short_fix, lead.fix] if _lacks_own_key(lead) else [lead.fix]
    for fix, subjects in subjects_by_fix.items():
        texts.append(say("fix.for-subjects", subjects=listed(subjects), fix=fix))
    return [text for text in texts if text.strip()]


def _lacks_own_key(finding: Finding) -> bool:
    """Return whether only the short fix has the key as the user's file spells it."""
    if not finding.assignment or finding.solution.edits:
        return False
    key = str(finding.assignment).lstrip("`").replace(":", "=").partition("=")[0]
    return key.strip() not in finding.fix


def solution(findings: Sequence[Finding]) -> Solution:
    """Return the edits, commands and manual changes for findings of one rule and cluster."""
    return combined_solution(findings)
