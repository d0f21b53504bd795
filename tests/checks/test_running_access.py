"""`live --against` reports files that lock out the running nodes or their administrator."""

from collections.abc import Mapping

import pytest
from directories import Tree
from msgspec.structs import replace
from msk_snapshots import HIDDEN
from ready_clusters import example
from vm_snapshots import running_vms

from kafkalint.audit import Options, audit_against
from kafkalint.engine.report import Report
from kafkalint.readers.live import model
from kafkalint.readers.live.snapshot import Acl, Certificate, Config, Probe, Snapshot

NODES = "User:CN=kafka-1;User:CN=kafka-2;User:CN=kafka-3"
SUPER_USERS = f"super.users={NODES};User:admin"
RULES = "ssl.principal.mapping.rules"
COMMON_NAME = "RULE:^CN=([^,]*).*$/$1/,DEFAULT"
ADMINISTRATION = ("ALTER", "DESCRIBE", "CLUSTER_ACTION")


def running(suffix: str = "", changes: Mapping[str, Config] | None = None) -> Snapshot:
    """Return `examples/vms` as its administrator sees it; `suffix` ends the nodes' subjects."""
    probes = []
    for number in (1, 2, 3):
        chain = (Certificate(f"CN=kafka-{number}{suffix}", "CN=ca"),)
        probes.append(Probe(number, f"kafka-{number}.example.com", 9094, "BROKERS", chain=chain))
    return replace(
        running_vms(changes),
        probes=tuple(probes),
        principal="admin",
        authorized_operations=ADMINISTRATION,
    )


def cluster_acl(principal: str, operation: str) -> Acl:
    return Acl("CLUSTER", "kafka-cluster", "LITERAL", principal, "*", operation, "ALLOW")


def compare(tree: Tree, snapshot: Snapshot, lines: str) -> Report:
    """Compare a cluster with `examples/vms`, in which `lines` replace super.users."""
    tree({path: text.replace(SUPER_USERS, lines) for path, text in example("vms").items()})
    report = audit_against(model.cluster(snapshot), [], ["."], Options())
    assert not report.crashes
    return report


def lockouts(report: Report) -> set[str]:
    return {finding.code for finding in report.active if finding.rule.id == "access-revoked"}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("lines", "expected"),
    [
        (SUPER_USERS, set()),
        (f"{SUPER_USERS}\nlistener.name.brokers.{RULES}={COMMON_NAME}", {"nodes-unauthorized"}),
        (f"{SUPER_USERS}\nlistener.name.clients.{RULES}={COMMON_NAME}", set()),
        (f"{SUPER_USERS};User:kafka-1;User:kafka-2;User:kafka-3\n{RULES}={COMMON_NAME}", set()),
        (f"{SUPER_USERS}\n{RULES}=RULE:^CN=(.*),OU=apps$/$1/,DEFAULT", set()),
        (f"{SUPER_USERS}\n{RULES}=RULE:^CN=(.*),OU=apps$/$1/", {"node-certificate-unmapped"}),
        (f"{SUPER_USERS}\n{RULES}=${{MAPPING_RULES}}", set()),
        (SUPER_USERS.replace("User:CN=kafka-2;", ""), {"nodes-unauthorized"}),
        (f"super.users={NODES}", {"super-user-removed"}),
        ("super.users=${SUPER_USERS}", set()),
    ],
)
def test_files_that_lock_out(tree: Tree, lines: str, expected: set[str]) -> None:
    assert lockouts(compare(tree, running(), lines)) == expected


@pytest.mark.parametrize(
    "line",
    [
        "principal.builder.class=com.example.Builder",
        "listener.name.brokers.ssl.keystore.location=/etc/kafka/tls/other.pem",
        "ssl.keymanager.algorithm=PKIX",
    ],
)
def test_served_certificate_may_not_decide(tree: Tree, line: str) -> None:
    report = compare(tree, running(",O=shop"), f"{SUPER_USERS}\n{line}")

    assert not lockouts(report)


def test_subject_that_java_writes_differently_proves_nothing(tree: Tree) -> None:
    snapshot = running(",1.2.840.113549.1.9.1=ops@example.com")

    assert not lockouts(compare(tree, snapshot, SUPER_USERS))


def test_acl_replaces_the_entry_of_a_node(tree: Tree) -> None:
    snapshot = replace(running(), acls=(cluster_acl("User:CN=kafka-2", "CLUSTER_ACTION"),))

    assert not lockouts(compare(tree, snapshot, SUPER_USERS.replace("User:CN=kafka-2;", "")))


def test_no_file_with_a_lockout_is_advised_for_deployment(tree: Tree) -> None:
    lines = f"{SUPER_USERS}\n{RULES}=RULE:^CN=(.*),OU=apps$/$1/"

    report = compare(tree, running(changes={RULES: Config("DEFAULT")}), lines)

    assert {finding.rule.id for finding in report.active} == {"access-revoked"}


@pytest.mark.slow
@pytest.mark.parametrize(
    "snapshot",
    [
        replace(running(), acls=(cluster_acl("User:admin", "ALL"),)),
        replace(running(), acls=(cluster_acl("User:*", "ALL"),)),
        replace(running(), acls=None),
        replace(running(), authorized_operations=("DESCRIBE", "DESCRIBE_CONFIGS")),
        replace(running(), principal=""),
        running(changes={"allow.everyone.if.no.acl.found": HIDDEN}),
    ],
)
def test_auditing_user_may_be_no_super_user(tree: Tree, snapshot: Snapshot) -> None:
    report = compare(tree, snapshot, f"super.users={NODES}")

    assert "super-user-removed" not in {change.code for change in report.changes}
