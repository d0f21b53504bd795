"""Checks of ACLs: hosts, overly broad grants, and the topics and groups that they cover."""

from typing import Any

import pytest

from kafkalint.checks.authorization.acl_principals import principals, reads_groups
from kafkalint.checks.authorization.acls import breadth, is_named_by_acl
from kafkalint.core.phrases import NO_REASON, Reason, verbatim
from kafkalint.core.values import Origin, Value, known, unknown
from kafkalint.engine.rules import vocabulary
from kafkalint.model import Acl, Cluster, Gaps, Topic
from kafkalint.model.facts import authorization

vocabulary.load()

HERE = Origin("acls.tf")
UNKNOWN = unknown(verbatim("var.team is not known"), HERE)


def acl(**changes: Any) -> Acl:
    """Return an ACL that lets User:app read the topic orders; None in `changes` means unknown."""
    fields = {
        "principal": "User:app",
        "permission": "allow",
        "operation": "read",
        "resource_type": "topic",
        "resource_name": "orders",
        "pattern": "literal",
        "host": "*",
        **changes,
    }
    parts: dict[str, Value[str]] = {
        key: UNKNOWN if text is None else known(text, HERE) for key, text in fields.items()
    }
    return Acl("an entry", HERE, **parts)


def cluster(
    *entries: Acl, unknown_acls_reason: Reason = NO_REASON, unnamed: Reason = NO_REASON
) -> Cluster:
    topic = Topic("orders", HERE, replicas=known(3), unnamed=unnamed)
    return Cluster(
        "x",
        HERE,
        id="x",
        acls=entries,
        gaps=Gaps(unknown_acls_reason=unknown_acls_reason),
        declared_topics=(topic,),
    )


@pytest.mark.parametrize(
    ("host", "works"),
    [
        ("*", True),
        ("10.0.0.17", True),
        ("0:0:0:0:0:0:0:1", True),
        ("fe80:0:0:0:1:2:3:4%eth0", True),
        ("10.0.0.0/8", False),
        ("10.0.0.256", False),
        ("10.0.0.", False),
        ("10.0.*", False),
        ("app.example.com", False),
        ("::1", False),
        ("", False),
        (None, None),
    ],
)
def test_a_host_is_compared_letter_by_letter(host: str | None, works: bool | None) -> None:
    assert authorization.host_works(cluster(acl(host=host)).acls[0]).or_else(None) is works


@pytest.mark.parametrize(
    ("changes", "codes"),
    [
        ({}, []),
        ({"resource_name": "*", "operation": "describe"}, []),
        ({"resource_name": "orders-", "pattern": "prefixed"}, []),
        ({"resource_type": "cluster", "operation": "cluster_action"}, []),
        ({"resource_name": "*"}, ["wide-access"]),
        ({"resource_name": "*", "principal": "User:connections"}, ["wide-access"]),
        ({"resource_name": "*", "principal": "User:CN=shop,OU=audit"}, ["wide-access"]),
        ({"resource_name": "*", "principal": "User:admin", "operation": "all"}, ["wide-access"]),
        ({"resource_name": "*", "principal": "User:mm2", "operation": "write"}, ["wide-access"]),
        ({"resource_name": "*", "principal": "User:KafkaLagExporter"}, ["more-than-needed"]),
        ({"resource_name": "*", "resource_type": "group"}, ["more-than-needed"]),
        ({"resource_name": "o", "pattern": "prefixed"}, ["more-than-needed"]),
        ({"operation": "all"}, ["more-than-needed"]),
        ({"resource_type": "cluster", "operation": "all"}, ["cluster-alter"]),
        ({"resource_type": "cluster", "operation": "alter"}, ["cluster-alter"]),
    ],
)
def test_detects_overbroad_acls(changes: dict[str, Any], codes: list[str]) -> None:
    assert [problem.code for problem in breadth(acl(**changes)).problems] == codes


class TestTopics:
    def has_acl(
        self, *entries: Acl, unknown_acls_reason: Reason = NO_REASON, unnamed: Reason = NO_REASON
    ) -> bool | None:
        [topic] = cluster(
            *entries, unknown_acls_reason=unknown_acls_reason, unnamed=unnamed
        ).declared_topics
        found: bool | None = is_named_by_acl(topic).or_else(None)
        return found

    def test_topic_with_unknown_name_may_match_any_allow_acl(self) -> None:
        assert self.has_acl(acl(), unnamed=verbatim("var.name is not known")) is None
        assert (
            self.has_acl(acl(resource_name="*"), unnamed=verbatim("var.name is not known")) is True
        )
        assert (
            self.has_acl(acl(permission="deny"), unnamed=verbatim("var.name is not known")) is False
        )

    @pytest.mark.parametrize(
        ("changes", "expected"),
        [
            ({}, True),
            ({"resource_name": "*"}, True),
            ({"resource_name": "ord", "pattern": "prefixed"}, True),
            ({"resource_name": "ord"}, False),
            ({"permission": "deny"}, False),
            ({"resource_type": "group"}, False),
            ({"resource_name": None}, None),
        ],
    )
    def test_by_name_by_prefix_or_all(self, changes: dict[str, Any], expected: bool | None) -> None:
        assert self.has_acl(acl(**changes)) is expected

    def test_incomplete_acl_list_is_unknown(self) -> None:
        assert self.has_acl(unknown_acls_reason=verbatim("ACLs may be managed elsewhere")) is None
        assert (
            self.has_acl(acl(), unknown_acls_reason=verbatim("ACLs may be managed elsewhere"))
            is True
        )


class TestPrincipals:
    def may_read_groups(
        self, *entries: Acl, unknown_acls_reason: Reason = NO_REASON
    ) -> bool | None:
        found = cluster(*entries, unknown_acls_reason=unknown_acls_reason)
        [principal] = [principal for principal in principals(found) if principal.name == "User:app"]
        result: bool | None = reads_groups(principal).or_else(None)
        return result

    def test_wildcard_is_not_a_principal(self) -> None:
        assert list(principals(cluster(acl(principal="User:*")))) == []

    def test_unknown_principal_is_skipped(self) -> None:
        assert list(principals(cluster(acl(principal=None)))) == []

    def test_a_denial_allows_nothing(self) -> None:
        assert list(principals(cluster(acl(permission="deny")))) == []

    def test_group_access_by_own_or_wildcard_acl(self) -> None:
        group = {"resource_type": "group", "resource_name": "billing"}

        assert self.may_read_groups(acl()) is False
        assert self.may_read_groups(acl(), acl(**group)) is True
        assert self.may_read_groups(acl(), acl(**group, principal="User:*")) is True
        assert self.may_read_groups(acl(), acl(**group, principal="User:other")) is False
        assert self.may_read_groups(acl(), acl(**group, operation="describe")) is False

    def test_undisclosed_acls_may_grant_access(self) -> None:
        assert (
            self.may_read_groups(acl(), unknown_acls_reason=verbatim("there may be more")) is None
        )
