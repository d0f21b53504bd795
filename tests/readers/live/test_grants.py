"""The commands that grant an auditor's permissions never give a resource its first ACL."""

import pytest
from msgspec.structs import replace
from msk_snapshots import HIDDEN, msk

from kafkalint.network.read_only_client import ApiError, refusal
from kafkalint.readers.live.notices import snapshot_notices
from kafkalint.readers.live.snapshot import Acl, Broker, Config, Controllers, Snapshot

SETTINGS = {"process.roles": Config("broker", "STATIC_BROKER_CONFIG")}
MAY_ALLOW_EVERYONE = SETTINGS | {"allow.everyone.if.no.acl.found": HIDDEN}
DENIED_TOPIC = refusal("DescribeConfigs", "topic payroll", ApiError(29, None))
DENIED_CLUSTER = refusal("DescribeAcls", "cluster", ApiError(31, None))
WARNING = "locks out the other clients"


def acl(name: str, pattern_type: str = "LITERAL", principal: str = "User:hr") -> Acl:
    return Acl("TOPIC", name, pattern_type, principal, "*", "ALL", "ALLOW")


def audit_of(settings: dict[str, Config] | None, *acls: Acl) -> Snapshot:
    """Return the snapshot of a user who may not read the settings of a topic."""
    return Snapshot(
        complete=True,
        principal="audit",
        brokers=(Broker(1, "kafka-1", configs=settings),),
        acls=acls,
        refusals=(DENIED_TOPIC,),
    )


def advice(snapshot: Snapshot) -> str:
    (notice,) = snapshot_notices(snapshot)
    return notice.message


def grants(snapshot: Snapshot) -> list[str]:
    return [line.partition("--operation ")[2] for line in advice(snapshot).splitlines()[1:]]


def test_cluster_that_denies_by_default_gets_an_acl_on_all_topics() -> None:
    snapshot = audit_of(SETTINGS, acl("payroll"))

    assert grants(snapshot) == ["DescribeConfigs --topic '*'"]
    assert WARNING not in advice(snapshot)


@pytest.mark.parametrize("settings", [MAY_ALLOW_EVERYONE, None], ids=["hidden", "not read"])
def test_cluster_that_may_allow_everyone_gets_acls_on_protected_patterns(
    settings: dict[str, Config] | None,
) -> None:
    snapshot = audit_of(settings, acl("payroll"), acl("salaries"), acl("hr.", "PREFIXED"))

    assert grants(snapshot) == [
        "DescribeConfigs --topic hr. --resource-pattern-type prefixed",
        "DescribeConfigs --topic payroll --topic salaries",
    ]
    assert WARNING in advice(snapshot)


def test_controller_that_may_allow_everyone_counts_too() -> None:
    controllers = Controllers({101: MAY_ALLOW_EVERYONE})
    snapshot = replace(audit_of(SETTINGS, acl("payroll")), controllers=controllers)

    assert grants(snapshot) == ["DescribeConfigs --topic payroll"]


def test_wildcard_with_an_acl_gets_another() -> None:
    snapshot = audit_of(MAY_ALLOW_EVERYONE, acl("*"), acl("payroll"))

    assert grants(snapshot) == ["DescribeConfigs --topic '*'"]


def test_pattern_that_the_user_may_read_is_omitted() -> None:
    snapshot = audit_of(MAY_ALLOW_EVERYONE, acl("payroll"), acl("logs", principal="User:audit"))

    assert grants(snapshot) == ["DescribeConfigs --topic payroll"]


@pytest.mark.parametrize("name", [" orders", "orders\n", "* "])
def test_name_that_the_tool_would_trim_is_omitted(name: str) -> None:
    assert grants(audit_of(MAY_ALLOW_EVERYONE, acl(name))) == []


def test_too_many_patterns_get_the_advice_without_a_command() -> None:
    snapshot = audit_of(MAY_ALLOW_EVERYONE, *(acl(f"topic-{number}") for number in range(101)))

    assert grants(snapshot) == []
    assert "names and prefixes that already have ACLs" in advice(snapshot)


def test_user_who_may_not_read_acls_first_gets_the_cluster_that_denied_it() -> None:
    snapshot = replace(audit_of(None), acls=None, refusals=(DENIED_CLUSTER, DENIED_TOPIC))

    assert grants(snapshot) == ["Describe --cluster"]
    assert "the next run can read the ACLs" in advice(snapshot)


def test_user_with_a_certificate_is_warned_too() -> None:
    snapshot = replace(audit_of(MAY_ALLOW_EVERYONE, acl("payroll")), principal="")

    assert WARNING in advice(snapshot)


def test_msk_may_allow_everyone_although_its_brokers_omit_the_setting() -> None:
    snapshot = replace(
        msk("CLIENT_SASL_SCRAM"),
        principal="audit",
        acls=(acl("payroll"),),
        refusals=(DENIED_TOPIC,),
    )

    assert grants(snapshot) == ["DescribeConfigs --topic payroll"]
    assert "through IAM" in advice(snapshot)
