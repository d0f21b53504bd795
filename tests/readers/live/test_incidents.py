"""kafkalint reports a running cluster correctly while nodes are down or replicas are moving."""

from typing import Any

from msgspec.structs import replace

from kafkalint import audit
from kafkalint.engine.report import Report
from kafkalint.engine.requirements import Status
from kafkalint.engine.rules.problem_type import Severity
from kafkalint.model import Cluster
from kafkalint.model.facts.availability import running_losses, stopping
from kafkalint.model.facts.health.running_cluster import endangered
from kafkalint.readers.live import model
from kafkalint.readers.live import snapshot as live
from kafkalint.reporters import _losses, _state

NOW = 1_700_000_060_000
MIN_ISR = "min.insync.replicas"
SETTINGS = {MIN_ISR: "2", "default.replication.factor": "3", "process.roles": "broker"}
CONFIGS = {key: live.Config(text, "STATIC_BROKER_CONFIG") for key, text in SETTINGS.items()}
BROKERS = tuple(
    live.Broker(n, f"kafka-{n}", 9092, rack, False, CONFIGS) for n, rack in enumerate("abcab", 1)
)


def quorum(*silent: int) -> live.Quorum:
    voters = (live.QuorumMember(n, "", 9, 0, NOW - 60_000 * (n in silent), NOW) for n in (7, 8, 9))
    return live.Quorum(9, 1, 9, tuple(voters))


def cluster(replicas: tuple[int, ...] = (1, 2, 3), min_isr: int = 2, **changes: Any) -> Cluster:
    parts = (live.Partition(0, 1, replicas, replicas),)
    configs = {MIN_ISR: live.Config(str(min_isr), "DYNAMIC_TOPIC_CONFIG")}
    names = ("orders", "__consumer_offsets")
    topics = tuple(live.Topic(name, partitions=parts, configs=configs) for name in names)
    healthy = live.Snapshot(complete=True, brokers=BROKERS, quorum=quorum(), topics=topics)
    return model.cluster(replace(healthy, **changes))


def report(running: Cluster) -> Report:
    options = audit.Options("production")
    return audit.audit_clusters([running], (), options, audit.load_rules(options))


def status(running: Cluster, requirement: str) -> Status:
    (checklist,) = report(running).checklists.values()
    return checklist[requirement].status


def test_quorum_needs_a_majority_that_answers() -> None:
    timeout = live.Refusal(call="DescribeQuorum", scope="cluster", kind="timeout", error="late")
    assert status(cluster(quorum=quorum(7)), "quorum") is Status.MET
    assert status(cluster(quorum=quorum(7, 8)), "quorum") is Status.NOT_MET
    silent = cluster(quorum=None, reassignments=(), refusals=(timeout,))
    assert status(silent, "quorum") is Status.UNKNOWN
    assert ("Controllers", Status.UNKNOWN) in [row[:2] for row in _state.rows(silent)]


def test_state_lists_missing_voters() -> None:
    text = "node 9 is active; voters in sync: 2 of 3; missing: 7"
    assert ("Controllers", Status.NOT_MET, text) in _state.rows(cluster(quorum=quorum(7)))


def test_replicas_being_added_do_not_count() -> None:
    move = live.Reassignment("orders", 0, (1, 2, 3), adding=(2, 3))
    assert status(cluster(reassignments=(move,)), "replication") is Status.NOT_MET


def test_replicas_being_removed_do_not_count() -> None:
    move = live.Reassignment("orders", 0, (1, 2, 3), removing=(2, 3))
    assert status(cluster(reassignments=(move,)), "replication") is Status.NOT_MET


def test_shared_zones_matter_only_if_writes_stop() -> None:
    assert status(cluster((1, 2, 3, 4), min_isr=3), "zones") is Status.NOT_MET
    assert status(cluster((1, 2, 4, 5)), "zones") is Status.MET
    findings = report(cluster((1, 2, 4, 5))).findings
    severities = {f.severity for f in findings if f.rule.id == "topic-replicas-not-rack-spread"}
    assert severities == {Severity.MEDIUM}


def test_hung_broker_makes_further_losses_unknown() -> None:
    timeout = live.Refusal(call="Connect", scope="broker 3", kind="timeout", error="late")
    hung = cluster(refusals=(timeout,))
    assert stopping.evaluate(hung, ["1"]).is_safe is None
    assert running_losses.losses(hung)[0].uncounted == 2
    assert "cannot-lose-one-broker" in {entry.rule.id for entry in report(hung).undecided}


def test_losing_the_only_broker_stops_a_cluster_without_topics() -> None:
    def effect(running: Cluster) -> tuple[Status, str]:
        return _losses.summary(report(running), running)[0][1:]

    assert effect(cluster(brokers=BROKERS[:1], topics=())) == (Status.NOT_MET, "the cluster stops")
    assert effect(cluster(topics=()))[0] is Status.MET


def test_defaults_stay_known_while_a_broker_is_down() -> None:
    down = replace(BROKERS[-1], fenced=True, configs=None)
    assert status(cluster(brokers=(*BROKERS[:-1], down)), "min-isr") is Status.MET


def test_deleted_records_are_not_at_risk() -> None:
    offset = live.Offset("orders", 0, committed=100, start=5000, end=5400)
    (group,) = cluster(groups=(live.Group("billing", offsets=(offset,)),)).consumer_groups
    assert endangered(group).data == 400
