"""What resources of Confluent for Kubernetes say of a cluster, and what they leave unknown."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path

import pytest
from directories import write

from kafkalint.audit import Options, audit_paths
from kafkalint.engine.findings import Report
from kafkalint.model.facts.quorum import quorum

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
Check = Callable[..., Report]


@pytest.fixture
def check(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Check:
    """`check(spec, *rules)`: the report of a `Kafka` with more in its spec."""
    monkeypatch.chdir(tmp_path)

    def checker(spec: str = "", *rules: str, beside: str = CONTROLLERS) -> Report:
        write(tmp_path, {"kafka.yaml": KAFKA + spec, "controllers.yaml": beside})
        return audit_paths(["."], Options(select=rules))

    return checker


def found(report: Report) -> set[str]:
    return {finding.rule.id for finding in report.findings}


def test_controllers_of_another_resource_are_the_quorum(check: Check) -> None:
    (cluster,) = check().clusters

    votes = quorum(cluster)
    assert votes is not None
    assert votes.size.data == 3
    assert {node.version.data for node in cluster.nodes} == {"3.9"}


def test_a_quorum_that_is_not_here_is_unknown(check: Check) -> None:
    (cluster,) = check(beside="").clusters

    assert str(cluster.gaps.unknown_nodes_reason) == "its KRaftController is not in these files"


def test_brokers_of_another_data_center_are_unknown(check: Check) -> None:
    offset = 'annotations: {platform.confluent.io/broker-id-offset: "100"}'
    stretched = KAFKA.replace("name: orders", f"name: shop, {offset}").replace("s: 3", "s: 2")
    report = check("", "broker-count-below-three", beside=f"{CONTROLLERS}---\n{stretched}")

    assert [each.cluster.name for each in report.undecided] == ["shop"]


def test_listeners_without_tls_and_authentication_are_unsecured(check: Check) -> None:
    assert {
        *("client-listener-plaintext", "no-client-authentication"),
        *("inter-broker-plaintext", "authorizer-missing"),
    } <= found(check())


SECURED = """\
  authorization: {type: simple, superUsers: ["User:kafka"]}
  listeners:
    internal: {tls: {enabled: true}, authentication: {type: mtls}}
    external: {tls: {enabled: true}, authentication: {type: plain}}
    replication: {tls: {enabled: true}, authentication: {type: mtls}}
"""


def test_secured_listeners_have_no_findings(check: Check) -> None:
    rules = ("client-listener-plaintext", "no-client-authentication", "inter-broker-plaintext")
    more = ("authorizer-missing", "tls-listener-without-client-auth", "sasl-over-plaintext")

    assert found(check(SECURED, *rules, *more)) == set()


def test_operator_computed_values_are_unknown(check: Check) -> None:
    rules = ("replication-factor-below-two", "min-isr-too-low", "auto-create-topics-enabled")
    report = check("", *rules)

    assert found(report) == set()
    assert {each.rule.id for each in report.undecided} == set(rules)


def test_written_settings_are_judged_at_their_line(check: Check) -> None:
    written = "  configOverrides:\n    server:\n      - default.replication.factor=1\n"
    (finding,) = check(written, "replication-factor-below-two").findings

    assert finding.locations[0].line == KAFKA.count("\n") + 3


SINGLE = KAFKA.replace("name: orders", "name: shop, namespace: retail").replace("s: 3", "s: 1")


def test_brokers_are_counted_without_their_controllers(check: Check) -> None:
    assert found(check("", "broker-count-below-three", beside=SINGLE))


def test_kafka_without_namespace_joins_controllers_with_one(check: Check) -> None:
    controllers = CONTROLLERS.replace("name: controllers", "name: controllers, namespace: retail")
    (cluster,) = check(beside=controllers).clusters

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
def test_connect_defaults_to_three_replicas(
    check: Check, host: str, more: str, fails: bool
) -> None:
    connect = (
        "apiVersion: platform.confluent.io/v1beta1\nkind: Connect\nmetadata: {name: sinks}\nspec:\n"
        f"{IMAGE}  dependencies: {{kafka: {{bootstrapEndpoint: '{host}:9071'}}}}\n  {more}\n"
    )
    report = check("", "auxiliary-topic-exceeds-brokers", beside=f"{SINGLE}---\n{connect}")

    assert bool(report.findings) is fails
