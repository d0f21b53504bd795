"""Comparison of the reports for two revisions of a repository: the base and the head."""

from __future__ import annotations

import posixpath
from collections import defaultdict
from collections.abc import Callable, Hashable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property
from itertools import product
from pathlib import PurePath
from typing import TypeVar

from kafkalint.core.notices import NO_CLUSTER, Notice
from kafkalint.core.problems import Effect
from kafkalint.core.record import replace
from kafkalint.core.values import Origin
from kafkalint.core.visible import visible
from kafkalint.engine import pairing
from kafkalint.engine.cluster_names import display_names
from kafkalint.engine.evaluation.subjects import describe_subject
from kafkalint.engine.findings import Environment, Finding, Gap, Report
from kafkalint.engine.requirements import Checklist, Status
from kafkalint.knowledge.versions import release_numbers
from kafkalint.model import Acl, Cluster, DeclaredResource, Topic, Transition
from kafkalint.model.cluster import Part
from kafkalint.model.facts.listeners.container_ports import exposure
from kafkalint.model.facts.managed import has_supported_version
from kafkalint.model.facts.nodes import brokers, is_sample
from kafkalint.model.facts.storage.volumes import holds_data, shares_storage
from kafkalint.model.kubernetes.resources import KubernetesResource
from kafkalint.model.transition import is_same_model

_Part = TypeVar("_Part", bound=Part | DeclaredResource)
_ViolationsBySubject = Mapping[tuple[Cluster, str], list[Finding]]


@dataclass(frozen=True)
class Comparison:
    """The reports of a base revision and of the head.

    Attributes:
        revision: The name of the base in messages.
        changes: The path in the base of every changed file, by its path in the head; "" for an
            added file.
        is_left_behind: Whether an edit of a base cluster's entry drops a file that still exists.
    """

    base: Report
    head: Report
    revision: str
    changes: Mapping[str, str]
    is_left_behind: Callable[[Cluster, str], bool] = lambda base, path: False

    @cached_property
    def _pairing(self) -> pairing.Pairing:
        return pairing.pair(self.base, self.head, self.changes)

    @cached_property
    def base_clusters(self) -> Mapping[Cluster, Cluster]:
        """The closest base version of every cluster of the head that is not new."""
        return {head: bases[0] for head, bases in self._pairing.bases.items()}

    @cached_property
    def _heads(self) -> Mapping[Cluster, list[Cluster]]:
        """The head versions of every cluster of the base that is kept."""
        heads: dict[Cluster, list[Cluster]] = {}
        for head, bases in self._pairing.bases.items():
            for base in bases:
                heads.setdefault(base, []).append(head)
        return heads

    def matcher(
        self, base_findings: Iterable[Finding], inherits: bool = False
    ) -> Callable[[Finding], bool]:
        """Return a predicate that tells whether a finding of the head is in `base_findings`.

        A finding matches by cluster, rule, problem and subject, unless its severity rose or its
        listener became public. That of an added node matches if all its peers had the problem.
        With `inherits`, so does a problem that an added topic or a later release only inherits,
        and a violation that replaces a more severe one, but no violation of what the base met.
        """
        severities = defaultdict[Hashable, int](int)
        for finding in (own for shared in base_findings for own in shared.per_cluster()):
            covered = {False, _is_public(finding)}
            subjects = (*_subjects(finding), None)
            for problem, is_public, subject in product(
                _covered_problems(finding), covered, subjects
            ):
                key = (finding.cluster, finding.rule.id, problem, is_public, subject)
                severities[key] = max(severities[key], finding.severity)

        def existed(finding: Finding) -> bool:
            head = finding.cluster
            if head in self._pairing.leftovers:
                return True
            base = self.base_clusters.get(head)
            if base is None:
                return False
            if inherits and finding.rule.is_about_release and _is_no_worse_release(base, head):
                return True
            if inherits and self._violates_met_requirement(finding):
                return False
            key = (finding.rule.id, finding.problem_key, _is_public(finding))

            def former_severity(subject: str | None) -> int:
                return max(severities[old, *key, subject] for old in self._pairing.bases[head])

            added = {x for x in _subjects(finding) if former_severity(x) < finding.severity}
            if inherits:
                added = {subject for subject in added if not self._is_milder(finding, subject)}
            if inherits and added and finding.rule.kind == "topic":
                has_same_defaults = _settings(base) == _settings(head)
                if former_severity(None) or (finding.impact != "broken" and has_same_defaults):
                    added -= _inheriting_topics(finding, base, head)
            return all(
                min(map(former_severity, peers), default=0) >= finding.severity
                for peers in (_peer_subjects(subject, head, base) for subject in added)
            )

        return lambda finding: all(map(existed, finding.per_cluster()))

    def _violates_met_requirement(self, finding: Finding) -> bool:
        """Return whether a finding violates what the base met, so that it must have got worse."""
        checklists = [self.base.checklist_of(base) for base in self._pairing.bases[finding.cluster]]
        return any(
            all(name in rows and rows[name].status is Status.MET for rows in checklists)
            for name in finding.requirements
        )

    def _is_milder(self, finding: Finding, subject: str) -> bool:
        """Return whether a violation replaces a more severe one of its subject and requirements."""
        if not finding.requirements:
            return False
        head = finding.cluster
        remaining = self._head_violations.get((head, subject), ())
        for base in self._pairing.bases[head]:
            for former in self._base_violations.get((base, subject), ()):
                is_resolved = not any(_is_same_problem(former, other) for other in remaining)
                if is_resolved and _is_worse(former, finding):
                    return True
        return False

    @cached_property
    def _base_violations(self) -> _ViolationsBySubject:
        return _violations_by_subject(self.base)

    @cached_property
    def _head_violations(self) -> _ViolationsBySubject:
        return _violations_by_subject(self.head)

    def lost_coverage(self) -> Iterator[Gap]:
        """Yield a gap for every production cluster that is gone, demoted or less decided.

        The gaps make the check incomplete: the absence of findings proves nothing there.
        """
        names = display_names(self.base.clusters) | display_names(self.head.clusters)
        for base in self.base.clusters:
            head = self._heads[base][0] if base in self._heads else None
            if base in self._pairing.not_removed:
                continue
            if head is None and is_sample(base):
                continue  # It became a reference copy beside a real cluster, or was deleted.
            if self.base.environment_of(base).is_production and (loss := self._loss(base, head)):
                cause, fix = loss
                name = names[head or base]
                cause = f"{name} is a production cluster in {self.revision}, but {cause}"
                cause = visible(self.head.hide(self.base.hide(cause)))
                cluster, line = head or base, head.anchor.line if head else 0
                paths = frozenset({*_inputs(base), self._unread_input(base)} - {""})
                yield Gap(cluster.anchor.path, line, cause, fix, cluster, paths)

    def _loss(self, base: Cluster, head: Cluster | None) -> tuple[str, str] | None:
        """Return the cause and the fix, if less of a cluster is checked than in the base."""
        if path := self._unread_input(base):
            cause = f"the effects of the change are unknown, because {path} is not checked"
            return cause, "correct that file, or include it in the checked paths"
        if head is None or (head.enabled_by and not base.enabled_by):
            return "is no longer found", "restore it, or declare its new path in .kafkalint.yaml"
        for path in sorted(_inputs(base) - _inputs(head)):
            if self.is_left_behind(base, path):
                return (
                    f"its entry no longer includes {path}, which may still be deployed",
                    "delete that file, or restore the entry in .kafkalint.yaml",
                )
        if head.source.gitops < base.source.gitops:
            return (
                "Flux or Argo CD may delete it, because these files no longer apply it",
                "restore its Kustomization or Application, and the line that lists it",
            )
        environment = self.head.environment_of(head)
        if not environment.is_production:
            return (
                f"is now checked for {environment.name}",
                "set its environment in .kafkalint.yaml",
            )
        before = self.base.checklist_of(base)
        if any(x.cluster.id == head.id and x.effect is Effect.UNCHECKED for x in self.head.changes):
            return None  # The effect says that kafkalint has no data for the new version.
        unknown = ", ".join(
            name
            for name, assessment in self.head.checklist_of(head).items()
            if assessment.status is Status.UNKNOWN
            if name in before and before[name].status is Status.MET
        )
        if not unknown:
            return None
        return (
            f"these requirements can no longer be decided: {unknown}",
            "put the values in the files or pass them with --var-file",
        )

    def affected(self, effects: Iterable[Finding]) -> dict[Cluster, Checklist | None]:
        """Return the changed, added and removed clusters, each with its checklist in the base."""
        with_effects = {effect.cluster.id: effect.cluster for effect in effects}
        changed = {x for x in self.head.clusters if x.id in with_effects or self._differs(x)}
        for finding in self.head.active if self.head.known_from else ():
            if changed.isdisjoint(finding.clusters):  # its suppression was removed, for example
                changed.update(finding.clusters)
        result: dict[Cluster, Checklist | None] = {}
        for head in self.head.clusters:
            if head in changed:
                base = self.base_clusters.get(head)
                result[head] = self.base.checklist_of(base) if base else None
        kept = {*self._heads, *self._pairing.not_removed}
        return {with_effects.get(x.id, x): {} for x in self.base.clusters if x not in kept} | result

    def _differs(self, head: Cluster) -> bool:
        if head in self._pairing.leftovers:
            return False
        base = self.base_clusters.get(head)
        return (
            base is None
            or head.source.gitops < base.source.gitops
            or self.base.environment_of(base).name != self.head.environment_of(head).name
            or (self._may_differ(head) and not is_same_model(base, head))
        )

    def is_edited(self, head: Cluster) -> bool:
        """Return whether a cluster is new, or one of its files in either revision changed."""
        base = self.base_clusters.get(head)
        return base is None or not self._edited.isdisjoint(_inputs(head) | _inputs(base))

    @cached_property
    def _reloaded(self) -> set[str]:
        """The loaded files that differ, including edits that Git's index does not have."""
        return {path for path, _ in self.base.inputs.items() ^ self.head.inputs.items()}

    @cached_property
    def _edited(self) -> set[str]:
        return {*self._reloaded, *self.changes}

    @cached_property
    def _unattributed(self) -> set[str]:
        """The changed files that no cluster lists, such as variables and template helpers."""
        return self._edited.difference(*(x.files for x in self.base.clusters + self.head.clusters))

    def _may_differ(self, head: Cluster) -> bool:
        directories = tuple(map(posixpath.dirname, head.files))
        # A declaration has inputs of its own.
        return (
            bool(head.configured.declaration and self.base is not self.head)
            or self.is_edited(head)
            or any(
                path in self._reloaded or path.startswith(directories)
                for path in self._unattributed
            )
        )

    def _unread_input(self, base: Cluster) -> str:
        """Return a file that is no longer checked and may still describe the cluster, or ""."""
        inputs = _inputs(base)
        for path, former in self.changes.items():
            is_moved = path != former and PurePath(path).suffix == PurePath(former).suffix
            if is_moved and former in inputs and path not in self.head.inputs:
                return path
        if self._has_wrong_entry(base):
            moved = (path for path, former in self.changes.items() if former == base.anchor.path)
            return next(moved, base.anchor.path)
        directories = set(map(posixpath.dirname, inputs))
        old = {notice[:2] for notice in self.base.notices}
        for notice in self.head.notices:
            kind = notice.kind
            path = notice.path
            former = self.changes.get(path) or path
            is_used = any(path in cluster.files for cluster in self.head.clusters)
            is_used = is_used or bool(notice.find(NO_CLUSTER.key))
            if not path or ((kind, former) in old and (is_used or former not in inputs)):
                continue
            is_broken = kind in ("unreadable", "bug") and posixpath.dirname(former) in directories
            if is_broken or (kind == "skipped" and former in base.files and not is_used):
                return path
        return ""

    def _has_wrong_entry(self, base: Cluster) -> bool:
        """Return whether a declared cluster is lost to a missing path, but no file was deleted."""
        reasons = [notice.find("input.missing-path") for notice in self.head.notices]
        declarations = [reason.value("cluster") for reason in reasons if reason]
        return (
            base.configured.declaration in declarations
            and base not in self._heads
            and self.base.inputs.keys() <= {*self.head.inputs, *self.changes.values()}
        )

    def is_old_read_error(self, notice: Notice) -> bool:
        """Return whether a notice is about something that the base could not evaluate either."""
        if notice.kind != "unreadable" or not notice.path:
            return False
        former = self.changes.get(notice.path) or notice.path
        messages = {x.message for x in self.base.notices if x[:2] == (notice.kind, former)}
        is_partly_read = any(former in cluster.files for cluster in self.base.clusters)
        # The configuration has a notice for each declared cluster that is missing.
        if is_partly_read or former not in self.base.used_paths:
            return notice.message in messages
        return bool(messages)

    def transitions(self) -> Iterator[tuple[Transition, Environment]]:
        """Yield the transition of every cluster that may differ, with its base environment."""
        removed = ((None, base) for base in self.base.clusters if base not in self._heads)
        for match, base in (*self._redeployments(), *removed):
            if base in self._pairing.not_removed:
                continue
            if base.source.outputs:
                continue  # Outputs record a deployment, and nothing applies them.
            # Switching a cluster off removes it.
            head = None if match and match.enabled_by and not base.enabled_by else match
            if self._unread_input(base) or (head and not self._may_differ(head)):
                continue
            if any(stack.prior for stack in (head or base).source.stacks):
                continue  # a plan has its own base
            others = (cluster for cluster in self._deployed if cluster is not match)
            deployed = self._share_of(base, match)
            transition = Transition.between(deployed, head and _still_built(base, head), others)
            transition = replace(
                transition,
                must_keep_storage=self._must_keep_storage(base, head),
                adopted_topics=tuple(self._adopted_topics(base, head)),
            )
            yield transition, self.base.environment_of(base)

    @cached_property
    def _deployed(self) -> list[Cluster]:
        """The clusters of the head that can take over topics or storage."""
        defined = (cluster for cluster in self.head.clusters if not cluster.source.outputs)
        return [cluster for cluster in defined if cluster not in self._pairing.leftovers]

    def _share_of(self, base: Cluster, head: Cluster | None) -> Cluster:
        """Return the part of the base to compare with one of the clusters that it is split into.

        The first of those also gets the nodes, and the stacks that the head no longer has.
        """
        heads = self._heads.get(base, [])
        if head is None or len(heads) < 2:
            return base

        def is_own(part: Part | DeclaredResource) -> bool:
            stack = pairing.stack_of(part) if isinstance(part, Topic | Acl) else ""
            owners = (other for other in heads if stack in pairing.stack_ids(other))
            return next(owners, heads[0]) is head

        share = _with_parts(base, is_own)
        return share if head is heads[0] else replace(share, provisioned=None, managed=head.managed)

    def _adopted_topics(self, base: Cluster, head: Cluster | None) -> Iterator[Topic]:
        environment = self.base.environment_of(base).name
        for other in self._deployed if base.declared_topics else ():
            if other is not head and self.head.environment_of(other).name == environment:
                former = self.base_clusters.get(other)
                names = {topic.name for topic in former.declared_topics} if former else ()
                yield from (topic for topic in other.declared_topics if topic.name not in names)

    def _redeployments(self) -> Iterator[tuple[Cluster | None, Cluster]]:
        """Yield the head and base version of every cluster, unless they only share a name.

        The head is None if only topics, users or alarms of the cluster remain in the files.
        """
        for base, (head, *split_off) in self._heads.items():
            environments = self.base.environment_of(base).name, self.head.environment_of(head).name
            is_alike = base.platform == head.platform and environments[0] == environments[1]
            if holds_data(base) and not holds_data(head) and (head.managed or not head.nodes):
                yield None, base
            elif is_alike or self._is_in_place(base, head):
                yield head, base
                yield from ((other, base) for other in split_off)

    def _is_in_place(self, base: Cluster, head: Cluster) -> bool:
        return bool(pairing.locations(base, {}) & pairing.locations(head, self.changes))

    def _must_keep_storage(self, base: Cluster, head: Cluster | None) -> bool:
        is_production = self.base.environment_of(base).is_production
        for other in self._deployed:
            is_eligible = self.head.environment_of(other).is_production or not is_production
            if other is not head and is_eligible and shares_storage(base, other):
                former = self.base_clusters.get(other)
                if former is None or not shares_storage(base, former):
                    return False
        return head is None or self._is_in_place(base, head) or shares_storage(base, head)


def _still_built(base: Cluster, head: Cluster) -> Cluster:
    """Return the head without the manifests that its kustomization no longer includes."""

    def paths(cluster: Cluster, is_built: bool) -> set[str]:
        return {
            item.anchor.path
            for item in cluster.resources
            if isinstance(item, KubernetesResource) and bool(item.manifest.unit) == is_built
        }

    dropped = paths(base, is_built=True) & paths(head, is_built=False)
    if head.unit is None or not dropped:
        return head
    return _with_parts(head, lambda part: part.anchor.path not in dropped)


def _with_parts(cluster: Cluster, is_kept: Callable[[Part | DeclaredResource], bool]) -> Cluster:
    def kept(parts: tuple[_Part, ...]) -> tuple[_Part, ...]:
        # A cluster takes ownership of its parts, and the report still needs the originals.
        return tuple(replace(part) for part in parts if is_kept(part))

    monitoring = cluster.monitoring
    return replace(
        cluster,
        nodes=kept(cluster.nodes),
        related_services=kept(cluster.related_services),
        declared_topics=kept(cluster.declared_topics),
        acls=kept(cluster.acls),
        resources=kept(cluster.resources),
        monitoring=replace(
            monitoring,
            alerts=kept(monitoring.alerts),
            scrape_targets=kept(monitoring.scrape_targets),
        ),
    )


def _inputs(cluster: Cluster) -> set[str]:
    parts = (
        *cluster.declared_topics,
        *cluster.acls,
        *cluster.monitoring.alerts,
        *cluster.monitoring.scrape_targets,
    )
    return {*cluster.used_files, *(part.anchor.path for part in parts)} - {""}


def _violations_by_subject(report: Report) -> _ViolationsBySubject:
    """Index all violations: it is also an improvement to replace a suppressed or ignored one."""
    violations: dict[tuple[Cluster, str], list[Finding]] = {}
    for shared in (*report.findings, *report.deselected):
        for finding in shared.per_cluster():
            if not finding.requirements:
                continue
            for subject in _subjects(finding):
                violations.setdefault((finding.cluster, subject), []).append(finding)
    return violations


def _is_same_problem(former: Finding, current: Finding) -> bool:
    """Return whether a finding remains, and has not become less severe."""
    is_alike = former.rule.id == current.rule.id and former.problem_key == current.problem_key
    return is_alike and current.severity >= former.severity


def _is_worse(former: Finding, current: Finding) -> bool:
    """Return whether a violation was more severe, and violated and exposed at least as much."""
    if _is_public(current) and not _is_public(former):
        return False
    has_same_requirements = set(former.requirements).issuperset(current.requirements)
    return has_same_requirements and former.severity > current.severity


def _covered_problems(finding: Finding) -> Sequence[str]:
    """Return a finding's problem, and for a release the milder ones that resolving it reveals."""
    if not finding.rule.is_about_release or not finding.code:
        return [finding.problem_key]
    codes = finding.rule.codes
    return codes[: codes.index(finding.code) + 1]


def _is_public(finding: Finding) -> bool:
    """Return whether a finding is about a listener that may be reachable from outside."""
    affected = finding.entities("listener")
    return any(exposure(listener).or_else("public") == "public" for listener in affected)


def _subjects(finding: Finding) -> set[str]:
    """Return a finding's subjects without the name of their cluster, which may change."""
    cluster = finding.cluster
    name = cluster.id if cluster.configured.declaration else pairing.local_name(cluster)
    return {subject.removesuffix(f" in {name}") for subject in finding.marks}


def _peer_subjects(subject: str, head: Cluster, base: Cluster) -> list[str]:
    """For the subject of an added node, return the same subject of its peers in the base."""
    node = next((node for node in head.nodes if f" {subject}".endswith(f" {node.name}")), None)
    if node is None or any(peer.name == node.name for peer in base.nodes):
        return []
    is_broker = node in brokers(head)
    peers = (peer for peer in base.nodes if (peer in brokers(base)) == is_broker)
    return [subject.removesuffix(node.name) + peer.name for peer in peers]


def _topics(cluster: Cluster) -> dict[str, Topic]:
    return {describe_subject("topic", topic): topic for topic in cluster.declared_topics}


def _settings(cluster: Cluster) -> set[tuple[str, str]]:
    return {(key, value.data) for node in cluster.nodes for key, value in node.settings.items()}


def _inheriting_topics(finding: Finding, base: Cluster, head: Cluster) -> set[str]:
    """Return the added topics of a finding to which they contribute no value of their own.

    A value that older topics of the finding share, as through `for_each`, is not their own.
    """
    locations = set(finding.locations)

    def causes(topic: Topic) -> set[tuple[Origin, object]]:
        values = (topic.partitions, topic.replicas, *topic.settings.values())
        pairs = [(origin, value.data) for value in values for origin in value.origins]
        return {pair for pair in [*pairs, (topic.anchor, None)] if pair[0] in locations}

    topics, older = _topics(head), _topics(base).keys()
    subjects = _subjects(finding) & topics.keys()
    shared = {cause for subject in subjects & older for cause in causes(topics[subject])}
    return {subject for subject in subjects - older if causes(topics[subject]) <= shared}


def _is_no_worse_release(base: Cluster, head: Cluster) -> bool:
    """Return whether a step leaves an unsupported or unknown release, and is no downgrade."""
    old, new = ([release_numbers(x.version.or_else("")) for x in brokers(c)] for c in (base, head))
    was_supported = any(has_supported_version(node).or_else(False) for node in brokers(base))
    return bool(old and new) and not was_supported and min(new) > min(old)
