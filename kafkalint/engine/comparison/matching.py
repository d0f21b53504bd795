"""Decides whether a finding of the head already existed in the base."""

from collections import defaultdict
from collections.abc import Hashable, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from functools import cache, cached_property, partial
from typing import NamedTuple

from kafkalint.core.requirement_ids import RequirementId
from kafkalint.core.values import Origin
from kafkalint.engine.comparison import Comparison
from kafkalint.engine.comparison.credentials import adds_password
from kafkalint.engine.comparison.repetitions import may_be_public, repeating_subjects
from kafkalint.engine.comparison.scaling import Scaling
from kafkalint.engine.comparison.states import INVALID_NAME
from kafkalint.engine.findings import Finding
from kafkalint.engine.report import Report
from kafkalint.engine.requirements import Status
from kafkalint.knowledge.versions import release_numbers
from kafkalint.model import Cluster, Entity, RelatedService, Topic
from kafkalint.model.entity import EntityIdentity
from kafkalint.model.facts.listeners.container_ports import PublishedPort
from kafkalint.model.facts.managed import has_supported_version
from kafkalint.model.facts.nodes import brokers

_ALL_ADDRESSES = ("", "0.0.0.0", "::")
_ANY_SUBJECT = None
_NAME_FIELDS = ("name", "is_named_by_acl")
"""The fields of a topic that follow from its name."""
_NOT_FOUND = 0
"""The severity of a problem that the base does not have. It is below every `Severity`."""


class _ProblemKey(NamedTuple):
    """The identity of one subject's problem in a cluster of the base."""

    cluster: Cluster
    rule_id: str
    problem: str
    is_public: bool
    subject: EntityIdentity | None


class _Cause(NamedTuple):
    """A value that contributes to a finding."""

    origin: Origin
    data: object


class FindingMatcher:
    """Looks up the findings of the head among findings of the base.

    A finding matches by cluster, rule, problem and the identities of its subjects, unless its
    severity rose or its listener became public. That of an added node matches if all its peers had
    the problem.

    Args:
        comparison: The two revisions.
        base_findings: The findings of the base to look in.
        inherits: Whether a problem also matches if an added topic or a later release only inherits
            it, if it is not deployed, if a start or stop reveals it, or if it is a violation that
            replaces a more severe one. The violation of a requirement that the base met then does
            not match, and neither does a further subject with the identity of an old one, or a
            further password in an old secret.
    """

    def __init__(
        self, comparison: Comparison, base_findings: Iterable[Finding], inherits: bool = False
    ) -> None:
        self._comparison = comparison
        self._inherits = inherits
        self._base_severities: dict[_ProblemKey, int] = {}
        self._base_rules: set[tuple[Cluster, str]] = set()
        self._base_subjects = _SubjectIndex()
        self._scaling = cache(partial(Scaling, comparison))
        self._edited_lines = cache(comparison.edited_lines)
        for finding in _per_cluster(base_findings):
            if inherits and comparison.deployment(finding.cluster).is_about_undeployed(finding):
                continue  # Deploying it makes the finding new.
            self._base_rules.add((finding.cluster, finding.rule.id))
            subjects = {entity: self._after_moves(finding, entity) for entity in _entities(finding)}
            self._base_subjects.add(finding, subjects)
            for key in _covered_keys(finding, subjects.values()):
                highest = self._base_severities.get(key, _NOT_FOUND)
                self._base_severities[key] = max(highest, finding.severity)

    def _after_moves(self, finding: Finding, entity: Entity) -> EntityIdentity:
        """Return the identity of a subject of the base, following the head's `moved` blocks."""
        identity = entity.identity
        head = self._comparison.head_of(finding.cluster)
        for stack in head.source.stacks if head else ():
            if identity.owner not in stack.anchors:
                identity = identity._replace(owner=stack.destination(identity.owner))
        return identity

    def matches(self, finding: Finding) -> bool:
        """Return whether the base has a finding of the head, in every cluster that shares it."""
        return all(self._matches_in_cluster(member) for member in finding.per_cluster())

    def with_new_subjects(self, finding: Finding) -> Finding:
        """Return a new finding with those of its subjects that the base does not have it for."""
        if not finding.is_active or finding.effect:
            return finding
        new_subjects: set[EntityIdentity] = set()
        for member in finding.per_cluster():
            subjects = _subjects(member)
            if self._comparison.base_of(member.cluster) is not None:
                subjects = self._unmatched(member, subjects)
            new_subjects |= subjects
        details = replace(finding.comparison, new_subjects=frozenset(new_subjects))
        return finding._replace(comparison=details)

    def _matches_in_cluster(self, finding: Finding) -> bool:
        head = finding.cluster
        if head in self._comparison.pairing.leftovers:
            return True
        base = self._comparison.base_of(head)
        if base is None:
            return False

        subjects = _subjects(finding)
        if self._inherits:
            if self._comparison.deployment(head).is_about_undeployed(finding):
                return True
            if self._violates_met_requirement(finding):
                return False  # No exception below may hide that.
            if self._is_inherited_by_cluster(finding, base):
                return True
            if any(self._is_further_subject(finding, subject) for subject in subjects):
                return False
            if self.has_further_password(finding):
                return False
            subjects -= {part.identity for part in repeating_subjects(self._comparison, finding)}

        new_subjects = self._unmatched(finding, subjects)
        if self._inherits and new_subjects:
            new_subjects -= self._improved_subjects(finding, new_subjects)
            if self._can_be_inherited_by_topics(finding, base):
                new_subjects -= _inheriting_topics(finding, base, head)

        return all(self._is_inherited_from_peers(finding, base, new) for new in new_subjects)

    def has_further_password(self, finding: Finding) -> bool:
        """Return whether the change adds a password to a secret of a finding in one cluster."""
        head = finding.cluster
        for secret in finding.entities("secret"):
            before: dict[Entity, Finding] = {}
            for base in self._comparison.pairing.bases.get(head, ()):
                for subject in _peer_subjects(secret.identity, base, head) or [secret.identity]:
                    before.update(self._base_subjects.of(base, finding, subject))
            if adds_password(before, {secret: finding}):
                return True
        return False

    def _is_inherited_from_peers(
        self, finding: Finding, base: Cluster, subject: EntityIdentity
    ) -> bool:
        """Return whether a subject belongs to an added node, and all its peers had the problem."""
        peers = _peer_subjects(subject, base, finding.cluster)
        return bool(peers) and not self._unmatched(finding, peers)

    def _is_inherited_by_cluster(self, finding: Finding, base: Cluster) -> bool:
        """Return whether the change cannot have caused a finding, whatever its subjects are."""
        head = finding.cluster
        is_scaled = self._comparison.is_started_or_stopped(base, head)
        if is_scaled and self._scaling(base, head).explains(finding):
            return True
        preferred_rules = finding.rule.release_rules_preferred_to(finding.code)
        if any((base, rule_id) in self._base_rules for rule_id in preferred_rules):
            return True  # The base's finding was reported in its place.
        return finding.rule.is_about_release and _is_no_worse_release(base, head)

    def _is_further_subject(self, finding: Finding, subject: EntityIdentity) -> bool:
        """Return whether more subjects of one identity have the problem, and it is an added one."""
        bases = self._bases(finding)
        before: list[Entity] = []
        for base in bases:
            before += self._base_subjects.of(base, finding, subject)
        after = self._head_subjects.of(finding.cluster, finding, subject)
        allowed = _count_declarations(before)
        if all(map(_is_on_each_host, after)):
            allowed += max(0, len(finding.cluster.nodes) - len(bases[0].nodes))
        if not before or _count_declarations(after) <= allowed:
            return False
        on_added_lines = {entity for entity, other in after.items() if self._is_added(other)}
        if not on_added_lines:
            return True  # Nothing shows which of them is the further one.
        return any(entity in on_added_lines for entity in _entities(finding))

    def _is_added(self, finding: Finding) -> bool:
        """Return whether a line of a finding is in the head only."""
        origins = (*finding.locations, *(entity.anchor for entity in _entities(finding)))
        return any(origin.line in self._edited_lines(origin.path).added for origin in origins)

    @cached_property
    def _head_subjects(self) -> _SubjectIndex:
        index = _SubjectIndex()
        for finding in _per_cluster(self._comparison.head.findings):
            if finding.suppressed is None:
                index.add(finding, {entity: entity.identity for entity in _entities(finding)})
        return index

    def _bases(self, finding: Finding) -> Sequence[Cluster]:
        return self._comparison.pairing.bases[finding.cluster]

    def _unmatched(
        self, finding: Finding, subjects: Iterable[EntityIdentity]
    ) -> set[EntityIdentity]:
        """Return the subjects that did not have a finding's problem with at least its severity."""
        is_public = _is_public(finding)
        unmatched = set()
        for subject in subjects:
            if self._base_severity(finding, is_public, subject) < finding.severity:
                unmatched.add(subject)
        return unmatched

    def _base_severity(
        self, finding: Finding, is_public: bool, subject: EntityIdentity | None
    ) -> int:
        highest = _NOT_FOUND
        for base in self._bases(finding):
            key = _ProblemKey(base, finding.rule.id, finding.problem_key, is_public, subject)
            highest = max(highest, self._base_severities.get(key, _NOT_FOUND))
        return highest

    def _violates_met_requirement(self, finding: Finding) -> bool:
        """Return whether a finding violates what the base met, so that it must have got worse."""
        for requirement_id in finding.requirements:
            if all(self._was_met(base, requirement_id) for base in self._bases(finding)):
                return True
        return False

    def _was_met(self, base: Cluster, requirement_id: RequirementId) -> bool:
        assessment = self._comparison.base.checklist_of(base).get(requirement_id)
        return assessment is not None and assessment.status is Status.MET

    def _can_be_inherited_by_topics(self, finding: Finding, base: Cluster) -> bool:
        """Return whether another topic had the problem, or unchanged broker settings cause it."""
        if finding.rule.kind != "topic":
            return False
        if self._base_severity(finding, is_public=False, subject=_ANY_SUBJECT) != _NOT_FOUND:
            return True
        if finding.impact == "broken":
            return False
        return _node_settings(base) == _node_settings(finding.cluster)

    def _improved_subjects(
        self, finding: Finding, subjects: Iterable[EntityIdentity]
    ) -> set[EntityIdentity]:
        """Return the subjects for which a violation replaces a more severe one."""
        if not finding.requirements:
            return set()
        improved = set()
        for subject in subjects:
            for resolved in self._resolved_violations(finding, subject):
                if _is_worse(resolved, finding):
                    improved.add(subject)
        return improved

    def _resolved_violations(self, finding: Finding, subject: EntityIdentity) -> Iterator[Finding]:
        """Yield a subject's violations in the base that are gone or milder in the head."""
        remaining = self._head_violations.of(finding.cluster, subject)
        for base in self._bases(finding):
            for violation in self._base_violations.of(base, subject):
                if not _remains(violation, remaining):
                    yield violation

    @cached_property
    def _base_violations(self) -> _ViolationIndex:
        return _ViolationIndex(self._comparison.base)

    @cached_property
    def _head_violations(self) -> _ViolationIndex:
        return _ViolationIndex(self._comparison.head)


class _SubjectIndex:
    """The subjects that have a problem, grouped by their identity."""

    def __init__(self) -> None:
        self._groups: defaultdict[Hashable, dict[Entity, Finding]] = defaultdict(dict)

    def add(self, finding: Finding, subjects: Mapping[Entity, EntityIdentity]) -> None:
        for entity, identity in subjects.items():
            key = (finding.cluster, finding.rule.id, finding.problem_key, identity)
            self._groups[key][entity] = finding

    def of(
        self, cluster: Cluster, finding: Finding, subject: EntityIdentity
    ) -> Mapping[Entity, Finding]:
        """Return a cluster's subjects that have a finding's problem, with their own findings."""
        return self._groups.get((cluster, finding.rule.id, finding.problem_key, subject), {})


class _ViolationIndex:
    """All violations of a report: replacing a suppressed or ignored one is an improvement too."""

    def __init__(self, report: Report) -> None:
        self._by_cluster: dict[Cluster, dict[EntityIdentity, list[Finding]]] = {}
        for finding in _per_cluster(report.findings + report.deselected):
            if not finding.requirements:
                continue
            by_subject = self._by_cluster.setdefault(finding.cluster, {})
            for subject in _subjects(finding):
                by_subject.setdefault(subject, []).append(finding)

    def of(self, cluster: Cluster, subject: EntityIdentity) -> Sequence[Finding]:
        by_subject = self._by_cluster.get(cluster, {})
        return by_subject.get(subject, ())


def _per_cluster(findings: Iterable[Finding]) -> Iterator[Finding]:
    for finding in findings:
        yield from finding.per_cluster()


def _covered_keys(finding: Finding, identities: Iterable[EntityIdentity]) -> Iterator[_ProblemKey]:
    """Yield the problems that are not new if the base has this finding."""
    is_public = _is_public(finding)
    subjects = (*identities, _ANY_SUBJECT)
    for problem in _covered_problems(finding):
        for subject in subjects:
            key = _ProblemKey(finding.cluster, finding.rule.id, problem, is_public, subject)
            yield key
            if is_public:
                yield key._replace(is_public=False)


def _covered_problems(finding: Finding) -> Sequence[str]:
    """Return a finding's problem, and for a release the milder ones that resolving it reveals."""
    if not finding.rule.is_about_release or not finding.code:
        return [finding.problem_key]
    mildest_first = finding.rule.codes
    position = mildest_first.index(finding.code)
    return mildest_first[: position + 1]


def _remains(base: Finding, head_findings: Iterable[Finding]) -> bool:
    """Return whether the head has the problem of a finding with at least the same severity."""
    for head in head_findings:
        is_same_problem = base.rule.id == head.rule.id and base.problem_key == head.problem_key
        if is_same_problem and head.severity >= base.severity:
            return True
    return False


def _is_worse(base: Finding, head: Finding) -> bool:
    """Return whether a violation was more severe, and violated and exposed at least as much."""
    if _is_public(head) and not _is_public(base):
        return False
    if not set(base.requirements).issuperset(head.requirements):
        return False
    return base.severity > head.severity


def _is_public(finding: Finding) -> bool:
    """Return whether a finding is about a listener that may be reachable from outside."""
    return any(map(may_be_public, finding.entities("listener")))


def _entities(finding: Finding) -> list[Entity]:
    return finding.entities(finding.rule.kind)


def _subjects(finding: Finding) -> set[EntityIdentity]:
    return {entity.identity for entity in _entities(finding)}


def _count_declarations(entities: Iterable[Entity]) -> int:
    """Count the entities, but only once if several stacks load the same line into one cluster."""
    return len(set(map(_declaration, entities)))


def _declaration(entity: Entity) -> Hashable:
    if isinstance(entity, PublishedPort) and entity.port.host_ip.known_part in _ALL_ADDRESSES:
        # One line for IPv4 and one for IPv6 publish what a line without an address does.
        return entity.identity, entity.target.known_part
    # The instances of a dynamic block share their line, and differ in their names.
    return entity.anchor.plain, entity.anchor.calls, entity.name


def _is_on_each_host(entity: Entity) -> bool:
    """Return whether every machine has a copy of an entity's file, such as a systemd unit."""
    service = getattr(entity, "owner", entity)  # Limits, secrets and variables have an owner.
    return isinstance(service, RelatedService) and service.role == "host"


def _peer_subjects(subject: EntityIdentity, base: Cluster, head: Cluster) -> list[EntityIdentity]:
    """For the subject of an added node, return the same subject of its peers in the base."""
    node = next((node for node in head.nodes if node.name == subject.owner), None)
    if node is None or any(peer.name == node.name for peer in base.nodes):
        return []

    is_broker = node in brokers(head)
    subjects = []
    for peer in base.nodes:
        peer_is_broker = peer in brokers(base)
        if peer_is_broker == is_broker:
            subjects.append(subject._replace(owner=peer.name))
    return subjects


def _node_settings(cluster: Cluster) -> dict[str, set[str | None]]:
    """Return the values that each setting has on any node."""
    settings: dict[str, set[str | None]] = {}
    for node in cluster.nodes:
        for key, value in node.settings.items():
            settings.setdefault(key, set()).add(value.known_part)
    return settings


def _inheriting_topics(finding: Finding, base: Cluster, head: Cluster) -> set[EntityIdentity]:
    """Return the added topics of a finding to which they contribute no value of their own.

    A value that older topics of the finding share, as through `for_each`, is not their own. A name
    always is.
    """
    base_topics = _topics_by_subject(base)
    head_topics = _topics_by_subject(head)
    subjects = _subjects(finding).intersection(head_topics)
    locations = {origin.plain for origin in finding.origins}

    older_causes: set[_Cause] = set()
    for subject in subjects.intersection(base_topics):
        older_causes |= _causes(head_topics[subject], locations)

    inheriting = set()
    for subject in subjects.difference(base_topics):
        if _causes(head_topics[subject], locations) <= older_causes:
            inheriting.add(subject)
    return inheriting - _topics_with_wrong_name(finding)


def _topics_with_wrong_name(finding: Finding) -> set[EntityIdentity]:
    """Return the topics of a finding whose name is one of the values that fail its rule."""
    rule = finding.rule
    if rule.check:
        return _subjects(finding) if finding.code == INVALID_NAME else set()
    topics = set()
    for scope in finding.subjects:
        topic = scope[rule.variable]
        fields = rule.require.evidence(scope).fields
        if any((topic.anchor, name) in fields for name in _NAME_FIELDS):
            topics.add(topic.identity)
    return topics


def _topics_by_subject(cluster: Cluster) -> dict[EntityIdentity, Topic]:
    return {topic.identity: topic for topic in cluster.declared_topics}


def _causes(topic: Topic, locations: set[Origin]) -> set[_Cause]:
    """Return the declaration and the values of a topic that are at one of the locations."""
    causes = set()
    anchor = topic.anchor.plain
    if anchor in locations:
        causes.add(_Cause(anchor, data=None))
    for value in (topic.partitions, topic.replicas, *topic.settings.values()):
        for origin in locations.intersection(origin.plain for origin in value.origins):
            causes.add(_Cause(origin, value.known_part))
    return causes


def _is_no_worse_release(base: Cluster, head: Cluster) -> bool:
    """Return whether a step leaves an unsupported or unknown release, and is no downgrade."""
    if not brokers(base) or not brokers(head):
        return False
    if any(has_supported_version(broker).is_true for broker in brokers(base)):
        return False
    return _oldest_release(head) > _oldest_release(base)


def _oldest_release(cluster: Cluster) -> tuple[int, ...]:
    return min(release_numbers(broker.version.or_else("")) for broker in brokers(cluster))
