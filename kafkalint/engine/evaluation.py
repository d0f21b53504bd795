"""Evaluation of rules on clusters."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from functools import cached_property
from itertools import chain
from typing import NamedTuple

from kafkalint.core import crashes
from kafkalint.core.enumerations import enumeration, is_plural, plural_of
from kafkalint.core.environments import EnvironmentChoice, EnvironmentName, without_detection
from kafkalint.core.errors import UsageError
from kafkalint.core.notices import Notice
from kafkalint.core.phrases import NO_REASON, Reason, as_reason, phrase
from kafkalint.core.problems import Problem
from kafkalint.core.sentences import joined_reasons
from kafkalint.core.values import Origin, Value, absent, unknown
from kafkalint.engine import environments, ordering, requirements, violations, vocabulary
from kafkalint.engine.expression.expression import Evidence, Expression, environment, reset_budget
from kafkalint.engine.expression.tree import Environment as ExpressionScope
from kafkalint.engine.expression.tree import ExpressionError
from kafkalint.engine.findings import AUTO, Environment, Finding, Passed, Undecided, merge
from kafkalint.engine.problem_type import SEVERITIES, Impact, Severity
from kafkalint.engine.rule import Rule
from kafkalint.engine.selection import Selectors
from kafkalint.engine.suppression import Suppressions
from kafkalint.engine.violations import Violations
from kafkalint.model import Cluster, Entity, Node, Topic, Transition
from kafkalint.model.data_coverage import uncovered_program
from kafkalint.model.facts import once
from kafkalint.model.facts.topics import broker_variants
from kafkalint.model.inputs import UnreadInput

_SERIOUS = (Severity.HIGH, Severity.CRITICAL)
_SETTINGS_GROUPS = ("settings", "listeners", "encryption", "quorum", "monitoring", "zookeeper")

IsShown = Callable[[Cluster, Sequence[Origin]], bool]
"""Decides whether the report includes a result at these locations of a cluster."""

_TITLES = ("broker ", "controller ")  # what nodes of a running cluster are called


class Evaluation(NamedTuple):
    """The results of all rules on all clusters.

    Attributes:
        implied: Failures that are omitted because they yield to another finding.
        deselected: Violations that the user did not select, ignored or switched off.
        violations: The violations of each cluster, before selection; none if it crashed.
        notices: The checks that crashed.
        environments: The detected environments, by `id(cluster)`.
    """

    findings: list[Finding]
    implied: list[Finding]
    deselected: list[Finding]
    violations: dict[Cluster, Violations]
    undecided: list[Undecided]
    passed: list[Passed]
    notices: list[Notice]
    environments: dict[int, Environment]


class _Subject:
    """An entity and the expression scope in which it is the subject."""

    def __init__(self, kind: str, entity: Entity, prepared: ExpressionScope) -> None:
        self.kind = kind
        self.entity = entity
        self.environment = prepared

    @cached_property
    def name(self) -> str:
        """Its name in reports."""
        return describe_subject(self.kind, self.entity)

    @property
    def mark(self) -> str:
        """Its identity across runs."""
        return _stable_id(self.kind, self.entity, self.name, self.environment["cluster"])


class _Outcome(NamedTuple):
    """A rule that fails or is undecided for a subject; `reason` and no severity where undecided."""

    rule: Rule
    subject: _Subject
    evidence: Evidence
    locations: tuple[Origin, ...]
    severity: Severity | None
    scope: ExpressionScope  # the subject's, with the values of the problem
    code: str = ""
    item: str = ""
    reason: Reason = NO_REASON
    accepted: str | None = None  # why the configuration accepts it
    escalates: bool = True  # whether the escalations of its rule apply
    requirements: tuple[str, ...] = ()  # the ids of those that it violates
    is_selected: bool = True
    is_off: bool = False  # by a severity that the user set

    @property
    def selectors(self) -> Selectors:
        """The names by which users refer to a failure."""
        return self.rule.selectors(self.code, self.requirements)

    @property
    def is_reported(self) -> bool:
        """Whether the user wants a failure. Otherwise it only decides a requirement."""
        return self.is_selected and not self.is_off

    @property
    def impact(self) -> Impact:
        """The impact of a failure."""
        problem = self.rule.problem(self.code)
        return problem.impact_on(self.scope) if self.escalates else problem.impact

    def severity_in(self, environment_name: EnvironmentName) -> Severity | None:
        """Return the severity of a failure, or None if it is off in the environment."""
        problem = self.rule.problem(self.code)
        if self.escalates:
            return problem.severity_on(self.scope, environment_name)
        return problem.severity.get(environment_name)


def evaluate(
    clusters: Sequence[Cluster],
    rules: Sequence[Rule],
    environment_name: EnvironmentChoice,
    suppressions: Suppressions | None = None,
    is_shown: IsShown = lambda cluster, locations: True,
    detected: Mapping[Cluster, Environment] | None = None,
    progress: Callable[[str], None] = lambda step: None,
    render_messages: bool = True,
) -> Evaluation:
    """Evaluate every rule on every cluster.

    The `detected` environment of a cluster takes precedence over `environment_name`.
    Implied findings have an empty message and fix, as do all if
    `render_messages` is false. `progress` receives a description of each step.
    """
    suppressions = suppressions or Suppressions()
    results = Evaluation([], [], [], {}, [], [], [], {})
    is_auto = environment_name == AUTO
    if is_auto and detected is None:
        detected = environments.choose(clusters).by_cluster
    for number, cluster in enumerate(clusters, 1):
        if detected:
            chosen = detected[cluster]
        else:
            chosen = environments.of_workflow(cluster) or Environment(
                without_detection(environment_name), NO_REASON
            )
        if is_auto:
            results.environments[id(cluster)] = chosen
        with crashes.contained(results.notices, "checking it", cluster.anchor.path):
            evaluator = _ClusterEvaluator(cluster, chosen, results.notices, is_shown)
            evaluator.evaluate_all(rules)
            evaluator.add_violations_of_files(rules)
            reported, deselected, implied = evaluator.findings(suppressions)
            if render_messages:
                reported = [with_message(finding, results.notices) for finding in reported]
                deselected = [with_message(finding, results.notices) for finding in deselected]
            results.findings.extend(reported)
            results.deselected.extend(deselected)
            results.implied.extend(implied)
            results.passed.extend(evaluator.passed)
            results.undecided.extend(evaluator.undecided())
            results.violations[cluster] = violations.combine(evaluator.violations)
        progress(f"checked {number} of {len(clusters)} clusters")
    results.findings[:] = sorted(_merged(results.findings), key=ordering.sort_key)
    return results


def evaluate_transition(
    transition: Transition,
    rules: Sequence[Rule],
    environment_name: EnvironmentName,
    notices: list[Notice],
) -> list[Finding]:
    """Evaluate the rules for the kind of a transition. Crashes are added to `notices`."""
    chosen = Environment(environment_name, NO_REASON)
    evaluator = _ClusterEvaluator(transition.head, chosen, notices, lambda *_: True)
    if applicable := [rule for rule in rules if rule.kind == transition.kind]:
        evaluator.evaluate_subject(transition, applicable)
    reported = evaluator.findings(Suppressions()).reported
    return [with_message(finding, notices) for finding in reported]


def with_message(finding: Finding, notices: list[Notice]) -> Finding:
    """Return a finding with its message and fix. A crash is added to `notices`."""
    message, fix, path = finding.problem.title, "", finding.locations[0].path
    short_fix = ""
    with crashes.contained(notices, f"writing the message of {finding.rule.id}", path):
        message = finding.problem.render_message(finding.subjects, str(finding.defaults))
        fix = finding.fix_template.render(finding.subjects).strip()
        short_fix = finding.fix_template.short(finding.subjects)
    return finding._replace(message=message, fix=fix, short_fix=short_fix)


def _merged(findings: Iterable[Finding]) -> Iterable[Finding]:
    """Merge findings that several clusters have at one location, keeping the most severe."""
    groups: dict[object, list[Finding]] = {}
    for finding in sorted(findings, key=lambda f: (-f.severity, ordering.sort_key(f))):
        place = finding.locations[0]
        key: object = finding.identity
        if place.path:
            key = (finding.rule.id, finding.problem_key, place, finding.suppressed)
        if any(member.cluster is finding.cluster for member in groups.get(key, ())):
            key = finding.identity
        groups.setdefault(key, []).append(finding)
    return map(merge, groups.values())


class _Findings(NamedTuple):
    reported: list[Finding]
    deselected: list[Finding]
    implied: list[Finding]


class _ClusterEvaluator:
    """Collects the results for one cluster."""

    def __init__(
        self,
        cluster: Cluster,
        chosen: Environment,
        notices: list[Notice],
        is_shown: IsShown,
    ) -> None:
        self._cluster = cluster
        self._chosen = chosen
        self._name = chosen.name
        self._may_be_local = chosen.is_production and chosen.is_compose_default
        self._notices = notices
        self._is_shown = is_shown
        self._entity_anchors = {cluster.anchor, *(node.anchor for node in cluster.nodes)}
        self._failed: list[_Outcome] = []
        self._undecided: list[_Outcome] = []
        self._deselected_rules: set[Rule] = set()
        self.passed: list[Passed] = []
        self.violations: list[Violations] = []

    def evaluate_all(self, rules: Sequence[Rule]) -> None:
        """Evaluate the rules that decide a requirement or are enabled in the environment."""
        self._deselected_rules = {rule for rule in rules if not rule.is_selected}
        by_kind: dict[str, list[Rule]] = {}
        for rule in rules:
            if requirements.of_rule(rule.id) or self._is_on(rule):
                by_kind.setdefault(rule.kind, []).append(rule)
        for kind, concerned in by_kind.items():
            with crashes.contained(
                self._notices, f"listing each {kind}", self._cluster.anchor.path
            ):
                self._evaluate_kind(kind, concerned)

    def add_violations_of_files(self, rules: Sequence[Rule]) -> None:
        """Add the violations that a running cluster does not show, but its files do."""
        if self._cluster.described is None:
            return
        violated = violations.combine(self.violations).certain
        for name in violations.hidden_while_running(self._cluster):
            if name in violated:
                continue
            rule_ids = requirements.load()[name].rules
            files = _ClusterEvaluator(
                self._cluster.described, self._chosen, self._notices, self._is_shown
            )
            files.evaluate_all([rule for rule in rules if rule.id in rule_ids])
            self._failed += [case for case in files._failed if case.requirements]
            self.violations += files.violations

    def _is_on(self, rule: Rule) -> bool:
        if rule.severity.get(self._name) is None and not rule.has_variable_severity:
            return False
        return self._matters(rule.impact) or rule.check is not None

    def _matters(self, impact: str) -> bool:
        # A cluster that a CI job starts for a few minutes only has to work.
        return impact == "broken" or not self._cluster.source.is_job_service

    def _evaluate_kind(self, kind: str, rules: Sequence[Rule]) -> None:
        if not vocabulary.is_kind(kind):
            raise rules[0].error(("for",), f"unknown kind '{kind}'")
        for entity in vocabulary.subjects(kind, self._cluster):
            self.evaluate_subject(entity, rules)

    def evaluate_subject(self, entity: Entity, rules: Sequence[Rule]) -> None:
        """Evaluate rules, which must be for one kind of subject, on an entity of that kind."""
        scope = environment(
            cluster=self._cluster, environment=self._name, may_be_local=self._may_be_local
        )
        scope[rules[0].variable] = entity
        subject = _Subject(rules[0].kind, entity, scope)
        variants = [
            _Subject(subject.kind, entity, {**scope, rules[0].variable: variant})
            for variant in (broker_variants(entity) if isinstance(entity, Topic) else ())
        ]
        for rule in rules:
            reset_budget(scope)
            try:
                chosen = _first_failing(rule, (subject, *variants)) if variants else subject
                applies = _applies(rule, chosen.environment)
                if chosen is not subject and rule.impact == "broken":
                    applies = unknown("it fails only with the defaults of some brokers")
                if applies is not False:
                    self._apply(rule, chosen, applies)
            except UsageError:
                raise
            except Exception as error:
                if isinstance(error, ExpressionError):
                    rule.validate()  # raises where the rule itself is wrong
                place = subject.entity.anchor
                notice = crashes.notice(error, f"checking {rule.id}", place.path, place.line)
                self._notices.append(notice)

    def _apply(self, rule: Rule, subject: _Subject, applies: object) -> None:
        """Record the verdict of a rule whose condition gave `applies`: True or an unknown."""
        holds, problems = _verdict(rule, subject.environment)
        if holds is True and rule.is_about_files and self._cluster.running:
            return
        if holds is True and (reason := _unproven_pass(rule, subject.entity, self._cluster)):
            self._leave_undecided(rule, subject, None, unknown(reason))
        elif holds is True:
            if self._is_expected(rule):
                self.passed.append(Passed(rule, self._cluster, subject.name))
        elif applies is not True:
            self._leave_undecided(rule, subject, rule.when, applies)
            for problem in problems:
                scope = _problem_scope(subject, problem)
                violated = violations.of_failure(rule.id, problem.code, scope)
                self.violations.append(violated.unproven(_unknown_reason(applies)))
        elif holds is not False:
            self._leave_undecided(rule, subject, None if rule.check else rule.require, holds)
        else:
            for problem in problems:
                self._fail(rule, subject, problem)

    def _is_expected(self, rule: Rule) -> bool:
        """Return whether the report lists the passed and the undecided checks of a rule."""
        if rule in self._deselected_rules:
            return False
        return rule.severity.get(self._name) is not None and self._matters(rule.impact)

    def _fail(self, rule: Rule, subject: _Subject, problem: Problem) -> None:
        problem_type = rule.problem(problem.code)
        scope = _problem_scope(subject, problem)
        violated = violations.of_failure(rule.id, problem.code, scope)
        is_selected = rule.reports(problem.code, violated.certain)
        is_wanted = is_selected and self._matters(problem_type.impact)
        if not is_wanted and not violated.certain:
            self.violations.append(violated)
            return

        outcome = _located(rule, subject, problem, scope)
        doubt = self._replaced_default(subject.entity, outcome.locations[0])
        if not doubt and outcome.impact == "broken":
            missing_proof = self._missing_proof(subject.entity, problem, outcome.locations)
            if problem_type.impact == "broken":
                doubt = missing_proof
            elif missing_proof:
                outcome = outcome._replace(escalates=False)
        if doubt:
            self.violations.append(violated.unproven(doubt))
            if is_wanted and outcome.severity_in(self._name):
                self._undecided.append(outcome._replace(code="", item="", reason=doubt))
            return

        self.violations.append(violated)
        outcome = outcome._replace(requirements=violated.certain, is_selected=is_selected)
        outcome = self._with_severity(outcome)
        if outcome.severity:
            self._failed.append(outcome)

    def _with_severity(self, failure: _Outcome) -> _Outcome:
        """Return a failure with its severity, which is None if it is off and no violation."""
        problem_type = failure.rule.problem(failure.code)
        severity = failure.severity_in(self._name)
        if not failure.requirements:
            if not severity and problem_type.effect and failure.severity_in("production"):
                severity = Severity.LOW  # Effects are listed in every environment.
            return failure._replace(severity=severity)

        minimum = violations.minimum_severity(self._name)
        if word := failure.rule.configured_severity(failure.code, failure.requirements):
            configured = SEVERITIES[word]
            return failure._replace(severity=configured or minimum, is_off=configured is None)
        if severity is None or not self._matters(problem_type.impact):
            return failure._replace(severity=minimum)
        return failure._replace(severity=max(severity, minimum))

    def _replaced_default(self, entity: Entity, location: Origin) -> Reason:
        """Return why the value at a location may not be deployed, or "" if it is."""
        unread = None if isinstance(entity, Transition) else self._cluster.unread_values
        return (
            as_reason(str(unread))
            if unread and location.path in unread.default_files
            else NO_REASON
        )

    def _missing_proof(
        self, entity: Entity, problem: Problem, locations: Sequence[Origin]
    ) -> Reason:
        """Return why the files do not prove a problem and how to decide it; "" if they do."""
        if self._cluster.running is not None:
            return NO_REASON
        if program := uncovered_program(entity):
            return as_reason(f"kafkalint has no data for {program}; use `kafkalint live`")
        unresolved = (
            UnreadInput(value.reason, as_reason("supply the value or use `kafkalint live`"))
            for value in problem.values.values()
            if isinstance(value, Value) and value.is_unknown
        )
        overriding = filter(None, map(self._overridable.get, locations))
        unread = next(chain(unresolved, overriding, self._cluster.gaps.unread), None)
        return as_reason(str(unread or ""))

    @cached_property
    def _overridable(self) -> dict[Origin, UnreadInput]:
        """The locations of the settings that an unread input can override."""
        inputs: dict[Origin, UnreadInput] = {}
        for node in self._cluster.nodes:
            for unread in node.unread:
                if unread.keys is None:  # defaults are located at the node
                    inputs[node.anchor] = inputs[node.settings_anchor or node.anchor] = unread
                for key, value in node.settings.items():
                    if unread.keys is None or key in unread.keys:
                        inputs.update(dict.fromkeys(value.origins[:1], unread))
        return inputs

    def _leave_undecided(
        self, rule: Rule, subject: _Subject, expression: Expression | None, result: object
    ) -> None:
        if not self._is_expected(rule):
            return
        scope, value = subject.environment, result if isinstance(result, Value) else absent()
        origins = expression.evidence(scope).origins if expression else value.origins
        locations = origins or (subject.entity.anchor,)
        reason = _unknown_reason(result)
        self._undecided.append(
            _Outcome(rule, subject, Evidence(), locations, None, scope, reason=reason)
        )

    def findings(self, suppressions: Suppressions) -> _Findings:
        """Return the failures, with one finding per location."""
        failures = self._failed
        if suppressions.entries:
            failures = [_with_reason(case, suppressions) for case in failures]
        precedence = _Precedence(failures)
        standing = []
        implied = []
        for case in failures:
            if not precedence.yields(case):
                standing.append(case)
            elif case.is_reported:
                implied.append(case)

        result = _Findings([], [], [])
        ordinals: dict[str, int] = {}
        for cases in self._shown(standing):
            findings = result.reported if cases[0].is_reported else result.deselected
            findings.append(self._finding(cases, ordinals, suppressions))
        for cases in self._shown(implied):
            result.implied.append(self._finding(cases, ordinals, suppressions))
        return result

    def _shown(self, cases: Iterable[_Outcome]) -> list[list[_Outcome]]:
        """Return the outcomes in the scope of the report, grouped by location.

        A violation outside that scope is included if nothing else explains its requirement.
        """
        shown = []
        outside = []
        for group in _by_location(cases):
            if self._is_shown(self._cluster, _locations(group)):
                shown.append(group)
            else:
                outside.append(group)
        explained = {name for group in shown for name in group[0].requirements}
        needed = [group for group in outside if not explained.issuperset(group[0].requirements)]
        return shown + needed

    def undecided(self) -> list[Undecided]:
        """Return undecided checks, grouped by location and reason."""
        return [
            Undecided(
                cases[0].rule,
                self._cluster,
                _subjects(cases),
                cases[0].reason,
                _locations(cases),
            )
            for cases in self._shown(self._undecided)
        ]

    def _finding(
        self, cases: list[_Outcome], ordinals: dict[str, int], suppressions: Suppressions
    ) -> Finding:
        first = cases[0]
        rule, place = first.rule, first.locations[0]
        reasons = [reason for case in cases for reason in case.evidence.reasons]
        if first.scope["cluster"] is not self._cluster:
            reasons.insert(0, phrase("finding.in-files"))
        defaults = joined_reasons(reasons)
        mark = "\n".join((rule.id, self._cluster.id, first.subject.name, place.path, place.logical))
        ordinal = ordinals[mark] = ordinals.get(mark, 0) + 1
        reason = first.accepted
        if reason is None:
            reason = suppressions.reason(first.selectors, place.path, place.line)
        finding = Finding(
            rule=rule,
            severity=first.severity or Severity.LOW,
            cluster=self._cluster,
            subject=_subjects(cases),
            message="",
            fix="",
            locations=_locations(cases),
            identity=f"{mark}\n{ordinal}",
            suppressed=reason,
            is_suppressed_inline=reason is not None and first.accepted is None,
            subjects=tuple(case.scope for case in cases),
            code=first.code,
            item=first.item,
            defaults=defaults,
            marks=tuple(sorted({case.subject.mark for case in cases})),
            requirements=first.requirements,
            impact=first.impact,
            is_default=self._cluster.running is None
            and all(self._entity_anchors.issuperset(case.evidence.written) for case in cases),
        )
        for peer in finding.peer_locations if finding.is_suppressed_inline else ():
            # Records that the same comment in the file of another node is in use.
            suppressions.reason(first.selectors, peer.path, peer.line)
        return finding


def _applies(rule: Rule, scope: ExpressionScope) -> object:
    return True if rule.when is None else rule.when.run(scope)


def _verdict(rule: Rule, scope: ExpressionScope) -> tuple[object, Sequence[Problem]]:
    """Return True, False or an unknown value, and the problems that make it False."""
    if rule.check is None:
        holds = rule.require.run(scope)
        return holds, [Problem("")] if holds is False else []
    result = rule.check(scope[rule.variable])
    return False if result.problems else result.unknown or True, result.problems


def _unknown_reason(result: object) -> Reason:
    reason = result.reason if isinstance(result, Value) else NO_REASON
    return reason or phrase("unknown.not-set")


def _problem_scope(subject: _Subject, problem: Problem) -> ExpressionScope:
    # Keyword arguments, so that a value with the name of the subject is an error.
    return dict(**subject.environment, **problem.values, item=problem.item)


def _located(rule: Rule, subject: _Subject, problem: Problem, scope: ExpressionScope) -> _Outcome:
    """Return a failure with the locations of the values that decided it, but no severity yet."""
    evidence = _evidence(problem) if rule.check else rule.require.evidence(scope)
    locations = evidence.origins
    if not locations and rule.when is not None and rule.check is None:
        locations = rule.when.evidence(scope).origins
    locations = locations or (subject.entity.anchor,)
    return _Outcome(rule, subject, evidence, locations, None, scope, problem.code, problem.item)


def _first_failing(rule: Rule, variants: Sequence[_Subject]) -> _Subject:
    """Return the first variant of a subject for which the rule fails, or else the first."""
    for variant in variants:
        scope = variant.environment
        reset_budget(scope)
        if _applies(rule, scope) is True and _verdict(rule, scope)[0] is False:
            return variant
    return variants[0]


def _unproven_pass(rule: Rule, entity: Entity, cluster: Cluster) -> Reason:
    """Return why finding no problem in this part of a cluster proves nothing, or ""."""
    if cluster.running is None:
        return as_reason(str(cluster.unread_values or "")) if cluster.gaps.unread else NO_REASON
    if isinstance(entity, Topic) and entity.kind == "internal" and entity.placement.is_absent:
        return entity.cluster.gaps.unknown_topics_reason  # It may exist, with other settings.
    return (
        entity.partial if isinstance(entity, Node) and rule.group in _SETTINGS_GROUPS else NO_REASON
    )


def _evidence(problem: Problem) -> Evidence:
    evidence = Evidence()
    evidence.written = dict.fromkeys(problem.origins)
    for value in problem.values.values():
        if isinstance(value, Value) and value.is_known and value.reason:
            evidence.reasons[value.reason] = None
    return evidence


class _Precedence:
    """Decides which failures of a cluster yield to others, by `yields-to` and `about-release`."""

    def __init__(self, failures: Sequence[_Outcome]) -> None:
        of_release = [case for case in failures if case.rule.is_about_release]
        self._worst_of_release = max(of_release, key=lambda case: case.severity or 0, default=None)
        self._by_rule: dict[str, dict[Entity, list[_Outcome]]] = {}
        for case in failures:
            by_subject = self._by_rule.setdefault(case.rule.id, {})
            by_subject.setdefault(case.subject.entity, []).append(case)

    def yields(self, case: _Outcome) -> bool:
        """Return whether another failure replaces this one."""
        if case.rule.is_about_release:
            return case is not self._worst_of_release
        return any(_replaces(other, case) for other in self._candidates(case))

    def _candidates(self, case: _Outcome) -> Iterator[_Outcome]:
        """Yield the failures of its `yields-to` rules on its subject, its node or its cluster."""
        entity = case.subject.entity
        related = (entity, getattr(entity, "node", entity), case.subject.environment["cluster"])
        for rule_id in case.rule.yields_to:
            by_subject = self._by_rule.get(rule_id, {})
            subjects = by_subject if isinstance(entity, Cluster) else related
            for subject in subjects:
                yield from by_subject.get(subject, ())


def _replaces(other: _Outcome, case: _Outcome) -> bool:
    """Return whether a failure takes the place of one whose rule yields to it."""
    if not set(other.requirements).issuperset(case.requirements):
        return False
    # What the user ignores must not return under another name.
    is_ignored = case.rule.selection.ignores(other.selectors)
    if case.is_selected and not other.is_selected and not is_ignored:
        return False
    if other.requirements and other.rule.configured_severity(other.code, other.requirements):
        return True
    is_tolerated = other.requirements and other.severity is Severity.LOW
    if is_tolerated and case.rule.problem(case.code).is_ineffective:
        return False  # Configuration without effect matters outside production too.
    return other.severity in _SERIOUS or case.severity not in _SERIOUS


def _by_location(cases: Iterable[_Outcome]) -> Iterable[list[_Outcome]]:
    """Group outcomes by problem, severity, reason and primary location.

    A running cluster has no lines, so its outcomes are grouped by the values in their message.
    """
    groups: dict[tuple[object, ...], list[_Outcome]] = {}
    for case in cases:
        place = case.locations[0]
        key = (case.rule.id, int(case.severity or 0), case.reason, case.accepted, place.path)
        where = (place.span or place.logical) if place.path else _message_values(case)
        groups.setdefault((*key, case.code, case.item, case.requirements, where), []).append(case)
    return groups.values()


def _message_values(case: _Outcome) -> tuple[str, ...]:
    """Return the values in a failure's message, except the subject's name."""
    if case.severity is None:
        return ()
    entity = case.subject.entity
    names = (entity.name, getattr(getattr(entity, "node", None), "name", ""))
    values = case.rule.problem(case.code).message.values(case.scope)
    return tuple(text for text in values if text not in names)


def _with_reason(case: _Outcome, suppressions: Suppressions) -> _Outcome:
    reason = suppressions.reason_for(case.selectors, case.subject.name, case.locations[0].path)
    return case._replace(accepted=reason)


def _subjects(cases: Sequence[_Outcome]) -> str:
    return _join_names(cases[0].rule.kind, [case.subject.name for case in cases])


def _locations(cases: Sequence[_Outcome]) -> tuple[Origin, ...]:
    if len(cases) == 1:
        return cases[0].locations
    return tuple(dict.fromkeys(origin for case in cases for origin in case.locations))


def describe_subject(kind: str, subject: Entity) -> str:
    """Return a subject's name with its kind: "topic orders", "listener PLAINTEXT of kafka1"."""
    own = getattr(subject, "described", None)
    if isinstance(own, str):
        return own
    owner = getattr(subject, "node", None)
    suffix = f" of {owner.name}" if isinstance(owner, Entity) else ""
    name = f"{subject.name}{suffix}"
    return name if name.startswith(("the ", f"{kind}s ", *_TITLES)) else f"{kind} {name}"


def _stable_id(kind: str, subject: Entity, name: str, cluster: Cluster) -> str:
    """Return an identifier of a subject that is stable across runs and unique in its file."""
    own = kind if isinstance(subject, Cluster) and cluster.nodes else name
    place, is_node = _local_name(cluster)
    is_unique = is_node and (isinstance(subject, Node) or hasattr(subject, "node"))
    return own if is_unique or not place else f"{own} in {place}"


@once
def _local_name(cluster: Cluster) -> tuple[str, bool]:
    """Return a cluster's name within its file, and whether that is the name of its first node."""
    if cluster.configured.discovered_id:  # Two declared clusters can have the same files.
        return cluster.id, False
    name = cluster.id.partition("#")[2].partition(",")[0]
    return name, any(node.name == name for node in cluster.nodes)


def _join_names(kind: str, names: Sequence[str]) -> str:
    """Join the names of subjects of one kind: "topics orders and payments"."""
    texts = list(dict.fromkeys(names))
    if not all(text.startswith(f"{kind} ") for text in texts):
        return enumeration(texts)
    bare_names = [text.removeprefix(f"{kind} ") for text in texts]
    noun = plural_of(kind) if is_plural(bare_names) else kind
    return f"{noun} {enumeration(bare_names)}"
