"""kafkalint reads Confluent for Kubernetes resources; operator-computed values are unknown."""

import pytest
from invocation import audit_files

from kafkalint.engine.report import Report
from kafkalint.model.facts.quorum import quorum

pytestmark = pytest.mark.usefixtures("tree")


IMAGE = "  image: {application: confluentinc/cp-server:7.9.0, init: confluentinc/init:2.11.0}\n"
CONTROLLERS = (
    "apiVersion: platform.confluent.io/v1beta1\nkind: KRaftController\n"
    f"metadata: {{name: controllers}}\nspec:\n  replicas: 3\n  dataVolumeCapacity: 10Gi\n{IMAGE}"
)
KAFKA = (
    "apiVersion: platform.confluent.io/v1beta1\nkind: Kafka\nmetadata: {name: orders}\nspec:\n"
    "  replicas: 3\n  dataVolumeCapacity: 100Gi\n"
    f"  dependencies: {{kRaftController: {{clusterRef: {{name: controllers}}}}}}\n{IMAGE}"
)


def audit_kafka(spec: str = "", *rules: str, beside: str = CONTROLLERS) -> Report:
    """Audit a `Kafka` resource with `spec` appended, and the manifests in `beside`."""
    return audit_files({"kafka.yaml": KAFKA + spec, "controllers.yaml": beside}, select=rules)


def rule_ids(report: Report) -> set[str]:
    return {finding.rule.id for finding in report.findings}


def test_controllers_of_another_resource_are_the_quorum() -> None:
    (cluster,) = audit_kafka().clusters

    votes = quorum(cluster)
    assert votes is not None
    assert votes.size.data == 3
    assert {node.version.data for node in cluster.nodes} == {"3.9"}


def test_a_quorum_that_is_not_here_is_unknown() -> None:
    (cluster,) = audit_kafka(beside="").clusters

    assert str(cluster.gaps.unknown_nodes_reason) == "its KRaftController is not in these files"


def test_brokers_of_another_data_center_are_unknown() -> None:
    offset = 'annotations: {platform.confluent.io/broker-id-offset: "100"}'
    stretched = KAFKA.replace("name: orders", f"name: shop, {offset}").replace("s: 3", "s: 2")
    report = audit_kafka("", "broker-count-below-three", beside=f"{CONTROLLERS}---\n{stretched}")

    assert [each.cluster.name for each in report.undecided] == ["shop"]


def test_listeners_without_tls_and_authentication_are_unsecured() -> None:
    assert {
        *("client-listener-plaintext", "no-client-authentication"),
        *("inter-broker-plaintext", "authorizer-missing"),
    } <= rule_ids(audit_kafka())


SECURED = """\
  authorization: {type: simple, superUsers: ["User:kafka"]}
  listeners:
    internal: {tls: {enabled: true}, authentication: {type: mtls}}
    external: {tls: {enabled: true}, authentication: {type: plain}}
    replication: {tls: {enabled: true}, authentication: {type: mtls}}
"""


def test_secured_listeners_have_no_findings() -> None:
    rules = ("client-listener-plaintext", "no-client-authentication", "inter-broker-plaintext")
    more = ("authorizer-missing", "tls-listener-without-client-auth", "sasl-over-plaintext")

    assert rule_ids(audit_kafka(SECURED, *rules, *more)) == set()


def test_operator_computed_values_are_unknown() -> None:
    rules = ("replication-factor-below-two", "min-isr-too-low", "auto-create-topics-enabled")
    report = audit_kafka("", *rules)

    assert rule_ids(report) == set()
    assert {each.rule.id for each in report.undecided} == set(rules)


def test_explicit_settings_are_reported_at_their_line() -> None:
    written = "  configOverrides:\n    server:\n      - default.replication.factor=1\n"
    (finding,) = audit_kafka(written, "replication-factor-below-two").findings

    assert finding.locations[0].line == KAFKA.count("\n") + 3


SINGLE = KAFKA.replace("name: orders", "name: shop, namespace: retail").replace("s: 3", "s: 1")


def test_brokers_are_counted_without_their_controllers() -> None:
    assert rule_ids(audit_kafka("", "broker-count-below-three", beside=SINGLE))


def test_kafka_without_namespace_joins_controllers_with_one() -> None:
    controllers = CONTROLLERS.replace("name: controllers", "name: controllers, namespace: retail")
    (cluster,) = audit_kafka(beside=controllers).clusters

    assert [node.name for node in cluster.nodes] == ["orders", "controllers"]


OVERRIDES = [f"{name}.storage.replication.factor=1" for name in ("config", "offset", "status")]


@pytest.mark.parametrize(
    ("host", "more", "fails"),
    [
        ("shop", "", True),
        ("shop.retail.svc.cluster.local", "", True),
        ("shop.example.com", "", False),
        ("orders", "", False),
        ("shop", "internalTopicReplicationFactor: 1", False),
        ("shop", f"configOverrides: {{server: {OVERRIDES}}}", False),
        ("shop", f"configOverrides: {{server: {OVERRIDES[:2]}}}", True),
        ("shop", "configOverrides: ${OVERRIDES}", False),
    ],
)
def test_connect_defaults_to_three_replicas(host: str, more: str, fails: bool) -> None:
    connect = (
        "apiVersion: platform.confluent.io/v1beta1\nkind: Connect\nmetadata: {name: sinks}\nspec:\n"
        f"{IMAGE}  dependencies: {{kafka: {{bootstrapEndpoint: '{host}:9071'}}}}\n  {more}\n"
    )
    report = audit_kafka("", "auxiliary-topic-exceeds-brokers", beside=f"{SINGLE}---\n{connect}")

    assert bool(report.findings) is fails
