"""The `concise` format, which prints one line for each finding."""

from dataclasses import replace

from kafkalint.core.values import Origin
from tests.reporters.reports import render, report


def test_a_line_has_place_severity_rule_and_message() -> None:
    text = render(report(), "concise")
    first, *others = text.splitlines()
    assert first == (
        "infra/compose.yml:6:7: critical client-listener-plaintext "
        "listener PLAINTEXT of kafka1 takes clients without TLS"
    )
    assert len(others) == 2  # the suppressed one is left out


def test_live_finding_has_a_logical_location() -> None:
    whole = report()
    finding = whole.findings[0]._replace(locations=(Origin("", None, "broker 1"),))
    text = render(replace(whole, findings=(finding,)), "concise")
    assert text.startswith("broker 1: critical client-listener-plaintext ")
