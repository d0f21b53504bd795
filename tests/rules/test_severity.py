"""Built-in rules keep to the limits in "Choosing a severity" of docs/reference/rule-files.md."""

from __future__ import annotations

from collections.abc import Iterator

from kafkalint.engine import requirements
from kafkalint.engine.findings import FOR_PRODUCTION
from kafkalint.engine.rules import catalogue
from kafkalint.engine.rules.problem_type import Severity
from kafkalint.engine.rules.rule import Rule

IMMINENT_FAILURES = {
    "canary-failed",
    "cannot-lose-one-broker",
    "certificate-expiring",
    "disk-nearly-full",
    "log-cleaner-stopped",
}


def failing_cases(rule: Rule) -> Iterator[tuple[str, str, str]]:
    """Yield the problem code, impact and environment of each high or critical case of a rule.

    Problems that describe the effect of a change, such as data loss, are omitted.
    """
    for problem in map(rule.problem, rule.codes):
        for variant in (problem, *problem.escalations):
            for environment, severity in variant.severity.items():
                if severity and severity >= Severity.HIGH and not problem.effect:
                    yield problem.code, variant.impact or problem.impact, environment


def test_outages_and_maintenance_fail_a_run_only_for_a_required_requirement() -> None:
    too_severe = [
        f"{rule.id}/{code} in {environment}"
        for rule in catalogue.built_in()
        for code, impact, environment in failing_cases(rule)
        if impact in ("outage", "upkeep")
        and rule.id not in IMMINENT_FAILURES
        and not (requirements.of_rule(rule.id) and environment in FOR_PRODUCTION)
    ]
    assert too_severe == []
