"""Security settings that have no effect are not reported."""

import pytest
from invocation import Audit

BROKER = "broker.id=0\nlog.dirs=/var/lib/kafka\nzookeeper.connect=zk:2181\n"
AUTHORIZER = "authorizer.class.name=kafka.security.authorizer.AclAuthorizer"


@pytest.mark.parametrize(
    ("rule", "inactive", "activation"),
    [
        ("super-users-unsafe", "super.users=User:ANONYMOUS", AUTHORIZER),
        ("tls-weak-protocol", "ssl.enabled.protocols=TLSv1", "listeners=SSL://:9093"),
        (
            "tls-hostname-verification-disabled",
            "listeners=PLAINTEXT://:9092,SSL://:9093\nssl.endpoint.identification.algorithm=",
            "security.inter.broker.protocol=SSL",
        ),
        (
            "inter-broker-principal-unauthorized",
            "process.roles=broker,controller\ncontroller.listener.names=CONTROLLER\n"
            "listeners=PLAINTEXT://:9092,CONTROLLER://:9093\n"
            "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer\n"
            "allow.everyone.if.no.acl.found=true",
            "allow.everyone.if.no.acl.found=false",
        ),
    ],
)
def test_setting_is_reported_only_when_it_applies(
    audit: Audit, rule: str, inactive: str, activation: str
) -> None:
    for extra, count in (("", 0), (activation, 1)):
        files = {"server.properties": f"{BROKER}{inactive}\n{extra}\n"}
        assert len(audit(files, select=(rule,)).active) == count
