"""Detecting nodes that are down although the metadata lists them, in KRaft and ZooKeeper mode."""

from typing import Any
from unittest.mock import Mock

import pytest
from kraft_snapshots import VOTERS, configs, kraft, node_settings
from msgspec.structs import replace

from kafkalint import audit
from kafkalint.engine.report import Report
from kafkalint.engine.requirements import Status
from kafkalint.model.facts.availability import stopping
from kafkalint.model.facts.health.running_cluster import current_state
from kafkalint.model.facts.nodes import is_zookeeper_mode
from kafkalint.model.facts.settings import text_of
from kafkalint.network.collection import cluster_state
from kafkalint.readers.live import model
from kafkalint.readers.live import snapshot as live
from kafkalint.reporters import _losses, readiness

NOW = 1_700_000_060_000
SETTINGS = {
    "process.roles": "broker,controller",
    "controller.quorum.voters": "1@localhost:9191,2@localhost:9192,3@localhost:9193",
}
CONFIGS = {key: live.Config(text, "STATIC_BROKER_CONFIG") for key, text in SETTINGS.items()}
FIRST = live.Broker(1, "localhost", 9091, "a", False, CONFIGS)
SECOND = live.Broker(2, "localhost", 9092, "b", False)
THIRD = live.Broker(3, "localhost", 9093, "c", False)
REFUSED = tuple(live.Refusal("Connect", f"broker {n}", "unavailable", "refused") for n in (2, 3))
CLUSTER = live.Snapshot(
    complete=True,
    brokers=(FIRST, SECOND, THIRD),
    topics=(live.Topic("orders", partitions=(live.Partition(0, 1, (1, 2, 3), (1, 3)),)),),
    second_look=live.HealthRecheck(2.0, (live.PartitionHealth("orders", 0, 1, (1, 3)),)),
    refusals=REFUSED,
)


def quorum(*silent_seconds: int, leader: int = 1) -> live.Quorum:
    voters = (
        live.QuorumMember(number, "", 9, 0, NOW - 1000 * seconds, NOW)
        for number, seconds in enumerate(silent_seconds, 1)
    )
    return live.Quorum(leader, 1, 9, tuple(voters))


def failure(kind: str) -> live.Refusal:
    return live.Refusal("DescribeQuorum", "cluster", kind, "")


def report(snapshot: live.Snapshot) -> Report:
    return audit.audit_clusters([model.cluster(snapshot)], (), audit.Options("production"))


def status(snapshot: live.Snapshot, requirement: str = "quorum") -> Status:
    (checklist,) = report(snapshot).checklists.values()
    return checklist[requirement].status


@pytest.mark.slow
@pytest.mark.parametrize("kind", ["timeout", "unavailable"])
@pytest.mark.parametrize(
    "second", [(SECOND,), (replace(SECOND, fenced=True),), ()], ids=["listed", "fenced", "omitted"]
)
def test_refusing_voters_are_down_whatever_the_metadata_says(
    kind: str, second: tuple[live.Broker, ...]
) -> None:
    lost = replace(CLUSTER, brokers=(FIRST, *second, THIRD), refusals=(*REFUSED, failure(kind)))

    assert status(lost) is Status.NOT_MET
    assert status(lost, "zones") is not Status.NOT_MET
    assert any("2 of 3 voters down" in finding.message for finding in report(lost).findings)
    assert current_state(model.cluster(lost)).offline is None


@pytest.mark.parametrize("leader", [1, 2])
def test_refusing_voters_are_up_if_they_fetched_recently(leader: int) -> None:
    healthy = replace(CLUSTER, quorum=quorum(0, 0, 0, leader=leader))
    state = current_state(model.cluster(healthy))

    assert status(healthy) is Status.MET
    assert state.controllers.missing == []
    assert state.offline == 0


def test_leader_without_followers_has_no_quorum() -> None:
    assert status(replace(CLUSTER, quorum=quorum(0, 20, 3))) is Status.NOT_MET


def test_counts_are_unknown_until_a_crashed_broker_is_fenced() -> None:
    crashed = replace(CLUSTER, quorum=quorum(0, 0, 3))
    state = current_state(model.cluster(crashed))

    assert status(crashed) is Status.MET
    assert [broker.status for broker in state.brokers] == ["up", "unreachable", "down"]
    assert state.offline is None


def test_denied_quorum_request_proves_no_outage() -> None:
    assert status(replace(CLUSTER, refusals=(*REFUSED, failure("permission")))) is Status.UNKNOWN


def test_connections_that_time_out_prove_no_outage() -> None:
    dropped = [replace(refusal, kind="timeout") for refusal in REFUSED]
    assert status(replace(CLUSTER, refusals=(*dropped, failure("timeout")))) is Status.UNKNOWN


TIMEOUTS = (
    failure("timeout"),
    live.Refusal("ListPartitionReassignments", "cluster", "timeout", ""),
)
ALL_SERVERS = "kafka-1:9093,kafka-2:9093,kafka-3:9093"


def dynamic_quorum_snapshot(
    servers: str, answering: int, roles: str = "broker,controller"
) -> live.Snapshot:
    """Return a snapshot of three brokers with a dynamic quorum; the first `answering` are up."""
    settings = {"process.roles": roles, "controller.quorum.bootstrap.servers": servers}
    configs = {key: live.Config(text, "STATIC_BROKER_CONFIG") for key, text in settings.items()}
    brokers = tuple(
        live.Broker(number, f"kafka-{number}", configs=configs if number <= answering else None)
        for number in (1, 2, 3)
    )
    refusals = (*REFUSED[answering - 1 :], failure("timeout"))
    return replace(CLUSTER, brokers=brokers, refusals=refusals)


@pytest.mark.parametrize(
    "servers", [ALL_SERVERS, "10.0.0.1:9093,10.0.0.2:9093,10.0.0.3:9093", "lb:1,lb:2,lb:3"]
)
def test_bootstrap_servers_identify_the_voters_that_are_down(servers: str) -> None:
    lost = dynamic_quorum_snapshot(servers, answering=1)

    assert any("2 of 3 voters down" in finding.message for finding in report(lost).findings)
    assert readiness.member_counts(model.cluster(lost)) == ["3 combined nodes"]


@pytest.mark.parametrize(
    "snapshot",
    [
        dynamic_quorum_snapshot("controllers:9093", answering=1),
        dynamic_quorum_snapshot("kafka-1:9093,kafka-2:9093", answering=1),
        dynamic_quorum_snapshot("kafka-1:9093,controller-4:9093,controller-5:9093", answering=1),
        dynamic_quorum_snapshot(ALL_SERVERS, answering=1, roles="broker"),
    ],
    ids=["load balancer", "partial", "mixed", "dedicated on the same hosts"],
)
def test_ambiguous_bootstrap_servers_leave_the_voters_unknown(snapshot: live.Snapshot) -> None:
    assert status(snapshot) is Status.UNKNOWN
    assert readiness.member_counts(model.cluster(snapshot)) == ["3 brokers"]


@pytest.mark.parametrize(
    "snapshot",
    [
        replace(CLUSTER, brokers=(FIRST, replace(SECOND, configs=CONFIGS), THIRD)),
        replace(CLUSTER, brokers=(FIRST,), topics=(), controllers=live.Controllers({2: CONFIGS})),
        dynamic_quorum_snapshot(ALL_SERVERS, answering=2),
        dynamic_quorum_snapshot("controllers:9093", answering=2),
    ],
    ids=["static", "dedicated", "dynamic", "load balancer"],
)
def test_timeouts_prove_nothing_while_a_majority_answers(snapshot: live.Snapshot) -> None:
    cluster = model.cluster(replace(snapshot, refusals=TIMEOUTS))

    assert current_state(cluster).controllers.has_active is None
    assert stopping.evaluate(cluster, ["1"]).unknown


@pytest.mark.parametrize("snapshot", [CLUSTER, dynamic_quorum_snapshot(ALL_SERVERS, answering=1)])
def test_two_frozen_voters_lose_the_quorum(snapshot: live.Snapshot) -> None:
    frozen = [replace(refusal, kind="timeout") for refusal in REFUSED]

    assert status(replace(snapshot, refusals=(*frozen, *TIMEOUTS))) is Status.NOT_MET


@pytest.mark.parametrize(
    ("snapshot", "expected"),
    [
        (replace(CLUSTER, quorum=quorum(0, 0, 4), refusals=()), "unless a missing voter returns"),
        (dynamic_quorum_snapshot(ALL_SERVERS, answering=2), "the quorum may be lost"),
    ],
)
def test_next_loss_includes_a_doubtful_quorum(snapshot: live.Snapshot, expected: str) -> None:
    audited = report(snapshot)
    (cluster,) = audited.clusters

    _, _, effect = _losses.summary(audited, cluster)[0]

    assert expected in effect
    assert any("quorum" in reason for reason in stopping.evaluate(cluster, ["1"]).unknown)


@pytest.mark.parametrize(
    ("asked", "expected"),
    [("", Status.UNKNOWN), ("permission", Status.UNKNOWN), ("timeout", Status.NOT_MET)],
)
def test_only_silent_controllers_prove_a_lost_quorum(asked: str, expected: Status) -> None:
    healthy = kraft([4, 5, 6], [1, 2, 3], {VOTERS: SETTINGS[VOTERS]})
    failures = tuple(live.Refusal("Connect", f"controller {n}", asked, "") for n in (1, 2))
    controllers = live.Controllers(refusals=failures) if asked else None
    snapshot = replace(
        healthy, quorum=None, reassignments=None, refusals=TIMEOUTS, controllers=controllers
    )

    assert status(snapshot) is expected
    assert "no-active-controller" in {finding.rule.id for finding in report(snapshot).findings}


@pytest.mark.parametrize(
    ("requirement", "settings", "qualifiers"),
    [
        ("replication", None, ("controllers-not-asked",)),
        ("replication", {"default.replication.factor": "1"}, ("brokers-only",)),
        ("replication", {}, ()),
        ("zones", {}, ("brokers-only",)),
    ],
)
def test_tick_covers_only_the_controllers_that_prove_it(
    requirement: str, settings: dict[str, str] | None, qualifiers: tuple[str, ...]
) -> None:
    snapshot = kraft([4, 5, 6], [1, 2, 3], {VOTERS: SETTINGS[VOTERS]})
    if settings is not None:
        read = {n: configs(node_settings(n, "controller") | settings) for n in (1, 2, 3)}
        snapshot = replace(snapshot, controllers=live.Controllers(read))

    (checklist,) = report(snapshot).checklists.values()

    assert checklist[requirement].status is Status.MET
    assert checklist[requirement].qualifiers == qualifiers


def test_lag_is_unknown_while_committed_offsets_are_offline() -> None:
    offsets = live.Topic("__consumer_offsets", partitions=(live.Partition(0, -1, (2,), (2,)),))
    cluster = model.cluster(replace(CLUSTER, topics=(offsets,), groups=(), refusals=()))

    assert current_state(cluster).worst_lag is None


def test_share_group_leaves_the_lag_complete() -> None:
    workers = live.Group("workers", type="share", protocol_type="share")
    cluster = model.cluster(replace(CLUSTER, groups=(workers,), refusals=()))

    assert "lag" not in current_state(cluster).incomplete


def test_settings_of_a_silent_broker_are_unread_rather_than_unset() -> None:
    cluster = model.cluster(replace(CLUSTER, brokers=(FIRST, replace(SECOND, fenced=True), THIRD)))
    _, fenced, refusing = cluster.nodes

    assert str(fenced.incomplete_reason).startswith("broker 2 does not answer")
    assert str(text_of(refusing, "super.users").reason) == "super.users could not be read: refused"


def test_internal_topic_that_does_not_exist_is_fixed_by_its_setting() -> None:
    key = "transaction.state.log.replication.factor"
    broker = replace(FIRST, configs={**CONFIGS, key: live.Config("1", "STATIC_BROKER_CONFIG")})
    findings = report(live.Snapshot(complete=True, brokers=(broker,), topics=())).findings

    (finding,) = (found for found in findings if found.rule.id == "internal-topic-durability")

    assert finding.message == "Kafka creates __transaction_state with 1 replica on first use."
    assert finding.short_fix.startswith(f"Set `{key}=3` on every broker")


def with_later_fetches(described: live.Quorum, seconds: int) -> live.Quorum:
    """Return the quorum with each voter's last fetch time advanced by `seconds`."""
    voters = [
        replace(voter, last_fetch_ms=(voter.last_fetch_ms or 0) + seconds * 1000)
        for voter in described.voters
    ]
    return replace(described, voters=tuple(voters))


def fetch_quorum(
    monkeypatch: pytest.MonkeyPatch, responses: list[live.Quorum], reached: tuple[int, ...]
) -> live.Quorum | None:
    monkeypatch.setattr(cluster_state, "QUORUM_POLL_SECONDS", 0)
    monkeypatch.setattr(cluster_state, "_describe_quorum", Mock(side_effect=responses))
    cluster = live.Snapshot(brokers=tuple(map(live.Broker, reached)))
    return cluster_state.fetch_quorum(Mock(seconds_left=60), cluster).quorum


def test_quorum_is_read_once_if_every_voter_was_reached(monkeypatch: pytest.MonkeyPatch) -> None:
    assert fetch_quorum(monkeypatch, [quorum(0, 0, 0)], reached=(1, 2, 3)) == quorum(0, 0, 0)


def test_quorum_is_read_until_the_other_voters_fetch_again(monkeypatch: pytest.MonkeyPatch) -> None:
    responses = [
        quorum(0, 0, 0),
        with_later_fetches(quorum(0, 0, 1), 1),
        with_later_fetches(quorum(0, 0, 0), 2),
    ]

    assert fetch_quorum(monkeypatch, responses, reached=(1,)) == responses[-1]


def test_voter_that_is_long_silent_is_not_waited_for(monkeypatch: pytest.MonkeyPatch) -> None:
    assert fetch_quorum(monkeypatch, [quorum(0, 0, 9)], reached=(1, 2)) == quorum(0, 0, 9)


class TestZooKeeperMode:
    CONNECT = live.Config("zk-1:2181,zk-2:2181,zk-3:2181", "STATIC_BROKER_CONFIG")
    HEALTHY = live.Snapshot(
        complete=True,
        brokers=(
            live.Broker(1, "kafka-1", 9092, configs={"zookeeper.connect": CONNECT}),
            live.Broker(2, "kafka-2", 9092, configs={"zookeeper.connect": CONNECT}),
            live.Broker(3, "kafka-3", 9092, configs={"zookeeper.connect": CONNECT}),
        ),
        topics=(live.Topic("orders", partitions=(live.Partition(0, 1, (1, 2, 3), (1, 2, 3)),)),),
        reassignments=(),
    )

    @pytest.mark.parametrize(
        ("call", "scope"),
        [
            ("DescribeConfigs", "topic orders"),
            ("DescribeConfigs", "3 topics"),
            ("DescribeClientQuotas", "cluster"),
        ],
    )
    def test_timeout_of_a_request_to_zookeeper_makes_the_metadata_stale(
        self, call: str, scope: str
    ) -> None:
        silent = replace(self.HEALTHY, refusals=(live.Refusal(call, scope, "timeout", ""),))

        cluster = model.cluster(silent)
        assert status(silent) is Status.UNKNOWN
        assert current_state(cluster).offline is None
        assert "ZooKeeper" in str(current_state(cluster).incomplete["controllers"])
        assert any("ZooKeeper" in str(why) for why in stopping.evaluate(cluster, ["1"]).unknown)

    @pytest.mark.parametrize(
        "changes",
        [
            {"host": "b-1.orders.1ab2c3.c4.kafka.eu-central-1.amazonaws.com"},
            {"configs": None, "api_versions": {"LeaderAndIsr": (0, 7)}},
        ],
        ids=["on MSK", "with denied settings"],
    )
    def test_silent_zookeeper_is_noticed_on_any_cluster(self, changes: dict[str, Any]) -> None:
        brokers = tuple(replace(broker, **changes) for broker in self.HEALTHY.brokers or ())
        timeout = live.Refusal("DescribeConfigs", "topic orders", "timeout", "")
        silent = replace(self.HEALTHY, brokers=brokers, refusals=(timeout,))

        assert status(silent) is Status.UNKNOWN
        assert current_state(model.cluster(silent)).offline is None

    @pytest.mark.parametrize(
        ("scope", "kind"), [("3 topics", "permission"), ("broker 2", "timeout")]
    )
    def test_other_failures_cast_no_doubt_on_zookeeper(self, scope: str, kind: str) -> None:
        refusal = live.Refusal("DescribeConfigs", scope, kind, "")

        assert status(replace(self.HEALTHY, refusals=(refusal,))) is Status.MET

    @pytest.mark.parametrize("third", [(), (THIRD,)], ids=["down", "not read"])
    def test_broker_without_settings_uses_zookeeper_like_the_others(
        self, third: tuple[live.Broker, ...]
    ) -> None:
        assert self.HEALTHY.brokers is not None
        snapshot = replace(self.HEALTHY, brokers=(*self.HEALTHY.brokers[:2], *third))

        assert is_zookeeper_mode(model.cluster(snapshot)).is_true
        assert status(snapshot) is Status.MET
