"""Fixes for a managed service mention only settings that its users can change."""

import pytest

from tests.rules.test_advice_fits_release import findings

pytestmark = pytest.mark.usefixtures("tree")

CONFLUENT_CLUSTER = """\
resource "confluent_kafka_cluster" "payments" {{
  display_name = "payments"
  availability = "{availability}"
  {tier}
}}
"""
CONFLUENT_TOPIC = """\
provider "kafka" {{
  bootstrap_servers = ["pkc-4r087.eu-west-1.aws.confluent.cloud:9092"]
}}
resource "kafka_topic" "refunds" {{
  name               = "refunds"
  partitions         = 6
  replication_factor = {replicas}
  config             = {{ "min.insync.replicas" = "{min_isr}" }}
}}
"""
AIVEN_TOPIC = """\
resource "aiven_kafka" "payments" {{
  service_name = "payments"
  plan         = "business-4"
}}
resource "aiven_kafka_topic" "refunds" {{
  service_name = aiven_kafka.payments.service_name
  topic_name   = "refunds"
  partitions   = 6
  replication  = {replicas}
  config {{
    min_insync_replicas = {min_isr}
  }}
}}
"""
SERVERLESS_TOPIC = """\
resource "aws_msk_serverless_cluster" "payments" {{
  cluster_name = "payments"
}}
resource "aws_msk_topic" "refunds" {{
  cluster_arn        = aws_msk_serverless_cluster.payments.arn
  name               = "refunds"
  partition_count    = 6
  replication_factor = {replicas}
  configs            = jsonencode({{ "min.insync.replicas" = "{min_isr}" }})
}}
"""


@pytest.mark.parametrize(
    ("tier", "availability", "advice", "new_tier", "new_availability"),
    [
        ("standard {}", "SINGLE_ZONE", "new cluster", "standard {}", "MULTI_ZONE"),
        ("standard {}", "LOW", "new cluster", "standard {}", "HIGH"),
        ("enterprise {}", "LOW", "new cluster", "enterprise {}", "HIGH"),
        ("basic {}", "SINGLE_ZONE", "new Standard cluster", "standard {}", "MULTI_ZONE"),
        ("dedicated { cku = 1 }", "SINGLE_ZONE", "2 CKUs", "dedicated { cku = 2 }", "MULTI_ZONE"),
    ],
)
def test_confluent_cloud_gets_the_availability_for_its_type(
    tier: str, availability: str, advice: str, new_tier: str, new_availability: str
) -> None:
    before = CONFLUENT_CLUSTER.format(tier=tier, availability=availability)
    after = CONFLUENT_CLUSTER.format(tier=new_tier, availability=new_availability)

    (finding,) = findings({"main.tf": before}, "zones")

    assert f"availability `{new_availability}`" in finding.short_fix
    assert advice in finding.short_fix
    assert "deletes its data" in finding.fix
    assert findings({"main.tf": after}, "zones", "cc-basic-cluster") == []


@pytest.mark.parametrize(("replicas", "min_isr"), [(1, 1), (2, 1), (2, 2), (3, 1), (3, 3)])
@pytest.mark.parametrize(
    "template", [CONFLUENT_TOPIC, AIVEN_TOPIC, SERVERLESS_TOPIC], ids=["cloud", "aiven", "msk"]
)
def test_topic_advice_needs_no_reassignment_or_restart(
    template: str, replicas: int, min_isr: int
) -> None:
    files = {"main.tf": template.format(replicas=replicas, min_isr=min_isr)}

    reported = findings(files, "min-isr")

    assert reported
    for finding in reported:
        advice = f"{finding.short_fix} {finding.fix}"
        assert "reassign" not in advice.lower()
        assert "restarts the brokers" not in advice
        assert "three brokers" not in advice
        assert "3 brokers" not in advice


def test_lag_alert_for_confluent_cloud_uses_its_metrics_api() -> None:
    cluster = CONFLUENT_CLUSTER.format(tier="standard {}", availability="HIGH")
    rules = "groups:\n- name: kafka\n  rules:\n  - {{alert: Kafka, expr: {metric} > 1000}}\n"
    files = {"main.tf": cluster, "alerts.yml": rules.format(metric="kafka_topic_partitions")}

    (finding,) = findings(files, "monitoring")

    metric = "confluent_kafka_server_consumer_lag_offsets"
    assert metric in finding.short_fix
    assert findings({"alerts.yml": rules.format(metric=metric)}, "monitoring") == []


def test_msk_serverless_is_not_given_a_setting_that_it_rejects() -> None:
    files = {"main.tf": SERVERLESS_TOPIC.format(replicas=3, min_isr=1)}

    (finding,) = findings(files, "min-isr")

    assert finding.short_fix.startswith("Remove `min.insync.replicas`")
