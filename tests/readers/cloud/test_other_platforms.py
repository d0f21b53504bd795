"""Findings for Confluent Cloud, Aiven, unsupported services and the Mongey/kafka provider."""

from typing import Any

import pytest
from cloud_stacks import only_cluster, ref, stack

from kafkalint.core.phrases import verbatim
from kafkalint.core.values import Value, unknown
from kafkalint.engine import evaluation
from kafkalint.engine.rules import catalogue, vocabulary
from kafkalint.interpreters.stacks.resource import Stack
from kafkalint.knowledge.platforms import cluster_types
from kafkalint.model import Cluster
from kafkalint.model.facts.listeners.resolution import listeners
from kafkalint.model.facts.racks import zone_count
from kafkalint.model.facts.topics import min_isr, replication_factor
from kafkalint.readers import terraform
from kafkalint.readers.cloud.platforms import OTHER_SERVICES, clusters, load

vocabulary.load()
GUARDED = {"prevent_destroy": Value(True)}


def rule_ids(cluster: Cluster) -> set[str]:
    result = evaluation.evaluate([cluster], catalogue.load((), (), ()), "production")
    return {finding.rule.id for finding in result.findings}


def confluent(**changes: Any) -> tuple[str, str, dict[str, Any]]:
    arguments: dict[str, Any] = {
        "display_name": "orders",
        "availability": "MULTI_ZONE",
        "dedicated": [{"cku": 2}],
        "network": [{"id": ref("confluent_network.peering", "id")}],
        "guards": GUARDED,
    }
    return ("confluent_kafka_cluster", "orders", {**arguments, **changes})


class TestConfluentCloud:
    def test_dedicated_cluster_on_private_network_passes(self) -> None:
        assert rule_ids(only_cluster(stack(confluent()))) == set()

    def test_topics_have_three_replicas_and_min_isr_two(self) -> None:
        topic = (
            "confluent_kafka_topic",
            "orders",
            {
                "kafka_cluster": [{"id": ref("confluent_kafka_cluster.orders", "id")}],
                "topic_name": "orders",
                "config": {"retention.ms": "86400000"},
            },
        )
        (declared,) = only_cluster(stack(confluent(), topic)).declared_topics
        assert (replication_factor(declared).data, min_isr(declared).data) == (3, 2)

    def test_topic_with_unknown_name_uses_its_resource_address(self) -> None:
        topic = (
            "confluent_kafka_topic",
            'each["a b"]',
            {
                "kafka_cluster": [{"id": ref("confluent_kafka_cluster.orders", "id")}],
                "topic_name": unknown(verbatim("each.key is not known")),
            },
        )
        cluster = only_cluster(stack(confluent(), topic))
        (declared,) = cluster.declared_topics
        assert (declared.name, str(declared.unnamed)) == (
            'confluent_kafka_topic.each["a b"]',
            "each.key is not known",
        )
        assert "topic-definition-invalid" not in rule_ids(cluster)

    def test_one_zone(self) -> None:
        cluster = only_cluster(stack(confluent(availability="SINGLE_ZONE")))
        assert zone_count(cluster).data == 1
        assert "brokers-in-too-few-zones" in rule_ids(cluster)

    def test_clients_always_authenticate_over_tls(self) -> None:
        (node,) = only_cluster(stack(confluent())).nodes
        assert [listener.protocol.data for listener in listeners(node)] == ["SASL_SSL"]

    def test_a_basic_cluster(self) -> None:
        changed = confluent(basic=[{}], dedicated=[], network=[])
        assert {"cc-basic-cluster", "cc-public-endpoint"} <= rule_ids(only_cluster(stack(changed)))

    def test_acl_fields_are_converted_to_kafka_terms(self) -> None:
        principal = unknown(verbatim("it is known after apply")).with_known_part(
            "User:${confluent_service_account.app.id}"
        )
        entry = (
            "confluent_kafka_acl",
            "read",
            {
                "kafka_cluster": [{"id": ref("confluent_kafka_cluster.orders", "id")}],
                "resource_type": "TRANSACTIONAL_ID",
                "resource_name": "orders-",
                "pattern_type": "PREFIXED",
                "principal": principal,
                "host": "*",
                "operation": "WRITE",
                "permission": "ALLOW",
            },
        )
        (acl,) = only_cluster(stack(confluent(), entry)).acls
        assert acl.resource_type.data == "transactional_id"
        assert (acl.pattern.data, acl.operation.data, acl.permission.data) == (
            "prefixed",
            "write",
            "allow",
        )
        assert acl.principal.data == "User:${confluent_service_account.app.id}"

    def test_resources_of_an_external_cluster(self) -> None:
        topic = ("confluent_kafka_topic", "orders", {"topic_name": "orders"})
        cluster = only_cluster(stack(topic))
        assert cluster.nodes == ()
        assert rule_ids(cluster) == set()


class TestKafkaProvider:
    def test_topics_and_acls_of_a_cluster_elsewhere(self) -> None:
        topic = (
            "kafka_topic",
            "orders",
            {"name": "orders", "partitions": 6, "replication_factor": 1},
        )
        entry = (
            "kafka_acl",
            "all",
            {
                "resource_name": "*",
                "resource_type": "Topic",
                "acl_principal": "User:*",
                "acl_host": "*",
                "acl_operation": "All",
                "acl_permission_type": "Allow",
            },
        )
        cluster = only_cluster(stack(topic, entry))
        assert [acl.name for acl in cluster.acls] == ["allow User:* all topic *"]
        assert "replication-factor-below-two" in rule_ids(cluster)

    def test_a_users_password(self) -> None:
        user = (
            "kafka_user_scram_credential",
            "app",
            {"username": "app", "password": "hunter2horse"},
        )
        assert "secret-in-plaintext" in rule_ids(only_cluster(stack(user)))


def test_aiven() -> None:
    service = (
        "aiven_kafka",
        "orders",
        {
            "service_name": "orders",
            "plan": "business-4",
            "termination_protection": True,
            "kafka_user_config": [
                {
                    "kafka_version": "4.0",
                    "kafka": [{"auto_create_topics_enable": True, "min_insync_replicas": 2}],
                }
            ],
        },
    )
    topic = (
        "aiven_kafka_topic",
        "orders",
        {
            "service_name": ref("aiven_kafka.orders", "service_name"),
            "topic_name": "orders",
            "partitions": 6,
            "replication": 3,
            "config": [{"min_insync_replicas": "3"}],
        },
    )
    cluster = only_cluster(stack(service, topic))
    assert {"min-isr-blocks-writes", "auto-create-topics-enabled"} == rule_ids(cluster)
    assert cluster.nodes[0].version.data == "4.0"


@pytest.mark.parametrize(
    ("user_config", "is_rejected"),
    [
        ({"tiered_storage": [{"enabled": True}]}, False),
        ({"tiered_storage": [{"enabled": False}]}, True),
        ({"tiered_storage": [{"enabled": unknown(verbatim("var.tiered has no value"))}]}, False),
        ({}, False),
    ],
)
def test_aiven_brings_the_brokers_remote_storage(
    user_config: dict[str, Any], is_rejected: bool
) -> None:
    config = {"kafka_version": "3.9", **user_config}
    service = ("aiven_kafka", "orders", {"service_name": "orders", "kafka_user_config": [config]})
    topic = (
        "aiven_kafka_topic",
        "archive",
        {
            "service_name": "orders",
            "topic_name": "archive",
            "partitions": 6,
            "replication": 3,
            "config": [{"remote_storage_enable": True}],
        },
    )
    found = rule_ids(only_cluster(stack(service, topic)))
    assert "invalid-value" not in found
    assert ("topic-definition-invalid" in found) is is_rejected


def topics_by_cluster(found: Stack) -> dict[str, list[str]]:
    return {
        cluster.name: [topic.name for topic in cluster.declared_topics]
        for cluster in clusters(found).clusters
    }


def test_topics_of_several_aiven_services() -> None:
    kind = "aiven_kafka_topic"
    found = topics_by_cluster(
        stack(
            ("aiven_kafka", "orders", {"service_name": "orders"}),
            ("aiven_kafka", "billing", {"service_name": "billing"}),
            (kind, "a", {"topic_name": "a", "service_name": ref("aiven_kafka.orders", "id")}),
            (kind, "b", {"topic_name": "b", "service_name": "billing"}),
            (kind, "c", {"topic_name": "c", "service_name": "shipping"}),
        )
    )
    elsewhere = "an Aiven cluster that is described elsewhere"
    assert found == {"orders": ["a"], "billing": ["b"], elsewhere: ["c"]}


@pytest.mark.parametrize(
    ("kind", "expected"),
    [("upstash_kafka_cluster", "unreadable"), ("azurerm_eventhub_namespace", "skipped")],
)
def test_platforms_that_are_not_checked_are_named(kind: str, expected: str) -> None:
    found = clusters(stack((kind, "orders", {})))
    assert found.clusters == []
    assert [notice.kind for notice in found.notices] == [expected]


def test_service_with_a_platform_record_gets_no_notice(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setitem(OTHER_SERVICES, "aiven_kafka", "Aiven")
    assert clusters(stack(("aiven_kafka", "orders", {}))).notices == []


@pytest.mark.parametrize("kind", sorted(cluster_types()))
def test_every_cluster_type_passes_the_prefilter_and_has_a_reader(kind: str) -> None:
    assert terraform.claims("main.tf", f'resource "{kind}" "orders" {{}}'.encode())
    assert any(kind in reader.TYPES for reader in load())


@pytest.mark.parametrize("key", ["diskless_enable", "inkless_enable"])
@pytest.mark.parametrize(
    ("diskless", "is_reported"),
    [
        (True, False),
        (False, True),
        (unknown(verbatim("var.diskless has no value")), False),
        (None, True),
    ],
)
def test_diskless_topic_may_have_one_replica(key: str, diskless: Any, is_reported: bool) -> None:
    topic = {"topic_name": "clicks", "partitions": 6, "replication": 1}
    if diskless is not None:
        topic["config"] = [{key: diskless}]
    assert (
        "replication-factor-below-two"
        in rule_ids(only_cluster(stack(("aiven_kafka_topic", "clicks", topic))))
    ) is is_reported
