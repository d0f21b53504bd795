"""Built-in rules keep to the limits in "Choosing a severity" of docs/dev/built-in-rules.md."""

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

# The rules and codes of impact `broken` that stop neither a node nor its clients.
MAY_BE_LOW = {
    # A setting has no effect, and the node runs without it.
    "change-never-applied",
    "env-var-not-mapped",
    "inter-broker-principal-unauthorized/subject-malformed",  # high if it excludes a node
    "key-not-in-version",
    "mounted-settings-ignored/logging-overwritten",
    "msk-config-revision-pinned",
    "ports-ignored-on-host-network/redundant",
    "quorum-config-invalid/voter-repeated",
    "quorum-source-conflict/both-set",
    "setting-outranked",
    "topic-key-in-broker-config",
    "unknown-key",
    "zk-connect-incomplete/chroot-repeated",
    # The nodes run and serve clients, with less redundancy.
    "controller-not-voting",
    "partition-unhealthy",  # at least medium unless replicas only lag
    "quorum-voter-behind/disk-replaced",
    "quorum-voter-behind/lagging",
    # Only monitoring or a tool fails.
    "jmx-port-for-every-tool",
    "msk-storage-size-reset",
    "scrape-target-without-metrics",
    # Nothing shows that a client needs it.
    "consumer-group-abandoned",
    "published-port-mismatch/no-listener",
    "rf-exceeds-brokers/unused-topic",
}
# The conditions under which other problems of impact `broken` stop nothing.
HARMLESS_IF = {
    "advertised-listener-unusable": "is_overridable",
    "broker-down": "broker.replica_count == 0 && !broker.is_up",
    "min-isr-blocks-writes": "!topic.is_used",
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


def low_broken_codes(rule: Rule) -> Iterator[str]:
    """Yield the codes of impact `broken` that can be low, apart from the effects of changes."""
    for problem in map(rule.problem, rule.codes):
        variants = [
            escalation
            for escalation in problem.escalations
            if escalation.when.text != HARMLESS_IF.get(rule.id)
        ]
        for variant in (problem, *variants):
            is_broken = (variant.impact or problem.impact) == "broken"
            severities = {**problem.severity, **variant.severity}
            if is_broken and Severity.LOW in severities.values() and not problem.effect:
                yield problem.code


def test_problem_that_stops_a_node_or_its_clients_is_never_low() -> None:
    low = {
        rule.id if rule.id in MAY_BE_LOW else f"{rule.id}/{code}"
        for rule in catalogue.built_in()
        for code in low_broken_codes(rule)
    }
    assert low == MAY_BE_LOW
