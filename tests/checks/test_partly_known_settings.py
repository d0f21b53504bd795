"""Checks of broker settings whose value contains an unresolved Terraform variable."""

import pytest
from invocation import audit_files

pytestmark = pytest.mark.usefixtures("tree")

SSL_BROKER = {
    "listeners": "SSL://:9093",
    "listener.security.protocol.map": "SSL:SSL",
    "ssl.engine.factory.class": "",
    "ssl.keystore.location": "/etc/kafka/kafka.pem",
    "ssl.keystore.type": "PEM",
}


def severities(settings: dict[str, str]) -> dict[str, object]:
    """Audit a Terraform module call with these settings; map each problem code to its severity."""
    entries = "".join(f'    "{key}" = "{text}"\n' for key, text in settings.items())
    module_call = (
        'variable "part" {}\n'
        'module "kafka" {\n'
        '  source = "git::https://example.com/kafka.git"\n'
        f"  server_properties = {{\n{entries}  }}\n"
        "}\n"
    )
    report = audit_files({"main.tf": module_call})
    return {finding.problem.code: finding.severity for finding in report.findings}


def test_partly_known_setting_does_not_hide_findings_of_others():
    settings = {"log.retention.ms": "${var.part}000", "unclean.leader.election.enable": "true"}
    assert severities(settings)


@pytest.mark.parametrize(
    ("settings", "code"),
    [
        ({"ssl.keystore.location": "${var.part}/kafka.jks"}, "store-type-wrong"),
        ({"ssl.keystore.password": "prefix-${var.part}"}, "pem-with-password"),
    ],
)
def test_known_part_of_store_setting_is_checked(settings, code):
    assert code in severities(SSL_BROKER | settings)


def test_known_part_of_protocol_list_enables_share_groups():
    settings = {"share.coordinator.state.topic.replication.factor": "1"}
    key = "group.coordinator.rebalance.protocols"
    enabled = severities(settings | {key: "classic,share"})
    assert severities(settings | {key: "classic"}) != enabled
    assert severities(settings | {key: "classic,share,${var.part}"}) == enabled
