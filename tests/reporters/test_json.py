"""The content of the JSON report, and its conformance to `schemas/report.schema.json`."""

import json
from pathlib import Path
from typing import Any

import pytest
from jsonschema import Draft202012Validator

from kafkalint.core.notices import Notice
from kafkalint.core.phrases import verbatim
from kafkalint.core.values import Origin
from kafkalint.engine.report import Report, UndecidedRule
from tests.reporters import running
from tests.reporters.reports import cluster, node, origin_at, render, report, rule


@pytest.fixture(scope="module")
def validator() -> Draft202012Validator:
    path = Path(__file__).parents[2] / "schemas/report.schema.json"
    schema = json.loads(path.read_text(encoding="utf-8"))
    Draft202012Validator.check_schema(schema)
    return Draft202012Validator(schema)


def as_json(report: Report) -> Any:
    return json.loads(render(report, "json"))


def test_a_full_report_fits_the_schema(validator: Draft202012Validator) -> None:
    assert list(validator.iter_errors(as_json(report()))) == []


def test_an_empty_report_fits_the_schema(validator: Draft202012Validator) -> None:
    empty = as_json(Report("test", "--env"))
    assert list(validator.iter_errors(empty)) == []
    assert empty["clusters"] == empty["findings"] == []


@pytest.mark.parametrize(
    "fact",
    [
        "model.facts.nodes.kafka_version",
        "model.facts.availability.running_losses.losses",
        "advice.recommendations.remedies",
    ],
)
def test_crashed_section_is_omitted_and_reported(
    fact: str, validator: Draft202012Validator, monkeypatch: pytest.MonkeyPatch
) -> None:
    def crash(_: object) -> None:
        raise ValueError

    live_report = running.report()
    monkeypatch.setattr(f"kafkalint.{fact}", crash)
    data = as_json(live_report)

    assert list(validator.iter_errors(data)) == []
    assert data["findings"]
    assert data["notices"][-1]["kind"] == "bug"


def test_schema_rejects_undocumented_fields(validator: Draft202012Validator) -> None:
    for part in ("clusters", "findings", "undecided", "notices"):
        data = as_json(report())
        data[part][0]["surprise"] = 1
        assert not validator.is_valid(data), part


def test_a_finding_has_its_places_primary_first() -> None:
    finding = as_json(report())["findings"][0]
    assert finding["rule"] == "client-listener-plaintext"
    assert finding["severity"] == "critical"
    assert finding["cluster"] == "infra/compose.yml#orders"
    assert finding["locations"][0] == {
        "path": "infra/compose.yml",
        "line": 6,
        "column": 7,
        "end_line": 6,
        "end_column": 60,
        "logical": "services.kafka1",
    }
    assert finding["locations"][1]["line"] == 2
    assert finding["suppressed"] is None


def test_suppressed_finding_has_reason_and_is_not_counted() -> None:
    data = as_json(report())
    assert data["findings"][-1]["suppressed"] == "the test suite needs it until March"
    assert data["clusters"][0]["counts"] == {"pass": 1, "fail": 3, "undecided": 1}


def test_file_level_location_has_null_lines(validator: Draft202012Validator) -> None:
    origin = Origin("kafka/server.properties")
    orders = cluster(node("kafka1", 2))
    undecided = UndecidedRule(
        rule("broker-rack-missing"), orders, "broker 1", verbatim("why"), (origin,)
    )
    notice = Notice("skipped", "kafka/values.yaml", 0, verbatim("a template"))
    data = as_json(report(undecided=(undecided,), notices=(notice,)))
    assert data["undecided"][0]["locations"][0]["line"] is None
    assert data["notices"][0]["line"] is None
    assert list(validator.iter_errors(data)) == []


def test_locations_are_deduplicated() -> None:
    orders = cluster(node("kafka1", 2))
    undecided = UndecidedRule(
        rule("a-rule"), orders, "s", verbatim("r"), (origin_at(3, 1, 2), origin_at(3, 1, 2))
    )
    assert len(as_json(report(undecided=(undecided,)))["undecided"][0]["locations"]) == 1


def test_the_version_is_null_where_nodes_differ() -> None:
    assert as_json(report())["clusters"][0]["kafka_version"] == "3.7"
    assert as_json(report(clusters=(cluster(),)))["clusters"][0]["kafka_version"] is None


class TestARunningCluster:
    def test_report_matches_schema(self, validator: Draft202012Validator) -> None:
        assert list(validator.iter_errors(as_json(running.report()))) == []

    def test_every_loss_is_in_it(self) -> None:
        [cluster_json] = as_json(running.report())["clusters"]
        losses = cluster_json["survival"]["losses"]

        assert cluster_json["survival"]["complete"] is True
        assert cluster_json["survival"]["now"] == {"offline": 0, "refusing": 0}
        assert [(loss["kind"], loss["name"]) for loss in losses] == [
            *(("broker", str(number)) for number in (1, 2, 3, 4)),
            *(("host", f"kafka-{number}") for number in (1, 2, 3, 4)),
            *(("rack", rack) for rack in "abc"),
        ]
        assert losses[0] == {
            "kind": "broker",
            "name": "1",
            "brokers": [1],
            "partitions": 4,
            "offline": 1,
            "refusing": 0,
            "unknown": 0,
            "quorum": True,
            "worst": [{"topic": "orders", "partitions": 2, "offline": 1, "refusing": 0}],
        }

    def test_rack_loss_may_include_unknown_controllers(self) -> None:
        [cluster_json] = as_json(running.report())["clusters"]

        assert {
            loss["quorum"] for loss in cluster_json["survival"]["losses"] if loss["kind"] == "rack"
        } == {None}

    def test_proposed_fixes_are_sorted_by_cost(self) -> None:
        [cluster_json] = as_json(running.report())["clusters"]

        assert [
            (fix["kind"], fix["topics"], fix["moves"])
            for fix in cluster_json["survival"]["remedies"]
        ] == [("spread", ["payments"], 1), ("raise-replication", ["orders"], 4)]

    def test_file_audit_has_no_live_data(self) -> None:
        assert all("survival" not in cluster_json for cluster_json in as_json(report())["clusters"])
