"""Startup errors are reported for exactly the Kafka releases that failed in recorded runs.

maintenance/startup_boundaries.py starts the real releases and records the results.
"""

from pathlib import Path

import pytest
import yaml
from invocation import Audit

from kafkalint.engine.rules.problem_type import Severity

ROOT = Path(__file__).parents[2]
TABLE = yaml.safe_load((ROOT / "maintenance/startup_boundaries.yaml").read_bytes())
ADDRESSES = {
    "client": 9092,
    "controller": 9093,
    "spare": 9094,
    "jwks": 8080,
    "zookeeper": "zk:2181",
}
CASES = [
    pytest.param(boundary, release, id=f"{boundary['name']} on {release}")
    for boundary in TABLE["boundaries"]
    if not boundary.get("in_container")
    for release in boundary["releases"]
]


@pytest.mark.slow
@pytest.mark.parametrize(("boundary", "release"), CASES)
def test_failure_is_reported_exactly_where_kafka_fails(audit: Audit, boundary, release):
    base = TABLE["bases"][boundary.get("base", "combined")]
    settings = {"log.dirs": "/data", **base["settings"], **boundary.get("settings", {})}
    lines = [f"{key}={value}\n" for key, value in settings.items() if value is not None]
    files = {"server.properties": "".join(lines).format(**ADDRESSES)}
    rule, _, code = boundary["finding"].partition("/")

    report = audit(files, select=(rule,), kafka_version=release)

    is_reported = any(
        finding.severity in (Severity.HIGH, Severity.CRITICAL) and code in ("", finding.code)
        for finding in report.findings
    )
    assert is_reported == (boundary["releases"][release] in ("fails", "trusts"))
