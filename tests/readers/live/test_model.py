"""Converting a cluster snapshot to kafkalint's model: settings, nodes, topics and ACLs."""

from typing import Any

import pytest

from kafkalint.core.values import Provenance
from kafkalint.engine.rules import vocabulary
from kafkalint.knowledge.definitions import settings as kafka_settings
from kafkalint.model import Cluster, Node
from kafkalint.model.facts import settings
from kafkalint.model.facts.availability.failure_outcomes import unseen_topics
from kafkalint.model.facts.listeners.resolution import listeners
from kafkalint.model.facts.nodes import broker_count, broker_id, brokers, controllers, kafka_version
from kafkalint.model.facts.quorum import quorum
from kafkalint.model.facts.racks import host_count, rack, zone_count
from kafkalint.model.facts.topics import min_isr, replication_factor, topics, unclean_election
from kafkalint.readers.live import model
from kafkalint.readers.live.model.nodes import inferred_release
from kafkalint.readers.live.snapshot import (
    Acl,
    Broker,
    Config,
    Group,
    HealthRecheck,
    LogDir,
    Member,
    Offset,
    Partition,
    PartitionHealth,
    Quorum,
    QuorumMember,
    Reassignment,
    Refusal,
    Snapshot,
    Synonym,
    Topic,
)

STATIC, DYNAMIC, FOR_ALL = (
    "STATIC_BROKER_CONFIG",
    "DYNAMIC_BROKER_CONFIG",
    "DYNAMIC_DEFAULT_BROKER_CONFIG",
)


@pytest.fixture(autouse=True, scope="module")
def _load_vocabulary() -> None:
    vocabulary.load()


def static(**values: str) -> dict[str, Config]:
    """Return static broker settings. A double underscore in a keyword stands for a dot."""
    return {key.replace("__", "."): Config(text, STATIC) for key, text in values.items()}


def broker(number: int = 1, **changes: Any) -> Broker:
    changes.setdefault("configs", static(node__id=str(number)))
    return Broker(number, f"kafka-{number}", 9092, f"rack-{number}", False, **changes)


def cluster_of(*members: Broker, **more: Any) -> Cluster:
    return model.cluster(Snapshot(complete=True, cluster_id="x", brokers=members, **more))


def first_node(*members: Broker, **more: Any) -> Node:
    return cluster_of(*members, **more).nodes[0]


def test_generated_broker_id_is_known_although_the_settings_lack_it() -> None:
    node = first_node(broker(1001, configs={"broker.id": Config("-1", "DEFAULT_CONFIG")}))
    assert broker_id(node) == 1001


class TestSettings:
    def test_static_setting_is_explicit(self) -> None:
        node = first_node(broker(configs=static(log__retention__hours="24")))
        value = settings.effective(node, "log.retention.hours")

        assert value.data == 24
        assert value.provenance is Provenance.EXPLICIT
        assert [origin.logical for origin in value.origins] == ["broker 1 · log.retention.hours"]

    def test_cluster_wide_setting_records_its_origin(self) -> None:
        own = {"log.retention.ms": Config("1000", FOR_ALL)}
        value = settings.effective(first_node(broker(configs=own)), "log.retention.ms")

        assert [origin.logical for origin in value.origins] == ["all brokers · log.retention.ms"]

    def test_default_comes_from_the_broker(self) -> None:
        node = first_node(broker(configs={"num.partitions": Config("7")}))
        value = settings.effective(node, "num.partitions")

        assert value.data == 7
        assert value.provenance is Provenance.KAFKA
        assert str(value.reason) == "Kafka defaults to num.partitions=7"
        assert not settings.is_set(node, "num.partitions")

    def test_null_and_unrecognised_settings_are_absent(self) -> None:
        node = first_node(broker(configs={"broker.rack": Config(None)}))

        assert settings.effective(node, "broker.rack").is_absent
        assert settings.effective(node, "process.roles").is_absent

    def test_a_secret_that_is_set_is_unknown(self) -> None:
        node = first_node(broker(configs={"super.users": Config(None, STATIC, True)}))
        value = settings.effective(node, "super.users")

        assert value.is_unknown
        assert settings.is_set(node, "super.users")

    def test_unset_secret_is_absent(self) -> None:
        own = {"ssl.key.password": Config(None, "DEFAULT_CONFIG", True)}

        assert settings.effective(first_node(broker(configs=own)), "ssl.key.password").is_absent

    @pytest.mark.parametrize(("roles", "kept"), [("broker", "node.id"), ("", "broker.id")])
    def test_the_id_that_kafka_fills_in_is_not_written(self, roles: str, kept: str) -> None:
        own = static(node__id="1", broker__id="1", process__roles=roles)

        assert {"node.id", "broker.id"} & first_node(broker(configs=own)).settings.keys() == {kept}

    def test_dynamic_setting_keeps_shadowed_static_value(self) -> None:
        synonyms = (
            Synonym("log.retention.ms", "1", DYNAMIC),
            Synonym("log.retention.ms", "2", STATIC),
        )
        own = {
            "log.retention.ms": Config("1", DYNAMIC, synonyms=synonyms),
            "log.segment.bytes": Config("3", DYNAMIC, synonyms=synonyms[:1]),
        }
        [overridden_settings] = first_node(broker(configs=own)).overridden_settings

        assert (
            overridden_settings.key,
            overridden_settings.static.data,
            overridden_settings.dynamic.data,
        ) == (
            "log.retention.ms",
            "2",
            "1",
        )


class TestABrokerThatDoesNotShowItsSettings:
    REFUSED = Refusal(
        "DescribeConfigs", "broker 1", "permission", "refused", "DescribeConfigs on the cluster"
    )

    @pytest.fixture
    def node(self) -> Node:
        return first_node(
            broker(configs=None), refusals=(self.REFUSED,), security_protocol="SASL_SSL"
        )

    def test_hidden_settings_are_unknown_and_report_the_permission(self, node: Node) -> None:
        value = settings.effective(node, "log.retention.ms")

        assert value.is_unknown
        assert "DescribeConfigs on the cluster" in str(value.reason)

    def test_metadata_supplies_rack_and_id(self, node: Node) -> None:
        assert rack(node).data == "rack-1"
        assert settings.effective(node, "node.id").data == 1

    def test_a_refusal_of_several_brokers_is_of_each(self) -> None:
        together = Refusal("DescribeConfigs", "2 brokers", "timeout", "late", count=2)
        node = first_node(broker(configs=None), refusals=(together,))

        assert "timed out" in str(settings.effective(node, "log.retention.ms").reason)

    def test_only_connected_listener_is_known(self, node: Node) -> None:
        spoken, rest = listeners(node)

        assert spoken.protocol.data == "SASL_SSL"
        assert spoken.is_client.data is True
        assert rest.protocol.is_unknown


PROTOCOL = "inter.broker.protocol.version"


class TestReleases:
    @pytest.mark.parametrize("version", ["4.0", "4.1", "4.4"])
    def test_a_release_is_known_by_its_settings(self, version: str) -> None:
        assert inferred_release("broker 1", described_configs(version)).data == version

    def test_the_metadata_version_decides_between_releases_that_are_alike(self) -> None:
        old, new = described_configs("4.1"), described_configs("4.2")
        differences = sorted(old.keys() ^ new.keys())
        between = {key: Config(None) for key in old.keys() ^ set(differences[::2])}

        assert inferred_release("broker 1", between).is_unknown
        assert inferred_release("broker 1", between, level=29).data == "4.2"

    @pytest.mark.parametrize(
        ("default", "version"), [("2.4-IV1", "2.4"), ("2.8-IV1", "2.8"), ("3.9-IV0", "3.9")]
    )
    def test_default_protocol_version_is_the_release(self, default: str, version: str) -> None:
        assert inferred_release("broker 1", {PROTOCOL: Config(default)}).data == version

    def test_pinned_protocol_version_is_not_the_release(self) -> None:
        pinned = Synonym(PROTOCOL, "2.7", STATIC)
        default = Synonym(PROTOCOL, "3.5-IV2", "DEFAULT_CONFIG")
        with_default = Config("2.7", STATIC, synonyms=(pinned, default))

        assert inferred_release("broker 1", {PROTOCOL: with_default}).data == "3.5"
        assert inferred_release(
            "broker 1", described_configs("3.5") | {PROTOCOL: Config("2.7", STATIC)}
        ).is_unknown

    def test_settings_of_plug_ins_do_not_matter(self) -> None:
        own = described_configs("4.1") | {
            f"confluent.key.{n}": Config("x", STATIC) for n in range(50)
        }

        assert inferred_release("broker 1", own).data == "4.1"

    def test_few_settings_do_not_determine_version(self) -> None:
        assert inferred_release("broker 1", static(log__dirs="/data")).is_unknown

    def test_the_cluster_has_the_version_that_its_brokers_show(self) -> None:
        shown = broker(1, configs=described_configs("4.1") | static(node__id="1"))
        cluster = cluster_of(shown, broker(2, configs=None), quorum=three_voters())

        assert kafka_version(cluster).data == "4.1"


def described_configs(version: str) -> dict[str, Config]:
    """Return the settings that DescribeConfigs lists for a broker of this Kafka version."""
    known = {key: kafka_settings.definition(key, version) for key in kafka_settings.keys("broker")}
    listed = (key for key, found in known.items() if found and not found.internal)
    return {key: Config(None) for key in listed}


def three_voters(*, silent: int | None = None) -> Quorum:
    """Return a KRaft quorum of nodes 101 (leader) to 103, in which `silent` is a minute behind."""
    now = 1_700_000_060_000
    voters = [
        QuorumMember(number, "", 900, 0, now - (60_000 if number == silent else 0), now)
        for number in (101, 102, 103)
    ]
    return Quorum(101, 4, 900, tuple(voters), (QuorumMember(1, "", 900, 0, now, now),))


class TestNodes:
    def test_unregistered_replica_broker_is_down(self) -> None:
        parts = (Partition(0, 1, (1, 2), (1,), offline=(2,)),)
        cluster = cluster_of(broker(1), topics=(Topic("orders", partitions=parts),))

        assert [(node.name, node.is_up.data) for node in cluster.nodes] == [
            ("broker 1", True),
            ("broker 2", False),
        ]
        assert broker_count(cluster).data == 2

    def test_broker_back_on_recheck_is_not_down(self) -> None:
        parts = (Partition(0, 1, (1, 2), (1,), offline=(2,)),)
        look = HealthRecheck(2.0, (PartitionHealth("orders", 0, 1, (1, 2)),))
        topic = Topic("orders", partitions=parts)
        cluster = cluster_of(broker(1), topics=(topic,), second_look=look)

        assert [node.is_up.data for node in cluster.nodes] == [True, True]

    def test_the_last_one_in_sync_of_a_partition_without_a_leader_is_not_back(self) -> None:
        parts = (Partition(0, -1, (2,), (2,), offline=(2,)),)
        look = HealthRecheck(2.0, (PartitionHealth("orders", 0, -1, (2,)),))
        topic = Topic("orders", partitions=parts)
        cluster = cluster_of(broker(1), topics=(topic,), second_look=look)

        assert [node.is_up.data for node in cluster.nodes] == [True, False]

    def test_unread_brokers_are_not_down(self) -> None:
        parts = (Partition(0, 1, (1, 2), (1, 2)),)
        cluster = model.cluster(Snapshot(topics=(Topic("orders", partitions=parts),)))

        assert all(node.is_up.is_unknown for node in cluster.nodes)

    def test_a_fenced_broker_is_not_up(self) -> None:
        assert first_node(Broker(1, "kafka-1", 9092, fenced=True)).is_up.data is False

    def test_controllers_are_there_and_do_not_show_their_settings(self) -> None:
        cluster = cluster_of(
            broker(1, configs=static(node__id="1", process__roles="broker")), quorum=three_voters()
        )

        assert [node.name for node in controllers(cluster)] == [
            "controller 101",
            "controller 102",
            "controller 103",
        ]
        assert [node.name for node in brokers(cluster)] == ["broker 1"]
        assert settings.effective(controllers(cluster)[0], "log.dirs").is_unknown

    def test_combined_voter_and_broker_form_one_node(self) -> None:
        own = static(node__id="101", process__roles="broker,controller")
        cluster = cluster_of(broker(101, configs=own), quorum=three_voters())

        assert [node.name for node in cluster.nodes] == [
            "broker 101",
            "controller 102",
            "controller 103",
        ]

    def test_controller_protocol_comes_from_broker_settings(self) -> None:
        own = static(
            controller__listener__names="CONTROLLER",
            listener__security__protocol__map="CLIENTS:SASL_SSL,CONTROLLER:SSL",
            process__roles="broker",
        )
        cluster = cluster_of(broker(1, configs=own), quorum=three_voters())
        [listener] = listeners(controllers(cluster)[0])

        assert (listener.name, listener.protocol.data) == ("CONTROLLER", "SSL")
        assert listener.is_controller.data is True

    def test_quorum_state_comes_from_the_leader(self) -> None:
        votes = quorum(cluster_of(broker(1), quorum=three_voters()))

        assert votes is not None
        assert votes.size.data == 3

    def test_log_directories_have_sizes(self) -> None:
        dirs = (LogDir("/a", "", 1000, 400), LogDir("/b", "KAFKA_STORAGE_ERROR"))
        one, other = first_node(broker(log_dirs=dirs)).explicit_directories or ()

        assert (one.total.data, one.usable.data, one.is_offline.data) == (1000, 400, False)
        assert other.is_offline.data is True
        assert other.total.is_unknown


class TestMachines:
    def test_inter_broker_address_identifies_host(self) -> None:
        own = static(
            advertised__listeners="PUBLIC://lb.example.com:9093,INSIDE://10.0.0.1:9092",
            inter__broker__listener__name="INSIDE",
        )
        assert first_node(Broker(1, "lb.example.com", 9093, configs=own)).host.data == "10.0.0.1"

    def test_an_address_that_brokers_share_may_be_a_load_balancers(self) -> None:
        cluster = cluster_of(Broker(1, "lb", 9092), Broker(2, "lb", 9093))

        assert host_count(cluster).is_unknown

    def test_on_loopback_any_machine_may_be_behind_a_tunnel(self) -> None:
        assert host_count(cluster_of(Broker(1, "127.0.0.1", 9092))).is_unknown

    def test_different_addresses_are_different_machines(self) -> None:
        cluster = cluster_of(broker(1), broker(2), broker(3))

        assert host_count(cluster).data == 3
        assert zone_count(cluster).data == 3


class TestTopics:
    def test_topic_overrides_are_explicit_and_others_inherited(self) -> None:
        own = {
            "min.insync.replicas": Config("2", "DYNAMIC_TOPIC_CONFIG"),
            "unclean.leader.election.enable": Config("false", STATIC),
        }
        topic = Topic("orders", partitions=(Partition(0, 1, (1,), (1,)),), configs=own)
        cluster = cluster_of(
            broker(configs=static(node__id="1", unclean__leader__election__enable="true")),
            topics=(topic,),
        )
        [found] = cluster.declared_topics

        assert min_isr(found).data == 2
        assert list(found.settings) == ["min.insync.replicas"]
        assert unclean_election(found).data is True

    def test_topic_supplies_inherited_values_when_broker_config_is_hidden(self) -> None:
        topic = Topic(
            "orders",
            partitions=(Partition(0, 1, (1,), (1,)),),
            configs={"min.insync.replicas": Config("2", STATIC)},
        )
        [found] = cluster_of(broker(configs=None), topics=(topic,)).declared_topics

        assert min_isr(found).data == 2

    def test_replication_factor_is_minimum_over_partitions(self) -> None:
        parts = (Partition(0, 1, (1, 2, 3), (1, 2, 3)), Partition(1, 1, (1, 2), (1, 2)))
        [found] = cluster_of(broker(), topics=(Topic("orders", partitions=parts),)).declared_topics

        assert replication_factor(found).data == 2

    def test_replicas_being_removed_are_ignored(self) -> None:
        move = Reassignment("orders", 0, (4, 5, 1, 2), (4, 5), (1, 2))
        parts = (Partition(0, 1, (4, 5, 1, 2), (1, 2)),)
        [found] = cluster_of(
            broker(), topics=(Topic("orders", partitions=parts),), reassignments=(move,)
        ).declared_topics

        assert replication_factor(found).data == 2

    def test_existing_internal_topic_uses_actual_values(self) -> None:
        parts = (Partition(0, 1, (1,), (1,)),)
        there = Topic("__consumer_offsets", internal=True, partitions=parts)
        own = static(node__id="1", offsets__topic__replication__factor="3")
        cluster = cluster_of(broker(configs=own), topics=(there,))
        [found] = [each for each in topics(cluster) if each.name == "__consumer_offsets"]

        assert replication_factor(found).data == 1

    def test_uncreated_topic_uses_broker_defaults(self) -> None:
        own = static(node__id="1", offsets__topic__replication__factor="3")
        [found] = [
            each
            for each in topics(cluster_of(broker(configs=own)))
            if each.name == "__consumer_offsets"
        ]

        assert replication_factor(found).data == 3

    @pytest.mark.parametrize(
        ("isr", "again", "settled"),
        [((1,), (1,), True), ((1,), (1, 2), False)],
        ids=["lasts", "a moment"],
    )
    def test_recheck_identifies_persistent_problems(
        self, isr: tuple[int, ...], again: tuple[int, ...], settled: bool
    ) -> None:
        look = HealthRecheck(2.0, (PartitionHealth("orders", 0, 1, again),))
        parts = (Partition(0, 1, (1, 2), isr),)
        [found] = cluster_of(
            broker(), topics=(Topic("orders", partitions=parts),), second_look=look
        ).declared_topics

        assert [part.settled for part in found.placement.data] == [settled]


class TestOtherClusterData:
    def test_a_group_has_its_lag_by_topic(self) -> None:
        offsets = (Offset("a", 0, 1, 5, 4), Offset("a", 1, 1, 2, 1), Offset("b", 0, 1))
        group = Group("g", "STABLE", "consumer", members=(Member("m"),), offsets=offsets)
        [found] = cluster_of(broker(), groups=(group,)).consumer_groups

        assert found.lag["a"].data == 5
        assert found.lag["b"].is_unknown
        assert (found.state.data, found.members.data) == ("stable", 1)

    def test_connect_workers_are_not_consumers(self) -> None:
        cluster = cluster_of(broker(), groups=(Group("g", protocol_type="connect"),))
        assert cluster.consumer_groups == ()

    def test_acl_name_describes_all_its_fields(self) -> None:
        acl = Acl("TOPIC", "orders-", "PREFIXED", "User:app", "10.0.0.1", "READ", "ALLOW")
        [found] = cluster_of(broker(), acls=(acl,)).acls

        assert found.name == "allow User:app read topic prefix orders- from 10.0.0.1"

    def test_without_an_authorizer_there_are_no_acls(self) -> None:
        assert str(cluster_of(broker(), acls=(), authorizer=False).gaps.unknown_acls_reason) == ""

    def test_acls_that_may_not_be_read_are_not_disclosed(self) -> None:
        refused = Refusal("DescribeAcls", "cluster", "permission", "no", "Describe on the cluster")

        assert "Describe on the cluster" in str(
            cluster_of(broker(), refusals=(refused,)).gaps.unknown_acls_reason
        )

    def test_an_empty_snapshot_is_a_cluster_of_which_nothing_is_known(self) -> None:
        cluster = model.cluster(Snapshot(bootstrap=("kafka:9092",)))

        assert cluster.name == "kafka:9092"
        assert broker_count(cluster).is_unknown


class TestTopicsThatAreNotShown:
    REFUSED = Refusal("Metadata", "topics", "permission", "only some are told", "Describe on them")

    def test_fault_tolerance_is_unknown(self) -> None:
        own = static(
            node__id="1",
            default__replication__factor="3",
            min__insync__replicas="2",
            offsets__topic__replication__factor="3",
        )
        members = [
            broker(number, configs=own | static(node__id=str(number))) for number in (1, 2, 3)
        ]

        assert not unseen_topics(cluster_of(*members, topics=()))
        hidden = cluster_of(*members, topics=(), refusals=(self.REFUSED,))
        (unseen,) = unseen_topics(hidden)
        assert unseen.is_unknown
        assert "Describe on them" in str(unseen.reason)


def test_node_without_visible_settings_or_quorum_is_a_broker() -> None:
    cluster = cluster_of(broker(1, configs=None), broker(2, configs=None))

    assert broker_count(cluster).data == 2
    assert quorum(cluster) is None
