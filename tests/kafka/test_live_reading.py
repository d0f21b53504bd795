"""A snapshot of a real cluster is complete and accurate, and taking it changes nothing.

The snapshot is compared with the cluster's known setup, or with the view of another client.
"""

import json
import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from confluent_kafka import ConsumerGroupState
from confluent_kafka.admin import AclOperation, ConfigResource, NewTopic
from harness import auditing, topologies
from harness.acls import ALL_RESOURCES, allow
from harness.cluster import TIMEOUT, Cluster, describe_config, wait_until
from harness.consuming import join_group, produce
from harness.installation import Kafka
from harness.pytest_support import add_to_summary
from harness.secured import PASSWORD, SecuredCluster, secured_cluster
from harness.zookeeper import zookeeper_cluster

from kafkalint.readers.live.snapshot import Snapshot, from_json, to_json

STABLE, EMPTY = ConsumerGroupState.STABLE, ConsumerGroupState.EMPTY
SHORT_SESSIONS = {"broker.session.timeout.ms": "4000", "broker.heartbeat.interval.ms": "500"}


def snapshot_as(client: dict[str, str], directory: Path) -> Snapshot:
    return auditing.take_snapshot(auditing.settings_via_file(client, directory))


def missing_permissions(snapshot: Snapshot) -> set[tuple[str, str]]:
    return {(refusal.call, refusal.needs) for refusal in snapshot.refusals}


@pytest.fixture(scope="module")
def cluster(newest_kafka: Kafka, directory: Path) -> Iterator[Cluster]:
    with topologies.three_racks(newest_kafka, directory / "three", SHORT_SESSIONS) as cluster:
        cluster.create_topics(
            NewTopic("orders", 6, 3, config={"retention.ms": "60000"}), NewTopic("log", 1, 1)
        )
        produce(cluster, "orders", 60, partitions=6)
        yield cluster
    add_to_summary(f"Kafka {newest_kafka.release}: three racks read live")


@pytest.fixture(scope="module")
def snapshot(cluster: Cluster, directory: Path) -> Snapshot:
    members = [
        join_group(cluster, "classic", "classic", "orders", 60),
        join_group(cluster, "modern", "consumer", "orders", 60),
    ]
    join_group(cluster, "gone", "classic", "orders").close()
    cluster.wait_for_groups(classic=STABLE, modern=STABLE, gone=EMPTY)
    cluster.wait_until_in_sync()
    snapshot = snapshot_as(cluster.client_config, directory)
    for consumer in members:
        consumer.close()
    return snapshot


class TestThreeRacks:
    def test_nothing_is_missing(self, snapshot: Snapshot) -> None:
        assert snapshot.complete
        assert snapshot.refusals == ()

    def test_brokers_have_racks_and_are_not_fenced(self, snapshot: Snapshot) -> None:
        assert [(broker.id, broker.rack, broker.fenced) for broker in snapshot.brokers or ()] == [
            (1, "rack-1", False),
            (2, "rack-2", False),
            (3, "rack-3", False),
        ]

    def test_settings_are_those_that_another_client_sees(
        self, cluster: Cluster, snapshot: Snapshot
    ) -> None:
        for broker in snapshot.brokers or ():
            entries = describe_config(cluster.admin, ConfigResource.Type.BROKER, str(broker.id))
            expected = {
                key: (entry.value, entry.source, bool(entry.is_sensitive))
                for key, entry in entries.items()
            }
            sources = {"STATIC_BROKER_CONFIG": 4, "DEFAULT_CONFIG": 5}
            sources |= {"DYNAMIC_BROKER_CONFIG": 2, "DYNAMIC_DEFAULT_BROKER_CONFIG": 3}
            assert broker.configs is not None
            actual = {
                key: (config.value, sources[config.source], config.sensitive)
                for key, config in broker.configs.items()
            }
            assert actual == expected

    def test_synonyms_list_setting_sources(self, snapshot: Snapshot) -> None:
        assert snapshot.brokers is not None
        configs = snapshot.brokers[0].configs
        assert configs is not None
        assert [
            (synonym.name, synonym.value, synonym.source)
            for synonym in configs["offsets.topic.replication.factor"].synonyms
        ] == [
            ("offsets.topic.replication.factor", "3", "STATIC_BROKER_CONFIG"),
            ("offsets.topic.replication.factor", "3", "DEFAULT_CONFIG"),
        ]

    def test_topics_have_their_replicas_and_settings(self, snapshot: Snapshot) -> None:
        topics = {topic.name: topic for topic in snapshot.topics or ()}
        assert {"orders", "log", "__consumer_offsets"} <= topics.keys()
        orders = topics["orders"]
        assert [partition.id for partition in orders.partitions] == list(range(6))
        assert all(sorted(partition.replicas) == [1, 2, 3] for partition in orders.partitions)
        assert all(sorted(partition.isr) == [1, 2, 3] for partition in orders.partitions)
        assert all(partition.elr == () for partition in orders.partitions)
        assert topics["__consumer_offsets"].internal
        assert orders.configs is not None
        retention, segment = orders.configs["retention.ms"], orders.configs["segment.bytes"]
        assert (retention.value, retention.source) == ("60000", "DYNAMIC_TOPIC_CONFIG")
        assert segment.source == "DEFAULT_CONFIG"

    def test_groups_of_both_protocols_have_members_and_lag(self, snapshot: Snapshot) -> None:
        groups = {group.id: group for group in snapshot.groups or ()}
        assert groups.keys() == {"classic", "modern", "gone"}
        assert {(group.id, group.type, group.state) for group in groups.values()} == {
            ("classic", "classic", "STABLE"),
            ("modern", "consumer", "STABLE"),
            ("gone", "classic", "EMPTY"),
        }
        for name in ("classic", "modern"):
            (member,) = groups[name].members or ()
            assert member.assignment == {"orders": tuple(range(6))}
            assert {
                (offset.committed, offset.end, offset.lag) for offset in groups[name].offsets or ()
            } == {(10, 10, 0)}
        assert groups["gone"].members == ()
        assert [(offset.committed, offset.lag) for offset in groups["gone"].offsets or ()] == [
            (1, 9)
        ]

    def test_the_quorum_has_its_voters(self, snapshot: Snapshot) -> None:
        assert snapshot.quorum is not None
        assert snapshot.quorum.leader in {1, 2, 3}
        assert {voter.id for voter in snapshot.quorum.voters} == {1, 2, 3}
        for voter in snapshot.quorum.voters:
            assert voter.lag is not None
            assert voter.last_caught_up_ms
            assert voter.endpoints[0].listener == "CONTROLLER"

    def test_log_directories_have_sizes(self, snapshot: Snapshot) -> None:
        for broker in snapshot.brokers or ():
            (directory,) = broker.log_dirs or ()
            assert directory.path.endswith("/data")
            assert directory.error == ""
            assert directory.total and directory.usable
            assert directory.total >= directory.usable > 0

    def test_cluster_without_authorizer_has_no_acls(self, snapshot: Snapshot) -> None:
        assert (snapshot.authorizer, snapshot.acls) == (False, ())

    def test_features_and_versions_are_collected(
        self, cluster: Cluster, snapshot: Snapshot
    ) -> None:
        assert snapshot.features is not None
        level = snapshot.features["metadata.version"]
        assert level.finalized == level.supported[1] if level.supported else False
        assert snapshot.brokers is not None
        versions = snapshot.brokers[0].api_versions
        assert versions is not None
        assert versions["Metadata"][1] >= 13

    def test_healthy_partitions_are_not_rechecked(self, snapshot: Snapshot) -> None:
        assert snapshot.second_look is not None
        assert snapshot.second_look.partitions == ()

    def test_snapshot_can_be_saved(self, snapshot: Snapshot) -> None:
        assert from_json(to_json(snapshot)) == snapshot


def test_partitions_of_a_stopped_broker_are_rechecked(cluster: Cluster, directory: Path) -> None:
    cluster.kill(3)
    try:
        wait_until(lambda: cluster.live_brokers() == {1, 2}, "broker 3 is fenced")
        cluster.wait_for_metadata()
        snapshot = snapshot_as(cluster.client_config, directory)
        assert [broker.id for broker in snapshot.brokers or () if broker.fenced] == [3]
        assert {(refusal.call, refusal.scope) for refusal in snapshot.refusals} == {
            ("Connect", "broker 3")
        }
        orders = next(topic for topic in snapshot.topics or () if topic.name == "orders")
        assert all(3 not in partition.isr for partition in orders.partitions)
        assert all(partition.offline == (3,) for partition in orders.partitions)
        assert snapshot.second_look is not None
        rechecked = {
            partition.partition: partition
            for partition in snapshot.second_look.partitions
            if partition.topic == "orders"
        }
        assert rechecked.keys() == set(range(6))
    finally:
        cluster.start_nodes([3])


@pytest.fixture(scope="module")
def secured(newest_kafka: Kafka, directory: Path) -> Iterator[SecuredCluster]:
    with secured_cluster(newest_kafka, directory / "secured") as secured:
        secured.cluster.create_topics(NewTopic("orders", 1, 1))
        yield secured
    add_to_summary(
        f"Kafka {newest_kafka.release}: SASL_SSL read live, with and without permissions"
    )


class TestSecured:
    @pytest.mark.parametrize("user", ["admin", "operator"])
    def test_administrator_sees_everything(
        self, secured: SecuredCluster, directory: Path, user: str
    ) -> None:
        snapshot = snapshot_as(getattr(secured, user), directory)

        assert snapshot.refusals == ()
        assert [topic.name for topic in snapshot.topics or ()] == ["orders"]
        assert len(snapshot.acls or ()) == 3
        assert snapshot.authorizer is True

    def test_describe_only_user_sees_missing_permissions(
        self, secured: SecuredCluster, directory: Path
    ) -> None:
        snapshot = snapshot_as(secured.auditor, directory)

        assert missing_permissions(snapshot) == {
            ("DescribeConfigs", "DescribeConfigs on the cluster"),
            ("DescribeConfigs", "DescribeConfigs on the topic orders"),
            ("DescribeClientQuotas", "DescribeConfigs on the cluster"),
        }
        assert {refusal.kind for refusal in snapshot.refusals} == {"permission"}
        assert [topic.name for topic in snapshot.topics or ()] == ["orders"]
        assert snapshot.quorum is not None
        assert len(snapshot.acls or ()) == 3
        assert [broker.configs for broker in snapshot.brokers or ()] == [None]
        assert [bool(broker.log_dirs) for broker in snapshot.brokers or ()] == [True]

    def test_user_without_permissions_sees_denial(
        self, secured: SecuredCluster, directory: Path
    ) -> None:
        snapshot = snapshot_as(secured.application, directory)

        assert {refusal.kind for refusal in snapshot.refusals} == {"permission"}
        assert {refusal.call for refusal in snapshot.refusals} == {
            "DescribeConfigs",
            "DescribeClientQuotas",
            "DescribeQuorum",
            "DescribeLogDirs",
            "DescribeAcls",
            "ListPartitionReassignments",
            "Metadata",
            "ListGroups",
        }
        assert snapshot.topics is None  # unknown, as opposed to empty
        assert snapshot.groups is None
        assert snapshot.acls is None
        assert [broker.id for broker in snapshot.brokers or ()] == [1]

    @pytest.mark.parametrize("user", ["admin", "operator", "auditor", "application"])
    def test_saved_snapshot_has_no_secret(
        self, secured: SecuredCluster, directory: Path, user: str
    ) -> None:
        saved = to_json(snapshot_as(getattr(secured, user), directory)).decode()

        assert PASSWORD not in saved
        assert "PRIVATE KEY" not in saved
        for broker in json.loads(saved).get("brokers", ()):
            for key, config in broker.get("configs", {}).items():
                if re.search(r"password|jaas|keystore\.key", key):
                    assert config.get("value") is None, key

    def test_taking_a_snapshot_changes_nothing(
        self, secured: SecuredCluster, directory: Path
    ) -> None:
        before = cluster_state(secured.cluster)

        snapshot_as(secured.admin, directory)

        assert cluster_state(secured.cluster) == before


def test_two_permissions_let_a_user_see_everything(
    secured: SecuredCluster, directory: Path
) -> None:
    """Describe and DescribeConfigs, which kafkalint's docs ask for, suffice for a full snapshot."""
    bindings = [
        allow("User:CN=application", operation, *resource)
        for resource in ALL_RESOURCES
        for operation in (AclOperation.DESCRIBE, AclOperation.DESCRIBE_CONFIGS)
    ]
    secured.cluster.create_acls(bindings)

    snapshot = snapshot_as(secured.application, directory)

    secured.cluster.delete_acls(bindings)
    assert snapshot.refusals == ()
    assert [topic.name for topic in snapshot.topics or ()] == ["orders"]


def cluster_state(cluster: Cluster) -> Any:
    """Return the topics, settings, ACLs and groups, as confluent-kafka sees them."""
    admin = cluster.admin
    topics = admin.list_topics(timeout=TIMEOUT).topics
    resources = [ConfigResource(ConfigResource.Type.TOPIC, name) for name in sorted(topics)]
    broker = ConfigResource(ConfigResource.Type.BROKER, "1")
    configs = {
        **admin.describe_configs(resources, request_timeout=TIMEOUT),
        **admin.describe_configs([broker], request_timeout=TIMEOUT),
    }
    groups = admin.list_consumer_groups(request_timeout=TIMEOUT).result(timeout=TIMEOUT)
    return (
        {name: len(topic.partitions) for name, topic in topics.items()},
        {
            str(resource): {
                key: (entry.value, entry.source)
                for key, entry in future.result(timeout=TIMEOUT).items()
            }
            for resource, future in configs.items()
        },
        sorted(map(str, cluster.acls())),
        sorted(group.group_id for group in groups.valid),
    )


def test_unauthenticated_listener_serves_anonymous_clients(snapshot: Snapshot) -> None:
    probes = [probe for probe in snapshot.probes or () if not probe.is_quorum]
    assert [probe.listener for probe in probes] == ["PLAINTEXT"] * 3
    for probe in probes:
        assert probe.protocol == "PLAINTEXT"
        assert probe.reachable is probe.accepts_unauthenticated is True
        assert probe.tls_versions is probe.chain is None


@pytest.fixture(scope="module")
def zookeeper_snapshot(kafka39: Kafka, directory: Path) -> Snapshot:
    with zookeeper_cluster(kafka39, directory / "zookeeper", brokers=2) as cluster:
        cluster.create_topics(NewTopic("orders", 2, 2))
        return snapshot_as(cluster.client_config, directory)


def test_unauthenticated_zookeeper_answers_the_probe(zookeeper_snapshot: Snapshot) -> None:
    ports = zookeeper_snapshot.open_ports or ()
    assert {port.service: port.answers for port in ports} == {"zookeeper": True, "jmx": None}
    assert not any(port.rejects_anonymous for port in ports)


def test_zookeeper_mode_has_no_kraft_quorum(kafka39: Kafka, zookeeper_snapshot: Snapshot) -> None:
    snapshot = zookeeper_snapshot
    assert snapshot.refusals == ()
    assert snapshot.complete
    assert snapshot.quorum is None
    assert [(broker.id, broker.fenced) for broker in snapshot.brokers or ()] == [
        (0, None),
        (1, None),
    ]
    assert all(broker.configs and broker.log_dirs for broker in snapshot.brokers or ())
    (orders,) = snapshot.topics or ()
    assert [sorted(partition.replicas) for partition in orders.partitions] == [[0, 1], [0, 1]]
    assert orders.partitions[0].elr is None
    add_to_summary(f"Kafka {kafka39.release}: ZooKeeper read live")


def test_an_older_release_without_zookeeper(kafka39: Kafka, tmp_path: Path) -> None:
    with topologies.one_node(kafka39, tmp_path / "one") as cluster:
        cluster.create_topics(NewTopic("orders", 1, 1))
        produce(cluster, "orders", 1)
        join_group(cluster, "gone", "classic", "orders").close()
        cluster.wait_for_groups(gone=EMPTY)
        snapshot = snapshot_as(cluster.client_config, tmp_path)
    assert snapshot.refusals == ()
    assert snapshot.complete
    assert snapshot.quorum is not None
    assert [(group.id, group.state) for group in snapshot.groups or ()] == [("gone", "EMPTY")]
    assert all(topic.configs for topic in snapshot.topics or ())
    add_to_summary(f"Kafka {kafka39.release}: one node read live")
