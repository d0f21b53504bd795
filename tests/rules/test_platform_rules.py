"""MSK rules are not listed as passed for a self-managed or Confluent Cloud cluster."""

import pytest
from invocation import Audit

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
def test_msk_rules_do_not_pass_on_other_platforms(audit: Audit, name: str) -> None:
    report = audit({name: FILES[name]})

    assert report.passed
    assert [check.rule.id for check in report.passed if check.rule.id.startswith("msk-")] == []
