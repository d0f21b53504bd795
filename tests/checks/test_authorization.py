"""Checks of client authentication, authorizers, super users and inter-broker access."""

import pytest
from model_builders import cluster, kafka, zookeeper

from kafkalint.checks import CheckResult
from kafkalint.checks.authentication.sasl import ignores_client_auth
from kafkalint.checks.authorization.authorizers import (
    accepts_anonymous_clients,
    authorizer_placement,
)
from kafkalint.checks.authorization.node_access import broker_access
from kafkalint.checks.authorization.super_users import super_user_list
from kafkalint.core.phrases import verbatim
from kafkalint.engine.rules.vocabulary import load
from kafkalint.model import Node
from kafkalint.model.facts.authentication import authenticates_clients, requires_authentication
from kafkalint.model.facts.authorization import (
    ACL,
    SIMPLE,
    STANDARD,
    allows_everyone,
    broker_principal,
    denies_anonymous,
    is_authorizing,
    super_users,
)
from kafkalint.model.facts.listeners.resolution import listeners

load()


def broker(**settings: str) -> Node:
    node = kafka(zookeeper__connect="zk:2181", **settings)
    cluster(node)
    return node


def acl_broker(**settings: str) -> Node:
    return broker(authorizer__class__name=ACL, **settings)


@pytest.mark.parametrize(
    ("listener", "settings", "is_required"),
    [
        ("PLAINTEXT", {}, False),
        ("SASL_PLAINTEXT", {}, True),
        ("SASL_SSL", {}, True),
        ("SSL", {}, False),
        ("SSL", {"ssl.client.auth": "requested"}, False),
        ("SSL", {"ssl.client.auth": "required"}, True),
    ],
)
def test_detects_listeners_that_require_credentials(
    listener: str, settings: dict[str, str], is_required: bool
) -> None:
    node = broker(listeners=f"{listener}://:1", **settings)
    assert requires_authentication(listeners(node)[0]).data is is_required
    assert accepts_anonymous_clients(node).data is not is_required
    assert authenticates_clients(node.cluster).data is is_required


@pytest.mark.parametrize(
    ("names", "settings", "ignored"),
    [
        ("SASL_SSL://:1", {"ssl.client.auth": "required"}, True),
        ("SASL_SSL://:1", {"ssl.client.auth": "none"}, False),
        ("SASL_SSL://:1", {}, False),
        ("SASL_SSL://:1,SSL://:2", {"ssl.client.auth": "required"}, False),
        ("PLAINTEXT://:1", {"ssl.client.auth": "required"}, False),
        (
            "SASL_SSL://:1",
            {"ssl.client.auth": "required", "listener.name.sasl_ssl.ssl.client.auth": "required"},
            False,
        ),
    ],
)
def test_detects_where_required_client_certificates_apply(
    names: str, settings: dict[str, str], ignored: bool
) -> None:
    assert ignores_client_auth(broker(listeners=names, **settings)).data is ignored


def test_one_node_with_authorizer_enables_authorization() -> None:
    assert is_authorizing(cluster(broker(), acl_broker())).data is True
    assert is_authorizing(cluster(broker(), zookeeper())).data is False
    assert is_authorizing(cluster(broker(authorizer__class__name="${A}"))).is_unknown
    assert is_authorizing(cluster(kafka(incomplete_reason=verbatim("an overlay")))).is_unknown


@pytest.mark.parametrize(
    ("text", "is_open"), [("true", True), ("TRUE ", True), ("false", False), ("1", False)]
)
def test_default_access_to_resources_without_acls(text: str, is_open: bool) -> None:
    assert allows_everyone(acl_broker(allow__everyone__if__no__acl__found=text)).data is is_open
    assert allows_everyone(acl_broker()).data is False


def test_super_users_are_split_as_kafka_splits_them() -> None:
    node = acl_broker(super__users="User:CN=a,O=b; User:c;;")
    assert super_users(node).data == ("User:CN=a,O=b", "User:c")


@pytest.mark.parametrize(
    ("users", "problem"),
    [
        ("User:CN=admin,OU=Ops,O=Example;User:broker", ""),
        ("admin;User:broker", "type-missing"),
        ("User:a, User:b", "comma-separated"),
        ("User:a;User:ANONYMOUS", "anonymous"),
        ("admin;User:ANONYMOUS", "type-missing anonymous"),
        ("User:*", "wildcard"),
        ("User:a;User:b;User:c;User:d;User:e;User:f", "too-many"),
        ("User:a;User:b;User:c;User:d;User:e", ""),
    ],
)
def test_reports_invalid_super_users(users: str, problem: str) -> None:
    assert super_user_list(acl_broker(super__users=users)).codes == problem.split()


@pytest.mark.parametrize(
    ("settings", "denied"),
    [
        ({}, False),
        ({"authorizer.class.name": ACL}, True),
        ({"authorizer.class.name": ACL, "allow.everyone.if.no.acl.found": "true"}, False),
        ({"authorizer.class.name": ACL, "super.users": "User:ANONYMOUS"}, False),
    ],
)
def test_detects_whether_anonymous_clients_are_denied(
    settings: dict[str, str], denied: bool
) -> None:
    assert denies_anonymous(broker(**settings)).data is denied


@pytest.mark.parametrize(
    ("version", "name", "kraft", "problem"),
    [
        ("3.9", ACL, False, ""),
        ("3.9", ACL, True, "wrong-mode"),
        ("4.0", ACL, True, "class-removed"),
        ("2.8", SIMPLE, False, ""),
        ("3.0", SIMPLE, False, "class-removed"),
        ("3.9", STANDARD, True, ""),
        ("3.9", STANDARD, False, "wrong-mode"),
        ("4.1", "org.openpolicyagent.kafka.OpaAuthorizer", True, ""),
    ],
)
def test_an_authorizer_has_to_fit_the_mode(
    version: str, name: str, kraft: bool, problem: str
) -> None:
    mode = {"process.roles": "broker"} if kraft else {"zookeeper.connect": "zk:2181"}
    node = kafka(version=version, authorizer__class__name=name, **mode)
    cluster(node)
    assert authorizer_placement(node).codes == problem.split()


def test_only_the_broker_without_an_authorizer_is_reported() -> None:
    open_broker, secured_broker, zookeeper_server = broker(), acl_broker(), zookeeper()
    cluster(open_broker, secured_broker, zookeeper_server)
    assert authorizer_placement(open_broker).codes == ["missing-on-node"]
    assert authorizer_placement(secured_broker) == CheckResult()
    assert authorizer_placement(zookeeper_server) == CheckResult()


SCRAM = "org.apache.kafka.common.security.scram.ScramLoginModule required"
SASL = {
    "listeners": "SASL_SSL://:1",
    "security.inter.broker.protocol": "SASL_SSL",
    "sasl.mechanism.inter.broker.protocol": "SCRAM-SHA-512",
    "listener.name.sasl_ssl.scram-sha-512.sasl.jaas.config": f'{SCRAM} username="broker";',
}
MTLS = {"listeners": "SSL://:1", "security.inter.broker.protocol": "SSL"}


@pytest.mark.parametrize(
    ("settings", "principal"),
    [
        ({"listeners": "PLAINTEXT://:1"}, "User:ANONYMOUS"),
        (MTLS, "User:ANONYMOUS"),
        (SASL, "User:broker"),
    ],
)
def test_resolves_inter_broker_principal(settings: dict[str, str], principal: str) -> None:
    assert broker_principal(broker(**settings)).data == principal


@pytest.mark.parametrize(
    "settings",
    [
        {**MTLS, "ssl.client.auth": "required"},
        {**SASL, "principal.builder.class": "com.example.Builder"},
        {**SASL, "sasl.mechanism.inter.broker.protocol": "GSSAPI"},
        {"listeners": "A://:1"},
    ],
)
def test_inter_broker_principal_may_be_defined_elsewhere(settings: dict[str, str]) -> None:
    assert broker_principal(broker(**settings)).is_unknown


def test_a_broker_may_replicate_as_a_super_user() -> None:
    assert broker_access(acl_broker(**SASL, super__users="User:admin;User:broker")) == CheckResult()
    assert broker_access(acl_broker(**SASL, super__users="User:admin")).codes == ["needs-acl"]
    mutual_tls = {**MTLS, "ssl.client.auth": "required"}
    assert broker_access(acl_broker(**mutual_tls, super__users="User:CN=a")).unknown
    assert broker_access(acl_broker(**mutual_tls)).unknown


def test_missing_broker_acl_cannot_be_added_in_kraft() -> None:
    node = kafka(
        process__roles="broker",
        authorizer__class__name=STANDARD,
        ssl__client__auth="required",
        **MTLS,
    )
    cluster(node)
    assert broker_access(node).codes == ["no-super-users"]
