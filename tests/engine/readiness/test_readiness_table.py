"""A cluster gets the same requirement statuses on every platform that can describe it."""

from collections.abc import Iterator

import pytest
from invocation import Cli
from portable_cluster import (
    ALLOW_EVERYONE,
    AUTHORIZER,
    BROKERS,
    CLIENTS,
    CONTROLLER,
    LOG_DIRS,
    MIN_ISR,
    OFFSETS_REPLICAS,
    RACK,
    REPLICAS,
    SNAPSHOT_FILE,
    SUPER_USERS,
    UNRESOLVED,
    WRITERS,
    Spec,
)

from kafkalint.audit import Options, audit_paths
from kafkalint.engine import requirements

MET, NOT_MET, UNKNOWN = "met", "not-met", "unknown"

ALL = frozenset(WRITERS)
FILES = ALL - {"snapshot"}
SELF_MANAGED = ALL - {"msk"}
PER_BROKER = SELF_MANAGED - {"strimzi"}  # each broker has its own settings
SEVERAL_HOSTS = ALL - {"compose"}


def every(key: str, value: str) -> Spec:
    return Spec(all_brokers={key: value})


def last(key: str, value: str) -> Spec:
    return Spec(last_broker={key: value})


PLAINTEXT = {CLIENTS: "PLAINTEXT"}
ALL_ON_LOOPBACK = Spec(all_brokers=PLAINTEXT, bind={CLIENTS: "localhost", BROKERS: "127.0.0.1"})
ONE_ON_LOOPBACK = Spec(all_brokers=PLAINTEXT, bind={CLIENTS: "localhost"})
ANONYMOUS = {**PLAINTEXT, SUPER_USERS: "User:ANONYMOUS"}


def one_beside_unresolved(key: str, value: str) -> Spec:
    return Spec(all_brokers={key: UNRESOLVED}, last_broker={key: value})


TABLE: dict[str, dict[str, tuple[Spec, str, frozenset[str]]]] = {
    "quorum": {
        "three of each": (Spec(), MET, ALL),
        "two brokers": (Spec(brokers=2, voters=2, zones=("a", "b")), NOT_MET, ALL),
        "one broker does not vote": (Spec(voters=2), NOT_MET, SELF_MANAGED),
        "a fourth broker does not vote": (Spec(brokers=4), MET, SELF_MANAGED),
        "unresolved": (
            Spec(brokers=None, all_brokers={RACK: UNRESOLVED}),
            UNKNOWN,
            FILES - {"compose"},
        ),
    },
    "zones": {
        "three": (Spec(), MET, SEVERAL_HOSTS),
        "one machine": (Spec(), NOT_MET, ALL - SEVERAL_HOSTS),
        "two": (Spec(brokers=4, zones=("a", "b")), NOT_MET, ALL),
        "one": (Spec(zones=("a",)), NOT_MET, SELF_MANAGED),
        "two voters in one": (Spec(brokers=4, zones=("a", "a", "b", "c")), NOT_MET, SELF_MANAGED),
        "most replicas in one": (
            Spec(brokers=5, zones=("a", "b", "c", "a", "a"), all_brokers={REPLICAS: "5"}),
            NOT_MET,
            PER_BROKER,
        ),
        "no racks": (every(RACK, ""), NOT_MET, SELF_MANAGED),
        "one broker shares a zone": (last(RACK, "a"), NOT_MET, SELF_MANAGED),
        "one broker has no rack": (Spec(brokers=4, last_broker={RACK: ""}), NOT_MET, PER_BROKER),
        "unresolved": (
            Spec(brokers=6, all_brokers={RACK: UNRESOLVED}),
            UNKNOWN,
            FILES & SEVERAL_HOSTS,
        ),
    },
    "replication": {
        "three": (Spec(), MET, ALL),
        "two": (every(REPLICAS, "2"), MET, ALL),
        "one": (every(REPLICAS, "1"), NOT_MET, ALL),
        "one for offsets": (every(OFFSETS_REPLICAS, "1"), NOT_MET, ALL),
        "one on one broker": (last(REPLICAS, "1"), NOT_MET, PER_BROKER),
        "one beside unresolved": (one_beside_unresolved(REPLICAS, "1"), NOT_MET, PER_BROKER),
        "unresolved": (every(REPLICAS, UNRESOLVED), UNKNOWN, ALL),
        "unresolved on one broker": (last(REPLICAS, UNRESOLVED), UNKNOWN, PER_BROKER),
    },
    "min-isr": {
        "two of three": (Spec(), MET, ALL),
        "one of three": (every(MIN_ISR, "1"), NOT_MET, ALL),
        "three of three": (every(MIN_ISR, "3"), NOT_MET, ALL),
        "two of two": (every(REPLICAS, "2"), NOT_MET, ALL),
        "any of two": (Spec(all_brokers={REPLICAS: "2", MIN_ISR: UNRESOLVED}), NOT_MET, FILES),
        "one on one broker": (last(MIN_ISR, "1"), NOT_MET, PER_BROKER),
        "unresolved": (every(MIN_ISR, UNRESOLVED), UNKNOWN, ALL),
        "unresolved on one broker": (last(MIN_ISR, UNRESOLVED), UNKNOWN, PER_BROKER),
    },
    "tls": {
        "everywhere": (Spec(), MET, ALL),
        "not for clients": (every(CLIENTS, "PLAINTEXT"), NOT_MET, ALL),
        "only SASL": (every(CLIENTS, "SASL_PLAINTEXT"), NOT_MET, SELF_MANAGED),
        "not for brokers": (every(BROKERS, "PLAINTEXT"), NOT_MET, ALL - {"strimzi"}),
        "not for controllers": (every(CONTROLLER, "PLAINTEXT"), NOT_MET, PER_BROKER),
        "not on a spare listener of a controller": (
            Spec(last_broker={**PLAINTEXT, "process.roles": "controller"}),
            NOT_MET,
            PER_BROKER & FILES,
        ),
        "not for the only controller": (
            Spec(1, 1, last_broker={CONTROLLER: "PLAINTEXT"}),
            MET,
            PER_BROKER,
        ),
        "not on one broker": (Spec(last_broker=PLAINTEXT), NOT_MET, PER_BROKER),
        "all on loopback": (ALL_ON_LOOPBACK, NOT_MET, PER_BROKER),
        "one on loopback": (ONE_ON_LOOPBACK, MET, PER_BROKER),
        "unresolved": (every(CLIENTS, UNRESOLVED), UNKNOWN, ALL),
        "unresolved on one broker": (last(CLIENTS, UNRESOLVED), UNKNOWN, PER_BROKER),
    },
    "authentication": {
        "SASL": (Spec(), MET, ALL),
        "certificates": (every(CLIENTS, "SSL"), MET, SELF_MANAGED),
        "not for clients": (every(CLIENTS, "PLAINTEXT"), NOT_MET, ALL),
        "not for brokers": (every(BROKERS, "PLAINTEXT"), NOT_MET, PER_BROKER),
        "not for controllers": (every(CONTROLLER, "PLAINTEXT"), MET, PER_BROKER),
        "not on one broker": (Spec(last_broker=PLAINTEXT), NOT_MET, PER_BROKER),
        "optional on one broker": (last("ssl.client.auth", "requested"), NOT_MET, PER_BROKER),
        "all on loopback": (ALL_ON_LOOPBACK, NOT_MET, PER_BROKER),
        "one on loopback": (ONE_ON_LOOPBACK, MET, PER_BROKER),
        "unresolved": (every(CLIENTS, UNRESOLVED), UNKNOWN, ALL),
        "unresolved on one broker": (last(CLIENTS, UNRESOLVED), UNKNOWN, PER_BROKER),
    },
    "acls": {
        "denied by default": (Spec(), MET, ALL),
        "no authorizer": (every(AUTHORIZER, ""), NOT_MET, SELF_MANAGED),
        "no authorizer on one broker": (last(AUTHORIZER, ""), NOT_MET, PER_BROKER),
        "no authorizer beside unresolved": (
            one_beside_unresolved(AUTHORIZER, ""),
            NOT_MET,
            PER_BROKER,
        ),
        "everyone allowed without credentials": (
            Spec(all_brokers={**PLAINTEXT, ALLOW_EVERYONE: "true"}),
            NOT_MET,
            ALL,
        ),
        "everyone allowed": (every(ALLOW_EVERYONE, "true"), NOT_MET, ALL),
        "everyone allowed on one broker": (last(ALLOW_EVERYONE, "true"), NOT_MET, PER_BROKER),
        "anonymous super user": (Spec(all_brokers=ANONYMOUS), NOT_MET, SELF_MANAGED),
        "anonymous super user on one broker": (Spec(last_broker=ANONYMOUS), NOT_MET, PER_BROKER),
        "unresolved": (every(ALLOW_EVERYONE, UNRESOLVED), UNKNOWN, ALL),
        "unresolved on one broker": (last(AUTHORIZER, UNRESOLVED), UNKNOWN, PER_BROKER),
    },
    "storage": {
        "persistent": (Spec(), MET, FILES),
        "disks of a running cluster": (Spec(), UNKNOWN, ALL - FILES),
        "temporary": (every(LOG_DIRS, "/tmp/kafka"), NOT_MET, SELF_MANAGED),
        "temporary on one broker": (last(LOG_DIRS, "/tmp/kafka"), NOT_MET, SELF_MANAGED),
        "unresolved on one broker": (last(LOG_DIRS, UNRESOLVED), UNKNOWN, SELF_MANAGED),
    },
    "monitoring": {
        "three alerts": (Spec(), MET, FILES),
        "none for replicas": (Spec(alerts=("offline", "lag")), NOT_MET, FILES),
        "none for offline partitions": (Spec(alerts=("replicas", "lag")), NOT_MET, FILES),
        "none for lag": (Spec(alerts=("replicas", "offline")), NOT_MET, FILES),
        "none for one broker": (Spec(alerted_brokers=2), NOT_MET, ALL - SELF_MANAGED),
        "no alerts in the input": (Spec(alerts=()), UNKNOWN, ALL),
    },
}
"""Test cases by requirement and name: (cluster, expected requirement status, platforms to test)."""


def all_cases() -> Iterator[object]:
    """Yield the cases of `TABLE`, marked slow except the first per requirement and platform."""
    for requirement, cases in TABLE.items():
        covered = set()
        for case, (_, _, platforms) in cases.items():
            for platform in sorted(platforms):
                marks = pytest.mark.slow if platform in covered else ()
                covered.add(platform)
                yield pytest.param(requirement, case, platform, marks=marks)


@pytest.mark.slow
@pytest.mark.parametrize(("requirement", "case", "platform"), list(all_cases()))
def test_status(cli: Cli, requirement: str, case: str, platform: str) -> None:
    spec, expected, _ = TABLE[requirement][case]
    files = WRITERS[platform](spec)
    command = ["check"] if platform in FILES else ["live", "--from-snapshot", SNAPSHOT_FILE]

    report = cli(*command, "--env", "production", "--format", "json", files=files).json
    (cluster,) = report["clusters"]
    row = next(row for row in cluster["requirements"] if row["id"] == requirement)
    assert row["status"] == expected, row["evidence"]
    violated = {name for finding in report["findings"] for name in finding["requirements"]}
    assert (requirement in violated) == (expected == NOT_MET)
    assert bool(row["hint"]) == (expected == UNKNOWN)
    assert not [notice for notice in report["notices"] if notice["kind"] == "bug"]


def violations() -> Iterator[tuple[str, str, str]]:
    """Yield (requirement, case name, one platform) for each `TABLE` case that expects `NOT_MET`."""
    for requirement, cases in TABLE.items():
        for case, (_, status, platforms) in cases.items():
            if status == NOT_MET:
                yield requirement, case, next(name for name in WRITERS if name in platforms)


@pytest.mark.slow
@pytest.mark.parametrize(("requirement", "case", "platform"), list(violations()))
def test_gap_in_the_rules_cannot_make_a_violated_requirement_met(
    requirement: str, case: str, platform: str, tree, monkeypatch: pytest.MonkeyPatch
) -> None:
    conditions = requirements.load()[requirement].violated_by
    for selector in conditions:
        monkeypatch.setitem(conditions, selector, "false")
    spec, _, _ = TABLE[requirement][case]
    tree(WRITERS[platform](spec))

    report = audit_paths(["."], Options(environment="production"))

    (cluster,) = report.clusters
    assessment = report.checklist_of(cluster)[requirement]
    assert (assessment.status, assessment.hint) == (UNKNOWN, "bug")
    (crash,) = report.crashes
    assert f"evaluating the requirement {requirement}" in crash.message


@pytest.mark.parametrize("requirement", requirements.load())
def test_table_has_every_status(requirement: str) -> None:
    assert {status for _, status, _ in TABLE[requirement].values()} == {MET, NOT_MET, UNKNOWN}
