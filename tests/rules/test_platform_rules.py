"""The rules of a platform give no verdict on the clusters of other platforms."""

from __future__ import annotations

from pathlib import Path

import pytest

from kafkalint import audit

FILES = {
    "server.properties": "broker.id=0\nlog.dirs=/var/lib/kafka\nzookeeper.connect=zk:2181\n",
    "confluent.tf": """\
resource "confluent_kafka_cluster" "orders" {
  display_name = "orders"
  availability = "MULTI_ZONE"
  cloud        = "AWS"
  region       = "eu-west-1"
  standard {}
}
""",
}


@pytest.mark.parametrize("name", FILES)
def test_msk_rules_do_not_pass_on_other_platforms(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, name: str
) -> None:
    monkeypatch.chdir(tmp_path)
    Path(name).write_text(FILES[name])

    report = audit.audit_paths(["."], audit.Options(environment="production"))

    assert report.passed
    assert [each.rule.id for each in report.passed if each.rule.id.startswith("msk-")] == []
