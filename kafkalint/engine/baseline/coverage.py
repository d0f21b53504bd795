"""Decides for which entries of a baseline an audit has an answer.

The absence of a finding proves nothing by itself: its file, cluster or rule may not have been
checked, or the result may be unknown.
"""

from collections import defaultdict
from collections.abc import Iterator
from functools import cache, cached_property
from itertools import chain
from posixpath import splitext
from typing import NamedTuple

from kafkalint.assembly import join
from kafkalint.core import paths as local_paths
from kafkalint.core.environments import EnvironmentName
from kafkalint.core.notices import Notice
from kafkalint.core.phrases import NO_REASON
from kafkalint.core.values import all_origins, is_piped
from kafkalint.engine import requirements
from kafkalint.engine.baseline.derived_names import is_subject_of, stored_cluster_name
from kafkalint.engine.baseline.entries import Known
from kafkalint.engine.baseline.fragments import Fragments
from kafkalint.engine.baseline.matching import Matcher
from kafkalint.engine.baseline.scope import Scope
from kafkalint.engine.evaluation.evaluator import ClusterEvaluator
from kafkalint.engine.evaluation.subjects import Subject
from kafkalint.engine.findings import Environment
from kafkalint.engine.rules import vocabulary
from kafkalint.engine.rules.rule import Rule
from kafkalint.engine.rules.selection import Selection
from kafkalint.knowledge import versions
from kafkalint.model import Cluster
from kafkalint.model.facts import once
from kafkalint.workspace import disk, git

_LIVE_GROUPS = ("drift", "health")
"""The groups of rules that only a running cluster can fail, even if a finding is in a file."""


class _Evaluation(NamedTuple):
    """The result of one rule in one cluster.

    Attributes:
        is_conclusive: Whether nothing is unknown, and the report has every failure.
        subjects: The stored form of the subjects of the rule.
    """

    is_conclusive: bool
    subjects: frozenset[str]


class Coverage:
    """The entries of a baseline that an audit has checked."""

    def __init__(self, matcher: Matcher, scope: Scope) -> None:
        self._matcher = matcher
        self._baseline = matcher.baseline
        self._report = matcher.report
        self._owners = matcher.owners
        self._scope = scope
        self._rules = {rule.id: rule for rule in self._report.rules}
        self._evaluation = cache(self._evaluate)
        self._version_dependent = cache(self._failing_in_any_version)
        self._fragments = Fragments(self._baseline, self._report, scope)
        self._is_generated = cache(git.would_ignore)
        self._may_lack_files = cache(self._may_have_unread_file)
        self._is_requested = cache(self._is_within_scope)
        self.is_complete = not self._report.incomplete and not self._report.crashes

    def decides(self, entry: Known) -> bool:
        """Return whether the report has the finding of an entry if that still exists."""
        rule = self._rules.get(entry.rule)
        if not self.is_complete or rule is None or not _is_selected(rule, entry.problem):
            return False
        audited = self._owners.clusters_of(self._owners.of_entry(entry))
        running = [cluster for cluster in audited if self._is_of_running(entry, cluster, rule)]
        if running:
            return all(self._decides_in_running(cluster, rule) for cluster in running)
        if rule.group in _LIVE_GROUPS or not self._covers_location(entry):
            return False
        if self._is_unavailable(entry.place) or self._is_unavailable(entry.unit):
            return False
        clusters = self.clusters_of(entry)
        if clusters:
            return all(self._decides_in(cluster, entry, rule) for cluster in clusters)
        return self._is_cluster_gone(entry, rule)

    def needs_version(self, entry: Known, only_releases: bool = False) -> bool:
        """Return whether a decided entry has its finding in some version, and the files show none.

        Many rules pass without a version. `only_releases` skips those that are not about releases.
        """
        rule = self._rules[entry.rule]
        if only_releases and not rule.is_about_release:
            return False
        for cluster in self.clusters_of(entry):
            failing = self._version_dependent(cluster, rule)
            is_renamed = entry.subject not in self._evaluation(cluster, rule).subjects
            if entry.subject in failing or (failing and is_renamed):
                return True
        return False

    def subjects_beside(self, entry: Known) -> list[frozenset[str]]:
        """Return the subjects of a decided entry's rule, for each of its possible clusters."""
        rule = self._rules[entry.rule]
        return [self._evaluation(cluster, rule).subjects for cluster in self.clusters_of(entry)]

    def may_be_in_omitted_input(self, entry: Known) -> bool:
        """Return whether an entry is in a listed file that exists, but that its cluster lacks now.

        An option such as `--values` may have passed that file.
        """
        path = self._baseline.path_of(entry.place)
        if entry.place not in self._baseline.files or not disk.exists(path):
            return False
        clusters = self.clusters_of(entry) or self._users_of_file(entry)
        if not clusters:
            return entry.unit == entry.place
        return not any(entry.place in self._owners.places_used_by(item) for item in clusters)

    def clusters_of(self, entry: Known) -> list[Cluster]:
        """Return the audited clusters in files to which an entry may belong."""
        owner = self._owners.of_entry(entry)
        clusters = self._owners.clusters_of(owner) if any(owner) else self._users_of_file(entry)
        own = (cluster for cluster in clusters if is_subject_of(entry.subject, cluster))
        candidates = dict.fromkeys((*own, *self._owners.successors_of(entry)))
        return [cluster for cluster in candidates if cluster.running is None]

    def is_deleted(self, place: str) -> bool:
        """Return whether a path is missing, and not piped, ignored or outside the checkout."""
        path = self._baseline.path_of(place)
        if disk.exists(path) or is_piped(path) or self._baseline.is_omitted(place):
            return False
        return self._report.is_in_repository(path) and not self._is_generated(path)

    def _is_unavailable(self, place: str) -> bool:
        """Return whether a path is missing here, although another run may have it."""
        path = self._baseline.path_of(place)
        if not place or is_piped(path) or disk.exists(path):
            return False
        return not self.is_deleted(place)

    def _users_of_file(self, entry: Known) -> list[Cluster]:
        place = self._matcher.current_place(entry.place)
        clusters = self._owners.clusters_of(self._owners.of_entry(entry))
        return [cluster for cluster in clusters if place in self._owners.places_used_by(cluster)]

    def _is_of_running(self, entry: Known, cluster: Cluster, rule: Rule) -> bool:
        """Return whether an entry is that of a running cluster, rather than of its files."""
        if entry.place == cluster.id and entry.place not in self._baseline.files:
            return True
        if cluster.running is None:
            return False
        if entry.cluster:
            return rule.group == "drift" or entry.place in self._owners.places_used_by(cluster)
        # Undeclared clusters can share their client properties, but not a snapshot.
        is_snapshot = self._is_requested(entry.place)
        return is_snapshot and entry.place in self._owners.places_used_by(cluster)

    def _decides_in_running(self, cluster: Cluster, rule: Rule) -> bool:
        evaluation = self._evaluation(cluster, rule)
        if rule.group == "drift" or rule.is_about_files:
            return evaluation.is_conclusive and cluster.described is not None
        # What was not queried, such as the certificates with --no-probe, has no subjects.
        return evaluation.is_conclusive and bool(evaluation.subjects)

    def _covers_location(self, entry: Known) -> bool:
        """Return whether the audit was asked about the file of an entry, or about its unit."""
        if self._scope.is_excluded(self._baseline.path_of(entry.place)):
            return False
        return self._is_requested(entry.place) or self._is_requested(entry.unit)

    def _is_within_scope(self, place: str) -> bool:
        return bool(place) and self._scope.includes(self._baseline.path_of(place))

    def _decides_in(self, cluster: Cluster, entry: Known, rule: Rule) -> bool:
        if not self._is_conclusive(cluster, rule):
            return False
        if rule.group == "monitoring" and self._has_unread_files:
            return False  # The files of its Prometheus can be in any directory.
        is_used = entry.place in self._owners.places_used_by(cluster)
        if not is_used and not self._was_searched(entry):
            return False
        subjects = self._evaluation(cluster, rule).subjects
        if entry.subject in subjects:
            return True
        return self._is_subject_gone(entry) and not self._may_be_topic_elsewhere(entry, cluster)

    def _may_be_topic_elsewhere(self, entry: Known, cluster: Cluster) -> bool:
        """Return whether an unread file may declare a topic that inherits a broker's setting."""
        if self._rules[entry.rule].kind != "topic" or not self._has_unread_files:
            return False
        path = self._baseline.path_of(entry.place)
        origins = (all_origins(node.settings.values()) for node in cluster.nodes)
        anchors = (node.settings_anchor or node.anchor for node in cluster.nodes)
        return any(origin.path == path for origin in chain(anchors, *origins))

    def _is_conclusive(self, cluster: Cluster, rule: Rule) -> bool:
        return self._evaluation(cluster, rule).is_conclusive and not self._may_lack_files(cluster)

    def _may_have_unread_file(self, cluster: Cluster) -> bool:
        """Return whether a listed file that this audit leaves out may be a part of a cluster.

        A finding can depend on another file, as a topic's does on the number of brokers. A baseline
        does not say which files form a cluster, so this also goes by their directories and types.
        """
        if not cluster.unit:
            if not cluster.nodes and self._unread_directories:
                return True
            if any(splitext(file)[1] in self._omitted_suffixes for file in cluster.files):
                return True
        if not self._unread_directories.isdisjoint(map(local_paths.parent, cluster.files)):
            return True
        return self._fragments.may_be_partial(cluster)

    @property
    def _has_unread_files(self) -> bool:
        return bool(self._unread_directories or self._omitted_suffixes)

    @cached_property
    def _omitted_suffixes(self) -> set[str]:
        files = self._baseline.files - self._baseline.units
        return {splitext(file)[1] for file in filter(self._baseline.is_omitted, files)}

    @cached_property
    def _unread_directories(self) -> set[str]:
        """The directories of the listed files that exist, and that only this audit leaves out."""
        unread = set(self._baseline.files - self._baseline.units)
        for cluster in self._report.clusters:
            unread -= self._owners.places_used_by(cluster)
        paths = (self._baseline.path_of(file) for file in unread if not self._is_requested(file))
        checked_otherwise = (path for path in paths if not self._scope.is_never_checked(path))
        return set(map(local_paths.parent, filter(disk.exists, checked_otherwise)))

    def _is_subject_gone(self, entry: Known) -> bool:
        """Return whether a subject that was not found is removed, rather than unread."""
        users = (*self._users_of_file(entry), *self._owners.successors_of(entry))
        return not self._has_notice(entry) and not any(map(_has_unknown_names, users))

    def _is_cluster_gone(self, entry: Known, rule: Rule) -> bool:
        """Return whether the audit would have found the cluster of an entry, if it existed."""
        if self._scope.selects_clusters or not self._is_requested(entry.unit or entry.place):
            return False
        if not self._was_searched(entry) or not self._is_subject_gone(entry):
            return False
        users = self._users_of_file(entry)
        if not all(self._is_conclusive(cluster, rule) for cluster in users):
            return False

        name = self._owners.of_entry(entry).name
        if name:
            return any(cluster.configured.declaration == name for cluster in self._report.clusters)
        if self.is_deleted(entry.unit or entry.place):
            return True
        if not self._scope.discovers:
            return False
        if entry.unit:
            return self._was_unit_searched(entry)
        # Otherwise it may be that of a running cluster, at its client properties.
        return bool(users or stored_cluster_name(entry.subject))

    def _was_searched(self, entry: Known) -> bool:
        """Return whether the file of an entry is known to be no part of an unaudited cluster."""
        path = self._baseline.path_of(entry.place)
        is_file = bool(entry.unit) or entry.place in self._baseline.files
        if not disk.exists(path):
            return is_file and self.is_deleted(entry.place)
        is_shared_module = bool(entry.unit) and not self._is_requested(entry.place)
        return is_shared_module or path in self._searched_files

    def _was_unit_searched(self, entry: Known) -> bool:
        path = self._baseline.path_of(entry.unit)
        if disk.is_directory(path):
            return any(local_paths.is_within(file, path) for file in self._searched_files)
        # Another file may be an input that counts only if an option passes it.
        return entry.unit == entry.place and path in self._searched_files

    def _has_notice(self, entry: Known) -> bool:
        """Return whether a part of the file or of the unit of an entry was not evaluated."""
        path = self._baseline.path_of(entry.place)
        unit = self._baseline.path_of(entry.unit or entry.place)
        for notice in self._report.notices:
            if notice.kind not in ("skipped", "unresolved", "unreadable"):
                continue
            for unread in filter(None, (notice.path, notice.deployment)):
                if local_paths.is_within(path, unread) or local_paths.is_within(unread, unit):
                    return True
        return False

    @cached_property
    def _searched_files(self) -> frozenset[str]:
        return frozenset(map(local_paths.relative, self._scope.searched_files()))

    @cached_property
    def _reported(self) -> dict[tuple[Cluster, str], set[str]]:
        """The subjects that fail in the report, by cluster and rule."""
        subjects: defaultdict[tuple[Cluster, str], set[str]] = defaultdict(set)
        for finding in self._matcher.failures:
            subjects[finding.cluster, finding.rule.id].update(finding.marks)
        return subjects

    def _evaluate(self, cluster: Cluster, rule: Rule) -> _Evaluation:
        """Run a rule in full: a report omits results by environment, selection and path."""
        environment = self._environment_for(cluster, rule)
        if environment is None:
            return _Evaluation(is_conclusive=False, subjects=frozenset())
        crashes: list[Notice] = []
        evaluator = _evaluated(cluster, rule, environment, crashes)
        failing = {failure.subject.stable_id for failure in evaluator.failures}
        unreported = failing - self._reported[cluster, rule.id]
        if crashes or unreported or evaluator.undecided:
            return _Evaluation(is_conclusive=False, subjects=frozenset())
        entities = vocabulary.subjects(rule.kind, cluster)
        subjects = (Subject(rule.kind, entity, cluster, {}).stable_id for entity in entities)
        return _Evaluation(is_conclusive=True, subjects=frozenset(subjects))

    def _failing_in_any_version(self, cluster: Cluster, rule: Rule) -> set[str]:
        """Return the subjects that get a problem in some version, if their nodes show none."""
        environment = self._environment_for(cluster, rule) or "production"

        def problems(model: Cluster) -> set[tuple[str, str, str]]:
            failures = _evaluated(model, rule, environment, []).failures
            return {(item.subject.stable_id, item.code, item.item) for item in failures}

        possible: set[tuple[str, str, str]] = set()
        for variant in _in_each_version(cluster):
            possible |= problems(variant)
        if possible:
            possible -= problems(cluster)
        return {subject for subject, _, _ in possible}

    def _environment_for(self, cluster: Cluster, rule: Rule) -> EnvironmentName | None:
        """Return an environment in which a rule is on, if possible that of the cluster."""
        own = self._report.environment_of(cluster).name
        names: tuple[EnvironmentName, ...] = (own, "production", "large-scale")
        return next((name for name in names if rule.severity.get(name)), None)


def _evaluated(
    cluster: Cluster, rule: Rule, environment: EnvironmentName, crashes: list[Notice]
) -> ClusterEvaluator:
    evaluator = ClusterEvaluator(cluster, Environment(environment, NO_REASON), crashes)
    evaluator.evaluate_all([rule.with_selection(Selection(pedantic=True))])
    return evaluator


def _in_each_version(cluster: Cluster) -> Iterator[Cluster]:
    """Yield a cluster as `--kafka-version` can make it; nothing if its files show the version."""
    if all(node.version.is_known for node in cluster.nodes if node.software == "kafka"):
        return
    for version in versions.released():
        yield join.with_version(cluster.with_copied_parts(), f"{version}.0", overrides=False)


@once
def _has_unknown_names(cluster: Cluster) -> bool:
    """Return whether a cluster or one of its topics may stand for any number of others."""
    return "[*]" in cluster.name or any(topic.unnamed for topic in cluster.declared_topics)


def _is_selected(rule: Rule, problem_key: str) -> bool:
    """Return whether the user asked for a problem, or for all of a rule if there is no code."""
    code = problem_key.partition(" ")[0]
    violated = tuple(requirement.id for requirement in requirements.of_rule(rule.id))
    codes = [code] if code in rule.codes else rule.codes
    is_off = any(rule.configured_severity(each) == "off" for each in codes)
    return not is_off and all(rule.reports(each) or rule.reports(each, violated) for each in codes)
