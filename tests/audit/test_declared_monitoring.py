"""`declared.monitoring` in .kafkalint.yaml covers absent alerts, but not broken or removed ones."""

import pytest
from directories import Tree, commit
from invocation import Audit, Cli
from monitored_strimzi import KAFKA, RULES, monitoring_status

DECLARATION = {".kafkalint.yaml": "declared:\n  monitoring: Grafana Cloud, folder Kafka\n"}
WITHOUT_EXPORTER = KAFKA.replace("  kafkaExporter: {}\n", "")
WITHOUT_METRICS = WITHOUT_EXPORTER.replace("metricsConfig: {type: strimziMetricsReporter}", "")
WITHOUT_LAG = RULES.partition("        - {alert: Lag")[0]


@pytest.mark.parametrize(
    ("kafka", "rules", "expected"),
    [
        (WITHOUT_METRICS, "", "met"),
        (KAFKA, WITHOUT_LAG, "met"),
        (KAFKA, RULES.replace("lag >", "lag <"), "not-met"),
    ],
    ids=["missing exporter", "missing alert", "broken alert"],
)
def test_declaration_answers_only_for_what_is_missing(
    tree: Tree, kafka: str, rules: str, expected: str
) -> None:
    tree({**DECLARATION, "kafka.yaml": kafka, "rules.yaml": rules})
    assert monitoring_status() == expected


def test_contradicted_declaration_gets_a_notice(tree: Tree, audit: Audit) -> None:
    tree({"kafka.yaml": KAFKA, ".kafkalint.yaml": "declared:\n  tls: mesh\n  acls: OPA\n"})
    report = audit()
    (notice,) = report.notices
    assert (notice.path, notice.line) == (".kafkalint.yaml", 3)
    assert notice.message.startswith("acls is declared, but")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("rules", "change", "status"),
    [
        (RULES, {"rules.yaml": WITHOUT_LAG}, 1),
        (RULES, {"rules.yaml": ""}, 1),
        ("", {"kafka.yaml": WITHOUT_METRICS}, 1),
        (RULES, {"kafka.yaml": WITHOUT_EXPORTER}, 3),
        (WITHOUT_LAG, {"rules.yaml": WITHOUT_LAG.replace("Offline", "Leaderless")}, 0),
    ],
    ids=["one alert", "all alerts", "all exporters", "lag exporter", "nothing"],
)
def test_pull_request_cannot_remove_monitoring(
    tree: Tree, cli: Cli, rules: str, change: dict[str, str], status: int
) -> None:
    tree({**DECLARATION, "kafka.yaml": KAFKA, "rules.yaml": rules})
    base = commit()
    tree(change)
    assert cli("check", "--since", base).status == status
