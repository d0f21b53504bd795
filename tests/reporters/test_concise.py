"""One line for each finding."""

from __future__ import annotations

import io
from dataclasses import replace

from kafkalint.core.values import Origin
from kafkalint.reporters import load
from tests.reporters.reports import report


def test_a_line_has_place_severity_rule_and_message() -> None:
    stream = io.StringIO()
    load("concise").write(report(), stream)
    first, *others = stream.getvalue().splitlines()
    assert first == (
        "infra/compose.yml:6:7: critical client-listener-plaintext "
        "listener PLAINTEXT of kafka1 takes clients without TLS"
    )
    assert len(others) == 2  # the suppressed one is left out


def test_live_finding_has_a_logical_location() -> None:
    whole = report()
    finding = whole.findings[0]._replace(locations=(Origin("", None, "broker 1"),))
    stream = io.StringIO()
    load("concise").write(replace(whole, findings=(finding,)), stream)
    assert stream.getvalue().startswith("broker 1: critical client-listener-plaintext ")
