"""Collecting a snapshot of a large cluster takes few requests, by paging and batching."""

from collections import Counter
from typing import Any, ClassVar

import kafka.errors as kafka_errors
import pytest
from fake_clock import FakeClock
from fake_cluster import (
    CLOSE,
    GARBAGE,
    ClusterFactory,
    FakeCluster,
    configs_handler,
    page,
    partition,
    response_class,
    topic,
)

from kafkalint.network.client.connection_settings import Settings
from kafkalint.network.cluster_reading import take
from kafkalint.readers.live.snapshot import Snapshot


def take_snapshot(cluster: FakeCluster) -> Snapshot:
    return take(Settings(cluster.bootstrap), 120, 60)  # Generous timeouts, for busy machines.


class TestTopics:
    def test_a_page_may_end_within_a_topic(self, cluster: ClusterFactory) -> None:
        def publish(request: Any) -> Any:
            if request.cursor is None:
                return page(
                    topic("a", partition(0)), topic("b", partition(0)), next_cursor=("b", 1)
                )
            assert (request.cursor.topic_name, request.cursor.partition_index) == ("b", 1)
            return page(topic("b", partition(1), partition(2)), topic("c", partition(0)))

        snapshot = take_snapshot(cluster(handlers={"DescribeTopicPartitions": publish}))

        found = {each.name: [p.id for p in each.partitions] for each in snapshot.topics or ()}
        assert found == {"a": [0], "b": [0, 1, 2], "c": [0]}
        assert snapshot.refusals == ()

    @pytest.mark.parametrize("how", [CLOSE, GARBAGE])
    def test_topic_request_falls_back_to_another_broker(
        self, cluster: ClusterFactory, how: str
    ) -> None:
        fake = cluster(size=2, handlers={"DescribeTopicPartitions": how}, broken=(1,))

        snapshot = take_snapshot(fake)

        (found,) = snapshot.topics or ()
        assert found.name == "orders"
        assert found.configs is not None
        assert snapshot.refusals == ()

    def test_a_page_that_cannot_be_read_leaves_those_before_it(
        self, cluster: ClusterFactory
    ) -> None:
        def publish(request: Any) -> Any:
            if request.cursor is None:
                return page(
                    topic("a", partition(0)), topic("b", partition(0)), next_cursor=("b", 1)
                )
            return GARBAGE

        snapshot = take_snapshot(cluster(handlers={"DescribeTopicPartitions": publish}))

        assert [each.name for each in snapshot.topics or ()] == ["a"]
        assert "topics" in {refusal.scope for refusal in snapshot.refusals}

    def test_concurrently_deleted_topic_is_omitted(self, cluster: ClusterFactory) -> None:
        gone = kafka_errors.UnknownTopicOrPartitionError.errno
        answer = page(topic("a", partition(0)), topic("gone", error=gone))

        snapshot = take_snapshot(cluster(handlers={"DescribeTopicPartitions": lambda _: answer}))

        assert [each.name for each in snapshot.topics or ()] == ["a"]

    def test_requests_do_not_grow_with_partitions_or_brokers_settings(
        self, cluster: ClusterFactory
    ) -> None:
        def publish(partitions: int) -> Any:
            names = [f"topic-{number:03}" for number in range(250)]
            numbers = range(partitions)
            answer = page(*(topic(name, *map(partition, numbers)) for name in names))
            return cluster(handlers={"DescribeTopicPartitions": lambda _: answer})

        request_counts = []
        for partitions in (1, 8):
            fake = publish(partitions)
            snapshot = take_snapshot(fake)
            assert len(snapshot.topics or ()) == 250
            assert all(each.configs for each in snapshot.topics or ())
            every = Counter(name for _, name in fake.requests)
            assert every["Metadata"] < 10  # kafka-python refreshes it by itself
            own = every.keys() - {"ApiVersions", "Metadata"}
            request_counts.append({name: every[name] for name in own})

        assert request_counts[0] == request_counts[1]
        assert request_counts[0]["DescribeConfigs"] == 2 + 3  # 2 for brokers, 3 batches of topics

    def test_unhealthy_partitions_are_rechecked(
        self, cluster: ClusterFactory, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        monkeypatch.setattr("kafkalint.network.collection.topic_metadata.time", FakeClock())
        looks: list[list[str]] = []

        def publish(request: Any) -> Any:
            looks.append([each.name for each in request.topics])
            first = len(looks) == 1
            return page(
                topic("moment", partition(0, isr=() if first else (1,)), partition(1)),
                topic("lasting", partition(0, isr=(), leader=-1)),
                *([topic("well", partition(0))] if first else []),
            )

        snapshot = take_snapshot(cluster(handlers={"DescribeTopicPartitions": publish}))

        assert looks == [[], ["lasting", "moment"]]
        assert snapshot.second_look is not None
        observed = snapshot.second_look.partitions
        assert {(p.topic, p.partition, p.leader, p.isr) for p in observed} == {
            ("moment", 0, 1, (1,)),
            ("lasting", 0, -1, ()),
        }
        assert snapshot.second_look.seconds == 2

    def test_settings_that_some_topics_refuse_are_unknown_for_these(
        self, cluster: ClusterFactory
    ) -> None:
        denied = kafka_errors.TopicAuthorizationFailedError.errno

        def settings(request: Any) -> Any:
            answer = fake._describe_configs(request)
            for each in answer.results:
                if each.resource_name in ("b", "c"):
                    each.error_code, each.configs = denied, []
            return answer

        three = page(*(topic(name, partition(0)) for name in "abc"))
        handlers = {"DescribeTopicPartitions": lambda _: three, "DescribeConfigs": settings}
        fake = cluster(handlers=handlers)

        snapshot = take_snapshot(fake)

        known = {each.name: each.configs is not None for each in snapshot.topics or ()}
        assert known == {"a": True, "b": False, "c": False}
        (refusal,) = snapshot.refusals
        assert (refusal.scope, refusal.count) == ("2 topics", 2)
        assert refusal.needs == "DescribeConfigs on the topics"

    def test_topics_share_their_equal_settings(self, cluster: ClusterFactory) -> None:
        def settings(request: Any) -> Any:
            answer = configs_handler("60000", "retention.ms", "segment.ms")(request)
            for result in answer.results:
                if result.resource_name == "c":
                    result.configs[0].value = "1000"
            return answer

        three = page(*(topic(name, partition(0)) for name in "abc"))
        handlers = {"DescribeTopicPartitions": lambda _: three, "DescribeConfigs": settings}

        snapshot = take_snapshot(cluster(handlers=handlers))

        first, equal, other = (each.configs or {} for each in snapshot.topics or ())
        assert equal is first
        assert other["segment.ms"] is first["segment.ms"]
        assert (first["retention.ms"].value, other["retention.ms"].value) == ("60000", "1000")


class TestLogDirectories:
    def test_offline_directory_is_collected(self, cluster: ClusterFactory) -> None:
        kind = response_class("DescribeLogDirs")
        dirs = [
            kind.DescribeLogDirsResult(
                error_code=code, log_dir=path, topics=[], total_bytes=size, usable_bytes=size
            )
            for path, code, size in (("/a", 0, 10), ("/b", 56, -1))
        ]
        answer = kind(error_code=0, results=dirs)

        snapshot = take_snapshot(cluster(handlers={"DescribeLogDirs": lambda _: answer}))

        (broker,) = snapshot.brokers or ()
        assert [(d.path, d.error, d.total) for d in broker.log_dirs or ()] == [
            ("/a", "", 10),
            ("/b", "KAFKA_STORAGE_ERROR", None),
        ]

    def test_replica_sizes_are_summed_without_volume_sizes(self, cluster: ClusterFactory) -> None:
        kind = response_class("DescribeLogDirs")
        one = kind.DescribeLogDirsResult
        replicas = [
            one.DescribeLogDirsTopic.DescribeLogDirsPartition(
                partition_index=number, partition_size=100, offset_lag=0, is_future_key=False
            )
            for number in range(3)
        ]
        held = one.DescribeLogDirsTopic(name="a", partitions=replicas)
        answer = kind(error_code=0, results=[one(error_code=0, log_dir="/a", topics=[held])])
        fake = cluster(
            handlers={"DescribeLogDirs": lambda _: answer}, versions={"DescribeLogDirs": (0, 3)}
        )

        (broker,) = take_snapshot(fake).brokers or ()

        (directory,) = broker.log_dirs or ()
        assert (directory.size, directory.replicas, directory.total) == (300, 3, None)

    def test_old_brokers_refuse_by_telling_nothing(self, cluster: ClusterFactory) -> None:
        answer = response_class("DescribeLogDirs")(results=[])
        fake = cluster(
            handlers={"DescribeLogDirs": lambda _: answer}, versions={"DescribeLogDirs": (0, 2)}
        )

        snapshot = take_snapshot(fake)

        (refusal,) = snapshot.refusals
        assert (refusal.kind, refusal.needs) == ("permission", "Describe on the cluster")


class TestGroups:
    """Collecting consumer groups and their offsets from fake brokers that list three groups."""

    VERSIONS: ClassVar = {
        "ListGroups": (0, 5),
        "DescribeGroups": (0, 5),
        "OffsetFetch": (0, 8),
        "ListOffsets": (0, 7),
    }

    def handlers(self) -> dict[str, Any]:
        return {
            "ListGroups": self.groups,
            "DescribeGroups": self.described,
            "OffsetFetch": self.offsets,
            "ListOffsets": self.ends,
        }

    def groups(self, request: Any) -> Any:
        kind = response_class("ListGroups")
        listed = [("a", "consumer"), ("b", "consumer"), ("workers", "connect")]
        return kind(
            error_code=0,
            groups=[
                kind.ListedGroup(
                    group_id=name,
                    protocol_type=protocol,
                    group_state="Stable",
                    group_type="classic",
                )
                for name, protocol in listed
            ],
        )

    def described(self, request: Any) -> Any:
        kind = response_class("DescribeGroups")
        return kind(
            groups=[
                kind.DescribedGroup(
                    error_code=0,
                    group_id=name,
                    group_state="PreparingRebalance",
                    protocol_type="consumer",
                    protocol_data="range",
                    members=[
                        kind.DescribedGroup.DescribedGroupMember(
                            member_id="m",
                            client_id="c",
                            client_host="/h",
                            member_metadata=b"",
                            member_assignment=b"\x00\x00own code's bytes",
                        )
                    ],
                )
                for name in request.groups
            ]
        )

    def offsets(self, request: Any) -> Any:
        kind = response_class("OffsetFetch")
        several = request.API_VERSION >= 8
        names = [each.group_id for each in request.groups] if several else [request.group_id]
        group = kind.OffsetFetchResponseGroup
        topics = group.OffsetFetchResponseTopics if several else kind.OffsetFetchResponseTopic
        one = (
            topics.OffsetFetchResponsePartitions if several else topics.OffsetFetchResponsePartition
        )
        committed = [
            topics(
                name="orders",
                partitions=[
                    one(
                        partition_index=0,
                        committed_offset=offset,
                        committed_leader_epoch=0,
                        metadata="",
                        error_code=0,
                    )
                ],
            )
            for offset in (7,)
        ]
        if several:
            return kind(
                groups=[group(group_id=name, topics=committed, error_code=0) for name in names]
            )
        return kind(topics=committed, error_code=0)

    def ends(self, request: Any) -> Any:
        kind = response_class("ListOffsets")
        topic_response = kind.ListOffsetsTopicResponse
        one = topic_response.ListOffsetsPartitionResponse
        return kind(
            topics=[
                topic_response(
                    name="orders",
                    partitions=[one(partition_index=0, error_code=0, timestamp=-1, offset=10)],
                )
            ]
        )

    @pytest.mark.parametrize(("newest", "asked"), [(8, 1), (7, 2)])
    def test_offset_requests_are_batched_when_supported(
        self, cluster: ClusterFactory, newest: int, asked: int
    ) -> None:
        versions = {**self.VERSIONS, "OffsetFetch": (0, newest)}
        fake = cluster(handlers=self.handlers(), versions=versions)

        snapshot = take_snapshot(fake)

        assert snapshot.refusals == ()
        groups = {group.id: group for group in snapshot.groups or ()}
        for name in ("a", "b"):
            (offset,) = groups[name].offsets or ()
            assert (offset.topic, offset.committed, offset.end, offset.lag) == ("orders", 7, 10, 3)
        assert groups["workers"].offsets is None  # Connect stores its offsets elsewhere.
        assert Counter(name for _, name in fake.requests)["OffsetFetch"] == asked

    def test_members_with_custom_assignment_are_collected(self, cluster: ClusterFactory) -> None:
        snapshot = take_snapshot(cluster(handlers=self.handlers(), versions=self.VERSIONS))

        group = (snapshot.groups or ())[0]
        assert (group.state, group.type, group.protocol) == (
            "PREPARING_REBALANCE",
            "classic",
            "range",
        )
        (member,) = group.members or ()
        assert (member.client_id, member.host, member.assignment) == ("c", "/h", {})

    def test_groups_of_the_consumer_protocol_have_members(self, cluster: ClusterFactory) -> None:
        listed = response_class("ListGroups")
        group = listed.ListedGroup(
            group_id="a", protocol_type="consumer", group_state="Stable", group_type="consumer"
        )
        kind = response_class("ConsumerGroupDescribe")
        described = kind.DescribedGroup
        assignment = described.Member.Assignment
        reads = assignment.TopicPartitions(topic_name="orders", partitions=[1, 0])
        member = described.Member(
            member_id="m",
            client_id="c",
            client_host="/h",
            subscribed_topic_names=["orders"],
            assignment=assignment(topic_partitions=[reads]),
            target_assignment=assignment(topic_partitions=[]),
        )
        answer = described(
            group_id="a", group_state="Stable", assignor_name="uniform", members=[member]
        )
        handlers = {
            **self.handlers(),
            "ListGroups": lambda _: listed(error_code=0, groups=[group]),
            "ConsumerGroupDescribe": lambda _: kind(groups=[answer]),
        }
        versions = {**self.VERSIONS, "ConsumerGroupDescribe": (0, 0)}

        (observed,) = take_snapshot(cluster(handlers=handlers, versions=versions)).groups or ()

        assert (observed.type, observed.state, observed.protocol) == (
            "consumer",
            "STABLE",
            "uniform",
        )
        assert [each.assignment for each in observed.members or ()] == [{"orders": (0, 1)}]

    def test_without_the_ends_of_partitions_lag_is_unknown(self, cluster: ClusterFactory) -> None:
        handlers = {**self.handlers(), "ListOffsets": "garbage"}

        snapshot = take_snapshot(cluster(handlers=handlers, versions=self.VERSIONS))

        (offset,) = (snapshot.groups or ())[0].offsets or ()
        assert (offset.committed, offset.end, offset.lag) == (7, None, None)
        assert {refusal.call for refusal in snapshot.refusals} == {"ListOffsets"}


class TestSecurity:
    def test_all_acl_types_are_collected(self, cluster: ClusterFactory) -> None:
        """ACLs include resource types and operations that librdkafka does not support."""
        kind = response_class("DescribeAcls")
        resource = kind.DescribeAclsResource
        acl = resource.AclDescription
        acls_response = kind(
            error_code=0,
            error_message=None,
            resources=[
                resource(
                    resource_type=number,
                    resource_name="x",
                    pattern_type=pattern,
                    acls=[
                        acl(
                            principal="User:a", host="*", operation=operation, permission_type=allow
                        )
                    ],
                )
                for number, pattern, operation, allow in (
                    (2, 4, 3, 3),
                    (7, 3, 13, 2),
                    (5, 3, 15, 3),
                    (99, 3, 99, 3),
                )
            ],
        )

        snapshot = take_snapshot(cluster(handlers={"DescribeAcls": lambda _: acls_response}))

        assert snapshot.authorizer is True
        assert [
            (a.resource_type, a.pattern_type, a.operation, a.permission)
            for a in snapshot.acls or ()
        ] == [
            ("TOPIC", "PREFIXED", "READ", "ALLOW"),
            ("USER", "LITERAL", "CREATE_TOKENS", "DENY"),
            ("TRANSACTIONAL_ID", "LITERAL", "TWO_PHASE_COMMIT", "ALLOW"),
            ("99", "LITERAL", "99", "ALLOW"),
        ]

    def test_no_acls_without_authorizer(self, cluster: ClusterFactory) -> None:
        disabled = kafka_errors.SecurityDisabledError.errno
        answer = response_class("DescribeAcls")(
            error_code=disabled, error_message="no", resources=[]
        )

        snapshot = take_snapshot(cluster(handlers={"DescribeAcls": lambda _: answer}))

        assert (snapshot.acls, snapshot.authorizer, snapshot.refusals) == ((), False, ())

    def test_quotas_are_collected(self, cluster: ClusterFactory) -> None:
        quota = response_class("DescribeClientQuotas")
        entry = quota.EntryData
        quotas = quota(
            error_code=0,
            entries=[
                entry(
                    entity=[entry.EntityData(entity_type="user", entity_name=None)],
                    values=[entry.ValueData(key="producer_byte_rate", value=1024.0)],
                )
            ],
        )
        handlers = {
            "DescribeClientQuotas": lambda _: quotas,
        }

        snapshot = take_snapshot(cluster(handlers=handlers))

        (found,) = snapshot.quotas or ()
        assert [(e.type, e.name) for e in found.entity] == [("user", None)]
        assert found.values == {"producer_byte_rate": 1024.0}
