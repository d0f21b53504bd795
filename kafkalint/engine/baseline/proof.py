"""Decides which entries of a baseline are proven to be fixed.

`coverage` shows that an audit has an answer for the inputs that it got. The run that accepted a
finding may have had others: a version, variables or values that are not in the files.
"""

from functools import cached_property

from kafkalint.engine.baseline.coverage import Coverage
from kafkalint.engine.baseline.entries import NO_INPUTS, Known, per_cluster, places_of
from kafkalint.engine.baseline.matching import Key, Matcher
from kafkalint.engine.baseline.scope import OtherAudits, Scope
from kafkalint.engine.report import Report


class Proof:
    """The entries of a baseline that an audit decides, with the inputs that they rest on."""

    def __init__(self, matcher: Matcher, scope: Scope) -> None:
        self.coverage = Coverage(matcher, scope)
        self._matcher = matcher
        self._scope = scope
        self._others: dict[Report, Proof] = {}

    def fixed_entries(self) -> set[Known]:
        """Return the entries whose findings no longer exist with the inputs of this run.

        Such an entry may still be needed by a run with other inputs.
        """
        missing = (entry for entry in self._matcher.baseline.findings if not self.fails(entry))
        return {entry for entry in filter(self.decides, missing) if not self._may_be_lost(entry)}

    def fails(self, entry: Known) -> bool:
        """Return whether the audit has the finding of an entry, reported or not."""
        return self._matcher.key_of(entry) in self._failing

    def decides(self, entry: Known) -> bool:
        """Return whether the report has the finding of an entry if that still exists."""
        if entry.inputs and self._scope.inputs not in entry.inputs:
            return False
        if not self.coverage.decides(entry):
            return False
        audits = self._scope.other_audits
        if audits is None:
            return True
        # Whether a configuration file applies can also depend on the checked paths.
        has_lost_declaration = entry.cluster and entry.cluster not in self._scope.declared_names
        if entry.inputs and not has_lost_declaration:
            return not self.coverage.needs_version(entry, only_releases=True)
        return self._holds_for_any_inputs(entry, audits)

    def _holds_for_any_inputs(self, entry: Known, audits: OtherAudits) -> bool:
        """Return whether no input of an unrecorded run can bring the finding of an entry back."""
        if self.coverage.may_be_in_omitted_input(entry) or self.coverage.needs_version(entry):
            return False
        if self._scope.inputs != NO_INPUTS and self._outcome(audits.without_inputs()).fails(entry):
            return False
        if not audits.uses_variables(self._matcher.baseline.path_of(entry.place)):
            return True
        outcome = self._outcome(audits.with_unknown_variables())
        coverage = outcome.coverage
        if outcome.fails(entry) or not coverage.decides(entry) or coverage.needs_version(entry):
            return False
        # A subject that is gone may have had its name from a variable.
        subjects = coverage.subjects_beside(entry)
        is_present = any(entry.subject in names for names in subjects)
        return is_present or subjects == self.coverage.subjects_beside(entry)

    def _outcome(self, report: Report) -> Proof:
        if report not in self._others:
            matcher = Matcher(self._matcher.baseline, report, self._scope.declared_names)
            self._others[report] = Proof(matcher, self._scope)
        return self._others[report]

    @cached_property
    def _failing(self) -> set[Key]:
        return self._matcher.keys_of(self._matcher.failures)

    def _may_be_lost(self, entry: Known) -> bool:
        """Return whether the cluster of an entry is gone, but its file has that problem anew."""
        is_found_anew = (entry.place, entry.rule) in self._unlisted
        return is_found_anew and not self.coverage.clusters_of(entry)

    @cached_property
    def _unlisted(self) -> set[tuple[str, str]]:
        """The files and rules of the findings that have no entry."""
        unlisted: set[tuple[str, str]] = set()
        for finding in per_cluster(self._matcher.report.active):
            if not self._matcher.is_listed(finding):
                places = places_of(finding, self._matcher.baseline.directory)
                unlisted.update((place, finding.rule.id) for place in places)
        return unlisted
