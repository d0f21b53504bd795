"""Comparison of the reports for two revisions of a repository: the base and the head.

`Comparison` pairs their clusters and knows which of them changed.

A `Transition` holds two models of one cluster. `pairing` pairs the clusters of two revisions. A
cluster that joins several stacks is paired with every cluster that has one of them. `transitions`
skips unchanged or unreadable ones. `effects` evaluates the rules of the group `changes` on each
transition. `Report.changes` lists all effects (docs/reference/changes.md); certain harm is a
finding too. A removed cluster is only in `Report.all_clusters`, and its locations have no lines.
An edit that `ignore_changes` hides has no effect, so `ignored_edits` reports it as a notice.
`takeovers` finds the production clusters that a deployment outside production begins to change.

`acceptance` applies commit trailers to effects and to the unchecked parts of a pull request. For
what still fails, it chooses a trailer (`trailer_labels`) or an entry of `suppress`
(`suppression_entries`). `added_suppressions` shows the reviewer what the change suppresses, and
`suppression_reach` keeps old suppressions out of further production clusters.

`states` gives each cluster of a revision its `State`, and lists the parts that do not exist.
Readers supply the evidence: `Source.omitted_files` (`readers/kustomize/omissions.py`) and
`SCALED_TO_ZERO`. A refusal follows from the findings: one of impact `broken` about the resource of
the nodes that is at least high, or a critical one about a managed cluster. The problem code
`name-invalid` means that its subject never existed. A transition carries both states, and its base
has only the parts that exist. `scaling` decides which findings only a start or stop reveals.

`additions` gives a finding the `new` text of its fix if the base lacks its cluster or its listener.

A finding that several clusters share keeps the finding of each in `members`, so that it can be new
in only one of them.

`matching` decides which findings of the head are new, with `credentials` for the passwords in one
text. `coverage` finds the production clusters of which the head checks less than the base.
`unchecked` decides what the files that cannot be evaluated mean for the change.
"""

import posixpath
from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass, field
from difflib import SequenceMatcher
from functools import cached_property
from typing import NamedTuple

from kafkalint.engine.comparison.pairing import Pairing, pair
from kafkalint.engine.comparison.states import Deployment, deployment_of, is_deployed
from kafkalint.engine.findings import Environment, Finding
from kafkalint.engine.report import Report
from kafkalint.engine.requirements import Checklist
from kafkalint.model import Cluster
from kafkalint.model.transition import is_same_model


class EditedLines(NamedTuple):
    """The numbers of the lines that a change adds to the head and removes from the base."""

    added: set[int]
    removed: set[int]


@dataclass(frozen=True)
class Comparison:
    """The reports of a base revision and of the head.

    Attributes:
        revision: The name of the base in messages.
        changes: The path in the base of every changed file, by its path in the head; "" for an
            added file.
        is_left_behind: Whether an edit of a base cluster's entry drops a file that still exists.
        demoted: The new environments of the clusters that leave production, by id in the head.
            The head's report still has them in production.
    """

    base: Report
    head: Report
    revision: str
    changes: Mapping[str, str]
    is_left_behind: Callable[[Cluster, str], bool] = lambda base, path: False
    demoted: Mapping[str, Environment] = field(default_factory=dict)

    @cached_property
    def pairing(self) -> Pairing:
        """The correspondence between the clusters of both revisions."""
        return pair(self.base, self.head, self.changes)

    @cached_property
    def heads(self) -> Mapping[Cluster, list[Cluster]]:
        """The head versions of every cluster of the base that is kept; several if it is split."""
        heads: dict[Cluster, list[Cluster]] = {}
        for head, bases in self.pairing.bases.items():
            for base in bases:
                heads.setdefault(base, []).append(head)
        return heads

    def deployment(self, cluster: Cluster) -> Deployment:
        """Return what its revision runs of a cluster of the base or the head."""
        return self._deployments[cluster]

    @cached_property
    def _deployments(self) -> Mapping[Cluster, Deployment]:
        deployments = {}
        for report in (self.base, self.head):
            for cluster in report.clusters:
                deployments[cluster] = deployment_of(cluster, report)
        return deployments

    def base_of(self, head: Cluster) -> Cluster | None:
        """Return the closest base version of a cluster of the head, or None if it is new."""
        if bases := self.pairing.bases.get(head):
            return bases[0]
        return None

    def head_of(self, base: Cluster) -> Cluster | None:
        """Return the first head version of a cluster of the base, or None if it is gone."""
        if heads := self.heads.get(base):
            return heads[0]
        return None

    def base_path(self, head_path: str) -> str:
        """Return the path that a file of the head had before it was renamed."""
        return self.changes.get(head_path) or head_path

    def edited_lines(self, head_path: str) -> EditedLines:
        """Return the lines that only one revision has of a file, as far as reports quote it."""
        before = self.base.texts.get(self.base_path(head_path), "").splitlines()
        after = self.head.texts.get(head_path, "").splitlines()
        edits = EditedLines(added=set(), removed=set())
        matcher = SequenceMatcher(None, before, after)
        for tag, start, end, new_start, new_end in matcher.get_opcodes():
            if tag != "equal":
                edits.removed.update(range(start + 1, end + 1))
                edits.added.update(range(new_start + 1, new_end + 1))
        return edits

    def has_same_environment(self, base: Cluster, head: Cluster) -> bool:
        """Return whether a cluster of the base and one of the head have the same environment."""
        return self.base.environment_of(base).name == self.head.environment_of(head).name

    def is_started_or_stopped(self, base: Cluster, head: Cluster) -> bool:
        """Return whether a cluster has zero replicas in exactly one of the revisions."""
        states = [self.deployment(base).state, self.deployment(head).state]
        return states.count("stopped") == 1

    def is_stopped(self, base: Cluster, head: Cluster) -> bool:
        """Return whether a cluster has zero replicas only in the head."""
        return self.is_started_or_stopped(base, head) and self.deployment(head).state == "stopped"

    def production_bases(self, head: Cluster) -> list[Cluster]:
        """Return the former versions of a cluster that were checked for production."""
        bases = self.pairing.bases.get(head, ())
        return [base for base in bases if self.base.environment_of(base).is_production]

    def is_promoted(self, head: Cluster) -> bool:
        """Return whether a cluster of both revisions is checked for production only in the head."""
        is_production = self.head.environment_of(head).is_production
        return is_production and head in self.pairing.bases and not self.production_bases(head)

    def is_edited(self, head: Cluster) -> bool:
        """Return whether a cluster is new, or one of its files in either revision changed."""
        base = self.base_of(head)
        if base is None:
            return True
        paths = input_paths(head) | input_paths(base)
        for caveat in (*head.gaps.caveats, *base.gaps.caveats):
            paths.add(caveat.origin.path)
        return not self._edited_paths.isdisjoint(paths)

    def undeployed_edits(self) -> list[Cluster]:
        """Return the base's clusters that nothing deploys, and whose files changed."""
        clusters = []
        for cluster in self.base.kafka_clusters:
            is_edited = not self._edited_paths.isdisjoint(input_paths(cluster))
            if is_edited and not is_deployed(cluster):
                clusters.append(cluster)
        return clusters

    def may_differ(self, head: Cluster) -> bool:
        """Return whether any changed file can influence a cluster, without comparing models."""
        if head.configured.declaration and self.base is not self.head:
            return True  # A declaration has inputs of its own.
        if self.is_edited(head):
            return True
        base = self.base_of(head)
        if base and base.source.omitted_files != head.source.omitted_files:
            return True  # The kustomization that omits a file is not among its inputs.
        if any(owner.path in self._edited_paths for owner in head.source.inventory.owner_manifests):
            return True
        directories = tuple(posixpath.dirname(path) for path in head.files)
        for path in self._unattributed_paths:
            if path in self._differing_inputs or path.startswith(directories):
                return True
        return False

    def affected(self, effects: Iterable[Finding]) -> dict[Cluster, Checklist | None]:
        """Return the removed, changed and added clusters.

        Args:
            effects: The effects of deploying the head. A cluster that has one is affected.

        Returns:
            The checklist in the base for a changed cluster, None for an added one, and an empty
            checklist for a removed one.
        """
        with_effects = {effect.cluster.id: effect.cluster for effect in effects}
        affected: dict[Cluster, Checklist | None] = {}
        for base in self.base.clusters:
            if base in self.heads or base in self.pairing.not_removed:
                continue
            removed = with_effects.get(base.id, base)
            affected[removed] = {}

        for head in self._changed_clusters(with_effects):
            if former := self.base_of(head):
                affected[head] = self.base.checklist_of(former)
            else:
                affected[head] = None
        return affected

    def _changed_clusters(self, with_effects: Mapping[str, Cluster]) -> list[Cluster]:
        changed = set()
        for head in self.head.clusters:
            if head.id in with_effects or self._differs(head):
                changed.add(head)

        if self.head.known_from:
            # An unchanged cluster can have a new finding, for example if its suppression is gone.
            for finding in self.head.active:
                if changed.isdisjoint(finding.clusters):
                    changed.update(finding.clusters)
        return [head for head in self.head.clusters if head in changed]

    def _differs(self, head: Cluster) -> bool:
        if head in self.pairing.leftovers:
            return False
        base = self.base_of(head)
        if base is None or head.id in self.demoted:
            return True
        if leaves_gitops(base, head) or not self.has_same_environment(base, head):
            return True
        return self.may_differ(head) and not is_same_model(base, head)

    @cached_property
    def _differing_inputs(self) -> set[str]:
        """The loaded files that differ, including edits that Git's index does not have."""
        differing_hashes = self.base.inputs.items() ^ self.head.inputs.items()
        return {path for path, _ in differing_hashes}

    @cached_property
    def _edited_paths(self) -> set[str]:
        return self._differing_inputs.union(self.changes)

    @cached_property
    def _unattributed_paths(self) -> set[str]:
        """The changed files that no cluster lists, such as variables and template helpers."""
        paths = set(self._edited_paths)
        for cluster in self.base.clusters + self.head.clusters:
            paths.difference_update(cluster.files)
        return paths


def input_paths(cluster: Cluster) -> set[str]:
    """Return the files that describe a cluster, its topics, its ACLs and its monitoring."""
    parts = (
        *cluster.declared_topics,
        *cluster.acls,
        *cluster.monitoring.alerts,
        *cluster.monitoring.scrape_targets,
        *cluster.monitoring.collectors,
    )
    paths = set(cluster.used_files)
    for part in parts:
        paths.add(part.anchor.path)
    paths.discard("")
    return paths


def is_switched_off(base: Cluster, head: Cluster) -> bool:
    """Return whether a deployed cluster is only an option in the head, which removes it."""
    return bool(head.enabled_by) and not base.enabled_by


def leaves_gitops(base: Cluster, head: Cluster) -> bool:
    """Return whether Flux or Argo CD applies a cluster in the base, but may not in the head."""
    if is_deployed(base) and not is_deployed(head):
        return True
    return head.source.gitops < base.source.gitops
