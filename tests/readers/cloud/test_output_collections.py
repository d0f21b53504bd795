"""kafkalint audits Terraform and Pulumi outputs that list brokers, topics or clusters.

It also audits plans, states and stack exports from which the metadata was removed.
"""

import json
from collections.abc import Mapping
from pathlib import Path

import pytest
from stack_outputs import CONFLUENT, arn, audit_outputs, audit_stdin, terraform, with_status
from transcripts import output_of

from kafkalint.engine.requirements import Status

type Values = Mapping[str, object]
DEFAULTS = {"kafka_replication_factor": 3, "kafka_min_isr": 2}
BOTH = "replication min-isr"

pytestmark = pytest.mark.usefixtures("tree")


def brokers(*zones: str) -> list[Values]:
    return [{"id": number, "zone": zone} for number, zone in enumerate(zones)]


def with_topic(**topic: object) -> Values:
    return {**DEFAULTS, "kafka_topics": {"audit": topic}}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("values", "met", "not_met"),
    [
        (with_topic(replication_factor=3), BOTH, ""),
        (with_topic(configs={"min.insync.replicas": "1"}), "replication", "min-isr"),
        ({**DEFAULTS, "kafka_topics": [None, {"min_isr": 1}]}, "replication", "min-isr"),
        ({**DEFAULTS, "topics": {"audit": {"replication_factor": 1}}}, "", ""),
        ({**DEFAULTS, "pulsar": {"topics": {"audit": {"replication_factor": 1}}}}, BOTH, ""),
        ({**DEFAULTS, "kafka_connect": {"clusters": {"a": {"broker_count": 1}}}}, BOTH, ""),
        ({"kafka_brokers": brokers("a") * 3}, "", "quorum zones"),
        ({"bus": arn(), "kafka_clusters": {"a": {"replication_factor": 1}}}, "storage", BOTH),
        (with_topic(partitions=6), BOTH, ""),
        (with_topic(replication_factor=1), "", BOTH),
        (with_topic(minInsyncReplicas=1), "replication", "min-isr"),
        (with_topic(config={"min.insync.replicas": "1"}), "replication", "min-isr"),
        (with_topic(replication_factor=5, config={"min_insync_replicas": 3}), BOTH, ""),
        ({"bus": arn(), **with_topic(replication_factor=1)}, "storage", BOTH),
        ({"kafka": {"topics": [{"name": "audit", "replication_factor": 1}]}}, "", BOTH),
        ({"kafka_brokers": 3, "kafka_topics": {"audit": {"replication_factor": 3}}}, "", ""),
        ({"kafkaCluster": {"config": {"default.replication.factor": 1}}}, "", BOTH),
        ({"kafka_clusters": {"a": {"config": {"default.replication.factor": 1}}}}, "", BOTH),
        ({"kafka_brokers": brokers("a", "a", "a")}, "", "zones"),
        ({"kafka_brokers": brokers("a", "a", "")}, "", ""),
        ({"kafka_brokers": brokers("a", "b")}, "", "quorum zones"),
        ({"kafka_brokers": brokers("a", "b", "c"), "kafka_rack_awareness": True}, "zones", ""),
        ({**DEFAULTS, "kafka_audit_topic": {"replication_factor": 1}}, "", ""),
        ({**DEFAULTS, "audit_topic": {"min_isr": 3}}, "replication", ""),
        ({**DEFAULTS, "kafka_audit_topic": {"replication_factor": 3}}, BOTH, ""),
        ({**DEFAULTS, "keyspace": {"replication_factor": 1}}, BOTH, ""),
    ],
)
def test_statuses(values: Values, met: str, not_met: str) -> None:
    report = audit_stdin(terraform(values))

    assert with_status(report, Status.MET) == set(met.split())
    assert with_status(report, Status.NOT_MET) == set(not_met.split())


def test_topic_lowers_min_isr_in_confluent_cloud() -> None:
    report = audit_stdin(terraform({"endpoint": CONFLUENT, **with_topic(min_isr=1)}))

    assert with_status(report, Status.NOT_MET) == {"min-isr"}


def test_parallel_map_of_arns_has_the_same_clusters() -> None:
    arns = {"a": arn("orders"), "b": arn("payments")}
    clusters = {"a": {"broker_count": 2}, "b": {"broker_count": 6}}

    report = audit_stdin(terraform({"arns": arns, "kafka_clusters": clusters}))

    sizes = {cluster.name: cluster.managed.brokers.data for cluster in report.clusters}
    assert sizes == {"orders": 2, "payments": 6}


def test_each_member_is_a_cluster_with_the_name_of_its_key() -> None:
    clusters = {"orders": {"broker_count": 1}, "payments": {"broker_count": 3}}

    report = audit_stdin(terraform({"kafka_clusters": clusters}))

    sizes = {cluster.name: cluster.layout.brokers.data for cluster in report.clusters}
    assert sizes == {"orders": 1, "payments": 3}


@pytest.mark.parametrize(
    "values",
    [
        {"brokers": brokers("a")},
        {"rabbitmq_brokers": brokers("a")},
        {"pulsar": {"topics": {"audit": {"replication_factor": 1}}}},
        {"clusters": {"a": {"broker_count": 1, "replication_factor": 1}}},
        {"kafka_connect": {"clusters": {"a": {"workers": 1}}}},
        {"kafka_brokers": [{"zone": "a", "count": 3}]},
    ],
)
def test_other_collections_are_no_cluster(values: Values) -> None:
    files = {"outputs.json": terraform({"kafka_user": "app", **values})}

    assert not audit_outputs(files).clusters


@pytest.mark.slow
@pytest.mark.parametrize(
    "options", ["--full -v", "--format=json", "--format=sarif", "--format=html"]
)
def test_sensitive_collection_shows_no_key_name_or_zone(options: str) -> None:
    cluster = {
        "bootstrap_servers": "heron.corp.test:9094",
        "brokers": {"heron-1": {"host": "heron.corp.test", "zone": "heron-a"}},
        "topics": {"heron-log": {"name": "heron.log", "replication_factor": 1}},
        "heron_topic": {"min_isr": 1},
    }
    values = {"kafka_clusters": {"heron": cluster, "heron-dr": cluster}}
    Path("outputs.json").write_text(terraform(values, sensitive=True))

    report = output_of(f"check {options}")

    assert "kafka_clusters[1].topics[0]" in report
    assert "heron" not in report


def test_zones_without_rack_awareness_say_what_is_known() -> None:
    Path("outputs.json").write_text(terraform({"kafka_brokers": brokers("a", "b", "c")}))

    assert "brokers in 3 zones, but no output shows rack awareness" in output_of("check")


RESOURCE = {"address": "aws_msk_cluster.a", "type": "aws_msk_cluster", "name": "a"}
MODULE = {"root_module": {"resources": [{**RESOURCE, "values": {"number_of_broker_nodes": 2}}]}}
EXPORTED = {
    "urn": "urn:pulumi:prod::bus::aws:msk/cluster:Cluster::a",
    "type": "aws:msk/cluster:Cluster",
    "outputs": {"numberOfBrokerNodes": 2},
}


@pytest.mark.slow
@pytest.mark.parametrize(
    "document",
    [
        {"planned_values": MODULE},
        {"values": MODULE},
        {"version": 3, "deployment": {"resources": [EXPORTED]}},
    ],
)
def test_shortened_document_is_checked(document: Values) -> None:
    Path("stack.json").write_text(json.dumps(document))

    for report in (
        audit_outputs(),
        audit_outputs(path="stack.json"),
        audit_stdin(json.dumps(document)),
    ):
        assert "quorum" in with_status(report, Status.NOT_MET)


def test_plan_with_only_changes_is_not_checked() -> None:

    (notice,) = audit_outputs({"plan.json": json.dumps({"resource_changes": [RESOURCE]})}).notices

    assert notice.find("terraform.shortened-plan")
