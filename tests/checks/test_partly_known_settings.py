"""Broker settings whose text is known only in part, as Terraform templates leave them."""

from __future__ import annotations

from pathlib import Path

import pytest

from kafkalint.audit import Options, audit_paths

SSL_BROKER = {
    "listeners": "SSL://:9093",
    "listener.security.protocol.map": "SSL:SSL",
    "ssl.engine.factory.class": "",
    "ssl.keystore.location": "/etc/kafka/kafka.pem",
    "ssl.keystore.type": "PEM",
}


def severities(directory: Path, settings: dict[str, str]) -> dict[str, object]:
    """Return the severity of each problem of a module call with these broker settings."""
    entries = "".join(f'    "{key}" = "{text}"\n' for key, text in settings.items())
    (directory / "main.tf").write_text(
        'variable "part" {}\n'
        'module "kafka" {\n'
        '  source = "git::https://example.com/kafka.git"\n'
        f"  server_properties = {{\n{entries}  }}\n"
        "}\n"
    )
    report = audit_paths([str(directory)], Options())
    return {finding.problem.code: finding.severity for finding in report.findings}


def test_partly_known_setting_does_not_hide_findings_of_others(tmp_path):
    settings = {"log.retention.ms": "${var.part}000", "unclean.leader.election.enable": "true"}
    assert severities(tmp_path, settings)


@pytest.mark.parametrize(
    ("settings", "code"),
    [
        ({"ssl.keystore.location": "${var.part}/kafka.jks"}, "store-type-wrong"),
        ({"ssl.keystore.password": "prefix-${var.part}"}, "pem-with-password"),
    ],
)
def test_known_part_of_store_setting_is_checked(tmp_path, settings, code):
    assert code in severities(tmp_path, SSL_BROKER | settings)


def test_known_part_of_protocol_list_enables_share_groups(tmp_path):
    settings = {"share.coordinator.state.topic.replication.factor": "1"}
    key = "group.coordinator.rebalance.protocols"
    enabled = severities(tmp_path, settings | {key: "classic,share"})
    assert severities(tmp_path, settings | {key: "classic"}) != enabled
    assert severities(tmp_path, settings | {key: "classic,share,${var.part}"}) == enabled
