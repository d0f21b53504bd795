"""Audit a cluster by replaying responses that were recorded from real Kafka brokers.

`maintenance/record_responses.py` describes the cluster, and records it again.
"""

from contextlib import closing
from functools import cache
from unittest.mock import patch

import msgspec
import pytest
from recorded_cluster import RECORDINGS, RecordedCluster, Recording

from kafkalint import audit
from kafkalint.engine.requirements import Status
from kafkalint.model.facts.availability import stopping
from kafkalint.model.facts.health.running_cluster import current_state
from kafkalint.model.facts.nodes import kafka_version
from kafkalint.network.collection import topic_metadata
from kafkalint.readers.live import model
from kafkalint.readers.live.snapshot import Acl, Snapshot

WITH_KRAFT = ["3.9", "4.4"]
on_every_release = pytest.mark.parametrize("release", ["2.7", *WITH_KRAFT])


@cache
def replayed(release: str) -> Snapshot:
    recording = msgspec.json.decode((RECORDINGS / f"{release}.json").read_bytes(), type=Recording)
    with (
        patch.object(topic_metadata, "SECOND_LOOK_SECONDS", 0.0),
        closing(RecordedCluster(recording)) as brokers,
    ):
        return brokers.snapshot()


@on_every_release
def test_super_user_reads_everything(release: str) -> None:
    snapshot = replayed(release)

    assert "ALTER" in (snapshot.authorized_operations or ())
    assert [refusal for refusal in snapshot.refusals if refusal.scope != "broker 3"] == []
    assert kafka_version(model.cluster(snapshot)).data == release


@on_every_release
def test_brokers_have_their_racks(release: str) -> None:
    first, second, *_ = replayed(release).brokers or ()

    assert (first.rack, second.rack) == ("zone-a", "zone-b")


@on_every_release
def test_stopped_broker_is_a_replica_but_not_in_sync(release: str) -> None:
    snapshot = replayed(release)
    (orders,) = (topic for topic in snapshot.topics or () if topic.name == "orders")
    (partition,) = orders.partitions

    assert (partition.leader, partition.replicas) == (2, (2, 3, 1))
    assert sorted(partition.isr) == [1, 2]
    assert ("orders", 0) in stopping.evaluate(model.cluster(snapshot), ["2"]).refusing


@on_every_release
def test_acl_keeps_its_pattern_type(release: str) -> None:
    snapshot = replayed(release)

    assert snapshot.authorizer
    assert snapshot.acls == (Acl("TOPIC", "ord", "PREFIXED", "User:billing", "*", "READ", "ALLOW"),)


@on_every_release
def test_group_has_its_member_and_lag(release: str) -> None:
    snapshot = replayed(release)
    (group,) = snapshot.groups or ()

    assert (group.id, group.state, len(group.members or ())) == ("billing", "STABLE", 1)
    assert current_state(model.cluster(snapshot)).worst_lag == 6


@pytest.mark.parametrize("release", WITH_KRAFT)
def test_observers_do_not_count_for_the_quorum(release: str) -> None:
    snapshot = replayed(release)
    report = audit.audit_clusters([model.cluster(snapshot)], (), audit.Options("production"))
    (checklist,) = report.checklists.values()

    assert snapshot.quorum is not None
    assert [voter.id for voter in snapshot.quorum.voters] == [1]
    assert sorted(observer.id for observer in snapshot.quorum.observers) == [2, 3]
    assert checklist["quorum"].status is Status.NOT_MET
