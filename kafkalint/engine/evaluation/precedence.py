"""Decides which failures yield to others, by `yields-to` and `about-release` in rule files."""

from collections.abc import Iterator, Sequence

from kafkalint.engine.evaluation.outcomes import Failure
from kafkalint.engine.expression.expression import reset_budget
from kafkalint.engine.rules.problem_type import Severity
from kafkalint.engine.suppression import Suppressions
from kafkalint.model import Cluster, Entity
from kafkalint.model.entity import owning_node


class Precedence:
    """The precedence among all failures of one cluster.

    A mandatory failure yields only to another, or suppressing that one would hide it.
    """

    def __init__(self, failures: Sequence[Failure], suppressions: Suppressions) -> None:
        self._suppressions = suppressions
        self._by_rule: dict[str, dict[Entity, list[Failure]]] = {}
        release_defects = []
        for failure in failures:
            by_entity = self._by_rule.setdefault(failure.rule.id, {})
            by_entity.setdefault(failure.subject.entity, []).append(failure)
            if failure.rule.is_about_release and not failure.rule.is_preview:  # It fails nothing.
                release_defects.append(failure)
        self._worst_release_defect = max(release_defects, key=self._release_rank, default=None)

    def _release_rank(self, failure: Failure) -> tuple[Severity, bool]:
        """Rank by severity, and then a failure that yields to another below the rest."""
        preferred_rules = failure.rule.release_rules_preferred_to(failure.code)
        yields = any(rule_id in self._by_rule for rule_id in preferred_rules)
        return failure.severity, not yields

    def is_implied(self, failure: Failure) -> bool:
        """Return whether another failure is reported instead of this one."""
        replacements = self._replacements(failure)
        return any(self._may_hide(replacement, failure) for replacement in replacements)

    def _replacements(self, failure: Failure) -> Iterator[Failure]:
        if failure.rule.is_about_release:
            if self._worst_release_defect and failure is not self._worst_release_defect:
                yield self._worst_release_defect
        elif not _never_yields(failure):
            yield from (other for other in self._candidates(failure) if _replaces(other, failure))

    def _may_hide(self, replacement: Failure, failure: Failure) -> bool:
        is_mandatory = self._suppressions.is_mandatory
        return not is_mandatory(failure.selectors) or is_mandatory(replacement.selectors)

    def _candidates(self, failure: Failure) -> Iterator[Failure]:
        """Yield the failures of its `yields-to` rules on its subject, its node or its cluster.

        A failure of the whole cluster can yield to one of any subject.
        """
        entity = failure.subject.entity
        related = [entity, failure.subject.cluster]
        if node := owning_node(entity):
            related.append(node)

        for rule_id in failure.rule.yields_to:
            by_entity = self._by_rule.get(rule_id, {})
            if isinstance(entity, Cluster):
                related = list(by_entity)
            for related_entity in related:
                yield from by_entity.get(related_entity, ())


def _never_yields(failure: Failure) -> bool:
    condition = failure.rule.yields_unless
    if condition is None:
        return False
    reset_budget(failure.scope)
    return condition.run(failure.scope) is True


def _replaces(candidate: Failure, failure: Failure) -> bool:
    """Return whether `candidate` is reported instead of `failure`, whose rule yields to it."""
    if not set(candidate.requirements).issuperset(failure.requirements):
        return False

    # A problem that the user ignores must not return under another name.
    is_ignored = failure.rule.selection.ignores(candidate.selectors)
    if failure.is_selected and not candidate.is_selected and not is_ignored:
        return False

    if candidate.requirements:
        if candidate.rule.configured_severity(candidate.code, candidate.requirements):
            return True
        if candidate.severity is Severity.LOW and failure.problem_type.is_ineffective:
            return False  # Configuration without effect matters outside production too.

    # A failure that fails the run only yields to another one that does.
    return candidate.severity >= Severity.HIGH or failure.severity < Severity.HIGH
