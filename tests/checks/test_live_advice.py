"""The advice for a running cluster fits the state of a certificate or of a consumer group."""

import pytest
from msgspec.structs import replace
from vm_snapshots import running_vms

from kafkalint.audit import Options, audit_clusters
from kafkalint.engine.findings import Finding
from kafkalint.readers.live import model
from kafkalint.readers.live.snapshot import Certificate, Group, Member, Offset, Probe, Snapshot

NOW = "2026-03-01T12:00:00Z"
EXPIRED = "2026-02-20T00:00:00Z"
SOON = "2026-03-20T00:00:00Z"
LATE = "2027-03-01T00:00:00Z"
PORTS = {"CLIENTS": 9092, "CONTROLLER": 9093, "BROKERS": 9094, "OTHER": 9095}


def findings(snapshot: Snapshot, rule: str) -> list[Finding]:
    return list(audit_clusters([model.cluster(snapshot)], [], Options(select=(rule,))).active)


@pytest.mark.parametrize(
    ("expiry", "needs_restart"),
    [
        ({"BROKERS": EXPIRED}, True),
        ({"BROKERS": SOON}, False),
        ({"CLIENTS": EXPIRED, "BROKERS": LATE, "CONTROLLER": LATE}, False),
        ({"CLIENTS": EXPIRED, "BROKERS": EXPIRED}, True),
        ({"CONTROLLER": SOON}, True),
        ({"OTHER": EXPIRED}, True),  # It is not known to be only for clients.
    ],
)
def test_certificate_is_reloaded_only_where_kafka_can(
    expiry: dict[str, str], needs_restart: bool
) -> None:
    probes = []
    for listener, end in expiry.items():
        chain = (Certificate("CN=kafka-1", "CN=ca", not_after=end),)
        is_quorum = listener == "CONTROLLER"
        probes.append(
            Probe(1, "kafka-1", PORTS[listener], listener, chain=chain, is_quorum=is_quorum)
        )
    snapshot = replace(running_vms(), taken_at=NOW, probes=tuple(probes))

    reported = findings(snapshot, "certificate-expiring")

    assert reported
    for finding in reported:
        assert ("and restart" in finding.short_fix) is needs_restart
        assert ("without a restart" not in finding.fix) is needs_restart


def lagging_group(name: str, state: str, members: int) -> Group:
    offsets = (Offset("orders", 0, committed=0, end=50_000, lag=50_000),)
    return Group(name, state, members=(Member("consumer"),) * members, offsets=offsets)


@pytest.mark.parametrize(
    ("state", "members", "message", "advice"),
    [
        ("PREPARING_REBALANCE", 2, "is rebalancing", "keeps rebalancing"),
        ("RECONCILING", 2, "is rebalancing", "keeps rebalancing"),
        ("PREPARING_REBALANCE", 0, "has no members", "Start the group's consumers"),
    ],
)
def test_only_a_stable_group_needs_more_consumers(
    state: str, members: int, message: str, advice: str
) -> None:
    groups = (lagging_group("a-team", "STABLE", 1), lagging_group("b-team", state, members))

    stable, other = findings(replace(running_vms(), groups=groups), "consumer-group-behind")

    assert "add more" in stable.fix
    assert message in other.message
    assert advice in other.fix
    assert "add more" not in other.fix
    assert other.name == stable.name  # Baselines and suppressions name the problem.
