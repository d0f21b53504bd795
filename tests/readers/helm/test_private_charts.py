"""Values for a chart that is not in the repository are recognised by Kafka's setting names."""

import pytest
from invocation import Audit, audit_files

from kafkalint.engine.report import Report

pytestmark = pytest.mark.usefixtures("tree")


BITNAMI = "https://github.com/bitnami/charts/tree/main/bitnami/kafka"
VALUES = """\
replicaCount: 2
image: {repository: registry.example/kafka, tag: "3"}
kraft: {processRoles: "broker,controller", controllerListenerNames: INTERNAL}
listeners:
  client: {enabled: true, port: 9092, protocol: PLAINTEXT}
  internal: {enabled: true, port: 9093, protocol: SSL}
  ssl: {enabled: false, port: 9094, protocol: SSL}
kafka:
  offsetsTopicReplicationFactor: "1"
  transactionStateLogReplicationFactor: "2"
  allowEveryoneIfNoAclFound: "true"
persistence: {enabled: false}
"""


def audit_values(**values: str) -> Report:
    return audit_files({f"{name}.yaml": f"# kafka\n{text}" for name, text in values.items()})


def lines(report: Report) -> dict[str, int]:
    return {each.rule.id: each.locations[0].span.line - 1 for each in report.findings}


def test_explicit_values_are_audited_and_others_unknown() -> None:
    report = audit_values(prod=VALUES)

    assert lines(report) == {
        "broker-count-below-three": 1,
        "no-client-authentication": 5,
        "client-listener-plaintext": 5,
        "inter-broker-plaintext": 5,
        "internal-topic-durability": 10,
        "allow-everyone-if-no-acl": 11,
        "data-not-persistent": 12,
    }
    assert "authorizer-missing" in {each.rule.id for each in report.undecided}


def test_pods_of_an_application_beside_kafka_are_not_brokers() -> None:
    own = "image: {repository: shop/web}\nreplicaCount: 1\nkafka:\n"
    settings = "offsetsTopicReplicationFactor: 3, transactionStateLogReplicationFactor: 3"
    report = audit_values(shop=f"{own}  config: {{{settings}}}\n")

    assert [cluster.nodes[0].replicas.is_unknown for cluster in report.clusters] == [True]
    assert not report.findings


def test_a_single_setting_makes_no_brokers() -> None:
    report = audit_values(proxy="kafka: {allowEveryoneIfNoAclFound: true}\n")

    assert not report.clusters


def test_values_of_cp_helm_charts_are_known_by_their_keys() -> None:
    brokers, address = "cp-kafka: {enabled: true, brokers: 2}\n", "cp-kafka: {url: kafka:9092}\n"
    report = audit_values(prod=brokers, rest=address)

    assert [cluster.files for cluster in report.clusters] == [("prod.yaml",)]
    assert lines(report)["broker-count-below-three"] == 1


@pytest.mark.parametrize(("home", "count"), [("https://shop.example", 0), (BITNAMI, 1)])
def test_values_for_a_chart_of_the_project_are_none_of_a_public_chart(
    audit: Audit, home: str, count: int
) -> None:
    values = "# kafka\nbroker:\n  replicaCount: 3\n"
    files = {
        "chart/Chart.yaml": f"apiVersion: v2\nname: kafka\nversion: 30.1.0\nhome: {home}\n",
        "chart/values.yaml": values,
        "chart/templates/note.yaml": "kind: ConfigMap\ndata: {kafka: '{{ .Values.broker }}'}\n",
        "live/kafka.yaml": values,
    }
    assert len(audit(files).clusters) == count
