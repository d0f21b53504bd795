"""kafkalint audits the topics that topicctl, Jikkou and NAIS files define."""

import pytest
from invocation import audit_files

from kafkalint.engine.report import Report

pytestmark = pytest.mark.usefixtures("tree")

TOPICCTL = """\
meta: {name: orders, cluster: main, environment: production, region: eu-west-1}
spec:
  partitions: 6
  replicationFactor: 3
  retentionMinutes: 120
  settings:
    min.insync.replicas: 3
"""
JIKKOU = """\
apiVersion: kafka.jikkou.io/v1beta2
kind: KafkaTopicList
items:
  - metadata: {name: orders}
    spec:
      partitions: 6
      replicas: 3
      configs: {retention.ms: 7200000, min.insync.replicas: 2}
      configMapRefs: [durable]
"""
CONFIG_MAP = """\
apiVersion: core.jikkou.io/v1beta2
kind: ConfigMap
metadata: {name: durable}
data:
  min.insync.replicas: 3
"""
NAIS = """\
apiVersion: kafka.nais.io/v1
kind: Topic
metadata: {name: orders, namespace: shop}
spec:
  pool: {{pool}}
  config:
    partitions: 6
    retentionHours: 2
    minimumInSyncReplicas: 3
"""


def audit_topics(files: dict[str, str]) -> Report:
    return audit_files(files, select=("min-isr-blocks-writes",))


@pytest.mark.parametrize("text", [TOPICCTL, f"{JIKKOU}---\n{CONFIG_MAP}", NAIS])
def test_topic_is_audited(text: str) -> None:
    report = audit_topics({"orders.yaml": text})
    (topic,) = report.clusters[0].declared_topics
    assert (topic.partitions.data, topic.replicas.data) == (6, 3)
    assert topic.settings["retention.ms"].data == "7200000"
    assert topic.settings["min.insync.replicas"].origins[0].line == text.count("\n")
    assert len(report.active) == 1


@pytest.mark.parametrize(
    "text",
    [
        JIKKOU,
        NAIS.replace("Replicas: 3", "Replicas: {{isr}}"),
        NAIS.replace("    minimum", "    {{#if strict}}\n    minimum") + "    {{/if}}\n",
    ],
)
def test_setting_that_other_inputs_decide_is_unknown(text: str) -> None:
    (topic,) = audit_topics({"orders.yaml": text}).clusters[0].declared_topics
    assert topic.settings["min.insync.replicas"].is_unknown


def test_topics_are_grouped_by_cluster_and_environment() -> None:
    files = dict.fromkeys(("a/all.yaml", "a/prod/b.yaml", "a/dev/b.yaml"), NAIS)
    files |= {"eu.yaml": TOPICCTL, "us.yaml": TOPICCTL.replace("eu-west", "us-west")}
    assert {cluster.files for cluster in audit_topics(files).clusters} == {
        ("a/all.yaml", "a/prod/b.yaml"),
        ("a/dev/b.yaml",),
        ("eu.yaml",),
        ("us.yaml",),
    }


def test_invalid_file_is_not_checked() -> None:
    report = audit_topics({"orders.yaml": TOPICCTL + "  placement: [\n"})
    assert [notice[:2] for notice in report.notices] == [("unreadable", "orders.yaml")]


def test_nais_accepts_exponential_notation() -> None:
    report = audit_topics({"orders.yaml": NAIS + "    retentionBytes: 2.5e+9\n"})
    assert report.clusters[0].declared_topics[0].settings["retention.bytes"].data == "2500000000"
