"""Java options and the JAAS file in a broker's systemd unit."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from pathlib import Path

import pytest

from kafkalint.audit import Options, audit_paths

BROKER = """\
broker.id=1
zookeeper.connect=zk1:2181
listeners=PLAINTEXT://:9092,SASL_PLAINTEXT://:9093
sasl.enabled.mechanisms=SCRAM-SHA-512
"""
UNIT = (
    "[Service]\n{}\nExecStart=/opt/kafka/bin/kafka-server-start.sh /etc/kafka/server.properties\n"
)
OPTION = 'Environment="KAFKA_OPTS=-Djava.security.auth.login.config=/etc/kafka/jaas.conf"'
MODULE = " {\n  org.apache.kafka.common.security.scram.ScramLoginModule required;\n};\n"


@pytest.mark.parametrize(
    ("line", "section", "codes"),
    [
        (OPTION, "KafkaServer", []),
        (OPTION, "KafkaClient", ["jaas-section-missing"]),
        ("User=kafka", "KafkaServer", ["jaas-missing"]),
        ("EnvironmentFile=/etc/kafka/options", "KafkaServer", []),
    ],
)
def test_broker_uses_only_the_jaas_file_that_its_unit_passes(
    tree: Callable[[Mapping[str, str]], Path], line: str, section: str, codes: list[str]
) -> None:
    tree(
        {
            "server.properties": BROKER,
            "kafka.service": UNIT.format(line),
            "jaas.conf": section + MODULE,
        }
    )

    report = audit_paths(["."], Options(select=("sasl-mechanism-mismatch",)))

    assert [finding.code for finding in report.findings] == codes
