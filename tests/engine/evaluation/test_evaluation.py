"""How kafkalint evaluates a rule, and chooses the severity and location of its finding."""

from typing import Any

import pytest

from kafkalint.core.errors import FileError
from kafkalint.core.phrases import verbatim
from kafkalint.core.values import Origin, Provenance, Span, Value, absent, unknown
from kafkalint.engine import evaluation
from kafkalint.engine.evaluation.subjects import describe_subject
from kafkalint.engine.findings import Finding
from kafkalint.engine.rules import vocabulary
from kafkalint.engine.rules.problem_type import Severity
from kafkalint.engine.rules.rule import Rule
from kafkalint.engine.suppression import Suppressions
from kafkalint.model import Cluster, Entity, Listener, Node, Topic
from kafkalint.model.facts.topics import DEFAULT_TOPIC
from kafkalint.model.inputs import UnreadInput

FILE = "compose.yml"
RULE = """id: {id}
title: Too few partitions to go round
severity: {severity}
for: {kind}
{extra}require: {require}
message: "{message}"
why: |
  Fewer partitions than consumers leave consumers idle.
fix: Give {{topic.name}} six partitions.
"""


@pytest.fixture(scope="module", autouse=True)
def _load_vocabulary() -> None:
    vocabulary.load()


def rule(
    require: str = "topic.partitions >= 6",
    name: str = "too-few-partitions",
    severity: str = "{production: high, test: medium, development: off}",
    kind: str = "topic",
    message: str = "{topic.name} {has|have} {topic.partitions} {partition|partitions}",
    **extra: str,
) -> Rule:
    lines = "".join(f"{key.replace('_', '-')}: {value}\n" for key, value in extra.items())
    text = RULE.format(
        id=name, severity=severity, kind=kind, extra=lines, require=require, message=message
    )
    if kind != "topic":
        text = text.replace("{topic.name}", "them")
    return Rule(f"rules/topics/{name}.yaml", "topics", text)


def at(line: int, logical: str = "") -> Origin:
    return Origin(FILE, Span(line, 7, line, 20), logical)


def topic(name: str, partitions: Value[int], line: int = 1) -> Topic:
    return Topic(name, at(line), partitions=partitions)


def explicit(data: Any, line: int) -> Value[Any]:
    return Value(data, (at(line),))


def cluster(*topics: Topic, nodes: tuple[Node, ...] = ()) -> Cluster:
    return Cluster("main", at(1), id="compose.yml#kafka", nodes=nodes, declared_topics=topics)


def evaluate_rules(
    *rules: Rule, of: Cluster, environment: str = "production", texts: dict[str, str] | None = None
) -> evaluation.Evaluation:
    return evaluation.evaluate([of], rules, environment, Suppressions((texts or {}).get))


ORDERS = cluster(topic("orders", explicit(3, 5)))
MANY = cluster(topic("orders", explicit(12, 5)))
UNRESOLVED = cluster(topic("orders", unknown(verbatim("${PARTITIONS} is not resolved"), at(5))))


class TestVerdicts:
    def test_true_condition_passes(self) -> None:
        result = evaluate_rules(rule(), of=MANY)
        assert (result.findings, result.undecided) == ([], [])
        assert [passed.subject for passed in result.passed] == ["topic orders"]

    def test_false_condition_produces_a_finding(self) -> None:
        (finding,) = evaluate_rules(rule(), of=ORDERS).findings
        assert finding.rule.id == "too-few-partitions"
        assert finding.severity is Severity.HIGH
        assert finding.subject == "topic orders"
        assert finding.message == '"orders" has 3 partitions'
        assert finding.fix == "Give orders six partitions."
        assert finding.locations == (at(5),)

    def test_unknown_condition_is_undecided(self) -> None:
        result = evaluate_rules(rule(), of=UNRESOLVED)
        assert (result.findings, result.passed) == ([], [])
        (undecided,) = result.undecided
        assert str(undecided.reason) == "${PARTITIONS} is not resolved"
        assert undecided.locations == (at(5),)
        assert undecided.subject == "topic orders"

    @pytest.mark.parametrize(
        ("when", "require", "expected"),
        [
            ("false", "false", "not applicable"),
            ("false", "topic.partitions > 1", "not applicable"),
            ("true", "true", "passed"),
            ("true", "false", "failed"),
            ("true", "topic.partitions > 1", "undecided"),
            ("topic.partitions > 1", "true", "passed"),
            ("topic.partitions > 1", "false", "undecided"),
            ("topic.partitions > 1", "topic.partitions > 2", "undecided"),
        ],
    )
    def test_when_and_require_follow_three_valued_logic(
        self, when: str, require: str, expected: str
    ) -> None:
        result = evaluate_rules(rule(require, when=when), of=UNRESOLVED)
        counts = [len(result.passed), len(result.findings), len(result.undecided)]
        assert (
            counts
            == {
                "not applicable": [0, 0, 0],
                "passed": [1, 0, 0],
                "failed": [0, 1, 0],
                "undecided": [0, 0, 1],
            }[expected]
        )

    def test_absent_is_not_false(self) -> None:
        nothing = cluster(topic("orders", absent(at(4))))
        (undecided,) = evaluate_rules(rule("topic.partitions > 2"), of=nothing).undecided
        assert str(undecided.reason) == "not set"

    def test_a_field_that_does_not_exist_is_a_mistake_in_the_rule(self) -> None:
        with pytest.raises(FileError, match="Topic has no 'partition'; did you mean 'partitions'"):
            evaluate_rules(rule("topic.partition > 2"), of=ORDERS)

    def test_a_kind_that_does_not_exist_is_a_mistake_in_the_rule(self) -> None:
        with pytest.raises(FileError, match="unknown kind 'queue'"):
            evaluate_rules(rule("true", kind="queue", message="none of this"), of=ORDERS)


class TestSeverity:
    def test_follows_the_environment(self) -> None:
        found = {
            name: [f.severity for f in evaluate_rules(rule(), of=ORDERS, environment=name).findings]
            for name in ("production", "test", "development", "large-scale")
        }
        assert found == {
            "production": [Severity.HIGH],
            "test": [Severity.MEDIUM],
            "development": [],
            "large-scale": [Severity.HIGH],
        }

    def test_rule_that_is_off_is_not_evaluated(self) -> None:
        assert evaluate_rules(rule(), of=MANY, environment="development").passed == []

    def escalating(self, *cases: str) -> Rule:
        text = "\n" + "\n".join(cases)
        return rule(escalate=text)

    def test_the_first_escalation_that_holds_counts(self) -> None:
        escalating = self.escalating(
            "  - when: topic.partitions == 99",
            "    severity: {production: low}",
            "  - when: topic.partitions < 4",
            "    severity: {production: critical}",
            "  - when: topic.partitions < 5",
            "    severity: {production: medium}",
        )
        (finding,) = evaluate_rules(escalating, of=ORDERS).findings
        assert finding.severity is Severity.CRITICAL

    def test_environments_that_it_does_not_name_stay_as_they_are(self) -> None:
        escalating = self.escalating(
            "  - when: true", "    severity: {production: critical, development: low}"
        )
        found = {
            name: evaluate_rules(escalating, of=ORDERS, environment=name).findings[0].severity
            for name in ("production", "test", "development", "large-scale")
        }
        assert found == {
            "production": Severity.CRITICAL,
            "test": Severity.MEDIUM,
            "development": Severity.LOW,
            "large-scale": Severity.CRITICAL,
        }

    def test_severity_can_disable_a_finding(self) -> None:
        escalating = self.escalating("  - when: true", "    severity: {production: off}")
        assert evaluate_rules(escalating, of=ORDERS).findings == []

    def test_an_unknown_escalation_does_not_hold(self) -> None:
        escalating = self.escalating(
            "  - when: topic.replicas > 1", "    severity: {production: critical}"
        )
        (finding,) = evaluate_rules(escalating, of=ORDERS).findings
        assert finding.severity is Severity.HIGH


class TestLocations:
    def test_location_falls_back_to_when_clause_evidence(self) -> None:
        (finding,) = evaluate_rules(rule("false", when="topic.partitions < 6"), of=ORDERS).findings
        assert finding.locations == (at(5),)

    def test_without_any_evidence_the_subject_counts(self) -> None:
        (finding,) = evaluate_rules(rule("false"), of=ORDERS).findings
        assert finding.locations == (at(1),)

    def test_default_reports_its_origin(self) -> None:
        defaulted = Value(
            1, (at(1),), Provenance.KAFKA, verbatim("Kafka 4.1 defaults to num.partitions=1")
        )
        (finding,) = evaluate_rules(rule(), of=cluster(topic("orders", defaulted))).findings
        assert (
            finding.message == '"orders" has 1 partition (Kafka 4.1 defaults to num.partitions=1)'
        )

    @pytest.mark.parametrize(
        ("message", "expected"),
        [
            ("Min ISR is {broker['min.insync.replicas']}.", "Min ISR is 1 (Kafka's default)."),
            (
                "Min ISR is {broker['min.insync.replicas']} in {broker.version}.",
                "Min ISR is 1 in 4.1 (Kafka 4.1 defaults to min.insync.replicas=1).",
            ),
        ],
    )
    def test_default_is_labelled_or_named_beside_other_values(
        self, message: str, expected: str
    ) -> None:
        node = Node("kafka", at(2), version=Value("4.1"))
        (finding,) = evaluate_rules(
            rule('broker["min.insync.replicas"] > 1', kind="broker", message=message),
            of=cluster(nodes=(node,)),
        ).findings
        assert finding.message == expected
        assert finding.locations == (at(2),)

    def test_secrets_are_hidden(self) -> None:
        secret = Value("s3cret", (at(3),), sensitive=True)
        node = Node("kafka", at(2), settings={"ssl.key.password": secret})
        (finding,) = evaluate_rules(
            rule(
                'broker["ssl.key.password"] == null',
                kind="broker",
                message="{broker['ssl.key.password']} is short",
            ),
            of=cluster(nodes=(node,)),
        ).findings
        assert finding.message == "‹hidden› is short"


class TestSharedLocation:
    """Topics that take a value from the same line share one finding."""

    shared = cluster(
        *(
            topic(name, Value(3, (at(5), at(line))), line)
            for name, line in (("orders", 10), ("bills", 20), ("returns", 30))
        )
    )

    def test_subjects_are_listed(self) -> None:
        (finding,) = evaluate_rules(rule(), of=self.shared).findings
        assert finding.subject == "topics orders, bills and returns"
        assert finding.message == '"orders", "bills" and "returns" have 3 partitions'
        assert finding.locations == (at(5), at(10), at(20), at(30))

    def test_undecided_checks_are_merged_by_location(self) -> None:
        unresolved = cluster(
            *(topic(name, unknown(verbatim("${P}"), at(5))) for name in ("a", "b"))
        )
        (undecided,) = evaluate_rules(rule(), of=unresolved).undecided
        assert undecided.subject == "topics a and b"

    def test_different_severities_stay_apart(self) -> None:
        one = rule(
            escalate="\n  - when: topic.name == 'orders'\n    severity: {production: critical}"
        )
        assert [finding.subject for finding in evaluate_rules(one, of=self.shared).findings] == [
            "topic orders",
            "topics bills and returns",
        ]


class TestYielding:
    def yielding(self, to: str) -> Rule:
        return rule(
            "topic.partitions > 9", "below-ten", message="{topic.name} small", yields_to=f"[{to}]"
        )

    def test_rule_yields_to_finding_on_same_subject(self) -> None:
        both = cluster(topic("orders", explicit(3, 5)), topic("bills", explicit(7, 6)))
        findings = evaluate_rules(self.yielding("too-few-partitions"), rule(), of=both).findings
        assert [(finding.rule.id, finding.subject) for finding in findings] == [
            ("too-few-partitions", "topic orders"),
            ("below-ten", "topic bills"),
        ]

    def test_rule_does_not_yield_to_an_unselected_rule(self) -> None:
        findings = evaluate_rules(self.yielding("too-few-partitions"), of=ORDERS).findings
        assert [finding.rule.id for finding in findings] == ["below-ten"]

    def test_a_cluster_yields_to_a_finding_on_any_of_its_parts(self) -> None:
        whole = rule(
            "size(cluster.declared_topics) > 5",
            "few-topics",
            kind="cluster",
            message="too few topics",
            yields_to="[too-few-partitions]",
        )
        findings = evaluate_rules(whole, rule(), of=ORDERS).findings
        assert [finding.rule.id for finding in findings] == ["too-few-partitions"]

    def test_parts_yield_to_a_finding_on_the_cluster(self) -> None:
        whole = rule(
            "size(cluster.declared_topics) > 5", "few-topics", kind="cluster", message="few topics"
        )
        findings = evaluate_rules(self.yielding("few-topics"), whole, of=ORDERS).findings
        assert [finding.rule.id for finding in findings] == ["few-topics"]

    def test_rule_yields_to_suppressed_finding(self) -> None:
        texts = {FILE: "# kafkalint: ignore-file[too-few-partitions] measured"}
        findings = evaluate_rules(
            self.yielding("too-few-partitions"), rule(), of=ORDERS, texts=texts
        ).findings
        assert [(finding.rule.id, finding.suppressed) for finding in findings] == [
            ("too-few-partitions", "measured")
        ]


class TestFingerprints:
    def one(self, line: int) -> Finding:
        return evaluate_rules(rule(), of=cluster(topic("orders", explicit(3, line)))).findings[0]

    def test_do_not_depend_on_lines(self) -> None:
        assert self.one(5).fingerprint == self.one(50).fingerprint

    def test_depend_on_the_subject(self) -> None:
        bills = evaluate_rules(rule(), of=cluster(topic("bills", explicit(3, 5)))).findings[0]
        assert self.one(5).fingerprint != bills.fingerprint

    def test_group_fingerprint_is_order_independent(self) -> None:
        pair = [topic("orders", explicit(3, 5)), topic("bills", explicit(3, 5))]
        one, other = (evaluate_rules(rule(), of=cluster(*each)) for each in (pair, pair[::-1]))
        assert one.findings[0].fingerprint == other.findings[0].fingerprint


class TestSuppression:
    def suppressed(self, *lines: str) -> str | None:
        return (
            evaluate_rules(rule(), of=ORDERS, texts={FILE: "\n".join(lines)}).findings[0].suppressed
        )

    def test_on_the_line(self) -> None:
        line = "partitions: 3  # kafkalint: ignore[too-few-partitions] one consumer"
        assert self.suppressed("", "", "", "", line) == "one consumer"

    def test_on_a_comment_line_above(self) -> None:
        comment = "  # kafkalint: ignore[other, too-few-partitions] one consumer"
        assert self.suppressed("", "", "", comment, "partitions: 3") == "one consumer"

    def test_among_several_comment_lines_above(self) -> None:
        lines = ["", "", "# kafkalint: ignore[too-few-partitions] yes", "# another comment", "x"]
        assert self.suppressed(*lines) == "yes"

    def test_trailing_comment_does_not_cover_the_next_line(self) -> None:
        above = "replicas: 3  # kafkalint: ignore[too-few-partitions] that one"
        assert self.suppressed("", "", "", above, "partitions: 3") is None

    def test_for_the_whole_file(self) -> None:
        assert self.suppressed("// kafkalint: ignore-file[too-few-partitions] demo") == "demo"

    def test_in_a_comment_that_is_closed(self) -> None:
        assert self.suppressed("/* kafkalint: ignore-file[too-few-partitions] demo */") == "demo"

    @pytest.mark.parametrize("name", ["topics", "*"])
    def test_by_group_or_altogether(self, name: str) -> None:
        assert self.suppressed(f"# kafkalint: ignore-file[{name}] demo") == "demo"

    def test_comment_for_another_rule_has_no_effect(self) -> None:
        assert self.suppressed("# kafkalint: ignore-file[min-isr-too-low] demo") is None

    def test_comment_on_another_line_has_no_effect(self) -> None:
        assert self.suppressed("# kafkalint: ignore[too-few-partitions] demo", "", "x") is None


@pytest.mark.parametrize(
    ("kind", "subject", "expected"),
    [
        ("topic", Topic("orders", at(1)), "topic orders"),
        ("topic", Topic("the orders", at(1)), "topic the orders"),
        ("topic", Topic(DEFAULT_TOPIC, at(1), kind="default"), DEFAULT_TOPIC),
        ("broker", cluster(nodes=(Node("broker1", at(1)),)).nodes[0], "broker broker1"),
        ("broker", cluster(nodes=(Node("the brokers", at(1)),)).nodes[0], "the brokers"),
        (
            "listener",
            Listener("SSL", at(1), node=Node("kafka1", at(1))),
            "listener SSL of kafka1",
        ),
    ],
)
def test_subjects_are_named_by_their_kind(kind: str, subject: Entity, expected: str) -> None:
    assert describe_subject(kind, subject) == expected


def test_findings_are_sorted_by_severity_and_location() -> None:
    many = cluster(*(topic(f"t{line}", explicit(3, line)) for line in (9, 8)))
    mild = rule(
        "topic.partitions > 4",
        "a-mild-one",
        severity="{production: low, test: low, development: low}",
    )
    findings = evaluate_rules(mild, rule(), of=many).findings
    assert [(finding.rule.id, finding.locations[0].line) for finding in findings] == [
        ("too-few-partitions", 8),
        ("too-few-partitions", 9),
        ("a-mild-one", 8),
        ("a-mild-one", 9),
    ]


def test_environment_and_cluster_are_bound() -> None:
    one = rule("environment != 'production' || size(cluster.nodes) > 0")
    assert len(evaluate_rules(one, of=ORDERS).findings) == 1
    assert evaluate_rules(one, of=ORDERS, environment="test").findings == []


def test_location_shared_by_clusters_produces_one_finding() -> None:
    base, overlay = (
        cluster(topic("orders", explicit(3, 5))),
        cluster(topic("orders", explicit(3, 5))),
    )
    result = evaluation.evaluate([base, overlay], [rule()], "production")
    (finding,) = result.findings
    assert finding.clusters == (base, overlay)


class TestBrokenNeedsProof:
    def evaluate(self, impact: str, *unread: UnreadInput) -> evaluation.Evaluation:
        node = Node("kafka", at(1), settings={"num.partitions": explicit("0", 5)}, unread=unread)
        positive = rule('node["num.partitions"] > 0', kind="node", message="Zero", impact=impact)
        return evaluate_rules(positive, of=cluster(nodes=(node,)))

    def test_overridable_setting_is_undecided_with_reason_and_hint(self) -> None:
        result = self.evaluate(
            "broken", UnreadInput(verbatim("run.sh is missing"), verbatim("add it"))
        )
        assert (result.findings, result.passed) == ([], [])
        assert [str(check.reason) for check in result.undecided] == ["run.sh is missing; add it"]

    def test_input_that_overrides_other_keys_does_not_matter(self) -> None:
        assert self.evaluate(
            "broken", UnreadInput(verbatim("a loop"), keys=frozenset({"log.dirs"}))
        ).findings

    def test_other_impacts_are_reported(self) -> None:
        assert self.evaluate("outage", UnreadInput(verbatim("run.sh is missing"))).findings
